/* A verdict holds for the cluster as it is in service: wherever its roles are, on the date of the
 * review, and in the state in which it was exported. */
#include <criterion/criterion.h>

#include "tests/cli/support.h"

#define WIDE " --width 900"
#define SPLIT                                                                                      \
    "@ init design d.json --template guide --switches 2 --storage mpio "                           \
    "--target 'Log in=5m after a network failure' >o; "

Test(in_service, a_role_that_has_failed_over_alone_counts_for_every_command)
{
    expect_has(SPLIT "@ weak-points d.json --single-only" WIDE, 1, "while SQL Server runs on N2",
               "move it back to the node of the other roles");
    expect_has("@ assess d.json --years 20 --save e.json" WIDE, 1, "With 1 change, it is met",
               "move it back to the node of the other roles");
    expect_status("@ init suite t --design d.json >o; @ test t/design-review.json", 1);
    expect_status("@ weak-points e.json --single-only", 0);
    expect_status("@ init suite u --design e.json >o; @ test u --strict", 0);
}

#define EXPIRES(date) " --set 'XProtect.Certificates[N2].Expires=" date "'"

Test(in_service, an_expiry_is_judged_on_the_date_of_the_review)
{
    expect_status("@ init design d.json --template guide", 0);
    expect_has("@ check d.json --date 2027-01-10" EXPIRES("2026-06-01") WIDE, 1,
               "as of 2027-01-10");
    expect_status("@ check d.json --strict --date 2027-01-10" EXPIRES("2028-01-09"), 1);
    expect_status("@ check d.json --date 2027-01-10" EXPIRES("2028-01-09"), 0);
    expect_status("@ check d.json --strict --date 2027-01-10" EXPIRES("2028-01-11"), 0);
    expect_has("SOURCE_DATE_EPOCH=1900000000 @ check d.json" EXPIRES("2028-01-11") WIDE, 1,
               "as of 2030-03-17");
#define RUN "@ run d.json --runs 1 --fault 'PowerLoss N1'" EXPIRES("2028-01-11") WIDE
    expect_is(RUN " --trace a >o; SOURCE_DATE_EPOCH=1900000000 " RUN
                  " --trace b >o 2>&1; cmp a b && "
                  "grep -c 'certificate on N2 has expired' o",
              0, "1\n");
#undef RUN
}

Test(in_service, a_suite_turns_red_when_a_certificate_expires)
{
    expect_status("@ init design --template guide | jq '.XProtect.Certificates[1].Expires = "
                  "\"2029-01-01\"' >d.json; @ init suite t --design d.json",
                  0);
    expect_status("@ test t/design-review.json --strict", 0);
    expect_has("SOURCE_DATE_EPOCH=1900000000 @ test t/design-review.json", 1, "2029-01-01");
}

#define EXPORT(change)                                                                             \
    "mkdir -p e; jq '" change "' " CS_SOURCE_DIR "/docs/example-export/configuration.json "        \
    ">e/configuration.json; @ import e -o d.json --force" WIDE
#define LOSE_NODE2 "@ run d.json --runs 1 --fault 'PowerLoss NODE2' --target 'Log in=5m'" WIDE

Test(in_service, an_imported_design_keeps_the_state_of_its_export)
{
    expect_has(EXPORT("."), 0, "The cluster can fail over now");
    expect_status(LOSE_NODE2, 0);
    expect_has(EXPORT(".Nodes[0].State = 1"), 0, "cannot fail over now: NODE1 is down");
    expect_has("@ check d.json", 1, "Node NODE1 is down");
    expect_has(LOSE_NODE2, 1, "without NODE1");
    expect_status(LOSE_NODE2 " --repaired", 0);
    expect_lacks("@ campaign d.json --years 5 2>&1" WIDE, 0, "for the repaired cluster",
                 "affect this result");
    expect_has(EXPORT(".Interfaces[0].State = 1"), 0, "cannot fail over now: NODE1 is cut off");
    expect_status(LOSE_NODE2, 1);
    expect_has(EXPORT(".Nodes[0].State = 2"), 0, "cannot fail over now: NODE1 is paused");
    expect_has(LOSE_NODE2 WIDE, 1, "stay offline on NODE1, which is paused");
    expect_has(EXPORT("(.Resources[] | select(.Name | test(\"Witness|Quorum\"))).State = 4"), 0,
               "cannot fail over now: the witness");
    expect_status("@ check d.json", 1);
}

