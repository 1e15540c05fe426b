/* Words the effects on users: the headline, and sentences on the harms that it omits. */
#include <string.h>

#include "language/english/common.h"
#include "language/english/first.h"
#include "language/english/lead.h"
#include "reports/run/lead/lead.h"
#include "reports/run/summary_harms.h"
#include "reports/story/until.h"

#define FILLED(report, text, ...)                                                                  \
    CS_FILLED((report)->story->arena, (report)->story->language, (text), __VA_ARGS__)

static const char *fixed(const struct cs_report *report, enum cs_fixed_text text)
{
    return report->story->language->texts[text];
}

void cs_say_sentence(struct cs_text *out, const char *sentence)
{
    if (sentence != nullptr && sentence[0] != '\0') {
        cs_text_printf(out, "%s%s%s", out->length == 0 ? "" : " ", sentence,
                       sentence[strlen(sentence) - 1] == '.' ? "" : ".");
    }
}

size_t cs_place_of_class(const struct cs_summary_services *services, enum cs_service_class rank)
{
    size_t place = 0;
    while (place < services->count && services->list[place].rank != rank) {
        place++;
    }
    return place;
}

/* ---- What became of a service ---- */

/* Whether the `count` affected services of this class are log-in on every workstation. */
static bool stops_every_log_in(const struct cs_summary_services *services,
                               const struct cs_summary_service *service, size_t count)
{
    size_t workstations = 0;
    for (size_t i = 0; i < services->count; i++) {
        workstations += services->list[i].rank == CS_SERVICE_LOG_IN &&
                        cs_service_server(services->list[i].served->told->id) != nullptr;
    }
    return service->rank == CS_SERVICE_LOG_IN && count >= workstations;
}

/* Whether both services are of one class, and can share a sentence. */
static bool are_alike(const struct cs_summary_service *a, const struct cs_summary_service *b)
{
    return a->rank == b->rank && a->rank != CS_SERVICE_OTHER;
}

/* The outages of one service, summarized with those of the other services of its class. */
struct fate {
    const char *name;
    const char *span;  /* its downtime; of an outage that lasts, the time so far */
    const char *count; /* of its outages */
    bool stops_log_in; /* for everybody */
    bool is_of_each;   /* each fault stops the recording of one server, and no two overlap */
    bool lasts;
    bool awaits_repair; /* the outage awaits a repair, so its length only reflects the run's */
    cs_time late;       /* from the fault until expired sessions stop the service for good, or 0 */
};

static struct fate fate_of(const struct cs_summary *summary, size_t place)
{
    const struct cs_report *report = summary->report;
    const struct cs_summary_service *service = &summary->services.list[place];
    const struct cs_served *served = service->served;
    const struct cs_outage *last = &served->outages[served->n_outages - 1];
    const struct cs_occasion *occasion = &summary->course.occasion;
    size_t count = 0;
    bool differs = false;
    for (size_t i = 0; i < summary->services.interrupted; i++) {
        const struct cs_summary_service *other = &summary->services.list[i];
        if (other == service ||
            (are_alike(other, service) && (!last->lasts || cs_doc_is_still_out(other->served)))) {
            count++;
            differs = differs || other->served->total != served->total;
        }
    }
    const char *span = cs_doc_span(report, last->lasts ? last->to - last->from : served->total);
    const bool is_late = last->lasts && count == 1 && cs_outage_is_by_token(report->story, last);
    return (struct fate){
        .name = cs_summary_name(report, &summary->services, served, count),
        .span = differs && !last->lasts ? FILLED(report, CS_T_UP_TO, {"span", span}) : span,
        .count = cs_count_text(report->story, last->lasts ? 1 : served->n_outages),
        .stops_log_in = stops_every_log_in(&summary->services, service, count),
        .is_of_each = service->rank == CS_SERVICE_RECORDING && occasion->is_in_turn &&
                      count == occasion->actions.count && served->n_outages == 1 && !last->lasts,
        .lasts = last->lasts,
        .awaits_repair = !is_late && cs_outage_awaits_repair(report->story, served, last),
        .late = is_late ? last->from - summary->zero : 0};
}

/* The sentence on a service's outage, without the situation. `after_until`: the previous sentence
 * is about an outage that awaits the repair. */
static const char *fate_text(const struct cs_report *report, const struct fate *fate,
                             bool after_until)
{
    static const enum cs_fixed_text untils[2][2] = {
        {CS_T_HEAD_UNTIL, CS_T_HEAD_UNTIL_TOO}, {CS_T_HEAD_LOG_IN_UNTIL, CS_T_HEAD_LOG_IN_EITHER}};
    const enum cs_fixed_text text = fate->late > 0        ? CS_T_HEAD_LATE
                                    : fate->awaits_repair ? untils[fate->stops_log_in][after_until]
                                    : fate->lasts         ? CS_T_HEAD_ONGOING
                                    : fate->is_of_each    ? CS_T_HEAD_EACH_RECORDER
                                    : fate->stops_log_in  ? CS_T_HEAD_LOG_IN
                                                          : CS_T_HEAD_OUT;
    return FILLED(report, text, {"name", fate->name}, {"count", fate->count},
                  {"span", fate->late > 0 ? cs_doc_span(report, fate->late) : fate->span});
}

