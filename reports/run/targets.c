#include "reports/run/targets.h"

#include <string.h>

#include "language/english/brief.h"
#include "language/english/common.h"
#include "language/english/first.h"

static bool is_of(const struct cs_record *expect, enum cs_target_kind kind)
{
    static const char *const forms[] = {[CS_TARGET_OUTAGE] = "target-outage",
                                        [CS_TARGET_DATA] = "target-data-loss"};
    return expect != nullptr && strcmp(expect->what, forms[kind]) == 0;
}

/* Whether the expectations are of one target: each database of a service has one for its data. */
static bool is_same_target(const struct cs_expect_verdict *a, const struct cs_expect_verdict *b)
{
    return a == b ||
           (is_of(a->expect, CS_TARGET_DATA) && is_of(b->expect, CS_TARGET_DATA) &&
            strcmp(a->expect->subject, b->expect->subject) == 0 && a->loss_after == b->loss_after);
}

static const char *name_of(const struct cs_report *report, const struct cs_target *target,
                           unsigned loss_after)
{
    const struct cs_story *story = report->story;
    const char *name = cs_story_name(target->subject);
    const char *what = target->kind == CS_TARGET_DATA ? story->language->texts[CS_T_TARGET_DATA]
                                                      : cs_failure_type_title(target->after);
    if (loss_after != 0) {
        what = cs_arena_printf(story->arena, "%s after a %s", what,
                               cs_failure_types_title(story->arena, loss_after));
    }
    return what == nullptr ? name : cs_arena_printf(story->arena, "%s, %s", name, what);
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
                               .verdict = CS_VERDICT_PASS,
                               .of_run = CS_VERDICT_PASS,
                               .runs = judgement->expectations[first].runs.count,
                               .met = judgement->expectations[first].runs.met};
    bool is_ongoing = false;
    if (target.kind == CS_TARGET_OUTAGE) {
        target.after = cs_failure_type_named(expect->to);
    }
    for (size_t i = first; i < judgement->expectation_count; i++) {
        const struct cs_expect_verdict *verdict = &judgement->expectations[i];
        if (is_same_target(&judgement->expectations[first], verdict)) {
            target.longest = verdict->measured > target.longest ? verdict->measured
                                                                : target.longest;
            target.verdict = worse(target.verdict,
                                   verdict->tested ? verdict->verdict : CS_VERDICT_NOT_EXERCISED);
            target.of_run = worse(target.of_run,
                                  verdict->tested ? verdict->of_run : CS_VERDICT_NOT_EXERCISED);
            target.met = verdict->runs.met < target.met ? verdict->runs.met : target.met;
            target.misses = verdict->runs.missed > target.misses ? verdict->runs.missed
                                                                 : target.misses;
            target.is_accepted = target.is_accepted || verdict->fail_expected;
            is_ongoing = is_ongoing || verdict->is_ongoing;
        }
    }
    target.name = name_of(report, &target, judgement->expectations[first].loss_after);
    const struct cs_served *served = cs_served_used(
        cs_served_find(report->outages, target.subject));
    if (target.kind == CS_TARGET_OUTAGE && served != nullptr) {
        target.is_partial = served->partial != nullptr && target.longest > served->longest;
        target.lasts = cs_doc_is_still_out(served) || (served->partial != nullptr && is_ongoing);
    }
    return target;
}

