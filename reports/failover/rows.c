/* A row for each test, with its result on each design. */
#include <string.h>

#include "language/english/assessment.h"
#include "language/english/common.h"
#include "language/english/suite.h"
#include "reports/failover/report.h"
#include "reports/run/lead/lead.h"
#include "reports/run/pages.h"
#include "reports/run/spread.h"

/* ---- What happens ---- */

static enum cs_fixed_text text_of_work(const struct cs_run_course *course)
{
    static const enum cs_fixed_text changes[] = {
        [CS_CONFIGURING_NONE] = CS_T_HAPPENS_WORK_DONE,
        [CS_CONFIGURING_PLAIN] = CS_T_HAPPENS_WORK_DONE,
        [CS_CONFIGURING_OFFLINE] = CS_T_HAPPENS_OFFLINE_FIRST,
        [CS_CONFIGURING_WATCHED] = CS_T_HAPPENS_CHANGE_LOST,
        [CS_CONFIGURING_PAUSED] = CS_T_HAPPENS_WHAT_IF};
    if (course->occasion.situation == CS_SITUATION_RESTART) {
        return course->standby != nullptr ? CS_T_HAPPENS_STANDBY
               : course->moves.count > 0  ? CS_T_HAPPENS_TAKEOVER
                                          : CS_T_HAPPENS_BOOT;
    }
    return changes[course->occasion.configuring];
}

static bool has_event(const struct cs_summary *summary, enum cs_event_kind kind)
{
    bool has = false;
    for (size_t i = 0; i < summary->events.count; i++) {
        has |= summary->events.list[i].kind == kind;
    }
    return has;
}

/* Whether log-in returns by itself, so that a move of the roles has helped. */
static bool log_in_recovers(const struct cs_summary *summary)
{
    const struct cs_summary_services *services = &summary->services;
    const size_t place = cs_place_of_class(services, CS_SERVICE_LOG_IN);
    return place >= services->interrupted ||
           cs_ending_of(summary->report->story, cs_doc_longest(services->list[place].served))
                   .state == CS_FINAL_RECOVERED;
}

/* The story may be about recording, although the same failure stops the cluster. */
static enum cs_fixed_text text_of_repair(const struct cs_summary *summary)
{
    const struct cs_run_course *course = &summary->course;
    const bool has_moved = course->moves.count > 0;
    if (has_event(summary, CS_EVENT_QUORUM) && !log_in_recovers(summary)) {
        return CS_T_HAPPENS_QUORUM;
    }
    if (cs_delay_like(course->delays, CS_B_NO_STANDBY) != nullptr) {
        return !log_in_recovers(summary) ? CS_T_HAPPENS_REPAIR
               : has_moved               ? CS_T_HAPPENS_PARTLY
                                         : CS_T_HAPPENS_NO_STANDBY;
    }
    if (has_moved && cs_doc_has_people(summary->report) && log_in_recovers(summary)) {
        return CS_T_HAPPENS_PARTLY;
    }
    return cs_delays_have(course->delays, CS_BLOCKS_EVERY_NODE) &&
                   !cs_delays_have(course->delays, CS_BLOCKS_OPERATOR)
               ? CS_T_HAPPENS_SHARED
           : has_moved ? CS_T_HAPPENS_AFTER_REPAIR
                       : CS_T_HAPPENS_REPAIR;
}

