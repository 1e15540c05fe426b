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
00:10:03.596810 wait pair-node/MS1 [instance/MSSQLSERVER]: (SqlStopTime) = 617482657
00:10:17.482657 wait pair-node/MS1 [instance/MSSQLSERVER]: (ServicePause) = 627482657
00:10:17.482657 state database/Surveillance: ONLINE -> OFFLINE (instance-ended)
00:10:17.482657 state database/Surveillance_IDP: ONLINE -> OFFLINE (instance-ended)
00:10:17.482657 state database/SurveillanceLogServerV2: ONLINE -> OFFLINE (instance-ended)
00:10:17.482657 state component/Identity Provider on MS1: Running -> Waiting (need-lost)
00:10:17.482657 state component/Report Server on MS1: Running -> Waiting (need-lost)
00:10:27.482657 wait pair-node/MS1 [component/IIS]: (ServicePause) = 637482657
00:10:27.482657 state component/IIS on MS1: Running -> Stopped (stop)
00:10:27.482657 state component/Identity Provider on MS1: Waiting -> Stopped (stop)
00:10:27.482657 state component/API Gateway on MS1: Waiting -> Stopped (stop)
00:10:27.482657 state component/Service Channel on MS1: Running -> Stopped (stop)
00:10:27.482657 state component/Report Server on MS1: Waiting -> Stopped (stop)
00:10:37.482657 wait pair-node/MS1 [component/IIS]: (StartTime) = 646541169
00:10:37.482657 state component/IIS on MS1: Stopped -> Starting (start)
00:10:46.541169 wait pair-node/MS1 [instance/MSSQLSERVER]: (SqlStartTime) = 676086795
00:10:46.541169 state component/IIS on MS1: Starting -> Running (started)
00:10:46.541169 state component/Identity Provider on MS1: Stopped -> Starting (start)
00:10:46.541169 state component/API Gateway on MS1: Stopped -> Starting (start)
00:10:46.541169 state component/Service Channel on MS1: Stopped -> Starting (start)
00:10:46.541169 state component/Report Server on MS1: Stopped -> Starting (start)
00:10:51.013827 state component/API Gateway on MS1: Starting -> Waiting (started)
00:10:55.893440 state component/Identity Provider on MS1: Starting -> Waiting (started)
00:10:56.040032 state component/Service Channel on MS1: Starting -> Running (started)
00:10:56.040512 state component/Report Server on MS1: Starting -> Waiting (started)
00:11:16.086795 wait pair-node/MS1 [instance/MSSQLSERVER]: (ServicePause) = 686086795
00:11:16.086795 state database/Surveillance: OFFLINE -> RECOVERING (instance-started)
00:11:16.086795 wait database/Surveillance: (analysis) = 677174003
00:11:16.086795 state database/Surveillance_IDP: OFFLINE -> RECOVERING (instance-started)
00:11:16.086795 wait database/Surveillance_IDP: (analysis) = 678400183
00:11:16.086795 state database/SurveillanceLogServerV2: OFFLINE -> RECOVERING (instance-started)
00:11:16.086795 wait database/SurveillanceLogServerV2: (analysis) = 677370554
00:11:17.174003 state database/Surveillance: RECOVERING -> ONLINE (analysed)
00:11:17.370554 state database/SurveillanceLogServerV2: RECOVERING -> ONLINE (analysed)
00:11:18.400183 state database/Surveillance_IDP: RECOVERING -> ONLINE (analysed)
00:11:26.086795 wait pair-node/MS1 [component/Management Server]: (ServiceStartTime) = 696145737
00:11:34.883995 state component/Report Server on MS1: Waiting -> Running (reconnected)
00:11:35.343465 state component/Identity Provider on MS1: Waiting -> Running (reconnected)
00:11:36.145737 detect pair-node/MS1 [component/Management Server]: (start failure)
00:11:36.145737 wait pair-node/MS1 [component/Management Server]: (ServiceStopTime) = 698526595
00:11:38.526595 wait pair-node/MS1 [instance/MSSQLSERVER]: (SqlStopTime) = 709929073
00:11:49.929073 wait pair-node/MS1 [instance/MSSQLSERVER]: (ServicePause) = 719929073
00:11:49.929073 state database/Surveillance: ONLINE -> OFFLINE (instance-ended)
00:11:49.929073 state database/Surveillance_IDP: ONLINE -> OFFLINE (instance-ended)
00:11:49.929073 state database/SurveillanceLogServerV2: ONLINE -> OFFLINE (instance-ended)
00:11:49.929073 state component/Identity Provider on MS1: Running -> Waiting (need-lost)
00:11:49.929073 state component/Report Server on MS1: Running -> Waiting (need-lost)
00:11:59.929073 wait pair-node/MS1 [component/IIS]: (ServicePause) = 729929073
00:11:59.929073 state component/IIS on MS1: Running -> Stopped (stop)
00:11:59.929073 state component/Identity Provider on MS1: Waiting -> Stopped (stop)
00:11:59.929073 state component/API Gateway on MS1: Waiting -> Stopped (stop)
00:11:59.929073 state component/Service Channel on MS1: Running -> Stopped (stop)
00:11:59.929073 state component/Report Server on MS1: Waiting -> Stopped (stop)
00:12:09.929073 state pair-node/MS1: PRIM -> STOP (stop)
00:12:09.929073 state pair-node/MS2: SECOND -> ALONE (lead)
00:12:09.929073 wait pair-node/MS2: (PromotionTime) = 734288756
00:12:09.929073 state pair-data/MS1: uptodate -> not uptodate (its partner is alone)
00:12:14.288756 wait pair-node/MS2 [component/IIS]: (StartTime) = 742243919
00:12:14.288756 state component/IIS on MS2: Stopped -> Starting (start)
00:12:22.243919 wait pair-node/MS2 [instance/MSSQLSERVER]: (SqlStartTime) = 793648821
00:12:22.243919 state component/IIS on MS2: Starting -> Running (started)
00:12:22.243919 state component/Identity Provider on MS2: Stopped -> Starting (start)
00:12:22.243919 state component/API Gateway on MS2: Stopped -> Starting (start)
00:12:22.243919 state component/Service Channel on MS2: Stopped -> Starting (start)
00:12:22.243919 state component/Report Server on MS2: Stopped -> Starting (start)
00:12:24.936298 state component/Service Channel on MS2: Starting -> Running (started)
00:12:33.811495 state component/API Gateway on MS2: Starting -> Waiting (started)
00:12:34.084700 state component/Report Server on MS2: Starting -> Waiting (started)
00:12:35.963468 state component/Identity Provider on MS2: Starting -> Waiting (started)
00:13:13.648821 wait pair-node/MS2 [instance/MSSQLSERVER]: (ServicePause) = 803648821
00:13:13.648821 state database/Surveillance: OFFLINE -> RECOVERING (instance-started)
00:13:13.648821 wait database/Surveillance: (analysis) = 795724070
00:13:13.648821 state database/Surveillance_IDP: OFFLINE -> RECOVERING (instance-started)
00:13:13.648821 wait database/Surveillance_IDP: (analysis) = 796061499
00:13:13.648821 state database/SurveillanceLogServerV2: OFFLINE -> RECOVERING (instance-started)
00:13:13.648821 wait database/SurveillanceLogServerV2: (analysis) = 795990628
00:13:15.724070 state database/Surveillance: RECOVERING -> ONLINE (analysed)
00:13:15.990628 state database/SurveillanceLogServerV2: RECOVERING -> ONLINE (analysed)
00:13:16.061499 state database/Surveillance_IDP: RECOVERING -> ONLINE (analysed)
00:13:23.648821 wait pair-node/MS2 [component/Management Server]: (ServiceStartTime) = 825447507
00:13:42.794487 state component/Identity Provider on MS2: Waiting -> Running (reconnected)
00:13:45.447507 detect pair-node/MS2 [component/Management Server]: (start failure)
00:13:45.447507 wait pair-node/MS2 [component/Management Server]: (ServiceStopTime) = 838460345
00:13:58.145659 state component/Report Server on MS2: Waiting -> Running (reconnected)
00:13:58.460345 wait pair-node/MS2 [instance/MSSQLSERVER]: (SqlStopTime) = 862651522
00:14:22.651522 wait pair-node/MS2 [instance/MSSQLSERVER]: (ServicePause) = 872651522
00:14:22.651522 state database/Surveillance: ONLINE -> OFFLINE (instance-ended)
00:14:22.651522 state database/Surveillance_IDP: ONLINE -> OFFLINE (instance-ended)
00:14:22.651522 state database/SurveillanceLogServerV2: ONLINE -> OFFLINE (instance-ended)
00:14:22.651522 state component/Identity Provider on MS2: Running -> Waiting (need-lost)
00:14:22.651522 state component/Report Server on MS2: Running -> Waiting (need-lost)
00:14:32.651522 wait pair-node/MS2 [component/IIS]: (ServicePause) = 882651522
00:14:32.651522 state component/IIS on MS2: Running -> Stopped (stop)
00:14:32.651522 state component/Identity Provider on MS2: Waiting -> Stopped (stop)
00:14:32.651522 state component/API Gateway on MS2: Waiting -> Stopped (stop)
00:14:32.651522 state component/Service Channel on MS2: Running -> Stopped (stop)
00:14:32.651522 state component/Report Server on MS2: Waiting -> Stopped (stop)
00:14:42.651522 state pair-node/MS2: ALONE -> STOP (stop)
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
00:40:30.429299 wait pair-node/MS2 [instance/MSSQLSERVER]: (SqlStartTime) = 2460729263
00:40:30.429299 state component/IIS on MS2: Starting -> Running (started)
00:40:30.429299 state component/Identity Provider on MS2: Stopped -> Starting (start)
00:40:30.429299 state component/API Gateway on MS2: Stopped -> Starting (start)
00:40:30.429299 state component/Service Channel on MS2: Stopped -> Starting (start)
00:40:30.429299 state component/Report Server on MS2: Stopped -> Starting (start)
00:40:35.265852 state component/Service Channel on MS2: Starting -> Running (started)
00:40:39.977411 state component/Report Server on MS2: Starting -> Waiting (started)
00:40:40.667204 state component/API Gateway on MS2: Starting -> Waiting (started)
00:40:41.838329 state pair-data/MS1: not uptodate -> resynchronizing (copy)
00:40:41.838329 wait pair-node/MS1 [pair-data/MS1]: (CopyRate) = 2469554311
00:40:42.119807 state component/Identity Provider on MS2: Starting -> Waiting (started)
00:41:00.729263 wait pair-node/MS2 [instance/MSSQLSERVER]: (ServicePause) = 2470729263
00:41:00.729263 state database/Surveillance: OFFLINE -> RECOVERING (instance-started)
00:41:00.729263 wait database/Surveillance: (analysis) = 2462309112
00:41:00.729263 state database/Surveillance_IDP: OFFLINE -> RECOVERING (instance-started)
00:41:00.729263 wait database/Surveillance_IDP: (analysis) = 2462434725
00:41:00.729263 state database/SurveillanceLogServerV2: OFFLINE -> RECOVERING (instance-started)
00:41:00.729263 wait database/SurveillanceLogServerV2: (analysis) = 2461518279
00:41:01.518279 state database/SurveillanceLogServerV2: RECOVERING -> ONLINE (analysed)
00:41:02.309112 state database/Surveillance: RECOVERING -> ONLINE (analysed)
00:41:02.434725 state database/Surveillance_IDP: RECOVERING -> ONLINE (analysed)
00:41:09.554311 state pair-data/MS1: resynchronizing -> uptodate (copied)
00:41:09.554311 state pair-node/MS1: WAIT -> SECOND (synchronized)
00:41:09.554311 state pair-node/MS2: ALONE -> PRIM (synchronized)
00:41:10.729263 wait pair-node/MS2 [component/Management Server]: (ServiceStartTime) = 2495107326
00:41:20.065800 state component/Report Server on MS2: Waiting -> Running (reconnected)
00:41:27.924634 state component/Identity Provider on MS2: Waiting -> Running (reconnected)
00:41:35.107326 wait pair-node/MS2 [component/Management Server]: (ServicePause) = 2505107326
00:41:35.107326 state component/Management Server on MS2: Stopped -> Starting (start)
00:41:45.107326 wait pair-node/MS2: (ServiceStartTime) = 2515214005
00:41:55.214005 state component/Event Server on MS2: Stopped -> Starting (start)
00:41:55.214005 state component/Log Server on MS2: Stopped -> Starting (start)
00:41:55.214005 state component/Data Collector on MS2: Stopped -> Starting (start)
00:42:02.772658 state component/Log Server on MS2: Starting -> Running (started)
00:42:02.772658 work client/Logging [computer/MS2]: not working -> working (all is there)
00:42:03.454468 state component/Data Collector on MS2: Starting -> Waiting (started)
00:42:21.242102 state component/Event Server on MS2: Starting -> Waiting (started)
00:43:18.763402 state component/Management Server on MS2: Starting -> Running (started)
00:43:18.763402 work client/Log in [computer/MS2]: not working -> working (all is there)
00:43:18.763402 work client/Configuration [computer/MS2]: not working -> working (all is there)
00:43:18.763402 work client/Reports [computer/MS2]: not working -> working (all is there)
00:43:18.763402 work client/API [computer/MS2]: not working -> not working (the service does not work)
00:43:23.645617 state component/API Gateway on MS2: Waiting -> Running (reconnected)
00:43:23.645617 work client/API [computer/MS2]: not working -> working (all is there)
00:43:23.921640 state component/Smart Client OPS1 on OPS1: Waiting -> Running (reconnected)
00:43:27.357060 state component/Data Collector on MS2: Waiting -> Running (reconnected)
00:43:27.357060 work client/System monitor [computer/MS2]: not working -> working (all is there)
00:43:37.061353 state component/Event Server on MS2: Waiting -> Running (reconnected)
00:43:37.061353 work client/Events and alarms [computer/MS2]: not working -> working (all is there)
00:43:37.849737 state component/Management Client ADM1 on ADM1: Waiting -> Running (reconnected)
00:43:39.279637 state component/Recording Server REC1 on REC1: Waiting -> Running (reconnected)
00:43:43.419690 state component/Failover Recording Server FOREC1 on FOREC1: Waiting -> Running (reconnected)
00:43:52.309841 state component/Recording Server REC2 on REC2: Waiting -> Running (reconnected)
00:44:03.464235 state component/Mobile Server MOB1 on MOB1: Waiting -> Running (reconnected)
00:44:03.464235 work client/Mobile and web [computer/MOB1]: not working -> working (all is there)
