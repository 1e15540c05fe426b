/* campaign/result.h: what a campaign came to, ready to be told: availability, downtime, outages and
 * where they come from, each with how sure it is.
 *
 * A campaign simulates an installation over many years, in replications that know nothing of one
 * another. Everything here is plain data; whoever renders it computes nothing. Texts and arrays are
 * the arena's that cs_campaign_size was given. Times are microseconds; a year has 365 days. */
#ifndef CS_CAMPAIGN_RESULT_H
#define CS_CAMPAIGN_RESULT_H

#include "sim/base/arena.h"
#include "vocabulary/failure_types.h"
#include "vocabulary/loss_limits.h"
#include "vocabulary/periods.h"
#include "vocabulary/runbook.h"
#include "vocabulary/software.h"

#define CS_YEAR (365 * 24 * CS_HOUR)

/* An estimate with its confidence interval at the campaign's level. */
struct cs_estimate {
    double value;
    double low, high; /* 0 and `value` when `known` is false */
    bool known;       /* false: too few replications to say anything about the spread */
};

/* How exactly an answer was to be known, and is not. */
struct cs_campaign_result_missed {
    uint32_t ppm; /* to within so many millionths of it; 0: it is, or nobody asked for that */
    double years; /* so many would do, about; 0: nobody can tell yet */
};

/* A line of the downtime budget of a service: what its outages began with. */
struct cs_campaign_cause {
    const char *name;    /* the identifier of a failure, "ServerHardware of Cluster1" */
    const char *title;   /* its name for people, "server hardware failure (Cluster1)" */
    double outages;      /* a year */
    int64_t downtime_us; /* a year; those of a service add up to its own, exactly */
    bool strikes_some;   /* only some servers of a pool: the figures are part of their mean */
    bool planned;        /* updates: work that somebody chose to do then */
};

enum cs_campaign_kind {
    CS_CAMPAIGN_CLIENT,
    CS_CAMPAIGN_DATABASE,
    CS_CAMPAIGN_ROLE,
    CS_CAMPAIGN_NODE,
    CS_CAMPAIGN_KINDS
};

/* The verdict on a target. */
enum cs_target_result {
    CS_TARGET_NONE, /* there is no such target, or nothing tests it */
    CS_TARGET_MET,
    CS_TARGET_MISSED,
    CS_TARGET_UNDECIDED,
    CS_TARGET_RESULTS
};

/* "met", "missed", "undecided"; NULL for none. */
extern const char *const cs_target_words[CS_TARGET_RESULTS];

static inline const char *cs_target_word(enum cs_target_result result)
{
    return result == CS_TARGET_NONE ? "not tested" : cs_target_words[result];
}

/* Missed is worst, then undecided, then met. */
static inline enum cs_target_result cs_worse_result(enum cs_target_result a,
                                                    enum cs_target_result b)
{
    return a == CS_TARGET_MISSED || (a > b && b != CS_TARGET_MISSED) ? a : b;
}

/* An availability is met only if most plausible cases meet it, too. */
static inline enum cs_target_result cs_likely_result(enum cs_target_result with_own_rates,
                                                     bool is_unlikely)
{
    return with_own_rates == CS_TARGET_MET && is_unlikely ? CS_TARGET_UNDECIDED : with_own_rates;
}

/* A limit for outages or for data loss. */
struct cs_campaign_limit {
    bool is_given;
    /* After single failures (study/evaluation/limits.h); CS_TARGET_NONE: none tests it. */
    enum cs_target_result result;
    bool is_judged;    /* else it is undecided, because the user has interrupted that */
    const char *worst; /* the title of the worst single failure; NULL */
    double exceeded;   /* so often in a year, for whatever reason */
    bool is_computed; /* that is from the rates of the single failures, and was not counted */
};

enum { CS_LIMIT_OF_DATA = CS_AFTER_TYPES, CS_LIMITS };

enum { CS_PERIOD_PERCENTILES = 100 };

/* The months, quarters or years of a service against its availability target. It is all zero if no
 * whole period was counted. */
struct cs_campaign_periods {
    uint64_t count;
    struct cs_estimate missed;    /* the share of them that exceed their allowance */
    const double *percentiles_us; /* of their downtime, the least first */
    /* The rest is only for a target per period. */
    double kept_us; /* the downtime that only the tolerated share of them exceeds */
    /* A yearly downtime that stands to the yearly allowance as the design stands to this target. It
     * lets searches and plausible cases treat all targets alike, and is never shown. */
    struct cs_estimate equivalent_us;
};

