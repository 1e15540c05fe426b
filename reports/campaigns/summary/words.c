/* The names, figures and sentences that all summaries have in common. */
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "language/distributions.h"
#include "language/english/campaigns.h"
#include "language/english/common.h"
#include "language/english/front.h"
#include "language/english/runbook.h"
#include "language/tasks.h"
#include "reports/campaigns/summary/parts.h"

enum { NAMED = 3 }; /* items of a short list */

const char *cs_say_series(const struct cs_document *words, const char *const *items, size_t count,
                          enum cs_fixed_text last)
{
    const char *text = nullptr;
    for (size_t i = 0; i < count; i++) {
        text = i > 0 && i + 1 == count ? CS_SAID(words, last, {"first", text}, {"last", items[i]})
                                       : cs_join(words, text, ", ", items[i]);
    }
    return text;
}

/* ---- Services ---- */

const char *cs_service_label(const struct cs_document *words, const char *subject)
{
    return cs_doc_sentence(words, cs_campaign_name(words, subject));
}

const char *cs_service_downtime(const struct cs_document *words,
                                const struct cs_campaign_service *service)
{
    if (service == nullptr || (service->seen == 0 && !service->downtime_us.known)) {
        return "?";
    }
    return service->seen > 0
               ? cs_say_roughly(words->arena, service->downtime_us.value)
               : CS_SAID(words, CS_T_SIZE_LESS_THAN,
                         {"span", cs_say_span_above(words->arena, service->downtime_us.high)});
}

const char *cs_service_availability(const struct cs_document *words,
                                    const struct cs_campaign_service *service)
{
    struct cs_arena *arena = words->arena;
    const double value = service->availability.value, target = service->target.availability;
    if (service->seen > 0 && value < target &&
        strtod(cs_say_share(arena, value), nullptr) >=
            strtod(cs_say_target(arena, &service->target), nullptr)) {
        return cs_say_share_below(arena, value); /* a miss must not be rounded up to its target */
    }
    return service->seen > 0 ? cs_say_share(arena, value)
           : service->downtime_us.known
               ? CS_SAID(words, CS_T_SIZE_AT_LEAST,
                         {"share", cs_say_share_below(arena, service->availability.low)})
               : "?";
}

const char *cs_service_outages(const struct cs_document *words,
                               const struct cs_campaign_service *service)
{
    return service->seen > 0
               ? cs_say_yearly(words->arena, words->cover->language, service->outages.value)
           : service->downtime_us.known ? "0"
                                        : "?";
}

const char *cs_service_difference(const struct cs_document *words,
                                  const struct cs_campaign_service *const *services,
                                  enum cs_campaign_means means)
{
    double first = services[0]->downtime_us.value, other = services[1]->downtime_us.value;
    if (cs_is_significant(means)) {
        return CS_SAID(words, means == CS_MEANS_LESS ? CS_T_FRONT_LESS : CS_T_FRONT_MORE,
                       {"span", cs_say_apart(words->arena, first, other)});
    }
    return means == CS_MEANS_UNKNOWN  ? "?"
           : first == other           ? cs_doc_fixed(words, CS_T_FRONT_SAME)
           : means == CS_MEANS_HARDLY ? cs_doc_fixed(words, CS_T_FRONT_NEGLIGIBLE)
                                      : cs_doc_fixed(words, CS_T_FRONT_UNCLEAR);
}

/* ---- Texts ---- */

const char *cs_join(const struct cs_document *words, const char *first, const char *between,
                    const char *second)
{
    return first == nullptr    ? second
           : second == nullptr ? first
                               : cs_arena_printf(words->arena, "%s%s%s", first, between, second);
}

void cs_short_list_add(const struct cs_document *words, struct cs_short_list *list,
                       const char *item)
{
    list->text = list->count++ < NAMED ? cs_join(words, list->text, "; ", item) : list->text;
}

const char *cs_short_list_text(const struct cs_document *words, const struct cs_short_list *list)
{
    return list->count <= NAMED
               ? list->text
               : CS_SAID(words, CS_T_NAMES_AND_MORE, {"names", list->text},
                         {"count", cs_say_whole(words->arena, list->count - NAMED)});
}

