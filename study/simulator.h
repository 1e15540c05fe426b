/* study/simulator.h: runs many variants of one design without a trace. A run can be advanced, saved
 * and restored, and faults can be injected on the way. It gives the same outages as an ordinary run
 * with the same faults (variant.h). One simulator serves one thread. */
#ifndef CS_STUDY_SIMULATOR_H
#define CS_STUDY_SIMULATOR_H

#include "campaign/measure.h"
#include "models/actions/restores.h"
#include "study/variant.h"

/* The outages of one service so far; microseconds. */
struct cs_downtime {
    cs_time total, longest;
    cs_time second;    /* the second longest */
    cs_time from, to;  /* of the last outage */
    bool lasts;        /* it is unavailable now */
    cs_task_set tasks; /* that an operator did during those that are over */
};

struct cs_simulator;
struct cs_saved_run;

/* A simulator at the start of a run, for the scenario's design and seed; its actions are ignored.
 * `room` is the most steps that are injected into one run. It is the arena's, but call
 * cs_simulator_free before the arena is freed. */
struct cs_simulator *cs_simulator_new(struct cs_arena *arena, const struct cs_scenario *scenario,
                                      size_t room);
void cs_simulator_free(struct cs_simulator *simulator);

/* The runs that begin from now on have the roles in this placement (placement.h); NULL: as
 * designed. */
void cs_simulator_place(struct cs_simulator *simulator, const struct cs_placement *placement);

/* Starts a new run. */
void cs_simulator_begin(struct cs_simulator *simulator, uint32_t replication);

/* Schedules an operation; its time is later than the run's present. */
void cs_simulator_inject(struct cs_simulator *simulator, struct cs_injection injection);

/* From now on in this run, an operator does what vocabulary/runbook.def lists, always after this
 * reaction time. CS_NEVER: as in a design whose "OperatorReaction" is "never". */
void cs_simulator_staff(struct cs_simulator *simulator, cs_time reaction);

/* Just before the repair of a failure with the steps of `hazard`: its databases meet that fate. */
void cs_simulator_lose_data(struct cs_simulator *simulator, const struct cs_hazard *hazard,
                            enum cs_data_fate fate);

/* That operator starts the roles that are Failed, as after a repair in a campaign. */
void cs_simulator_start_roles(struct cs_simulator *simulator);

/* Simulates up to and including `until`. False when the run is stuck at one instant, or has had
 * more than CS_SIMULATOR_EVENTS events, as under constant packet loss: its clock then stops. */
enum { CS_SIMULATOR_EVENTS = 200000 };
bool cs_simulator_advance(struct cs_simulator *simulator, cs_time until);

/* Saves the present in the arena. It can be restored until an earlier one is, or a run begins. */
struct cs_saved_run *cs_simulator_save(struct cs_arena *arena,
                                       const struct cs_simulator *simulator);
void cs_simulator_restore(struct cs_simulator *simulator, const struct cs_saved_run *saved);

/* What is measured: a service is a place in its `subjects`. It has no pools. */
const struct cs_measures *cs_simulator_measures(const struct cs_simulator *simulator);
struct cs_downtime cs_simulator_downtime(const struct cs_simulator *simulator, int service);

/* Whether a role has reached its failover limit in this run. */
bool cs_simulator_refused_failover(const struct cs_simulator *simulator);

/* The nodes that have a role now, or to which one is being moved. */
cs_nodes cs_simulator_owners(const struct cs_simulator *simulator);

const struct cs_world *cs_simulator_world(const struct cs_simulator *simulator);

/* Also passes each record to `sink`, without the texts that only people read; NULL ends that.
 * Call it before the run is advanced. */
void cs_simulator_listen(struct cs_simulator *simulator, cs_sink *sink, void *argument);

#endif
