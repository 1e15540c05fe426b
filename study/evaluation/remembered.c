#include "study/evaluation/remembered.h"

#include <inttypes.h>
#include <string.h>

#include "scenarios/src/reader/save.h"
#include "sim/base/random.h"

/* ---- Keys ---- */

static struct cs_memo with_text(struct cs_memo memo, const char *text)
{
    return memo.key == 0 ? memo : cs_memo_for(memo, "%" PRIx64, cs_hash_text(text));
}

/* Appends the member names and booleans of a JSON value, without its strings and numbers. */
static void add_shape(const cJSON *value, struct cs_text *out)
{
    cs_text_printf(out, "%s %d(", value->string == nullptr ? "" : value->string,
                   cJSON_IsTrue(value));
    for (const cJSON *it = value->child; it != nullptr; it = it->next) {
        add_shape(it, out);
    }
    cs_text_puts(out, ")");
}

/* Servers and workstations with equal targets are simulated as one class. */
static void add_equal_limits(const struct cs_judged_limits *limits, struct cs_text *out)
{
    for (const struct cs_judged_limit *it = limits->list; it < limits->list + limits->count; it++) {
        const struct cs_judged_limit *first = limits->list;
        while (first->kind != it->kind || first->given != it->given ||
               first->allowed != it->allowed || !cs_is_same_period_rule(first->rule, it->rule) ||
               cs_client_of(limits->subjects[first->subject].services[0]) !=
                   cs_client_of(limits->subjects[it->subject].services[0])) {
            first++;
        }
        cs_text_printf(out, "=%d %u", (int)(first - limits->list), it->types);
        cs_text_puts(out, it->rule.period == CS_LONG_RUN ? "" : cs_period_name(it->rule.period));
    }
}

struct cs_memo cs_memo_of_design(struct cs_memo memo, const struct cs_source *source,
                                 const struct cs_evaluator *evaluator)
{
    if (memo.recall == nullptr) {
        return memo;
    }
    struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
    struct cs_json *json = cs_json_new(arena);
    const cJSON *root = cs_json_restore(json, cs_source_tree(arena, source, CS_NO_CHANGES), "");
    struct cs_text text = {0};
    cs_text_printf(&text, "%" PRIu64 " {", evaluator->plan.options.seed);
    for (const cJSON *it = root->child; it != nullptr; it = it->next) {
        if (strcmp(it->string, "Targets") == 0) {
            add_shape(it, &text);
        } else if (strcmp(it->string, "Costs") != 0 && strcmp(it->string, "Assessment") != 0) {
            cs_value_save(it, it->string, &text);
        }
    }
    for (size_t s = 0; s < evaluator->target_limits.n_subjects; s++) {
        cs_text_printf(&text, "|%s %zu", evaluator->target_limits.subjects[s].id,
                       evaluator->target_limits.subjects[s].n_services);
    }
    add_equal_limits(&evaluator->target_limits, &text);
    memo.key = cs_hash_text(text.bytes);
    cs_text_free(&text);
    cs_json_free(json);
    cs_arena_free(arena);
    return memo;
}

struct cs_memo cs_memo_with_changes(struct cs_memo memo, struct cs_changes changes)
{
    for (size_t i = 0; i < changes.count; i++) {
        memo = with_text(with_text(memo, changes.list[i].path), changes.list[i].value);
    }
    return memo;
}

struct cs_memo cs_memo_with_periods(struct cs_memo memo, const struct cs_judged_limits *limits)
{
    for (const struct cs_judged_limit *it = limits->list; it < limits->list + limits->count; it++) {
        if (it->rule.period != CS_LONG_RUN) {
            memo = cs_memo_for(memo, "period %" PRId64 " %d", it->allowed,
                               (int)it->rule.tolerated_ppm);
        }
    }
    return memo;
}

struct cs_memo cs_memo_with_limits(struct cs_memo memo, const struct cs_judged_limits *limits)
{
    for (const struct cs_judged_limit *it = limits->list; it < limits->list + limits->count; it++) {
        memo = cs_memo_for(memo, "limit %d %zu %d %u %u %" PRId64, (int)it->kind, it->subject,
                           (int)it->given, it->types, it->loss_after,
                           it->kind == CS_LIMIT_AVAILABILITY ? 0 : it->allowed);
    }
    return memo;
}

/* ---- Downtime and verdicts ---- */

struct figures {
    const struct cs_judged_limits *target_limits;
    const struct cs_causes *causes;
    struct cs_judged judged;
};

