/* models/sql/database.c: the databases of the instance of SQL Server: when they can be used.
 *
 * They follow from what the instance's process and the files do, which is looked at after every
 * event that told anything. Checkpoints and backups of their own accord are no events: when one is
 * needed, the last of them is computed. */
#include "models/sql/database.h"

#include "models/actions/actions.h"
#include "models/actions/procedures.h"
#include "models/actions/restores.h"
#include "models/actions/runbook.h"
#include "models/cluster/storage.h"
#include "models/pair/pair.h"
#include "models/sql/data_places.h"
#include "models/sql/instance.h"
#include "models/sql/replicas.h"
#include "models/sql/synchronization.h"
#include "models/xprotect/computer.h"
#include "models/xprotect/identity.h"

#include <string.h>

static const struct cs_database *design_of(const struct cs_world *w, uint32_t d)
{
    return &w->design->sql.databases[d];
}

static int64_t prop(const struct cs_world *w, uint32_t d, int property)
{
    return design_of(w, d)->props[property].value;
}

int cs_database_machine(const struct cs_world *w, int database)
{
    return cs_instance_machine(w, w->instance_of[database]);
}

int cs_database_network_name(const struct cs_world *w, int database)
{
    return database == CS_NONE ? CS_NONE : w->instances[w->instance_of[database]].network_name;
}

/* ---- The files ---- */

/* The disk that they are on. tempdb is made anew at each start, and may lie on each node's own disk
 * (7.1.f). */
static int disk_of(const struct cs_world *w, uint32_t d, int machine)
{
    int disk = design_of(w, d)->disk;
    const struct cs_disk *disks = w->design->disks;
    if (!design_of(w, d)->is_tempdb || machine >= w->design->n_nodes ||
        cs_count(disks[disk].seen_by) != 1 || cs_has(disks[disk].seen_by, machine)) {
        return disk;
    }
    for (int i = 0; i < w->design->n_disks; i++) {
        if (disks[i].seen_by == cs_one(machine)) {
            return i;
        }
    }
    return disk;
}

/* Whether the resource depends on the provider, and has no alternatives. */
static bool is_required(const struct cs_resource *resource, int provider)
{
    bool named = false;
    for (int i = 0; i < resource->postfix_length; i++) {
        if (resource->postfix[i] == CS_EXPR_OR) {
            return false;
        }
        named = named || resource->postfix[i] == provider;
    }
    return named;
}

int cs_loose_disk(const struct cs_design *design, int disk)
{
    if (disk == CS_NONE || design->sql.resource == CS_NONE) {
        return CS_NONE;
    }
    for (int r = 0; r < design->n_resources; r++) {
        const struct cs_resource *resource = &design->resources[r];
        if (resource->type == CS_TYPE_PHYSICAL_DISK && resource->disk == disk) {
            return is_required(&design->resources[design->sql.resource], r) ? CS_NONE : r;
        }
    }
    return CS_NONE;
}

int cs_database_own_disk(const struct cs_design *design, int database)
{
    const struct cs_database *it = &design->sql.databases[database];
    const int resource = cs_loose_disk(design, it->disk);
    return resource != CS_NONE ? resource : cs_loose_disk(design, it->log_disk);
}

/* A cluster disk has a volume only from when its resource is online until it is stopped. */
static bool is_mounted(const struct cs_world *w, uint32_t d, int disk)
{
    int resource = w->databases[d].own_disk - 1;
    return resource == CS_NONE || disk != w->design->resources[resource].disk ||
           w->resources[resource].process != CS_PROC_NONE;
}

static cs_time disk_fails_from(const struct cs_world *w, uint32_t d, int disk, int machine)
{
    return is_mounted(w, d, disk) ? cs_disk_fails_from(w, disk, machine) : cs_world_now(w);
}

