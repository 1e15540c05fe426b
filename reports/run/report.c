/* Puts the sections of a run's report in their order. */
#include "reports/run/report.h"

#include <string.h>

#include "language/english/advice.h"
#include "language/english/appendix.h"
#include "language/english/common.h"
#include "language/english/report.h"
#include "outcome/lookup.h"
#include "reports/run/clock.h"
#include "reports/run/pages.h"

struct cs_report cs_report_make(const struct cs_story *story, const struct cs_judgement *judgement,
                                const struct cs_cover *cover, const char *replay)
{
    if ((story->is_real || !cs_story_has_cluster(story)) && cover != nullptr) {
        struct cs_story *own_story = CS_COPY_ARRAY(story->arena, story, 1);
        struct cs_cover *own_cover = CS_COPY_ARRAY(story->arena, cover, 1);
        own_story->language = cs_story_language(story, story->language);
        own_cover->language = cs_story_language(story, cover->language);
        story = own_story;
        cover = own_cover;
    }
    struct cs_report report = {
        .story = story, .judgement = judgement, .cover = cover, .replay = replay};
    report.outages = cs_outages_find(story);
    report.notices = cs_notices_find(story, report.outages);
    return report;
}

const char *cs_doc_title(const struct cs_report *report)
{
    const char *scenario = report->n_others > 0 ? nullptr : report->story->begin->rule;
    return report->cover->title != nullptr              ? report->cover->title
           : scenario != nullptr && scenario[0] != '\0' ? scenario
                                                        : nullptr;
}

/* A comparison of simulated runs with traces of real clusters says that it has both. */
static const struct cs_report *with_origins(const struct cs_report *report)
{
    bool is_mixed = false;
    for (size_t i = 0; i < report->n_others; i++) {
        is_mixed |= report->others[i]->story->is_real != report->story->is_real;
    }
    if (!is_mixed) {
        return report;
    }
    struct cs_arena *arena = report->story->arena;
    struct cs_report *own = CS_COPY_ARRAY(arena, report, 1);
    struct cs_cover *cover = CS_COPY_ARRAY(arena, report->cover, 1);
    struct cs_language *language = CS_COPY_ARRAY(arena, cover->language, 1);
    const char **texts = language->texts;
    texts[CS_T_SIMULATED] = texts[CS_T_LIMIT_MODEL] = texts[CS_T_PARTLY_SIMULATED];
    cover->language = language;
    own->cover = cover;
    return own;
}

/* For a section that other documents have under a title that this one's summary has taken. */
static void add_as(struct cs_document *document, void add(struct cs_document *document),
                   enum cs_fixed_text title)
{
    size_t first = document->count;
    add(document);
    if (document->count > first) {
        document->blocks[first].words[0].text = cs_doc_fixed(document, title);
    }
}

static void add_appendix(struct cs_document *document)
{
    cs_doc_part(document, cs_doc_fixed(document, CS_T_APPENDIX));
    cs_doc_test_section(document);
    cs_doc_timeline_section(document);
    cs_doc_outages_section(document);
    cs_doc_phases_section(document);
    cs_doc_happened_section(document);
    cs_doc_verdicts_section(document);
    cs_doc_review_section(document);
    if (!document->report->story->is_real) {
        cs_doc_assumed_section(document);
    }
    add_as(document, cs_doc_design_section, CS_T_APPENDIX_DESIGN);
    cs_doc_events_section(document);
    cs_doc_advice_list(document, document->report->advice, CS_T_APPENDIX_ADVICE,
                       CS_T_ADVICE_METHOD);
    cs_doc_terms_section(document);
}

struct cs_document *cs_document_make(const struct cs_report *report)
{
    report = with_origins(report);
    struct cs_document *document = CS_NEW(report->story->arena, struct cs_document);
    document->arena = report->story->arena;
    document->cover = report->cover;
    document->report = report;
    document->title = cs_doc_title(report);
    if (document->title == nullptr) {
        document->title = CS_FILLED(document->arena, report->cover->language,
                                    report->n_others > 0 ? CS_T_COMPARISON_TITLE : CS_T_TITLE,
                                    {"scenario", report->n_others > 0
                                                     ? cs_doc_compared(report)
                                                     : report->story->begin->what});
    }
    document->actions = cs_told_actions_find(report->story);
    document->clock = cs_clock_of(report);
    if (report->n_others > 0) {
        cs_doc_comparison(document);
        return document;
    }
    const struct cs_summary *summary = cs_summary_make(report);
    cs_doc_summary_pages(document, summary);
    if (cs_has_appendix(report->cover)) {
        add_appendix(document);
    }
    return document;
}
