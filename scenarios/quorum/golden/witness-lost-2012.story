# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/a1 [disk/Witness]: (FailDisk)
00:10:00.000000 fault disk/Witness: (FailDisk)
00:10:00.000000 work resource/Witness Disk [node/N1]: working -> not working (path)
00:10:06.081685 detect resource/Witness Disk [node/N1]: (LooksAlive) = 601081685
00:10:06.081685 state resource/Witness Disk: Online -> Failed (failure)
00:10:06.081685 event node/N1 [resource/Witness Disk]: System error -> - (a resource of a role failed) = 1069
00:10:06.081685 event node/N1 [resource/Witness Disk]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:10:06.081685 count resource/Witness Disk: 1 -> allowed (RestartThreshold) = 1
00:10:06.081685 wait resource/Witness Disk: (RestartDelay) = 606581685
00:10:06.081685 state group/Cluster Group: Online -> Failed (resources)
00:10:06.581685 state resource/Witness Disk: Failed -> OnlinePending (restart)
00:10:06.581685 state group/Cluster Group: Failed -> Pending (resources)
00:10:08.258344 state resource/Witness Disk: OnlinePending -> Failed (call-done)
00:10:08.258344 detect resource/Witness Disk [node/N1]: (call) = 608258344
00:10:08.258344 event node/N1 [resource/Witness Disk]: System error -> - (the disk was not found) = 1034
00:10:08.258344 event node/N1 [resource/Witness Disk]: System error -> - (a resource of a role failed) = 1069
00:10:08.258344 event node/N1 [resource/Witness Disk]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:10:08.258344 count resource/Witness Disk: 1 -> refused (RestartThreshold) = 1
00:10:08.258344 state group/Cluster Group: Pending -> Failed (resources)
00:10:08.258344 count group/Cluster Group: 1 -> allowed (FailoverThreshold) = 1
00:10:08.258344 event node/N1 [group/Cluster Group]: Operational info -> - (failover of the role) = 1153
00:10:08.258344 owner group/Cluster Group: node/N1 -> node/N2 (Failover) = 1
00:10:08.258344 event node/N2 [group/Cluster Group]: Operational info -> - (the role moves) = 1641
00:10:08.258344 event node/N2 [group/Cluster Group]: Operational info -> - (bringing the role online) = 1200
00:10:08.258344 state resource/Witness Disk: Failed -> Offline (moved-away)
00:10:08.258344 state group/Cluster Group: Failed -> Offline (resources)
00:10:08.258344 state resource/Witness Disk: Offline -> OnlinePending (bring-online)
00:10:08.258344 state group/Cluster Group: Offline -> Pending (resources)
00:10:10.425412 state resource/Witness Disk: OnlinePending -> Failed (call-done)
00:10:10.425412 detect resource/Witness Disk [node/N2]: (call) = 610425412
00:10:10.425412 event node/N2 [resource/Witness Disk]: System error -> - (the disk was not found) = 1034
00:10:10.425412 event node/N2 [resource/Witness Disk]: System error -> - (a resource of a role failed) = 1069
00:10:10.425412 event node/N2 [resource/Witness Disk]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:10:10.425412 count resource/Witness Disk: 1 -> allowed (RestartThreshold) = 1
00:10:10.425412 wait resource/Witness Disk: (RestartDelay) = 610925412
00:10:10.425412 state group/Cluster Group: Pending -> Failed (resources)
00:10:10.925412 state resource/Witness Disk: Failed -> OnlinePending (restart)
00:10:10.925412 state group/Cluster Group: Failed -> Pending (resources)
00:10:13.280069 state resource/Witness Disk: OnlinePending -> Failed (call-done)
00:10:13.280069 detect resource/Witness Disk [node/N2]: (call) = 613280069
00:10:13.280069 event node/N2 [resource/Witness Disk]: System error -> - (the disk was not found) = 1034
00:10:13.280069 event node/N2 [resource/Witness Disk]: System error -> - (a resource of a role failed) = 1069
00:10:13.280069 event node/N2 [resource/Witness Disk]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:10:13.280069 count resource/Witness Disk: 1 -> refused (RestartThreshold) = 1
00:10:13.280069 state group/Cluster Group: Pending -> Failed (resources)
00:10:13.280069 count group/Cluster Group: 1 -> refused (FailoverThreshold) = 1
00:10:13.280069 event node/N2 [group/Cluster Group]: System error -> - (the role used up its failover threshold and is left failed) = 1254
00:10:13.280069 event node/N2 [group/Cluster Group]: System error -> - (the role could not be brought completely online or offline) = 1205
00:10:13.280069 wait resource/Witness Disk: (RetryPeriodOnFailure) = 4213280069
00:20:00.000000 action action/restart [node/N2]: (Restart-Computer)
00:20:00.000000 state service/N2: Running -> Stopping (stop)
00:20:00.000000 owner group/Cluster Group: node/N2 -> node/N1 (Shutdown) = 1
00:20:00.000000 event node/N1 [group/Cluster Group]: Operational info -> - (the role moves) = 1641
00:20:00.000000 event node/N1 [group/Cluster Group]: Operational info -> - (bringing the role online) = 1200
00:20:00.000000 state resource/Witness Disk: Failed -> Offline (moved-away)
00:20:00.000000 state group/Cluster Group: Failed -> Offline (resources)
00:20:00.000000 state resource/Witness Disk: Offline -> OnlinePending (bring-online)
00:20:00.000000 state group/Cluster Group: Offline -> Pending (resources)
00:20:00.000000 state service/N2: Stopping -> Stopped (left)
00:20:00.000000 event node/N2 [node/N2]: Operational info -> - (the Cluster service was stopped in order) = 1063
00:20:00.000000 state route/N1 - Public | N2 - Public: Up -> Idle (close)
00:20:00.000000 state route/N1 - Heartbeat | N2 - Heartbeat: Up -> Idle (close)
00:20:00.000000 view view/1: N1, N2 -> N1 (leave) = 2
00:20:00.000000 quorum view/1 [N1]: quorum -> lost (of 3, 2 needed) = 1
00:20:00.000000 event node/N1 [cluster/VOTES]: System critical -> - (quorum was lost: the Cluster service shuts down) = 1177
00:20:00.000000 event node/N1 [service/N1]: System error -> - (the Cluster service ended with a service-specific error) = 7024
00:20:00.000000 work resource/App IP [node/N1]: working -> not working (terminated)
00:20:00.000000 work resource/App Name [node/N1]: working -> not working (terminated)
00:20:00.000000 work resource/App Service [node/N1]: working -> not working (terminated)
00:20:00.000000 state node/N1: Up -> Down (membership)
00:20:00.000000 state node/N2: Up -> Down (membership)
00:20:00.000000 state cluster/VOTES: Up -> Down (quorum)
00:20:00.000000 state interface/N1 - Public: Up -> Unavailable (interface)
00:20:00.000000 state interface/N2 - Public: Up -> Unavailable (interface)
00:20:00.000000 state network/Public: Up -> Unavailable (network)
00:20:00.000000 state interface/N1 - Heartbeat: Up -> Unavailable (interface)
00:20:00.000000 state interface/N2 - Heartbeat: Up -> Unavailable (interface)
00:20:00.000000 state network/Heartbeat: Up -> Unavailable (network)
00:20:00.000000 state service/N1: Running -> RestartWait (terminate)
00:20:00.000000 event node/N1 [service/N1]: System error -> - (the Cluster service ended unexpectedly and will be restarted) = 7031
00:20:00.000000 wait service/N1: (ServiceRestartDelay) = 1260000000
00:20:00.000000 state resource/Witness Disk: OnlinePending -> Offline (owner-lost)
00:20:00.000000 state group/Cluster Group: Pending -> Offline (resources)
00:20:00.000000 owner group/Cluster Group: node/N1 -> - (NodeDown) = 1
00:20:00.000000 state resource/App IP: Online -> Offline (owner-lost)
00:20:00.000000 state resource/App Name: Online -> Offline (owner-lost)
00:20:00.000000 state resource/App Service: Online -> Offline (owner-lost)
00:20:00.000000 state group/App: Online -> Offline (resources)
00:20:00.000000 owner group/App: node/N1 -> - (NodeDown) = 0
00:20:00.000000 state host/N2: Running -> ShuttingDown (go-down)
00:20:25.453972 state host/N2: ShuttingDown -> Booting (went-down)
00:21:00.000000 state service/N1: RestartWait -> Starting (start)
00:21:06.021553 state service/N1: Starting -> Forming (loaded)
00:21:06.021553 event node/N1 [resource/Witness Disk]: System error -> - (the witness cannot be reached: no cluster was formed) = 1573
00:21:48.606404 state host/N2: Booting -> Running (booted)
00:21:48.606404 state service/N2: Stopped -> Starting (start)
00:21:53.059987 state service/N2: Starting -> Forming (loaded)
00:21:53.059987 view view/1: - -> N1, N2 (form) = 3
00:21:53.059987 quorum view/1 [N1, N2]: none -> quorum (of 3, 2 needed) = 2
00:21:53.059987 state route/N1 - Public | N2 - Public: Idle -> Up (open)
00:21:53.059987 state route/N1 - Heartbeat | N2 - Heartbeat: Idle -> Up (open)
00:21:53.059987 state node/N1: Down -> Up (membership)
00:21:53.059987 state node/N2: Down -> Up (membership)
00:21:53.059987 state cluster/VOTES: Down -> Up (quorum)
00:21:53.059987 state interface/N1 - Public: Unavailable -> Up (interface)
00:21:53.059987 state interface/N2 - Public: Unavailable -> Up (interface)
00:21:53.059987 state network/Public: Unavailable -> Up (network)
00:21:53.059987 state interface/N1 - Heartbeat: Unavailable -> Up (interface)
00:21:53.059987 state interface/N2 - Heartbeat: Unavailable -> Up (interface)
00:21:53.059987 state network/Heartbeat: Unavailable -> Up (network)
00:21:53.059987 state service/N1: Forming -> Running (formed)
00:21:53.059987 state service/N2: Forming -> Running (formed)
00:21:53.059987 owner group/Cluster Group: - -> node/N1 (Form) = 1
00:21:53.059987 event node/N1 [group/Cluster Group]: Operational info -> - (bringing the role online) = 1200
00:21:53.059987 owner group/App: - -> node/N2 (Form) = 0
00:21:53.059987 event node/N2 [group/App]: Operational info -> - (bringing the role online) = 1200
00:21:53.059987 state resource/Witness Disk: Offline -> OnlinePending (bring-online)
00:21:53.059987 state group/Cluster Group: Offline -> Pending (resources)
00:21:53.059987 state resource/App IP: Offline -> OnlinePending (bring-online)
00:21:53.059987 state group/App: Offline -> Pending (resources)
00:21:54.590247 state resource/App IP: OnlinePending -> Online (call-done)
00:21:54.590247 work resource/App IP [node/N2]: not working -> working (started)
00:21:54.590247 state group/App: Pending -> PartialOnline (resources)
00:21:54.590247 state resource/App Name: Offline -> OnlinePending (bring-online)
00:21:54.590247 state group/App: PartialOnline -> Pending (resources)
00:21:55.589880 state resource/Witness Disk: OnlinePending -> Failed (call-done)
00:21:55.589880 detect resource/Witness Disk [node/N1]: (call) = 1315589880
00:21:55.589880 event node/N1 [resource/Witness Disk]: System error -> - (the disk was not found) = 1034
00:21:55.589880 event node/N1 [resource/Witness Disk]: System error -> - (a resource of a role failed) = 1069
00:21:55.589880 event node/N1 [resource/Witness Disk]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:21:55.589880 count resource/Witness Disk: 1 -> allowed (RestartThreshold) = 1
00:21:55.589880 wait resource/Witness Disk: (RestartDelay) = 1316089880
00:21:55.589880 state group/Cluster Group: Pending -> Failed (resources)
00:21:56.089880 state resource/Witness Disk: Failed -> OnlinePending (restart)
00:21:56.089880 state group/Cluster Group: Failed -> Pending (resources)
00:21:57.972585 state resource/Witness Disk: OnlinePending -> Failed (call-done)
00:21:57.972585 detect resource/Witness Disk [node/N1]: (call) = 1317972585
00:21:57.972585 event node/N1 [resource/Witness Disk]: System error -> - (the disk was not found) = 1034
00:21:57.972585 event node/N1 [resource/Witness Disk]: System error -> - (a resource of a role failed) = 1069
00:21:57.972585 event node/N1 [resource/Witness Disk]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:21:57.972585 count resource/Witness Disk: 1 -> refused (RestartThreshold) = 1
00:21:57.972585 state group/Cluster Group: Pending -> Failed (resources)
00:21:57.972585 count group/Cluster Group: 1 -> refused (FailoverThreshold) = 1
00:21:57.972585 event node/N1 [group/Cluster Group]: System error -> - (the role used up its failover threshold and is left failed) = 1254
00:21:57.972585 event node/N1 [group/Cluster Group]: System error -> - (the role could not be brought completely online or offline) = 1205
00:21:57.972585 wait resource/Witness Disk: (RetryPeriodOnFailure) = 4917972585
00:21:59.172000 state resource/App Name: OnlinePending -> Online (call-done)
00:21:59.172000 work resource/App Name [node/N2]: not working -> working (started)
00:21:59.172000 state group/App: Pending -> PartialOnline (resources)
00:21:59.172000 state resource/App Service: Offline -> OnlinePending (bring-online)
00:21:59.172000 state group/App: PartialOnline -> Pending (resources)
00:22:11.119690 state resource/App Service: OnlinePending -> Online (call-done)
00:22:11.119690 work resource/App Service [node/N2]: not working -> working (started)
00:22:11.119690 state group/App: Pending -> Online (resources)
00:22:11.119690 event node/N2 [group/App]: Operational info -> - (the role is online) = 1201
