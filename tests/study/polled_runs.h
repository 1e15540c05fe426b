/* tests/study/polled_runs.h: a simulated run as the record that a drill would have written of it.
 */
#ifndef CS_TESTS_STUDY_POLLED_RUNS_H
#define CS_TESTS_STUDY_POLLED_RUNS_H

#include "study/drill/plan.h"

struct cs_test_polling {
    cs_time interval;
    cs_time blind_from, blind_to; /* every probe fails in this time of the run */
    cs_time cut_at;               /* the record ends here, without its last line; 0: it doesn't */
};

/* Polls what the probes report on in `played`, from a minute before its first action. */
const struct cs_polls *cs_test_poll(struct cs_arena *arena, const struct cs_drill_probes *probes,
                                    const struct cs_story *played, struct cs_test_polling how);

#endif
