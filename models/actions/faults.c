/* models/actions/faults.c: what breaks, and what mends it. */
#include "models/actions/defects.h"
#include "models/actions/verbs.h"
#include "models/cluster/calls.h"
#include "models/cluster/health.h"
#include "models/cluster/network.h"
#include "models/cluster/resource.h"
#include "models/infrastructure/changes.h"
#include "models/infrastructure/domains.h"
#include "models/infrastructure/monitoring.h"
#include "models/infrastructure/virtual_machines.h"
#include "models/sql/hosting.h"
#include "models/sql/instance.h"
#include "models/sql/replica_acts.h"
#include "models/xprotect/components.h"
#include "models/xprotect/computer.h"

#include <string.h>

#define FAULT(name)                                                                                \
    static struct cs_outcome name(struct cs_world *w, const struct cs_action_spec *action,         \
                                  uint64_t record [[maybe_unused]])

uint64_t cs_tell_fault(struct cs_world *w, const struct cs_action_spec *action, const char *subject,
                       int node)
{
    bool repair = cs_verbs[action->verb].class == CS_VERB_REPAIR;
    return cs_emit(&w->kernel,
                   (struct cs_record){.kind = repair ? CS_KIND_REPAIR : CS_KIND_FAULT,
                                      .subject = subject,
                                      .object = node == CS_NONE ? NULL : w->names.node[node],
                                      .what = cs_verbs[action->verb].name});
}

/* ---- Hosts and their Cluster services ---- */

static struct cs_outcome to_host(struct cs_world *w, const struct cs_action_spec *action,
                                 int trigger)
{
    uint64_t seq = cs_tell_fault(w, action, w->names.host[action->node], CS_NONE);
    if (cs_verbs[action->verb].class == CS_VERB_FAULT) {
        w->nodes[action->node].broken_by = seq;
    }
    cs_tell_node(w, CS_CAST_HOST, action->node, trigger, 0);
    return cs_done();
}

/* The same for a computer beside the cluster. */
static struct cs_outcome to_computer(struct cs_world *w, const struct cs_action_spec *action,
                                     int trigger)
{
    (void)cs_tell_fault(w, action, w->names.computer[action->computer], CS_NONE);
    cs_post(&w->kernel, CS_CAST_COMPUTER, (uint32_t)action->computer, (uint8_t)trigger, 0);
    return cs_done();
}

static bool is_off(const struct cs_world *w, const struct cs_action_spec *action)
{
    return action->computer != CS_NONE ? w->computers[action->computer].state == CS_CPU_OFF
                                       : w->nodes[action->node].host == CS_HOST_OFF;
}

static int machine_of(const struct cs_world *w, const struct cs_action_spec *action)
{
    return action->computer != CS_NONE ? w->design->n_nodes + action->computer : action->node;
}

static bool lacks_supply(const struct cs_world *w, const struct cs_action_spec *action)
{
    return cs_placed_machines(w) > 0 && w->places[machine_of(w, action)].supply.lacks;
}

/* Decides whether a machine without supply starts when it can, in its place or on another host. */
static struct cs_outcome defer_power(struct cs_world *w, const struct cs_action_spec *action,
                                     const char *why)
{
    int machine = machine_of(w, action);
    const char *name = cs_power_name(w, machine);
    struct cs_outcome outcome = cs_supply_defer(w, &w->places[machine].supply, action, name, why);
    if (outcome.why == NULL) {
        cs_infrastructure_change(w, name, CS_NONE);
    }
    return outcome;
}

FAULT(power_loss)
{
    if (lacks_supply(w, action)) {
        return defer_power(w, action, "the machine is switched off");
    }
    if (cs_machine_is_stalled(w, machine_of(w, action))) {
        (void)cs_tell_fault(w, action, cs_power_name(w, machine_of(w, action)), CS_NONE);
        cs_stalled_machine_off(w, machine_of(w, action));
        return cs_done();
    }
    if (action->computer != CS_NONE) {
        return is_off(w, action) ? cs_refused("the computer has no power", 0)
                                 : to_computer(w, action, CS_CPU_ON_POWER_LOSS);
    }
    return is_off(w, action) ? cs_refused("the node has no power", 0)
                             : to_host(w, action, CS_HOST_ON_POWER_LOSS);
}

