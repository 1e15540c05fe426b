# A golden story: clustersim test compares it with the run, and --update writes it.
00:01:00.000000 action action/target [target/Array]: (FailStorage)
00:01:00.000000 fault target/Array: (FailStorage)
00:01:10.000000 action action/path [disk/D1]: - -> for N1 (FailPath)
00:01:10.000000 fault disk/D1 [node/N1]: (FailPath)
00:01:10.000000 work resource/Witness Disk [node/N1]: working -> not working (path)
00:01:13.000000 action action/mend [disk/D1]: - -> for N1 (RepairPath)
00:01:13.000000 repair disk/D1 [node/N1]: (RepairPath)
00:01:13.000000 work resource/Witness Disk [node/N1]: not working -> working (path)
00:01:15.000000 work resource/Witness Disk [node/N1]: working -> not working (path)
00:02:02.446846 detect resource/Witness Disk [node/N1]: (LooksAlive) = 117446846
00:02:02.446846 state resource/Witness Disk: Online -> Failed (failure)
00:02:02.446846 event node/N1 [resource/Witness Disk]: System error -> - (a resource of a role failed) = 1069
00:02:02.446846 event node/N1 [resource/Witness Disk]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:02:02.446846 quorum view/1 [N1]: quorum -> lost (of 2, 2 needed) = 1
00:02:02.446846 event node/N1 [cluster/HELD]: System critical -> - (quorum was lost: the Cluster service shuts down) = 1177
00:02:02.446846 event node/N1 [service/N1]: System error -> - (the Cluster service ended with a service-specific error) = 7024
00:02:02.446846 count resource/Witness Disk: 1 -> allowed (RestartThreshold) = 1
00:02:02.446846 wait resource/Witness Disk: (RestartDelay) = 122946846
00:02:02.446846 state node/N1: Up -> Down (membership)
00:02:02.446846 state cluster/HELD: Up -> Down (quorum)
00:02:02.446846 state interface/N1 - Net3: Up -> Unavailable (interface)
00:02:02.446846 state network/Net3: Up -> Unavailable (network)
00:02:02.446846 state group/Cluster Group: Online -> Failed (resources)
00:02:02.446846 state service/N1: Running -> RestartWait (terminate)
00:02:02.446846 event node/N1 [service/N1]: System error -> - (the Cluster service ended unexpectedly and will be restarted) = 7031
00:02:02.446846 wait service/N1: (ServiceRestartDelay) = 182446846
00:02:02.446846 state resource/Witness Disk: Failed -> Offline (owner-lost)
00:02:02.446846 state group/Cluster Group: Failed -> Offline (resources)
00:02:02.446846 owner group/Cluster Group: node/N1 -> - (NodeDown) = 0
00:03:02.446846 state service/N1: RestartWait -> Starting (start)
00:03:06.769800 state service/N1: Starting -> Forming (loaded)
00:03:06.769800 event node/N1 [resource/Witness Disk]: System error -> - (the witness cannot be reached: no cluster was formed) = 1573
