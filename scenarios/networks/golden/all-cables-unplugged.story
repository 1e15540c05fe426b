# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/public [interface/N1 - Public]: (PullCable)
00:10:00.000000 fault interface/N1 - Public: (PullCable)
00:10:00.000000 work resource/App IP [node/N1]: working -> not working (link)
00:10:00.000000 work resource/App Name [node/N1]: working -> not working (provider)
00:10:00.000000 work resource/App Service [node/N1]: working -> not working (provider)
00:10:00.000000 state interface/N1 - Public: Up -> Failed (interface)
00:10:00.000000 event node/N1 [interface/N1 - Public]: System error -> - (the interface failed) = 1127
00:10:00.000000 state network/Public: Up -> Partitioned (network)
00:10:00.000000 event node/N1 [network/Public]: System error -> - (some nodes cannot communicate over this network) = 1129
00:10:04.070053 detect resource/App IP [node/N1]: (IsAlive) = 544070053
00:10:04.070053 state resource/App IP: Online -> Failed (failure)
00:10:04.070053 event node/N1 [resource/App IP]: System error -> - (the address failed its health check on its interface) = 1077
00:10:04.070053 event node/N1 [resource/App IP]: System error -> - (a resource of a role failed) = 1069
00:10:04.070053 count resource/App IP: 1 -> allowed (RestartThreshold) = 1
00:10:04.070053 wait resource/App IP: (RestartDelay) = 604570053
00:10:04.070053 state group/App: Online -> Failed (resources)
00:10:04.070053 state resource/App Name: Online -> Offline (provider-lost)
00:10:04.070053 state resource/App Service: Online -> Offline (provider-lost)
00:10:04.570053 state resource/App IP: Failed -> OnlinePending (restart)
00:10:04.570053 state group/App: Failed -> Pending (resources)
00:10:05.459714 detect node/N1 [node/N2]: route/N1 - Public | N2 - Public -> - (heartbeat) = 599459714
00:10:05.459714 detect node/N2 [node/N1]: route/N1 - Public | N2 - Public -> - (heartbeat) = 599459714
00:10:05.459714 state route/N1 - Public | N2 - Public: Up -> Down (threshold)
00:10:05.536014 detect node/N1 [node/N3]: route/N1 - Public | N3 - Public -> - (heartbeat) = 599536014
00:10:05.536014 detect node/N3 [node/N1]: route/N1 - Public | N3 - Public -> - (heartbeat) = 599536014
00:10:05.536014 state route/N1 - Public | N3 - Public: Up -> Down (threshold)
00:10:06.100313 state resource/App IP: OnlinePending -> Failed (call-done)
00:10:06.100313 detect resource/App IP [node/N1]: (call) = 606100313
00:10:06.100313 event node/N1 [resource/App IP]: System error -> - (the address failed its health check on its interface) = 1077
00:10:06.100313 event node/N1 [resource/App IP]: System error -> - (a resource of a role failed) = 1069
00:10:06.100313 count resource/App IP: 1 -> refused (RestartThreshold) = 1
00:10:06.100313 state group/App: Pending -> Failed (resources)
00:10:06.100313 count group/App: 2 -> allowed (FailoverThreshold) = 1
00:10:06.100313 event node/N1 [group/App]: Operational info -> - (failover of the role) = 1153
00:10:06.100313 owner group/App: node/N1 -> node/N2 (Failover) = 1
00:10:06.100313 event node/N2 [group/App]: Operational info -> - (the role moves) = 1641
00:10:06.100313 event node/N2 [group/App]: Operational info -> - (bringing the role online) = 1200
00:10:06.100313 state resource/App IP: Failed -> Offline (moved-away)
00:10:06.100313 state group/App: Failed -> Offline (resources)
00:10:06.100313 state resource/App IP: Offline -> OnlinePending (bring-online)
00:10:06.100313 state group/App: Offline -> Pending (resources)
00:10:07.047522 state resource/App IP: OnlinePending -> Online (call-done)
00:10:07.047522 work resource/App IP [node/N2]: not working -> working (started)
00:10:07.047522 state group/App: Pending -> PartialOnline (resources)
00:10:07.047522 state resource/App Name: Offline -> OnlinePending (bring-online)
00:10:07.047522 state group/App: PartialOnline -> Pending (resources)
00:10:11.629275 state resource/App Name: OnlinePending -> Online (call-done)
00:10:11.629275 work resource/App Name [node/N2]: not working -> working (started)
00:10:11.629275 state group/App: Pending -> PartialOnline (resources)
00:10:11.629275 state resource/App Service: Offline -> OnlinePending (bring-online)
00:10:11.629275 state group/App: PartialOnline -> Pending (resources)
00:10:23.576965 state resource/App Service: OnlinePending -> Online (call-done)
00:10:23.576965 work resource/App Service [node/N2]: not working -> working (started)
00:10:23.576965 state group/App: Pending -> Online (resources)
00:10:23.576965 event node/N2 [group/App]: Operational info -> - (the role is online) = 1201
00:12:00.000000 action action/last [interface/N1 - Heartbeat]: (PullCable)
00:12:00.000000 fault interface/N1 - Heartbeat: (PullCable)
00:12:00.000000 state interface/N1 - Heartbeat: Up -> Failed (interface)
00:12:00.000000 event node/N1 [interface/N1 - Heartbeat]: System error -> - (the interface failed) = 1127
00:12:00.000000 state network/Heartbeat: Up -> Partitioned (network)
00:12:00.000000 event node/N1 [network/Heartbeat]: System error -> - (some nodes cannot communicate over this network) = 1129
00:12:00.600000 state service/N1: Running -> RestartWait (no-network)
00:12:00.600000 event node/N1 [node/N1]: System critical -> - (this node lost all its networks: the Cluster service ends) = 1554
00:12:00.600000 work resource/Witness Disk [node/N1]: working -> not working (terminated)
00:12:00.600000 event node/N1 [service/N1]: System error -> - (the Cluster service ended unexpectedly and will be restarted) = 7031
00:12:00.600000 wait service/N1: (ServiceRestartDelay) = 780600000
00:12:05.660249 detect node/N3 [node/N1]: route/N1 - Heartbeat | N3 - Heartbeat -> - (heartbeat) = 719660249
00:12:05.660249 state route/N1 - Heartbeat | N3 - Heartbeat: Up -> Down (threshold)
00:12:05.676782 detect node/N2 [node/N1]: route/N1 - Heartbeat | N2 - Heartbeat -> - (heartbeat) = 719676782
00:12:05.676782 state route/N1 - Heartbeat | N2 - Heartbeat: Up -> Down (threshold)
00:12:06.260249 state route/N1 - Public | N2 - Public: Down -> Idle (close)
00:12:06.260249 state route/N1 - Heartbeat | N2 - Heartbeat: Down -> Idle (close)
00:12:06.260249 state route/N1 - Public | N3 - Public: Down -> Idle (close)
00:12:06.260249 state route/N1 - Heartbeat | N3 - Heartbeat: Down -> Idle (close)
00:12:06.260249 view view/2: N1, N2, N3 -> N2, N3 (regroup) = 2
00:12:06.260249 event node/N2 [node/N1]: System critical -> - (the node left the active membership) = 1135
00:12:06.260249 event node/N3 [node/N1]: System critical -> - (the node left the active membership) = 1135
00:12:06.260249 quorum view/2 [N2, N3]: none -> quorum (of 3, 2 needed) = 2
00:12:06.260249 vote node/N1: 1 -> 0 (membership) = 3
00:12:06.260249 vote resource/Witness Disk: 0 -> 1 (membership) = 3
00:12:06.260249 state node/N1: Up -> Down (membership)
00:12:06.260249 state interface/N1 - Public: Failed -> Unavailable (interface)
00:12:06.260249 state network/Public: Partitioned -> Up (network)
00:12:06.260249 event node/N2 [network/Public]: Operational info -> - (the network is up again) = 1128
00:12:06.260249 state interface/N1 - Heartbeat: Failed -> Unavailable (interface)
00:12:06.260249 state network/Heartbeat: Partitioned -> Up (network)
00:12:06.260249 event node/N2 [network/Heartbeat]: Operational info -> - (the network is up again) = 1128
00:12:06.260249 state resource/Witness Disk: Online -> Offline (owner-lost)
00:12:06.260249 state group/Cluster Group: Online -> Offline (resources)
00:12:06.260249 owner group/Cluster Group: node/N1 -> node/N3 (Arbitration) = 0
00:12:06.260249 event node/N3 [group/Cluster Group]: Operational info -> - (the role moves) = 1641
00:12:06.260249 event node/N3 [group/Cluster Group]: Operational info -> - (bringing the role online) = 1200
00:12:06.260249 state resource/Witness Disk: Offline -> OnlinePending (bring-online)
00:12:06.260249 reserve disk/Witness: node/N1 -> node/N3 (preempt)
00:12:06.260249 state group/Cluster Group: Offline -> Pending (resources)
00:12:07.936908 state resource/Witness Disk: OnlinePending -> Online (call-done)
00:12:07.936908 work resource/Witness Disk [node/N3]: not working -> working (started)
00:12:07.936908 state group/Cluster Group: Pending -> Online (resources)
00:12:07.936908 event node/N3 [group/Cluster Group]: Operational info -> - (the role is online) = 1201
00:13:00.600000 state service/N1: RestartWait -> Starting (start)
00:13:06.621553 state service/N1: Starting -> Forming (loaded)
00:13:06.621553 event node/N1 [node/N1]: System critical -> - (this node has no network and cannot take part in the cluster) = 1553
00:30:00.000000 action action/back [interface/N1 - Heartbeat]: (PlugCable)
00:30:00.000000 repair interface/N1 - Heartbeat: (PlugCable)
00:30:00.000000 state service/N1: Forming -> Joining (look-again)
00:30:00.000000 state node/N1: Down -> Joining (membership)
00:30:04.306518 state service/N1: Joining -> Running (joined)
00:30:04.306518 view view/1: N2, N3 -> N1, N2, N3 (join) = 3
00:30:04.306518 state route/N1 - Public | N2 - Public: Idle -> Up (open)
00:30:04.306518 state route/N1 - Heartbeat | N2 - Heartbeat: Idle -> Up (open)
00:30:04.306518 state route/N1 - Public | N3 - Public: Idle -> Up (open)
00:30:04.306518 state route/N1 - Heartbeat | N3 - Heartbeat: Idle -> Up (open)
00:30:04.306518 vote node/N1: 0 -> 1 (join) = 3
00:30:04.306518 vote resource/Witness Disk: 1 -> 0 (join) = 3
00:30:04.306518 quorum view/1 [N1, N2, N3]: none -> quorum (of 3, 2 needed) = 3
00:30:04.306518 event node/N1 [node/N1]: Operational info -> - (this node joined the cluster) = 1062
00:30:04.306518 state node/N1: Joining -> Up (membership)
00:30:04.306518 state interface/N1 - Public: Unavailable -> Failed (interface)
00:30:04.306518 event node/N1 [interface/N1 - Public]: System error -> - (the interface failed) = 1127
00:30:04.306518 state network/Public: Up -> Partitioned (network)
00:30:04.306518 event node/N1 [network/Public]: System error -> - (some nodes cannot communicate over this network) = 1129
00:30:04.306518 state interface/N1 - Heartbeat: Unavailable -> Up (interface)
00:30:09.459714 detect node/N1 [node/N2]: route/N1 - Public | N2 - Public -> - (heartbeat) = 1803459714
00:30:09.459714 detect node/N2 [node/N1]: route/N1 - Public | N2 - Public -> - (heartbeat) = 1803459714
00:30:09.459714 state route/N1 - Public | N2 - Public: Up -> Down (threshold)
00:30:09.536014 detect node/N1 [node/N3]: route/N1 - Public | N3 - Public -> - (heartbeat) = 1803536014
00:30:09.536014 detect node/N3 [node/N1]: route/N1 - Public | N3 - Public -> - (heartbeat) = 1803536014
00:30:09.536014 state route/N1 - Public | N3 - Public: Up -> Down (threshold)
