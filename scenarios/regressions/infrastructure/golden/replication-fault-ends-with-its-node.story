# A golden story: clustersim test compares it with the run, and --update writes it.
00:00:00.000000 action action/a1 [pair/V]: (FailReplication)
00:00:00.000000 fault pair/V: (FailReplication)
00:00:00.000000 state pair-node/C1: PRIM -> ALONE (lead)
00:00:00.000000 state pair-node/C2: SECOND -> WAIT (suspend)
00:00:00.000000 wait pair-node/C2: (NodeStartTime) = 21309972
00:00:00.000000 state pair-data/C2: uptodate -> not uptodate (its partner is alone)
01:00:00.000000 action action/a3 [network/Net1]: (FailNetwork)
01:00:00.000000 fault network/Net1: (FailNetwork)
01:00:00.000000 state network/Net1: Up -> Down (network)
01:00:00.000000 wait pair-node/C2 [pair-node/C1]: (partner) = -1
01:00:29.761684 loss database/Db2 [pair-node/C1]: (forced start) = 3629761684
01:00:29.761684 state pair-data/C2: not uptodate -> uptodate (forced start)
01:00:29.761684 state pair-node/C2: WAIT -> ALONE (lead)
01:00:29.761684 wait pair-node/C2: (PromotionTime) = 3632229801
01:00:32.229801 wait pair-node/C2: (StartTime) = 3632229801
01:00:32.229801 wait pair-node/C2 [instance/MSSQLSERVER]: (SqlStartTime) = 3634835048
01:00:34.835048 wait pair-node/C2 [instance/MSSQLSERVER]: (ServicePause) = 3644835048
01:00:44.835048 wait pair-node/C2 [component/Management Server]: (ServiceStartTime) = 3662737133
01:01:02.737133 wait pair-node/C2 [component/Management Server]: (ServicePause) = 3672737133
01:01:02.737133 state component/Management Server on C2: Stopped -> Starting (start)
01:01:12.737133 wait pair-node/C2: (ServiceStartTime) = 3697370299
01:01:46.441057 state component/Management Server on C2: Starting -> Running (started)
02:00:00.000000 action action/a2 [computer/C1]: (Crash)
02:00:00.000000 fault computer/C1: (Crash)
02:00:00.000000 action action/a4 [network/Net1]: (RepairNetwork)
02:00:00.000000 repair network/Net1: (RepairNetwork)
02:00:00.000000 state network/Net1: Down -> Up (network)
02:00:00.000000 detect pair-node/C1 [pair-node/C2]: (split brain)
02:00:00.000000 loss database/Db2 [pair-node/C1]: (split brain) = 3570238316
02:00:00.000000 wait pair-node/C1 [component/Management Server]: (ServiceStopTime) = 7204920464
02:00:00.000000 state computer/C1: Running -> Booting (bugcheck)
02:00:00.000000 state pair-node/C1: ALONE -> STOP (down)
02:00:00.000000 state pair-data/C1: uptodate -> not uptodate (its partner is alone)
02:00:00.000000 state component/Management Server on C1: Running -> Stopped (stop)
02:00:00.000000 state database/Db2: ONLINE -> OFFLINE (instance-ended)
02:00:00.000000 state database/Db2: OFFLINE -> RECOVERING (instance-started)
02:00:00.000000 wait database/Db2: (analysis) = 7201583242
02:00:00.000000 state component/Management Server on C2: Running -> Waiting (need-lost)
02:00:01.583242 wait database/Db2: 3136 -> - (redo) = 7201645962
02:00:01.645962 wait database/Db2: (undo) = 7205826430
02:00:05.826430 state database/Db2: RECOVERING -> ONLINE (undone)
02:00:56.747984 state component/Management Server on C2: Waiting -> Running (reconnected)
02:01:32.623187 state computer/C1: Booting -> Running (booted)
02:01:32.623187 state pair-node/C1: STOP -> WAIT (start)
02:01:32.623187 wait pair-node/C1: (NodeStartTime) = 7324472814
02:02:04.472814 state pair-data/C1: not uptodate -> resynchronizing (copy)
02:02:04.472814 wait pair-node/C1 [pair-data/C1]: (CopyRate) = 7540455535
02:05:40.455535 state pair-data/C1: resynchronizing -> uptodate (copied)
02:05:40.455535 state pair-node/C1: WAIT -> SECOND (synchronized)
02:05:40.455535 state pair-node/C2: ALONE -> PRIM (synchronized)
