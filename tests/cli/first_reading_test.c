/* First screens that led a reader without the manual to a wrong decision. */
#include <criterion/criterion.h>

#include "tests/cli/test/suite_support.h"

#define INIT(options) "@ init design d.json --force " options " >o; "
#define TWO_SITES                                                                                  \
    INIT("--template sql --sql availability-group --nodes A,B,C --sites 2 --target 'SQL "          \
         "Server=site 1h'")
#define SERVER                                                                                     \
    INIT("--template xprotect --nodes S --recording-servers 2 --target 'Log in=99.96%' --target "  \
         "'Recording=server 10m'")
#define ROOMS                                                                                      \
    INIT("--template xprotect --rooms 2 --recording-servers 12 --standby-pool 2 --target 'Log "    \
         "in=99.98%' --target 'Recording=server 5m'")
#define WIDE " --width 900"

Test(first_reading, a_sweep_says_with_which_values_a_limit_is_exceeded)
{
    expect_is(TWO_SITES "@ sweep d.json --vary OperatorReaction=5m,10m,2h --years 200" WIDE " >s; "
                        "grep -c -e 'outages up to 1 h .* Met: 5m and 10m. Missed.*: 2h' "
                        "s; grep -c 'reacts in 5 min' s",
              1, "1\n0\n");
}

Test(first_reading, a_sweep_judges_a_limit_after_single_failures_as_a_campaign_does)
{
    expect_has("@ init design d.json --template sql --target 'SQL Server=server 3m' >o; @ campaign "
               "d.json --years 2000" WIDE,
               0, "Met after single failures; otherwise exceeded ");
    expect_has("@ sweep d.json --vary OperatorReaction=5m,6m --years 2000 --require-targets" WIDE,
               0, "Met, with every value");
}

Test(first_reading, a_what_if_has_one_headline_in_every_format)
{
    expect_is("@ run " CS_SOURCE_DIR
              "/scenarios/xprotect-configuration/xp-configuration-paused.json "
              "--report r.md --report r.json" WIDE " >s; jq -r .summary.headline r.json >j; "
              "grep -l 'Nobody can log in for 1 min 5' s j r.md",
              0, "s\nj\nr.md\n");
}

Test(first_reading, a_document_lists_only_the_sources_and_findings_that_add_something)
{
    expect_is(INIT("--nodes S") "@ campaign d.json --years 20 --report a.md >o; @ check d.json "
                                "--report c.md >o; "
                                "@ campaign d.json --years 20 --set Failures.ServiceHang.Repair=5m "
                                "--report b.md >o; "
                                "grep -c '| Source |$' a.md b.md; grep -c 'Largest risks' c.md",
              1, "a.md:0\nb.md:1\n0\n");
}

#define TWO_RECORDERS INIT("--template xprotect --recording-servers 2")

Test(first_reading, a_sweep_is_about_the_service_that_it_changes)
{
    expect_is(TWO_RECORDERS
              "for service in '' --service=Recording; do @ sweep d.json --years 100 $service "
              "--target Recording=99.9% --target 'Log in=99%' "
              "--vary Failures.ServiceHang.Repair=10m,24h" WIDE
              " | head -1 | grep -o 'of log-in\\|^Recording'; done",
              0, "of log-in\nRecording\n");
}

Test(first_reading, a_slow_operator_prolongs_hangs_that_have_no_repair_time)
{
    expect_is(INIT("--nodes S") "for set in 5m 24h '24h --set Failures.ServiceHang.Repair=30m'; do "
                                "@ campaign d.json --years 100 --json --target 'Log in=99.9%' "
                                "--set OperatorReaction=$set | "
                                "jq -c '[.screen.service.tone, (.warnings | length)]'; done",
              0, "[\"good\",1]\n[\"bad\",0]\n[\"good\",1]\n");
}

Test(first_reading, server_hardware_is_not_taken_for_that_of_recording_servers)
{
    expect_is(
        TWO_RECORDERS
        "n() { @ campaign d.json --years 1 --json $t --set \"$1\" $2 | jq '.warnings | length'; }; "
        "s=Failures.ServerHardware; n $s.Repair=5d; t='--target Recording=99.9%'; "
        "n $s.Repair=5d; n $s.Observed='2 in 30 years'; "
        "n $s.Repair=5d '--set Failures.ComputerHardware.Repair=5d'",
        0, "0\n1\n0\n0\n");
}

