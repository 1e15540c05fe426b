# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/crash1 [resource/Milestone XProtect Management Server]: (KillService)
00:10:00.000000 fault resource/Milestone XProtect Management Server: (KillService)
00:10:00.000000 work resource/Milestone XProtect Management Server [node/Cluster1]: working -> not working (killed)
00:10:00.000000 work resource/Milestone XProtect Event Server [node/Cluster1]: working -> not working (provider)
00:10:02.978018 detect resource/Milestone XProtect Management Server [node/Cluster1]: (LooksAlive) = 597978018
00:10:02.978018 state resource/Milestone XProtect Management Server: Online -> Failed (failure)
00:10:02.978018 event node/Cluster1 [resource/Milestone XProtect Management Server]: System error -> - (the service stopped after it was online) = 1042
00:10:02.978018 event node/Cluster1 [resource/Milestone XProtect Management Server]: System error -> - (a resource of a role failed) = 1069
00:10:02.978018 count resource/Milestone XProtect Management Server: 1 -> allowed (RestartThreshold) = 1
00:10:02.978018 wait resource/Milestone XProtect Management Server: (RestartDelay) = 603478018
00:10:02.978018 state group/Milestone XProtect Management Server: Online -> Failed (resources)
00:10:02.978018 state resource/Milestone XProtect Event Server: Online -> Offline (provider-lost)
00:10:03.478018 state resource/Milestone XProtect Management Server: Failed -> OnlinePending (restart)
00:10:03.478018 state group/Milestone XProtect Management Server: Failed -> Pending (resources)
00:10:14.967712 state resource/Milestone XProtect Management Server: OnlinePending -> Online (call-done)
00:10:14.967712 work resource/Milestone XProtect Management Server [node/Cluster1]: not working -> working (started)
00:10:14.967712 state group/Milestone XProtect Management Server: Pending -> PartialOnline (resources)
00:10:14.967712 state resource/Milestone XProtect Event Server: Offline -> OnlinePending (bring-online)
00:10:14.967712 state group/Milestone XProtect Management Server: PartialOnline -> Pending (resources)
00:10:22.931369 state resource/Milestone XProtect Event Server: OnlinePending -> Online (call-done)
00:10:22.931369 work resource/Milestone XProtect Event Server [node/Cluster1]: not working -> working (started)
00:10:22.931369 state group/Milestone XProtect Management Server: Pending -> Online (resources)
00:15:00.000000 action action/crash2 [resource/Milestone XProtect Management Server]: (KillService)
00:15:00.000000 fault resource/Milestone XProtect Management Server: (KillService)
00:15:00.000000 work resource/Milestone XProtect Management Server [node/Cluster1]: working -> not working (killed)
00:15:00.000000 work resource/Milestone XProtect Event Server [node/Cluster1]: working -> not working (provider)
00:15:04.967712 detect resource/Milestone XProtect Management Server [node/Cluster1]: (LooksAlive) = 899967712
00:15:04.967712 state resource/Milestone XProtect Management Server: Online -> Failed (failure)
00:15:04.967712 event node/Cluster1 [resource/Milestone XProtect Management Server]: System error -> - (the service stopped after it was online) = 1042
00:15:04.967712 event node/Cluster1 [resource/Milestone XProtect Management Server]: System error -> - (a resource of a role failed) = 1069
00:15:04.967712 count resource/Milestone XProtect Management Server: 1 -> refused (RestartThreshold) = 1
00:15:04.967712 state group/Milestone XProtect Management Server: Online -> Failed (resources)
00:15:04.967712 state resource/Milestone XProtect Event Server: Online -> Offline (provider-lost)
00:15:04.967712 count group/Milestone XProtect Management Server: 2 -> allowed (FailoverThreshold) = 1
00:15:04.967712 event node/Cluster1 [group/Milestone XProtect Management Server]: Operational info -> - (failover of the role) = 1153
00:15:04.967712 state resource/Milestone XProtect Log Server: Online -> OfflinePending (take-offline)
00:15:04.967712 work resource/Milestone XProtect Log Server [node/Cluster1]: working -> not working (stopped)
00:15:04.967712 state resource/Milestone XProtect Data Collector Server: Online -> OfflinePending (take-offline)
00:15:04.967712 work resource/Milestone XProtect Data Collector Server [node/Cluster1]: working -> not working (stopped)
00:15:09.587677 state resource/Milestone XProtect Log Server: OfflinePending -> Offline (call-done)
00:15:16.497525 state resource/Milestone XProtect Data Collector Server: OfflinePending -> Offline (call-done)
00:15:16.497525 state resource/MILESTONE: Online -> OfflinePending (take-offline)
00:15:16.497525 work resource/MILESTONE [node/Cluster1]: working -> not working (stopped)
00:15:16.797525 state resource/MILESTONE: OfflinePending -> Offline (call-done)
00:15:16.797525 state resource/Milestone IP Address: Online -> OfflinePending (take-offline)
00:15:16.797525 work resource/Milestone IP Address [node/Cluster1]: working -> not working (stopped)
00:15:16.997525 state resource/Milestone IP Address: OfflinePending -> Offline (call-done)
00:15:16.997525 owner group/Milestone XProtect Management Server: node/Cluster1 -> node/Cluster2 (Failover) = 1
00:15:16.997525 event node/Cluster2 [group/Milestone XProtect Management Server]: Operational info -> - (the role moves) = 1641
00:15:16.997525 event node/Cluster2 [group/Milestone XProtect Management Server]: Operational info -> - (bringing the role online) = 1200
00:15:16.997525 state resource/Milestone XProtect Management Server: Failed -> Offline (moved-away)
00:15:16.997525 state group/Milestone XProtect Management Server: Failed -> Offline (resources)
00:15:16.997525 state resource/Milestone IP Address: Offline -> OnlinePending (bring-online)
00:15:16.997525 state group/Milestone XProtect Management Server: Offline -> Pending (resources)
00:15:18.045622 state resource/Milestone IP Address: OnlinePending -> Online (call-done)
00:15:18.045622 work resource/Milestone IP Address [node/Cluster2]: not working -> working (started)
00:15:18.045622 state group/Milestone XProtect Management Server: Pending -> PartialOnline (resources)
00:15:18.045622 state resource/MILESTONE: Offline -> OnlinePending (bring-online)
00:15:18.045622 state group/Milestone XProtect Management Server: PartialOnline -> Pending (resources)
00:15:19.917232 state resource/MILESTONE: OnlinePending -> Online (call-done)
00:15:19.917232 work resource/MILESTONE [node/Cluster2]: not working -> working (started)
00:15:19.917232 state group/Milestone XProtect Management Server: Pending -> PartialOnline (resources)
00:15:19.917232 state resource/Milestone XProtect Management Server: Offline -> OnlinePending (bring-online)
00:15:19.917232 state group/Milestone XProtect Management Server: PartialOnline -> Pending (resources)
00:15:19.917232 state resource/Milestone XProtect Log Server: Offline -> OnlinePending (bring-online)
00:15:19.917232 state resource/Milestone XProtect Data Collector Server: Offline -> OnlinePending (bring-online)
00:15:27.555984 state resource/Milestone XProtect Management Server: OnlinePending -> Online (call-done)
00:15:27.555984 work resource/Milestone XProtect Management Server [node/Cluster2]: not working -> working (started)
00:15:27.555984 state resource/Milestone XProtect Event Server: Offline -> OnlinePending (bring-online)
00:15:39.671109 state resource/Milestone XProtect Data Collector Server: OnlinePending -> Online (call-done)
00:15:39.671109 work resource/Milestone XProtect Data Collector Server [node/Cluster2]: not working -> working (started)
00:15:43.550846 state resource/Milestone XProtect Log Server: OnlinePending -> Online (call-done)
00:15:43.550846 work resource/Milestone XProtect Log Server [node/Cluster2]: not working -> working (started)
00:15:44.890955 state resource/Milestone XProtect Event Server: OnlinePending -> Online (call-done)
00:15:44.890955 work resource/Milestone XProtect Event Server [node/Cluster2]: not working -> working (started)
00:15:44.890955 state group/Milestone XProtect Management Server: Pending -> Online (resources)
00:15:44.890955 event node/Cluster2 [group/Milestone XProtect Management Server]: Operational info -> - (the role is online) = 1201