/* The same for the disk of its log. One that SQL Server depends on takes the instance along. */
static cs_time log_fails_from(const struct cs_world *w, uint32_t d, int machine)
{
    const int disk = design_of(w, d)->log_disk;
    return cs_loose_disk(w->design, disk) == CS_NONE ? CS_NEVER
                                                     : disk_fails_from(w, d, disk, machine);
}

/* From when on they cannot be read from the machine: now or before, later (the iSCSI initiator
 * still holds requests), or CS_NEVER. */
static cs_time files_fail_from(const struct cs_world *w, uint32_t d, int machine)
{
    const struct cs_database *design = design_of(w, d);
    bool there = true;
    if (design->disk != CS_NONE) {
        int disk = disk_of(w, d, machine);
        if (w->disks[disk].clustered || machine >= w->design->n_nodes) {
            const cs_time data = disk_fails_from(w, d, disk, machine);
            const cs_time log = log_fails_from(w, d, machine);
            return data < log ? data : log;
        }
        there = cs_path_up(w, machine, disk) && !w->disks[disk].corrupt;
    } else if (design->group != CS_NONE) {
        const struct cs_replica_database_run *copy = cs_replica_database(
            w, d, cs_replica_on(&w->design->sql.groups[design->group], machine));
        there = !copy->lacks_disk && !copy->is_removed;
    } else if (design->local_to != CS_NONE) {
        there = design->local_to == machine;
    } else if (design->share_on != CS_NONE) {
        there = cs_machines_talk(w, machine, w->design->n_nodes + design->share_on);
    }
    return there ? CS_NEVER : cs_world_now(w);
}

static bool has_files(const struct cs_world *w, uint32_t d)
{
    int machine = cs_database_machine(w, (int)d);
    return machine != CS_NONE && files_fail_from(w, d, machine) > cs_world_now(w);
}

bool cs_sql_can_start(const struct cs_world *w, int resource, int node)
{
    int instance = cs_instance_as(w, resource);
    if (instance == CS_NONE) {
        return true;
    }
    if (instance < w->design->sql.n_groups) {
        return cs_replica_can_open(w, instance, node);
    }
    CS_EACH_DATABASE(d, w, instance)
    {
        if (design_of(w, d)->is_system && files_fail_from(w, d, node) <= cs_world_now(w)) {
            return false;
        }
    }
    return true;
}

/* ---- The log ---- */

/* The last instant of {phase + k * interval}, k of any sign, at `t` or before. */
static cs_time last_tick(cs_time phase, cs_time interval, cs_time t)
{
    cs_time ticks = (t - phase) / interval;
    ticks -= t < phase && (t - phase) % interval != 0 ? 1 : 0;
    return phase + ticks * interval;
}

/* Checkpoints come so often that what is written between two of them is redone in time. */
static cs_time checkpoint_interval(const struct cs_world *w, uint32_t d)
{
    int64_t target = prop(w, d, CS_P_TARGET_RECOVERY_TIME);
    int64_t log = prop(w, d, CS_P_LOG_RATE);
    target = target > 0 ? target : 60; /* the recovery interval (N49) */
    cs_time interval = log > 0 ? target * CS_SECOND * prop(w, d, CS_P_REDO_RATE) / log : CS_DAY;
    interval = interval < CS_MINUTE ? interval : CS_MINUTE; /* it is in use: one a minute (N49) */
    return interval > 0 ? interval : 1;
}

/* Kilobytes of log since the last checkpoint, and since it was opened. */
static int64_t log_now(const struct cs_world *w, uint32_t d)
{
    const struct cs_database_run *run = &w->databases[d];
    cs_time now = cs_world_now(w);
    cs_time since = last_tick(run->checkpoint_phase, checkpoint_interval(w, d), now);
    since = since > run->opened_at ? since : run->opened_at;
    return (now - since) * prop(w, d, CS_P_LOG_RATE) / CS_SECOND;
}

