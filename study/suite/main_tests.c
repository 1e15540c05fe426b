/* The tests of a node restart, of lost disks and data, and of the Server Configurator. */
#include "models/actions/hazards.h"
#include "models/actions/restores.h"
#include "models/sql/data_places.h"
#include "models/sql/hosting.h"
#include "sim/base/caseless.h"
#include "study/faults/configurator.h"
#include "study/suite/draft.h"

void cs_draft_restart(struct cs_test_draft *draft)
{
    const int server = draft->tested->server;
    const char *name = cs_machine_called(draft->design, server);
    (void)cs_draft_fault(draft, CS_V_RESTART_COMPUTER, server);
    const bool is_taken_over = cs_draft_takeover(draft, server, "fault");
    draft->promise = CS_PROMISE_RECOVERY;
    draft->title = server < draft->design->n_nodes || draft->design->pair.present
                       ? "Node restart"
                       : "Server restart";
    draft->description = CS_DRAFT_TEXT(draft,
                                       is_taken_over
                                           ? "%s is restarted. Another node must take over."
                                           : "%s is restarted. All services must return.",
                                       name);
    draft->cites = is_taken_over && server < draft->design->n_nodes ? "facts O34, O35" : nullptr;
}

/* ---- Disk loss ---- */

static void lose_replica_disk(struct cs_test_draft *draft)
{
    const struct cs_design *design = draft->design;
    const int role = draft->tested->sql_role;
    const struct cs_availability_group *group = &design->sql.groups[0];
    const int node = group->replicas[group->primary].node,
              partner = cs_automatic_partner(design, role);
    (void)cs_draft_fault(draft, CS_V_FAIL_REPLICA_DISK, node);
    (void)cs_draft_repair(draft, CS_V_REPAIR_REPLICA_DISK, node);
    const bool fails_over = partner != CS_NONE &&
                            design->resources[group->resource].props[CS_P_DB_FAILOVER].value != 0;
    if (fails_over) {
        draft->promise = CS_PROMISE_RECOVERY;
        CS_EXPECT(draft, "{'group':$,'failovers':{'atLeast':1}}", design->groups[role].name);
    } else {
        CS_DO(draft,
              "{'after':'repair','delay':'2m','do':'Set-DatabaseOnline','mayHaveNoEffect':true}");
    }
    draft->description = CS_DRAFT_TEXT(
        draft,
        fails_over ? "%s loses the disk with its databases for %s. Another replica must take over."
                   : "%s loses the disk with its databases for %s. The availability group isn't "
                     "set to fail over for that, so an operator sets them online afterwards.",
        design->nodes[node].name, cs_draft_span(draft, CS_TEST_REPAIR));
}

/* A server outside a cluster is down without its volume, so a power loss simulates the disk loss.
 * The action's id names the volume. */
static void lose_volume(struct cs_test_draft *draft, int computer)
{
    const int machine = draft->design->n_nodes + computer;
    const char *name = cs_machine_called(draft->design, machine);
    const char *id = CS_DRAFT_TEXT(draft, "Volume of %s - fault", name);
    cs_edit_set(&draft->edit, cs_draft_fault(draft, CS_V_POWER_LOSS, machine), "'id':$", id);
    (void)cs_draft_repair(draft, CS_V_POWER_ON, machine);
    draft->description = CS_DRAFT_TEXT(
        draft,
        cs_draft_takeover(draft, machine, id)
            ? "%s loses its disk, and is down for %s. The other node must take over."
            : "%s loses its disk, and is down for %s. Then all services must return.",
        name, cs_draft_span(draft, CS_TEST_REPAIR));
}

/* Fails the main disk, or the first shared disk if there is no main disk. The same scenario fits
 * the design with and without a mirror. */
