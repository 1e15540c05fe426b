/* The parts of the report on drills in their order, for paper and for a terminal. */
#include "language/english/common.h"
#include "language/english/drill.h"
#include "language/english/lead.h"
#include "language/english/report.h"
#include "language/english/suite.h"
#include "language/outcome/story.h"
#include "reports/drill/parts.h"

#define SAY CS_DRILL_SAY

/* The sentences below the headline. */
static const char *explanation(const struct cs_document *document,
                               const struct cs_measurement *measurement)
{
    const cs_time notable_lateness = 10 * CS_SECOND;
    struct cs_text text = {0};
    cs_say_sentence(&text, cs_drill_comparison(document, measurement));
    if (measurement->judgement->exit_status == 1 && measurement->lateness >= notable_lateness) {
        cs_say_sentence(&text,
                        SAY(document, CS_T_DRILL_LATE,
                            {"span", cs_polled_span(document->arena, measurement->lateness)}));
    }
    const struct cs_polled_duration *first = measurement->durations;
    if (measurement->has_manager_start && cs_drill_lead(measurement) == measurement->services &&
        measurement->services[0].downtime.outages == 1) {
        cs_say_sentence(
            &text, SAY(document, CS_T_DRILL_START,
                       {"span", cs_polled_span(document->arena,
                                               (first->length.least + first->length.most) / 2)}));
    }
    return cs_text_keep(document->arena, &text);
}

static enum cs_ink ink_of(int status)
{
    return status == 0 ? CS_INK_GOOD : status == 1 ? CS_INK_BAD : CS_INK_DOUBT;
}

static void add_remark(struct cs_document *document, const struct cs_measurement *measurement)
{
    if (measurement->polls->remark != nullptr) {
        cs_doc_text(document, CS_INK_DOUBT, measurement->polls->remark);
    }
}

/* `number`: of the test in a suite; 0: it is alone. */
static void begin_section(struct cs_document *document, const char *id, size_t number,
                          enum cs_fixed_text title)
{
    cs_doc_section(
        document, number == 0 ? id : cs_arena_printf(document->arena, "%s-%zu", id, number), title);
}

static void add_details(struct cs_document *document, const struct cs_measurement *measurement,
                        size_t number)
{
    begin_section(document, "steps", number, CS_T_WHAT_HAPPENED);
    cs_doc_set_more(document, cs_doc_fixed(document, CS_T_DRILL_CLOCK));
    cs_drill_events(document, measurement);
    begin_section(document, "expectations", number, CS_T_DRILL_EXPECTATIONS);
    if (measurement->description != nullptr) {
        cs_doc_text(document, CS_INK_PLAIN, measurement->description);
    }
    cs_doc_text(document, CS_INK_PLAIN, cs_drill_score(document, measurement));
    cs_drill_expectations(document, measurement, true);
    cs_drill_hand_checks(document, measurement->judgement);
}

static void add_page(struct cs_document *document, const struct cs_measurement *measurement,
                     size_t number)
{
    struct cs_text headline = {0}, text = {0};
    cs_say_sentence(&headline, cs_drill_headline(document, measurement));
    cs_say_sentence(&text, explanation(document, measurement));
    cs_doc_headline(document, CS_INK_BOLD, cs_text_keep(document->arena, &headline),
                    cs_text_keep(document->arena, &text));
    add_remark(document, measurement);
    if (measurement->n_services > 0) {
        begin_section(document, "answer", number, CS_T_PAGE_EFFECT);
        cs_drill_services(document, measurement);
    }
    cs_doc_text(document, ink_of(measurement->judgement->exit_status),
                cs_drill_score(document, measurement));
    cs_drill_expectations(document, measurement, false);
    begin_section(document, "overview", number, CS_T_TIMELINE);
    cs_drill_timeline(document, measurement);
    begin_section(document, "certainty", number, CS_T_PAGE_HOW_SURE);
    cs_drill_certainty(document, measurement);
    if (!document->cover->is_short) {
        cs_doc_part(document, "");
        add_details(document, measurement, number);
    }
}

/* ---- Several records ---- */

