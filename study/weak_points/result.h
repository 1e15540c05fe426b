/* study/weak_points/result.h: the weak points of a design, as plain data for reports. Texts are
 * English and belong to the result's arena. Times are microseconds; lists may be empty. */
#ifndef CS_STUDY_WEAK_POINTS_RESULT_H
#define CS_STUDY_WEAK_POINTS_RESULT_H

#include "campaign/result.h"
#include "language/outcome/story.h"
#include "vocabulary/failure_types.h"
#include "vocabulary/runbook.h"

struct cs_advice_list;
struct cs_weak_subject;

enum cs_weak_kind {
    CS_WEAK_SINGLE, /* one failure interrupts a service */
    CS_WEAK_PAIR,   /* two failures are worse than each alone */
    CS_WEAK_LATENT, /* nobody notices the failure until a second one needs what it has broken */
    CS_WEAK_KINDS
};

/* How an outage ends, from the best to the worst. */
enum cs_recovery {
    CS_RECOVERY_AUTOMATIC,
    CS_RECOVERY_MANUAL, /* an operator restarts, resumes or resets something */
    CS_RECOVERY_REPAIR, /* after what failed is repaired */
    CS_RECOVERY_NONE,   /* not even then, as without a backup */
    CS_RECOVERIES
};

/* When the second failure of a pair happens. */
enum cs_failure_phase {
    CS_PHASE_DETECTION,   /* the cluster has not yet noticed the first */
    CS_PHASE_ARBITRATION, /* it decides who goes on, and takes resources offline */
    CS_PHASE_STARTUP,     /* resources come online */
    CS_PHASE_RECOVERY,    /* databases recover, clients reconnect, a node restarts */
    CS_PHASE_AFTERWARDS,  /* all has settled, and the first failure is not repaired */
    CS_FAILURE_PHASES
};

/* For programs: "single", "automatic", "detection". */
extern const char *const cs_weak_kind_names[CS_WEAK_KINDS];
extern const char *const cs_recovery_names[CS_RECOVERIES];
extern const char *const cs_failure_phase_names[CS_FAILURE_PHASES];

/* A service that people use or, in a design without any, a role. */
struct cs_weak_service {
    const char *id, *name; /* "client/Log in", "Log in" */
    enum cs_service_class rank;
    const char *machine; /* "server", "workstation"; NULL: it is not one of several */
    const struct cs_weak_subject *subject;
    /* Of recording, if the design counts cameras: its server, and the first computer of that
     * server's class (classes.h). Else NULL and 0. */
    const struct cs_recorder *recorder;
    int recorder_class;
    const struct cs_service_target *target; /* NULL: none */
    bool has_target;                        /* for the length of its outages */
    bool is_always_out;                     /* also without a failure: it is in no list */
    cs_time limits[CS_AFTER_TYPES];         /* for one outage after such a failure; 0: none */
};

/* Where earlier failovers have left the roles and the mirror. A NULL pointer to one means: as
 * designed. */
struct cs_placement {
    const struct cs_role_owner {
        const char *role, *node;
        bool fails_back; /* to that node */
    } *moved;            /* the roles that are not where the design has them */
    size_t count;
    const char *array;          /* of a mirror, which serves in place of its first; NULL: none */
    bool is_pair_swapped;       /* the secondary of a mirrored pair leads */
    const char *const *changes; /* all that for --set: "Groups[App].OwnerNode=N2"; at least one */
    size_t n_changes;
    const char *condition; /* "while the roles run in Room B" */
    bool is_split;         /* a role has failed over alone; that is too rare to have a share */
    const struct cs_placement *before_split; /* NULL: as designed */
};

