# A golden story: clustersim test compares it with the run, and --update writes it.
00:10:00.000000 action action/a1 [component/Recording Server REC1]: (FailVideoStorage)
00:10:00.000000 fault component/Recording Server REC1: (FailVideoStorage)
00:10:00.000000 work client/Recording, Recording Server REC1 [computer/REC1]: working -> not working (the video storage of the recording server has failed)
00:40:00.000000 action action/a2 [component/Recording Server REC1]: (RepairVideoStorage)
00:40:00.000000 repair component/Recording Server REC1: (RepairVideoStorage)
00:40:00.000000 work client/Recording, Recording Server REC1 [computer/REC1]: not working -> working (all is there)