Test(first_reading, a_standby_for_an_edition_without_failover_recording_includes_the_upgrade)
{
    expect_has(
        INIT("--template xprotect --nodes S") "@ assess d.json --target Recording=99.99% "
                                              "--set 'XProtect.Product=XProtect Professional+' "
                                              "--years 100" WIDE,
        1, "REC1, and upgrade to XProtect Expert", "2 purchases");
}

Test(first_reading, the_remedy_for_a_split_brain_fits_its_cause)
{
#define WEAK_PAIR "@ weak-points d.json --single-only" WIDE
    expect_has(INIT("--template failover-pair --rooms 2") WEAK_PAIR
               " --set ManagementServerFailover.SecondHeartbeatNetwork=false",
               0, "Only a separate cable and a second route together prevent this.");
    expect_lacks(WEAK_PAIR " --set ManagementServerFailover.SecondHeartbeatNetwork=true", 0,
                 "A second link on a separate route prevents this.", "separate cable");
}

Test(first_reading, weak_points_names_the_data_at_risk_without_a_target_for_it)
{
    expect_has(INIT("--template failover-pair") "@ weak-points d.json --single-only" WIDE, 0,
               "may become active and lose changes. A separate cable prevents this.");
    expect_has(INIT("--template xprotect --nodes S") "@ weak-points d.json --single-only" WIDE, 0,
               "The databases can lose 24 h of changes. Cause: ");
}

Test(first_reading, an_assessment_names_a_split_brain_among_the_remaining_risks)
{
    expect_has(INIT("--template failover-pair") "@ assess d.json --years 20 --target 'Log in=99%' "
                                                "--report r.md >o; grep -A9 '^## Remaining' r.md",
               0, "may become active and lose changes");
}

Test(first_reading, a_met_target_for_data_says_nothing_about_an_outage)
{
    expect_has(INIT("--template xprotect --nodes S") "@ run d.json --fault 'DamageDatabase "
                                                     "Surveillance' --runs 1 "
                                                     "--target 'Configuration=data loss 2d'" WIDE,
               0, "The target is met. No target limits this outage of live and playback video.");
    expect_has(TWO_RECORDERS
               "@ run d.json --fault 'PowerLoss REC1' --runs 1 --target 'Log in=5m'" WIDE,
               0, "The target is met. No target limits this outage of recording.");
}

Test(first_reading, the_document_of_a_sweep_names_the_value_of_each_repair_time)
{
    expect_has(TWO_RECORDERS
               "@ sweep d.json --vary Failures.ServerHardware.Repair=4h,72h --years 20 "
               "--report r.md >o; grep -o 'hardware failure ([^|]*)' r.md",
               0, "72 h)");
}

#define ROOMS_WITH_REPLICAS                                                                        \
    INIT("--template xprotect --sql availability-group --rooms 2 --recording-servers 6 "           \
         "--standby-pool 2")

Test(first_reading, a_review_says_that_the_other_room_lacks_standbys_too)
{
    expect_has(ROOMS_WITH_REPLICAS "@ check d.json --json | grep 'If Room . fails'", 0,
               "recording servers. The risk also exists for Room B");
}

Test(first_reading, a_test_plan_calls_the_role_of_an_availability_group_as_windows_does)
{
    expect_is(ROOMS_WITH_REPLICAS
              "@ assess d.json --years 10 --test-plan p.md >o; grep Get-ClusterGroup p.md >c; "
              "grep -c \"'SQL Server'\" c; grep -o -m1 \"'AG1'\" c",
              0, "0\n'AG1'\n");
}

Test(first_reading, weak_points_says_how_often_to_back_up)
{
    expect_has(INIT("--template failover-pair") "@ weak-points d.json --single-only "
                                                "--target 'Configuration=data loss 1h'" WIDE,
               1, "Back up the databases or their logs every 1 h.");
}

Test(first_reading, an_outage_that_ends_with_the_return_of_a_disk_says_so)
{
    expect_has("@ run " CS_SOURCE_DIR "/scenarios/xprotect/xp-disk-lost.json --runs 1" WIDE, 0,
               "In this scenario, the repair takes 30 min. An operator then starts ");
}