static void add_suite_headline(struct cs_document *document, const struct cs_drill_report *report)
{
    size_t failed = 0, open = 0, longer = 0, left_out = 0;
    for (size_t i = 0; i < report->count; i++) {
        const struct cs_measurement *it = report->list[i];
        bool is_longer = false;
        for (size_t k = 0; k < it->n_services; k++) {
            is_longer = is_longer || cs_drill_is_longer(&it->services[k]);
        }
        failed += it->judgement->exit_status == 1;
        open += it->judgement->exit_status > 1;
        longer += is_longer;
        bool has_left_out = false;
        for (size_t k = 0; k < it->judgement->count; k++) {
            has_left_out |= !it->judgement->list[k].is_watched &&
                            it->judgement->list[k].verdict == CS_VERDICT_NOT_EXERCISED;
        }
        left_out += has_left_out ? cs_drill_check_count(document->arena, it->judgement) : 0;
    }
    struct cs_text text = {0};
    if (failed > 0 && open > 0) {
        cs_say_sentence(&text, SAY(document, CS_T_DRILL_SUITE_ALSO_OPEN,
                                   {"count", cs_doc_number(document, open)}));
    }
    cs_say_sentence(&text,
                    SAY(document, longer > 0 ? CS_T_DRILL_SUITE_LONGER : CS_T_DRILL_SUITE_AGREES,
                        {"count", cs_doc_number(document, longer)}));
    if (left_out > 0) {
        cs_say_sentence(&text, SAY(document, CS_T_DRILL_LEFT_OUT,
                                   {"count", cs_doc_number(document, left_out)}));
    }
    cs_doc_headline(document, CS_INK_BOLD,
                    SAY(document,
                        failed > 0 ? CS_T_DRILL_SUITE_FAILS
                        : open > 0 ? CS_T_DRILL_SUITE_OPEN
                                   : CS_T_DRILL_SUITE_PASSES,
                        {"count", cs_doc_number(document, failed > 0 ? failed : open)},
                        {"total", cs_doc_number(document, report->count)}),
                    cs_text_keep(document->arena, &text));
}

/* A line for each different note, with the numbers of the tests that have it. */
static void add_notes(struct cs_document *document, const struct cs_drill_report *report,
                      const char *(*note_of)(const struct cs_document *,
                                             const struct cs_measurement *))
{
    struct note {
        const char *text;
        struct cs_text numbers;
        size_t count;
    } *notes = CS_NEW_ARRAY(document->arena, struct note, report->count);
    struct cs_map *places = cs_map_new(document->arena, report->count);
    size_t count = 0;
    for (size_t i = 0; i < report->count; i++) {
        const char *text = note_of(document, report->list[i]);
        if (text == nullptr || text[0] == '\0') {
            continue;
        }
        struct note *it = &notes[cs_map_find(places, text, (int64_t)count)];
        if (it == &notes[count]) {
            cs_map_put(places, text, (int64_t)count++);
            it->text = text;
        }
        cs_text_printf(&it->numbers, "%s%zu", it->count++ == 0 ? "" : ", ", i + 1);
    }
    for (struct note *it = notes; it < notes + count; it++) {
        cs_doc_text(document, CS_INK_DOUBT,
                    SAY(document, CS_T_DRILL_REMARK_OF,
                        {"count", cs_doc_number(document, it->count)},
                        {"numbers", cs_nodes_and(report->list[0]->simulated,
                                                 cs_text_keep(document->arena, &it->numbers))},
                        {"text", it->text}));
    }
}

static const char *remark_of(const struct cs_document *document,
                             const struct cs_measurement *measurement)
{
    (void)document;
    return measurement->polls->remark;
}

static const char *chapter_of(const struct cs_document *document,
                              const struct cs_drill_report *report, size_t place)
{
    return SAY(document, CS_T_DRILL_CHAPTER, {"number", cs_doc_number(document, place + 1)},
               {"title", report->list[place]->title});
}

static void add_results(struct cs_document *document, const struct cs_drill_report *report)
{
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_SUITE_TEST), CS_ALIGN_START, 3},
        {cs_doc_fixed(document, CS_T_DRILL_SERVICE), CS_ALIGN_START, 0},
        {cs_doc_fixed(document, CS_T_DRILL_MEASURED), CS_ALIGN_END, 0},
        {cs_doc_fixed(document, CS_T_DRILL_SIMULATED), CS_ALIGN_END, 0},
        {cs_doc_fixed(document, CS_T_DRILL_RESULT), CS_ALIGN_START, 0}};
    cs_doc_section(document, "results", CS_T_SUITE_RESULTS);
    cs_doc_table(document, nullptr, columns, CS_LEN(columns));
    for (size_t i = 0; i < report->count; i++) {
        const struct cs_measured_service *lead = cs_drill_lead(report->list[i]);
        const int status = report->list[i]->judgement->exit_status;
        cs_doc_add(document, chapter_of(document, report, i), CS_INK_BOLD, 0);
        cs_doc_add(document, lead == nullptr ? "" : cs_drill_name(document, lead->series),
                   CS_INK_PLAIN, 0);
        cs_doc_add(document, lead == nullptr ? "" : cs_drill_figure(document, lead), CS_INK_BOLD,
                   0);
        cs_doc_add(document, lead == nullptr ? "" : cs_drill_range(document, lead), CS_INK_PLAIN,
                   0);
        cs_doc_add(document,
                   cs_doc_fixed(document, status == 0   ? CS_T_DRILL_SUITE_PASSED
                                          : status == 1 ? CS_T_DRILL_SUITE_FAILED
                                                        : CS_T_DRILL_OPEN),
                   ink_of(status), 0);
    }
}

