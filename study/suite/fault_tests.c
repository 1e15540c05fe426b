/* The tests of single faults: power, networks, the witness, crashes and recording servers. */
#include <string.h>

#include "models/sql/hosting.h"
#include "study/suite/draft.h"

static void lose_power(struct cs_test_draft *draft, int machine)
{
    const char *name = cs_machine_called(draft->design, machine);
    (void)cs_draft_fault(draft, CS_V_POWER_LOSS, machine);
    (void)cs_draft_repair(draft, CS_V_POWER_ON, machine);
    const bool is_taken_over = cs_draft_takeover(draft, machine, "fault");
    const bool waits = draft->promise == CS_PROMISE_AFTER_WAIT;
    for (int g = 0; g < draft->design->sql.n_groups; g++) {
        const struct cs_availability_group *group = &draft->design->sql.groups[g];
        const int replica = cs_replica_on(group, machine);
        if (replica != CS_NONE && replica != group->primary) {
            CS_EXPECT(draft, "{'replica':{'resource':$,'node':$},'is':'SECONDARY','atEnd':true}",
                      draft->design->resources[group->resource].name, name);
        }
    }
    draft->takes_slowest = true;
    draft->title = CS_DRAFT_TEXT(draft, "Power loss of %s", name);
    draft->description = CS_DRAFT_TEXT(
        draft,
        waits           ? "%s loses power for %s. Then all services must return."
        : is_taken_over ? "%s loses power for %s. Another node must take over."
                        : "%s loses power for %s. The other nodes must carry on without it.",
        name, cs_draft_span(draft, CS_TEST_REPAIR));
}

/* ---- Networks ---- */

static int heartbeat_networks(const struct cs_design *design, int node)
{
    int count = 0;
    for (int i = 0; i < design->n_networks; i++) {
        count += (design->networks[i].props[CS_P_ROLE].value & 1) != 0 &&
                 (design->networks[i].nodes >> node & 1) != 0;
    }
    return count;
}

/* The machine whose cable the test pulls: the owner of the role that uses the network. CS_NONE: the
 * whole network fails instead. */
static int cabled_machine(const struct cs_test_draft *draft, int network)
{
    const struct cs_design *design = draft->design;
    const struct cs_tested *tested = draft->tested;
    const struct cs_network *it = &design->networks[network];
    if (tested->server >= design->n_nodes) {
        return design->computers[tested->server - design->n_nodes].network == network
                   ? tested->server
                   : CS_NONE;
    }
    const bool is_of_storage = (design->storage_networks >> network & 1) != 0;
    if (it->nodes == 0 || (it->props[CS_P_ROLE].value != 3 && !is_of_storage)) {
        return CS_NONE;
    }
    const int user = is_of_storage && tested->sql_role != CS_NONE ? tested->owners[tested->sql_role]
                                                                  : tested->server;
    return user != CS_NONE && (it->nodes >> user & 1) != 0 ? user : __builtin_ctzll(it->nodes);
}

static bool has_address_on(const struct cs_design *design, int role, int network)
{
    for (int r = 0; r < design->n_resources; r++) {
        const struct cs_resource *it = &design->resources[r];
        if (it->group == role && it->type == CS_TYPE_IP_ADDRESS && it->network == network) {
            return true;
        }
    }
    return false;
}

static void pull_cable(struct cs_test_draft *draft, int network, int machine)
{
    const struct cs_design *design = draft->design;
    const char *name = design->networks[network].name, *server = cs_machine_called(design, machine);
    const int role = draft->tested->role;
    cs_edit_set(&draft->edit, cs_draft_fault(draft, CS_V_PULL_CABLE, machine), "'network':$", name);
    cs_edit_set(&draft->edit, cs_draft_repair(draft, CS_V_PLUG_CABLE, machine), "'network':$",
                name);
    /* Without a second heartbeat network, the disconnected node may be the one that keeps
     * quorum. */
    const bool can_move = machine < design->n_nodes && design->n_nodes > 1 &&
                          heartbeat_networks(design, machine) >
                              (design->networks[network].props[CS_P_ROLE].value & 1);
    const char *outcome = "Then all services must return.";
    if (can_move && role != CS_NONE && draft->tested->owners[role] == machine &&
        has_address_on(design, role, network)) {
        bool *is_spared = CS_NEW_ARRAY(draft->edit.arena, bool, (size_t)design->n_groups);
        for (int g = 0; g < design->n_groups; g++) {
            is_spared[g] = !has_address_on(design, g, network);
        }
        draft->is_spared = is_spared;
        outcome = cs_draft_takeover(draft, machine, "fault") ? "Another node must take over."
                                                             : outcome;
    } else if (can_move && (design->storage_networks >> network & 1) != 0) {
        draft->promise = CS_PROMISE_RECOVERY;
        outcome = "Another path to the storage, or another node, must take over.";
    }
    if (draft->promise == CS_PROMISE_AFTER_WAIT) {
        cs_draft_operator(draft);
    }
    draft->title = CS_DRAFT_TEXT(draft, "%s loses network %s", server, name);
    draft->description = CS_DRAFT_TEXT(draft, "%s is disconnected from network %s for %s. %s",
                                       server, name, cs_draft_span(draft, CS_TEST_REPAIR), outcome);
}

