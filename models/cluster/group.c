/* models/cluster/group.c: a role: its state, its owner, its moves and failovers. */
#include "models/cluster/group.h"

#include "models/cluster/authority.h"
#include "models/cluster/eviction.h"
#include "models/cluster/network.h"
#include "models/cluster/placement.h"
#include "models/cluster/resource.h"
#include "models/cluster/takeover.h"

static const struct cs_group *design_of(const struct cs_world *w, uint32_t g)
{
    return &w->design->groups[g];
}

/* ---- State by precedence (6.2) ---- */

/* Whether nothing that there is depends on it. */
static bool is_top(const struct cs_world *w, int r)
{
    const struct cs_resource *design = &w->design->resources[r];
    for (int i = 0; i < design->n_dependents; i++) {
        if (!w->resources[design->dependents[i]].absent) {
            return false;
        }
    }
    return true;
}

enum cs_group_state cs_group_state(const struct cs_world *w, int group)
{
    const struct cs_group *design = design_of(w, (uint32_t)group);
    int online = 0;
    int tops = 0;
    int tops_online = 0;
    bool pending = false;
    for (int i = 0; i < design->n_resources; i++) {
        int r = design->resources[i];
        uint8_t state = w->resources[r].state;
        if (w->resources[r].absent) {
            continue;
        }
        bool top = is_top(w, r);
        if (state == CS_RES_FAILED) {
            return CS_GROUP_FAILED;
        }
        pending = pending || state == CS_RES_ONLINE_PENDING || state == CS_RES_OFFLINE_PENDING;
        online += state == CS_RES_ONLINE ? 1 : 0;
        tops += top ? 1 : 0;
        tops_online += top && state == CS_RES_ONLINE ? 1 : 0;
    }
    if (pending) {
        return CS_GROUP_PENDING;
    }
    if (online == 0) {
        return CS_GROUP_OFFLINE;
    }
    return tops_online == tops ? CS_GROUP_ONLINE : CS_GROUP_PARTIAL;
}

/* A role that others depend on may be online now. */
static void tell_who_waits(struct cs_world *w)
{
    for (int g = 0; g < w->design->n_groups; g++) {
        if (w->groups[g].phase == CS_GRP_WAITING && design_of(w, (uint32_t)g)->n_depends_on > 0) {
            cs_tell_group(w, g, CS_GRP_ON_PLACE, 0);
        }
    }
}

void cs_group_show(struct cs_world *w, int group)
{
    struct cs_group_run *g = &w->groups[group];
    enum cs_group_state now = cs_group_state(w, group);
    g->stale = false;
    if (now == g->shown) {
        return;
    }
    const char *before = cs_group_state_name(g->shown);
    g->shown = (uint8_t)now;
    uint64_t cause = w->kernel.state->cause;
    cs_tell(w, (struct cs_record){.kind = CS_KIND_STATE,
                                  .subject = w->names.group[group],
                                  .from = before,
                                  .to = cs_group_state_name((int)now),
                                  .what = "resources",
                                  .rule = "6.2"});
    if (now == CS_GROUP_ONLINE) {
        tell_who_waits(w);
    }
    cs_because(&w->kernel, cause);
}

int64_t cs_failover_threshold(const struct cs_world *w, int group)
{
    int64_t limit = cs_group_prop(w, group, CS_P_FAILOVER_THRESHOLD);
    return limit == CS_UNLIMITED ? cs_configured_nodes(w) - 1 : limit;
}

/* ---- Owners ---- */

void cs_group_own(struct cs_world *w, int group, int node, enum cs_move move)
{
    struct cs_group_run *g = &w->groups[group];
    if (g->owner == node) {
        return;
    }
    int before = g->owner;
    g->owner = (int8_t)node;
    cs_tell(w, (struct cs_record){.kind = CS_KIND_OWNER,
                                  .subject = w->names.group[group],
                                  .from = before == CS_NONE ? NULL : w->names.node[before],
                                  .to = node == CS_NONE ? NULL : w->names.node[node],
                                  .what = cs_move_name((int)move),
                                  .value = g->failovers,
                                  .has_value = true});
    if (node != CS_NONE && before != CS_NONE && move != CS_MOVE_FORM) {
        cs_event_log(w, node, 1641, w->names.group[group]);
    }
    const struct cs_group *design = design_of(w, (uint32_t)group);
    for (int i = 0; i < design->n_resources; i++) {
        w->resources[design->resources[i]].restarts = 0; /* each node has its own (5.4.c) */
    }
    cs_groups_place_waiting(w); /* who was kept apart from this one may fit where it was */
}