static enum cs_fixed_text text_of(const struct cs_summary *summary)
{
    static const enum cs_fixed_text endings[] = {
        [CS_FINAL_UNINTERRUPTED] = CS_T_HAPPENS_NOTHING,
        [CS_FINAL_RECOVERED] = CS_T_HAPPENS_RETURNS,
        [CS_FINAL_AFTER_REPAIR] = CS_T_HAPPENS_AFTER_REPAIR,
        [CS_FINAL_AFTER_ACTION] = CS_T_HAPPENS_HELP,
        [CS_FINAL_STILL_OUT] = CS_T_HAPPENS_STILL_OUT};
    const struct cs_run_course *course = &summary->course;
    const bool is_of_machine = course->occasion.actions.count > 0 &&
                               cs_is_verb(course->occasion.actions.list[0]->what, CS_V_CRASH);
    switch (course->kind) {
    case CS_COURSE_FAILOVER:
        return course->occasion.situation == CS_SITUATION_CRASHES ? CS_T_HAPPENS_CRASHES
                                                                  : CS_T_HAPPENS_TAKEOVER;
    case CS_COURSE_RESTART:
        return is_of_machine ? CS_T_HAPPENS_BOOT : CS_T_HAPPENS_RESTART;
    case CS_COURSE_STANDBY:
        return CS_T_HAPPENS_STANDBY;
    case CS_COURSE_REPAIR:
        return text_of_repair(summary);
    case CS_COURSE_LIMIT:
        return cs_delay_like(course->delays, CS_B_RETRY) != nullptr && !course->outage->lasts
                   ? CS_T_HAPPENS_LIMIT_WAIT
                   : CS_T_HAPPENS_LIMIT;
    case CS_COURSE_QUORUM:
        return CS_T_HAPPENS_QUORUM;
    case CS_COURSE_UNNOTICED:
        return has_event(summary, CS_EVENT_MONITORING)       ? CS_T_HAPPENS_MONITORING
               : summary->ending.state == CS_FINAL_RECOVERED ? CS_T_HAPPENS_RETURNS
                                                             : CS_T_HAPPENS_UNNOTICED;
    case CS_COURSE_WORK_FAILED:
        return course->occasion.is_change_lost ? CS_T_HAPPENS_CHANGE_LOST
                                               : CS_T_HAPPENS_WORK_FAILED;
    case CS_COURSE_WORK_DONE:
        return text_of_work(course);
    case CS_COURSE_NO_EFFECT:
    case CS_COURSE_OTHER:
    case CS_COURSE_KINDS:
        break;
    }
    const bool is_prompt = course->outage == nullptr ||
                           (course->delays->count == 0 && !course->outage->lasts);
    if (is_prompt && has_event(summary, CS_EVENT_VM_RESTART)) {
        return CS_T_HAPPENS_VM_RESTART;
    }
    if (is_prompt && has_event(summary, CS_EVENT_MIRROR_SWITCH)) {
        return CS_T_HAPPENS_MIRROR;
    }
    return endings[course->outage == nullptr
                       ? summary->ending.state
                       : cs_ending_of(summary->report->story, course->outage).state];
}

static const char *say_course(const struct cs_document *words, const struct cs_summary *summary)
{
    const struct cs_run_course *course = &summary->course;
    const struct cs_delay *wait = course->delays == nullptr
                                      ? nullptr
                                      : cs_delay_like(course->delays, CS_B_RETRY);
    return CS_SAID(words, text_of(summary), {"count", cs_doc_number(words, course->failovers)},
                   {"span", wait == nullptr ? "" : cs_doc_span(summary->report, wait->span)});
}

/* The story of the first design, with the harms that its cell doesn't show; and that of the second,
 * if its result is another. `shown` is the service of the cell. */
static const char *what_happens(const struct cs_overview *overview, size_t place, const char *shown)
{
    const struct cs_document *words = overview->document;
    const struct cs_summary *before = cs_summary_on(overview, place, CS_BEFORE);
    const struct cs_summary *after = cs_summary_on(overview, place, CS_AFTER);
    const struct cs_summary *first = before != nullptr ? before : after;
    const struct cs_served *lead = first->course.served;
    struct cs_text text = {};
    cs_say_sentence(&text, say_course(words, first));
    cs_say_sentence(&text,
                    first->loss == nullptr ? nullptr : cs_doc_fixed(words, CS_T_HAPPENS_LOSS));
    if (cs_summary_has_harm(first) && first->loss == nullptr &&
        (lead == nullptr || !cs_same_text(cs_family_name(words->arena, lead->told->id), shown))) {
        cs_say_sentence(&text, first->worst);
    }
    if (before != nullptr && after != nullptr && text_of(before) != text_of(after) &&
        cs_result_change_of(&overview->tests.list[place]) != CS_RESULT_SAME) {
        char *then = cs_arena_strdup(words->arena, say_course(words, after));
        then[0] = cs_ascii_lower(then[0]);
        cs_say_sentence(
            &text,
            CS_SAID(words, overview->present == CS_BEFORE ? CS_T_HAPPENS_THEN : CS_T_HAPPENS_NOW,
                    {"text", then}));
    }
    return cs_text_keep(words->arena, &text);
}

