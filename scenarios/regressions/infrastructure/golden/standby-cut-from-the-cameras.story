# A golden story: clustersim test compares it with the run, and --update writes it.
00:00:00.000000 action action/a2 [component/K8]: (KillComponent)
00:00:00.000000 fault component/K8 on C4: (KillComponent)
00:00:00.000000 state component/K8 on C4: Running -> Stopped (stop)
00:00:00.000000 work client/Recording: working -> not working (a recording server is away)
00:00:01.000000 state component/Failover Recording Server on C5: Running -> StandingIn (step-in)
00:00:01.000000 work client/Recording [computer/C5]: not working -> working (all is there)
00:00:30.000000 action action/a1 [computer/C1]: (Crash)
00:00:30.000000 fault computer/C1: (Crash)
00:00:30.000000 state computer/C1: Running -> Booting (bugcheck)
00:00:30.000000 state pair-node/C1: PRIM -> STOP (down)
00:00:30.000000 state database/Db1: ONLINE -> OFFLINE (instance-ended)
00:00:30.000000 state component/Management Server on C1: Running -> Stopped (stop)
00:00:59.067115 detect pair-node/C2 [pair-node/C1]: (heartbeat) = 29067115
00:00:59.067115 state pair-node/C2: SECOND -> ALONE (lead)
00:00:59.067115 wait pair-node/C2: (PromotionTime) = 61916347
00:00:59.067115 state pair-data/C1: uptodate -> not uptodate (its partner is alone)
00:01:01.916347 wait pair-node/C2: (StartTime) = 61916347
00:01:01.916347 wait pair-node/C2 [instance/MSSQLSERVER]: (SqlStartTime) = 64640979
00:01:04.640979 wait pair-node/C2 [instance/MSSQLSERVER]: (ServicePause) = 74640979
00:01:04.640979 state database/Db1: OFFLINE -> RECOVERING (instance-started)
00:01:04.640979 wait database/Db1: (analysis) = 65449655
00:01:05.449655 wait database/Db1: 3979 -> - (redo) = 65529235
00:01:05.529235 wait database/Db1: (undo) = 69427961
00:01:09.427961 state database/Db1: RECOVERING -> ONLINE (undone)
00:01:14.640979 wait pair-node/C2 [component/Management Server]: (ServiceStartTime) = 83656975
00:01:23.656975 wait pair-node/C2 [component/Management Server]: (ServicePause) = 93656975
00:01:23.656975 state component/Management Server on C2: Stopped -> Starting (start)
00:01:33.656975 wait pair-node/C2: (ServiceStartTime) = 119641321
00:02:09.887178 state computer/C1: Booting -> Running (booted)
00:02:09.887178 state pair-node/C1: STOP -> WAIT (start)
00:02:09.887178 wait pair-node/C1: (NodeStartTime) = 160993299
00:02:28.091520 state component/Management Server on C2: Starting -> Running (started)
00:02:40.993299 state pair-data/C1: not uptodate -> resynchronizing (copy)
00:02:40.993299 wait pair-node/C1 [pair-data/C1]: (CopyRate) = 376976020
00:06:16.976020 state pair-data/C1: resynchronizing -> uptodate (copied)
00:06:16.976020 state pair-node/C1: WAIT -> SECOND (synchronized)
00:06:16.976020 state pair-node/C2: ALONE -> PRIM (synchronized)
00:10:00.000000 action action/a3 [domain/F2]: (CutLink)
00:10:00.000000 fault domain/F2: (CutLink)
00:10:00.000000 work client/Recording [computer/C5]: working -> not working (a cut link separates the failover recording server from the cameras)
