# A golden story: clustersim test compares it with the run, and --update writes it.
00:02:30.000000 action action/a1 [network/Public]: - -> from N1, to N2 (LoseOneWay)
00:02:30.000000 fault network/Public [node/N2]: (LoseOneWay)
00:02:30.000000 action action/a2 [network/Heartbeat]: - -> from N1, to N2 (LoseOneWay)
00:02:30.000000 fault network/Heartbeat [node/N2]: (LoseOneWay)
00:02:40.459714 detect node/N1 [node/N2]: route/N1 - Public | N2 - Public -> - (heartbeat) = 149459714
00:02:40.459714 detect node/N2 [node/N1]: route/N1 - Public | N2 - Public -> - (heartbeat) = 149459714
00:02:40.459714 state route/N1 - Public | N2 - Public: Up -> Down (threshold)
00:02:40.459714 state interface/N1 - Public: Up -> Unreachable (interface)
00:02:40.459714 event node/N1 [interface/N1 - Public]: System warning -> - (the interface cannot be reached by at least one node) = 1126
00:02:40.459714 state interface/N2 - Public: Up -> Unreachable (interface)
00:02:40.459714 event node/N1 [interface/N2 - Public]: System warning -> - (the interface cannot be reached by at least one node) = 1126
00:02:40.459714 state network/Public: Up -> Partitioned (network)
00:02:40.459714 event node/N1 [network/Public]: System error -> - (some nodes cannot communicate over this network) = 1129
00:02:40.676782 detect node/N1 [node/N2]: route/N1 - Heartbeat | N2 - Heartbeat -> - (heartbeat) = 149676782
00:02:40.676782 detect node/N2 [node/N1]: route/N1 - Heartbeat | N2 - Heartbeat -> - (heartbeat) = 149676782
00:02:40.676782 state route/N1 - Heartbeat | N2 - Heartbeat: Up -> Down (threshold)
00:02:41.276782 state route/N1 - Public | N2 - Public: Down -> Idle (close)
00:02:41.276782 state route/N1 - Heartbeat | N2 - Heartbeat: Down -> Idle (close)
00:02:41.276782 view view/1: N1, N2 -> N1 (regroup) = 2
00:02:41.276782 event node/N1 [node/N2]: System critical -> - (the node left the active membership) = 1135
00:02:41.276782 view view/2: N1, N2 -> N2 (regroup) = 3
00:02:41.276782 event node/N2 [node/N1]: System critical -> - (the node left the active membership) = 1135
00:02:41.276782 quorum view/1 [N1]: none -> lost (of 1, 1 needed) = 0
00:02:41.276782 event node/N1 [cluster/VOTES]: System critical -> - (quorum was lost: the Cluster service shuts down) = 1177
00:02:41.276782 event node/N1 [service/N1]: System error -> - (the Cluster service ended with a service-specific error) = 7024
00:02:41.276782 work resource/App IP [node/N1]: working -> not working (terminated)
00:02:41.276782 work resource/App Name [node/N1]: working -> not working (terminated)
00:02:41.276782 work resource/App Service [node/N1]: working -> not working (terminated)
00:02:41.276782 quorum view/2 [N2]: none -> quorum (of 1, 1 needed) = 1
00:02:41.276782 count node/N1: 3 -> allowed (QuarantineThreshold) = 1
00:02:41.276782 state node/N1: Up -> Down (membership)
00:02:41.276782 state interface/N1 - Public: Unreachable -> Unavailable (interface)
00:02:41.276782 state interface/N2 - Public: Unreachable -> Up (interface)
00:02:41.276782 event node/N2 [interface/N2 - Public]: Operational info -> - (the interface is up again) = 1125
00:02:41.276782 state network/Public: Partitioned -> Up (network)
00:02:41.276782 event node/N2 [network/Public]: Operational info -> - (the network is up again) = 1128
00:02:41.276782 state interface/N1 - Heartbeat: Up -> Unavailable (interface)
00:02:41.276782 state service/N1: Running -> RestartWait (terminate)
00:02:41.276782 event node/N1 [service/N1]: System error -> - (the Cluster service ended unexpectedly and will be restarted) = 7031
00:02:41.276782 wait service/N1: (ServiceRestartDelay) = 221276782
00:02:41.276782 state resource/App IP: Online -> Offline (owner-lost)
00:02:41.276782 state resource/App Name: Online -> Offline (owner-lost)
00:02:41.276782 state resource/App Service: Online -> Offline (owner-lost)
00:02:41.276782 state group/App: Online -> Offline (resources)
00:02:41.276782 owner group/App: node/N1 -> node/N2 (NodeDown) = 0
00:02:41.276782 event node/N2 [group/App]: Operational info -> - (the role moves) = 1641
00:02:41.276782 event node/N2 [group/App]: Operational info -> - (bringing the role online) = 1200
00:02:41.276782 owner group/Cluster Group: node/N1 -> node/N2 (Arbitration) = 0
00:02:41.276782 event node/N2 [group/Cluster Group]: Operational info -> - (the role moves) = 1641
00:02:41.276782 event node/N2 [group/Cluster Group]: Operational info -> - (bringing the role online) = 1200
00:02:41.276782 state resource/App IP: Offline -> OnlinePending (bring-online)
00:02:41.276782 state group/App: Offline -> Pending (resources)
00:02:41.276782 event node/N2 [group/Cluster Group]: Operational info -> - (the role is online) = 1201
00:02:42.807042 state resource/App IP: OnlinePending -> Online (call-done)
00:02:42.807042 work resource/App IP [node/N2]: not working -> working (started)
00:02:42.807042 state group/App: Pending -> PartialOnline (resources)
00:02:42.807042 state resource/App Name: Offline -> OnlinePending (bring-online)
00:02:42.807042 state group/App: PartialOnline -> Pending (resources)
00:02:47.388795 state resource/App Name: OnlinePending -> Online (call-done)
00:02:47.388795 work resource/App Name [node/N2]: not working -> working (started)
00:02:47.388795 state group/App: Pending -> PartialOnline (resources)
00:02:47.388795 state resource/App Service: Offline -> OnlinePending (bring-online)
00:02:47.388795 state group/App: PartialOnline -> Pending (resources)
00:02:59.336485 state resource/App Service: OnlinePending -> Online (call-done)
00:02:59.336485 work resource/App Service [node/N2]: not working -> working (started)
00:02:59.336485 state group/App: Pending -> Online (resources)
00:02:59.336485 event node/N2 [group/App]: Operational info -> - (the role is online) = 1201
00:03:41.276782 state service/N1: RestartWait -> Starting (start)
00:03:47.298335 state service/N1: Starting -> Forming (loaded)
00:03:47.298335 event node/N1 [node/N1]: System critical -> - (this node could not join: a connection failed) = 1652
00:03:47.298335 event node/N1 [node/N1]: System error -> - (no cluster was formed: the newest configuration is missing) = 5398
00:15:10.000000 action action/a3 [node/N1]: - -> forceQuorum (Start-ClusterNode)
00:15:10.000000 view view/1: - -> N1 (form) = 4
00:15:10.000000 quorum view/1 [N1]: none -> forced (of 1, 1 needed) = 0
00:15:10.000000 state service/N1: Forming -> Running (formed)
00:17:22.000000 action action/a4 [node/N2]: (Restart-Computer)
00:17:22.000000 state service/N2: Running -> Stopping (stop)
00:17:22.000000 state node/N2: Up -> Paused (membership)
00:17:22.000000 state drain/N2: Not Initiated -> In Progress (drain)
00:17:22.000000 event node/N2 [group/App]: Operational info -> - (bringing the role offline) = 1203
00:17:22.000000 state resource/App Service: Online -> OfflinePending (take-offline)
00:17:22.000000 work resource/App Service [node/N2]: working -> not working (stopped)
00:17:22.000000 state group/App: Online -> Pending (resources)
00:17:26.038991 state resource/App Service: OfflinePending -> Offline (call-done)
00:17:26.038991 state group/App: Pending -> PartialOnline (resources)
00:17:26.038991 state resource/App Name: Online -> OfflinePending (take-offline)
00:17:26.038991 work resource/App Name [node/N2]: working -> not working (stopped)
00:17:26.038991 state group/App: PartialOnline -> Pending (resources)
00:17:26.338991 state resource/App Name: OfflinePending -> Offline (call-done)
00:17:26.338991 state group/App: Pending -> PartialOnline (resources)
00:17:26.338991 state resource/App IP: Online -> OfflinePending (take-offline)
00:17:26.338991 work resource/App IP [node/N2]: working -> not working (stopped)
00:17:26.338991 state group/App: PartialOnline -> Pending (resources)
00:17:26.538991 state resource/App IP: OfflinePending -> Offline (call-done)
00:17:26.538991 state group/App: Pending -> Offline (resources)
00:17:26.538991 event node/N2 [group/App]: Operational info -> - (the role is offline) = 1204
00:17:26.538991 state drain/N2: In Progress -> Completed (drain)
00:17:26.538991 state service/N2: Stopping -> Stopped (left)
00:17:26.538991 event node/N2 [node/N2]: Operational info -> - (the Cluster service was stopped in order) = 1063
00:17:26.538991 quorum view/2 [N2]: quorum -> none (nobody is left) = 0
00:17:26.538991 state drain/N2: Completed -> Not Initiated (drain)
00:17:26.538991 state node/N1: Down -> Up (membership)
00:17:26.538991 state node/N2: Paused -> Down (membership)
00:17:26.538991 state interface/N1 - Public: Unavailable -> Up (interface)
00:17:26.538991 state interface/N2 - Public: Up -> Unavailable (interface)
00:17:26.538991 state interface/N1 - Heartbeat: Unavailable -> Up (interface)
00:17:26.538991 state interface/N2 - Heartbeat: Up -> Unavailable (interface)
00:17:26.538991 owner group/App: node/N2 -> - (NodeDown) = 0
00:17:26.538991 owner group/Cluster Group: node/N2 -> - (NodeDown) = 0
00:17:26.538991 owner group/App: - -> node/N1 (NodeDown) = 0
00:17:26.538991 event node/N1 [group/App]: Operational info -> - (bringing the role online) = 1200
00:17:26.538991 owner group/Cluster Group: - -> node/N1 (Arbitration) = 0
00:17:26.538991 event node/N1 [group/Cluster Group]: Operational info -> - (bringing the role online) = 1200
00:17:26.538991 state host/N2: Running -> ShuttingDown (go-down)
00:17:26.538991 state resource/App IP: Offline -> OnlinePending (bring-online)
00:17:26.538991 state group/App: Offline -> Pending (resources)
00:17:26.538991 event node/N1 [group/Cluster Group]: Operational info -> - (the role is online) = 1201
00:17:27.486200 state resource/App IP: OnlinePending -> Online (call-done)
00:17:27.486200 work resource/App IP [node/N1]: not working -> working (started)
00:17:27.486200 state group/App: Pending -> PartialOnline (resources)
00:17:27.486200 state resource/App Name: Offline -> OnlinePending (bring-online)
00:17:27.486200 state group/App: PartialOnline -> Pending (resources)
00:17:30.002595 state resource/App Name: OnlinePending -> Online (call-done)
00:17:30.002595 work resource/App Name [node/N1]: not working -> working (started)
00:17:30.002595 state group/App: Pending -> PartialOnline (resources)
00:17:30.002595 state resource/App Service: Offline -> OnlinePending (bring-online)
00:17:30.002595 state group/App: PartialOnline -> Pending (resources)
00:17:47.330897 state resource/App Service: OnlinePending -> Online (call-done)
00:17:47.330897 work resource/App Service [node/N1]: not working -> working (started)
00:17:47.330897 state group/App: Pending -> Online (resources)
00:17:47.330897 event node/N1 [group/App]: Operational info -> - (the role is online) = 1201
00:17:51.992963 state host/N2: ShuttingDown -> Booting (went-down)
00:19:15.145395 state host/N2: Booting -> Running (booted)
00:19:15.145395 state service/N2: Stopped -> Starting (start)
00:19:19.598978 state service/N2: Starting -> Forming (loaded)
00:19:19.598978 event node/N2 [node/N2]: System critical -> - (this node could not join: a connection failed) = 1652
00:19:19.598978 view view/2: - -> N2 (form) = 5
00:19:19.598978 quorum view/2 [N2]: none -> quorum (of 1, 1 needed) = 1
00:19:19.598978 state second/VOTES [N2]: Down -> Up (quorum)
00:19:19.598978 state second-role/App [node/N2]: Offline -> Pending (form)
00:19:19.598978 state service/N2: Forming -> Running (formed)
00:19:35.176999 state second-role/App [node/N2]: Pending -> Online (started)