Test(first_reading, a_comparison_says_how_often_an_uncertain_target_is_met)
{
    expect_has(INIT("--template xprotect --nodes S") "@ compare d.json --target 'Log in=99.9%' "
                                                     "--with Failures.ServerHardware.Repair=4h "
                                                     "--years 300" WIDE,
               0, "Probably met (in ");
}

Test(first_reading, a_document_without_xprotect_does_not_cite_its_guide)
{
    expect_lacks(INIT("--template sql --nodes A,B") "@ run d.json --fault 'PowerLoss A' --runs 1 "
                                                    "--report r.md >o; cat r.md",
                 0, "A loses power", "Milestone");
}

Test(first_reading, a_rate_for_only_some_architectures_has_a_warning)
{
    expect_is(
        INIT("--template xprotect") "for more in '' '--set Failures.ServerHardware.Repair=2d'; "
                                    "do @ compare d.json --architectures --years 10 $more "
                                    "--set Failures.HostFailure.Repair=2d" WIDE
                                    " 2>&1 | grep -c 'only some architectures'; done",
        1, "1\n0\n");
}

Test(first_reading, a_limit_that_single_failures_meet_narrowly_is_met)
{
    expect_has(
        INIT("--template xprotect --nodes SRV --hosts 2 --hypervisor-ha") "@ campaign d.json "
                                                                          "--target 'Log in=server "
                                                                          "5m' --years 1000" WIDE
                                                                          " | head -1",
        0, "meets its target for server failure (5 min).\n");
}

Test(first_reading, a_sweep_counts_the_failure_rates_of_one_design)
{
    expect_is(TWO_RECORDERS
              "for c in campaign 'sweep --vary OperatorReaction=5m,9m'; do "
              "@ $c d.json --years 5 --set 'Failures.ServerHardware.Every=9y'" WIDE
              " | grep -o '[0-9]* of [0-9]* failure rates'; done | uniq -c | cut -c7-8",
              0, "2 \n");
}

Test(first_reading, a_server_that_was_replaced_is_not_called_available)
{
    expect_has(
        INIT("--template xprotect --recording-servers 2 --standby-pool 1") "@ run d.json "
                                                                           "--fault 'PowerLoss "
                                                                           "REC2' --runs 1" WIDE,
        0, "FOREC1 takes over from REC2.");
}

Test(first_reading, a_choice_of_architecture_gives_the_downtime_that_a_target_allows)
{
    expect_has(
        INIT("--template xprotect --nodes S --target 'Log in=99.96%'") "@ compare d.json "
                                                                       "--architectures --years 10 "
                                                                       "--report r.md >o; sed "
                                                                       "'s/\\xc2\\xa0/ /g' r.md",
        0, "(99.96 %: 3 h 30 min)");
}

Test(first_reading, a_procedure_is_planned_with_more_than_one_run)
{
    expect_is("@ run " CS_SOURCE_DIR
              "/scenarios/xprotect-configuration/xp-configuration-paused.json "
              "--report r.md --json | jq -r '(.recommendations[0].effect | "
              "capture(\"for (?<own>[^.]*).*within (?<most>.*)\")) as $e | "
              "select($e.own != $e.most) | \"Plan for \" + $e.most' >most; "
              "sed 's/\xc2\xa0/ /g' r.md | grep -cFf most",
              0, "1\n");
}

Test(first_reading, a_what_if_lasts_until_its_limit_is_decided)
{
    expect_has(TWO_SITES "@ run d.json --fault 'PowerLoss Site A' --runs 1", 1,
               "misses its target of 1 h");
}

Test(first_reading, weak_points_shows_lost_recording_without_a_target_for_it)
{
    expect_is(
        "@ init design d.json --template failover-pair --recording-servers 4 --target 'Log in=5m' "
        ">o; @ weak-points d.json --single-only" WIDE
        " | grep -c -e 'Recording on 1 of 4 servers.*until repair' -e 'targets: clustersim assess'",
        0, "2\n");
}

Test(first_reading, another_architecture_counts_the_changes_that_it_needs)
{
    expect_status(SERVER "@ assess d.json --years 100 --details" WIDE " >o", 1);
    expect_has("tr -s ' ' <o", 0, "Failover pair, 2 changes Express 3 purchases and work 2 of 2\n");
}

