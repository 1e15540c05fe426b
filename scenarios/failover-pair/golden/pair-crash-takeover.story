# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/crash [instance/MSSQLSERVER]: (KillService)
00:10:00.000000 fault instance/MSSQLSERVER: (KillService)
00:10:00.000000 state database/Surveillance: ONLINE -> OFFLINE (instance-ended)
00:10:00.000000 state database/Surveillance_IDP: ONLINE -> OFFLINE (instance-ended)
00:10:00.000000 state database/SurveillanceLogServerV2: ONLINE -> OFFLINE (instance-ended)
00:10:00.000000 state component/Management Server on MS1: Running -> Waiting (need-lost)
00:10:00.000000 work client/Log in: working -> not working (no Management Server that works answers at its address)
00:10:00.000000 work client/Configuration: working -> not working (no Management Server that works answers at its address)
00:10:00.000000 work client/Reports: working -> not working (no Management Server works)
00:10:00.000000 work client/API: working -> not working (no Management Server works)
00:10:00.000000 state component/Event Server on MS1: Running -> Waiting (need-lost)
00:10:00.000000 work client/Events and alarms: working -> not working (the service does not work)
00:10:00.000000 state component/Log Server on MS1: Running -> Waiting (need-lost)
00:10:00.000000 work client/Logging: working -> not working (the service does not work)
00:10:00.000000 state component/Identity Provider on MS1: Running -> Waiting (need-lost)
00:10:00.000000 state component/Report Server on MS1: Running -> Waiting (need-lost)
00:10:00.000000 state component/Data Collector on MS1: Running -> Waiting (need-lost)
00:10:00.000000 work client/System monitor: working -> not working (the service does not work)
00:10:00.000000 state component/API Gateway on MS1: Running -> Waiting (need-lost)
00:10:00.000000 state component/Recording Server REC1 on REC1: Running -> Waiting (need-lost)
00:10:00.000000 state component/Recording Server REC2 on REC2: Running -> Waiting (need-lost)
00:10:00.000000 state component/Failover Recording Server FOREC1 on FOREC1: Running -> Waiting (need-lost)
00:10:00.000000 state component/Mobile Server MOB1 on MOB1: Running -> Waiting (need-lost)
00:10:00.000000 work client/Mobile and web: working -> not working (the service does not work)
00:10:00.000000 state component/Smart Client OPS1 on OPS1: Running -> Waiting (need-lost)
00:10:00.000000 state component/Management Client ADM1 on ADM1: Running -> Waiting (need-lost)
00:10:20.634172 detect pair-node/MS1 [instance/MSSQLSERVER]: (process)
00:10:20.634172 count pair-node/MS1: 0 -> refused (MaxLoop) = 1
00:10:20.634172 wait pair-node/MS1 [component/Management Server]: (ServiceStopTime) = 624230982
00:10:20.634172 state component/Management Server on MS1: Waiting -> Stopped (stop)
00:10:20.634172 state component/Event Server on MS1: Waiting -> Stopped (stop)
00:10:20.634172 state component/Log Server on MS1: Waiting -> Stopped (stop)
00:10:20.634172 state component/Data Collector on MS1: Waiting -> Stopped (stop)
00:10:24.230982 wait pair-node/MS1 [instance/MSSQLSERVER]: (SqlStopTime) = 638116829
00:10:38.116829 wait pair-node/MS1 [instance/MSSQLSERVER]: (ServicePause) = 648116829
00:10:48.116829 wait pair-node/MS1 [component/IIS]: (ServicePause) = 658116829
00:10:48.116829 state component/IIS on MS1: Running -> Stopped (stop)
00:10:48.116829 state component/Identity Provider on MS1: Waiting -> Stopped (stop)
00:10:48.116829 state component/API Gateway on MS1: Waiting -> Stopped (stop)
00:10:48.116829 state component/Service Channel on MS1: Running -> Stopped (stop)
00:10:48.116829 state component/Report Server on MS1: Waiting -> Stopped (stop)
00:10:58.116829 state pair-node/MS1: PRIM -> STOP (stop)
00:10:58.116829 state pair-node/MS2: SECOND -> ALONE (lead)
00:10:58.116829 wait pair-node/MS2: (PromotionTime) = 662476512
00:10:58.116829 state pair-data/MS1: uptodate -> not uptodate (its partner is alone)
00:11:02.476512 wait pair-node/MS2 [component/IIS]: (StartTime) = 670431675
00:11:02.476512 state component/IIS on MS2: Stopped -> Starting (start)
00:11:10.431675 wait pair-node/MS2 [instance/MSSQLSERVER]: (SqlStartTime) = 721836577
00:11:10.431675 state component/IIS on MS2: Starting -> Running (started)
00:11:10.431675 state component/Identity Provider on MS2: Stopped -> Starting (start)
00:11:10.431675 state component/API Gateway on MS2: Stopped -> Starting (start)
00:11:10.431675 state component/Service Channel on MS2: Stopped -> Starting (start)
00:11:10.431675 state component/Report Server on MS2: Stopped -> Starting (start)
00:11:13.124054 state component/Service Channel on MS2: Starting -> Running (started)
00:11:21.999251 state component/API Gateway on MS2: Starting -> Waiting (started)
00:11:22.272456 state component/Report Server on MS2: Starting -> Waiting (started)
00:11:24.151224 state component/Identity Provider on MS2: Starting -> Waiting (started)
00:12:01.836577 wait pair-node/MS2 [instance/MSSQLSERVER]: (ServicePause) = 731836577
00:12:01.836577 state database/Surveillance: OFFLINE -> RECOVERING (instance-started)
00:12:01.836577 wait database/Surveillance: (analysis) = 722923785
00:12:01.836577 state database/Surveillance_IDP: OFFLINE -> RECOVERING (instance-started)
00:12:01.836577 wait database/Surveillance_IDP: (analysis) = 724149965
00:12:01.836577 state database/SurveillanceLogServerV2: OFFLINE -> RECOVERING (instance-started)
00:12:01.836577 wait database/SurveillanceLogServerV2: (analysis) = 723120336
00:12:02.923785 wait database/Surveillance: 1057 -> - (redo) = 722944925
00:12:02.944925 state database/Surveillance: RECOVERING -> ONLINE (redone)
00:12:02.944925 wait database/Surveillance: (undo) = 729021536
00:12:03.120336 wait database/SurveillanceLogServerV2: 11205 -> - (redo) = 723344436
00:12:03.344436 state database/SurveillanceLogServerV2: RECOVERING -> ONLINE (redone)
00:12:03.344436 wait database/SurveillanceLogServerV2: (undo) = 730551957
00:12:04.149965 wait database/Surveillance_IDP: 18875 -> - (redo) = 724527465
00:12:04.527465 state database/Surveillance_IDP: RECOVERING -> ONLINE (redone)
00:12:04.527465 wait database/Surveillance_IDP: (undo) = 732035668
00:12:11.836577 wait pair-node/MS2 [component/Management Server]: (ServiceStartTime) = 753635263
00:12:31.260453 state component/Identity Provider on MS2: Waiting -> Running (reconnected)
00:12:33.635263 wait pair-node/MS2 [component/Management Server]: (ServicePause) = 763635263
00:12:33.635263 state component/Management Server on MS2: Stopped -> Starting (start)
00:12:43.635263 wait pair-node/MS2: (ServiceStartTime) = 789738117
00:12:45.366514 state component/Report Server on MS2: Waiting -> Running (reconnected)
00:13:09.738117 state component/Event Server on MS2: Stopped -> Starting (start)
00:13:09.738117 state component/Log Server on MS2: Stopped -> Starting (start)
00:13:09.738117 state component/Data Collector on MS2: Stopped -> Starting (start)
00:13:17.296770 state component/Log Server on MS2: Starting -> Running (started)
00:13:17.296770 work client/Logging [computer/MS2]: not working -> working (all is there)
00:13:17.978580 state component/Data Collector on MS2: Starting -> Waiting (started)
00:13:35.766214 state component/Event Server on MS2: Starting -> Waiting (started)
00:14:17.291339 state component/Management Server on MS2: Starting -> Running (started)
00:14:17.291339 work client/Log in [computer/MS2]: not working -> working (all is there)
00:14:17.291339 work client/Configuration [computer/MS2]: not working -> working (all is there)
00:14:17.291339 work client/Reports [computer/MS2]: not working -> working (all is there)
00:14:17.291339 work client/API [computer/MS2]: not working -> not working (the service does not work)
00:14:22.173554 state component/API Gateway on MS2: Waiting -> Running (reconnected)
00:14:22.173554 work client/API [computer/MS2]: not working -> working (all is there)
00:14:22.449577 state component/Smart Client OPS1 on OPS1: Waiting -> Running (reconnected)
00:14:25.884997 state component/Data Collector on MS2: Waiting -> Running (reconnected)
00:14:25.884997 work client/System monitor [computer/MS2]: not working -> working (all is there)
00:14:35.589290 state component/Event Server on MS2: Waiting -> Running (reconnected)
00:14:35.589290 work client/Events and alarms [computer/MS2]: not working -> working (all is there)
00:14:36.377674 state component/Management Client ADM1 on ADM1: Waiting -> Running (reconnected)
00:14:37.807574 state component/Recording Server REC1 on REC1: Waiting -> Running (reconnected)
00:14:41.947627 state component/Failover Recording Server FOREC1 on FOREC1: Waiting -> Running (reconnected)
00:14:50.837778 state component/Recording Server REC2 on REC2: Waiting -> Running (reconnected)
00:15:01.992172 state component/Mobile Server MOB1 on MOB1: Waiting -> Running (reconnected)
00:15:01.992172 work client/Mobile and web [computer/MOB1]: not working -> working (all is there)
