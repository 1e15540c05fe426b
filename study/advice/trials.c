/* Ranks trials and services, and asks the design review about a change. */
#include "study/advice/trials.h"

#include <stdlib.h>
#include <string.h>

#include "language/english/advice.h"
#include "scenarios/src/reader/design/costs.h"
#include "study/advice/prices.h"

static int by_use(const void *a, const void *b)
{
    const struct cs_trial *left = a;
    const struct cs_trial *right = b;
    if (left->fixes != right->fixes) {
        return left->fixes < right->fixes ? 1 : -1;
    }
    if (left->candidate->is_last_resort != right->candidate->is_last_resort) {
        return left->candidate->is_last_resort ? 1 : -1;
    }
    if (left->gain != right->gain) {
        return left->gain < right->gain ? 1 : -1;
    }
    return (left->order > right->order) - (left->order < right->order);
}

/* Nothing is bought for a target that a free change meets, whatever else it gains. */
static bool can_replace(const struct cs_design *design, const struct cs_trial *trial,
                        const struct cs_trial *best)
{
    return trial->fixes == best->fixes &&
           (trial->gain >= best->gain - best->gain / 4 ||
            (trial->fixes > 0 && cs_is_free(design, trial->candidate)));
}

void cs_trials_rank(const struct cs_design *design, struct cs_trials trials)
{
    for (size_t i = 0; i < trials.count; i++) {
        trials.list[i].order = i;
    }
    qsort(trials.list, trials.count, sizeof *trials.list, by_use);
    for (size_t i = 0; i < trials.count; i++) {
        size_t cheapest = i;
        for (size_t j = i + 1; j < trials.count; j++) {
            if (can_replace(design, &trials.list[j], &trials.list[i]) &&
                cs_is_cheaper(design, trials.list[j].candidate, trials.list[cheapest].candidate)) {
                cheapest = j;
            }
        }
        const struct cs_trial trial = trials.list[cheapest];
        memmove(&trials.list[i + 1], &trials.list[i], (cheapest - i) * sizeof trial);
        trials.list[i] = trial;
    }
}

bool cs_is_notable(cs_time difference, cs_time downtime)
{
    enum { SHARE = 10, SECONDS = 20 };
    return difference >= downtime / SHARE && difference >= SECONDS * CS_SECOND;
}

bool cs_is_for_controller_only(const struct cs_design *design, enum cs_remedy_id remedy)
{
    return remedy == CS_R_CONTROLLER && design->n_controllers == 0;
}

const char *cs_with_condition(struct cs_arena *arena, const struct cs_design *design,
                              enum cs_remedy_id remedy, bool has_outage, const char *effect)
{
    bool is_on_node = remedy == CS_R_SQL_CLUSTER && has_outage;
    return !is_on_node && !cs_is_for_controller_only(design, remedy)
               ? effect
               : CS_FILLED(arena, cs_advice_language(),
                           is_on_node ? CS_T_ADVICE_IF_SQL_NODE : CS_T_ADVICE_IF_CONTROLLER,
                           {"effect", effect});
}

/* ---- The review ---- */

const struct cs_finding *cs_new_error(const struct cs_review *own, const struct cs_review *changed)
{
    for (size_t i = 0; i < changed->of[CS_SEVERITY_ERROR]; i++) { /* the first of all findings */
        bool is_new = true;
        for (size_t k = 0; k < own->of[CS_SEVERITY_ERROR]; k++) {
            is_new = is_new && own->sorted[k]->check != changed->sorted[i]->check;
        }
        if (is_new) {
            return changed->sorted[i];
        }
    }
    return nullptr;
}

struct cs_review_change cs_reviews_compare(struct cs_arena *arena, const struct cs_review *own,
                                           const struct cs_review *changed)
{
    struct cs_review_change change = {.adds_error = changed == nullptr};
    int more[CS_CHECKS] = {0};
    size_t count = changed == nullptr ? 0 : changed->n_findings;
    for (size_t i = 0; i < count; i++) {
        more[changed->sorted[i]->check]++;
    }
    for (size_t i = 0; own != nullptr && i < own->n_findings; i++) {
        more[own->sorted[i]->check]--;
    }
    change.warnings = CS_NEW_ARRAY(arena, const char *, count + 1);
    for (size_t i = 0; i < count; i++) {
        const struct cs_finding *finding = changed->sorted[i];
        const struct cs_check *check = &cs_checks[finding->check];
        if (more[finding->check] > 0 && check->severity == CS_SEVERITY_WARNING) {
            change.warnings[change.n_warnings++] = check->id;
            change.text = CS_FILLED(arena, cs_advice_language(),
                                    change.text == nullptr ? CS_T_ADVICE_WARNS
                                                           : CS_T_ADVICE_WARNS_TOO,
                                    {"before", change.text}, {"found", finding->found});
        }
        change.adds_error = change.adds_error ||
                            (more[finding->check] > 0 && check->severity == CS_SEVERITY_ERROR);
        more[finding->check] = 0;
    }
    change.is_accepted = !change.adds_error && change.n_warnings == 0;
    return change;
}

