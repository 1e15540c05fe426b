/* tests/models/components_test.c: the parts of XProtect and what people live through. */
#include <criterion/criterion.h>
#include <string.h>

#include "models/world.h"
#include "models/xprotect/components.h"
#include "models/xprotect/standby.h"
#include "sim/base/text.h"
#include "tests/models/compare.h"
#include "tests/models/support.h"

#define MOVE                                                                                      \
    "{\"at\": \"5m\", \"do\": \"Move-ClusterGroup\", \"group\": "                                  \
    "\"Milestone XProtect Management Server\"}"
#define POWER_LOSS "{\"at\": \"5m\", \"do\": \"PowerLoss\", \"node\": \"Cluster1\"}"
#define SQL_OFF                                                                                    \
    "{\"at\": \"5m\", \"do\": \"Stop-ClusterGroup\", \"group\": \"SQL Server (SQLCLUSTER)\"}"
#define SQL_ON                                                                                     \
    ", {\"at\": \"15m\", \"do\": \"Start-ClusterGroup\", \"group\": \"SQL Server (SQLCLUSTER)\"}"

static const struct cs_scenario *scenario(struct cs_arena *arena, const char *changes,
                                          const char *actions)
{
    struct cs_text text = {0};
    cs_text_printf(&text,
                   "{\"design\": \"designs/xprotect.json\", \"until\": \"40m\", \"changes\": {%s}, "
                   "\"actions\": [%s], \"expect\": []}",
                   changes, actions);
    const struct cs_scenario *made = cs_test_scenario(arena, text.bytes);
    cs_text_free(&text);
    return made;
}

/* Runs it, and holds the eager run to the lazy one. */
static const struct cs_trace *run(struct cs_arena *arena, const char *changes, const char *actions)
{
    const struct cs_scenario *made = scenario(arena, changes, actions);
    static struct cs_comparison comparison;
    cs_compare(made, NULL, &comparison);
    cr_assert(comparison.equal, "eagerly another trace: %s", actions);
    return cs_test_run(arena, made, NULL);
}

/* Why it did not work, the first time that it did not. */
static const char *why(const struct cs_trace *trace, const char *client)
{
    for (size_t i = 0; i < trace->count; i++) {
        const struct cs_record *record = &trace->records[i];
        if (record->kind == CS_KIND_WORK && strcmp(record->subject, client) == 0 &&
            strcmp(record->to, "not working") == 0) {
            return record->what;
        }
    }
    return "";
}

static cs_time outage(const struct cs_trace *trace, const char *client)
{
    cs_time since = -1, total = 0;
    for (size_t i = 0; i < trace->count; i++) {
        const struct cs_record *record = &trace->records[i];
        if (record->kind != CS_KIND_WORK || strcmp(record->subject, client) != 0) {
            continue;
        }
        bool works = strcmp(record->to, "working") == 0;
        total += works && since >= 0 ? record->t_us - since : 0;
        since = works ? -1 : record->t_us;
    }
    return total + (since >= 0 ? 40 * CS_MINUTE - since : 0);
}

enum { MUCH = 1 << 28 };

static const char *const clients[] = {
    "client/Log in",         "client/Log in by external provider",
    "client/Live and playback", "client/Events and alarms",
    "client/Configuration",  "client/Logging",
    "client/System monitor", "client/Reports",
    "client/API",            "client/Mobile and web",
    "client/Recording, Recording Server REC1", "client/Recording, Recording Server REC2"};

Test(components, everything_works_while_nothing_happens)
{
    struct cs_arena *arena = cs_arena_new(MUCH);
    const struct cs_trace *trace = run(arena, "", "");
    for (size_t i = 0; i < CS_LEN(clients); i++) {
        cr_expect_str_eq(cs_test_at(trace, clients[i], 40 * CS_MINUTE), "working", "%s",
                         clients[i]);
        cr_expect_eq(outage(trace, clients[i]), 0, "%s", clients[i]);
    }
    cs_arena_free(arena);
}

