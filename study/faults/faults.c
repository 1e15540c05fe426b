/* How the parts of a design can fail, with an action for each fault that can be run as it is. */
#include "study/faults/faults.h"

#include <string.h>

#include "models/cluster/nodes.h"
#include "models/sql/hosting.h"
#include "study/faults/listing.h"

/* Heartbeats of a million that are lost when nobody says how many. */
enum { USUAL_LOSS = 500000 };

/* ---- The list of a part ---- */

bool cs_fault_is_planned(const struct cs_fault *fault)
{
    return cs_verbs[fault->type->verb].class == CS_VERB_OPERATOR;
}

/* Milestone's guide pauses the monitoring of the roles that run XProtect, and of no others. */
static bool runs_xprotect(const struct cs_design *design, int group)
{
    for (int c = 0; c < design->n_components; c++) {
        int resource = design->components[c].resource;
        if (resource != CS_NONE && design->resources[resource].group == group) {
            return true;
        }
    }
    return false;
}

/* Whether one of the nodes other than the primary's has a replica of the group. */
static bool has_secondary_on(const struct cs_availability_group *group, cs_nodes nodes,
                             bool must_be_ready)
{
    bool has = false;
    for (int k = 0; k < group->n_replicas; k++) {
        const struct cs_replica *it = &group->replicas[k];
        bool is_ready = it->is_synchronous && group->replicas[group->primary].is_synchronous &&
                        it->suspended_for == 0;
        has = has ||
              (k != group->primary && cs_has(nodes, it->node) && (is_ready || !must_be_ready));
    }
    return has;
}

/* SQL Server moves an availability group, and its instances are parts of their nodes. */
static bool fits_replicas(const struct cs_design *design, const struct cs_action_spec *action)
{
    int group = cs_availability_group_in(design, action->group);
    if (action->verb == CS_V_SWITCH_AVAILABILITY_GROUP) {
        return group != CS_NONE && has_secondary_on(&design->sql.groups[group], ~(cs_nodes)0, true);
    }
    if (action->verb == CS_V_SUSPEND_DATABASE) {
        return has_secondary_on(design->sql.groups, cs_one(action->node), false);
    }
    if (action->verb == CS_V_KILL_SERVICE || action->verb == CS_V_HANG_SERVICE) {
        return cs_availability_group_as(design, action->resource) == CS_NONE;
    }
    return action->verb != CS_V_MOVE_CLUSTER_GROUP || group == CS_NONE;
}

/* Whether the action has an effect on a part that works. */
static bool can_happen(const struct cs_listing *l, const struct cs_design_part *part,
                       const struct cs_action_spec *action)
{
    const struct cs_design *design = l->list->design;
    if (action->component != CS_NONE &&
        !cs_verb_is_for(action->verb, design->components[action->component].type)) {
        return false;
    }
    if (action->verb ==
        CS_V_FAIL_VIDEO_STORAGE) { /* only video of a known size is followed there */
        return design->xprotect.has_bit_rates ||
               design->components[action->component].type == CS_C_RECORDING_SERVER;
    }
    if (action->verb == CS_V_STOP_SERVICE) {
        enum cs_component_id type = design->components[action->component].type;
        return cs_component_types[type].service_name[0] != '\0';
    }
    if (action->verb == CS_V_FAIL_REPLICATION) {
        return cs_pair_has_sql(design);
    }
    if (action->verb == CS_V_CUT_ROUTE) {
        return cs_link_routes(design, action->domain, action->to_domain) > 1;
    }
    if (action->verb == CS_V_HANG_COMPONENT) {
        return cs_component_can_hang(design, action->component);
    }
    if (action->verb == CS_V_CONFIGURE_SERVER) {
        return action->node == CS_NONE ? l->on_computer[action->computer].has_configurator
                                       : cs_has(l->with_configurator, action->node);
    }
    if (action->verb == CS_V_SUSPEND_MONITORING) {
        return runs_xprotect(design, action->group);
    }
    if (!fits_replicas(design, action)) {
        return false;
    }
    if (action->verb != CS_V_MOVE_CLUSTER_GROUP) {
        return true;
    }
    int owners = 0;
    CS_EACH_NODE(n, part->nodes)
    {
        owners += cs_listing_is(l, cs_arena_printf(l->arena, "node/%s", design->nodes[n].name),
                                "Up");
    }
    return owners > 1;
}

/* Whether the repair is possible: a component without a service of its own cannot be started, and a
 * database without backups cannot be restored. */
static bool can_repair(const struct cs_design *design, int repair,
                       const struct cs_action_spec *action)
{
    if (repair == CS_V_START_SERVICE) {
        enum cs_component_id type = design->components[action->component].type;
        return cs_component_types[type].service_name[0] != '\0';
    }
    return repair != CS_V_RESTORE_SQLDATABASE ||
           design->sql.databases[action->database].props[CS_P_BACKUP_INTERVAL].value > 0;
}

