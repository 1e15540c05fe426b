/* models/sql/replica_runbook.c: see replica_runbook.h. */
#include "models/sql/replica_runbook.h"

#include "models/cluster/group.h"
#include "models/cluster/resource.h"
#include "models/sql/database.h"
#include "models/sql/engine.h"
#include "models/sql/hosting.h"
#include "models/sql/instance.h"
#include "models/sql/replicas.h"
#include "models/sql/synchronization.h"

static const struct cs_availability_group *design_of(const struct cs_world *w, int g)
{
    return &w->design->sql.groups[g];
}

static int role_of(const struct cs_world *w, int g)
{
    return w->design->resources[design_of(w, g)->resource].group;
}

/* What is true of any of a replica's databases. */
struct copies {
    bool lacks_disk, is_suspended, is_removed, is_ahead, is_behind;
    bool can_join; /* one that is removed is online on the primary */
};

static struct copies copies_of(const struct cs_world *w, int g, int k)
{
    struct copies any = {0};
    CS_EACH_DATABASE(d, w, g)
    {
        const struct cs_replica_database_run *it = cs_replica_database(w, d, k);
        any.lacks_disk |= it->lacks_disk;
        any.is_suspended |= it->is_suspended;
        any.is_removed |= it->is_removed;
        any.is_ahead |= it->ahead != CS_NOT_AHEAD;
        any.is_behind |= !it->has_caught_up && !it->is_ready;
        any.can_join |= it->is_removed && w->databases[d].state == CS_DB_ONLINE;
    }
    return any;
}

bool cs_has_usable_replica(const struct cs_world *w, int group, int node)
{
    const int k = cs_replica_on(design_of(w, group), node);
    const struct copies any = k == CS_NONE ? (struct copies){0} : copies_of(w, group, k);
    return k != CS_NONE && cs_engine_works(w, node) && !any.lacks_disk && !any.is_removed &&
           !any.is_ahead;
}

/* ---- A group without a primary ---- */

/* Whether waiting, or a restart of its instance, won't bring the last primary back. */
static bool is_primary_gone(const struct cs_world *w, int g)
{
    const int last = w->availability[g].last_primary;
    return copies_of(w, g, last).lacks_disk ||
           !cs_has(w->g->authority, design_of(w, g)->replicas[last].node);
}

/* A loss is accepted only after forced quorum, and where the design does: with asynchronous commit,
 * if the primary is gone. */
static bool is_worth_forcing(const struct cs_world *w, int g, int k)
{
    return cs_has_usable_replica(w, g, design_of(w, g)->replicas[k].node) &&
           (w->availability[g].needs_force ||
            (!cs_commits_synchronously(w, g, k) && is_primary_gone(w, g)));
}

/* The replica that gets the primary role; CS_NONE. */
static int rescuer(const struct cs_world *w, int g)
{
    const int role = role_of(w, g);
    const bool waits = w->groups[role].phase == CS_GRP_WAITING ||
                       cs_group_state(w, role) == CS_GROUP_FAILED;
    return waits && cs_primary_of(w, g) == CS_NONE ? cs_best_replica(w, g, is_worth_forcing)
                                                   : CS_NONE;
}

/* ---- Failback ---- */

/* Whether a database that clients look for under the group's listener is on another node. */
static bool is_parted(const struct cs_world *w, int g)
{
    const struct cs_sql *sql = &w->design->sql;
    const int listener = sql->groups[g].listener;
    for (int d = 0; listener != CS_NONE && d < sql->n_databases; d++) {
        int machine = cs_database_machine(w, d);
        if (machine != CS_NONE && cs_database_network_name(w, d) == listener &&
            !cs_is_system_database(sql->databases[d].name) &&
            machine != cs_resource_owner(w, listener)) {
            return true;
        }
    }
    return false;
}

/* The first primary and its automatic partners, as designed. */
static bool is_home(const struct cs_world *w, int g, int k)
{
    const struct cs_availability_group *it = design_of(w, g);
    return cs_has(cs_automatic_owners(it, it->primary), it->replicas[k].node);
}

