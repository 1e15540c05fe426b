# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/disk [disk/Quorum]: (FailDisk)
00:10:00.000000 fault disk/Quorum: (FailDisk)
00:10:00.000000 work resource/Cluster Disk 1 [node/Cluster1]: working -> not working (path)
00:10:03.440558 detect resource/Cluster Disk 1 [node/Cluster1]: (LooksAlive) = 598440558
00:10:03.440558 state resource/Cluster Disk 1: Online -> Failed (failure)
00:10:03.440558 event node/Cluster1 [resource/Cluster Disk 1]: System error -> - (a resource of a role failed) = 1069
00:10:03.440558 event node/Cluster1 [resource/Cluster Disk 1]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:10:03.440558 vote node/Cluster2: 1 -> 0 (witness) = 1
00:10:03.440558 vote resource/Cluster Disk 1: 1 -> 0 (witness) = 1
00:10:03.440558 count resource/Cluster Disk 1: 1 -> allowed (RestartThreshold) = 1
00:10:03.440558 wait resource/Cluster Disk 1: (RestartDelay) = 603940558
00:10:03.440558 state group/Cluster Group: Online -> Failed (resources)
00:10:03.940558 state resource/Cluster Disk 1: Failed -> OnlinePending (restart)
00:10:03.940558 state group/Cluster Group: Failed -> Pending (resources)
00:10:07.943036 state resource/Cluster Disk 1: OnlinePending -> Failed (call-done)
00:10:07.943036 detect resource/Cluster Disk 1 [node/Cluster1]: (call) = 607943036
00:10:07.943036 event node/Cluster1 [resource/Cluster Disk 1]: System error -> - (the disk was not found) = 1034
00:10:07.943036 event node/Cluster1 [resource/Cluster Disk 1]: System error -> - (a resource of a role failed) = 1069
00:10:07.943036 event node/Cluster1 [resource/Cluster Disk 1]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:10:07.943036 count resource/Cluster Disk 1: 1 -> refused (RestartThreshold) = 1
00:10:07.943036 state group/Cluster Group: Pending -> Failed (resources)
00:10:07.943036 count group/Cluster Group: 1 -> allowed (FailoverThreshold) = 1
00:10:07.943036 event node/Cluster1 [group/Cluster Group]: Operational info -> - (failover of the role) = 1153
00:10:07.943036 state resource/Cluster Name: Online -> OfflinePending (take-offline)
00:10:07.943036 work resource/Cluster Name [node/Cluster1]: working -> not working (stopped)
00:10:08.243036 state resource/Cluster Name: OfflinePending -> Offline (call-done)
00:10:08.243036 state resource/Cluster IP Address: Online -> OfflinePending (take-offline)
00:10:08.243036 work resource/Cluster IP Address [node/Cluster1]: working -> not working (stopped)
00:10:08.443036 state resource/Cluster IP Address: OfflinePending -> Offline (call-done)
00:10:08.443036 owner group/Cluster Group: node/Cluster1 -> node/Cluster2 (Failover) = 1
00:10:08.443036 event node/Cluster2 [group/Cluster Group]: Operational info -> - (the role moves) = 1641
00:10:08.443036 event node/Cluster2 [group/Cluster Group]: Operational info -> - (bringing the role online) = 1200
00:10:08.443036 state resource/Cluster Disk 1: Failed -> Offline (moved-away)
00:10:08.443036 state group/Cluster Group: Failed -> Offline (resources)
00:10:08.443036 state resource/Cluster IP Address: Offline -> OnlinePending (bring-online)
00:10:08.443036 state group/Cluster Group: Offline -> Pending (resources)
00:10:08.443036 state resource/Cluster Disk 1: Offline -> OnlinePending (bring-online)
00:10:10.097794 state resource/Cluster IP Address: OnlinePending -> Online (call-done)
00:10:10.097794 work resource/Cluster IP Address [node/Cluster2]: not working -> working (started)
00:10:10.097794 state resource/Cluster Name: Offline -> OnlinePending (bring-online)
00:10:10.568489 state resource/Cluster Disk 1: OnlinePending -> Failed (call-done)
00:10:10.568489 detect resource/Cluster Disk 1 [node/Cluster2]: (call) = 610568489
00:10:10.568489 event node/Cluster2 [resource/Cluster Disk 1]: System error -> - (the disk was not found) = 1034
00:10:10.568489 event node/Cluster2 [resource/Cluster Disk 1]: System error -> - (a resource of a role failed) = 1069
00:10:10.568489 event node/Cluster2 [resource/Cluster Disk 1]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:10:10.568489 count resource/Cluster Disk 1: 1 -> allowed (RestartThreshold) = 1
00:10:10.568489 wait resource/Cluster Disk 1: (RestartDelay) = 611068489
00:10:10.568489 state group/Cluster Group: Pending -> Failed (resources)
00:10:11.068489 state resource/Cluster Disk 1: Failed -> OnlinePending (restart)
00:10:11.068489 state group/Cluster Group: Failed -> Pending (resources)
00:10:12.121516 state resource/Cluster Name: OnlinePending -> Online (call-done)
00:10:12.121516 work resource/Cluster Name [node/Cluster2]: not working -> working (started)
00:10:15.716062 state resource/Cluster Disk 1: OnlinePending -> Failed (call-done)
00:10:15.716062 detect resource/Cluster Disk 1 [node/Cluster2]: (call) = 615716062
00:10:15.716062 event node/Cluster2 [resource/Cluster Disk 1]: System error -> - (the disk was not found) = 1034
00:10:15.716062 event node/Cluster2 [resource/Cluster Disk 1]: System error -> - (a resource of a role failed) = 1069
00:10:15.716062 event node/Cluster2 [resource/Cluster Disk 1]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:10:15.716062 count resource/Cluster Disk 1: 1 -> refused (RestartThreshold) = 1
00:10:15.716062 state group/Cluster Group: Pending -> Failed (resources)
00:10:15.716062 count group/Cluster Group: 1 -> refused (FailoverThreshold) = 1
00:10:15.716062 event node/Cluster2 [group/Cluster Group]: System error -> - (the role used up its failover threshold and is left failed) = 1254
00:10:15.716062 event node/Cluster2 [group/Cluster Group]: System error -> - (the role could not be brought completely online or offline) = 1205
00:10:15.716062 wait resource/Cluster Disk 1: (RetryPeriodOnFailure) = 4215716062
00:30:00.000000 action action/stop [node/Cluster1]: (Stop-Computer)
00:30:00.000000 state service/Cluster1: Running -> Stopping (stop)
00:30:00.000000 state node/Cluster1: Up -> Paused (membership)
00:30:00.000000 state drain/Cluster1: Not Initiated -> In Progress (drain)
00:30:00.000000 state resource/SQL Server Agent: Online -> OfflinePending (take-offline)
00:30:00.000000 work resource/SQL Server Agent [node/Cluster1]: working -> not working (stopped)
00:30:00.000000 state group/SQL Server (SQLCLUSTER): Online -> Pending (resources)
00:30:00.000000 state resource/Milestone XProtect Event Server: Online -> OfflinePending (take-offline)
00:30:00.000000 work resource/Milestone XProtect Event Server [node/Cluster1]: working -> not working (stopped)
00:30:00.000000 state group/Milestone XProtect Management Server: Online -> Pending (resources)
00:30:00.000000 state resource/Milestone XProtect Log Server: Online -> OfflinePending (take-offline)
00:30:00.000000 work resource/Milestone XProtect Log Server [node/Cluster1]: working -> not working (stopped)
00:30:00.000000 state resource/Milestone XProtect Data Collector Server: Online -> OfflinePending (take-offline)
00:30:00.000000 work resource/Milestone XProtect Data Collector Server [node/Cluster1]: working -> not working (stopped)
00:30:04.619965 state resource/Milestone XProtect Log Server: OfflinePending -> Offline (call-done)
00:30:04.646989 state resource/Milestone XProtect Event Server: OfflinePending -> Offline (call-done)
00:30:04.646989 state resource/Milestone XProtect Management Server: Online -> OfflinePending (take-offline)
00:30:04.646989 work resource/Milestone XProtect Management Server [node/Cluster1]: working -> not working (stopped)
00:30:05.176519 state resource/SQL Server Agent: OfflinePending -> Offline (call-done)
00:30:05.176519 state group/SQL Server (SQLCLUSTER): Pending -> PartialOnline (resources)
00:30:05.176519 state resource/SQL Server: Online -> OfflinePending (take-offline)
00:30:05.176519 work resource/SQL Server [node/Cluster1]: working -> not working (stopped)
00:30:05.176519 state group/SQL Server (SQLCLUSTER): PartialOnline -> Pending (resources)
00:30:08.905844 state resource/SQL Server: OfflinePending -> Offline (call-done)
00:30:08.905844 state group/SQL Server (SQLCLUSTER): Pending -> PartialOnline (resources)
00:30:08.905844 state resource/SQL Network Name (SQL2016Cluster): Online -> OfflinePending (take-offline)
00:30:08.905844 work resource/SQL Network Name (SQL2016Cluster) [node/Cluster1]: working -> not working (stopped)
00:30:08.905844 state group/SQL Server (SQLCLUSTER): PartialOnline -> Pending (resources)
00:30:08.905844 state resource/Cluster Disk 2: Online -> OfflinePending (take-offline)
00:30:08.905844 work resource/Cluster Disk 2 [node/Cluster1]: working -> not working (stopped)
00:30:09.205844 state resource/SQL Network Name (SQL2016Cluster): OfflinePending -> Offline (call-done)
00:30:09.205844 state resource/SQL IP Address 1: Online -> OfflinePending (take-offline)
00:30:09.205844 work resource/SQL IP Address 1 [node/Cluster1]: working -> not working (stopped)
00:30:09.405844 state resource/SQL IP Address 1: OfflinePending -> Offline (call-done)
00:30:10.294725 state resource/Cluster Disk 2: OfflinePending -> Offline (call-done)
00:30:10.294725 reserve disk/Data: node/Cluster1 -> - (release)
00:30:10.294725 state group/SQL Server (SQLCLUSTER): Pending -> Offline (resources)
00:30:10.294725 owner group/SQL Server (SQLCLUSTER): node/Cluster1 -> node/Cluster2 (Shutdown) = 0
00:30:10.294725 event node/Cluster2 [group/SQL Server (SQLCLUSTER)]: Operational info -> - (the role moves) = 1641
00:30:10.294725 event node/Cluster2 [group/SQL Server (SQLCLUSTER)]: Operational info -> - (bringing the role online) = 1200
00:30:10.294725 state resource/SQL IP Address 1: Offline -> OnlinePending (bring-online)
00:30:10.294725 state group/SQL Server (SQLCLUSTER): Offline -> Pending (resources)
00:30:10.294725 state resource/Cluster Disk 2: Offline -> OnlinePending (bring-online)
00:30:10.294725 reserve disk/Data: - -> node/Cluster2 (reserve)
00:30:11.529813 state resource/Milestone XProtect Data Collector Server: OfflinePending -> Offline (call-done)
00:30:11.755269 state resource/SQL IP Address 1: OnlinePending -> Online (call-done)
00:30:11.755269 work resource/SQL IP Address 1 [node/Cluster2]: not working -> working (started)
00:30:11.755269 state resource/SQL Network Name (SQL2016Cluster): Offline -> OnlinePending (bring-online)
00:30:13.325060 state resource/Cluster Disk 2: OnlinePending -> Online (call-done)
00:30:13.325060 work resource/Cluster Disk 2 [node/Cluster2]: not working -> working (started)
00:30:14.052906 state resource/SQL Network Name (SQL2016Cluster): OnlinePending -> Online (call-done)
00:30:14.052906 work resource/SQL Network Name (SQL2016Cluster) [node/Cluster2]: not working -> working (started)
00:30:14.052906 state group/SQL Server (SQLCLUSTER): Pending -> PartialOnline (resources)
00:30:14.052906 state resource/SQL Server: Offline -> OnlinePending (bring-online)
00:30:14.052906 state group/SQL Server (SQLCLUSTER): PartialOnline -> Pending (resources)
00:30:16.215644 state resource/Milestone XProtect Management Server: OfflinePending -> Offline (call-done)
00:30:16.215644 state group/Milestone XProtect Management Server: Pending -> PartialOnline (resources)
00:30:16.215644 state resource/MILESTONE: Online -> OfflinePending (take-offline)
00:30:16.215644 work resource/MILESTONE [node/Cluster1]: working -> not working (stopped)
00:30:16.215644 state group/Milestone XProtect Management Server: PartialOnline -> Pending (resources)
00:30:16.515644 state resource/MILESTONE: OfflinePending -> Offline (call-done)
00:30:16.515644 state group/Milestone XProtect Management Server: Pending -> PartialOnline (resources)
00:30:16.515644 state resource/Milestone IP Address: Online -> OfflinePending (take-offline)
00:30:16.515644 work resource/Milestone IP Address [node/Cluster1]: working -> not working (stopped)
00:30:16.515644 state group/Milestone XProtect Management Server: PartialOnline -> Pending (resources)
00:30:16.715644 state resource/Milestone IP Address: OfflinePending -> Offline (call-done)
00:30:16.715644 state group/Milestone XProtect Management Server: Pending -> Offline (resources)
00:30:16.715644 owner group/Milestone XProtect Management Server: node/Cluster1 -> node/Cluster2 (Shutdown) = 0
00:30:16.715644 event node/Cluster2 [group/Milestone XProtect Management Server]: Operational info -> - (the role moves) = 1641
00:30:16.715644 event node/Cluster2 [group/Milestone XProtect Management Server]: Operational info -> - (bringing the role online) = 1200
00:30:16.715644 state drain/Cluster1: In Progress -> Completed (drain)
00:30:16.715644 state resource/Milestone IP Address: Offline -> OnlinePending (bring-online)
00:30:16.715644 state group/Milestone XProtect Management Server: Offline -> Pending (resources)
00:30:16.715644 state service/Cluster1: Stopping -> Stopped (left)
00:30:16.715644 event node/Cluster1 [node/Cluster1]: Operational info -> - (the Cluster service was stopped in order) = 1063
00:30:16.715644 state route/Cluster1 - Public | Cluster2 - Public: Up -> Idle (close)
00:30:16.715644 state route/Cluster1 - Heartbeat | Cluster2 - Heartbeat: Up -> Idle (close)
00:30:16.715644 view view/2: Cluster1, Cluster2 -> Cluster2 (leave) = 2
00:30:16.715644 vote node/Cluster1: 1 -> 0 (leave) = 1
00:30:16.715644 vote node/Cluster2: 0 -> 1 (leave) = 1
00:30:16.715644 quorum view/2 [Cluster2]: none -> quorum (of 1, 1 needed) = 1
00:30:16.715644 state drain/Cluster1: Completed -> Not Initiated (drain)
00:30:16.715644 state node/Cluster1: Paused -> Down (membership)
00:30:16.715644 state interface/Cluster1 - Public: Up -> Unavailable (interface)
00:30:16.715644 state interface/Cluster1 - Heartbeat: Up -> Unavailable (interface)
00:30:16.715644 state interface/Cluster1 - iSCSI: Up -> Unavailable (interface)
00:30:16.715644 state host/Cluster1: Running -> ShuttingDown (go-down)
00:30:17.763741 state resource/Milestone IP Address: OnlinePending -> Online (call-done)
00:30:17.763741 work resource/Milestone IP Address [node/Cluster2]: not working -> working (started)
00:30:17.763741 state group/Milestone XProtect Management Server: Pending -> PartialOnline (resources)
00:30:17.763741 state resource/MILESTONE: Offline -> OnlinePending (bring-online)
00:30:17.763741 state group/Milestone XProtect Management Server: PartialOnline -> Pending (resources)
00:30:19.635351 state resource/MILESTONE: OnlinePending -> Online (call-done)
00:30:19.635351 work resource/MILESTONE [node/Cluster2]: not working -> working (started)
00:30:19.635351 state group/Milestone XProtect Management Server: Pending -> PartialOnline (resources)
00:30:19.635351 state resource/Milestone XProtect Management Server: Offline -> OnlinePending (bring-online)
00:30:19.635351 state group/Milestone XProtect Management Server: PartialOnline -> Pending (resources)
00:30:19.635351 state resource/Milestone XProtect Log Server: Offline -> OnlinePending (bring-online)
00:30:19.635351 state resource/Milestone XProtect Data Collector Server: Offline -> OnlinePending (bring-online)
00:30:31.125045 state resource/Milestone XProtect Management Server: OnlinePending -> Online (call-done)
00:30:31.125045 work resource/Milestone XProtect Management Server [node/Cluster2]: not working -> working (started)
00:30:31.125045 state resource/Milestone XProtect Event Server: Offline -> OnlinePending (bring-online)
00:30:34.021577 state resource/SQL Server: OnlinePending -> Online (call-done)
00:30:34.021577 work resource/SQL Server [node/Cluster2]: not working -> working (started)
00:30:34.021577 state group/SQL Server (SQLCLUSTER): Pending -> PartialOnline (resources)
00:30:34.021577 state resource/SQL Server Agent: Offline -> OnlinePending (bring-online)
00:30:34.021577 state group/SQL Server (SQLCLUSTER): PartialOnline -> Pending (resources)
00:30:37.311123 state resource/SQL Server Agent: OnlinePending -> Online (call-done)
00:30:37.311123 work resource/SQL Server Agent [node/Cluster2]: not working -> working (started)
00:30:37.311123 state group/SQL Server (SQLCLUSTER): Pending -> Online (resources)
00:30:37.311123 event node/Cluster2 [group/SQL Server (SQLCLUSTER)]: Operational info -> - (the role is online) = 1201
00:30:39.088702 state resource/Milestone XProtect Event Server: OnlinePending -> Online (call-done)
00:30:39.088702 work resource/Milestone XProtect Event Server [node/Cluster2]: not working -> working (started)
00:30:39.389228 state resource/Milestone XProtect Data Collector Server: OnlinePending -> Online (call-done)
00:30:39.389228 work resource/Milestone XProtect Data Collector Server [node/Cluster2]: not working -> working (started)
00:30:43.268965 state resource/Milestone XProtect Log Server: OnlinePending -> Online (call-done)
00:30:43.268965 work resource/Milestone XProtect Log Server [node/Cluster2]: not working -> working (started)
00:30:43.268965 state group/Milestone XProtect Management Server: Pending -> Online (resources)
00:30:43.268965 event node/Cluster2 [group/Milestone XProtect Management Server]: Operational info -> - (the role is online) = 1201
00:30:43.482044 state host/Cluster1: ShuttingDown -> Off (went-down)
