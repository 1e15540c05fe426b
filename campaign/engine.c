/* campaign/engine.c: runs replications. */
#include "campaign/engine.h"
#include "campaign/controls.h"
#include "models/actions/actions.h"
#include "models/actions/hazards.h"
#include "models/actions/strikes.h"
#include "models/cluster/years.h"
#include "models/run.h"
#include "models/world.h"

#include <string.h>

/* A campaign is about any years, and not about those that follow a certain day: what the design
 * says to run out on a date does not. That it runs out at all is a hazard, if somebody says how
 * often. */
static const struct cs_design *without_dates(struct cs_arena *arena, const struct cs_design *design)
{
    struct cs_design *copy = CS_NEW(arena, struct cs_design);
    *copy = *design;
    copy->accounts = CS_NEW_ARRAY(arena, struct cs_account, (size_t)design->n_accounts + 1);
    for (int i = 0; i < design->n_accounts; i++) {
        copy->accounts[i] = design->accounts[i];
        copy->accounts[i].expires = CS_MOMENT_NEVER;
    }
    if (design->xprotect.certificates != nullptr) {
        copy->xprotect.certificates = CS_NEW_ARRAY(arena, struct cs_certificate,
                                                   (size_t)design->n_nodes);
        for (int i = 0; i < design->n_nodes; i++) {
            copy->xprotect.certificates[i] = design->xprotect.certificates[i];
            copy->xprotect.certificates[i].expires = CS_MOMENT_NEVER;
        }
    }
    return copy;
}

/* A replication starts with everything working. Where a repair takes long, that is forgotten only
 * after several repairs; and where the part also wears out, after several of its lives. */
static cs_time repairs_settle(const struct cs_design *design)
{
    const double notable = 0.01; /* share of the time in which a part is broken */
    double longest = 0.0;
    for (int h = 0; h < design->n_hazards; h++) {
        const struct cs_hazard *hazard = &design->hazards[h];
        if (!hazard->never && hazard->n_repairs > 0) {
            double repair = (double)cs_dist_mean(&hazard->repair.dist);
            double cycle = repair + (double)cs_dist_mean(&hazard->every.dist);
            bool ages = hazard->every.dist.family != CS_DIST_EXPONENTIAL &&
                        repair > notable * cycle;
            double settles = 5.0 * (ages ? cycle : repair);
            longest = settles > longest ? settles : longest;
        }
    }
    return longest < (double)(20 * CS_YEAR) ? (cs_time)longest / CS_DAY * CS_DAY : 20 * CS_YEAR;
}

/* A role leaves the node that is lost. After twice the time that a node lasts nearly every role has
 * done so, and with it what it has to do with the age of its node is as it stays. */
cs_time cs_campaign_settles(const struct cs_design *design)
{
    double losses = 0.0, others = 0.0; /* of nodes, and of what a node has, a microsecond */
    bool wears = false;
    for (int h = 0; h < design->n_hazards; h++) {
        const struct cs_hazard *hazard = &design->hazards[h];
        if (!hazard->never && cs_hazard_of_node(hazard) != CS_NONE) {
            double often = 1.0 / ((double)cs_dist_mean(&hazard->every.dist) + 1.0);
            losses += cs_hazard_takes_node(hazard) ? often : 0.0;
            others += often;
            wears = wears || hazard->every.dist.family != CS_DIST_EXPONENTIAL;
        }
    }
    double life = (double)design->n_nodes / (losses > 0.0 ? losses : others);
    cs_time least = repairs_settle(design);
    least = least > 30 * CS_DAY ? least : 30 * CS_DAY;
    if (!wears || design->n_nodes == 1) {
        return least;
    }
    return least + (life < (double)CS_TIME_MAX / 4.0 ? 2 * (cs_time)life : CS_TIME_MAX / 2);
}

/* A target for live video holds for every camera, so the years follow the cameras of the recording
 * server that single failures stop for longest. */
