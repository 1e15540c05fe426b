/* How much the default outputs say: pages of documents, words of first screens. */
#include <criterion/criterion.h>
#include <stdlib.h>

#include "tests/cli/test/suite_support.h"

#define DESIGN(recorders)                                                                          \
    "@ init design d.json --force --template xprotect --recording-servers " recorders              \
    " --target 'Log in=99.97%' --target 'Log in=server 5m' --target Recording=99.9% "              \
    "--target 'Recording=room 10m' >o; "
#define PAGES          " --report r.pdf >o; pdfinfo r.pdf | awk '/^Pages/ { print \"pages:\", $2 }'"
#define AT_MOST(words) " | wc -w | awk '{ print ($1 > 50 && $1 <= " words " ? \"short\" : $1) }'"

Test(brevity, a_run_has_three_pages_and_each_says_that_it_is_simulated)
{
    expect_is("@ run " CS_SOURCE_DIR
              "/scenarios/xprotect/xp-node-restart.json --confidentiality Confidential "
              "--report-number R-2026-114" PAGES "; pdftotext r.pdf - | "
              "grep -c 'Simulation result, not measured.*Confidential, report R-2026-114'",
              0, "pages: 3\n3\n");
}

Test(brevity, architectures_have_three_pages)
{
    expect_is(DESIGN("4") "@ compare d.json --architectures --years 100" PAGES, 0, "pages: 3\n");
}

Test(brevity, an_assessment_has_the_test_plan_on_request)
{
    expect_is(
        DESIGN(
            "4") "for level in '' --full; do @ assess d.json --years 20 $level --report r.md >o; "
                 "grep -c 'none has run on a real cluster' r.md; done",
        0, "0\n1\n");
}

Test(brevity, the_first_screen_of_assess_does_not_grow_with_the_recorders)
{
    expect_is(DESIGN("200") "@ assess d.json --years 20" AT_MOST("330"), 0, "short\n");
}

Test(brevity, a_setting_that_the_choice_does_without_is_named_with_its_saving)
{
    expect_is("@ init design d.json --nodes SRV --target 'Log in=99.9%' >o; "
              "for without in witness monitoring; do @ compare d.json --architectures --years 100 "
              "--forbid $without --width 900 | grep -c 'Optional  *Monitor.*saves .* a year'; "
              "done; true",
              0, "1\n0\n");
}

#define GUIDE CS_SOURCE_DIR "/scenarios/availability/guide.json --years 20 "

Test(brevity, text_has_no_legend_of_a_picture)
{
    expect_is("@ compare " GUIDE "--with Storage.Controllers=[A,B] --details --report r.md "
              "--report r.html >o; grep -c 'Dot: ' o r.md; grep -q 'Dot: ' r.html",
              0, "o:0\nr.md:0\n");
}

Test(brevity, a_comparison_says_its_difference_and_each_failure_rate_once)
{
    expect_is("@ compare " GUIDE
              "--with Failures.StorageFailure.Every=20d --width 200 --report r.md >o; "
              "grep -c '^Design B .* adds\\|^B: ' o; grep -c '^| Service hang | 3 years' r.md; "
              "grep -c -e '^| Storage failure (A' -e '^| Storage failure (B' r.md",
              0, "1\n1\n2\n");
}

Test(brevity, a_design_without_a_target_has_no_empty_verdict)
{
    expect_is("@ compare " GUIDE "--with 'Targets={\"Log in\":\"5m\"}' --width 200 | "
              "grep -c 'outages up to 5 min  *No target  *Missed'",
              0, "1\n");
}

Test(brevity, merged_sections_keep_their_released_titles)
{
    expect_is("for title in 'Result in detail' 'Confidence intervals'; do @ campaign " GUIDE
              "--sections \"$title\" --report r.md >o; grep '^## Avail' r.md; done",
              0, "## Availability by service\n## Availability by service\n");
}

Test(brevity, the_time_for_chkdsk_has_a_unit)
{
    expect_is("@ run " CS_SOURCE_DIR "/scenarios/storage/disk-check.json --runs 1 --details "
              "--width 300 | grep -c 'ChkDskTime  *25m '",
              0, "1\n");
}

Test(brevity, forbidden_architectures_share_a_sentence)
{
    expect_has("@ init design d.json --template xprotect --nodes S >o; "
               "@ compare d.json --architectures --forbid architecture --years 20 --width 900",
               0, " and a cluster with an availability group, because that is forbidden.");
}

