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
00:10:00.000000 state component/Recording Server REC8 on REC8: Running -> Waiting (need-lost)
00:10:00.000000 state component/Recording Server REC10 on REC10: Running -> Waiting (need-lost)
00:10:00.000000 state component/Recording Server REC12 on REC12: Running -> Waiting (need-lost)
00:10:00.000000 state component/Recording Server REC14 on REC14: Running -> Waiting (need-lost)
00:10:00.000000 state component/Recording Server REC16 on REC16: Running -> Waiting (need-lost)
00:10:00.000000 state component/Recording Server REC18 on REC18: Running -> Waiting (need-lost)
00:10:00.000000 state component/Recording Server REC20 on REC20: Running -> Waiting (need-lost)
00:10:00.000000 state component/Recording Server REC22 on REC22: Running -> Waiting (need-lost)
00:10:00.000000 state component/Recording Server REC24 on REC24: Running -> Waiting (need-lost)
00:10:00.000000 state component/Recording Server REC26 on REC26: Running -> Waiting (need-lost)
00:10:00.000000 state component/Recording Server REC28 on REC28: Running -> Waiting (need-lost)
00:10:00.000000 state component/Recording Server REC30 on REC30: Running -> Waiting (need-lost)
00:10:00.000000 state component/Recording Server REC32 on REC32: Running -> Waiting (need-lost)
00:10:00.000000 state component/Recording Server REC34 on REC34: Running -> Waiting (need-lost)
00:10:00.000000 state component/Recording Server REC36 on REC36: Running -> Waiting (need-lost)
00:10:00.000000 state component/Recording Server REC38 on REC38: Running -> Waiting (need-lost)
00:10:00.000000 state component/Recording Server REC40 on REC40: Running -> Waiting (need-lost)
00:10:00.000000 state component/Failover Recording Server FOREC1 on FOREC1: Running -> Waiting (need-lost)
00:10:00.000000 state component/Failover Recording Server FOREC3 on FOREC3: Running -> Waiting (need-lost)
00:10:00.000000 state component/Failover Recording Server FOREC5 on FOREC5: Running -> Waiting (need-lost)
00:10:00.000000 state component/Failover Recording Server FOREC7 on FOREC7: Running -> Waiting (need-lost)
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
00:10:21.276782 state node/N2: Up -> Down (membership)
00:10:21.276782 state interface/N1 - Public: Unreachable -> Up (interface)
00:10:21.276782 event node/N1 [interface/N1 - Public]: Operational info -> - (the interface is up again) = 1125
00:10:21.276782 state interface/N2 - Public: Unreachable -> Unavailable (interface)
00:10:21.276782 state network/Public: Partitioned -> Up (network)
00:10:21.276782 event node/N1 [network/Public]: Operational info -> - (the network is up again) = 1128
00:10:21.276782 state interface/N2 - Heartbeat: Up -> Unavailable (interface)
00:10:27.276782 arbitrate node/N2 [resource/File Share Witness]: (lost)
00:10:27.276782 quorum view/2 [N2]: pending -> lost (of 3, 2 needed) = 1
00:10:27.276782 event node/N2 [cluster/AIRPORT]: System critical -> - (quorum was lost: the Cluster service shuts down) = 1177
00:10:27.276782 event node/N2 [service/N2]: System error -> - (the Cluster service ended with a service-specific error) = 7024
00:10:27.276782 state service/N2: Running -> RestartWait (terminate)
00:10:27.276782 event node/N2 [service/N2]: System error -> - (the Cluster service ended unexpectedly and will be restarted) = 7031
00:10:27.276782 wait service/N2: (ServiceRestartDelay) = 687276782
00:10:27.276782 count node/N2: 3 -> allowed (QuarantineThreshold) = 1
00:11:27.276782 state service/N2: RestartWait -> Starting (start)
00:11:31.730365 state service/N2: Starting -> Forming (loaded)
00:11:31.730365 event node/N2 [node/N2]: System critical -> - (this node could not join: it reaches no other node) = 1653
00:11:31.730365 event node/N2 [node/N2]: System error -> - (no cluster was formed: the newest configuration is missing) = 5398
00:20:00.000000 action action/mend [domain/Room A]: - -> Room B (MendLink)
00:20:00.000000 repair domain/Room A [domain/Room B]: (MendLink)
00:20:00.000000 state array/Array B: Stale -> Resyncing (contact-changed)
00:20:00.000000 state service/N2: Forming -> Joining (look-again)
00:20:00.000000 state node/N2: Down -> Joining (membership)
00:20:03.522636 state service/N2: Joining -> Running (joined)
00:20:03.522636 view view/1: N1 -> N1, N2 (join) = 4
00:20:03.522636 state route/N1 - Public | N2 - Public: Idle -> Up (open)
00:20:03.522636 state route/N1 - Heartbeat | N2 - Heartbeat: Idle -> Up (open)
00:20:03.522636 event node/N2 [node/N2]: Operational info -> - (this node joined the cluster) = 1062
00:20:03.522636 state node/N2: Joining -> Up (membership)
00:20:03.522636 state interface/N2 - Public: Unavailable -> Up (interface)
00:20:03.522636 state interface/N2 - Heartbeat: Unavailable -> Up (interface)
00:20:11.610521 state component/API Gateway on N2: Waiting -> Running (reconnected)
00:20:12.284081 state component/Recording Server REC16 on REC16: Waiting -> Running (reconnected)
00:20:14.464859 state component/Recording Server REC38 on REC38: Waiting -> Running (reconnected)
00:20:14.743142 state component/Recording Server REC4 on REC4: Waiting -> Running (reconnected)
00:20:16.553219 state component/Failover Recording Server FOREC3 on FOREC3: Waiting -> Running (reconnected)
00:20:16.604346 state component/Recording Server REC28 on REC28: Waiting -> Running (reconnected)
00:20:18.235961 state component/Recording Server REC24 on REC24: Waiting -> Running (reconnected)
00:20:18.986698 state component/Recording Server REC14 on REC14: Waiting -> Running (reconnected)
00:20:20.639737 state component/Failover Recording Server FOREC5 on FOREC5: Waiting -> Running (reconnected)
00:20:20.873508 state component/Recording Server REC6 on REC6: Waiting -> Running (reconnected)
00:20:21.206640 state component/Recording Server REC12 on REC12: Waiting -> Running (reconnected)
00:20:24.656288 state component/Failover Recording Server FOREC1 on FOREC1: Waiting -> Running (reconnected)
00:20:25.669697 state component/Identity Provider on N2: Waiting -> Running (reconnected)
00:20:25.880612 state component/Recording Server REC40 on REC40: Waiting -> Running (reconnected)
00:20:27.364210 state component/Recording Server REC10 on REC10: Waiting -> Running (reconnected)
00:20:29.893417 state component/Recording Server REC26 on REC26: Waiting -> Running (reconnected)
00:20:30.293435 state component/Recording Server REC20 on REC20: Waiting -> Running (reconnected)
00:20:33.546439 state component/Recording Server REC2 on REC2: Waiting -> Running (reconnected)
00:20:34.134236 state component/Failover Recording Server FOREC7 on FOREC7: Waiting -> Running (reconnected)
00:20:34.708952 state component/Recording Server REC36 on REC36: Waiting -> Running (reconnected)
00:20:35.502929 state component/Recording Server REC18 on REC18: Waiting -> Running (reconnected)
00:20:37.526968 state component/Recording Server REC22 on REC22: Waiting -> Running (reconnected)
00:20:37.864035 state component/Recording Server REC30 on REC30: Waiting -> Running (reconnected)
00:20:46.537947 state component/Recording Server REC32 on REC32: Waiting -> Running (reconnected)
00:20:46.710405 state component/Recording Server REC8 on REC8: Waiting -> Running (reconnected)
00:20:54.224171 state component/Recording Server REC34 on REC34: Waiting -> Running (reconnected)
00:30:00.000000 state array/Array B: Resyncing -> InStep (resynced)
