/* Recommendations for a campaign: each candidate is a campaign with the same random failures. */
#include <math.h>
#include <string.h>

#include "campaign/measure.h"
#include "models/actions/hazards.h"
#include "reports/language/numbers.h"
#include "study/advice/advice.h"
#include "study/advice/finders.h"
#include "study/advice/prices.h"
#include "study/advice/trials.h"

enum {
    SAMPLE = 10, /* a change is first tried in so many times fewer years … */
    LEAST = 50,  /* … but in so many replications, if there are */
    CANDIDATES = 32
};

/* The campaign that recommendations are for. */
struct baseline {
    const struct cs_years *years;
    const struct cs_sizing *sizing;
};

/* ---- Candidates ---- */

/* Whether a campaign of the design has the same warm-up, and so the same failures. */
static bool is_comparable(const struct cs_years *own, const struct cs_design *design)
{
    return own->plan->is_warm_up_given ||
           cs_campaign_settles(design) == cs_campaign_settles(own->scenario->design);
}

static struct cs_trials find_trials(const struct cs_source *source, struct baseline own)
{
    struct cs_arena *arena = own.years->arena;
    const struct cs_evidence evidence = {
        .arena = arena,
        .scenario = own.years->scenario,
        .source = source,
        .review = cs_source_review(arena, source, CS_NO_CHANGES, NULL),
        .sizing = own.sizing};
    const struct cs_candidates candidates = cs_candidates_find(&evidence, CANDIDATES);
    struct cs_trials trials = {CS_NEW_ARRAY(arena, struct cs_trial, candidates.count + 1), 0};
    for (size_t i = 0; i < candidates.count; i++) {
        const struct cs_changes changes = candidates.list[i].changes;
        const struct cs_scenario *scenario = cs_source_campaign(arena, source, changes, NULL);
        if (scenario != NULL && is_comparable(own.years, scenario->design) &&
            !cs_spares_witness(evidence.scenario->design, scenario->design)) {
            trials.list[trials.count] = (struct cs_trial){
                .candidate = &candidates.list[i],
                .scenario = scenario,
                .review = cs_review_change_of(arena, source, evidence.review, changes)};
            trials.count += trials.list[trials.count].review.is_accepted;
        }
    }
    return trials;
}

/* ---- Simulations ---- */

static const char *headline_of(const struct cs_years *years)
{
    return years->campaign->measures->subjects[years->headline];
}

/* How much less downtime a year the headline has; 0 unless that is significant and notable. */
static cs_time gain_of(struct baseline own, const struct cs_years *years)
{
    const struct cs_contestant pair[2] = {
        {own.years->campaign, own.years->tally, &own.years->followed},
        {years->campaign, years->tally, &years->followed}};
    if (strcmp(headline_of(own.years), headline_of(years)) != 0) {
        return 0;
    }
    struct cs_estimate more = cs_contest_between(&pair[0], &pair[1]);
    double before = own.sizing->services[own.sizing->headline].downtime_us.value;
    return cs_sizing_weigh(&more, before) == CS_MEANS_LESS ? (cs_time)ceil(-more.value) : 0;
}

/* Simulates a part of the years. */
static bool sample(struct baseline own, struct cs_trial *trial)
{
    struct cs_plan_of_years plan = *own.years->plan;
    struct cs_years years;
    uint64_t all = own.years->tally->replications;
    uint64_t least = all > LEAST ? LEAST : all;
    plan.replications = all / SAMPLE > least ? all / SAMPLE : least;
    plan.options.method = own.years->campaign->options.method;
    plan.is_method_given = true; /* no pilot for so few */
    plan.precision_ppm = 0;
    struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
    cs_years_begin(&years, arena, trial->scenario, &plan);
    cs_years_run(&years);
    trial->gain = gain_of(own, &years);
    cs_arena_free(arena);
    return !years.interrupted;
}

