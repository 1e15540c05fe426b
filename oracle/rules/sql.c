/* oracle/rules/sql.c: SQL Server as a failover cluster instance: what is noticed and acted on at
 * which FailureConditionLevel, how databases come back, and who uses them. */
#include "oracle/observed/causes.h"
#include "oracle/observed/pair.h"
#include "oracle/rules/guide_common.h"
#include "oracle/rules/rule.h"
#include "oracle/observed/faults.h"
#include "oracle/observed/software.h"

static bool server(const struct cs_ow_resource *resource)
{
    return cs_same_text(resource->type, "SQL Server");
}

static bool agent(const struct cs_ow_resource *resource)
{
    return cs_same_text(resource->type, "SQL Server Agent");
}

static int64_t level_of(const struct cs_observed *world, int resource)
{
    return cs_told_prop(world, &world->resources[resource].props, CS_OWP_FailureConditionLevel);
}

static cs_time timeout_of(const struct cs_observed *world, int resource)
{
    int64_t ms = cs_told_prop(world, &world->resources[resource].props,
                              CS_OWP_HealthCheckTimeout);
    return CS_MS * (ms < 0 ? 0 : ms > UINT32_MAX ? (int64_t)UINT32_MAX : ms); /* as Windows takes */
}

/* What the present record says of a SQL Server resource: its index, -1 when it is not of one. */
static int about_server(const struct cs_observed *world)
{
    bool is = world->subject.type == CS_OW_RESOURCE &&
              server(&world->resources[world->subject.index]);
    return is ? world->subject.index : -1;
}

static bool killed(const struct cs_observed *world, const struct cs_record *record)
{
    return cs_ow_has(record->what, "kill") || cs_ow_has(record->what, "crash") ||
           (cs_same_text(record->what, "stopped") && world->disturbed_at == world->now);
}

static void open_for(struct cs_case *of, const struct cs_record *record, int who, cs_time within)
{
    cs_duty_open(of, (struct cs_duty){.who = who, .since = record->t_us, .seq = record->seq,
        .fragile = true, .due = record->t_us + within});
}

/* The role of an open duty's resource changed hands because of a failure. */
static struct cs_duty *failed_over(struct cs_case *of, const struct cs_record *record)
{
    const struct cs_observed *world = of->world;
    for (int i = 0; i < of->duty_count; i++) {
        if (world->subject.type == CS_OW_GROUP && cs_same_text(record->what, "Failover") &&
            world->resources[of->duties[i].who].group == world->subject.index) {
            return &of->duties[i];
        }
    }
    return NULL;
}

/* ---- SQL-O72: the service is gone ---- */

static void see_killed(struct cs_case *of, const struct cs_record *record)
{
    struct cs_observed *world = of->world;
    int who = about_server(world);
    if (record->kind == CS_KIND_EVENT) {
        struct cs_duty *duty = world->object.type == CS_OW_RESOURCE && record->value == 1069
                                   ? cs_duty_find(of, world->object.index, 1) : NULL;
        cs_duty_kept(of, duty);
    } else if (who >= 0 && record->kind == CS_KIND_WORK) {
        if (world->to == CS_OWS_NOT_WORKING && killed(world, record) &&
            cs_told_looked_after(world, who) && level_of(world, who) >= 1) {
            open_for(of, record, who, CS_MS * cs_told_poll(world, who,
                                                           CS_OWP_LooksAlivePollInterval));
        }
    } else if (who >= 0 && cs_duty_find(of, who, 0) != NULL && world->to != CS_OWS_ONLINE) {
        cs_duty_drop(of, cs_duty_find(of, who, 0));
        if (world->to == CS_OWS_FAILED) {
            cs_duty_open(of, (struct cs_duty){.who = who, .whom = 1, .since = record->t_us,
                .seq = record->seq, .due = record->t_us + CS_SECOND});
        }
    }
}

static void due_killed(struct cs_case *of, const struct cs_duty *duty)
{
    const char *name = of->world->resources[duty->who].name;
    if (duty->whom == 0 && cs_told_hangs(of->world, duty->who)) {
        return; /* nobody polls */
    }
    cs_case_broken(of, duty->seq, duty->due,
                   duty->whom == 0 ? "%s ended at %s and has not been detected as failed by %s"
                                   : "%s failed at %s, but by %s event 1069 had not been logged",
                   name, cs_case_clock(of, duty->since), cs_case_clock(of, duty->due));
}

/* ---- SQL-7.2-ZERO: at level 0 nothing is done by itself ---- */

static void see_zero(struct cs_case *of, const struct cs_record *record)
{
    struct cs_observed *world = of->world;
    int who = about_server(world);
    struct cs_duty *moved = failed_over(of, record);
    if (record->kind == CS_KIND_OWNER) {
        if (moved != NULL) {
            cs_case_broken(of, record->seq, record->t_us,
                           "%s failed over at %s although FailureConditionLevel is 0",
                           record->subject, cs_case_clock(of, record->t_us));
            cs_duty_drop(of, moved);
        }
    } else if (who >= 0 && record->kind == CS_KIND_WORK) {
        if (world->to == CS_OWS_NOT_WORKING && cs_told_looked_after(world, who) &&
            level_of(world, who) == 0 &&
            (killed(world, record) || cs_same_text(record->what, "hung"))) {
            open_for(of, record, who, 2 * CS_MINUTE + timeout_of(world, who));
        }
    } else if (who >= 0 && cs_duty_find(of, who, 0) != NULL &&
               world->to == CS_OWS_ONLINE_PENDING) {
        cs_case_broken(of, record->seq, record->t_us,
                       "%s is restarted at %s although FailureConditionLevel is 0",
                       record->subject, cs_case_clock(of, record->t_us));
        cs_duty_drop(of, cs_duty_find(of, who, 0));
    }
}

