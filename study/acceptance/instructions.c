/* An action in words and in PowerShell, from instructions.def. */
#include <string.h>

#include "language/english/acceptance_tests.h"
#include "models/sql/hosting.h"
#include "study/acceptance/planner.h"

static const struct cs_step_type types[CS_VERBS] = {
#define RISK(kind)                        CS_PLANNED_##kind
#define PLANNED                           CS_STEP_PLANNED
#define LABORATORY                        CS_STEP_LABORATORY
#define HARMLESS                          CS_STEP_HARMLESS
#define CS_V_NONE                         CS_VERBS
#define STEP(verb, safety, ended_by, ...) [CS_V_##verb] = {safety, CS_V_##ended_by, __VA_ARGS__},
#include "study/acceptance/instructions.def"
};

const struct cs_step_type *cs_step_type_of(enum cs_verb_id verb)
{
    return types[verb].text == nullptr ? nullptr : &types[verb];
}

const char *cs_step_part(const struct cs_design *design, const struct cs_action_spec *action)
{
    const struct {
        int place;
        enum cs_part_id kind;
    } parts[] = {{action->resource, CS_PT_RESOURCE}, {action->component, CS_PT_COMPONENT},
                 {action->group, CS_PT_GROUP},       {action->disk, CS_PT_DISK},
                 {action->network, CS_PT_NETWORK},   {action->controller, CS_PT_CONTROLLER},
                 {action->domain, CS_PT_DOMAIN},     {action->network_switch, CS_PT_SWITCH},
                 {action->array, CS_PT_ARRAY}};
    for (size_t i = 0; i < CS_LEN(parts); i++) {
        if (parts[i].place != CS_NONE) {
            return cs_part_name(design, parts[i].kind, parts[i].place);
        }
    }
    return cs_is_about_sql_outside(action) ? "SQL Server" : "";
}

const char *cs_step_machine(const struct cs_design *design, const struct cs_action_spec *action)
{
    const int computer = cs_computer_struck(design, action);
    return action->node != CS_NONE ? design->nodes[action->node].name
           : computer != CS_NONE   ? design->computers[computer].name
                                   : "";
}

/* NULL: the design doesn't tell, or it is an application of IIS. */
static const char *service_of(const struct cs_planner *planner, const struct cs_action_spec *action)
{
    const struct cs_component *component = action->component == CS_NONE
                                               ? nullptr
                                               : &planner->design->components[action->component];
    const int resource = component == nullptr ? action->resource : component->resource;
    const char *name = resource != CS_NONE    ? cs_service_of_resource(planner, resource)
                       : component != nullptr ? cs_component_types[component->type].service_name
                                              : nullptr;
    return name == nullptr || name[0] == '\0' ? nullptr : name;
}

static const char *options_of(const struct cs_planner *planner, const struct cs_action_spec *action)
{
    struct cs_text out = {0};
    cs_text_puts(&out, (action->flags & CS_O_DRAIN) != 0 ? " -Drain" : "");
    cs_text_puts(&out, (action->flags & CS_O_CLEAR_QUARANTINE) != 0 ? " -ClearQuarantine" : "");
    if ((action->flags & CS_O_FAILBACK) != 0) {
        cs_text_printf(&out, " -Failback %s", cs_option_word(action, CS_M_FAILBACK));
    }
    if (action->to != CS_NONE) {
        cs_text_printf(
            &out, " -%s %s", action->verb == CS_V_SUSPEND_CLUSTER_NODE ? "TargetNode" : "Node",
            cs_powershell_string(planner->arena, planner->design->nodes[action->to].name));
    }
    return cs_text_keep(planner->arena, &out);
}

static const char *destination_of(const struct cs_planner *planner,
                                  const struct cs_action_spec *action)
{
    if (action->failback == CS_FAILBACK_IMMEDIATE && (action->flags & CS_O_FAILBACK) != 0) {
        return ", and move its roles back";
    }
    const bool is_known = action->to != CS_NONE;
    return cs_arena_printf(planner->arena, "%s%s%s",
                           (action->flags & CS_O_DRAIN) != 0 ? ", and move its roles away" : "",
                           is_known ? " to " : "",
                           is_known ? planner->design->nodes[action->to].name : "");
}

/* PowerShell for the server on which the action happens; NULL if the design doesn't tell. */
static const char *server_of(const struct cs_planner *planner, const struct cs_action_spec *action,
                             const char *cluster)
{
    const struct cs_design *design = planner->design;
    const char *machine = cs_step_machine(design, action);
    const int resource = action->component == CS_NONE
                             ? action->resource
                             : design->components[action->component].resource;
    if (machine[0] != '\0') {
        return cs_powershell_string(planner->arena, machine);
    }
    return resource == CS_NONE
               ? nullptr
               : cs_arena_printf(
                     planner->arena, "(Get-ClusterResource -Name %s %s).OwnerNode.Name",
                     cs_powershell_string(planner->arena, design->resources[resource].name),
                     cluster);
}

/* The name of the witness may be a guess, so the cluster is asked for it. */
static const char *target_of(const struct cs_planner *planner, const struct cs_action_spec *action,
                             const char *name, const char *cluster)
{
    return action->resource != CS_NONE && action->resource == planner->design->witness
               ? cs_arena_printf(planner->arena,
                                 "-InputObject (Get-ClusterQuorum %s).QuorumResource", cluster)
               : cs_arena_printf(planner->arena, "-Name %s %s",
                                 cs_powershell_string(planner->arena, name), cluster);
}

