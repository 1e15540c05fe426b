#include "reports/document/targets.h"

#include <string.h>

static bool is_of(const struct cs_record *expect, enum cs_target_kind kind)
{
    static const char *const forms[] = {
        [CS_TARGET_OUTAGE] = "target-outage", [CS_TARGET_DATA] = "target-data-loss"};
    return expect != NULL && strcmp(expect->what, forms[kind]) == 0;
}

/* Whether the expectations are of one target: each database of a service has one for its data. */
static bool is_same_target(const struct cs_record *a, const struct cs_record *b)
{
    return a == b || (is_of(a, CS_TARGET_DATA) && is_of(b, CS_TARGET_DATA) &&
                      strcmp(a->subject, b->subject) == 0);
}

/* How many repetitions met all expectations of the target that begins with `first`. */
static void count_met(const struct cs_report *report, size_t first, struct cs_target *target)
{
    const struct cs_judgement *judgement = report->judgement;
    target->runs = report->spread == NULL ? 0 : report->spread->count;
    for (size_t run = 0; run < target->runs; run++) {
        bool met = true;
        bool missed = false;
        for (size_t i = first; i < judgement->expectation_count; i++) {
            if (is_same_target(judgement->expectations[first].expect,
                               judgement->expectations[i].expect)) {
                enum cs_verdict verdict = cs_spread_verdict(report->spread, run, i);
                met = met && verdict == CS_VERDICT_PASS;
                missed = missed || verdict == CS_VERDICT_FAIL;
            }
        }
        target->met += met;
        target->misses += missed;
    }
    target->overall = target->misses > 0 ? CS_VERDICT_FAIL : target->verdict;
}

static const char *name_of(const struct cs_report *report, const struct cs_target *target)
{
    const struct cs_story *story = report->story;
    const char *name = cs_story_name(target->subject);
    const char *what = target->kind == CS_TARGET_DATA ? story->language->texts[CS_T_TARGET_DATA]
                                                      : cs_failure_types[target->after].title;
    return what == NULL ? name : cs_arena_printf(story->arena, "%s, %s", name, what);
}

/* Of two verdicts on the same target the one that counts. */
static enum cs_verdict worse(enum cs_verdict a, enum cs_verdict b)
{
    return a == CS_VERDICT_FAIL || b == CS_VERDICT_PASS ? a : b;
}

static struct cs_target make(const struct cs_report *report, size_t first)
{
    const struct cs_judgement *judgement = report->judgement;
    const struct cs_record *expect = judgement->expectations[first].expect;
    struct cs_target target = {.subject = expect->subject,
                               .kind = is_of(expect, CS_TARGET_DATA) ? CS_TARGET_DATA
                                                                     : CS_TARGET_OUTAGE,
                               .limit = expect->value,
                               .verdict = CS_VERDICT_PASS};
    if (target.kind == CS_TARGET_OUTAGE) {
        target.after = cs_failure_type_named(expect->to);
    }
    for (size_t i = first; i < judgement->expectation_count; i++) {
        const struct cs_expect_verdict *verdict = &judgement->expectations[i];
        if (is_same_target(expect, verdict->expect)) {
            target.longest = verdict->measured > target.longest ? verdict->measured
                                                                : target.longest;
            target.verdict = worse(target.verdict,
                                   verdict->tested ? verdict->verdict : CS_VERDICT_NOT_EXERCISED);
        }
    }
    target.name = name_of(report, &target);
    const struct cs_served *served = cs_served_find(report->outages, target.subject);
    target.lasts = target.kind == CS_TARGET_OUTAGE && served != NULL && cs_doc_is_still_out(served);
    count_met(report, first, &target);
    return target;
}

static bool is_first_of_target(const struct cs_judgement *judgement, size_t place)
{
    const struct cs_record *expect = judgement->expectations[place].expect;
    if (!is_of(expect, CS_TARGET_OUTAGE) && !is_of(expect, CS_TARGET_DATA)) {
        return false;
    }
    size_t first = 0;
    while (!is_same_target(judgement->expectations[first].expect, expect)) {
        first++;
    }
    return first == place;
}

/* A target beside others of the same service that are for certain failures is for the rest. */
static void name_others(const struct cs_report *report, struct cs_targets *targets)
{
    const struct cs_story *story = report->story;
    for (size_t i = 0; i < targets->count; i++) {
        struct cs_target *target = &targets->list[i];
        bool has_own = false;
        for (size_t j = 0; j < targets->count; j++) {
            const struct cs_target *other = &targets->list[j];
            has_own = has_own || (other->after != CS_AFTER_OTHER &&
                                  strcmp(other->subject, target->subject) == 0);
        }
        if (has_own && target->kind == CS_TARGET_OUTAGE && target->after == CS_AFTER_OTHER) {
            target->name = cs_arena_printf(story->arena, "%s, %s", target->name,
                                           story->language->texts[CS_T_TARGET_OTHERS]);
        }
    }
}

static cs_time excess_of(const struct cs_target *target)
{
    return target->longest == CS_TIME_MAX ? CS_TIME_MAX : target->longest - target->limit;
}

