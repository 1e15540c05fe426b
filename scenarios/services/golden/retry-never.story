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
00:13:00.000000 action action/crash2 [resource/Milestone XProtect Management Server]: (KillService)
00:13:00.000000 fault resource/Milestone XProtect Management Server: (KillService)
00:13:00.000000 work resource/Milestone XProtect Management Server [node/Cluster1]: working -> not working (killed)
00:13:00.000000 work resource/Milestone XProtect Event Server [node/Cluster1]: working -> not working (provider)
00:13:04.967712 detect resource/Milestone XProtect Management Server [node/Cluster1]: (LooksAlive) = 779967712
00:13:04.967712 state resource/Milestone XProtect Management Server: Online -> Failed (failure)
00:13:04.967712 event node/Cluster1 [resource/Milestone XProtect Management Server]: System error -> - (the service stopped after it was online) = 1042
00:13:04.967712 event node/Cluster1 [resource/Milestone XProtect Management Server]: System error -> - (a resource of a role failed) = 1069
00:13:04.967712 count resource/Milestone XProtect Management Server: 1 -> refused (RestartThreshold) = 1
00:13:04.967712 state group/Milestone XProtect Management Server: Online -> Failed (resources)
00:13:04.967712 state resource/Milestone XProtect Event Server: Online -> Offline (provider-lost)
00:13:04.967712 count group/Milestone XProtect Management Server: 0 -> refused (FailoverThreshold) = 0
00:13:04.967712 event node/Cluster1 [group/Milestone XProtect Management Server]: System error -> - (the role used up its failover threshold and is left failed) = 1254
00:13:04.967712 event node/Cluster1 [group/Milestone XProtect Management Server]: System error -> - (the role could not be brought completely online or offline) = 1205
04:00:00.000000 action action/start [group/Milestone XProtect Management Server]: (Start-ClusterGroup)
04:00:00.000000 event node/Cluster1 [group/Milestone XProtect Management Server]: Operational info -> - (bringing the role online) = 1200
04:00:00.000000 state resource/Milestone XProtect Management Server: Failed -> OnlinePending (bring-online)
04:00:00.000000 state group/Milestone XProtect Management Server: Failed -> Pending (resources)
04:00:07.638752 state resource/Milestone XProtect Management Server: OnlinePending -> Online (call-done)
04:00:07.638752 work resource/Milestone XProtect Management Server [node/Cluster1]: not working -> working (started)
04:00:07.638752 state group/Milestone XProtect Management Server: Pending -> PartialOnline (resources)
04:00:07.638752 state resource/Milestone XProtect Event Server: Offline -> OnlinePending (bring-online)
04:00:07.638752 state group/Milestone XProtect Management Server: PartialOnline -> Pending (resources)
04:00:24.973723 state resource/Milestone XProtect Event Server: OnlinePending -> Online (call-done)
04:00:24.973723 work resource/Milestone XProtect Event Server [node/Cluster1]: not working -> working (started)
04:00:24.973723 state group/Milestone XProtect Management Server: Pending -> Online (resources)
04:00:24.973723 event node/Cluster1 [group/Milestone XProtect Management Server]: Operational info -> - (the role is online) = 1201
