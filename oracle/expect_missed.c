/* oracle/expect_missed.c: the expectation that a target is missed, by which users accept a miss. */
#include "oracle/expect_private.h"

#include <string.h>

bool cs_expect_is_limit_of(enum cs_expect_form form, const struct cs_record *record,
                           const struct cs_record *missed)
{
    const size_t length = strlen(missed->subject);
    return cs_expect_form_named(record->what) == form &&
           (missed->to == nullptr ||
            cs_same_text(missed->to, "DataLoss") == (form == TARGET_LOSS)) &&
           strncmp(record->subject, missed->subject, length) == 0 &&
           (record->subject[length] == '\0' || record->subject[length] == ',');
}

bool cs_expect_is_accepted(const struct cs_record *target)
{
    return target->seq > 1 && target[-1].kind == CS_KIND_NOTE &&
           cs_same_text(target[-1].what, "a miss of the next target is accepted");
}

/* One of the limits must be missed, and none of its form then fails the run. */
static void judge_missed(struct cs_arena *arena, struct cs_judgement *judgement,
                         struct cs_expect_verdict *missed)
{
    bool is_missed = false;
    const struct cs_expect_verdict *open = nullptr;
    static const enum cs_expect_form forms[] = {TARGET_OUTAGE, TARGET_LOSS};
    for (size_t k = 0; k < CS_LEN(forms) && !is_missed; k++) {
        for (size_t i = 0; i < judgement->expectation_count; i++) {
            struct cs_expect_verdict *it = &judgement->expectations[i];
            if (cs_expect_is_limit_of(forms[k], it->expect, missed->expect)) {
                it->fail_expected = it->verdict == CS_VERDICT_FAIL;
                is_missed = is_missed || it->fail_expected;
                open = it->verdict == CS_VERDICT_UNDECIDED ? it : open;
            }
        }
    }
    missed->verdict = is_missed         ? CS_VERDICT_PASS
                      : open != nullptr ? CS_VERDICT_UNDECIDED
                                        : CS_VERDICT_FAIL;
    missed->of_run = missed->verdict;
    missed->sentence = is_missed ? nullptr
                       : open != nullptr
                           ? cs_arena_printf(arena,
                                             "the %s is undecided, so nothing shows whether %s",
                                             open->id, missed->expected)
                           : cs_arena_printf(
                                 arena,
                                 "%s did not miss its target (expected: missed). If the "
                                 "weakness is gone, remove this expectation",
                                 missed->expect->subject);
}

void cs_accept_misses(struct cs_arena *arena, struct cs_judgement *judgement)
{
    for (size_t i = 0; i < judgement->expectation_count; i++) {
        struct cs_expect_verdict *it = &judgement->expectations[i];
        it->fail_expected = it->verdict == CS_VERDICT_FAIL && cs_expect_is_accepted(it->expect);
    }
    for (size_t i = 0; i < judgement->expectation_count; i++) {
        if (cs_expect_form_named(judgement->expectations[i].expect->what) == MISSED) {
            judge_missed(arena, judgement, &judgement->expectations[i]);
        }
    }
}
