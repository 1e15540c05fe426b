/* models/sql/sql.c: what sp_server_diagnostics says of an instance of SQL Server, and what the
 * cluster makes of it (facts 7.2). A result that says that all is well is no event, as in health.c:
 * when something goes wrong, the result that tells of it, or the end of the wait for it, is
 * computed. */
#include "models/sql/sql.h"

#include "models/actions/verbs.h"
#include "models/cluster/health.h"
#include "models/sql/database.h"
#include "models/sql/engine.h"
#include "models/sql/hosting.h"
#include "models/sql/instance.h"
#include "models/sql/replica_acts.h"
#include "models/sql/replicas.h"

static bool is_sql(const struct cs_world *w, int resource)
{
    return cs_types[w->design->resources[resource].type].purpose == CS_PURPOSE_ENGINE;
}

static int64_t level_of(const struct cs_world *w, int resource)
{
    return cs_resource_prop(w, resource, CS_P_FAILURE_CONDITION_LEVEL);
}

bool cs_sql_unwatched(const struct cs_world *w, int resource)
{
    return is_sql(w, resource) && level_of(w, resource) == 0;
}

/* CS_NEVER when no result is waited for. The property's least value makes it 5 s (N45). */
static cs_time interval_of(const struct cs_world *w, int resource)
{
    cs_time timeout = cs_resource_time(w, resource, CS_P_HEALTH_CHECK_TIMEOUT);
    return timeout == CS_NEVER ? CS_NEVER : timeout / 3;
}

/* The component in error on which the policy acts; CS_NONE. io_subsystem and events never count. */
static int error_of(const struct cs_world *w, int resource)
{
    static const int levels[CS_DIAGNOSTICS] = {
        [CS_DIAG_SYSTEM] = 3, [CS_DIAG_RESOURCE] = 4, [CS_DIAG_QUERY_PROCESSING] = 5};
    int instance = cs_instance_as(w, resource);
    for (int i = 0; instance != CS_NONE && i < CS_DIAGNOSTICS; i++) {
        const uint8_t *diagnosis = instance < w->design->sql.n_groups
                                       ? w->engines[w->resources[resource].place].diagnosis
                                       : w->instance_runs[instance].diagnosis;
        bool counts = levels[i] != 0 && level_of(w, resource) >= levels[i];
        if (counts && diagnosis[i] == CS_DIAGNOSIS_ERROR) {
            return i;
        }
    }
    return CS_NONE;
}

void cs_diagnostics_reset(struct cs_world *w, int resource, uint64_t draw)
{
    struct cs_diagnostics_run *run = &w->resources[resource].diagnostics;
    run->interval = is_sql(w, resource) ? interval_of(w, resource) : CS_NEVER;
    if (run->interval == CS_NEVER) {
        return;
    }
    run->on = run->well = true;
    run->phase = (cs_time)(draw % (uint64_t)run->interval);
    run->last = run->phase - run->interval;
}

static void post(struct cs_world *w, int r, uint8_t trigger, cs_time at)
{
    if (at > CS_TIME_MAX) {
        cs_unpost(&w->kernel, CS_CAST_RESOURCE, (uint32_t)r, trigger);
    } else {
        cs_post_at(&w->kernel, CS_CAST_RESOURCE, (uint32_t)r, trigger, at, CS_BAND_CLOCKWORK);
    }
}

static cs_time next_result(const struct cs_world *w, const struct cs_diagnostics_run *run)
{
    return cs_next_tick(w, run->phase, run->interval, cs_world_now(w));
}

/* Brings `last` up to now, and begins anew where the reports do: when the resource has come online,
 * when its node goes on, and when the interval has changed. Then a result comes at once. */
static void follow_results(struct cs_world *w, int r, cs_time interval)
{
    struct cs_diagnostics_run *run = &w->resources[r].diagnostics;
    bool well = w->resources[r].process == CS_PROC_WELL;
    if (!run->on) {
        run->phase = run->last = cs_world_now(w);
        run->interval = interval;
        run->bad = 0;
    } else if (run->well && !w->eager) {
        cs_time passed = next_result(w, run) - run->interval;
        run->last = passed > run->last ? passed : run->last;
    }
    if (run->interval != interval) {
        run->interval = interval;
        run->phase = cs_world_now(w);
        run->last = well ? run->phase : run->last;
    }
    run->on = true;
    run->well = well;
}

