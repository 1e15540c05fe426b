/* Candidates about what people do: manual starts, the order of maintenance, and repairs. */
#include <inttypes.h>
#include <string.h>

#include "language/english/remedies.h"
#include "language/numbers.h"
#include "language/tasks.h"
#include "models/actions/hazards.h"
#include "outcome/lookup.h"
#include "study/advice/finders.h"
#include "study/faults/faults.h"
#include "study/faults/runbook.h"

/* ---- Manual actions ---- */

/* Whether somebody did this to the object after the record; NULL: to anything. */
static bool is_done_after(const struct cs_evidence *e, const struct cs_record *record,
                          enum cs_verb_id verb, const char *object)
{
    for (const struct cs_record *later = record + 1; later <= e->story->end; later++) {
        if (cs_is_told_action(later, CS_KIND_ACTION, verb) &&
            (object == nullptr || cs_same_text(later->object, object))) {
            return true;
        }
    }
    return false;
}

/* Lets an operator do something to the target, `delay` after the action of the record. */
static void add_action(const struct cs_evidence *e, const struct cs_record *action,
                       const char *delay, enum cs_verb_id verb, const char *target,
                       struct cs_candidate *c)
{
    const char *member = (cs_verbs[verb].needs & CS_A_GROUP) != 0 ? "group" : "node";
    cs_candidate_set(e->arena, c,
                     cs_arena_printf(e->arena,
                                     "{\"after\":%s,\"delay\":\"%s\",\"do\":\"%s\",\"%s\":%s}",
                                     cs_as_json(e->arena, cs_story_name(action->subject)), delay,
                                     cs_verbs[verb].name, member, cs_as_json(e->arena, target)),
                     "actions[+]");
}

/* Whether it is the cluster's own role, "Cluster Group", which no user misses, or part of it. */
static bool is_core(const struct cs_evidence *e, const char *subject)
{
    const struct cs_told *entity = cs_story_entity(e->story, subject);
    const struct cs_told *role = entity == nullptr || entity->container == nullptr
                                     ? nullptr
                                     : cs_story_entity(e->story, entity->container);
    return entity != nullptr && (entity->is_core_group || (role != nullptr && role->is_core_group));
}

/* The last role before the record that the cluster left Failed; NULL: none, or somebody starts a
 * role later anyway. */
static const char *role_left_failed(const struct cs_evidence *e, const struct cs_record *record)
{
    if (is_done_after(e, record, CS_V_START_CLUSTER_GROUP, nullptr)) {
        return nullptr;
    }
    for (const struct cs_record *earlier = record - 1; earlier > e->story->begin; earlier--) {
        struct cs_advice_words words = {0};
        if (cs_record_is_refusal(earlier, "FailoverThreshold")) {
            words.role = cs_story_name(earlier->subject);
        } else if (cs_story_is_retry(earlier)) {
            (void)cs_name_resource(e, earlier->subject, &words);
        }
        if (words.role != nullptr && !is_core(e, earlier->subject)) {
            return words.role;
        }
    }
    return nullptr;
}

/* Whether the repair gives power to an array, which then has to start. */
static bool starts_array(const struct cs_evidence *e, const struct cs_record *repair)
{
    bool starts = false;
    for (const struct cs_record *at = repair; at < e->story->end && at->t_us == repair->t_us;
         at++) {
        starts = starts || (at->kind == CS_KIND_WAIT && at->cause == repair->seq &&
                            cs_same_text(at->what, cs_timings[CS_T_ARRAY_START].name));
    }
    return starts;
}

