/* No limit of a target is dropped without a word. */
#include <criterion/criterion.h>

#include "tests/cli/support.h"

#define INIT "@ init design a.json --template xprotect "

Test(limits_kept, every_command_refuses_a_limit_that_is_given_twice)
{
    static const char *const commands[] = {"init design",
                                           "init design --from a.json",
                                           "init scenario --template xprotect",
                                           "run a.json --fault 'PowerLoss N1'",
                                           "weak-points a.json",
                                           "campaign a.json",
                                           "assess a.json"};
    static const char *const targets[] = {
        "--target 'Log in=5m, 10m'",
        "--target 'Log in=server 5m' --target 'log in=9m after a node failure'",
        "--target 'Log in=99.99% per month' --target 'Log in=98% monthly'"};
    expect_status(INIT, 0);
    for (size_t c = 0; c < CS_LEN(commands); c++) {
        for (size_t t = 0; t < CS_LEN(targets); t++) {
            expect_that(formatted("@ %s %s", commands[c], targets[t]), .status = 2, .is = "",
                        .says = {"--target: ", " in has two values for "});
        }
    }
}

Test(limits_kept, a_changed_design_names_the_limit_that_it_replaces_and_keeps_the_others)
{
    expect_status(INIT "--target 'Recording=data loss 0s after a server failure'", 0);
    expect_has("@ init design b.json --from a.json --target 'Recording=data loss 1h after a server "
               "failure' | tr -s ' \\n' ' '",
               0, "Recording", "was 0s, and is now 1h.");
    expect_is("@ init design c.json --from a.json --target 'Recording=data loss 1h after a "
              "network failure'",
              0, "");
    expect_has("@ run c.json --runs 1 --fault 'PowerLoss REC1' --width 200", 1,
               "data loss after a server failure", "data loss after a network failure");
}

Test(limits_kept, availability_is_judged_for_each_period)
{
#define YEARS "@ campaign a.json --years 100 --width 200 "
    expect_status(INIT, 0);
    expect_status(YEARS "--target 'Log in=95% per month'", 0);
    expect_has(YEARS "--target 'Log in=99.99% per year' --target 'Log in=95% per month'", 1,
               "99.99 %");
    expect_has(YEARS "--target 'Log in=95% per month' --target 'Log in=99.99% per year'", 1,
               "99.99 %");
    expect_status(
        "@ init design b.json --from a.json --target 'Log in=95% monthly, 99.999% yearly'", 0);
    expect_has("@ assess b.json --years 100 --width 200", 1, "95 %", "99.999 %");
    expect_is("@ init design --from a.json --target 'Log in=43m per month' | jq -r '.Targets[] | "
              ".Availability? // .'",
              0, "99.9019% per month\n");
#undef YEARS
}

Test(limits_kept, a_limit_for_one_server_replaces_only_its_like)
{
#define GENERAL " --target 'Recording=data loss 0s after a storage failure'"
#define LOSE    "@ run a.json --runs 1 --fault 'FailVideoStorage Recording Server REC1'"
    expect_status(INIT "--recording-servers 2", 0);
    expect_status(LOSE GENERAL " --target 'Recording on REC1=data loss 5m after a server failure'",
                  1);
    expect_status(LOSE " --target 'Recording on REC1=data loss 5m after a server failure'" GENERAL,
                  1);
    expect_status(
        "@ run a.json --runs 1 --until 1h --fault 'PowerLoss REC1' --fault 'PowerOn REC1 after 5m' "
        "--target 'Recording on REC1=data loss 30m' "
        "--target 'Recording=data loss 1m after a server failure'",
        0);
    expect_status("@ campaign a.json --years 50 --target 'Recording=99.9999% per year' --target "
                  "'Recording on REC1=80% per month' --target 'Recording on REC2=80% per month'",
                  1);
#undef GENERAL
#undef LOSE
}

Test(limits_kept, a_lone_availability_stays_beside_a_new_limit)
{
    expect_is(INIT ">o; jq '.Targets = {\"Log in\": \"99.9%\"}' a.json >b.json; "
                   "@ init design --from b.json --target 'Log in=5m' | jq -c .Targets",
              0, "{\"Log in\":{\"Availability\":\"99.9%\",\"LongestOutage\":\"5m\"}}\n");
}
