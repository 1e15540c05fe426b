# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/split [pair/XPROTECT]: (SplitPair)
00:10:00.000000 fault pair/XPROTECT: (SplitPair)
00:10:29.989565 detect pair-node/MS1 [pair-node/MS2]: (heartbeat) = 599989565
00:10:29.989565 state pair-node/MS1: PRIM -> ALONE (lead)
00:10:29.989565 detect pair-node/MS2 [pair-node/MS1]: (heartbeat) = 599989565
00:10:29.989565 state pair-node/MS2: SECOND -> ALONE (lead)
00:10:29.989565 wait pair-node/MS2: (PromotionTime) = 634349248
00:10:34.349248 wait pair-node/MS2 [component/IIS]: (StartTime) = 642304411
00:10:34.349248 work client/Log in: working -> not working (no Management Server that works answers at its address)
00:10:34.349248 work client/Events and alarms [computer/MS1]: working -> not working (its registered address does not lead to it)
00:10:34.349248 work client/Configuration: working -> not working (no Management Server that works answers at its address)
00:10:34.349248 state component/IIS on MS2: Stopped -> Starting (start)
00:10:34.349248 state component/Recording Server REC1 on REC1: Running -> Waiting (need-lost)
00:10:34.349248 state component/Recording Server REC2 on REC2: Running -> Waiting (need-lost)
00:10:34.349248 state component/Failover Recording Server FOREC1 on FOREC1: Running -> Waiting (need-lost)
00:10:34.349248 state component/Mobile Server MOB1 on MOB1: Running -> Waiting (need-lost)
00:10:34.349248 work client/Mobile and web: working -> not working (the service does not work)
00:10:34.349248 state component/Smart Client OPS1 on OPS1: Running -> Waiting (need-lost)
00:10:34.349248 state component/Management Client ADM1 on ADM1: Running -> Waiting (need-lost)
00:10:42.304411 wait pair-node/MS2 [instance/MSSQLSERVER]: (SqlStartTime) = 693709313
00:10:42.304411 state component/IIS on MS2: Starting -> Running (started)
00:10:42.304411 state component/Identity Provider on MS2: Stopped -> Starting (start)
00:10:42.304411 state component/API Gateway on MS2: Stopped -> Starting (start)
00:10:42.304411 state component/Service Channel on MS2: Stopped -> Starting (start)
00:10:42.304411 state component/Report Server on MS2: Stopped -> Starting (start)
00:10:44.996790 state component/Service Channel on MS2: Starting -> Running (started)
00:10:53.871987 state component/API Gateway on MS2: Starting -> Waiting (started)
00:10:54.145192 state component/Report Server on MS2: Starting -> Running (started)
00:10:56.023960 state component/Identity Provider on MS2: Starting -> Running (started)
00:11:33.709313 wait pair-node/MS2 [instance/MSSQLSERVER]: (ServicePause) = 703709313
00:11:43.709313 wait pair-node/MS2 [component/Management Server]: (ServiceStartTime) = 725507999
00:12:05.507999 wait pair-node/MS2 [component/Management Server]: (ServicePause) = 735507999
00:12:05.507999 state component/Management Server on MS2: Stopped -> Starting (start)
00:12:15.507999 wait pair-node/MS2: (ServiceStartTime) = 761610853
00:12:41.610853 state component/Event Server on MS2: Stopped -> Starting (start)
00:12:41.610853 state component/Log Server on MS2: Stopped -> Starting (start)
00:12:41.610853 state component/Data Collector on MS2: Stopped -> Starting (start)
00:12:49.169506 state component/Log Server on MS2: Starting -> Running (started)
00:12:49.851316 state component/Data Collector on MS2: Starting -> Waiting (started)
00:13:07.638950 state component/Event Server on MS2: Starting -> Waiting (started)
00:13:49.164075 state component/Management Server on MS2: Starting -> Running (started)
00:13:49.164075 work client/Log in [computer/MS2]: not working -> working (all is there)
00:13:49.164075 work client/Configuration [computer/MS2]: not working -> working (all is there)
00:13:54.046290 state component/API Gateway on MS2: Waiting -> Running (reconnected)
00:13:54.322313 state component/Smart Client OPS1 on OPS1: Waiting -> Running (reconnected)
00:13:57.757733 state component/Data Collector on MS2: Waiting -> Running (reconnected)
00:14:07.462026 state component/Event Server on MS2: Waiting -> Running (reconnected)
00:14:07.462026 work client/Events and alarms [computer/MS2]: not working -> working (all is there)
00:14:08.250410 state component/Management Client ADM1 on ADM1: Waiting -> Running (reconnected)
00:14:09.680310 state component/Recording Server REC1 on REC1: Waiting -> Running (reconnected)
00:14:13.820363 state component/Failover Recording Server FOREC1 on FOREC1: Waiting -> Running (reconnected)
00:14:22.710514 state component/Recording Server REC2 on REC2: Waiting -> Running (reconnected)
00:14:33.864908 state component/Mobile Server MOB1 on MOB1: Waiting -> Running (reconnected)
00:14:33.864908 work client/Mobile and web [computer/MOB1]: not working -> working (all is there)
00:30:00.000000 action action/mend [pair/XPROTECT]: (MendPair)
00:30:00.000000 repair pair/XPROTECT: (MendPair)
00:30:00.000000 detect pair-node/MS2 [pair-node/MS1]: (split brain)
00:30:00.000000 loss database/Surveillance [pair-node/MS2]: (split brain) = 970835925
00:30:00.000000 loss database/Surveillance_IDP [pair-node/MS2]: (split brain) = 970835925
00:30:00.000000 loss database/SurveillanceLogServerV2 [pair-node/MS2]: (split brain) = 970835925
00:30:00.000000 wait pair-node/MS2 [component/Management Server]: (ServiceStopTime) = 1807500668
00:30:00.000000 state component/Management Server on MS2: Running -> Stopped (stop)
00:30:00.000000 state component/Event Server on MS2: Running -> Stopped (stop)
00:30:00.000000 state component/Log Server on MS2: Running -> Stopped (stop)
00:30:00.000000 state component/Data Collector on MS2: Running -> Stopped (stop)
00:30:07.500668 wait pair-node/MS2 [instance/MSSQLSERVER]: (SqlStopTime) = 1815077003
00:30:15.077003 wait pair-node/MS2 [instance/MSSQLSERVER]: (ServicePause) = 1825077003
00:30:25.077003 wait pair-node/MS2 [component/IIS]: (ServicePause) = 1835077003
00:30:25.077003 state component/IIS on MS2: Running -> Stopped (stop)
00:30:25.077003 state component/Identity Provider on MS2: Running -> Stopped (stop)
00:30:25.077003 state component/API Gateway on MS2: Running -> Stopped (stop)
00:30:25.077003 state component/Service Channel on MS2: Running -> Stopped (stop)
00:30:25.077003 state component/Report Server on MS2: Running -> Stopped (stop)
00:30:35.077003 state pair-node/MS2: ALONE -> WAIT (suspend)
00:30:35.077003 wait pair-node/MS2: (NodeStartTime) = 1866103917
00:30:35.077003 state pair-data/MS2: uptodate -> not uptodate (its partner is alone)
00:31:06.103917 state pair-data/MS2: not uptodate -> resynchronizing (copy)
00:31:06.103917 wait pair-node/MS2 [pair-data/MS2]: (CopyRate) = 2082086638
00:34:42.086638 state pair-data/MS2: resynchronizing -> uptodate (copied)
00:34:42.086638 state pair-node/MS2: WAIT -> SECOND (synchronized)
00:34:42.086638 state pair-node/MS1: ALONE -> PRIM (synchronized)