static cs_time redo_time(const struct cs_world *w, uint32_t d)
{
    return w->databases[d].log_kb * CS_SECOND / prop(w, d, CS_P_REDO_RATE);
}

/* What was ONLINE ends without a checkpoint. */
static void break_log_off(struct cs_world *w, uint32_t d)
{
    w->databases[d].dirty = true;
    w->databases[d].log_kb = log_now(w, d);
}

/* ---- What follows from the instance and the files ---- */

static void tell_database(struct cs_world *w, uint32_t d, int trigger, cs_time delay)
{
    cs_post(&w->kernel, CS_CAST_DATABASE, d, (uint8_t)trigger, delay);
}

static bool is_told(const struct cs_world *w, uint32_t d, int trigger)
{
    return cs_due(&w->kernel, CS_CAST_DATABASE, d, (uint8_t)trigger) != CS_NEVER;
}

static void take_checkpoints(struct cs_world *w, int instance);

static void instance_ended(struct cs_world *w, int instance)
{
    const struct cs_sql_deployment *deployment = w->instances[instance].deployment;
    bool in_order = deployment->stops_in_order(w, instance);
    cs_procedures_disconnect(w);
    CS_EACH_DATABASE(d, w, instance)
    {
        struct cs_database_run *run = &w->databases[d];
        cs_unpost(&w->kernel, CS_CAST_DATABASE, d, CS_DB_ON_STARTED);
        cs_unpost(&w->kernel, CS_CAST_DATABASE, d, CS_DB_ON_FILES_LOST);
        if (run->state == CS_DB_OFFLINE || is_told(w, d, CS_DB_ON_ENDED)) {
            continue;
        }
        run->closing = in_order && run->state == CS_DB_ONLINE;
        if (run->state == CS_DB_ONLINE && w->instance_runs[instance].worked) {
            break_log_off(w, d);
        }
        tell_database(w, d, CS_DB_ON_ENDED, 0);
    }
    if (in_order && deployment->checkpoints_at_once) {
        take_checkpoints(w, instance);
    }
}

void cs_sql_stopped(struct cs_world *w, int resource)
{
    int instance = cs_instance_as(w, resource);
    if (instance != CS_NONE) {
        take_checkpoints(w, instance);
    }
}

static void take_checkpoints(struct cs_world *w, int instance)
{
    CS_EACH_DATABASE(d, w, instance)
    {
        struct cs_database_run *run = &w->databases[d];
        int disk = design_of(w, d)->disk;
        if (!run->closing) {
            continue; /* also of an instance that was never started, and so on no node */
        }
        run->closing = false;
        if (disk == CS_NONE ||
            files_fail_from(w, d, w->instance_runs[instance].was_on) > cs_world_now(w)) {
            run->dirty = false;
            run->log_kb = 0;
        }
    }
}

static void instance_started(struct cs_world *w, int instance)
{
    CS_EACH_DATABASE(d, w, instance)
    {
        w->databases[d].closing = false;
        tell_database(w, d, CS_DB_ON_STARTED, 0);
    }
}

static void tell_phase(struct cs_world *w, uint32_t d, uint8_t ends_with, cs_time takes);

static const uint8_t phase_ends[] = {CS_DB_ON_ANALYSED, CS_DB_ON_REDONE, CS_DB_ON_UNDONE};

/* The process is there and does nothing: it hangs, or its node stands still. */
static void stall(struct cs_world *w, uint32_t d)
{
    struct cs_database_run *run = &w->databases[d];
    cs_unpost(&w->kernel, CS_CAST_DATABASE, d, CS_DB_ON_FILES_LOST);
    if (run->state == CS_DB_ONLINE) { /* writes no more: what there is is what there will be */
        break_log_off(w, d);
    }
    if (is_told(w, d, CS_DB_ON_STARTED)) { /* it has not opened its databases yet */
        run->stalled = CS_DB_ON_STARTED;
        cs_unpost(&w->kernel, CS_CAST_DATABASE, d, CS_DB_ON_STARTED);
        return;
    }
    for (size_t i = 0; i < CS_LEN(phase_ends); i++) {
        cs_time due = cs_due(&w->kernel, CS_CAST_DATABASE, d, phase_ends[i]);
        if (due != CS_NEVER) {
            run->left = due - cs_world_now(w);
            run->stalled = phase_ends[i];
            cs_unpost(&w->kernel, CS_CAST_DATABASE, d, phase_ends[i]);
        }
    }
}

