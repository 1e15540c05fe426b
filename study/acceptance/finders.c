/* Applies each kind of test to the parts that the design has. A test is kept only if safety.c
 * knows that it is safe. rehearsal.c then leaves out what goes wrong in the simulation. */
#include "language/english/acceptance.h"
#include "language/english/acceptance_tests.h"
#include "study/acceptance/planner.h"

enum {
    MOST_NAMED = 6, /* recording servers that get none */
    ROLE_CLUSTER = 1,
    ROLE_CLIENT = 3
};

void cs_planner_leave_out(struct cs_planner *planner, const char *sentence)
{
    if (!cs_is_one_of(sentence, planner->left_out, planner->n_left_out)) {
        planner->left_out[planner->n_left_out++] = sentence;
    }
}

static void leave_out(struct cs_planner *planner, enum cs_fixed_text text, const char *name)
{
    cs_planner_leave_out(planner, CS_PLAN_SAY(planner, text, {"name", name}));
}

struct cs_planned_test *cs_planned_add(struct cs_planner *planner, enum cs_planned_kind kind,
                                       const char *name, int node, int subject)
{
    struct cs_planned_test *test = &planner->tests[planner->n_tests++];
    *test = (struct cs_planned_test){.kind = kind,
                                     .name = name,
                                     .node = node == CS_NONE ? ""
                                                             : planner->design->nodes[node].name,
                                     .detail = "",
                                     .place = node,
                                     .subject = subject,
                                     .start = planner->home};
    return test;
}

/* ---- Where the roles run ---- */

static bool has_failover(const struct cs_planner *planner)
{
    return planner->design->n_nodes > 1 && planner->main_role != CS_NONE;
}

static bool may_end(const struct cs_planner *planner, int group)
{
    return planner->tolerances[group] == CS_TOLERATES_ENDING;
}

static bool may_lose_node(const struct cs_planner *planner, int group)
{
    return may_end(planner, group) && cs_starts_by_itself(planner, group);
}

static int *copy_of_home(const struct cs_planner *planner)
{
    return CS_COPY_ARRAY(planner->arena, planner->home, (size_t)planner->design->n_groups);
}

static void move_away(const struct cs_planner *planner, int *start, int group)
{
    const int other = cs_other_owner(planner, group, start[group]);
    if (other != CS_NONE && planner->tolerances[group] >= CS_TOLERATES_MOVING) {
        start[group] = other;
    }
}

/* With no data on the node, but the main role and what normally runs beside it, if they keep none.
 */
static const int *gathered_on(const struct cs_planner *planner, int node)
{
    int *start = copy_of_home(planner);
    for (int i = 0; has_failover(planner) && i < planner->design->n_groups; i++) {
        if ((!may_lose_node(planner, i) || cs_lacking_node(planner, i) != CS_NONE) &&
            start[i] == node) {
            move_away(planner, start, i);
        } else if (may_lose_node(planner, i) && cs_lacking_node(planner, i) == CS_NONE &&
                   start[i] == planner->home[planner->main_role] && cs_can_own(planner, i, node) &&
                   !cs_is_kept_off(planner, i, node)) {
            start[i] = node;
        }
    }
    return start;
}

/* With no data on the node, and without the core group, whose one failover may be needed. */
static const int *without_data_on(const struct cs_planner *planner, int node)
{
    int *start = copy_of_home(planner);
    for (int i = 0; i < planner->design->n_groups; i++) {
        if (start[i] == node &&
            (planner->design->groups[i].is_core || !may_lose_node(planner, i))) {
            move_away(planner, start, i);
        }
    }
    return start;
}

/* The node for a test that can end roles abruptly: the first that all data can leave, and whose
 * other roles can fail over. The search begins with that of a role without data, the main role if
 * possible, which then fails over. */
