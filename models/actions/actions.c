/* models/actions/actions.c: when the actions of the scenario are due, and how they are told. */
#include "models/actions/actions.h"

#include "models/actions/conditions.h"
#include "models/actions/runbook.h"
#include "models/actions/standing.h"
#include "models/actions/strikes.h"
#include "models/actions/verbs.h"
#include "models/sql/database.h"
#include "models/xprotect/components.h"
#include "models/xprotect/recorders.h"
#include "sim/base/text.h"

#include <inttypes.h>
#include <string.h>

/* ---- When ---- */

void cs_actions_link(struct cs_world *w)
{
    int count = w->scenario->n_actions;
    int *first = w->first_after, *next = w->next_after;
    for (int i = 0; i < count; i++) {
        first[i] = next[i] = CS_NONE;
    }
    for (int i = count - 1; i >= 0; i--) { /* so that each list is in the scenario's order */
        const struct cs_action_spec *action = &w->scenario->actions[i];
        if (action->when == CS_WHEN_AFTER || action->when == CS_WHEN_FINISHED) {
            next[i] = first[action->after];
            first[action->after] = i;
        }
    }
}

void cs_actions_index(struct cs_world *w, struct cs_arena *arena)
{
    w->first_after = CS_NEW_ARRAY(arena, int, (size_t)w->scenario->n_actions + 1);
    w->next_after = CS_NEW_ARRAY(arena, int, (size_t)w->scenario->n_actions + 1);
    cs_actions_link(w);
    cs_standing_index(w);
}

/* A sum beyond the last time of a trace never comes. */
static void post(struct cs_world *w, int i, cs_time from)
{
    cs_time delay = w->scenario->actions[i].delay;
    if (delay <= CS_TIME_MAX - from) {
        w->actions[i].at = from + delay;
        cs_post_at(&w->kernel, CS_CAST_ACTION, (uint32_t)i, CS_ACTION_ON_DUE, from + delay,
                   CS_BAND_FAULT);
    }
}

void cs_action_place(struct cs_world *w, uint32_t i)
{
    cs_because(&w->kernel, 0);
    post(w, (int)i, 0);
}

void cs_action_again(struct cs_world *w, uint32_t i)
{
    if (w->actions[i].step == CS_NONE) { /* what takes its time is still under way otherwise */
        post(w, (int)i, cs_world_now(w));
    }
}

/* Puts the action into the list of those being watched for, which is in the scenario's order. */
static void watch(struct cs_world *w, int i)
{
    if (w->actions[i].armed || w->actions[i].done == CS_DONE) {
        return;
    }
    int32_t *at = &w->g->observing;
    while (*at != CS_NONE && *at < i) {
        at = &w->actions[*at].next;
    }
    w->actions[i].armed = true;
    w->actions[i].next = *at;
    *at = i;
}

void cs_actions_place(struct cs_world *w)
{
    w->g->observing = CS_NONE;
    for (int i = 0; i < w->scenario->n_actions; i++) {
        const struct cs_action_spec *action = &w->scenario->actions[i];
        if (action->of_hazard) {
            break; /* they are the last ones, and wait for their hazards */
        }
        if (action->when == CS_WHEN_AT) {
            post(w, i, 0);
        } else if (action->when == CS_WHEN_OBSERVED && i == 0) {
            watch(w, i);
        }
    }
    cs_actions_observe(w);
}

void cs_actions_observe(struct cs_world *w)
{
    /* First find all that are due: one that is posted makes the instant go on. */
    int32_t due = CS_NONE, *last_due = &due;
    for (int32_t *at = &w->g->observing; *at != CS_NONE;) {
        const int32_t i = *at;
        if (cs_condition_holds(w, &w->scenario->actions[i])) {
            *at = w->actions[i].next;
            *last_due = i;
            last_due = &w->actions[i].next;
        } else {
            at = &w->actions[i].next;
        }
    }
    *last_due = CS_NONE;
    for (int32_t i = due; i != CS_NONE; i = w->actions[i].next) {
        const struct cs_action_spec *action = &w->scenario->actions[i];
        const uint64_t cause = w->kernel.state->cause;
        cs_because(&w->kernel,
                   action->when == CS_WHEN_FINISHED ? w->actions[action->after].record : cause);
        post(w, i, cs_world_now(w));
        cs_because(&w->kernel, cause);
    }
}