/* What a replay does to a service. */
struct cs_weak_outage {
    const struct cs_weak_service *service;
    cs_time downtime, longest; /* until the end of the replay */
    bool lasts;                /* it is still unavailable then */
    cs_time limit;             /* of its target after such a failure; 0: none, or not judged */
    bool missed;               /* in any run and placement */
    bool is_excused;           /* it would be, but its failure is a common cause */
    /* The rest is only set in the outages of a struct cs_weak_failure. Each of those is the worst
     * of all runs and placements, and has its own replay: */
    const struct cs_placement *placement;
    uint32_t replication;
    cs_time until;
    bool needs_placement; /* with the roles as designed there is no outage, or none that lasts */
    size_t servers;       /* of its subject that the replay interrupts; if it lasts: for good */
    enum cs_recovery recovery;
    /* Of the times that the failure happens, 0 to 1: those in which it interrupts the service;
     * does so for good; does so beyond the limit when it is repaired as in a campaign, where
     * a second outage counts again (up to 2). */
    double share, lasting_share, missed_share;
    cs_time at_most;   /* of one that meets a limit: the longest, with its repair if it lasts */
    cs_task_set tasks; /* of an operator, which end it by then */
    /* CS_DATA_RESTORED: `at_most` includes a restore, and is known even if it misses the limit.
     * CS_DATA_WORST: the failure can leave no backup, so that the outage never ends. */
    enum cs_data_fate fate;
    double downtime_per_year; /* with repair times, in all placements; 0: unknown */
};

/* A failure, or planned maintenance, that was simulated. */
struct cs_weak_failure {
    const char *name; /* as --fault takes it: "PowerLoss Cluster1" */
    /* "Server hardware failure (Cluster1)": with a rate, as campaigns call the cause. */
    const char *title;
    const char *kind, *subject; /* its two parts; the second may be NULL */
    const char *cause;          /* the name of its failure process; NULL: it has none */
    const char *part;           /* the name of what fails; NULL: several things do */
    const char *group;          /* of the heat map: "Cluster1", "Storage", "SQL Server" */
    bool planned;
    bool is_common_cause; /* it takes all of some redundant parts at once, and misses no limit */
    bool passes;          /* it is known to need no repair */
    enum cs_failure_type after;
    int lost_domain;   /* the place among the fault domains of one that loses power; CS_NONE */
    size_t stands_for; /* 1, or more for identical recording servers; 0: another stands for it */
    const struct cs_weak_failure *simulated_as; /* that other one; else itself */
    double per_year;                            /* of one of them; 0: no rate is known */
    double downtime_per_year; /* of one of them, for outages[0].service; 0: unknown */
    /* Alone, the most important first. Planned maintenance is neither a finding nor judged. */
    const struct cs_weak_outage *outages;
    size_t n_outages;
    enum cs_recovery recovery;
    bool missed; /* a target */
};

/* The common causes that exceed a limit. They are no single failures, so the limit can be met. */
struct cs_common_excess {
    const char *title; /* of the most frequent; NULL: there is none */
    size_t count;
    double per_year; /* how often all of them exceed it; 0: none has a rate */
    double most;     /* how often that one does */
};

/* How a design stands with a limit after the single failures of one type, or after all. */
struct cs_failure_verdict {
    enum cs_target_result result; /* NONE: no such failure tests it, or it has no limit for them */
    enum cs_failure_type type;    /* of the worst failure */
    cs_time limit;                /* 0: none applies */
    const char *worst;            /* the title of the worst failure; NULL: none has an effect */
    cs_time value;                /* its longest outage, or its loss of data */
    bool lasts;                   /* that outage lasts until somebody acts; all data is lost */
    enum cs_recovery recovery;    /* of that outage */
    cs_time at_most; /* of one that meets the limit: the longest, with its repair if it lasts */
    enum cs_data_fate fate; /* of that outage */
    cs_task_set tasks;  /* of an operator: a met limit needs them, or they force the outage's end */
    bool is_narrow;     /* the limit for outages is met, but a rare run may miss it */
    bool is_always_out; /* also without a failure */
    size_t n_failures, n_missed_by;
    size_t
        servers; /* the most that one failure leaves down until somebody acts, beyond the limit */
    bool takes_control_room; /* the worst failure does, so only the other ones are judged */
    double misses;           /* a year, on the worst server, after the failures that have a rate */
    struct cs_common_excess common;
    bool overwrites; /* `value` is the video that a full standby loses in the longest repair */
    const char *open_size; /* why it is undecided, as in struct cs_service_target; or NULL */
    bool loses_recordings; /* the worst failure destroys the only copy of a server's recordings */
    /* The worst in the table, as long as that exists; NULL: no failure interrupts the service. */
    const struct cs_weak_failure *failure;
    const struct cs_weak_outage *outage;
};

/* The cameras of some recording servers; all 0 unless the design counts them. */
struct cs_camera_counts {
    const int *list; /* by server, the most first */
    size_t count;
    int total;        /* of the whole design */
    const char *area; /* NULL unless all of these servers have the same */
};

