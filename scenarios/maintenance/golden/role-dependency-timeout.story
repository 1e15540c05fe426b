# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/loss1 [node/Cluster1]: (PowerLoss)
00:10:00.000000 fault host/Cluster1: (PowerLoss)
00:10:00.000000 action action/loss2 [node/Cluster2]: (PowerLoss)
00:10:00.000000 fault host/Cluster2: (PowerLoss)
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
00:10:00.000000 state host/Cluster2: Running -> Off (power-loss)
00:10:00.000000 state service/Cluster1: Running -> Stopped (host-gone)
00:10:00.000000 quorum view/1 [Cluster1, Cluster2]: quorum -> none (nobody is left) = 0
00:10:00.000000 state node/Cluster1: Up -> Down (membership)
00:10:00.000000 state node/Cluster2: Up -> Down (membership)
00:10:00.000000 state cluster/XProtectCluster: Up -> Down (quorum)
00:10:00.000000 state interface/Cluster1 - Public: Up -> Unavailable (interface)
00:10:00.000000 state interface/Cluster2 - Public: Up -> Unavailable (interface)
00:10:00.000000 state network/Public: Up -> Unavailable (network)
00:10:00.000000 state interface/Cluster1 - Heartbeat: Up -> Unavailable (interface)
00:10:00.000000 state interface/Cluster2 - Heartbeat: Up -> Unavailable (interface)
00:10:00.000000 state network/Heartbeat: Up -> Unavailable (network)
00:10:00.000000 state interface/Cluster1 - iSCSI: Up -> Unavailable (interface)
00:10:00.000000 state interface/Cluster2 - iSCSI: Up -> Unavailable (interface)
00:10:00.000000 state network/iSCSI: Up -> Unavailable (network)
00:10:00.000000 state service/Cluster2: Running -> Stopped (host-gone)
00:10:00.000000 state route/Cluster1 - Public | Cluster2 - Public: Up -> Idle (close)
00:10:00.000000 state route/Cluster1 - Heartbeat | Cluster2 - Heartbeat: Up -> Idle (close)
00:10:00.000000 state resource/Cluster IP Address: Online -> Offline (owner-lost)
00:10:00.000000 state resource/Cluster Name: Online -> Offline (owner-lost)
00:10:00.000000 state group/Cluster Group: Online -> PartialOnline (resources)
00:10:00.000000 state resource/Cluster Disk 1: Online -> Offline (owner-lost)
00:10:00.000000 state group/Cluster Group: PartialOnline -> Offline (resources)
00:10:00.000000 owner group/Cluster Group: node/Cluster1 -> - (NodeDown) = 0
00:10:00.000000 state resource/SQL IP Address 1: Online -> Offline (owner-lost)
00:10:00.000000 state resource/SQL Network Name (SQL2016Cluster): Online -> Offline (owner-lost)
00:10:00.000000 state resource/Cluster Disk 2: Online -> Offline (owner-lost)
00:10:00.000000 state resource/SQL Server: Online -> Offline (owner-lost)
00:10:00.000000 state resource/SQL Server Agent: Online -> Offline (owner-lost)
00:10:00.000000 state group/SQL Server (SQLCLUSTER): Online -> Offline (resources)
00:10:00.000000 owner group/SQL Server (SQLCLUSTER): node/Cluster1 -> - (NodeDown) = 0
00:10:00.000000 state resource/Milestone IP Address: Online -> Offline (owner-lost)
00:10:00.000000 state resource/MILESTONE: Online -> Offline (owner-lost)
00:10:00.000000 state resource/Milestone XProtect Management Server: Online -> Offline (owner-lost)
00:10:00.000000 state resource/Milestone XProtect Event Server: Online -> Offline (owner-lost)
00:10:00.000000 state group/Milestone XProtect Management Server: Online -> PartialOnline (resources)
00:10:00.000000 state resource/Milestone XProtect Log Server: Online -> Offline (owner-lost)
00:10:00.000000 state resource/Milestone XProtect Data Collector Server: Online -> Offline (owner-lost)
00:10:00.000000 state group/Milestone XProtect Management Server: PartialOnline -> Offline (resources)
00:10:00.000000 owner group/Milestone XProtect Management Server: node/Cluster1 -> - (NodeDown) = 0
00:15:00.000000 action action/break [resource/SQL Server]: (BreakService)
00:15:00.000000 fault resource/SQL Server: (BreakService)
00:20:00.000000 action action/on1 [node/Cluster1]: (PowerOn)
00:20:00.000000 repair host/Cluster1: (PowerOn)
00:20:00.000000 action action/on2 [node/Cluster2]: (PowerOn)
00:20:00.000000 repair host/Cluster2: (PowerOn)
00:20:00.000000 state host/Cluster1: Off -> Booting (power-on)
00:20:00.000000 state host/Cluster2: Off -> Booting (power-on)
00:21:20.952039 state host/Cluster2: Booting -> Running (booted)
00:21:20.952039 state service/Cluster2: Stopped -> Starting (start)
00:21:23.524950 state service/Cluster2: Starting -> Forming (loaded)
00:21:23.524950 quorum view/2 [Cluster2]: none -> pending (of 3, 2 needed) = 1
00:21:23.524950 arbitrate node/Cluster2 [resource/Cluster Disk 1]: (challenge) = 7000000
00:21:30.524950 reserve disk/Quorum: node/Cluster1 -> node/Cluster2 (preempt)
00:21:30.524950 arbitrate node/Cluster2 [resource/Cluster Disk 1]: (won)
00:21:30.524950 view view/2: - -> Cluster2 (form) = 2
00:21:30.524950 quorum view/2 [Cluster2]: pending -> quorum (of 3, 2 needed) = 2
00:21:30.524950 wait group/Milestone XProtect Management Server: (GroupDependencyTimeout) = 1890524950
00:21:30.524950 state node/Cluster2: Down -> Up (membership)
00:21:30.524950 state cluster/XProtectCluster: Down -> Up (quorum)
00:21:30.524950 state interface/Cluster2 - Public: Unavailable -> Up (interface)
00:21:30.524950 state network/Public: Unavailable -> Up (network)
00:21:30.524950 state interface/Cluster2 - Heartbeat: Unavailable -> Up (interface)
00:21:30.524950 state network/Heartbeat: Unavailable -> Up (network)
00:21:30.524950 state interface/Cluster2 - iSCSI: Unavailable -> Up (interface)
00:21:30.524950 state network/iSCSI: Unavailable -> Up (network)
00:21:30.524950 state service/Cluster2: Forming -> Running (formed)
00:21:30.524950 owner group/Cluster Group: - -> node/Cluster2 (Form) = 0
00:21:30.524950 event node/Cluster2 [group/Cluster Group]: Operational info -> - (bringing the role online) = 1200
00:21:30.524950 owner group/SQL Server (SQLCLUSTER): - -> node/Cluster2 (Form) = 0
00:21:30.524950 event node/Cluster2 [group/SQL Server (SQLCLUSTER)]: Operational info -> - (bringing the role online) = 1200
00:21:30.524950 state resource/Cluster IP Address: Offline -> OnlinePending (bring-online)
00:21:30.524950 state group/Cluster Group: Offline -> Pending (resources)
00:21:30.524950 state resource/Cluster Disk 1: Offline -> OnlinePending (bring-online)
00:21:30.524950 state resource/SQL IP Address 1: Offline -> OnlinePending (bring-online)
00:21:30.524950 state group/SQL Server (SQLCLUSTER): Offline -> Pending (resources)
00:21:30.524950 state resource/Cluster Disk 2: Offline -> OnlinePending (bring-online)
00:21:30.524950 reserve disk/Data: node/Cluster1 -> node/Cluster2 (preempt)
00:21:31.985494 state resource/SQL IP Address 1: OnlinePending -> Online (call-done)
00:21:31.985494 work resource/SQL IP Address 1 [node/Cluster2]: not working -> working (started)
00:21:31.985494 state resource/SQL Network Name (SQL2016Cluster): Offline -> OnlinePending (bring-online)
00:21:32.179708 state resource/Cluster IP Address: OnlinePending -> Online (call-done)
00:21:32.179708 work resource/Cluster IP Address [node/Cluster2]: not working -> working (started)
00:21:32.179708 state resource/Cluster Name: Offline -> OnlinePending (bring-online)
00:21:33.555285 state resource/Cluster Disk 2: OnlinePending -> Online (call-done)
00:21:33.555285 work resource/Cluster Disk 2 [node/Cluster2]: not working -> working (started)
00:21:34.203430 state resource/Cluster Name: OnlinePending -> Online (call-done)
00:21:34.203430 work resource/Cluster Name [node/Cluster2]: not working -> working (started)
00:21:34.283131 state resource/SQL Network Name (SQL2016Cluster): OnlinePending -> Online (call-done)
00:21:34.283131 work resource/SQL Network Name (SQL2016Cluster) [node/Cluster2]: not working -> working (started)
00:21:34.283131 state group/SQL Server (SQLCLUSTER): Pending -> PartialOnline (resources)
00:21:34.283131 state resource/SQL Server: Offline -> OnlinePending (bring-online)
00:21:34.283131 state group/SQL Server (SQLCLUSTER): PartialOnline -> Pending (resources)
00:21:34.527428 state resource/Cluster Disk 1: OnlinePending -> Online (call-done)
00:21:34.527428 work resource/Cluster Disk 1 [node/Cluster2]: not working -> working (started)
00:21:34.527428 state group/Cluster Group: Pending -> Online (resources)
00:21:34.527428 event node/Cluster2 [group/Cluster Group]: Operational info -> - (the role is online) = 1201
00:21:47.549101 state host/Cluster1: Booting -> Running (booted)
00:21:47.549101 state service/Cluster1: Stopped -> Starting (start)
00:21:54.251802 state resource/SQL Server: OnlinePending -> Failed (call-done)
00:21:54.251802 detect resource/SQL Server [node/Cluster2]: (call) = 1314251802
00:21:54.251802 event node/Cluster2 [resource/SQL Server]: System error -> - (the service could not be started) = 1041
00:21:54.251802 event node/Cluster2 [resource/SQL Server]: System error -> - (a resource of a role failed) = 1069
00:21:54.251802 count resource/SQL Server: 1 -> allowed (RestartThreshold) = 1
00:21:54.251802 wait resource/SQL Server: (RestartDelay) = 1314751802
00:21:54.251802 state group/SQL Server (SQLCLUSTER): Pending -> Failed (resources)
00:21:54.751802 state resource/SQL Server: Failed -> OnlinePending (restart)
00:21:54.751802 state group/SQL Server (SQLCLUSTER): Failed -> Pending (resources)
00:21:55.204657 state service/Cluster1: Starting -> Joining (loaded)
00:21:55.204657 state node/Cluster1: Down -> Joining (membership)
00:21:58.827211 state service/Cluster1: Joining -> Running (joined)
00:21:58.827211 view view/1: Cluster2 -> Cluster1, Cluster2 (join) = 3
00:21:58.827211 state route/Cluster1 - Public | Cluster2 - Public: Idle -> Up (open)
00:21:58.827211 state route/Cluster1 - Heartbeat | Cluster2 - Heartbeat: Idle -> Up (open)
00:21:58.827211 quorum view/1 [Cluster1, Cluster2]: none -> quorum (of 3, 2 needed) = 3
00:21:58.827211 event node/Cluster1 [node/Cluster1]: Operational info -> - (this node joined the cluster) = 1062
00:21:58.827211 state node/Cluster1: Joining -> Up (membership)
00:21:58.827211 state interface/Cluster1 - Public: Unavailable -> Up (interface)
00:21:58.827211 state interface/Cluster1 - Heartbeat: Unavailable -> Up (interface)
00:21:58.827211 state interface/Cluster1 - iSCSI: Unavailable -> Up (interface)
00:22:06.204221 state resource/SQL Server: OnlinePending -> Failed (call-done)
00:22:06.204221 detect resource/SQL Server [node/Cluster2]: (call) = 1326204221
00:22:06.204221 event node/Cluster2 [resource/SQL Server]: System error -> - (the service could not be started) = 1041
00:22:06.204221 event node/Cluster2 [resource/SQL Server]: System error -> - (a resource of a role failed) = 1069
00:22:06.204221 count resource/SQL Server: 1 -> refused (RestartThreshold) = 1
00:22:06.204221 state group/SQL Server (SQLCLUSTER): Pending -> Failed (resources)
00:22:06.204221 count group/SQL Server (SQLCLUSTER): 1 -> allowed (FailoverThreshold) = 1
00:22:06.204221 event node/Cluster2 [group/SQL Server (SQLCLUSTER)]: Operational info -> - (failover of the role) = 1153
00:22:06.204221 state resource/SQL Network Name (SQL2016Cluster): Online -> OfflinePending (take-offline)
00:22:06.204221 work resource/SQL Network Name (SQL2016Cluster) [node/Cluster2]: working -> not working (stopped)
00:22:06.204221 state resource/Cluster Disk 2: Online -> OfflinePending (take-offline)
00:22:06.204221 work resource/Cluster Disk 2 [node/Cluster2]: working -> not working (stopped)
00:22:06.504221 state resource/SQL Network Name (SQL2016Cluster): OfflinePending -> Offline (call-done)
00:22:06.504221 state resource/SQL IP Address 1: Online -> OfflinePending (take-offline)
00:22:06.504221 work resource/SQL IP Address 1 [node/Cluster2]: working -> not working (stopped)
00:22:06.704221 state resource/SQL IP Address 1: OfflinePending -> Offline (call-done)
00:22:07.593102 state resource/Cluster Disk 2: OfflinePending -> Offline (call-done)
00:22:07.593102 reserve disk/Data: node/Cluster2 -> - (release)
00:22:07.593102 owner group/SQL Server (SQLCLUSTER): node/Cluster2 -> node/Cluster1 (Failover) = 1
00:22:07.593102 event node/Cluster1 [group/SQL Server (SQLCLUSTER)]: Operational info -> - (the role moves) = 1641
00:22:07.593102 event node/Cluster1 [group/SQL Server (SQLCLUSTER)]: Operational info -> - (bringing the role online) = 1200
00:22:07.593102 state resource/SQL Server: Failed -> Offline (moved-away)
00:22:07.593102 state group/SQL Server (SQLCLUSTER): Failed -> Offline (resources)
00:22:07.593102 state resource/SQL IP Address 1: Offline -> OnlinePending (bring-online)
00:22:07.593102 state group/SQL Server (SQLCLUSTER): Offline -> Pending (resources)
00:22:07.593102 state resource/Cluster Disk 2: Offline -> OnlinePending (bring-online)
00:22:07.593102 reserve disk/Data: - -> node/Cluster1 (reserve)
00:22:08.622916 state resource/SQL IP Address 1: OnlinePending -> Online (call-done)
00:22:08.622916 work resource/SQL IP Address 1 [node/Cluster1]: not working -> working (started)
00:22:08.622916 state resource/SQL Network Name (SQL2016Cluster): Offline -> OnlinePending (bring-online)
00:22:10.522067 state resource/Cluster Disk 2: OnlinePending -> Online (call-done)
00:22:10.522067 work resource/Cluster Disk 2 [node/Cluster1]: not working -> working (started)
00:22:10.640208 state resource/SQL Network Name (SQL2016Cluster): OnlinePending -> Online (call-done)
00:22:10.640208 work resource/SQL Network Name (SQL2016Cluster) [node/Cluster1]: not working -> working (started)
00:22:10.640208 state group/SQL Server (SQLCLUSTER): Pending -> PartialOnline (resources)
00:22:10.640208 state resource/SQL Server: Offline -> OnlinePending (bring-online)
00:22:10.640208 state group/SQL Server (SQLCLUSTER): PartialOnline -> Pending (resources)
00:22:13.297761 state resource/SQL Server: OnlinePending -> Failed (call-done)
00:22:13.297761 detect resource/SQL Server [node/Cluster1]: (call) = 1333297761
00:22:13.297761 event node/Cluster1 [resource/SQL Server]: System error -> - (the service could not be started) = 1041
00:22:13.297761 event node/Cluster1 [resource/SQL Server]: System error -> - (a resource of a role failed) = 1069
00:22:13.297761 count resource/SQL Server: 1 -> allowed (RestartThreshold) = 1
00:22:13.297761 wait resource/SQL Server: (RestartDelay) = 1333797761
00:22:13.297761 state group/SQL Server (SQLCLUSTER): Pending -> Failed (resources)
00:22:13.797761 state resource/SQL Server: Failed -> OnlinePending (restart)
00:22:13.797761 state group/SQL Server (SQLCLUSTER): Failed -> Pending (resources)
00:22:56.649592 state resource/SQL Server: OnlinePending -> Failed (call-done)
00:22:56.649592 detect resource/SQL Server [node/Cluster1]: (call) = 1376649592
00:22:56.649592 event node/Cluster1 [resource/SQL Server]: System error -> - (the service could not be started) = 1041
00:22:56.649592 event node/Cluster1 [resource/SQL Server]: System error -> - (a resource of a role failed) = 1069
00:22:56.649592 count resource/SQL Server: 1 -> refused (RestartThreshold) = 1
00:22:56.649592 state group/SQL Server (SQLCLUSTER): Pending -> Failed (resources)
00:22:56.649592 count group/SQL Server (SQLCLUSTER): 1 -> refused (FailoverThreshold) = 1
00:22:56.649592 event node/Cluster1 [group/SQL Server (SQLCLUSTER)]: System error -> - (the role used up its failover threshold and is left failed) = 1254
00:22:56.649592 event node/Cluster1 [group/SQL Server (SQLCLUSTER)]: System error -> - (the role could not be brought completely online or offline) = 1205
00:22:56.649592 wait resource/SQL Server: (RetryPeriodOnFailure) = 4976649592
00:31:30.524950 owner group/Milestone XProtect Management Server: - -> node/Cluster1 (Form) = 0
00:31:30.524950 event node/Cluster1 [group/Milestone XProtect Management Server]: Operational info -> - (bringing the role online) = 1200
00:31:30.524950 state resource/Milestone IP Address: Offline -> OnlinePending (bring-online)
00:31:30.524950 state group/Milestone XProtect Management Server: Offline -> Pending (resources)
00:31:31.573047 state resource/Milestone IP Address: OnlinePending -> Online (call-done)
00:31:31.573047 work resource/Milestone IP Address [node/Cluster1]: not working -> working (started)
00:31:31.573047 state group/Milestone XProtect Management Server: Pending -> PartialOnline (resources)
00:31:31.573047 state resource/MILESTONE: Offline -> OnlinePending (bring-online)
00:31:31.573047 state group/Milestone XProtect Management Server: PartialOnline -> Pending (resources)
00:31:33.444657 state resource/MILESTONE: OnlinePending -> Online (call-done)
00:31:33.444657 work resource/MILESTONE [node/Cluster1]: not working -> working (started)
00:31:33.444657 state group/Milestone XProtect Management Server: Pending -> PartialOnline (resources)
00:31:33.444657 state resource/Milestone XProtect Management Server: Offline -> OnlinePending (bring-online)
00:31:33.444657 state group/Milestone XProtect Management Server: PartialOnline -> Pending (resources)
00:31:33.444657 state resource/Milestone XProtect Log Server: Offline -> OnlinePending (bring-online)
00:31:33.444657 state resource/Milestone XProtect Data Collector Server: Offline -> OnlinePending (bring-online)
00:31:44.934351 state resource/Milestone XProtect Management Server: OnlinePending -> Online (call-done)
00:31:44.934351 work resource/Milestone XProtect Management Server [node/Cluster1]: not working -> working (started)
00:31:44.934351 state resource/Milestone XProtect Event Server: Offline -> OnlinePending (bring-online)
00:31:52.898008 state resource/Milestone XProtect Event Server: OnlinePending -> Online (call-done)
00:31:52.898008 work resource/Milestone XProtect Event Server [node/Cluster1]: not working -> working (started)
00:31:53.198534 state resource/Milestone XProtect Data Collector Server: OnlinePending -> Online (call-done)
00:31:53.198534 work resource/Milestone XProtect Data Collector Server [node/Cluster1]: not working -> working (started)
00:31:57.078271 state resource/Milestone XProtect Log Server: OnlinePending -> Online (call-done)
00:31:57.078271 work resource/Milestone XProtect Log Server [node/Cluster1]: not working -> working (started)
00:31:57.078271 state group/Milestone XProtect Management Server: Pending -> Online (resources)
00:31:57.078271 event node/Cluster1 [group/Milestone XProtect Management Server]: Operational info -> - (the role is online) = 1201
