/* Checks of the restart and failover settings. The expected states, the pauses and the closing
 * follow from them. Only what a test makes fail is checked, so no other difference stops the plan.
 */
#include <inttypes.h>

#include "language/english/acceptance.h"
#include "study/acceptance/planner.h"

/* ---- Resources ---- */

static bool fails(const struct cs_planner *planner, int resource)
{
    const struct cs_design *design = planner->design;
    const struct cs_resource *it = &design->resources[resource];
    const int watch = cs_watch_of_resource(planner, resource);
    bool does = false;
    for (size_t i = 0; i < planner->n_tests; i++) {
        const struct cs_planned_test *test = &planner->tests[i];
        const bool loses_network = it->type == CS_TYPE_IP_ADDRESS && it->network != CS_NONE &&
                                   cs_planned_verb(test) == CS_V_PULL_CABLE &&
                                   test->start[it->group] == test->place &&
                                   cs_same_text(design->networks[it->network].name, test->name);
        does = does || loses_network || test->subject == watch ||
               test->sightings[watch].counted > 0;
    }
    return does;
}

static const char *differs(const struct cs_planner *planner, const struct cs_resource *it)
{
    return cs_arena_printf(planner->arena,
                           "$_.RestartAction -ne %" PRId64 " -or $_.RestartThreshold -ne %" PRId64
                           " -or $_.RestartPeriod -ne %" PRId64,
                           it->props[CS_P_RESTART_ACTION].value,
                           it->props[CS_P_RESTART_THRESHOLD].value,
                           it->props[CS_P_RESTART_PERIOD].value);
}

/* Whether it is an address, and all those of its role have the same settings. */
static bool is_like_all_addresses(const struct cs_planner *planner, const struct cs_resource *it)
{
    const struct cs_group *role = &planner->design->groups[it->group];
    bool is = it->type == CS_TYPE_IP_ADDRESS;
    for (int i = 0; is && i < role->n_resources; i++) {
        const struct cs_resource *other = &planner->design->resources[role->resources[i]];
        is = other->type != CS_TYPE_IP_ADDRESS ||
             cs_same_text(differs(planner, other), differs(planner, it));
    }
    return is;
}

/* Windows chooses the names of the witness and of addresses, so they are found without them. */
static void check_resource(const struct cs_planner *planner, struct cs_instructions *to,
                           int resource)
{
    struct cs_arena *arena = planner->arena;
    const struct cs_resource *it = &planner->design->resources[resource];
    const char *role = cs_plan_role(planner, it->group);
    const char *name = it->name;
    const char *query = cs_arena_printf(arena, "Get-ClusterResource -Name %s",
                                        cs_powershell_string(arena, name));
    if (resource == planner->design->witness) {
        name = CS_PLAN_TEXT(planner, CS_T_PLAN_THE_WITNESS);
        query = "(Get-ClusterQuorum).QuorumResource";
    } else if (is_like_all_addresses(planner, it)) {
        name = CS_PLAN_SAY(planner, CS_T_PLAN_AN_ADDRESS_OF, {"name", role});
        query = cs_arena_printf(arena,
                                "Get-ClusterGroup -Name %s | Get-ClusterResource | Where-Object { "
                                "\"$($_.ResourceType)\" -eq 'IP Address' }",
                                cs_powershell_string(arena, role));
    }
    const char *command = cs_arena_printf(arena,
                                          "%s | Where-Object { %s } | Format-Table Name, "
                                          "RestartAction, RestartThreshold, RestartPeriod",
                                          query, differs(planner, it));
    if (to->count == 0 || !cs_same_text(to->list[to->count - 1].command, command)) {
        cs_instruct(
            planner, to,
            CS_PLAN_SAY(planner, CS_T_PLAN_RESTART_POLICY, {"name", name},
                        {"action", cs_plan_number(planner, it->props[CS_P_RESTART_ACTION].value)},
                        {"limit", cs_plan_number(planner, it->props[CS_P_RESTART_THRESHOLD].value)},
                        {"period", cs_plan_number(planner, it->props[CS_P_RESTART_PERIOD].value)}),
            command);
    }
}

/* ---- Roles ---- */

static bool may_fail_over(const struct cs_planner *planner, int group)
{
    const struct cs_group *role = &planner->design->groups[group];
    bool may = false;
    for (int i = 0; i < role->n_resources; i++) {
        may = may || fails(planner, role->resources[i]);
    }
    for (size_t i = 0; i < planner->n_tests; i++) {
        may = may || planner->tests[i].sightings[cs_watch_of_group(planner, group)].counted > 0;
    }
    return may;
}

static void check_role(const struct cs_planner *planner, struct cs_instructions *to, int group)
{
    struct cs_arena *arena = planner->arena;
    const struct cs_watch *watch = &planner->watches[cs_watch_of_group(planner, group)];
    const bool is_default = watch->limit == planner->design->n_nodes - 1;
    const char *limit = cs_plan_number(planner, watch->limit);
    const char *period = cs_plan_number(planner, watch->period / CS_HOUR);
    const char *said = is_default ? CS_PLAN_SAY(planner, CS_T_PLAN_OR_DEFAULT, {"limit", limit})
                                  : limit;
    cs_instruct(
        planner, to,
        CS_PLAN_SAY(planner, CS_T_PLAN_FAILOVER_POLICY, {"name", watch->name}, {"limit", said},
                    {"period", period}),
        cs_arena_printf(arena,
                        "Get-ClusterGroup -Name %s | Where-Object { ($_.FailoverThreshold -ne "
                        "%s%s) -or $_.FailoverPeriod -ne %s } | Format-Table Name, "
                        "FailoverThreshold, FailoverPeriod",
                        cs_powershell_string(arena, cs_plan_role(planner, group)), limit,
                        is_default ? " -and $_.FailoverThreshold -ne 4294967295" : "", period));
}

void cs_plan_check_policies(const struct cs_planner *planner, struct cs_instructions *to)
{
    for (int i = 0; i < planner->design->n_resources; i++) {
        if (fails(planner, i)) {
            check_resource(planner, to, i);
        }
    }
    for (int i = 0; i < planner->design->n_groups; i++) {
        if (may_fail_over(planner, i)) {
            check_role(planner, to, i);
        }
    }
}
