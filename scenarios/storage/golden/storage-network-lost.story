# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/fail [network/iSCSI 1]: (FailNetwork)
00:10:00.000000 fault network/iSCSI 1: (FailNetwork)
00:10:00.000000 state interface/N1 - iSCSI 1: Up -> Failed (interface)
00:10:00.000000 event node/N1 [interface/N1 - iSCSI 1]: System error -> - (the interface failed) = 1127
00:10:00.000000 state interface/N2 - iSCSI 1: Up -> Failed (interface)
00:10:00.000000 event node/N1 [interface/N2 - iSCSI 1]: System error -> - (the interface failed) = 1127
00:10:00.000000 state interface/N3 - iSCSI 1: Up -> Failed (interface)
00:10:00.000000 event node/N1 [interface/N3 - iSCSI 1]: System error -> - (the interface failed) = 1127
00:10:00.000000 state network/iSCSI 1: Up -> Down (network)
00:10:00.000000 event node/N1 [network/iSCSI 1]: System error -> - (no node can use this network) = 1130
