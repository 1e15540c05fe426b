/* The summary of a sweep. */
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "language/english/campaigns.h"
#include "language/english/common.h"
#include "language/english/front.h"
#include "reports/campaigns/subjects.h"
#include "reports/campaigns/summary/parts.h"

enum { MOST_STEPS = 10 };

/* ---- The verdict ---- */

/* What it is at most, or is thought to be. */
static double downtime_of(const struct cs_campaign_service *service)
{
    return service->seen == 0 ? 0 : service->downtime_us.value;
}

/* The step that is out for most, of those of which something is known. */
static size_t find_worst(const struct cs_campaign_sweep *sweep, const char *subject)
{
    size_t worst = sweep->best;
    for (size_t i = 0; i < sweep->n_steps; i++) {
        const struct cs_campaign_service *service = cs_campaign_result_find(
            sweep->steps[i].campaign_result, subject);
        if (service != nullptr && cs_campaign_can_fail(sweep->steps[i].campaign_result) &&
            downtime_of(service) > downtime_of(cs_campaign_result_find(
                                       sweep->steps[worst].campaign_result, subject))) {
            worst = i;
        }
    }
    return worst;
}

/* Whether each step can be compared with the best one. */
static bool are_known(const struct cs_campaign_sweep *sweep)
{
    bool all = true;
    for (size_t i = 0; i < sweep->n_steps; i++) {
        all = all && (i == sweep->best || cs_campaign_means_of_step(sweep, i) != CS_MEANS_UNKNOWN);
    }
    return all;
}

/* Of the steps `from` … `to` - 1. */
static size_t count_as_good(const struct cs_campaign_sweep *sweep, size_t from, size_t to)
{
    size_t count = 0;
    for (size_t i = from; i < to; i++) {
        count += cs_sweep_is_as_good(sweep, i);
    }
    return count;
}

/* The steps that may be as good as the one with the lowest downtime, wherever they stand. */
static void tell_as_good(struct cs_document *document, const struct cs_campaign_sweep *sweep)
{
    struct cs_short_list names = {0};
    for (size_t i = 0; i < sweep->n_steps; i++) {
        if (cs_sweep_is_as_good(sweep, i)) {
            cs_short_list_add(document, &names, cs_sweep_value(document, sweep, &sweep->steps[i]));
        }
    }
    if (names.count > 1) {
        cs_doc_text(
            document, CS_INK_PLAIN,
            CS_SAID(document, CS_T_SIZE_AS_GOOD, {"names", cs_short_list_text(document, &names)}));
    }
}

/* Whether the curve changes at all, and from where on it does not any more. */
static void tell_course(struct cs_document *document, const struct cs_campaign_sweep *sweep)
{
    size_t n = sweep->n_steps, good = count_as_good(sweep, 0, n);
    double most = 0;
    for (size_t i = 0; i < n; i++) {
        bool other = i != sweep->best && cs_sweep_is_as_good(sweep, i);
        most = other ? fmax(most, sweep->steps[i].more_us.high) : most;
    }
    if (good == n) {
        cs_doc_text(
            document, CS_INK_DOUBT,
            CS_SAID(document, CS_T_SIZE_FLAT, {"span", cs_say_span_above(document->arena, most)}));
        return;
    }
    bool at_end = count_as_good(sweep, n - good, n) == good;
    bool at_begin = count_as_good(sweep, 0, good) == good;
    if (sweep->paths[1] != nullptr || !are_known(sweep) || (!at_end && !at_begin)) {
        tell_as_good(document, sweep);
        return;
    }
    const struct cs_campaign_step *edge = &sweep->steps[at_end ? n - good : good - 1];
    if (good > 1) {
        cs_doc_text(document, CS_INK_PLAIN,
                    CS_SAID(document, at_end ? CS_T_SIZE_STOPS_PAYING : CS_T_SIZE_BEGINS_TO_COST,
                            {"value", cs_sweep_value(document, sweep, edge)}));
    }
}

