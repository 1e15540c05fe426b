# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/fault1 [resource/SQL Server]: (HangMonitor)
00:10:00.000000 fault resource/SQL Server: (HangMonitor)
00:10:05.000000 action action/fault2 [resource/SQL Server]: (HangService)
00:10:05.000000 fault resource/SQL Server: (HangService)
00:10:05.000000 work resource/SQL Server [node/Cluster1]: working -> not working (hung)
00:10:05.000000 work resource/SQL Server Agent [node/Cluster1]: working -> not working (provider)
00:10:05.000000 state component/Management Server on Cluster1: Running -> Waiting (need-lost)
00:10:05.000000 work client/Log in: working -> not working (no Management Server that works answers at its address)
00:10:05.000000 work client/Log in by external provider: working -> not working (no Management Server that works answers at its address)
00:10:05.000000 work client/Configuration: working -> not working (no Management Server that works answers at its address)
00:10:05.000000 work client/Reports: working -> not working (no Management Server works)
00:10:05.000000 work client/API: working -> not working (no Management Server works)
00:10:05.000000 state component/Event Server on Cluster1: Running -> Waiting (need-lost)
00:10:05.000000 work client/Events and alarms: working -> not working (the service does not work)
00:10:05.000000 state component/Log Server on Cluster1: Running -> Waiting (need-lost)
00:10:05.000000 work client/Logging: working -> not working (the service does not work)
00:10:05.000000 state component/Identity Provider on Cluster1: Running -> Waiting (need-lost)
00:10:05.000000 state component/Identity Provider on Cluster2: Running -> Waiting (need-lost)
00:10:05.000000 state component/Report Server on Cluster1: Running -> Waiting (need-lost)
00:10:05.000000 state component/Report Server on Cluster2: Running -> Waiting (need-lost)
00:10:05.000000 state component/Data Collector on Cluster1: Running -> Waiting (need-lost)
00:10:05.000000 work client/System monitor: working -> not working (the service does not work)
00:10:05.000000 state component/API Gateway on Cluster1: Running -> Waiting (need-lost)
00:10:05.000000 state component/API Gateway on Cluster2: Running -> Waiting (need-lost)
00:10:05.000000 state component/Recording Server REC1 on REC1: Running -> Waiting (need-lost)
00:10:05.000000 state component/Recording Server REC2 on REC2: Running -> Waiting (need-lost)
00:10:05.000000 state component/Failover Recording Server FOREC1 on FOREC1: Running -> Waiting (need-lost)
00:10:05.000000 state component/Mobile Server MOB1 on MOB1: Running -> Waiting (need-lost)
00:10:05.000000 work client/Mobile and web: working -> not working (the service does not work)
00:10:05.000000 state component/Smart Client OPS1 on OPS1: Running -> Waiting (need-lost)
00:10:05.000000 state component/Management Client ADM1 on ADM1: Running -> Waiting (need-lost)
00:15:01.670506 detect resource/SQL Server [node/Cluster1]: (deadlock) = 601670506
00:15:01.670506 event node/Cluster1 [resource/SQL Server]: System error -> - (the resource exceeded its time-out; its RHS process is ended) = 1230
00:15:01.670506 event node/Cluster1 [resource/SQL Server]: System critical -> - (an RHS process ended and will be restarted) = 1146
00:15:01.670506 state resource/SQL IP Address 1: Online -> Failed (monitor-died)
00:15:01.670506 event node/Cluster1 [resource/SQL IP Address 1]: System error -> - (a resource of a role failed) = 1069
00:15:01.670506 work resource/SQL IP Address 1 [node/Cluster1]: working -> not working (terminated)
00:15:01.670506 count resource/SQL IP Address 1: 1 -> allowed (RestartThreshold) = 1
00:15:01.670506 wait resource/SQL IP Address 1: (RestartDelay) = 902170506
00:15:01.670506 state group/SQL Server (SQLCLUSTER): Online -> Failed (resources)
00:15:01.670506 state resource/SQL Network Name (SQL2016Cluster): Online -> Failed (monitor-died)
00:15:01.670506 event node/Cluster1 [resource/SQL Network Name (SQL2016Cluster)]: System error -> - (a resource of a role failed) = 1069
00:15:01.670506 work resource/SQL Network Name (SQL2016Cluster) [node/Cluster1]: working -> not working (terminated)
00:15:01.670506 count resource/SQL Network Name (SQL2016Cluster): 1 -> allowed (RestartThreshold) = 1
00:15:01.670506 wait resource/SQL Network Name (SQL2016Cluster): (RestartDelay) = 902170506
00:15:01.670506 state resource/SQL Server: Online -> Failed (monitor-died)
00:15:01.670506 event node/Cluster1 [resource/SQL Server]: System error -> - (a resource of a role failed) = 1069
00:15:01.670506 count resource/SQL Server: 1 -> allowed (RestartThreshold) = 1
00:15:01.670506 wait resource/SQL Server: (RestartDelay) = 902170506
00:15:01.670506 state resource/SQL Server Agent: Online -> Failed (monitor-died)
00:15:01.670506 event node/Cluster1 [resource/SQL Server Agent]: System error -> - (a resource of a role failed) = 1069
00:15:01.670506 count resource/SQL Server Agent: 1 -> allowed (RestartThreshold) = 1
00:15:01.670506 wait resource/SQL Server Agent: (RestartDelay) = 902170506
00:15:01.670506 state resource/Milestone IP Address: Online -> Failed (monitor-died)
00:15:01.670506 event node/Cluster1 [resource/Milestone IP Address]: System error -> - (a resource of a role failed) = 1069
00:15:01.670506 work resource/Milestone IP Address [node/Cluster1]: working -> not working (terminated)
00:15:01.670506 count resource/Milestone IP Address: 1 -> allowed (RestartThreshold) = 1
00:15:01.670506 wait resource/Milestone IP Address: (RestartDelay) = 902170506
00:15:01.670506 state group/Milestone XProtect Management Server: Online -> Failed (resources)
00:15:01.670506 state resource/MILESTONE: Online -> Failed (monitor-died)
00:15:01.670506 event node/Cluster1 [resource/MILESTONE]: System error -> - (a resource of a role failed) = 1069
00:15:01.670506 work resource/MILESTONE [node/Cluster1]: working -> not working (terminated)
00:15:01.670506 count resource/MILESTONE: 1 -> allowed (RestartThreshold) = 1
00:15:01.670506 wait resource/MILESTONE: (RestartDelay) = 902170506
00:15:01.670506 state resource/Milestone XProtect Management Server: Online -> Failed (monitor-died)
00:15:01.670506 event node/Cluster1 [resource/Milestone XProtect Management Server]: System error -> - (a resource of a role failed) = 1069
00:15:01.670506 work resource/Milestone XProtect Management Server [node/Cluster1]: working -> not working (terminated)
00:15:01.670506 count resource/Milestone XProtect Management Server: 1 -> allowed (RestartThreshold) = 1
00:15:01.670506 wait resource/Milestone XProtect Management Server: (RestartDelay) = 902170506
00:15:01.670506 state resource/Milestone XProtect Event Server: Online -> Failed (monitor-died)
00:15:01.670506 event node/Cluster1 [resource/Milestone XProtect Event Server]: System error -> - (a resource of a role failed) = 1069
00:15:01.670506 work resource/Milestone XProtect Event Server [node/Cluster1]: working -> not working (terminated)
00:15:01.670506 count resource/Milestone XProtect Event Server: 1 -> allowed (RestartThreshold) = 1
00:15:01.670506 wait resource/Milestone XProtect Event Server: (RestartDelay) = 902170506
00:15:01.670506 state resource/Milestone XProtect Log Server: Online -> Failed (monitor-died)
00:15:01.670506 event node/Cluster1 [resource/Milestone XProtect Log Server]: System error -> - (a resource of a role failed) = 1069
00:15:01.670506 work resource/Milestone XProtect Log Server [node/Cluster1]: working -> not working (terminated)
00:15:01.670506 count resource/Milestone XProtect Log Server: 1 -> allowed (RestartThreshold) = 1
00:15:01.670506 wait resource/Milestone XProtect Log Server: (RestartDelay) = 902170506
00:15:01.670506 state resource/Milestone XProtect Data Collector Server: Online -> Failed (monitor-died)
00:15:01.670506 event node/Cluster1 [resource/Milestone XProtect Data Collector Server]: System error -> - (a resource of a role failed) = 1069
00:15:01.670506 work resource/Milestone XProtect Data Collector Server [node/Cluster1]: working -> not working (terminated)
00:15:01.670506 count resource/Milestone XProtect Data Collector Server: 1 -> allowed (RestartThreshold) = 1
00:15:01.670506 wait resource/Milestone XProtect Data Collector Server: (RestartDelay) = 902170506
00:15:01.670506 state database/Surveillance: ONLINE -> OFFLINE (instance-ended)
00:15:01.670506 state database/Surveillance_IDP: ONLINE -> OFFLINE (instance-ended)
00:15:01.670506 state database/SurveillanceLogServerV2: ONLINE -> OFFLINE (instance-ended)
00:15:01.670506 state component/Management Server on Cluster1: Waiting -> Stopped (stop)
00:15:01.670506 state component/Event Server on Cluster1: Waiting -> Stopped (stop)
00:15:01.670506 state component/Log Server on Cluster1: Waiting -> Stopped (stop)
00:15:01.670506 state component/Data Collector on Cluster1: Waiting -> Stopped (stop)
00:15:02.170506 state resource/SQL IP Address 1: Failed -> OnlinePending (restart)
00:15:02.170506 state resource/SQL Network Name (SQL2016Cluster): Failed -> Offline (restart)
00:15:02.170506 state resource/SQL Server: Failed -> Offline (restart)
00:15:02.170506 state resource/SQL Server Agent: Failed -> Offline (restart)
00:15:02.170506 state group/SQL Server (SQLCLUSTER): Failed -> Pending (resources)
00:15:02.170506 state resource/Milestone IP Address: Failed -> OnlinePending (restart)
00:15:02.170506 state resource/MILESTONE: Failed -> Offline (restart)
00:15:02.170506 state resource/Milestone XProtect Management Server: Failed -> Offline (restart)
00:15:02.170506 state resource/Milestone XProtect Event Server: Failed -> Offline (restart)
00:15:02.170506 state resource/Milestone XProtect Log Server: Failed -> Offline (restart)
00:15:02.170506 state resource/Milestone XProtect Data Collector Server: Failed -> Offline (restart)
00:15:02.170506 state group/Milestone XProtect Management Server: Failed -> Pending (resources)
00:15:03.218603 state resource/Milestone IP Address: OnlinePending -> Online (call-done)
00:15:03.218603 work resource/Milestone IP Address [node/Cluster1]: not working -> working (started)
00:15:03.218603 state group/Milestone XProtect Management Server: Pending -> PartialOnline (resources)
00:15:03.218603 state resource/MILESTONE: Offline -> OnlinePending (bring-online)
00:15:03.218603 state group/Milestone XProtect Management Server: PartialOnline -> Pending (resources)
00:15:03.631050 state resource/SQL IP Address 1: OnlinePending -> Online (call-done)
00:15:03.631050 work resource/SQL IP Address 1 [node/Cluster1]: not working -> working (started)
00:15:03.631050 state group/SQL Server (SQLCLUSTER): Pending -> PartialOnline (resources)
00:15:03.631050 state resource/SQL Network Name (SQL2016Cluster): Offline -> OnlinePending (bring-online)
00:15:03.631050 state group/SQL Server (SQLCLUSTER): PartialOnline -> Pending (resources)
00:15:05.090213 state resource/MILESTONE: OnlinePending -> Online (call-done)
00:15:05.090213 work resource/MILESTONE [node/Cluster1]: not working -> working (started)
00:15:05.090213 state group/Milestone XProtect Management Server: Pending -> PartialOnline (resources)
00:15:05.090213 state resource/Milestone XProtect Management Server: Offline -> OnlinePending (bring-online)
00:15:05.090213 state group/Milestone XProtect Management Server: PartialOnline -> Pending (resources)
00:15:05.090213 state resource/Milestone XProtect Log Server: Offline -> OnlinePending (bring-online)
00:15:05.090213 state resource/Milestone XProtect Data Collector Server: Offline -> OnlinePending (bring-online)
00:15:05.928687 state resource/SQL Network Name (SQL2016Cluster): OnlinePending -> Online (call-done)
00:15:05.928687 work resource/SQL Network Name (SQL2016Cluster) [node/Cluster1]: not working -> working (started)
00:15:05.928687 state group/SQL Server (SQLCLUSTER): Pending -> PartialOnline (resources)
00:15:05.928687 state resource/SQL Server: Offline -> OnlinePending (bring-online)
00:15:05.928687 state group/SQL Server (SQLCLUSTER): PartialOnline -> Pending (resources)
00:15:16.579907 state resource/Milestone XProtect Management Server: OnlinePending -> Online (call-done)
00:15:16.579907 work resource/Milestone XProtect Management Server [node/Cluster1]: not working -> working (started)
00:15:16.579907 state resource/Milestone XProtect Event Server: Offline -> OnlinePending (bring-online)
00:15:16.579907 state component/Management Server on Cluster1: Stopped -> Starting (start)
00:15:24.543564 state resource/Milestone XProtect Event Server: OnlinePending -> Online (call-done)
00:15:24.543564 work resource/Milestone XProtect Event Server [node/Cluster1]: not working -> working (started)
00:15:24.543564 state component/Event Server on Cluster1: Stopped -> Starting (start)
00:15:24.844090 state resource/Milestone XProtect Data Collector Server: OnlinePending -> Online (call-done)
00:15:24.844090 work resource/Milestone XProtect Data Collector Server [node/Cluster1]: not working -> working (started)
00:15:24.844090 state component/Data Collector on Cluster1: Stopped -> Starting (start)
00:15:25.897358 state resource/SQL Server: OnlinePending -> Online (call-done)
00:15:25.897358 work resource/SQL Server [node/Cluster1]: not working -> working (started)
00:15:25.897358 state group/SQL Server (SQLCLUSTER): Pending -> PartialOnline (resources)
00:15:25.897358 state resource/SQL Server Agent: Offline -> OnlinePending (bring-online)
00:15:25.897358 state group/SQL Server (SQLCLUSTER): PartialOnline -> Pending (resources)
00:15:25.897358 state database/Surveillance: OFFLINE -> RECOVERING (instance-started)
00:15:25.897358 wait database/Surveillance: (analysis) = 926984566
00:15:25.897358 state database/Surveillance_IDP: OFFLINE -> RECOVERING (instance-started)
00:15:25.897358 wait database/Surveillance_IDP: (analysis) = 928210746
00:15:25.897358 state database/SurveillanceLogServerV2: OFFLINE -> RECOVERING (instance-started)
00:15:25.897358 wait database/SurveillanceLogServerV2: (analysis) = 927181117
00:15:26.984566 wait database/Surveillance: 3557 -> - (redo) = 927055706
00:15:27.055706 state database/Surveillance: RECOVERING -> ONLINE (redone)
00:15:27.055706 wait database/Surveillance: (undo) = 933132317
00:15:27.181117 wait database/SurveillanceLogServerV2: 13705 -> - (redo) = 927455217
00:15:27.455217 state database/SurveillanceLogServerV2: RECOVERING -> ONLINE (redone)
00:15:27.455217 wait database/SurveillanceLogServerV2: (undo) = 934662738
00:15:28.210746 wait database/Surveillance_IDP: 21375 -> - (redo) = 928638246
00:15:28.638246 state database/Surveillance_IDP: RECOVERING -> ONLINE (redone)
00:15:28.638246 wait database/Surveillance_IDP: (undo) = 936146449
00:15:28.723827 state resource/Milestone XProtect Log Server: OnlinePending -> Online (call-done)
00:15:28.723827 work resource/Milestone XProtect Log Server [node/Cluster1]: not working -> working (started)
00:15:28.723827 state group/Milestone XProtect Management Server: Pending -> Online (resources)
00:15:28.723827 state component/Log Server on Cluster1: Stopped -> Starting (start)
00:15:29.186904 state resource/SQL Server Agent: OnlinePending -> Online (call-done)
00:15:29.186904 work resource/SQL Server Agent [node/Cluster1]: not working -> working (started)
00:15:29.186904 state group/SQL Server (SQLCLUSTER): Pending -> Online (resources)
00:15:32.127139 state component/Data Collector on Cluster1: Starting -> Waiting (started)
00:15:34.549054 state component/Log Server on Cluster1: Starting -> Running (started)
00:15:34.549054 work client/Logging [node/Cluster1]: not working -> working (all is there)
00:15:44.836085 state component/Identity Provider on Cluster2: Waiting -> Running (reconnected)
00:15:47.984436 state component/Event Server on Cluster1: Starting -> Waiting (started)
00:15:51.174305 state component/Identity Provider on Cluster1: Waiting -> Running (reconnected)
00:15:56.447693 state component/Report Server on Cluster1: Waiting -> Running (reconnected)
00:16:05.687153 state component/Management Server on Cluster1: Starting -> Running (started)
00:16:05.687153 work client/Log in [node/Cluster1]: not working -> working (all is there)
00:16:05.687153 work client/Log in by external provider [node/Cluster1]: not working -> working (all is there)
00:16:05.687153 work client/Configuration [node/Cluster1]: not working -> working (all is there)
00:16:05.687153 work client/Reports [node/Cluster1]: not working -> working (all is there)
00:16:05.687153 work client/API [node/Cluster1]: not working -> not working (the service does not work)
00:16:10.845391 state component/Smart Client OPS1 on OPS1: Waiting -> Running (reconnected)
00:16:11.891222 state component/Data Collector on Cluster1: Waiting -> Running (reconnected)
00:16:11.891222 work client/System monitor [node/Cluster1]: not working -> working (all is there)
00:16:14.622569 state component/API Gateway on Cluster2: Waiting -> Running (reconnected)
00:16:17.871824 state component/Report Server on Cluster2: Waiting -> Running (reconnected)
00:16:18.552132 state component/API Gateway on Cluster1: Waiting -> Running (reconnected)
00:16:18.552132 work client/API [node/Cluster1]: not working -> working (all is there)
00:16:24.773488 state component/Management Client ADM1 on ADM1: Waiting -> Running (reconnected)
00:16:26.203388 state component/Recording Server REC1 on REC1: Waiting -> Running (reconnected)
00:16:30.343441 state component/Failover Recording Server FOREC1 on FOREC1: Waiting -> Running (reconnected)
00:16:39.233592 state component/Recording Server REC2 on REC2: Waiting -> Running (reconnected)
00:16:42.282464 state component/Event Server on Cluster1: Waiting -> Running (reconnected)
00:16:42.282464 work client/Events and alarms [node/Cluster1]: not working -> working (all is there)
00:16:50.387986 state component/Mobile Server MOB1 on MOB1: Waiting -> Running (reconnected)
00:16:50.387986 work client/Mobile and web [computer/MOB1]: not working -> working (all is there)