bool cs_group_is_paused(const struct cs_world *w, int group)
{
    int owner = w->groups[group].owner;
    return owner != CS_NONE && cs_has(w->g->authority, owner) && w->nodes[owner].paused &&
           !w->design->groups[group].is_core;
}

void cs_group_move(struct cs_world *w, int group, int target, enum cs_move move)
{
    w->groups[group].target = (int8_t)target;
    w->groups[group].move = (uint8_t)move;
    cs_tell_group(w, group, CS_GRP_ON_MOVE, 0);
}

static bool is_fit(const struct cs_world *w, uint32_t g, int node)
{
    return node != CS_NONE && cs_has(cs_placement_candidates(w, (int)g, 0), node);
}

/* The target of the move; one that a person named need not be what the cluster would choose. */
static bool is_still_fit(const struct cs_world *w, uint32_t g)
{
    const struct cs_group_run *run = &w->groups[g];
    bool named = run->move == CS_MOVE_MANUAL || run->move == CS_MOVE_ASKED_BACK ||
                 (run->move == CS_MOVE_DRAIN && run->owner != CS_NONE && run->target != CS_NONE &&
                  w->nodes[run->owner].drain_to == run->target);
    return named ? run->target != CS_NONE && cs_has(cs_placement_able(w, (int)g, 0), run->target)
                 : is_fit(w, g, run->target);
}

/* ---- Guards ---- */

static bool target_is_fit(const void *v, uint32_t g)
{
    const struct cs_world *w = v;
    return is_still_fit(w, g) && w->groups[g].target != w->groups[g].owner;
}

/* Who of the members the owner does not reach: nothing can be handed over to them. */
static cs_nodes out_of_reach(const struct cs_world *w, uint32_t g)
{
    int owner = w->groups[g].owner;
    cs_nodes silent = 0;
    CS_EACH_NODE(n, owner == CS_NONE ? 0 : w->g->authority)
    {
        silent |= cs_nodes_talk(w, owner, n) ? 0 : cs_one(n);
    }
    return silent;
}

static int64_t failovers_in_period(const struct cs_world *w, uint32_t g)
{
    const struct cs_group_run *run = &w->groups[g];
    cs_time period = cs_prop_time(cs_group_prop(w, (int)g, CS_P_FAILOVER_PERIOD),
                                  CS_P_FAILOVER_PERIOD);
    bool over = run->failovers == 0 || cs_world_now(w) - run->failovers_since > period;
    return over ? 0 : run->failovers;
}

/* Whether its failovers of the period are used up. */
static bool is_spent(const struct cs_world *w, uint32_t g)
{
    return failovers_in_period(w, g) >= cs_failover_threshold(w, (int)g);
}

/* Also for a regroup that nobody has begun yet: whoever could take the role is not reached any
 * more, and has not been missed for long enough. */
static bool must_wait(const void *v, uint32_t g)
{
    const struct cs_world *w = v;
    int owner = w->groups[g].owner;
    if (w->g->pending || w->g->authority == 0) {
        return true;
    }
    if (design_of(w, g)->is_core && owner != CS_NONE && !cs_reaches_witness(w, owner)) {
        return false; /* it cannot keep the witness: whoever sees it takes the role with it (Q10) */
    }
    if (is_spent(w, g)) {
        return false; /* it stays where it is (6.4.b): nobody has to agree */
    }
    cs_nodes others = cs_placement_candidates(w, (int)g, owner == CS_NONE ? 0 : cs_one(owner));
    return others != 0 && (others & ~out_of_reach(w, g)) == 0;
}

static bool may_fail_over(const void *v, uint32_t g)
{
    const struct cs_world *w = v;
    int owner = w->groups[g].owner;
    cs_nodes except = owner == CS_NONE ? 0 : cs_one(owner);
    return !is_spent(w, g) && cs_placement_candidates(w, (int)g, except) != 0;
}

