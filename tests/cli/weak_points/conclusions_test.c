/* What weak-points concludes: from every placement and run, in one unit, for each target. */
#include <criterion/criterion.h>

#include "tests/cli/weak_points/support.h"

#define QUICK "@ weak-points d.json --single-only --width 300"

/* A node and an array in each of two rooms; the operators sit in Room A. */
#define ROOMS                                                                                      \
    "@ init design d.json --template xprotect --rooms 2 --mirror --recording-servers 4 >o\n"       \
    "mkdir -p bin; ln -sf @ bin/clustersim; PATH=$PWD/bin:$PATH\n"

#define CUT_LINK "first(.findings[] | select(.failures | index(\"CutLink Room A Room B\")))"

Test(weak_conclusions, a_cut_link_costs_half_its_repairs_and_failback_leaves_the_mirror)
{
    /* Once in ten years for 9.5 h, during half of the time. */
    expect_is(
        ROOMS QUICK " --target 'Log in=5m' --json >j\n"
                    "jq -r '" CUT_LINK " | .title, .missed, .text.outage,\n"
                    "  (.downtimePerYear_us / 6e7 | . > 26 and . < 31)' j",
        0, "Cut link (Room A - Room B) while the roles run in Room B\ntrue\nuntil repair\ntrue\n");
    expect_is("PATH=$PWD/bin:$PATH; sh -c \"$(jq -r '" CUT_LINK ".replay' j) --json\" |\n"
              "jq '.services[] | select(.id == \"client/Log in\") | .outages[-1].lasts'",
              0, "true\n");
    /* Roles fail back when a node joins, so one that has failed over alone stays where it is. */
    expect_is("jq '.Groups += [{Name: \"Cluster Group\"}] |\n"
              "  .Groups[] += {PreferredOwners: [\"N1\"], AutoFailbackType: 1}' d.json >back.json\n"
              "@ weak-points back.json --single-only --json |\n"
              "jq -c '[.findings[].placement.condition] | unique'",
              0,
              "[null,\"while Array B serves the disks\",\"while Management Server runs in Room B\","
              "\"while SQL Server runs in Room B\"]\n");
}

Test(weak_conclusions, the_worst_outage_is_the_longest_that_run_finds)
{
    expect_is("@ init design d.json --nodes N1,N2 >o\n"
              "for limit in 1s 1h; do " QUICK " --target App=$limit --json |\n"
              "  jq '.failures[] | select(.name == \"PowerLoss N1\") | .outages[0].longest_us'\n"
              "done >worst\n"
              "@ run d.json --fault 'PowerLoss N1' --runs 100 --json |\n"
              "  jq '.spread.services[0].longest_us' >>worst\n"
              "echo $(wc -l <worst) $(grep '^[0-9]' worst | uniq -c | awk '{print $1}')",
              0, "3 3\n");
}

Test(weak_conclusions, a_role_is_tried_on_each_node_of_a_large_cluster)
{
    expect_is("@ init design d.json --nodes N1,N2,N3,N4,N5,N6 >o\n" QUICK " --json >j\n"
              "jq -r '.findings[] | select(.failures | index(\"PowerLoss N1\")) | .text.label' j",
              0, "Server hardware failure (N1 or 5 others)\n");
    /* It is on one of them at any time, so the six shares add up to one failure in ten years. */
    expect_is("jq '[.failures[] | select(.name | test(\"^PowerLoss N\")) | .outages[0] |\n"
              "  .downtimePerYear_us / .downtime_us] | add | . > 0.04 and . < 0.1' j",
              0, "true\n");
}