/* ---- How it is told ---- */

/* The fault domain, switch or part of the mirror that an action is about; NULL. */
static const char *infrastructure_of(const struct cs_world *w, const struct cs_action_spec *action)
{
    const struct cs_subjects *names = &w->names;
    if (action->domain != CS_NONE) {
        return names->domain[action->domain];
    }
    if (action->network_switch != CS_NONE) {
        return names->network_switch[action->network_switch];
    }
    if (action->array != CS_NONE) {
        return names->array[action->array];
    }
    if (action->verb == CS_V_FAIL_MIRROR_WITNESS || action->verb == CS_V_REPAIR_MIRROR_WITNESS) {
        return names->mirror_witness;
    }
    return action->verb == CS_V_SWITCH_MIRROR ? names->target : nullptr;
}

static const char *pair_part_of(const struct cs_world *w, const struct cs_action_spec *action)
{
    int node = cs_pair_node_on(w->design, action->computer);
    return node == CS_NONE ? w->names.pair : w->names.pair_node[node];
}

const char *cs_action_object(const struct cs_world *w, const struct cs_action_spec *action)
{
    const struct cs_subjects *names = &w->names;
    const char *part = cs_verb_has(action->verb, CS_TRAIT_PAIR) ? pair_part_of(w, action)
                                                                : infrastructure_of(w, action);
    if (part != nullptr) {
        return part;
    }
    if (action->component != CS_NONE) {
        int copy = cs_names_copy(w, action)
                       ? cs_copy_on(w, action->component, cs_machine_of(w, action))
                       : CS_NONE;
        return copy == CS_NONE ? names->component[action->component] : names->copy[copy];
    }
    if (action->database != CS_NONE) {
        return names->database[action->database];
    }
    if (action->account != CS_NONE) {
        return names->account[action->account];
    }
    if (action->service != CS_NONE) {
        return names->registered[action->service];
    }
    if (action->computer != CS_NONE) {
        return cs_is_about_sql_outside(action) ? names->instance
                                               : names->computer[action->computer];
    }
    if (action->resource != CS_NONE) {
        return names->resource[action->resource];
    }
    if (action->group != CS_NONE) {
        return names->group[action->group];
    }
    if (action->controller != CS_NONE) {
        return names->controller[action->controller];
    }
    if (action->disk != CS_NONE) {
        return names->disk[action->disk];
    }
    if (action->network != CS_NONE) {
        return action->node != CS_NONE && action->to == CS_NONE
                   ? names->interface[action->node * w->design->n_networks + action->network]
                   : names->network[action->network];
    }
    if (action->node != CS_NONE) {
        return names->node[action->node];
    }
    if (action->verb == CS_V_FAIL_STORAGE || action->verb == CS_V_REPAIR_STORAGE) {
        return w->design->storage != nullptr ? names->target : names->cluster;
    }
    bool witness = action->verb == CS_V_FAIL_WITNESS || action->verb == CS_V_REPAIR_WITNESS;
    return witness && w->design->witness != CS_NONE ? names->resource[w->design->witness]
                                                    : names->cluster;
}

static void add_option(struct cs_text *text, const char *before, const char *option)
{
    cs_text_printf(text, "%s%s%s", text->length == 0 ? "" : ", ", before, option);
}

static void add_sides(const struct cs_world *w, const struct cs_action_spec *action,
                      struct cs_text *text)
{
    for (int side = 0; side < action->n_sides; side++) {
        char nodes[CS_NODES_TEXT];
        cs_nodes_text(w, action->sides[side], nodes, sizeof nodes);
        cs_text_printf(text, "%s%s", side == 0 ? "" : " | ", nodes);
    }
}

static void add_flags(const struct cs_action_spec *action, struct cs_text *text)
{
    for (int i = CS_REFERENCES; i < CS_MEMBERS; i++) {
        if ((action->flags & cs_members[i].option) != 0) {
            const char *word = cs_option_word(action, i);
            add_option(text, "", word != nullptr ? word : cs_members[i].name);
        }
    }
}

