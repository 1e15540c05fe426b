# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/fault1 [interface/Cluster1 - Public]: (BlockInterface)
00:10:00.000000 fault interface/Cluster1 - Public: (BlockInterface)
00:10:00.000000 work resource/Cluster IP Address [node/Cluster1]: working -> not working (link)
00:10:00.000000 work resource/Cluster Name [node/Cluster1]: working -> not working (provider)
00:10:00.000000 work resource/SQL IP Address 1 [node/Cluster1]: working -> not working (link)
00:10:00.000000 work resource/SQL Network Name (SQL2016Cluster) [node/Cluster1]: working -> not working (provider)
00:10:00.000000 work resource/SQL Server [node/Cluster1]: working -> not working (provider)
00:10:00.000000 work resource/SQL Server Agent [node/Cluster1]: working -> not working (provider)
00:10:00.000000 work resource/Milestone IP Address [node/Cluster1]: working -> not working (link)
00:10:00.000000 work resource/MILESTONE [node/Cluster1]: working -> not working (provider)
00:10:00.000000 work resource/Milestone XProtect Management Server [node/Cluster1]: working -> not working (provider)
00:10:00.000000 work resource/Milestone XProtect Event Server [node/Cluster1]: working -> not working (provider)
00:10:00.000000 work resource/Milestone XProtect Log Server [node/Cluster1]: working -> not working (provider)
00:10:00.000000 work resource/Milestone XProtect Data Collector Server [node/Cluster1]: working -> not working (provider)
00:10:00.000000 work client/Log in: working -> not working (no Management Server that works answers at its address)
00:10:00.000000 work client/Log in by external provider: working -> not working (no Management Server that works answers at its address)
00:10:00.000000 work client/Events and alarms [node/Cluster1]: working -> not working (its registered address does not lead to it)
00:10:00.000000 work client/Configuration: working -> not working (no Management Server that works answers at its address)
00:10:00.000000 work client/Logging [node/Cluster1]: working -> not working (its registered address does not lead to it)
00:10:00.000000 work client/Reports [node/Cluster1]: working -> not working (its registered address does not lead to it)
00:10:00.000000 work client/API [node/Cluster1]: working -> not working (its registered address does not lead to it)
00:10:00.000000 state component/Management Server on Cluster1: Running -> Waiting (need-lost)
00:10:00.000000 work client/Reports: not working -> not working (no Management Server works)
00:10:00.000000 work client/API: not working -> not working (no Management Server works)
00:10:00.000000 state component/Event Server on Cluster1: Running -> Waiting (need-lost)
00:10:00.000000 work client/Events and alarms: not working -> not working (the service does not work)
00:10:00.000000 state component/Log Server on Cluster1: Running -> Waiting (need-lost)
00:10:00.000000 work client/Logging: not working -> not working (the service does not work)
00:10:00.000000 state component/Data Collector on Cluster1: Running -> Waiting (need-lost)
00:10:00.000000 work client/System monitor: working -> not working (the service does not work)
00:10:00.000000 state component/Identity Provider on Cluster1: Running -> Waiting (need-lost)
00:10:00.000000 state component/Identity Provider on Cluster2: Running -> Waiting (need-lost)
00:10:00.000000 state component/API Gateway on Cluster1: Running -> Waiting (need-lost)
00:10:00.000000 state component/API Gateway on Cluster2: Running -> Waiting (need-lost)
00:10:00.000000 state component/Report Server on Cluster1: Running -> Waiting (need-lost)
00:10:00.000000 state component/Report Server on Cluster2: Running -> Waiting (need-lost)
00:10:00.000000 state component/Recording Server REC1 on REC1: Running -> Waiting (need-lost)
00:10:00.000000 state component/Recording Server REC2 on REC2: Running -> Waiting (need-lost)
00:10:00.000000 state component/Failover Recording Server FOREC1 on FOREC1: Running -> Waiting (need-lost)
00:10:00.000000 state component/Mobile Server MOB1 on MOB1: Running -> Waiting (need-lost)
00:10:00.000000 work client/Mobile and web: working -> not working (the service does not work)
00:10:00.000000 state component/Smart Client OPS1 on OPS1: Running -> Waiting (need-lost)
00:10:00.000000 state component/Management Client ADM1 on ADM1: Running -> Waiting (need-lost)
00:10:05.000000 action action/fault2 [resource/Milestone XProtect Management Server]: (HangService)
00:10:05.000000 fault resource/Milestone XProtect Management Server: (HangService)
00:10:20.878487 detect node/Cluster1 [node/Cluster2]: route/Cluster1 - Public | Cluster2 - Public -> - (heartbeat) = 599878487
00:10:20.878487 detect node/Cluster2 [node/Cluster1]: route/Cluster1 - Public | Cluster2 - Public -> - (heartbeat) = 599878487
00:10:20.878487 state route/Cluster1 - Public | Cluster2 - Public: Up -> Down (threshold)
00:10:20.878487 state interface/Cluster1 - Public: Up -> Failed (interface)
00:10:20.878487 event node/Cluster1 [interface/Cluster1 - Public]: System error -> - (the interface failed) = 1127
00:10:20.878487 state network/Public: Up -> Partitioned (network)
00:10:20.878487 event node/Cluster1 [network/Public]: System error -> - (some nodes cannot communicate over this network) = 1129
00:10:21.090246 detect resource/Cluster IP Address [node/Cluster1]: (LooksAlive) = 616090246
00:10:21.090246 state resource/Cluster IP Address: Online -> Failed (failure)
00:10:21.090246 event node/Cluster1 [resource/Cluster IP Address]: System error -> - (the address failed its health check on its interface) = 1077
00:10:21.090246 event node/Cluster1 [resource/Cluster IP Address]: System error -> - (a resource of a role failed) = 1069
00:10:21.090246 count resource/Cluster IP Address: 1 -> allowed (RestartThreshold) = 1
00:10:21.090246 wait resource/Cluster IP Address: (RestartDelay) = 621590246
00:10:21.090246 state group/Cluster Group: Online -> Failed (resources)
00:10:21.090246 state resource/Cluster Name: Online -> Offline (provider-lost)
00:10:21.590246 state resource/Cluster IP Address: Failed -> OnlinePending (restart)
00:10:21.590246 state group/Cluster Group: Failed -> Pending (resources)
00:10:22.289458 detect resource/SQL IP Address 1 [node/Cluster1]: (LooksAlive) = 617289458
00:10:22.289458 state resource/SQL IP Address 1: Online -> Failed (failure)
00:10:22.289458 event node/Cluster1 [resource/SQL IP Address 1]: System error -> - (the address failed its health check on its interface) = 1077
00:10:22.289458 event node/Cluster1 [resource/SQL IP Address 1]: System error -> - (a resource of a role failed) = 1069
00:10:22.289458 count resource/SQL IP Address 1: 1 -> allowed (RestartThreshold) = 1
00:10:22.289458 wait resource/SQL IP Address 1: (RestartDelay) = 622789458
00:10:22.289458 state group/SQL Server (SQLCLUSTER): Online -> Failed (resources)
00:10:22.289458 state resource/SQL Network Name (SQL2016Cluster): Online -> Offline (provider-lost)
00:10:22.289458 state resource/SQL Server: Online -> Offline (provider-lost)
00:10:22.289458 state resource/SQL Server Agent: Online -> Offline (provider-lost)
00:10:22.289458 state database/Surveillance: ONLINE -> OFFLINE (instance-ended)
00:10:22.289458 state database/Surveillance_IDP: ONLINE -> OFFLINE (instance-ended)
00:10:22.289458 state database/SurveillanceLogServerV2: ONLINE -> OFFLINE (instance-ended)
00:10:22.789458 state resource/SQL IP Address 1: Failed -> OnlinePending (restart)
00:10:22.789458 state group/SQL Server (SQLCLUSTER): Failed -> Pending (resources)
00:10:23.245004 state resource/Cluster IP Address: OnlinePending -> Failed (call-done)
00:10:23.245004 detect resource/Cluster IP Address [node/Cluster1]: (call) = 623245004
00:10:23.245004 event node/Cluster1 [resource/Cluster IP Address]: System error -> - (the address failed its health check on its interface) = 1077
00:10:23.245004 event node/Cluster1 [resource/Cluster IP Address]: System error -> - (a resource of a role failed) = 1069
00:10:23.245004 count resource/Cluster IP Address: 1 -> refused (RestartThreshold) = 1
00:10:23.245004 state group/Cluster Group: Pending -> Failed (resources)
00:10:23.245004 count group/Cluster Group: 1 -> allowed (FailoverThreshold) = 1
00:10:23.245004 event node/Cluster1 [group/Cluster Group]: Operational info -> - (failover of the role) = 1153
00:10:23.245004 state resource/Cluster Disk 1: Online -> OfflinePending (take-offline)
00:10:23.245004 work resource/Cluster Disk 1 [node/Cluster1]: working -> not working (stopped)
00:10:24.250002 state resource/SQL IP Address 1: OnlinePending -> Failed (call-done)
00:10:24.250002 detect resource/SQL IP Address 1 [node/Cluster1]: (call) = 624250002
00:10:24.250002 event node/Cluster1 [resource/SQL IP Address 1]: System error -> - (the address failed its health check on its interface) = 1077
00:10:24.250002 event node/Cluster1 [resource/SQL IP Address 1]: System error -> - (a resource of a role failed) = 1069
00:10:24.250002 count resource/SQL IP Address 1: 1 -> refused (RestartThreshold) = 1
00:10:24.250002 state group/SQL Server (SQLCLUSTER): Pending -> Failed (resources)
00:10:24.250002 count group/SQL Server (SQLCLUSTER): 1 -> allowed (FailoverThreshold) = 1
00:10:24.250002 event node/Cluster1 [group/SQL Server (SQLCLUSTER)]: Operational info -> - (failover of the role) = 1153
00:10:24.250002 state resource/Cluster Disk 2: Online -> OfflinePending (take-offline)
00:10:24.250002 work resource/Cluster Disk 2 [node/Cluster1]: working -> not working (stopped)
00:10:24.884712 detect resource/Milestone IP Address [node/Cluster1]: (LooksAlive) = 619884712
00:10:24.884712 state resource/Milestone IP Address: Online -> Failed (failure)
00:10:24.884712 event node/Cluster1 [resource/Milestone IP Address]: System error -> - (the address failed its health check on its interface) = 1077
00:10:24.884712 event node/Cluster1 [resource/Milestone IP Address]: System error -> - (a resource of a role failed) = 1069
00:10:24.884712 count resource/Milestone IP Address: 1 -> allowed (RestartThreshold) = 1
00:10:24.884712 wait resource/Milestone IP Address: (RestartDelay) = 625384712
00:10:24.884712 state group/Milestone XProtect Management Server: Online -> Failed (resources)
00:10:24.884712 state resource/MILESTONE: Online -> Offline (provider-lost)
00:10:24.884712 state resource/Milestone XProtect Management Server: Online -> Offline (provider-lost)
00:10:24.884712 state resource/Milestone XProtect Log Server: Online -> Offline (provider-lost)
00:10:24.884712 state resource/Milestone XProtect Data Collector Server: Online -> Offline (provider-lost)
00:10:24.884712 state resource/Milestone XProtect Event Server: Online -> Offline (provider-lost)
00:10:24.884712 state component/Management Server on Cluster1: Waiting -> Stopped (stop)
00:10:24.884712 state component/Log Server on Cluster1: Waiting -> Stopped (stop)
00:10:24.884712 state component/Data Collector on Cluster1: Waiting -> Stopped (stop)
00:10:24.884712 state component/Event Server on Cluster1: Waiting -> Stopped (stop)
00:10:25.384712 state resource/Milestone IP Address: Failed -> OnlinePending (restart)
00:10:25.384712 state group/Milestone XProtect Management Server: Failed -> Pending (resources)
00:10:25.575815 state resource/Cluster Disk 1: OfflinePending -> Offline (call-done)
00:10:25.575815 owner group/Cluster Group: node/Cluster1 -> node/Cluster2 (Failover) = 1
00:10:25.575815 event node/Cluster2 [group/Cluster Group]: Operational info -> - (the role moves) = 1641
00:10:25.575815 event node/Cluster2 [group/Cluster Group]: Operational info -> - (bringing the role online) = 1200
00:10:25.575815 state resource/Cluster IP Address: Failed -> Offline (moved-away)
00:10:25.575815 state group/Cluster Group: Failed -> Offline (resources)
00:10:25.575815 state resource/Cluster IP Address: Offline -> OnlinePending (bring-online)
00:10:25.575815 state group/Cluster Group: Offline -> Pending (resources)
00:10:25.575815 state resource/Cluster Disk 1: Offline -> OnlinePending (bring-online)
00:10:25.575815 reserve disk/Quorum: node/Cluster1 -> - (release)
00:10:25.575815 reserve disk/Quorum: - -> node/Cluster2 (reserve)
00:10:25.638883 state resource/Cluster Disk 2: OfflinePending -> Offline (call-done)
00:10:25.638883 reserve disk/Data: node/Cluster1 -> - (release)
00:10:25.638883 owner group/SQL Server (SQLCLUSTER): node/Cluster1 -> node/Cluster2 (Failover) = 1
00:10:25.638883 event node/Cluster2 [group/SQL Server (SQLCLUSTER)]: Operational info -> - (the role moves) = 1641
00:10:25.638883 event node/Cluster2 [group/SQL Server (SQLCLUSTER)]: Operational info -> - (bringing the role online) = 1200
00:10:25.638883 state resource/SQL IP Address 1: Failed -> Offline (moved-away)
00:10:25.638883 state group/SQL Server (SQLCLUSTER): Failed -> Offline (resources)
00:10:25.638883 state resource/SQL IP Address 1: Offline -> OnlinePending (bring-online)
00:10:25.638883 state group/SQL Server (SQLCLUSTER): Offline -> Pending (resources)
00:10:25.638883 state resource/Cluster Disk 2: Offline -> OnlinePending (bring-online)
00:10:25.638883 reserve disk/Data: - -> node/Cluster2 (reserve)
00:10:26.432809 state resource/Milestone IP Address: OnlinePending -> Failed (call-done)
00:10:26.432809 detect resource/Milestone IP Address [node/Cluster1]: (call) = 626432809
00:10:26.432809 event node/Cluster1 [resource/Milestone IP Address]: System error -> - (the address failed its health check on its interface) = 1077
00:10:26.432809 event node/Cluster1 [resource/Milestone IP Address]: System error -> - (a resource of a role failed) = 1069
00:10:26.432809 count resource/Milestone IP Address: 1 -> refused (RestartThreshold) = 1
00:10:26.432809 state group/Milestone XProtect Management Server: Pending -> Failed (resources)
00:10:26.432809 count group/Milestone XProtect Management Server: 2 -> allowed (FailoverThreshold) = 1
00:10:26.432809 event node/Cluster1 [group/Milestone XProtect Management Server]: Operational info -> - (failover of the role) = 1153
00:10:26.432809 owner group/Milestone XProtect Management Server: node/Cluster1 -> node/Cluster2 (Failover) = 1
00:10:26.432809 event node/Cluster2 [group/Milestone XProtect Management Server]: Operational info -> - (the role moves) = 1641
00:10:26.432809 event node/Cluster2 [group/Milestone XProtect Management Server]: Operational info -> - (bringing the role online) = 1200
00:10:26.432809 state resource/Milestone IP Address: Failed -> Offline (moved-away)
00:10:26.432809 state group/Milestone XProtect Management Server: Failed -> Offline (resources)
00:10:26.432809 state resource/Milestone IP Address: Offline -> OnlinePending (bring-online)
00:10:26.432809 state group/Milestone XProtect Management Server: Offline -> Pending (resources)
00:10:26.668697 state resource/SQL IP Address 1: OnlinePending -> Online (call-done)
00:10:26.668697 work resource/SQL IP Address 1 [node/Cluster2]: not working -> working (started)
00:10:26.668697 state resource/SQL Network Name (SQL2016Cluster): Offline -> OnlinePending (bring-online)
00:10:26.845983 state resource/Cluster IP Address: OnlinePending -> Online (call-done)
00:10:26.845983 work resource/Cluster IP Address [node/Cluster2]: not working -> working (started)
00:10:26.845983 state resource/Cluster Name: Offline -> OnlinePending (bring-online)
00:10:27.622698 state resource/Milestone IP Address: OnlinePending -> Online (call-done)
00:10:27.622698 work resource/Milestone IP Address [node/Cluster2]: not working -> working (started)
00:10:27.622698 state group/Milestone XProtect Management Server: Pending -> PartialOnline (resources)
00:10:27.622698 state resource/MILESTONE: Offline -> OnlinePending (bring-online)
00:10:27.622698 state group/Milestone XProtect Management Server: PartialOnline -> Pending (resources)
00:10:28.669218 state resource/Cluster Disk 2: OnlinePending -> Online (call-done)
00:10:28.669218 work resource/Cluster Disk 2 [node/Cluster2]: not working -> working (started)
00:10:28.869705 state resource/Cluster Name: OnlinePending -> Online (call-done)
00:10:28.869705 work resource/Cluster Name [node/Cluster2]: not working -> working (started)
00:10:28.966334 state resource/SQL Network Name (SQL2016Cluster): OnlinePending -> Online (call-done)
00:10:28.966334 work resource/SQL Network Name (SQL2016Cluster) [node/Cluster2]: not working -> working (started)
00:10:28.966334 state group/SQL Server (SQLCLUSTER): Pending -> PartialOnline (resources)
00:10:28.966334 state resource/SQL Server: Offline -> OnlinePending (bring-online)
00:10:28.966334 state group/SQL Server (SQLCLUSTER): PartialOnline -> Pending (resources)
00:10:29.494308 state resource/MILESTONE: OnlinePending -> Online (call-done)
00:10:29.494308 work resource/MILESTONE [node/Cluster2]: not working -> working (started)
00:10:29.494308 state group/Milestone XProtect Management Server: Pending -> PartialOnline (resources)
00:10:29.494308 state resource/Milestone XProtect Management Server: Offline -> OnlinePending (bring-online)
00:10:29.494308 state group/Milestone XProtect Management Server: PartialOnline -> Pending (resources)
00:10:29.494308 state resource/Milestone XProtect Log Server: Offline -> OnlinePending (bring-online)
00:10:29.494308 state resource/Milestone XProtect Data Collector Server: Offline -> OnlinePending (bring-online)
00:10:29.578293 state resource/Cluster Disk 1: OnlinePending -> Online (call-done)
00:10:29.578293 work resource/Cluster Disk 1 [node/Cluster2]: not working -> working (started)
00:10:29.578293 state group/Cluster Group: Pending -> Online (resources)
00:10:29.578293 event node/Cluster2 [group/Cluster Group]: Operational info -> - (the role is online) = 1201
00:10:40.984002 state resource/Milestone XProtect Management Server: OnlinePending -> Online (call-done)
00:10:40.984002 work resource/Milestone XProtect Management Server [node/Cluster2]: not working -> working (started)
00:10:40.984002 state resource/Milestone XProtect Event Server: Offline -> OnlinePending (bring-online)
00:10:40.984002 state component/Management Server on Cluster2: Stopped -> Starting (start)
00:10:48.935005 state resource/SQL Server: OnlinePending -> Online (call-done)
00:10:48.935005 work resource/SQL Server [node/Cluster2]: not working -> working (started)
00:10:48.935005 state group/SQL Server (SQLCLUSTER): Pending -> PartialOnline (resources)
00:10:48.935005 state resource/SQL Server Agent: Offline -> OnlinePending (bring-online)
00:10:48.935005 state group/SQL Server (SQLCLUSTER): PartialOnline -> Pending (resources)
00:10:48.935005 state database/Surveillance: OFFLINE -> RECOVERING (instance-started)
00:10:48.935005 wait database/Surveillance: (analysis) = 650022213
00:10:48.935005 state database/Surveillance_IDP: OFFLINE -> RECOVERING (instance-started)
00:10:48.935005 wait database/Surveillance_IDP: (analysis) = 651248393
00:10:48.935005 state database/SurveillanceLogServerV2: OFFLINE -> RECOVERING (instance-started)
00:10:48.935005 wait database/SurveillanceLogServerV2: (analysis) = 650218764
00:10:48.947659 state resource/Milestone XProtect Event Server: OnlinePending -> Online (call-done)
00:10:48.947659 work resource/Milestone XProtect Event Server [node/Cluster2]: not working -> working (started)
00:10:48.947659 state component/Event Server on Cluster2: Stopped -> Starting (start)
00:10:49.248185 state resource/Milestone XProtect Data Collector Server: OnlinePending -> Online (call-done)
00:10:49.248185 work resource/Milestone XProtect Data Collector Server [node/Cluster2]: not working -> working (started)
00:10:49.248185 state component/Data Collector on Cluster2: Stopped -> Starting (start)
00:10:50.022213 wait database/Surveillance: 12201 -> - (redo) = 650266233
00:10:50.218764 wait database/SurveillanceLogServerV2: 22350 -> - (redo) = 650665764
00:10:50.266233 state database/Surveillance: RECOVERING -> ONLINE (redone)
00:10:50.266233 wait database/Surveillance: (undo) = 656342844
00:10:50.665764 state database/SurveillanceLogServerV2: RECOVERING -> ONLINE (redone)
00:10:50.665764 wait database/SurveillanceLogServerV2: (undo) = 657873285
00:10:51.248393 wait database/Surveillance_IDP: 19 -> - (redo) = 651248773
00:10:51.248773 state database/Surveillance_IDP: RECOVERING -> ONLINE (redone)
00:10:51.248773 wait database/Surveillance_IDP: (undo) = 658756976
00:10:52.224551 state resource/SQL Server Agent: OnlinePending -> Online (call-done)
00:10:52.224551 work resource/SQL Server Agent [node/Cluster2]: not working -> working (started)
00:10:52.224551 state group/SQL Server (SQLCLUSTER): Pending -> Online (resources)
00:10:52.224551 event node/Cluster2 [group/SQL Server (SQLCLUSTER)]: Operational info -> - (the role is online) = 1201
00:10:53.127922 state resource/Milestone XProtect Log Server: OnlinePending -> Online (call-done)
00:10:53.127922 work resource/Milestone XProtect Log Server [node/Cluster2]: not working -> working (started)
00:10:53.127922 state group/Milestone XProtect Management Server: Pending -> Online (resources)
00:10:53.127922 event node/Cluster2 [group/Milestone XProtect Management Server]: Operational info -> - (the role is online) = 1201
00:10:53.127922 state component/Log Server on Cluster2: Stopped -> Starting (start)
00:10:57.597252 state component/Data Collector on Cluster2: Starting -> Waiting (started)
00:11:02.318621 state component/Log Server on Cluster2: Starting -> Running (started)
00:11:02.318621 work client/Logging [node/Cluster2]: not working -> working (all is there)
00:11:07.446612 state component/Identity Provider on Cluster2: Waiting -> Running (reconnected)
00:11:19.125633 state component/Event Server on Cluster2: Starting -> Waiting (started)
00:11:41.082351 state component/Report Server on Cluster2: Waiting -> Running (reconnected)
00:11:58.685173 state component/Management Server on Cluster2: Starting -> Running (started)
00:11:58.685173 work client/Log in [node/Cluster2]: not working -> working (all is there)
00:11:58.685173 work client/Log in by external provider [node/Cluster2]: not working -> working (all is there)
00:11:58.685173 work client/Configuration [node/Cluster2]: not working -> working (all is there)
00:11:58.685173 work client/Reports [node/Cluster2]: not working -> working (all is there)
00:11:58.685173 work client/API [node/Cluster2]: not working -> not working (the service does not work)
00:12:03.843411 state component/Smart Client OPS1 on OPS1: Waiting -> Running (reconnected)
00:12:07.620589 state component/API Gateway on Cluster2: Waiting -> Running (reconnected)
00:12:07.620589 work client/API [node/Cluster2]: not working -> working (all is there)
00:12:10.681488 state component/Data Collector on Cluster2: Waiting -> Running (reconnected)
00:12:10.681488 work client/System monitor [node/Cluster2]: not working -> working (all is there)
00:12:17.771508 state component/Management Client ADM1 on ADM1: Waiting -> Running (reconnected)
00:12:19.201408 state component/Recording Server REC1 on REC1: Waiting -> Running (reconnected)
00:12:23.341461 state component/Failover Recording Server FOREC1 on FOREC1: Waiting -> Running (reconnected)
00:12:32.231612 state component/Recording Server REC2 on REC2: Waiting -> Running (reconnected)
00:12:43.386006 state component/Mobile Server MOB1 on MOB1: Waiting -> Running (reconnected)
00:12:43.386006 work client/Mobile and web [computer/MOB1]: not working -> working (all is there)
00:12:46.794139 state component/Event Server on Cluster2: Waiting -> Running (reconnected)
00:12:46.794139 work client/Events and alarms [node/Cluster2]: not working -> working (all is there)
