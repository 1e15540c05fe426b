# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/pull [interface/Cluster1 - iSCSI]: (PullCable)
00:10:00.000000 fault interface/Cluster1 - iSCSI: (PullCable)
00:10:00.000000 state interface/Cluster1 - iSCSI: Up -> Failed (interface)
00:10:00.000000 event node/Cluster1 [interface/Cluster1 - iSCSI]: System error -> - (the interface failed) = 1127
00:10:00.000000 state network/iSCSI: Up -> Partitioned (network)
00:10:00.000000 event node/Cluster1 [network/iSCSI]: System error -> - (some nodes cannot communicate over this network) = 1129
00:10:15.000000 work resource/Cluster Disk 1 [node/Cluster1]: working -> not working (path)
00:10:15.000000 work resource/Cluster Disk 2 [node/Cluster1]: working -> not working (path)
00:10:15.000000 work resource/SQL Server [node/Cluster1]: working -> not working (provider)
00:10:15.000000 work resource/SQL Server Agent [node/Cluster1]: working -> not working (provider)
00:15:07.583252 detect resource/Cluster Disk 1 [node/Cluster1]: (deadlock) = 607583252
00:15:07.583252 event node/Cluster1 [resource/Cluster Disk 1]: System error -> - (the resource exceeded its time-out; its RHS process is ended) = 1230
00:15:07.583252 event node/Cluster1 [resource/Cluster Disk 1]: System critical -> - (an RHS process ended and will be restarted) = 1146
00:15:07.583252 state resource/Cluster IP Address: Online -> Failed (monitor-died)
00:15:07.583252 event node/Cluster1 [resource/Cluster IP Address]: System error -> - (a resource of a role failed) = 1069
00:15:07.583252 work resource/Cluster IP Address [node/Cluster1]: working -> not working (terminated)
00:15:07.583252 count resource/Cluster IP Address: 1 -> allowed (RestartThreshold) = 1
00:15:07.583252 wait resource/Cluster IP Address: (RestartDelay) = 908083252
00:15:07.583252 state group/Cluster Group: Online -> Failed (resources)
00:15:07.583252 state resource/Cluster Name: Online -> Failed (monitor-died)
00:15:07.583252 event node/Cluster1 [resource/Cluster Name]: System error -> - (a resource of a role failed) = 1069
00:15:07.583252 work resource/Cluster Name [node/Cluster1]: working -> not working (terminated)
00:15:07.583252 count resource/Cluster Name: 1 -> allowed (RestartThreshold) = 1
00:15:07.583252 wait resource/Cluster Name: (RestartDelay) = 908083252
00:15:07.583252 state resource/Cluster Disk 1: Online -> Failed (monitor-died)
00:15:07.583252 event node/Cluster1 [resource/Cluster Disk 1]: System error -> - (a resource of a role failed) = 1069
00:15:07.583252 event node/Cluster1 [resource/Cluster Disk 1]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:15:07.583252 count resource/Cluster Disk 1: 1 -> allowed (RestartThreshold) = 1
00:15:07.583252 wait resource/Cluster Disk 1: (RestartDelay) = 908083252
00:15:07.583252 state resource/Cluster Disk 2: Online -> Failed (monitor-died)
00:15:07.583252 event node/Cluster1 [resource/Cluster Disk 2]: System error -> - (a resource of a role failed) = 1069
00:15:07.583252 count resource/Cluster Disk 2: 1 -> allowed (RestartThreshold) = 1
00:15:07.583252 wait resource/Cluster Disk 2: (RestartDelay) = 908083252
00:15:07.583252 state group/SQL Server (SQLCLUSTER): Online -> Failed (resources)
00:15:07.583252 state resource/SQL Server: Online -> Offline (provider-lost)
00:15:07.583252 state resource/SQL Server Agent: Online -> Offline (provider-lost)
00:15:08.083252 state resource/Cluster IP Address: Failed -> OnlinePending (restart)
00:15:08.083252 state resource/Cluster Name: Failed -> Offline (restart)
00:15:08.083252 state resource/Cluster Disk 1: Failed -> OnlinePending (restart)
00:15:08.083252 state group/Cluster Group: Failed -> Pending (resources)
00:15:08.083252 state resource/Cluster Disk 2: Failed -> OnlinePending (restart)
00:15:08.083252 state group/SQL Server (SQLCLUSTER): Failed -> Pending (resources)
00:15:09.738010 state resource/Cluster IP Address: OnlinePending -> Online (call-done)
00:15:09.738010 work resource/Cluster IP Address [node/Cluster1]: not working -> working (started)
00:15:09.738010 state resource/Cluster Name: Offline -> OnlinePending (bring-online)
00:15:11.113587 state resource/Cluster Disk 2: OnlinePending -> Failed (call-done)
00:15:11.113587 detect resource/Cluster Disk 2 [node/Cluster1]: (call) = 911113587
00:15:11.113587 event node/Cluster1 [resource/Cluster Disk 2]: System error -> - (the disk was not found) = 1034
00:15:11.113587 event node/Cluster1 [resource/Cluster Disk 2]: System error -> - (a resource of a role failed) = 1069
00:15:11.113587 count resource/Cluster Disk 2: 1 -> refused (RestartThreshold) = 1
00:15:11.113587 state group/SQL Server (SQLCLUSTER): Pending -> Failed (resources)
00:15:11.113587 count group/SQL Server (SQLCLUSTER): 1 -> allowed (FailoverThreshold) = 1
00:15:11.113587 event node/Cluster1 [group/SQL Server (SQLCLUSTER)]: Operational info -> - (failover of the role) = 1153
00:15:11.113587 state resource/SQL Network Name (SQL2016Cluster): Online -> OfflinePending (take-offline)
00:15:11.113587 work resource/SQL Network Name (SQL2016Cluster) [node/Cluster1]: working -> not working (stopped)
00:15:11.413587 state resource/SQL Network Name (SQL2016Cluster): OfflinePending -> Offline (call-done)
00:15:11.413587 state resource/SQL IP Address 1: Online -> OfflinePending (take-offline)
00:15:11.413587 work resource/SQL IP Address 1 [node/Cluster1]: working -> not working (stopped)
00:15:11.613587 state resource/SQL IP Address 1: OfflinePending -> Offline (call-done)
00:15:11.613587 owner group/SQL Server (SQLCLUSTER): node/Cluster1 -> node/Cluster2 (Failover) = 1
00:15:11.613587 event node/Cluster2 [group/SQL Server (SQLCLUSTER)]: Operational info -> - (the role moves) = 1641
00:15:11.613587 event node/Cluster2 [group/SQL Server (SQLCLUSTER)]: Operational info -> - (bringing the role online) = 1200
00:15:11.613587 state resource/Cluster Disk 2: Failed -> Offline (moved-away)
00:15:11.613587 state group/SQL Server (SQLCLUSTER): Failed -> Offline (resources)
00:15:11.613587 state resource/SQL IP Address 1: Offline -> OnlinePending (bring-online)
00:15:11.613587 state group/SQL Server (SQLCLUSTER): Offline -> Pending (resources)
00:15:11.613587 state resource/Cluster Disk 2: Offline -> OnlinePending (bring-online)
00:15:11.613587 reserve disk/Data: node/Cluster1 -> node/Cluster2 (preempt)
00:15:11.761732 state resource/Cluster Name: OnlinePending -> Online (call-done)
00:15:11.761732 work resource/Cluster Name [node/Cluster1]: not working -> working (started)
00:15:12.085730 state resource/Cluster Disk 1: OnlinePending -> Failed (call-done)
00:15:12.085730 detect resource/Cluster Disk 1 [node/Cluster1]: (call) = 912085730
00:15:12.085730 event node/Cluster1 [resource/Cluster Disk 1]: System error -> - (the disk was not found) = 1034
00:15:12.085730 event node/Cluster1 [resource/Cluster Disk 1]: System error -> - (a resource of a role failed) = 1069
00:15:12.085730 event node/Cluster1 [resource/Cluster Disk 1]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:15:12.085730 count resource/Cluster Disk 1: 1 -> refused (RestartThreshold) = 1
00:15:12.085730 state group/Cluster Group: Pending -> Failed (resources)
00:15:12.085730 count group/Cluster Group: 1 -> allowed (FailoverThreshold) = 1
00:15:12.085730 event node/Cluster1 [group/Cluster Group]: Operational info -> - (failover of the role) = 1153
00:15:12.085730 state resource/Cluster Name: Online -> OfflinePending (take-offline)
00:15:12.085730 work resource/Cluster Name [node/Cluster1]: working -> not working (stopped)
00:15:12.385730 state resource/Cluster Name: OfflinePending -> Offline (call-done)
00:15:12.385730 state resource/Cluster IP Address: Online -> OfflinePending (take-offline)
00:15:12.385730 work resource/Cluster IP Address [node/Cluster1]: working -> not working (stopped)
00:15:12.585730 state resource/Cluster IP Address: OfflinePending -> Offline (call-done)
00:15:12.585730 owner group/Cluster Group: node/Cluster1 -> node/Cluster2 (Failover) = 1
00:15:12.585730 event node/Cluster2 [group/Cluster Group]: Operational info -> - (the role moves) = 1641
00:15:12.585730 event node/Cluster2 [group/Cluster Group]: Operational info -> - (bringing the role online) = 1200
00:15:12.585730 state resource/Cluster Disk 1: Failed -> Offline (moved-away)
00:15:12.585730 state group/Cluster Group: Failed -> Offline (resources)
00:15:12.585730 state resource/Cluster IP Address: Offline -> OnlinePending (bring-online)
00:15:12.585730 state group/Cluster Group: Offline -> Pending (resources)
00:15:12.585730 state resource/Cluster Disk 1: Offline -> OnlinePending (bring-online)
00:15:12.585730 reserve disk/Quorum: node/Cluster1 -> node/Cluster2 (preempt)
00:15:13.074131 state resource/SQL IP Address 1: OnlinePending -> Online (call-done)
00:15:13.074131 work resource/SQL IP Address 1 [node/Cluster2]: not working -> working (started)
00:15:13.074131 state resource/SQL Network Name (SQL2016Cluster): Offline -> OnlinePending (bring-online)
00:15:13.855898 state resource/Cluster IP Address: OnlinePending -> Online (call-done)
00:15:13.855898 work resource/Cluster IP Address [node/Cluster2]: not working -> working (started)
00:15:13.855898 state resource/Cluster Name: Offline -> OnlinePending (bring-online)
00:15:14.542552 state resource/Cluster Disk 2: OnlinePending -> Online (call-done)
00:15:14.542552 work resource/Cluster Disk 2 [node/Cluster2]: not working -> working (started)
00:15:14.711183 state resource/Cluster Disk 1: OnlinePending -> Online (call-done)
00:15:14.711183 work resource/Cluster Disk 1 [node/Cluster2]: not working -> working (started)
00:15:15.371768 state resource/SQL Network Name (SQL2016Cluster): OnlinePending -> Online (call-done)
00:15:15.371768 work resource/SQL Network Name (SQL2016Cluster) [node/Cluster2]: not working -> working (started)
00:15:15.371768 state group/SQL Server (SQLCLUSTER): Pending -> PartialOnline (resources)
00:15:15.371768 state resource/SQL Server: Offline -> OnlinePending (bring-online)
00:15:15.371768 state group/SQL Server (SQLCLUSTER): PartialOnline -> Pending (resources)
00:15:18.073112 state resource/Cluster Name: OnlinePending -> Online (call-done)
00:15:18.073112 work resource/Cluster Name [node/Cluster2]: not working -> working (started)
00:15:18.073112 state group/Cluster Group: Pending -> Online (resources)
00:15:18.073112 event node/Cluster2 [group/Cluster Group]: Operational info -> - (the role is online) = 1201
00:15:35.340439 state resource/SQL Server: OnlinePending -> Online (call-done)
00:15:35.340439 work resource/SQL Server [node/Cluster2]: not working -> working (started)
00:15:35.340439 state group/SQL Server (SQLCLUSTER): Pending -> PartialOnline (resources)
00:15:35.340439 state resource/SQL Server Agent: Offline -> OnlinePending (bring-online)
00:15:35.340439 state group/SQL Server (SQLCLUSTER): PartialOnline -> Pending (resources)
00:15:38.629985 state resource/SQL Server Agent: OnlinePending -> Online (call-done)
00:15:38.629985 work resource/SQL Server Agent [node/Cluster2]: not working -> working (started)
00:15:38.629985 state group/SQL Server (SQLCLUSTER): Pending -> Online (resources)
00:15:38.629985 event node/Cluster2 [group/SQL Server (SQLCLUSTER)]: Operational info -> - (the role is online) = 1201
