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
00:10:24.230982 wait pair-node/MS1 [instance/MSSQLSERVER]: (SqlStopTime) = 627114629
00:10:27.114629 wait pair-node/MS1 [instance/MSSQLSERVER]: (ServicePause) = 637114629
00:10:37.114629 wait pair-node/MS1 [component/IIS]: (ServicePause) = 647114629
00:10:37.114629 state component/IIS on MS1: Running -> Stopped (stop)
00:10:37.114629 state component/Identity Provider on MS1: Waiting -> Stopped (stop)
00:10:37.114629 state component/API Gateway on MS1: Waiting -> Stopped (stop)
00:10:37.114629 state component/Service Channel on MS1: Running -> Stopped (stop)
00:10:37.114629 state component/Report Server on MS1: Waiting -> Stopped (stop)
00:10:47.114629 state pair-node/MS1: PRIM -> STOP (stop)
00:10:47.114629 state pair-node/MS2: SECOND -> ALONE (lead)
00:10:47.114629 wait pair-node/MS2: (PromotionTime) = 651474312
00:10:47.114629 state pair-data/MS1: uptodate -> not uptodate (its partner is alone)
00:10:51.474312 wait pair-node/MS2 [component/IIS]: (StartTime) = 659429475
00:10:51.474312 state component/IIS on MS2: Stopped -> Starting (start)
00:10:59.429475 wait pair-node/MS2 [instance/MSSQLSERVER]: (SqlStartTime) = 700841548
00:10:59.429475 state component/IIS on MS2: Starting -> Running (started)
00:10:59.429475 state component/Identity Provider on MS2: Stopped -> Starting (start)
00:10:59.429475 state component/API Gateway on MS2: Stopped -> Starting (start)
00:10:59.429475 state component/Service Channel on MS2: Stopped -> Starting (start)
00:10:59.429475 state component/Report Server on MS2: Stopped -> Starting (start)
00:11:02.121854 state component/Service Channel on MS2: Starting -> Running (started)
00:11:10.997051 state component/API Gateway on MS2: Starting -> Waiting (started)
00:11:11.270256 state component/Report Server on MS2: Starting -> Waiting (started)
00:11:13.149024 state component/Identity Provider on MS2: Starting -> Waiting (started)
00:11:40.841548 wait pair-node/MS2 [instance/MSSQLSERVER]: (ServicePause) = 710841548
00:11:40.841548 state database/Surveillance: OFFLINE -> RECOVERING (instance-started)
00:11:40.841548 wait database/Surveillance: (analysis) = 701928756
00:11:40.841548 state database/Surveillance_IDP: OFFLINE -> RECOVERING (instance-started)
00:11:40.841548 wait database/Surveillance_IDP: (analysis) = 703154936
00:11:40.841548 state database/SurveillanceLogServerV2: OFFLINE -> RECOVERING (instance-started)
00:11:40.841548 wait database/SurveillanceLogServerV2: (analysis) = 702125307
00:11:41.928756 wait database/Surveillance: 1057 -> - (redo) = 701949896
00:11:41.949896 state database/Surveillance: RECOVERING -> ONLINE (redone)
00:11:41.949896 wait database/Surveillance: (undo) = 708026507
00:11:42.125307 wait database/SurveillanceLogServerV2: 11205 -> - (redo) = 702349407
00:11:42.349407 state database/SurveillanceLogServerV2: RECOVERING -> ONLINE (redone)
00:11:42.349407 wait database/SurveillanceLogServerV2: (undo) = 709556928
00:11:43.154936 wait database/Surveillance_IDP: 18875 -> - (redo) = 703532436
00:11:43.532436 state database/Surveillance_IDP: RECOVERING -> ONLINE (redone)
00:11:43.532436 wait database/Surveillance_IDP: (undo) = 711040639
00:11:50.841548 wait pair-node/MS2 [component/Management Server]: (ServiceStartTime) = 732640234
00:12:10.265424 state component/Identity Provider on MS2: Waiting -> Running (reconnected)
00:12:12.640234 wait pair-node/MS2 [component/Management Server]: (ServicePause) = 742640234
00:12:12.640234 state component/Management Server on MS2: Stopped -> Starting (start)
00:12:22.640234 wait pair-node/MS2: (ServiceStartTime) = 768743088
00:12:24.371485 state component/Report Server on MS2: Waiting -> Running (reconnected)
00:12:48.743088 state component/Event Server on MS2: Stopped -> Starting (start)
00:12:48.743088 state component/Log Server on MS2: Stopped -> Starting (start)
00:12:48.743088 state component/Data Collector on MS2: Stopped -> Starting (start)
00:12:56.301741 state component/Log Server on MS2: Starting -> Running (started)
00:12:56.301741 work client/Logging [computer/MS2]: not working -> working (all is there)
00:12:56.983551 state component/Data Collector on MS2: Starting -> Waiting (started)
00:13:14.771185 state component/Event Server on MS2: Starting -> Waiting (started)
00:13:56.296310 state component/Management Server on MS2: Starting -> Running (started)
00:13:56.296310 work client/Log in [computer/MS2]: not working -> working (all is there)
00:13:56.296310 work client/Configuration [computer/MS2]: not working -> working (all is there)
00:13:56.296310 work client/Reports [computer/MS2]: not working -> working (all is there)
00:13:56.296310 work client/API [computer/MS2]: not working -> not working (the service does not work)
00:14:01.178525 state component/API Gateway on MS2: Waiting -> Running (reconnected)
00:14:01.178525 work client/API [computer/MS2]: not working -> working (all is there)
00:14:01.454548 state component/Smart Client OPS1 on OPS1: Waiting -> Running (reconnected)
00:14:04.889968 state component/Data Collector on MS2: Waiting -> Running (reconnected)
00:14:04.889968 work client/System monitor [computer/MS2]: not working -> working (all is there)
00:14:14.594261 state component/Event Server on MS2: Waiting -> Running (reconnected)
00:14:14.594261 work client/Events and alarms [computer/MS2]: not working -> working (all is there)
00:14:15.382645 state component/Management Client ADM1 on ADM1: Waiting -> Running (reconnected)
00:14:16.812545 state component/Recording Server REC1 on REC1: Waiting -> Running (reconnected)
00:14:20.952598 state component/Failover Recording Server FOREC1 on FOREC1: Waiting -> Running (reconnected)
00:14:29.842749 state component/Recording Server REC2 on REC2: Waiting -> Running (reconnected)
00:14:40.997143 state component/Mobile Server MOB1 on MOB1: Waiting -> Running (reconnected)
00:14:40.997143 work client/Mobile and web [computer/MOB1]: not working -> working (all is there)
