/* Recommendations for a campaign: each candidate is a campaign with the same random failures. */
#include <math.h>
#include <string.h>

#include "campaign/measure.h"
#include "campaign/subjects.h"
#include "campaign/verdicts.h"
#include "models/actions/hazards.h"
#include "reports/language/numbers.h"
#include "study/advice/advice.h"
#include "study/advice/finders.h"
#include "study/advice/prices.h"
#include "study/advice/trials.h"
#include "study/years/comparison.h"
#include "study/years/rare_misses.h"

enum {
    SAMPLE = 10, /* a change is first tried in so many times fewer years … */
    LEAST = 50,  /* … but in so many replications, if there are */
    CANDIDATES = 32,
    SUBJECTS = 6 /* that get recommendations, at most */
};

/* A subject that gets recommendations. */
struct aim {
    const char *id;
    const char *service; /* one of its services */
    const struct cs_sizing_service *figures;
    bool is_followed;  /* the campaign remembers its downtime in each replication */
    double sampled_us; /* its downtime a year in the sample of the design as it is */
};

/* A candidate, and what its campaigns came to. */
struct option {
    struct cs_trial trial;   /* `sizing` is NULL until it is simulated in full */
    cs_time gains[SUBJECTS]; /* by aim: of the sample, then of the full campaign */
    bool is_recommended;
};

struct advisor {
    struct cs_arena *arena;
    const struct cs_source *source;
    const struct cs_years *years;
    const struct cs_sizing *sizing;
    struct cs_subject_list subjects;
    struct aim aims[SUBJECTS];
    size_t n_aims;
    struct option *options;
    size_t n_options;
};

/* ---- Subjects ---- */

static bool meets_availability(const struct cs_sizing_service *subject)
{
    return cs_is_met(cs_target_standing(subject, CS_SIZING_AVAILABILITY));
}

static bool misses_availability(const struct cs_sizing_service *subject)
{
    return cs_target_standing(subject, CS_SIZING_AVAILABILITY) == CS_STANDING_MISSED;
}

/* A limit that only overlapping failures exceed is no reason to buy anything. */
static bool misses_alone(const struct cs_sizing_service *subject, enum cs_sizing_target_kind kind)
{
    return cs_target_standing(subject, kind) == CS_STANDING_MISSED &&
           !cs_is_missed_by_overlaps(subject, kind);
}

/* Whether the subject misses a target with the failure rates as they are, or may do so. */
static bool is_open(const struct cs_sizing_service *subject)
{
    bool is = subject->target.result == CS_TARGET_UNDECIDED;
    for (enum cs_sizing_target_kind kind = 0; kind < CS_SIZING_TARGET_KINDS; kind++) {
        is |= misses_alone(subject, kind);
    }
    return is;
}

/* The service, or the pool of all servers that have it; CS_NONE. */
static int place_of(const struct cs_campaign *campaign, const struct aim *aim)
{
    const struct cs_measures *measures = campaign->measures;
    int service = cs_campaign_find(campaign, aim->service);
    int class = service == CS_NONE || aim->figures->is_singled_out
                    ? CS_NONE
                    : measures->pools.class_of[service];
    return class == CS_NONE ? service : measures->n_services + measures->pools.list[class].whole;
}

/* Whether that place is an average of servers that differ. */
static bool has_classes(const struct cs_campaign *campaign, const struct aim *aim)
{
    const struct cs_server_pool *pool = cs_measures_pool(campaign->measures,
                                                         place_of(campaign, aim));
    return pool != NULL && pool->n_classes > 0;
}

static void add_aim(struct advisor *advisor, const char *id, const char *service)
{
    struct aim *aim = &advisor->aims[advisor->n_aims];
    *aim = (struct aim){
        .id = id, .service = service, .figures = cs_sizing_subject(advisor->sizing, id)};
    if (aim->figures != NULL) {
        aim->is_followed = place_of(advisor->years->campaign, aim) ==
                           advisor->years->followed.service;
        advisor->n_aims++;
    }
}

