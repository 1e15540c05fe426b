/* Obstacles, caveats and risks, as reports/story finds them in the traces of what-if runs. */
#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "language/outcome/risks.h"
#include "outcome/delays.h"
#include "reports/story/story.h"
#include "tests/cli/support.h"
#include "tests/cli/templates.h"

#define GUIDE    CS_SOURCE_DIR "/scenarios/designs/xprotect.json "
#define LIBRARY  CS_SOURCE_DIR "/scenarios/"
#define PASSWORD "--fault 'ExpirePassword TESTDOMAIN\\xprotect' "
#define MANAGER  "Milestone XProtect Management Server"

struct findings {
    const char *obstacles; /* the names of those of the last outage of Log in, each with a space */
    const char *texts;     /* of these, and of all caveats and risks */
    const struct cs_outages *outages;
    size_t n_risks;
};

static void add_notices(struct cs_text *texts, const struct cs_notices *notices)
{
    for (size_t i = 0; i < notices->count; i++) {
        cs_text_printf(texts, "%s\n", notices->list[i].brief);
    }
}

/* The arena goes with the test's process. */
static struct findings find(const char *arguments)
{
    static struct cs_arena *arena;
    arena = arena == nullptr ? cs_arena_new(1 << 30) : arena;
    struct outcome *run = shell(cs_arena_printf(arena, "@ run %s --trace -", arguments));
    struct cs_trace_error error;
    const struct cs_trace *trace = cs_trace_read(arena, run->out, strlen(run->out), &error);
    cr_assert(trace != nullptr, "%s: %s", arguments, run->err);
    free(run);
    const struct cs_story *story = cs_story_new(arena, trace);
    const struct cs_outages *outages = cs_outages_find(story);
    const struct cs_served *log_in = cs_served_find(outages, "client/Log in");
    struct cs_text names = {0};
    struct cs_text texts = {0};
    cs_text_puts(&names, "");
    cs_text_puts(&texts, "");
    if (log_in != nullptr && log_in->n_outages > 0) {
        const struct cs_delays *found = cs_delays_find(story, log_in,
                                                       &log_in->outages[log_in->n_outages - 1]);
        for (size_t i = 0; i < found->count; i++) {
            cs_text_printf(&names, "%s ", found->list[i].kind);
            cs_text_printf(&texts, "%s\n", cs_story_delay(story, &found->list[i]));
        }
    }
    add_notices(&texts, cs_caveats_find(story, outages));
    const struct cs_risks risks = cs_risks_find(story, outages);
    size_t kinds = 0;
    for (size_t i = 0; i < risks.count; kinds++) {
        cs_text_printf(&texts, "%s\n", cs_risk_text(story, &risks, &i));
    }
    return (struct findings){cs_text_keep(arena, &names), cs_text_keep(arena, &texts), outages,
                             kinds};
}

static void expect_found(const char *arguments, const char *obstacles, const char *text)
{
    const struct findings found = find(arguments);
    cr_expect_str_eq(found.obstacles, obstacles, "%s: %s", arguments, found.obstacles);
    cr_expect(text[0] == '\0' ? found.texts[0] == '\0' : strstr(found.texts, text) != nullptr,
              "%s: %s", arguments, found.texts);
}

Test(obstacles, name_what_kept_a_service_from_returning)
{
    expect_found(GUIDE PASSWORD "--fault 'PowerLoss Cluster1 after 5m'", "password-expired ",
                 "TESTDOMAIN\\xprotect has expired, so the " MANAGER " cannot start");
    expect_found(GUIDE "--fault 'FailDisk Data'", "shared-storage ", "All nodes use disk Data");
    expect_found(GUIDE "--fault 'FailNetwork Public'", "shared-network ", "network Public");
    expect_found(GUIDE "--fault 'FailDisk Quorum' --fault 'PowerLoss Cluster1 after 1m'",
                 "quorum-lost ", "loses its majority");
    expect_found(GUIDE "--fault 'HangService " MANAGER "'", "unseen-hang ", "No health check");
    expect_found(GUIDE "--fault 'Suspend-ClusterNode Cluster2' --fault 'PowerLoss Cluster1'",
                 "node-paused ", "Cluster2 is paused");
    expect_found(LIBRARY "xprotect/xp-iis-rapid-fail.json", "unmonitored ",
                 "rapid-fail protection of IIS stops the Identity Provider on Cluster1");
    expect_found(GUIDE "--fault 'DamageDatabase Surveillance'", "database-damaged ", "restore");
    expect_found(LIBRARY "xprotect/xp-six-hour-threshold.json", "failover-limit retry-wait ",
                 "failover limit allows only two in 6 hours");
    expect_found(GUIDE "--fault FailStorage --fault 'RepairStorage after 5m'",
                 "shared-storage retry-wait ", "after the repair");
}

