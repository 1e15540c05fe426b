/* models/sql/data_places.h: where a database and its backups are stored, and which faults destroy
 * them if nobody repairs those faults. It depends on the design alone. */
#ifndef CS_DATA_PLACES_H
#define CS_DATA_PLACES_H

#include "models/design/design.h"

enum cs_data_place_type {
    CS_PLACE_UNKNOWN, /* not described: assumed to fail with nothing else */
    CS_PLACE_STORAGE, /* the shared storage */
    CS_PLACE_MACHINE, /* the own disks of a node or computer */
    CS_PLACE_NODES,   /* the own disks of whichever node ran SQL Server */
    CS_PLACE_PAIR,    /* the disks of both nodes of the mirrored pair */
    CS_PLACE_REPLICAS /* the own disks of each replica of the availability group `index` */
};

struct cs_data_place {
    enum cs_data_place_type type;
    int index; /* STORAGE: the disk, or CS_NONE for one that isn't described. MACHINE: the machine
                */
    int guest; /* STORAGE without a disk: 1 + the virtual machine whose volume it is; 0: none's */
};

/* The copies in a place, as a mask. Only a mirror, a pair or an availability group can lose one of
 * them alone. The second copy of a group is all its replicas but the first. */
enum { CS_COPY_FIRST = 1, CS_COPY_SECOND = 2, CS_COPIES_ALL = 3 };

/* Where the machine's own files are: those of a virtual machine may be on the shared storage. */
struct cs_data_place cs_machine_place(const struct cs_design *design, int machine);
struct cs_data_place cs_database_place(const struct cs_design *design, int database);
struct cs_data_place cs_backup_place(const struct cs_design *design, int database);

/* Whether the machine's own volume has a database other than tempdb, or a copy of one. */
bool cs_holds_database(const struct cs_design *design, int machine, int database);

/* The capital letter of the drive that a path names on the machines of SQL Server: in "S:\Backup",
 * or as an administrative share such as "\\N1\S$\Backup". 0: it names none. `path` may be NULL. */
int cs_own_drive(const struct cs_design *design, const char *path);

/* The shared disk with the drive of a path such as "T:\Log", which may be NULL; CS_NONE. */
int cs_disk_of_path(const struct cs_design *design, const char *path);

/* The copies that the action destroys, in a place or of a database. */
unsigned cs_place_destroyed(const struct cs_design *design, struct cs_data_place place,
                            const struct cs_action_spec *action);
unsigned cs_database_destroyed(const struct cs_design *design, int database,
                               const struct cs_action_spec *action);

/* The copies of a database, and of its backups, that are lost. */
struct cs_lost_copies {
    unsigned data, backups;
};

/* The same for all steps of one failure. Several power losses at once are a failure of the power
 * supply, which destroys nothing. */
struct cs_lost_copies cs_data_destroyed(const struct cs_design *design, int database,
                                        const struct cs_action_spec *steps, size_t count);

/* Whether one fault can destroy both the database and backups in that place. */
bool cs_destroyed_together(const struct cs_design *design, int database,
                           struct cs_data_place backups);

/* Whether the target limits the data loss of the database. tempdb has no data to lose. */
bool cs_target_covers(const struct cs_design *design, const struct cs_service_target *target,
                      int database);

struct cs_data_loss {
    cs_time most;    /* microseconds of work, just before the next backup; CS_TIME_MAX: all */
    bool is_unknown; /* it also destroys a database of which nobody knows whether it has backups */
    cs_time forced;  /* the part of `most` that a failover to an asynchronous replica loses */
};

/* What the steps of one failure lose of the target's databases. */
struct cs_data_loss cs_data_loss_after(const struct cs_design *design,
                                       const struct cs_service_target *target,
                                       const struct cs_action_spec *steps, size_t count);

/* What is known of the lag of asynchronous replicas. */
enum cs_replica_lag { CS_LAG_KNOWN, CS_LAG_ASSUMED, CS_LAG_UNRATED, CS_LAG_ENDLESS };

/* The worst among the replicas of the database, or of the target's databases. */
enum cs_replica_lag cs_database_lag(const struct cs_design *design, int database);
enum cs_replica_lag cs_replica_lag_of(const struct cs_design *design,
                                      const struct cs_service_target *target);

/* CS_COPIES_ALL if the action destroys the databases on the replica's node. */
unsigned cs_replica_destroyed(const struct cs_design *design, const struct cs_replica *replica,
                              const struct cs_action_spec *action);

#endif
