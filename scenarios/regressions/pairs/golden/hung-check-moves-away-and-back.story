# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/fault1 [resource/Milestone XProtect Data Collector Server]: (BreakService)
00:10:00.000000 fault resource/Milestone XProtect Data Collector Server: (BreakService)
00:10:00.000000 action action/fault2 [resource/Milestone XProtect Data Collector Server]: (KillService)
00:10:00.000000 fault resource/Milestone XProtect Data Collector Server: (KillService)
00:10:00.000000 work resource/Milestone XProtect Data Collector Server [node/Cluster1]: working -> not working (killed)
00:10:00.000000 state component/Data Collector on Cluster1: Running -> Stopped (stop)
00:10:00.000000 work client/System monitor: working -> not working (the service does not work)
00:10:01.900000 action action/fault3 [resource/Milestone XProtect Event Server]: (HangMonitor)
00:10:01.900000 fault resource/Milestone XProtect Event Server: (HangMonitor)
00:10:03.867123 detect resource/Milestone XProtect Data Collector Server [node/Cluster1]: (LooksAlive) = 598867123
00:10:03.867123 state resource/Milestone XProtect Data Collector Server: Online -> Failed (failure)
00:10:03.867123 event node/Cluster1 [resource/Milestone XProtect Data Collector Server]: System error -> - (the service stopped after it was online) = 1042
00:10:03.867123 event node/Cluster1 [resource/Milestone XProtect Data Collector Server]: System error -> - (a resource of a role failed) = 1069
00:10:03.867123 count resource/Milestone XProtect Data Collector Server: 1 -> allowed (RestartThreshold) = 1
00:10:03.867123 wait resource/Milestone XProtect Data Collector Server: (RestartDelay) = 604367123
00:10:03.867123 state group/Milestone XProtect Management Server: Online -> Failed (resources)
00:10:04.367123 state resource/Milestone XProtect Data Collector Server: Failed -> OnlinePending (restart)
00:10:04.367123 state group/Milestone XProtect Management Server: Failed -> Pending (resources)
00:10:24.121000 state resource/Milestone XProtect Data Collector Server: OnlinePending -> Failed (call-done)
00:10:24.121000 detect resource/Milestone XProtect Data Collector Server [node/Cluster1]: (call) = 624121000
00:10:24.121000 event node/Cluster1 [resource/Milestone XProtect Data Collector Server]: System error -> - (the service could not be started) = 1041
00:10:24.121000 event node/Cluster1 [resource/Milestone XProtect Data Collector Server]: System error -> - (a resource of a role failed) = 1069
00:10:24.121000 count resource/Milestone XProtect Data Collector Server: 1 -> refused (RestartThreshold) = 1
00:10:24.121000 state group/Milestone XProtect Management Server: Pending -> Failed (resources)
00:10:24.121000 count group/Milestone XProtect Management Server: 2 -> allowed (FailoverThreshold) = 1
00:10:24.121000 event node/Cluster1 [group/Milestone XProtect Management Server]: Operational info -> - (failover of the role) = 1153
00:10:24.121000 state resource/Milestone XProtect Event Server: Online -> OfflinePending (take-offline)
00:10:24.121000 work resource/Milestone XProtect Event Server [node/Cluster1]: working -> not working (stopped)
00:10:24.121000 state resource/Milestone XProtect Log Server: Online -> OfflinePending (take-offline)
00:10:24.121000 work resource/Milestone XProtect Log Server [node/Cluster1]: working -> not working (stopped)
00:10:24.121000 state component/Event Server on Cluster1: Running -> Stopped (stop)
00:10:24.121000 work client/Events and alarms: working -> not working (the service does not work)
00:10:24.121000 state component/Log Server on Cluster1: Running -> Stopped (stop)
00:10:24.121000 work client/Logging: working -> not working (the service does not work)
00:10:28.740965 state resource/Milestone XProtect Log Server: OfflinePending -> Offline (call-done)
00:13:24.121000 state resource/Milestone XProtect Event Server: OfflinePending -> Offline (PendingTimeout)
00:13:24.121000 state resource/Milestone XProtect Management Server: Online -> OfflinePending (take-offline)
00:13:24.121000 work resource/Milestone XProtect Management Server [node/Cluster1]: working -> not working (stopped)
00:13:24.121000 state component/Management Server on Cluster1: Running -> Stopped (stop)
00:13:24.121000 work client/Log in: working -> not working (no Management Server that works answers at its address)
00:13:24.121000 work client/Log in by external provider: working -> not working (no Management Server that works answers at its address)
00:13:24.121000 work client/Configuration: working -> not working (no Management Server that works answers at its address)
00:13:24.121000 work client/Reports: working -> not working (no Management Server works)
00:13:24.121000 work client/API: working -> not working (no Management Server works)
00:13:24.121000 state component/API Gateway on Cluster1: Running -> Waiting (need-lost)
00:13:24.121000 state component/API Gateway on Cluster2: Running -> Waiting (need-lost)
00:13:24.121000 state component/Recording Server REC1 on REC1: Running -> Waiting (need-lost)
00:13:24.121000 state component/Recording Server REC2 on REC2: Running -> Waiting (need-lost)
00:13:24.121000 state component/Failover Recording Server FOREC1 on FOREC1: Running -> Waiting (need-lost)
00:13:24.121000 state component/Mobile Server MOB1 on MOB1: Running -> Waiting (need-lost)
00:13:24.121000 work client/Mobile and web: working -> not working (the service does not work)
00:13:24.121000 state component/Smart Client OPS1 on OPS1: Running -> Waiting (need-lost)
00:13:24.121000 state component/Management Client ADM1 on ADM1: Running -> Waiting (need-lost)
00:13:35.689655 state resource/Milestone XProtect Management Server: OfflinePending -> Offline (call-done)
00:13:35.689655 state resource/MILESTONE: Online -> OfflinePending (take-offline)
00:13:35.689655 work resource/MILESTONE [node/Cluster1]: working -> not working (stopped)
00:13:35.989655 state resource/MILESTONE: OfflinePending -> Offline (call-done)
00:13:35.989655 state resource/Milestone IP Address: Online -> OfflinePending (take-offline)
00:13:35.989655 work resource/Milestone IP Address [node/Cluster1]: working -> not working (stopped)
00:13:36.189655 state resource/Milestone IP Address: OfflinePending -> Offline (call-done)
00:13:36.189655 owner group/Milestone XProtect Management Server: node/Cluster1 -> node/Cluster2 (Failover) = 1
00:13:36.189655 event node/Cluster2 [group/Milestone XProtect Management Server]: Operational info -> - (the role moves) = 1641
00:13:36.189655 event node/Cluster2 [group/Milestone XProtect Management Server]: Operational info -> - (bringing the role online) = 1200
00:13:36.189655 state resource/Milestone XProtect Data Collector Server: Failed -> Offline (moved-away)
00:13:36.189655 state group/Milestone XProtect Management Server: Failed -> Offline (resources)
00:13:36.189655 state resource/Milestone IP Address: Offline -> OnlinePending (bring-online)
00:13:36.189655 state group/Milestone XProtect Management Server: Offline -> Pending (resources)
00:13:37.237752 state resource/Milestone IP Address: OnlinePending -> Online (call-done)
00:13:37.237752 work resource/Milestone IP Address [node/Cluster2]: not working -> working (started)
00:13:37.237752 state group/Milestone XProtect Management Server: Pending -> PartialOnline (resources)
00:13:37.237752 state resource/MILESTONE: Offline -> OnlinePending (bring-online)
00:13:37.237752 state group/Milestone XProtect Management Server: PartialOnline -> Pending (resources)
00:13:39.109362 state resource/MILESTONE: OnlinePending -> Online (call-done)
00:13:39.109362 work resource/MILESTONE [node/Cluster2]: not working -> working (started)
00:13:39.109362 state group/Milestone XProtect Management Server: Pending -> PartialOnline (resources)
00:13:39.109362 state resource/Milestone XProtect Management Server: Offline -> OnlinePending (bring-online)
00:13:39.109362 state group/Milestone XProtect Management Server: PartialOnline -> Pending (resources)
00:13:39.109362 state resource/Milestone XProtect Log Server: Offline -> OnlinePending (bring-online)
00:13:39.109362 state resource/Milestone XProtect Data Collector Server: Offline -> OnlinePending (bring-online)
00:13:50.599056 state resource/Milestone XProtect Management Server: OnlinePending -> Online (call-done)
00:13:50.599056 work resource/Milestone XProtect Management Server [node/Cluster2]: not working -> working (started)
00:13:50.599056 state resource/Milestone XProtect Event Server: Offline -> OnlinePending (bring-online)
00:13:50.599056 state component/Management Server on Cluster2: Stopped -> Starting (start)
00:13:57.839979 state resource/Milestone XProtect Data Collector Server: OnlinePending -> Failed (call-done)
00:13:57.839979 detect resource/Milestone XProtect Data Collector Server [node/Cluster2]: (call) = 837839979
00:13:57.839979 event node/Cluster2 [resource/Milestone XProtect Data Collector Server]: System error -> - (the service could not be started) = 1041
00:13:57.839979 event node/Cluster2 [resource/Milestone XProtect Data Collector Server]: System error -> - (a resource of a role failed) = 1069
00:13:57.839979 count resource/Milestone XProtect Data Collector Server: 1 -> allowed (RestartThreshold) = 1
00:13:57.839979 wait resource/Milestone XProtect Data Collector Server: (RestartDelay) = 838339979
00:13:57.839979 state group/Milestone XProtect Management Server: Pending -> Failed (resources)
00:13:58.339979 state resource/Milestone XProtect Data Collector Server: Failed -> OnlinePending (restart)
00:13:58.339979 state group/Milestone XProtect Management Server: Failed -> Pending (resources)
00:13:58.562713 state resource/Milestone XProtect Event Server: OnlinePending -> Online (call-done)
00:13:58.562713 work resource/Milestone XProtect Event Server [node/Cluster2]: not working -> working (started)
00:13:58.562713 state component/Event Server on Cluster2: Stopped -> Starting (start)
00:14:02.742976 state resource/Milestone XProtect Log Server: OnlinePending -> Online (call-done)
00:14:02.742976 work resource/Milestone XProtect Log Server [node/Cluster2]: not working -> working (started)
00:14:02.742976 state component/Log Server on Cluster2: Stopped -> Starting (start)
00:14:11.933675 state component/Log Server on Cluster2: Starting -> Running (started)
00:14:11.933675 work client/Logging [node/Cluster2]: not working -> working (all is there)
00:14:18.007917 state resource/Milestone XProtect Data Collector Server: OnlinePending -> Failed (call-done)
00:14:18.007917 detect resource/Milestone XProtect Data Collector Server [node/Cluster2]: (call) = 858007917
00:14:18.007917 event node/Cluster2 [resource/Milestone XProtect Data Collector Server]: System error -> - (the service could not be started) = 1041
00:14:18.007917 event node/Cluster2 [resource/Milestone XProtect Data Collector Server]: System error -> - (a resource of a role failed) = 1069
00:14:18.007917 count resource/Milestone XProtect Data Collector Server: 1 -> refused (RestartThreshold) = 1
00:14:18.007917 state group/Milestone XProtect Management Server: Pending -> Failed (resources)
00:14:18.007917 count group/Milestone XProtect Management Server: 2 -> allowed (FailoverThreshold) = 2
00:14:18.007917 event node/Cluster2 [group/Milestone XProtect Management Server]: Operational info -> - (failover of the role) = 1153
00:14:18.007917 state resource/Milestone XProtect Event Server: Online -> OfflinePending (take-offline)
00:14:18.007917 work resource/Milestone XProtect Event Server [node/Cluster2]: working -> not working (stopped)
00:14:18.007917 state resource/Milestone XProtect Log Server: Online -> OfflinePending (take-offline)
00:14:18.007917 work resource/Milestone XProtect Log Server [node/Cluster2]: working -> not working (stopped)
00:14:18.007917 state component/Event Server on Cluster2: Starting -> Stopped (stop)
00:14:18.007917 state component/Log Server on Cluster2: Running -> Stopped (stop)
00:14:18.007917 work client/Logging: working -> not working (the service does not work)
00:14:26.282261 state resource/Milestone XProtect Event Server: OfflinePending -> Offline (call-done)
00:14:26.282261 state resource/Milestone XProtect Management Server: Online -> OfflinePending (take-offline)
00:14:26.282261 work resource/Milestone XProtect Management Server [node/Cluster2]: working -> not working (stopped)
00:14:26.282261 state component/Management Server on Cluster2: Starting -> Stopped (stop)
00:14:28.496274 state resource/Milestone XProtect Log Server: OfflinePending -> Offline (call-done)
00:14:36.548113 state resource/Milestone XProtect Management Server: OfflinePending -> Offline (call-done)
00:14:36.548113 state resource/MILESTONE: Online -> OfflinePending (take-offline)
00:14:36.548113 work resource/MILESTONE [node/Cluster2]: working -> not working (stopped)
00:14:36.848113 state resource/MILESTONE: OfflinePending -> Offline (call-done)
00:14:36.848113 state resource/Milestone IP Address: Online -> OfflinePending (take-offline)
00:14:36.848113 work resource/Milestone IP Address [node/Cluster2]: working -> not working (stopped)
00:14:37.048113 state resource/Milestone IP Address: OfflinePending -> Offline (call-done)
00:14:37.048113 owner group/Milestone XProtect Management Server: node/Cluster2 -> node/Cluster1 (Failover) = 2
00:14:37.048113 event node/Cluster1 [group/Milestone XProtect Management Server]: Operational info -> - (the role moves) = 1641
00:14:37.048113 event node/Cluster1 [group/Milestone XProtect Management Server]: Operational info -> - (bringing the role online) = 1200
00:14:37.048113 state resource/Milestone XProtect Data Collector Server: Failed -> Offline (moved-away)
00:14:37.048113 state group/Milestone XProtect Management Server: Failed -> Offline (resources)
00:14:37.048113 state resource/Milestone IP Address: Offline -> OnlinePending (bring-online)
00:14:37.048113 state group/Milestone XProtect Management Server: Offline -> Pending (resources)
00:14:38.238002 state resource/Milestone IP Address: OnlinePending -> Online (call-done)
00:14:38.238002 work resource/Milestone IP Address [node/Cluster1]: not working -> working (started)
00:14:38.238002 state group/Milestone XProtect Management Server: Pending -> PartialOnline (resources)
00:14:38.238002 state resource/MILESTONE: Offline -> OnlinePending (bring-online)
00:14:38.238002 state group/Milestone XProtect Management Server: PartialOnline -> Pending (resources)
00:14:40.581357 state resource/MILESTONE: OnlinePending -> Online (call-done)
00:14:40.581357 work resource/MILESTONE [node/Cluster1]: not working -> working (started)
00:14:40.581357 state group/Milestone XProtect Management Server: Pending -> PartialOnline (resources)
00:14:40.581357 state resource/Milestone XProtect Management Server: Offline -> OnlinePending (bring-online)
00:14:40.581357 state group/Milestone XProtect Management Server: PartialOnline -> Pending (resources)
00:14:40.581357 state resource/Milestone XProtect Log Server: Offline -> OnlinePending (bring-online)
00:14:40.581357 state resource/Milestone XProtect Data Collector Server: Offline -> OnlinePending (bring-online)
00:14:48.220109 state resource/Milestone XProtect Management Server: OnlinePending -> Online (call-done)
00:14:48.220109 work resource/Milestone XProtect Management Server [node/Cluster1]: not working -> working (started)
00:14:48.220109 state resource/Milestone XProtect Event Server: Offline -> OnlinePending (bring-online)
00:14:48.220109 state component/Management Server on Cluster1: Stopped -> Starting (start)
00:14:51.182633 state resource/Milestone XProtect Data Collector Server: OnlinePending -> Failed (call-done)
00:14:51.182633 detect resource/Milestone XProtect Data Collector Server [node/Cluster1]: (call) = 891182633
00:14:51.182633 event node/Cluster1 [resource/Milestone XProtect Data Collector Server]: System error -> - (the service could not be started) = 1041
00:14:51.182633 event node/Cluster1 [resource/Milestone XProtect Data Collector Server]: System error -> - (a resource of a role failed) = 1069
00:14:51.182633 count resource/Milestone XProtect Data Collector Server: 1 -> allowed (RestartThreshold) = 1
00:14:51.182633 wait resource/Milestone XProtect Data Collector Server: (RestartDelay) = 891682633
00:14:51.182633 state group/Milestone XProtect Management Server: Pending -> Failed (resources)
00:14:51.682633 state resource/Milestone XProtect Data Collector Server: Failed -> OnlinePending (restart)
00:14:51.682633 state group/Milestone XProtect Management Server: Failed -> Pending (resources)
00:14:55.316963 state resource/Milestone XProtect Log Server: OnlinePending -> Online (call-done)
00:14:55.316963 work resource/Milestone XProtect Log Server [node/Cluster1]: not working -> working (started)
00:14:55.316963 state component/Log Server on Cluster1: Stopped -> Starting (start)
00:15:01.142190 state component/Log Server on Cluster1: Starting -> Running (started)
00:15:01.142190 work client/Logging [node/Cluster1]: not working -> working (all is there)
00:15:02.184949 state resource/Milestone XProtect Data Collector Server: OnlinePending -> Failed (call-done)
00:15:02.184949 detect resource/Milestone XProtect Data Collector Server [node/Cluster1]: (call) = 902184949
00:15:02.184949 event node/Cluster1 [resource/Milestone XProtect Data Collector Server]: System error -> - (the service could not be started) = 1041
00:15:02.184949 event node/Cluster1 [resource/Milestone XProtect Data Collector Server]: System error -> - (a resource of a role failed) = 1069
00:15:02.184949 count resource/Milestone XProtect Data Collector Server: 1 -> refused (RestartThreshold) = 1
00:15:02.184949 state group/Milestone XProtect Management Server: Pending -> Failed (resources)
00:15:02.184949 count group/Milestone XProtect Management Server: 2 -> refused (FailoverThreshold) = 2
00:15:02.184949 event node/Cluster1 [group/Milestone XProtect Management Server]: System error -> - (the role used up its failover threshold and is left failed) = 1254
00:15:02.184949 event node/Cluster1 [group/Milestone XProtect Management Server]: System error -> - (the role could not be brought completely online or offline) = 1205
00:15:02.184949 wait resource/Milestone XProtect Data Collector Server: (RetryPeriodOnFailure) = 4502184949
00:15:05.555080 state resource/Milestone XProtect Event Server: OnlinePending -> Online (call-done)
00:15:05.555080 work resource/Milestone XProtect Event Server [node/Cluster1]: not working -> working (started)
00:15:05.555080 state component/Event Server on Cluster1: Stopped -> Starting (start)
00:15:28.995952 state component/Event Server on Cluster1: Starting -> Waiting (started)
00:15:37.327355 state component/Management Server on Cluster1: Starting -> Running (started)
00:15:37.327355 work client/Log in [node/Cluster1]: not working -> working (all is there)
00:15:37.327355 work client/Log in by external provider [node/Cluster1]: not working -> working (all is there)
00:15:37.327355 work client/Configuration [node/Cluster1]: not working -> working (all is there)
00:15:37.327355 work client/Reports [node/Cluster1]: not working -> working (all is there)
00:15:37.327355 work client/API [node/Cluster1]: not working -> not working (the service does not work)
00:15:42.485593 state component/Smart Client OPS1 on OPS1: Waiting -> Running (reconnected)
00:15:46.262771 state component/API Gateway on Cluster2: Waiting -> Running (reconnected)
00:15:50.192334 state component/API Gateway on Cluster1: Waiting -> Running (reconnected)
00:15:50.192334 work client/API [node/Cluster1]: not working -> working (all is there)
00:15:56.413690 state component/Management Client ADM1 on ADM1: Waiting -> Running (reconnected)
00:15:57.843590 state component/Recording Server REC1 on REC1: Waiting -> Running (reconnected)
00:16:01.983643 state component/Failover Recording Server FOREC1 on FOREC1: Waiting -> Running (reconnected)
00:16:10.873794 state component/Recording Server REC2 on REC2: Waiting -> Running (reconnected)
00:16:13.922666 state component/Event Server on Cluster1: Waiting -> Running (reconnected)
00:16:13.922666 work client/Events and alarms [node/Cluster1]: not working -> working (all is there)
00:16:22.028188 state component/Mobile Server MOB1 on MOB1: Waiting -> Running (reconnected)
00:16:22.028188 work client/Mobile and web [computer/MOB1]: not working -> working (all is there)
