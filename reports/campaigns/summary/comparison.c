/* The summary of a comparison: which designs are shown, and with what. */
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "language/english/campaigns.h"
#include "language/english/front.h"
#include "language/english/replicas.h"
#include "reports/campaigns/summary/parts.h"
#include "reports/campaigns/verdicts.h"

enum { MOST_DESIGNS = 6 };

/* ---- The pair ---- */

static struct cs_pair pair_of(struct cs_arena *arena,
                              const struct cs_campaign_comparison *comparison,
                              const struct cs_design_choice *choice)
{
    const struct cs_campaign_difference *difference = choice->difference;
    struct cs_pair pair = {.comparison = comparison,
                           .difference = difference,
                           .rival = choice->rival,
                           .means = choice->means};
    const size_t sides[2] = {0, choice->rival};
    for (int i = 0; i < 2; i++) {
        pair.titles[i] = cs_design_title(comparison, sides[i]);
        pair.letters[i] = cs_design_letter(arena, sides[i]);
        pair.designs[i] = comparison->designs[sides[i]];
        pair.services[i] = cs_campaign_result_find(pair.designs[i], difference->subject);
    }
    return pair;
}

/* The services of the two designs, of the kind that is compared, that another design lacks. */
static const char *say_not_compared(const struct cs_document *words, const struct cs_pair *pair)
{
    const struct cs_campaign_comparison *comparison = pair->comparison;
    struct cs_short_list names = {0};
    for (int side = 0; side < 2; side++) {
        for (size_t i = 0; i < pair->designs[side]->n_services; i++) {
            const struct cs_campaign_service *service = &pair->designs[side]->services[i];
            bool is_told = service->kind != pair->services[0]->kind ||
                           (side == 1 &&
                            cs_campaign_result_find(pair->designs[0], service->subject) != nullptr);
            for (size_t j = 0; j < comparison->n_differences && !is_told; j++) {
                is_told = strcmp(comparison->differences[j].subject, service->subject) == 0;
            }
            if (!is_told) {
                cs_short_list_add(words, &names, cs_service_label(words, service->subject));
            }
        }
    }
    return names.count == 0 ? nullptr
                            : CS_SAID(words, CS_T_FRONT_NOT_IN_ALL,
                                      {"names", cs_short_list_text(words, &names)});
}

/* ---- The designs ---- */

static double downtime_of(const struct cs_design_row *row)
{
    const struct cs_campaign_service *service = row->service;
    return service->seen > 0 || service->downtime_us.known ? service->downtime_us.value : INFINITY;
}

static int by_downtime(const void *a, const void *b)
{
    const struct cs_design_row *one = a, *other = b;
    return downtime_of(one) < downtime_of(other)   ? -1
           : downtime_of(one) > downtime_of(other) ? 1
           : one->design < other->design           ? -1
                                                   : one->design > other->design;
}

static struct cs_design_row describe(const struct cs_document *words, const struct cs_pair *pair,
                                     size_t design)
{
    const struct cs_campaign_result *result = pair->comparison->designs[design];
    const struct cs_campaign_service *const services[2] = {
        pair->services[0], cs_campaign_result_find(result, pair->difference->subject)};
    enum cs_campaign_means means = design == 0 ? CS_MEANS_UNKNOWN
                                               : cs_campaign_means_of(pair->comparison,
                                                                      pair->difference, design);
    return (struct cs_design_row){
        .design = design,
        .service = services[1],
        .means = means,
        .label = cs_design_label(words, pair->comparison, design),
        .downtime = cs_service_downtime(words, services[1]),
        .difference = design == 0 ? "" : cs_service_difference(words, services, means),
        .result = cs_say_availability_verdict(words, services[1], CS_CAMPAIGN_AVAILABILITY),
        .limit_verdict = cs_availability_verdict_of(services[1], CS_CAMPAIGN_AVAILABILITY)};
}

/* Design A and its rival always; then those with the least downtime. */
static void select_designs(const struct cs_document *words, struct cs_comparison_summary *summary)
{
    const struct cs_pair *pair = &summary->pair;
    size_t count = 0, all = pair->comparison->n_designs;
    struct cs_design_row *rows = CS_NEW_ARRAY(words->arena, struct cs_design_row, all);
    rows[count++] = describe(words, pair, 0);
    rows[count++] = describe(words, pair, pair->rival);
    for (size_t i = 1; i < all; i++) {
        if (i != pair->rival) {
            rows[count++] = describe(words, pair, i);
        }
    }
    qsort(rows + 2, all - 2, sizeof *rows, by_downtime);
    summary->designs = rows;
    summary->n_designs = all > MOST_DESIGNS + 1 ? MOST_DESIGNS : all;
    if (summary->n_designs < all) {
        const char *low = rows[MOST_DESIGNS].downtime, *high = rows[all - 1].downtime;
        summary->designs_left_out = CS_SAID(
            words,
            isinf(downtime_of(&rows[all - 1])) ? CS_T_FRONT_MORE_DESIGNS_UNKNOWN
            : strcmp(low, high) == 0           ? CS_T_FRONT_MORE_DESIGNS_ALIKE
                                               : CS_T_FRONT_MORE_DESIGNS,
            {"count", cs_say_whole(words->arena, all - MOST_DESIGNS)}, {"low", low},
            {"high", high});
    }
}

