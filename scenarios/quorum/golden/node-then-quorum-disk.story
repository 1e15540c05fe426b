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
00:10:00.000000 state service/Cluster1: Running -> Stopped (host-gone)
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
00:10:28.478487 owner group/Milestone XProtect Management Server: node/Cluster1 -> node/Cluster2 (NodeDown) = 0
00:10:28.478487 event node/Cluster2 [group/Milestone XProtect Management Server]: Operational info -> - (the role moves) = 1641
00:10:28.478487 event node/Cluster2 [group/Milestone XProtect Management Server]: Operational info -> - (bringing the role online) = 1200
00:10:28.478487 state resource/Cluster IP Address: Offline -> OnlinePending (bring-online)
00:10:28.478487 state group/Cluster Group: Offline -> Pending (resources)
00:10:28.478487 state resource/Cluster Disk 1: Offline -> OnlinePending (bring-online)
00:10:28.478487 state resource/SQL IP Address 1: Offline -> OnlinePending (bring-online)
00:10:28.478487 state group/SQL Server (SQLCLUSTER): Offline -> Pending (resources)
00:10:28.478487 state resource/Cluster Disk 2: Offline -> OnlinePending (bring-online)
00:10:28.478487 reserve disk/Data: node/Cluster1 -> node/Cluster2 (preempt)
00:10:28.478487 state resource/Milestone IP Address: Offline -> OnlinePending (bring-online)
00:10:28.478487 state group/Milestone XProtect Management Server: Offline -> Pending (resources)
00:10:29.526584 state resource/Milestone IP Address: OnlinePending -> Online (call-done)
00:10:29.526584 work resource/Milestone IP Address [node/Cluster2]: not working -> working (started)
00:10:29.526584 state group/Milestone XProtect Management Server: Pending -> PartialOnline (resources)
00:10:29.526584 state resource/MILESTONE: Offline -> OnlinePending (bring-online)
00:10:29.526584 state group/Milestone XProtect Management Server: PartialOnline -> Pending (resources)
00:10:29.939031 state resource/SQL IP Address 1: OnlinePending -> Online (call-done)
00:10:29.939031 work resource/SQL IP Address 1 [node/Cluster2]: not working -> working (started)
00:10:29.939031 state resource/SQL Network Name (SQL2016Cluster): Offline -> OnlinePending (bring-online)
00:10:30.133245 state resource/Cluster IP Address: OnlinePending -> Online (call-done)
00:10:30.133245 work resource/Cluster IP Address [node/Cluster2]: not working -> working (started)
00:10:30.133245 state resource/Cluster Name: Offline -> OnlinePending (bring-online)
00:10:31.398194 state resource/MILESTONE: OnlinePending -> Online (call-done)
00:10:31.398194 work resource/MILESTONE [node/Cluster2]: not working -> working (started)
00:10:31.398194 state group/Milestone XProtect Management Server: Pending -> PartialOnline (resources)
00:10:31.398194 state resource/Milestone XProtect Management Server: Offline -> OnlinePending (bring-online)
00:10:31.398194 state group/Milestone XProtect Management Server: PartialOnline -> Pending (resources)
00:10:31.398194 state resource/Milestone XProtect Log Server: Offline -> OnlinePending (bring-online)
00:10:31.398194 state resource/Milestone XProtect Data Collector Server: Offline -> OnlinePending (bring-online)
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
00:10:42.887888 state resource/Milestone XProtect Management Server: OnlinePending -> Online (call-done)
00:10:42.887888 work resource/Milestone XProtect Management Server [node/Cluster2]: not working -> working (started)
00:10:42.887888 state resource/Milestone XProtect Event Server: Offline -> OnlinePending (bring-online)
00:10:50.851545 state resource/Milestone XProtect Event Server: OnlinePending -> Online (call-done)
00:10:50.851545 work resource/Milestone XProtect Event Server [node/Cluster2]: not working -> working (started)
00:10:51.152071 state resource/Milestone XProtect Data Collector Server: OnlinePending -> Online (call-done)
00:10:51.152071 work resource/Milestone XProtect Data Collector Server [node/Cluster2]: not working -> working (started)
00:10:52.205339 state resource/SQL Server: OnlinePending -> Online (call-done)
00:10:52.205339 work resource/SQL Server [node/Cluster2]: not working -> working (started)
00:10:52.205339 state group/SQL Server (SQLCLUSTER): Pending -> PartialOnline (resources)
00:10:52.205339 state resource/SQL Server Agent: Offline -> OnlinePending (bring-online)
00:10:52.205339 state group/SQL Server (SQLCLUSTER): PartialOnline -> Pending (resources)
00:10:55.031808 state resource/Milestone XProtect Log Server: OnlinePending -> Online (call-done)
00:10:55.031808 work resource/Milestone XProtect Log Server [node/Cluster2]: not working -> working (started)
00:10:55.031808 state group/Milestone XProtect Management Server: Pending -> Online (resources)
00:10:55.031808 event node/Cluster2 [group/Milestone XProtect Management Server]: Operational info -> - (the role is online) = 1201
00:10:55.494885 state resource/SQL Server Agent: OnlinePending -> Online (call-done)
00:10:55.494885 work resource/SQL Server Agent [node/Cluster2]: not working -> working (started)
00:10:55.494885 state group/SQL Server (SQLCLUSTER): Pending -> Online (resources)
00:10:55.494885 event node/Cluster2 [group/SQL Server (SQLCLUSTER)]: Operational info -> - (the role is online) = 1201
00:30:00.000000 action action/disk [disk/Quorum]: (FailDisk)
00:30:00.000000 fault disk/Quorum: (FailDisk)
00:30:00.000000 work resource/Cluster Disk 1 [node/Cluster2]: working -> not working (path)
00:30:02.480965 detect resource/Cluster Disk 1 [node/Cluster2]: (LooksAlive) = 1797480965
00:30:02.480965 state resource/Cluster Disk 1: Online -> Failed (failure)
00:30:02.480965 event node/Cluster2 [resource/Cluster Disk 1]: System error -> - (a resource of a role failed) = 1069
00:30:02.480965 event node/Cluster2 [resource/Cluster Disk 1]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:30:02.480965 quorum view/2 [Cluster2]: quorum -> lost (of 3, 2 needed) = 1
00:30:02.480965 event node/Cluster2 [cluster/XProtectCluster]: System critical -> - (quorum was lost: the Cluster service shuts down) = 1177
00:30:02.480965 event node/Cluster2 [service/Cluster2]: System error -> - (the Cluster service ended with a service-specific error) = 7024
00:30:02.480965 work resource/Cluster IP Address [node/Cluster2]: working -> not working (terminated)
00:30:02.480965 work resource/Cluster Name [node/Cluster2]: working -> not working (terminated)
00:30:02.480965 work resource/SQL IP Address 1 [node/Cluster2]: working -> not working (terminated)
00:30:02.480965 work resource/SQL Network Name (SQL2016Cluster) [node/Cluster2]: working -> not working (terminated)
00:30:02.480965 work resource/Cluster Disk 2 [node/Cluster2]: working -> not working (terminated)
00:30:02.480965 work resource/SQL Server [node/Cluster2]: working -> not working (terminated)
00:30:02.480965 work resource/SQL Server Agent [node/Cluster2]: working -> not working (terminated)
00:30:02.480965 work resource/Milestone IP Address [node/Cluster2]: working -> not working (terminated)
00:30:02.480965 work resource/MILESTONE [node/Cluster2]: working -> not working (terminated)
00:30:02.480965 work resource/Milestone XProtect Management Server [node/Cluster2]: working -> not working (terminated)
00:30:02.480965 work resource/Milestone XProtect Event Server [node/Cluster2]: working -> not working (terminated)
00:30:02.480965 work resource/Milestone XProtect Log Server [node/Cluster2]: working -> not working (terminated)
00:30:02.480965 work resource/Milestone XProtect Data Collector Server [node/Cluster2]: working -> not working (terminated)
00:30:02.480965 count resource/Cluster Disk 1: 1 -> allowed (RestartThreshold) = 1
00:30:02.480965 wait resource/Cluster Disk 1: (RestartDelay) = 1802980965
00:30:02.480965 state node/Cluster2: Up -> Down (membership)
00:30:02.480965 state cluster/XProtectCluster: Up -> Down (quorum)
00:30:02.480965 state interface/Cluster2 - Public: Up -> Unavailable (interface)
00:30:02.480965 state network/Public: Up -> Unavailable (network)
00:30:02.480965 state interface/Cluster2 - Heartbeat: Up -> Unavailable (interface)
00:30:02.480965 state network/Heartbeat: Up -> Unavailable (network)
00:30:02.480965 state interface/Cluster2 - iSCSI: Up -> Unavailable (interface)
00:30:02.480965 state network/iSCSI: Up -> Unavailable (network)
00:30:02.480965 state group/Cluster Group: Online -> Failed (resources)
00:30:02.480965 state service/Cluster2: Running -> RestartWait (terminate)
00:30:02.480965 event node/Cluster2 [service/Cluster2]: System error -> - (the Cluster service ended unexpectedly and will be restarted) = 7031
00:30:02.480965 wait service/Cluster2: (ServiceRestartDelay) = 1862480965
00:30:02.480965 state resource/Cluster IP Address: Online -> Offline (owner-lost)
00:30:02.480965 state resource/Cluster Name: Online -> Offline (owner-lost)
00:30:02.480965 state resource/Cluster Disk 1: Failed -> Offline (owner-lost)
00:30:02.480965 state group/Cluster Group: Failed -> Offline (resources)
00:30:02.480965 owner group/Cluster Group: node/Cluster2 -> - (NodeDown) = 0
00:30:02.480965 state resource/SQL IP Address 1: Online -> Offline (owner-lost)
00:30:02.480965 state resource/SQL Network Name (SQL2016Cluster): Online -> Offline (owner-lost)
00:30:02.480965 state resource/Cluster Disk 2: Online -> Offline (owner-lost)
00:30:02.480965 state resource/SQL Server: Online -> Offline (owner-lost)
00:30:02.480965 state resource/SQL Server Agent: Online -> Offline (owner-lost)
00:30:02.480965 state group/SQL Server (SQLCLUSTER): Online -> Offline (resources)
00:30:02.480965 owner group/SQL Server (SQLCLUSTER): node/Cluster2 -> - (NodeDown) = 0
00:30:02.480965 state resource/Milestone IP Address: Online -> Offline (owner-lost)
00:30:02.480965 state resource/MILESTONE: Online -> Offline (owner-lost)
00:30:02.480965 state resource/Milestone XProtect Management Server: Online -> Offline (owner-lost)
00:30:02.480965 state resource/Milestone XProtect Event Server: Online -> Offline (owner-lost)
00:30:02.480965 state group/Milestone XProtect Management Server: Online -> PartialOnline (resources)
00:30:02.480965 state resource/Milestone XProtect Log Server: Online -> Offline (owner-lost)
00:30:02.480965 state resource/Milestone XProtect Data Collector Server: Online -> Offline (owner-lost)
00:30:02.480965 state group/Milestone XProtect Management Server: PartialOnline -> Offline (resources)
00:30:02.480965 owner group/Milestone XProtect Management Server: node/Cluster2 -> - (NodeDown) = 0
00:31:02.480965 state service/Cluster2: RestartWait -> Starting (start)
00:31:05.053876 state service/Cluster2: Starting -> Forming (loaded)
00:31:05.053876 event node/Cluster2 [resource/Cluster Disk 1]: System error -> - (the witness cannot be reached: no cluster was formed) = 1573
