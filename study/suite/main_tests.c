/* The four main tests: node restart, disk loss, repeated crashes, and a change with the Server
 * Configurator. */
#include "models/sql/hosting.h"
#include "study/suite/draft.h"

void cs_draft_restart(struct cs_test_draft *draft)
{
    const int server = draft->tested->server;
    const char *name = cs_machine_called(draft->design, server);
    (void)cs_draft_fault(draft, CS_V_RESTART_COMPUTER, server);
    const bool is_taken_over = cs_draft_takeover(draft, server, "fault");
    draft->promise = CS_PROMISE_RECOVERY;
    draft->title = server < draft->design->n_nodes || draft->design->pair.present
                       ? "Node restart"
                       : "Server restart";
    draft->description = CS_DRAFT_TEXT(draft,
                                       is_taken_over
                                           ? "%s is restarted. Another node must take over."
                                           : "%s is restarted. All services must return.",
                                       name);
    draft->cites = is_taken_over && server < draft->design->n_nodes ? "facts O34, O35" : NULL;
}

/* ---- Disk loss ---- */

static void lose_replica_disk(struct cs_test_draft *draft)
{
    const struct cs_design *design = draft->design;
    const int role = draft->tested->sql_role;
    const struct cs_availability_group *group = &design->sql.groups[0];
    const int node = group->replicas[group->primary].node,
              partner = cs_automatic_partner(design, role);
    (void)cs_draft_fault(draft, CS_V_FAIL_REPLICA_DISK, node);
    (void)cs_draft_repair(draft, CS_V_REPAIR_REPLICA_DISK, node);
    const bool fails_over = partner != CS_NONE &&
                            design->resources[group->resource].props[CS_P_DB_FAILOVER].value != 0;
    if (fails_over) {
        draft->promise = CS_PROMISE_RECOVERY;
        CS_EXPECT(draft, "{'group':$,'failovers':{'atLeast':1}}", design->groups[role].name);
    }
    draft->description = CS_DRAFT_TEXT(
        draft,
        fails_over ? "%s loses the disk with its databases for %s. Another replica must take over."
                   : "%s loses the disk with its databases for %s. The availability group isn't "
                     "set to fail over for that, so the databases return with the disk.",
        design->nodes[node].name, cs_draft_span(draft, CS_TEST_REPAIR));
}

/* A server outside a cluster is down without its volume. The id of the action says so. */
static void lose_volume(struct cs_test_draft *draft, int computer)
{
    const int machine = draft->design->n_nodes + computer;
    const char *name = cs_machine_called(draft->design, machine);
    const char *id = CS_DRAFT_TEXT(draft, "Volume of %s - fault", name);
    cs_edit_set(&draft->edit, cs_draft_fault(draft, CS_V_POWER_LOSS, machine), "'id':$", id);
    (void)cs_draft_repair(draft, CS_V_POWER_ON, machine);
    draft->description = CS_DRAFT_TEXT(
        draft,
        cs_draft_takeover(draft, machine, id)
            ? "%s loses its disk, and is down for %s. The other node must take over."
            : "%s loses its disk, and is down for %s. Then all services must return.",
        name, cs_draft_span(draft, CS_TEST_REPAIR));
}

void cs_draft_disk(struct cs_test_draft *draft)
{
    const struct cs_design *design = draft->design;
    int disk = cs_main_disk(draft->tested);
    draft->title = "Disk loss";
    if (disk == CS_NONE && design->sql.n_groups > 0) {
        lose_replica_disk(draft);
    } else if (disk == CS_NONE && cs_database_computer(design) != CS_NONE) {
        lose_volume(draft, cs_database_computer(design));
    } else {
        const char *name = design->disks[disk == CS_NONE ? 0 : disk].name;
        cs_edit_set(&draft->edit, cs_draft_fault(draft, CS_V_FAIL_DISK, CS_NONE), "'disk':$", name);
        cs_edit_set(&draft->edit, cs_draft_repair(draft, CS_V_REPAIR_DISK, CS_NONE), "'disk':$",
                    name);
        for (int r = 0; r < design->n_resources && disk != CS_NONE; r++) {
            if (design->resources[r].disk == disk) {
                CS_DO(draft,
                      "{'after':'repair','delay':'2m','do':'Start-ClusterGroup','group':$,'"
                      "mayHaveNoEffect':true}",
                      design->groups[design->resources[r].group].name);
            }
        }
        draft->cites = "facts O67";
        draft->description = CS_DRAFT_TEXT(
            draft,
            "The shared disk %s fails, so no failover can help. After %s it returns with its data, "
            "and an operator starts what needs it.",
            name, cs_draft_span(draft, CS_TEST_REPAIR));
    }
}

