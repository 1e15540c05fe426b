/* models/sql/replica_acts.c: see replica_acts.h. */
#include "models/sql/replica_acts.h"

#include "models/actions/hazards.h"
#include "models/cluster/group.h"
#include "models/cluster/network.h"
#include "models/cluster/resource.h"
#include "models/cluster/service.h"
#include "models/sql/database.h"
#include "models/sql/engine.h"
#include "models/sql/hosting.h"
#include "models/sql/instance.h"
#include "models/sql/replicas.h"
#include "models/sql/synchronization.h"

enum { ERROR_CANNOT_BECOME_PRIMARY = 41142 };

static const char no_instance[] = "the instance does not run";

/* ---- Instances ---- */

/* The database or the group's resource that an action names besides the instance; NULL. */
static const char *object_of(const struct cs_world *w, const struct cs_action_spec *action)
{
    if (action->database != CS_NONE) {
        return w->names.database[action->database];
    }
    return action->resource == CS_NONE ? NULL : w->names.resource[action->resource];
}

static void tell_fault(struct cs_world *w, const struct cs_action_spec *action, int node)
{
    bool mends = action->verb == CS_V_SET_DIAGNOSTICS
                     ? action->state == CS_DIAGNOSIS_CLEAN
                     : cs_verbs[action->verb].class != CS_VERB_FAULT;
    (void)cs_tell(w, (struct cs_record){.kind = mends ? CS_KIND_REPAIR : CS_KIND_FAULT,
                                        .subject = w->names.engine[node],
                                        .object = object_of(w, action),
                                        .what = cs_verbs[action->verb].name});
}

static bool needs_repair(const struct cs_world *w, int node)
{
    uint8_t state = w->engines[node].state;
    return cs_host_runs(w, node) && (state == CS_ENGINE_STOPPED || state == CS_ENGINE_HUNG);
}

static void repair_engine(struct cs_world *w, int node)
{
    cs_engine_set(w, node,
                  w->engines[node].state == CS_ENGINE_HUNG ? CS_ENGINE_RUNNING : CS_ENGINE_STARTING,
                  "repaired");
}

static struct cs_outcome break_engine(struct cs_world *w, const struct cs_action_spec *action,
                                      int node)
{
    bool hangs = action->verb == CS_V_HANG_INSTANCE || action->verb == CS_V_HANG_SERVICE;
    uint8_t state = w->engines[node].state;
    if (!cs_host_runs(w, node) ||
        (hangs ? state != CS_ENGINE_RUNNING : state == CS_ENGINE_STOPPED)) {
        return cs_refused(no_instance, 0);
    }
    tell_fault(w, action, node);
    cs_engine_set(w, node, hangs ? CS_ENGINE_HUNG : CS_ENGINE_STOPPED, hangs ? "hung" : "killed");
    return cs_done();
}

static struct cs_outcome set_instance(struct cs_world *w, const struct cs_action_spec *action,
                                      uint64_t record __attribute__((unused)))
{
    if (action->verb != CS_V_REPAIR_INSTANCE) {
        return break_engine(w, action, action->node);
    }
    if (!needs_repair(w, action->node)) {
        return cs_refused("the instance runs, or Windows does not", 0);
    }
    tell_fault(w, action, action->node);
    repair_engine(w, action->node);
    return cs_done();
}

static struct cs_outcome set_diagnosis(struct cs_world *w, const struct cs_action_spec *action,
                                       cs_nodes nodes)
{
    CS_EACH_NODE(n, nodes)
    {
        if (cs_engine_works(w, n) && w->engines[n].diagnosis[action->diagnostic] != action->state) {
            tell_fault(w, action, n);
            cs_engine_report(w, n, action->diagnostic, action->state);
            return cs_done();
        }
    }
    return cs_refused("it reports this already", 0);
}

struct cs_outcome cs_strike_primary(struct cs_world *w, const struct cs_action_spec *action)
{
    int group = cs_availability_group_as(w->design, action->resource);
    int node = cs_sql_clustered.process_on(w, group);
    if (action->verb == CS_V_SET_DIAGNOSTICS && action->state == CS_DIAGNOSIS_CLEAN) {
        return set_diagnosis(w, action, cs_replica_nodes(w->design));
    }
    if (node == CS_NONE) {
        return cs_refused("the availability group has no primary", 0);
    }
    if (action->verb == CS_V_SET_DIAGNOSTICS) {
        return set_diagnosis(w, action, cs_one(node));
    }
    return break_engine(w, action, node);
}

