# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/controller [controller/A]: (FailController)
00:10:00.000000 fault controller/A: (FailController)
00:12:00.000000 action action/cable [interface/Cluster1 - iSCSI 2]: (PullCable)
00:12:00.000000 fault interface/Cluster1 - iSCSI 2: (PullCable)
00:12:00.000000 state interface/Cluster1 - iSCSI 2: Up -> Failed (interface)
00:12:00.000000 event node/Cluster1 [interface/Cluster1 - iSCSI 2]: System error -> - (the interface failed) = 1127
00:12:00.000000 state network/iSCSI 2: Up -> Partitioned (network)
00:12:00.000000 event node/Cluster1 [network/iSCSI 2]: System error -> - (some nodes cannot communicate over this network) = 1129
00:12:15.000000 work resource/Cluster Disk 1 [node/Cluster1]: working -> not working (path)
00:12:15.000000 work resource/Cluster Disk 2 [node/Cluster1]: working -> not working (path)
00:12:15.000000 work resource/SQL Server [node/Cluster1]: working -> not working (provider)
00:12:15.000000 work resource/SQL Server Agent [node/Cluster1]: working -> not working (provider)
00:12:38.290800 detect resource/Cluster Disk 2 [node/Cluster1]: (LooksAlive) = 753290800
00:12:38.290800 state resource/Cluster Disk 2: Online -> Failed (failure)
00:12:38.290800 event node/Cluster1 [resource/Cluster Disk 2]: System error -> - (a resource of a role failed) = 1069
00:12:38.290800 count resource/Cluster Disk 2: 1 -> allowed (RestartThreshold) = 1
00:12:38.290800 wait resource/Cluster Disk 2: (RestartDelay) = 758790800
00:12:38.290800 state group/SQL Server (SQLCLUSTER): Online -> Failed (resources)
00:12:38.290800 state resource/SQL Server: Online -> Offline (provider-lost)
00:12:38.290800 state resource/SQL Server Agent: Online -> Offline (provider-lost)
00:12:38.440558 detect resource/Cluster Disk 1 [node/Cluster1]: (LooksAlive) = 753440558
00:12:38.440558 state resource/Cluster Disk 1: Online -> Failed (failure)
00:12:38.440558 event node/Cluster1 [resource/Cluster Disk 1]: System error -> - (a resource of a role failed) = 1069
00:12:38.440558 event node/Cluster1 [resource/Cluster Disk 1]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:12:38.440558 count resource/Cluster Disk 1: 1 -> allowed (RestartThreshold) = 1
00:12:38.440558 wait resource/Cluster Disk 1: (RestartDelay) = 758940558
00:12:38.440558 state group/Cluster Group: Online -> Failed (resources)
00:12:38.790800 state resource/Cluster Disk 2: Failed -> OnlinePending (restart)
00:12:38.790800 state group/SQL Server (SQLCLUSTER): Failed -> Pending (resources)
00:12:38.940558 state resource/Cluster Disk 1: Failed -> OnlinePending (restart)
00:12:38.940558 state group/Cluster Group: Failed -> Pending (resources)
00:12:41.821135 state resource/Cluster Disk 2: OnlinePending -> Failed (call-done)
00:12:41.821135 detect resource/Cluster Disk 2 [node/Cluster1]: (call) = 761821135
00:12:41.821135 event node/Cluster1 [resource/Cluster Disk 2]: System error -> - (the disk was not found) = 1034
00:12:41.821135 event node/Cluster1 [resource/Cluster Disk 2]: System error -> - (a resource of a role failed) = 1069
00:12:41.821135 count resource/Cluster Disk 2: 1 -> refused (RestartThreshold) = 1
00:12:41.821135 state group/SQL Server (SQLCLUSTER): Pending -> Failed (resources)
00:12:41.821135 count group/SQL Server (SQLCLUSTER): 1 -> allowed (FailoverThreshold) = 1
00:12:41.821135 event node/Cluster1 [group/SQL Server (SQLCLUSTER)]: Operational info -> - (failover of the role) = 1153
00:12:41.821135 state resource/SQL Network Name (SQL2016Cluster): Online -> OfflinePending (take-offline)
00:12:41.821135 work resource/SQL Network Name (SQL2016Cluster) [node/Cluster1]: working -> not working (stopped)
00:12:42.121135 state resource/SQL Network Name (SQL2016Cluster): OfflinePending -> Offline (call-done)
00:12:42.121135 state resource/SQL IP Address 1: Online -> OfflinePending (take-offline)
00:12:42.121135 work resource/SQL IP Address 1 [node/Cluster1]: working -> not working (stopped)
00:12:42.321135 state resource/SQL IP Address 1: OfflinePending -> Offline (call-done)
00:12:42.321135 owner group/SQL Server (SQLCLUSTER): node/Cluster1 -> node/Cluster2 (Failover) = 1
00:12:42.321135 event node/Cluster2 [group/SQL Server (SQLCLUSTER)]: Operational info -> - (the role moves) = 1641
00:12:42.321135 event node/Cluster2 [group/SQL Server (SQLCLUSTER)]: Operational info -> - (bringing the role online) = 1200
00:12:42.321135 state resource/Cluster Disk 2: Failed -> Offline (moved-away)
00:12:42.321135 state group/SQL Server (SQLCLUSTER): Failed -> Offline (resources)
00:12:42.321135 state resource/SQL IP Address 1: Offline -> OnlinePending (bring-online)
00:12:42.321135 state group/SQL Server (SQLCLUSTER): Offline -> Pending (resources)
00:12:42.321135 state resource/Cluster Disk 2: Offline -> OnlinePending (bring-online)
00:12:42.321135 reserve disk/Data: node/Cluster1 -> node/Cluster2 (preempt)
00:12:42.943036 state resource/Cluster Disk 1: OnlinePending -> Failed (call-done)
00:12:42.943036 detect resource/Cluster Disk 1 [node/Cluster1]: (call) = 762943036
00:12:42.943036 event node/Cluster1 [resource/Cluster Disk 1]: System error -> - (the disk was not found) = 1034
00:12:42.943036 event node/Cluster1 [resource/Cluster Disk 1]: System error -> - (a resource of a role failed) = 1069
00:12:42.943036 event node/Cluster1 [resource/Cluster Disk 1]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:12:42.943036 count resource/Cluster Disk 1: 1 -> refused (RestartThreshold) = 1
00:12:42.943036 state group/Cluster Group: Pending -> Failed (resources)
00:12:42.943036 count group/Cluster Group: 1 -> allowed (FailoverThreshold) = 1
00:12:42.943036 event node/Cluster1 [group/Cluster Group]: Operational info -> - (failover of the role) = 1153
00:12:42.943036 state resource/Cluster Name: Online -> OfflinePending (take-offline)
00:12:42.943036 work resource/Cluster Name [node/Cluster1]: working -> not working (stopped)
00:12:43.243036 state resource/Cluster Name: OfflinePending -> Offline (call-done)
00:12:43.243036 state resource/Cluster IP Address: Online -> OfflinePending (take-offline)
00:12:43.243036 work resource/Cluster IP Address [node/Cluster1]: working -> not working (stopped)
00:12:43.443036 state resource/Cluster IP Address: OfflinePending -> Offline (call-done)
00:12:43.443036 owner group/Cluster Group: node/Cluster1 -> node/Cluster2 (Failover) = 1
00:12:43.443036 event node/Cluster2 [group/Cluster Group]: Operational info -> - (the role moves) = 1641
00:12:43.443036 event node/Cluster2 [group/Cluster Group]: Operational info -> - (bringing the role online) = 1200
00:12:43.443036 state resource/Cluster Disk 1: Failed -> Offline (moved-away)
00:12:43.443036 state group/Cluster Group: Failed -> Offline (resources)
00:12:43.443036 state resource/Cluster IP Address: Offline -> OnlinePending (bring-online)
00:12:43.443036 state group/Cluster Group: Offline -> Pending (resources)
00:12:43.443036 state resource/Cluster Disk 1: Offline -> OnlinePending (bring-online)
00:12:43.443036 reserve disk/Quorum: node/Cluster1 -> node/Cluster2 (preempt)
00:12:43.781679 state resource/SQL IP Address 1: OnlinePending -> Online (call-done)
00:12:43.781679 work resource/SQL IP Address 1 [node/Cluster2]: not working -> working (started)
00:12:43.781679 state resource/SQL Network Name (SQL2016Cluster): Offline -> OnlinePending (bring-online)
00:12:45.097794 state resource/Cluster IP Address: OnlinePending -> Online (call-done)
00:12:45.097794 work resource/Cluster IP Address [node/Cluster2]: not working -> working (started)
00:12:45.097794 state resource/Cluster Name: Offline -> OnlinePending (bring-online)
00:12:45.250100 state resource/Cluster Disk 2: OnlinePending -> Online (call-done)
00:12:45.250100 work resource/Cluster Disk 2 [node/Cluster2]: not working -> working (started)
00:12:45.568489 state resource/Cluster Disk 1: OnlinePending -> Online (call-done)
00:12:45.568489 work resource/Cluster Disk 1 [node/Cluster2]: not working -> working (started)
00:12:46.079316 state resource/SQL Network Name (SQL2016Cluster): OnlinePending -> Online (call-done)
00:12:46.079316 work resource/SQL Network Name (SQL2016Cluster) [node/Cluster2]: not working -> working (started)
00:12:46.079316 state group/SQL Server (SQLCLUSTER): Pending -> PartialOnline (resources)
00:12:46.079316 state resource/SQL Server: Offline -> OnlinePending (bring-online)
00:12:46.079316 state group/SQL Server (SQLCLUSTER): PartialOnline -> Pending (resources)
00:12:47.121516 state resource/Cluster Name: OnlinePending -> Online (call-done)
00:12:47.121516 work resource/Cluster Name [node/Cluster2]: not working -> working (started)
00:12:47.121516 state group/Cluster Group: Pending -> Online (resources)
00:12:47.121516 event node/Cluster2 [group/Cluster Group]: Operational info -> - (the role is online) = 1201
00:13:06.047987 state resource/SQL Server: OnlinePending -> Online (call-done)
00:13:06.047987 work resource/SQL Server [node/Cluster2]: not working -> working (started)
00:13:06.047987 state group/SQL Server (SQLCLUSTER): Pending -> PartialOnline (resources)
00:13:06.047987 state resource/SQL Server Agent: Offline -> OnlinePending (bring-online)
00:13:06.047987 state group/SQL Server (SQLCLUSTER): PartialOnline -> Pending (resources)
00:13:09.337533 state resource/SQL Server Agent: OnlinePending -> Online (call-done)
00:13:09.337533 work resource/SQL Server Agent [node/Cluster2]: not working -> working (started)
00:13:09.337533 state group/SQL Server (SQLCLUSTER): Pending -> Online (resources)
00:13:09.337533 event node/Cluster2 [group/SQL Server (SQLCLUSTER)]: Operational info -> - (the role is online) = 1201
