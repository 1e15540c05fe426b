/* models/world.c: see world.h. */
#include "models/world.h"

#include <string.h>

#include "models/actions/actions.h"
#include "models/actions/defects.h"
#include "models/actions/runbook.h"
#include "models/casts.h"
#include "models/cluster/drain.h"
#include "models/cluster/group.h"
#include "models/cluster/membership.h"
#include "models/cluster/names.h"
#include "models/cluster/network.h"
#include "models/cluster/route.h"
#include "models/cluster/second.h"
#include "models/cluster/start.h"
#include "models/pair/pair.h"
#include "models/sql/database.h"
#include "models/sql/instance.h"
#include "models/sql/replicas.h"
#include "models/xprotect/components.h"

struct cs_world *cs_world_new(struct cs_arena *arena, const struct cs_scenario *scenario)
{
    return cs_world_with_blockers(arena, scenario, CS_TRACE_NO_BLOCKERS);
}

struct cs_world *cs_world_with_blockers(struct cs_arena *arena, const struct cs_scenario *scenario,
                                        enum cs_traced_blockers which)
{
    struct cs_world *w = CS_NEW(arena, struct cs_world);
    w->scenario = scenario;
    w->design = scenario->design;
    cs_properties_index(w, arena);
    cs_route_index(w, arena);
    cs_actions_index(w, arena);
    cs_instances_index(w, arena);
    cs_components_index(w, arena);
    cs_names_index(w, arena);
    cs_name_subjects(w, arena);
    cs_casts_add(w);
    w->tracer = cs_tracer_new(arena, w, which);
    w->bytes = cs_world_lay_out(w, nullptr);
    w->block = cs_arena_take(arena, w->bytes);
    (void)cs_world_lay_out(w, w->block);
    return w;
}

void cs_world_reset(struct cs_world *w, uint64_t seed, uint32_t replication)
{
    cs_kernel_clear(&w->kernel);
    memset(w->g, 0, w->bytes - cs_kernel_bytes(&w->kernel));
    w->g->stepped_at = -1;
    w->g->stale = w->g->stale_role = CS_NONE;
    w->g->renamed_role = CS_SEVERAL;
    cs_tell_news(w, CS_NEWS_OF_SOFTWARE);
    w->g->chance = cs_world_stream(seed, replication, w->names.cluster, "votes");
    cs_properties_reset(w);
    cs_casts_reset(w, seed, replication);
    cs_cluster_arm(w);
}

void cs_world_restore(struct cs_world *w, const void *copy)
{
    size_t kernel = cs_kernel_bytes(&w->kernel);
    cs_kernel_restore(&w->kernel, copy);
    memcpy(w->g, (const char *)copy + kernel, w->bytes - kernel);
}

static void show_roles(struct cs_world *w)
{
    const int only = w->eager ? CS_SEVERAL : w->g->stale_role;
    w->g->stale_role = CS_NONE;
    const int end = only == CS_SEVERAL ? w->design->n_groups : only + 1;
    for (int g = only < 0 ? 0 : only; g < end; g++) {
        if (w->groups[g].stale || w->eager) {
            cs_group_show(w, g);
        }
    }
}

/* What follows from the states is looked at once they are all changed. */
static void look_at_cluster(struct cs_world *w)
{
    unsigned news = w->eager ? CS_NEWS_OF_CLUSTER : w->g->news;
    w->g->news &= (uint16_t)~CS_NEWS_OF_CLUSTER;
    if ((news & CS_NEWS_MEMBERS) != 0) {
        cs_show_nodes(w);
        cs_network_states(w);
        cs_second_look(w);
    }
    if ((news & CS_NEWS_ROLES) != 0) {
        show_roles(w);
    }
    cs_drain_all(w);
}

/* Most of what happens concerns the software of few, or of nobody; all the more since there may be
 * thousands of copies. */
static void look_at_software(struct cs_world *w)
{
    bool concerns_sql = w->eager || (w->g->news & CS_NEWS_OF_SQL) != 0;
    if (concerns_sql) {
        uint64_t cause = w->kernel.state->cause;
        cs_databases_look(w);
        cs_because(&w->kernel, cause);
        w->g->news &= (uint16_t)~CS_NEWS_INSTANCE; /* of no matter for anybody else */
    }
    if (concerns_sql || w->design->sql.n_groups > 0 || w->g->n_unserving != 0) {
        cs_databases_look_at_access(w);
    }
    if (w->eager || w->g->stale != CS_NONE || (w->g->news & CS_NEWS_OF_SOFTWARE) != 0) {
        cs_machines_look(w);
        cs_components_look(w);
        cs_machines_looked(w);
    }
}

/* Most events are those of XProtect's components, which replicas don't depend on. */
static void look_at_replicas(struct cs_world *w)
{
    if (w->design->sql.n_groups > 0 && (w->eager || !w->g->replicas_rest)) {
        const uint64_t told = w->kernel.state->seq;
        cs_availability_look(w);
        w->g->replicas_rest = w->kernel.state->seq == told && (w->g->news & CS_NEWS_OF_SQL) == 0;
    }
}

void cs_world_step(struct cs_world *w, const struct cs_due_event *event)
{
    if (w->tracer != nullptr) {
        cs_tracer_before(w, event);
    }
    uint64_t told = w->kernel.state->seq;
    w->trigger = told + 1;
    cs_casts_deliver(w, event);
    w->g->replicas_rest &= event->cast == CS_CAST_COPY &&
                           (w->g->news & (CS_NEWS_MEMBERS | CS_NEWS_ROLES | CS_NEWS_NAMES |
                                          CS_NEWS_OF_SQL)) == 0;
    if ((w->g->news & CS_NEWS_ROW) != 0) {
        look_at_cluster(w);
    }
    if (w->kernel.state->seq != told) { /* software follows from all of this */
        cs_because(&w->kernel, w->trigger);
        look_at_replicas(w);
        if (w->design->pair.present) {
            cs_pair_look(w);
        }
        if (w->g->n_unserving != 0) {
            cs_defects_look(w);
        }
        look_at_software(w);
    }
    /* An asynchronous replica catches up without a record. */
    if (w->staff->is_on_call &&
        (w->kernel.state->seq != told || event->cast == CS_CAST_AVAILABILITY)) {
        cs_because(&w->kernel, w->kernel.state->seq != told ? w->trigger : w->kernel.state->cause);
        cs_tasks_look(w);
    }
    cs_actions_observe(w);
    if (w->tracer != nullptr) {
        cs_tracer_look(w);
    }
}