/* It names a value only if that is significantly better than all others. */
static void tell_extremes(struct cs_document *document, const struct cs_campaign_sweep *sweep,
                          const char *subject)
{
    size_t worst = find_worst(sweep, subject), good = count_as_good(sweep, 0, sweep->n_steps);
    const struct cs_campaign_step *least = &sweep->steps[sweep->best], *most = &sweep->steps[worst];
    const struct cs_campaign_service *at_least = cs_campaign_result_find(least->campaign_result,
                                                                         subject);
    if (least == most) { /* none stands out */
        cs_doc_answer(document, CS_INK_BOLD,
                      CS_SAID(document, at_least->seen > 0 ? CS_T_FRONT_DOWN : CS_T_FRONT_NEVER,
                              {"years", cs_say_simulated_years(document->arena,
                                                               least->campaign_result->years)},
                              {"name", cs_service_label(document, subject)},
                              {"span", cs_service_downtime(document, at_least)}));
        if (sweep->n_steps > 1 && are_known(sweep)) {
            cs_doc_text(document, CS_INK_PLAIN, cs_doc_fixed(document, CS_T_SIZE_SAME));
        }
        return;
    }
    const char *low = cs_service_downtime(document, at_least);
    const char *high = cs_service_downtime(document,
                                           cs_campaign_result_find(most->campaign_result, subject));
    bool is_flat = good == sweep->n_steps || (good == 1 && !cs_sweep_has_best(sweep));
    enum cs_fixed_text text = cs_sweep_has_best(sweep) ? CS_T_SIZE_LEAST
                              : !is_flat               ? CS_T_SIZE_LEAST_SEVERAL
                              : strcmp(low, high) == 0 ? CS_T_SIZE_LEAST_ALL
                                                       : CS_T_SIZE_LEAST_NONE;
    cs_doc_answer(document, CS_INK_BOLD,
                  CS_SAID(document, text, {"name", cs_campaign_name(document, subject)},
                          {"best", cs_sweep_setting(document, sweep, least)}, {"span", low},
                          {"high", high}, {"count", cs_say_whole(document->arena, good)},
                          {"total", cs_say_whole(document->arena, sweep->n_steps)}));
    if (!is_flat) {
        cs_doc_text(document, CS_INK_BOLD,
                    CS_SAID(document, CS_T_SIZE_MOST,
                            {"worst", cs_sweep_value(document, sweep, most)}, {"span", high}));
    }
    if (!at_least->downtime_us.known) {
        cs_doc_text(document, CS_INK_DOUBT, cs_doc_fixed(document, CS_T_SIZE_ONE));
    }
    tell_course(document, sweep);
}

/* ---- What is not known ---- */

/* Of the step that lacks most. */
static void tell_missed(struct cs_document *document, const struct cs_campaign_sweep *sweep)
{
    const struct cs_campaign_result *most = sweep->steps[0].campaign_result;
    for (size_t i = 1; i < sweep->n_steps; i++) {
        const struct cs_campaign_result *other = sweep->steps[i].campaign_result;
        bool open = most->missed.ppm > 0 && !(most->missed.years > 0);
        bool is_more = other->missed.ppm > 0 &&
                       (most->missed.ppm == 0 || !(other->missed.years > 0) ||
                        other->missed.years > most->missed.years);
        most = is_more && !open ? other : most;
    }
    cs_tell_missed(document, &most->missed, most->years, CS_T_SIZE_MISSED_STEP);
}

/* Steps of which nothing is known have no place in a curve. */
static void tell_unknown(struct cs_document *document, const struct cs_campaign_sweep *sweep)
{
    struct cs_short_list values = {0};
    for (size_t i = 0; i < sweep->n_steps; i++) {
        if (!cs_campaign_can_fail(sweep->steps[i].campaign_result)) {
            cs_short_list_add(document, &values,
                              cs_sweep_setting(document, sweep, &sweep->steps[i]));
        }
    }
    if (values.count > 0) {
        cs_doc_text(document, CS_INK_DOUBT,
                    CS_SAID(document, CS_T_SIZE_NOTHING_WITH,
                            {"value", cs_short_list_text(document, &values)}));
    }
}

