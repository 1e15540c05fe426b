# A golden story: clustersim test compares it with the run, and --update writes it.
00:05:00.000000 action action/adapter [switch/SW1]: - -> for N1 (FailAdapter)
00:05:00.000000 fault switch/SW1 [node/N1]: (FailAdapter)
00:10:00.000000 action action/switch [switch/SW2]: (FailSwitch)
00:10:00.000000 fault switch/SW2: (FailSwitch)
00:10:00.000000 fault interface/N1 - Public: switch/SW2 -> - (PullCable)
00:10:00.000000 work resource/SQL IP [node/N1]: working -> not working (link)
00:10:00.000000 work resource/SQL [node/N1]: working -> not working (provider)
00:10:00.000000 work resource/SQL Server [node/N1]: working -> not working (provider)
00:10:00.000000 work resource/SQL Server Agent [node/N1]: working -> not working (provider)
00:10:00.000000 work resource/VMS IP [node/N1]: working -> not working (link)
00:10:00.000000 work resource/VMS [node/N1]: working -> not working (provider)
00:10:00.000000 work resource/Milestone XProtect Management Server [node/N1]: working -> not working (provider)
00:10:00.000000 work resource/Milestone XProtect Event Server [node/N1]: working -> not working (provider)
00:10:00.000000 work resource/Milestone XProtect Log Server [node/N1]: working -> not working (provider)
00:10:00.000000 work resource/Milestone XProtect Data Collector [node/N1]: working -> not working (provider)
00:10:00.000000 state interface/N1 - Public: Up -> Failed (interface)
00:10:00.000000 event node/N1 [interface/N1 - Public]: System error -> - (the interface failed) = 1127
00:10:00.000000 state network/Public: Up -> Partitioned (network)
00:10:00.000000 event node/N1 [network/Public]: System error -> - (some nodes cannot communicate over this network) = 1129
00:10:00.000000 work client/Log in: working -> not working (no Management Server that works answers at its address)
00:10:00.000000 work client/Events and alarms [node/N1]: working -> not working (its registered address does not lead to it)
00:10:00.000000 work client/Configuration: working -> not working (no Management Server that works answers at its address)
00:10:00.000000 work client/Logging [node/N1]: working -> not working (its registered address does not lead to it)
00:10:00.000000 work client/API [node/N1]: working -> not working (its registered address does not lead to it)
00:10:00.000000 state component/Management Server on N1: Running -> Waiting (need-lost)
00:10:00.000000 work client/API: not working -> not working (no Management Server works)
00:10:00.000000 state component/Event Server on N1: Running -> Waiting (need-lost)
00:10:00.000000 work client/Events and alarms: not working -> not working (the service does not work)
00:10:00.000000 state component/Log Server on N1: Running -> Waiting (need-lost)
00:10:00.000000 work client/Logging: not working -> not working (the service does not work)
00:10:00.000000 state component/Data Collector on N1: Running -> Waiting (need-lost)
00:10:00.000000 work client/System monitor: working -> not working (the service does not work)
00:10:00.000000 state component/Identity Provider on N1: Running -> Waiting (need-lost)
00:10:00.000000 state component/Identity Provider on N2: Running -> Waiting (need-lost)
00:10:00.000000 state component/API Gateway on N1: Running -> Waiting (need-lost)
00:10:00.000000 state component/API Gateway on N2: Running -> Waiting (need-lost)
00:10:00.000000 state component/Recording Server REC1 on REC1: Running -> Waiting (need-lost)
00:10:00.000000 state component/Recording Server REC2 on REC2: Running -> Waiting (need-lost)
00:10:00.000000 state component/Recording Server REC3 on REC3: Running -> Waiting (need-lost)
00:10:00.000000 state component/Recording Server REC4 on REC4: Running -> Waiting (need-lost)
00:10:00.000000 state component/Recording Server REC5 on REC5: Running -> Waiting (need-lost)
00:10:00.000000 state component/Recording Server REC6 on REC6: Running -> Waiting (need-lost)
00:10:00.000000 state component/Recording Server REC7 on REC7: Running -> Waiting (need-lost)
00:10:00.000000 state component/Recording Server REC8 on REC8: Running -> Waiting (need-lost)
00:10:00.000000 state component/Failover Recording Server FOREC1 on FOREC1: Running -> Waiting (need-lost)
00:10:00.000000 state component/Smart Client OPS1 on OPS1: Running -> Waiting (need-lost)
00:10:00.000000 state component/Management Client ADM1 on ADM1: Running -> Waiting (need-lost)
00:10:00.999521 detect resource/VMS IP [node/N1]: (LooksAlive) = 595999521
00:10:00.999521 state resource/VMS IP: Online -> Failed (failure)
00:10:00.999521 event node/N1 [resource/VMS IP]: System error -> - (the address failed its health check on its interface) = 1077
00:10:00.999521 event node/N1 [resource/VMS IP]: System error -> - (a resource of a role failed) = 1069
00:10:00.999521 count resource/VMS IP: 1 -> allowed (RestartThreshold) = 1
00:10:00.999521 wait resource/VMS IP: (RestartDelay) = 601499521
00:10:00.999521 state group/Management Server: Online -> Failed (resources)
00:10:00.999521 state resource/VMS: Online -> Offline (provider-lost)
00:10:00.999521 state resource/Milestone XProtect Management Server: Online -> Offline (provider-lost)
00:10:00.999521 state resource/Milestone XProtect Log Server: Online -> Offline (provider-lost)
00:10:00.999521 state resource/Milestone XProtect Data Collector: Online -> Offline (provider-lost)
00:10:00.999521 state resource/Milestone XProtect Event Server: Online -> Offline (provider-lost)
00:10:00.999521 state component/Management Server on N1: Waiting -> Stopped (stop)
00:10:00.999521 state component/Log Server on N1: Waiting -> Stopped (stop)
00:10:00.999521 state component/Data Collector on N1: Waiting -> Stopped (stop)
00:10:00.999521 state component/Event Server on N1: Waiting -> Stopped (stop)
00:10:01.499521 state resource/VMS IP: Failed -> OnlinePending (restart)
00:10:01.499521 state group/Management Server: Failed -> Pending (resources)
00:10:02.568219 state resource/VMS IP: OnlinePending -> Failed (call-done)
00:10:02.568219 detect resource/VMS IP [node/N1]: (call) = 602568219
00:10:02.568219 event node/N1 [resource/VMS IP]: System error -> - (the address failed its health check on its interface) = 1077
00:10:02.568219 event node/N1 [resource/VMS IP]: System error -> - (a resource of a role failed) = 1069
00:10:02.568219 count resource/VMS IP: 1 -> refused (RestartThreshold) = 1
00:10:02.568219 state group/Management Server: Pending -> Failed (resources)
00:10:02.568219 count group/Management Server: 2 -> allowed (FailoverThreshold) = 1
00:10:02.568219 event node/N1 [group/Management Server]: Operational info -> - (failover of the role) = 1153
00:10:02.568219 owner group/Management Server: node/N1 -> node/N2 (Failover) = 1
00:10:02.568219 event node/N2 [group/Management Server]: Operational info -> - (the role moves) = 1641
00:10:02.568219 event node/N2 [group/Management Server]: Operational info -> - (bringing the role online) = 1200
00:10:02.568219 state resource/VMS IP: Failed -> Offline (moved-away)
00:10:02.568219 state group/Management Server: Failed -> Offline (resources)
00:10:02.568219 state resource/VMS IP: Offline -> OnlinePending (bring-online)
00:10:02.568219 state group/Management Server: Offline -> Pending (resources)
00:10:03.569416 detect resource/SQL IP [node/N1]: (LooksAlive) = 598569416
00:10:03.569416 state resource/SQL IP: Online -> Failed (failure)
00:10:03.569416 event node/N1 [resource/SQL IP]: System error -> - (the address failed its health check on its interface) = 1077
00:10:03.569416 event node/N1 [resource/SQL IP]: System error -> - (a resource of a role failed) = 1069
00:10:03.569416 count resource/SQL IP: 1 -> allowed (RestartThreshold) = 1
00:10:03.569416 wait resource/SQL IP: (RestartDelay) = 604069416
00:10:03.569416 state group/SQL Server: Online -> Failed (resources)
00:10:03.569416 state resource/SQL: Online -> Offline (provider-lost)
00:10:03.569416 state resource/SQL Server: Online -> Offline (provider-lost)
00:10:03.569416 state resource/SQL Server Agent: Online -> Offline (provider-lost)
00:10:03.569416 state database/Surveillance: ONLINE -> OFFLINE (instance-ended)
00:10:03.569416 state database/Surveillance_IDP: ONLINE -> OFFLINE (instance-ended)
00:10:03.569416 state database/SurveillanceLogServerV2: ONLINE -> OFFLINE (instance-ended)
00:10:03.981144 state resource/VMS IP: OnlinePending -> Online (call-done)
00:10:03.981144 work resource/VMS IP [node/N2]: not working -> working (started)
00:10:03.981144 state group/Management Server: Pending -> PartialOnline (resources)
00:10:03.981144 state resource/VMS: Offline -> OnlinePending (bring-online)
00:10:03.981144 state group/Management Server: PartialOnline -> Pending (resources)
00:10:04.069416 state resource/SQL IP: Failed -> OnlinePending (restart)
00:10:04.069416 state group/SQL Server: Failed -> Pending (resources)
00:10:05.468597 state resource/SQL IP: OnlinePending -> Failed (call-done)
00:10:05.468597 detect resource/SQL IP [node/N1]: (call) = 605468597
00:10:05.468597 event node/N1 [resource/SQL IP]: System error -> - (the address failed its health check on its interface) = 1077
00:10:05.468597 event node/N1 [resource/SQL IP]: System error -> - (a resource of a role failed) = 1069
00:10:05.468597 count resource/SQL IP: 1 -> refused (RestartThreshold) = 1
00:10:05.468597 state group/SQL Server: Pending -> Failed (resources)
00:10:05.468597 count group/SQL Server: 1 -> allowed (FailoverThreshold) = 1
00:10:05.468597 event node/N1 [group/SQL Server]: Operational info -> - (failover of the role) = 1153
00:10:05.468597 state resource/Data Disk: Online -> OfflinePending (take-offline)
00:10:05.468597 work resource/Data Disk [node/N1]: working -> not working (stopped)
00:10:05.468597 state resource/Log Disk: Online -> OfflinePending (take-offline)
00:10:05.468597 work resource/Log Disk [node/N1]: working -> not working (stopped)
00:10:06.908753 state resource/Log Disk: OfflinePending -> Offline (call-done)
00:10:06.908753 reserve disk/Log: node/N1 -> - (release)
00:10:07.046270 state resource/Data Disk: OfflinePending -> Offline (call-done)
00:10:07.046270 reserve disk/Data: node/N1 -> - (release)
00:10:07.046270 owner group/SQL Server: node/N1 -> node/N2 (Failover) = 1
00:10:07.046270 event node/N2 [group/SQL Server]: Operational info -> - (the role moves) = 1641
00:10:07.046270 event node/N2 [group/SQL Server]: Operational info -> - (bringing the role online) = 1200
00:10:07.046270 state resource/SQL IP: Failed -> Offline (moved-away)
00:10:07.046270 state group/SQL Server: Failed -> Offline (resources)
00:10:07.046270 state resource/SQL IP: Offline -> OnlinePending (bring-online)
00:10:07.046270 state group/SQL Server: Offline -> Pending (resources)
00:10:07.046270 state resource/Data Disk: Offline -> OnlinePending (bring-online)
00:10:07.046270 reserve disk/Data: - -> node/N2 (reserve)
00:10:07.046270 state resource/Log Disk: Offline -> OnlinePending (bring-online)
00:10:07.046270 reserve disk/Log: - -> node/N2 (reserve)
00:10:08.242955 state resource/VMS: OnlinePending -> Online (call-done)
00:10:08.242955 work resource/VMS [node/N2]: not working -> working (started)
00:10:08.242955 state group/Management Server: Pending -> PartialOnline (resources)
00:10:08.242955 state resource/Milestone XProtect Management Server: Offline -> OnlinePending (bring-online)
00:10:08.242955 state group/Management Server: PartialOnline -> Pending (resources)
00:10:08.242955 state resource/Milestone XProtect Log Server: Offline -> OnlinePending (bring-online)
00:10:08.242955 state resource/Milestone XProtect Data Collector: Offline -> OnlinePending (bring-online)
00:10:08.286464 state resource/SQL IP: OnlinePending -> Online (call-done)
00:10:08.286464 work resource/SQL IP [node/N2]: not working -> working (started)
00:10:08.286464 state resource/SQL: Offline -> OnlinePending (bring-online)
00:10:09.451338 state resource/Log Disk: OnlinePending -> Online (call-done)
00:10:09.451338 work resource/Log Disk [node/N2]: not working -> working (started)
00:10:09.910654 state resource/SQL: OnlinePending -> Online (call-done)
00:10:09.910654 work resource/SQL [node/N2]: not working -> working (started)
00:10:11.578344 state resource/Data Disk: OnlinePending -> Online (call-done)
00:10:11.578344 work resource/Data Disk [node/N2]: not working -> working (started)
00:10:11.578344 state group/SQL Server: Pending -> PartialOnline (resources)
00:10:11.578344 state resource/SQL Server: Offline -> OnlinePending (bring-online)
00:10:11.578344 state group/SQL Server: PartialOnline -> Pending (resources)
00:10:19.732649 state resource/Milestone XProtect Management Server: OnlinePending -> Online (call-done)
00:10:19.732649 work resource/Milestone XProtect Management Server [node/N2]: not working -> working (started)
00:10:19.732649 state resource/Milestone XProtect Event Server: Offline -> OnlinePending (bring-online)
00:10:19.732649 state component/Management Server on N2: Stopped -> Starting (start)
00:10:20.459714 detect node/N1 [node/N2]: route/N1 - Public | N2 - Public -> - (heartbeat) = 599459714
00:10:20.459714 detect node/N2 [node/N1]: route/N1 - Public | N2 - Public -> - (heartbeat) = 599459714
00:10:20.459714 state route/N1 - Public | N2 - Public: Up -> Down (threshold)
00:10:27.696306 state resource/Milestone XProtect Event Server: OnlinePending -> Online (call-done)
00:10:27.696306 work resource/Milestone XProtect Event Server [node/N2]: not working -> working (started)
00:10:27.696306 state component/Event Server on N2: Stopped -> Starting (start)
00:10:30.179686 state resource/Milestone XProtect Data Collector: OnlinePending -> Online (call-done)
00:10:30.179686 work resource/Milestone XProtect Data Collector [node/N2]: not working -> working (started)
00:10:30.179686 state component/Data Collector on N2: Stopped -> Starting (start)
00:10:31.547015 state resource/SQL Server: OnlinePending -> Online (call-done)
00:10:31.547015 work resource/SQL Server [node/N2]: not working -> working (started)
00:10:31.547015 state group/SQL Server: Pending -> PartialOnline (resources)
00:10:31.547015 state resource/SQL Server Agent: Offline -> OnlinePending (bring-online)
00:10:31.547015 state group/SQL Server: PartialOnline -> Pending (resources)
00:10:31.547015 state database/Surveillance: OFFLINE -> RECOVERING (instance-started)
00:10:31.547015 wait database/Surveillance: (analysis) = 632634223
00:10:31.547015 state database/Surveillance_IDP: OFFLINE -> RECOVERING (instance-started)
00:10:31.547015 wait database/Surveillance_IDP: (analysis) = 633860403
00:10:31.547015 state database/SurveillanceLogServerV2: OFFLINE -> RECOVERING (instance-started)
00:10:31.547015 wait database/SurveillanceLogServerV2: (analysis) = 632830774
00:10:31.876569 state resource/Milestone XProtect Log Server: OnlinePending -> Online (call-done)
00:10:31.876569 work resource/Milestone XProtect Log Server [node/N2]: not working -> working (started)
00:10:31.876569 state group/Management Server: Pending -> Online (resources)
00:10:31.876569 event node/N2 [group/Management Server]: Operational info -> - (the role is online) = 1201
00:10:31.876569 state component/Log Server on N2: Stopped -> Starting (start)
00:10:32.634223 wait database/Surveillance: 2841 -> - (redo) = 632691043
00:10:32.691043 state database/Surveillance: RECOVERING -> ONLINE (redone)
00:10:32.691043 wait database/Surveillance: (undo) = 638767654
00:10:32.830774 wait database/SurveillanceLogServerV2: 12990 -> - (redo) = 633090574
00:10:33.090574 state database/SurveillanceLogServerV2: RECOVERING -> ONLINE (redone)
00:10:33.090574 wait database/SurveillanceLogServerV2: (undo) = 640298095
00:10:33.860403 wait database/Surveillance_IDP: 20659 -> - (redo) = 634273583
00:10:34.273583 state database/Surveillance_IDP: RECOVERING -> ONLINE (redone)
00:10:34.273583 wait database/Surveillance_IDP: (undo) = 641781786
00:10:34.836561 state resource/SQL Server Agent: OnlinePending -> Online (call-done)
00:10:34.836561 work resource/SQL Server Agent [node/N2]: not working -> working (started)
00:10:34.836561 state group/SQL Server: Pending -> Online (resources)
00:10:34.836561 event node/N2 [group/SQL Server]: Operational info -> - (the role is online) = 1201
00:10:36.553205 state component/Log Server on N2: Starting -> Running (started)
00:10:36.553205 work client/Logging [node/N2]: not working -> working (all is there)
00:10:41.218234 state component/Data Collector on N2: Starting -> Waiting (started)
00:10:49.324762 state component/Event Server on N2: Starting -> Waiting (started)
00:10:59.943280 state component/Identity Provider on N2: Waiting -> Running (reconnected)
00:11:18.087344 state component/Management Server on N2: Starting -> Running (started)
00:11:18.087344 work client/Log in [node/N2]: not working -> working (all is there)
00:11:18.087344 work client/Configuration [node/N2]: not working -> working (all is there)
00:11:18.087344 work client/API [node/N2]: not working -> not working (the service does not work)
00:11:23.245582 state component/Smart Client OPS1 on OPS1: Waiting -> Running (reconnected)
00:11:26.038740 state component/Data Collector on N2: Waiting -> Running (reconnected)
00:11:26.038740 work client/System monitor [node/N2]: not working -> working (all is there)
00:11:29.697865 state component/API Gateway on N2: Waiting -> Running (reconnected)
00:11:29.697865 work client/API [node/N2]: not working -> working (all is there)
00:11:32.634010 state component/Recording Server REC7 on REC7: Waiting -> Running (reconnected)
00:11:32.830486 state component/Recording Server REC4 on REC4: Waiting -> Running (reconnected)
00:11:35.625011 state component/Recording Server REC5 on REC5: Waiting -> Running (reconnected)
00:11:37.173679 state component/Management Client ADM1 on ADM1: Waiting -> Running (reconnected)
00:11:38.603579 state component/Recording Server REC1 on REC1: Waiting -> Running (reconnected)
00:11:38.960852 state component/Recording Server REC6 on REC6: Waiting -> Running (reconnected)
00:11:42.743632 state component/Failover Recording Server FOREC1 on FOREC1: Waiting -> Running (reconnected)
00:11:44.190476 state component/Recording Server REC3 on REC3: Waiting -> Running (reconnected)
00:11:51.633783 state component/Recording Server REC2 on REC2: Waiting -> Running (reconnected)
00:11:55.988243 state component/Event Server on N2: Waiting -> Running (reconnected)
00:11:55.988243 work client/Events and alarms [node/N2]: not working -> working (all is there)
00:12:04.797749 state component/Recording Server REC8 on REC8: Waiting -> Running (reconnected)
00:20:00.000000 action action/back [switch/SW1]: - -> for N1 (RepairAdapter)
00:20:00.000000 repair switch/SW1 [node/N1]: (RepairAdapter)
00:20:00.000000 repair interface/N1 - Public: switch/SW1 -> - (PlugCable)
00:20:00.000000 state interface/N1 - Public: Failed -> Unreachable (interface)
00:20:00.000000 event node/N1 [interface/N1 - Public]: System warning -> - (the interface cannot be reached by at least one node) = 1126
00:20:00.000000 state interface/N2 - Public: Up -> Unreachable (interface)
00:20:00.000000 event node/N1 [interface/N2 - Public]: System warning -> - (the interface cannot be reached by at least one node) = 1126
00:20:00.459714 state route/N1 - Public | N2 - Public: Down -> Up (answered)
00:20:00.459714 state interface/N1 - Public: Unreachable -> Up (interface)
00:20:00.459714 event node/N1 [interface/N1 - Public]: Operational info -> - (the interface is up again) = 1125
00:20:00.459714 state interface/N2 - Public: Unreachable -> Up (interface)
00:20:00.459714 event node/N1 [interface/N2 - Public]: Operational info -> - (the interface is up again) = 1125
00:20:00.459714 state network/Public: Partitioned -> Up (network)
00:20:00.459714 event node/N1 [network/Public]: Operational info -> - (the network is up again) = 1128
00:20:05.549108 state component/API Gateway on N1: Waiting -> Running (reconnected)
00:20:23.725210 state component/Identity Provider on N1: Waiting -> Running (reconnected)