/* ---- SQL-O73: no result of sp_server_diagnostics ---- */

static void see_silent(struct cs_case *of, const struct cs_record *record)
{
    struct cs_observed *world = of->world;
    int who = about_server(world);
    if (who < 0) {
        return;
    }
    cs_time timeout = timeout_of(world, who);
    struct cs_duty *hang = cs_duty_find(of, who, 0);
    if (record->kind == CS_KIND_WORK) {
        if (world->to == CS_OWS_NOT_WORKING && cs_same_text(record->what, "hung") &&
            cs_told_looked_after(world, who) && level_of(world, who) >= 2) {
            open_for(of, record, who, timeout + CS_MS * cs_told_poll(world, who,
                                                           CS_OWP_IsAlivePollInterval));
        } else {
            cs_duty_drop(of, hang);
        }
    } else if (record->kind == CS_KIND_DETECT) {
        if (cs_same_text(record->what, "sp_server_diagnostics") && record->from == NULL &&
            record->has_value && record->value > 0 && /* 0: before the trace begins */
            record->t_us < record->value + timeout) {
            cs_case_broken(of, record->seq, record->t_us,
                           "%s is reported as unresponsive at %s, %s after its last good result; "
                           "HealthCheckTimeout is %s",
                           record->subject, cs_case_clock(of, record->t_us),
                           cs_case_span(of, record->t_us - record->value),
                           cs_case_span(of, timeout));
        }
    } else if (hang != NULL && world->to != CS_OWS_ONLINE) {
        /* the last good result is at most one interval, HealthCheckTimeout / 3, old */
        bool early = record->t_us < hang->since + timeout - timeout / 3;
        if (early && cs_told_taken_down(world, record)) {
            cs_duty_drop(of, hang);
        } else if (early) {
            cs_case_broken(of, record->seq, record->t_us,
                           "%s has been hanging since %s and is %s at %s, before "
                           "HealthCheckTimeout (%s) can be over",
                           record->subject, cs_case_clock(of, hang->since),
                           cs_ow_state_text(world->to), cs_case_clock(of, record->t_us),
                           cs_case_span(of, timeout));
            cs_duty_drop(of, hang);
        } else {
            cs_duty_kept(of, hang);
        }
    }
}

static void due_silent(struct cs_case *of, const struct cs_duty *duty)
{
    const struct cs_observed *world = of->world;
    if (cs_told_looked_after(world, duty->who) && !cs_told_hangs(world, duty->who)) {
        cs_case_broken(
            of, duty->seq, duty->due,
            "%s has been hanging since %s and is still Online at %s; HealthCheckTimeout is %s",
            world->resources[duty->who].name, cs_case_clock(of, duty->since),
            cs_case_clock(of, duty->due), cs_case_span(of, timeout_of(world, duty->who)));
    }
}

/* ---- SQL-7.2-LOW: unresponsive at level 0 or 1 ---- */

static void see_low(struct cs_case *of, const struct cs_record *record)
{
    struct cs_observed *world = of->world;
    int who = about_server(world);
    if (who < 0) {
        return;
    }
    struct cs_duty *duty = cs_duty_find(of, who, 0);
    if (record->kind == CS_KIND_WORK) {
        cs_duty_drop(of, duty);
        if (world->to == CS_OWS_NOT_WORKING && cs_same_text(record->what, "hung") &&
            cs_told_looked_after(world, who) && level_of(world, who) < 2) {
            open_for(of, record, who, timeout_of(world, who) + 2 * CS_MINUTE);
        }
    } else if (duty != NULL && world->to == CS_OWS_FAILED) {
        cs_case_broken(
            of, record->seq, record->t_us,
            "%s has been hanging since %s and fails at %s although FailureConditionLevel is %lld",
            record->subject, cs_case_clock(of, duty->since), cs_case_clock(of, record->t_us),
            (long long)level_of(world, who));
        cs_duty_drop(of, duty);
    }
}

/* ---- errors that sp_server_diagnostics reports ---- */

/* The least level at which an error of a component is acted on; 0 = at none. */
static int64_t level_for(const char *component)
{
    static const struct {
        const char *name;
        int64_t level;
    } levels[] = {{"system", 3}, {"resource", 4}, {"query_processing", 5}};
    for (size_t i = 0; i < CS_LEN(levels); i++) {
        if (cs_same_text(component, levels[i].name)) {
            return levels[i].level;
        }
    }
    return 0;
}

/* The SQL Server resource whose health diagnostics tell of: there is one instance. */
static int served(const struct cs_observed *world)
{
    for (int i = 0; i < world->counts[CS_OW_RESOURCE]; i++) {
        if (server(&world->resources[i])) {
            return i;
        }
    }
    return -1;
}