static void lose_shared_disk(struct cs_test_draft *draft)
{
    const struct cs_design *design = draft->design;
    const int disk = cs_main_disk(draft->tested);
    const char *name = design->disks[disk == CS_NONE ? 0 : disk].name;
    cs_edit_set(&draft->edit, cs_draft_fault(draft, CS_V_FAIL_DISK, CS_NONE),
                "'disk':$,'oneCopy':true", name);
    cs_edit_set(&draft->edit, cs_draft_repair(draft, CS_V_REPAIR_DISK, CS_NONE),
                "'disk':$,'oneCopy':true", name);
    for (int r = 0; r < design->n_resources && disk != CS_NONE; r++) {
        if (design->resources[r].disk == disk) {
            CS_DO(draft,
                  "{'after':'repair','delay':'2m','do':'Start-ClusterGroup','group':$,'"
                  "mayHaveNoEffect':true}",
                  design->groups[design->resources[r].group].name);
        }
    }
    draft->cites = "facts O67";
    draft->description = CS_DRAFT_TEXT(
        draft,
        "The shared disk %s fails, so no failover can help. After %s it returns with its data, "
        "and an operator starts what needs it.",
        name, cs_draft_span(draft, CS_TEST_REPAIR));
}

static void lose_array(struct cs_test_draft *draft)
{
    const char *name = draft->design->infrastructure.mirror.arrays[0].name;
    const bool survives = draft->tested->survives_array;
    if (cs_main_disk(draft->tested) != CS_NONE) {
        lose_shared_disk(draft);
    } else {
        cs_edit_set(&draft->edit, cs_draft_fault(draft, CS_V_FAIL_ARRAY, CS_NONE), "'array':$",
                    name);
        cs_edit_set(&draft->edit, cs_draft_repair(draft, CS_V_REPAIR_ARRAY, CS_NONE), "'array':$",
                    name);
    }
    if (!survives || cs_main_disk(draft->tested) == CS_NONE) {
        cs_draft_operator(draft);
    }
    draft->cites = nullptr;
    draft->promise = survives ? CS_PROMISE_RECOVERY : CS_PROMISE_AFTER_WAIT;
    draft->description = CS_DRAFT_TEXT(draft, "%s%s fails for %s, with one copy of each disk. %s",
                                       cs_caseless_begins(name, "array") ? "" : "Array ", name,
                                       cs_draft_span(draft, CS_TEST_REPAIR),
                                       survives ? "The other array must take over."
                                                : "Then all services must return.");
}

/* Whether the databases, or the disk of the main role, are on mirrored storage. */
static bool is_mirrored(const struct cs_test_draft *draft)
{
    const struct cs_design *design = draft->design;
    const int computer = cs_database_computer(design);
    return design->infrastructure.mirror.present &&
           (cs_main_disk(draft->tested) != CS_NONE ||
            (computer != CS_NONE &&
             cs_machine_place(design, design->n_nodes + computer).type == CS_PLACE_STORAGE) ||
            (design->sql.n_groups > 0 && cs_machine_place(design, 0).type == CS_PLACE_STORAGE));
}

void cs_draft_disk(struct cs_test_draft *draft)
{
    const struct cs_design *design = draft->design;
    int disk = cs_main_disk(draft->tested);
    draft->title = "Disk loss";
    if (is_mirrored(draft)) {
        lose_array(draft);
    } else if (disk == CS_NONE && design->sql.n_groups > 0) {
        lose_replica_disk(draft);
    } else if (disk == CS_NONE && cs_database_computer(design) != CS_NONE) {
        lose_volume(draft, cs_database_computer(design));
    } else {
        lose_shared_disk(draft);
    }
}

/* ---- A restore ---- */

bool cs_is_restored_in_test(const struct cs_design *design, int database)
{
    const struct cs_database *it = &design->sql.databases[database];
    bool is = !it->is_system && !it->is_tempdb && it->props[CS_P_BACKUP_INTERVAL].value > 0;
    for (int h = 0; is && h < design->n_hazards; h++) {
        const struct cs_hazard *hazard = &design->hazards[h];
        is = hazard->kind != CS_HZ_DATABASE_DAMAGE || hazard->steps->database != database ||
             !hazard->is_ruled_out;
    }
    return is;
}