/* ---- Cells ---- */

static bool is_database_outage(const struct cs_summary_row *row)
{
    return row->served != nullptr && row->served->n_outages > 0 && !cs_row_is_loss(row) &&
           cs_is_part(row->served->told->id, CS_PT_DATABASE);
}

/* The one of a family of services that is out for longest; NULL: none is interrupted. */
static const struct cs_served *worst_of(struct cs_arena *arena, const struct cs_summary *summary,
                                        const char *family)
{
    const struct cs_summary_services *services = &summary->services;
    const struct cs_served *worst = nullptr;
    /* A database that no role has is only among the rows. */
    for (size_t i = 0; i < services->interrupted + services->n_rows; i++) {
        const struct cs_summary_row *row = i < services->interrupted
                                               ? nullptr
                                               : &services->rows[i - services->interrupted];
        const struct cs_served *it = row == nullptr ? services->list[i].served : row->served;
        if (row != nullptr && !is_database_outage(row)) {
            continue;
        }
        const bool is_worse = worst == nullptr ||
                              (!cs_doc_is_still_out(worst) &&
                               (cs_doc_is_still_out(it) || it->longest > worst->longest));
        worst = is_worse && strcmp(cs_family_name(arena, it->told->id), family) == 0 ? it : worst;
    }
    return worst;
}

static cs_time length_of(const struct cs_served *served)
{
    return served == nullptr ? 0 : cs_doc_is_still_out(served) ? CS_TIME_MAX : served->longest;
}

/* The service whose figure a cell has: one that misses its target, else the worst that has one,
 * else that of the table. Sets the names of all that miss. */
static const char *service_for(const struct cs_overview *overview, const struct cs_summary *summary,
                               const char **missing)
{
    const struct cs_document *words = overview->document;
    const struct cs_targets *targets = summary->services.targets;
    const char **names = CS_NEW_ARRAY(words->arena, const char *, targets->count + 1);
    const char *chosen = nullptr;
    size_t count = 0;
    cs_time longest = 0;
    for (size_t i = 0; i < targets->count; i++) {
        const struct cs_target *it = &targets->list[i];
        const char *name = cs_family_name(words->arena, it->subject);
        const cs_time length = length_of(worst_of(words->arena, summary, name));
        if (i < targets->missed && !cs_is_one_of(name, names, count)) {
            names[count++] = name;
        }
        if (it->kind == CS_TARGET_OUTAGE && !cs_target_is_untested(it) && length > longest &&
            (i < targets->missed || targets->missed == 0)) {
            chosen = name;
            longest = length;
        }
    }
    *missing = cs_say_series(words, names, count, CS_T_AND_LAST);
    return chosen != nullptr ? chosen : overview->service;
}

/* The worst repetition, if only some miss a target. NULL: nothing needs saying. */
static const char *note_on(const struct cs_document *words, const struct cs_summary *summary,
                           const struct cs_served *served)
{
    const struct cs_targets *targets = summary->services.targets;
    const struct cs_spread *spread = summary->report->spread;
    for (const struct cs_target *it = targets->list; it < targets->list + targets->missed; it++) {
        const struct cs_spread_service *runs = cs_spread_find(spread, it->subject);
        if (it->kind == CS_TARGET_DATA) {
            return cs_doc_fixed(words, CS_T_SUITE_LOSES_TOO_MUCH);
        }
        if (runs != nullptr && length_of(served) <= it->limit) {
            const cs_time most =
                cs_spread_longest(words->arena, spread, runs)[spread->count - 1].out;
            return CS_SAID(words, CS_T_SUITE_IN_OTHER_RUNS,
                           {"span", cs_doc_span(summary->report, most)});
        }
    }
    return summary->course.kind == CS_COURSE_WORK_FAILED
               ? cs_doc_fixed(words, CS_T_SUITE_NOT_COMPLETED)
               : nullptr;
}

