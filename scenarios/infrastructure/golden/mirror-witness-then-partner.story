# A golden story: clustersim test compares it with the run, and --update writes it.
00:05:00.000000 action action/a1 [mirror-witness/Array]: (FailMirrorWitness)
00:05:00.000000 fault mirror-witness/Array: (FailMirrorWitness)
00:20:00.000000 action action/a2 [array/B]: (FailArray)
00:20:00.000000 fault array/B: (FailArray)
00:20:00.000000 state array/B: InStep -> Failed (failure)
00:20:00.000000 fault target/Array: array/B -> - (FailStorage)
00:20:12.682362 repair target/Array: array/A -> - (RepairStorage)
