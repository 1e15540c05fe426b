/* campaign/verdicts.h: the verdict on each target of a campaign. Summaries, JSON, advice and the
 * exit status all take it from here. A campaign judges availabilities; its verdicts on limits are
 * those after single failures. */
#ifndef CS_CAMPAIGN_VERDICTS_H
#define CS_CAMPAIGN_VERDICTS_H

#include "campaign/result.h"

/* MET, MISSED or UNDECIDED, by the confidence interval. Both are microseconds a year. */
enum cs_target_result cs_result_of_downtime(struct cs_estimate downtime, double allowed);

/* Orders the verdicts on several limits of one kind, from 0 up. `accepted` is the limit's reason or
 * NULL: a miss that is accepted fails nothing, so it hides no other verdict but "met". */
static inline int cs_result_gravity(enum cs_target_result result, const char *accepted)
{
    return result == CS_TARGET_MISSED      ? (accepted == nullptr ? 4 : 2)
           : result == CS_TARGET_UNDECIDED ? 3
                                           : result == CS_TARGET_MET;
}

enum cs_campaign_target_kind {
    CS_CAMPAIGN_AVAILABILITY,
    CS_CAMPAIGN_OUTAGES, /* the longest acceptable outage; plus a type of failure: after that */
    CS_CAMPAIGN_DATA_LOSS = CS_CAMPAIGN_OUTAGES +
                            CS_AFTER_TYPES, /* the most that is lost at once */
    CS_CAMPAIGN_TARGET_KINDS
};

/* The type of failure that a kind is for; CS_AFTER_OTHER for all but those after OUTAGES. */
enum cs_failure_type cs_type_of_kind(enum cs_campaign_target_kind kind);

/* The limit for outages or data loss, in microseconds, and how often it is exceeded in a year. */
cs_time cs_limit_of(const struct cs_campaign_service *service, enum cs_campaign_target_kind kind);
double cs_exceeded(const struct cs_campaign_service *service, enum cs_campaign_target_kind kind);

/* The share of all outages that exceed the limit of CS_CAMPAIGN_OUTAGES. */
double cs_longer_share(const struct cs_campaign_service *service);

/* Whether the service has a target of this kind. */
bool cs_has_target_of(const struct cs_campaign_service *service, enum cs_campaign_target_kind kind);

/* Its limit of a kind other than the availability. */
const struct cs_campaign_limit *cs_limit_in(const struct cs_campaign_service *service,
                                            enum cs_campaign_target_kind kind);

/* Enters the verdict on a limit, if the service has it. Where the years have exceeded it only a few
 * times, the frequency of `single` is the better figure, and replaces theirs. */
void cs_limit_set(const struct cs_campaign_result *result, struct cs_campaign_service *service,
                  enum cs_campaign_target_kind kind, struct cs_campaign_limit single);

/* Whose figures decide about the target: of the mean of servers that differ, those of the worst
 * class; else the service's own. NULL for NULL. The verdicts below go by it. */
const struct cs_campaign_service *cs_judged(const struct cs_campaign_service *service,
                                            enum cs_campaign_target_kind kind);

/* The verdict on the service's target of this kind; CS_TARGET_NONE also if it is not tested. */
enum cs_target_result cs_result_of_target(const struct cs_campaign_service *service,
                                          enum cs_campaign_target_kind kind);

/* The verdicts as people are told them, from the least to the most urgent. */
enum cs_campaign_standing {
    CS_AVAILABILITY_NONE, /* no such target */
    CS_AVAILABILITY_UNTESTED,
    CS_AVAILABILITY_MET,
    CS_AVAILABILITY_MET_UNCERTAIN,
    CS_AVAILABILITY_UNLIKELY, /* most plausible cases miss it */
    CS_AVAILABILITY_UNDECIDED,
    CS_AVAILABILITY_MISSED
};

static inline bool cs_is_met(enum cs_campaign_standing verdict)
{
    return verdict == CS_AVAILABILITY_MET || verdict == CS_AVAILABILITY_MET_UNCERTAIN;
}

/* `service` may be NULL: it has no target then. */
enum cs_campaign_standing cs_availability_verdict_of(const struct cs_campaign_service *service,
                                                     enum cs_campaign_target_kind kind);
enum cs_campaign_standing
cs_worst_availability_verdict(const struct cs_campaign_service *service); /* of all kinds */

/* The downtime of a year that the target for the availability allows, in microseconds. */
double cs_allowed_downtime(const struct cs_campaign_service *service);

/* Whether a limit that is met is exceeded in the years, as by failures that overlap. */
bool cs_is_met_but_exceeded(const struct cs_campaign_service *service,
                            enum cs_campaign_target_kind kind);

/* Whether `own` meets a target that `rival` misses. Either may be NULL. */
bool cs_wins_target(const struct cs_campaign_service *own, const struct cs_campaign_service *rival,
                    enum cs_campaign_target_kind kind);

/* The same for any kind from this one on. */
bool cs_wins_any_target(const struct cs_campaign_service *own,
                        const struct cs_campaign_service *rival, enum cs_campaign_target_kind from);

/* How many targets of a campaign have each verdict. */
struct cs_target_score {
    size_t total, of[CS_AVAILABILITY_MISSED + 1];
};

struct cs_target_score cs_target_score_of(const struct cs_campaign_result *result);

/* Whether both have the same targets for the same services. */
bool cs_have_same_targets(const struct cs_campaign_result *one,
                          const struct cs_campaign_result *other);

#endif
