/* import/logs/store_summer.c: a log with local times has one offset, of one day. Where other files
 * show that the clocks have changed since, its times are moved so that this offset fits them all.
 */
#include "import/logs/store_state.h"
#include "import/text/summer_time.h"

enum { MOST_SAMPLES = 256 };

/* What the offsets that files state say about a zone with summer time. */
enum verdict { UNASKED, CONTRADICTED, POSSIBLE, PROVEN };

/* Whether a stated offset is in summer time or not: bit 1 or bit 0. Bit 2: it is of another zone.
 */
static unsigned season_of(int standard, cs_instant utc, int stated)
{
    return cs_offset_at(standard, utc) != stated ? 4U : stated == standard ? 1U : 2U;
}

/* An ERRORLOG states the offset of its beginning. A cluster log and the collector state that of the
 * export, which follows the last record. */
static enum verdict ask_files(const struct cs_log_store *store, int standard)
{
    unsigned seasons = 0;
    cs_instant latest = 0;
    for (size_t i = 0; i < store->parts.count; i++) {
        const struct cs_store_part *part = cs_store_part_at(store, i);
        const cs_time offset = part->offset_minutes * CS_MINUTE;
        latest = part->last - offset > latest ? part->last - offset : latest;
        if (cs_store_format(store, part) == CS_FORMAT_ERRORLOG &&
            part->offset_basis == CS_OFFSET_STATED) {
            seasons |= season_of(standard, part->first - offset, part->offset_minutes);
        } else if (part->zone.is_stated) {
            seasons |= season_of(standard, part->last - offset, part->zone.minutes);
        }
    }
    if (store->export_zone.is_stated) {
        seasons |= season_of(standard, latest, store->export_zone.minutes);
    }
    return seasons > 3 ? CONTRADICTED : seasons == 3 ? PROVEN : POSSIBLE;
}

static enum verdict verdict_on(struct cs_log_store *store, int standard)
{
    uint8_t *known = &store->summer_verdicts[standard + CS_STORE_MOST_OFFSET];
    *known = *known == UNASKED ? (uint8_t)ask_files(store, standard) : *known;
    return (enum verdict) * known;
}

/* The records to which summer time gives another offset, and how many of a sample other logs have
 * with and without it. */
struct test {
    size_t moved, with, without;
};

static bool steps_back(const struct cs_store_part *part, const struct cs_log_line *lines, size_t i)
{
    return i > part->begin && lines[i].at < lines[i - 1].at - CS_MINUTE;
}

static struct test test_zone(struct cs_store_matcher *matcher, const struct cs_store_part *part,
                             int standard)
{
    const struct cs_log_line *lines = matcher->store->lines;
    struct test test = {0};
    for (size_t i = part->end; i > part->begin && test.moved < MOST_SAMPLES; i--) {
        const int minutes = cs_offset_of_written(standard, lines[i - 1].at);
        if (cs_is_written_twice(standard, lines[i - 1].at)) {
            const int other = 2 * standard + CS_SUMMER_MINUTES - part->offset_minutes;
            test.moved++;
            test.with += steps_back(part, lines, i - 1) ||
                         cs_store_has_match(matcher, &lines[i - 1], other);
        } else if (minutes != part->offset_minutes) {
            test.moved++;
            test.with += cs_store_has_match(matcher, &lines[i - 1], minutes);
            test.without += cs_store_has_match(matcher, &lines[i - 1], part->offset_minutes);
        }
    }
    return test;
}

/* Of the records from `begin` to `end` in the hour that clocks show twice, the first one of the
 * second pass. */
static size_t second_pass(struct cs_store_matcher *matcher, const struct cs_store_part *part,
                          size_t begin, size_t end)
{
    const struct cs_log_line *lines = matcher->store->lines;
    for (size_t i = begin + 1; i < end; i++) {
        if (steps_back(part, lines, i)) {
            return i;
        }
    }
    const size_t first = cs_store_count_matches(matcher, begin, end,
                                                part->standard + CS_SUMMER_MINUTES);
    const size_t second = cs_store_count_matches(matcher, begin, end, part->standard);
    if (first == second) {
        cs_store_add_problem(matcher->store, part,
                             "Some of its records are in the hour that clocks showed twice when "
                             "summer time ended, and may be one hour later than shown.");
    }
    return second > first ? begin : end;
}

static cs_instant moved(const struct cs_store_part *part, cs_instant written)
{
    return written -
           (cs_offset_of_written(part->standard, written) - part->offset_minutes) * CS_MINUTE;
}

