/* tests/cli/assess_test.c: `assess`, its verdicts, and the files that it writes. */
#include <criterion/criterion.h>

#include "sim/base/text.h"
#include "tests/cli/test/suite_support.h"

/* One service on two nodes: about 82 minutes a year, 50 of them from hangs and the only switch. */
#define DESIGN "@ init design d.json --witness file-share >/dev/null; "
#define ASSESS "@ assess d.json --years 100 --jobs 1 "
#define FEW    "--forbid node "

#define XPROTECT                                                                                   \
    "@ init design d.json --template xprotect --recording-servers 3 --failover-recording-servers " \
    "0 >o; "
/* Forbids all other changes; those with a blank in their id by the part before the colon. */
#define ONLY(id)                                                                                   \
    "$(@ assess d.json --list --json | jq -r '.changes[].id | select(. != \"" id "\") | "          \
    "\"--forbid=\" + sub(\":.* .*\"; \"\")') "
#define ONLY_STANDBY ONLY("standby:1") "--forbid storage-shutdown "

static void expect_verdict(const char *options, const char *want)
{
    struct cs_text line = {0};
    cs_text_printf(
        &line, DESIGN ASSESS FEW "%s --json >a; echo $? $(jq -r '.verdict, (.steps | length)' a)",
        options);
    expect_is(line.bytes, 0, want);
    cs_text_free(&line);
}

Test(assess, a_design_that_meets_its_target_needs_no_change)
{
    expect_verdict("--target App=99.9%", "0 met 0\n");
}

Test(assess, a_design_without_targets_gets_the_most_effective_steps)
{
    expect_verdict("", "0 no targets 2\n");
}

Test(assess, a_target_can_be_out_of_reach)
{
    expect_verdict("--target App=99.9999%", "1 out of reach 2\n");
}

Test(assess, a_target_inside_the_confidence_interval_is_undecided)
{
    expect_verdict("--forbid monitoring --forbid switch --target App=99.9844%", "4 undecided 0\n");
}

Test(assess, errors_of_the_review_fail_a_design_that_meets_its_target)
{
    expect_verdict("--target App=99.9% --set Nodes[N2].Domain=other.example", "1 met 0\n");
}

Test(assess, a_limit_close_to_the_worst_outage_is_met_narrowly)
{
    expect_is(
        DESIGN ASSESS ONLY(
            "none") "--target 'App=node 1h' --json >a; "
                    "s=$(jq '.before.targets[0].value_us.value / 1e6 | ceil' a); " ASSESS ONLY(
                        "none") "--target \"App=node ${s}s\" --json >b; "
                                "jq '.summary | [.warnings[], .targets[0].after | "
                                "select(test(\"et narrowly\"))] | length' a b",
        0, "0\n1\n");
}

Test(assess, a_limit_that_the_place_of_the_operators_defeats_says_so)
{
    expect_is(
        "@ init design d.json --template xprotect --sites 2 --control-room B >o; "
        "@ assess d.json --years 2 --jobs 1 " ONLY("none") "--target 'Log in=site 10m' --json | "
                                                           "jq -r .summary.operators | cut -d, -f1",
        0, "The operators lose their workstations when Site B fails\n");
}

Test(assess, the_cheapest_choice_names_the_unpriced_purchases_that_help)
{
    expect_is("@ init design d.json --template xprotect --windows 2019 --recording-servers 3 "
              "--failover-recording-servers 0 >o; "
              "@ assess d.json --years 100 --jobs 1 --target 'Log in=99.95%' --forbid node "
              "--forbid monitoring "
              "--price 'controller=EUR 6,000' --json | jq -r .summary.choice | grep -o -e "
              "mirror -e standby",
              0, "mirror\n");
}

Test(assess, a_narrowly_met_target_depends_on_the_assumed_rates)
{
    expect_is(DESIGN ASSESS FEW
              "--target App=99.98% --save s.json | tr -s ' \\n' ' ' >o; grep -o "
              "-e 'probably misses its target' -e 'met in . of 10 plausible cases as designed' "
              "-e 'saved unchanged' o",
              0, "probably misses its target\nmet in 3 of 10 plausible cases as designed\n");
}

