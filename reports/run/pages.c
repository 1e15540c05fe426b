/* The pages behind that of the run: what happened, and what the result rests on. */
#include "reports/run/pages.h"

#include <inttypes.h>
#include <string.h>

#include "language/english/brief.h"
#include "language/english/common.h"
#include "language/english/report.h"
#include "outcome/index.h"
#include "outcome/lookup.h"
#include "reports/run/advice.h"
#include "reports/run/lead/page.h"
#include "reports/story/infrastructure.h"

#define FILLED(document, text, ...)                                                                \
    CS_FILLED((document)->arena, (document)->cover->language, (text), __VA_ARGS__)

const char *cs_doc_advice_effect(const struct cs_document *document, const struct cs_advice *advice,
                                 size_t missed)
{
    bool is_run = document->report != nullptr && !advice->is_of_slower_run; /* others may not */
    enum cs_fixed_text all = advice->overlaps ? CS_T_LEAD_FIXES_ALONE : CS_T_LEAD_FIXES_ALL;
    enum cs_fixed_text text = advice->trades_data       ? CS_T_LEAD_FIXES_BUT
                              : advice->fixes >= missed ? (is_run ? CS_T_LEAD_FIXES_RUN : all)
                              : advice->fixes > 0       ? CS_T_LEAD_FIXES
                                                        : CS_T_LEAD_FIXES_NONE;
    if (missed == 0 || advice->kind != CS_ADVICE_CHANGE) {
        return advice->effect;
    }
    return CS_FILLED(document->arena, document->cover->language, text, {"effect", advice->effect});
}

/* What was tested, where no recommendation was tried. */
static void add_procedure(struct cs_document *document, const struct cs_summary *summary)
{
    const struct cs_told_actions *actions = document->actions;
    if (actions->count == 0) {
        return;
    }
    cs_doc_section(document, "tested", CS_T_LEAD_TESTED);
    cs_doc_steps(document);
    for (size_t i = 0; i < summary->events.count; i++) {
        const struct cs_key_event *event = &summary->events.list[i];
        if (event->kind <= CS_EVENT_ACTION || event->kind == CS_EVENT_OMITTED) {
            cs_doc_add(document, cs_summary_clock(summary->report->story, summary->zero, event->at),
                       CS_INK_PLAIN, 0);
            cs_doc_add(document, event->text, CS_INK_PLAIN, event->records[0]->seq);
            cs_doc_set_more(document, event->repetitions[0] == '\0' ? nullptr : event->repetitions);
        }
    }
    (void)cs_doc_drop_if_empty(document);
}

/* The recommendations that the page of the run has no room for. */
static void add_further_advice(struct cs_document *document, const struct cs_summary *summary)
{
    const struct cs_advice_list *advice = document->report->advice;
    cs_doc_section(document, "further", CS_T_LEAD_OTHER_CHANGES);
    cs_doc_recommendations(document);
    for (size_t i = 0; i < advice->count && i < CS_SUMMARY_ADVICE; i++) {
        const struct cs_advice *it = &advice->list[i];
        if (it != cs_page_advice(summary)) {
            cs_doc_add(document, it->title, CS_INK_BOLD, 0);
            cs_doc_add(document, cs_doc_advice_effect(document, it, it->missed), CS_INK_PLAIN, 0);
            cs_doc_add(document, cs_advice_drawbacks(document->arena, it), CS_INK_FAINT, 0);
        }
    }
    cs_doc_drop_titled_if_empty(document);
}

static void add_diagram(struct cs_document *document, const struct cs_summary *summary)
{
    cs_doc_section(document, "plan", CS_T_DESIGN);
    cs_doc_set_more(document, summary->moment_name);
    cs_doc_picture(document, CS_PICTURE_DESIGN_BRIEF,
                   cs_doc_fixed(document, CS_T_LEAD_DESIGN_SHOWS));
}

static void add_happened(struct cs_document *document, const struct cs_summary *summary)
{
    cs_doc_section(document, "steps", CS_T_WHAT_HAPPENED);
    cs_doc_set_more(document, summary->clock);
    cs_doc_key_events(document, summary, true);
    if (summary->events.count == 0) {
        cs_doc_text(document, CS_INK_PLAIN, cs_doc_fixed(document, CS_T_STORY_NONE));
    }
}

