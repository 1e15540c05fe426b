/* models/actions/people.c: what people do beside the cluster's own cmdlets: services, the Server
 * Configurator, installing, certificates. */
#include "models/sql/data_places.h"
#include "models/actions/defects.h"
#include "models/actions/procedures.h"
#include "models/actions/verbs.h"
#include "models/cluster/group.h"
#include "models/cluster/health.h"
#include "models/cluster/placement.h"
#include "models/infrastructure/monitoring.h"
#include "models/pair/pair.h"
#include "models/sql/database.h"
#include "models/xprotect/app_pool.h"
#include "models/xprotect/components.h"
#include "models/xprotect/computer.h"
#include "models/xprotect/identity.h"

#define PERSON(name)                                                                               \
    static struct cs_outcome name(struct cs_world *w,                                              \
                                  const struct cs_action_spec *action [[maybe_unused]],            \
                                  uint64_t record [[maybe_unused]])

/* ---- Telling ---- */

void cs_tell_set(struct cs_world *w, const char *subject, const char *what, const char *text,
                 const char *by)
{
    uint64_t cause = w->kernel.state->cause;
    (void)cs_tell(w, (struct cs_record){.kind = CS_KIND_SET,
                                        .subject = subject,
                                        .what = what,
                                        .to = text,
                                        .rule = cs_provenance_name(CS_PROV_GIVEN),
                                        .from = by});
    cs_because(&w->kernel, cause);
}

/* ---- Which copy, which machine ---- */

bool cs_names_copy(const struct cs_world *w, const struct cs_action_spec *action)
{
    bool can_mean_all = (cs_verbs[action->verb].may & CS_A_COMPONENT) != 0;
    return action->node != CS_NONE || action->computer != CS_NONE ||
           (!can_mean_all && cs_pair_runs(w->design, action->component));
}

int cs_machine_of(const struct cs_world *w, const struct cs_action_spec *action)
{
    /* The verbs of defects, which may mean all machines, mean exactly the one that they name. */
    if (action->component != CS_NONE && cs_pair_runs(w->design, action->component) &&
        (cs_verbs[action->verb].may & CS_A_COMPONENT) == 0) {
        return cs_pair_machine_meant(w, action->computer);
    }
    if (action->node != CS_NONE) {
        return action->node;
    }
    if (action->computer != CS_NONE) {
        return w->design->n_nodes + action->computer;
    }
    return action->component != CS_NONE ? cs_copy_machine(w, w->first_copy[action->component])
                                        : CS_NONE;
}

/* The copy that is meant: on the machine that is named, the only one, or the only one that is up
 * (to be started: that is installed and is not). */
static int copy_of(const struct cs_world *w, const struct cs_action_spec *action, bool up)
{
    int first = w->first_copy[action->component];
    int end = w->first_copy[action->component + 1];
    if (cs_names_copy(w, action)) {
        return cs_copy_on(w, action->component, cs_machine_of(w, action));
    }
    int found = CS_NONE;
    for (int i = first; i < end; i++) {
        bool installed = w->copy_runs[i].state != CS_COPY_ABSENT;
        if (end - first == 1 || (installed && cs_copy_is_up(w, i) == up)) {
            if (found != CS_NONE) {
                return CS_NONE;
            }
            found = i;
        }
    }
    return found;
}

static const char several_copies[] = "it is not clear which copy is meant: name the node";

/* ---- Services ---- */

PERSON(stop_service)
{
    int copy = copy_of(w, action, true);
    if (copy == CS_NONE) {
        return cs_refused(several_copies, 0);
    }
    return cs_copy_stop(w, copy, "stopped") ? cs_done() : cs_refused("the service does not run", 0);
}

PERSON(start_service)
{
    int copy = copy_of(w, action, false);
    if (copy == CS_NONE) {
        return cs_refused(several_copies, 0);
    }
    if (w->copies[copy].is_mirrored && cs_copy_is_up(w, copy)) {
        return cs_needless("the pair has already started the service");
    }
    const bool is_repaired = w->copy_runs[copy].is_started_by_repair;
    w->copy_runs[copy].is_started_by_repair = false;
    if (is_repaired && cs_copy_is_up(w, copy)) {
        return cs_needless("its repair has already started the service");
    }
    return cs_copy_start(w, copy)
               ? cs_done()
               : cs_refused("the service runs, or there is nothing that could start it", 0);
}