static bool has_any_target(const void *v, uint32_t g)
{
    const struct cs_world *w = v;
    const bool is_held = w->groups[g].move == CS_MOVE_NODE_DOWN && cs_takeover_wait(w) > 0;
    return !w->g->pending && !is_held && cs_placement_candidates(w, (int)g, 0) != 0;
}

/* Nor does it have to let others start first. */
static bool may_start(const void *v, uint32_t g)
{
    return has_any_target(v, g) && !cs_group_queues(v, (int)g);
}

/* What ran on a node that is no member any more is not up, told or not that its owner is lost. */
static bool is_up(const struct cs_world *w, int g)
{
    int owner = w->groups[g].owner;
    return owner != CS_NONE && cs_has(w->g->authority, owner) &&
           cs_group_state(w, g) == CS_GROUP_ONLINE;
}

bool cs_group_depends_are_up(const struct cs_world *w, uint32_t g)
{
    const struct cs_group *design = design_of(w, g);
    for (int i = 0; i < design->n_depends_on; i++) {
        int other = design->depends_on[i];
        if (!w->groups[other].absent && !is_up(w, other)) {
            return false;
        }
    }
    return true;
}

/* Somewhere to run, and nothing that it should wait for first. */
static bool has_target(const void *v, uint32_t g)
{
    const struct cs_world *w = v;
    if (!may_start(v, g) || (w->groups[g].starting && cs_placement_misses_home(w, (int)g))) {
        return false;
    }
    return w->groups[g].waited || cs_group_depends_are_up(w, g);
}

static bool all_down(const void *v, uint32_t g)
{
    const struct cs_world *w = v;
    const struct cs_group *design = design_of(w, g);
    for (int i = 0; i < design->n_resources; i++) {
        uint8_t state = w->resources[design->resources[i]].state;
        if (state != CS_RES_OFFLINE && state != CS_RES_FAILED) {
            return false;
        }
    }
    return true;
}

static bool all_up(const void *v, uint32_t g)
{
    const struct cs_world *w = v;
    const struct cs_group *design = design_of(w, g);
    for (int i = 0; i < design->n_resources; i++) {
        const struct cs_resource_run *res = &w->resources[design->resources[i]];
        if (res->want && res->state != CS_RES_ONLINE) {
            return false;
        }
    }
    return true;
}

static bool is_due(const struct cs_world *w, int r, int trigger)
{
    return cs_due(&w->kernel, CS_CAST_RESOURCE, (uint32_t)r, (uint8_t)trigger) != CS_NEVER;
}

static bool none_moving(const void *v, uint32_t g)
{
    const struct cs_world *w = v;
    const struct cs_group *design = design_of(w, g);
    if (cs_due(&w->kernel, CS_CAST_GROUP, g, CS_GRP_ON_FAILOVER) != CS_NEVER || w->groups[g].held) {
        return false;
    }
    for (int i = 0; i < design->n_resources; i++) {
        int r = design->resources[i];
        uint8_t state = w->resources[r].state;
        if (state == CS_RES_ONLINE_PENDING || state == CS_RES_OFFLINE_PENDING ||
            is_due(w, r, CS_RES_ON_RESTART) || is_due(w, r, CS_RES_ON_BRING_ONLINE) ||
            is_due(w, r, CS_RES_ON_BROKE) || is_due(w, r, CS_RES_ON_PROVIDER_LOST)) {
            return false;
        }
    }
    return true;
}

int cs_group_best_preferred(const struct cs_world *w, uint32_t g)
{
    const struct cs_group *design = design_of(w, g);
    cs_nodes fit = cs_placement_candidates(w, (int)g, 0);
    for (int i = 0; i < design->n_preferred; i++) {
        if (design->preferred[i] == w->groups[g].owner) {
            return CS_NONE; /* already with the best that there is */
        }
        if (cs_has(fit, design->preferred[i])) {
            return design->preferred[i];
        }
    }
    return CS_NONE;
}

