/* The order of the parts on the page of a run. */
#include "reports/run/lead/page.h"

#include "language/english/common.h"
#include "language/english/first.h"
#include "language/english/lead.h"
#include "reports/run/advice.h"
#include "reports/run/lead/lead.h"
#include "reports/run/pages.h"

#define FILLED(document, text, ...)                                                                \
    CS_FILLED((document)->arena, (document)->cover->language, (text), __VA_ARGS__)

static void begin_section(struct cs_document *document, const struct cs_page_place *place,
                          const char *id, enum cs_fixed_text title)
{
    cs_doc_section(
        document,
        place->suffix == nullptr ? id : cs_arena_printf(document->arena, "%s%s", id, place->suffix),
        title);
}

void cs_doc_procedure_steps(struct cs_document *document, const char *server)
{
    static const enum cs_fixed_text steps[] = {CS_T_PROCEDURE_OFFLINE, CS_T_PROCEDURE_CONFIGURE,
                                               CS_T_PROCEDURE_ONLINE};
    cs_doc_steps(document);
    for (size_t i = 0; i < CS_LEN(steps); i++) {
        cs_doc_add(document, cs_arena_printf(document->arena, "%zu.", i + 1), CS_INK_PLAIN, 0);
        cs_doc_add(document, FILLED(document, steps[i], {"name", server}), CS_INK_PLAIN, 0);
        cs_doc_set_more(document,
                        i == 0 ? cs_doc_fixed(document, CS_T_PROCEDURE_OFFLINE_MORE) : nullptr);
    }
}

static void add_story(struct cs_document *document, const struct cs_summary *summary,
                      const struct cs_page_place *place)
{
    const struct cs_occasion *occasion = &summary->course.occasion;
    cs_doc_headline(document, CS_INK_BOLD, summary->headline,
                    summary->sentence[0] == '\0' ? nullptr : summary->sentence);
    if (occasion->configuring == CS_CONFIGURING_OFFLINE || cs_is_wrong_procedure(occasion)) {
        begin_section(document, place, "procedure", CS_T_PAGE_PROCEDURE);
        cs_doc_procedure_steps(document, occasion->name);
        struct cs_text text = {};
        cs_say_sentence(&text, summary->procedure == nullptr
                                   ? nullptr
                                   : FILLED(document, CS_T_PROCEDURE_PLAN,
                                            {"span", cs_doc_span(summary->report,
                                                                 summary->procedure->planned)}));
        cs_say_sentence(&text, occasion->configuring != CS_CONFIGURING_PAUSED
                                   ? cs_doc_fixed(document, CS_T_TALE_NO_PAUSE)
                                   : nullptr);
        if (text.length > 0) {
            cs_doc_text(document, CS_INK_PLAIN, cs_text_keep(document->arena, &text));
        }
    }
    if (occasion->configuring == CS_CONFIGURING_OFFLINE) {
        begin_section(document, place, "without", CS_T_PAGE_WITHOUT);
        cs_doc_text(document, CS_INK_PLAIN,
                    place->without != nullptr ? place->without
                                              : cs_doc_fixed(document, CS_T_PROCEDURE_WITHOUT));
    }
}

static void add_effects(struct cs_document *document, const struct cs_summary *summary,
                        const struct cs_page_place *place)
{
    const struct cs_summary_services *services = &summary->services;
    begin_section(document, place, "answer", CS_T_PAGE_EFFECT);
    if (services->n_rows == 0) {
        cs_doc_text(document, CS_INK_PLAIN,
                    cs_doc_fixed(document, services->kind == CS_SERVED_CLIENT
                                               ? CS_T_FIRST_NOBODY
                                               : CS_T_FIRST_NO_ROLE));
    } else if (summary->verdict[0] != '\0') {
        cs_doc_set_more(document, summary->verdict);
    }
    cs_doc_services(document, summary, 0);
    cs_doc_failures(document, "");
    cs_doc_cautions(document, summary, false);
}

/* Whether to show "What to do". Not if the procedure's steps replace that section, or if no advice
 * was computed for the run. */
static bool has_advice(const struct cs_summary *summary)
{
    const struct cs_occasion *occasion = &summary->course.occasion;
    return summary->report->advice != nullptr && !cs_is_wrong_procedure(occasion) &&
           (occasion->configuring != CS_CONFIGURING_OFFLINE || summary->missed[0] != '\0');
}

void cs_doc_run_page(struct cs_document *document, const struct cs_summary *summary,
                     const struct cs_page_place *place)
{
    CS_ASSERT(document->report == summary->report);
    add_story(document, summary, place);
    if (summary->trigger != nullptr || cs_summary_has_harm(summary)) {
        begin_section(document, place, "overview", CS_T_TIMELINE);
        cs_doc_picture(document, CS_PICTURE_STORY, cs_doc_fixed(document, CS_T_STORY_SHOWS));
    }
    add_effects(document, summary, place);
    if (place->add_sections != nullptr) {
        place->add_sections(document, place->argument);
    }
    if (has_advice(summary)) {
        begin_section(document, place, "advice", CS_T_PAGE_TO_DO);
        cs_doc_what_to_do(document, summary);
    }
    if (place->suffix == nullptr) { /* several pages share one list of assumptions */
        begin_section(document, place, "certainty", CS_T_PAGE_HOW_SURE);
        cs_doc_how_sure(document, summary);
    }
}
