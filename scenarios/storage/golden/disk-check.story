# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/damage [disk/Data]: (CorruptVolume)
00:10:00.000000 fault disk/Data: (CorruptVolume)
00:10:00.000000 work resource/Cluster Disk 2 [node/Cluster1]: working -> not working (path)
00:10:00.000000 work resource/SQL Server [node/Cluster1]: working -> not working (provider)
00:10:00.000000 work resource/SQL Server Agent [node/Cluster1]: working -> not working (provider)
00:10:09.158313 detect resource/Cluster Disk 2 [node/Cluster1]: (IsAlive) = 549158313
00:10:09.158313 state resource/Cluster Disk 2: Online -> Failed (failure)
00:10:09.158313 event node/Cluster1 [resource/Cluster Disk 2]: System error -> - (a resource of a role failed) = 1069
00:10:09.158313 reserve disk/Data: node/Cluster1 -> - (release)
00:10:09.158313 count resource/Cluster Disk 2: 1 -> allowed (RestartThreshold) = 1
00:10:09.158313 wait resource/Cluster Disk 2: (RestartDelay) = 609658313
00:10:09.158313 state group/SQL Server (SQLCLUSTER): Online -> Failed (resources)
00:10:09.158313 state resource/SQL Server: Online -> Offline (provider-lost)
00:10:09.158313 state resource/SQL Server Agent: Online -> Offline (provider-lost)
00:10:09.658313 state resource/Cluster Disk 2: Failed -> OnlinePending (restart)
00:10:09.658313 reserve disk/Data: - -> node/Cluster1 (reserve)
00:10:09.658313 event node/Cluster1 [resource/Cluster Disk 2]: System warning -> - (corruption was found: chkdsk runs, and the disk is not available) = 1066
00:10:09.658313 state group/SQL Server (SQLCLUSTER): Failed -> Pending (resources)
00:35:12.688648 state resource/Cluster Disk 2: OnlinePending -> Online (call-done)
00:35:12.688648 repair disk/Data: (RepairVolume)
00:35:12.688648 work resource/Cluster Disk 2 [node/Cluster1]: not working -> working (started)
00:35:12.688648 state group/SQL Server (SQLCLUSTER): Pending -> PartialOnline (resources)
00:35:12.688648 state resource/SQL Server: Offline -> OnlinePending (bring-online)
00:35:12.688648 state group/SQL Server (SQLCLUSTER): PartialOnline -> Pending (resources)
00:35:32.657319 state resource/SQL Server: OnlinePending -> Online (call-done)
00:35:32.657319 work resource/SQL Server [node/Cluster1]: not working -> working (started)
00:35:32.657319 state group/SQL Server (SQLCLUSTER): Pending -> PartialOnline (resources)
00:35:32.657319 state resource/SQL Server Agent: Offline -> OnlinePending (bring-online)
00:35:32.657319 state group/SQL Server (SQLCLUSTER): PartialOnline -> Pending (resources)
00:35:35.946865 state resource/SQL Server Agent: OnlinePending -> Online (call-done)
00:35:35.946865 work resource/SQL Server Agent [node/Cluster1]: not working -> working (started)
00:35:35.946865 state group/SQL Server (SQLCLUSTER): Pending -> Online (resources)