/* What conclusions are about: a service, or all servers of a service that have the same target. */
struct cs_weak_subject {
    const char *id, *name, *short_name; /* as in campaign/subjects.h */
    size_t n_services;
    bool is_rest;   /* other servers of its kind are subjects of their own */
    bool is_uneven; /* its servers are not all identical */
    struct cs_camera_counts cameras;
    bool is_asked;  /* a target; without any: recording, log-in, or a role */
    bool has_limit; /* for outages after failures */
    /* Of one that is asked, in a result. That for planned maintenance stays empty. */
    struct cs_failure_verdict verdicts[CS_AFTER_TYPES];
};

/* What the single failures of a row do to one subject. */
struct cs_weak_effect {
    const struct cs_weak_failure *failure; /* the worst for it */
    const struct cs_weak_outage *outage;   /* of that */
    double downtime_per_year; /* from all of them, of the server that has the most; 0: unknown */
    struct cs_camera_counts cameras; /* of the servers that can have such an outage */
    bool missed;
};

/* Two failures that are worse than each alone, in the phase in which they are worst. */
struct cs_weak_pair {
    const struct cs_weak_failure *first, *second;
    enum cs_failure_phase phase;
    unsigned phases;              /* all in which they are worse: a mask of 1 << phase */
    cs_time gap;                  /* from the first to the second */
    struct cs_weak_outage outage; /* of the most important service, within `cs_weak_points.watch` */
    size_t finding;               /* the number of the finding that has it */
};

/* One --fault of a replay. */
struct cs_weak_step {
    const struct cs_weak_failure *failure;
    cs_time at; /* since the start of the run; the first is at the default time of --fault */
};

/* The steps of an operator that keep the outage of a single failure within its limit. */
struct cs_weak_rescue {
    const char **changes; /* values of --set that add them to the replay */
    size_t count;         /* 0: no met limit depends on any */
    cs_task_set tasks;
    cs_time until; /* the end of that replay */
};

/* A row: one kind of failure of equal parts, or pairs that are symmetric or have the same cause.
 * Its outages are those of its replay, which is the worst of them. */
struct cs_weak_finding {
    size_t number; /* from 1, through all three lists */
    enum cs_weak_kind kind;
    const char *title;  /* no full stop: "Disk failure (Quorum), then disk full (Data)" */
    const char *reason; /* one sentence */
    const char *cause;  /* for programs: "quorum-lost", "failover" */
    struct cs_weak_step steps[2];
    size_t n_steps;
    enum cs_failure_phase phase; /* with two steps */
    cs_time until;               /* the end of the replay */
    /* Of the replay. That of a single failure is the worst for the first service. */
    uint32_t replication;
    const struct cs_placement *placement;
    struct cs_weak_rescue rescue;
    bool names_placement; /* the title ends with its condition */
    /* At least one, the most important first. Of two steps: first what is worse than alone. */
    const struct cs_weak_outage *outages;
    size_t n_outages;
    cs_time alone; /* with two steps: the longer downtime of that service after one of them */
    enum cs_recovery recovery; /* of that service */
    bool missed;               /* one of its single failures misses a target */
    bool is_minor;             /* only services of the class "other" without a target suffer */
    /* The loss or isolation of a fault domain with only some of the nodes stops log-in or a role
     * for good. The design is spread in vain, so the row comes first. */
    bool defeats_domains;
    /* Of those of its failures or pairs that have rates; both 0: none has. The downtime is that of
     * outages[0].service (of recording: of one server), with the repair times. */
    double per_year, downtime_per_year;
    double outages_per_year; /* of single failures: with an outage that ends like the first */
    const struct cs_weak_failure *const *failures; /* single or latent: all that the row has */
    size_t n_failures;
    /* Of single failures, by subject. The first is that of outages[0]. */
    const struct cs_weak_effect *effects;
    size_t n_effects;
    size_t n_pairs; /* that it has; of a single failure those that only repeat it on another node */
    bool is_new, is_gone; /* after cs_weak_points_compare */
    /* The same, of a row that is not new: compared with its failures in the earlier design, its
     * outage or downtime a year has changed by half or more, or a verdict on a target has. */
    bool is_worse, is_better;
    /* NULL: none was looked for. The first that has an option removes the row, if any does.
     * The last of a latent failure is to alert on it. */
    const struct cs_advice_list *advice;
    const char *forbidden; /* if that is empty: the ids of forbidden remedies that help; or NULL */
};