PERSON(kill_component)
{
    int copy = copy_of(w, action, true);
    if (copy == CS_NONE) {
        return cs_refused(several_copies, 0);
    }
    if (!cs_copy_is_up(w, copy)) {
        return cs_refused("the service does not run", 0);
    }
    (void)cs_tell_fault(w, action, w->names.copy[copy], CS_NONE);
    cs_copy_crash(w, copy);
    return cs_done();
}

PERSON(hang_component)
{
    int copy = copy_of(w, action, true);
    if (copy == CS_NONE) {
        return cs_refused(several_copies, 0);
    }
    int machine = cs_copy_machine(w, copy);
    if (!cs_copy_runs(w, copy) || !cs_machine_runs(w, machine)) {
        return cs_refused("the service does not run", 0);
    }
    if (cs_has_defect(w, cs_copy_slot(w, copy), CS_DEFECT_HANG)) {
        return cs_refused("the service hangs", 0);
    }
    (void)cs_tell_fault(w, action, w->names.copy[copy], CS_NONE);
    cs_defect_set(w, cs_copy_slot(w, copy), CS_DEFECT_HANG, true);
    cs_copy_changed(w, copy);
    cs_monitoring_watch(w, cs_monitored_copy(w, copy));
    return cs_done();
}

PERSON(repair_component)
{
    int copy = copy_of(w, action, true);
    if (copy == CS_NONE || !cs_has_defect(w, cs_copy_slot(w, copy), CS_DEFECT_HANG)) {
        return cs_defects_repair_act(w, action, record).why == NULL ? cs_done()
               : copy == CS_NONE                                    ? cs_refused(several_copies, 0)
                                 : cs_refused("the service does not hang", 0);
    }
    (void)cs_tell_fault(w, action, w->names.copy[copy], CS_NONE);
    /* At once, because monitoring may look in this instant. */
    cs_defect_set(w, cs_copy_slot(w, copy), CS_DEFECT_HANG, false);
    cs_copy_restart(w, copy);
    return cs_done();
}

/* ---- Control and monitoring of a role ---- */

static struct cs_outcome set_monitoring(struct cs_world *w, const struct cs_action_spec *action,
                                        bool paused)
{
    struct cs_group_run *group = &w->groups[action->group];
    const struct cs_group *design = &w->design->groups[action->group];
    if (group->absent) {
        return cs_refused("the role does not exist", 0);
    }
    if (design->is_core) {
        return cs_refused("the cluster's own group is not a role", 0);
    }
    if (group->unmonitored == paused) {
        return cs_refused(paused ? "its monitoring is paused" : "its monitoring is not paused", 0);
    }
    group->unmonitored = paused;
    cs_tell_change(w, w->names.monitoring[action->group], paused ? "Active" : "Paused",
                   paused ? "Paused" : "Active", cs_verbs[action->verb].name, NULL);
    for (int i = 0; i < design->n_resources; i++) {
        cs_health_arm(w, design->resources[i]);
    }
    return cs_done();
}

PERSON(suspend_monitoring)
{
    return set_monitoring(w, action, true);
}

PERSON(resume_monitoring)
{
    return set_monitoring(w, action, false);
}

/* ---- Registered Services ---- */

/* A node or computer on which a Management Server works; CS_NONE. */
static int working_manager(const struct cs_world *w)
{
    int manager = cs_component_of_type(w, CS_C_MANAGEMENT_SERVER);
    for (int i = manager == CS_NONE ? 0 : w->first_copy[manager];
         manager != CS_NONE && i < w->first_copy[manager + 1]; i++) {
        if (cs_copy_works(w, i)) {
            return cs_copy_machine(w, i);
        }
    }
    return CS_NONE;
}