/* A component of sp_server_diagnostics came into error; the resource that it is about, or -1. */
static int came_into_error(const struct cs_observed *world, const struct cs_record *record,
                           const char **component)
{
    if (record->kind != CS_KIND_STATE || world->subject.type != CS_OW_DIAGNOSTICS ||
        world->to != CS_OWS_HEALTH_ERROR) {
        return -1;
    }
    int who = served(world);
    *component = world->things[CS_OW_DIAGNOSTICS][world->subject.index].name;
    bool well = who >= 0 && world->resources[who].work == CS_OWS_WORKING;
    return well && cs_told_looked_after(world, who) ? who : -1;
}

/* Whether an error is in force that is acted on at this FailureConditionLevel. */
static bool error_counts(const struct cs_observed *world, int who)
{
    for (int i = 0; i < world->counts[CS_OW_DIAGNOSTICS]; i++) {
        const struct cs_ow_thing *component = &world->things[CS_OW_DIAGNOSTICS][i];
        int64_t level = level_for(component->name);
        if (component->state == CS_OWS_HEALTH_ERROR && level > 0 && level_of(world, who) >= level) {
            return true;
        }
    }
    return false;
}

/* An error that is not to be acted on: nothing may fail for two minutes. */
static void see_harmless(struct cs_case *of, const struct cs_record *record, bool any_level)
{
    struct cs_observed *world = of->world;
    const char *component = NULL;
    int who = came_into_error(world, record, &component);
    if (who >= 0) {
        int64_t level = level_for(component);
        bool harmless = any_level ? level == 0 : level > 0 && level_of(world, who) < level;
        if (harmless && of->duty_count == 0 && !error_counts(world, who)) {
            open_for(of, record, who, 2 * CS_MINUTE + timeout_of(world, who));
        } else if (!harmless && level > 0 && level_of(world, who) >= level) {
            cs_duty_drop(of, cs_duty_find(of, who, 0)); /* another error counts */
        }
        return;
    }
    who = about_server(world);
    struct cs_duty *duty = who < 0 ? NULL : cs_duty_find(of, who, 0);
    if (duty == NULL) {
        return;
    }
    if (record->kind == CS_KIND_WORK) {
        if (world->to == CS_OWS_NOT_WORKING && !cs_same_text(record->what, "terminated")) {
            cs_duty_drop(of, duty);
        }
    } else if (record->kind == CS_KIND_STATE && world->to == CS_OWS_FAILED) {
        cs_case_broken(of, record->seq, record->t_us,
                       "%s fails at %s although its FailureConditionLevel is %lld and the only "
                       "fault is the error reported at %s",
                       record->subject, cs_case_clock(of, record->t_us),
                       (long long)level_of(world, who), cs_case_clock(of, duty->since));
        cs_duty_drop(of, duty);
    }
}

static void see_below(struct cs_case *of, const struct cs_record *record)
{
    see_harmless(of, record, false);
}

static void see_storage(struct cs_case *of, const struct cs_record *record)
{
    see_harmless(of, record, true);
}

static void see_error(struct cs_case *of, const struct cs_record *record)
{
    struct cs_observed *world = of->world;
    const char *component = NULL;
    int who = came_into_error(world, record, &component);
    if (who >= 0) {
        int64_t level = level_for(component);
        if (level > 0 && level_of(world, who) >= level && cs_duty_find(of, who, 0) == NULL) {
            /* the next result is at most one interval away; a poll follows it */
            open_for(of, record, who, timeout_of(world, who) / 3 +
                     CS_MS * cs_told_poll(world, who, CS_OWP_IsAlivePollInterval));
        }
    } else if (record->kind == CS_KIND_STATE) {
        struct cs_duty *duty = about_server(world) < 0
                                   ? NULL : cs_duty_find(of, about_server(world), 0);
        if (duty != NULL && world->to == CS_OWS_FAILED) {
            cs_duty_kept(of, duty);
        } else if (world->subject.type == CS_OW_DIAGNOSTICS && world->from == CS_OWS_HEALTH_ERROR) {
            cs_duty_drop(of, cs_duty_find(of, served(world), 0)); /* it was over too soon */
        }
    }
}

static void due_error(struct cs_case *of, const struct cs_duty *duty)
{
    const struct cs_observed *world = of->world;
    if (cs_told_looked_after(world, duty->who) && !cs_told_hangs(world, duty->who) &&
        world->resources[duty->who].state_seq < duty->seq) {
        cs_case_broken(of, duty->seq, duty->due,
                       "a component error was reported at %s and FailureConditionLevel is %lld, "
                       "but %s is still Online at %s",
                       cs_case_clock(of, duty->since), (long long)level_of(world, duty->who),
                       world->resources[duty->who].name, cs_case_clock(of, duty->due));
    }
}

/* ---- SQL-O76: the Agent ---- */

static bool another_is_failed(const struct cs_observed *world, int who)
{
    const struct cs_ow_group *group = &world->groups[world->resources[who].group];
    for (int i = 0; i < group->resource_count; i++) {
        const struct cs_ow_resource *it = &world->resources[group->resources[i]];
        if (group->resources[i] != who && it->state == CS_OWS_FAILED) {
            return true;
        }
    }
    return false;
}

