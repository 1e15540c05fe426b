# A golden story: clustersim test compares it with the run, and --update writes it.
00:01:00.000000 action action/array [array/B]: (FailArray)
00:01:00.000000 fault array/B: (FailArray)
00:01:00.000000 state array/B: InStep -> Failed (failure)
00:01:00.000000 fault target/Array: array/B -> - (FailStorage)
00:01:00.000000 action action/witness [mirror-witness/Array]: (FailMirrorWitness)
00:01:00.000000 fault mirror-witness/Array: (FailMirrorWitness)
00:01:12.682362 repair target/Array: array/A -> - (RepairStorage)
