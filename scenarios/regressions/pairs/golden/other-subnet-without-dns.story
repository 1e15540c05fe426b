# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/fault1 [resource/VMS]: (RefuseDnsUpdate)
00:10:00.000000 fault resource/VMS: (RefuseDnsUpdate)
00:10:05.000000 action action/fault2 [node/N1]: (PowerLoss)
00:10:05.000000 fault host/N1: (PowerLoss)
00:10:05.000000 state host/N1: Running -> Off (power-loss)
00:10:05.000000 work resource/SQL IP A [node/N1]: working -> not working (host)
00:10:05.000000 work resource/SQL [node/N1]: working -> not working (host)
00:10:05.000000 work resource/Data Disk [node/N1]: working -> not working (host)
00:10:05.000000 work resource/Log Disk [node/N1]: working -> not working (host)
00:10:05.000000 work resource/SQL Server [node/N1]: working -> not working (host)
00:10:05.000000 work resource/SQL Server Agent [node/N1]: working -> not working (host)
00:10:05.000000 work resource/VMS IP A [node/N1]: working -> not working (host)
00:10:05.000000 work resource/VMS [node/N1]: working -> not working (host)
00:10:05.000000 work resource/Milestone XProtect Management Server [node/N1]: working -> not working (host)
00:10:05.000000 work resource/Milestone XProtect Event Server [node/N1]: working -> not working (host)
00:10:05.000000 work resource/Milestone XProtect Log Server [node/N1]: working -> not working (host)
00:10:05.000000 work resource/Milestone XProtect Data Collector [node/N1]: working -> not working (host)
00:10:05.000000 work resource/File Share Witness [node/N1]: working -> not working (host)
00:10:05.000000 work client/Log in: working -> not working (no Management Server that works answers at its address)
00:10:05.000000 work client/Events and alarms: working -> not working (the service does not work)
00:10:05.000000 work client/Configuration: working -> not working (no Management Server that works answers at its address)
00:10:05.000000 work client/Logging: working -> not working (the service does not work)
00:10:05.000000 work client/System monitor: working -> not working (the service does not work)
00:10:05.000000 work client/API: working -> not working (no Management Server works)
00:10:05.000000 state service/N1: Running -> Stopped (host-gone)
00:10:05.000000 state database/Surveillance: ONLINE -> OFFLINE (instance-ended)
00:10:05.000000 state database/Surveillance_IDP: ONLINE -> OFFLINE (instance-ended)
00:10:05.000000 state database/SurveillanceLogServerV2: ONLINE -> OFFLINE (instance-ended)
00:10:05.000000 state component/Management Server on N1: Running -> Stopped (stop)
00:10:05.000000 state component/Event Server on N1: Running -> Stopped (stop)
00:10:05.000000 state component/Log Server on N1: Running -> Stopped (stop)
00:10:05.000000 state component/Data Collector on N1: Running -> Stopped (stop)
00:10:05.000000 state component/IIS on N1: Running -> Stopped (stop)
00:10:05.000000 state component/Identity Provider on N1: Running -> Stopped (stop)
00:10:05.000000 state component/Identity Provider on N2: Running -> Waiting (need-lost)
00:10:05.000000 state component/API Gateway on N1: Running -> Stopped (stop)
00:10:05.000000 state component/API Gateway on N2: Running -> Waiting (need-lost)
00:10:05.000000 state component/Service Channel on N1: Running -> Stopped (stop)
00:10:05.000000 state component/Recording Server REC1 on REC1: Running -> Waiting (need-lost)
00:10:05.000000 state component/Smart Client OPS1 on OPS1: Running -> Waiting (need-lost)
00:10:05.000000 state component/Management Client ADM1 on ADM1: Running -> Waiting (need-lost)
00:10:25.657592 detect node/N2 [node/N1]: route/N1 - Public A | N2 - Public B -> - (heartbeat) = 604657592
00:10:25.657592 state route/N1 - Public A | N2 - Public B: Up -> Down (threshold)
00:10:25.657592 state interface/N1 - Public A: Up -> Failed (interface)
00:10:25.657592 event node/N2 [interface/N1 - Public A]: System error -> - (the interface failed) = 1127
00:10:25.657592 state network/Public A: Up -> Down (network)
00:10:25.657592 event node/N2 [network/Public A]: System error -> - (no node can use this network) = 1130
00:10:25.676782 detect node/N2 [node/N1]: route/N1 - Heartbeat | N2 - Heartbeat -> - (heartbeat) = 604676782
00:10:25.676782 state route/N1 - Heartbeat | N2 - Heartbeat: Up -> Down (threshold)
00:10:26.276782 state route/N1 - Public A | N2 - Public B: Down -> Idle (close)
00:10:26.276782 state route/N1 - Heartbeat | N2 - Heartbeat: Down -> Idle (close)
00:10:26.276782 view view/2: N1, N2 -> N2 (regroup) = 2
00:10:26.276782 event node/N2 [node/N1]: System critical -> - (the node left the active membership) = 1135
00:10:26.276782 quorum view/2 [N2]: none -> pending (of 3, 2 needed) = 1
00:10:26.276782 arbitrate node/N2 [resource/File Share Witness]: (challenge) = 6000000
00:10:26.276782 state node/N1: Up -> Down (membership)
00:10:26.276782 state interface/N1 - Public A: Failed -> Unavailable (interface)
00:10:26.276782 state network/Public A: Down -> Unavailable (network)
00:10:26.276782 state interface/N1 - Heartbeat: Up -> Unavailable (interface)
00:10:32.276782 arbitrate node/N2 [resource/File Share Witness]: (won)
00:10:32.276782 quorum view/2 [N2]: pending -> quorum (of 3, 2 needed) = 2
00:10:32.276782 count node/N1: 3 -> allowed (QuarantineThreshold) = 1
00:10:32.276782 state resource/SQL IP A: Online -> Offline (owner-lost)
00:10:32.276782 state resource/SQL: Online -> Offline (owner-lost)
00:10:32.276782 state resource/Data Disk: Online -> Offline (owner-lost)
00:10:32.276782 state resource/Log Disk: Online -> Offline (owner-lost)
00:10:32.276782 state resource/SQL Server: Online -> Offline (owner-lost)
00:10:32.276782 state resource/SQL Server Agent: Online -> Offline (owner-lost)
00:10:32.276782 state group/SQL Server: Online -> Offline (resources)
00:10:32.276782 owner group/SQL Server: node/N1 -> node/N2 (NodeDown) = 0
00:10:32.276782 event node/N2 [group/SQL Server]: Operational info -> - (the role moves) = 1641
00:10:32.276782 event node/N2 [group/SQL Server]: Operational info -> - (bringing the role online) = 1200
00:10:32.276782 event node/N2 [resource/SQL IP A]: System warning -> - (no interface of this node is on the address's network) = 1045
00:10:32.276782 state resource/VMS IP A: Online -> Offline (owner-lost)
00:10:32.276782 state resource/VMS: Online -> Offline (owner-lost)
00:10:32.276782 state resource/Milestone XProtect Management Server: Online -> Offline (owner-lost)
00:10:32.276782 state resource/Milestone XProtect Event Server: Online -> Offline (owner-lost)
00:10:32.276782 state group/Management Server: Online -> PartialOnline (resources)
00:10:32.276782 state resource/Milestone XProtect Log Server: Online -> Offline (owner-lost)
00:10:32.276782 state resource/Milestone XProtect Data Collector: Online -> Offline (owner-lost)
00:10:32.276782 state group/Management Server: PartialOnline -> Offline (resources)
00:10:32.276782 owner group/Management Server: node/N1 -> node/N2 (NodeDown) = 0
00:10:32.276782 event node/N2 [group/Management Server]: Operational info -> - (the role moves) = 1641
00:10:32.276782 state resource/File Share Witness: Online -> Offline (owner-lost)
00:10:32.276782 state group/Cluster Group: Online -> Offline (resources)
00:10:32.276782 owner group/Cluster Group: node/N1 -> node/N2 (Arbitration) = 0
00:10:32.276782 event node/N2 [group/Cluster Group]: Operational info -> - (the role moves) = 1641
00:10:32.276782 event node/N2 [group/Cluster Group]: Operational info -> - (bringing the role online) = 1200
00:10:32.276782 state resource/SQL IP B: Offline -> OnlinePending (bring-online)
00:10:32.276782 state group/SQL Server: Offline -> Pending (resources)
00:10:32.276782 state resource/Data Disk: Offline -> OnlinePending (bring-online)
00:10:32.276782 reserve disk/Data: node/N1 -> node/N2 (preempt)
00:10:32.276782 state resource/Log Disk: Offline -> OnlinePending (bring-online)
00:10:32.276782 reserve disk/Log: node/N1 -> node/N2 (preempt)
00:10:32.276782 state resource/File Share Witness: Offline -> OnlinePending (bring-online)
00:10:32.276782 state group/Cluster Group: Offline -> Pending (resources)
00:10:33.337678 state resource/File Share Witness: OnlinePending -> Online (call-done)
00:10:33.337678 work resource/File Share Witness [node/N2]: not working -> working (started)
00:10:33.337678 state group/Cluster Group: Pending -> Online (resources)
00:10:33.337678 event node/N2 [group/Cluster Group]: Operational info -> - (the role is online) = 1201
00:10:33.553078 state resource/SQL IP B: OnlinePending -> Online (call-done)
00:10:33.553078 work resource/SQL IP B [node/N2]: not working -> working (started)
00:10:33.553078 state resource/SQL: Offline -> OnlinePending (bring-online)
00:10:34.681850 state resource/Log Disk: OnlinePending -> Online (call-done)
00:10:34.681850 work resource/Log Disk [node/N2]: not working -> working (started)
00:10:35.177268 state resource/SQL: OnlinePending -> Online (call-done)
00:10:35.177268 work resource/SQL [node/N2]: not working -> working (started)
00:10:35.177268 wait resource/SQL: (HostRecordTTL) = 887856419
00:10:36.808856 state resource/Data Disk: OnlinePending -> Online (call-done)
00:10:36.808856 work resource/Data Disk [node/N2]: not working -> working (started)
00:10:36.808856 state group/SQL Server: Pending -> PartialOnline (resources)
00:10:36.808856 state resource/SQL Server: Offline -> OnlinePending (bring-online)
00:10:36.808856 state group/SQL Server: PartialOnline -> Pending (resources)
00:10:56.777527 state resource/SQL Server: OnlinePending -> Online (call-done)
00:10:56.777527 work resource/SQL Server [node/N2]: not working -> working (started)
00:10:56.777527 state group/SQL Server: Pending -> PartialOnline (resources)
00:10:56.777527 state resource/SQL Server Agent: Offline -> OnlinePending (bring-online)
00:10:56.777527 state group/SQL Server: PartialOnline -> Pending (resources)
00:10:56.777527 state database/Surveillance: OFFLINE -> RECOVERING (instance-started)
00:10:56.777527 wait database/Surveillance: (analysis) = 657864735
00:10:56.777527 state database/Surveillance_IDP: OFFLINE -> RECOVERING (instance-started)
00:10:56.777527 wait database/Surveillance_IDP: (analysis) = 659090915
00:10:56.777527 state database/SurveillanceLogServerV2: OFFLINE -> RECOVERING (instance-started)
00:10:56.777527 wait database/SurveillanceLogServerV2: (analysis) = 658061286
00:10:57.864735 wait database/Surveillance: 3557 -> - (redo) = 657935875
00:10:57.935875 state database/Surveillance: RECOVERING -> ONLINE (redone)
00:10:57.935875 wait database/Surveillance: (undo) = 664012486
00:10:58.061286 wait database/SurveillanceLogServerV2: 13705 -> - (redo) = 658335386
00:10:58.335386 state database/SurveillanceLogServerV2: RECOVERING -> ONLINE (redone)
00:10:58.335386 wait database/SurveillanceLogServerV2: (undo) = 665542907
00:10:59.090915 wait database/Surveillance_IDP: 21375 -> - (redo) = 659518415
00:10:59.518415 state database/Surveillance_IDP: RECOVERING -> ONLINE (redone)
00:10:59.518415 wait database/Surveillance_IDP: (undo) = 667026618
00:11:00.067073 state resource/SQL Server Agent: OnlinePending -> Online (call-done)
00:11:00.067073 work resource/SQL Server Agent [node/N2]: not working -> working (started)
00:11:00.067073 state group/SQL Server: Pending -> Online (resources)
00:11:00.067073 event node/N2 [group/SQL Server]: Operational info -> - (the role is online) = 1201
00:11:00.067073 event node/N2 [group/Management Server]: Operational info -> - (bringing the role online) = 1200
00:11:00.067073 event node/N2 [resource/VMS IP A]: System warning -> - (no interface of this node is on the address's network) = 1045
00:11:00.067073 state resource/VMS IP B: Offline -> OnlinePending (bring-online)
00:11:00.067073 state group/Management Server: Offline -> Pending (resources)
00:11:01.158785 state resource/VMS IP B: OnlinePending -> Online (call-done)
00:11:01.158785 work resource/VMS IP B [node/N2]: not working -> working (started)
00:11:01.158785 state group/Management Server: Pending -> PartialOnline (resources)
00:11:01.158785 state resource/VMS: Offline -> OnlinePending (bring-online)
00:11:01.158785 state group/Management Server: PartialOnline -> Pending (resources)
00:11:05.420596 state resource/VMS: OnlinePending -> Online (call-done)
00:11:05.420596 work resource/VMS [node/N2]: not working -> working (started)
00:11:05.420596 event node/N2 [resource/VMS]: System error -> - (DNS registration of the network name failed) = 1196
00:11:05.420596 state group/Management Server: Pending -> PartialOnline (resources)
00:11:05.420596 state resource/Milestone XProtect Management Server: Offline -> OnlinePending (bring-online)
00:11:05.420596 state group/Management Server: PartialOnline -> Pending (resources)
00:11:05.420596 state resource/Milestone XProtect Log Server: Offline -> OnlinePending (bring-online)
00:11:05.420596 state resource/Milestone XProtect Data Collector: Offline -> OnlinePending (bring-online)
00:11:16.910290 state resource/Milestone XProtect Management Server: OnlinePending -> Online (call-done)
00:11:16.910290 work resource/Milestone XProtect Management Server [node/N2]: not working -> working (started)
00:11:16.910290 state resource/Milestone XProtect Event Server: Offline -> OnlinePending (bring-online)
00:11:16.910290 state component/Management Server on N2: Stopped -> Starting (start)
00:11:24.873947 state resource/Milestone XProtect Event Server: OnlinePending -> Online (call-done)
00:11:24.873947 work resource/Milestone XProtect Event Server [node/N2]: not working -> working (started)
00:11:24.873947 state component/Event Server on N2: Stopped -> Starting (start)
00:11:25.188112 state component/Identity Provider on N2: Waiting -> Running (reconnected)
00:11:27.357327 state resource/Milestone XProtect Data Collector: OnlinePending -> Online (call-done)
00:11:27.357327 work resource/Milestone XProtect Data Collector [node/N2]: not working -> working (started)
00:11:27.357327 state component/Data Collector on N2: Stopped -> Starting (start)
00:11:29.054210 state resource/Milestone XProtect Log Server: OnlinePending -> Online (call-done)
00:11:29.054210 work resource/Milestone XProtect Log Server [node/N2]: not working -> working (started)
00:11:29.054210 state group/Management Server: Pending -> Online (resources)
00:11:29.054210 event node/N2 [group/Management Server]: Operational info -> - (the role is online) = 1201
00:11:29.054210 state component/Log Server on N2: Stopped -> Starting (start)
00:11:33.730846 state component/Log Server on N2: Starting -> Running (started)
00:11:33.730846 work client/Logging [node/N2]: not working -> working (all is there)
00:11:38.395875 state component/Data Collector on N2: Starting -> Waiting (started)
00:11:46.502403 state component/Event Server on N2: Starting -> Waiting (started)
00:12:15.264985 state component/Management Server on N2: Starting -> Running (started)
00:12:15.264985 work client/API [node/N2]: not working -> not working (the service does not work)
00:12:23.216381 state component/Data Collector on N2: Waiting -> Running (reconnected)
00:12:23.216381 work client/System monitor [node/N2]: not working -> working (all is there)
00:12:26.875506 state component/API Gateway on N2: Waiting -> Running (reconnected)
00:12:26.875506 work client/API [node/N2]: not working -> working (all is there)
00:12:53.165884 state component/Event Server on N2: Waiting -> Running (reconnected)
00:12:53.165884 work client/Events and alarms [node/N2]: not working -> not working (its registered address does not lead to it)
00:26:05.420596 event node/N2 [resource/VMS]: System error -> - (DNS registration of the network name failed) = 1196
00:41:05.420596 event node/N2 [resource/VMS]: System error -> - (DNS registration of the network name failed) = 1196
00:56:05.420596 event node/N2 [resource/VMS]: System error -> - (DNS registration of the network name failed) = 1196
01:11:05.420596 event node/N2 [resource/VMS]: System error -> - (DNS registration of the network name failed) = 1196
01:26:05.420596 event node/N2 [resource/VMS]: System error -> - (DNS registration of the network name failed) = 1196
01:41:05.420596 event node/N2 [resource/VMS]: System error -> - (DNS registration of the network name failed) = 1196
01:56:05.420596 event node/N2 [resource/VMS]: System error -> - (DNS registration of the network name failed) = 1196
02:11:05.420596 event node/N2 [resource/VMS]: System error -> - (DNS registration of the network name failed) = 1196
02:26:05.420596 event node/N2 [resource/VMS]: System error -> - (DNS registration of the network name failed) = 1196
02:41:05.420596 event node/N2 [resource/VMS]: System error -> - (DNS registration of the network name failed) = 1196
02:56:05.420596 event node/N2 [resource/VMS]: System error -> - (DNS registration of the network name failed) = 1196
03:11:05.420596 event node/N2 [resource/VMS]: System error -> - (DNS registration of the network name failed) = 1196
03:26:05.420596 event node/N2 [resource/VMS]: System error -> - (DNS registration of the network name failed) = 1196
03:41:05.420596 event node/N2 [resource/VMS]: System error -> - (DNS registration of the network name failed) = 1196
03:56:05.420596 event node/N2 [resource/VMS]: System error -> - (DNS registration of the network name failed) = 1196
04:03:11.768310 state component/Smart Client OPS1 on OPS1: Waiting -> LoggedOut (TokenLifetime)
04:03:11.768310 work client/Live and playback: working -> not working (the operator is not logged in)
04:03:11.768310 work client/Events and alarms: not working -> not working (the operator is not logged in)
04:11:05.420596 event node/N2 [resource/VMS]: System error -> - (DNS registration of the network name failed) = 1196
04:26:05.420596 event node/N2 [resource/VMS]: System error -> - (DNS registration of the network name failed) = 1196
04:41:05.420596 event node/N2 [resource/VMS]: System error -> - (DNS registration of the network name failed) = 1196
04:56:05.420596 event node/N2 [resource/VMS]: System error -> - (DNS registration of the network name failed) = 1196
