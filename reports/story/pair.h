/* reports/story/pair.h: what a trace says about Management Server Failover. A node is the id
 * "pair-node/MS1". Texts are the story's arena's. All functions accept a story without a pair,
 * except those that take a node. */
#ifndef CS_STORY_PAIR_H
#define CS_STORY_PAIR_H

#include "reports/language/language.h"
#include "reports/story/needs.h"

/* ---- The nodes (pair.c) ---- */

/* The node that this node, its data or its computer is; NULL for anything else. */
const char *cs_pair_node_of(const struct cs_story *story, const char *id);

const char *cs_pair_partner(const struct cs_story *story, const char *node);

/* The id of the node's CS_PT_COMPUTER or CS_PT_PAIR_DATA. */
const char *cs_pair_part(const struct cs_story *story, const char *node, enum cs_part_id part);

/* Whether the pair runs this component, copy or instance of SQL Server. */
bool cs_is_run_by_pair(const struct cs_story *story, const char *id);

/* The computer of a SQL Server outside the pair; NULL: it is mirrored, or there is none. */
const char *cs_pair_external_sql(const struct cs_story *story);

/* The value of a setting of the pair; 0 if the trace lacks it. */
int64_t cs_pair_setting(const struct cs_story *story, const char *name);

/* Whether Windows is off, boots or is frozen on the node. */
bool cs_pair_is_down(const struct cs_story *story, const char *node, cs_time at);

/* Whether the node is PRIM or ALONE, and not down. */
bool cs_pair_leads(const struct cs_story *story, const char *node, cs_time at);

/* Whether both nodes lead, and neither is stopping its services. */
bool cs_pair_is_split(const struct cs_story *story, cs_time at);

/* The last record until `at` with which a node got the services, if only at the start; NULL. */
const struct cs_record *cs_pair_last_lead(const struct cs_story *story, cs_time at);

/* The text with the names of {node} and of its partner {other}, and with {name} (may be NULL). */
const char *cs_pair_text(const struct cs_story *story, enum cs_fixed_text text, const char *node,
                         const char *name);

/* "Management Server Failover on MS1 and MS2, virtual name X"; NULL without a pair. */
const char *cs_pair_title(const struct cs_story *story);

/* "SQL Server" of an instance, the component's name of a copy, else the name. */
const char *cs_pair_service_name(const struct cs_story *story, const char *id);

/* ---- What the nodes do (pair_steps.c) ---- */

/* What a step means for the story, from the least to the most. */
enum cs_pair_turn {
    CS_TURN_NONE,   /* the record is no step of a node */
    CS_TURN_DETAIL, /* only for phases and the full timeline */
    CS_TURN_STEP,   /* for the story in sentences */
    CS_TURN_NODE,   /* a key event, as the following */
    CS_TURN_RESTART,
    CS_TURN_LIMIT,
    CS_TURN_MOVE,    /* it starts the services after planned work, or after waiting */
    CS_TURN_FAILOVER /* SECOND takes over after a failure */
};

struct cs_pair_step {
    enum cs_pair_turn turn;
    enum cs_fixed_text text;
    /* The phase that a wait begins or a detection ends, and the setting that decides its length;
     * NULL: none. */
    enum cs_fixed_text phase;
    const char *setting;
};

struct cs_pair_step cs_pair_step_of(const struct cs_story *story, const struct cs_record *record);

/* Of a record that is a step: "takes over, and starts the services". */
const char *cs_pair_step_words(const struct cs_story *story, const struct cs_record *record);

/* The same after the node's name, without a full stop. */
const char *cs_pair_step_text(const struct cs_story *story, const struct cs_record *record);

struct cs_pair_recovery {
    const char *name; /* for programs: "failover", "restart", "split-brain"; NULL: none */
    const char *text; /* a sentence */
};

/* The last takeover or restart in place among the causes of the outage's end. */
struct cs_pair_recovery cs_pair_recovery_of(const struct cs_story *story,
                                            const struct cs_outage *outage);

/* ---- Obstacles and risks (pair_obstacles.c, pair_risks.c) ---- */

/* Notes why the pair did not bring the service back. What matters began at `from`. */
void cs_pair_obstacles(const struct cs_needs *needs, const struct cs_served *served,
                       const struct cs_outage *outage, cs_time from,
                       struct cs_obstacle by_kind[CS_OBSTACLE_KINDS]);

enum { CS_PAIR_RISKS = 3 }; /* the most that cs_pair_risks adds */

/* Adds what is at risk at the end, if a node runs the services then. */
void cs_pair_risks(const struct cs_story *story, struct cs_notices *found);

#endif