Test(components, when_the_owner_loses_power_all_is_out_but_video_and_recording)
{
    struct cs_arena *arena = cs_arena_new(MUCH);
    const struct cs_trace *trace = run(arena, "", POWER_LOSS);
    for (size_t i = 0; i < CS_LEN(clients); i++) {
        bool untouched = strstr(clients[i], "Recording") != NULL ||
                         strstr(clients[i], "Live") != NULL;
        cr_expect_eq(outage(trace, clients[i]) == 0, untouched, "%s", clients[i]);
        cr_expect_str_eq(cs_test_at(trace, clients[i], 40 * CS_MINUTE), "working", "%s",
                         clients[i]);
    }
    cr_expect_str_eq(cs_test_at(trace, "component/Smart Client OPS1 on OPS1", 6 * CS_MINUTE),
                     "Waiting");
    cr_expect_str_eq(cs_test_at(trace, "component/Smart Client OPS1 on OPS1", 40 * CS_MINUTE),
                     "Running");
    cs_arena_free(arena);
}

Test(components, a_management_server_without_its_database_runs_and_serves_nobody)
{
    struct cs_arena *arena = cs_arena_new(MUCH);
    const struct cs_trace *trace = run(arena, "", SQL_OFF SQL_ON);
    cs_time out = 10 * CS_MINUTE;
    cr_expect_str_eq(cs_test_at(trace, "component/Management Server on Cluster1", out), "Waiting");
    cr_expect_str_eq(cs_test_at(trace, "group/Milestone XProtect Management Server", out),
                     "Online");
    cr_expect_str_eq(cs_test_at(trace, "client/Log in", out), "not working");
    cr_expect_str_eq(cs_test_at(trace, "client/Live and playback", out), "working");
    cr_expect_str_eq(cs_test_at(trace, "component/Management Server on Cluster1", 40 * CS_MINUTE),
                     "Running");
    cr_expect_str_eq(cs_test_at(trace, "client/Log in", 40 * CS_MINUTE), "working");
    cs_arena_free(arena);
}

Test(components, an_address_is_followed_for_what_it_is)
{
    static const struct {
        const char *changes, *client, *after;
    } cases[] = {
        {"", "client/Log in", "working"},
        {"\"XProtect.Components[Smart Client OPS1].ManagementServer\": \"http://Cluster1\"",
         "client/Log in", "not working"},
        {"\"XProtect.Components[Smart Client OPS1].ManagementServer\": \"http://Cluster2\"",
         "client/Log in", "working"},
        {"\"XProtect.Components[Smart Client OPS1].ManagementServer\": \"http://nobody\"",
         "client/Log in", "not working"},
        {"\"XProtect.Components[Smart Client OPS1].ManagementServer\": \"http://177.16.0.218\"",
         "client/Log in", "working"},
        {"\"XProtect.Components[Mobile Server MOB1].ManagementServer\": \"http://Cluster1.x.y/\"",
         "client/Mobile and web", "not working"},
        {"\"XProtect.RegisteredServices[0].Url\": \"http://Cluster1:22331/\"",
         "client/Events and alarms", "not working"},
        {"\"XProtect.Components[Recording Server REC1].ManagementServer\": \"http://Cluster1\"",
         "client/Recording, Recording Server REC1", "working"},
    };
    for (size_t i = 0; i < CS_LEN(cases); i++) {
        struct cs_arena *arena = cs_arena_new(MUCH);
        const struct cs_trace *trace = run(arena, cases[i].changes, MOVE);
        cr_expect_str_eq(cs_test_at(trace, cases[i].client, 40 * CS_MINUTE), cases[i].after,
                         "%s, %s", cases[i].client, cases[i].changes);
        cs_arena_free(arena);
    }
}

Test(components, a_token_that_runs_out_ends_the_video)
{
    struct cs_arena *arena = cs_arena_new(MUCH);
    const struct cs_trace *trace = run(arena, "\"XProtect.TokenLifetime\": \"2m\"", SQL_OFF SQL_ON);
    cr_expect_str_eq(cs_test_at(trace, "component/Smart Client OPS1 on OPS1", 10 * CS_MINUTE),
                     "LoggedOut");
    cr_expect_str_eq(cs_test_at(trace, "client/Live and playback", 10 * CS_MINUTE), "not working");
    cr_expect_str_eq(why(trace, "client/Live and playback"), "the operator is not logged in");
    cr_expect_str_eq(cs_test_at(trace, "client/Live and playback", 40 * CS_MINUTE), "working");
    cr_expect_eq(outage(trace, "client/Recording, Recording Server REC1"), 0);
    cs_arena_free(arena);
}

