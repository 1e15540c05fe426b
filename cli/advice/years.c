/* cli/advice/years.c: recommendations for a campaign. */
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "campaign/measure.h"
#include "cli/advice/advice.h"
#include "cli/advice/advising.h"
#include "models/actions/hazards.h"
#include "reports/campaigns/numbers.h"

enum {
    SAMPLE = 10, /* a change is first tried in so many times fewer years … */
    LEAST = 50,  /* … but in so many replications, if there are */
    CANDIDATES = 12
};

/* A change, and what came of it. */
struct candidate {
    const struct cs_idea *idea;
    const struct cs_scenario *scenario; /* with the change */
    const struct cs_sizing *sizing;     /* of all years; NULL: it was tried in a sample */
    double less;                        /* downtime of the headline a year, microseconds */
    size_t fixes;                       /* missed targets that are met */
};

struct trial {
    struct cs_search search;
    const struct cs_years *own;
    const struct cs_sizing *sizing;
    struct candidate *candidates;
    size_t count;
};

/* ---- Candidates ---- */

static const char *headline_of(const struct cs_years *years)
{
    return years->campaign->measures->subjects[years->headline];
}

/* Whether a campaign of the design has the same warm-up, and so the same failures. */
static bool is_comparable(const struct trial *trial, const struct cs_scenario *scenario)
{
    return trial->own->plan->is_warm_up_given ||
           cs_campaign_settles(scenario->design) ==
               cs_campaign_settles(trial->own->scenario->design);
}

static void find_candidates(struct trial *trial, const struct cs_review *review)
{
    struct cs_search *search = &trial->search;
    struct cs_ideas ideas = {.arena = search->arena,
                             .scenario = trial->own->scenario,
                             .review = review,
                             .sizing = trial->sizing,
                             .room = CANDIDATES};
    size_t objected = cs_objections(review);
    cs_ideas_find(&ideas);
    trial->candidates = CS_NEW_ARRAY(search->arena, struct candidate, ideas.count + 1);
    for (size_t i = 0; i < ideas.count; i++) {
        const struct cs_idea *idea = &ideas.list[i];
        const struct cs_load_options options = cs_search_options(search, idea->sets, idea->n_sets);
        const struct cs_scenario *scenario = cs_source_campaign(
            search->arena, cs_source_open(search->arena, search->path, CS_SOURCE_EITHER, &options),
            CS_NO_CHANGES, NULL);
        if (scenario != NULL && is_comparable(trial, scenario) &&
            !cs_spares_witness(trial->own->scenario->design, scenario->design) &&
            cs_objections(cs_search_review(search, idea)) <= objected) {
            trial->candidates[trial->count++] = (struct candidate){.idea = idea,
                                                                   .scenario = scenario};
        }
    }
}

/* ---- Simulations ---- */

/* Notes how much less downtime the headline has; 0 when that may be chance, or is negligible. */
static void weigh(const struct trial *trial, const struct cs_years *years,
                  struct candidate *candidate)
{
    const struct cs_years *own = trial->own;
    const struct cs_contestant pair[2] = {{own->campaign, own->tally, &own->followed},
                                          {years->campaign, years->tally, &years->followed}};
    candidate->less = 0.0;
    if (strcmp(headline_of(own), headline_of(years)) == 0) {
        struct cs_estimate more = cs_contest_between(&pair[0], &pair[1]);
        double before = trial->sizing->services[trial->sizing->headline].downtime_us.value;
        bool less = cs_sizing_weigh(&more, before) == CS_MEANS_LESS;
        candidate->less = less ? -more.value : 0.0;
    }
}

