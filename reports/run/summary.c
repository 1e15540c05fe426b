/* The summary of a run: its headline, why it took so long, how it ended, and what is at risk. */
#include "reports/run/summary.h"

#include <string.h>

#include "language/english/appendix.h"
#include "language/english/brief.h"
#include "language/english/common.h"
#include "language/english/first.h"
#include "language/english/lead.h"
#include "language/english/report.h"
#include "language/outcome/risks.h"
#include "outcome/delays.h"
#include "outcome/index.h"
#include "outcome/infrastructure.h"
#include "outcome/lookup.h"
#include "reports/run/advice.h"
#include "reports/run/lead/lead.h"
#include "reports/run/summary_harms.h"
#include "reports/run/summary_quorum.h"
#include "reports/story/cameras.h"
#include "reports/story/control_room.h"
#include "reports/story/story.h"
#include "vocabulary/failure_types.h"
#include "vocabulary/software.h"

#define FILLED(report, text, ...)                                                                  \
    CS_FILLED((report)->story->arena, (report)->story->language, (text), __VA_ARGS__)

static const char *fixed(const struct cs_report *report, enum cs_fixed_text text)
{
    return report->story->language->texts[text];
}

static const char *number(const struct cs_report *report, size_t value)
{
    return cs_arena_printf(report->story->arena, "%zu", value);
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
    const struct cs_outage *first = nullptr;
    for (size_t i = 0; i < report->outages->count; i++) {
        const struct cs_served *served = &report->outages->served[i];
        if (served->n_outages > 0 && served->outages[0].root != nullptr &&
            (first == nullptr || served->outages[0].from < first->from)) {
            first = &served->outages[0];
        }
    }
    if (first != nullptr) {
        return first->root;
    }
    const struct cs_told_actions *actions = cs_told_actions_find(report->story);
    return actions->count == 0 ? nullptr : cs_story_root(report->story, actions->list[0].times[0]);
}

