# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/pause [node/Cluster2]: (Suspend-ClusterNode)
00:10:00.000000 state node/Cluster2: Up -> Paused (membership)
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
00:20:00.000000 state service/Cluster1: Running -> Stopped (host-gone)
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
00:20:28.478487 event node/Cluster2 [group/SQL Server (SQLCLUSTER)]: System error -> - (the role could not be brought completely online or offline) = 1205
00:20:28.478487 wait group/SQL Server (SQLCLUSTER): (candidates) = -1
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
00:20:28.478487 event node/Cluster2 [group/Milestone XProtect Management Server]: System error -> - (the role could not be brought completely online or offline) = 1205
00:20:28.478487 wait group/Milestone XProtect Management Server: (candidates) = -1
00:20:28.478487 state resource/Cluster IP Address: Offline -> OnlinePending (bring-online)
00:20:28.478487 state group/Cluster Group: Offline -> Pending (resources)
00:20:28.478487 state resource/Cluster Disk 1: Offline -> OnlinePending (bring-online)
00:20:30.133245 state resource/Cluster IP Address: OnlinePending -> Online (call-done)
00:20:30.133245 work resource/Cluster IP Address [node/Cluster2]: not working -> working (started)
00:20:30.133245 state resource/Cluster Name: Offline -> OnlinePending (bring-online)
00:20:32.156967 state resource/Cluster Name: OnlinePending -> Online (call-done)
00:20:32.156967 work resource/Cluster Name [node/Cluster2]: not working -> working (started)
00:20:32.480965 state resource/Cluster Disk 1: OnlinePending -> Online (call-done)
00:20:32.480965 work resource/Cluster Disk 1 [node/Cluster2]: not working -> working (started)
00:20:32.480965 state group/Cluster Group: Pending -> Online (resources)
00:20:32.480965 event node/Cluster2 [group/Cluster Group]: Operational info -> - (the role is online) = 1201
00:25:00.000000 action action/freeze [node/Cluster2]: (Freeze)
00:25:00.000000 fault host/Cluster2: (Freeze)
00:25:00.000000 state host/Cluster2: Running -> Frozen (freeze)
00:25:00.000000 work resource/Cluster IP Address [node/Cluster2]: working -> not working (host)
00:25:00.000000 work resource/Cluster Name [node/Cluster2]: working -> not working (host)
00:25:00.000000 work resource/Cluster Disk 1 [node/Cluster2]: working -> not working (host)
00:25:05.000000 action action/thaw [node/Cluster2]: (Thaw)
00:25:05.000000 repair host/Cluster2: (Thaw)
00:25:05.000000 state host/Cluster2: Frozen -> Running (thaw)
00:25:05.000000 work resource/Cluster IP Address [node/Cluster2]: not working -> working (link)
00:25:05.000000 work resource/Cluster Name [node/Cluster2]: not working -> working (process)
00:25:05.000000 work resource/Cluster Disk 1 [node/Cluster2]: not working -> working (path)
00:30:00.000000 action action/back [node/Cluster1]: (PowerOn)
00:30:00.000000 repair host/Cluster1: (PowerOn)
00:30:00.000000 state host/Cluster1: Off -> Booting (power-on)
00:31:47.549101 state host/Cluster1: Booting -> Running (booted)
00:31:47.549101 state service/Cluster1: Stopped -> Starting (start)
00:31:55.204657 state service/Cluster1: Starting -> Joining (loaded)
00:31:55.204657 state node/Cluster1: Down -> Joining (membership)
00:31:58.827211 state service/Cluster1: Joining -> Running (joined)
00:31:58.827211 view view/1: Cluster2 -> Cluster1, Cluster2 (join) = 3
00:31:58.827211 state route/Cluster1 - Public | Cluster2 - Public: Idle -> Up (open)
00:31:58.827211 state route/Cluster1 - Heartbeat | Cluster2 - Heartbeat: Idle -> Up (open)
00:31:58.827211 quorum view/1 [Cluster1, Cluster2]: none -> quorum (of 3, 2 needed) = 3
00:31:58.827211 event node/Cluster1 [node/Cluster1]: Operational info -> - (this node joined the cluster) = 1062
00:31:58.827211 state node/Cluster1: Joining -> Up (membership)
00:31:58.827211 state interface/Cluster1 - Public: Unavailable -> Up (interface)
00:31:58.827211 state interface/Cluster1 - Heartbeat: Unavailable -> Up (interface)
00:31:58.827211 state interface/Cluster1 - iSCSI: Unavailable -> Up (interface)
00:31:58.827211 owner group/SQL Server (SQLCLUSTER): node/Cluster2 -> node/Cluster1 (NodeDown) = 0
00:31:58.827211 event node/Cluster1 [group/SQL Server (SQLCLUSTER)]: Operational info -> - (the role moves) = 1641
00:31:58.827211 event node/Cluster1 [group/SQL Server (SQLCLUSTER)]: Operational info -> - (bringing the role online) = 1200
00:31:58.827211 owner group/Milestone XProtect Management Server: node/Cluster2 -> node/Cluster1 (NodeDown) = 0
00:31:58.827211 event node/Cluster1 [group/Milestone XProtect Management Server]: Operational info -> - (the role moves) = 1641
00:31:58.827211 event node/Cluster1 [group/Milestone XProtect Management Server]: Operational info -> - (bringing the role online) = 1200
00:31:58.827211 state resource/SQL IP Address 1: Offline -> OnlinePending (bring-online)
00:31:58.827211 state group/SQL Server (SQLCLUSTER): Offline -> Pending (resources)
00:31:58.827211 state resource/Cluster Disk 2: Offline -> OnlinePending (bring-online)
00:31:58.827211 state resource/Milestone IP Address: Offline -> OnlinePending (bring-online)
00:31:58.827211 state group/Milestone XProtect Management Server: Offline -> Pending (resources)
00:31:59.875308 state resource/Milestone IP Address: OnlinePending -> Online (call-done)
00:31:59.875308 work resource/Milestone IP Address [node/Cluster1]: not working -> working (started)
00:31:59.875308 state group/Milestone XProtect Management Server: Pending -> PartialOnline (resources)
00:31:59.875308 state resource/MILESTONE: Offline -> OnlinePending (bring-online)
00:31:59.875308 state group/Milestone XProtect Management Server: PartialOnline -> Pending (resources)
00:32:00.287755 state resource/SQL IP Address 1: OnlinePending -> Online (call-done)
00:32:00.287755 work resource/SQL IP Address 1 [node/Cluster1]: not working -> working (started)
00:32:00.287755 state resource/SQL Network Name (SQL2016Cluster): Offline -> OnlinePending (bring-online)
00:32:01.746918 state resource/MILESTONE: OnlinePending -> Online (call-done)
00:32:01.746918 work resource/MILESTONE [node/Cluster1]: not working -> working (started)
00:32:01.746918 state group/Milestone XProtect Management Server: Pending -> PartialOnline (resources)
00:32:01.746918 state resource/Milestone XProtect Management Server: Offline -> OnlinePending (bring-online)
00:32:01.746918 state group/Milestone XProtect Management Server: PartialOnline -> Pending (resources)
00:32:01.746918 state resource/Milestone XProtect Log Server: Offline -> OnlinePending (bring-online)
00:32:01.746918 state resource/Milestone XProtect Data Collector Server: Offline -> OnlinePending (bring-online)
00:32:01.857546 state resource/Cluster Disk 2: OnlinePending -> Online (call-done)
00:32:01.857546 work resource/Cluster Disk 2 [node/Cluster1]: not working -> working (started)
00:32:02.585392 state resource/SQL Network Name (SQL2016Cluster): OnlinePending -> Online (call-done)
00:32:02.585392 work resource/SQL Network Name (SQL2016Cluster) [node/Cluster1]: not working -> working (started)
00:32:02.585392 state group/SQL Server (SQLCLUSTER): Pending -> PartialOnline (resources)
00:32:02.585392 state resource/SQL Server: Offline -> OnlinePending (bring-online)
00:32:02.585392 state group/SQL Server (SQLCLUSTER): PartialOnline -> Pending (resources)
00:32:13.236612 state resource/Milestone XProtect Management Server: OnlinePending -> Online (call-done)
00:32:13.236612 work resource/Milestone XProtect Management Server [node/Cluster1]: not working -> working (started)
00:32:13.236612 state resource/Milestone XProtect Event Server: Offline -> OnlinePending (bring-online)
00:32:21.200269 state resource/Milestone XProtect Event Server: OnlinePending -> Online (call-done)
00:32:21.200269 work resource/Milestone XProtect Event Server [node/Cluster1]: not working -> working (started)
00:32:21.500795 state resource/Milestone XProtect Data Collector Server: OnlinePending -> Online (call-done)
00:32:21.500795 work resource/Milestone XProtect Data Collector Server [node/Cluster1]: not working -> working (started)
00:32:22.554063 state resource/SQL Server: OnlinePending -> Online (call-done)
00:32:22.554063 work resource/SQL Server [node/Cluster1]: not working -> working (started)
00:32:22.554063 state group/SQL Server (SQLCLUSTER): Pending -> PartialOnline (resources)
00:32:22.554063 state resource/SQL Server Agent: Offline -> OnlinePending (bring-online)
00:32:22.554063 state group/SQL Server (SQLCLUSTER): PartialOnline -> Pending (resources)
00:32:25.380532 state resource/Milestone XProtect Log Server: OnlinePending -> Online (call-done)
00:32:25.380532 work resource/Milestone XProtect Log Server [node/Cluster1]: not working -> working (started)
00:32:25.380532 state group/Milestone XProtect Management Server: Pending -> Online (resources)
00:32:25.380532 event node/Cluster1 [group/Milestone XProtect Management Server]: Operational info -> - (the role is online) = 1201
00:32:25.843609 state resource/SQL Server Agent: OnlinePending -> Online (call-done)
00:32:25.843609 work resource/SQL Server Agent [node/Cluster1]: not working -> working (started)
00:32:25.843609 state group/SQL Server (SQLCLUSTER): Pending -> Online (resources)
00:32:25.843609 event node/Cluster1 [group/SQL Server (SQLCLUSTER)]: Operational info -> - (the role is online) = 1201
