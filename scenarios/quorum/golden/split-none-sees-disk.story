# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/split1 [network/Public]: - -> Cluster1 | Cluster2 (SplitNetwork)
00:10:00.000000 fault network/Public: (SplitNetwork)
00:10:00.000000 action action/split2 [network/Heartbeat]: - -> Cluster1 | Cluster2 (SplitNetwork)
00:10:00.000000 fault network/Heartbeat: (SplitNetwork)
00:10:19.500000 action action/disk [disk/Quorum]: (FailDisk)
00:10:19.500000 fault disk/Quorum: (FailDisk)
00:10:19.500000 work resource/Cluster Disk 1 [node/Cluster1]: working -> not working (path)
00:10:20.739698 detect node/Cluster1 [node/Cluster2]: route/Cluster1 - Heartbeat | Cluster2 - Heartbeat -> - (heartbeat) = 599739698
00:10:20.739698 detect node/Cluster2 [node/Cluster1]: route/Cluster1 - Heartbeat | Cluster2 - Heartbeat -> - (heartbeat) = 599739698
00:10:20.739698 state route/Cluster1 - Heartbeat | Cluster2 - Heartbeat: Up -> Down (threshold)
00:10:20.739698 state interface/Cluster1 - Heartbeat: Up -> Unreachable (interface)
00:10:20.739698 event node/Cluster1 [interface/Cluster1 - Heartbeat]: System warning -> - (the interface cannot be reached by at least one node) = 1126
00:10:20.739698 state interface/Cluster2 - Heartbeat: Up -> Unreachable (interface)
00:10:20.739698 event node/Cluster1 [interface/Cluster2 - Heartbeat]: System warning -> - (the interface cannot be reached by at least one node) = 1126
00:10:20.739698 state network/Heartbeat: Up -> Partitioned (network)
00:10:20.739698 event node/Cluster1 [network/Heartbeat]: System error -> - (some nodes cannot communicate over this network) = 1129
00:10:20.878487 detect node/Cluster1 [node/Cluster2]: route/Cluster1 - Public | Cluster2 - Public -> - (heartbeat) = 599878487
00:10:20.878487 detect node/Cluster2 [node/Cluster1]: route/Cluster1 - Public | Cluster2 - Public -> - (heartbeat) = 599878487
00:10:20.878487 state route/Cluster1 - Public | Cluster2 - Public: Up -> Down (threshold)
00:10:21.478487 state route/Cluster1 - Public | Cluster2 - Public: Down -> Idle (close)
00:10:21.478487 state route/Cluster1 - Heartbeat | Cluster2 - Heartbeat: Down -> Idle (close)
00:10:21.478487 view view/1: Cluster1, Cluster2 -> Cluster1 (regroup) = 2
00:10:21.478487 event node/Cluster1 [node/Cluster2]: System critical -> - (the node left the active membership) = 1135
00:10:21.478487 view view/2: Cluster1, Cluster2 -> Cluster2 (regroup) = 3
00:10:21.478487 event node/Cluster2 [node/Cluster1]: System critical -> - (the node left the active membership) = 1135
00:10:21.478487 quorum view/1 [Cluster1]: none -> lost (of 3, 2 needed) = 1
00:10:21.478487 event node/Cluster1 [cluster/XProtectCluster]: System critical -> - (quorum was lost: the Cluster service shuts down) = 1177
00:10:21.478487 event node/Cluster1 [service/Cluster1]: System error -> - (the Cluster service ended with a service-specific error) = 7024
00:10:21.478487 work resource/Cluster IP Address [node/Cluster1]: working -> not working (terminated)
00:10:21.478487 work resource/Cluster Name [node/Cluster1]: working -> not working (terminated)
00:10:21.478487 work resource/SQL IP Address 1 [node/Cluster1]: working -> not working (terminated)
00:10:21.478487 work resource/SQL Network Name (SQL2016Cluster) [node/Cluster1]: working -> not working (terminated)
00:10:21.478487 work resource/Cluster Disk 2 [node/Cluster1]: working -> not working (terminated)
00:10:21.478487 work resource/SQL Server [node/Cluster1]: working -> not working (terminated)
00:10:21.478487 work resource/SQL Server Agent [node/Cluster1]: working -> not working (terminated)
00:10:21.478487 work resource/Milestone IP Address [node/Cluster1]: working -> not working (terminated)
00:10:21.478487 work resource/MILESTONE [node/Cluster1]: working -> not working (terminated)
00:10:21.478487 work resource/Milestone XProtect Management Server [node/Cluster1]: working -> not working (terminated)
00:10:21.478487 work resource/Milestone XProtect Event Server [node/Cluster1]: working -> not working (terminated)
00:10:21.478487 work resource/Milestone XProtect Log Server [node/Cluster1]: working -> not working (terminated)
00:10:21.478487 work resource/Milestone XProtect Data Collector Server [node/Cluster1]: working -> not working (terminated)
00:10:21.478487 quorum view/2 [Cluster2]: none -> lost (of 3, 2 needed) = 1
00:10:21.478487 event node/Cluster2 [cluster/XProtectCluster]: System critical -> - (quorum was lost: the Cluster service shuts down) = 1177
00:10:21.478487 event node/Cluster2 [service/Cluster2]: System error -> - (the Cluster service ended with a service-specific error) = 7024
00:10:21.478487 state node/Cluster1: Up -> Down (membership)
00:10:21.478487 state node/Cluster2: Up -> Down (membership)
00:10:21.478487 state cluster/XProtectCluster: Up -> Down (quorum)
00:10:21.478487 state interface/Cluster1 - Public: Up -> Unavailable (interface)
00:10:21.478487 state interface/Cluster2 - Public: Up -> Unavailable (interface)
00:10:21.478487 state network/Public: Up -> Unavailable (network)
00:10:21.478487 state interface/Cluster1 - Heartbeat: Unreachable -> Unavailable (interface)
00:10:21.478487 state interface/Cluster2 - Heartbeat: Unreachable -> Unavailable (interface)
00:10:21.478487 state network/Heartbeat: Partitioned -> Unavailable (network)
00:10:21.478487 state interface/Cluster1 - iSCSI: Up -> Unavailable (interface)
00:10:21.478487 state interface/Cluster2 - iSCSI: Up -> Unavailable (interface)
00:10:21.478487 state network/iSCSI: Up -> Unavailable (network)
00:10:21.478487 state service/Cluster1: Running -> RestartWait (terminate)
00:10:21.478487 event node/Cluster1 [service/Cluster1]: System error -> - (the Cluster service ended unexpectedly and will be restarted) = 7031
00:10:21.478487 wait service/Cluster1: (ServiceRestartDelay) = 681478487
00:10:21.478487 state service/Cluster2: Running -> RestartWait (terminate)
00:10:21.478487 event node/Cluster2 [service/Cluster2]: System error -> - (the Cluster service ended unexpectedly and will be restarted) = 7031
00:10:21.478487 wait service/Cluster2: (ServiceRestartDelay) = 681478487
00:10:21.478487 state resource/Cluster IP Address: Online -> Offline (owner-lost)
00:10:21.478487 state resource/Cluster Name: Online -> Offline (owner-lost)
00:10:21.478487 state group/Cluster Group: Online -> PartialOnline (resources)
00:10:21.478487 state resource/Cluster Disk 1: Online -> Offline (owner-lost)
00:10:21.478487 state group/Cluster Group: PartialOnline -> Offline (resources)
00:10:21.478487 owner group/Cluster Group: node/Cluster1 -> - (NodeDown) = 0
00:10:21.478487 state resource/SQL IP Address 1: Online -> Offline (owner-lost)
00:10:21.478487 state resource/SQL Network Name (SQL2016Cluster): Online -> Offline (owner-lost)
00:10:21.478487 state resource/Cluster Disk 2: Online -> Offline (owner-lost)
00:10:21.478487 state resource/SQL Server: Online -> Offline (owner-lost)
00:10:21.478487 state resource/SQL Server Agent: Online -> Offline (owner-lost)
00:10:21.478487 state group/SQL Server (SQLCLUSTER): Online -> Offline (resources)
00:10:21.478487 owner group/SQL Server (SQLCLUSTER): node/Cluster1 -> - (NodeDown) = 0
00:10:21.478487 state resource/Milestone IP Address: Online -> Offline (owner-lost)
00:10:21.478487 state resource/MILESTONE: Online -> Offline (owner-lost)
00:10:21.478487 state resource/Milestone XProtect Management Server: Online -> Offline (owner-lost)
00:10:21.478487 state resource/Milestone XProtect Event Server: Online -> Offline (owner-lost)
00:10:21.478487 state group/Milestone XProtect Management Server: Online -> PartialOnline (resources)
00:10:21.478487 state resource/Milestone XProtect Log Server: Online -> Offline (owner-lost)
00:10:21.478487 state resource/Milestone XProtect Data Collector Server: Online -> Offline (owner-lost)
00:10:21.478487 state group/Milestone XProtect Management Server: PartialOnline -> Offline (resources)
00:10:21.478487 owner group/Milestone XProtect Management Server: node/Cluster1 -> - (NodeDown) = 0
00:11:21.478487 state service/Cluster1: RestartWait -> Starting (start)
00:11:21.478487 state service/Cluster2: RestartWait -> Starting (start)
00:11:24.051398 state service/Cluster2: Starting -> Forming (loaded)
00:11:24.051398 event node/Cluster2 [resource/Cluster Disk 1]: System error -> - (the witness cannot be reached: no cluster was formed) = 1573
00:11:29.134043 state service/Cluster1: Starting -> Forming (loaded)
00:11:29.134043 event node/Cluster1 [resource/Cluster Disk 1]: System error -> - (the witness cannot be reached: no cluster was formed) = 1573
00:30:00.000000 action action/repair [disk/Quorum]: (RepairDisk)
00:30:00.000000 repair disk/Quorum: (RepairDisk)
00:30:00.000000 action action/mend1 [network/Public]: (MendNetwork)
00:30:00.000000 repair network/Public: (MendNetwork)
00:30:00.000000 action action/mend2 [network/Heartbeat]: (MendNetwork)
00:30:00.000000 repair network/Heartbeat: (MendNetwork)
00:30:00.000000 view view/1: - -> Cluster1, Cluster2 (form) = 4
00:30:00.000000 quorum view/1 [Cluster1, Cluster2]: none -> quorum (of 3, 2 needed) = 2
00:30:00.000000 state route/Cluster1 - Public | Cluster2 - Public: Idle -> Up (open)
00:30:00.000000 state route/Cluster1 - Heartbeat | Cluster2 - Heartbeat: Idle -> Up (open)
00:30:00.000000 state node/Cluster1: Down -> Up (membership)
00:30:00.000000 state node/Cluster2: Down -> Up (membership)
00:30:00.000000 state cluster/XProtectCluster: Down -> Up (quorum)
00:30:00.000000 state interface/Cluster1 - Public: Unavailable -> Up (interface)
00:30:00.000000 state interface/Cluster2 - Public: Unavailable -> Up (interface)
00:30:00.000000 state network/Public: Unavailable -> Up (network)
00:30:00.000000 state interface/Cluster1 - Heartbeat: Unavailable -> Up (interface)
00:30:00.000000 state interface/Cluster2 - Heartbeat: Unavailable -> Up (interface)
00:30:00.000000 state network/Heartbeat: Unavailable -> Up (network)
00:30:00.000000 state interface/Cluster1 - iSCSI: Unavailable -> Up (interface)
00:30:00.000000 state interface/Cluster2 - iSCSI: Unavailable -> Up (interface)
00:30:00.000000 state network/iSCSI: Unavailable -> Up (network)
00:30:00.000000 state service/Cluster1: Forming -> Running (formed)
00:30:00.000000 state service/Cluster2: Forming -> Running (formed)
00:30:00.000000 owner group/Cluster Group: - -> node/Cluster1 (Form) = 0
00:30:00.000000 event node/Cluster1 [group/Cluster Group]: Operational info -> - (bringing the role online) = 1200
00:30:00.000000 owner group/SQL Server (SQLCLUSTER): - -> node/Cluster2 (Form) = 0
00:30:00.000000 event node/Cluster2 [group/SQL Server (SQLCLUSTER)]: Operational info -> - (bringing the role online) = 1200
00:30:00.000000 state resource/Cluster IP Address: Offline -> OnlinePending (bring-online)
00:30:00.000000 state group/Cluster Group: Offline -> Pending (resources)
00:30:00.000000 state resource/Cluster Disk 1: Offline -> OnlinePending (bring-online)
00:30:00.000000 owner group/Milestone XProtect Management Server: - -> node/Cluster1 (Form) = 0
00:30:00.000000 event node/Cluster1 [group/Milestone XProtect Management Server]: Operational info -> - (bringing the role online) = 1200
00:30:00.000000 state resource/SQL IP Address 1: Offline -> OnlinePending (bring-online)
00:30:00.000000 state group/SQL Server (SQLCLUSTER): Offline -> Pending (resources)
00:30:00.000000 state resource/Cluster Disk 2: Offline -> OnlinePending (bring-online)
00:30:00.000000 reserve disk/Data: node/Cluster1 -> node/Cluster2 (preempt)
00:30:00.000000 state resource/Milestone IP Address: Offline -> OnlinePending (bring-online)
00:30:00.000000 state group/Milestone XProtect Management Server: Offline -> Pending (resources)
00:30:01.048097 state resource/Milestone IP Address: OnlinePending -> Online (call-done)
00:30:01.048097 work resource/Milestone IP Address [node/Cluster1]: not working -> working (started)
00:30:01.048097 state group/Milestone XProtect Management Server: Pending -> PartialOnline (resources)
00:30:01.048097 state resource/MILESTONE: Offline -> OnlinePending (bring-online)
00:30:01.048097 state group/Milestone XProtect Management Server: PartialOnline -> Pending (resources)
00:30:01.460544 state resource/SQL IP Address 1: OnlinePending -> Online (call-done)
00:30:01.460544 work resource/SQL IP Address 1 [node/Cluster2]: not working -> working (started)
00:30:01.460544 state resource/SQL Network Name (SQL2016Cluster): Offline -> OnlinePending (bring-online)
00:30:01.654758 state resource/Cluster IP Address: OnlinePending -> Online (call-done)
00:30:01.654758 work resource/Cluster IP Address [node/Cluster1]: not working -> working (started)
00:30:01.654758 state resource/Cluster Name: Offline -> OnlinePending (bring-online)
00:30:02.919707 state resource/MILESTONE: OnlinePending -> Online (call-done)
00:30:02.919707 work resource/MILESTONE [node/Cluster1]: not working -> working (started)
00:30:02.919707 state group/Milestone XProtect Management Server: Pending -> PartialOnline (resources)
00:30:02.919707 state resource/Milestone XProtect Management Server: Offline -> OnlinePending (bring-online)
00:30:02.919707 state group/Milestone XProtect Management Server: PartialOnline -> Pending (resources)
00:30:02.919707 state resource/Milestone XProtect Log Server: Offline -> OnlinePending (bring-online)
00:30:02.919707 state resource/Milestone XProtect Data Collector Server: Offline -> OnlinePending (bring-online)
00:30:03.030335 state resource/Cluster Disk 2: OnlinePending -> Online (call-done)
00:30:03.030335 work resource/Cluster Disk 2 [node/Cluster2]: not working -> working (started)
00:30:03.678480 state resource/Cluster Name: OnlinePending -> Online (call-done)
00:30:03.678480 work resource/Cluster Name [node/Cluster1]: not working -> working (started)
00:30:03.758181 state resource/SQL Network Name (SQL2016Cluster): OnlinePending -> Online (call-done)
00:30:03.758181 work resource/SQL Network Name (SQL2016Cluster) [node/Cluster2]: not working -> working (started)
00:30:03.758181 state group/SQL Server (SQLCLUSTER): Pending -> PartialOnline (resources)
00:30:03.758181 state resource/SQL Server: Offline -> OnlinePending (bring-online)
00:30:03.758181 state group/SQL Server (SQLCLUSTER): PartialOnline -> Pending (resources)
00:30:04.002478 state resource/Cluster Disk 1: OnlinePending -> Online (call-done)
00:30:04.002478 work resource/Cluster Disk 1 [node/Cluster1]: not working -> working (started)
00:30:04.002478 state group/Cluster Group: Pending -> Online (resources)
00:30:04.002478 event node/Cluster1 [group/Cluster Group]: Operational info -> - (the role is online) = 1201
00:30:14.409401 state resource/Milestone XProtect Management Server: OnlinePending -> Online (call-done)
00:30:14.409401 work resource/Milestone XProtect Management Server [node/Cluster1]: not working -> working (started)
00:30:14.409401 state resource/Milestone XProtect Event Server: Offline -> OnlinePending (bring-online)
00:30:22.373058 state resource/Milestone XProtect Event Server: OnlinePending -> Online (call-done)
00:30:22.373058 work resource/Milestone XProtect Event Server [node/Cluster1]: not working -> working (started)
00:30:22.673584 state resource/Milestone XProtect Data Collector Server: OnlinePending -> Online (call-done)
00:30:22.673584 work resource/Milestone XProtect Data Collector Server [node/Cluster1]: not working -> working (started)
00:30:23.726852 state resource/SQL Server: OnlinePending -> Online (call-done)
00:30:23.726852 work resource/SQL Server [node/Cluster2]: not working -> working (started)
00:30:23.726852 state group/SQL Server (SQLCLUSTER): Pending -> PartialOnline (resources)
00:30:23.726852 state resource/SQL Server Agent: Offline -> OnlinePending (bring-online)
00:30:23.726852 state group/SQL Server (SQLCLUSTER): PartialOnline -> Pending (resources)
00:30:26.553321 state resource/Milestone XProtect Log Server: OnlinePending -> Online (call-done)
00:30:26.553321 work resource/Milestone XProtect Log Server [node/Cluster1]: not working -> working (started)
00:30:26.553321 state group/Milestone XProtect Management Server: Pending -> Online (resources)
00:30:26.553321 event node/Cluster1 [group/Milestone XProtect Management Server]: Operational info -> - (the role is online) = 1201
00:30:27.016398 state resource/SQL Server Agent: OnlinePending -> Online (call-done)
00:30:27.016398 work resource/SQL Server Agent [node/Cluster2]: not working -> working (started)
00:30:27.016398 state group/SQL Server (SQLCLUSTER): Pending -> Online (resources)
00:30:27.016398 event node/Cluster2 [group/SQL Server (SQLCLUSTER)]: Operational info -> - (the role is online) = 1201
