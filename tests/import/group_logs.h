/* tests/import/group_logs.h: a random year of an availability group on two nodes, with one outage
 * among many harmless stops and planned failovers, and its logs in each form. */
#ifndef CS_TESTS_IMPORT_GROUP_LOGS_H
#define CS_TESTS_IMPORT_GROUP_LOGS_H

#include "tests/import/files.h"

enum group_log_form {
    AS_ERRORLOGS,   /* a file for each run */
    AS_VIEWER,      /* the Log File Viewer's export */
    AS_APPLICATION, /* Event Viewer's CSV, with local times */
    AS_XML,         /* the same events, in UTC and without texts */
    AS_CLUSTER_LOG, /* in UTC, with the zone in its header */
    GROUP_LOG_FORMS
};

struct group_history {
    struct group_record *records;
    size_t count;
    int zone;
    cs_instant down, up; /* of the outage; UTC */
    bool has_moved;      /* in it */
    bool has_crashed;    /* its primary replica logged nothing */
    int primary;         /* before it: 0 or 1 */
};

const struct group_history *group_history_of(struct cs_arena *arena, uint32_t seed);

enum { MOST_GROUP_FILES = 128 };

/* Adds the node's files in this form, and returns the new count. */
size_t add_group_logs(struct cs_arena *arena, const struct group_history *history, int node,
                      enum group_log_form form, struct cs_memory_file *files, size_t count);

#endif