PERSON(set_registered_service)
{
    if (working_manager(w) == CS_NONE) {
        return cs_refused("no Management Server works", 0);
    }
    w->g->registered[action->service] = cs_endpoint_of(&action->address);
    cs_tell_set(w, w->names.registered[action->service], "Url", action->address.text,
                cs_verbs[CS_V_SET_REGISTERED_SERVICE].name);
    return cs_done();
}

/* ---- Roles that are yet to be made ---- */

static int name_of_role(const struct cs_world *w, int group)
{
    const struct cs_group *design = &w->design->groups[group];
    for (int i = 0; i < design->n_resources; i++) {
        if (w->design->resources[design->resources[i]].type == CS_TYPE_NETWORK_NAME) {
            return design->resources[i];
        }
    }
    return CS_NONE;
}

/* The component that runs as a resource; CS_NONE. */
static int component_of_resource(const struct cs_world *w, int resource)
{
    for (int i = 0; i < w->design->n_components; i++) {
        if (w->design->components[i].resource == resource) {
            return i;
        }
    }
    return CS_NONE;
}

/* The cluster takes over what Windows ran on the owner; on the other nodes it goes on running. */
static void take_over_service(struct cs_world *w, int resource)
{
    int component = component_of_resource(w, resource);
    if (component == CS_NONE) {
        return;
    }
    for (int i = w->first_copy[component]; i < w->first_copy[component + 1]; i++) {
        w->copy_runs[i].by_windows = cs_copy_is_up(w, i);
    }
}

static void tell_made(struct cs_world *w, const char *subject, const char *what, int64_t value)
{
    uint64_t cause = w->kernel.state->cause;
    (void)cs_tell(w, (struct cs_record){.kind = CS_KIND_SET,
                                        .subject = subject,
                                        .what = what,
                                        .rule = cs_provenance_name(CS_PROV_GIVEN),
                                        .from = "the planned role is created",
                                        .value = value,
                                        .has_value = true});
    cs_because(&w->kernel, cause);
}

static void make_resource(struct cs_world *w, int resource)
{
    w->resources[resource].absent = false;
    cs_group_is_stale(w, w->design->resources[resource].group);
    w->resources[resource].persistent = true;
    tell_made(w, w->names.resource[resource], "IsPlanned", 0);
    tell_made(w, w->names.resource[resource], "PersistentState", 1);
    take_over_service(w, resource);
}

/* The access point, and the first service: more is added afterwards (guide, page 21). */
static int make_resources(struct cs_world *w, int group)
{
    const struct cs_group *design = &w->design->groups[group];
    int service = CS_NONE;
    for (int i = 0; i < design->n_resources; i++) {
        int r = design->resources[i];
        enum cs_class class = cs_types[w->design->resources[r].type].class;
        bool point = class == CS_CLASS_ADDRESS || class == CS_CLASS_NAME;
        if (point || (class == CS_CLASS_SERVICE && service == CS_NONE)) {
            make_resource(w, r);
            service = class == CS_CLASS_SERVICE ? r : service;
        }
    }
    return service;
}

/* The node on which the service of the new role runs already; CS_NONE: any will do. */
static int where_it_runs(const struct cs_world *w, int service)
{
    int component = service == CS_NONE ? CS_NONE : component_of_resource(w, service);
    cs_nodes fit = service == CS_NONE
                       ? 0
                       : cs_placement_candidates(w, w->design->resources[service].group, 0);
    int last = CS_NONE;
    for (int i = component == CS_NONE ? 0 : w->first_copy[component];
         component != CS_NONE && i < w->first_copy[component + 1]; i++) {
        int node = w->copies[i].node;
        if (node != CS_NONE && cs_has(fit, node) && cs_copy_runs(w, i)) {
            last = node; /* the guide makes the role on the last node installed */
        }
    }
    return last;
}

