#include <inttypes.h>
#include <string.h>

#include "language/english/acceptance.h"
#include "language/numbers.h"
#include "oracle/polled/judge.h"
#include "study/drill/measure.h"
#include "study/drill/planning.h"
#include "study/variant.h"

/* While the simulated run is read. */
struct reading {
    struct cs_planner *planner;
    struct cs_drill_plan *plan;
    const struct cs_polls *watched; /* the subjects of the plan's probes */
    int *owners;                    /* by group */
    int64_t *counted;               /* by watch: towards its limit */
    bool *is_away;                  /* by node: it is not Up */
    cs_time *times;                 /* by step */
    size_t *numbers;                /* by action: that of its step; 0: it has none yet */
    size_t last_timed;              /* the number of the last step that has a time of its own */
    size_t last_fault;              /* the same of the last one that is not harmless */
    size_t unended;                 /* the same of one that waits for its repair; 0: none */
};

/* ---- When a step is due ---- */

static const char *observed_subject(const struct reading *it, const struct cs_action_spec *action)
{
    return action->observed_kind == CS_PT_CLIENT
               ? action->observed_client
               : cs_subject_of(it->planner->arena, action->observed_kind,
                               cs_part_name(it->planner->design,
                                            cs_part_kinds[action->observed_kind].named_after,
                                            action->observed));
}

static void await_state(const struct reading *it, struct cs_tester_step *step)
{
    const struct cs_action_spec *action = step->action;
    struct cs_arena *arena = it->planner->arena;
    const bool is_work = strstr(action->observed_state, "working") != nullptr;
    step->until_subject = observed_subject(it, action);
    step->until_state = action->observed_state;
    step->until_owner = action->observed_owner == CS_NONE
                            ? nullptr
                            : it->planner->design->nodes[action->observed_owner].name;
    if (cs_polls_series(it->watched, step->until_subject,
                        is_work ? CS_POLLED_WORKS : CS_POLLED_STATE) == nullptr) {
        step->refusal = cs_arena_printf(arena,
                                        "No probe of a drill shows when %s is %s. Give this "
                                        "action a time with \"at\" or \"after\".",
                                        step->until_subject, step->until_state);
    }
}

static void schedule(struct reading *it, struct cs_tester_step *step, size_t number)
{
    const struct cs_action_spec *action = step->action;
    step->delay = action->delay;
    if (action->when == CS_WHEN_AT) {
        step->after = it->last_timed > 0 ? it->last_timed : number - 1;
        step->delay = step->after == 0 ? 0 : it->times[number - 1] - it->times[step->after - 1];
        it->last_timed = number;
    } else if (action->when == CS_WHEN_OBSERVED) {
        await_state(it, step);
    } else {
        step->after = it->numbers[action->after];
        CS_ASSERT(step->after > 0);
        it->plan->steps[step->after - 1].is_awaited |= action->when == CS_WHEN_FINISHED;
    }
}

/* ---- The run ---- */

/* A node that a step has paused may be restarted next. */
static size_t disturbed_by(const struct reading *it, const struct cs_action_spec *action)
{
    const struct cs_action_spec *open = it->unended == 0 ? nullptr
                                                         : it->plan->steps[it->unended - 1].action;
    const bool is_own_pause = open != nullptr && open->verb == CS_V_SUSPEND_CLUSTER_NODE &&
                              open->node == action->node;
    for (int i = 0; i < it->planner->design->n_nodes; i++) {
        if (it->is_away[i] && !(is_own_pause && i == action->node)) {
            return it->last_fault;
        }
    }
    return is_own_pause ? 0 : it->unended;
}

