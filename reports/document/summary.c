/* The summary of a run: its headline, why it took so long, how it ended, and what is at risk. */
#include "reports/document/summary.h"

#include <string.h>

#include "outcome/delays.h"
#include "outcome/index.h"
#include "outcome/lookup.h"
#include "outcome/partial.h"
#include "reports/document/advice.h"
#include "reports/document/summary_harms.h"
#include "reports/document/summary_quorum.h"
#include "reports/language/outcome/pair.h"
#include "reports/language/outcome/risks.h"
#include "reports/story/cameras.h"
#include "reports/story/control_room.h"
#include "reports/story/infrastructure.h"
#include "reports/story/replicas.h"
#include "reports/story/story.h"
#include "reports/story/until.h"
#include "vocabulary/failure_types.h"
#include "vocabulary/software.h"

#define FILLED(report, text, ...)                                                                  \
    CS_FILLED((report)->story->arena, (report)->story->language, (text), __VA_ARGS__)

enum { MOST_CAUSES = 2 /* besides the trigger */, FEW_NAMES = 60 /* bytes */ };

static const char *fixed(const struct cs_report *report, enum cs_fixed_text text)
{
    return report->story->language->texts[text];
}

static const char *number(const struct cs_report *report, size_t value)
{
    return cs_arena_printf(report->story->arena, "%zu", value);
}

/* Adds a sentence; it gets a full stop if it has none. */
static void say(struct cs_text *out, const char *sentence)
{
    if (sentence != NULL && sentence[0] != '\0') {
        cs_text_printf(out, "%s%s%s", out->length == 0 ? "" : " ", sentence,
                       sentence[strlen(sentence) - 1] == '.' ? "" : ".");
    }
}

/* ---- The clock ---- */

const char *cs_doc_minutes(struct cs_arena *arena, cs_time span)
{
    long long seconds = (span + CS_SECOND / 2) / CS_SECOND;
    return seconds < 3600 ? cs_arena_printf(arena, "%lld:%02lld", seconds / 60, seconds % 60)
                          : cs_arena_printf(arena, "%lld:%02lld:%02lld", seconds / 3600,
                                            seconds / 60 % 60, seconds % 60);
}

const char *cs_summary_clock(const struct cs_story *story, cs_time zero, cs_time at)
{
    struct cs_arena *arena = story->arena;
    return at < zero ? CS_FILLED(arena, story->language, CS_T_CLOCK_BEFORE,
                                 {"time", cs_doc_minutes(arena, zero - at)})
                     : cs_doc_minutes(arena, at - zero);
}

/* The fault or action at the zero of the clock; NULL: nothing was done. */
static const struct cs_record *first_cause(const struct cs_report *report)
{
    const struct cs_outage *first = NULL;
    for (size_t i = 0; i < report->outages->count; i++) {
        const struct cs_served *served = &report->outages->served[i];
        if (served->n_outages > 0 && served->outages[0].root != NULL &&
            (first == NULL || served->outages[0].from < first->from)) {
            first = &served->outages[0];
        }
    }
    if (first != NULL) {
        return first->root;
    }
    const struct cs_deeds *deeds = cs_deeds_find(report->story);
    return deeds->count == 0 ? NULL : cs_story_root(report->story, deeds->list[0].times[0]);
}

/* Planned work begins with what prepares it: the actions of the hour before. */
static cs_time zero_of(const struct cs_report *report, const struct cs_record *cause)
{
    if (cause == NULL || cause->kind != CS_KIND_ACTION) {
        return cause == NULL ? 0 : cause->t_us;
    }
    const struct cs_trace *trace = report->story->trace;
    size_t place = cs_story_place(report->story, cause->t_us - CS_HOUR);
    while (place < trace->count && trace->records[place].kind != CS_KIND_ACTION) {
        place++;
    }
    return place < trace->count ? trace->records[place].t_us : cause->t_us;
}

cs_time cs_doc_fault_time(const struct cs_report *report)
{
    return zero_of(report, first_cause(report));
}

enum cs_fixed_text cs_phase_source(const struct cs_phase *phase)
{
    static const struct {
        const char *mark;
        enum cs_fixed_text text;
    } marks[] = {{"(assumed", CS_T_FIRST_ASSUMED},
                 {"(measured", CS_T_FIRST_MEASURED},
                 {"(given", CS_T_FIRST_CONFIGURED},
                 {"(default", CS_T_FIRST_DOCUMENTED},
                 {"(derived", CS_T_FIRST_DOCUMENTED}};
    if (phase->is_chosen) {
        return CS_T_FIRST_CHOSEN;
    }
    for (size_t i = 0; i < CS_LEN(marks); i++) {
        if (strstr(phase->basis, marks[i].mark) != NULL) {
            return marks[i].text;
        }
    }
    return CS_FIXED_TEXTS;
}

bool cs_phase_is_measured(const struct cs_phase *phase)
{
    /* The default of RegroupTicks is from the published log of another cluster. */
    return cs_phase_source(phase) == CS_T_FIRST_MEASURED && strcmp(phase->name, "regroup") != 0;
}

/* ---- How it ended ---- */

/* What is out in the end; and whether the cluster would try again what it has given up. */
static const char *still_out_text(const struct cs_report *report, const char *names)
{
    const char *text = FILLED(report, CS_T_SUMMARY_STILL, {"names", names});
    return cs_retry_is_pending(report->story) ? FILLED(report, CS_T_SUMMARY_RETRY, {"still", text})
                                              : text;
}

/* The repair or action that an outage waited for although it was the cluster's retry that ended it.
 */
static const struct cs_record *repair_before_retry(const struct cs_story *story,
                                                   const struct cs_outage *outage)
{
    const struct cs_record *repair = NULL;
    for (const struct cs_record *at = &story->trace->records[cs_story_place(story, outage->from)];
         at < outage->ended; at++) {
        const struct cs_record *cause = cs_story_cause(story, at);
        const struct cs_record *origin = at->kind == CS_KIND_REPAIR ? cs_origin(story, at) : NULL;
        repair = origin != NULL && origin->kind != CS_KIND_FAULT ? origin : repair;
        if (repair != NULL && cause != NULL && cs_story_is_retry(cause)) {
            return repair;
        }
    }
    return NULL;
}

