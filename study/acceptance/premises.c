/* Checks of the preparation for what the tests take from the design: votes, the roles of networks,
 * possible owners, affinity, failback, and services that can start. */
#include "language/english/acceptance.h"
#include "models/sql/hosting.h"
#include "study/acceptance/planner.h"

#define FAILING_BACK "Get-ClusterGroup | Where-Object { $_.AutoFailbackType -eq 1 }"

static const char *keep(const struct cs_planner *planner, struct cs_text *text)
{
    return cs_text_keep(planner->arena, text);
}

static bool is_moved(const struct cs_planner *planner, int group)
{
    return planner->home[group] != CS_NONE && planner->tolerances[group] >= CS_TOLERATES_MOVING;
}

/* ---- Settings ---- */

static void check_votes(const struct cs_planner *planner, struct cs_instructions *to)
{
    const struct cs_design *design = planner->design;
    if (design->windows < CS_WIN_2012) {
        return; /* it has no DynamicQuorum, and NodeWeight only with a hotfix */
    }
    cs_instruct(planner, to,
                CS_PLAN_SAY(planner, CS_T_PLAN_DYNAMIC_QUORUM,
                            {"value", design->props[CS_P_DYNAMIC_QUORUM].value == 0 ? "0" : "1"}),
                "(Get-Cluster).DynamicQuorum");
    struct cs_text list = {0};
    for (int i = 0; i < design->n_nodes; i++) {
        cs_plan_list(&list, design->nodes[i].name);
        cs_text_printf(&list, " = %d", (int)design->nodes[i].props[CS_P_NODE_WEIGHT].value);
    }
    cs_instruct(planner, to,
                CS_PLAN_SAY(planner, CS_T_PLAN_WEIGHTS, {"list", keep(planner, &list)}),
                "Get-ClusterNode | Format-Table Name, NodeWeight");
}

static void check_networks(const struct cs_planner *planner, struct cs_instructions *to)
{
    const struct cs_design *design = planner->design;
    struct cs_text list = {0};
    if (design->unknown[CS_UNKNOWN_NETWORKS]) {
        return; /* no test disconnects one */
    }
    for (int i = 0; i < design->n_networks; i++) {
        if (design->networks[i].nodes == 0) {
            continue; /* the cluster knows only the networks of its nodes */
        }
        const int role = (int)design->networks[i].props[CS_P_ROLE].value;
        cs_plan_list(&list, design->networks[i].name);
        cs_text_printf(&list, " = %d (%s)", role,
                       role == 0   ? "None"
                       : role == 1 ? "Cluster"
                                   : "ClusterAndClient");
    }
    if (list.length > 0) {
        cs_instruct(planner, to,
                    CS_PLAN_SAY(planner, CS_T_PLAN_NETWORK_ROLES, {"list", keep(planner, &list)}),
                    "Get-ClusterNetwork | Format-Table Name, Role, Address");
    }
}

static void check_owners(const struct cs_planner *planner, struct cs_instructions *to)
{
    const struct cs_design *design = planner->design;
    struct cs_text list = {0};
    for (int i = 0; i < design->n_groups; i++) {
        if (!is_moved(planner, i)) {
            continue;
        }
        struct cs_text nodes = {0};
        for (int node = 0; node < design->n_nodes; node++) {
            if ((cs_possible_owners(design, i) >> node & 1) != 0) {
                cs_plan_list(&nodes, design->nodes[node].name);
            }
        }
        cs_text_printf(&list, "%s%s = %s", list.length > 0 ? "; " : "", cs_plan_role(planner, i),
                       keep(planner, &nodes));
    }
    if (list.length > 0) {
        cs_instruct(planner, to,
                    CS_PLAN_SAY(planner, CS_T_PLAN_OWNERS, {"list", keep(planner, &list)}),
                    "Get-ClusterResource | ForEach-Object { \"$($_.OwnerGroup), $($_.Name): "
                    "$(($_ | Get-ClusterOwnerNode).OwnerNodes)\" }");
    }
}

static void check_failback(const struct cs_planner *planner, struct cs_instructions *to)
{
    struct cs_text names = {0};
    for (int i = 0; i < planner->design->n_groups; i++) {
        if (planner->design->groups[i].props[CS_P_AUTO_FAILBACK_TYPE].value == 1) {
            cs_plan_list(&names, planner->design->groups[i].name);
        }
    }
    enum cs_fixed_text text = names.length > 0 ? CS_T_PLAN_FAILBACK : CS_T_PLAN_NO_FAILBACK;
    cs_instruct(planner, to, CS_PLAN_SAY(planner, text, {"names", keep(planner, &names)}),
                FAILING_BACK);
}

