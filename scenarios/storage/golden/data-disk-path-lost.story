# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/path [disk/Data]: - -> for Cluster1 (FailPath)
00:10:00.000000 fault disk/Data [node/Cluster1]: (FailPath)
00:10:00.000000 work resource/Cluster Disk 2 [node/Cluster1]: working -> not working (path)
00:10:00.000000 work resource/SQL Server [node/Cluster1]: working -> not working (provider)
00:10:00.000000 work resource/SQL Server Agent [node/Cluster1]: working -> not working (provider)
00:10:03.290800 detect resource/Cluster Disk 2 [node/Cluster1]: (LooksAlive) = 598290800
00:10:03.290800 state resource/Cluster Disk 2: Online -> Failed (failure)
00:10:03.290800 event node/Cluster1 [resource/Cluster Disk 2]: System error -> - (a resource of a role failed) = 1069
00:10:03.290800 count resource/Cluster Disk 2: 1 -> allowed (RestartThreshold) = 1
00:10:03.290800 wait resource/Cluster Disk 2: (RestartDelay) = 603790800
00:10:03.290800 state group/SQL Server (SQLCLUSTER): Online -> Failed (resources)
00:10:03.290800 state resource/SQL Server: Online -> Offline (provider-lost)
00:10:03.290800 state resource/SQL Server Agent: Online -> Offline (provider-lost)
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
00:10:07.321135 reserve disk/Data: node/Cluster1 -> node/Cluster2 (preempt)
00:10:08.781679 state resource/SQL IP Address 1: OnlinePending -> Online (call-done)
00:10:08.781679 work resource/SQL IP Address 1 [node/Cluster2]: not working -> working (started)
00:10:08.781679 state resource/SQL Network Name (SQL2016Cluster): Offline -> OnlinePending (bring-online)
00:10:10.250100 state resource/Cluster Disk 2: OnlinePending -> Online (call-done)
00:10:10.250100 work resource/Cluster Disk 2 [node/Cluster2]: not working -> working (started)
00:10:11.079316 state resource/SQL Network Name (SQL2016Cluster): OnlinePending -> Online (call-done)
00:10:11.079316 work resource/SQL Network Name (SQL2016Cluster) [node/Cluster2]: not working -> working (started)
00:10:11.079316 state group/SQL Server (SQLCLUSTER): Pending -> PartialOnline (resources)
00:10:11.079316 state resource/SQL Server: Offline -> OnlinePending (bring-online)
00:10:11.079316 state group/SQL Server (SQLCLUSTER): PartialOnline -> Pending (resources)
00:10:31.047987 state resource/SQL Server: OnlinePending -> Online (call-done)
00:10:31.047987 work resource/SQL Server [node/Cluster2]: not working -> working (started)
00:10:31.047987 state group/SQL Server (SQLCLUSTER): Pending -> PartialOnline (resources)
00:10:31.047987 state resource/SQL Server Agent: Offline -> OnlinePending (bring-online)
00:10:31.047987 state group/SQL Server (SQLCLUSTER): PartialOnline -> Pending (resources)
00:10:34.337533 state resource/SQL Server Agent: OnlinePending -> Online (call-done)
00:10:34.337533 work resource/SQL Server Agent [node/Cluster2]: not working -> working (started)
00:10:34.337533 state group/SQL Server (SQLCLUSTER): Pending -> Online (resources)
00:10:34.337533 event node/Cluster2 [group/SQL Server (SQLCLUSTER)]: Operational info -> - (the role is online) = 1201
