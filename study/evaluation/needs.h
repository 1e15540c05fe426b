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
    cs_time merge_time; /* after the longest repair; 0: nothing that is known limits the merge */
    int64_t merge_rate;
    const char *unrated; /* a server that it may replace, whose video is unknown; nullptr */
    int64_t given_intake, given_disk; /* 0: not given */
};

/* The link of a site or room to the others. */
struct cs_link_need {
    const char *name; /* of that place */
    struct cs_need bandwidth;
    int64_t given;
    const char *unrated; /* as of a standby */
    cs_time catch_up; /* of the replicas after CS_LINK_PAUSE, over `given` or else over what is to
                         be ordered; 0: no log crosses it; CS_NEVER: it has no room */
};

constexpr cs_time CS_LINK_PAUSE = CS_HOUR;

struct cs_failover_needs {
    const struct cs_standby_need *standbys; /* the largest intake first */
    size_t n_standbys;
    const bool *takes_over;           /* by component: whether a single failure uses the standby */
    const struct cs_link_need *links; /* only those that video or a log crosses */
    size_t n_links;
    bool is_continuous;  /* all cameras record all the time */
    struct cs_need card; /* of the camera that needs most, for its longest gap */
    int64_t given_card;  /* of that camera */
    int32_t reserve_ppm; /* for growth */
};

/* The need with the reserve, rounded up to two digits: what is bought has a round size. */
double cs_size_to_order(double need, int32_t reserve_ppm);

#endif