void cs_diagnostics_arm(struct cs_world *w, int r, bool watched)
{
    struct cs_diagnostics_run *run = &w->resources[r].diagnostics;
    if (!is_sql(w, r)) {
        return;
    }
    cs_time interval = watched ? interval_of(w, r) : CS_NEVER;
    if (interval == CS_NEVER) {
        run->on = false;
        post(w, r, CS_RES_ON_DIAGNOSTICS, CS_NEVER);
        post(w, r, CS_RES_ON_UNRESPONSIVE, CS_NEVER);
        return;
    }
    follow_results(w, r, interval);
    bool silent = !run->well && level_of(w, r) >= 2;
    bool error = run->well && error_of(w, r) != CS_NONE;
    uint8_t bad = silent ? 2 : error ? 1 : 0;
    if (bad != run->bad) {
        run->bad_by = w->kernel.state->cause;
    }
    run->bad = bad;
    cs_time now = cs_world_now(w);
    cs_time ends = run->last + cs_resource_time(w, r, CS_P_HEALTH_CHECK_TIMEOUT);
    post(w, r, CS_RES_ON_DIAGNOSTICS, error || w->eager ? next_result(w, run) : CS_NEVER);
    post(w, r, CS_RES_ON_UNRESPONSIVE, !silent ? CS_NEVER : ends > now ? ends : now);
}

static void read_result(struct cs_world *w, int r)
{
    struct cs_diagnostics_run *run = &w->resources[r].diagnostics;
    cs_time now = cs_world_now(w);
    bool comes = w->resources[r].process == CS_PROC_WELL;
    int error = comes ? error_of(w, r) : CS_NONE;
    run->last = comes ? now : run->last;
    if (w->eager) {
        const char *said = error != CS_NONE ? cs_diagnostic_name(error) : "clean";
        cs_tell(w, (struct cs_record){.kind = CS_KIND_EAGER,
                                      .subject = w->names.resource[r],
                                      .what = "sp_server_diagnostics",
                                      .to = comes ? said : "no result"});
        post(w, r, CS_RES_ON_DIAGNOSTICS, now + run->interval);
    }
    if (error != CS_NONE) {
        cs_health_notice(w, r, run->bad_by,
                         (struct cs_record){.what = "sp_server_diagnostics",
                                            .from = cs_diagnostic_name(error),
                                            .rule = "7.2; N46",
                                            .value = now});
    }
}

void cs_diagnostics_clock(struct cs_world *w, uint32_t resource, uint8_t trigger)
{
    int r = (int)resource;
    const struct cs_diagnostics_run *run = &w->resources[r].diagnostics;
    if (!run->on || !cs_health_watched(w, r)) {
        return;
    }
    if (trigger == CS_RES_ON_DIAGNOSTICS) {
        read_result(w, r);
    } else if (w->resources[r].process != CS_PROC_WELL) {
        cs_health_notice(w, r, run->bad_by,
                         (struct cs_record){.what = "sp_server_diagnostics",
                                            .rule = "7.2; 7.2.a; N44",
                                            .value = run->last});
    }
}

/* ---- What it reports ---- */

static void report(struct cs_world *w, int instance, int diagnostic, int diagnosis, const char *why)
{
    uint8_t before = w->instance_runs[instance].diagnosis[diagnostic];
    if (before == diagnosis) {
        return;
    }
    uint64_t cause = w->kernel.state->cause;
    w->instance_runs[instance].diagnosis[diagnostic] = (uint8_t)diagnosis;
    cs_tell(w, (struct cs_record){.kind = CS_KIND_STATE,
                                  .subject = w->names.diagnostics[diagnostic],
                                  .from = cs_diagnosis_name(before),
                                  .to = cs_diagnosis_name(diagnosis),
                                  .what = why,
                                  .rule = "7.2"});
    cs_because(&w->kernel, cause);
}

cs_time cs_sql_start_delay(const struct cs_world *w, int resource, int node)
{
    return cs_availability_group_as(w->design, resource) == CS_NONE ? 0
                                                                    : cs_engine_start_left(w, node);
}

void cs_sql_started(struct cs_world *w, int resource)
{
    int instance = cs_instance_as(w, resource);
    if (cs_availability_group_as(w->design, resource) != CS_NONE) {
        cs_replica_opened(w, instance);
        return;
    }
    for (int i = 0; instance != CS_NONE && i < CS_DIAGNOSTICS; i++) {
        report(w, instance, i, CS_DIAGNOSIS_CLEAN, "instance-started");
    }
}

/* ---- Verbs ---- */

static struct cs_outcome set_diagnostics(struct cs_world *w, const struct cs_action_spec *action,
                                         uint64_t record [[maybe_unused]])
{
    int r = action->resource;
    int instance = cs_instance_as(w, r);
    if (cs_availability_group_as(w->design, r) != CS_NONE) {
        return cs_strike_primary(w, action);
    }
    if (instance == CS_NONE) {
        return cs_refused("the resource is not the design's instance of SQL Server", 0);
    }
    if (w->resources[r].process != CS_PROC_WELL) {
        return cs_refused("the instance does not run, and reports nothing", 0);
    }
    if (w->instance_runs[instance].diagnosis[action->diagnostic] == action->state) {
        return cs_refused("it reports this already", 0);
    }
    bool mended = action->state == CS_DIAGNOSIS_CLEAN;
    (void)cs_tell(w, (struct cs_record){.kind = mended ? CS_KIND_REPAIR : CS_KIND_FAULT,
                                        .subject = w->names.resource[r],
                                        .what = cs_verbs[action->verb].name});
    report(w, instance, action->diagnostic, action->state, cs_verbs[action->verb].name);
    cs_health_arm(w, r);
    return cs_done();
}