/* Whether the first service of the role is installed on a node that is up and may own it. */
static bool can_be_run(const struct cs_world *w, int group)
{
    const struct cs_group *design = &w->design->groups[group];
    for (int i = 0; i < design->n_resources; i++) {
        int r = design->resources[i];
        if (cs_types[w->design->resources[r].type].class != CS_CLASS_SERVICE) {
            continue;
        }
        CS_EACH_NODE(n, w->design->resources[r].possible_owners & w->g->authority)
        {
            if (cs_service_installed(w, r, n)) {
                return true;
            }
        }
        return false;
    }
    return true;
}

PERSON(add_generic_service_role)
{
    int g = action->group;
    struct cs_group_run *group = &w->groups[g];
    int name = name_of_role(w, g);
    const char *point = action->address.text != NULL ? action->address.text
                        : name == CS_NONE            ? ""
                                                     : w->design->resources[name].dns_name;
    if (!group->absent) {
        return cs_refused("the role exists", 0);
    }
    if (w->g->authority == 0) {
        return cs_refused("no node runs the cluster", 0);
    }
    if (cs_same_name(point, w->design->name)) {
        return cs_refused("the access point may not have the cluster's own name", 0);
    }
    if (!can_be_run(w, g)) {
        return cs_refused("its service is installed on no node that may own the role", 0);
    }
    group->absent = false;
    group->persistent = true;
    tell_made(w, w->names.group[g], "IsPlanned", 0);
    int service = make_resources(w, g);
    group->move = CS_MOVE_MANUAL;
    group->target = (int8_t)where_it_runs(w, service);
    cs_tell_group(w, g, CS_GRP_ON_PLACE, 0);
    return cs_done();
}

/* Something runs already that is to depend on it: added now, it would run without its provider. */
static bool has_dependents_running(const struct cs_world *w, int r)
{
    const struct cs_resource *design = &w->design->resources[r];
    for (int i = 0; i < design->n_dependents; i++) {
        uint8_t state = w->resources[design->dependents[i]].state;
        if (state != CS_RES_OFFLINE && state != CS_RES_FAILED) {
            return true;
        }
    }
    return false;
}

PERSON(add_cluster_resource)
{
    int r = action->resource;
    int g = w->design->resources[r].group;
    if (!w->resources[r].absent) {
        return cs_refused("the resource exists", 0);
    }
    if (w->groups[g].absent) {
        return cs_refused("its role does not exist", 0);
    }
    if (cs_cannot_exist(w->design, r)) {
        return cs_refused("SQL Server Express has no SQL Server Agent", 0);
    }
    if (has_dependents_running(w, r)) {
        return cs_refused("what depends on it is online: take that offline first",
                          CS_ERROR_RESOURCE_ONLINE);
    }
    make_resource(w, r);
    if (w->groups[g].owner != CS_NONE && !cs_group_is_paused(w, g)) {
        w->resources[r].want = true;
        cs_tell_resource(w, r, CS_RES_ON_BRING_ONLINE, 0);
    }
    return cs_done();
}

/* ---- Accounts and certificates ---- */

PERSON(expire_password)
{
    if (!cs_account_valid(w, action->account)) {
        return cs_refused("its password has expired", 0);
    }
    (void)cs_tell_fault(w, action, w->names.account[action->account], CS_NONE);
    cs_account_expire(w, action->account, true, cs_verbs[action->verb].name);
    return cs_done();
}

PERSON(reset_password)
{
    uint32_t entry = (uint32_t)action->account;
    bool will = cs_due(&w->kernel, CS_CAST_CALENDAR, entry, CS_CALENDAR_ON_DATE) != CS_NEVER;
    if (cs_account_valid(w, action->account) && !will) {
        return cs_refused("its password is valid, and stays so", 0);
    }
    cs_unpost(&w->kernel, CS_CAST_CALENDAR, entry, CS_CALENDAR_ON_DATE);
    (void)cs_tell_fault(w, action, w->names.account[action->account], CS_NONE);
    cs_account_expire(w, action->account, false, cs_verbs[action->verb].name);
    return cs_done();
}