static void see_agent(struct cs_case *of, const struct cs_record *record)
{
    struct cs_observed *world = of->world;
    if (record->kind == CS_KIND_OWNER) {
        struct cs_duty *moved = failed_over(of, record);
        if (moved != NULL) {
            cs_case_broken(
                of, record->seq, record->t_us,
                "%s failed over at %s because of SQL Server Agent, whose RestartAction is 1",
                record->subject, cs_case_clock(of, record->t_us));
            cs_duty_drop(of, moved);
        }
        return;
    }
    if (world->subject.type != CS_OW_RESOURCE || world->to != CS_OWS_FAILED) {
        return;
    }
    int who = world->subject.index;
    const struct cs_ow_resource *it = &world->resources[who];
    if (agent(it) && it->group >= 0) {
        if (cs_told_prop(world, &it->props, CS_OWP_RestartAction) == 1 &&
            cs_duty_find(of, who, 0) == NULL && !another_is_failed(world, who)) {
            open_for(of, record, who, 5 * CS_MINUTE);
        }
        return;
    }
    for (int i = of->duty_count - 1; i >= 0; i--) { /* another failure of the role */
        if (world->resources[of->duties[i].who].group == it->group) {
            cs_duty_drop(of, &of->duties[i]);
        }
    }
}

/* ---- SQL-DATABASE: nothing is ONLINE without its instance ---- */

/* What carries an instance and does not work. */
struct dead {
    const char *name;
    uint64_t seq;
    bool now;  /* something was said of it in this instant */
    bool idle; /* its process is in order, but it is blocked or lacks a provider */
};

static bool resource_dead(const struct cs_observed *world, int resource, struct dead *dead)
{
    const struct cs_ow_resource *it = &world->resources[resource];
    int owner = it->group < 0 ? -1 : world->groups[it->group].owner;
    *dead = (struct dead){it->name, it->work_seq, it->dirty,
                          cs_same_text(it->work_why, "provider") ||
                              cs_same_text(it->work_why, "blocked") ||
                              (it->state == CS_OWS_ONLINE && it->state_seq > it->work_seq)};
    return it->group >= 0 && it->work != CS_OWS_WORKING && !cs_same_text(it->work_why, "hung") &&
           /* on a frozen node nothing changes, and nobody can ask */
           (owner < 0 || world->nodes[owner].host != CS_OWS_FROZEN);
}

/* While a computer shuts down, nobody tells when its services end. */
static bool computer_dead(const struct cs_observed *world, int computer, struct dead *dead)
{
    const struct cs_ow_thing *it = &world->things[CS_OW_COMPUTER][computer];
    *dead = (struct dead){it->name, it->seq, it->since == world->now, false};
    return it->state == CS_OWS_OFF || it->state == CS_OWS_BOOTING;
}

static bool instance_dead(const struct cs_observed *world, int instance, struct dead *dead)
{
    if (instance < 0) {
        return false;
    }
    const struct cs_ow_instance *it = &world->instances[instance];
    return it->resource >= 0   ? resource_dead(world, it->resource, dead)
           : it->computer >= 0 ? computer_dead(world, it->computer, dead)
                               : false;
}

static void settle_database(struct cs_case *of)
{
    const struct cs_observed *world = of->world;
    for (int i = 0; i < world->counts[CS_OW_DATABASE]; i++) {
        const struct cs_ow_database *it = &world->databases[i];
        struct dead dead = {NULL, 0, false, false};
        bool said = it->since == world->now;
        if (!instance_dead(world, it->instance, &dead) || (!dead.now && !said)) {
            continue;
        }
        if (it->state == CS_OWS_DB_ONLINE && !(dead.idle && it->is_inaccessible)) {
            cs_case_broken(of, said && it->seq > dead.seq ? it->seq : dead.seq, world->now,
                           "%s is ONLINE at %s although %s does not work", it->name,
                           cs_case_clock(of, world->now), dead.name);
        } else if (dead.now) {
            cs_case_kept(of, dead.seq);
        }
    }
}

/* ---- SQL-O77: those who use a database ---- */

static bool uses(const struct cs_observed *world, int copy)
{
    int component = world->copies[copy].component;
    return component >= 0 && world->components[component].databases.room > 0;
}

/* Whether the copy can use its databases: not over the unplugged cable of their computer. */
static bool has_databases(const struct cs_observed *world, const struct cs_ow_copy *copy)
{
    for (int i = 0; i < world->counts[CS_OW_INSTANCE]; i++) {
        struct cs_faults cable = {.thing = {CS_OW_COMPUTER, world->instances[i].computer},
                                  .what = "PullCable"};
        bool beside = copy->machine.type == CS_OW_COMPUTER &&
                      copy->machine.index == cable.thing.index;
        if (cable.thing.index >= 0 && !beside && cs_told_fault(world, cable) != NULL) {
            return false;
        }
    }
    return cs_told_databases_ok(world, copy->component);
}

static void settle_away(struct cs_case *of)
{
    const struct cs_observed *world = of->world;
    bool has_two_copies = cs_told_pair_leaders(world) == 2 && world->pair->instance >= 0;
    for (int i = 0; i < world->counts[CS_OW_COPY]; i++) {
        if (!uses(world, i)) {
            continue;
        }
        const struct cs_ow_copy *it = &world->copies[i];
        struct cs_duty *duty = cs_duty_find(of, i, 0);
        bool lacks = it->state == CS_OWS_RUNNING && !has_two_copies &&
                     !has_databases(world, it) &&
                     cs_told_machine_runs(world, it->machine);
        if (lacks && duty == NULL) {
            cs_duty_open(of, (struct cs_duty){.who = i, .since = world->now,
                .seq = it->seq > world->disturbed_seq ? it->seq : world->disturbed_seq,
                .due = world->now + CS_MINUTE});
        } else if (!lacks && duty != NULL) {
            if (it->state != CS_OWS_RUNNING && !has_databases(world, it)) {
                cs_duty_kept(of, duty);
            } else {
                cs_duty_drop(of, duty);
            }
        } else if (duty == NULL && it->since == world->now && it->state == CS_OWS_WAITING &&
                   !has_databases(world, it)) {
            cs_case_kept(of, it->seq);
        }
    }
}

