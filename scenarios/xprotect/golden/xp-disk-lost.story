# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/loss [disk/Data]: (FailDisk)
00:10:00.000000 fault disk/Data: (FailDisk)
00:10:00.000000 work resource/Cluster Disk 2 [node/Cluster1]: working -> not working (path)
00:10:00.000000 work resource/SQL Server [node/Cluster1]: working -> not working (provider)
00:10:00.000000 work resource/SQL Server Agent [node/Cluster1]: working -> not working (provider)
00:10:00.000000 state database/Surveillance: ONLINE -> RECOVERY_PENDING (files-lost)
00:10:00.000000 state database/Surveillance_IDP: ONLINE -> RECOVERY_PENDING (files-lost)
00:10:00.000000 state database/SurveillanceLogServerV2: ONLINE -> RECOVERY_PENDING (files-lost)
00:10:00.000000 state component/Management Server on Cluster1: Running -> Waiting (need-lost)
00:10:00.000000 work client/Log in: working -> not working (no Management Server that works answers at its address)
00:10:00.000000 work client/Log in by external provider: working -> not working (no Management Server that works answers at its address)
00:10:00.000000 work client/Configuration: working -> not working (no Management Server that works answers at its address)
00:10:00.000000 work client/Reports: working -> not working (no Management Server works)
00:10:00.000000 work client/API: working -> not working (no Management Server works)
00:10:00.000000 state component/Event Server on Cluster1: Running -> Waiting (need-lost)
00:10:00.000000 work client/Events and alarms: working -> not working (the service does not work)
00:10:00.000000 state component/Log Server on Cluster1: Running -> Waiting (need-lost)
00:10:00.000000 work client/Logging: working -> not working (the service does not work)
00:10:00.000000 state component/Identity Provider on Cluster1: Running -> Waiting (need-lost)
00:10:00.000000 state component/Identity Provider on Cluster2: Running -> Waiting (need-lost)
00:10:00.000000 state component/Report Server on Cluster1: Running -> Waiting (need-lost)
00:10:00.000000 state component/Report Server on Cluster2: Running -> Waiting (need-lost)
00:10:00.000000 state component/Data Collector on Cluster1: Running -> Waiting (need-lost)
00:10:00.000000 work client/System monitor: working -> not working (the service does not work)
00:10:00.000000 state component/API Gateway on Cluster1: Running -> Waiting (need-lost)
00:10:00.000000 state component/API Gateway on Cluster2: Running -> Waiting (need-lost)
00:10:00.000000 state component/Recording Server REC1 on REC1: Running -> Waiting (need-lost)
00:10:00.000000 state component/Recording Server REC2 on REC2: Running -> Waiting (need-lost)
00:10:00.000000 state component/Failover Recording Server FOREC1 on FOREC1: Running -> Waiting (need-lost)
00:10:00.000000 state component/Mobile Server MOB1 on MOB1: Running -> Waiting (need-lost)
00:10:00.000000 work client/Mobile and web: working -> not working (the service does not work)
00:10:00.000000 state component/Smart Client OPS1 on OPS1: Running -> Waiting (need-lost)
00:10:00.000000 state component/Management Client ADM1 on ADM1: Running -> Waiting (need-lost)
00:10:03.290800 detect resource/Cluster Disk 2 [node/Cluster1]: (LooksAlive) = 598290800
00:10:03.290800 state resource/Cluster Disk 2: Online -> Failed (failure)
00:10:03.290800 event node/Cluster1 [resource/Cluster Disk 2]: System error -> - (a resource of a role failed) = 1069
00:10:03.290800 count resource/Cluster Disk 2: 1 -> allowed (RestartThreshold) = 1
00:10:03.290800 wait resource/Cluster Disk 2: (RestartDelay) = 603790800
00:10:03.290800 state group/SQL Server (SQLCLUSTER): Online -> Failed (resources)
00:10:03.290800 state resource/SQL Server: Online -> Offline (provider-lost)
00:10:03.290800 state resource/SQL Server Agent: Online -> Offline (provider-lost)
00:10:03.290800 state database/Surveillance: RECOVERY_PENDING -> OFFLINE (instance-ended)
00:10:03.290800 state database/Surveillance_IDP: RECOVERY_PENDING -> OFFLINE (instance-ended)
00:10:03.290800 state database/SurveillanceLogServerV2: RECOVERY_PENDING -> OFFLINE (instance-ended)
00:10:03.790800 state resource/Cluster Disk 2: Failed -> OnlinePending (restart)
00:10:03.790800 state group/SQL Server (SQLCLUSTER): Failed -> Pending (resources)
00:10:06.821135 state resource/Cluster Disk 2: OnlinePending -> Failed (call-done)
00:10:06.821135 detect resource/Cluster Disk 2 [node/Cluster1]: (call) = 606821135
00:10:06.821135 event node/Cluster1 [resource/Cluster Disk 2]: System error -> - (the disk was not found) = 1034
00:10:06.821135 event node/Cluster1 [resource/Cluster Disk 2]: System error -> - (a resource of a role failed) = 1069
00:10:06.821135 count resource/Cluster Disk 2: 1 -> refused (RestartThreshold) = 1
00:10:06.821135 state group/SQL Server (SQLCLUSTER): Pending -> Failed (resources)
00:10:06.821135 count group/SQL Server (SQLCLUSTER): 1 -> allowed (FailoverThreshold) = 1
00:10:06.821135 event node/Cluster1 [group/SQL Server (SQLCLUSTER)]: Operational info -> - (failover of the role) = 1153
00:10:06.821135 state resource/SQL Network Name (SQL2016Cluster): Online -> OfflinePending (take-offline)
00:10:06.821135 work resource/SQL Network Name (SQL2016Cluster) [node/Cluster1]: working -> not working (stopped)
00:10:07.121135 state resource/SQL Network Name (SQL2016Cluster): OfflinePending -> Offline (call-done)
00:10:07.121135 state resource/SQL IP Address 1: Online -> OfflinePending (take-offline)
00:10:07.121135 work resource/SQL IP Address 1 [node/Cluster1]: working -> not working (stopped)
00:10:07.321135 state resource/SQL IP Address 1: OfflinePending -> Offline (call-done)
00:10:07.321135 owner group/SQL Server (SQLCLUSTER): node/Cluster1 -> node/Cluster2 (Failover) = 1
00:10:07.321135 event node/Cluster2 [group/SQL Server (SQLCLUSTER)]: Operational info -> - (the role moves) = 1641
00:10:07.321135 event node/Cluster2 [group/SQL Server (SQLCLUSTER)]: Operational info -> - (bringing the role online) = 1200
00:10:07.321135 state resource/Cluster Disk 2: Failed -> Offline (moved-away)
00:10:07.321135 state group/SQL Server (SQLCLUSTER): Failed -> Offline (resources)
00:10:07.321135 state resource/SQL IP Address 1: Offline -> OnlinePending (bring-online)
00:10:07.321135 state group/SQL Server (SQLCLUSTER): Offline -> Pending (resources)
00:10:07.321135 state resource/Cluster Disk 2: Offline -> OnlinePending (bring-online)
00:10:08.781679 state resource/SQL IP Address 1: OnlinePending -> Online (call-done)
00:10:08.781679 work resource/SQL IP Address 1 [node/Cluster2]: not working -> working (started)
00:10:08.781679 state resource/SQL Network Name (SQL2016Cluster): Offline -> OnlinePending (bring-online)
00:10:10.250100 state resource/Cluster Disk 2: OnlinePending -> Failed (call-done)
00:10:10.250100 detect resource/Cluster Disk 2 [node/Cluster2]: (call) = 610250100
00:10:10.250100 event node/Cluster2 [resource/Cluster Disk 2]: System error -> - (the disk was not found) = 1034
00:10:10.250100 event node/Cluster2 [resource/Cluster Disk 2]: System error -> - (a resource of a role failed) = 1069
00:10:10.250100 count resource/Cluster Disk 2: 1 -> allowed (RestartThreshold) = 1
00:10:10.250100 wait resource/Cluster Disk 2: (RestartDelay) = 610750100
00:10:10.250100 state group/SQL Server (SQLCLUSTER): Pending -> Failed (resources)
00:10:10.750100 state resource/Cluster Disk 2: Failed -> OnlinePending (restart)
00:10:10.750100 state group/SQL Server (SQLCLUSTER): Failed -> Pending (resources)
00:10:11.079316 state resource/SQL Network Name (SQL2016Cluster): OnlinePending -> Online (call-done)
00:10:11.079316 work resource/SQL Network Name (SQL2016Cluster) [node/Cluster2]: not working -> working (started)
00:10:14.739720 state resource/Cluster Disk 2: OnlinePending -> Failed (call-done)
00:10:14.739720 detect resource/Cluster Disk 2 [node/Cluster2]: (call) = 614739720
00:10:14.739720 event node/Cluster2 [resource/Cluster Disk 2]: System error -> - (the disk was not found) = 1034
00:10:14.739720 event node/Cluster2 [resource/Cluster Disk 2]: System error -> - (a resource of a role failed) = 1069
00:10:14.739720 count resource/Cluster Disk 2: 1 -> refused (RestartThreshold) = 1
00:10:14.739720 state group/SQL Server (SQLCLUSTER): Pending -> Failed (resources)
00:10:14.739720 count group/SQL Server (SQLCLUSTER): 1 -> refused (FailoverThreshold) = 1
00:10:14.739720 event node/Cluster2 [group/SQL Server (SQLCLUSTER)]: System error -> - (the role used up its failover threshold and is left failed) = 1254
00:10:14.739720 event node/Cluster2 [group/SQL Server (SQLCLUSTER)]: System error -> - (the role could not be brought completely online or offline) = 1205
00:10:14.739720 wait resource/Cluster Disk 2: (RetryPeriodOnFailure) = 4214739720
00:40:00.000000 action action/repair [disk/Data]: (RepairDisk)
00:40:00.000000 repair disk/Data: (RepairDisk)
00:42:00.000000 action action/start [group/SQL Server (SQLCLUSTER)]: (Start-ClusterGroup)
00:42:00.000000 event node/Cluster2 [group/SQL Server (SQLCLUSTER)]: Operational info -> - (bringing the role online) = 1200
00:42:00.000000 state resource/Cluster Disk 2: Failed -> OnlinePending (bring-online)
00:42:00.000000 reserve disk/Data: node/Cluster1 -> node/Cluster2 (preempt)
00:42:00.000000 state group/SQL Server (SQLCLUSTER): Failed -> Pending (resources)
00:42:02.058531 state resource/Cluster Disk 2: OnlinePending -> Online (call-done)
00:42:02.058531 work resource/Cluster Disk 2 [node/Cluster2]: not working -> working (started)
00:42:02.058531 state group/SQL Server (SQLCLUSTER): Pending -> PartialOnline (resources)
00:42:02.058531 state resource/SQL Server: Offline -> OnlinePending (bring-online)
00:42:02.058531 state group/SQL Server (SQLCLUSTER): PartialOnline -> Pending (resources)
00:42:22.027202 state resource/SQL Server: OnlinePending -> Online (call-done)
00:42:22.027202 work resource/SQL Server [node/Cluster2]: not working -> working (started)
00:42:22.027202 state group/SQL Server (SQLCLUSTER): Pending -> PartialOnline (resources)
00:42:22.027202 state resource/SQL Server Agent: Offline -> OnlinePending (bring-online)
00:42:22.027202 state group/SQL Server (SQLCLUSTER): PartialOnline -> Pending (resources)
00:42:22.027202 state database/Surveillance: OFFLINE -> RECOVERING (instance-started)
00:42:22.027202 wait database/Surveillance: (analysis) = 2543114410
00:42:22.027202 state database/Surveillance_IDP: OFFLINE -> RECOVERING (instance-started)
00:42:22.027202 wait database/Surveillance_IDP: (analysis) = 2544340590
00:42:22.027202 state database/SurveillanceLogServerV2: OFFLINE -> RECOVERING (instance-started)
00:42:22.027202 wait database/SurveillanceLogServerV2: (analysis) = 2543310961
00:42:23.114410 wait database/Surveillance: 1057 -> - (redo) = 2543135550
00:42:23.135550 state database/Surveillance: RECOVERING -> ONLINE (redone)
00:42:23.135550 wait database/Surveillance: (undo) = 2549212161
00:42:23.310961 wait database/SurveillanceLogServerV2: 11205 -> - (redo) = 2543535061
00:42:23.535061 state database/SurveillanceLogServerV2: RECOVERING -> ONLINE (redone)
00:42:23.535061 wait database/SurveillanceLogServerV2: (undo) = 2550742582
00:42:24.340590 wait database/Surveillance_IDP: 18875 -> - (redo) = 2544718090
00:42:24.718090 state database/Surveillance_IDP: RECOVERING -> ONLINE (redone)
00:42:24.718090 wait database/Surveillance_IDP: (undo) = 2552226293
00:42:25.316748 state resource/SQL Server Agent: OnlinePending -> Online (call-done)
00:42:25.316748 work resource/SQL Server Agent [node/Cluster2]: not working -> working (started)
00:42:25.316748 state group/SQL Server (SQLCLUSTER): Pending -> Online (resources)
00:42:25.316748 event node/Cluster2 [group/SQL Server (SQLCLUSTER)]: Operational info -> - (the role is online) = 1201
00:42:40.915929 state component/Identity Provider on Cluster2: Waiting -> Running (reconnected)
00:42:45.764848 state component/Management Server on Cluster1: Waiting -> Running (reconnected)
00:42:45.764848 work client/Log in [node/Cluster1]: not working -> not working (the Identity Provider does not work)
00:42:45.764848 work client/Log in by external provider [node/Cluster1]: not working -> not working (the Identity Provider does not work)
00:42:45.764848 work client/Configuration [node/Cluster1]: not working -> not working (the Identity Provider does not work)
00:42:45.764848 work client/Reports [node/Cluster1]: not working -> not working (the service does not work)
00:42:45.764848 work client/API [node/Cluster1]: not working -> not working (the service does not work)
00:42:47.254149 state component/Identity Provider on Cluster1: Waiting -> Running (reconnected)
00:42:47.254149 work client/Log in [node/Cluster1]: not working -> working (all is there)
00:42:47.254149 work client/Log in by external provider [node/Cluster1]: not working -> working (all is there)
00:42:47.254149 work client/Configuration [node/Cluster1]: not working -> working (all is there)
00:42:50.923086 state component/Smart Client OPS1 on OPS1: Waiting -> Running (reconnected)
00:42:51.968917 state component/Data Collector on Cluster1: Waiting -> Running (reconnected)
00:42:51.968917 work client/System monitor [node/Cluster1]: not working -> working (all is there)
00:42:52.527537 state component/Report Server on Cluster1: Waiting -> Running (reconnected)
00:42:52.527537 work client/Reports [node/Cluster1]: not working -> working (all is there)
00:42:54.700264 state component/API Gateway on Cluster2: Waiting -> Running (reconnected)
00:42:58.629827 state component/API Gateway on Cluster1: Waiting -> Running (reconnected)
00:42:58.629827 work client/API [node/Cluster1]: not working -> working (all is there)
00:43:01.117600 state component/Log Server on Cluster1: Waiting -> Running (reconnected)
00:43:01.117600 work client/Logging [node/Cluster1]: not working -> working (all is there)
00:43:04.851183 state component/Management Client ADM1 on ADM1: Waiting -> Running (reconnected)
00:43:06.281083 state component/Recording Server REC1 on REC1: Waiting -> Running (reconnected)
00:43:10.421136 state component/Failover Recording Server FOREC1 on FOREC1: Waiting -> Running (reconnected)
00:43:13.951668 state component/Report Server on Cluster2: Waiting -> Running (reconnected)
00:43:19.311287 state component/Recording Server REC2 on REC2: Waiting -> Running (reconnected)
00:43:22.360159 state component/Event Server on Cluster1: Waiting -> Running (reconnected)
00:43:22.360159 work client/Events and alarms [node/Cluster1]: not working -> working (all is there)
00:43:30.465681 state component/Mobile Server MOB1 on MOB1: Waiting -> Running (reconnected)
00:43:30.465681 work client/Mobile and web [computer/MOB1]: not working -> working (all is there)
