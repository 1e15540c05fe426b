# A golden story: clustersim test compares it with the run, and --update writes it.
00:00:26.144000 action action/a1 [component/K1]: (HangComponent)
00:00:26.144000 fault component/K1 on C1: (HangComponent)
00:00:26.144000 action action/a2 [component/K1]: (KillComponent)
00:00:26.144000 fault component/K1 on C1: (KillComponent)
00:00:26.144000 state component/K1 on C1: Running -> Stopped (stop)
