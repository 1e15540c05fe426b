# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/fault1 [computer/FILES1]: (Stop-Computer)
00:10:00.000000 state computer/FILES1: Running -> ShuttingDown (go-down)
00:10:00.000000 work resource/File Share Witness [node/N1]: working -> not working (path)
00:10:01.100000 action action/fault2 [node/N1]: (Restart-Computer)
00:10:01.100000 state service/N1: Running -> Stopping (stop)
00:10:01.100000 state node/N1: Up -> Paused (membership)
00:10:01.100000 state drain/N1: Not Initiated -> In Progress (drain)
00:10:01.100000 state resource/SQL Server Agent: Online -> OfflinePending (take-offline)
00:10:01.100000 work resource/SQL Server Agent [node/N1]: working -> not working (stopped)
00:10:01.100000 state group/SQL Server: Online -> Pending (resources)
00:10:02.342025 detect resource/File Share Witness [node/N1]: (LooksAlive) = 597342025
00:10:02.342025 state resource/File Share Witness: Online -> Failed (failure)
00:10:02.342025 event node/N1 [resource/File Share Witness]: System error -> - (a resource of a role failed) = 1069
00:10:02.342025 event node/N1 [resource/File Share Witness]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:10:02.342025 count resource/File Share Witness: 1 -> allowed (RestartThreshold) = 1
00:10:02.342025 wait resource/File Share Witness: (RestartDelay) = 602842025
00:10:02.342025 state group/Cluster Group: Online -> Failed (resources)
00:10:02.842025 state resource/File Share Witness: Failed -> OnlinePending (restart)
00:10:02.842025 state group/Cluster Group: Failed -> Pending (resources)
00:10:03.902921 state resource/File Share Witness: OnlinePending -> Failed (call-done)
00:10:03.902921 detect resource/File Share Witness [node/N1]: (call) = 603902921
00:10:03.902921 event node/N1 [resource/File Share Witness]: System critical -> - (the file share witness could not arbitrate) = 1564
00:10:03.902921 event node/N1 [resource/File Share Witness]: System error -> - (the file share witness could not come online) = 1563
00:10:03.902921 event node/N1 [resource/File Share Witness]: System error -> - (a resource of a role failed) = 1069
00:10:03.902921 event node/N1 [resource/File Share Witness]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:10:03.902921 count resource/File Share Witness: 1 -> refused (RestartThreshold) = 1
00:10:03.902921 state group/Cluster Group: Pending -> Failed (resources)
00:10:03.902921 count group/Cluster Group: 1 -> allowed (FailoverThreshold) = 1
00:10:03.902921 event node/N1 [group/Cluster Group]: Operational info -> - (failover of the role) = 1153
00:10:03.902921 owner group/Cluster Group: node/N1 -> node/N2 (Failover) = 1
00:10:03.902921 event node/N2 [group/Cluster Group]: Operational info -> - (the role moves) = 1641
00:10:03.902921 event node/N2 [group/Cluster Group]: Operational info -> - (bringing the role online) = 1200
00:10:03.902921 state resource/File Share Witness: Failed -> Offline (moved-away)
00:10:03.902921 state group/Cluster Group: Failed -> Offline (resources)
00:10:03.902921 state resource/File Share Witness: Offline -> OnlinePending (bring-online)
00:10:03.902921 state group/Cluster Group: Offline -> Pending (resources)
00:10:05.401854 state resource/File Share Witness: OnlinePending -> Failed (call-done)
00:10:05.401854 detect resource/File Share Witness [node/N2]: (call) = 605401854
00:10:05.401854 event node/N2 [resource/File Share Witness]: System critical -> - (the file share witness could not arbitrate) = 1564
00:10:05.401854 event node/N2 [resource/File Share Witness]: System error -> - (the file share witness could not come online) = 1563
00:10:05.401854 event node/N2 [resource/File Share Witness]: System error -> - (a resource of a role failed) = 1069
00:10:05.401854 event node/N2 [resource/File Share Witness]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:10:05.401854 count resource/File Share Witness: 1 -> allowed (RestartThreshold) = 1
00:10:05.401854 wait resource/File Share Witness: (RestartDelay) = 605901854
00:10:05.401854 state group/Cluster Group: Pending -> Failed (resources)
00:10:05.901854 state resource/File Share Witness: Failed -> OnlinePending (restart)
00:10:05.901854 state group/Cluster Group: Failed -> Pending (resources)
00:10:06.276519 state resource/SQL Server Agent: OfflinePending -> Offline (call-done)
00:10:06.276519 state group/SQL Server: Pending -> PartialOnline (resources)
00:10:06.276519 state resource/SQL Server: Online -> OfflinePending (take-offline)
00:10:06.276519 work resource/SQL Server [node/N1]: working -> not working (stopped)
00:10:06.276519 state group/SQL Server: PartialOnline -> Pending (resources)
00:10:06.276519 state database/Surveillance: ONLINE -> OFFLINE (instance-ended)
00:10:06.276519 state database/Surveillance_IDP: ONLINE -> OFFLINE (instance-ended)
00:10:06.276519 state database/SurveillanceLogServerV2: ONLINE -> OFFLINE (instance-ended)
00:10:06.276519 state component/Management Server on N1: Running -> Waiting (need-lost)
00:10:06.276519 work client/Log in: working -> not working (no Management Server that works answers at its address)
00:10:06.276519 work client/Configuration: working -> not working (no Management Server that works answers at its address)
00:10:06.276519 work client/API: working -> not working (no Management Server works)
00:10:06.276519 state component/Event Server on N1: Running -> Waiting (need-lost)
00:10:06.276519 work client/Events and alarms: working -> not working (the service does not work)
00:10:06.276519 state component/Log Server on N1: Running -> Waiting (need-lost)
00:10:06.276519 work client/Logging: working -> not working (the service does not work)
00:10:06.276519 state component/Identity Provider on N1: Running -> Waiting (need-lost)
00:10:06.276519 state component/Identity Provider on N2: Running -> Waiting (need-lost)
00:10:06.276519 state component/Data Collector on N1: Running -> Waiting (need-lost)
00:10:06.276519 work client/System monitor: working -> not working (the service does not work)
00:10:06.276519 state component/API Gateway on N1: Running -> Waiting (need-lost)
00:10:06.276519 state component/API Gateway on N2: Running -> Waiting (need-lost)
00:10:06.276519 state component/Recording Server REC1 on REC1: Running -> Waiting (need-lost)
00:10:06.276519 state component/Smart Client OPS1 on OPS1: Running -> Waiting (need-lost)
00:10:06.276519 state component/Management Client ADM1 on ADM1: Running -> Waiting (need-lost)
00:10:07.245903 state resource/File Share Witness: OnlinePending -> Failed (call-done)
00:10:07.245903 detect resource/File Share Witness [node/N2]: (call) = 607245903
00:10:07.245903 event node/N2 [resource/File Share Witness]: System critical -> - (the file share witness could not arbitrate) = 1564
00:10:07.245903 event node/N2 [resource/File Share Witness]: System error -> - (the file share witness could not come online) = 1563
00:10:07.245903 event node/N2 [resource/File Share Witness]: System error -> - (a resource of a role failed) = 1069
00:10:07.245903 event node/N2 [resource/File Share Witness]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:10:07.245903 count resource/File Share Witness: 1 -> refused (RestartThreshold) = 1
00:10:07.245903 state group/Cluster Group: Pending -> Failed (resources)
00:10:07.245903 count group/Cluster Group: 1 -> refused (FailoverThreshold) = 1
00:10:07.245903 event node/N2 [group/Cluster Group]: System error -> - (the role used up its failover threshold and is left failed) = 1254
00:10:07.245903 event node/N2 [group/Cluster Group]: System error -> - (the role could not be brought completely online or offline) = 1205
00:10:07.245903 wait resource/File Share Witness: (WitnessRestartInterval) = 1507245903
00:10:10.005844 state resource/SQL Server: OfflinePending -> Offline (call-done)
00:10:10.005844 state group/SQL Server: Pending -> PartialOnline (resources)
00:10:10.005844 state resource/SQL: Online -> OfflinePending (take-offline)
00:10:10.005844 work resource/SQL [node/N1]: working -> not working (stopped)
00:10:10.005844 state group/SQL Server: PartialOnline -> Pending (resources)
00:10:10.005844 state resource/Data Disk: Online -> OfflinePending (take-offline)
00:10:10.005844 work resource/Data Disk [node/N1]: working -> not working (stopped)
00:10:10.005844 state resource/Log Disk: Online -> OfflinePending (take-offline)
00:10:10.005844 work resource/Log Disk [node/N1]: working -> not working (stopped)
00:10:10.305844 state resource/SQL: OfflinePending -> Offline (call-done)
00:10:10.305844 state resource/SQL IP A: Online -> OfflinePending (take-offline)
00:10:10.305844 work resource/SQL IP A [node/N1]: working -> not working (stopped)
00:10:10.505844 state resource/SQL IP A: OfflinePending -> Offline (call-done)
00:10:11.446000 state resource/Log Disk: OfflinePending -> Offline (call-done)
00:10:11.446000 reserve disk/Log: node/N1 -> - (release)
00:10:11.583517 state resource/Data Disk: OfflinePending -> Offline (call-done)
00:10:11.583517 reserve disk/Data: node/N1 -> - (release)
00:10:11.583517 state group/SQL Server: Pending -> Offline (resources)
00:10:11.583517 owner group/SQL Server: node/N1 -> node/N2 (Shutdown) = 0
00:10:11.583517 event node/N2 [group/SQL Server]: Operational info -> - (the role moves) = 1641
00:10:11.583517 event node/N2 [group/SQL Server]: Operational info -> - (bringing the role online) = 1200
00:10:11.583517 event node/N2 [resource/SQL IP A]: System warning -> - (no interface of this node is on the address's network) = 1045
00:10:11.583517 state resource/SQL IP B: Offline -> OnlinePending (bring-online)
00:10:11.583517 state group/SQL Server: Offline -> Pending (resources)
00:10:11.583517 state resource/Data Disk: Offline -> OnlinePending (bring-online)
00:10:11.583517 reserve disk/Data: - -> node/N2 (reserve)
00:10:11.583517 state resource/Log Disk: Offline -> OnlinePending (bring-online)
00:10:11.583517 reserve disk/Log: - -> node/N2 (reserve)
00:10:11.583517 state resource/Milestone XProtect Event Server: Online -> OfflinePending (take-offline)
00:10:11.583517 work resource/Milestone XProtect Event Server [node/N1]: working -> not working (stopped)
00:10:11.583517 state group/Management Server: Online -> Pending (resources)
00:10:11.583517 state resource/Milestone XProtect Log Server: Online -> OfflinePending (take-offline)
00:10:11.583517 work resource/Milestone XProtect Log Server [node/N1]: working -> not working (stopped)
00:10:11.583517 state resource/Milestone XProtect Data Collector: Online -> OfflinePending (take-offline)
00:10:11.583517 work resource/Milestone XProtect Data Collector [node/N1]: working -> not working (stopped)
00:10:11.583517 state component/Event Server on N1: Waiting -> Stopped (stop)
00:10:11.583517 state component/Log Server on N1: Waiting -> Stopped (stop)
00:10:11.583517 state component/Data Collector on N1: Waiting -> Stopped (stop)
00:10:12.859813 state resource/SQL IP B: OnlinePending -> Online (call-done)
00:10:12.859813 work resource/SQL IP B [node/N2]: not working -> working (started)
00:10:12.859813 state resource/SQL: Offline -> OnlinePending (bring-online)
00:10:13.988585 state resource/Log Disk: OnlinePending -> Online (call-done)
00:10:13.988585 work resource/Log Disk [node/N2]: not working -> working (started)
00:10:14.484003 state resource/SQL: OnlinePending -> Online (call-done)
00:10:14.484003 work resource/SQL [node/N2]: not working -> working (started)
00:10:14.484003 wait resource/SQL: (HostRecordTTL) = 887856419
00:10:16.115591 state resource/Data Disk: OnlinePending -> Online (call-done)
00:10:16.115591 work resource/Data Disk [node/N2]: not working -> working (started)
00:10:16.115591 state group/SQL Server: Pending -> PartialOnline (resources)
00:10:16.115591 state resource/SQL Server: Offline -> OnlinePending (bring-online)
00:10:16.115591 state group/SQL Server: PartialOnline -> Pending (resources)
00:10:16.203482 state resource/Milestone XProtect Log Server: OfflinePending -> Offline (call-done)
00:10:16.230506 state resource/Milestone XProtect Event Server: OfflinePending -> Offline (call-done)
00:10:16.230506 state resource/Milestone XProtect Management Server: Online -> OfflinePending (take-offline)
00:10:16.230506 work resource/Milestone XProtect Management Server [node/N1]: working -> not working (stopped)
00:10:16.230506 state component/Management Server on N1: Waiting -> Stopped (stop)
00:10:18.108895 state resource/Milestone XProtect Data Collector: OfflinePending -> Offline (call-done)
00:10:18.918448 state computer/FILES1: ShuttingDown -> Off (went-down)
00:10:27.799161 state resource/Milestone XProtect Management Server: OfflinePending -> Offline (call-done)
00:10:27.799161 state group/Management Server: Pending -> PartialOnline (resources)
00:10:27.799161 state resource/VMS: Online -> OfflinePending (take-offline)
00:10:27.799161 work resource/VMS [node/N1]: working -> not working (stopped)
00:10:27.799161 state group/Management Server: PartialOnline -> Pending (resources)
00:10:28.099161 state resource/VMS: OfflinePending -> Offline (call-done)
00:10:28.099161 state group/Management Server: Pending -> PartialOnline (resources)
00:10:28.099161 state resource/VMS IP A: Online -> OfflinePending (take-offline)
00:10:28.099161 work resource/VMS IP A [node/N1]: working -> not working (stopped)
00:10:28.099161 state group/Management Server: PartialOnline -> Pending (resources)
00:10:28.299161 state resource/VMS IP A: OfflinePending -> Offline (call-done)
00:10:28.299161 state group/Management Server: Pending -> Offline (resources)
00:10:28.299161 owner group/Management Server: node/N1 -> node/N2 (Shutdown) = 0
00:10:28.299161 event node/N2 [group/Management Server]: Operational info -> - (the role moves) = 1641
00:10:28.299161 event node/N2 [group/Management Server]: Operational info -> - (bringing the role online) = 1200
00:10:28.299161 event node/N2 [resource/VMS IP A]: System warning -> - (no interface of this node is on the address's network) = 1045
00:10:28.299161 state drain/N1: In Progress -> Completed (drain)
00:10:28.299161 state resource/VMS IP B: Offline -> OnlinePending (bring-online)
00:10:28.299161 state group/Management Server: Offline -> Pending (resources)
00:10:28.299161 state service/N1: Stopping -> Stopped (left)
00:10:28.299161 event node/N1 [node/N1]: Operational info -> - (the Cluster service was stopped in order) = 1063
00:10:28.299161 state route/N1 - Public A | N2 - Public B: Up -> Idle (close)
00:10:28.299161 state route/N1 - Heartbeat | N2 - Heartbeat: Up -> Idle (close)
00:10:28.299161 view view/2: N1, N2 -> N2 (leave) = 2
00:10:28.299161 quorum view/2 [N2]: quorum -> lost (of 3, 2 needed) = 1
00:10:28.299161 event node/N2 [cluster/CLUSTER]: System critical -> - (quorum was lost: the Cluster service shuts down) = 1177
00:10:28.299161 event node/N2 [service/N2]: System error -> - (the Cluster service ended with a service-specific error) = 7024
00:10:28.299161 work resource/SQL IP B [node/N2]: working -> not working (terminated)
00:10:28.299161 work resource/SQL [node/N2]: working -> not working (terminated)
00:10:28.299161 work resource/Data Disk [node/N2]: working -> not working (terminated)
00:10:28.299161 work resource/Log Disk [node/N2]: working -> not working (terminated)
00:10:28.299161 state drain/N1: Completed -> Not Initiated (drain)
00:10:28.299161 state node/N1: Paused -> Down (membership)
00:10:28.299161 state node/N2: Up -> Down (membership)
00:10:28.299161 state cluster/CLUSTER: Up -> Down (quorum)
00:10:28.299161 state interface/N1 - Public A: Up -> Unavailable (interface)
00:10:28.299161 state network/Public A: Up -> Unavailable (network)
00:10:28.299161 state interface/N2 - Public B: Up -> Unavailable (interface)
00:10:28.299161 state network/Public B: Up -> Unavailable (network)
00:10:28.299161 state interface/N1 - Heartbeat: Up -> Unavailable (interface)
00:10:28.299161 state interface/N2 - Heartbeat: Up -> Unavailable (interface)
00:10:28.299161 state network/Heartbeat: Up -> Unavailable (network)
00:10:28.299161 state service/N2: Running -> RestartWait (terminate)
00:10:28.299161 event node/N2 [service/N2]: System error -> - (the Cluster service ended unexpectedly and will be restarted) = 7031
00:10:28.299161 wait service/N2: (ServiceRestartDelay) = 688299161
00:10:28.299161 state resource/SQL IP B: Online -> Offline (owner-lost)
00:10:28.299161 state resource/SQL: Online -> Offline (owner-lost)
00:10:28.299161 state resource/Data Disk: Online -> Offline (owner-lost)
00:10:28.299161 state resource/Log Disk: Online -> Offline (owner-lost)
00:10:28.299161 state resource/SQL Server: OnlinePending -> Offline (owner-lost)
00:10:28.299161 state group/SQL Server: Pending -> Offline (resources)
00:10:28.299161 owner group/SQL Server: node/N2 -> - (NodeDown) = 0
00:10:28.299161 state resource/VMS IP B: OnlinePending -> Offline (owner-lost)
00:10:28.299161 state group/Management Server: Pending -> Offline (resources)
00:10:28.299161 owner group/Management Server: node/N2 -> - (NodeDown) = 0
00:10:28.299161 state resource/File Share Witness: Failed -> Offline (owner-lost)
00:10:28.299161 state group/Cluster Group: Failed -> Offline (resources)
00:10:28.299161 owner group/Cluster Group: node/N2 -> - (NodeDown) = 1
00:10:28.299161 state host/N1: Running -> ShuttingDown (go-down)
00:10:28.299161 state component/IIS on N1: Running -> Stopped (stop)
00:10:28.299161 state component/Identity Provider on N1: Waiting -> Stopped (stop)
00:10:28.299161 state component/API Gateway on N1: Waiting -> Stopped (stop)
00:10:28.299161 state component/Service Channel on N1: Running -> Stopped (stop)
00:10:48.791932 state host/N1: ShuttingDown -> Booting (went-down)
00:11:28.299161 state service/N2: RestartWait -> Starting (start)
00:11:32.752744 state service/N2: Starting -> Forming (loaded)
00:11:32.752744 event node/N2 [resource/File Share Witness]: System error -> - (the witness cannot be reached: no cluster was formed) = 1573
00:12:15.859676 state host/N1: Booting -> Running (booted)
00:12:15.859676 state service/N1: Stopped -> Starting (start)
00:12:15.859676 state component/IIS on N1: Stopped -> Starting (start)
00:12:21.484875 state component/IIS on N1: Starting -> Running (started)
00:12:21.484875 state component/Identity Provider on N1: Stopped -> Starting (start)
00:12:21.484875 state component/API Gateway on N1: Stopped -> Starting (start)
00:12:21.484875 state component/Service Channel on N1: Stopped -> Starting (start)
00:12:21.881229 state service/N1: Starting -> Forming (loaded)
00:12:21.881229 view view/1: - -> N1, N2 (form) = 3
00:12:21.881229 quorum view/1 [N1, N2]: none -> quorum (of 3, 2 needed) = 2
00:12:21.881229 state route/N1 - Public A | N2 - Public B: Idle -> Up (open)
00:12:21.881229 state route/N1 - Heartbeat | N2 - Heartbeat: Idle -> Up (open)
00:12:21.881229 state node/N1: Down -> Up (membership)
00:12:21.881229 state node/N2: Down -> Up (membership)
00:12:21.881229 state cluster/CLUSTER: Down -> Up (quorum)
00:12:21.881229 state interface/N1 - Public A: Unavailable -> Up (interface)
00:12:21.881229 state network/Public A: Unavailable -> Up (network)
00:12:21.881229 state interface/N2 - Public B: Unavailable -> Up (interface)
00:12:21.881229 state network/Public B: Unavailable -> Up (network)
00:12:21.881229 state interface/N1 - Heartbeat: Unavailable -> Up (interface)
00:12:21.881229 state interface/N2 - Heartbeat: Unavailable -> Up (interface)
00:12:21.881229 state network/Heartbeat: Unavailable -> Up (network)
00:12:21.881229 state service/N1: Forming -> Running (formed)
00:12:21.881229 state service/N2: Forming -> Running (formed)
00:12:21.881229 owner group/SQL Server: - -> node/N2 (Form) = 0
00:12:21.881229 event node/N2 [group/SQL Server]: Operational info -> - (bringing the role online) = 1200
00:12:21.881229 event node/N2 [resource/SQL IP A]: System warning -> - (no interface of this node is on the address's network) = 1045
00:12:21.881229 owner group/Cluster Group: - -> node/N1 (Form) = 1
00:12:21.881229 event node/N1 [group/Cluster Group]: Operational info -> - (bringing the role online) = 1200
00:12:21.881229 state resource/SQL IP B: Offline -> OnlinePending (bring-online)
00:12:21.881229 state group/SQL Server: Offline -> Pending (resources)
00:12:21.881229 state resource/Data Disk: Offline -> OnlinePending (bring-online)
00:12:21.881229 state resource/Log Disk: Offline -> OnlinePending (bring-online)
00:12:21.881229 state resource/File Share Witness: Offline -> OnlinePending (bring-online)
00:12:21.881229 state group/Cluster Group: Offline -> Pending (resources)
00:12:22.984285 state resource/File Share Witness: OnlinePending -> Failed (call-done)
00:12:22.984285 detect resource/File Share Witness [node/N1]: (call) = 742984285
00:12:22.984285 event node/N1 [resource/File Share Witness]: System critical -> - (the file share witness could not arbitrate) = 1564
00:12:22.984285 event node/N1 [resource/File Share Witness]: System error -> - (the file share witness could not come online) = 1563
00:12:22.984285 event node/N1 [resource/File Share Witness]: System error -> - (a resource of a role failed) = 1069
00:12:22.984285 event node/N1 [resource/File Share Witness]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:12:22.984285 count resource/File Share Witness: 1 -> allowed (RestartThreshold) = 1
00:12:22.984285 wait resource/File Share Witness: (RestartDelay) = 743484285
00:12:22.984285 state group/Cluster Group: Pending -> Failed (resources)
00:12:23.067463 state resource/SQL IP B: OnlinePending -> Online (call-done)
00:12:23.067463 work resource/SQL IP B [node/N2]: not working -> working (started)
00:12:23.067463 state resource/SQL: Offline -> OnlinePending (bring-online)
00:12:23.484285 state resource/File Share Witness: Failed -> OnlinePending (restart)
00:12:23.484285 state group/Cluster Group: Failed -> Pending (resources)
00:12:24.165728 state resource/Data Disk: OnlinePending -> Online (call-done)
00:12:24.165728 work resource/Data Disk [node/N2]: not working -> working (started)
00:12:24.209152 state component/Service Channel on N1: Starting -> Running (started)
00:12:24.224932 state resource/File Share Witness: OnlinePending -> Failed (call-done)
00:12:24.224932 detect resource/File Share Witness [node/N1]: (call) = 744224932
00:12:24.224932 event node/N1 [resource/File Share Witness]: System critical -> - (the file share witness could not arbitrate) = 1564
00:12:24.224932 event node/N1 [resource/File Share Witness]: System error -> - (the file share witness could not come online) = 1563
00:12:24.224932 event node/N1 [resource/File Share Witness]: System error -> - (a resource of a role failed) = 1069
00:12:24.224932 event node/N1 [resource/File Share Witness]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:12:24.224932 count resource/File Share Witness: 1 -> refused (RestartThreshold) = 1
00:12:24.224932 state group/Cluster Group: Pending -> Failed (resources)
00:12:24.224932 count group/Cluster Group: 1 -> refused (FailoverThreshold) = 1
00:12:24.224932 event node/N1 [group/Cluster Group]: System error -> - (the role used up its failover threshold and is left failed) = 1254
00:12:24.224932 event node/N1 [group/Cluster Group]: System error -> - (the role could not be brought completely online or offline) = 1205
00:12:24.224932 wait resource/File Share Witness: (WitnessRestartInterval) = 1644224932
00:12:24.558094 state resource/Log Disk: OnlinePending -> Online (call-done)
00:12:24.558094 work resource/Log Disk [node/N2]: not working -> working (started)
00:12:26.459783 state resource/SQL: OnlinePending -> Online (call-done)
00:12:26.459783 work resource/SQL [node/N2]: not working -> working (started)
00:12:26.459783 state group/SQL Server: Pending -> PartialOnline (resources)
00:12:26.459783 state resource/SQL Server: Offline -> OnlinePending (bring-online)
00:12:26.459783 state group/SQL Server: PartialOnline -> Pending (resources)
00:12:29.567432 state component/API Gateway on N1: Starting -> Waiting (started)
00:12:32.306819 state component/Identity Provider on N1: Starting -> Waiting (started)
00:12:37.912202 state resource/SQL Server: OnlinePending -> Online (call-done)
00:12:37.912202 work resource/SQL Server [node/N2]: not working -> working (started)
00:12:37.912202 state group/SQL Server: Pending -> PartialOnline (resources)
00:12:37.912202 state resource/SQL Server Agent: Offline -> OnlinePending (bring-online)
00:12:37.912202 state group/SQL Server: PartialOnline -> Pending (resources)
00:12:37.912202 state database/Surveillance: OFFLINE -> RECOVERING (instance-started)
00:12:37.912202 wait database/Surveillance: (analysis) = 758999410
00:12:37.912202 state database/Surveillance_IDP: OFFLINE -> RECOVERING (instance-started)
00:12:37.912202 wait database/Surveillance_IDP: (analysis) = 760225590
00:12:37.912202 state database/SurveillanceLogServerV2: OFFLINE -> RECOVERING (instance-started)
00:12:37.912202 wait database/SurveillanceLogServerV2: (analysis) = 759195961
00:12:38.999410 state database/Surveillance: RECOVERING -> ONLINE (analysed)
00:12:39.195961 state database/SurveillanceLogServerV2: RECOVERING -> ONLINE (analysed)
00:12:40.225590 state database/Surveillance_IDP: RECOVERING -> ONLINE (analysed)
00:12:41.201748 state resource/SQL Server Agent: OnlinePending -> Online (call-done)
00:12:41.201748 work resource/SQL Server Agent [node/N2]: not working -> working (started)
00:12:41.201748 state group/SQL Server: Pending -> Online (resources)
00:12:41.201748 event node/N2 [group/SQL Server]: Operational info -> - (the role is online) = 1201
00:12:41.201748 owner group/Management Server: - -> node/N1 (Form) = 0
00:12:41.201748 event node/N1 [group/Management Server]: Operational info -> - (bringing the role online) = 1200
00:12:41.201748 event node/N1 [resource/VMS IP B]: System warning -> - (no interface of this node is on the address's network) = 1045
00:12:41.201748 state resource/VMS IP A: Offline -> OnlinePending (bring-online)
00:12:41.201748 state group/Management Server: Offline -> Pending (resources)
00:12:42.502007 state resource/VMS IP A: OnlinePending -> Online (call-done)
00:12:42.502007 work resource/VMS IP A [node/N1]: not working -> working (started)
00:12:42.502007 state group/Management Server: Pending -> PartialOnline (resources)
00:12:42.502007 state resource/VMS: Offline -> OnlinePending (bring-online)
00:12:42.502007 state group/Management Server: PartialOnline -> Pending (resources)
00:12:46.763818 state resource/VMS: OnlinePending -> Online (call-done)
00:12:46.763818 work resource/VMS [node/N1]: not working -> working (started)
00:12:46.763818 state group/Management Server: Pending -> PartialOnline (resources)
00:12:46.763818 state resource/Milestone XProtect Management Server: Offline -> OnlinePending (bring-online)
00:12:46.763818 state group/Management Server: PartialOnline -> Pending (resources)
00:12:46.763818 state resource/Milestone XProtect Log Server: Offline -> OnlinePending (bring-online)
00:12:46.763818 state resource/Milestone XProtect Data Collector: Offline -> OnlinePending (bring-online)
00:12:58.253512 state resource/Milestone XProtect Management Server: OnlinePending -> Online (call-done)
00:12:58.253512 work resource/Milestone XProtect Management Server [node/N1]: not working -> working (started)
00:12:58.253512 state resource/Milestone XProtect Event Server: Offline -> OnlinePending (bring-online)
00:12:58.253512 state component/Management Server on N1: Stopped -> Starting (start)
00:13:05.895287 state component/Identity Provider on N2: Waiting -> Running (reconnected)
00:13:06.217169 state resource/Milestone XProtect Event Server: OnlinePending -> Online (call-done)
00:13:06.217169 work resource/Milestone XProtect Event Server [node/N1]: not working -> working (started)
00:13:06.217169 state component/Event Server on N1: Stopped -> Starting (start)
00:13:08.700549 state resource/Milestone XProtect Data Collector: OnlinePending -> Online (call-done)
00:13:08.700549 work resource/Milestone XProtect Data Collector [node/N1]: not working -> working (started)
00:13:08.700549 state component/Data Collector on N1: Stopped -> Starting (start)
00:13:10.397432 state resource/Milestone XProtect Log Server: OnlinePending -> Online (call-done)
00:13:10.397432 work resource/Milestone XProtect Log Server [node/N1]: not working -> working (started)
00:13:10.397432 state group/Management Server: Pending -> Online (resources)
00:13:10.397432 event node/N1 [group/Management Server]: Operational info -> - (the role is online) = 1201
00:13:10.397432 state component/Log Server on N1: Stopped -> Starting (start)
00:13:16.599876 state component/Data Collector on N1: Starting -> Waiting (started)
00:13:20.013614 state component/Log Server on N1: Starting -> Waiting (started)
00:13:37.517326 state component/Event Server on N1: Starting -> Waiting (started)
00:14:11.351985 state component/Management Server on N1: Starting -> Waiting (started)
00:15:11.581629 state component/Identity Provider on N1: Waiting -> Running (reconnected)
00:15:15.730915 state component/Log Server on N1: Waiting -> Running (reconnected)
00:15:15.730915 work client/Logging [node/N1]: not working -> working (all is there)
00:15:21.804439 state component/Management Server on N1: Waiting -> Running (reconnected)
00:15:21.804439 work client/Log in [node/N1]: not working -> working (all is there)
00:15:21.804439 work client/Configuration [node/N1]: not working -> working (all is there)
00:15:21.804439 work client/API [node/N1]: not working -> not working (the service does not work)
00:15:26.962677 state component/Smart Client OPS1 on OPS1: Waiting -> Running (reconnected)
00:15:27.353547 state component/API Gateway on N1: Waiting -> Running (reconnected)
00:15:27.353547 work client/API [node/N1]: not working -> working (all is there)
00:15:29.894912 state component/Data Collector on N1: Waiting -> Running (reconnected)
00:15:29.894912 work client/System monitor [node/N1]: not working -> working (all is there)
00:15:33.414960 state component/API Gateway on N2: Waiting -> Running (reconnected)
00:15:36.264834 state component/Event Server on N1: Waiting -> Running (reconnected)
00:15:36.264834 work client/Events and alarms [node/N1]: not working -> working (all is there)
00:15:40.890774 state component/Management Client ADM1 on ADM1: Waiting -> Running (reconnected)
00:15:42.320674 state component/Recording Server REC1 on REC1: Waiting -> Running (reconnected)
00:27:24.224932 state resource/File Share Witness: Failed -> OnlinePending (retry)
00:27:24.224932 state group/Cluster Group: Failed -> Pending (resources)
00:27:25.145684 state resource/File Share Witness: OnlinePending -> Failed (call-done)
00:27:25.145684 detect resource/File Share Witness [node/N1]: (call) = 1645145684
00:27:25.145684 event node/N1 [resource/File Share Witness]: System critical -> - (the file share witness could not arbitrate) = 1564
00:27:25.145684 event node/N1 [resource/File Share Witness]: System error -> - (the file share witness could not come online) = 1563
00:27:25.145684 event node/N1 [resource/File Share Witness]: System error -> - (a resource of a role failed) = 1069
00:27:25.145684 event node/N1 [resource/File Share Witness]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:27:25.145684 count resource/File Share Witness: 1 -> allowed (RestartThreshold) = 1
00:27:25.145684 wait resource/File Share Witness: (RestartDelay) = 1645645684
00:27:25.145684 state group/Cluster Group: Pending -> Failed (resources)
00:27:25.645684 state resource/File Share Witness: Failed -> OnlinePending (restart)
00:27:25.645684 state group/Cluster Group: Failed -> Pending (resources)
00:27:26.638022 state resource/File Share Witness: OnlinePending -> Failed (call-done)
00:27:26.638022 detect resource/File Share Witness [node/N1]: (call) = 1646638022
00:27:26.638022 event node/N1 [resource/File Share Witness]: System critical -> - (the file share witness could not arbitrate) = 1564
00:27:26.638022 event node/N1 [resource/File Share Witness]: System error -> - (the file share witness could not come online) = 1563
00:27:26.638022 event node/N1 [resource/File Share Witness]: System error -> - (a resource of a role failed) = 1069
00:27:26.638022 event node/N1 [resource/File Share Witness]: System warning -> - (a problem with the witness; it is tried on another node) = 1558
00:27:26.638022 count resource/File Share Witness: 1 -> refused (RestartThreshold) = 1
00:27:26.638022 state group/Cluster Group: Pending -> Failed (resources)
00:27:26.638022 count group/Cluster Group: 1 -> refused (FailoverThreshold) = 1
00:27:26.638022 event node/N1 [group/Cluster Group]: System error -> - (the role used up its failover threshold and is left failed) = 1254
00:27:26.638022 event node/N1 [group/Cluster Group]: System error -> - (the role could not be brought completely online or offline) = 1205
00:27:26.638022 wait resource/File Share Witness: (WitnessRestartInterval) = 2546638022
