# A golden story: clustersim test compares it with the run, and --update writes it.
00:02:01.000000 action action/damage [disk/Data]: (CorruptVolume)
00:02:01.000000 fault disk/Data: (CorruptVolume)
00:02:01.000000 work resource/App Disk [node/N1]: working -> not working (path)
00:02:01.000000 work resource/App Service [node/N1]: working -> not working (provider)
00:02:02.000000 action action/loss [array/A]: (FailArray)
00:02:02.000000 fault array/A: (FailArray)
00:02:02.000000 state array/A: Serving -> Failed (failure)
00:02:02.000000 fault target/Array: array/A -> - (FailStorage)
00:02:13.709663 state array/B: InStep -> Serving (switched)
00:02:13.709663 repair target/Array: array/B -> - (RepairStorage)
00:02:34.045190 detect resource/App Disk [node/N1]: (IsAlive) = 94045190
00:02:34.045190 state resource/App Disk: Online -> Failed (failure)
00:02:34.045190 event node/N1 [resource/App Disk]: System error -> - (a resource of a role failed) = 1069
00:02:34.045190 reserve disk/Data: node/N1 -> - (release)
00:02:34.045190 count resource/App Disk: 1 -> allowed (RestartThreshold) = 1
00:02:34.045190 wait resource/App Disk: (RestartDelay) = 154545190
00:02:34.045190 state group/App: Online -> Failed (resources)
00:02:34.045190 state resource/App Service: Online -> Offline (provider-lost)
00:02:34.545190 state resource/App Disk: Failed -> OnlinePending (restart)
00:02:34.545190 reserve disk/Data: - -> node/N1 (reserve)
00:02:34.545190 event node/N1 [resource/App Disk]: System warning -> - (corruption was found: chkdsk runs, and the disk is not available) = 1066
00:02:34.545190 state group/App: Failed -> Pending (resources)