Test(weak_conclusions, each_target_has_a_verdict_for_each_type_of_failure)
{
    expect_has(ROOMS QUICK
               " --target 'Log in=10m' --target 'Recording=room 1m' --json --report r.md >j\n"
               "jq -r '.verdicts[] | \"\\(.name) \\(.type) \\(.verdict)\"' j | tr '\\n' ';'",
               0,
               "Log in node met;Log in storage missed;Log in network missed;Log in software missed;"
               "Log in room met;Log in site missed;Log in other met;"
               "Recording (each of 4 servers) node no targets;");
    expect_is("grep -c '^| Room .*Met: .*Missed: until repair' r.md", 0, "1\n");
    expect_has(
        "jq -r '.findings[] | select(.failures | index(\"FailDomain Room A\")) | .text.impact' j",
        0, "This interrupts recording on 2 of 4 servers until repair, and log-in for ");
    expect_has(QUICK " --target 'Log in=storage 10m'", 1, "Missed: 32 min 20 s (exceeded once in ");
}

Test(weak_conclusions, a_limit_for_a_failure_that_the_design_lacks_is_not_met)
{
    expect_has(DESIGN QUICK
               " --target 'App=room 1s' --json | jq -r '.summary | .verdict, .targets'",
               0, "no targets\nTargets that this analysis does not check: ");
    expect_has(QUICK " --target 'App=room 1s'", 0,
               "outage of App after a room failure, which this");
}

Test(weak_conclusions, recording_is_counted_for_one_server_and_causes_keep_their_names)
{
    /* Once in ten years for 19 h 20 min, however many servers there are. */
    expect_is(
        "@ init design d.json --template xprotect --recording-servers 6 >o\n" QUICK " --json >j\n"
        "jq -r '.findings[] | select(.failures | index(\"PowerLoss REC1\")) |\n"
        "  .text.label, .text.brief, (.downtimePerYear_us / 6e7 | round)' j",
        0,
        "Computer hardware failure (REC1 or 5 others)\nRecording on 1 of 6 servers: until repair\n"
        "116\n");
    expect_is("@ campaign d.json --years 50 --width 300 >c\n"
              "jq -r '.findings[].title' j | grep -iFf - c | grep -c '^  Service hang (Management "
              "Server)'",
              0, "1\n");
}

Test(weak_conclusions, failures_of_one_server_with_other_remedies_have_their_own_rows)
{
    expect_is(
        "cp " CS_SOURCE_DIR "/scenarios/designs/virtual-server.json d.json\n" QUICK " --json >j\n"
        "jq -c '[.failures[] | select(.cause != null) | {key: .name, value: .cause}] as $all\n"
        "  | ($all | from_entries) as $causes\n"
        "  | [.findings[] | [$causes[.failures[]] // empty | sub(\" of .*(HOST|REC).*\"; \"\")]\n"
        "     | unique | length] | max' j",
        0, "1\n");
}

Test(weak_conclusions, the_witness_is_not_blamed_alone_if_the_only_array_is_with_it)
{
    expect_is(ROOMS
              "jq '.Computers[].FaultDomain = \"Room A\"' d.json >a.json\n"
              "jq 'del(.Storage.Mirror) | .Storage.FaultDomain = \"Room A\"' a.json >b.json\n"
              "for f in a b; do @ weak-points $f.json --single-only --json |\n"
              "  jq -r '.findings[] | select(.failures | index(\"FailDomain Room A\")).cause'\n"
              "done",
              0, "witness-in-domain\nstorage-in-domain\n");
}

Test(weak_conclusions, a_harmful_setting_is_named_before_the_larger_rows)
{
    expect_is(
        "@ init design d.json --template xprotect >o\n" QUICK
        " --set 'Groups[SQL Server].Resources[SQL Server].RestartDelay=600000' --width 300 >s\n"
        "grep -A1 'For no.  ' s | grep -c 'RestartDelay.*no purchase'\n"
        "grep -A1 'Single failures (' s | tail -n 1 | grep -c 'SQL Server'",
        0, "1\n1\n");
    expect_is(QUICK " --json | jq 'any(.summary.changes[]; .flaw)'", 0, "false\n");
}

