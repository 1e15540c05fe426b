# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/fail [controller/A]: (FailController)
00:10:00.000000 fault controller/A: (FailController)
00:10:15.000000 work resource/Cluster Disk 1 [node/Cluster1]: working -> not working (path)
00:10:15.000000 work resource/Cluster Disk 2 [node/Cluster1]: working -> not working (path)
00:10:15.000000 work resource/SQL Server [node/Cluster1]: working -> not working (provider)
00:10:15.000000 work resource/SQL Server Agent [node/Cluster1]: working -> not working (provider)
00:11:03.290800 detect resource/Cluster Disk 2 [node/Cluster1]: (LooksAlive) = 658290800
00:11:03.290800 state resource/Cluster Disk 2: Online -> Failed (failure)
00:11:03.290800 event node/Cluster1 [resource/Cluster Disk 2]: System error -> - (a resource of a role failed) = 1069
00:11:03.290800 count resource/Cluster Disk 2: 1 -> allowed (RestartThreshold) = 1
00:11:03.290800 wait resource/Cluster Disk 2: (RestartDelay) = 663790800
00:11:03.290800 state group/SQL Server (SQLCLUSTER): Online -> Failed (resources)
00:11:03.290800 state resource/SQL Server: Online -> Offline (provider-lost)
00:11:03.290800 state resource/SQL Server Agent: Online -> Offline (provider-lost)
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