/* ---- The whole ---- */

/* The note on every page must not call it a simulation. */
static struct cs_document *document_for(struct cs_arena *arena, const struct cs_cover *given)
{
    struct cs_document *document = CS_NEW(arena, struct cs_document);
    struct cs_cover *cover = CS_COPY_ARRAY(arena, given, 1);
    struct cs_language *language = CS_COPY_ARRAY(arena, given->language, 1);
    language->texts[CS_T_SIMULATED] = language->texts[CS_T_DRILL_NOTE];
    cover->language = language;
    *document = (struct cs_document){.arena = arena, .cover = cover, .title = given->title};
    return document;
}

static struct cs_document *tell(const struct cs_result *result, struct cs_arena *arena)
{
    const struct cs_drill_report *report = result->of;
    struct cs_document *document = document_for(arena, report->cover);
    const bool is_suite = report->count > 1;
    if (document->title == nullptr) {
        document->title = SAY(document, is_suite ? CS_T_DRILL_TITLE_SUITE : CS_T_DRILL_TITLE,
                              {"name", report->list[0]->design_title},
                              {"title", report->list[0]->title});
    }
    if (!is_suite) {
        add_page(document, report->list[0], 0);
        return document;
    }
    cs_doc_chapter(document, "summary", cs_doc_fixed(document, CS_T_SUITE_SUMMARY));
    add_suite_headline(document, report);
    add_notes(document, report, remark_of);
    add_results(document, report);
    add_notes(document, report, cs_drill_first_problem);
    add_notes(document, report, cs_drill_limits);
    for (size_t i = 0; i < report->count && !report->cover->is_short; i++) {
        cs_doc_chapter(document, cs_arena_printf(arena, "test-%zu", i + 1),
                       chapter_of(document, report, i));
        add_page(document, report->list[i], i + 1);
    }
    return document;
}

struct cs_result cs_drill_result(const struct cs_drill_report *report)
{
    return (struct cs_result){.of = report, .count = 1, .cover = report->cover, .tell = tell};
}

void cs_drill_print(struct cs_paper *paper, struct cs_arena *arena,
                    const struct cs_measurement *measurement, enum cs_drill_detail detail)
{
    const int status = measurement->judgement->exit_status;
    struct cs_document *document = document_for(arena,
                                                &(struct cs_cover){.language = cs_languages[0]});
    cs_doc_text(document, CS_INK_BOLD, measurement->title);
    add_remark(document, measurement);
    struct cs_text text = {0};
    cs_say_sentence(&text, cs_drill_headline(document, measurement));
    cs_say_sentence(&text, explanation(document, measurement));
    cs_doc_text(document, CS_INK_PLAIN, cs_text_keep(arena, &text));
    if (detail != CS_DRILL_VERDICT) {
        cs_doc_gap(document);
        cs_drill_services(document, measurement);
        cs_doc_gap(document);
    }
    cs_doc_text(document, ink_of(status),
                cs_arena_printf(arena, "%s: %s",
                                status == 0   ? "PASSED"
                                : status == 1 ? "FAILED"
                                              : "UNDECIDED",
                                cs_drill_score(document, measurement)));
    if (detail == CS_DRILL_FIRST_SCREEN) {
        cs_drill_expectations(document, measurement, false);
        cs_drill_probe_failures(document, measurement->polls);
    }
    if (detail == CS_DRILL_EVERYTHING) {
        document->title = nullptr;
        add_details(document, measurement, 0);
        begin_section(document, "certainty", 0, CS_T_PAGE_HOW_SURE);
        cs_drill_certainty(document, measurement);
    }
    cs_screen_print(paper, document);
}

void cs_drill_print_checks(struct cs_paper *paper, struct cs_arena *arena,
                           const struct cs_polled_judgement *judgement)
{
    struct cs_document *document = document_for(arena,
                                                &(struct cs_cover){.language = cs_languages[0]});
    if (judgement->unwatched > 0) {
        cs_paper_gap(paper);
        cs_drill_hand_checks(document, judgement);
        cs_screen_print(paper, document);
    }
}
