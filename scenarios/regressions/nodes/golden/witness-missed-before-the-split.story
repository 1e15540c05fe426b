# A golden story: clustersim test compares it with the run, and --update writes it.
00:01:00.000000 action action/a1 [cluster/VOTES]: - -> LowerQuorumPriorityNodeID=4 (Set-Property)
00:10:00.000000 action action/split [network/Public]: - -> N1, N2 | N3, N4 (SplitNetwork)
00:10:00.000000 fault network/Public: (SplitNetwork)
00:10:00.000000 action action/a3 [network/Heartbeat]: - -> N1, N2 | N3, N4 (SplitNetwork)
00:10:00.000000 fault network/Heartbeat: (SplitNetwork)
00:10:00.000000 action action/a4 [disk/Witness]: (FailDisk)
00:10:00.000000 fault disk/Witness: (FailDisk)
00:10:00.000000 work resource/Witness Disk [node/N1]: working -> not working (path)
00:10:06.081685 detect resource/Witness Disk [node/N1]: (LooksAlive) = 601081685
00:10:06.081685 state resource/Witness Disk: Online -> Failed (failure)
00:10:06.081685 event node/N1 [resource/Witness Disk]: System error -> - (a resource of a role failed) = 1069
00:10:06.081685 event node/N1 [resource/Witness Disk]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:10:06.081685 count resource/Witness Disk: 1 -> allowed (RestartThreshold) = 1
00:10:06.081685 wait resource/Witness Disk: (RestartDelay) = 606581685
00:10:06.081685 state group/Cluster Group: Online -> Failed (resources)
00:10:06.581685 state resource/Witness Disk: Failed -> OnlinePending (restart)
00:10:06.581685 state group/Cluster Group: Failed -> Pending (resources)
00:10:08.258344 state resource/Witness Disk: OnlinePending -> Failed (call-done)
00:10:08.258344 detect resource/Witness Disk [node/N1]: (call) = 608258344
00:10:08.258344 event node/N1 [resource/Witness Disk]: System error -> - (the disk was not found) = 1034
00:10:08.258344 event node/N1 [resource/Witness Disk]: System error -> - (a resource of a role failed) = 1069
00:10:08.258344 event node/N1 [resource/Witness Disk]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:10:08.258344 count resource/Witness Disk: 1 -> refused (RestartThreshold) = 1
00:10:08.258344 state group/Cluster Group: Pending -> Failed (resources)
00:10:08.258344 count group/Cluster Group: 3 -> allowed (FailoverThreshold) = 1
00:10:08.258344 event node/N1 [group/Cluster Group]: Operational info -> - (failover of the role) = 1153
00:10:08.258344 owner group/Cluster Group: node/N1 -> node/N2 (Failover) = 1
00:10:08.258344 event node/N2 [group/Cluster Group]: Operational info -> - (the role moves) = 1641
00:10:08.258344 event node/N2 [group/Cluster Group]: Operational info -> - (bringing the role online) = 1200
00:10:08.258344 state resource/Witness Disk: Failed -> Offline (moved-away)
00:10:08.258344 state group/Cluster Group: Failed -> Offline (resources)
00:10:08.258344 state resource/Witness Disk: Offline -> OnlinePending (bring-online)
00:10:08.258344 state group/Cluster Group: Offline -> Pending (resources)
00:10:10.425412 state resource/Witness Disk: OnlinePending -> Failed (call-done)
00:10:10.425412 detect resource/Witness Disk [node/N2]: (call) = 610425412
00:10:10.425412 event node/N2 [resource/Witness Disk]: System error -> - (the disk was not found) = 1034
00:10:10.425412 event node/N2 [resource/Witness Disk]: System error -> - (a resource of a role failed) = 1069
00:10:10.425412 event node/N2 [resource/Witness Disk]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:10:10.425412 count resource/Witness Disk: 1 -> allowed (RestartThreshold) = 1
00:10:10.425412 wait resource/Witness Disk: (RestartDelay) = 610925412
00:10:10.425412 state group/Cluster Group: Pending -> Failed (resources)
00:10:10.925412 state resource/Witness Disk: Failed -> OnlinePending (restart)
00:10:10.925412 state group/Cluster Group: Failed -> Pending (resources)
00:10:13.280069 state resource/Witness Disk: OnlinePending -> Failed (call-done)
00:10:13.280069 detect resource/Witness Disk [node/N2]: (call) = 613280069
00:10:13.280069 event node/N2 [resource/Witness Disk]: System error -> - (the disk was not found) = 1034
00:10:13.280069 event node/N2 [resource/Witness Disk]: System error -> - (a resource of a role failed) = 1069
00:10:13.280069 event node/N2 [resource/Witness Disk]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:10:13.280069 count resource/Witness Disk: 1 -> refused (RestartThreshold) = 1
00:10:13.280069 state group/Cluster Group: Pending -> Failed (resources)
00:10:13.280069 count group/Cluster Group: 3 -> allowed (FailoverThreshold) = 2
00:10:13.280069 event node/N2 [group/Cluster Group]: Operational info -> - (failover of the role) = 1153
00:10:13.280069 owner group/Cluster Group: node/N2 -> node/N1 (Failover) = 2
00:10:13.280069 event node/N1 [group/Cluster Group]: Operational info -> - (the role moves) = 1641
00:10:13.280069 event node/N1 [group/Cluster Group]: Operational info -> - (bringing the role online) = 1200
00:10:13.280069 state resource/Witness Disk: Failed -> Offline (moved-away)
00:10:13.280069 state group/Cluster Group: Failed -> Offline (resources)
00:10:13.280069 state resource/Witness Disk: Offline -> OnlinePending (bring-online)
00:10:13.280069 state group/Cluster Group: Offline -> Pending (resources)
00:10:15.548891 state resource/Witness Disk: OnlinePending -> Failed (call-done)
00:10:15.548891 detect resource/Witness Disk [node/N1]: (call) = 615548891
00:10:15.548891 event node/N1 [resource/Witness Disk]: System error -> - (the disk was not found) = 1034
00:10:15.548891 event node/N1 [resource/Witness Disk]: System error -> - (a resource of a role failed) = 1069
00:10:15.548891 event node/N1 [resource/Witness Disk]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:10:15.548891 count resource/Witness Disk: 1 -> allowed (RestartThreshold) = 1
00:10:15.548891 wait resource/Witness Disk: (RestartDelay) = 616048891
00:10:15.548891 state group/Cluster Group: Pending -> Failed (resources)
00:10:16.048891 state resource/Witness Disk: Failed -> OnlinePending (restart)
00:10:16.048891 state group/Cluster Group: Failed -> Pending (resources)
00:10:18.578784 state resource/Witness Disk: OnlinePending -> Failed (call-done)
00:10:18.578784 detect resource/Witness Disk [node/N1]: (call) = 618578784
00:10:18.578784 event node/N1 [resource/Witness Disk]: System error -> - (the disk was not found) = 1034
00:10:18.578784 event node/N1 [resource/Witness Disk]: System error -> - (a resource of a role failed) = 1069
00:10:18.578784 event node/N1 [resource/Witness Disk]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:10:18.578784 count resource/Witness Disk: 1 -> refused (RestartThreshold) = 1
00:10:18.578784 state group/Cluster Group: Pending -> Failed (resources)
00:10:18.578784 count group/Cluster Group: 3 -> allowed (FailoverThreshold) = 3
00:10:18.578784 event node/N1 [group/Cluster Group]: Operational info -> - (failover of the role) = 1153
00:10:18.578784 owner group/Cluster Group: node/N1 -> node/N2 (Failover) = 3
00:10:18.578784 event node/N2 [group/Cluster Group]: Operational info -> - (the role moves) = 1641
00:10:18.578784 event node/N2 [group/Cluster Group]: Operational info -> - (bringing the role online) = 1200
00:10:18.578784 state resource/Witness Disk: Failed -> Offline (moved-away)
00:10:18.578784 state group/Cluster Group: Failed -> Offline (resources)
00:10:18.578784 state resource/Witness Disk: Offline -> OnlinePending (bring-online)
00:10:18.578784 state group/Cluster Group: Offline -> Pending (resources)
00:10:20.309907 detect node/N1 [node/N4]: route/N1 - Public | N4 - Public -> - (heartbeat) = 599309907
00:10:20.309907 detect node/N4 [node/N1]: route/N1 - Public | N4 - Public -> - (heartbeat) = 599309907
00:10:20.309907 state route/N1 - Public | N4 - Public: Up -> Down (threshold)
00:10:20.309907 state interface/N1 - Public: Up -> Unreachable (interface)
00:10:20.309907 event node/N1 [interface/N1 - Public]: System warning -> - (the interface cannot be reached by at least one node) = 1126
00:10:20.309907 state interface/N4 - Public: Up -> Unreachable (interface)
00:10:20.309907 event node/N1 [interface/N4 - Public]: System warning -> - (the interface cannot be reached by at least one node) = 1126
00:10:20.309907 state network/Public: Up -> Partitioned (network)
00:10:20.309907 event node/N1 [network/Public]: System error -> - (some nodes cannot communicate over this network) = 1129
00:10:20.318848 detect node/N2 [node/N3]: route/N2 - Public | N3 - Public -> - (heartbeat) = 599318848
00:10:20.318848 detect node/N3 [node/N2]: route/N2 - Public | N3 - Public -> - (heartbeat) = 599318848
00:10:20.318848 state route/N2 - Public | N3 - Public: Up -> Down (threshold)
00:10:20.318848 state interface/N2 - Public: Up -> Unreachable (interface)
00:10:20.318848 event node/N1 [interface/N2 - Public]: System warning -> - (the interface cannot be reached by at least one node) = 1126
00:10:20.318848 state interface/N3 - Public: Up -> Unreachable (interface)
00:10:20.318848 event node/N1 [interface/N3 - Public]: System warning -> - (the interface cannot be reached by at least one node) = 1126
00:10:20.350603 detect node/N1 [node/N4]: route/N1 - Heartbeat | N4 - Heartbeat -> - (heartbeat) = 599350603
00:10:20.350603 detect node/N4 [node/N1]: route/N1 - Heartbeat | N4 - Heartbeat -> - (heartbeat) = 599350603
00:10:20.350603 state route/N1 - Heartbeat | N4 - Heartbeat: Up -> Down (threshold)
00:10:20.451196 detect node/N2 [node/N3]: route/N2 - Heartbeat | N3 - Heartbeat -> - (heartbeat) = 599451196
00:10:20.451196 detect node/N3 [node/N2]: route/N2 - Heartbeat | N3 - Heartbeat -> - (heartbeat) = 599451196
00:10:20.451196 state route/N2 - Heartbeat | N3 - Heartbeat: Up -> Down (threshold)
00:10:20.461489 state resource/Witness Disk: OnlinePending -> Failed (call-done)
00:10:20.461489 detect resource/Witness Disk [node/N2]: (call) = 620461489
00:10:20.461489 event node/N2 [resource/Witness Disk]: System error -> - (the disk was not found) = 1034
00:10:20.461489 event node/N2 [resource/Witness Disk]: System error -> - (a resource of a role failed) = 1069
00:10:20.461489 event node/N2 [resource/Witness Disk]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:10:20.461489 count resource/Witness Disk: 1 -> allowed (RestartThreshold) = 1
00:10:20.461489 wait resource/Witness Disk: (RestartDelay) = 620961489
00:10:20.461489 state group/Cluster Group: Pending -> Failed (resources)
00:10:20.491496 detect node/N2 [node/N4]: route/N2 - Public | N4 - Public -> - (heartbeat) = 599491496
00:10:20.491496 detect node/N4 [node/N2]: route/N2 - Public | N4 - Public -> - (heartbeat) = 599491496
00:10:20.491496 state route/N2 - Public | N4 - Public: Up -> Down (threshold)
00:10:20.528167 detect node/N2 [node/N4]: route/N2 - Heartbeat | N4 - Heartbeat -> - (heartbeat) = 599528167
00:10:20.528167 detect node/N4 [node/N2]: route/N2 - Heartbeat | N4 - Heartbeat -> - (heartbeat) = 599528167
00:10:20.528167 state route/N2 - Heartbeat | N4 - Heartbeat: Up -> Down (threshold)
00:10:20.536014 detect node/N1 [node/N3]: route/N1 - Public | N3 - Public -> - (heartbeat) = 599536014
00:10:20.536014 detect node/N3 [node/N1]: route/N1 - Public | N3 - Public -> - (heartbeat) = 599536014
00:10:20.536014 state route/N1 - Public | N3 - Public: Up -> Down (threshold)
00:10:20.660249 detect node/N1 [node/N3]: route/N1 - Heartbeat | N3 - Heartbeat -> - (heartbeat) = 599660249
00:10:20.660249 detect node/N3 [node/N1]: route/N1 - Heartbeat | N3 - Heartbeat -> - (heartbeat) = 599660249
00:10:20.660249 state route/N1 - Heartbeat | N3 - Heartbeat: Up -> Down (threshold)
00:10:20.950603 state route/N1 - Public | N3 - Public: Down -> Idle (close)
00:10:20.950603 state route/N1 - Heartbeat | N3 - Heartbeat: Down -> Idle (close)
00:10:20.950603 state route/N1 - Public | N4 - Public: Down -> Idle (close)
00:10:20.950603 state route/N1 - Heartbeat | N4 - Heartbeat: Down -> Idle (close)
00:10:20.950603 state route/N2 - Public | N3 - Public: Down -> Idle (close)
00:10:20.950603 state route/N2 - Heartbeat | N3 - Heartbeat: Down -> Idle (close)
00:10:20.950603 state route/N2 - Public | N4 - Public: Down -> Idle (close)
00:10:20.950603 state route/N2 - Heartbeat | N4 - Heartbeat: Down -> Idle (close)
00:10:20.950603 view view/1: N1, N2, N3, N4 -> N1, N2 (regroup) = 2
00:10:20.950603 event node/N1 [node/N3]: System critical -> - (the node left the active membership) = 1135
00:10:20.950603 event node/N1 [node/N4]: System critical -> - (the node left the active membership) = 1135
00:10:20.950603 event node/N2 [node/N3]: System critical -> - (the node left the active membership) = 1135
00:10:20.950603 event node/N2 [node/N4]: System critical -> - (the node left the active membership) = 1135
00:10:20.950603 view view/3: N1, N2, N3, N4 -> N3, N4 (regroup) = 3
00:10:20.950603 event node/N3 [node/N1]: System critical -> - (the node left the active membership) = 1135
00:10:20.950603 event node/N3 [node/N2]: System critical -> - (the node left the active membership) = 1135
00:10:20.950603 event node/N4 [node/N1]: System critical -> - (the node left the active membership) = 1135
00:10:20.950603 event node/N4 [node/N2]: System critical -> - (the node left the active membership) = 1135
00:10:20.950603 quorum view/1 [N1, N2]: none -> lost (of 5, 3 needed) = 2
00:10:20.950603 event node/N1 [cluster/VOTES]: System critical -> - (quorum was lost: the Cluster service shuts down) = 1177
00:10:20.950603 event node/N1 [service/N1]: System error -> - (the Cluster service ended with a service-specific error) = 7024
00:10:20.950603 work resource/App IP [node/N1]: working -> not working (terminated)
00:10:20.950603 work resource/App Name [node/N1]: working -> not working (terminated)
00:10:20.950603 work resource/App Service [node/N1]: working -> not working (terminated)
00:10:20.950603 event node/N2 [cluster/VOTES]: System critical -> - (quorum was lost: the Cluster service shuts down) = 1177
00:10:20.950603 event node/N2 [service/N2]: System error -> - (the Cluster service ended with a service-specific error) = 7024
00:10:20.950603 quorum view/3 [N3, N4]: none -> lost (of 5, 3 needed) = 2
00:10:20.950603 event node/N3 [cluster/VOTES]: System critical -> - (quorum was lost: the Cluster service shuts down) = 1177
00:10:20.950603 event node/N3 [service/N3]: System error -> - (the Cluster service ended with a service-specific error) = 7024
00:10:20.950603 event node/N4 [cluster/VOTES]: System critical -> - (quorum was lost: the Cluster service shuts down) = 1177
00:10:20.950603 event node/N4 [service/N4]: System error -> - (the Cluster service ended with a service-specific error) = 7024
00:10:20.950603 state node/N1: Up -> Down (membership)
00:10:20.950603 state node/N2: Up -> Down (membership)
00:10:20.950603 state node/N3: Up -> Down (membership)
00:10:20.950603 state node/N4: Up -> Down (membership)
00:10:20.950603 state cluster/VOTES: Up -> Down (quorum)
00:10:20.950603 state interface/N1 - Public: Unreachable -> Unavailable (interface)
00:10:20.950603 state interface/N2 - Public: Unreachable -> Unavailable (interface)
00:10:20.950603 state interface/N3 - Public: Unreachable -> Unavailable (interface)
00:10:20.950603 state interface/N4 - Public: Unreachable -> Unavailable (interface)
00:10:20.950603 state network/Public: Partitioned -> Unavailable (network)
00:10:20.950603 state interface/N1 - Heartbeat: Up -> Unavailable (interface)
00:10:20.950603 state interface/N2 - Heartbeat: Up -> Unavailable (interface)
00:10:20.950603 state interface/N3 - Heartbeat: Up -> Unavailable (interface)
00:10:20.950603 state interface/N4 - Heartbeat: Up -> Unavailable (interface)
00:10:20.950603 state network/Heartbeat: Up -> Unavailable (network)
00:10:20.950603 state service/N1: Running -> RestartWait (terminate)
00:10:20.950603 state route/N1 - Public | N2 - Public: Up -> Idle (close)
00:10:20.950603 state route/N1 - Heartbeat | N2 - Heartbeat: Up -> Idle (close)
00:10:20.950603 detect node/N2 [node/N1]: (connection) = 620950603
00:10:20.950603 event node/N1 [service/N1]: System error -> - (the Cluster service ended unexpectedly and will be restarted) = 7031
00:10:20.950603 wait service/N1: (ServiceRestartDelay) = 680950603
00:10:20.950603 state service/N2: Running -> RestartWait (terminate)
00:10:20.950603 event node/N2 [service/N2]: System error -> - (the Cluster service ended unexpectedly and will be restarted) = 7031
00:10:20.950603 wait service/N2: (ServiceRestartDelay) = 680950603
00:10:20.950603 state service/N3: Running -> RestartWait (terminate)
00:10:20.950603 state route/N3 - Public | N4 - Public: Up -> Idle (close)
00:10:20.950603 state route/N3 - Heartbeat | N4 - Heartbeat: Up -> Idle (close)
00:10:20.950603 detect node/N4 [node/N3]: (connection) = 620950603
00:10:20.950603 event node/N3 [service/N3]: System error -> - (the Cluster service ended unexpectedly and will be restarted) = 7031
00:10:20.950603 wait service/N3: (ServiceRestartDelay) = 680950603
00:10:20.950603 state service/N4: Running -> RestartWait (terminate)
00:10:20.950603 event node/N4 [service/N4]: System error -> - (the Cluster service ended unexpectedly and will be restarted) = 7031
00:10:20.950603 wait service/N4: (ServiceRestartDelay) = 680950603
00:10:20.950603 state resource/Witness Disk: Failed -> Offline (owner-lost)
00:10:20.950603 state group/Cluster Group: Failed -> Offline (resources)
00:10:20.950603 owner group/Cluster Group: node/N2 -> - (NodeDown) = 3
00:10:20.950603 state resource/App IP: Online -> Offline (owner-lost)
00:10:20.950603 state resource/App Name: Online -> Offline (owner-lost)
00:10:20.950603 state resource/App Service: Online -> Offline (owner-lost)
00:10:20.950603 state group/App: Online -> Offline (resources)
00:10:20.950603 owner group/App: node/N1 -> - (NodeDown) = 0
00:11:20.950603 state service/N1: RestartWait -> Starting (start)
00:11:20.950603 state service/N2: RestartWait -> Starting (start)
00:11:20.950603 state service/N3: RestartWait -> Starting (start)
00:11:20.950603 state service/N4: RestartWait -> Starting (start)
00:11:24.832118 state service/N4: Starting -> Forming (loaded)
00:11:25.404186 state service/N2: Starting -> Forming (loaded)
00:11:26.972156 state service/N1: Starting -> Forming (loaded)
00:11:26.972156 event node/N1 [resource/Witness Disk]: System error -> - (the witness cannot be reached: no cluster was formed) = 1573
00:11:27.677965 state service/N3: Starting -> Forming (loaded)
00:11:27.677965 event node/N3 [resource/Witness Disk]: System error -> - (the witness cannot be reached: no cluster was formed) = 1573
