/* study/assess/causes.h: the downtime of each subject in a campaign, by kind of failure. */
#ifndef CS_STUDY_ASSESS_CAUSES_H
#define CS_STUDY_ASSESS_CAUSES_H

#include "study/assess/goals.h"

struct cs_cause_kind {
    const char *title; /* "storage failure" */
    double us;         /* a year */
    double assumed_us; /* of that, after failures whose rate is assumed */
    double seen;       /* outages in the campaign */
};

struct cs_causes {
    struct cs_estimate downtime_us; /* a year */
    struct cs_cause_kind *kinds;
    size_t count;
};

/* By subject. The sizing is of this design. The result is the arena's, and refers to neither. */
const struct cs_causes *cs_causes_of(struct cs_arena *arena, const struct cs_goals *goals,
                                     const struct cs_design *design,
                                     const struct cs_sizing *sizing);

/* By subject: their downtimes alone. */
struct cs_estimate *cs_downtimes_of(struct cs_arena *arena, const struct cs_goals *goals,
                                    const struct cs_causes *causes);

/* The kind with this title; all 0 if it caused nothing. */
struct cs_cause_kind cs_cause_named(const struct cs_causes *causes, const char *title);

/* Whether two campaigns with the same failures differ negligibly, or by no more than chance. */
bool cs_is_same_downtime(const struct cs_causes *from, const struct cs_causes *to);

/* What to multiply the downtime of a short campaign by, kind by kind, if the same failures gave
 * `rough` for another design, of which a long campaign gives `exact`. */
double cs_causes_factor(const struct cs_causes *causes, const struct cs_causes *rough,
                        const struct cs_causes *exact);

/* Whether the failure's rate is assumed. Planned work is no failure. */
bool cs_is_rate_assumed(const struct cs_hazard *hazard);

#endif
