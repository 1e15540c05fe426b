/* study/advice/run.h: what the files share that advise on a run. */
#ifndef CS_ADVICE_RUN_H
#define CS_ADVICE_RUN_H

#include "study/advice/advice.h"
#include "study/advice/trials.h"

/* The run's scenario with the changes; NULL when they can't be made. It is the arena's. */
const struct cs_scenario *cs_changed_run(struct cs_arena *arena, const struct cs_advised_run *run,
                                         struct cs_changes changes);

/* Recommends to measure the assumed duration that decides whether a target of the run is met
 * (measure.c); false when none does. `service`: only a target of this id counts; NULL: any. */
bool cs_advise_measuring(const struct cs_advised_run *run, const struct cs_story *story,
                         const char *service, struct cs_advice *advice);

/* For a run of the Server Configurator alone, the procedure that Windows allows, with its downtime
 * (procedure.c); false for other runs, and if it doesn't complete the work either. */
bool cs_advise_procedure(const struct cs_advised_run *run, const struct cs_evidence *e,
                         struct cs_advice *advice);

#endif
