# A golden story: clustersim test compares it with the run, and --update writes it.
00:00:00.000000 action action/a3 [instance/MSSQLSERVER]: (KillService)
00:00:00.000000 fault instance/MSSQLSERVER: (KillService)
00:00:00.000000 state database/Db1: ONLINE -> OFFLINE (instance-ended)
00:00:00.000000 state component/Management Server on C1: Running -> Waiting (need-lost)
00:00:00.830027 detect pair-node/C1 [instance/MSSQLSERVER]: (process)
00:00:00.830027 count pair-node/C1: 3 -> allowed (MaxLoop) = 1
00:00:00.830027 wait pair-node/C1 [component/Management Server]: (ServiceStopTime) = 7130593
00:00:00.830027 state component/Management Server on C1: Waiting -> Stopped (stop)
00:00:07.130593 wait pair-node/C1 [instance/MSSQLSERVER]: (SqlStopTime) = 42422881
00:00:42.422881 wait pair-node/C1 [instance/MSSQLSERVER]: (ServicePause) = 52422881
00:00:52.422881 wait pair-node/C1: (ServicePause) = 62422881
00:01:02.422881 wait pair-node/C1: (StartTime) = 62422881
00:01:02.422881 wait pair-node/C1 [instance/MSSQLSERVER]: (SqlStartTime) = 101694008
00:01:41.694008 wait pair-node/C1 [instance/MSSQLSERVER]: (ServicePause) = 111694008
00:01:41.694008 state database/Db1: OFFLINE -> RECOVERING (instance-started)
00:01:41.694008 wait database/Db1: (analysis) = 341694008
00:01:51.694008 wait pair-node/C1 [component/Management Server]: (ServiceStartTime) = 126731277
00:02:06.731277 wait pair-node/C1 [component/Management Server]: (ServicePause) = 136731277
00:02:06.731277 state component/Management Server on C1: Stopped -> Starting (start)
00:02:16.731277 wait pair-node/C1: (ServiceStartTime) = 146305511
00:03:00.000000 action action/a1 [network/Net1]: (FailNetwork)
00:03:00.000000 fault network/Net1: (FailNetwork)
00:03:00.000000 state interface/Spare - Net1: Up -> Failed (interface)
00:03:00.000000 event node/Spare [interface/Spare - Net1]: System error -> - (the interface failed) = 1127
00:03:00.000000 state network/Net1: Up -> Down (network)
00:03:00.000000 event node/Spare [network/Net1]: System error -> - (no node can use this network) = 1130
00:03:29.370522 state component/Management Server on C1: Starting -> Waiting (started)
00:03:29.621003 detect pair-node/C1 [pair-node/C2]: (heartbeat) = 179621003
00:03:29.621003 detect pair-node/C1 [computer/C5]: (split-brain checker)
00:03:29.621003 wait pair-node/C1 [component/Management Server]: (ServiceStopTime) = 212747348
00:03:29.621003 detect pair-node/C2 [pair-node/C1]: (heartbeat) = 179621003
00:03:29.621003 detect pair-node/C2 [computer/C5]: (split-brain checker)
00:03:29.621003 state pair-node/C2: SECOND -> WAIT (suspend)
00:03:29.621003 wait pair-node/C2: (NodeStartTime) = 245642378
00:03:29.621003 state component/Management Server on C1: Waiting -> Stopped (stop)
00:03:32.747348 wait pair-node/C1 [instance/MSSQLSERVER]: (SqlStopTime) = 226921694
00:03:46.921694 wait pair-node/C1 [instance/MSSQLSERVER]: (ServicePause) = 236921694
00:03:46.921694 state database/Db1: RECOVERING -> OFFLINE (instance-ended)
00:03:56.921694 wait pair-node/C1: (ServicePause) = 246921694
00:04:05.642378 wait pair-node/C2 [pair-node/C1]: (partner) = -1
00:04:06.921694 state pair-node/C1: PRIM -> WAIT (suspend)
00:04:06.921694 wait pair-node/C1: (NodeStartTime) = 289977411
00:04:49.977411 wait pair-node/C1 [pair-node/C2]: (partner) = -1
00:05:00.000000 action action/a2 [network/Net1]: (RepairNetwork)
00:05:00.000000 repair network/Net1: (RepairNetwork)
00:05:00.000000 state interface/Spare - Net1: Failed -> Up (interface)
00:05:00.000000 event node/Spare [interface/Spare - Net1]: Operational info -> - (the interface is up again) = 1125
00:05:00.000000 state network/Net1: Down -> Up (network)
00:05:00.000000 event node/Spare [network/Net1]: Operational info -> - (the network is up again) = 1128
00:05:00.000000 state pair-node/C1: WAIT -> ALONE (lead)
00:05:00.000000 wait pair-node/C1: (PromotionTime) = 304079912
00:05:00.000000 state pair-data/C2: uptodate -> not uptodate (its partner is alone)
00:05:00.000000 state pair-data/C2: not uptodate -> resynchronizing (copy)
00:05:00.000000 wait pair-node/C2 [pair-data/C2]: (CopyRate) = 300647948
00:05:00.647948 state pair-data/C2: resynchronizing -> uptodate (copied)
00:05:00.647948 state pair-node/C2: WAIT -> SECOND (synchronized)
00:05:00.647948 state pair-node/C1: ALONE -> PRIM (synchronized)
00:05:04.079912 wait pair-node/C1: (StartTime) = 304079912
00:05:04.079912 wait pair-node/C1 [instance/MSSQLSERVER]: (SqlStartTime) = 355785020
00:05:55.785020 wait pair-node/C1 [instance/MSSQLSERVER]: (ServicePause) = 365785020
00:05:55.785020 state database/Db1: OFFLINE -> RECOVERING (instance-started)
00:05:55.785020 wait database/Db1: (analysis) = 595785020
00:06:05.785020 wait pair-node/C1 [component/Management Server]: (ServiceStartTime) = 378564627
00:06:18.564627 wait pair-node/C1 [component/Management Server]: (ServicePause) = 388564627
00:06:18.564627 state component/Management Server on C1: Stopped -> Starting (start)
00:06:28.564627 wait pair-node/C1: (ServiceStartTime) = 406979644
00:07:39.421060 state component/Management Server on C1: Starting -> Waiting (started)
00:09:55.785020 wait database/Db1: 17938 -> - (redo) = 596143780
00:09:56.143780 wait database/Db1: (undo) = 836143780
00:10:00.000000 action action/a4 [instance/MSSQLSERVER]: (HangService)
00:10:00.000000 fault instance/MSSQLSERVER: (HangService)
01:00:00.000000 action action/a5 [instance/MSSQLSERVER]: (RepairService)
01:00:00.000000 repair instance/MSSQLSERVER: (RepairService)
01:00:00.000000 wait database/Db1: (undo) = 3836143780
01:03:56.143780 state database/Db1: RECOVERING -> ONLINE (undone)
01:04:15.592656 state component/Management Server on C1: Waiting -> Running (reconnected)
