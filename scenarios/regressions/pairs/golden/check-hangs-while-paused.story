# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/fault1 [group/Milestone XProtect Management Server]: (Suspend-Monitoring)
00:10:00.000000 state monitoring/Milestone XProtect Management Server: Active -> Paused (Suspend-Monitoring)
00:10:05.000000 action action/fault2 [resource/Milestone XProtect Management Server]: (HangMonitor)
00:10:05.000000 fault resource/Milestone XProtect Management Server: (HangMonitor)
