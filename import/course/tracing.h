/* import/course/tracing.h: what the files share that trace the course of an incident.
 *
 *   names.c    which node a record means     nodes.c    losses and returns of nodes, and quorum
 *   before.c   the state before it           roles.c    failures, moves and starts
 *   witness.c  the witness                   dating.c   the last heartbeat of a lost node
 */
#ifndef CS_IMPORT_COURSE_TRACING_H
#define CS_IMPORT_COURSE_TRACING_H

#include "import/course.h"
#include "import/incidents/signals.h"
#include "import/incidents/thresholds.h"
#include "import/incidents/views.h"

struct cs_tracing {
    struct cs_arena *arena;
    const struct cs_incident *incident;
    const struct cs_log_evidence *evidence;
    struct cs_log_subjects *subjects;
    struct cs_course *course;
    /* The incident's records up to here are traced. */
    const struct cs_log_line *end;
    size_t n_earlier; /* of the evidence's records, those before the incident */
    struct cs_course_node nodes[CS_MOST_LOGGED_NODES];
    size_t n_nodes;
    bool has_witness;       /* by the design; without one, by the logs */
    cs_time heartbeat;      /* the time between two */
    const char *first_lost; /* the first node that another one loses, by its name; NULL: none */
    const struct cs_log_line *dated; /* the first loss with a `silence`; NULL: none */
    CS_LIST_OF(struct cs_course_step) steps;
    CS_LIST_OF(struct cs_milestone *) milestones;
};

/* ---- names.c ---- */

/* Fills the nodes: those of the design, or with none those of the logs. */
void cs_tracing_list_nodes(struct cs_tracing *t, const char *const *names, size_t count);

/* The place of the node with this name or number; -1: none, or NULL. A name that the design lacks
 * is added. */
int cs_tracing_node(struct cs_tracing *t, const char *name);

/* That of the record's writer, and of the node that it is about. Never -1 for a writer. */
int cs_tracing_writer(struct cs_tracing *t, const struct cs_log_line *line);
int cs_tracing_subject(struct cs_tracing *t, const struct cs_log_line *line);

/* Whether that writer is stated or follows from the incident; else it is a guess. */
bool cs_tracing_knows_writer(const struct cs_tracing *t, const struct cs_log_line *line);

/* NULL for -1. */
const char *cs_tracing_name(const struct cs_tracing *t, int node);

/* ---- course.c ---- */

struct cs_milestone *cs_tracing_milestone(struct cs_tracing *t, enum cs_milestone_type type,
                                          const char *subject, const struct cs_log_line *line);

/* The step is valid until the next one is added. */
struct cs_course_step *cs_tracing_step(struct cs_tracing *t, enum cs_step_type type,
                                       const char *subject, cs_instant at);

/* ---- before.c ---- */

enum { CS_TRACING_MOST_EARLIER = 100000 }; /* records that are searched for the state before */

/* ---- dating.c ---- */

/* Sets `dated`, and the course's `silence` and `threshold`, if a warning of missed heartbeats dates
 * the fault behind this record of the incident. */
void cs_tracing_date_loss(struct cs_tracing *t, const struct cs_log_line *loss);

/* ---- witness.c ---- */

bool cs_tracing_is_of_witness(struct cs_tracing *t, const struct cs_log_line *line);
bool cs_tracing_is_witness_failure(struct cs_tracing *t, const struct cs_log_line *line);
bool cs_tracing_shows_witness(struct cs_tracing *t);

/* ---- The parts, in their order ---- */

void cs_tracing_add_roles(struct cs_tracing *t);
void cs_tracing_add_nodes(struct cs_tracing *t);
/* Replaces the steps, where these have no fault for which the witness only sets the scene. */
void cs_tracing_add_lone_witness(struct cs_tracing *t);
void cs_tracing_find_state(struct cs_tracing *t);

#endif
