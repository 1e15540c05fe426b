# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/cut [interface/Cluster1 - Public]: (PullCable)
00:10:00.000000 fault interface/Cluster1 - Public: (PullCable)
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
00:10:00.000000 state interface/Cluster1 - Public: Up -> Failed (interface)
00:10:00.000000 event node/Cluster1 [interface/Cluster1 - Public]: System error -> - (the interface failed) = 1127
00:10:00.000000 state network/Public: Up -> Partitioned (network)
00:10:00.000000 event node/Cluster1 [network/Public]: System error -> - (some nodes cannot communicate over this network) = 1129
00:10:00.276448 detect resource/Cluster IP Address [node/Cluster1]: (IsAlive) = 540276448
00:10:00.276448 state resource/Cluster IP Address: Online -> Failed (failure)
00:10:00.276448 event node/Cluster1 [resource/Cluster IP Address]: System error -> - (the address failed its health check on its interface) = 1077
00:10:00.276448 event node/Cluster1 [resource/Cluster IP Address]: System error -> - (a resource of a role failed) = 1069
00:10:00.276448 count resource/Cluster IP Address: 1 -> allowed (RestartThreshold) = 1
00:10:00.276448 wait resource/Cluster IP Address: (RestartDelay) = 600776448
00:10:00.276448 state group/Cluster Group: Online -> Failed (resources)
00:10:00.276448 state resource/Cluster Name: Online -> Offline (provider-lost)
00:10:00.776448 state resource/Cluster IP Address: Failed -> OnlinePending (restart)
00:10:00.776448 state group/Cluster Group: Failed -> Pending (resources)
00:10:01.524730 detect resource/Milestone IP Address [node/Cluster1]: (IsAlive) = 541524730
00:10:01.524730 state resource/Milestone IP Address: Online -> Failed (failure)
00:10:01.524730 event node/Cluster1 [resource/Milestone IP Address]: System error -> - (the address failed its health check on its interface) = 1077
00:10:01.524730 event node/Cluster1 [resource/Milestone IP Address]: System error -> - (a resource of a role failed) = 1069
00:10:01.524730 count resource/Milestone IP Address: 1 -> allowed (RestartThreshold) = 1
00:10:01.524730 wait resource/Milestone IP Address: (RestartDelay) = 602024730
00:10:01.524730 state group/Milestone XProtect Management Server: Online -> Failed (resources)
00:10:01.524730 state resource/MILESTONE: Online -> Offline (provider-lost)
00:10:01.524730 state resource/Milestone XProtect Management Server: Online -> Offline (provider-lost)
00:10:01.524730 state resource/Milestone XProtect Log Server: Online -> Offline (provider-lost)
00:10:01.524730 state resource/Milestone XProtect Data Collector Server: Online -> Offline (provider-lost)
00:10:01.524730 state resource/Milestone XProtect Event Server: Online -> Offline (provider-lost)
00:10:02.024730 state resource/Milestone IP Address: Failed -> OnlinePending (restart)
00:10:02.024730 state group/Milestone XProtect Management Server: Failed -> Pending (resources)
00:10:02.289458 detect resource/SQL IP Address 1 [node/Cluster1]: (LooksAlive) = 597289458
00:10:02.289458 state resource/SQL IP Address 1: Online -> Failed (failure)
00:10:02.289458 event node/Cluster1 [resource/SQL IP Address 1]: System error -> - (the address failed its health check on its interface) = 1077
00:10:02.289458 event node/Cluster1 [resource/SQL IP Address 1]: System error -> - (a resource of a role failed) = 1069
00:10:02.289458 count resource/SQL IP Address 1: 1 -> allowed (RestartThreshold) = 1
00:10:02.289458 wait resource/SQL IP Address 1: (RestartDelay) = 602789458
00:10:02.289458 state group/SQL Server (SQLCLUSTER): Online -> Failed (resources)
00:10:02.289458 state resource/SQL Network Name (SQL2016Cluster): Online -> Offline (provider-lost)
00:10:02.289458 state resource/SQL Server: Online -> Offline (provider-lost)
00:10:02.289458 state resource/SQL Server Agent: Online -> Offline (provider-lost)
00:10:02.431206 state resource/Cluster IP Address: OnlinePending -> Failed (call-done)
00:10:02.431206 detect resource/Cluster IP Address [node/Cluster1]: (call) = 602431206
00:10:02.431206 event node/Cluster1 [resource/Cluster IP Address]: System error -> - (the address failed its health check on its interface) = 1077
00:10:02.431206 event node/Cluster1 [resource/Cluster IP Address]: System error -> - (a resource of a role failed) = 1069
00:10:02.431206 count resource/Cluster IP Address: 1 -> refused (RestartThreshold) = 1
00:10:02.431206 state group/Cluster Group: Pending -> Failed (resources)
00:10:02.789458 state resource/SQL IP Address 1: Failed -> OnlinePending (restart)
00:10:02.789458 state group/SQL Server (SQLCLUSTER): Failed -> Pending (resources)
00:10:03.072827 state resource/Milestone IP Address: OnlinePending -> Failed (call-done)
00:10:03.072827 detect resource/Milestone IP Address [node/Cluster1]: (call) = 603072827
00:10:03.072827 event node/Cluster1 [resource/Milestone IP Address]: System error -> - (the address failed its health check on its interface) = 1077
00:10:03.072827 event node/Cluster1 [resource/Milestone IP Address]: System error -> - (a resource of a role failed) = 1069
00:10:03.072827 count resource/Milestone IP Address: 1 -> refused (RestartThreshold) = 1
00:10:03.072827 state group/Milestone XProtect Management Server: Pending -> Failed (resources)
00:10:04.250002 state resource/SQL IP Address 1: OnlinePending -> Failed (call-done)
00:10:04.250002 detect resource/SQL IP Address 1 [node/Cluster1]: (call) = 604250002
00:10:04.250002 event node/Cluster1 [resource/SQL IP Address 1]: System error -> - (the address failed its health check on its interface) = 1077
00:10:04.250002 event node/Cluster1 [resource/SQL IP Address 1]: System error -> - (a resource of a role failed) = 1069
00:10:04.250002 count resource/SQL IP Address 1: 1 -> refused (RestartThreshold) = 1
00:10:04.250002 state group/SQL Server (SQLCLUSTER): Pending -> Failed (resources)
00:10:20.878487 detect node/Cluster1 [node/Cluster2]: route/Cluster1 - Public | Cluster2 - Public -> - (heartbeat) = 599878487
00:10:20.878487 detect node/Cluster2 [node/Cluster1]: route/Cluster1 - Public | Cluster2 - Public -> - (heartbeat) = 599878487
00:10:20.878487 state route/Cluster1 - Public | Cluster2 - Public: Up -> Down (threshold)
00:10:21.478487 state route/Cluster1 - Public | Cluster2 - Public: Down -> Idle (close)
00:10:21.478487 view view/1: Cluster1, Cluster2 -> Cluster1 (regroup) = 2
00:10:21.478487 event node/Cluster1 [node/Cluster2]: System critical -> - (the node left the active membership) = 1135
00:10:21.478487 view view/2: Cluster1, Cluster2 -> Cluster2 (regroup) = 3
00:10:21.478487 event node/Cluster2 [node/Cluster1]: System critical -> - (the node left the active membership) = 1135
00:10:21.478487 quorum view/2 [Cluster2]: none -> pending (of 3, 2 needed) = 1
00:10:21.478487 arbitrate node/Cluster2 [resource/Cluster Disk 1]: (challenge) = 7000000
00:10:21.478487 arbitrate node/Cluster1 [resource/Cluster Disk 1]: (hold)
00:10:21.478487 quorum view/1 [Cluster1]: none -> quorum (of 3, 2 needed) = 2
00:10:21.478487 wait view/1: (a live challenger of the witness) = 628478487
00:10:21.478487 state node/Cluster2: Up -> Down (membership)
00:10:21.478487 state interface/Cluster2 - Public: Up -> Unavailable (interface)
00:10:21.478487 state network/Public: Partitioned -> Down (network)
00:10:21.478487 event node/Cluster1 [network/Public]: System error -> - (no node can use this network) = 1130
00:10:21.478487 state interface/Cluster2 - Heartbeat: Up -> Unavailable (interface)
00:10:21.478487 state interface/Cluster2 - iSCSI: Up -> Unavailable (interface)
00:10:22.313005 reserve disk/Quorum [node/Cluster2]: node/Cluster1 -> node/Cluster1 (defend)
00:10:28.478487 arbitrate node/Cluster2 [resource/Cluster Disk 1]: (lost)
00:10:28.478487 quorum view/2 [Cluster2]: pending -> lost (of 3, 2 needed) = 1
00:10:28.478487 event node/Cluster2 [cluster/XProtectCluster]: System critical -> - (quorum was lost: the Cluster service shuts down) = 1177
00:10:28.478487 event node/Cluster2 [service/Cluster2]: System error -> - (the Cluster service ended with a service-specific error) = 7024
00:10:28.478487 state service/Cluster2: Running -> RestartWait (terminate)
00:10:28.478487 event node/Cluster2 [service/Cluster2]: System error -> - (the Cluster service ended unexpectedly and will be restarted) = 7031
00:10:28.478487 wait service/Cluster2: (ServiceRestartDelay) = 688478487
00:10:28.478487 count node/Cluster2: 3 -> allowed (QuarantineThreshold) = 1
00:10:28.478487 event node/Cluster1 [group/Cluster Group]: System error -> - (the role could not be brought completely online or offline) = 1205
00:10:28.478487 wait resource/Cluster IP Address: (RetryPeriodOnFailure) = 4228478487
00:10:28.478487 event node/Cluster1 [group/SQL Server (SQLCLUSTER)]: System error -> - (the role could not be brought completely online or offline) = 1205
00:10:28.478487 wait resource/SQL IP Address 1: (RetryPeriodOnFailure) = 4228478487
00:10:28.478487 event node/Cluster1 [group/Milestone XProtect Management Server]: System error -> - (the role could not be brought completely online or offline) = 1205
00:10:28.478487 wait resource/Milestone IP Address: (RetryPeriodOnFailure) = 4228478487
00:11:28.478487 state service/Cluster2: RestartWait -> Starting (start)
00:11:31.051398 state service/Cluster2: Starting -> Forming (loaded)
00:11:31.051398 event node/Cluster2 [node/Cluster2]: System critical -> - (this node could not join: it reaches no other node) = 1653
00:11:31.051398 event node/Cluster2 [node/Cluster2]: System error -> - (no cluster was formed: the newest configuration is missing) = 5398
00:40:00.000000 action action/mended [interface/Cluster1 - Public]: (PlugCable)
00:40:00.000000 repair interface/Cluster1 - Public: (PlugCable)
00:40:00.000000 state interface/Cluster1 - Public: Failed -> Up (interface)
00:40:00.000000 event node/Cluster1 [interface/Cluster1 - Public]: Operational info -> - (the interface is up again) = 1125
00:40:00.000000 state network/Public: Down -> Up (network)
00:40:00.000000 event node/Cluster1 [network/Public]: Operational info -> - (the network is up again) = 1128
00:40:00.000000 state service/Cluster2: Forming -> Joining (look-again)
00:40:00.000000 state node/Cluster2: Down -> Joining (membership)
00:40:04.236066 state service/Cluster2: Joining -> Running (joined)
00:40:04.236066 view view/1: Cluster1 -> Cluster1, Cluster2 (join) = 4
00:40:04.236066 state route/Cluster1 - Public | Cluster2 - Public: Idle -> Up (open)
00:40:04.236066 event node/Cluster2 [node/Cluster2]: Operational info -> - (this node joined the cluster) = 1062
00:40:04.236066 state node/Cluster2: Joining -> Up (membership)
00:40:04.236066 state interface/Cluster2 - Public: Unavailable -> Up (interface)
00:40:04.236066 state interface/Cluster2 - Heartbeat: Unavailable -> Up (interface)
00:40:04.236066 state interface/Cluster2 - iSCSI: Unavailable -> Up (interface)
01:10:28.478487 state resource/Cluster IP Address: Failed -> OnlinePending (retry)
01:10:28.478487 state group/Cluster Group: Failed -> Pending (resources)
01:10:28.478487 state resource/SQL IP Address 1: Failed -> OnlinePending (retry)
01:10:28.478487 state group/SQL Server (SQLCLUSTER): Failed -> Pending (resources)
01:10:28.478487 state resource/Milestone IP Address: Failed -> OnlinePending (retry)
01:10:28.478487 state group/Milestone XProtect Management Server: Failed -> Pending (resources)
01:10:29.508301 state resource/SQL IP Address 1: OnlinePending -> Online (call-done)
01:10:29.508301 work resource/SQL IP Address 1 [node/Cluster1]: not working -> working (started)
01:10:29.508301 state group/SQL Server (SQLCLUSTER): Pending -> PartialOnline (resources)
01:10:29.508301 state resource/SQL Network Name (SQL2016Cluster): Offline -> OnlinePending (bring-online)
01:10:29.508301 state group/SQL Server (SQLCLUSTER): PartialOnline -> Pending (resources)
01:10:29.668376 state resource/Milestone IP Address: OnlinePending -> Online (call-done)
01:10:29.668376 work resource/Milestone IP Address [node/Cluster1]: not working -> working (started)
01:10:29.668376 state group/Milestone XProtect Management Server: Pending -> PartialOnline (resources)
01:10:29.668376 state resource/MILESTONE: Offline -> OnlinePending (bring-online)
01:10:29.668376 state group/Milestone XProtect Management Server: PartialOnline -> Pending (resources)
01:10:29.748655 state resource/Cluster IP Address: OnlinePending -> Online (call-done)
01:10:29.748655 work resource/Cluster IP Address [node/Cluster1]: not working -> working (started)
01:10:29.748655 state group/Cluster Group: Pending -> PartialOnline (resources)
01:10:29.748655 state resource/Cluster Name: Offline -> OnlinePending (bring-online)
01:10:29.748655 state group/Cluster Group: PartialOnline -> Pending (resources)
01:10:31.539986 state resource/MILESTONE: OnlinePending -> Online (call-done)
01:10:31.539986 work resource/MILESTONE [node/Cluster1]: not working -> working (started)
01:10:31.539986 state group/Milestone XProtect Management Server: Pending -> PartialOnline (resources)
01:10:31.539986 state resource/Milestone XProtect Management Server: Offline -> OnlinePending (bring-online)
01:10:31.539986 state group/Milestone XProtect Management Server: PartialOnline -> Pending (resources)
01:10:31.539986 state resource/Milestone XProtect Log Server: Offline -> OnlinePending (bring-online)
01:10:31.539986 state resource/Milestone XProtect Data Collector Server: Offline -> OnlinePending (bring-online)
01:10:31.772377 state resource/Cluster Name: OnlinePending -> Online (call-done)
01:10:31.772377 work resource/Cluster Name [node/Cluster1]: not working -> working (started)
01:10:31.772377 state group/Cluster Group: Pending -> Online (resources)
01:10:31.805938 state resource/SQL Network Name (SQL2016Cluster): OnlinePending -> Online (call-done)
01:10:31.805938 work resource/SQL Network Name (SQL2016Cluster) [node/Cluster1]: not working -> working (started)
01:10:31.805938 state group/SQL Server (SQLCLUSTER): Pending -> PartialOnline (resources)
01:10:31.805938 state resource/SQL Server: Offline -> OnlinePending (bring-online)
01:10:31.805938 state group/SQL Server (SQLCLUSTER): PartialOnline -> Pending (resources)
01:10:43.029680 state resource/Milestone XProtect Management Server: OnlinePending -> Online (call-done)
01:10:43.029680 work resource/Milestone XProtect Management Server [node/Cluster1]: not working -> working (started)
01:10:43.029680 state resource/Milestone XProtect Event Server: Offline -> OnlinePending (bring-online)
01:10:50.993337 state resource/Milestone XProtect Event Server: OnlinePending -> Online (call-done)
01:10:50.993337 work resource/Milestone XProtect Event Server [node/Cluster1]: not working -> working (started)
01:10:51.293863 state resource/Milestone XProtect Data Collector Server: OnlinePending -> Online (call-done)
01:10:51.293863 work resource/Milestone XProtect Data Collector Server [node/Cluster1]: not working -> working (started)
01:10:51.774609 state resource/SQL Server: OnlinePending -> Online (call-done)
01:10:51.774609 work resource/SQL Server [node/Cluster1]: not working -> working (started)
01:10:51.774609 state group/SQL Server (SQLCLUSTER): Pending -> PartialOnline (resources)
01:10:51.774609 state resource/SQL Server Agent: Offline -> OnlinePending (bring-online)
01:10:51.774609 state group/SQL Server (SQLCLUSTER): PartialOnline -> Pending (resources)
01:10:55.064155 state resource/SQL Server Agent: OnlinePending -> Online (call-done)
01:10:55.064155 work resource/SQL Server Agent [node/Cluster1]: not working -> working (started)
01:10:55.064155 state group/SQL Server (SQLCLUSTER): Pending -> Online (resources)
01:10:55.173600 state resource/Milestone XProtect Log Server: OnlinePending -> Online (call-done)
01:10:55.173600 work resource/Milestone XProtect Log Server [node/Cluster1]: not working -> working (started)
01:10:55.173600 state group/Milestone XProtect Management Server: Pending -> Online (resources)