FAULT(power_on)
{
    if (lacks_supply(w, action)) {
        return defer_power(w, action, "the machine starts as soon as it can");
    }
    if (action->computer != CS_NONE) {
        return is_off(w, action) ? to_computer(w, action, CS_CPU_ON_POWER_ON)
                                 : cs_refused("the computer is on", 0);
    }
    return is_off(w, action) ? to_host(w, action, CS_HOST_ON_POWER_ON)
                             : cs_refused("the node is on", 0);
}

FAULT(crash)
{
    if (action->computer != CS_NONE) {
        return cs_computer_runs(w, action->computer)
                   ? to_computer(w, action, CS_CPU_ON_BUGCHECK)
                   : cs_refused("Windows does not run on the computer", 0);
    }
    return w->nodes[action->node].host != CS_HOST_RUNNING
               ? cs_refused("Windows does not run on the node", 0)
               : to_host(w, action, CS_HOST_ON_BUGCHECK);
}

/* Decides whether a node that waits for its datastore goes on when that is back. */
static struct cs_outcome defer_freeze(struct cs_world *w, const struct cs_action_spec *action)
{
    return cs_supply_defer(w, &w->places[action->node].stall, action, w->names.host[action->node],
                           "the node waits for its datastore");
}

FAULT(freeze)
{
    if (cs_machine_is_stalled(w, action->node)) {
        return defer_freeze(w, action);
    }
    return w->nodes[action->node].host != CS_HOST_RUNNING
               ? cs_refused("Windows does not run on the node", 0)
               : to_host(w, action, CS_HOST_ON_FREEZE);
}

FAULT(thaw)
{
    if (cs_machine_is_stalled(w, action->node)) {
        return defer_freeze(w, action);
    }
    return w->nodes[action->node].host != CS_HOST_FROZEN
               ? cs_refused("the node does not stand still", 0)
               : to_host(w, action, CS_HOST_ON_THAW);
}

static struct cs_outcome to_service(struct cs_world *w, const struct cs_action_spec *action,
                                    int trigger)
{
    int n = action->node;
    w->nodes[n].broken_by = cs_tell_fault(w, action, w->names.service[n], CS_NONE);
    cs_tell_node(w, CS_CAST_SERVICE, n, trigger, 0);
    return cs_done();
}

FAULT(kill_cluster_service)
{
    const struct cs_node_run *node = &w->nodes[action->node];
    bool runs = node->service != CS_SVC_STOPPED && node->service != CS_SVC_RESTART_WAIT;
    if (!runs || !cs_host_runs(w, action->node)) {
        return cs_refused("the Cluster service does not run", 0);
    }
    return to_service(w, action, CS_SVC_ON_TERMINATE);
}

FAULT(hang_cluster_service)
{
    if (w->nodes[action->node].service != CS_SVC_RUNNING || !cs_host_runs(w, action->node)) {
        return cs_refused("the Cluster service does not run as a member", 0);
    }
    return to_service(w, action, CS_SVC_ON_HANG);
}

/* ---- Networks ---- */

/* Sets one of an interface's flags. */
static struct cs_outcome set_interface(struct cs_world *w, const struct cs_action_spec *action,
                                       bool *flag, bool value, const char *why)
{
    if (*flag == value) {
        return cs_refused(why, 0);
    }
    int place = action->node * w->design->n_networks + action->network;
    w->networks[action->network].broken_by = cs_tell_fault(w, action, w->names.interface[place],
                                                           CS_NONE);
    *flag = value;
    cs_physical_change(w);
    return cs_done();
}

static struct cs_interface_run *interface_of(struct cs_world *w,
                                             const struct cs_action_spec *action)
{
    return &w->interfaces[action->node * w->design->n_networks + action->network];
}

/* A computer has one cable, and no interface that the cluster knows of. */
static struct cs_outcome set_cable(struct cs_world *w, const struct cs_action_spec *action,
                                   bool out, const char *why)
{
    if (action->computer == CS_NONE) {
        struct cs_interface_run *interface = interface_of(w, action);
        const char *name = w->names.interface[interface - w->interfaces];
        return interface->supply.lacks ? cs_supply_defer(w, &interface->supply, action, name, why)
                                       : set_interface(w, action, &interface->pulled, out, why);
    }
    if (w->computers[action->computer].unplugged == out) {
        return cs_refused(why, 0);
    }
    (void)cs_tell_fault(w, action, w->names.computer[action->computer], CS_NONE);
    w->computers[action->computer].unplugged = out;
    if (!cs_recorder_noticed(w, w->only_recorder[action->computer])) {
        cs_physical_change(w);
    }
    return cs_done();
}

