# A golden story: clustersim test compares it with the run, and --update writes it.
00:00:00.000000 action action/a1 [computer/C1]: (PowerLoss)
00:00:00.000000 fault computer/C1: (PowerLoss)
00:00:00.000000 state computer/C1: Running -> Off (power-loss)
00:00:00.000000 state pair-node/C1: PRIM -> STOP (down)
00:00:00.000000 work client/Log in: working -> not working (no Management Server that works answers at its address)
00:00:00.000000 state database/Db1: ONLINE -> OFFLINE (instance-ended)
00:00:00.000000 state component/Management Server on C1: Running -> Stopped (stop)
00:00:00.000000 state component/Recording Server on C4: Running -> Waiting (need-lost)
00:00:00.000000 state component/Smart Client on C5: Running -> Waiting (need-lost)
00:00:30.000000 detect pair-node/C2 [pair-node/C1]: (heartbeat) = 0
00:00:30.000000 state pair-node/C2: SECOND -> ALONE (lead)
00:00:30.000000 wait pair-node/C2: (PromotionTime) = 32988925
00:00:30.000000 state pair-data/C1: uptodate -> not uptodate (its partner is alone)
00:00:32.988925 wait pair-node/C2: (StartTime) = 32988925
00:00:32.988925 wait pair-node/C2 [instance/MSSQLSERVER]: (SqlStartTime) = 36773692
00:00:36.773692 wait pair-node/C2 [instance/MSSQLSERVER]: (ServicePause) = 46773692
00:00:36.773692 state database/Db1: OFFLINE -> RECOVERING (instance-started)
00:00:36.773692 wait database/Db1: (analysis) = 37756130
00:00:37.756130 wait database/Db1: 26083 -> - (redo) = 38277790
00:00:38.277790 wait database/Db1: (undo) = 42765709
00:00:42.765709 state database/Db1: RECOVERING -> ONLINE (undone)
00:00:46.773692 wait pair-node/C2 [component/Management Server]: (ServiceStartTime) = 67379241
00:01:07.379241 wait pair-node/C2 [component/Management Server]: (ServicePause) = 77379241
00:01:07.379241 state component/Management Server on C2: Stopped -> Starting (start)
00:01:17.379241 wait pair-node/C2: (ServiceStartTime) = 90472189
00:02:15.776931 state component/Management Server on C2: Starting -> Running (started)
00:02:15.776931 work client/Log in [computer/C2]: not working -> working (all is there)
00:02:27.893657 state component/Smart Client on C5: Waiting -> Running (reconnected)
00:03:09.871881 state component/Recording Server on C4: Waiting -> Running (reconnected)
00:10:00.000000 action action/a2 [domain/F5]: (CutLink)
00:10:00.000000 fault domain/F5: (CutLink)
00:10:00.000000 work client/Log in: working -> not working (no Management Server that works answers at its address)
00:10:00.000000 work client/Live and playback: working -> not working (a recording server is away)
00:10:00.000000 work client/Recording [computer/C4]: working -> not working (the camera network does not reach the recording server)
00:10:00.000000 state component/Recording Server on C4: Running -> Waiting (need-lost)
00:10:00.000000 state component/Smart Client on C5: Running -> Waiting (need-lost)
