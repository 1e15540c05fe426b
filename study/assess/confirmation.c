/* Runs the campaigns and single failures whose figures an assessment prints. */
#include "study/assess/confirmation.h"

#include <string.h>

#include "study/advice/advice.h"
#include "study/assess/standings.h"

enum {
    FIRST_YEARS = 1000,
    MORE = 2, /* so many times as many, while a goal is close to its limit */
    YEARS_MOST = 64000,
    EVENTS_FEW = 2000000,  /* so many are also spent on a figure that decides nothing */
    EVENTS_MOST = 60000000 /* of one campaign: a limit that is the same on every machine */
};

static uint64_t first_years(const struct cs_evaluator *evaluator)
{
    return evaluator->request->years > 0 ? evaluator->request->years : FIRST_YEARS;
}

/* `campaign` chooses its method for one subject. Splitting makes the figures of the others much
 * less exact, and gives each design other failures. So unless it `may_split`, the method is that
 * which `campaign` begins with. `years` is zeroed, or a shorter campaign to extend. NULL: the user
 * interrupted it. */
static const struct cs_sizing *run_years(struct cs_arena *arena,
                                         const struct cs_evaluator *evaluator,
                                         struct cs_changes changes, uint64_t count, bool may_split,
                                         struct cs_years *years)
{
    const struct cs_scenario *scenario = cs_source_campaign(arena, evaluator->request->source,
                                                            changes, NULL);
    struct cs_plan_of_years *plan = CS_NEW(arena, struct cs_plan_of_years);
    *plan = cs_plan_for_assessing(evaluator, count, evaluator->request->seed);
    plan->options.method = may_split ? plan->options.method : cs_first_method(plan);
    plan->is_method_given = !may_split;
    cs_plan_of_years_fit(plan, scenario);
    const struct cs_years shorter = *years;
    cs_years_begin(years, arena, scenario, plan);
    if (shorter.tally != NULL) {
        cs_years_extend(years, &shorter);
    }
    cs_years_run(years);
    return years->interrupted ? NULL
                              : cs_campaign_size(arena, years->campaign, years->tally, false);
}

/* Whether twice the interval reaches the limit. One interval in twenty lacks the true value, and a
 * verdict must be wrong far more rarely. */
static bool is_close(const struct cs_goal *goal, const struct cs_estimate *downtime)
{
    return downtime->known && 2.0 * downtime->low - downtime->value <= (double)goal->allowed &&
           2.0 * downtime->high - downtime->value >= (double)goal->allowed;
}

static bool needs_more_years(const struct cs_evaluator *evaluator, const struct cs_sizing *sizing,
                             const struct cs_combination *combination)
{
    const struct cs_goals *goals = &evaluator->goals;
    const struct cs_goal_standing *standings = combination->standings;
    bool is_open = false;
    for (size_t s = 0; sizing->events * MORE <= EVENTS_FEW && s < goals->n_subjects; s++) {
        is_open = is_open || cs_inexactness(&combination->downtimes[s]) > 1.0;
    }
    for (size_t g = 0; g < goals->count; g++) {
        is_open = is_open || (goals->tests[g] == CS_TEST_YEARS &&
                              is_close(&goals->list[g], &standings[g].value));
    }
    return is_open && evaluator->request->years == 0 && sizing->years * MORE <= YEARS_MOST &&
           sizing->events * MORE <= EVENTS_MOST;
}

/* Whether all close goals are those of the subject for which `campaign` chooses its method. */
static bool is_lead_open(const struct cs_goals *goals, const struct cs_sizing *sizing,
                         const struct cs_goal_standing *standings)
{
    size_t close = 0, of_lead = 0;
    for (size_t g = 0; sizing != NULL && g < goals->count; g++) {
        if (goals->tests[g] == CS_TEST_YEARS && is_close(&goals->list[g], &standings[g].value)) {
            close++;
            of_lead += cs_sizing_subject(sizing, goals->subjects[goals->list[g].subject].id) ==
                       cs_sizing_lead(sizing);
        }
    }
    return close > 0 && of_lead == close;
}

