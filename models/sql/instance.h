/* models/sql/instance.h: the instances of SQL Server in a run. Each kind of deployment is a struct
 * cs_sql_deployment in a file of its own; the databases (database.h) know only its answers. */
#ifndef CS_SQL_INSTANCE_H
#define CS_SQL_INSTANCE_H

#include "models/state.h"

/* Instances are given by their place in w->instances. */
struct cs_sql_deployment {
    /* The machine that has its process, whether or not that does anything; CS_NONE. */
    int (*process_on)(const struct cs_world *w, int instance);
    /* Whether that process, if there is one, does its work. */
    bool (*works)(const struct cs_world *w, int instance);
    /* Whether the process, which has just gone, is being stopped in order. */
    bool (*stops_in_order)(const struct cs_world *w, int instance);
    bool checkpoints_at_once; /* in such a stop; else when cs_sql_stopped is called */
};
extern const struct cs_sql_deployment cs_sql_clustered, cs_sql_standalone, cs_sql_on_node,
    cs_sql_mirrored;

/* Does not change in a run. Each availability group counts as an instance, at its own place, that
 * runs where its primary is. The databases in no group are one more. */
struct cs_instance {
    const struct cs_sql_deployment *deployment;
    int resource, computer, node; /* that it rests on; CS_NONE */
    int network_name;        /* resource under which it is found; CS_NONE: its machine's name */
    uint32_t first_database; /* the others follow in w->next_database */
    int tempdb;              /* among them; CS_NONE */
};

#define CS_EACH_DATABASE(d, w, instance)                                                           \
    for (uint32_t d = (w)->instances[instance].first_database; (d) != CS_DATABASES_MAX;            \
         (d) = (w)->next_database[d])

/* Makes w->instances, w->instance_of and w->next_database. */
void cs_instances_index(struct cs_world *w, struct cs_arena *arena);

/* The instance that runs as the resource, or on the computer; CS_NONE. */
int cs_instance_as(const struct cs_world *w, int resource);
int cs_instance_on(const struct cs_world *w, int computer);

/* The machine on which the instance runs and does its work; CS_NONE. */
int cs_instance_machine(const struct cs_world *w, int instance);

/* ---- standalone.c: an instance outside the cluster ---- */

/* Its process: CS_PROC_WELL, CS_PROC_HUNG or CS_PROC_KILLED; CS_PROC_NONE while Windows is down, or
 * the pair has not started it. */
enum cs_process cs_standalone_process(const struct cs_world *w, int instance);
void cs_standalone_set(struct cs_world *w, int instance, enum cs_process process);

/* Somebody starts it. Returns whether a defect makes that fail; never in a pair, which checks its
 * own starts. */
bool cs_standalone_fails_to_start(struct cs_world *w, int instance);

/* The computer boots, and will start its instance, if it has one. */
void cs_standalone_boots(struct cs_world *w, int computer);

#endif
