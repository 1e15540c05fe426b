/* A world whose scenario has empty places for actions, and the campaigns' observer of outages. */
#include "study/simulator.h"

#include <string.h>

#include "models/actions/actions.h"
#include "models/actions/hazards.h"
#include "models/actions/runbook.h"
#include "models/world.h"
#include "study/placement.h"

struct cs_simulator {
    struct cs_scenario scenario;
    const struct cs_design *designed;
    struct cs_design placed;        /* the scenario's design */
    bool is_placed;                 /* otherwise than designed */
    struct cs_action_spec *actions; /* the scenario's; the first `used` are injected */
    size_t used;
    bool has_followers; /* some action has ever waited for another one */
    struct cs_world *world;
    struct cs_observer *observer;
    struct cs_sample sample;    /* the observer counts failovers in it */
    struct cs_downtime *ended;  /* by service: the outages that are over */
    struct cs_saved_run *start; /* of replication 0: restoring it is cheaper than making it */
    cs_sink *sink;
    void *sink_argument;
};

struct cs_saved_run {
    void *world, *observed, *ended;
    struct cs_sample sample;
    size_t used;
};

/* A service that returns and is lost again at the same instant has one outage. */
static void add_outage(struct cs_downtime *downtime, cs_time from, cs_time to)
{
    downtime->from = downtime->total > 0 && from == downtime->to ? downtime->from : from;
    downtime->to = to;
    downtime->total += to - from;
    const cs_time length = to - downtime->from;
    const bool was_longest = from - downtime->from == downtime->longest;
    if (length > downtime->longest) {
        downtime->second = was_longest ? downtime->second : downtime->longest;
        downtime->longest = length;
    } else if (!was_longest && length > downtime->second) {
        downtime->second = length;
    }
}

static void on_outage(void *context, int service, cs_time from, cs_time to)
{
    const struct cs_simulator *simulator = context;
    add_outage(&simulator->ended[service], from, to);
    simulator->ended[service].tasks |= cs_tasks_since(simulator->world, from);
}

static void see(void *argument, const struct cs_record *record)
{
    const struct cs_simulator *simulator = argument;
    cs_observer_see(simulator->observer, record);
    if (simulator->sink != nullptr) {
        simulator->sink(simulator->sink_argument, record);
    }
}

static size_t services(const struct cs_simulator *simulator)
{
    return (size_t)simulator->observer->measures->n_services;
}

struct cs_simulator *cs_simulator_new(struct cs_arena *arena, const struct cs_scenario *scenario,
                                      size_t room)
{
    struct cs_simulator *simulator = CS_NEW(arena, struct cs_simulator);
    simulator->actions = CS_NEW_ARRAY(arena, struct cs_action_spec,
                                      room + cs_count_operator_actions(scenario->design));
    for (size_t i = 0; i < room; i++) {
        simulator->actions[i] = cs_no_action();
        simulator->actions[i].id = cs_injected_id(arena, i);
    }
    simulator->scenario = *scenario;
    simulator->designed = scenario->design;
    simulator->placed = *scenario->design;
    simulator->placed.groups = CS_COPY_ARRAY(arena, scenario->design->groups,
                                             (size_t)scenario->design->n_groups);
    simulator->scenario.design = &simulator->placed;
    cs_tasks_add(&simulator->scenario, simulator->actions, (int)room);
    simulator->scenario.hazard_steps = nullptr;
    cs_models_prepare();
    struct cs_world *w = simulator->world = cs_world_new(arena, &simulator->scenario);
    simulator->observer = cs_observer_new(arena, w, cs_measures_unpooled(arena, w));
    simulator->observer->on_outage = on_outage;
    simulator->observer->context = simulator;
    simulator->ended = CS_NEW_ARRAY(arena, struct cs_downtime, services(simulator) + 1);
    w->kernel.sink = see;
    w->kernel.sink_argument = simulator;
    w->kernel.brief = true;
    w->outages_only = true;
    cs_simulator_begin(simulator, 0);
    simulator->start = cs_simulator_save(arena, simulator);
    return simulator;
}

void cs_simulator_free(struct cs_simulator *simulator)
{
    cs_observer_free(simulator->observer);
}

void cs_simulator_place(struct cs_simulator *simulator, const struct cs_placement *placement)
{
    cs_place_roles(simulator->designed, placement, simulator->placed.groups);
    struct cs_mirror *mirror = &simulator->placed.infrastructure.mirror;
    const char *first = mirror->arrays[0].name;
    *mirror = cs_mirror_placed(simulator->designed, placement);
    if (mirror->arrays[0].name != first) {
        const char **names = simulator->world->names.array;
        const char *name = names[0];
        names[0] = names[1];
        names[1] = name;
    }
    simulator->placed.pair.leader = cs_leader_placed(simulator->designed, placement);
    simulator->is_placed = placement != nullptr;
}

