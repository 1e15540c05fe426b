/* cli/run/repetitions.h: repeats a run with other random numbers, for the range of its results and
 * for a typical one. */
#ifndef CS_CLI_REPETITIONS_H
#define CS_CLI_REPETITIONS_H

#include "cli/run/first_run.h"
#include "oracle/scope.h"
#include "reports/run/spread.h"
#include "study/batch.h"

/* All is the arena's of the run's trace. */
struct cs_repeated_run {
    struct cs_judgement
        *judgement; /* of the run that is told; the repetitions decide its targets */
    /* After Ctrl-C it is of the runs that were made. NULL: there are fewer than CS_RUNS_LEAST. */
    const struct cs_spread *spread;
    size_t count; /* of the runs that were due */
    struct cs_batch_end end;
};

/* Makes as many runs as were asked for, or as are usual. The typical one then replaces `run`,
 * unless that was chosen, or fails for another reason than a target. `scope` is how much
 * of the repetitions is judged; the run that is told is judged in full. */
struct cs_repeated_run cs_run_repeat(struct cs_first_run *run, enum cs_judging scope);

#endif
