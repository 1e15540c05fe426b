/* reports/pictures/brief/marks.h: one moment of a run, as the diagram of a report shows it: what
 * does not work, and which node has which role. The states are those that the page shows. */
#ifndef CS_BRIEF_MARKS_H
#define CS_BRIEF_MARKS_H

#include "reports/pictures/brief/brief.h"
#include "reports/pictures/states.h"

/* What is to be said of a part. */
struct cs_brief_mark {
    const char *text; /* "No power" */
    bool failed;      /* else it is paused, starts, stops or waits for something */
    bool whole;       /* all of it failed: a node without one of its cables goes on */
};

struct cs_brief_marks {
    const struct cs_story *story;
    struct cs_diagram_states states;
    cs_time at;
    uint64_t began; /* the record that began the story: roles have moved since then; 0: none */
    const struct cs_story *earlier; /* the design that this one is a change of; NULL: none */
};

/* The mark of an entity; NULL: it works. */
const struct cs_brief_mark *cs_brief_mark_of(const struct cs_brief_marks *marks,
                                             const char *subject);

/* "New" or "Moved from Room A": how an entity differs from the earlier design; NULL: it doesn't. */
const char *cs_brief_change_of(const struct cs_brief_marks *marks, const char *subject);

/* The record of the states' fault with this number, if that is a cut link at the moment; else NULL.
 */
const struct cs_record *cs_brief_cut(const struct cs_brief_marks *marks, size_t fault);

/* The node that owns the role at the moment, or owned it when the story began; NULL: unknown. */
const char *cs_brief_owner(const struct cs_brief_marks *marks, const char *role, bool now);

/* The first record that links `subject` by `what`; its object; NULL: none. */
const char *cs_brief_linked(const struct cs_story *story, const char *subject, const char *what);

/* True when the trace links the two by `what`. */
bool cs_brief_is_linked(const struct cs_story *story, const char *subject, const char *what,
                        const char *object);

/* True for a "node", a "disk" …, and for no resource of the cluster that has such a type. */
bool cs_brief_is(const struct cs_told *told, const char *type);

/* Whether the earlier design lacks the part; false without such a design. */
bool cs_brief_is_new(const struct cs_brief_marks *marks, const char *subject);

#endif
