/* The table of results: a row for each page. */
#include <string.h>

#include "reports/document/lead/lead.h"
#include "reports/document/spread.h"
#include "reports/suite/report/report.h"

#define FILLED(document, text, ...)                                                                \
    CS_FILLED((document)->arena, (document)->cover->language, (text), __VA_ARGS__)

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
        return course->standby != NULL   ? CS_T_HAPPENS_STANDBY
               : course->moves.count > 0 ? CS_T_HAPPENS_TAKEOVER
                                         : CS_T_HAPPENS_BOOT;
    }
    return changes[course->occasion.configuring];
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
    const bool is_of_machine = course->occasion.deeds.count > 0 &&
                               cs_is_verb(course->occasion.deeds.list[0]->what, CS_V_CRASH);
    switch (course->kind) {
    case CS_COURSE_FAILOVER:
        return course->occasion.situation == CS_SITUATION_CRASHES ? CS_T_HAPPENS_CRASHES
                                                                  : CS_T_HAPPENS_TAKEOVER;
    case CS_COURSE_RESTART:
        return is_of_machine ? CS_T_HAPPENS_BOOT : CS_T_HAPPENS_RESTART;
    case CS_COURSE_STANDBY:
        return CS_T_HAPPENS_STANDBY;
    case CS_COURSE_REPAIR:
        if (cs_delay_like(course->delays, CS_B_NO_STANDBY) != NULL) {
            return course->moves.count > 0 ? CS_T_HAPPENS_PARTLY : CS_T_HAPPENS_NO_STANDBY;
        }
        return cs_delays_have(course->delays, CS_BLOCKS_EVERY_NODE) &&
                       !cs_delays_have(course->delays, CS_BLOCKS_OPERATOR)
                   ? CS_T_HAPPENS_SHARED
               : course->moves.count > 0 ? CS_T_HAPPENS_AFTER_REPAIR
                                         : CS_T_HAPPENS_REPAIR;
    case CS_COURSE_LIMIT:
        return cs_delay_like(course->delays, CS_B_RETRY) != NULL && !course->outage->lasts
                   ? CS_T_HAPPENS_LIMIT_WAIT
                   : CS_T_HAPPENS_LIMIT;
    case CS_COURSE_QUORUM:
        return CS_T_HAPPENS_QUORUM;
    case CS_COURSE_UNNOTICED:
        return summary->ending.state == CS_FINAL_RECOVERED ? CS_T_HAPPENS_RETURNS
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
    for (size_t i = 0; course->outage != NULL && course->delays->count == 0 &&
                       !course->outage->lasts && i < summary->events.count;
         i++) {
        const enum cs_event_kind kind = summary->events.list[i].kind;
        if (kind == CS_EVENT_VM_RESTART || kind == CS_EVENT_MIRROR_SWITCH) {
            return kind == CS_EVENT_VM_RESTART ? CS_T_HAPPENS_VM_RESTART : CS_T_HAPPENS_MIRROR;
        }
    }
    return endings[course->outage == NULL
                       ? summary->ending.state
                       : cs_ending_of(summary->report->story, course->outage).state];
}

/* The harm is named unless it is to `service`, which has a column. */
static const char *what_happens(const struct cs_document *document,
                                const struct cs_suite_page *page, const char *service)
{
    const struct cs_summary *summary = page->tests[0]->summary;
    const struct cs_run_course *course = &summary->course;
    const struct cs_delay *wait = course->delays == NULL
                                      ? NULL
                                      : cs_delay_like(course->delays, CS_B_RETRY);
    struct cs_text text = {0};
    cs_say_sentence(&text,
                    FILLED(document, text_of(summary),
                           {"count", cs_doc_number(document, course->failovers)},
                           {"span", wait == NULL ? "" : cs_doc_span(summary->report, wait->span)}));
    const struct cs_record *repair =
        course->kind == CS_COURSE_REPAIR && course->outage->root != NULL
            ? cs_ending_of(summary->report->story, course->outage).repair
            : NULL;
    if (repair != NULL) { /* the test chooses it, and the outage follows from it */
        const cs_time span = repair->t_us - course->outage->root->t_us;
        cs_say_sentence(&text, FILLED(document, CS_T_HAPPENS_REPAIR_TAKES,
                                      {"span", cs_doc_span(summary->report, span)}));
    }
    cs_say_sentence(&text, summary->loss);
    const char *name = course->served == NULL
                           ? NULL
                           : cs_family_name(document->arena, course->served->told->id);
    bool is_alike = true;
    for (size_t i = 1; i < page->count && name != NULL && !page->is_main; i++) {
        const char *id = page->tests[i]->summary->course.served->told->id;
        is_alike = is_alike && strcmp(name, cs_family_name(document->arena, id)) == 0;
    }
    if (!is_alike && !course->outage->lasts) {
        cs_say_sentence(&text,
                        FILLED(document, CS_T_HAPPENS_TO_OTHERS,
                               {"span", cs_doc_span(summary->report, course->served->longest)}));
    } else if (cs_summary_has_harm(summary) && !cs_same_text(name, service)) {
        cs_say_sentence(&text, summary->worst);
    } else if (cs_summary_has_harm(summary)) {
        cs_say_sentence(&text, summary->further);
    }
    return cs_text_keep(document->arena, &text);
}

