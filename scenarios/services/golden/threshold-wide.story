# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/crash1 [resource/Milestone XProtect Management Server]: (KillService)
00:10:00.000000 fault resource/Milestone XProtect Management Server: (KillService)
00:10:00.000000 work resource/Milestone XProtect Management Server [node/Cluster1]: working -> not working (killed)
00:10:00.000000 work resource/Milestone XProtect Event Server [node/Cluster1]: working -> not working (provider)
00:10:02.978018 detect resource/Milestone XProtect Management Server [node/Cluster1]: (LooksAlive) = 597978018
00:10:02.978018 state resource/Milestone XProtect Management Server: Online -> Failed (failure)
00:10:02.978018 event node/Cluster1 [resource/Milestone XProtect Management Server]: System error -> - (the service stopped after it was online) = 1042
00:10:02.978018 event node/Cluster1 [resource/Milestone XProtect Management Server]: System error -> - (a resource of a role failed) = 1069
00:10:02.978018 count resource/Milestone XProtect Management Server: 1 -> allowed (RestartThreshold) = 1
00:10:02.978018 wait resource/Milestone XProtect Management Server: (RestartDelay) = 603478018
00:10:02.978018 state group/Milestone XProtect Management Server: Online -> Failed (resources)
00:10:02.978018 state resource/Milestone XProtect Event Server: Online -> Offline (provider-lost)
00:10:03.478018 state resource/Milestone XProtect Management Server: Failed -> OnlinePending (restart)
00:10:03.478018 state group/Milestone XProtect Management Server: Failed -> Pending (resources)
00:10:14.967712 state resource/Milestone XProtect Management Server: OnlinePending -> Online (call-done)
00:10:14.967712 work resource/Milestone XProtect Management Server [node/Cluster1]: not working -> working (started)
00:10:14.967712 state group/Milestone XProtect Management Server: Pending -> PartialOnline (resources)
00:10:14.967712 state resource/Milestone XProtect Event Server: Offline -> OnlinePending (bring-online)
00:10:14.967712 state group/Milestone XProtect Management Server: PartialOnline -> Pending (resources)
00:10:22.931369 state resource/Milestone XProtect Event Server: OnlinePending -> Online (call-done)
00:10:22.931369 work resource/Milestone XProtect Event Server [node/Cluster1]: not working -> working (started)
00:10:22.931369 state group/Milestone XProtect Management Server: Pending -> Online (resources)
00:13:00.000000 action action/crash2 [resource/Milestone XProtect Management Server]: (KillService)
00:13:00.000000 fault resource/Milestone XProtect Management Server: (KillService)
00:13:00.000000 work resource/Milestone XProtect Management Server [node/Cluster1]: working -> not working (killed)
00:13:00.000000 work resource/Milestone XProtect Event Server [node/Cluster1]: working -> not working (provider)
00:13:04.967712 detect resource/Milestone XProtect Management Server [node/Cluster1]: (LooksAlive) = 779967712
00:13:04.967712 state resource/Milestone XProtect Management Server: Online -> Failed (failure)
00:13:04.967712 event node/Cluster1 [resource/Milestone XProtect Management Server]: System error -> - (the service stopped after it was online) = 1042
00:13:04.967712 event node/Cluster1 [resource/Milestone XProtect Management Server]: System error -> - (a resource of a role failed) = 1069
00:13:04.967712 count resource/Milestone XProtect Management Server: 1 -> refused (RestartThreshold) = 1
00:13:04.967712 state group/Milestone XProtect Management Server: Online -> Failed (resources)
00:13:04.967712 state resource/Milestone XProtect Event Server: Online -> Offline (provider-lost)
00:13:04.967712 count group/Milestone XProtect Management Server: 2 -> allowed (FailoverThreshold) = 1
00:13:04.967712 event node/Cluster1 [group/Milestone XProtect Management Server]: Operational info -> - (failover of the role) = 1153
00:13:04.967712 state resource/Milestone XProtect Log Server: Online -> OfflinePending (take-offline)
00:13:04.967712 work resource/Milestone XProtect Log Server [node/Cluster1]: working -> not working (stopped)
00:13:04.967712 state resource/Milestone XProtect Data Collector Server: Online -> OfflinePending (take-offline)
00:13:04.967712 work resource/Milestone XProtect Data Collector Server [node/Cluster1]: working -> not working (stopped)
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
00:13:39.671109 state resource/Milestone XProtect Data Collector Server: OnlinePending -> Online (call-done)
00:13:39.671109 work resource/Milestone XProtect Data Collector Server [node/Cluster2]: not working -> working (started)
00:13:43.550846 state resource/Milestone XProtect Log Server: OnlinePending -> Online (call-done)
00:13:43.550846 work resource/Milestone XProtect Log Server [node/Cluster2]: not working -> working (started)
00:13:44.890955 state resource/Milestone XProtect Event Server: OnlinePending -> Online (call-done)
00:13:44.890955 work resource/Milestone XProtect Event Server [node/Cluster2]: not working -> working (started)
00:13:44.890955 state group/Milestone XProtect Management Server: Pending -> Online (resources)
00:13:44.890955 event node/Cluster2 [group/Milestone XProtect Management Server]: Operational info -> - (the role is online) = 1201
07:10:00.000000 action action/crash3 [resource/Milestone XProtect Management Server]: (KillService)
07:10:00.000000 fault resource/Milestone XProtect Management Server: (KillService)
07:10:00.000000 work resource/Milestone XProtect Management Server [node/Cluster2]: working -> not working (killed)
07:10:00.000000 work resource/Milestone XProtect Event Server [node/Cluster2]: working -> not working (provider)
07:10:02.555984 detect resource/Milestone XProtect Management Server [node/Cluster2]: (LooksAlive) = 25797555984
07:10:02.555984 state resource/Milestone XProtect Management Server: Online -> Failed (failure)
07:10:02.555984 event node/Cluster2 [resource/Milestone XProtect Management Server]: System error -> - (the service stopped after it was online) = 1042
07:10:02.555984 event node/Cluster2 [resource/Milestone XProtect Management Server]: System error -> - (a resource of a role failed) = 1069
07:10:02.555984 count resource/Milestone XProtect Management Server: 1 -> allowed (RestartThreshold) = 1
07:10:02.555984 wait resource/Milestone XProtect Management Server: (RestartDelay) = 25803055984
07:10:02.555984 state group/Milestone XProtect Management Server: Online -> Failed (resources)
07:10:02.555984 state resource/Milestone XProtect Event Server: Online -> Offline (provider-lost)
07:10:03.055984 state resource/Milestone XProtect Management Server: Failed -> OnlinePending (restart)
07:10:03.055984 state group/Milestone XProtect Management Server: Failed -> Pending (resources)
07:10:19.064755 state resource/Milestone XProtect Management Server: OnlinePending -> Online (call-done)
07:10:19.064755 work resource/Milestone XProtect Management Server [node/Cluster2]: not working -> working (started)
07:10:19.064755 state group/Milestone XProtect Management Server: Pending -> PartialOnline (resources)
07:10:19.064755 state resource/Milestone XProtect Event Server: Offline -> OnlinePending (bring-online)
07:10:19.064755 state group/Milestone XProtect Management Server: PartialOnline -> Pending (resources)
07:10:31.513807 state resource/Milestone XProtect Event Server: OnlinePending -> Online (call-done)
07:10:31.513807 work resource/Milestone XProtect Event Server [node/Cluster2]: not working -> working (started)
07:10:31.513807 state group/Milestone XProtect Management Server: Pending -> Online (resources)
07:13:00.000000 action action/crash4 [resource/Milestone XProtect Management Server]: (KillService)
07:13:00.000000 fault resource/Milestone XProtect Management Server: (KillService)
07:13:00.000000 work resource/Milestone XProtect Management Server [node/Cluster2]: working -> not working (killed)
07:13:00.000000 work resource/Milestone XProtect Event Server [node/Cluster2]: working -> not working (provider)
07:13:04.064755 detect resource/Milestone XProtect Management Server [node/Cluster2]: (LooksAlive) = 25979064755
07:13:04.064755 state resource/Milestone XProtect Management Server: Online -> Failed (failure)
07:13:04.064755 event node/Cluster2 [resource/Milestone XProtect Management Server]: System error -> - (the service stopped after it was online) = 1042
07:13:04.064755 event node/Cluster2 [resource/Milestone XProtect Management Server]: System error -> - (a resource of a role failed) = 1069
07:13:04.064755 count resource/Milestone XProtect Management Server: 1 -> refused (RestartThreshold) = 1
07:13:04.064755 state group/Milestone XProtect Management Server: Online -> Failed (resources)
07:13:04.064755 state resource/Milestone XProtect Event Server: Online -> Offline (provider-lost)
07:13:04.064755 count group/Milestone XProtect Management Server: 2 -> allowed (FailoverThreshold) = 1
07:13:04.064755 event node/Cluster2 [group/Milestone XProtect Management Server]: Operational info -> - (failover of the role) = 1153
07:13:04.064755 state resource/Milestone XProtect Log Server: Online -> OfflinePending (take-offline)
07:13:04.064755 work resource/Milestone XProtect Log Server [node/Cluster2]: working -> not working (stopped)
07:13:04.064755 state resource/Milestone XProtect Data Collector Server: Online -> OfflinePending (take-offline)
07:13:04.064755 work resource/Milestone XProtect Data Collector Server [node/Cluster2]: working -> not working (stopped)
07:13:14.553112 state resource/Milestone XProtect Log Server: OfflinePending -> Offline (call-done)
07:13:14.977867 state resource/Milestone XProtect Data Collector Server: OfflinePending -> Offline (call-done)
07:13:14.977867 state resource/MILESTONE: Online -> OfflinePending (take-offline)
07:13:14.977867 work resource/MILESTONE [node/Cluster2]: working -> not working (stopped)
07:13:15.277867 state resource/MILESTONE: OfflinePending -> Offline (call-done)
07:13:15.277867 state resource/Milestone IP Address: Online -> OfflinePending (take-offline)
07:13:15.277867 work resource/Milestone IP Address [node/Cluster2]: working -> not working (stopped)
07:13:15.477867 state resource/Milestone IP Address: OfflinePending -> Offline (call-done)
07:13:15.477867 owner group/Milestone XProtect Management Server: node/Cluster2 -> node/Cluster1 (Failover) = 1
07:13:15.477867 event node/Cluster1 [group/Milestone XProtect Management Server]: Operational info -> - (the role moves) = 1641
07:13:15.477867 event node/Cluster1 [group/Milestone XProtect Management Server]: Operational info -> - (bringing the role online) = 1200
07:13:15.477867 state resource/Milestone XProtect Management Server: Failed -> Offline (moved-away)
07:13:15.477867 state group/Milestone XProtect Management Server: Failed -> Offline (resources)
07:13:15.477867 state resource/Milestone IP Address: Offline -> OnlinePending (bring-online)
07:13:15.477867 state group/Milestone XProtect Management Server: Offline -> Pending (resources)
07:13:16.667756 state resource/Milestone IP Address: OnlinePending -> Online (call-done)
07:13:16.667756 work resource/Milestone IP Address [node/Cluster1]: not working -> working (started)
07:13:16.667756 state group/Milestone XProtect Management Server: Pending -> PartialOnline (resources)
07:13:16.667756 state resource/MILESTONE: Offline -> OnlinePending (bring-online)
07:13:16.667756 state group/Milestone XProtect Management Server: PartialOnline -> Pending (resources)
07:13:19.011111 state resource/MILESTONE: OnlinePending -> Online (call-done)
07:13:19.011111 work resource/MILESTONE [node/Cluster1]: not working -> working (started)
07:13:19.011111 state group/Milestone XProtect Management Server: Pending -> PartialOnline (resources)
07:13:19.011111 state resource/Milestone XProtect Management Server: Offline -> OnlinePending (bring-online)
07:13:19.011111 state group/Milestone XProtect Management Server: PartialOnline -> Pending (resources)
07:13:19.011111 state resource/Milestone XProtect Log Server: Offline -> OnlinePending (bring-online)
07:13:19.011111 state resource/Milestone XProtect Data Collector Server: Offline -> OnlinePending (bring-online)
07:13:33.024285 state resource/Milestone XProtect Management Server: OnlinePending -> Online (call-done)
07:13:33.024285 work resource/Milestone XProtect Management Server [node/Cluster1]: not working -> working (started)
07:13:33.024285 state resource/Milestone XProtect Event Server: Offline -> OnlinePending (bring-online)
07:13:33.746717 state resource/Milestone XProtect Log Server: OnlinePending -> Online (call-done)
07:13:33.746717 work resource/Milestone XProtect Log Server [node/Cluster1]: not working -> working (started)
07:13:37.741728 state resource/Milestone XProtect Data Collector Server: OnlinePending -> Online (call-done)
07:13:37.741728 work resource/Milestone XProtect Data Collector Server [node/Cluster1]: not working -> working (started)
07:13:48.150621 state resource/Milestone XProtect Event Server: OnlinePending -> Online (call-done)
07:13:48.150621 work resource/Milestone XProtect Event Server [node/Cluster1]: not working -> working (started)
07:13:48.150621 state group/Milestone XProtect Management Server: Pending -> Online (resources)
07:13:48.150621 event node/Cluster1 [group/Milestone XProtect Management Server]: Operational info -> - (the role is online) = 1201
14:10:00.000000 action action/crash5 [resource/Milestone XProtect Management Server]: (KillService)
14:10:00.000000 fault resource/Milestone XProtect Management Server: (KillService)
14:10:00.000000 work resource/Milestone XProtect Management Server [node/Cluster1]: working -> not working (killed)
14:10:00.000000 work resource/Milestone XProtect Event Server [node/Cluster1]: working -> not working (provider)
14:10:03.024285 detect resource/Milestone XProtect Management Server [node/Cluster1]: (LooksAlive) = 50998024285
14:10:03.024285 state resource/Milestone XProtect Management Server: Online -> Failed (failure)
14:10:03.024285 event node/Cluster1 [resource/Milestone XProtect Management Server]: System error -> - (the service stopped after it was online) = 1042
14:10:03.024285 event node/Cluster1 [resource/Milestone XProtect Management Server]: System error -> - (a resource of a role failed) = 1069
14:10:03.024285 count resource/Milestone XProtect Management Server: 1 -> allowed (RestartThreshold) = 1
14:10:03.024285 wait resource/Milestone XProtect Management Server: (RestartDelay) = 51003524285
14:10:03.024285 state group/Milestone XProtect Management Server: Online -> Failed (resources)
14:10:03.024285 state resource/Milestone XProtect Event Server: Online -> Offline (provider-lost)
14:10:03.524285 state resource/Milestone XProtect Management Server: Failed -> OnlinePending (restart)
14:10:03.524285 state group/Milestone XProtect Management Server: Failed -> Pending (resources)
14:10:16.859690 state resource/Milestone XProtect Management Server: OnlinePending -> Online (call-done)
14:10:16.859690 work resource/Milestone XProtect Management Server [node/Cluster1]: not working -> working (started)
14:10:16.859690 state group/Milestone XProtect Management Server: Pending -> PartialOnline (resources)
14:10:16.859690 state resource/Milestone XProtect Event Server: Offline -> OnlinePending (bring-online)
14:10:16.859690 state group/Milestone XProtect Management Server: PartialOnline -> Pending (resources)
14:10:29.306580 state resource/Milestone XProtect Event Server: OnlinePending -> Online (call-done)
14:10:29.306580 work resource/Milestone XProtect Event Server [node/Cluster1]: not working -> working (started)
14:10:29.306580 state group/Milestone XProtect Management Server: Pending -> Online (resources)
14:13:00.000000 action action/crash6 [resource/Milestone XProtect Management Server]: (KillService)
14:13:00.000000 fault resource/Milestone XProtect Management Server: (KillService)
14:13:00.000000 work resource/Milestone XProtect Management Server [node/Cluster1]: working -> not working (killed)
14:13:00.000000 work resource/Milestone XProtect Event Server [node/Cluster1]: working -> not working (provider)
14:13:01.859690 detect resource/Milestone XProtect Management Server [node/Cluster1]: (LooksAlive) = 51176859690
14:13:01.859690 state resource/Milestone XProtect Management Server: Online -> Failed (failure)
14:13:01.859690 event node/Cluster1 [resource/Milestone XProtect Management Server]: System error -> - (the service stopped after it was online) = 1042
14:13:01.859690 event node/Cluster1 [resource/Milestone XProtect Management Server]: System error -> - (a resource of a role failed) = 1069
14:13:01.859690 count resource/Milestone XProtect Management Server: 1 -> refused (RestartThreshold) = 1
14:13:01.859690 state group/Milestone XProtect Management Server: Online -> Failed (resources)
14:13:01.859690 state resource/Milestone XProtect Event Server: Online -> Offline (provider-lost)
14:13:01.859690 count group/Milestone XProtect Management Server: 2 -> allowed (FailoverThreshold) = 1
14:13:01.859690 event node/Cluster1 [group/Milestone XProtect Management Server]: Operational info -> - (failover of the role) = 1153
14:13:01.859690 state resource/Milestone XProtect Log Server: Online -> OfflinePending (take-offline)
14:13:01.859690 work resource/Milestone XProtect Log Server [node/Cluster1]: working -> not working (stopped)
14:13:01.859690 state resource/Milestone XProtect Data Collector Server: Online -> OfflinePending (take-offline)
14:13:01.859690 work resource/Milestone XProtect Data Collector Server [node/Cluster1]: working -> not working (stopped)
14:13:07.640403 state resource/Milestone XProtect Data Collector Server: OfflinePending -> Offline (call-done)
14:13:16.317881 state resource/Milestone XProtect Log Server: OfflinePending -> Offline (call-done)
14:13:16.317881 state resource/MILESTONE: Online -> OfflinePending (take-offline)
14:13:16.317881 work resource/MILESTONE [node/Cluster1]: working -> not working (stopped)
14:13:16.617881 state resource/MILESTONE: OfflinePending -> Offline (call-done)
14:13:16.617881 state resource/Milestone IP Address: Online -> OfflinePending (take-offline)
14:13:16.617881 work resource/Milestone IP Address [node/Cluster1]: working -> not working (stopped)
14:13:16.817881 state resource/Milestone IP Address: OfflinePending -> Offline (call-done)
14:13:16.817881 owner group/Milestone XProtect Management Server: node/Cluster1 -> node/Cluster2 (Failover) = 1
14:13:16.817881 event node/Cluster2 [group/Milestone XProtect Management Server]: Operational info -> - (the role moves) = 1641
14:13:16.817881 event node/Cluster2 [group/Milestone XProtect Management Server]: Operational info -> - (bringing the role online) = 1200
14:13:16.817881 state resource/Milestone XProtect Management Server: Failed -> Offline (moved-away)
14:13:16.817881 state group/Milestone XProtect Management Server: Failed -> Offline (resources)
14:13:16.817881 state resource/Milestone IP Address: Offline -> OnlinePending (bring-online)
14:13:16.817881 state group/Milestone XProtect Management Server: Offline -> Pending (resources)
14:13:17.934936 state resource/Milestone IP Address: OnlinePending -> Online (call-done)
14:13:17.934936 work resource/Milestone IP Address [node/Cluster2]: not working -> working (started)
14:13:17.934936 state group/Milestone XProtect Management Server: Pending -> PartialOnline (resources)
14:13:17.934936 state resource/MILESTONE: Offline -> OnlinePending (bring-online)
14:13:17.934936 state group/Milestone XProtect Management Server: PartialOnline -> Pending (resources)
14:13:20.691255 state resource/MILESTONE: OnlinePending -> Online (call-done)
14:13:20.691255 work resource/MILESTONE [node/Cluster2]: not working -> working (started)
14:13:20.691255 state group/Milestone XProtect Management Server: Pending -> PartialOnline (resources)
14:13:20.691255 state resource/Milestone XProtect Management Server: Offline -> OnlinePending (bring-online)
14:13:20.691255 state group/Milestone XProtect Management Server: PartialOnline -> Pending (resources)
14:13:20.691255 state resource/Milestone XProtect Log Server: Offline -> OnlinePending (bring-online)
14:13:20.691255 state resource/Milestone XProtect Data Collector Server: Offline -> OnlinePending (bring-online)
14:13:28.773822 state resource/Milestone XProtect Log Server: OnlinePending -> Online (call-done)
14:13:28.773822 work resource/Milestone XProtect Log Server [node/Cluster2]: not working -> working (started)
14:13:31.771365 state resource/Milestone XProtect Management Server: OnlinePending -> Online (call-done)
14:13:31.771365 work resource/Milestone XProtect Management Server [node/Cluster2]: not working -> working (started)
14:13:31.771365 state resource/Milestone XProtect Event Server: Offline -> OnlinePending (bring-online)
14:13:40.359193 state resource/Milestone XProtect Data Collector Server: OnlinePending -> Online (call-done)
14:13:40.359193 work resource/Milestone XProtect Data Collector Server [node/Cluster2]: not working -> working (started)
14:13:42.078505 state resource/Milestone XProtect Event Server: OnlinePending -> Online (call-done)
14:13:42.078505 work resource/Milestone XProtect Event Server [node/Cluster2]: not working -> working (started)
14:13:42.078505 state group/Milestone XProtect Management Server: Pending -> Online (resources)
14:13:42.078505 event node/Cluster2 [group/Milestone XProtect Management Server]: Operational info -> - (the role is online) = 1201
