# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/fault1 [group/Milestone XProtect Management Server]: (Suspend-Monitoring)
00:10:00.000000 state monitoring/Milestone XProtect Management Server: Active -> Paused (Suspend-Monitoring)
00:10:40.000000 action action/fault2 [network/Public]: (FailNetwork)
00:10:40.000000 fault network/Public: (FailNetwork)
00:10:40.000000 work resource/Cluster IP Address [node/Cluster1]: working -> not working (link)
00:10:40.000000 work resource/Cluster Name [node/Cluster1]: working -> not working (provider)
00:10:40.000000 work resource/SQL IP Address 1 [node/Cluster1]: working -> not working (link)
00:10:40.000000 work resource/SQL Network Name (SQL2016Cluster) [node/Cluster1]: working -> not working (provider)
00:10:40.000000 work resource/SQL Server [node/Cluster1]: working -> not working (provider)
00:10:40.000000 work resource/SQL Server Agent [node/Cluster1]: working -> not working (provider)
00:10:40.000000 work resource/Milestone IP Address [node/Cluster1]: working -> not working (link)
00:10:40.000000 work resource/MILESTONE [node/Cluster1]: working -> not working (provider)
00:10:40.000000 work resource/Milestone XProtect Management Server [node/Cluster1]: working -> not working (provider)
00:10:40.000000 work resource/Milestone XProtect Event Server [node/Cluster1]: working -> not working (provider)
00:10:40.000000 work resource/Milestone XProtect Log Server [node/Cluster1]: working -> not working (provider)
00:10:40.000000 work resource/Milestone XProtect Data Collector Server [node/Cluster1]: working -> not working (provider)
00:10:40.000000 state interface/Cluster1 - Public: Up -> Failed (interface)
00:10:40.000000 event node/Cluster1 [interface/Cluster1 - Public]: System error -> - (the interface failed) = 1127
00:10:40.000000 state interface/Cluster2 - Public: Up -> Failed (interface)
00:10:40.000000 event node/Cluster1 [interface/Cluster2 - Public]: System error -> - (the interface failed) = 1127
00:10:40.000000 state network/Public: Up -> Down (network)
00:10:40.000000 event node/Cluster1 [network/Public]: System error -> - (no node can use this network) = 1130
00:10:40.000000 work client/Log in: working -> not working (no Management Server that works answers at its address)
00:10:40.000000 work client/Log in by external provider: working -> not working (no Management Server that works answers at its address)
00:10:40.000000 work client/Live and playback: working -> not working (a recording server is away)
00:10:40.000000 work client/Events and alarms [node/Cluster1]: working -> not working (its registered address does not lead to it)
00:10:40.000000 work client/Configuration: working -> not working (no Management Server that works answers at its address)
00:10:40.000000 work client/Logging [node/Cluster1]: working -> not working (its registered address does not lead to it)
00:10:40.000000 work client/Reports [node/Cluster1]: working -> not working (its registered address does not lead to it)
00:10:40.000000 work client/API [node/Cluster1]: working -> not working (its registered address does not lead to it)
00:10:40.000000 work client/Recording, Recording Server REC1 [computer/REC1]: working -> not working (the camera network does not reach the recording server)
00:10:40.000000 work client/Recording, Recording Server REC2 [computer/REC2]: working -> not working (the camera network does not reach the recording server)
00:10:40.000000 state component/Management Server on Cluster1: Running -> Waiting (need-lost)
00:10:40.000000 work client/Reports: not working -> not working (no Management Server works)
00:10:40.000000 work client/API: not working -> not working (no Management Server works)
00:10:40.000000 state component/Event Server on Cluster1: Running -> Waiting (need-lost)
00:10:40.000000 work client/Events and alarms: not working -> not working (the service does not work)
00:10:40.000000 state component/Log Server on Cluster1: Running -> Waiting (need-lost)
00:10:40.000000 work client/Logging: not working -> not working (the service does not work)
00:10:40.000000 state component/Data Collector on Cluster1: Running -> Waiting (need-lost)
00:10:40.000000 work client/System monitor: working -> not working (the service does not work)
00:10:40.000000 state component/Identity Provider on Cluster1: Running -> Waiting (need-lost)
00:10:40.000000 state component/Identity Provider on Cluster2: Running -> Waiting (need-lost)
00:10:40.000000 state component/API Gateway on Cluster1: Running -> Waiting (need-lost)
00:10:40.000000 state component/API Gateway on Cluster2: Running -> Waiting (need-lost)
00:10:40.000000 state component/Report Server on Cluster1: Running -> Waiting (need-lost)
00:10:40.000000 state component/Report Server on Cluster2: Running -> Waiting (need-lost)
00:10:40.000000 state component/Recording Server REC1 on REC1: Running -> Waiting (need-lost)
00:10:40.000000 state component/Recording Server REC2 on REC2: Running -> Waiting (need-lost)
00:10:40.000000 state component/Failover Recording Server FOREC1 on FOREC1: Running -> Waiting (need-lost)
00:10:40.000000 state component/Mobile Server MOB1 on MOB1: Running -> Waiting (need-lost)
00:10:40.000000 work client/Mobile and web: working -> not working (the service does not work)
00:10:40.000000 state component/Smart Client OPS1 on OPS1: Running -> Waiting (need-lost)
00:10:40.000000 state component/Management Client ADM1 on ADM1: Running -> Waiting (need-lost)
00:10:40.337508 detect resource/SQL IP Address 1 [node/Cluster1]: (IsAlive) = 580337508
00:10:40.337508 state resource/SQL IP Address 1: Online -> Failed (failure)
00:10:40.337508 event node/Cluster1 [resource/SQL IP Address 1]: System error -> - (the address failed its health check on its interface) = 1077
00:10:40.337508 event node/Cluster1 [resource/SQL IP Address 1]: System error -> - (a resource of a role failed) = 1069
00:10:40.337508 count resource/SQL IP Address 1: 1 -> allowed (RestartThreshold) = 1
00:10:40.337508 wait resource/SQL IP Address 1: (RestartDelay) = 640837508
00:10:40.337508 state group/SQL Server (SQLCLUSTER): Online -> Failed (resources)
00:10:40.337508 state resource/SQL Network Name (SQL2016Cluster): Online -> Offline (provider-lost)
00:10:40.337508 state resource/SQL Server: Online -> Offline (provider-lost)
00:10:40.337508 state resource/SQL Server Agent: Online -> Offline (provider-lost)
00:10:40.337508 state database/Surveillance: ONLINE -> OFFLINE (instance-ended)
00:10:40.337508 state database/Surveillance_IDP: ONLINE -> OFFLINE (instance-ended)
00:10:40.337508 state database/SurveillanceLogServerV2: ONLINE -> OFFLINE (instance-ended)
00:10:40.837508 state resource/SQL IP Address 1: Failed -> OnlinePending (restart)
00:10:40.837508 state group/SQL Server (SQLCLUSTER): Failed -> Pending (resources)
00:10:41.090246 detect resource/Cluster IP Address [node/Cluster1]: (LooksAlive) = 636090246
00:10:41.090246 state resource/Cluster IP Address: Online -> Failed (failure)
00:10:41.090246 event node/Cluster1 [resource/Cluster IP Address]: System error -> - (the address failed its health check on its interface) = 1077
00:10:41.090246 event node/Cluster1 [resource/Cluster IP Address]: System error -> - (a resource of a role failed) = 1069
00:10:41.090246 count resource/Cluster IP Address: 1 -> allowed (RestartThreshold) = 1
00:10:41.090246 wait resource/Cluster IP Address: (RestartDelay) = 641590246
00:10:41.090246 state group/Cluster Group: Online -> Failed (resources)
00:10:41.090246 state resource/Cluster Name: Online -> Offline (provider-lost)
00:10:41.590246 state resource/Cluster IP Address: Failed -> OnlinePending (restart)
00:10:41.590246 state group/Cluster Group: Failed -> Pending (resources)
00:10:42.298052 state resource/SQL IP Address 1: OnlinePending -> Failed (call-done)
00:10:42.298052 detect resource/SQL IP Address 1 [node/Cluster1]: (call) = 642298052
00:10:42.298052 event node/Cluster1 [resource/SQL IP Address 1]: System error -> - (the address failed its health check on its interface) = 1077
00:10:42.298052 event node/Cluster1 [resource/SQL IP Address 1]: System error -> - (a resource of a role failed) = 1069
00:10:42.298052 count resource/SQL IP Address 1: 1 -> refused (RestartThreshold) = 1
00:10:42.298052 state group/SQL Server (SQLCLUSTER): Pending -> Failed (resources)
00:10:42.298052 count group/SQL Server (SQLCLUSTER): 1 -> allowed (FailoverThreshold) = 1
00:10:42.298052 event node/Cluster1 [group/SQL Server (SQLCLUSTER)]: Operational info -> - (failover of the role) = 1153
00:10:42.298052 state resource/Cluster Disk 2: Online -> OfflinePending (take-offline)
00:10:42.298052 work resource/Cluster Disk 2 [node/Cluster1]: working -> not working (stopped)
00:10:43.245004 state resource/Cluster IP Address: OnlinePending -> Failed (call-done)
00:10:43.245004 detect resource/Cluster IP Address [node/Cluster1]: (call) = 643245004
00:10:43.245004 event node/Cluster1 [resource/Cluster IP Address]: System error -> - (the address failed its health check on its interface) = 1077
00:10:43.245004 event node/Cluster1 [resource/Cluster IP Address]: System error -> - (a resource of a role failed) = 1069
00:10:43.245004 count resource/Cluster IP Address: 1 -> refused (RestartThreshold) = 1
00:10:43.245004 state group/Cluster Group: Pending -> Failed (resources)
00:10:43.245004 count group/Cluster Group: 1 -> allowed (FailoverThreshold) = 1
00:10:43.245004 event node/Cluster1 [group/Cluster Group]: Operational info -> - (failover of the role) = 1153
00:10:43.245004 state resource/Cluster Disk 1: Online -> OfflinePending (take-offline)
00:10:43.245004 work resource/Cluster Disk 1 [node/Cluster1]: working -> not working (stopped)
00:10:43.686933 state resource/Cluster Disk 2: OfflinePending -> Offline (call-done)
00:10:43.686933 reserve disk/Data: node/Cluster1 -> - (release)
00:10:43.686933 owner group/SQL Server (SQLCLUSTER): node/Cluster1 -> node/Cluster2 (Failover) = 1
00:10:43.686933 event node/Cluster2 [group/SQL Server (SQLCLUSTER)]: Operational info -> - (the role moves) = 1641
00:10:43.686933 event node/Cluster2 [group/SQL Server (SQLCLUSTER)]: Operational info -> - (bringing the role online) = 1200
00:10:43.686933 state resource/SQL IP Address 1: Failed -> Offline (moved-away)
00:10:43.686933 state group/SQL Server (SQLCLUSTER): Failed -> Offline (resources)
00:10:43.686933 state resource/SQL IP Address 1: Offline -> OnlinePending (bring-online)
00:10:43.686933 state group/SQL Server (SQLCLUSTER): Offline -> Pending (resources)
00:10:43.686933 state resource/Cluster Disk 2: Offline -> OnlinePending (bring-online)
00:10:43.686933 reserve disk/Data: - -> node/Cluster2 (reserve)
00:10:44.716747 state resource/SQL IP Address 1: OnlinePending -> Failed (call-done)
00:10:44.716747 detect resource/SQL IP Address 1 [node/Cluster2]: (call) = 644716747
00:10:44.716747 event node/Cluster2 [resource/SQL IP Address 1]: System error -> - (the address failed its health check on its interface) = 1077
00:10:44.716747 event node/Cluster2 [resource/SQL IP Address 1]: System error -> - (a resource of a role failed) = 1069
00:10:44.716747 count resource/SQL IP Address 1: 1 -> allowed (RestartThreshold) = 1
00:10:44.716747 wait resource/SQL IP Address 1: (RestartDelay) = 645216747
00:10:44.716747 state group/SQL Server (SQLCLUSTER): Pending -> Failed (resources)
00:10:45.216747 state resource/SQL IP Address 1: Failed -> OnlinePending (restart)
00:10:45.216747 state group/SQL Server (SQLCLUSTER): Failed -> Pending (resources)
00:10:45.575815 state resource/Cluster Disk 1: OfflinePending -> Offline (call-done)
00:10:45.575815 owner group/Cluster Group: node/Cluster1 -> node/Cluster2 (Failover) = 1
00:10:45.575815 event node/Cluster2 [group/Cluster Group]: Operational info -> - (the role moves) = 1641
00:10:45.575815 event node/Cluster2 [group/Cluster Group]: Operational info -> - (bringing the role online) = 1200
00:10:45.575815 state resource/Cluster IP Address: Failed -> Offline (moved-away)
00:10:45.575815 state group/Cluster Group: Failed -> Offline (resources)
00:10:45.575815 state resource/Cluster IP Address: Offline -> OnlinePending (bring-online)
00:10:45.575815 state group/Cluster Group: Offline -> Pending (resources)
00:10:45.575815 state resource/Cluster Disk 1: Offline -> OnlinePending (bring-online)
00:10:45.575815 reserve disk/Quorum: node/Cluster1 -> - (release)
00:10:45.575815 reserve disk/Quorum: - -> node/Cluster2 (reserve)
00:10:46.717268 state resource/Cluster Disk 2: OnlinePending -> Online (call-done)
00:10:46.717268 work resource/Cluster Disk 2 [node/Cluster2]: not working -> working (started)
00:10:46.845983 state resource/Cluster IP Address: OnlinePending -> Failed (call-done)
00:10:46.845983 detect resource/Cluster IP Address [node/Cluster2]: (call) = 646845983
00:10:46.845983 event node/Cluster2 [resource/Cluster IP Address]: System error -> - (the address failed its health check on its interface) = 1077
00:10:46.845983 event node/Cluster2 [resource/Cluster IP Address]: System error -> - (a resource of a role failed) = 1069
00:10:46.845983 count resource/Cluster IP Address: 1 -> allowed (RestartThreshold) = 1
00:10:46.845983 wait resource/Cluster IP Address: (RestartDelay) = 647345983
00:10:46.845983 state group/Cluster Group: Pending -> Failed (resources)
00:10:46.979649 state resource/SQL IP Address 1: OnlinePending -> Failed (call-done)
00:10:46.979649 detect resource/SQL IP Address 1 [node/Cluster2]: (call) = 646979649
00:10:46.979649 event node/Cluster2 [resource/SQL IP Address 1]: System error -> - (the address failed its health check on its interface) = 1077
00:10:46.979649 event node/Cluster2 [resource/SQL IP Address 1]: System error -> - (a resource of a role failed) = 1069
00:10:46.979649 count resource/SQL IP Address 1: 1 -> refused (RestartThreshold) = 1
00:10:46.979649 state group/SQL Server (SQLCLUSTER): Pending -> Failed (resources)
00:10:46.979649 count group/SQL Server (SQLCLUSTER): 1 -> refused (FailoverThreshold) = 1
00:10:46.979649 event node/Cluster2 [group/SQL Server (SQLCLUSTER)]: System error -> - (the role used up its failover threshold and is left failed) = 1254
00:10:46.979649 event node/Cluster2 [group/SQL Server (SQLCLUSTER)]: System error -> - (the role could not be brought completely online or offline) = 1205
00:10:46.979649 wait resource/SQL IP Address 1: (RetryPeriodOnFailure) = 4246979649
00:10:47.345983 state resource/Cluster IP Address: Failed -> OnlinePending (restart)
00:10:47.345983 state group/Cluster Group: Failed -> Pending (resources)
00:10:48.491562 state resource/Cluster IP Address: OnlinePending -> Failed (call-done)
00:10:48.491562 detect resource/Cluster IP Address [node/Cluster2]: (call) = 648491562
00:10:48.491562 event node/Cluster2 [resource/Cluster IP Address]: System error -> - (the address failed its health check on its interface) = 1077
00:10:48.491562 event node/Cluster2 [resource/Cluster IP Address]: System error -> - (a resource of a role failed) = 1069
00:10:48.491562 count resource/Cluster IP Address: 1 -> refused (RestartThreshold) = 1
00:10:48.491562 state group/Cluster Group: Pending -> Failed (resources)
00:10:48.491562 count group/Cluster Group: 1 -> refused (FailoverThreshold) = 1
00:10:48.491562 event node/Cluster2 [group/Cluster Group]: System error -> - (the role used up its failover threshold and is left failed) = 1254
00:10:48.491562 event node/Cluster2 [group/Cluster Group]: System error -> - (the role could not be brought completely online or offline) = 1205
00:10:48.491562 wait resource/Cluster IP Address: (RetryPeriodOnFailure) = 4248491562
00:10:49.578293 state resource/Cluster Disk 1: OnlinePending -> Online (call-done)
00:10:49.578293 work resource/Cluster Disk 1 [node/Cluster2]: not working -> working (started)
00:11:00.878487 detect node/Cluster1 [node/Cluster2]: route/Cluster1 - Public | Cluster2 - Public -> - (heartbeat) = 639878487
00:11:00.878487 detect node/Cluster2 [node/Cluster1]: route/Cluster1 - Public | Cluster2 - Public -> - (heartbeat) = 639878487
00:11:00.878487 state route/Cluster1 - Public | Cluster2 - Public: Up -> Down (threshold)