static void lose_network(struct cs_test_draft *draft, int network)
{
    const struct cs_design *design = draft->design;
    const char *name = design->networks[network].name;
    const int machine = cabled_machine(draft, network);
    if (machine != CS_NONE) {
        pull_cable(draft, network, machine);
        return;
    }
    cs_edit_set(&draft->edit, cs_draft_fault(draft, CS_V_FAIL_NETWORK, CS_NONE), "'network':$",
                name);
    cs_edit_set(&draft->edit, cs_draft_repair(draft, CS_V_REPAIR_NETWORK, CS_NONE), "'network':$",
                name);
    const bool is_spare = !design->lacks_cluster &&
                          design->networks[network].props[CS_P_ROLE].value == 1;
    draft->promise = is_spare ? CS_PROMISE_NO_OUTAGE : CS_PROMISE_AFTER_WAIT;
    draft->title = CS_DRAFT_TEXT(draft, "Failure of network %s", name);
    draft->description = CS_DRAFT_TEXT(
        draft,
        is_spare ? "Network %s fails for %s. The nodes must stay in contact over another network."
                 : "Network %s fails for %s. Then all services must return.",
        name, cs_draft_span(draft, CS_TEST_REPAIR));
}

/* ---- The witness and the storage ---- */

static void lose_witness(struct cs_test_draft *draft)
{
    const struct cs_design *design = draft->design;
    const struct cs_resource *witness = &design->resources[design->witness];
    const char *disk = witness->disk == CS_NONE ? nullptr : design->disks[witness->disk].name;
    cs_edit_set(
        &draft->edit,
        cs_draft_fault(draft, disk != nullptr ? CS_V_FAIL_DISK : CS_V_FAIL_WITNESS, CS_NONE),
        "'disk':$", disk);
    cs_edit_set(
        &draft->edit,
        cs_draft_repair(draft, disk != nullptr ? CS_V_REPAIR_DISK : CS_V_REPAIR_WITNESS, CS_NONE),
        "'disk':$", disk);
    CS_DO(draft,
          "{'after':'repair','delay':'2m','do':'Start-ClusterResource','resource':$,'"
          "mayHaveNoEffect':true}",
          witness->name);
    CS_EXPECT(draft, "{'resource':$,'is':'working','atEnd':true}", witness->name);
    draft->promise = CS_PROMISE_NO_OUTAGE;
    draft->title = "Loss of the witness";
    draft->description = CS_DRAFT_TEXT(
        draft, "The witness fails for %s. The nodes must keep the quorum without it.",
        cs_draft_span(draft, CS_TEST_REPAIR));
}

static void lose_storage(struct cs_test_draft *draft)
{
    (void)cs_draft_fault(draft, CS_V_FAIL_STORAGE, CS_NONE);
    (void)cs_draft_repair(draft, CS_V_REPAIR_STORAGE, CS_NONE);
    cs_draft_operator(draft);
    draft->title = "Failure of the storage";
    draft->description = CS_DRAFT_TEXT(
        draft, "The shared storage fails for %s, with all disks. Then all services must return.",
        cs_draft_span(draft, CS_TEST_REPAIR));
}

/* ---- Crashes ---- */

static void crash_replica(struct cs_test_draft *draft, int role)
{
    const struct cs_design *design = draft->design;
    const int node = draft->tested->owners[role] == CS_NONE ? 0 : draft->tested->owners[role];
    const bool fails_over = cs_automatic_partner(design, role) != CS_NONE;
    (void)cs_draft_fault(draft, CS_V_KILL_INSTANCE, node);
    (void)cs_draft_repair(draft, CS_V_REPAIR_INSTANCE, node);
    if (fails_over) {
        draft->promise = CS_PROMISE_RECOVERY;
        CS_EXPECT(draft, "{'group':$,'failovers':{'atLeast':1}}", design->groups[role].name);
    } else {
        cs_draft_operator(draft);
    }
    draft->title = CS_DRAFT_TEXT(draft, "Crash of SQL Server on %s", design->nodes[node].name);
    draft->description = CS_DRAFT_TEXT(
        draft,
        fails_over ? "SQL Server crashes on the primary replica, and is started again after %s. "
                     "Another replica must take over."
                   : "SQL Server crashes on the primary replica, and is started again after %s. "
                     "Then all services must return.",
        cs_draft_span(draft, CS_TEST_REPAIR));
}

