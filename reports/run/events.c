#include <inttypes.h>
#include <stdio.h>

#include "language/english/common.h"
#include "language/english/report.h"
#include "outcome/index.h"
#include "reports/run/clock.h"
#include "reports/run/summary.h"

static void add_event(struct cs_document *document, const struct cs_record *event)
{
    char clock[48];
    char id[24];
    struct cs_text about = {0};
    (void)snprintf(id, sizeof id, "%" PRId64, event->value);
    if (event->object != nullptr) {
        cs_story_who(document->report->story, event->object, &about);
    }
    cs_doc_add(document,
               cs_clock_translate(document->clock, cs_clock_text(event->t_us, clock, sizeof clock)),
               CS_INK_FAINT, event->seq);
    cs_doc_add(document, cs_story_name(event->subject), CS_INK_PLAIN, 0);
    cs_doc_add(document, id, CS_INK_BOLD, event->seq);
    cs_doc_add(document, event->from, CS_INK_PLAIN, 0);
    cs_doc_add(document, about.bytes, CS_INK_PLAIN, 0);
    cs_doc_add(document, cs_language_reason(document->report->cover->language, event->what),
               CS_INK_PLAIN, 0);
    cs_text_free(&about);
}

static void begin_table(struct cs_document *document, const char *caption)
{
    const struct cs_column columns[] = {{cs_doc_fixed(document, CS_T_TIME), CS_ALIGN_END, 0},
                                        {cs_doc_fixed(document, CS_T_NODE), CS_ALIGN_START, 0},
                                        {cs_doc_fixed(document, CS_T_EVENT_ID), CS_ALIGN_END, 0},
                                        {cs_doc_fixed(document, CS_T_LEVEL), CS_ALIGN_START, 0},
                                        {cs_doc_fixed(document, CS_T_COMPONENT), CS_ALIGN_START, 3},
                                        {cs_doc_fixed(document, CS_T_MEANING), CS_ALIGN_START, 4}};
    cs_doc_table(document, caption, columns, CS_LEN(columns));
}

static const char *filled(const struct cs_document *document, enum cs_fixed_text text, size_t count,
                          size_t shown)
{
    return CS_FILLED(document->arena, document->report->cover->language, text,
                     {"count", cs_arena_printf(document->arena, "%zu", count)},
                     {"shown", cs_arena_printf(document->arena, "%zu", shown)});
}

/* A long list stands on paper with its first lines alone; the page has those after them folded. */
void cs_doc_events_section(struct cs_document *document)
{
    enum { FIRST = 80 };
    const struct cs_records events = cs_records_of(document->report->story, CS_KIND_EVENT);
    size_t count = events.count;
    size_t most = count < CS_DOC_MOST_LINES ? count : CS_DOC_MOST_LINES;
    cs_doc_section(document, "events", CS_T_WINDOWS_EVENTS);
    cs_doc_text(document, CS_INK_PLAIN,
                cs_doc_fixed(document, count == 0 ? CS_T_EVENTS_NONE : CS_T_EVENTS_INTRO));
    if (count > FIRST) {
        cs_doc_text(document, CS_INK_DOUBT, filled(document, CS_T_EVENTS_CUT, count, FIRST));
    }
    begin_table(document, nullptr);
    for (size_t i = 0; i < most; i++) {
        if (i == FIRST) {
            begin_table(document, filled(document, CS_T_EVENTS_AFTER, most - FIRST, 0));
            cs_doc_set_depth(document, CS_DEPTH_SCREEN);
        }
        add_event(document, events.list[i]);
    }
    (void)cs_doc_drop_if_empty(document);
}

/* ---- For the customer ---- */