/* The subjects that miss their targets, or may; and the headline if the user asked about it, or if
 * there are none. The headline comes first. */
static void choose_aims(struct advisor *advisor)
{
    const char *headline = advisor->years->campaign->measures->subjects[advisor->years->headline];
    const struct cs_subject *lead = cs_subject_with(advisor->subjects, headline);
    const char *id = lead != NULL ? lead->id : cs_sizing_compared(advisor->sizing)->subject;
    add_aim(advisor, id, headline);
    bool stays = advisor->years->plan->options.about != NULL ||
                 (advisor->n_aims > 0 && is_open(advisor->aims[0].figures));
    for (size_t i = 0; i < advisor->subjects.count && advisor->n_aims < SUBJECTS; i++) {
        const struct cs_subject *subject = &advisor->subjects.list[i];
        const struct cs_sizing_service *figures = cs_sizing_subject(advisor->sizing, subject->id);
        if (subject != lead && figures != NULL && is_open(figures)) {
            advisor->n_aims = stays ? advisor->n_aims : 0;
            stays = true;
            add_aim(advisor, subject->id, subject->services[0]);
        }
    }
}

/* ---- Candidates ---- */

/* Whether a campaign of the design has the same warm-up, and so the same failures. */
static bool is_comparable(const struct cs_years *own, const struct cs_design *design)
{
    return own->plan->is_warm_up_given ||
           cs_campaign_settles(design) == cs_campaign_settles(own->scenario->design);
}

static void add_option(struct advisor *advisor, const struct cs_evidence *evidence,
                       const struct cs_candidate *candidate)
{
    for (size_t i = 0; i < advisor->n_options; i++) {
        if (cs_same_changes(advisor->options[i].trial.candidate->changes, candidate->changes)) {
            return;
        }
    }
    const struct cs_scenario *scenario = cs_source_campaign(advisor->arena, advisor->source,
                                                            candidate->changes, NULL);
    if (scenario != NULL && is_comparable(advisor->years, scenario->design) &&
        !cs_spares_witness(evidence->scenario->design, scenario->design)) {
        struct cs_trial *trial = &advisor->options[advisor->n_options].trial;
        *trial = (struct cs_trial){.candidate = candidate,
                                   .scenario = scenario,
                                   .review = cs_review_change_of(advisor->arena, advisor->source,
                                                                 evidence->review,
                                                                 candidate->changes)};
        advisor->n_options += trial->review.is_accepted;
    }
}

/* Subjects differ only in the failures whose repair is worth shortening. */
static void find_options(struct advisor *advisor)
{
    struct cs_evidence evidence = {
        .arena = advisor->arena,
        .scenario = advisor->years->scenario,
        .source = advisor->source,
        .review = cs_source_review(advisor->arena, advisor->source, CS_NO_CHANGES, NULL)};
    advisor->options = CS_NEW_ARRAY(advisor->arena, struct option, (size_t)CANDIDATES * SUBJECTS);
    for (size_t i = 0; i < advisor->n_aims; i++) {
        evidence.sizing = cs_sizing_about(advisor->arena, advisor->sizing, advisor->aims[i].id);
        const struct cs_candidates found = cs_candidates_find(&evidence, CANDIDATES);
        for (size_t j = 0; j < found.count; j++) {
            if (i == 0 || found.list[j].remedy == CS_R_REPAIR) {
                add_option(advisor, &evidence, &found.list[j]);
            }
        }
    }
}

/* ---- Simulations ---- */

