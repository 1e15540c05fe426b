# A golden story: clustersim test compares it with the run, and --update writes it.
00:01:00.000000 action action/a1 [disk/D1]: - -> for N1 (FailPath)
00:01:00.000000 fault disk/D1 [node/N1]: (FailPath)
00:01:00.000000 work resource/R6 [node/N1]: working -> not working (path)
00:01:00.000000 work resource/R8 [node/N1]: working -> not working (provider)
00:01:03.931136 detect resource/R6 [node/N1]: (LooksAlive) = 58931136
00:01:03.931136 state resource/R6: Online -> Failed (failure)
00:01:03.931136 event node/N1 [resource/R6]: System error -> - (a resource of a role failed) = 1069
00:01:03.931136 count resource/R6: 1 -> allowed (RestartThreshold) = 1
00:01:03.931136 wait resource/R6: (RestartDelay) = 64431136
00:01:03.931136 state group/G3: Online -> Failed (resources)
00:01:03.931136 state resource/R8: Online -> Offline (provider-lost)
00:01:04.431136 state resource/R6: Failed -> OnlinePending (restart)
00:01:04.431136 state group/G3: Failed -> Pending (resources)
00:01:06.196058 state resource/R6: OnlinePending -> Failed (call-done)
00:01:06.196058 detect resource/R6 [node/N1]: (call) = 66196058
00:01:06.196058 event node/N1 [resource/R6]: System error -> - (the disk was not found) = 1034
00:01:06.196058 event node/N1 [resource/R6]: System error -> - (a resource of a role failed) = 1069
00:01:06.196058 count resource/R6: 1 -> refused (RestartThreshold) = 1
00:01:06.196058 state group/G3: Pending -> Failed (resources)
00:01:06.196058 count group/G3: 0 -> refused (FailoverThreshold) = 0
00:01:06.196058 event node/N1 [group/G3]: System error -> - (the role used up its failover threshold and is left failed) = 1254
00:01:06.196058 event node/N1 [group/G3]: System error -> - (the role could not be brought completely online or offline) = 1205
00:01:06.196058 wait resource/R6: (RetryPeriodOnFailure) = 3666196058
00:30:00.000000 action action/a2 [group/G3]: (Move-ClusterGroup)
00:30:00.000000 no-effect action/a2 [group/G3]: - -> allowed (no other node may own the role now)
