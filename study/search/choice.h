/* study/search/choice.h: chooses a set of upgrades in a search space, with few evaluations.
 *
 * A set that misses a limit rules out its subsets, unless they lack an upgrade that was seen to
 * harm that limit. The search takes the cheapest set that is not ruled out, adds upgrades while the
 * set is still expected to miss, and evaluates the result. Expectations only save time: they rule
 * out nothing. */
#ifndef CS_STUDY_SEARCH_CHOICE_H
#define CS_STUDY_SEARCH_CHOICE_H

#include "study/search/space.h"

struct cs_chosen {
    struct cs_point *point; /* NULL: no set was found, or the user interrupted the search */
    bool meets_all;
    bool is_cut_short; /* the search hit its effort limit: a cheaper set may exist */
};

/* Evaluates each upgrade alone, the full set of compatible upgrades with and without it, and the
 * corrections together. Call this before the functions below. */
void cs_choice_screen(struct cs_space *space);

/* The cheapest set whose values are within `limits`; the least downtime breaks a tie. After `most`
 * evaluations, the search only removes needless upgrades from the best set so far. */
struct cs_chosen cs_choose_cheapest(struct cs_space *space, const double *limits, size_t most);

/* cs_choose_cheapest with the problem's limits. If no set meets them: the cheapest set that meets
 * as many targets as any, and is negligibly worse than the best set for the other targets
 * (progress.h). That set has each free setting that helps, and no upgrade with a negligible
 * gain. */
struct cs_chosen cs_choose(struct cs_space *space, size_t most);

/* Like cs_choose, among the sets that cost at most `cents`. An unpriced purchase exceeds any
 * budget. */
struct cs_chosen cs_choose_within(struct cs_space *space, int64_t cents, size_t most);

/* Adds each of the problem's corrections that does no harm to the point. NULL: interrupted. */
struct cs_point *cs_with_corrections(struct cs_space *space, struct cs_point *point);

/* ---- budget.c ---- */

/* The set for at most `cents` that comes closest to the targets; it may have needless upgrades. */
struct cs_chosen cs_best_affordable(struct cs_space *space, int64_t cents, size_t most);

/* The lowest price above `cents` that was found to buy notably more than the point; 0: none. */
int64_t cs_next_budget(struct cs_space *space, const struct cs_point *point, int64_t cents);

#endif