/* Of servers that differ, that of the worst class with the subject's target. */
static double downtime_of(const struct cs_years *years, const struct aim *aim)
{
    const struct cs_campaign *campaign = years->campaign;
    const struct cs_measures *m = campaign->measures;
    int place = place_of(campaign, aim);
    if (!has_classes(campaign, aim)) {
        return place == CS_NONE ? NAN : cs_campaign_downtime(campaign, years->tally, place).value;
    }
    const struct cs_service_target *target = m->targets[cs_campaign_find(campaign, aim->service)];
    double worst = 0.0;
    for (int class = place + 1; class <= place + cs_measures_pool(m, place)->n_classes; class ++) {
        if (cs_is_same_target(m->targets[cs_measures_pool(m, class)->members[0]], target)) {
            worst = fmax(worst, cs_campaign_downtime(campaign, years->tally, class).value);
        }
    }
    return worst;
}

/* The gain that a difference in downtime a year means; 0 unless it is significant and notable. */
static cs_time gain_from(struct cs_estimate more, const struct aim *aim)
{
    return cs_sizing_weigh(&more, aim->figures->downtime_us.value) == CS_MEANS_LESS
               ? (cs_time)ceil(-more.value)
               : 0;
}

/* Whether both campaigns remember the subject's downtime in each replication. */
static bool is_paired(const struct aim *aim, const struct cs_years *years)
{
    return aim->is_followed && place_of(years->campaign, aim) == years->followed.service;
}

static struct cs_estimate paired_difference(const struct cs_years *own,
                                            const struct cs_years *years)
{
    const struct cs_contestant pair[2] = {{own->campaign, own->tally, &own->followed},
                                          {years->campaign, years->tally, &years->followed}};
    return cs_contest_between(&pair[0], &pair[1]);
}

/* Simulates a part of the years: of the option, or with NULL of the design as it is. A sample only
 * chooses what is simulated in full, so its gains need not be significant. */
static bool sample(struct advisor *advisor, struct option *option)
{
    const struct cs_years *own = advisor->years;
    struct cs_plan_of_years plan = *own->plan;
    struct cs_years years;
    uint64_t all = own->tally->replications;
    uint64_t least = all > LEAST ? LEAST : all;
    plan.replications = all / SAMPLE > least ? all / SAMPLE : least;
    plan.options.method = own->campaign->options.method;
    plan.is_method_given = true; /* no pilot for so few */
    plan.precision_ppm = 0;
    struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
    cs_years_begin(&years, arena, option == NULL ? own->scenario : option->trial.scenario, &plan);
    cs_years_run(&years);
    for (size_t i = 0; !years.interrupted && i < advisor->n_aims; i++) {
        struct aim *aim = &advisor->aims[i];
        double more = downtime_of(&years, aim) - aim->sampled_us;
        if (option == NULL) {
            aim->sampled_us = downtime_of(&years, aim);
        } else if (more < 0) {
            option->gains[i] = gain_from((struct cs_estimate){more, more, more, true}, aim);
        }
    }
    cs_arena_free(arena);
    return !years.interrupted;
}

/* No subject may lose a target, and no service have significantly more downtime. Another
 * method meets other failures, so that one of many intervals can be too high by chance: then the
 * difference must also be a tenth. */
static void compare_services(const struct advisor *advisor, struct cs_trial *trial,
                             bool is_same_method)
{
    const double margin = is_same_method ? 1.0 : 1.1;
    const struct cs_sizing *own = advisor->sizing;
    for (size_t i = 0; i < own->n_services; i++) {
        const struct cs_sizing_service *before = &own->services[i];
        const struct cs_sizing_service *after = trial->sizing->services;
        const struct cs_sizing_service *end = after + trial->sizing->n_services;
        while (after < end && strcmp(after->subject, before->subject) != 0) {
            after++;
        }
        trial->spoils = trial->spoils || after == end ||
                        after->downtime_us.low > before->downtime_us.high * margin;
    }
    for (size_t i = 0; !trial->spoils && i < advisor->subjects.count; i++) {
        const char *id = advisor->subjects.list[i].id;
        const struct cs_sizing_service *before = cs_sizing_subject(own, id);
        const struct cs_sizing_service *after = cs_sizing_subject(trial->sizing, id);
        if (before != NULL && after != NULL) {
            trial->spoils = meets_availability(before) && misses_availability(after);
            if (cs_target_standing(after, CS_SIZING_AVAILABILITY) == CS_STANDING_MET_UNCERTAIN) {
                const double doubt = 1.0 - cs_judged(after, CS_SIZING_AVAILABILITY)->target.chance;
                trial->doubt = doubt > trial->doubt ? doubt : trial->doubt;
            }
            for (enum cs_sizing_target_kind kind = 0; kind < CS_SIZING_TARGET_KINDS; kind++) {
                trial->overlaps |= cs_is_missed_by_overlaps(after, kind);
                trial->fixes += misses_alone(before, kind) &&
                                (cs_is_met(cs_target_standing(after, kind)) ||
                                 cs_is_missed_by_overlaps(after, kind));
            }
        }
    }
}

