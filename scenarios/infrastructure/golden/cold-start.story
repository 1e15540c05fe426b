# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/loss [domain/Room]: (FailDomain)
00:10:00.000000 fault domain/Room: (FailDomain)
00:10:00.000000 fault host/N1: domain/Room -> - (PowerLoss)
00:10:00.000000 state host/N1: Running -> Off (power-loss)
00:10:00.000000 work resource/App IP [node/N1]: working -> not working (host)
00:10:00.000000 work resource/App Name [node/N1]: working -> not working (host)
00:10:00.000000 work resource/App Disk [node/N1]: working -> not working (host)
00:10:00.000000 work resource/App Service [node/N1]: working -> not working (host)
00:10:00.000000 fault host/N2: domain/Room -> - (PowerLoss)
00:10:00.000000 state host/N2: Running -> Off (power-loss)
00:10:00.000000 fault host/N3: domain/Room -> - (PowerLoss)
00:10:00.000000 state host/N3: Running -> Off (power-loss)
00:10:00.000000 fault target/Array: domain/Room -> - (FailStorage)
00:10:00.000000 state service/N1: Running -> Stopped (host-gone)
00:10:00.000000 quorum view/1 [N1, N2, N3]: quorum -> none (nobody is left) = 0
00:10:00.000000 state node/N1: Up -> Down (membership)
00:10:00.000000 state node/N2: Up -> Down (membership)
00:10:00.000000 state node/N3: Up -> Down (membership)
00:10:00.000000 state cluster/THREE: Up -> Down (quorum)
00:10:00.000000 state interface/N1 - Public: Up -> Unavailable (interface)
00:10:00.000000 state interface/N2 - Public: Up -> Unavailable (interface)
00:10:00.000000 state interface/N3 - Public: Up -> Unavailable (interface)
00:10:00.000000 state network/Public: Up -> Unavailable (network)
00:10:00.000000 state interface/N1 - Heartbeat: Up -> Unavailable (interface)
00:10:00.000000 state interface/N2 - Heartbeat: Up -> Unavailable (interface)
00:10:00.000000 state interface/N3 - Heartbeat: Up -> Unavailable (interface)
00:10:00.000000 state network/Heartbeat: Up -> Unavailable (network)
00:10:00.000000 state service/N2: Running -> Stopped (host-gone)
00:10:00.000000 state route/N1 - Public | N2 - Public: Up -> Idle (close)
00:10:00.000000 state route/N1 - Heartbeat | N2 - Heartbeat: Up -> Idle (close)
00:10:00.000000 state service/N3: Running -> Stopped (host-gone)
00:10:00.000000 state route/N1 - Public | N3 - Public: Up -> Idle (close)
00:10:00.000000 state route/N1 - Heartbeat | N3 - Heartbeat: Up -> Idle (close)
00:10:00.000000 state route/N2 - Public | N3 - Public: Up -> Idle (close)
00:10:00.000000 state route/N2 - Heartbeat | N3 - Heartbeat: Up -> Idle (close)
00:10:00.000000 state resource/App IP: Online -> Offline (owner-lost)
00:10:00.000000 state resource/App Name: Online -> Offline (owner-lost)
00:10:00.000000 state resource/App Disk: Online -> Offline (owner-lost)
00:10:00.000000 state resource/App Service: Online -> Offline (owner-lost)
00:10:00.000000 state group/App: Online -> Offline (resources)
00:10:00.000000 owner group/App: node/N1 -> - (NodeDown) = 0
00:10:00.000000 owner group/Cluster Group: node/N1 -> - (NodeDown) = 0
00:20:00.000000 action action/back [domain/Room]: (RepairDomain)
00:20:00.000000 repair domain/Room: (RepairDomain)
00:20:00.000000 wait target/Array: (StartTime) = 1680000000
00:20:00.000000 repair host/N1: domain/Room -> - (PowerOn)
00:20:00.000000 state host/N1: Off -> Booting (power-on)
00:20:00.000000 repair host/N2: domain/Room -> - (PowerOn)
00:20:00.000000 state host/N2: Off -> Booting (power-on)
00:20:00.000000 repair host/N3: domain/Room -> - (PowerOn)
00:20:00.000000 state host/N3: Off -> Booting (power-on)
00:21:23.152432 state host/N2: Booting -> Running (booted)
00:21:23.152432 state service/N2: Stopped -> Starting (start)
00:21:27.067744 state host/N1: Booting -> Running (booted)
00:21:27.067744 state service/N1: Stopped -> Starting (start)
00:21:27.606015 state service/N2: Starting -> Forming (loaded)
00:21:33.089297 state service/N1: Starting -> Forming (loaded)
00:21:33.089297 view view/1: - -> N1, N2 (form) = 2
00:21:33.089297 quorum view/1 [N1, N2]: none -> quorum (of 3, 2 needed) = 2
00:21:33.089297 vote node/N1: 1 -> 0 (form) = 1
00:21:33.089297 vote node/N3: 1 -> 0 (form) = 1
00:21:33.089297 state route/N1 - Public | N2 - Public: Idle -> Up (open)
00:21:33.089297 state route/N1 - Heartbeat | N2 - Heartbeat: Idle -> Up (open)
00:21:33.089297 state node/N1: Down -> Up (membership)
00:21:33.089297 state node/N2: Down -> Up (membership)
00:21:33.089297 state cluster/THREE: Down -> Up (quorum)
00:21:33.089297 state interface/N1 - Public: Unavailable -> Up (interface)
00:21:33.089297 state interface/N2 - Public: Unavailable -> Up (interface)
00:21:33.089297 state network/Public: Unavailable -> Up (network)
00:21:33.089297 state interface/N1 - Heartbeat: Unavailable -> Up (interface)
00:21:33.089297 state interface/N2 - Heartbeat: Unavailable -> Up (interface)
00:21:33.089297 state network/Heartbeat: Unavailable -> Up (network)
00:21:33.089297 state service/N1: Forming -> Running (formed)
00:21:33.089297 state service/N2: Forming -> Running (formed)
00:21:33.089297 owner group/App: - -> node/N2 (Form) = 0
00:21:33.089297 event node/N2 [group/App]: Operational info -> - (bringing the role online) = 1200
00:21:33.089297 owner group/Cluster Group: - -> node/N1 (Form) = 0
00:21:33.089297 event node/N1 [group/Cluster Group]: Operational info -> - (bringing the role online) = 1200
00:21:33.089297 state resource/App IP: Offline -> OnlinePending (bring-online)
00:21:33.089297 state group/App: Offline -> Pending (resources)
00:21:33.089297 state resource/App Disk: Offline -> OnlinePending (bring-online)
00:21:33.089297 event node/N1 [group/Cluster Group]: Operational info -> - (the role is online) = 1201
00:21:34.619557 state resource/App IP: OnlinePending -> Online (call-done)
00:21:34.619557 work resource/App IP [node/N2]: not working -> working (started)
00:21:34.619557 state resource/App Name: Offline -> OnlinePending (bring-online)
00:21:36.651537 state resource/App Disk: OnlinePending -> Failed (call-done)
00:21:36.651537 detect resource/App Disk [node/N2]: (call) = 1296651537
00:21:36.651537 event node/N2 [resource/App Disk]: System error -> - (the disk was not found) = 1034
00:21:36.651537 event node/N2 [resource/App Disk]: System error -> - (a resource of a role failed) = 1069
00:21:36.651537 count resource/App Disk: 1 -> allowed (RestartThreshold) = 1
00:21:36.651537 wait resource/App Disk: (RestartDelay) = 1297151537
00:21:36.651537 state group/App: Pending -> Failed (resources)
00:21:37.151537 state resource/App Disk: Failed -> OnlinePending (restart)
00:21:37.151537 state group/App: Failed -> Pending (resources)
00:21:39.201310 state resource/App Name: OnlinePending -> Online (call-done)
00:21:39.201310 work resource/App Name [node/N2]: not working -> working (started)
00:21:39.503663 state resource/App Disk: OnlinePending -> Failed (call-done)
00:21:39.503663 detect resource/App Disk [node/N2]: (call) = 1299503663
00:21:39.503663 event node/N2 [resource/App Disk]: System error -> - (the disk was not found) = 1034
00:21:39.503663 event node/N2 [resource/App Disk]: System error -> - (a resource of a role failed) = 1069
00:21:39.503663 count resource/App Disk: 1 -> refused (RestartThreshold) = 1
00:21:39.503663 state group/App: Pending -> Failed (resources)
00:21:39.503663 count group/App: 2 -> allowed (FailoverThreshold) = 1
00:21:39.503663 event node/N2 [group/App]: Operational info -> - (failover of the role) = 1153
00:21:39.503663 state resource/App Name: Online -> OfflinePending (take-offline)
00:21:39.503663 work resource/App Name [node/N2]: working -> not working (stopped)
00:21:39.803663 state resource/App Name: OfflinePending -> Offline (call-done)
00:21:39.803663 state resource/App IP: Online -> OfflinePending (take-offline)
00:21:39.803663 work resource/App IP [node/N2]: working -> not working (stopped)
00:21:40.003663 state resource/App IP: OfflinePending -> Offline (call-done)
00:21:40.003663 owner group/App: node/N2 -> node/N1 (Failover) = 1
00:21:40.003663 event node/N1 [group/App]: Operational info -> - (the role moves) = 1641
00:21:40.003663 event node/N1 [group/App]: Operational info -> - (bringing the role online) = 1200
00:21:40.003663 state resource/App Disk: Failed -> Offline (moved-away)
00:21:40.003663 state group/App: Failed -> Offline (resources)
00:21:40.003663 state resource/App IP: Offline -> OnlinePending (bring-online)
00:21:40.003663 state group/App: Offline -> Pending (resources)
00:21:40.003663 state resource/App Disk: Offline -> OnlinePending (bring-online)
00:21:40.950872 state resource/App IP: OnlinePending -> Online (call-done)
00:21:40.950872 work resource/App IP [node/N1]: not working -> working (started)
00:21:40.950872 state resource/App Name: Offline -> OnlinePending (bring-online)
00:21:42.989358 state resource/App Disk: OnlinePending -> Failed (call-done)
00:21:42.989358 detect resource/App Disk [node/N1]: (call) = 1302989358
00:21:42.989358 event node/N1 [resource/App Disk]: System error -> - (the disk was not found) = 1034
00:21:42.989358 event node/N1 [resource/App Disk]: System error -> - (a resource of a role failed) = 1069
00:21:42.989358 count resource/App Disk: 1 -> allowed (RestartThreshold) = 1
00:21:42.989358 wait resource/App Disk: (RestartDelay) = 1303489358
00:21:42.989358 state group/App: Pending -> Failed (resources)
00:21:43.467267 state resource/App Name: OnlinePending -> Online (call-done)
00:21:43.467267 work resource/App Name [node/N1]: not working -> working (started)
00:21:43.489358 state resource/App Disk: Failed -> OnlinePending (restart)
00:21:43.489358 state group/App: Failed -> Pending (resources)
00:21:45.331344 state resource/App Disk: OnlinePending -> Failed (call-done)
00:21:45.331344 detect resource/App Disk [node/N1]: (call) = 1305331344
00:21:45.331344 event node/N1 [resource/App Disk]: System error -> - (the disk was not found) = 1034
00:21:45.331344 event node/N1 [resource/App Disk]: System error -> - (a resource of a role failed) = 1069
00:21:45.331344 count resource/App Disk: 1 -> refused (RestartThreshold) = 1
00:21:45.331344 state group/App: Pending -> Failed (resources)
00:21:45.331344 count group/App: 2 -> allowed (FailoverThreshold) = 2
00:21:45.331344 event node/N1 [group/App]: Operational info -> - (failover of the role) = 1153
00:21:45.331344 state resource/App Name: Online -> OfflinePending (take-offline)
00:21:45.331344 work resource/App Name [node/N1]: working -> not working (stopped)
00:21:45.631344 state resource/App Name: OfflinePending -> Offline (call-done)
00:21:45.631344 state resource/App IP: Online -> OfflinePending (take-offline)
00:21:45.631344 work resource/App IP [node/N1]: working -> not working (stopped)
00:21:45.831344 state resource/App IP: OfflinePending -> Offline (call-done)
00:21:45.831344 owner group/App: node/N1 -> node/N2 (Failover) = 2
00:21:45.831344 event node/N2 [group/App]: Operational info -> - (the role moves) = 1641
00:21:45.831344 event node/N2 [group/App]: Operational info -> - (bringing the role online) = 1200
00:21:45.831344 state resource/App Disk: Failed -> Offline (moved-away)
00:21:45.831344 state group/App: Failed -> Offline (resources)
00:21:45.831344 state resource/App IP: Offline -> OnlinePending (bring-online)
00:21:45.831344 state group/App: Offline -> Pending (resources)
00:21:45.831344 state resource/App Disk: Offline -> OnlinePending (bring-online)
00:21:47.404604 state resource/App IP: OnlinePending -> Online (call-done)
00:21:47.404604 work resource/App IP [node/N2]: not working -> working (started)
00:21:47.404604 state resource/App Name: Offline -> OnlinePending (bring-online)
00:21:48.755919 state resource/App Disk: OnlinePending -> Failed (call-done)
00:21:48.755919 detect resource/App Disk [node/N2]: (call) = 1308755919
00:21:48.755919 event node/N2 [resource/App Disk]: System error -> - (the disk was not found) = 1034
00:21:48.755919 event node/N2 [resource/App Disk]: System error -> - (a resource of a role failed) = 1069
00:21:48.755919 count resource/App Disk: 1 -> allowed (RestartThreshold) = 1
00:21:48.755919 wait resource/App Disk: (RestartDelay) = 1309255919
00:21:48.755919 state group/App: Pending -> Failed (resources)
00:21:49.255919 state resource/App Disk: Failed -> OnlinePending (restart)
00:21:49.255919 state group/App: Failed -> Pending (resources)
00:21:50.077594 state resource/App Name: OnlinePending -> Online (call-done)
00:21:50.077594 work resource/App Name [node/N2]: not working -> working (started)
00:21:51.776730 state resource/App Disk: OnlinePending -> Failed (call-done)
00:21:51.776730 detect resource/App Disk [node/N2]: (call) = 1311776730
00:21:51.776730 event node/N2 [resource/App Disk]: System error -> - (the disk was not found) = 1034
00:21:51.776730 event node/N2 [resource/App Disk]: System error -> - (a resource of a role failed) = 1069
00:21:51.776730 count resource/App Disk: 1 -> refused (RestartThreshold) = 1
00:21:51.776730 state group/App: Pending -> Failed (resources)
00:21:51.776730 count group/App: 2 -> refused (FailoverThreshold) = 2
00:21:51.776730 event node/N2 [group/App]: System error -> - (the role used up its failover threshold and is left failed) = 1254
00:21:51.776730 event node/N2 [group/App]: System error -> - (the role could not be brought completely online or offline) = 1205
00:21:51.776730 wait resource/App Disk: (RetryPeriodOnFailure) = 4911776730
00:22:12.580685 state host/N3: Booting -> Running (booted)
00:22:12.580685 state service/N3: Stopped -> Starting (start)
00:22:19.308047 state service/N3: Starting -> Joining (loaded)
00:22:19.308047 state node/N3: Down -> Joining (membership)
00:22:24.458745 state service/N3: Joining -> Running (joined)
00:22:24.458745 view view/1: N1, N2 -> N1, N2, N3 (join) = 3
00:22:24.458745 state route/N1 - Public | N3 - Public: Idle -> Up (open)
00:22:24.458745 state route/N1 - Heartbeat | N3 - Heartbeat: Idle -> Up (open)
00:22:24.458745 state route/N2 - Public | N3 - Public: Idle -> Up (open)
00:22:24.458745 state route/N2 - Heartbeat | N3 - Heartbeat: Idle -> Up (open)
00:22:24.458745 vote node/N1: 0 -> 1 (join) = 3
00:22:24.458745 vote node/N3: 0 -> 1 (join) = 3
00:22:24.458745 event node/N3 [node/N3]: Operational info -> - (this node joined the cluster) = 1062
00:22:24.458745 state node/N3: Joining -> Up (membership)
00:22:24.458745 state interface/N3 - Public: Unavailable -> Up (interface)
00:22:24.458745 state interface/N3 - Heartbeat: Unavailable -> Up (interface)
00:28:00.000000 repair target/Array: domain/Room -> - (RepairStorage)
01:21:51.776730 state resource/App Disk: Failed -> OnlinePending (retry)
01:21:51.776730 reserve disk/Data: node/N1 -> node/N2 (preempt)
01:21:51.776730 state group/App: Failed -> Pending (resources)
01:21:53.905882 state resource/App Disk: OnlinePending -> Online (call-done)
01:21:53.905882 work resource/App Disk [node/N2]: not working -> working (started)
01:21:53.905882 state group/App: Pending -> PartialOnline (resources)
01:21:53.905882 state resource/App Service: Offline -> OnlinePending (bring-online)
01:21:53.905882 state group/App: PartialOnline -> Pending (resources)
01:22:05.853572 state resource/App Service: OnlinePending -> Online (call-done)
01:22:05.853572 work resource/App Service [node/N2]: not working -> working (started)
01:22:05.853572 state group/App: Pending -> Online (resources)