static bool may_fail_back(const void *v, uint32_t g)
{
    const struct cs_world *w = v;
    return !w->g->pending && w->g->authority != 0 && cs_group_best_preferred(w, g) != CS_NONE;
}

/* ---- Going offline ---- */

static void progress(struct cs_world *w, uint32_t g)
{
    cs_tell_group(w, (int)g, CS_GRP_ON_PROGRESS, 0);
}

static void begin_leave(struct cs_world *w, uint32_t g)
{
    const struct cs_group *design = design_of(w, g);
    for (int i = 0; i < design->n_resources; i++) {
        int r = design->resources[i];
        w->resources[r].want = false;
        cs_unpost(&w->kernel, CS_CAST_RESOURCE, (uint32_t)r, CS_RES_ON_RESTART);
        cs_unpost(&w->kernel, CS_CAST_RESOURCE, (uint32_t)r, CS_RES_ON_RETRY);
        cs_unpost(&w->kernel, CS_CAST_RESOURCE, (uint32_t)r, CS_RES_ON_BRING_ONLINE);
        cs_tell_resource(w, r, CS_RES_ON_TAKE_OFFLINE, 0);
    }
    progress(w, g);
}

static void take_offline(void *v, uint32_t g)
{
    struct cs_world *w = v;
    if (w->groups[g].owner != CS_NONE) {
        cs_event_log(w, w->groups[g].owner, 1203, w->names.group[g]);
    }
    begin_leave(w, g);
}

static void begin_move(void *v, uint32_t g)
{
    begin_leave(v, g);
}

static void miss_move(void *v, uint32_t g)
{
    struct cs_world *w = v;
    cs_tell(w, (struct cs_record){.kind = CS_KIND_NOTE,
                                  .subject = w->names.group[g],
                                  .what = "the move was given up: its target is no longer fit",
                                  .rule = "6.5.a"});
    w->groups[g].target = CS_NONE;
}

static void report_offline(void *v, uint32_t g)
{
    struct cs_world *w = v;
    cs_event_log(w, w->groups[g].owner, 1204, w->names.group[g]);
}

/* ---- Coming online ---- */

static void bring_online(void *v, uint32_t g)
{
    struct cs_world *w = v;
    struct cs_group_run *run = &w->groups[g];
    const struct cs_group *design = design_of(w, g);
    run->starting = false;
    run->unwell = false;
    run->held = false;
    cs_unpost(&w->kernel, CS_CAST_GROUP, g, CS_GRP_ON_WAIT_OVER);
    if (run->persistent) {
        cs_event_log(w, run->owner, 1200, w->names.group[g]);
    }
    for (int i = 0; i < design->n_resources; i++) {
        struct cs_resource_run *res = &w->resources[design->resources[i]];
        bool fits = cs_resource_fits(w, design->resources[i], run->owner);
        res->want = run->persistent && res->persistent && fits && !res->absent;
        if (!fits) { /* the address of another subnet stays offline here */
            cs_event_log(w, run->owner, 1045, w->names.resource[design->resources[i]]);
        }
        if (res->want) {
            cs_tell_resource(w, design->resources[i], CS_RES_ON_BRING_ONLINE, 0);
        }
    }
    progress(w, g);
}

static void count_failover(struct cs_world *w, uint32_t g, bool allowed)
{
    struct cs_group_run *run = &w->groups[g];
    struct cs_number threshold = cs_number_of(w, cs_failover_threshold(w, (int)g));
    if (failovers_in_period(w, g) == 0) {
        run->failovers = 0;
        run->failovers_since = cs_world_now(w);
    }
    run->failovers += allowed ? 1 : 0;
    cs_tell(w, (struct cs_record){.kind = CS_KIND_COUNT,
                                  .subject = w->names.group[g],
                                  .from = threshold.text,
                                  .to = allowed ? "allowed" : "refused",
                                  .what = "FailoverThreshold",
                                  .rule = "6.4.a; N30; N31",
                                  .value = run->failovers,
                                  .has_value = true});
}

static void reset_failed(struct cs_world *w, uint32_t g)
{
    const struct cs_group *design = design_of(w, g);
    for (int i = 0; i < design->n_resources; i++) {
        int r = design->resources[i];
        if (w->resources[r].state == CS_RES_FAILED) {
            cs_tell_resource(w, r, CS_RES_ON_RESET, 0);
        }
    }
}