cs_nodes cs_broken_instances(const struct cs_world *w, int resource)
{
    cs_nodes broken = 0;
    bool is_group = cs_availability_group_as(w->design, resource) != CS_NONE;
    CS_EACH_NODE(n, is_group ? cs_replica_nodes(w->design) : 0)
    {
        broken |= needs_repair(w, n) ? cs_one(n) : 0;
    }
    return broken;
}

void cs_repair_instances(struct cs_world *w, cs_nodes nodes)
{
    CS_EACH_NODE(n, nodes)
    {
        repair_engine(w, n);
    }
}

static struct cs_outcome set_logins(struct cs_world *w, const struct cs_action_spec *action,
                                    uint64_t record __attribute__((unused)))
{
    bool lacks = action->verb == CS_V_REMOVE_LOGIN;
    if (w->engines[action->node].lacks_logins == lacks) {
        return cs_refused(lacks ? "the login is missing" : "the login exists", 0);
    }
    tell_fault(w, action, action->node);
    w->engines[action->node].lacks_logins = lacks;
    (void)cs_tell(w, (struct cs_record){.kind = CS_KIND_SET,
                                        .subject = w->names.engine[action->node],
                                        .from = cs_verbs[action->verb].name,
                                        .what = "HasLogins",
                                        .rule = cs_provenance_name(CS_PROV_DERIVED),
                                        .value = !lacks,
                                        .has_value = true});
    cs_tell_news(w, CS_NEWS_DATABASES);
    return cs_done();
}

/* ---- The copies of databases on a node ---- */

/* What a verb makes of a copy. */
struct change {
    bool *flag;
    bool value;
    const char *name; /* of the column of sys.dm_hadr_… that tells it; NULL: it is a fault */
    bool told;
};

static struct change change_of(enum cs_verb_id verb, struct cs_replica_database_run *run)
{
    if (verb == CS_V_SUSPEND_DATABASE || verb == CS_V_RESUME_DATABASE) {
        bool suspends = verb == CS_V_SUSPEND_DATABASE;
        return (struct change){&run->is_suspended, suspends, "is_suspended", suspends};
    }
    if (verb == CS_V_REMOVE_DATABASE || verb == CS_V_JOIN_DATABASE) {
        bool removes = verb == CS_V_REMOVE_DATABASE;
        return (struct change){&run->is_removed, removes, "is_database_joined", !removes};
    }
    return (struct change){&run->lacks_disk, verb == CS_V_FAIL_REPLICA_DISK, NULL, false};
}

/* NULL if the copy has changed; else why not. */
static const char *change_copy(struct cs_world *w, const struct cs_action_spec *action, uint32_t d,
                               int k)
{
    struct change change = change_of(action->verb, cs_replica_database(w, d, k));
    const char *subject = w->names.replica_database[d * CS_REPLICAS_MAX + (uint32_t)k];
    if (change.name != NULL && !cs_engine_works(w, action->node)) {
        return no_instance;
    }
    if (change.name != NULL && k == w->availability[w->instance_of[d]].last_primary) {
        return "the node has the primary database";
    }
    if (*change.flag == change.value) {
        return "the database is in that state";
    }
    *change.flag = change.value;
    if (change.name != NULL) {
        (void)cs_tell(w, (struct cs_record){.kind = CS_KIND_NOTE,
                                            .subject = subject,
                                            .what = change.name,
                                            .rule = "A7",
                                            .value = change.told,
                                            .has_value = true});
    }
    return NULL;
}

static struct cs_outcome change_copies(struct cs_world *w, const struct cs_action_spec *action,
                                       uint64_t record)
{
    const char *why = "the node has no replica of the database";
    bool changes = false;
    for (int g = 0; g < w->design->sql.n_groups; g++) {
        int k = cs_replica_on(&w->design->sql.groups[g], action->node);
        CS_EACH_DATABASE(d, w, g)
        {
            if (k != CS_NONE && (action->database == CS_NONE || action->database == (int)d)) {
                cs_because(&w->kernel, record);
                why = change_copy(w, action, d, k);
                changes |= why == NULL;
            }
        }
    }
    if (changes && cs_verbs[action->verb].class != CS_VERB_OPERATOR) {
        tell_fault(w, action, action->node);
    }
    cs_tell_news(w, CS_NEWS_INSTANCE);
    return changes ? cs_done() : cs_refused(why, 0);
}

/* ---- Manual failover ---- */

