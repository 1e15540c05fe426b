/* The headline of a comparison of runs, and what to do about it. */
#include "reports/document/lead/comparison.h"

#include "reports/document/lead/page.h"

#define FILLED(document, text, ...)                                                                \
    CS_FILLED((document)->arena, (document)->cover->language, (text), __VA_ARGS__)

/* What a run that can be chosen costs; lost data weighs most, then an outage without an end. */
struct price {
    bool loses_data, lasts;
    cs_time downtime;
};

static struct price price_of(const struct cs_compared_run *run, const char *service)
{
    const struct cs_summary *summary = cs_summary_make(run->report);
    const struct cs_served *served = cs_served_used(cs_served_find(run->report->outages, service));
    return (struct price){summary->loss != NULL, served != NULL && cs_doc_is_still_out(served),
                          served == NULL ? 0 : served->total};
}

static bool is_lower(struct price one, struct price other)
{
    return one.loses_data != other.loses_data ? other.loses_data
           : one.lasts != other.lasts         ? other.lasts
                                              : one.downtime < other.downtime;
}

/* As for recommendations: less may be chance. */
static bool is_notably_lower(struct price one, struct price other)
{
    const cs_time gain = other.downtime - one.downtime;
    return one.loses_data != other.loses_data || one.lasts != other.lasts ||
           (!one.lasts && gain >= 20 * CS_SECOND && gain >= other.downtime / 10);
}

static void add(struct cs_document *document, const char *headline, const char *advice)
{
    cs_doc_headline(document, CS_INK_BOLD, headline, advice);
}

/* Of two or more runs that can be chosen. */
static void add_choice(struct cs_document *document, const struct cs_compared_run *runs,
                       size_t count, const char *service)
{
    const struct cs_compared_run *best[2] = {NULL, NULL}; /* and the next best */
    struct price prices[2] = {{0}};
    for (const struct cs_compared_run *it = runs; it < runs + count; it++) {
        const struct price price = it->can_be_chosen ? price_of(it, service) : prices[1];
        if (it->can_be_chosen && (best[0] == NULL || is_lower(price, prices[0]))) {
            best[1] = best[0];
            prices[1] = prices[0];
            best[0] = it;
            prices[0] = price;
        } else if (it->can_be_chosen && (best[1] == NULL || is_lower(price, prices[1]))) {
            best[1] = it;
            prices[1] = price;
        }
    }
    CS_ASSERT(best[0] != NULL && best[1] != NULL);
    const bool differs = is_notably_lower(prices[0], prices[1]);
    const enum cs_fixed_text text = prices[0].loses_data != prices[1].loses_data ? CS_T_VERSUS_DATA
                                    : !differs                                   ? CS_T_VERSUS_ALIKE
                                    : prices[1].lasts ? CS_T_VERSUS_RETURNS
                                                      : CS_T_VERSUS_SHORTER;
    const char *name = service == NULL
                           ? ""
                           : cs_service_name(document->arena, document->cover->language, service);
    add(document,
        FILLED(document, text, {"run", best[0]->label}, {"other", best[1]->label}, {"name", name},
               {"span", cs_doc_span(best[0]->report, prices[0].downtime)},
               {"more", cs_doc_span(best[0]->report, prices[1].downtime)}),
        FILLED(document, differs ? CS_T_VERSUS_PREFER : CS_T_VERSUS_EITHER,
               {"run", best[0]->label}));
}

void cs_doc_comparison_lead(struct cs_document *document, const struct cs_compared_run *runs,
                            size_t count, const char *service)
{
    const struct cs_compared_run *choice = NULL;
    const char *server = NULL; /* of a run that uses the Server Configurator wrongly */
    size_t choices = 0;
    bool has_real = false;
    for (const struct cs_compared_run *it = runs; it < runs + count; it++) {
        const struct cs_occasion occasion = cs_occasion_find(it->report->story);
        server = cs_is_wrong_procedure(&occasion) ? occasion.name : server;
        choice = it->can_be_chosen ? it : choice;
        choices += it->can_be_chosen;
        has_real = has_real || it->report->story->is_real;
    }
    if (has_real) { /* what has happened can't be chosen */
        return;
    }
    if (choices > 1) {
        add_choice(document, runs, count, service);
    } else if (choices == 1) {
        add(document, FILLED(document, CS_T_VERSUS_ONLY, {"run", choice->label}),
            FILLED(document, CS_T_VERSUS_USE, {"run", choice->label}));
    } else {
        add(document, FILLED(document, CS_T_VERSUS_NONE, {"count", cs_doc_number(document, count)}),
            server == NULL ? NULL : cs_doc_fixed(document, CS_T_VERSUS_PROCEDURE));
    }
    if (server != NULL) {
        cs_doc_section(document, "procedure", CS_T_PAGE_PROCEDURE);
        cs_doc_procedure_steps(document, server);
    }
}
