# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/disk [database/Surveillance_IDP]: - -> for N1 (FailReplicaDisk)
00:10:00.000000 fault engine/N1 [database/Surveillance_IDP]: (FailReplicaDisk)
00:10:00.000000 state replica-database/Surveillance_IDP on N1: SYNCHRONIZED -> NOT SYNCHRONIZING (synchronization)
00:10:00.000000 state database/Surveillance_IDP: ONLINE -> RECOVERY_PENDING (files-lost)
00:10:00.000000 state replica-database/Surveillance_IDP on N2: SYNCHRONIZED -> NOT SYNCHRONIZING (synchronization)
00:10:00.000000 state component/Identity Provider on N1: Running -> Waiting (need-lost)
00:10:00.000000 work client/Log in [node/N1]: working -> not working (the Identity Provider does not work)
00:10:00.000000 work client/Configuration [node/N1]: working -> not working (the Identity Provider does not work)
00:10:00.000000 state component/Identity Provider on N2: Running -> Waiting (need-lost)
00:10:10.000000 detect resource/AG1 [node/N1]: (DB_FAILOVER) = 610000000
00:10:10.000000 state resource/AG1: Online -> Failed (failure)
00:10:10.000000 event node/N1 [resource/AG1]: System error -> - (a resource of a role failed) = 1069
00:10:10.000000 work resource/AG1 [node/N1]: working -> not working (terminated)
00:10:10.000000 count resource/AG1: 1 -> allowed (RestartThreshold) = 1
00:10:10.000000 wait resource/AG1: (RestartDelay) = 610500000
00:10:10.000000 state group/SQL Server: Online -> Failed (resources)
00:10:10.000000 state replica/AG1 on N1: PRIMARY -> RESOLVING (role)
00:10:10.000000 state replica-database/Surveillance on N1: SYNCHRONIZED -> NOT SYNCHRONIZING (synchronization)
00:10:10.000000 state replica-database/Surveillance on N2: SYNCHRONIZED -> NOT SYNCHRONIZING (synchronization)
00:10:10.000000 state replica-database/SurveillanceLogServerV2 on N1: SYNCHRONIZED -> NOT SYNCHRONIZING (synchronization)
00:10:10.000000 state replica-database/SurveillanceLogServerV2 on N2: SYNCHRONIZED -> NOT SYNCHRONIZING (synchronization)
00:10:10.000000 state database/Surveillance: ONLINE -> OFFLINE (instance-ended)
00:10:10.000000 state database/Surveillance_IDP: RECOVERY_PENDING -> OFFLINE (instance-ended)
00:10:10.000000 state database/SurveillanceLogServerV2: ONLINE -> OFFLINE (instance-ended)
00:10:10.000000 state component/Management Server on N1: Running -> Waiting (need-lost)
00:10:10.000000 work client/Log in: not working -> not working (no Management Server that works answers at its address)
00:10:10.000000 work client/Configuration: not working -> not working (no Management Server that works answers at its address)
00:10:10.000000 work client/API: working -> not working (no Management Server works)
00:10:10.000000 state component/Event Server on N1: Running -> Waiting (need-lost)
00:10:10.000000 work client/Events and alarms: working -> not working (the service does not work)
00:10:10.000000 state component/Log Server on N1: Running -> Waiting (need-lost)
00:10:10.000000 work client/Logging: working -> not working (the service does not work)
00:10:10.000000 state component/Data Collector on N1: Running -> Waiting (need-lost)
00:10:10.000000 work client/System monitor: working -> not working (the service does not work)
00:10:10.000000 state component/API Gateway on N1: Running -> Waiting (need-lost)
00:10:10.000000 state component/API Gateway on N2: Running -> Waiting (need-lost)
00:10:10.000000 state component/Recording Server REC1 on REC1: Running -> Waiting (need-lost)
00:10:10.000000 state component/Smart Client OPS1 on OPS1: Running -> Waiting (need-lost)
00:10:10.000000 state component/Management Client ADM1 on ADM1: Running -> Waiting (need-lost)
00:10:10.500000 state resource/AG1: Failed -> OnlinePending (restart)
00:10:10.500000 state group/SQL Server: Failed -> Pending (resources)
00:10:11.549495 state resource/AG1: OnlinePending -> Online (call-done)
00:10:11.549495 work resource/AG1 [node/N1]: not working -> working (started)
00:10:11.549495 state group/SQL Server: Pending -> Online (resources)
00:10:11.549495 state replica/AG1 on N1: RESOLVING -> PRIMARY (role)
00:10:11.549495 state replica-database/Surveillance on N1: NOT SYNCHRONIZING -> SYNCHRONIZED (synchronization)
00:10:11.549495 state replica-database/Surveillance on N2: NOT SYNCHRONIZING -> SYNCHRONIZED (synchronization)
00:10:11.549495 state replica-database/Surveillance_IDP on N2: NOT SYNCHRONIZING -> SYNCHRONIZED (synchronization)
00:10:11.549495 state replica-database/SurveillanceLogServerV2 on N1: NOT SYNCHRONIZING -> SYNCHRONIZED (synchronization)
00:10:11.549495 state replica-database/SurveillanceLogServerV2 on N2: NOT SYNCHRONIZING -> SYNCHRONIZED (synchronization)
00:10:11.549495 state database/Surveillance: OFFLINE -> RECOVERING (instance-started)
00:10:11.549495 wait database/Surveillance: (analysis) = 612636703
00:10:11.549495 state database/Surveillance_IDP: OFFLINE -> RECOVERY_PENDING (instance-started)
00:10:11.549495 state replica-database/Surveillance_IDP on N2: SYNCHRONIZED -> NOT SYNCHRONIZING (synchronization)
00:10:11.549495 state database/SurveillanceLogServerV2: OFFLINE -> RECOVERING (instance-started)
00:10:11.549495 wait database/SurveillanceLogServerV2: (analysis) = 612833254
00:10:12.636703 wait database/Surveillance: 6057 -> - (redo) = 612757843
00:10:12.757843 state database/Surveillance: RECOVERING -> ONLINE (redone)
00:10:12.757843 wait database/Surveillance: (undo) = 618834454
00:10:12.833254 wait database/SurveillanceLogServerV2: 16205 -> - (redo) = 613157354
00:10:13.157354 state database/SurveillanceLogServerV2: RECOVERING -> ONLINE (redone)
00:10:13.157354 wait database/SurveillanceLogServerV2: (undo) = 620364875
00:10:21.549495 detect resource/AG1 [node/N1]: (DB_FAILOVER) = 621549495
00:10:21.549495 state resource/AG1: Online -> Failed (failure)
00:10:21.549495 event node/N1 [resource/AG1]: System error -> - (a resource of a role failed) = 1069
00:10:21.549495 work resource/AG1 [node/N1]: working -> not working (terminated)
00:10:21.549495 count resource/AG1: 1 -> refused (RestartThreshold) = 1
00:10:21.549495 state group/SQL Server: Online -> Failed (resources)
00:10:21.549495 state replica/AG1 on N1: PRIMARY -> RESOLVING (role)
00:10:21.549495 state replica-database/Surveillance on N1: SYNCHRONIZED -> NOT SYNCHRONIZING (synchronization)
00:10:21.549495 state replica-database/Surveillance on N2: SYNCHRONIZED -> NOT SYNCHRONIZING (synchronization)
00:10:21.549495 state replica-database/SurveillanceLogServerV2 on N1: SYNCHRONIZED -> NOT SYNCHRONIZING (synchronization)
00:10:21.549495 state replica-database/SurveillanceLogServerV2 on N2: SYNCHRONIZED -> NOT SYNCHRONIZING (synchronization)
00:10:21.549495 count group/SQL Server: 1 -> allowed (FailoverThreshold) = 1
00:10:21.549495 event node/N1 [group/SQL Server]: Operational info -> - (failover of the role) = 1153
00:10:21.549495 state database/Surveillance: ONLINE -> OFFLINE (instance-ended)
00:10:21.549495 state database/Surveillance_IDP: RECOVERY_PENDING -> OFFLINE (instance-ended)
00:10:21.549495 state database/SurveillanceLogServerV2: ONLINE -> OFFLINE (instance-ended)
00:10:21.549495 state resource/SQL: Online -> OfflinePending (take-offline)
00:10:21.549495 work resource/SQL [node/N1]: working -> not working (stopped)
00:10:21.849495 state resource/SQL: OfflinePending -> Offline (call-done)
00:10:21.849495 state resource/SQL IP: Online -> OfflinePending (take-offline)
00:10:21.849495 work resource/SQL IP [node/N1]: working -> not working (stopped)
00:10:22.049495 state resource/SQL IP: OfflinePending -> Offline (call-done)
00:10:22.049495 owner group/SQL Server: node/N1 -> node/N2 (Failover) = 1
00:10:22.049495 event node/N2 [group/SQL Server]: Operational info -> - (the role moves) = 1641
00:10:22.049495 event node/N2 [group/SQL Server]: Operational info -> - (bringing the role online) = 1200
00:10:22.049495 state replica/AG1 on N2: SECONDARY -> RESOLVING (role)
00:10:22.049495 state resource/AG1: Failed -> Offline (moved-away)
00:10:22.049495 state group/SQL Server: Failed -> Offline (resources)
00:10:22.049495 state resource/SQL IP: Offline -> OnlinePending (bring-online)
00:10:22.049495 state group/SQL Server: Offline -> Pending (resources)
00:10:23.448676 state resource/SQL IP: OnlinePending -> Online (call-done)
00:10:23.448676 work resource/SQL IP [node/N2]: not working -> working (started)
00:10:23.448676 state group/SQL Server: Pending -> PartialOnline (resources)
00:10:23.448676 state resource/SQL: Offline -> OnlinePending (bring-online)
00:10:23.448676 state group/SQL Server: PartialOnline -> Pending (resources)
00:10:25.072866 state resource/SQL: OnlinePending -> Online (call-done)
00:10:25.072866 work resource/SQL [node/N2]: not working -> working (started)
00:10:25.072866 state group/SQL Server: Pending -> PartialOnline (resources)
00:10:25.072866 state resource/AG1: Offline -> OnlinePending (bring-online)
00:10:25.072866 state group/SQL Server: PartialOnline -> Pending (resources)
00:10:27.620043 state resource/AG1: OnlinePending -> Online (call-done)
00:10:27.620043 work resource/AG1 [node/N2]: not working -> working (started)
00:10:27.620043 state group/SQL Server: Pending -> Online (resources)
00:10:27.620043 state replica/AG1 on N1: RESOLVING -> SECONDARY (role)
00:10:27.620043 state replica/AG1 on N2: RESOLVING -> PRIMARY (role)
00:10:27.620043 state replica-database/Surveillance on N1: NOT SYNCHRONIZING -> SYNCHRONIZED (synchronization)
00:10:27.620043 state replica-database/Surveillance on N2: NOT SYNCHRONIZING -> SYNCHRONIZED (synchronization)
00:10:27.620043 state replica-database/Surveillance_IDP on N2: NOT SYNCHRONIZING -> SYNCHRONIZED (synchronization)
00:10:27.620043 state replica-database/SurveillanceLogServerV2 on N1: NOT SYNCHRONIZING -> SYNCHRONIZED (synchronization)
00:10:27.620043 state replica-database/SurveillanceLogServerV2 on N2: NOT SYNCHRONIZING -> SYNCHRONIZED (synchronization)
00:10:27.620043 event node/N2 [group/SQL Server]: Operational info -> - (the role is online) = 1201
00:10:27.620043 state database/Surveillance: OFFLINE -> RECOVERING (instance-started)
00:10:27.620043 wait database/Surveillance: (analysis) = 629199892
00:10:27.620043 state database/Surveillance_IDP: OFFLINE -> RECOVERING (instance-started)
00:10:27.620043 wait database/Surveillance_IDP: (analysis) = 629933431
00:10:27.620043 state database/SurveillanceLogServerV2: OFFLINE -> RECOVERING (instance-started)
00:10:27.620043 wait database/SurveillanceLogServerV2: (analysis) = 628409059
00:10:28.409059 wait database/SurveillanceLogServerV2: 4196 -> - (redo) = 628492979
00:10:28.492979 state database/SurveillanceLogServerV2: RECOVERING -> ONLINE (redone)
00:10:28.492979 wait database/SurveillanceLogServerV2: (undo) = 633599146
00:10:29.199892 wait database/Surveillance: 4395 -> - (redo) = 629287792
00:10:29.287792 state database/Surveillance: RECOVERING -> ONLINE (redone)
00:10:29.287792 wait database/Surveillance: (undo) = 634611504
00:10:29.933431 wait database/Surveillance_IDP: 18875 -> - (redo) = 630310931
00:10:30.310931 state database/Surveillance_IDP: RECOVERING -> ONLINE (redone)
00:10:30.310931 wait database/Surveillance_IDP: (undo) = 637819134
00:10:42.908932 state component/Log Server on N1: Waiting -> Running (reconnected)
00:10:42.908932 work client/Logging [node/N1]: not working -> working (all is there)
00:10:54.036141 state component/Identity Provider on N1: Waiting -> Running (reconnected)
00:10:55.980628 state component/Identity Provider on N2: Waiting -> Running (reconnected)
00:11:09.479568 state component/Management Server on N1: Waiting -> Running (reconnected)
00:11:09.479568 work client/Log in [node/N1]: not working -> working (all is there)
00:11:09.479568 work client/Configuration [node/N1]: not working -> working (all is there)
00:11:09.479568 work client/API [node/N1]: not working -> not working (the service does not work)
00:11:14.637806 state component/Smart Client OPS1 on OPS1: Waiting -> Running (reconnected)
00:11:15.028676 state component/API Gateway on N1: Waiting -> Running (reconnected)
00:11:15.028676 work client/API [node/N1]: not working -> working (all is there)
00:11:17.570041 state component/Data Collector on N1: Waiting -> Running (reconnected)
00:11:17.570041 work client/System monitor [node/N1]: not working -> working (all is there)
00:11:21.090089 state component/API Gateway on N2: Waiting -> Running (reconnected)
00:11:23.939963 state component/Event Server on N1: Waiting -> Running (reconnected)
00:11:23.939963 work client/Events and alarms [node/N1]: not working -> working (all is there)
00:11:28.565903 state component/Management Client ADM1 on ADM1: Waiting -> Running (reconnected)
00:11:29.995803 state component/Recording Server REC1 on REC1: Waiting -> Running (reconnected)
