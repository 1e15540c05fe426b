# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/pull [interface/N1 - Public A]: (PullCable)
00:10:00.000000 fault interface/N1 - Public A: (PullCable)
00:10:00.000000 work resource/App IP 1 [node/N1]: working -> not working (link)
00:10:00.000000 work resource/App Name [node/N1]: working -> not working (provider)
00:10:00.000000 work resource/App Service [node/N1]: working -> not working (provider)
00:10:00.000000 state interface/N1 - Public A: Up -> Failed (interface)
00:10:00.000000 event node/N1 [interface/N1 - Public A]: System error -> - (the interface failed) = 1127
00:10:00.000000 state network/Public A: Up -> Down (network)
00:10:00.000000 event node/N1 [network/Public A]: System error -> - (no node can use this network) = 1130
00:10:03.218581 detect resource/App IP 1 [node/N1]: (LooksAlive) = 598218581
00:10:03.218581 state resource/App IP 1: Online -> Failed (failure)
00:10:03.218581 event node/N1 [resource/App IP 1]: System error -> - (the address failed its health check on its interface) = 1077
00:10:03.218581 event node/N1 [resource/App IP 1]: System error -> - (a resource of a role failed) = 1069
00:10:03.218581 count resource/App IP 1: 1 -> allowed (RestartThreshold) = 1
00:10:03.218581 wait resource/App IP 1: (RestartDelay) = 603718581
00:10:03.218581 state group/App: Online -> Failed (resources)
00:10:03.218581 state resource/App Name: Online -> Offline (provider-lost)
00:10:03.218581 state resource/App Service: Online -> Offline (provider-lost)
00:10:03.718581 state resource/App IP 1: Failed -> OnlinePending (restart)
00:10:03.718581 state group/App: Failed -> Pending (resources)
00:10:04.325038 state resource/App IP 1: OnlinePending -> Failed (call-done)
00:10:04.325038 detect resource/App IP 1 [node/N1]: (call) = 604325038
00:10:04.325038 event node/N1 [resource/App IP 1]: System error -> - (the address failed its health check on its interface) = 1077
00:10:04.325038 event node/N1 [resource/App IP 1]: System error -> - (a resource of a role failed) = 1069
00:10:04.325038 count resource/App IP 1: 1 -> refused (RestartThreshold) = 1
00:10:04.325038 state group/App: Pending -> Failed (resources)
00:10:04.325038 count group/App: 1 -> allowed (FailoverThreshold) = 1
00:10:04.325038 event node/N1 [group/App]: Operational info -> - (failover of the role) = 1153
00:10:04.325038 owner group/App: node/N1 -> node/N2 (Failover) = 1
00:10:04.325038 event node/N2 [group/App]: Operational info -> - (the role moves) = 1641
00:10:04.325038 event node/N2 [group/App]: Operational info -> - (bringing the role online) = 1200
00:10:04.325038 event node/N2 [resource/App IP 1]: System warning -> - (no interface of this node is on the address's network) = 1045
00:10:04.325038 state resource/App IP 1: Failed -> Offline (moved-away)
00:10:04.325038 state group/App: Failed -> Offline (resources)
00:10:04.325038 state resource/App IP 2: Offline -> OnlinePending (bring-online)
00:10:04.325038 state group/App: Offline -> Pending (resources)
00:10:05.583539 state resource/App IP 2: OnlinePending -> Online (call-done)
00:10:05.583539 work resource/App IP 2 [node/N2]: not working -> working (started)
00:10:05.583539 state group/App: Pending -> PartialOnline (resources)
00:10:05.583539 state resource/App Name: Offline -> OnlinePending (bring-online)
00:10:05.583539 state group/App: PartialOnline -> Pending (resources)
00:10:10.165292 state resource/App Name: OnlinePending -> Online (call-done)
00:10:10.165292 work resource/App Name [node/N2]: not working -> working (started)
00:10:10.165292 wait resource/App Name: (HostRecordTTL) = 934101942
00:10:10.165292 state group/App: Pending -> PartialOnline (resources)
00:10:10.165292 state resource/App Service: Offline -> OnlinePending (bring-online)
00:10:10.165292 state group/App: PartialOnline -> Pending (resources)
00:10:20.657592 detect node/N1 [node/N2]: route/N1 - Public A | N2 - Public B -> - (heartbeat) = 599657592
00:10:20.657592 detect node/N2 [node/N1]: route/N1 - Public A | N2 - Public B -> - (heartbeat) = 599657592
00:10:20.657592 state route/N1 - Public A | N2 - Public B: Up -> Down (threshold)
00:10:20.657592 state interface/N2 - Public B: Up -> Failed (interface)
00:10:20.657592 event node/N1 [interface/N2 - Public B]: System error -> - (the interface failed) = 1127
00:10:20.657592 state network/Public B: Up -> Down (network)
00:10:20.657592 event node/N1 [network/Public B]: System error -> - (no node can use this network) = 1130
00:10:22.112982 state resource/App Service: OnlinePending -> Online (call-done)
00:10:22.112982 work resource/App Service [node/N2]: not working -> working (started)
00:10:22.112982 state group/App: Pending -> Online (resources)
00:10:22.112982 event node/N2 [group/App]: Operational info -> - (the role is online) = 1201
00:10:25.583539 detect resource/App IP 2 [node/N2]: (LooksAlive) = 620583539
00:10:25.583539 state resource/App IP 2: Online -> Failed (failure)
00:10:25.583539 event node/N2 [resource/App IP 2]: System error -> - (the address failed its health check on its interface) = 1077
00:10:25.583539 event node/N2 [resource/App IP 2]: System error -> - (a resource of a role failed) = 1069
00:10:25.583539 work resource/App IP 2 [node/N2]: working -> not working (terminated)
00:10:25.583539 count resource/App IP 2: 1 -> allowed (RestartThreshold) = 1
00:10:25.583539 wait resource/App IP 2: (RestartDelay) = 626083539
00:10:25.583539 state group/App: Online -> Failed (resources)
00:10:25.583539 state resource/App Name: Online -> Offline (provider-lost)
00:10:25.583539 work resource/App Name [node/N2]: working -> not working (terminated)
00:10:25.583539 state resource/App Service: Online -> Offline (provider-lost)
00:10:25.583539 work resource/App Service [node/N2]: working -> not working (terminated)
00:10:26.083539 state resource/App IP 2: Failed -> OnlinePending (restart)
00:10:26.083539 state group/App: Failed -> Pending (resources)
00:10:27.085569 state resource/App IP 2: OnlinePending -> Failed (call-done)
00:10:27.085569 detect resource/App IP 2 [node/N2]: (call) = 627085569
00:10:27.085569 event node/N2 [resource/App IP 2]: System error -> - (the address failed its health check on its interface) = 1077
00:10:27.085569 event node/N2 [resource/App IP 2]: System error -> - (a resource of a role failed) = 1069
00:10:27.085569 count resource/App IP 2: 1 -> refused (RestartThreshold) = 1
00:10:27.085569 state group/App: Pending -> Failed (resources)
00:10:27.085569 count group/App: 1 -> refused (FailoverThreshold) = 1
00:10:27.085569 event node/N2 [group/App]: System error -> - (the role used up its failover threshold and is left failed) = 1254
00:10:27.085569 event node/N2 [group/App]: System error -> - (the role could not be brought completely online or offline) = 1205
00:10:27.085569 wait resource/App IP 2: (RetryPeriodOnFailure) = 4227085569