static int node_to_disturb(const struct cs_planner *planner)
{
    const int nodes = planner->design->n_nodes;
    int first = planner->home[planner->main_role] + 1;
    for (int i = planner->design->n_groups - 1; i >= 0; i--) {
        const int group = (planner->main_role + i) % planner->design->n_groups;
        if (may_lose_node(planner, group) && planner->home[group] != CS_NONE &&
            !planner->design->groups[group].is_core) {
            first = planner->home[group];
        }
    }
    for (int i = 0; i < nodes; i++) {
        const int node = (first + i) % nodes;
        const int *start = without_data_on(planner, node);
        bool is_clear = (planner->not_rejoining >> node & 1) == 0;
        for (int group = 0; group < planner->design->n_groups; group++) {
            is_clear = is_clear &&
                       (start[group] != node || (may_lose_node(planner, group) &&
                                                 cs_lacking_node(planner, group) == CS_NONE &&
                                                 cs_other_owner(planner, group, node) != CS_NONE));
        }
        if (is_clear) {
            return node;
        }
    }
    return first % nodes;
}

static struct cs_planned_test *add_without_data(struct cs_planner *planner,
                                                enum cs_planned_kind kind, const char *name,
                                                int node, int subject)
{
    struct cs_planned_test *test = cs_planned_add(planner, kind, name, node, subject);
    test->start = without_data_on(planner, node);
    return test;
}

/* ---- Nodes and roles ---- */

static void find_restarts(struct cs_planner *planner, enum cs_planned_kind kind)
{
    const int nodes = planner->design->n_nodes;
    const int first = has_failover(planner) ? planner->home[planner->main_role] : 0;
    for (int i = 0; i < nodes && !planner->design->lacks_cluster; i++) {
        const int node = (first + i) % nodes;
        struct cs_planned_test *test = cs_planned_add(planner, kind, "", node,
                                                      nodes > 1 ? node : CS_NONE);
        test->start = gathered_on(planner, node);
    }
}

static void find_server(struct cs_planner *planner, enum cs_planned_kind kind)
{
    const int server = cs_management_computer(planner->design);
    if (server != CS_NONE && !planner->design->pair.present) {
        cs_planned_add(planner, kind, "", CS_NONE, CS_NONE)->node =
            planner->design->computers[server].name;
    }
}

static void find_moves(struct cs_planner *planner, enum cs_planned_kind kind)
{
    const struct cs_design *design = planner->design;
    int count = 0;
    for (int i = 0; has_failover(planner) && i < design->n_groups; i++) {
        const int group = (planner->main_role + i) % design->n_groups;
        if (design->groups[group].is_core || planner->home[group] == CS_NONE) {
            continue;
        }
        const int node = cs_other_owner(planner, group, planner->home[group]);
        if (planner->tolerances[group] < CS_TOLERATES_MOVING) {
            continue; /* cs_planned_tests_find names it */
        }
        if (count++ >= CS_MOST_MOVES) {
            leave_out(planner, CS_T_PLAN_OUT_ROLES, "");
        } else if (node == CS_NONE) {
            leave_out(planner, CS_T_PLAN_OUT_ONE_OWNER, design->groups[group].name);
        } else {
            cs_planned_add(planner, kind, design->groups[group].name, node,
                           cs_watch_of_group(planner, group));
        }
    }
}

static void find_owner(struct cs_planner *planner, enum cs_planned_kind kind)
{
    /* Suspend-ClusterNode has -Drain since Windows Server 2012 (facts 2.5.g). */
    if (has_failover(planner) && planner->design->windows >= CS_WIN_2012) {
        cs_planned_add(planner, kind, "", planner->home[planner->main_role],
                       planner->home[planner->main_role]);
    }
}

static void find_owner_without_data(struct cs_planner *planner, enum cs_planned_kind kind)
{
    if (has_failover(planner)) {
        const int node = node_to_disturb(planner);
        add_without_data(planner, kind, "", node, node);
    }
}

/* ---- Resources ---- */

/* A service in a role that keeps no data, of this type if there is one; not `other`. CS_NONE: there
 * is none. */
