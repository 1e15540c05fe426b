/* Computes the downtimes and verdicts after each step of an answer, and the causes it removes. */
#include "study/search/stages.h"

#include <math.h>
#include <string.h>

#include "study/evaluation/chances.h"
#include "study/search/steps.h"

enum { CAUSES_MOST = 2 }; /* the most causes that a step names */

/* The design before the first step, or after one. */
struct stage {
    const struct cs_screened *screened;
    bool *is_same; /* by subject: the downtime is as in the previous stage */
    /* By period and subject, see cs_judged_for. Those for the long run are the downtimes. */
    struct cs_estimate *judged[CS_PERIODS];
};

static bool *compare(const struct cs_search *search, const struct cs_screened *from,
                     const struct cs_screened *to)
{
    const size_t count = search->evaluator->target_limits.n_subjects;
    bool *is_same = CS_NEW_ARRAY(search->arena, bool, count + 1);
    for (size_t s = 0; s < count; s++) {
        is_same[s] = cs_is_same_downtime(&from->causes[s], &to->causes[s]);
    }
    return is_same;
}

/* ---- Downtime ---- */

/* The confirmed design with the most upgrades of the set, and no others. It is not the recommended
 * one, and is the original one if there is no other. */
static const struct cs_confirmed *base_of(const struct cs_ends *ends, cs_upgrade_set set)
{
    const struct cs_confirmed *base = ends->before;
    for (const struct cs_confirmed *it = ends->search->confirmed; it != nullptr; it = it->next) {
        if (it != ends->after && (it->set & ~set) == 0 &&
            cs_count_upgrades(it->set) > cs_count_upgrades(base->set) &&
            cs_screened_of(ends->search, it->set) != nullptr) {
            base = it;
        }
    }
    return base;
}

/* A subject's screened downtime, corrected by the confirmations of `base` and the recommended
 * design. Between those two, the correction of value and interval is interpolated. */
static struct cs_estimate corrected(const struct cs_ends *ends, const struct cs_confirmed *base,
                                    const struct cs_screened *screened, size_t s,
                                    enum cs_period_kind period)
{
    const struct cs_search *search = ends->search;
    const struct cs_estimate from = base->evaluation->causes[s].judged_us[period];
    const struct cs_estimate to = ends->after->evaluation->causes[s].judged_us[period];
    if (screened->set == base->set) {
        return from;
    }
    const double own = screened->causes[s].judged_us[period].value;
    const double first = cs_screened_of(search, base->set)->causes[s].judged_us[period].value;
    const double last = cs_screened_of(search, ends->after->set)->causes[s].judged_us[period].value;
    const double part = first > last ? fmin(fmax((first - own) / (first - last), 0.0), 1.0) : 1.0;
    const double rest = own - first * (1.0 - part) - last * part;
    return (struct cs_estimate){fmax(rest + from.value * (1.0 - part) + to.value * part, 0.0),
                                fmax(rest + from.low * (1.0 - part) + to.low * part, 0.0),
                                fmax(rest + from.high * (1.0 - part) + to.high * part, 0.0),
                                from.known && to.known};
}

/* The stage of a screened design, with its corrected figures. */
static struct stage stage_of(const struct cs_ends *ends, const struct cs_screened *screened)
{
    const struct cs_confirmed *base = base_of(ends, screened->set);
    const size_t count = ends->search->evaluator->target_limits.n_subjects;
    struct stage stage = {.screened = screened};
    for (enum cs_period_kind period = 0; period < CS_PERIODS; period++) {
        stage.judged[period] = CS_NEW_ARRAY(ends->search->arena, struct cs_estimate, count + 1);
        for (size_t s = 0; s < count; s++) {
            stage.judged[period][s] = corrected(ends, base, screened, s, period);
        }
    }
    return stage;
}

/* Whether the downtime of a screened design depends on which confirmation corrects it: the
 * screening may have missed an outage that this design no longer has. */
