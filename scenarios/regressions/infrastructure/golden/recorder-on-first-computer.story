# A golden story: clustersim test compares it with the run, and --update writes it.
00:05:00.000000 action action/a1 [computer/REC1]: (PullCable)
00:05:00.000000 fault computer/REC1: (PullCable)
00:05:00.000000 work client/Recording, Recording Server REC1 [computer/REC1]: working -> not working (the camera network does not reach the recording server)
00:05:00.000000 state component/Recording Server REC1 on REC1: Running -> Waiting (need-lost)
00:05:34.277969 state component/Failover Recording Server FOREC1 on FOREC1: Running -> StandingIn (step-in)
00:05:34.277969 work client/Recording, Recording Server REC1 [computer/FOREC1]: not working -> working (all is there)