static void arrive(void *v, uint32_t g)
{
    struct cs_world *w = v;
    struct cs_group_run *run = &w->groups[g];
    int source = run->owner;
    int target = run->target;
    if (!is_still_fit(w, g)) {
        cs_nodes except = source == CS_NONE ? 0 : cs_one(source);
        bool fails_back = run->move == CS_MOVE_FAILBACK || run->move == CS_MOVE_ASKED_BACK;
        bool back = fails_back && is_fit(w, g, source);
        target = back ? source
                      : cs_placement_choose(w, (int)g, except, (enum cs_move)run->move);
    }
    run->target = CS_NONE;
    if (target != CS_NONE) {
        cs_group_own(w, (int)g, target, (enum cs_move)run->move);
    }
    reset_failed(w, g);
    bring_online(w, g);
}

static void begin_failover(void *v, uint32_t g)
{
    struct cs_world *w = v;
    struct cs_group_run *run = &w->groups[g];
    run->held = false;
    count_failover(w, g, true);
    cs_event_log(w, run->owner, 1153, w->names.group[g]);
    run->move = CS_MOVE_FAILOVER;
    cs_nodes except = run->owner == CS_NONE ? 0 : cs_one(run->owner) | out_of_reach(w, g);
    run->failed_on |= run->owner == CS_NONE ? 0 : cs_one(run->owner);
    run->target = (int8_t)cs_placement_choose(w, (int)g, except, CS_MOVE_FAILOVER);
    begin_leave(w, g);
}

static void hold_failover(void *v, uint32_t g)
{
    ((struct cs_world *)v)->groups[g].held = true;
}

/* It is online, or will not be: those of lower priority may start. */
static void end_start(struct cs_world *w, uint32_t g)
{
    if (w->groups[g].forming) {
        w->groups[g].forming = false;
        cs_groups_place_waiting(w);
    }
}

static void refuse_failover(void *v, uint32_t g)
{
    struct cs_world *w = v;
    end_start(w, g);
    struct cs_group_run *run = &w->groups[g];
    const struct cs_group *design = design_of(w, g);
    uint64_t cause = w->kernel.state->cause;
    bool spent = is_spent(w, g);
    run->held = false;
    run->unwell = true;
    if (spent) {
        count_failover(w, g, false);
        cause = w->kernel.state->cause;
        cs_event_log(w, run->owner, 1254, w->names.group[g]);
    } else {
        cs_tell(w, (struct cs_record){.kind = CS_KIND_NOTE,
                                      .subject = w->names.group[g],
                                      .what = "not failed over: no other node may own it",
                                      .rule = "6.5.e"});
    }
    cs_event_log(w, run->owner, 1205, w->names.group[g]);
    for (int i = 0; i < design->n_resources; i++) {
        int r = design->resources[i];
        if (w->resources[r].state == CS_RES_FAILED && !w->resources[r].ladder_done &&
            !is_due(w, r, CS_RES_ON_RESTART)) {
            cs_because(&w->kernel, cause);
            cs_resource_left_failed(w, r);
        }
    }
}

static void begin_failback(void *v, uint32_t g)
{
    struct cs_world *w = v;
    struct cs_group_run *run = &w->groups[g];
    run->target = (int8_t)cs_group_best_preferred(w, g);
    run->move = CS_MOVE_FAILBACK;
    cs_event_log(w, run->owner, 1154, w->names.group[g]);
    begin_leave(w, g);
}

static void report_online(void *v, uint32_t g)
{
    struct cs_world *w = v;
    w->groups[g].failed_on = 0;
    if (w->groups[g].persistent) {
        cs_event_log(w, w->groups[g].owner, 1201, w->names.group[g]);
    }
    tell_who_waits(w);
    end_start(w, g);
}

static void report_failed(void *v, uint32_t g)
{
    struct cs_world *w = v;
    end_start(w, g);
    if (!w->groups[g].unwell) {
        w->groups[g].unwell = true;
        cs_event_log(w, w->groups[g].owner, 1205, w->names.group[g]);
    }
}