/* The targets of a service. */
struct cs_campaign_target {
    /* Why a miss fails no command, by enum cs_campaign_target_kind; NULL. The texts are the
     * design's.
     */
    const char *accepted[CS_AFTER_TYPES + 2];
    struct cs_uptime uptimes[CS_PERIODS]; /* all limits for the availability, by period */
    struct cs_campaign_periods periods_of[CS_PERIODS];
    /* The one that decides the verdict. */
    double availability; /* share of the time; 0: none */
    struct cs_period_rule rule;
    struct cs_campaign_periods periods;
    enum cs_target_result result; /* on the availability */
    bool is_unlikely;   /* it is undecided, because most plausible cases miss it */
    bool is_uncertain;  /* the plausible range of the downtime has both sides of the target */
    const char *open_size; /* as in struct cs_service_target */
    bool is_quiet;      /* no failure has a rate, and nothing is done */
    double years;       /* undecided: so many more would decide, about; 0: nobody can tell */
    double chance;      /* the share of the plausible cases in which the availability is met */
    cs_time longest_us; /* longest acceptable outage; 0: none */
    cs_time after_us[CS_AFTER_TYPES]; /* the same after such a failure; 0: as after all others */
    double longer;       /* so often in a year an outage exceeds any of these */
    struct cs_loss_limits losses;
    cs_time data_us; /* the strictest of them; 0: none */
    /* By the type that they were given for, with CS_AFTER_OTHER for `longest_us`. */
    struct cs_campaign_limit limits[CS_LIMITS];
};

static inline bool cs_limits_outages(const struct cs_campaign_target *target)
{
    bool does = false;
    for (int type = 0; type < CS_AFTER_TYPES; type++) {
        does = does || target->limits[type].is_given;
    }
    return does;
}

static inline bool cs_has_limits(const struct cs_campaign_target *target)
{
    return cs_limits_outages(target) || target->limits[CS_LIMIT_OF_DATA].is_given;
}

enum { CS_CAMPAIGN_QUANTILES = 3 }; /* median, 95 %, 99 % */
extern const uint32_t cs_campaign_ppm[CS_CAMPAIGN_QUANTILES];

/* What the numbers of the design mean for one service; see the same members of struct
 * cs_campaign_result. */
struct cs_campaign_sensitivity {
    struct cs_campaign_influence *influences;
    size_t n_influences;
    struct cs_campaign_guess *guesses;
    size_t n_guesses;
    double doubt_low_us, doubt_high_us;
    const double *cases; /* the downtime of a year in each (campaign/cases.h); NULL: certain */
    /* The guess that tells most about its target, or without an open one about its downtime. */
    const struct cs_campaign_guess *measure;
    const struct cs_rescaling *rescaling; /* for campaign/uncertainty.h */
};

/* Something that is there or is not: what people depend on, a role, a node. Or a pool: a service
 * that several servers provide, with the figures and causes of one server, estimated from all. */
