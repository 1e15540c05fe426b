# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/out1 [node/Cluster1]: (Uninstall-ManagementServer)
00:10:00.000000 step action/out1 [node/Cluster1]: (the services are stopped and removed) = 169812683
00:12:49.812683 work resource/Milestone XProtect Management Server [node/Cluster1]: working -> not working (removed)
00:12:49.812683 work resource/Milestone XProtect Event Server [node/Cluster1]: working -> not working (provider)
00:12:49.812683 work resource/Milestone XProtect Log Server [node/Cluster1]: working -> not working (removed)
00:12:49.812683 work resource/Milestone XProtect Data Collector Server [node/Cluster1]: working -> not working (removed)
00:12:49.812683 state component/Management Server on Cluster1: Running -> Stopped (stop)
00:12:49.812683 work client/Log in: working -> not working (no Management Server that works answers at its address)
00:12:49.812683 work client/Log in by external provider: working -> not working (no Management Server that works answers at its address)
00:12:49.812683 work client/Configuration: working -> not working (no Management Server that works answers at its address)
00:12:49.812683 work client/Reports: working -> not working (no Management Server works)
00:12:49.812683 work client/API: working -> not working (no Management Server works)
00:12:49.812683 state component/Event Server on Cluster1: Running -> Stopped (stop)
00:12:49.812683 work client/Events and alarms: working -> not working (the service does not work)
00:12:49.812683 state component/Log Server on Cluster1: Running -> Stopped (stop)
00:12:49.812683 work client/Logging: working -> not working (the service does not work)
00:12:49.812683 state component/Data Collector on Cluster1: Running -> Stopped (stop)
00:12:49.812683 work client/System monitor: working -> not working (the service does not work)
00:12:49.812683 state component/Identity Provider on Cluster1: Running -> Stopped (stop)
00:12:49.812683 state component/API Gateway on Cluster1: Running -> Stopped (stop)
00:12:49.812683 state component/Service Channel on Cluster1: Running -> Stopped (stop)
00:12:49.812683 state component/Report Server on Cluster1: Running -> Stopped (stop)
00:12:49.812683 state component/Management Server on Cluster1: Stopped -> NotInstalled (remove)
00:12:49.812683 state component/API Gateway on Cluster2: Running -> Waiting (need-lost)
00:12:49.812683 state component/Recording Server REC1 on REC1: Running -> Waiting (need-lost)
00:12:49.812683 state component/Recording Server REC2 on REC2: Running -> Waiting (need-lost)
00:12:49.812683 state component/Failover Recording Server FOREC1 on FOREC1: Running -> Waiting (need-lost)
00:12:49.812683 state component/Mobile Server MOB1 on MOB1: Running -> Waiting (need-lost)
00:12:49.812683 work client/Mobile and web: working -> not working (the service does not work)
00:12:49.812683 state component/Smart Client OPS1 on OPS1: Running -> Waiting (need-lost)
00:12:49.812683 state component/Management Client ADM1 on ADM1: Running -> Waiting (need-lost)
00:12:49.812683 state component/Event Server on Cluster1: Stopped -> NotInstalled (remove)
00:12:49.812683 state component/Log Server on Cluster1: Stopped -> NotInstalled (remove)
00:12:49.812683 state component/Data Collector on Cluster1: Stopped -> NotInstalled (remove)
00:12:49.812683 state component/Identity Provider on Cluster1: Stopped -> NotInstalled (remove)
00:12:49.812683 state component/API Gateway on Cluster1: Stopped -> NotInstalled (remove)
00:12:49.812683 state component/Service Channel on Cluster1: Stopped -> NotInstalled (remove)
00:12:49.812683 state component/Report Server on Cluster1: Stopped -> NotInstalled (remove)
00:12:51.431613 detect resource/Milestone XProtect Log Server [node/Cluster1]: (LooksAlive) = 766431613
00:12:51.431613 state resource/Milestone XProtect Log Server: Online -> Failed (failure)
00:12:51.431613 event node/Cluster1 [resource/Milestone XProtect Log Server]: System error -> - (the service stopped after it was online) = 1042
00:12:51.431613 event node/Cluster1 [resource/Milestone XProtect Log Server]: System error -> - (a resource of a role failed) = 1069
00:12:51.431613 count resource/Milestone XProtect Log Server: 1 -> allowed (RestartThreshold) = 1
00:12:51.431613 wait resource/Milestone XProtect Log Server: (RestartDelay) = 771931613
00:12:51.431613 state group/Milestone XProtect Management Server: Online -> Failed (resources)
00:12:51.931613 state resource/Milestone XProtect Log Server: Failed -> OnlinePending (restart)
00:12:51.931613 state group/Milestone XProtect Management Server: Failed -> Pending (resources)
00:12:52.978018 detect resource/Milestone XProtect Management Server [node/Cluster1]: (LooksAlive) = 767978018
00:12:52.978018 state resource/Milestone XProtect Management Server: Online -> Failed (failure)
00:12:52.978018 event node/Cluster1 [resource/Milestone XProtect Management Server]: System error -> - (the service stopped after it was online) = 1042
00:12:52.978018 event node/Cluster1 [resource/Milestone XProtect Management Server]: System error -> - (a resource of a role failed) = 1069
00:12:52.978018 count resource/Milestone XProtect Management Server: 1 -> allowed (RestartThreshold) = 1
00:12:52.978018 wait resource/Milestone XProtect Management Server: (RestartDelay) = 773478018
00:12:52.978018 state group/Milestone XProtect Management Server: Pending -> Failed (resources)
00:12:52.978018 state resource/Milestone XProtect Event Server: Online -> Offline (provider-lost)
00:12:53.478018 state resource/Milestone XProtect Management Server: Failed -> OnlinePending (restart)
00:12:53.478018 state group/Milestone XProtect Management Server: Failed -> Pending (resources)
00:12:53.867123 detect resource/Milestone XProtect Data Collector Server [node/Cluster1]: (LooksAlive) = 768867123
00:12:53.867123 state resource/Milestone XProtect Data Collector Server: Online -> Failed (failure)
00:12:53.867123 event node/Cluster1 [resource/Milestone XProtect Data Collector Server]: System error -> - (the service stopped after it was online) = 1042
00:12:53.867123 event node/Cluster1 [resource/Milestone XProtect Data Collector Server]: System error -> - (a resource of a role failed) = 1069
00:12:53.867123 count resource/Milestone XProtect Data Collector Server: 1 -> allowed (RestartThreshold) = 1
00:12:53.867123 wait resource/Milestone XProtect Data Collector Server: (RestartDelay) = 774367123
00:12:53.867123 state group/Milestone XProtect Management Server: Pending -> Failed (resources)
00:12:54.367123 state resource/Milestone XProtect Data Collector Server: Failed -> OnlinePending (restart)
00:12:54.367123 state group/Milestone XProtect Management Server: Failed -> Pending (resources)
00:13:04.967712 state resource/Milestone XProtect Management Server: OnlinePending -> Failed (call-done)
00:13:04.967712 detect resource/Milestone XProtect Management Server [node/Cluster1]: (call) = 784967712
00:13:04.967712 event node/Cluster1 [resource/Milestone XProtect Management Server]: System error -> - (the service could not be started) = 1041
00:13:04.967712 event node/Cluster1 [resource/Milestone XProtect Management Server]: System error -> - (a resource of a role failed) = 1069
00:13:04.967712 count resource/Milestone XProtect Management Server: 1 -> refused (RestartThreshold) = 1
00:13:04.967712 state group/Milestone XProtect Management Server: Pending -> Failed (resources)
00:13:04.967712 count group/Milestone XProtect Management Server: 2 -> allowed (FailoverThreshold) = 1
00:13:04.967712 event node/Cluster1 [group/Milestone XProtect Management Server]: Operational info -> - (failover of the role) = 1153
00:13:04.967712 state resource/Milestone XProtect Log Server: OnlinePending -> OfflinePending (take-offline)
00:13:04.967712 state resource/Milestone XProtect Data Collector Server: OnlinePending -> OfflinePending (take-offline)
00:13:09.587677 state resource/Milestone XProtect Log Server: OfflinePending -> Offline (call-done)
00:13:16.497525 state resource/Milestone XProtect Data Collector Server: OfflinePending -> Offline (call-done)
00:13:16.497525 state resource/MILESTONE: Online -> OfflinePending (take-offline)
00:13:16.497525 work resource/MILESTONE [node/Cluster1]: working -> not working (stopped)
00:13:16.797525 state resource/MILESTONE: OfflinePending -> Offline (call-done)
00:13:16.797525 state resource/Milestone IP Address: Online -> OfflinePending (take-offline)
00:13:16.797525 work resource/Milestone IP Address [node/Cluster1]: working -> not working (stopped)
00:13:16.997525 state resource/Milestone IP Address: OfflinePending -> Offline (call-done)
00:13:16.997525 owner group/Milestone XProtect Management Server: node/Cluster1 -> node/Cluster2 (Failover) = 1
00:13:16.997525 event node/Cluster2 [group/Milestone XProtect Management Server]: Operational info -> - (the role moves) = 1641
00:13:16.997525 event node/Cluster2 [group/Milestone XProtect Management Server]: Operational info -> - (bringing the role online) = 1200
00:13:16.997525 state resource/Milestone XProtect Management Server: Failed -> Offline (moved-away)
00:13:16.997525 state group/Milestone XProtect Management Server: Failed -> Offline (resources)
00:13:16.997525 state resource/Milestone IP Address: Offline -> OnlinePending (bring-online)
00:13:16.997525 state group/Milestone XProtect Management Server: Offline -> Pending (resources)
00:13:18.045622 state resource/Milestone IP Address: OnlinePending -> Online (call-done)
00:13:18.045622 work resource/Milestone IP Address [node/Cluster2]: not working -> working (started)
00:13:18.045622 state group/Milestone XProtect Management Server: Pending -> PartialOnline (resources)
00:13:18.045622 state resource/MILESTONE: Offline -> OnlinePending (bring-online)
00:13:18.045622 state group/Milestone XProtect Management Server: PartialOnline -> Pending (resources)
00:13:19.917232 state resource/MILESTONE: OnlinePending -> Online (call-done)
00:13:19.917232 work resource/MILESTONE [node/Cluster2]: not working -> working (started)
00:13:19.917232 state group/Milestone XProtect Management Server: Pending -> PartialOnline (resources)
00:13:19.917232 state resource/Milestone XProtect Management Server: Offline -> OnlinePending (bring-online)
00:13:19.917232 state group/Milestone XProtect Management Server: PartialOnline -> Pending (resources)
00:13:19.917232 state resource/Milestone XProtect Log Server: Offline -> OnlinePending (bring-online)
00:13:19.917232 state resource/Milestone XProtect Data Collector Server: Offline -> OnlinePending (bring-online)
00:13:27.555984 state resource/Milestone XProtect Management Server: OnlinePending -> Online (call-done)
00:13:27.555984 work resource/Milestone XProtect Management Server [node/Cluster2]: not working -> working (started)
00:13:27.555984 state resource/Milestone XProtect Event Server: Offline -> OnlinePending (bring-online)
00:13:27.555984 state component/Management Server on Cluster2: Stopped -> Starting (start)
00:13:34.652838 state resource/Milestone XProtect Log Server: OnlinePending -> Online (call-done)
00:13:34.652838 work resource/Milestone XProtect Log Server [node/Cluster2]: not working -> working (started)
00:13:34.652838 state component/Log Server on Cluster2: Stopped -> Starting (start)
00:13:35.519641 state resource/Milestone XProtect Event Server: OnlinePending -> Online (call-done)
00:13:35.519641 work resource/Milestone XProtect Event Server [node/Cluster2]: not working -> working (started)
00:13:35.519641 state component/Event Server on Cluster2: Stopped -> Starting (start)
00:13:38.647849 state resource/Milestone XProtect Data Collector Server: OnlinePending -> Online (call-done)
00:13:38.647849 work resource/Milestone XProtect Data Collector Server [node/Cluster2]: not working -> working (started)
00:13:38.647849 state group/Milestone XProtect Management Server: Pending -> Online (resources)
00:13:38.647849 event node/Cluster2 [group/Milestone XProtect Management Server]: Operational info -> - (the role is online) = 1201
00:13:38.647849 state component/Data Collector on Cluster2: Stopped -> Starting (start)
00:13:43.843537 state component/Log Server on Cluster2: Starting -> Running (started)
00:13:43.843537 work client/Logging [node/Cluster2]: not working -> working (all is there)
00:13:46.996916 state component/Data Collector on Cluster2: Starting -> Waiting (started)
00:14:05.697615 state component/Event Server on Cluster2: Starting -> Waiting (started)
00:14:45.257155 state component/Management Server on Cluster2: Starting -> Running (started)
00:14:45.257155 work client/Log in [node/Cluster2]: not working -> working (all is there)
00:14:45.257155 work client/Log in by external provider [node/Cluster2]: not working -> working (all is there)
00:14:45.257155 work client/Configuration [node/Cluster2]: not working -> working (all is there)
00:14:45.257155 work client/Reports [node/Cluster2]: not working -> working (all is there)
00:14:45.257155 work client/API [node/Cluster2]: not working -> not working (the service does not work)
00:14:50.415393 state component/Smart Client OPS1 on OPS1: Waiting -> Running (reconnected)
00:14:54.192571 state component/API Gateway on Cluster2: Waiting -> Running (reconnected)
00:14:54.192571 work client/API [node/Cluster2]: not working -> working (all is there)
00:14:57.253470 state component/Data Collector on Cluster2: Waiting -> Running (reconnected)
00:14:57.253470 work client/System monitor [node/Cluster2]: not working -> working (all is there)
00:15:04.343490 state component/Management Client ADM1 on ADM1: Waiting -> Running (reconnected)
00:15:05.773390 state component/Recording Server REC1 on REC1: Waiting -> Running (reconnected)
00:15:09.913443 state component/Failover Recording Server FOREC1 on FOREC1: Waiting -> Running (reconnected)
00:15:18.803594 state component/Recording Server REC2 on REC2: Waiting -> Running (reconnected)
00:15:29.957988 state component/Mobile Server MOB1 on MOB1: Waiting -> Running (reconnected)
00:15:29.957988 work client/Mobile and web [computer/MOB1]: not working -> working (all is there)
00:15:33.366121 state component/Event Server on Cluster2: Waiting -> Running (reconnected)
00:15:33.366121 work client/Events and alarms [node/Cluster2]: not working -> working (all is there)
00:25:00.000000 action action/out2 [node/Cluster2]: (Uninstall-ManagementServer)
00:25:00.000000 step action/out2 [node/Cluster2]: (the services are stopped and removed) = 199684670
00:28:19.684670 work resource/Milestone XProtect Management Server [node/Cluster2]: working -> not working (removed)
00:28:19.684670 work resource/Milestone XProtect Event Server [node/Cluster2]: working -> not working (provider)
00:28:19.684670 work resource/Milestone XProtect Log Server [node/Cluster2]: working -> not working (removed)
00:28:19.684670 work resource/Milestone XProtect Data Collector Server [node/Cluster2]: working -> not working (removed)
00:28:19.684670 state component/Management Server on Cluster2: Running -> Stopped (stop)
00:28:19.684670 work client/Log in: working -> not working (no Management Server that works answers at its address)
00:28:19.684670 work client/Log in by external provider: working -> not working (no Management Server that works answers at its address)
00:28:19.684670 work client/Configuration: working -> not working (no Management Server that works answers at its address)
00:28:19.684670 work client/Reports: working -> not working (no Management Server works)
00:28:19.684670 work client/API: working -> not working (no Management Server works)
00:28:19.684670 state component/Event Server on Cluster2: Running -> Stopped (stop)
00:28:19.684670 work client/Events and alarms: working -> not working (the service does not work)
00:28:19.684670 state component/Log Server on Cluster2: Running -> Stopped (stop)
00:28:19.684670 work client/Logging: working -> not working (the service does not work)
00:28:19.684670 state component/Data Collector on Cluster2: Running -> Stopped (stop)
00:28:19.684670 work client/System monitor: working -> not working (the service does not work)
00:28:19.684670 state component/Identity Provider on Cluster2: Running -> Stopped (stop)
00:28:19.684670 state component/API Gateway on Cluster2: Running -> Stopped (stop)
00:28:19.684670 state component/Service Channel on Cluster2: Running -> Stopped (stop)
00:28:19.684670 state component/Report Server on Cluster2: Running -> Stopped (stop)
00:28:19.684670 state component/Management Server on Cluster2: Stopped -> NotInstalled (remove)
00:28:19.684670 state component/Recording Server REC1 on REC1: Running -> Waiting (need-lost)
00:28:19.684670 state component/Recording Server REC2 on REC2: Running -> Waiting (need-lost)
00:28:19.684670 state component/Failover Recording Server FOREC1 on FOREC1: Running -> Waiting (need-lost)
00:28:19.684670 state component/Mobile Server MOB1 on MOB1: Running -> Waiting (need-lost)
00:28:19.684670 work client/Mobile and web: working -> not working (the service does not work)
00:28:19.684670 state component/Smart Client OPS1 on OPS1: Running -> Waiting (need-lost)
00:28:19.684670 state component/Management Client ADM1 on ADM1: Running -> Waiting (need-lost)
00:28:19.684670 state component/Event Server on Cluster2: Stopped -> NotInstalled (remove)
00:28:19.684670 state component/Log Server on Cluster2: Stopped -> NotInstalled (remove)
00:28:19.684670 state component/Data Collector on Cluster2: Stopped -> NotInstalled (remove)
00:28:19.684670 state component/Identity Provider on Cluster2: Stopped -> NotInstalled (remove)
00:28:19.684670 state component/API Gateway on Cluster2: Stopped -> NotInstalled (remove)
00:28:19.684670 state component/Service Channel on Cluster2: Stopped -> NotInstalled (remove)
00:28:19.684670 state component/Report Server on Cluster2: Stopped -> NotInstalled (remove)
00:28:20.519641 detect resource/Milestone XProtect Event Server [node/Cluster2]: (LooksAlive) = 1695519641
00:28:20.519641 state resource/Milestone XProtect Event Server: Online -> Failed (failure)
00:28:20.519641 event node/Cluster2 [resource/Milestone XProtect Event Server]: System error -> - (the service stopped after it was online) = 1042
00:28:20.519641 event node/Cluster2 [resource/Milestone XProtect Event Server]: System error -> - (a resource of a role failed) = 1069
00:28:20.519641 count resource/Milestone XProtect Event Server: 1 -> allowed (RestartThreshold) = 1
00:28:20.519641 wait resource/Milestone XProtect Event Server: (RestartDelay) = 1701019641
00:28:20.519641 state group/Milestone XProtect Management Server: Online -> Failed (resources)
00:28:21.019641 state resource/Milestone XProtect Event Server: Failed -> OnlinePending (restart)
00:28:21.019641 state group/Milestone XProtect Management Server: Failed -> Pending (resources)
00:28:22.555984 detect resource/Milestone XProtect Management Server [node/Cluster2]: (LooksAlive) = 1697555984
00:28:22.555984 state resource/Milestone XProtect Management Server: Online -> Failed (failure)
00:28:22.555984 event node/Cluster2 [resource/Milestone XProtect Management Server]: System error -> - (the service stopped after it was online) = 1042
00:28:22.555984 event node/Cluster2 [resource/Milestone XProtect Management Server]: System error -> - (a resource of a role failed) = 1069
00:28:22.555984 count resource/Milestone XProtect Management Server: 1 -> allowed (RestartThreshold) = 1
00:28:22.555984 wait resource/Milestone XProtect Management Server: (RestartDelay) = 1703055984
00:28:22.555984 state group/Milestone XProtect Management Server: Pending -> Failed (resources)
00:28:22.555984 state resource/Milestone XProtect Event Server: OnlinePending -> Offline (provider-lost)
00:28:23.055984 state resource/Milestone XProtect Management Server: Failed -> OnlinePending (restart)
00:28:23.055984 state group/Milestone XProtect Management Server: Failed -> Pending (resources)
00:28:23.647849 detect resource/Milestone XProtect Data Collector Server [node/Cluster2]: (LooksAlive) = 1698647849
00:28:23.647849 state resource/Milestone XProtect Data Collector Server: Online -> Failed (failure)
00:28:23.647849 event node/Cluster2 [resource/Milestone XProtect Data Collector Server]: System error -> - (the service stopped after it was online) = 1042
00:28:23.647849 event node/Cluster2 [resource/Milestone XProtect Data Collector Server]: System error -> - (a resource of a role failed) = 1069
00:28:23.647849 count resource/Milestone XProtect Data Collector Server: 1 -> allowed (RestartThreshold) = 1
00:28:23.647849 wait resource/Milestone XProtect Data Collector Server: (RestartDelay) = 1704147849
00:28:23.647849 state group/Milestone XProtect Management Server: Pending -> Failed (resources)
00:28:24.147849 state resource/Milestone XProtect Data Collector Server: Failed -> OnlinePending (restart)
00:28:24.147849 state group/Milestone XProtect Management Server: Failed -> Pending (resources)
00:28:24.652838 detect resource/Milestone XProtect Log Server [node/Cluster2]: (LooksAlive) = 1699652838
00:28:24.652838 state resource/Milestone XProtect Log Server: Online -> Failed (failure)
00:28:24.652838 event node/Cluster2 [resource/Milestone XProtect Log Server]: System error -> - (the service stopped after it was online) = 1042
00:28:24.652838 event node/Cluster2 [resource/Milestone XProtect Log Server]: System error -> - (a resource of a role failed) = 1069
00:28:24.652838 count resource/Milestone XProtect Log Server: 1 -> allowed (RestartThreshold) = 1
00:28:24.652838 wait resource/Milestone XProtect Log Server: (RestartDelay) = 1705152838
00:28:24.652838 state group/Milestone XProtect Management Server: Pending -> Failed (resources)
00:28:25.152838 state resource/Milestone XProtect Log Server: Failed -> OnlinePending (restart)
00:28:25.152838 state group/Milestone XProtect Management Server: Failed -> Pending (resources)
00:28:33.235405 state resource/Milestone XProtect Log Server: OnlinePending -> Failed (call-done)
00:28:33.235405 detect resource/Milestone XProtect Log Server [node/Cluster2]: (call) = 1713235405
00:28:33.235405 event node/Cluster2 [resource/Milestone XProtect Log Server]: System error -> - (the service could not be started) = 1041
00:28:33.235405 event node/Cluster2 [resource/Milestone XProtect Log Server]: System error -> - (a resource of a role failed) = 1069
00:28:33.235405 count resource/Milestone XProtect Log Server: 1 -> refused (RestartThreshold) = 1
00:28:33.235405 state group/Milestone XProtect Management Server: Pending -> Failed (resources)
00:28:33.235405 count group/Milestone XProtect Management Server: 2 -> allowed (FailoverThreshold) = 2
00:28:33.235405 event node/Cluster2 [group/Milestone XProtect Management Server]: Operational info -> - (failover of the role) = 1153
00:28:33.235405 state resource/Milestone XProtect Management Server: OnlinePending -> OfflinePending (take-offline)
00:28:33.235405 state resource/Milestone XProtect Data Collector Server: OnlinePending -> OfflinePending (take-offline)
00:28:44.148517 state resource/Milestone XProtect Data Collector Server: OfflinePending -> Offline (call-done)
00:28:44.804060 state resource/Milestone XProtect Management Server: OfflinePending -> Offline (call-done)
00:28:44.804060 state resource/MILESTONE: Online -> OfflinePending (take-offline)
00:28:44.804060 work resource/MILESTONE [node/Cluster2]: working -> not working (stopped)
00:28:45.104060 state resource/MILESTONE: OfflinePending -> Offline (call-done)
00:28:45.104060 state resource/Milestone IP Address: Online -> OfflinePending (take-offline)
00:28:45.104060 work resource/Milestone IP Address [node/Cluster2]: working -> not working (stopped)
00:28:45.304060 state resource/Milestone IP Address: OfflinePending -> Offline (call-done)
00:28:45.304060 owner group/Milestone XProtect Management Server: node/Cluster2 -> node/Cluster1 (Failover) = 2
00:28:45.304060 event node/Cluster1 [group/Milestone XProtect Management Server]: Operational info -> - (the role moves) = 1641
00:28:45.304060 event node/Cluster1 [group/Milestone XProtect Management Server]: Operational info -> - (bringing the role online) = 1200
00:28:45.304060 state resource/Milestone XProtect Log Server: Failed -> Offline (moved-away)
00:28:45.304060 state group/Milestone XProtect Management Server: Failed -> Offline (resources)
00:28:45.304060 state resource/Milestone IP Address: Offline -> OnlinePending (bring-online)
00:28:45.304060 state group/Milestone XProtect Management Server: Offline -> Pending (resources)
00:28:46.493949 state resource/Milestone IP Address: OnlinePending -> Online (call-done)
00:28:46.493949 work resource/Milestone IP Address [node/Cluster1]: not working -> working (started)
00:28:46.493949 state group/Milestone XProtect Management Server: Pending -> PartialOnline (resources)
00:28:46.493949 state resource/MILESTONE: Offline -> OnlinePending (bring-online)
00:28:46.493949 state group/Milestone XProtect Management Server: PartialOnline -> Pending (resources)
00:28:48.837304 state resource/MILESTONE: OnlinePending -> Online (call-done)
00:28:48.837304 work resource/MILESTONE [node/Cluster1]: not working -> working (started)
00:28:48.837304 state group/Milestone XProtect Management Server: Pending -> PartialOnline (resources)
00:28:48.837304 state resource/Milestone XProtect Management Server: Offline -> OnlinePending (bring-online)
00:28:48.837304 state group/Milestone XProtect Management Server: PartialOnline -> Pending (resources)
00:28:48.837304 state resource/Milestone XProtect Log Server: Offline -> OnlinePending (bring-online)
00:28:48.837304 state resource/Milestone XProtect Data Collector Server: Offline -> OnlinePending (bring-online)
00:28:55.951552 state resource/Milestone XProtect Log Server: OnlinePending -> Failed (call-done)
00:28:55.951552 detect resource/Milestone XProtect Log Server [node/Cluster1]: (call) = 1735951552
00:28:55.951552 event node/Cluster1 [resource/Milestone XProtect Log Server]: System error -> - (the service could not be started) = 1041
00:28:55.951552 event node/Cluster1 [resource/Milestone XProtect Log Server]: System error -> - (a resource of a role failed) = 1069
00:28:55.951552 count resource/Milestone XProtect Log Server: 1 -> allowed (RestartThreshold) = 1
00:28:55.951552 wait resource/Milestone XProtect Log Server: (RestartDelay) = 1736451552
00:28:55.951552 state group/Milestone XProtect Management Server: Pending -> Failed (resources)
00:28:56.451552 state resource/Milestone XProtect Log Server: Failed -> OnlinePending (restart)
00:28:56.451552 state group/Milestone XProtect Management Server: Failed -> Pending (resources)
00:28:59.438580 state resource/Milestone XProtect Data Collector Server: OnlinePending -> Failed (call-done)
00:28:59.438580 detect resource/Milestone XProtect Data Collector Server [node/Cluster1]: (call) = 1739438580
00:28:59.438580 event node/Cluster1 [resource/Milestone XProtect Data Collector Server]: System error -> - (the service could not be started) = 1041
00:28:59.438580 event node/Cluster1 [resource/Milestone XProtect Data Collector Server]: System error -> - (a resource of a role failed) = 1069
00:28:59.438580 count resource/Milestone XProtect Data Collector Server: 1 -> allowed (RestartThreshold) = 1
00:28:59.438580 wait resource/Milestone XProtect Data Collector Server: (RestartDelay) = 1739938580
00:28:59.438580 state group/Milestone XProtect Management Server: Pending -> Failed (resources)
00:28:59.938580 state resource/Milestone XProtect Data Collector Server: Failed -> OnlinePending (restart)
00:28:59.938580 state group/Milestone XProtect Management Server: Failed -> Pending (resources)
00:29:02.850478 state resource/Milestone XProtect Management Server: OnlinePending -> Failed (call-done)
00:29:02.850478 detect resource/Milestone XProtect Management Server [node/Cluster1]: (call) = 1742850478
00:29:02.850478 event node/Cluster1 [resource/Milestone XProtect Management Server]: System error -> - (the service could not be started) = 1041
00:29:02.850478 event node/Cluster1 [resource/Milestone XProtect Management Server]: System error -> - (a resource of a role failed) = 1069
00:29:02.850478 count resource/Milestone XProtect Management Server: 1 -> allowed (RestartThreshold) = 1
00:29:02.850478 wait resource/Milestone XProtect Management Server: (RestartDelay) = 1743350478
00:29:02.850478 state group/Milestone XProtect Management Server: Pending -> Failed (resources)
00:29:03.350478 state resource/Milestone XProtect Management Server: Failed -> OnlinePending (restart)
00:29:03.350478 state group/Milestone XProtect Management Server: Failed -> Pending (resources)
00:29:10.440896 state resource/Milestone XProtect Data Collector Server: OnlinePending -> Failed (call-done)
00:29:10.440896 detect resource/Milestone XProtect Data Collector Server [node/Cluster1]: (call) = 1750440896
00:29:10.440896 event node/Cluster1 [resource/Milestone XProtect Data Collector Server]: System error -> - (the service could not be started) = 1041
00:29:10.440896 event node/Cluster1 [resource/Milestone XProtect Data Collector Server]: System error -> - (a resource of a role failed) = 1069
00:29:10.440896 count resource/Milestone XProtect Data Collector Server: 1 -> refused (RestartThreshold) = 1
00:29:10.440896 state group/Milestone XProtect Management Server: Pending -> Failed (resources)
00:29:10.440896 count group/Milestone XProtect Management Server: 2 -> refused (FailoverThreshold) = 2
00:29:10.440896 event node/Cluster1 [group/Milestone XProtect Management Server]: System error -> - (the role used up its failover threshold and is left failed) = 1254
00:29:10.440896 event node/Cluster1 [group/Milestone XProtect Management Server]: System error -> - (the role could not be brought completely online or offline) = 1205
00:29:10.440896 wait resource/Milestone XProtect Data Collector Server: (RetryPeriodOnFailure) = 5350440896
00:29:11.648399 state resource/Milestone XProtect Log Server: OnlinePending -> Failed (call-done)
00:29:11.648399 detect resource/Milestone XProtect Log Server [node/Cluster1]: (call) = 1751648399
00:29:11.648399 event node/Cluster1 [resource/Milestone XProtect Log Server]: System error -> - (the service could not be started) = 1041
00:29:11.648399 event node/Cluster1 [resource/Milestone XProtect Log Server]: System error -> - (a resource of a role failed) = 1069
00:29:11.648399 count resource/Milestone XProtect Log Server: 1 -> refused (RestartThreshold) = 1
00:29:11.648399 count group/Milestone XProtect Management Server: 2 -> refused (FailoverThreshold) = 2
00:29:11.648399 event node/Cluster1 [group/Milestone XProtect Management Server]: System error -> - (the role used up its failover threshold and is left failed) = 1254
00:29:11.648399 event node/Cluster1 [group/Milestone XProtect Management Server]: System error -> - (the role could not be brought completely online or offline) = 1205
00:29:11.648399 wait resource/Milestone XProtect Log Server: (RetryPeriodOnFailure) = 5351648399
00:29:16.685883 state resource/Milestone XProtect Management Server: OnlinePending -> Failed (call-done)
00:29:16.685883 detect resource/Milestone XProtect Management Server [node/Cluster1]: (call) = 1756685883
00:29:16.685883 event node/Cluster1 [resource/Milestone XProtect Management Server]: System error -> - (the service could not be started) = 1041
00:29:16.685883 event node/Cluster1 [resource/Milestone XProtect Management Server]: System error -> - (a resource of a role failed) = 1069
00:29:16.685883 count resource/Milestone XProtect Management Server: 1 -> refused (RestartThreshold) = 1
00:29:16.685883 count group/Milestone XProtect Management Server: 2 -> refused (FailoverThreshold) = 2
00:29:16.685883 event node/Cluster1 [group/Milestone XProtect Management Server]: System error -> - (the role used up its failover threshold and is left failed) = 1254
00:29:16.685883 event node/Cluster1 [group/Milestone XProtect Management Server]: System error -> - (the role could not be brought completely online or offline) = 1205
00:29:16.685883 wait resource/Milestone XProtect Management Server: (RetryPeriodOnFailure) = 5356685883
00:32:00.000000 action action/in1 [node/Cluster1]: (Install-ManagementServer)
00:32:00.000000 step action/in1 [node/Cluster1]: (the installer unpacks and asks) = 155705113
00:34:35.705113 step action/in1 [node/Cluster1]: (the database is chosen, or made) = 27727965
00:35:03.433078 step action/in1 [node/Cluster1]: (the services are installed and started) = 420360174
00:42:03.793252 state component/Management Server on Cluster1: NotInstalled -> Stopped (install)
00:42:03.793252 state component/Event Server on Cluster1: NotInstalled -> Stopped (install)
00:42:03.793252 state component/Log Server on Cluster1: NotInstalled -> Stopped (install)
00:42:03.793252 state component/Data Collector on Cluster1: NotInstalled -> Stopped (install)
00:42:03.793252 state component/Identity Provider on Cluster1: NotInstalled -> Stopped (install)
00:42:03.793252 state component/API Gateway on Cluster1: NotInstalled -> Stopped (install)
00:42:03.793252 state component/Service Channel on Cluster1: NotInstalled -> Stopped (install)
00:42:03.793252 state component/Report Server on Cluster1: NotInstalled -> Stopped (install)
00:42:03.793252 state component/Identity Provider on Cluster1: Stopped -> Starting (start)
00:42:03.793252 state component/API Gateway on Cluster1: Stopped -> Starting (start)
00:42:03.793252 state component/Service Channel on Cluster1: Stopped -> Starting (start)
00:42:03.793252 state component/Report Server on Cluster1: Stopped -> Starting (start)
00:42:06.678115 state component/Report Server on Cluster1: Starting -> Running (started)
00:42:07.995962 state component/Service Channel on Cluster1: Starting -> Running (started)
00:42:10.886801 state component/Identity Provider on Cluster1: Starting -> Running (started)
00:42:15.698460 state component/API Gateway on Cluster1: Starting -> Waiting (started)
01:02:00.000000 action action/in2 [node/Cluster2]: (Install-ManagementServer)
01:02:00.000000 step action/in2 [node/Cluster2]: (the installer unpacks and asks) = 88906480
01:03:28.906480 step action/in2 [node/Cluster2]: (the database is chosen, or made) = 44188207
01:04:13.094687 step action/in2 [node/Cluster2]: (the services are installed and started) = 541414568
01:13:14.509255 state component/Management Server on Cluster2: NotInstalled -> Stopped (install)
01:13:14.509255 state component/Event Server on Cluster2: NotInstalled -> Stopped (install)
01:13:14.509255 state component/Log Server on Cluster2: NotInstalled -> Stopped (install)
01:13:14.509255 state component/Data Collector on Cluster2: NotInstalled -> Stopped (install)
01:13:14.509255 state component/Identity Provider on Cluster2: NotInstalled -> Stopped (install)
01:13:14.509255 state component/API Gateway on Cluster2: NotInstalled -> Stopped (install)
01:13:14.509255 state component/Service Channel on Cluster2: NotInstalled -> Stopped (install)
01:13:14.509255 state component/Report Server on Cluster2: NotInstalled -> Stopped (install)
01:13:14.509255 state component/Identity Provider on Cluster2: Stopped -> Starting (start)
01:13:14.509255 state component/API Gateway on Cluster2: Stopped -> Starting (start)
01:13:14.509255 state component/Service Channel on Cluster2: Stopped -> Starting (start)
01:13:14.509255 state component/Report Server on Cluster2: Stopped -> Starting (start)
01:13:19.883518 state component/Identity Provider on Cluster2: Starting -> Running (started)
01:13:20.184933 state component/Service Channel on Cluster2: Starting -> Running (started)
01:13:21.421397 state component/API Gateway on Cluster2: Starting -> Waiting (started)
01:13:27.902965 state component/Report Server on Cluster2: Starting -> Running (started)
01:29:10.440896 state resource/Milestone XProtect Data Collector Server: Failed -> OnlinePending (retry)
01:29:11.648399 state resource/Milestone XProtect Log Server: Failed -> OnlinePending (retry)
01:29:16.685883 state resource/Milestone XProtect Management Server: Failed -> OnlinePending (retry)
01:29:16.685883 state group/Milestone XProtect Management Server: Failed -> Pending (resources)
01:29:20.510797 state resource/Milestone XProtect Data Collector Server: OnlinePending -> Online (call-done)
01:29:20.510797 work resource/Milestone XProtect Data Collector Server [node/Cluster1]: not working -> working (started)
01:29:20.510797 state component/Data Collector on Cluster1: Stopped -> Starting (start)
01:29:20.583044 state resource/Milestone XProtect Log Server: OnlinePending -> Online (call-done)
01:29:20.583044 work resource/Milestone XProtect Log Server [node/Cluster1]: not working -> working (started)
01:29:20.583044 state component/Log Server on Cluster1: Stopped -> Starting (start)
01:29:26.408271 state component/Log Server on Cluster1: Starting -> Running (started)
01:29:26.408271 work client/Logging [node/Cluster1]: not working -> not working (its registered address does not lead to it)
01:29:27.765993 state resource/Milestone XProtect Management Server: OnlinePending -> Online (call-done)
01:29:27.765993 work resource/Milestone XProtect Management Server [node/Cluster1]: not working -> working (started)
01:29:27.765993 state group/Milestone XProtect Management Server: Pending -> PartialOnline (resources)
01:29:27.765993 state resource/Milestone XProtect Event Server: Offline -> OnlinePending (bring-online)
01:29:27.765993 state group/Milestone XProtect Management Server: PartialOnline -> Pending (resources)
01:29:27.765993 state component/Management Server on Cluster1: Stopped -> Starting (start)
01:29:27.793846 state component/Data Collector on Cluster1: Starting -> Waiting (started)
01:29:40.215045 state resource/Milestone XProtect Event Server: OnlinePending -> Online (call-done)
01:29:40.215045 work resource/Milestone XProtect Event Server [node/Cluster1]: not working -> working (started)
01:29:40.215045 state group/Milestone XProtect Management Server: Pending -> Online (resources)
01:29:40.215045 state component/Event Server on Cluster1: Stopped -> Starting (start)
01:30:03.655917 state component/Event Server on Cluster1: Starting -> Waiting (started)
01:30:16.873239 state component/Management Server on Cluster1: Starting -> Running (started)
01:30:16.873239 work client/Log in [node/Cluster1]: not working -> working (all is there)
01:30:16.873239 work client/Log in by external provider [node/Cluster1]: not working -> working (all is there)
01:30:16.873239 work client/Configuration [node/Cluster1]: not working -> working (all is there)
01:30:16.873239 work client/Reports [node/Cluster1]: not working -> not working (its registered address does not lead to it)
01:30:16.873239 work client/API [node/Cluster1]: not working -> not working (the service does not work)
01:30:23.077308 state component/Data Collector on Cluster1: Waiting -> Running (reconnected)
01:30:23.077308 work client/System monitor [node/Cluster1]: not working -> working (all is there)
01:30:27.205516 state component/Smart Client OPS1 on OPS1: Waiting -> Running (reconnected)
01:30:28.974699 state component/Recording Server REC2 on REC2: Waiting -> Running (reconnected)
01:30:29.738218 state component/API Gateway on Cluster1: Waiting -> Running (reconnected)
01:30:29.738218 work client/API [node/Cluster1]: not working -> not working (its registered address does not lead to it)
01:30:30.262808 state component/Recording Server REC1 on REC1: Waiting -> Running (reconnected)
01:30:34.653756 state component/Management Client ADM1 on ADM1: Waiting -> Running (reconnected)
01:30:53.094715 state component/Mobile Server MOB1 on MOB1: Waiting -> Running (reconnected)
01:30:53.094715 work client/Mobile and web [computer/MOB1]: not working -> working (all is there)
01:30:53.468550 state component/Event Server on Cluster1: Waiting -> Running (reconnected)
01:30:53.468550 work client/Events and alarms [node/Cluster1]: not working -> not working (its registered address does not lead to it)
01:31:06.150363 state component/Failover Recording Server FOREC1 on FOREC1: Waiting -> Running (reconnected)
01:40:00.000000 action action/start [group/Milestone XProtect Management Server]: (Start-ClusterGroup)
01:40:00.000000 no-effect action/start [group/Milestone XProtect Management Server]: success -> - (the role is online)