/* The action with only those members of `about` that the verb takes, as if it were read. */
static struct cs_action_spec action_of(enum cs_verb_id verb, const struct cs_action_spec *about)
{
    struct cs_action_spec action = cs_no_action();
    for (enum cs_member_id i = 0; i < CS_REFERENCES; i++) {
        action.references[i] = cs_verb_takes(verb, i) ? about->references[i] : CS_NONE;
    }
#define TAKE(field, member) action.field = cs_verb_takes(verb, member) ? about->field : action.field
    TAKE(diagnostic, CS_M_DIAGNOSTIC);
    TAKE(state, CS_M_STATE);
    TAKE(sides, CS_M_SIDES);
    TAKE(n_sides, CS_M_SIDES);
    TAKE(value, CS_M_VALUE);
#undef TAKE
    action.flags = about->flags & cs_verbs[verb].options;
    action.verb = verb;
    return action;
}

static struct cs_action_spec repair_of(const struct cs_design *design,
                                       const struct cs_fault_type *type,
                                       const struct cs_action_spec *action)
{
    bool can = type->repair != CS_NONE && can_repair(design, type->repair, action);
    struct cs_action_spec repair = can ? action_of((enum cs_verb_id)type->repair, action)
                                       : cs_no_action();
    repair.verb = can ? repair.verb : CS_VERBS;
    repair.value = 0;
    return repair;
}

/* There is room for 4, 8, 16 … faults. */
static struct cs_fault *new_fault(struct cs_listing *l, struct cs_design_part *part)
{
    size_t count = part->n_faults++;
    if (count == 0 || (count >= 4 && (count & (count - 1)) == 0)) {
        struct cs_fault *faults = CS_NEW_ARRAY(l->arena, struct cs_fault,
                                               count == 0 ? 4 : 2 * count);
        if (count > 0) {
            memcpy(faults, part->faults, count * sizeof *faults);
        }
        part->faults = faults;
    }
    return &part->faults[count];
}

static void list_fault(struct cs_listing *l, struct cs_design_part *part,
                       const struct cs_fault_type *type, const char *other,
                       struct cs_action_spec about)
{
    about.verb = type->verb;
    if (can_happen(l, part, &about)) {
        const char *title = other == nullptr
                                ? type->title
                                : cs_arena_printf(l->arena, "%s (%s)", type->title, other);
        struct cs_fault *fault = new_fault(l, part);
        *fault = (struct cs_fault){type, title, action_of(type->verb, &about),
                                   repair_of(l->list->design, type, &about)};
    }
}

void cs_list_faults(struct cs_listing *l, struct cs_design_part *part, enum cs_part_id kind,
                    const char *other, struct cs_action_spec about)
{
    for (size_t i = 0; i < cs_fault_type_count; i++) {
        if (cs_fault_types[i].part == kind) {
            list_fault(l, part, &cs_fault_types[i], other, about);
        }
    }
}

/* ---- What can fail in each ---- */

void cs_list_node_faults(struct cs_listing *l, struct cs_design_part *part, int node)
{
    const struct cs_design *design = l->list->design;
    struct cs_action_spec about = cs_no_action();
    about.node = node;
    cs_list_faults(l, part, CS_PT_MACHINE, nullptr, about);
    about.flags = design->windows == CS_WIN_2008_R2 ? 0 : CS_O_DRAIN;
    cs_list_faults(l, part, CS_PT_NODE, nullptr, about);
    for (about.network = 0; about.network < design->n_networks; about.network++) {
        const struct cs_network *network = &design->networks[about.network];
        if (cs_has(network->nodes, node)) {
            cs_list_faults(l, part, CS_PT_INTERFACE, network->name, about);
            cs_list_adapter_faults(l, part, node, about.network);
        }
    }
    about.network = CS_NONE;
    if (cs_has(cs_replica_nodes(design), node)) {
        cs_list_faults(l, part, CS_PT_ENGINE, nullptr, about);
    }
    bool protects = design->xprotect.present &&
                    design->xprotect.protection == CS_PROTECTION_CERTIFICATE;
    if (protects &&
        cs_listing_is(l, cs_arena_printf(l->arena, "certificate/%s", part->name), "Valid")) {
        cs_list_faults(l, part, CS_PT_CERTIFICATE, nullptr, about);
    }
}

void cs_list_computer_faults(struct cs_listing *l, struct cs_design_part *part, int computer)
{
    struct cs_action_spec about = cs_no_action();
    const struct cs_design *design = l->list->design;
    about.computer = computer;
    about.network = design->computers[computer].network;
    cs_list_faults(l, part, CS_PT_MACHINE, nullptr, about);
    if (about.network != CS_NONE) {
        cs_list_faults(l, part, CS_PT_CABLE, design->networks[about.network].name, about);
    }
    int node = cs_pair_node_on(design, computer);
    if (cs_sql_computer(design) == computer) {
        cs_list_faults(l, part, CS_PT_INSTANCE, nullptr, about);
    }
    if (node != CS_NONE) {
        cs_list_faults(l, part, CS_PT_PAIR_NODE, nullptr, about);
    }
    if (node == CS_PRIMARY) {
        cs_list_faults(l, part, CS_PT_PAIR, nullptr, about);
    }
}