Test(assess, footage_that_is_not_recorded_is_not_destroyed)
{
    expect_is("@ init design d.json --template xprotect >o; @ assess d.json --years 1 --jobs "
              "1 " ONLY_STANDBY "--set XProtect.SecondCopy=true --target 'Recording=data loss 5m' "
              "--json | jq -r '.summary | .sentence, "
              ".targets[0].before' | grep -o -e 'all data'  -e 'until "
              "repair'",
              0, "until repair\n");
}

Test(assess, each_step_has_a_figure_for_each_target_as_given)
{
    expect_is(
        XPROTECT
        "@ assess d.json --years 300 --jobs 1 " ONLY_STANDBY "--target 'Log in=99.9%' "
        "--forbid architecture --target Recording=99.99% --report r.md --json >a; "
        "jq -r '(.givenTargets | length, .[1].service), (.summary | .headline, .subjects[].name, "
        "(.steps[] | .figures[0]))' a; grep -o '| computer hardware failures |' r.md",
        0,
        "2\nclient/Recording\nThe design misses 1 of 2 targets. With 1 change, both targets are "
        "met under the assumptions.\nLog in\n"
        "Recording (each of 3 servers)\nthe same\n| computer hardware failures |\n");
    expect_is("grep -c '^| Causes as designed' r.md; grep -c REC2.*misses r.md; "
              "for side in before after; do c=$(jq -r .$side.campaign a); eval \"@ ${c#clustersim} "
              "--json\" | "
              "jq --slurpfile a a --arg s $side '.services[] | select(.id == \"client/Log in\") | "
              ".downtimeYear_us.value - $a[0][$s].downtimes_us[0].value | fabs < 2'; done",
              0, "2\n0\ntrue\ntrue\n");
    /* Site power causes about 9.4 min of the recording's downtime, and no coincidence matters. */
    expect_is("jq '.before.downtimes_us[1].value as $all | .sensitivity[] | "
              "select(.failure == \"site power failure\" and .factor == 3) | "
              "(.subjects[1].before_us - $all) / 2 / 6e7 | . > 8.5 and . < 10.4' a",
              0, "true\n");
}

Test(assess, progress_counts_and_each_type_of_failure_has_a_verdict)
{
    expect_is(
        XPROTECT
        "@ assess d.json --years 10 --jobs 1 " ONLY_STANDBY "--target Recording=5m --json >a; "
        "echo $?; jq -r '.verdict, .after.changes[], ((.before, .after).givenTargets[0].types[] | "
        "select(.type == \"node\" or .type == \"site\") | .result), "
        "(.summary.targets[0].types[] | select(.label == \"Site\").after)' a",
        0,
        "1\nout of reach\nstandby:1\nmissed\nmissed\nmet\nmissed\n"
        "Missed: until repair (exceeded once in 20 years on the worst server)\n");
    expect_is("jq -r '.summary | .headline, .steps[0].reason' a | grep -c "
              "-e 'With 1 change, it is met after a server .* but not after a .*site failure' "
              "-e 'recording after a server failure: 1 min .*Before: until repair'",
              0, "2\n");
}

Test(assess, a_limit_that_is_narrowly_missed_says_by_how_much_and_how_often)
{
    expect_is(DESIGN
              "for limit in 1s 2s; do @ assess d.json --years 1 --jobs 1 " FEW
              "--target \"App=node $limit\" --json >$limit; done; "
              "jq .before.targets[0].value_us.value 1s 2s | uniq | wc -l; "
              "jq -r '.summary | first(.blocks[].rows // empty)[0][2].text, .remaining' 1s | "
              "grep -c -e 'is exceeded by .* failures' -e '^✕.*1 min$'",
              0, "1\n2\n");
}

#define PRICES "--price 'switch=EUR 2,500' --price 'monitoring=EUR 4,000' --target App=99.992% "

