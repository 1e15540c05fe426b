/* study/evaluation/failures/difference.h: the outages after given failures in a design with and
 * without a change. The remedies of weak points, their side effects, and the cost of a review's
 * remedy are all measured here. Times are microseconds. */
#ifndef CS_STUDY_EVALUATION_FAILURES_DIFFERENCE_H
#define CS_STUDY_EVALUATION_FAILURES_DIFFERENCE_H

#include "study/simulator.h"

enum { CS_DIFFERENCE_RUNS = 5 };

/* A design with a simulator that is opened on demand. It serves one thread at a time. Set the first
 * members, and call cs_bench_close before the arena is freed. */
struct cs_bench {
    struct cs_arena *arena;      /* of the simulator */
    struct cs_scenario scenario; /* with the design and the seed */
    size_t room;                 /* the most steps that are injected into one run */
    /* All first runs begin as designed, and have no failure before CS_FIRST_FAULT. That time is
     * then simulated once. */
    bool has_one_start;
    struct cs_simulator *simulator;
    const struct cs_measures *measures; /* from the first run on; they outlast the simulator */
    const struct cs_saved_run *start;
};

/* A later run opens it again. */
void cs_bench_close(struct cs_bench *bench);

/* The runs of one variant, each simulated when it is first asked for. Set the first members. */
struct cs_runs {
    struct cs_arena *arena; /* of the outcomes */
    struct cs_bench *bench;
    struct cs_variant variant; /* with faults of the bench's design, and an end */
    bool is_stuck;             /* as cs_simulator_advance says, in any run so far */
    const struct cs_downtime *outcomes[CS_DIFFERENCE_RUNS];
};

/* By service of the bench's measures. Run 0 is the variant's replication, and the others follow. */
const struct cs_downtime *cs_outcomes_in(struct cs_runs *runs, uint32_t run);

/* The same for one service, such as "client/Log in"; all 0 if the design lacks it. */
struct cs_downtime cs_outcome_in(struct cs_runs *runs, uint32_t run, const char *service);

/* The service's outcome in the run in which it has its median downtime. */
struct cs_downtime cs_median_outcome(struct cs_runs *runs, const char *service);

/* Whether anything that people use has an outage that could be a harm, in run 0. */
bool cs_may_harm(struct cs_runs *runs);

/* The service that the change harms most: the most important one, then by the added downtime. It
 * has a tenth and 5 s more in run 0, and 5 s more in all but one of the others. NULL: there is
 * none, or it recovers and a service that matters as much gains more. The id is that of `after`'s
 * bench. */
const char *cs_harmed_service(struct cs_runs *before, struct cs_runs *after);

#endif