/* Its node goes on where it stood. */
static void go_on(struct cs_world *w, uint32_t d)
{
    struct cs_database_run *run = &w->databases[d];
    if (run->stalled == CS_DB_ON_STARTED) {
        tell_database(w, d, CS_DB_ON_STARTED, 0);
    } else if (run->state == CS_DB_RECOVERING && run->stalled != CS_DB_TRIGGERS) {
        tell_phase(w, d, run->stalled, run->left);
        tell_database(w, d, run->stalled, run->left);
    }
    if (run->state == CS_DB_ONLINE) {
        run->dirty = false;
    }
    run->stalled = CS_DB_TRIGGERS;
}

bool cs_database_awaits_person(const struct cs_world *w, int database)
{
    uint32_t d = (uint32_t)database;
    return w->databases[d].state == CS_DB_RECOVERY_PENDING && has_files(w, d) &&
           !is_told(w, d, CS_DB_ON_SET_ONLINE);
}

static void look_at_files(struct cs_world *w, uint32_t d, int machine)
{
    uint8_t state = w->databases[d].state;
    cs_time now = cs_world_now(w);
    cs_time from = files_fail_from(w, d, machine);
    bool has_them_open = state == CS_DB_ONLINE || state == CS_DB_RECOVERING;
    if (!has_them_open || from == CS_NEVER) {
        cs_unpost(&w->kernel, CS_CAST_DATABASE, d, CS_DB_ON_FILES_LOST);
    } else {
        from = from > now ? from : now;
        if (cs_due(&w->kernel, CS_CAST_DATABASE, d, CS_DB_ON_FILES_LOST) != from) {
            tell_database(w, d, CS_DB_ON_FILES_LOST, from - now);
        }
    }
    if (cs_database_awaits_person(w, (int)d)) {
        cs_task_call(w, CS_TASK_RECOVER_DATABASE);
    }
    if (state == CS_DB_SUSPECT) {
        cs_restore_call(w, (int)d);
    }
}

static void look_at_instance(struct cs_world *w, int instance)
{
    struct cs_instance_run *run = &w->instance_runs[instance];
    int process = w->instances[instance].deployment->process_on(w, instance);
    int machine = cs_instance_machine(w, instance);
    const bool is_new = process != run->on;
    if (is_new) {
        if (run->on != CS_NONE) {
            run->was_on = run->on;
            instance_ended(w, instance);
        }
        if (process != CS_NONE) {
            instance_started(w, instance);
        }
        run->on = (int16_t)process;
    }
    bool was_well = run->worked;
    run->worked = machine != CS_NONE;
    CS_EACH_DATABASE(d, w, instance)
    {
        if (machine != CS_NONE) {
            if (!was_well) {
                go_on(w, d);
            }
            look_at_files(w, d, machine);
        } else if ((was_well || is_new) && process != CS_NONE) {
            stall(w, d);
        }
    }
}

void cs_databases_look(struct cs_world *w)
{
    for (int i = 0; w->design->sql.n_databases > 0 && i < w->n_instances; i++) {
        look_at_instance(w, i);
    }
}

void cs_database_noticed(struct cs_world *w, uint8_t from, uint8_t to)
{
    cs_tell_news(w, CS_NEWS_INSTANCE);
    if ((from == CS_DB_ONLINE) != (to == CS_DB_ONLINE)) {
        cs_tell_news(w, CS_NEWS_DATABASES);
    }
}

