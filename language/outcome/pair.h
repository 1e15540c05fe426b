/* language/outcome/pair.h: Management Server Failover in words, which are the story's
 * arena's. */
#ifndef CS_LANGUAGE_OUTCOME_PAIR_H
#define CS_LANGUAGE_OUTCOME_PAIR_H

#include "language/outcome/story.h"
#include "outcome/pair.h"

/* The text with the names of {node} and of its partner {other}, and with {name} (may be NULL). */
const char *cs_pair_text(const struct cs_story *story, enum cs_fixed_text text, const char *node,
                         const char *name);

/* "Management Server Failover on MS1 and MS2, virtual name X"; NULL without a pair. */
const char *cs_pair_title(const struct cs_story *story);

/* "SQL Server" of an instance, the component's name of a copy, else the name. */
const char *cs_pair_service_name(const struct cs_story *story, const char *id);

/* ---- What the nodes do ---- */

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

#endif