FAULT(pull_cable)
{
    return set_cable(w, action, true, "the cable is out");
}

FAULT(plug_cable)
{
    return set_cable(w, action, false, "the cable is in");
}

FAULT(block_interface)
{
    return set_interface(w, action, &interface_of(w, action)->blocked, true,
                         "the interface passes nothing");
}

FAULT(unblock_interface)
{
    return set_interface(w, action, &interface_of(w, action)->blocked, false,
                         "the interface is not blocked");
}

/* Tells what happens to a network; whoever calls then changes it. */
static struct cs_network_run *change_network(struct cs_world *w,
                                             const struct cs_action_spec *action)
{
    struct cs_network_run *network = &w->networks[action->network];
    network->broken_by = cs_tell_fault(w, action, w->names.network[action->network], action->to);
    return network;
}

static struct cs_outcome changed(struct cs_world *w)
{
    cs_physical_change(w);
    return cs_done();
}

/* The same of something that other parts of the infrastructure may depend on. */
static struct cs_outcome changed_part(struct cs_world *w, const char *subject)
{
    cs_infrastructure_change(w, subject, CS_NONE);
    return cs_done();
}

static struct cs_outcome set_network(struct cs_world *w, const struct cs_action_spec *action,
                                     bool failed, const char *why)
{
    struct cs_network_run *network = &w->networks[action->network];
    const char *name = w->names.network[action->network];
    if (network->supply.lacks) {
        return cs_supply_defer(w, &network->supply, action, name, why);
    }
    if (network->failed == failed) {
        return cs_refused(why, 0);
    }
    change_network(w, action)->failed = failed;
    return changed_part(w, name);
}

FAULT(fail_network)
{
    return set_network(w, action, true, "the network carries nothing");
}

FAULT(repair_network)
{
    return set_network(w, action, false, "the network is not broken");
}

FAULT(split_network)
{
    struct cs_network_run *network = change_network(w, action);
    memset(network->side, 0, sizeof network->side);
    for (int side = 0; side < action->n_sides; side++) {
        CS_EACH_NODE(n, action->sides[side])
        {
            network->side[n] = (uint8_t)(side + 1);
        }
    }
    network->split = true;
    return changed(w);
}

FAULT(mend_network)
{
    if (!w->networks[action->network].split) {
        return cs_refused("the network is in one piece", 0);
    }
    change_network(w, action)->split = false;
    return changed(w);
}

FAULT(lose_one_way)
{
    if (cs_has(w->networks[action->network].deaf[action->node], action->to)) {
        return cs_refused("what the one sends to the other is lost", 0);
    }
    change_network(w, action)->deaf[action->node] |= cs_one(action->to);
    return changed(w);
}

FAULT(mend_one_way)
{
    if (!cs_has(w->networks[action->network].deaf[action->node], action->to)) {
        return cs_refused("what the one sends to the other arrives", 0);
    }
    change_network(w, action)->deaf[action->node] &= ~cs_one(action->to);
    return changed(w);
}

/* The one fault that mends itself by its value: no loss is a repair. */
FAULT(lose_packets)
{
    struct cs_network_run *network = &w->networks[action->network];
    if (network->loss_ppm == (uint32_t)action->value) {
        return cs_refused("the network loses just as much", 0);
    }
    network->broken_by = cs_emit(
        &w->kernel, (struct cs_record){.kind = action->value == 0 ? CS_KIND_REPAIR : CS_KIND_FAULT,
                                       .subject = w->names.network[action->network],
                                       .what = cs_verbs[action->verb].name,
                                       .value = action->value,
                                       .has_value = true});
    network->loss_ppm = (uint32_t)action->value;
    return changed(w);
}

/* ---- Storage ---- */

static struct cs_outcome set_disk(struct cs_world *w, const struct cs_action_spec *action,
                                  bool *flag, bool value, const char *why)
{
    if (*flag == value) {
        return cs_refused(why, 0);
    }
    w->disks[action->disk].broken_by = cs_tell_fault(w, action, w->names.disk[action->disk],
                                                     CS_NONE);
    *flag = value;
    return changed(w);
}