/* The service of another campaign; NULL. */
static const struct cs_sizing_service *find_service(const struct cs_sizing *sizing,
                                                    const char *subject)
{
    for (size_t i = 0; i < sizing->n_services; i++) {
        if (strcmp(sizing->services[i].subject, subject) == 0) {
            return &sizing->services[i];
        }
    }
    return NULL;
}

/* No service may lose a target, or have significantly more downtime. */
static void compare_services(const struct cs_sizing *own, struct cs_trial *trial)
{
    for (size_t i = 0; i < own->n_services; i++) {
        const struct cs_sizing_service *before = &own->services[i];
        const struct cs_sizing_service *after = find_service(trial->sizing, before->subject);
        if (after == NULL || after->downtime_us.low > before->downtime_us.high ||
            (before->target.result == CS_TARGET_MET && after->target.result == CS_TARGET_MISSED)) {
            trial->spoils = true;
            return;
        }
        trial->fixes += before->target.result == CS_TARGET_MISSED &&
                        after->target.result == CS_TARGET_MET;
    }
}

/* Simulates the change as `campaign` with its option would. */
static bool simulate(struct baseline own, struct cs_trial *trial)
{
    bool agree = true;
    struct cs_years years;
    cs_years_begin(&years, own.years->arena, trial->scenario, own.years->plan);
    cs_years_run(&years);
    if (years.interrupted) {
        return false;
    }
    trial->gain = gain_of(own, &years);
    trial->sizing = cs_years_result(&years, &agree);
    trial->spoils = !agree;
    compare_services(own.sizing, trial);
    return true;
}

/* ---- The answer ---- */

/* The best of those that help. */
static struct cs_trials keep_useful(struct baseline own, struct cs_trials trials)
{
    struct cs_trials useful = {trials.list, 0};
    for (size_t i = 0; i < trials.count; i++) {
        if (trials.list[i].gain > 0 && !trials.list[i].spoils) {
            useful.list[useful.count++] = trials.list[i];
        }
    }
    cs_trials_rank(own.years->scenario->design, useful);
    useful.count = useful.count < CS_ADVICE_SHOWN ? useful.count : CS_ADVICE_SHOWN;
    return useful;
}

static struct cs_advice advice_of(struct baseline own, const struct cs_trial *trial)
{
    struct cs_arena *arena = own.years->arena;
    const struct cs_sizing_service *before = &own.sizing->services[own.sizing->headline];
    struct cs_advice advice = cs_advice_of(arena, own.years->scenario->design, trial->candidate);
    advice.service = before->subject;
    advice.before = before->budget_us;
    advice.after = find_service(trial->sizing, before->subject)->budget_us;
    advice.saved = advice.before - advice.after;
    advice.fixes = trial->fixes;
    advice.effect = cs_advice_effect(arena, CS_T_ADVICE_FROM_TO_YEAR, cs_story_name(advice.service),
                                     cs_say_span(arena, (double)advice.before),
                                     cs_say_span(arena, (double)advice.after));
    cs_advice_announce(arena, &trial->review, &advice);
    cs_advice_add_price(arena, own.years->scenario->design, trial->candidate, CS_T_ADVICE_COST_YEAR,
                        &advice);
    return advice;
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
    const struct baseline own = {with_replications(years), sizing};
    if (own.years->interrupted) {
        return false;
    }
    struct cs_trials trials = find_trials(source, own);
    for (size_t i = 0; i < trials.count; i++) {
        if (!sample(own, &trials.list[i])) {
            return false;
        }
    }
    trials = keep_useful(own, trials);
    for (size_t i = 0; i < trials.count; i++) {
        if (!simulate(own, &trials.list[i])) {
            return false;
        }
    }
    trials = keep_useful(own, trials);
    struct cs_advice_list *result = CS_NEW(years->arena, struct cs_advice_list);
    result->list = CS_NEW_ARRAY(years->arena, struct cs_advice, CS_ADVICE_SHOWN);
    for (size_t i = 0; i < trials.count; i++) {
        result->list[result->count++] = advice_of(own, &trials.list[i]);
    }
    *advice = result;
    return true;
}
