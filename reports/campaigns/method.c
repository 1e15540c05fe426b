/* Sensitivity, rates, longest outages, method and command. */
#include <math.h>
#include <string.h>

#include "language/english/campaigns.h"
#include "language/english/common.h"
#include "language/english/report.h"
#include "reports/campaigns/pictures.h"
#include "reports/campaigns/subjects.h"
#include "reports/campaigns/summary/ranges.h"

enum { MOST_INFLUENCES = 10, MOST_WORST = 5, ROUGHLY = 50 };

const char *cs_say_change(const struct cs_document *document, double us, int64_t unit)
{
    double units = round(fmin(fabs(us), CS_LONGEST_US) / (double)unit);
    if (isnan(us) || !(units >= 1)) {
        return isnan(us) ? "?" : "0";
    }
    return cs_arena_printf(document->arena, "%s%s", us < 0 ? "-" : "+",
                           cs_say_units(document->arena, (int64_t)units, unit));
}

/* The largest of all that is told, so that each can be told in the same unit. */
static double largest_influence(const struct cs_campaign_result *result)
{
    double largest = 0;
    for (size_t i = 0; i < result->n_influences; i++) {
        const struct cs_campaign_influence *influence = &result->influences[i];
        largest = fmax(largest,
                       fmax(fabs(influence->without_us),
                            fmax(fabs(influence->twice_often_us), fabs(influence->twice_slow_us))));
    }
    return largest;
}

size_t cs_count_influences(const struct cs_campaign_result *result, size_t most)
{
    const double least = largest_influence(result) / 1000;
    size_t count = result->n_influences < most ? result->n_influences : most;
    while (count > 1 && fabs(result->influences[count - 1].without_us) < least) {
        count--;
    }
    return count;
}

/* The numbers that are in doubt, as far as they matter: by a hundredth of the downtime or more. */
static void tell_guesses(struct cs_document *document, const struct cs_campaign_result *result,
                         const struct cs_campaign_wish *wish)
{
    bool all = wish->detail == CS_DETAIL_ALL;
    const struct cs_campaign_service *first = cs_campaign_result_headline(result);
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_SIZE_GUESS), CS_ALIGN_START, 2},
        {cs_doc_fixed(document, CS_T_VALUE_ALONE), CS_ALIGN_START, 1},
        {cs_doc_fixed(document, CS_T_SOURCE), CS_ALIGN_START, 0},
        {cs_doc_fixed(document, CS_T_DOWNTIME_PER_YEAR), CS_ALIGN_START, 0}};
    if (result->n_guesses == 0) {
        return;
    }
    cs_doc_text(document, CS_INK_PLAIN,
                CS_SAID(document, CS_T_SIZE_GUESSES_INTRO,
                        {"name", cs_campaign_name(document, first->subject)}));
    cs_doc_table(document, nullptr, columns, CS_LEN(columns));
    for (size_t i = 0; i < result->n_guesses && (all || i < MOST_INFLUENCES); i++) {
        const struct cs_campaign_guess *guess = &result->guesses[i];
        double width = guess->high_us - guess->low_us;
        if (all || width * (double)CS_CAMPAIGN_HARDLY >= first->downtime_us.value) {
            cs_tell_cell(document, cs_say_guess(document, guess));
            cs_tell_cell(document, cs_say_parameter(document, guess->value));
            cs_doc_add(document, cs_join(document, guess->provenance, ", ", guess->evidence),
                       cs_campaign_is_assumed(guess->provenance) ? CS_INK_DOUBT : CS_INK_PLAIN, 0);
            cs_tell_cell(document, cs_say_range(document, guess->low_us, guess->high_us));
        }
    }
    (void)cs_doc_drop_if_empty(document);
}

