# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/cut [interface/N1 - Public]: (PullCable)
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
00:10:06.100313 state resource/App IP: OnlinePending -> Failed (call-done)
00:10:06.100313 detect resource/App IP [node/N1]: (call) = 606100313
00:10:06.100313 event node/N1 [resource/App IP]: System error -> - (the address failed its health check on its interface) = 1077
00:10:06.100313 event node/N1 [resource/App IP]: System error -> - (a resource of a role failed) = 1069
00:10:06.100313 count resource/App IP: 1 -> refused (RestartThreshold) = 1
00:10:06.100313 state group/App: Pending -> Failed (resources)
00:10:20.459714 detect node/N1 [node/N2]: route/N1 - Public | N2 - Public -> - (heartbeat) = 599459714
00:10:20.459714 detect node/N2 [node/N1]: route/N1 - Public | N2 - Public -> - (heartbeat) = 599459714
00:10:20.459714 state route/N1 - Public | N2 - Public: Up -> Down (threshold)
00:10:21.059714 state route/N1 - Public | N2 - Public: Down -> Idle (close)
00:10:21.059714 view view/1: N1, N2 -> N1 (regroup) = 2
00:10:21.059714 event node/N1 [node/N2]: System critical -> - (the node left the active membership) = 1135
00:10:21.059714 view view/2: N1, N2 -> N2 (regroup) = 3
00:10:21.059714 event node/N2 [node/N1]: System critical -> - (the node left the active membership) = 1135
00:10:21.059714 quorum view/2 [N2]: none -> pending (of 3, 2 needed) = 1
00:10:21.059714 arbitrate node/N2 [resource/Witness Disk]: (challenge) = 7000000
00:10:21.059714 arbitrate node/N1 [resource/Witness Disk]: (hold)
00:10:21.059714 quorum view/1 [N1]: none -> quorum (of 3, 2 needed) = 2
00:10:21.059714 wait view/1: (a live challenger of the witness) = 628059714
00:10:21.059714 state node/N2: Up -> Down (membership)
00:10:21.059714 state interface/N2 - Public: Up -> Unavailable (interface)
00:10:21.059714 state network/Public: Partitioned -> Down (network)
00:10:21.059714 event node/N1 [network/Public]: System error -> - (no node can use this network) = 1130
00:10:21.059714 state interface/N2 - Heartbeat: Up -> Unavailable (interface)
00:10:23.564050 reserve disk/Witness [node/N2]: node/N1 -> node/N1 (defend)
00:10:28.059714 arbitrate node/N2 [resource/Witness Disk]: (lost)
00:10:28.059714 quorum view/2 [N2]: pending -> lost (of 3, 2 needed) = 1
00:10:28.059714 event node/N2 [cluster/VOTES]: System critical -> - (quorum was lost: the Cluster service shuts down) = 1177
00:10:28.059714 event node/N2 [service/N2]: System error -> - (the Cluster service ended with a service-specific error) = 7024
00:10:28.059714 state service/N2: Running -> RestartWait (terminate)
00:10:28.059714 event node/N2 [service/N2]: System error -> - (the Cluster service ended unexpectedly and will be restarted) = 7031
00:10:28.059714 wait service/N2: (ServiceRestartDelay) = 688059714
00:10:28.059714 count node/N2: 3 -> allowed (QuarantineThreshold) = 1
00:10:28.059714 event node/N1 [group/App]: System error -> - (the role could not be brought completely online or offline) = 1205
00:10:28.059714 wait resource/App IP: (RetryPeriodOnFailure) = 4228059714
00:11:28.059714 state service/N2: RestartWait -> Starting (start)
00:11:32.513297 state service/N2: Starting -> Forming (loaded)
00:11:32.513297 event node/N2 [node/N2]: System critical -> - (this node could not join: it reaches no other node) = 1653
00:11:32.513297 event node/N2 [node/N2]: System error -> - (no cluster was formed: the newest configuration is missing) = 5398
00:40:00.000000 action action/mended [interface/N1 - Public]: (PlugCable)
00:40:00.000000 repair interface/N1 - Public: (PlugCable)
00:40:00.000000 state interface/N1 - Public: Failed -> Up (interface)
00:40:00.000000 event node/N1 [interface/N1 - Public]: Operational info -> - (the interface is up again) = 1125
00:40:00.000000 state network/Public: Down -> Up (network)
00:40:00.000000 event node/N1 [network/Public]: Operational info -> - (the network is up again) = 1128
00:40:00.000000 state service/N2: Forming -> Joining (look-again)
00:40:00.000000 state node/N2: Down -> Joining (membership)
00:40:03.522636 state service/N2: Joining -> Running (joined)
00:40:03.522636 view view/1: N1 -> N1, N2 (join) = 4
00:40:03.522636 state route/N1 - Public | N2 - Public: Idle -> Up (open)
00:40:03.522636 event node/N2 [node/N2]: Operational info -> - (this node joined the cluster) = 1062
00:40:03.522636 state node/N2: Joining -> Up (membership)
00:40:03.522636 state interface/N2 - Public: Unavailable -> Up (interface)
00:40:03.522636 state interface/N2 - Heartbeat: Unavailable -> Up (interface)
01:10:28.059714 state resource/App IP: Failed -> OnlinePending (retry)
01:10:28.059714 state group/App: Failed -> Pending (resources)
01:10:29.006923 state resource/App IP: OnlinePending -> Online (call-done)
01:10:29.006923 work resource/App IP [node/N1]: not working -> working (started)
01:10:29.006923 state group/App: Pending -> PartialOnline (resources)
01:10:29.006923 state resource/App Name: Offline -> OnlinePending (bring-online)
01:10:29.006923 state group/App: PartialOnline -> Pending (resources)
01:10:33.588676 state resource/App Name: OnlinePending -> Online (call-done)
01:10:33.588676 work resource/App Name [node/N1]: not working -> working (started)
01:10:33.588676 state group/App: Pending -> PartialOnline (resources)
01:10:33.588676 state resource/App Service: Offline -> OnlinePending (bring-online)
01:10:33.588676 state group/App: PartialOnline -> Pending (resources)
01:10:45.536366 state resource/App Service: OnlinePending -> Online (call-done)
01:10:45.536366 work resource/App Service [node/N1]: not working -> working (started)
01:10:45.536366 state group/App: Pending -> Online (resources)