static void crash_service(struct cs_test_draft *draft, int resource)
{
    const struct cs_resource *it = &draft->design->resources[resource];
    if (cs_availability_group_as(draft->design, resource) != CS_NONE) {
        crash_replica(draft, it->group);
        return;
    }
    cs_edit_set(&draft->edit, cs_draft_fault(draft, CS_V_KILL_SERVICE, CS_NONE), "'resource':$",
                it->name);
    CS_EXPECT(draft, "{'resource':$,'is':'Online','within':'0s','after':'fault'}", it->name);
    draft->promise = CS_PROMISE_RECOVERY;
    draft->cites = "facts O43";
    draft->title = CS_DRAFT_TEXT(draft, "Crash of %s", it->name);
    draft->description = CS_DRAFT_TEXT(draft, "%s crashes once. The cluster must start it again.",
                                       it->name);
}

static void crash_on_pair(struct cs_test_draft *draft, int component)
{
    const char *name = component == CS_NONE ? "SQL Server"
                                            : draft->design->components[component].name;
    if (component == CS_NONE) {
        (void)cs_draft_fault(draft, CS_V_KILL_SERVICE, draft->tested->server);
    } else {
        cs_edit_set(&draft->edit, cs_draft_fault(draft, CS_V_KILL_COMPONENT, CS_NONE),
                    "'component':$", name);
    }
    draft->promise = CS_PROMISE_RECOVERY;
    draft->title = CS_DRAFT_TEXT(draft, "Crash of %s", name);
    draft->description = CS_DRAFT_TEXT(
        draft, "%s crashes once. Management Server Failover must start it again.", name);
}

/* ---- Recording servers, and other computers ---- */

static void lose_in_turn(struct cs_test_draft *draft, const int *computers, int count)
{
    for (int i = 0; i < count; i++) {
        const char *name = draft->design->computers[computers[i]].name;
        const char *id = i == 0 ? "fault" : CS_DRAFT_TEXT(draft, "fault-%d", i + 1);
        draft->last = CS_FIRST_FAULT + i * (CS_TEST_REPAIR + 15 * CS_MINUTE);
        CS_DO(draft, "{'id':$,'at':$,'do':'PowerLoss','computer':$}", id,
              cs_draft_time(draft, draft->last), name);
        CS_DO(draft, "{'after':$,'delay':$,'do':'PowerOn','computer':$}", id,
              cs_draft_time(draft, CS_TEST_REPAIR), name);
    }
    draft->last += CS_TEST_REPAIR;
    draft->promise = CS_PROMISE_RECOVERY;
}

static void lose_spares(struct cs_test_draft *draft)
{
    const int count = draft->tested->n_spares;
    const char *first = draft->design->computers[draft->tested->spares[0]].name;
    lose_in_turn(draft, draft->tested->spares, count);
    draft->title = count == 1 ? CS_DRAFT_TEXT(draft, "Power loss of %s", first)
                              : "Power loss of other servers";
    draft->description =
        count == 1 ? CS_DRAFT_TEXT(draft, "%s loses power for %s. No service may depend on it.",
                                   first, cs_draft_span(draft, CS_TEST_REPAIR))
                   : CS_DRAFT_TEXT(draft,
                                   "%d servers lose power for %s, one after the other. No service "
                                   "may depend on any one of them.",
                                   count, cs_draft_span(draft, CS_TEST_REPAIR));
}

