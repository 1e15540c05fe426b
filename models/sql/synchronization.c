/* models/sql/synchronization.c: see synchronization.h. Log is no event: a copy's lag changes at a
 * constant rate, and is brought up to date when that rate changes. */
#include "models/sql/synchronization.h"

#include "models/cluster/network.h"
#include "models/sql/data_places.h"
#include "models/sql/database.h"
#include "models/sql/engine.h"
#include "models/sql/instance.h"
#include "models/sql/replicas.h"
#include "models/xprotect/computer.h"

#define LEAST_CATCH_UP CS_SECOND /* assumed: the two sides first compare their logs */

const char *cs_sync_state_name(enum cs_sync_state state)
{
    static const char *const names[] = {"NOT SYNCHRONIZING", "SYNCHRONIZING", "SYNCHRONIZED",
                                        "REVERTING"};
    CS_ASSERT(state < CS_LEN(names));
    return names[state];
}

/* A database of a group on one of its replicas. */
struct copy {
    int group, replica;
    uint32_t database;
    int number; /* as an actor, and among the subjects */
    struct cs_replica_database_run *run;
};

static struct copy copy_of(const struct cs_world *w, uint32_t d, int k)
{
    return (struct copy){w->instance_of[d], k, d, (int)d * CS_REPLICAS_MAX + k,
                         cs_replica_database(w, d, k)};
}

static const struct cs_availability_group *design_of(const struct cs_world *w, int g)
{
    return &w->design->sql.groups[g];
}

static int64_t group_prop(const struct cs_world *w, int g, int property)
{
    return cs_resource_prop(w, design_of(w, g)->resource, property);
}

static int64_t log_rate(const struct cs_world *w, uint32_t d)
{
    return w->design->sql.databases[d].props[CS_P_LOG_RATE].value;
}

void cs_availability_timer(struct cs_world *w, int actor, uint8_t trigger, cs_time delay)
{
    uint32_t a = (uint32_t)actor;
    if (delay > CS_TIME_MAX - cs_world_now(w)) {
        cs_unpost(&w->kernel, CS_CAST_AVAILABILITY, a, trigger);
    } else if (cs_due(&w->kernel, CS_CAST_AVAILABILITY, a, trigger) == CS_NEVER) {
        cs_post(&w->kernel, CS_CAST_AVAILABILITY, a, trigger, delay);
    }
}

static void tell_flag(struct cs_world *w, const char *subject, const char *flag, bool value,
                      const char *fact)
{
    uint64_t cause = w->kernel.state->cause;
    (void)cs_tell(w, (struct cs_record){.kind = CS_KIND_NOTE,
                                        .subject = subject,
                                        .what = flag,
                                        .rule = fact,
                                        .value = value,
                                        .has_value = true});
    cs_because(&w->kernel, cause);
}

/* ---- Sessions ---- */

bool cs_commits_synchronously(const struct cs_world *w, int group, int replica)
{
    const struct cs_availability_run *run = &w->availability[group];
    return run->replicas[replica].is_synchronous && run->replicas[run->last_primary].is_synchronous;
}

static bool reaches_node(const struct cs_world *w, int g, int k)
{
    const struct cs_replica *replicas = design_of(w, g)->replicas;
    return cs_nodes_talk(w, replicas[w->availability[g].last_primary].node, replicas[k].node);
}

static bool serves_clients(const struct cs_network *network, int node)
{
    return network->props[CS_P_ROLE].value == 3 && cs_has(network->nodes, node);
}

/* Whether the design leads from one node's network for clients to the other's. */
static bool share_client_network(const struct cs_design *design, int a, int b)
{
    const struct cs_network *all = design->networks;
    for (int i = 0; i < design->n_networks; i++) {
        for (int k = 0; k < design->n_networks; k++) {
            bool leads = i == k || (all[i].routed_to & 1U << k) != 0;
            if (leads && serves_clients(&all[i], a) && serves_clients(&all[k], b)) {
                return true;
            }
        }
    }
    return false;
}

/* Log goes to the address of the node's name, and has no other way (A55). */
static bool reaches_endpoint(const struct cs_world *w, int g, int k)
{
    const struct cs_replica *replicas = design_of(w, g)->replicas;
    int from = replicas[w->availability[g].last_primary].node, to = replicas[k].node;
    return reaches_node(w, g, k) && !w->engines[from].is_blocked && !w->engines[to].is_blocked &&
           (cs_machines_talk(w, from, to) || !share_client_network(w->design, from, to));
}