/* ---- Repeated crashes ---- */

enum { MOST_CRASHES = 20 };

/* One failover must be possible, whatever the design says. */
static int allowed_failovers(const struct cs_test_draft *draft)
{
    const int64_t given =
        draft->design->groups[draft->tested->role].props[CS_P_FAILOVER_THRESHOLD].value;
    return given == CS_UNLIMITED  ? draft->design->n_nodes - 1
           : given < 1            ? 1
           : given > MOST_CRASHES ? MOST_CRASHES
                                  : (int)given;
}

/* Expects the failovers, and that the next one is refused if the crashes go on to the limit. */
static void expect_failovers(struct cs_test_draft *draft, int failovers, const char *refused)
{
    const struct cs_design *design = draft->design;
    const struct cs_group *role = &design->groups[draft->tested->role];
    const struct cs_resource *program = &design->resources[draft->tested->program];
    const char *times = failovers == 1   ? "once"
                        : failovers == 2 ? "twice"
                                         : CS_DRAFT_TEXT(draft, "%d times", failovers);
    CS_EXPECT(draft, "{'group':$,'failovers':{'exactly':#}}", role->name, failovers);
    if (refused == NULL) {
        draft->promise = CS_PROMISE_RECOVERY;
        draft->description = CS_DRAFT_TEXT(
            draft,
            "%s The role must fail over %s. Its failover limit is too high to be reached here.",
            draft->description, times);
        return;
    }
    const int64_t retry_ms = program->props[CS_P_RETRY_PERIOD].value;
    const bool retries = retry_ms != CS_UNLIMITED && retry_ms * CS_MS <= CS_DAY;
    draft->wait = retries ? retry_ms * CS_MS : CS_TEST_REPAIR;
    draft->last += draft->wait;
    CS_EXPECT(draft, "{'group':$,'is':'Failed','within':'0s','after':$}", role->name, refused);
    if (!retries) {
        CS_DO(draft, "{'id':'repair','at':$,'do':'Start-ClusterGroup','group':$}",
              cs_draft_time(draft, draft->last), role->name);
    }
    draft->description = CS_DRAFT_TEXT(
        draft,
        retries ? "%s The role must fail over %s. The next failover is refused, and the cluster "
                  "tries again after %s."
                : "%s The role must fail over %s. The next failover is refused, and an operator "
                  "starts the role after %s.",
        draft->description, times, cs_draft_span(draft, draft->wait));
}

/* How many failovers to provoke if each takes so long: one more than is allowed, if they fit into
 * the failover period; else two that are allowed. */
static int provoked_failovers(const struct cs_test_draft *draft, int crashes_each, cs_time interval)
{
    const int allowed = allowed_failovers(draft);
    const cs_time period =
        draft->design->groups[draft->tested->role].props[CS_P_FAILOVER_PERIOD].value * CS_HOUR;
    const bool fits = (allowed + 1) * crashes_each <= MOST_CRASHES &&
                      allowed * crashes_each * interval < period;
    return fits ? allowed + 1 : allowed < 2 ? 1 : 2;
}