/* Sets the service that the figure is of. */
static struct cs_result_cell cell_of(const struct cs_overview *overview,
                                     const struct cs_summary *summary, const char **service)
{
    const struct cs_document *words = overview->document;
    const struct cs_targets *targets = summary->services.targets;
    const char *missing = nullptr;
    *service = service_for(overview, summary, &missing);
    const struct cs_served *served = worst_of(words->arena, summary, *service);
    const char *named = missing != nullptr ? missing : *service;
    bool is_accepted = targets->missed > 0;
    for (size_t i = 0; i < targets->missed; i++) {
        is_accepted &= targets->list[i].is_accepted;
    }
    bool is_limited = false; /* else a tick would seem to be for the outage */
    for (const struct cs_target *it = targets->list; it < targets->list + targets->count; it++) {
        is_limited |= it->kind == CS_TARGET_OUTAGE && !cs_target_is_untested(it);
    }
    const enum cs_target_result result = cs_test_result(summary);
    return (struct cs_result_cell){
        .figure = served == nullptr             ? cs_doc_fixed(words, CS_T_NO_OUTAGE)
                  : cs_doc_is_still_out(served) ? cs_doc_fixed(words, CS_T_SUITE_NO_END)
                                                : cs_doc_span(summary->report, served->longest),
        .note = note_on(words, summary, served),
        .services = strcmp(named, overview->service) == 0 ? nullptr : named,
        .result = result == CS_TARGET_MET && !is_limited ? CS_TARGET_NONE : result,
        .is_undone = summary->course.kind == CS_COURSE_WORK_FAILED,
        .is_accepted = is_accepted,
        .length = length_of(served)};
}

static void fill_row(struct cs_overview *overview, size_t place)
{
    const struct cs_document *words = overview->document;
    const struct cs_reported_test *test = overview->report->runs[place];
    struct cs_result_row *row = &overview->tests.list[place];
    *row = (struct cs_result_row){.number = cs_doc_number(words, test->number),
                                  .test = test->result->name,
                                  .title = cs_test_title(words->arena, test)};
    const char *shown = nullptr;
    for (int side = overview->sides - 1; side >= 0; side--) {
        const struct cs_summary *summary = cs_summary_on(overview, place, side);
        if (summary != nullptr) {
            row->cells[side] = cell_of(overview, summary, &shown);
        }
    }
    /* A target for lost data is not tested once nothing is lost. */
    struct cs_result_cell *after = &row->cells[CS_AFTER];
    if (row->cells[CS_BEFORE].result == CS_TARGET_MISSED && after->figure != nullptr &&
        after->result == CS_TARGET_NONE) {
        after->result = CS_TARGET_MET;
        after->note = after->length > 0 ? cs_doc_fixed(words, CS_T_SUITE_FOR_DATA) : after->note;
    }
    /* The other design has no expectations, and so none that accepts a miss. */
    struct cs_result_cell *other = &row->cells[1 - overview->present];
    other->is_accepted |= other->result == CS_TARGET_MISSED &&
                          row->cells[overview->present].is_accepted;
    row->happens = what_happens(overview, place, shown);
}

/* ---- The whole ---- */

/* The service that the figures are of: log-in, unless only another has a target; or else what the
 * first test interrupts. */
static const char *table_service(struct cs_arena *arena, const struct cs_failover_report *report)
{
    const char *asked = nullptr;
    for (size_t i = 0; i < report->n_runs; i++) {
        const struct cs_targets *targets = report->runs[i]->summary->services.targets;
        for (const struct cs_target *it = targets->list; it < targets->list + targets->count;
             it++) {
            const bool is_log_in = cs_service_class_of(it->subject) == CS_SERVICE_LOG_IN;
            asked = it->kind == CS_TARGET_OUTAGE && (asked == nullptr || is_log_in) ? it->subject
                                                                                    : asked;
        }
    }
    for (size_t i = 0; asked == nullptr && i < report->n_runs; i++) {
        const struct cs_summary_services *services = &report->runs[i]->summary->services;
        const size_t log_in = cs_place_of_class(services, CS_SERVICE_LOG_IN);
        const struct cs_served *served = log_in < services->count ? services->list[log_in].served
                                                                  : services->lead;
        for (size_t k = 0; served == nullptr && k < services->n_rows; k++) {
            served = is_database_outage(&services->rows[k]) ? services->rows[k].served : nullptr;
        }
        asked = served == nullptr ? nullptr : served->told->id;
    }
    return asked == nullptr ? "" : cs_family_name(arena, asked);
}