static int service_to_end(const struct cs_planner *planner, enum cs_component_id wanted, int other)
{
    const struct cs_design *design = planner->design;
    int found = CS_NONE;
    for (int i = 0; has_failover(planner) && i < design->n_components; i++) {
        const struct cs_component *it = &design->components[i];
        /* The process of IIS is shared with other services of Windows. */
        if (it->resource == CS_NONE || it->resource == other || it->type == CS_C_IIS) {
            continue;
        }
        const int group = design->resources[it->resource].group;
        if (planner->home[group] != CS_NONE && may_end(planner, group) &&
            cs_service_without_data(design, it->resource) != nullptr &&
            (found == CS_NONE || it->type == wanted)) {
            found = it->resource;
        }
    }
    return found;
}

static struct cs_planned_test *add_of_resource(struct cs_planner *planner,
                                               enum cs_planned_kind kind, int resource)
{
    const struct cs_resource *it = &planner->design->resources[resource];
    return cs_planned_add(planner, kind, it->name, planner->home[it->group],
                          cs_watch_of_resource(planner, resource));
}

static void find_process(struct cs_planner *planner, enum cs_planned_kind kind)
{
    const int resource = service_to_end(planner, CS_C_MANAGEMENT_SERVER, CS_NONE);
    if (resource != CS_NONE) {
        add_of_resource(planner, kind, resource)->detail = cs_service_without_data(planner->design,
                                                                                   resource);
    } else if (has_failover(planner)) {
        leave_out(planner, CS_T_PLAN_OUT_PROCESS, "");
    }
}

/* Without monitoring that ends the process, a hang lasts until somebody acts. */
static void find_hang(struct cs_planner *planner, enum cs_planned_kind kind)
{
    const int resource = service_to_end(planner, CS_C_MANAGEMENT_SERVER, CS_NONE);
    if (resource != CS_NONE &&
        planner->design->infrastructure.monitoring == CS_MONITORING_RESTART) {
        add_of_resource(planner, kind, resource)->detail = cs_service_without_data(planner->design,
                                                                                   resource);
    }
}

/* Another resource than that of find_process, if there is one: each has its own restart limit. */
static void find_resource(struct cs_planner *planner, enum cs_planned_kind kind)
{
    const int first = service_to_end(planner, CS_C_MANAGEMENT_SERVER, CS_NONE);
    if (first != CS_NONE) {
        const int second = service_to_end(planner, CS_C_EVENT_SERVER, first);
        const int resource = second == CS_NONE ? first : second;
        add_of_resource(planner, kind, resource)->detail = cs_service_without_data(planner->design,
                                                                                   resource);
    }
}

static void find_witness_disk(struct cs_planner *planner, enum cs_planned_kind kind)
{
    const struct cs_design *design = planner->design;
    if (design->n_nodes > 1 && design->quorum_type == CS_QUORUM_DISK_ONLY) {
        leave_out(planner, CS_T_PLAN_OUT_DISK_ONLY, "");
    } else if (design->n_nodes > 1 && design->quorum_type == CS_QUORUM_DISK &&
               design->witness != CS_NONE) {
        add_of_resource(planner, kind, design->witness);
    }
}

static void find_witness(struct cs_planner *planner, enum cs_planned_kind kind)
{
    const struct cs_design *design = planner->design;
    if (design->n_nodes > 1 && design->witness != CS_NONE &&
        cs_types[design->resources[design->witness].type].class == CS_CLASS_WITNESS) {
        add_of_resource(planner, kind, design->witness);
    }
}

/* ---- Networks and storage ---- */

/* A recommended second network comes with MPIO, also in a design that doesn't mention it. */
static bool has_mpio(const struct cs_planner *planner)
{
    return planner->design->multipath == CS_MULTIPATH_MPIO ||
           (planner->design->multipath == CS_MULTIPATH_ANY &&
            cs_is_recommended(planner, "storage-path"));
}

static bool is_on(const struct cs_design *design, int node, int network)
{
    return design->networks[network].nodes >> node & 1;
}

