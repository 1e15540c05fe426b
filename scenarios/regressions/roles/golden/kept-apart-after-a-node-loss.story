# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/loss [node/Cluster1]: (PowerLoss)
00:10:00.000000 fault host/Cluster1: (PowerLoss)
00:10:00.000000 state host/Cluster1: Running -> Off (power-loss)
00:10:00.000000 work resource/Cluster IP Address [node/Cluster1]: working -> not working (host)
00:10:00.000000 work resource/Cluster Name [node/Cluster1]: working -> not working (host)
00:10:00.000000 work resource/Cluster Disk 1 [node/Cluster1]: working -> not working (host)
00:10:00.000000 work resource/SQL IP Address 1 [node/Cluster1]: working -> not working (host)
00:10:00.000000 work resource/SQL Network Name (SQL2016Cluster) [node/Cluster1]: working -> not working (host)
00:10:00.000000 work resource/Cluster Disk 2 [node/Cluster1]: working -> not working (host)
00:10:00.000000 work resource/SQL Server [node/Cluster1]: working -> not working (host)
00:10:00.000000 work resource/SQL Server Agent [node/Cluster1]: working -> not working (host)
00:10:00.000000 work resource/Milestone IP Address [node/Cluster1]: working -> not working (host)
00:10:00.000000 work resource/MILESTONE [node/Cluster1]: working -> not working (host)
00:10:00.000000 work resource/Milestone XProtect Management Server [node/Cluster1]: working -> not working (host)
00:10:00.000000 work resource/Milestone XProtect Event Server [node/Cluster1]: working -> not working (host)
00:10:00.000000 work resource/Milestone XProtect Log Server [node/Cluster1]: working -> not working (host)
00:10:00.000000 work resource/Milestone XProtect Data Collector Server [node/Cluster1]: working -> not working (host)
00:10:00.000000 work client/Log in: working -> not working (no Management Server that works answers at its address)
00:10:00.000000 work client/Log in by external provider: working -> not working (no Management Server that works answers at its address)
00:10:00.000000 work client/Events and alarms: working -> not working (the service does not work)
00:10:00.000000 work client/Configuration: working -> not working (no Management Server that works answers at its address)
00:10:00.000000 work client/Logging: working -> not working (the service does not work)
00:10:00.000000 work client/System monitor: working -> not working (the service does not work)
00:10:00.000000 work client/Reports: working -> not working (no Management Server works)
00:10:00.000000 work client/API: working -> not working (no Management Server works)
00:10:00.000000 state service/Cluster1: Running -> Stopped (host-gone)
00:10:00.000000 state database/Surveillance: ONLINE -> OFFLINE (instance-ended)
00:10:00.000000 state database/Surveillance_IDP: ONLINE -> OFFLINE (instance-ended)
00:10:00.000000 state database/SurveillanceLogServerV2: ONLINE -> OFFLINE (instance-ended)
00:10:00.000000 state component/Management Server on Cluster1: Running -> Stopped (stop)
00:10:00.000000 state component/Event Server on Cluster1: Running -> Stopped (stop)
00:10:00.000000 state component/Log Server on Cluster1: Running -> Stopped (stop)
00:10:00.000000 state component/Data Collector on Cluster1: Running -> Stopped (stop)
00:10:00.000000 state component/IIS on Cluster1: Running -> Stopped (stop)
00:10:00.000000 state component/Identity Provider on Cluster1: Running -> Stopped (stop)
00:10:00.000000 state component/Identity Provider on Cluster2: Running -> Waiting (need-lost)
00:10:00.000000 state component/API Gateway on Cluster1: Running -> Stopped (stop)
00:10:00.000000 state component/API Gateway on Cluster2: Running -> Waiting (need-lost)
00:10:00.000000 state component/Service Channel on Cluster1: Running -> Stopped (stop)
00:10:00.000000 state component/Report Server on Cluster1: Running -> Stopped (stop)
00:10:00.000000 state component/Report Server on Cluster2: Running -> Waiting (need-lost)
00:10:00.000000 state component/Recording Server REC1 on REC1: Running -> Waiting (need-lost)
00:10:00.000000 state component/Recording Server REC2 on REC2: Running -> Waiting (need-lost)
00:10:00.000000 state component/Failover Recording Server FOREC1 on FOREC1: Running -> Waiting (need-lost)
00:10:00.000000 state component/Mobile Server MOB1 on MOB1: Running -> Waiting (need-lost)
00:10:00.000000 work client/Mobile and web: working -> not working (the service does not work)
00:10:00.000000 state component/Smart Client OPS1 on OPS1: Running -> Waiting (need-lost)
00:10:00.000000 state component/Management Client ADM1 on ADM1: Running -> Waiting (need-lost)
00:10:20.739698 detect node/Cluster2 [node/Cluster1]: route/Cluster1 - Heartbeat | Cluster2 - Heartbeat -> - (heartbeat) = 599739698
00:10:20.739698 state route/Cluster1 - Heartbeat | Cluster2 - Heartbeat: Up -> Down (threshold)
00:10:20.739698 state interface/Cluster1 - Heartbeat: Up -> Unreachable (interface)
00:10:20.739698 event node/Cluster2 [interface/Cluster1 - Heartbeat]: System warning -> - (the interface cannot be reached by at least one node) = 1126
00:10:20.739698 state interface/Cluster2 - Heartbeat: Up -> Unreachable (interface)
00:10:20.739698 event node/Cluster2 [interface/Cluster2 - Heartbeat]: System warning -> - (the interface cannot be reached by at least one node) = 1126
00:10:20.739698 state network/Heartbeat: Up -> Partitioned (network)
00:10:20.739698 event node/Cluster2 [network/Heartbeat]: System error -> - (some nodes cannot communicate over this network) = 1129
00:10:20.878487 detect node/Cluster2 [node/Cluster1]: route/Cluster1 - Public | Cluster2 - Public -> - (heartbeat) = 599878487
00:10:20.878487 state route/Cluster1 - Public | Cluster2 - Public: Up -> Down (threshold)
00:10:21.478487 state route/Cluster1 - Public | Cluster2 - Public: Down -> Idle (close)
00:10:21.478487 state route/Cluster1 - Heartbeat | Cluster2 - Heartbeat: Down -> Idle (close)
00:10:21.478487 view view/2: Cluster1, Cluster2 -> Cluster2 (regroup) = 2
00:10:21.478487 event node/Cluster2 [node/Cluster1]: System critical -> - (the node left the active membership) = 1135
00:10:21.478487 quorum view/2 [Cluster2]: none -> pending (of 3, 2 needed) = 1
00:10:21.478487 arbitrate node/Cluster2 [resource/Cluster Disk 1]: (challenge) = 7000000
00:10:21.478487 state node/Cluster1: Up -> Down (membership)
00:10:21.478487 state interface/Cluster1 - Public: Up -> Unavailable (interface)
00:10:21.478487 state interface/Cluster1 - Heartbeat: Unreachable -> Unavailable (interface)
00:10:21.478487 state interface/Cluster2 - Heartbeat: Unreachable -> Up (interface)
00:10:21.478487 event node/Cluster2 [interface/Cluster2 - Heartbeat]: Operational info -> - (the interface is up again) = 1125
00:10:21.478487 state network/Heartbeat: Partitioned -> Up (network)
00:10:21.478487 event node/Cluster2 [network/Heartbeat]: Operational info -> - (the network is up again) = 1128
00:10:21.478487 state interface/Cluster1 - iSCSI: Up -> Unavailable (interface)
00:10:28.478487 reserve disk/Quorum: node/Cluster1 -> node/Cluster2 (preempt)
00:10:28.478487 arbitrate node/Cluster2 [resource/Cluster Disk 1]: (won)
00:10:28.478487 quorum view/2 [Cluster2]: pending -> quorum (of 3, 2 needed) = 2
00:10:28.478487 count node/Cluster1: 3 -> allowed (QuarantineThreshold) = 1
00:10:28.478487 state resource/Cluster IP Address: Online -> Offline (owner-lost)
00:10:28.478487 state resource/Cluster Name: Online -> Offline (owner-lost)
00:10:28.478487 state group/Cluster Group: Online -> PartialOnline (resources)
00:10:28.478487 state resource/Cluster Disk 1: Online -> Offline (owner-lost)
00:10:28.478487 state group/Cluster Group: PartialOnline -> Offline (resources)
00:10:28.478487 owner group/Cluster Group: node/Cluster1 -> node/Cluster2 (Arbitration) = 0
00:10:28.478487 event node/Cluster2 [group/Cluster Group]: Operational info -> - (the role moves) = 1641
00:10:28.478487 event node/Cluster2 [group/Cluster Group]: Operational info -> - (bringing the role online) = 1200
00:10:28.478487 state resource/SQL IP Address 1: Online -> Offline (owner-lost)
00:10:28.478487 state resource/SQL Network Name (SQL2016Cluster): Online -> Offline (owner-lost)
00:10:28.478487 state resource/Cluster Disk 2: Online -> Offline (owner-lost)
00:10:28.478487 state resource/SQL Server: Online -> Offline (owner-lost)
00:10:28.478487 state resource/SQL Server Agent: Online -> Offline (owner-lost)
00:10:28.478487 state group/SQL Server (SQLCLUSTER): Online -> Offline (resources)
00:10:28.478487 owner group/SQL Server (SQLCLUSTER): node/Cluster1 -> node/Cluster2 (NodeDown) = 0
00:10:28.478487 event node/Cluster2 [group/SQL Server (SQLCLUSTER)]: Operational info -> - (the role moves) = 1641
00:10:28.478487 event node/Cluster2 [group/SQL Server (SQLCLUSTER)]: Operational info -> - (bringing the role online) = 1200
00:10:28.478487 state resource/Milestone IP Address: Online -> Offline (owner-lost)
00:10:28.478487 state resource/MILESTONE: Online -> Offline (owner-lost)
00:10:28.478487 state resource/Milestone XProtect Management Server: Online -> Offline (owner-lost)
00:10:28.478487 state resource/Milestone XProtect Event Server: Online -> Offline (owner-lost)
00:10:28.478487 state group/Milestone XProtect Management Server: Online -> PartialOnline (resources)
00:10:28.478487 state resource/Milestone XProtect Log Server: Online -> Offline (owner-lost)
00:10:28.478487 state resource/Milestone XProtect Data Collector Server: Online -> Offline (owner-lost)
00:10:28.478487 state group/Milestone XProtect Management Server: PartialOnline -> Offline (resources)
00:10:28.478487 event node/Cluster2 [group/Milestone XProtect Management Server]: System error -> - (the role could not be brought completely online or offline) = 1205
00:10:28.478487 wait group/Milestone XProtect Management Server: (candidates) = -1
00:10:28.478487 state resource/Cluster IP Address: Offline -> OnlinePending (bring-online)
00:10:28.478487 state group/Cluster Group: Offline -> Pending (resources)
00:10:28.478487 state resource/Cluster Disk 1: Offline -> OnlinePending (bring-online)
00:10:28.478487 state resource/SQL IP Address 1: Offline -> OnlinePending (bring-online)
00:10:28.478487 state group/SQL Server (SQLCLUSTER): Offline -> Pending (resources)
00:10:28.478487 state resource/Cluster Disk 2: Offline -> OnlinePending (bring-online)
00:10:28.478487 reserve disk/Data: node/Cluster1 -> node/Cluster2 (preempt)
00:10:29.939031 state resource/SQL IP Address 1: OnlinePending -> Online (call-done)
00:10:29.939031 work resource/SQL IP Address 1 [node/Cluster2]: not working -> working (started)
00:10:29.939031 state resource/SQL Network Name (SQL2016Cluster): Offline -> OnlinePending (bring-online)
00:10:30.133245 state resource/Cluster IP Address: OnlinePending -> Online (call-done)
00:10:30.133245 work resource/Cluster IP Address [node/Cluster2]: not working -> working (started)
00:10:30.133245 state resource/Cluster Name: Offline -> OnlinePending (bring-online)
00:10:31.508822 state resource/Cluster Disk 2: OnlinePending -> Online (call-done)
00:10:31.508822 work resource/Cluster Disk 2 [node/Cluster2]: not working -> working (started)
00:10:32.156967 state resource/Cluster Name: OnlinePending -> Online (call-done)
00:10:32.156967 work resource/Cluster Name [node/Cluster2]: not working -> working (started)
00:10:32.236668 state resource/SQL Network Name (SQL2016Cluster): OnlinePending -> Online (call-done)
00:10:32.236668 work resource/SQL Network Name (SQL2016Cluster) [node/Cluster2]: not working -> working (started)
00:10:32.236668 state group/SQL Server (SQLCLUSTER): Pending -> PartialOnline (resources)
00:10:32.236668 state resource/SQL Server: Offline -> OnlinePending (bring-online)
00:10:32.236668 state group/SQL Server (SQLCLUSTER): PartialOnline -> Pending (resources)
00:10:32.480965 state resource/Cluster Disk 1: OnlinePending -> Online (call-done)
00:10:32.480965 work resource/Cluster Disk 1 [node/Cluster2]: not working -> working (started)
00:10:32.480965 state group/Cluster Group: Pending -> Online (resources)
00:10:32.480965 event node/Cluster2 [group/Cluster Group]: Operational info -> - (the role is online) = 1201
00:10:52.205339 state resource/SQL Server: OnlinePending -> Online (call-done)
00:10:52.205339 work resource/SQL Server [node/Cluster2]: not working -> working (started)
00:10:52.205339 state group/SQL Server (SQLCLUSTER): Pending -> PartialOnline (resources)
00:10:52.205339 state resource/SQL Server Agent: Offline -> OnlinePending (bring-online)
00:10:52.205339 state group/SQL Server (SQLCLUSTER): PartialOnline -> Pending (resources)
00:10:52.205339 state database/Surveillance: OFFLINE -> RECOVERING (instance-started)
00:10:52.205339 wait database/Surveillance: (analysis) = 653292547
00:10:52.205339 state database/Surveillance_IDP: OFFLINE -> RECOVERING (instance-started)
00:10:52.205339 wait database/Surveillance_IDP: (analysis) = 654518727
00:10:52.205339 state database/SurveillanceLogServerV2: OFFLINE -> RECOVERING (instance-started)
00:10:52.205339 wait database/SurveillanceLogServerV2: (analysis) = 653489098
00:10:53.292547 wait database/Surveillance: 1057 -> - (redo) = 653313687
00:10:53.313687 state database/Surveillance: RECOVERING -> ONLINE (redone)
00:10:53.313687 wait database/Surveillance: (undo) = 659390298
00:10:53.489098 wait database/SurveillanceLogServerV2: 11205 -> - (redo) = 653713198
00:10:53.713198 state database/SurveillanceLogServerV2: RECOVERING -> ONLINE (redone)
00:10:53.713198 wait database/SurveillanceLogServerV2: (undo) = 660920719
00:10:54.518727 wait database/Surveillance_IDP: 18875 -> - (redo) = 654896227
00:10:54.896227 state database/Surveillance_IDP: RECOVERING -> ONLINE (redone)
00:10:54.896227 wait database/Surveillance_IDP: (undo) = 662404430
00:10:55.494885 state resource/SQL Server Agent: OnlinePending -> Online (call-done)
00:10:55.494885 work resource/SQL Server Agent [node/Cluster2]: not working -> working (started)
00:10:55.494885 state group/SQL Server (SQLCLUSTER): Pending -> Online (resources)
00:10:55.494885 event node/Cluster2 [group/SQL Server (SQLCLUSTER)]: Operational info -> - (the role is online) = 1201
00:11:11.094066 state component/Identity Provider on Cluster2: Waiting -> Running (reconnected)
00:11:44.129805 state component/Report Server on Cluster2: Waiting -> Running (reconnected)