static bool is_linked(const struct cs_world *w, int g, int k)
{
    return w->resources[design_of(w, g)->resource].works &&
           w->availability[g].replicas[k].role == CS_REPLICA_SECONDARY &&
           cs_engine_works(w, design_of(w, g)->replicas[k].node) && reaches_endpoint(w, g, k);
}

/* Whether the session has ended without a word, so that only its timeout tells (A12). */
static bool is_silent(const struct cs_world *w, int g, int k)
{
    int node = design_of(w, g)->replicas[k].node;
    bool says_so = w->nodes[node].host == CS_HOST_SHUTTING_DOWN ||
                   (reaches_endpoint(w, g, k) &&
                    w->availability[g].replicas[k].role != CS_REPLICA_SECONDARY);
    return cs_primary_of(w, g) != CS_NONE && !is_linked(w, g, k) && !says_so;
}

static void look_at_session(struct cs_world *w, int g, int k)
{
    struct cs_replica_run *run = &w->availability[g].replicas[k];
    bool waits = run->is_connected && k != cs_primary_of(w, g) && is_silent(w, g, k);
    cs_availability_timer(w, g * CS_REPLICAS_MAX + k, CS_AG_ON_SESSION,
                          waits ? group_prop(w, g, CS_P_SESSION_TIMEOUT) * CS_SECOND : CS_NEVER);
    run->is_connected = waits || is_linked(w, g, k);
}

static void end_session(struct cs_world *w, int g, int k)
{
    int r = design_of(w, g)->resource;
    w->availability[g].replicas[k].is_connected = false;
    (void)cs_tell(w, (struct cs_record){.kind = CS_KIND_NOTE,
                                        .subject = w->names.replica[g * CS_REPLICAS_MAX + k],
                                        .object = w->names.resource[r],
                                        .what = "the session has timed out (error 35206)",
                                        .rule = "A12"});
}

/* ---- Lag ---- */

/* A copy that catches up gains so many kilobytes a second; the slower of sending and redo counts.
 */
static int64_t gain(const struct cs_world *w, struct copy it)
{
    int64_t send = group_prop(w, it.group, CS_P_SEND_RATE);
    int64_t redo = w->design->sql.databases[it.database].props[CS_P_REDO_RATE].value;
    return (send < redo ? send : redo) - log_rate(w, it.database);
}

/* span * times / by, at most CS_TIME_MAX. */
static cs_time scaled(cs_time span, int64_t times, int64_t by)
{
    double exact = (double)span * (double)times / (double)by;
    return exact < (double)CS_TIME_MAX ? (cs_time)exact : CS_TIME_MAX;
}

static cs_time lag_now(const struct cs_world *w, struct copy it)
{
    cs_time passed = cs_world_now(w) - it.run->lag_at;
    if (it.run->trend != CS_LAG_SHRINKS) {
        return it.run->lag + (it.run->trend == CS_LAG_GROWS ? passed : 0);
    }
    int64_t rate = log_rate(w, it.database);
    cs_time gained = rate == 0 ? it.run->lag : scaled(passed, gain(w, it), rate);
    return gained < it.run->lag ? it.run->lag - gained : 0;
}

static void set_lag(struct cs_world *w, struct copy it, cs_time lag, enum cs_lag_trend trend)
{
    it.run->lag = lag;
    it.run->lag_at = cs_world_now(w);
    it.run->trend = (uint8_t)trend;
    cs_availability_timer(w, it.number, CS_AG_ON_CAUGHT_UP, CS_NEVER);
    cs_availability_timer(w, it.number, CS_AG_ON_LOG_FULL, CS_NEVER);
}

/* The lag at which the primary's log is full (A16); CS_NEVER. */
static cs_time lag_that_fills(const struct cs_world *w, struct copy it)
{
    int64_t megabytes = group_prop(w, it.group, CS_P_LOG_SPACE);
    int64_t rate = log_rate(w, it.database);
    return megabytes == 0 || rate == 0 || it.run->is_removed
               ? CS_NEVER
               : scaled(CS_SECOND, megabytes * 1024, rate);
}

/* The lag at which an operator is alerted: half of the log is used (assumed, A68); CS_NEVER. */
static cs_time lag_that_alarms(const struct cs_world *w, struct copy it)
{
    const cs_time full = lag_that_fills(w, it);
    return full == CS_NEVER ? CS_NEVER : full / 2;
}