/* A node's first network with the role, unless it can't do without it. */
static void add_cable(struct cs_planner *planner, enum cs_planned_kind kind, int64_t role)
{
    const struct cs_design *design = planner->design;
    const int node = node_to_disturb(planner);
    int network = CS_NONE;
    int heartbeats = 0;
    for (int i = design->n_networks - 1; i >= 0; i--) {
        const int64_t has = is_on(design, node, i) ? design->networks[i].props[CS_P_ROLE].value : 0;
        heartbeats += has & ROLE_CLUSTER ? 1 : 0;
        network = has == role ? i : network;
    }
    if (network == CS_NONE) {
        return;
    }
    const char *name = design->networks[network].name;
    if (heartbeats < 2 || design->storage_networks >> network & 1) {
        leave_out(planner, heartbeats < 2 ? CS_T_PLAN_OUT_ONE_NETWORK : CS_T_PLAN_OUT_MIXED_NETWORK,
                  name);
        return;
    }
    add_without_data(planner, kind, name, node, cs_watch_of_interface(planner, node, network));
}

static void find_public_cable(struct cs_planner *planner, enum cs_planned_kind kind)
{
    if (has_failover(planner)) {
        add_cable(planner, kind, ROLE_CLIENT);
    }
}

static void find_heartbeat_cable(struct cs_planner *planner, enum cs_planned_kind kind)
{
    if (has_failover(planner)) {
        add_cable(planner, kind, ROLE_CLUSTER);
    }
}

static void find_storage_path(struct cs_planner *planner, enum cs_planned_kind kind)
{
    const struct cs_design *design = planner->design;
    const int node = has_failover(planner) ? node_to_disturb(planner) : CS_NONE;
    int network = CS_NONE;
    int paths = 0;
    for (int i = design->n_networks - 1; node != CS_NONE && i >= 0; i--) {
        if (design->storage_networks >> i & 1 && is_on(design, node, i)) {
            network = i;
            paths++;
        }
    }
    if (paths > 1 && has_mpio(planner)) {
        add_without_data(planner, kind, design->networks[network].name, node, CS_NONE);
    } else if (paths > 0) {
        leave_out(planner, CS_T_PLAN_OUT_ONE_PATH, "");
    }
}

static void find_controller(struct cs_planner *planner, enum cs_planned_kind kind)
{
    const struct cs_design *design = planner->design;
    if (design->n_controllers > 1 && design->multipath == CS_MULTIPATH_MPIO) {
        cs_planned_add(planner, kind, design->controllers[0].name, CS_NONE, CS_NONE);
    }
}

static bool is_single(uint32_t networks)
{
    return networks != 0 && (networks & (networks - 1)) == 0;
}

/* Whether a server may depend on one network for a disk. */
static bool has_single_storage_path(const struct cs_planner *planner)
{
    const struct cs_design *design = planner->design;
    const uint32_t all = design->storage_networks;
    bool has = is_single(all) || (all != 0 && !has_mpio(planner));
    for (int node = 0; node < design->n_nodes; node++) {
        uint32_t own = 0;
        for (int i = 0; i < design->n_networks; i++) {
            own |= is_on(design, node, i) ? 1U << i : 0;
        }
        has = has || is_single(own & all);
        for (int i = 0; i < design->n_disks; i++) {
            has = has || is_single(own & design->disks[i].networks);
        }
    }
    return has;
}

/* Of the first network with two, and of each that gets a second one. A storage network may be a
 * VLAN on any switch, whatever the design calls its switches. */
static void find_switch(struct cs_planner *planner, enum cs_planned_kind kind)
{
    const struct cs_design *design = planner->design;
    bool is_first = true;
    for (int i = 0; i < design->n_networks; i++) {
        int first = 0;
        if (cs_network_switches(design, i, &first) < 2 ||
            (!is_first && !cs_has_new_switch(planner, design->networks[i].name))) {
            continue;
        }
        is_first = false;
        const char *name = design->infrastructure.switches[first].name;
        if (has_single_storage_path(planner)) {
            leave_out(planner, CS_T_PLAN_OUT_SWITCH, name);
        } else {
            cs_planned_add(planner, kind, name, CS_NONE, CS_NONE)->detail =
                design->networks[i].name;
        }
    }
}

/* ---- Recording ---- */

