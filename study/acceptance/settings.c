/* The settings of availability groups and of a pair on which the plan relies. No safe test shows
 * some of them, so the preparation reads them, and the scenario expects them. */
#include "language/english/acceptance_tests.h"
#include "sim/base/json_writer.h"
#include "study/acceptance/planner.h"

/* With their columns in SQL Server. The session timeout is the primary's, as in an import. */
static const struct {
    enum cs_prop_id property;
    const char *column;
} of_group[] = {{CS_P_DB_FAILOVER, "db_failover"},
                {CS_P_REQUIRED_SECONDARIES, "required_synchronized_secondaries_to_commit"},
                {CS_P_SESSION_TIMEOUT, "session_timeout"}};

static const struct {
    enum cs_prop_id property;
    enum cs_fixed_text name;
    bool is_in_console; /* M11 */
} of_pair[] = {{CS_P_PAIR_FAILOVER, CS_T_PLAN_PAIR_FAILOVER, true},
               {CS_P_START_AT_BOOT, CS_T_PLAN_PAIR_BOOT, true},
               {CS_P_PROCESS_POLL, CS_T_PLAN_PAIR_PROCESSES, true},
               {CS_P_LICENSED, CS_T_PLAN_PAIR_LICENCE, false},
               {CS_P_INTERFACE_CHECKER, CS_T_PLAN_PAIR_INTERFACE, false},
               {CS_P_SECOND_HEARTBEAT, CS_T_PLAN_PAIR_HEARTBEAT, false}};

static const char *availability_mode(const struct cs_replica *replica)
{
    return replica->is_synchronous ? "SYNCHRONOUS_COMMIT" : "ASYNCHRONOUS_COMMIT";
}

static const char *failover_mode(const struct cs_replica *replica)
{
    return replica->is_automatic ? "AUTOMATIC" : "MANUAL";
}

static const char *checker_of(const struct cs_design *design)
{
    return design->pair.checker == CS_NONE ? "none" : design->computers[design->pair.checker].name;
}

/* ---- The preparation ---- */

static void check_modes(const struct cs_planner *planner, const struct cs_availability_group *group,
                        struct cs_instructions *to)
{
    const struct cs_design *design = planner->design;
    struct cs_text list = {0};
    for (int k = 0; k < group->n_replicas; k++) {
        const struct cs_replica *it = &group->replicas[k];
        cs_text_printf(&list, "%s%s = %s, %s", k > 0 ? "; " : "", design->nodes[it->node].name,
                       availability_mode(it), failover_mode(it));
    }
    cs_instruct(planner, to,
                CS_PLAN_SAY(planner, CS_T_PLAN_REPLICA_MODES,
                            {"name", design->resources[group->resource].name},
                            {"list", cs_text_keep(planner->arena, &list)}),
                cs_query_primary(planner, group,
                                 "SELECT replica_server_name, availability_mode_desc, "
                                 "failover_mode_desc FROM sys.availability_replicas s"));
}

/* PowerShell picks the columns, because older versions of SQL Server lack them (A14, A22). */
static void check_options(const struct cs_planner *planner,
                          const struct cs_availability_group *group, struct cs_instructions *to)
{
    static const char select[] =
        "SELECT g.*, r.session_timeout FROM sys.availability_groups g JOIN "
        "sys.availability_replicas r ON r.group_id = g.group_id JOIN "
        "sys.dm_hadr_availability_replica_states s ON s.replica_id = r.replica_id AND s.is_local = "
        "1";
    const struct cs_resource *resource = &planner->design->resources[group->resource];
    struct cs_text list = {0};
    struct cs_text columns = {0};
    for (size_t i = 0; i < CS_LEN(of_group); i++) {
        const int64_t value = resource->props[of_group[i].property].value;
        const bool is_flag = cs_props[of_group[i].property].unit == CS_UNIT_BOOL;
        cs_plan_list(&columns, of_group[i].column);
        cs_plan_list(&list, of_group[i].column);
        cs_text_printf(&list, " = %s",
                       !is_flag     ? cs_plan_number(planner, value)
                       : value != 0 ? "True"
                                    : "False");
    }
    cs_instruct(planner, to,
                CS_PLAN_SAY(planner, CS_T_PLAN_GROUP_OPTIONS, {"name", resource->name},
                            {"list", cs_text_keep(planner->arena, &list)}),
                cs_arena_printf(planner->arena, "%s | Format-List name, %s",
                                cs_query_primary(planner, group, select),
                                cs_text_keep(planner->arena, &columns)));
}

