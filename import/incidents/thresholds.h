/* import/incidents/thresholds.h: the times by which records are taken to belong together. */
#ifndef CS_IMPORT_THRESHOLDS_H
#define CS_IMPORT_THRESHOLDS_H

#include "sim/base/base.h"

/* Assumed: the records that tell one change are at most this far apart. */
#define CS_SAME_CHANGE (2 * CS_SECOND)
/* Assumed: a node fails at most this long before the time that its heartbeats give. In three faults
 * with known times, it was 0.1 s to 1.04 s. */
#define CS_DATING_ERROR (2 * CS_SECOND)
/* Assumed: a warning of missed heartbeats without a percentage comes at most this long after the
 * last one. It is logged for two, and the default interval is 1 s. */
#define CS_TWO_HEARTBEATS (3 * CS_SECOND)
/* Assumed: a role's next resource is started within this time after its provider. */
#define CS_NEXT_RESOURCE (5 * CS_SECOND)
/* Assumed: what happens to different roles within this time has one reason. */
#define CS_TOGETHER (10 * CS_SECOND)
/* Assumed: a role's state follows those of its essential resources within this time. */
#define CS_ROLE_FOLLOWS (30 * CS_SECOND)
/* Assumed: an incident ends after this time without news. Its signs are at most this early. */
#define CS_QUIET CS_MINUTE
/* Assumed: a node that is cut off notices it within this time. It exceeds the 90 s that a node
 * waits for the witness. */
#define CS_NOTICED (2 * CS_MINUTE)
/* Assumed: what has gone on for this long is no news, and draws nothing else into its incident. */
#define CS_CHRONIC (3 * CS_MINUTE)
/* Assumed: a start or stop is silent for at most this time. PendingTimeout is 3 min by default. */
#define CS_PENDING (5 * CS_MINUTE)
/* Assumed: the same failure within this time is a repetition. It is the default RestartPeriod. */
#define CS_REPEATED (15 * CS_MINUTE)
/* Assumed: the same for an error without a known effect. A network name that can't register in DNS
 * logs event 1196 every 15 minutes, and the attempt takes some time, too. */
#define CS_PERIODIC (20 * CS_MINUTE)
/* Assumed: a resource that stays failed is tried again within this time. RetryPeriodOnFailure is
 * at most 1 h by default. */
#define CS_RETRIED (70 * CS_MINUTE)
/* Assumed: ends that are further apart belong to different starts or stops. */
#define CS_LONGEST_STEP (30 * CS_MINUTE)
/* Assumed: a node that joins later than this doesn't return from the incident. */
#define CS_LATEST_RETURN CS_DAY

enum {
    /* Assumed: a log with at most this many records is an excerpt, chosen for what it shows. */
    CS_EXCERPT_RECORDS = 100,
    /* The most nodes that a cluster can have. */
    CS_MOST_LOGGED_NODES = 64
};

#endif
