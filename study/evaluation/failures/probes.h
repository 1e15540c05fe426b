/* study/evaluation/failures/probes.h: the runs that a screening compares with limits. Limits only
 * decide how many runs are needed, so a memo caches the runs for use with other limits. */
#ifndef CS_STUDY_EVALUATION_FAILURES_PROBES_H
#define CS_STUDY_EVALUATION_FAILURES_PROBES_H

#include "study/evaluation/failures/table.h"

enum {
    CS_PROBE_RUNS = 100,            /* at most, as in the full table */
    CS_REPAIRED_RUN = CS_PROBE_RUNS /* the run with the slowest response */
};

/* The outages of one run. It has none for a service that isn't asked about. */
struct cs_probe_run {
    struct cs_probe_outage {
        uint32_t service; /* its place in the table */
        bool lasts;
        cs_time longest;
    } *list;
    uint32_t count;
    uint32_t number; /* 0 to CS_REPAIRED_RUN */
};

/* One failure in one placement. */
struct cs_failure_probe {
    size_t failure, placement; /* places in the table, and in the failure's placements */
    double share;              /* of the placement */
    bool has_repair;
    struct cs_response slowest;
    struct cs_probe_run *runs; /* made so far */
    size_t n_runs, room;
};

struct cs_probes {
    /* The table without outages. If read from a memo, it has only the members that verdicts
     * need. */
    struct cs_weak_search *table;
    struct cs_failure_probe *list; /* by failure */
    size_t count;
    /* Zero until a run is needed. */
    struct cs_weak_search *whole;
    struct cs_simulator *simulator;
    cs_time until; /* the end of a run without a repair */
};

/* The probes of the failures whose type has a bit in `types`; they belong to the arena. `memo` is
 * keyed by the scenario's design, not by its limits. Call cs_probes_end, which caches new runs. */
struct cs_probes cs_probes_begin(struct cs_arena *arena, const struct cs_scenario *scenario,
                                 unsigned types, struct cs_memo memo);
void cs_probes_end(struct cs_probes *probes, struct cs_memo memo);

/* Simulates the run, unless it is known. */
struct cs_probe_run cs_probe_run_of(struct cs_probes *probes, struct cs_failure_probe *probe,
                                    uint32_t number);

/* The placements in which a screening simulates row `failure`. `table` must not be from a memo. */
const struct cs_placement_choice *cs_screened_placements(const struct cs_weak_search *table,
                                                         size_t failure);

/* The first replication differs between failures, so that random variation averages out. */
uint32_t cs_first_replication(const struct cs_weak_failure *failure);

/* The service's downtime in the current run; zero if it isn't asked about, or never works. */
struct cs_downtime cs_screened_downtime(const struct cs_probes *probes, size_t service);

#endif