static void due_away(struct cs_case *of, const struct cs_duty *duty)
{
    cs_case_broken(of, duty->seq, duty->due,
                   "component %s is Running at %s although a database that it uses has been "
                   "unavailable since %s",
                   of->world->copies[duty->who].name, cs_case_clock(of, duty->due),
                   cs_case_clock(of, duty->since));
}

static void settle_back(struct cs_case *of)
{
    const struct cs_observed *world = of->world;
    for (int i = 0; i < world->counts[CS_OW_COPY]; i++) {
        bool on_its_way = cs_guide_on_its_way(&world->copies[i]);
        if ((on_its_way || of->duty_count > 0) && uses(world, i)) {
            cs_guide_reconnects(of, i, on_its_way && cs_told_needs_ok(world, i));
        }
    }
}

static void due_back(struct cs_case *of, const struct cs_duty *duty)
{
    cs_case_broken(of, duty->seq, duty->due,
                   "component %s has had all that it needs, with its databases under the same "
                   "name, since %s, but is %s at %s",
                   of->world->copies[duty->who].name, cs_case_clock(of, duty->since),
                   cs_ow_state_text(of->world->copies[duty->who].state),
                   cs_case_clock(of, duty->due));
}

/* ---- SQL-O78, SQL-7.3.a: redo ---- */

/* How the instance of a database last stopped. */
struct stop {
    struct cs_cells orderly; /* bool */
};

static bool *orderly(struct cs_case *of, int database)
{
    struct stop *stops = of->memory;
    return cs_case_cell(of, &stops->orderly, database, sizeof(bool));
}

/* Redo begins at `from`, or at once where the trace doesn't tell the phases. */
static void open_redo(struct cs_case *of, const struct cs_record *record, cs_time from)
{
    const struct cs_observed *world = of->world;
    const struct cs_ow_props *props = &world->databases[world->subject.index].props;
    int64_t target = props->set[CS_OWP_TargetRecoveryTime]
                         ? props->value[CS_OWP_TargetRecoveryTime] : 60;
    target = target < 0 ? 0 : target > 86400 ? 86400 : target; /* a day is the most there is */
    cs_time bound = (target == 0 ? 60 : target) * CS_SECOND;
    cs_duty_open(of, (struct cs_duty){.who = world->subject.index, .since = from,
        .seq = record->seq, .number = bound, .due = from + bound + CS_SECOND});
}

/* The node that has the instance of a database; NULL if it is not in the cluster. */
static const struct cs_ow_node *node_of(const struct cs_observed *world, int database)
{
    int instance = world->databases[database].instance;
    int resource = instance < 0 ? -1 : world->instances[instance].resource;
    int group = resource < 0 ? -1 : world->resources[resource].group;
    int owner = group < 0 ? -1 : world->groups[group].owner;
    return owner < 0 ? NULL : &world->nodes[owner];
}

static void excuse_hung_redo(struct cs_case *of)
{
    const struct cs_observed *world = of->world;
    int hung = about_server(world) >= 0 ? cs_told_instance_of(world, world->subject.index) : -1;
    hung = world->subject.type == CS_OW_INSTANCE ? world->subject.index : hung;
    int node = cs_told_pair_node(world, world->subject);
    bool leads = node >= 0 && cs_ow_leads(world->pair->nodes[node].state);
    for (int i = 0; world->subject.type == CS_OW_COMPUTER && i < world->counts[CS_OW_INSTANCE];
         i++) { /* it hangs with its frozen computer */
        bool is_there = world->instances[i].computer == world->subject.index ||
                        (leads && cs_told_pair_mirrors(world, i));
        hung = is_there ? i : hung;
    }
    for (int i = of->duty_count - 1; hung >= 0 && i >= 0; i--) {
        if (world->databases[of->duties[i].who].instance == hung) {
            cs_duty_drop(of, &of->duties[i]);
        }
    }
}

static void see_redo(struct cs_case *of, const struct cs_record *record)
{
    struct cs_observed *world = of->world;
    if (record->kind == CS_KIND_FAULT &&
        (cs_same_text(record->what, "HangService") || cs_same_text(record->what, "Freeze"))) {
        excuse_hung_redo(of);
    }
    if (world->subject.type != CS_OW_DATABASE || record->kind == CS_KIND_FAULT) {
        return;
    }
    const struct cs_ow_database *it = &world->databases[world->subject.index];
    const struct cs_ow_node *node = node_of(world, world->subject.index);
    struct cs_duty *duty = cs_duty_find(of, world->subject.index, 0);
    /* The trace may put the start of redo off only if no AnalysisTime limits it. */
    bool limited = duty != NULL && it->analysis_most > 0 &&
                   (node == NULL || node->host_seq < duty->seq); /* and it was not frozen */
    if (record->kind == CS_KIND_STATE && world->to != CS_OWS_DB_ONLINE) {
        cs_duty_drop(of, duty); /* it was cut short */
        if (world->to == CS_OWS_DB_RECOVERING) {
            open_redo(of, record, record->t_us + it->analysis_most);
        }
    } else if (record->kind == CS_KIND_STATE || cs_same_text(record->what, "undo")) {
        cs_duty_kept(of, duty); /* it can be used, or its next phase begins */
    } else if (cs_same_text(record->what, "redo") && (!limited || record->t_us < duty->since)) {
        open_redo(of, record, record->t_us);
    } else if (cs_same_text(record->what, "analysis") && record->has_value && !limited) {
        open_redo(of, record, record->value);
    }
}

