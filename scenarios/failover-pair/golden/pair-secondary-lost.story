# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/loss [computer/MS2]: (PowerLoss)
00:10:00.000000 fault computer/MS2: (PowerLoss)
00:10:00.000000 state computer/MS2: Running -> Off (power-loss)
00:10:00.000000 state pair-node/MS2: SECOND -> STOP (down)
00:10:29.989565 detect pair-node/MS1 [pair-node/MS2]: (heartbeat) = 599989565
00:10:29.989565 state pair-node/MS1: PRIM -> ALONE (lead)
00:10:29.989565 state pair-data/MS2: uptodate -> not uptodate (its partner is alone)
