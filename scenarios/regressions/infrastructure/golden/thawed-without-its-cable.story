# A golden story: clustersim test compares it with the run, and --update writes it.
00:00:00.000000 action action/a1 [target/T]: (FailStorage)
00:00:00.000000 fault target/T: (FailStorage)
00:00:00.000000 action action/a3 [computer/C2]: (PullCable)
00:00:00.000000 fault computer/C2: (PullCable)
00:00:00.000000 detect pair-node/C2 [network/Net1]: (interface)
00:00:00.000000 state pair-node/C2: SECOND -> WAIT (suspend)
00:00:00.000000 wait pair-node/C2: (NodeStartTime) = 35758295
00:00:30.000000 detect pair-node/C1 [pair-node/C2]: (heartbeat) = 0
00:00:30.000000 state pair-node/C1: PRIM -> ALONE (lead)
00:01:00.000000 fault computer/C2: target/T -> - (Freeze)
00:01:00.000000 state computer/C2: Running -> Frozen (freeze)
01:00:00.000000 action action/a2 [target/T]: (RepairStorage)
01:00:00.000000 repair target/T: (RepairStorage)
01:00:00.000000 repair computer/C2: target/T -> - (Thaw)
01:00:00.000000 state computer/C2: Frozen -> Running (thaw)
