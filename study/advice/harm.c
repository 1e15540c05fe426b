/* Screens the design without and with a change, if that change makes any single failure worse. */
#include "study/advice/harm.h"

#include "study/evaluation/evaluation.h"

struct cs_harm_test {
    struct cs_arena *arena;
    const struct cs_source *source;
    struct cs_evaluator evaluator;
    const struct cs_limit_verdict *before; /* NULL until a change needs them */
    struct answer {
        const struct cs_side_effects *of; /* equal changes share them */
        bool is_harmful;
    } *answers;
    size_t n_answers;
};

struct cs_harm_test *cs_harm_test_new(struct cs_arena *arena, const struct cs_source *source)
{
    struct cs_harm_test *test = CS_NEW(arena, struct cs_harm_test);
    *test = (struct cs_harm_test){.arena = arena, .source = source};
    return test;
}

static const struct cs_limit_verdict *verdicts_with(const struct cs_harm_test *test,
                                                    struct cs_changes changes)
{
    struct cs_arena *scratch = cs_arena_new(CS_MEMORY_MOST);
    const struct cs_evaluation *it = cs_evaluate(scratch, &test->evaluator, test->source, changes,
                                                 (struct cs_effort){.downtime = CS_NO_DOWNTIME},
                                                 &cs_serial_workers);
    const struct cs_limit_verdict *verdicts = it == nullptr
                                                  ? nullptr
                                                  : cs_verdicts_copy(
                                                        test->arena, it->judged.limit_verdicts,
                                                        test->evaluator.target_limits.count);
    cs_arena_free(scratch);
    return verdicts;
}

static bool worsens_verdict(struct cs_harm_test *test, const struct cs_advice *advice)
{
    if (test->before == nullptr) {
        const struct cs_scenario *own = cs_source_scenario(test->arena, test->source, CS_NO_CHANGES,
                                                           nullptr);
        test->evaluator.target_limits = own->design->n_targets == 0
                                            ? (struct cs_judged_limits){}
                                            : cs_judged_limits_of(test->arena, own);
        test->evaluator.plan.options.seed = 1;
        test->before = verdicts_with(test, CS_NO_CHANGES);
    }
    struct cs_change *list = CS_NEW_ARRAY(test->arena, struct cs_change, advice->n_changes + 1);
    for (size_t i = 0; i < advice->n_changes; i++) {
        list[i] = cs_change_of(test->arena, advice->changes[i]);
    }
    const struct cs_limit_verdict *after = verdicts_with(
        test, (struct cs_changes){list, advice->n_changes});
    return test->before != nullptr && after != nullptr &&
           cs_has_worse_verdict(test->before, after, test->evaluator.target_limits.count);
}

static bool is_harmful(struct cs_harm_test *test, const struct cs_advice *advice)
{
    if (advice->side_effects == nullptr || advice->side_effects->count == 0) {
        return false;
    }
    for (size_t i = 0; i < test->n_answers; i++) {
        if (test->answers[i].of == advice->side_effects) {
            return test->answers[i].is_harmful;
        }
    }
    const struct answer answer = {advice->side_effects, worsens_verdict(test, advice)};
    CS_APPEND(test->arena, test->answers, test->n_answers) = answer;
    return answer.is_harmful;
}

void cs_drop_harmful(struct cs_harm_test *test, struct cs_advice_list *advice)
{
    size_t count = 0;
    for (size_t i = 0; i < advice->count; i++) {
        if (!is_harmful(test, &advice->list[i])) {
            advice->list[count++] = advice->list[i];
        }
    }
    advice->count = count;
}
