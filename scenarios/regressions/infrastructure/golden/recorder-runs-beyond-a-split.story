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
00:00:34.600862 wait pair-node/C2 [instance/MSSQLSERVER]: (SqlStartTime) = 43067116
00:00:43.067116 wait pair-node/C2 [instance/MSSQLSERVER]: (ServicePause) = 53067116
00:00:53.067116 wait pair-node/C2 [component/Management Server]: (ServiceStartTime) = 64422663
00:01:04.422663 wait pair-node/C2 [component/Management Server]: (ServicePause) = 74422663
00:01:04.422663 state component/Management Server on C2: Stopped -> Starting (start)
00:01:14.422663 wait pair-node/C2: (ServiceStartTime) = 96415090
00:02:14.437984 state component/Management Server on C2: Starting -> Running (started)
00:02:35.398218 state component/Recording Server on C4: Waiting -> Running (reconnected)
01:00:00.000000 action action/a1 [pair/V]: (SplitPair)
01:00:00.000000 fault pair/V: (SplitPair)