Test(assess, a_budget_buys_the_best_that_fits_and_names_what_more_would_buy)
{
    expect_is(DESIGN
              "for b in 0 'EUR 3,000' 6500; do " ASSESS PRICES "--budget \"$b\" --json >\"$b\"; "
              "jq -c '[.verdict, .after.price.cents, .budget.unlimited.price.cents]' \"$b\"; done",
              0,
              "[\"out of reach\",0,650000]\n[\"out of "
              "reach\",250000,650000]\n[\"reachable\",650000,null]\n");
    expect_is("jq .budget.next.price.cents 0; jq -r '.summary | .headline, .blocks' 'EUR 3,000' | "
              "grep -o "
              "-e 'out of reach for EUR 3,000' -e '\"EUR 6,500' -e 'may not fit'",
              0, "250000\nout of reach for EUR 3,000\n\"EUR 6,500\n");
    expect_is(ASSESS "--target App=99.992% --budget 3000 --json | jq -r .summary.budget | grep -o "
                     "'may not fit.*'",
              0,
              "may not fit: Add a second switch to network Public, with teamed adapters "
              "(switch:Public).\n");
    expect_is(ASSESS PRICES "--set Assessment.Budget=3000 --json | jq .after.price.cents", 0,
              "250000\n");
}

Test(assess, an_alternative_over_budget_is_marked_and_meets_more_targets)
{
    expect_is(DESIGN ASSESS PRICES
              "--budget 0 --width 900 | grep -o 'EUR [0-9,]* (over budget)' | xargs",
              0, "EUR 6,500 (over budget)\n");
}

Test(assess, only_the_terminal_has_ids_of_prices)
{
    expect_is(DESIGN ASSESS
              "--target App=99.992% --budget 3000 --width 900 --report r.md >s; "
              "grep -c 'may not fit' s r.md; grep -c 'may not fit.*switch:Public' s r.md | xargs",
              0, "s:1\nr.md:1\ns:1 r.md:0\n");
}

/* A standby helps recording alone, and a controller log-in alone. */
#define TWO_CHANGES(percent)                                                                       \
    "@ init design d.json --template xprotect --recording-servers 1 "                              \
    "--failover-recording-servers 0 >o; " ASSESS                                                   \
    "--forbid witness --forbid mirror --forbid switch --forbid monitoring --forbid node "          \
    "--forbid stay --forbid monitor --target 'Log in=" percent "%' --json "

Test(assess, a_target_that_another_use_of_the_budget_meets_is_not_out_of_reach)
{
    expect_is(
        TWO_CHANGES(
            "99.955") "--target Recording=99.99% --price standby=7000 --price controller=6000 "
                      "--budget 7000 >a; jq -c '[.instead[].changes]' a; "
                      "jq -r '.summary | .headline, (.blocks[].rows[]? | map(.text) | join(\"; "
                      "\"))' a | "
                      "grep -e 'out of reach' -e Instead",
        0,
        "[[\"controller\"],null]\nInstead of change 1: Add a second storage controller, with "
        "MPIO; 6,000; 1 of 2\n");
}

Test(assess, a_step_that_only_an_outage_limit_needs_says_so)
{
    expect_is(TWO_CHANGES(
                  "99.94") "--forbid storage-shutdown --target Recording=3m >a; "
                           "jq -c '[.summary.steps[].reason | test(\"chosen to come closer\")]' a",
              0, "[true,false]\n");
}

Test(assess, the_uncertainty_of_few_years_adds_no_step)
{
    expect_is(DESIGN "for y in 20 100 1000; do @ assess d.json --years $y --forbid node --target "
                     "App=99.98% --json | jq -r '.steps[].changes[]'; done | xargs echo steps:",
              0, "steps: monitoring monitoring monitoring\n");
}

Test(assess, the_document_has_the_proposed_design_and_every_option_and_omits_nothing)
{
    expect_has(DESIGN ASSESS FEW
               "--target App=99.99% --price switch=700 --price monitoring=900 --report r.md "
               "--without 'Acceptance test plan' >o; cat r.md",
               0, "## Proposed design");
    expect_is("grep '^| Add another node' r.md | cut -d'|' -f4", 0, " Excluded on request. \n");
    expect_is("grep -c -e 'Not shown' -e 'not shown' -e 'Get-Cluster' -e 'triangular(' r.md; "
              "grep '^## ' r.md | sed 's/ (.*//' | sort | uniq -d | wc -l; grep -c '^| Failure | "
              "Outage' r.md",
              0, "0\n0\n1\n");
}

Test(assess, other_commands_name_it_for_a_remedy_that_only_it_simulates)
{
    expect_is("@ init design d.json --template xprotect --sql outside >o; "
              "for set in SqlServer.Edition=Standard 'Assessment.Forbid=[sql-cluster]'; do @ run "
              "d.json --set $set "
              "--fault 'PowerLoss SQL1' --json | grep -c 'assess.* simulates it'; done; true",
              0, "1\n0\n");
}