struct cs_campaign_service {
    const char *subject; /* as the trace has it: "client/Log in", "group/…", "node/…" */
    enum cs_campaign_kind kind;
    struct cs_estimate availability; /* the share of the time in which it works */
    struct cs_estimate downtime_us;  /* a year */
    struct cs_estimate outages;      /* a year */
    int64_t budget_us; /* the downtime of a year, rounded: what the causes add up to */
    uint64_t seen; /* outages met. 0: `value`s are 0, and `high` (`low` of the availability) are the
                      bounds that so many years without an outage allow */
    /* How long an outage lasts that so many do not exceed, and the bounds of that at the campaign's
     * level. So few were seen that it has none: 0 below, INT64_MAX above. */
    struct {
        int64_t us;
        int64_t low_us, high_us;
    } quantiles[CS_CAMPAIGN_QUANTILES];
    int64_t longest_us;
    uint32_t longest_in; /* the replication that had it */
    /* The distribution of the lengths, for a picture: `share` of all outages last at most `us`. */
    struct cs_campaign_point {
        int64_t us;
        double share;
    } * lengths;
    size_t n_lengths;
    struct cs_campaign_cause *causes; /* the largest downtime first */
    size_t n_causes;
    /* Of the causes that are planned together, a year; an agreement often does not count them. */
    int64_t planned_us;
    double planned_outages;
    bool has_exact;           /* the second opinion: the steady state computed, not simulated … */
    double exact_downtime_us; /* … a year */
    double exact_spread_us;   /* standard deviation with which so many years simulate that */
    double exact_room_us;     /* by how much it may be wrong, as it does not know everything */
    bool disagrees;           /* chance and that room do not explain why it is another one */
    struct cs_campaign_target target;
    struct cs_campaign_sensitivity sensitivity; /* of subjects, the headline, and what users see */
    const struct cs_campaign_service *alike;    /* of one of several servers: its pool; else NULL */
    int cameras;      /* of the recording of one server; else, or if they aren't counted, 0 */
    const char *area; /* where these are; NULL: unknown */
    /* Of a pool; else NULL and 0. Its `subject` is "client/Recording", and that of a class is the
     * subject of its first server. */
    const char *id;      /* the same, also in a result of cs_campaign_about */
    const char *name;    /* "Recording (each of 24 servers)" */
    const char *machine; /* "server" */
    const int *members;  /* places in `services` */
    size_t n_members;
    /* If its servers differ, it is their average and has no target. So many classes of servers that
     * are alike then follow it in `services`. */
    size_t n_classes;
    bool is_singled_out;                   /* a class of one server, whose target names it */
    const struct cs_campaign_service *whole; /* the pool that it is a class of, or itself */
};

/* The figure that is compared with the yearly allowance of the service's limit for that period. */
static inline struct cs_estimate cs_judged_for(const struct cs_campaign_service *service,
                                               enum cs_period_kind period)
{
    return period == CS_LONG_RUN ? service->downtime_us
                                 : service->target.periods_of[period].equivalent_us;
}

/* The same for the limit that decides. */
static inline struct cs_estimate cs_judged_downtime(const struct cs_campaign_service *service)
{
    return cs_judged_for(service, service->target.rule.period);
}

/* That figure if the service had another downtime a year, as in a plausible case. */
static inline double cs_judged_as(const struct cs_campaign_service *service,
                                  enum cs_period_kind period, double downtime_us)
{
    const double own = service->downtime_us.value;
    return period == CS_LONG_RUN || own <= 0.0
               ? downtime_us
               : downtime_us / own * cs_judged_for(service, period).value;
}

/* How often something happens, or for how much of the time it is so. */
struct cs_campaign_rate {
    const char *name;  /* its identifier, "Failovers", "Time with fewer than two nodes" … */
    const char *title; /* for people */
    const char *unit;  /* "a year" or "of the time". CS_RATE_TIME is lost data, in microseconds */
    enum cs_rate_form { CS_RATE_COUNT, CS_RATE_SHARE, CS_RATE_TIME } form;
    struct cs_estimate value;
};

/* What a number of the design means for the answer: the downtime of a year, of the service that
 * `cs_campaign_result.headline` names, when this failure never happens, and when it happens twice
 * as often or is mended twice as slowly. The largest influence first. */
struct cs_campaign_influence {
    const char *name;                     /* the identifier of the failure */
    const char *title;                    /* its name for people */
    const char *provenance;               /* of its numbers: "assumed", "given" … */
    double without_us;                    /* what is saved a year when it never happens */
    double twice_often_us, twice_slow_us; /* what is added a year */
    int hazard;                           /* its place in the design */
};

enum cs_guess_about { CS_GUESS_RATE, CS_GUESS_REPAIR, CS_GUESS_TAKEOVER, CS_GUESS_ABOUTS };
extern const char *const cs_guess_words[CS_GUESS_ABOUTS]; /* "every", "repair", "takeover" */

/* An uncertain input, and the downtime of a year at both ends of its range, when all others are
 * right. The widest first. */
struct cs_campaign_guess {
    const char *key;   /* the same in every design */
    const char *name;  /* the failure, or the kind when the numbers of several rest on it */
    const char *title; /* the same for people: "storage failure"; "failover time of the cluster" */
    enum cs_guess_about about;
    const char *value; /* a distribution as designs spell it */
    const char *provenance;
    const char *evidence;     /* for a default rate: "supported", "disputed", "no evidence"; NULL */
    double best_us, worst_us; /* its mean at the ends */
    double low_us, high_us;
    const uint16_t *ranks; /* campaign/cases.h */
};