/* By how much they are missed; else as they were. */
static void sort_missed(struct cs_targets *targets)
{
    for (size_t i = 1; i < targets->missed; i++) {
        const struct cs_target target = targets->list[i];
        size_t at = i;
        for (; at > 0 && excess_of(&targets->list[at - 1]) < excess_of(&target); at--) {
            targets->list[at] = targets->list[at - 1];
        }
        targets->list[at] = target;
    }
}

const struct cs_targets *cs_targets_find(const struct cs_report *report)
{
    enum { MISSED, OTHERS, UNTESTED, RANKS };
    const struct cs_judgement *judgement = report->judgement;
    struct cs_targets *found = CS_NEW(report->story->arena, struct cs_targets);
    found->list = CS_NEW_ARRAY(report->story->arena, struct cs_target,
                               judgement->expectation_count + 1);
    for (size_t i = 0; i < judgement->expectation_count; i++) {
        const struct cs_expect_verdict *verdict = &judgement->expectations[i];
        bool is_own = is_of(verdict->expect, CS_TARGET_OUTAGE) ||
                      is_of(verdict->expect, CS_TARGET_DATA);
        found->expectations += is_own;
        found->failures += is_own && verdict->verdict == CS_VERDICT_FAIL;
    }
    for (int rank = 0; rank < RANKS; rank++) {
        for (size_t i = 0; i < judgement->expectation_count; i++) {
            if (!is_first_of_target(judgement, i)) {
                continue;
            }
            const struct cs_target target = make(report, i);
            int own = target.verdict == CS_VERDICT_FAIL            ? MISSED
                      : target.verdict == CS_VERDICT_NOT_EXERCISED ? UNTESTED
                                                                   : OTHERS;
            if (own == rank) {
                found->list[found->count++] = target;
                found->missed += rank == MISSED;
                found->undecided += target.verdict == CS_VERDICT_UNDECIDED;
                found->untested += rank == UNTESTED;
            }
        }
    }
    sort_missed(found);
    name_others(report, found);
    return found;
}

bool cs_target_is_alike(const struct cs_target *one, const struct cs_target *other)
{
    size_t length = strcspn(one->subject, ",");
    return one->kind == other->kind && one->after == other->after &&
           length == strcspn(other->subject, ",") &&
           strncmp(one->subject, other->subject, length) == 0;
}

static bool has_verdict(const struct cs_target *target, enum cs_verdict verdict)
{
    return verdict == CS_VERDICTS ? target->verdict != CS_VERDICT_NOT_EXERCISED
                                  : target->verdict == verdict;
}

size_t cs_targets_asked(const struct cs_targets *targets, enum cs_verdict verdict)
{
    size_t count = 0;
    for (size_t i = 0; i < targets->count; i++) {
        bool counts = has_verdict(&targets->list[i], verdict);
        for (size_t j = 0; counts && j < i; j++) {
            counts = !has_verdict(&targets->list[j], verdict) ||
                     !cs_target_is_alike(&targets->list[j], &targets->list[i]);
        }
        count += counts;
    }
    return count;
}

const struct cs_target *cs_targets_of(const struct cs_targets *targets, const char *subject)
{
    const struct cs_target *found = NULL;
    for (size_t i = 0; i < targets->count; i++) {
        const struct cs_target *target = &targets->list[i];
        bool is_own = target->kind == CS_TARGET_OUTAGE && strcmp(target->subject, subject) == 0;
        bool counts = found == NULL ||
                      (found->verdict != CS_VERDICT_FAIL && target->longest > found->longest);
        found = is_own && counts ? target : found;
    }
    return found;
}

static const char *span_of(const struct cs_report *report, cs_time length)
{
    struct cs_text span = {0};
    cs_story_short_span(report->story, length, &span);
    return cs_text_keep(report->story->arena, &span);
}

const char *cs_target_excess(const struct cs_report *report, const struct cs_target *target,
                             const char *excess)
{
    const struct cs_story *story = report->story;
    return target->lasts
               ? CS_FILLED(story->arena, story->language, CS_T_TARGET_AT_LEAST, {"span", excess})
               : excess;
}

static const char *excess_text(const struct cs_report *report, const struct cs_target *target)
{
    return cs_target_excess(report, target, span_of(report, target->longest - target->limit));
}

const char *cs_target_limit(const struct cs_report *report, const struct cs_target *target)
{
    return span_of(report, target->limit > 1 ? target->limit : 0);
}

const char *cs_targets_unknown(const struct cs_document *document)
{
    const struct cs_judgement *judgement = document->report->judgement;
    for (size_t i = 0; i < judgement->expectation_count; i++) {
        const struct cs_expect_verdict *verdict = &judgement->expectations[i];
        bool is_data = is_of(verdict->expect, CS_TARGET_DATA) && verdict->expect->object != NULL;
        if (verdict->verdict == CS_VERDICT_UNDECIDED && (is_data || verdict->is_explained)) {
            return cs_doc_sentence(document, cs_doc_without_types(document, verdict->sentence));
        }
    }
    return NULL;
}

