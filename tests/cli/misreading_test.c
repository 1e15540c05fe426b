/* Statements of documents that a customer could take for something else than was simulated. */
#include <criterion/criterion.h>
#include <stdlib.h>

#include "tests/cli/support.h"

#define INIT "@ init design d.json --force --template xprotect "
#define TWO_CONTROL_ROOMS                                                                          \
    INIT "--rooms 2 --recording-servers 4 --standby-pool 1 --control-room A,B "                    \
         "--target 'Log in=5m;Recording=2m' >o; "
#define RUN "@ run d.json --runs 1 --quiet --report r.md "
/* Prints each of the texts that r.md has, with plain blanks. */
#define FIND ">o; sed 's/\\xc2\\xa0/ /g' r.md | grep -o "

Test(misreading, late_video_is_no_short_outage)
{
    expect_is(INIT ">o; " RUN "--fault 'FailDisk Data' --until 5h " FIND
                   "-e '[*]stops after 3 h' -e 'assumed to keep its data'",
              0, "*stops after 3 h\nassumed to keep its data\n");
}

Test(misreading, a_recorder_without_standby_is_named_only_if_others_have_one)
{
#define LOSS ">o; " RUN "--fault 'PowerLoss REC2' " FIND "-m 1 'has no failover recording[^.]*'"
    expect_is(INIT "--recording-servers 2 " LOSS, 0, "has no failover recording server\n");
    expect_is(INIT "--recording-servers 2 --hot-standbys 1 " LOSS, 0,
              "has no failover recording server for Recording Server REC2\n");
}

Test(misreading, the_other_control_room_goes_on)
{
    expect_is(
        TWO_CONTROL_ROOMS RUN
        "--fault 'FailDomain Room B' " FIND
        "-e 'Operators at OPS1 can still log in' -e '^| [A-Za-z ]* at OPS2' "
        "-e 'the other 2 servers |' -e 'Smart Client OPS' -e 'until the end: Live and playback "
        "at OPS2'",
        0,
        "Operators at OPS1 can still log in\n| Log in at OPS2\nthe other 2 servers "
        "|\nuntil the end: Live and playback at OPS2\n");
}

Test(misreading, an_outage_that_an_operator_can_end_does_not_wait_for_power)
{
    expect_is("@ init design d.json --recovery-site >o; "
              "@ run d.json --report r.md --fault 'FailDomain Site A' " FIND
              "-e 'the power is back' -e 'Recover with forced quorum' -e 'run. Still unavailable'",
              0, "Recover with forced quorum\n");
    expect_is(INIT "--rooms 2 --no-mirror --witness disk >o; " RUN
                   "--fault 'FailDomain Room A' " FIND "'log in until then'",
              0, "log in until then\n");
}

#define AT_ONE_PRICE                                                                               \
    "--forbid shared-storage --price architecture:failover-pair=9 --price "                        \
    "architecture:availability-group=9 "

Test(misreading, a_choice_names_its_target_and_what_breaks_a_tie)
{
    expect_is(
        INIT
        "--sites 2 --sql availability-group --control-room A,B --cameras 700 --target 'Log in=site "
        "30m' >o; "
        "@ compare d.json --architectures --years 100 " AT_ONE_PRICE "--report r.md " FIND
        "-e 'wins a tie' -e 'Target: Log in (30 min' -e 'Times are for log-in at'",
        0, "wins a tie\nTarget: Log in (30 min\nTimes are for log-in at\n");
    expect_is("@ assess d.json --years 100 " AT_ONE_PRICE "--report r.md " FIND
              "-e 'does better' -e 'because Milestone documents it' -e 'Failover pair | Standard'",
              0, "Failover pair | Standard\nbecause Milestone documents it\n");
}

Test(misreading, a_limit_that_only_overlaps_exceed_is_not_counted_as_missed)
{
    expect_is("@ init design d.json --template sql --hosts 2 --target '99.98%, server 3m' >o; "
              "@ campaign d.json --years 10000 --width 900 | grep -o '1 of 2 targets.*'",
              0, "1 of 2 targets missed.\n");
}