/* ---- Owners that go ---- */

void cs_group_owner_gone(struct cs_world *w, int group)
{
    const struct cs_group *design = design_of(w, (uint32_t)group);
    for (int i = 0; i < design->n_resources; i++) {
        cs_tell_resource(w, design->resources[i], CS_RES_ON_OWNER_LOST, 0);
    }
    cs_tell_group(w, group, CS_GRP_ON_OWNER_LOST, 0);
}

/* Whether the node gets the role because it won the arbitration (6.5.f), be it paused (2.5.c): it
 * may be the only one that sees the disk. */
static bool has_won(const struct cs_world *w, uint32_t g, int node)
{
    return node != CS_NONE && design_of(w, g)->is_core && cs_has(w->g->authority, node) &&
           !w->nodes[node].leaving && !cs_view_is_beside(w, node) &&
           w->views[cs_lowest(w->g->authority)].arbiter == node;
}

/* To the one it was on its way to, else to whom it is fit to stay with, else to the next. */
static void change_owner(struct cs_world *w, uint32_t g)
{
    struct cs_group_run *run = &w->groups[g];
    int target = run->target;
    if (!is_fit(w, g, target) && !has_won(w, g, target)) {
        int owner = run->owner;
        /* whom it is kept apart from matters where it may choose; it has an owner */
        bool stays = owner != CS_NONE && run->move != CS_MOVE_FORM &&
                     cs_has(cs_placement_able(w, (int)g, 0), owner);
        target = stays ? owner
                       : cs_placement_choose(w, (int)g, 0, (enum cs_move)run->move);
    }
    run->target = CS_NONE;
    if (run->move == CS_MOVE_NODE_DOWN && run->owner != CS_NONE &&
        cs_has(w->g->authority, run->owner) && w->nodes[run->owner].leaving) {
        run->move = CS_MOVE_SHUTDOWN; /* it waited there since the loss of another node */
    }
    if (target != run->owner && run->move == CS_MOVE_NODE_DOWN &&
        w->props[CS_P_NODE_DOWN_COUNTS] != 0) {
        count_failover(w, g, true);
    }
    cs_group_own(w, (int)g, target, (enum cs_move)run->move);
}

/* A failure belongs to the stay on the node where it was: who starts anew elsewhere has none. */
static void forget_failover(struct cs_world *w, uint32_t g)
{
    w->groups[g].held = false;
    cs_unpost(&w->kernel, CS_CAST_GROUP, g, CS_GRP_ON_FAILOVER);
}

/* Whether somebody started a resource of the waiting role on its owner, which cannot keep it. */
static bool runs_out_of_place(const struct cs_world *w, uint32_t g)
{
    int owner = w->groups[g].owner;
    return owner != CS_NONE && cs_has(w->g->authority, owner) && !all_down(w, g) &&
           !cs_has(cs_placement_able(w, (int)g, 0), owner);
}

static void take_over(void *v, uint32_t g)
{
    struct cs_world *w = v;
    w->groups[g].waited = false;
    w->groups[g].came_at = cs_world_now(w);
    forget_failover(w, g);
    if (runs_out_of_place(w, g)) { /* it must go offline first */
        w->groups[g].target = (int8_t)cs_placement_choose(w, (int)g, 0,
                                                          (enum cs_move)w->groups[g].move);
        cs_tell_group(w, (int)g, CS_GRP_ON_MOVE, 0);
        return;
    }
    change_owner(w, g);
    reset_failed(w, g);
    bring_online(w, g);
}

static bool lost_owner(const struct cs_world *w, uint32_t g)
{
    int owner = w->groups[g].owner;
    return owner != CS_NONE && !cs_has(w->g->authority, owner);
}

/* Nobody fit is left. A paused node that could have it gets it and leaves it offline (2.5.c). */
static void leave_to_paused(struct cs_world *w, uint32_t g)
{
    const struct cs_group *design = design_of(w, g);
    cs_nodes paused = 0;
    CS_EACH_NODE(n, w->g->authority)
    {
        paused |= w->nodes[n].paused ? cs_one(n) : 0;
    }
    if (paused != w->g->authority) { /* only when every node that is left is paused */
        paused = 0;
    }
    for (int i = 0; i < design->n_resources; i++) {
        paused &= w->resources[design->resources[i]].possible;
    }
    if (paused != 0 && lost_owner(w, g)) {
        cs_group_own(w, (int)g, cs_lowest(paused), CS_MOVE_NODE_DOWN);
    }
}