static void move_records(struct cs_store_matcher *matcher, struct cs_store_part *part)
{
    struct cs_log_line *lines = matcher->store->lines;
    cs_instant last = moved(part, part->last);
    for (size_t i = part->begin; i < part->end;) {
        size_t end = i;
        while (end < part->end && cs_is_written_twice(part->standard, lines[end].at) &&
               lines[end].at - lines[i].at < CS_HOUR) {
            end++;
        }
        const size_t second = end > i ? second_pass(matcher, part, i, end) : ++end;
        for (; i < end; i++) {
            lines[i].at = moved(part, lines[i].at) + (i >= second ? CS_HOUR : 0);
            last = lines[i].at > last ? lines[i].at : last;
        }
    }
    part->first = moved(part, part->first);
    part->last = last;
}

static void follow(struct cs_store_matcher *matcher, struct cs_store_part *part, int standard)
{
    part->follows_summer = true;
    part->standard = standard;
    if (part->offset_basis != CS_OFFSET_STATED) {
        part->offset_minutes = cs_offset_of_written(standard, part->first);
    }
    part->offset_change = cs_offset_of_written(standard, part->last) - part->offset_minutes;
    move_records(matcher, part);
}

/* Whether the part's offset can be one of the two of that zone. */
static bool may_be_in(const struct cs_store_part *part, int standard)
{
    const int own = part->offset_minutes;
    return cs_has_summer_time(standard) &&
           (part->offset_basis != CS_OFFSET_STATED ||
            cs_offset_at(standard, part->first - own * CS_MINUTE) == own);
}

void cs_store_look_for_summer_time(struct cs_store_matcher *matcher,
                                   const struct cs_store_part *part)
{
    const int own = part->offset_minutes;
    for (int standard = own; standard >= own - CS_SUMMER_MINUTES; standard -= CS_SUMMER_MINUTES) {
        if (may_be_in(part, standard) && verdict_on(matcher->store, standard) == POSSIBLE) {
            const struct test test = test_zone(matcher, part, standard);
            matcher->store->summer_verdicts[standard + CS_STORE_MOST_OFFSET] = test.with >
                                                                                       test.without
                                                                                   ? PROVEN
                                                                                   : POSSIBLE;
        }
    }
}

/* Its records that other logs have too decide. Without them, all else that is known does. */
void cs_store_follow_summer_time(struct cs_store_matcher *matcher, struct cs_store_part *part)
{
    struct cs_log_store *store = matcher->store;
    const int own = part->offset_minutes;
    bool is_doubtful = false;
    for (int standard = own; standard >= own - CS_SUMMER_MINUTES; standard -= CS_SUMMER_MINUTES) {
        if (!may_be_in(part, standard)) {
            continue;
        }
        const enum verdict verdict = verdict_on(store, standard);
        const struct test test = test_zone(matcher, part, standard);
        if (test.with > test.without || (test.with == test.without && verdict == PROVEN)) {
            follow(matcher, part, standard);
            return;
        }
        is_doubtful |= verdict == POSSIBLE && test.moved > 0 && test.without == 0;
    }
    if (is_doubtful) {
        cs_store_add_problem(
            store, part,
            cs_store_format(store, part) == CS_FORMAT_ERRORLOG
                ? "No file shows whether its clock follows summer time. If it does, some records "
                  "are one hour off: add a cluster log, or give their zone with --errorlog-zone."
                : "No file shows whether its clock follows summer time. If it does, some records "
                  "are one hour off: give their zone with --event-zone.");
    }
}

void cs_store_mend_step_back(struct cs_log_store *store, struct cs_store_part *part)
{
    struct cs_log_line *lines = store->lines;
    size_t step = part->begin;
    while (step < part->end &&
           !(steps_back(part, lines, step) && cs_may_be_written_twice(lines[step - 1].at) &&
             lines[step - 1].at - lines[step].at < CS_HOUR)) {
        step++;
    }
    if (part->follows_summer || step == part->end) {
        return;
    }
    for (size_t i = step; i < part->end; i++) {
        lines[i].at += CS_HOUR;
    }
    for (size_t i = 0; i < store->span_list.count; i++) {
        struct cs_store_span *span = store->span_list.items[i];
        span->last += span->part == part ? CS_HOUR : 0;
    }
    part->last += CS_HOUR;
    part->offset_change = -CS_SUMMER_MINUTES;
}

void cs_store_move_spans(struct cs_log_store *store)
{
    for (size_t i = 0; i < store->span_list.count; i++) {
        struct cs_store_span *span = store->span_list.items[i];
        if (span->part->follows_summer) {
            span->first = moved(span->part, span->first);
            span->last = moved(span->part, span->last);
        }
    }
}
