/* Recommendations for a campaign: the difference between its evaluation and that of each candidate.
 * As in an assessment, all are screened, and only those that are shown are confirmed. */
#include <math.h>

#include "campaign/verdicts.h"
#include "language/english/advice.h"
#include "language/numbers.h"
#include "study/advice/advice.h"
#include "study/advice/finders.h"
#include "study/advice/prices.h"
#include "study/advice/trials.h"
#include "study/evaluation/evaluation.h"
#include "study/evaluation/limits.h"

enum {
    SAMPLE = 10, /* where the table can't screen, so many times fewer years do … */
    LEAST = 50,  /* … but so many replications, if there are */
    CANDIDATES = 32,
    AIMS = 6 /* subjects that get recommendations, at most */
};

struct option {
    struct cs_trial trial; /* `campaign result` is NULL until it is confirmed */
    cs_time gains[AIMS];   /* screened, then confirmed */
    bool is_recommended;
};

struct advisor {
    struct cs_arena *arena;
    const struct cs_source *source;
    const struct cs_years *years;
    const struct cs_campaign_result *campaign_result;
    struct cs_subject_list subjects;
    struct cs_subject aims[AIMS];
    size_t n_aims;
    bool is_in_table; /* it has all aims */
    struct cs_evaluator confirming, screening;
    struct cs_effort effort;          /* of the screening */
    const struct cs_causes *screened; /* of the design as it is, by aim */
    struct option *options;
    size_t n_options;
    bool is_interrupted; /* within a job */
};

static const struct cs_effort by_years = {.downtime = CS_BY_YEARS, .may_split = true};

/* ---- Subjects ---- */

/* Whether the subject misses a target with the failure rates as they are, or may do so. */
static bool is_open(const struct cs_campaign_service *subject)
{
    bool is = cs_availability_verdict_of(subject, CS_CAMPAIGN_AVAILABILITY) ==
              CS_AVAILABILITY_UNDECIDED;
    for (enum cs_campaign_target_kind kind = 0; kind < CS_CAMPAIGN_TARGET_KINDS; kind++) {
        is |= cs_availability_verdict_of(subject, kind) == CS_AVAILABILITY_MISSED;
    }
    return is;
}

static const struct cs_campaign_service *figures_of(const struct advisor *advisor, size_t aim)
{
    return cs_campaign_result_subject(advisor->campaign_result, advisor->aims[aim].id);
}

/* The subjects that miss their targets, or may; and the headline if the user asked about it, or if
 * there are none. The headline comes first. */
static void choose_aims(struct advisor *advisor)
{
    const char *const *headline =
        &advisor->years->campaign->measures->subjects[advisor->years->headline];
    const struct cs_subject *lead = cs_subject_with(advisor->subjects, *headline);
    const struct cs_subject other = {.id = cs_campaign_compared(advisor->campaign_result)->subject,
                                     .services = headline,
                                     .n_services = 1};
    advisor->aims[0] = lead != nullptr ? *lead : other;
    advisor->n_aims = figures_of(advisor, 0) != nullptr;
    bool stays = advisor->years->plan->options.about != nullptr ||
                 (advisor->n_aims > 0 && is_open(figures_of(advisor, 0)));
    for (size_t i = 0; i < advisor->subjects.count && advisor->n_aims < AIMS; i++) {
        const struct cs_subject *subject = &advisor->subjects.list[i];
        const struct cs_campaign_service *figures = cs_campaign_result_subject(
            advisor->campaign_result, subject->id);
        if (subject != lead && figures != nullptr && is_open(figures)) {
            advisor->n_aims = stays ? advisor->n_aims : 0;
            stays = true;
            advisor->aims[advisor->n_aims++] = *subject;
        }
    }
    CS_ASSERT(advisor->n_aims > 0);
    advisor->is_in_table = advisor->aims[0].services != headline;
}

/* ---- Candidates ---- */

static void add_option(struct advisor *advisor, const struct cs_evidence *evidence,
                       const struct cs_candidate *candidate)
{
    for (size_t i = 0; i < advisor->n_options; i++) {
        if (cs_same_changes(advisor->options[i].trial.candidate->changes, candidate->changes)) {
            return;
        }
    }
    const struct cs_scenario *scenario = cs_source_campaign(advisor->arena, advisor->source,
                                                            candidate->changes, nullptr);
    if (scenario != nullptr && !cs_spares_witness(evidence->scenario->design, scenario->design) &&
        cs_has_subjects(&advisor->confirming.target_limits, scenario)) {
        struct cs_trial *trial = &advisor->options[advisor->n_options].trial;
        *trial = (struct cs_trial){.candidate = candidate, .scenario = scenario};
        advisor->n_options += cs_review_change_of(advisor->arena, advisor->source, evidence->review,
                                                  candidate->changes)
                                  .is_accepted;
    }
}

