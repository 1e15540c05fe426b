# A golden story: clustersim test compares it with the run, and --update writes it.
00:00:10.000000 action action/a1 [instance/MSSQLSERVER]: (KillService)
00:00:10.000000 fault instance/MSSQLSERVER: (KillService)
00:00:10.000000 state database/Db1: ONLINE -> OFFLINE (instance-ended)
00:01:00.000000 action action/a2 [instance/MSSQLSERVER]: (RepairService)
00:01:00.000000 repair instance/MSSQLSERVER: (RepairService)
00:01:00.000000 action action/a3 [instance/MSSQLSERVER]: (HangService)
00:01:00.000000 fault instance/MSSQLSERVER: (HangService)
00:05:00.000000 action action/repair [instance/MSSQLSERVER]: (RepairService)
00:05:00.000000 repair instance/MSSQLSERVER: (RepairService)
00:05:00.000000 state database/Db1: OFFLINE -> RECOVERING (instance-started)
00:05:00.000000 wait database/Db1: (analysis) = 301663423
00:05:01.663423 wait database/Db1: 29911 -> - (redo) = 302261643
00:05:02.261643 wait database/Db1: (undo) = 305311462
00:05:05.311462 state database/Db1: RECOVERING -> ONLINE (undone)
