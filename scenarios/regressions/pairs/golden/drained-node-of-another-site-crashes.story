# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/fault1 [node/N2]: - -> drain (Suspend-ClusterNode)
00:10:00.000000 state node/N2: Up -> Paused (membership)
00:10:00.000000 state drain/N2: Not Initiated -> In Progress (drain)
00:10:00.000000 state drain/N2: In Progress -> Completed (drain)
00:10:05.000000 action action/fault2 [node/N2]: (Crash)
00:10:05.000000 fault host/N2: (Crash)
00:10:05.000000 state host/N2: Running -> Dumping (bugcheck)
00:10:05.000000 state service/N2: Running -> Stopped (host-gone)
00:10:05.000000 state drain/N2: Completed -> Not Initiated (drain)
00:10:05.000000 state component/IIS on N2: Running -> Stopped (stop)
00:10:05.000000 state component/Identity Provider on N2: Running -> Stopped (stop)
00:10:05.000000 state component/API Gateway on N2: Running -> Stopped (stop)
00:10:05.000000 state component/Service Channel on N2: Running -> Stopped (stop)
00:10:24.657592 detect node/N1 [node/N2]: route/N1 - Public A | N2 - Public B -> - (heartbeat) = 604657592
00:10:24.657592 state route/N1 - Public A | N2 - Public B: Up -> Down (threshold)
00:10:24.657592 state interface/N1 - Public A: Up -> Failed (interface)
00:10:24.657592 event node/N1 [interface/N1 - Public A]: System error -> - (the interface failed) = 1127
00:10:24.657592 state network/Public A: Up -> Down (network)
00:10:24.657592 event node/N1 [network/Public A]: System error -> - (no node can use this network) = 1130
00:10:24.657592 state interface/N2 - Public B: Up -> Failed (interface)
00:10:24.657592 event node/N1 [interface/N2 - Public B]: System error -> - (the interface failed) = 1127
00:10:24.657592 state network/Public B: Up -> Down (network)
00:10:24.657592 event node/N1 [network/Public B]: System error -> - (no node can use this network) = 1130
00:10:24.676782 detect node/N1 [node/N2]: route/N1 - Heartbeat | N2 - Heartbeat -> - (heartbeat) = 604676782
00:10:24.676782 state route/N1 - Heartbeat | N2 - Heartbeat: Up -> Down (threshold)
00:10:24.988195 detect resource/SQL IP A [node/N1]: (LooksAlive) = 619988195
00:10:24.988195 state resource/SQL IP A: Online -> Failed (failure)
00:10:24.988195 event node/N1 [resource/SQL IP A]: System error -> - (the address failed its health check on its interface) = 1077
00:10:24.988195 event node/N1 [resource/SQL IP A]: System error -> - (a resource of a role failed) = 1069
00:10:24.988195 work resource/SQL IP A [node/N1]: working -> not working (terminated)
00:10:24.988195 count resource/SQL IP A: 1 -> allowed (RestartThreshold) = 1
00:10:24.988195 wait resource/SQL IP A: (RestartDelay) = 625488195
00:10:24.988195 state group/SQL Server: Online -> Failed (resources)
00:10:24.988195 state resource/SQL: Online -> Offline (provider-lost)
00:10:24.988195 work resource/SQL [node/N1]: working -> not working (terminated)
00:10:24.988195 state component/Management Server on N1: Running -> Waiting (need-lost)
00:10:24.988195 work client/Log in: working -> not working (no Management Server that works answers at its address)
00:10:24.988195 work client/Configuration: working -> not working (no Management Server that works answers at its address)
00:10:24.988195 work client/API: working -> not working (no Management Server works)
00:10:24.988195 state component/Event Server on N1: Running -> Waiting (need-lost)
00:10:24.988195 work client/Events and alarms: working -> not working (the service does not work)
00:10:24.988195 state component/Log Server on N1: Running -> Waiting (need-lost)
00:10:24.988195 work client/Logging: working -> not working (the service does not work)
00:10:24.988195 state component/Identity Provider on N1: Running -> Waiting (need-lost)
00:10:24.988195 state resource/SQL Server: Online -> Offline (provider-lost)
00:10:24.988195 work resource/SQL Server [node/N1]: working -> not working (terminated)
00:10:24.988195 state component/Data Collector on N1: Running -> Waiting (need-lost)
00:10:24.988195 work client/System monitor: working -> not working (the service does not work)
00:10:24.988195 state component/API Gateway on N1: Running -> Waiting (need-lost)
00:10:24.988195 state component/Recording Server REC1 on REC1: Running -> Waiting (need-lost)
00:10:24.988195 state component/Smart Client OPS1 on OPS1: Running -> Waiting (need-lost)
00:10:24.988195 state component/Management Client ADM1 on ADM1: Running -> Waiting (need-lost)
00:10:24.988195 state resource/SQL Server Agent: Online -> Offline (provider-lost)
00:10:24.988195 work resource/SQL Server Agent [node/N1]: working -> not working (terminated)
00:10:24.988195 state database/Surveillance: ONLINE -> OFFLINE (instance-ended)
00:10:24.988195 state database/Surveillance_IDP: ONLINE -> OFFLINE (instance-ended)
00:10:24.988195 state database/SurveillanceLogServerV2: ONLINE -> OFFLINE (instance-ended)
00:10:25.192331 state host/N2: Dumping -> Booting (dumped)
00:10:25.276782 state route/N1 - Public A | N2 - Public B: Down -> Idle (close)
00:10:25.276782 state route/N1 - Heartbeat | N2 - Heartbeat: Down -> Idle (close)
00:10:25.276782 view view/1: N1, N2 -> N1 (regroup) = 2
00:10:25.276782 event node/N1 [node/N2]: System critical -> - (the node left the active membership) = 1135
00:10:25.276782 arbitrate node/N1 [resource/File Share Witness]: (hold)
00:10:25.276782 quorum view/1 [N1]: none -> quorum (of 3, 2 needed) = 2
00:10:25.276782 count node/N2: 3 -> allowed (QuarantineThreshold) = 1
00:10:25.276782 state node/N2: Paused -> Down (membership)
00:10:25.276782 state interface/N1 - Public A: Failed -> Up (interface)
00:10:25.276782 event node/N1 [interface/N1 - Public A]: Operational info -> - (the interface is up again) = 1125
00:10:25.276782 state network/Public A: Down -> Up (network)
00:10:25.276782 event node/N1 [network/Public A]: Operational info -> - (the network is up again) = 1128
00:10:25.276782 state interface/N2 - Public B: Failed -> Unavailable (interface)
00:10:25.276782 state network/Public B: Down -> Unavailable (network)
00:10:25.276782 state interface/N2 - Heartbeat: Up -> Unavailable (interface)
00:10:25.488195 state resource/SQL IP A: Failed -> OnlinePending (restart)
00:10:25.488195 state group/SQL Server: Failed -> Pending (resources)
00:10:26.522777 state resource/SQL IP A: OnlinePending -> Online (call-done)
00:10:26.522777 work resource/SQL IP A [node/N1]: not working -> working (started)
00:10:26.522777 state group/SQL Server: Pending -> PartialOnline (resources)
00:10:26.522777 state resource/SQL: Offline -> OnlinePending (bring-online)
00:10:26.522777 state group/SQL Server: PartialOnline -> Pending (resources)
00:10:28.146967 state resource/SQL: OnlinePending -> Online (call-done)
00:10:28.146967 work resource/SQL [node/N1]: not working -> working (started)
00:10:28.146967 state group/SQL Server: Pending -> PartialOnline (resources)
00:10:28.146967 state resource/SQL Server: Offline -> OnlinePending (bring-online)
00:10:28.146967 state group/SQL Server: PartialOnline -> Pending (resources)
00:11:09.636393 state resource/SQL Server: OnlinePending -> Online (call-done)
00:11:09.636393 work resource/SQL Server [node/N1]: not working -> working (started)
00:11:09.636393 state group/SQL Server: Pending -> PartialOnline (resources)
00:11:09.636393 state resource/SQL Server Agent: Offline -> OnlinePending (bring-online)
00:11:09.636393 state group/SQL Server: PartialOnline -> Pending (resources)
00:11:09.636393 state database/Surveillance: OFFLINE -> RECOVERING (instance-started)
00:11:09.636393 wait database/Surveillance: (analysis) = 670723601
00:11:09.636393 state database/Surveillance_IDP: OFFLINE -> RECOVERING (instance-started)
00:11:09.636393 wait database/Surveillance_IDP: (analysis) = 671949781
00:11:09.636393 state database/SurveillanceLogServerV2: OFFLINE -> RECOVERING (instance-started)
00:11:09.636393 wait database/SurveillanceLogServerV2: (analysis) = 670920152
00:11:10.723601 wait database/Surveillance: 13551 -> - (redo) = 670994621
00:11:10.920152 wait database/SurveillanceLogServerV2: 23699 -> - (redo) = 671394132
00:11:10.994621 state database/Surveillance: RECOVERING -> ONLINE (redone)
00:11:10.994621 wait database/Surveillance: (undo) = 677071232
00:11:11.394132 state database/SurveillanceLogServerV2: RECOVERING -> ONLINE (redone)
00:11:11.394132 wait database/SurveillanceLogServerV2: (undo) = 678601653
00:11:11.949781 wait database/Surveillance_IDP: 1369 -> - (redo) = 671977161
00:11:11.977161 state database/Surveillance_IDP: RECOVERING -> ONLINE (redone)
00:11:11.977161 wait database/Surveillance_IDP: (undo) = 679485364
00:11:12.925939 state resource/SQL Server Agent: OnlinePending -> Online (call-done)
00:11:12.925939 work resource/SQL Server Agent [node/N1]: not working -> working (started)
00:11:12.925939 state group/SQL Server: Pending -> Online (resources)
00:11:35.702371 state component/Identity Provider on N1: Waiting -> Running (reconnected)
00:11:39.268628 state component/Log Server on N1: Waiting -> Running (reconnected)
00:11:39.268628 work client/Logging [node/N1]: not working -> working (all is there)
00:11:44.942641 state component/Management Server on N1: Waiting -> Running (reconnected)
00:11:44.942641 work client/Log in [node/N1]: not working -> working (all is there)
00:11:44.942641 work client/Configuration [node/N1]: not working -> working (all is there)
00:11:44.942641 work client/API [node/N1]: not working -> not working (the service does not work)
00:11:48.344763 state host/N2: Booting -> Running (booted)
00:11:48.344763 state service/N2: Stopped -> Starting (start)
00:11:48.344763 state component/IIS on N2: Stopped -> Starting (start)
00:11:50.100879 state component/Smart Client OPS1 on OPS1: Waiting -> Running (reconnected)
00:11:50.491749 state component/API Gateway on N1: Waiting -> Running (reconnected)
00:11:50.491749 work client/API [node/N1]: not working -> working (all is there)
00:11:52.798346 state service/N2: Starting -> Joining (loaded)
00:11:52.798346 state node/N2: Down -> Joining (membership)
00:11:53.033114 state component/Data Collector on N1: Waiting -> Running (reconnected)
00:11:53.033114 work client/System monitor [node/N1]: not working -> working (all is there)
00:11:56.320982 state service/N2: Joining -> Running (joined)
00:11:56.320982 view view/1: N1 -> N1, N2 (join) = 3
00:11:56.320982 state route/N1 - Public A | N2 - Public B: Idle -> Up (open)
00:11:56.320982 state route/N1 - Heartbeat | N2 - Heartbeat: Idle -> Up (open)
00:11:56.320982 event node/N2 [node/N2]: Operational info -> - (this node joined the cluster) = 1062
00:11:56.320982 state node/N2: Joining -> Paused (membership)
00:11:56.320982 state interface/N2 - Public B: Unavailable -> Up (interface)
00:11:56.320982 state network/Public B: Unavailable -> Up (network)
00:11:56.320982 state interface/N2 - Heartbeat: Unavailable -> Up (interface)
00:11:56.493605 state component/IIS on N2: Starting -> Running (started)
00:11:56.493605 state component/Identity Provider on N2: Stopped -> Starting (start)
00:11:56.493605 state component/API Gateway on N2: Stopped -> Starting (start)
00:11:56.493605 state component/Service Channel on N2: Stopped -> Starting (start)
00:11:59.403036 state component/Event Server on N1: Waiting -> Running (reconnected)
00:11:59.403036 work client/Events and alarms [node/N1]: not working -> working (all is there)
00:12:00.490073 state component/Identity Provider on N2: Starting -> Running (started)
00:12:01.971932 state component/Service Channel on N2: Starting -> Running (started)
00:12:02.258947 state component/API Gateway on N2: Starting -> Running (started)
00:12:04.028976 state component/Management Client ADM1 on ADM1: Waiting -> Running (reconnected)
00:12:05.458876 state component/Recording Server REC1 on REC1: Waiting -> Running (reconnected)
