/* Expectations about downtime, targets for the longest outage, and numbers of failovers. */
#include <inttypes.h>

#include "oracle/polled/check.h"

/* `span` is the longest outage for a target, and otherwise their total. */
static const char *downtime_found(struct cs_arena *arena, const struct cs_polled_downtime *down,
                                  bool is_target, const char *span)
{
    if (down->outages == 0) {
        return "no poll found it unavailable";
    }
    if (down->outages == 1) {
        return cs_arena_printf(arena, "it was unavailable for %s%s", span,
                               down->lasts ? ", and did not return before the drill ended" : "");
    }
    return cs_arena_printf(arena, "%s %zu outages lasted %s%s%s",
                           is_target ? "the longest of its" : "its", down->outages, span,
                           is_target ? "" : " in all",
                           down->lasts ? ", and the last was not over when the drill ended" : "");
}

void cs_polled_check_downtime(const struct cs_polled_check *check)
{
    struct cs_arena *arena = check->arena;
    const struct cs_polled_downtime down = cs_polled_downtime_of(check->polls, check->series,
                                                                 check->start);
    const bool is_target = check->form == TARGET_OUTAGE, is_limit = check->form != OUTAGE_AT_LEAST;
    const struct cs_bounds time = is_target ? down.longest : down.total;
    const cs_time limit = check->expect->value;
    const bool is_over = check->polls->is_complete && check->series->reaches_end && !down.lasts;
    const bool is_more = is_limit ? time.least > limit : time.least >= limit;
    const bool is_less = is_over && (is_limit ? time.most <= limit : time.most < limit);
    const bool is_exact = !down.has_gaps && (is_more || is_less);
    const cs_time likely = is_target ? down.likely_longest : down.likely;
    const char *span = down.lasts ? cs_arena_printf(arena, "at least %s",
                                                    cs_polled_span(arena, time.least))
                       : is_exact ? cs_polled_span(arena, likely)
                                  : cs_polled_bounds(arena, time);
    const char *found = downtime_found(arena, &down, is_target, span);
    if (is_target && is_more && !check->is_blamed) {
        check->verdict->found = cs_arena_printf(
            arena, "%s, but polls don't show which kind of failure caused that", found);
    } else if (down.lasts && !is_more) {
        check->verdict->found = found;
    } else {
        cs_polled_decide(check, is_limit ? is_less : is_more, is_limit ? is_more : is_less,
                         down.has_gaps, found);
    }
}

void cs_polled_check_failovers(const struct cs_polled_check *check)
{
    const struct cs_bounds count = cs_polled_failovers(check->polls, check->series, check->start);
    const int64_t least = check->form == FAILOVERS_AT_MOST ? 0 : check->expect->value;
    const int64_t most = check->form == FAILOVERS_AT_LEAST ? CS_NEVER : check->expect->value;
    cs_polled_decide(check, count.least >= least && count.most <= most,
                     count.most < least || count.least > most, count.most == CS_NEVER,
                     cs_arena_printf(check->arena, "the polls show %" PRId64 " %s", count.least,
                                     count.least == 1 ? "failover" : "failovers"));
}
