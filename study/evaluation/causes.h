/* study/evaluation/causes.h: the downtime of each subject, by kind of failure. */
#ifndef CS_STUDY_EVALUATION_CAUSES_H
#define CS_STUDY_EVALUATION_CAUSES_H

#include "study/evaluation/target_limits.h"

/* The causes of downtime in a campaign of `design`, by subject. The list belongs to the arena, and
 * refers to neither the design nor `result`. */
const struct cs_causes *cs_causes_of(struct cs_arena *arena, const struct cs_judged_limits *limits,
                                     const struct cs_design *design,
                                     const struct cs_campaign_result *result);

/* The same for one service of the campaign. */
struct cs_causes cs_causes_of_service(struct cs_arena *arena, const struct cs_design *design,
                                      const struct cs_campaign_result *result,
                                      const struct cs_campaign_service *service);

/* The same without the kinds of failure. */
struct cs_causes cs_figures_of_service(const struct cs_campaign_service *service);

/* The causes by subject, from the table's failure rates and outage lengths. A subject with several
 * servers gets the causes of the server with the most downtime. */
struct cs_weak_search;
const struct cs_causes *cs_causes_in_table(struct cs_arena *arena,
                                           const struct cs_judged_limits *limits,
                                           const struct cs_weak_search *table);

const struct cs_causes *cs_causes_copy(struct cs_arena *arena,
                                       const struct cs_judged_limits *limits,
                                       const struct cs_causes *causes);

/* Only the downtime per year from `causes`, by subject. */
struct cs_estimate *cs_downtimes_of(struct cs_arena *arena, const struct cs_judged_limits *limits,
                                    const struct cs_causes *causes);

/* The kind with this title; all 0 if it caused nothing. */
struct cs_cause_kind cs_cause_named(const struct cs_causes *causes, const char *title);

/* Whether two tables, or campaigns with the same failures, differ negligibly, or by no more than
 * chance. */
bool cs_is_same_downtime(const struct cs_causes *from, const struct cs_causes *to);

/* The downtime a year that a change saves; 0 if that is negligible, or may be chance. Campaigns
 * have the same failures if they have the same seed, method and warm-up. */
double cs_gain_of(const struct cs_causes *from, const struct cs_causes *to, bool has_same_failures);

/* Whether a screened downtime is close enough to the confirmed one to rank designs: within 20 % (an
 * assumed margin) or within `slack`. A larger gap means that overlapping failures matter. */
bool cs_screening_fits(double screened_us, struct cs_estimate confirmed, cs_time slack);

#endif