/* A failure of the design, as the campaign had it. */
struct cs_campaign_process {
    const char *name;                /* the identifier, "ServerHardware of Cluster1" */
    const char *title;               /* for people, "server hardware failure (Cluster1)" */
    const char *kind_title;          /* without what it strikes, "server hardware failure" */
    const char *general_title;       /* the same in every architecture: cs_hazard_general_title */
    const char *family;              /* the title of its kind's general kind, or else `name` */
    const char *target;              /* what it strikes, "Cluster1"; NULL: there is only one */
    const char *what;                /* "PowerLoss of Cluster1" */
    const char *every;               /* a distribution as designs spell it; "never" */
    const char *repair;              /* the same; NULL: it mends itself */
    const char *provenance, *source; /* of how often it happens */
    /* Of how long it lasts; no source: none, or the one above says all. */
    const char *repair_provenance, *repair_source;
    /* Of a default rate: "supported", "disputed" or "no evidence"; else NULL. */
    const char *evidence;
    double shortest_us, longest_us; /* the range of its mean time between failures */
    double strikes;                 /* a year */
    bool planned;                   /* updates: work that somebody chose to do then */
};

/* False: it never happens in a campaign. */
bool cs_has_rate(const struct cs_campaign_process *process);

/* Whether any failure with this `kind_title` has a rate in any of the results. */
struct cs_campaign_result;
bool cs_kind_has_rate(const struct cs_campaign_result *const *results, size_t count,
                      const char *kind);

/* A failure that can be simulated, but has no rate: the campaign leaves it out. */
struct cs_campaign_unrated {
    const char *name; /* as --fault takes it, "Freeze Cluster1" */
    const char *kind; /* "Not responding" */
    const char *part; /* what it affects, "Cluster1"; NULL: several things */
};

/* An outage whose replication can be run again alone. */
struct cs_campaign_worst {
    const char *subject;
    uint32_t replication;
    cs_time at, length_us;
    const char *command; /* that shows it */
    const char *file;    /* that its trace was written to; NULL */
};

struct cs_campaign_result {
    const char *title; /* of the scenario */
    const char *file;
    const char *design;  /* its title */
    const char *command; /* that repeats the campaign */
    uint64_t seed;
    uint64_t replications;
    cs_time replication_us; /* how long each simulates, without the warm-up */
    cs_time warm_up_us;
    double years; /* in all */
    uint64_t events;
    uint32_t level_ppm;  /* of the confidence intervals: 950000 */
    const char *method;  /* "plain replication" or "splitting" */
    const char *reason;  /* why that one, in a sentence */
    bool is_weighted;    /* outages stand for more or fewer than one */
    bool is_uneven;      /* how failures come and last varies otherwise than exponential times do */
    const char *version; /* of another clustersim that has simulated it; NULL: this one has */
    bool partial;        /* interrupted, or a part of several: not all that was asked for */
    bool lacks_periods; /* a part is from a version that didn't count them */
    bool lacks_verdicts; /* the user interrupted it while its limits were judged */
    size_t headline;     /* the service that stands first in the answer */
    struct cs_campaign_service *services; /* clients or databases, then roles, then nodes */
    size_t n_services;
    size_t n_pools;        /* these follow in `services`, and don't count among them */
    const char **subjects; /* the ids of campaign/subjects.h, for cs_campaign_result_subject */
    size_t n_subjects;
    const char **untested; /* names of roles that have a target, but no resources to measure */
    size_t n_untested;
    const struct cs_campaign_result
        *full;         /* of a result of cs_campaign_about: what it was made from */
    const char *about; /* the same of the headline: the sensitivity below is of its subject */
    /* The service or pool by which designs are compared: see cs_campaign_whole. */
    const char *compared;
    bool is_asked; /* the user has named the headline */
    struct cs_campaign_rate *rates;
    size_t n_rates;
    struct cs_campaign_influence *influences;
    size_t n_influences;
    struct cs_campaign_guess *guesses;
    size_t n_guesses;
    /* What they all mean together for the headline's downtime of a year: in nine of ten cases it
     * lies between the two. Both 0: nothing is in doubt, or nobody computed it. */
    double doubt_low_us, doubt_high_us;
    /* By plausible case: so many times as long is an outage that ends by itself. NULL: unknown. */
    const double *takeovers;
    double takeover_failure; /* the probability that one needs a person */
    struct cs_campaign_process *processes;
    size_t n_processes;
    struct cs_campaign_unrated *unrated;
    size_t n_unrated;
    const char *const *left_out; /* failures that cannot be simulated, as noun phrases */
    size_t n_left_out;
    /* After a failure or its repair, until an operator starts roles that have failed: a
     * distribution, or "never". NULL in what several designs have in common, if they differ. */
    const char *reaction, *reaction_provenance, *reaction_source;
    struct cs_campaign_worst *worst;
    size_t n_worst;
    struct cs_campaign_result_missed missed; /* of the headline's downtime */
    /* What a review calls an error in the design, and the command that tells more of it. */
    const char *const *errors;
    size_t n_errors;
    const char *review_command;
    /* Of the design: an availability group; one without automatic failover; one with an
     * asynchronous replica; XProtect. */
    bool has_replicas, has_manual_failover, has_asynchronous, has_xprotect;
    cs_task_set forced;    /* what an operator does by force after some single failure */
    cs_time forcing_delay; /* "ForcingDelay" */
    cs_time lag;           /* the longest "AsynchronousLag" of a replica that has one */
    const char *operators; /* what is assumed about their place, in sentences; NULL: nothing */
    const char **notes;    /* what a reader must know: what was left out, what is assumed */
    size_t n_notes;
};

