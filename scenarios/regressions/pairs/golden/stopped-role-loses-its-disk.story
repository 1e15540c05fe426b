# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/fault1 [group/SQL Server (SQLCLUSTER)]: (Stop-ClusterGroup)
00:10:00.000000 event node/Cluster1 [group/SQL Server (SQLCLUSTER)]: Operational info -> - (bringing the role offline) = 1203
00:10:00.000000 state resource/SQL Server Agent: Online -> OfflinePending (take-offline)
00:10:00.000000 work resource/SQL Server Agent [node/Cluster1]: working -> not working (stopped)
00:10:00.000000 state group/SQL Server (SQLCLUSTER): Online -> Pending (resources)
00:10:05.176519 state resource/SQL Server Agent: OfflinePending -> Offline (call-done)
00:10:05.176519 state group/SQL Server (SQLCLUSTER): Pending -> PartialOnline (resources)
00:10:05.176519 state resource/SQL Server: Online -> OfflinePending (take-offline)
00:10:05.176519 work resource/SQL Server [node/Cluster1]: working -> not working (stopped)
00:10:05.176519 state group/SQL Server (SQLCLUSTER): PartialOnline -> Pending (resources)
00:10:05.176519 state database/Surveillance: ONLINE -> OFFLINE (instance-ended)
00:10:05.176519 state database/Surveillance_IDP: ONLINE -> OFFLINE (instance-ended)
00:10:05.176519 state database/SurveillanceLogServerV2: ONLINE -> OFFLINE (instance-ended)
00:10:05.176519 state component/Management Server on Cluster1: Running -> Waiting (need-lost)
00:10:05.176519 work client/Log in: working -> not working (no Management Server that works answers at its address)
00:10:05.176519 work client/Log in by external provider: working -> not working (no Management Server that works answers at its address)
00:10:05.176519 work client/Configuration: working -> not working (no Management Server that works answers at its address)
00:10:05.176519 work client/Reports: working -> not working (no Management Server works)
00:10:05.176519 work client/API: working -> not working (no Management Server works)
00:10:05.176519 state component/Event Server on Cluster1: Running -> Waiting (need-lost)
00:10:05.176519 work client/Events and alarms: working -> not working (the service does not work)
00:10:05.176519 state component/Log Server on Cluster1: Running -> Waiting (need-lost)
00:10:05.176519 work client/Logging: working -> not working (the service does not work)
00:10:05.176519 state component/Identity Provider on Cluster1: Running -> Waiting (need-lost)
00:10:05.176519 state component/Identity Provider on Cluster2: Running -> Waiting (need-lost)
00:10:05.176519 state component/Report Server on Cluster1: Running -> Waiting (need-lost)
00:10:05.176519 state component/Report Server on Cluster2: Running -> Waiting (need-lost)
00:10:05.176519 state component/Data Collector on Cluster1: Running -> Waiting (need-lost)
00:10:05.176519 work client/System monitor: working -> not working (the service does not work)
00:10:05.176519 state component/API Gateway on Cluster1: Running -> Waiting (need-lost)
00:10:05.176519 state component/API Gateway on Cluster2: Running -> Waiting (need-lost)
00:10:05.176519 state component/Recording Server REC1 on REC1: Running -> Waiting (need-lost)
00:10:05.176519 state component/Recording Server REC2 on REC2: Running -> Waiting (need-lost)
00:10:05.176519 state component/Failover Recording Server FOREC1 on FOREC1: Running -> Waiting (need-lost)
00:10:05.176519 state component/Mobile Server MOB1 on MOB1: Running -> Waiting (need-lost)
00:10:05.176519 work client/Mobile and web: working -> not working (the service does not work)
00:10:05.176519 state component/Smart Client OPS1 on OPS1: Running -> Waiting (need-lost)
00:10:05.176519 state component/Management Client ADM1 on ADM1: Running -> Waiting (need-lost)
00:10:08.905844 state resource/SQL Server: OfflinePending -> Offline (call-done)
00:10:08.905844 state group/SQL Server (SQLCLUSTER): Pending -> PartialOnline (resources)
00:10:08.905844 state resource/SQL Network Name (SQL2016Cluster): Online -> OfflinePending (take-offline)
00:10:08.905844 work resource/SQL Network Name (SQL2016Cluster) [node/Cluster1]: working -> not working (stopped)
00:10:08.905844 state group/SQL Server (SQLCLUSTER): PartialOnline -> Pending (resources)
00:10:08.905844 state resource/Cluster Disk 2: Online -> OfflinePending (take-offline)
00:10:08.905844 work resource/Cluster Disk 2 [node/Cluster1]: working -> not working (stopped)
00:10:09.205844 state resource/SQL Network Name (SQL2016Cluster): OfflinePending -> Offline (call-done)
00:10:09.205844 state resource/SQL IP Address 1: Online -> OfflinePending (take-offline)
00:10:09.205844 work resource/SQL IP Address 1 [node/Cluster1]: working -> not working (stopped)
00:10:09.405844 state resource/SQL IP Address 1: OfflinePending -> Offline (call-done)
00:10:10.294725 state resource/Cluster Disk 2: OfflinePending -> Offline (call-done)
00:10:10.294725 reserve disk/Data: node/Cluster1 -> - (release)
00:10:10.294725 state group/SQL Server (SQLCLUSTER): Pending -> Offline (resources)
00:10:10.294725 event node/Cluster1 [group/SQL Server (SQLCLUSTER)]: Operational info -> - (the role is offline) = 1204
00:10:12.000000 action action/fault2 [interface/Cluster1 - iSCSI]: (PullCable)
00:10:12.000000 fault interface/Cluster1 - iSCSI: (PullCable)
00:10:12.000000 state interface/Cluster1 - iSCSI: Up -> Failed (interface)
00:10:12.000000 event node/Cluster1 [interface/Cluster1 - iSCSI]: System error -> - (the interface failed) = 1127
00:10:12.000000 state network/iSCSI: Up -> Partitioned (network)
00:10:12.000000 event node/Cluster1 [network/iSCSI]: System error -> - (some nodes cannot communicate over this network) = 1129
00:10:27.000000 work resource/Cluster Disk 1 [node/Cluster1]: working -> not working (path)
00:11:13.440558 detect resource/Cluster Disk 1 [node/Cluster1]: (LooksAlive) = 668440558
00:11:13.440558 state resource/Cluster Disk 1: Online -> Failed (failure)
00:11:13.440558 event node/Cluster1 [resource/Cluster Disk 1]: System error -> - (a resource of a role failed) = 1069
00:11:13.440558 event node/Cluster1 [resource/Cluster Disk 1]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:11:13.440558 count resource/Cluster Disk 1: 1 -> allowed (RestartThreshold) = 1
00:11:13.440558 wait resource/Cluster Disk 1: (RestartDelay) = 673940558
00:11:13.440558 state group/Cluster Group: Online -> Failed (resources)
00:11:13.940558 state resource/Cluster Disk 1: Failed -> OnlinePending (restart)
00:11:13.940558 state group/Cluster Group: Failed -> Pending (resources)
00:11:17.943036 state resource/Cluster Disk 1: OnlinePending -> Failed (call-done)
00:11:17.943036 detect resource/Cluster Disk 1 [node/Cluster1]: (call) = 677943036
00:11:17.943036 event node/Cluster1 [resource/Cluster Disk 1]: System error -> - (the disk was not found) = 1034
00:11:17.943036 event node/Cluster1 [resource/Cluster Disk 1]: System error -> - (a resource of a role failed) = 1069
00:11:17.943036 event node/Cluster1 [resource/Cluster Disk 1]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:11:17.943036 count resource/Cluster Disk 1: 1 -> refused (RestartThreshold) = 1
00:11:17.943036 state group/Cluster Group: Pending -> Failed (resources)
00:11:17.943036 count group/Cluster Group: 1 -> allowed (FailoverThreshold) = 1
00:11:17.943036 event node/Cluster1 [group/Cluster Group]: Operational info -> - (failover of the role) = 1153
00:11:17.943036 state resource/Cluster Name: Online -> OfflinePending (take-offline)
00:11:17.943036 work resource/Cluster Name [node/Cluster1]: working -> not working (stopped)
00:11:18.243036 state resource/Cluster Name: OfflinePending -> Offline (call-done)
00:11:18.243036 state resource/Cluster IP Address: Online -> OfflinePending (take-offline)
00:11:18.243036 work resource/Cluster IP Address [node/Cluster1]: working -> not working (stopped)
00:11:18.443036 state resource/Cluster IP Address: OfflinePending -> Offline (call-done)
00:11:18.443036 owner group/Cluster Group: node/Cluster1 -> node/Cluster2 (Failover) = 1
00:11:18.443036 event node/Cluster2 [group/Cluster Group]: Operational info -> - (the role moves) = 1641
00:11:18.443036 event node/Cluster2 [group/Cluster Group]: Operational info -> - (bringing the role online) = 1200
00:11:18.443036 state resource/Cluster Disk 1: Failed -> Offline (moved-away)
00:11:18.443036 state group/Cluster Group: Failed -> Offline (resources)
00:11:18.443036 state resource/Cluster IP Address: Offline -> OnlinePending (bring-online)
00:11:18.443036 state group/Cluster Group: Offline -> Pending (resources)
00:11:18.443036 state resource/Cluster Disk 1: Offline -> OnlinePending (bring-online)
00:11:18.443036 reserve disk/Quorum: node/Cluster1 -> node/Cluster2 (preempt)
00:11:20.097794 state resource/Cluster IP Address: OnlinePending -> Online (call-done)
00:11:20.097794 work resource/Cluster IP Address [node/Cluster2]: not working -> working (started)
00:11:20.097794 state resource/Cluster Name: Offline -> OnlinePending (bring-online)
00:11:20.568489 state resource/Cluster Disk 1: OnlinePending -> Online (call-done)
00:11:20.568489 work resource/Cluster Disk 1 [node/Cluster2]: not working -> working (started)
00:11:22.121516 state resource/Cluster Name: OnlinePending -> Online (call-done)
00:11:22.121516 work resource/Cluster Name [node/Cluster2]: not working -> working (started)
00:11:22.121516 state group/Cluster Group: Pending -> Online (resources)
00:11:22.121516 event node/Cluster2 [group/Cluster Group]: Operational info -> - (the role is online) = 1201