/* Whether the action was a start that failed, so that only the cluster's retry ended the outage. */
static bool was_in_vain(const struct cs_story *story, const struct cs_outage *outage,
                        const struct cs_record *action)
{
    const bool starts = cs_is_verb(action->what, CS_V_START_CLUSTER_GROUP) ||
                        cs_is_verb(action->what, CS_V_START_CLUSTER_RESOURCE);
    const struct cs_record *at = outage->ended;
    while (starts && at != NULL && at > action && !cs_story_is_retry(at)) {
        at = cs_story_cause(story, at);
    }
    return starts && at != NULL && at > action;
}

/* The repair or action that ended an outage; NULL: it ended by itself, or not at all. */
static const struct cs_record *help_of(const struct cs_story *story, const struct cs_outage *outage)
{
    if (outage->ended == NULL) {
        return NULL;
    }
    for (const struct cs_record *at = outage->ended; at != NULL && at->t_us > outage->from;
         at = cs_story_cause(story, at)) {
        if (cs_reaction_of(story, at) == CS_REACTION_OPERATOR) {
            return at;
        }
        const struct cs_record *cause = cs_story_cause(story, at);
        const struct cs_record *resumed = cs_resumed_before(
            story, cause == NULL || cause->t_us < outage->from ? outage->from : cause->t_us, at);
        if (resumed != NULL && cs_origin(story, resumed)->kind != CS_KIND_FAULT) {
            return cs_origin(story, resumed); /* the cluster stood still until then */
        }
    }
    const struct cs_records actions = cs_records_until(cs_records_of(story, CS_KIND_ACTION),
                                                       outage->to);
    for (size_t i = actions.count; i-- > 0 && actions.list[i]->t_us >= outage->from;) {
        const struct cs_record *switched = cs_switch_by(story, actions.list[i]);
        if (switched != NULL && switched < outage->ended) { /* no repair before it was enough */
            return actions.list[i];
        }
    }
    const struct cs_record *root = cs_story_root(story, outage->ended);
    if (root == outage->root || root->kind != CS_KIND_ACTION || root->t_us < outage->from ||
        was_in_vain(story, outage, root)) {
        return repair_before_retry(story, outage);
    }
    const struct cs_record *next = root + 1; /* at least the end of the run follows */
    return next->kind == CS_KIND_REPAIR && next->cause == root->seq ? next : root;
}

/* The last action during the outage that gave a disk or storage back before the help; NULL. */
static const struct cs_record *storage_repair_before(const struct cs_story *story,
                                                     const struct cs_outage *outage,
                                                     const struct cs_record *help)
{
    const struct cs_records actions = cs_records_until(cs_records_of(story, CS_KIND_ACTION),
                                                       help->t_us);
    for (size_t i = actions.count; i-- > 0 && actions.list[i]->t_us > outage->from;) {
        if (actions.list[i] < help && (cs_is_verb(actions.list[i]->what, CS_V_REPAIR_DISK) ||
                                       cs_is_verb(actions.list[i]->what, CS_V_REPAIR_STORAGE))) {
            return cs_ends_cold_start(story, actions.list[i]) ? NULL : actions.list[i];
        }
    }
    return NULL;
}

static const char *helped_text(const struct cs_report *report, const struct cs_final *final,
                               const struct cs_outage *outage, const struct cs_outage *last)
{
    if (final->state == CS_FINAL_AFTER_REPAIR && last->from > outage->to) { /* a later outage */
        return fixed(report, CS_T_FINAL_REPAIRED_ONCE);
    }
    if (final->state == CS_FINAL_AFTER_REPAIR) {
        bool thaws = cs_is_verb(final->help->what, CS_V_THAW);
        if (!thaws && last->to == final->help->t_us) {
            return fixed(report, CS_T_FINAL_WITH_REPAIR);
        }
        return FILLED(report, thaws ? CS_T_FINAL_THAWED : CS_T_FINAL_REPAIRED,
                      {"span", cs_doc_span(report, last->to - final->help->t_us)});
    }
    struct cs_text deed = {0};
    const struct cs_record *repair = storage_repair_before(report->story, outage, final->help);
    if (repair != NULL) {
        cs_story_deed(report->story, repair, &deed);
        cs_text_puts(&deed, "; ");
    }
    cs_story_deed(report->story, final->help, &deed);
    bool planned = outage->root != NULL && outage->root->kind == CS_KIND_ACTION;
    cs_time since = outage->root == NULL ? outage->from : outage->root->t_us;
    const char *text = cs_text_keep(report->story->arena, &deed);
    return FILLED(report, CS_T_SUMMARY_HELPED,
                  {"deed", planned
                               ? text
                               : FILLED(report, CS_T_SUMMARY_AFTER, {"deed", text},
                                        {"span", cs_doc_span(report, final->help->t_us - since)})});
}

/* Whether the end of the interval is a recovery of its own. A partial outage may also end because a
 * whole service stops or returns. */
static bool is_recovery(const struct cs_report *report, const struct cs_harm *harm,
                        const struct cs_outage *interval)
{
    if (harm->kind != CS_HARM_PARTLY || interval->lasts) {
        return harm->kind == CS_HARM_UNAVAILABLE;
    }
    const struct cs_served *whole = cs_served_find(report->outages, harm->subject);
    return interval->ended->kind != CS_KIND_WORK &&
           cs_time_available(whole, interval->to, interval->to + 1) > 0;
}

