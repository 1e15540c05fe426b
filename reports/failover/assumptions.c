/* One list of all that the tests assume, for the customer to confirm. */
#include <string.h>

#include "language/english/brief.h"
#include "language/english/common.h"
#include "language/english/infrastructure.h"
#include "language/english/suite.h"
#include "reports/failover/report.h"
#include "reports/run/pages.h"
#include "reports/story/infrastructure.h"
#include "sim/base/map.h"

struct assumption {
    const char *what, *value;
    bool *tests;    /* by number: those whose outage it is a part of */
    bool is_chosen; /* by the test, as the time of a repair is */
};

struct list {
    const struct cs_overview *overview;
    struct assumption *items;
    size_t count;
    struct cs_map *places;
};

/* "Start: Management Server" for "start: Management Server on N2": it takes as long on any node. */
static const char *without_node(const struct cs_document *words, const char *text)
{
    const char *node = strstr(text, " on ");
    return cs_doc_sentence(words, node == nullptr || strchr(node + strlen(" on "), ' ') != nullptr
                                      ? text
                                      : cs_arena_text(words->arena, text, (size_t)(node - text)));
}

static void add_phase(struct list *list, const struct cs_document *words, size_t number,
                      const struct cs_phase *phase)
{
    const char *range = phase->is_chosen ? nullptr : cs_phase_range(words->report, phase);
    const char *what = without_node(words, cs_doc_phase_text(words, phase));
    const char *value = range != nullptr ? range
                                         : cs_doc_span(words->report, phase->to - phase->from);
    /* A part of a wait is as long as the rest of it leaves. */
    const char *key = cs_join(words, what, "|", range);
    int64_t place = cs_map_find(list->places, key, -1);
    if (place < 0) {
        place = (int64_t)list->count;
        cs_map_put(list->places, key, place);
        CS_APPEND(words->arena, list->items, list->count) = (struct assumption){
            what, value, CS_NEW_ARRAY(words->arena, bool, list->overview->tests.count + 1),
            phase->is_chosen};
    }
    list->items[place].tests[number] = true;
}

/* Of the services that the test's page has a row for. A part below a second decides nothing. */
static void add_phases(struct list *list, const struct cs_reported_test *test)
{
    const struct cs_summary_services *services = &test->summary->services;
    const struct cs_document words = {
        .arena = list->overview->document->arena, .cover = test->run->cover, .report = test->run};
    /* The steps of a procedure follow each other, so their times are no assumptions. */
    const bool is_procedure = test->summary->course.occasion.situation ==
                              CS_SITUATION_CONFIGURATION;
    for (const struct cs_summary_row *row = services->rows; row < services->rows + services->n_main;
         row++) {
        if (row->served == nullptr || row->harm != nullptr || row->served->n_outages == 0 ||
            cs_doc_longest(row->served)->lasts) {
            continue;
        }
        const struct cs_phases *phases = cs_phases_find(test->run->story, row->served,
                                                        cs_doc_longest(row->served));
        for (const struct cs_phase *it = phases->list; it < phases->list + phases->count; it++) {
            if (!it->parallel && it->to - it->from >= CS_SECOND &&
                (it->is_chosen ? !is_procedure : cs_phase_source(it) == CS_T_FIRST_ASSUMED)) {
                add_phase(list, &words, test->number, it);
            }
        }
    }
}

static void add_times(const struct cs_overview *overview)
{
    enum { USUAL = 64 };
    struct cs_document *document = overview->document;
    struct list list = {.overview = overview, .places = cs_map_new(document->arena, USUAL)};
    for (size_t i = 0; i < overview->report->n_runs; i++) {
        add_phases(&list, overview->report->runs[i]);
    }
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_LEAD_PART), CS_ALIGN_START, 3},
        {cs_doc_fixed(document, CS_T_SUITE_ASSUMED), CS_ALIGN_END, 0},
        {cs_doc_fixed(document, CS_T_SUITE_MATTERS_IN), CS_ALIGN_START, 2}};
    cs_doc_table(document, nullptr, columns, CS_LEN(columns));
    for (int chosen = 1; chosen >= 0; chosen--) {
        for (const struct assumption *it = list.items; it < list.items + list.count; it++) {
            if (it->is_chosen == (chosen == 1)) {
                cs_tell_cell(document, it->what);
                cs_tell_cell(document, it->value);
                cs_tell_cell(document, cs_tests_named(document, it->tests, overview->tests.count));
            }
        }
    }
    (void)cs_doc_drop_if_empty(document);
}

