# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/cut [domain/Room A]: - -> Room B (CutLink)
00:10:00.000000 fault domain/Room A [domain/Room B]: (CutLink)
00:10:00.000000 state array/Array B: InStep -> Stale (contact-changed)
00:10:00.000000 fault target/Mirrored storage: array/Array B -> - (FailStorage)
00:10:00.000000 state component/Identity Provider on N2: Running -> Waiting (need-lost)
00:10:00.000000 state component/API Gateway on N2: Running -> Waiting (need-lost)
00:10:00.000000 state component/Recording Server REC2 on REC2: Running -> Waiting (need-lost)
00:10:00.000000 state component/Recording Server REC4 on REC4: Running -> Waiting (need-lost)
00:10:00.000000 state component/Recording Server REC6 on REC6: Running -> Waiting (need-lost)
00:10:00.000000 state component/Failover Recording Server FOREC1 on FOREC1: Running -> Waiting (need-lost)
00:10:00.000000 state component/Failover Recording Server FOREC3 on FOREC3: Running -> Waiting (need-lost)
00:10:00.000000 state component/Failover Recording Server FOREC5 on FOREC5: Running -> Waiting (need-lost)
00:10:12.605920 repair target/Mirrored storage: array/Array A -> - (RepairStorage)
00:10:20.459714 detect node/N1 [node/N2]: route/N1 - Public | N2 - Public -> - (heartbeat) = 599459714
00:10:20.459714 detect node/N2 [node/N1]: route/N1 - Public | N2 - Public -> - (heartbeat) = 599459714
00:10:20.459714 state route/N1 - Public | N2 - Public: Up -> Down (threshold)
00:10:20.459714 state interface/N1 - Public: Up -> Unreachable (interface)
00:10:20.459714 event node/N1 [interface/N1 - Public]: System warning -> - (the interface cannot be reached by at least one node) = 1126
00:10:20.459714 state interface/N2 - Public: Up -> Unreachable (interface)
00:10:20.459714 event node/N1 [interface/N2 - Public]: System warning -> - (the interface cannot be reached by at least one node) = 1126
00:10:20.459714 state network/Public: Up -> Partitioned (network)
00:10:20.459714 event node/N1 [network/Public]: System error -> - (some nodes cannot communicate over this network) = 1129
00:10:20.676782 detect node/N1 [node/N2]: route/N1 - Heartbeat | N2 - Heartbeat -> - (heartbeat) = 599676782
00:10:20.676782 detect node/N2 [node/N1]: route/N1 - Heartbeat | N2 - Heartbeat -> - (heartbeat) = 599676782
00:10:20.676782 state route/N1 - Heartbeat | N2 - Heartbeat: Up -> Down (threshold)
00:10:20.800000 action action/a2 [node/N2]: (Suspend-ClusterNode)
00:10:20.800000 state node/N2: Up -> Paused (membership)
00:10:21.276782 state route/N1 - Public | N2 - Public: Down -> Idle (close)
00:10:21.276782 state route/N1 - Heartbeat | N2 - Heartbeat: Down -> Idle (close)
00:10:21.276782 view view/1: N1, N2 -> N1 (regroup) = 2
00:10:21.276782 event node/N1 [node/N2]: System critical -> - (the node left the active membership) = 1135
00:10:21.276782 view view/2: N1, N2 -> N2 (regroup) = 3
00:10:21.276782 event node/N2 [node/N1]: System critical -> - (the node left the active membership) = 1135
00:10:21.276782 quorum view/2 [N2]: none -> pending (of 3, 2 needed) = 1
00:10:21.276782 arbitrate node/N2 [resource/File Share Witness]: (challenge) = 6000000
00:10:21.276782 arbitrate node/N1 [resource/File Share Witness]: (hold)
00:10:21.276782 quorum view/1 [N1]: none -> quorum (of 3, 2 needed) = 2
00:10:21.276782 wait view/1: (a live challenger of the witness) = 627276782
00:10:21.276782 state node/N2: Paused -> Down (membership)
00:10:21.276782 state interface/N1 - Public: Unreachable -> Up (interface)
00:10:21.276782 event node/N1 [interface/N1 - Public]: Operational info -> - (the interface is up again) = 1125
00:10:21.276782 state interface/N2 - Public: Unreachable -> Unavailable (interface)
00:10:21.276782 state network/Public: Partitioned -> Up (network)
00:10:21.276782 event node/N1 [network/Public]: Operational info -> - (the network is up again) = 1128
00:10:21.276782 state interface/N2 - Heartbeat: Up -> Unavailable (interface)
00:10:27.276782 arbitrate node/N2 [resource/File Share Witness]: (lost)
00:10:27.276782 quorum view/2 [N2]: pending -> lost (of 3, 2 needed) = 1
00:10:27.276782 event node/N2 [cluster/CLUSTER]: System critical -> - (quorum was lost: the Cluster service shuts down) = 1177
00:10:27.276782 event node/N2 [service/N2]: System error -> - (the Cluster service ended with a service-specific error) = 7024
00:10:27.276782 state service/N2: Running -> RestartWait (terminate)
00:10:27.276782 event node/N2 [service/N2]: System error -> - (the Cluster service ended unexpectedly and will be restarted) = 7031
00:10:27.276782 wait service/N2: (ServiceRestartDelay) = 687276782
00:10:27.276782 count node/N2: 3 -> allowed (QuarantineThreshold) = 1
00:11:27.276782 state service/N2: RestartWait -> Starting (start)
00:11:31.730365 state service/N2: Starting -> Forming (loaded)
00:11:31.730365 event node/N2 [node/N2]: System critical -> - (this node could not join: it reaches no other node) = 1653
00:11:31.730365 event node/N2 [node/N2]: System error -> - (no cluster was formed: the newest configuration is missing) = 5398