static bool is_correction_in_doubt(const struct cs_ends *ends, const struct cs_screened *screened)
{
    constexpr double TOLERANCE = 0.1; /* of the downtime; assumed */
    const struct cs_confirmed *base = base_of(ends, screened->set);
    for (size_t s = 0; s < ends->search->evaluator->target_limits.n_subjects; s++) {
        const double by_both = corrected(ends, base, screened, s, CS_LONG_RUN).value;
        const double by_last =
            screened->causes[s].downtime_us.value +
            ends->after->evaluation->causes[s].downtime_us.value -
            cs_screened_of(ends->search, ends->after->set)->causes[s].downtime_us.value;
        if (fabs(by_both - by_last) > fmax(TOLERANCE * by_last, (double)CS_MINUTE)) {
            return true;
        }
    }
    return false;
}

/* Also confirms a design that was screened in a few simulated years, whose downtime is a matter of
 * luck. False: interrupted. */
static bool confirm_if_in_doubt(const struct cs_ends *ends, const struct cs_screened *screened)
{
    const bool is_in_doubt = ends->search->effort.years > 0 ||
                             is_correction_in_doubt(ends, screened);
    return !is_in_doubt || cs_search_confirm(ends->search, screened->set) != nullptr;
}

static void keep_unchanged(const struct cs_ends *ends, struct stage *stages, size_t steps,
                           size_t subject)
{
    size_t last = steps; /* the last step that changes the subject's downtime, if any does */
    for (size_t i = 1; i <= steps; i++) {
        /* A confirmation can show a gain that the screening missed. */
        stages[i].is_same[subject] &= cs_screening_fits(
            stages[i - 1].judged[CS_LONG_RUN][subject].value,
            stages[i].judged[CS_LONG_RUN][subject], CS_MINUTE);
        last = stages[i].is_same[subject] ? last : i;
    }
    for (enum cs_period_kind period = 0; period < CS_PERIODS; period++) {
        stages[0].judged[period][subject] =
            ends->before->evaluation->causes[subject].judged_us[period];
        for (size_t i = 1; i <= steps; i++) {
            struct cs_estimate *own = &stages[i].judged[period][subject];
            if (i >= last) {
                *own = ends->after->evaluation->causes[subject].judged_us[period];
            } else if (stages[i].is_same[subject]) {
                *own = stages[i - 1].judged[period][subject];
            }
        }
    }
}

/* ---- Causes ---- */

/* The downtime that a step saves for the kind of failure `title`, summed over all subjects. */
static double saving_of(const struct cs_judged_limits *limits, const struct stage *from,
                        const struct stage *to, const char *title)
{
    double sum = 0.0;
    for (size_t s = 0; s < limits->n_subjects; s++) {
        double whole = from->screened->causes[s].downtime_us.value;
        if (!to->is_same[s] && to->screened->causes[s].downtime_us.value < whole) {
            sum += cs_cause_named(&from->screened->causes[s], title).us -
                   cs_cause_named(&to->screened->causes[s], title).us;
        }
    }
    return sum;
}

/* Names the failures whose downtime the step reduces most. The second cause must save more than a
 * third of what the first saves. */
static void name_causes(const struct cs_search *search, const struct stage *from,
                        const struct stage *to, struct cs_upgrade_step *step)
{
    const char **titles = CS_NEW_ARRAY(search->arena, const char *, CAUSES_MOST);
    double most = 0.0;
    for (size_t n = 0; n < CAUSES_MOST && step->n_removes == n; n++) {
        most /= 3.0;
        for (size_t s = 0; s < search->evaluator->target_limits.n_subjects; s++) {
            for (size_t k = 0; k < from->screened->causes[s].count; k++) {
                const struct cs_cause_kind *kind = &from->screened->causes[s].kinds[k];
                const char *title = kind->title;
                double saving = saving_of(&search->evaluator->target_limits, from, to, title);
                if (kind->is_failure && saving > most &&
                    (n == 0 || strcmp(title, titles[0]) != 0)) {
                    titles[n] = title;
                    most = saving;
                }
            }
        }
        step->n_removes += titles[n] != nullptr;
    }
    step->removes = titles;
}

/* ---- Single failures ---- */

static bool stand_alike(const struct cs_limit_verdict *one, const struct cs_limit_verdict *other)
{
    bool alike = one->all.result == other->all.result;
    for (int type = 0; alike && type < CS_AFTER_TYPES; type++) {
        const struct cs_failure_verdict *a = &one->after[type];
        const struct cs_failure_verdict *b = &other->after[type];
        alike = a->value == b->value && a->lasts == b->lasts && a->n_missed_by == b->n_missed_by &&
                a->misses == b->misses && a->servers == b->servers;
    }
    return alike;
}

