/* Management Server Failover: invalid designs and actions, and what searches and campaigns find. */
#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/base.h"
#include "tests/cli/support.h"

#define DESIGNS      CS_SOURCE_DIR "/scenarios/designs/"
#define DESIGN       DESIGNS "failover-pair.json --width 1000"
#define SET(change)  " --set '" change "'"
#define PAIR(change) SET("ManagementServerFailover." change)
#define RUN          "@ run " DESIGN " --fault 'PowerLoss REC1'"
#define LOSS_TARGET                                                                                \
    SET("Targets={Configuration: {DataLoss: 1h}}")                                                 \
    SET("SqlServer.Databases[0].BackupInterval=30m")                                               \
    SET("SqlServer.Databases[1].BackupInterval=30m")

Test(pair_input, an_invalid_pair_gets_one_error)
{
    static const char *const rows[][2] = {
        {RUN PAIR("Secondary=MS1"), "MS1 is already the \"Primary\""},
        {RUN PAIR("Secondary=MS22"), "MS2"},
        {RUN PAIR("VirtualName=ms1"), "belongs to computer MS1"},
        {RUN PAIR("VirtualAddress=177.16.0.221"), "belongs to computer REC1"},
        {RUN PAIR("VirtualAddress=10.0.0.1"), "outside the subnet"},
        {RUN PAIR("SplitBrainChecker=MS2"), "Choose a third computer"},
        {RUN PAIR("MaxLop=2"), "MaxLoop"},
        {RUN PAIR("Primary=MOB1"), "The pair has no Management Server"},
        {RUN SET("Networks[+]={Name: B, Role: 3}") SET("Computers[MS2].Network=B"),
         "not on one network"},
        {RUN SET("XProtect.Components[+]={Component: Event Server, Computer: MS2}"),
         "List it once"},
        {"@ campaign " DESIGNS "xprotect.json" SET("ManagementServerFailover={}"),
         "an alternative to a failover cluster"},
        {RUN SET("Failures.Own={Every: 1d, Do: [{do: Stop-PairNode, computer: REC1}]}"),
         "Choose MS1 or MS2"},
        {"@ campaign " DESIGNS
         "xprotect.json" SET("Failures.Own={Every: 1d, Do: [{do: Switch-Pair}]}"),
         "has no failover pair"},
    };
    for (size_t i = 0; i < CS_LEN(rows); i++) {
        struct outcome *outcome = shell(rows[i][0]);
        cr_expect_eq(outcome->status, 2, "%s", rows[i][0]);
        cr_expect_not_null(strstr(outcome->err, rows[i][1]), "%s: %s", rows[i][0], outcome->err);
        cr_expect_eq(strchr(outcome->err, '\n'), strrchr(outcome->err, '\n'), "%s", outcome->err);
        free(outcome);
    }
}

Test(pair_input, a_split_brain_misses_a_data_loss_target)
{
    struct outcome *outcome = shell("@ weak-points " DESIGN LOSS_TARGET " --details");
    cr_expect_eq(outcome->status, 1, "%s", outcome->err);
    cr_expect_not_null(strstr(outcome->out, "Cause: Connection between the nodes lost"));
    cr_expect_not_null(strstr(outcome->out, "failure (MS2) while XProtect runs on MS2"));
    free(outcome);
    outcome = shell("@ weak-points " DESIGN LOSS_TARGET PAIR("SecondHeartbeatNetwork=1"));
    cr_expect_eq(outcome->status, 0, "%s", outcome->out);
    free(outcome);
}

Test(pair_input, the_virtual_address_is_reviewed_like_any_other)
{
    struct outcome *outcome = shell("@ check " DESIGN PAIR("VirtualAddress=177.16.0.1"));
    cr_expect_eq(outcome->status, 1);
    cr_expect_not_null(strstr(outcome->out, "is used twice"), "%s", outcome->out);
    free(outcome);
}
