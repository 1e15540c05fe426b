/* The headline of a comparison of runs, and what to do about it. */
#include "reports/run/lead/comparison.h"

#include <string.h>

#include "language/english/lead.h"
#include "reports/run/lead/page.h"
#include "reports/run/pages.h"

#define FILLED(document, text, ...)                                                                \
    CS_FILLED((document)->arena, (document)->cover->language, (text), __VA_ARGS__)

/* What a run costs the users of one service. */
struct price {
    bool lasts;
    cs_time downtime;
    cs_time drawn; /* the part of `downtime` that comes from assumed, random durations */
};

static struct price price_of(const struct cs_summary *summary, const char *service)
{
    const struct cs_served *served = cs_served_used(
        cs_served_find(summary->report->outages, service));
    if (served == nullptr) {
        return (struct price){0};
    }
    const cs_time drawn = cs_outage_basis_of(summary).assumed * (cs_time)served->n_outages;
    return (struct price){cs_doc_is_still_out(served), served->total,
                          drawn < served->total ? drawn : served->total};
}

/* Whether `one` has clearly less downtime: by at least 20 s and 10 %, and not merely through
 * variation of the random durations. An outage that never ends is worse than any that does. */
static bool is_notably_lower(struct price one, struct price other)
{
    if (one.lasts || other.lasts) {
        return !one.lasts;
    }
    const cs_time gain = other.downtime - one.downtime;
    const cs_time fixed_gain = gain - (other.drawn - one.drawn);
    const bool is_no_chance = one.downtime == 0 || 2 * fixed_gain >= gain ||
                              (gain > one.drawn && gain > other.drawn);
    return gain >= 20 * CS_SECOND && gain >= other.downtime / 10 && is_no_chance;
}

/* Why one run is better than another. */
struct reason {
    enum cs_fixed_text text; /* CS_T_VERSUS_ALIKE: the run is not better */
    const char *service;
    cs_time downtimes[2];
};

/* Lost data weighs most, then `service`, then what either run interrupts most. */
static struct reason reason_for(const struct cs_summary *one, const struct cs_summary *other,
                                const char *service)
{
    const struct cs_served *leads[] = {other->services.lead, one->services.lead};
    const char *services[] = {service, leads[0] == nullptr ? nullptr : leads[0]->told->id,
                              leads[1] == nullptr ? nullptr : leads[1]->told->id};
    if ((one->loss == nullptr) != (other->loss == nullptr)) {
        return (struct reason){.text = one->loss == nullptr ? CS_T_VERSUS_DATA : CS_T_VERSUS_ALIKE};
    }
    for (size_t i = 0; i < CS_LEN(services); i++) {
        if (services[i] == nullptr ||
            cs_served_find(one->report->outages, services[i]) == nullptr ||
            cs_served_find(other->report->outages, services[i]) == nullptr) {
            continue;
        }
        const struct price own = price_of(one, services[i]);
        const struct price theirs = price_of(other, services[i]);
        if (is_notably_lower(own, theirs)) {
            return (struct reason){theirs.lasts ? CS_T_VERSUS_RETURNS : CS_T_VERSUS_SHORTER,
                                   services[i],
                                   {own.downtime, theirs.downtime}};
        }
        if (is_notably_lower(theirs, own)) {
            break;
        }
    }
    return (struct reason){.text = CS_T_VERSUS_ALIKE};
}

static void add(struct cs_document *document, const char *headline, const char *advice)
{
    cs_doc_headline(document, CS_INK_BOLD, headline, advice);
}

/* Whether the runs test different faults, which are not alternatives to choose between. */
static bool have_other_faults(const struct cs_summary *one, const struct cs_summary *other)
{
    const struct cs_records own = one->course.occasion.actions;
    const struct cs_records theirs = other->course.occasion.actions;
    return own.count > 0 && theirs.count > 0 &&
           (own.list[0]->kind == CS_KIND_FAULT || theirs.list[0]->kind == CS_KIND_FAULT) &&
           (one->course.occasion.situation != other->course.occasion.situation ||
            (one->course.occasion.situation == CS_SITUATION_OTHER &&
             strcmp(own.list[0]->what, theirs.list[0]->what) != 0));
}

