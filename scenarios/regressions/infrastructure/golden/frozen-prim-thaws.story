# A golden story: clustersim test compares it with the run, and --update writes it.
00:00:00.000000 action action/a1 [target/T]: (FailStorage)
00:00:00.000000 fault target/T: (FailStorage)
00:01:00.000000 fault computer/C1: target/T -> - (Freeze)
00:01:00.000000 state computer/C1: Running -> Frozen (freeze)
00:01:00.000000 state component/Management Server on C1: Running -> Waiting (need-lost)
00:01:29.049487 detect pair-node/C2 [pair-node/C1]: (heartbeat) = 59049487
00:01:29.049487 state pair-node/C2: SECOND -> ALONE (lead)
00:01:29.049487 wait pair-node/C2: (PromotionTime) = 93026437
00:01:33.026437 wait pair-node/C2: (StartTime) = 93026437
00:01:33.026437 wait pair-node/C2 [component/Management Server]: (ServiceStartTime) = 108973019
00:01:48.973019 wait pair-node/C2 [component/Management Server]: (ServicePause) = 118973019
00:01:48.973019 state component/Management Server on C2: Stopped -> Starting (start)
00:01:58.973019 wait pair-node/C2: (ServiceStartTime) = 126899162
00:02:39.701055 state component/Management Server on C2: Starting -> Running (started)
01:00:00.000000 action action/a2 [target/T]: (RepairStorage)
01:00:00.000000 repair target/T: (RepairStorage)
01:00:00.000000 repair computer/C1: target/T -> - (Thaw)
01:00:00.000000 state computer/C1: Frozen -> Running (thaw)
01:00:00.000000 detect pair-node/C1 [pair-node/C2]: (split brain)
01:00:00.000000 wait pair-node/C1 [component/Management Server]: (ServiceStopTime) = 3611594886
01:00:00.000000 state component/Management Server on C1: Waiting -> Stopped (stop)
01:00:11.594886 wait pair-node/C1: (ServicePause) = 3621594886
01:00:21.594886 state pair-node/C1: PRIM -> WAIT (suspend)
01:00:21.594886 wait pair-node/C1: (NodeStartTime) = 3651288936
01:00:51.288936 state pair-node/C1: WAIT -> SECOND (synchronized)
01:00:51.288936 state pair-node/C2: ALONE -> PRIM (synchronized)