/* NULL for an empty text, and for a command that needs an unknown service or server. */
static const char *fill(const struct cs_planner *planner, const struct cs_action_spec *action,
                        const char *text, bool is_command)
{
    enum { QUOTED = 5 }; /* the first holes, which are strings in a command */
    struct cs_arena *arena = planner->arena;
    const char *service = service_of(planner, action);
    const char *machine = cs_step_machine(planner->design, action);
    const bool is_witness = action->resource != CS_NONE &&
                            action->resource == planner->design->witness;
    const char *name = action->group != CS_NONE ? cs_plan_role(planner, action->group)
                                                : cs_step_part(planner->design, action);
    const char *cluster = cs_arena_printf(arena, "-Cluster %s",
                                          cs_powershell_string(arena, planner->design->name));
    struct cs_hole holes[] = {
        {"name", is_witness ? "of the witness" : name},
        {"node", machine},
        {"where", machine[0] == '\0' ? "the server that runs it now" : machine},
        {"to", destination_of(planner, action)},
        {"service", service == nullptr ? "" : service},
        {"options", options_of(planner, action)},
        {"cluster", cluster},
        {"target", target_of(planner, action, name[0] == '\0' ? machine : name, cluster)}};
    if (text[0] == '\0' || (service == nullptr && strstr(text, "{service}") != nullptr)) {
        return nullptr;
    }
    for (size_t i = 0; is_command && i < QUOTED; i++) {
        holes[i].text = cs_powershell_string(arena, holes[i].text);
    }
    struct cs_text out = {0};
    cs_fill_text(&out, text, holes, CS_LEN(holes));
    const char *filled = cs_text_keep(arena, &out);
    if (!is_command || strstr(filled, cluster) != nullptr ||
        strstr(text, "-ComputerName") != nullptr) {
        return filled;
    }
    const char *server = server_of(planner, action, cluster);
    return server == nullptr
               ? nullptr
               : cs_arena_printf(arena, "Invoke-Command -ComputerName %s -ScriptBlock { %s }",
                                 server, filled);
}

/* With the node's address on it, or else its subnet. */
static const char *network_text(const struct cs_planner *planner, int network, int node)
{
    const struct cs_network *it = &planner->design->networks[network];
    const bool is_of_node = it->addresses[node] != nullptr;
    const char *address = is_of_node ? it->addresses[node] : it->address;
    return address == nullptr
               ? it->name
               : CS_PLAN_SAY(planner, is_of_node ? CS_T_PLAN_ADDRESS : CS_T_PLAN_SUBNET,
                             {"name", it->name}, {"address", address});
}

static const char *which_cable(const struct cs_planner *planner,
                               const struct cs_action_spec *action)
{
    const struct cs_design *design = planner->design;
    const char *pulled = nullptr;
    struct cs_text others = {0};
    for (int i = 0; i < design->n_networks; i++) {
        if (i == action->network) {
            pulled = network_text(planner, i, action->node);
        } else if ((design->networks[i].nodes >> action->node & 1) != 0) {
            cs_plan_list(&others, network_text(planner, i, action->node));
        }
    }
    return CS_PLAN_SAY(planner, CS_T_PLAN_CABLE_ONLY, {"name", pulled},
                       {"others", cs_text_keep(planner->arena, &others)});
}

static const char *how_to_block(const struct cs_planner *planner)
{
    const char *path = planner->design->witness_path;
    return planner->design->quorum_type == CS_QUORUM_CLOUD
               ? CS_PLAN_TEXT(planner, CS_T_PLAN_BLOCK_CLOUD)
               : CS_PLAN_SAY(planner, CS_T_PLAN_BLOCK_SHARE,
                             {"share",
                              path != nullptr ? path : CS_PLAN_TEXT(planner, CS_T_PLAN_THE_SHARE)});
}

/* What the tester must know besides; NULL. */
static const char *detail_of(const struct cs_planner *planner, const struct cs_action_spec *action)
{
    const struct cs_design *design = planner->design;
    if (action->verb == CS_V_PULL_CABLE && action->node != CS_NONE) {
        return which_cable(planner, action);
    }
    if (action->verb == CS_V_PLUG_CABLE && (design->storage_networks >> action->network & 1) != 0) {
        return CS_PLAN_TEXT(planner, CS_T_PLAN_PATH_BACK);
    }
    if (action->verb == CS_V_START_SERVICE && action->component != CS_NONE &&
        design->components[action->component].type == CS_C_RECORDING_SERVER) {
        return CS_PLAN_TEXT(planner, CS_T_PLAN_RECORDER_BACK);
    }
    return action->verb == CS_V_FAIL_WITNESS && design->quorum_type != CS_QUORUM_DISK
               ? how_to_block(planner)
               : nullptr;
}

const char *cs_step_say(const struct cs_planner *planner, const struct cs_action_spec *action,
                        const char *text)
{
    return fill(planner, action, text, false);
}

struct cs_test_instruction cs_step_instruction(const struct cs_planner *planner,
                                               const struct cs_action_spec *action,
                                               const struct cs_step_type *type)
{
    /* PowerShell 2.0 lacks Get-CimInstance. */
    const bool is_manual = planner->design->windows < CS_WIN_2012 &&
                           strstr(type->command, "Get-CimInstance") != nullptr;
    const char *text = fill(planner, action, type->text, false);
    const char *detail = is_manual ? CS_PLAN_TEXT(planner, CS_T_PLAN_KILL_DO)
                                   : detail_of(planner, action);
    return (struct cs_test_instruction){
        detail == nullptr ? text : cs_arena_printf(planner->arena, "%s %s", text, detail),
        is_manual ? nullptr : fill(planner, action, type->command, true)};
}