#define AGREE(options)                                                                             \
    "rm -rf t; @ init design d.json --force " options " >o; @ init suite t --design d.json >o; "   \
    "@ assess d.json --years 20 >o; a=$?; @ test t >o; echo $a $?"

Test(in_service, the_review_and_the_tests_of_a_suite_agree)
{
    expect_is(AGREE("--template xprotect --target 'Log in=maintenance 4m'"), 0, "1 1\n");
    expect_is(AGREE("--template xprotect --target 'Log in=maintenance 10m'"), 0, "0 0\n");
    expect_is(AGREE("--template sql --hosts 2 --target 'SQL Server=server 80s'"), 0, "0 0\n");
    expect_status(
        "@ init design --template xprotect --sql availability-group | "
        "sed 's/\"DbFailover\": 1/\"DbFailover\": 0/' >g.json; @ init suite v --design g.json",
        0);
    expect_status("@ init design p.json --template xprotect --sites 2 --target 'Log in=network 15m'"
                  " >o; @ assess p.json --years 20 --save b.json >o; @ assess b.json --years 20 && "
                  "@ init suite u --design b.json >o; @ test u",
                  0);
}

Test(in_service, a_role_without_an_address_need_not_follow_a_pulled_cable)
{
    expect_status(
        "@ init design | jq '.Groups += [{Name: \"Job\", Resources: [{Name: \"Job Service\", "
        "ResourceType: \"Generic Service\"}]}]' >d.json; @ init scenario s.json --design d.json "
        "--fault network-public >o; @ test s.json",
        0);
}

Test(in_service, a_lost_room_destroys_the_recordings_in_it)
{
    expect_has(
        "@ init design d.json --template xprotect --rooms 2 --no-mirror --recording-servers 2 "
        "--hot-standbys 2 >o; @ weak-points d.json --single-only "
        "--target 'Recording=data loss 1m after a room failure'" WIDE,
        1, "all its recordings are lost");
}

Test(in_service, databases_need_their_log_disk)
{
    expect_has("@ init design --template sql | jq '(.Groups[].Resources[]? | "
               "select(.ResourceType == \"SQL Server\").DependencyExpression) |= "
               "sub(\" and .[^]]*Log[^]]*]\"; \"\")' >d.json; @ check d.json --details",
               1, "CHK-SQL-DISK");
    expect_has("@ run d.json --runs 1 --fault 'FailDisk Log' --target 'SQL Server=20m'", 1,
               "FAILED");
}

Test(in_service, init_and_check_know_the_same_versions)
{
    expect_has("@ init design d.json --template xprotect >o; @ check d.json --details "
               "--set 'SqlServer.Version=\"2017\"'",
               1, "CHK-SQL-WINDOWS");
    expect_is("@ init design --template xprotect --xprotect-version '2017 R1' | "
              "jq -c '[.Cluster.WindowsServer, .SqlServer.Version]'",
              0, "[\"2016\",\"2016\"]\n");
    expect_has("@ check d.json" WIDE, 0, "Milestone's list of supported software");
}

Test(in_service, a_standby_that_the_edition_lacks_meets_no_target)
{
    expect_status("@ init design d.json --nodes S --template xprotect --xprotect-product "
                  "professional+ --hot-standbys 1 --target 'Recording=1m after a server failure'",
                  0);
    expect_has("@ run d.json --fault 'PowerLoss REC1'" WIDE, 1, "Upgrade to XProtect Expert");
    expect_has("@ assess d.json --years 20" WIDE, 1, "Upgrade to XProtect Expert");
}

Test(in_service, a_role_that_waits_for_its_period_is_failed_back)
{
    expect_lacks(
        "@ init design d.json --template sql --sql availability-group >o; @ run d.json "
        "--fault 'Suspend-SqlAvailabilityDatabase N2' --fault 'FailReplicaDisk N1 after 5m' "
        "--fault 'RepairReplicaDisk N1 after 2m' --until 9h" WIDE " | tee o",
        0, "The wait of 6 h is a setting of the role (FailoverPeriod)", "RetryPeriodOnFailure");
    expect_has("cat o", 0, "Recommendation: Fail SQL Server back");
}
