/* oracle/expect_missed.c: the expectation that a target is missed, by which users accept a miss. */
#include "oracle/expect_private.h"

#include <string.h>

bool cs_expect_is_limit_of(enum cs_expect_form form, const struct cs_record *record,
                           const struct cs_record *missed)
{
    const size_t length = strlen(missed->subject);
    return (form == TARGET_OUTAGE || form == TARGET_LOSS) &&
           strncmp(record->subject, missed->subject, length) == 0 &&
           (record->subject[length] == '\0' || record->subject[length] == ',');
}

/* One of the target's limits must be missed, and none of them then fails the run. */
static void judge_missed(struct cs_arena *arena, struct cs_judgement *judgement,
                         struct cs_expect_verdict *missed)
{
    bool is_missed = false;
    const struct cs_expect_verdict *open = nullptr;
    for (size_t i = 0; i < judgement->expectation_count; i++) {
        struct cs_expect_verdict *it = &judgement->expectations[i];
        if (cs_expect_is_limit_of(cs_expect_form_named(it->expect->what), it->expect,
                                  missed->expect)) {
            it->fail_expected = it->verdict == CS_VERDICT_FAIL;
            is_missed = is_missed || it->fail_expected;
            open = it->verdict == CS_VERDICT_UNDECIDED ? it : open;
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
        if (cs_expect_form_named(judgement->expectations[i].expect->what) == MISSED) {
            judge_missed(arena, judgement, &judgement->expectations[i]);
        }
    }
}
