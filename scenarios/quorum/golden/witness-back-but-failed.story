# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/lost [disk/Witness]: (FailDisk)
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
00:12:00.000000 action action/repaired [disk/Witness]: (RepairDisk)
00:12:00.000000 repair disk/Witness: (RepairDisk)
00:30:00.000000 action action/node [node/N2]: (PowerLoss)
00:30:00.000000 fault host/N2: (PowerLoss)
00:30:00.000000 state host/N2: Running -> Off (power-loss)
00:30:00.000000 state service/N2: Running -> Stopped (host-gone)
00:30:05.459714 detect node/N1 [node/N2]: route/N1 - Public | N2 - Public -> - (heartbeat) = 1799459714
00:30:05.459714 state route/N1 - Public | N2 - Public: Up -> Down (threshold)
00:30:05.459714 state interface/N2 - Public: Up -> Failed (interface)
00:30:05.459714 event node/N1 [interface/N2 - Public]: System error -> - (the interface failed) = 1127
00:30:05.459714 state network/Public: Up -> Partitioned (network)
00:30:05.459714 event node/N1 [network/Public]: System error -> - (some nodes cannot communicate over this network) = 1129
00:30:05.676782 detect node/N1 [node/N2]: route/N1 - Heartbeat | N2 - Heartbeat -> - (heartbeat) = 1799676782
00:30:05.676782 state route/N1 - Heartbeat | N2 - Heartbeat: Up -> Down (threshold)
00:30:06.276782 state route/N1 - Public | N2 - Public: Down -> Idle (close)
00:30:06.276782 state route/N1 - Heartbeat | N2 - Heartbeat: Down -> Idle (close)
00:30:06.276782 view view/1: N1, N2 -> N1 (regroup) = 2
00:30:06.276782 event node/N1 [node/N2]: System critical -> - (the node left the active membership) = 1135
00:30:06.276782 quorum view/1 [N1]: none -> lost (of 3, 2 needed) = 1
00:30:06.276782 event node/N1 [cluster/VOTES]: System critical -> - (quorum was lost: the Cluster service shuts down) = 1177
00:30:06.276782 event node/N1 [service/N1]: System error -> - (the Cluster service ended with a service-specific error) = 7024
00:30:06.276782 work resource/App IP [node/N1]: working -> not working (terminated)
00:30:06.276782 work resource/App Name [node/N1]: working -> not working (terminated)
00:30:06.276782 work resource/App Service [node/N1]: working -> not working (terminated)
00:30:06.276782 quorum view/2 [N2]: quorum -> none (nobody is left) = 0
00:30:06.276782 state node/N1: Up -> Down (membership)
00:30:06.276782 state node/N2: Up -> Down (membership)
00:30:06.276782 state cluster/VOTES: Up -> Down (quorum)
00:30:06.276782 state interface/N1 - Public: Up -> Unavailable (interface)
00:30:06.276782 state interface/N2 - Public: Failed -> Unavailable (interface)
00:30:06.276782 state network/Public: Partitioned -> Unavailable (network)
00:30:06.276782 state interface/N1 - Heartbeat: Up -> Unavailable (interface)
00:30:06.276782 state interface/N2 - Heartbeat: Up -> Unavailable (interface)
00:30:06.276782 state network/Heartbeat: Up -> Unavailable (network)
00:30:06.276782 state service/N1: Running -> RestartWait (terminate)
00:30:06.276782 event node/N1 [service/N1]: System error -> - (the Cluster service ended unexpectedly and will be restarted) = 7031
00:30:06.276782 wait service/N1: (ServiceRestartDelay) = 1866276782
00:30:06.276782 state resource/Witness Disk: Failed -> Offline (owner-lost)
00:30:06.276782 state group/Cluster Group: Failed -> Offline (resources)
00:30:06.276782 owner group/Cluster Group: node/N2 -> - (NodeDown) = 1
00:30:06.276782 state resource/App IP: Online -> Offline (owner-lost)
00:30:06.276782 state resource/App Name: Online -> Offline (owner-lost)
00:30:06.276782 state resource/App Service: Online -> Offline (owner-lost)
00:30:06.276782 state group/App: Online -> Offline (resources)
00:30:06.276782 owner group/App: node/N1 -> - (NodeDown) = 0
00:31:06.276782 state service/N1: RestartWait -> Starting (start)
00:31:12.298335 state service/N1: Starting -> Forming (loaded)
00:31:12.298335 quorum view/1 [N1]: none -> pending (of 3, 2 needed) = 1
00:31:12.298335 arbitrate node/N1 [resource/Witness Disk]: (won)
00:31:12.298335 view view/1: - -> N1 (form) = 3
00:31:12.298335 quorum view/1 [N1]: pending -> quorum (of 3, 2 needed) = 2
00:31:12.298335 state node/N1: Down -> Up (membership)
00:31:12.298335 state cluster/VOTES: Down -> Up (quorum)
00:31:12.298335 state interface/N1 - Public: Unavailable -> Up (interface)
00:31:12.298335 state network/Public: Unavailable -> Up (network)
00:31:12.298335 state interface/N1 - Heartbeat: Unavailable -> Up (interface)
00:31:12.298335 state network/Heartbeat: Unavailable -> Up (network)
00:31:12.298335 state service/N1: Forming -> Running (formed)
00:31:12.298335 owner group/Cluster Group: - -> node/N1 (Form) = 1
00:31:12.298335 event node/N1 [group/Cluster Group]: Operational info -> - (bringing the role online) = 1200
00:31:12.298335 owner group/App: - -> node/N1 (Form) = 0
00:31:12.298335 event node/N1 [group/App]: Operational info -> - (bringing the role online) = 1200
00:31:12.298335 state resource/Witness Disk: Offline -> OnlinePending (bring-online)
00:31:12.298335 state group/Cluster Group: Offline -> Pending (resources)
00:31:12.298335 state resource/App IP: Offline -> OnlinePending (bring-online)
00:31:12.298335 state group/App: Offline -> Pending (resources)
00:31:13.828595 state resource/App IP: OnlinePending -> Online (call-done)
00:31:13.828595 work resource/App IP [node/N1]: not working -> working (started)
00:31:13.828595 state group/App: Pending -> PartialOnline (resources)
00:31:13.828595 state resource/App Name: Offline -> OnlinePending (bring-online)
00:31:13.828595 state group/App: PartialOnline -> Pending (resources)
00:31:14.567157 state resource/Witness Disk: OnlinePending -> Online (call-done)
00:31:14.567157 work resource/Witness Disk [node/N1]: not working -> working (started)
00:31:14.567157 state group/Cluster Group: Pending -> Online (resources)
00:31:14.567157 event node/N1 [group/Cluster Group]: Operational info -> - (the role is online) = 1201
00:31:18.410348 state resource/App Name: OnlinePending -> Online (call-done)
00:31:18.410348 work resource/App Name [node/N1]: not working -> working (started)
00:31:18.410348 state group/App: Pending -> PartialOnline (resources)
00:31:18.410348 state resource/App Service: Offline -> OnlinePending (bring-online)
00:31:18.410348 state group/App: PartialOnline -> Pending (resources)
00:31:30.358038 state resource/App Service: OnlinePending -> Online (call-done)
00:31:30.358038 work resource/App Service [node/N1]: not working -> working (started)
00:31:30.358038 state group/App: Pending -> Online (resources)
00:31:30.358038 event node/N1 [group/App]: Operational info -> - (the role is online) = 1201