static void due_redo(struct cs_case *of, const struct cs_duty *duty)
{
    const struct cs_observed *world = of->world;
    const struct cs_ow_database *it = &world->databases[duty->who];
    struct dead dead = {NULL, 0, false, false};
    const struct cs_ow_node *node = node_of(world, duty->who);
    bool frozen = node != NULL && node->host == CS_OWS_FROZEN;
    if (!frozen && !instance_dead(world, it->instance, &dead)) {
        cs_case_broken(of, duty->seq, duty->due,
                       "redo of %s takes longer than from %s to %s; TargetRecoveryTime allows %s",
                       it->name, cs_case_clock(of, duty->since), cs_case_clock(of, duty->due),
                       cs_case_span(of, duty->number));
    }
}

/* Whether the instance depends on all disks of the database (facts 7.1), and they work: else one
 * may be away before it has written everything. */
static bool has_its_disks(const struct cs_observed *world, int database)
{
    const struct cs_ow_resource *server = &world->resources[world->subject.index];
    for (int i = 0; i < world->counts[CS_OW_DISK]; i++) {
        int resource = world->disks[i].resource;
        bool provides = false;
        for (int k = 0; k < server->provider_count; k++) {
            provides = provides || (server->providers[k] == resource &&
                                    world->resources[resource].work != CS_OWS_NOT_WORKING);
        }
        if (cs_ow_set_has(&world->databases[database].disks, i) && !provides) {
            return false;
        }
    }
    return true;
}

static void note_stop(struct cs_case *of, bool in_order)
{
    const struct cs_observed *world = of->world;
    for (int i = 0; i < world->counts[CS_OW_DATABASE]; i++) {
        int instance = world->databases[i].instance;
        if (instance >= 0 && world->instances[instance].resource == world->subject.index) {
            *orderly(of, i) = in_order && world->databases[i].state == CS_OWS_DB_ONLINE &&
                              has_its_disks(world, i);
        }
    }
}

/* A disk that fails while the instance stops does not get its dirty pages. */
static void note_disk(struct cs_case *of, int disk)
{
    const struct cs_observed *world = of->world;
    for (int i = 0; i < world->counts[CS_OW_DATABASE]; i++) {
        const struct cs_ow_database *it = &world->databases[i];
        int resource = it->instance < 0 ? -1 : world->instances[it->instance].resource;
        if (resource >= 0 && world->resources[resource].state == CS_OWS_OFFLINE_PENDING &&
            cs_ow_set_has(&it->disks, disk)) {
            *orderly(of, i) = false;
        }
    }
}

static void see_planned(struct cs_case *of, const struct cs_record *record)
{
    struct cs_observed *world = of->world;
    int who = world->subject.index;
    if (about_server(world) >= 0) {
        if (record->kind == CS_KIND_STATE && cs_same_text(record->what, "owner-lost")) {
            note_stop(of, false); /* its node went before it had stopped */
        } else if (record->kind == CS_KIND_STATE && world->to == CS_OWS_OFFLINE_PENDING) {
            note_stop(of, world->resources[who].work == CS_OWS_WORKING);
        } else if (record->kind == CS_KIND_CALL ? cs_same_text(record->what, "Terminate")
                   : record->kind == CS_KIND_WORK && world->to == CS_OWS_NOT_WORKING &&
                     !cs_same_text(record->what, "stopped")) {
            note_stop(of, false);
        }
    } else if (world->subject.type == CS_OW_RESOURCE) {
        if (record->kind == CS_KIND_WORK && cs_same_text(record->what, "path")) {
            note_disk(of, world->resources[who].disk);
        }
    } else if (world->subject.type == CS_OW_DATABASE && *orderly(of, who)) {
        if (record->kind == CS_KIND_WAIT && cs_same_text(record->what, "redo")) {
            cs_case_broken(of, record->seq, record->t_us,
                           "%s needs redo at %s although its instance was stopped normally",
                           record->subject, cs_case_clock(of, record->t_us));
            *orderly(of, who) = false;
        } else if (record->kind == CS_KIND_STATE && world->to == CS_OWS_DB_ONLINE) {
            cs_case_kept(of, record->seq);
            *orderly(of, who) = false;
        }
    }
}

/* ---- SQL-7.3-UNDO: when a database can be used ---- */

struct undo {
    uint64_t recovery; /* 1 + the record of the database's state */
    cs_time began;
};