const char *cs_say_simulated_years(struct cs_arena *arena, double years)
{
    bool whole = years >= 1 && years < CS_LONGEST_US && years == floor(years);
    return whole ? cs_say_whole(arena, (uint64_t)years) : cs_say_count(arena, years);
}

const char *cs_say_parameter(const struct cs_document *words, const char *distribution)
{
    const char *mean = cs_say_mean(words->arena, words->cover->language, distribution);
    return mean != nullptr
               ? mean
               : cs_say_distribution(words->arena, words->cover->language, distribution);
}

struct cs_document cs_draft(const struct cs_document *words)
{
    return (struct cs_document){.arena = words->arena, .cover = words->cover};
}

struct cs_paragraphs cs_paragraphs_of(const struct cs_document *draft)
{
    struct cs_words *list = CS_NEW_ARRAY(draft->arena, struct cs_words, draft->count + 1);
    for (size_t i = 0; i < draft->count; i++) {
        list[i] = draft->blocks[i].words[0];
    }
    return (struct cs_paragraphs){list, draft->count};
}

/* ---- Around the result ---- */

static void tell_errors(struct cs_document *draft, const struct cs_campaign_result *result,
                        const char *whose)
{
    const char *more = result->n_errors == 1
                           ? ""
                           : CS_SAID(draft, CS_T_SIZE_FIRST_ERRORS_MORE,
                                     {"count", cs_say_whole(draft->arena, result->n_errors - 1)});
    cs_doc_text(draft, CS_INK_DOUBT,
                CS_SAID(draft,
                        whose == nullptr ? CS_T_SIZE_FIRST_ERRORS : CS_T_SIZE_FIRST_ERRORS_IN,
                        {"whose", whose == nullptr ? "" : whose}, {"error", result->errors[0]},
                        {"more", more}));
}

void cs_tell_warnings(struct cs_document *draft, const struct cs_campaign_result *const *results,
                      const char *const *names, size_t count)
{
    bool partial = false;
    size_t faulty = 0;
    for (size_t i = 0; i < count; i++) {
        partial = partial || results[i]->partial;
    }
    if (partial) {
        cs_doc_text(draft, CS_INK_DOUBT, cs_doc_fixed(draft, CS_T_SIZE_PARTIAL));
    }
    if (results[0]->version != nullptr) {
        cs_doc_text(draft, CS_INK_DOUBT,
                    CS_SAID(draft, CS_T_SIZE_FOREIGN, {"version", results[0]->version}));
    }
    for (size_t i = 0; i < count; i++) {
        if (results[i]->n_errors > 0 && faulty++ == 0) {
            tell_errors(draft, results[i], names == nullptr ? nullptr : names[i]);
        }
    }
    if (faulty > 1) {
        cs_doc_text(draft, CS_INK_DOUBT,
                    CS_SAID(draft, CS_T_FRONT_ERRORS_IN_MANY,
                            {"count", cs_say_whole(draft->arena, faulty)},
                            {"total", cs_say_whole(draft->arena, count)}));
    }
    for (size_t i = 0; i < count; i++) {
        if (cs_tell_check(draft, results[i], results[i]->n_errors > 0,
                          names == nullptr ? nullptr : names[i])) {
            return; /* the others are wrong for the same reason, most likely */
        }
    }
}

const char *cs_say_forced(const struct cs_document *words, const struct cs_campaign_result *result)
{
    if (result->forced == 0 || result->reaction == nullptr) {
        return nullptr;
    }
    const bool loses = cs_has_task(result->forced, CS_TASK_FORCE_FAILOVER) && result->lag > 0;
    return cs_join(
        words,
        CS_SAID(words, CS_T_TASKS_ASSUMED,
                {"list", cs_say_tasks(words->arena, words->cover->language, result->forced)},
                {"reaction", cs_say_parameter(words, result->reaction)},
                {"delay", cs_say_span(words->arena, (double)result->forcing_delay)}),
        " ",
        loses ? CS_SAID(words, CS_T_TASKS_LOSS,
                        {"span", cs_say_span(words->arena, (double)result->lag)})
              : nullptr);
}

