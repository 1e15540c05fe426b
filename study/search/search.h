/* study/search/search.h: the search for the cheapest changes with which one design meets its
 * targets. It screens combinations (choice.h), confirms the winner by a full evaluation, and
 * continues if the confirmation contradicts the screening. No combination is evaluated twice at the
 * same effort. The search's arena owns all results. */
#ifndef CS_STUDY_SEARCH_SEARCH_H
#define CS_STUDY_SEARCH_SEARCH_H

#include "study/evaluation/evaluation.h"
#include "study/search/space.h"

/* What one value of the search measures: a limit, or its part for one type of failure. */
struct cs_criterion {
    const struct cs_judged_limit *target_limit; /* NULL: the design has no targets */
    size_t subject;
    bool is_downtime;          /* downtime per year; false: the `excess` of single failures */
    enum cs_failure_type type; /* of those failures */
};

struct cs_screened {
    cs_upgrade_set set;
    struct cs_combination *combination;
    double *values;                 /* by criterion, then the sum of the subjects' downtimes */
    const struct cs_causes *causes; /* by subject */
    struct cs_screened *next;
};

struct cs_confirmed {
    cs_upgrade_set set;
    struct cs_changes changes;
    const struct cs_combination *combination;
    const struct cs_evaluation *evaluation;
    const struct cs_confirmed *next;
};

/* An upgrade that is in the answer only to make a main test meet its targets. */
struct cs_cure {
    cs_upgrade_set upgrade;
    const char *test; /* the test's title */
};

/* The period for which a criterion's downtime is judged. */
static inline enum cs_period_kind cs_period_of(const struct cs_criterion *criterion)
{
    return criterion->target_limit == nullptr ? CS_LONG_RUN : criterion->target_limit->rule.period;
}

struct cs_search {
    struct cs_arena *arena;
    const struct cs_evaluator *evaluator;
    const struct cs_upgrades *upgrades; /* with the source */
    const struct cs_design *design;     /* without upgrades */
    const struct cs_review *review;     /* of `design` */
    struct cs_workers workers, serial;  /* with the memo of that design */
    bool is_users;                      /* the design is the user's file, unchanged */
    struct cs_effort effort;            /* of the screening */
    const struct cs_criterion *criteria;
    struct cs_search_problem problem; /* without targets, it minimises each subject's downtime */
    cs_upgrade_set makeshifts;        /* upgrades that join the problem if the budget is short */
    double *factors;                  /* by criterion: true downtime / screened downtime */
    double *skews;                    /* by criterion: likely downtime / true one, at least 1 */
    double *limits;                   /* of the problem, for screened values */
    struct cs_space *space;           /* NULL until the first choice */
    struct cs_screened *screened, **end;
    const struct cs_confirmed *confirmed;
    const struct cs_confirmed *twin;  /* another SQL edition, for calibration; or NULL */
    bool is_cut_short;                /* a cheaper combination may exist */
    const struct cs_point *unlimited; /* the choice without a budget; NULL: the budget suffices */
    struct cs_cure *cures;            /* in the order in which they were added */
    size_t n_cures;
};

/* `left_out` are upgrades that take no part, besides those that are excluded. */
struct cs_search *cs_search_new(struct cs_arena *arena, const struct cs_evaluator *evaluator,
                                const struct cs_upgrades *upgrades, cs_upgrade_set left_out);

/* These upgrades take no part from now on. */
void cs_search_leave_out(struct cs_search *search, cs_upgrade_set upgrades);

/* The functions below return NULL when the user interrupted them. Sets must be possible. */

/* The best set within the budget according to the screening and earlier confirmations. */
const struct cs_screened *cs_search_hope(struct cs_search *search);

/* The search's answer: the best confirmed set. */
const struct cs_confirmed *cs_search_best(struct cs_search *search);

const struct cs_confirmed *cs_search_confirm(struct cs_search *search, cs_upgrade_set set);

/* The free setting that, added to the set, saves the most of the subject's screened downtime, if it
 * saves a tenth or more. `downtime_us` is the subject's confirmed yearly downtime with the set. */
struct cs_reserve cs_search_reserve(struct cs_search *search, cs_upgrade_set set, size_t subject,
                                    double downtime_us);

/* Screens the set with a further change, without recording the result in the search. Also NULL if
 * the change is not possible. */
const struct cs_screened *cs_search_try(const struct cs_search *search, cs_upgrade_set set,
                                        struct cs_change change);

/* Look up earlier results. NULL: the set was not screened, or not confirmed. */
const struct cs_screened *cs_screened_of(const struct cs_search *search, cs_upgrade_set set);
const struct cs_confirmed *cs_confirmed_of(const struct cs_search *search, cs_upgrade_set set);

struct cs_changes cs_changes_of_set(const struct cs_search *search, cs_upgrade_set set);

/* A combination with the set's upgrades and price, but no downtimes or verdicts. The upgrades have
 * the titles and changes that they get as members of `whole`. */
struct cs_combination *cs_combination_new(struct cs_arena *arena,
                                          const struct cs_upgrades *upgrades, cs_upgrade_set set,
                                          cs_upgrade_set whole);

/* ---- screening.c, for search.c ---- */

/* Sets the criteria and the problem. */
void cs_screening_begin(struct cs_search *search, cs_upgrade_set left_out);

#endif