Test(first_reading, each_of_several_designs_has_a_verdict_on_all_its_targets)
{
    expect_is(SERVER "@ compare d.json --with Monitoring.Action=Restart --with "
                     "Failures.SitePower.Every=5y --years 100" WIDE
                     " | grep -c '^  [ABC]: .*Missed: .*Recording'",
              0, "3\n");
}

Test(first_reading, a_campaign_recommends_no_purchase_against_overlaps_alone)
{
    expect_is(ROOMS "@ campaign d.json --years 2000 --report r.md" WIDE " >s; "
                    "grep -c '1 of 2 targets missed\\.' s; "
                    "grep -c 'failover recording server' r.md",
              1, "1\n0\n");
}

Test(first_reading, changes_get_no_credit_for_what_was_met_before)
{
    expect_has(INIT("--template failover-pair --target 'Log in=5m'") "@ assess d.json --years 50 "
                                                                     "--forbid switch" WIDE
                                                                     " | head -1",
               0, "The target is out of reach, but it comes closer");
}

Test(first_reading, advice_of_a_campaign_meets_the_limit_that_assess_says_it_meets)
{
    expect_has(
        INIT("--template xprotect --nodes S --recording-servers 2 --target 'Recording=server "
             "10m'") "@ campaign d.json --years 5000 --report r.md >o; grep -A1 'failover "
                     "recording server' r.md",
        0, "All targets are then met, unless several parts fail together.");
}

Test(first_reading, counts_of_other_targets_are_marked)
{
    expect_is(SERVER "@ compare d.json --with Monitoring.Action=Restart --with 'Targets={\"Log "
                     "in\":\"1h\"}' --years 20" WIDE " | grep 'other targets than A' | cut -c3-4",
              0, "C:\n");
}

Test(first_reading, an_assessment_qualifies_an_uncertain_result_below_its_headline)
{
    expect_has(
        SERVER "@ assess d.json --years 100" WIDE " | sed -n 2p", 0,
        "With the changes and other plausible failure rates, log-in meets its target (99.96 %) "
        "in ");
}

Test(first_reading, an_assessment_without_targets_says_that_it_tried_one_architecture)
{
    expect_has(INIT("--template xprotect") "@ assess d.json --years 20" WIDE, 0,
               "Other architectures may do more for the money");
}

Test(first_reading, no_server_is_named_for_the_users_of_a_split_brain)
{
    expect_is(
        INIT(
            "--template failover-pair --nodes P1,P2 --rooms 2 --control-room A,B") "@ run d.json "
                                                                                   "--fault "
                                                                                   "'CutLink Room "
                                                                                   "A Room B' "
                                                                                   "--fault "
                                                                                   "'MendLink Room "
                                                                                   "A Room B after "
                                                                                   "40m' --runs 1 "
                                                                                   "--report "
                                                                                   "r.timeline.svg "
                                                                                   ">o; grep -c "
                                                                                   "'>P2<' "
                                                                                   "r.timeline.svg",
        0, "1\n");
}

Test(first_reading, advice_has_the_same_cost_on_every_screen)
{
    expect_is(SERVER
              "for costs in '{}' '{\"standby\":\"EUR 700\"}'; do "
              "{ @ check d.json --set \"Costs=$costs\"" WIDE "; "
              "@ weak-points d.json --single-only --set \"Costs=$costs\"" WIDE "; "
              "@ run d.json --fault 'PowerLoss REC1' --set \"Costs=$costs\"" WIDE
              "; } | grep 'Add a shared failover' | grep -oE '(1 purchase|EUR 700)(\\)|$)'; done",
              0, "1 purchase)\n1 purchase\n1 purchase)\nEUR 700)\nEUR 700\nEUR 700)\n");
}

Test(first_reading, a_faulty_update_of_replicas_is_not_taken_for_a_stopped_instance)
{
    expect_is(
        INIT("--template sql --sql availability-group") "@ weak-points d.json --single-only" WIDE
                                                        " | grep -o -e 'failover limit' -e "
                                                        "'does not restart it' -e "
                                                        "'Alert when SQL' -e 'Test that AG1 "
                                                        "starts' | tr '\\n' ';' | sed 's/^/:/'",
        0, ":Test that AG1 starts;");
}

