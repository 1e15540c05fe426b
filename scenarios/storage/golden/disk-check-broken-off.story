# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/damage [disk/Data]: (CorruptVolume)
00:10:00.000000 fault disk/Data: (CorruptVolume)
00:10:00.000000 work resource/App Disk [node/N1]: working -> not working (path)
00:10:00.000000 work resource/App Service [node/N1]: working -> not working (provider)
00:10:01.000000 action action/move [group/App]: - -> N2 (Move-ClusterGroup)
00:10:01.000000 state resource/App Service: Online -> OfflinePending (take-offline)
00:10:01.000000 state group/App: Online -> Pending (resources)
00:10:05.038991 state resource/App Service: OfflinePending -> Offline (call-done)
00:10:05.038991 state group/App: Pending -> PartialOnline (resources)
00:10:05.038991 state resource/App Name: Online -> OfflinePending (take-offline)
00:10:05.038991 work resource/App Name [node/N1]: working -> not working (stopped)
00:10:05.038991 state group/App: PartialOnline -> Pending (resources)
00:10:05.038991 state resource/App Disk: Online -> OfflinePending (take-offline)
00:10:05.338991 state resource/App Name: OfflinePending -> Offline (call-done)
00:10:05.338991 state resource/App IP: Online -> OfflinePending (take-offline)
00:10:05.338991 work resource/App IP [node/N1]: working -> not working (stopped)
00:10:05.538991 state resource/App IP: OfflinePending -> Offline (call-done)
00:10:05.943831 state resource/App Disk: OfflinePending -> Offline (call-done)
00:10:05.943831 reserve disk/Data: node/N1 -> - (release)
00:10:05.943831 state group/App: Pending -> Offline (resources)
00:10:05.943831 owner group/App: node/N1 -> node/N2 (Manual) = 0
00:10:05.943831 event node/N2 [group/App]: Operational info -> - (the role moves) = 1641
00:10:05.943831 event node/N2 [group/App]: Operational info -> - (bringing the role online) = 1200
00:10:05.943831 state resource/App IP: Offline -> OnlinePending (bring-online)
00:10:05.943831 state group/App: Offline -> Pending (resources)
00:10:05.943831 state resource/App Disk: Offline -> OnlinePending (bring-online)
00:10:05.943831 reserve disk/Data: - -> node/N2 (reserve)
00:10:05.943831 event node/N2 [resource/App Disk]: System warning -> - (corruption was found: chkdsk runs, and the disk is not available) = 1066
00:10:07.474091 state resource/App IP: OnlinePending -> Online (call-done)
00:10:07.474091 work resource/App IP [node/N2]: not working -> working (started)
00:10:07.474091 state resource/App Name: Offline -> OnlinePending (bring-online)
00:10:12.055844 state resource/App Name: OnlinePending -> Online (call-done)
00:10:12.055844 work resource/App Name [node/N2]: not working -> working (started)
00:20:00.000000 action action/path [disk/Data]: - -> for N2 (FailPath)
00:20:00.000000 fault disk/Data [node/N2]: (FailPath)
00:20:00.443831 state resource/App Disk: OnlinePending -> Failed (call-done)
00:20:00.443831 detect resource/App Disk [node/N2]: (call) = 1200443831
00:20:00.443831 event node/N2 [resource/App Disk]: System error -> - (the disk was not found) = 1034
00:20:00.443831 event node/N2 [resource/App Disk]: System error -> - (a resource of a role failed) = 1069
00:20:00.443831 count resource/App Disk: 1 -> allowed (RestartThreshold) = 1
00:20:00.443831 wait resource/App Disk: (RestartDelay) = 1200943831
00:20:00.443831 state group/App: Pending -> Failed (resources)
00:20:00.943831 state resource/App Disk: Failed -> OnlinePending (restart)
00:20:00.943831 state group/App: Failed -> Pending (resources)
00:20:03.295957 state resource/App Disk: OnlinePending -> Failed (call-done)
00:20:03.295957 detect resource/App Disk [node/N2]: (call) = 1203295957
00:20:03.295957 event node/N2 [resource/App Disk]: System error -> - (the disk was not found) = 1034
00:20:03.295957 event node/N2 [resource/App Disk]: System error -> - (a resource of a role failed) = 1069
00:20:03.295957 count resource/App Disk: 1 -> refused (RestartThreshold) = 1
00:20:03.295957 state group/App: Pending -> Failed (resources)
00:20:03.295957 count group/App: 2 -> allowed (FailoverThreshold) = 1
00:20:03.295957 event node/N2 [group/App]: Operational info -> - (failover of the role) = 1153
00:20:03.295957 state resource/App Name: Online -> OfflinePending (take-offline)
00:20:03.295957 work resource/App Name [node/N2]: working -> not working (stopped)
00:20:03.595957 state resource/App Name: OfflinePending -> Offline (call-done)
00:20:03.595957 state resource/App IP: Online -> OfflinePending (take-offline)
00:20:03.595957 work resource/App IP [node/N2]: working -> not working (stopped)
00:20:03.795957 state resource/App IP: OfflinePending -> Offline (call-done)
00:20:03.795957 owner group/App: node/N2 -> node/N3 (Failover) = 1
00:20:03.795957 event node/N3 [group/App]: Operational info -> - (the role moves) = 1641
00:20:03.795957 event node/N3 [group/App]: Operational info -> - (bringing the role online) = 1200
00:20:03.795957 state resource/App Disk: Failed -> Offline (moved-away)
00:20:03.795957 state group/App: Failed -> Offline (resources)
00:20:03.795957 state resource/App IP: Offline -> OnlinePending (bring-online)
00:20:03.795957 state group/App: Offline -> Pending (resources)
00:20:03.795957 state resource/App Disk: Offline -> OnlinePending (bring-online)
00:20:03.795957 reserve disk/Data: node/N2 -> node/N3 (preempt)
00:20:03.795957 event node/N3 [resource/App Disk]: System warning -> - (corruption was found: chkdsk runs, and the disk is not available) = 1066
00:20:04.743166 state resource/App IP: OnlinePending -> Online (call-done)
00:20:04.743166 work resource/App IP [node/N3]: not working -> working (started)
00:20:04.743166 state resource/App Name: Offline -> OnlinePending (bring-online)
00:20:07.259561 state resource/App Name: OnlinePending -> Online (call-done)
00:20:07.259561 work resource/App Name [node/N3]: not working -> working (started)
00:50:06.781652 state resource/App Disk: OnlinePending -> Online (call-done)
00:50:06.781652 repair disk/Data: (RepairVolume)
00:50:06.781652 work resource/App Disk [node/N3]: not working -> working (started)
00:50:06.781652 state group/App: Pending -> PartialOnline (resources)
00:50:06.781652 state resource/App Service: Offline -> OnlinePending (bring-online)
00:50:06.781652 state group/App: PartialOnline -> Pending (resources)
00:50:18.729342 state resource/App Service: OnlinePending -> Online (call-done)
00:50:18.729342 work resource/App Service [node/N3]: not working -> working (started)
00:50:18.729342 state group/App: Pending -> Online (resources)
00:50:18.729342 event node/N3 [group/App]: Operational info -> - (the role is online) = 1201
