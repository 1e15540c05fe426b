/* Carries targets over to another design, and matches the limits of the two. */
#include "study/suite/earlier.h"

#include "scenarios/src/reader/save.h"
#include "study/evaluation/evaluation.h"

static struct cs_changes as_targets(struct cs_arena *arena, const cJSON *targets)
{
    struct cs_text text = {};
    cs_value_save(targets, nullptr, &text);
    const struct cs_change change = {"Targets", cs_text_keep(arena, &text)};
    return (struct cs_changes){CS_COPY_ARRAY(arena, &change, 1), 1};
}

static bool loads(const struct cs_source *source, const cJSON *targets)
{
    struct cs_arena *scratch = cs_arena_new(CS_MEMORY_MOST);
    const bool does = cs_source_design(scratch, source, as_targets(scratch, targets), nullptr) !=
                      nullptr;
    cs_arena_free(scratch);
    return does;
}

struct cs_changes cs_with_targets_of(struct cs_arena *arena, const struct cs_source *earlier,
                                     const struct cs_source *present)
{
    struct cs_json *json = cs_json_new(arena);
    const cJSON *root = cs_json_restore(json, cs_source_tree(arena, present, CS_NO_CHANGES), "");
    const cJSON *all = cs_json_member(root, "Targets");
    const struct cs_place place = cs_json_place(json, root);
    cJSON *kept = cs_json_object(json, place);
    const bool has_all = all != nullptr && loads(earlier, all);
    for (const cJSON *it = all == nullptr ? nullptr : all->child; it != nullptr; it = it->next) {
        cs_json_put(json, kept, it->string, place, cs_json_copy(json, it));
        if (!has_all && !loads(earlier, kept)) {
            cJSON_DeleteItemFromObjectCaseSensitive(kept, it->string);
        }
    }
    const struct cs_changes changes = as_targets(arena, kept);
    cs_json_free(json);
    return changes;
}

struct judged {
    struct cs_judged_limits target_limits;
    const struct cs_limit_verdict *limit_verdicts; /* NULL: the evaluation was interrupted */
};

static struct judged judge(struct cs_arena *arena, const struct cs_source *source,
                           struct cs_changes changes, const struct cs_workers *workers)
{
    const struct cs_scenario *scenario = cs_source_campaign(arena, source, changes, nullptr);
    if (scenario->design->n_targets == 0) {
        return (struct judged){.limit_verdicts = CS_NEW(arena, struct cs_limit_verdict)};
    }
    const struct cs_evaluator evaluator = {cs_judged_limits_of(arena, scenario),
                                           cs_plan_for_years(CS_FIRST_YEARS, 1, *workers), true};
    struct cs_arena *scratch = cs_arena_new(CS_MEMORY_MOST);
    const struct cs_evaluation *it = cs_evaluate_fully(scratch, &evaluator, source, changes, true,
                                                       false, workers);
    const struct judged result = {evaluator.target_limits,
                                  it == nullptr ? nullptr
                                                : cs_verdicts_copy(arena, it->judged.limit_verdicts,
                                                                   evaluator.target_limits.count)};
    cs_arena_free(scratch);
    return result;
}

/* Recording servers may share a subject in only one of the designs. */
static bool is_same_limit(const struct cs_judged_limits *one, size_t i,
                          const struct cs_judged_limits *other, size_t k)
{
    const struct cs_judged_limit *a = &one->list[i], *b = &other->list[k];
    const struct cs_subject *own = &one->subjects[a->subject],
                            *theirs = &other->subjects[b->subject];
    return a->kind == b->kind && a->given == b->given && a->allowed == b->allowed &&
           cs_is_same_period_rule(a->rule, b->rule) &&
           (a->unstored != nullptr || a->loss_after == b->loss_after) &&
           (a->types == b->types || (a->types & b->types) != 0) &&
           (cs_same_text(own->id, theirs->id) ||
            cs_is_one_of(own->services[0], theirs->services, theirs->n_services));
}

const struct cs_judged_designs *
cs_judge_both(struct cs_arena *arena, const struct cs_source *earlier, struct cs_changes changes,
              const struct cs_source *present, const struct cs_workers *workers)
{
    const struct judged before = judge(arena, earlier, changes, workers);
    const struct judged after = before.limit_verdicts == nullptr
                                    ? before
                                    : judge(arena, present, CS_NO_CHANGES, workers);
    if (after.limit_verdicts == nullptr) {
        return nullptr;
    }
    struct cs_limit_verdict *matched = CS_NEW_ARRAY(arena, struct cs_limit_verdict,
                                                    after.target_limits.count + 1);
    for (size_t g = 0; g < after.target_limits.count; g++) {
        for (size_t k = 0; k < before.target_limits.count; k++) {
            if (is_same_limit(&after.target_limits, g, &before.target_limits, k)) {
                matched[g] = before.limit_verdicts[k];
            }
        }
    }
    const struct cs_judged_designs both = {after.target_limits.subjects,
                                           after.target_limits.list,
                                           after.target_limits.count,
                                           {matched, after.limit_verdicts}};
    return CS_COPY_ARRAY(arena, &both, 1);
}
