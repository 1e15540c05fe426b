# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/path2 [disk/Data]: - -> for N2 (FailPath)
00:10:00.000000 fault disk/Data [node/N2]: (FailPath)
00:10:00.000000 work resource/App Disk [node/N2]: working -> not working (path)
00:10:00.000000 work resource/App Service [node/N2]: working -> not working (provider)
00:10:03.852915 detect resource/App Disk [node/N2]: (LooksAlive) = 598852915
00:10:03.852915 state resource/App Disk: Online -> Failed (failure)
00:10:03.852915 event node/N2 [resource/App Disk]: System error -> - (a resource of a role failed) = 1069
00:10:03.852915 count resource/App Disk: 1 -> allowed (RestartThreshold) = 1
00:10:03.852915 wait resource/App Disk: (RestartDelay) = 604352915
00:10:03.852915 state group/App: Online -> Failed (resources)
00:10:03.852915 state resource/App Service: Online -> Offline (provider-lost)
00:10:04.352915 state resource/App Disk: Failed -> OnlinePending (restart)
00:10:04.352915 state group/App: Failed -> Pending (resources)
00:10:07.915155 state resource/App Disk: OnlinePending -> Failed (call-done)
00:10:07.915155 detect resource/App Disk [node/N2]: (call) = 607915155
00:10:07.915155 event node/N2 [resource/App Disk]: System error -> - (the disk was not found) = 1034
00:10:07.915155 event node/N2 [resource/App Disk]: System error -> - (a resource of a role failed) = 1069
00:10:07.915155 count resource/App Disk: 1 -> refused (RestartThreshold) = 1
00:10:07.915155 state group/App: Pending -> Failed (resources)
00:10:07.915155 count group/App: 2 -> allowed (FailoverThreshold) = 1
00:10:07.915155 event node/N2 [group/App]: Operational info -> - (failover of the role) = 1153
00:10:07.915155 state resource/App Name: Online -> OfflinePending (take-offline)
00:10:07.915155 work resource/App Name [node/N2]: working -> not working (stopped)
00:10:08.215155 state resource/App Name: OfflinePending -> Offline (call-done)
00:10:08.215155 state resource/App IP: Online -> OfflinePending (take-offline)
00:10:08.215155 work resource/App IP [node/N2]: working -> not working (stopped)
00:10:08.415155 state resource/App IP: OfflinePending -> Offline (call-done)
00:10:08.415155 owner group/App: node/N2 -> node/N3 (Failover) = 1
00:10:08.415155 event node/N3 [group/App]: Operational info -> - (the role moves) = 1641
00:10:08.415155 event node/N3 [group/App]: Operational info -> - (bringing the role online) = 1200
00:10:08.415155 state resource/App Disk: Failed -> Offline (moved-away)
00:10:08.415155 state group/App: Failed -> Offline (resources)
00:10:08.415155 state resource/App IP: Offline -> OnlinePending (bring-online)
00:10:08.415155 state group/App: Offline -> Pending (resources)
00:10:08.415155 state resource/App Disk: Offline -> OnlinePending (bring-online)
00:10:08.415155 reserve disk/Data: node/N2 -> node/N3 (preempt)
00:10:09.945415 state resource/App IP: OnlinePending -> Online (call-done)
00:10:09.945415 work resource/App IP [node/N3]: not working -> working (started)
00:10:09.945415 state resource/App Name: Offline -> OnlinePending (bring-online)
00:10:10.767281 state resource/App Disk: OnlinePending -> Online (call-done)
00:10:10.767281 work resource/App Disk [node/N3]: not working -> working (started)
00:10:14.527168 state resource/App Name: OnlinePending -> Online (call-done)
00:10:14.527168 work resource/App Name [node/N3]: not working -> working (started)
00:10:14.527168 state group/App: Pending -> PartialOnline (resources)
00:10:14.527168 state resource/App Service: Offline -> OnlinePending (bring-online)
00:10:14.527168 state group/App: PartialOnline -> Pending (resources)
00:10:26.474858 state resource/App Service: OnlinePending -> Online (call-done)
00:10:26.474858 work resource/App Service [node/N3]: not working -> working (started)
00:10:26.474858 state group/App: Pending -> Online (resources)
00:10:26.474858 event node/N3 [group/App]: Operational info -> - (the role is online) = 1201
00:30:00.000000 action action/path3 [disk/Data]: - -> for N3 (FailPath)
00:30:00.000000 fault disk/Data [node/N3]: (FailPath)
00:30:00.000000 work resource/App Disk [node/N3]: working -> not working (path)
00:30:00.000000 work resource/App Service [node/N3]: working -> not working (provider)
00:30:05.767281 detect resource/App Disk [node/N3]: (LooksAlive) = 1800767281
00:30:05.767281 state resource/App Disk: Online -> Failed (failure)
00:30:05.767281 event node/N3 [resource/App Disk]: System error -> - (a resource of a role failed) = 1069
00:30:05.767281 count resource/App Disk: 1 -> allowed (RestartThreshold) = 1
00:30:05.767281 wait resource/App Disk: (RestartDelay) = 1806267281
00:30:05.767281 state group/App: Online -> Failed (resources)
00:30:05.767281 state resource/App Service: Online -> Offline (provider-lost)
00:30:06.267281 state resource/App Disk: Failed -> OnlinePending (restart)
00:30:06.267281 state group/App: Failed -> Pending (resources)
00:30:09.252976 state resource/App Disk: OnlinePending -> Failed (call-done)
00:30:09.252976 detect resource/App Disk [node/N3]: (call) = 1809252976
00:30:09.252976 event node/N3 [resource/App Disk]: System error -> - (the disk was not found) = 1034
00:30:09.252976 event node/N3 [resource/App Disk]: System error -> - (a resource of a role failed) = 1069
00:30:09.252976 count resource/App Disk: 1 -> refused (RestartThreshold) = 1
00:30:09.252976 state group/App: Pending -> Failed (resources)
00:30:09.252976 count group/App: 2 -> allowed (FailoverThreshold) = 2
00:30:09.252976 event node/N3 [group/App]: Operational info -> - (failover of the role) = 1153
00:30:09.252976 state resource/App Name: Online -> OfflinePending (take-offline)
00:30:09.252976 work resource/App Name [node/N3]: working -> not working (stopped)
00:30:09.552976 state resource/App Name: OfflinePending -> Offline (call-done)
00:30:09.552976 state resource/App IP: Online -> OfflinePending (take-offline)
00:30:09.552976 work resource/App IP [node/N3]: working -> not working (stopped)
00:30:09.752976 state resource/App IP: OfflinePending -> Offline (call-done)
00:30:09.752976 owner group/App: node/N3 -> node/N1 (Failover) = 2
00:30:09.752976 event node/N1 [group/App]: Operational info -> - (the role moves) = 1641
00:30:09.752976 event node/N1 [group/App]: Operational info -> - (bringing the role online) = 1200
00:30:09.752976 state resource/App Disk: Failed -> Offline (moved-away)
00:30:09.752976 state group/App: Failed -> Offline (resources)
00:30:09.752976 state resource/App IP: Offline -> OnlinePending (bring-online)
00:30:09.752976 state group/App: Offline -> Pending (resources)
00:30:09.752976 state resource/App Disk: Offline -> OnlinePending (bring-online)
00:30:09.752976 reserve disk/Data: node/N3 -> node/N1 (preempt)
00:30:10.700185 state resource/App IP: OnlinePending -> Online (call-done)
00:30:10.700185 work resource/App IP [node/N1]: not working -> working (started)
00:30:10.700185 state resource/App Name: Offline -> OnlinePending (bring-online)
00:30:11.594962 state resource/App Disk: OnlinePending -> Online (call-done)
00:30:11.594962 work resource/App Disk [node/N1]: not working -> working (started)
00:30:13.216580 state resource/App Name: OnlinePending -> Online (call-done)
00:30:13.216580 work resource/App Name [node/N1]: not working -> working (started)
00:30:13.216580 state group/App: Pending -> PartialOnline (resources)
00:30:13.216580 state resource/App Service: Offline -> OnlinePending (bring-online)
00:30:13.216580 state group/App: PartialOnline -> Pending (resources)
00:30:30.544882 state resource/App Service: OnlinePending -> Online (call-done)
00:30:30.544882 work resource/App Service [node/N1]: not working -> working (started)
00:30:30.544882 state group/App: Pending -> Online (resources)
00:30:30.544882 event node/N1 [group/App]: Operational info -> - (the role is online) = 1201
