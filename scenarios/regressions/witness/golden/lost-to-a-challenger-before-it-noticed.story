# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/cut1 [network/Public]: (FailNetwork)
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
00:10:00.000000 action action/cut2 [network/Heartbeat]: (FailNetwork)
00:10:00.000000 fault network/Heartbeat: (FailNetwork)
00:10:00.000000 state interface/N1 - Heartbeat: Up -> Failed (interface)
00:10:00.000000 event node/N1 [interface/N1 - Heartbeat]: System error -> - (the interface failed) = 1127
00:10:00.000000 state interface/N2 - Heartbeat: Up -> Failed (interface)
00:10:00.000000 event node/N1 [interface/N2 - Heartbeat]: System error -> - (the interface failed) = 1127
00:10:00.000000 state network/Heartbeat: Up -> Down (network)
00:10:00.000000 event node/N1 [network/Heartbeat]: System error -> - (no node can use this network) = 1130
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
00:10:20.459714 detect node/N1 [node/N2]: route/N1 - Public | N2 - Public -> - (heartbeat) = 599459714
00:10:20.459714 detect node/N2 [node/N1]: route/N1 - Public | N2 - Public -> - (heartbeat) = 599459714
00:10:20.459714 state route/N1 - Public | N2 - Public: Up -> Down (threshold)
00:10:20.500000 action action/path [disk/Witness]: - -> for N1 (FailPath)
00:10:20.500000 fault disk/Witness [node/N1]: (FailPath)
00:10:20.500000 work resource/Witness Disk [node/N1]: working -> not working (path)
00:10:20.676782 detect node/N1 [node/N2]: route/N1 - Heartbeat | N2 - Heartbeat -> - (heartbeat) = 599676782
00:10:20.676782 detect node/N2 [node/N1]: route/N1 - Heartbeat | N2 - Heartbeat -> - (heartbeat) = 599676782
00:10:20.676782 state route/N1 - Heartbeat | N2 - Heartbeat: Up -> Down (threshold)
00:10:21.276782 state route/N1 - Public | N2 - Public: Down -> Idle (close)
00:10:21.276782 state route/N1 - Heartbeat | N2 - Heartbeat: Down -> Idle (close)
00:10:21.276782 view view/1: N1, N2 -> N1 (regroup) = 2
00:10:21.276782 event node/N1 [node/N2]: System critical -> - (the node left the active membership) = 1135
00:10:21.276782 view view/2: N1, N2 -> N2 (regroup) = 3
00:10:21.276782 event node/N2 [node/N1]: System critical -> - (the node left the active membership) = 1135
00:10:21.276782 quorum view/1 [N1]: none -> lost (of 3, 2 needed) = 1
00:10:21.276782 event node/N1 [cluster/VOTES]: System critical -> - (quorum was lost: the Cluster service shuts down) = 1177
00:10:21.276782 event node/N1 [service/N1]: System error -> - (the Cluster service ended with a service-specific error) = 7024
00:10:21.276782 quorum view/2 [N2]: none -> pending (of 3, 2 needed) = 1
00:10:21.276782 arbitrate node/N2 [resource/Witness Disk]: (challenge) = 7000000
00:10:21.276782 state node/N1: Up -> Down (membership)
00:10:21.276782 state interface/N1 - Public: Failed -> Unavailable (interface)
00:10:21.276782 state interface/N1 - Heartbeat: Failed -> Unavailable (interface)
00:10:21.276782 state service/N1: Running -> RestartWait (terminate)
00:10:21.276782 event node/N1 [service/N1]: System error -> - (the Cluster service ended unexpectedly and will be restarted) = 7031
00:10:21.276782 wait service/N1: (ServiceRestartDelay) = 681276782
00:10:21.276782 state resource/Witness Disk: Online -> Offline (owner-lost)
00:10:21.276782 state group/Cluster Group: Online -> Offline (resources)
00:10:21.276782 state resource/App IP: Failed -> Offline (owner-lost)
00:10:21.276782 state group/App: Failed -> Offline (resources)
00:10:28.276782 reserve disk/Witness: node/N1 -> node/N2 (preempt)
00:10:28.276782 arbitrate node/N2 [resource/Witness Disk]: (won)
00:10:28.276782 quorum view/2 [N2]: pending -> quorum (of 3, 2 needed) = 2
00:10:28.276782 count node/N1: 3 -> allowed (QuarantineThreshold) = 1
00:10:28.276782 owner group/Cluster Group: node/N1 -> node/N2 (Arbitration) = 0
00:10:28.276782 event node/N2 [group/Cluster Group]: Operational info -> - (the role moves) = 1641
00:10:28.276782 event node/N2 [group/Cluster Group]: Operational info -> - (bringing the role online) = 1200
00:10:28.276782 owner group/App: node/N1 -> node/N2 (NodeDown) = 0
00:10:28.276782 event node/N2 [group/App]: Operational info -> - (the role moves) = 1641
00:10:28.276782 event node/N2 [group/App]: Operational info -> - (bringing the role online) = 1200
00:10:28.276782 state resource/Witness Disk: Offline -> OnlinePending (bring-online)
00:10:28.276782 state group/Cluster Group: Offline -> Pending (resources)
00:10:28.276782 state resource/App IP: Offline -> OnlinePending (bring-online)
00:10:28.276782 state group/App: Offline -> Pending (resources)
00:10:29.223991 state resource/App IP: OnlinePending -> Failed (call-done)
00:10:29.223991 detect resource/App IP [node/N2]: (call) = 629223991
00:10:29.223991 event node/N2 [resource/App IP]: System error -> - (the address failed its health check on its interface) = 1077
00:10:29.223991 event node/N2 [resource/App IP]: System error -> - (a resource of a role failed) = 1069
00:10:29.223991 count resource/App IP: 1 -> allowed (RestartThreshold) = 1
00:10:29.223991 wait resource/App IP: (RestartDelay) = 629723991
00:10:29.223991 state group/App: Pending -> Failed (resources)
00:10:29.723991 state resource/App IP: Failed -> OnlinePending (restart)
00:10:29.723991 state group/App: Failed -> Pending (resources)
00:10:29.953441 state resource/Witness Disk: OnlinePending -> Online (call-done)
00:10:29.953441 work resource/Witness Disk [node/N2]: not working -> working (started)
00:10:29.953441 state group/Cluster Group: Pending -> Online (resources)
00:10:29.953441 event node/N2 [group/Cluster Group]: Operational info -> - (the role is online) = 1201
00:10:31.297251 state resource/App IP: OnlinePending -> Failed (call-done)
00:10:31.297251 detect resource/App IP [node/N2]: (call) = 631297251
00:10:31.297251 event node/N2 [resource/App IP]: System error -> - (the address failed its health check on its interface) = 1077
00:10:31.297251 event node/N2 [resource/App IP]: System error -> - (a resource of a role failed) = 1069
00:10:31.297251 count resource/App IP: 1 -> refused (RestartThreshold) = 1
00:10:31.297251 state group/App: Pending -> Failed (resources)
00:10:31.297251 event node/N2 [group/App]: System error -> - (the role could not be brought completely online or offline) = 1205
00:10:31.297251 wait resource/App IP: (RetryPeriodOnFailure) = 4231297251
00:11:21.276782 state service/N1: RestartWait -> Starting (start)
00:11:27.298335 state service/N1: Starting -> Forming (loaded)
00:11:27.298335 event node/N1 [node/N1]: System critical -> - (this node could not join: it reaches no other node) = 1653
00:11:27.298335 event node/N1 [node/N1]: System error -> - (no cluster was formed: the newest configuration is missing) = 5398
