# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/fail [controller/A]: (FailController)
00:10:00.000000 fault controller/A: (FailController)
