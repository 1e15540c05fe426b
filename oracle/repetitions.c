/* Counts the repetitions that meet and miss each target, and draws the verdict. */
#include "oracle/repetitions.h"

#include <stdlib.h>

#include "oracle/expect_private.h"

struct result {
    enum cs_verdict verdict;
    cs_time measured;
};

struct cs_repeated {
    size_t expectations;
    struct result *results; /* by repetition, then by expectation */
};

struct cs_repeated *cs_repeated_new(struct cs_arena *arena, const struct cs_judgement *first,
                                    size_t count)
{
    struct cs_repeated *repeated = CS_NEW(arena, struct cs_repeated);
    repeated->expectations = first->expectation_count;
    repeated->results = CS_NEW_ARRAY(arena, struct result, first->expectation_count * count + 1);
    return repeated;
}

void cs_repeated_take(struct cs_repeated *repeated, size_t number,
                      const struct cs_judgement *judgement)
{
    CS_ASSERT(judgement->expectation_count == repeated->expectations);
    for (size_t i = 0; i < repeated->expectations; i++) {
        const struct cs_expect_verdict *it = &judgement->expectations[i];
        repeated->results[number * repeated->expectations + i] = (struct result){it->verdict,
                                                                                 it->measured};
    }
}

static struct result result_of(const struct cs_repeated *repeated, size_t number, size_t place)
{
    return repeated->results[number * repeated->expectations + place];
}

static const char *say_worst(struct cs_arena *arena, const struct cs_expect_verdict *target,
                             cs_time worst)
{
    if (worst == CS_TIME_MAX) {
        return "loses all data";
    }
    const bool is_outage = cs_expect_form_named(target->expect->what) == TARGET_OUTAGE;
    return cs_arena_printf(arena, is_outage ? "has an outage of %s" : "loses %s",
                           cs_ow_span(arena, (worst + CS_SECOND - 1) / CS_SECOND * CS_SECOND));
}

static void judge_target(struct cs_arena *arena, const struct cs_repeated *repeated, size_t count,
                         size_t place, struct cs_expect_verdict *target)
{
    size_t of[CS_VERDICTS] = {0};
    size_t worst = count, open = count; /* the numbers of those repetitions */
    for (size_t number = 0; number < count; number++) {
        const struct result it = result_of(repeated, number, place);
        of[it.verdict]++;
        if (it.verdict == CS_VERDICT_FAIL &&
            (worst == count || it.measured > result_of(repeated, worst, place).measured)) {
            worst = number;
        }
        open = it.verdict == CS_VERDICT_UNDECIDED && open == count ? number : open;
    }
    target->runs = (struct cs_target_runs){count, of[CS_VERDICT_PASS], of[CS_VERDICT_FAIL]};
    if (target->verdict == CS_VERDICT_FAIL) {
        return;
    }
    if (worst < count) {
        target->verdict = CS_VERDICT_FAIL;
        target->sentence = cs_arena_printf(
            arena, "target missed in %zu of %zu runs: replication %zu %s (expected: %s)",
            of[CS_VERDICT_FAIL], count, worst,
            say_worst(arena, target, result_of(repeated, worst, place).measured), target->expected);
    } else if (open < count && target->verdict != CS_VERDICT_UNDECIDED) {
        target->verdict = CS_VERDICT_UNDECIDED;
        target->is_explained = true;
        target->sentence = cs_arena_printf(
            arena,
            "%zu of %zu runs, such as replication %zu, end too early to decide whether %s. "
            "Simulate a longer time",
            of[CS_VERDICT_UNDECIDED], count, open, target->expected);
    } else if (of[CS_VERDICT_PASS] > 0 && target->verdict == CS_VERDICT_NOT_EXERCISED) {
        target->verdict = CS_VERDICT_PASS; /* random failures have spared only this run */
        target->sentence = nullptr;
    }
    target->tested = target->tested || of[CS_VERDICT_PASS] + of[CS_VERDICT_FAIL] > 0;
}

