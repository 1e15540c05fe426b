# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/a [interface/N2 - Public A]: (PullCable)
00:10:00.000000 fault interface/N2 - Public A: (PullCable)
00:10:00.000000 work resource/IP A [node/N2]: working -> not working (link)
00:10:00.000000 state interface/N2 - Public A: Up -> Failed (interface)
00:10:00.000000 event node/N1 [interface/N2 - Public A]: System error -> - (the interface failed) = 1127
00:10:00.000000 state network/Public A: Up -> Partitioned (network)
00:10:00.000000 event node/N1 [network/Public A]: System error -> - (some nodes cannot communicate over this network) = 1129
00:10:00.632102 detect resource/IP A [node/N2]: (LooksAlive) = 595632102
00:10:00.632102 state resource/IP A: Online -> Failed (failure)
00:10:00.632102 event node/N2 [resource/IP A]: System error -> - (the address failed its health check on its interface) = 1077
00:10:00.632102 event node/N2 [resource/IP A]: System error -> - (a resource of a role failed) = 1069
00:10:00.632102 wait resource/App Name: (HostRecordTTL) = 1203219331
00:10:00.632102 count resource/IP A: 1 -> allowed (RestartThreshold) = 1
00:10:00.632102 wait resource/IP A: (RestartDelay) = 601132102
00:10:00.632102 state group/App: Online -> Failed (resources)
00:10:01.132102 state resource/IP A: Failed -> OnlinePending (restart)
00:10:01.132102 state group/App: Failed -> Pending (resources)
00:10:02.580008 state resource/IP A: OnlinePending -> Failed (call-done)
00:10:02.580008 detect resource/IP A [node/N2]: (call) = 602580008
00:10:02.580008 event node/N2 [resource/IP A]: System error -> - (the address failed its health check on its interface) = 1077
00:10:02.580008 event node/N2 [resource/IP A]: System error -> - (a resource of a role failed) = 1069
00:10:02.580008 count resource/IP A: 1 -> refused (RestartThreshold) = 1
00:10:02.580008 wait resource/IP A: (RetryPeriodOnFailure) = 4202580008
00:10:02.580008 state group/App: Pending -> Failed (resources)
00:10:10.950428 detect node/N2 [node/N3]: route/N2 - Public A | N3 - Public A -> - (heartbeat) = 599950428
00:10:10.950428 detect node/N3 [node/N2]: route/N2 - Public A | N3 - Public A -> - (heartbeat) = 599950428
00:10:10.950428 state route/N2 - Public A | N3 - Public A: Up -> Down (threshold)
00:10:10.975458 detect node/N1 [node/N2]: route/N1 - Public A | N2 - Public A -> - (heartbeat) = 599975458
00:10:10.975458 detect node/N2 [node/N1]: route/N1 - Public A | N2 - Public A -> - (heartbeat) = 599975458
00:10:10.975458 state route/N1 - Public A | N2 - Public A: Up -> Down (threshold)
00:20:00.000000 action action/b [interface/N2 - Public B]: (PullCable)
00:20:00.000000 fault interface/N2 - Public B: (PullCable)
00:20:00.000000 work resource/IP B [node/N2]: working -> not working (link)
00:20:00.000000 work resource/App Name [node/N2]: working -> not working (provider)
00:20:00.000000 work resource/App Service [node/N2]: working -> not working (provider)
00:20:00.000000 state interface/N2 - Public B: Up -> Failed (interface)
00:20:00.000000 event node/N1 [interface/N2 - Public B]: System error -> - (the interface failed) = 1127
00:20:00.000000 state network/Public B: Up -> Partitioned (network)
00:20:00.000000 event node/N1 [network/Public B]: System error -> - (some nodes cannot communicate over this network) = 1129
00:20:03.889792 detect resource/IP B [node/N2]: (LooksAlive) = 1198889792
00:20:03.889792 state resource/IP B: Online -> Failed (failure)
00:20:03.889792 event node/N2 [resource/IP B]: System error -> - (the address failed its health check on its interface) = 1077
00:20:03.889792 event node/N2 [resource/IP B]: System error -> - (a resource of a role failed) = 1069
00:20:03.889792 count resource/IP B: 1 -> allowed (RestartThreshold) = 1
00:20:03.889792 wait resource/IP B: (RestartDelay) = 1204389792
00:20:03.889792 state resource/App Name: Online -> Offline (provider-lost)
00:20:03.889792 state resource/App Service: Online -> Offline (provider-lost)
00:20:04.389792 state resource/IP B: Failed -> OnlinePending (restart)
00:20:05.910346 state resource/IP B: OnlinePending -> Failed (call-done)
00:20:05.910346 detect resource/IP B [node/N2]: (call) = 1205910346
00:20:05.910346 event node/N2 [resource/IP B]: System error -> - (the address failed its health check on its interface) = 1077
00:20:05.910346 event node/N2 [resource/IP B]: System error -> - (a resource of a role failed) = 1069
00:20:05.910346 count resource/IP B: 1 -> refused (RestartThreshold) = 1
00:20:05.910346 count group/App: 2 -> allowed (FailoverThreshold) = 1
00:20:05.910346 event node/N2 [group/App]: Operational info -> - (failover of the role) = 1153
00:20:05.910346 owner group/App: node/N2 -> node/N3 (Failover) = 1
00:20:05.910346 event node/N3 [group/App]: Operational info -> - (the role moves) = 1641
00:20:05.910346 event node/N3 [group/App]: Operational info -> - (bringing the role online) = 1200
00:20:05.910346 state resource/IP A: Failed -> Offline (moved-away)
00:20:05.910346 state resource/IP B: Failed -> Offline (moved-away)
00:20:05.910346 state group/App: Failed -> Offline (resources)
00:20:05.910346 state resource/IP A: Offline -> OnlinePending (bring-online)
00:20:05.910346 state group/App: Offline -> Pending (resources)
00:20:05.910346 state resource/IP B: Offline -> OnlinePending (bring-online)
00:20:06.847444 state resource/IP A: OnlinePending -> Online (call-done)
00:20:06.847444 work resource/IP A [node/N3]: not working -> working (started)
00:20:06.847444 state resource/App Name: Offline -> OnlinePending (bring-online)
00:20:07.037578 state resource/IP B: OnlinePending -> Online (call-done)
00:20:07.037578 work resource/IP B [node/N3]: not working -> working (started)
00:20:10.039409 detect node/N2 [node/N3]: route/N2 - Public B | N3 - Public B -> - (heartbeat) = 1199039409
00:20:10.039409 detect node/N3 [node/N2]: route/N2 - Public B | N3 - Public B -> - (heartbeat) = 1199039409
00:20:10.039409 state route/N2 - Public B | N3 - Public B: Up -> Down (threshold)
00:20:10.759981 detect node/N1 [node/N2]: route/N1 - Public B | N2 - Public B -> - (heartbeat) = 1199759981
00:20:10.759981 detect node/N2 [node/N1]: route/N1 - Public B | N2 - Public B -> - (heartbeat) = 1199759981
00:20:10.759981 state route/N1 - Public B | N2 - Public B: Up -> Down (threshold)
00:20:11.429197 state resource/App Name: OnlinePending -> Online (call-done)
00:20:11.429197 work resource/App Name [node/N3]: not working -> working (started)
00:20:11.429197 wait resource/App Name: (HostRecordTTL) = 2134101942
00:20:11.429197 state group/App: Pending -> PartialOnline (resources)
00:20:11.429197 state resource/App Service: Offline -> OnlinePending (bring-online)
00:20:11.429197 state group/App: PartialOnline -> Pending (resources)
00:20:23.376887 state resource/App Service: OnlinePending -> Online (call-done)
00:20:23.376887 work resource/App Service [node/N3]: not working -> working (started)
00:20:23.376887 state group/App: Pending -> Online (resources)
00:20:23.376887 event node/N3 [group/App]: Operational info -> - (the role is online) = 1201