static void see_undo(struct cs_case *of, const struct cs_record *record)
{
    struct cs_observed *world = of->world;
    if (world->subject.type != CS_OW_DATABASE) {
        return;
    }
    int who = world->subject.index;
    const struct cs_ow_database *it = &world->databases[who];
    const char *edition = it->instance < 0 ? NULL : world->instances[it->instance].edition;
    struct cs_duty *standard = cs_duty_find(of, who, 0);
    if (record->kind == CS_KIND_STATE) {
        if (standard != NULL && world->to == CS_OWS_DB_ONLINE && record->t_us < standard->number) {
            cs_case_broken(of, record->seq, record->t_us,
                           "%s is ONLINE at %s, before its undo ends at %s: Standard Edition has "
                           "no fast recovery",
                           record->subject, cs_case_clock(of, record->t_us),
                           cs_case_clock(of, standard->number));
            cs_duty_drop(of, standard);
        } else if (standard != NULL) {
            cs_duty_kept(of, standard);
        }
    } else if (!cs_same_text(record->what, "undo") || !record->has_value) {
        return;
    } else if (cs_ow_has(edition, "Enterprise") || cs_ow_has(edition, "Developer")) {
        cs_duty_open(of, (struct cs_duty){.who = who, .whom = 1, .since = record->t_us,
            .seq = record->seq, .due = record->t_us});
    } else if (cs_ow_has(edition, "Standard")) {
        /* An undo that a hang interrupted goes on, and has a second record. */
        struct undo *undo = cs_case_cell(of, of->memory, who, sizeof *undo);
        if (undo->recovery != it->seq + 1) {
            *undo = (struct undo){it->seq + 1, record->t_us};
        }
        cs_time least = undo->began + it->undo_least;
        cs_time most = it->undo_most > 0 ? record->t_us + it->undo_most : CS_TIME_MAX;
        cs_time end = record->value < least ? least : record->value > most ? most : record->value;
        cs_duty_open(of, (struct cs_duty){.who = who, .since = record->t_us, .seq = record->seq,
            .number = end, .due = end});
    }
}

static void due_undo(struct cs_case *of, const struct cs_duty *duty)
{
    const struct cs_ow_database *it = &of->world->databases[duty->who];
    if (duty->whom == 1 && it->state != CS_OWS_DB_ONLINE) {
        cs_case_broken(
            of, duty->seq, duty->due,
            "%s is %s at %s although only undo is left: Enterprise Edition has fast recovery",
            it->name, cs_ow_state_text(it->state), cs_case_clock(of, duty->since));
    } else {
        cs_case_kept(of, duty->seq);
    }
}

#define FOP "SQL:failover-policy-for-failover-cluster-instances"

