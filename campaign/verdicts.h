/* campaign/verdicts.h: the verdict on each target of a campaign. Summaries, JSON, advice and
 * --require-targets all take it from here. */
#ifndef CS_CAMPAIGN_VERDICTS_H
#define CS_CAMPAIGN_VERDICTS_H

#include "campaign/sizing.h"

/* MET, MISSED or UNDECIDED, by the confidence interval. Both are microseconds a year. */
enum cs_target_result cs_result_of_downtime(struct cs_estimate downtime, double allowed);

enum cs_sizing_target_kind {
    CS_SIZING_AVAILABILITY,
    CS_SIZING_OUTAGES, /* the longest acceptable outage; plus a type of failure: after that */
    CS_SIZING_DATA_LOSS = CS_SIZING_OUTAGES + CS_AFTER_TYPES, /* the most that is lost at once */
    CS_SIZING_TARGET_KINDS
};

/* The type of failure that a kind is for; CS_AFTER_OTHER for all but those after OUTAGES. */
enum cs_failure_type cs_type_of_kind(enum cs_sizing_target_kind kind);

/* The limit for outages or data loss, in microseconds, and how often it is exceeded in a year. */
cs_time cs_limit_of(const struct cs_sizing_service *service, enum cs_sizing_target_kind kind);
double cs_exceeded(const struct cs_sizing_service *service, enum cs_sizing_target_kind kind);

/* The share of all outages that exceed the limit of CS_SIZING_OUTAGES. */
double cs_longer_share(const struct cs_sizing_service *service);

/* Whether the campaign has no failure that could miss the target, or doesn't know the backups that
 * decide it. It is undecided then. */
bool cs_is_untested(const struct cs_sizing_service *service, enum cs_sizing_target_kind kind);

/* The worst result of all its limits for outages. */
enum cs_target_result cs_result_of_outages(const struct cs_sizing_service *service);

/* Whose figures decide about the target: of the mean of servers that differ, those of the worst
 * class; else the service's own. NULL for NULL. The standings below go by it. */
const struct cs_sizing_service *cs_judged(const struct cs_sizing_service *service,
                                          enum cs_sizing_target_kind kind);

/* The result of the service's target of this kind. A limit for outages or data loss is missed if it
 * was exceeded at least once, and undecided if it wasn't in a single replication. */
enum cs_target_result cs_result_of_target(const struct cs_sizing_service *service,
                                          enum cs_sizing_target_kind kind);

/* The result with the failure rates that the design has, from good to bad. */
enum cs_sizing_standing {
    CS_STANDING_NONE, /* no such target */
    CS_STANDING_MET,
    CS_STANDING_MET_UNCERTAIN,
    CS_STANDING_MET_UNLIKELY, /* most plausible cases miss it */
    CS_STANDING_UNDECIDED,
    CS_STANDING_MISSED
};

static inline bool cs_is_met(enum cs_sizing_standing standing)
{
    return standing == CS_STANDING_MET || standing == CS_STANDING_MET_UNCERTAIN;
}

/* `service` may be NULL: it has no target then. */
enum cs_sizing_standing cs_target_standing(const struct cs_sizing_service *service,
                                           enum cs_sizing_target_kind kind);
enum cs_sizing_standing
cs_worst_standing(const struct cs_sizing_service *service); /* of all kinds */

/* The downtime of a year that the target for the availability allows, in microseconds. */
double cs_allowed_downtime(const struct cs_sizing_service *service);

/* Whether the limit is missed, although it holds after every single failure. */
bool cs_is_missed_by_overlaps(const struct cs_sizing_service *service,
                              enum cs_sizing_target_kind kind);

/* Whether `own` meets a target that `rival` misses. As in an assessment, a limit counts after
 * single failures: whether a rare overlap occurs in a campaign is chance. Either may be NULL. */
bool cs_wins_target(const struct cs_sizing_service *own, const struct cs_sizing_service *rival,
                    enum cs_sizing_target_kind kind);

/* The same for any kind from this one on. */
bool cs_wins_any_target(const struct cs_sizing_service *own, const struct cs_sizing_service *rival,
                        enum cs_sizing_target_kind from);

/* How many targets of a campaign have each standing. */
struct cs_target_score {
    size_t total, of[CS_STANDING_MISSED + 1];
    size_t by_overlaps; /* of those that are missed */
};

struct cs_target_score cs_target_score_of(const struct cs_sizing *sizing);

/* Whether both have the same targets for the same services. */
bool cs_have_same_targets(const struct cs_sizing *one, const struct cs_sizing *other);

#endif
