/* Blockers in the components of XProtect: their processes, and what they need. */
#include "models/actions/defects.h"
#include "models/actions/standing.h"
#include "models/blockers/walk.h"
#include "models/cluster/names.h"
#include "models/cluster/resource.h"
#include "models/infrastructure/domains.h"
#include "models/sql/database.h"
#include "models/xprotect/components.h"
#include "models/xprotect/identity.h"
#include "models/xprotect/supervisor.h"

/* ---- Names and directories ---- */

/* No DNS server or domain controller answers the machine. */
static void domain_servers_block(struct cs_walk *walk, int machine, bool dns)
{
    const struct cs_world *w = walk->w;
    const int mark = walk->count;
    int servers = 0, running = 0;
    for (const int *i = w->domain_servers; *i != CS_NONE; i++) {
        const struct cs_computer *computer = &w->design->computers[*i];
        if (dns ? computer->dns_server : computer->domain_controller) {
            (void)cs_server_blocks(walk, w->design->n_nodes + *i, machine);
            servers++;
            running += cs_machine_runs(w, w->design->n_nodes + *i);
        }
    }
    if (servers > 1) {
        cs_keep_faults(walk, mark);
    }
    if (!dns && running == 0) {
        (void)cs_explain(walk, mark, CS_B_NO_DIRECTORY, cs_machine_name(w, machine), nullptr);
    }
}

bool cs_directory_blocks(struct cs_walk *walk, int machine)
{
    const int mark = walk->count;
    if (machine != CS_NONE && cs_machine_runs(walk->w, machine) &&
        !cs_domain_reached(walk->w, machine)) {
        domain_servers_block(walk, machine, false);
    }
    return walk->count > mark;
}

/* The owner of the resource, if that runs; CS_NONE. */
static int running_owner(const struct cs_world *w, int resource)
{
    int owner = cs_resource_owner(w, resource);
    return owner != CS_NONE && cs_machine_runs(w, owner) ? owner : CS_NONE;
}

static int name_blocks(struct cs_walk *walk, struct cs_endpoint address, int from)
{
    const struct cs_world *w = walk->w;
    const int r = address.resource, mark = walk->count;
    if (!w->resources[r].works ||
        cs_by_cluster.holder(w, address, w->resources[r].place) == CS_NONE) {
        (void)cs_resource_blocks(walk, r);
    } else if (from != CS_NONE && !cs_name_known(w, r, from)) {
        (void)cs_blame(walk, w->net_names[r].refused, w->names.resource[r],
                       CS_ON(CS_M_RESOURCE, r, CS_V_REFUSE_DNS_UPDATE));
        if (!cs_dns_reached(w, from)) {
            domain_servers_block(walk, from, true);
        }
        if (walk->count == mark) {
            (void)cs_block(walk, CS_B_CACHED, w->names.resource[r], nullptr);
        }
    }
    return running_owner(w, r);
}

int cs_address_blocks(struct cs_walk *walk, struct cs_endpoint address, int from)
{
    const struct cs_world *w = walk->w;
    int machine = address.resource != CS_NONE
                      ? name_blocks(walk, address, from)
                      : cs_supervisor_of_address(address)->holder(w, address, from);
    if (machine == CS_NONE && address.is_virtual) {
        machine = cs_pair_leader(w);
        if (!cs_path_blocks(walk, from, machine) && cs_machine_runs(w, from)) {
            (void)cs_pair_blocks(walk);
        }
    }
    (void)cs_path_blocks(walk, from, machine);
    return machine;
}

/* ---- Processes ---- */

int cs_component_home(const struct cs_world *w, int component)
{
    const int first = w->first_copy[component], end = w->first_copy[component + 1];
    if (first == end) {
        return CS_NONE;
    }
    if (cs_supervisor_of(w, first) == &cs_by_cluster) {
        return running_owner(w, w->copies[first].resource);
    }
    if (w->copies[first].is_mirrored) {
        return cs_pair_leader(w);
    }
    for (int copy = first; copy < end; copy++) {
        if (cs_copy_is_up(w, copy)) {
            return w->copies[copy].machine;
        }
    }
    return w->copies[first].machine;
}

bool cs_certificate_blocks(struct cs_walk *walk, int node)
{
    const char *name = walk->w->names.certificate[node];
    const int mark = walk->count;
    (void)cs_blame(walk, true, name,
                   CS_ON(CS_M_NODE, node, CS_V_REMOVE_CERTIFICATE, CS_V_DISTRUST_CERTIFICATE,
                         CS_V_DENY_PRIVATE_KEY));
    return cs_explain(walk, mark, CS_B_CERTIFICATE, name, nullptr);
}