static void tell_influences(struct cs_document *document, const struct cs_campaign_result *result,
                            const struct cs_campaign_wish *wish)
{
    bool all = wish->detail == CS_DETAIL_ALL;
    const struct cs_campaign_service *first = cs_campaign_result_headline(result);
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_FAILURE), CS_ALIGN_START, 1},
        {cs_doc_fixed(document, CS_T_SIZE_WITHOUT), CS_ALIGN_END, 0},
        {cs_doc_fixed(document, CS_T_SIZE_TWICE_OFTEN), CS_ALIGN_END, 0},
        {cs_doc_fixed(document, CS_T_SIZE_TWICE_SLOW), CS_ALIGN_END, 0},
        {cs_doc_fixed(document, CS_T_SOURCE), CS_ALIGN_START, 0}};
    int64_t unit = cs_unit_for(largest_influence(result), ROUGHLY);
    tell_guesses(document, result, wish);
    if (!all && result->n_guesses > 0) {
        return;
    }
    cs_doc_text(document, CS_INK_PLAIN,
                CS_SAID(document, CS_T_SIZE_INFLUENCES_INTRO,
                        {"name", cs_campaign_name(document, first->subject)}));
    cs_tell_picture(document, wish, CS_DRAWING_INFLUENCES);
    cs_doc_table(document, nullptr, columns, CS_LEN(columns));
    size_t count = all ? result->n_influences : cs_count_influences(result, MOST_INFLUENCES);
    for (size_t i = 0; i < count; i++) {
        const struct cs_campaign_influence *influence = &result->influences[i];
        cs_tell_cell(document, influence->title);
        cs_tell_cell(document, cs_say_change(document, -influence->without_us, unit));
        cs_tell_cell(document, cs_say_change(document, influence->twice_often_us, unit));
        cs_tell_cell(document, cs_say_change(document, influence->twice_slow_us, unit));
        cs_tell_origin(document, &result->processes[influence->hazard], false);
    }
}

void cs_tell_influences(struct cs_document *document, const struct cs_campaign_result *result,
                        const struct cs_campaign_wish *wish)
{
    if (result->n_influences == 0 || cs_campaign_result_headline(result) == nullptr) {
        return;
    }
    cs_doc_section(document, "influences", CS_T_SIZE_INFLUENCES);
    tell_influences(document, result, wish);
    for (size_t i = 0; i < result->n_services; i++) {
        const struct cs_campaign_service *service = &result->services[i];
        if (service->sensitivity.n_influences > 0 && service->seen > 0 &&
            cs_has_own_tables(result, service)) {
            struct cs_campaign_wish own = *wish;
            own.pictured = cs_result_led_by(document->arena, wish->pictured, service->subject);
            tell_influences(document, cs_campaign_led_by(document->arena, result, service->subject),
                            &own);
        }
    }
}

/* ---- Failovers, redundancy, data loss ---- */

static struct cs_said say_rate(const struct cs_document *document,
                               const struct cs_campaign_rate *rate)
{
    struct cs_arena *arena = document->arena;
    const struct cs_estimate *value = &rate->value;
    switch (rate->form) {
    case CS_RATE_SHARE:
        return cs_say_shares(arena, value);
    case CS_RATE_TIME:
        return cs_say_spans(arena, value);
    case CS_RATE_COUNT:
        break;
    }
    return cs_say_counts(arena, value);
}

/* What was never seen has a bound alone. */
static const char *say_most(const struct cs_document *document, const struct cs_campaign_rate *rate)
{
    struct cs_arena *arena = document->arena;
    double high = rate->value.high;
    return rate->form == CS_RATE_SHARE  ? cs_say_share(arena, high)
           : rate->form == CS_RATE_TIME ? cs_say_span_above(arena, high)
                                        : cs_say_count(arena, high);
}

static const char *say_unit(const struct cs_document *document, const struct cs_campaign_rate *rate)
{
    return strcmp(rate->unit, "a year") == 0 ? cs_doc_fixed(document, CS_T_SIZE_PER_YEAR)
                                             : rate->unit;
}

void cs_tell_rates(struct cs_document *document, const struct cs_campaign_result *result)
{
    if (result->n_rates == 0) {
        return;
    }
    cs_doc_section(document, "rates", CS_T_SIZE_RATES);
    cs_doc_facts(document);
    for (size_t i = 0; i < result->n_rates; i++) {
        const struct cs_campaign_rate *rate = &result->rates[i];
        bool none = rate->value.known && rate->value.value == 0;
        struct cs_said said = say_rate(document, rate);
        said.high = none ? say_most(document, rate) : said.high;
        const struct cs_hole holes[] = {{"value", said.value},
                                        {"unit", say_unit(document, rate)},
                                        {"low", said.low},
                                        {"high", said.high}};
        cs_doc_add(document, rate->title, CS_INK_FAINT, 0);
        cs_tell_cell(document, cs_filled(document->arena, document->cover->language,
                                         none                  ? CS_T_SIZE_RATE_NONE
                                         : said.low == nullptr ? CS_T_SIZE_RATE
                                                               : CS_T_SIZE_RATE_BETWEEN,
                                         holes, CS_LEN(holes)));
    }
}