/* The service or pool with this `subject`; NULL when it has none. */
const struct cs_campaign_service *
cs_campaign_result_find(const struct cs_campaign_result *campaign_result, const char *subject);

/* The figures of a subject (campaign/subjects.h), by its id or that of one of its services: of the
 * service itself, or the pool of its servers. If those with its target differ, of the class that is
 * worst; its `name` says which. NULL: the design doesn't have it. */
const struct cs_campaign_service *
cs_campaign_result_subject(const struct cs_campaign_result *campaign_result, const char *id);

/* The same, but always the class with the most downtime, whatever its targets limit. */
const struct cs_campaign_service *
cs_campaign_most_down(const struct cs_campaign_result *campaign_result, const char *id);

/* How many servers have the targets of a class of them, its own included. 0: it is no class. */
size_t cs_campaign_servers_with_targets(const struct cs_campaign_service *service);

/* As cs_campaign_result_subject, of the headline. */
const struct cs_campaign_service *
cs_campaign_lead(const struct cs_campaign_result *campaign_result);

/* The figures by which designs are compared. */
const struct cs_campaign_service *
cs_campaign_compared(const struct cs_campaign_result *campaign_result);

/* Makes it the sensitivity of the whole result. */
void cs_campaign_use_sensitivity(struct cs_campaign_result *campaign_result,
                                 const struct cs_campaign_sensitivity *own);

/* The result as people read it: `services` has the pools instead of single servers, each with
 * "client/" and its name as `subject`, so that whatever names a subject names it. Of servers
 * that differ it has the classes, and each target is left to the worst of them only. The headline
 * and its sensitivity are those of the subject `id`, or with NULL of the campaign's own. The copy
 * is the arena's, and shares the rest. It may be given to this function again. */
const struct cs_campaign_result *cs_campaign_about(struct cs_arena *arena,
                                                   const struct cs_campaign_result *campaign_result,
                                                   const char *id);

/* The service as the trace has it, or "client/Recording" for all servers. */
static inline const char *cs_service_id(const struct cs_campaign_service *service)
{
    return service->id != NULL ? service->id : service->subject;
}

static inline enum cs_service_class
cs_campaign_importance_of(const struct cs_campaign_service *service)
{
    return cs_service_class_of(cs_service_id(service));
}

/* What a difference between two designs comes to. */
enum cs_campaign_means {
    CS_MEANS_UNKNOWN, /* nothing is known of one of them, or there was one replication */
    CS_MEANS_UNCLEAR, /* it may be chance */
    CS_MEANS_HARDLY,  /* whatever it is, it is too small to matter */
    CS_MEANS_LESS,    /* the other design is out for less … */
    CS_MEANS_MORE,    /* … or for more */
    CS_CAMPAIGN_MEANS
};

static inline bool cs_is_significant(enum cs_campaign_means means)
{
    return means == CS_MEANS_LESS || means == CS_MEANS_MORE;
}

/* A difference below this part of the downtime hardly is one, however sure. */
enum { CS_CAMPAIGN_HARDLY = 100 };

/* What a difference to a downtime of `downtime_us` means: the one answer that verdicts, tables and
 * pictures give. */
enum cs_campaign_means cs_campaign_weigh(const struct cs_estimate *change, double downtime_us);

