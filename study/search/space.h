/* study/search/space.h: the search space: sets of upgrades, each with a price and a value for each
 * limit. The space evaluates a set once, and caches the values as a point. */
#ifndef CS_STUDY_SEARCH_SPACE_H
#define CS_STUDY_SEARCH_SPACE_H

#include "study/search/upgrades.h"

/* The target that a limit belongs to, and the least gain that counts while the target is missed. */
struct cs_limit_terms {
    size_t target;      /* a target's limits are adjacent; it is met if all of them are */
    double least_gain;  /* a smaller gain is negligible */
    double least_share; /* of the baseline (progress.c): a smaller gain is worth no purchase */
};

/* What a search needs to know. Values are never negative, and less is better. */
struct cs_search_problem {
    cs_upgrade_set upgrades;       /* the upgrades to choose from */
    const struct cs_price *prices; /* by upgrade */
    size_t n_target_limits;
    const double *limits; /* by limit: a value up to this meets it; may change between searches */
    /* Whether the set is possible at all. The empty one is. */
    bool (*allows)(void *context, cs_upgrade_set set);
    /* Fills values[k] for sets[k]: one for each limit, then the downtime. False: interrupted. */
    bool (*evaluate)(void *context, const cs_upgrade_set *sets, size_t count,
                     double *const *values);
    void *context;
    const struct cs_limit_terms *terms; /* by limit */
    cs_upgrade_set corrections;         /* free upgrades that are made unless they do harm */
};

struct cs_point {
    cs_upgrade_set set;
    double *values; /* by limit, then the downtime */
};

/* What an upgrade did to one value, in all pairs of points that differ in it alone. */
struct cs_effect {
    double gain; /* the greatest; 0: it never helped */
    bool harms;  /* in some pair it made the value clearly worse */
};

struct cs_effects {
    struct cs_effect of[CS_UPGRADES_MAX];
};

struct cs_space {
    struct cs_arena *arena;
    struct cs_search_problem problem;
    struct cs_point **points; /* in the order of their evaluation */
    size_t count, room;
    const struct cs_point *corrected; /* the set of the corrections; NULL before the screening */
    struct cs_effects *effects;       /* by value */
    cs_upgrade_set conflicts[CS_UPGRADES_MAX]; /* by upgrade: its known conflicts */
    struct cs_map *allowed;                    /* answers of `allows` */
    bool interrupted;                          /* nothing is evaluated any more */
};

static inline cs_upgrade_set cs_only(size_t upgrade)
{
    return (cs_upgrade_set)1 << upgrade;
}

static inline bool cs_has_upgrade(cs_upgrade_set set, size_t upgrade)
{
    return (set & cs_only(upgrade)) != 0;
}

size_t cs_count_upgrades(cs_upgrade_set set);

/* The index of the first upgrade in the set, which must not be empty. */
static inline size_t cs_first_upgrade(cs_upgrade_set set)
{
    return cs_count_upgrades(set ^ (set - 1)) - 1;
}

struct cs_space *cs_space_new(struct cs_arena *arena, const struct cs_search_problem *problem);

bool cs_space_allows(struct cs_space *space, cs_upgrade_set set);

/* Whether two upgrades are possible alone but not together. Records that in `conflicts`. */
bool cs_space_conflict(struct cs_space *space, size_t one, size_t other);

/* Evaluates, in one batch, those of the sets that are possible and new. */
void cs_space_evaluate(struct cs_space *space, const cs_upgrade_set *sets, size_t count);

/* The point of the set if it was evaluated; else NULL. */
struct cs_point *cs_space_find(const struct cs_space *space, cs_upgrade_set set);

/* Like cs_space_find, but evaluates a new set. NULL: the set is impossible, or the user interrupted
 * the search. */
struct cs_point *cs_space_point(struct cs_space *space, cs_upgrade_set set);

/* Negative if `a` is cheaper than `b`. An unpriced purchase is never free, so the size and then the
 * number of unpriced purchases decide first. Ties go by total price, number of purchases, set-up
 * work, and number of upgrades. */
int cs_space_compare_costs(const struct cs_space *space, cs_upgrade_set a, cs_upgrade_set b);

/* The sum of the prices; INT64_MAX with a purchase that has none. 0: the set is free. */
int64_t cs_space_cents(const struct cs_space *space, cs_upgrade_set set);

/* Whether `value` is more than 1 % below `other`, which is beyond the noise of a short campaign. */
bool cs_is_clearly_less(double value, double other);

#endif