/* The first repetition that misses the most targets; SIZE_MAX: none misses any. */
static size_t worst_run(const struct cs_judgement *first, const struct cs_repeated *repeated,
                        size_t count)
{
    size_t worst = SIZE_MAX, most = 0;
    for (size_t number = 0; number < count; number++) {
        size_t missed = 0;
        for (size_t i = 0; i < first->expectation_count; i++) {
            missed += first->expectations[i].is_target &&
                      result_of(repeated, number, i).verdict == CS_VERDICT_FAIL;
        }
        worst = missed > most ? number : worst;
        most = missed > most ? missed : most;
    }
    return worst;
}

void cs_oracle_judge_repetitions(struct cs_arena *arena, struct cs_judgement *first,
                                 const struct cs_repeated *repeated, size_t count)
{
    for (size_t i = 0; i < first->expectation_count; i++) {
        if (first->expectations[i].is_target) {
            judge_target(arena, repeated, count, i, &first->expectations[i]);
        }
    }
    first->worst_run = worst_run(first, repeated, count);
    cs_accept_misses(arena, first);
    cs_judgement_conclude(first);
}

/* ---- In a saved trace ---- */

static const char NOTE[] = "repetitions";

const struct cs_trace *cs_oracle_note_repetitions(struct cs_arena *arena,
                                                  const struct cs_trace *trace,
                                                  const struct cs_judgement *judgement)
{
    struct cs_trace *copy = nullptr;
    struct cs_record end = trace->records[trace->count - 1];
    for (size_t i = 0; i < judgement->expectation_count; i++) {
        const struct cs_expect_verdict *it = &judgement->expectations[i];
        if (!it->is_target || it->verdict == it->of_run || it->verdict == CS_VERDICT_PASS) {
            continue;
        }
        if (copy == nullptr) {
            copy = cs_trace_new(arena);
            copy->eager = trace->eager;
            for (size_t k = 0; k + 1 < trace->count; k++) {
                cs_trace_add(copy, &trace->records[k]);
            }
        }
        cs_trace_add(copy, &(struct cs_record){.seq = end.seq++,
                                               .t_us = end.t_us,
                                               .kind = CS_KIND_NOTE,
                                               .cause = it->expect->seq,
                                               .subject = it->expect->subject,
                                               .from = it->sentence,
                                               .to = cs_arena_printf(arena, "%zu", it->runs.missed),
                                               .what = NOTE,
                                               .value = (int64_t)it->runs.count,
                                               .has_value = true});
        end.value++;
    }
    if (copy == nullptr) {
        return trace;
    }
    cs_trace_add(copy, &end);
    return copy;
}

static void read_note(const struct cs_record *note, struct cs_expect_verdict *target)
{
    const size_t count = note->value > 0 ? (size_t)note->value : 0;
    const size_t told = strtoul(note->to, nullptr, 10), missed = told < count ? told : count;
    target->runs = (struct cs_target_runs){count, missed > 0 ? count - missed : 0, missed};
    target->verdict = missed > 0 ? CS_VERDICT_FAIL : CS_VERDICT_UNDECIDED;
    target->is_explained = missed == 0;
    target->tested = target->tested || missed > 0;
    target->sentence = note->from;
}

void cs_oracle_read_repetitions(struct cs_arena *arena, const struct cs_trace *trace,
                                struct cs_judgement *judgement)
{
    for (size_t k = trace->count; k > 2; k--) {
        const struct cs_record *note = &trace->records[k - 2]; /* they precede run.end */
        if (note->kind != CS_KIND_NOTE || !cs_same_text(note->what, NOTE) || note->to == nullptr ||
            note->from == nullptr) {
            return;
        }
        for (size_t i = 0; i < judgement->expectation_count; i++) {
            struct cs_expect_verdict *it = &judgement->expectations[i];
            if (it->is_target && it->expect->seq == note->cause && it->verdict != CS_VERDICT_FAIL) {
                read_note(note, it);
                cs_accept_misses(arena, judgement);
            }
        }
    }
}

/* ---- Further samples ---- */

void cs_oracle_allow_met_targets(struct cs_judgement *judgement)
{
    for (size_t i = 0; i < judgement->expectation_count; i++) {
        struct cs_expect_verdict *it = &judgement->expectations[i];
        if (cs_expect_form_named(it->expect->what) == MISSED && it->verdict == CS_VERDICT_FAIL) {
            it->verdict = CS_VERDICT_PASS;
            it->sentence = nullptr;
        }
    }
    cs_judgement_conclude(judgement);
}
