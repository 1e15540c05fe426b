/* models/actions/restores.h: failures that destroy databases. The repair then brings back empty
 * disks, and the operator of campaigns and studies restores the backups. A scenario does only what
 * it lists. */
#ifndef CS_MODELS_RESTORES_H
#define CS_MODELS_RESTORES_H

#include "models/state.h"

/* The `what` of the record of the loss that a restore causes. */
#define CS_LOSS_BY_RESTORE "since the last backup"

/* Assumed: what is usually over so soon is a stall or a restart, and no part is replaced. */
#define CS_LONGEST_STALL (10 * CS_MINUTE)

/* Whether the process is over within minutes, and so destroys nothing. */
bool cs_hazard_is_stall(const struct cs_hazard *hazard);

/* The share of the process's failures, 0 to 1, that destroy a copy of the database. The shares are
 * assumed, and listed in docs/targets.md. */
double cs_share_that_destroys(const struct cs_design *design, const struct cs_hazard *hazard,
                              int database);

/* The share, 0 to 1, after which the operator must restore a database that the process's own repair
 * doesn't. With `with_unsaved`, a database without backups counts, too. */
double cs_share_that_needs_restore(const struct cs_design *design, const struct cs_hazard *hazard,
                                   bool with_unsaved);

/* Whether the process can destroy a database of which it leaves no backup. */
bool cs_leaves_no_backup(const struct cs_design *design, const struct cs_hazard *hazard);

/* The time that the slowest restore of a database hardly ever exceeds; 0 without databases. */
cs_time cs_longest_restore(const struct cs_design *design);

/* The number of actions that cs_restores_add writes. */
static inline int cs_count_restore_actions(const struct cs_design *design)
{
    return 2 * design->sql.n_databases;
}

/* Writes the loss and the restore of each database. They follow the tasks of runbook.h. */
void cs_restores_add(const struct cs_design *design, struct cs_action_spec *actions);

/* Call it just before the repair of the process: its databases meet their fate now. */
void cs_restores_begin(struct cs_world *w, const struct cs_hazard *hazard, enum cs_data_fate fate);

/* SQL Server has found the database unusable. If it was lost so, the operator restores it now. */
void cs_restore_call(struct cs_world *w, int database);

#endif
