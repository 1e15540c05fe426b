/* models/sql/database.h: the databases of the instance of SQL Server. */
#ifndef CS_DATABASE_H
#define CS_DATABASE_H

#include "models/state.h"

void cs_databases_reset(struct cs_world *w, uint64_t seed, uint32_t replication);
/* To be called after an event that emitted anything: what the instance's process and the files do
 * decides about the databases. */
void cs_databases_look(struct cs_world *w);
/* A database has taken a row. */
void cs_database_noticed(struct cs_world *w, uint8_t from, uint8_t to);
/* The machine on which the database's instance runs and does its work; CS_NONE. */
int cs_database_machine(const struct cs_world *w, int database);
/* The resource under whose name it is found; CS_NONE: under that of its machine, or no database. */
int cs_database_network_name(const struct cs_world *w, int database);
/* An orderly stop of the resource is complete. If it is an instance, that has taken checkpoints. */
void cs_sql_stopped(struct cs_world *w, int resource);
/* False if the resource is an instance, and the node can't read its system databases (7.1.e); or an
 * availability group whose replica there can't become the primary. */
bool cs_sql_can_start(const struct cs_world *w, int resource, int node);
/* Whether the database is ONLINE and can be reached from the machine under its instance's name. */
bool cs_database_usable(const struct cs_world *w, int database, int from);
/* The machine of a component's copy, if that runs and the component has a database; CS_NONE. */
int cs_database_user(const struct cs_world *w, int copy);
/* Why no application can use it, even if it is ONLINE and its role works; NULL: they can. */
const char *cs_database_refusal(const struct cs_world *w, int database);
/* Tells that as the database's `Access`; the second, of each database for which it has changed. */
void cs_database_tell_access(struct cs_world *w, int database);
void cs_databases_look_at_access(struct cs_world *w);
/* Whether neither its log nor its disk is full, and it has its required secondaries. */
bool cs_database_writable(const struct cs_world *w, int database);

/* A full shared disk that has the database's data or log; CS_NONE. */
int cs_database_full_disk(const struct cs_world *w, int database);
/* Whether it is RECOVERY_PENDING although the instance has its files again (X171). */
bool cs_database_awaits_person(const struct cs_world *w, int database);
/* The resource of its disk, unless the instance certainly ends with that; CS_NONE. */
int cs_database_own_disk(const struct cs_design *design, int database);

/* The resource of the disk, if the failover cluster instance doesn't depend on it; CS_NONE. */
int cs_loose_disk(const struct cs_design *design, int disk);
enum cs_content cs_database_content(const struct cs_world *w, int database);
/* It can no longer be read. */
void cs_database_damage(struct cs_world *w, int database);
/* A fault that may cost what was written since the last backup: tells how long ago that was, and
 * whether it takes the backups. Of what is only switched off, that is told only for a target. */
void cs_databases_lost(struct cs_world *w, const struct cs_action_spec *action, uint64_t cause);
/* Whether the instance reaches the machine or disk that has the database's backups. */
bool cs_backups_reached(const struct cs_world *w, int database);
/* A backup is complete now; false: the database is not ONLINE, so there is none. */
bool cs_database_backup(struct cs_world *w, int database);
/* Begins to restore the last backup; false: there is none, or no instance or place for it. */
bool cs_database_restore_begin(struct cs_world *w, int database);
/* The restore is complete: tells what is lost, and the content is the backup's. False: it could not
 * be completed; the database stays RESTORING until the next try. */
bool cs_database_restored(struct cs_world *w, int database);
/* A new, empty database takes its place: tells what is lost. False: there is no instance or place
 * to make it, or the database is in recovery. */
bool cs_database_renew(struct cs_world *w, int database);

/* What keeps applications from a database whose instance runs on the machine: the resource of the
 * instance or of the database's disk, if it is there and doesn't serve; the slot of an instance
 * that is no resource, if it is blocked; a missing login. CS_NONE: there is no such thing. */
int cs_database_idle_resource(const struct cs_world *w, int database);
int cs_database_blocked_slot(const struct cs_world *w, int database, int machine);
bool cs_lacks_login(const struct cs_world *w, int machine);

#endif