/* The options as one text; empty when there are none. */
static void add_options(const struct cs_world *w, const struct cs_action_spec *action,
                        struct cs_text *text)
{
    bool set = action->verb == CS_V_SET_PROPERTY;
    bool named = action->resource != CS_NONE || action->disk != CS_NONE ||
                 action->network_switch != CS_NONE || action->database != CS_NONE ||
                 (action->verb == CS_V_SET_REPLICA && action->group != CS_NONE);
    if (set && action->property == CS_PROPS) {
        char names[CS_NODES_TEXT];
        cs_nodes_text(w, action->owners, names, sizeof names);
        cs_text_printf(text, "PossibleOwners=%s", names);
    } else if (set) {
        cs_text_printf(text, "%s=%" PRId64, cs_props[action->property].name, action->value);
    } else if ((cs_verbs[action->verb].needs & CS_A_VALUE) != 0) {
        cs_text_printf(text, "%" PRId64, action->value);
    } else if (action->node != CS_NONE && (named || action->network != CS_NONE) &&
               (named || action->to != CS_NONE)) {
        add_option(text, named ? "for " : "from ", w->design->nodes[action->node].name);
    }
    if (cs_is_about_sql_outside(action) && cs_pair_has_sql(w->design) &&
        cs_verb_has(action->verb, CS_TRAIT_STANDS)) {
        add_option(text, "for ", w->design->computers[action->computer].name);
    }
    if (action->diagnostic != CS_NONE && action->state != CS_NONE) {
        cs_text_printf(text, "%s=%s", cs_diagnostic_name(action->diagnostic),
                       cs_diagnosis_name(action->state));
    }
    if (action->address.text != nullptr) {
        add_option(text, "", action->address.text);
    }
    if (action->to_domain != CS_NONE) {
        add_option(text, "", w->design->infrastructure.domains[action->to_domain].name);
    }
    add_sides(w, action, text);
    add_flags(action, text);
    if (action->to != CS_NONE) {
        bool alone = text->length == 0;
        add_option(text, alone ? "" : "to ", w->design->nodes[action->to].name);
    }
}

void cs_action_failed(struct cs_world *w, uint32_t i, struct cs_outcome outcome)
{
    const struct cs_action_spec *action = &w->scenario->actions[i];
    cs_because(&w->kernel, w->actions[i].record);
    (void)cs_emit(&w->kernel,
                  (struct cs_record){.kind = CS_KIND_NO_EFFECT,
                                     .subject = w->names.action[i],
                                     .object = cs_action_object(w, action),
                                     .from = outcome.success ? "success" : nullptr,
                                     .to = action->may_have_no_effect ? "allowed" : nullptr,
                                     .what = outcome.why,
                                     .value = outcome.code,
                                     .has_value = outcome.code != 0});
    if (!outcome.success && !action->may_have_no_effect) {
        w->g->refused++;
    }
    if (action->of_hazard) {
        cs_hazard_refused(w, i);
    }
}

/* What waits for this action goes on from here. */
static void release_others(struct cs_world *w, uint32_t i)
{
    for (int k = w->first_after[i]; k != CS_NONE; k = w->next_after[k]) {
        if (w->scenario->actions[k].when == CS_WHEN_FINISHED) {
            w->actions[i].working = cs_count_working(w);
            watch(w, k);
        } else {
            post(w, k, cs_world_now(w));
        }
    }
    int after = (int)i + 1;
    if (after < w->scenario->n_actions && !w->scenario->actions[after].of_hazard &&
        w->scenario->actions[after].when == CS_WHEN_OBSERVED) {
        watch(w, after);
    }
}

cs_verb_act *cs_own_act(enum cs_verb_id verb)
{
    cs_verb_act *const *const tables[] = {cs_fault_acts,   cs_operator_acts, cs_sql_acts,
                                          cs_replica_acts, cs_people_acts,   cs_infrastructure_acts,
                                          cs_pair_acts};
    cs_verb_act *act = nullptr;
    for (size_t i = 0; act == nullptr && i < CS_LEN(tables); i++) {
        act = tables[i][verb];
    }
    return act;
}

/* A step of a failure process may be in the list already. */
static void make_last(struct cs_world *w, int32_t i)
{
    struct cs_action_run *run = &w->actions[i];
    if (w->g->last_action == i + 1) {
        return;
    }
    if (run->later != 0) {
        w->actions[run->later - 1].earlier = run->earlier;
    }
    if (run->earlier != 0) {
        w->actions[run->earlier - 1].later = run->later;
    }
    if (w->g->last_action != 0) {
        w->actions[w->g->last_action - 1].later = i + 1;
    }
    run->earlier = w->g->last_action;
    run->later = 0;
    w->g->last_action = i + 1;
}