/* Adds the headline for two or more eligible runs. It compares the best run with the first one that
 * is notably worse. */
static void add_choice(struct cs_document *document, const struct cs_compared_run *runs,
                       size_t count, const char *service)
{
    const struct cs_summary **summaries = CS_NEW_ARRAY(document->arena, const struct cs_summary *,
                                                       count);
    size_t best = count;
    for (size_t i = 0; i < count; i++) {
        summaries[i] = runs[i].can_be_chosen ? cs_summary_make(runs[i].report) : nullptr;
        if (summaries[i] != nullptr &&
            (best == count ||
             reason_for(summaries[i], summaries[best], service).text != CS_T_VERSUS_ALIKE)) {
            best = i;
        }
    }
    CS_ASSERT(best < count);
    struct reason reason = {.text = CS_T_VERSUS_ALIKE};
    const char *worse = nullptr;
    const char *equal = nullptr;
    bool has_other_faults = false;
    for (size_t i = 0; i < count; i++) {
        if (i == best || summaries[i] == nullptr) {
            continue;
        }
        const struct reason own = reason_for(summaries[best], summaries[i], service);
        has_other_faults = has_other_faults || have_other_faults(summaries[best], summaries[i]);
        if (own.text == CS_T_VERSUS_ALIKE) {
            equal = equal == nullptr ? runs[i].label : equal;
        } else if (worse == nullptr) {
            worse = runs[i].label;
            reason = own;
        }
    }
    const struct cs_report *report = runs[best].report;
    add(document,
        FILLED(document, reason.text, {"run", runs[best].label},
               {"other", worse != nullptr ? worse : equal},
               {"name",
                reason.service == nullptr
                    ? ""
                    : cs_service_name(document->arena, document->cover->language, reason.service)},
               {"span", cs_doc_span(report, reason.downtimes[0])},
               {"more", cs_doc_span(report, reason.downtimes[1])}),
        FILLED(document,
               has_other_faults   ? CS_T_VERSUS_OTHER_FAULTS
               : worse == nullptr ? CS_T_VERSUS_EITHER
               : equal != nullptr ? CS_T_VERSUS_PREFER_BOTH
                                  : CS_T_VERSUS_PREFER,
               {"run", runs[best].label}, {"other", equal == nullptr ? "" : equal}));
}

void cs_doc_comparison_lead(struct cs_document *document, const struct cs_compared_run *runs,
                            size_t count, const char *service)
{
    const struct cs_compared_run *choice = nullptr;
    const char *server = nullptr; /* of a run that uses the Server Configurator wrongly */
    size_t choices = 0;
    bool has_real = false;
    for (const struct cs_compared_run *it = runs; it < runs + count; it++) {
        const struct cs_occasion occasion = cs_occasion_find(it->report->story);
        server = cs_is_wrong_procedure(&occasion) ? occasion.name : server;
        choice = it->can_be_chosen ? it : choice;
        choices += it->can_be_chosen;
        has_real = has_real || it->report->story->is_real;
    }
    if (has_real) { /* a log of a real cluster is not an option to choose */
        return;
    }
    if (choices > 1) {
        add_choice(document, runs, count, service);
    } else if (choices == 1) {
        add(document, FILLED(document, CS_T_VERSUS_ONLY, {"run", choice->label}),
            FILLED(document, CS_T_VERSUS_USE, {"run", choice->label}));
    } else {
        add(document, FILLED(document, CS_T_VERSUS_NONE, {"count", cs_doc_number(document, count)}),
            server == nullptr ? nullptr : cs_doc_fixed(document, CS_T_VERSUS_PROCEDURE));
    }
    if (server != nullptr) {
        cs_doc_section(document, "procedure", CS_T_PAGE_PROCEDURE);
        cs_doc_procedure_steps(document, server);
    }
}