FAULT(fail_disk)
{
    return set_disk(w, action, &w->disks[action->disk].failed, true, "the disk is gone");
}

FAULT(repair_disk)
{
    return set_disk(w, action, &w->disks[action->disk].failed, false, "the disk is not broken");
}

FAULT(corrupt_volume)
{
    return set_disk(w, action, &w->disks[action->disk].corrupt, true, "the volume is corrupt");
}

FAULT(repair_volume)
{
    return set_disk(w, action, &w->disks[action->disk].corrupt, false, "the volume is whole");
}

FAULT(fail_path)
{
    struct cs_disk_run *disk = &w->disks[action->disk];
    if (cs_has(disk->path_failed, action->node)) {
        return cs_refused("the node does not see the disk", 0);
    }
    disk->broken_by = cs_tell_fault(w, action, w->names.disk[action->disk], action->node);
    disk->path_failed |= cs_one(action->node);
    return changed(w);
}

FAULT(repair_path)
{
    struct cs_disk_run *disk = &w->disks[action->disk];
    if (!cs_has(disk->path_failed, action->node)) {
        return cs_refused("the path is not broken", 0);
    }
    disk->broken_by = cs_tell_fault(w, action, w->names.disk[action->disk], action->node);
    disk->path_failed &= ~cs_one(action->node);
    return changed(w);
}

static struct cs_outcome set_storage(struct cs_world *w, const struct cs_action_spec *action,
                                     bool failed, const char *why)
{
    if (w->design->storage == NULL) {
        return cs_refused("the cluster has no storage target", 0);
    }
    if (w->g->target_supply.lacks) {
        return cs_supply_defer(w, &w->g->target_supply, action, w->names.target,
                               failed ? why : "the storage has no fault of its own");
    }
    if (w->g->target_failed == failed) {
        return cs_refused(why, 0);
    }
    (void)cs_tell_fault(w, action, w->names.target, CS_NONE);
    w->g->target_failed = failed;
    return changed_part(w, w->names.target);
}

FAULT(fail_storage)
{
    return set_storage(w, action, true, "the storage target does not run");
}

FAULT(repair_storage)
{
    return set_storage(w, action, false, "the storage target runs");
}

static struct cs_outcome set_controller(struct cs_world *w, const struct cs_action_spec *action,
                                        bool failed, const char *why)
{
    uint32_t bit = UINT32_C(1) << action->controller;
    if (((w->g->controllers_failed & bit) != 0) == failed) {
        return cs_refused(why, 0);
    }
    (void)cs_tell_fault(w, action, w->names.controller[action->controller], CS_NONE);
    w->g->controllers_failed ^= bit;
    return changed_part(w, w->names.controller[action->controller]);
}

FAULT(fail_controller)
{
    return set_controller(w, action, true, "the controller does not run");
}

FAULT(repair_controller)
{
    return set_controller(w, action, false, "the controller runs");
}

static struct cs_outcome set_witness(struct cs_world *w, const struct cs_action_spec *action,
                                     bool failed, const char *why)
{
    int witness = w->design->witness;
    bool elsewhere = w->design->quorum_type == CS_QUORUM_FILE_SHARE ||
                     w->design->quorum_type == CS_QUORUM_CLOUD;
    if (witness == CS_NONE || !elsewhere) {
        return cs_refused("the cluster has no share or blob for a witness", 0);
    }
    if (w->g->witness_supply.lacks) {
        return cs_supply_defer(w, &w->g->witness_supply, action, w->names.resource[witness],
                               failed ? why : "the witness has no fault of its own");
    }
    if (w->g->witness_failed == failed) {
        return cs_refused(why, 0);
    }
    w->resources[witness].broken_by = cs_tell_fault(w, action, w->names.resource[witness], CS_NONE);
    w->g->witness_failed = failed;
    return changed(w);
}

FAULT(fail_witness)
{
    return set_witness(w, action, true, "the witness is gone");
}

FAULT(repair_witness)
{
    return set_witness(w, action, false, "the witness is there");
}

/* ---- What the resources stand for ---- */

static bool is_of_class(const struct cs_world *w, int resource, enum cs_class class)
{
    return cs_types[w->design->resources[resource].type].class == class;
}

