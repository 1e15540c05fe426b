/* import/course/course.h: finds the course of an incident. Results are the arena's. */
#ifndef CS_IMPORT_COURSE_COURSE_H
#define CS_IMPORT_COURSE_COURSE_H

#include "import/course.h"
#include "sim/base/arena.h"

/* What a design says about the cluster. */
struct cs_course_cluster {
    const char *const *nodes; /* nodes without a name in the logs are matched to these */
    size_t n_nodes;
    bool has_witness;
    cs_time heartbeat; /* the time between two; 0: the default of 1 s */
};

/* With a `cluster` without nodes, the course has the nodes of the logs, and at least two. */
const struct cs_course *cs_course_of(struct cs_arena *arena, const struct cs_incident *incident,
                                     struct cs_course_cluster cluster);

/* The durations for a design that is to predict the incident: those of all other records, and the
 * incident's own only for the steps that have no others. */
struct cs_measured_durations cs_durations_apart(struct cs_arena *arena,
                                                const struct cs_incident *incident);

#endif
