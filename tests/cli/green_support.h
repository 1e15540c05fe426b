/* tests/cli/green_support.h: small scenarios for the tests of what may pass. */
#ifndef CS_TEST_CLI_GREEN_SUPPORT_H
#define CS_TEST_CLI_GREEN_SUPPORT_H

#include "tests/cli/support.h"

#define LOSS_OF_A "{\"id\": \"loss\", \"at\": \"10m\", \"do\": \"PowerLoss\", \"node\": \"A\"}"
#define OUTAGE_AT_MOST(limit)                                                                      \
    "\"expect\": [{\"group\": \"R\", \"outage\": {\"atMost\": \"" limit "\"}}]"

/* Writes plan.json: the nodes A and B, and the role R with the service S on A. */
void write_plan(void);

/* Writes plan.json and a scenario for it. `more`: further members. */
void write_scenario(const char *file, const char *until, const char *actions, const char *more);

#endif
