/* reports/pictures/lanes.h: the timeline as lanes of bars: what each thing was, from when to when,
 * and what was done to it. Every picture of the timeline is drawn from here. */
#ifndef CS_LANES_H
#define CS_LANES_H

#include "language/language.h"
#include "reports/story/story.h"
#include "reports/story/told_actions.h"

/* How a state feels to whoever depends on the thing: the colour of its bar. */
enum cs_tone {
    CS_TONE_GOOD,    /* does its work */
    CS_TONE_PENDING, /* on its way up or down */
    CS_TONE_BAD,     /* broken, or not there for those who need it */
    CS_TONE_OFF,     /* at rest on purpose, or not its turn */
    CS_TONE_CALM,    /* paused, partly there: good for the moment */
    CS_TONES
};

/* In the order in which a reader wants them. */
enum cs_lane_kind {
    CS_LANE_CLIENT,
    CS_LANE_ROLE,
    CS_LANE_RESOURCE,
    CS_LANE_DATABASE,
    CS_LANE_COMPONENT,
    CS_LANE_NODE, /* as the cluster sees it */
    CS_LANE_HOST, /* its hardware and operating system; computers too */
    CS_LANE_NETWORK,
    CS_LANE_DISK,
    CS_LANES
};

/* What the lanes of a kind are called together, and what a tone means, for readers. */
enum cs_fixed_text cs_lanes_title(enum cs_lane_kind kind);

/* Whether a short report has lanes of this kind: of what people use, of roles and of nodes. */
bool cs_lanes_are_brief(enum cs_lane_kind kind);

enum cs_fixed_text cs_tone_title(enum cs_tone tone);

/* A bar. Bars of a lane follow each other without a gap or overlap, and none is empty. */
struct cs_bar {
    cs_time from, to;
    const char *state; /* "Online" */
    const char
        *holder; /* of a role its owner, of a disk who holds it; NULL: nobody, or no matter */
    enum cs_tone tone;
    uint64_t seq; /* the record that it began with */
};

struct cs_lane {
    const char *id;    /* the subject: "group/SQL" */
    const char *label; /* "role SQL" */
    enum cs_lane_kind kind;
    struct cs_bar *bars;
    size_t count, room;
};

/* What it is called where a heading says of which kind it is: "SQL", "Recording Server REC1". */
const char *cs_lane_name(const struct cs_lane *lane);

/* A fault, repair or action: where it struck. */
struct cs_mark {
    const struct cs_record *record;
    size_t lane;   /* SIZE_MAX: no lane of its own */
    size_t number; /* of what was done; 0: not in its list */
};

struct cs_lanes {
    struct cs_lane *list;
    size_t count;
    struct cs_mark *marks; /* by time */
    size_t n_marks;
    const struct cs_told_actions *actions; /* what the marks' numbers stand for */
    cs_time horizon;
    const cs_time *zero; /* of the clock that its axis shows; NULL: that of the trace */
};

/* The lanes of a run, by kind and then in the order of the trace. What the trace says nothing of
 * has none. */
struct cs_lanes *cs_lanes_make(const struct cs_story *story, const struct cs_outages *outages);

#endif
