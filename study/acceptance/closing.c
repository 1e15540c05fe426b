/* What follows the last test: the cluster is as protected as before, or the plan says until when it
 * isn't, and what to do. Tests leave nothing behind but what counts towards a limit. */
#include "language/english/acceptance.h"
#include "language/english/acceptance_tests.h"
#include "language/numbers.h"
#include "study/acceptance/planner.h"

/* What still counts towards the limit of a watch when the plan ends. */
static struct cs_exposed_role still_counted(const struct cs_planner *planner, int place)
{
    const struct cs_watch *watch = &planner->watches[place];
    const cs_time end = cs_planned_ends(&planner->tests[planner->n_tests - 1]);
    struct cs_exposed_role counted = {.role = watch->name};
    for (size_t i = 0; i < planner->n_tests; i++) {
        const struct cs_planned_test *test = &planner->tests[i];
        const cs_time expires = cs_planned_begins(test, CS_PLANNED_MOVES) + watch->period;
        if (test->sightings[place].counted > 0 && expires > end && watch->limit != CS_UNLIMITED) {
            counted.used += test->sightings[place].counted;
            counted.test = i + 1;
            counted.remaining = expires - end;
        }
    }
    counted.left = watch->limit > counted.used ? watch->limit - counted.used : 0;
    return counted;
}

static const char *set_threshold(const struct cs_planner *planner, const char *role, int64_t value)
{
    return cs_arena_printf(planner->arena, "(Get-ClusterGroup -Name %s).FailoverThreshold = %s",
                           role, cs_plan_number(planner, value));
}

/* It never lowers a limit. The highest value stands for the default, which is less. */
static const char *raise_threshold(const struct cs_planner *planner, const char *role,
                                   int64_t value)
{
    return cs_arena_printf(planner->arena,
                           "Get-ClusterGroup -Name %s | Where-Object { $_.FailoverThreshold -lt %s "
                           "-or $_.FailoverThreshold -eq 4294967295 } | ForEach-Object { "
                           "$_.FailoverThreshold = %s }",
                           role, cs_plan_number(planner, value), cs_plan_number(planner, value));
}

static void add_role(const struct cs_planner *planner, struct cs_instructions *to, int group,
                     const struct cs_exposed_role *exposed)
{
    struct cs_arena *arena = planner->arena;
    const struct cs_watch *watch = &planner->watches[cs_watch_of_group(planner, group)];
    const char *role = cs_powershell_string(arena, cs_plan_role(planner, group));
    const int64_t setting = planner->design->groups[group].props[CS_P_FAILOVER_THRESHOLD].value;
    const char *state = CS_PLAN_SAY(
        planner, exposed->left == 0 ? CS_T_PLAN_CLOSE_NONE_LEFT : CS_T_PLAN_CLOSE_SOME_LEFT,
        {"name", watch->name}, {"left", cs_plan_number(planner, exposed->left)},
        {"limit", cs_plan_number(planner, watch->limit)},
        {"period", cs_say_span(arena, (double)watch->period)},
        {"test", cs_plan_number(planner, (int64_t)exposed->test)});
    cs_instruct(planner, to, state,
                cs_arena_printf(arena, "Move-ClusterGroup -Name %s; %s", role,
                                cs_start_command(planner, group)));
    cs_instruct(planner, to, CS_PLAN_SAY(planner, CS_T_PLAN_CLOSE_RAISE, {"name", watch->name}),
                raise_threshold(planner, role, watch->limit + exposed->used));
    cs_instruct(planner, to, CS_PLAN_TEXT(planner, CS_T_PLAN_CLOSE_LOWER),
                set_threshold(planner, role, setting));
}

static void restore_failback(const struct cs_planner *planner, struct cs_instructions *to)
{
    for (int i = 0; i < planner->design->n_groups; i++) {
        if (planner->home[i] != CS_NONE && cs_has_failback_window(planner->design, i)) {
            const char *name = cs_plan_role(planner, i);
            cs_instruct(planner, to, CS_PLAN_SAY(planner, CS_T_PLAN_CLOSE_FAILBACK, {"name", name}),
                        cs_arena_printf(planner->arena,
                                        "(Get-ClusterGroup -Name %s).AutoFailbackType = 1",
                                        cs_powershell_string(planner->arena, name)));
        }
    }
}

/* Of nodes or of resources, whose periods are short. False: nothing counts any more. */
static bool add_wait(const struct cs_planner *planner, struct cs_instructions *to,
                     enum cs_watch_kind kind, enum cs_fixed_text text)
{
    struct cs_text names = {0};
    cs_time longest = 0;
    for (int i = 0; i < planner->n_watches; i++) {
        const cs_time remaining = planner->watches[i].kind == kind
                                      ? still_counted(planner, i).remaining
                                      : 0;
        if (remaining > 0) {
            const bool is_witness = kind == CS_WATCH_RESOURCE &&
                                    i == cs_watch_of_resource(planner, planner->design->witness);
            cs_plan_list(&names, is_witness ? CS_PLAN_TEXT(planner, CS_T_PLAN_THE_WITNESS)
                                            : planner->watches[i].name);
            longest = remaining > longest ? remaining : longest;
        }
    }
    if (longest > 0) {
        cs_instruct(planner, to,
                    CS_PLAN_SAY(planner, text, {"names", cs_text_keep(planner->arena, &names)},
                                {"time", cs_say_span(planner->arena, (double)longest)}),
                    nullptr);
    }
    return longest > 0;
}

void cs_plan_close(const struct cs_planner *planner, struct cs_acceptance_plan *plan)
{
    const struct cs_design *design = planner->design;
    struct cs_instructions closing = {0};
    struct cs_exposed_role *exposed = CS_NEW_ARRAY(planner->arena, struct cs_exposed_role,
                                                   (size_t)design->n_groups + 1);
    cs_instruct(planner, &closing, CS_PLAN_TEXT(planner, CS_T_PLAN_CLOSE_RESTORED), nullptr);
    if (design->n_nodes > 1) {
        cs_instruct(planner, &closing, CS_PLAN_TEXT(planner, CS_T_PLAN_LOOK), cs_health_command);
        cs_instruct(planner, &closing,
                    CS_PLAN_SAY(planner, CS_T_PLAN_CLOSE_ROLES,
                                {"places", cs_placement_text(planner, planner->home)}),
                    "Get-ClusterGroup");
        cs_plan_check_replicas(planner, &closing, CS_T_PLAN_LOOK_AT_REPLICAS);
    }
    cs_plan_check_pair(planner, &closing, CS_T_PLAN_PAIR_STATE);
    restore_failback(planner, &closing);
    for (int i = 0; i < design->n_groups; i++) {
        const struct cs_exposed_role role = still_counted(planner, cs_watch_of_group(planner, i));
        if (role.used > 0) {
            exposed[plan->n_exposed++] = role;
            add_role(planner, &closing, i, &role);
        }
    }
    const bool has_nodes = add_wait(planner, &closing, CS_WATCH_NODE, CS_T_PLAN_CLOSE_NODES);
    const bool has_resources = add_wait(planner, &closing, CS_WATCH_RESOURCE,
                                        CS_T_PLAN_CLOSE_RESOURCES);
    cs_instruct(planner, &closing,
                CS_PLAN_TEXT(planner, plan->n_exposed > 0 || has_nodes || has_resources
                                          ? CS_T_PLAN_CLOSE_LATER
                                          : CS_T_PLAN_CLOSE_NOW),
                nullptr);
    plan->exposed = exposed;
    plan->closing = closing.list;
    plan->n_closing = closing.count;
}