Test(misreading, steps_count_the_targets_that_they_meet)
{
    expect_is(INIT
              "--target 'Recording=server 5m' >o; @ assess d.json --years 100 --report r.md " FIND
              "-e '| [01] of 1 |' -e 'then meets' -e 'Before: until repair' | LC_ALL=C sort -u",
              0, "Before: until repair\n| 0 of 1 |\n| 1 of 1 |\n");
}

Test(misreading, one_of_two_control_rooms_is_not_the_worst_weak_point)
{
    expect_is(TWO_CONTROL_ROOMS
              "@ weak-points d.json --single-only --jobs 1 --report r.md " FIND
              "-e 'worst case, while the roles run in Room B' -e 'Pairs of failures' "
              "-e '^| [123] | Room failure' | sort -u",
              0, "worst case, while the roles run in Room B\n");
}

Test(misreading, operators_beyond_a_cut_link_are_the_reason)
{
    expect_is(INIT "--rooms 2 --witness-in A --control-room B >o; " RUN
                   "--fault 'CutLink Room A Room B' " FIND "'OPS1 are beyond the cut link from N1'",
              0, "OPS1 are beyond the cut link from N1\n");
}

Test(misreading, a_single_server_has_no_cluster)
{
    expect_is(INIT "--nodes SRV >o; " RUN "--fault 'Crash SRV' " FIND
                   "-E 'SRV is a single server|Unused|Spare|[Qq]uorum|(real|simulated) cluster'",
              0, "SRV is a single server\n");
}

Test(misreading, a_comparison_names_missed_targets_new_parts_and_all_takeovers)
{
    expect_is(
        "for n in 2 8; do " INIT "--rooms 2 --recording-servers 8 --standby-pool $n >o; "
        "@ run d.json --runs 1 --fault 'FailDomain Room B' --target Recording=2m "
        "--trace p$n.jsonl >o; done; @ report p2.jsonl p8.jsonl --report r.md " FIND
        "-e 'A (p2): Recording on . of 8 servers misses' -e expectations -e ': failed' "
        "-e 'Main reason' -e 'B (p8) also has FOREC3' -e '. takeovers in all' | sort -u",
        0,
        "4 takeovers in all\nA (p2): Recording on 3 of 8 servers misses\nB (p8) also has FOREC3\n");
}

Test(misreading, no_text_refers_to_a_section_that_is_left_out)
{
    expect_is(INIT ">o; for w in Terms 'Assumptions that matter'; do " RUN
                   "--fault 'PowerLoss N1' --without \"$w\" " FIND
                   "-c 'Assumptions that matter'; done",
              1, "1\n0\n");
}

Test(misreading, measured_and_mixed_durations_are_in_words)
{
    expect_is(INIT ">o; @ campaign d.json --years 2 --report r.md "
                   "--set 'Failures.ServiceHang.Repair=empirical(2m, 1m, 3m)' "
                   "--set 'Failures.BadUpdate.Repair=mixture(0.9 uniform(1m, 2m), 0.1 1h)' " FIND
                   "-e '1 to 3 min (3 measurements)' "
                   "-e '1 to 2 min in 90 % of the cases; 1 h in 10 % of the cases' | sort -u",
              0,
              "1 to 2 min in 90 % of the cases; 1 h in 10 % of the cases\n"
              "1 to 3 min (3 measurements)\n");
}

#define TWO_SITES INIT "--sites 2 --control-room A --recording-servers 12 --standby-pool 2 >o; "

Test(misreading, a_takeover_after_the_repair_is_no_replacement)
{
    expect_is(TWO_SITES "for r in 0 1 2 3; do " RUN "--replication $r --fault 'FailDomain Site A' "
                        "--fault 'RepairDomain Site A after 2h' " FIND
                        "'replace . of 6'; done | sort -u",
              0, "replace 1 of 6\n");
}

Test(misreading, a_takeover_that_waits_for_dns_says_so)
{
    expect_is(TWO_SITES RUN "--fault 'FailDomain Site A' " FIND "'stays in the DNS cache'", 0,
              "stays in the DNS cache\n");
}