static void crash_resource(struct cs_test_draft *draft)
{
    const struct cs_resource *program = &draft->design->resources[draft->tested->program];
    const int64_t threshold = program->props[CS_P_RESTART_THRESHOLD].value;
    const int each = 1 +
                     (threshold == CS_UNLIMITED || threshold > MOST_CRASHES ? 1 : (int)threshold);
    /* The crashes on one node fall into one restart period, and those on the next don't. */
    const cs_time share = program->props[CS_P_RESTART_PERIOD].value * CS_MS / each / CS_MINUTE *
                              CS_MINUTE +
                          CS_MINUTE;
    const cs_time interval = share < 3 * CS_MINUTE    ? 3 * CS_MINUTE
                             : share > 16 * CS_MINUTE ? 16 * CS_MINUTE
                                                      : share;
    const int provoked = provoked_failovers(draft, each, interval),
              allowed = allowed_failovers(draft);
    const int crashes = provoked * each;
    cs_edit_set(&draft->edit, cs_draft_fault(draft, CS_V_KILL_SERVICE, CS_NONE),
                "'resource':$,'times':#,'every':$", program->name, crashes,
                cs_draft_time(draft, interval));
    draft->last += (crashes - 1) * interval;
    draft->description = CS_DRAFT_TEXT(draft, "%s crashes %d times, %s apart.", program->name,
                                       crashes, cs_draft_span(draft, interval));
    expect_failovers(draft, provoked > allowed ? allowed : provoked,
                     provoked > allowed ? CS_DRAFT_TEXT(draft, "fault-%d", crashes) : NULL);
}

/* An instance of an availability group isn't restarted by the cluster, so each crash is a failover.
 */
static void crash_replicas(struct cs_test_draft *draft)
{
    const struct cs_design *design = draft->design;
    const int nodes[] = {draft->tested->server, cs_automatic_partner(design, draft->tested->role)};
    const cs_time interval = 20 * CS_MINUTE;
    const int provoked = provoked_failovers(draft, 1, interval), allowed = allowed_failovers(draft);
    const char *id = "fault";
    for (int i = 0; i < provoked; i++) {
        id = i == 0 ? id : CS_DRAFT_TEXT(draft, "fault-%d", i + 1);
        draft->last = CS_FIRST_FAULT + i * interval;
        CS_DO(draft, "{'id':$,'at':$,'do':'KillInstance','node':$}", id,
              cs_draft_time(draft, draft->last), design->nodes[nodes[i % 2]].name);
        CS_DO(draft, "{'after':$,'delay':'5m','do':'RepairInstance','node':$}", id,
              design->nodes[nodes[i % 2]].name);
    }
    draft->description = CS_DRAFT_TEXT(draft,
                                       "SQL Server crashes %d times on the primary replica, %s "
                                       "apart, and is started again each time.",
                                       provoked, cs_draft_span(draft, interval));
    expect_failovers(draft, provoked > allowed ? allowed : provoked,
                     provoked > allowed ? id : NULL);
}

static void crash_pair(struct cs_test_draft *draft)
{
    const struct cs_design *design = draft->design;
    const int64_t restarts = design->pair.props[CS_P_MAX_LOOP].value;
    const int crashes = restarts < MOST_CRASHES ? (int)restarts + 1 : 3;
    const char *name = design->components[cs_first_component(design, CS_C_MANAGEMENT_SERVER)].name;
    cs_edit_set(&draft->edit, cs_draft_fault(draft, CS_V_KILL_COMPONENT, CS_NONE),
                "'component':$,'times':#,'every':'10m'", name, crashes);
    draft->last += (crashes - 1) * (10 * CS_MINUTE);
    draft->promise = CS_PROMISE_RECOVERY;
    draft->description = CS_DRAFT_TEXT(
        draft,
        "The Management Server crashes %d times, 10 min apart. It must be restarted each time.",
        crashes);
    if (crashes > restarts) {
        (void)cs_draft_takeover(draft, draft->tested->server,
                                crashes == 1 ? "fault" : CS_DRAFT_TEXT(draft, "fault-%d", crashes));
        draft->description = CS_DRAFT_TEXT(draft,
                                           "The Management Server crashes %d times, 10 min apart. "
                                           "After the last crash, the other node must take over.",
                                           crashes);
    }
}

void cs_draft_crashes(struct cs_test_draft *draft)
{
    draft->title = "Repeated crashes";
    if (draft->tested->program == CS_NONE || draft->design->n_nodes < 2) {
        crash_pair(draft);
        return;
    }
    draft->cites = "facts O43, O47, O48";
    if (cs_availability_group_as(draft->design, draft->tested->program) != CS_NONE) {
        crash_replicas(draft);
    } else {
        crash_resource(draft);
    }
}