struct cs_confirmation *cs_confirm(const struct cs_evaluator *evaluator, cs_upgrade_set set)
{
    struct cs_arena *arena = evaluator->arena;
    const struct cs_goals *goals = &evaluator->goals;
    const struct cs_workers *workers = &evaluator->request->workers;
    struct cs_confirmation *it = CS_NEW(arena, struct cs_confirmation);
    const struct cs_judged judged = cs_judged_new(arena, goals);
    struct cs_goal_standing *standings = judged.standings;
    it->combination = cs_combination_new(arena, &evaluator->request->upgrades, set);
    it->combination->standings = standings;
    it->changes = cs_changes_of_set(arena, evaluator, set);
    const struct cs_scenario *scenario = cs_scenario_for_failures(arena, evaluator, it->changes);
    it->search = cs_weak_search_new(arena, scenario, workers);
    const struct cs_single_trial trial = {scenario, it->search, false, workers};
    if (it->search == NULL || !cs_stand_in_failures(arena, goals, trial, judged)) {
        return NULL;
    }
    const struct cs_sizing *sizing = NULL;
    for (uint64_t years = first_years(evaluator);
         sizing == NULL || needs_more_years(evaluator, sizing, it->combination); years *= MORE) {
        sizing = run_years(arena, evaluator, it->changes, years,
                           set == 0 || is_lead_open(goals, sizing, standings), &it->years);
        if (sizing == NULL) {
            return NULL;
        }
        it->causes = cs_causes_of(arena, goals, it->years.scenario->design, sizing);
        it->first = years == first_years(evaluator) && !sizing->is_weighted ? it->causes
                                                                            : it->first;
        it->combination->downtimes = cs_downtimes_of(arena, goals, it->causes);
        cs_stand_in_years(goals, it->combination->downtimes, standings);
    }
    it->sizing = sizing;
    it->result = cs_worst_result(standings, goals->count);
    it->combination->meets_all = it->result == CS_TARGET_MET;
    return it;
}

static struct cs_estimate own_downtime(const struct cs_sizing *sizing, const char *service)
{
    size_t at = 0;
    while (at < sizing->n_services && strcmp(sizing->services[at].subject, service) != 0) {
        at++;
    }
    CS_ASSERT(at < sizing->n_services);
    return sizing->services[at].downtime_us;
}

/* NULL: the user interrupted it. */
static const struct cs_goal_standing *judge_services(const struct cs_evaluator *evaluator,
                                                     const struct cs_confirmation *confirmation,
                                                     const struct cs_sizing *sizing)
{
    struct cs_arena *arena = evaluator->arena;
    const struct cs_scenario *scenario = cs_scenario_for_failures(arena, evaluator,
                                                                  confirmation->changes);
    const struct cs_goals each = cs_goals_by_service(arena, scenario->design, &evaluator->goals,
                                                     NULL);
    if (each.count == evaluator->goals.count) {
        return confirmation->combination->standings;
    }
    const struct cs_judged judged = cs_judged_new(arena, &each);
    struct cs_estimate *downtimes = CS_NEW_ARRAY(arena, struct cs_estimate, each.n_subjects);
    for (size_t s = 0; s < each.n_subjects; s++) {
        downtimes[s] = own_downtime(sizing, each.subjects[s].id);
    }
    cs_stand_in_years(&each, downtimes, judged.standings);
    const struct cs_single_trial trial = {scenario, confirmation->search, false,
                                          &evaluator->request->workers};
    return cs_stand_in_failures(arena, &each, trial, judged) ? judged.standings : NULL;
}