/* A target for data loss, against the single failure that destroys most of its databases. */
struct cs_weak_loss {
    const char *name;         /* of the subject */
    const char *failure;      /* its title */
    cs_time limit, most;      /* microseconds of work; CS_TIME_MAX: all data */
    const char *worst_server; /* "Recording on REC1", of unstored data */
    const char *after;        /* "server failure", if the limit is only for such; else NULL */
    const char *unstored; /* "footage", which an outage keeps from being stored; NULL: a database */
    bool is_missed;
    const char *accepted;  /* why a miss fails no command; NULL */
    bool lasts;            /* it is lost until somebody acts; `most` is then CS_TIME_MAX */
    bool loses_recordings; /* all that a server has stored, which has no second copy */
    bool has_gap;          /* beside that, the members above describe a gap in the recording */
    struct cs_common_excess common;
    const char *premise; /* a sentence: what a met target assumes about the backups; may be NULL */
};

/* The most that one failed server, host, storage or link destroys of the databases. */
struct cs_data_at_risk {
    const char *fault,
        *title; /* as --fault takes it, and for people; NULL: none destroys anything */
    enum cs_failure_type type;
    cs_time most;       /* CS_TIME_MAX: all */
    bool is_unknown;    /* the design doesn't say whether there are backups */
    const char *repair; /* of a network: writes are lost when it ends a split brain; else NULL */
    unsigned splits;    /* all that causes a split brain: enum cs_split_cause */
    const struct cs_placement *placement; /* that the loss needs; NULL: as designed */
    const char
        *disaster; /* the failure of a rack, room or site that also takes the backups; NULL */
};

struct cs_weak_points {
    struct cs_data_at_risk data_at_risk;
    const char *accepted; /* the reason for one of the misses, if the design accepts all; NULL */
    const char *title, *file; /* of the design */
    uint64_t seed;
    const struct cs_story *calm; /* of a run without failures, for the design's diagram */
    struct cs_weak_service *services;
    size_t n_services;
    const struct cs_weak_subject *subjects; /* first those that are asked */
    size_t n_subjects;
    struct cs_weak_failure *failures;
    size_t n_failures;
    struct cs_weak_pair *pairs; /* by first, then second failure */
    size_t n_pairs;
    /* Single failures, then pairs, then latent failures; in each list the gravest first. */
    struct cs_weak_finding *findings;
    size_t n_findings, in_list[CS_WEAK_KINDS];
    struct {
        size_t failures, planned; /* simulated alone */
        size_t represented;       /* further failures, of identical recording servers */
        bool skips_nodes;         /* harmless pairs with identical nodes may be left out */
        size_t placed;            /* failures that were tried from several placements */
        uint64_t pairs, runs;     /* ordered pairs, and their runs in all phases */
        uint64_t all_pairs;       /* more than `pairs` in a partial result */
    } simulated;
    cs_time watch;              /* observation time of a pair, from its first failure */
    bool is_partial;            /* interrupted: pairs are missing */
    bool is_single_only;        /* no pair was asked for: not partial, and two lists are empty */
    size_t n_targets, n_missed; /* services with an outage target; single failures that miss one */
    const struct cs_weak_loss *losses; /* the targets for data loss */
    size_t n_losses;
    /* On all of these targets together: met, missed, or none if there is no target. */
    enum cs_target_result verdict;
    const char *backups;          /* advice to back up as often as these targets need; NULL: none */
    const char *const *unchecked; /* the other targets, as noun phrases */
    size_t n_unchecked;
    const char **undecided; /* the names whose verdict depends on a value that isn't given */
    const char *why_undecided;
    size_t n_undecided;
    const char **untested; /* those of them that are about single failures */
    size_t n_untested;
    const char *operators; /* where they are assumed to sit, in sentences; NULL: that is known */
    const char *const *left_out; /* failures that were not simulated, as noun phrases */
    size_t n_left_out;
    /* After cs_weak_points_compare the earlier design, whose findings may be gone; else NULL. */
    const struct cs_weak_points *against;
};

#endif
