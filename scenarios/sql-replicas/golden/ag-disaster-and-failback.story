# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/a1 [domain/Site A]: (FailDomain)
00:10:00.000000 fault domain/Site A: (FailDomain)
00:10:00.000000 fault host/N1: domain/Site A -> - (PowerLoss)
00:10:00.000000 state host/N1: Running -> Off (power-loss)
00:10:00.000000 work resource/SQL IP A [node/N1]: working -> not working (host)
00:10:00.000000 work resource/SQL [node/N1]: working -> not working (host)
00:10:00.000000 work resource/AG1 [node/N1]: working -> not working (host)
00:10:00.000000 work resource/File Share Witness [node/N1]: working -> not working (host)
00:10:00.000000 fault host/N2: domain/Site A -> - (PowerLoss)
00:10:00.000000 state host/N2: Running -> Off (power-loss)
00:10:00.000000 fault computer/FILES1: domain/Site A -> - (PowerLoss)
00:10:00.000000 state computer/FILES1: Running -> Off (power-loss)
00:10:00.000000 state engine/N1: Running -> Stopped (host)
00:10:00.000000 state engine/N2: Running -> Stopped (host)
00:10:00.000000 state replica/AG1 on N1: PRIMARY -> OFFLINE (role)
00:10:00.000000 state replica/AG1 on N2: SECONDARY -> OFFLINE (role)
00:10:00.000000 state replica-database/AppData on N1: SYNCHRONIZED -> NOT SYNCHRONIZING (synchronization)
00:10:00.000000 state replica-database/AppData on N2: SYNCHRONIZED -> NOT SYNCHRONIZING (synchronization)
00:10:00.000000 state replica-database/AppData on N3: SYNCHRONIZING -> NOT SYNCHRONIZING (synchronization)
00:10:00.000000 state service/N1: Running -> Stopped (host-gone)
00:10:00.000000 state service/N2: Running -> Stopped (host-gone)
00:10:00.000000 state route/N1 - Public A | N2 - Public A: Up -> Idle (close)
00:10:00.000000 state database/AppData: ONLINE -> OFFLINE (instance-ended)
00:10:20.193330 detect node/N3 [node/N2]: route/N2 - Public A | N3 - Public B -> - (heartbeat) = 599193330
00:10:20.193330 state route/N2 - Public A | N3 - Public B: Up -> Down (threshold)
00:10:20.277948 detect node/N3 [node/N1]: route/N1 - Public A | N3 - Public B -> - (heartbeat) = 599277948
00:10:20.277948 state route/N1 - Public A | N3 - Public B: Up -> Down (threshold)
00:10:20.793330 state route/N1 - Public A | N3 - Public B: Down -> Idle (close)
00:10:20.793330 state route/N2 - Public A | N3 - Public B: Down -> Idle (close)
00:10:20.793330 view view/3: N1, N2, N3 -> N3 (regroup) = 2
00:10:20.793330 event node/N3 [node/N1]: System critical -> - (the node left the active membership) = 1135
00:10:20.793330 event node/N3 [node/N2]: System critical -> - (the node left the active membership) = 1135
00:10:20.793330 quorum view/3 [N3]: none -> lost (of 3, 2 needed) = 0
00:10:20.793330 event node/N3 [cluster/CLUSTER]: System critical -> - (quorum was lost: the Cluster service shuts down) = 1177
00:10:20.793330 event node/N3 [service/N3]: System error -> - (the Cluster service ended with a service-specific error) = 7024
00:10:20.793330 quorum view/1 [N1, N2]: quorum -> none (nobody is left) = 0
00:10:20.793330 state node/N1: Up -> Down (membership)
00:10:20.793330 state node/N2: Up -> Down (membership)
00:10:20.793330 state node/N3: Up -> Down (membership)
00:10:20.793330 state cluster/CLUSTER: Up -> Down (quorum)
00:10:20.793330 state interface/N1 - Public A: Up -> Unavailable (interface)
00:10:20.793330 state interface/N2 - Public A: Up -> Unavailable (interface)
00:10:20.793330 state network/Public A: Up -> Unavailable (network)
00:10:20.793330 state interface/N3 - Public B: Up -> Unavailable (interface)
00:10:20.793330 state network/Public B: Up -> Unavailable (network)
00:10:20.793330 state replica/AG1 on N3: SECONDARY -> RESOLVING (role)
00:10:20.793330 state service/N3: Running -> RestartWait (terminate)
00:10:20.793330 event node/N3 [service/N3]: System error -> - (the Cluster service ended unexpectedly and will be restarted) = 7031
00:10:20.793330 wait service/N3: (ServiceRestartDelay) = 680793330
00:10:20.793330 state resource/SQL IP A: Online -> Offline (owner-lost)
00:10:20.793330 state resource/SQL: Online -> Offline (owner-lost)
00:10:20.793330 state resource/AG1: Online -> Offline (owner-lost)
00:10:20.793330 state group/SQL Server: Online -> Offline (resources)
00:10:20.793330 owner group/SQL Server: node/N1 -> - (NodeDown) = 0
00:10:20.793330 state resource/File Share Witness: Online -> Offline (owner-lost)
00:10:20.793330 state group/Cluster Group: Online -> Offline (resources)
00:10:20.793330 owner group/Cluster Group: node/N1 -> - (NodeDown) = 0
00:11:20.793330 state service/N3: RestartWait -> Starting (start)
00:11:27.520692 state service/N3: Starting -> Forming (loaded)
00:30:00.000000 action action/a2 [node/N3]: - -> forceQuorum (Start-ClusterNode)
00:30:00.000000 view view/3: - -> N3 (form) = 3
00:30:00.000000 quorum view/3 [N3]: none -> forced (of 3, 2 needed) = 0
00:30:00.000000 wait group/SQL Server: (ClusterGroupWaitDelay) = 1920000000
00:30:00.000000 state node/N3: Down -> Up (membership)
00:30:00.000000 state cluster/CLUSTER: Down -> Up (quorum)
00:30:00.000000 state interface/N3 - Public B: Unavailable -> Up (interface)
00:30:00.000000 state network/Public B: Unavailable -> Up (network)
00:30:00.000000 state service/N3: Forming -> Running (formed)
00:30:00.000000 owner group/Cluster Group: - -> node/N3 (Form) = 0
00:30:00.000000 event node/N3 [group/Cluster Group]: Operational info -> - (bringing the role online) = 1200
00:30:00.000000 state resource/File Share Witness: Offline -> OnlinePending (bring-online)
00:30:00.000000 state group/Cluster Group: Offline -> Pending (resources)
00:30:01.060896 state resource/File Share Witness: OnlinePending -> Failed (call-done)
00:30:01.060896 detect resource/File Share Witness [node/N3]: (call) = 1801060896
00:30:01.060896 event node/N3 [resource/File Share Witness]: System critical -> - (the file share witness could not arbitrate) = 1564
00:30:01.060896 event node/N3 [resource/File Share Witness]: System error -> - (the file share witness could not come online) = 1563
00:30:01.060896 event node/N3 [resource/File Share Witness]: System error -> - (a resource of a role failed) = 1069
00:30:01.060896 event node/N3 [resource/File Share Witness]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:30:01.060896 count resource/File Share Witness: 1 -> allowed (RestartThreshold) = 1
00:30:01.060896 wait resource/File Share Witness: (RestartDelay) = 1801560896
00:30:01.060896 state group/Cluster Group: Pending -> Failed (resources)
00:30:01.560896 state resource/File Share Witness: Failed -> OnlinePending (restart)
00:30:01.560896 state group/Cluster Group: Failed -> Pending (resources)
00:30:03.059829 state resource/File Share Witness: OnlinePending -> Failed (call-done)
00:30:03.059829 detect resource/File Share Witness [node/N3]: (call) = 1803059829
00:30:03.059829 event node/N3 [resource/File Share Witness]: System critical -> - (the file share witness could not arbitrate) = 1564
00:30:03.059829 event node/N3 [resource/File Share Witness]: System error -> - (the file share witness could not come online) = 1563
00:30:03.059829 event node/N3 [resource/File Share Witness]: System error -> - (a resource of a role failed) = 1069
00:30:03.059829 event node/N3 [resource/File Share Witness]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:30:03.059829 count resource/File Share Witness: 1 -> refused (RestartThreshold) = 1
00:30:03.059829 state group/Cluster Group: Pending -> Failed (resources)
00:30:03.059829 event node/N3 [group/Cluster Group]: System error -> - (the role could not be brought completely online or offline) = 1205
00:30:03.059829 wait resource/File Share Witness: (WitnessRestartInterval) = 2703059829
00:35:00.000000 action action/force [group/SQL Server]: - -> allowDataLoss, to N3 (Switch-SqlAvailabilityGroup)
00:35:00.000000 owner group/SQL Server: - -> node/N3 (Manual) = 0
00:35:00.000000 event node/N3 [group/SQL Server]: Operational info -> - (bringing the role online) = 1200
00:35:00.000000 event node/N3 [resource/SQL IP A]: System warning -> - (no interface of this node is on the address's network) = 1045
00:35:00.000000 state resource/SQL IP B: Offline -> OnlinePending (bring-online)
00:35:00.000000 state group/SQL Server: Offline -> Pending (resources)
00:35:01.276296 state resource/SQL IP B: OnlinePending -> Online (call-done)
00:35:01.276296 work resource/SQL IP B [node/N3]: not working -> working (started)
00:35:01.276296 state group/SQL Server: Pending -> PartialOnline (resources)
00:35:01.276296 state resource/SQL: Offline -> OnlinePending (bring-online)
00:35:01.276296 state group/SQL Server: PartialOnline -> Pending (resources)
00:35:02.900486 state resource/SQL: OnlinePending -> Online (call-done)
00:35:02.900486 work resource/SQL [node/N3]: not working -> working (started)
00:35:02.900486 state group/SQL Server: Pending -> PartialOnline (resources)
00:35:02.900486 state resource/AG1: Offline -> OnlinePending (bring-online)
00:35:02.900486 state group/SQL Server: PartialOnline -> Pending (resources)
00:35:03.949981 state resource/AG1: OnlinePending -> Online (call-done)
00:35:03.949981 work resource/AG1 [node/N3]: not working -> working (started)
00:35:03.949981 loss database/AppData [node/N3]: (forced failover) = 5000000
00:35:03.949981 state group/SQL Server: Pending -> Online (resources)
00:35:03.949981 state replica/AG1 on N3: RESOLVING -> PRIMARY (role)
00:35:03.949981 state replica-database/AppData on N3: NOT SYNCHRONIZING -> SYNCHRONIZED (synchronization)
00:35:03.949981 event node/N3 [group/SQL Server]: Operational info -> - (the role is online) = 1201
00:35:03.949981 state database/AppData: OFFLINE -> RECOVERING (instance-started)
00:35:03.949981 wait database/AppData: (analysis) = 2105577190
00:35:05.577190 wait database/AppData: 1820 -> - (redo) = 2105613590
00:35:05.613590 state database/AppData: RECOVERING -> ONLINE (redone)
00:35:05.613590 wait database/AppData: (undo) = 2109115584
00:40:00.000000 action action/a4 [node/N3]: - -> NodeWeight=1 (Set-Property)
00:40:00.000000 action action/a5 [node/N1]: - -> NodeWeight=0 (Set-Property)
00:40:00.000000 action action/a6 [node/N2]: - -> NodeWeight=0 (Set-Property)
00:45:03.059829 state resource/File Share Witness: Failed -> OnlinePending (retry)
00:45:03.059829 state group/Cluster Group: Failed -> Pending (resources)
00:45:04.403878 state resource/File Share Witness: OnlinePending -> Failed (call-done)
00:45:04.403878 detect resource/File Share Witness [node/N3]: (call) = 2704403878
00:45:04.403878 event node/N3 [resource/File Share Witness]: System critical -> - (the file share witness could not arbitrate) = 1564
00:45:04.403878 event node/N3 [resource/File Share Witness]: System error -> - (the file share witness could not come online) = 1563
00:45:04.403878 event node/N3 [resource/File Share Witness]: System error -> - (a resource of a role failed) = 1069
00:45:04.403878 event node/N3 [resource/File Share Witness]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:45:04.403878 count resource/File Share Witness: 1 -> allowed (RestartThreshold) = 1
00:45:04.403878 wait resource/File Share Witness: (RestartDelay) = 2704903878
00:45:04.403878 state group/Cluster Group: Pending -> Failed (resources)
00:45:04.903878 state resource/File Share Witness: Failed -> OnlinePending (restart)
00:45:04.903878 state group/Cluster Group: Failed -> Pending (resources)
00:45:06.006934 state resource/File Share Witness: OnlinePending -> Failed (call-done)
00:45:06.006934 detect resource/File Share Witness [node/N3]: (call) = 2706006934
00:45:06.006934 event node/N3 [resource/File Share Witness]: System critical -> - (the file share witness could not arbitrate) = 1564
00:45:06.006934 event node/N3 [resource/File Share Witness]: System error -> - (the file share witness could not come online) = 1563
00:45:06.006934 event node/N3 [resource/File Share Witness]: System error -> - (a resource of a role failed) = 1069
00:45:06.006934 event node/N3 [resource/File Share Witness]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:45:06.006934 count resource/File Share Witness: 1 -> refused (RestartThreshold) = 1
00:45:06.006934 state group/Cluster Group: Pending -> Failed (resources)
00:45:06.006934 event node/N3 [group/Cluster Group]: System error -> - (the role could not be brought completely online or offline) = 1205
00:45:06.006934 wait resource/File Share Witness: (WitnessRestartInterval) = 3606006934
01:00:06.006934 state resource/File Share Witness: Failed -> OnlinePending (retry)
01:00:06.006934 state group/Cluster Group: Failed -> Pending (resources)
01:00:06.747581 state resource/File Share Witness: OnlinePending -> Failed (call-done)
01:00:06.747581 detect resource/File Share Witness [node/N3]: (call) = 3606747581
01:00:06.747581 event node/N3 [resource/File Share Witness]: System critical -> - (the file share witness could not arbitrate) = 1564
01:00:06.747581 event node/N3 [resource/File Share Witness]: System error -> - (the file share witness could not come online) = 1563
01:00:06.747581 event node/N3 [resource/File Share Witness]: System error -> - (a resource of a role failed) = 1069
01:00:06.747581 event node/N3 [resource/File Share Witness]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
01:00:06.747581 count resource/File Share Witness: 1 -> allowed (RestartThreshold) = 1
01:00:06.747581 wait resource/File Share Witness: (RestartDelay) = 3607247581
01:00:06.747581 state group/Cluster Group: Pending -> Failed (resources)
01:00:07.247581 state resource/File Share Witness: Failed -> OnlinePending (restart)
01:00:07.247581 state group/Cluster Group: Failed -> Pending (resources)
01:00:08.168333 state resource/File Share Witness: OnlinePending -> Failed (call-done)
01:00:08.168333 detect resource/File Share Witness [node/N3]: (call) = 3608168333
01:00:08.168333 event node/N3 [resource/File Share Witness]: System critical -> - (the file share witness could not arbitrate) = 1564
01:00:08.168333 event node/N3 [resource/File Share Witness]: System error -> - (the file share witness could not come online) = 1563
01:00:08.168333 event node/N3 [resource/File Share Witness]: System error -> - (a resource of a role failed) = 1069
01:00:08.168333 event node/N3 [resource/File Share Witness]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
01:00:08.168333 count resource/File Share Witness: 1 -> refused (RestartThreshold) = 1
01:00:08.168333 state group/Cluster Group: Pending -> Failed (resources)
01:00:08.168333 event node/N3 [group/Cluster Group]: System error -> - (the role could not be brought completely online or offline) = 1205
01:00:08.168333 wait resource/File Share Witness: (WitnessRestartInterval) = 4508168333
01:15:08.168333 state resource/File Share Witness: Failed -> OnlinePending (retry)
01:15:08.168333 state group/Cluster Group: Failed -> Pending (resources)
01:15:09.160671 state resource/File Share Witness: OnlinePending -> Failed (call-done)
01:15:09.160671 detect resource/File Share Witness [node/N3]: (call) = 4509160671
01:15:09.160671 event node/N3 [resource/File Share Witness]: System critical -> - (the file share witness could not arbitrate) = 1564
01:15:09.160671 event node/N3 [resource/File Share Witness]: System error -> - (the file share witness could not come online) = 1563
01:15:09.160671 event node/N3 [resource/File Share Witness]: System error -> - (a resource of a role failed) = 1069
01:15:09.160671 event node/N3 [resource/File Share Witness]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
01:15:09.160671 count resource/File Share Witness: 1 -> allowed (RestartThreshold) = 1
01:15:09.160671 wait resource/File Share Witness: (RestartDelay) = 4509660671
01:15:09.160671 state group/Cluster Group: Pending -> Failed (resources)
01:15:09.660671 state resource/File Share Witness: Failed -> OnlinePending (restart)
01:15:09.660671 state group/Cluster Group: Failed -> Pending (resources)
01:15:10.847096 state resource/File Share Witness: OnlinePending -> Failed (call-done)
01:15:10.847096 detect resource/File Share Witness [node/N3]: (call) = 4510847096
01:15:10.847096 event node/N3 [resource/File Share Witness]: System critical -> - (the file share witness could not arbitrate) = 1564
01:15:10.847096 event node/N3 [resource/File Share Witness]: System error -> - (the file share witness could not come online) = 1563
01:15:10.847096 event node/N3 [resource/File Share Witness]: System error -> - (a resource of a role failed) = 1069
01:15:10.847096 event node/N3 [resource/File Share Witness]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
01:15:10.847096 count resource/File Share Witness: 1 -> refused (RestartThreshold) = 1
01:15:10.847096 state group/Cluster Group: Pending -> Failed (resources)
01:15:10.847096 event node/N3 [group/Cluster Group]: System error -> - (the role could not be brought completely online or offline) = 1205
01:15:10.847096 wait resource/File Share Witness: (WitnessRestartInterval) = 5410847096
01:30:10.847096 state resource/File Share Witness: Failed -> OnlinePending (retry)
01:30:10.847096 state group/Cluster Group: Failed -> Pending (resources)
01:30:12.086009 state resource/File Share Witness: OnlinePending -> Failed (call-done)
01:30:12.086009 detect resource/File Share Witness [node/N3]: (call) = 5412086009
01:30:12.086009 event node/N3 [resource/File Share Witness]: System critical -> - (the file share witness could not arbitrate) = 1564
01:30:12.086009 event node/N3 [resource/File Share Witness]: System error -> - (the file share witness could not come online) = 1563
01:30:12.086009 event node/N3 [resource/File Share Witness]: System error -> - (a resource of a role failed) = 1069
01:30:12.086009 event node/N3 [resource/File Share Witness]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
01:30:12.086009 count resource/File Share Witness: 1 -> allowed (RestartThreshold) = 1
01:30:12.086009 wait resource/File Share Witness: (RestartDelay) = 5412586009
01:30:12.086009 state group/Cluster Group: Pending -> Failed (resources)
01:30:12.586009 state resource/File Share Witness: Failed -> OnlinePending (restart)
01:30:12.586009 state group/Cluster Group: Failed -> Pending (resources)
01:30:14.049310 state resource/File Share Witness: OnlinePending -> Failed (call-done)
01:30:14.049310 detect resource/File Share Witness [node/N3]: (call) = 5414049310
01:30:14.049310 event node/N3 [resource/File Share Witness]: System critical -> - (the file share witness could not arbitrate) = 1564
01:30:14.049310 event node/N3 [resource/File Share Witness]: System error -> - (the file share witness could not come online) = 1563
01:30:14.049310 event node/N3 [resource/File Share Witness]: System error -> - (a resource of a role failed) = 1069
01:30:14.049310 event node/N3 [resource/File Share Witness]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
01:30:14.049310 count resource/File Share Witness: 1 -> refused (RestartThreshold) = 1
01:30:14.049310 state group/Cluster Group: Pending -> Failed (resources)
01:30:14.049310 event node/N3 [group/Cluster Group]: System error -> - (the role could not be brought completely online or offline) = 1205
01:30:14.049310 wait resource/File Share Witness: (WitnessRestartInterval) = 6314049310
01:45:14.049310 state resource/File Share Witness: Failed -> OnlinePending (retry)
01:45:14.049310 state group/Cluster Group: Failed -> Pending (resources)
01:45:15.835763 state resource/File Share Witness: OnlinePending -> Failed (call-done)
01:45:15.835763 detect resource/File Share Witness [node/N3]: (call) = 6315835763
01:45:15.835763 event node/N3 [resource/File Share Witness]: System critical -> - (the file share witness could not arbitrate) = 1564
01:45:15.835763 event node/N3 [resource/File Share Witness]: System error -> - (the file share witness could not come online) = 1563
01:45:15.835763 event node/N3 [resource/File Share Witness]: System error -> - (a resource of a role failed) = 1069
01:45:15.835763 event node/N3 [resource/File Share Witness]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
01:45:15.835763 count resource/File Share Witness: 1 -> allowed (RestartThreshold) = 1
01:45:15.835763 wait resource/File Share Witness: (RestartDelay) = 6316335763
01:45:15.835763 state group/Cluster Group: Pending -> Failed (resources)
01:45:16.335763 state resource/File Share Witness: Failed -> OnlinePending (restart)
01:45:16.335763 state group/Cluster Group: Failed -> Pending (resources)
01:45:16.923261 state resource/File Share Witness: OnlinePending -> Failed (call-done)
01:45:16.923261 detect resource/File Share Witness [node/N3]: (call) = 6316923261
01:45:16.923261 event node/N3 [resource/File Share Witness]: System critical -> - (the file share witness could not arbitrate) = 1564
01:45:16.923261 event node/N3 [resource/File Share Witness]: System error -> - (the file share witness could not come online) = 1563
01:45:16.923261 event node/N3 [resource/File Share Witness]: System error -> - (a resource of a role failed) = 1069
01:45:16.923261 event node/N3 [resource/File Share Witness]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
01:45:16.923261 count resource/File Share Witness: 1 -> refused (RestartThreshold) = 1
01:45:16.923261 state group/Cluster Group: Pending -> Failed (resources)
01:45:16.923261 event node/N3 [group/Cluster Group]: System error -> - (the role could not be brought completely online or offline) = 1205
01:45:16.923261 wait resource/File Share Witness: (WitnessRestartInterval) = 7216923261
02:00:16.923261 state resource/File Share Witness: Failed -> OnlinePending (retry)
02:00:16.923261 state group/Cluster Group: Failed -> Pending (resources)
02:00:17.433882 state resource/File Share Witness: OnlinePending -> Failed (call-done)
02:00:17.433882 detect resource/File Share Witness [node/N3]: (call) = 7217433882
02:00:17.433882 event node/N3 [resource/File Share Witness]: System critical -> - (the file share witness could not arbitrate) = 1564
02:00:17.433882 event node/N3 [resource/File Share Witness]: System error -> - (the file share witness could not come online) = 1563
02:00:17.433882 event node/N3 [resource/File Share Witness]: System error -> - (a resource of a role failed) = 1069
02:00:17.433882 event node/N3 [resource/File Share Witness]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
02:00:17.433882 count resource/File Share Witness: 1 -> allowed (RestartThreshold) = 1
02:00:17.433882 wait resource/File Share Witness: (RestartDelay) = 7217933882
02:00:17.433882 state group/Cluster Group: Pending -> Failed (resources)
02:00:17.933882 state resource/File Share Witness: Failed -> OnlinePending (restart)
02:00:17.933882 state group/Cluster Group: Failed -> Pending (resources)
02:00:18.277225 state resource/File Share Witness: OnlinePending -> Failed (call-done)
02:00:18.277225 detect resource/File Share Witness [node/N3]: (call) = 7218277225
02:00:18.277225 event node/N3 [resource/File Share Witness]: System critical -> - (the file share witness could not arbitrate) = 1564
02:00:18.277225 event node/N3 [resource/File Share Witness]: System error -> - (the file share witness could not come online) = 1563
02:00:18.277225 event node/N3 [resource/File Share Witness]: System error -> - (a resource of a role failed) = 1069
02:00:18.277225 event node/N3 [resource/File Share Witness]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
02:00:18.277225 count resource/File Share Witness: 1 -> refused (RestartThreshold) = 1
02:00:18.277225 state group/Cluster Group: Pending -> Failed (resources)
02:00:18.277225 event node/N3 [group/Cluster Group]: System error -> - (the role could not be brought completely online or offline) = 1205
02:00:18.277225 wait resource/File Share Witness: (WitnessRestartInterval) = 8118277225
02:15:18.277225 state resource/File Share Witness: Failed -> OnlinePending (retry)
02:15:18.277225 state group/Cluster Group: Failed -> Pending (resources)
02:15:18.581675 state resource/File Share Witness: OnlinePending -> Failed (call-done)
02:15:18.581675 detect resource/File Share Witness [node/N3]: (call) = 8118581675
02:15:18.581675 event node/N3 [resource/File Share Witness]: System critical -> - (the file share witness could not arbitrate) = 1564
02:15:18.581675 event node/N3 [resource/File Share Witness]: System error -> - (the file share witness could not come online) = 1563
02:15:18.581675 event node/N3 [resource/File Share Witness]: System error -> - (a resource of a role failed) = 1069
02:15:18.581675 event node/N3 [resource/File Share Witness]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
02:15:18.581675 count resource/File Share Witness: 1 -> allowed (RestartThreshold) = 1
02:15:18.581675 wait resource/File Share Witness: (RestartDelay) = 8119081675
02:15:18.581675 state group/Cluster Group: Pending -> Failed (resources)
02:15:19.081675 state resource/File Share Witness: Failed -> OnlinePending (restart)
02:15:19.081675 state group/Cluster Group: Failed -> Pending (resources)
02:15:19.585734 state resource/File Share Witness: OnlinePending -> Failed (call-done)
02:15:19.585734 detect resource/File Share Witness [node/N3]: (call) = 8119585734
02:15:19.585734 event node/N3 [resource/File Share Witness]: System critical -> - (the file share witness could not arbitrate) = 1564
02:15:19.585734 event node/N3 [resource/File Share Witness]: System error -> - (the file share witness could not come online) = 1563
02:15:19.585734 event node/N3 [resource/File Share Witness]: System error -> - (a resource of a role failed) = 1069
02:15:19.585734 event node/N3 [resource/File Share Witness]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
02:15:19.585734 count resource/File Share Witness: 1 -> refused (RestartThreshold) = 1
02:15:19.585734 state group/Cluster Group: Pending -> Failed (resources)
02:15:19.585734 event node/N3 [group/Cluster Group]: System error -> - (the role could not be brought completely online or offline) = 1205
02:15:19.585734 wait resource/File Share Witness: (WitnessRestartInterval) = 9019585734
02:30:19.585734 state resource/File Share Witness: Failed -> OnlinePending (retry)
02:30:19.585734 state group/Cluster Group: Failed -> Pending (resources)
02:30:20.258626 state resource/File Share Witness: OnlinePending -> Failed (call-done)
02:30:20.258626 detect resource/File Share Witness [node/N3]: (call) = 9020258626
02:30:20.258626 event node/N3 [resource/File Share Witness]: System critical -> - (the file share witness could not arbitrate) = 1564
02:30:20.258626 event node/N3 [resource/File Share Witness]: System error -> - (the file share witness could not come online) = 1563
02:30:20.258626 event node/N3 [resource/File Share Witness]: System error -> - (a resource of a role failed) = 1069
02:30:20.258626 event node/N3 [resource/File Share Witness]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
02:30:20.258626 count resource/File Share Witness: 1 -> allowed (RestartThreshold) = 1
02:30:20.258626 wait resource/File Share Witness: (RestartDelay) = 9020758626
02:30:20.258626 state group/Cluster Group: Pending -> Failed (resources)
02:30:20.758626 state resource/File Share Witness: Failed -> OnlinePending (restart)
02:30:20.758626 state group/Cluster Group: Failed -> Pending (resources)
02:30:21.237811 state resource/File Share Witness: OnlinePending -> Failed (call-done)
02:30:21.237811 detect resource/File Share Witness [node/N3]: (call) = 9021237811
02:30:21.237811 event node/N3 [resource/File Share Witness]: System critical -> - (the file share witness could not arbitrate) = 1564
02:30:21.237811 event node/N3 [resource/File Share Witness]: System error -> - (the file share witness could not come online) = 1563
02:30:21.237811 event node/N3 [resource/File Share Witness]: System error -> - (a resource of a role failed) = 1069
02:30:21.237811 event node/N3 [resource/File Share Witness]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
02:30:21.237811 count resource/File Share Witness: 1 -> refused (RestartThreshold) = 1
02:30:21.237811 state group/Cluster Group: Pending -> Failed (resources)
02:30:21.237811 event node/N3 [group/Cluster Group]: System error -> - (the role could not be brought completely online or offline) = 1205
02:30:21.237811 wait resource/File Share Witness: (WitnessRestartInterval) = 9921237811
02:45:21.237811 state resource/File Share Witness: Failed -> OnlinePending (retry)
02:45:21.237811 state group/Cluster Group: Failed -> Pending (resources)
02:45:21.944143 state resource/File Share Witness: OnlinePending -> Failed (call-done)
02:45:21.944143 detect resource/File Share Witness [node/N3]: (call) = 9921944143
02:45:21.944143 event node/N3 [resource/File Share Witness]: System critical -> - (the file share witness could not arbitrate) = 1564
02:45:21.944143 event node/N3 [resource/File Share Witness]: System error -> - (the file share witness could not come online) = 1563
02:45:21.944143 event node/N3 [resource/File Share Witness]: System error -> - (a resource of a role failed) = 1069
02:45:21.944143 event node/N3 [resource/File Share Witness]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
02:45:21.944143 count resource/File Share Witness: 1 -> allowed (RestartThreshold) = 1
02:45:21.944143 wait resource/File Share Witness: (RestartDelay) = 9922444143
02:45:21.944143 state group/Cluster Group: Pending -> Failed (resources)
02:45:22.444143 state resource/File Share Witness: Failed -> OnlinePending (restart)
02:45:22.444143 state group/Cluster Group: Failed -> Pending (resources)
02:45:22.825166 state resource/File Share Witness: OnlinePending -> Failed (call-done)
02:45:22.825166 detect resource/File Share Witness [node/N3]: (call) = 9922825166
02:45:22.825166 event node/N3 [resource/File Share Witness]: System critical -> - (the file share witness could not arbitrate) = 1564
02:45:22.825166 event node/N3 [resource/File Share Witness]: System error -> - (the file share witness could not come online) = 1563
02:45:22.825166 event node/N3 [resource/File Share Witness]: System error -> - (a resource of a role failed) = 1069
02:45:22.825166 event node/N3 [resource/File Share Witness]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
02:45:22.825166 count resource/File Share Witness: 1 -> refused (RestartThreshold) = 1
02:45:22.825166 state group/Cluster Group: Pending -> Failed (resources)
02:45:22.825166 event node/N3 [group/Cluster Group]: System error -> - (the role could not be brought completely online or offline) = 1205
02:45:22.825166 wait resource/File Share Witness: (WitnessRestartInterval) = 10822825166
03:00:22.825166 state resource/File Share Witness: Failed -> OnlinePending (retry)
03:00:22.825166 state group/Cluster Group: Failed -> Pending (resources)
03:00:23.754585 state resource/File Share Witness: OnlinePending -> Failed (call-done)
03:00:23.754585 detect resource/File Share Witness [node/N3]: (call) = 10823754585
03:00:23.754585 event node/N3 [resource/File Share Witness]: System critical -> - (the file share witness could not arbitrate) = 1564
03:00:23.754585 event node/N3 [resource/File Share Witness]: System error -> - (the file share witness could not come online) = 1563
03:00:23.754585 event node/N3 [resource/File Share Witness]: System error -> - (a resource of a role failed) = 1069
03:00:23.754585 event node/N3 [resource/File Share Witness]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
03:00:23.754585 count resource/File Share Witness: 1 -> allowed (RestartThreshold) = 1
03:00:23.754585 wait resource/File Share Witness: (RestartDelay) = 10824254585
03:00:23.754585 state group/Cluster Group: Pending -> Failed (resources)
03:00:24.254585 state resource/File Share Witness: Failed -> OnlinePending (restart)
03:00:24.254585 state group/Cluster Group: Failed -> Pending (resources)
03:00:24.735968 state resource/File Share Witness: OnlinePending -> Failed (call-done)
03:00:24.735968 detect resource/File Share Witness [node/N3]: (call) = 10824735968
03:00:24.735968 event node/N3 [resource/File Share Witness]: System critical -> - (the file share witness could not arbitrate) = 1564
03:00:24.735968 event node/N3 [resource/File Share Witness]: System error -> - (the file share witness could not come online) = 1563
03:00:24.735968 event node/N3 [resource/File Share Witness]: System error -> - (a resource of a role failed) = 1069
03:00:24.735968 event node/N3 [resource/File Share Witness]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
03:00:24.735968 count resource/File Share Witness: 1 -> refused (RestartThreshold) = 1
03:00:24.735968 state group/Cluster Group: Pending -> Failed (resources)
03:00:24.735968 event node/N3 [group/Cluster Group]: System error -> - (the role could not be brought completely online or offline) = 1205
03:00:24.735968 wait resource/File Share Witness: (WitnessRestartInterval) = 11724735968
03:15:24.735968 state resource/File Share Witness: Failed -> OnlinePending (retry)
03:15:24.735968 state group/Cluster Group: Failed -> Pending (resources)
03:15:25.061001 state resource/File Share Witness: OnlinePending -> Failed (call-done)
03:15:25.061001 detect resource/File Share Witness [node/N3]: (call) = 11725061001
03:15:25.061001 event node/N3 [resource/File Share Witness]: System critical -> - (the file share witness could not arbitrate) = 1564
03:15:25.061001 event node/N3 [resource/File Share Witness]: System error -> - (the file share witness could not come online) = 1563
03:15:25.061001 event node/N3 [resource/File Share Witness]: System error -> - (a resource of a role failed) = 1069
03:15:25.061001 event node/N3 [resource/File Share Witness]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
03:15:25.061001 count resource/File Share Witness: 1 -> allowed (RestartThreshold) = 1
03:15:25.061001 wait resource/File Share Witness: (RestartDelay) = 11725561001
03:15:25.061001 state group/Cluster Group: Pending -> Failed (resources)
03:15:25.561001 state resource/File Share Witness: Failed -> OnlinePending (restart)
03:15:25.561001 state group/Cluster Group: Failed -> Pending (resources)
03:15:27.140413 state resource/File Share Witness: OnlinePending -> Failed (call-done)
03:15:27.140413 detect resource/File Share Witness [node/N3]: (call) = 11727140413
03:15:27.140413 event node/N3 [resource/File Share Witness]: System critical -> - (the file share witness could not arbitrate) = 1564
03:15:27.140413 event node/N3 [resource/File Share Witness]: System error -> - (the file share witness could not come online) = 1563
03:15:27.140413 event node/N3 [resource/File Share Witness]: System error -> - (a resource of a role failed) = 1069
03:15:27.140413 event node/N3 [resource/File Share Witness]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
03:15:27.140413 count resource/File Share Witness: 1 -> refused (RestartThreshold) = 1
03:15:27.140413 state group/Cluster Group: Pending -> Failed (resources)
03:15:27.140413 event node/N3 [group/Cluster Group]: System error -> - (the role could not be brought completely online or offline) = 1205
03:15:27.140413 wait resource/File Share Witness: (WitnessRestartInterval) = 12627140413
03:30:27.140413 state resource/File Share Witness: Failed -> OnlinePending (retry)
03:30:27.140413 state group/Cluster Group: Failed -> Pending (resources)
03:30:27.845821 state resource/File Share Witness: OnlinePending -> Failed (call-done)
03:30:27.845821 detect resource/File Share Witness [node/N3]: (call) = 12627845821
03:30:27.845821 event node/N3 [resource/File Share Witness]: System critical -> - (the file share witness could not arbitrate) = 1564
03:30:27.845821 event node/N3 [resource/File Share Witness]: System error -> - (the file share witness could not come online) = 1563
03:30:27.845821 event node/N3 [resource/File Share Witness]: System error -> - (a resource of a role failed) = 1069
03:30:27.845821 event node/N3 [resource/File Share Witness]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
03:30:27.845821 count resource/File Share Witness: 1 -> allowed (RestartThreshold) = 1
03:30:27.845821 wait resource/File Share Witness: (RestartDelay) = 12628345821
03:30:27.845821 state group/Cluster Group: Pending -> Failed (resources)
03:30:28.345821 state resource/File Share Witness: Failed -> OnlinePending (restart)
03:30:28.345821 state group/Cluster Group: Failed -> Pending (resources)
03:30:28.871690 state resource/File Share Witness: OnlinePending -> Failed (call-done)
03:30:28.871690 detect resource/File Share Witness [node/N3]: (call) = 12628871690
03:30:28.871690 event node/N3 [resource/File Share Witness]: System critical -> - (the file share witness could not arbitrate) = 1564
03:30:28.871690 event node/N3 [resource/File Share Witness]: System error -> - (the file share witness could not come online) = 1563
03:30:28.871690 event node/N3 [resource/File Share Witness]: System error -> - (a resource of a role failed) = 1069
03:30:28.871690 event node/N3 [resource/File Share Witness]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
03:30:28.871690 count resource/File Share Witness: 1 -> refused (RestartThreshold) = 1
03:30:28.871690 state group/Cluster Group: Pending -> Failed (resources)
03:30:28.871690 event node/N3 [group/Cluster Group]: System error -> - (the role could not be brought completely online or offline) = 1205
03:30:28.871690 wait resource/File Share Witness: (WitnessRestartInterval) = 13528871690
03:45:28.871690 state resource/File Share Witness: Failed -> OnlinePending (retry)
03:45:28.871690 state group/Cluster Group: Failed -> Pending (resources)
03:45:29.424751 state resource/File Share Witness: OnlinePending -> Failed (call-done)
03:45:29.424751 detect resource/File Share Witness [node/N3]: (call) = 13529424751
03:45:29.424751 event node/N3 [resource/File Share Witness]: System critical -> - (the file share witness could not arbitrate) = 1564
03:45:29.424751 event node/N3 [resource/File Share Witness]: System error -> - (the file share witness could not come online) = 1563
03:45:29.424751 event node/N3 [resource/File Share Witness]: System error -> - (a resource of a role failed) = 1069
03:45:29.424751 event node/N3 [resource/File Share Witness]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
03:45:29.424751 count resource/File Share Witness: 1 -> allowed (RestartThreshold) = 1
03:45:29.424751 wait resource/File Share Witness: (RestartDelay) = 13529924751
03:45:29.424751 state group/Cluster Group: Pending -> Failed (resources)
03:45:29.924751 state resource/File Share Witness: Failed -> OnlinePending (restart)
03:45:29.924751 state group/Cluster Group: Failed -> Pending (resources)
03:45:31.184006 state resource/File Share Witness: OnlinePending -> Failed (call-done)
03:45:31.184006 detect resource/File Share Witness [node/N3]: (call) = 13531184006
03:45:31.184006 event node/N3 [resource/File Share Witness]: System critical -> - (the file share witness could not arbitrate) = 1564
03:45:31.184006 event node/N3 [resource/File Share Witness]: System error -> - (the file share witness could not come online) = 1563
03:45:31.184006 event node/N3 [resource/File Share Witness]: System error -> - (a resource of a role failed) = 1069
03:45:31.184006 event node/N3 [resource/File Share Witness]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
03:45:31.184006 count resource/File Share Witness: 1 -> refused (RestartThreshold) = 1
03:45:31.184006 state group/Cluster Group: Pending -> Failed (resources)
03:45:31.184006 event node/N3 [group/Cluster Group]: System error -> - (the role could not be brought completely online or offline) = 1205
03:45:31.184006 wait resource/File Share Witness: (WitnessRestartInterval) = 14431184006
04:00:00.000000 action action/a7 [domain/Site A]: (RepairDomain)
04:00:00.000000 repair domain/Site A: (RepairDomain)
04:00:00.000000 repair host/N1: domain/Site A -> - (PowerOn)
04:00:00.000000 state host/N1: Off -> Booting (power-on)
04:00:00.000000 repair host/N2: domain/Site A -> - (PowerOn)
04:00:00.000000 state host/N2: Off -> Booting (power-on)
04:00:00.000000 repair computer/FILES1: domain/Site A -> - (PowerOn)
04:00:00.000000 state computer/FILES1: Off -> Booting (power-on)
04:00:31.184006 state resource/File Share Witness: Failed -> OnlinePending (retry)
04:00:31.184006 state group/Cluster Group: Failed -> Pending (resources)
04:00:32.222438 state resource/File Share Witness: OnlinePending -> Failed (call-done)
04:00:32.222438 detect resource/File Share Witness [node/N3]: (call) = 14432222438
04:00:32.222438 event node/N3 [resource/File Share Witness]: System critical -> - (the file share witness could not arbitrate) = 1564
04:00:32.222438 event node/N3 [resource/File Share Witness]: System error -> - (the file share witness could not come online) = 1563
04:00:32.222438 event node/N3 [resource/File Share Witness]: System error -> - (a resource of a role failed) = 1069
04:00:32.222438 event node/N3 [resource/File Share Witness]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
04:00:32.222438 count resource/File Share Witness: 1 -> allowed (RestartThreshold) = 1
04:00:32.222438 wait resource/File Share Witness: (RestartDelay) = 14432722438
04:00:32.222438 state group/Cluster Group: Pending -> Failed (resources)
04:00:32.722438 state resource/File Share Witness: Failed -> OnlinePending (restart)
04:00:32.722438 state group/Cluster Group: Failed -> Pending (resources)
04:00:33.922467 state resource/File Share Witness: OnlinePending -> Failed (call-done)
04:00:33.922467 detect resource/File Share Witness [node/N3]: (call) = 14433922467
04:00:33.922467 event node/N3 [resource/File Share Witness]: System critical -> - (the file share witness could not arbitrate) = 1564
04:00:33.922467 event node/N3 [resource/File Share Witness]: System error -> - (the file share witness could not come online) = 1563
04:00:33.922467 event node/N3 [resource/File Share Witness]: System error -> - (a resource of a role failed) = 1069
04:00:33.922467 event node/N3 [resource/File Share Witness]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
04:00:33.922467 count resource/File Share Witness: 1 -> refused (RestartThreshold) = 1
04:00:33.922467 state group/Cluster Group: Pending -> Failed (resources)
04:00:33.922467 event node/N3 [group/Cluster Group]: System error -> - (the role could not be brought completely online or offline) = 1205
04:00:33.922467 wait resource/File Share Witness: (WitnessRestartInterval) = 15333922467
04:01:23.152432 state host/N2: Booting -> Running (booted)
04:01:23.152432 state engine/N2: Stopped -> Starting (host)
04:01:23.152432 state service/N2: Stopped -> Starting (start)
04:01:25.975479 state engine/N2: Starting -> Running (started)
04:01:25.975479 state replica/AG1 on N2: OFFLINE -> RESOLVING (role)
04:01:27.067744 state host/N1: Booting -> Running (booted)
04:01:27.067744 state engine/N1: Stopped -> Starting (host)
04:01:27.067744 state service/N1: Stopped -> Starting (start)
04:01:27.379729 state computer/FILES1: Booting -> Running (booted)
04:01:27.606015 state service/N2: Starting -> Joining (loaded)
04:01:27.606015 state node/N2: Down -> Joining (membership)
04:01:30.992446 state engine/N1: Starting -> Running (started)
04:01:30.992446 state replica/AG1 on N1: OFFLINE -> RESOLVING (role)
04:01:31.128651 state service/N2: Joining -> Running (joined)
04:01:31.128651 view view/2: N3 -> N2, N3 (join) = 4
04:01:31.128651 state route/N2 - Public A | N3 - Public B: Idle -> Up (open)
04:01:31.128651 quorum view/2 [N2, N3]: none -> forced (of 3, 2 needed) = 1
04:01:31.128651 event node/N2 [node/N2]: Operational info -> - (this node joined the cluster) = 1062
04:01:31.128651 state node/N2: Joining -> Up (membership)
04:01:31.128651 state interface/N2 - Public A: Unavailable -> Up (interface)
04:01:31.128651 state network/Public A: Unavailable -> Up (network)
04:01:31.128651 state replica/AG1 on N2: RESOLVING -> SECONDARY (role)
04:01:33.089297 state service/N1: Starting -> Joining (loaded)
04:01:33.089297 state node/N1: Down -> Joining (membership)
04:01:37.395815 state service/N1: Joining -> Running (joined)
04:01:37.395815 view view/1: N2, N3 -> N1, N2, N3 (join) = 5
04:01:37.395815 state route/N1 - Public A | N2 - Public A: Idle -> Up (open)
04:01:37.395815 state route/N1 - Public A | N3 - Public B: Idle -> Up (open)
04:01:37.395815 quorum view/1 [N1, N2, N3]: forced -> quorum (of 3, 2 needed) = 2
04:01:37.395815 vote node/N2: 1 -> 0 (join) = 3
04:01:37.395815 vote node/N3: 0 -> 1 (join) = 3
04:01:37.395815 quorum view/1 [N1, N2, N3]: none -> quorum (of 3, 2 needed) = 2
04:01:37.395815 event node/N1 [node/N1]: Operational info -> - (this node joined the cluster) = 1062
04:01:37.395815 state node/N1: Joining -> Up (membership)
04:01:37.395815 state interface/N1 - Public A: Unavailable -> Up (interface)
04:01:37.395815 state replica/AG1 on N1: RESOLVING -> SECONDARY (role)
04:15:00.000000 action action/a8 [node/N1]: - -> NodeWeight=1 (Set-Property)
04:15:00.000000 action action/a9 [node/N2]: - -> NodeWeight=1 (Set-Property)
04:15:00.000000 vote node/N2: 0 -> 1 (policy) = 3
04:15:00.000000 vote resource/File Share Witness: 1 -> 0 (policy) = 3
04:15:33.922467 state resource/File Share Witness: Failed -> OnlinePending (retry)
04:15:33.922467 state group/Cluster Group: Failed -> Pending (resources)
04:15:34.921563 state resource/File Share Witness: OnlinePending -> Online (call-done)
04:15:34.921563 work resource/File Share Witness [node/N3]: not working -> working (started)
04:15:34.921563 state group/Cluster Group: Pending -> Online (resources)
04:20:00.000000 action action/a10 [node/N3]: - -> NodeWeight=0 (Set-Property)
04:20:00.000000 vote node/N3: 1 -> 0 (policy) = 3
04:20:00.000000 vote resource/File Share Witness: 0 -> 1 (policy) = 3
04:30:00.000000 action action/a11 [node/N1]: (Resume-SqlAvailabilityDatabase)
04:30:00.000000 state replica-database/AppData on N1: NOT SYNCHRONIZING -> REVERTING (synchronization)
04:30:00.000000 action action/a12 [node/N2]: (Resume-SqlAvailabilityDatabase)
04:30:00.000000 state replica-database/AppData on N2: NOT SYNCHRONIZING -> REVERTING (synchronization)
04:31:04.089293 state replica-database/AppData on N1: REVERTING -> SYNCHRONIZING (synchronization)
04:33:11.762619 state replica-database/AppData on N2: REVERTING -> SYNCHRONIZING (synchronization)
06:00:00.000000 action action/a13 [node/N3]: - -> SYNCHRONOUS_COMMIT (Set-SqlAvailabilityReplica)
06:00:00.000000 state replica-database/AppData on N1: SYNCHRONIZING -> SYNCHRONIZED (synchronization)
06:00:00.000000 state replica-database/AppData on N2: SYNCHRONIZING -> SYNCHRONIZED (synchronization)
06:05:00.000000 action action/back [group/SQL Server]: - -> N1 (Switch-SqlAvailabilityGroup)
06:05:00.000000 state resource/AG1: Online -> OfflinePending (take-offline)
06:05:00.000000 work resource/AG1 [node/N3]: working -> not working (stopped)
06:05:00.000000 state group/SQL Server: Online -> Pending (resources)
06:05:00.000000 state replica/AG1 on N3: PRIMARY -> RESOLVING (role)
06:05:00.000000 state replica-database/AppData on N1: SYNCHRONIZED -> NOT SYNCHRONIZING (synchronization)
06:05:00.000000 state replica-database/AppData on N2: SYNCHRONIZED -> NOT SYNCHRONIZING (synchronization)
06:05:00.000000 state replica-database/AppData on N3: SYNCHRONIZED -> NOT SYNCHRONIZING (synchronization)
06:05:00.000000 state database/AppData: ONLINE -> OFFLINE (instance-ended)
06:05:00.990110 state resource/AG1: OfflinePending -> Offline (call-done)
06:05:00.990110 state group/SQL Server: Pending -> PartialOnline (resources)
06:05:00.990110 state resource/SQL: Online -> OfflinePending (take-offline)
06:05:00.990110 work resource/SQL [node/N3]: working -> not working (stopped)
06:05:00.990110 state group/SQL Server: PartialOnline -> Pending (resources)
06:05:01.290110 state resource/SQL: OfflinePending -> Offline (call-done)
06:05:01.290110 state group/SQL Server: Pending -> PartialOnline (resources)
06:05:01.290110 state resource/SQL IP B: Online -> OfflinePending (take-offline)
06:05:01.290110 work resource/SQL IP B [node/N3]: working -> not working (stopped)
06:05:01.290110 state group/SQL Server: PartialOnline -> Pending (resources)
06:05:01.490110 state resource/SQL IP B: OfflinePending -> Offline (call-done)
06:05:01.490110 state group/SQL Server: Pending -> Offline (resources)
06:05:01.490110 owner group/SQL Server: node/N3 -> node/N1 (Manual) = 0
06:05:01.490110 event node/N1 [group/SQL Server]: Operational info -> - (the role moves) = 1641
06:05:01.490110 event node/N1 [group/SQL Server]: Operational info -> - (bringing the role online) = 1200
06:05:01.490110 event node/N1 [resource/SQL IP B]: System warning -> - (no interface of this node is on the address's network) = 1045
06:05:01.490110 state replica/AG1 on N1: SECONDARY -> RESOLVING (role)
06:05:01.490110 state resource/SQL IP A: Offline -> OnlinePending (bring-online)
06:05:01.490110 state group/SQL Server: Offline -> Pending (resources)
06:05:02.524692 state resource/SQL IP A: OnlinePending -> Online (call-done)
06:05:02.524692 work resource/SQL IP A [node/N1]: not working -> working (started)
06:05:02.524692 state group/SQL Server: Pending -> PartialOnline (resources)
06:05:02.524692 state resource/SQL: Offline -> OnlinePending (bring-online)
06:05:02.524692 state group/SQL Server: PartialOnline -> Pending (resources)
06:05:05.917012 state resource/SQL: OnlinePending -> Online (call-done)
06:05:05.917012 work resource/SQL [node/N1]: not working -> working (started)
06:05:05.917012 state group/SQL Server: Pending -> PartialOnline (resources)
06:05:05.917012 state resource/AG1: Offline -> OnlinePending (bring-online)
06:05:05.917012 state group/SQL Server: PartialOnline -> Pending (resources)
06:05:08.464189 state resource/AG1: OnlinePending -> Online (call-done)
06:05:08.464189 work resource/AG1 [node/N1]: not working -> working (started)
06:05:08.464189 state group/SQL Server: Pending -> Online (resources)
06:05:08.464189 state replica/AG1 on N3: RESOLVING -> SECONDARY (role)
06:05:08.464189 state replica/AG1 on N1: RESOLVING -> PRIMARY (role)
06:05:08.464189 state replica-database/AppData on N1: NOT SYNCHRONIZING -> SYNCHRONIZED (synchronization)
06:05:08.464189 state replica-database/AppData on N2: NOT SYNCHRONIZING -> SYNCHRONIZED (synchronization)
06:05:08.464189 state replica-database/AppData on N3: NOT SYNCHRONIZING -> SYNCHRONIZED (synchronization)
06:05:08.464189 event node/N1 [group/SQL Server]: Operational info -> - (the role is online) = 1201
06:05:08.464189 state database/AppData: OFFLINE -> RECOVERING (instance-started)
06:05:08.464189 wait database/AppData: (analysis) = 21909200270
06:05:08.464189 state replica-database/AppData on N2: SYNCHRONIZED -> NOT SYNCHRONIZING (synchronization)
06:05:08.464189 state replica-database/AppData on N3: SYNCHRONIZED -> NOT SYNCHRONIZING (synchronization)
06:05:09.200270 state database/AppData: RECOVERING -> ONLINE (analysed)
06:05:09.200270 state replica-database/AppData on N2: NOT SYNCHRONIZING -> SYNCHRONIZED (synchronization)
06:05:09.200270 state replica-database/AppData on N3: NOT SYNCHRONIZING -> SYNCHRONIZED (synchronization)
06:10:00.000000 action action/a15 [node/N3]: - -> ASYNCHRONOUS_COMMIT (Set-SqlAvailabilityReplica)
06:10:00.000000 state replica-database/AppData on N3: SYNCHRONIZED -> SYNCHRONIZING (synchronization)