Test(first_reading, a_narrow_miss_is_not_rounded_to_its_target)
{
    expect_is(INIT("--template sql --windows 2019 --sql availability-group --nodes ERP1,ERP2 "
                   "--target 'SQL "
                   "Server=99.99%'") "{ @ campaign d.json --years 1000" WIDE
                                     "; @ assess d.json --years 1000" WIDE "; } | "
                                     "grep -o -e 'Availability: [0-9.]*' -e '([0-9a-z ]* a year)'",
              0, "Availability: 99.989\n(52 min 34 s a year)\n");
}

Test(first_reading, an_assessment_that_meets_its_targets_names_what_remains)
{
    expect_is(
        SERVER
        "@ assess d.json --years 100 --report r.md >o; grep -c 'met under the assumptions' r.md; "
        "grep -A2 '^#* Remaining risks' r.md | grep -o 'a year for [a-z-]*' | sort",
        0, "1\na year for log-in\na year for recording\n");
}

Test(first_reading, no_option_or_step_looks_useless_without_its_subject)
{
    expect_is(
        INIT("--template failover-pair --recording-servers 3 --target 'Log in=10m' --target "
             "'Configuration=data loss 1h'") "@ assess d.json --years 20 --forbid architecture "
                                             "--report r.md >o; "
                                             "grep -c 'No notable effect[.]' r.md; grep -o "
                                             "'lose too much data[^.]*' r.md",
        0, "0\nlose too much data of Configuration: 1 instead of 2\n");
}

Test(first_reading, architectures_have_one_figure_for_a_server_failure)
{
    expect_is(
        INIT("--nodes S") "for target in 99% 'server 5m'; do @ compare d.json --architectures "
                          "--years 20 "
                          "--target \"Log in=$target\" --report r.md >o; grep -c '90th "
                          "percentile' r.md; done; true",
        0, "1\n0\n");
}

Test(first_reading, a_limit_is_met_in_the_control_room_that_survives)
{
    expect_is(
        INIT("--template xprotect --rooms 2 --control-room A,B --target 'Log in=room 10m' "
             "--target 'Log in=server 10m'") "@ weak-points d.json --single-only" WIDE
                                             " | grep 'Met.* surviving control room' | awk '{ "
                                             "printf \"<%s>\", $1 }' | sed 's/.*/(&)/'",
        0, "(<Room>)");
}

Test(first_reading, an_option_without_a_gain_is_only_in_the_details_and_has_its_reason)
{
    expect_is(
        INIT("--nodes S --target 'Log in=99.95%'") "@ assess d.json --years 100 --report r.md "
                                                   "--details" WIDE " >s; "
                                                   "grep -l 'as a virtual machine.*No notable "
                                                   "effect.*can cancel the gain' s r.md; grep "
                                                   "-c 'as a virtual machine' r.md",
        1, "s\n0\n");
}

Test(first_reading, the_choice_for_a_plan_says_that_nothing_is_owned)
{
    expect_is(
        INIT("--nodes S --target 'Log in=server 10m'") "for owned in false true; do @ compare "
                                                       "d.json --architectures --years 20 "
                                                       "--set Assessment.Owned=$owned" WIDE
                                                       " | grep -c '^Choose .*, if nothing is "
                                                       "bought yet'; done; true",
        0, "1\n0\n");
}

#define CONTROL_ROOMS INIT("--template xprotect --rooms 2 --control-room A,B --nodes A1,B1")
#define SPLIT_PAIR                                                                                 \
    INIT("--template failover-pair --rooms 2 --control-room A,B --target 'Log in=5m'")             \
    "jq -n '{domain: \"Room A\", toDomain: \"Room B\"} as $link | {design: \"d.json\", "           \
    "until: \"2h\", actions: [{at: \"10m\", do: \"CutLink\"} + $link, "                            \
    "{at: \"50m\", do: \"MendLink\"} + $link]}' >s.json; "

Test(first_reading, a_met_target_does_not_cover_lost_data)
{
    expect_has(SPLIT_PAIR "@ run s.json" WIDE, 0, "The target is met. Data loss has no target.");
}

Test(first_reading, advice_says_what_becomes_of_lost_data)
{
    expect_is(SPLIT_PAIR "@ run s.json --report r.md" WIDE
                         " >s; grep -l 'databases \\(then \\)\\?lose no data' s r.md",
              0, "s\nr.md\n");
}