static void add_step(struct reading *it, const struct cs_record *record, int place)
{
    struct cs_drill_plan *plan = it->plan;
    const struct cs_action_spec *action = &plan->scenario->actions[place];
    const struct cs_step_type *type = cs_step_type_of(action->verb);
    const struct cs_step_setting setting = {it->planner, it->owners, disturbed_by(it, action),
                                            plan->is_for_laboratory};
    struct cs_tester_step *step = &plan->steps[plan->n_steps];
    it->times[plan->n_steps] = record->t_us;
    it->numbers[place] = ++plan->n_steps;
    step->action = action;
    cs_step_describe(&setting, step);
    schedule(it, step, plan->n_steps);
    plan->watch_after = plan->scenario->until - record->t_us;
    if (it->unended > 0 &&
        cs_step_type_of(plan->steps[it->unended - 1].action->verb)->ended_by == action->verb) {
        it->unended = 0;
    }
    if (type != nullptr && type->safety != CS_STEP_HARMLESS) {
        it->last_fault = plan->n_steps;
        it->unended = type->ended_by == CS_VERBS ? it->unended : plan->n_steps;
    }
}

/* What the simulation shows can only speak against a step. */
static void see_trouble(const struct reading *it, const struct cs_record *record,
                        const struct cs_watch *watch)
{
    const struct cs_planner *planner = it->planner;
    const enum cs_fixed_text trouble = cs_trouble_in(planner, record, watch);
    struct cs_tester_step *step = it->last_fault == 0 ? nullptr
                                                      : &it->plan->steps[it->last_fault - 1];
    const bool is_core =
        watch != nullptr && watch->kind == CS_WATCH_GROUP &&
        planner->design->groups[watch - planner->watches - planner->design->n_nodes].is_core;
    if (step != nullptr && step->risk == nullptr && trouble != CS_FIXED_TEXTS &&
        trouble != CS_T_PLAN_OUT_REFUSED && !(is_core && step->action->verb == CS_V_FAIL_WITNESS)) {
        step->risk = CS_PLAN_SAY(planner, trouble, {"name", cs_verbs[step->action->verb].name});
    }
}

static void see(struct reading *it, const struct cs_record *record, const struct cs_map *actions)
{
    const struct cs_planner *planner = it->planner;
    const int nodes = planner->design->n_nodes, place = cs_watch_find(planner, record->subject);
    const struct cs_watch *watch = place == CS_NONE ? nullptr : &planner->watches[place];
    see_trouble(it, record, watch);
    if (record->kind == CS_KIND_ACTION) {
        const int action = (int)cs_map_find(actions, cs_story_name(record->subject), CS_NONE);
        if (action != CS_NONE && it->numbers[action] == 0) {
            add_step(it, record, action);
        }
    } else if (watch == nullptr) {
        return;
    } else if (record->kind == CS_KIND_OWNER && it->last_fault > 0) {
        it->owners[place - nodes] = cs_watch_find(planner, record->to);
    } else if (record->kind == CS_KIND_STATE && watch->kind == CS_WATCH_NODE) {
        it->is_away[place] = !cs_same_text(record->to, "Up");
    } else if (record->kind == CS_KIND_COUNT && record->value > it->counted[place]) {
        it->counted[place] = record->value;
    }
}

static void list_limits(const struct reading *it)
{
    static const char *const things[] = {[CS_WATCH_NODE] = "departures",
                                         [CS_WATCH_GROUP] = "failovers",
                                         [CS_WATCH_RESOURCE] = "restarts"};
    const struct cs_planner *planner = it->planner;
    for (int i = 0; i < planner->n_watches; i++) {
        const struct cs_watch *watch = &planner->watches[i];
        if (it->counted[i] == 0 || watch->kind > CS_WATCH_RESOURCE || watch->limit <= 0 ||
            watch->limit == CS_UNLIMITED) {
            continue;
        }
        const char *period = cs_say_span(planner->arena, (double)watch->period);
        CS_APPEND(planner->arena, it->plan->limits, it->plan->n_limits) =
            it->counted[i] >= watch->limit
                ? cs_arena_printf(planner->arena,
                                  "The drill uses up the limit of %s for %s (%" PRId64 " in %s).",
                                  things[watch->kind], watch->name, watch->limit, period)
                : cs_arena_printf(
                      planner->arena,
                      "The drill uses %" PRId64 " of the %" PRId64 " %s that %s is allowed in %s.",
                      it->counted[i], watch->limit, things[watch->kind], watch->name, period);
    }
}

