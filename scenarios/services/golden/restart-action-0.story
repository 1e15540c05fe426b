# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/crash1 [resource/Milestone XProtect Management Server]: (KillService)
00:10:00.000000 fault resource/Milestone XProtect Management Server: (KillService)
00:10:00.000000 work resource/Milestone XProtect Management Server [node/Cluster1]: working -> not working (killed)
00:10:00.000000 work resource/Milestone XProtect Event Server [node/Cluster1]: working -> not working (provider)
00:10:02.978018 detect resource/Milestone XProtect Management Server [node/Cluster1]: (LooksAlive) = 597978018
00:10:02.978018 state resource/Milestone XProtect Management Server: Online -> Failed (failure)
00:10:02.978018 event node/Cluster1 [resource/Milestone XProtect Management Server]: System error -> - (the service stopped after it was online) = 1042
00:10:02.978018 event node/Cluster1 [resource/Milestone XProtect Management Server]: System error -> - (a resource of a role failed) = 1069
00:10:02.978018 state group/Milestone XProtect Management Server: Online -> Failed (resources)
00:10:02.978018 state resource/Milestone XProtect Event Server: Online -> Offline (provider-lost)
