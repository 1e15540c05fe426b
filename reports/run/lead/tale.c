/* The story below a headline: what was done, what the system did, why that took so long, and how it
 * ended. */
#include <string.h>

#include "language/english/lead.h"
#include "outcome/lookup.h"
#include "outcome/pair.h"
#include "reports/run/lead/lead.h"
#include "reports/run/summary_harms.h"
#include "reports/story/capacity.h"
#include "reports/story/infrastructure.h"
#include "reports/story/replicas.h"
#include "reports/story/until.h"
#include "vocabulary/software.h"

#define FILLED(report, text, ...)                                                                  \
    CS_FILLED((report)->story->arena, (report)->story->language, (text), __VA_ARGS__)

#define SAY(out, report, text, ...) cs_say_sentence((out), FILLED((report), (text), __VA_ARGS__))

enum { MOST_RESTARTS = 2 }; /* restarts of virtual machines that the narrative mentions */

static const char *fixed(const struct cs_report *report, enum cs_fixed_text text)
{
    return report->story->language->texts[text];
}

/* ---- What was done ---- */

static void say_configuring(const struct cs_summary *summary, struct cs_text *out)
{
    static const enum cs_fixed_text texts[] = {
        [CS_CONFIGURING_PLAIN] = CS_T_TALE_CONFIGURES,
        [CS_CONFIGURING_OFFLINE] = CS_T_TALE_CONFIGURES_OFFLINE,
        [CS_CONFIGURING_WATCHED] = CS_T_TALE_CONFIGURES_WATCHED,
        [CS_CONFIGURING_PAUSED] = CS_T_TALE_CONFIGURES_PAUSED};
    const struct cs_occasion *occasion = &summary->course.occasion;
    const bool is_watched = occasion->configuring == CS_CONFIGURING_WATCHED;
    SAY(out, summary->report,
        is_watched && occasion->paused != nullptr ? CS_T_TALE_CONFIGURES_NODE_PAUSED
                                                  : texts[occasion->configuring],
        {"name", occasion->name}, {"node", occasion->paused});
    if (is_watched) {
        cs_say_sentence(out,
                        fixed(summary->report, occasion->is_change_lost ? CS_T_TALE_CHANGE_LOST
                                                                        : CS_T_TALE_CHANGE_LUCKY));
    }
}

/* Adds the details of the situation that the headline omits. */
static void say_occasion(const struct cs_summary *summary, struct cs_text *out)
{
    const struct cs_report *report = summary->report;
    const struct cs_occasion *occasion = &summary->course.occasion;
    const struct cs_records actions = occasion->actions;
    const cs_time span = actions.list[actions.count - 1]->t_us - actions.list[0]->t_us;
    const char *parts = actions.count == 1 && cs_is_part(actions.list[0]->subject, CS_PT_DOMAIN)
                            ? cs_consequences_list(report->story, actions.list[0])
                            : nullptr;
    if (occasion->situation == CS_SITUATION_CRASHES) {
        SAY(out, report, CS_T_TALE_CRASHES, {"name", occasion->name},
            {"count", cs_count_text(report->story, actions.count)},
            {"span", cs_doc_span(report, span)});
    } else if (span > 0) {
        SAY(out, report,
            occasion->situation == CS_SITUATION_RESTART ? CS_T_TALE_RESTARTS_IN_TURN
                                                        : CS_T_TALE_FAIL_IN_TURN,
            {"name", occasion->name}, {"span", cs_doc_span(report, span)});
    } else if (parts != nullptr) {
        SAY(out, report, CS_T_TALE_TAKES_DOWN, {"names", cs_nodes_and(report->story, parts)});
    }
}

static void say_actions(const struct cs_summary *summary, const struct cs_user_effects *effects,
                        struct cs_text *out)
{
    const struct cs_notices *notices = summary->report->notices;
    const enum cs_situation situation = summary->course.occasion.situation;
    for (size_t i = 0; i < notices->count; i++) { /* warn of steps that have no real command */
        if (notices->list[i].kind == CS_NOTICE_NO_COMMAND) {
            cs_say_sentence(out, notices->list[i].brief);
        }
    }
    if (situation == CS_SITUATION_CONFIGURATION) {
        say_configuring(summary, out);
    } else if (effects->has_situation && situation != CS_SITUATION_MAINTENANCE) {
        say_occasion(summary, out);
    } else {
        cs_say_causes(summary, out);
    }
    cs_say_never_available(summary, out);
}