/* ---- Cells ---- */

/* The one of a family of services that is out for longest; NULL: none is interrupted. */
static const struct cs_served *worst_of(struct cs_arena *arena, const struct cs_summary *summary,
                                        const char *family)
{
    const struct cs_served *worst = NULL;
    for (size_t i = 0; i < summary->services.interrupted; i++) {
        const struct cs_served *it = summary->services.list[i].served;
        const bool is_worse = worst == NULL ||
                              (!cs_doc_is_still_out(worst) &&
                               (cs_doc_is_still_out(it) || it->longest > worst->longest));
        worst = is_worse && strcmp(cs_family_name(arena, it->told->id), family) == 0 ? it : worst;
    }
    return worst;
}

/* What a reader needs beside the figure: that other runs miss a target which it meets, or that it
 * is one of several outages. NULL: nothing. */
static const char *note_on(const struct cs_document *document, const struct cs_reported_test *test,
                           const struct cs_served *served)
{
    const struct cs_targets *targets = test->summary->services.targets;
    const struct cs_spread *spread = test->run->spread;
    const struct cs_spread_service *runs = spread == NULL
                                               ? NULL
                                               : cs_spread_find(spread, served->told->id);
    for (size_t i = 0; runs != NULL && i < targets->missed; i++) {
        if (cs_target_varies(&targets->list[i]) &&
            cs_is_same_service_family(targets->list[i].subject, served->told->id)) {
            const cs_time most =
                cs_spread_longest(document->arena, spread, runs)[spread->count - 1].out;
            if (most > served->longest) {
                return FILLED(document, CS_T_SUITE_IN_OTHER_RUNS,
                              {"span", cs_doc_span(test->run, most)});
            }
        }
    }
    return served->n_outages > 1 && !cs_doc_is_still_out(served)
               ? FILLED(document, CS_T_SUITE_LONGEST_OF_ALL,
                        {"count", cs_doc_number(document, served->n_outages)})
               : NULL;
}

static void add_outage(struct cs_document *document, const struct cs_suite_page *page,
                       const char *service)
{
    const struct cs_reported_test *test = page->tests[0];
    const struct cs_served *served = NULL;
    for (size_t i = 0; i < (page->is_main ? 1 : page->count); i++) {
        const struct cs_served *own = worst_of(document->arena, page->tests[i]->summary, service);
        if (own != NULL && (served == NULL || own->longest > served->longest)) {
            served = own;
            test = page->tests[i];
        }
    }
    if (served == NULL) {
        cs_doc_add(document, cs_doc_fixed(document, CS_T_FIRST_NONE), CS_INK_PLAIN, 0);
        return;
    }
    cs_doc_add(document,
               cs_doc_is_still_out(served) ? cs_doc_fixed(document, CS_T_SUITE_NO_END)
                                           : cs_doc_span(test->run, served->longest),
               CS_INK_BOLD, 0);
    cs_doc_set_more(document, note_on(document, test, served));
}

static void add_verdict(struct cs_document *document, const struct cs_reported_test *test)
{
    static const struct {
        enum cs_fixed_text text;
        enum cs_ink ink;
    } looks[] = {[CS_TEST_MISSED] = {CS_T_MISSED, CS_INK_BAD},
                 [CS_TEST_UNEXPECTED] = {CS_T_SUITE_CHECK_FAILED, CS_INK_BAD},
                 [CS_TEST_UNDECIDED] = {CS_T_TARGET_OPEN, CS_INK_DOUBT},
                 [CS_TEST_MET] = {CS_T_MET, CS_INK_GOOD},
                 [CS_TEST_NO_TARGET] = {CS_T_SUITE_NO_TARGET, CS_INK_FAINT}};
    const enum cs_test_verdict verdict = cs_test_verdict_of(test);
    const struct cs_targets *targets = test->summary->services.targets;
    const struct cs_target *worst = targets->list;
    for (size_t i = 1; i < targets->missed; i++) {
        worst = targets->list[i].misses > worst->misses ? &targets->list[i] : worst;
    }
    if (verdict == CS_TEST_MISSED && test->result->outcome == CS_OUTCOME_PASSED &&
        test->result->n_accepted > 0) {
        cs_doc_add(document, cs_doc_fixed(document, CS_T_SUITE_MISS_IS_ACCEPTED), CS_INK_BAD, 0);
        return;
    }
    cs_doc_add(document,
               verdict == CS_TEST_MISSED && cs_target_varies(worst)
                   ? cs_target_verdict(test->run, worst)
                   : cs_doc_fixed(document, looks[verdict].text),
               looks[verdict].ink, 0);
}