Test(assess, a_harmful_setting_is_corrected_although_the_target_is_met)
{
    expect_is(
        DESIGN ASSESS FEW
        "--target App=99% --set 'Groups[App].Resources[App Service].RestartDelay=600000' --json "
        ">a; "
        "echo $?; jq -r '.verdict, .after.changes[], .after.price.purchases' a",
        0, "0\nmet\ndefault:RestartDelay\n0\n");
}

Test(assess, the_screen_has_the_warnings_and_assumptions_that_decide)
{
    expect_is("@ init design d.json --template xprotect --rooms 2 >o; "
              "@ assess d.json --years 10 --jobs 1 --width 1000 --target 'Log in=node 10m' "
              "--set 'Computers[FILES1].FaultDomain=Room A' | grep -c '^Warning: .*Room A, so the "
              "cluster stops'",
              0, "1\n");
    expect_is("for set in Title=Unplaced 'Computers[OPS1].FaultDomain=Room C'; do @ assess d.json "
              "--years 10 --jobs 1 --target 'Log in=room 10m' "
              "--set \"$set\" --json | jq '.summary.operators | tostring | "
              "test(\"operators work in Room A, log-in misses\")'; done",
              0, "true\nfalse\n");
}

Test(assess, the_changes_have_a_chance_and_an_input_to_measure)
{
    expect_is(
        DESIGN ASSESS FEW
        "--target App=99.986% --price monitoring=100 --json | jq -r .summary.robustness | "
        "grep -c 'the changes meet the target in [1-9] of 10 .* Find out first: the time between '",
        0, "1\n");
}

Test(assess, remedies_that_were_not_tried_are_named)
{
    expect_is(DESIGN ASSESS "--forbid switch --forbid node --target App=99.9999% --width 1000 | "
                            "grep -c 'Excluded on request: .*second switch'",
              0, "1\n");
    expect_is(
        "@ init design s.json --template xprotect --nodes SERVER >o; @ assess s.json --years 10 "
        "--jobs 1 --forbid architecture "
        "--target 'Log in=node 1m' --json | jq -r '.summary.notTried' | "
        "grep -o -e 'Add a second server' -e 'transaction logs' | xargs echo named:",
        0, "named: Add a second server\n");
}

Test(assess, the_search_has_the_settings_that_weak_points_suggests)
{
    expect_is(
        "@ init design d.json --template xprotect --sites 2 --recording-servers 1 "
        "--control-room B >o; @ assess d.json --years 1 --jobs 1 " ONLY(
            "record-ttl:VMS") "--target 'Log in=server 4m' --json | jq -r '.verdict, "
                              ".after.changes[], "
                              "([.notTried[] | select(.reason | test(\"single\"))] | length)'",
        0, "reachable\nrecord-ttl:VMS\n0\n");
}

Test(assess, data_is_lost_as_often_as_in_a_campaign)
{
    expect_is(
        "@ init design d.json --template sql --target 'SQL Server=data loss 1h' >o; "
        "@ campaign d.json --years 2000 --jobs 1 --json >c; "
        "@ assess d.json --years 1 --jobs 1 " ONLY(
            "none") "--json | jq --slurpfile c c "
                    "'.before.givenTargets[0].missesPerYear / $c[0].targets[0].largerLossesYear "
                    "- 1 | fabs < 0.15'",
        0, "true\n");
}

Test(assess, a_correction_without_a_gain_names_the_risk_that_it_removes)
{
    expect_is(
        DESIGN
        "@ assess d.json --years 1 --jobs 1 " FEW "--target 'App=node 1h' "
        "--set 'Groups[App].Resources[App Service].RetryPeriodOnFailure=4294967295' --json >a; "
        "jq -r '.summary.steps[0].reason' a | grep -c 'removes a risk.*App Service is not "
        "started again'; "
        "jq -c '.subjects[0].services' a",
        0, "1\n[\"group/App\"]\n");
}

