# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/a1 [computer/MS2]: (PowerLoss)
00:10:00.000000 fault computer/MS2: (PowerLoss)
00:10:00.000000 state computer/MS2: Running -> Off (power-loss)
00:10:00.000000 state pair-node/MS2: SECOND -> STOP (down)
00:10:29.989565 detect pair-node/MS1 [pair-node/MS2]: (heartbeat) = 599989565
00:10:29.989565 state pair-node/MS1: PRIM -> ALONE (lead)
00:10:29.989565 state pair-data/MS2: uptodate -> not uptodate (its partner is alone)
00:15:00.000000 action action/a2 [computer/MS1]: (PowerLoss)
00:15:00.000000 fault computer/MS1: (PowerLoss)
00:15:00.000000 state computer/MS1: Running -> Off (power-loss)
00:15:00.000000 state pair-node/MS1: ALONE -> STOP (down)
00:15:00.000000 work client/Log in: working -> not working (no Management Server that works answers at its address)
00:15:00.000000 work client/Events and alarms: working -> not working (the service does not work)
00:15:00.000000 work client/Configuration: working -> not working (no Management Server that works answers at its address)
00:15:00.000000 work client/Logging: working -> not working (the service does not work)
00:15:00.000000 work client/System monitor: working -> not working (the service does not work)
00:15:00.000000 work client/Reports: working -> not working (no Management Server works)
00:15:00.000000 work client/API: working -> not working (no Management Server works)
00:15:00.000000 state database/Surveillance: ONLINE -> OFFLINE (instance-ended)
00:15:00.000000 state database/Surveillance_IDP: ONLINE -> OFFLINE (instance-ended)
00:15:00.000000 state database/SurveillanceLogServerV2: ONLINE -> OFFLINE (instance-ended)
00:15:00.000000 state component/Management Server on MS1: Running -> Stopped (stop)
00:15:00.000000 state component/Event Server on MS1: Running -> Stopped (stop)
00:15:00.000000 state component/Log Server on MS1: Running -> Stopped (stop)
00:15:00.000000 state component/Data Collector on MS1: Running -> Stopped (stop)
00:15:00.000000 state component/IIS on MS1: Running -> Stopped (stop)
00:15:00.000000 state component/Identity Provider on MS1: Running -> Stopped (stop)
00:15:00.000000 state component/API Gateway on MS1: Running -> Stopped (stop)
00:15:00.000000 state component/Service Channel on MS1: Running -> Stopped (stop)
00:15:00.000000 state component/Report Server on MS1: Running -> Stopped (stop)
00:15:00.000000 state component/Recording Server REC1 on REC1: Running -> Waiting (need-lost)
00:15:00.000000 state component/Recording Server REC2 on REC2: Running -> Waiting (need-lost)
00:15:00.000000 state component/Failover Recording Server FOREC1 on FOREC1: Running -> Waiting (need-lost)
00:15:00.000000 state component/Mobile Server MOB1 on MOB1: Running -> Waiting (need-lost)
00:15:00.000000 work client/Mobile and web: working -> not working (the service does not work)
00:15:00.000000 state component/Smart Client OPS1 on OPS1: Running -> Waiting (need-lost)
00:15:00.000000 state component/Management Client ADM1 on ADM1: Running -> Waiting (need-lost)
00:20:00.000000 action action/stale [computer/MS2]: (PowerOn)
00:20:00.000000 repair computer/MS2: (PowerOn)
00:20:00.000000 state computer/MS2: Off -> Booting (power-on)
00:21:58.677690 state computer/MS2: Booting -> Running (booted)
00:21:58.677690 state pair-node/MS2: STOP -> WAIT (start)
00:21:58.677690 wait pair-node/MS2: (NodeStartTime) = 1362795386
00:22:42.795386 loss database/Surveillance [pair-node/MS1]: (forced start) = 275010435
00:22:42.795386 loss database/Surveillance_IDP [pair-node/MS1]: (forced start) = 275010435
00:22:42.795386 loss database/SurveillanceLogServerV2 [pair-node/MS1]: (forced start) = 275010435
00:22:42.795386 state pair-data/MS2: not uptodate -> uptodate (forced start)
00:22:42.795386 state pair-node/MS2: WAIT -> ALONE (lead)
00:22:42.795386 wait pair-node/MS2: (PromotionTime) = 1368179879
00:22:48.179879 wait pair-node/MS2 [component/IIS]: (StartTime) = 1376135042
00:22:48.179879 state component/IIS on MS2: Stopped -> Starting (start)
00:22:56.135042 wait pair-node/MS2 [instance/MSSQLSERVER]: (SqlStartTime) = 1397765511
00:22:56.135042 state component/IIS on MS2: Starting -> Running (started)
00:22:56.135042 state component/Identity Provider on MS2: Stopped -> Starting (start)
00:22:56.135042 state component/API Gateway on MS2: Stopped -> Starting (start)
00:22:56.135042 state component/Service Channel on MS2: Stopped -> Starting (start)
00:22:56.135042 state component/Report Server on MS2: Stopped -> Starting (start)
00:22:58.827421 state component/Service Channel on MS2: Starting -> Running (started)
00:23:07.702618 state component/API Gateway on MS2: Starting -> Waiting (started)
00:23:07.975823 state component/Report Server on MS2: Starting -> Waiting (started)
00:23:09.854591 state component/Identity Provider on MS2: Starting -> Waiting (started)
00:23:17.765511 wait pair-node/MS2 [instance/MSSQLSERVER]: (ServicePause) = 1407765511
00:23:17.765511 state database/Surveillance: OFFLINE -> RECOVERING (instance-started)
00:23:17.765511 wait database/Surveillance: (analysis) = 1398852719
00:23:17.765511 state database/Surveillance_IDP: OFFLINE -> RECOVERING (instance-started)
00:23:17.765511 wait database/Surveillance_IDP: (analysis) = 1400078899
00:23:17.765511 state database/SurveillanceLogServerV2: OFFLINE -> RECOVERING (instance-started)
00:23:17.765511 wait database/SurveillanceLogServerV2: (analysis) = 1399049270
00:23:18.852719 wait database/Surveillance: 1057 -> - (redo) = 1398873859
00:23:18.873859 state database/Surveillance: RECOVERING -> ONLINE (redone)
00:23:18.873859 wait database/Surveillance: (undo) = 1404950470
00:23:19.049270 wait database/SurveillanceLogServerV2: 11205 -> - (redo) = 1399273370
00:23:19.273370 state database/SurveillanceLogServerV2: RECOVERING -> ONLINE (redone)
00:23:19.273370 wait database/SurveillanceLogServerV2: (undo) = 1406480891
00:23:20.078899 wait database/Surveillance_IDP: 18875 -> - (redo) = 1400456399
00:23:20.456399 state database/Surveillance_IDP: RECOVERING -> ONLINE (redone)
00:23:20.456399 wait database/Surveillance_IDP: (undo) = 1407964602
00:23:27.765511 wait pair-node/MS2 [component/Management Server]: (ServiceStartTime) = 1433868365
00:23:47.189387 state component/Identity Provider on MS2: Waiting -> Running (reconnected)
00:23:53.868365 wait pair-node/MS2 [component/Management Server]: (ServicePause) = 1443868365
00:23:53.868365 state component/Management Server on MS2: Stopped -> Starting (start)
00:24:01.295448 state component/Report Server on MS2: Waiting -> Running (reconnected)
00:24:03.868365 wait pair-node/MS2: (ServiceStartTime) = 1459160964
00:24:19.160964 state component/Event Server on MS2: Stopped -> Starting (start)
00:24:19.160964 state component/Log Server on MS2: Stopped -> Starting (start)
00:24:19.160964 state component/Data Collector on MS2: Stopped -> Starting (start)
00:24:26.719617 state component/Log Server on MS2: Starting -> Running (started)
00:24:26.719617 work client/Logging [computer/MS2]: not working -> working (all is there)
00:24:27.401427 state component/Data Collector on MS2: Starting -> Waiting (started)
00:24:45.189061 state component/Event Server on MS2: Starting -> Waiting (started)
00:25:37.524441 state component/Management Server on MS2: Starting -> Running (started)
00:25:37.524441 work client/Log in [computer/MS2]: not working -> working (all is there)
00:25:37.524441 work client/Configuration [computer/MS2]: not working -> working (all is there)
00:25:37.524441 work client/Reports [computer/MS2]: not working -> working (all is there)
00:25:37.524441 work client/API [computer/MS2]: not working -> not working (the service does not work)
00:25:42.406656 state component/API Gateway on MS2: Waiting -> Running (reconnected)
00:25:42.406656 work client/API [computer/MS2]: not working -> working (all is there)
00:25:42.682679 state component/Smart Client OPS1 on OPS1: Waiting -> Running (reconnected)
00:25:46.118099 state component/Data Collector on MS2: Waiting -> Running (reconnected)
00:25:46.118099 work client/System monitor [computer/MS2]: not working -> working (all is there)
00:25:55.822392 state component/Event Server on MS2: Waiting -> Running (reconnected)
00:25:55.822392 work client/Events and alarms [computer/MS2]: not working -> working (all is there)
00:25:56.610776 state component/Management Client ADM1 on ADM1: Waiting -> Running (reconnected)
00:25:58.040676 state component/Recording Server REC1 on REC1: Waiting -> Running (reconnected)
00:26:02.180729 state component/Failover Recording Server FOREC1 on FOREC1: Waiting -> Running (reconnected)
00:26:11.070880 state component/Recording Server REC2 on REC2: Waiting -> Running (reconnected)
00:26:22.225274 state component/Mobile Server MOB1 on MOB1: Waiting -> Running (reconnected)
00:26:22.225274 work client/Mobile and web [computer/MOB1]: not working -> working (all is there)