static bool takes_commands(const struct cs_world *w, int node)
{
    return cs_engine_works(w, node) && cs_has(w->g->authority, node) && cs_member_acts(w, node) &&
           !w->nodes[node].paused && !w->nodes[node].leaving;
}

/* A database that is being reverted would need a restore afterwards (A33). */
static bool is_reverting(const struct cs_world *w, int g, int k)
{
    CS_EACH_DATABASE(d, w, g)
    {
        if (cs_replica_database(w, d, k)->state == CS_SYNC_REVERTING) {
            return true;
        }
    }
    return false;
}

/* Whether waiting, or a restart of its instance, won't bring the last primary back. */
static bool is_primary_gone(const struct cs_world *w, int g)
{
    int last = w->availability[g].last_primary;
    CS_EACH_DATABASE(d, w, g)
    {
        if (cs_replica_database(w, d, last)->lacks_disk) {
            return true;
        }
    }
    return !cs_has(w->g->authority, w->design->sql.groups[g].replicas[last].node);
}

/* The operator of a campaign accepts a loss only after forced quorum, and where the design does:
 * with asynchronous commit, if the primary is gone (A58). */
static bool may_force(const struct cs_world *w, int g, int k, bool is_campaign)
{
    const struct cs_replica *replicas = w->design->sql.groups[g].replicas;
    const struct cs_availability_run *run = &w->availability[g];
    bool trails = !replicas[k].is_synchronous || !replicas[run->last_primary].is_synchronous;
    bool is_planned_for = run->needs_force || (trails && is_primary_gone(w, g));
    return !is_reverting(w, g, k) && (!is_campaign || is_planned_for);
}

/* The replica that a person would choose: a complete one, else the one that loses least. */
static int best_target(const struct cs_world *w, int g, bool allows_loss, bool is_campaign)
{
    const struct cs_availability_group *design = &w->design->sql.groups[g];
    int best = CS_NONE;
    for (int k = 0; k < design->n_replicas; k++) {
        if (k == cs_primary_of(w, g) || !takes_commands(w, design->replicas[k].node)) {
            continue;
        }
        if (cs_replica_is_complete(w, g, k)) {
            return k;
        }
        if (allows_loss && may_force(w, g, k, is_campaign) &&
            (best == CS_NONE || cs_replica_lag(w, g, k) < cs_replica_lag(w, g, best))) {
            best = k;
        }
    }
    return best;
}

struct cs_action_spec cs_operator_of_role(const struct cs_design *design, int role)
{
    struct cs_action_spec action = cs_no_action();
    bool has_replicas = cs_availability_group_in(design, role) != CS_NONE;
    action.verb = has_replicas ? CS_V_SWITCH_AVAILABILITY_GROUP : CS_V_START_CLUSTER_GROUP;
    action.flags = has_replicas ? CS_O_ALLOW_DATA_LOSS : 0;
    action.is_routine = true;
    action.group = role;
    return action;
}

/* Whether a database that clients look for under the group's listener is on another node. */
static bool is_parted(const struct cs_world *w, int g)
{
    const struct cs_sql *sql = &w->design->sql;
    int listener = sql->groups[g].listener;
    for (int d = 0; d < sql->n_databases; d++) {
        int machine = cs_database_machine(w, d);
        if (machine != CS_NONE && cs_database_network_name(w, d) == listener &&
            !cs_is_system_database(sql->databases[d].name) &&
            machine != cs_resource_owner(w, listener)) {
            return true;
        }
    }
    return false;
}

/* Whether it has left its first primary for one that the application can't use. */
static bool is_misplaced(const struct cs_world *w, int role)
{
    int g = cs_availability_group_in(w->design, role);
    int k = g == CS_NONE ? CS_NONE : cs_primary_of(w, g);
    if (k == CS_NONE || k == w->design->sql.groups[g].primary) {
        return false;
    }
    return w->engines[w->design->sql.groups[g].replicas[k].node].lacks_logins ||
           w->availability[g].times_out || is_parted(w, g);
}

/* To the first primary (A60). */
static bool can_fail_back(const struct cs_world *w, int g, int role)
{
    const struct cs_availability_group *design = &w->design->sql.groups[g];
    return is_misplaced(w, role) && takes_commands(w, design->replicas[design->primary].node) &&
           cs_replica_is_complete(w, g, design->primary);
}

