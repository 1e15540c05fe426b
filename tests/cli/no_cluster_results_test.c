/* A pair and a single server are held to their review and their given rates, as a cluster is. */
#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/arena.h"
#include "tests/cli/support.h"

#define MISTAKE  " --set 'XProtect.Components[Recording Server REC1].ManagementServer=NOWHERE'"
#define HARDWARE " --set 'Failures.ServerHardware={Every: 2y, Repair: 3h}'"
#define CAMPAIGN "campaign d.json --years 20"
#define TIMES_OF(name)                                                                             \
    " --json | jq -r '.failures[] | select(.name == \"" name "\") | .every, .repair'"

enum { ARENA = 1 << 20 };

/* In both designs, the last server is B. */
static void expect_of_both(const char *arguments, int status, const char *text)
{
    static const char *const templates[] = {"failover-pair --nodes A,B", "xprotect --nodes B"};
    for (size_t i = 0; i < CS_LEN(templates); i++) {
        expect_has(formatted("@ init design d.json --force --template %s >o && @ %s", templates[i],
                             arguments),
                   status, text);
    }
}

Test(no_cluster_results, errors_of_the_design_count)
{
    expect_of_both("assess d.json --years 20" MISTAKE, 1, "The design has 1 error");
    expect_of_both(CAMPAIGN MISTAKE, 0, "Errors in the design affect this result");
    expect_of_both("weak-points d.json --single-only" MISTAKE, 0, "fails clustersim check");
}

Test(no_cluster_results, rates_of_nodes_apply_to_the_management_servers)
{
    expect_of_both(CAMPAIGN HARDWARE TIMES_OF("ComputerHardware of B"), 0, "2y\n3h");
    expect_of_both(CAMPAIGN HARDWARE TIMES_OF("ComputerHardware of REC1"), 0, "exponential(10y)");
    expect_of_both(CAMPAIGN " --set Failures.Updates.Every=28d", 0, "Planned computer update (B)");
}

Test(no_cluster_results, rates_of_computers_take_precedence_by_member)
{
    expect_of_both(CAMPAIGN " --set Failures.ComputerHardware.Repair=5h" HARDWARE TIMES_OF(
                       "ComputerHardware of B"),
                   0, "2y\n5h");
}