/* Subjects differ only in the failures whose repair is worth shortening. */
static void find_options(struct advisor *advisor)
{
    struct cs_evidence evidence = {
        .arena = advisor->arena,
        .scenario = advisor->years->scenario,
        .source = advisor->source,
        .review = cs_source_review(advisor->arena, advisor->source, CS_NO_CHANGES, nullptr)};
    advisor->options = CS_NEW_ARRAY(advisor->arena, struct option, (size_t)CANDIDATES * AIMS);
    for (size_t i = 0; i < advisor->n_aims; i++) {
        evidence.campaign_result = cs_campaign_about(advisor->arena, advisor->campaign_result,
                                                     advisor->aims[i].id);
        const struct cs_candidates found = cs_candidates_find(&evidence, CANDIDATES);
        for (size_t j = 0; j < found.count; j++) {
            if (i == 0 || found.list[j].remedy == CS_R_REPAIR) {
                add_option(advisor, &evidence, &found.list[j]);
            }
        }
    }
}

/* ---- Screening ---- */

/* It repeats the campaign as `campaign` with the same options would. That judges the limits, so its
 * list of limits is empty. */
static struct cs_evaluator evaluator_of(const struct advisor *advisor)
{
    struct cs_evaluator it = {
        .target_limits = {.list = CS_NEW(advisor->arena, struct cs_judged_limit),
                          .subjects = advisor->aims,
                          .n_subjects = advisor->n_aims},
        .plan = *advisor->years->plan};
    it.plan.replications = advisor->years->part.replications;
    it.plan.is_fitted = false;
    it.plan.shard = it.plan.shards = 0;
    it.plan.workers.memo = (struct cs_memo){0};
    return it;
}

static void screen_by_years(struct advisor *advisor)
{
    struct cs_plan_of_years *plan = &advisor->screening.plan;
    const uint64_t all = advisor->years->tally->replications;
    const uint64_t least = all > LEAST ? LEAST : all;
    plan->replications = all / SAMPLE > least ? all / SAMPLE : least;
    plan->options.method = advisor->years->campaign->options.method;
    plan->is_method_given = true; /* no pilot for so few */
    plan->precision_ppm = 0;
    advisor->effort = by_years;
}

/* NULL when the user interrupted it. */
static const struct cs_causes *screen(struct cs_arena *arena, const struct advisor *advisor,
                                      struct cs_changes changes)
{
    const struct cs_evaluation *it = cs_evaluate(arena, &advisor->screening, advisor->source,
                                                 changes, advisor->effort, &cs_serial_workers);
    return it == nullptr ? nullptr : it->causes;
}

static const void *screen_option(void *context, size_t job, struct cs_arena *arena)
{
    const struct advisor *advisor = context;
    return screen(arena, advisor, advisor->options[job].trial.candidate->changes);
}

/* These gains only choose what is confirmed, so they need not be significant. */
static bool take_gains(void *context, size_t job, const void *result)
{
    struct advisor *advisor = context;
    const struct cs_causes *after = result;
    for (size_t i = 0; after != nullptr && i < advisor->n_aims; i++) {
        const double gain = advisor->screened[i].downtime_us.value - after[i].downtime_us.value;
        if (gain * (double)CS_CAMPAIGN_HARDLY >= figures_of(advisor, i)->downtime_us.value) {
            advisor->options[job].gains[i] = (cs_time)ceil(gain);
        }
    }
    advisor->is_interrupted = after == nullptr;
    return after != nullptr;
}

/* By the table if that has the campaign's downtimes, and is the cheaper. Tables are made side by
 * side, and a campaign has all threads. False when the user interrupted it. */
static bool screen_options(struct advisor *advisor)
{
    bool fits = advisor->is_in_table && advisor->campaign_result->years >= CS_FEW_YEARS;
    advisor->screening = advisor->confirming;
    advisor->screened = fits ? screen(advisor->arena, advisor, CS_NO_CHANGES) : nullptr;
    for (size_t i = 0; fits && i < advisor->n_aims; i++) {
        fits = cs_screening_fits(advisor->screened[i].downtime_us.value,
                                 figures_of(advisor, i)->downtime_us, 0);
    }
    if (!fits) {
        screen_by_years(advisor);
        advisor->screened = screen(advisor->arena, advisor, CS_NO_CHANGES);
    }
    const struct cs_workers *workers = fits ? &advisor->years->plan->workers : &cs_serial_workers;
    const struct cs_batch batch = {advisor->n_options, "changes", screen_option, take_gains,
                                   advisor};
    return advisor->screened != nullptr && !cs_batch_run(workers, &batch).interrupted &&
           !advisor->is_interrupted;
}

/* ---- Confirmation ---- */

