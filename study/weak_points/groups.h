/* study/weak_points/groups.h: failures and pairs that are alike, before their causes are known.
 * Each group is replayed once; groups with the same cause then become one finding. */
#ifndef CS_STUDY_WEAK_POINTS_GROUPS_H
#define CS_STUDY_WEAK_POINTS_GROUPS_H

#include "study/weak_points/search.h"

struct cs_weak_group {
    const char *key;
    const char *parts; /* what fails, without the names of nodes and identical computers; of a
                          single failure also how */
    /* Its kind, the steps of its worst member, and its sums. `failures` stays empty. */
    struct cs_weak_finding finding;
    struct cs_weak_outage worst; /* of that member; no service: it has none yet */
    double worst_per_year;       /* downtime a year of that member */
};

struct cs_weak_groups {
    struct cs_weak_group *list;
    size_t count;
    size_t *of_single; /* by failure: its group as a single failure; SIZE_MAX: none */
    size_t *of_latent; /* the same as a latent failure */
    /* Each worse pair once; its `finding` is the place of its group. */
    struct cs_weak_pair *pairs;
    size_t n_pairs;
};

/* Everything is the search's arena's. */
struct cs_weak_groups cs_weak_groups_find(const struct cs_weak_search *search);

/* Whether `a` shows a group or finding better than `b`: it has a clearly graver outage, or of two
 * that last, the larger downtime a year. Otherwise the earlier one stays: the catalogue lists the
 * most common failure of a part first. */
bool cs_shows_better(const struct cs_weak_group *a, const struct cs_weak_group *b);

#endif