/* Tests at most CS_TEST_RECORDERS recording servers, spread evenly over the list sorted by name. */
static void lose_recorders(struct cs_test_draft *draft, bool is_hot)
{
    const struct cs_design *design = draft->design;
    int *all = CS_NEW_ARRAY(draft->edit.arena, int, (size_t)design->n_components);
    int count = 0, chosen[CS_TEST_RECORDERS] = {0};
    for (int c = 0; c < design->n_components; c++) {
        all[count] = design->components[c].computer;
        count += cs_is_tested_recorder(&design->components[c], is_hot);
    }
    cs_sort_computers(design, all, count);
    const int tested = count < CS_TEST_RECORDERS ? count : CS_TEST_RECORDERS;
    for (int i = 0; i < tested; i++) {
        chosen[i] = all[tested == 1 ? 0 : i * (count - 1) / (tested - 1)];
    }
    lose_in_turn(draft, chosen, tested);
    draft->is_of_recorders = draft->takes_slowest = true;
    draft->title = is_hot ? "Failover of a recording server to its hot standby"
                          : "Failover of a recording server";
    draft->description =
        count == 1
            ? CS_DRAFT_TEXT(
                  draft,
                  "%s loses power for %s. A failover recording server must take over its cameras.",
                  design->computers[all[0]].name, cs_draft_span(draft, CS_TEST_REPAIR))
            : CS_DRAFT_TEXT(draft,
                            "%s recording servers lose power for %s, one after the other. Each "
                            "time, a failover recording server must take over the cameras.",
                            tested < count ? CS_DRAFT_TEXT(draft, "%d of the %d", tested, count)
                                           : CS_DRAFT_TEXT(draft, "%d", count),
                            cs_draft_span(draft, CS_TEST_REPAIR));
}

static void lose_lone_recorder(struct cs_test_draft *draft, const struct cs_component *recorder)
{
    lose_in_turn(draft, &recorder->computer, 1);
    draft->promise = CS_PROMISE_AFTER_WAIT;
    draft->is_of_recorders = true;
    draft->title = "Loss of a recording server without a standby";
    draft->description = CS_DRAFT_TEXT(
        draft, "%s loses power for %s. Its cameras must be recorded again when it is back.",
        draft->design->computers[recorder->computer].name, cs_draft_span(draft, CS_TEST_REPAIR));
}

/* ---- Any failure of the catalogue ---- */

static cs_time mean_start(const struct cs_design *design)
{
    const struct cs_duration start = cs_array_start_time(design);
    return cs_dist_mean(&start.dist);
}

/* Adds the steps with ids such as "fault", "fault2" …, and returns the time of the last. If the
 * storage has to start up, its return gets the id without a number, because all else waits for
 * it. */
static cs_time add_steps(struct cs_test_draft *draft, const char *id,
                         const struct cs_operation *operation, cs_time at, bool is_repair)
{
    cs_time last = at;
    const size_t count = operation->n_steps;
    const bool starts_storage = count > 1 && operation->steps[0].verb == CS_V_POWER_ON &&
                                operation->steps[count - 1].verb == CS_V_REPAIR_STORAGE &&
                                operation->steps[count - 1].delay == mean_start(draft->design);
    for (size_t i = 0; i < count; i++) {
        const struct cs_action_spec *step = &operation->steps[i];
        const size_t number = (i + starts_storage) % count;
        struct cs_action_spec written = *step;
        if (starts_storage && number == 0) { /* so that the delay follows a changed StartTime */
            written.flags |= CS_O_POWER_LOSS;
            written.delay = 0;
        }
        struct cs_text json = {0};
        cs_fault_action_json(&json, nullptr, draft->design, &written);
        cJSON *action = CS_DO(draft, "{'id':$,'at':$}",
                              number == 0 ? id : CS_DRAFT_TEXT(draft, "%s%zu", id, number + 1),
                              cs_draft_time(draft, at + written.delay));
        cs_draft_copy(draft, action, json.bytes);
        if (is_repair || operation->n_steps > 1) { /* the cluster may have done this step already */
            cs_edit_set(&draft->edit, action, "'mayHaveNoEffect':true");
        }
        cs_text_free(&json);
        last = at + step->delay > last ? at + step->delay : last;
    }
    return last;
}

static void suffer(struct cs_test_draft *draft, const struct cs_failure *failure)
{
    draft->last = add_steps(draft, "fault", &failure->fault, CS_FIRST_FAULT, false);
    if (failure->repair.n_steps > 0) {
        draft->last = add_steps(draft, "repair", &failure->repair, draft->last + CS_TEST_REPAIR,
                                true);
        cs_draft_operator(draft);
    }
    draft->last += CS_HOUR; /* for a retry of the cluster */
    draft->title = failure->title;
    draft->description = "All services must work again in the end.";
}

/* Monitoring restarts a hung service, so a hang gets no repair action. */
static void survive(struct cs_test_draft *draft, const struct cs_failure *failure)
{
    const bool is_hang = cs_is_hang(failure->fault.steps->verb);
    draft->last = add_steps(draft, "fault", &failure->fault, CS_FIRST_FAULT, false);
    if (!is_hang) {
        draft->last = add_steps(draft, "repair", &failure->repair, draft->last + CS_TEST_REPAIR,
                                false);
        cs_draft_operator(draft);
    }
    draft->promise = CS_PROMISE_RECOVERY;
    draft->title = failure->title;
    draft->description = is_hang ? CS_DRAFT_TEXT(draft, "%s hangs. The monitoring must restart it.",
                                                 failure->subject)
                                 : CS_DRAFT_TEXT(draft,
                                                 "The failure is repaired after %s. The design "
                                                 "must recover without waiting for that.",
                                                 cs_draft_span(draft, CS_TEST_REPAIR));
}

