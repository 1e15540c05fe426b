/* What a drill must not pass with, although its scenario may not ask: something stays down that
 * recovers in the simulation, or its steps have no effect. Each becomes a verdict. */
#include "oracle/expect.h"
#include "oracle/polled/judge.h"
#include "study/drill/measure.h"

static const struct cs_poll_stretch *last_of(const struct cs_poll_series *series)
{
    return series == NULL || series->count == 0 ? NULL : &series->list[series->count - 1];
}

bool cs_polled_stays_down(const struct cs_polls *polls, const struct cs_poll_series *series)
{
    return polls->is_complete && series->count > 0 && series->reaches_end &&
           cs_expect_is_good(series->list[0].value) && !cs_expect_is_good(last_of(series)->value);
}

/* A role that is down stands for those of its resources that have not failed themselves. */
static bool is_told_by_role(const struct cs_measurement *measurement,
                            const struct cs_poll_series *series)
{
    if (!cs_is_part(series->subject, CS_PT_RESOURCE) ||
        cs_same_text(last_of(series)->value, "Failed")) {
        return false;
    }
    const char *role = cs_story_container(measurement->simulated, series->subject);
    const struct cs_poll_series *state = role == NULL ? NULL
                                                      : cs_polls_series(measurement->polls, role,
                                                                        CS_POLLED_STATE);
    return state != NULL && cs_polled_stays_down(measurement->polls, state);
}

static void add(struct cs_arena *arena, struct cs_polled_judgement *all, const char *id,
                const char *subject, struct cs_polled_verdict verdict)
{
    struct cs_record *expect = CS_NEW(arena, struct cs_record);
    *expect = (struct cs_record){.kind = CS_KIND_EXPECT, .subject = subject, .rule = id};
    verdict.expect = expect;
    verdict.is_watched = true;
    all->list[all->count++] = verdict;
}

static void add_unrecovered(struct cs_arena *arena, struct cs_polled_judgement *all,
                            const struct cs_poll_series *series)
{
    const bool is_state = series->aspect == CS_POLLED_STATE;
    const struct cs_poll_stretch *last = last_of(series);
    add(arena, all, "recovers", series->subject,
        (struct cs_polled_verdict){
            .verdict = CS_VERDICT_FAIL,
            .expected = cs_arena_printf(arena, "%s is %s at the end, as in the simulation",
                                        cs_story_name(series->subject),
                                        is_state ? series->list[0].value : "available"),
            .found = cs_arena_printf(arena, "it was %s%s%s", is_state ? last->value : "unavailable",
                                     last->owner == NULL ? "" : " on ",
                                     last->owner == NULL ? "" : cs_story_name(last->owner))});
}

static bool has_any_change(const struct cs_polls *polls)
{
    for (size_t k = 0; k < polls->n_series; k++) {
        const struct cs_poll_series *it = &polls->series[k];
        for (size_t i = 1; i < it->count; i++) {
            if (!cs_same_text(it->list[i].value, it->list[0].value) ||
                !cs_same_text(it->list[i].owner, it->list[0].owner)) {
                return true;
            }
        }
    }
    return false;
}

/* Polls can miss an outage of up to two intervals. */
static void add_no_effect(struct cs_arena *arena, struct cs_polled_judgement *all,
                          const struct cs_measurement *measurement)
{
    const struct cs_polls *polls = measurement->polls;
    for (size_t i = 0; i < measurement->n_services; i++) {
        const struct cs_measured_service *it = &measurement->services[i];
        if (it->simulated.least > 2 * polls->interval) {
            add(arena, all, "effect", it->series->subject,
                (struct cs_polled_verdict){
                    .verdict = CS_VERDICT_UNDECIDED,
                    .expected = "The steps cause an outage, as in the simulation",
                    .found = "no poll shows any change, so check that they were performed on the "
                             "right parts"});
            return;
        }
    }
}

void cs_surprises_add(struct cs_arena *arena, struct cs_measurement *measurement,
                      const bool *recovers)
{
    const struct cs_polls *polls = measurement->polls;
    const struct cs_polled_judgement *asked = measurement->judgement;
    struct cs_polled_judgement *all = CS_COPY_ARRAY(arena, asked, 1);
    struct cs_map *failed = cs_map_new(arena, asked->count + 1);
    all->list = CS_NEW_ARRAY(arena, struct cs_polled_verdict, asked->count + polls->n_series + 1);
    for (size_t i = 0; i < asked->count; i++) {
        all->list[i] = asked->list[i];
        if (asked->list[i].verdict == CS_VERDICT_FAIL && !asked->list[i].fail_expected) {
            cs_map_put(failed, asked->list[i].expect->subject, 1);
        }
    }
    for (size_t i = 0; i < polls->n_series; i++) {
        const struct cs_poll_series *it = &polls->series[i];
        if (recovers[i] && cs_map_find(failed, it->subject, 0) == 0 &&
            !is_told_by_role(measurement, it)) {
            add_unrecovered(arena, all, it);
            cs_map_put(failed, it->subject, 1);
        }
    }
    if (polls->is_complete && polls->n_steps > 0 && !has_any_change(polls)) {
        add_no_effect(arena, all, measurement);
    }
    cs_polled_count(all, polls);
    measurement->judgement = all;
}
