/* tests/cli/interrupt_test.c: Ctrl-C in the middle of a simulation of any length. */
#include <criterion/criterion.h>
#include <stdlib.h>

#include "sim/base/text.h"
#include "tests/cli/support.h"
#include "tests/cli/test/suite_support.h"

/* A cluster of 48 nodes: a replication of 250 years takes minutes. */
#define LARGE                                                                                      \
    "jq -n '{Cluster:{Name:\"C\",WindowsServer:\"2019\"},Nodes:[range(48)|{Name:\"N\\(.)\"}],"     \
    "Networks:[{Name:\"LAN\",Role:3}],Quorum:{QuorumType:\"NodeMajority\"},"                       \
    "Groups:[{Name:\"App\",Resources:[{Name:\"App\",ResourceType:\"Generic Service\"}]}]}' "       \
    ">d.json; "

Test(interrupt, it_ends_a_replication_that_would_take_minutes, .timeout = 120)
{
    static const char *const commands[] = {
        "campaign d.json --method plain", "campaign d.json --method splitting",
        "compare d.json d.json --method plain", "sweep d.json --vary Cluster.SameSubnetDelay=1000"};
    for (size_t i = 0; i < sizeof commands / sizeof *commands; i++) {
        struct cs_text line = {0};
        cs_text_printf(&line,
                       LARGE "@ %s --years 25000 --replication 250y --jobs 1 >o 2>e" CTRL_C_AT_WORK
                             "echo $?",
                       commands[i]);
        expect_is(line.bytes, 0, "130\n");
        cs_text_free(&line);
    }
}
