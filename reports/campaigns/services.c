/* The availability of each service, and its confidence intervals. */
#include <string.h>

#include "reports/campaigns/pictures.h"
#include "reports/campaigns/summary/parts.h"

/* ---- Availability by service ---- */

/* The bound or the estimate of each of the two columns that both have. */
void cs_tell_downtime(struct cs_document *document, const struct cs_sizing_service *service)
{
    struct cs_arena *arena = document->arena;
    if (service->seen > 0) {
        cs_tell_cell(document, cs_say_share(arena, service->availability.value));
        cs_doc_add(document, cs_say_span(arena, service->downtime_us.value), CS_INK_BOLD, 0);
    } else if (service->downtime_us.known) {
        cs_tell_cell(document,
                     CS_SAID(document, CS_T_SIZE_AT_LEAST,
                             {"share", cs_say_share_below(arena, service->availability.low)}));
        cs_tell_cell(document,
                     CS_SAID(document, CS_T_SIZE_LESS_THAN,
                             {"span", cs_say_span_above(arena, service->downtime_us.high)}));
    } else {
        cs_tell_cell(document, "?");
        cs_tell_cell(document, "?");
    }
}

void cs_tell_available(struct cs_document *document, const struct cs_sizing_service *service)
{
    cs_tell_downtime(document, service);
    cs_tell_cell(document, service->seen > 0
                               ? cs_say_yearly(document->arena, document->cover->language,
                                               service->outages.value)
                           : service->downtime_us.known ? "0"
                                                        : "?");
}

static bool has_planned(const struct cs_sizing *sizing)
{
    bool any = false;
    for (size_t i = 0; i < sizing->n_services; i++) {
        any = any || sizing->services[i].planned_outages > 0;
    }
    return any;
}

enum column { NAME, AVAILABLE, PLANNED = 4, MEDIAN, P99, LONGEST, COLUMNS };

/* The cells of the columns `from` ... `to` - 1, behind the name. */
static void add_service(struct cs_document *document, const struct cs_sizing_service *service,
                        bool planned, enum column from, enum column to)
{
    struct cs_arena *arena = document->arena;
    bool is_report = from == AVAILABLE && to == COLUMNS;
    cs_tell_cell(document,
                 (is_report ? cs_service_label : cs_sizing_name)(document, service->subject));
    if (from <= AVAILABLE) {
        cs_tell_available(document, service);
    }
    if (planned && from <= PLANNED) {
        cs_tell_cell(document, service->planned_outages > 0
                                   ? cs_say_span(arena, (double)service->planned_us)
                                   : "0");
    }
    const int64_t spans[] = {service->quantiles[0].us, service->quantiles[2].us,
                             service->longest_us};
    for (size_t i = 0; i < CS_LEN(spans) && to > MEDIAN; i++) {
        cs_tell_cell(document, spans[i] == 0 ? "" : cs_say_span(arena, (double)spans[i]));
    }
}

static void tell_table(struct cs_document *document, const struct cs_sizing *sizing,
                       enum column from, enum column to)
{
    const struct cs_column columns[COLUMNS] = {
        {cs_doc_fixed(document, CS_T_SIZE_NAME), CS_ALIGN_START, 1},
        {cs_doc_fixed(document, CS_T_SIZE_AVAILABLE), CS_ALIGN_END, 0},
        {cs_doc_fixed(document, CS_T_SIZE_DOWN_YEAR), CS_ALIGN_END, 0},
        {cs_doc_fixed(document, CS_T_SIZE_OUTAGES_YEAR), CS_ALIGN_END, 0},
        {cs_doc_fixed(document, CS_T_SIZE_PLANNED_OUT), CS_ALIGN_END, 0},
        {cs_doc_fixed(document, CS_T_SIZE_MEDIAN), CS_ALIGN_END, 0},
        {cs_doc_fixed(document, CS_T_SIZE_P99), CS_ALIGN_END, 0},
        {cs_doc_fixed(document, CS_T_LONGEST), CS_ALIGN_END, 0}};
    struct cs_column used[COLUMNS] = {columns[NAME]};
    bool planned = has_planned(sizing);
    size_t count = 1;
    for (size_t i = from; i < (size_t)to; i++) {
        if (i != PLANNED || planned) {
            used[count++] = columns[i];
        }
    }
    cs_doc_table(document, NULL, used, count);
    for (size_t i = 0; i < sizing->n_services; i++) {
        add_service(document, &sizing->services[i], planned, from, to);
    }
}

/* Whether the downtime is more than its outages would have if all were as long as the longest. */
static bool exceeds_durations(const struct cs_sizing_service *service)
{
    const double rounding = 1.05;
    return service->seen > 0 && service->downtime_us.value >
                                    rounding * service->outages.value * (double)service->longest_us;
}