/* The first with a hot standby and the first with a cold one; with a new one, if there is any. */
static void find_recorder(struct cs_planner *planner, enum cs_planned_kind kind)
{
    const struct cs_design *design = planner->design;
    int chosen[2] = {CS_NONE, CS_NONE}; /* cold, hot */
    struct cs_text alone = {0};
    int n_alone = 0;
    for (int i = 0; i < design->n_components; i++) {
        const struct cs_component *it = &design->components[i];
        if (it->type != CS_C_RECORDING_SERVER) {
            continue;
        }
        int *best = &chosen[it->recorder.hot_standby != CS_NONE];
        if (it->recorder.n_standbys == 0) {
            if (n_alone++ < MOST_NAMED) {
                cs_plan_list(&alone, it->computer == CS_NONE
                                         ? CS_PLAN_TEXT(planner, CS_T_PLAN_A_NODE)
                                         : design->computers[it->computer].name);
            }
        } else if (it->computer != CS_NONE &&
                   (*best == CS_NONE ||
                    (cs_has_new_standby(planner, i) && !cs_has_new_standby(planner, *best)))) {
            *best = i;
        }
    }
    for (size_t k = 0; k < CS_LEN(chosen); k++) {
        if (chosen[k] == CS_NONE) {
            continue;
        }
        const struct cs_component *it = &design->components[chosen[k]];
        struct cs_planned_test *test = cs_planned_add(planner, kind, it->name, CS_NONE, CS_NONE);
        test->node = design->computers[it->computer].name;
        test->detail = cs_component_types[it->type].service_name;
        cs_planned_take_old_standbys(planner, test, chosen[k]);
    }
    if (n_alone > 0) {
        cs_text_puts(&alone,
                     n_alone > MOST_NAMED ? CS_PLAN_TEXT(planner, CS_T_PLAN_AND_OTHERS) : "");
        leave_out(planner, CS_T_PLAN_OUT_RECORDERS, cs_text_keep(planner->arena, &alone));
    }
}

/* ---- All ---- */

static void name_unmoved_roles(struct cs_planner *planner)
{
    for (int i = 0; has_failover(planner) && i < planner->design->n_groups; i++) {
        if (planner->tolerances[i] < CS_TOLERATES_MOVING && planner->home[i] != CS_NONE &&
            !planner->may_switch[i]) {
            cs_planner_leave_out(planner, planner->unmoved_because[i]);
        }
    }
}

static void keep_safe_tests(struct cs_planner *planner)
{
    const size_t count = planner->n_tests;
    planner->n_tests = 0;
    for (size_t i = 0; i < count; i++) {
        const char *risk = cs_planned_risk(planner, &planner->tests[i]);
        if (risk != nullptr) {
            cs_planner_leave_out(planner, risk);
        } else {
            planner->tests[planner->n_tests++] = planner->tests[i];
        }
    }
}

void cs_planned_tests_find(struct cs_planner *planner)
{
    const struct cs_design *design = planner->design;
    const size_t room = (size_t)design->n_nodes + (size_t)design->n_networks +
                        2 * (size_t)CS_MOST_MOVES + CS_MOST_ROOMS + CS_PLANNED_KINDS;
    planner->tests = CS_NEW_ARRAY(planner->arena, struct cs_planned_test, room);
    /* Each test may be left out, and each kind and role may have a sentence of its own. */
    planner->left_out = CS_NEW_ARRAY(planner->arena, const char *,
                                     room + CS_PLANNED_KINDS + 2 * (size_t)design->n_groups);
    leave_out(planner, design->pair.present ? CS_T_PLAN_OUT_PAIR : CS_T_PLAN_OUT_ALWAYS, "");
    if (design->infrastructure.n_domains > 0) {
        leave_out(planner, CS_T_PLAN_OUT_PLACES, "");
    }
    if (design->n_nodes == 1 && !design->pair.present) {
        leave_out(planner, CS_T_PLAN_OUT_ONE_NODE, "");
    }
    if (planner->stopped != nullptr) {
        leave_out(planner, CS_T_PLAN_OUT_STOPPED, planner->stopped);
        return;
    }
    name_unmoved_roles(planner);
#define KIND(id, text, finder, ...) finder(planner, CS_PLANNED_##id);
#include "study/acceptance/kinds.def"
    keep_safe_tests(planner);
}
