# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/fault1 [node/Cluster1]: (Stop-Computer)
00:10:00.000000 state service/Cluster1: Running -> Stopping (stop)
00:10:00.000000 state node/Cluster1: Up -> Paused (membership)
00:10:00.000000 state drain/Cluster1: Not Initiated -> In Progress (drain)
00:10:00.000000 state resource/Cluster Name: Online -> OfflinePending (take-offline)
00:10:00.000000 work resource/Cluster Name [node/Cluster1]: working -> not working (stopped)
00:10:00.000000 state group/Cluster Group: Online -> Pending (resources)
00:10:00.000000 state resource/Cluster Disk 1: Online -> OfflinePending (take-offline)
00:10:00.000000 work resource/Cluster Disk 1 [node/Cluster1]: working -> not working (stopped)
00:10:00.000000 state resource/SQL Server Agent: Online -> OfflinePending (take-offline)
00:10:00.000000 work resource/SQL Server Agent [node/Cluster1]: working -> not working (stopped)
00:10:00.000000 state group/SQL Server (SQLCLUSTER): Online -> Pending (resources)
00:10:00.000000 state resource/Milestone XProtect Event Server: Online -> OfflinePending (take-offline)
00:10:00.000000 work resource/Milestone XProtect Event Server [node/Cluster1]: working -> not working (stopped)
00:10:00.000000 state group/Milestone XProtect Management Server: Online -> Pending (resources)
00:10:00.000000 state resource/Milestone XProtect Log Server: Online -> OfflinePending (take-offline)
00:10:00.000000 work resource/Milestone XProtect Log Server [node/Cluster1]: working -> not working (stopped)
00:10:00.000000 state resource/Milestone XProtect Data Collector Server: Online -> OfflinePending (take-offline)
00:10:00.000000 work resource/Milestone XProtect Data Collector Server [node/Cluster1]: working -> not working (stopped)
00:10:00.000000 state component/Event Server on Cluster1: Running -> Stopped (stop)
00:10:00.000000 work client/Events and alarms: working -> not working (the service does not work)
00:10:00.000000 state component/Log Server on Cluster1: Running -> Stopped (stop)
00:10:00.000000 work client/Logging: working -> not working (the service does not work)
00:10:00.000000 state component/Data Collector on Cluster1: Running -> Stopped (stop)
00:10:00.000000 work client/System monitor: working -> not working (the service does not work)
00:10:00.300000 state resource/Cluster Name: OfflinePending -> Offline (call-done)
00:10:00.300000 state resource/Cluster IP Address: Online -> OfflinePending (take-offline)
00:10:00.300000 work resource/Cluster IP Address [node/Cluster1]: working -> not working (stopped)
00:10:00.500000 state resource/Cluster IP Address: OfflinePending -> Offline (call-done)
00:10:02.330811 state resource/Cluster Disk 1: OfflinePending -> Offline (call-done)
00:10:02.330811 state group/Cluster Group: Pending -> Offline (resources)
00:10:02.330811 owner group/Cluster Group: node/Cluster1 -> node/Cluster2 (Shutdown) = 0
00:10:02.330811 event node/Cluster2 [group/Cluster Group]: Operational info -> - (the role moves) = 1641
00:10:02.330811 event node/Cluster2 [group/Cluster Group]: Operational info -> - (bringing the role online) = 1200
00:10:02.330811 state resource/Cluster IP Address: Offline -> OnlinePending (bring-online)
00:10:02.330811 state group/Cluster Group: Offline -> Pending (resources)
00:10:02.330811 state resource/Cluster Disk 1: Offline -> OnlinePending (bring-online)
00:10:02.330811 reserve disk/Quorum: node/Cluster1 -> - (release)
00:10:02.330811 reserve disk/Quorum: - -> node/Cluster2 (reserve)
00:10:03.985569 state resource/Cluster IP Address: OnlinePending -> Online (call-done)
00:10:03.985569 work resource/Cluster IP Address [node/Cluster2]: not working -> working (started)
00:10:03.985569 state resource/Cluster Name: Offline -> OnlinePending (bring-online)
00:10:04.619965 state resource/Milestone XProtect Log Server: OfflinePending -> Offline (call-done)
00:10:04.646989 state resource/Milestone XProtect Event Server: OfflinePending -> Offline (call-done)
00:10:04.646989 state resource/Milestone XProtect Management Server: Online -> OfflinePending (take-offline)
00:10:04.646989 work resource/Milestone XProtect Management Server [node/Cluster1]: working -> not working (stopped)
00:10:04.646989 state component/Management Server on Cluster1: Running -> Stopped (stop)
00:10:04.646989 work client/Log in: working -> not working (no Management Server that works answers at its address)
00:10:04.646989 work client/Log in by external provider: working -> not working (no Management Server that works answers at its address)
00:10:04.646989 work client/Configuration: working -> not working (no Management Server that works answers at its address)
00:10:04.646989 work client/Reports: working -> not working (no Management Server works)
00:10:04.646989 work client/API: working -> not working (no Management Server works)
00:10:04.646989 state component/API Gateway on Cluster1: Running -> Waiting (need-lost)
00:10:04.646989 state component/API Gateway on Cluster2: Running -> Waiting (need-lost)
00:10:04.646989 state component/Recording Server REC1 on REC1: Running -> Waiting (need-lost)
00:10:04.646989 state component/Recording Server REC2 on REC2: Running -> Waiting (need-lost)
00:10:04.646989 state component/Failover Recording Server FOREC1 on FOREC1: Running -> Waiting (need-lost)
00:10:04.646989 state component/Mobile Server MOB1 on MOB1: Running -> Waiting (need-lost)
00:10:04.646989 work client/Mobile and web: working -> not working (the service does not work)
00:10:04.646989 state component/Smart Client OPS1 on OPS1: Running -> Waiting (need-lost)
00:10:04.646989 state component/Management Client ADM1 on ADM1: Running -> Waiting (need-lost)
00:10:05.000000 action action/fault2 [disk/Quorum]: (FailDisk)
00:10:05.000000 fault disk/Quorum: (FailDisk)
00:10:05.176519 state resource/SQL Server Agent: OfflinePending -> Offline (call-done)
00:10:05.176519 state group/SQL Server (SQLCLUSTER): Pending -> PartialOnline (resources)
00:10:05.176519 state resource/SQL Server: Online -> OfflinePending (take-offline)
00:10:05.176519 work resource/SQL Server [node/Cluster1]: working -> not working (stopped)
00:10:05.176519 state group/SQL Server (SQLCLUSTER): PartialOnline -> Pending (resources)
00:10:05.176519 state database/Surveillance: ONLINE -> OFFLINE (instance-ended)
00:10:05.176519 state database/Surveillance_IDP: ONLINE -> OFFLINE (instance-ended)
00:10:05.176519 state database/SurveillanceLogServerV2: ONLINE -> OFFLINE (instance-ended)
00:10:05.176519 state component/Identity Provider on Cluster1: Running -> Waiting (need-lost)
00:10:05.176519 state component/Identity Provider on Cluster2: Running -> Waiting (need-lost)
00:10:05.176519 state component/Report Server on Cluster1: Running -> Waiting (need-lost)
00:10:05.176519 state component/Report Server on Cluster2: Running -> Waiting (need-lost)
00:10:06.009291 state resource/Cluster Name: OnlinePending -> Online (call-done)
00:10:06.009291 work resource/Cluster Name [node/Cluster2]: not working -> working (started)
00:10:06.333289 state resource/Cluster Disk 1: OnlinePending -> Failed (call-done)
00:10:06.333289 detect resource/Cluster Disk 1 [node/Cluster2]: (call) = 606333289
00:10:06.333289 event node/Cluster2 [resource/Cluster Disk 1]: System error -> - (the disk was not found) = 1034
00:10:06.333289 event node/Cluster2 [resource/Cluster Disk 1]: System error -> - (a resource of a role failed) = 1069
00:10:06.333289 event node/Cluster2 [resource/Cluster Disk 1]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:10:06.333289 count resource/Cluster Disk 1: 1 -> allowed (RestartThreshold) = 1
00:10:06.333289 wait resource/Cluster Disk 1: (RestartDelay) = 606833289
00:10:06.333289 state group/Cluster Group: Pending -> Failed (resources)
00:10:06.833289 state resource/Cluster Disk 1: Failed -> OnlinePending (restart)
00:10:06.833289 state group/Cluster Group: Failed -> Pending (resources)
00:10:08.905844 state resource/SQL Server: OfflinePending -> Offline (call-done)
00:10:08.905844 state group/SQL Server (SQLCLUSTER): Pending -> PartialOnline (resources)
00:10:08.905844 state resource/SQL Network Name (SQL2016Cluster): Online -> OfflinePending (take-offline)
00:10:08.905844 work resource/SQL Network Name (SQL2016Cluster) [node/Cluster1]: working -> not working (stopped)
00:10:08.905844 state group/SQL Server (SQLCLUSTER): PartialOnline -> Pending (resources)
00:10:08.905844 state resource/Cluster Disk 2: Online -> OfflinePending (take-offline)
00:10:08.905844 work resource/Cluster Disk 2 [node/Cluster1]: working -> not working (stopped)
00:10:08.958742 state resource/Cluster Disk 1: OnlinePending -> Failed (call-done)
00:10:08.958742 detect resource/Cluster Disk 1 [node/Cluster2]: (call) = 608958742
00:10:08.958742 event node/Cluster2 [resource/Cluster Disk 1]: System error -> - (the disk was not found) = 1034
00:10:08.958742 event node/Cluster2 [resource/Cluster Disk 1]: System error -> - (a resource of a role failed) = 1069
00:10:08.958742 event node/Cluster2 [resource/Cluster Disk 1]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:10:08.958742 count resource/Cluster Disk 1: 1 -> refused (RestartThreshold) = 1
00:10:08.958742 state group/Cluster Group: Pending -> Failed (resources)
00:10:08.958742 count group/Cluster Group: 1 -> allowed (FailoverThreshold) = 1
00:10:08.958742 event node/Cluster2 [group/Cluster Group]: Operational info -> - (failover of the role) = 1153
00:10:08.958742 state resource/Cluster Name: Online -> OfflinePending (take-offline)
00:10:08.958742 work resource/Cluster Name [node/Cluster2]: working -> not working (stopped)
00:10:09.205844 state resource/SQL Network Name (SQL2016Cluster): OfflinePending -> Offline (call-done)
00:10:09.205844 state resource/SQL IP Address 1: Online -> OfflinePending (take-offline)
00:10:09.205844 work resource/SQL IP Address 1 [node/Cluster1]: working -> not working (stopped)
00:10:09.258742 state resource/Cluster Name: OfflinePending -> Offline (call-done)
00:10:09.258742 state resource/Cluster IP Address: Online -> OfflinePending (take-offline)
00:10:09.258742 work resource/Cluster IP Address [node/Cluster2]: working -> not working (stopped)
00:10:09.405844 state resource/SQL IP Address 1: OfflinePending -> Offline (call-done)
00:10:09.458742 state resource/Cluster IP Address: OfflinePending -> Offline (call-done)
00:10:09.458742 owner group/Cluster Group: node/Cluster2 -> node/Cluster1 (Failover) = 1
00:10:09.458742 event node/Cluster1 [group/Cluster Group]: Operational info -> - (the role moves) = 1641
00:10:09.458742 event node/Cluster1 [group/Cluster Group]: Operational info -> - (bringing the role online) = 1200
00:10:09.458742 state resource/Cluster Disk 1: Failed -> Offline (moved-away)
00:10:09.458742 state group/Cluster Group: Failed -> Offline (resources)
00:10:09.458742 state resource/Cluster IP Address: Offline -> OnlinePending (bring-online)
00:10:09.458742 state group/Cluster Group: Offline -> Pending (resources)
00:10:09.458742 state resource/Cluster Disk 1: Offline -> OnlinePending (bring-online)
00:10:10.294725 state resource/Cluster Disk 2: OfflinePending -> Offline (call-done)
00:10:10.294725 reserve disk/Data: node/Cluster1 -> - (release)
00:10:10.294725 state group/SQL Server (SQLCLUSTER): Pending -> Offline (resources)
00:10:10.294725 owner group/SQL Server (SQLCLUSTER): node/Cluster1 -> node/Cluster2 (Shutdown) = 0
00:10:10.294725 event node/Cluster2 [group/SQL Server (SQLCLUSTER)]: Operational info -> - (the role moves) = 1641
00:10:10.294725 event node/Cluster2 [group/SQL Server (SQLCLUSTER)]: Operational info -> - (bringing the role online) = 1200
00:10:10.294725 state resource/SQL IP Address 1: Offline -> OnlinePending (bring-online)
00:10:10.294725 state group/SQL Server (SQLCLUSTER): Offline -> Pending (resources)
00:10:10.294725 state resource/Cluster Disk 2: Offline -> OnlinePending (bring-online)
00:10:10.294725 reserve disk/Data: - -> node/Cluster2 (reserve)
00:10:10.728910 state resource/Cluster IP Address: OnlinePending -> Online (call-done)
00:10:10.728910 work resource/Cluster IP Address [node/Cluster1]: not working -> working (started)
00:10:10.728910 state resource/Cluster Name: Offline -> OnlinePending (bring-online)
00:10:11.529813 state resource/Milestone XProtect Data Collector Server: OfflinePending -> Offline (call-done)
00:10:11.755269 state resource/SQL IP Address 1: OnlinePending -> Online (call-done)
00:10:11.755269 work resource/SQL IP Address 1 [node/Cluster2]: not working -> working (started)
00:10:11.755269 state resource/SQL Network Name (SQL2016Cluster): Offline -> OnlinePending (bring-online)
00:10:13.325060 state resource/Cluster Disk 2: OnlinePending -> Online (call-done)
00:10:13.325060 work resource/Cluster Disk 2 [node/Cluster2]: not working -> working (started)
00:10:14.052906 state resource/SQL Network Name (SQL2016Cluster): OnlinePending -> Online (call-done)
00:10:14.052906 work resource/SQL Network Name (SQL2016Cluster) [node/Cluster2]: not working -> working (started)
00:10:14.052906 state group/SQL Server (SQLCLUSTER): Pending -> PartialOnline (resources)
00:10:14.052906 state resource/SQL Server: Offline -> OnlinePending (bring-online)
00:10:14.052906 state group/SQL Server (SQLCLUSTER): PartialOnline -> Pending (resources)
00:10:14.106315 state resource/Cluster Disk 1: OnlinePending -> Failed (call-done)
00:10:14.106315 detect resource/Cluster Disk 1 [node/Cluster1]: (call) = 614106315
00:10:14.106315 event node/Cluster1 [resource/Cluster Disk 1]: System error -> - (the disk was not found) = 1034
00:10:14.106315 event node/Cluster1 [resource/Cluster Disk 1]: System error -> - (a resource of a role failed) = 1069
00:10:14.106315 event node/Cluster1 [resource/Cluster Disk 1]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:10:14.106315 count resource/Cluster Disk 1: 1 -> allowed (RestartThreshold) = 1
00:10:14.106315 wait resource/Cluster Disk 1: (RestartDelay) = 614606315
00:10:14.106315 state group/Cluster Group: Pending -> Failed (resources)
00:10:14.606315 state resource/Cluster Disk 1: Failed -> OnlinePending (restart)
00:10:14.606315 state group/Cluster Group: Failed -> Pending (resources)
00:10:14.946124 state resource/Cluster Name: OnlinePending -> Online (call-done)
00:10:14.946124 work resource/Cluster Name [node/Cluster1]: not working -> working (started)
00:10:16.215644 state resource/Milestone XProtect Management Server: OfflinePending -> Offline (call-done)
00:10:16.215644 state group/Milestone XProtect Management Server: Pending -> PartialOnline (resources)
00:10:16.215644 state resource/MILESTONE: Online -> OfflinePending (take-offline)
00:10:16.215644 work resource/MILESTONE [node/Cluster1]: working -> not working (stopped)
00:10:16.215644 state group/Milestone XProtect Management Server: PartialOnline -> Pending (resources)
00:10:16.308871 state resource/Cluster Disk 1: OnlinePending -> Failed (call-done)
00:10:16.308871 detect resource/Cluster Disk 1 [node/Cluster1]: (call) = 616308871
00:10:16.308871 event node/Cluster1 [resource/Cluster Disk 1]: System error -> - (the disk was not found) = 1034
00:10:16.308871 event node/Cluster1 [resource/Cluster Disk 1]: System error -> - (a resource of a role failed) = 1069
00:10:16.308871 event node/Cluster1 [resource/Cluster Disk 1]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:10:16.308871 count resource/Cluster Disk 1: 1 -> refused (RestartThreshold) = 1
00:10:16.308871 state group/Cluster Group: Pending -> Failed (resources)
00:10:16.308871 count group/Cluster Group: 1 -> refused (FailoverThreshold) = 1
00:10:16.308871 event node/Cluster1 [group/Cluster Group]: System error -> - (the role used up its failover threshold and is left failed) = 1254
00:10:16.308871 event node/Cluster1 [group/Cluster Group]: System error -> - (the role could not be brought completely online or offline) = 1205
00:10:16.308871 wait resource/Cluster Disk 1: (RetryPeriodOnFailure) = 4216308871
00:10:16.515644 state resource/MILESTONE: OfflinePending -> Offline (call-done)
00:10:16.515644 state group/Milestone XProtect Management Server: Pending -> PartialOnline (resources)
00:10:16.515644 state resource/Milestone IP Address: Online -> OfflinePending (take-offline)
00:10:16.515644 work resource/Milestone IP Address [node/Cluster1]: working -> not working (stopped)
00:10:16.515644 state group/Milestone XProtect Management Server: PartialOnline -> Pending (resources)
00:10:16.715644 state resource/Milestone IP Address: OfflinePending -> Offline (call-done)
00:10:16.715644 state group/Milestone XProtect Management Server: Pending -> Offline (resources)
00:10:16.715644 owner group/Milestone XProtect Management Server: node/Cluster1 -> node/Cluster2 (Shutdown) = 0
00:10:16.715644 event node/Cluster2 [group/Milestone XProtect Management Server]: Operational info -> - (the role moves) = 1641
00:10:16.715644 event node/Cluster2 [group/Milestone XProtect Management Server]: Operational info -> - (bringing the role online) = 1200
00:10:16.715644 state resource/Milestone IP Address: Offline -> OnlinePending (bring-online)
00:10:16.715644 state group/Milestone XProtect Management Server: Offline -> Pending (resources)
00:10:16.715644 state resource/Cluster Name: Online -> OfflinePending (take-offline)
00:10:16.715644 work resource/Cluster Name [node/Cluster1]: working -> not working (stopped)
00:10:17.015644 state resource/Cluster Name: OfflinePending -> Offline (call-done)
00:10:17.015644 state resource/Cluster IP Address: Online -> OfflinePending (take-offline)
00:10:17.015644 work resource/Cluster IP Address [node/Cluster1]: working -> not working (stopped)
00:10:17.215644 state resource/Cluster IP Address: OfflinePending -> Offline (call-done)
00:10:17.215644 owner group/Cluster Group: node/Cluster1 -> node/Cluster2 (Shutdown) = 1
00:10:17.215644 event node/Cluster2 [group/Cluster Group]: Operational info -> - (the role moves) = 1641
00:10:17.215644 event node/Cluster2 [group/Cluster Group]: Operational info -> - (bringing the role online) = 1200
00:10:17.215644 state drain/Cluster1: In Progress -> Completed (drain)
00:10:17.215644 state resource/Cluster Disk 1: Failed -> Offline (moved-away)
00:10:17.215644 state group/Cluster Group: Failed -> Offline (resources)
00:10:17.215644 state resource/Cluster IP Address: Offline -> OnlinePending (bring-online)
00:10:17.215644 state group/Cluster Group: Offline -> Pending (resources)
00:10:17.215644 state resource/Cluster Disk 1: Offline -> OnlinePending (bring-online)
00:10:17.215644 state service/Cluster1: Stopping -> Stopped (left)
00:10:17.215644 event node/Cluster1 [node/Cluster1]: Operational info -> - (the Cluster service was stopped in order) = 1063
00:10:17.215644 state route/Cluster1 - Public | Cluster2 - Public: Up -> Idle (close)
00:10:17.215644 state route/Cluster1 - Heartbeat | Cluster2 - Heartbeat: Up -> Idle (close)
00:10:17.215644 view view/2: Cluster1, Cluster2 -> Cluster2 (leave) = 2
00:10:17.215644 quorum view/2 [Cluster2]: quorum -> lost (of 3, 2 needed) = 1
00:10:17.215644 event node/Cluster2 [cluster/XProtectCluster]: System critical -> - (quorum was lost: the Cluster service shuts down) = 1177
00:10:17.215644 event node/Cluster2 [service/Cluster2]: System error -> - (the Cluster service ended with a service-specific error) = 7024
00:10:17.215644 work resource/SQL IP Address 1 [node/Cluster2]: working -> not working (terminated)
00:10:17.215644 work resource/SQL Network Name (SQL2016Cluster) [node/Cluster2]: working -> not working (terminated)
00:10:17.215644 work resource/Cluster Disk 2 [node/Cluster2]: working -> not working (terminated)
00:10:17.215644 state drain/Cluster1: Completed -> Not Initiated (drain)
00:10:17.215644 state node/Cluster1: Paused -> Down (membership)
00:10:17.215644 state node/Cluster2: Up -> Down (membership)
00:10:17.215644 state cluster/XProtectCluster: Up -> Down (quorum)
00:10:17.215644 state interface/Cluster1 - Public: Up -> Unavailable (interface)
00:10:17.215644 state interface/Cluster2 - Public: Up -> Unavailable (interface)
00:10:17.215644 state network/Public: Up -> Unavailable (network)
00:10:17.215644 state interface/Cluster1 - Heartbeat: Up -> Unavailable (interface)
00:10:17.215644 state interface/Cluster2 - Heartbeat: Up -> Unavailable (interface)
00:10:17.215644 state network/Heartbeat: Up -> Unavailable (network)
00:10:17.215644 state interface/Cluster1 - iSCSI: Up -> Unavailable (interface)
00:10:17.215644 state interface/Cluster2 - iSCSI: Up -> Unavailable (interface)
00:10:17.215644 state network/iSCSI: Up -> Unavailable (network)
00:10:17.215644 state service/Cluster2: Running -> RestartWait (terminate)
00:10:17.215644 event node/Cluster2 [service/Cluster2]: System error -> - (the Cluster service ended unexpectedly and will be restarted) = 7031
00:10:17.215644 wait service/Cluster2: (ServiceRestartDelay) = 677215644
00:10:17.215644 state resource/Cluster IP Address: OnlinePending -> Offline (owner-lost)
00:10:17.215644 state resource/Cluster Disk 1: OnlinePending -> Offline (owner-lost)
00:10:17.215644 state group/Cluster Group: Pending -> Offline (resources)
00:10:17.215644 owner group/Cluster Group: node/Cluster2 -> - (NodeDown) = 1
00:10:17.215644 state resource/SQL IP Address 1: Online -> Offline (owner-lost)
00:10:17.215644 state resource/SQL Network Name (SQL2016Cluster): Online -> Offline (owner-lost)
00:10:17.215644 state resource/Cluster Disk 2: Online -> Offline (owner-lost)
00:10:17.215644 state resource/SQL Server: OnlinePending -> Offline (owner-lost)
00:10:17.215644 state group/SQL Server (SQLCLUSTER): Pending -> Offline (resources)
00:10:17.215644 owner group/SQL Server (SQLCLUSTER): node/Cluster2 -> - (NodeDown) = 0
00:10:17.215644 state resource/Milestone IP Address: OnlinePending -> Offline (owner-lost)
00:10:17.215644 state group/Milestone XProtect Management Server: Pending -> Offline (resources)
00:10:17.215644 owner group/Milestone XProtect Management Server: node/Cluster2 -> - (NodeDown) = 0
00:10:17.215644 state host/Cluster1: Running -> ShuttingDown (go-down)
00:10:17.215644 state component/IIS on Cluster1: Running -> Stopped (stop)
00:10:17.215644 state component/Identity Provider on Cluster1: Waiting -> Stopped (stop)
00:10:17.215644 state component/API Gateway on Cluster1: Waiting -> Stopped (stop)
00:10:17.215644 state component/Service Channel on Cluster1: Running -> Stopped (stop)
00:10:17.215644 state component/Report Server on Cluster1: Waiting -> Stopped (stop)
00:10:43.982044 state host/Cluster1: ShuttingDown -> Off (went-down)
00:11:17.215644 state service/Cluster2: RestartWait -> Starting (start)
00:11:19.788555 state service/Cluster2: Starting -> Forming (loaded)
00:11:19.788555 event node/Cluster2 [resource/Cluster Disk 1]: System error -> - (the witness cannot be reached: no cluster was formed) = 1573