/* Changes what is so of the node's certificate; refuses when it is so already. */
static struct cs_outcome set_certificate(struct cs_world *w, const struct cs_action_spec *action,
                                         struct cs_certificate_run to, const char *already)
{
    if (!w->design->xprotect.present) {
        return cs_refused("the design has no XProtect", 0);
    }
    struct cs_certificate_run *run = &w->certificates[action->node];
    if (run->installed == to.installed && run->trusted == to.trusted &&
        run->permitted == to.permitted && run->configured == to.configured &&
        run->expired == to.expired) {
        return cs_refused(already, 0);
    }
    *run = to;
    if (cs_verbs[action->verb].class != CS_VERB_OPERATOR) {
        (void)cs_tell_fault(w, action, w->names.certificate[action->node], CS_NONE);
    }
    cs_identity_look(w, cs_verbs[action->verb].name);
    return cs_done();
}

PERSON(import_certificate)
{
    struct cs_certificate_run to = w->certificates[action->node];
    to.installed = to.trusted = to.permitted = to.configured = true;
    to.expired = false;
    cs_unpost(&w->kernel, CS_CAST_CALENDAR, (uint32_t)(w->design->n_accounts + action->node),
              CS_CALENDAR_ON_DATE);
    return set_certificate(w, action, to, "the node has a certificate that is valid");
}

PERSON(remove_certificate)
{
    struct cs_certificate_run to = w->certificates[action->node];
    to.installed = false;
    return set_certificate(w, action, to, "the certificate is not there");
}

PERSON(distrust_certificate)
{
    struct cs_certificate_run to = w->certificates[action->node];
    to.trusted = false;
    return set_certificate(w, action, to, "the certificate is not trusted");
}

PERSON(deny_private_key)
{
    struct cs_certificate_run to = w->certificates[action->node];
    to.permitted = false;
    return set_certificate(w, action, to, "there is no permission");
}

PERSON(grant_private_key)
{
    struct cs_certificate_run to = w->certificates[action->node];
    to.permitted = true;
    return set_certificate(w, action, to, "the permission is there");
}

PERSON(set_external_provider)
{
    int manager = cs_component_of_type(w, CS_C_MANAGEMENT_SERVER);
    int identity = cs_component_of_type(w, CS_C_IDENTITY_PROVIDER);
    for (int n = 0; manager != CS_NONE && identity != CS_NONE && n < w->design->n_nodes; n++) {
        int server = cs_copy_on(w, manager, n);
        int provider = cs_copy_on(w, identity, n);
        if (server == CS_NONE || provider == CS_NONE || !cs_copy_works(w, server) ||
            !cs_copy_works(w, provider)) {
            continue;
        }
        if (!cs_identity_protects(w, n)) {
            cs_identity_log(w, provider);
            return cs_refused("the Identity Provider cannot protect the data", 0);
        }
        if (w->g->external_on == n && cs_identity_reads_external(w, n)) {
            return cs_refused("it is applied on this node", 0);
        }
        cs_identity_enter_external(w, n);
        return cs_done();
    }
    return cs_refused("no Management Server works beside an Identity Provider", 0);
}

/* ---- How procedures begin ---- */

/* A procedure on a machine: it must run. */
static struct cs_outcome begin(struct cs_world *w, const struct cs_action_spec *action)
{
    int machine = cs_machine_of(w, action);
    if (machine != CS_NONE && !cs_machine_runs(w, machine)) {
        return cs_refused("Windows does not run on the machine", 0);
    }
    (void)cs_procedure_begin(w, (uint32_t)(action - w->scenario->actions));
    return cs_done();
}

PERSON(configure_server)
{
    int machine = cs_machine_of(w, action);
    for (int c = 0; c < w->n_copies; c++) {
        if (cs_copy_machine(w, c) == machine && w->copy_runs[c].state != CS_COPY_ABSENT) {
            return begin(w, action);
        }
    }
    return cs_refused("nothing of XProtect is installed on the machine", 0);
}

PERSON(change_settings)
{
    return begin(w, action);
}