void cs_plan_check_group_settings(const struct cs_planner *planner, struct cs_instructions *to)
{
    for (int g = 0; g < planner->design->sql.n_groups; g++) {
        check_modes(planner, &planner->design->sql.groups[g], to);
        check_options(planner, &planner->design->sql.groups[g], to);
    }
}

static const char *list_of_pair(const struct cs_planner *planner, bool is_in_console)
{
    struct cs_text list = {0};
    for (size_t i = 0; i < CS_LEN(of_pair); i++) {
        const bool is_on = planner->design->pair.props[of_pair[i].property].value != 0;
        const enum cs_fixed_text on = is_in_console ? CS_T_PLAN_SETTING_ON : CS_T_PLAN_SETTING_YES;
        const enum cs_fixed_text off = is_in_console ? CS_T_PLAN_SETTING_OFF : CS_T_PLAN_SETTING_NO;
        if (of_pair[i].is_in_console == is_in_console) {
            cs_plan_list(&list, CS_PLAN_SAY(planner, is_on ? on : off,
                                            {"name", CS_PLAN_TEXT(planner, of_pair[i].name)}));
        }
    }
    return cs_text_keep(planner->arena, &list);
}

void cs_plan_check_pair_settings(const struct cs_planner *planner, struct cs_instructions *to)
{
    if (planner->design->pair.present) {
        cs_instruct(
            planner, to,
            CS_PLAN_SAY(planner, CS_T_PLAN_PAIR_SWITCHES, {"list", list_of_pair(planner, true)}),
            nullptr);
        cs_instruct(planner, to,
                    CS_PLAN_SAY(planner, CS_T_PLAN_PAIR_SETUP,
                                {"list", list_of_pair(planner, false)},
                                {"name", checker_of(planner->design)}),
                    nullptr);
    }
}

/* ---- The scenario ---- */

/* `selector`: the members that name the subject. */
static void begin_expectation(struct cs_text *out, const char *selector, const char *property)
{
    cs_json_begin(out, nullptr, "{");
    cs_text_puts(out, selector);
    cs_json_text(out, "property", property);
}

static void expect_text(struct cs_text *out, const char *selector, const char *property,
                        const char *value)
{
    begin_expectation(out, selector, property);
    cs_json_text(out, "value", value);
    cs_text_puts(out, "}");
}

static void expect_setting(struct cs_text *out, const char *selector,
                           const struct cs_setting *settings, enum cs_prop_id property)
{
    char span[32];
    begin_expectation(out, selector, cs_props[property].name);
    if (cs_props[property].unit == CS_UNIT_US) {
        cs_json_text(out, "value", cs_duration_text(settings[property].value, span, sizeof span));
    } else {
        cs_json_integer(out, "value", settings[property].value);
    }
    cs_text_puts(out, "}");
}

static void expect_group(const struct cs_planner *planner,
                         const struct cs_availability_group *group, struct cs_text *out)
{
    const struct cs_design *design = planner->design;
    const char *resource =
        planner->watches[cs_watch_of_resource(planner, group->resource)].selector;
    for (int k = 0; k < group->n_replicas; k++) {
        const struct cs_replica *it = &group->replicas[k];
        const char *replica = cs_arena_printf(planner->arena, "\"replica\":{%s,%s}", resource,
                                              planner->watches[it->node].selector);
        expect_text(out, replica, "AvailabilityMode", availability_mode(it));
        expect_text(out, replica, "FailoverMode", failover_mode(it));
    }
    for (size_t i = 0; i < CS_LEN(of_group); i++) {
        expect_setting(out, resource, design->resources[group->resource].props,
                       of_group[i].property);
    }
}

void cs_plan_expect_settings(const struct cs_planner *planner, struct cs_text *out)
{
    const struct cs_design *design = planner->design;
    for (int g = 0; g < design->sql.n_groups; g++) {
        expect_group(planner, &design->sql.groups[g], out);
    }
    if (design->pair.present) {
        const char *name = design->computers[design->pair.computers[CS_PRIMARY]].name;
        const char *node = cs_arena_printf(planner->arena, "\"pairNode\":%s",
                                           cs_plan_json_string(planner->arena, name));
        for (size_t i = 0; i < CS_LEN(of_pair); i++) {
            expect_setting(out, node, design->pair.props, of_pair[i].property);
        }
        expect_text(out, node, "SplitBrainChecker", checker_of(design));
    }
}
