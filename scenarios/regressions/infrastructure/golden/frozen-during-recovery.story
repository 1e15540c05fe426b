# A golden story: clustersim test compares it with the run, and --update writes it.
00:03:00.000000 action action/a1 [pair/V]: (Switch-Pair)
00:03:00.000000 wait pair-node/C1 [component/Management Server]: (ServiceStopTime) = 190374411
00:03:00.000000 action action/a2 [target/T]: (FailStorage)
00:03:00.000000 fault target/T: (FailStorage)
00:03:00.000000 state component/Management Server on C1: Running -> Stopped (stop)
00:03:10.374411 wait pair-node/C1 [instance/MSSQLSERVER]: (SqlStopTime) = 198603813
00:03:18.603813 wait pair-node/C1 [instance/MSSQLSERVER]: (ServicePause) = 208603813
00:03:18.603813 state database/Db2: ONLINE -> OFFLINE (instance-ended)
00:03:28.603813 wait pair-node/C1 [component/IIS]: (ServicePause) = 218603813
00:03:28.603813 state component/IIS on C1: Running -> Stopped (stop)
00:03:38.603813 state pair-node/C1: PRIM -> WAIT (suspend)
00:03:38.603813 wait pair-node/C1: (NodeStartTime) = 256237164
00:03:38.603813 state pair-node/C2: SECOND -> ALONE (lead)
00:03:38.603813 wait pair-node/C2: (PromotionTime) = 221503008
00:03:38.603813 state pair-data/C1: uptodate -> not uptodate (its partner is alone)
00:03:41.503008 wait pair-node/C2 [component/IIS]: (StartTime) = 225170063
00:03:41.503008 state component/IIS on C2: Stopped -> Starting (start)
00:03:45.170063 wait pair-node/C2 [instance/MSSQLSERVER]: (SqlStartTime) = 239953283
00:03:45.170063 state component/IIS on C2: Starting -> Running (started)
00:03:59.953283 wait pair-node/C2 [instance/MSSQLSERVER]: (ServicePause) = 249953283
00:03:59.953283 state database/Db2: OFFLINE -> RECOVERING (instance-started)
00:03:59.953283 wait database/Db2: (analysis) = 242315230
00:04:00.000000 fault computer/C2: target/T -> - (Freeze)
00:04:00.000000 state computer/C2: Running -> Frozen (freeze)
00:04:00.000000 state component/IIS on C2: Running -> Waiting (need-lost)
00:04:16.237164 wait pair-node/C1 [pair-node/C2]: (partner) = -1