static bool is_first_of_target(const struct cs_judgement *judgement, size_t place)
{
    const struct cs_expect_verdict *own = &judgement->expectations[place];
    if (!own->is_target) {
        return false;
    }
    size_t first = 0;
    while (!is_same_target(&judgement->expectations[first], own)) {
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
        found->expectations += verdict->is_target;
        found->failures += verdict->is_target && verdict->verdict == CS_VERDICT_FAIL;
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
                found->is_cut_short |= target.verdict == CS_VERDICT_UNDECIDED && target.lasts &&
                                       !report->story->is_real;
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

bool cs_target_is_exempt(const struct cs_targets *targets, const struct cs_target *target)
{
    bool is = false;
    for (size_t i = 0; !is && cs_target_is_untested(target) && i < targets->count; i++) {
        const struct cs_target *other = &targets->list[i];
        is = !cs_target_is_untested(other) && other->limit == target->limit &&
             cs_target_is_alike(other, target);
    }
    return is;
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
        bool counts = has_verdict(&targets->list[i], verdict) &&
                      !cs_target_is_exempt(targets, &targets->list[i]);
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
    const struct cs_target *found = nullptr;
    for (size_t i = 0; i < targets->count; i++) {
        const struct cs_target *target = &targets->list[i];
        bool is_own = target->kind == CS_TARGET_OUTAGE && strcmp(target->subject, subject) == 0;
        bool counts = found == nullptr ||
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

/* By how much this run missed it: that, or "at least" that. */
static const char *excess_text(const struct cs_report *report, const struct cs_target *target)
{
    const struct cs_story *story = report->story;
    const char *excess = span_of(report, target->longest - target->limit);
    return target->lasts ? CS_FILLED(story->arena, story->language, CS_T_AT_LEAST, {"span", excess})
                         : excess;
}

const char *cs_target_limit(const struct cs_report *report, const struct cs_target *target)
{
    return span_of(report, target->limit > 1 ? target->limit : 0);
}

const char *cs_targets_unknown(const struct cs_report *report)
{
    const struct cs_judgement *judgement = report->judgement;
    const struct cs_document *document = &(struct cs_document){.arena = report->story->arena};
    for (size_t i = 0; i < judgement->expectation_count; i++) {
        const struct cs_expect_verdict *verdict = &judgement->expectations[i];
        bool is_data = is_of(verdict->expect, CS_TARGET_DATA) && verdict->expect->object != nullptr;
        if (verdict->verdict == CS_VERDICT_UNDECIDED && (is_data || verdict->is_explained)) {
            return cs_doc_sentence(document, cs_doc_without_types(document, verdict->sentence));
        }
    }
    return nullptr;
}

const char *cs_target_found(const struct cs_report *report, const struct cs_target *target)
{
    bool unknown = target->kind == CS_TARGET_DATA && target->of_run == CS_VERDICT_UNDECIDED;
    return target->of_run == CS_VERDICT_NOT_EXERCISED ? ""
           : unknown                        ? report->story->language->texts[CS_T_IS_UNKNOWN]
           : target->longest == CS_TIME_MAX ? report->story->language->texts[CS_T_ALL_DATA]
                                            : span_of(report, target->longest);
}

const char *cs_target_qualifier(const struct cs_target *target)
{
    return target->name + strlen(cs_story_name(target->subject));
}

/* Says how a target is missed with one of four texts: in some runs, in all, by how much, and
 * without a figure. */
static const char *missed_text(const struct cs_report *report, const struct cs_target *target,
                               const char *name, const enum cs_fixed_text texts[4])
{
    const struct cs_story *story = report->story;
    const char *limit = cs_target_limit(report, target);
    /* ", server failure" ends the name of a row, but belongs to the limit in a sentence. */
    const char *what = cs_target_qualifier(target);
    if (what[0] != '\0' && strlen(name) > strlen(what)) {
        name = cs_arena_text(story->arena, name, strlen(name) - strlen(what));
        limit = CS_FILLED(story->arena, story->language, CS_T_HEAD_LIMIT_FOR, {"limit", limit},
                          {"what", what + strlen(", ")});
    }
    size_t form = target->misses > 0 ? target->misses == target->runs
                                     : 2 + (size_t)(target->longest == CS_TIME_MAX);
    return CS_FILLED(story->arena, story->language, texts[form], {"name", name}, {"limit", limit},
                     {"span", form == 2 ? excess_text(report, target) : ""},
                     {"count", cs_arena_printf(story->arena, "%zu", target->misses)},
                     {"runs", cs_arena_printf(story->arena, "%zu", target->runs)});
}

const char *cs_target_verdict(const struct cs_report *report, const struct cs_target *target)
{
    static const enum cs_fixed_text missed[] = {CS_T_LEAD_MISSED_IN, CS_T_MISSED, CS_T_MISSED_BY,
                                                CS_T_MISSED};
    static const enum cs_fixed_text texts[CS_VERDICTS] = {
        [CS_VERDICT_PASS] = CS_T_MET,
        [CS_VERDICT_NOT_EXERCISED] = CS_T_NOT_TESTED,
        [CS_VERDICT_UNDECIDED] = CS_T_TARGET_OPEN};
    const struct cs_story *story = report->story;
    if (target->verdict == CS_VERDICT_FAIL) {
        return missed_text(report, target, "", missed);
    }
    return story->language->texts[texts[target->verdict]];
}

const char *cs_target_missed(const struct cs_report *report, const struct cs_target *target,
                             const char *name, bool counts_runs)
{
    const enum cs_fixed_text texts[] = {CS_T_HEAD_MISSED_IN,
                                        counts_runs ? CS_T_HEAD_MISSED_IN_ALL : CS_T_HEAD_MISSED,
                                        CS_T_HEAD_MISSED_BY, CS_T_HEAD_MISSED};
    const struct cs_story *story = report->story;
    bool lost_all = target->longest == CS_TIME_MAX;
    if (target->kind == CS_TARGET_DATA && target->of_run == CS_VERDICT_FAIL) {
        return CS_FILLED(story->arena, story->language,
                         lost_all ? CS_T_LEAD_LOST_ALL : CS_T_LEAD_LOST,
                         {"name", cs_service_name(story->arena, story->language, target->subject)},
                         {"longest", lost_all ? "" : span_of(report, target->longest)});
    }
    return missed_text(report, target, name, texts);
}

const char *cs_targets_text(const struct cs_report *report, const struct cs_targets *targets)
{
    struct cs_arena *arena = report->story->arena;
    size_t tested = cs_targets_asked(targets, CS_VERDICTS);
    size_t counted = cs_targets_asked(targets,
                                      targets->missed > 0 ? CS_VERDICT_FAIL : CS_VERDICT_UNDECIDED);
    if (targets->count == 0) {
        return "";
    }
    enum cs_fixed_text text = targets->missed > 0      ? CS_T_TARGETS_MISSED
                              : targets->undecided > 0 ? CS_T_TARGETS_UNDECIDED
                              : tested == 0            ? CS_T_TARGETS_UNTESTED

                                            : CS_T_TARGETS_MET;
    const char *verdict = CS_FILLED(arena, report->story->language, text,
                                    {"count", cs_arena_printf(arena, "%zu", counted)},
                                    {"total", cs_arena_printf(arena, "%zu", tested)});
    size_t untested = cs_targets_asked(targets, CS_VERDICT_NOT_EXERCISED);
    return untested == 0 || tested == 0 || counted > 0
               ? verdict
               : CS_FILLED(arena, report->story->language, CS_T_TARGETS_BUT_UNTESTED,
                           {"verdict", verdict},
                           {"count", cs_arena_printf(arena, "%zu", untested)});
}
