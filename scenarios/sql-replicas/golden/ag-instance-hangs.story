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
00:11:00.177041 state resource/AG1: OnlinePending -> Failed (call-done)
00:11:00.177041 detect resource/AG1 [node/N1]: (call) = 660177041
00:11:00.177041 event node/N1 [resource/AG1]: System error -> - (the service could not be started) = 1041
00:11:00.177041 event node/N1 [resource/AG1]: System error -> - (a resource of a role failed) = 1069
00:11:00.177041 count resource/AG1: 1 -> refused (RestartThreshold) = 1
00:11:00.177041 state group/SQL Server: Pending -> Failed (resources)
00:11:00.177041 count group/SQL Server: 1 -> allowed (FailoverThreshold) = 1
00:11:00.177041 event node/N1 [group/SQL Server]: Operational info -> - (failover of the role) = 1153
00:11:00.177041 state resource/SQL: Online -> OfflinePending (take-offline)
00:11:00.177041 work resource/SQL [node/N1]: working -> not working (stopped)
00:11:00.477041 state resource/SQL: OfflinePending -> Offline (call-done)
00:11:00.477041 state resource/SQL IP: Online -> OfflinePending (take-offline)
00:11:00.477041 work resource/SQL IP [node/N1]: working -> not working (stopped)
00:11:00.677041 state resource/SQL IP: OfflinePending -> Offline (call-done)
00:11:00.677041 owner group/SQL Server: node/N1 -> node/N2 (Failover) = 1
00:11:00.677041 event node/N2 [group/SQL Server]: Operational info -> - (the role moves) = 1641
00:11:00.677041 event node/N2 [group/SQL Server]: Operational info -> - (bringing the role online) = 1200
00:11:00.677041 state replica/AG1 on N2: SECONDARY -> RESOLVING (role)
00:11:00.677041 state resource/AG1: Failed -> Offline (moved-away)
00:11:00.677041 state group/SQL Server: Failed -> Offline (resources)
00:11:00.677041 state resource/SQL IP: Offline -> OnlinePending (bring-online)
00:11:00.677041 state group/SQL Server: Offline -> Pending (resources)
00:11:02.076222 state resource/SQL IP: OnlinePending -> Online (call-done)
00:11:02.076222 work resource/SQL IP [node/N2]: not working -> working (started)
00:11:02.076222 state group/SQL Server: Pending -> PartialOnline (resources)
00:11:02.076222 state resource/SQL: Offline -> OnlinePending (bring-online)
00:11:02.076222 state group/SQL Server: PartialOnline -> Pending (resources)
00:11:03.700412 state resource/SQL: OnlinePending -> Online (call-done)
00:11:03.700412 work resource/SQL [node/N2]: not working -> working (started)
00:11:03.700412 state group/SQL Server: Pending -> PartialOnline (resources)
00:11:03.700412 state resource/AG1: Offline -> OnlinePending (bring-online)
00:11:03.700412 state group/SQL Server: PartialOnline -> Pending (resources)
00:11:06.247589 state resource/AG1: OnlinePending -> Online (call-done)
00:11:06.247589 work resource/AG1 [node/N2]: not working -> working (started)
00:11:06.247589 state group/SQL Server: Pending -> Online (resources)
00:11:06.247589 state replica/AG1 on N1: RESOLVING -> SECONDARY (role)
00:11:06.247589 state replica/AG1 on N2: RESOLVING -> PRIMARY (role)
00:11:06.247589 state replica-database/Surveillance on N2: NOT SYNCHRONIZING -> SYNCHRONIZED (synchronization)
00:11:06.247589 state replica-database/Surveillance_IDP on N2: NOT SYNCHRONIZING -> SYNCHRONIZED (synchronization)
00:11:06.247589 state replica-database/SurveillanceLogServerV2 on N2: NOT SYNCHRONIZING -> SYNCHRONIZED (synchronization)
00:11:06.247589 event node/N2 [group/SQL Server]: Operational info -> - (the role is online) = 1201
00:11:06.247589 state database/Surveillance: OFFLINE -> RECOVERING (instance-started)
00:11:06.247589 wait database/Surveillance: (analysis) = 667334797
00:11:06.247589 state database/Surveillance_IDP: OFFLINE -> RECOVERING (instance-started)
00:11:06.247589 wait database/Surveillance_IDP: (analysis) = 668560977
00:11:06.247589 state database/SurveillanceLogServerV2: OFFLINE -> RECOVERING (instance-started)
00:11:06.247589 wait database/SurveillanceLogServerV2: (analysis) = 667531348
00:11:07.334797 wait database/Surveillance: 1057 -> - (redo) = 667355937
00:11:07.355937 state database/Surveillance: RECOVERING -> ONLINE (redone)
00:11:07.355937 wait database/Surveillance: (undo) = 673432548
00:11:07.531348 wait database/SurveillanceLogServerV2: 11205 -> - (redo) = 667755448
00:11:07.755448 state database/SurveillanceLogServerV2: RECOVERING -> ONLINE (redone)
00:11:07.755448 wait database/SurveillanceLogServerV2: (undo) = 674962969
00:11:08.560977 wait database/Surveillance_IDP: 18875 -> - (redo) = 668938477
00:11:08.938477 state database/Surveillance_IDP: RECOVERING -> ONLINE (redone)
00:11:08.938477 wait database/Surveillance_IDP: (undo) = 676446680
00:11:32.663687 state component/Identity Provider on N1: Waiting -> Running (reconnected)
00:11:34.608174 state component/Identity Provider on N2: Waiting -> Running (reconnected)
00:11:35.629944 state component/Log Server on N1: Waiting -> Running (reconnected)
00:11:35.629944 work client/Logging [node/N1]: not working -> working (all is there)
00:11:41.303957 state component/Management Server on N1: Waiting -> Running (reconnected)
00:11:41.303957 work client/Log in [node/N1]: not working -> working (all is there)
00:11:41.303957 work client/Configuration [node/N1]: not working -> working (all is there)
00:11:41.303957 work client/API [node/N1]: not working -> not working (the service does not work)
00:11:46.462195 state component/Smart Client OPS1 on OPS1: Waiting -> Running (reconnected)
00:11:46.853065 state component/API Gateway on N1: Waiting -> Running (reconnected)
00:11:46.853065 work client/API [node/N1]: not working -> working (all is there)
00:11:49.394430 state component/Data Collector on N1: Waiting -> Running (reconnected)
00:11:49.394430 work client/System monitor [node/N1]: not working -> working (all is there)
00:11:52.914478 state component/API Gateway on N2: Waiting -> Running (reconnected)
00:11:55.764352 state component/Event Server on N1: Waiting -> Running (reconnected)
00:11:55.764352 work client/Events and alarms [node/N1]: not working -> working (all is there)
00:12:00.390292 state component/Management Client ADM1 on ADM1: Waiting -> Running (reconnected)
00:12:01.820192 state component/Recording Server REC1 on REC1: Waiting -> Running (reconnected)
