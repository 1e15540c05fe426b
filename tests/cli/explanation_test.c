/* The first screen of a run names the right times and causes. */
#include <criterion/criterion.h>

#include "tests/cli/support.h"

#define RUN "@ init design --template sql >d.json && @ run d.json --runs 1 --width 500 "

Test(explanation, a_repair_lasts_from_the_last_failure_of_its_part)
{
    expect_has(RUN "--until 3h --fault 'FailNetwork Public at 5m' "
                   "--fault 'RepairNetwork Public at 7m' --fault 'FailNetwork Public at 30m' "
                   "--fault 'RepairNetwork Public at 33m'",
               0, "the repair takes 3 min.", "again only 32 min");
}