void cs_tell_forced(struct cs_document *draft, const struct cs_campaign_result *const *results,
                    size_t count, bool has_letters)
{
    const char *forced = nullptr, *letters = nullptr;
    cs_task_set tasks = 0;
    bool differs = false;
    bool is_common = true;
    for (size_t i = 0; i < count; i++) {
        const char *own = cs_say_forced(draft, results[i]);
        forced = forced == nullptr ? own : forced;
        tasks |= results[i]->forced;
        differs |= own != nullptr && strcmp(own, forced) != 0;
        letters = cs_join(draft, letters, ", ",
                          own == nullptr || !has_letters ? nullptr
                                                         : cs_design_letter(draft->arena, i));
        is_common &= own != nullptr;
    }
    if (differs) {
        forced = CS_SAID(draft, CS_T_TASKS_DEPEND,
                         {"list", cs_say_tasks(draft->arena, draft->cover->language, tasks)});
    }
    if (forced != nullptr) {
        cs_doc_text(draft, CS_INK_PLAIN,
                    cs_join(draft, is_common ? nullptr : letters, ": ", forced));
    }
}

bool cs_has_planned(const struct cs_campaign_result *const *results, size_t count)
{
    bool planned = false;
    for (size_t i = 0; i < count; i++) {
        for (size_t j = 0; j < results[i]->n_processes; j++) {
            const struct cs_campaign_process *process = &results[i]->processes[j];
            planned = planned || (process->planned && process->strikes > 0);
        }
    }
    return planned;
}

const char *cs_say_unit(const struct cs_document *words,
                        const struct cs_campaign_result *const *results, size_t count)
{
    return cs_doc_fixed(words,
                        cs_has_planned(results, count) ? CS_T_FRONT_PLANNED : CS_T_FRONT_UNPLANNED);
}

/* How many of the failures that can happen have a rate that nobody knows, in the design that has
 * the most given rates. */
static const char *say_rates(const struct cs_document *words,
                             const struct cs_campaign_result *const *results, size_t count)
{
    size_t assumed = 0, total = 0;
    bool any_given = false;
    for (size_t i = 0; i < count; i++) {
        size_t own = 0, given = 0;
        for (size_t j = 0; j < results[i]->n_processes; j++) {
            const struct cs_campaign_process *process = &results[i]->processes[j];
            own += cs_has_rate(process);
            given += cs_has_rate(process) && !cs_campaign_is_assumed(process->provenance);
        }
        any_given |= given > 0;
        if (given < own && (assumed == 0 || given > total - assumed)) {
            assumed = own - given;
            total = own;
        }
    }
    return assumed == 0 ? cs_doc_fixed(words, CS_T_FRONT_RATES_KNOWN)
           : assumed == total && !any_given
               ? cs_doc_fixed(words, CS_T_FRONT_RATES_ASSUMED)
               : CS_SAID(words, CS_T_FRONT_RATES_SOME,
                         {"count", cs_say_whole(words->arena, assumed)},
                         {"total", cs_say_whole(words->arena, total)});
}

const char *cs_say_basis(const struct cs_document *words,
                         const struct cs_campaign_result *const *results, size_t count)
{
    double years = results[0]->years;
    for (size_t i = 0; i < count; i++) {
        years = fmin(years, results[i]->years);
    }
    return CS_SAID(words, count == 1 ? CS_T_FRONT_SIMULATED : CS_T_FRONT_SIMULATED_EACH,
                   {"years", cs_say_simulated_years(words->arena, years)},
                   {"rates", say_rates(words, results, count)});
}

const char *cs_say_premises(const struct cs_document *words,
                            const struct cs_campaign_result *const *results, size_t count)
{
    const char *operators = nullptr;
    for (size_t i = 0; operators == nullptr && i < count; i++) {
        operators = results[i]->operators;
    }
    return cs_join(words, cs_say_basis(words, results, count), " ", operators);
}