bool cs_limits_only_some_types(const struct cs_overview *overview)
{
    const struct cs_judged_designs *judged = overview->report->judged;
    bool has_any = false, has_general = false;
    for (size_t g = 0; judged != nullptr && g < judged->n_target_limits; g++) {
        const bool is_limit = judged->target_limits[g].kind == CS_LIMIT_OUTAGE;
        has_any |= is_limit;
        has_general |= is_limit && judged->target_limits[g].given == CS_AFTER_OTHER;
    }
    return has_any && !has_general;
}

const struct cs_summary *cs_summary_on(const struct cs_overview *overview, size_t place, int side)
{
    return side == overview->present ? overview->report->runs[place]->summary
                                     : overview->others[place];
}

bool cs_is_notable_row(const struct cs_overview *overview, const struct cs_result_row *row)
{
    const enum cs_result_change change = overview->present == CS_AFTER ? cs_result_change_of(row)
                                                                       : CS_RESULT_SAME;
    bool is = change == CS_RESULT_WORSE ||
              (change != CS_RESULT_SAME && overview->document->is_screen);
    for (int side = 0; side < overview->sides; side++) {
        is |= row->cells[side].result == CS_TARGET_MISSED ||
              row->cells[side].result == CS_TARGET_UNDECIDED;
    }
    return is;
}

struct cs_result_table cs_table_for(const struct cs_overview *overview)
{
    const struct cs_document *words = overview->document;
    const bool is_earlier = overview->present == CS_AFTER;
    return (struct cs_result_table){
        cs_doc_fixed(words, CS_T_SUITE_TEST),
        {cs_doc_fixed(words, is_earlier            ? CS_T_SUITE_BEFORE
                             : overview->sides > 1 ? CS_T_SUITE_TODAY
                                                   : CS_T_RESULT),
         overview->sides == 1
             ? nullptr
             : cs_doc_fixed(words, is_earlier ? CS_T_SUITE_AFTER : CS_T_ASSESS_AFTER)},
        !words->is_screen,
        is_earlier && words->is_screen};
}

struct cs_overview cs_overview_of(struct cs_document *document,
                                  const struct cs_failover_report *report)
{
    struct cs_arena *arena = document->arena;
    const bool is_earlier = report->differences != nullptr;
    struct cs_overview it = {
        .document = document,
        .report = report,
        .plan = report->plan == nullptr ? nullptr : cs_assessment_summary_make(arena, report->plan),
        .sides = is_earlier || (report->plan != nullptr && report->plan->assessment->n_steps > 0)
                     ? CS_BOTH
                     : 1,
        .present = is_earlier ? CS_AFTER : CS_BEFORE,
        .service = table_service(arena, report),
        .others = CS_NEW_ARRAY(arena, const struct cs_summary *, report->n_runs + 1),
        .tests = {CS_NEW_ARRAY(arena, struct cs_result_row, report->n_runs + 1), report->n_runs}};
    for (size_t i = 0; i < report->n_runs; i++) {
        it.others[i] = report->runs[i]->other == nullptr ? nullptr
                                                         : cs_summary_make(report->runs[i]->other);
        fill_row(&it, i);
    }
    if (report->judged != nullptr) {
        it.target_limits = cs_limit_rows_of(document, report->judged,
                                            is_earlier ? CS_T_RESULTS_WORST_NOW
                                                       : CS_T_RESULTS_WORST_THEN);
    }
    for (struct cs_result_row *row = it.target_limits.list;
         row < it.target_limits.list + it.target_limits.count; row++) {
        for (int side = 0; side < CS_BOTH; side++) {
            struct cs_result_cell *cell = &row->cells[side];
            cell->services = cs_same_text(cell->services, it.service) ? nullptr : cell->services;
        }
    }
    return it;
}