/* Estimates each likely downtime. Its ratio to the judged downtime is assumed to be as in the
 * original or the recommended design, whichever is nearer. */
static void estimate_chances(const struct cs_ends *ends, struct cs_limit_verdict *verdicts)
{
    const struct cs_judged_limits *limits = &ends->search->evaluator->target_limits;
    for (size_t g = 0; g < limits->count; g++) {
        const double own = verdicts[g].judged_us;
        const struct cs_limit_verdict *from = &ends->before->combination->limit_verdicts[g];
        const struct cs_limit_verdict *to = &ends->after->combination->limit_verdicts[g];
        const bool is_early = from->likely_us > 0.0 &&
                              fabs(own - from->judged_us) < fabs(own - to->judged_us);
        const struct cs_limit_verdict *near = is_early ? from : to;
        if (limits->list[g].kind == CS_LIMIT_AVAILABILITY && near->judged_us > 0.0) {
            cs_set_likely(&verdicts[g], &limits->list[g],
                          near->likely_us * (own / near->judged_us));
        }
    }
}

static void stand_in_years(const struct cs_search *search, struct stage stage,
                           struct cs_limit_verdict *verdicts)
{
    const struct cs_judged_limits *limits = &search->evaluator->target_limits;
    struct cs_causes *figures = CS_NEW_ARRAY(search->arena, struct cs_causes,
                                             limits->n_subjects + 1);
    for (size_t s = 0; s < limits->n_subjects; s++) {
        figures[s].downtime_us = stage.judged[CS_LONG_RUN][s];
        for (enum cs_period_kind period = 0; period < CS_PERIODS; period++) {
            figures[s].judged_us[period] = stage.judged[period][s];
        }
    }
    cs_judge_by_years(limits, figures, verdicts);
}

/* The stage's combination with its verdicts. A limit takes the verdict of `neighbour` or of the
 * recommended design if the screening saw no difference. Otherwise, if the stage `is_printed`, the
 * verdicts come from an evaluation with all runs. NULL: interrupted. */
static const struct cs_combination *combination_of(const struct cs_ends *ends, struct stage stage,
                                                   const struct cs_combination *neighbour,
                                                   bool is_printed)
{
    const struct cs_search *search = ends->search;
    const struct cs_judged_limits *limits = &search->evaluator->target_limits;
    const struct cs_combination *known[] = {neighbour, ends->after->combination};
    struct cs_combination *it = CS_COPY_ARRAY(search->arena, stage.screened->combination, 1);
    struct cs_limit_verdict *verdicts = CS_COPY_ARRAY(search->arena, it->limit_verdicts,
                                                      limits->count);
    size_t found = 0;
    for (size_t g = 0; g < limits->count; g++) {
        for (size_t i = 0; i < CS_LEN(known); i++) {
            const struct cs_screened *other = cs_screened_of(
                search, cs_upgrades_of(search->upgrades, known[i]));
            if (stand_alike(&it->limit_verdicts[g], &other->combination->limit_verdicts[g])) {
                verdicts[g] = known[i]->limit_verdicts[g];
                /* The screening doesn't count in how many runs a failure misses a limit. */
                const size_t s = limits->list[g].subject;
                found += verdicts[g].all.n_missed_by == 0 ||
                         cs_is_same_downtime(&other->causes[s], &stage.screened->causes[s]);
                break;
            }
        }
    }
    const bool needs_all_runs = is_printed && found < limits->count && !search->effort.has_all_runs;
    const struct cs_confirmed *confirmed = cs_confirmed_of(search, stage.screened->set);
    if (needs_all_runs && confirmed != nullptr) {
        verdicts = cs_verdicts_copy(search->arena, confirmed->combination->limit_verdicts,
                                    limits->count);
    } else if (needs_all_runs) {
        struct cs_arena *scratch = cs_arena_new(CS_MEMORY_MOST);
        const struct cs_evaluation *exact = cs_evaluate(
            scratch, search->evaluator, search->upgrades->source,
            cs_changes_of_set(search, stage.screened->set),
            (struct cs_effort){.has_all_runs = true}, &search->workers);
        verdicts = exact == nullptr ? nullptr
                                    : cs_verdicts_copy(search->arena, exact->judged.limit_verdicts,
                                                       limits->count);
        cs_arena_free(scratch);
        if (verdicts == nullptr) {
            return nullptr;
        }
    }
    stand_in_years(search, stage, verdicts);
    estimate_chances(ends, verdicts);
    it->downtimes = stage.judged[CS_LONG_RUN];
    it->limit_verdicts = verdicts;
    it->meets_all = cs_worst_result(verdicts, limits->count) == CS_TARGET_MET;
    return it;
}

