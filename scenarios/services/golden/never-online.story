# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/stall [resource/Milestone XProtect Management Server]: - -> for Cluster1 (StallService)
00:10:00.000000 fault resource/Milestone XProtect Management Server [node/Cluster1]: (StallService)
00:11:00.000000 action action/crash [resource/Milestone XProtect Management Server]: (KillService)
00:11:00.000000 fault resource/Milestone XProtect Management Server: (KillService)
00:11:00.000000 work resource/Milestone XProtect Management Server [node/Cluster1]: working -> not working (killed)
00:11:00.000000 work resource/Milestone XProtect Event Server [node/Cluster1]: working -> not working (provider)
00:11:02.978018 detect resource/Milestone XProtect Management Server [node/Cluster1]: (LooksAlive) = 657978018
00:11:02.978018 state resource/Milestone XProtect Management Server: Online -> Failed (failure)
00:11:02.978018 event node/Cluster1 [resource/Milestone XProtect Management Server]: System error -> - (the service stopped after it was online) = 1042
00:11:02.978018 event node/Cluster1 [resource/Milestone XProtect Management Server]: System error -> - (a resource of a role failed) = 1069
00:11:02.978018 count resource/Milestone XProtect Management Server: 1 -> allowed (RestartThreshold) = 1
00:11:02.978018 wait resource/Milestone XProtect Management Server: (RestartDelay) = 663478018
00:11:02.978018 state group/Milestone XProtect Management Server: Online -> Failed (resources)
00:11:02.978018 state resource/Milestone XProtect Event Server: Online -> Offline (provider-lost)
00:11:03.478018 state resource/Milestone XProtect Management Server: Failed -> OnlinePending (restart)
00:11:03.478018 state group/Milestone XProtect Management Server: Failed -> Pending (resources)
00:14:03.478018 state resource/Milestone XProtect Management Server: OnlinePending -> Failed (PendingTimeout)
00:14:03.478018 detect resource/Milestone XProtect Management Server [node/Cluster1]: (call) = 663478018
00:14:03.478018 event node/Cluster1 [resource/Milestone XProtect Management Server]: System error -> - (a resource of a role failed) = 1069
00:14:03.478018 count resource/Milestone XProtect Management Server: 1 -> refused (RestartThreshold) = 1
00:14:03.478018 state group/Milestone XProtect Management Server: Pending -> Failed (resources)
00:14:03.478018 count group/Milestone XProtect Management Server: 2 -> allowed (FailoverThreshold) = 1
00:14:03.478018 event node/Cluster1 [group/Milestone XProtect Management Server]: Operational info -> - (failover of the role) = 1153
00:14:03.478018 state resource/Milestone XProtect Log Server: Online -> OfflinePending (take-offline)
00:14:03.478018 work resource/Milestone XProtect Log Server [node/Cluster1]: working -> not working (stopped)
00:14:03.478018 state resource/Milestone XProtect Data Collector Server: Online -> OfflinePending (take-offline)
00:14:03.478018 work resource/Milestone XProtect Data Collector Server [node/Cluster1]: working -> not working (stopped)
00:14:08.097983 state resource/Milestone XProtect Log Server: OfflinePending -> Offline (call-done)
00:14:15.007831 state resource/Milestone XProtect Data Collector Server: OfflinePending -> Offline (call-done)
00:14:15.007831 state resource/MILESTONE: Online -> OfflinePending (take-offline)
00:14:15.007831 work resource/MILESTONE [node/Cluster1]: working -> not working (stopped)
00:14:15.307831 state resource/MILESTONE: OfflinePending -> Offline (call-done)
00:14:15.307831 state resource/Milestone IP Address: Online -> OfflinePending (take-offline)
00:14:15.307831 work resource/Milestone IP Address [node/Cluster1]: working -> not working (stopped)
00:14:15.507831 state resource/Milestone IP Address: OfflinePending -> Offline (call-done)
00:14:15.507831 owner group/Milestone XProtect Management Server: node/Cluster1 -> node/Cluster2 (Failover) = 1
00:14:15.507831 event node/Cluster2 [group/Milestone XProtect Management Server]: Operational info -> - (the role moves) = 1641
00:14:15.507831 event node/Cluster2 [group/Milestone XProtect Management Server]: Operational info -> - (bringing the role online) = 1200
00:14:15.507831 state resource/Milestone XProtect Management Server: Failed -> Offline (moved-away)
00:14:15.507831 state group/Milestone XProtect Management Server: Failed -> Offline (resources)
00:14:15.507831 state resource/Milestone IP Address: Offline -> OnlinePending (bring-online)
00:14:15.507831 state group/Milestone XProtect Management Server: Offline -> Pending (resources)
00:14:16.555928 state resource/Milestone IP Address: OnlinePending -> Online (call-done)
00:14:16.555928 work resource/Milestone IP Address [node/Cluster2]: not working -> working (started)
00:14:16.555928 state group/Milestone XProtect Management Server: Pending -> PartialOnline (resources)
00:14:16.555928 state resource/MILESTONE: Offline -> OnlinePending (bring-online)
00:14:16.555928 state group/Milestone XProtect Management Server: PartialOnline -> Pending (resources)
00:14:18.427538 state resource/MILESTONE: OnlinePending -> Online (call-done)
00:14:18.427538 work resource/MILESTONE [node/Cluster2]: not working -> working (started)
00:14:18.427538 state group/Milestone XProtect Management Server: Pending -> PartialOnline (resources)
00:14:18.427538 state resource/Milestone XProtect Management Server: Offline -> OnlinePending (bring-online)
00:14:18.427538 state group/Milestone XProtect Management Server: PartialOnline -> Pending (resources)
00:14:18.427538 state resource/Milestone XProtect Log Server: Offline -> OnlinePending (bring-online)
00:14:18.427538 state resource/Milestone XProtect Data Collector Server: Offline -> OnlinePending (bring-online)
00:14:26.066290 state resource/Milestone XProtect Management Server: OnlinePending -> Online (call-done)
00:14:26.066290 work resource/Milestone XProtect Management Server [node/Cluster2]: not working -> working (started)
00:14:26.066290 state resource/Milestone XProtect Event Server: Offline -> OnlinePending (bring-online)
00:14:34.029947 state resource/Milestone XProtect Event Server: OnlinePending -> Online (call-done)
00:14:34.029947 work resource/Milestone XProtect Event Server [node/Cluster2]: not working -> working (started)
00:14:38.181415 state resource/Milestone XProtect Data Collector Server: OnlinePending -> Online (call-done)
00:14:38.181415 work resource/Milestone XProtect Data Collector Server [node/Cluster2]: not working -> working (started)
00:14:42.061152 state resource/Milestone XProtect Log Server: OnlinePending -> Online (call-done)
00:14:42.061152 work resource/Milestone XProtect Log Server [node/Cluster2]: not working -> working (started)
00:14:42.061152 state group/Milestone XProtect Management Server: Pending -> Online (resources)
00:14:42.061152 event node/Cluster2 [group/Milestone XProtect Management Server]: Operational info -> - (the role is online) = 1201
