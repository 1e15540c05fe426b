#include "reports/document/appendix.h"

#include <string.h>

#include "reports/document/advice.h"
#include "reports/document/pages.h"
#include "reports/document/review_summary.h"
#include "reports/document/sources.h"

#define FILLED(document, text, ...)                                                                \
    CS_FILLED((document)->arena, (document)->cover->language, (text), __VA_ARGS__)

/* ---- Services ---- */

const char *cs_doc_service_names(const struct cs_report *report, const char *const *ids,
                                 size_t count)
{
    const struct cs_story *story = report->story;
    struct cs_text names = {0};
    for (size_t i = 0; i < count; i++) {
        const char *server = cs_service_server(ids[i]);
        bool goes_on = i > 0 && server != NULL && cs_service_server(ids[i - 1]) != NULL &&
                       cs_is_same_service_family(ids[i - 1], ids[i]);
        bool ends_servers = i > 0 && !goes_on && cs_service_server(ids[i - 1]) != NULL;
        cs_text_printf(&names, "%s%s",
                       i == 0         ? ""
                       : ends_servers ? "; "
                                      : ", ",
                       goes_on ? server : cs_service_name(story->arena, story->language, ids[i]));
    }
    return cs_text_keep(story->arena, &names);
}

/* Those without an outage that lost a part of what they deliver, or those that lost nothing. */
static void name_uninterrupted(struct cs_document *document, const struct cs_summary *summary,
                               bool partly)
{
    const struct cs_summary_services *services = &summary->services;
    const char **ids = CS_NEW_ARRAY(document->arena, const char *, services->count + 1);
    size_t count = 0;
    for (size_t i = services->interrupted; i < services->count; i++) {
        const struct cs_served *served = services->list[i].served;
        bool is_for_sessions = served->partial == NULL &&
                               cs_served_unhurt(document->report->story, document->report->outages,
                                                served) != served->told->name;
        if ((served->partial != NULL) == partly && !is_for_sessions) {
            ids[count++] = served->told->id;
        }
    }
    if (count > 0) {
        cs_doc_text(document, CS_INK_PLAIN,
                    FILLED(document, partly ? CS_T_APPENDIX_PARTLY : CS_T_NEVER_OUT,
                           {"names", cs_doc_service_names(document->report, ids, count)}));
    }
}

static void add_services(struct cs_document *document, const struct cs_summary *summary)
{
    cs_doc_section(document, "outages",
                   summary->services.kind == CS_SERVED_CLIENT ? CS_T_APPENDIX_SERVICES
                                                              : CS_T_APPENDIX_ROLES);
    cs_doc_first_outages(document);
    name_uninterrupted(document, summary, true);
    name_uninterrupted(document, summary, false);
    const char *sessions = cs_doc_sessions(summary);
    if (sessions != NULL) {
        cs_doc_text(document, CS_INK_PLAIN,
                    FILLED(document, CS_T_APPENDIX_SESSIONS, {"text", sessions}));
    }
}

/* ---- Lists of sources ---- */

static void add_source(struct cs_document *document, const char *title, const char *address)
{
    if (cs_doc_is_page(address)) {
        cs_doc_add(document, title, CS_INK_PLAIN, 0);
        cs_doc_set_link(document, address);
    }
}

static void begin_sources(struct cs_document *document, enum cs_fixed_text title)
{
    cs_doc_heading(document, cs_doc_fixed(document, title));
    cs_doc_list(document);
}

static void end_sources(struct cs_document *document)
{
    if (cs_doc_drop_if_empty(document)) {
        document->count--; /* the heading, too */
    }
}

/* ---- The review and the recommendations ---- */