/* ---- The steps ---- */

struct place {
    size_t step;
    double downtime;
};

static int by_step(const void *a, const void *b)
{
    const struct place *one = a, *other = b;
    return one->step < other->step ? -1 : one->step > other->step;
}

static int by_downtime(const void *a, const void *b)
{
    const struct place *one = a, *other = b;
    return one->downtime < other->downtime   ? -1
           : one->downtime > other->downtime ? 1
                                             : by_step(a, b);
}

/* Which steps are shown, in their order. Of many values of one parameter: some from all over the
 * range, that with the lowest downtime among them; of two parameters: those with the lowest. */
static const struct place *choose_steps(struct cs_arena *arena,
                                        const struct cs_campaign_sweep *sweep, const char *subject,
                                        size_t shown)
{
    size_t count = sweep->n_steps;
    struct place *places = CS_NEW_ARRAY(arena, struct place, count);
    for (size_t i = 0; i < count; i++) {
        const struct cs_campaign_service *service = cs_campaign_result_find(
            sweep->steps[i].campaign_result, subject);
        bool known = service != nullptr && cs_campaign_can_fail(sweep->steps[i].campaign_result);
        places[i] = (struct place){i, known ? service->downtime_us.value : INFINITY};
    }
    if (shown == count) {
        return places;
    }
    if (sweep->paths[1] != nullptr) {
        qsort(places, count, sizeof *places, by_downtime);
        qsort(places, shown, sizeof *places, by_step);
        return places;
    }
    size_t nearest = 0;
    for (size_t i = 0; i < shown; i++) {
        places[i].step = i * (count - 1) / (MOST_STEPS - 1);
        nearest = places[i].step <= sweep->best ? i : nearest;
    }
    places[nearest].step = sweep->best;
    return places;
}

static struct cs_step_row describe(const struct cs_document *words,
                                   const struct cs_campaign_sweep *sweep, size_t at,
                                   const char *subject)
{
    const struct cs_campaign_step *step = &sweep->steps[at];
    const struct cs_campaign_service *const services[2] = {
        cs_campaign_result_find(sweep->steps[sweep->best].campaign_result, subject),
        cs_campaign_result_find(step->campaign_result, subject)};
    struct cs_step_row row = {.step = step,
                              .downtime = cs_service_downtime(words, services[1]),
                              .means = cs_campaign_means_of_step(sweep, at)};
    if (at == sweep->best && cs_sweep_has_best(sweep)) {
        row.difference = cs_doc_fixed(words, CS_T_SIZE_BEST);
    } else if (services[1] == nullptr || !services[1]->downtime_us.known ||
               (at != sweep->best && row.means == CS_MEANS_UNKNOWN)) {
        row.difference = "?";
    } else if (cs_sweep_is_as_good(sweep, at)) {
        row.difference = cs_doc_fixed(words, CS_T_NONE);
    } else {
        row.difference = cs_service_difference(words, services, row.means);
    }
    return row;
}

static void select_steps(const struct cs_document *words, const char *subject,
                         struct cs_sweep_summary *summary)
{
    const struct cs_campaign_sweep *sweep = summary->sweep;
    size_t shown = sweep->n_steps > MOST_STEPS + 1 ? MOST_STEPS : sweep->n_steps;
    const struct place *places = choose_steps(words->arena, sweep, subject, shown);
    summary->steps = CS_NEW_ARRAY(words->arena, struct cs_step_row, shown);
    for (; summary->n_steps < shown; summary->n_steps++) {
        summary->steps[summary->n_steps] = describe(words, sweep, places[summary->n_steps].step,
                                                    subject);
    }
    if (shown < sweep->n_steps) {
        summary->left_out = CS_SAID(words, CS_T_SIZE_FIRST_STEPS_OTHERS,
                                    {"count", cs_say_whole(words->arena, sweep->n_steps - shown)});
    }
}

