# A golden story: clustersim test compares it with the run, and --update writes it.
00:01:00.000000 action action/fault [node/N2]: (BreakClusterService)
00:01:00.000000 fault service/N2: (BreakClusterService)
00:10:00.000000 action action/restart [node/N2]: (Restart-Computer)
00:10:00.000000 state service/N2: Running -> Stopping (stop)
00:10:00.000000 state node/N2: Up -> Paused (membership)
00:10:00.000000 state drain/N2: Not Initiated -> In Progress (drain)
00:10:00.000000 state drain/N2: In Progress -> Completed (drain)
00:10:00.000000 state service/N2: Stopping -> Stopped (left)
00:10:00.000000 event node/N2 [node/N2]: Operational info -> - (the Cluster service was stopped in order) = 1063
00:10:00.000000 state route/N1 - Public | N2 - Public: Up -> Idle (close)
00:10:00.000000 state route/N1 - Heartbeat | N2 - Heartbeat: Up -> Idle (close)
00:10:00.000000 state route/N2 - Public | N3 - Public: Up -> Idle (close)
00:10:00.000000 state route/N2 - Heartbeat | N3 - Heartbeat: Up -> Idle (close)
00:10:00.000000 view view/1: N1, N2, N3 -> N1, N3 (leave) = 2
00:10:00.000000 vote node/N1: 1 -> 0 (leave) = 1
00:10:00.000000 vote node/N2: 1 -> 0 (leave) = 1
00:10:00.000000 state drain/N2: Completed -> Not Initiated (drain)
00:10:00.000000 state node/N2: Paused -> Down (membership)
00:10:00.000000 state interface/N2 - Public: Up -> Unavailable (interface)
00:10:00.000000 state interface/N2 - Heartbeat: Up -> Unavailable (interface)
00:10:00.000000 state host/N2: Running -> ShuttingDown (go-down)
00:10:25.453972 state host/N2: ShuttingDown -> Booting (went-down)
00:11:48.606404 state host/N2: Booting -> Running (booted)
00:11:48.606404 state service/N2: Stopped -> Starting (start)
00:11:53.059987 state service/N2: Starting -> Stopped (loaded)
00:40:00.000000 action action/repair [node/N2]: (RepairClusterService)
00:40:00.000000 repair service/N2: (RepairClusterService)
00:40:00.000000 state service/N2: Stopped -> Starting (start)
00:40:07.270988 state service/N2: Starting -> Joining (loaded)
00:40:07.270988 state node/N2: Down -> Joining (membership)
00:40:10.793624 state service/N2: Joining -> Running (joined)
00:40:10.793624 view view/1: N1, N3 -> N1, N2, N3 (join) = 3
00:40:10.793624 state route/N1 - Public | N2 - Public: Idle -> Up (open)
00:40:10.793624 state route/N1 - Heartbeat | N2 - Heartbeat: Idle -> Up (open)
00:40:10.793624 state route/N2 - Public | N3 - Public: Idle -> Up (open)
00:40:10.793624 state route/N2 - Heartbeat | N3 - Heartbeat: Idle -> Up (open)
00:40:10.793624 vote node/N1: 0 -> 1 (join) = 3
00:40:10.793624 vote node/N2: 0 -> 1 (join) = 3
00:40:10.793624 event node/N2 [node/N2]: Operational info -> - (this node joined the cluster) = 1062
00:40:10.793624 state node/N2: Joining -> Up (membership)
00:40:10.793624 state interface/N2 - Public: Unavailable -> Up (interface)
00:40:10.793624 state interface/N2 - Heartbeat: Unavailable -> Up (interface)
