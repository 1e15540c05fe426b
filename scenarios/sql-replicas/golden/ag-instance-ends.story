# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/end [node/N1]: (KillInstance)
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
00:10:07.070548 state resource/AG1: OnlinePending -> Online (call-done)
00:10:07.070548 work resource/AG1 [node/N2]: not working -> working (started)
00:10:07.070548 state group/SQL Server: Pending -> Online (resources)
00:10:07.070548 state replica/AG1 on N2: RESOLVING -> PRIMARY (role)
00:10:07.070548 state replica-database/Surveillance on N2: NOT SYNCHRONIZING -> SYNCHRONIZED (synchronization)
00:10:07.070548 state replica-database/Surveillance_IDP on N2: NOT SYNCHRONIZING -> SYNCHRONIZED (synchronization)
00:10:07.070548 state replica-database/SurveillanceLogServerV2 on N2: NOT SYNCHRONIZING -> SYNCHRONIZED (synchronization)
00:10:07.070548 event node/N2 [group/SQL Server]: Operational info -> - (the role is online) = 1201
00:10:07.070548 state database/Surveillance: OFFLINE -> RECOVERING (instance-started)
00:10:07.070548 wait database/Surveillance: (analysis) = 608157756
00:10:07.070548 state database/Surveillance_IDP: OFFLINE -> RECOVERING (instance-started)
00:10:07.070548 wait database/Surveillance_IDP: (analysis) = 609383936
00:10:07.070548 state database/SurveillanceLogServerV2: OFFLINE -> RECOVERING (instance-started)
00:10:07.070548 wait database/SurveillanceLogServerV2: (analysis) = 608354307
00:10:08.157756 wait database/Surveillance: 1057 -> - (redo) = 608178896
00:10:08.178896 state database/Surveillance: RECOVERING -> ONLINE (redone)
00:10:08.178896 wait database/Surveillance: (undo) = 614255507
00:10:08.354307 wait database/SurveillanceLogServerV2: 11205 -> - (redo) = 608578407
00:10:08.578407 state database/SurveillanceLogServerV2: RECOVERING -> ONLINE (redone)
00:10:08.578407 wait database/SurveillanceLogServerV2: (undo) = 615785928
00:10:09.383936 wait database/Surveillance_IDP: 18875 -> - (redo) = 609761436
00:10:09.761436 state database/Surveillance_IDP: RECOVERING -> ONLINE (redone)
00:10:09.761436 wait database/Surveillance_IDP: (undo) = 617269639
00:10:33.486646 state component/Identity Provider on N1: Waiting -> Running (reconnected)
00:10:35.431133 state component/Identity Provider on N2: Waiting -> Running (reconnected)
00:10:36.452903 state component/Log Server on N1: Waiting -> Running (reconnected)
00:10:36.452903 work client/Logging [node/N1]: not working -> working (all is there)
00:10:42.126916 state component/Management Server on N1: Waiting -> Running (reconnected)
00:10:42.126916 work client/Log in [node/N1]: not working -> working (all is there)
00:10:42.126916 work client/Configuration [node/N1]: not working -> working (all is there)
00:10:42.126916 work client/API [node/N1]: not working -> not working (the service does not work)
00:10:47.285154 state component/Smart Client OPS1 on OPS1: Waiting -> Running (reconnected)
00:10:47.676024 state component/API Gateway on N1: Waiting -> Running (reconnected)
00:10:47.676024 work client/API [node/N1]: not working -> working (all is there)
00:10:50.217389 state component/Data Collector on N1: Waiting -> Running (reconnected)
00:10:50.217389 work client/System monitor [node/N1]: not working -> working (all is there)
00:10:53.737437 state component/API Gateway on N2: Waiting -> Running (reconnected)
00:10:56.587311 state component/Event Server on N1: Waiting -> Running (reconnected)
00:10:56.587311 work client/Events and alarms [node/N1]: not working -> working (all is there)
00:11:01.213251 state component/Management Client ADM1 on ADM1: Waiting -> Running (reconnected)
00:11:02.643151 state component/Recording Server REC1 on REC1: Waiting -> Running (reconnected)
