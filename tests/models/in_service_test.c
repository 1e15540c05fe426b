/* The state in which a cluster was found, a disk for logs, and what links and standbys carry. */
#include <criterion/criterion.h>

#include "tests/models/outline.h"
#include "vocabulary/capacity.h"

static struct cs_arena *arena;

static void begin(void)
{
    arena = cs_arena_new((size_t)1 << 28);
}

static void end(void)
{
    cs_arena_free(arena);
}

static const struct cs_trace *run(const char *design, const char *changes, const char *actions)
{
    return cs_test_run(arena, cs_outline_scenario(arena, design, changes, actions), nullptr);
}

/* The last record that says this; NULL. */
static const struct cs_record *last_with(const struct cs_trace *trace, const char *what)
{
    const struct cs_record *found = nullptr;
    for (size_t i = 0; i < trace->count; i++) {
        found = cs_same_text(trace->records[i].what, what) ? &trace->records[i] : found;
    }
    return found;
}

Test(in_service_models, any_one_part_that_was_found_failed_degrades_the_design, .init = begin,
     .fini = end)
{
    enum { PLACES = 2, FAULTS = 4 * PLACES };
    for (int fault = 0; fault <= FAULTS; fault++) {
        struct cs_network networks[PLACES] = {};
        struct cs_node nodes[PLACES] = {};
        struct cs_availability_group groups[PLACES] = {{.n_replicas = PLACES},
                                                       {.n_replicas = PLACES}};
        const struct cs_design design = {.networks = networks,
                                         .n_networks = PLACES,
                                         .nodes = nodes,
                                         .n_nodes = PLACES,
                                         .sql = {.groups = groups, .n_groups = PLACES}};
        const int kind = fault / PLACES, place = fault % PLACES;
        networks[place].found_failed = kind == 0;
        nodes[place].found = kind == 1 ? CS_FOUND_DOWN : CS_FOUND_UP;
        groups[0].replicas[place].is_found_suspended = kind == 2;
        groups[1].replicas[place].is_found_suspended = kind == 3;
        cr_expect_eq(cs_is_degraded(&design), fault < FAULTS, "fault %d", fault);
    }
}

Test(in_service_models, a_database_needs_the_disk_of_its_log, .init = begin, .fini = end)
{
    const struct cs_trace *trace = run(
        "xprotect",
        "'Storage.Disks[+]': {'Name': 'Logs', 'Volume': 'L:\\\\'}, "
        "'Groups[SQL Server (SQLCLUSTER)].Resources[+]': {'Name': 'Log Disk', 'ResourceType': "
        "'Physical Disk', 'Disk': 'Logs'}, 'SqlServer.Databases[Surveillance].Disk': 'Data', "
        "'SqlServer.Directories': [{'Usage': 'User Database Log Directory', 'Path': 'L:\\\\Log'}]",
        "100 FailDisk disk:Logs");
    cr_expect_str_eq(cs_test_at(trace, "client/Log in", 90 * CS_SECOND), "working");
    cr_expect_str_eq(cs_test_at(trace, "client/Log in", 130 * CS_SECOND), "not working");
}

static int64_t loss_over(const char *bandwidth)
{
    const char *text = cs_arena_printf(
        arena,
        "{\"design\": \"designs/recovery-site.json\", \"until\": \"20m\", \"expect\": [], "
        "\"changes\": {\"FaultDomains[Site B].Bandwidth\": \"%s\", "
        "\"SqlServer.Databases[AppData].LogRate\": 5000}, \"actions\": ["
        "{\"at\": \"1m\", \"do\": \"FailDomain\", \"domain\": \"Site A\"}, "
        "{\"at\": \"5m\", \"do\": \"Start-ClusterNode\", \"node\": \"N3\", \"forceQuorum\": true}, "
        "{\"at\": \"9m\", \"do\": \"Switch-SqlAvailabilityGroup\", \"group\": \"SQL Server\", "
        "\"allowDataLoss\": true}]}",
        bandwidth);
    const struct cs_trace *trace = cs_test_run(arena, cs_test_scenario(arena, text), nullptr);
    for (size_t i = 0; i < trace->count; i++) {
        if (trace->records[i].kind == CS_KIND_LOSS) {
            return trace->records[i].value;
        }
    }
    return 0;
}

Test(in_service_models, a_replica_that_falls_behind_without_end_loses_all_data, .init = begin,
     .fini = end)
{
    /* The log is 40 Mbit/s. */
    cr_expect_eq(loss_over("30 Mbit/s"), -1);
    cr_expect_gt(loss_over("100 Mbit/s"), 0);
}

#define SIZED                                                                                      \
    "'XProtect.BitRate': '8 Mbit/s', 'XProtect.Components[Recording Server REC1].Cameras': 50, "   \
    "'XProtect.Components[Recording Server REC2].Cameras': 50, "                                   \
    "'XProtect.Components[Failover Recording Server FOREC1].VideoStorage': '5 TB'"

Test(in_service_models, no_video_arrives_at_a_standby_without_a_cable, .init = begin, .fini = end)
{
    cr_expect_null(
        last_with(run("xprotect", SIZED, "100 PowerLoss computer:REC1"), CS_NOTE_VIDEO_ARRIVES));
    const struct cs_record *note = last_with(
        run("xprotect", SIZED,
            "100 PowerLoss computer:REC1, 600 PullCable computer:FOREC1 network:Public"),
        CS_NOTE_VIDEO_ARRIVES);
    cr_assert_not_null(note);
    cr_expect_eq(note->value, 0);
}