static void begin_wait_for_roles(struct cs_world *w, uint32_t g)
{
    cs_time wait = cs_cluster_time(w, CS_P_GROUP_DEPENDENCY_TIMEOUT);
    if (wait != CS_NEVER) {
        cs_tell_group(w, (int)g, CS_GRP_ON_WAIT_OVER, wait);
    }
    cs_tell(w, (struct cs_record){.kind = CS_KIND_WAIT,
                                  .subject = w->names.group[g],
                                  .what = "GroupDependencyTimeout",
                                  .value = wait == CS_NEVER ? -1 : cs_world_now(w) + wait,
                                  .has_value = true});
}

/* It may have an owner at once, though it is not brought online yet (6.3, steps 3 and 4). */
static void follow(void *v, uint32_t g)
{
    struct cs_world *w = v;
    if (!has_any_target(w, g)) {
        leave_to_paused(w, g);
    } else if (lost_owner(w, g)) {
        change_owner(w, g);
    }
}

static void strand(void *v, uint32_t g)
{
    struct cs_world *w = v;
    const struct cs_group *design = design_of(w, g);
    for (int i = 0; i < design->n_resources; i++) {
        w->resources[design->resources[i]].want = false; /* until it is placed */
    }
    forget_failover(w, g);
    uint64_t cause = w->kernel.state->cause;
    if (has_any_target(w, g)) { /* it waits for another role */
        if (cs_group_depends_are_up(w, g)) {
            cs_tell_group(w, (int)g, CS_GRP_ON_WAIT_OVER,
                          cs_cluster_time(w, CS_P_CLUSTER_GROUP_WAIT_DELAY));
        } else {
            begin_wait_for_roles(w, g);
            cs_because(&w->kernel, cause);
        }
        follow(w, g);
        return;
    }
    leave_to_paused(w, g);
    cs_because(&w->kernel, cause);
    cs_event_log(w, cs_lowest(w->g->authority), 1205, w->names.group[g]);
    cs_tell(w, (struct cs_record){.kind = CS_KIND_WAIT,
                                  .subject = w->names.group[g],
                                  .what = "candidates",
                                  .value = -1,
                                  .has_value = true});
}

/* The wait at the start is over and nobody is fit: the next that is fit will do. */
static void stop_waiting(void *v, uint32_t g)
{
    struct cs_world *w = v;
    w->groups[g].starting = false;
    w->groups[g].waited = true;
    if (cs_group_queues(w, (int)g)) {
        cs_tell_group(w, (int)g, CS_GRP_ON_WAIT_OVER,
                      cs_cluster_time(w, CS_P_CLUSTER_GROUP_WAIT_DELAY));
    }
}

static void go_down(void *v, uint32_t g)
{
    struct cs_world *w = v;
    struct cs_group_run *run = &w->groups[g];
    run->held = false;
    run->starting = false;
    run->target = CS_NONE;
    cs_unpost(&w->kernel, CS_CAST_GROUP, g, CS_GRP_ON_FAILBACK);
    cs_unpost(&w->kernel, CS_CAST_GROUP, g, CS_GRP_ON_WAIT_OVER);
    /* who forms at this instant may have it at once */
    run->move = design_of(w, g)->is_core ? CS_MOVE_ARBITRATION : CS_MOVE_NODE_DOWN;
    cs_group_own(w, (int)g, CS_NONE, CS_MOVE_NODE_DOWN);
}

#define MACHINE_DEF "models/cluster/group.def"
#define MACHINE_OBJECT cs_machine_group
#define MACHINE_NAME "group"
#define MACHINE_TITLE  "The action that the cluster is performing on a role."
#define MACHINE_SILENT true
#define MACHINE_S(id) CS_GRP_##id
#define MACHINE_T(id) CS_GRP_ON_##id
#include "models/machine_table.h"
