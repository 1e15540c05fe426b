# A golden story: clustersim test compares it with the run, and --update writes it.
00:00:00.000000 action action/a3 [instance/MSSQLSERVER]: (KillService)
00:00:00.000000 fault instance/MSSQLSERVER: (KillService)
00:00:00.000000 state database/Db1: ONLINE -> OFFLINE (instance-ended)
00:00:00.000000 state component/Management Server on C1: Running -> Waiting (need-lost)
00:00:00.830027 detect pair-node/C1 [instance/MSSQLSERVER]: (process)
00:00:00.830027 count pair-node/C1: 3 -> allowed (MaxLoop) = 1
00:00:00.830027 wait pair-node/C1 [component/Management Server]: (ServiceStopTime) = 7130593
00:00:00.830027 state component/Management Server on C1: Waiting -> Stopped (stop)
00:00:07.130593 wait pair-node/C1 [instance/MSSQLSERVER]: (SqlStopTime) = 17283585
00:00:17.283585 wait pair-node/C1 [instance/MSSQLSERVER]: (ServicePause) = 27283585
00:00:27.283585 wait pair-node/C1: (ServicePause) = 37283585
00:00:37.283585 wait pair-node/C1: (StartTime) = 37283585
00:00:37.283585 wait pair-node/C1 [instance/MSSQLSERVER]: (SqlStartTime) = 52454920
00:00:52.454920 wait pair-node/C1 [instance/MSSQLSERVER]: (ServicePause) = 62454920
00:00:52.454920 state database/Db1: OFFLINE -> RECOVERING (instance-started)
00:00:52.454920 wait database/Db1: (analysis) = 292454920
00:01:02.454920 wait pair-node/C1 [component/Management Server]: (ServiceStartTime) = 77492189
00:01:17.492189 wait pair-node/C1 [component/Management Server]: (ServicePause) = 87492189
00:01:17.492189 state component/Management Server on C1: Stopped -> Starting (start)
00:01:27.492189 wait pair-node/C1: (ServiceStartTime) = 97066423
00:02:40.131434 state component/Management Server on C1: Starting -> Waiting (started)
00:03:00.000000 action action/a1 [network/Net1]: (FailNetwork)
00:03:00.000000 fault network/Net1: (FailNetwork)
00:03:00.000000 state network/Net1: Up -> Down (network)
00:03:29.621003 detect pair-node/C1 [pair-node/C2]: (heartbeat) = 179621003
00:03:29.621003 detect pair-node/C1 [computer/C5]: (split-brain checker)
00:03:29.621003 wait pair-node/C1 [component/Management Server]: (ServiceStopTime) = 212747348
00:03:29.621003 detect pair-node/C2 [pair-node/C1]: (heartbeat) = 179621003
00:03:29.621003 detect pair-node/C2 [computer/C5]: (split-brain checker)
00:03:29.621003 state pair-node/C2: SECOND -> WAIT (suspend)
00:03:29.621003 wait pair-node/C2: (NodeStartTime) = 245642378
00:03:29.621003 state component/Management Server on C1: Waiting -> Stopped (stop)
00:03:32.747348 wait pair-node/C1 [instance/MSSQLSERVER]: (SqlStopTime) = 215680206
00:03:35.680206 wait pair-node/C1 [instance/MSSQLSERVER]: (ServicePause) = 225680206
00:03:35.680206 state database/Db1: RECOVERING -> OFFLINE (instance-ended)
00:03:45.680206 wait pair-node/C1: (ServicePause) = 235680206
00:03:55.680206 state pair-node/C1: PRIM -> WAIT (suspend)
00:03:55.680206 wait pair-node/C1: (NodeStartTime) = 278735923
00:04:05.642378 wait pair-node/C2 [pair-node/C1]: (partner) = -1
00:04:38.735923 wait pair-node/C1 [pair-node/C2]: (partner) = -1
00:05:00.000000 action action/a2 [network/Net1]: (RepairNetwork)
00:05:00.000000 repair network/Net1: (RepairNetwork)
00:05:00.000000 state network/Net1: Down -> Up (network)
00:05:00.000000 state pair-node/C1: WAIT -> ALONE (lead)
00:05:00.000000 wait pair-node/C1: (PromotionTime) = 304079912
00:05:00.000000 state pair-data/C2: uptodate -> not uptodate (its partner is alone)
00:05:00.000000 state pair-data/C2: not uptodate -> resynchronizing (copy)
00:05:00.000000 wait pair-node/C2 [pair-data/C2]: (CopyRate) = 300647948
00:05:00.647948 state pair-data/C2: resynchronizing -> uptodate (copied)
00:05:00.647948 state pair-node/C2: WAIT -> SECOND (synchronized)
00:05:00.647948 state pair-node/C1: ALONE -> PRIM (synchronized)
00:05:04.079912 wait pair-node/C1: (StartTime) = 304079912
00:05:04.079912 wait pair-node/C1 [instance/MSSQLSERVER]: (SqlStartTime) = 346141216
00:05:46.141216 wait pair-node/C1 [instance/MSSQLSERVER]: (ServicePause) = 356141216
00:05:46.141216 state database/Db1: OFFLINE -> RECOVERING (instance-started)
00:05:46.141216 wait database/Db1: (analysis) = 586141216
00:05:56.141216 wait pair-node/C1 [component/Management Server]: (ServiceStartTime) = 368920823
00:06:08.920823 wait pair-node/C1 [component/Management Server]: (ServicePause) = 378920823
00:06:08.920823 state component/Management Server on C1: Stopped -> Starting (start)
00:06:18.920823 wait pair-node/C1: (ServiceStartTime) = 397335840
00:07:29.777256 state component/Management Server on C1: Starting -> Waiting (started)
00:09:46.141216 wait database/Db1: 17938 -> - (redo) = 586499976
00:09:46.499976 wait database/Db1: (undo) = 826499976
00:10:00.000000 action action/a4 [instance/MSSQLSERVER]: (HangService)
00:10:00.000000 fault instance/MSSQLSERVER: (HangService)
01:00:00.000000 action action/a5 [instance/MSSQLSERVER]: (RepairService)
01:00:00.000000 repair instance/MSSQLSERVER: (RepairService)
01:00:00.000000 wait database/Db1: (undo) = 3826499976
01:03:46.499976 state database/Db1: RECOVERING -> ONLINE (undone)
01:04:05.948852 state component/Management Server on C1: Waiting -> Running (reconnected)
