# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/split1 [network/Public]: (FailNetwork)
00:10:00.000000 fault network/Public: (FailNetwork)
00:10:00.000000 work resource/App IP [node/N1]: working -> not working (link)
00:10:00.000000 work resource/App Name [node/N1]: working -> not working (provider)
00:10:00.000000 work resource/App Service [node/N1]: working -> not working (provider)
00:10:00.000000 state interface/N1 - Public: Up -> Failed (interface)
00:10:00.000000 event node/N1 [interface/N1 - Public]: System error -> - (the interface failed) = 1127
00:10:00.000000 state interface/N2 - Public: Up -> Failed (interface)
00:10:00.000000 event node/N1 [interface/N2 - Public]: System error -> - (the interface failed) = 1127
00:10:00.000000 state network/Public: Up -> Down (network)
00:10:00.000000 event node/N1 [network/Public]: System error -> - (no node can use this network) = 1130
00:10:00.000000 action action/split2 [network/Heartbeat]: (FailNetwork)
00:10:00.000000 fault network/Heartbeat: (FailNetwork)
00:10:00.000000 state interface/N1 - Heartbeat: Up -> Failed (interface)
00:10:00.000000 event node/N1 [interface/N1 - Heartbeat]: System error -> - (the interface failed) = 1127
00:10:00.000000 state interface/N2 - Heartbeat: Up -> Failed (interface)
00:10:00.000000 event node/N1 [interface/N2 - Heartbeat]: System error -> - (the interface failed) = 1127
00:10:00.000000 state network/Heartbeat: Up -> Down (network)
00:10:00.000000 event node/N1 [network/Heartbeat]: System error -> - (no node can use this network) = 1130
00:10:00.000000 action action/kill [node/N2]: (KillClusterService)
00:10:00.000000 fault service/N2: (KillClusterService)
00:10:00.000000 state service/N2: Running -> RestartWait (terminate)
00:10:00.000000 event node/N2 [service/N2]: System error -> - (the Cluster service ended unexpectedly and will be restarted) = 7031
00:10:00.000000 wait service/N2: (ServiceRestartDelay) = 660000000
00:10:02.000000 action action/force [node/N2]: - -> forceQuorum (Start-ClusterNode)
00:10:02.000000 state service/N2: RestartWait -> Starting (start)
00:10:04.000000 state service/N2: Starting -> Forming (loaded)
00:10:04.000000 view view/2: - -> N2 (form) = 2
00:10:04.000000 quorum view/2 [N2]: none -> forced (of 3, 2 needed) = 1
00:10:04.000000 state service/N2: Forming -> Running (formed)
00:10:04.070053 detect resource/App IP [node/N1]: (IsAlive) = 544070053
00:10:04.070053 state resource/App IP: Online -> Failed (failure)
00:10:04.070053 event node/N1 [resource/App IP]: System error -> - (the address failed its health check on its interface) = 1077
00:10:04.070053 event node/N1 [resource/App IP]: System error -> - (a resource of a role failed) = 1069
00:10:04.070053 count resource/App IP: 1 -> allowed (RestartThreshold) = 1
00:10:04.070053 wait resource/App IP: (RestartDelay) = 604570053
00:10:04.070053 state group/App: Online -> Failed (resources)
00:10:04.070053 state resource/App Name: Online -> Offline (provider-lost)
00:10:04.070053 state resource/App Service: Online -> Offline (provider-lost)
00:10:04.570053 state resource/App IP: Failed -> OnlinePending (restart)
00:10:04.570053 state group/App: Failed -> Pending (resources)
00:10:06.100313 state resource/App IP: OnlinePending -> Failed (call-done)
00:10:06.100313 detect resource/App IP [node/N1]: (call) = 606100313
00:10:06.100313 event node/N1 [resource/App IP]: System error -> - (the address failed its health check on its interface) = 1077
00:10:06.100313 event node/N1 [resource/App IP]: System error -> - (a resource of a role failed) = 1069
00:10:06.100313 count resource/App IP: 1 -> refused (RestartThreshold) = 1
00:10:06.100313 state group/App: Pending -> Failed (resources)
00:10:06.100313 event node/N1 [group/App]: System error -> - (the role could not be brought completely online or offline) = 1205
00:10:06.100313 wait resource/App IP: (RetryPeriodOnFailure) = 4206100313
00:10:20.459714 detect node/N1 [node/N2]: route/N1 - Public | N2 - Public -> - (heartbeat) = 599459714
00:10:20.459714 state route/N1 - Public | N2 - Public: Up -> Down (threshold)
00:10:20.676782 detect node/N1 [node/N2]: route/N1 - Heartbeat | N2 - Heartbeat -> - (heartbeat) = 599676782
00:10:20.676782 state route/N1 - Heartbeat | N2 - Heartbeat: Up -> Down (threshold)
00:10:21.276782 state route/N1 - Public | N2 - Public: Down -> Idle (close)
00:10:21.276782 state route/N1 - Heartbeat | N2 - Heartbeat: Down -> Idle (close)
00:10:21.276782 view view/1: N1, N2 -> N1 (regroup) = 3
00:10:21.276782 event node/N1 [node/N2]: System critical -> - (the node left the active membership) = 1135
00:10:21.276782 arbitrate node/N1 [resource/Witness Disk]: (hold)
00:10:21.276782 quorum view/1 [N1]: none -> quorum (of 3, 2 needed) = 2
00:10:21.276782 count node/N2: 3 -> allowed (QuarantineThreshold) = 1
00:10:21.276782 state node/N2: Up -> Down (membership)
00:10:21.276782 state interface/N2 - Public: Failed -> Unavailable (interface)
00:10:21.276782 state interface/N2 - Heartbeat: Failed -> Unavailable (interface)
