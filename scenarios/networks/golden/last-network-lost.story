# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/first [network/Heartbeat]: (FailNetwork)
00:10:00.000000 fault network/Heartbeat: (FailNetwork)
00:10:00.000000 state interface/N1 - Heartbeat: Up -> Failed (interface)
00:10:00.000000 event node/N1 [interface/N1 - Heartbeat]: System error -> - (the interface failed) = 1127
00:10:00.000000 state interface/N2 - Heartbeat: Up -> Failed (interface)
00:10:00.000000 event node/N1 [interface/N2 - Heartbeat]: System error -> - (the interface failed) = 1127
00:10:00.000000 state network/Heartbeat: Up -> Down (network)
00:10:00.000000 event node/N1 [network/Heartbeat]: System error -> - (no node can use this network) = 1130
00:10:20.676782 detect node/N1 [node/N2]: route/N1 - Heartbeat | N2 - Heartbeat -> - (heartbeat) = 599676782
00:10:20.676782 detect node/N2 [node/N1]: route/N1 - Heartbeat | N2 - Heartbeat -> - (heartbeat) = 599676782
00:10:20.676782 state route/N1 - Heartbeat | N2 - Heartbeat: Up -> Down (threshold)
03:00:00.000000 action action/second [network/Public]: (FailNetwork)
03:00:00.000000 fault network/Public: (FailNetwork)
03:00:00.000000 work resource/App IP [node/N1]: working -> not working (link)
03:00:00.000000 work resource/App Name [node/N1]: working -> not working (provider)
03:00:00.000000 work resource/App Service [node/N1]: working -> not working (provider)
03:00:00.000000 state interface/N1 - Public: Up -> Failed (interface)
03:00:00.000000 event node/N1 [interface/N1 - Public]: System error -> - (the interface failed) = 1127
03:00:00.000000 state interface/N2 - Public: Up -> Failed (interface)
03:00:00.000000 event node/N1 [interface/N2 - Public]: System error -> - (the interface failed) = 1127
03:00:00.000000 state network/Public: Up -> Down (network)
03:00:00.000000 event node/N1 [network/Public]: System error -> - (no node can use this network) = 1130
03:00:04.070053 detect resource/App IP [node/N1]: (IsAlive) = 10744070053
03:00:04.070053 state resource/App IP: Online -> Failed (failure)
03:00:04.070053 event node/N1 [resource/App IP]: System error -> - (the address failed its health check on its interface) = 1077
03:00:04.070053 event node/N1 [resource/App IP]: System error -> - (a resource of a role failed) = 1069
03:00:04.070053 count resource/App IP: 1 -> allowed (RestartThreshold) = 1
03:00:04.070053 wait resource/App IP: (RestartDelay) = 10804570053
03:00:04.070053 state group/App: Online -> Failed (resources)
03:00:04.070053 state resource/App Name: Online -> Offline (provider-lost)
03:00:04.070053 state resource/App Service: Online -> Offline (provider-lost)
03:00:04.570053 state resource/App IP: Failed -> OnlinePending (restart)
03:00:04.570053 state group/App: Failed -> Pending (resources)
03:00:06.100313 state resource/App IP: OnlinePending -> Failed (call-done)
03:00:06.100313 detect resource/App IP [node/N1]: (call) = 10806100313
03:00:06.100313 event node/N1 [resource/App IP]: System error -> - (the address failed its health check on its interface) = 1077
03:00:06.100313 event node/N1 [resource/App IP]: System error -> - (a resource of a role failed) = 1069
03:00:06.100313 count resource/App IP: 1 -> refused (RestartThreshold) = 1
03:00:06.100313 state group/App: Pending -> Failed (resources)
03:00:20.459714 detect node/N1 [node/N2]: route/N1 - Public | N2 - Public -> - (heartbeat) = 10799459714
03:00:20.459714 detect node/N2 [node/N1]: route/N1 - Public | N2 - Public -> - (heartbeat) = 10799459714
03:00:20.459714 state route/N1 - Public | N2 - Public: Up -> Down (threshold)
03:00:21.059714 state route/N1 - Public | N2 - Public: Down -> Idle (close)
03:00:21.059714 state route/N1 - Heartbeat | N2 - Heartbeat: Down -> Idle (close)
03:00:21.059714 view view/1: N1, N2 -> N1 (regroup) = 2
03:00:21.059714 event node/N1 [node/N2]: System critical -> - (the node left the active membership) = 1135
03:00:21.059714 view view/2: N1, N2 -> N2 (regroup) = 3
03:00:21.059714 event node/N2 [node/N1]: System critical -> - (the node left the active membership) = 1135
03:00:21.059714 quorum view/2 [N2]: none -> pending (of 3, 2 needed) = 1
03:00:21.059714 arbitrate node/N2 [resource/Witness Disk]: (challenge) = 7000000
03:00:21.059714 arbitrate node/N1 [resource/Witness Disk]: (hold)
03:00:21.059714 quorum view/1 [N1]: none -> quorum (of 3, 2 needed) = 2
03:00:21.059714 wait view/1: (a live challenger of the witness) = 10828059714
03:00:21.059714 state node/N2: Up -> Down (membership)
03:00:21.059714 state interface/N2 - Public: Failed -> Unavailable (interface)
03:00:21.059714 state interface/N2 - Heartbeat: Failed -> Unavailable (interface)
03:00:23.564050 reserve disk/Witness [node/N2]: node/N1 -> node/N1 (defend)
03:00:28.059714 arbitrate node/N2 [resource/Witness Disk]: (lost)
03:00:28.059714 quorum view/2 [N2]: pending -> lost (of 3, 2 needed) = 1
03:00:28.059714 event node/N2 [cluster/VOTES]: System critical -> - (quorum was lost: the Cluster service shuts down) = 1177
03:00:28.059714 event node/N2 [service/N2]: System error -> - (the Cluster service ended with a service-specific error) = 7024
03:00:28.059714 state service/N2: Running -> RestartWait (terminate)
03:00:28.059714 event node/N2 [service/N2]: System error -> - (the Cluster service ended unexpectedly and will be restarted) = 7031
03:00:28.059714 wait service/N2: (ServiceRestartDelay) = 10888059714
03:00:28.059714 count node/N2: 3 -> allowed (QuarantineThreshold) = 1
03:00:28.059714 event node/N1 [group/App]: System error -> - (the role could not be brought completely online or offline) = 1205
03:00:28.059714 wait resource/App IP: (RetryPeriodOnFailure) = 14428059714
03:01:28.059714 state service/N2: RestartWait -> Starting (start)
03:01:32.513297 state service/N2: Starting -> Forming (loaded)
03:01:32.513297 event node/N2 [node/N2]: System critical -> - (this node could not join: it reaches no other node) = 1653
03:01:32.513297 event node/N2 [node/N2]: System error -> - (no cluster was formed: the newest configuration is missing) = 5398