/* A row for each check, the gravest first. */
static void add_review(struct cs_document *document)
{
    static const enum cs_ink inks[CS_PRIORITIES] = {CS_INK_BAD, CS_INK_DOUBT, CS_INK_PLAIN};
    if (document->report->review == NULL) {
        return;
    }
    const struct cs_review_summary *review = cs_review_summary_make(
        document->arena, document->cover->language, document->report->review);
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_APPENDIX_SEVERITY), CS_ALIGN_START, 0},
        {cs_doc_fixed(document, CS_T_REVIEW_FINDING), CS_ALIGN_START, 1},
        {cs_doc_fixed(document, CS_T_REVIEW_TO_DO), CS_ALIGN_START, 1}};
    uint32_t used = 0;
    cs_doc_section(document, "review", CS_T_REVIEW);
    cs_doc_text(document, CS_INK_PLAIN,
                cs_doc_fixed(document, review->n_checks == 0 ? CS_T_APPENDIX_REVIEW_NONE
                                                             : CS_T_APPENDIX_REVIEW_INTRO));
    cs_doc_table(document, NULL, columns, CS_LEN(columns));
    for (enum cs_priority priority = CS_PRIORITY_ERROR; priority < CS_PRIORITIES; priority++) {
        for (size_t i = 0; i < review->n_checks; i++) {
            const struct cs_review_item *item = &review->checks[i];
            if (item->first->check->priority == priority) {
                cs_doc_add(document, item->severity, inks[priority], 0);
                cs_doc_add(document, item->found, CS_INK_PLAIN, 0);
                cs_doc_add(document, item->first_step, CS_INK_PLAIN, 0);
                (void)cs_review_source_text(document, item->first->check->source, &used);
            }
        }
    }
    (void)cs_doc_drop_if_empty(document);
    begin_sources(document, CS_T_APPENDIX_REVIEW_SOURCES);
    for (size_t i = 0; cs_review_source_at(i) != NULL; i++) {
        if ((used >> i & 1) != 0) {
            add_source(document, cs_review_source_at(i)->title, cs_review_source_at(i)->address);
        }
    }
    end_sources(document);
}

static void add_further_advice(struct cs_document *document)
{
    const struct cs_advice_list *advice = document->report->advice;
    if (advice == NULL || advice->count <= CS_SUMMARY_ADVICE) {
        return;
    }
    cs_doc_section(document, "recommendations", CS_T_APPENDIX_MORE_ADVICE);
    for (size_t i = CS_SUMMARY_ADVICE; i < advice->count; i++) {
        cs_doc_heading(document, advice->list[i].title);
        cs_doc_facts(document);
        cs_doc_fact(document, CS_T_ADVICE_EFFECT, advice->list[i].effect);
        cs_doc_fact(document, CS_T_ADVICE_DRAWBACK,
                    cs_advice_drawbacks(document->arena, &advice->list[i]));
    }
}

/* ---- Sources and terms ---- */

/* The summary has the guide and the first pages. */
static void add_terms(struct cs_document *document, const struct cs_summary *summary)
{
    cs_doc_section(document, "terms", CS_T_TERMS);
    cs_doc_facts(document);
    cs_doc_fact(document, CS_T_APPENDIX_TERM_ROLE, cs_doc_fixed(document, CS_T_TERM_ROLE_IS));
    cs_doc_fact(document, CS_T_APPENDIX_TERM_QUORUM,
                cs_doc_fixed(document, CS_T_APPENDIX_TERM_QUORUM_IS));
    cs_doc_fact(document, CS_T_APPENDIX_TERM_FAILOVER,
                cs_doc_fixed(document, CS_T_APPENDIX_TERM_FAILOVER_IS));
    const struct cs_sources *sources = cs_doc_outage_sources(document, summary);
    begin_sources(document, CS_T_APPENDIX_SOURCES);
    for (size_t i = CS_SUMMARY_SOURCES; i < sources->count; i++) {
        add_source(document, sources->list[i].title, sources->list[i].address);
    }
    end_sources(document);
}

void cs_doc_appendix(struct cs_document *document, const struct cs_summary *summary)
{
    cs_doc_tested_section(document);
    cs_doc_timeline_section(document);
    add_services(document, summary);
    cs_doc_happened_section(document);
    cs_doc_event_kinds_section(document);
    cs_doc_settings_section(document);
    add_review(document);
    add_further_advice(document);
    if (!document->report->story->is_real) {
        cs_doc_assumed_times_section(document);
    }
    add_terms(document, summary);
}
