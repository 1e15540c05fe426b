# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/a1 [computer/FILES1]: (PowerLoss)
00:10:00.000000 fault computer/FILES1: (PowerLoss)
00:10:00.000000 state computer/FILES1: Running -> Off (power-loss)
00:10:00.000000 work resource/File Share Witness [node/N1]: working -> not working (path)
00:10:02.342025 detect resource/File Share Witness [node/N1]: (LooksAlive) = 597342025
00:10:02.342025 state resource/File Share Witness: Online -> Failed (failure)
00:10:02.342025 event node/N1 [resource/File Share Witness]: System error -> - (a resource of a role failed) = 1069
00:10:02.342025 event node/N1 [resource/File Share Witness]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:10:02.342025 count resource/File Share Witness: 1 -> allowed (RestartThreshold) = 1
00:10:02.342025 wait resource/File Share Witness: (RestartDelay) = 602842025
00:10:02.342025 state group/Cluster Group: Online -> Failed (resources)
00:10:02.842025 state resource/File Share Witness: Failed -> OnlinePending (restart)
00:10:02.842025 state group/Cluster Group: Failed -> Pending (resources)
00:10:03.902921 state resource/File Share Witness: OnlinePending -> Failed (call-done)
00:10:03.902921 detect resource/File Share Witness [node/N1]: (call) = 603902921
00:10:03.902921 event node/N1 [resource/File Share Witness]: System critical -> - (the file share witness could not arbitrate) = 1564
00:10:03.902921 event node/N1 [resource/File Share Witness]: System error -> - (the file share witness could not come online) = 1563
00:10:03.902921 event node/N1 [resource/File Share Witness]: System error -> - (a resource of a role failed) = 1069
00:10:03.902921 event node/N1 [resource/File Share Witness]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:10:03.902921 count resource/File Share Witness: 1 -> refused (RestartThreshold) = 1
00:10:03.902921 state group/Cluster Group: Pending -> Failed (resources)
00:10:03.902921 count group/Cluster Group: 1 -> allowed (FailoverThreshold) = 1
00:10:03.902921 event node/N1 [group/Cluster Group]: Operational info -> - (failover of the role) = 1153
00:10:03.902921 owner group/Cluster Group: node/N1 -> node/N2 (Failover) = 1
00:10:03.902921 event node/N2 [group/Cluster Group]: Operational info -> - (the role moves) = 1641
00:10:03.902921 event node/N2 [group/Cluster Group]: Operational info -> - (bringing the role online) = 1200
00:10:03.902921 state resource/File Share Witness: Failed -> Offline (moved-away)
00:10:03.902921 state group/Cluster Group: Failed -> Offline (resources)
00:10:03.902921 state resource/File Share Witness: Offline -> OnlinePending (bring-online)
00:10:03.902921 state group/Cluster Group: Offline -> Pending (resources)
00:10:05.401854 state resource/File Share Witness: OnlinePending -> Failed (call-done)
00:10:05.401854 detect resource/File Share Witness [node/N2]: (call) = 605401854
00:10:05.401854 event node/N2 [resource/File Share Witness]: System critical -> - (the file share witness could not arbitrate) = 1564
00:10:05.401854 event node/N2 [resource/File Share Witness]: System error -> - (the file share witness could not come online) = 1563
00:10:05.401854 event node/N2 [resource/File Share Witness]: System error -> - (a resource of a role failed) = 1069
00:10:05.401854 event node/N2 [resource/File Share Witness]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:10:05.401854 count resource/File Share Witness: 1 -> allowed (RestartThreshold) = 1
00:10:05.401854 wait resource/File Share Witness: (RestartDelay) = 605901854
00:10:05.401854 state group/Cluster Group: Pending -> Failed (resources)
00:10:05.901854 state resource/File Share Witness: Failed -> OnlinePending (restart)
00:10:05.901854 state group/Cluster Group: Failed -> Pending (resources)
00:10:07.245903 state resource/File Share Witness: OnlinePending -> Failed (call-done)
00:10:07.245903 detect resource/File Share Witness [node/N2]: (call) = 607245903
00:10:07.245903 event node/N2 [resource/File Share Witness]: System critical -> - (the file share witness could not arbitrate) = 1564
00:10:07.245903 event node/N2 [resource/File Share Witness]: System error -> - (the file share witness could not come online) = 1563
00:10:07.245903 event node/N2 [resource/File Share Witness]: System error -> - (a resource of a role failed) = 1069
00:10:07.245903 event node/N2 [resource/File Share Witness]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:10:07.245903 count resource/File Share Witness: 1 -> refused (RestartThreshold) = 1
00:10:07.245903 state group/Cluster Group: Pending -> Failed (resources)
00:10:07.245903 count group/Cluster Group: 1 -> refused (FailoverThreshold) = 1
00:10:07.245903 event node/N2 [group/Cluster Group]: System error -> - (the role used up its failover threshold and is left failed) = 1254
00:10:07.245903 event node/N2 [group/Cluster Group]: System error -> - (the role could not be brought completely online or offline) = 1205
00:10:07.245903 wait resource/File Share Witness: (WitnessRestartInterval) = 1507245903
00:11:00.000000 action action/a2 [node/N1]: (PowerLoss)
00:11:00.000000 fault host/N1: (PowerLoss)
00:11:00.000000 state host/N1: Running -> Off (power-loss)
00:11:00.000000 work resource/SQL IP [node/N1]: working -> not working (host)
00:11:00.000000 work resource/SQL [node/N1]: working -> not working (host)
00:11:00.000000 work resource/AG1 [node/N1]: working -> not working (host)
00:11:00.000000 work resource/VMS IP [node/N1]: working -> not working (host)
00:11:00.000000 work resource/VMS [node/N1]: working -> not working (host)
00:11:00.000000 work resource/Milestone XProtect Management Server [node/N1]: working -> not working (host)
00:11:00.000000 work resource/Milestone XProtect Event Server [node/N1]: working -> not working (host)
00:11:00.000000 work resource/Milestone XProtect Log Server [node/N1]: working -> not working (host)
00:11:00.000000 work resource/Milestone XProtect Data Collector [node/N1]: working -> not working (host)
00:11:00.000000 state engine/N1: Running -> Stopped (host)
00:11:00.000000 state replica/AG1 on N1: PRIMARY -> OFFLINE (role)
00:11:00.000000 state replica-database/Surveillance on N1: SYNCHRONIZED -> NOT SYNCHRONIZING (synchronization)
00:11:00.000000 state replica-database/Surveillance on N2: SYNCHRONIZED -> NOT SYNCHRONIZING (synchronization)
00:11:00.000000 state replica-database/Surveillance_IDP on N1: SYNCHRONIZED -> NOT SYNCHRONIZING (synchronization)
00:11:00.000000 state replica-database/Surveillance_IDP on N2: SYNCHRONIZED -> NOT SYNCHRONIZING (synchronization)
00:11:00.000000 state replica-database/SurveillanceLogServerV2 on N1: SYNCHRONIZED -> NOT SYNCHRONIZING (synchronization)
00:11:00.000000 state replica-database/SurveillanceLogServerV2 on N2: SYNCHRONIZED -> NOT SYNCHRONIZING (synchronization)
00:11:00.000000 work client/Log in: working -> not working (no Management Server that works answers at its address)
00:11:00.000000 work client/Events and alarms: working -> not working (the service does not work)
00:11:00.000000 work client/Configuration: working -> not working (no Management Server that works answers at its address)
00:11:00.000000 work client/Logging: working -> not working (the service does not work)
00:11:00.000000 work client/System monitor: working -> not working (the service does not work)
00:11:00.000000 work client/API: working -> not working (no Management Server works)
00:11:00.000000 state service/N1: Running -> Stopped (host-gone)
00:11:00.000000 state database/Surveillance: ONLINE -> OFFLINE (instance-ended)
00:11:00.000000 state database/Surveillance_IDP: ONLINE -> OFFLINE (instance-ended)
00:11:00.000000 state database/SurveillanceLogServerV2: ONLINE -> OFFLINE (instance-ended)
00:11:00.000000 state component/Management Server on N1: Running -> Stopped (stop)
00:11:00.000000 state component/Event Server on N1: Running -> Stopped (stop)
00:11:00.000000 state component/Log Server on N1: Running -> Stopped (stop)
00:11:00.000000 state component/Data Collector on N1: Running -> Stopped (stop)
00:11:00.000000 state component/IIS on N1: Running -> Stopped (stop)
00:11:00.000000 state component/Identity Provider on N1: Running -> Stopped (stop)
00:11:00.000000 state component/Identity Provider on N2: Running -> Waiting (need-lost)
00:11:00.000000 state component/API Gateway on N1: Running -> Stopped (stop)
00:11:00.000000 state component/API Gateway on N2: Running -> Waiting (need-lost)
00:11:00.000000 state component/Service Channel on N1: Running -> Stopped (stop)
00:11:00.000000 state component/Recording Server REC1 on REC1: Running -> Waiting (need-lost)
00:11:00.000000 state component/Smart Client OPS1 on OPS1: Running -> Waiting (need-lost)
00:11:00.000000 state component/Management Client ADM1 on ADM1: Running -> Waiting (need-lost)
00:11:20.459714 detect node/N2 [node/N1]: route/N1 - Public | N2 - Public -> - (heartbeat) = 659459714
00:11:20.459714 state route/N1 - Public | N2 - Public: Up -> Down (threshold)
00:11:20.459714 state interface/N1 - Public: Up -> Failed (interface)
00:11:20.459714 event node/N2 [interface/N1 - Public]: System error -> - (the interface failed) = 1127
00:11:20.459714 state network/Public: Up -> Partitioned (network)
00:11:20.459714 event node/N2 [network/Public]: System error -> - (some nodes cannot communicate over this network) = 1129
00:11:20.676782 detect node/N2 [node/N1]: route/N1 - Heartbeat | N2 - Heartbeat -> - (heartbeat) = 659676782
00:11:20.676782 state route/N1 - Heartbeat | N2 - Heartbeat: Up -> Down (threshold)
00:11:21.276782 state route/N1 - Public | N2 - Public: Down -> Idle (close)
00:11:21.276782 state route/N1 - Heartbeat | N2 - Heartbeat: Down -> Idle (close)
00:11:21.276782 view view/2: N1, N2 -> N2 (regroup) = 2
00:11:21.276782 event node/N2 [node/N1]: System critical -> - (the node left the active membership) = 1135
00:11:21.276782 quorum view/2 [N2]: none -> lost (of 3, 2 needed) = 1
00:11:21.276782 event node/N2 [cluster/CLUSTER]: System critical -> - (quorum was lost: the Cluster service shuts down) = 1177
00:11:21.276782 event node/N2 [service/N2]: System error -> - (the Cluster service ended with a service-specific error) = 7024
00:11:21.276782 quorum view/1 [N1]: quorum -> none (nobody is left) = 0
00:11:21.276782 state node/N1: Up -> Down (membership)
00:11:21.276782 state node/N2: Up -> Down (membership)
00:11:21.276782 state cluster/CLUSTER: Up -> Down (quorum)
00:11:21.276782 state interface/N1 - Public: Failed -> Unavailable (interface)
00:11:21.276782 state interface/N2 - Public: Up -> Unavailable (interface)
00:11:21.276782 state network/Public: Partitioned -> Unavailable (network)
00:11:21.276782 state interface/N1 - Heartbeat: Up -> Unavailable (interface)
00:11:21.276782 state interface/N2 - Heartbeat: Up -> Unavailable (interface)
00:11:21.276782 state network/Heartbeat: Up -> Unavailable (network)
00:11:21.276782 state replica/AG1 on N2: SECONDARY -> RESOLVING (role)
00:11:21.276782 state service/N2: Running -> RestartWait (terminate)
00:11:21.276782 event node/N2 [service/N2]: System error -> - (the Cluster service ended unexpectedly and will be restarted) = 7031
00:11:21.276782 wait service/N2: (ServiceRestartDelay) = 741276782
00:11:21.276782 state resource/SQL IP: Online -> Offline (owner-lost)
00:11:21.276782 state resource/SQL: Online -> Offline (owner-lost)
00:11:21.276782 state resource/AG1: Online -> Offline (owner-lost)
00:11:21.276782 state group/SQL Server: Online -> Offline (resources)
00:11:21.276782 owner group/SQL Server: node/N1 -> - (NodeDown) = 0
00:11:21.276782 state resource/VMS IP: Online -> Offline (owner-lost)
00:11:21.276782 state resource/VMS: Online -> Offline (owner-lost)
00:11:21.276782 state resource/Milestone XProtect Management Server: Online -> Offline (owner-lost)
00:11:21.276782 state resource/Milestone XProtect Event Server: Online -> Offline (owner-lost)
00:11:21.276782 state group/Management Server: Online -> PartialOnline (resources)
00:11:21.276782 state resource/Milestone XProtect Log Server: Online -> Offline (owner-lost)
00:11:21.276782 state resource/Milestone XProtect Data Collector: Online -> Offline (owner-lost)
00:11:21.276782 state group/Management Server: PartialOnline -> Offline (resources)
00:11:21.276782 owner group/Management Server: node/N1 -> - (NodeDown) = 0
00:11:21.276782 state resource/File Share Witness: Failed -> Offline (owner-lost)
00:11:21.276782 state group/Cluster Group: Failed -> Offline (resources)
00:11:21.276782 owner group/Cluster Group: node/N2 -> - (NodeDown) = 1
00:12:21.276782 state service/N2: RestartWait -> Starting (start)
00:12:25.730365 state service/N2: Starting -> Forming (loaded)
00:12:25.730365 event node/N2 [resource/File Share Witness]: System error -> - (the witness cannot be reached: no cluster was formed) = 1573
00:20:00.000000 action action/quorum [node/N2]: - -> forceQuorum (Start-ClusterNode)
00:20:00.000000 view view/2: - -> N2 (form) = 3
00:20:00.000000 quorum view/2 [N2]: none -> forced (of 3, 2 needed) = 1
00:20:00.000000 state node/N2: Down -> Up (membership)
00:20:00.000000 state cluster/CLUSTER: Down -> Up (quorum)
00:20:00.000000 state interface/N2 - Public: Unavailable -> Up (interface)
00:20:00.000000 state network/Public: Unavailable -> Up (network)
00:20:00.000000 state interface/N2 - Heartbeat: Unavailable -> Up (interface)
00:20:00.000000 state network/Heartbeat: Unavailable -> Up (network)
00:20:00.000000 state service/N2: Forming -> Running (formed)
00:20:00.000000 owner group/SQL Server: - -> node/N2 (Form) = 0
00:20:00.000000 event node/N2 [group/SQL Server]: Operational info -> - (bringing the role online) = 1200
00:20:00.000000 owner group/Cluster Group: - -> node/N2 (Form) = 1
00:20:00.000000 event node/N2 [group/Cluster Group]: Operational info -> - (bringing the role online) = 1200
00:20:00.000000 state resource/SQL IP: Offline -> OnlinePending (bring-online)
00:20:00.000000 state group/SQL Server: Offline -> Pending (resources)
00:20:00.000000 state resource/File Share Witness: Offline -> OnlinePending (bring-online)
00:20:00.000000 state group/Cluster Group: Offline -> Pending (resources)
00:20:01.103056 state resource/File Share Witness: OnlinePending -> Failed (call-done)
00:20:01.103056 detect resource/File Share Witness [node/N2]: (call) = 1201103056
00:20:01.103056 event node/N2 [resource/File Share Witness]: System critical -> - (the file share witness could not arbitrate) = 1564
00:20:01.103056 event node/N2 [resource/File Share Witness]: System error -> - (the file share witness could not come online) = 1563
00:20:01.103056 event node/N2 [resource/File Share Witness]: System error -> - (a resource of a role failed) = 1069
00:20:01.103056 event node/N2 [resource/File Share Witness]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:20:01.103056 count resource/File Share Witness: 1 -> allowed (RestartThreshold) = 1
00:20:01.103056 wait resource/File Share Witness: (RestartDelay) = 1201603056
00:20:01.103056 state group/Cluster Group: Pending -> Failed (resources)
00:20:01.399181 state resource/SQL IP: OnlinePending -> Online (call-done)
00:20:01.399181 work resource/SQL IP [node/N2]: not working -> working (started)
00:20:01.399181 state group/SQL Server: Pending -> PartialOnline (resources)
00:20:01.399181 state resource/SQL: Offline -> OnlinePending (bring-online)
00:20:01.399181 state group/SQL Server: PartialOnline -> Pending (resources)
00:20:01.603056 state resource/File Share Witness: Failed -> OnlinePending (restart)
00:20:01.603056 state group/Cluster Group: Failed -> Pending (resources)
00:20:02.343703 state resource/File Share Witness: OnlinePending -> Failed (call-done)
00:20:02.343703 detect resource/File Share Witness [node/N2]: (call) = 1202343703
00:20:02.343703 event node/N2 [resource/File Share Witness]: System critical -> - (the file share witness could not arbitrate) = 1564
00:20:02.343703 event node/N2 [resource/File Share Witness]: System error -> - (the file share witness could not come online) = 1563
00:20:02.343703 event node/N2 [resource/File Share Witness]: System error -> - (a resource of a role failed) = 1069
00:20:02.343703 event node/N2 [resource/File Share Witness]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:20:02.343703 count resource/File Share Witness: 1 -> refused (RestartThreshold) = 1
00:20:02.343703 state group/Cluster Group: Pending -> Failed (resources)
00:20:02.343703 count group/Cluster Group: 1 -> refused (FailoverThreshold) = 1
00:20:02.343703 event node/N2 [group/Cluster Group]: System error -> - (the role used up its failover threshold and is left failed) = 1254
00:20:02.343703 event node/N2 [group/Cluster Group]: System error -> - (the role could not be brought completely online or offline) = 1205
00:20:02.343703 wait resource/File Share Witness: (WitnessRestartInterval) = 2102343703
00:20:03.023371 state resource/SQL: OnlinePending -> Online (call-done)
00:20:03.023371 work resource/SQL [node/N2]: not working -> working (started)
00:20:03.023371 state group/SQL Server: Pending -> PartialOnline (resources)
00:20:03.023371 state resource/AG1: Offline -> OnlinePending (bring-online)
00:20:03.023371 state group/SQL Server: PartialOnline -> Pending (resources)
00:20:03.523371 state resource/AG1: OnlinePending -> Failed (call-done)
00:20:03.523371 detect resource/AG1 [node/N2]: (call) = 1203523371
00:20:03.523371 event node/N2 [resource/AG1]: System error -> - (the service could not be started) = 1041
00:20:03.523371 event node/N2 [resource/AG1]: System error -> - (a resource of a role failed) = 1069
00:20:03.523371 count resource/AG1: 1 -> allowed (RestartThreshold) = 1
00:20:03.523371 wait resource/AG1: (RestartDelay) = 1204023371
00:20:03.523371 state group/SQL Server: Pending -> Failed (resources)
00:20:04.023371 state resource/AG1: Failed -> OnlinePending (restart)
00:20:04.023371 state group/SQL Server: Failed -> Pending (resources)
00:20:04.523371 state resource/AG1: OnlinePending -> Failed (call-done)
00:20:04.523371 detect resource/AG1 [node/N2]: (call) = 1204523371
00:20:04.523371 event node/N2 [resource/AG1]: System error -> - (the service could not be started) = 1041
00:20:04.523371 event node/N2 [resource/AG1]: System error -> - (a resource of a role failed) = 1069
00:20:04.523371 count resource/AG1: 1 -> refused (RestartThreshold) = 1
00:20:04.523371 state group/SQL Server: Pending -> Failed (resources)
00:20:04.523371 event node/N2 [group/SQL Server]: System error -> - (the role could not be brought completely online or offline) = 1205
00:20:04.523371 wait resource/AG1: (RetryPeriodOnFailure) = 4804523371
00:20:04.523371 owner group/Management Server: - -> node/N2 (Form) = 0
00:20:04.523371 event node/N2 [group/Management Server]: Operational info -> - (bringing the role online) = 1200
00:20:04.523371 state resource/VMS IP: Offline -> OnlinePending (bring-online)
00:20:04.523371 state group/Management Server: Offline -> Pending (resources)
00:20:05.592069 state resource/VMS IP: OnlinePending -> Online (call-done)
00:20:05.592069 work resource/VMS IP [node/N2]: not working -> working (started)
00:20:05.592069 state group/Management Server: Pending -> PartialOnline (resources)
00:20:05.592069 state resource/VMS: Offline -> OnlinePending (bring-online)
00:20:05.592069 state group/Management Server: PartialOnline -> Pending (resources)
00:20:09.853880 state resource/VMS: OnlinePending -> Online (call-done)
00:20:09.853880 work resource/VMS [node/N2]: not working -> working (started)
00:20:09.853880 state group/Management Server: Pending -> PartialOnline (resources)
00:20:09.853880 state resource/Milestone XProtect Management Server: Offline -> OnlinePending (bring-online)
00:20:09.853880 state group/Management Server: PartialOnline -> Pending (resources)
00:20:09.853880 state resource/Milestone XProtect Log Server: Offline -> OnlinePending (bring-online)
00:20:09.853880 state resource/Milestone XProtect Data Collector: Offline -> OnlinePending (bring-online)
00:20:21.343574 state resource/Milestone XProtect Management Server: OnlinePending -> Online (call-done)
00:20:21.343574 work resource/Milestone XProtect Management Server [node/N2]: not working -> working (started)
00:20:21.343574 state resource/Milestone XProtect Event Server: Offline -> OnlinePending (bring-online)
00:20:21.343574 state component/Management Server on N2: Stopped -> Starting (start)
00:20:29.307231 state resource/Milestone XProtect Event Server: OnlinePending -> Online (call-done)
00:20:29.307231 work resource/Milestone XProtect Event Server [node/N2]: not working -> working (started)
00:20:29.307231 state component/Event Server on N2: Stopped -> Starting (start)
00:20:31.790611 state resource/Milestone XProtect Data Collector: OnlinePending -> Online (call-done)
00:20:31.790611 work resource/Milestone XProtect Data Collector [node/N2]: not working -> working (started)
00:20:31.790611 state component/Data Collector on N2: Stopped -> Starting (start)
00:20:33.487494 state resource/Milestone XProtect Log Server: OnlinePending -> Online (call-done)
00:20:33.487494 work resource/Milestone XProtect Log Server [node/N2]: not working -> working (started)
00:20:33.487494 state group/Management Server: Pending -> Online (resources)
00:20:33.487494 event node/N2 [group/Management Server]: Operational info -> - (the role is online) = 1201
00:20:33.487494 state component/Log Server on N2: Stopped -> Starting (start)
00:20:38.164130 state component/Log Server on N2: Starting -> Waiting (started)
00:20:42.829159 state component/Data Collector on N2: Starting -> Waiting (started)
00:20:50.935687 state component/Event Server on N2: Starting -> Waiting (started)
00:21:19.698269 state component/Management Server on N2: Starting -> Waiting (started)
00:35:02.343703 state resource/File Share Witness: Failed -> OnlinePending (retry)
00:35:02.343703 state group/Cluster Group: Failed -> Pending (resources)
00:35:03.264455 state resource/File Share Witness: OnlinePending -> Failed (call-done)
00:35:03.264455 detect resource/File Share Witness [node/N2]: (call) = 2103264455
00:35:03.264455 event node/N2 [resource/File Share Witness]: System critical -> - (the file share witness could not arbitrate) = 1564
00:35:03.264455 event node/N2 [resource/File Share Witness]: System error -> - (the file share witness could not come online) = 1563
00:35:03.264455 event node/N2 [resource/File Share Witness]: System error -> - (a resource of a role failed) = 1069
00:35:03.264455 event node/N2 [resource/File Share Witness]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:35:03.264455 count resource/File Share Witness: 1 -> allowed (RestartThreshold) = 1
00:35:03.264455 wait resource/File Share Witness: (RestartDelay) = 2103764455
00:35:03.264455 state group/Cluster Group: Pending -> Failed (resources)
00:35:03.764455 state resource/File Share Witness: Failed -> OnlinePending (restart)
00:35:03.764455 state group/Cluster Group: Failed -> Pending (resources)
00:35:04.756793 state resource/File Share Witness: OnlinePending -> Failed (call-done)
00:35:04.756793 detect resource/File Share Witness [node/N2]: (call) = 2104756793
00:35:04.756793 event node/N2 [resource/File Share Witness]: System critical -> - (the file share witness could not arbitrate) = 1564
00:35:04.756793 event node/N2 [resource/File Share Witness]: System error -> - (the file share witness could not come online) = 1563
00:35:04.756793 event node/N2 [resource/File Share Witness]: System error -> - (a resource of a role failed) = 1069
00:35:04.756793 event node/N2 [resource/File Share Witness]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:35:04.756793 count resource/File Share Witness: 1 -> refused (RestartThreshold) = 1
00:35:04.756793 state group/Cluster Group: Pending -> Failed (resources)
00:35:04.756793 count group/Cluster Group: 1 -> refused (FailoverThreshold) = 1
00:35:04.756793 event node/N2 [group/Cluster Group]: System error -> - (the role used up its failover threshold and is left failed) = 1254
00:35:04.756793 event node/N2 [group/Cluster Group]: System error -> - (the role could not be brought completely online or offline) = 1205
00:35:04.756793 wait resource/File Share Witness: (WitnessRestartInterval) = 3004756793
00:40:00.000000 action action/force [group/SQL Server]: - -> allowDataLoss, to N2 (Switch-SqlAvailabilityGroup)
00:40:00.000000 event node/N2 [group/SQL Server]: Operational info -> - (bringing the role online) = 1200
00:40:00.000000 state resource/AG1: Failed -> OnlinePending (bring-online)
00:40:00.000000 state group/SQL Server: Failed -> Pending (resources)
00:40:02.982425 state resource/AG1: OnlinePending -> Online (call-done)
00:40:02.982425 work resource/AG1 [node/N2]: not working -> working (started)
00:40:02.982425 state group/SQL Server: Pending -> Online (resources)
00:40:02.982425 state replica/AG1 on N2: RESOLVING -> PRIMARY (role)
00:40:02.982425 state replica-database/Surveillance on N2: NOT SYNCHRONIZING -> SYNCHRONIZED (synchronization)
00:40:02.982425 state replica-database/Surveillance_IDP on N2: NOT SYNCHRONIZING -> SYNCHRONIZED (synchronization)
00:40:02.982425 state replica-database/SurveillanceLogServerV2 on N2: NOT SYNCHRONIZING -> SYNCHRONIZED (synchronization)
00:40:02.982425 event node/N2 [group/SQL Server]: Operational info -> - (the role is online) = 1201
00:40:02.982425 state database/Surveillance: OFFLINE -> RECOVERING (instance-started)
00:40:02.982425 wait database/Surveillance: (analysis) = 2404069633
00:40:02.982425 state database/Surveillance_IDP: OFFLINE -> RECOVERING (instance-started)
00:40:02.982425 wait database/Surveillance_IDP: (analysis) = 2405295813
00:40:02.982425 state database/SurveillanceLogServerV2: OFFLINE -> RECOVERING (instance-started)
00:40:02.982425 wait database/SurveillanceLogServerV2: (analysis) = 2404266184
00:40:04.069633 wait database/Surveillance: 1057 -> - (redo) = 2404090773
00:40:04.090773 state database/Surveillance: RECOVERING -> ONLINE (redone)
00:40:04.090773 wait database/Surveillance: (undo) = 2410167384
00:40:04.266184 wait database/SurveillanceLogServerV2: 11205 -> - (redo) = 2404490284
00:40:04.490284 state database/SurveillanceLogServerV2: RECOVERING -> ONLINE (redone)
00:40:04.490284 wait database/SurveillanceLogServerV2: (undo) = 2411697805
00:40:05.295813 wait database/Surveillance_IDP: 18875 -> - (redo) = 2405673313
00:40:05.673313 state database/Surveillance_IDP: RECOVERING -> ONLINE (redone)
00:40:05.673313 wait database/Surveillance_IDP: (undo) = 2413181516
00:40:22.823359 state component/Management Server on N2: Waiting -> Running (reconnected)
00:40:22.823359 work client/Log in [node/N2]: not working -> not working (the Identity Provider does not work)
00:40:22.823359 work client/Configuration [node/N2]: not working -> not working (the Identity Provider does not work)
00:40:22.823359 work client/API [node/N2]: not working -> not working (the service does not work)
00:40:27.981597 state component/Smart Client OPS1 on OPS1: Waiting -> Running (reconnected)
00:40:30.774755 state component/Data Collector on N2: Waiting -> Running (reconnected)
00:40:30.774755 work client/System monitor [node/N2]: not working -> working (all is there)
00:40:31.343010 state component/Identity Provider on N2: Waiting -> Running (reconnected)
00:40:31.343010 work client/Log in [node/N2]: not working -> working (all is there)
00:40:31.343010 work client/Configuration [node/N2]: not working -> working (all is there)
00:40:34.433880 state component/API Gateway on N2: Waiting -> Running (reconnected)
00:40:34.433880 work client/API [node/N2]: not working -> working (all is there)
00:40:34.612554 state component/Log Server on N2: Waiting -> Running (reconnected)
00:40:34.612554 work client/Logging [node/N2]: not working -> working (all is there)
00:40:41.909694 state component/Management Client ADM1 on ADM1: Waiting -> Running (reconnected)
00:40:43.339594 state component/Recording Server REC1 on REC1: Waiting -> Running (reconnected)
00:41:00.724258 state component/Event Server on N2: Waiting -> Running (reconnected)
00:41:00.724258 work client/Events and alarms [node/N2]: not working -> working (all is there)
00:50:04.756793 state resource/File Share Witness: Failed -> OnlinePending (retry)
00:50:04.756793 state group/Cluster Group: Failed -> Pending (resources)
00:50:05.943218 state resource/File Share Witness: OnlinePending -> Failed (call-done)
00:50:05.943218 detect resource/File Share Witness [node/N2]: (call) = 3005943218
00:50:05.943218 event node/N2 [resource/File Share Witness]: System critical -> - (the file share witness could not arbitrate) = 1564
00:50:05.943218 event node/N2 [resource/File Share Witness]: System error -> - (the file share witness could not come online) = 1563
00:50:05.943218 event node/N2 [resource/File Share Witness]: System error -> - (a resource of a role failed) = 1069
00:50:05.943218 event node/N2 [resource/File Share Witness]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:50:05.943218 count resource/File Share Witness: 1 -> allowed (RestartThreshold) = 1
00:50:05.943218 wait resource/File Share Witness: (RestartDelay) = 3006443218
00:50:05.943218 state group/Cluster Group: Pending -> Failed (resources)
00:50:06.443218 state resource/File Share Witness: Failed -> OnlinePending (restart)
00:50:06.443218 state group/Cluster Group: Failed -> Pending (resources)
00:50:07.682131 state resource/File Share Witness: OnlinePending -> Failed (call-done)
00:50:07.682131 detect resource/File Share Witness [node/N2]: (call) = 3007682131
00:50:07.682131 event node/N2 [resource/File Share Witness]: System critical -> - (the file share witness could not arbitrate) = 1564
00:50:07.682131 event node/N2 [resource/File Share Witness]: System error -> - (the file share witness could not come online) = 1563
00:50:07.682131 event node/N2 [resource/File Share Witness]: System error -> - (a resource of a role failed) = 1069
00:50:07.682131 event node/N2 [resource/File Share Witness]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:50:07.682131 count resource/File Share Witness: 1 -> refused (RestartThreshold) = 1
00:50:07.682131 state group/Cluster Group: Pending -> Failed (resources)
00:50:07.682131 count group/Cluster Group: 1 -> refused (FailoverThreshold) = 1
00:50:07.682131 event node/N2 [group/Cluster Group]: System error -> - (the role used up its failover threshold and is left failed) = 1254
00:50:07.682131 event node/N2 [group/Cluster Group]: System error -> - (the role could not be brought completely online or offline) = 1205
00:50:07.682131 wait resource/File Share Witness: (WitnessRestartInterval) = 3907682131
