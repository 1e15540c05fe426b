/* Names a run's faults and actions by its key events, for runs with no recognized situation. */
#include <string.h>

#include "language/english/first.h"
#include "language/english/lead.h"
#include "outcome/lookup.h"
#include "reports/run/lead/lead.h"

#define FILLED(report, text, ...)                                                                  \
    CS_FILLED((report)->story->arena, (report)->story->language, (text), __VA_ARGS__)

enum { MOST_CAUSES = 2 }; /* besides the trigger */

bool cs_key_event_has(const struct cs_key_event *event, const struct cs_record *record)
{
    size_t low = 0;
    size_t high = event->count;
    while (record != nullptr && low < high) {
        size_t middle = low + (high - low) / 2;
        if (event->records[middle] == record) {
            return true;
        }
        low = event->records[middle] < record ? middle + 1 : low;
        high = event->records[middle] < record ? high : middle;
    }
    return false;
}

/* Whether a step of the story is a fault that blocks the explained outage for some time. */
static bool blocks(const struct cs_blocked_intervals *intervals, const struct cs_key_event *event)
{
    for (size_t i = 0; i < intervals->count; i++) {
        const struct cs_blocked_interval *interval = &intervals->list[i];
        for (size_t j = 0; j < interval->count; j++) {
            if (interval->list[j].stands && cs_key_event_has(event, interval->list[j].cause)) {
                return true;
            }
        }
    }
    return false;
}

/* Whether a step of the story interrupted a service, or is a further fault that ended an outage. */
static bool has_interrupted(const struct cs_summary *summary, const struct cs_key_event *event)
{
    for (size_t i = 0; i < summary->services.interrupted; i++) {
        const struct cs_served *served = summary->services.list[i].served;
        for (size_t j = 0; j < served->n_outages; j++) {
            const struct cs_outage *outage = &served->outages[j];
            const struct cs_record *end = outage->ended == nullptr
                                              ? nullptr
                                              : cs_story_root(summary->report->story,
                                                              outage->ended);
            if (cs_key_event_has(event, outage->root) ||
                (end != nullptr && end->kind == CS_KIND_FAULT && cs_key_event_has(event, end))) {
                return true;
            }
        }
    }
    return false;
}

/* Adds the sentence of a fault or action, and its count or the other parts that it affected. */
static void say_cause(const struct cs_summary *summary, size_t place, struct cs_text *out)
{
    const struct cs_key_event *event = &summary->events.list[place];
    size_t times = 0;
    for (size_t i = 0; i < summary->events.count; i++) {
        const struct cs_key_event *other = &summary->events.list[i];
        bool same = strcmp(other->text, event->text) == 0 && !other->is_shared;
        if (same && i < place && !event->is_shared &&
            (summary->outage == nullptr || has_interrupted(summary, other))) {
            return; /* an earlier event has the same sentence */
        }
        times += same ? other->count : 0;
    }
    cs_say_sentence(out, event->text);
    if (times > 1 && !event->is_shared) {
        cs_say_sentence(out, FILLED(summary->report, CS_T_TALE_OFTEN,
                                    {"count", cs_count_text(summary->report->story, times)}));
    }
    cs_say_sentence(out, event->is_shared ? event->repetitions : nullptr);
}

/* Whether a notice says the same as a step of the story. */
static bool has_notice(const struct cs_summary *summary, const struct cs_key_event *event)
{
    for (size_t i = 0; i < summary->notices.count; i++) {
        if (strcmp(summary->notices.list[i].text, event->text) == 0) {
            return true;
        }
    }
    return false;
}

void cs_say_never_available(const struct cs_summary *summary, struct cs_text *out)
{
    const struct cs_report *report = summary->report;
    for (size_t i = 0; summary->trigger != nullptr && i < summary->services.interrupted; i++) {
        const struct cs_served *served = summary->services.list[i].served;
        if (!report->story->is_real && served->outages[0].began == nullptr &&
            served->outages[0].lasts) {
            cs_say_sentence(
                out, FILLED(report, CS_T_TALE_NEVER_AVAILABLE,
                            {"name", cs_summary_name(report, &summary->services, served, 1)}));
            return;
        }
    }
}

void cs_say_causes(const struct cs_summary *summary, struct cs_text *out)
{
    const struct cs_report *report = summary->report;
    const struct cs_outage *outage = summary->outage;
    bool has_trigger = outage == nullptr;
    bool has_more = false;
    size_t count = 0;
    struct cs_blocked_intervals blocked = {0};
    if (outage != nullptr) {
        blocked = cs_blocked_intervals_find(report->story, summary->services.lead, outage);
    }
    for (size_t i = 0; i < summary->events.count; i++) {
        const struct cs_key_event *event = &summary->events.list[i];
        bool is_action = event->kind <= CS_EVENT_NO_EFFECT;
        /* A pair node can stop by itself. */
        bool of_pair = cs_is_part(event->subject, CS_PT_PAIR_NODE);
        bool is_trigger = (is_action || of_pair) && cs_key_event_has(event, summary->trigger);
        bool is_noticed = event->kind == CS_EVENT_NO_EFFECT && has_notice(summary, event);
        if (outage == nullptr
                ? !is_action || is_noticed
                : !has_interrupted(summary, event) && !(is_action && blocks(&blocked, event))) {
            continue;
        }
        if (is_trigger || (is_action && count++ < MOST_CAUSES)) {
            say_cause(summary, i, out);
            has_trigger = has_trigger || is_trigger;
        } else { /* in a real trace, the trigger need not be a fault or action */
            has_more = has_more || !report->story->is_real ||
                       !cs_key_event_has(event, summary->trigger);
        }
    }
    struct cs_text cause = {0};
    if (!has_trigger && summary->trigger == nullptr) {
        CS_FILL(&cause, report->story->language, CS_T_FIRST_CAUSE_START,
                {"name", summary->services.lead->told->name});
    } else if (!has_trigger) { /* in the middle of a long story */
        cs_action_words_alone(report->story, summary->trigger, &cause);
        const char *name = cs_story_name(summary->trigger->subject);
        if (report->story->is_real && cause.length > 0 &&
            strncmp(cause.bytes, name, strlen(name)) != 0) { /* "role …", "node …" */
            cs_story_enlarge(&cause, 0);
        }
    }
    cs_say_sentence(out, cs_text_keep(report->story->arena, &cause));
    cs_say_sentence(out,
                    has_more ? report->story->language->texts[CS_T_TALE_MORE_CAUSES] : nullptr);
}
