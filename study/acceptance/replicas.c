/* Availability groups with replicas. Only SQL Server moves them, by a planned failover, which it
 * refuses if that would lose data. A… are the facts of availability-facts.md. */
#include "language/english/acceptance.h"
#include "language/english/acceptance_tests.h"
#include "models/sql/hosting.h"
#include "study/acceptance/planner.h"

static const struct cs_availability_group *group_in(const struct cs_planner *planner, int role)
{
    return &planner->design->sql.groups[cs_availability_group_in(planner->design, role)];
}

static const char *name_of(const struct cs_planner *planner,
                           const struct cs_availability_group *group)
{
    return planner->design->resources[group->resource].name;
}

const char *cs_plan_role(const struct cs_planner *planner, int group)
{
    const struct cs_design *design = planner->design;
    return design->imported == nullptr && cs_availability_group_in(design, group) != CS_NONE
               ? name_of(planner, group_in(planner, group))
               : design->groups[group].name;
}

/* ---- The test ---- */

/* The first node that can take over without loss (A30); CS_NONE. */
static int target_of(const struct cs_planner *planner, const struct cs_availability_group *group,
                     bool needs_login)
{
    for (int k = 0; k < group->n_replicas && group->replicas[group->primary].is_synchronous; k++) {
        const struct cs_replica *it = &group->replicas[k];
        if (k != group->primary && it->is_synchronous && it->suspended_for == 0 &&
            !it->is_found_suspended &&
            !(needs_login && cs_lacks_logins(planner->design, it->node))) {
            return it->node;
        }
    }
    return CS_NONE;
}

/* An asynchronous replica is the only one that serves after a disaster, and no test shows it. */
static void leave_out_asynchronous(struct cs_planner *planner,
                                   const struct cs_availability_group *group)
{
    struct cs_text nodes = {0};
    for (int k = 0; k < group->n_replicas; k++) {
        if (k != group->primary && !group->replicas[k].is_synchronous) {
            cs_plan_list(&nodes, planner->design->nodes[group->replicas[k].node].name);
        }
    }
    const char *names = cs_text_keep(planner->arena, &nodes);
    if (names[0] != '\0') {
        cs_planner_leave_out(planner,
                             CS_PLAN_SAY(planner, CS_T_PLAN_OUT_ASYNCHRONOUS,
                                         {"name", name_of(planner, group)}, {"names", names}));
    }
}

void cs_planned_tests_find_failovers(struct cs_planner *planner, enum cs_planned_kind kind)
{
    const struct cs_design *design = planner->design;
    int count = 0;
    for (int g = 0; g < design->sql.n_groups; g++) {
        const struct cs_availability_group *group = &design->sql.groups[g];
        const int role = design->resources[group->resource].group;
        const int target = target_of(planner, group, true);
        if (!planner->may_switch[role] || planner->home[role] == CS_NONE) {
            continue; /* cs_planned_tests_find names it */
        }
        leave_out_asynchronous(planner, group);
        if (target == CS_NONE || count++ >= CS_MOST_MOVES) {
            const enum cs_fixed_text why = target != CS_NONE ? CS_T_PLAN_OUT_ROLES
                                           : target_of(planner, group, false) != CS_NONE
                                               ? CS_T_PLAN_OUT_NO_LOGIN
                                               : CS_T_PLAN_OUT_NO_TARGET;
            cs_planner_leave_out(planner,
                                 CS_PLAN_SAY(planner, why, {"name", design->groups[role].name}));
            continue;
        }
        if (design->xprotect.present && !cs_is_equal_replica(design, g, target) &&
            design->resources[group->resource].props[CS_P_CLIENT_CONNECT_TIMEOUT].value == 0) {
            cs_planner_leave_out(planner, CS_PLAN_SAY(planner, CS_T_PLAN_OUT_TIED,
                                                      {"name", design->groups[role].name}));
            continue;
        }
        cs_planned_add(planner, kind, design->groups[role].name, target,
                       cs_watch_of_group(planner, role))
            ->detail = design->nodes[planner->home[role]].name;
    }
}

/* ---- Transact-SQL ---- */

/* `text` between `open` and `close`, in which each `close` is doubled. */
static const char *delimited(struct cs_arena *arena, const char *open, const char *text, char close)
{
    struct cs_text out = {0};
    cs_text_puts(&out, open);
    for (const char *at = text; *at != '\0'; at++) {
        cs_text_add(&out, at, *at == close ? 1 : 0);
        cs_text_add(&out, at, 1);
    }
    cs_text_add(&out, &close, 1);
    return cs_text_keep(arena, &out);
}

static bool is_default_instance(const struct cs_design *design)
{
    return design->sql.instance == nullptr || cs_same_name(design->sql.instance, "MSSQLSERVER");
}

const char *cs_replica_service(const struct cs_planner *planner)
{
    return is_default_instance(planner->design)
               ? "MSSQLSERVER"
               : cs_arena_printf(planner->arena, "MSSQL$%s", planner->design->sql.instance);
}

