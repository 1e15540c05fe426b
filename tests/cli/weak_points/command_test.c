/* The options, exit statuses and errors of weak-points. */
#include <criterion/criterion.h>
#include <stdlib.h>

#include "tests/cli/weak_points/support.h"

#define QUICK "@ weak-points d.json --single-only"

Test(weak_points, the_first_screen_has_the_three_lists)
{
    expect_is(DESIGN
              "@ weak-points d.json >o && grep -c 'Single failures (\\|Pairs of failures (\\|"
              "Latent failures (' o",
              0, "3\n");
}

Test(weak_points, a_row_has_the_same_recommendation_with_show)
{
    expect_is(DESIGN QUICK " --json | jq -er '.findings[0].text.recommendation' >advice &&\n"
                           "@ weak-points d.json --show 1 --width 1000 | grep -cFf advice",
              0, "1\n");
}

Test(weak_points, quiet_prints_only_the_answer)
{
    expect_has(DESIGN QUICK " >all; " QUICK
                            " --quiet >o 2>e; head -n $(wc -l <o) all | cmp - o &&\n"
                            "! grep -q 'Single failures (' o && grep Targets o",
               0, "Targets");
}

/* --show relies on the same rows, to skip the pairs. */
Test(weak_points, single_only_is_not_partial_and_has_the_same_rows_of_single_failures)
{
    expect_is(DESIGN "rows='.failures, (.findings[] | select(.kind == \"single\") | del(.pairs))'\n"
                     "@ weak-points d.json --json | jq -c \"$rows\" >all\n" QUICK
                     " --json >j && jq -c \"$rows\" j | cmp - all &&\n"
                     "jq -c '[.partial, .singleOnly, .simulated.pairs]' j",
              0, "[false,true,0]\n");
    expect_has(QUICK, 0, "Pairs of failures (not simulated)");
}

Test(weak_points, a_single_failure_that_misses_a_target_fails_the_command)
{
    expect_is(DESIGN QUICK
              " --target App=10s --report w.xml >o; echo $?; grep -qc '<failure' w.xml",
              0, "1\n");
    expect_status(QUICK " --target 'App=node 100d' --require-targets", 0);
    expect_says(QUICK " --require-targets", 2, "d.json has no target for an outage");
    expect_says(QUICK " --target App=99% --require-targets", 2,
                "d.json has no target for an outage");
}

Test(weak_points, errors_of_the_review_are_a_warning_that_strict_counts)
{
    expect_has(DESIGN QUICK " --json | jq -r .warnings[0]", 0, "d.json fails clustersim check");
    expect_says(QUICK " --strict", 1, "--strict: there are warnings");
    expect_status("@ init design good.json --template xprotect >o &&\n"
                  "@ weak-points good.json --single-only --strict",
                  0);
}

Test(weak_points, errors_of_the_review_are_in_every_report)
{
    expect_is(DESIGN QUICK " --report w.md --report w.html --report w.json --report w.xml >o\n"
                           "grep -l 'The design review finds' w.* | wc -l",
              0, "4\n");
}

Test(weak_points, targets_that_are_not_judged_are_named)
{
    expect_says(DESIGN QUICK " --target 'App=maintenance 1s' --require-targets", 2,
                "no target for an outage after a failure");
    expect_has(QUICK " --target App=1000d --target App=99% --quiet --width 200 --report w.xml", 0,
               "Not checked: yearly availability of App.");
    expect_has("cat w.xml", 0, "name=\"Targets not checked\" tests=\"1\"");
}

Test(weak_points, fail_on_new_also_fails_on_a_longer_outage)
{
    expect_has(
        DESIGN QUICK
        " --against d.json --fail-on-new --set 'Groups[App].Resources[App Service].OnlineTime=2m'",
        1, "Worse (");
}

Test(weak_points, a_node_that_is_no_possible_owner_is_named_and_recommended)
{
    expect_is(
        "@ init design d.json --nodes N1,N2,N3 --witness none >o\n"
        "@ weak-points d.json --set 'Groups[App].Resources[App Service].PossibleOwners=[N1,N2]' "
        "--json >j\n"
        "jq -r '.findings[] | select(.faults[0] == \"PowerLoss N1\" and (.title | "
        "endswith(\", then server hardware failure (N2)\"))) | "
        ".reason, .text.recommendation' j",
        0,
        "N3 is up, but cannot take over: it is not a possible owner of App Service.\n"
        "Make every node a possible owner of App\n");
}

Test(weak_points, a_latent_row_names_the_second_failure_and_recommends_an_alert)
{
    expect_is(
        "@ init design d.json --storage mpio --controllers 2 >o; @ weak-points d.json --json >j\n"
        "jq -c '[.findings[] | select(.kind == \"latent\") | (.title | test(\", unnoticed until "
        "\")) and "
        "(.recommendations[-1].title | test(\"^Check regularly for\"))] | unique' j",
        0, "[true]\n");
    expect_has("jq -r '.failures[].group' j", 0, "\nController A\n");
}