/* The paired difference is the more exact, but of servers that differ it is that of their average.
 * It then speaks for the worst class only if that gains at least half as much. */
static cs_time confirmed_gain(const struct advisor *advisor, const struct aim *aim,
                              const struct cs_years *years, const struct cs_sizing_service *after)
{
    const struct cs_years *own = advisor->years;
    const struct cs_estimate worst = cs_unpaired_difference(aim->figures->downtime_us,
                                                            after->downtime_us);
    if (years->campaign->options.method != own->campaign->options.method ||
        !is_paired(aim, years)) {
        return gain_from(worst, aim);
    }
    cs_time gain = gain_from(paired_difference(own, years), aim);
    if (!has_classes(own->campaign, aim) && !has_classes(years->campaign, aim)) {
        return gain;
    }
    const struct cs_estimate sure = {worst.value, worst.value, worst.value, true};
    return gain_from(gain > 0 && -worst.value >= (double)gain / 2 ? sure : worst, aim);
}

/* Simulates the change as `campaign` with its option would. */
static bool simulate(const struct advisor *advisor, struct option *option)
{
    struct cs_trial *trial = &option->trial;
    bool agree = true;
    struct cs_years years;
    struct cs_plan_of_years *plan = CS_COPY_ARRAY(advisor->arena, advisor->years->plan, 1);
    plan->replications = advisor->years->part.replications; /* the same years, to be compared */
    plan->is_fitted = false;
    cs_years_begin(&years, advisor->arena, trial->scenario, plan);
    cs_years_run(&years);
    if (years.interrupted) {
        return false;
    }
    struct cs_sizing *sizing = cs_years_result(&years, &agree);
    if (!cs_rare_misses_explain(advisor->source, trial->candidate->changes, trial->scenario,
                                &plan->workers, sizing)) {
        return false;
    }
    trial->sizing = sizing;
    trial->spoils = !agree;
    bool is_same_method = years.campaign->options.method ==
                          advisor->years->campaign->options.method;
    compare_services(advisor, trial, is_same_method);
    for (size_t i = 0; i < advisor->n_aims; i++) {
        const struct aim *aim = &advisor->aims[i];
        const struct cs_sizing_service *after = cs_sizing_subject(trial->sizing, aim->id);
        option->gains[i] = 0;
        if (!trial->spoils && after != NULL && after->budget_us < aim->figures->budget_us) {
            option->gains[i] = confirmed_gain(advisor, aim, &years, after);
        }
    }
    return true;
}

/* ---- The answer ---- */

/* The options that help the subject, the best first, and each remedy once for the same part. With
 * `confirmed`, only those that were simulated in full. */