static void choose_camera(struct cs_campaign *campaign, const struct cs_world *w)
{
    const struct cs_measures *m = campaign->measures;
    const bool has_target = m->first_video < m->end_video;
    campaign->camera = has_target ? w->clients[w->recordings_from].component : CS_NONE;
    if (!has_target ||
        m->pools.list[m->pools.list[m->pools.class_of[w->recordings_from]].whole].n_classes == 0) {
        return;
    }
    struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
    const struct cs_single_costs *costs = cs_single_costs_find(arena, campaign);
    double *shares = CS_NEW_ARRAY(arena, double, (size_t)m->n_services);
    for (const struct cs_single_cost *it = costs->list; it < costs->list + costs->count; it++) {
        const cs_time every = cs_dist_mean(&w->design->hazards[it->hazard].every.dist);
        shares[it->service] += it->downtime / ((double)every + 1.0);
    }
    int worst = w->recordings_from;
    for (int s = worst; s < w->recordings_to && costs->covers[worst]; s++) {
        worst = !costs->covers[s] || shares[s] > shares[worst] ? s : worst;
    }
    campaign->camera = w->clients[worst].component;
    cs_arena_free(arena);
}

struct cs_campaign *cs_campaign_new(struct cs_arena *arena, const struct cs_scenario *scenario,
                                    const struct cs_campaign_options *options)
{
    cs_models_prepare();
    struct cs_campaign *campaign = CS_NEW(arena, struct cs_campaign);
    struct cs_scenario *quiet = CS_NEW(arena, struct cs_scenario);
    *quiet = *scenario;
    quiet->n_actions = quiet->n_expectations = 0;
    quiet->design = without_dates(arena, scenario->design);
    campaign->scenario = cs_scenario_with_hazards(arena, quiet);
    campaign->options = *options;
    const struct cs_world *w = cs_world_new(arena, campaign->scenario);
    campaign->measures = cs_measures_new(arena, w);
    choose_camera(campaign, w);
    if (options->method == CS_METHOD_CONTROLLED) {
        campaign->costs = cs_single_costs_find(arena, campaign);
    }
    return campaign;
}

static bool has_periods(const struct cs_measures *m, int slot)
{
    const struct cs_service_target *target = m->targets[slot / CS_PERIODS];
    return target != nullptr && target->uptimes[slot % CS_PERIODS].ppm > 0;
}

static struct cs_period_counts **new_periods(struct cs_arena *arena, const struct cs_measures *m)
{
    const int slots = m->n_services * CS_PERIODS;
    struct cs_period_counts **all = nullptr;
    for (int s = 0; s < slots; s++) {
        if (has_periods(m, s)) {
            all = all != nullptr ? all
                                 : CS_NEW_ARRAY(arena, struct cs_period_counts *, (size_t)slots);
            all[s] = CS_NEW(arena, struct cs_period_counts);
        }
    }
    return all;
}

static struct cs_period_clock *new_clocks(struct cs_arena *arena, const struct cs_measures *m,
                                          cs_time replication)
{
    const int slots = m->n_services * CS_PERIODS;
    struct cs_period_clock *all = CS_NEW_ARRAY(arena, struct cs_period_clock, (size_t)slots + 1);
    for (int s = 0; s < slots; s++) {
        if (has_periods(m, s)) {
            all[s].length = CS_YEAR / cs_periods_a_year(s % CS_PERIODS);
            all[s].whole = replication / all[s].length;
        }
    }
    return all;
}

struct cs_tally *cs_campaign_tally(struct cs_arena *arena, const struct cs_campaign *campaign)
{
    struct cs_tally *tally = cs_tally_new(arena, campaign->measures->n_services,
                                          campaign->measures->n_causes);
    cs_tally_use_pools(arena, tally, &campaign->measures->pools);
    tally->has_types = campaign->measures->has_typed_limits;
    tally->periods = new_periods(arena, campaign->measures);
    tally->listed = cs_campaign_subject(campaign);
    tally->is_weighted = cs_campaign_is_weighted(campaign);
    return tally;
}

struct cs_engine *cs_engine_new(struct cs_arena *arena, const struct cs_campaign *campaign)
{
    return cs_engine_with_blockers(arena, campaign, CS_TRACE_FOR_TARGETS);
}

struct cs_engine *cs_engine_with_blockers(struct cs_arena *arena,
                                          const struct cs_campaign *campaign,
                                          enum cs_traced_blockers which)
{
    struct cs_engine *engine = CS_NEW(arena, struct cs_engine);
    engine->campaign = campaign;
    engine->w = cs_world_with_blockers(arena, campaign->scenario, which);
    cs_hazards_use(engine->w, arena);
    engine->w->counted_from = campaign->options.warm_up;
    engine->w->horizon = campaign->options.warm_up + campaign->options.replication;
    /* The names of one world are not those of another, and the observer compares pointers. */
    const struct cs_measures *measures = cs_measures_unpooled(arena, engine->w);
    engine->observer = cs_observer_new(arena, engine->w, measures);
    engine->observer->camera = campaign->camera;
    engine->sample = cs_sample_new(arena, measures->n_services, measures->n_causes);
    engine->sample->clocks = new_clocks(arena, measures, campaign->options.replication);
    engine->w->kernel.sink = cs_observer_see;
    engine->w->kernel.sink_argument = engine->observer;
    engine->w->kernel.brief = true;
    engine->w->outages_only = true;
    if (cs_campaign_is_weighted(campaign)) {
        engine->trouble = cs_trouble_new(arena, engine);
        engine->splitting = cs_splitting_new(arena, engine);
    } else if (campaign->options.method == CS_METHOD_CONTROLLED) {
        engine->controls = cs_controls_new(arena, campaign, engine->w);
    }
    return engine;
}

