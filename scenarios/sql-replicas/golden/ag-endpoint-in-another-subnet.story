# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/a1 [interface/N2 - B]: (PullCable)
00:10:00.000000 fault interface/N2 - B: (PullCable)
00:10:00.000000 state interface/N2 - B: Up -> Failed (interface)
00:10:00.000000 event node/N1 [interface/N2 - B]: System error -> - (the interface failed) = 1127
00:10:00.000000 state network/B: Up -> Down (network)
00:10:00.000000 event node/N1 [network/B]: System error -> - (no node can use this network) = 1130
00:10:10.000000 state replica-database/DB1 on N2: SYNCHRONIZED -> NOT SYNCHRONIZING (synchronization)
00:10:15.000000 action action/a2 [interface/N2 - B]: (PlugCable)
00:10:15.000000 repair interface/N2 - B: (PlugCable)
00:10:15.000000 state interface/N2 - B: Failed -> Up (interface)
00:10:15.000000 event node/N1 [interface/N2 - B]: Operational info -> - (the interface is up again) = 1125
00:10:15.000000 state network/B: Down -> Up (network)
00:10:15.000000 event node/N1 [network/B]: Operational info -> - (the network is up again) = 1128
00:10:15.000000 state replica-database/DB1 on N2: NOT SYNCHRONIZING -> SYNCHRONIZING (synchronization)
00:10:16.050505 state replica-database/DB1 on N2: SYNCHRONIZING -> SYNCHRONIZED (synchronization)
00:20:00.000000 action action/a3 [group/SQL]: - -> N2 (Switch-SqlAvailabilityGroup)
00:20:00.000000 state resource/AG1: Online -> OfflinePending (take-offline)
00:20:00.000000 work resource/AG1 [node/N1]: working -> not working (stopped)
00:20:00.000000 state group/SQL: Online -> Pending (resources)
00:20:00.000000 state replica/AG1 on N1: PRIMARY -> RESOLVING (role)
00:20:00.000000 state replica-database/DB1 on N1: SYNCHRONIZED -> NOT SYNCHRONIZING (synchronization)
00:20:00.000000 state replica-database/DB1 on N2: SYNCHRONIZED -> NOT SYNCHRONIZING (synchronization)
00:20:00.000000 state database/DB1: ONLINE -> OFFLINE (instance-ended)
00:20:00.990110 state resource/AG1: OfflinePending -> Offline (call-done)
00:20:00.990110 state group/SQL: Pending -> PartialOnline (resources)
00:20:00.990110 state resource/Listener: Online -> OfflinePending (take-offline)
00:20:00.990110 work resource/Listener [node/N1]: working -> not working (stopped)
00:20:00.990110 state group/SQL: PartialOnline -> Pending (resources)
00:20:01.290110 state resource/Listener: OfflinePending -> Offline (call-done)
00:20:01.290110 state group/SQL: Pending -> PartialOnline (resources)
00:20:01.290110 state resource/IP: Online -> OfflinePending (take-offline)
00:20:01.290110 work resource/IP [node/N1]: working -> not working (stopped)
00:20:01.290110 state group/SQL: PartialOnline -> Pending (resources)
00:20:01.490110 state resource/IP: OfflinePending -> Offline (call-done)
00:20:01.490110 state group/SQL: Pending -> Offline (resources)
00:20:01.490110 owner group/SQL: node/N1 -> node/N2 (Manual) = 0
00:20:01.490110 event node/N2 [group/SQL]: Operational info -> - (the role moves) = 1641
00:20:01.490110 event node/N2 [group/SQL]: Operational info -> - (bringing the role online) = 1200
00:20:01.490110 event node/N2 [resource/IP]: System warning -> - (no interface of this node is on the address's network) = 1045
00:20:01.490110 state replica/AG1 on N2: SECONDARY -> RESOLVING (role)
00:20:01.490110 state resource/IP B: Offline -> OnlinePending (bring-online)
00:20:01.490110 state group/SQL: Offline -> Pending (resources)
00:20:03.010664 state resource/IP B: OnlinePending -> Online (call-done)
00:20:03.010664 work resource/IP B [node/N2]: not working -> working (started)
00:20:03.010664 state group/SQL: Pending -> PartialOnline (resources)
00:20:03.010664 state resource/Listener: Offline -> OnlinePending (bring-online)
00:20:03.010664 state group/SQL: PartialOnline -> Pending (resources)
00:20:06.166392 state resource/Listener: OnlinePending -> Online (call-done)
00:20:06.166392 work resource/Listener [node/N2]: not working -> working (started)
00:20:06.166392 state group/SQL: Pending -> PartialOnline (resources)
00:20:06.166392 state resource/AG1: Offline -> OnlinePending (bring-online)
00:20:06.166392 state group/SQL: PartialOnline -> Pending (resources)
00:20:07.215887 state resource/AG1: OnlinePending -> Online (call-done)
00:20:07.215887 work resource/AG1 [node/N2]: not working -> working (started)
00:20:07.215887 state group/SQL: Pending -> Online (resources)
00:20:07.215887 state replica/AG1 on N1: RESOLVING -> SECONDARY (role)
00:20:07.215887 state replica/AG1 on N2: RESOLVING -> PRIMARY (role)
00:20:07.215887 state replica-database/DB1 on N1: NOT SYNCHRONIZING -> SYNCHRONIZED (synchronization)
00:20:07.215887 state replica-database/DB1 on N2: NOT SYNCHRONIZING -> SYNCHRONIZED (synchronization)
00:20:07.215887 event node/N2 [group/SQL]: Operational info -> - (the role is online) = 1201
00:20:07.215887 state database/DB1: OFFLINE -> RECOVERING (instance-started)
00:20:07.215887 wait database/DB1: (analysis) = 1210013855
00:20:10.013855 state database/DB1: RECOVERING -> ONLINE (analysed)
00:30:00.000000 action action/a4 [interface/N1 - A]: (PullCable)
00:30:00.000000 fault interface/N1 - A: (PullCable)
00:30:00.000000 state interface/N1 - A: Up -> Failed (interface)
00:30:00.000000 event node/N1 [interface/N1 - A]: System error -> - (the interface failed) = 1127
00:30:00.000000 state network/A: Up -> Down (network)
00:30:00.000000 event node/N1 [network/A]: System error -> - (no node can use this network) = 1130
00:30:10.000000 state replica-database/DB1 on N1: SYNCHRONIZED -> NOT SYNCHRONIZING (synchronization)
00:30:15.000000 action action/a5 [interface/N1 - A]: (PlugCable)
00:30:15.000000 repair interface/N1 - A: (PlugCable)
00:30:15.000000 state interface/N1 - A: Failed -> Up (interface)
00:30:15.000000 event node/N1 [interface/N1 - A]: Operational info -> - (the interface is up again) = 1125
00:30:15.000000 state network/A: Down -> Up (network)
00:30:15.000000 event node/N1 [network/A]: Operational info -> - (the network is up again) = 1128
00:30:15.000000 state replica-database/DB1 on N1: NOT SYNCHRONIZING -> SYNCHRONIZING (synchronization)
00:30:16.050505 state replica-database/DB1 on N1: SYNCHRONIZING -> SYNCHRONIZED (synchronization)
