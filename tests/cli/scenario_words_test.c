/* What testers can say in a scenario, and that none of it passes without a test. */
#include <criterion/criterion.h>

#include "tests/cli/support.h"

#define MANAGER "'Milestone XProtect Management Server'"
#define N1_OFF  "{'id':'fault','at':'10m','do':'PowerLoss','node':'N1'}"

/* A command that runs a scenario for the guide's design. Its JSON has ' for ". */
static const char *run(const char *actions, const char *expect, const char *options)
{
    return formatted("[ -e d.json ] || @ init design d.json --template guide >o; "
                     "tr \"'\" '\"' >s.json <<'E'\n"
                     "{'design':'d.json','until':'1h','actions':[%s],'expect':[%s]}\nE\n"
                     "@ run s.json --runs 1 --width 300 %s",
                     actions, expect, options);
}

Test(scenario_words, an_action_can_wait_until_another_has_finished)
{
    static const char form[] = "{'id':'one','at':'10m','do':'Restart-Computer','node':'N1'},"
                               "{%s,'do':'Restart-Computer','node':'N2'}";
    static const char up[] = "{'cluster':true,'is':'Up','always':true}";
    expect_has(run(formatted(form, "'when':{'finished':'one'}"), up, ""), 0, " met.\n");
    expect_has(run(formatted(form, "'after':'one'"), up, ""), 1, "FAILED");
    expect_says(run(formatted(form, "'when':{'finished':'onne'}"), up, ""), 2,
                "Did you mean \"one\"?");
}

Test(scenario_words, a_fault_has_finished_when_all_works_again)
{
    expect_has(run("{'id':'one','at':'10m','do':'KillService','resource':" MANAGER "},"
                   "{'when':{'finished':'one'},'do':'KillService','resource':" MANAGER "}",
                   "{'group':'Management Server','failovers':{'exactly':1}}", ""),
               0, " met.\n");
    expect_has(run("{'id':'one','at':'10m','do':'PowerLoss','node':'N1'},"
                   "{'when':{'finished':'one'},'do':'PowerOn','node':'N1'}",
                   "{'host':'N1','is':'Off','at':'11m'},{'node':'N1','is':'Up','atEnd':true}", ""),
               0, " met.\n");
}

Test(scenario_words, an_action_can_wait_for_a_service)
{
    expect_has(run(N1_OFF ",{'id':'on','when':{'client':'Log in','is':'not working'},'delay':'7m',"
                          "'do':'PowerOn','node':'N1'}",
                   "{'host':'N1','is':'Off','at':'16m59s'},{'node':'N1','is':'Up','at':'25m'}", ""),
               0, " met.\n");
}

Test(scenario_words, an_action_is_repeated_and_failovers_are_counted)
{
    static const char form[] = "{'id':'crash','at':'10m','do':'KillService','resource':" MANAGER
                               ",'times':%d,'every':'8m'}";
    static const char twice[] = "{'group':'Management Server','failovers':{'exactly':2}}";
    expect_has(run(formatted(form, 4), twice, ""), 0, "crash 4 times");
    expect_has(run(formatted(form, 3), twice, ""), 1, "FAILED");
    expect_has(run(formatted(form, 4),
                   "{'group':'Management Server','failovers':{'atMost':1},'after':'crash-3'}", ""),
               0, " met.\n");
    expect_has(
        run(formatted(form, 4), "{'group':'Management Server','failovers':{'atMost':1}}", ""), 1,
        "FAILED");
    expect_says(run(formatted(form, 9), twice, ""), 2, "before the last repetition");
}

Test(scenario_words, data_loss_can_be_expected_or_forbidden)
{
    static const char off[] = "{'at':'10m','do':'PowerLoss','computer':'REC1'}";
    static const char form[] = "{'client':'Recording, Recording Server REC1','dataLoss':{%s}}";
    expect_has(run(off, formatted(form, "'atLeast':'10s'"), ""), 0, " met.\n");
    expect_has(run(off, formatted(form, "'atMost':'10s'"), ""), 1, "FAILED");
    expect_has(run(N1_OFF, "{'database':'*','dataLoss':{'atMost':'0s'}}", ""), 0, " met.\n");
    expect_has(run(N1_OFF, "{'database':'Surveillance','dataLoss':{'atLeast':'1s'}}", ""), 1,
               "FAILED");
}

Test(scenario_words, a_target_can_be_known_to_be_missed)
{
    static const char missed[] = "{'target':'Log in','is':'missed'}";
    expect_status(run(N1_OFF, "", "--target 'Log in=10s' --require-targets"), 1);
    expect_status(run(N1_OFF, missed, "--target 'Log in=10s' --require-targets"), 0);
    expect_has(run(N1_OFF, missed, "--target 'Log in=10m'"), 1, "FAILED");
    expect_says(run(N1_OFF, missed, ""), 2, "The design has no targets");
}

Test(scenario_words, recording_means_every_recording_server)
{
    static const char always[] = "{'client':'Recording','is':'working','always':true}";
    expect_has(run(N1_OFF, always, ""), 0, "Both expectations met");
    expect_has(run("{'at':'10m','do':'PowerLoss','computer':'REC2'}", always, ""), 1,
               "1 of 2 expectations not met", "REC2");
}

Test(scenario_words, what_is_cut_off_at_the_end_is_named_and_can_fail)
{
    static const char channel[] = "{'component':'Service Channel','is':'working','atEnd':true}";
    expect_has(run(N1_OFF, channel, ""), 0, "All services are available");
    expect_has(run(N1_OFF, channel, "--set XProtect.RegisteredServices[2].Url=http://N1/"), 1,
               "At risk: ", "Service Channel");
    expect_has(run(N1_OFF, channel, "--set XProtect.Components[9].ManagementServer=http://N1"), 0,
               "At risk: REC1 has lost the Management Server");
}

Test(scenario_words, the_state_before_a_fault_meets_no_expectation)
{
    expect_has(run("{'id':'fault','at':'10m','do':'HangService','resource':" MANAGER "}",
                   "{'group':'Management Server','is':'Online','within':'2m','after':'fault'}", ""),
               1, "did not become Online again");
    expect_has(run(N1_OFF,
                   "{'group':'SQL Server','is':'Online','on':'N2','within':'2m','after':'fault'}",
                   "--set Groups[0].OwnerNode=N2 2>&1"),
               0, "was already Online on N2 before action fault");
}

Test(scenario_words, a_run_that_ends_before_a_consequence_is_undecided)
{
    static const char disk[] = "{'id':'fault','at':'10m','do':'FailDisk','disk':'Data'}";
    static const char video[] = "{'client':'Live and playback','is':'working','atEnd':true}";
    expect_has(run(disk, video, ""), 4, "The run ended too early");
    expect_has(run(disk, video, "--until 6h"), 1, "FAILED");
    expect_has("@ run d.json --fault FailStorage --until 10m30s --target 'Log in=5m' "
               "--require-targets --runs 1",
               4, "UNDECIDED");
}