static void walk_causes(struct cs_memo_walk *walk, void *result)
{
    struct figures *figures = result;
    const size_t count = figures->target_limits->n_subjects;
    struct cs_causes *all = cs_memo_list(walk, figures->causes, count * sizeof *all);
    for (struct cs_causes *it = all; it < all + count; it++) {
        it->kinds = cs_memo_list(walk, it->kinds, it->count * sizeof *it->kinds);
        for (size_t k = 0; k < it->count; k++) {
            it->kinds[k].title = cs_memo_text(walk, it->kinds[k].title);
        }
    }
    figures->causes = all;
}

const struct cs_causes *cs_causes_recall(struct cs_memo memo, struct cs_arena *arena,
                                         const struct cs_judged_limits *limits)
{
    struct figures figures = {.target_limits = limits};
    return cs_memo_recall(memo, arena, walk_causes, &figures) ? figures.causes : nullptr;
}

void cs_causes_keep(struct cs_memo memo, const struct cs_judged_limits *limits,
                    const struct cs_causes *causes)
{
    cs_memo_keep(memo, walk_causes, &(struct figures){.target_limits = limits, .causes = causes});
}

static void walk_verdict(struct cs_memo_walk *walk, struct cs_limit_verdict *it)
{
    CS_MEMO_VALUE(walk, *it);
    const char **titles = cs_memo_list(walk, it->missed_by, it->n_missed_by * sizeof(const char *));
    for (size_t i = 0; i < it->n_missed_by; i++) {
        titles[i] = cs_memo_text(walk, titles[i]);
    }
    it->missed_by = titles;
    it->operators_lost = cs_memo_text(walk, it->operators_lost);
    for (int type = 0; type <= CS_AFTER_TYPES; type++) {
        struct cs_failure_verdict *after = type < CS_AFTER_TYPES ? &it->after[type] : &it->all;
        after->worst = cs_memo_text(walk, after->worst);
        after->common.title = cs_memo_text(walk, after->common.title);
        after->failure = nullptr;
        after->outage = nullptr;
    }
}

static void walk_judged(struct cs_memo_walk *walk, void *result)
{
    const struct figures *figures = result;
    for (size_t g = 0; g < figures->target_limits->count; g++) {
        walk_verdict(walk, &figures->judged.limit_verdicts[g]);
        CS_MEMO_VALUE(walk, figures->judged.excess[g]);
    }
}

bool cs_judged_recall(struct cs_memo memo, struct cs_arena *arena,
                      const struct cs_judged_limits *limits, struct cs_judged judged)
{
    return cs_memo_recall(memo, arena, walk_judged,
                          &(struct figures){.target_limits = limits, .judged = judged});
}

void cs_judged_keep(struct cs_memo memo, const struct cs_judged_limits *limits,
                    struct cs_judged judged)
{
    cs_memo_keep(memo, walk_judged, &(struct figures){.target_limits = limits, .judged = judged});
}

/* ---- Campaigns ---- */

static struct cs_memo of_years(struct cs_memo memo, const struct cs_years *years)
{
    const struct cs_plan_of_years *plan = years->plan;
    return cs_memo_for(memo, "years %" PRIu64 " %" PRIu64 " %" PRId64 " %d %d %d %d",
                       plan->options.seed, plan->replications, plan->options.replication,
                       (int)plan->options.method, plan->is_method_given, years->headline,
                       years->subject);
}

static void walk_part(struct cs_memo_walk *walk, void *result)
{
    struct cs_campaign_part *part = result;
    CS_MEMO_VALUE(walk, *part);
    part->counts = cs_memo_list(walk, part->counts, part->n_counts);
}

bool cs_years_recall(struct cs_memo memo, struct cs_years *years)
{
    struct cs_campaign_part part;
    return cs_memo_recall(of_years(memo, years), years->arena, walk_part, &part) &&
           cs_years_take(years, &part);
}

void cs_years_keep(struct cs_memo memo, const struct cs_years *years)
{
    struct cs_text counts = {0};
    if (memo.key != 0) {
        cs_tally_write(years->tally, &counts);
    }
    struct cs_campaign_part part = {.replications = years->part.replications,
                                    .method = years->part.method,
                                    .seen = years->part.seen,
                                    .done = years->tally->replications,
                                    .counts = counts.bytes,
                                    .n_counts = counts.length};
    cs_memo_keep(of_years(memo, years), walk_part, &part);
    cs_text_free(&counts);
}