/* REC3 alone has no standby, and weak-points lets two servers stand for those that are alike. */
Test(assess, each_recording_server_has_its_own_entry_in_targets)
{
    expect_is("@ init design d.json --template xprotect --recording-servers 5 --standby-pool 1 >o; "
              "jq '(.XProtect.Components[] | select(.Computer == \"FOREC1\")).StandsInFor = "
              "[1, 2, 4, 5 | \"Recording Server REC\\(.)\"]' d.json "
              ">e.json; @ assess e.json --years 5 --jobs 1 " ONLY(
                  "none") "--target 'Recording=node 10m' --json >a; "
                          "jq -r '[.targets, .before.targets] | transpose[] | "
                          "\"\\(.[0].service[-4:]) \\(.[0].given) \\(.[1].result) "
                          "\\(.[1].value_us.value > 0)\"' a; "
                          "jq -r '.targets[.summary.targets[0].worstBefore].service, "
                          ".before.givenTargets[].result' a",
              0,
              "REC1 0 met true\nREC2 0 met true\nREC3 0 missed true\nREC4 0 met true\n"
              "REC5 0 met true\nclient/Recording, Recording Server REC3\nmissed\n");
}

Test(assess, a_prohibition_of_standbys_covers_new_hot_ones)
{
    expect_is(XPROTECT
              "@ assess d.json --target 'Recording=node 30s' --forbid standby --list --json | "
              "jq -r '.changes[] | select(.id | test(\"hot-standby\")).excluded'",
              0, "forbidden\n");
}

/* A cut link stops the role for hours about once in 20 years. */
Test(assess, rare_long_outages_get_more_years)
{
    expect_is("for o in '--sites 2' ''; do @ init design d.json --force --template sql $o >o; "
              "@ assess d.json --jobs 1 " ONLY("none") "--target 'SQL Server=99%' --json | "
                                                       "jq '.before.years > 1000'; done",
              0, "true\nfalse\n");
}

Test(assess, a_prohibition_of_move_covers_the_restart_with_a_failover)
{
    expect_is(DESIGN "for id in move 'move:App Service' stay; do "
                     "@ assess d.json --set 'Groups[App].Resources[App Service].RestartAction=0' "
                     "--forbid \"$id\" --list --json | "
                     "jq -r '.changes[] | select(.id == \"restart:App Service\").excluded'; done",
              0, "forbidden\nforbidden\nnull\n");
}

Test(assess, a_step_that_harms_a_target_says_so)
{
    expect_is(DESIGN "@ assess d.json --years 20 --jobs 1 " ONLY(
                  "none") "--target 'App=node 50s' --report r.md "
                          "--try 'Trade: Cluster.SameSubnetThreshold=5; "
                          "Failures.ServiceHang.Repair=20h' --width 1000 >o; "
                          "cat o r.md | grep -c 'Drawback: Role App has more downtime per year'",
              0, "3\n");
}

Test(assess, the_saved_design_has_the_printed_downtime_and_needs_no_change)
{
    expect_is(DESIGN ASSESS FEW "--target App=99.992% --save better.json --json >a; "
                                "echo $? $(jq -r '.verdict, (.steps | length)' a)",
              0, "1 reachable 2\n");
    expect_is(
        "@ campaign better.json --years 500 --seed 77 --json >c; jq -n --slurpfile a a "
        "--slurpfile c c '$a[0].after.downtime_us as $said | $c[0].services[] | select(.id == "
        "\"group/App\") "
        "| .downtimeYear_us.value | . >= $said.low and . <= $said.high'",
        0, "true\n");
    expect_is(
        "@ assess better.json --years 100 --jobs 1 --save again.json --json | jq -r .verdict; "
        "cmp better.json again.json",
        0, "undecided\n"); /* it is met in only 2 of 10 plausible cases */
}

Test(assess, saving_changes_only_what_was_asked_and_the_way_to_the_schema)
{
    expect_is(DESIGN "mkdir -p a/b; " ASSESS FEW
                     "--target App=99.9% --save \"$PWD/a/b/s.json\" >o; "
                     "diff d.json a/b/s.json | grep '^[<>]'",
              0,
              "<   \"$schema\": \"./design.schema.json\",\n"
              ">   \"$schema\": \"../../design.schema.json\",\n"
              "<   \"XProtect\": null\n"
              ">   \"XProtect\": null,\n"
              ">   \"Targets\": {\n"
              ">     \"App\": { \"Availability\": \"99.9%\" }\n"
              ">   }\n");
}