void cs_doc_add_origin(struct cs_document *document)
{
    const struct cs_story *story = document->report->story;
    const struct cs_record *date = cs_story_set(story, story->cluster, "Imported", 0);
    const struct cs_record *notes = cs_story_set(story, story->cluster, "Description", 0);
    if (date == nullptr || date->to == nullptr) {
        return;
    }
    const char *text = notes == nullptr ? nullptr : notes->to;
    if (text == nullptr || strstr(text, date->to) == nullptr) {
        cs_doc_add(document,
                   CS_FILLED(document->arena, document->cover->language, CS_T_LEAD_LIMIT_IMPORTED,
                             {"date", date->to}),
                   CS_INK_PLAIN, 0);
    }
    if (text != nullptr) {
        cs_doc_add(document,
                   CS_FILLED(document->arena, document->cover->language, CS_T_LEAD_LIMIT_DESIGN,
                             {"text", text}),
                   CS_INK_PLAIN, 0);
    }
}

bool cs_assumes_intact_storage(const struct cs_story *story)
{
    const struct cs_records faults = cs_records_of(story, CS_KIND_FAULT);
    bool fails = false;
    for (size_t i = 0; i < faults.count; i++) {
        const struct cs_record *fault = faults.list[i];
        fails = fails ||
                (!cs_is_consequence(fault) && (cs_is_verb(fault->what, CS_V_FAIL_DISK) ||
                                               cs_is_verb(fault->what, CS_V_FAIL_STORAGE)));
    }
    return fails && !story->is_real && cs_records_of(story, CS_KIND_LOSS).count == 0;
}

static void add_limits(struct cs_document *document, const struct cs_summary *summary)
{
    const struct cs_spread *spread = document->report->spread;
    cs_doc_section(document, "limits", CS_T_LIMITATIONS);
    cs_doc_list(document);
    cs_doc_add(document, cs_doc_fixed(document, CS_T_LEAD_LIMIT_SIMULATED), CS_INK_PLAIN, 0);
    cs_doc_add(document,
               spread == nullptr
                   ? cs_doc_fixed(document, CS_T_LEAD_LIMIT_ONE_RUN)
                   : CS_FILLED(document->arena, document->cover->language,
                               summary->services.n_rows == 0 ? CS_T_LEAD_LIMIT_NO_RANGE
                                                             : CS_T_LEAD_LIMIT_RUNS,
                               {"count", cs_doc_number(document, spread->count)}),
               CS_INK_PLAIN, 0);
    bool has_roles = cs_story_has_cluster(document->report->story);
    cs_doc_add(
        document,
        cs_doc_fixed(document, has_roles ? CS_T_LEAD_LIMIT_PLACEMENT : CS_T_LEAD_LIMIT_FAILURES),
        CS_INK_PLAIN, 0);
    if (summary->outage != nullptr && cs_assumes_intact_storage(document->report->story)) {
        cs_doc_add(document, cs_doc_fixed(document, CS_T_LEAD_LIMIT_DATA), CS_INK_PLAIN, 0);
    }
    cs_doc_add_origin(document);
}

static void add_command(struct cs_document *document)
{
    const struct cs_report *report = document->report;
    const char *digest = cs_arena_printf(document->arena, "%016" PRIx64,
                                         report->story->trace->digests.bytes);
    cs_doc_section(document, "reproduce", CS_T_LEAD_REPRODUCE);
    if (report->replay[0] == '\0') {
        cs_doc_text(document, CS_INK_PLAIN, cs_doc_fixed(document, CS_T_REPRODUCE_NONE));
    } else {
        cs_doc_command(document, report->replay);
    }
    if (document->cover->is_full) {
        cs_doc_text(document, CS_INK_FAINT, FILLED(document, CS_T_LEAD_DIGEST, {"digest", digest}));
    }
}

void cs_doc_summary_pages(struct cs_document *document, const struct cs_summary *summary)
{
    enum { MOST_STEPS_BESIDE = 10 }; /* A longer column has no room below the diagram. */
    cs_doc_run_page(document, summary, &(struct cs_page_place){0});
    cs_doc_part(document, "");
    add_diagram(document, summary);
    if (summary->events.count > MOST_STEPS_BESIDE) {
        add_happened(document, summary);
        cs_doc_glance(document);
    } else {
        cs_doc_columns(document, 55);
        add_happened(document, summary);
        cs_doc_column(document);
        cs_doc_glance(document);
        cs_doc_columns_end(document);
    }
    if (document->report->advice == nullptr) {
        add_procedure(document, summary);
    } else {
        add_further_advice(document, summary);
    }
    cs_doc_main_assumptions(document, summary);
    add_limits(document, summary);
    if (cs_has_appendix(document->cover)) {
        add_command(document);
    }
    cs_doc_main_sources(document, summary);
}