Test(components, without_iis_nobody_logs_in_although_the_role_is_online)
{
    struct cs_arena *arena = cs_arena_new(MUCH);
    const struct cs_trace *trace =
        run(arena, "",
            "{\"at\": \"5m\", \"do\": \"Stop-Service\", \"component\": \"IIS\", \"node\": "
            "\"Cluster1\"}, {\"at\": \"15m\", \"do\": \"Start-Service\", \"component\": \"IIS\", "
            "\"node\": \"Cluster1\"}");
    cr_expect_str_eq(cs_test_at(trace, "component/Identity Provider on Cluster1", 10 * CS_MINUTE),
                     "Stopped");
    cr_expect_str_eq(cs_test_at(trace, "client/Log in", 10 * CS_MINUTE), "not working");
    cr_expect_str_eq(why(trace, "client/Log in"), "the Identity Provider does not work");
    cr_expect_str_eq(
        cs_test_at(trace, "group/Milestone XProtect Management Server", 10 * CS_MINUTE), "Online");
    cr_expect_str_eq(cs_test_at(trace, "client/Log in", 40 * CS_MINUTE), "working");
    cs_arena_free(arena);
}

Test(components, a_failover_recording_server_steps_in_if_it_reaches_the_management_server)
{
    static const char lost[] =
        ", {\"at\": \"8m\", \"do\": \"PowerLoss\", \"computer\": \"REC1\"}";
    static const char recording[] = "client/Recording, Recording Server REC1";
    struct cs_arena *arena = cs_arena_new(MUCH);
    struct cs_text actions = {0};
    cs_text_printf(&actions, "%s%s", MOVE, lost);
    const struct cs_trace *trace = run(arena, "", actions.bytes);
    cr_expect(outage(trace, recording) > 0 && outage(trace, recording) < 2 * CS_MINUTE);
    const char *standby = "component/Failover Recording Server FOREC1 on FOREC1";
    cr_expect_str_eq(cs_test_at(trace, standby, 40 * CS_MINUTE), "StandingIn");
    actions.length = 0;
    cs_text_printf(&actions, "%s%s", SQL_OFF, lost);
    trace = run(arena, "", actions.bytes);
    cr_expect_str_eq(cs_test_at(trace, recording, 40 * CS_MINUTE), "not working");
    cr_expect_str_eq(cs_test_at(trace, "client/Recording, Recording Server REC2", 40 * CS_MINUTE),
                     "working");
    cs_text_free(&actions);
    cs_arena_free(arena);
}

Test(components, a_service_that_hangs_is_online_and_does_nothing)
{
    struct cs_arena *arena = cs_arena_new(MUCH);
    const struct cs_trace *trace =
        run(arena, "",
            "{\"at\": \"5m\", \"do\": \"HangService\", \"resource\": "
            "\"Milestone XProtect Management Server\"}");
    cr_expect_str_eq(
        cs_test_at(trace, "resource/Milestone XProtect Management Server", 40 * CS_MINUTE),
        "Online");
    cr_expect_str_eq(cs_test_at(trace, "component/Management Server on Cluster1", 40 * CS_MINUTE),
                     "Waiting");
    cr_expect_str_eq(cs_test_at(trace, "client/Log in", 40 * CS_MINUTE), "not working");
    cs_arena_free(arena);
}

Test(components, what_is_missing_is_told_anew_when_it_changes)
{
    struct cs_arena *arena = cs_arena_new(MUCH);
    const struct cs_trace *trace =
        run(arena, "\"XProtect.RegisteredServices[0].Url\": \"http://Cluster1:22331/\"", MOVE);
    const char *last = "";
    int told = 0;
    for (size_t i = 0; i < trace->count; i++) {
        const struct cs_record *record = &trace->records[i];
        if (record->kind == CS_KIND_WORK && record->t_us > 0 &&
            strcmp(record->subject, "client/Events and alarms") == 0) {
            last = record->what;
            told++;
        }
    }
    cr_expect_str_eq(last, "its registered address does not lead to it");
    cr_expect(told > 1, "at first the service did not work");
    cs_arena_free(arena);
}

