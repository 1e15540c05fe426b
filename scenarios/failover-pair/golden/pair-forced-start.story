# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/a1 [computer/MS1]: (PowerLoss)
00:10:00.000000 fault computer/MS1: (PowerLoss)
00:10:00.000000 action action/a2 [computer/MS2]: (PowerLoss)
00:10:00.000000 fault computer/MS2: (PowerLoss)
00:10:00.000000 state computer/MS1: Running -> Off (power-loss)
00:10:00.000000 state pair-node/MS1: PRIM -> STOP (down)
00:10:00.000000 work client/Log in: working -> not working (no Management Server that works answers at its address)
00:10:00.000000 work client/Events and alarms: working -> not working (the service does not work)
00:10:00.000000 work client/Configuration: working -> not working (no Management Server that works answers at its address)
00:10:00.000000 work client/Logging: working -> not working (the service does not work)
00:10:00.000000 work client/System monitor: working -> not working (the service does not work)
00:10:00.000000 work client/Reports: working -> not working (no Management Server works)
00:10:00.000000 work client/API: working -> not working (no Management Server works)
00:10:00.000000 state computer/MS2: Running -> Off (power-loss)
00:10:00.000000 state pair-node/MS2: SECOND -> STOP (down)
00:10:00.000000 state database/Surveillance: ONLINE -> OFFLINE (instance-ended)
00:10:00.000000 state database/Surveillance_IDP: ONLINE -> OFFLINE (instance-ended)
00:10:00.000000 state database/SurveillanceLogServerV2: ONLINE -> OFFLINE (instance-ended)
00:10:00.000000 state component/Management Server on MS1: Running -> Stopped (stop)
00:10:00.000000 state component/Event Server on MS1: Running -> Stopped (stop)
00:10:00.000000 state component/Log Server on MS1: Running -> Stopped (stop)
00:10:00.000000 state component/Data Collector on MS1: Running -> Stopped (stop)
00:10:00.000000 state component/IIS on MS1: Running -> Stopped (stop)
00:10:00.000000 state component/Identity Provider on MS1: Running -> Stopped (stop)
00:10:00.000000 state component/API Gateway on MS1: Running -> Stopped (stop)
00:10:00.000000 state component/Service Channel on MS1: Running -> Stopped (stop)
00:10:00.000000 state component/Report Server on MS1: Running -> Stopped (stop)
00:10:00.000000 state component/Recording Server REC1 on REC1: Running -> Waiting (need-lost)
00:10:00.000000 state component/Recording Server REC2 on REC2: Running -> Waiting (need-lost)
00:10:00.000000 state component/Failover Recording Server FOREC1 on FOREC1: Running -> Waiting (need-lost)
00:10:00.000000 state component/Mobile Server MOB1 on MOB1: Running -> Waiting (need-lost)
00:10:00.000000 work client/Mobile and web: working -> not working (the service does not work)
00:10:00.000000 state component/Smart Client OPS1 on OPS1: Running -> Waiting (need-lost)
00:10:00.000000 state component/Management Client ADM1 on ADM1: Running -> Waiting (need-lost)
00:15:00.000000 action action/first [computer/MS2]: (PowerOn)
00:15:00.000000 repair computer/MS2: (PowerOn)
00:15:00.000000 state computer/MS2: Off -> Booting (power-on)
00:16:58.677690 state computer/MS2: Booting -> Running (booted)
00:16:58.677690 state pair-node/MS2: STOP -> WAIT (start)
00:16:58.677690 wait pair-node/MS2: (NodeStartTime) = 1062795386
00:17:42.795386 wait pair-node/MS2 [pair-node/MS1]: (partner) = -1
00:30:00.000000 action action/force [pair-node/MS2]: - -> allowDataLoss (Start-PairNode)
00:30:00.000000 loss database/Surveillance [pair-node/MS1]: (forced start) = 5000000
00:30:00.000000 loss database/Surveillance_IDP [pair-node/MS1]: (forced start) = 5000000
00:30:00.000000 loss database/SurveillanceLogServerV2 [pair-node/MS1]: (forced start) = 5000000
00:30:00.000000 state pair-node/MS2: WAIT -> ALONE (lead)
00:30:00.000000 wait pair-node/MS2: (PromotionTime) = 1805384493
00:30:00.000000 state pair-data/MS1: uptodate -> not uptodate (its partner is alone)
00:30:05.384493 wait pair-node/MS2 [component/IIS]: (StartTime) = 1813339656
00:30:05.384493 state component/IIS on MS2: Stopped -> Starting (start)
00:30:13.339656 wait pair-node/MS2 [instance/MSSQLSERVER]: (SqlStartTime) = 1834970125
00:30:13.339656 state component/IIS on MS2: Starting -> Running (started)
00:30:13.339656 state component/Identity Provider on MS2: Stopped -> Starting (start)
00:30:13.339656 state component/API Gateway on MS2: Stopped -> Starting (start)
00:30:13.339656 state component/Service Channel on MS2: Stopped -> Starting (start)
00:30:13.339656 state component/Report Server on MS2: Stopped -> Starting (start)
00:30:16.032035 state component/Service Channel on MS2: Starting -> Running (started)
00:30:24.907232 state component/API Gateway on MS2: Starting -> Waiting (started)
00:30:25.180437 state component/Report Server on MS2: Starting -> Waiting (started)
00:30:27.059205 state component/Identity Provider on MS2: Starting -> Waiting (started)
00:30:34.970125 wait pair-node/MS2 [instance/MSSQLSERVER]: (ServicePause) = 1844970125
00:30:34.970125 state database/Surveillance: OFFLINE -> RECOVERING (instance-started)
00:30:34.970125 wait database/Surveillance: (analysis) = 1836057333
00:30:34.970125 state database/Surveillance_IDP: OFFLINE -> RECOVERING (instance-started)
00:30:34.970125 wait database/Surveillance_IDP: (analysis) = 1837283513
00:30:34.970125 state database/SurveillanceLogServerV2: OFFLINE -> RECOVERING (instance-started)
00:30:34.970125 wait database/SurveillanceLogServerV2: (analysis) = 1836253884
00:30:36.057333 wait database/Surveillance: 1057 -> - (redo) = 1836078473
00:30:36.078473 state database/Surveillance: RECOVERING -> ONLINE (redone)
00:30:36.078473 wait database/Surveillance: (undo) = 1842155084
00:30:36.253884 wait database/SurveillanceLogServerV2: 11205 -> - (redo) = 1836477984
00:30:36.477984 state database/SurveillanceLogServerV2: RECOVERING -> ONLINE (redone)
00:30:36.477984 wait database/SurveillanceLogServerV2: (undo) = 1843685505
00:30:37.283513 wait database/Surveillance_IDP: 18875 -> - (redo) = 1837661013
00:30:37.661013 state database/Surveillance_IDP: RECOVERING -> ONLINE (redone)
00:30:37.661013 wait database/Surveillance_IDP: (undo) = 1845169216
00:30:44.970125 wait pair-node/MS2 [component/Management Server]: (ServiceStartTime) = 1871072979
00:31:04.394001 state component/Identity Provider on MS2: Waiting -> Running (reconnected)
00:31:11.072979 wait pair-node/MS2 [component/Management Server]: (ServicePause) = 1881072979
00:31:11.072979 state component/Management Server on MS2: Stopped -> Starting (start)
00:31:18.500062 state component/Report Server on MS2: Waiting -> Running (reconnected)
00:31:21.072979 wait pair-node/MS2: (ServiceStartTime) = 1896365578
00:31:36.365578 state component/Event Server on MS2: Stopped -> Starting (start)
00:31:36.365578 state component/Log Server on MS2: Stopped -> Starting (start)
00:31:36.365578 state component/Data Collector on MS2: Stopped -> Starting (start)
00:31:43.924231 state component/Log Server on MS2: Starting -> Running (started)
00:31:43.924231 work client/Logging [computer/MS2]: not working -> working (all is there)
00:31:44.606041 state component/Data Collector on MS2: Starting -> Waiting (started)
00:32:02.393675 state component/Event Server on MS2: Starting -> Waiting (started)
00:32:54.729055 state component/Management Server on MS2: Starting -> Running (started)
00:32:54.729055 work client/Log in [computer/MS2]: not working -> working (all is there)
00:32:54.729055 work client/Configuration [computer/MS2]: not working -> working (all is there)
00:32:54.729055 work client/Reports [computer/MS2]: not working -> working (all is there)
00:32:54.729055 work client/API [computer/MS2]: not working -> not working (the service does not work)
00:32:59.611270 state component/API Gateway on MS2: Waiting -> Running (reconnected)
00:32:59.611270 work client/API [computer/MS2]: not working -> working (all is there)
00:32:59.887293 state component/Smart Client OPS1 on OPS1: Waiting -> Running (reconnected)
00:33:03.322713 state component/Data Collector on MS2: Waiting -> Running (reconnected)
00:33:03.322713 work client/System monitor [computer/MS2]: not working -> working (all is there)
00:33:13.027006 state component/Event Server on MS2: Waiting -> Running (reconnected)
00:33:13.027006 work client/Events and alarms [computer/MS2]: not working -> working (all is there)
00:33:13.815390 state component/Management Client ADM1 on ADM1: Waiting -> Running (reconnected)
00:33:15.245290 state component/Recording Server REC1 on REC1: Waiting -> Running (reconnected)
00:33:19.385343 state component/Failover Recording Server FOREC1 on FOREC1: Waiting -> Running (reconnected)
00:33:28.275494 state component/Recording Server REC2 on REC2: Waiting -> Running (reconnected)
00:33:39.429888 state component/Mobile Server MOB1 on MOB1: Waiting -> Running (reconnected)
00:33:39.429888 work client/Mobile and web [computer/MOB1]: not working -> working (all is there)
00:40:00.000000 action action/a5 [computer/MS1]: (PowerOn)
00:40:00.000000 repair computer/MS1: (PowerOn)
00:40:00.000000 state computer/MS1: Off -> Booting (power-on)
00:42:21.233997 state computer/MS1: Booting -> Running (booted)
00:42:21.233997 state pair-node/MS1: STOP -> WAIT (start)
00:42:21.233997 wait pair-node/MS1: (NodeStartTime) = 2563904828
00:42:43.904828 state pair-data/MS1: not uptodate -> resynchronizing (copy)
00:42:43.904828 wait pair-node/MS1 [pair-data/MS1]: (CopyRate) = 2779887549
00:46:19.887549 state pair-data/MS1: resynchronizing -> uptodate (copied)
00:46:19.887549 state pair-node/MS1: WAIT -> SECOND (synchronized)
00:46:19.887549 state pair-node/MS2: ALONE -> PRIM (synchronized)