Test(first_reading, a_service_counts_once_however_many_workstations_have_it)
{
    expect_has(CONTROL_ROOMS "@ run d.json --fault 'PowerLoss A1' --report r.md >o; cat r.md", 0,
               "log-in at both workstations and 5 other services");
}

Test(first_reading, video_needs_a_session_at_each_workstation)
{
    expect_has(CONTROL_ROOMS "@ run d.json --fault 'PowerLoss A1'" WIDE, 0,
               "Live and playback (users already logged in)");
}

Test(first_reading, a_run_without_advice_says_so)
{
    expect_has(CONTROL_ROOMS "@ run d.json --fault 'PowerLoss A1'" WIDE, 0,
               "We found no change that shortens this outage");
}

Test(first_reading, the_diagram_of_a_pair_has_its_direct_cable)
{
    expect_is(
        INIT(
            "--template failover-pair --target 'Configuration=data loss 1h'") "@ assess d.json "
                                                                              "--years 20 --report "
                                                                              "r.html >o; grep -o "
                                                                              "'direct heartbeat "
                                                                              "cable' r.html",
        0, "direct heartbeat cable\n");
}

Test(first_reading, a_failure_of_sql_server_is_one_cause_in_all_architectures)
{
    expect_is(
        INIT("--template xprotect --sql availability-group") "mv d.json g.json; @ init design "
                                                             "d.json --template xprotect >o; "
                                                             "@ compare d.json g.json --years "
                                                             "200 --report r.md >o; "
                                                             "grep -c '^. Faulty update.* none' "
                                                             "r.md; grep -c '^. "
                                                             "Storage.* none' r.md",
        0, "0\n1\n");
}

Test(first_reading, an_impossible_procedure_has_its_own_outage_and_recommends_the_real_one)
{
    expect_has(
        "@ run " CS_SOURCE_DIR "/scenarios/xprotect-configuration/xp-configuration-paused.json "
        "--report r.md" WIDE "; cat r.md",
        0, "**Nobody can log in for 1 min 5",
        "The change completes, and nobody can log in for 4 min", "Windows has no such command");
    expect_lacks("@ run " CS_SOURCE_DIR
                 "/scenarios/xprotect-configuration/xp-configuration-unpaused.json" WIDE,
                 0, "\nA configuration change is lost ", "With the right procedure");
}

Test(first_reading, an_incident_begins_with_the_downtime_of_users)
{
    expect_is("@ import " CS_SOURCE_DIR "/docs/example-export --incident 3 --replay --zone +01:00 "
              "--report r.md >o; grep -o 'Simulated downtime\\|Roles affected$' r.md | tail -2",
              0, "Simulated downtime\nRoles affected\n");
}

Test(first_reading, advice_that_meets_a_target_has_its_chance)
{
    expect_has(INIT("--template sql --target 'SQL Server=99.97%'") "@ campaign d.json --years 200 "
                                                                   "--report r.md >o; grep 'second "
                                                                   "storage controller' -A2 r.md",
               0, "then met. With other plausible failure rates, that holds in");
}

Test(first_reading, lost_recording_is_a_weak_point_without_a_target)
{
    expect_has(INIT("--template xprotect --rooms 2 --recording-servers 6 --standby-pool 2 "
                    "--control-room A,B --target 'Log in=room 10m'") "@ weak-points d.json "
                                                                     "--single-only" WIDE,
               0, "Recording on 2 of 6 servers");
}

#define UNPROTECTED                                                                                \
    INIT("--template failover-pair --recording-servers 3 --target 'Log in=10m' "                   \
         "--target 'Configuration=data loss 1h'")

Test(first_reading, an_assessment_names_recording_without_a_target)
{
    expect_has(UNPROTECTED "@ assess d.json --years 20 --forbid architecture --report r.md >o; "
                           "grep 'Recording has no target' r.md",
               0, "at risk: Computer hardware");
}

#define SMALL INIT("--template xprotect --nodes S --cameras 290 --target 'Log in=99.9%'")

Test(first_reading, a_choice_names_its_edition_and_its_rates)
{
    expect_is(SMALL "@ compare d.json --architectures --years 20" WIDE
                    " | grep -o '  Express  \\|room to grow\\|rates are assumed' | uniq",
              0, "room to grow\n  Express  \nrates are assumed\n");
}