/* Its process has ended or was stopped, and Windows doesn't start it. */
static void stop_blocks(struct cs_walk *walk, int copy)
{
    const struct cs_world *w = walk->w;
    const struct cs_copy *it = &w->copies[copy];
    const struct cs_suspects suspects = CS_ON_BOTH(
        CS_M_COMPONENT, it->component, CS_M_NODE, it->node, CS_V_KILL_COMPONENT, CS_V_STOP_SERVICE);
    const int mark = walk->count, action = cs_standing_action(w, suspects);
    (void)cs_blame(walk, true, w->names.copy[copy], suspects);
    if (action == CS_NONE || w->scenario->actions[action].verb != CS_V_KILL_COMPONENT) {
        return;
    }
    if (it->is_mirrored) {
        if (!cs_pair_will_restart(w, it->machine)) {
            (void)cs_explain(walk, mark, CS_B_PAIR_UNWATCHED, w->names.component[it->component],
                             nullptr);
        }
    } else if ((it->needs & CS_NEEDS_IIS) != 0) {
        (void)cs_explain(walk, mark, CS_B_RAPID_FAIL, w->names.copy[copy], nullptr);
    } else if (it->node != CS_NONE) {
        (void)cs_explain(walk, mark, CS_B_UNMANAGED, w->names.copy[copy], nullptr);
    }
}

/* A copy that no cluster runs, on a machine that runs. */
static void own_process_blocks(struct cs_walk *walk, int copy)
{
    const struct cs_world *w = walk->w;
    const struct cs_copy *it = &w->copies[copy];
    const struct cs_copy_run *run = &w->copy_runs[copy];
    const int mark = walk->count, slot = cs_copy_slot(w, copy), host = cs_copy_host(w, copy);
    if (cs_blame(
            walk, cs_has_defect(w, slot, CS_DEFECT_HANG), w->names.copy[copy],
            CS_ON_BOTH(CS_M_COMPONENT, it->component, CS_M_NODE, it->node, CS_V_HANG_COMPONENT)) &&
        w->design->infrastructure.monitoring == CS_MONITORING_NONE) {
        (void)cs_explain(walk, mark, it->is_mirrored ? CS_B_PAIR_HANG : CS_B_HANG_OUTSIDE,
                         w->names.copy[copy], nullptr);
    }
    if (host != CS_NONE && (!cs_copy_runs(w, copy) || cs_copy_is_stuck(w, host))) {
        (void)cs_process_blocks(walk, w->copies[host].component, it->machine);
    }
    if (cs_copy_runs(w, copy)) {
        (void)cs_unserving_blocks(walk, slot, w->names.component[it->component]);
        return;
    }
    if (run->stopped && run->held_by == 0) {
        stop_blocks(walk, copy);
    }
    if (run->state != CS_COPY_FAILED ||
        !cs_failed_start_blocks(walk, slot, CS_B_NO_START, w->names.component[it->component])) {
        (void)cs_defect_blocks(walk, slot, CS_DEFECT_START | CS_DEFECT_STALL, w->names.copy[copy]);
    }
    if (it->type == CS_C_IDENTITY_PROVIDER && it->node != CS_NONE &&
        !cs_identity_can_start(w, it->node)) {
        (void)cs_certificate_blocks(walk, it->node);
    } else if (run->state == CS_COPY_FAILED) {
        (void)cs_account_blocks(walk, w->design->xprotect.account, it->node, w->names.copy[copy]);
    }
}

static bool workstation_blocks(struct cs_walk *walk, int machine)
{
    const struct cs_world *w = walk->w;
    const int mark = walk->count, computer = machine - w->design->n_nodes;
    if (!cs_machine_blocks(walk, machine) &&
        (computer < 0 ||
         !cs_blame(walk, w->computers[computer].unplugged, w->names.computer[computer],
                   CS_ON(CS_M_COMPUTER, computer, CS_V_PULL_CABLE)))) {
        return false;
    }
    return cs_explain(walk, mark, CS_B_WORKSTATION, cs_machine_name(w, machine), nullptr);
}

static bool machine_blocks(struct cs_walk *walk, const struct cs_copy *copy)
{
    return copy->type == CS_C_SMART_CLIENT ? workstation_blocks(walk, copy->machine)
           : copy->type == CS_C_MOBILE_SERVER || (copy->needs & CS_NEEDS_DATABASE) != 0
               ? cs_server_blocks(walk, copy->machine, CS_NONE)
               : cs_machine_blocks(walk, copy->machine);
}

bool cs_process_blocks(struct cs_walk *walk, int component, int machine)
{
    const struct cs_world *w = walk->w;
    const int first = w->first_copy[component], mark = walk->count;
    const int copy = machine == CS_NONE ? CS_NONE : cs_copy_on(w, component, machine);
    const struct cs_supervisor *by = first == w->first_copy[component + 1]
                                         ? &cs_by_windows
                                         : cs_supervisor_of(w, first);
    if (by == &cs_by_cluster) {
        if (!w->resources[w->copies[first].resource].works) {
            return cs_resource_blocks(walk, w->copies[first].resource);
        }
    } else if (by == &cs_by_pair &&
               (copy == CS_NONE || !by->runs(w, copy) || !cs_machine_runs(w, machine))) {
        return cs_pair_blocks(walk);
    } else if (copy != CS_NONE && !machine_blocks(walk, &w->copies[copy])) {
        own_process_blocks(walk, copy);
    }
    if (walk->count > mark || machine == CS_NONE || (copy != CS_NONE && cs_copy_runs(w, copy))) {
        return walk->count > mark;
    }
    bool starts = copy != CS_NONE && w->copy_runs[copy].state == CS_COPY_STARTING;
    return cs_block(walk, starts ? CS_B_RECOVERING : CS_B_STOPPED,
                    copy == CS_NONE ? w->names.component[component] : w->names.copy[copy], nullptr);
}