/* Whether it has left its first primary for one without a partner, or that applications can't use.
 */
static bool is_misplaced(const struct cs_world *w, int g)
{
    const int k = cs_primary_of(w, g);
    return k != CS_NONE && k != design_of(w, g)->primary &&
           (!is_home(w, g, k) || w->engines[design_of(w, g)->replicas[k].node].lacks_logins ||
            w->availability[g].times_out || cs_named_replica_node(w->design) != CS_NONE ||
            is_parted(w, g));
}

static bool has_caught_up(const struct cs_world *w, int g, int k)
{
    const struct copies any = copies_of(w, g, k);
    return w->availability[g].replicas[k].is_connected &&
           cs_takes_commands(w, design_of(w, g)->replicas[k].node) && !any.is_behind &&
           !any.is_ahead;
}

/* The replica that the group goes back to; CS_NONE: it stays, for now. */
static int way_back(const struct cs_world *w, int g)
{
    const struct cs_availability_group *it = design_of(w, g);
    if (!is_misplaced(w, g)) {
        return CS_NONE;
    }
    int home = has_caught_up(w, g, it->primary) ? it->primary : CS_NONE;
    for (int k = 0; home == CS_NONE && k < it->n_replicas; k++) {
        home = k != cs_primary_of(w, g) && is_home(w, g, k) && has_caught_up(w, g, k) &&
                       cs_is_equal_replica(w->design, g, it->replicas[k].node)
                   ? k
                   : CS_NONE;
    }
    return home;
}

/* As designed, but a planned failover needs synchronous commit on both sides. */
static bool needs_modes(const struct cs_world *w, int g, int k, struct cs_action_spec *action)
{
    const struct cs_replica *designed = &design_of(w, g)->replicas[k];
    const struct cs_replica_run *now = &w->availability[g].replicas[k];
    const int home = way_back(w, g);
    const bool is_synchronous = designed->is_synchronous ||
                                (home != CS_NONE && (k == home || k == cs_primary_of(w, g)));
    action->flags = CS_O_AVAILABILITY_MODE |
                    (designed->is_automatic != now->is_automatic ? CS_O_FAILOVER_MODE : 0);
    action->is_synchronous = is_synchronous;
    action->is_automatic = designed->is_automatic;
    return is_synchronous != now->is_synchronous || designed->is_automatic != now->is_automatic;
}

/* ---- Required secondaries (A69) ---- */

static int64_t required_now(const struct cs_world *w, int g)
{
    return cs_resource_prop(w, design_of(w, g)->resource, CS_P_REQUIRED_SECONDARIES);
}

static int64_t required_as_designed(const struct cs_world *w, int g)
{
    return w->design->resources[design_of(w, g)->resource].props[CS_P_REQUIRED_SECONDARIES].value;
}

static bool lacks_secondaries(const struct cs_world *w, int g)
{
    bool lacks = false;
    CS_EACH_DATABASE(d, w, g)
    {
        lacks |= w->databases[d].lacks_secondaries;
    }
    return lacks;
}

/* A design that requires more secondaries than it has is a flaw, which stays. */
static bool can_have_required(const struct cs_world *w, int g)
{
    const struct cs_availability_group *it = design_of(w, g);
    int64_t count = 0;
    for (int k = 0; k < it->n_replicas; k++) {
        count += k != it->primary && it->replicas[k].is_synchronous &&
                 it->replicas[k].suspended_for == 0;
    }
    return it->replicas[it->primary].is_synchronous && count >= required_as_designed(w, g);
}

