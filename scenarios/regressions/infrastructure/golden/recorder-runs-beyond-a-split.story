# A golden story: clustersim test compares it with the run, and --update writes it.
00:00:00.000000 action action/a2 [domain/F4]: (CutLink)
00:00:00.000000 fault domain/F4: (CutLink)
00:00:00.000000 work client/Live and playback: working -> not working (a recording server is away)
00:00:00.000000 state component/Recording Server on C4: Running -> Waiting (need-lost)
00:00:30.000000 detect pair-node/C1 [pair-node/C2]: (heartbeat) = 0
00:00:30.000000 state pair-node/C1: PRIM -> ALONE (lead)
00:00:30.000000 detect pair-node/C2 [pair-node/C1]: (heartbeat) = 0
00:00:30.000000 state pair-node/C2: SECOND -> ALONE (lead)
00:00:30.000000 wait pair-node/C2: (PromotionTime) = 34600862
00:00:30.647695 state component/Failover Recording Server on C5: Running -> StandingIn (step-in)
00:00:30.647695 work client/Live and playback: not working -> working (all is there)
00:00:34.600862 wait pair-node/C2: (StartTime) = 34600862
00:00:34.600862 wait pair-node/C2 [instance/MSSQLSERVER]: (SqlStartTime) = 66204262
00:01:06.204262 wait pair-node/C2 [instance/MSSQLSERVER]: (ServicePause) = 76204262
00:01:16.204262 wait pair-node/C2 [component/Management Server]: (ServiceStartTime) = 87559809
00:01:27.559809 wait pair-node/C2 [component/Management Server]: (ServicePause) = 97559809
00:01:27.559809 state component/Management Server on C2: Stopped -> Starting (start)
00:01:37.559809 wait pair-node/C2: (ServiceStartTime) = 119552236
00:02:37.575130 state component/Management Server on C2: Starting -> Running (started)
00:02:58.535364 state component/Recording Server on C4: Waiting -> Running (reconnected)
01:00:00.000000 action action/a1 [pair/V]: (SplitPair)
01:00:00.000000 fault pair/V: (SplitPair)