bool cs_replica_fills_log(const struct cs_world *w, int group, int replica)
{
    const struct cs_availability_run *run = &w->availability[group];
    bool fills = false;
    if (replica != run->last_primary) {
        CS_EACH_DATABASE(d, w, group)
        {
            const struct copy it = copy_of(w, d, replica);
            const bool is_absent = !run->replicas[replica].is_connected || it.run->lacks_disk;
            fills = fills || (is_absent && lag_now(w, it) >= lag_that_alarms(w, it));
        }
    }
    return fills;
}

static cs_time lost_by(const struct cs_world *w, struct copy it)
{
    bool trails = it.replica != w->availability[it.group].last_primary &&
                  !cs_commits_synchronously(w, it.group, it.replica);
    return lag_now(w, it) + (trails ? group_prop(w, it.group, CS_P_ASYNCHRONOUS_LAG) : 0);
}

cs_time cs_replica_lag(const struct cs_world *w, int group, int replica)
{
    cs_time most = 0;
    CS_EACH_DATABASE(d, w, group)
    {
        cs_time lag = lost_by(w, copy_of(w, d, replica));
        most = lag > most ? lag : most;
    }
    return most;
}

/* ---- States ---- */

static bool is_open(const struct cs_world *w, struct copy it)
{
    return w->resources[design_of(w, it.group)->resource].works &&
           w->databases[it.database].state == CS_DB_ONLINE;
}

static bool is_fed(const struct cs_world *w, struct copy it)
{
    return w->availability[it.group].replicas[it.replica].is_connected && !it.run->is_suspended &&
           !it.run->is_removed && !it.run->lacks_disk &&
           w->databases[it.database].state != CS_DB_RECOVERY_PENDING;
}

/* Whether a secondary's copy has every commit, and later commits will wait for it. */
static bool is_in_step(const struct cs_world *w, struct copy it)
{
    return is_fed(w, it) && it.run->ahead == CS_NOT_AHEAD &&
           cs_commits_synchronously(w, it.group, it.replica) &&
           (it.run->is_ready || it.run->has_caught_up);
}

static enum cs_sync_state state_of(const struct cs_world *w, struct copy it)
{
    if (it.replica == cs_primary_of(w, it.group)) {
        return it.run->lacks_disk || it.run->is_removed ? CS_SYNC_NOT_SYNCHRONIZING
                                                        : CS_SYNC_SYNCHRONIZED;
    }
    if (!is_fed(w, it)) {
        return CS_SYNC_NOT_SYNCHRONIZING;
    }
    if (it.run->ahead != CS_NOT_AHEAD) {
        return CS_SYNC_REVERTING;
    }
    if (w->databases[it.database].state == CS_DB_RECOVERING) { /* A71 */
        return CS_SYNC_NOT_SYNCHRONIZING;
    }
    return is_in_step(w, it) ? CS_SYNC_SYNCHRONIZED : CS_SYNC_SYNCHRONIZING;
}

/* The primary commits alone only after it has told the cluster. It can't while a member that runs
 * is out of its reach: the regroup decides which of the two goes on (A13). */
static bool may_go_on_alone(const struct cs_world *w, struct copy it)
{
    int node = design_of(w, it.group)->replicas[it.replica].node;
    return is_open(w, it) && (!cs_has(w->g->authority, node) || !cs_host_runs(w, node) ||
                              reaches_node(w, it.group, it.replica));
}

static void set_ready(struct cs_world *w, struct copy it, bool is_ready)
{
    if (it.run->is_ready != is_ready) {
        it.run->is_ready = is_ready;
        tell_flag(w, w->names.replica_database[it.number], "is_failover_ready", is_ready, "A8");
    }
}

static void set_suspended(struct cs_world *w, struct copy it, bool is_suspended, const char *fact)
{
    if (it.run->is_suspended != is_suspended) {
        it.run->is_suspended = is_suspended;
        tell_flag(w, w->names.replica_database[it.number], "is_suspended", is_suspended, fact);
    }
}

static bool is_given(const struct cs_duration *duration)
{
    return duration->provenance == CS_PROV_GIVEN || duration->provenance == CS_PROV_MEASURED;
}

