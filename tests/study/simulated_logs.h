/* tests/study/simulated_logs.h: random clusters with random faults, and the logs that their nodes
 * would write, in the published wordings. */
#ifndef CS_TESTS_STUDY_SIMULATED_LOGS_H
#define CS_TESTS_STUDY_SIMULATED_LOGS_H

#include "import/evidence.h"
#include "scenarios/src/reader/source.h"
#include "sim/trace/trace.h"

enum { MOST_SIMULATED_NODES = 4, MOST_TRUE_OUTAGES = 64 };

/* The instant at which every run begins: 2026-01-01 00:00 UTC. */
#define RUN_START ((cs_instant)1767225600 * CS_SECOND)

/* An interruption of a role, since the run's start. */
struct true_outage {
    const char *role;
    cs_time begin, end; /* the end is CS_TIME_MAX if it lasts */
    int from, to;       /* nodes */
};

struct simulated_cluster {
    const char *design, *scenario; /* JSON */
    int n_nodes;
    const struct cs_trace *trace;
    struct true_outage outages[MOST_TRUE_OUTAGES];
    size_t n_outages;
};

/* Nodes are called N1, N2 …. Its faults are hours apart. */
const struct simulated_cluster *simulate_cluster(struct cs_arena *arena, uint32_t seed);

enum log_style {
    WHOLE_CLUSTER_LOG,
    EVENTS_AS_CSV /* only the Windows events, with whole seconds */
};

/* The records of one node, from 0, between two times of the run. */
const char *simulated_log(struct cs_arena *arena, const struct simulated_cluster *cluster, int node,
                          enum log_style style, cs_time from, cs_time until);

#endif