const struct cs_rule_code cs_rules_sql[] = {
    {{"SQL-O72", "A SQL Server service that ends is detected at the next poll",
      "facts O72, 7.2, N20, " FOP "; rules WSFC-5.4.a and WSFC-O43 to WSFC-O47 cover the restart "
      "and failover after it, as for any resource",
      "the service of an Online SQL Server resource ends, and FailureConditionLevel is 1 or higher",
      "the resource is Failed within LooksAlivePollInterval, and event 1069 is logged within 1 s",
      "it is detected too late, or the event is missing"},
     .kinds = CS_SEES(WORK) | CS_SEES(STATE) | CS_SEES(EVENT),
     .wakes = CS_NO_STATE,
     .see = see_killed,
     .due = due_killed},
    {{"SQL-7.2-ZERO",
      "FailureConditionLevel 0: SQL Server is neither restarted nor failed over automatically",
      "facts 7.2, " FOP "; the time of HealthCheckTimeout + 2 min is assumed",
      "the service of an Online SQL Server resource ends or hangs while FailureConditionLevel is 0",
      "for HealthCheckTimeout + 2 min it is neither restarted nor failed over, unless someone acts",
      "it is restarted or fails over"},
     .kinds = CS_SEES(WORK) | CS_SEES(STATE) | CS_SEES(OWNER),
     .wakes = CS_NO_STATE,
     .see = see_zero},
    {{"SQL-O73", "A hung SQL Server is detected when HealthCheckTimeout is over",
      "facts O73, 7.2, 7.2.a, 7.3, N44, N45, " FOP,
      "an Online SQL Server hangs with FailureConditionLevel 2 or higher, or is reported as "
      "unresponsive",
      "it is reported as unresponsive no earlier than HealthCheckTimeout after the last good "
      "result of sp_server_diagnostics (at most HealthCheckTimeout / 3 before the hang), and is no "
      "longer Online HealthCheckTimeout + IsAlivePollInterval after the hang. Not if its health "
      "check hangs too (facts 5.6.a), or it is taken down earlier for another reason",
      "the cluster reacts too early, or not at all"},
     .kinds = CS_SEES(WORK) | CS_SEES(STATE) | CS_SEES(DETECT),
     .wakes = CS_NO_STATE,
     .see = see_silent,
     .due = due_silent},
    {{"SQL-7.2-LOW", "FailureConditionLevel 0 or 1: a hung SQL Server is not restarted",
      "facts O73, 7.2, " FOP "; the additional 2 min are assumed",
      "an Online SQL Server hangs with FailureConditionLevel 0 or 1",
      "it does not fail within HealthCheckTimeout + 2 min, unless someone acts", "it fails"},
     .kinds = CS_SEES(WORK) | CS_SEES(STATE),
     .wakes = CS_NO_STATE,
     .see = see_low},
    {{"SQL-O74", "A component error below FailureConditionLevel has no effect",
      "facts O74, 7.2, N46, " FOP "; the additional 2 min are assumed",
      "sp_server_diagnostics reports an error of system, resource or query_processing while "
      "FailureConditionLevel is below 3, 4 or 5, and SQL Server works",
      "it does not fail within HealthCheckTimeout + 2 min, unless someone acts", "it fails"},
     .kinds = CS_SEES(WORK) | CS_SEES(STATE),
     .wakes = CS_OF(DIAGNOSTICS),
     .see = see_below},
    {{"SQL-7.2-LEVEL", "A component error covered by FailureConditionLevel makes SQL Server fail",
      "facts 7.2, N45, N46, " FOP,
      "sp_server_diagnostics reports an error of system, resource or query_processing while "
      "FailureConditionLevel is at least 3, 4 or 5",
      "the resource is Failed after the next result and the next poll (HealthCheckTimeout / 3 + "
      "IsAlivePollInterval), unless that poll hangs (facts 5.6.a)",
      "it is still Online after that time"},
     .kinds = CS_SEES(STATE),
     .wakes = CS_OF(DIAGNOSTICS),
     .see = see_error,
     .due = due_error},
    {{"SQL-O75", "An io_subsystem or events error never makes SQL Server fail",
      "facts O75, 7.2, " FOP "; the additional 2 min are assumed",
      "sp_server_diagnostics reports an error of io_subsystem or events, and SQL Server works",
      "it does not fail within HealthCheckTimeout + 2 min at any FailureConditionLevel, unless "
      "someone acts",
      "it fails"},
     .kinds = CS_SEES(WORK) | CS_SEES(STATE),
     .wakes = CS_OF(DIAGNOSTICS),
     .see = see_storage},
    {{"SQL-O76", "SQL Server Agent with RestartAction 1 does not cause a failover",
      "facts O76, 7.1.b, SQL:windows-server-failover-clustering-wsfc-with-sql-server; the limit of "
      "5 min is assumed",
      "a SQL Server Agent resource with RestartAction 1 fails",
      "its role does not fail over within 5 min, unless another of its resources is Failed or "
      "fails",
      "it fails over"},
     .kinds = CS_SEES(STATE) | CS_SEES(OWNER),
     .wakes = CS_RESOURCE_FAILS,
     .see = see_agent},
    {{"SQL-DATABASE", "A database is ONLINE only while its instance works",
      "facts 7.3, xprotect-facts X171, SQLST",
      "the process or the computer of an instance stops, or is not there; or the instance is "
      "blocked, or lacks a resource that it depends on",
      "none of the databases of the instance is ONLINE. While the process runs, they may stay "
      "ONLINE, but refuse access",
      "one of them is ONLINE and can be used"},
     .settle = settle_database},
    {{"SQL-O77-AWAY", "Components detect that their database is unavailable",
      "facts O77, 7.4.a, SQL client pages (the connection is broken); xprotect-facts X82; the "
      "limit of 1 min (call timeouts) is assumed",
      "a database is not ONLINE, or its instance does not respond. Not if both nodes of a pair "
      "have it: the trace shows only one copy",
      "after 1 min no copy of a component that uses it is Running", "one of them is Running"},
     .settle = settle_away,
     .due = due_away},
    {{"SQL-O77", "Components reconnect to their database under the same name",
      "facts O77, 7.4.a, N50, SQL client pages; xprotect-facts X82; the limit (2 min plus twice "
      "the configured reconnect and start times) is assumed",
      "a copy of a component waits or starts, its databases are ONLINE under the name of their "
      "instance, and everything else it needs is running",
      "it is Running within 2 min plus twice its reconnect and start times, without manual action",
      "it is not Running"},
     .settle = settle_back,
     .due = due_back},
    {{"SQL-O78", "Redo after a crash stays within TargetRecoveryTime",
      "facts O78, 7.3, N48, N49, ms189262", "a database starts to recover, or to redo",
      "redo ends within TargetRecoveryTime (0: about one minute) after the analysis, which takes "
      "at most AnalysisTime, with a tolerance of 1 s, unless its SQL Server hangs",
      "redo takes longer"},
     .kinds = CS_SEES(WAIT) | CS_SEES(STATE) | CS_SEES(FAULT),
     .wakes = CS_OF(DATABASE),
     .see = see_redo,
     .due = due_redo},
    {{"SQL-7.3-UNDO", "Undo delays a database in Standard Edition, but not in Enterprise Edition",
      "facts 7.3 (fast recovery, Enterprise); xprotect-facts X172, SQLED",
      "a database undoes uncommitted transactions",
      "Enterprise or Developer Edition: it is ONLINE during undo. Standard Edition: it is ONLINE "
      "only after undo",
      "the reverse"},
     .kinds = CS_SEES(STATE) | CS_SEES(WAIT),
     .wakes = CS_NO_STATE,
     .memory = sizeof(struct cs_cells),
     .see = see_undo,
     .due = due_undo},
    {{"SQL-7.3.a", "A database needs no redo after its instance was stopped normally",
      "facts O78, 7.3.a, SQL:always-on-failover-cluster-instances-sql-server",
      "a database comes ONLINE again after its instance was taken offline normally, with disks "
      "that worked: otherwise it could not write its dirty pages",
      "it needs no redo", "it starts redo"},
     .kinds = CS_SEES(STATE) | CS_SEES(CALL) | CS_SEES(WORK) | CS_SEES(WAIT),
     .memory = sizeof(struct stop),
     .wakes = CS_OF(RESOURCE) | CS_OF(DATABASE),
     .see = see_planned},
};
const size_t cs_rules_sql_count = CS_LEN(cs_rules_sql);