/* Open transactions take as long to revert as to undo, unless the design says otherwise. */
static const struct cs_duration *revert_time(const struct cs_world *w, uint32_t d, enum cs_ahead by)
{
    const struct cs_sql *sql = &w->design->sql;
    return by == CS_AHEAD_BY_COMMITS || is_given(&sql->timings[CS_T_REVERT])
               ? &sql->timings[CS_T_REVERT]
               : &sql->databases[d].timings[CS_T_UNDO];
}

static void look_at_state(struct cs_world *w, struct copy it)
{
    if (it.run->lacks_disk && it.replica != w->availability[it.group].last_primary) {
        set_suspended(w, it, true, "A61");
    }
    enum cs_sync_state state = state_of(w, it);
    if (state != it.run->state) {
        cs_tell_change(w, w->names.replica_database[it.number], cs_sync_state_name(it.run->state),
                       cs_sync_state_name(state), "synchronization", "A7");
        it.run->state = (uint8_t)state;
    }
    it.run->has_caught_up = it.run->has_caught_up && is_fed(w, it);
    if (state == CS_SYNC_SYNCHRONIZED) {
        set_ready(w, it, cs_commits_synchronously(w, it.group, it.replica));
    } else if (may_go_on_alone(w, it)) {
        set_ready(w, it, false);
    }
    if (state != CS_SYNC_REVERTING) {
        cs_availability_timer(w, it.number, CS_AG_ON_REVERTED, CS_NEVER);
    } else if (cs_due(&w->kernel, CS_CAST_AVAILABILITY, (uint32_t)it.number, CS_AG_ON_REVERTED) ==
               CS_NEVER) {
        cs_availability_timer(w, it.number, CS_AG_ON_REVERTED,
                              cs_dist_sample(&revert_time(w, it.database, it.run->ahead)->dist,
                                             &w->availability[it.group].revert));
    }
}

bool cs_replica_is_ready(const struct cs_world *w, int group, int replica)
{
    CS_EACH_DATABASE(d, w, group)
    {
        if (!cs_replica_database(w, d, replica)->is_ready) {
            return false;
        }
    }
    return cs_commits_synchronously(w, group, replica);
}

/* ---- What the primary can do ---- */

static bool receives_log(const struct cs_world *w, struct copy it)
{
    return is_fed(w, it) && it.run->ahead == CS_NOT_AHEAD && is_linked(w, it.group, it.replica);
}

static void tell_writes(struct cs_world *w, uint32_t d)
{
    const struct cs_database_run *run = &w->databases[d];
    bool is_accepted = cs_database_writable(w, (int)d);
    uint64_t cause = w->kernel.state->cause;
    (void)cs_tell(w,
                  (struct cs_record){.kind = CS_KIND_SET,
                                     .subject = w->names.database[d],
                                     .from = run->lacks_secondaries ? "error 988"
                                             : run->log_is_held ? "error 9002, AVAILABILITY_REPLICA"
                                             : is_accepted      ? "synchronization"
                                                                : "error 9002",
                                     .to = is_accepted ? "accepted" : "refused",
                                     .what = "Writes",
                                     .rule = cs_provenance_name(CS_PROV_DERIVED)});
    cs_because(&w->kernel, cause);
    cs_tell_news(w, CS_NEWS_DATABASES | CS_NEWS_PEOPLE); /* like FillLog, it concerns everybody */
}

/* Too few synchronized secondaries stop reads and writes (A14), a full log only writes (A15). */
static void look_at_access(struct cs_world *w, int g, uint32_t d)
{
    struct cs_database_run *run = &w->databases[d];
    int synchronized = 0;
    bool is_held = false;
    for (int k = 0; k < design_of(w, g)->n_replicas; k++) {
        struct copy it = copy_of(w, d, k);
        if (k != w->availability[g].last_primary) {
            synchronized += is_in_step(w, it);
            is_held |= !receives_log(w, it) && lag_now(w, it) >= lag_that_fills(w, it);
        }
    }
    bool lacks = cs_primary_of(w, g) != CS_NONE &&
                 synchronized < group_prop(w, g, CS_P_REQUIRED_SECONDARIES);
    if (lacks != run->lacks_secondaries || is_held != run->log_is_held) {
        run->lacks_secondaries = lacks;
        run->log_is_held = is_held;
        tell_writes(w, d);
    }
}