static const char not_a_service[] = "the resource is not a service";
static const char no_process[] = "the process does not run";

/* Tells what happens to a resource; whoever calls then changes it. */
static struct cs_resource_run *change_resource(struct cs_world *w,
                                               const struct cs_action_spec *action)
{
    struct cs_resource_run *run = &w->resources[action->resource];
    run->broken_by = cs_tell_fault(w, action, w->names.resource[action->resource], action->node);
    return run;
}

void cs_process_set(struct cs_world *w, int resource, enum cs_process process, const char *why)
{
    w->resources[resource].process = (uint8_t)process;
    if (process == CS_PROC_HUNG) {
        cs_monitoring_watch(w, resource);
    }
    cs_resource_noticed(w, resource);
    cs_work_update(w, resource, why);
    cs_health_arm(w, resource);
}

static struct cs_outcome set_process(struct cs_world *w, const struct cs_action_spec *action,
                                     enum cs_process process, const char *why)
{
    (void)change_resource(w, action);
    cs_process_set(w, action->resource, process, why);
    return cs_done();
}

/* SQL Server outside the cluster. */
static struct cs_outcome set_instance(struct cs_world *w, const struct cs_action_spec *action,
                                      enum cs_process process)
{
    int instance = cs_instance_on(w, action->computer);
    enum cs_process now = cs_standalone_process(w, instance);
    if (now == CS_PROC_NONE || (now == CS_PROC_KILLED && process != CS_PROC_WELL)) {
        return cs_refused(no_process, 0);
    }
    if (now == process && now == CS_PROC_WELL && cs_pair_has_sql(w->design)) {
        return cs_needless("the pair has already started the service");
    }
    if (now == process) {
        return cs_refused(now == CS_PROC_HUNG ? "the process hangs" : "the process runs", 0);
    }
    (void)cs_tell_fault(w, action, w->names.instance, CS_NONE);
    cs_standalone_set(w, instance, process);
    return cs_done();
}

FAULT(kill_service)
{
    if (action->computer != CS_NONE) {
        return set_instance(w, action, CS_PROC_KILLED);
    }
    if (cs_availability_group_as(w->design, action->resource) != CS_NONE) {
        return cs_strike_primary(w, action);
    }
    uint8_t process = w->resources[action->resource].process;
    if (!is_of_class(w, action->resource, CS_CLASS_SERVICE)) {
        return cs_refused(not_a_service, 0);
    }
    const struct cs_resource_run *run = &w->resources[action->resource];
    if (run->state == CS_RES_ONLINE_PENDING && !run->killed_early && cs_host_runs(w, run->place)) {
        change_resource(w, action)->killed_early = true;
        cs_call_break_off(w, action->resource);
        return cs_done();
    }
    return process == CS_PROC_WELL || process == CS_PROC_HUNG
               ? set_process(w, action, CS_PROC_KILLED, "killed")
               : cs_refused(no_process, 0);
}

FAULT(hang_service)
{
    if (action->computer != CS_NONE) {
        return set_instance(w, action, CS_PROC_HUNG);
    }
    if (cs_availability_group_as(w->design, action->resource) != CS_NONE) {
        return cs_strike_primary(w, action);
    }
    if (!is_of_class(w, action->resource, CS_CLASS_SERVICE)) {
        return cs_refused(not_a_service, 0);
    }
    return w->resources[action->resource].process == CS_PROC_WELL
               ? set_process(w, action, CS_PROC_HUNG, "hung")
               : cs_refused(no_process, 0);
}

FAULT(stall_stop)
{
    if (w->resources[action->resource].stall_stop) {
        return cs_refused("stopping it never ends", 0);
    }
    change_resource(w, action)->stall_stop = true;
    return cs_done();
}

static struct cs_outcome repair_instance(struct cs_world *w, const struct cs_action_spec *action)
{
    if (!cs_needs_repair(w, action)) {
        return set_instance(w, action, CS_PROC_WELL);
    }
    const int instance = cs_instance_on(w, action->computer);
    const bool is_paired = cs_pair_has_sql(w->design);
    (void)cs_emit(&w->kernel, (struct cs_record){
                                  .kind = CS_KIND_REPAIR,
                                  .subject = w->names.instance,
                                  .object = is_paired ? w->names.computer[action->computer] : NULL,
                                  .what = cs_verbs[action->verb].name});
    cs_defects_repair(w, action);
    if (!is_paired && cs_standalone_process(w, instance) != CS_PROC_NONE) {
        cs_standalone_set(w, instance, CS_PROC_WELL);
    }
    return cs_done();
}

