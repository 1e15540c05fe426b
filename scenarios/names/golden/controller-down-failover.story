# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/down [computer/DC1]: (PowerLoss)
00:10:00.000000 fault computer/DC1: (PowerLoss)
00:10:00.000000 state computer/DC1: Running -> Off (power-loss)
00:10:00.000000 work client/Log in [node/Cluster1]: working -> not working (no domain controller can authenticate the user)
00:10:00.000000 work client/Configuration [node/Cluster1]: working -> not working (no domain controller can authenticate the user)
00:20:00.000000 action action/loss [node/Cluster1]: (PowerLoss)
00:20:00.000000 fault host/Cluster1: (PowerLoss)
00:20:00.000000 state host/Cluster1: Running -> Off (power-loss)
00:20:00.000000 work resource/Cluster IP Address [node/Cluster1]: working -> not working (host)
00:20:00.000000 work resource/Cluster Name [node/Cluster1]: working -> not working (host)
00:20:00.000000 work resource/Cluster Disk 1 [node/Cluster1]: working -> not working (host)
00:20:00.000000 work resource/SQL IP Address 1 [node/Cluster1]: working -> not working (host)
00:20:00.000000 work resource/SQL Network Name (SQL2016Cluster) [node/Cluster1]: working -> not working (host)
00:20:00.000000 work resource/Cluster Disk 2 [node/Cluster1]: working -> not working (host)
00:20:00.000000 work resource/SQL Server [node/Cluster1]: working -> not working (host)
00:20:00.000000 work resource/SQL Server Agent [node/Cluster1]: working -> not working (host)
00:20:00.000000 work resource/Milestone IP Address [node/Cluster1]: working -> not working (host)
00:20:00.000000 work resource/MILESTONE [node/Cluster1]: working -> not working (host)
00:20:00.000000 work resource/Milestone XProtect Management Server [node/Cluster1]: working -> not working (host)
00:20:00.000000 work resource/Milestone XProtect Event Server [node/Cluster1]: working -> not working (host)
00:20:00.000000 work resource/Milestone XProtect Log Server [node/Cluster1]: working -> not working (host)
00:20:00.000000 work resource/Milestone XProtect Data Collector Server [node/Cluster1]: working -> not working (host)
00:20:00.000000 work client/Log in: not working -> not working (no Management Server that works answers at its address)
00:20:00.000000 work client/Log in by external provider: working -> not working (no Management Server that works answers at its address)
00:20:00.000000 work client/Events and alarms: working -> not working (the service does not work)
00:20:00.000000 work client/Configuration: not working -> not working (no Management Server that works answers at its address)
00:20:00.000000 work client/Logging: working -> not working (the service does not work)
00:20:00.000000 work client/System monitor: working -> not working (the service does not work)
00:20:00.000000 work client/Reports: working -> not working (no Management Server works)
00:20:00.000000 work client/API: working -> not working (no Management Server works)
00:20:00.000000 state service/Cluster1: Running -> Stopped (host-gone)
00:20:00.000000 state database/Surveillance: ONLINE -> OFFLINE (instance-ended)
00:20:00.000000 state database/Surveillance_IDP: ONLINE -> OFFLINE (instance-ended)
00:20:00.000000 state database/SurveillanceLogServerV2: ONLINE -> OFFLINE (instance-ended)
00:20:00.000000 state component/Management Server on Cluster1: Running -> Stopped (stop)
00:20:00.000000 state component/Event Server on Cluster1: Running -> Stopped (stop)
00:20:00.000000 state component/Log Server on Cluster1: Running -> Stopped (stop)
00:20:00.000000 state component/Data Collector on Cluster1: Running -> Stopped (stop)
00:20:00.000000 state component/IIS on Cluster1: Running -> Stopped (stop)
00:20:00.000000 state component/Identity Provider on Cluster1: Running -> Stopped (stop)
00:20:00.000000 state component/Identity Provider on Cluster2: Running -> Waiting (need-lost)
00:20:00.000000 state component/API Gateway on Cluster1: Running -> Stopped (stop)
00:20:00.000000 state component/API Gateway on Cluster2: Running -> Waiting (need-lost)
00:20:00.000000 state component/Service Channel on Cluster1: Running -> Stopped (stop)
00:20:00.000000 state component/Report Server on Cluster1: Running -> Stopped (stop)
00:20:00.000000 state component/Report Server on Cluster2: Running -> Waiting (need-lost)
00:20:00.000000 state component/Recording Server REC1 on REC1: Running -> Waiting (need-lost)
00:20:00.000000 state component/Recording Server REC2 on REC2: Running -> Waiting (need-lost)
00:20:00.000000 state component/Failover Recording Server FOREC1 on FOREC1: Running -> Waiting (need-lost)
00:20:00.000000 state component/Mobile Server MOB1 on MOB1: Running -> Waiting (need-lost)
00:20:00.000000 work client/Mobile and web: working -> not working (the service does not work)
00:20:00.000000 state component/Smart Client OPS1 on OPS1: Running -> Waiting (need-lost)
00:20:00.000000 state component/Management Client ADM1 on ADM1: Running -> Waiting (need-lost)
00:20:20.739698 detect node/Cluster2 [node/Cluster1]: route/Cluster1 - Heartbeat | Cluster2 - Heartbeat -> - (heartbeat) = 1199739698
00:20:20.739698 state route/Cluster1 - Heartbeat | Cluster2 - Heartbeat: Up -> Down (threshold)
00:20:20.739698 state interface/Cluster1 - Heartbeat: Up -> Unreachable (interface)
00:20:20.739698 event node/Cluster2 [interface/Cluster1 - Heartbeat]: System warning -> - (the interface cannot be reached by at least one node) = 1126
00:20:20.739698 state interface/Cluster2 - Heartbeat: Up -> Unreachable (interface)
00:20:20.739698 event node/Cluster2 [interface/Cluster2 - Heartbeat]: System warning -> - (the interface cannot be reached by at least one node) = 1126
00:20:20.739698 state network/Heartbeat: Up -> Partitioned (network)
00:20:20.739698 event node/Cluster2 [network/Heartbeat]: System error -> - (some nodes cannot communicate over this network) = 1129
00:20:20.878487 detect node/Cluster2 [node/Cluster1]: route/Cluster1 - Public | Cluster2 - Public -> - (heartbeat) = 1199878487
00:20:20.878487 state route/Cluster1 - Public | Cluster2 - Public: Up -> Down (threshold)
00:20:21.478487 state route/Cluster1 - Public | Cluster2 - Public: Down -> Idle (close)
00:20:21.478487 state route/Cluster1 - Heartbeat | Cluster2 - Heartbeat: Down -> Idle (close)
00:20:21.478487 view view/2: Cluster1, Cluster2 -> Cluster2 (regroup) = 2
00:20:21.478487 event node/Cluster2 [node/Cluster1]: System critical -> - (the node left the active membership) = 1135
00:20:21.478487 quorum view/2 [Cluster2]: none -> pending (of 3, 2 needed) = 1
00:20:21.478487 arbitrate node/Cluster2 [resource/Cluster Disk 1]: (challenge) = 7000000
00:20:21.478487 state node/Cluster1: Up -> Down (membership)
00:20:21.478487 state interface/Cluster1 - Public: Up -> Unavailable (interface)
00:20:21.478487 state interface/Cluster1 - Heartbeat: Unreachable -> Unavailable (interface)
00:20:21.478487 state interface/Cluster2 - Heartbeat: Unreachable -> Up (interface)
00:20:21.478487 event node/Cluster2 [interface/Cluster2 - Heartbeat]: Operational info -> - (the interface is up again) = 1125
00:20:21.478487 state network/Heartbeat: Partitioned -> Up (network)
00:20:21.478487 event node/Cluster2 [network/Heartbeat]: Operational info -> - (the network is up again) = 1128
00:20:21.478487 state interface/Cluster1 - iSCSI: Up -> Unavailable (interface)
00:20:28.478487 reserve disk/Quorum: node/Cluster1 -> node/Cluster2 (preempt)
00:20:28.478487 arbitrate node/Cluster2 [resource/Cluster Disk 1]: (won)
00:20:28.478487 quorum view/2 [Cluster2]: pending -> quorum (of 3, 2 needed) = 2
00:20:28.478487 count node/Cluster1: 3 -> allowed (QuarantineThreshold) = 1
00:20:28.478487 state resource/Cluster IP Address: Online -> Offline (owner-lost)
00:20:28.478487 state resource/Cluster Name: Online -> Offline (owner-lost)
00:20:28.478487 state group/Cluster Group: Online -> PartialOnline (resources)
00:20:28.478487 state resource/Cluster Disk 1: Online -> Offline (owner-lost)
00:20:28.478487 state group/Cluster Group: PartialOnline -> Offline (resources)
00:20:28.478487 owner group/Cluster Group: node/Cluster1 -> node/Cluster2 (Arbitration) = 0
00:20:28.478487 event node/Cluster2 [group/Cluster Group]: Operational info -> - (the role moves) = 1641
00:20:28.478487 event node/Cluster2 [group/Cluster Group]: Operational info -> - (bringing the role online) = 1200
00:20:28.478487 state resource/SQL IP Address 1: Online -> Offline (owner-lost)
00:20:28.478487 state resource/SQL Network Name (SQL2016Cluster): Online -> Offline (owner-lost)
00:20:28.478487 state resource/Cluster Disk 2: Online -> Offline (owner-lost)
00:20:28.478487 state resource/SQL Server: Online -> Offline (owner-lost)
00:20:28.478487 state resource/SQL Server Agent: Online -> Offline (owner-lost)
00:20:28.478487 state group/SQL Server (SQLCLUSTER): Online -> Offline (resources)
00:20:28.478487 owner group/SQL Server (SQLCLUSTER): node/Cluster1 -> node/Cluster2 (NodeDown) = 0
00:20:28.478487 event node/Cluster2 [group/SQL Server (SQLCLUSTER)]: Operational info -> - (the role moves) = 1641
00:20:28.478487 event node/Cluster2 [group/SQL Server (SQLCLUSTER)]: Operational info -> - (bringing the role online) = 1200
00:20:28.478487 state resource/Milestone IP Address: Online -> Offline (owner-lost)
00:20:28.478487 state resource/MILESTONE: Online -> Offline (owner-lost)
00:20:28.478487 state resource/Milestone XProtect Management Server: Online -> Offline (owner-lost)
00:20:28.478487 state resource/Milestone XProtect Event Server: Online -> Offline (owner-lost)
00:20:28.478487 state group/Milestone XProtect Management Server: Online -> PartialOnline (resources)
00:20:28.478487 state resource/Milestone XProtect Log Server: Online -> Offline (owner-lost)
00:20:28.478487 state resource/Milestone XProtect Data Collector Server: Online -> Offline (owner-lost)
00:20:28.478487 state group/Milestone XProtect Management Server: PartialOnline -> Offline (resources)
00:20:28.478487 owner group/Milestone XProtect Management Server: node/Cluster1 -> node/Cluster2 (NodeDown) = 0
00:20:28.478487 event node/Cluster2 [group/Milestone XProtect Management Server]: Operational info -> - (the role moves) = 1641
00:20:28.478487 event node/Cluster2 [group/Milestone XProtect Management Server]: Operational info -> - (bringing the role online) = 1200
00:20:28.478487 state resource/Cluster IP Address: Offline -> OnlinePending (bring-online)
00:20:28.478487 state group/Cluster Group: Offline -> Pending (resources)
00:20:28.478487 state resource/Cluster Disk 1: Offline -> OnlinePending (bring-online)
00:20:28.478487 state resource/SQL IP Address 1: Offline -> OnlinePending (bring-online)
00:20:28.478487 state group/SQL Server (SQLCLUSTER): Offline -> Pending (resources)
00:20:28.478487 state resource/Cluster Disk 2: Offline -> OnlinePending (bring-online)
00:20:28.478487 reserve disk/Data: node/Cluster1 -> node/Cluster2 (preempt)
00:20:28.478487 state resource/Milestone IP Address: Offline -> OnlinePending (bring-online)
00:20:28.478487 state group/Milestone XProtect Management Server: Offline -> Pending (resources)
00:20:29.526584 state resource/Milestone IP Address: OnlinePending -> Online (call-done)
00:20:29.526584 work resource/Milestone IP Address [node/Cluster2]: not working -> working (started)
00:20:29.526584 state group/Milestone XProtect Management Server: Pending -> PartialOnline (resources)
00:20:29.526584 state resource/MILESTONE: Offline -> OnlinePending (bring-online)
00:20:29.526584 state group/Milestone XProtect Management Server: PartialOnline -> Pending (resources)
00:20:29.939031 state resource/SQL IP Address 1: OnlinePending -> Online (call-done)
00:20:29.939031 work resource/SQL IP Address 1 [node/Cluster2]: not working -> working (started)
00:20:29.939031 state resource/SQL Network Name (SQL2016Cluster): Offline -> OnlinePending (bring-online)
00:20:30.133245 state resource/Cluster IP Address: OnlinePending -> Online (call-done)
00:20:30.133245 work resource/Cluster IP Address [node/Cluster2]: not working -> working (started)
00:20:30.133245 state resource/Cluster Name: Offline -> OnlinePending (bring-online)
00:20:31.398194 state resource/MILESTONE: OnlinePending -> Online (call-done)
00:20:31.398194 work resource/MILESTONE [node/Cluster2]: not working -> working (started)
00:20:31.398194 event node/Cluster2 [resource/MILESTONE]: System error -> - (DNS registration of the network name failed) = 1196
00:20:31.398194 state group/Milestone XProtect Management Server: Pending -> PartialOnline (resources)
00:20:31.398194 state resource/Milestone XProtect Management Server: Offline -> OnlinePending (bring-online)
00:20:31.398194 state group/Milestone XProtect Management Server: PartialOnline -> Pending (resources)
00:20:31.398194 state resource/Milestone XProtect Log Server: Offline -> OnlinePending (bring-online)
00:20:31.398194 state resource/Milestone XProtect Data Collector Server: Offline -> OnlinePending (bring-online)
00:20:31.508822 state resource/Cluster Disk 2: OnlinePending -> Online (call-done)
00:20:31.508822 work resource/Cluster Disk 2 [node/Cluster2]: not working -> working (started)
00:20:32.156967 state resource/Cluster Name: OnlinePending -> Online (call-done)
00:20:32.156967 work resource/Cluster Name [node/Cluster2]: not working -> working (started)
00:20:32.156967 event node/Cluster2 [resource/Cluster Name]: System error -> - (DNS registration of the network name failed) = 1196
00:20:32.236668 state resource/SQL Network Name (SQL2016Cluster): OnlinePending -> Online (call-done)
00:20:32.236668 work resource/SQL Network Name (SQL2016Cluster) [node/Cluster2]: not working -> working (started)
00:20:32.236668 event node/Cluster2 [resource/SQL Network Name (SQL2016Cluster)]: System error -> - (DNS registration of the network name failed) = 1196
00:20:32.236668 state group/SQL Server (SQLCLUSTER): Pending -> PartialOnline (resources)
00:20:32.236668 state resource/SQL Server: Offline -> OnlinePending (bring-online)
00:20:32.236668 state group/SQL Server (SQLCLUSTER): PartialOnline -> Pending (resources)
00:20:32.480965 state resource/Cluster Disk 1: OnlinePending -> Online (call-done)
00:20:32.480965 work resource/Cluster Disk 1 [node/Cluster2]: not working -> working (started)
00:20:32.480965 state group/Cluster Group: Pending -> Online (resources)
00:20:32.480965 event node/Cluster2 [group/Cluster Group]: Operational info -> - (the role is online) = 1201
00:20:42.887888 state resource/Milestone XProtect Management Server: OnlinePending -> Failed (call-done)
00:20:42.887888 detect resource/Milestone XProtect Management Server [node/Cluster2]: (call) = 1242887888
00:20:42.887888 event node/Cluster2 [resource/Milestone XProtect Management Server]: System error -> - (the service could not log on with its account's password) = 7038
00:20:42.887888 event node/Cluster2 [resource/Milestone XProtect Management Server]: System error -> - (the service did not start: it could not log on) = 7000
00:20:42.887888 event node/Cluster2 [resource/Milestone XProtect Management Server]: System error -> - (the service could not be started) = 1041
00:20:42.887888 event node/Cluster2 [resource/Milestone XProtect Management Server]: System error -> - (a resource of a role failed) = 1069
00:20:42.887888 count resource/Milestone XProtect Management Server: 1 -> allowed (RestartThreshold) = 1
00:20:42.887888 wait resource/Milestone XProtect Management Server: (RestartDelay) = 1243387888
00:20:42.887888 state group/Milestone XProtect Management Server: Pending -> Failed (resources)
00:20:43.387888 state resource/Milestone XProtect Management Server: Failed -> OnlinePending (restart)
00:20:43.387888 state group/Milestone XProtect Management Server: Failed -> Pending (resources)
00:20:51.026640 state resource/Milestone XProtect Management Server: OnlinePending -> Failed (call-done)
00:20:51.026640 detect resource/Milestone XProtect Management Server [node/Cluster2]: (call) = 1251026640
00:20:51.026640 event node/Cluster2 [resource/Milestone XProtect Management Server]: System error -> - (the service could not log on with its account's password) = 7038
00:20:51.026640 event node/Cluster2 [resource/Milestone XProtect Management Server]: System error -> - (the service did not start: it could not log on) = 7000
00:20:51.026640 event node/Cluster2 [resource/Milestone XProtect Management Server]: System error -> - (the service could not be started) = 1041
00:20:51.026640 event node/Cluster2 [resource/Milestone XProtect Management Server]: System error -> - (a resource of a role failed) = 1069
00:20:51.026640 count resource/Milestone XProtect Management Server: 1 -> refused (RestartThreshold) = 1
00:20:51.026640 state group/Milestone XProtect Management Server: Pending -> Failed (resources)
00:20:51.026640 event node/Cluster2 [group/Milestone XProtect Management Server]: System error -> - (the role could not be brought completely online or offline) = 1205
00:20:51.026640 wait resource/Milestone XProtect Management Server: (RetryPeriodOnFailure) = 4851026640
00:20:51.152071 state resource/Milestone XProtect Data Collector Server: OnlinePending -> Failed (call-done)
00:20:51.152071 detect resource/Milestone XProtect Data Collector Server [node/Cluster2]: (call) = 1251152071
00:20:51.152071 event node/Cluster2 [resource/Milestone XProtect Data Collector Server]: System error -> - (the service could not log on with its account's password) = 7038
00:20:51.152071 event node/Cluster2 [resource/Milestone XProtect Data Collector Server]: System error -> - (the service did not start: it could not log on) = 7000
00:20:51.152071 event node/Cluster2 [resource/Milestone XProtect Data Collector Server]: System error -> - (the service could not be started) = 1041
00:20:51.152071 event node/Cluster2 [resource/Milestone XProtect Data Collector Server]: System error -> - (a resource of a role failed) = 1069
00:20:51.152071 count resource/Milestone XProtect Data Collector Server: 1 -> allowed (RestartThreshold) = 1
00:20:51.152071 wait resource/Milestone XProtect Data Collector Server: (RestartDelay) = 1251652071
00:20:51.652071 state resource/Milestone XProtect Data Collector Server: Failed -> OnlinePending (restart)
00:20:52.205339 state resource/SQL Server: OnlinePending -> Failed (call-done)
00:20:52.205339 detect resource/SQL Server [node/Cluster2]: (call) = 1252205339
00:20:52.205339 event node/Cluster2 [resource/SQL Server]: System error -> - (the service could not log on with its account's password) = 7038
00:20:52.205339 event node/Cluster2 [resource/SQL Server]: System error -> - (the service did not start: it could not log on) = 7000
00:20:52.205339 event node/Cluster2 [resource/SQL Server]: System error -> - (the service could not be started) = 1041
00:20:52.205339 event node/Cluster2 [resource/SQL Server]: System error -> - (a resource of a role failed) = 1069
00:20:52.205339 count resource/SQL Server: 1 -> allowed (RestartThreshold) = 1
00:20:52.205339 wait resource/SQL Server: (RestartDelay) = 1252705339
00:20:52.205339 state group/SQL Server (SQLCLUSTER): Pending -> Failed (resources)
00:20:52.705339 state resource/SQL Server: Failed -> OnlinePending (restart)
00:20:52.705339 state group/SQL Server (SQLCLUSTER): Failed -> Pending (resources)
00:20:55.031808 state resource/Milestone XProtect Log Server: OnlinePending -> Failed (call-done)
00:20:55.031808 detect resource/Milestone XProtect Log Server [node/Cluster2]: (call) = 1255031808
00:20:55.031808 event node/Cluster2 [resource/Milestone XProtect Log Server]: System error -> - (the service could not log on with its account's password) = 7038
00:20:55.031808 event node/Cluster2 [resource/Milestone XProtect Log Server]: System error -> - (the service did not start: it could not log on) = 7000
00:20:55.031808 event node/Cluster2 [resource/Milestone XProtect Log Server]: System error -> - (the service could not be started) = 1041
00:20:55.031808 event node/Cluster2 [resource/Milestone XProtect Log Server]: System error -> - (a resource of a role failed) = 1069
00:20:55.031808 count resource/Milestone XProtect Log Server: 1 -> allowed (RestartThreshold) = 1
00:20:55.031808 wait resource/Milestone XProtect Log Server: (RestartDelay) = 1255531808
00:20:55.531808 state resource/Milestone XProtect Log Server: Failed -> OnlinePending (restart)
00:21:04.157758 state resource/SQL Server: OnlinePending -> Failed (call-done)
00:21:04.157758 detect resource/SQL Server [node/Cluster2]: (call) = 1264157758
00:21:04.157758 event node/Cluster2 [resource/SQL Server]: System error -> - (the service could not log on with its account's password) = 7038
00:21:04.157758 event node/Cluster2 [resource/SQL Server]: System error -> - (the service did not start: it could not log on) = 7000
00:21:04.157758 event node/Cluster2 [resource/SQL Server]: System error -> - (the service could not be started) = 1041
00:21:04.157758 event node/Cluster2 [resource/SQL Server]: System error -> - (a resource of a role failed) = 1069
00:21:04.157758 count resource/SQL Server: 1 -> refused (RestartThreshold) = 1
00:21:04.157758 state group/SQL Server (SQLCLUSTER): Pending -> Failed (resources)
00:21:04.157758 event node/Cluster2 [group/SQL Server (SQLCLUSTER)]: System error -> - (the role could not be brought completely online or offline) = 1205
00:21:04.157758 wait resource/SQL Server: (RetryPeriodOnFailure) = 4864157758
00:21:10.267414 state resource/Milestone XProtect Log Server: OnlinePending -> Failed (call-done)
00:21:10.267414 detect resource/Milestone XProtect Log Server [node/Cluster2]: (call) = 1270267414
00:21:10.267414 event node/Cluster2 [resource/Milestone XProtect Log Server]: System error -> - (the service could not log on with its account's password) = 7038
00:21:10.267414 event node/Cluster2 [resource/Milestone XProtect Log Server]: System error -> - (the service did not start: it could not log on) = 7000
00:21:10.267414 event node/Cluster2 [resource/Milestone XProtect Log Server]: System error -> - (the service could not be started) = 1041
00:21:10.267414 event node/Cluster2 [resource/Milestone XProtect Log Server]: System error -> - (a resource of a role failed) = 1069
00:21:10.267414 count resource/Milestone XProtect Log Server: 1 -> refused (RestartThreshold) = 1
00:21:10.267414 event node/Cluster2 [group/Milestone XProtect Management Server]: System error -> - (the role could not be brought completely online or offline) = 1205
00:21:10.267414 wait resource/Milestone XProtect Log Server: (RetryPeriodOnFailure) = 4870267414
00:21:10.382688 state resource/Milestone XProtect Data Collector Server: OnlinePending -> Failed (call-done)
00:21:10.382688 detect resource/Milestone XProtect Data Collector Server [node/Cluster2]: (call) = 1270382688
00:21:10.382688 event node/Cluster2 [resource/Milestone XProtect Data Collector Server]: System error -> - (the service could not log on with its account's password) = 7038
00:21:10.382688 event node/Cluster2 [resource/Milestone XProtect Data Collector Server]: System error -> - (the service did not start: it could not log on) = 7000
00:21:10.382688 event node/Cluster2 [resource/Milestone XProtect Data Collector Server]: System error -> - (the service could not be started) = 1041
00:21:10.382688 event node/Cluster2 [resource/Milestone XProtect Data Collector Server]: System error -> - (a resource of a role failed) = 1069
00:21:10.382688 count resource/Milestone XProtect Data Collector Server: 1 -> refused (RestartThreshold) = 1
00:21:10.382688 event node/Cluster2 [group/Milestone XProtect Management Server]: System error -> - (the role could not be brought completely online or offline) = 1205
00:21:10.382688 wait resource/Milestone XProtect Data Collector Server: (RetryPeriodOnFailure) = 4870382688
00:35:31.398194 event node/Cluster2 [resource/MILESTONE]: System error -> - (DNS registration of the network name failed) = 1196
00:35:32.156967 event node/Cluster2 [resource/Cluster Name]: System error -> - (DNS registration of the network name failed) = 1196
00:35:32.236668 event node/Cluster2 [resource/SQL Network Name (SQL2016Cluster)]: System error -> - (DNS registration of the network name failed) = 1196
00:50:00.000000 action action/up [computer/DC1]: (PowerOn)
00:50:00.000000 repair computer/DC1: (PowerOn)
00:50:00.000000 state computer/DC1: Off -> Booting (power-on)
00:50:31.398194 event node/Cluster2 [resource/MILESTONE]: System error -> - (DNS registration of the network name failed) = 1196
00:50:32.156967 event node/Cluster2 [resource/Cluster Name]: System error -> - (DNS registration of the network name failed) = 1196
00:50:32.236668 event node/Cluster2 [resource/SQL Network Name (SQL2016Cluster)]: System error -> - (DNS registration of the network name failed) = 1196
00:52:19.013247 state computer/DC1: Booting -> Running (booted)
01:00:00.000000 action action/sql [group/SQL Server (SQLCLUSTER)]: (Start-ClusterGroup)
01:00:00.000000 event node/Cluster2 [group/SQL Server (SQLCLUSTER)]: Operational info -> - (bringing the role online) = 1200
01:00:00.000000 state resource/SQL Server: Failed -> OnlinePending (bring-online)
01:00:00.000000 state group/SQL Server (SQLCLUSTER): Failed -> Pending (resources)
01:00:02.657553 state resource/SQL Server: OnlinePending -> Online (call-done)
01:00:02.657553 work resource/SQL Server [node/Cluster2]: not working -> working (started)
01:00:02.657553 state group/SQL Server (SQLCLUSTER): Pending -> PartialOnline (resources)
01:00:02.657553 state resource/SQL Server Agent: Offline -> OnlinePending (bring-online)
01:00:02.657553 state group/SQL Server (SQLCLUSTER): PartialOnline -> Pending (resources)
01:00:02.657553 state database/Surveillance: OFFLINE -> RECOVERING (instance-started)
01:00:02.657553 wait database/Surveillance: (analysis) = 3603744761
01:00:02.657553 state database/Surveillance_IDP: OFFLINE -> RECOVERING (instance-started)
01:00:02.657553 wait database/Surveillance_IDP: (analysis) = 3604970941
01:00:02.657553 state database/SurveillanceLogServerV2: OFFLINE -> RECOVERING (instance-started)
01:00:02.657553 wait database/SurveillanceLogServerV2: (analysis) = 3603941312
01:00:03.744761 wait database/Surveillance: 1057 -> - (redo) = 3603765901
01:00:03.765901 state database/Surveillance: RECOVERING -> ONLINE (redone)
01:00:03.765901 wait database/Surveillance: (undo) = 3609842512
01:00:03.941312 wait database/SurveillanceLogServerV2: 11205 -> - (redo) = 3604165412
01:00:04.165412 state database/SurveillanceLogServerV2: RECOVERING -> ONLINE (redone)
01:00:04.165412 wait database/SurveillanceLogServerV2: (undo) = 3611372933
01:00:04.970941 wait database/Surveillance_IDP: 18875 -> - (redo) = 3605348441
01:00:05.348441 state database/Surveillance_IDP: RECOVERING -> ONLINE (redone)
01:00:05.348441 wait database/Surveillance_IDP: (undo) = 3612856644
01:00:05.947099 state resource/SQL Server Agent: OnlinePending -> Online (call-done)
01:00:05.947099 work resource/SQL Server Agent [node/Cluster2]: not working -> working (started)
01:00:05.947099 state group/SQL Server (SQLCLUSTER): Pending -> Online (resources)
01:00:05.947099 event node/Cluster2 [group/SQL Server (SQLCLUSTER)]: Operational info -> - (the role is online) = 1201
01:00:21.546280 state component/Identity Provider on Cluster2: Waiting -> Running (reconnected)
01:00:54.582019 state component/Report Server on Cluster2: Waiting -> Running (reconnected)
01:05:00.000000 action action/vms [group/Milestone XProtect Management Server]: (Start-ClusterGroup)
01:05:00.000000 event node/Cluster2 [group/Milestone XProtect Management Server]: Operational info -> - (bringing the role online) = 1200
01:05:00.000000 state resource/Milestone XProtect Management Server: Failed -> OnlinePending (bring-online)
01:05:00.000000 state resource/Milestone XProtect Log Server: Failed -> OnlinePending (bring-online)
01:05:00.000000 state resource/Milestone XProtect Data Collector Server: Failed -> OnlinePending (bring-online)
01:05:00.000000 state group/Milestone XProtect Management Server: Failed -> Pending (resources)
01:05:08.082567 state resource/Milestone XProtect Log Server: OnlinePending -> Online (call-done)
01:05:08.082567 work resource/Milestone XProtect Log Server [node/Cluster2]: not working -> working (started)
01:05:08.082567 state component/Log Server on Cluster2: Stopped -> Starting (start)
01:05:16.008771 state resource/Milestone XProtect Management Server: OnlinePending -> Online (call-done)
01:05:16.008771 work resource/Milestone XProtect Management Server [node/Cluster2]: not working -> working (started)
01:05:16.008771 state resource/Milestone XProtect Event Server: Offline -> OnlinePending (bring-online)
01:05:16.008771 state component/Management Server on Cluster2: Stopped -> Starting (start)
01:05:17.273266 state component/Log Server on Cluster2: Starting -> Running (started)
01:05:17.273266 work client/Logging [node/Cluster2]: not working -> working (all is there)
01:05:19.667938 state resource/Milestone XProtect Data Collector Server: OnlinePending -> Online (call-done)
01:05:19.667938 work resource/Milestone XProtect Data Collector Server [node/Cluster2]: not working -> working (started)
01:05:19.667938 state component/Data Collector on Cluster2: Stopped -> Starting (start)
01:05:23.972428 state resource/Milestone XProtect Event Server: OnlinePending -> Online (call-done)
01:05:23.972428 work resource/Milestone XProtect Event Server [node/Cluster2]: not working -> working (started)
01:05:23.972428 state group/Milestone XProtect Management Server: Pending -> Online (resources)
01:05:23.972428 event node/Cluster2 [group/Milestone XProtect Management Server]: Operational info -> - (the role is online) = 1201
01:05:23.972428 state component/Event Server on Cluster2: Stopped -> Starting (start)
01:05:28.017005 state component/Data Collector on Cluster2: Starting -> Waiting (started)
01:05:54.150402 state component/Event Server on Cluster2: Starting -> Waiting (started)
01:06:33.709942 state component/Management Server on Cluster2: Starting -> Running (started)
01:06:33.709942 work client/Log in [node/Cluster2]: not working -> working (all is there)
01:06:33.709942 work client/Log in by external provider [node/Cluster2]: not working -> working (all is there)
01:06:33.709942 work client/Configuration [node/Cluster2]: not working -> working (all is there)
01:06:33.709942 work client/Reports [node/Cluster2]: not working -> working (all is there)
01:06:33.709942 work client/API [node/Cluster2]: not working -> not working (the service does not work)
01:06:38.868180 state component/Smart Client OPS1 on OPS1: Waiting -> Running (reconnected)
01:06:42.645358 state component/API Gateway on Cluster2: Waiting -> Running (reconnected)
01:06:42.645358 work client/API [node/Cluster2]: not working -> working (all is there)
01:06:45.706257 state component/Data Collector on Cluster2: Waiting -> Running (reconnected)
01:06:45.706257 work client/System monitor [node/Cluster2]: not working -> working (all is there)
01:06:52.796277 state component/Management Client ADM1 on ADM1: Waiting -> Running (reconnected)
01:06:54.226177 state component/Recording Server REC1 on REC1: Waiting -> Running (reconnected)
01:06:58.366230 state component/Failover Recording Server FOREC1 on FOREC1: Waiting -> Running (reconnected)
01:07:07.256381 state component/Recording Server REC2 on REC2: Waiting -> Running (reconnected)
01:07:18.410775 state component/Mobile Server MOB1 on MOB1: Waiting -> Running (reconnected)
01:07:18.410775 work client/Mobile and web [computer/MOB1]: not working -> working (all is there)
01:07:21.818908 state component/Event Server on Cluster2: Waiting -> Running (reconnected)
01:07:21.818908 work client/Events and alarms [node/Cluster2]: not working -> working (all is there)
