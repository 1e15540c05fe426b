/* Designs of existing clusters: what they don't know, and layouts and settings that plans lack. */
#include <criterion/criterion.h>
#include <stdlib.h>

#include "tests/cli/support.h"

#define IMPORT  "@ import " CS_SOURCE_DIR "/docs/example-export -o real.json >/dev/null; "

#define UNKNOWN IMPORT "jq '.Imported=\"today\" | .Unknown=[\"Backups\"]' real.json >d.json; "

Test(existing, what_is_unknown_is_not_checked)
{
    expect_is(UNKNOWN
              "@ check d.json | grep -e backups[.] -e 'No backups' -e build; "
              "@ check d.json --json | jq -c '[.not_checked, .unknown[].subject]'; "
              "@ check d.json --report r.md >/dev/null; grep -c 'Please tell us .*backed up' r.md",
              0, "We lack the facts to check backups.\n[1,\"Backups\"]\n1\n");
    expect_is("jq '.SqlServer.Databases[0].BackupInterval=\"1d\"' d.json | @ check - --json | "
              "jq -c '[.unknown, any(.findings[]; .check==\"CHK-STORAGE-BACKUP-NONE\")]'",
              0, "[null,true]\n");
    expect_is("jq '.Unknown=[\"Backup\"]' d.json | @ check - >out 2>&1; echo $?", 0, "2\n");
}

Test(existing, a_registered_service_may_run_apart_from_the_management_server)
{
    expect_is(IMPORT
              "jq '.Computers+=[{Name:\"EVT\",Network:\"Public\"}] | "
              ".XProtect.RegisteredServices[0].Url=\"http://EVT:22331/\"' real.json >a.json; "
              "jq '.XProtect.Components[1]|=(del(.Resource)|.Computer=\"EVT\")' a.json >b.json; "
              "for d in a b; do @ check $d.json --details | grep -c XP-ADDRESS-OTHER; done",
              1, "1\n0\n");
}

Test(existing, threshold_zero_is_about_failures_of_resources)
{
    expect_is(IMPORT "@ check real.json --set 'Groups[XProtect].FailoverThreshold=0' --json | "
                     "jq -r '.findings[] | select(.check==\"CHK-POLICY-THRESHOLD-ZERO\").found'",
              0, "Role XProtect does not fail over when one of its resources fails\n");
}

#define LOSS " --fault 'PowerLoss NODE2' --runs 1"

Test(existing, a_report_has_the_origin_and_the_measured_time)
{
    expect_is(UNKNOWN "@ run d.json" LOSS " --report r.md --report r.json >/dev/null; "
                      "grep -o -e '^| Measured' -e 'cluster (today)' "
                      "-e 'The design: Imported from' r.md; "
                      "jq '[..|objects|select(.measured==true)]|length>0' r.json",
              0, "| Measured\ncluster (today)\nThe design: Imported from\ntrue\n");
    expect_lacks("@ run " CS_SOURCE_DIR
                 "/scenarios/designs/xprotect.json --fault 'PowerLoss Cluster1' "
                 "--runs 1 --report p.md >/dev/null; cat p.md",
                 0, "Cluster1 loses power", "\n| Measured", "The design:");
}

Test(existing, results_say_that_they_assume_no_backups)
{
    expect_is(UNKNOWN
              "@ weak-points d.json --single-only | tr -s '\\n ' ' ' | grep -o -e 'Back up' "
              "-e 'Its backups are unknown' -e 'Check the backups' | uniq",
              0, "Its backups are unknown\nCheck the backups\n");
}

Test(existing, the_first_screen_says_why_a_role_stays_down)
{
    expect_is(
        "for n in no-auto-start-after-a-node-loss kept-apart-after-a-node-loss "
        "no-address-on-the-other-node; do @ run " CS_SOURCE_DIR
        "/scenarios/regressions/roles/$n.json "
        "--runs 1 | tr -s '\\n ' ' ' | grep -o -e FAILED -e '(Priority 0)' -e '(ClusterEnforced' "
        "-e 'has no IP address'; done",
        0, "(Priority 0)\n(ClusterEnforced\nhas no IP address\n");
}

Test(existing, roles_that_are_kept_apart_need_not_both_leave_a_failed_interface)
{
    expect_is(IMPORT "jq '.Cluster.ClusterEnforcedAntiAffinity=1 | "
                     ".Groups[1,2].AntiAffinityClassNames=[\"a\"]' real.json >d.json; "
                     "@ run d.json --fault 'PullCable NODE2 Public' --runs 1 >out; echo $?",
              0, "0\n");
}
