# A golden story: clustersim test compares it with the run, and --update writes it.
00:02:00.000000 action action/second [array/B]: (FailArray)
00:02:00.000000 fault array/B: (FailArray)
00:02:00.000000 state array/B: InStep -> Failed (failure)
00:02:00.000000 fault target/Array: array/B -> - (FailStorage)
00:02:12.682362 repair target/Array: array/A -> - (RepairStorage)
00:05:00.000000 action action/repaired [array/B]: (RepairArray)
00:05:00.000000 repair array/B: (RepairArray)
00:05:00.000000 state array/B: Failed -> Stale (repair)
00:05:00.000000 state array/B: Stale -> Resyncing (contact-changed)
00:08:00.000000 action action/first [array/A]: (FailArray)
00:08:00.000000 fault array/A: (FailArray)
00:08:00.000000 state array/A: Serving -> Failed (failure)
00:08:00.000000 state array/B: Resyncing -> Stale (contact-changed)
00:08:00.000000 fault target/Array: array/A -> - (FailStorage)
00:08:15.000000 work resource/App Disk [node/N1]: working -> not working (path)
00:08:15.000000 work resource/App Service [node/N1]: working -> not working (provider)
00:09:03.852915 detect resource/App Disk [node/N1]: (LooksAlive) = 538852915
00:09:03.852915 state resource/App Disk: Online -> Failed (failure)
00:09:03.852915 event node/N1 [resource/App Disk]: System error -> - (a resource of a role failed) = 1069
00:09:03.852915 count resource/App Disk: 1 -> allowed (RestartThreshold) = 1
00:09:03.852915 wait resource/App Disk: (RestartDelay) = 544352915
00:09:03.852915 state group/App: Online -> Failed (resources)
00:09:03.852915 state resource/App Service: Online -> Offline (provider-lost)
00:09:04.352915 state resource/App Disk: Failed -> OnlinePending (restart)
00:09:04.352915 state group/App: Failed -> Pending (resources)
00:09:07.915155 state resource/App Disk: OnlinePending -> Failed (call-done)
00:09:07.915155 detect resource/App Disk [node/N1]: (call) = 547915155
00:09:07.915155 event node/N1 [resource/App Disk]: System error -> - (the disk was not found) = 1034
00:09:07.915155 event node/N1 [resource/App Disk]: System error -> - (a resource of a role failed) = 1069
00:09:07.915155 count resource/App Disk: 1 -> refused (RestartThreshold) = 1
00:09:07.915155 state group/App: Pending -> Failed (resources)
00:09:07.915155 count group/App: 2 -> allowed (FailoverThreshold) = 1
00:09:07.915155 event node/N1 [group/App]: Operational info -> - (failover of the role) = 1153
00:09:07.915155 state resource/App Name: Online -> OfflinePending (take-offline)
00:09:07.915155 work resource/App Name [node/N1]: working -> not working (stopped)
00:09:08.215155 state resource/App Name: OfflinePending -> Offline (call-done)
00:09:08.215155 state resource/App IP: Online -> OfflinePending (take-offline)
00:09:08.215155 work resource/App IP [node/N1]: working -> not working (stopped)
00:09:08.415155 state resource/App IP: OfflinePending -> Offline (call-done)
00:09:08.415155 owner group/App: node/N1 -> node/N2 (Failover) = 1
00:09:08.415155 event node/N2 [group/App]: Operational info -> - (the role moves) = 1641
00:09:08.415155 event node/N2 [group/App]: Operational info -> - (bringing the role online) = 1200
00:09:08.415155 state resource/App Disk: Failed -> Offline (moved-away)
00:09:08.415155 state group/App: Failed -> Offline (resources)
00:09:08.415155 state resource/App IP: Offline -> OnlinePending (bring-online)
00:09:08.415155 state group/App: Offline -> Pending (resources)
00:09:08.415155 state resource/App Disk: Offline -> OnlinePending (bring-online)
00:09:09.945415 state resource/App IP: OnlinePending -> Online (call-done)
00:09:09.945415 work resource/App IP [node/N2]: not working -> working (started)
00:09:09.945415 state resource/App Name: Offline -> OnlinePending (bring-online)
00:09:10.767281 state resource/App Disk: OnlinePending -> Failed (call-done)
00:09:10.767281 detect resource/App Disk [node/N2]: (call) = 550767281
00:09:10.767281 event node/N2 [resource/App Disk]: System error -> - (the disk was not found) = 1034
00:09:10.767281 event node/N2 [resource/App Disk]: System error -> - (a resource of a role failed) = 1069
00:09:10.767281 count resource/App Disk: 1 -> allowed (RestartThreshold) = 1
00:09:10.767281 wait resource/App Disk: (RestartDelay) = 551267281
00:09:10.767281 state group/App: Pending -> Failed (resources)
00:09:11.267281 state resource/App Disk: Failed -> OnlinePending (restart)
00:09:11.267281 state group/App: Failed -> Pending (resources)
00:09:14.252976 state resource/App Disk: OnlinePending -> Failed (call-done)
00:09:14.252976 detect resource/App Disk [node/N2]: (call) = 554252976
00:09:14.252976 event node/N2 [resource/App Disk]: System error -> - (the disk was not found) = 1034
00:09:14.252976 event node/N2 [resource/App Disk]: System error -> - (a resource of a role failed) = 1069
00:09:14.252976 count resource/App Disk: 1 -> refused (RestartThreshold) = 1
00:09:14.252976 state group/App: Pending -> Failed (resources)
00:09:14.252976 count group/App: 2 -> allowed (FailoverThreshold) = 2
00:09:14.252976 event node/N2 [group/App]: Operational info -> - (failover of the role) = 1153
00:09:14.252976 state resource/App Name: OnlinePending -> OfflinePending (take-offline)
00:09:14.552976 state resource/App Name: OfflinePending -> Offline (call-done)
00:09:14.552976 state resource/App IP: Online -> OfflinePending (take-offline)
00:09:14.552976 work resource/App IP [node/N2]: working -> not working (stopped)
00:09:14.752976 state resource/App IP: OfflinePending -> Offline (call-done)
00:09:14.752976 owner group/App: node/N2 -> node/N3 (Failover) = 2
00:09:14.752976 event node/N3 [group/App]: Operational info -> - (the role moves) = 1641
00:09:14.752976 event node/N3 [group/App]: Operational info -> - (bringing the role online) = 1200
00:09:14.752976 state resource/App Disk: Failed -> Offline (moved-away)
00:09:14.752976 state group/App: Failed -> Offline (resources)
00:09:14.752976 state resource/App IP: Offline -> OnlinePending (bring-online)
00:09:14.752976 state group/App: Offline -> Pending (resources)
00:09:14.752976 state resource/App Disk: Offline -> OnlinePending (bring-online)
00:09:15.700185 state resource/App IP: OnlinePending -> Online (call-done)
00:09:15.700185 work resource/App IP [node/N3]: not working -> working (started)
00:09:15.700185 state resource/App Name: Offline -> OnlinePending (bring-online)
00:09:16.594962 state resource/App Disk: OnlinePending -> Failed (call-done)
00:09:16.594962 detect resource/App Disk [node/N3]: (call) = 556594962
00:09:16.594962 event node/N3 [resource/App Disk]: System error -> - (the disk was not found) = 1034
00:09:16.594962 event node/N3 [resource/App Disk]: System error -> - (a resource of a role failed) = 1069
00:09:16.594962 count resource/App Disk: 1 -> allowed (RestartThreshold) = 1
00:09:16.594962 wait resource/App Disk: (RestartDelay) = 557094962
00:09:16.594962 state group/App: Pending -> Failed (resources)
00:09:17.094962 state resource/App Disk: Failed -> OnlinePending (restart)
00:09:17.094962 state group/App: Failed -> Pending (resources)
00:09:18.216580 state resource/App Name: OnlinePending -> Online (call-done)
00:09:18.216580 work resource/App Name [node/N3]: not working -> working (started)
00:09:20.019537 state resource/App Disk: OnlinePending -> Failed (call-done)
00:09:20.019537 detect resource/App Disk [node/N3]: (call) = 560019537
00:09:20.019537 event node/N3 [resource/App Disk]: System error -> - (the disk was not found) = 1034
00:09:20.019537 event node/N3 [resource/App Disk]: System error -> - (a resource of a role failed) = 1069
00:09:20.019537 count resource/App Disk: 1 -> refused (RestartThreshold) = 1
00:09:20.019537 state group/App: Pending -> Failed (resources)
00:09:20.019537 count group/App: 2 -> refused (FailoverThreshold) = 2
00:09:20.019537 event node/N3 [group/App]: System error -> - (the role used up its failover threshold and is left failed) = 1254
00:09:20.019537 event node/N3 [group/App]: System error -> - (the role could not be brought completely online or offline) = 1205
00:09:20.019537 wait resource/App Disk: (RetryPeriodOnFailure) = 4160019537
00:20:00.000000 action action/back [array/A]: (RepairArray)
00:20:00.000000 repair array/A: (RepairArray)
00:20:00.000000 state array/A: Failed -> Serving (repair)
00:20:00.000000 state array/B: Stale -> Resyncing (contact-changed)
00:20:00.000000 repair target/Array: array/A -> - (RepairStorage)
00:30:00.000000 state array/B: Resyncing -> InStep (resynced)
