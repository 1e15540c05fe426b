/* study/repeat.h: the same run again and again, with other random numbers. */
#ifndef CS_STUDY_REPEAT_H
#define CS_STUDY_REPEAT_H

#include "models/run.h"
#include "oracle/oracle.h"
#include "oracle/repetitions.h"
#include "study/batch.h"

enum {
    CS_RUNS_LEAST = 2, /* fewer have no range */
    CS_RUNS_MOST = 10000,
    CS_RUNS_DEFAULT = 100,
    /* What is repeated without being asked for may cost so many trace records in all: less than
     * half a second on two processors, and the same number of runs on every machine. */
    CS_RUNS_BUDGET = 200000,
    CS_RUNS_FEW = 10 /* when the budget allows fewer, none is made */
};

/* How often a run with so many trace records is repeated when nobody says it: 0, or CS_RUNS_FEW to
 * CS_RUNS_DEFAULT. */
uint64_t cs_runs_default(uint64_t records);

/* The same, but CS_RUNS_DEFAULT if the run has a target: its verdict rests on all of them. */
uint64_t cs_runs_usual(const struct cs_trace *trace, const struct cs_judgement *judgement);

/* Whether the run has a target for an outage or for data loss. */
bool cs_has_target(const struct cs_judgement *judgement);

struct cs_repetition {
    const struct cs_scenario *scenario;
    struct cs_run_options options; /* but for the replication and the sink */
    size_t count;
    bool varies_seed;      /* the runs are replication 0 of the seeds from that of `options` on */
    enum cs_judging scope; /* as in replications.h */
    /* Takes a judged run, on any thread and at the same time as others. The trace, its
     * arena and the judgement live until it returns. May be NULL. */
    void (*take)(void *context, size_t replication, const struct cs_trace *trace,
                 const struct cs_judgement *judgement);
    void *context;
    /* The judgement of the run that is repeated, and the arena of its texts. The repetitions decide
     * its targets (oracle/repetitions.h). May be NULL. */
    struct cs_judgement *first;
    struct cs_arena *arena;
    /* Returns the judgement that they decide instead, once `count` runs are made. May be NULL. */
    struct cs_judgement *(*choose)(void *context, size_t count);
};

/* Makes the replications 0 … count - 1. After an interruption, only the first `taken` count. */
struct cs_batch_end cs_repeat(const struct cs_workers *workers,
                              const struct cs_repetition *repetition);

#endif