bool cs_propose_start_after_repair(const struct cs_evidence *e, const struct cs_record *record,
                                   struct cs_candidate *c)
{
    const struct cs_record *action = record->kind == CS_KIND_REPAIR
                                         ? cs_story_cause(e->story, record)
                                         : nullptr;
    c->words.role = action != nullptr && action->kind == CS_KIND_ACTION
                        ? role_left_failed(e, record)
                        : nullptr;
    if (c->words.role == nullptr) {
        return false;
    }
    if (cs_same_text(record->what, cs_verbs[CS_V_REPAIR_REPLICA_DISK].name)) {
        /* The role waits on a node whose replica lacks data. */
        c->title = CS_T_ADVICE_START_FAIL_BACK;
        add_action(e, action, "1m", CS_V_SWITCH_AVAILABILITY_GROUP, c->words.role, c);
        return true;
    }
    const struct cs_duration start = cs_array_start_time(e->scenario->design);
    const cs_time wait = starts_array(e, record) ? cs_dist_slowest(&start.dist) : 0;
    if (wait > 0 || cs_ends_cold_start(e->story, action)) {
        c->title = CS_T_ADVICE_START_COLD;
    }
    const cs_time minutes = 1 + (wait + CS_MINUTE - 1) / CS_MINUTE;
    add_action(e, action, cs_arena_printf(e->arena, "%lldm", (long long)minutes),
               CS_V_START_CLUSTER_GROUP, c->words.role, c);
    return true;
}

/* The wait for a retry that is still running at the repair; NULL. */
static const struct cs_record *retry_across(const struct cs_evidence *e,
                                            const struct cs_record *repair)
{
    for (const struct cs_record *it = repair - 1; it > e->story->begin; it--) {
        if (cs_story_is_retry(it) && it->value >= repair->t_us && !is_core(e, it->subject)) {
            return it;
        }
    }
    return nullptr;
}

bool cs_advise_manual_start(const struct cs_evidence *e, struct cs_advice *advice)
{
    struct cs_candidate start = cs_candidate_of(CS_R_START);
    const struct cs_record *repair = e->story->end;
    while (repair > e->story->begin && repair->kind != CS_KIND_REPAIR) {
        repair--;
    }
    const struct cs_record *wait = repair->kind == CS_KIND_REPAIR ? retry_across(e, repair)
                                                                  : nullptr;
    if (wait == nullptr || is_done_after(e, repair, CS_V_START_CLUSTER_GROUP, nullptr) ||
        !cs_name_resource(e, wait->subject, &start.words) ||
        cs_is_forbidden(e->scenario->design, start.id)) {
        return false;
    }
    *advice = cs_advice_of(e->arena, e->scenario->design, &start);
    advice->effect = CS_FILLED(e->arena, cs_advice_language(), CS_T_ADVICE_START_WAIT,
                               {"span", cs_advice_span(e->story, wait->value - wait->t_us)});
    return true;
}

bool cs_propose_earlier_retry(const struct cs_evidence *e, const struct cs_record *record,
                              struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    if (record->kind != CS_KIND_REPAIR || retry_across(e, record) == nullptr) {
        return false;
    }
    /* The next failure may hit any of them. Windows refuses less than their RestartPeriod. */
    int64_t period = 0;
    for (int pass = 0; pass < 2; pass++) {
        for (int r = 0; r < design->n_resources; r++) {
            const struct cs_resource *it = &design->resources[r];
            const int64_t least = it->props[CS_P_RESTART_PERIOD].value;
            if (design->groups[it->group].is_core) {
                continue;
            }
            period = least > period ? least : period;
            if (pass == 1 && period > 0 && it->props[CS_P_RETRY_PERIOD].value > period) {
                c->words.value = cs_arena_printf(e->arena, "%" PRId64, period);
                cs_candidate_set(e->arena, c, c->words.value,
                                 "Groups[%s].Resources[%s].RetryPeriodOnFailure",
                                 design->groups[it->group].name, it->name);
            }
        }
    }
    c->title = CS_T_ADVICE_RETRY_EARLIER;
    c->words.other = cs_say_span(e->arena, (double)(period * CS_MS));
    c->detail = "all";
    return c->changes.count > 0;
}

bool cs_is_repair_ahead(const struct cs_evidence *e, const struct cs_record *record)
{
    while (record < e->story->end && record->kind != CS_KIND_REPAIR) {
        record++;
    }
    return record->kind == CS_KIND_REPAIR;
}

/* What stays Failed although nothing is broken any more needs somebody, not a repair. The cluster
 * logs event 1254 whenever it refuses a failover. */