/* ---- Time 0 ---- */

static cs_time phase_of(struct cs_stream *chance, cs_time interval)
{
    uint64_t bits = cs_stream_next(chance);
    return interval <= 0 ? 0 : (cs_time)(bits % (uint64_t)interval);
}

void cs_databases_reset(struct cs_world *w, uint64_t seed, uint32_t replication)
{
    for (int i = 0; i < w->n_instances; i++) {
        struct cs_instance_run *run = &w->instance_runs[i];
        run->on = run->was_on = (int16_t)w->instances[i].deployment->process_on(w, i);
        run->worked = run->on != CS_NONE;
        memset(run->diagnosis, run->worked ? CS_DIAGNOSIS_CLEAN : CS_DIAGNOSIS_UNKNOWN,
               sizeof run->diagnosis);
    }
    for (uint32_t d = 0; d < (uint32_t)w->design->sql.n_databases; d++) {
        struct cs_database_run *run = &w->databases[d];
        const char *name = w->names.database[d];
        struct cs_stream phase = cs_world_stream(seed, replication, name, "phase");
        run->own_disk = (int16_t)(cs_database_own_disk(w->design, (int)d) + 1);
        uint8_t open = has_files(w, d) ? CS_DB_ONLINE : CS_DB_RECOVERY_PENDING;
        run->state = w->instance_runs[w->instance_of[d]].on == CS_NONE ? CS_DB_OFFLINE : open;
        run->content = CS_CONTENT_CONFIGURATION;
        run->backup_content = CS_CONTENT_CONFIGURATION;
        run->backed_up = -1;
        run->stalled = CS_DB_TRIGGERS;
        run->renewed_at = -1;
        run->checkpoint_phase = phase_of(&phase, checkpoint_interval(w, d));
        run->backup_phase = phase_of(&phase, prop(w, d, CS_P_BACKUP_INTERVAL));
        run->opened_at = -CS_TIME_MAX; /* long ago */
        run->recovery = cs_world_stream(seed, replication, name, "recovery");
    }
    for (int d = 0; d < w->design->sql.n_databases; d++) {
        w->databases[d].refuses_access = cs_database_refusal(w, d) != NULL;
    }
}

enum cs_content cs_database_content(const struct cs_world *w, int database)
{
    return (enum cs_content)w->databases[database].content;
}

/* ---- Damage, backups, restores, and a new database in place of the old ---- */

/* The backup that a restore takes: the last one before the database was damaged. */
struct backup {
    bool exists;
    cs_time at;
    uint8_t content;
};

static struct backup last_backup(const struct cs_world *w, uint32_t d, cs_time until)
{
    const struct cs_database_run *run = &w->databases[d];
    struct backup last = {.exists = run->backed_up >= 0 && run->backed_up <= until,
                          .at = run->backed_up,
                          .content = run->backup_content};
    cs_time interval = prop(w, d, CS_P_BACKUP_INTERVAL);
    if (interval <= 0) {
        return last;
    }
    /* those made of their own accord since a new database took its place hold nothing of use */
    bool replaced = run->content == CS_CONTENT_NEW && run->renewed_at < until;
    cs_time tick = last_tick(run->backup_phase, interval, replaced ? run->renewed_at : until);
    if (!last.exists || tick > last.at) {
        last = (struct backup){.exists = true, .at = tick, .content = CS_CONTENT_CONFIGURATION};
    }
    return last;
}

/* Up to when what was written counts as lost. */
static cs_time written_until(const struct cs_world *w, uint32_t d)
{
    const struct cs_database_run *run = &w->databases[d];
    return run->damaged ? run->damaged_at : cs_world_now(w);
}