Test(weak_points, a_class_of_recorders_a_short_ttl_and_sql_server_outside)
{
    expect_has("@ init design d.json --template xprotect --sites 2 --sql outside --witness cloud "
               "--recording-servers 4 >o\n" QUICK " --target 'Log in=5m' --json >j\n"
               "jq -r '.findings[].text | .label, .recommendation' j",
               0,
               "Computer hardware failure (REC1 or 3 others)\n"
               "Add a shared failover recording server, in Site A");
    expect_is("jq -r '.findings[0].text.label' j", 0,
              "Site power failure (Site A)\n"); /* it has SQL1 */
    expect_has("jq -r '.findings[].text.recommendation' j", 0,
               "HostRecordTTL of VMS from 300 to 60 s");
    expect_is(
        "jq -c '[.failures[] | select(.title | test(\"hang .SQL Server|system crash .SQL1\")) | "
        ".perYear > 0]' j",
        0, "[true,true]\n");
}

Test(weak_points, a_process_of_the_design_has_its_own_name)
{
    expect_has(
        DESIGN QUICK
        " --set 'Failures={Flood:{Do:[{do:FailNetwork,network:Public}],Every:10d}}' --details",
        0, ". Flood");
}

Test(weak_points, set_changes_only_the_new_design)
{
    expect_is(DESIGN "@ weak-points d.json --against d.json --fail-on-new --json >j &&\n"
                     "jq -c '[.against.new, .against.gone]' j",
              0, "[[],[]]\n");
    expect_is(QUICK " --against - --set 'Quorum={QuorumType:NodeMajority}' --fail-on-new --json "
                    "<d.json >j\n"
                    "echo $? $(jq '.against.new | length > 0' j)",
              0, "1 true\n");
    expect_status(QUICK " --against d.json --set 'Quorum={QuorumType:NodeMajority}'", 0);
}

Test(weak_points, the_design_can_come_from_standard_input_or_the_library)
{
    expect_status(DESIGN QUICK
                  " --json | jq -c .failures >f\n"
                  "@ weak-points - --single-only --json <d.json | jq -c .failures | cmp - f",
                  0);
    expect_is("@ weak-points designs/quorum-2.json --against designs/quorum-3.json --single-only "
              "--json | jq '.fromLibrary | length'",
              0, "2\n");
}

Test(weak_points, reports_are_written_without_folders)
{
    expect_is(DESIGN
              "mkdir secret && mv d.json secret && @ weak-points secret/d.json --single-only "
              "--against secret/d.json --customer Acme --report w.md --report w.csv "
              "--report w.json >o &&\n"
              "grep -q Acme w.md && ! grep secret w.md && [ -s w.csv ] && jq -r .file w.json",
              0, "secret/d.json\n");
}

Test(weak_points, invalid_command_lines_are_explained)
{
    static const char *const cases[][2] = {
        {QUICK " --agianst d.json", "did you mean --against?"},
        {QUICK " --target Ap=5m", "App"},
        {QUICK " --set Cluster.SameSubnetTreshold=5", "SameSubnetThreshold"},
        {QUICK " --seed x", "--seed \"x\": expected a number"},
        {QUICK " --show 0", "--show \"0\": expected a whole number"},
        {QUICK " --show 99", "--show 99: the result has"},
        {QUICK " --report w.odt", "unknown format"},
        {QUICK " --fail-on-new", "--fail-on-new requires --against"},
        {QUICK " --against old.json --report old.json", "would overwrite an input file"},
        {QUICK " --quiet --details", "cannot be combined"},
        {"@ weak-points - --against - <d.json", "only one of the two designs"},
        {"@ weak-points - --show 1 <d.json", "--show requires a design in a file"},
        {"@ weak-points d.json --shard 1/2", "--shard requires --part"},
        {"@ weak-points d.json --part p --json", "--json cannot be used with --part"},
        {"@ weak-points d.json --part p --against old.json",
         "--against cannot be used with --part"},
        {"@ weak-points d.json --part old.json", "would overwrite a design"},
    };
    expect_status(DESIGN "cp d.json old.json", 0);
    for (size_t i = 0; i < CS_LEN(cases); i++) {
        expect_says(cases[i][0], 2, cases[i][1]);
    }
    expect_says(QUICK " --against olt.json", 3, "old.json");
}

/* The signal comes when the terminal shows the progress of the pairs. */
Test(weak_points, an_interruption_gives_a_marked_partial_result)
{
    expect_is("cp " CS_SOURCE_DIR "/scenarios/designs/xprotect.json d.json; : >screen\n"
              "(until grep -q paired screen || [ -s status ]; do sleep 0.05; done\n"
              " kill -TERM $(cat pid)) &\n"
              "script -qfec 'echo $$ >pid; exec @ weak-points d.json --jobs 1 --json >j' screen "
              ">/dev/null </dev/null\n"
              "echo $? >status; wait\n"
              "echo $(cat status) $(jq '.partial, .simulated.pairs < .simulated.allPairs, "
              "(.findings | length > 0)' j)",
              0, "130 true true true\n");
}