bool cs_propose_start_after_alert(const struct cs_evidence *e, const struct cs_record *record,
                                  struct cs_candidate *c)
{
    enum { RESPONSE = 5 }; /* minutes, as ADVICE_START_FAILED_BUT says */
    if (!cs_record_is_refusal(record, "FailoverThreshold") || is_core(e, record->subject) ||
        is_done_after(e, record, CS_V_START_CLUSTER_GROUP, record->subject) ||
        cs_is_repair_ahead(e, record)) {
        return false;
    }
    const struct cs_record *action = cs_action_behind(e->story, record);
    if (action == nullptr) {
        return false;
    }
    c->words.role = cs_story_name(record->subject);
    int64_t minutes = RESPONSE + (record->t_us - action->t_us) / CS_MINUTE;
    add_action(e, action, cs_arena_printf(e->arena, "%" PRId64 "m", minutes),
               CS_V_START_CLUSTER_GROUP, c->words.role, c);
    return true;
}

/* The tasks for all that has blocked a service in the run. */
static cs_task_set tasks_for_blockers(const struct cs_story *story)
{
    cs_task_set tasks = 0;
    for (const struct cs_record *it = story->begin; it < story->end; it++) {
        if (it->kind == CS_KIND_BLOCKER) {
            tasks |= cs_tasks_for(cs_blocker_named(it->what));
        }
    }
    /* Forced quorum brings the next blocker. Starting a role is a remedy of its own. */
    tasks |= cs_has_task(tasks, CS_TASK_FORCE_QUORUM) ? cs_tasks_for(CS_B_REPLICA_FORCED_QUORUM)
                                                      : 0;
    return tasks & (cs_task_set) ~(1U << CS_TASK_START_ROLE);
}

/* A weak point is simulated with the operator anyway. */
bool cs_propose_runbook(const struct cs_evidence *e, const struct cs_record *record,
                        struct cs_candidate *c)
{
    const cs_task_set tasks = record != e->story->end || e->is_example
                                  ? 0
                                  : tasks_for_blockers(e->story);
    const struct cs_runbook runbook = tasks == 0 ? (struct cs_runbook){0}
                                                 : cs_runbook_of(e->arena, e->scenario, tasks);
    for (const struct cs_action_spec *it = runbook.steps;
         it != nullptr && it < runbook.steps + runbook.count; it++) {
        cs_candidate_set(e->arena, c, cs_runbook_action(e->arena, e->scenario->design, it),
                         "actions[+]");
    }
    c->words.name = cs_say_tasks(e->arena, cs_advice_language(), runbook.tasks);
    c->drawback = cs_has_task(runbook.tasks, CS_TASK_FORCE_FAILOVER) ? CS_T_ADVICE_RUNBOOK_LOSS_BUT
                                                                     : c->drawback;
    return runbook.count > 0;
}

bool cs_propose_resume(const struct cs_evidence *e, const struct cs_record *record,
                       struct cs_candidate *c)
{
    if (!cs_is_told_action(record, CS_KIND_ACTION, CS_V_SUSPEND_CLUSTER_NODE) ||
        record->object == nullptr ||
        is_done_after(e, record, CS_V_RESUME_CLUSTER_NODE, record->object)) {
        return false;
    }
    c->words.other = cs_story_name(record->object);
    add_action(e, record, "5m", CS_V_RESUME_CLUSTER_NODE, c->words.other, c);
    return true;
}

/* It changes from which placements a failure is tried, so a single run gains nothing. */
bool cs_propose_roles_together(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    if (place > 0 || !(e->is_search || e->is_example) || design->keeps_roles_together ||
        design->n_nodes < 2 || design->n_groups < 3) {
        return false;
    }
    cs_candidate_set(e->arena, c, "true", "Cluster.KeepRolesTogether");
    return true;
}

/* ---- The order of planned work ---- */

static bool is_work(const struct cs_action_spec *action)
{
    return !action->of_hazard && action->node != CS_NONE &&
           cs_verbs[action->verb].class == CS_VERB_OPERATOR;
}

