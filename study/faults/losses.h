/* study/faults/losses.h: what each single failure destroys of the databases of a target. */
#ifndef CS_STUDY_FAULTS_LOSSES_H
#define CS_STUDY_FAULTS_LOSSES_H

#include "study/faults/catalogue.h"

struct cs_failure_loss {
    const struct cs_failure *failure;
    cs_time most;    /* microseconds of work; 0: nothing; CS_TIME_MAX: all data */
    double per_year; /* how often it loses more than the target allows; 0 without a rate */
    bool needs_swap; /* only while the secondary node of a pair leads */
};

struct cs_failure_losses {
    /* One for each failure of the catalogue. The largest comes first, and of equal ones the most
     * frequent. The arena's. */
    const struct cs_failure_loss *list;
    size_t count;
    bool is_unknown; /* one destroys a database of which nobody knows whether it has backups */
};

struct cs_failure_losses cs_failure_losses_of(struct cs_arena *arena,
                                              const struct cs_catalogue *catalogue,
                                              const struct cs_service_target *target);

/* Whether a database of the target has backups in a place that the design doesn't describe. */
bool cs_has_unplaced_backups(const struct cs_design *design,
                             const struct cs_service_target *target);

#endif
