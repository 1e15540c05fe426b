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
00:22:56.135042 wait pair-node/MS2 [instance/MSSQLSERVER]: (SqlStartTime) = 1418392887
00:22:56.135042 state component/IIS on MS2: Starting -> Running (started)
00:22:56.135042 state component/Identity Provider on MS2: Stopped -> Starting (start)
00:22:56.135042 state component/API Gateway on MS2: Stopped -> Starting (start)
00:22:56.135042 state component/Service Channel on MS2: Stopped -> Starting (start)
00:22:56.135042 state component/Report Server on MS2: Stopped -> Starting (start)
00:22:58.827421 state component/Service Channel on MS2: Starting -> Running (started)
00:23:07.702618 state component/API Gateway on MS2: Starting -> Waiting (started)
00:23:07.975823 state component/Report Server on MS2: Starting -> Waiting (started)
00:23:09.854591 state component/Identity Provider on MS2: Starting -> Waiting (started)
00:23:38.392887 wait pair-node/MS2 [instance/MSSQLSERVER]: (ServicePause) = 1428392887
00:23:38.392887 state database/Surveillance: OFFLINE -> RECOVERING (instance-started)
00:23:38.392887 wait database/Surveillance: (analysis) = 1419480095
00:23:38.392887 state database/Surveillance_IDP: OFFLINE -> RECOVERING (instance-started)
00:23:38.392887 wait database/Surveillance_IDP: (analysis) = 1420706275
00:23:38.392887 state database/SurveillanceLogServerV2: OFFLINE -> RECOVERING (instance-started)
00:23:38.392887 wait database/SurveillanceLogServerV2: (analysis) = 1419676646
00:23:39.480095 wait database/Surveillance: 1057 -> - (redo) = 1419501235
00:23:39.501235 state database/Surveillance: RECOVERING -> ONLINE (redone)
00:23:39.501235 wait database/Surveillance: (undo) = 1425577846
00:23:39.676646 wait database/SurveillanceLogServerV2: 11205 -> - (redo) = 1419900746
00:23:39.900746 state database/SurveillanceLogServerV2: RECOVERING -> ONLINE (redone)
00:23:39.900746 wait database/SurveillanceLogServerV2: (undo) = 1427108267
00:23:40.706275 wait database/Surveillance_IDP: 18875 -> - (redo) = 1421083775
00:23:41.083775 state database/Surveillance_IDP: RECOVERING -> ONLINE (redone)
00:23:41.083775 wait database/Surveillance_IDP: (undo) = 1428591978
00:23:48.392887 wait pair-node/MS2 [component/Management Server]: (ServiceStartTime) = 1454495741
00:24:07.816763 state component/Identity Provider on MS2: Waiting -> Running (reconnected)
00:24:14.495741 wait pair-node/MS2 [component/Management Server]: (ServicePause) = 1464495741
00:24:14.495741 state component/Management Server on MS2: Stopped -> Starting (start)
00:24:21.922824 state component/Report Server on MS2: Waiting -> Running (reconnected)
00:24:24.495741 wait pair-node/MS2: (ServiceStartTime) = 1479788340
00:24:39.788340 state component/Event Server on MS2: Stopped -> Starting (start)
00:24:39.788340 state component/Log Server on MS2: Stopped -> Starting (start)
00:24:39.788340 state component/Data Collector on MS2: Stopped -> Starting (start)
00:24:47.346993 state component/Log Server on MS2: Starting -> Running (started)
00:24:47.346993 work client/Logging [computer/MS2]: not working -> working (all is there)
00:24:48.028803 state component/Data Collector on MS2: Starting -> Waiting (started)
00:25:05.816437 state component/Event Server on MS2: Starting -> Waiting (started)
00:25:58.151817 state component/Management Server on MS2: Starting -> Running (started)
00:25:58.151817 work client/Log in [computer/MS2]: not working -> working (all is there)
00:25:58.151817 work client/Configuration [computer/MS2]: not working -> working (all is there)
00:25:58.151817 work client/Reports [computer/MS2]: not working -> working (all is there)
00:25:58.151817 work client/API [computer/MS2]: not working -> not working (the service does not work)
00:26:03.034032 state component/API Gateway on MS2: Waiting -> Running (reconnected)
00:26:03.034032 work client/API [computer/MS2]: not working -> working (all is there)
00:26:03.310055 state component/Smart Client OPS1 on OPS1: Waiting -> Running (reconnected)
00:26:06.745475 state component/Data Collector on MS2: Waiting -> Running (reconnected)
00:26:06.745475 work client/System monitor [computer/MS2]: not working -> working (all is there)
00:26:16.449768 state component/Event Server on MS2: Waiting -> Running (reconnected)
00:26:16.449768 work client/Events and alarms [computer/MS2]: not working -> working (all is there)
00:26:17.238152 state component/Management Client ADM1 on ADM1: Waiting -> Running (reconnected)
00:26:18.668052 state component/Recording Server REC1 on REC1: Waiting -> Running (reconnected)
00:26:22.808105 state component/Failover Recording Server FOREC1 on FOREC1: Waiting -> Running (reconnected)
00:26:31.698256 state component/Recording Server REC2 on REC2: Waiting -> Running (reconnected)
00:26:42.852650 state component/Mobile Server MOB1 on MOB1: Waiting -> Running (reconnected)
00:26:42.852650 work client/Mobile and web [computer/MOB1]: not working -> working (all is there)
