/* language/outcome/blockers.c: see blockers.h. */
#include "language/outcome/blockers.h"

#include "language/english/blockers.h"
#include "language/outcome/story.h"
#include "outcome/index.h"
#include "outcome/lookup.h"
#include "outcome/pool.h"

static const enum cs_fixed_text texts[CS_BLOCKER_TYPES] = {
#define BLOCKER(id, name, kind, traits) CS_T_BLOCKER_##id,
#include "vocabulary/blockers.def"
};

static const char *limit_text(const struct cs_story *story, const struct cs_blocking *it)
{
    const struct cs_record *count = cs_last_record(story, CS_KIND_COUNT, it->part,
                                                   it->record->t_us);
    const struct cs_record *period = cs_story_set(story, it->part, "FailoverPeriod",
                                                  it->record->t_us);
    const char *limit = count == nullptr || count->from == nullptr ? "0" : count->from;
    return CS_FILLED(story->arena, story->language,
                     cs_same_text(limit, "0") ? CS_T_BLOCKER_NO_FAILOVERS : CS_T_BLOCKER_LIMIT,
                     {"name", cs_story_name(it->part)}, {"count", limit},
                     {"hours", cs_arena_printf(story->arena, "%lld",
                                               period == nullptr ? 0 : (long long)period->value)});
}

static size_t count_switches(const struct cs_story *story, const char *network)
{
    size_t count = 0;
    for (const struct cs_told *it = story->told; it < story->told + story->n_told; it++) {
        count += cs_is_part(it->id, CS_PT_SWITCH) && cs_same_text(it->container, network);
    }
    return count;
}

/* The wait for a retry after the last repair of the part that was repaired as the delay began. */
static cs_time wait_after_repair(const struct cs_story *story, const struct cs_delay *delay,
                                 const struct cs_record *wait)
{
    const struct cs_records repairs = cs_records_until(cs_records_of(story, CS_KIND_REPAIR),
                                                       wait->value);
    const struct cs_records first = cs_records_until(repairs, delay->blocker.record->t_us);
    if (first.count == 0) {
        return delay->span;
    }
    const struct cs_records same = cs_records_until(
        cs_records_about(story, CS_KIND_REPAIR, first.list[first.count - 1]->subject), wait->value);
    const cs_time left = wait->value - same.list[same.count - 1]->t_us;
    return left < delay->span ? left : delay->span;
}

const char *cs_delay_text(const struct cs_story *story, const struct cs_delay *delay,
                          const char *cause)
{
    const struct cs_blocking *it = &delay->blocker;
    if (it->reason == CS_B_NONE_PLANNED &&
        cs_count_components(story, "Failover Recording Server") == 0) {
        return story->language->texts[CS_T_BLOCKER_NONE_AT_ALL];
    }
    if ((it->reason == CS_B_NETWORK || it->reason == CS_B_CAMERAS) &&
        count_switches(story, it->part) > 1) {
        return CS_FILLED(story->arena, story->language, CS_T_BLOCKER_COMMON_NETWORK,
                         {"name", cs_story_name(it->part)});
    }
    if (it->reason == CS_B_LIMIT) {
        return limit_text(story, it);
    }
    const char *other = it->other != nullptr ? cs_story_name(it->other) : "";
    const struct cs_record *wait = cs_last_record(story, CS_KIND_WAIT, it->part, it->record->t_us);
    bool is_after_repair = it->reason == CS_B_RETRY && wait != nullptr &&
                           wait->t_us < it->record->t_us;
    other = is_after_repair ? cs_span_text(story, wait->value - wait->t_us) : other;
    const cs_time span = is_after_repair ? wait_after_repair(story, delay, wait) : delay->span;
    return CS_FILLED(story->arena, story->language,
                     is_after_repair ? CS_T_BLOCKER_RETRY_REPAIRED : texts[it->reason],
                     {"name", cs_story_name(it->part)}, {"other", other}, {"cause", cause},
                     {"span", cs_span_text(story, span)});
}