struct cs_final cs_summary_ending(const struct cs_report *report,
                                  const struct cs_summary_services *services)
{
    const char *names = cs_summary_still_out(report, services);
    size_t count = 0;
    for (size_t i = 0; i < services->interrupted; i++) {
        count += cs_doc_is_still_out(services->list[i].served);
    }
    if (count > 1 && strlen(names) > FEW_NAMES) { /* the story's last step has their names */
        names = FILLED(
            report, services->kind == CS_SERVED_CLIENT ? CS_T_SUMMARY_PEOPLE : CS_T_SUMMARY_ROLES,
            {"count", number(report, count)}, {"total", number(report, services->count)});
    }
    if (names[0] != '\0') {
        return (struct cs_final){CS_FINAL_STILL_OUT, NULL, still_out_text(report, names)};
    }
    struct cs_final final = {CS_FINAL_UNINTERRUPTED, NULL, NULL};
    const struct cs_outage *helped = NULL; /* by the last help; a person's counts more */
    const struct cs_outage *last = NULL;
    bool planned = true;
    for (size_t i = 0; i < services->harms.count; i++) {
        const struct cs_served *served = services->harms.list[i].time;
        for (size_t j = 0; j < served->n_outages; j++) {
            const struct cs_outage *outage = &served->outages[j];
            if (!is_recovery(report, &services->harms.list[i], outage)) {
                continue;
            }
            const struct cs_record *help = help_of(report->story, outage);
            if (j + 1 < served->n_outages && help != NULL &&
                (cs_is_deed(help, CS_KIND_ACTION, CS_V_RESTART_COMPUTER) ||
                 cs_is_deed(help, CS_KIND_ACTION, CS_V_STOP_COMPUTER))) {
                help = NULL; /* it didn't help for good */
            }
            enum cs_final_state state = help == NULL                   ? CS_FINAL_RECOVERED
                                        : help->kind == CS_KIND_REPAIR ? CS_FINAL_AFTER_REPAIR
                                                                       : CS_FINAL_AFTER_ACTION;
            if (state > final.state ||
                (state == final.state && help != NULL && help > final.help)) {
                final = (struct cs_final){state, help, NULL};
                helped = outage;
            }
            last = last == NULL || outage->to > last->to ? outage : last;
            planned = planned && outage->root != NULL && outage->root->kind == CS_KIND_ACTION;
        }
    }
    if (helped != NULL) {
        final.text = final.help != NULL ? helped_text(report, &final, helped, last)
                     : cs_pair_is_split(report->story, report->story->end->t_us)
                         ? fixed(report, CS_T_SUMMARY_BACK_TWICE)
                         : fixed(report, planned ? CS_T_FINAL_PLANNED : CS_T_SUMMARY_BACK);
        if (cs_harm_to(&services->harms, CS_HARM_TO_DATA) != NULL) {
            final.text = FILLED(report, CS_T_HARM_STAYS_LOST, {"text", final.text});
        }
    }
    return final;
}

/* ---- The headline ---- */

/* Whether the service and its equals, `count` in all, are log-in on every workstation. */
static bool stops_every_log_in(const struct cs_summary_services *services,
                               const struct cs_summary_service *service, size_t count)
{
    size_t workstations = 0;
    for (size_t i = 0; i < services->count; i++) {
        workstations += services->list[i].rank == CS_SERVICE_LOG_IN &&
                        cs_service_server(services->list[i].served->told->id) != NULL;
    }
    return service->rank == CS_SERVICE_LOG_IN && count >= workstations;
}

/* Whether one sentence tells of both. */
static bool are_alike(const struct cs_summary_service *a, const struct cs_summary_service *b)
{
    return a->rank == b->rank && a->rank != CS_SERVICE_OTHER;
}

/* What became of a service, and of those like it. `said` is what the sentence before waits for, or
 * NULL; it becomes that of this sentence. */
static const char *fate_of(const struct cs_summary *summary, size_t place, const char **said)
{
    static const enum cs_fixed_text texts[2][3] = {
        {CS_T_HEAD_OUT, CS_T_HEAD_OUT_OFTEN, CS_T_HEAD_ONGOING},
        {CS_T_HEAD_LOG_IN, CS_T_HEAD_LOG_IN_OFTEN, CS_T_HEAD_ONGOING}};
    const struct cs_report *report = summary->report;
    const struct cs_summary_service *service = &summary->services.list[place];
    const struct cs_served *served = service->served;
    const struct cs_outage *last = &served->outages[served->n_outages - 1];
    const char *before = *said;
    size_t count = 0;
    bool differs = false;
    *said = NULL;
    for (size_t i = 0; i < summary->services.interrupted; i++) {
        const struct cs_summary_service *other = &summary->services.list[i];
        if (other == service ||
            (are_alike(other, service) && (!last->lasts || cs_doc_is_still_out(other->served)))) {
            count++;
            differs = differs || other->served->total != served->total;
        }
    }
    if (last->lasts && count == 1 && cs_outage_is_by_token(report->story, last)) {
        /* "Still unavailable after" would say that it was lost at once. */
        return FILLED(report, CS_T_HEAD_LATE,
                      {"name", cs_summary_name(report, &summary->services, served, count)},
                      {"span", cs_doc_span(report, last->from - summary->zero)});
    }
    bool for_all = stops_every_log_in(&summary->services, service, count);
    const char *until = cs_outage_until(report->story, served, last);
    if (until != NULL) { /* its length would only be that of the run */
        const char *name = cs_summary_name(report, &summary->services, served, count);
        enum cs_fixed_text text = cs_same_text(before, until) ? CS_T_HEAD_SO_WILL : CS_T_HEAD_UNTIL;
        *said = for_all ? NULL : until;
        return FILLED(report, for_all ? CS_T_HEAD_LOG_IN_UNTIL : text, {"name", name},
                      {"until", until});
    }
    const char *span = cs_doc_span(report, last->lasts ? last->to - last->from : served->total);
    size_t form = last->lasts ? 2 : served->n_outages > 1;
    return FILLED(report, texts[for_all][form],
                  {"name", cs_summary_name(report, &summary->services, served, count)},
                  {"span", differs ? FILLED(report, CS_T_UP_TO, {"span", span}) : span},
                  {"count", number(report, served->n_outages)});
}

/* The place of the first service of a class; the number of services when there is none. */
static size_t place_of(const struct cs_summary_services *services, enum cs_service_class rank)
{
    size_t place = 0;
    while (place < services->count && services->list[place].rank != rank) {
        place++;
    }
    return place;
}

