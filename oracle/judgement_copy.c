/* oracle/judgement_copy.c: verdicts without the much larger state that led to them. */
#include "oracle/oracle.h"

struct cs_judgement *cs_judgement_copy(struct cs_arena *arena, const struct cs_judgement *judgement,
                                       const struct cs_trace *trace)
{
    struct cs_judgement *copy = CS_COPY_ARRAY(arena, judgement, 1);
    copy->rules = CS_COPY_ARRAY(arena, judgement->rules, judgement->rule_count);
    copy->expectations = CS_COPY_ARRAY(arena, judgement->expectations,
                                       judgement->expectation_count);
    copy->no_effects = CS_COPY_ARRAY(arena, judgement->no_effects, judgement->no_effect_count);
    for (size_t i = 0; i < copy->rule_count; i++) {
        copy->rules[i].sentence = cs_arena_strdup(arena, copy->rules[i].sentence);
    }
    for (size_t i = 0; i < copy->expectation_count; i++) {
        struct cs_expect_verdict *it = &copy->expectations[i];
        it->expect = cs_trace_find(trace, it->expect->seq);
        it->id = cs_arena_strdup(arena, it->id);
        it->expected = cs_arena_strdup(arena, it->expected);
        it->sentence = cs_arena_strdup(arena, it->sentence);
        it->warning = cs_arena_strdup(arena, it->warning);
    }
    for (size_t i = 0; i < copy->no_effect_count; i++) {
        struct cs_no_effect_finding *it = &copy->no_effects[i];
        it->record = cs_trace_find(trace, it->record->seq);
        it->sentence = cs_arena_strdup(arena, it->sentence);
    }
    return copy;
}