/* ---- The whole ---- */

/* What the figures don't show of the one of the two that has an availability group. */
static void tell_new_risks(struct cs_document *draft, const struct cs_pair *pair)
{
    const int side = pair->designs[1]->has_replicas ? 1 : 0;
    if (pair->designs[side]->has_replicas == pair->designs[!side]->has_replicas) {
        return;
    }
    const struct cs_campaign_result *design = pair->designs[side];
    const char *text = cs_join(
        draft, design->has_manual_failover ? cs_doc_fixed(draft, CS_T_NEW_RISKS_MANUAL) : nullptr,
        " ", design->has_asynchronous ? cs_doc_fixed(draft, CS_T_NEW_RISKS_LOSS) : nullptr);
    text = cs_join(draft, text, " ",
                   design->has_xprotect ? cs_doc_fixed(draft, CS_T_NEW_RISKS_SUPPORT) : nullptr);
    if (text != nullptr) {
        cs_doc_text(draft, CS_INK_PLAIN, cs_join(draft, pair->letters[side], ": ", text));
    }
}

/* `pair` is NULL if the designs aren't compared. */
static struct cs_paragraphs find_warnings(const struct cs_document *words,
                                          const struct cs_campaign_comparison *comparison,
                                          const struct cs_pair *pair)
{
    size_t count = comparison->n_designs;
    const char **titles = CS_NEW_ARRAY(words->arena, const char *, count);
    struct cs_document draft = cs_draft(words);
    for (size_t i = 0; i < count; i++) {
        titles[i] = cs_design_title(comparison, i);
    }
    cs_tell_missed(&draft, &comparison->missed, comparison->designs[0]->years,
                   count == 2 ? CS_T_SIZE_MISSED_CHANGE : CS_T_SIZE_MISSED_CHANGES);
    cs_tell_warnings(&draft, comparison->designs, titles, count);
    cs_tell_forced(&draft, comparison->designs, count, true);
    if (pair != nullptr) {
        tell_new_risks(&draft, pair);
    }
    return cs_paragraphs_of(&draft);
}

const struct cs_comparison_summary *
cs_summarize_comparison(const struct cs_document *words,
                        const struct cs_campaign_comparison *comparison)
{
    struct cs_comparison_summary *summary = CS_NEW(words->arena, struct cs_comparison_summary);
    const struct cs_campaign_difference *asked = cs_asked_difference(comparison);
    const struct cs_pair *pair = &summary->pair;
    size_t count = comparison->n_designs;
    struct cs_document draft = cs_draft(words);
    summary->comparison = comparison;
    summary->choice.chosen = CS_NO_DESIGN;
    if (cs_tell_nothing_fails(&draft, comparison->designs, count) || asked == nullptr ||
        count < 2) {
        summary->verdict = (struct cs_campaign_verdict){
            cs_doc_fixed(words, CS_T_FRONT_NOT_COMPARED),
            draft.count > 0 ? cs_paragraphs_of(&draft).list[0].text
                            : cs_doc_fixed(words, CS_T_FRONT_NOTHING_COMMON),
            CS_INK_DOUBT};
        summary->warnings = find_warnings(words, comparison, nullptr);
        return summary;
    }
    summary->is_compared = true;
    summary->choice = cs_design_choose(words->arena, comparison);
    summary->pair = pair_of(words->arena, comparison, &summary->choice);
    summary->warnings = find_warnings(words, comparison, pair);
    summary->name = cs_service_label(words, pair->difference->subject);
    summary->conclusion = cs_lettered_verdicts(words->arena, words->cover->language,
                                               comparison)[pair->rival - 1];
    select_designs(words, summary);
    cs_find_facts(words, summary);
    summary->targets = cs_select_targets(words, pair->designs, CS_CAMPAIGN_AVAILABILITY);
    summary->unit = cs_say_unit(words, comparison->designs, count);
    summary->services = cs_pair_services(words, pair);
    summary->subjects = cs_pair_subjects(words, pair);
    summary->not_compared = say_not_compared(words, pair);
    summary->causes = cs_select_causes(words, pair->designs, pair->services,
                                       cs_is_significant(pair->means));
    cs_find_dependencies(words, summary);
    summary->basis = cs_say_premises(words, comparison->designs, count);
    cs_word_comparison(words, summary);
    return summary;
}
