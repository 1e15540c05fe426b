/* models/run.h: one run of a scenario, from its seed to its trace. */
#ifndef CS_RUN_H
#define CS_RUN_H

#include "models/design/design.h"
#include "sim/kernel/machine.h"
#include "sim/trace/record.h"

struct cs_world;

/* How a run is made. Everything zero runs the scenario with the seed 0 up to its own horizon, and
 * tells nobody. */
struct cs_run_options {
    uint64_t seed;
    uint32_t replication;  /* which of the independent runs of this seed */
    cs_time until;         /* the horizon, microseconds; 0: the scenario's own */
    bool eager;            /* every heartbeat, poll and renewal is executed and told */
    uint64_t permute;      /* 0, or which other order simultaneous events have (struct cs_queue) */
    cs_sink *sink;         /* takes each record as it is made; NULL: records are only counted */
    void *sink_argument;
    uint64_t event_limit;  /* the run stops after so many events; 0: never */
    /* What was changed from outside, for who would repeat the run: "set=Cluster.X=0", a line for
     * each option of the command line; NULL: nothing. */
    const char *changes;
    uint64_t *row_uses;    /* NULL, or the kernel's counters of the tables' rows (cs_kernel) */
    /* As in struct cs_world. The sink gets no declarations, and no texts for people. */
    bool outages_only;
    /* The trace leaves out that recording servers wait for the Management Server and reconnect,
     * which changes no service, and which of them an operator doesn't reach. */
    bool skips_reconnects;
    bool watches_cameras; /* it tells the latter all the same */
    bool is_unexplained; /* only figures and verdicts count: just the blockers that targets need */
    bool notes_left_out; /* the trace names the actions that an early `until` leaves out */
    /* What cs_run_declare returned, if the sink has those records already; else 0. */
    uint64_t declared;
    /* NULL, or what cs_run_world returned for this scenario: the run then makes no world anew. */
    struct cs_world *world;
};

enum cs_run_end {
    CS_RUN_HORIZON, /* the end of the time asked for */
    CS_RUN_LIMIT    /* event_limit was reached, or 100,000 events at one instant */
};

struct cs_run_summary {
    enum cs_run_end end;
    uint64_t records; /* all of them, run.end included */
    uint64_t events;
    uint64_t refused; /* actions without effect that were to have one */
    cs_time ended_at;
};

/* Runs `scenario`, which must be complete (cs_design_complete) and without mistakes. What the run
 * needs is the arena's. `summary` may be NULL. Returns how the run ended. */
enum cs_run_end cs_run(struct cs_arena *arena, const struct cs_scenario *scenario,
                       const struct cs_run_options *options, struct cs_run_summary *summary);

/* A world for several runs, one after the other, whose options differ only in seed, replication and
 * sink. It is the arena's. */
struct cs_world *cs_run_world(struct cs_arena *arena, const struct cs_scenario *scenario,
                              const struct cs_run_options *options);

/* Gives the sink only the head of the trace. Returns how many of its records are the same in every
 * replication: all before the initial states, of which votes are a matter of chance. */
uint64_t cs_run_declare(struct cs_arena *arena, const struct cs_scenario *scenario,
                        const struct cs_run_options *options);

/* Executes the events of a world (models/world.h) up to and including `until`, which is not before
 * its present, and moves the clock there. With CS_RUN_LIMIT the clock stays at the last event;
 * `event_limit` counts from the start of the run, 0: none. */
enum cs_run_end cs_run_advance(struct cs_world *w, cs_time until, uint64_t event_limit);

/* Prepares the machines for use; more than once does no harm. cs_run calls it, but whoever makes
 * runs in several threads must call it before the first of them starts. */
void cs_models_prepare(void);

/* The machines that have a table of states, for documentation, lint and coverage. */
extern const struct cs_machine *const cs_model_machines[];
extern const size_t cs_model_machine_count;

/* How many rows all tables have, and the row that the counter `index` of cs_run_options.row_uses is
 * about: its machine, and its place in that machine's table. */
size_t cs_model_row_count(void);
const struct cs_machine *cs_model_row(size_t index, size_t *row);

#endif