/* If log-in is lost for good at some workstations only: how the others fare. Else NULL. */
static const char *other_workstations(const struct cs_summary *summary)
{
    const struct cs_summary_services *services = &summary->services;
    struct cs_name_list names = {0};
    bool is_lost = false;
    cs_time longest = 0;
    for (size_t i = 0; i < services->count; i++) {
        const struct cs_served *served = services->list[i].served;
        const char *workstation = cs_service_workstation(served->told->id);
        if (services->list[i].rank != CS_SERVICE_LOG_IN || workstation == NULL) {
            continue;
        }
        if (cs_doc_is_still_out(served)) {
            is_lost = true;
        } else {
            cs_name_list_add(&names, workstation);
            longest = served->longest > longest ? served->longest : longest;
        }
    }
    const char *list = cs_name_list_and(summary->report, &names);
    return !is_lost || list[0] == '\0'
               ? NULL
               : FILLED(summary->report,
                        longest > 0 ? CS_T_HEAD_OTHERS_LOG_IN_AGAIN : CS_T_HEAD_OTHERS_LOG_IN,
                        {"names", list}, {"span", cs_doc_span(summary->report, longest)});
}

/* The most important service, log-in, and whether recording continued. */
static const char *impact_of(const struct cs_summary *summary)
{
    const struct cs_report *report = summary->report;
    const struct cs_summary_services *services = &summary->services;
    bool people = services->kind == CS_SERVED_CLIENT;
    const struct cs_summary_row *database = cs_harm_row(services, CS_HARM_TO_DATABASE);
    const struct cs_summary_row *part = cs_harm_row(services, CS_HARM_TO_CAMERAS);
    part = part != NULL ? part : cs_harm_row(services, CS_HARM_TO_RECORDINGS);
    if (services->lead == NULL && database == NULL && part == NULL) {
        return summary->risks.count > 0
                   ? fixed(report, people ? CS_T_HEAD_AT_RISK : CS_T_HEAD_ROLES_AT_RISK)
                   : fixed(report, people ? CS_T_FIRST_NOBODY : CS_T_FIRST_NO_ROLE);
    }
    struct cs_text text = {0};
    size_t log_in = place_of(services, CS_SERVICE_LOG_IN);
    size_t recording = place_of(services, CS_SERVICE_RECORDING);
    const char *until = NULL;
    if (services->lead != NULL &&
        (database == NULL || database->served->total != services->lead->total)) {
        say(&text, fate_of(summary, 0, &until));
    }
    say(&text, cs_harm_sentence(report, database));
    if (log_in > 0 && log_in < services->interrupted &&
        (cs_doc_is_still_out(services->list[log_in].served) ||
         services->list[0].rank < CS_SERVICE_LOG_IN)) {
        const char *others = services->list[log_in].lacks_workstation ? other_workstations(summary)
                                                                      : NULL;
        until = others != NULL ? NULL : until;
        say(&text, others != NULL ? others : fate_of(summary, log_in, &until));
    }
    if (recording >= services->interrupted) { /* else nobody expects the video of all cameras */
        say(&text, cs_harm_sentence(report, part));
    }
    if ((recording > 0 || services->lead == NULL) && recording < services->count) {
        say(&text, recording < services->interrupted ? fate_of(summary, recording, &until)
                                                     : fixed(report, CS_T_HEAD_RECORDS));
    }
    return cs_text_keep(report->story->arena, &text);
}

/* ---- The explanation ---- */

static bool has_record(const struct cs_key_event *event, const struct cs_record *record)
{
    size_t low = 0;
    size_t high = event->count;
    while (record != NULL && low < high) {
        size_t middle = low + (high - low) / 2;
        if (event->records[middle] == record) {
            return true;
        }
        low = event->records[middle] < record ? middle + 1 : low;
        high = event->records[middle] < record ? high : middle;
    }
    return false;
}

/* Whether a step of the story is a fault that still blocks the explained outage at the end. */
static bool still_blocks(const struct cs_blocked_intervals *intervals,
                         const struct cs_key_event *event)
{
    const struct cs_blocked_interval *last = intervals->count == 0
                                                 ? NULL
                                                 : &intervals->list[intervals->count - 1];
    for (size_t i = 0; last != NULL && i < last->count; i++) {
        if (last->list[i].stands && last->list[i].cause != NULL &&
            has_record(event, last->list[i].cause)) {
            return true;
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
            const struct cs_record *end = outage->ended == NULL
                                              ? NULL
                                              : cs_story_root(summary->report->story,
                                                              outage->ended);
            if (has_record(event, outage->root) ||
                (end != NULL && end->kind == CS_KIND_FAULT && has_record(event, end))) {
                return true;
            }
        }
    }
    return false;
}

