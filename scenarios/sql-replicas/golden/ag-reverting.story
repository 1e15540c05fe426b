# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/a1 [node/N1]: (KillInstance)
00:10:00.000000 fault engine/N1: (KillInstance)
00:10:00.000000 state engine/N1: Running -> Stopped (killed)
00:10:00.000000 work resource/AG1 [node/N1]: working -> not working (killed)
00:10:00.000000 detect resource/AG1 [node/N1]: (lease) = 600000000
00:10:00.000000 state replica/AG1 on N1: PRIMARY -> OFFLINE (role)
00:10:00.000000 state replica-database/Surveillance on N1: SYNCHRONIZED -> NOT SYNCHRONIZING (synchronization)
00:10:00.000000 state replica-database/Surveillance on N2: SYNCHRONIZED -> NOT SYNCHRONIZING (synchronization)
00:10:00.000000 state replica-database/Surveillance_IDP on N1: SYNCHRONIZED -> NOT SYNCHRONIZING (synchronization)
00:10:00.000000 state replica-database/Surveillance_IDP on N2: SYNCHRONIZED -> NOT SYNCHRONIZING (synchronization)
00:10:00.000000 state replica-database/SurveillanceLogServerV2 on N1: SYNCHRONIZED -> NOT SYNCHRONIZING (synchronization)
00:10:00.000000 state replica-database/SurveillanceLogServerV2 on N2: SYNCHRONIZED -> NOT SYNCHRONIZING (synchronization)
00:10:00.000000 state resource/AG1: Online -> Failed (failure)
00:10:00.000000 event node/N1 [resource/AG1]: System error -> - (the service stopped after it was online) = 1042
00:10:00.000000 event node/N1 [resource/AG1]: System error -> - (a resource of a role failed) = 1069
00:10:00.000000 count resource/AG1: 1 -> allowed (RestartThreshold) = 1
00:10:00.000000 wait resource/AG1: (RestartDelay) = 600500000
00:10:00.000000 state group/SQL Server: Online -> Failed (resources)
00:10:00.000000 state database/Surveillance: ONLINE -> OFFLINE (instance-ended)
00:10:00.000000 state database/Surveillance_IDP: ONLINE -> OFFLINE (instance-ended)
00:10:00.000000 state database/SurveillanceLogServerV2: ONLINE -> OFFLINE (instance-ended)
00:10:00.000000 state component/Management Server on N1: Running -> Waiting (need-lost)
00:10:00.000000 work client/Log in: working -> not working (no Management Server that works answers at its address)
00:10:00.000000 work client/Configuration: working -> not working (no Management Server that works answers at its address)
00:10:00.000000 work client/API: working -> not working (no Management Server works)
00:10:00.000000 state component/Event Server on N1: Running -> Waiting (need-lost)
00:10:00.000000 work client/Events and alarms: working -> not working (the service does not work)
00:10:00.000000 state component/Log Server on N1: Running -> Waiting (need-lost)
00:10:00.000000 work client/Logging: working -> not working (the service does not work)
00:10:00.000000 state component/Identity Provider on N1: Running -> Waiting (need-lost)
00:10:00.000000 state component/Identity Provider on N2: Running -> Waiting (need-lost)
00:10:00.000000 state component/Data Collector on N1: Running -> Waiting (need-lost)
00:10:00.000000 work client/System monitor: working -> not working (the service does not work)
00:10:00.000000 state component/API Gateway on N1: Running -> Waiting (need-lost)
00:10:00.000000 state component/API Gateway on N2: Running -> Waiting (need-lost)
00:10:00.000000 state component/Recording Server REC1 on REC1: Running -> Waiting (need-lost)
00:10:00.000000 state component/Smart Client OPS1 on OPS1: Running -> Waiting (need-lost)
00:10:00.000000 state component/Management Client ADM1 on ADM1: Running -> Waiting (need-lost)
00:10:00.500000 state resource/AG1: Failed -> OnlinePending (restart)
00:10:00.500000 state group/SQL Server: Failed -> Pending (resources)
00:10:01.000000 state resource/AG1: OnlinePending -> Failed (call-done)
00:10:01.000000 detect resource/AG1 [node/N1]: (call) = 601000000
00:10:01.000000 event node/N1 [resource/AG1]: System error -> - (the service could not be started) = 1041
00:10:01.000000 event node/N1 [resource/AG1]: System error -> - (a resource of a role failed) = 1069
00:10:01.000000 count resource/AG1: 1 -> refused (RestartThreshold) = 1
00:10:01.000000 state group/SQL Server: Pending -> Failed (resources)
00:10:01.000000 count group/SQL Server: 1 -> allowed (FailoverThreshold) = 1
00:10:01.000000 event node/N1 [group/SQL Server]: Operational info -> - (failover of the role) = 1153
00:10:01.000000 state resource/SQL: Online -> OfflinePending (take-offline)
00:10:01.000000 work resource/SQL [node/N1]: working -> not working (stopped)
00:10:01.300000 state resource/SQL: OfflinePending -> Offline (call-done)
00:10:01.300000 state resource/SQL IP: Online -> OfflinePending (take-offline)
00:10:01.300000 work resource/SQL IP [node/N1]: working -> not working (stopped)
00:10:01.500000 state resource/SQL IP: OfflinePending -> Offline (call-done)
00:10:01.500000 owner group/SQL Server: node/N1 -> node/N2 (Failover) = 1
00:10:01.500000 event node/N2 [group/SQL Server]: Operational info -> - (the role moves) = 1641
00:10:01.500000 event node/N2 [group/SQL Server]: Operational info -> - (bringing the role online) = 1200
00:10:01.500000 state replica/AG1 on N2: SECONDARY -> RESOLVING (role)
00:10:01.500000 state resource/AG1: Failed -> Offline (moved-away)
00:10:01.500000 state group/SQL Server: Failed -> Offline (resources)
00:10:01.500000 state resource/SQL IP: Offline -> OnlinePending (bring-online)
00:10:01.500000 state group/SQL Server: Offline -> Pending (resources)
00:10:02.899181 state resource/SQL IP: OnlinePending -> Online (call-done)
00:10:02.899181 work resource/SQL IP [node/N2]: not working -> working (started)
00:10:02.899181 state group/SQL Server: Pending -> PartialOnline (resources)
00:10:02.899181 state resource/SQL: Offline -> OnlinePending (bring-online)
00:10:02.899181 state group/SQL Server: PartialOnline -> Pending (resources)
00:10:04.523371 state resource/SQL: OnlinePending -> Online (call-done)
00:10:04.523371 work resource/SQL [node/N2]: not working -> working (started)
00:10:04.523371 state group/SQL Server: Pending -> PartialOnline (resources)
00:10:04.523371 state resource/AG1: Offline -> OnlinePending (bring-online)
00:10:04.523371 state group/SQL Server: PartialOnline -> Pending (resources)
00:10:05.691202 state resource/AG1: OnlinePending -> Online (call-done)
00:10:05.691202 work resource/AG1 [node/N2]: not working -> working (started)
00:10:05.691202 state group/SQL Server: Pending -> Online (resources)
00:10:05.691202 state replica/AG1 on N2: RESOLVING -> PRIMARY (role)
00:10:05.691202 state replica-database/Surveillance on N2: NOT SYNCHRONIZING -> SYNCHRONIZED (synchronization)
00:10:05.691202 state replica-database/Surveillance_IDP on N2: NOT SYNCHRONIZING -> SYNCHRONIZED (synchronization)
00:10:05.691202 state replica-database/SurveillanceLogServerV2 on N2: NOT SYNCHRONIZING -> SYNCHRONIZED (synchronization)
00:10:05.691202 event node/N2 [group/SQL Server]: Operational info -> - (the role is online) = 1201
00:10:05.691202 state database/Surveillance: OFFLINE -> RECOVERING (instance-started)
00:10:05.691202 wait database/Surveillance: (analysis) = 606778410
00:10:05.691202 state database/Surveillance_IDP: OFFLINE -> RECOVERING (instance-started)
00:10:05.691202 wait database/Surveillance_IDP: (analysis) = 608004590
00:10:05.691202 state database/SurveillanceLogServerV2: OFFLINE -> RECOVERING (instance-started)
00:10:05.691202 wait database/SurveillanceLogServerV2: (analysis) = 606974961
00:10:06.778410 wait database/Surveillance: 1057 -> - (redo) = 606799550
00:10:06.799550 state database/Surveillance: RECOVERING -> ONLINE (redone)
00:10:06.799550 wait database/Surveillance: (undo) = 612876161
00:10:06.974961 wait database/SurveillanceLogServerV2: 11205 -> - (redo) = 607199061
00:10:07.199061 state database/SurveillanceLogServerV2: RECOVERING -> ONLINE (redone)
00:10:07.199061 wait database/SurveillanceLogServerV2: (undo) = 614406582
00:10:08.004590 wait database/Surveillance_IDP: 18875 -> - (redo) = 608382090
00:10:08.382090 state database/Surveillance_IDP: RECOVERING -> ONLINE (redone)
00:10:08.382090 wait database/Surveillance_IDP: (undo) = 615890293
00:10:32.107300 state component/Identity Provider on N1: Waiting -> Running (reconnected)
00:10:34.051787 state component/Identity Provider on N2: Waiting -> Running (reconnected)
00:10:35.073557 state component/Log Server on N1: Waiting -> Running (reconnected)
00:10:35.073557 work client/Logging [node/N1]: not working -> working (all is there)
00:10:40.747570 state component/Management Server on N1: Waiting -> Running (reconnected)
00:10:40.747570 work client/Log in [node/N1]: not working -> working (all is there)
00:10:40.747570 work client/Configuration [node/N1]: not working -> working (all is there)
00:10:40.747570 work client/API [node/N1]: not working -> not working (the service does not work)
00:10:45.905808 state component/Smart Client OPS1 on OPS1: Waiting -> Running (reconnected)
00:10:46.296678 state component/API Gateway on N1: Waiting -> Running (reconnected)
00:10:46.296678 work client/API [node/N1]: not working -> working (all is there)
00:10:48.838043 state component/Data Collector on N1: Waiting -> Running (reconnected)
00:10:48.838043 work client/System monitor [node/N1]: not working -> working (all is there)
00:10:52.358091 state component/API Gateway on N2: Waiting -> Running (reconnected)
00:10:55.207965 state component/Event Server on N1: Waiting -> Running (reconnected)
00:10:55.207965 work client/Events and alarms [node/N1]: not working -> working (all is there)
00:10:59.833905 state component/Management Client ADM1 on ADM1: Waiting -> Running (reconnected)
00:11:01.263805 state component/Recording Server REC1 on REC1: Waiting -> Running (reconnected)
00:12:00.000000 action action/back [node/N1]: (RepairInstance)
00:12:00.000000 repair engine/N1: (RepairInstance)
00:12:00.000000 state engine/N1: Stopped -> Starting (repaired)
00:12:03.924702 state engine/N1: Starting -> Running (started)
00:12:03.924702 state replica/AG1 on N1: OFFLINE -> SECONDARY (role)
00:12:03.924702 state replica-database/Surveillance on N1: NOT SYNCHRONIZING -> REVERTING (synchronization)
00:12:03.924702 state replica-database/Surveillance_IDP on N1: NOT SYNCHRONIZING -> REVERTING (synchronization)
00:12:03.924702 state replica-database/SurveillanceLogServerV2 on N1: NOT SYNCHRONIZING -> REVERTING (synchronization)
00:27:03.924702 state replica-database/Surveillance on N1: REVERTING -> SYNCHRONIZING (synchronization)
00:27:03.924702 state replica-database/Surveillance_IDP on N1: REVERTING -> SYNCHRONIZING (synchronization)
00:27:03.924702 state replica-database/SurveillanceLogServerV2 on N1: REVERTING -> SYNCHRONIZING (synchronization)
00:27:15.182708 state replica-database/Surveillance_IDP on N1: SYNCHRONIZING -> SYNCHRONIZED (synchronization)
00:27:15.194657 state replica-database/SurveillanceLogServerV2 on N1: SYNCHRONIZING -> SYNCHRONIZED (synchronization)
00:27:15.198693 state replica-database/Surveillance on N1: SYNCHRONIZING -> SYNCHRONIZED (synchronization)
