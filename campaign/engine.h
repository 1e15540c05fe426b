/* campaign/engine.h: what makes replications; for the files of this folder alone. */
#ifndef CS_ENGINE_H
#define CS_ENGINE_H

#include "campaign/campaign.h"
#include "campaign/measure.h"
#include "models/blockers/tracing.h"
#include "sim/trace/trace.h"

struct cs_engine {
    const struct cs_campaign *campaign;
    struct cs_world *w;
    struct cs_observer *observer;
    struct cs_sample *sample;
    struct cs_trouble *trouble;     /* NULL: plain replication */
    struct cs_splitting *splitting; /* the same */
    struct cs_controls *controls;   /* NULL: no control variates */
    struct cs_replay *replay;       /* NULL: nobody looks on */
};

/* cs_engine_new, whose world emits only the blockers that targets need, with another choice. */
struct cs_engine *cs_engine_with_blockers(struct cs_arena *arena,
                                          const struct cs_campaign *campaign,
                                          enum cs_traced_blockers which);

/* A replication that is run again for one of its outages. */
struct cs_replay {
    struct cs_trace *trace; /* what led to it */
    const struct cs_worst *outage;
    bool met; /* and there the run ends */
};

/* A state of a run to which it can return: the world, what was seen of the services, and of a
 * replay the trace. What the sample has counted meanwhile is the caller's. */
struct cs_snapshot {
    char *world;
    struct cs_outage_run *services;
    struct cs_charges *charges;
    int nodes_up;
    cs_time alone_since;
    struct cs_trace trace;
};
struct cs_snapshot cs_snapshot_new(struct cs_arena *arena, const struct cs_engine *engine);
void cs_snapshot_save(const struct cs_engine *engine, struct cs_snapshot *snapshot);
void cs_snapshot_restore(struct cs_engine *engine, const struct cs_snapshot *snapshot);

/* ---- replay.c ---- */

/* Whether the outage was met. */
bool cs_replay_has_met(struct cs_engine *engine);

/* ---- trouble.c: the plain run that copies are taken from ---- */

struct cs_trouble {
    struct cs_snapshot before; /* it is tried in copies */
    struct cs_stream coin;     /* what the method draws */
    bool under_way;
    int out_before;  /* services that were out before it: a design may have some for good */
    cs_time changed; /* when something last failed or was mended */
    cs_time memory;  /* for so long the cluster remembers: failovers are counted in a period */
};

struct cs_trouble *cs_trouble_new(struct cs_arena *arena, const struct cs_engine *engine);

/* Runs a replication, whose first instant is prepared, up to the horizon; of a replay, up to the
 * end of the copy that had the outage. */
void cs_trouble_run(struct cs_engine *engine);

/* Whether nothing is left of it before what happens next: all is mended, the cluster has forgotten
 * it, and everything that worked before works again. */
bool cs_trouble_is_over(const struct cs_engine *engine, cs_time next);

/* When the last of all that is being mended will be; 0 when nothing is. */
cs_time cs_trouble_mended(const struct cs_engine *engine);

/* A copy has come to the end of the trouble, or to the horizon: what is out until then counts. */
void cs_trouble_end_copy(struct cs_engine *engine);

static inline bool cs_is_strike(const struct cs_due_event *event)
{
    return event->cast == CS_CAST_HAZARD && event->trigger == CS_HAZARD_ON_STRIKE;
}

/* A failure strikes or is mended; not: somebody looks at the roles. */
static inline bool cs_is_failure(const struct cs_due_event *event)
{
    return event->cast == CS_CAST_HAZARD && event->trigger <= CS_HAZARD_ON_MENDED;
}

/* ---- splitting.c: runs a trouble in copies that begin where the world is now ---- */

struct cs_splitting *cs_splitting_new(struct cs_arena *arena, struct cs_engine *engine);
void cs_splitting_begin(struct cs_engine *engine); /* a replication */
void cs_splitting_note(struct cs_engine *engine, const struct cs_due_event *event);
void cs_splitting_try(struct cs_engine *engine);

/* ---- stakes.c ---- */

/* What is lost by each failure while another one lasts, in microseconds of the first hours: by the
 * place of the other times the number of all, plus its own. 0 where nobody knows. */
double *cs_stakes_ask(struct cs_arena *arena, struct cs_engine *engine);

#endif
