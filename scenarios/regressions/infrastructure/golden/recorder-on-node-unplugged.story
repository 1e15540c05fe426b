# A golden story: clustersim test compares it with the run, and --update writes it.
00:05:00.000000 action action/a1 [interface/Cluster2 - Public]: (PullCable)
00:05:00.000000 fault interface/Cluster2 - Public: (PullCable)
00:05:00.000000 state interface/Cluster2 - Public: Up -> Failed (interface)
00:05:00.000000 event node/Cluster1 [interface/Cluster2 - Public]: System error -> - (the interface failed) = 1127
00:05:00.000000 state network/Public: Up -> Partitioned (network)
00:05:00.000000 event node/Cluster1 [network/Public]: System error -> - (some nodes cannot communicate over this network) = 1129
00:05:00.000000 work client/Recording, Recording Server REC1 [node/Cluster2]: working -> not working (the camera network does not reach the recording server)
00:05:20.878487 detect node/Cluster1 [node/Cluster2]: route/Cluster1 - Public | Cluster2 - Public -> - (heartbeat) = 299878487
00:05:20.878487 detect node/Cluster2 [node/Cluster1]: route/Cluster1 - Public | Cluster2 - Public -> - (heartbeat) = 299878487
00:05:20.878487 state route/Cluster1 - Public | Cluster2 - Public: Up -> Down (threshold)
00:10:00.000000 action action/a2 [interface/Cluster2 - iSCSI]: (PullCable)
00:10:00.000000 fault interface/Cluster2 - iSCSI: (PullCable)
00:10:00.000000 state interface/Cluster2 - iSCSI: Up -> Failed (interface)
00:10:00.000000 event node/Cluster1 [interface/Cluster2 - iSCSI]: System error -> - (the interface failed) = 1127
00:10:00.000000 state network/iSCSI: Up -> Partitioned (network)
00:10:00.000000 event node/Cluster1 [network/iSCSI]: System error -> - (some nodes cannot communicate over this network) = 1129
00:10:00.000000 state component/Identity Provider on Cluster2: Running -> Waiting (need-lost)
00:10:00.000000 state component/API Gateway on Cluster2: Running -> Waiting (need-lost)
00:10:00.000000 state component/Report Server on Cluster2: Running -> Waiting (need-lost)
00:10:00.000000 state component/Recording Server REC1 on Cluster2: Running -> Waiting (need-lost)
00:10:20.484584 detect node/Cluster1 [node/Cluster2]: route/Cluster1 - iSCSI | Cluster2 - iSCSI -> - (heartbeat) = 599484584
00:10:20.484584 detect node/Cluster2 [node/Cluster1]: route/Cluster1 - iSCSI | Cluster2 - iSCSI -> - (heartbeat) = 599484584
00:10:20.484584 state route/Cluster1 - iSCSI | Cluster2 - iSCSI: Up -> Down (threshold)
00:10:34.277969 state component/Failover Recording Server FOREC1 on FOREC1: Running -> StandingIn (step-in)
00:10:34.277969 work client/Recording, Recording Server REC1 [computer/FOREC1]: not working -> working (all is there)
00:20:00.000000 action action/a3 [interface/Cluster2 - Public]: (PlugCable)
00:20:00.000000 repair interface/Cluster2 - Public: (PlugCable)
00:20:00.000000 state interface/Cluster1 - Public: Up -> Unreachable (interface)
00:20:00.000000 event node/Cluster1 [interface/Cluster1 - Public]: System warning -> - (the interface cannot be reached by at least one node) = 1126
00:20:00.000000 state interface/Cluster2 - Public: Failed -> Unreachable (interface)
00:20:00.000000 event node/Cluster1 [interface/Cluster2 - Public]: System warning -> - (the interface cannot be reached by at least one node) = 1126
00:20:00.000000 state component/Failover Recording Server FOREC1 on FOREC1: StandingIn -> Running (step-out)
00:20:00.878487 state route/Cluster1 - Public | Cluster2 - Public: Down -> Up (answered)
00:20:00.878487 state interface/Cluster1 - Public: Unreachable -> Up (interface)
00:20:00.878487 event node/Cluster1 [interface/Cluster1 - Public]: Operational info -> - (the interface is up again) = 1125
00:20:00.878487 state interface/Cluster2 - Public: Unreachable -> Up (interface)
00:20:00.878487 event node/Cluster1 [interface/Cluster2 - Public]: Operational info -> - (the interface is up again) = 1125
00:20:00.878487 state network/Public: Partitioned -> Up (network)
00:20:00.878487 event node/Cluster1 [network/Public]: Operational info -> - (the network is up again) = 1128
00:20:08.935416 state component/API Gateway on Cluster2: Waiting -> Running (reconnected)
00:20:16.197839 state component/Identity Provider on Cluster2: Waiting -> Running (reconnected)
00:20:35.307014 state component/Recording Server REC1 on Cluster2: Waiting -> Running (reconnected)
00:20:50.816118 state component/Report Server on Cluster2: Waiting -> Running (reconnected)