Test(weak_conclusions, a_cut_link_is_also_tried_with_the_other_array_serving)
{
    /* Once in ten years for 9.5 h. The arrays are lost equally often, so the second serves for
     * half of the time. With component protection, the nodes follow the array that serves. */
    expect_is("@ init design d.json --template xprotect --rooms 2 --hosts 2 --hypervisor-ha "
              "--control-room A >o\n" QUICK " --set Hypervisor.ComponentProtection=true --json >j\n"
              "jq -r '" CUT_LINK " | .title, .text.outage,\n"
              "  (.downtimePerYear_us / 6e7 | . > 26 and . < 31)' j",
              0, "Cut link (Room A - Room B) while Array B serves the disks\nuntil repair\ntrue\n");
    expect_is("mkdir -p bin; ln -sf @ bin/clustersim; PATH=$PWD/bin:$PATH\n"
              "sh -c \"$(jq -r '" CUT_LINK ".replay' j) --json\" |\n"
              "jq '.services[] | select(.id == \"client/Log in\") | .outages[-1].lasts'",
              0, "true\n");
    /* Without it, log-in survives only while both the roles and the serving array are in Room A. */
    expect_is(QUICK " --json | jq '" CUT_LINK ".downtimePerYear_us / 6e7 | . > 40 and . < 46'", 0,
              "true\n");
}

Test(weak_conclusions, a_limit_is_exceeded_only_by_the_repairs_that_take_longer)
{
    /* Once in five years. Of repair times from 1 h over 4 h to 24 h, (24 - 14)^2 / (23 * 20) take
     * longer than 14 h: 0.043 a year. */
    expect_is(
        "@ init design d.json --template sql >o\n" QUICK
        " --set 'Failures={DiskFailure:{Every:never},VolumeDamage:{Every:never}}' "
        "--target 'SQL Server=14h' --json |\n"
        "jq '.verdicts[] | select(.type == \"storage\").missedPerYear | . > 0.036 and . < 0.052'",
        0, "true\n");
    /* Two components crash once a year each, and are back within minutes. */
    expect_is(
        "@ init design x.json --nodes N1 --hosts 2 --hypervisor-ha --monitoring restart >o\n"
        "@ weak-points x.json --single-only --target 'Log in=15m' --json |\n"
        "jq '.verdicts[] | select(.type == \"software\").missedPerYear | . > 0.2 and . < 0.3'",
        0, "true\n");
}

Test(weak_conclusions, witnesses_that_are_lost_with_the_operators_are_still_to_be_moved)
{
    expect_is("@ init design d.json --template xprotect --rooms 2 --hosts 2 --witness-in A "
              "--control-room A >o\n" QUICK " --json |\n"
              "jq -r '.findings[0] | (.reason | test(\"operators sit in Room A\")),\n"
              "  ([.recommendations[].id] | tojson)'",
              0, "true\n[\"witness-place\"]\n");
}

Test(weak_conclusions, a_limit_that_is_barely_met_is_narrow)
{
    expect_is("@ init design d.json --nodes N1,N2 >o\n"
              "node() { " QUICK
              " --target \"App=node $1ms\" --json | jq -r \".verdicts[0] | $2\"; }\n"
              "worst=$(node 1 '.outage.longest_us / 1000 | floor')\n"
              "for limit in $((worst - 1)) $((worst * 21 / 20)) $((worst * 6 / 5)); do\n"
              "  node $limit '[.verdict, .narrow, (.text | split(\":\")[0])] | tojson'\n"
              "done",
              0,
              "[\"missed\",false,\"Missed\"]\n[\"met\",true,\"Met narrowly\"]\n"
              "[\"met\",false,\"Met\"]\n");
}

Test(weak_conclusions, a_row_says_how_often_its_outage_happens_and_what_is_forbidden)
{
    /* Each of two nodes fails once in ten years, and only one of them has the vote. */
    expect_has("@ init design d.json --template sql --witness none >o\n" QUICK
               " --show 2 --set ForcingDelay=never",
               0, "once in 5 years, but with such an outage once in 10 years");
    expect_has(QUICK " --set 'Assessment={Forbid:[mirror,controller,node]}' --show 1", 0,
               "none: the design forbids what would help (controller, mirror)");
}
