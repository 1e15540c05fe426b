# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/hang [resource/Milestone XProtect Management Server]: (HangService)
00:10:00.000000 fault resource/Milestone XProtect Management Server: (HangService)
00:10:00.000000 work resource/Milestone XProtect Management Server [node/Cluster1]: working -> not working (hung)
00:10:00.000000 work resource/Milestone XProtect Event Server [node/Cluster1]: working -> not working (provider)