void cs_tell_services(struct cs_document *document, const struct cs_sizing *sizing,
                      const struct cs_sizing_wish *wish)
{
    bool bounds = false;
    bool seen = false;
    bool pools = false;
    bool has_rare = false;
    for (size_t i = 0; i < sizing->n_services; i++) {
        const struct cs_sizing_service *service = &sizing->services[i];
        pools = pools || service->n_members > 1;
        bounds = bounds || (service->seen == 0 && service->availability.known);
        seen = seen || service->seen > 0;
        has_rare = has_rare || exceeds_durations(service);
    }
    cs_doc_section(document, "services", CS_T_SIZE_SERVICES);
    cs_tell_picture(document, wish, CS_DRAWING_NINES);
    if (sizing->n_services > 0) { /* a terminal has no room for all columns side by side */
        tell_table(document, sizing, AVAILABLE, wish->pictured != NULL ? COLUMNS : MEDIAN);
    }
    if (pools) {
        cs_doc_text(document, CS_INK_FAINT, cs_doc_fixed(document, CS_T_SIZE_POOL_IS));
    }
    if (bounds) {
        cs_doc_text(document, CS_INK_FAINT, cs_doc_fixed(document, CS_T_SIZE_BOUNDS));
    }
    if (seen && wish->pictured == NULL) {
        cs_doc_section(document, "durations", CS_T_SIZE_DURATIONS);
        tell_table(document, sizing, MEDIAN, COLUMNS);
    }
    if (has_rare) {
        cs_doc_text(document, CS_INK_FAINT, cs_doc_fixed(document, CS_T_SIZE_RARE_INCLUDED));
    }
    cs_tell_picture(document, wish, CS_DRAWING_LENGTHS);
}

/* ---- Confidence intervals ---- */

static void add_between(struct cs_document *document, const struct cs_said *said)
{
    cs_tell_cell(document, said->low == NULL ? "?"
                                             : CS_SAID(document, CS_T_SIZE_BETWEEN,
                                                       {"low", said->low}, {"high", said->high}));
}

/* How long outages last is known from those that were seen: few leave a bound, or both, open. */
static void add_quantile(struct cs_document *document, const struct cs_sizing_service *service,
                         size_t q)
{
    struct cs_arena *arena = document->arena;
    bool is_above = service->quantiles[q].low_us > 0;
    bool is_below = service->quantiles[q].high_us < INT64_MAX;
    const char *low = cs_say_span(arena, (double)service->quantiles[q].low_us);
    const char *high = cs_say_span(arena, (double)service->quantiles[q].high_us);
    struct cs_said length = {NULL, is_above && is_below ? low : NULL, high};
    if (service->seen == 0 || (length.low != NULL && strcmp(low, high) == 0)) {
        cs_tell_cell(document, service->seen == 0 ? "" : high);
    } else if (is_above && !is_below) {
        cs_tell_cell(document, CS_SAID(document, CS_T_SIZE_MORE_THAN, {"span", low}));
    } else {
        add_between(document, &length);
    }
}

static void add_spread(struct cs_document *document, const struct cs_sizing_service *service,
                       bool exact)
{
    struct cs_arena *arena = document->arena;
    const struct cs_estimate *often = &service->outages;
    struct cs_said share = cs_say_shares(arena, &service->availability);
    struct cs_said span = cs_say_spans(arena, &service->downtime_us);
    struct cs_said count = cs_say_counts(arena, often);
    cs_tell_cell(document, cs_sizing_name(document, service->subject));
    add_between(document, &share);
    add_between(document, &span);
    add_between(document, &count);
    for (size_t i = 0; i < CS_SIZING_QUANTILES; i++) {
        add_quantile(document, service, i);
    }
    if (exact) {
        cs_tell_cell(document,
                     service->has_exact ? cs_say_span(arena, service->exact_downtime_us) : "");
    }
}

const char *cs_say_level(const struct cs_document *document, const struct cs_sizing *sizing)
{
    return cs_arena_printf(document->arena, "%g %%", sizing->level_ppm / 1e4);
}

void cs_tell_spread(struct cs_document *document, const struct cs_sizing *sizing)
{
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_SIZE_NAME), CS_ALIGN_START, 2},
        {cs_doc_fixed(document, CS_T_SIZE_AVAILABLE), CS_ALIGN_START, 1},
        {cs_doc_fixed(document, CS_T_SIZE_DOWN_YEAR), CS_ALIGN_START, 1},
        {cs_doc_fixed(document, CS_T_SIZE_OUTAGES_YEAR), CS_ALIGN_START, 1},
        {cs_doc_fixed(document, CS_T_SIZE_MEDIAN), CS_ALIGN_START, 1},
        {cs_doc_fixed(document, CS_T_SIZE_P95), CS_ALIGN_START, 1},
        {cs_doc_fixed(document, CS_T_SIZE_P99), CS_ALIGN_START, 1},
        {cs_doc_fixed(document, CS_T_SIZE_COMPUTED), CS_ALIGN_START, 1}};
    bool exact = false;
    for (size_t i = 0; i < sizing->n_services; i++) {
        exact = exact || sizing->services[i].has_exact;
    }
    cs_doc_section(document, "spread", CS_T_SIZE_SPREAD);
    cs_doc_text(
        document, CS_INK_PLAIN,
        CS_SAID(document, CS_T_SIZE_SPREAD_INTRO, {"level", cs_say_level(document, sizing)}));
    cs_doc_table(document, NULL, columns, CS_LEN(columns) - (exact ? 0 : 1));
    for (size_t i = 0; i < sizing->n_services; i++) {
        add_spread(document, &sizing->services[i], exact);
    }
    (void)cs_doc_drop_if_empty(document);
}
