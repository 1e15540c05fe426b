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
00:30:00.000000 action action/crash2 [resource/Milestone XProtect Management Server]: (KillService)
00:30:00.000000 fault resource/Milestone XProtect Management Server: (KillService)
00:30:00.000000 work resource/Milestone XProtect Management Server [node/Cluster1]: working -> not working (killed)
00:30:00.000000 work resource/Milestone XProtect Event Server [node/Cluster1]: working -> not working (provider)
00:30:04.967712 detect resource/Milestone XProtect Management Server [node/Cluster1]: (LooksAlive) = 1799967712
00:30:04.967712 state resource/Milestone XProtect Management Server: Online -> Failed (failure)
00:30:04.967712 event node/Cluster1 [resource/Milestone XProtect Management Server]: System error -> - (the service stopped after it was online) = 1042
00:30:04.967712 event node/Cluster1 [resource/Milestone XProtect Management Server]: System error -> - (a resource of a role failed) = 1069
00:30:04.967712 count resource/Milestone XProtect Management Server: 1 -> allowed (RestartThreshold) = 1
00:30:04.967712 wait resource/Milestone XProtect Management Server: (RestartDelay) = 1805467712
00:30:04.967712 state group/Milestone XProtect Management Server: Online -> Failed (resources)
00:30:04.967712 state resource/Milestone XProtect Event Server: Online -> Offline (provider-lost)
00:30:05.467712 state resource/Milestone XProtect Management Server: Failed -> OnlinePending (restart)
00:30:05.467712 state group/Milestone XProtect Management Server: Failed -> Pending (resources)
00:30:13.106464 state resource/Milestone XProtect Management Server: OnlinePending -> Online (call-done)
00:30:13.106464 work resource/Milestone XProtect Management Server [node/Cluster1]: not working -> working (started)
00:30:13.106464 state group/Milestone XProtect Management Server: Pending -> PartialOnline (resources)
00:30:13.106464 state resource/Milestone XProtect Event Server: Offline -> OnlinePending (bring-online)
00:30:13.106464 state group/Milestone XProtect Management Server: PartialOnline -> Pending (resources)
00:30:30.441435 state resource/Milestone XProtect Event Server: OnlinePending -> Online (call-done)
00:30:30.441435 work resource/Milestone XProtect Event Server [node/Cluster1]: not working -> working (started)
00:30:30.441435 state group/Milestone XProtect Management Server: Pending -> Online (resources)
00:50:00.000000 action action/crash3 [resource/Milestone XProtect Management Server]: (KillService)
00:50:00.000000 fault resource/Milestone XProtect Management Server: (KillService)
00:50:00.000000 work resource/Milestone XProtect Management Server [node/Cluster1]: working -> not working (killed)
00:50:00.000000 work resource/Milestone XProtect Event Server [node/Cluster1]: working -> not working (provider)
00:50:03.106464 detect resource/Milestone XProtect Management Server [node/Cluster1]: (LooksAlive) = 2998106464
00:50:03.106464 state resource/Milestone XProtect Management Server: Online -> Failed (failure)
00:50:03.106464 event node/Cluster1 [resource/Milestone XProtect Management Server]: System error -> - (the service stopped after it was online) = 1042
00:50:03.106464 event node/Cluster1 [resource/Milestone XProtect Management Server]: System error -> - (a resource of a role failed) = 1069
00:50:03.106464 count resource/Milestone XProtect Management Server: 1 -> allowed (RestartThreshold) = 1
00:50:03.106464 wait resource/Milestone XProtect Management Server: (RestartDelay) = 3003606464
00:50:03.106464 state group/Milestone XProtect Management Server: Online -> Failed (resources)
00:50:03.106464 state resource/Milestone XProtect Event Server: Online -> Offline (provider-lost)
00:50:03.606464 state resource/Milestone XProtect Management Server: Failed -> OnlinePending (restart)
00:50:03.606464 state group/Milestone XProtect Management Server: Failed -> Pending (resources)
00:50:19.615235 state resource/Milestone XProtect Management Server: OnlinePending -> Online (call-done)
00:50:19.615235 work resource/Milestone XProtect Management Server [node/Cluster1]: not working -> working (started)
00:50:19.615235 state group/Milestone XProtect Management Server: Pending -> PartialOnline (resources)
00:50:19.615235 state resource/Milestone XProtect Event Server: Offline -> OnlinePending (bring-online)
00:50:19.615235 state group/Milestone XProtect Management Server: PartialOnline -> Pending (resources)
00:50:32.064287 state resource/Milestone XProtect Event Server: OnlinePending -> Online (call-done)
00:50:32.064287 work resource/Milestone XProtect Event Server [node/Cluster1]: not working -> working (started)
00:50:32.064287 state group/Milestone XProtect Management Server: Pending -> Online (resources)