Test(assess, the_test_plan_passes_as_a_scenario_anywhere)
{
    expect_has(DESIGN "mkdir p; " ASSESS FEW
                      "--target App=99.9% --test-plan p/t.json --test-plan t.md",
               0, "Test plan: p/t.json, t.md\n");
    expect_is(
        "rm d.json; @ run p/t.json --runs 1 --json | jq '.exit, (.expectations | length > 3)'", 0,
        "0\ntrue\n");
}

Test(assess, only_the_documents_plan_is_for_the_recommended_design_unless_told)
{
    expect_has(DESIGN ASSESS FEW
               "--target App=99.992% --report r.md --report r.json --test-plan t.md "
               "--conclusion Order. --full",
               1, "It tests the present design.");
    expect_is("grep -c 'Do not run it before' r.md t.md; "
              "grep -c 'plan is for the design as it is' t.md; grep -c '^Order' t.md r.md; "
              "jq -c '.testPlan | [.forChangedDesign, .changes]' r.json",
              0, "r.md:1\nt.md:0\n1\nt.md:0\nr.md:1\n[false,[]]\n");
    expect_is(
        ASSESS FEW
        "--target App=99.992% --test-plan-for recommended --test-plan t.json --test-plan u.md "
        "--save s.json --conclusion Order. --json >j; grep -c '^Order' u.md; "
        "jq '.testPlan.forChangedDesign, ([.testPlan.changes[].id] | length > 0)' j; "
        "jq --slurpfile s s.json '.design == ($s[0] | del(.[\"$schema\"]))' t.json; @ run "
        "t.json --runs 1 --quiet >o",
        0, "1\ntrue\ntrue\ntrue\n");
    /* Two signatures at the end, and a check that several tests need only once for each node. */
    expect_is("tail -9 u.md | grep -c Signature; grep -c 'No disk but' u.md", 0, "2\n2\n");
    expect_is(ASSESS FEW "--target App=99.992% --test-plan-for present --report p.md >o; grep -c "
                         "'plan is for the design as it is' p.md",
              0, "1\n");
}

Test(assess, a_scenario_stands_for_its_design_with_its_changes)
{
    expect_is(DESIGN
              "mkdir s; @ init scenario s/s.json --design d.json >o; "
              "jq '.changes = {\"Cluster.SameSubnetThreshold\": 7}' s/s.json >s/c.json; "
              "@ assess s/c.json --years 20 --jobs 1 " FEW "--target App=99.9% --save b.json "
              "--test-plan t.json >o; jq -c '[.\"$schema\", .Cluster.SameSubnetThreshold]' b.json; "
              "@ run t.json --runs 1 --quiet >o",
              0, "[\"./design.schema.json\",7]\n");
}

/* With a node's address, log-in waits for months for the role to return. The table of single
 * failures does not show that. A target for availability makes the screening use campaigns. */
Test(assess, the_downtime_after_a_correction_is_that_of_the_corrected_design)
{
#define AT_NODE(targets)                                                                           \
    "@ init design good.json --force --template xprotect --rooms 2 " targets " >o; "               \
    "sed 's#\"http://VMS\"#\"http://N1\"#' good.json >d.json; "                                    \
    "@ assess good.json --years 300 --report good.out.json >o; "                                   \
    "@ assess d.json --years 300 --width 900 --report out.json >o; "                               \
    "jq -s '.[0].steps[0].downtime_us.value / .[1].before.downtime_us.value | . > 0.95 and . < "   \
    "1.05' out.json good.out.json"
    expect_is(AT_NODE("--target 'Log in=5m'"), 0, "true\n");
    expect_lacks("cat o", 0, "fix the errors in the design first", "another --seed");
    expect_lacks("cat o", 0, "Protects against", "from the start");
    expect_is(AT_NODE("--target 'Log in=99.98%'"), 0, "true\n");
}

Test(assess, a_corrected_flaw_does_not_make_the_purchases_look_negligible)
{
    expect_is("@ init design good.json --template xprotect --target 'Log in=99.99%' >o; "
              "sed 's#\"http://VMS\"#\"http://N1\"#' good.json >d.json; "
              "for it in good d; do @ assess $it.json --years 300 --report $it.out.json >o; done; "
              "jq -s '[.[].steps[-1].downtime_us.value] | .[1] / .[0] | . > 0.9 and . < 1.1' "
              "good.out.json d.out.json",
              0, "true\n");
}