/* ---- Planned work ---- */

static void move(struct cs_test_draft *draft, const struct cs_failure *failure)
{
    const struct cs_design *design = draft->design;
    const struct cs_tested *tested = draft->tested;
    draft->last = add_steps(draft, "fault", &failure->fault, CS_FIRST_FAULT, false);
    draft->promise = CS_PROMISE_RECOVERY;
    draft->title = "Planned move";
    if (failure->fault.steps->verb == CS_V_SWITCH_PAIR) {
        CS_EXPECT(draft, "{'pairNode':$,'is':'PRIM','atEnd':true}",
                  design->computers[design->pair.computers[CS_SECONDARY]].name);
        draft->description = "An administrator swaps the nodes. The other one must take over.";
        return;
    }
    const char *role = design->groups[tested->role].name;
    CS_EXPECT(draft, "{'group':$,'is':'Online','on':$,'within':'0s','after':'fault'}", role,
              design->n_nodes == 2 ? design->nodes[1 - tested->server].name : nullptr);
    draft->description = CS_DRAFT_TEXT(
        draft, "An administrator moves role %s to another node. It must come online there.", role);
}

static void drain(struct cs_test_draft *draft)
{
    const int node = draft->tested->server;
    cs_edit_set(&draft->edit, cs_draft_fault(draft, CS_V_SUSPEND_CLUSTER_NODE, node),
                "'drain':true");
    (void)cs_draft_repair(draft, CS_V_RESUME_CLUSTER_NODE, node);
    (void)cs_draft_takeover(draft, node, "fault");
    draft->title = "Drain of a node";
    draft->description = CS_DRAFT_TEXT(
        draft, "An administrator pauses %s for %s, and drains it. Another node must take over.",
        draft->design->nodes[node].name, cs_draft_span(draft, CS_TEST_REPAIR));
}

/* ---- All kinds ---- */

/* Returns false for a kind whose test depends on `subject` or `failure`. */
static bool draft_by_kind(struct cs_test_draft *draft, enum cs_test_kind kind)
{
    static void (*const drafters[CS_TEST_CATALOGUE + 1])(struct cs_test_draft *) = {
        [CS_TEST_RESTART] = cs_draft_restart,   [CS_TEST_DISK] = cs_draft_disk,
        [CS_TEST_CRASHES] = cs_draft_crashes,   [CS_TEST_CONFIGURATOR] = cs_draft_configurator,
        [CS_TEST_UNPAUSED] = cs_draft_unpaused, [CS_TEST_LIMIT] = cs_draft_failover_limit,
        [CS_TEST_RESTORE] = cs_draft_restore,   [CS_TEST_DRAIN] = drain,
        [CS_TEST_SPARES] = lose_spares,         [CS_TEST_WITNESS] = lose_witness,
        [CS_TEST_STORAGE] = lose_storage};
    if (drafters[kind] != nullptr) {
        drafters[kind](draft);
    }
    return drafters[kind] != nullptr;
}

void cs_draft_test(struct cs_test_draft *draft, const struct cs_design_test *test)
{
    draft->wait = CS_TEST_REPAIR;
    if (draft_by_kind(draft, test->kind)) {
        return;
    }
    switch ((int)test->kind) {
    case CS_TEST_MOVE:
        move(draft, test->failure);
        break;
    case CS_TEST_SECOND_CRASH:
        cs_draft_second_crash(draft, test->subject);
        break;
    case CS_TEST_POWER_LOSS:
        lose_power(draft, test->subject);
        break;
    case CS_TEST_NETWORK:
        lose_network(draft, test->subject);
        break;
    case CS_TEST_SERVICE_CRASH:
        crash_service(draft, test->subject);
        break;
    case CS_TEST_PAIR_CRASH:
        crash_on_pair(draft, test->subject);
        break;
    case CS_TEST_RECORDER:
        lose_recorders(draft, test->subject == 1);
        break;
    case CS_TEST_LONE_RECORDER:
        lose_lone_recorder(draft, &draft->design->components[test->subject]);
        break;
    case CS_TEST_SAFE:
        cs_draft_safe_test(draft, test->safe);
        break;
    case CS_TEST_SURVIVED:
        survive(draft, test->failure);
        break;
    default:
        suffer(draft, test->failure);
        break;
    }
}