/* It is raised again only at home, because a failback changes the commit modes once more. */
static bool needs_required(const struct cs_world *w, enum cs_task_id task, int g,
                           struct cs_action_spec *action)
{
    action->resource = design_of(w, g)->resource;
    action->property = CS_P_REQUIRED_SECONDARIES;
    if (task == CS_TASK_LOWER_REQUIRED) {
        action->value = 0;
        return lacks_secondaries(w, g) && can_have_required(w, g);
    }
    int64_t ready = 0;
    for (int k = 0; k < design_of(w, g)->n_replicas; k++) {
        ready += k != cs_primary_of(w, g) && has_caught_up(w, g, k) && cs_replica_is_ready(w, g, k);
    }
    action->value = required_as_designed(w, g);
    return w->staff->done_at[CS_TASK_LOWER_REQUIRED] > 0 && required_now(w, g) < action->value &&
           ready >= action->value && !is_misplaced(w, g);
}

/* ---- All tasks ---- */

static bool needs_failover(const struct cs_world *w, enum cs_task_id task, int g, int k)
{
    return k == (task == CS_TASK_FAIL_BACK ? way_back(w, g) : rescuer(w, g)) &&
           cs_replica_is_complete(w, g, k) == (task != CS_TASK_FORCE_FAILOVER);
}

bool cs_replica_needs(const struct cs_world *w, enum cs_task_id task, int group, int replica,
                      struct cs_action_spec *action)
{
    const struct cs_availability_group *it = design_of(w, group);
    if (replica >= it->n_replicas || !w->groups[role_of(w, group)].persistent) {
        return false;
    }
    if (cs_tasks[task].verb == CS_V_SET_PROPERTY) {
        return replica == cs_primary_of(w, group) && w->resources[it->resource].works &&
               needs_required(w, task, group, action);
    }
    action->group = cs_verb_takes(cs_tasks[task].verb, CS_M_GROUP) ? role_of(w, group) : CS_NONE;
    if (cs_tasks[task].verb == CS_V_SWITCH_AVAILABILITY_GROUP) {
        action->to = it->replicas[replica].node;
        action->flags = task == CS_TASK_FORCE_FAILOVER ? CS_O_ALLOW_DATA_LOSS : 0;
        return needs_failover(w, task, group, replica);
    }
    action->node = it->replicas[replica].node;
    if (!w->resources[it->resource].works) {
        return false;
    }
    if (task == CS_TASK_SET_MODES) {
        return needs_modes(w, group, replica, action);
    }
    if (task == CS_TASK_REMOVE_REPLICA) {
        return cs_replica_fills_log(w, group, replica);
    }
    /* Data movement that the design has suspended is a fault that nobody has noticed. */
    const struct copies any = copies_of(w, group, replica);
    return w->availability[group].replicas[replica].is_connected &&
           cs_engine_works(w, action->node) && !any.lacks_disk &&
           (task == CS_TASK_RESEED ? any.can_join
                                   : any.is_suspended && it->replicas[replica].suspended_for == 0);
}

bool cs_groups_are_settled(const struct cs_world *w)
{
    for (int g = 0; g < w->design->sql.n_groups; g++) {
        if (cs_primary_of(w, g) == CS_NONE || is_misplaced(w, g) || lacks_secondaries(w, g) ||
            required_now(w, g) != required_as_designed(w, g)) {
            return false;
        }
        for (int k = 0; k < design_of(w, g)->n_replicas; k++) {
            const struct cs_replica *designed = &design_of(w, g)->replicas[k];
            const struct cs_replica_run *now = &w->availability[g].replicas[k];
            const struct copies any = copies_of(w, g, k);
            if (any.is_suspended || any.is_removed || cs_replica_fills_log(w, g, k) ||
                now->is_synchronous != designed->is_synchronous ||
                now->is_automatic != designed->is_automatic) {
                return false;
            }
        }
    }
    return true;
}

cs_time cs_seeding_time(const struct cs_world *w)
{
    cs_time longest = 0;
    for (int g = 0; g < w->design->sql.n_groups; g++) {
        CS_EACH_DATABASE(d, w, g)
        {
            const cs_time takes = cs_dist_mean(
                &w->design->sql.databases[d].timings[CS_T_RESTORE].dist);
            for (int k = 0; k < design_of(w, g)->n_replicas; k++) {
                longest = cs_replica_database(w, d, k)->is_removed && takes > longest ? takes
                                                                                      : longest;
            }
        }
    }
    return longest;
}