bool cs_group_needs_watching(const struct cs_world *w, int role)
{
    int g = cs_availability_group_in(w->design, role);
    if (g == CS_NONE || !w->groups[role].persistent) {
        return false;
    }
    bool is_bound = false; /* to its first primary */
    for (int k = 0; k < w->design->sql.groups[g].n_replicas; k++) {
        is_bound |= !cs_is_equal_replica(w->design, g, w->design->sql.groups[g].replicas[k].node);
    }
    return is_bound && (cs_primary_of(w, g) == CS_NONE || is_misplaced(w, role));
}

bool cs_group_awaits_operator(const struct cs_world *w, int role)
{
    int g = cs_availability_group_in(w->design, role);
    if (g == CS_NONE || !w->groups[role].persistent) {
        return false;
    }
    if (cs_primary_of(w, g) != CS_NONE) {
        return can_fail_back(w, g, role);
    }
    return (w->groups[role].phase == CS_GRP_WAITING ||
            cs_group_state(w, role) == CS_GROUP_FAILED) &&
           best_target(w, g, true, true) != CS_NONE;
}

static struct cs_outcome check_target(const struct cs_world *w, const struct cs_action_spec *action,
                                      int g, int k)
{
    uint8_t phase = w->groups[action->group].phase;
    if (k == CS_NONE) {
        return cs_refused("no replica can become the primary", ERROR_CANNOT_BECOME_PRIMARY);
    }
    if (k == cs_primary_of(w, g)) {
        return cs_needless("the replica is the primary");
    }
    if (!takes_commands(w, w->design->sql.groups[g].replicas[k].node)) {
        return cs_refused("the replica's instance does not run, or its node is not up", 0);
    }
    if (phase == CS_GRP_LEAVING || phase == CS_GRP_STOPPING) {
        return cs_refused("the role is being moved or stopped", CS_ERROR_INVALID_STATE);
    }
    bool is_forced = (action->flags & CS_O_ALLOW_DATA_LOSS) != 0 && may_force(w, g, k, false);
    bool is_synchronous = w->design->sql.groups[g].replicas[k].is_synchronous;
    return cs_replica_is_complete(w, g, k) || is_forced
               ? cs_done()
               : cs_refused(is_synchronous ? "the replica is not synchronized"
                                           : "commit to the replica is asynchronous",
                            ERROR_CANNOT_BECOME_PRIMARY);
}

static struct cs_outcome switch_group(struct cs_world *w, const struct cs_action_spec *action,
                                      uint64_t record)
{
    int g = cs_availability_group_in(w->design, action->group);
    const struct cs_availability_group *design = &w->design->sql.groups[g];
    bool allows_loss = (action->flags & CS_O_ALLOW_DATA_LOSS) != 0;
    bool fails_back = action->is_routine && can_fail_back(w, g, action->group);
    if (action->is_routine && !fails_back && cs_primary_of(w, g) != CS_NONE) {
        return cs_operator_acts[CS_V_START_CLUSTER_GROUP](w, action, record); /* its listener */
    }
    int k = fails_back              ? design->primary
            : action->to != CS_NONE ? cs_replica_on(design, action->to)
                                    : best_target(w, g, allows_loss, action->is_routine);
    struct cs_outcome outcome = check_target(w, action, g, k);
    if (outcome.why != NULL) {
        return outcome;
    }
    int node = design->replicas[k].node;
    cs_replica_invite(w, g, k, allows_loss, action->is_routine);
    if (w->groups[action->group].owner == node) {
        return cs_operator_acts[CS_V_START_CLUSTER_GROUP](w, action, record);
    }
    w->groups[action->group].persistent = true;
    cs_group_move(w, action->group, node, CS_MOVE_MANUAL);
    return cs_done();
}

cs_verb_act *const cs_replica_acts[CS_VERBS] = {
    [CS_V_KILL_INSTANCE] = set_instance,
    [CS_V_HANG_INSTANCE] = set_instance,
    [CS_V_REPAIR_INSTANCE] = set_instance,
    [CS_V_FAIL_REPLICA_DISK] = change_copies,
    [CS_V_REPAIR_REPLICA_DISK] = change_copies,
    [CS_V_REMOVE_LOGIN] = set_logins,
    [CS_V_ADD_LOGIN] = set_logins,
    [CS_V_SUSPEND_DATABASE] = change_copies,
    [CS_V_RESUME_DATABASE] = change_copies,
    [CS_V_REMOVE_DATABASE] = change_copies,
    [CS_V_JOIN_DATABASE] = change_copies,
    [CS_V_SWITCH_AVAILABILITY_GROUP] = switch_group,
};
