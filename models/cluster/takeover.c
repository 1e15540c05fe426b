/* models/cluster/takeover.c: what a change of the membership does to the roles: who takes them
 * over, which start, wait or go back. */
#include "models/cluster/takeover.h"

#include "models/cluster/group.h"
#include "models/cluster/placement.h"
#include "models/cluster/resource.h"

/* All roles in the order in which they start: by priority, then as in the design. */
static void find_order(const struct cs_world *w, int order[CS_GROUPS_MAX])
{
    for (int g = 0; g < w->design->n_groups; g++) {
        int64_t priority = cs_group_prop(w, g, CS_P_PRIORITY);
        int at = g;
        for (; at > 0 && cs_group_prop(w, order[at - 1], CS_P_PRIORITY) < priority; at--) {
            order[at] = order[at - 1];
        }
        order[at] = g;
    }
}

/* A role whose owner left. It starts like one of a cluster that forms: after those of higher
 * priority, and not by itself with priority 0 (6.8.h). */
static void take_from(struct cs_world *w, int g, cs_nodes gone)
{
    struct cs_group_run *run = &w->groups[g];
    bool stopped = cs_has(gone, run->owner) && w->nodes[run->owner].leaving;
    run->move = stopped ? CS_MOVE_SHUTDOWN : CS_MOVE_NODE_DOWN;
    if (w->design->groups[g].is_core) {
        run->move = CS_MOVE_ARBITRATION;
        run->target = w->views[cs_lowest(w->g->authority)].arbiter;
    } else {
        run->persistent = run->persistent && cs_group_prop(w, g, CS_P_PRIORITY) != 0;
        run->forming = run->persistent;
    }
    cs_group_owner_gone(w, g);
}

void cs_groups_take_over(struct cs_world *w, cs_nodes gone)
{
    uint64_t cause = w->kernel.state->cause;
    int order[CS_GROUPS_MAX];
    find_order(w, order);
    for (int i = 0; i < w->design->n_groups; i++) {
        int g = order[i];
        int owner = w->groups[g].owner;
        if (owner != CS_NONE && !cs_has(w->g->authority, owner)) {
            cs_because(&w->kernel, cause);
            take_from(w, g, gone);
        }
    }
    cs_because(&w->kernel, cause);
    cs_groups_resume_holds(w);
    for (int i = 0; i < w->design->n_groups; i++) {
        int g = order[i];
        bool there = w->groups[g].owner == CS_NONE && !w->groups[g].absent;
        if (w->groups[g].phase == CS_GRP_WAITING && there) {
            w->groups[g].move = CS_MOVE_NODE_DOWN;
            cs_tell_group(w, g, CS_GRP_ON_PLACE, 0);
        }
    }
}

void cs_groups_resume_holds(struct cs_world *w)
{
    for (int g = 0; g < w->design->n_groups; g++) {
        if (w->groups[g].held) {
            cs_tell_group(w, g, CS_GRP_ON_FAILOVER, 0);
        }
    }
}

bool cs_group_queues(const struct cs_world *w, int group)
{
    cs_time most = cs_cluster_time(w, CS_P_CLUSTER_GROUP_WAIT_DELAY);
    int64_t priority = cs_group_prop(w, group, CS_P_PRIORITY);
    for (int g = 0; w->groups[group].forming && g < w->design->n_groups; g++) {
        const struct cs_group_run *run = &w->groups[g];
        bool comes = run->phase == CS_GRP_ARRIVING && cs_world_now(w) - run->came_at < most;
        bool waits = run->phase == CS_GRP_WAITING && most != 0 && /* for its node, or till now */
                     (run->starting || cs_due(&w->kernel, CS_CAST_GROUP, (uint32_t)g,
                                              CS_GRP_ON_WAIT_OVER) == cs_world_now(w));
        if (run->forming && cs_group_prop(w, g, CS_P_PRIORITY) > priority && (comes || waits)) {
            return true;
        }
    }
    return false;
}

static bool waits_for_preferred(const struct cs_world *w, int g)
{
    return cs_placement_misses_home(w, g) && cs_cluster_time(w, CS_P_CLUSTER_GROUP_WAIT_DELAY) > 0;
}

static void form_group(struct cs_world *w, int g)
{
    struct cs_group_run *run = &w->groups[g];
    const struct cs_group *design = &w->design->groups[g];
    run->move = CS_MOVE_FORM;
    run->target = CS_NONE;
    run->waited = false;
    if (design->is_core) {
        int arbiter = w->views[cs_lowest(w->g->authority)].arbiter;
        run->target = (int8_t)(arbiter != CS_NONE && cs_has(w->g->authority, arbiter)
                                   ? arbiter
                                   : cs_lowest(w->g->authority));
    }
    if (cs_group_prop(w, g, CS_P_PRIORITY) == 0) {
        run->persistent = false; /* not started by itself (O80) */
    }
    run->forming = run->persistent && !design->is_core;
    run->starting = waits_for_preferred(w, g);
    if (run->starting || !cs_group_depends_are_up(w, (uint32_t)g)) {
        bool depends = !cs_group_depends_are_up(w, (uint32_t)g); /* the longer of two waits */
        int property = depends ? CS_P_GROUP_DEPENDENCY_TIMEOUT : CS_P_CLUSTER_GROUP_WAIT_DELAY;
        cs_time wait = cs_cluster_time(w, property);
        cs_tell(w, (struct cs_record){.kind = CS_KIND_WAIT,
                                      .subject = w->names.group[g],
                                      .what = cs_props[property].name,
                                      .value = wait == CS_NEVER ? -1 : cs_world_now(w) + wait,
                                      .has_value = true});
        if (wait != CS_NEVER) {
            cs_tell_group(w, g, CS_GRP_ON_WAIT_OVER, wait);
        }
    } else if (run->forming && cs_cluster_time(w, CS_P_CLUSTER_GROUP_WAIT_DELAY) > 0 &&
               cs_cluster_time(w, CS_P_CLUSTER_GROUP_WAIT_DELAY) != CS_NEVER) {
        cs_tell_group(w, g, CS_GRP_ON_WAIT_OVER, cs_cluster_time(w, CS_P_CLUSTER_GROUP_WAIT_DELAY));
    }
    cs_tell_group(w, g, CS_GRP_ON_PLACE, 0);
}