/* The first time that a subject was told to be so. */
static cs_time first(const struct cs_trace *trace, const char *subject, const char *state)
{
    for (size_t i = 0; i < trace->count; i++) {
        const struct cs_record *record = &trace->records[i];
        if (record->kind == CS_KIND_STATE && strcmp(record->subject, subject) == 0 &&
            strcmp(record->to, state) == 0) {
            return record->t_us;
        }
    }
    return -1;
}

/* It is renewed when half of it is over; so between half of it and all of it is left. */
Test(components, what_is_left_of_a_token_differs)
{
    static const char client[] = "component/Smart Client OPS1 on OPS1";
    cs_time shortest = CS_HOUR, longest = 0;
    for (uint64_t seed = 1; seed <= 8; seed++) {
        struct cs_arena *arena = cs_arena_new(MUCH);
        struct cs_trace *trace = cs_trace_new(arena);
        struct cs_run_options options = {
            .seed = seed, .sink = cs_trace_add, .sink_argument = trace};
        (void)cs_run(arena, scenario(arena, "\"XProtect.TokenLifetime\": \"4m\"", SQL_OFF),
                     &options, NULL);
        cs_time left = first(trace, client, "LoggedOut") - first(trace, client, "Waiting");
        cr_expect(left >= 2 * CS_MINUTE && left <= 4 * CS_MINUTE, "seed %d",
                  (int)seed);
        shortest = left < shortest ? left : shortest;
        longest = left > longest ? left : longest;
        cs_arena_free(arena);
    }
    cr_expect_lt(shortest, 3 * CS_MINUTE);
    cr_expect_gt(longest, 3 * CS_MINUTE);
}

Test(components, a_network_that_fails_carries_no_computers_either)
{
    static const char *const gone[] = {"client/Log in", "client/Live and playback",
                                       "client/Configuration"};
    struct cs_arena *arena = cs_arena_new(MUCH);
    const struct cs_trace *trace =
        run(arena, "",
            "{\"at\": \"5m\", \"do\": \"FailNetwork\", \"network\": \"Public\"}, "
            "{\"at\": \"10m\", \"do\": \"RepairNetwork\", \"network\": \"Public\"}, "
            "{\"at\": \"12m\", \"do\": \"Start-ClusterGroup\", \"group\": "
            "\"Milestone XProtect Management Server\"}" SQL_ON);
    for (size_t i = 0; i < CS_LEN(gone); i++) {
        cr_expect_str_eq(cs_test_at(trace, gone[i], 5 * CS_MINUTE), "not working", "%s", gone[i]);
        cr_expect_str_eq(cs_test_at(trace, gone[i], 40 * CS_MINUTE), "working", "%s", gone[i]);
    }
    cr_expect_eq(outage(trace, "client/Recording, Recording Server REC1"), 5 * CS_MINUTE);
    cs_arena_free(arena);
}

static int count_of(const struct cs_trace *trace, const char *client)
{
    int n = 0;
    for (size_t i = 0; i < trace->count; i++) {
        const struct cs_record *record = &trace->records[i];
        n += record->kind == CS_KIND_WORK && record->t_us > 0 &&
             strcmp(record->subject, client) == 0;
    }
    return n;
}

#define PC_OFF(name) "{\"at\": \"5m\", \"do\": \"PowerLoss\", \"computer\": \"" name "\"}"

/* FOREC1 stands in for REC1 and for nobody else. */
Test(components, who_stands_in_for_one_records_nothing_for_another)
{
    struct cs_arena *arena = cs_arena_new((size_t)1 << 28);
    const struct cs_trace *trace = run(arena, "", PC_OFF("REC1") ", " PC_OFF("REC2"));
    cr_expect_str_eq(cs_test_at(trace, "client/Recording, Recording Server REC1", 20 * CS_MINUTE),
                     "working");
    cr_expect_str_eq(cs_test_at(trace, "client/Recording, Recording Server REC2", 20 * CS_MINUTE),
                     "not working");
    cs_arena_free(arena);
}

