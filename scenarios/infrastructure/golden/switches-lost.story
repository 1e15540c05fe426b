# A golden story: clustersim test compares it with the run, and --update writes it.
00:05:00.000000 action action/first [switch/SW1]: (FailSwitch)
00:05:00.000000 fault switch/SW1: (FailSwitch)
00:10:00.000000 action action/second [switch/SW2]: (FailSwitch)
00:10:00.000000 fault switch/SW2: (FailSwitch)
00:10:00.000000 fault network/Public: switch/SW2 -> - (FailNetwork)
00:10:00.000000 fault interface/N1 - Public: switch/SW2 -> - (PullCable)
00:10:00.000000 fault interface/N2 - Public: switch/SW2 -> - (PullCable)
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
00:10:00.000000 state interface/N2 - Public: Up -> Failed (interface)
00:10:00.000000 event node/N1 [interface/N2 - Public]: System error -> - (the interface failed) = 1127
00:10:00.000000 state network/Public: Up -> Down (network)
00:10:00.000000 event node/N1 [network/Public]: System error -> - (no node can use this network) = 1130
00:10:00.000000 work client/Log in: working -> not working (no Management Server that works answers at its address)
00:10:00.000000 work client/Live and playback: working -> not working (a recording server is away)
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
00:10:03.981144 state resource/VMS IP: OnlinePending -> Failed (call-done)
00:10:03.981144 detect resource/VMS IP [node/N2]: (call) = 603981144
00:10:03.981144 event node/N2 [resource/VMS IP]: System error -> - (the address failed its health check on its interface) = 1077
00:10:03.981144 event node/N2 [resource/VMS IP]: System error -> - (a resource of a role failed) = 1069
00:10:03.981144 count resource/VMS IP: 1 -> allowed (RestartThreshold) = 1
00:10:03.981144 wait resource/VMS IP: (RestartDelay) = 604481144
00:10:03.981144 state group/Management Server: Pending -> Failed (resources)
00:10:04.069416 state resource/SQL IP: Failed -> OnlinePending (restart)
00:10:04.069416 state group/SQL Server: Failed -> Pending (resources)
00:10:04.481144 state resource/VMS IP: Failed -> OnlinePending (restart)
00:10:04.481144 state group/Management Server: Failed -> Pending (resources)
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
00:10:05.500525 state resource/VMS IP: OnlinePending -> Failed (call-done)
00:10:05.500525 detect resource/VMS IP [node/N2]: (call) = 605500525
00:10:05.500525 event node/N2 [resource/VMS IP]: System error -> - (the address failed its health check on its interface) = 1077
00:10:05.500525 event node/N2 [resource/VMS IP]: System error -> - (a resource of a role failed) = 1069
00:10:05.500525 count resource/VMS IP: 1 -> refused (RestartThreshold) = 1
00:10:05.500525 state group/Management Server: Pending -> Failed (resources)
00:10:05.500525 count group/Management Server: 2 -> allowed (FailoverThreshold) = 2
00:10:05.500525 event node/N2 [group/Management Server]: Operational info -> - (failover of the role) = 1153
00:10:05.500525 owner group/Management Server: node/N2 -> node/N1 (Failover) = 2
00:10:05.500525 event node/N1 [group/Management Server]: Operational info -> - (the role moves) = 1641
00:10:05.500525 event node/N1 [group/Management Server]: Operational info -> - (bringing the role online) = 1200
00:10:05.500525 state resource/VMS IP: Failed -> Offline (moved-away)
00:10:05.500525 state group/Management Server: Failed -> Offline (resources)
00:10:05.500525 state resource/VMS IP: Offline -> OnlinePending (bring-online)
00:10:05.500525 state group/Management Server: Offline -> Pending (resources)
00:10:06.510184 state resource/VMS IP: OnlinePending -> Failed (call-done)
00:10:06.510184 detect resource/VMS IP [node/N1]: (call) = 606510184
00:10:06.510184 event node/N1 [resource/VMS IP]: System error -> - (the address failed its health check on its interface) = 1077
00:10:06.510184 event node/N1 [resource/VMS IP]: System error -> - (a resource of a role failed) = 1069
00:10:06.510184 count resource/VMS IP: 1 -> allowed (RestartThreshold) = 1
00:10:06.510184 wait resource/VMS IP: (RestartDelay) = 607010184
00:10:06.510184 state group/Management Server: Pending -> Failed (resources)
00:10:06.908753 state resource/Log Disk: OfflinePending -> Offline (call-done)
00:10:06.908753 reserve disk/Log: node/N1 -> - (release)
00:10:07.010184 state resource/VMS IP: Failed -> OnlinePending (restart)
00:10:07.010184 state group/Management Server: Failed -> Pending (resources)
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
00:10:08.286464 state resource/SQL IP: OnlinePending -> Failed (call-done)
00:10:08.286464 detect resource/SQL IP [node/N2]: (call) = 608286464
00:10:08.286464 event node/N2 [resource/SQL IP]: System error -> - (the address failed its health check on its interface) = 1077
00:10:08.286464 event node/N2 [resource/SQL IP]: System error -> - (a resource of a role failed) = 1069
00:10:08.286464 count resource/SQL IP: 1 -> allowed (RestartThreshold) = 1
00:10:08.286464 wait resource/SQL IP: (RestartDelay) = 608786464
00:10:08.286464 state group/SQL Server: Pending -> Failed (resources)
00:10:08.682607 state resource/VMS IP: OnlinePending -> Failed (call-done)
00:10:08.682607 detect resource/VMS IP [node/N1]: (call) = 608682607
00:10:08.682607 event node/N1 [resource/VMS IP]: System error -> - (the address failed its health check on its interface) = 1077
00:10:08.682607 event node/N1 [resource/VMS IP]: System error -> - (a resource of a role failed) = 1069
00:10:08.682607 count resource/VMS IP: 1 -> refused (RestartThreshold) = 1
00:10:08.682607 state group/Management Server: Pending -> Failed (resources)
00:10:08.682607 count group/Management Server: 2 -> refused (FailoverThreshold) = 2
00:10:08.682607 event node/N1 [group/Management Server]: System error -> - (the role used up its failover threshold and is left failed) = 1254
00:10:08.682607 event node/N1 [group/Management Server]: System error -> - (the role could not be brought completely online or offline) = 1205
00:10:08.682607 wait resource/VMS IP: (RetryPeriodOnFailure) = 1208682607
00:10:08.786464 state resource/SQL IP: Failed -> OnlinePending (restart)
00:10:08.786464 state group/SQL Server: Failed -> Pending (resources)
00:10:09.451338 state resource/Log Disk: OnlinePending -> Online (call-done)
00:10:09.451338 work resource/Log Disk [node/N2]: not working -> working (started)
00:10:10.704792 state resource/SQL IP: OnlinePending -> Failed (call-done)
00:10:10.704792 detect resource/SQL IP [node/N2]: (call) = 610704792
00:10:10.704792 event node/N2 [resource/SQL IP]: System error -> - (the address failed its health check on its interface) = 1077
00:10:10.704792 event node/N2 [resource/SQL IP]: System error -> - (a resource of a role failed) = 1069
00:10:10.704792 count resource/SQL IP: 1 -> refused (RestartThreshold) = 1
00:10:10.704792 state group/SQL Server: Pending -> Failed (resources)
00:10:10.704792 count group/SQL Server: 1 -> refused (FailoverThreshold) = 1
00:10:10.704792 event node/N2 [group/SQL Server]: System error -> - (the role used up its failover threshold and is left failed) = 1254
00:10:10.704792 event node/N2 [group/SQL Server]: System error -> - (the role could not be brought completely online or offline) = 1205
00:10:10.704792 wait resource/SQL IP: (RetryPeriodOnFailure) = 1210704792
00:10:11.578344 state resource/Data Disk: OnlinePending -> Online (call-done)
00:10:11.578344 work resource/Data Disk [node/N2]: not working -> working (started)
00:10:20.459714 detect node/N1 [node/N2]: route/N1 - Public | N2 - Public -> - (heartbeat) = 599459714
00:10:20.459714 detect node/N2 [node/N1]: route/N1 - Public | N2 - Public -> - (heartbeat) = 599459714
00:10:20.459714 state route/N1 - Public | N2 - Public: Up -> Down (threshold)
00:15:00.000000 action action/back [switch/SW1]: (RepairSwitch)
00:15:00.000000 repair switch/SW1: (RepairSwitch)
00:15:00.000000 repair network/Public: switch/SW1 -> - (RepairNetwork)
00:15:00.000000 repair interface/N1 - Public: switch/SW1 -> - (PlugCable)
00:15:00.000000 repair interface/N2 - Public: switch/SW1 -> - (PlugCable)
00:15:00.000000 state interface/N1 - Public: Failed -> Unreachable (interface)
00:15:00.000000 event node/N1 [interface/N1 - Public]: System warning -> - (the interface cannot be reached by at least one node) = 1126
00:15:00.000000 state interface/N2 - Public: Failed -> Unreachable (interface)
00:15:00.000000 event node/N1 [interface/N2 - Public]: System warning -> - (the interface cannot be reached by at least one node) = 1126
00:15:00.000000 state network/Public: Down -> Partitioned (network)
00:15:00.000000 event node/N1 [network/Public]: System error -> - (some nodes cannot communicate over this network) = 1129
00:15:00.000000 work client/Live and playback: not working -> working (all is there)
00:15:00.459714 state route/N1 - Public | N2 - Public: Down -> Up (answered)
00:15:00.459714 state interface/N1 - Public: Unreachable -> Up (interface)
00:15:00.459714 event node/N1 [interface/N1 - Public]: Operational info -> - (the interface is up again) = 1125
00:15:00.459714 state interface/N2 - Public: Unreachable -> Up (interface)
00:15:00.459714 event node/N1 [interface/N2 - Public]: Operational info -> - (the interface is up again) = 1125
00:15:00.459714 state network/Public: Partitioned -> Up (network)
00:15:00.459714 event node/N1 [network/Public]: Operational info -> - (the network is up again) = 1128
00:20:08.682607 state resource/VMS IP: Failed -> OnlinePending (retry)
00:20:08.682607 state group/Management Server: Failed -> Pending (resources)
00:20:10.175712 state resource/VMS IP: OnlinePending -> Online (call-done)
00:20:10.175712 work resource/VMS IP [node/N1]: not working -> working (started)
00:20:10.175712 state group/Management Server: Pending -> PartialOnline (resources)
00:20:10.175712 state resource/VMS: Offline -> OnlinePending (bring-online)
00:20:10.175712 state group/Management Server: PartialOnline -> Pending (resources)
00:20:10.704792 state resource/SQL IP: Failed -> OnlinePending (retry)
00:20:10.704792 state group/SQL Server: Failed -> Pending (resources)
00:20:12.192905 state resource/SQL IP: OnlinePending -> Online (call-done)
00:20:12.192905 work resource/SQL IP [node/N2]: not working -> working (started)
00:20:12.192905 state group/SQL Server: Pending -> PartialOnline (resources)
00:20:12.192905 state resource/SQL: Offline -> OnlinePending (bring-online)
00:20:12.192905 state group/SQL Server: PartialOnline -> Pending (resources)
00:20:13.817095 state resource/SQL: OnlinePending -> Online (call-done)
00:20:13.817095 work resource/SQL [node/N2]: not working -> working (started)
00:20:13.817095 state group/SQL Server: Pending -> PartialOnline (resources)
00:20:13.817095 state resource/SQL Server: Offline -> OnlinePending (bring-online)
00:20:13.817095 state group/SQL Server: PartialOnline -> Pending (resources)
00:20:14.437523 state resource/VMS: OnlinePending -> Online (call-done)
00:20:14.437523 work resource/VMS [node/N1]: not working -> working (started)
00:20:14.437523 state group/Management Server: Pending -> PartialOnline (resources)
00:20:14.437523 state resource/Milestone XProtect Management Server: Offline -> OnlinePending (bring-online)
00:20:14.437523 state group/Management Server: PartialOnline -> Pending (resources)
00:20:14.437523 state resource/Milestone XProtect Log Server: Offline -> OnlinePending (bring-online)
00:20:14.437523 state resource/Milestone XProtect Data Collector: Offline -> OnlinePending (bring-online)
00:20:25.927217 state resource/Milestone XProtect Management Server: OnlinePending -> Online (call-done)
00:20:25.927217 work resource/Milestone XProtect Management Server [node/N1]: not working -> working (started)
00:20:25.927217 state resource/Milestone XProtect Event Server: Offline -> OnlinePending (bring-online)
00:20:25.927217 state component/Management Server on N1: Stopped -> Starting (start)
00:20:33.785766 state resource/SQL Server: OnlinePending -> Online (call-done)
00:20:33.785766 work resource/SQL Server [node/N2]: not working -> working (started)
00:20:33.785766 state group/SQL Server: Pending -> PartialOnline (resources)
00:20:33.785766 state resource/SQL Server Agent: Offline -> OnlinePending (bring-online)
00:20:33.785766 state group/SQL Server: PartialOnline -> Pending (resources)
00:20:33.785766 state database/Surveillance: OFFLINE -> RECOVERING (instance-started)
00:20:33.785766 wait database/Surveillance: (analysis) = 1234872974
00:20:33.785766 state database/Surveillance_IDP: OFFLINE -> RECOVERING (instance-started)
00:20:33.785766 wait database/Surveillance_IDP: (analysis) = 1236099154
00:20:33.785766 state database/SurveillanceLogServerV2: OFFLINE -> RECOVERING (instance-started)
00:20:33.785766 wait database/SurveillanceLogServerV2: (analysis) = 1235069525
00:20:33.890874 state resource/Milestone XProtect Event Server: OnlinePending -> Online (call-done)
00:20:33.890874 work resource/Milestone XProtect Event Server [node/N1]: not working -> working (started)
00:20:33.890874 state component/Event Server on N1: Stopped -> Starting (start)
00:20:34.872974 wait database/Surveillance: 2841 -> - (redo) = 1234929794
00:20:34.929794 state database/Surveillance: RECOVERING -> ONLINE (redone)
00:20:34.929794 wait database/Surveillance: (undo) = 1241006405
00:20:35.069525 wait database/SurveillanceLogServerV2: 12990 -> - (redo) = 1235329325
00:20:35.329325 state database/SurveillanceLogServerV2: RECOVERING -> ONLINE (redone)
00:20:35.329325 wait database/SurveillanceLogServerV2: (undo) = 1242536846
00:20:36.099154 wait database/Surveillance_IDP: 20659 -> - (redo) = 1236512334
00:20:36.374254 state resource/Milestone XProtect Data Collector: OnlinePending -> Online (call-done)
00:20:36.374254 work resource/Milestone XProtect Data Collector [node/N1]: not working -> working (started)
00:20:36.374254 state component/Data Collector on N1: Stopped -> Starting (start)
00:20:36.512334 state database/Surveillance_IDP: RECOVERING -> ONLINE (redone)
00:20:36.512334 wait database/Surveillance_IDP: (undo) = 1244020537
00:20:37.075312 state resource/SQL Server Agent: OnlinePending -> Online (call-done)
00:20:37.075312 work resource/SQL Server Agent [node/N2]: not working -> working (started)
00:20:37.075312 state group/SQL Server: Pending -> Online (resources)
00:20:38.071137 state resource/Milestone XProtect Log Server: OnlinePending -> Online (call-done)
00:20:38.071137 work resource/Milestone XProtect Log Server [node/N1]: not working -> working (started)
00:20:38.071137 state group/Management Server: Pending -> Online (resources)
00:20:38.071137 state component/Log Server on N1: Stopped -> Starting (start)
00:20:44.273581 state component/Data Collector on N1: Starting -> Waiting (started)
00:20:47.687319 state component/Log Server on N1: Starting -> Running (started)
00:20:47.687319 work client/Logging [node/N1]: not working -> working (all is there)
00:21:00.237544 state component/Identity Provider on N1: Waiting -> Running (reconnected)
00:21:02.182031 state component/Identity Provider on N2: Waiting -> Running (reconnected)
00:21:05.191031 state component/Event Server on N1: Starting -> Waiting (started)
00:21:39.025690 state component/Management Server on N1: Starting -> Running (started)
00:21:39.025690 work client/Log in [node/N1]: not working -> working (all is there)
00:21:39.025690 work client/Configuration [node/N1]: not working -> working (all is there)
00:21:39.025690 work client/API [node/N1]: not working -> not working (the service does not work)
00:21:44.183928 state component/Smart Client OPS1 on OPS1: Waiting -> Running (reconnected)
00:21:44.574798 state component/API Gateway on N1: Waiting -> Running (reconnected)
00:21:44.574798 work client/API [node/N1]: not working -> working (all is there)
00:21:47.116163 state component/Data Collector on N1: Waiting -> Running (reconnected)
00:21:47.116163 work client/System monitor [node/N1]: not working -> working (all is there)
00:21:50.636211 state component/API Gateway on N2: Waiting -> Running (reconnected)
00:21:53.486085 state component/Event Server on N1: Waiting -> Running (reconnected)
00:21:53.486085 work client/Events and alarms [node/N1]: not working -> working (all is there)
00:21:53.572356 state component/Recording Server REC7 on REC7: Waiting -> Running (reconnected)
00:21:53.768832 state component/Recording Server REC4 on REC4: Waiting -> Running (reconnected)
00:21:56.563357 state component/Recording Server REC5 on REC5: Waiting -> Running (reconnected)
00:21:58.112025 state component/Management Client ADM1 on ADM1: Waiting -> Running (reconnected)
00:21:59.541925 state component/Recording Server REC1 on REC1: Waiting -> Running (reconnected)
00:21:59.899198 state component/Recording Server REC6 on REC6: Waiting -> Running (reconnected)
00:22:03.681978 state component/Failover Recording Server FOREC1 on FOREC1: Waiting -> Running (reconnected)
00:22:05.128822 state component/Recording Server REC3 on REC3: Waiting -> Running (reconnected)
00:22:12.572129 state component/Recording Server REC2 on REC2: Waiting -> Running (reconnected)
00:22:25.736095 state component/Recording Server REC8 on REC8: Waiting -> Running (reconnected)