/* Half of the nodes on the network, and the others. */
static const cs_nodes *halves(struct cs_arena *arena, cs_nodes nodes)
{
    cs_nodes *sides = CS_NEW_ARRAY(arena, cs_nodes, 2);
    int count = 0;
    int half = (cs_count(nodes) + 1) / 2;
    CS_EACH_NODE(n, nodes)
    {
        sides[count++ < half ? 0 : 1] |= cs_one(n);
    }
    return sides;
}

void cs_list_network_faults(struct cs_listing *l, struct cs_design_part *part, int network)
{
    struct cs_action_spec about = cs_no_action();
    about.network = network;
    cs_list_faults(l, part, CS_PT_NETWORK, nullptr, about);
    bool beats = l->list->design->networks[network].props[CS_P_ROLE].value != 0;
    if (!beats || cs_count(part->nodes) < 2) {
        return;
    }
    about.sides = halves(l->arena, part->nodes);
    about.n_sides = 2;
    about.node = cs_lowest(about.sides[0]);
    about.to = cs_lowest(about.sides[1]);
    about.value = USUAL_LOSS;
    cs_list_faults(l, part, CS_PT_ROUTE, nullptr, about);
}

void cs_list_disk_faults(struct cs_listing *l, struct cs_design_part *part, int disk,
                         bool has_databases)
{
    struct cs_action_spec about = cs_no_action();
    about.disk = disk;
    cs_list_faults(l, part, CS_PT_DISK, nullptr, about);
    if (has_databases) {
        cs_list_faults(l, part, CS_PT_DATABASE_DISK, nullptr, about);
    }
    CS_EACH_NODE(n, part->nodes)
    {
        about.node = n;
        cs_list_faults(l, part, CS_PT_PATH, l->list->design->nodes[n].name, about);
    }
}

/* The faults of the role's network names, or of its addresses. */
static void list_access_faults(struct cs_listing *l, struct cs_design_part *part,
                               const struct cs_group *group, enum cs_class class)
{
    const struct cs_design *design = l->list->design;
    struct cs_action_spec about = cs_no_action();
    size_t count = 0;
    for (int i = 0; i < group->n_resources; i++) {
        count += cs_types[design->resources[group->resources[i]].type].class == class;
    }
    for (int i = 0; i < group->n_resources; i++) {
        about.resource = group->resources[i];
        const struct cs_resource *resource = &design->resources[about.resource];
        if (cs_types[resource->type].class == class) {
            cs_list_faults(l, part, class == CS_CLASS_NAME ? CS_PT_NAME : CS_PT_ADDRESS,
                           count > 1 ? resource->name : nullptr, about);
        }
    }
}

void cs_list_role_faults(struct cs_listing *l, struct cs_design_part *part,
                         const struct cs_group *group)
{
    struct cs_action_spec about = cs_no_action();
    about.group = (int)(group - l->list->design->groups);
    if (cs_listing_is(l, part->id, "Online")) {
        cs_list_faults(l, part, CS_PT_GROUP, nullptr, about);
    }
    list_access_faults(l, part, group, CS_CLASS_NAME);
    list_access_faults(l, part, group, CS_CLASS_ADDRESS);
}

void cs_list_service_faults(struct cs_listing *l, struct cs_design_part *part, int resource)
{
    const struct cs_design *design = l->list->design;
    struct cs_action_spec about = cs_no_action();
    about.resource = resource;
    if (!cs_listing_is(l, part->id, "Online")) {
        return;
    }
    cs_list_faults(l, part, CS_PT_RESOURCE, nullptr, about);
    if (cs_sql_runs_as(design, resource) || cs_availability_group_as(design, resource) != CS_NONE) {
        about.diagnostic = CS_DIAG_SYSTEM;
        about.state = CS_DIAGNOSIS_ERROR;
        cs_list_faults(l, part, CS_PT_DIAGNOSTICS, nullptr, about);
        about.diagnostic = about.state = CS_NONE;
    }
    about.account = design->resources[resource].account;
    if (about.account != CS_NONE &&
        cs_listing_is(l,
                      cs_arena_printf(l->arena, "account/%s", design->accounts[about.account].name),
                      "Valid")) {
        cs_list_faults(l, part, CS_PT_ACCOUNT, nullptr, about);
    }
}

void cs_list_component_faults(struct cs_listing *l, struct cs_design_part *part, int component)
{
    const struct cs_design *design = l->list->design;
    struct cs_action_spec about = cs_no_action();
    about.component = component;
    about.computer = design->components[component].computer;
    if (about.computer != CS_NONE) {
        cs_list_faults(l, part, CS_PT_COMPONENT, nullptr, about);
    }
    CS_EACH_NODE(n, part->nodes)
    {
        const char *name = design->nodes[n].name;
        about.node = n;
        if (cs_listing_is(l, cs_arena_printf(l->arena, "%s on %s", part->id, name), "Running")) {
            cs_list_faults(l, part, CS_PT_COMPONENT, name, about);
        }
    }
}