/* ---- The table ---- */

static void add_row(struct cs_document *document, const struct cs_suite_page *page,
                    const char *service, bool has_verdicts)
{
    const struct cs_reported_test *test = page->tests[0];
    const bool is_shared = page->count > 1 && !page->is_main;
    const bool is_harmless = is_shared && test->summary->course.kind == CS_COURSE_NO_EFFECT;
    cs_doc_add(document, cs_page_numbers(document, page), CS_INK_BOLD, 0);
    cs_doc_add(document,
               is_harmless ? cs_doc_fixed(document, CS_T_SUITE_HARMLESS)
                           : cs_test_title(document->arena, test),
               CS_INK_BOLD, 0);
    if (is_shared && !is_harmless) {
        cs_doc_set_more(document, cs_doc_fixed(document, CS_T_SUITE_SIMILAR));
    }
    cs_doc_add(document, what_happens(document, page, service), CS_INK_PLAIN, 0);
    add_outage(document, page, service);
    if (has_verdicts) {
        add_verdict(document, test);
    }
}

/* The service that the table has a column for: log-in, or else what the first test interrupts. */
static const char *column_service(struct cs_arena *arena, const struct cs_suite_report *report)
{
    const struct cs_summary_services *first = &report->pages->tests[0]->summary->services;
    const size_t log_in = cs_place_of_class(first, CS_SERVICE_LOG_IN);
    const struct cs_served *served = log_in < first->count ? first->list[log_in].served : NULL;
    for (size_t i = 0; served == NULL && i < report->n_pages; i++) {
        served = report->pages[i].tests[0]->summary->services.lead;
    }
    return served == NULL ? "" : cs_family_name(arena, served->told->id);
}

void cs_suite_results(struct cs_document *document, const struct cs_suite_report *report)
{
    const char *service = column_service(document->arena, report);
    bool has_verdicts = false;
    for (size_t i = 0; i < report->n_pages; i++) {
        has_verdicts |= cs_test_verdict_of(report->pages[i].tests[0]) != CS_TEST_NO_TARGET;
    }
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_SUITE_TEST), CS_ALIGN_START, 0},
        {"", CS_ALIGN_START, 2},
        {cs_doc_fixed(document, CS_T_SUITE_HAPPENS), CS_ALIGN_START, 5},
        {service[0] == '\0' ? cs_doc_fixed(document, CS_T_FIRST_LONGEST)
                            : FILLED(document, CS_T_SUITE_LONGEST_OF, {"name", service}),
         CS_ALIGN_END, 0},
        {cs_doc_fixed(document, CS_T_TARGET), CS_ALIGN_START, 0}};
    cs_doc_section(document, "results", CS_T_SUITE_RESULTS);
    cs_doc_table(document, NULL, columns, CS_LEN(columns) - !has_verdicts);
    for (size_t i = 0; i < report->n_pages; i++) {
        add_row(document, &report->pages[i], service, has_verdicts);
    }
}

void cs_suite_targets(struct cs_document *document, const struct cs_suite_report *report)
{
    static const struct {
        enum cs_fixed_text text;
        enum cs_ink ink;
    } looks[CS_OUTCOMES] = {[CS_OUTCOME_PASSED] = {CS_T_MET, CS_INK_GOOD},
                            [CS_OUTCOME_FAILED] = {CS_T_MISSED, CS_INK_BAD},
                            [CS_OUTCOME_UNDECIDED] = {CS_T_TARGET_OPEN, CS_INK_DOUBT},
                            [CS_OUTCOME_SKIPPED] = {CS_T_NOT_TESTED, CS_INK_FAINT}};
    if (report->n_targets == 0) {
        return;
    }
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_SUITE_TEST), CS_ALIGN_START, 0},
        {"", CS_ALIGN_START, 3},
        {cs_doc_fixed(document, CS_T_SUITE_FINDING), CS_ALIGN_START, 5},
        {cs_doc_fixed(document, CS_T_TARGET), CS_ALIGN_START, 0}};
    cs_doc_section(document, "targets", CS_T_SUITE_TARGETS);
    cs_doc_table(document, NULL, columns, CS_LEN(columns));
    for (const struct cs_reported_test *it = report->tests; it < report->tests + report->count;
         it++) {
        const struct cs_suite_case *result = it->result;
        if (result->is_target) {
            const bool is_accepted = result->n_accepted > 0;
            cs_doc_add(document, cs_doc_number(document, it->number), CS_INK_BOLD, 0);
            cs_doc_add(document, result->title, CS_INK_BOLD, 0);
            cs_doc_add(document, result->finding, CS_INK_PLAIN, 0);
            cs_doc_add(document,
                       cs_doc_fixed(document, is_accepted ? CS_T_SUITE_MISS_IS_ACCEPTED
                                                          : looks[result->outcome].text),
                       is_accepted ? CS_INK_BAD : looks[result->outcome].ink, 0);
        }
    }
}