static void set_content(struct cs_world *w, uint32_t d, enum cs_content content, const char *by)
{
    static const char *const names[] = {"configuration", "new", "nothing"};
    if (w->databases[d].content == content) {
        return;
    }
    w->databases[d].content = (uint8_t)content;
    (void)cs_tell(w, (struct cs_record){.kind = CS_KIND_SET,
                                        .subject = w->names.database[d],
                                        .what = "Content",
                                        .to = names[content],
                                        .rule = cs_provenance_name(CS_PROV_DERIVED),
                                        .from = by});
    cs_identity_look(w, by); /* the external provider's data may have been in it */
}

static void tell_loss(struct cs_world *w, uint32_t d, const char *what, cs_time value)
{
    (void)cs_tell(w, (struct cs_record){.kind = CS_KIND_LOSS,
                                        .subject = w->names.database[d],
                                        .what = what,
                                        .value = value,
                                        .has_value = true});
}

/* Whether a target asks how much of the database's data may be lost. */
static bool has_loss_target(const struct cs_world *w, uint32_t d)
{
    for (int i = 0; i < w->scenario->n_expectations; i++) {
        const struct cs_expectation *expectation = &w->scenario->expectations[i];
        if (expectation->object != NULL && strcmp(expectation->form, "target-data-loss") == 0 &&
            strcmp(expectation->object, w->names.database[d]) == 0) {
            return true;
        }
    }
    return false;
}

/* NULL: all of them. */
static const char *name_of_copy(unsigned copies)
{
    return copies == CS_COPY_FIRST ? "first copy" : copies == CS_COPY_SECOND ? "second copy" : NULL;
}

static void tell_last_backup(struct cs_world *w, uint32_t d, unsigned copies, uint64_t cause)
{
    cs_time until = written_until(w, d);
    struct backup backup = last_backup(w, d, until);
    const struct cs_setting *interval = &design_of(w, d)->props[CS_P_BACKUP_INTERVAL];
    bool unknown = !backup.exists && interval->provenance == CS_PROV_ASSUMED;
    bool is_assumed = backup.exists && !w->databases[d].damaged &&
                      cs_backup_place(w->design, (int)d).type == CS_PLACE_UNKNOWN;
    (void)cs_tell(w, (struct cs_record){.kind = CS_KIND_NOTE,
                                        .cause = cause,
                                        .subject = w->names.database[d],
                                        .from = is_assumed ? "place not known" : NULL,
                                        .to = name_of_copy(copies),
                                        .what = backup.exists ? "last backup: so long ago"
                                                : unknown     ? "last backup: not known"
                                                              : "last backup: none",
                                        .value = backup.exists ? until - backup.at : -1,
                                        .has_value = !unknown});
}

void cs_databases_lost(struct cs_world *w, const struct cs_action_spec *action, uint64_t cause)
{
    const uint64_t fault = w->kernel.state->cause;
    const bool is_off = action->verb == CS_V_POWER_LOSS || action->verb == CS_V_FAIL_DOMAIN;
    for (uint32_t d = 0; d < (uint32_t)w->design->sql.n_databases; d++) {
        if (design_of(w, d)->is_tempdb ||
            ((is_off || design_of(w, d)->is_system) && !has_loss_target(w, d))) {
            continue;
        }
        unsigned data = cs_database_destroyed(w->design, (int)d, action);
        const struct cs_data_place place = cs_backup_place(w->design, (int)d);
        unsigned backups = cs_place_destroyed(w->design, place, action);
        if (data != 0) {
            tell_last_backup(w, d, data, cause);
            cs_tell_unsent_log(w, d, action, cause);
        }
        if (backups != 0) {
            (void)cs_tell(w, (struct cs_record){.kind = CS_KIND_NOTE,
                                                .cause = cause,
                                                .subject = w->names.database[d],
                                                .to = name_of_copy(backups),
                                                .what = "the place of its backups has failed"});
        }
    }
    cs_because(&w->kernel, fault);
}

