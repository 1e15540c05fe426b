/* Downtime by cause: the initial failure of each outage. */
#include "language/english/campaigns.h"
#include "language/english/common.h"
#include "reports/campaigns/pictures.h"
#include "reports/campaigns/subjects.h"
#include "sim/base/stats.h"
#include "vocabulary/software.h"

enum { EXACTLY = 500 };

/* The causes' own lines, and behind them all others as one. */
static struct cs_budget *divide(const struct cs_document *document,
                                const struct cs_campaign_service *service, size_t most)
{
    struct cs_budget *budget = CS_NEW(document->arena, struct cs_budget);
    size_t own = service->n_causes <= most ? service->n_causes : most - 1;
    budget->count = own + (own < service->n_causes);
    budget->lines = CS_NEW_ARRAY(document->arena, struct cs_budget_line, budget->count + 1);
    for (size_t i = 0; i < service->n_causes; i++) {
        struct cs_budget_line *line = &budget->lines[i < own ? i : own];
        line->name = i < own ? service->causes[i].title
                             : CS_SAID(document, CS_T_SIZE_OTHERS,
                                       {"count",
                                        cs_say_whole(document->arena, service->n_causes - own)});
        line->us += service->causes[i].downtime_us;
        line->outages += service->causes[i].outages;
        budget->total.outages += service->causes[i].outages;
    }
    return budget;
}

int cs_percent_of(int64_t part, int64_t whole)
{
    return whole <= 0 ? 0 : (int)(((cs_wide)part * 200 + whole) / ((cs_wide)whole * 2));
}

/* A cause has the same percentage in every table. So what rounding leaves over is part of the
 * others' line, if there is one. */
static void set_percents(const struct cs_campaign_service *service, struct cs_budget *budget)
{
    int left = 100;
    for (size_t i = 0; i < budget->count; i++) {
        struct cs_budget_line *line = &budget->lines[i];
        bool others = i + 1 == budget->count && budget->count < service->n_causes;
        line->percent = others ? (left > 0 ? left : 0)
                               : cs_percent_of(line->us, service->budget_us);
        left -= line->percent;
    }
}

const struct cs_budget *cs_budget_make(const struct cs_document *document,
                                       const struct cs_campaign_service *service, size_t most)
{
    struct cs_arena *arena = document->arena;
    struct cs_budget *budget = divide(document, service, most);
    int64_t unit = cs_unit_for((double)service->budget_us, EXACTLY);
    int64_t total = (service->budget_us + unit / 2) / unit;
    int64_t *us = CS_NEW_ARRAY(arena, int64_t, budget->count + 1);
    int64_t *units = CS_NEW_ARRAY(arena, int64_t, budget->count + 1);
    for (size_t i = 0; i < budget->count; i++) {
        us[i] = budget->lines[i].us;
    }
    cs_apportion(us, budget->count, total, units);
    for (size_t i = 0; i < budget->count; i++) {
        budget->lines[i].span = cs_say_units(arena, units[i], unit);
    }
    set_percents(service, budget);
    budget->total.name = cs_doc_fixed(document, CS_T_TOTAL);
    budget->total.us = service->budget_us;
    budget->total.span = cs_say_units(arena, total, unit);
    budget->total.percent = 100;
    return budget;
}

const char *cs_say_percent(struct cs_arena *arena, const struct cs_budget_line *line)
{
    return line->percent == 0 && line->us > 0 ? "< 1 %"
                                              : cs_arena_printf(arena, "%d %%", line->percent);
}

static void add_line(struct cs_document *document, const struct cs_budget_line *line,
                     enum cs_ink ink)
{
    struct cs_arena *arena = document->arena;
    cs_doc_add(document, line->name, ink, 0);
    cs_doc_add(document, line->span, ink, 0);
    cs_doc_add(document, cs_say_percent(arena, line), ink, 0);
    cs_doc_add(document, cs_say_yearly(arena, document->cover->language, line->outages), ink, 0);
}

static void tell_service(struct cs_document *document, const struct cs_campaign_service *service,
                         size_t most)
{
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_SIZE_BEGAN_WITH), CS_ALIGN_START, 1},
        {cs_doc_fixed(document, CS_T_DOWNTIME_PER_YEAR), CS_ALIGN_END, 0},
        {cs_doc_fixed(document, CS_T_SIZE_SHARE), CS_ALIGN_END, 0},
        {cs_doc_fixed(document, CS_T_SIZE_OUTAGES_YEAR), CS_ALIGN_END, 0}};
    cs_doc_table(document, cs_campaign_name(document, service->subject), columns, CS_LEN(columns));
    const struct cs_budget *budget = cs_budget_make(document, service, most);
    for (size_t i = 0; i < budget->count; i++) {
        struct cs_budget_line line = budget->lines[i];
        line.name = cs_doc_sentence(document, cs_without_vendor(document->arena, line.name));
        add_line(document, &line, CS_INK_PLAIN);
    }
    add_line(document, &budget->total, CS_INK_BOLD);
}

bool cs_has_own_tables(const struct cs_campaign_result *result,
                       const struct cs_campaign_service *service)
{
    const struct cs_campaign_service *first = cs_campaign_result_headline(result);
    return service != first && cs_is_subject(result, service) &&
           service->downtime_us.value != first->downtime_us.value;
}

void cs_tell_budget(struct cs_document *document, const struct cs_campaign_result *result,
                    const struct cs_campaign_wish *wish)
{
    const bool all = wish->detail == CS_DETAIL_ALL;
    const size_t most = all                         ? SIZE_MAX
                        : wish->pictured != nullptr ? CS_BUDGET_LINES_REPORT
                                                    : CS_BUDGET_LINES;
    const struct cs_campaign_service *first = cs_campaign_result_headline(result);
    cs_doc_section(document, "budget", CS_T_SIZE_ALL_CAUSES);
    const size_t start = document->count;
    if (first->n_causes > 0) {
        tell_service(document, first, most);
    }
    for (size_t i = 0; i < result->n_services; i++) {
        const struct cs_campaign_service *it = &result->services[i];
        if (it != first && it->n_causes > 0 && (all || cs_has_own_tables(result, it))) {
            tell_service(document, it, most);
        }
    }
    if (document->count == start) {
        cs_doc_text(document, CS_INK_PLAIN, cs_doc_fixed(document, CS_T_SIZE_NO_CAUSES));
    }
}
