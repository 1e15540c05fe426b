/* A test plan notices a group or pair whose settings differ from its design. */
#include <criterion/criterion.h>

#include "tests/cli/test/suite_support.h"

#define PLAN                                                                                       \
    " >o; @ assess d.json --years 1 --jobs 1 --forbid architecture --test-plan p.json "            \
    "--test-plan p.md >o; "
#define RUN     "@ run p.json --runs 1 --json "
#define REPLICA RUN "--set 'SqlServer.AvailabilityGroups[0].Replicas[1]'."
#define GROUP   RUN "--set 'Groups[SQL Server].Resources[AG1]'."
#define PAIR    RUN "--set ManagementServerFailover."

Test(plan_settings, of_a_group)
{
    expect_has("@ init design d.json --template sql --sql availability-group" PLAN RUN, 0,
               "replica/AG1 on N2 has FailoverMode AUTOMATIC");
    expect_has(REPLICA "FailoverMode=MANUAL", 1, "has FailoverMode MANUAL (expected: AUTOMATIC)");
    expect_has(GROUP "RequiredSynchronizedSecondariesToCommit=1", 1, "ToCommit 1 (expected: 0)");
    expect_has(GROUP "DbFailover=0", 1, "has DbFailover 0 (expected: 1)");
    expect_has("cat p.md", 0, "availability_mode_desc, failover_mode_desc FROM");
    expect_has("cat p.md", 0, "db_failover, required_synchronized_secondaries_to_commit");
}

Test(plan_settings, of_a_pair)
{
    expect_has("@ init design d.json --template failover-pair" PLAN RUN, 0, "has StartAtBoot 1");
    expect_has(PAIR "AutomaticFailover=0", 1, "has AutomaticFailover 0 (expected: 1)");
    expect_has(PAIR "Licensed=0", 1, "has Licensed 0 (expected: 1)");
    expect_has(PAIR "ProcessPollInterval=0s", 1, "has ProcessPollInterval 0 s (expected: 30s)");
    expect_has(PAIR "SplitBrainChecker=REC1", 1, "has SplitBrainChecker REC1 (expected: none)");
    expect_has("cat p.md", 0, "failover = on, start at boot = on, process monitoring = on");
}

#define EXPECTING(members)                                                                         \
    "jq -n '{design: \"d.json\", until: \"1m\", expect: [{" members "}]}' >p.json; " RUN

Test(plan_settings, an_invalid_expectation_is_refused)
{
    expect_status("@ init design d.json --template sql --sql availability-group", 0);
    expect_says(EXPECTING("resource: \"AG1\", property: \"DbFailover\""), 2, "\"value\"");
    expect_says(EXPECTING("resource: \"AG1\", property: \"DbFailover\", value: 2"), 2,
                "expect[0].value");
    expect_says(EXPECTING("resource: \"SQL\", property: \"DbFailover\", value: 1"), 2,
                "a property of this resource");
    expect_says(EXPECTING("node: \"N1\", property: \"NodeWeight\", value: 1"), 2,
                "only allowed with");
    expect_says(EXPECTING("resource: \"AG1\", property: \"DbFailover\", value: 1, atEnd: true"), 2,
                "\"atEnd\" is not allowed");
}