static struct cs_outcome damage_database(struct cs_world *w, const struct cs_action_spec *action,
                                         uint64_t record [[maybe_unused]])
{
    int d = action->database;
    if (w->databases[d].damaged) {
        return cs_refused("the database is damaged", 0);
    }
    if (w->databases[d].state == CS_DB_RESTORING) {
        return cs_refused("the database is being replaced by a backup", 0);
    }
    (void)cs_tell(w, (struct cs_record){.kind = CS_KIND_FAULT,
                                        .subject = w->names.database[d],
                                        .what = cs_verbs[action->verb].name});
    cs_database_damage(w, d);
    return cs_done();
}

static struct cs_outcome set_database_online(struct cs_world *w,
                                             const struct cs_action_spec *action,
                                             uint64_t record [[maybe_unused]])
{
    bool pending = false;
    bool recovers = false;
    for (int d = 0; d < w->design->sql.n_databases; d++) {
        if (action->database != CS_NONE && action->database != d) {
            continue;
        }
        pending = pending || w->databases[d].state == CS_DB_RECOVERY_PENDING;
        if (cs_database_awaits_person(w, d)) {
            cs_post(&w->kernel, CS_CAST_DATABASE, (uint32_t)d, CS_DB_ON_SET_ONLINE, 0);
            recovers = true;
        }
    }
    if (recovers) {
        return cs_done();
    }
    return pending ? cs_refused("the instance cannot open the files of the database", 0)
                   : cs_needless("there is no database to recover");
}

/* Tells that the database, which is writable or not, was the opposite before the action. */
static void tell_writes(struct cs_world *w, int database, const struct cs_action_spec *action)
{
    uint64_t cause = w->kernel.state->cause;
    bool writable = cs_database_writable(w, database);
    (void)cs_tell(
        w, (struct cs_record){.kind = CS_KIND_SET,
                              .subject = w->names.database[database],
                              .what = "Writes",
                              .to = writable ? "accepted" : "refused",
                              .rule = cs_provenance_name(CS_PROV_DERIVED),
                              .from = writable ? cs_verbs[action->verb].name : "error 9002"});
    cs_because(&w->kernel, cause);
}

static struct cs_outcome set_log_space(struct cs_world *w, const struct cs_action_spec *action,
                                       uint64_t record [[maybe_unused]])
{
    int d = action->database;
    bool full = action->verb == CS_V_FILL_LOG;
    if (w->databases[d].log_full == full) {
        return cs_refused(full ? "the log is full" : "the log is not full", 0);
    }
    bool was_writable = cs_database_writable(w, d);
    w->databases[d].log_full = full;
    (void)cs_tell_fault(w, action, w->names.database[d], CS_NONE);
    if (cs_database_writable(w, d) != was_writable) {
        tell_writes(w, d, action);
    }
    return cs_done();
}

static struct cs_outcome set_disk_space(struct cs_world *w, const struct cs_action_spec *action,
                                        uint64_t record [[maybe_unused]])
{
    bool full = action->verb == CS_V_FILL_DISK;
    if (w->disks[action->disk].full == full) {
        return cs_refused(full ? "the disk is full" : "the disk is not full", 0);
    }
    w->disks[action->disk].full = full;
    (void)cs_tell_fault(w, action, w->names.disk[action->disk], CS_NONE);
    for (int d = 0; d < w->design->sql.n_databases; d++) {
        const struct cs_database *it = &w->design->sql.databases[d];
        const int other = it->disk == action->disk ? it->log_disk : it->disk;
        if ((it->disk == action->disk || it->log_disk == action->disk) &&
            !w->databases[d].log_full && (other == CS_NONE || !w->disks[other].full)) {
            tell_writes(w, d, action);
        }
    }
    return cs_done();
}

cs_verb_act *const cs_sql_acts[CS_VERBS] = {
    [CS_V_SET_DIAGNOSTICS] = set_diagnostics,
    [CS_V_DAMAGE_DATABASE] = damage_database,
    [CS_V_SET_DATABASE_ONLINE] = set_database_online,
    [CS_V_FILL_LOG] = set_log_space,
    [CS_V_FREE_LOG] = set_log_space,
    [CS_V_FILL_DISK] = set_disk_space,
    [CS_V_FREE_DISK] = set_disk_space,
};