/* Whether the resource has a fault that a repair on this node leaves. */
static bool has_faults_elsewhere(const struct cs_world *w, int resource, int node)
{
    const struct cs_resource_run *run = &w->resources[resource];
    bool has = run->stall_stop ||
               (run->place != node && (run->hung || run->process == CS_PROC_HUNG));
    for (int n = 0; n < w->design->n_nodes; n++) {
        has = has || (n != node && cs_resource_has(w, resource, n, ~(unsigned)CS_DEFECT_LOGIN));
    }
    return has;
}

static struct cs_outcome repair_resource(struct cs_world *w, const struct cs_action_spec *action)
{
    const int r = action->resource;
    struct cs_resource_run *run = &w->resources[r];
    const bool is_all = action->node == CS_NONE, is_there = is_all || run->place == action->node;
    const cs_nodes instances = cs_broken_instances(w, r) &
                               (is_all ? ~(cs_nodes)0 : cs_one(action->node));
    const bool is_hung = is_there && run->process == CS_PROC_HUNG &&
                         cs_availability_group_as(w->design, r) == CS_NONE;
    const bool hangs = is_hung || (is_there && run->hung);
    if (!cs_needs_repair(w, action) && !(is_all && run->stall_stop) && !hangs && instances == 0) {
        return cs_refused("nothing keeps it from starting, running or stopping", 0);
    }
    /* The record names no node if no fault is left on any. */
    const bool is_partial = !is_all && has_faults_elsewhere(w, r, action->node);
    run->broken_by = cs_tell_fault(w, action, w->names.resource[r],
                                   is_partial ? action->node : CS_NONE);
    cs_repair_instances(w, instances);
    cs_defects_repair(w, action);
    run->stall_stop &= !is_all;
    run->hung &= !is_there;
    run->unkillable &= !is_there;
    if (is_hung) {
        run->process = CS_PROC_WELL;
        cs_resource_noticed(w, r);
        cs_work_update(w, r, "resumed");
    }
    if (is_there && !(run->stall_stop && run->state == CS_RES_OFFLINE_PENDING)) {
        cs_call_go_on(w, r);
    }
    if (hangs) {
        cs_unpost(&w->kernel, CS_CAST_RESOURCE, (uint32_t)r, CS_RES_ON_DEADLOCK);
        cs_health_arm(w, r);
    }
    return cs_done();
}

FAULT(repair_service)
{
    return action->component != CS_NONE  ? cs_defects_repair_act(w, action, record)
           : action->computer != CS_NONE ? repair_instance(w, action)
                                         : repair_resource(w, action);
}

FAULT(hang_monitor)
{
    struct cs_resource_run *run = &w->resources[action->resource];
    if (run->state != CS_RES_ONLINE) {
        return cs_refused("the resource is not online", 0);
    }
    if (run->hung) {
        return cs_refused("a call into the resource hangs", 0);
    }
    run->hung_by = cs_tell_fault(w, action, w->names.resource[action->resource], CS_NONE);
    run->hung = true;
    run->deadlocked = false;
    run->unkillable = (action->flags & CS_O_UNKILLABLE) != 0;
    cs_health_arm(w, action->resource);
    return cs_done();
}

static struct cs_outcome set_duplicate(struct cs_world *w, const struct cs_action_spec *action,
                                       bool duplicate, const char *why)
{
    if (!is_of_class(w, action->resource, CS_CLASS_ADDRESS)) {
        return cs_refused("the resource is not an address", 0);
    }
    if (w->resources[action->resource].duplicate == duplicate) {
        return cs_refused(why, 0);
    }
    change_resource(w, action)->duplicate = duplicate;
    cs_work_update(w, action->resource, duplicate ? "duplicate" : "repaired");
    return cs_done();
}

/* ---- Network names in Active Directory and DNS ---- */

