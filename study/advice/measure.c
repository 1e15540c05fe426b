/* Finds the assumed duration that decides whether a target is met: each is simulated at both ends
 * of its range. */
#include <string.h>

#include "language/english/advice.h"
#include "language/english/remedies.h"
#include "oracle/oracle.h"
#include "outcome/assumptions.h"
#include "study/advice/run.h"

enum { MOST_VALUES = 8 }; /* the widest ranges */

/* An assumed duration that took part in the run. */
struct assumed {
    const char *subject, *property;
    const char *path; /* of the design's object that has it */
    cs_time ends[2];  /* shortest and longest */
};

struct widest {
    struct assumed list[MOST_VALUES];
    size_t count;
};

/* ---- The assumed durations ---- */

/* The durations of the entity; NULL: it has none that a change can name. Sets `path`. */
static const struct cs_duration *timings_of(struct cs_arena *arena, const struct cs_design *design,
                                            struct assumed *value, enum cs_scope *scope)
{
    const char *id = value->subject;
    const char *name = cs_story_name(id);
    for (int i = 0; cs_is_part(id, CS_PT_RESOURCE) && i < design->n_resources; i++) {
        if (strcmp(design->resources[i].name, name) == 0) {
            value->path = cs_arena_printf(arena, "Groups[%s].Resources[%s]",
                                          design->groups[design->resources[i].group].name, name);
            *scope = CS_SCOPE_RESOURCE;
            return design->resources[i].timings;
        }
    }
    for (int i = 0; cs_is_part(id, CS_PT_COMPONENT) && i < design->n_components; i++) {
        if (strcmp(design->components[i].name, name) == 0) {
            value->path = cs_arena_printf(arena, "XProtect.Components[%s]", name);
            *scope = CS_SCOPE_COMPONENT;
            return design->components[i].timings;
        }
    }
    for (int i = 0; cs_is_part(id, CS_PT_NODE) && i < design->n_nodes; i++) {
        if (strcmp(design->nodes[i].name, name) == 0) {
            value->path = cs_arena_printf(arena, "Nodes[%s]", name);
            *scope = CS_SCOPE_NODE;
            return design->nodes[i].timings;
        }
    }
    for (int i = 0; cs_is_part(id, CS_PT_DATABASE) && i < design->sql.n_databases; i++) {
        if (strcmp(design->sql.databases[i].name, name) == 0) {
            value->path = cs_arena_printf(arena, "SqlServer.Databases[%s]", name);
            *scope = CS_SCOPE_DATABASE;
            return design->sql.databases[i].timings;
        }
    }
    return nullptr;
}

/* False for a duration without a shortest and a longest value that differ. */
static bool find_ends(struct cs_arena *arena, const struct cs_design *design, struct assumed *value)
{
    enum cs_scope scope = CS_SCOPES;
    const struct cs_duration *timings = timings_of(arena, design, value, &scope);
    for (int i = 0; timings != nullptr && i < CS_TIMINGS; i++) {
        const struct cs_dist *dist = &timings[i].dist;
        if (cs_timings[i].scope == scope && strcmp(cs_timings[i].name, value->property) == 0) {
            value->ends[0] = cs_dist_least(dist);
            value->ends[1] = cs_dist_most(dist);
            return value->ends[1] != CS_NEVER && value->ends[1] > value->ends[0];
        }
    }
    return false;
}

static cs_time width(const struct assumed *value)
{
    return value->ends[1] - value->ends[0];
}

static void keep_if_wide(struct widest *widest, const struct assumed *value)
{
    size_t at = widest->count;
    while (at > 0 && width(&widest->list[at - 1]) < width(value)) {
        at--;
    }
    if (at < MOST_VALUES) {
        widest->count += widest->count < MOST_VALUES;
        memmove(&widest->list[at + 1], &widest->list[at], (widest->count - at - 1) * sizeof *value);
        widest->list[at] = *value;
    }
}

static struct widest find_widest(const struct cs_story *story, const struct cs_design *design)
{
    const struct cs_assumptions *assumptions = cs_assumptions_find(story);
    struct widest widest = {0};
    for (size_t i = 0; i < assumptions->count; i++) {
        const struct cs_assumption *line = &assumptions->list[i];
        for (size_t j = 0; line->set->kind == CS_KIND_SET && j < line->n_subjects; j++) {
            struct assumed value = {.subject = line->subjects[j], .property = line->set->what};
            if (find_ends(story->arena, design, &value)) {
                keep_if_wide(&widest, &value);
            }
        }
    }
    return widest;
}