void cs_action_perform(struct cs_world *w, uint32_t i)
{
    const struct cs_action_spec *action = &w->scenario->actions[i];
    if (action->is_routine) {
        cs_task_perform(w, (enum cs_task_id)((int)i - w->scenario->first_task));
    } else {
        cs_tasks_renew(w);
        cs_action_do(w, i, action);
    }
}

void cs_action_do(struct cs_world *w, uint32_t i, const struct cs_action_spec *action)
{
    struct cs_text options = {0};
    if (cs_is_read(&w->kernel)) {
        add_options(w, action, &options);
    }
    w->acting = i;
    w->actions[i].done = CS_DONE;
    w->actions[i].at = cs_world_now(w);
    w->actions[i].record = cs_emit(
        &w->kernel, (struct cs_record){.kind = CS_KIND_ACTION,
                                       .subject = w->names.action[i],
                                       .object = cs_action_object(w, action),
                                       .to = options.length > 0 ? options.bytes : nullptr,
                                       .what = cs_verbs[action->verb].name});
    cs_text_free(&options);
    release_others(w, i);
    if (cs_fault_acts[action->verb] == nullptr &&
        !cs_recorder_noticed(w, cs_recorder_named(w, action))) {
        /* who may do anything; a fault says itself what is new */
        cs_tell_news(w, CS_NEWS_PEOPLE | CS_NEWS_MEMBERS);
    }
    cs_verb_act *act = cs_own_act(action->verb);
    struct cs_outcome outcome = (act != nullptr ? act : cs_standing_act)(w, action,
                                                                         w->actions[i].record);
    if (outcome.why != nullptr) {
        cs_action_failed(w, i, outcome);
        return;
    }
    make_last(w, (int32_t)i);
    if (cs_verb_has(action->verb, CS_TRAIT_DESTROYS)) {
        cs_databases_lost(w, action, w->actions[i].record);
    }
}

void cs_actions_missed(struct cs_world *w)
{
    for (int i = 0; i < w->scenario->n_actions; i++) {
        const struct cs_action_spec *spec = &w->scenario->actions[i];
        if (w->actions[i].done == CS_DONE || spec->of_hazard) {
            continue;
        }
        bool waited = spec->when == CS_WHEN_OBSERVED && !w->actions[i].armed;
        (void)cs_emit(&w->kernel, (struct cs_record){
                                      .kind = CS_KIND_NO_EFFECT,
                                      .subject = w->names.action[i],
                                      .what = waited ? "it never happened: its condition never held"
                                                     : "it never happened: the run ended before",
                                      .to = spec->may_have_no_effect ? "allowed" : nullptr});
        cs_because(&w->kernel, 0);
        w->g->refused += spec->may_have_no_effect ? 0 : 1;
    }
}

static bool has_values_of_repair(const struct cs_action_spec *action)
{
    return (action->verb == CS_V_LOSE_PACKETS && action->value == 0) ||
           (action->verb == CS_V_SET_DIAGNOSTICS && action->state == CS_DIAGNOSIS_CLEAN);
}

void cs_actions_left_out(struct cs_world *w)
{
    for (int i = 0; i < w->scenario->n_actions; i++) {
        const struct cs_action_spec *spec = &w->scenario->actions[i];
        if (w->actions[i].done != CS_DONE && !spec->of_hazard) {
            const char *as = has_values_of_repair(spec) ? CS_NOTE_OF_REPAIR : nullptr;
            (void)cs_emit(&w->kernel, (struct cs_record){.kind = CS_KIND_NOTE,
                                                         .subject = w->names.action[i],
                                                         .object = cs_action_object(w, spec),
                                                         .from = as,
                                                         .to = cs_verbs[spec->verb].name,
                                                         .what = CS_NOTE_LEFT_OUT});
            cs_because(&w->kernel, 0);
        }
    }
}

/* An action has no states of its own: the table only gives each its timer. */
static const struct cs_named action_states[] = {{"Waiting", "not started, or completed"}};
static const struct cs_named action_triggers[] = {{"due", nullptr}, {"step", nullptr}};
static uint16_t action_first[CS_ACTION_TRIGGERS] = {CS_NO_ROW, CS_NO_ROW};

struct cs_machine cs_machine_action = CS_TIMERS_ONLY("action", "An action of the scenario.",
                                                     action_states, action_triggers, action_first);