static struct cs_outcome set_name(struct cs_world *w, const struct cs_action_spec *action,
                                  bool *flag, bool value, const char *why)
{
    if (!is_of_class(w, action->resource, CS_CLASS_NAME)) {
        return cs_refused("the resource is not a network name", 0);
    }
    if (*flag == value) {
        return cs_refused(why, 0);
    }
    (void)change_resource(w, action);
    *flag = value;
    return cs_done();
}

FAULT(delete_computer_object)
{
    return set_name(w, action, &w->net_names[action->resource].object_deleted, true,
                    "the computer object does not exist");
}

FAULT(restore_computer_object)
{
    return set_name(w, action, &w->net_names[action->resource].object_deleted, false,
                    "the computer object exists");
}

FAULT(refuse_dns_update)
{
    return set_name(w, action, &w->net_names[action->resource].refused, true,
                    "the DNS server already rejects its updates");
}

FAULT(accept_dns_update)
{
    return set_name(w, action, &w->net_names[action->resource].refused, false,
                    "the DNS server accepts its updates");
}

FAULT(duplicate_address)
{
    return set_duplicate(w, action, true, "another machine answers for the address");
}

FAULT(remove_duplicate)
{
    return set_duplicate(w, action, false, "nobody else answers for the address");
}

cs_verb_act *const cs_fault_acts[CS_VERBS] = {
    [CS_V_POWER_LOSS] = power_loss,
    [CS_V_POWER_ON] = power_on,
    [CS_V_CRASH] = crash,
    [CS_V_FREEZE] = freeze,
    [CS_V_THAW] = thaw,
    [CS_V_KILL_CLUSTER_SERVICE] = kill_cluster_service,
    [CS_V_HANG_CLUSTER_SERVICE] = hang_cluster_service,
    [CS_V_PULL_CABLE] = pull_cable,
    [CS_V_PLUG_CABLE] = plug_cable,
    [CS_V_BLOCK_INTERFACE] = block_interface,
    [CS_V_UNBLOCK_INTERFACE] = unblock_interface,
    [CS_V_FAIL_NETWORK] = fail_network,
    [CS_V_REPAIR_NETWORK] = repair_network,
    [CS_V_SPLIT_NETWORK] = split_network,
    [CS_V_MEND_NETWORK] = mend_network,
    [CS_V_LOSE_ONE_WAY] = lose_one_way,
    [CS_V_MEND_ONE_WAY] = mend_one_way,
    [CS_V_LOSE_PACKETS] = lose_packets,
    [CS_V_FAIL_DISK] = fail_disk,
    [CS_V_REPAIR_DISK] = repair_disk,
    [CS_V_FAIL_PATH] = fail_path,
    [CS_V_REPAIR_PATH] = repair_path,
    [CS_V_FAIL_STORAGE] = fail_storage,
    [CS_V_REPAIR_STORAGE] = repair_storage,
    [CS_V_FAIL_CONTROLLER] = fail_controller,
    [CS_V_REPAIR_CONTROLLER] = repair_controller,
    [CS_V_CORRUPT_VOLUME] = corrupt_volume,
    [CS_V_REPAIR_VOLUME] = repair_volume,
    [CS_V_FAIL_WITNESS] = fail_witness,
    [CS_V_REPAIR_WITNESS] = repair_witness,
    [CS_V_KILL_SERVICE] = kill_service,
    [CS_V_HANG_SERVICE] = hang_service,
    [CS_V_BREAK_SERVICE] = cs_defect_act,
    [CS_V_STALL_SERVICE] = cs_defect_act,
    [CS_V_BLOCK_SERVICE] = cs_defect_act,
    [CS_V_BREAK_CLUSTER_SERVICE] = cs_defect_act,
    [CS_V_REPAIR_CLUSTER_SERVICE] = cs_defects_repair_act,
    [CS_V_STALL_STOP] = stall_stop,
    [CS_V_REPAIR_SERVICE] = repair_service,
    [CS_V_HANG_MONITOR] = hang_monitor,
    [CS_V_DELETE_COMPUTER_OBJECT] = delete_computer_object,
    [CS_V_RESTORE_COMPUTER_OBJECT] = restore_computer_object,
    [CS_V_REFUSE_DNS_UPDATE] = refuse_dns_update,
    [CS_V_ACCEPT_DNS_UPDATE] = accept_dns_update,
    [CS_V_DUPLICATE_ADDRESS] = duplicate_address,
    [CS_V_REMOVE_DUPLICATE] = remove_duplicate,
};