Test(first_reading, the_better_design_can_still_miss_its_targets)
{
    expect_has(SERVER "@ compare d.json --with 'Failures.ServiceHang.Every=exponential(99y)' "
                      "--years 200" WIDE "; true",
               0, "It still misses both targets.");
}

Test(first_reading, a_lost_workstation_shares_no_row_with_one_that_works)
{
    expect_has(
        "@ init design d.json --template xprotect --sites 2 --witness-in B --control-room A,B "
        ">o; @ run d.json --fault 'FailDomain Site B' --runs 1" WIDE
        " | grep '^  Live and playback at OPS1'",
        0, "stops after 3 h");
}

#define UNMIRRORED INIT("--template xprotect --rooms 2 --no-mirror")

Test(first_reading, backups_in_the_room_of_the_databases_are_named_without_a_target)
{
    expect_is(UNMIRRORED
              "for room in A B; do for command in 'weak-points --single-only' "
              "'assess --years 10 --forbid mirror'; do "
              "@ $command d.json --set \"Computers[BACKUP1].FaultDomain=Room $room\"" WIDE
              " | grep -c 'together with their backups.*Room A). Keep backups in another place'; "
              "done; done | xargs",
              0, "1 1 0 0\n");
}

#define RECOVERY_SITE INIT("--template sql --sql availability-group --recovery-site --nodes A,B,C")

Test(first_reading, a_target_of_no_data_loss_still_gets_frequent_backups)
{
    expect_has(RECOVERY_SITE "@ assess d.json --years 10 --target 'SQL Server=data loss 0s'" WIDE,
               1, "Back up the databases or their logs every 1 min");
}

Test(first_reading, a_run_recommends_the_forced_failover_although_it_loses_data)
{
    expect_is(RECOVERY_SITE
              "@ run d.json --fault 'FailDomain Site A' --target 'SQL Server=site 1h, "
              "data loss 0s'" WIDE " | grep -o -e 'Recover with forced quorum' -e 'The "
              "target for data loss is then missed' -e 'meets all'",
              0, "Recover with forced quorum\nThe target for data loss is then missed\n");
}

#define MOBILE INIT("--template xprotect --rooms 2 --recording-servers 4 --mobile-server")

Test(first_reading, a_minor_service_with_a_far_longer_outage_has_its_own_row)
{
    expect_is(MOBILE "echo '{\"design\":\"d.json\",\"until\":\"2h\",\"actions\":["
                     "{\"at\":\"10m\",\"do\":\"FailDomain\",\"domain\":\"Room A\"},"
                     "{\"at\":\"55m\",\"do\":\"RepairDomain\",\"domain\":\"Room A\"}]}' >s.json; "
                     "@ run s.json --runs 1" WIDE
                     " | grep -oE '^  Mobile and web  +4. min|^Also.*Mobile' | tr -d '0-9' | xargs",
              0, "Mobile and web min\n");
}

#define POWER_CUTS                                                                                 \
    "@ assess d.json --years 50 --target 'SQL Server=99.9%' --set "                                \
    "'Failures.SitePower={Every: \"exponential(2y)\", Repair: 2d}'" WIDE

Test(first_reading, an_assessment_names_the_remedy_for_a_failure_that_keeps_the_target_missed)
{
    expect_is(INIT("--template sql") POWER_CUTS " --report r.md >s; grep -l 'out of reach with the "
                                                "changes that were tried' s r.md; grep -l 'with a "
                                                "UPS' s r.md; grep -c -e '--try \"Rarer' s r.md",
              0, "s\nr.md\ns\nr.md\ns:1\nr.md:0\n");
    expect_lacks(POWER_CUTS " --try \"$(grep -o 'Rarer: [^\"]*' s)\"", 1, "More: ", "UPS");
}

Test(first_reading, a_review_cites_milestone_only_for_xprotect)
{
    expect_is("for kind in sql xprotect; do @ init design $kind.json --template $kind >o; "
              "@ check $kind.json --report $kind.md >o; done; "
              "grep -l Milestone.guide sql.md xprotect.md | xargs echo cited:",
              0, "cited: xprotect.md\n");
}

Test(first_reading, nearly_whole_years_have_no_decimal)
{
    expect_is("@ init design d.json --template sql --witness file-share >o; "
              "@ campaign d.json --years 10 --report r.md >o; "
              "grep -o '^| Witness failure | [^|]*|' r.md",
              0, "| Witness failure | 3 years |\n");
}
