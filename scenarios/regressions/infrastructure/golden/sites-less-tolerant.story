# A golden story: clustersim test compares it with the run, and --update writes it.
00:01:00.000000 action action/loss [network/Public]: (FailNetwork)
00:01:00.000000 fault network/Public: (FailNetwork)
00:01:00.000000 work resource/App IP [node/N1]: working -> not working (link)
00:01:00.000000 work resource/App Name [node/N1]: working -> not working (provider)
00:01:00.000000 work resource/App Service [node/N1]: working -> not working (provider)
00:01:00.000000 state interface/N1 - Public: Up -> Failed (interface)
00:01:00.000000 event node/N1 [interface/N1 - Public]: System error -> - (the interface failed) = 1127
00:01:00.000000 state interface/N2 - Public: Up -> Failed (interface)
00:01:00.000000 event node/N1 [interface/N2 - Public]: System error -> - (the interface failed) = 1127
00:01:00.000000 state network/Public: Up -> Down (network)
00:01:00.000000 event node/N1 [network/Public]: System error -> - (no node can use this network) = 1130
00:01:04.070053 detect resource/App IP [node/N1]: (IsAlive) = 4070053
00:01:04.070053 state resource/App IP: Online -> Failed (failure)
00:01:04.070053 event node/N1 [resource/App IP]: System error -> - (the address failed its health check on its interface) = 1077
00:01:04.070053 event node/N1 [resource/App IP]: System error -> - (a resource of a role failed) = 1069
00:01:04.070053 count resource/App IP: 1 -> allowed (RestartThreshold) = 1
00:01:04.070053 wait resource/App IP: (RestartDelay) = 64570053
00:01:04.070053 state group/App: Online -> Failed (resources)
00:01:04.070053 state resource/App Name: Online -> Offline (provider-lost)
00:01:04.070053 state resource/App Service: Online -> Offline (provider-lost)
00:01:04.570053 state resource/App IP: Failed -> OnlinePending (restart)
00:01:04.570053 state group/App: Failed -> Pending (resources)
00:01:05.209714 detect node/N1 [node/N2]: route/N1 - Public | N2 - Public -> - (heartbeat) = 59959714
00:01:05.209714 detect node/N2 [node/N1]: route/N1 - Public | N2 - Public -> - (heartbeat) = 59959714
00:01:05.209714 state route/N1 - Public | N2 - Public: Up -> Down (threshold)
00:01:06.100313 state resource/App IP: OnlinePending -> Failed (call-done)
00:01:06.100313 detect resource/App IP [node/N1]: (call) = 66100313
00:01:06.100313 event node/N1 [resource/App IP]: System error -> - (the address failed its health check on its interface) = 1077
00:01:06.100313 event node/N1 [resource/App IP]: System error -> - (a resource of a role failed) = 1069
00:01:06.100313 count resource/App IP: 1 -> refused (RestartThreshold) = 1
00:01:06.100313 state group/App: Pending -> Failed (resources)
00:01:06.100313 count group/App: 1 -> allowed (FailoverThreshold) = 1
00:01:06.100313 event node/N1 [group/App]: Operational info -> - (failover of the role) = 1153
00:01:06.100313 owner group/App: node/N1 -> node/N2 (Failover) = 1
00:01:06.100313 event node/N2 [group/App]: Operational info -> - (the role moves) = 1641
00:01:06.100313 event node/N2 [group/App]: Operational info -> - (bringing the role online) = 1200
00:01:06.100313 state resource/App IP: Failed -> Offline (moved-away)
00:01:06.100313 state group/App: Failed -> Offline (resources)
00:01:06.100313 state resource/App IP: Offline -> OnlinePending (bring-online)
00:01:06.100313 state group/App: Offline -> Pending (resources)
00:01:07.047522 state resource/App IP: OnlinePending -> Failed (call-done)
00:01:07.047522 detect resource/App IP [node/N2]: (call) = 67047522
00:01:07.047522 event node/N2 [resource/App IP]: System error -> - (the address failed its health check on its interface) = 1077
00:01:07.047522 event node/N2 [resource/App IP]: System error -> - (a resource of a role failed) = 1069
00:01:07.047522 count resource/App IP: 1 -> allowed (RestartThreshold) = 1
00:01:07.047522 wait resource/App IP: (RestartDelay) = 67547522
00:01:07.047522 state group/App: Pending -> Failed (resources)
00:01:07.547522 state resource/App IP: Failed -> OnlinePending (restart)
00:01:07.547522 state group/App: Failed -> Pending (resources)
00:01:09.120782 state resource/App IP: OnlinePending -> Failed (call-done)
00:01:09.120782 detect resource/App IP [node/N2]: (call) = 69120782
00:01:09.120782 event node/N2 [resource/App IP]: System error -> - (the address failed its health check on its interface) = 1077
00:01:09.120782 event node/N2 [resource/App IP]: System error -> - (a resource of a role failed) = 1069
00:01:09.120782 count resource/App IP: 1 -> refused (RestartThreshold) = 1
00:01:09.120782 state group/App: Pending -> Failed (resources)
00:01:09.120782 count group/App: 1 -> refused (FailoverThreshold) = 1
00:01:09.120782 event node/N2 [group/App]: System error -> - (the role used up its failover threshold and is left failed) = 1254
00:01:09.120782 event node/N2 [group/App]: System error -> - (the role could not be brought completely online or offline) = 1205
00:01:09.120782 wait resource/App IP: (RetryPeriodOnFailure) = 669120782
00:01:10.000000 action action/back [network/Public]: (RepairNetwork)
00:01:10.000000 repair network/Public: (RepairNetwork)
00:01:10.000000 state interface/N1 - Public: Failed -> Unreachable (interface)
00:01:10.000000 event node/N1 [interface/N1 - Public]: System warning -> - (the interface cannot be reached by at least one node) = 1126
00:01:10.000000 state interface/N2 - Public: Failed -> Unreachable (interface)
00:01:10.000000 event node/N1 [interface/N2 - Public]: System warning -> - (the interface cannot be reached by at least one node) = 1126
00:01:10.000000 state network/Public: Down -> Partitioned (network)
00:01:10.000000 event node/N1 [network/Public]: System error -> - (some nodes cannot communicate over this network) = 1129
00:01:10.209714 state route/N1 - Public | N2 - Public: Down -> Up (answered)
00:01:10.209714 state interface/N1 - Public: Unreachable -> Up (interface)
00:01:10.209714 event node/N1 [interface/N1 - Public]: Operational info -> - (the interface is up again) = 1125
00:01:10.209714 state interface/N2 - Public: Unreachable -> Up (interface)
00:01:10.209714 event node/N1 [interface/N2 - Public]: Operational info -> - (the interface is up again) = 1125
00:01:10.209714 state network/Public: Partitioned -> Up (network)
00:01:10.209714 event node/N1 [network/Public]: Operational info -> - (the network is up again) = 1128