/* Whether anything that the answer is about can fail. If not, nothing is known of it. */
bool cs_campaign_can_fail(const struct cs_campaign_result *campaign_result);

/* What changes cost. Prices are the user's, and never assumed. */
struct cs_price {
    int purchases;        /* things to buy: 0 for a setting */
    int unpriced;         /* those of them without a price */
    int64_t cents;        /* hundredths of the currency, of all that has a price */
    const char *text;     /* "EUR 6,000"; NULL: nothing has a price */
    const char *currency; /* of a sum with a text: "EUR", also for "€"; empty: none is named */
    int bulk;             /* the sum of the sizes of the unpriced ones (study/advice/prices.h) */
    int work;             /* changes without a price that must be set up, as monitoring must */
};

/* What a design needs beyond those that it is compared with. */
struct cs_extra_equipment {
    const struct cs_upgrade *purchases; /* study/search/result.h */
    size_t n_purchases;
    struct cs_price price;
    unsigned splits; /* of a pair that loses changes in a split brain: enum cs_split_cause */
};

enum cs_setting_form { CS_SETTING_ABSENT, CS_SETTING_TEXT, CS_SETTING_LIST, CS_SETTING_OBJECT };

/* Two or more designs under the same failures, drawn from the same random numbers. */
struct cs_campaign_comparison {
    const struct cs_campaign_result **designs; /* the first is what the others are compared with */
    const char **labels;
    const char **titles; /* for people, where a label is a change as it was typed; NULL: none */
    const struct cs_price *prices; /* of the change to the first design; NULL: none has one */
    const struct cs_extra_equipment *extras; /* by design; NULL: none has any */
    /* By design: the settings in which its file differs from the first one's; NULL: unknown. */
    struct cs_campaign_settings {
        struct cs_campaign_setting {
            const char *title; /* "RestartDelay (App Service)" */
            /* In the first design and in this one. */
            struct cs_campaign_setting_value {
                enum cs_setting_form form;
                const char *text;
                size_t count; /* of a list */
            } values[2];
        } * list;
        size_t count;
    } * settings;
    size_t n_designs;
    bool has_variants; /* all others are the first design with a change */
    /* By service of the first design that all have, and by design: the downtime of a year less that
     * of the first design, from the differences replication by replication. No number (NAN) where
     * nothing is known of one of the two. */
    struct cs_campaign_difference {
        const char *subject;
        struct cs_estimate *less_us; /* n_designs of them; [0] is 0 */
        uint64_t *better, *worse;    /* replications in which it mattered (CS_CAMPAIGN_HARDLY) */
        uint64_t *differ;            /* those with any difference; all three NULL: not counted */
    } * differences;
    size_t n_differences;
    struct cs_campaign_result_missed missed; /* of the differences that the verdicts are about */
    const char **verdicts; /* a sentence for each design but the first, and what it hangs on */
    /* study/architectures/result.h; NULL: the designs are the user's own. */
    const struct cs_architectures *architectures;
};

/* Whether the design is known to equal the first one in every replication. */
static inline bool cs_is_identical(const struct cs_campaign_difference *difference, size_t design)
{
    return difference->differ != NULL && difference->differ[design] == 0;
}

/* What the difference of the design to the first one means. */
enum cs_campaign_means cs_campaign_means_of(const struct cs_campaign_comparison *comparison,
                                        const struct cs_campaign_difference *difference,
                                        size_t design);

/* One parameter, or two, varied. */
struct cs_campaign_sweep {
    const char *paths[2]; /* as --set has them; the second may be NULL */
    struct cs_campaign_step {
        const char *values[2];
        const struct cs_campaign_result *campaign_result;
        /* How much longer the headline is out in a year than with the best value, from the
         * differences replication by replication; NAN where nothing is known. */
        struct cs_estimate more_us;
    } * steps; /* in the order asked for; the second parameter changes fastest */
    size_t n_steps;
    size_t best; /* the step that is out for least; n_steps: nothing is known of any */
};

/* `after` less `before`, as if they were independent: the interval is wider than it need be. */
struct cs_estimate cs_unpaired_difference(struct cs_estimate before, struct cs_estimate after);

/* What the difference of a step to the best one means: "less" never does. */
enum cs_campaign_means cs_campaign_means_of_step(const struct cs_campaign_sweep *sweep,
                                                 size_t step);

#endif