/* The preparation switches off only the failback of roles whose window the design knows. */
static void check_failback_windows(const struct cs_planner *planner, struct cs_instructions *to)
{
    const struct cs_design *design = planner->design;
    struct cs_text names = {0};
    for (int i = 0; i < design->n_groups; i++) {
        if (design->groups[i].props[CS_P_AUTO_FAILBACK_TYPE].value == 1 &&
            !cs_has_failback_window(design, i)) {
            cs_plan_list_quoted(planner, &names, cs_plan_role(planner, i));
        }
    }
    if (names.length > 0) {
        cs_instruct(
            planner, to, CS_PLAN_TEXT(planner, CS_T_PLAN_NO_FAILBACK_WINDOW),
            cs_arena_printf(planner->arena,
                            FAILING_BACK
                            " | Where-Object { @(%s) -contains $_.Name -and "
                            "$_.FailbackWindowStart -ge 0 -and $_.FailbackWindowStart -le 23 }",
                            keep(planner, &names)));
    }
}

static void check_affinity(const struct cs_planner *planner, struct cs_instructions *to)
{
    const struct cs_design *design = planner->design;
    const bool is_enforced = design->props[CS_P_ENFORCED_ANTI_AFFINITY].value != 0;
    if (design->windows >= CS_WIN_2012) {
        cs_instruct(planner, to,
                    CS_PLAN_SAY(planner, CS_T_PLAN_ENFORCED, {"value", is_enforced ? "1" : "0"}),
                    "(Get-Cluster).ClusterEnforcedAntiAffinity");
    }
    struct cs_text list = {0};
    for (int i = 0; i < design->n_groups; i++) {
        const struct cs_group *it = &design->groups[i];
        if (it->n_anti_affinity > 0) {
            cs_text_printf(&list, "%s%s = ", list.length > 0 ? "; " : "", it->name);
        }
        for (int k = 0; k < it->n_anti_affinity; k++) {
            cs_text_printf(&list, "%s%s", k > 0 ? ", " : "", it->anti_affinity[k]);
        }
    }
    const enum cs_fixed_text text = list.length > 0 ? CS_T_PLAN_CLASSES : CS_T_PLAN_NO_CLASSES;
    cs_instruct(planner, to, CS_PLAN_SAY(planner, text, {"list", keep(planner, &list)}),
                "Get-ClusterGroup | Where-Object { $_.AntiAffinityClassNames } | Format-Table "
                "Name, AntiAffinityClassNames");
    if (design->windows >= CS_WIN_2022) {
        cs_instruct(planner, to, CS_PLAN_TEXT(planner, CS_T_PLAN_AFFINITY_RULES),
                    "Get-ClusterAffinityRule");
    }
}

static void check_priorities(const struct cs_planner *planner, struct cs_instructions *to)
{
    struct cs_text names = {0};
    for (int i = 0; planner->design->windows >= CS_WIN_2012 && i < planner->design->n_groups; i++) {
        if (is_moved(planner, i) && planner->tolerances[i] == CS_TOLERATES_ENDING &&
            cs_starts_by_itself(planner, i)) {
            cs_plan_list_quoted(planner, &names, cs_plan_role(planner, i));
        }
    }
    if (names.length > 0) {
        cs_instruct(
            planner, to, CS_PLAN_TEXT(planner, CS_T_PLAN_PRIORITIES),
            cs_arena_printf(planner->arena,
                            "Get-ClusterGroup | Where-Object { $_.Priority -eq 0 -and @(%s) "
                            "-contains $_.Name }",
                            keep(planner, &names)));
    }
}

/* ---- Services ---- */

static bool is_service(const struct cs_resource *it)
{
    return it->other_type == nullptr &&
           (it->type == CS_TYPE_GENERIC_SERVICE || it->type == CS_TYPE_SQL_SERVER ||
            it->type == CS_TYPE_SQL_SERVER_AGENT);
}