/* ---- What the system did ---- */

/* Whether the step is an automatic recovery that the trigger led to before the outage ended. */
static bool is_reaction(const struct cs_summary *summary, const struct cs_key_event *event)
{
    const struct cs_outage *outage = summary->outage;
    bool recovers = event->kind >= CS_EVENT_VM_RESTART && event->kind < CS_EVENT_DATASTORE;
    for (size_t i = 0; recovers && i < event->count; i++) {
        const struct cs_record *record = event->records[i];
        const struct cs_record *root = cs_story_root(summary->report->story, record);
        bool belongs = outage == nullptr ||
                       (record->t_us <= outage->to &&
                        (root == outage->root ||
                         (event->kind == CS_EVENT_VM_RESTART && record->t_us >= outage->from)));
        if (root->kind == CS_KIND_FAULT && record != summary->ending.help && belongs) {
            return true;
        }
    }
    return false;
}

/* Adds the first automatic recovery of each kind; of VM restarts, up to MOST_RESTARTS. */
static void say_reactions(const struct cs_summary *summary, struct cs_text *out)
{
    size_t said[CS_EVENT_KINDS] = {0};
    for (size_t i = 0; i < summary->events.count; i++) {
        const struct cs_key_event *event = &summary->events.list[i];
        size_t most = event->kind == CS_EVENT_VM_RESTART ? MOST_RESTARTS : 1;
        if (said[event->kind] < most && is_reaction(summary, event)) {
            said[event->kind]++;
            cs_say_sentence(out, event->text);
            cs_say_sentence(out, event->is_shared ? event->repetitions : nullptr);
        }
    }
}

/* Live video outlasts the Management Server until the operators' tokens expire. */
static void say_late_video(const struct cs_summary *summary, struct cs_text *out)
{
    const struct cs_report *report = summary->report;
    size_t place = cs_place_of_class(&summary->services, CS_SERVICE_VIDEO);
    if (cs_outage_is_by_token(report->story, summary->outage)) {
        cs_say_sentence(out, fixed(report, CS_T_TALE_TOKENS));
    } else if (place < summary->services.interrupted) {
        const struct cs_outage *outage = summary->services.list[place].served->outages;
        if (cs_outage_is_by_token(report->story, outage)) {
            cs_say_sentence(out,
                            FILLED(report, CS_T_TALE_LATE_VIDEO,
                                   {"span", cs_doc_span(report, outage->from - summary->zero)}));
        }
    }
}

/* Who took over what, and how long the services then needed. */
static void say_moves(const struct cs_summary *summary, struct cs_text *out)
{
    static const enum cs_fixed_text texts[2][2] = {{CS_T_TALE_TAKE_OVER, CS_T_TALE_TAKES_OVER},
                                                   {CS_T_TALE_MOVES_APART, CS_T_TALE_MOVES}};
    const struct cs_report *report = summary->report;
    const struct cs_run_course *course = &summary->course;
    const struct cs_record *last = course->moves.list[course->moves.count - 1];
    struct cs_few_names roles = {0};
    bool has_one_node = true;
    for (size_t i = 0; i < course->moves.count; i++) {
        cs_few_names_add(&roles, cs_story_name(course->moves.list[i]->subject));
        has_one_node = has_one_node && cs_same_text(course->moves.list[i]->to, last->to);
    }
    const bool of_pair = last->kind != CS_KIND_OWNER;
    const bool is_planned = course->outage->root->kind == CS_KIND_ACTION;
    /* A manual move has already been described as the cause. */
    if (!cs_is_verb(course->outage->root->what, CS_V_MOVE_CLUSTER_GROUP)) {
        SAY(out, report, of_pair ? CS_T_TALE_PARTNER : texts[is_planned][has_one_node],
            {"node", cs_story_name(of_pair ? last->subject : last->to)},
            {"names", cs_few_names_and(report->story, &roles)},
            {"span", cs_doc_span(report, last->t_us - course->outage->root->t_us)});
    }
    if (course->standby == nullptr && course->outage->to - last->t_us >= CS_SECOND) {
        SAY(out, report, CS_T_TALE_START_THERE,
            {"span", cs_doc_span(report, course->outage->to - last->t_us)});
    }
}