Test(brevity, a_document_on_weak_points_judges_its_only_target_once)
{
    expect_is("@ init design d.json --template failover-pair --target 'Log in=5m' >o; "
              "@ weak-points d.json --single-only --report r.md >o; "
              "grep -c 'Log in, limit 5 min' r.md; grep -c '^| Network .*Network failure' r.md; "
              "@ weak-points d.json --single-only --set 'Targets=null' --target 'Log in=server 5m' "
              "--report r.md >o; grep -c '^| Network .*No target' r.md",
              0, "1\n1\n1\n");
}

Test(brevity, rates_of_servers_and_of_computers_name_their_parts)
{
    expect_has("@ init design d.json --template xprotect --nodes N1,N2 >o; "
               "@ campaign d.json --years 5 --report r.md >o; cat r.md",
               0, "| Server hardware failure (N1, N2) |");
}

#define CONTROL_ROOMS "@ init design d.json --template xprotect --rooms 2 --control-room A,B >o; "

Test(brevity, workstations_that_return_together_share_a_step)
{
    expect_is(CONTROL_ROOMS
              "@ run d.json --fault 'PowerLoss N1' --runs 1 | grep -o 'Log-in at .* again'",
              0, "Log-in at both workstations is available again\n");
}

Test(brevity, workstations_with_about_the_same_downtime_share_a_row)
{
    expect_is(CONTROL_ROOMS "@ campaign d.json --years 200 --width 900 | grep -c '^  Log in'", 0,
              "1\n");
}

Test(brevity, a_service_without_a_limit_shares_the_line_of_the_same_outage)
{
    expect_has("@ init design d.json --template failover-pair --target 'Log in=5m' --target "
               "Configuration=99.9% >o; @ weak-points d.json --single-only --width 900",
               1, "Log in, Configuration: until an operator acts");
}

Test(brevity, a_change_of_the_choice_is_not_repeated_as_an_option)
{
    expect_is("@ init design d.json --nodes SRV --target 'Log in=99.95%' >o; "
              "@ compare d.json --architectures --years 100 --width 900 | "
              "grep -o 'Monitor the services' | wc -l",
              0, "1\n");
}

Test(brevity, the_core_group_is_left_out_where_a_role_has_the_same_story)
{
    expect_status("@ init design d.json --template sql", 0);
    expect_has("@ run d.json --fault FailStorage --width 900 | tee o", 0,
               "Role SQL Server remains Failed");
    expect_lacks("cat o", 0, "Role SQL Server", "Cluster Group");
    expect_has("@ run d.json --fault 'FailDisk Witness' --width 900", 0,
               "Role Cluster Group remains Failed");
}

Test(brevity, the_core_group_keeps_the_story_of_its_own_fault)
{
    expect_status("@ init design d.json --template sql", 0);
    expect_has(
        "@ run d.json --fault 'FailDisk Witness' --fault 'FailDisk Data after 30m' --until 1h "
        "--width 900",
        0, "Role Cluster Group remains Failed");
}

Test(brevity, a_negligible_difference_is_said_once_and_not_called_insignificant)
{
    expect_status("@ init design d.json --template xprotect", 0);
    expect_has("@ compare d.json --with Cluster.SameSubnetThreshold=5 --years 1000 --width 900", 0,
               "No meaningful difference for log-in.\nLog-in has ");
}

Test(brevity, an_assessment_says_one_move_of_two_witnesses_and_one_doubt)
{
    expect_is(
        "@ init design d.json --template xprotect --rooms 2 --witness-in A --routes 2 --target "
        "'Log in=room 4m' --target 'Log in=99.97%' >o; @ assess d.json --years 50 --forbid "
        "architecture --width 900 >s; "
        "grep -o 'cases' s | wc -l",
        0, "1\n");
    expect_has("cat s", 0,
               "Move the witness share and the mirror's witness from Room A to a third");
}

Test(brevity, a_limit_for_outages_gets_no_range_of_yearly_downtime)
{
    expect_is(
        "@ init design d.json --template xprotect --nodes S --target 'Log in=1m' >o; @ assess "
        "d.json --years 20 --width 900 | grep -c -e 'As designed' -e 'Plausible downtime'",
        0, "1\n");
}

Test(brevity, the_review_in_an_assessment_leaves_out_what_the_changes_correct)
{
    expect_is(
        "@ init design d.json --template xprotect --controllers 1 --target 'Log in=99.97%' >o; "
        "@ assess d.json --years 50 --forbid mirror --forbid architecture --report r.md | grep -c "
        "'second storage controller'; echo findings: $(grep -c 'only one controller' r.md)",
        0, "1\nfindings: 0\n");
}