static struct cs_trials rank_for(const struct advisor *advisor, size_t aim, bool confirmed)
{
    struct cs_trials all = {CS_NEW_ARRAY(advisor->arena, struct cs_trial, advisor->n_options + 1),
                            0};
    for (const struct option *it = advisor->options; it < advisor->options + advisor->n_options;
         it++) {
        if (it->gains[aim] > 0 && (!confirmed || it->trial.sizing != NULL)) {
            all.list[all.count] = it->trial;
            all.list[all.count].fixes = confirmed ? it->trial.fixes : 0;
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
static const char *name_of(struct cs_arena *arena, const struct aim *aim,
                           const struct cs_sizing_service *after)
{
    const struct cs_sizing_service *before = aim->figures;
    if (before->name == NULL) {
        return cs_story_name(aim->id);
    }
    if (after->whole == NULL || after->whole == after || cs_same_text(before->name, after->name)) {
        return before->name;
    }
    const struct cs_advice_words words = {.name = cs_story_name(before->whole->id),
                                          .other = before->machine};
    return cs_advice_text(arena, CS_T_ADVICE_WORST_MACHINE, &words);
}

static struct cs_advice advice_of(const struct advisor *advisor, const struct aim *aim,
                                  const struct cs_trial *trial)
{
    struct cs_arena *arena = advisor->arena;
    const struct cs_design *design = advisor->years->scenario->design;
    struct cs_advice advice = cs_advice_of(arena, design, trial->candidate);
    const struct cs_sizing_service *after = cs_sizing_subject(trial->sizing, aim->id);
    advice.service = aim->id;
    advice.before = aim->figures->budget_us;
    advice.after = after->budget_us;
    advice.saved = advice.before - advice.after;
    advice.fixes = trial->fixes;
    advice.doubt = trial->doubt;
    advice.overlaps = trial->overlaps;
    advice.effect = cs_advice_effect(arena, CS_T_ADVICE_FROM_TO_YEAR, name_of(arena, aim, after),
                                     cs_say_roughly(arena, (double)advice.before),
                                     cs_say_roughly(arena, (double)advice.after));
    cs_advice_announce(arena, &trial->review, &advice);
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
            if (option->trial.sizing == NULL && !simulate(advisor, option)) {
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
                                                       : NULL;
            if (option != NULL && !option->is_recommended) {
                option->is_recommended = true;
                result->list[result->count++] = advice_of(advisor, &advisor->aims[aim],
                                                          &option->trial);
            }
        }
    }
    return result;
}

/* Shards, checkpoints and ranks don't remember each replication, so these are simulated again. */
static const struct cs_years *with_replications(const struct cs_years *years)
{
    if (years->followed.room > 0) {
        return years;
    }
    struct cs_plan_of_years *plan = CS_NEW(years->arena, struct cs_plan_of_years);
    struct cs_years *again = CS_NEW(years->arena, struct cs_years);
    *plan = *years->plan;
    plan->shard = plan->shards = 0;
    plan->followed = CS_ADVICE_YEARS;
    cs_years_begin(again, years->arena, years->scenario, plan);
    cs_years_run(again);
    return again;
}

bool cs_advise_years(const struct cs_source *source, const struct cs_years *years,
                     const struct cs_sizing *sizing, const struct cs_advice_list **advice)
{
    double length = (double)years->tally->replications * (double)years->plan->options.replication;
    *advice = NULL;
    if (length > (double)CS_ADVICE_YEARS * (double)CS_YEAR ||
        sizing->headline >= sizing->n_services) {
        return true;
    }
    struct advisor advisor = {.arena = years->arena,
                              .source = source,
                              .years = with_replications(years),
                              .sizing = sizing,
                              .subjects = cs_subjects_of(years->arena, years->scenario)};
    if (advisor.years->interrupted) {
        return false;
    }
    choose_aims(&advisor);
    CS_ASSERT(advisor.n_aims > 0);
    find_options(&advisor);
    bool whole = sample(&advisor, NULL);
    for (size_t i = 0; whole && i < advisor.n_options; i++) {
        whole = sample(&advisor, &advisor.options[i]);
    }
    if (!whole || !confirm(&advisor)) {
        return false;
    }
    *advice = recommend(&advisor);
    return true;
}