void cs_database_damage(struct cs_world *w, int database)
{
    struct cs_database_run *run = &w->databases[database];
    run->damaged = true;
    run->damaged_at = cs_world_now(w);
    tell_database(w, (uint32_t)database, CS_DB_ON_DAMAGED, 0);
}

bool cs_backups_reached(const struct cs_world *w, int database)
{
    const struct cs_address *place = &w->design->sql.databases[database].backup;
    int sql = cs_database_machine(w, database);
    const struct cs_data_place stored = cs_backup_place(w->design, database);
    if (stored.type == CS_PLACE_STORAGE && stored.index != CS_NONE && sql != CS_NONE &&
        sql < w->design->n_nodes && place->resource == CS_NONE) {
        return cs_path_up(w, sql, stored.index) && !w->disks[stored.index].corrupt;
    }
    bool known = place->resource != CS_NONE || place->node != CS_NONE || place->computer != CS_NONE;
    return !known || sql == CS_NONE ||
           cs_endpoint_machine(w, cs_endpoint_of(place), sql) != CS_NONE;
}

bool cs_database_backup(struct cs_world *w, int database)
{
    struct cs_database_run *run = &w->databases[database];
    if (run->state != CS_DB_ONLINE || cs_database_machine(w, database) == CS_NONE ||
        !cs_backups_reached(w, database)) {
        return false;
    }
    run->backed_up = cs_world_now(w);
    run->backup_content = run->content;
    return true;
}

bool cs_database_restore_begin(struct cs_world *w, int database)
{
    uint32_t d = (uint32_t)database;
    struct cs_database_run *run = &w->databases[d];
    bool can = run->state == CS_DB_ONLINE || run->state == CS_DB_SUSPECT ||
               run->state == CS_DB_RESTORING;
    struct backup backup = last_backup(w, d, written_until(w, d));
    if (!can || !has_files(w, d) || !backup.exists) {
        return false;
    }
    if (!run->half_restored) {
        run->lost = written_until(w, d) - backup.at;
        run->restored_content = backup.content;
    }
    run->half_restored = true;
    cs_synchronization_replace(w, d);
    tell_database(w, d, CS_DB_ON_RESTORE, 0);
    return true;
}

bool cs_database_restored(struct cs_world *w, int database)
{
    uint32_t d = (uint32_t)database;
    struct cs_database_run *run = &w->databases[d];
    if (run->state != CS_DB_RESTORING || !has_files(w, d) || !cs_backups_reached(w, database)) {
        return false;
    }
    tell_loss(w, d, CS_LOSS_BY_RESTORE, run->lost);
    set_content(w, d, (enum cs_content)run->restored_content, "the last backup");
    run->damaged = run->half_restored = false;
    tell_database(w, d, CS_DB_ON_RESTORED, 0);
    return true;
}

bool cs_database_renew(struct cs_world *w, int database)
{
    uint32_t d = (uint32_t)database;
    struct cs_database_run *run = &w->databases[d];
    bool can = run->state == CS_DB_ONLINE || run->state == CS_DB_SUSPECT ||
               run->state == CS_DB_RESTORING;
    if (!can || !has_files(w, d)) {
        return false;
    }
    if (run->content == CS_CONTENT_CONFIGURATION) {
        tell_loss(w, d, "everything", -1);
    }
    bool first = run->content == CS_CONTENT_NOTHING; /* an installation makes a configuration */
    set_content(w, d, first ? CS_CONTENT_CONFIGURATION : CS_CONTENT_NEW, "a new, empty database");
    run->damaged = run->half_restored = false;
    run->renewed_at = cs_world_now(w);
    cs_synchronization_replace(w, d);
    tell_database(w, d, CS_DB_ON_RENEWED, 0);
    return true;
}

/* ---- Recovery: the rows ---- */

static bool half_restored(const void *v, uint32_t d)
{
    return ((const struct cs_world *)v)->databases[d].half_restored;
}

