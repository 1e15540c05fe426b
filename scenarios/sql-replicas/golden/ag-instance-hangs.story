# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/hang [node/N1]: (HangInstance)
00:10:00.000000 fault engine/N1: (HangInstance)
00:10:00.000000 state engine/N1: Running -> Hung (hung)
00:10:00.000000 work resource/AG1 [node/N1]: working -> not working (hung)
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
00:10:08.627546 detect resource/AG1 [node/N1]: (lease) = 598627546
00:10:08.627546 state replica/AG1 on N1: PRIMARY -> RESOLVING (role)
00:10:08.627546 state replica-database/Surveillance on N1: SYNCHRONIZED -> NOT SYNCHRONIZING (synchronization)
00:10:08.627546 state replica-database/Surveillance on N2: SYNCHRONIZED -> NOT SYNCHRONIZING (synchronization)
00:10:08.627546 state replica-database/Surveillance_IDP on N1: SYNCHRONIZED -> NOT SYNCHRONIZING (synchronization)
00:10:08.627546 state replica-database/Surveillance_IDP on N2: SYNCHRONIZED -> NOT SYNCHRONIZING (synchronization)
00:10:08.627546 state replica-database/SurveillanceLogServerV2 on N1: SYNCHRONIZED -> NOT SYNCHRONIZING (synchronization)
00:10:08.627546 state replica-database/SurveillanceLogServerV2 on N2: SYNCHRONIZED -> NOT SYNCHRONIZING (synchronization)
00:10:08.627546 state resource/AG1: Online -> Failed (failure)
00:10:08.627546 event node/N1 [resource/AG1]: System error -> - (the service stopped after it was online) = 1042
00:10:08.627546 event node/N1 [resource/AG1]: System error -> - (a resource of a role failed) = 1069
00:10:08.627546 count resource/AG1: 1 -> allowed (RestartThreshold) = 1
00:10:08.627546 wait resource/AG1: (RestartDelay) = 609127546
00:10:08.627546 state group/SQL Server: Online -> Failed (resources)
00:10:08.627546 state database/Surveillance: ONLINE -> OFFLINE (instance-ended)
00:10:08.627546 state database/Surveillance_IDP: ONLINE -> OFFLINE (instance-ended)
00:10:08.627546 state database/SurveillanceLogServerV2: ONLINE -> OFFLINE (instance-ended)
00:10:09.127546 state resource/AG1: Failed -> OnlinePending (restart)
00:10:09.127546 state group/SQL Server: Failed -> Pending (resources)
00:10:59.784295 state resource/AG1: OnlinePending -> Failed (call-done)
00:10:59.784295 detect resource/AG1 [node/N1]: (call) = 659784295
00:10:59.784295 event node/N1 [resource/AG1]: System error -> - (the service could not be started) = 1041
00:10:59.784295 event node/N1 [resource/AG1]: System error -> - (a resource of a role failed) = 1069
00:10:59.784295 count resource/AG1: 1 -> refused (RestartThreshold) = 1
00:10:59.784295 state group/SQL Server: Pending -> Failed (resources)
00:10:59.784295 count group/SQL Server: 1 -> allowed (FailoverThreshold) = 1
00:10:59.784295 event node/N1 [group/SQL Server]: Operational info -> - (failover of the role) = 1153
00:10:59.784295 state resource/SQL: Online -> OfflinePending (take-offline)
00:10:59.784295 work resource/SQL [node/N1]: working -> not working (stopped)
00:11:00.084295 state resource/SQL: OfflinePending -> Offline (call-done)
00:11:00.084295 state resource/SQL IP: Online -> OfflinePending (take-offline)
00:11:00.084295 work resource/SQL IP [node/N1]: working -> not working (stopped)
00:11:00.284295 state resource/SQL IP: OfflinePending -> Offline (call-done)
00:11:00.284295 owner group/SQL Server: node/N1 -> node/N2 (Failover) = 1
00:11:00.284295 event node/N2 [group/SQL Server]: Operational info -> - (the role moves) = 1641
00:11:00.284295 event node/N2 [group/SQL Server]: Operational info -> - (bringing the role online) = 1200
00:11:00.284295 state replica/AG1 on N2: SECONDARY -> RESOLVING (role)
00:11:00.284295 state resource/AG1: Failed -> Offline (moved-away)
00:11:00.284295 state group/SQL Server: Failed -> Offline (resources)
00:11:00.284295 state resource/SQL IP: Offline -> OnlinePending (bring-online)
00:11:00.284295 state group/SQL Server: Offline -> Pending (resources)
00:11:01.683476 state resource/SQL IP: OnlinePending -> Online (call-done)
00:11:01.683476 work resource/SQL IP [node/N2]: not working -> working (started)
00:11:01.683476 state group/SQL Server: Pending -> PartialOnline (resources)
00:11:01.683476 state resource/SQL: Offline -> OnlinePending (bring-online)
00:11:01.683476 state group/SQL Server: PartialOnline -> Pending (resources)
00:11:03.307666 state resource/SQL: OnlinePending -> Online (call-done)
00:11:03.307666 work resource/SQL [node/N2]: not working -> working (started)
00:11:03.307666 state group/SQL Server: Pending -> PartialOnline (resources)
00:11:03.307666 state resource/AG1: Offline -> OnlinePending (bring-online)
00:11:03.307666 state group/SQL Server: PartialOnline -> Pending (resources)
00:11:04.475497 state resource/AG1: OnlinePending -> Online (call-done)
00:11:04.475497 work resource/AG1 [node/N2]: not working -> working (started)
00:11:04.475497 state group/SQL Server: Pending -> Online (resources)
00:11:04.475497 state replica/AG1 on N1: RESOLVING -> SECONDARY (role)
00:11:04.475497 state replica/AG1 on N2: RESOLVING -> PRIMARY (role)
00:11:04.475497 state replica-database/Surveillance on N2: NOT SYNCHRONIZING -> SYNCHRONIZED (synchronization)
00:11:04.475497 state replica-database/Surveillance_IDP on N2: NOT SYNCHRONIZING -> SYNCHRONIZED (synchronization)
00:11:04.475497 state replica-database/SurveillanceLogServerV2 on N2: NOT SYNCHRONIZING -> SYNCHRONIZED (synchronization)
00:11:04.475497 event node/N2 [group/SQL Server]: Operational info -> - (the role is online) = 1201
00:11:04.475497 state database/Surveillance: OFFLINE -> RECOVERING (instance-started)
00:11:04.475497 wait database/Surveillance: (analysis) = 665562705
00:11:04.475497 state database/Surveillance_IDP: OFFLINE -> RECOVERING (instance-started)
00:11:04.475497 wait database/Surveillance_IDP: (analysis) = 666788885
00:11:04.475497 state database/SurveillanceLogServerV2: OFFLINE -> RECOVERING (instance-started)
00:11:04.475497 wait database/SurveillanceLogServerV2: (analysis) = 665759256
00:11:05.562705 wait database/Surveillance: 1057 -> - (redo) = 665583845
00:11:05.583845 state database/Surveillance: RECOVERING -> ONLINE (redone)
00:11:05.583845 wait database/Surveillance: (undo) = 671660456
00:11:05.759256 wait database/SurveillanceLogServerV2: 11205 -> - (redo) = 665983356
00:11:05.983356 state database/SurveillanceLogServerV2: RECOVERING -> ONLINE (redone)
00:11:05.983356 wait database/SurveillanceLogServerV2: (undo) = 673190877
00:11:06.788885 wait database/Surveillance_IDP: 18875 -> - (redo) = 667166385
00:11:07.166385 state database/Surveillance_IDP: RECOVERING -> ONLINE (redone)
00:11:07.166385 wait database/Surveillance_IDP: (undo) = 674674588
00:11:30.891595 state component/Identity Provider on N1: Waiting -> Running (reconnected)
00:11:32.836082 state component/Identity Provider on N2: Waiting -> Running (reconnected)
00:11:33.857852 state component/Log Server on N1: Waiting -> Running (reconnected)
00:11:33.857852 work client/Logging [node/N1]: not working -> working (all is there)
00:11:39.531865 state component/Management Server on N1: Waiting -> Running (reconnected)
00:11:39.531865 work client/Log in [node/N1]: not working -> working (all is there)
00:11:39.531865 work client/Configuration [node/N1]: not working -> working (all is there)
00:11:39.531865 work client/API [node/N1]: not working -> not working (the service does not work)
00:11:44.690103 state component/Smart Client OPS1 on OPS1: Waiting -> Running (reconnected)
00:11:45.080973 state component/API Gateway on N1: Waiting -> Running (reconnected)
00:11:45.080973 work client/API [node/N1]: not working -> working (all is there)
00:11:47.622338 state component/Data Collector on N1: Waiting -> Running (reconnected)
00:11:47.622338 work client/System monitor [node/N1]: not working -> working (all is there)
00:11:51.142386 state component/API Gateway on N2: Waiting -> Running (reconnected)
00:11:53.992260 state component/Event Server on N1: Waiting -> Running (reconnected)
00:11:53.992260 work client/Events and alarms [node/N1]: not working -> working (all is there)
00:11:58.618200 state component/Management Client ADM1 on ADM1: Waiting -> Running (reconnected)
00:12:00.048100 state component/Recording Server REC1 on REC1: Waiting -> Running (reconnected)