void cs_groups_form(struct cs_world *w)
{
    uint64_t cause = w->kernel.state->cause;
    int order[CS_GROUPS_MAX];
    find_order(w, order);
    for (int i = 0; i < w->design->n_groups; i++) {
        int g = order[i];
        if (!w->groups[g].absent) {
            cs_because(&w->kernel, cause);
            form_group(w, g);
        }
    }
}

void cs_groups_silence(struct cs_world *w, cs_nodes lost)
{
    for (int r = 0; r < w->design->n_resources; r++) {
        int owner = cs_resource_owner(w, r);
        /* Posting it again would move it behind a takeover of the same instant. */
        if (owner != CS_NONE && cs_has(lost, owner) &&
            cs_due(&w->kernel, CS_CAST_RESOURCE, (uint32_t)r, CS_RES_ON_OWNER_LOST) == CS_NEVER) {
            cs_tell_resource(w, r, CS_RES_ON_OWNER_LOST, 0);
        }
    }
}

/* What was the heirs' already, for all that the others knew, stays theirs. */
void cs_groups_down(struct cs_world *w, cs_nodes heirs)
{
    for (int g = 0; g < w->design->n_groups; g++) {
        int owner = w->groups[g].owner;
        w->groups[g].move = CS_MOVE_NODE_DOWN; /* until a cluster is formed */
        if (owner != CS_NONE && cs_has(heirs, owner)) {
            cs_group_owner_gone(w, g);
            continue;
        }
        const struct cs_group *design = &w->design->groups[g];
        for (int i = 0; i < design->n_resources; i++) {
            cs_tell_resource(w, design->resources[i], CS_RES_ON_OWNER_LOST, 0);
        }
        cs_tell_group(w, g, CS_GRP_ON_CLUSTER_DOWN, 0);
    }
}

/* How long until the failback window of a role opens; 0: now, or no window is set (6.7.a). */
static cs_time until_window(const struct cs_world *w, int g)
{
    int64_t start = cs_group_prop(w, g, CS_P_FAILBACK_WINDOW_START);
    int64_t end = cs_group_prop(w, g, CS_P_FAILBACK_WINDOW_END);
    if (start < 0 || start > 23 || end < 0 || end > 23) {
        return 0;
    }
    cs_time time_of_day = (cs_world_now(w) + w->scenario->starts_at) % CS_DAY;
    cs_time from = start * CS_HOUR;
    cs_time to = end * CS_HOUR;
    bool inside = from <= to ? time_of_day >= from && time_of_day < to
                             : time_of_day >= from || time_of_day < to;
    if (inside) {
        return 0;
    }
    return time_of_day <= from ? from - time_of_day : from + CS_DAY - time_of_day;
}

void cs_groups_place_waiting(struct cs_world *w)
{
    int order[CS_GROUPS_MAX];
    find_order(w, order);
    for (int i = 0; i < w->design->n_groups; i++) {
        int g = order[i];
        bool waits = w->groups[g].phase == CS_GRP_WAITING && !w->groups[g].absent;
        if (waits && w->g->authority != 0) {
            cs_tell_group(w, g, CS_GRP_ON_PLACE, 0);
        }
    }
}

void cs_groups_node_came(struct cs_world *w)
{
    uint64_t cause = w->kernel.state->cause;
    int order[CS_GROUPS_MAX];
    find_order(w, order);
    for (int i = 0; i < w->design->n_groups; i++) {
        int g = order[i];
        cs_because(&w->kernel, cause);
        if (w->groups[g].absent) {
            continue;
        }
        if (w->groups[g].phase == CS_GRP_WAITING) {
            cs_tell_group(w, g, CS_GRP_ON_PLACE, 0);
        } else if (cs_group_prop(w, g, CS_P_AUTO_FAILBACK_TYPE) == 1 &&
                   cs_group_best_preferred(w, (uint32_t)g) != CS_NONE) {
            cs_time wait = until_window(w, g);
            if (wait > 0) {
                cs_tell(w, (struct cs_record){.kind = CS_KIND_WAIT,
                                              .subject = w->names.group[g],
                                              .what = "FailbackWindow",
                                              .value = cs_world_now(w) + wait,
                                              .has_value = true});
            }
            cs_tell_group(w, g, CS_GRP_ON_FAILBACK, wait);
        }
    }
}