static const char *on_instance(const struct cs_planner *planner, int node, const char *query)
{
    enum { DEFAULT_PORT = 1433 };
    const struct cs_design *design = planner->design;
    const char *server = is_default_instance(design)
                             ? design->nodes[node].name
                             : cs_arena_printf(planner->arena, "%s\\%s", design->nodes[node].name,
                                               design->sql.instance);
    if (design->sql.port != DEFAULT_PORT) {
        server = cs_arena_printf(planner->arena, "%s,%d", server, (int)design->sql.port);
    }
    return cs_arena_printf(
        planner->arena, "Invoke-Sqlcmd -ServerInstance %s -DisableVariables -Query %s",
        cs_powershell_string(planner->arena, server), cs_powershell_string(planner->arena, query));
}

/* The condition for the group's rows in a view `s`. */
static const char *of_group(const struct cs_planner *planner,
                            const struct cs_availability_group *group)
{
    return cs_arena_printf(
        planner->arena,
        "s.group_id IN (SELECT group_id FROM sys.availability_groups WHERE name = %s)",
        delimited(planner->arena, "N'", name_of(planner, group), '\''));
}

const char *cs_query_primary(const struct cs_planner *planner,
                             const struct cs_availability_group *group, const char *select)
{
    return on_instance(
        planner, group->replicas[group->primary].node,
        cs_arena_printf(planner->arena, "%s WHERE %s", select, of_group(planner, group)));
}

/* ---- Instructions ---- */

static const struct cs_availability_group *subject_of(const struct cs_planner *planner,
                                                      const struct cs_planned_test *test)
{
    return group_in(planner, test->subject - cs_watch_of_group(planner, 0));
}

/* A8 */
static void check_readiness(const struct cs_planner *planner,
                            const struct cs_availability_group *group, int node,
                            enum cs_fixed_text text, struct cs_instructions *to)
{
    const struct cs_sql *sql = &planner->design->sql;
    struct cs_text databases = {0};
    for (int d = 0; d < sql->n_databases; d++) {
        if (sql->databases[d].group == group - sql->groups) {
            cs_plan_list(&databases, sql->databases[d].name);
        }
    }
    cs_instruct(
        planner, to,
        CS_PLAN_SAY(planner, text, {"node", planner->design->nodes[node].name},
                    {"names", cs_text_keep(planner->arena, &databases)}),
        on_instance(planner, node,
                    cs_arena_printf(planner->arena,
                                    "SELECT d.database_name, d.is_failover_ready FROM "
                                    "sys.dm_hadr_database_replica_cluster_states d JOIN "
                                    "sys.dm_hadr_availability_replica_states s ON "
                                    "s.replica_id = d.replica_id WHERE s.is_local = 1 AND %s",
                                    of_group(planner, group))));
}

void cs_failover_checks(const struct cs_planner *planner, const struct cs_planned_test *test,
                        struct cs_instructions *to)
{
    cs_instruct(planner, to, cs_planned_say(planner, test, CS_T_PLAN_FAILOVER_NEEDS), nullptr);
    check_readiness(planner, subject_of(planner, test), test->place, CS_T_PLAN_CHECK_READY, to);
}

void cs_failover_instructions(const struct cs_planner *planner, const struct cs_planned_test *test,
                              enum cs_planned_phase phase, struct cs_instructions *to)
{
    const struct cs_availability_group *group = subject_of(planner, test);
    const int node = phase == CS_PLANNED_STEP ? test->place : group->replicas[group->primary].node;
    if (phase == CS_PLANNED_BACK) {
        check_readiness(planner, group, node, CS_T_PLAN_CHECK_READY_AGAIN, to);
    }
    cs_instruct(
        planner, to,
        cs_planned_say(planner, test,
                       phase == CS_PLANNED_BACK ? CS_T_PLAN_FAILOVER_BACK : CS_T_PLAN_FAILOVER_DO),
        on_instance(planner, node,
                    cs_arena_printf(planner->arena, "ALTER AVAILABILITY GROUP %s FAILOVER",
                                    delimited(planner->arena, "[", name_of(planner, group), ']'))));
}

void cs_plan_check_replicas(const struct cs_planner *planner, struct cs_instructions *to,
                            enum cs_fixed_text text)
{
    const struct cs_design *design = planner->design;
    for (int g = 0; g < design->sql.n_groups; g++) {
        const struct cs_availability_group *group = &design->sql.groups[g];
        const int primary = group->replicas[group->primary].node;
        struct cs_text nodes = {0};
        for (int k = 0; k < group->n_replicas; k++) {
            if (group->replicas[k].suspended_for == 0 && !group->replicas[k].is_found_suspended) {
                cs_plan_list(&nodes, design->nodes[group->replicas[k].node].name);
            }
        }
        cs_instruct(planner, to,
                    CS_PLAN_SAY(planner, text, {"name", name_of(planner, group)},
                                {"node", design->nodes[primary].name},
                                {"names", cs_text_keep(planner->arena, &nodes)}),
                    cs_query_primary(planner, group,
                                     "SELECT r.replica_server_name, s.role_desc, "
                                     "s.synchronization_health_desc FROM "
                                     "sys.availability_replicas r JOIN "
                                     "sys.dm_hadr_availability_replica_states s ON "
                                     "s.replica_id = r.replica_id"));
    }
}