static enum cs_lag_trend trend_of(const struct cs_world *w, struct copy it)
{
    if (it.replica == w->availability[it.group].last_primary || it.run->is_ready) {
        return CS_LAG_STEADY;
    }
    if (receives_log(w, it)) {
        return it.run->has_caught_up || gain(w, it) <= 0 ? CS_LAG_STEADY : CS_LAG_SHRINKS;
    }
    bool commits = is_open(w, it) && cs_database_writable(w, (int)it.database);
    return commits ? CS_LAG_GROWS : CS_LAG_STEADY;
}

static void look_at_lag(struct cs_world *w, struct copy it)
{
    enum cs_lag_trend trend = trend_of(w, it);
    if (trend != it.run->trend) {
        set_lag(w, it, lag_now(w, it), trend);
    }
    if (trend == CS_LAG_SHRINKS) {
        cs_availability_timer(w, it.number, CS_AG_ON_CAUGHT_UP,
                              LEAST_CATCH_UP +
                                  scaled(lag_now(w, it), log_rate(w, it.database), gain(w, it)));
    } else if (trend == CS_LAG_GROWS && lag_that_fills(w, it) != CS_NEVER) {
        const cs_time lag = lag_now(w, it), alarm = lag_that_alarms(w, it);
        cs_availability_timer(w, it.number, CS_AG_ON_LOG_FULL,
                              (lag < alarm ? alarm : lag_that_fills(w, it)) - lag);
    }
}

void cs_synchronization_look(struct cs_world *w, int group)
{
    int replicas = design_of(w, group)->n_replicas;
    for (int k = 0; k < replicas; k++) {
        look_at_session(w, group, k);
    }
    CS_EACH_DATABASE(d, w, group)
    {
        for (int k = 0; k < replicas; k++) {
            look_at_state(w, copy_of(w, d, k));
        }
        look_at_access(w, group, d);
        for (int k = 0; k < replicas; k++) {
            look_at_lag(w, copy_of(w, d, k));
        }
    }
}

void cs_synchronization_clock(struct cs_world *w, int actor, uint8_t trigger)
{
    int k = actor % CS_REPLICAS_MAX;
    if (trigger == CS_AG_ON_SESSION) {
        end_session(w, actor / CS_REPLICAS_MAX, k);
        return;
    }
    struct copy it = copy_of(w, (uint32_t)(actor / CS_REPLICAS_MAX), k);
    if (trigger == CS_AG_ON_CAUGHT_UP) {
        it.run->has_caught_up = true;
        set_lag(w, it, 0, CS_LAG_STEADY);
    } else if (trigger == CS_AG_ON_REVERTED) {
        it.run->ahead = CS_NOT_AHEAD;
    }
}

/* ---- Failovers and restores ---- */

/* The loss as a trace has it: -1, all data, for a replica that falls behind without end. */
static cs_time loss_in_trace(const struct cs_world *w, struct copy it)
{
    const bool is_endless = design_of(w, it.group)->replicas[it.replica].falls_behind &&
                            it.replica != w->availability[it.group].last_primary;
    return is_endless ? -1 : lost_by(w, it);
}

static void tell_loss(struct cs_world *w, struct copy it)
{
    uint64_t cause = w->kernel.state->cause;
    (void)cs_tell(w, (struct cs_record){
                         .kind = CS_KIND_LOSS,
                         .subject = w->names.database[it.database],
                         .object = w->names.node[design_of(w, it.group)->replicas[it.replica].node],
                         .what = "forced failover",
                         .value = loss_in_trace(w, it),
                         .has_value = true});
    cs_because(&w->kernel, cause);
}

void cs_tell_unsent_log(struct cs_world *w, uint32_t database, const struct cs_action_spec *action,
                        uint64_t cause)
{
    int g = w->design->sql.databases[database].group;
    cs_time least = CS_NEVER;
    for (int k = 0; g != CS_NONE && k < design_of(w, g)->n_replicas; k++) {
        struct copy it = copy_of(w, database, k);
        bool is_left = !it.run->lacks_disk &&
                       cs_replica_destroyed(w->design, &design_of(w, g)->replicas[k], action) !=
                           CS_COPIES_ALL;
        const cs_time lost = loss_in_trace(w, it) < 0 ? CS_TIME_MAX : lost_by(w, it);
        least = is_left && lost < least ? lost : least;
    }
    if (least != CS_NEVER && least > 0) {
        (void)cs_tell(w, (struct cs_record){.kind = CS_KIND_NOTE,
                                            .cause = cause,
                                            .subject = w->names.database[database],
                                            .what = "log that no other replica has",
                                            .value = least == CS_TIME_MAX ? -1 : least,
                                            .has_value = true});
    }
}

