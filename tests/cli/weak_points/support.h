/* tests/cli/weak_points/support.h: a small design for the tests of weak-points. */
#ifndef CS_TEST_WEAK_POINTS_SUPPORT_H
#define CS_TEST_WEAK_POINTS_SUPPORT_H

#include "tests/cli/test/suite_support.h"

/* Two nodes, a witness disk and the role App, as d.json. */
#define DESIGN "cp " CS_SOURCE_DIR "/scenarios/designs/quorum-2-witness.json d.json\n"

/* A scenario for it with another seed, a change and an action, as s.json. */
#define SCENARIO_OF_IT                                                                             \
    "echo '{\"design\":\"d.json\",\"seed\":7,\"until\":\"5m\","                                    \
    "\"changes\":{\"Cluster.SameSubnetThreshold\":7},"                                             \
    "\"actions\":[{\"id\":\"off\",\"at\":\"1m\",\"do\":\"PowerLoss\",\"node\":\"N2\"}],"           \
    "\"expect\":[{\"node\":\"N2\",\"is\":\"Down\",\"within\":\"2m\",\"after\":\"off\"}]}' "        \
    ">s.json\n"

#endif
