/* What the failovers of a design need, as plain data for reports. Rates are bits a second, and
 * sizes bytes. */
#ifndef CS_STUDY_EVALUATION_NEEDS_H
#define CS_STUDY_EVALUATION_NEEDS_H

#include "sim/base/base.h"

struct cs_need {
    double value;        /* 0: unknown */
    const char *failure; /* the title of the single failure that needs it; nullptr: none does */
    cs_time length;      /* of the takeover, if the need is disk space */
};

/* Standbys in one place that have the same sizes and duties. */
struct cs_standby_need {
    const int *components;
    const char *const *names; /* of their machines */
    size_t count;
    struct cs_need intake, usual_disk, longest_disk; /* disk: 90th percentile; longest repair */
    int64_t given_intake, given_disk;                /* 0: not given */
};

/* The link of a site or room to the others. */
struct cs_link_need {
    const char *name; /* of that place */
    struct cs_need bandwidth;
    int64_t given;
};

struct cs_failover_needs {
    const struct cs_standby_need *standbys; /* the largest intake first */
    size_t n_standbys;
    const bool *takes_over;           /* by component: whether a single failure uses the standby */
    const struct cs_link_need *links; /* only those that the video of a failover crosses */
    size_t n_links;
    bool is_continuous; /* all cameras record all the time */
};

#endif
