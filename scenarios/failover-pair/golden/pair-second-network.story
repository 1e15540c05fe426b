# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/split [pair/XPROTECT]: (SplitPair)
00:10:00.000000 fault pair/XPROTECT: (SplitPair)
00:30:00.000000 action action/mend [pair/XPROTECT]: (MendPair)
00:30:00.000000 repair pair/XPROTECT: (MendPair)