/* The first other subjects get a column. */
static void add_others(const struct cs_document *words, struct cs_sweep_summary *summary)
{
    const struct cs_campaign_result *first = summary->sweep->steps[0].campaign_result;
    for (size_t s = 0; s < first->n_services && summary->n_others < CS_MOST_SWEEP_OTHERS; s++) {
        const char *subject = first->services[s].subject;
        if (s == first->headline || !cs_is_subject(first, &first->services[s])) {
            continue;
        }
        for (struct cs_step_row *row = summary->steps; row < summary->steps + summary->n_steps;
             row++) {
            row->others[summary->n_others] = cs_service_downtime(
                words, cs_campaign_result_find(row->step->campaign_result, subject));
        }
        summary->others[summary->n_others++] = cs_service_label(words, subject);
    }
}

/* ---- The whole ---- */

static struct cs_paragraphs find_reasons(const struct cs_document *words,
                                         const struct cs_campaign_sweep *sweep)
{
    const struct cs_campaign_step *step = &sweep->steps[sweep->best];
    const struct cs_main_cause cause = cs_main_cause_of(
        words, step->campaign_result, cs_campaign_result_headline(step->campaign_result));
    const struct cs_campaign_doubt doubt = cs_campaign_doubt_of(words, step->campaign_result);
    struct cs_document draft = cs_draft(words);
    if (cause.title != nullptr) {
        cs_doc_text(&draft, CS_INK_PLAIN,
                    CS_SAID(words,
                            cs_sweep_has_best(sweep) ? CS_T_SIZE_FIRST_CAUSE_WITH
                                                     : CS_T_SIZE_FIRST_CAUSE_LOWEST,
                            {"name", cause.title}, {"share", cause.share},
                            {"value", cs_sweep_value(words, sweep, step)}));
    }
    if (doubt.paragraph != nullptr) {
        cs_doc_text(&draft, CS_INK_PLAIN, doubt.paragraph);
    }
    return cs_paragraphs_of(&draft);
}

const struct cs_sweep_summary *cs_summarize_sweep(const struct cs_document *words,
                                                  const struct cs_campaign_sweep *sweep)
{
    struct cs_arena *arena = words->arena;
    struct cs_sweep_summary *summary = CS_NEW(arena, struct cs_sweep_summary);
    const struct cs_campaign_result **results = CS_NEW_ARRAY(
        arena, const struct cs_campaign_result *, sweep->n_steps);
    const char **settings = CS_NEW_ARRAY(arena, const char *, sweep->n_steps);
    const struct cs_campaign_service *headline = cs_campaign_result_headline(
        sweep->steps[0].campaign_result);
    struct cs_document verdict = cs_draft(words), gaps = verdict, warnings = verdict;
    for (size_t i = 0; i < sweep->n_steps; i++) {
        results[i] = sweep->steps[i].campaign_result;
        settings[i] = cs_sweep_setting(words, sweep, &sweep->steps[i]);
    }
    summary->sweep = sweep;
    summary->campaign_results = results;
    if (headline == nullptr) {
        cs_doc_answer(&verdict, CS_INK_DOUBT, cs_doc_fixed(words, CS_T_SIZE_NOBODY));
    } else if (!cs_tell_nothing_fails(&verdict, results, sweep->n_steps)) {
        tell_extremes(&verdict, sweep, headline->subject);
        tell_unknown(&gaps, sweep);
        tell_missed(&gaps, sweep);
        cs_tell_warnings(&warnings, results, settings, sweep->n_steps);
        cs_tell_forced(&warnings, results, sweep->n_steps, false);
        select_steps(words, headline->subject, summary);
        summary->name = cs_service_label(words, headline->subject);
        add_others(words, summary);
        summary->targets = cs_sweep_targets(words, sweep);
        summary->basis = cs_say_premises(words, results, sweep->n_steps);
        summary->reasons = find_reasons(words, sweep);
    }
    summary->verdict = cs_paragraphs_of(&verdict);
    summary->gaps = cs_paragraphs_of(&gaps);
    summary->warnings = cs_paragraphs_of(&warnings);
    return summary;
}
