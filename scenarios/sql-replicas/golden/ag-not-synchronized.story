# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/a1 [node/N2]: (Suspend-SqlAvailabilityDatabase)
00:10:00.000000 state replica-database/Surveillance on N2: SYNCHRONIZED -> NOT SYNCHRONIZING (synchronization)
00:10:00.000000 state replica-database/Surveillance_IDP on N2: SYNCHRONIZED -> NOT SYNCHRONIZING (synchronization)
00:10:00.000000 state replica-database/SurveillanceLogServerV2 on N2: SYNCHRONIZED -> NOT SYNCHRONIZING (synchronization)
00:30:00.000000 action action/loss [node/N1]: (PowerLoss)
00:30:00.000000 fault host/N1: (PowerLoss)
00:30:00.000000 state host/N1: Running -> Off (power-loss)
00:30:00.000000 work resource/SQL IP [node/N1]: working -> not working (host)
00:30:00.000000 work resource/SQL [node/N1]: working -> not working (host)
00:30:00.000000 work resource/AG1 [node/N1]: working -> not working (host)
00:30:00.000000 work resource/VMS IP [node/N1]: working -> not working (host)
00:30:00.000000 work resource/VMS [node/N1]: working -> not working (host)
00:30:00.000000 work resource/Milestone XProtect Management Server [node/N1]: working -> not working (host)
00:30:00.000000 work resource/Milestone XProtect Event Server [node/N1]: working -> not working (host)
00:30:00.000000 work resource/Milestone XProtect Log Server [node/N1]: working -> not working (host)
00:30:00.000000 work resource/Milestone XProtect Data Collector [node/N1]: working -> not working (host)
00:30:00.000000 work resource/File Share Witness [node/N1]: working -> not working (host)
00:30:00.000000 state engine/N1: Running -> Stopped (host)
00:30:00.000000 state replica/AG1 on N1: PRIMARY -> OFFLINE (role)
00:30:00.000000 state replica-database/Surveillance on N1: SYNCHRONIZED -> NOT SYNCHRONIZING (synchronization)
00:30:00.000000 state replica-database/Surveillance_IDP on N1: SYNCHRONIZED -> NOT SYNCHRONIZING (synchronization)
00:30:00.000000 state replica-database/SurveillanceLogServerV2 on N1: SYNCHRONIZED -> NOT SYNCHRONIZING (synchronization)
00:30:00.000000 work client/Log in: working -> not working (no Management Server that works answers at its address)
00:30:00.000000 work client/Events and alarms: working -> not working (the service does not work)
00:30:00.000000 work client/Configuration: working -> not working (no Management Server that works answers at its address)
00:30:00.000000 work client/Logging: working -> not working (the service does not work)
00:30:00.000000 work client/System monitor: working -> not working (the service does not work)
00:30:00.000000 work client/API: working -> not working (no Management Server works)
00:30:00.000000 state service/N1: Running -> Stopped (host-gone)
00:30:00.000000 state database/Surveillance: ONLINE -> OFFLINE (instance-ended)
00:30:00.000000 state database/Surveillance_IDP: ONLINE -> OFFLINE (instance-ended)
00:30:00.000000 state database/SurveillanceLogServerV2: ONLINE -> OFFLINE (instance-ended)
00:30:00.000000 state component/Management Server on N1: Running -> Stopped (stop)
00:30:00.000000 state component/Event Server on N1: Running -> Stopped (stop)
00:30:00.000000 state component/Log Server on N1: Running -> Stopped (stop)
00:30:00.000000 state component/Data Collector on N1: Running -> Stopped (stop)
00:30:00.000000 state component/IIS on N1: Running -> Stopped (stop)
00:30:00.000000 state component/Identity Provider on N1: Running -> Stopped (stop)
00:30:00.000000 state component/Identity Provider on N2: Running -> Waiting (need-lost)
00:30:00.000000 state component/API Gateway on N1: Running -> Stopped (stop)
00:30:00.000000 state component/API Gateway on N2: Running -> Waiting (need-lost)
00:30:00.000000 state component/Service Channel on N1: Running -> Stopped (stop)
00:30:00.000000 state component/Recording Server REC1 on REC1: Running -> Waiting (need-lost)
00:30:00.000000 state component/Smart Client OPS1 on OPS1: Running -> Waiting (need-lost)
00:30:00.000000 state component/Management Client ADM1 on ADM1: Running -> Waiting (need-lost)
00:30:20.459714 detect node/N2 [node/N1]: route/N1 - Public | N2 - Public -> - (heartbeat) = 1799459714
00:30:20.459714 state route/N1 - Public | N2 - Public: Up -> Down (threshold)
00:30:20.459714 state interface/N1 - Public: Up -> Failed (interface)
00:30:20.459714 event node/N2 [interface/N1 - Public]: System error -> - (the interface failed) = 1127
00:30:20.459714 state network/Public: Up -> Partitioned (network)
00:30:20.459714 event node/N2 [network/Public]: System error -> - (some nodes cannot communicate over this network) = 1129
00:30:20.676782 detect node/N2 [node/N1]: route/N1 - Heartbeat | N2 - Heartbeat -> - (heartbeat) = 1799676782
00:30:20.676782 state route/N1 - Heartbeat | N2 - Heartbeat: Up -> Down (threshold)
00:30:21.276782 state route/N1 - Public | N2 - Public: Down -> Idle (close)
00:30:21.276782 state route/N1 - Heartbeat | N2 - Heartbeat: Down -> Idle (close)
00:30:21.276782 view view/2: N1, N2 -> N2 (regroup) = 2
00:30:21.276782 event node/N2 [node/N1]: System critical -> - (the node left the active membership) = 1135
00:30:21.276782 quorum view/2 [N2]: none -> pending (of 3, 2 needed) = 1
00:30:21.276782 arbitrate node/N2 [resource/File Share Witness]: (challenge) = 6000000
00:30:21.276782 state node/N1: Up -> Down (membership)
00:30:21.276782 state interface/N1 - Public: Failed -> Unavailable (interface)
00:30:21.276782 state network/Public: Partitioned -> Up (network)
00:30:21.276782 event node/N2 [network/Public]: Operational info -> - (the network is up again) = 1128
00:30:21.276782 state interface/N1 - Heartbeat: Up -> Unavailable (interface)
00:30:27.276782 arbitrate node/N2 [resource/File Share Witness]: (won)
00:30:27.276782 quorum view/2 [N2]: pending -> quorum (of 3, 2 needed) = 2
00:30:27.276782 count node/N1: 3 -> allowed (QuarantineThreshold) = 1
00:30:27.276782 state resource/SQL IP: Online -> Offline (owner-lost)
00:30:27.276782 state resource/SQL: Online -> Offline (owner-lost)
00:30:27.276782 state resource/AG1: Online -> Offline (owner-lost)
00:30:27.276782 state group/SQL Server: Online -> Offline (resources)
00:30:27.276782 owner group/SQL Server: node/N1 -> node/N2 (NodeDown) = 0
00:30:27.276782 event node/N2 [group/SQL Server]: Operational info -> - (the role moves) = 1641
00:30:27.276782 event node/N2 [group/SQL Server]: Operational info -> - (bringing the role online) = 1200
00:30:27.276782 state replica/AG1 on N2: SECONDARY -> RESOLVING (role)
00:30:27.276782 state resource/VMS IP: Online -> Offline (owner-lost)
00:30:27.276782 state resource/VMS: Online -> Offline (owner-lost)
00:30:27.276782 state resource/Milestone XProtect Management Server: Online -> Offline (owner-lost)
00:30:27.276782 state resource/Milestone XProtect Event Server: Online -> Offline (owner-lost)
00:30:27.276782 state group/Management Server: Online -> PartialOnline (resources)
00:30:27.276782 state resource/Milestone XProtect Log Server: Online -> Offline (owner-lost)
00:30:27.276782 state resource/Milestone XProtect Data Collector: Online -> Offline (owner-lost)
00:30:27.276782 state group/Management Server: PartialOnline -> Offline (resources)
00:30:27.276782 owner group/Management Server: node/N1 -> node/N2 (NodeDown) = 0
00:30:27.276782 event node/N2 [group/Management Server]: Operational info -> - (the role moves) = 1641
00:30:27.276782 state resource/File Share Witness: Online -> Offline (owner-lost)
00:30:27.276782 state group/Cluster Group: Online -> Offline (resources)
00:30:27.276782 owner group/Cluster Group: node/N1 -> node/N2 (Arbitration) = 0
00:30:27.276782 event node/N2 [group/Cluster Group]: Operational info -> - (the role moves) = 1641
00:30:27.276782 event node/N2 [group/Cluster Group]: Operational info -> - (bringing the role online) = 1200
00:30:27.276782 state resource/SQL IP: Offline -> OnlinePending (bring-online)
00:30:27.276782 state group/SQL Server: Offline -> Pending (resources)
00:30:27.276782 state resource/File Share Witness: Offline -> OnlinePending (bring-online)
00:30:27.276782 state group/Cluster Group: Offline -> Pending (resources)
00:30:28.337678 state resource/File Share Witness: OnlinePending -> Online (call-done)
00:30:28.337678 work resource/File Share Witness [node/N2]: not working -> working (started)
00:30:28.337678 state group/Cluster Group: Pending -> Online (resources)
00:30:28.337678 event node/N2 [group/Cluster Group]: Operational info -> - (the role is online) = 1201
00:30:28.675963 state resource/SQL IP: OnlinePending -> Online (call-done)
00:30:28.675963 work resource/SQL IP [node/N2]: not working -> working (started)
00:30:28.675963 state group/SQL Server: Pending -> PartialOnline (resources)
00:30:28.675963 state resource/SQL: Offline -> OnlinePending (bring-online)
00:30:28.675963 state group/SQL Server: PartialOnline -> Pending (resources)
00:30:30.300153 state resource/SQL: OnlinePending -> Online (call-done)
00:30:30.300153 work resource/SQL [node/N2]: not working -> working (started)
00:30:30.300153 state group/SQL Server: Pending -> PartialOnline (resources)
00:30:30.300153 state resource/AG1: Offline -> OnlinePending (bring-online)
00:30:30.300153 state group/SQL Server: PartialOnline -> Pending (resources)
00:30:30.800153 state resource/AG1: OnlinePending -> Failed (call-done)
00:30:30.800153 detect resource/AG1 [node/N2]: (call) = 1830800153
00:30:30.800153 event node/N2 [resource/AG1]: System error -> - (the service could not be started) = 1041
00:30:30.800153 event node/N2 [resource/AG1]: System error -> - (a resource of a role failed) = 1069
00:30:30.800153 count resource/AG1: 1 -> allowed (RestartThreshold) = 1
00:30:30.800153 wait resource/AG1: (RestartDelay) = 1831300153
00:30:30.800153 state group/SQL Server: Pending -> Failed (resources)
00:30:31.300153 state resource/AG1: Failed -> OnlinePending (restart)
00:30:31.300153 state group/SQL Server: Failed -> Pending (resources)
00:30:31.800153 state resource/AG1: OnlinePending -> Failed (call-done)
00:30:31.800153 detect resource/AG1 [node/N2]: (call) = 1831800153
00:30:31.800153 event node/N2 [resource/AG1]: System error -> - (the service could not be started) = 1041
00:30:31.800153 event node/N2 [resource/AG1]: System error -> - (a resource of a role failed) = 1069
00:30:31.800153 count resource/AG1: 1 -> refused (RestartThreshold) = 1
00:30:31.800153 state group/SQL Server: Pending -> Failed (resources)
00:30:31.800153 event node/N2 [group/SQL Server]: System error -> - (the role could not be brought completely online or offline) = 1205
00:30:31.800153 wait resource/AG1: (RetryPeriodOnFailure) = 5431800153
00:30:31.800153 event node/N2 [group/Management Server]: Operational info -> - (bringing the role online) = 1200
00:30:31.800153 state resource/VMS IP: Offline -> OnlinePending (bring-online)
00:30:31.800153 state group/Management Server: Offline -> Pending (resources)
00:30:32.868851 state resource/VMS IP: OnlinePending -> Online (call-done)
00:30:32.868851 work resource/VMS IP [node/N2]: not working -> working (started)
00:30:32.868851 state group/Management Server: Pending -> PartialOnline (resources)
00:30:32.868851 state resource/VMS: Offline -> OnlinePending (bring-online)
00:30:32.868851 state group/Management Server: PartialOnline -> Pending (resources)
00:30:37.130662 state resource/VMS: OnlinePending -> Online (call-done)
00:30:37.130662 work resource/VMS [node/N2]: not working -> working (started)
00:30:37.130662 state group/Management Server: Pending -> PartialOnline (resources)
00:30:37.130662 state resource/Milestone XProtect Management Server: Offline -> OnlinePending (bring-online)
00:30:37.130662 state group/Management Server: PartialOnline -> Pending (resources)
00:30:37.130662 state resource/Milestone XProtect Log Server: Offline -> OnlinePending (bring-online)
00:30:37.130662 state resource/Milestone XProtect Data Collector: Offline -> OnlinePending (bring-online)
00:30:48.620356 state resource/Milestone XProtect Management Server: OnlinePending -> Online (call-done)
00:30:48.620356 work resource/Milestone XProtect Management Server [node/N2]: not working -> working (started)
00:30:48.620356 state resource/Milestone XProtect Event Server: Offline -> OnlinePending (bring-online)
00:30:48.620356 state component/Management Server on N2: Stopped -> Starting (start)
00:30:56.584013 state resource/Milestone XProtect Event Server: OnlinePending -> Online (call-done)
00:30:56.584013 work resource/Milestone XProtect Event Server [node/N2]: not working -> working (started)
00:30:56.584013 state component/Event Server on N2: Stopped -> Starting (start)
00:30:59.067393 state resource/Milestone XProtect Data Collector: OnlinePending -> Online (call-done)
00:30:59.067393 work resource/Milestone XProtect Data Collector [node/N2]: not working -> working (started)
00:30:59.067393 state component/Data Collector on N2: Stopped -> Starting (start)
00:31:00.764276 state resource/Milestone XProtect Log Server: OnlinePending -> Online (call-done)
00:31:00.764276 work resource/Milestone XProtect Log Server [node/N2]: not working -> working (started)
00:31:00.764276 state group/Management Server: Pending -> Online (resources)
00:31:00.764276 event node/N2 [group/Management Server]: Operational info -> - (the role is online) = 1201
00:31:00.764276 state component/Log Server on N2: Stopped -> Starting (start)
00:31:05.440912 state component/Log Server on N2: Starting -> Waiting (started)
00:31:10.105941 state component/Data Collector on N2: Starting -> Waiting (started)
00:31:18.212469 state component/Event Server on N2: Starting -> Waiting (started)
00:31:46.975051 state component/Management Server on N2: Starting -> Waiting (started)
00:40:00.000000 action action/planned [group/SQL Server]: - -> N2 (Switch-SqlAvailabilityGroup)
00:40:00.000000 no-effect action/planned [group/SQL Server]: - -> allowed (the replica is not synchronized) = 41142
00:50:00.000000 action action/force [group/SQL Server]: - -> allowDataLoss, to N2 (Switch-SqlAvailabilityGroup)
00:50:00.000000 event node/N2 [group/SQL Server]: Operational info -> - (bringing the role online) = 1200
00:50:00.000000 state resource/AG1: Failed -> OnlinePending (bring-online)
00:50:00.000000 state group/SQL Server: Failed -> Pending (resources)
00:50:02.982425 state resource/AG1: OnlinePending -> Online (call-done)
00:50:02.982425 work resource/AG1 [node/N2]: not working -> working (started)
00:50:02.982425 loss database/Surveillance [node/N2]: (forced failover) = 1200000000
00:50:02.982425 loss database/Surveillance_IDP [node/N2]: (forced failover) = 1200000000
00:50:02.982425 loss database/SurveillanceLogServerV2 [node/N2]: (forced failover) = 1200000000
00:50:02.982425 state group/SQL Server: Pending -> Online (resources)
00:50:02.982425 state replica/AG1 on N2: RESOLVING -> PRIMARY (role)
00:50:02.982425 state replica-database/Surveillance on N2: NOT SYNCHRONIZING -> SYNCHRONIZED (synchronization)
00:50:02.982425 state replica-database/Surveillance_IDP on N2: NOT SYNCHRONIZING -> SYNCHRONIZED (synchronization)
00:50:02.982425 state replica-database/SurveillanceLogServerV2 on N2: NOT SYNCHRONIZING -> SYNCHRONIZED (synchronization)
00:50:02.982425 event node/N2 [group/SQL Server]: Operational info -> - (the role is online) = 1201
00:50:02.982425 state database/Surveillance: OFFLINE -> RECOVERING (instance-started)
00:50:02.982425 wait database/Surveillance: (analysis) = 3004069633
00:50:02.982425 state database/Surveillance_IDP: OFFLINE -> RECOVERING (instance-started)
00:50:02.982425 wait database/Surveillance_IDP: (analysis) = 3005295813
00:50:02.982425 state database/SurveillanceLogServerV2: OFFLINE -> RECOVERING (instance-started)
00:50:02.982425 wait database/SurveillanceLogServerV2: (analysis) = 3004266184
00:50:04.069633 wait database/Surveillance: 1057 -> - (redo) = 3004090773
00:50:04.090773 state database/Surveillance: RECOVERING -> ONLINE (redone)
00:50:04.090773 wait database/Surveillance: (undo) = 3010167384
00:50:04.266184 wait database/SurveillanceLogServerV2: 11205 -> - (redo) = 3004490284
00:50:04.490284 state database/SurveillanceLogServerV2: RECOVERING -> ONLINE (redone)
00:50:04.490284 wait database/SurveillanceLogServerV2: (undo) = 3011697805
00:50:05.295813 wait database/Surveillance_IDP: 18875 -> - (redo) = 3005673313
00:50:05.673313 state database/Surveillance_IDP: RECOVERING -> ONLINE (redone)
00:50:05.673313 wait database/Surveillance_IDP: (undo) = 3013181516
00:50:22.823359 state component/Management Server on N2: Waiting -> Running (reconnected)
00:50:22.823359 work client/Log in [node/N2]: not working -> not working (the Identity Provider does not work)
00:50:22.823359 work client/Configuration [node/N2]: not working -> not working (the Identity Provider does not work)
00:50:22.823359 work client/API [node/N2]: not working -> not working (the service does not work)
00:50:27.981597 state component/Smart Client OPS1 on OPS1: Waiting -> Running (reconnected)
00:50:30.774755 state component/Data Collector on N2: Waiting -> Running (reconnected)
00:50:30.774755 work client/System monitor [node/N2]: not working -> working (all is there)
00:50:31.343010 state component/Identity Provider on N2: Waiting -> Running (reconnected)
00:50:31.343010 work client/Log in [node/N2]: not working -> working (all is there)
00:50:31.343010 work client/Configuration [node/N2]: not working -> working (all is there)
00:50:34.433880 state component/API Gateway on N2: Waiting -> Running (reconnected)
00:50:34.433880 work client/API [node/N2]: not working -> working (all is there)
00:50:34.612554 state component/Log Server on N2: Waiting -> Running (reconnected)
00:50:34.612554 work client/Logging [node/N2]: not working -> working (all is there)
00:50:41.909694 state component/Management Client ADM1 on ADM1: Waiting -> Running (reconnected)
00:50:43.339594 state component/Recording Server REC1 on REC1: Waiting -> Running (reconnected)
00:51:00.724258 state component/Event Server on N2: Waiting -> Running (reconnected)
00:51:00.724258 work client/Events and alarms [node/N2]: not working -> working (all is there)
01:00:00.000000 action action/a5 [node/N1]: (PowerOn)
01:00:00.000000 repair host/N1: (PowerOn)
01:00:00.000000 state host/N1: Off -> Booting (power-on)
01:01:27.067744 state host/N1: Booting -> Running (booted)
01:01:27.067744 state engine/N1: Stopped -> Starting (host)
01:01:27.067744 state service/N1: Stopped -> Starting (start)
01:01:27.067744 state component/IIS on N1: Stopped -> Starting (start)
01:01:30.992446 state engine/N1: Starting -> Running (started)
01:01:30.992446 state replica/AG1 on N1: OFFLINE -> RESOLVING (role)
01:01:32.692943 state component/IIS on N1: Starting -> Running (started)
01:01:32.692943 state component/Identity Provider on N1: Stopped -> Starting (start)
01:01:32.692943 state component/API Gateway on N1: Stopped -> Starting (start)
01:01:32.692943 state component/Service Channel on N1: Stopped -> Starting (start)
01:01:33.089297 state service/N1: Starting -> Joining (loaded)
01:01:33.089297 state node/N1: Down -> Joining (membership)
01:01:35.417220 state component/Service Channel on N1: Starting -> Running (started)
01:01:37.395815 state service/N1: Joining -> Running (joined)
01:01:37.395815 view view/1: N2 -> N1, N2 (join) = 3
01:01:37.395815 state route/N1 - Public | N2 - Public: Idle -> Up (open)
01:01:37.395815 state route/N1 - Heartbeat | N2 - Heartbeat: Idle -> Up (open)
01:01:37.395815 quorum view/1 [N1, N2]: none -> quorum (of 3, 2 needed) = 3
01:01:37.395815 event node/N1 [node/N1]: Operational info -> - (this node joined the cluster) = 1062
01:01:37.395815 state node/N1: Joining -> Up (membership)
01:01:37.395815 state interface/N1 - Public: Unavailable -> Up (interface)
01:01:37.395815 state interface/N1 - Heartbeat: Unavailable -> Up (interface)
01:01:37.395815 state replica/AG1 on N1: RESOLVING -> SECONDARY (role)
01:01:40.775500 state component/API Gateway on N1: Starting -> Running (started)
01:01:43.514887 state component/Identity Provider on N1: Starting -> Running (started)
01:30:00.000000 action action/resume [node/N1]: (Resume-SqlAvailabilityDatabase)
01:30:00.000000 state replica-database/Surveillance on N1: NOT SYNCHRONIZING -> REVERTING (synchronization)
01:30:00.000000 state replica-database/Surveillance_IDP on N1: NOT SYNCHRONIZING -> REVERTING (synchronization)
01:30:00.000000 state replica-database/SurveillanceLogServerV2 on N1: NOT SYNCHRONIZING -> REVERTING (synchronization)
01:31:04.089293 state replica-database/Surveillance on N1: REVERTING -> SYNCHRONIZING (synchronization)
01:31:29.937762 state replica-database/Surveillance on N1: SYNCHRONIZING -> SYNCHRONIZED (synchronization)
01:33:11.762619 state replica-database/Surveillance_IDP on N1: REVERTING -> SYNCHRONIZING (synchronization)
01:33:38.884733 state replica-database/Surveillance_IDP on N1: SYNCHRONIZING -> SYNCHRONIZED (synchronization)
01:35:38.242657 state replica-database/SurveillanceLogServerV2 on N1: REVERTING -> SYNCHRONIZING (synchronization)
01:36:06.856317 state replica-database/SurveillanceLogServerV2 on N1: SYNCHRONIZING -> SYNCHRONIZED (synchronization)