const char *cs_target_found(const struct cs_report *report, const struct cs_target *target)
{
    bool unknown = target->kind == CS_TARGET_DATA && target->verdict == CS_VERDICT_UNDECIDED;
    return target->verdict == CS_VERDICT_NOT_EXERCISED ? ""
           : unknown                        ? report->story->language->texts[CS_T_TARGET_UNKNOWN]
           : target->longest == CS_TIME_MAX ? report->story->language->texts[CS_T_TARGET_ALL_DATA]
                                            : span_of(report, target->longest);
}

const char *cs_target_result(const struct cs_report *report, const struct cs_target *target)
{
    static const enum cs_fixed_text texts[CS_VERDICTS] = {
        [CS_VERDICT_PASS] = CS_T_TARGET_MET,
        [CS_VERDICT_FAIL] = CS_T_TARGET_MISSED,
        [CS_VERDICT_NOT_EXERCISED] = CS_T_TARGET_UNTESTED,
        [CS_VERDICT_UNDECIDED] = CS_T_TARGET_UNDECIDED};
    const struct cs_story *story = report->story;
    bool missed = target->verdict == CS_VERDICT_FAIL;
    if (missed && target->longest == CS_TIME_MAX) {
        return CS_FILLED(story->arena, story->language, CS_T_TARGET_MISSED_ALL,
                         {"span", cs_target_limit(report, target)});
    }
    return CS_FILLED(
        story->arena, story->language, texts[target->verdict],
        {"span", missed ? excess_text(report, target) : cs_target_limit(report, target)});
}

const char *cs_target_verdict(const struct cs_report *report, const struct cs_target *target)
{
    enum { USUALLY = 90 }; /* percent of the runs, as in "typical" */
    static const enum cs_fixed_text texts[CS_VERDICTS] = {
        [CS_VERDICT_PASS] = CS_T_LEAD_MET,
        [CS_VERDICT_FAIL] = CS_T_LEAD_MISSED_ALL,
        [CS_VERDICT_NOT_EXERCISED] = CS_T_LEAD_TARGET_UNTESTED,
        [CS_VERDICT_UNDECIDED] = CS_T_LEAD_TARGET_OPEN};
    const struct cs_story *story = report->story;
    size_t share = target->runs == 0 ? 100 : 100 * target->met / target->runs;
    if (target->verdict == CS_VERDICT_PASS && share < USUALLY) {
        return CS_FILLED(story->arena, story->language, CS_T_LEAD_MET_SHARE,
                         {"share", cs_arena_printf(story->arena, "%zu", share)});
    }
    return target->verdict == CS_VERDICT_FAIL && target->longest != CS_TIME_MAX
               ? CS_FILLED(story->arena, story->language, CS_T_LEAD_MISSED_BY,
                           {"span", excess_text(report, target)})
               : story->language->texts[texts[target->verdict]];
}

const char *cs_doc_targets_missed(const struct cs_document *document,
                                  const struct cs_targets *targets)
{
    const struct cs_target *worst = &targets->list[0];
    size_t missed = cs_targets_asked(targets, CS_VERDICT_FAIL);
    bool lost_all = worst->longest == CS_TIME_MAX;
    enum cs_fixed_text text = worst->kind == CS_TARGET_DATA
                                  ? (lost_all ? CS_T_LEAD_LOST_ALL : CS_T_LEAD_LOST)
                              : missed == 1 ? CS_T_LEAD_MISSED_ONE
                                            : CS_T_LEAD_MISSED;
    const struct cs_report *report = document->report;
    return CS_FILLED(document->arena, report->cover->language, text,
                     {"name", cs_story_name(worst->subject)},
                     {"longest", lost_all ? "" : span_of(report, worst->longest)},
                     {"over", lost_all ? "" : excess_text(report, worst)},
                     {"count", cs_doc_number(document, missed)},
                     {"total", cs_doc_number(document, cs_targets_asked(targets, CS_VERDICTS))});
}

const char *cs_targets_text(const struct cs_report *report, const struct cs_targets *targets)
{
    struct cs_arena *arena = report->story->arena;
    size_t tested = cs_targets_asked(targets, CS_VERDICTS);
    size_t counted = cs_targets_asked(targets,
                                      targets->missed > 0 ? CS_VERDICT_FAIL : CS_VERDICT_UNDECIDED);
    bool one = tested == 1;
    if (targets->count == 0) {
        return "";
    }
    enum cs_fixed_text text = targets->missed > 0
                                  ? (one ? CS_T_TARGETS_MISSED_ONE : CS_T_TARGETS_MISSED)
                              : targets->undecided > 0
                                  ? (one ? CS_T_TARGETS_UNDECIDED_ONE : CS_T_TARGETS_UNDECIDED)
                              : tested == 0 ? CS_T_TARGETS_UNTESTED
                              : one         ? CS_T_TARGETS_MET_ONE
                                            : CS_T_TARGETS_MET;
    return CS_FILLED(arena, report->story->language, text,
                     {"count", cs_arena_printf(arena, "%zu", counted)},
                     {"total", cs_arena_printf(arena, "%zu", tested)});
}