#define PART(component, where)                                                                     \
    "{\"Component\": \"" component "\", " where ", \"ManagementServer\": \"http://MILESTONE\"}"
#define MANAGER  PART("Management Server", "\"Resource\": \"Milestone XProtect Management Server\"")
#define RECORDER PART("Recording Server", "\"Computer\": \"REC1\"")
#define STANDBY  PART("Failover Recording Server", "\"Computer\": \"FOREC1\"")

Test(components, the_order_of_a_designs_components_is_no_matter)
{
    static const char *const orders[] = {MANAGER ", " RECORDER ", " STANDBY,
                                         RECORDER ", " STANDBY ", " MANAGER,
                                         STANDBY ", " MANAGER ", " RECORDER};
    for (size_t i = 0; i < CS_LEN(orders); i++) {
        struct cs_arena *arena = cs_arena_new((size_t)1 << 28);
        const char *changes = cs_arena_printf(arena,
                                              "\"XProtect\": {\"Product\": \"XProtect Corporate\", "
                                              "\"Components\": [%s]}",
                                              orders[i]);
        const struct cs_trace *trace = run(arena, changes, PC_OFF("REC1"));
        cr_expect(count_of(trace, "client/Recording") == 2, "%zu: out once, back once", i);
        cr_expect_str_eq(cs_test_at(trace, "client/Recording", 20 * CS_MINUTE), "working");
        cs_arena_free(arena);
    }
}

Test(components, without_a_management_server_nobody_is_let_in)
{
    struct cs_arena *arena = cs_arena_new((size_t)1 << 28);
    const char *changes = "\"XProtect\": {\"Product\": \"XProtect Corporate\", "
                          "\"Components\": [" RECORDER "]}";
    const struct cs_trace *trace = run(arena, changes,
                                       "{\"at\": \"5m\", \"do\": \"Restart-Computer\", "
                                       "\"computer\": \"REC1\"}");
    cr_expect_str_eq(cs_test_last_state(trace, "component/Recording Server on REC1"), "Waiting");
    cs_arena_free(arena);
}

/* What IIS hosts needs no log-on of its own. */
Test(components, what_iis_hosts_starts_with_an_expired_account)
{
    struct cs_arena *arena = cs_arena_new((size_t)1 << 28);
    const struct cs_trace *trace =
        run(arena, "",
            "{\"at\": \"5m\", \"do\": \"ExpirePassword\", \"account\": "
            "\"TESTDOMAIN\\\\xprotect\"}, "
            "{\"at\": \"6m\", \"do\": \"Stop-Service\", \"component\": \"IIS\", \"node\": "
            "\"Cluster1\"}, {\"at\": \"8m\", \"do\": \"Start-Service\", \"component\": \"IIS\", "
            "\"node\": \"Cluster1\"}");
    cr_expect_str_eq(cs_test_at(trace, "component/API Gateway on Cluster1", 7 * CS_MINUTE),
                     "Stopped");
    cr_expect_str_eq(cs_test_at(trace, "component/API Gateway on Cluster1", 20 * CS_MINUTE),
                     "Running");
    cs_arena_free(arena);
}

/* Each service of the cluster is installed on each node by itself. */
static void expect_installed(const struct cs_scenario *of)
{
    struct cs_arena *arena = cs_arena_new((size_t)1 << 28);
    struct cs_world *w = cs_world_new(arena, of);
    cs_world_reset(w, 1, 0);
    for (int i = 0; i < w->design->n_components; i++) {
        int r = w->design->components[i].resource;
        for (int n = 0; r != CS_NONE && n < w->design->n_nodes; n++) {
            struct cs_copy_run *run = &w->copy_runs[cs_copy_on(w, i, n)];
            struct cs_copy_run before = *run;
            cr_expect(cs_service_installed(w, r, n));
            run->removing = true;
            cr_expect_not(cs_service_installed(w, r, n));
            cr_expect(cs_service_installed(w, r, 1 - n), "the other node has it");
            run->removing = false;
            run->state = CS_COPY_ABSENT;
            cr_expect_not(cs_service_installed(w, r, n));
            *run = before;
        }
    }
    cs_arena_free(arena);
}

