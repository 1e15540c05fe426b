# A golden story: clustersim test compares it with the run, and --update writes it.
00:05:00.000000 action action/update [pair/XPROTECT]: (BreakPairStart)
00:05:00.000000 fault pair/XPROTECT: (BreakPairStart)
00:10:00.000000 action action/a2 [pair-node/MS1]: (Restart-PairNode)
00:10:00.000000 wait pair-node/MS1 [component/Management Server]: (ServiceStopTime) = 603596810
00:10:00.000000 state component/Management Server on MS1: Running -> Stopped (stop)
00:10:00.000000 work client/Log in: working -> not working (no Management Server that works answers at its address)
00:10:00.000000 work client/Configuration: working -> not working (no Management Server that works answers at its address)
00:10:00.000000 work client/Reports: working -> not working (no Management Server works)
00:10:00.000000 work client/API: working -> not working (no Management Server works)
00:10:00.000000 state component/Event Server on MS1: Running -> Stopped (stop)
00:10:00.000000 work client/Events and alarms: working -> not working (the service does not work)
00:10:00.000000 state component/Log Server on MS1: Running -> Stopped (stop)
00:10:00.000000 work client/Logging: working -> not working (the service does not work)
00:10:00.000000 state component/Data Collector on MS1: Running -> Stopped (stop)
00:10:00.000000 work client/System monitor: working -> not working (the service does not work)
00:10:00.000000 state component/API Gateway on MS1: Running -> Waiting (need-lost)
00:10:00.000000 state component/Recording Server REC1 on REC1: Running -> Waiting (need-lost)
00:10:00.000000 state component/Recording Server REC2 on REC2: Running -> Waiting (need-lost)
00:10:00.000000 state component/Failover Recording Server FOREC1 on FOREC1: Running -> Waiting (need-lost)
00:10:00.000000 state component/Mobile Server MOB1 on MOB1: Running -> Waiting (need-lost)
00:10:00.000000 work client/Mobile and web: working -> not working (the service does not work)
00:10:00.000000 state component/Smart Client OPS1 on OPS1: Running -> Waiting (need-lost)
00:10:00.000000 state component/Management Client ADM1 on ADM1: Running -> Waiting (need-lost)
00:10:03.596810 wait pair-node/MS1 [instance/MSSQLSERVER]: (SqlStopTime) = 606480457
00:10:06.480457 wait pair-node/MS1 [instance/MSSQLSERVER]: (ServicePause) = 616480457
00:10:06.480457 state database/Surveillance: ONLINE -> OFFLINE (instance-ended)
00:10:06.480457 state database/Surveillance_IDP: ONLINE -> OFFLINE (instance-ended)
00:10:06.480457 state database/SurveillanceLogServerV2: ONLINE -> OFFLINE (instance-ended)
00:10:06.480457 state component/Identity Provider on MS1: Running -> Waiting (need-lost)
00:10:06.480457 state component/Report Server on MS1: Running -> Waiting (need-lost)
00:10:16.480457 wait pair-node/MS1 [component/IIS]: (ServicePause) = 626480457
00:10:16.480457 state component/IIS on MS1: Running -> Stopped (stop)
00:10:16.480457 state component/Identity Provider on MS1: Waiting -> Stopped (stop)
00:10:16.480457 state component/API Gateway on MS1: Waiting -> Stopped (stop)
00:10:16.480457 state component/Service Channel on MS1: Running -> Stopped (stop)
00:10:16.480457 state component/Report Server on MS1: Waiting -> Stopped (stop)
00:10:26.480457 wait pair-node/MS1 [component/IIS]: (StartTime) = 635538969
00:10:26.480457 state component/IIS on MS1: Stopped -> Starting (start)
00:10:35.538969 wait pair-node/MS1 [instance/MSSQLSERVER]: (SqlStartTime) = 643143658
00:10:35.538969 state component/IIS on MS1: Starting -> Running (started)
00:10:35.538969 state component/Identity Provider on MS1: Stopped -> Starting (start)
00:10:35.538969 state component/API Gateway on MS1: Stopped -> Starting (start)
00:10:35.538969 state component/Service Channel on MS1: Stopped -> Starting (start)
00:10:35.538969 state component/Report Server on MS1: Stopped -> Starting (start)
00:10:40.011627 state component/API Gateway on MS1: Starting -> Waiting (started)
00:10:43.143658 wait pair-node/MS1 [instance/MSSQLSERVER]: (ServicePause) = 653143658
00:10:43.143658 state database/Surveillance: OFFLINE -> RECOVERING (instance-started)
00:10:43.143658 wait database/Surveillance: (analysis) = 644230866
00:10:43.143658 state database/Surveillance_IDP: OFFLINE -> RECOVERING (instance-started)
00:10:43.143658 wait database/Surveillance_IDP: (analysis) = 645457046
00:10:43.143658 state database/SurveillanceLogServerV2: OFFLINE -> RECOVERING (instance-started)
00:10:43.143658 wait database/SurveillanceLogServerV2: (analysis) = 644427417
00:10:44.230866 state database/Surveillance: RECOVERING -> ONLINE (analysed)
00:10:44.427417 state database/SurveillanceLogServerV2: RECOVERING -> ONLINE (analysed)
00:10:44.891240 state component/Identity Provider on MS1: Starting -> Waiting (started)
00:10:45.037832 state component/Service Channel on MS1: Starting -> Running (started)
00:10:45.038312 state component/Report Server on MS1: Starting -> Running (started)
00:10:45.457046 state database/Surveillance_IDP: RECOVERING -> ONLINE (analysed)
00:10:53.143658 wait pair-node/MS1 [component/Management Server]: (ServiceStartTime) = 663202600
00:11:02.400328 state component/Identity Provider on MS1: Waiting -> Running (reconnected)
00:11:03.202600 detect pair-node/MS1 [component/Management Server]: (start failure)
00:11:03.202600 wait pair-node/MS1 [component/Management Server]: (ServiceStopTime) = 665583458
00:11:05.583458 wait pair-node/MS1 [instance/MSSQLSERVER]: (SqlStopTime) = 668049845
00:11:08.049845 wait pair-node/MS1 [instance/MSSQLSERVER]: (ServicePause) = 678049845
00:11:08.049845 state database/Surveillance: ONLINE -> OFFLINE (instance-ended)
00:11:08.049845 state database/Surveillance_IDP: ONLINE -> OFFLINE (instance-ended)
00:11:08.049845 state database/SurveillanceLogServerV2: ONLINE -> OFFLINE (instance-ended)
00:11:08.049845 state component/Identity Provider on MS1: Running -> Waiting (need-lost)
00:11:08.049845 state component/Report Server on MS1: Running -> Waiting (need-lost)
00:11:18.049845 wait pair-node/MS1 [component/IIS]: (ServicePause) = 688049845
00:11:18.049845 state component/IIS on MS1: Running -> Stopped (stop)
00:11:18.049845 state component/Identity Provider on MS1: Waiting -> Stopped (stop)
00:11:18.049845 state component/API Gateway on MS1: Waiting -> Stopped (stop)
00:11:18.049845 state component/Service Channel on MS1: Running -> Stopped (stop)
00:11:18.049845 state component/Report Server on MS1: Waiting -> Stopped (stop)
00:11:28.049845 state pair-node/MS1: PRIM -> STOP (stop)
00:11:28.049845 state pair-node/MS2: SECOND -> ALONE (lead)
00:11:28.049845 wait pair-node/MS2: (PromotionTime) = 692409528
00:11:28.049845 state pair-data/MS1: uptodate -> not uptodate (its partner is alone)
00:11:32.409528 wait pair-node/MS2 [component/IIS]: (StartTime) = 700364691
00:11:32.409528 state component/IIS on MS2: Stopped -> Starting (start)
00:11:40.364691 wait pair-node/MS2 [instance/MSSQLSERVER]: (SqlStartTime) = 741776764
00:11:40.364691 state component/IIS on MS2: Starting -> Running (started)
00:11:40.364691 state component/Identity Provider on MS2: Stopped -> Starting (start)
00:11:40.364691 state component/API Gateway on MS2: Stopped -> Starting (start)
00:11:40.364691 state component/Service Channel on MS2: Stopped -> Starting (start)
00:11:40.364691 state component/Report Server on MS2: Stopped -> Starting (start)
00:11:43.057070 state component/Service Channel on MS2: Starting -> Running (started)
00:11:51.932267 state component/API Gateway on MS2: Starting -> Waiting (started)
00:11:52.205472 state component/Report Server on MS2: Starting -> Waiting (started)
00:11:54.084240 state component/Identity Provider on MS2: Starting -> Waiting (started)
00:12:21.776764 wait pair-node/MS2 [instance/MSSQLSERVER]: (ServicePause) = 751776764
00:12:21.776764 state database/Surveillance: OFFLINE -> RECOVERING (instance-started)
00:12:21.776764 wait database/Surveillance: (analysis) = 743852013
00:12:21.776764 state database/Surveillance_IDP: OFFLINE -> RECOVERING (instance-started)
00:12:21.776764 wait database/Surveillance_IDP: (analysis) = 744189442
00:12:21.776764 state database/SurveillanceLogServerV2: OFFLINE -> RECOVERING (instance-started)
00:12:21.776764 wait database/SurveillanceLogServerV2: (analysis) = 744118571
00:12:23.852013 state database/Surveillance: RECOVERING -> ONLINE (analysed)
00:12:24.118571 state database/SurveillanceLogServerV2: RECOVERING -> ONLINE (analysed)
00:12:24.189442 state database/Surveillance_IDP: RECOVERING -> ONLINE (analysed)
00:12:31.776764 wait pair-node/MS2 [component/Management Server]: (ServiceStartTime) = 773575450
00:12:50.922430 state component/Identity Provider on MS2: Waiting -> Running (reconnected)
00:12:53.575450 detect pair-node/MS2 [component/Management Server]: (start failure)
00:12:53.575450 wait pair-node/MS2 [component/Management Server]: (ServiceStopTime) = 786588288
00:13:06.273602 state component/Report Server on MS2: Waiting -> Running (reconnected)
00:13:06.588288 wait pair-node/MS2 [instance/MSSQLSERVER]: (SqlStopTime) = 791390405
00:13:11.390405 wait pair-node/MS2 [instance/MSSQLSERVER]: (ServicePause) = 801390405
00:13:11.390405 state database/Surveillance: ONLINE -> OFFLINE (instance-ended)
00:13:11.390405 state database/Surveillance_IDP: ONLINE -> OFFLINE (instance-ended)
00:13:11.390405 state database/SurveillanceLogServerV2: ONLINE -> OFFLINE (instance-ended)
00:13:11.390405 state component/Identity Provider on MS2: Running -> Waiting (need-lost)
00:13:11.390405 state component/Report Server on MS2: Running -> Waiting (need-lost)
00:13:21.390405 wait pair-node/MS2 [component/IIS]: (ServicePause) = 811390405
00:13:21.390405 state component/IIS on MS2: Running -> Stopped (stop)
00:13:21.390405 state component/Identity Provider on MS2: Waiting -> Stopped (stop)
00:13:21.390405 state component/API Gateway on MS2: Waiting -> Stopped (stop)
00:13:21.390405 state component/Service Channel on MS2: Running -> Stopped (stop)
00:13:21.390405 state component/Report Server on MS2: Waiting -> Stopped (stop)
00:13:31.390405 state pair-node/MS2: ALONE -> STOP (stop)
00:30:00.000000 action action/repair [pair/XPROTECT]: (RepairPairStart)
00:30:00.000000 repair pair/XPROTECT: (RepairPairStart)
00:40:00.000000 action action/a4 [pair/XPROTECT]: (Start-PairNode)
00:40:00.000000 state pair-node/MS2: STOP -> WAIT (start)
00:40:00.000000 wait pair-node/MS2: (NodeStartTime) = 2423132362
00:40:00.000000 state pair-node/MS1: STOP -> WAIT (start)
00:40:00.000000 wait pair-node/MS1: (NodeStartTime) = 2441838329
00:40:23.132362 state pair-node/MS2: WAIT -> ALONE (lead)
00:40:23.132362 wait pair-node/MS2: (PromotionTime) = 2426204023
00:40:26.204023 wait pair-node/MS2 [component/IIS]: (StartTime) = 2430429299
00:40:26.204023 state component/IIS on MS2: Stopped -> Starting (start)
00:40:30.429299 wait pair-node/MS2 [instance/MSSQLSERVER]: (SqlStartTime) = 2438335518
00:40:30.429299 state component/IIS on MS2: Starting -> Running (started)
00:40:30.429299 state component/Identity Provider on MS2: Stopped -> Starting (start)
00:40:30.429299 state component/API Gateway on MS2: Stopped -> Starting (start)
00:40:30.429299 state component/Service Channel on MS2: Stopped -> Starting (start)
00:40:30.429299 state component/Report Server on MS2: Stopped -> Starting (start)
00:40:35.265852 state component/Service Channel on MS2: Starting -> Running (started)
00:40:38.335518 wait pair-node/MS2 [instance/MSSQLSERVER]: (ServicePause) = 2448335518
00:40:38.335518 state database/Surveillance: OFFLINE -> RECOVERING (instance-started)
00:40:38.335518 wait database/Surveillance: (analysis) = 2439915367
00:40:38.335518 state database/Surveillance_IDP: OFFLINE -> RECOVERING (instance-started)
00:40:38.335518 wait database/Surveillance_IDP: (analysis) = 2440040980
00:40:38.335518 state database/SurveillanceLogServerV2: OFFLINE -> RECOVERING (instance-started)
00:40:38.335518 wait database/SurveillanceLogServerV2: (analysis) = 2439124534
00:40:39.124534 state database/SurveillanceLogServerV2: RECOVERING -> ONLINE (analysed)
00:40:39.915367 state database/Surveillance: RECOVERING -> ONLINE (analysed)
00:40:39.977411 state component/Report Server on MS2: Starting -> Running (started)
00:40:40.040980 state database/Surveillance_IDP: RECOVERING -> ONLINE (analysed)
00:40:40.667204 state component/API Gateway on MS2: Starting -> Waiting (started)
00:40:41.838329 state pair-data/MS1: not uptodate -> resynchronizing (copy)
00:40:41.838329 wait pair-node/MS1 [pair-data/MS1]: (CopyRate) = 2470234657
00:40:42.119807 state component/Identity Provider on MS2: Starting -> Running (started)
00:40:48.335518 wait pair-node/MS2 [component/Management Server]: (ServiceStartTime) = 2472713581
00:41:10.234657 state pair-data/MS1: resynchronizing -> uptodate (copied)
00:41:10.234657 state pair-node/MS1: WAIT -> SECOND (synchronized)
00:41:10.234657 state pair-node/MS2: ALONE -> PRIM (synchronized)
00:41:12.713581 wait pair-node/MS2 [component/Management Server]: (ServicePause) = 2482713581
00:41:12.713581 state component/Management Server on MS2: Stopped -> Starting (start)
00:41:22.713581 wait pair-node/MS2: (ServiceStartTime) = 2492820260
00:41:32.820260 state component/Event Server on MS2: Stopped -> Starting (start)
00:41:32.820260 state component/Log Server on MS2: Stopped -> Starting (start)
00:41:32.820260 state component/Data Collector on MS2: Stopped -> Starting (start)
00:41:40.378913 state component/Log Server on MS2: Starting -> Running (started)
00:41:40.378913 work client/Logging [computer/MS2]: not working -> working (all is there)
00:41:41.060723 state component/Data Collector on MS2: Starting -> Waiting (started)
00:41:58.848357 state component/Event Server on MS2: Starting -> Waiting (started)
00:42:56.369657 state component/Management Server on MS2: Starting -> Running (started)
00:42:56.369657 work client/Log in [computer/MS2]: not working -> working (all is there)
00:42:56.369657 work client/Configuration [computer/MS2]: not working -> working (all is there)
00:42:56.369657 work client/Reports [computer/MS2]: not working -> working (all is there)
00:42:56.369657 work client/API [computer/MS2]: not working -> not working (the service does not work)
00:43:01.251872 state component/API Gateway on MS2: Waiting -> Running (reconnected)
00:43:01.251872 work client/API [computer/MS2]: not working -> working (all is there)
00:43:01.527895 state component/Smart Client OPS1 on OPS1: Waiting -> Running (reconnected)
00:43:04.963315 state component/Data Collector on MS2: Waiting -> Running (reconnected)
00:43:04.963315 work client/System monitor [computer/MS2]: not working -> working (all is there)
00:43:14.667608 state component/Event Server on MS2: Waiting -> Running (reconnected)
00:43:14.667608 work client/Events and alarms [computer/MS2]: not working -> working (all is there)
00:43:15.455992 state component/Management Client ADM1 on ADM1: Waiting -> Running (reconnected)
00:43:16.885892 state component/Recording Server REC1 on REC1: Waiting -> Running (reconnected)
00:43:21.025945 state component/Failover Recording Server FOREC1 on FOREC1: Waiting -> Running (reconnected)
00:43:29.916096 state component/Recording Server REC2 on REC2: Waiting -> Running (reconnected)
00:43:41.070490 state component/Mobile Server MOB1 on MOB1: Waiting -> Running (reconnected)
00:43:41.070490 work client/Mobile and web [computer/MOB1]: not working -> working (all is there)