static void say_restart(const struct cs_summary *summary, struct cs_text *out)
{
    const struct cs_report *report = summary->report;
    const struct cs_record *restart = summary->course.restart;
    const struct cs_occasion *occasion = &summary->course.occasion;
    if (restart == nullptr) {
        const bool is_machine = cs_is_verb(occasion->actions.list[0]->what, CS_V_CRASH);
        SAY(out, report, is_machine ? CS_T_TALE_BOOTS : CS_T_TALE_RESTARTED,
            {"name", occasion->name});
    } else if (report->story->pair != nullptr) {
        SAY(out, report, CS_T_TALE_RESTARTS_ALL, {"node", cs_story_name(restart->subject)});
    } else {
        SAY(out, report, CS_T_TALE_RESTARTS, {"name", cs_story_name(restart->subject)});
    }
}

/* Whether the service's first `count` outages all ended automatically. */
static bool recovers_each_time(const struct cs_story *story, const struct cs_served *served,
                               size_t count)
{
    for (size_t i = 0; i < count; i++) {
        if (cs_ending_of(story, &served->outages[i]).state != CS_FINAL_RECOVERED) {
            return false;
        }
    }
    return true;
}

/* Describes the crashes up to the one that reaches the failover limit. Returns whether the text
 * mentions the limit. */
static bool say_crashes_to_limit(const struct cs_summary *summary, struct cs_text *out)
{
    const struct cs_report *report = summary->report;
    const struct cs_run_course *course = &summary->course;
    const size_t earlier = (size_t)(course->outage - course->served->outages);
    const size_t crashes =
        cs_records_until(course->occasion.actions, course->outage->from - 1).count;
    cs_time longest = 0;
    for (const struct cs_outage *it = course->served->outages; it < course->outage; it++) {
        longest = it->to - it->from > longest ? it->to - it->from : longest;
    }
    if (earlier == 0 || crashes == 0 ||
        !recovers_each_time(report->story, course->served, earlier) ||
        course->occasion.actions.list[crashes - 1] == course->outage->root) {
        return false;
    }
    SAY(out, report, CS_T_TALE_FIRST_CRASHES, {"count", cs_count_text(report->story, crashes)},
        {"span", cs_doc_span(report, longest)});
    const struct cs_record *refusal = course->refusal;
    if (course->period_hours == 0 || refusal->from == nullptr || refusal->value == 0 ||
        cs_story_root(report->story, refusal) != course->outage->root) {
        return false;
    }
    SAY(out, report, CS_T_TALE_NEXT_CRASH, {"count", refusal->from},
        {"hours", cs_count_text(report->story, (size_t)course->period_hours)});
    return true;
}

static void say_repeated(const struct cs_summary *summary, struct cs_text *out)
{
    const struct cs_report *report = summary->report;
    const struct cs_run_course *course = &summary->course;
    SAY(out, report, CS_T_TALE_EACH_TIME,
        {"count", cs_count_text(report->story, course->served->n_outages)},
        {"span", cs_doc_span(report, course->served->longest)});
    if (course->failovers > 0) {
        SAY(out, report, CS_T_TALE_WITH_FAILOVERS,
            {"count", cs_count_text(report->story, course->failovers)});
    }
}

/* Describes the recovery. Returns whether the return of the service needs no further sentence. */
static bool say_course(const struct cs_summary *summary, struct cs_text *out)
{
    const struct cs_run_course *course = &summary->course;
    const enum cs_course_kind kind = course->kind;
    const enum cs_situation situation = course->occasion.situation;
    if (situation == CS_SITUATION_CONFIGURATION) {
        return true;
    }
    if (kind != CS_COURSE_FAILOVER && kind != CS_COURSE_RESTART && kind != CS_COURSE_WORK_DONE &&
        kind != CS_COURSE_STANDBY) {
        return false;
    }
    const size_t outages = course->served->n_outages;
    if (outages > 1) {
        const bool recovers = recovers_each_time(summary->report->story, course->served, outages);
        if (recovers) {
            say_repeated(summary, out);
        }
        return recovers;
    }
    if (course->moves.count > 0) {
        say_moves(summary, out);
    } else if (kind == CS_COURSE_RESTART) {
        say_restart(summary, out);
    } else if (situation == CS_SITUATION_RESTART && course->standby == nullptr &&
               course->occasion.actions.count == 1) {
        SAY(out, summary->report, CS_T_TALE_BOOTS, {"name", course->occasion.name});
    } else {
        return course->standby != nullptr;
    }
    return true;
}

static bool is_like(const struct cs_statement *delay, enum cs_blocker_id reason)
{
    return strcmp(delay->kind, cs_blocker_types[reason].kind) == 0;
}