/* ---- Sentences ---- */

/* Adds it to the list that was begun last, unless that has it. */
static void add_once(struct cs_document *document, const char *text)
{
    const struct cs_block *list = &document->blocks[document->count - 1];
    bool is_new = text != nullptr;
    for (size_t i = 0; is_new && i < list->n_words; i++) {
        is_new = strcmp(list->words[i].text, text) != 0;
    }
    if (is_new) {
        cs_doc_add(document, text, CS_INK_PLAIN, 0);
    }
}

static void add_placeholders(const struct cs_overview *overview)
{
    enum { MOST = 12 };
    struct cs_document *document = overview->document;
    const struct cs_failover_report *report = overview->report;
    const char **names = nullptr;
    size_t count = 0;
    /* Of a series, such as REC1 to REC200, the first and the last are enough. */
    for (size_t first = 0, last = 0; first < report->n_placeholders; first = ++last) {
        const char *name = report->placeholders[first];
        const size_t stem = strcspn(name, "0123456789");
        while (report->n_placeholders > MOST && last + 1 < report->n_placeholders &&
               strncmp(name, report->placeholders[last + 1], stem) == 0) {
            last++;
        }
        const char *text = last == first ? name
                                         : CS_SAID(document, CS_T_FIRST_TO_LAST, {"first", name},
                                                   {"last", report->placeholders[last]});
        CS_APPEND(document->arena, names, count) = text;
    }
    if (count > 0) {
        add_once(document,
                 CS_SAID(document, CS_T_SUITE_PLACEHOLDERS,
                         {"names", cs_say_series(document, names, count, CS_T_AND_LAST)}));
    }
}

static void add_design_facts(struct cs_document *document, const struct cs_story *story)
{
    static const struct {
        const char *setting;
        enum cs_fixed_text text;
    } settings[] = {{"WindowsServer", CS_T_SUITE_ASSUMED_WINDOWS},
                    {"Product", CS_T_SUITE_ASSUMED_PRODUCT},
                    {"Version", CS_T_SUITE_ASSUMED_VERSION},
                    {"Edition", CS_T_SUITE_ASSUMED_EDITION}};
    for (size_t i = 0; i < story->n_sets; i++) {
        const struct cs_record *set = story->sets[i];
        for (size_t k = 0; set->to != nullptr && set->rule != nullptr && k < CS_LEN(settings);
             k++) {
            if (strcmp(set->what, settings[k].setting) == 0 &&
                strncmp(set->rule, "assumed", strlen("assumed")) == 0) {
                add_once(document, CS_SAID(document, settings[k].text, {"value", set->to}));
            }
        }
    }
    const struct cs_design_facts facts = cs_infrastructure_facts(story);
    for (size_t i = 0; i < facts.count; i++) {
        if (facts.list[i].label == CS_T_FACT_ASSUMED_PLACES) {
            add_once(document,
                     CS_SAID(document, CS_T_SUITE_ASSUMED_PLACES, {"names", facts.list[i].text}));
        }
    }
}

void cs_failover_assumptions(const struct cs_overview *overview)
{
    struct cs_document *document = overview->document;
    const struct cs_failover_report *report = overview->report;
    cs_doc_section(document, "matters", CS_T_SUITE_ASSUMPTIONS);
    cs_doc_list(document);
    add_placeholders(overview);
    add_design_facts(document, report->runs[0]->run->story);
    for (size_t i = 0; i < report->n_runs; i++) {
        const struct cs_summary *summary = report->runs[i]->summary;
        if (summary->outage != nullptr && cs_assumes_intact_storage(summary->report->story)) {
            add_once(document, cs_doc_fixed(document, CS_T_LEAD_LIMIT_DATA));
        }
        for (size_t k = 0; k < summary->notices.count; k++) {
            const struct cs_statement *it = &summary->notices.list[k];
            add_once(document, it->is_assumption ? it->text : nullptr);
        }
    }
    if (overview->target_limits.count > 0) {
        add_once(document, cs_doc_fixed(document, CS_T_SUITE_ASSUMED_RATES));
    }
    (void)cs_doc_drop_if_empty(document);
    add_times(overview);
}