/* No subject may lose a target, and no service have significantly more downtime. With other
 * failures one of many intervals can be too high by chance: then the difference must also be a
 * tenth. */
static void compare_services(const struct advisor *advisor, struct cs_trial *trial,
                             bool has_same_failures)
{
    const double margin = has_same_failures ? 1.0 : 1.1;
    const struct cs_campaign_result *own = advisor->campaign_result;
    for (size_t i = 0; i < own->n_services; i++) {
        const struct cs_campaign_service *before = &own->services[i];
        const struct cs_campaign_service *after = cs_campaign_result_find(trial->campaign_result,
                                                                          before->subject);
        trial->spoils = trial->spoils || after == nullptr || after->disagrees ||
                        after->downtime_us.low > before->downtime_us.high * margin;
    }
    for (size_t i = 0; !trial->spoils && i < advisor->subjects.count; i++) {
        const char *id = advisor->subjects.list[i].id;
        const struct cs_campaign_service *before = cs_campaign_result_subject(own, id);
        const struct cs_campaign_service *after = cs_campaign_result_subject(trial->campaign_result,
                                                                             id);
        if (before == nullptr || after == nullptr) {
            continue;
        }
        trial->spoils = cs_wins_target(before, after, CS_CAMPAIGN_AVAILABILITY);
        const enum cs_campaign_standing verdict = cs_availability_verdict_of(
            after, CS_CAMPAIGN_AVAILABILITY);
        if (verdict == CS_AVAILABILITY_MET_UNCERTAIN || verdict == CS_AVAILABILITY_UNLIKELY) {
            trial->doubt = fmax(trial->doubt,
                                1.0 - cs_judged(after, CS_CAMPAIGN_AVAILABILITY)->target.chance);
        }
        for (enum cs_campaign_target_kind kind = 0; kind < CS_CAMPAIGN_TARGET_KINDS; kind++) {
            trial->overlaps |= cs_is_met_but_exceeded(after, kind);
            trial->fixes += cs_wins_target(after, before, kind);
        }
    }
}

static cs_time gain_for(const struct advisor *advisor, size_t aim, const struct cs_trial *trial,
                        bool has_same_failures)
{
    const struct cs_campaign_service *before = figures_of(advisor, aim);
    const struct cs_campaign_service *after = cs_campaign_result_subject(trial->campaign_result,
                                                                         advisor->aims[aim].id);
    if (trial->spoils || after == nullptr || after->budget_us >= before->budget_us) {
        return 0;
    }
    const struct cs_causes causes[2] = {
        cs_causes_of_service(advisor->arena, advisor->years->scenario->design,
                             advisor->campaign_result, before),
        cs_causes_of_service(advisor->arena, trial->scenario->design, trial->campaign_result,
                             after)};
    return (cs_time)ceil(cs_gain_of(&causes[0], &causes[1], has_same_failures));
}

/* False when the user interrupted it. */
static bool confirm_option(const struct advisor *advisor, struct option *option)
{
    struct cs_trial *trial = &option->trial;
    const struct cs_workers *workers = &advisor->confirming.plan.workers;
    const struct cs_evaluation *it = cs_evaluate(advisor->arena, &advisor->confirming,
                                                 advisor->source, trial->candidate->changes,
                                                 by_years, workers);
    if (it == nullptr) {
        return false;
    }
    struct cs_campaign_result *campaign_result = cs_full_campaign(it);
    if (!cs_limits_judge(advisor->arena, trial->scenario, workers, campaign_result)) {
        return false;
    }
    trial->campaign_result = campaign_result;
    const bool has_same_failures = cs_same_text(it->campaign_result->method,
                                                advisor->campaign_result->method) &&
                                   it->campaign_result->warm_up_us ==
                                       advisor->campaign_result->warm_up_us;
    compare_services(advisor, trial, has_same_failures);
    for (size_t i = 0; i < advisor->n_aims; i++) {
        option->gains[i] = gain_for(advisor, i, trial, has_same_failures);
    }
    return true;
}

/* ---- The answer ---- */

/* The options that help the subject, the best first, and only one pool of standbys. */
static struct cs_trials rank_for(const struct advisor *advisor, size_t aim, bool only_confirmed)
{
    struct cs_trials all = {CS_NEW_ARRAY(advisor->arena, struct cs_trial, advisor->n_options + 1),
                            0};
    for (const struct option *it = advisor->options; it < advisor->options + advisor->n_options;
         it++) {
        if (it->gains[aim] > 0 && (!only_confirmed || it->trial.campaign_result != nullptr)) {
            all.list[all.count] = it->trial;
            all.list[all.count].fixes = only_confirmed ? it->trial.fixes : 0;
            all.list[all.count++].gain = it->gains[aim];
        }
    }
    cs_trials_rank(advisor->years->scenario->design, all);
    struct cs_trials best = {all.list, 0};
    bool has_pool = false;
    for (size_t i = 0; i < all.count; i++) {
        bool is_pool = all.list[i].candidate->remedy == CS_R_STANDBY;
        if (!is_pool || !has_pool) {
            best.list[best.count++] = all.list[i];
        }
        has_pool = has_pool || is_pool;
    }
    return best;
}

