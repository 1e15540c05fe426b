# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/fault1 [resource/SQL Server]: (HangService)
00:10:00.000000 fault resource/SQL Server: (HangService)
00:10:00.000000 work resource/SQL Server [node/Cluster1]: working -> not working (hung)
00:10:00.000000 work resource/SQL Server Agent [node/Cluster1]: working -> not working (provider)
00:10:00.000000 state component/Management Server on Cluster1: Running -> Waiting (need-lost)
00:10:00.000000 work client/Log in: working -> not working (no Management Server that works answers at its address)
00:10:00.000000 work client/Log in by external provider: working -> not working (no Management Server that works answers at its address)
00:10:00.000000 work client/Configuration: working -> not working (no Management Server that works answers at its address)
00:10:00.000000 work client/Reports: working -> not working (no Management Server works)
00:10:00.000000 work client/API: working -> not working (no Management Server works)
00:10:00.000000 state component/Event Server on Cluster1: Running -> Waiting (need-lost)
00:10:00.000000 work client/Events and alarms: working -> not working (the service does not work)
00:10:00.000000 state component/Log Server on Cluster1: Running -> Waiting (need-lost)
00:10:00.000000 work client/Logging: working -> not working (the service does not work)
00:10:00.000000 state component/Identity Provider on Cluster1: Running -> Waiting (need-lost)
00:10:00.000000 state component/Identity Provider on Cluster2: Running -> Waiting (need-lost)
00:10:00.000000 state component/Report Server on Cluster1: Running -> Waiting (need-lost)
00:10:00.000000 state component/Report Server on Cluster2: Running -> Waiting (need-lost)
00:10:00.000000 state component/Data Collector on Cluster1: Running -> Waiting (need-lost)
00:10:00.000000 work client/System monitor: working -> not working (the service does not work)
00:10:00.000000 state component/API Gateway on Cluster1: Running -> Waiting (need-lost)
00:10:00.000000 state component/API Gateway on Cluster2: Running -> Waiting (need-lost)
00:10:00.000000 state component/Recording Server REC1 on REC1: Running -> Waiting (need-lost)
00:10:00.000000 state component/Recording Server REC2 on REC2: Running -> Waiting (need-lost)
00:10:00.000000 state component/Failover Recording Server FOREC1 on FOREC1: Running -> Waiting (need-lost)
00:10:00.000000 state component/Mobile Server MOB1 on MOB1: Running -> Waiting (need-lost)
00:10:00.000000 work client/Mobile and web: working -> not working (the service does not work)
00:10:00.000000 state component/Smart Client OPS1 on OPS1: Running -> Waiting (need-lost)
00:10:00.000000 state component/Management Client ADM1 on ADM1: Running -> Waiting (need-lost)
00:10:23.052049 detect resource/SQL Server [node/Cluster1]: (sp_server_diagnostics) = 593052049
00:10:23.052049 state resource/SQL Server: Online -> Failed (failure)
00:10:23.052049 event node/Cluster1 [resource/SQL Server]: System error -> - (a resource of a role failed) = 1069
00:10:23.052049 count resource/SQL Server: 1 -> allowed (RestartThreshold) = 1
00:10:23.052049 wait resource/SQL Server: (RestartDelay) = 623552049
00:10:23.052049 state group/SQL Server (SQLCLUSTER): Online -> Failed (resources)
00:10:23.052049 state resource/SQL Server Agent: Online -> Offline (provider-lost)
00:10:23.052049 state database/Surveillance: ONLINE -> OFFLINE (instance-ended)
00:10:23.052049 state database/Surveillance_IDP: ONLINE -> OFFLINE (instance-ended)
00:10:23.052049 state database/SurveillanceLogServerV2: ONLINE -> OFFLINE (instance-ended)
00:10:23.552049 state resource/SQL Server: Failed -> OnlinePending (restart)
00:10:23.552049 state group/SQL Server (SQLCLUSTER): Failed -> Pending (resources)
00:10:43.520720 state resource/SQL Server: OnlinePending -> Online (call-done)
00:10:43.520720 work resource/SQL Server [node/Cluster1]: not working -> working (started)
00:10:43.520720 state group/SQL Server (SQLCLUSTER): Pending -> PartialOnline (resources)
00:10:43.520720 state resource/SQL Server Agent: Offline -> OnlinePending (bring-online)
00:10:43.520720 state group/SQL Server (SQLCLUSTER): PartialOnline -> Pending (resources)
00:10:43.520720 state database/Surveillance: OFFLINE -> RECOVERING (instance-started)
00:10:43.520720 wait database/Surveillance: (analysis) = 644607928
00:10:43.520720 state database/Surveillance_IDP: OFFLINE -> RECOVERING (instance-started)
00:10:43.520720 wait database/Surveillance_IDP: (analysis) = 645834108
00:10:43.520720 state database/SurveillanceLogServerV2: OFFLINE -> RECOVERING (instance-started)
00:10:43.520720 wait database/SurveillanceLogServerV2: (analysis) = 644804479
00:10:44.607928 wait database/Surveillance: 1057 -> - (redo) = 644629068
00:10:44.629068 state database/Surveillance: RECOVERING -> ONLINE (redone)
00:10:44.629068 wait database/Surveillance: (undo) = 650705679
00:10:44.804479 wait database/SurveillanceLogServerV2: 11205 -> - (redo) = 645028579
00:10:45.028579 state database/SurveillanceLogServerV2: RECOVERING -> ONLINE (redone)
00:10:45.028579 wait database/SurveillanceLogServerV2: (undo) = 652236100
00:10:45.834108 wait database/Surveillance_IDP: 18875 -> - (redo) = 646211608
00:10:46.211608 state database/Surveillance_IDP: RECOVERING -> ONLINE (redone)
00:10:46.211608 wait database/Surveillance_IDP: (undo) = 653719811
00:10:46.810266 state resource/SQL Server Agent: OnlinePending -> Online (call-done)
00:10:46.810266 work resource/SQL Server Agent [node/Cluster1]: not working -> working (started)
00:10:46.810266 state group/SQL Server (SQLCLUSTER): Pending -> Online (resources)
00:11:02.409447 state component/Identity Provider on Cluster2: Waiting -> Running (reconnected)
00:11:07.258366 state component/Management Server on Cluster1: Waiting -> Running (reconnected)
00:11:07.258366 work client/Log in [node/Cluster1]: not working -> not working (the Identity Provider does not work)
00:11:07.258366 work client/Log in by external provider [node/Cluster1]: not working -> not working (the Identity Provider does not work)
00:11:07.258366 work client/Configuration [node/Cluster1]: not working -> not working (the Identity Provider does not work)
00:11:07.258366 work client/Reports [node/Cluster1]: not working -> not working (the service does not work)
00:11:07.258366 work client/API [node/Cluster1]: not working -> not working (the service does not work)
00:11:08.747667 state component/Identity Provider on Cluster1: Waiting -> Running (reconnected)
00:11:08.747667 work client/Log in [node/Cluster1]: not working -> working (all is there)
00:11:08.747667 work client/Log in by external provider [node/Cluster1]: not working -> working (all is there)
00:11:08.747667 work client/Configuration [node/Cluster1]: not working -> working (all is there)
00:11:12.416604 state component/Smart Client OPS1 on OPS1: Waiting -> Running (reconnected)
00:11:13.462435 state component/Data Collector on Cluster1: Waiting -> Running (reconnected)
00:11:13.462435 work client/System monitor [node/Cluster1]: not working -> working (all is there)
00:11:14.021055 state component/Report Server on Cluster1: Waiting -> Running (reconnected)
00:11:14.021055 work client/Reports [node/Cluster1]: not working -> working (all is there)
00:11:16.193782 state component/API Gateway on Cluster2: Waiting -> Running (reconnected)
00:11:20.123345 state component/API Gateway on Cluster1: Waiting -> Running (reconnected)
00:11:20.123345 work client/API [node/Cluster1]: not working -> working (all is there)
00:11:22.611118 state component/Log Server on Cluster1: Waiting -> Running (reconnected)
00:11:22.611118 work client/Logging [node/Cluster1]: not working -> working (all is there)
00:11:26.344701 state component/Management Client ADM1 on ADM1: Waiting -> Running (reconnected)
00:11:27.774601 state component/Recording Server REC1 on REC1: Waiting -> Running (reconnected)
00:11:31.914654 state component/Failover Recording Server FOREC1 on FOREC1: Waiting -> Running (reconnected)
00:11:35.445186 state component/Report Server on Cluster2: Waiting -> Running (reconnected)
00:11:40.804805 state component/Recording Server REC2 on REC2: Waiting -> Running (reconnected)
00:11:43.853677 state component/Event Server on Cluster1: Waiting -> Running (reconnected)
00:11:43.853677 work client/Events and alarms [node/Cluster1]: not working -> working (all is there)
00:11:51.959199 state component/Mobile Server MOB1 on MOB1: Waiting -> Running (reconnected)
00:11:51.959199 work client/Mobile and web [computer/MOB1]: not working -> working (all is there)
00:20:00.000000 action action/fault2 [resource/Milestone XProtect Log Server]: (HangMonitor)
00:20:00.000000 fault resource/Milestone XProtect Log Server: (HangMonitor)
00:25:01.431613 detect resource/Milestone XProtect Log Server [node/Cluster1]: (deadlock) = 1201431613
00:25:01.431613 event node/Cluster1 [resource/Milestone XProtect Log Server]: System error -> - (the resource exceeded its time-out; its RHS process is ended) = 1230
00:25:01.431613 event node/Cluster1 [resource/Milestone XProtect Log Server]: System critical -> - (an RHS process ended and will be restarted) = 1146
00:25:01.431613 state resource/SQL IP Address 1: Online -> Failed (monitor-died)
00:25:01.431613 event node/Cluster1 [resource/SQL IP Address 1]: System error -> - (a resource of a role failed) = 1069
00:25:01.431613 work resource/SQL IP Address 1 [node/Cluster1]: working -> not working (terminated)
00:25:01.431613 count resource/SQL IP Address 1: 1 -> allowed (RestartThreshold) = 1
00:25:01.431613 wait resource/SQL IP Address 1: (RestartDelay) = 1501931613
00:25:01.431613 state group/SQL Server (SQLCLUSTER): Online -> Failed (resources)
00:25:01.431613 state resource/SQL Network Name (SQL2016Cluster): Online -> Failed (monitor-died)
00:25:01.431613 event node/Cluster1 [resource/SQL Network Name (SQL2016Cluster)]: System error -> - (a resource of a role failed) = 1069
00:25:01.431613 work resource/SQL Network Name (SQL2016Cluster) [node/Cluster1]: working -> not working (terminated)
00:25:01.431613 count resource/SQL Network Name (SQL2016Cluster): 1 -> allowed (RestartThreshold) = 1
00:25:01.431613 wait resource/SQL Network Name (SQL2016Cluster): (RestartDelay) = 1501931613
00:25:01.431613 state resource/SQL Server: Online -> Failed (monitor-died)
00:25:01.431613 event node/Cluster1 [resource/SQL Server]: System error -> - (a resource of a role failed) = 1069
00:25:01.431613 work resource/SQL Server [node/Cluster1]: working -> not working (terminated)
00:25:01.431613 count resource/SQL Server: 1 -> refused (RestartThreshold) = 1
00:25:01.431613 state resource/SQL Server Agent: Online -> Failed (monitor-died)
00:25:01.431613 event node/Cluster1 [resource/SQL Server Agent]: System error -> - (a resource of a role failed) = 1069
00:25:01.431613 work resource/SQL Server Agent [node/Cluster1]: working -> not working (terminated)
00:25:01.431613 count resource/SQL Server Agent: 1 -> allowed (RestartThreshold) = 1
00:25:01.431613 wait resource/SQL Server Agent: (RestartDelay) = 1501931613
00:25:01.431613 state resource/Milestone IP Address: Online -> Failed (monitor-died)
00:25:01.431613 event node/Cluster1 [resource/Milestone IP Address]: System error -> - (a resource of a role failed) = 1069
00:25:01.431613 work resource/Milestone IP Address [node/Cluster1]: working -> not working (terminated)
00:25:01.431613 count resource/Milestone IP Address: 1 -> allowed (RestartThreshold) = 1
00:25:01.431613 wait resource/Milestone IP Address: (RestartDelay) = 1501931613
00:25:01.431613 state group/Milestone XProtect Management Server: Online -> Failed (resources)
00:25:01.431613 work client/Log in: working -> not working (no Management Server that works answers at its address)
00:25:01.431613 work client/Log in by external provider: working -> not working (no Management Server that works answers at its address)
00:25:01.431613 work client/Events and alarms [node/Cluster1]: working -> not working (its registered address does not lead to it)
00:25:01.431613 work client/Configuration: working -> not working (no Management Server that works answers at its address)
00:25:01.431613 work client/Logging [node/Cluster1]: working -> not working (its registered address does not lead to it)
00:25:01.431613 work client/Reports [node/Cluster1]: working -> not working (its registered address does not lead to it)
00:25:01.431613 work client/API [node/Cluster1]: working -> not working (its registered address does not lead to it)
00:25:01.431613 state resource/MILESTONE: Online -> Failed (monitor-died)
00:25:01.431613 event node/Cluster1 [resource/MILESTONE]: System error -> - (a resource of a role failed) = 1069
00:25:01.431613 work resource/MILESTONE [node/Cluster1]: working -> not working (terminated)
00:25:01.431613 count resource/MILESTONE: 1 -> allowed (RestartThreshold) = 1
00:25:01.431613 wait resource/MILESTONE: (RestartDelay) = 1501931613
00:25:01.431613 state resource/Milestone XProtect Management Server: Online -> Failed (monitor-died)
00:25:01.431613 event node/Cluster1 [resource/Milestone XProtect Management Server]: System error -> - (a resource of a role failed) = 1069
00:25:01.431613 work resource/Milestone XProtect Management Server [node/Cluster1]: working -> not working (terminated)
00:25:01.431613 count resource/Milestone XProtect Management Server: 1 -> allowed (RestartThreshold) = 1
00:25:01.431613 wait resource/Milestone XProtect Management Server: (RestartDelay) = 1501931613
00:25:01.431613 state resource/Milestone XProtect Event Server: Online -> Failed (monitor-died)
00:25:01.431613 event node/Cluster1 [resource/Milestone XProtect Event Server]: System error -> - (a resource of a role failed) = 1069
00:25:01.431613 work resource/Milestone XProtect Event Server [node/Cluster1]: working -> not working (terminated)
00:25:01.431613 count resource/Milestone XProtect Event Server: 1 -> allowed (RestartThreshold) = 1
00:25:01.431613 wait resource/Milestone XProtect Event Server: (RestartDelay) = 1501931613
00:25:01.431613 state resource/Milestone XProtect Log Server: Online -> Failed (monitor-died)
00:25:01.431613 event node/Cluster1 [resource/Milestone XProtect Log Server]: System error -> - (a resource of a role failed) = 1069
00:25:01.431613 work resource/Milestone XProtect Log Server [node/Cluster1]: working -> not working (terminated)
00:25:01.431613 count resource/Milestone XProtect Log Server: 1 -> allowed (RestartThreshold) = 1
00:25:01.431613 wait resource/Milestone XProtect Log Server: (RestartDelay) = 1501931613
00:25:01.431613 state resource/Milestone XProtect Data Collector Server: Online -> Failed (monitor-died)
00:25:01.431613 event node/Cluster1 [resource/Milestone XProtect Data Collector Server]: System error -> - (a resource of a role failed) = 1069
00:25:01.431613 work resource/Milestone XProtect Data Collector Server [node/Cluster1]: working -> not working (terminated)
00:25:01.431613 count resource/Milestone XProtect Data Collector Server: 1 -> allowed (RestartThreshold) = 1
00:25:01.431613 wait resource/Milestone XProtect Data Collector Server: (RestartDelay) = 1501931613
00:25:01.431613 state component/Management Server on Cluster1: Running -> Waiting (need-lost)
00:25:01.431613 work client/Reports: not working -> not working (no Management Server works)
00:25:01.431613 work client/API: not working -> not working (no Management Server works)
00:25:01.431613 state component/Event Server on Cluster1: Running -> Waiting (need-lost)
00:25:01.431613 work client/Events and alarms: not working -> not working (the service does not work)
00:25:01.431613 state component/Log Server on Cluster1: Running -> Waiting (need-lost)
00:25:01.431613 work client/Logging: not working -> not working (the service does not work)
00:25:01.431613 state component/Identity Provider on Cluster1: Running -> Waiting (need-lost)
00:25:01.431613 state component/Identity Provider on Cluster2: Running -> Waiting (need-lost)
00:25:01.431613 state component/Report Server on Cluster1: Running -> Waiting (need-lost)
00:25:01.431613 state component/Report Server on Cluster2: Running -> Waiting (need-lost)
00:25:01.431613 count group/SQL Server (SQLCLUSTER): 1 -> allowed (FailoverThreshold) = 1
00:25:01.431613 event node/Cluster1 [group/SQL Server (SQLCLUSTER)]: Operational info -> - (failover of the role) = 1153
00:25:01.431613 state database/Surveillance: ONLINE -> OFFLINE (instance-ended)
00:25:01.431613 state database/Surveillance_IDP: ONLINE -> OFFLINE (instance-ended)
00:25:01.431613 state database/SurveillanceLogServerV2: ONLINE -> OFFLINE (instance-ended)
00:25:01.431613 state component/Data Collector on Cluster1: Running -> Waiting (need-lost)
00:25:01.431613 work client/System monitor: working -> not working (the service does not work)
00:25:01.431613 state component/API Gateway on Cluster1: Running -> Waiting (need-lost)
00:25:01.431613 state component/API Gateway on Cluster2: Running -> Waiting (need-lost)
00:25:01.431613 state component/Recording Server REC1 on REC1: Running -> Waiting (need-lost)
00:25:01.431613 state component/Recording Server REC2 on REC2: Running -> Waiting (need-lost)
00:25:01.431613 state component/Failover Recording Server FOREC1 on FOREC1: Running -> Waiting (need-lost)
00:25:01.431613 state component/Mobile Server MOB1 on MOB1: Running -> Waiting (need-lost)
00:25:01.431613 work client/Mobile and web: working -> not working (the service does not work)
00:25:01.431613 state component/Smart Client OPS1 on OPS1: Running -> Waiting (need-lost)
00:25:01.431613 state component/Management Client ADM1 on ADM1: Running -> Waiting (need-lost)
00:25:01.431613 state component/Management Server on Cluster1: Waiting -> Stopped (stop)
00:25:01.431613 state component/Event Server on Cluster1: Waiting -> Stopped (stop)
00:25:01.431613 state component/Log Server on Cluster1: Waiting -> Stopped (stop)
00:25:01.431613 state component/Data Collector on Cluster1: Waiting -> Stopped (stop)
00:25:01.431613 state resource/Cluster Disk 2: Online -> OfflinePending (take-offline)
00:25:01.431613 work resource/Cluster Disk 2 [node/Cluster1]: working -> not working (stopped)
00:25:01.931613 state resource/Milestone IP Address: Failed -> OnlinePending (restart)
00:25:01.931613 state resource/MILESTONE: Failed -> Offline (restart)
00:25:01.931613 state resource/Milestone XProtect Management Server: Failed -> Offline (restart)
00:25:01.931613 state resource/Milestone XProtect Event Server: Failed -> Offline (restart)
00:25:01.931613 state resource/Milestone XProtect Log Server: Failed -> Offline (restart)
00:25:01.931613 state resource/Milestone XProtect Data Collector Server: Failed -> Offline (restart)
00:25:01.931613 state group/Milestone XProtect Management Server: Failed -> Pending (resources)
00:25:02.820494 state resource/Cluster Disk 2: OfflinePending -> Offline (call-done)
00:25:02.820494 reserve disk/Data: node/Cluster1 -> - (release)
00:25:02.820494 owner group/SQL Server (SQLCLUSTER): node/Cluster1 -> node/Cluster2 (Failover) = 1
00:25:02.820494 event node/Cluster2 [group/SQL Server (SQLCLUSTER)]: Operational info -> - (the role moves) = 1641
00:25:02.820494 event node/Cluster2 [group/SQL Server (SQLCLUSTER)]: Operational info -> - (bringing the role online) = 1200
00:25:02.820494 state resource/SQL IP Address 1: Failed -> Offline (moved-away)
00:25:02.820494 state resource/SQL Network Name (SQL2016Cluster): Failed -> Offline (moved-away)
00:25:02.820494 state resource/SQL Server: Failed -> Offline (moved-away)
00:25:02.820494 state resource/SQL Server Agent: Failed -> Offline (moved-away)
00:25:02.820494 state group/SQL Server (SQLCLUSTER): Failed -> Offline (resources)
00:25:02.820494 state resource/SQL IP Address 1: Offline -> OnlinePending (bring-online)
00:25:02.820494 state group/SQL Server (SQLCLUSTER): Offline -> Pending (resources)
00:25:02.820494 state resource/Cluster Disk 2: Offline -> OnlinePending (bring-online)
00:25:02.820494 reserve disk/Data: - -> node/Cluster2 (reserve)
00:25:02.979710 state resource/Milestone IP Address: OnlinePending -> Online (call-done)
00:25:02.979710 work resource/Milestone IP Address [node/Cluster1]: not working -> working (started)
00:25:02.979710 state group/Milestone XProtect Management Server: Pending -> PartialOnline (resources)
00:25:02.979710 state resource/MILESTONE: Offline -> OnlinePending (bring-online)
00:25:02.979710 state group/Milestone XProtect Management Server: PartialOnline -> Pending (resources)
00:25:04.281038 state resource/SQL IP Address 1: OnlinePending -> Online (call-done)
00:25:04.281038 work resource/SQL IP Address 1 [node/Cluster2]: not working -> working (started)
00:25:04.281038 state resource/SQL Network Name (SQL2016Cluster): Offline -> OnlinePending (bring-online)
00:25:04.851320 state resource/MILESTONE: OnlinePending -> Online (call-done)
00:25:04.851320 work resource/MILESTONE [node/Cluster1]: not working -> working (started)
00:25:04.851320 state group/Milestone XProtect Management Server: Pending -> PartialOnline (resources)
00:25:04.851320 state resource/Milestone XProtect Management Server: Offline -> OnlinePending (bring-online)
00:25:04.851320 state group/Milestone XProtect Management Server: PartialOnline -> Pending (resources)
00:25:04.851320 state resource/Milestone XProtect Log Server: Offline -> OnlinePending (bring-online)
00:25:04.851320 state resource/Milestone XProtect Data Collector Server: Offline -> OnlinePending (bring-online)
00:25:05.850829 state resource/Cluster Disk 2: OnlinePending -> Online (call-done)
00:25:05.850829 work resource/Cluster Disk 2 [node/Cluster2]: not working -> working (started)
00:25:06.578675 state resource/SQL Network Name (SQL2016Cluster): OnlinePending -> Online (call-done)
00:25:06.578675 work resource/SQL Network Name (SQL2016Cluster) [node/Cluster2]: not working -> working (started)
00:25:06.578675 state group/SQL Server (SQLCLUSTER): Pending -> PartialOnline (resources)
00:25:06.578675 state resource/SQL Server: Offline -> OnlinePending (bring-online)
00:25:06.578675 state group/SQL Server (SQLCLUSTER): PartialOnline -> Pending (resources)
00:25:16.341014 state resource/Milestone XProtect Management Server: OnlinePending -> Online (call-done)
00:25:16.341014 work resource/Milestone XProtect Management Server [node/Cluster1]: not working -> working (started)
00:25:16.341014 state resource/Milestone XProtect Event Server: Offline -> OnlinePending (bring-online)
00:25:16.341014 state component/Management Server on Cluster1: Stopped -> Starting (start)
00:25:18.031094 state resource/SQL Server: OnlinePending -> Online (call-done)
00:25:18.031094 work resource/SQL Server [node/Cluster2]: not working -> working (started)
00:25:18.031094 state group/SQL Server (SQLCLUSTER): Pending -> PartialOnline (resources)
00:25:18.031094 state resource/SQL Server Agent: Offline -> OnlinePending (bring-online)
00:25:18.031094 state group/SQL Server (SQLCLUSTER): PartialOnline -> Pending (resources)
00:25:18.031094 state database/Surveillance: OFFLINE -> RECOVERING (instance-started)
00:25:18.031094 wait database/Surveillance: (analysis) = 1519610943
00:25:18.031094 state database/Surveillance_IDP: OFFLINE -> RECOVERING (instance-started)
00:25:18.031094 wait database/Surveillance_IDP: (analysis) = 1519736556
00:25:18.031094 state database/SurveillanceLogServerV2: OFFLINE -> RECOVERING (instance-started)
00:25:18.031094 wait database/SurveillanceLogServerV2: (analysis) = 1518820110
00:25:18.820110 wait database/SurveillanceLogServerV2: 11921 -> - (redo) = 1519058530
00:25:19.058530 state database/SurveillanceLogServerV2: RECOVERING -> ONLINE (redone)
00:25:19.058530 wait database/SurveillanceLogServerV2: (undo) = 1524164697
00:25:19.610943 wait database/Surveillance: 1773 -> - (redo) = 1519646403
00:25:19.646403 state database/Surveillance: RECOVERING -> ONLINE (redone)
00:25:19.646403 wait database/Surveillance: (undo) = 1524970115
00:25:19.736556 wait database/Surveillance_IDP: 19590 -> - (redo) = 1520128356
00:25:20.128356 state database/Surveillance_IDP: RECOVERING -> ONLINE (redone)
00:25:20.128356 wait database/Surveillance_IDP: (undo) = 1524022745
00:25:23.324634 state resource/SQL Server Agent: OnlinePending -> Online (call-done)
00:25:23.324634 work resource/SQL Server Agent [node/Cluster2]: not working -> working (started)
00:25:23.324634 state group/SQL Server (SQLCLUSTER): Pending -> Online (resources)
00:25:23.324634 event node/Cluster2 [group/SQL Server (SQLCLUSTER)]: Operational info -> - (the role is online) = 1201
00:25:24.304671 state resource/Milestone XProtect Event Server: OnlinePending -> Online (call-done)
00:25:24.304671 work resource/Milestone XProtect Event Server [node/Cluster1]: not working -> working (started)
00:25:24.304671 state component/Event Server on Cluster1: Stopped -> Starting (start)
00:25:24.605197 state resource/Milestone XProtect Data Collector Server: OnlinePending -> Online (call-done)
00:25:24.605197 work resource/Milestone XProtect Data Collector Server [node/Cluster1]: not working -> working (started)
00:25:24.605197 state component/Data Collector on Cluster1: Stopped -> Starting (start)
00:25:28.484934 state resource/Milestone XProtect Log Server: OnlinePending -> Online (call-done)
00:25:28.484934 work resource/Milestone XProtect Log Server [node/Cluster1]: not working -> working (started)
00:25:28.484934 state group/Milestone XProtect Management Server: Pending -> Online (resources)
00:25:28.484934 state component/Log Server on Cluster1: Stopped -> Starting (start)
00:25:31.888246 state component/Data Collector on Cluster1: Starting -> Waiting (started)
00:25:34.310161 state component/Log Server on Cluster1: Starting -> Running (started)
00:25:34.310161 work client/Logging [node/Cluster1]: not working -> working (all is there)
00:25:38.260468 state component/Report Server on Cluster1: Waiting -> Running (reconnected)
00:25:39.413745 state component/Identity Provider on Cluster2: Waiting -> Running (reconnected)
00:25:47.745543 state component/Event Server on Cluster1: Starting -> Waiting (started)
00:25:59.309354 state component/Report Server on Cluster2: Waiting -> Running (reconnected)
00:26:05.448260 state component/Management Server on Cluster1: Starting -> Running (started)
00:26:05.448260 work client/Log in [node/Cluster1]: not working -> not working (the Identity Provider does not work)
00:26:05.448260 work client/Log in by external provider [node/Cluster1]: not working -> not working (the Identity Provider does not work)
00:26:05.448260 work client/Configuration [node/Cluster1]: not working -> not working (the Identity Provider does not work)
00:26:05.448260 work client/Reports [node/Cluster1]: not working -> working (all is there)
00:26:05.448260 work client/API [node/Cluster1]: not working -> not working (the service does not work)
00:26:05.795231 state component/Identity Provider on Cluster1: Waiting -> Running (reconnected)
00:26:05.795231 work client/Log in [node/Cluster1]: not working -> working (all is there)
00:26:05.795231 work client/Log in by external provider [node/Cluster1]: not working -> working (all is there)
00:26:05.795231 work client/Configuration [node/Cluster1]: not working -> working (all is there)
00:26:08.133799 state component/API Gateway on Cluster1: Waiting -> Running (reconnected)
00:26:08.133799 work client/API [node/Cluster1]: not working -> working (all is there)
00:26:11.167076 state component/Data Collector on Cluster1: Waiting -> Running (reconnected)
00:26:11.167076 work client/System monitor [node/Cluster1]: not working -> working (all is there)
00:26:12.068010 state component/API Gateway on Cluster2: Waiting -> Running (reconnected)
00:26:15.780537 state component/Smart Client OPS1 on OPS1: Waiting -> Running (reconnected)
00:26:17.549720 state component/Recording Server REC2 on REC2: Waiting -> Running (reconnected)
00:26:18.837829 state component/Recording Server REC1 on REC1: Waiting -> Running (reconnected)
00:26:23.228777 state component/Management Client ADM1 on ADM1: Waiting -> Running (reconnected)
00:26:41.669736 state component/Mobile Server MOB1 on MOB1: Waiting -> Running (reconnected)
00:26:41.669736 work client/Mobile and web [computer/MOB1]: not working -> working (all is there)
00:26:54.725384 state component/Failover Recording Server FOREC1 on FOREC1: Waiting -> Running (reconnected)
00:26:55.076819 state component/Event Server on Cluster1: Waiting -> Running (reconnected)
00:26:55.076819 work client/Events and alarms [node/Cluster1]: not working -> working (all is there)