void cs_synchronization_force(struct cs_world *w, int group, int replica)
{
    CS_EACH_DATABASE(d, w, group)
    {
        struct copy target = copy_of(w, d, replica);
        cs_time lost = lost_by(w, target);
        if (lost > 0) {
            tell_loss(w, target);
        }
        for (int k = 0; k < design_of(w, group)->n_replicas; k++) {
            struct copy it = copy_of(w, d, k);
            cs_time own = lost_by(w, it);
            it.run->ahead = k == replica ? CS_NOT_AHEAD
                            : own < lost ? CS_AHEAD_BY_COMMITS
                                         : it.run->ahead;
            set_suspended(w, it, k != replica, "A32");
            it.run->has_caught_up = false;
            set_ready(w, it, false);
            set_lag(w, it, own > lost ? own - lost : 0, CS_LAG_STEADY);
        }
    }
}

void cs_synchronization_follow_modes(struct cs_world *w, int group)
{
    CS_EACH_DATABASE(d, w, group)
    {
        for (int k = 0; k < design_of(w, group)->n_replicas; k++) {
            struct copy it = copy_of(w, d, k);
            if (it.run->is_ready && !cs_commits_synchronously(w, group, k)) {
                it.run->has_caught_up = true;
                set_ready(w, it, false);
            }
        }
    }
}

void cs_synchronization_step_down(struct cs_world *w, int group, int replica)
{
    CS_EACH_DATABASE(d, w, group)
    {
        struct copy it = copy_of(w, d, replica);
        const struct cs_duration *takes = revert_time(w, d, CS_AHEAD_BY_TRANSACTIONS);
        if (it.run->ahead == CS_NOT_AHEAD && is_given(takes) && cs_dist_most(&takes->dist) > 0) {
            it.run->ahead = CS_AHEAD_BY_TRANSACTIONS;
            it.run->has_caught_up = false;
            set_ready(w, it, false);
        }
    }
}

static bool remove_copy(struct cs_world *w, struct copy it, const char *fact)
{
    const bool was_joined = !it.run->is_removed;
    if (was_joined) {
        it.run->is_removed = true;
        tell_flag(w, w->names.replica_database[it.number], "is_database_joined", false, fact);
        set_ready(w, it, false);
    }
    return was_joined;
}

bool cs_synchronization_remove(struct cs_world *w, int group, int replica)
{
    bool had_any = false;
    CS_EACH_DATABASE(d, w, group)
    {
        had_any |= remove_copy(w, copy_of(w, d, replica), "A68");
    }
    return had_any;
}

void cs_synchronization_replace(struct cs_world *w, uint32_t database)
{
    const int g = w->design->sql.databases[database].group;
    for (int k = 0; g != CS_NONE && k < design_of(w, g)->n_replicas; k++) {
        if (k != w->availability[g].last_primary) {
            (void)remove_copy(w, copy_of(w, database, k), "A62");
        }
    }
}

/* ---- Time 0 ---- */

void cs_synchronization_reset(struct cs_world *w, int group)
{
    struct cs_availability_run *run = &w->availability[group];
    for (int k = 0; k < design_of(w, group)->n_replicas; k++) {
        const struct cs_replica *replica = &design_of(w, group)->replicas[k];
        bool is_secondary = k != run->last_primary;
        run->replicas[k].is_connected = cs_primary_of(w, group) != CS_NONE &&
                                        run->replicas[k].role == CS_REPLICA_SECONDARY;
        CS_EACH_DATABASE(d, w, group)
        {
            struct copy it = copy_of(w, d, k);
            it.run->is_suspended = is_secondary && replica->suspended_for > 0;
            it.run->lag = is_secondary ? replica->suspended_for : 0;
            it.run->has_caught_up = is_fed(w, it);
            it.run->state = (uint8_t)state_of(w, it);
            it.run->is_ready = it.run->state == CS_SYNC_SYNCHRONIZED &&
                               cs_commits_synchronously(w, group, k);
        }
    }
    cs_availability_timer(w, group * CS_REPLICAS_MAX, CS_AG_ON_LOG_FULL, 0); /* the first look */
}