Test(misreading, the_loss_of_the_control_room_still_gets_advice_for_recording)
{
    expect_is(TWO_SITES "@ weak-points d.json --single-only --jobs 1 --report r.md " FIND
                        "'^| 1[, ][^|]* | Add a pool' | wc -l",
              0, "1\n");
}

Test(misreading, a_witness_is_to_be_moved_only_with_a_second_link)
{
    expect_is(INIT "--rooms 2 --witness-in A >o; @ assess d.json --years 20 --jobs 1 "
                   "--target 'Log in=99%' --report r.md " FIND "'only together with a second link'",
              0, "only together with a second link\n");
}

Test(misreading, the_review_names_the_room_that_has_the_whole_pool)
{
    expect_is(
        INIT "--rooms 2 --recording-servers 6 --standby-pool 1 >o; "
             "@ check d.json --report r.md " FIND "'If Room . fails.* of its 3' | sort -u",
        0,
        "If Room B fails, the failover recording servers outside it can replace none of its 3\n");
}

Test(misreading, an_outage_without_an_end_has_no_price_per_minute)
{
    expect_is(INIT
              "--recording-servers 2 >o; @ run d.json --runs 2 --set 'Costs.standby=EUR 7,000' "
              "--fault 'PowerLoss REC2' --report r.md " FIND "'It costs EUR 7,000.' | sort -u",
              0, "It costs EUR 7,000.\n");
}

Test(misreading, failed_video_storage_is_no_stopped_service)
{
#define STORAGE_FAILS                                                                              \
    "@ run d.json --runs 2 --report r.md --fault 'FailVideoStorage Recording Server REC1' "
#define WORDS FIND "-e 'Video from' -e 'Let recording servers stop' -e 'redundant video' | sort -u"
    expect_is(INIT "--recording-servers 2 --standby-pool 1 >o; " STORAGE_FAILS WORDS, 0,
              "Let recording servers stop\n");
    expect_is(INIT "--recording-servers 2 >o; " STORAGE_FAILS WORDS, 0, "redundant video\n");
    expect_is(STORAGE_FAILS "--set XProtect.ShutdownOnStorageFailure=true " WORDS, 0,
              "Video from\n");
}

#define DARK "--rooms 2 --recording-servers 4 --target 'Live and playback=room 15m' "

Test(misreading, a_limit_for_video_holds_for_every_camera)
{
    expect_is("for more in '' '--standby-pool 4'; do " INIT DARK "$more --force >o; "
              "@ weak-points d.json --single-only --jobs 1 --json | jq -r .summary.verdict; done",
              0, "missed\nmet\n");
}

Test(misreading, a_new_design_with_a_limit_for_video_gets_standbys_for_all_cameras)
{
    expect_is(INIT DARK ">o; jq -c '.Targets | keys' d.json", 0, "[\"Live and playback\"]\n");
    expect_status("@ assess d.json --years 20 --forbid architecture --save e.json", 1);
    expect_status("@ weak-points e.json --single-only --require-targets", 0);
}

#define LONG_DELAY "'Groups[App].Resources[App Service].RestartDelay=600000'"

/* The operator comes within the delay about half of the time. */
Test(misreading, an_operator_shortens_an_outage_that_would_pass)
{
    expect_is("@ init design d.json --target App=10m >o; "
              "@ weak-points d.json --single-only --json --set " LONG_DELAY
              " | jq -c '.failures[] | "
              "select(.name == \"KillService App Service\") | .outages[0] | "
              "[.missed, (.downtimePerYear_us / 6e7 | floor)]'",
              0, "[true,8]\n");
}

Test(misreading, a_comparison_names_settings_without_paths_and_has_one_list_of_omissions)
{
    expect_is(
        "@ init design d.json >o; jq '.Groups[0].Resources[2].RestartDelay = 9000' d.json >e.json; "
        "@ compare d.json e.json --years 20 --report r.md " FIND
        "-e 'RestartDelay (App Service)' -e 'Planned cluster update'",
        0, "RestartDelay (App Service)\nPlanned cluster update\n");
}

