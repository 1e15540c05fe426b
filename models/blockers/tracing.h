/* models/blockers/tracing.h: emits the blockers of each service when they change. */
#ifndef CS_BLOCKERS_TRACING_H
#define CS_BLOCKERS_TRACING_H

#include "models/blockers/blockers.h"

enum cs_traced_blockers {
    CS_TRACE_NO_BLOCKERS,
    /* Only of services whose target tells types of failure apart, and only where failures can
     * overlap. Any other outage counts for the failure that began it. */
    CS_TRACE_FOR_TARGETS,
    CS_TRACE_ALL_BLOCKERS
};

/* Does not change in a run. */
struct cs_tracer {
    struct cs_traced {
        const char *subject;
        struct cs_blocked service;
    } *list;
    int count;
    bool only_overlaps; /* of random failures */
};

/* For a world that has its names. It is the arena's; NULL if there is nothing to trace. */
const struct cs_tracer *cs_tracer_new(struct cs_arena *arena, const struct cs_world *w,
                                      enum cs_traced_blockers which);

/* To be called before and after each event of a world with a tracer. */
void cs_tracer_before(struct cs_world *w, const struct cs_due_event *event);
void cs_tracer_look(struct cs_world *w);

#endif