/* ---- The Server Configurator ---- */

/* The resource of the component if it is in the Management Server's role; else CS_NONE. */
static int resource_in_role(const struct cs_test_draft *draft, int component)
{
    const int resource = draft->design->components[component].resource;
    return resource != CS_NONE && draft->design->resources[resource].group == draft->tested->role
               ? resource
               : CS_NONE;
}

/* Adds an action for each service of XProtect in the role, when the step before has finished.
 * Returns the id of the last one. */
static const char *do_for_services(struct cs_test_draft *draft, const char *stem,
                                   enum cs_verb_id verb, const char *step)
{
    const char *id = NULL;
    for (int c = 0, count = 0; c < draft->design->n_components; c++) {
        const int resource = resource_in_role(draft, c);
        if (resource == CS_NONE) {
            continue;
        }
        id = CS_DRAFT_TEXT(draft, "%s%d", stem, ++count);
        cJSON *action = step == NULL ? CS_DO(draft, "{'id':$,'at':$}", id,
                                             cs_draft_time(draft, CS_FIRST_FAULT))
                                     : CS_DO(draft, "{'id':$,'when':{'finished':$}}", id, step);
        /* One service takes those with it that depend on it. */
        cs_edit_set(&draft->edit, action, "'do':$,'resource':$,'mayHaveNoEffect':true",
                    cs_verbs[verb].name, draft->design->resources[resource].name);
    }
    return id;
}

void cs_draft_configurator(struct cs_test_draft *draft)
{
    const struct cs_design *design = draft->design;
    const int computer = cs_management_computer(design);
    const int server = computer != CS_NONE ? design->n_nodes + computer : draft->tested->server;
    const char *name = cs_machine_called(design, server);
    draft->title = "Configuration change";
    draft->promise = CS_PROMISE_RECOVERY;
    draft->last = CS_FIRST_FAULT;
    if (computer != CS_NONE) {
        (void)cs_draft_fault(draft, CS_V_CONFIGURE_SERVER, server);
        draft->description = CS_DRAFT_TEXT(
            draft, "An administrator runs the Server Configurator on %s. The change must succeed.",
            name);
        return;
    }
    const char *stopped = do_for_services(draft, "offline", CS_V_STOP_CLUSTER_RESOURCE, NULL);
    CS_DO(draft, "{'id':'configure','when':{'finished':$},'do':'Configure-Server','node':$}",
          stopped, name);
    (void)do_for_services(draft, "online", CS_V_START_CLUSTER_RESOURCE, "configure");
    CS_EXPECT(draft, "{'event':1069,'exactly':0}");
    CS_EXPECT(draft, "{'group':$,'failovers':{'exactly':0}}",
              design->groups[draft->tested->role].name);
    draft->cites = "guide, pages 7, 18 and 21; X180 to X184";
    draft->description = CS_DRAFT_TEXT(
        draft,
        "An administrator takes the XProtect services offline, runs the Server Configurator on %s, "
        "and brings them online again. The change must succeed, and the cluster must see no "
        "failure.",
        name);
}

void cs_draft_unpaused(struct cs_test_draft *draft)
{
    const struct cs_tested *tested = draft->tested;
    cs_edit_set(&draft->edit, cs_draft_fault(draft, CS_V_CONFIGURE_SERVER, tested->server),
                "'mayHaveNoEffect':true");
    CS_EXPECT(draft, "{'event':1069,'about':{'resource':$},'atLeast':1}",
              draft->design->resources[tested->program].name);
    draft->promise = CS_PROMISE_RECOVERY;
    draft->title = "Configuration change without pausing the cluster";
    draft->cites = "guide, pages 7, 18 and 21; X185";
    draft->description = CS_DRAFT_TEXT(
        draft,
        "By mistake, an administrator runs the Server Configurator on %s while the cluster watches "
        "the services. The cluster takes that for a failure, and the change may be lost. All "
        "services must return.",
        cs_machine_called(draft->design, tested->server));
}