/* `text` without its first sentence if `story` already ends with that sentence, as when both name
 * the same cause. */
static const char *without_echo(const struct cs_text *story, const char *text)
{
    const char *rest = strstr(text, ". ");
    const size_t length = rest == nullptr ? strlen(text) : (size_t)(rest + 1 - text);
    const bool is_echo = story->length >= length &&
                         strncmp(story->bytes + story->length - length, text, length) == 0;
    return !is_echo ? text : rest == nullptr ? "" : rest + strlen(". ");
}

/* Whether the story has named the fault that the delay's last sentence is about. */
static bool has_fault_of(const struct cs_text *story, const struct cs_statement *delay)
{
    const char *sentence = strstr(delay->text, ". ");
    return sentence != nullptr && story->length > 0 &&
           strstr(story->bytes, sentence + strlen(". ")) != nullptr;
}

/* Whether the delay is a wait for the cluster's retry after the repair; say_return reports it. */
static bool follows_repair(const struct cs_summary *summary, const struct cs_statement *delay)
{
    const struct cs_record *repair = summary->ending.repair;
    return is_like(delay, CS_B_RETRY) && repair != nullptr && delay->seq > repair->seq;
}

/* Whether the program that crashes is the one whose failover limit the guide describes. */
static bool is_management_server(const struct cs_summary *summary)
{
    return strstr(summary->course.occasion.name, cs_component_types[CS_C_MANAGEMENT_SERVER].name) !=
           nullptr;
}

static void say_delays(const struct cs_summary *summary, struct cs_text *out)
{
    const bool has_limit = summary->course.kind == CS_COURSE_LIMIT &&
                           summary->course.occasion.situation == CS_SITUATION_CRASHES &&
                           say_crashes_to_limit(summary, out);
    for (const struct cs_statement *it = summary->delays.list;
         it < summary->delays.list + summary->delays.count; it++) {
        const bool is_told = (is_like(it, CS_B_LIMIT) && has_limit) ||
                             (is_like(it, CS_B_NO_STANDBY) && summary->pool.text != nullptr) ||
                             (is_like(it, CS_B_FAULT) && has_fault_of(out, it)) ||
                             follows_repair(summary, it);
        cs_say_sentence(out, is_told ? nullptr : without_echo(out, it->text));
        if (has_limit && !is_told && is_like(it, CS_B_RETRY) && is_management_server(summary)) {
            cs_say_sentence(out, fixed(summary->report, CS_T_TALE_RETRY_UNLIKE_GUIDE));
        }
    }
}

static bool has_recording_target(const struct cs_summary *summary)
{
    bool has = false;
    for (size_t i = 0; i < summary->services.count; i++) {
        const struct cs_summary_service *it = &summary->services.list[i];
        has = has || (it->target != nullptr && it->served != nullptr &&
                      cs_is_client(it->served, CS_CLIENT_RECORDING));
    }
    return has;
}

static void say_recorders(const struct cs_summary *summary, struct cs_text *out)
{
    if (summary->pool.text != nullptr) {
        cs_say_sentence(out, summary->pool.text);
    } else if (summary->course.standby != nullptr) {
        SAY(out, summary->report, CS_T_TALE_STANDBY, {"name", summary->course.standby});
    }
    cs_say_sentence(out, summary->pool.delay);
    cs_say_sentence(out, summary->cameras.text);
    cs_say_sentence(out, cs_capacity_text(summary->report->story, summary->report->outages,
                                          has_recording_target(summary)));
}

/* ---- How it ended ---- */

static void say_still_out(const struct cs_summary *summary, const struct cs_user_effects *effects,
                          struct cs_text *out)
{
    const struct cs_report *report = summary->report;
    const struct cs_summary_services *services = &summary->services;
    const char *names = cs_summary_still_out(report, services);
    size_t count = 0;
    for (size_t i = 0; i < services->interrupted; i++) {
        count += cs_doc_is_still_out(services->list[i].served);
    }
    const bool is_in_headline = summary->outage != nullptr && summary->outage->lasts &&
                                (!effects->has_situation ||
                                 summary->course.kind == CS_COURSE_REPAIR);
    for (size_t i = 0; count == 0 && i < services->n_main; i++) {
        const struct cs_summary_row *row = &services->rows[i];
        const char *text = row->harm == nullptr || !cs_served_is_down(row->served)
                               ? nullptr
                               : cs_harm_sentence(report, row);
        const bool is_said = text == nullptr || strcmp(text, effects->worst) == 0 ||
                             strstr(effects->further, text) != nullptr;
        cs_say_sentence(out, is_said ? nullptr : text);
    }
    if (count > 0 && !is_in_headline && strstr(names, ", ") == nullptr) {
        SAY(out, report, CS_T_TALE_STILL_OUT, {"name", names});
    } else if (count > 0 && !is_in_headline) {
        SAY(out, report,
            services->kind == CS_SERVED_CLIENT ? CS_T_TALE_SERVICES_STILL_OUT
                                               : CS_T_TALE_ROLES_STILL_OUT,
            {"count", cs_count_text(report->story, count)},
            {"total", cs_count_text(report->story, services->count)});
    }
    cs_say_sentence(out, cs_retry_is_pending(report->story) ? fixed(report, CS_T_TALE_WILL_RETRY)
                                                            : nullptr);
}

