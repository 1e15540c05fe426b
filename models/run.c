/* models/run.c: see run.h. */
#include "models/run.h"

#include "models/actions/actions.h"
#include "models/actions/strikes.h"
#include "models/declare.h"
#include "models/pending.h"
#include "models/placeholder.h"
#include "models/xprotect/clients.h"
#include "models/world.h"

size_t cs_model_row_count(void)
{
    size_t count = 0;
    for (size_t i = 0; i < cs_model_machine_count; i++) {
        count += cs_model_machines[i]->n_rows;
    }
    return count;
}

const struct cs_machine *cs_model_row(size_t index, size_t *row)
{
    size_t i = 0;
    while (index >= cs_model_machines[i]->n_rows) {
        index -= cs_model_machines[i++]->n_rows;
        CS_ASSERT(i < cs_model_machine_count);
    }
    *row = index;
    return cs_model_machines[i];
}

/* More at one instant is a circle without time: retries without delay of what takes none. */
enum { EVENTS_AT_AN_INSTANT = 100000 };

enum cs_run_end cs_run_advance(struct cs_world *w, cs_time until, uint64_t event_limit)
{
    struct cs_due_event event;
    cs_time instant = -1;
    uint64_t since = 0;
    while (cs_queue_next(w->kernel.queue) <= until) {
        if (cs_queue_next(w->kernel.queue) != instant) {
            instant = cs_queue_next(w->kernel.queue);
            since = w->kernel.state->events;
        }
        if (w->kernel.state->events - since >= EVENTS_AT_AN_INSTANT) {
            return CS_RUN_LIMIT;
        }
        if (event_limit != 0 && w->kernel.state->events >= event_limit) {
            return CS_RUN_LIMIT;
        }
        if (!cs_kernel_next(&w->kernel, until, &event)) {
            break;
        }
        cs_world_step(w, &event);
    }
    w->kernel.state->now_us = until;
    return CS_RUN_HORIZON;
}

struct cs_world *cs_run_world(struct cs_arena *arena, const struct cs_scenario *scenario,
                              const struct cs_run_options *options)
{
    cs_models_prepare();
    return cs_world_with_blockers(arena, scenario,
                                  options->outages_only     ? CS_TRACE_NO_BLOCKERS
                                  : options->is_unexplained ? CS_TRACE_FOR_TARGETS
                                                            : CS_TRACE_ALL_BLOCKERS);
}

/* A world at time 0 whose scenario is declared. */
static struct cs_world *begin(struct cs_arena *arena, const struct cs_scenario *scenario,
                              const struct cs_run_options *options,
                              struct cs_placeholder_filter *filter)
{
    struct cs_world *w = options->world != NULL ? options->world
                                                : cs_run_world(arena, scenario, options);
    w->eager = options->eager;
    w->kernel.brief = options->outages_only;
    w->outages_only = options->outages_only || options->skips_reconnects;
    w->watches_cameras = options->watches_cameras;
    w->horizon = options->until > 0 ? options->until : scenario->until;
    w->kernel.sink = options->sink;
    w->kernel.sink_argument = options->sink_argument;
    *filter = (struct cs_placeholder_filter){.arena = arena,
                                             .sink = options->sink,
                                             .sink_argument = options->sink_argument,
                                             .skipped = options->declared};
    if (cs_is_read(&w->kernel) && cs_hides_placeholder(scenario)) {
        w->kernel.sink = cs_placeholder_filter_see;
        w->kernel.sink_argument = filter;
    }
    w->kernel.row_uses = options->row_uses;
    w->kernel.permute = options->permute;
    cs_world_reset(w, options->seed, options->replication);
    if (options->outages_only) {
        w->kernel.state->seq = 1; /* where run.begin would stand */
    } else if (options->declared == 0) {
        cs_declare_scenario(w, options->seed, options->changes);
    } else {
        w->kernel.state->seq = options->declared;
    }
    return w;
}

uint64_t cs_run_declare(struct cs_arena *arena, const struct cs_scenario *scenario,
                        const struct cs_run_options *options)
{
    struct cs_placeholder_filter filter;
    struct cs_world *w = begin(arena, scenario, options, &filter);
    uint64_t declared = w->kernel.state->seq - filter.left_out;
    cs_declare_states(w);
    return declared;
}

static enum cs_run_end simulate(struct cs_world *w, uint64_t event_limit)
{
    cs_declare_states(w);
    cs_actions_place(w);
    cs_hazards_place(w);
    if (w->tracer != NULL) {
        cs_tracer_look(w); /* a design may lack a service from the start */
    }
    return cs_run_advance(w, w->horizon, event_limit);
}

static void ignore(void *argument, const struct cs_record *record)
{
    (void)argument;
    (void)record;
}

/* Notes what is wrong or pending at the end. An eager run looks ahead in a second run that isn't:
 * its heartbeats would take long, and would use up the limit of events. */
static void note_end(struct cs_arena *arena, struct cs_world *w,
                     const struct cs_run_options *options)
{
    struct cs_placeholder_filter filter;
    struct cs_world *lazy = w;
    cs_clients_note_addresses(w);
    if (w->scenario->hazard_steps != NULL) {
        return; /* random failures never end */
    }
    if (w->eager) {
        lazy = begin(arena, w->scenario,
                     &(struct cs_run_options){.seed = options->seed,
                                              .replication = options->replication,
                                              .until = options->until,
                                              .permute = options->permute,
                                              .sink = ignore},
                     &filter);
        (void)simulate(lazy, 0);
    }
    cs_pending_tell(w, cs_pending_find(arena, lazy));
}

enum cs_run_end cs_run(struct cs_arena *arena, const struct cs_scenario *scenario,
                       const struct cs_run_options *options, struct cs_run_summary *summary)
{
    static const char *const names[] = {"horizon", "limit"};
    struct cs_placeholder_filter filter;
    struct cs_world *w = begin(arena, scenario, options, &filter);
    enum cs_run_end end = simulate(w, options->event_limit);
    cs_because(&w->kernel, 0);
    if (w->horizon >= scenario->until) {
        cs_actions_missed(w);
        cs_because(&w->kernel, 0);
    } else if (options->notes_left_out && end != CS_RUN_LIMIT) {
        cs_actions_left_out(w);
    }
    const uint64_t refused = w->g->refused;
    if (end != CS_RUN_LIMIT && !options->outages_only) {
        note_end(arena, w, options);
        cs_because(&w->kernel, 0);
    }
    (void)cs_emit(&w->kernel, (struct cs_record){.kind = CS_KIND_RUN_END,
                                                 .subject = w->names.cluster,
                                                 .what = names[end],
                                                 .value = (int64_t)w->kernel.state->seq,
                                                 .has_value = true});
    if (summary != NULL) {
        *summary = (struct cs_run_summary){.end = end,
                                           .records = w->kernel.state->seq - filter.left_out,
                                           .events = w->kernel.state->events,
                                           .refused = refused,
                                           .ended_at = cs_world_now(w)};
    }
    return end;
}
