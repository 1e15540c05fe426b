# A golden story: clustersim test compares it with the run, and --update writes it.
00:03:30.000000 action action/a1 [node/N1]: - -> drain (Suspend-ClusterNode)
00:03:30.000000 state node/N1: Up -> Paused (membership)
00:03:30.000000 state drain/N1: Not Initiated -> In Progress (drain)
00:03:30.000000 action action/a2 [disk/D1]: - -> for N1 (FailPath)
00:03:30.000000 fault disk/D1 [node/N1]: (FailPath)
00:03:30.000000 work resource/R6 [node/N1]: working -> not working (path)
00:03:30.000000 work resource/R8 [node/N1]: working -> not working (provider)
00:03:30.000000 state resource/R8: Online -> OfflinePending (take-offline)
00:03:30.000000 state group/G3: Online -> Pending (resources)
00:03:30.000000 owner group/G4: node/N1 -> node/N2 (Drain) = 0
00:03:30.000000 event node/N2 [group/G4]: Operational info -> - (the role moves) = 1641
00:03:30.000000 event node/N2 [group/G4]: Operational info -> - (bringing the role online) = 1200
00:03:30.000000 state resource/File Share Witness: Online -> OfflinePending (take-offline)
00:03:30.000000 work resource/File Share Witness [node/N1]: working -> not working (stopped)
00:03:30.000000 state group/Cluster Group: Online -> Pending (resources)
00:03:30.000000 event node/N2 [group/G4]: Operational info -> - (the role is online) = 1201
00:03:30.100000 state resource/File Share Witness: OfflinePending -> Offline (call-done)
00:03:30.100000 state group/Cluster Group: Pending -> Offline (resources)
00:03:30.100000 owner group/Cluster Group: node/N1 -> node/N2 (Drain) = 0
00:03:30.100000 event node/N2 [group/Cluster Group]: Operational info -> - (the role moves) = 1641
00:03:30.100000 event node/N2 [group/Cluster Group]: Operational info -> - (bringing the role online) = 1200
00:03:30.100000 state resource/File Share Witness: Offline -> OnlinePending (bring-online)
00:03:30.100000 state group/Cluster Group: Offline -> Pending (resources)
00:03:31.160896 state resource/File Share Witness: OnlinePending -> Online (call-done)
00:03:31.160896 work resource/File Share Witness [node/N2]: not working -> working (started)
00:03:31.160896 state group/Cluster Group: Pending -> Online (resources)
00:03:31.160896 event node/N2 [group/Cluster Group]: Operational info -> - (the role is online) = 1201
00:03:36.668489 detect resource/R6 [node/N1]: (LooksAlive) = 211668489
00:03:36.668489 state resource/R6: Online -> Failed (failure)
00:03:36.668489 event node/N1 [resource/R6]: System error -> - (a resource of a role failed) = 1069
00:03:36.668489 state group/G3: Pending -> Failed (resources)
00:03:36.668489 state resource/R8: OfflinePending -> Offline (provider-lost)
00:03:36.668489 event node/N1 [group/G3]: Operational info -> - (bringing the role online) = 1200
00:03:36.668489 event node/N1 [group/G3]: System error -> - (the role could not be moved during the drain) = 1137
00:03:36.668489 state drain/N1: In Progress -> Failed (drain)
00:03:36.668489 event node/N1 [node/N1]: System error -> - (the drain of the node failed) = 1677
00:03:36.668489 state resource/R6: Failed -> Offline (moved-away)
00:03:36.668489 state group/G3: Failed -> Offline (resources)
00:03:36.668489 state resource/R6: Offline -> OnlinePending (bring-online)
00:03:36.668489 state group/G3: Offline -> Pending (resources)
00:03:40.610298 state resource/R6: OnlinePending -> Failed (call-done)
00:03:40.610298 detect resource/R6 [node/N1]: (call) = 220610298
00:03:40.610298 event node/N1 [resource/R6]: System error -> - (the disk was not found) = 1034
00:03:40.610298 event node/N1 [resource/R6]: System error -> - (a resource of a role failed) = 1069
00:03:40.610298 count resource/R6: 1 -> allowed (RestartThreshold) = 1
00:03:40.610298 wait resource/R6: (RestartDelay) = 221110298
00:03:40.610298 state group/G3: Pending -> Failed (resources)
00:03:41.110298 state resource/R6: Failed -> OnlinePending (restart)
00:03:41.110298 state group/G3: Failed -> Pending (resources)
00:03:43.898368 state resource/R6: OnlinePending -> Failed (call-done)
00:03:43.898368 detect resource/R6 [node/N1]: (call) = 223898368
00:03:43.898368 event node/N1 [resource/R6]: System error -> - (the disk was not found) = 1034
00:03:43.898368 event node/N1 [resource/R6]: System error -> - (a resource of a role failed) = 1069
00:03:43.898368 count resource/R6: 1 -> refused (RestartThreshold) = 1
00:03:43.898368 state group/G3: Pending -> Failed (resources)
00:03:43.898368 event node/N1 [group/G3]: System error -> - (the role could not be brought completely online or offline) = 1205
00:03:43.898368 wait resource/R6: (RetryPeriodOnFailure) = 3823898368