/* A fault or action, and how often it happened or to what else. */
static void say_cause(const struct cs_summary *summary, size_t place, struct cs_text *out)
{
    const struct cs_key_event *event = &summary->events.list[place];
    size_t times = 0;
    for (size_t i = 0; i < summary->events.count; i++) {
        const struct cs_key_event *other = &summary->events.list[i];
        bool same = strcmp(other->text, event->text) == 0 && !other->is_shared;
        if (same && i < place && !event->is_shared &&
            (summary->outage == NULL || has_interrupted(summary, other))) {
            return; /* it is said */
        }
        times += same ? other->count : 0;
    }
    const char *what = cs_arena_text(summary->report->story->arena, event->text,
                                     strlen(event->text) - strlen("."));
    say(out, times > 1 && !event->is_shared
                 ? FILLED(summary->report, CS_T_LEAD_CAUSE_OFTEN, {"what", what},
                          {"count", number(summary->report, times)})
                 : event->text);
    say(out, event->is_shared ? event->repetitions : NULL);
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

/* The first service that the faults of the run did not interrupt, because it never worked. */
static void say_never_available(const struct cs_summary *summary, struct cs_text *out)
{
    const struct cs_report *report = summary->report;
    for (size_t i = 0; summary->trigger != NULL && i < summary->services.interrupted; i++) {
        const struct cs_served *served = summary->services.list[i].served;
        if (!report->story->is_real && served->outages[0].began == NULL &&
            served->outages[0].lasts) {
            say(out, FILLED(report, CS_T_HEAD_NEVER_AVAILABLE,
                            {"name", cs_summary_name(report, &summary->services, served, 1)}));
            return;
        }
    }
}

/* What interrupted the services; if nothing did, what was done. */
static void say_causes(const struct cs_summary *summary, struct cs_text *out)
{
    const struct cs_report *report = summary->report;
    const struct cs_outage *outage = summary->outage;
    bool has_trigger = outage == NULL;
    bool has_more = false;
    size_t count = 0;
    struct cs_blocked_intervals ongoing = {0};
    if (outage != NULL && outage->lasts) {
        ongoing = cs_blocked_intervals_find(report->story, summary->services.lead, outage);
    }
    for (size_t i = 0; i < summary->events.count; i++) {
        const struct cs_key_event *event = &summary->events.list[i];
        bool is_deed = event->kind <= CS_EVENT_NO_EFFECT;
        bool of_pair = cs_is_part(event->subject, CS_PT_PAIR_NODE); /* it can stop by itself */
        bool is_trigger = (is_deed || of_pair) && has_record(event, summary->trigger);
        bool is_noticed = event->kind == CS_EVENT_NO_EFFECT && has_notice(summary, event);
        if (outage == NULL
                ? !is_deed || is_noticed
                : !has_interrupted(summary, event) && !(is_deed && still_blocks(&ongoing, event))) {
            continue;
        }
        if (is_trigger || (is_deed && count++ < MOST_CAUSES)) {
            say_cause(summary, i, out);
            has_trigger = has_trigger || is_trigger;
        } else { /* in a real trace, the trigger need not be a fault or action */
            has_more = has_more || !report->story->is_real || !has_record(event, summary->trigger);
        }
    }
    struct cs_text cause = {0};
    if (!has_trigger && summary->trigger == NULL) {
        CS_FILL(&cause, report->story->language, CS_T_FIRST_CAUSE_START,
                {"name", summary->services.lead->told->name});
    } else if (!has_trigger) { /* in the middle of a long story */
        cs_story_deed_alone(report->story, summary->trigger, &cause);
        const char *name = cs_story_name(summary->trigger->subject);
        if (report->story->is_real && cause.length > 0 &&
            strncmp(cause.bytes, name, strlen(name)) != 0) { /* "role …", "node …" */
            cs_story_enlarge(&cause, 0);
        }
    }
    say(out, cs_text_keep(report->story->arena, &cause));
    say(out, has_more ? fixed(report, CS_T_HEAD_MORE_CAUSES) : NULL);
    say_never_available(summary, out);
}

/* What a delay adds to the causes that were said: it may begin or end with one of them. */
static const char *news_of(const struct cs_text *said, const struct cs_statement *delay)
{
    const char *text = delay->text;
    const char *cause = strstr(text, ": ");
    if (cs_same_text(delay->kind, cs_blocker_types[CS_B_FAULT].kind) && cause != NULL &&
        said->length > 0) {
        /* Its first letter may be a capital there. */
        return strstr(said->bytes, cause + strlen(": a")) == NULL ? text : NULL;
    }
    const char *stop = strstr(text, ". ");
    size_t length = stop == NULL ? 0 : (size_t)(stop - text) + strlen(".");
    bool is_said = length > 0 && said->length >= length &&
                   strncmp(said->bytes + said->length - length, text, length) == 0;
    return is_said ? text + length + strlen(" ") : text;
}

/* The failover recording server that ended the outage, if one did. */
static void say_standby(const struct cs_summary *summary, struct cs_text *out)
{
    const struct cs_record *ended = summary->outage == NULL ? NULL : summary->outage->ended;
    const struct cs_record *cause = ended == NULL ? NULL
                                                  : cs_story_cause(summary->report->story, ended);
    if (cause != NULL && cause->kind == CS_KIND_STATE && strcmp(cause->to, "StandingIn") == 0 &&
        ended->object != NULL) {
        say(out,
            FILLED(summary->report, CS_T_HEAD_STANDBY, {"name", cs_story_name(ended->object)}));
    }
}

/* Whether the step is an automatic recovery that the trigger led to before the outage ended. */
static bool is_reaction(const struct cs_summary *summary, const struct cs_key_event *event)
{
    const struct cs_outage *outage = summary->outage;
    bool recovers = event->kind >= CS_EVENT_VM_RESTART && event->kind < CS_EVENT_DATASTORE;
    for (size_t i = 0; recovers && i < event->count; i++) {
        const struct cs_record *record = event->records[i];
        const struct cs_record *root = cs_story_root(summary->report->story, record);
        bool belongs = outage == NULL ||
                       (record->t_us <= outage->to &&
                        (root == outage->root ||
                         (event->kind == CS_EVENT_VM_RESTART && record->t_us >= outage->from)));
        if (root->kind == CS_KIND_FAULT && record != summary->ending.help && belongs) {
            return true;
        }
    }
    return false;
}

/* The first of each kind; of restarts one for each cause that is named. */
static void say_reactions(const struct cs_summary *summary, struct cs_text *out)
{
    size_t said[CS_EVENT_KINDS] = {0};
    for (size_t i = 0; i < summary->events.count; i++) {
        const struct cs_key_event *event = &summary->events.list[i];
        size_t most = event->kind == CS_EVENT_VM_RESTART ? MOST_CAUSES : 1;
        if (said[event->kind] < most && is_reaction(summary, event)) {
            said[event->kind]++;
            say(out, event->text);
            say(out, event->is_shared ? event->repetitions : NULL);
        }
    }
}

/* Live video outlasts the Management Server until the operators' tokens expire. */
static void say_late_video(const struct cs_summary *summary, struct cs_text *out)
{
    const struct cs_report *report = summary->report;
    size_t place = place_of(&summary->services, CS_SERVICE_VIDEO);
    if (cs_outage_is_by_token(report->story, summary->outage)) {
        say(out, fixed(report, CS_T_HEAD_TOKENS));
    } else if (place < summary->services.interrupted) {
        const struct cs_outage *outage = summary->services.list[place].served->outages;
        if (cs_outage_is_by_token(report->story, outage)) {
            say(out, FILLED(report, CS_T_HEAD_LATE_VIDEO,
                            {"span", cs_doc_span(report, outage->from - summary->zero)}));
        }
    }
}

/* Whether the headline has an outage that lasts. The table and the story then have the others. */
static bool is_ending_known(const struct cs_summary *summary)
{
    return summary->outage != NULL && summary->outage->lasts &&
           cs_harm_row(&summary->services, CS_HARM_TO_DATABASE) == NULL &&
           !cs_retry_is_pending(summary->report->story);
}

static const char *explanation_of(const struct cs_summary *summary)
{
    const struct cs_report *report = summary->report;
    struct cs_text text = {0};
    for (size_t i = 0; i < report->notices->count; i++) { /* nobody can repeat such a run */
        if (report->notices->list[i].kind == CS_NOTICE_NO_COMMAND) {
            say(&text, report->notices->list[i].brief);
        }
    }
    say_causes(summary, &text);
    for (size_t i = 0; i < summary->delays.count; i++) {
        if (summary->pool.text == NULL || strcmp(summary->delays.list[i].kind, "no-standby") != 0) {
            say(&text, news_of(&text, &summary->delays.list[i]));
        }
    }
    say_reactions(summary, &text);
    if (summary->pool.text != NULL) {
        say(&text, summary->pool.text);
    } else {
        say_standby(summary, &text);
    }
    say(&text, summary->pool.delay);
    say(&text, summary->cameras.text);
    const char *others = other_workstations(summary);
    say(&text, others != NULL && strstr(summary->impact, others) == NULL ? others : NULL);
    say_late_video(summary, &text);
    say(&text, is_ending_known(summary) ? NULL : summary->ending.text);
    if (summary->outage != NULL && summary->ending.state != CS_FINAL_STILL_OUT &&
        !report->story->is_real && cs_replicas_text(report->story) != NULL &&
        cs_records_of(report->story, CS_KIND_LOSS).count == 0) {
        say(&text, fixed(report, CS_T_REPLICA_NO_LOSS));
    }
    return cs_text_keep(report->story->arena, &text);
}

/* ---- Delays, risks and notices ---- */

/* Whether the record with this number counts towards a limit. */
static bool is_count(const struct cs_story *story, uint64_t seq)
{
    const struct cs_record *record = cs_story_cause(
        story, &(struct cs_record){.seq = seq + 1, .cause = seq});
    return record != NULL && record->kind == CS_KIND_COUNT;
}

static void add_notices(const struct cs_report *report, const struct cs_notices *notices,
                        const char *kind, struct cs_statements *statements)
{
    for (size_t i = 0; i < notices->count; i++) {
        const struct cs_notice *notice = &notices->list[i];
        /* The explanation has what-ifs, and the story has the limits that were reached. */
        bool is_told = notice->kind == CS_NOTICE_NO_COMMAND ||
                       (notice->kind == CS_NOTICE_TO_KNOW && is_count(report->story, notice->seq));
        if (notice->brief != NULL && !is_told) {
            struct cs_text text = {0};
            say(&text, cs_without_vendor(report->story->arena, notice->brief));
            statements->list[statements->count++] = (struct cs_statement){
                kind, cs_text_keep(report->story->arena, &text), notice->seq};
        }
    }
}

static const struct cs_outage *outage_to_explain(const struct cs_served *served)
{
    return cs_doc_is_still_out(served) ? &served->outages[served->n_outages - 1]
                                       : cs_doc_longest(served);
}

static void add_delays(struct cs_summary *summary, const struct cs_served *served,
                       const struct cs_outage *outage)
{
    const struct cs_story *story = summary->report->story;
    const struct cs_delays *found = cs_delays_find(story, served, outage);
    struct cs_statements *delays = &summary->delays;
    for (const struct cs_delay *it = found->list; it < found->list + found->count; it++) {
        bool of_standby = it == cs_delay_like(found, CS_B_NO_STANDBY);
        bool of_pool = of_standby && summary->pool.text != NULL;
        const char *text = cs_without_vendor(story->arena, of_pool ? summary->pool.text
                                                                   : cs_story_delay(story, it));
        bool is_new = delays->count < CS_BLOCKER_TYPES &&
                      (!of_pool || summary->pool.not_replaced > 0);
        for (const struct cs_statement *told = delays->list; told < delays->list + delays->count;
             told++) {
            bool is_other_fault = it->blocker.stands && !of_standby &&
                                  strcmp(told->text, text) != 0 &&
                                  cs_trace_find(story->trace, told->seq)->cause !=
                                      it->blocker.record->cause;
            is_new = is_new && (strcmp(told->kind, it->kind) != 0 || is_other_fault);
        }
        if (is_new) {
            delays->list[delays->count++] = (struct cs_statement){it->kind, text,
                                                                  it->blocker.record->seq};
        }
    }
}

static void find_statements(struct cs_summary *summary)
{
    const struct cs_report *report = summary->report;
    struct cs_arena *arena = report->story->arena;
    const struct cs_notices *caveats = cs_caveats_find(report->story, report->outages);
    const struct cs_risks risks = summary->services.harms.risks;
    summary->notices.list = CS_NEW_ARRAY(arena, struct cs_statement,
                                         report->notices->count + caveats->count + 2);
    summary->risks.list = CS_NEW_ARRAY(arena, struct cs_statement, risks.count + 1);
    add_notices(report, report->notices, "notice", &summary->notices);
    const char *operators = cs_control_rooms_text(report->story, report->outages, report->judgement,
                                                  report->control_rooms);
    if (operators != NULL) {
        summary->notices.list[summary->notices.count++] = (struct cs_statement){"caveat", operators,
                                                                                0};
    }
    add_notices(report, caveats, "caveat", &summary->notices);
    for (size_t i = 0; i < risks.count;) {
        const uint64_t seq = risks.list[i].record->seq;
        const char *text = cs_without_vendor(arena, cs_risk_text(report->story, &risks, &i));
        summary->risks.list[summary->risks.count++] = (struct cs_statement){"risk", text, seq};
    }
    summary->delays.list = CS_NEW_ARRAY(arena, struct cs_statement, CS_BLOCKER_TYPES);
    if (summary->outage != NULL) {
        add_delays(summary, summary->services.lead, summary->outage);
    }
    const struct cs_summary_row *database = cs_harm_row(&summary->services, CS_HARM_TO_DATABASE);
    if (database != NULL) {
        add_delays(summary, database->served, outage_to_explain(database->served));
    }
    /* The headline also names log-in, and the first service that is still out. Each may have other
     * blockers than the lead. */
    size_t log_in = place_of(&summary->services, CS_SERVICE_LOG_IN);
    bool is_first = true;
    for (size_t i = 0; i < summary->services.interrupted; i++) {
        const struct cs_served *served = summary->services.list[i].served;
        bool is_out = cs_doc_is_still_out(served);
        if (i == log_in || (is_out && is_first)) {
            add_delays(summary, served, outage_to_explain(served));
        }
        is_first = is_first && !is_out;
    }
}

/* ---- The moment of the diagram ---- */

static void set_moment(struct cs_summary *summary, cs_time at, enum cs_fixed_text name)
{
    const struct cs_report *report = summary->report;
    const struct cs_served *lead = summary->services.lead;
    summary->moment = at;
    summary->moment_name = FILLED(
        report, name, {"time", cs_summary_clock(report->story, summary->zero, at)},
        {"name", lead == NULL ? "" : cs_without_vendor(report->story->arena, lead->told->name)});
}

/* The state that explains the outage: what it waited in, else the one in which it ended. Without
 * an outage, the state while the fault lasts. */
static void find_moment(struct cs_summary *summary)
{
    const struct cs_story *story = summary->report->story;
    const struct cs_outage *outage = summary->outage;
    set_moment(summary, story->horizon, CS_T_MOMENT_END);
    if (outage != NULL && outage->lasts) {
        return;
    }
    const struct cs_record *help = outage == NULL ? NULL : help_of(story, outage);
    for (size_t i = cs_story_place(story, outage == NULL ? summary->zero : outage->from);
         i < story->trace->count; i++) {
        const struct cs_record *record = &story->trace->records[i];
        if (outage != NULL && record->t_us > outage->to) {
            break;
        }
        if (outage != NULL && record->kind == CS_KIND_COUNT &&
            cs_same_text(record->to, "refused") && strcmp(record->what, "FailoverThreshold") == 0) {
            set_moment(summary, record->t_us, CS_T_MOMENT_LIMIT);
            return;
        }
        bool is_repair = record->kind == CS_KIND_REPAIR && !cs_is_consequence(record) &&
                         (outage == NULL || help != NULL);
        if ((is_repair || record == help) && record->t_us > summary->zero) {
            set_moment(summary, record->t_us - 1,
                       is_repair ? CS_T_MOMENT_BEFORE_REPAIR : CS_T_MOMENT_BEFORE_ACTION);
            return;
        }
    }
    if (outage != NULL) {
        set_moment(summary, outage->to, CS_T_MOMENT_BACK);
    }
}

/* ---- The whole ---- */

static bool is_rarely_missed(const struct cs_target *target)
{
    return target->kind != CS_TARGET_DATA && 2 * target->misses < target->runs;
}

/* The most important missed target; one that most runs miss comes before one that few do. */
static const struct cs_summary_row *most_missed(const struct cs_summary_services *services)
{
    for (size_t i = 0; i < services->n_rows; i++) {
        const struct cs_target *target = services->rows[i].target;
        if (target != NULL && target->overall == CS_VERDICT_FAIL && !is_rarely_missed(target)) {
            return &services->rows[i];
        }
    }
    return &services->rows[cs_row_is_loss(services->rows) ? 1 : 0];
}

static bool is_missed_alike(const struct cs_report *report, const struct cs_summary_row *one,
                            const struct cs_summary_row *other)
{
    return one->served != NULL && other->served != NULL && other->target != NULL &&
           cs_is_same_service_family(one->served->told->id, other->served->told->id) &&
           other->target->overall == CS_VERDICT_FAIL && one->target->runs > 1 &&
           other->target->misses == one->target->misses &&
           cs_same_text(cs_target_limit(report, one->target),
                        cs_target_limit(report, other->target));
}

/* That target, and how many are missed. */
static const char *missed_of(const struct cs_summary *summary)
{
    const struct cs_summary_services *services = &summary->services;
    if (services->targets->missed == 0) {
        return "";
    }
    const struct cs_summary_row *row = most_missed(services);
    size_t servers = 0; /* that miss the same limit as often */
    for (const struct cs_summary_row *it = services->rows; it < services->rows + services->n_rows;
         it++) {
        servers += is_missed_alike(summary->report, row, it) ? it->count : 0;
    }
    const char *text = cs_target_missed(
        summary->report, row->target,
        servers > row->count ? cs_summary_name(summary->report, services, row->served, servers)
                             : row->name);
    size_t count = cs_targets_asked(services->targets, CS_VERDICT_FAIL);
    return count == 1 ? text
                      : FILLED(summary->report, CS_T_HEAD_MISSED_SEVERAL, {"text", text},
                               {"verdict", summary->verdict});
}

/* Whether the run is about what people do, and not only about faults and repairs. */
static bool has_work(const struct cs_summary *summary)
{
    for (size_t i = 0; i < summary->events.count; i++) {
        const struct cs_key_event *event = &summary->events.list[i];
        if (event->kind == CS_EVENT_ACTION && !cs_is_repair(event->records[0]->what)) {
            return true;
        }
    }
    return summary->trigger != NULL && summary->trigger->kind == CS_KIND_ACTION;
}

/* What failed besides targets, or could not be checked; NULL: nothing. */
static const char *problem_of(const struct cs_summary *summary)
{
    const struct cs_report *report = summary->report;
    const struct cs_score failed = cs_doc_score(report->judgement, CS_VERDICT_FAIL);
    size_t expectations = failed.expectations - summary->services.targets->failures;
    if (failed.documented + failed.always > 0) {
        return fixed(report, CS_T_LEAD_FAILED_RULES);
    }
    if (expectations > 0) {
        return FILLED(report, CS_T_LEAD_FAILED_EXPECTATIONS,
                      {"count", number(report, expectations)});
    }
    if (report->judgement->exit_status > 1) {
        const char *unknown = cs_targets_unknown(report);
        return unknown != NULL
                   ? FILLED(report, CS_T_SENTENCE, {"text", unknown})
                   : fixed(report, summary->services.targets->is_cut_short ? CS_T_LEAD_CUT_SHORT
                                                                           : CS_T_LEAD_UNDECIDED);
    }
    bool undone = cs_doc_answer_of(report).text == CS_T_ANSWER_PASS_UNDONE;
    if (undone && has_work(summary)) {
        return fixed(report, CS_T_LEAD_UNDONE);
    }
    /* What people lose matters more, and the story has the action. */
    return (undone || report->judgement->no_effect_count > 0) && !cs_summary_has_harm(summary)
               ? fixed(report, CS_T_LEAD_NO_EFFECT)
               : NULL;
}

/* "Met" must not seem to cover a kind of harm that has no target. */
static const char *verdict_of(const struct cs_report *report,
                              const struct cs_summary_services *services)
{
    const struct cs_targets *targets = services->targets;
    const char *verdict = cs_targets_text(report, targets);
    bool limits_data = false;
    for (size_t i = 0; i < targets->count; i++) {
        limits_data |= targets->list[i].kind == CS_TARGET_DATA;
    }
    if (targets->count == targets->untested || targets->missed > 0) {
        return verdict;
    }
    if (!limits_data && cs_harm_row(services, CS_HARM_TO_DATA) != NULL) {
        return FILLED(report, CS_T_TARGETS_NONE_FOR_DATA, {"verdict", verdict});
    }
    for (size_t i = 0; i < services->count; i++) {
        const struct cs_summary_service *it = &services->list[i];
        if (it->served == services->lead && !it->lacks_workstation &&
            (it->target == NULL || cs_target_is_untested(it->target))) {
            const enum cs_client_id client = cs_client_of(it->served->told->id);
            return FILLED(report, CS_T_TARGETS_NONE_FOR_OUTAGE, {"verdict", verdict},
                          {"name", client == CS_CLIENT_RECORDING
                                       ? fixed(report, CS_T_LEAD_RECORDING)
                                       : it->served->told->name});
        }
    }
    return verdict;
}

/* Nobody may plan by the outage of a run that Windows does not allow. */
static const char *procedure_of(const struct cs_report *report)
{
    const struct cs_advice_list *advice = report->advice;
    for (size_t i = 0; advice != NULL && advice->count > 0 && i < report->notices->count; i++) {
        if (report->notices->list[i].kind == CS_NOTICE_NO_COMMAND &&
            advice->list->kind == CS_ADVICE_PROCEDURE) {
            return FILLED(report, CS_T_LEAD_PROCEDURE,
                          {"span", cs_doc_span(report, advice->list->planned)});
        }
    }
    return NULL;
}

static void set_headline(struct cs_summary *summary)
{
    bool misses = summary->missed[0] != '\0';
    bool loses_data = misses && most_missed(&summary->services)->target->kind == CS_TARGET_DATA;
    const char *problem = loses_data ? summary->missed : summary->problem;
    bool is_cut_short = summary->report->judgement->exit_status > 1 &&
                        summary->services.targets->is_cut_short;
    bool leads = problem != NULL && (loses_data || !(misses || is_cut_short));
    struct cs_text text = {0};
    summary->headline = leads ? problem : summary->impact;
    if (summary->loss != NULL) {
        say(&text, summary->headline);
        summary->headline = summary->loss;
    }
    if (summary->procedure != NULL && summary->headline == summary->impact) {
        say(&text, fixed(summary->report, CS_T_LEAD_WHAT_IF));
        say(&text, summary->impact);
        summary->headline = summary->procedure;
    }
    say(&text, loses_data ? NULL : summary->missed);
    say(&text, leads ? summary->impact : problem);
    say(&text, summary->explanation);
    summary->sentence = cs_text_keep(summary->report->story->arena, &text);
}

static enum cs_ink tone_of(const struct cs_summary *summary)
{
    const struct cs_report *report = summary->report;
    const struct cs_harms *harms = &summary->services.harms;
    bool is_bad = summary->services.targets->missed > 0 || report->judgement->exit_status == 1;
    for (const struct cs_harm *it = harms->list; it < harms->list + harms->count; it++) {
        is_bad = is_bad || it->object == CS_HARM_TO_DATA ||
                 (it->object <= CS_HARM_TO_CAMERAS && cs_served_is_down(it->time));
    }
    bool is_clear = !report->story->is_real && harms->count == 0 && summary->notices.count == 0 &&
                    cs_doc_answer_of(report).ink == CS_INK_GOOD;
    return is_bad ? CS_INK_BAD : is_clear ? CS_INK_GOOD : CS_INK_PLAIN;
}

const struct cs_summary *cs_summary_make(const struct cs_report *report)
{
    struct cs_summary *summary = CS_NEW(report->story->arena, struct cs_summary);
    const struct cs_record *first = first_cause(report);
    summary->report = report;
    summary->services = cs_summary_services(report);
    const struct cs_served *lead = summary->services.lead;
    if (lead != NULL) {
        summary->outage = outage_to_explain(lead);
    }
    summary->trigger = summary->outage == NULL ? first : summary->outage->root;
    summary->first_cause = first == NULL ? 0 : first->t_us;
    summary->zero = zero_of(report, first);
    summary->clock = fixed(report, first == NULL                  ? CS_T_LEAD_SINCE_START
                                   : first->kind == CS_KIND_FAULT ? CS_T_LEAD_SINCE
                                                                  : CS_T_CLOCK_WORK);
    summary->events = cs_key_events_find(report, &summary->services);
    summary->ending = cs_summary_ending(report, &summary->services);
    summary->pool = cs_pool_find(report->story, report->outages);
    summary->cameras = cs_camera_loss_find(report->story, report->outages);
    find_statements(summary);
    find_moment(summary);
    summary->impact = impact_of(summary);
    summary->procedure = procedure_of(report);
    summary->explanation = cs_without_vendor(report->story->arena, explanation_of(summary));
    cs_summary_tell_quorum(summary);
    summary->verdict = verdict_of(report, &summary->services);
    summary->missed = missed_of(summary);
    summary->no_advice = summary->missed[0] == '\0' ? CS_T_LEAD_NO_ADVICE : CS_T_LEAD_NO_HELP;
    summary->tone = tone_of(summary);
    summary->loss = cs_harm_sentence(report, cs_harm_row(&summary->services, CS_HARM_TO_DATA));
    summary->problem = problem_of(summary);
    set_headline(summary);
    return summary;
}