/* ---- Designs ---- */

static const struct cs_combination *beside(const struct cs_ends *ends,
                                           const struct cs_screened *screened, bool is_printed)
{
    const struct cs_confirmed *confirmed = cs_confirmed_of(ends->search, screened->set);
    const struct stage stage = stage_of(ends, screened);
    return confirmed != nullptr
               ? confirmed->combination
               : combination_of(ends, stage, ends->before->combination, is_printed);
}

const struct cs_combination *cs_sketch_of(const struct cs_ends *ends,
                                          const struct cs_screened *screened)
{
    return beside(ends, screened, false);
}

bool cs_offer_make(const struct cs_ends *ends, cs_upgrade_set set, struct cs_offer *offer)
{
    const struct cs_screened *screened = cs_screened_of(ends->search, set);
    if (!confirm_if_in_doubt(ends, screened)) {
        return false;
    }
    *offer = (struct cs_offer){
        beside(ends, screened, true),
        compare(ends->search, cs_screened_of(ends->search, ends->after->set), screened)};
    return offer->combination != nullptr;
}

bool cs_steps_add(const struct cs_ends *ends, struct cs_assessment *assessment)
{
    struct cs_search *search = ends->search;
    cs_upgrade_set set = ends->after->set;
    for (size_t i = 0; i < search->n_cures; i++) {
        set &= ~search->cures[i].upgrade;
    }
    struct cs_steps steps = cs_steps_of(search->space, set);
    const size_t first_cure = steps.count;
    for (size_t i = 0; i < search->n_cures; i++) {
        set |= search->cures[i].upgrade;
        steps.reached[steps.count++] = set;
    }
    if (search->space->interrupted) {
        return false;
    }
    struct stage *stages = CS_NEW_ARRAY(search->arena, struct stage, steps.count + 1);
    for (size_t i = 0; i <= steps.count; i++) {
        const struct cs_screened *it = cs_screened_of(search, i == 0 ? 0 : steps.reached[i - 1]);
        if (!confirm_if_in_doubt(ends, it)) {
            return false;
        }
        stages[i] = stage_of(ends, it);
        stages[i].is_same = i == 0 ? nullptr : compare(search, stages[i - 1].screened, it);
    }
    for (size_t s = 0; s < search->evaluator->target_limits.n_subjects; s++) {
        keep_unchanged(ends, stages, steps.count, s);
    }
    struct cs_upgrade_step *list = CS_NEW_ARRAY(search->arena, struct cs_upgrade_step,
                                                steps.count + 1);
    const struct cs_combination *reached = ends->before->combination;
    for (size_t i = 0; i < steps.count; i++) {
        const struct stage *to = &stages[i + 1];
        const struct cs_combination *own = cs_combination_new(
            search->arena, search->upgrades, to->screened->set & ~stages[i].screened->set,
            ends->after->set);
        reached = i + 1 == steps.count ? ends->after->combination
                                       : combination_of(ends, *to, reached, true);
        if (reached == nullptr) {
            return false;
        }
        list[i] = (struct cs_upgrade_step){own->upgrades,
                                           own->n_upgrades,
                                           own->price,
                                           reached,
                                           to->is_same,
                                           nullptr,
                                           0,
                                           i < first_cure ? nullptr
                                                          : search->cures[i - first_cure].test};
        name_causes(search, &stages[i], to, &list[i]);
    }
    assessment->steps = list;
    assessment->n_steps = steps.count;
    return true;
}
