/* models/sql/synchronization.h: the log of an availability group on its way to the secondaries:
 * sessions, states of the copies, how far they lag, and what that does to the primary. */
#ifndef CS_SQL_SYNCHRONIZATION_H
#define CS_SQL_SYNCHRONIZATION_H

#include "models/state.h"

const char *cs_sync_state_name(enum cs_sync_state state);

static inline struct cs_replica_database_run *cs_replica_database(const struct cs_world *w,
                                                                  uint32_t database, int replica)
{
    return &w->replica_databases[database * CS_REPLICAS_MAX + (uint32_t)replica];
}

/* Starts a timer of the cast AVAILABILITY unless it runs already. CS_NEVER stops it. */
void cs_availability_timer(struct cs_world *w, int actor, uint8_t trigger, cs_time delay);

void cs_synchronization_reset(struct cs_world *w, int group);
void cs_synchronization_look(struct cs_world *w, int group);
void cs_synchronization_clock(struct cs_world *w, int actor, uint8_t trigger);

/* Whether commits wait for the replica: it and the last primary have that mode now (A10). */
bool cs_commits_synchronously(const struct cs_world *w, int group, int replica);

/* Whether the cluster knows all databases of the replica as synchronized (A8). */
bool cs_replica_is_ready(const struct cs_world *w, int group, int replica);

/* The primary's working time whose commits the replica lacks, in its worst database (A36). */
cs_time cs_replica_lag(const struct cs_world *w, int group, int replica);

/* Whether it is absent or lacks its disk, and has taken up so much of the primary's log that an
 * operator acts (A68).
 */
bool cs_replica_fills_log(const struct cs_world *w, int group, int replica);

/* Takes all databases of a secondary out of the group. Returns whether any was still in it. */
bool cs_synchronization_remove(struct cs_world *w, int group, int replica);

/* The replica becomes the primary by force: tells what is lost, and suspends the others (A32). */
void cs_synchronization_force(struct cs_world *w, int group, int replica);

/* After a change of modes: a copy to which commit is asynchronous is not failover ready. */
void cs_synchronization_follow_modes(struct cs_world *w, int group);

/* Another replica has taken over from this one, which must revert its open transactions if the
 * design gives a time for that (A63). */
void cs_synchronization_step_down(struct cs_world *w, int group, int replica);

/* The primary's database is restored or created anew, which takes it out of its group (A62). */
void cs_synchronization_replace(struct cs_world *w, uint32_t database);

/* If the action destroys the primary's copy of the database, tells what the best other copy lacks.
 */
void cs_tell_unsent_log(struct cs_world *w, uint32_t database, const struct cs_action_spec *action,
                        uint64_t cause);

#endif