const char *cs_service_of_resource(const struct cs_planner *planner, int resource)
{
    const struct cs_design *design = planner->design;
    const struct cs_resource *it = &design->resources[resource];
    if (!is_service(it)) {
        return nullptr;
    }
    if (it->service != nullptr || it->type == CS_TYPE_GENERIC_SERVICE) {
        return it->service != nullptr ? it->service : cs_service_without_data(design, resource);
    }
    if (cs_sql_role(design) != it->group) {
        return nullptr;
    }
    const bool is_agent = it->type != CS_TYPE_SQL_SERVER;
    if (cs_same_name(design->sql.instance, "MSSQLSERVER")) {
        return is_agent ? "SQLSERVERAGENT" : "MSSQLSERVER";
    }
    return cs_arena_printf(planner->arena, "%s$%s", is_agent ? "SQLAgent" : "MSSQL",
                           design->sql.instance);
}

/* As a list of PowerShell. It lacks what is known not to start there, which no test needs. */
static const char *services_on(const struct cs_planner *planner, int node)
{
    const struct cs_design *design = planner->design;
    struct cs_text list = {0};
    bool needs_iis = false;
    if ((planner->not_rejoining >> node & 1) == 0) {
        cs_plan_list(&list, "'ClusSvc'");
    }
    for (int i = 0; i < design->n_resources; i++) {
        const struct cs_resource *it = &design->resources[i];
        if (!is_service(it) || !is_moved(planner, it->group) ||
            !cs_can_own(planner, it->group, node)) {
            continue;
        }
        const char *service = cs_service_of_resource(planner, i);
        if (service != nullptr) {
            cs_plan_list(&list, cs_powershell_string(planner->arena, service));
        }
        for (int k = 0; k < design->n_components; k++) {
            needs_iis |= design->components[k].resource == i &&
                         design->components[k].type == CS_C_MANAGEMENT_SERVER;
        }
    }
    if (needs_iis) {
        cs_plan_list(&list, "'W3SVC'");
    }
    return keep(planner, &list);
}

/* One command for all nodes that need the same. A node that doesn't answer lacks everything. */
static void check_services(const struct cs_planner *planner, struct cs_instructions *to)
{
    const struct cs_design *design = planner->design;
    const char *needs[CS_NODES_MAX] = {nullptr};
    for (int i = 0; i < design->n_nodes; i++) {
        needs[i] = services_on(planner, i);
    }
    for (int i = 0; i < design->n_nodes; i++) {
        if (needs[i][0] == '\0' || cs_is_one_of(needs[i], needs, (size_t)i)) {
            continue;
        }
        struct cs_text nodes = {0};
        struct cs_text quoted = {0};
        for (int k = i; k < design->n_nodes; k++) {
            if (cs_same_text(needs[k], needs[i])) {
                cs_plan_list(&nodes, design->nodes[k].name);
                cs_plan_list(&quoted, cs_powershell_string(planner->arena, design->nodes[k].name));
            }
        }
        cs_instruct(
            planner, to, CS_PLAN_SAY(planner, CS_T_PLAN_SERVICES, {"nodes", keep(planner, &nodes)}),
            cs_arena_printf(planner->arena,
                            "foreach ($node in %s) { $usable = @(); $usable = @(Get-WmiObject "
                            "Win32_Service -ComputerName $node | Where-Object { $_.StartMode -eq "
                            "'Auto' -or ($_.StartMode -eq 'Manual' -and $_.Name -ne 'ClusSvc') } | "
                            "ForEach-Object { $_.Name }); %s | Where-Object { $usable -notcontains "
                            "$_ } | ForEach-Object { \"$_ on $node\" } }",
                            keep(planner, &quoted), needs[i]));
    }
}

static void check_unnamed_services(const struct cs_planner *planner, struct cs_instructions *to)
{
    struct cs_text names = {0};
    for (int i = 0; i < planner->design->n_resources; i++) {
        const struct cs_resource *it = &planner->design->resources[i];
        if (is_service(it) && is_moved(planner, it->group) &&
            cs_service_of_resource(planner, i) == nullptr) {
            cs_plan_list(&names, it->name);
        }
    }
    if (names.length > 0) {
        cs_instruct(
            planner, to,
            CS_PLAN_SAY(planner, CS_T_PLAN_UNNAMED_SERVICES, {"names", keep(planner, &names)}),
            "Get-WmiObject Win32_Service | Format-Table Name, DisplayName, StartMode");
    }
}

void cs_plan_check_premises(const struct cs_planner *planner, struct cs_instructions *to)
{
    check_votes(planner, to);
    check_networks(planner, to);
    check_owners(planner, to);
    cs_plan_check_policies(planner, to);
    cs_plan_check_group_settings(planner, to);
    check_affinity(planner, to);
    check_failback(planner, to);
    check_failback_windows(planner, to);
    check_priorities(planner, to);
    check_services(planner, to);
    check_unnamed_services(planner, to);
}
