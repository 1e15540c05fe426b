/* study/evaluation/failures/screen.h: a table that ranks designs. Its figures are never printed as
 * they are. */
#ifndef CS_STUDY_EVALUATION_FAILURES_SCREEN_H
#define CS_STUDY_EVALUATION_FAILURES_SCREEN_H

#include "study/evaluation/failures/table.h"

struct cs_screening {
    bool has_downtime; /* `downtime_per_year` of the failures that have a rate */
    unsigned types;    /* 1 << t for each type of failure whose outages are compared with limits */
    bool may_give_up;  /* at a failure after which the design never comes to rest */
    struct cs_memo memo; /* for the design, whatever its limits are */
};

/* Its rows have only the services that are asked about, and only the figures that are wanted. It is
 * the arena's, and is made on the caller's thread. NULL: it gave up. */
struct cs_weak_search *cs_table_screen(struct cs_arena *arena, const struct cs_scenario *scenario,
                                       struct cs_screening wanted);

#endif
