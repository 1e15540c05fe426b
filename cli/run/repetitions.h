/* cli/run/repetitions.h: repeats a run with other random numbers, for the range of its results. */
#ifndef CS_CLI_REPETITIONS_H
#define CS_CLI_REPETITIONS_H

#include "cli/run/first_run.h"
#include "reports/document/spread.h"
#include "study/batch.h"

/* Makes `count` runs, at least CS_RUNS_LEAST, which decide the targets of the judgement. *spread is
 * the trace's arena's. After Ctrl-C it is of the runs that were made, and NULL if those are too
 * few. */
struct cs_batch_end cs_run_repeat(const struct cs_first_run *run, struct cs_judgement *judgement,
                                  size_t count, const struct cs_spread **spread);

#endif