/* ---- Simulations ---- */

/* The verdicts with the value at one of its ends; NULL when it can't be set. */
static const struct cs_judgement *judge_at(struct cs_arena *arena, const struct cs_advised_run *run,
                                           const struct assumed *value, size_t end)
{
    struct cs_text text = {0};
    cs_text_dist(&text, &(const struct cs_dist){.family = CS_DIST_CONSTANT, .a = value->ends[end]});
    const struct cs_change change = {cs_arena_printf(arena, "%s.%s", value->path, value->property),
                                     cs_text_keep(arena, &text)};
    const struct cs_scenario *scenario = cs_changed_run(arena, run,
                                                        (struct cs_changes){&change, 1});
    return scenario == nullptr
               ? nullptr
               : cs_oracle_judge(
                     arena, cs_trial_story(arena, scenario, run->options, run->options.replication)
                                ->trace);
}

/* A target that is met at the short end of a value and missed at the long one. */
struct decision {
    const struct assumed *value;
    const char *service;
    cs_time longest[2]; /* outage, at both ends */
};

/* Replaces `best` if the value decides a target whose longest outage differs more. */
static void try_value(const struct cs_advised_run *run, const struct assumed *value,
                      const char *service, struct decision *best)
{
    struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
    const struct cs_judgement *low = judge_at(arena, run, value, 0);
    const struct cs_judgement *high = low == nullptr ? nullptr : judge_at(arena, run, value, 1);
    for (size_t i = 0; high != nullptr && i < run->judgement->expectation_count; i++) {
        const struct cs_expect_verdict *own = &run->judgement->expectations[i];
        const struct cs_expect_verdict *met = &low->expectations[i];
        const struct cs_expect_verdict *missed = &high->expectations[i];
        if (cs_is_outage_target(own) && met->tested && met->verdict == CS_VERDICT_PASS &&
            missed->verdict == CS_VERDICT_FAIL &&
            missed->measured - met->measured > best->longest[1] - best->longest[0] &&
            (service == nullptr || strcmp(service, own->expect->subject) == 0)) {
            *best = (struct decision){
                value, own->expect->subject, {met->measured, missed->measured}};
        }
    }
    cs_arena_free(arena);
}

/* ---- The answer ---- */

/* "start time" of "StartTime". */
static const char *in_words(struct cs_arena *arena, const char *property)
{
    struct cs_text words = {0};
    for (const char *at = property; *at != '\0'; at++) {
        char small = cs_lower(*at);
        cs_text_printf(&words, "%s%c", small != *at && at != property ? " " : "", small);
    }
    return cs_text_keep(arena, &words);
}

static struct cs_advice advice_of(const struct cs_story *story, const struct decision *decision)
{
    const struct assumed *value = decision->value;
    const struct cs_advice_words words = {.role = cs_story_name(decision->service),
                                          .name = cs_story_name(value->subject),
                                          .other = in_words(story->arena, value->property),
                                          .now = cs_advice_span(story, value->ends[0]),
                                          .value = cs_advice_span(story, value->ends[1])};
    return (struct cs_advice){
        .kind = CS_ADVICE_MEASURE,
        .id = cs_remedies[CS_R_MEASURE].id,
        .removes = cs_remedies[CS_R_MEASURE].cause,
        .title = cs_advice_text(story->arena, CS_T_ADVICE_MEASURE, &words),
        .service = decision->service,
        .before = decision->longest[0],
        .after = decision->longest[1],
        .effect = cs_advice_effect(story->arena, CS_T_ADVICE_RANGE, words.role,
                                   cs_advice_span(story, decision->longest[0]),
                                   cs_advice_span(story, decision->longest[1])),
        .drawback = cs_advice_text(story->arena, CS_T_ADVICE_MEASURE_BUT, &words),
        .option = ""};
}

bool cs_advise_measuring(const struct cs_advised_run *run, const struct cs_story *story,
                         const char *service, struct cs_advice *advice)
{
    bool has_target = false;
    for (size_t i = 0; i < run->judgement->expectation_count; i++) {
        has_target = has_target || cs_is_outage_target(&run->judgement->expectations[i]);
    }
    if (!has_target) {
        return false;
    }
    const struct widest widest = find_widest(story, run->scenario->design);
    struct decision best = {0};
    for (size_t i = 0; i < widest.count; i++) {
        try_value(run, &widest.list[i], service, &best);
    }
    if (best.value != nullptr) {
        *advice = advice_of(story, &best);
    }
    return best.value != nullptr;
}
