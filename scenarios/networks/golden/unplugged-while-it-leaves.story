# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/stop [node/N1]: (Stop-Computer)
00:10:00.000000 action action/cut [interface/N1 - Public]: (PullCable)
00:10:00.000000 fault interface/N1 - Public: (PullCable)
00:10:00.000000 work resource/App IP [node/N1]: working -> not working (link)
00:10:00.000000 work resource/App Name [node/N1]: working -> not working (provider)
00:10:00.000000 work resource/App Service [node/N1]: working -> not working (provider)
00:10:00.000000 state interface/N1 - Public: Up -> Failed (interface)
00:10:00.000000 event node/N1 [interface/N1 - Public]: System error -> - (the interface failed) = 1127
00:10:00.000000 state network/Public: Up -> Partitioned (network)
00:10:00.000000 event node/N1 [network/Public]: System error -> - (some nodes cannot communicate over this network) = 1129
00:10:00.000000 action action/last [interface/N1 - Heartbeat]: (PullCable)
00:10:00.000000 fault interface/N1 - Heartbeat: (PullCable)
00:10:00.000000 state interface/N1 - Heartbeat: Up -> Failed (interface)
00:10:00.000000 event node/N1 [interface/N1 - Heartbeat]: System error -> - (the interface failed) = 1127
00:10:00.000000 state network/Heartbeat: Up -> Partitioned (network)
00:10:00.000000 event node/N1 [network/Heartbeat]: System error -> - (some nodes cannot communicate over this network) = 1129
00:10:00.000000 state service/N1: Running -> Stopping (stop)
00:10:00.000000 state node/N1: Up -> Paused (membership)
00:10:00.000000 state drain/N1: Not Initiated -> In Progress (drain)
00:10:00.000000 state resource/Witness Disk: Online -> OfflinePending (take-offline)
00:10:00.000000 work resource/Witness Disk [node/N1]: working -> not working (stopped)
00:10:00.000000 state group/Cluster Group: Online -> Pending (resources)
00:10:00.000000 state resource/App Service: Online -> OfflinePending (take-offline)
00:10:00.000000 state group/App: Online -> Pending (resources)
00:10:00.600000 state service/N1: Stopping -> RestartWait (no-network)
00:10:00.600000 event node/N1 [node/N1]: System critical -> - (this node lost all its networks: the Cluster service ends) = 1554
00:10:00.600000 state drain/N1: In Progress -> Not Initiated (drain)
00:10:00.600000 state node/N1: Paused -> Up (membership)
00:10:00.600000 state host/N1: Running -> ShuttingDown (go-down)
00:10:00.600000 state service/N1: RestartWait -> Stopped (host-gone)
00:10:20.459714 detect node/N2 [node/N1]: route/N1 - Public | N2 - Public -> - (heartbeat) = 599459714
00:10:20.459714 state route/N1 - Public | N2 - Public: Up -> Down (threshold)
00:10:20.676782 detect node/N2 [node/N1]: route/N1 - Heartbeat | N2 - Heartbeat -> - (heartbeat) = 599676782
00:10:20.676782 state route/N1 - Heartbeat | N2 - Heartbeat: Up -> Down (threshold)
00:10:21.092771 state host/N1: ShuttingDown -> Off (went-down)
00:10:21.276782 state route/N1 - Public | N2 - Public: Down -> Idle (close)
00:10:21.276782 state route/N1 - Heartbeat | N2 - Heartbeat: Down -> Idle (close)
00:10:21.276782 view view/2: N1, N2 -> N2 (regroup) = 2
00:10:21.276782 event node/N2 [node/N1]: System critical -> - (the node left the active membership) = 1135
00:10:21.276782 quorum view/2 [N2]: none -> pending (of 3, 2 needed) = 1
00:10:21.276782 arbitrate node/N2 [resource/Witness Disk]: (challenge) = 7000000
00:10:21.276782 state node/N1: Up -> Down (membership)
00:10:21.276782 state interface/N1 - Public: Failed -> Unavailable (interface)
00:10:21.276782 state network/Public: Partitioned -> Up (network)
00:10:21.276782 event node/N2 [network/Public]: Operational info -> - (the network is up again) = 1128
00:10:21.276782 state interface/N1 - Heartbeat: Failed -> Unavailable (interface)
00:10:21.276782 state network/Heartbeat: Partitioned -> Up (network)
00:10:21.276782 event node/N2 [network/Heartbeat]: Operational info -> - (the network is up again) = 1128
00:10:28.276782 reserve disk/Witness: node/N1 -> node/N2 (preempt)
00:10:28.276782 arbitrate node/N2 [resource/Witness Disk]: (won)
00:10:28.276782 quorum view/2 [N2]: pending -> quorum (of 3, 2 needed) = 2
00:10:28.276782 count node/N1: 3 -> allowed (QuarantineThreshold) = 1
00:10:28.276782 state resource/Witness Disk: OfflinePending -> Offline (owner-lost)
00:10:28.276782 state group/Cluster Group: Pending -> Offline (resources)
00:10:28.276782 owner group/Cluster Group: node/N1 -> node/N2 (Arbitration) = 0
00:10:28.276782 event node/N2 [group/Cluster Group]: Operational info -> - (the role moves) = 1641
00:10:28.276782 event node/N2 [group/Cluster Group]: Operational info -> - (bringing the role online) = 1200
00:10:28.276782 state resource/App IP: Online -> Offline (owner-lost)
00:10:28.276782 state resource/App Name: Online -> Offline (owner-lost)
00:10:28.276782 state resource/App Service: OfflinePending -> Offline (owner-lost)
00:10:28.276782 state group/App: Pending -> Offline (resources)
00:10:28.276782 owner group/App: node/N1 -> node/N2 (NodeDown) = 0
00:10:28.276782 event node/N2 [group/App]: Operational info -> - (the role moves) = 1641
00:10:28.276782 event node/N2 [group/App]: Operational info -> - (bringing the role online) = 1200
00:10:28.276782 state resource/Witness Disk: Offline -> OnlinePending (bring-online)
00:10:28.276782 state group/Cluster Group: Offline -> Pending (resources)
00:10:28.276782 state resource/App IP: Offline -> OnlinePending (bring-online)
00:10:28.276782 state group/App: Offline -> Pending (resources)
00:10:29.807042 state resource/App IP: OnlinePending -> Online (call-done)
00:10:29.807042 work resource/App IP [node/N2]: not working -> working (started)
00:10:29.807042 state group/App: Pending -> PartialOnline (resources)
00:10:29.807042 state resource/App Name: Offline -> OnlinePending (bring-online)
00:10:29.807042 state group/App: PartialOnline -> Pending (resources)
00:10:29.953441 state resource/Witness Disk: OnlinePending -> Online (call-done)
00:10:29.953441 work resource/Witness Disk [node/N2]: not working -> working (started)
00:10:29.953441 state group/Cluster Group: Pending -> Online (resources)
00:10:29.953441 event node/N2 [group/Cluster Group]: Operational info -> - (the role is online) = 1201
00:10:34.388795 state resource/App Name: OnlinePending -> Online (call-done)
00:10:34.388795 work resource/App Name [node/N2]: not working -> working (started)
00:10:34.388795 state group/App: Pending -> PartialOnline (resources)
00:10:34.388795 state resource/App Service: Offline -> OnlinePending (bring-online)
00:10:34.388795 state group/App: PartialOnline -> Pending (resources)
00:10:46.336485 state resource/App Service: OnlinePending -> Online (call-done)
00:10:46.336485 work resource/App Service [node/N2]: not working -> working (started)
00:10:46.336485 state group/App: Pending -> Online (resources)
00:10:46.336485 event node/N2 [group/App]: Operational info -> - (the role is online) = 1201
