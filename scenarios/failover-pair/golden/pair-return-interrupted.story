# A golden story: clustersim test compares it with the run, and --update writes it.
00:05:00.000000 action action/a1 [computer/MS2]: (PowerLoss)
00:05:00.000000 fault computer/MS2: (PowerLoss)
00:05:00.000000 state computer/MS2: Running -> Off (power-loss)
00:05:00.000000 state pair-node/MS2: SECOND -> STOP (down)
00:05:29.989565 detect pair-node/MS1 [pair-node/MS2]: (heartbeat) = 299989565
00:05:29.989565 state pair-node/MS1: PRIM -> ALONE (lead)
00:05:29.989565 state pair-data/MS2: uptodate -> not uptodate (its partner is alone)
00:10:00.000000 action action/a2 [computer/MS2]: (PowerOn)
00:10:00.000000 repair computer/MS2: (PowerOn)
00:10:00.000000 state computer/MS2: Off -> Booting (power-on)
00:11:58.677690 state computer/MS2: Booting -> Running (booted)
00:11:58.677690 state pair-node/MS2: STOP -> WAIT (start)
00:11:58.677690 wait pair-node/MS2: (NodeStartTime) = 762795386
00:12:42.795386 state pair-data/MS2: not uptodate -> resynchronizing (copy)
00:12:42.795386 wait pair-node/MS2 [pair-data/MS2]: (CopyRate) = 978778107
00:14:30.000000 action action/stop [pair-node/MS2]: (Stop-PairNode)
00:14:30.000000 state pair-node/MS2: WAIT -> STOP (stop)
00:14:30.000000 state pair-data/MS2: resynchronizing -> incomplete (interrupted)
00:20:00.000000 action action/a4 [pair-node/MS2]: (Start-PairNode)
00:20:00.000000 state pair-node/MS2: STOP -> WAIT (start)
00:20:00.000000 wait pair-node/MS2: (NodeStartTime) = 1254040372
00:20:54.040372 state pair-data/MS2: incomplete -> resynchronizing (copy)
00:20:54.040372 wait pair-node/MS2 [pair-data/MS2]: (CopyRate) = 1470023093
00:22:00.000000 action action/a5 [computer/MS2]: (Crash)
00:22:00.000000 fault computer/MS2: (Crash)
00:22:00.000000 state computer/MS2: Running -> Booting (bugcheck)
00:22:00.000000 state pair-node/MS2: WAIT -> STOP (down)
00:22:00.000000 state pair-data/MS2: resynchronizing -> incomplete (interrupted)
00:23:15.929370 state computer/MS2: Booting -> Running (booted)
00:23:15.929370 state pair-node/MS2: STOP -> WAIT (start)
00:23:15.929370 wait pair-node/MS2: (NodeStartTime) = 1443627399
00:24:03.627399 state pair-data/MS2: incomplete -> resynchronizing (copy)
00:24:03.627399 wait pair-node/MS2 [pair-data/MS2]: (CopyRate) = 1659610120
00:27:39.610120 state pair-data/MS2: resynchronizing -> uptodate (copied)
00:27:39.610120 state pair-node/MS2: WAIT -> SECOND (synchronized)
00:27:39.610120 state pair-node/MS1: ALONE -> PRIM (synchronized)