Test(assess, threads_change_no_byte)
{
    expect_is(DESIGN
              "for n in 1 3; do mkdir $n; (cd $n; @ assess ../d.json --years 20 --jobs $n " FEW
              "--target App=99.992% --save s.json --report r.json --test-plan t.json >out); "
              "done; ls 1 | xargs; diff -r 1 3",
              0, "out r.json s.json t.json\n");
}

Test(assess, the_document_has_the_consultants_parts_and_no_folders)
{
    expect_is(
        "mkdir secret; @ init design secret/d.json --witness file-share >o; "
        "@ init scenario secret/s.json --design secret/d.json >o; "
        "@ init scenario other.json >o; "
        "printf '%s' '{\"number\":\"R-41\",\"conclusion\":\"Buy it.\\n\\nThen test.\"}' >c.json; "
        "@ assess secret/d.json --years 20 --jobs 1 " FEW "--target App=99.9% --cover c.json "
        "--scenario secret/s.json --scenario other.json --save secret/b.json --report r.md >o; "
        "grep -c 'its own design' o; grep -c secret r.md; "
        "grep -o -e R-41 -e '^Buy it.$' -e '^Then test.$' r.md",
        0, "1\n0\nR-41\nBuy it.\nThen test.\n");
}

Test(assess, the_list_has_ids_prices_and_what_is_forbidden)
{
    expect_is(DESIGN
              "@ assess d.json --list --price 'switch=EUR 2,500' --forbid node --json | jq -c "
              "'.changes[] | select(.id == \"switch:Public\" or .id == \"node\") | "
              "[.id, .price, .excluded]'",
              0, "[\"switch:Public\",\"EUR 2,500\",null]\n[\"node\",null,\"forbidden\"]\n");
    expect_has("@ assess d.json --list", 0, "switch:Public");
}

Test(assess, invalid_input_is_refused_before_the_search_and_writes_nothing)
{
    static const struct {
        const char *options;
        int status;
        const char *message;
    } cases[] = {
        {"--save d.json", 2, "--save d.json would overwrite an input file"},
        {"--save copy.json", 2, "--save copy.json would overwrite a design"},
        {"--test-plan s.json", 2, "--test-plan s.json would overwrite a scenario"},
        {"--save n.json --test-plan n.json", 2, "cannot both write to n.json"},
        {"--save n.json --save m.json", 2, "--save: expected one file, found 2"},
        {"--save -", 2, "expected a file name ending in .json"},
        {"--test-plan-for new", 2, "--test-plan-for \"new\": expected present or recommended"},
        {"--test-plan t.svg", 2, "--test-plan \"t.svg\": unknown format"},
        {"--list", 2, "--report cannot be used with --list"},
        {"--forbid mirrror", 2, "Did you mean \"mirror\"?"},
        {"--price second-link=900", 2, "Did you mean \"link\"?"},
        {"--budget much", 2, "--budget"},
        {"--price node", 2, "an id and an amount"},
        {"--try 'More: Nodez=1'", 2, "Nodez"},
        {"--target Ap=5m", 2, "\"App\""},
        {"--scenario copy.json", 2, "This is a design, not a scenario"},
        {"--scenario -", 2, "expected the name of a file"},
        {"--scenario missing.json", 3, "missing.json cannot be read"},
        {"--save nowhere/n.json", 3, "there is no folder nowhere"},
    };
    expect_status(DESIGN "cp d.json copy.json; @ init scenario s.json >/dev/null; cksum * >.before",
                  0);
    for (size_t i = 0; i < CS_LEN(cases); i++) {
        struct cs_text line = {0}; /* with so many years, a search would not end */
        cs_text_printf(&line, "timeout 60 @ assess d.json --years 1000000000 --report r.md %s",
                       cases[i].options);
        expect_says(line.bytes, cases[i].status, cases[i].message);
        cs_text_free(&line);
    }
    expect_status("cksum * | cmp - .before", 0);
}

Test(assess, ctrl_c_writes_nothing)
{
    expect_is(DESIGN "@ assess d.json --years 1000000000 --jobs 1 --save b.json --report r.md "
                     ">o 2>e" CTRL_C_AT_WORK "echo $?; grep -c interrupted e; ls | xargs",
              0, "130\n1\nd.json design.schema.json e o\n");
}
