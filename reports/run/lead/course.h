/* reports/run/lead/course.h: the classification of a run: what was done, and with what outcome. It
 * is computed once; the headline, narrative, picture and suite overview only present it.
 *
 * Records and lists belong to the cs_story. Times are microseconds. */
#ifndef CS_DOCUMENT_LEAD_COURSE_H
#define CS_DOCUMENT_LEAD_COURSE_H

#include "outcome/delays.h"
#include "outcome/index.h"

/* What was done to the system. */
enum cs_situation {
    CS_SITUATION_OTHER, /* several different things, a rare fault, or the log of a real cluster */
    CS_SITUATION_RESTART,
    CS_SITUATION_POWER_LOSS,
    CS_SITUATION_CRASH,
    CS_SITUATION_CRASHES, /* of one program, again and again */
    CS_SITUATION_HANG,
    CS_SITUATION_FAILURE,       /* of a disk, network or other part */
    CS_SITUATION_CONFIGURATION, /* one change with the Server Configurator */
    CS_SITUATION_MAINTENANCE,   /* any other planned work, without a fault */
    CS_SITUATIONS
};

/* The outcome of a run. */
enum cs_course_kind {
    CS_COURSE_OTHER, /* none of the following */
    CS_COURSE_NO_EFFECT,
    CS_COURSE_FAILOVER,
    CS_COURSE_RESTART, /* in place */
    CS_COURSE_STANDBY, /* a failover recording server takes over */
    CS_COURSE_REPAIR,  /* the outage lasts until a repair */
    CS_COURSE_LIMIT,   /* the failover limit (FailoverThreshold) is reached */
    CS_COURSE_QUORUM,  /* quorum is lost */
    CS_COURSE_UNNOTICED,
    CS_COURSE_WORK_DONE,
    CS_COURSE_WORK_FAILED,
    CS_COURSE_KINDS
};

/* The machine-readable name, such as "failover" or "work-failed"; a static string. */
const char *cs_course_kind_name(enum cs_course_kind kind);

/* How the Server Configurator was run. */
enum cs_configuring {
    CS_CONFIGURING_NONE,    /* the situation is not CS_SITUATION_CONFIGURATION */
    CS_CONFIGURING_PLAIN,   /* on a server where no cluster interferes */
    CS_CONFIGURING_OFFLINE, /* the services were taken offline first */
    CS_CONFIGURING_WATCHED, /* the cluster took the stop of a service for a failure */
    CS_CONFIGURING_PAUSED   /* with a pause that Windows has no command for */
};

struct cs_occasion {
    enum cs_situation situation;
    /* The faults or restarts of the situation, or its one run of the Server Configurator. For
     * CS_SITUATION_OTHER, the faults that are not caused by another fault. */
    struct cs_records actions;
    const char *name; /* the target of `actions`, for use in a sentence; NULL if there is none */
    enum cs_configuring configuring;
    bool is_in_turn;     /* several machines lose power, and each is back before the next does */
    const char *paused;  /* the node that was paused before a configuration change; NULL: none */
    bool is_change_lost; /* the Server Configurator gave up */
};

/* The situation of a run. It depends only on what was done. */
struct cs_occasion cs_occasion_find(const struct cs_story *story);

/* Whether the run uses the Server Configurator in a way that must not be recommended. */
static inline bool cs_is_wrong_procedure(const struct cs_occasion *occasion)
{
    return occasion->configuring == CS_CONFIGURING_WATCHED ||
           occasion->configuring == CS_CONFIGURING_PAUSED;
}

struct cs_run_course {
    struct cs_occasion occasion;
    enum cs_course_kind kind;
    /* The service and the outage that the story is about. NULL: nothing was interrupted. */
    const struct cs_served *served;
    const struct cs_outage *outage;
    const struct cs_delays *delays; /* of that outage; NULL without one */
    /* What the cluster or pair did between the cause of that outage and its end: the last move of
     * each role, or the partner's takeover; and the first restart in place, or NULL. */
    struct cs_records moves;
    const struct cs_record *restart;
    const struct cs_record *refusal; /* the refused failover that prolonged the outage, or NULL */
    int64_t period_hours;            /* FailoverPeriod of the refused role; 0: unknown */
    const char *standby; /* the failover recording server that ended the outage, or NULL */
    size_t failovers;    /* in the whole run */
};

struct cs_summary;

/* Needs the summary's report, services, outage and ending. */
struct cs_run_course cs_course_find(const struct cs_summary *summary);

#endif