/* The time from the cause of the outage to `help`, the repair or action that ended it. */
static const char *time_to(const struct cs_summary *summary, const struct cs_record *help)
{
    const struct cs_outage *outage = summary->ending.helped;
    const cs_time since = outage->root == nullptr ? outage->from : outage->root->t_us;
    return cs_doc_span(summary->report, help->t_us > since ? help->t_us - since : 0);
}

/* The time from the latest failure of the repaired part to its repair. The part may have failed and
 * been repaired before. */
static const char *time_to_repair(const struct cs_summary *summary, const struct cs_record *repair)
{
    const struct cs_story *story = summary->report->story;
    const struct cs_record *root = summary->ending.helped->root, *before = nullptr;
    const char *part = repair->kind == CS_KIND_REPAIR ? repair->subject : repair->object;
    if (root == nullptr || part == nullptr) {
        return time_to(summary, repair);
    }
    const struct cs_records repairs = cs_records_about(story, CS_KIND_REPAIR, part);
    for (size_t i = 0; i < repairs.count && repairs.list[i] < repair; i++) {
        before = strcmp(repairs.list[i]->what, repair->what) == 0 ? repairs.list[i] : before;
    }
    const struct cs_records faults = cs_records_after(cs_records_about(story, CS_KIND_FAULT, part),
                                                      before != nullptr && before > root ? before
                                                                                         : root);
    const bool is_of_root = cs_same_text(root->subject, part) &&
                            (before == nullptr || before < root);
    return !is_of_root && faults.count > 0 && faults.list[0] < repair
               ? cs_doc_span(summary->report, repair->t_us - faults.list[0]->t_us)
               : time_to(summary, repair);
}

static void say_repair(const struct cs_summary *summary, struct cs_text *out)
{
    const struct cs_record *repair = summary->ending.repair;
    const struct cs_record *root = summary->ending.helped->root;
    const enum cs_verb_id verb = cs_verb_named(repair->what);
    const bool is_power = (verb == CS_V_POWER_ON || verb == CS_V_REPAIR_DOMAIN) &&
                          root != nullptr && root->kind == CS_KIND_FAULT &&
                          cs_story_failure_type(summary->report->story, root) != CS_AFTER_STORAGE;
    SAY(out, summary->report,
        verb == CS_V_THAW ? CS_T_TALE_THAW
        : is_power        ? CS_T_TALE_POWER_BACK
        : verb == CS_V_POWER_ON && root != nullptr && root->kind == CS_KIND_ACTION
            ? CS_T_TALE_SWITCHED_ON
            : CS_T_TALE_REPAIR,
        {"span", time_to_repair(summary, repair)});
}

static void say_action(const struct cs_summary *summary, struct cs_text *out)
{
    const struct cs_report *report = summary->report;
    const struct cs_record *help = summary->ending.help;
    const bool starts = help->object != nullptr &&
                        (cs_is_told_action(help, CS_KIND_ACTION, CS_V_START_CLUSTER_GROUP) ||
                         cs_is_told_action(help, CS_KIND_ACTION, CS_V_START_CLUSTER_RESOURCE));
    if (starts) {
        SAY(out, report,
            summary->ending.repair != nullptr ? CS_T_TALE_THEN_STARTS : CS_T_TALE_STARTS,
            {"name", cs_story_name(help->object)}, {"span", time_to(summary, help)});
        return;
    }
    struct cs_text action = {0};
    cs_action_words_alone(report->story, help, &action);
    SAY(out, report, CS_T_TALE_STEPS_IN, {"span", time_to(summary, help)});
    cs_say_sentence(out, cs_text_keep(report->story->arena, &action));
}