/* How long after the last step something that is watched still changes in the simulation, or has a
 * deadline. A deadline that counts from an earlier step is taken to count from the last one. */
static cs_time least_watch(const struct reading *it)
{
    const struct cs_drill_plan *plan = it->plan;
    const struct cs_trace *trace = plan->simulated->trace;
    const cs_time last_step = plan->scenario->until - plan->watch_after;
    cs_time least = plan->n_steps == 0 ? plan->watch_after : 0;
    for (const struct cs_record *one = trace->records; one < trace->records + trace->count; one++) {
        cs_time time = 0;
        if (one->kind == CS_KIND_EXPECT && cs_polled_has_deadline(one)) {
            time = one->from != nullptr ? one->value : one->value - last_step;
        } else if (one->kind == CS_KIND_STATE || one->kind == CS_KIND_OWNER ||
                   one->kind == CS_KIND_WORK) {
            time = one->t_us - last_step;
        }
        if (time > least &&
            (cs_polls_series(it->watched, one->subject, CS_POLLED_STATE) != nullptr ||
             cs_polls_series(it->watched, one->subject, CS_POLLED_WORKS) != nullptr)) {
            least = time;
        }
    }
    return least < plan->watch_after ? least : plan->watch_after;
}

const struct cs_drill_plan *cs_drill_plan_make(struct cs_arena *arena,
                                               const struct cs_scenario *scenario,
                                               bool is_for_laboratory)
{
    const struct cs_design *design = scenario->design;
    const size_t count = (size_t)scenario->n_actions;
    struct cs_planner planner = {.arena = arena, .language = cs_languages[0], .design = design};
    struct cs_scenario calm = *scenario;
    calm.n_actions = calm.n_expectations = 0;
    cs_planner_begin(&planner, &calm);
    struct cs_drill_plan *plan = CS_NEW(arena, struct cs_drill_plan);
    *plan = (struct cs_drill_plan){
        .scenario = scenario,
        .simulated = cs_variant_story(arena, &(struct cs_variant){.scenario = scenario}),
        .steps = CS_NEW_ARRAY(arena, struct cs_tester_step, count + 1),
        .watch_after = scenario->until,
        .is_for_laboratory = is_for_laboratory};
    plan->probes = cs_probes_find(&planner, scenario, plan->simulated);
    struct reading it = {.planner = &planner,
                         .plan = plan,
                         .watched = cs_probes_watched(arena, &plan->probes),
                         .owners = CS_COPY_ARRAY(arena, planner.home, (size_t)design->n_groups),
                         .counted = CS_NEW_ARRAY(arena, int64_t, (size_t)planner.n_watches + 1),
                         .is_away = CS_NEW_ARRAY(arena, bool, (size_t)design->n_nodes + 1),
                         .times = CS_NEW_ARRAY(arena, cs_time, count + 1),
                         .numbers = CS_NEW_ARRAY(arena, size_t, count + 1)};
    struct cs_map *actions = cs_map_new(arena, count);
    for (size_t i = 0; i < count; i++) {
        cs_map_put(actions, scenario->actions[i].id, (int64_t)i);
    }
    for (size_t i = 0; i < plan->simulated->trace->count; i++) {
        see(&it, &plan->simulated->trace->records[i], actions);
    }
    for (size_t i = 0; i < count; i++) {
        if (it.numbers[i] == 0) {
            plan->steps[plan->n_steps++] = (struct cs_tester_step){
                .action = &scenario->actions[i],
                .refusal = "The simulation ends before this action, so a drill has no time for it. "
                           "Increase \"until\", or remove the action."};
        }
    }
    list_limits(&it);
    plan->watch_least = least_watch(&it);
    const struct cs_outages *outages = cs_outages_find(plan->simulated);
    plan->hides_effect = plan->n_steps > 0;
    for (size_t i = 0; i < it.watched->n_series && plan->hides_effect; i++) {
        plan->hides_effect = (cs_watched_course(outages, &it.watched->series[i], 0) &
                              CS_WATCHED_CHANGES) == 0;
    }
    return plan;
}
