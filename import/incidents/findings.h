/* import/incidents/findings.h: the conclusions from the records of one incident. They depend on
 * its records and context, on the files, periods and inventory, and but for `back` on nothing else.
 */
#ifndef CS_IMPORT_FINDINGS_H
#define CS_IMPORT_FINDINGS_H

#include "import/incidents/thresholds.h"
#include "import/incidents/views.h"

/* What the incident's records say about a node. */
struct cs_node_finding {
    const char *name;
    const struct cs_log_line *gone;     /* it was removed, stopped or lost quorum; NULL: no */
    const struct cs_log_line *lost;     /* it was removed, and hadn't announced it */
    const struct cs_log_line *last_own; /* its last record of a lost node or network */
    bool has_lost_quorum, has_ended, has_returned;
};

struct cs_removal_finding {
    const struct cs_log_line *line;
    bool is_minority; /* its writer loses quorum */
};

struct cs_incident_findings {
    struct cs_arena *arena; /* of the results */
    struct cs_view_tracker tracker;
    struct cs_incident *incident;
    bool has_configuration;
    size_t n_user_roles;        /* in the inventory */
    size_t n_roles_interrupted; /* of these */
    struct cs_node_finding nodes[CS_MOST_LOGGED_NODES];
    size_t n_nodes;
    CS_LIST_OF(struct cs_removal_finding) removals; /* the first few that weren't announced */
    CS_LIST_OF(struct cs_open_question) questions;
    const struct cs_open_question *last_questions; /* of the incident before, to be shared */
    size_t n_last_questions;
};

/* Whether a record shows that somebody ordered a move or a stop: harm.c. */
bool cs_incident_is_ordered(const struct cs_incident *incident);

/* What all the logs together can show. */
struct cs_harm_basis {
    bool follows_roles; /* the System log alone has failures, but not where roles are */
    bool has_replicas;  /* then an instance may stop while its groups run elsewhere */
};

struct cs_harm_basis cs_harm_basis_of(const struct cs_log_evidence *evidence);

/* Sets the harm and downtime of the incident that was read last. */
void cs_findings_set_harm(struct cs_incident_findings *findings, struct cs_harm_basis basis);

/* Sets the incident's causes, once it has its type and interruptions: causes.c. */
void cs_findings_add_causes(struct cs_incident_findings *findings);

/* The longest interruption of what users need; one without an end may be that, whatever is proven
 * of it. NULL: none. */
const struct cs_interruption *cs_findings_longest(const struct cs_incident *incident);

/* How telling an error of a resource or of SQL Server is; more is better. */
int cs_error_weight(const struct cs_message *message);

/* Notes what a record says about nodes: questions.c. */
void cs_findings_note_nodes(struct cs_incident_findings *findings, const struct cs_log_line *line,
                            const struct cs_view_change *change);

/* Adds the disagreements about the membership to those of the tracker. True if they show which
 * node lost quorum: the incident then has new records, with their writers, and is to be read anew.
 */
bool cs_findings_compare_nodes(struct cs_incident_findings *findings);

/* Notes all records of the evidence that show something online, for the next one: returns.c. */
void cs_findings_list_returns(struct cs_incident_findings *findings);

/* The `back` of an interruption. */
const struct cs_log_place *cs_findings_return(struct cs_incident_findings *findings,
                                              const struct cs_interruption *of);

/* Sets the incident's open questions, once it has its causes. */
void cs_findings_add_questions(struct cs_incident_findings *findings);

/* Sets `is_key`, which has a place for each record, once all else is known: keys.c. */
void cs_findings_mark_keys(const struct cs_incident *incident, bool *is_key);

#endif