/* False when Ctrl-C came. */
static bool sample(const struct trial *trial, struct candidate *candidate)
{
    struct cs_plan_of_years plan = *trial->own->plan;
    struct cs_years years;
    uint64_t count = plan.replications / SAMPLE;
    plan.replications = count > LEAST               ? count
                        : plan.replications > LEAST ? LEAST
                                                    : plan.replications;
    plan.options.method = trial->own->campaign->options.method;
    plan.is_method_given = true; /* no pilot for so few */
    plan.precision_ppm = 0;
    struct cs_arena *arena = cs_arena_new(CS_ARENA_LIMIT);
    cs_years_begin(&years, arena, candidate->scenario, &plan);
    cs_years_run(&years);
    weigh(trial, &years, candidate);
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

/* Compares the other services: none may lose a target, or have significantly more downtime. */
static bool judge(const struct trial *trial, struct candidate *candidate)
{
    for (size_t i = 0; i < trial->sizing->n_services; i++) {
        const struct cs_sizing_service *before = &trial->sizing->services[i];
        const struct cs_sizing_service *after = find_service(candidate->sizing, before->subject);
        if (after == NULL || after->downtime_us.low > before->downtime_us.high ||
            (before->target.result == CS_TARGET_MET && after->target.result == CS_TARGET_MISSED)) {
            return false;
        }
        candidate->fixes += before->target.result == CS_TARGET_MISSED &&
                            after->target.result == CS_TARGET_MET;
    }
    return true;
}

/* Simulates the change as `campaign` with its option would. False when Ctrl-C came. */
static bool simulate(const struct trial *trial, struct candidate *candidate)
{
    bool agree = true;
    struct cs_years years;
    cs_years_begin(&years, trial->search.arena, candidate->scenario, trial->own->plan);
    cs_years_run(&years);
    if (years.interrupted) {
        return false;
    }
    weigh(trial, &years, candidate);
    candidate->sizing = cs_years_result(&years, &agree);
    candidate->less = agree && judge(trial, candidate) ? candidate->less : 0.0;
    return true;
}

/* ---- Which ones help ---- */

/* What meets most missed targets first, then what saves most; else as in advice.def. */
static int by_use(const void *a, const void *b)
{
    const struct candidate *left = a;
    const struct candidate *right = b;
    return left->fixes != right->fixes ? (left->fixes < right->fixes ? 1 : -1)
           : left->less != right->less ? (left->less < right->less ? 1 : -1)
                                       : (left->idea > right->idea) - (left->idea < right->idea);
}

/* Sorts them, and forgets those that do not help. */
static void keep_useful(struct trial *trial)
{
    qsort(trial->candidates, trial->count, sizeof *trial->candidates, by_use);
    while (trial->count > 0 && trial->candidates[trial->count - 1].less <= 0.0) {
        trial->count--;
    }
}

static struct cs_advice advice_of(const struct trial *trial, const struct candidate *candidate)
{
    struct cs_arena *arena = trial->search.arena;
    const struct cs_language *language = cs_language_find("en");
    const struct cs_idea *idea = candidate->idea;
    const struct cs_sizing_service *before = &trial->sizing->services[trial->sizing->headline];
    const struct cs_sizing_service *after = find_service(candidate->sizing, before->subject);
    const struct cs_effect effect = {strchr(before->subject, '/') + 1,
                                     cs_say_span(arena, (double)before->budget_us),
                                     cs_say_span(arena, (double)after->budget_us)};
    struct cs_advice advice = {
        .title = cs_idea_text(arena, language, idea, idea->title),
        .service = before->subject,
        .before = before->budget_us,
        .after = after->budget_us,
        .saved = before->budget_us - after->budget_us,
        .fixes = candidate->fixes,
        .effect = cs_advice_effect(arena, language, CS_T_ADVICE_FROM_TO_YEAR, &effect),
        .drawback = cs_idea_text(arena, language, idea, idea->drawback),
        .option = cs_idea_options(arena, idea, "--set", "--set"),
        .changes = idea->sets,
        .n_changes = idea->n_sets};
    advice.drawback = cs_advice_with_cost(arena, language, trial->own->scenario->design, idea,
                                          CS_T_ADVICE_COST_YEAR, &advice);
    return advice;
}

bool cs_advise_years(const struct cs_args *args, const struct cs_years *years,
                     const struct cs_sizing *sizing, const struct cs_advice_list **advice)
{
    struct trial trial = {.search = {.args = args, .path = args->operands[0], .arena = args->arena},
                          .own = years,
                          .sizing = sizing};
    double length = (double)years->plan->replications * (double)years->plan->options.replication;
    *advice = NULL;
    if (strcmp(trial.search.path, "-") == 0 || length > (double)CS_ADVICE_YEARS * (double)CS_YEAR ||
        sizing->headline >= sizing->n_services) {
        return true;
    }
    struct cs_advice_list *result = CS_NEW(args->arena, struct cs_advice_list);
    result->list = CS_NEW_ARRAY(args->arena, struct cs_advice, CS_ADVICE_SHOWN);
    find_candidates(&trial, cs_search_review(&trial.search, NULL));
    for (size_t i = 0; i < trial.count; i++) {
        if (!sample(&trial, &trial.candidates[i])) {
            return false;
        }
    }
    keep_useful(&trial);
    trial.count = trial.count < CS_ADVICE_SHOWN ? trial.count : CS_ADVICE_SHOWN;
    for (size_t i = 0; i < trial.count; i++) {
        if (!simulate(&trial, &trial.candidates[i])) {
            return false;
        }
    }
    keep_useful(&trial);
    for (size_t i = 0; i < trial.count; i++) {
        result->list[result->count++] = advice_of(&trial, &trial.candidates[i]);
    }
    *advice = result;
    return true;
}