static struct option *option_of(const struct advisor *advisor, const struct cs_trial *trial)
{
    struct option *option = advisor->options;
    while (option->trial.candidate != trial->candidate) {
        option++;
    }
    return option;
}

/* What both figures are true of. The change can make other servers the worst. */
static const char *name_of(struct cs_arena *arena, const char *id,
                           const struct cs_campaign_service *before,
                           const struct cs_campaign_service *after)
{
    if (before->name == nullptr) {
        return cs_story_name(id);
    }
    if (after->whole == nullptr || after->whole == after ||
        cs_same_text(before->name, after->name)) {
        return before->name;
    }
    const struct cs_advice_words words = {.name = cs_story_name(before->whole->id),
                                          .other = before->machine};
    return cs_advice_text(arena, CS_T_ADVICE_WORST_MACHINE, &words);
}

static struct cs_advice advice_of(const struct advisor *advisor, size_t aim,
                                  const struct cs_trial *trial)
{
    struct cs_arena *arena = advisor->arena;
    const struct cs_design *design = advisor->years->scenario->design;
    struct cs_advice advice = cs_advice_of(arena, design, trial->candidate);
    advice.service = advisor->aims[aim].id;
    const struct cs_campaign_service *before = figures_of(advisor, aim);
    const struct cs_campaign_service *after = cs_campaign_result_subject(trial->campaign_result,
                                                                         advice.service);
    advice.before = before->budget_us;
    advice.after = after->budget_us;
    advice.saved = advice.before - advice.after;
    advice.fixes = trial->fixes;
    advice.doubt = trial->doubt;
    advice.overlaps = trial->overlaps;
    advice.effect = cs_advice_effect(
        arena, CS_T_ADVICE_FROM_TO_YEAR, name_of(arena, advice.service, before, after),
        cs_say_roughly(arena, (double)advice.before), cs_say_roughly(arena, (double)advice.after));
    cs_advice_add_price(arena, design, trial->candidate, CS_T_ADVICE_COST_YEAR, &advice);
    return advice;
}

/* Recommendations for each subject, so that there are CS_ADVICE_SHOWN at least. */
static size_t share_of(const struct advisor *advisor)
{
    return (CS_ADVICE_SHOWN + advisor->n_aims - 1) / advisor->n_aims;
}

static bool confirm(const struct advisor *advisor)
{
    for (size_t aim = 0; aim < advisor->n_aims; aim++) {
        const struct cs_trials best = rank_for(advisor, aim, false);
        for (size_t i = 0; i < best.count && i < share_of(advisor); i++) {
            struct option *option = option_of(advisor, &best.list[i]);
            if (option->trial.campaign_result == nullptr && !confirm_option(advisor, option)) {
                return false;
            }
        }
    }
    return true;
}

/* The best one of each subject, then the second best. */
static const struct cs_advice_list *recommend(const struct advisor *advisor)
{
    struct cs_advice_list *result = CS_NEW(advisor->arena, struct cs_advice_list);
    result->list = CS_NEW_ARRAY(advisor->arena, struct cs_advice, advisor->n_options + 1);
    for (size_t place = 0; place < share_of(advisor); place++) {
        for (size_t aim = 0; aim < advisor->n_aims; aim++) {
            const struct cs_trials best = rank_for(advisor, aim, true);
            struct option *option = place < best.count ? option_of(advisor, &best.list[place])
                                                       : nullptr;
            if (option != nullptr && !option->is_recommended) {
                option->is_recommended = true;
                result->list[result->count++] = advice_of(advisor, aim, &option->trial);
            }
        }
    }
    return result;
}

bool cs_advise_years(const struct cs_source *source, const struct cs_years *years,
                     const struct cs_campaign_result *campaign_result,
                     const struct cs_advice_list **advice)
{
    *advice = nullptr;
    if (campaign_result->years > CS_ADVICE_YEARS ||
        campaign_result->headline >= campaign_result->n_services) {
        return true;
    }
    struct advisor advisor = {.arena = years->arena,
                              .source = source,
                              .years = years,
                              .campaign_result = campaign_result,
                              .subjects = cs_subjects_of(years->arena, years->scenario)};
    choose_aims(&advisor);
    advisor.confirming = evaluator_of(&advisor);
    find_options(&advisor);
    if (!screen_options(&advisor) || !confirm(&advisor)) {
        return false;
    }
    *advice = recommend(&advisor);
    return true;
}
