/* What happened in a drill: its steps, and the changes that its polls show. */
#include <stdlib.h>
#include <string.h>

#include "language/english/drill.h"
#include "language/english/report.h"
#include "outcome/index.h"
#include "reports/drill/parts.h"
#include "reports/run/summary.h"

#define SAY CS_DRILL_SAY

enum { MOST_EVENTS = 40 };

struct event {
    cs_time at;
    size_t order;
    const struct cs_poll_series *series; /* NULL: it is a step */
    size_t place;                        /* of the stretch or step */
};

struct events {
    struct event *list;
    size_t count;
};

cs_time cs_drill_zero(const struct cs_polls *polls)
{
    return polls->n_steps == 0 ? 0 : polls->steps[0].at.earliest;
}

bool cs_drill_is_shown(const struct cs_measurement *measurement,
                       const struct cs_poll_series *series, bool with_nodes)
{
    const struct cs_told *told = cs_story_entity(measurement->simulated, series->subject);
    return told != nullptr && series->aspect == CS_POLLED_STATE && series->count > 0 &&
           ((cs_is_part(told->id, CS_PT_GROUP) && !told->is_core_group) ||
            (with_nodes && cs_is_part(told->id, CS_PT_NODE)));
}

/* A role passes through Pending, PartialOnline and Offline in every move, and a node through Paused
 * and Joining in every restart. */
static bool is_passing(const struct cs_poll_series *series, size_t place)
{
    static const char *const settled[] = {"working", "not working", "Online",
                                          "Failed",  "Up",          "Down"};
    const struct cs_poll_stretch *it = &series->list[place];
    return !cs_is_one_of(it->value, settled, CS_LEN(settled)) && place + 1 < series->count &&
           it->last.latest - it->first.earliest < CS_MINUTE;
}

/* A change that may have followed a step is not told before it. */
static cs_time time_of(const struct cs_polls *polls, const struct cs_poll_series *series,
                       size_t place)
{
    const struct cs_poll_stretch *it = &series->list[place];
    cs_time time = it->follows_gap ? it->first.earliest : cs_stretch_likely_begins(series, place);
    for (size_t i = 0; i < polls->n_steps && i < MOST_EVENTS; i++) {
        const cs_time step = polls->steps[i].at.earliest;
        time = step > time && step <= it->first.latest ? step : time;
    }
    return time;
}

static void add_changes(struct cs_arena *arena, struct events *events, const struct cs_polls *polls,
                        const struct cs_poll_series *series)
{
    const struct cs_poll_stretch *last = series->list;
    for (size_t i = 1; i < series->count; i++) {
        const struct cs_poll_stretch *it = &series->list[i];
        const bool is_new = !cs_same_text(it->value, last->value) ||
                            !cs_same_text(it->owner, last->owner);
        if (is_new && !is_passing(series, i)) {
            const struct event event = {time_of(polls, series, i), events->count, series, i};
            CS_APPEND(arena, events->list, events->count) = event;
            last = it;
        }
    }
}

static int by_time(const void *a, const void *b)
{
    const struct event *one = a, *other = b;
    return one->at != other->at ? (one->at > other->at) - (one->at < other->at)
                                : (one->order > other->order) - (one->order < other->order);
}

static const char *step_text(const struct cs_document *document,
                             const struct cs_measurement *measurement, size_t place)
{
    const struct cs_records actions = cs_records_of(measurement->simulated, CS_KIND_ACTION);
    const char *id = measurement->polls->steps[place].id;
    struct cs_text action = {0};
    for (size_t i = 0; i < actions.count && action.length == 0; i++) {
        if (strcmp(cs_story_name(actions.list[i]->subject), id) == 0) {
            cs_action_words(measurement->simulated, actions.list[i], &action);
        }
    }
    return SAY(document, CS_T_DRILL_STEP, {"number", cs_doc_number(document, place + 1)},
               {"text", action.length == 0 ? id : cs_text_keep(document->arena, &action)});
}

static const char *change_text(const struct cs_document *document, const struct event *event)
{
    const struct cs_poll_stretch *it = &event->series->list[event->place];
    const enum cs_fixed_text text = event->series->aspect != CS_POLLED_STATE
                                        ? (cs_same_text(it->value, "working") ? CS_T_DRILL_RETURNS
                                                                              : CS_T_DRILL_GOES)
                                    : it->owner == nullptr ? CS_T_DRILL_STATE
                                                           : CS_T_DRILL_STATE_ON;
    return SAY(document, text, {"name", cs_drill_name(document, event->series)},
               {"state", it->value},
               {"node", it->owner == nullptr ? "" : cs_story_name(it->owner)});
}

void cs_drill_events(struct cs_document *document, const struct cs_measurement *measurement)
{
    const struct cs_polls *polls = measurement->polls;
    struct events events = {CS_NEW(document->arena, struct event), 0};
    for (size_t i = 0; i < polls->n_steps; i++) {
        CS_APPEND(document->arena, events.list,
                  events.count) = (struct event){polls->steps[i].at.earliest, i, nullptr, i};
    }
    if (measurement->n_services > 0) {
        add_changes(document->arena, &events, polls, cs_drill_lead(measurement)->series);
    }
    for (size_t i = 0; i < polls->n_series; i++) {
        const struct cs_poll_series *it = &polls->series[i];
        if (cs_drill_is_shown(measurement, it, true)) {
            add_changes(document->arena, &events, polls, it);
        } else if (it->count > 1 && cs_same_text(it->list[it->count - 1].value, "Failed")) {
            const struct event event = {time_of(polls, it, it->count - 1), events.count, it,
                                        it->count - 1};
            CS_APPEND(document->arena, events.list, events.count) = event;
        }
    }
    qsort(events.list, events.count, sizeof *events.list, by_time);
    cs_doc_steps(document);
    for (size_t i = 0; i < events.count && i < MOST_EVENTS; i++) {
        const struct event *it = &events.list[i];
        cs_doc_add(document, cs_summary_clock(measurement->simulated, cs_drill_zero(polls), it->at),
                   CS_INK_PLAIN, 0);
        cs_doc_add(document,
                   it->series == nullptr ? step_text(document, measurement, it->place)
                                         : change_text(document, it),
                   CS_INK_PLAIN, 0);
        if (it->series == nullptr && polls->steps[it->place].remark != nullptr) {
            cs_doc_set_more(document, polls->steps[it->place].remark);
        } else if (it->series != nullptr && it->series->list[it->place].follows_gap) {
            cs_doc_set_more(document, cs_doc_fixed(document, CS_T_DRILL_SEEN_LATE));
        }
    }
    if (cs_doc_drop_if_empty(document)) {
        cs_doc_text(document, CS_INK_PLAIN, cs_doc_fixed(document, CS_T_STORY_NONE));
    } else if (events.count > MOST_EVENTS) {
        cs_doc_text(document, CS_INK_FAINT,
                    SAY(document, CS_T_DRILL_MORE_EVENTS,
                        {"count", cs_doc_number(document, events.count - MOST_EVENTS)}));
    }
}
