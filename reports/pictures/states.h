/* reports/pictures/states.h: what a diagram of the installation shows at any moment of a run: what
 * failed, what is unavailable or starting, and where roles moved to. */
#ifndef CS_STATES_H
#define CS_STATES_H

#include "language/language.h"
#include "reports/story/story.h"

enum cs_state_tone {
    CS_STATE_GOOD,
    CS_STATE_MOVED, /* of a role: it works on another node than at the start */
    CS_STATE_STARTING,
    CS_STATE_UNAVAILABLE,
    CS_STATE_FAILED, /* by a fault of its own; of a role: the cluster says Failed */
    CS_STATE_TONES
};

/* "good" …; static. */
const char *cs_state_tone_name(enum cs_state_tone tone);

struct cs_state_change {
    cs_time at;
    enum cs_state_tone tone;
    bool partial;     /* failed in part: a node without one of its cables goes on */
    const char *text; /* "No power" */
    const char *on;   /* of a role: the node that it is on, or was on last; NULL: none */
};

/* A part of the installation, or a service, that changed. Before its first change it works. */
struct cs_part_states {
    const char *id;
    struct cs_state_change *changes;
    size_t count;
};

/* A fault, or a node's lack of quorum, while it lasts. */
struct cs_lasting_fault {
    const char *id;                 /* the part that shows it: "node/A" */
    const char *source;             /* what the trace says it of: "host/A" */
    const struct cs_record *record; /* that began it */
    cs_time to;                     /* CS_TIME_MAX: it never ends */
    enum cs_fixed_text text;        /* "No power"; of a network with a hole for its name */
    bool whole;                     /* all of the part failed */
};

struct cs_diagram_states {
    struct cs_part_states *list; /* in the order of the trace */
    size_t count;
    struct cs_lasting_fault *faults;
    size_t n_faults;
};

struct cs_diagram_states cs_states_find(const struct cs_story *story,
                                        const struct cs_outages *outages);

/* The state of a part after everything that happens at `at`; NULL: it has not changed yet. */
const struct cs_state_change *cs_state_at(const struct cs_diagram_states *states, const char *id,
                                          cs_time at);

/* Finds the faults of `states`; cs_states_find does that itself. */
void cs_lasting_faults_find(const struct cs_story *story, struct cs_diagram_states *states);

static inline bool cs_fault_lasts_at(const struct cs_lasting_fault *fault, cs_time at)
{
    return fault->record->t_us <= at && at < fault->to;
}

/* How a diagram shows this state of an array of a mirror, or of a pair's node or its data. Without
 * a text for NULL and for other states. */
struct cs_state_change cs_own_state(const struct cs_story *story, const struct cs_record *record);

#endif