/* Whether only earlier recordings were still unavailable at the final repair or action. */
static bool only_recordings_wait(const struct cs_summary *summary)
{
    const struct cs_harms *harms = &summary->services.harms;
    bool waits = false;
    for (const struct cs_harm *it = harms->list; it < harms->list + harms->count; it++) {
        const struct cs_served *time = it->time;
        if (time->n_outages > 0 &&
            time->outages[time->n_outages - 1].to >= summary->ending.help->t_us) {
            if (it->object != CS_HARM_TO_RECORDINGS) {
                return false;
            }
            waits = true;
        }
    }
    return waits;
}

/* `is_told`: the narrative has already described the automatic recovery. */
static void say_return(const struct cs_summary *summary, bool is_told, struct cs_text *out)
{
    const struct cs_report *report = summary->report;
    const struct cs_final *ending = &summary->ending;
    if (ending->help == nullptr) {
        const bool is_split = cs_pair_is_split(report->story, report->story->horizon);
        cs_say_sentence(out, is_split  ? fixed(report, CS_T_TALE_BACK_SPLIT)
                             : is_told ? nullptr
                                       : fixed(report, CS_T_TALE_BACK));
        return;
    }
    if (ending->repair != nullptr) {
        say_repair(summary, out);
    }
    bool waits = false;
    for (size_t i = 0; i < summary->delays.count; i++) {
        if (follows_repair(summary, &summary->delays.list[i])) {
            cs_say_sentence(out, summary->delays.list[i].text);
            waits = ending->state == CS_FINAL_AFTER_REPAIR;
        }
    }
    if (ending->state == CS_FINAL_AFTER_ACTION) {
        say_action(summary, out);
    }
    const cs_time rest = ending->last->to - ending->help->t_us;
    SAY(out, report,
        ending->last->from > ending->helped->to     ? CS_T_TALE_BACK_IN_THE_END
        : waits                                     ? CS_T_TALE_BACK_AFTER_REPAIR
        : rest > 0 && only_recordings_wait(summary) ? CS_T_TALE_RECORDINGS_BACK
        : rest > 0                                  ? CS_T_TALE_BACK_LATER
                                                    : CS_T_TALE_BACK_WITH_IT,
        {"span", cs_doc_span(report, rest > 0 ? rest : 0)});
}

static void say_ending(const struct cs_summary *summary, const struct cs_user_effects *effects,
                       bool is_told, struct cs_text *out)
{
    const struct cs_report *report = summary->report;
    const struct cs_story *story = report->story;
    const enum cs_final_state state = summary->ending.state;
    if (state == CS_FINAL_STILL_OUT) {
        say_still_out(summary, effects, out);
        return;
    }
    if (state == CS_FINAL_UNINTERRUPTED) {
        const bool is_news = effects->has_situation && summary->risks.count > 0;
        cs_say_sentence(out, is_news ? fixed(report, CS_T_TALE_RISK_REMAINS) : nullptr);
        return;
    }
    if (summary->course.occasion.situation != CS_SITUATION_CONFIGURATION) {
        say_return(summary, is_told, out);
    }
    if (summary->outage != nullptr && !story->is_real && cs_replicas_text(story) != nullptr &&
        cs_records_of(story, CS_KIND_LOSS).count == 0) {
        cs_say_sentence(out, fixed(report, CS_T_TALE_NO_LOSS));
    }
}

const char *cs_tale_say(const struct cs_summary *summary, const struct cs_user_effects *effects)
{
    struct cs_arena *arena = summary->report->story->arena;
    struct cs_text text = {0};
    say_actions(summary, effects, &text);
    bool is_told = false;
    if (summary->course.kind == CS_COURSE_UNNOTICED) { /* monitoring comes after the long wait */
        say_delays(summary, &text);
        say_reactions(summary, &text);
    } else {
        say_reactions(summary, &text);
        is_told = say_course(summary, &text);
        say_delays(summary, &text);
    }
    say_recorders(summary, &text);
    const char *others = cs_other_workstations(summary);
    cs_say_sentence(
        &text, others != nullptr && strstr(effects->further, others) == nullptr ? others : nullptr);
    say_late_video(summary, &text);
    say_ending(summary, effects, is_told, &text);
    cs_say_sentence(
        &text, cs_loss_reason(summary->report, cs_harm_row(&summary->services, CS_HARM_TO_DATA)));
    return cs_without_vendor(arena, cs_text_keep(arena, &text));
}
