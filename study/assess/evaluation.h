/* study/assess/evaluation.h: simulates combinations of upgrades for the search. All have the same
 * seed and warm-up, and so face the same failures. Each is simulated once. */
#ifndef CS_STUDY_ASSESS_EVALUATION_H
#define CS_STUDY_ASSESS_EVALUATION_H

#include "study/assess/assess.h"
#include "study/assess/causes.h"
#include "study/assess/goals.h"
#include "study/assess/space.h"
#include "study/years/years.h"

/* What one value of the search measures: a goal, or its part for one type of failure. */
struct cs_criterion {
    const struct cs_goal *goal; /* NULL: the design has no targets */
    size_t subject;
    bool is_downtime;          /* a year; else the `excess` of single failures */
    enum cs_failure_type type; /* of those failures */
};

struct cs_evaluation {
    cs_upgrade_set set;
    struct cs_combination *combination;
    double *values;                 /* by criterion, then the sum of the subjects' downtimes */
    const struct cs_causes *causes; /* by subject */
    struct cs_evaluation *next;
};

/* A result of cs_first_years (confirmation.h), which simulates each set once. */
struct cs_known_years {
    cs_upgrade_set set;
    const struct cs_causes *causes;
    const struct cs_known_years *next;
};

struct cs_evaluator {
    struct cs_arena *arena;
    const struct cs_assess_request *request;
    const struct cs_scenario *scenario; /* of a campaign of the design as it is */
    const struct cs_review *review;     /* of it */
    struct cs_goals goals;
    struct cs_plan_of_years plan;
    bool is_glance; /* at single failures; see cs_weak_search_some */
    struct cs_evaluation *first, **end;
    size_t count;
    const struct cs_known_years **known; /* the head of their list */
    const struct cs_criterion *criteria; /* the goals of `problem` */
    struct cs_search_problem problem;    /* without goals, no downtime of a subject is enough */
};

struct cs_evaluator *cs_evaluator_new(struct cs_arena *arena,
                                      const struct cs_assess_request *request);

/* Half of the interval of a downtime a year, as a multiple of what can be tolerated. */
double cs_inexactness(const struct cs_estimate *downtime);

/* Gives the search more years if rare, long outages leave the design's `downtimes` (by subject) so
 * inexact that chance would choose. `years` and `events` are those of their campaign. Call it
 * before the first evaluation. */
void cs_evaluator_fit_years(struct cs_evaluator *evaluator, const struct cs_estimate *downtimes,
                            double years, double events);

/* From now on targets must be met in all runs of a single failure. Forgets all evaluations. */
void cs_evaluator_look_closer(struct cs_evaluator *evaluator);

/* NULL: the set was not evaluated. */
const struct cs_evaluation *cs_evaluation_of(const struct cs_evaluator *evaluator,
                                             cs_upgrade_set set);

/* Evaluates a possible set with a further change, and doesn't remember it. NULL: the change is not
 * possible, or the user interrupted it. */
const struct cs_evaluation *cs_evaluate_with(const struct cs_evaluator *evaluator,
                                             cs_upgrade_set set, struct cs_change change,
                                             bool *interrupted);

/* The first error of a kind that `own` lacks; NULL. By kind, because a new node repeats the errors
 * of the others. */
const struct cs_finding *cs_new_error(const struct cs_review *own, const struct cs_review *changed);

/* The changes of a set that is possible. */
struct cs_changes cs_changes_of_set(struct cs_arena *arena, const struct cs_evaluator *evaluator,
                                    cs_upgrade_set set);

/* The scenario for single failures of the changed design. */
const struct cs_scenario *cs_scenario_for_failures(struct cs_arena *arena,
                                                   const struct cs_evaluator *evaluator,
                                                   struct cs_changes changes);

/* The plan of `campaign --years --seed`. It still needs cs_plan_of_years_fit. */
struct cs_plan_of_years cs_plan_for_assessing(const struct cs_evaluator *evaluator, uint64_t years,
                                              uint64_t seed);

/* A campaign as the search makes them, without a cross-check. NULL: the user interrupted it. */
const struct cs_sizing *cs_short_campaign(struct cs_arena *arena,
                                          const struct cs_evaluator *evaluator,
                                          const struct cs_scenario *scenario,
                                          const struct cs_workers *workers);

/* The upgrades of the set and their price, without figures. */
struct cs_combination *cs_combination_new(struct cs_arena *arena,
                                          const struct cs_upgrades *upgrades, cs_upgrade_set set);

#endif
