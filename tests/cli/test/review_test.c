/* The review of a suite: it judges the design's targets, and notices tests that are missing. */
#include <criterion/criterion.h>

#include "tests/cli/support.h"

#define SUITE(options) "@ init design d.json " options " >o; @ init suite t --design d.json >o; "
#define EDIT(filter)   "jq '" filter "' d.json >e; mv e d.json; "
#define WIDE           " --width 900"

Test(review_case, fails_for_lost_data_and_names_the_run_that_shows_it)
{
    expect_has(SUITE("--template sql --target 'AppData=data loss 1h'") "@ test t --strict" WIDE, 1,
               "failed     t/design-review:AppData (data loss)",
               "AppData misses its target (data loss up to 1 h). The worst case is \"",
               "failed     t/database-restore");
    expect_has("@ test t --only '*(data loss)'" WIDE, 1,
               "clustersim run d.json --fault \"FailDisk Data\"");
    expect_has("@ run d.json --fault 'FailDisk Data'" WIDE, 1, "FAILED");
}

Test(review_case, fails_for_a_failure_that_no_test_has)
{
    expect_has(
        SUITE("--template sql --target 'SQL Server=network 10m'") "@ test t --junit j.xml" WIDE, 1,
        "FAILED: 1 of ", "The worst case is \"Network failure (Public)\": until repair.",
        "clustersim run d.json --fault \"FailNetwork Public\"");
    expect_has("grep -A1 'name=\"t/design-review:SQL Server (network failure)\"' j.xml", 0,
               "<failure type=\"target\"");
}

Test(review_case, judges_a_target_that_was_added_later)
{
    expect_has(SUITE("--template sql")
                   EDIT(".Targets = {\"SQL Server\": \"99.99%\"}") "@ test t" WIDE,
               1, "SQL Server misses its target (99.99 %). It is down for ", "The largest cause is",
               "clustersim campaign d.json");
    expect_has(EDIT(".Targets = {\"SQL Server\": \"99%\"}") "@ test t --require-targets", 0,
               "PASSED");
}

Test(review_case, does_not_pass_a_target_that_nothing_tests)
{
    expect_has(SUITE("--template sql --target 'SQL Server=host 5m'") "@ test t --strict" WIDE, 0,
               "1 target applies to no failure of the design");
    expect_has("@ test t --require-targets" WIDE, 4, "after a host failure");
}

Test(review_case, accepts_a_miss_for_one_type_in_every_command)
{
#define ACCEPT(types)                                                                              \
    EDIT(".Targets[\"SQL Server\"].Accepted = ([" types "] | map({(.): \"Signed by Ana\"}) | "     \
         "add)")
#define MOST "\"Storage\", \"Network\", \"Software\""
    static const char *const commands[] = {"test t --strict", "weak-points d.json --single-only",
                                           "campaign d.json --years 100", "assess d.json --quiet"};
    expect_status(SUITE("--template sql --target 'SQL Server=10m'") ACCEPT(MOST) "true", 0);
    for (size_t i = 0; i < CS_LEN(commands); i++) {
        expect_status(formatted("@ %s", commands[i]), 1); /* a site failure remains */
    }
    expect_has("@ run t/disk-loss.json" WIDE, 0, "misses its target", "That miss is accepted");
    expect_has(ACCEPT(MOST ", \"Site\"") "@ test t --details --report r.md" WIDE, 0,
               "This miss is accepted, for this reason: \"Signed by Ana\"");
    expect_has("cat r.md", 0, "accepted)", "These misses are known and accepted.", "Signed by Ana");
    for (size_t i = 1; i < CS_LEN(commands); i++) {
        expect_says(formatted("@ %s >o", commands[i]), 0, "is missed: Signed by Ana");
    }
    expect_says(ACCEPT("\"DataLoss\"") "@ check d.json", 2, "no limit for \"DataLoss\"");
}

Test(review_case, accepting_a_site_does_not_accept_its_rooms)
{
    expect_status("@ init design d.json --template sql --rooms 2 --no-mirror >o; " EDIT(
                      ".Targets = {\"SQL Server\": {Site: \"5m\", Accepted: {Site: "
                      "\"x\"}}}") "@ weak-points d.json --single-only",
                  1);
}

Test(review_case, is_undecided_until_a_missing_test_is_added_or_left_out)
{
    expect_has(SUITE("--template sql") "rm t/witness.json; @ test t" WIDE, 4,
               "The design needs a test that the suite lacks: witness.",
               "clustersim init suite t --design d.json");
    expect_has("jq '.leftOut = {witness: \"It is tested by hand.\"}' t/design-review.json >e; "
               "mv e t/design-review.json; @ test t --strict --report r.md",
               0, "PASSED", "1 test is left out on purpose");
    expect_has("cat r.md", 0,
               "The test witness is left out, for this reason: \"It is tested by hand.\"");
    expect_status("@ init suite t --design d.json --force >o && test ! -e t/witness.json", 0);
}

Test(review_case, notices_a_recording_server_that_no_test_covers)
{
    expect_has(
        SUITE(
            "--template xprotect --recording-servers 2 --standby-pool 1") "@ init design "
                                                                          "d.json --force "
                                                                          "--template xprotect "
                                                                          "--recording-servers 3 "
                                                                          "--standby-pool 1 >o; "
                                                                          "@ test "
                                                                          "t/"
                                                                          "design-review.json" WIDE,
        4, "recorder-failover with PowerLoss REC3");
}

Test(review_case, written_by_hand_asks_for_no_tests)
{
    expect_has(
        "@ init design d.json --template sql >o; mkdir t; echo '{\"review\": \"../d.json\"}' "
        ">t/design-review.json; @ test t",
        0, "PASSED: 1 ");
}

Test(review_case, misses_as_much_as_the_report)
{
    expect_status(SUITE("--template sql --target 'SQL Server=server 10m, storage 5m'") "true", 0);
    expect_is("@ test t --junit j.xml --report r.md >o; n=$(grep -c '<testcase' j.xml); "
              "grep -c \"FAILED: 3 of $n test cases\" o; grep -c '^..3 situations ' r.md",
              0, "1\n1\n");
}
