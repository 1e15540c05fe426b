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
00:10:42.304411 wait pair-node/MS2 [instance/MSSQLSERVER]: (SqlStartTime) = 683716484
00:10:42.304411 state component/IIS on MS2: Starting -> Running (started)
00:10:42.304411 state component/Identity Provider on MS2: Stopped -> Starting (start)
00:10:42.304411 state component/API Gateway on MS2: Stopped -> Starting (start)
00:10:42.304411 state component/Service Channel on MS2: Stopped -> Starting (start)
00:10:42.304411 state component/Report Server on MS2: Stopped -> Starting (start)
00:10:44.996790 state component/Service Channel on MS2: Starting -> Running (started)
00:10:53.871987 state component/API Gateway on MS2: Starting -> Waiting (started)
00:10:54.145192 state component/Report Server on MS2: Starting -> Running (started)
00:10:56.023960 state component/Identity Provider on MS2: Starting -> Running (started)
00:11:23.716484 wait pair-node/MS2 [instance/MSSQLSERVER]: (ServicePause) = 693716484
00:11:33.716484 wait pair-node/MS2 [component/Management Server]: (ServiceStartTime) = 715515170
00:11:55.515170 wait pair-node/MS2 [component/Management Server]: (ServicePause) = 725515170
00:11:55.515170 state component/Management Server on MS2: Stopped -> Starting (start)
00:12:05.515170 wait pair-node/MS2: (ServiceStartTime) = 751618024
00:12:31.618024 state component/Event Server on MS2: Stopped -> Starting (start)
00:12:31.618024 state component/Log Server on MS2: Stopped -> Starting (start)
00:12:31.618024 state component/Data Collector on MS2: Stopped -> Starting (start)
00:12:39.176677 state component/Log Server on MS2: Starting -> Running (started)
00:12:39.858487 state component/Data Collector on MS2: Starting -> Waiting (started)
00:12:57.646121 state component/Event Server on MS2: Starting -> Waiting (started)
00:13:39.171246 state component/Management Server on MS2: Starting -> Running (started)
00:13:39.171246 work client/Log in [computer/MS2]: not working -> working (all is there)
00:13:39.171246 work client/Configuration [computer/MS2]: not working -> working (all is there)
00:13:44.053461 state component/API Gateway on MS2: Waiting -> Running (reconnected)
00:13:44.329484 state component/Smart Client OPS1 on OPS1: Waiting -> Running (reconnected)
00:13:47.764904 state component/Data Collector on MS2: Waiting -> Running (reconnected)
00:13:57.469197 state component/Event Server on MS2: Waiting -> Running (reconnected)
00:13:57.469197 work client/Events and alarms [computer/MS2]: not working -> working (all is there)
00:13:58.257581 state component/Management Client ADM1 on ADM1: Waiting -> Running (reconnected)
00:13:59.687481 state component/Recording Server REC1 on REC1: Waiting -> Running (reconnected)
00:14:03.827534 state component/Failover Recording Server FOREC1 on FOREC1: Waiting -> Running (reconnected)
00:14:12.717685 state component/Recording Server REC2 on REC2: Waiting -> Running (reconnected)
00:14:23.872079 state component/Mobile Server MOB1 on MOB1: Waiting -> Running (reconnected)
00:14:23.872079 work client/Mobile and web [computer/MOB1]: not working -> working (all is there)
00:30:00.000000 action action/mend [pair/XPROTECT]: (MendPair)
00:30:00.000000 repair pair/XPROTECT: (MendPair)
00:30:00.000000 detect pair-node/MS2 [pair-node/MS1]: (split brain)
00:30:00.000000 loss database/Surveillance [pair-node/MS2]: (split brain) = 980828754
00:30:00.000000 loss database/Surveillance_IDP [pair-node/MS2]: (split brain) = 980828754
00:30:00.000000 loss database/SurveillanceLogServerV2 [pair-node/MS2]: (split brain) = 980828754
00:30:00.000000 wait pair-node/MS2 [component/Management Server]: (ServiceStopTime) = 1807500668
00:30:00.000000 state component/Management Server on MS2: Running -> Stopped (stop)
00:30:00.000000 state component/Event Server on MS2: Running -> Stopped (stop)
00:30:00.000000 state component/Log Server on MS2: Running -> Stopped (stop)
00:30:00.000000 state component/Data Collector on MS2: Running -> Stopped (stop)
00:30:07.500668 wait pair-node/MS2 [instance/MSSQLSERVER]: (SqlStopTime) = 1809328827
00:30:09.328827 wait pair-node/MS2 [instance/MSSQLSERVER]: (ServicePause) = 1819328827
00:30:19.328827 wait pair-node/MS2 [component/IIS]: (ServicePause) = 1829328827
00:30:19.328827 state component/IIS on MS2: Running -> Stopped (stop)
00:30:19.328827 state component/Identity Provider on MS2: Running -> Stopped (stop)
00:30:19.328827 state component/API Gateway on MS2: Running -> Stopped (stop)
00:30:19.328827 state component/Service Channel on MS2: Running -> Stopped (stop)
00:30:19.328827 state component/Report Server on MS2: Running -> Stopped (stop)
00:30:29.328827 state pair-node/MS2: ALONE -> WAIT (suspend)
00:30:29.328827 wait pair-node/MS2: (NodeStartTime) = 1860355741
00:30:29.328827 state pair-data/MS2: uptodate -> not uptodate (its partner is alone)
00:31:00.355741 state pair-data/MS2: not uptodate -> resynchronizing (copy)
00:31:00.355741 wait pair-node/MS2 [pair-data/MS2]: (CopyRate) = 2076338462
00:34:36.338462 state pair-data/MS2: resynchronizing -> uptodate (copied)
00:34:36.338462 state pair-node/MS2: WAIT -> SECOND (synchronized)
00:34:36.338462 state pair-node/MS1: ALONE -> PRIM (synchronized)