/* Planned work begins with what prepares it: the actions of the hour before. */
static cs_time zero_of(const struct cs_report *report, const struct cs_record *cause)
{
    if (cause == nullptr || cause->kind != CS_KIND_ACTION) {
        return cause == nullptr ? 0 : cause->t_us;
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
        if (strstr(phase->basis, marks[i].mark) != nullptr) {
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

/* ---- Delays, risks and notices ---- */

/* Whether the record with this number counts towards a limit. */
static bool is_count(const struct cs_story *story, uint64_t seq)
{
    const struct cs_record *record = cs_story_cause(
        story, &(struct cs_record){.seq = seq + 1, .cause = seq});
    return record != nullptr && record->kind == CS_KIND_COUNT;
}

/* Whether the record says that a start or repair found nothing left to do. */
static bool is_needless_help(const struct cs_summary *summary, uint64_t seq)
{
    const struct cs_story *story = summary->report->story;
    const struct cs_record *idle = seq == 0 ? nullptr : cs_trace_find(story->trace, seq);
    const struct cs_record *action = idle == nullptr ? nullptr : cs_story_cause(story, idle);
    return action != nullptr && action->kind == CS_KIND_ACTION && action->t_us == idle->t_us &&
           cs_is_repair(action->what) && summary->ending.state != CS_FINAL_STILL_OUT;
}

static void add_notices(struct cs_summary *summary, const struct cs_notices *notices,
                        const char *kind)
{
    const struct cs_report *report = summary->report;
    const bool configures = summary->course.occasion.situation == CS_SITUATION_CONFIGURATION;
    struct cs_statements *statements = &summary->notices;
    for (size_t i = 0; i < notices->count; i++) {
        const struct cs_notice *notice = &notices->list[i];
        /* The story has what-ifs, the fate of a configuration change, and limits. */
        bool is_told = notice->kind == CS_NOTICE_NO_COMMAND ||
                       (notice->kind == CS_NOTICE_UNDONE &&
                        (configures || is_needless_help(summary, notice->seq))) ||
                       (notice->kind == CS_NOTICE_TO_KNOW && is_count(report->story, notice->seq));
        if (notice->brief != nullptr && !is_told) {
            struct cs_text text = {0};
            cs_say_sentence(&text, cs_without_vendor(report->story->arena, notice->brief));
            statements->list[statements->count++] = (struct cs_statement){
                kind, cs_text_keep(report->story->arena, &text), notice->seq,
                notice->kind == CS_NOTICE_ASSUMED};
        }
    }
}

const struct cs_outage *cs_outage_to_explain(const struct cs_served *served)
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
        bool of_pool = of_standby && summary->pool.text != nullptr;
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
                                                                  it->blocker.record->seq, false};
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
    add_notices(summary, report->notices, "notice");
    const char *operators = cs_control_rooms_text(report->story, report->outages, report->judgement,
                                                  report->control_rooms);
    if (operators != nullptr) {
        summary->notices.list[summary->notices.count++] = (struct cs_statement){"caveat", operators,
                                                                                0, true};
    }
    add_notices(summary, caveats, "caveat");
    for (size_t i = 0; i < risks.count;) {
        const uint64_t seq = risks.list[i].record->seq;
        const char *text = cs_without_vendor(arena, cs_risk_text(report->story, &risks, &i));
        summary->risks.list[summary->risks.count++] = (struct cs_statement){"risk", text, seq,
                                                                            false};
    }
    summary->delays.list = CS_NEW_ARRAY(arena, struct cs_statement, CS_BLOCKER_TYPES);
    if (summary->outage != nullptr) {
        add_delays(summary, summary->services.lead, summary->outage);
    }
    const struct cs_summary_row *database = cs_harm_row(&summary->services, CS_HARM_TO_DATABASE);
    if (database != nullptr) {
        add_delays(summary, database->served, cs_outage_to_explain(database->served));
    }
    /* The headline also names log-in, and the first service that is still out. Each may have other
     * blockers than the lead. */
    size_t log_in = cs_place_of_class(&summary->services, CS_SERVICE_LOG_IN);
    bool is_first = true;
    for (size_t i = 0; i < summary->services.interrupted; i++) {
        const struct cs_served *served = summary->services.list[i].served;
        bool is_out = cs_doc_is_still_out(served);
        if (i == log_in || (is_out && is_first)) {
            add_delays(summary, served, cs_outage_to_explain(served));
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
        {"name", lead == nullptr ? "" : cs_without_vendor(report->story->arena, lead->told->name)});
}

/* The state that explains the outage: what it waited in, else the one in which it ended. Without
 * an outage, the state while the fault lasts. */
static void find_moment(struct cs_summary *summary)
{
    const struct cs_story *story = summary->report->story;
    const struct cs_outage *outage = summary->outage;
    set_moment(summary, story->horizon, CS_T_MOMENT_END);
    if (outage != nullptr && outage->lasts) {
        return;
    }
    const struct cs_record *help = outage == nullptr ? nullptr : cs_ending_of(story, outage).help;
    for (size_t i = cs_story_place(story, outage == nullptr ? summary->zero : outage->from);
         i < story->trace->count; i++) {
        const struct cs_record *record = &story->trace->records[i];
        if (outage != nullptr && record->t_us > outage->to) {
            break;
        }
        if (outage != nullptr && record->kind == CS_KIND_COUNT &&
            cs_same_text(record->to, "refused") && strcmp(record->what, "FailoverThreshold") == 0) {
            set_moment(summary, record->t_us, CS_T_MOMENT_LIMIT);
            return;
        }
        bool is_repair = record->kind == CS_KIND_REPAIR && !cs_is_consequence(record) &&
                         (outage == nullptr || help != nullptr);
        if ((is_repair || record == help) && record->t_us > summary->zero) {
            set_moment(summary, record->t_us - 1,
                       is_repair ? CS_T_MOMENT_BEFORE_REPAIR : CS_T_MOMENT_BEFORE_ACTION);
            return;
        }
    }
    if (outage != nullptr) {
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
        if (target != nullptr && target->verdict == CS_VERDICT_FAIL && !is_rarely_missed(target)) {
            return &services->rows[i];
        }
    }
    return &services->rows[cs_row_is_loss(services->rows) ? 1 : 0];
}

static bool is_missed_alike(const struct cs_report *report, const struct cs_summary_row *one,
                            const struct cs_summary_row *other)
{
    return one->served != nullptr && other->served != nullptr && other->target != nullptr &&
           cs_is_same_service_family(one->served->told->id, other->served->told->id) &&
           other->target->verdict == CS_VERDICT_FAIL && one->target->runs > 1 &&
           other->target->misses == one->target->misses &&
           cs_same_text(cs_target_qualifier(one->target), cs_target_qualifier(other->target)) &&
           cs_same_text(cs_target_limit(report, one->target),
                        cs_target_limit(report, other->target));
}

/* That target, and how many are missed. */
static void say_missed(struct cs_summary *summary)
{
    const struct cs_report *report = summary->report;
    const struct cs_summary_services *services = &summary->services;
    summary->missed = summary->shortfall = "";
    if (services->targets->missed == 0) {
        return;
    }
    const struct cs_summary_row *row = most_missed(services);
    size_t servers = 0; /* that miss the same limit as often */
    for (const struct cs_summary_row *it = services->rows; it < services->rows + services->n_rows;
         it++) {
        servers += is_missed_alike(summary->report, row, it) ? it->count : 0;
    }
    const char *name = row->name;
    if (servers > row->count) {
        name = cs_arena_printf(report->story->arena, "%s%s",
                               cs_summary_name(report, services, row->served, servers),
                               cs_target_qualifier(row->target));
    }
    const size_t count = cs_targets_asked(services->targets, CS_VERDICT_FAIL);
    const char *text = cs_target_missed(report, row->target, name, true);
    summary->missed = count == 1 ? text
                                 : FILLED(report, CS_T_HEAD_MISSED_SEVERAL, {"text", text},
                                          {"verdict", summary->verdict});
    struct cs_text sentences = {0};
    cs_say_sentence(&sentences, cs_target_missed(report, row->target, name, false));
    if (count > 1) {
        cs_say_sentence(
            &sentences,
            FILLED(report, CS_T_TALE_MISSED_SEVERAL, {"count", number(report, count)},
                   {"total", number(report, cs_targets_asked(services->targets, CS_VERDICTS))}));
    }
    summary->shortfall = cs_text_keep(report->story->arena, &sentences);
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
    return summary->trigger != nullptr && summary->trigger->kind == CS_KIND_ACTION;
}

/* What failed besides targets, or could not be checked; NULL: nothing. Expectations are for
 * testers, so only a full report has them. */
static const char *problem_of(const struct cs_summary *summary)
{
    const struct cs_report *report = summary->report;
    const struct cs_score failed = cs_doc_score(report->judgement, CS_VERDICT_FAIL);
    const struct cs_targets *targets = summary->services.targets;
    const bool has_all = report->cover != nullptr && report->cover->is_full;
    size_t expectations = has_all ? failed.expectations - targets->failures : 0;
    if (failed.documented + failed.always > 0) {
        return fixed(report, CS_T_LEAD_FAILED_RULES);
    }
    if (expectations > 0) {
        return FILLED(report, CS_T_LEAD_FAILED_EXPECTATIONS,
                      {"count", number(report, expectations)});
    }
    if (report->judgement->exit_status > 1 &&
        (has_all || targets->undecided > 0 || report->judgement->is_incomplete)) {
        const char *unknown = cs_targets_unknown(report);
        return unknown != nullptr ? FILLED(report, CS_T_SENTENCE, {"text", unknown})
                                  : fixed(report, targets->is_cut_short ? CS_T_LEAD_CUT_SHORT
                                                                        : CS_T_LEAD_UNDECIDED);
    }
    bool undone = cs_doc_answer_of(report).text == CS_T_ANSWER_PASS_UNDONE;
    if (summary->course.occasion.situation == CS_SITUATION_CONFIGURATION) {
        return nullptr; /* its headline says whether the change succeeds */
    }
    if (undone && has_work(summary)) {
        return fixed(report, CS_T_LEAD_UNDONE);
    }
    bool is_news = false;
    for (size_t i = 0; undone && i < report->notices->count; i++) {
        const struct cs_notice *notice = &report->notices->list[i];
        is_news = is_news ||
                  (notice->kind == CS_NOTICE_UNDONE && !is_needless_help(summary, notice->seq));
    }
    /* What people lose matters more, and the story has the action. */
    return (is_news || report->judgement->no_effect_count > 0) && !cs_summary_has_harm(summary)
               ? fixed(report, CS_T_LEAD_NO_EFFECT)
               : nullptr;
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
    if (!limits_data && cs_harm_row(services, CS_HARM_TO_DATA) != nullptr) {
        return FILLED(report, CS_T_TARGETS_NONE_FOR_DATA, {"verdict", verdict});
    }
    for (size_t i = 0; i < services->count; i++) {
        const struct cs_summary_service *it = &services->list[i];
        if (it->served == services->lead && !it->lacks_workstation &&
            (it->target == nullptr || cs_target_is_untested(it->target))) {
            const enum cs_client_id client = cs_client_of(it->served->told->id);
            return FILLED(report, CS_T_TARGETS_NONE_FOR_OUTAGE, {"verdict", verdict},
                          {"name", client == CS_CLIENT_RECORDING
                                       ? fixed(report, CS_T_LEAD_RECORDING)
                                       : it->served->told->name});
        }
    }
    return verdict;
}

/* Sentences, of which any may be NULL or "". */
static const char *paragraph(const struct cs_report *report, const char *first, const char *second,
                             const char *third)
{
    struct cs_text text = {0};
    cs_say_sentence(&text, first);
    cs_say_sentence(&text, second);
    cs_say_sentence(&text, third);
    return cs_text_keep(report->story->arena, &text);
}

/* A change that is lost matters more than its outage. */
static void say_lead(struct cs_summary *summary)
{
    const struct cs_report *report = summary->report;
    const struct cs_occasion *occasion = &summary->course.occasion;
    const struct cs_user_effects effects = cs_effects_say(summary);
    const char *quorum = cs_summary_quorum_text(summary);
    /* A lost quorum leads only if users notice nothing, and no situation is known. */
    const bool is_news = quorum != nullptr && summary->services.lead == nullptr &&
                         !cs_summary_has_harm(summary) && !effects.has_situation;
    const char *tale = paragraph(report, cs_tale_say(summary, &effects), is_news ? nullptr : quorum,
                                 nullptr);
    summary->procedure = cs_advised_procedure(report);
    summary->worst = effects.worst;
    summary->further = effects.further;
    summary->impact = summary->services.lead == nullptr && quorum != nullptr
                          ? paragraph(report, quorum, effects.worst, effects.further)
                          : paragraph(report, effects.worst, effects.further, effects.recording);
    summary->lead = occasion->is_change_lost ? fixed(report, CS_T_IF_CHANGE_FAILS)
                    : is_news                ? quorum
                                             : effects.lead;
    summary->explanation = summary->lead == effects.lead
                               ? paragraph(report, effects.further, tale, effects.recording)
                           : summary->lead == quorum
                               ? paragraph(report, effects.worst, effects.further, tale)
                               : paragraph(report, tale, summary->impact, nullptr);
}

static void set_headline(struct cs_summary *summary)
{
    const struct cs_report *report = summary->report;
    bool misses = summary->missed[0] != '\0';
    bool loses_data = misses && most_missed(&summary->services)->target->kind == CS_TARGET_DATA;
    const char *problem = loses_data ? summary->shortfall : summary->problem;
    bool is_cut_short = report->judgement->exit_status > 1 &&
                        summary->services.targets->is_cut_short;
    bool leads = problem != nullptr && (loses_data || !(misses || is_cut_short));
    const char *first = paragraph(report, leads ? problem : summary->lead, nullptr, nullptr);
    summary->headline = summary->loss != nullptr ? summary->loss : first;
    summary->sentence = paragraph(report,
                                  paragraph(report, summary->loss != nullptr ? first : nullptr,
                                            leads ? summary->lead : problem, nullptr),
                                  summary->explanation, loses_data ? nullptr : summary->shortfall);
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
    if (lead != nullptr) {
        summary->outage = cs_outage_to_explain(lead);
    }
    summary->trigger = summary->outage == nullptr ? first : summary->outage->root;
    summary->first_cause = first == nullptr ? 0 : first->t_us;
    summary->zero = zero_of(report, first);
    summary->clock = fixed(report, first == nullptr               ? CS_T_LEAD_SINCE_START
                                   : first->kind == CS_KIND_FAULT ? CS_T_LEAD_SINCE
                                                                  : CS_T_CLOCK_WORK);
    summary->events = cs_key_events_find(report, &summary->services);
    summary->ending = cs_summary_ending(report, &summary->services);
    summary->course = cs_course_find(summary);
    summary->pool = cs_pool_find(report->story, report->outages);
    summary->cameras = cs_camera_loss_find(report->story, report->outages);
    find_statements(summary);
    find_moment(summary);
    say_lead(summary);
    summary->verdict = verdict_of(report, &summary->services);
    say_missed(summary);
    summary->tone = tone_of(summary);
    summary->loss = cs_harm_sentence(report, cs_harm_row(&summary->services, CS_HARM_TO_DATA));
    summary->problem = problem_of(summary);
    set_headline(summary);
    return summary;
}
