# A golden story: clustersim test compares it with the run, and --update writes it.
00:01:00.000000 action action/corrupt [disk/D1]: (CorruptVolume)
00:01:00.000000 fault disk/D1: (CorruptVolume)
00:01:00.000000 work resource/Witness Disk [node/N1]: working -> not working (path)
00:01:00.000000 action action/split [network/Net1]: - -> N2, N3 (SplitNetwork)
00:01:00.000000 fault network/Net1: (SplitNetwork)
00:01:07.554445 detect resource/Witness Disk [node/N1]: (IsAlive) = 7554445
00:01:07.554445 state resource/Witness Disk: Online -> Failed (failure)
00:01:07.554445 event node/N1 [resource/Witness Disk]: System error -> - (a resource of a role failed) = 1069
00:01:07.554445 reserve disk/D1: node/N1 -> - (release)
00:01:07.554445 event node/N1 [resource/Witness Disk]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:01:07.554445 count resource/Witness Disk: 1 -> allowed (RestartThreshold) = 1
00:01:07.554445 wait resource/Witness Disk: (RestartDelay) = 68054445
00:01:07.554445 state group/Cluster Group: Online -> Failed (resources)
00:01:08.054445 state resource/Witness Disk: Failed -> OnlinePending (restart)
00:01:08.054445 reserve disk/D1: - -> node/N1 (reserve)
00:01:08.054445 state group/Cluster Group: Failed -> Pending (resources)
00:01:10.739499 detect node/N1 [node/N2]: route/N1 - Net1 | N2 - Net1 -> - (heartbeat) = 58739499
00:01:10.739499 detect node/N2 [node/N1]: route/N1 - Net1 | N2 - Net1 -> - (heartbeat) = 58739499
00:01:10.739499 state route/N1 - Net1 | N2 - Net1: Up -> Down (threshold)
00:01:11.197581 detect node/N1 [node/N3]: route/N1 - Net1 | N3 - Net1 -> - (heartbeat) = 59197581
00:01:11.197581 detect node/N3 [node/N1]: route/N1 - Net1 | N3 - Net1 -> - (heartbeat) = 59197581
00:01:11.197581 state route/N1 - Net1 | N3 - Net1: Up -> Down (threshold)
00:01:11.339499 state route/N1 - Net1 | N2 - Net1: Down -> Idle (close)
00:01:11.339499 state route/N1 - Net1 | N3 - Net1: Down -> Idle (close)
00:01:11.339499 view view/2: N1, N2, N3 -> N2, N3 (regroup) = 2
00:01:11.339499 event node/N2 [node/N1]: System critical -> - (the node left the active membership) = 1135
00:01:11.339499 event node/N3 [node/N1]: System critical -> - (the node left the active membership) = 1135
00:01:11.339499 view view/1: N1, N2, N3 -> N1 (regroup) = 3
00:01:11.339499 event node/N1 [node/N2]: System critical -> - (the node left the active membership) = 1135
00:01:11.339499 event node/N1 [node/N3]: System critical -> - (the node left the active membership) = 1135
00:01:11.339499 quorum view/2 [N2, N3]: none -> pending (of 3, 2 needed) = 1
00:01:11.339499 arbitrate node/N2 [resource/Witness Disk]: (challenge) = 7000000
00:01:11.339499 arbitrate node/N1 [resource/Witness Disk]: (hold)
00:01:11.339499 quorum view/1 [N1]: none -> quorum (of 3, 2 needed) = 2
00:01:11.339499 wait view/1: (a live challenger of the witness) = 78339499
00:01:11.339499 state node/N2: Up -> Down (membership)
00:01:11.339499 state node/N3: Up -> Down (membership)
00:01:11.339499 state interface/N2 - Net1: Up -> Unavailable (interface)
00:01:11.339499 state interface/N3 - Net1: Up -> Unavailable (interface)
00:01:11.391110 state resource/Witness Disk: OnlinePending -> Failed (call-done)
00:01:11.391110 detect resource/Witness Disk [node/N1]: (call) = 71391110
00:01:11.391110 event node/N1 [resource/Witness Disk]: System error -> - (the file system may be corrupt) = 1037
00:01:11.391110 event node/N1 [resource/Witness Disk]: System error -> - (a resource of a role failed) = 1069
00:01:11.391110 reserve disk/D1: node/N1 -> - (release)
00:01:11.391110 event node/N1 [resource/Witness Disk]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:01:11.391110 quorum view/1 [N1]: quorum -> lost (of 3, 2 needed) = 1
00:01:11.391110 event node/N1 [cluster/STALE]: System critical -> - (quorum was lost: the Cluster service shuts down) = 1177
00:01:11.391110 event node/N1 [service/N1]: System error -> - (the Cluster service ended with a service-specific error) = 7024
00:01:11.391110 count resource/Witness Disk: 1 -> refused (RestartThreshold) = 1
00:01:11.391110 state node/N1: Up -> Down (membership)
00:01:11.391110 state node/N2: Down -> Up (membership)
00:01:11.391110 state node/N3: Down -> Up (membership)
00:01:11.391110 state interface/N1 - Net1: Up -> Unavailable (interface)
00:01:11.391110 state interface/N2 - Net1: Unavailable -> Up (interface)
00:01:11.391110 state interface/N3 - Net1: Unavailable -> Up (interface)
00:01:11.391110 state group/Cluster Group: Pending -> Failed (resources)
00:01:11.391110 state service/N1: Running -> RestartWait (terminate)
00:01:11.391110 event node/N1 [service/N1]: System error -> - (the Cluster service ended unexpectedly and will be restarted) = 7031
00:01:11.391110 wait service/N1: (ServiceRestartDelay) = 131391110
00:01:11.391110 state resource/Witness Disk: Failed -> Offline (owner-lost)
00:01:11.391110 state group/Cluster Group: Failed -> Offline (resources)
00:01:18.339499 reserve disk/D1: - -> node/N2 (reserve)
00:01:18.339499 arbitrate node/N2 [resource/Witness Disk]: (won)
00:01:18.339499 quorum view/2 [N2, N3]: pending -> quorum (of 3, 2 needed) = 2
00:01:18.339499 owner group/Cluster Group: node/N1 -> node/N2 (Arbitration) = 0
00:01:18.339499 event node/N2 [group/Cluster Group]: Operational info -> - (the role moves) = 1641
00:01:18.339499 event node/N2 [group/Cluster Group]: Operational info -> - (bringing the role online) = 1200
00:01:18.339499 state resource/Witness Disk: Offline -> OnlinePending (bring-online)
00:01:18.339499 state group/Cluster Group: Offline -> Pending (resources)
00:01:22.964816 state resource/Witness Disk: OnlinePending -> Failed (call-done)
00:01:22.964816 detect resource/Witness Disk [node/N2]: (call) = 82964816
00:01:22.964816 event node/N2 [resource/Witness Disk]: System error -> - (the file system may be corrupt) = 1037
00:01:22.964816 event node/N2 [resource/Witness Disk]: System error -> - (a resource of a role failed) = 1069
00:01:22.964816 reserve disk/D1: node/N2 -> - (release)
00:01:22.964816 event node/N2 [resource/Witness Disk]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:01:22.964816 quorum view/2 [N2, N3]: quorum -> lost (of 3, 2 needed) = 1
00:01:22.964816 event node/N2 [cluster/STALE]: System critical -> - (quorum was lost: the Cluster service shuts down) = 1177
00:01:22.964816 event node/N2 [service/N2]: System error -> - (the Cluster service ended with a service-specific error) = 7024
00:01:22.964816 event node/N3 [cluster/STALE]: System critical -> - (quorum was lost: the Cluster service shuts down) = 1177
00:01:22.964816 event node/N3 [service/N3]: System error -> - (the Cluster service ended with a service-specific error) = 7024
00:01:22.964816 count resource/Witness Disk: 1 -> allowed (RestartThreshold) = 1
00:01:22.964816 wait resource/Witness Disk: (RestartDelay) = 83464816
00:01:22.964816 state node/N2: Up -> Down (membership)
00:01:22.964816 state node/N3: Up -> Down (membership)
00:01:22.964816 state cluster/STALE: Up -> Down (quorum)
00:01:22.964816 state interface/N2 - Net1: Up -> Unavailable (interface)
00:01:22.964816 state interface/N3 - Net1: Up -> Unavailable (interface)
00:01:22.964816 state network/Net1: Up -> Unavailable (network)
00:01:22.964816 state group/Cluster Group: Pending -> Failed (resources)
00:01:22.964816 state service/N2: Running -> RestartWait (terminate)
00:01:22.964816 state route/N2 - Net1 | N3 - Net1: Up -> Idle (close)
00:01:22.964816 detect node/N3 [node/N2]: (connection) = 82964816
00:01:22.964816 event node/N2 [service/N2]: System error -> - (the Cluster service ended unexpectedly and will be restarted) = 7031
00:01:22.964816 wait service/N2: (ServiceRestartDelay) = 142964816
00:01:22.964816 state service/N3: Running -> RestartWait (terminate)
00:01:22.964816 event node/N3 [service/N3]: System error -> - (the Cluster service ended unexpectedly and will be restarted) = 7031
00:01:22.964816 wait service/N3: (ServiceRestartDelay) = 142964816
00:01:22.964816 state resource/Witness Disk: Failed -> Offline (owner-lost)
00:01:22.964816 state group/Cluster Group: Failed -> Offline (resources)
00:01:22.964816 owner group/Cluster Group: node/N2 -> - (NodeDown) = 0