Test(misreading, without_a_camera_network_recording_needs_that_of_its_server)
{
    expect_is(INIT "--target 'Recording=network 5m' >o; "
                   "for set in OperatorReaction=5m XProtect.CameraNetwork=Public; do "
                   "for command in 'weak-points --single-only' 'campaign --years 100'; do "
                   "@ $command d.json --set $set --require-targets >o 2>&1; echo $?; done; done",
              0, "1\n1\n1\n1\n");
}

Test(misreading, an_assessment_of_recording_counts_the_network_of_the_servers)
{
    expect_has(INIT "--recording-servers 2 --standby-pool 2 >o; @ assess d.json --years 100 "
                    "--target Recording=99.995% --json | jq -c .after.changes",
               0, "switch:Public");
}

#define LONG_REPAIR "--fault FailStorage --fault 'RepairStorage after 3h' "

Test(misreading, what_other_runs_interrupt_is_not_called_unaffected)
{
    expect_is(INIT ">o; @ run d.json --runs 10 --width 900 " LONG_REPAIR
                   "| grep -o -e 'Not affected.*' -e 'other runs: Live and playback'",
              0, "other runs: Live and playback\nNot affected: Recording\n");
}

Test(misreading, services_with_the_same_causes_share_a_table)
{
    expect_is(INIT
              "--target 'Log in=99%' --target Configuration=99% >o; @ assess d.json --years 20 "
              "--jobs 1 --forbid architecture --report r.md " FIND
              "'# Log in, Configuration\\|Causes as designed'",
              0, "# Log in, Configuration\nCauses as designed\n");
}

Test(misreading, futile_retries_count_as_waiting_for_the_repair)
{
    expect_is(INIT ">o; " RUN LONG_REPAIR FIND "'that makes up 3 h of this' | uniq | wc -l", 0,
              "1\n");
}

Test(misreading, a_met_limit_for_data_keeps_its_type_of_failure)
{
    expect_is(INIT
              "--recovery-site --target 'Configuration=data loss 5m after a site failure' "
              "--target 'Log in=site 15m' >o; @ weak-points d.json --single-only --width 900 | "
              "grep -o -e '5 s of data after a site failure' -e 'tried helps with no. 1'",
              0, "5 s of data after a site failure\ntried helps with no. 1\n");
}

Test(misreading, failures_that_lose_no_data_meet_a_limit_for_their_type)
{
    expect_is(INIT "--sql availability-group "
                   "--target 'Configuration=data loss 0s after a server failure' >o; "
                   "@ campaign d.json --years 100 --require-targets >o; echo $?",
              0, "0\n");
}

Test(misreading, a_rare_overlap_neither_leads_a_campaign_nor_levels_a_comparison)
{
    expect_is(INIT "--sql availability-group --target 'Log in=99%;Log in=server 5m' >o; "
                   "@ init design e.json --nodes N1 --target 'Log in=99%;Log in=server 5m' >o; "
                   "{ @ campaign d.json --years 3000 --width 900; "
                   "@ compare e.json d.json --years 3000 --width 900; } | "
                   "grep -o -e '^Log-in meets' -e 'otherwise exceeded' -e 'Choose design B'",
              0, "Log-in meets\notherwise exceeded\notherwise exceeded\nChoose design B\n");
}

Test(misreading, a_guessed_place_is_neither_a_fact_nor_a_flaw)
{
    expect_is("printf 'Recorder,Room\\nR1,Hall\\nR2,Shed\\n' >t.csv; "
              "@ init design d.json --template failover-pair --recorders t.csv >o 2>&1; "
              "{ @ check d.json --width 900; @ weak-points d.json --single-only --json | jq -r "
              "'.summary.changes[] | \"flaw \\(.flaw)\"'; } | "
              "grep -o -e 'nodes are assumed to be in Hall' -e '^flaw .*' | uniq",
              0, "nodes are assumed to be in Hall\nflaw false\n");
}

Test(misreading, a_recovery_site_does_not_burden_its_own_architecture)
{
    expect_is(INIT
              "--recovery-site --target 'Log in=site 15m' >o; "
              "@ compare d.json --architectures --years 50 --json | jq -r '.architectures.ways[]"
              " | select(.id == \"availability-group\") | .targets[0].result'",
              0, "met\n");
}

