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
00:00:32.988925 wait pair-node/C2 [instance/MSSQLSERVER]: (SqlStartTime) = 50782117
00:00:50.782117 wait pair-node/C2 [instance/MSSQLSERVER]: (ServicePause) = 60782117
00:00:50.782117 state database/Db1: OFFLINE -> RECOVERING (instance-started)
00:00:50.782117 wait database/Db1: (analysis) = 51764555
00:00:51.764555 wait database/Db1: 26083 -> - (redo) = 52286215
00:00:52.286215 wait database/Db1: (undo) = 56774134
00:00:56.774134 state database/Db1: RECOVERING -> ONLINE (undone)
00:01:00.782117 wait pair-node/C2 [component/Management Server]: (ServiceStartTime) = 81387666
00:01:21.387666 wait pair-node/C2 [component/Management Server]: (ServicePause) = 91387666
00:01:21.387666 state component/Management Server on C2: Stopped -> Starting (start)
00:01:31.387666 wait pair-node/C2: (ServiceStartTime) = 104480614
00:02:29.785356 state component/Management Server on C2: Starting -> Running (started)
00:02:29.785356 work client/Log in [computer/C2]: not working -> working (all is there)
00:02:41.902082 state component/Smart Client on C5: Waiting -> Running (reconnected)
00:03:23.880306 state component/Recording Server on C4: Waiting -> Running (reconnected)
00:10:00.000000 action action/a2 [domain/F5]: (CutLink)
00:10:00.000000 fault domain/F5: (CutLink)
00:10:00.000000 work client/Log in: working -> not working (no Management Server that works answers at its address)
00:10:00.000000 work client/Live and playback: working -> not working (a recording server is away)
00:10:00.000000 state component/Recording Server on C4: Running -> Waiting (need-lost)
00:10:00.000000 state component/Smart Client on C5: Running -> Waiting (need-lost)