Test(obstacles, are_only_what_the_service_needs)
{
    expect_found(GUIDE "--fault 'HangService Milestone XProtect Log Server' "
                       "--fault 'KillService " MANAGER "'",
                 "", "");
    expect_found(GUIDE "--fault 'PowerLoss Cluster1' --fault 'PowerOn Cluster1 after 5m'", "", "");
}

Test(risks, name_what_disables_the_next_failover)
{
    expect_found(GUIDE PASSWORD, "", "next restart or failover of the services that use it");
    expect_found(GUIDE "--fault 'BreakService SQL Server'", "", "SQL Server can no longer be");
    expect_found(GUIDE "--fault 'FailDisk Quorum'", "",
                 "The witness is Failed: if a node fails now, the cluster stops.");
    expect_found(GUIDE "--fault 'PowerLoss Cluster2'", "",
                 "Cluster2 is Down: if Cluster1 fails now, no node can take over.");
    expect_found(GUIDE "--fault 'PullCable Cluster2 Public'", "", "clients cannot reach that node");
    expect_found(GUIDE "--fault 'FailPath Cluster2 Data'", "", "disk Data on Cluster2");
#define CRASH "--fault 'KillComponent Cluster2 Identity Provider after 50s' "
    expect_found(GUIDE
                 "--fault 'KillComponent Cluster2 Identity Provider' " CRASH CRASH CRASH CRASH,
                 "", "will be missing");
#undef CRASH
    expect_found(GUIDE "--fault 'PowerLoss REC1'", "", "failover recording server (FOREC1)");
    expect_found(GUIDE "--fault 'PowerLoss FOREC1'", "", "cannot take over");
    expect_found(GUIDE "--fault FailStorage --until 1h", "shared-storage ", "sessions expire");
}

static bool ends_without_a_service(const struct findings *found)
{
    for (size_t i = 0; i < found->outages->count; i++) {
        const struct cs_served *served = &found->outages->served[i];
        if (served->kind == CS_SERVED_CLIENT && served->n_outages > 0 &&
            served->outages[served->n_outages - 1].lasts) {
            return true;
        }
    }
    return false;
}

/* Whatever a failure leaves working, and the next failover does not: its summary warns of that. */
Test(risks, are_named_for_every_failure_that_spoils_a_failover)
{
    struct cs_arena *arena = cs_arena_new(1 << 30);
    const struct template_design made = template_design(arena, "guide", "--template guide");
    size_t spoiled = 0;
    for (size_t i = 0; i < made.n_faults; i += SIZED(1, 5)) {
        const char *first = cs_arena_printf(
            arena, "guide.json --fault '%s'",
            cs_fault_spelling(arena, made.design, &made.faults[i]->action));
        const struct findings alone = find(cs_arena_printf(arena, "%s --until 40m", first));
        if (ends_without_a_service(&alone)) {
            continue;
        }
        const struct findings both = find(
            cs_arena_printf(arena, "%s --fault 'PowerLoss N1 at 40m' --until 80m", first));
        spoiled += ends_without_a_service(&both);
        cr_expect(!ends_without_a_service(&both) || alone.n_risks > 0, "%s", first);
        cr_expect(ends_without_a_service(&both) || strstr(alone.texts, "will fail") == nullptr ||
                      strstr(first, "gent") != nullptr,
                  "%s: %s", first, alone.texts);
    }
    cr_expect_gt(spoiled, SIZED(20, 0));
    cs_arena_free(arena);
}

Test(risks, end_with_the_repair)
{
    expect_found(GUIDE PASSWORD "--fault 'ResetPassword TESTDOMAIN\\xprotect after 1m'", "", "");
    expect_found(GUIDE "--fault 'BreakService SQL Server' --fault 'RepairService SQL Server "
                       "after 1m'",
                 "", "");
}

Test(caveats, name_the_agent_and_the_camera_network)
{
    expect_found(GUIDE "--fault 'HangService SQL Server Agent'", "", "Agent still does not work");
    expect_found(GUIDE "--fault 'KillService SQL Server Agent'", "", "Agent did not work for");
    expect_found(GUIDE
                 "--fault 'FailNetwork Public' --set 'Networks[+]={Name:Cameras,Interfaces:[]}' "
                 "--set XProtect.CameraNetwork=Cameras",
                 "shared-network ", "the cameras use network Cameras");
}

Test(caveats, count_missing_and_restored_cameras)
{
    free(shell("@ init design many.json --template xprotect --recording-servers 5 "
               "--failover-recording-servers 1"));
    const struct findings found = find("many.json --fault 'PowerLoss REC1' --fault "
                                       "'PowerLoss REC2' --fault 'PowerLoss REC3 after 1m'");
    const struct cs_served *video = cs_served_find(found.outages, "client/Live and playback");
    cr_assert(video->partial != nullptr);
    cr_expect_eq(video->n_outages, 0);
    cr_expect_eq(video->partial->time->total, 61 * CS_MINUTE);
    cr_expect_eq(video->partial->ongoing, 2);
    cr_expect_eq(video->partial->affected, 3);
}