/* ---- The headline ---- */

/* Who is hit, and for how long. ITSELF is a role that is named like the program that fails. */
enum effect { NONE, LOG_IN, OUT, ITSELF, LOG_IN_UNTIL, OUT_UNTIL, EFFECTS };

/* 0: a situation has no headline for that effect. */
static const enum cs_fixed_text headlines[CS_SITUATIONS][EFFECTS] = {
    [CS_SITUATION_RESTART] = {CS_T_IF_RESTART_NONE, CS_T_IF_RESTART_LOG_IN, CS_T_IF_RESTART_OUT},
    [CS_SITUATION_POWER_LOSS] = {CS_T_IF_POWER_NONE, CS_T_IF_POWER_LOG_IN, CS_T_IF_POWER_OUT, 0,
                                 CS_T_IF_POWER_LOG_IN_UNTIL, CS_T_IF_POWER_OUT_UNTIL},
    [CS_SITUATION_CRASH] = {CS_T_IF_CRASH_NONE, CS_T_IF_CRASH_LOG_IN, CS_T_IF_CRASH_OUT,
                            CS_T_IF_CRASH_ITSELF},
    [CS_SITUATION_CRASHES] = {CS_T_IF_CRASHES_NONE, CS_T_IF_CRASHES_LOG_IN, CS_T_IF_CRASHES_OUT,
                              CS_T_IF_CRASHES_ITSELF},
    [CS_SITUATION_HANG] = {CS_T_IF_HANG_NONE, CS_T_IF_HANG_LOG_IN, CS_T_IF_HANG_OUT,
                           CS_T_IF_HANG_ITSELF, CS_T_IF_HANG_LOG_IN_UNTIL, CS_T_IF_HANG_OUT_UNTIL},
    [CS_SITUATION_FAILURE] = {CS_T_IF_FAILURE_NONE, CS_T_IF_FAILURE_LOG_IN, CS_T_IF_FAILURE_OUT, 0,
                              CS_T_IF_FAILURE_LOG_IN_UNTIL, CS_T_IF_FAILURE_OUT_UNTIL},
    [CS_SITUATION_CONFIGURATION] = {CS_T_IF_CHANGE_NONE, CS_T_IF_CHANGE_LOG_IN, CS_T_IF_CHANGE_OUT},
    [CS_SITUATION_MAINTENANCE] = {CS_T_IF_WORK_NONE, CS_T_IF_WORK_LOG_IN, CS_T_IF_WORK_OUT}};

static enum effect effect_of(const struct cs_occasion *occasion, const struct fate *fate)
{
    if (fate == nullptr) {
        return NONE;
    }
    if (fate->awaits_repair) {
        return fate->stops_log_in ? LOG_IN_UNTIL : OUT_UNTIL;
    }
    const bool is_itself = cs_same_text(occasion->name, fate->name) &&
                           headlines[occasion->situation][ITSELF] != 0;
    return fate->stops_log_in ? LOG_IN : is_itself ? ITSELF : OUT;
}

/* The headline: the situation and the outage of the most important service. `fate` is NULL if
 * nothing was harmed. Returns NULL if no headline fits. */
static const char *headline_of(const struct cs_summary *summary, const struct fate *fate)
{
    const struct cs_report *report = summary->report;
    const struct cs_occasion *occasion = &summary->course.occasion;
    const enum cs_fixed_text text = fate != nullptr && fate->is_of_each
                                        ? CS_T_IF_POWER_EACH
                                        : headlines[occasion->situation][effect_of(occasion, fate)];
    if (text == 0 || (fate != nullptr && fate->late > 0) || cs_is_wrong_procedure(occasion)) {
        return nullptr;
    }
    const char *span = fate == nullptr ? ""
                       : fate->lasts   ? FILLED(report, CS_T_AT_LEAST, {"span", fate->span})
                                       : fate->span;
    return FILLED(report, text, {"name", occasion->name == nullptr ? "" : occasion->name},
                  {"several", cs_count_text(report->story, occasion->actions.count)},
                  {"service", fate == nullptr ? "" : fate->name}, {"span", span},
                  {"count", fate == nullptr ? "1" : fate->count});
}

/* ---- All effects ---- */