/* ---- What they need ---- */

void cs_wrong_address(struct cs_walk *walk, enum cs_blocker_id reason, const char *user,
                      int component, int found)
{
    const struct cs_world *w = walk->w;
    bool is_of_node = found != CS_NONE && cs_copy_on(w, component, found) != CS_NONE;
    (void)cs_block(walk, is_of_node ? reason : CS_B_WRONG_ADDRESS, user,
                   is_of_node ? cs_machine_name(w, found) : w->names.component[component]);
}

static void operators_cut_blocks(struct cs_walk *walk, const struct cs_copy *copy, int manager,
                                 int machine)
{
    const struct cs_world *w = walk->w;
    const int mark = walk->count;
    int serving = machine == CS_NONE ? CS_NONE : cs_copy_on(w, manager, machine);
    if (copy->type == CS_C_SMART_CLIENT && serving != CS_NONE && cs_copy_works(w, serving) &&
        cs_cut_blocks(walk, cs_domain_now(w, copy->machine), cs_domain_now(w, machine))) {
        (void)cs_explain(walk, mark, CS_B_OPERATORS_CUT, cs_machine_name(w, copy->machine),
                         cs_machine_name(w, machine));
    }
}

int cs_manager_blocks(struct cs_walk *walk, int copy, bool logs_in)
{
    const struct cs_world *w = walk->w;
    const struct cs_copy *it = &w->copies[copy];
    const struct cs_endpoint address = cs_copy_manager(w, copy);
    const int manager = cs_component_of_type(w, CS_C_MANAGEMENT_SERVER);
    const int identity = cs_component_of_type(w, CS_C_IDENTITY_PROVIDER);
    int machine = cs_manager_at(w, address, it->machine);
    if (manager == CS_NONE) {
        return CS_NONE;
    }
    if (machine == CS_NONE) {
        const int mark = walk->count, found = cs_address_blocks(walk, address, it->machine);
        machine = address.is_virtual ? found : cs_component_home(w, manager);
        if (machine != CS_NONE && found != machine && (found != CS_NONE || walk->count == mark)) {
            cs_wrong_address(walk, CS_B_NODE_ADDRESS, w->names.component[it->component], manager,
                             found);
        }
        (void)cs_component_blocks(walk, manager, machine);
        operators_cut_blocks(walk, it, manager, machine);
    }
    int database = w->design->components[manager].database;
    if (database != CS_NONE && cs_database_content(w, database) != CS_CONTENT_CONFIGURATION) {
        (void)cs_block(walk, CS_B_NO_CONFIGURATION, w->names.database[database], nullptr);
    }
    if (logs_in && identity != CS_NONE) {
        (void)cs_component_blocks(walk, identity, machine);
    }
    return machine;
}

/* Settings of XProtect that tie the copy to another node. */
static void refusal_blocks(struct cs_walk *walk, int copy)
{
    const struct cs_world *w = walk->w;
    enum cs_blocker_id reason = cs_copy_is_unregistered(w, copy) ? CS_B_NOT_REGISTERED
                                : !cs_copy_may_log_in(w, copy)   ? CS_B_NO_LOGIN
                                : !cs_copy_has_version(w, copy)  ? CS_B_OLD_VERSION
                                                                 : CS_BLOCKER_TYPES;
    if (reason != CS_BLOCKER_TYPES) {
        (void)cs_block(walk, reason, cs_machine_name(w, w->copies[copy].machine), nullptr);
    }
}

bool cs_component_blocks(struct cs_walk *walk, int component, int machine)
{
    const struct cs_world *w = walk->w;
    const struct cs_component *it = &w->design->components[component];
    const unsigned needs = cs_component_types[it->type].needs;
    const int copy = machine == CS_NONE ? CS_NONE : cs_copy_on(w, component, machine);
    const int mark = walk->count;
    if (copy != CS_NONE && cs_copy_works(w, copy)) {
        return false;
    }
    (void)cs_process_blocks(walk, component, machine);
    if ((needs & CS_NEEDS_DATABASE) != 0 && it->database != CS_NONE) {
        (void)cs_database_blocks(walk, it->database, machine, cs_component_must_write(it->type));
        if (copy != CS_NONE && w->copy_runs[copy].state != CS_COPY_ABSENT) {
            refusal_blocks(walk, copy);
        }
    }
    if (copy == CS_NONE) {
        return walk->count > mark;
    }
    if ((needs & CS_NEEDS_MANAGER) != 0) {
        bool logs_in = w->copy_runs[copy].state == CS_COPY_LOGGED_OUT;
        int manager = cs_manager_blocks(walk, copy, logs_in);
        (void)cs_directory_blocks(walk, logs_in ? manager : CS_NONE);
    }
    return walk->count > mark || cs_block(walk, CS_B_RECOVERING, w->names.copy[copy], nullptr);
}