void cs_simulator_begin(struct cs_simulator *simulator, uint32_t replication)
{
    struct cs_world *w = simulator->world;
    if (replication == 0 && simulator->start != nullptr && !simulator->is_placed) {
        cs_simulator_restore(simulator, simulator->start);
        return;
    }
    cs_world_reset(w, simulator->scenario.seed, replication);
    w->kernel.state->seq = 1; /* where run.begin would stand */
    w->g->observing = CS_NONE;
    cs_observer_begin(simulator->observer, &simulator->sample, 0, replication);
    simulator->observer->counts = false;
    simulator->used = 0;
    simulator->sample = (struct cs_sample){0};
    memset(simulator->ended, 0, services(simulator) * sizeof *simulator->ended);
}

void cs_simulator_inject(struct cs_simulator *simulator, struct cs_injection injection)
{
    CS_ASSERT(injection.at > cs_world_now(simulator->world));
    for (size_t step = 0; step < injection.operation->n_steps; step++) {
        CS_ASSERT(simulator->used < (size_t)simulator->scenario.first_task);
        struct cs_action_spec *action = &simulator->actions[simulator->used];
        const char *id = action->id;
        *action = cs_injected_action(&injection, step, simulator->used);
        action->id = id;
        cs_place_action(simulator->designed, &simulator->placed.infrastructure.mirror, action);
        if (action->when == CS_WHEN_AT) {
            cs_action_place(simulator->world, (uint32_t)simulator->used);
        }
        simulator->has_followers |= action->when != CS_WHEN_AT;
        simulator->used++;
    }
    if (simulator->has_followers) {
        for (int i = (int)simulator->used; i < simulator->scenario.first_task; i++) {
            simulator->actions[i].when = CS_WHEN_AT;
        }
        cs_actions_link(simulator->world);
    }
}

void cs_simulator_staff(struct cs_simulator *simulator, cs_time reaction)
{
    cs_because(&simulator->world->kernel, 0);
    cs_tasks_begin(simulator->world, reaction);
}

void cs_simulator_lose_data(struct cs_simulator *simulator, const struct cs_hazard *hazard,
                            enum cs_data_fate fate)
{
    cs_because(&simulator->world->kernel, 0);
    cs_restores_begin(simulator->world, hazard, fate);
}

void cs_simulator_start_roles(struct cs_simulator *simulator)
{
    cs_because(&simulator->world->kernel, 0);
    cs_task_start_roles(simulator->world);
}

bool cs_simulator_advance(struct cs_simulator *simulator, cs_time until)
{
    return cs_run_advance(simulator->world, until, CS_SIMULATOR_EVENTS) == CS_RUN_HORIZON;
}

struct cs_saved_run *cs_simulator_save(struct cs_arena *arena, const struct cs_simulator *simulator)
{
    struct cs_saved_run *saved = CS_NEW(arena, struct cs_saved_run);
    saved->world = cs_arena_grow(arena, simulator->world->block, simulator->world->bytes,
                                 simulator->world->bytes, 1);
    saved->observed = CS_COPY_ARRAY(arena, simulator->observer->services, services(simulator));
    saved->ended = CS_COPY_ARRAY(arena, simulator->ended, services(simulator));
    saved->sample = simulator->sample;
    saved->used = simulator->used;
    return saved;
}

void cs_simulator_restore(struct cs_simulator *simulator, const struct cs_saved_run *saved)
{
    cs_world_restore(simulator->world, saved->world);
    memcpy(simulator->observer->services, saved->observed,
           services(simulator) * sizeof *simulator->observer->services);
    memcpy(simulator->ended, saved->ended, services(simulator) * sizeof *simulator->ended);
    simulator->used = saved->used;
    simulator->sample = saved->sample;
}

const struct cs_measures *cs_simulator_measures(const struct cs_simulator *simulator)
{
    return simulator->observer->measures;
}

struct cs_downtime cs_simulator_downtime(const struct cs_simulator *simulator, int service)
{
    const struct cs_outage_run *run = &simulator->observer->services[service];
    struct cs_downtime downtime = simulator->ended[service];
    if (run->out) {
        add_outage(&downtime, run->since, cs_world_now(simulator->world));
        downtime.lasts = true;
    }
    return downtime;
}

bool cs_simulator_refused_failover(const struct cs_simulator *simulator)
{
    return simulator->sample.rates[CS_COUNTED_REFUSED] > 0;
}

cs_nodes cs_simulator_owners(const struct cs_simulator *simulator)
{
    const struct cs_world *w = simulator->world;
    cs_nodes nodes = 0;
    for (int g = 0; g < w->design->n_groups; g++) {
        nodes |= w->groups[g].owner == CS_NONE ? 0 : cs_one(w->groups[g].owner);
        nodes |= w->groups[g].target == CS_NONE ? 0 : cs_one(w->groups[g].target);
    }
    return nodes;
}

const struct cs_world *cs_simulator_world(const struct cs_simulator *simulator)
{
    return simulator->world;
}

void cs_simulator_listen(struct cs_simulator *simulator, cs_sink *sink, void *argument)
{
    simulator->world->outages_only = sink == nullptr;
    simulator->sink = sink;
    simulator->sink_argument = argument;
}