void cs_draft_restore(struct cs_test_draft *draft)
{
    const struct cs_design *design = draft->design;
    const char *name = nullptr;
    int count = 0;
    draft->wait = 5 * CS_MINUTE; /* the design review covers slower decisions to restore */
    for (int d = 0; d < design->sql.n_databases; d++) {
        if (!cs_is_restored_in_test(design, d)) {
            continue;
        }
        const struct cs_database *it = &design->sql.databases[d];
        const char *id = ++count == 1 ? "fault" : CS_DRAFT_TEXT(draft, "fault%d", count);
        name = it->name;
        CS_DO(draft, "{'id':$,'at':$,'do':'DamageDatabase','database':$}", id,
              cs_draft_time(draft, CS_FIRST_FAULT), name);
        CS_DO(draft, "{'after':$,'delay':$,'do':'Restore-SqlDatabase','database':$}", id,
              cs_draft_time(draft, draft->wait), name);
        CS_EXPECT(draft, "{'database':$,'dataLoss':{'atMost':$}}", name,
                  cs_draft_time(draft, it->props[CS_P_BACKUP_INTERVAL].value));
    }
    draft->last = CS_FIRST_FAULT + draft->wait + cs_longest_restore(design);
    draft->title = "Restore from a backup";
    draft->description = CS_DRAFT_TEXT(
        draft,
        "%s destroyed. After %s, an operator restores the last backup. Only the changes since then "
        "may be lost.",
        count == 1 ? CS_DRAFT_TEXT(draft, "Database %s is", name)
                   : CS_DRAFT_TEXT(draft, "%d databases are", count),
        cs_draft_span(draft, draft->wait));
}

/* ---- The Server Configurator ---- */

void cs_draft_configurator(struct cs_test_draft *draft)
{
    const struct cs_design *design = draft->design;
    const int computer = cs_management_computer(design);
    const int server = computer != CS_NONE ? design->n_nodes + computer : draft->tested->server;
    const char *name = cs_machine_called(design, server);
    draft->title = "Configuration change";
    draft->promise = CS_PROMISE_RECOVERY;
    draft->last = CS_FIRST_FAULT;
    if (computer != CS_NONE) {
        /* The id gives the Configurator the random durations that it has in the evaluation. */
        cs_edit_set(&draft->edit, cs_draft_fault(draft, CS_V_CONFIGURE_SERVER, server), "'id':$",
                    cs_injected_id(draft->edit.arena, 0));
        draft->description = CS_DRAFT_TEXT(
            draft, "An administrator runs the Server Configurator on %s. The change must succeed.",
            name);
        return;
    }
    struct cs_arena *arena = draft->edit.arena;
    const struct cs_operation procedure = cs_configurator_procedure(arena, design, server, nullptr);
    for (size_t i = 0; i < procedure.n_steps; i++) {
        cs_draft_copy(draft, CS_DO(draft, "{}"), cs_sole_step_json(arena, design, &procedure, i));
    }
    CS_EXPECT(draft, "{'event':1069,'exactly':0}");
    CS_EXPECT(draft, "{'group':$,'failovers':{'exactly':0}}",
              design->groups[draft->tested->role].name);
    draft->cites = "guide, pages 7, 18 and 21; X180 to X184";
    draft->description = CS_DRAFT_TEXT(
        draft,
        "An administrator takes the XProtect services offline, runs the Server Configurator on %s, "
        "and brings them online again, with 1 min between the steps. The change must succeed, and "
        "the cluster "
        "must see no failure.",
        name);
}

void cs_draft_unpaused(struct cs_test_draft *draft)
{
    const struct cs_tested *tested = draft->tested;
    cs_edit_set(&draft->edit, cs_draft_fault(draft, CS_V_CONFIGURE_SERVER, tested->server),
                "'mayHaveNoEffect':true");
    CS_EXPECT(draft, "{'event':1069,'about':{'resource':$},'atLeast':1}",
              draft->design->resources[tested->program].name);
    draft->promise = CS_PROMISE_RECOVERY;
    draft->is_without_targets = true;
    draft->title = "Configuration change without pausing the cluster";
    draft->cites = "guide, pages 7, 18 and 21; X185";
    draft->description = CS_DRAFT_TEXT(
        draft,
        "By mistake, an administrator runs the Server Configurator on %s while the cluster watches "
        "the services. The cluster takes that for a failure, and the change may be lost. All "
        "services must return.",
        cs_machine_called(draft->design, tested->server));
}
