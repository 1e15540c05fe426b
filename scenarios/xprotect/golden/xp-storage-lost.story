# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/loss [target/Shared storage]: (FailStorage)
00:10:00.000000 fault target/Shared storage: (FailStorage)
00:10:15.000000 work resource/Cluster Disk 1 [node/Cluster1]: working -> not working (path)
00:10:15.000000 work resource/Cluster Disk 2 [node/Cluster1]: working -> not working (path)
00:10:15.000000 work resource/SQL Server [node/Cluster1]: working -> not working (provider)
00:10:15.000000 work resource/SQL Server Agent [node/Cluster1]: working -> not working (provider)
00:10:15.000000 state component/Management Server on Cluster1: Running -> Waiting (need-lost)
00:10:15.000000 work client/Log in: working -> not working (no Management Server that works answers at its address)
00:10:15.000000 work client/Log in by external provider: working -> not working (no Management Server that works answers at its address)
00:10:15.000000 work client/Configuration: working -> not working (no Management Server that works answers at its address)
00:10:15.000000 work client/Reports: working -> not working (no Management Server works)
00:10:15.000000 work client/API: working -> not working (no Management Server works)
00:10:15.000000 state component/Event Server on Cluster1: Running -> Waiting (need-lost)
00:10:15.000000 work client/Events and alarms: working -> not working (the service does not work)
00:10:15.000000 state component/Log Server on Cluster1: Running -> Waiting (need-lost)
00:10:15.000000 work client/Logging: working -> not working (the service does not work)
00:10:15.000000 state component/Identity Provider on Cluster1: Running -> Waiting (need-lost)
00:10:15.000000 state component/Identity Provider on Cluster2: Running -> Waiting (need-lost)
00:10:15.000000 state component/Report Server on Cluster1: Running -> Waiting (need-lost)
00:10:15.000000 state component/Report Server on Cluster2: Running -> Waiting (need-lost)
00:10:15.000000 state component/Data Collector on Cluster1: Running -> Waiting (need-lost)
00:10:15.000000 work client/System monitor: working -> not working (the service does not work)
00:10:15.000000 state component/API Gateway on Cluster1: Running -> Waiting (need-lost)
00:10:15.000000 state component/API Gateway on Cluster2: Running -> Waiting (need-lost)
00:10:15.000000 state component/Recording Server REC1 on REC1: Running -> Waiting (need-lost)
00:10:15.000000 state component/Recording Server REC2 on REC2: Running -> Waiting (need-lost)
00:10:15.000000 state component/Failover Recording Server FOREC1 on FOREC1: Running -> Waiting (need-lost)
00:10:15.000000 state component/Mobile Server MOB1 on MOB1: Running -> Waiting (need-lost)
00:10:15.000000 work client/Mobile and web: working -> not working (the service does not work)
00:10:15.000000 state component/Smart Client OPS1 on OPS1: Running -> Waiting (need-lost)
00:10:15.000000 state component/Management Client ADM1 on ADM1: Running -> Waiting (need-lost)
00:11:00.000000 state database/Surveillance: ONLINE -> RECOVERY_PENDING (files-lost)
00:11:00.000000 state database/Surveillance_IDP: ONLINE -> RECOVERY_PENDING (files-lost)
00:11:00.000000 state database/SurveillanceLogServerV2: ONLINE -> RECOVERY_PENDING (files-lost)
00:11:03.290800 detect resource/Cluster Disk 2 [node/Cluster1]: (LooksAlive) = 658290800
00:11:03.290800 state resource/Cluster Disk 2: Online -> Failed (failure)
00:11:03.290800 event node/Cluster1 [resource/Cluster Disk 2]: System error -> - (a resource of a role failed) = 1069
00:11:03.290800 count resource/Cluster Disk 2: 1 -> allowed (RestartThreshold) = 1
00:11:03.290800 wait resource/Cluster Disk 2: (RestartDelay) = 663790800
00:11:03.290800 state group/SQL Server (SQLCLUSTER): Online -> Failed (resources)
00:11:03.290800 state resource/SQL Server: Online -> Offline (provider-lost)
00:11:03.290800 state resource/SQL Server Agent: Online -> Offline (provider-lost)
00:11:03.290800 state database/Surveillance: RECOVERY_PENDING -> OFFLINE (instance-ended)
00:11:03.290800 state database/Surveillance_IDP: RECOVERY_PENDING -> OFFLINE (instance-ended)
00:11:03.290800 state database/SurveillanceLogServerV2: RECOVERY_PENDING -> OFFLINE (instance-ended)
00:11:03.440558 detect resource/Cluster Disk 1 [node/Cluster1]: (LooksAlive) = 658440558
00:11:03.440558 state resource/Cluster Disk 1: Online -> Failed (failure)
00:11:03.440558 event node/Cluster1 [resource/Cluster Disk 1]: System error -> - (a resource of a role failed) = 1069
00:11:03.440558 event node/Cluster1 [resource/Cluster Disk 1]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:11:03.440558 count resource/Cluster Disk 1: 1 -> allowed (RestartThreshold) = 1
00:11:03.440558 wait resource/Cluster Disk 1: (RestartDelay) = 663940558
00:11:03.440558 state group/Cluster Group: Online -> Failed (resources)
00:11:03.790800 state resource/Cluster Disk 2: Failed -> OnlinePending (restart)
00:11:03.790800 state group/SQL Server (SQLCLUSTER): Failed -> Pending (resources)
00:11:03.940558 state resource/Cluster Disk 1: Failed -> OnlinePending (restart)
00:11:03.940558 state group/Cluster Group: Failed -> Pending (resources)
00:11:06.821135 state resource/Cluster Disk 2: OnlinePending -> Failed (call-done)
00:11:06.821135 detect resource/Cluster Disk 2 [node/Cluster1]: (call) = 666821135
00:11:06.821135 event node/Cluster1 [resource/Cluster Disk 2]: System error -> - (the disk was not found) = 1034
00:11:06.821135 event node/Cluster1 [resource/Cluster Disk 2]: System error -> - (a resource of a role failed) = 1069
00:11:06.821135 count resource/Cluster Disk 2: 1 -> refused (RestartThreshold) = 1
00:11:06.821135 state group/SQL Server (SQLCLUSTER): Pending -> Failed (resources)
00:11:06.821135 count group/SQL Server (SQLCLUSTER): 1 -> allowed (FailoverThreshold) = 1
00:11:06.821135 event node/Cluster1 [group/SQL Server (SQLCLUSTER)]: Operational info -> - (failover of the role) = 1153
00:11:06.821135 state resource/SQL Network Name (SQL2016Cluster): Online -> OfflinePending (take-offline)
00:11:06.821135 work resource/SQL Network Name (SQL2016Cluster) [node/Cluster1]: working -> not working (stopped)
00:11:07.121135 state resource/SQL Network Name (SQL2016Cluster): OfflinePending -> Offline (call-done)
00:11:07.121135 state resource/SQL IP Address 1: Online -> OfflinePending (take-offline)
00:11:07.121135 work resource/SQL IP Address 1 [node/Cluster1]: working -> not working (stopped)
00:11:07.321135 state resource/SQL IP Address 1: OfflinePending -> Offline (call-done)
00:11:07.321135 owner group/SQL Server (SQLCLUSTER): node/Cluster1 -> node/Cluster2 (Failover) = 1
00:11:07.321135 event node/Cluster2 [group/SQL Server (SQLCLUSTER)]: Operational info -> - (the role moves) = 1641
00:11:07.321135 event node/Cluster2 [group/SQL Server (SQLCLUSTER)]: Operational info -> - (bringing the role online) = 1200
00:11:07.321135 state resource/Cluster Disk 2: Failed -> Offline (moved-away)
00:11:07.321135 state group/SQL Server (SQLCLUSTER): Failed -> Offline (resources)
00:11:07.321135 state resource/SQL IP Address 1: Offline -> OnlinePending (bring-online)
00:11:07.321135 state group/SQL Server (SQLCLUSTER): Offline -> Pending (resources)
00:11:07.321135 state resource/Cluster Disk 2: Offline -> OnlinePending (bring-online)
00:11:07.943036 state resource/Cluster Disk 1: OnlinePending -> Failed (call-done)
00:11:07.943036 detect resource/Cluster Disk 1 [node/Cluster1]: (call) = 667943036
00:11:07.943036 event node/Cluster1 [resource/Cluster Disk 1]: System error -> - (the disk was not found) = 1034
00:11:07.943036 event node/Cluster1 [resource/Cluster Disk 1]: System error -> - (a resource of a role failed) = 1069
00:11:07.943036 event node/Cluster1 [resource/Cluster Disk 1]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:11:07.943036 count resource/Cluster Disk 1: 1 -> refused (RestartThreshold) = 1
00:11:07.943036 state group/Cluster Group: Pending -> Failed (resources)
00:11:07.943036 count group/Cluster Group: 1 -> allowed (FailoverThreshold) = 1
00:11:07.943036 event node/Cluster1 [group/Cluster Group]: Operational info -> - (failover of the role) = 1153
00:11:07.943036 state resource/Cluster Name: Online -> OfflinePending (take-offline)
00:11:07.943036 work resource/Cluster Name [node/Cluster1]: working -> not working (stopped)
00:11:08.243036 state resource/Cluster Name: OfflinePending -> Offline (call-done)
00:11:08.243036 state resource/Cluster IP Address: Online -> OfflinePending (take-offline)
00:11:08.243036 work resource/Cluster IP Address [node/Cluster1]: working -> not working (stopped)
00:11:08.443036 state resource/Cluster IP Address: OfflinePending -> Offline (call-done)
00:11:08.443036 owner group/Cluster Group: node/Cluster1 -> node/Cluster2 (Failover) = 1
00:11:08.443036 event node/Cluster2 [group/Cluster Group]: Operational info -> - (the role moves) = 1641
00:11:08.443036 event node/Cluster2 [group/Cluster Group]: Operational info -> - (bringing the role online) = 1200
00:11:08.443036 state resource/Cluster Disk 1: Failed -> Offline (moved-away)
00:11:08.443036 state group/Cluster Group: Failed -> Offline (resources)
00:11:08.443036 state resource/Cluster IP Address: Offline -> OnlinePending (bring-online)
00:11:08.443036 state group/Cluster Group: Offline -> Pending (resources)
00:11:08.443036 state resource/Cluster Disk 1: Offline -> OnlinePending (bring-online)
00:11:08.781679 state resource/SQL IP Address 1: OnlinePending -> Online (call-done)
00:11:08.781679 work resource/SQL IP Address 1 [node/Cluster2]: not working -> working (started)
00:11:08.781679 state resource/SQL Network Name (SQL2016Cluster): Offline -> OnlinePending (bring-online)
00:11:10.097794 state resource/Cluster IP Address: OnlinePending -> Online (call-done)
00:11:10.097794 work resource/Cluster IP Address [node/Cluster2]: not working -> working (started)
00:11:10.097794 state resource/Cluster Name: Offline -> OnlinePending (bring-online)
00:11:10.250100 state resource/Cluster Disk 2: OnlinePending -> Failed (call-done)
00:11:10.250100 detect resource/Cluster Disk 2 [node/Cluster2]: (call) = 670250100
00:11:10.250100 event node/Cluster2 [resource/Cluster Disk 2]: System error -> - (the disk was not found) = 1034
00:11:10.250100 event node/Cluster2 [resource/Cluster Disk 2]: System error -> - (a resource of a role failed) = 1069
00:11:10.250100 count resource/Cluster Disk 2: 1 -> allowed (RestartThreshold) = 1
00:11:10.250100 wait resource/Cluster Disk 2: (RestartDelay) = 670750100
00:11:10.250100 state group/SQL Server (SQLCLUSTER): Pending -> Failed (resources)
00:11:10.568489 state resource/Cluster Disk 1: OnlinePending -> Failed (call-done)
00:11:10.568489 detect resource/Cluster Disk 1 [node/Cluster2]: (call) = 670568489
00:11:10.568489 event node/Cluster2 [resource/Cluster Disk 1]: System error -> - (the disk was not found) = 1034
00:11:10.568489 event node/Cluster2 [resource/Cluster Disk 1]: System error -> - (a resource of a role failed) = 1069
00:11:10.568489 event node/Cluster2 [resource/Cluster Disk 1]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:11:10.568489 count resource/Cluster Disk 1: 1 -> allowed (RestartThreshold) = 1
00:11:10.568489 wait resource/Cluster Disk 1: (RestartDelay) = 671068489
00:11:10.568489 state group/Cluster Group: Pending -> Failed (resources)
00:11:10.750100 state resource/Cluster Disk 2: Failed -> OnlinePending (restart)
00:11:10.750100 state group/SQL Server (SQLCLUSTER): Failed -> Pending (resources)
00:11:11.068489 state resource/Cluster Disk 1: Failed -> OnlinePending (restart)
00:11:11.068489 state group/Cluster Group: Failed -> Pending (resources)
00:11:11.079316 state resource/SQL Network Name (SQL2016Cluster): OnlinePending -> Online (call-done)
00:11:11.079316 work resource/SQL Network Name (SQL2016Cluster) [node/Cluster2]: not working -> working (started)
00:11:12.121516 state resource/Cluster Name: OnlinePending -> Online (call-done)
00:11:12.121516 work resource/Cluster Name [node/Cluster2]: not working -> working (started)
00:11:14.739720 state resource/Cluster Disk 2: OnlinePending -> Failed (call-done)
00:11:14.739720 detect resource/Cluster Disk 2 [node/Cluster2]: (call) = 674739720
00:11:14.739720 event node/Cluster2 [resource/Cluster Disk 2]: System error -> - (the disk was not found) = 1034
00:11:14.739720 event node/Cluster2 [resource/Cluster Disk 2]: System error -> - (a resource of a role failed) = 1069
00:11:14.739720 count resource/Cluster Disk 2: 1 -> refused (RestartThreshold) = 1
00:11:14.739720 state group/SQL Server (SQLCLUSTER): Pending -> Failed (resources)
00:11:14.739720 count group/SQL Server (SQLCLUSTER): 1 -> refused (FailoverThreshold) = 1
00:11:14.739720 event node/Cluster2 [group/SQL Server (SQLCLUSTER)]: System error -> - (the role used up its failover threshold and is left failed) = 1254
00:11:14.739720 event node/Cluster2 [group/SQL Server (SQLCLUSTER)]: System error -> - (the role could not be brought completely online or offline) = 1205
00:11:14.739720 wait resource/Cluster Disk 2: (RetryPeriodOnFailure) = 4274739720
00:11:15.716062 state resource/Cluster Disk 1: OnlinePending -> Failed (call-done)
00:11:15.716062 detect resource/Cluster Disk 1 [node/Cluster2]: (call) = 675716062
00:11:15.716062 event node/Cluster2 [resource/Cluster Disk 1]: System error -> - (the disk was not found) = 1034
00:11:15.716062 event node/Cluster2 [resource/Cluster Disk 1]: System error -> - (a resource of a role failed) = 1069
00:11:15.716062 event node/Cluster2 [resource/Cluster Disk 1]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:11:15.716062 count resource/Cluster Disk 1: 1 -> refused (RestartThreshold) = 1
00:11:15.716062 state group/Cluster Group: Pending -> Failed (resources)
00:11:15.716062 count group/Cluster Group: 1 -> refused (FailoverThreshold) = 1
00:11:15.716062 event node/Cluster2 [group/Cluster Group]: System error -> - (the role used up its failover threshold and is left failed) = 1254
00:11:15.716062 event node/Cluster2 [group/Cluster Group]: System error -> - (the role could not be brought completely online or offline) = 1205
00:11:15.716062 wait resource/Cluster Disk 1: (RetryPeriodOnFailure) = 4275716062
01:10:00.000000 action action/repair [target/Shared storage]: (RepairStorage)
01:10:00.000000 repair target/Shared storage: (RepairStorage)
01:11:14.739720 state resource/Cluster Disk 2: Failed -> OnlinePending (retry)
01:11:14.739720 reserve disk/Data: node/Cluster1 -> node/Cluster2 (preempt)
01:11:14.739720 state group/SQL Server (SQLCLUSTER): Failed -> Pending (resources)
01:11:15.716062 state resource/Cluster Disk 1: Failed -> OnlinePending (retry)
01:11:15.716062 reserve disk/Quorum: node/Cluster1 -> - (release)
01:11:15.716062 reserve disk/Quorum: - -> node/Cluster2 (reserve)
01:11:15.716062 state group/Cluster Group: Failed -> Pending (resources)
01:11:16.798251 state resource/Cluster Disk 2: OnlinePending -> Online (call-done)
01:11:16.798251 work resource/Cluster Disk 2 [node/Cluster2]: not working -> working (started)
01:11:16.798251 state group/SQL Server (SQLCLUSTER): Pending -> PartialOnline (resources)
01:11:16.798251 state resource/SQL Server: Offline -> OnlinePending (bring-online)
01:11:16.798251 state group/SQL Server (SQLCLUSTER): PartialOnline -> Pending (resources)
01:11:17.418618 state resource/Cluster Disk 1: OnlinePending -> Online (call-done)
01:11:17.418618 work resource/Cluster Disk 1 [node/Cluster2]: not working -> working (started)
01:11:17.418618 state group/Cluster Group: Pending -> Online (resources)
01:11:36.766922 state resource/SQL Server: OnlinePending -> Online (call-done)
01:11:36.766922 work resource/SQL Server [node/Cluster2]: not working -> working (started)
01:11:36.766922 state group/SQL Server (SQLCLUSTER): Pending -> PartialOnline (resources)
01:11:36.766922 state resource/SQL Server Agent: Offline -> OnlinePending (bring-online)
01:11:36.766922 state group/SQL Server (SQLCLUSTER): PartialOnline -> Pending (resources)
01:11:36.766922 state database/Surveillance: OFFLINE -> RECOVERING (instance-started)
01:11:36.766922 wait database/Surveillance: (analysis) = 4297854130
01:11:36.766922 state database/Surveillance_IDP: OFFLINE -> RECOVERING (instance-started)
01:11:36.766922 wait database/Surveillance_IDP: (analysis) = 4299080310
01:11:36.766922 state database/SurveillanceLogServerV2: OFFLINE -> RECOVERING (instance-started)
01:11:36.766922 wait database/SurveillanceLogServerV2: (analysis) = 4298050681
01:11:37.854130 wait database/Surveillance: 1057 -> - (redo) = 4297875270
01:11:37.875270 state database/Surveillance: RECOVERING -> ONLINE (redone)
01:11:37.875270 wait database/Surveillance: (undo) = 4303951881
01:11:38.050681 wait database/SurveillanceLogServerV2: 11205 -> - (redo) = 4298274781
01:11:38.274781 state database/SurveillanceLogServerV2: RECOVERING -> ONLINE (redone)
01:11:38.274781 wait database/SurveillanceLogServerV2: (undo) = 4305482302
01:11:39.080310 wait database/Surveillance_IDP: 18875 -> - (redo) = 4299457810
01:11:39.457810 state database/Surveillance_IDP: RECOVERING -> ONLINE (redone)
01:11:39.457810 wait database/Surveillance_IDP: (undo) = 4306966013
01:11:40.056468 state resource/SQL Server Agent: OnlinePending -> Online (call-done)
01:11:40.056468 work resource/SQL Server Agent [node/Cluster2]: not working -> working (started)
01:11:40.056468 state group/SQL Server (SQLCLUSTER): Pending -> Online (resources)
01:11:55.655649 state component/Identity Provider on Cluster2: Waiting -> Running (reconnected)
01:12:00.504568 state component/Management Server on Cluster1: Waiting -> Running (reconnected)
01:12:00.504568 work client/Log in [node/Cluster1]: not working -> not working (the Identity Provider does not work)
01:12:00.504568 work client/Log in by external provider [node/Cluster1]: not working -> not working (the Identity Provider does not work)
01:12:00.504568 work client/Configuration [node/Cluster1]: not working -> not working (the Identity Provider does not work)
01:12:00.504568 work client/Reports [node/Cluster1]: not working -> not working (the service does not work)
01:12:00.504568 work client/API [node/Cluster1]: not working -> not working (the service does not work)
01:12:01.993869 state component/Identity Provider on Cluster1: Waiting -> Running (reconnected)
01:12:01.993869 work client/Log in [node/Cluster1]: not working -> working (all is there)
01:12:01.993869 work client/Log in by external provider [node/Cluster1]: not working -> working (all is there)
01:12:01.993869 work client/Configuration [node/Cluster1]: not working -> working (all is there)
01:12:05.662806 state component/Smart Client OPS1 on OPS1: Waiting -> Running (reconnected)
01:12:06.708637 state component/Data Collector on Cluster1: Waiting -> Running (reconnected)
01:12:06.708637 work client/System monitor [node/Cluster1]: not working -> working (all is there)
01:12:07.267257 state component/Report Server on Cluster1: Waiting -> Running (reconnected)
01:12:07.267257 work client/Reports [node/Cluster1]: not working -> working (all is there)
01:12:09.439984 state component/API Gateway on Cluster2: Waiting -> Running (reconnected)
01:12:13.369547 state component/API Gateway on Cluster1: Waiting -> Running (reconnected)
01:12:13.369547 work client/API [node/Cluster1]: not working -> working (all is there)
01:12:15.857320 state component/Log Server on Cluster1: Waiting -> Running (reconnected)
01:12:15.857320 work client/Logging [node/Cluster1]: not working -> working (all is there)
01:12:19.590903 state component/Management Client ADM1 on ADM1: Waiting -> Running (reconnected)
01:12:21.020803 state component/Recording Server REC1 on REC1: Waiting -> Running (reconnected)
01:12:25.160856 state component/Failover Recording Server FOREC1 on FOREC1: Waiting -> Running (reconnected)
01:12:28.691388 state component/Report Server on Cluster2: Waiting -> Running (reconnected)
01:12:34.051007 state component/Recording Server REC2 on REC2: Waiting -> Running (reconnected)
01:12:37.099879 state component/Event Server on Cluster1: Waiting -> Running (reconnected)
01:12:37.099879 work client/Events and alarms [node/Cluster1]: not working -> working (all is there)
01:12:45.205401 state component/Mobile Server MOB1 on MOB1: Waiting -> Running (reconnected)
01:12:45.205401 work client/Mobile and web [computer/MOB1]: not working -> working (all is there)