Test(misreading, a_further_limit_keeps_a_short_target)
{
    expect_is(
        "@ init design d.json >o; for short in 99.9% 5m; do "
        "jq --arg it $short '.Targets = {App: $it}' d.json >e.json; "
        "@ assess e.json --years 20 --target App=10m --json | jq -c '[.givenTargets[].kind]'; done",
        0, "[\"availability\",\"outage\"]\n[\"outage\"]\n");
}

Test(misreading, a_limit_for_one_recorder_also_replaces_a_general_one_for_a_type_of_failure)
{
    expect_is("@ init design d.json --template xprotect --recording-servers 2 --standby-pool 1 "
              "--target 'Recording=2m after a server failure' --target 'Recording on REC1=10s' >o; "
              "jq '.Targets |= (to_entries | reverse | from_entries)' d.json >e.json; "
              "for d in d e; do for r in REC1 REC2; do @ run $d.json --fault \"PowerLoss $r\" >o; "
              "echo $?; done; done",
              0, "1\n0\n1\n0\n");
}

Test(misreading, a_target_for_one_recorder_does_not_vanish)
{
    expect_is(INIT "--target 'Recording on REC1=room 1m' --target 'Recording=room 15m' " DARK ">o; "
                   "jq '.Targets |= (to_entries | reverse | from_entries)' d.json >e.json; "
                   "for d in d e; do @ run $d.json --fault 'PowerLoss REC1' --runs 1 --quiet "
                   "--trace - | jq -c "
                   "'select(.kind == \"expect\" and (.subject | test(\"REC\"))) | .value' | sort "
                   "-un | head -1; done",
              0, "60000000\n60000000\n");
}

Test(misreading, nodes_that_leave_together_share_a_step)
{
    expect_is(INIT "--recovery-site >o; " RUN "--fault 'FailDomain Site A' " FIND
                   "-e 'no longer a cluster member' -e 'The same happens to N2 and N3'",
              0, "no longer a cluster member\nThe same happens to N2 and N3\n");
}

Test(misreading, a_table_of_architectures_has_the_chance_of_a_met_target)
{
    expect_is(INIT "--target 'Log in=99.95%' >o; @ compare d.json --architectures --years 100 "
                   "--report r.md >o; "
                   "grep -c '(met)' r.md; grep -c '^| Log in (.*(met in . of 10 cases)' r.md",
              0, "0\n1\n");
}

Test(misreading, a_target_can_name_a_recorder_of_the_table)
{
    expect_is("printf 'Recorder\\nVault\\nYard\\n' >t.csv; for name in Valut Vault; do " INIT
              "--recorders t.csv --target \"Recording on $name=1m\" >o 2>&1; echo $?; "
              "[ ! -e d.json ] || jq -c .Targets d.json; done",
              0, "2\n0\n{\"Recording on Vault\":{\"LongestOutage\":\"1m\"}}\n");
}

Test(misreading, an_untested_target_does_not_name_a_bar)
{
    expect_is(INIT "--rooms 2 --recording-servers 2 --target 'Recording=server 5m' >o; "
                   "@ run d.json --runs 1 --fault 'FailDomain Room A' --report r.html >o; "
                   "for name in 'both servers' REC1; do grep -q \"<text[^>]*>Recording on $name\" "
                   "r.html; echo $?; done",
              0, "1\n0\n");
}

Test(misreading, a_report_does_not_lengthen_the_first_screen_of_a_campaign)
{
    expect_is(INIT
              ">o; @ campaign d.json --years 300 --report r.md >o; grep -l Recommendations o r.md",
              0, "r.md\n");
}

Test(misreading, an_assessment_has_no_core_group_and_names_forcing_once)
{
    expect_is("@ init design d.json --recovery-site --target 'site 1h' >o; @ assess d.json --years "
              "200 --report r.md " FIND "-e 'Role Cluster Group' -e 'and decides in'",
              0, "and decides in\n");
}