Test(components, a_service_is_installed_where_its_copy_is)
{
    struct cs_arena *arena = cs_arena_new((size_t)1 << 28);
    expect_installed(scenario(arena, "", ""));
    expect_installed(scenario(arena,
                              "\"XProtect\": {\"Product\": \"XProtect Corporate\", "
                              "\"Components\": [" RECORDER ", " MANAGER "]}",
                              ""));
    cs_arena_free(arena);
}

Test(components, an_action_is_told_of_the_very_copy_that_it_names)
{
    struct cs_arena *arena = cs_arena_new((size_t)1 << 28);
    const struct cs_trace *trace =
        run(arena, "",
            "{\"at\": \"5m\", \"do\": \"KillComponent\", \"component\": "
            "\"Recording Server REC2\", \"computer\": \"REC2\"}");
    const char *object = "";
    for (size_t i = 0; i < trace->count; i++) {
        object = trace->records[i].kind == CS_KIND_ACTION ? trace->records[i].object : object;
    }
    cr_expect_str_eq(object, "component/Recording Server REC2 on REC2");
    cs_arena_free(arena);
}

#define DO(at, verb, members) "{\"at\": \"" at "\", \"do\": \"" verb "\", " members "}"
#define ON_PC(at, verb, name) DO(at, verb, "\"computer\": \"" name "\"")
#define RECORDING(n)          "client/Recording, Recording Server REC" n
#define POOL "\"XProtect.Components[Failover Recording Server FOREC1].StandsInFor\": null"

/* The standbys' links, such as "replaces 2, releases 2, ": each with its server's last letter. */
static const char *links_of(struct cs_arena *arena, const struct cs_trace *trace)
{
    const char *links = "";
    for (size_t i = 0; i < trace->count; i++) {
        const struct cs_record *record = &trace->records[i];
        if (record->kind == CS_KIND_LINK && record->t_us > 0) {
            links = cs_arena_printf(arena, "%s%s %s, ", links, record->what,
                                    record->object + strlen(record->object) - 1);
        }
    }
    return links;
}

Test(components, a_standby_takes_the_server_that_has_waited_longest)
{
    struct cs_arena *arena = cs_arena_new(MUCH);
    const struct cs_trace *trace =
        run(arena, POOL,
            ON_PC("1m", "PowerLoss", "FOREC1") ", " ON_PC("2m", "PowerLoss", "REC2") ", "
            ON_PC("3m", "PowerLoss", "REC1") ", " ON_PC("4m", "PowerOn", "FOREC1") ", "
            ON_PC("20m", "PowerOn", "REC2") ", " ON_PC("35m", "PowerLoss", "FOREC1"));
    cr_expect_str_eq(links_of(arena, trace), "replaces 2, releases 2, replaces 1, releases 1, ");
    cr_expect_str_eq(cs_test_at(trace, RECORDING("1"), 19 * CS_MINUTE), "not working");
    cr_expect_str_eq(cs_test_at(trace, RECORDING("1"), 34 * CS_MINUTE), "working");
    cs_arena_free(arena);
}

#define CAMERAS                                                                                    \
    "\"Networks[+]\": {\"Name\": \"Cameras\", \"Interfaces\": []}, "                               \
    "\"XProtect.CameraNetwork\": \"Cameras\""
#define NO_CAMERAS "the camera network does not reach the recording server"

Test(components, a_standby_records_only_with_the_camera_network)
{
    struct cs_arena *arena = cs_arena_new(MUCH);
    const struct cs_trace *trace =
        run(arena, CAMERAS,
            DO("1m", "FailNetwork", "\"network\": \"Cameras\"") ", " PC_OFF("REC1") ", "
            DO("20m", "RepairNetwork", "\"network\": \"Cameras\""));
    cr_expect_str_eq(why(trace, RECORDING("1")), NO_CAMERAS);
    cr_expect_str_eq(why(trace, "client/Live and playback"), NO_CAMERAS);
    cr_expect_str_eq(links_of(arena, trace), "replaces 1, ");
    cr_expect_str_eq(cs_test_at(trace, RECORDING("1"), 19 * CS_MINUTE), "not working");
    cr_expect_str_eq(cs_test_at(trace, RECORDING("1"), 20 * CS_MINUTE), "working");
    cs_arena_free(arena);
}