/* ---- Longest outages ---- */

/* Of an outage that several went through, the first tells. */
static bool is_told(const struct cs_campaign_result *result, size_t index)
{
    for (size_t i = 0; i < index; i++) {
        if (result->worst[i].replication == result->worst[index].replication) {
            return true;
        }
    }
    return false;
}

static void tell_worst(struct cs_document *document, const struct cs_campaign_worst *worst)
{
    struct cs_arena *arena = document->arena;
    const char *outage = CS_SAID(
        document, CS_T_SIZE_WORST_ONE, {"name", cs_campaign_name(document, worst->subject)},
        {"span", cs_say_span(arena, (double)worst->length_us)},
        {"time", cs_say_length(arena, document->cover->language, (double)worst->at)},
        {"number", cs_say_whole(arena, worst->replication)});
    cs_doc_text(document, CS_INK_PLAIN,
                worst->file == nullptr ? outage
                                       : CS_SAID(document, CS_T_SIZE_WORST_KEPT, {"outage", outage},
                                                 {"file", worst->file}));
    if (worst->command != nullptr) {
        cs_doc_command(document, worst->command);
    }
}

void cs_tell_worst(struct cs_document *document, const struct cs_campaign_result *result,
                   const struct cs_campaign_wish *wish)
{
    size_t told = 0;
    bool all = wish->detail == CS_DETAIL_ALL;
    if (result->n_worst == 0) {
        return;
    }
    cs_doc_section(document, "worst", CS_T_SIZE_WORST);
    if (result->worst[0].command != nullptr) {
        cs_doc_text(document, CS_INK_PLAIN, cs_doc_fixed(document, CS_T_SIZE_WORST_INTRO));
    }
    for (size_t i = 0; i < result->n_worst && (all || told < MOST_WORST); i++) {
        if (all || !is_told(result, i)) {
            tell_worst(document, &result->worst[i]);
            told++;
        }
    }
}

/* ---- Method ---- */

static const char *say_years(const struct cs_document *document,
                             const struct cs_campaign_result *result)
{
    const char *years = cs_say_count(document->arena, result->years);
    const char *each = cs_say_length(document->arena, document->cover->language,
                                     (double)result->replication_us);
    return result->replications == 1
               ? CS_SAID(document, CS_T_SIZE_SIMULATED_ONE, {"years", years})
               : CS_SAID(document, CS_T_SIZE_SIMULATED_YEARS, {"years", years},
                         {"count", cs_say_whole(document->arena, result->replications)},
                         {"span", each});
}

/* --precision may end each after years of its own. */
static const char *say_simulated(const struct cs_document *document,
                                 const struct cs_campaign_result *const *results, size_t count)
{
    const struct cs_campaign_result *least = results[0];
    const struct cs_campaign_result *most = results[0];
    for (size_t i = 1; i < count; i++) {
        least = results[i]->years < least->years ? results[i] : least;
        most = results[i]->years > most->years ? results[i] : most;
    }
    if (count == 1) {
        return say_years(document, least);
    }
    const char *number = cs_say_whole(document->arena, count);
    return least->replications == most->replications
               ? CS_SAID(document, CS_T_SIZE_SIMULATED_EACH, {"count", number},
                         {"simulated", say_years(document, least)})
               : CS_SAID(document, CS_T_SIZE_SIMULATED_FROM_TO, {"count", number},
                         {"low", say_years(document, least)}, {"high", say_years(document, most)});
}

