# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/ssd [disk/SSD 1]: (FailDisk)
00:10:00.000000 fault disk/SSD 1: (FailDisk)
00:10:00.000000 state database/tempdb: ONLINE -> RECOVERY_PENDING (files-lost)
00:20:00.000000 action action/move2 [group/SQL]: - -> N2 (Move-ClusterGroup)
00:20:00.000000 state resource/SQL Server: Online -> OfflinePending (take-offline)
00:20:00.000000 work resource/SQL Server [node/N1]: working -> not working (stopped)
00:20:00.000000 state group/SQL: Online -> Pending (resources)
00:20:00.000000 state database/master: ONLINE -> OFFLINE (instance-ended)
00:20:00.000000 state database/tempdb: RECOVERY_PENDING -> OFFLINE (instance-ended)
00:20:03.729325 state resource/SQL Server: OfflinePending -> Offline (call-done)
00:20:03.729325 state group/SQL: Pending -> PartialOnline (resources)
00:20:03.729325 state resource/SQL Name: Online -> OfflinePending (take-offline)
00:20:03.729325 work resource/SQL Name [node/N1]: working -> not working (stopped)
00:20:03.729325 state group/SQL: PartialOnline -> Pending (resources)
00:20:03.729325 state resource/SQL Disk: Online -> OfflinePending (take-offline)
00:20:03.729325 work resource/SQL Disk [node/N1]: working -> not working (stopped)
00:20:04.029325 state resource/SQL Name: OfflinePending -> Offline (call-done)
00:20:04.029325 state resource/SQL IP: Online -> OfflinePending (take-offline)
00:20:04.029325 work resource/SQL IP [node/N1]: working -> not working (stopped)
00:20:04.229325 state resource/SQL IP: OfflinePending -> Offline (call-done)
00:20:04.962688 state resource/SQL Disk: OfflinePending -> Offline (call-done)
00:20:04.962688 reserve disk/Data: node/N1 -> - (release)
00:20:04.962688 state group/SQL: Pending -> Offline (resources)
00:20:04.962688 owner group/SQL: node/N1 -> node/N2 (Manual) = 0
00:20:04.962688 event node/N2 [group/SQL]: Operational info -> - (the role moves) = 1641
00:20:04.962688 event node/N2 [group/SQL]: Operational info -> - (bringing the role online) = 1200
00:20:04.962688 state resource/SQL IP: Offline -> OnlinePending (bring-online)
00:20:04.962688 state group/SQL: Offline -> Pending (resources)
00:20:04.962688 state resource/SQL Disk: Offline -> OnlinePending (bring-online)
00:20:04.962688 reserve disk/Data: - -> node/N2 (reserve)
00:20:06.361869 state resource/SQL IP: OnlinePending -> Online (call-done)
00:20:06.361869 work resource/SQL IP [node/N2]: not working -> working (started)
00:20:06.361869 state resource/SQL Name: Offline -> OnlinePending (bring-online)
00:20:06.972905 state resource/SQL Disk: OnlinePending -> Online (call-done)
00:20:06.972905 work resource/SQL Disk [node/N2]: not working -> working (started)
00:20:08.521581 state resource/SQL Name: OnlinePending -> Online (call-done)
00:20:08.521581 work resource/SQL Name [node/N2]: not working -> working (started)
00:20:08.521581 state group/SQL: Pending -> PartialOnline (resources)
00:20:08.521581 state resource/SQL Server: Offline -> OnlinePending (bring-online)
00:20:08.521581 state group/SQL: PartialOnline -> Pending (resources)
00:20:28.490252 state resource/SQL Server: OnlinePending -> Online (call-done)
00:20:28.490252 work resource/SQL Server [node/N2]: not working -> working (started)
00:20:28.490252 state group/SQL: Pending -> Online (resources)
00:20:28.490252 event node/N2 [group/SQL]: Operational info -> - (the role is online) = 1201
00:20:28.490252 state database/master: OFFLINE -> RECOVERING (instance-started)
00:20:28.490252 wait database/master: (analysis) = 1230470157
00:20:28.490252 state database/tempdb: OFFLINE -> RECOVERING (instance-started)
00:20:28.490252 wait database/tempdb: (analysis) = 1230380838
00:20:30.380838 wait database/tempdb: 9080 -> - (redo) = 1230562438
00:20:30.470157 state database/master: RECOVERING -> ONLINE (analysed)
00:20:30.562438 state database/tempdb: RECOVERING -> ONLINE (redone)
00:20:30.562438 wait database/tempdb: (undo) = 1231154418
00:40:00.000000 action action/move3 [group/SQL]: - -> N3 (Move-ClusterGroup)
00:40:00.000000 state resource/SQL Server: Online -> OfflinePending (take-offline)
00:40:00.000000 work resource/SQL Server [node/N2]: working -> not working (stopped)
00:40:00.000000 state group/SQL: Online -> Pending (resources)
00:40:00.000000 state database/master: ONLINE -> OFFLINE (instance-ended)
00:40:00.000000 state database/tempdb: ONLINE -> OFFLINE (instance-ended)
00:40:05.580996 state resource/SQL Server: OfflinePending -> Offline (call-done)
00:40:05.580996 state group/SQL: Pending -> PartialOnline (resources)
00:40:05.580996 state resource/SQL Name: Online -> OfflinePending (take-offline)
00:40:05.580996 work resource/SQL Name [node/N2]: working -> not working (stopped)
00:40:05.580996 state group/SQL: PartialOnline -> Pending (resources)
00:40:05.580996 state resource/SQL Disk: Online -> OfflinePending (take-offline)
00:40:05.580996 work resource/SQL Disk [node/N2]: working -> not working (stopped)
00:40:05.880996 state resource/SQL Name: OfflinePending -> Offline (call-done)
00:40:05.880996 state resource/SQL IP: Online -> OfflinePending (take-offline)
00:40:05.880996 work resource/SQL IP [node/N2]: working -> not working (stopped)
00:40:06.080996 state resource/SQL IP: OfflinePending -> Offline (call-done)
00:40:08.003330 state resource/SQL Disk: OfflinePending -> Offline (call-done)
00:40:08.003330 reserve disk/Data: node/N2 -> - (release)
00:40:08.003330 state group/SQL: Pending -> Offline (resources)
00:40:08.003330 owner group/SQL: node/N2 -> node/N3 (Manual) = 0
00:40:08.003330 event node/N3 [group/SQL]: Operational info -> - (the role moves) = 1641
00:40:08.003330 event node/N3 [group/SQL]: Operational info -> - (bringing the role online) = 1200
00:40:08.003330 state resource/SQL IP: Offline -> OnlinePending (bring-online)
00:40:08.003330 state group/SQL: Offline -> Pending (resources)
00:40:08.003330 state resource/SQL Disk: Offline -> OnlinePending (bring-online)
00:40:08.003330 reserve disk/Data: - -> node/N3 (reserve)
00:40:09.243524 state resource/SQL IP: OnlinePending -> Online (call-done)
00:40:09.243524 work resource/SQL IP [node/N3]: not working -> working (started)
00:40:09.243524 state resource/SQL Name: Offline -> OnlinePending (bring-online)
00:40:10.034287 state resource/SQL Disk: OnlinePending -> Online (call-done)
00:40:10.034287 work resource/SQL Disk [node/N3]: not working -> working (started)
00:40:13.040084 state resource/SQL Name: OnlinePending -> Online (call-done)
00:40:13.040084 work resource/SQL Name [node/N3]: not working -> working (started)
00:40:13.040084 state group/SQL: Pending -> PartialOnline (resources)
00:40:13.040084 state resource/SQL Server: Offline -> OnlinePending (bring-online)
00:40:13.040084 state group/SQL: PartialOnline -> Pending (resources)
00:40:13.540084 state resource/SQL Server: OnlinePending -> Failed (call-done)
00:40:13.540084 detect resource/SQL Server [node/N3]: (call) = 2413540084
00:40:13.540084 event node/N3 [resource/SQL Server]: System error -> - (the service could not be started) = 1041
00:40:13.540084 event node/N3 [resource/SQL Server]: System error -> - (a resource of a role failed) = 1069
00:40:13.540084 count resource/SQL Server: 1 -> allowed (RestartThreshold) = 1
00:40:13.540084 wait resource/SQL Server: (RestartDelay) = 2414040084
00:40:13.540084 state group/SQL: Pending -> Failed (resources)
00:40:14.040084 state resource/SQL Server: Failed -> OnlinePending (restart)
00:40:14.040084 state group/SQL: Failed -> Pending (resources)
00:40:14.540084 state resource/SQL Server: OnlinePending -> Failed (call-done)
00:40:14.540084 detect resource/SQL Server [node/N3]: (call) = 2414540084
00:40:14.540084 event node/N3 [resource/SQL Server]: System error -> - (the service could not be started) = 1041
00:40:14.540084 event node/N3 [resource/SQL Server]: System error -> - (a resource of a role failed) = 1069
00:40:14.540084 count resource/SQL Server: 1 -> refused (RestartThreshold) = 1
00:40:14.540084 state group/SQL: Pending -> Failed (resources)
00:40:14.540084 count group/SQL: 2 -> allowed (FailoverThreshold) = 1
00:40:14.540084 event node/N3 [group/SQL]: Operational info -> - (failover of the role) = 1153
00:40:14.540084 state resource/SQL Name: Online -> OfflinePending (take-offline)
00:40:14.540084 work resource/SQL Name [node/N3]: working -> not working (stopped)
00:40:14.540084 state resource/SQL Disk: Online -> OfflinePending (take-offline)
00:40:14.540084 work resource/SQL Disk [node/N3]: working -> not working (stopped)
00:40:14.840084 state resource/SQL Name: OfflinePending -> Offline (call-done)
00:40:14.840084 state resource/SQL IP: Online -> OfflinePending (take-offline)
00:40:14.840084 work resource/SQL IP [node/N3]: working -> not working (stopped)
00:40:15.040084 state resource/SQL IP: OfflinePending -> Offline (call-done)
00:40:15.942754 state resource/SQL Disk: OfflinePending -> Offline (call-done)
00:40:15.942754 reserve disk/Data: node/N3 -> - (release)
00:40:15.942754 owner group/SQL: node/N3 -> node/N1 (Failover) = 1
00:40:15.942754 event node/N1 [group/SQL]: Operational info -> - (the role moves) = 1641
00:40:15.942754 event node/N1 [group/SQL]: Operational info -> - (bringing the role online) = 1200
00:40:15.942754 state resource/SQL Server: Failed -> Offline (moved-away)
00:40:15.942754 state group/SQL: Failed -> Offline (resources)
00:40:15.942754 state resource/SQL IP: Offline -> OnlinePending (bring-online)
00:40:15.942754 state group/SQL: Offline -> Pending (resources)
00:40:15.942754 state resource/SQL Disk: Offline -> OnlinePending (bring-online)
00:40:15.942754 reserve disk/Data: - -> node/N1 (reserve)
00:40:17.861082 state resource/SQL IP: OnlinePending -> Online (call-done)
00:40:17.861082 work resource/SQL IP [node/N1]: not working -> working (started)
00:40:17.861082 state resource/SQL Name: Offline -> OnlinePending (bring-online)
00:40:18.092522 state resource/SQL Disk: OnlinePending -> Online (call-done)
00:40:18.092522 work resource/SQL Disk [node/N1]: not working -> working (started)
00:40:19.743608 state resource/SQL Name: OnlinePending -> Online (call-done)
00:40:19.743608 work resource/SQL Name [node/N1]: not working -> working (started)
00:40:19.743608 state group/SQL: Pending -> PartialOnline (resources)
00:40:19.743608 state resource/SQL Server: Offline -> OnlinePending (bring-online)
00:40:19.743608 state group/SQL: PartialOnline -> Pending (resources)
00:40:20.243608 state resource/SQL Server: OnlinePending -> Failed (call-done)
00:40:20.243608 detect resource/SQL Server [node/N1]: (call) = 2420243608
00:40:20.243608 event node/N1 [resource/SQL Server]: System error -> - (the service could not be started) = 1041
00:40:20.243608 event node/N1 [resource/SQL Server]: System error -> - (a resource of a role failed) = 1069
00:40:20.243608 count resource/SQL Server: 1 -> allowed (RestartThreshold) = 1
00:40:20.243608 wait resource/SQL Server: (RestartDelay) = 2420743608
00:40:20.243608 state group/SQL: Pending -> Failed (resources)
00:40:20.743608 state resource/SQL Server: Failed -> OnlinePending (restart)
00:40:20.743608 state group/SQL: Failed -> Pending (resources)
00:40:21.243608 state resource/SQL Server: OnlinePending -> Failed (call-done)
00:40:21.243608 detect resource/SQL Server [node/N1]: (call) = 2421243608
00:40:21.243608 event node/N1 [resource/SQL Server]: System error -> - (the service could not be started) = 1041
00:40:21.243608 event node/N1 [resource/SQL Server]: System error -> - (a resource of a role failed) = 1069
00:40:21.243608 count resource/SQL Server: 1 -> refused (RestartThreshold) = 1
00:40:21.243608 state group/SQL: Pending -> Failed (resources)
00:40:21.243608 count group/SQL: 2 -> allowed (FailoverThreshold) = 2
00:40:21.243608 event node/N1 [group/SQL]: Operational info -> - (failover of the role) = 1153
00:40:21.243608 state resource/SQL Name: Online -> OfflinePending (take-offline)
00:40:21.243608 work resource/SQL Name [node/N1]: working -> not working (stopped)
00:40:21.243608 state resource/SQL Disk: Online -> OfflinePending (take-offline)
00:40:21.243608 work resource/SQL Disk [node/N1]: working -> not working (stopped)
00:40:21.543608 state resource/SQL Name: OfflinePending -> Offline (call-done)
00:40:21.543608 state resource/SQL IP: Online -> OfflinePending (take-offline)
00:40:21.543608 work resource/SQL IP [node/N1]: working -> not working (stopped)
00:40:21.743608 state resource/SQL IP: OfflinePending -> Offline (call-done)
00:40:23.001685 state resource/SQL Disk: OfflinePending -> Offline (call-done)
00:40:23.001685 reserve disk/Data: node/N1 -> - (release)
00:40:23.001685 owner group/SQL: node/N1 -> node/N2 (Failover) = 2
00:40:23.001685 event node/N2 [group/SQL]: Operational info -> - (the role moves) = 1641
00:40:23.001685 event node/N2 [group/SQL]: Operational info -> - (bringing the role online) = 1200
00:40:23.001685 state resource/SQL Server: Failed -> Offline (moved-away)
00:40:23.001685 state group/SQL: Failed -> Offline (resources)
00:40:23.001685 state resource/SQL IP: Offline -> OnlinePending (bring-online)
00:40:23.001685 state group/SQL: Offline -> Pending (resources)
00:40:23.001685 state resource/SQL Disk: Offline -> OnlinePending (bring-online)
00:40:23.001685 reserve disk/Data: - -> node/N2 (reserve)
00:40:24.489798 state resource/SQL IP: OnlinePending -> Online (call-done)
00:40:24.489798 work resource/SQL IP [node/N2]: not working -> working (started)
00:40:24.489798 state resource/SQL Name: Offline -> OnlinePending (bring-online)
00:40:24.725853 state resource/SQL Disk: OnlinePending -> Online (call-done)
00:40:24.725853 work resource/SQL Disk [node/N2]: not working -> working (started)
00:40:26.682341 state resource/SQL Name: OnlinePending -> Online (call-done)
00:40:26.682341 work resource/SQL Name [node/N2]: not working -> working (started)
00:40:26.682341 state group/SQL: Pending -> PartialOnline (resources)
00:40:26.682341 state resource/SQL Server: Offline -> OnlinePending (bring-online)
00:40:26.682341 state group/SQL: PartialOnline -> Pending (resources)
00:40:32.245727 state resource/SQL Server: OnlinePending -> Online (call-done)
00:40:32.245727 work resource/SQL Server [node/N2]: not working -> working (started)
00:40:32.245727 state group/SQL: Pending -> Online (resources)
00:40:32.245727 event node/N2 [group/SQL]: Operational info -> - (the role is online) = 1201
00:40:32.245727 state database/master: OFFLINE -> RECOVERING (instance-started)
00:40:32.245727 wait database/master: (analysis) = 2433700904
00:40:32.245727 state database/tempdb: OFFLINE -> RECOVERING (instance-started)
00:40:32.245727 wait database/tempdb: (analysis) = 2434697560
00:40:33.700904 state database/master: RECOVERING -> ONLINE (analysed)
00:40:34.697560 state database/tempdb: RECOVERING -> ONLINE (analysed)