#define PROVIDER(at, verb)                                                                         \
    DO(at, verb, "\"component\": \"Identity Provider\", \"node\": \"Cluster1\"")
#define SHORT_TOKENS "\"XProtect.TokenLifetime\": \"10m\""

Test(components, tokens_are_renewed_only_with_the_identity_provider)
{
    struct cs_arena *arena = cs_arena_new(MUCH);
    const char *video = "client/Live and playback";
    const struct cs_trace *trace = run(
        arena, SHORT_TOKENS, PROVIDER("5m", "Stop-Service") ", " PROVIDER("30m", "Start-Service"));
    cr_expect_str_eq(cs_test_at(trace, video, 10 * CS_MINUTE - 1), "working");
    cr_expect_str_eq(cs_test_at(trace, video, 15 * CS_MINUTE), "not working");
    cr_expect_str_eq(cs_test_at(trace, video, 30 * CS_MINUTE), "not working");
    cr_expect_str_eq(cs_test_at(trace, video, 32 * CS_MINUTE), "working");
    cr_expect_str_eq(why(trace, "client/Mobile and web"), "the Identity Provider does not work");
    trace = run(arena, SHORT_TOKENS,
                PROVIDER("5m", "Stop-Service") ", " PROVIDER("9m", "Start-Service"));
    cr_expect_eq(outage(trace, video), 0);
    cs_arena_free(arena);
}

#define DENY_KEY DO("1m", "DenyPrivateKey", "\"node\": \"Cluster1\"")

Test(components, a_provider_without_its_key_says_so_again_when_its_database_is_back)
{
    struct cs_arena *arena = cs_arena_new(MUCH);
    const struct cs_trace *trace = run(arena, "", DENY_KEY ", " SQL_OFF SQL_ON);
    int entries = 0;
    for (size_t i = 0; i < trace->count; i++) {
        const struct cs_record *record = &trace->records[i];
        entries += record->kind == CS_KIND_LOG && record->t_us > 15 * CS_MINUTE &&
                   strcmp(record->what, "Keyset does not exist") == 0;
    }
    cr_expect_eq(entries, 1);
    cs_arena_free(arena);
}

#define LOG(at, verb)  DO(at, verb, "\"database\": \"Surveillance\"")
#define DISK(at, verb) DO(at, verb, "\"disk\": \"Data\"")

Test(components, a_database_refuses_writes_until_both_its_log_and_its_disk_have_space)
{
    struct cs_arena *arena = cs_arena_new(MUCH);
    const struct cs_trace *trace =
        run(arena, "",
            LOG("1m", "FillLog") ", " LOG("90s", "FillLog") ", " DISK("2m", "FillDisk") ", "
            LOG("3m", "FreeLog") ", " DISK("4m", "FreeDisk") ", " DISK("5m", "FreeDisk"));
    const char *told = "";
    for (size_t i = 0; i < trace->count; i++) {
        const struct cs_record *record = &trace->records[i];
        bool writes = record->kind == CS_KIND_SET && strcmp(record->what, "Writes") == 0 &&
                      strcmp(record->subject, "database/Surveillance") == 0;
        if (writes || record->kind == CS_KIND_NO_EFFECT) {
            told = cs_arena_printf(arena, "%s%d %s, ", told, (int)(record->t_us / CS_SECOND),
                                   writes ? record->to : record->what);
        }
    }
    cr_expect_str_eq(told, "60 refused, 90 the log is full, 240 accepted, "
                           "300 the disk is not full, ");
    cr_expect_str_eq(why(trace, "client/Configuration"), "the database refuses writes");
    cs_arena_free(arena);
}

/* The notes that begin with a text, such as "60=1 120=0 ": seconds and value. */
static const char *notes_of(struct cs_arena *arena, const struct cs_trace *trace, const char *text)
{
    const char *notes = "";
    for (size_t i = 0; i < trace->count; i++) {
        const struct cs_record *record = &trace->records[i];
        if (record->kind == CS_KIND_NOTE && strncmp(record->what, text, strlen(text)) == 0) {
            notes = cs_arena_printf(arena, "%s%d=%d ", notes, (int)(record->t_us / CS_SECOND),
                                    (int)record->value);
        }
    }
    return notes;
}

