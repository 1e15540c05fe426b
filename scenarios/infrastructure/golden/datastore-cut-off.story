# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/loss [domain/HOST1]: - -> Rack (CutLink)
00:10:00.000000 fault domain/HOST1 [domain/Rack]: (CutLink)
00:10:15.000000 work resource/Data Disk [node/N1]: working -> not working (path)
00:10:15.000000 work resource/SQL Server [node/N1]: working -> not working (provider)
00:10:15.000000 work resource/SQL Server Agent [node/N1]: working -> not working (provider)
00:10:15.000000 work resource/Log Disk [node/N1]: working -> not working (path)
00:10:15.000000 work resource/Witness Disk [node/N1]: working -> not working (path)
00:10:15.000000 state component/Management Server on N1: Running -> Waiting (need-lost)
00:10:15.000000 work client/Log in: working -> not working (no Management Server that works answers at its address)
00:10:15.000000 work client/Configuration: working -> not working (no Management Server that works answers at its address)
00:10:15.000000 work client/API: working -> not working (no Management Server works)
00:10:15.000000 state component/Event Server on N1: Running -> Waiting (need-lost)
00:10:15.000000 work client/Events and alarms: working -> not working (the service does not work)
00:10:15.000000 state component/Log Server on N1: Running -> Waiting (need-lost)
00:10:15.000000 work client/Logging: working -> not working (the service does not work)
00:10:15.000000 state component/Identity Provider on N1: Running -> Waiting (need-lost)
00:10:15.000000 state component/Identity Provider on N2: Running -> Waiting (need-lost)
00:10:15.000000 state component/Data Collector on N1: Running -> Waiting (need-lost)
00:10:15.000000 work client/System monitor: working -> not working (the service does not work)
00:10:15.000000 state component/API Gateway on N1: Running -> Waiting (need-lost)
00:10:15.000000 state component/API Gateway on N2: Running -> Waiting (need-lost)
00:10:15.000000 state component/Recording Server REC1 on REC1: Running -> Waiting (need-lost)
00:10:15.000000 state component/Recording Server REC2 on REC2: Running -> Waiting (need-lost)
00:10:15.000000 state component/Recording Server REC3 on REC3: Running -> Waiting (need-lost)
00:10:15.000000 state component/Recording Server REC4 on REC4: Running -> Waiting (need-lost)
00:10:15.000000 state component/Recording Server REC5 on REC5: Running -> Waiting (need-lost)
00:10:15.000000 state component/Recording Server REC6 on REC6: Running -> Waiting (need-lost)
00:10:15.000000 state component/Recording Server REC7 on REC7: Running -> Waiting (need-lost)
00:10:15.000000 state component/Recording Server REC8 on REC8: Running -> Waiting (need-lost)
00:10:15.000000 state component/Failover Recording Server FOREC1 on FOREC1: Running -> Waiting (need-lost)
00:10:15.000000 state component/Smart Client OPS1 on OPS1: Running -> Waiting (need-lost)
00:10:15.000000 state component/Management Client ADM1 on ADM1: Running -> Waiting (need-lost)
00:10:35.000000 state database/Surveillance: ONLINE -> RECOVERY_PENDING (files-lost)
00:10:35.000000 state database/Surveillance_IDP: ONLINE -> RECOVERY_PENDING (files-lost)
00:10:35.000000 state database/SurveillanceLogServerV2: ONLINE -> RECOVERY_PENDING (files-lost)
00:10:36.081685 detect resource/Witness Disk [node/N1]: (LooksAlive) = 631081685
00:10:36.081685 state resource/Witness Disk: Online -> Failed (failure)
00:10:36.081685 event node/N1 [resource/Witness Disk]: System error -> - (a resource of a role failed) = 1069
00:10:36.081685 event node/N1 [resource/Witness Disk]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:10:36.081685 count resource/Witness Disk: 1 -> allowed (RestartThreshold) = 1
00:10:36.081685 wait resource/Witness Disk: (RestartDelay) = 636581685
00:10:36.081685 state group/Cluster Group: Online -> Failed (resources)
00:10:36.581685 state resource/Witness Disk: Failed -> OnlinePending (restart)
00:10:36.581685 state group/Cluster Group: Failed -> Pending (resources)
00:10:37.300380 detect resource/Log Disk [node/N1]: (LooksAlive) = 632300380
00:10:37.300380 state resource/Log Disk: Online -> Failed (failure)
00:10:37.300380 event node/N1 [resource/Log Disk]: System error -> - (a resource of a role failed) = 1069
00:10:37.300380 count resource/Log Disk: 1 -> allowed (RestartThreshold) = 1
00:10:37.300380 wait resource/Log Disk: (RestartDelay) = 637800380
00:10:37.300380 state group/SQL Server: Online -> Failed (resources)
00:10:37.300380 state resource/SQL Server: Online -> Offline (provider-lost)
00:10:37.300380 state resource/SQL Server Agent: Online -> Offline (provider-lost)
00:10:37.300380 state database/Surveillance: RECOVERY_PENDING -> OFFLINE (instance-ended)
00:10:37.300380 state database/Surveillance_IDP: RECOVERY_PENDING -> OFFLINE (instance-ended)
00:10:37.300380 state database/SurveillanceLogServerV2: RECOVERY_PENDING -> OFFLINE (instance-ended)
00:10:37.800380 state resource/Log Disk: Failed -> OnlinePending (restart)
00:10:37.800380 state group/SQL Server: Failed -> Pending (resources)
00:10:38.258344 state resource/Witness Disk: OnlinePending -> Failed (call-done)
00:10:38.258344 detect resource/Witness Disk [node/N1]: (call) = 638258344
00:10:38.258344 event node/N1 [resource/Witness Disk]: System error -> - (the disk was not found) = 1034
00:10:38.258344 event node/N1 [resource/Witness Disk]: System error -> - (a resource of a role failed) = 1069
00:10:38.258344 event node/N1 [resource/Witness Disk]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:10:38.258344 count resource/Witness Disk: 1 -> refused (RestartThreshold) = 1
00:10:38.258344 state group/Cluster Group: Pending -> Failed (resources)
00:10:38.258344 count group/Cluster Group: 1 -> allowed (FailoverThreshold) = 1
00:10:38.258344 event node/N1 [group/Cluster Group]: Operational info -> - (failover of the role) = 1153
00:10:38.258344 owner group/Cluster Group: node/N1 -> node/N2 (Failover) = 1
00:10:38.258344 event node/N2 [group/Cluster Group]: Operational info -> - (the role moves) = 1641
00:10:38.258344 event node/N2 [group/Cluster Group]: Operational info -> - (bringing the role online) = 1200
00:10:38.258344 state resource/Witness Disk: Failed -> Offline (moved-away)
00:10:38.258344 state group/Cluster Group: Failed -> Offline (resources)
00:10:38.258344 state resource/Witness Disk: Offline -> OnlinePending (bring-online)
00:10:38.258344 reserve disk/Witness: node/N1 -> node/N2 (preempt)
00:10:38.258344 state group/Cluster Group: Offline -> Pending (resources)
00:10:40.039166 detect resource/Data Disk [node/N1]: (LooksAlive) = 635039166
00:10:40.039166 state resource/Data Disk: Online -> Failed (failure)
00:10:40.039166 event node/N1 [resource/Data Disk]: System error -> - (a resource of a role failed) = 1069
00:10:40.039166 count resource/Data Disk: 1 -> allowed (RestartThreshold) = 1
00:10:40.039166 wait resource/Data Disk: (RestartDelay) = 640539166
00:10:40.039166 state group/SQL Server: Pending -> Failed (resources)
00:10:40.205448 state resource/Log Disk: OnlinePending -> Failed (call-done)
00:10:40.205448 detect resource/Log Disk [node/N1]: (call) = 640205448
00:10:40.205448 event node/N1 [resource/Log Disk]: System error -> - (the disk was not found) = 1034
00:10:40.205448 event node/N1 [resource/Log Disk]: System error -> - (a resource of a role failed) = 1069
00:10:40.205448 count resource/Log Disk: 1 -> refused (RestartThreshold) = 1
00:10:40.205448 count group/SQL Server: 1 -> allowed (FailoverThreshold) = 1
00:10:40.205448 event node/N1 [group/SQL Server]: Operational info -> - (failover of the role) = 1153
00:10:40.205448 state resource/SQL: Online -> OfflinePending (take-offline)
00:10:40.205448 work resource/SQL [node/N1]: working -> not working (stopped)
00:10:40.425412 state resource/Witness Disk: OnlinePending -> Online (call-done)
00:10:40.425412 work resource/Witness Disk [node/N2]: not working -> working (started)
00:10:40.425412 state group/Cluster Group: Pending -> Online (resources)
00:10:40.425412 event node/N2 [group/Cluster Group]: Operational info -> - (the role is online) = 1201
00:10:40.505448 state resource/SQL: OfflinePending -> Offline (call-done)
00:10:40.505448 state resource/SQL IP: Online -> OfflinePending (take-offline)
00:10:40.505448 work resource/SQL IP [node/N1]: working -> not working (stopped)
00:10:40.705448 state resource/SQL IP: OfflinePending -> Offline (call-done)
00:10:40.705448 owner group/SQL Server: node/N1 -> node/N2 (Failover) = 1
00:10:40.705448 event node/N2 [group/SQL Server]: Operational info -> - (the role moves) = 1641
00:10:40.705448 event node/N2 [group/SQL Server]: Operational info -> - (bringing the role online) = 1200
00:10:40.705448 state resource/Data Disk: Failed -> Offline (moved-away)
00:10:40.705448 state resource/Log Disk: Failed -> Offline (moved-away)
00:10:40.705448 state group/SQL Server: Failed -> Offline (resources)
00:10:40.705448 state resource/SQL IP: Offline -> OnlinePending (bring-online)
00:10:40.705448 state group/SQL Server: Offline -> Pending (resources)
00:10:40.705448 state resource/Data Disk: Offline -> OnlinePending (bring-online)
00:10:40.705448 reserve disk/Data: node/N1 -> node/N2 (preempt)
00:10:40.705448 state resource/Log Disk: Offline -> OnlinePending (bring-online)
00:10:40.705448 reserve disk/Log: node/N1 -> node/N2 (preempt)
00:10:42.104629 state resource/SQL IP: OnlinePending -> Online (call-done)
00:10:42.104629 work resource/SQL IP [node/N2]: not working -> working (started)
00:10:42.104629 state resource/SQL: Offline -> OnlinePending (bring-online)
00:10:43.382313 state resource/Log Disk: OnlinePending -> Online (call-done)
00:10:43.382313 work resource/Log Disk [node/N2]: not working -> working (started)
00:10:43.728819 state resource/SQL: OnlinePending -> Online (call-done)
00:10:43.728819 work resource/SQL [node/N2]: not working -> working (started)
00:10:45.237522 state resource/Data Disk: OnlinePending -> Online (call-done)
00:10:45.237522 work resource/Data Disk [node/N2]: not working -> working (started)
00:10:45.237522 state group/SQL Server: Pending -> PartialOnline (resources)
00:10:45.237522 state resource/SQL Server: Offline -> OnlinePending (bring-online)
00:10:45.237522 state group/SQL Server: PartialOnline -> Pending (resources)
00:11:00.000000 fault host/N1: target/Array -> - (Freeze)
00:11:00.000000 state host/N1: Running -> Frozen (freeze)
00:11:00.000000 work resource/VMS IP [node/N1]: working -> not working (host)
00:11:00.000000 work resource/VMS [node/N1]: working -> not working (host)
00:11:00.000000 work resource/Milestone XProtect Management Server [node/N1]: working -> not working (host)
00:11:00.000000 work resource/Milestone XProtect Event Server [node/N1]: working -> not working (host)
00:11:00.000000 work resource/Milestone XProtect Log Server [node/N1]: working -> not working (host)
00:11:00.000000 work resource/Milestone XProtect Data Collector [node/N1]: working -> not working (host)
00:11:00.000000 state component/IIS on N1: Running -> Waiting (need-lost)
00:11:00.000000 state component/Service Channel on N1: Running -> Waiting (need-lost)
00:11:05.206193 state resource/SQL Server: OnlinePending -> Online (call-done)
00:11:05.206193 work resource/SQL Server [node/N2]: not working -> working (started)
00:11:05.206193 state group/SQL Server: Pending -> PartialOnline (resources)
00:11:05.206193 state resource/SQL Server Agent: Offline -> OnlinePending (bring-online)
00:11:05.206193 state group/SQL Server: PartialOnline -> Pending (resources)
00:11:05.206193 state database/Surveillance: OFFLINE -> RECOVERING (instance-started)
00:11:05.206193 wait database/Surveillance: (analysis) = 666293401
00:11:05.206193 state database/Surveillance_IDP: OFFLINE -> RECOVERING (instance-started)
00:11:05.206193 wait database/Surveillance_IDP: (analysis) = 667519581
00:11:05.206193 state database/SurveillanceLogServerV2: OFFLINE -> RECOVERING (instance-started)
00:11:05.206193 wait database/SurveillanceLogServerV2: (analysis) = 666489952
00:11:06.293401 wait database/Surveillance: 18557 -> - (redo) = 666664541
00:11:06.489952 wait database/SurveillanceLogServerV2: 28705 -> - (redo) = 667064052
00:11:06.664541 state database/Surveillance: RECOVERING -> ONLINE (redone)
00:11:06.664541 wait database/Surveillance: (undo) = 672741152
00:11:07.064052 state database/SurveillanceLogServerV2: RECOVERING -> ONLINE (redone)
00:11:07.064052 wait database/SurveillanceLogServerV2: (undo) = 674271573
00:11:07.519581 wait database/Surveillance_IDP: 6375 -> - (redo) = 667647081
00:11:07.647081 state database/Surveillance_IDP: RECOVERING -> ONLINE (redone)
00:11:07.647081 wait database/Surveillance_IDP: (undo) = 675155284
00:11:08.495739 state resource/SQL Server Agent: OnlinePending -> Online (call-done)
00:11:08.495739 work resource/SQL Server Agent [node/N2]: not working -> working (started)
00:11:08.495739 state group/SQL Server: Pending -> Online (resources)
00:11:08.495739 event node/N2 [group/SQL Server]: Operational info -> - (the role is online) = 1201
00:11:20.459714 detect node/N2 [node/N1]: route/N1 - Public | N2 - Public -> - (heartbeat) = 659459714
00:11:20.459714 state route/N1 - Public | N2 - Public: Up -> Down (threshold)
00:11:20.459714 state interface/N1 - Public: Up -> Failed (interface)
00:11:20.459714 event node/N2 [interface/N1 - Public]: System error -> - (the interface failed) = 1127
00:11:20.459714 state network/Public: Up -> Partitioned (network)
00:11:20.459714 event node/N2 [network/Public]: System error -> - (some nodes cannot communicate over this network) = 1129
00:11:20.676782 detect node/N2 [node/N1]: route/N1 - Heartbeat | N2 - Heartbeat -> - (heartbeat) = 659676782
00:11:20.676782 state route/N1 - Heartbeat | N2 - Heartbeat: Up -> Down (threshold)
00:11:21.276782 state route/N1 - Public | N2 - Public: Down -> Idle (close)
00:11:21.276782 state route/N1 - Heartbeat | N2 - Heartbeat: Down -> Idle (close)
00:11:21.276782 view view/2: N1, N2 -> N2 (regroup) = 2
00:11:21.276782 event node/N2 [node/N1]: System critical -> - (the node left the active membership) = 1135
00:11:21.276782 arbitrate node/N2 [resource/Witness Disk]: (hold)
00:11:21.276782 quorum view/2 [N2]: none -> quorum (of 3, 2 needed) = 2
00:11:21.276782 count node/N1: 3 -> allowed (QuarantineThreshold) = 1
00:11:21.276782 state node/N1: Up -> Down (membership)
00:11:21.276782 state interface/N1 - Public: Failed -> Unavailable (interface)
00:11:21.276782 state network/Public: Partitioned -> Up (network)
00:11:21.276782 event node/N2 [network/Public]: Operational info -> - (the network is up again) = 1128
00:11:21.276782 state interface/N1 - Heartbeat: Up -> Unavailable (interface)
00:11:21.276782 state interface/N1 - iSCSI: Up -> Unavailable (interface)
00:11:21.276782 state interface/N1 - iSCSI 2: Up -> Unavailable (interface)
00:11:21.276782 state resource/VMS IP: Online -> Offline (owner-lost)
00:11:21.276782 state resource/VMS: Online -> Offline (owner-lost)
00:11:21.276782 state resource/Milestone XProtect Management Server: Online -> Offline (owner-lost)
00:11:21.276782 state resource/Milestone XProtect Event Server: Online -> Offline (owner-lost)
00:11:21.276782 state group/Management Server: Online -> PartialOnline (resources)
00:11:21.276782 state resource/Milestone XProtect Log Server: Online -> Offline (owner-lost)
00:11:21.276782 state resource/Milestone XProtect Data Collector: Online -> Offline (owner-lost)
00:11:21.276782 state group/Management Server: PartialOnline -> Offline (resources)
00:11:21.276782 owner group/Management Server: node/N1 -> node/N2 (NodeDown) = 0
00:11:21.276782 event node/N2 [group/Management Server]: Operational info -> - (the role moves) = 1641
00:11:21.276782 event node/N2 [group/Management Server]: Operational info -> - (bringing the role online) = 1200
00:11:21.276782 state component/Management Server on N1: Waiting -> Stopped (stop)
00:11:21.276782 state component/Event Server on N1: Waiting -> Stopped (stop)
00:11:21.276782 state component/Log Server on N1: Waiting -> Stopped (stop)
00:11:21.276782 state component/Data Collector on N1: Waiting -> Stopped (stop)
00:11:21.276782 state resource/VMS IP: Offline -> OnlinePending (bring-online)
00:11:21.276782 state group/Management Server: Offline -> Pending (resources)
00:11:22.345480 state resource/VMS IP: OnlinePending -> Online (call-done)
00:11:22.345480 work resource/VMS IP [node/N2]: not working -> working (started)
00:11:22.345480 state group/Management Server: Pending -> PartialOnline (resources)
00:11:22.345480 state resource/VMS: Offline -> OnlinePending (bring-online)
00:11:22.345480 state group/Management Server: PartialOnline -> Pending (resources)
00:11:26.607291 state resource/VMS: OnlinePending -> Online (call-done)
00:11:26.607291 work resource/VMS [node/N2]: not working -> working (started)
00:11:26.607291 state group/Management Server: Pending -> PartialOnline (resources)
00:11:26.607291 state resource/Milestone XProtect Management Server: Offline -> OnlinePending (bring-online)
00:11:26.607291 state group/Management Server: PartialOnline -> Pending (resources)
00:11:26.607291 state resource/Milestone XProtect Log Server: Offline -> OnlinePending (bring-online)
00:11:26.607291 state resource/Milestone XProtect Data Collector: Offline -> OnlinePending (bring-online)
00:11:33.316778 state component/Identity Provider on N2: Waiting -> Running (reconnected)
00:11:38.096985 state resource/Milestone XProtect Management Server: OnlinePending -> Online (call-done)
00:11:38.096985 work resource/Milestone XProtect Management Server [node/N2]: not working -> working (started)
00:11:38.096985 state resource/Milestone XProtect Event Server: Offline -> OnlinePending (bring-online)
00:11:38.096985 state component/Management Server on N2: Stopped -> Starting (start)
00:11:46.060642 state resource/Milestone XProtect Event Server: OnlinePending -> Online (call-done)
00:11:46.060642 work resource/Milestone XProtect Event Server [node/N2]: not working -> working (started)
00:11:46.060642 state component/Event Server on N2: Stopped -> Starting (start)
00:11:48.544022 state resource/Milestone XProtect Data Collector: OnlinePending -> Online (call-done)
00:11:48.544022 work resource/Milestone XProtect Data Collector [node/N2]: not working -> working (started)
00:11:48.544022 state component/Data Collector on N2: Stopped -> Starting (start)
00:11:50.240905 state resource/Milestone XProtect Log Server: OnlinePending -> Online (call-done)
00:11:50.240905 work resource/Milestone XProtect Log Server [node/N2]: not working -> working (started)
00:11:50.240905 state group/Management Server: Pending -> Online (resources)
00:11:50.240905 event node/N2 [group/Management Server]: Operational info -> - (the role is online) = 1201
00:11:50.240905 state component/Log Server on N2: Stopped -> Starting (start)
00:11:54.917541 state component/Log Server on N2: Starting -> Running (started)
00:11:54.917541 work client/Logging [node/N2]: not working -> working (all is there)
00:11:59.582570 state component/Data Collector on N2: Starting -> Waiting (started)
00:12:07.689098 state component/Event Server on N2: Starting -> Waiting (started)
00:12:36.451680 state component/Management Server on N2: Starting -> Running (started)
00:12:36.451680 work client/Log in [node/N2]: not working -> working (all is there)
00:12:36.451680 work client/Configuration [node/N2]: not working -> working (all is there)
00:12:36.451680 work client/API [node/N2]: not working -> not working (the service does not work)
00:12:41.609918 state component/Smart Client OPS1 on OPS1: Waiting -> Running (reconnected)
00:12:44.403076 state component/Data Collector on N2: Waiting -> Running (reconnected)
00:12:44.403076 work client/System monitor [node/N2]: not working -> working (all is there)
00:12:48.062201 state component/API Gateway on N2: Waiting -> Running (reconnected)
00:12:48.062201 work client/API [node/N2]: not working -> working (all is there)
00:12:50.998346 state component/Recording Server REC7 on REC7: Waiting -> Running (reconnected)
00:12:51.194822 state component/Recording Server REC4 on REC4: Waiting -> Running (reconnected)
00:12:53.989347 state component/Recording Server REC5 on REC5: Waiting -> Running (reconnected)
00:12:55.538015 state component/Management Client ADM1 on ADM1: Waiting -> Running (reconnected)
00:12:56.967915 state component/Recording Server REC1 on REC1: Waiting -> Running (reconnected)
00:12:57.325188 state component/Recording Server REC6 on REC6: Waiting -> Running (reconnected)
00:13:01.107968 state component/Failover Recording Server FOREC1 on FOREC1: Waiting -> Running (reconnected)
00:13:02.554812 state component/Recording Server REC3 on REC3: Waiting -> Running (reconnected)
00:13:09.998119 state component/Recording Server REC2 on REC2: Waiting -> Running (reconnected)
00:13:14.352579 state component/Event Server on N2: Waiting -> Running (reconnected)
00:13:14.352579 work client/Events and alarms [node/N2]: not working -> working (all is there)
00:13:23.162085 state component/Recording Server REC8 on REC8: Waiting -> Running (reconnected)
00:30:00.000000 action action/back [domain/HOST1]: - -> Rack (MendLink)
00:30:00.000000 repair domain/HOST1 [domain/Rack]: (MendLink)
00:30:00.000000 repair host/N1: target/Array -> - (Thaw)
00:30:00.000000 state host/N1: Frozen -> Running (thaw)
00:30:00.000000 state service/N1: Running -> RestartWait (terminate)
00:30:00.000000 event node/N1 [service/N1]: System error -> - (the Cluster service ended unexpectedly and will be restarted) = 7031
00:30:00.000000 wait service/N1: (ServiceRestartDelay) = 1860000000
00:30:00.000000 state component/IIS on N1: Waiting -> Running (reconnected)
00:30:02.296813 state component/Service Channel on N1: Waiting -> Running (reconnected)
00:30:05.549108 state component/API Gateway on N1: Waiting -> Running (reconnected)
00:30:23.725210 state component/Identity Provider on N1: Waiting -> Running (reconnected)
00:31:00.000000 state service/N1: RestartWait -> Starting (start)
00:31:06.021553 state service/N1: Starting -> Joining (loaded)
00:31:06.021553 state node/N1: Down -> Joining (membership)
00:31:10.328071 state service/N1: Joining -> Running (joined)
00:31:10.328071 view view/1: N2 -> N1, N2 (join) = 3
00:31:10.328071 state route/N1 - Public | N2 - Public: Idle -> Up (open)
00:31:10.328071 state route/N1 - Heartbeat | N2 - Heartbeat: Idle -> Up (open)
00:31:10.328071 quorum view/1 [N1, N2]: none -> quorum (of 3, 2 needed) = 3
00:31:10.328071 event node/N1 [node/N1]: Operational info -> - (this node joined the cluster) = 1062
00:31:10.328071 state node/N1: Joining -> Up (membership)
00:31:10.328071 state interface/N1 - Public: Unavailable -> Up (interface)
00:31:10.328071 state interface/N1 - Heartbeat: Unavailable -> Up (interface)
00:31:10.328071 state interface/N1 - iSCSI: Unavailable -> Up (interface)
00:31:10.328071 state interface/N1 - iSCSI 2: Unavailable -> Up (interface)