/* The reason is told of one campaign alone: it has its number of outages. */
static const char *say_method(const struct cs_document *document,
                              const struct cs_campaign_result *const *results, size_t count)
{
    const struct cs_campaign_result *first = results[0];
    const char *method = first->method == nullptr ? "" : first->method;
    const char *other = nullptr;
    size_t others = 0;
    for (size_t i = 0; i < count; i++) {
        if (!cs_same_text(results[i]->method, first->method)) {
            other = results[i]->method;
            others++;
        }
    }
    if (count == 1 && first->reason != nullptr) {
        return CS_SAID(document, CS_T_SIZE_ESTIMATOR_WHY, {"method", method},
                       {"reason", first->reason});
    }
    return other == nullptr
               ? method
               : CS_SAID(document, CS_T_SIZE_ESTIMATORS, {"first", method},
                         {"count", cs_say_whole(document->arena, count - others)},
                         {"second", other}, {"others", cs_say_whole(document->arena, others)});
}

static void tell_notes(struct cs_document *document,
                       const struct cs_campaign_result *const *results, size_t count)
{
    cs_doc_section(document, "notes", CS_T_TO_KNOW);
    cs_doc_list(document);
    for (size_t d = 0; d < count; d++) {
        for (size_t i = 0; i < results[d]->n_notes; i++) {
            size_t first = 0;
            while (!cs_is_one_of(results[d]->notes[i], results[first]->notes,
                                 results[first]->n_notes)) {
                first++;
            }
            if (first == d) {
                cs_tell_cell(document, results[d]->notes[i]);
            }
        }
    }
    cs_doc_drop_titled_if_empty(document);
}

void cs_tell_method(struct cs_document *document, const struct cs_campaign_result *const *results,
                    size_t count, const struct cs_campaign_wish *wish)
{
    struct cs_arena *arena = document->arena;
    const struct cs_campaign_result *result = results[0];
    uint64_t events = 0;
    bool one_design = true;
    for (size_t i = 0; i < count; i++) {
        events += results[i]->events;
        one_design = one_design && strcmp(results[i]->title, result->title) == 0;
    }
    tell_notes(document, results, count);
    cs_doc_section(document, "method", CS_T_SIZE_METHOD);
    if (cs_is_for_customer(wish)) {
        cs_doc_text(document, CS_INK_PLAIN, cs_doc_fixed(document, CS_T_SIZE_METHOD_IS));
        return;
    }
    cs_doc_facts(document);
    if (one_design) {
        cs_doc_fact(document, CS_T_SCENARIO, result->title);
        cs_doc_fact(document, CS_T_DESIGN, result->design);
    }
    cs_doc_fact(document, CS_T_SIZE_SIMULATED, say_simulated(document, results, count));
    if (result->warm_up_us > 0) {
        cs_doc_fact(document, CS_T_SIZE_WARM_UP,
                    CS_SAID(document, CS_T_SIZE_WARM_UP_IS,
                            {"span", cs_say_length(arena, document->cover->language,
                                                   (double)result->warm_up_us)}));
    }
    cs_doc_fact(document, CS_T_SIZE_ESTIMATOR, say_method(document, results, count));
    if (result->replications > 1) {
        cs_doc_fact(
            document, CS_T_SIZE_CONFIDENCE,
            CS_SAID(document, CS_T_SIZE_CONFIDENCE_IS, {"level", cs_say_level(document, result)}));
    }
    cs_doc_fact(document, CS_T_SEED,
                cs_arena_printf(arena, "%llu", (unsigned long long)result->seed));
    cs_doc_fact(document, CS_T_SIZE_EVENTS, cs_say_whole(arena, events));
}

static bool is_said(const struct cs_campaign_result *const *results, size_t index)
{
    const char *command = results[index]->command;
    bool said = command == nullptr || command[0] == '\0';
    for (size_t i = 0; !said && i < index; i++) {
        said = results[i]->command != nullptr && strcmp(results[i]->command, command) == 0;
    }
    return said;
}

void cs_tell_commands(struct cs_document *document, const struct cs_campaign_result *const *results,
                      size_t count)
{
    bool any = false;
    for (size_t i = 0; i < count; i++) {
        if (!is_said(results, i)) {
            if (!any) {
                cs_doc_section(document, "reproduce", CS_T_SIZE_REPRODUCE);
            }
            cs_doc_command(document, results[i]->command);
            any = true;
        }
    }
}