PERSON(install_management_server)
{
    int manager = cs_component_of_type(w, CS_C_MANAGEMENT_SERVER);
    int copy = manager == CS_NONE ? CS_NONE : cs_copy_on(w, manager, action->node);
    if (copy == CS_NONE) {
        return cs_refused("the design has no Management Server for this node", 0);
    }
    if (w->copy_runs[copy].state != CS_COPY_ABSENT) {
        return cs_refused("it is installed on the node", 0);
    }
    return begin(w, action);
}

PERSON(uninstall_management_server)
{
    int manager = cs_component_of_type(w, CS_C_MANAGEMENT_SERVER);
    int copy = manager == CS_NONE ? CS_NONE : cs_copy_on(w, manager, action->node);
    if (copy == CS_NONE || w->copy_runs[copy].state == CS_COPY_ABSENT) {
        return cs_refused("it is not installed on the node", 0);
    }
    return begin(w, action);
}

PERSON(install_updates)
{
    return begin(w, action);
}

static const char *no_backups(const struct cs_world *w, int database)
{
    const struct cs_address *backup = &w->design->sql.databases[database].backup;
    const bool is_on_disk = cs_backup_place(w->design, database).type == CS_PLACE_STORAGE &&
                            backup->computer == CS_NONE && backup->resource == CS_NONE &&
                            cs_own_drive(w->design, backup->text) != 0;
    return backup->text[0] == '\\' && !is_on_disk
               ? "the computer with the backups cannot be reached"
               : "the disk with the backups cannot be reached";
}

PERSON(backup_database)
{
    if (w->databases[action->database].state != CS_DB_ONLINE) {
        return cs_refused("the database is not ONLINE", 0);
    }
    if (!cs_backups_reached(w, action->database)) {
        return cs_refused(no_backups(w, action->database), 0);
    }
    (void)cs_procedure_begin(w, (uint32_t)(action - w->scenario->actions));
    return cs_done();
}

PERSON(restore_database)
{
    if (!cs_backups_reached(w, action->database)) {
        return cs_refused(no_backups(w, action->database), 0);
    }
    if (!cs_database_restore_begin(w, action->database)) {
        return cs_refused("there is no backup, or nothing to restore it to", 0);
    }
    (void)cs_procedure_begin(w, (uint32_t)(action - w->scenario->actions));
    return cs_done();
}

cs_verb_act *const cs_people_acts[CS_VERBS] = {
    [CS_V_BACKUP_SQLDATABASE] = backup_database,
    [CS_V_RESTORE_SQLDATABASE] = restore_database,
    [CS_V_STOP_SERVICE] = stop_service,
    [CS_V_START_SERVICE] = start_service,
    [CS_V_KILL_COMPONENT] = kill_component,
    [CS_V_HANG_COMPONENT] = hang_component,
    [CS_V_REPAIR_COMPONENT] = repair_component,
    [CS_V_SUSPEND_MONITORING] = suspend_monitoring,
    [CS_V_RESUME_MONITORING] = resume_monitoring,
    [CS_V_CONFIGURE_SERVER] = configure_server,
    [CS_V_CHANGE_SETTINGS] = change_settings,
    [CS_V_SET_REGISTERED_SERVICE] = set_registered_service,
    [CS_V_INSTALL_MANAGEMENT_SERVER] = install_management_server,
    [CS_V_UNINSTALL_MANAGEMENT_SERVER] = uninstall_management_server,
    [CS_V_ADD_GENERIC_SERVICE_ROLE] = add_generic_service_role,
    [CS_V_ADD_RESOURCE] = add_cluster_resource,
    [CS_V_INSTALL_UPDATES] = install_updates,
    [CS_V_IMPORT_CERTIFICATE] = import_certificate,
    [CS_V_REMOVE_CERTIFICATE] = remove_certificate,
    [CS_V_DISTRUST_CERTIFICATE] = distrust_certificate,
    [CS_V_DENY_PRIVATE_KEY] = deny_private_key,
    [CS_V_GRANT_PRIVATE_KEY] = grant_private_key,
    [CS_V_SET_EXTERNAL_PROVIDER] = set_external_provider,
    [CS_V_EXPIRE_PASSWORD] = expire_password,
    [CS_V_RESET_PASSWORD] = reset_password,
};