static bool lacks_files(const void *v, uint32_t d)
{
    return !has_files(v, d);
}

static bool is_damaged(const void *v, uint32_t d)
{
    return ((const struct cs_world *)v)->databases[d].damaged;
}

static bool is_clean(const void *v, uint32_t d)
{
    return !((const struct cs_world *)v)->databases[d].dirty;
}

static bool is_fast(const void *v, uint32_t d)
{
    (void)d;
    enum cs_edition edition = ((const struct cs_world *)v)->design->sql.edition;
    return edition == CS_EDITION_ENTERPRISE || edition == CS_EDITION_DEVELOPER;
}

/* Tells the phase of recovery that ends with a trigger. Redo of nothing is not told. */
static void tell_phase(struct cs_world *w, uint32_t d, uint8_t ends_with, cs_time takes)
{
    bool redo = ends_with == CS_DB_ON_REDONE;
    struct cs_number kilobytes = cs_number_of(w, w->databases[d].log_kb);
    if (redo && w->databases[d].log_kb == 0) {
        return;
    }
    uint64_t cause = w->kernel.state->cause;
    (void)cs_tell(w, (struct cs_record){.kind = CS_KIND_WAIT,
                                        .subject = w->names.database[d],
                                        .from = redo ? kilobytes.text : NULL,
                                        .what = redo                             ? "redo"
                                                : ends_with == CS_DB_ON_ANALYSED ? "analysis"
                                                                                 : "undo",
                                        .value = cs_world_now(w) + takes,
                                        .has_value = true});
    cs_because(&w->kernel, cause);
}

static void begin_phase(struct cs_world *w, uint32_t d, uint8_t ends_with, cs_time takes)
{
    tell_phase(w, d, ends_with, takes);
    tell_database(w, d, ends_with, takes);
}

static cs_time draw(struct cs_world *w, uint32_t d, int timing)
{
    return cs_dist_sample(&design_of(w, d)->timings[timing].dist, &w->databases[d].recovery);
}

static void begin_analysis(void *v, uint32_t d)
{
    begin_phase(v, d, CS_DB_ON_ANALYSED, draw(v, d, CS_T_ANALYSIS));
}

static void begin_redo(void *v, uint32_t d)
{
    begin_phase(v, d, CS_DB_ON_REDONE, redo_time(v, d));
}

static void begin_undo(void *v, uint32_t d)
{
    begin_phase(v, d, CS_DB_ON_UNDONE, draw(v, d, CS_T_UNDO));
}

/* Recovery ends with a checkpoint. */
static void open_it(void *v, uint32_t d)
{
    struct cs_world *w = v;
    struct cs_database_run *run = &w->databases[d];
    run->dirty = false;
    run->log_kb = 0;
    run->opened_at = cs_world_now(w);
}

/* Fast recovery: the database is used while it goes on. */
static void undo_behind(void *v, uint32_t d)
{
    open_it(v, d);
    tell_phase(v, d, CS_DB_ON_UNDONE, draw(v, d, CS_T_UNDO));
}

static void forget_timers(void *v, uint32_t d)
{
    struct cs_world *w = v;
    for (size_t i = 0; i < CS_LEN(phase_ends); i++) {
        cs_unpost(&w->kernel, CS_CAST_DATABASE, d, phase_ends[i]);
    }
    w->databases[d].stalled = CS_DB_TRIGGERS;
}

static void break_off(void *v, uint32_t d)
{
    break_log_off(v, d);
}

#define MACHINE_DEF    "models/sql/database.def"
#define MACHINE_OBJECT cs_machine_database
#define MACHINE_NAME   "database"
#define MACHINE_TITLE                                                                              \
    "A database of the SQL Server instance, with the states that sys.databases shows."
#define MACHINE_SILENT false
#define MACHINE_S(id)  CS_DB_##id
#define MACHINE_T(id)  CS_DB_ON_##id
#include "models/machine_table.h"