/* ---- Snapshots ---- */

static size_t bytes_of_services(const struct cs_engine *engine)
{
    return ((size_t)engine->observer->measures->n_services + 1) * sizeof(struct cs_outage_run);
}

static size_t count_charges(const struct cs_observer *o)
{
    return o->charges == nullptr ? 0 : (size_t)o->measures->n_services;
}

struct cs_snapshot cs_snapshot_new(struct cs_arena *arena, const struct cs_engine *engine)
{
    return (struct cs_snapshot){
        .world = cs_arena_take(arena, engine->w->bytes),
        .services = cs_arena_take(arena, bytes_of_services(engine)),
        .charges = CS_NEW_ARRAY(arena, struct cs_charges, count_charges(engine->observer) + 1)};
}

void cs_snapshot_save(const struct cs_engine *engine, struct cs_snapshot *snapshot)
{
    const struct cs_observer *o = engine->observer;
    memcpy(snapshot->world, engine->w->block, engine->w->bytes);
    memcpy(snapshot->services, o->services, bytes_of_services(engine));
    for (size_t s = 0; s < count_charges(o); s++) {
        snapshot->charges[s] = o->charges[s];
    }
    snapshot->nodes_up = o->nodes_up;
    snapshot->alone_since = o->alone_since;
    if (engine->replay != nullptr) {
        snapshot->trace = *engine->replay->trace;
    }
}

void cs_snapshot_restore(struct cs_engine *engine, const struct cs_snapshot *snapshot)
{
    struct cs_observer *o = engine->observer;
    cs_world_restore(engine->w, snapshot->world);
    memcpy(o->services, snapshot->services, bytes_of_services(engine));
    for (size_t s = 0; s < count_charges(o); s++) {
        o->charges[s] = snapshot->charges[s];
    }
    o->nodes_up = snapshot->nodes_up;
    o->alone_since = snapshot->alone_since;
    if (engine->replay != nullptr) {
        *engine->replay->trace = snapshot->trace; /* what a copy did has not happened */
    }
}

/* ---- Replications ---- */

void cs_engine_free(struct cs_engine *engine)
{
    cs_observer_free(engine->observer);
}

static void run_one(struct cs_engine *engine, uint32_t replication, struct cs_tally *tally)
{
    struct cs_world *w = engine->w;
    const struct cs_campaign_options *options = &engine->campaign->options;
    cs_world_reset(w, options->seed, replication);
    w->kernel.state->seq = 1; /* where run.begin would stand */
    cs_sample_begin(engine->sample, tally);
    cs_observer_begin(engine->observer, engine->sample, options->warm_up, replication);
    cs_actions_place(w);
    if (engine->controls != nullptr) {
        cs_controls_begin(engine->controls);
    }
    cs_hazards_place(w);
    struct cs_due_event event;
    if (engine->trouble != nullptr) {
        cs_trouble_run(engine);
    }
    while (cs_kernel_next(&w->kernel, w->horizon, &event)) {
        cs_world_step(w, &event);
    }
    cs_observer_end(engine->observer, w->horizon);
    for (int h = 0; h < cs_world_hazards(w); h++) {
        tally->strikes[h] += w->hazards[h].strikes;
        engine->sample->rates[CS_COUNTED_STRIKES] += w->hazards[h].strikes;
    }
    tally->events += w->kernel.state->events;
    if (engine->controls != nullptr) {
        cs_controls_end(engine->controls, engine->sample);
    }
    cs_sample_end(engine->sample);
}

void cs_engine_run(struct cs_engine *engine, uint32_t first, uint32_t count, struct cs_tally *tally)
{
    for (uint32_t i = 0; i < count; i++) {
        run_one(engine, first + i, tally);
    }
}