/* The scenario's first action of this kind on another node, if it follows `first`; else NULL. */
static const struct cs_action_spec *same_elsewhere(const struct cs_scenario *scenario,
                                                   const struct cs_action_spec *first)
{
    for (int i = 0; i < scenario->n_actions; i++) {
        const struct cs_action_spec *action = &scenario->actions[i];
        if (is_work(action) && action->verb == first->verb && action->node != first->node) {
            return action > first ? action : nullptr;
        }
    }
    return nullptr;
}

/* Exchanges the two nodes in all that operators do to them. */
static void exchange(const struct cs_evidence *e, int one, int other, struct cs_candidate *c)
{
    const struct cs_scenario *scenario = e->scenario;
    const struct cs_node *nodes = scenario->design->nodes;
    c->words.name = nodes[one].name;
    c->words.other = nodes[other].name;
    for (int i = 0; i < scenario->n_actions; i++) {
        const struct cs_action_spec *action = &scenario->actions[i];
        if (is_work(action) && (action->node == one || action->node == other)) {
            cs_candidate_set(e->arena, c, nodes[action->node == one ? other : one].name,
                             "actions[%d].node", i - action->repetitions);
        }
    }
}

/* Whether it makes the roles leave the node. */
static bool vacates_node(const struct cs_action_spec *action)
{
    return is_work(action) &&
           (action->verb == CS_V_RESTART_COMPUTER || action->verb == CS_V_STOP_COMPUTER ||
            action->verb == CS_V_INSTALL_UPDATES || action->verb == CS_V_STOP_CLUSTER_NODE ||
            (action->verb == CS_V_SUSPEND_CLUSTER_NODE && (action->flags & CS_O_DRAIN) != 0));
}

/* Another order would merely keep the roles away from a node that is scripted to fail. */
static bool has_fault_on_node(const struct cs_scenario *scenario)
{
    for (int i = 0; i < scenario->n_actions; i++) {
        const struct cs_action_spec *action = &scenario->actions[i];
        if (!action->of_hazard && action->node != CS_NONE &&
            cs_verbs[action->verb].class == CS_VERB_FAULT) {
            return true;
        }
    }
    return false;
}

/* The roles leave a node for one that is worked on later, and so have to move again. */
bool cs_propose_other_order(const struct cs_evidence *e, const struct cs_record *record,
                            struct cs_candidate *c)
{
    const struct cs_scenario *scenario = e->scenario;
    for (int i = 0; record->kind == CS_KIND_ACTION && i < scenario->n_actions; i++) {
        const struct cs_action_spec *first = &scenario->actions[i];
        if (!vacates_node(first) || strcmp(first->id, cs_story_name(record->subject)) != 0 ||
            has_fault_on_node(scenario)) {
            continue;
        }
        const struct cs_action_spec *next = same_elsewhere(scenario, first);
        if (next != nullptr) {
            exchange(e, first->node, next->node, c);
        }
        return next != nullptr;
    }
    return false;
}

/* ---- Repairs ---- */

bool cs_propose_faster_repair(const struct cs_evidence *e,
                              const struct cs_campaign_influence *cause, struct cs_candidate *c)
{
    const struct cs_hazard *hazard = &e->scenario->design->hazards[cause->hazard];
    struct cs_dist half = hazard->repair.dist;
    /* Nobody repairs a pause, and a list of times has no parameter to halve. */
    if (hazard->n_repairs == 0 || cs_hazard_is_pause(hazard) || half.count > 0) {
        return false;
    }
    half.a /= 2;
    half.b /= 2;
    half.c /= 2;
    struct cs_text text = {0};
    cs_text_dist(&text, &half);
    /* A failure of a server's own machine stands for that of each server. */
    bool is_of_all = hazard->kind != CS_NONE &&
                     strcmp(cause->title, cs_hazard_title(e->arena, hazard)) != 0;
    c->detail = is_of_all ? cs_hazard_kinds[hazard->kind].name : hazard->name;
    c->words.other = is_of_all ? cs_hazard_kind_title(hazard) : cause->title;
    cs_candidate_set(e->arena, c, cs_text_keep(e->arena, &text), "Failures[%s].Repair", c->detail);
    return true;
}
