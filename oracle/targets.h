/* oracle/targets.h: what targets ask for beyond the length of an outage: what kind of failure it
 * follows from, and which data is lost for good. */
#ifndef CS_ORACLE_TARGETS_H
#define CS_ORACLE_TARGETS_H

#include "oracle/observed/cluster.h"
#include "vocabulary/failure_types.h"

/* The type of failure that the verb causes where the record says: an action, a fault, or the note
 * about an action that was left out. */
enum cs_failure_type cs_told_action_type(const struct cs_observed *world, const char *verb,
                                         const struct cs_record *record);

/* The type of failure at the root of the record `seq`. */
enum cs_failure_type cs_told_failure_type(const struct cs_observed *world, uint64_t seq);

/* Which types of failure there were in the run, without repairs and actions that had no
 * effect: bit 1 << type. */
unsigned cs_told_failure_types(const struct cs_observed *world);

/* Whether the client's workstation is in a fault domain without power, while one of the same type
 * is not. */
bool cs_told_other_room_survives(const struct cs_observed *world, struct cs_ow_ref client);

/* The data that a database has lost when the run ends. */
struct cs_lost_data {
    cs_time most;          /* microseconds of work, the most of several losses */
    bool everything;       /* there was no backup, or none is left */
    bool with_backups;     /* none is left */
    bool is_place_assumed; /* nobody knows where the backups are that are taken to be left */
    bool unknown;          /* something is lost, and nobody knows since when */
    bool has_diverged;     /* both nodes of a pair have led, and neither has yielded yet */
    bool is_copy_lost;     /* a failure has taken one of several copies */
    uint64_t seq;          /* the record that tells the loss; 0 = none */
};

/* What was restored from a backup or replaced has lost what came after that backup. So has what is
 * damaged, or has all its copies in places that have failed and are not repaired, when the run
 * ends. If the same holds for its backups, everything is lost. A failover loses nothing that was
 * committed. Nor does a machine or fault domain that is merely off, unless `off_is_destroyed`; a
 * power failure of all nodes never does. `database` is its subject, "database/Surveillance". */
struct cs_lost_data cs_told_lost_data(const struct cs_observed *world, const char *database,
                                      bool off_is_destroyed);

#endif
