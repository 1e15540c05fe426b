# A golden story: clustersim test compares it with the run, and --update writes it.
00:02:00.000000 action action/loss [array/A]: (FailArray)
00:02:00.000000 fault array/A: (FailArray)
00:02:00.000000 state array/A: Serving -> Failed (failure)
00:02:00.000000 state array/B: InStep -> Suspended (contact-changed)
00:02:00.000000 fault target/Array: array/A -> - (FailStorage)
00:02:15.000000 work resource/App Disk [node/N1]: working -> not working (path)
00:02:15.000000 work resource/App Service [node/N1]: working -> not working (provider)
00:03:03.852915 detect resource/App Disk [node/N1]: (LooksAlive) = 178852915
00:03:03.852915 state resource/App Disk: Online -> Failed (failure)
00:03:03.852915 event node/N1 [resource/App Disk]: System error -> - (a resource of a role failed) = 1069
00:03:03.852915 count resource/App Disk: 1 -> allowed (RestartThreshold) = 1
00:03:03.852915 wait resource/App Disk: (RestartDelay) = 184352915
00:03:03.852915 state group/App: Online -> Failed (resources)
00:03:03.852915 state resource/App Service: Online -> Offline (provider-lost)
00:03:04.352915 state resource/App Disk: Failed -> OnlinePending (restart)
00:03:04.352915 state group/App: Failed -> Pending (resources)
00:03:07.915155 state resource/App Disk: OnlinePending -> Failed (call-done)
00:03:07.915155 detect resource/App Disk [node/N1]: (call) = 187915155
00:03:07.915155 event node/N1 [resource/App Disk]: System error -> - (the disk was not found) = 1034
00:03:07.915155 event node/N1 [resource/App Disk]: System error -> - (a resource of a role failed) = 1069
00:03:07.915155 count resource/App Disk: 1 -> refused (RestartThreshold) = 1
00:03:07.915155 state group/App: Pending -> Failed (resources)
00:03:07.915155 count group/App: 2 -> allowed (FailoverThreshold) = 1
00:03:07.915155 event node/N1 [group/App]: Operational info -> - (failover of the role) = 1153
00:03:07.915155 state resource/App Name: Online -> OfflinePending (take-offline)
00:03:07.915155 work resource/App Name [node/N1]: working -> not working (stopped)
00:03:08.215155 state resource/App Name: OfflinePending -> Offline (call-done)
00:03:08.215155 state resource/App IP: Online -> OfflinePending (take-offline)
00:03:08.215155 work resource/App IP [node/N1]: working -> not working (stopped)
00:03:08.415155 state resource/App IP: OfflinePending -> Offline (call-done)
00:03:08.415155 owner group/App: node/N1 -> node/N2 (Failover) = 1
00:03:08.415155 event node/N2 [group/App]: Operational info -> - (the role moves) = 1641
00:03:08.415155 event node/N2 [group/App]: Operational info -> - (bringing the role online) = 1200
00:03:08.415155 state resource/App Disk: Failed -> Offline (moved-away)
00:03:08.415155 state group/App: Failed -> Offline (resources)
00:03:08.415155 state resource/App IP: Offline -> OnlinePending (bring-online)
00:03:08.415155 state group/App: Offline -> Pending (resources)
00:03:08.415155 state resource/App Disk: Offline -> OnlinePending (bring-online)
00:03:09.945415 state resource/App IP: OnlinePending -> Online (call-done)
00:03:09.945415 work resource/App IP [node/N2]: not working -> working (started)
00:03:09.945415 state resource/App Name: Offline -> OnlinePending (bring-online)
00:03:10.767281 state resource/App Disk: OnlinePending -> Failed (call-done)
00:03:10.767281 detect resource/App Disk [node/N2]: (call) = 190767281
00:03:10.767281 event node/N2 [resource/App Disk]: System error -> - (the disk was not found) = 1034
00:03:10.767281 event node/N2 [resource/App Disk]: System error -> - (a resource of a role failed) = 1069
00:03:10.767281 count resource/App Disk: 1 -> allowed (RestartThreshold) = 1
00:03:10.767281 wait resource/App Disk: (RestartDelay) = 191267281
00:03:10.767281 state group/App: Pending -> Failed (resources)
00:03:11.267281 state resource/App Disk: Failed -> OnlinePending (restart)
00:03:11.267281 state group/App: Failed -> Pending (resources)
00:03:14.252976 state resource/App Disk: OnlinePending -> Failed (call-done)
00:03:14.252976 detect resource/App Disk [node/N2]: (call) = 194252976
00:03:14.252976 event node/N2 [resource/App Disk]: System error -> - (the disk was not found) = 1034
00:03:14.252976 event node/N2 [resource/App Disk]: System error -> - (a resource of a role failed) = 1069
00:03:14.252976 count resource/App Disk: 1 -> refused (RestartThreshold) = 1
00:03:14.252976 state group/App: Pending -> Failed (resources)
00:03:14.252976 count group/App: 2 -> allowed (FailoverThreshold) = 2
00:03:14.252976 event node/N2 [group/App]: Operational info -> - (failover of the role) = 1153
00:03:14.252976 state resource/App Name: OnlinePending -> OfflinePending (take-offline)
00:03:14.552976 state resource/App Name: OfflinePending -> Offline (call-done)
00:03:14.552976 state resource/App IP: Online -> OfflinePending (take-offline)
00:03:14.552976 work resource/App IP [node/N2]: working -> not working (stopped)
00:03:14.752976 state resource/App IP: OfflinePending -> Offline (call-done)
00:03:14.752976 owner group/App: node/N2 -> node/N3 (Failover) = 2
00:03:14.752976 event node/N3 [group/App]: Operational info -> - (the role moves) = 1641
00:03:14.752976 event node/N3 [group/App]: Operational info -> - (bringing the role online) = 1200
00:03:14.752976 state resource/App Disk: Failed -> Offline (moved-away)
00:03:14.752976 state group/App: Failed -> Offline (resources)
00:03:14.752976 state resource/App IP: Offline -> OnlinePending (bring-online)
00:03:14.752976 state group/App: Offline -> Pending (resources)
00:03:14.752976 state resource/App Disk: Offline -> OnlinePending (bring-online)
00:03:15.700185 state resource/App IP: OnlinePending -> Online (call-done)
00:03:15.700185 work resource/App IP [node/N3]: not working -> working (started)
00:03:15.700185 state resource/App Name: Offline -> OnlinePending (bring-online)
00:03:16.594962 state resource/App Disk: OnlinePending -> Failed (call-done)
00:03:16.594962 detect resource/App Disk [node/N3]: (call) = 196594962
00:03:16.594962 event node/N3 [resource/App Disk]: System error -> - (the disk was not found) = 1034
00:03:16.594962 event node/N3 [resource/App Disk]: System error -> - (a resource of a role failed) = 1069
00:03:16.594962 count resource/App Disk: 1 -> allowed (RestartThreshold) = 1
00:03:16.594962 wait resource/App Disk: (RestartDelay) = 197094962
00:03:16.594962 state group/App: Pending -> Failed (resources)
00:03:17.094962 state resource/App Disk: Failed -> OnlinePending (restart)
00:03:17.094962 state group/App: Failed -> Pending (resources)
00:03:18.216580 state resource/App Name: OnlinePending -> Online (call-done)
00:03:18.216580 work resource/App Name [node/N3]: not working -> working (started)
00:03:20.019537 state resource/App Disk: OnlinePending -> Failed (call-done)
00:03:20.019537 detect resource/App Disk [node/N3]: (call) = 200019537
00:03:20.019537 event node/N3 [resource/App Disk]: System error -> - (the disk was not found) = 1034
00:03:20.019537 event node/N3 [resource/App Disk]: System error -> - (a resource of a role failed) = 1069
00:03:20.019537 count resource/App Disk: 1 -> refused (RestartThreshold) = 1
00:03:20.019537 state group/App: Pending -> Failed (resources)
00:03:20.019537 count group/App: 2 -> refused (FailoverThreshold) = 2
00:03:20.019537 event node/N3 [group/App]: System error -> - (the role used up its failover threshold and is left failed) = 1254
00:03:20.019537 event node/N3 [group/App]: System error -> - (the role could not be brought completely online or offline) = 1205
00:03:20.019537 wait resource/App Disk: (RetryPeriodOnFailure) = 3800019537
00:15:00.000000 action action/switch [target/Array]: (Switch-Mirror)
00:15:00.000000 state array/B: Suspended -> InStep (contact-changed)
00:15:11.709663 state array/B: InStep -> Serving (switched)
00:15:11.709663 repair target/Array: array/B -> - (RepairStorage)
00:16:00.000000 action action/start [group/App]: (Start-ClusterGroup)
00:16:00.000000 event node/N3 [group/App]: Operational info -> - (bringing the role online) = 1200
00:16:00.000000 state resource/App Disk: Failed -> OnlinePending (bring-online)
00:16:00.000000 reserve disk/Data: node/N1 -> node/N3 (preempt)
00:16:00.000000 state group/App: Failed -> Pending (resources)
00:16:02.520811 state resource/App Disk: OnlinePending -> Online (call-done)
00:16:02.520811 work resource/App Disk [node/N3]: not working -> working (started)
00:16:02.520811 state group/App: Pending -> PartialOnline (resources)
00:16:02.520811 state resource/App Service: Offline -> OnlinePending (bring-online)
00:16:02.520811 state group/App: PartialOnline -> Pending (resources)
00:16:14.468501 state resource/App Service: OnlinePending -> Online (call-done)
00:16:14.468501 work resource/App Service [node/N3]: not working -> working (started)
00:16:14.468501 state group/App: Pending -> Online (resources)
00:16:14.468501 event node/N3 [group/App]: Operational info -> - (the role is online) = 1201