struct cs_review_change cs_review_change_of(struct cs_arena *arena, const struct cs_source *source,
                                            const struct cs_review *own, struct cs_changes changes)
{
    struct cs_arena *scratch = cs_arena_new(CS_MEMORY_MOST);
    changes = cs_design_changes(scratch, changes);
    const struct cs_review_change change =
        changes.count == 0
            ? (struct cs_review_change){.is_accepted = true}
            : cs_reviews_compare(arena, own, cs_source_review(scratch, source, changes, nullptr));
    cs_arena_free(scratch);
    return change;
}

void cs_advice_announce(struct cs_arena *arena, const struct cs_review_change *change,
                        struct cs_advice *advice)
{
    advice->announces = change->warnings;
    advice->n_announces = change->n_warnings;
    if (change->text != nullptr) {
        advice->drawback = cs_arena_printf(arena, "%s %s", advice->drawback, change->text);
    }
}

void cs_advice_check_budget(struct cs_arena *arena, const struct cs_design *design,
                            struct cs_advice *advice)
{
    struct cs_change_cost budget = {.text = design->wishes.budget.text};
    if (budget.text == nullptr) {
        return;
    }
    bool is_known = cs_amount_read(arena, budget.text, &budget) ||
                    (budget.after != nullptr &&
                     strpbrk(budget.after, "0123456789") == nullptr); /* 0 */
    if (is_known && advice->cents > budget.cents) {
        advice->drawback = CS_FILLED(
            arena, cs_advice_language(), CS_T_ADVICE_OVER_BUDGET, {"drawback", advice->drawback},
            {"budget", cs_design_price_text(arena, design, &budget, budget.cents)});
    }
}

/* ---- Runs with a trace ---- */

const struct cs_story *cs_trial_story(struct cs_arena *arena, const struct cs_scenario *scenario,
                                      struct cs_run_options options, uint32_t replication)
{
    struct cs_trace *trace = cs_trace_new(arena);
    trace->without_digests = true;
    options.replication = replication;
    options.is_unexplained = true;
    options.sink = cs_trace_add;
    options.sink_argument = trace;
    (void)cs_run(arena, scenario, &options, nullptr);
    return cs_story_new(arena, trace);
}

bool cs_is_outage_target(const struct cs_expect_verdict *verdict)
{
    return verdict->expect != nullptr && strcmp(verdict->expect->what, "target-outage") == 0;
}

static struct cs_importance importance_of(const struct cs_served *served,
                                          const struct cs_judgement *judgement)
{
    struct cs_importance importance = {.served = served};
    for (size_t i = 0; judgement != nullptr && i < judgement->expectation_count; i++) {
        const struct cs_expect_verdict *verdict = &judgement->expectations[i];
        if (cs_is_outage_target(verdict) &&
            strcmp(verdict->expect->subject, served->told->id) == 0) {
            importance.has_target = true;
            importance.misses_target = importance.misses_target ||
                                       (verdict->tested && verdict->verdict == CS_VERDICT_FAIL);
        }
    }
    return importance;
}

static int by_importance(const void *a, const void *b)
{
    return cs_importance_compare(*(const struct cs_importance *)a,
                                 *(const struct cs_importance *)b);
}

struct cs_ranked_services cs_services_rank(struct cs_arena *arena, const struct cs_outages *outages,
                                           const struct cs_judgement *judgement)
{
    static const enum cs_served_kind kinds[] = {CS_SERVED_CLIENT, CS_SERVED_ROLE};
    struct cs_ranked_services services = {
        CS_NEW_ARRAY(arena, struct cs_importance, outages->count + 1), 0};
    for (size_t k = 0; k < CS_LEN(kinds) && services.count == 0; k++) {
        for (size_t i = 0; i < outages->count; i++) {
            const struct cs_served *served = &outages->served[i];
            if (served->kind == kinds[k] && served->known && !served->told->is_core_group) {
                services.list[services.count++] = importance_of(served, judgement);
            }
        }
    }
    qsort(services.list, services.count, sizeof *services.list, by_importance);
    return services;
}