bool cs_confirmation_examine(const struct cs_evaluator *evaluator,
                             const struct cs_confirmation *confirmation,
                             struct cs_examined *examined)
{
    const struct cs_assess_request *request = evaluator->request;
    bool has_pairs = request->wants_pairs && confirmation->combination->n_upgrades == 0;
    bool agree = true; /* the result marks the services for which it doesn't */
    if (has_pairs && !cs_weak_search_pairs(confirmation->search, 0, 1, &request->workers)) {
        return false;
    }
    struct cs_weak_points *points = cs_weak_search_result(confirmation->search, &request->workers);
    points->is_single_only = !has_pairs;
    points->is_partial = false;
    const struct cs_sizing *sizing = cs_years_result(&confirmation->years, &agree);
    *examined = (struct cs_examined){
        .combination = confirmation->combination,
        .sizing = sizing,
        .points = points,
        .by_service = judge_services(evaluator, confirmation, sizing),
        .review = cs_source_review(evaluator->arena, request->source, confirmation->changes, NULL)};
    const struct cs_plan_of_years *plan = confirmation->years.plan;
    if (plan->is_method_given) {
        examined->method = plan->options.method == CS_METHOD_CONTROLLED ? "control-variates"
                                                                        : "plain";
    }
    return examined->by_service != NULL;
}

/* Whether the finding interrupts a subject in a way that counts for one of its goals. */
static bool concerns(const struct cs_goals *goals, const struct cs_weak_finding *finding)
{
    unsigned type = 1U << finding->steps[0].failure->after;
    for (size_t s = 0; s < goals->n_subjects; s++) {
        const struct cs_subject *subject = &goals->subjects[s];
        bool counts = goals->count == 0;
        for (const struct cs_goal *it = goals->list; it < goals->list + goals->count; it++) {
            counts = counts || (it->subject == s && (it->types == 0 || (it->types & type) != 0));
        }
        for (size_t i = 0; counts && i < finding->n_outages; i++) {
            if (cs_is_one_of(finding->outages[i].service->id, subject->services,
                             subject->n_services)) {
                return true;
            }
        }
    }
    return false;
}

bool cs_confirmation_find_untried(const struct cs_evaluator *evaluator,
                                  const struct cs_confirmation *original,
                                  struct cs_assessment *assessment)
{
    const struct cs_assess_request *request = evaluator->request;
    struct cs_weak_points *points = CS_COPY_ARRAY(evaluator->arena, assessment->before.points, 1);
    points->findings = CS_COPY_ARRAY(evaluator->arena, points->findings,
                                     points->in_list[CS_WEAK_SINGLE]);
    points->is_single_only = true;
    size_t count = 0;
    for (size_t i = 0; i < points->in_list[CS_WEAK_SINGLE]; i++) {
        points->findings[count] = points->findings[i];
        count += concerns(&evaluator->goals, &points->findings[i]);
    }
    memset(points->in_list, 0, sizeof points->in_list);
    points->n_findings = points->in_list[CS_WEAK_SINGLE] = count;
    if (!cs_advise_weak_points(evaluator->arena, request->source, original->search, points,
                               &request->workers)) {
        return false;
    }
    assessment->not_tried = cs_upgrades_not_tried(evaluator->arena, &request->upgrades, points,
                                                  &assessment->n_not_tried);
    return true;
}

const struct cs_causes *cs_first_years_of(const struct cs_evaluator *evaluator,
                                          const struct cs_confirmation *confirmation)
{
    return confirmation->first != NULL
               ? confirmation->first
               : cs_first_years(evaluator, cs_upgrades_of(&evaluator->request->upgrades,
                                                          confirmation->combination));
}

const struct cs_causes *cs_first_years(const struct cs_evaluator *evaluator, cs_upgrade_set set)
{
    for (const struct cs_known_years *it = *evaluator->known; it != NULL; it = it->next) {
        if (it->set == set) {
            return it->causes;
        }
    }
    struct cs_arena *scratch = cs_arena_new(CS_MEMORY_MOST);
    struct cs_years years = {0};
    const struct cs_sizing *sizing = run_years(scratch, evaluator,
                                               cs_changes_of_set(scratch, evaluator, set),
                                               first_years(evaluator), false, &years);
    const struct cs_causes *causes = sizing == NULL
                                         ? NULL
                                         : cs_causes_of(evaluator->arena, &evaluator->goals,
                                                        years.scenario->design, sizing);
    const struct cs_known_years known = {set, causes, *evaluator->known};
    *evaluator->known = CS_COPY_ARRAY(evaluator->arena, &known, 1);
    cs_arena_free(scratch);
    return causes;
}
