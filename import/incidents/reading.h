/* import/incidents/reading.h: a record about a role, while roles.c and its helpers read it. */
#ifndef CS_IMPORT_READING_H
#define CS_IMPORT_READING_H

#include "import/incidents/signals.h"
#include "import/incidents/views.h"

struct cs_role_reading {
    struct cs_view_tracker *tracker;
    const struct cs_log_line *line;
    const struct cs_message *message;
    enum cs_role_signal signal;
    struct cs_log_subject *role;
    struct cs_role_view *view;
    struct cs_subject_view *part; /* of the resource that the record is about; NULL: none */
    bool is_auxiliary;            /* that resource */
    bool is_topmost; /* it is an availability group, which depends on all that its users need */
};

/* ---- continuity.c ---- */

/* `part`, without what was known of it before its role last failed or moved. */
struct cs_subject_view *cs_reading_part(const struct cs_role_reading *r);

/* Whether the role, which is interrupted, can't have been online since the last proof. */
bool cs_reading_fits(const struct cs_role_reading *r);

/* ---- replicas.c: records of availability groups in an ERRORLOG. Others give false or NULL. ----
 */

/* SQL Server's recent error about the group whose replica changes its role. */
const struct cs_log_line *cs_replica_error(const struct cs_role_reading *r);

/* Whether a replica that was a secondary one begins to become the primary one. */
bool cs_replica_takes_over(const struct cs_role_reading *r);

/* Moves the beginning of the interruption that such a record has begun to the earliest record that
 * proves it, but not before `known`, which may be NULL. Returns the record by which the replica
 * ceased to be a secondary one; NULL: none. */
const struct cs_log_line *cs_replica_date_takeover(const struct cs_role_reading *r,
                                                   const struct cs_log_line *known);

/* Whether a secondary replica's record is the only sign that its group has lost its primary. */
bool cs_replica_is_stranded(const struct cs_role_reading *r);

/* Whether the record ends such a replica's wait, which is all that is known of the interruption. */
bool cs_replica_is_relieved(const struct cs_role_reading *r);

/* Whether a replica has waited for a primary one from the interruption's last proof until now. */
bool cs_replica_has_waited(const struct cs_role_reading *r);

/* Whether a replica ceases to be primary, while another one's log shows that as primary. */
bool cs_replica_is_stale(const struct cs_role_reading *r);

/* Keeps what later records of the replica refer to. Call it last. */
void cs_replica_remember(const struct cs_role_reading *r);

#endif