const char *cs_other_workstations(const struct cs_summary *summary)
{
    const struct cs_summary_services *services = &summary->services;
    struct cs_name_list names = {0};
    bool is_lost = false;
    cs_time longest = 0;
    for (size_t i = 0; i < services->count; i++) {
        const struct cs_served *served = services->list[i].served;
        const char *workstation = cs_service_workstation(served->told->id);
        if (services->list[i].rank != CS_SERVICE_LOG_IN || workstation == nullptr) {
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
               ? nullptr
               : FILLED(summary->report,
                        longest > 0 ? CS_T_HEAD_OTHERS_LOG_IN_AGAIN : CS_T_HEAD_OTHERS_LOG_IN,
                        {"names", list}, {"span", cs_doc_span(summary->report, longest)});
}

/* The sentences on harms, the worst first. */
struct harms {
    const char *worst;
    struct cs_text further;
    bool after_until; /* the last sentence is about an outage that awaits the repair */
};

static void add_harm(struct harms *harms, const char *sentence, bool awaits_repair)
{
    if (sentence == nullptr) {
        return;
    }
    if (harms->worst == nullptr) {
        harms->worst = sentence;
    } else {
        cs_say_sentence(&harms->further, sentence);
    }
    harms->after_until = awaits_repair;
}

static void add_service(const struct cs_summary *summary, size_t place, struct harms *harms)
{
    const struct fate fate = fate_of(summary, place);
    add_harm(harms, fate_text(summary->report, &fate, harms->after_until), fate.awaits_repair);
}

/* Adds the log-in outage, unless log-in recovers and the leading service is no more important. */
static void add_log_in(const struct cs_summary *summary, struct harms *harms)
{
    const struct cs_summary_services *services = &summary->services;
    const size_t place = cs_place_of_class(services, CS_SERVICE_LOG_IN);
    if (place == 0 || place >= services->interrupted ||
        (!cs_doc_is_still_out(services->list[place].served) &&
         services->list[0].rank >= CS_SERVICE_LOG_IN)) {
        return;
    }
    const char *others = services->list[place].lacks_workstation ? cs_other_workstations(summary)
                                                                 : nullptr;
    if (others != nullptr) {
        add_harm(harms, others, false);
    } else {
        add_service(summary, place, harms);
    }
}

/* Index of the service in the headline: the most important one, or log-in if live video stops only
 * hours after log-in does and the situation has a headline for log-in. */
static size_t place_of_headline(const struct cs_summary *summary)
{
    const struct cs_summary_services *services = &summary->services;
    const size_t place = cs_place_of_class(services, CS_SERVICE_LOG_IN);
    if (services->lead == nullptr || place >= services->interrupted ||
        fate_of(summary, 0).late == 0) {
        return 0;
    }
    const struct fate log_in = fate_of(summary, place);
    return log_in.stops_log_in && log_in.lasts && headline_of(summary, &log_in) != nullptr ? place
                                                                                           : 0;
}

static struct cs_user_effects without_harm(const struct cs_summary *summary)
{
    static const enum cs_fixed_text texts[2][2] = {{CS_T_FIRST_NO_ROLE, CS_T_HEAD_ROLES_AT_RISK},
                                                   {CS_T_FIRST_NOBODY, CS_T_HEAD_AT_RISK}};
    const struct cs_report *report = summary->report;
    const bool has_risks = summary->risks.count > 0;
    const char *worst = fixed(report, texts[summary->services.kind == CS_SERVED_CLIENT][has_risks]);
    const char *lead = headline_of(summary, nullptr);
    return (struct cs_user_effects){lead == nullptr ? worst : lead, worst, "", "", lead != nullptr};
}

struct cs_user_effects cs_effects_say(const struct cs_summary *summary)
{
    const struct cs_report *report = summary->report;
    const struct cs_summary_services *services = &summary->services;
    const struct cs_summary_row *database = cs_harm_row(services, CS_HARM_TO_DATABASE);
    const struct cs_summary_row *part = cs_harm_row(services, CS_HARM_TO_CAMERAS);
    part = part != nullptr ? part : cs_harm_row(services, CS_HARM_TO_RECORDINGS);
    if (services->lead == nullptr && database == nullptr && part == nullptr) {
        return without_harm(summary);
    }
    const size_t recording = cs_place_of_class(services, CS_SERVICE_RECORDING);
    struct harms harms = {0};
    const size_t first = place_of_headline(summary);
    const char *lead = nullptr;
    if (services->lead != nullptr &&
        (database == nullptr || database->served->total != services->lead->total)) {
        const struct fate fate = fate_of(summary, first);
        lead = headline_of(summary, &fate);
        add_service(summary, first, &harms);
    }
    add_harm(&harms, cs_harm_sentence(report, database), false);
    if (first > 0 && lead != nullptr) {
        add_service(summary, 0, &harms);
    } else {
        add_log_in(summary, &harms);
    }
    if (recording >= services->interrupted) { /* a recording outage implies the partial loss */
        add_harm(&harms, cs_harm_sentence(report, part), false);
    } else if (recording > 0) {
        add_service(summary, recording, &harms);
    }
    CS_ASSERT(harms.worst != nullptr);
    const bool records = recording >= services->interrupted && recording < services->count;
    return (struct cs_user_effects){lead == nullptr ? harms.worst : lead, harms.worst,
                                    cs_text_keep(report->story->arena, &harms.further),
                                    records ? fixed(report, CS_T_HEAD_RECORDS) : "",
                                    lead != nullptr};
}