#define CRASH(at) PROVIDER(at, "KillComponent") ", "

Test(components, the_trace_tells_when_a_pool_is_stopped)
{
    struct cs_arena *arena = cs_arena_new(MUCH);
    const struct cs_trace *trace = run(
        arena, "", CRASH("1m") CRASH("2m") CRASH("3m") CRASH("4m") PROVIDER("5m", "KillComponent"));
    cr_expect_str_eq(notes_of(arena, trace, "rapid-fail"), "300=0 ");
    cs_arena_free(arena);
}

/* REC1 is alone in room A, on a host. */
#define ROOMS                                                                                      \
    "\"FaultDomains\": [{\"Name\": \"A\", \"Type\": \"Room\"}, "                                   \
    "{\"Name\": \"B\", \"Type\": \"Room\"}, "                                                      \
    "{\"Name\": \"H\", \"Type\": \"Host\", \"Parent\": \"A\"}], "                                  \
    "\"Computers[REC1].FaultDomain\": \"H\", \"Computers[REC2].FaultDomain\": \"B\", "             \
    "\"Computers[FOREC1].FaultDomain\": \"B\", \"Computers[OPS1].FaultDomain\": \"B\""
#define LINK(at, verb) DO(at, verb, "\"domain\": \"A\", \"toDomain\": \"B\"")

Test(components, video_and_takeovers_do_not_cross_a_cut_link)
{
    struct cs_arena *arena = cs_arena_new(MUCH);
    const struct cs_trace *trace =
        run(arena, ROOMS,
            LINK("1m", "CutLink") ", " PC_OFF("REC1") ", " LINK("10m", "MendLink") ", "
            LINK("601s", "CutLink") ", " LINK("15m", "MendLink") ", " LINK("20m", "CutLink"));
    cr_expect_str_eq(notes_of(arena, trace, "recording servers out of reach"), "60=1 300=0 ");
    cr_expect_str_eq(cs_test_at(trace, "component/Failover Recording Server FOREC1 on FOREC1",
                                15 * CS_MINUTE), "Running");
    cr_expect_str_eq(cs_test_at(trace, RECORDING("1"), 19 * CS_MINUTE), "working");
    cr_expect_str_eq(cs_test_at(trace, RECORDING("1"), 20 * CS_MINUTE), "not working");
    trace = run(arena, ROOMS, DO("1m", "CutLink", "\"domain\": \"H\"") ", " PC_OFF("REC1"));
    cr_expect_str_eq(links_of(arena, trace), "replaces 1, ", "the cameras are not in the host");
    cs_arena_free(arena);
}

Test(components, only_a_recording_server_that_is_installed_and_away_waits)
{
    struct cs_arena *arena = cs_arena_new(MUCH);
    cs_models_prepare();
    struct cs_world *w = cs_world_new(arena, scenario(arena, "", ""));
    cs_world_reset(w, 1, 0);
    int recorder = cs_component_of_type(w, CS_C_RECORDING_SERVER);
    int copy = w->first_copy[recorder];
    w->copy_runs[copy].state = CS_COPY_STOPPED;
    cr_expect(cs_recorder_look(w, copy));
    cr_expect(!cs_recorder_look(w, copy));
    cr_expect_eq(w->g->recorders_waiting, 1);
    w->copy_runs[copy].state = CS_COPY_ABSENT;
    cr_expect(cs_recorder_look(w, copy));
    cr_expect_eq(w->g->recorders_waiting, 0);
    w->copy_runs[copy].state = CS_COPY_STOPPED;
    cr_expect(cs_recorder_look(w, copy));
    cs_standbys_assign(w);
    w->copy_runs[w->copy_runs[copy].partner].state = CS_COPY_STANDING_IN;
    w->copy_runs[copy].state = CS_COPY_RUNNING;
    cr_expect(cs_recorder_look(w, copy));
    cr_expect_eq(cs_standby_of(w, recorder), CS_NONE);
    cs_arena_free(arena);
}
