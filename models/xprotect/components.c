/* models/xprotect/components.c: the parts of XProtect: their copies on nodes and computers, what
 * each needs and what it does without. A copy's process is one thing (the cluster's, or Windows'),
 * its work another: a service that runs without its database is Running for Windows and Waiting
 * here. */
#include "models/xprotect/components.h"

#include "models/actions/defects.h"
#include "models/actions/standing.h"
#include "models/cluster/names.h"
#include "models/cluster/network.h"
#include "models/sql/database.h"
#include "models/sql/hosting.h"
#include "models/xprotect/clients.h"
#include "models/xprotect/component_set.h"
#include "models/xprotect/computer.h"
#include "models/xprotect/identity.h"
#include "models/xprotect/ledger.h"
#include "models/xprotect/recorders.h"
#include "models/xprotect/standby.h"
#include "models/xprotect/supervisor.h"

#include <string.h>

/* ---- What there is ---- */

/* Where copies of a component may be: where the cluster may run it, and where it is installed. */
static cs_nodes places_of(const struct cs_design *design, const struct cs_component *component)
{
    cs_nodes nodes = component->nodes;
    if (component->resource != CS_NONE) {
        nodes |= design->resources[component->resource].possible_owners;
    }
    return nodes;
}

/* What may concern the copies of a type: nothing that they neither need nor are. */
static unsigned heeds(enum cs_component_id type)
{
    unsigned needs = cs_component_types[type].needs;
    unsigned news = CS_NEWS_MACHINES | CS_NEWS_PEOPLE;
    news |= (needs & CS_NEEDS_IIS) != 0 ? CS_NEWS_IIS : 0;
    news |= (needs & CS_NEEDS_DATABASE) != 0 ? CS_NEWS_DATABASES | CS_NEWS_NAMES : 0;
    news |= (needs & CS_NEEDS_MANAGER) != 0 ? CS_NEWS_MANAGER | CS_NEWS_NAMES : 0;
    return news | (type == CS_C_SMART_CLIENT ? CS_NEWS_SERVICES : 0);
}

static struct cs_copy copy_of(const struct cs_design *design, int component, int node, int computer)
{
    enum cs_component_id type = design->components[component].type;
    return (struct cs_copy){.component = component,
                            .node = node,
                            .computer = computer,
                            .machine = node != CS_NONE ? node : design->n_nodes + computer,
                            .type = type,
                            .needs = cs_component_types[type].needs,
                            .resource = design->components[component].resource,
                            .heeds = heeds(type),
                            .is_mirrored = cs_pair_runs(design, component)};
}

static int index_copies(struct cs_world *w)
{
    int machines = w->design->n_nodes + w->design->n_computers;
    const struct cs_design *design = w->design;
    int copies = 0;
    for (int i = 0; i < design->n_components; i++) {
        const struct cs_component *component = &design->components[i];
        w->first_copy[i] = copies;
        if (cs_pair_runs(design, i)) {
            for (int n = 0; n < CS_PAIR_NODES; n++) {
                w->copies[copies++] = copy_of(design, i, CS_NONE, design->pair.computers[n]);
            }
            continue;
        }
        if (component->computer != CS_NONE) {
            w->copies[copies++] = copy_of(design, i, CS_NONE, component->computer);
            continue;
        }
        CS_EACH_NODE(n, places_of(design, component))
        {
            w->copies[copies++] = copy_of(design, i, n, CS_NONE);
        }
    }
    w->first_copy[design->n_components] = copies;
    for (int i = 0; i < design->n_components * machines; i++) {
        w->copy_on[i] = CS_NONE;
    }
    for (int i = 0; i < copies; i++) {
        w->copy_on[w->copies[i].component * machines + w->copies[i].machine] = i;
    }
    return copies;
}

static int index_clients(struct cs_world *w)
{
    const struct cs_design *design = w->design;
    int clients = 0;
    for (int type = 0; type < CS_CLIENT_TYPES; type++) {
        bool external = type == CS_CLIENT_EXTERNAL_LOG_IN;
        w->recordings_from = type == CS_CLIENT_RECORDING ? clients : w->recordings_from;
        if (type == CS_CLIENT_VIDEO && design->unknown[CS_UNKNOWN_RECORDING_SERVERS]) {
            continue;
        }
        for (int i = 0; i < design->n_components; i++) {
            bool sees = design->components[i].type == cs_client_types[type].seen_by;
            if (sees && (!external || design->xprotect.external_entered_on != CS_NONE)) {
                w->clients[clients++] = (struct cs_client){(enum cs_client_id)type, i};
            }
        }
        w->recordings_to = type == CS_CLIENT_RECORDING ? clients : w->recordings_to;
    }
    for (int i = 0; i < design->n_components; i++) {
        w->first_client[i] = clients;
    }
    for (int i = clients - 1; i >= 0; i--) {
        w->first_client[w->clients[i].component] = i;
    }
    return clients;
}

/* Of a service the component that it is notices; of what is reached under a name, anybody, as
 * addresses can be changed; of a disk, the databases on it that the instance doesn't wait for. */
static struct cs_attention attention_to(const struct cs_design *design, int r)
{
    struct cs_attention who = {.news = 0, .component = CS_NONE};
    enum cs_class class = cs_types[design->resources[r].type].class;
    if (class == CS_CLASS_ADDRESS || class == CS_CLASS_NAME) {
        who.news = CS_NEWS_NAMES;
    } else if (cs_sql_runs_as(design, r) || cs_availability_group_as(design, r) != CS_NONE) {
        who.news = CS_NEWS_INSTANCE | CS_NEWS_DATABASES;
    }
    for (int d = 0; class == CS_CLASS_DISK && d < design->sql.n_databases; d++) {
        who.news |= cs_database_own_disk(design, d) == r ? CS_NEWS_INSTANCE | CS_NEWS_DATABASES : 0;
    }
    for (int i = 0; i < design->n_components; i++) {
        if (design->components[i].resource == r) { /* no other one runs as it */
            who.component = (int16_t)i;
        }
    }
    return who;
}

void cs_components_index(struct cs_world *w, struct cs_arena *arena)
{
    const struct cs_design *design = w->design;
    size_t copies = 1;
    for (int i = 0; i < design->n_components; i++) {
        copies += CS_PAIR_NODES + (size_t)cs_count(places_of(design, &design->components[i]));
    }
    size_t clients = (size_t)design->n_components * CS_CLIENT_TYPES + 1;
    w->copies = CS_NEW_ARRAY(arena, struct cs_copy, copies);
    size_t machines = (size_t)design->n_nodes + (size_t)design->n_computers;
    w->copy_on = CS_NEW_ARRAY(arena, int, (size_t)design->n_components *machines + 1);
    w->first_copy = CS_NEW_ARRAY(arena, int, (size_t)design->n_components + 1);
    w->first_client = CS_NEW_ARRAY(arena, int, (size_t)design->n_components + 1);
    w->clients = CS_NEW_ARRAY(arena, struct cs_client, clients);
    for (int type = 0; type < CS_COMPONENT_TYPES; type++) {
        w->of_type[type] = CS_NONE;
    }
    for (int i = design->n_components - 1; i >= 0; i--) {
        w->of_type[design->components[i].type] = i;
    }
    w->attention = CS_NEW_ARRAY(arena, struct cs_attention, (size_t)design->n_resources + 1);
    for (int r = 0; r < design->n_resources; r++) {
        w->attention[r] = attention_to(design, r);
    }
    w->n_copies = index_copies(w);
    w->n_clients = index_clients(w);
    w->set_words = cs_set_words(design->n_components);
    cs_recorders_index(w, arena);
    cs_machines_index(w, arena);
}

/* Something has changed about a component. */
static void tell_component(struct cs_world *w, int component)
{
    cs_add_place(&w->g->stale, component);
    cs_set_put(w->stale, component, true);
}

void cs_resource_noticed(struct cs_world *w, int resource)
{
    struct cs_attention to = w->attention[resource];
    cs_tell_news(w, to.news);
    if ((to.news & CS_NEWS_NAMES) != 0) {
        cs_add_place(&w->g->renamed_role, w->design->resources[resource].group);
    }
    if (to.component != CS_NONE) {
        tell_component(w, to.component);
    }
}

static const struct cs_component *component_of(const struct cs_world *w, int copy)
{
    return &w->design->components[w->copies[copy].component];
}

static unsigned needs_of(const struct cs_world *w, int copy)
{
    return w->copies[copy].needs;
}

/* ---- Its process ---- */

bool cs_copy_runs(const struct cs_world *w, int copy)
{
    switch ((enum cs_component_states)w->copy_runs[copy].state) {
    case CS_COPY_RUNNING:
    case CS_COPY_WAITING:
    case CS_COPY_STANDING_IN:
    case CS_COPY_LOGGED_OUT:
        return true;
    case CS_COPY_ABSENT:
    case CS_COPY_STOPPED:
    case CS_COPY_STARTING:
    case CS_COPY_FAILED:
    case CS_COPY_STATES:
        break;
    }
    return false;
}

/* Windows is there, though it may stand still. */
static bool has_windows(const struct cs_world *w, int machine)
{
    int nodes = w->design->n_nodes;
    if (machine >= nodes) {
        return cs_computer_has_windows(w, machine - nodes);
    }
    uint8_t host = w->nodes[machine].host;
    return host == CS_HOST_RUNNING || host == CS_HOST_FROZEN;
}

/* Whether something else than Windows decides when it runs. */
static bool is_supervised(const struct cs_world *w, int copy)
{
    return cs_supervisor_of(w, copy) != &cs_by_windows;
}

static bool runs_supervised(const struct cs_world *w, int copy)
{
    return is_supervised(w, copy) && cs_supervisor_of(w, copy)->runs(w, copy);
}

/* Whether it should run where Windows is there. */
static bool is_to_run(const struct cs_world *w, int copy)
{
    const struct cs_copy_run *run = &w->copy_runs[copy];
    if (run->state == CS_COPY_ABSENT || run->removing) {
        return false;
    }
    bool shuts_down = w->design->xprotect.props[CS_P_SHUTDOWN_ON_STORAGE_FAILURE].value != 0 &&
                      cs_has_fault(w, CS_V_FAIL_VIDEO_STORAGE, w->copies[copy].component);
    return !shuts_down && cs_supervisor_of(w, copy)->wants(w, copy); /* X115, X117 */
}

static bool should_run(const void *v, uint32_t c)
{
    const struct cs_world *w = v;
    int copy = (int)c;
    return has_windows(w, cs_copy_machine(w, copy)) && is_to_run(w, copy);
}

/* Whether the service logs on with XProtect's account when Windows starts it: the cluster's own
 * starts are checked by the resource. */
static bool cannot_log_on(const struct cs_world *w, int copy)
{
    const char *service = cs_component_types[w->copies[copy].type].service_name;
    bool own = service[0] != '\0' && w->copies[copy].type != CS_C_IIS;
    return own && w->copies[copy].node != CS_NONE && !runs_supervised(w, copy) &&
           !cs_account_logs_on(w, w->design->xprotect.account, w->copies[copy].node);
}

static bool is_refused(const void *v, uint32_t c)
{
    const struct cs_world *w = v;
    int node = w->copies[c].node;
    bool identity = w->copies[c].type == CS_C_IDENTITY_PROVIDER;
    return cs_has_defect(w, cs_copy_slot(w, (int)c), CS_DEFECT_START) ||
           (identity && node != CS_NONE && !cs_identity_can_start(w, node)) ||
           cannot_log_on(w, (int)c);
}

int cs_copy_host(const struct cs_world *w, int copy)
{
    const int iis = cs_component_of_type(w, CS_C_IIS);
    return (needs_of(w, copy) & CS_NEEDS_IIS) != 0 && iis != CS_NONE
               ? cs_copy_on(w, iis, cs_copy_machine(w, copy))
               : CS_NONE;
}

bool cs_copy_is_stuck(const struct cs_world *w, int copy)
{
    if (w->copies[copy].resource != CS_NONE) {
        const struct cs_supervisor *supervisor = cs_supervisor_of(w, copy);
        if (supervisor->hangs != NULL && supervisor->hangs(w, copy)) {
            return true;
        }
    }
    if (w->g->n_unserving == 0) {
        return false;
    }
    const int host = cs_copy_host(w, copy);
    return cs_has_defect(w, cs_copy_slot(w, copy), CS_DEFECT_BLOCK | CS_DEFECT_HANG) ||
           (host != CS_NONE && host != copy && cs_copy_is_stuck(w, host));
}

/* ---- What it needs ---- */

struct cs_endpoint cs_copy_manager(const struct cs_world *w, int copy)
{
    return w->copies[copy].type == CS_C_TRUSTED_SERVER ? w->g->registered[CS_C_TRUSTED_SERVER]
                                                       : w->copy_runs[copy].manager;
}

int cs_manager_at(const struct cs_world *w, struct cs_endpoint target, int from)
{
    int manager = cs_component_of_type(w, CS_C_MANAGEMENT_SERVER);
    int machine = manager == CS_NONE ? CS_NONE : cs_endpoint_machine(w, target, from);
    int copy = machine == CS_NONE ? CS_NONE : cs_copy_on(w, manager, machine);
    return copy != CS_NONE && cs_copy_works(w, copy) ? machine : CS_NONE;
}

bool cs_identity_works_on(const struct cs_world *w, int machine)
{
    int identity = cs_component_of_type(w, CS_C_IDENTITY_PROVIDER);
    if (identity == CS_NONE) {
        return true; /* before 2021 R1 there was none */
    }
    int provider = cs_copy_on(w, identity, machine);
    return provider != CS_NONE && cs_copy_works(w, provider);
}

/* Whether it can do nothing without writing to its database (X89: assumed). */
bool cs_component_must_write(enum cs_component_id type)
{
    return type == CS_C_IDENTITY_PROVIDER || type == CS_C_EVENT_SERVER || type == CS_C_LOG_SERVER;
}

/* A service that runs as NETWORK SERVICE is the node's computer account to SQL Server, and only
 * the one that installed has a log-in there: assumed (X166, X167). */
bool cs_copy_may_log_in(const struct cs_world *w, int copy)
{
    int node = w->copies[copy].node;
    return node == CS_NONE || w->design->xprotect.account != CS_NONE ||
           w->g->login_node == CS_NONE || w->g->login_node == node;
}

/* Whether the Identity Provider turns the copy away: it knows one Management Server (X54). */
bool cs_copy_is_unregistered(const struct cs_world *w, int copy)
{
    return w->copies[copy].type == CS_C_MANAGEMENT_SERVER &&
           w->design->xprotect.props[CS_P_ONLY_LAST_REGISTERED_NODE].value != 0 &&
           w->g->registered_node != CS_NONE && w->g->registered_node != w->copies[copy].node;
}

/* An upgraded database is of no use to the version before (guide, page 24; X233). */
bool cs_copy_has_version(const struct cs_world *w, int copy)
{
    int node = w->copies[copy].node;
    return node == CS_NONE || w->nodes[node].upgraded || !w->g->upgraded;
}

/* A recording server or mobile server that the configuration does not know is turned away. */
static bool is_known(const struct cs_world *w, enum cs_component_id type)
{
    bool must = type == CS_C_RECORDING_SERVER || type == CS_C_FAILOVER_RECORDING_SERVER ||
                type == CS_C_MOBILE_SERVER;
    int manager = cs_component_of_type(w, CS_C_MANAGEMENT_SERVER);
    int database = manager == CS_NONE ? CS_NONE : w->design->components[manager].database;
    return !must || database == CS_NONE ||
           cs_database_content(w, database) == CS_CONTENT_CONFIGURATION;
}

/* Whether the user has to log in before the client works again (X45, X47). */
static bool must_log_in(const struct cs_world *w, int copy)
{
    uint8_t state = w->copy_runs[copy].state;
    return state == CS_COPY_LOGGED_OUT ||
           (w->copies[copy].type == CS_C_MANAGEMENT_CLIENT && state == CS_COPY_WAITING);
}

static bool has_needs(const void *v, uint32_t c)
{
    const struct cs_world *w = v;
    int copy = (int)c;
    const struct cs_component *component = component_of(w, copy);
    unsigned needs = needs_of(w, copy);
    int machine = cs_copy_machine(w, copy);
    if (!cs_machine_runs(w, machine) || cs_copy_is_stuck(w, copy) ||
        cs_copy_is_unregistered(w, copy)) {
        return false;
    }
    if ((needs & CS_NEEDS_DATABASE) != 0 && component->database != CS_NONE &&
        (!cs_database_usable(w, component->database, machine) || !cs_copy_may_log_in(w, copy) ||
         !cs_copy_has_version(w, copy) ||
         (cs_component_must_write(component->type) &&
          !cs_database_writable(w, component->database)))) {
        return false;
    }
    if ((needs & CS_NEEDS_MANAGER) != 0) {
        int manager = cs_manager_at(w, cs_copy_manager(w, copy), machine);
        return manager != CS_NONE && is_known(w, component->type) &&
               (!must_log_in(w, copy) || cs_domain_reached(w, manager)) &&
               (w->copy_runs[copy].state != CS_COPY_LOGGED_OUT || cs_identity_works_on(w, manager));
    }
    return true;
}

static bool lacks_needs(const void *v, uint32_t c)
{
    return !has_needs(v, c);
}

/* ---- Its machine ---- */

static void post(struct cs_world *w, uint32_t copy, int trigger, cs_time delay)
{
    cs_post(&w->kernel, CS_CAST_COPY, copy, (uint8_t)trigger, delay);
}

static cs_time draw(struct cs_world *w, uint32_t copy, int timing, struct cs_stream *stream)
{
    return cs_dist_sample(&component_of(w, (int)copy)->timings[timing].dist, stream);
}

/* What is left of a client's token when it can no longer be renewed: that is done when half of it
 * is over (X44: assumed). */
static void let_token_expire(struct cs_world *w, uint32_t c)
{
    cs_time lifetime = w->design->xprotect.props[CS_P_TOKEN_LIFETIME].value;
    struct cs_dist left = {.family = CS_DIST_UNIFORM, .a = lifetime / 2, .b = lifetime};
    if (cs_due(&w->kernel, CS_CAST_COPY, c, CS_COPY_ON_TOKEN_OVER) == CS_NEVER) {
        post(w, c, CS_COPY_ON_TOKEN_OVER, cs_dist_sample(&left, &w->copy_runs[c].start));
    }
}

/* Of a Smart Client that has its Management Server: renewal needs the Identity Provider (X81). */
static void look_at_token(struct cs_world *w, uint32_t c)
{
    int manager = cs_manager_at(w, cs_copy_manager(w, (int)c), w->copies[c].machine);
    if (cs_identity_works_on(w, manager)) {
        cs_unpost(&w->kernel, CS_CAST_COPY, c, CS_COPY_ON_TOKEN_OVER);
    } else {
        let_token_expire(w, c);
    }
}

cs_time cs_copy_next_start_time(const struct cs_world *w, int copy)
{
    struct cs_stream ahead = w->copy_runs[copy].start;
    return cs_dist_sample(&component_of(w, copy)->timings[CS_T_START_TIME].dist, &ahead);
}

static void begin_start(void *v, uint32_t c)
{
    struct cs_world *w = v;
    const int slot = cs_copy_slot(w, (int)c);
    w->slots[slot].has_failed = false;
    if (!cs_has_defect(w, slot, CS_DEFECT_STALL)) {
        post(w, c, CS_COPY_ON_STARTED, draw(w, c, CS_T_START_TIME, &w->copy_runs[c].start));
    }
}

static void begin_work(void *v, uint32_t c)
{
    struct cs_world *w = v;
    struct cs_copy_run *run = &w->copy_runs[c];
    run->has_needs = run->is_configured = true;
    cs_unpost(&w->kernel, CS_CAST_COPY, c, CS_COPY_ON_RECONNECTED);
    if (w->copies[c].type == CS_C_IDENTITY_PROVIDER) {
        cs_identity_log(w, (int)c);
    }
}

static void say_why(void *v, uint32_t c)
{
    struct cs_world *w = v;
    int node = w->copies[c].node;
    if (cs_has_defect(w, cs_copy_slot(w, (int)c), CS_DEFECT_START)) {
        cs_start_has_failed(w, cs_copy_slot(w, (int)c));
        return;
    }
    if (cannot_log_on(w, (int)c)) {
        cs_event_log(w, node, 7038, w->names.copy[c]);
        cs_event_log(w, node, 7000, w->names.copy[c]);
        return;
    }
    cs_identity_log(w, (int)c);
}

/* Tells what no other record shows: why a Management Server can't work on its node. */
static void tell_refusal(struct cs_world *w, int copy)
{
    bool unregistered = cs_copy_is_unregistered(w, copy);
    if (unregistered ||
        (w->copies[copy].type == CS_C_MANAGEMENT_SERVER && !cs_copy_may_log_in(w, copy))) {
        uint64_t cause = w->kernel.state->cause;
        cs_tell(w, (struct cs_record){.kind = CS_KIND_NOTE,
                                      .subject = w->names.copy[copy],
                                      .object = w->names.node[w->copies[copy].node],
                                      .what = unregistered
                                                  ? "another node was registered last"
                                                  : "the node's account has no login in SQL Server",
                                      .rule = unregistered ? "X54" : "X167"});
        cs_because(&w->kernel, cause);
    }
}

static void begin_wait(void *v, uint32_t c)
{
    struct cs_world *w = v;
    tell_refusal(w, (int)c);
    w->copy_runs[c].has_needs = false;
    if (w->copies[c].type == CS_C_SMART_CLIENT) {
        let_token_expire(w, c);
    }
}

static void begin_reconnect(void *v, uint32_t c)
{
    struct cs_world *w = v;
    struct cs_copy_run *run = &w->copy_runs[c];
    int machine = w->copies[c].machine;
    bool manager = (w->copies[c].needs & CS_NEEDS_MANAGER) != 0;
    int name = manager ? cs_copy_manager(w, (int)c).resource
                       : cs_database_network_name(w, component_of(w, (int)c)->database);
    cs_time detour = cs_name_detour(w, name, machine);
    post(w, c, CS_COPY_ON_RECONNECTED, draw(w, c, CS_T_RECONNECT_TIME, &run->reconnect) + detour);
}

static void end_reconnect(void *v, uint32_t c)
{
    struct cs_world *w = v;
    cs_unpost(&w->kernel, CS_CAST_COPY, c, CS_COPY_ON_RECONNECTED);
}

static void forget_timers(void *v, uint32_t c)
{
    struct cs_world *w = v;
    w->copy_runs[c].is_configured = false;
    if (w->g->n_unserving != 0) {
        cs_defect_set(w, cs_copy_slot(w, (int)c), CS_DEFECT_HANG, false);
    }
    for (uint8_t trigger = 0; trigger < CS_COPY_TRIGGERS; trigger++) {
        cs_unpost(&w->kernel, CS_CAST_COPY, c, trigger);
    }
}

static void step_in(void *v, uint32_t c)
{
    end_reconnect(v, c);
    cs_standby_steps_in(v, (int)c);
}

static void step_out(void *v, uint32_t c)
{
    cs_standby_steps_out(v, (int)c);
}

static void break_off(void *v, uint32_t c)
{
    cs_standby_steps_out(v, (int)c);
    forget_timers(v, c);
}

/* ---- What has changed for it ---- */

/* What follows from the first thing that asks for it, not from the last. */
static void post_once(struct cs_world *w, uint32_t copy, int trigger)
{
    if (cs_due(&w->kernel, CS_CAST_COPY, copy, (uint8_t)trigger) == CS_NEVER) {
        post(w, copy, trigger, 0);
    }
}

static void look_at_needs(struct cs_world *w, uint32_t c)
{
    struct cs_copy_run *run = &w->copy_runs[c];
    bool now = has_needs(w, c);
    if (now != run->has_needs) {
        run->has_needs = now;
        post(w, c, now ? CS_COPY_ON_BACK : CS_COPY_ON_LOST, 0);
    }
}

/* Windows starts clustered services too whose startup type is Automatic (X186). */
static bool starts_at_boot(const struct cs_world *w)
{
    enum { AUTOMATIC = 2 };
    return w->design->xprotect.props[CS_P_STARTUP_TYPE].value == AUTOMATIC;
}

/* Of a copy that is to run, and is not stopped. */
static void look_at_work(struct cs_world *w, uint32_t c)
{
    const struct cs_copy_run *run = &w->copy_runs[c];
    bool matters = !w->outages_only || !cs_set_has(w->lone_recorders, w->copies[c].component);
    if (matters && run->state != CS_COPY_STARTING && run->state != CS_COPY_FAILED) {
        look_at_needs(w, c);
    }
    if (w->copies[c].type == CS_C_SMART_CLIENT && run->state == CS_COPY_RUNNING && run->has_needs) {
        look_at_token(w, c);
    }
}

static void look_at_copy(struct cs_world *w, uint32_t c)
{
    struct cs_copy_run *run = &w->copy_runs[c];
    bool up = has_windows(w, cs_copy_machine(w, (int)c));
    run->stopped = run->stopped && up; /* a machine that is down forgets what a person stopped */
    bool booted = up && run->was_down;
    run->was_down = !up;
    run->by_windows = ((booted && is_supervised(w, (int)c) && starts_at_boot(w)) ||
                       run->by_windows) &&
                      up && !runs_supervised(w, (int)c); /* whoever started it */
    if (run->state == CS_COPY_ABSENT) {
        return;
    }
    bool runs = up && is_to_run(w, (int)c);
    if (run->state == CS_COPY_STOPPED) {
        if (runs || run->removing) {
            post_once(w, c, runs ? CS_COPY_ON_START : CS_COPY_ON_REMOVE);
        }
        return;
    }
    if (!runs) {
        post_once(w, c, CS_COPY_ON_STOP);
        return;
    }
    bool hosted = (needs_of(w, (int)c) & CS_NEEDS_IIS) != 0;
    if (run->state == CS_COPY_FAILED && hosted && !is_refused(w, c)) {
        post_once(w, c, CS_COPY_ON_STOP); /* IIS tries again with the next request: assumed */
    }
    look_at_work(w, c);
}

/* Whether a takeover may have become possible. */
static bool look_at_recording(struct cs_world *w, int copy)
{
    enum cs_component_id type = w->copies[copy].type;
    return (type == CS_C_RECORDING_SERVER && cs_recorder_look(w, copy)) ||
           (type == CS_C_FAILOVER_RECORDING_SERVER && cs_standby_look(w, copy));
}

/* What is new for others when a copy of this type runs, or works, or no longer (clients.c). */
static unsigned news_of(enum cs_component_id type)
{
    switch (type) {
    case CS_C_IIS:
        return CS_NEWS_IIS;
    case CS_C_MANAGEMENT_SERVER:
        return CS_NEWS_MANAGER;
    case CS_C_RECORDING_SERVER:
    case CS_C_FAILOVER_RECORDING_SERVER:
        return CS_NEWS_RECORDING;
    case CS_C_IDENTITY_PROVIDER:
    case CS_C_EVENT_SERVER:
        return CS_NEWS_SERVICES;
    case CS_C_API_GATEWAY:
    case CS_C_SERVICE_CHANNEL:
    case CS_C_REPORT_SERVER:
    case CS_C_LOG_SERVER:
    case CS_C_DATA_COLLECTOR:
    case CS_C_MOBILE_SERVER:
    case CS_C_MANAGEMENT_CLIENT:
    case CS_C_SMART_CLIENT:
    case CS_C_TRUSTED_SERVER:
    case CS_COMPONENT_TYPES:
        break;
    }
    return 0;
}

/* What others can tell of a copy by its state. */
static int aspect(const struct cs_world *w, int copy, uint8_t state)
{
    enum { NOT_THERE, DOWN, UP, WORKS, STANDS_IN };
    static const uint8_t aspects[CS_COPY_STATES] = {
        [CS_COPY_ABSENT] = NOT_THERE, [CS_COPY_STOPPED] = DOWN,
        [CS_COPY_STARTING] = DOWN,    [CS_COPY_FAILED] = DOWN,
        [CS_COPY_WAITING] = UP,       [CS_COPY_LOGGED_OUT] = UP,
        [CS_COPY_RUNNING] = WORKS,    [CS_COPY_STANDING_IN] = STANDS_IN,
    };
    bool records = news_of(w->copies[copy].type) == CS_NEWS_RECORDING; /* also while it waits */
    return records && aspects[state] == WORKS ? UP : aspects[state];
}

/* What others can tell of the copy has changed. */
static void tell_others(struct cs_world *w, int copy)
{
    enum cs_component_id type = w->copies[copy].type;
    cs_tell_news(w, news_of(type) | (type == CS_C_FAILOVER_RECORDING_SERVER ? CS_NEWS_STANDBY : 0));
}

bool cs_recorder_noticed(struct cs_world *w, int copy)
{
    if (copy != CS_NONE) {
        cs_machine_forget(w, w->copies[copy].machine);
        tell_others(w, copy);
        tell_component(w, w->copies[copy].component);
    }
    return copy != CS_NONE && w->g->under_way == 0; /* a procedure may end with it */
}

void cs_computer_noticed(struct cs_world *w, int computer)
{
    if (!cs_recorder_noticed(w, w->only_recorder[computer])) {
        cs_tell_news(w, CS_NEWS_MACHINES);
    }
    if (w->design->n_nodes + computer + 1 == w->design->witness_host) {
        cs_physical_change(w);
    }
}

void cs_copy_noticed(struct cs_world *w, int copy, uint8_t before)
{
    if (before == w->copy_runs[copy].state) {
        return;
    }
    if (aspect(w, copy, before) != aspect(w, copy, w->copy_runs[copy].state)) {
        tell_others(w, copy);
    }
    tell_component(w, w->copies[copy].component);
}

/* Returns whether a takeover may have become possible. */
static bool look_at_component(struct cs_world *w, int component, unsigned news)
{
    const int first = w->first_copy[component], end = w->first_copy[component + 1];
    const bool is_stale = cs_set_has(w->stale, component);
    bool assign = false;
    news &= first < end ? w->copies[first].heeds : 0;
    /* Other news changes only what a copy finds, not whether it runs. */
    bool may_start_or_stop = is_stale ||
                             (news & (CS_NEWS_MACHINES | CS_NEWS_PEOPLE | CS_NEWS_IIS)) != 0;
    for (int i = first; (news != 0 || is_stale) && i < end; i++) {
        uint8_t state = w->copy_runs[i].state;
        if (may_start_or_stop || (state != CS_COPY_STOPPED && state != CS_COPY_ABSENT)) {
            look_at_copy(w, (uint32_t)i);
        }
        assign = look_at_recording(w, i) || assign;
    }
    return assign;
}

void cs_components_look(struct cs_world *w)
{
    unsigned news = w->eager ? CS_NEWS_OF_SOFTWARE : w->g->news & CS_NEWS_OF_SOFTWARE;
    if (news == 0 && w->g->stale == CS_NONE) {
        return;
    }
    w->g->news &= (uint16_t)~CS_NEWS_OF_SOFTWARE;
    /* Only clients heed news of recording. */
    bool all = (news & ~(unsigned)(CS_NEWS_RECORDING | CS_NEWS_STANDBY)) != 0;
    bool assign = false;
    for (int word = 0; word < w->set_words; word++) {
        uint64_t others = w->outages_only && !w->eager ? ~w->lone_recorders[word] : ~(uint64_t)0;
        for (uint64_t due = w->stale[word] | (all ? others : 0); due != 0;) {
            int component = cs_set_take(&due, word);
            if (component >= w->design->n_components) {
                break;
            }
            assign = look_at_component(w, component, news) || assign;
        }
    }
    if (assign) {
        cs_standbys_assign(w);
    }
    if (w->g->n_holdings > 0) {
        cs_ledger_look(w);
    }
    news |= w->g->news & CS_NEWS_RECORDING; /* a standby's address has become known */
    w->g->news &= (uint16_t)~CS_NEWS_RECORDING;
    cs_clients_look(w, news);
    w->g->stale = CS_NONE;
    memset(w->stale, 0, (size_t)w->set_words * sizeof *w->stale);
}

/* ---- What people and tools do to it ---- */

bool cs_copy_stop(struct cs_world *w, int copy, const char *why)
{
    struct cs_copy_run *run = &w->copy_runs[copy];
    if (run->state == CS_COPY_ABSENT || run->state == CS_COPY_STOPPED) {
        return false;
    }
    if (cs_supervisor_of(w, copy)->stopped != NULL) {
        cs_supervisor_of(w, copy)->stopped(w, copy, why);
    }
    run->by_windows = false;
    run->stopped = true;
    post(w, (uint32_t)copy, CS_COPY_ON_STOP, 0);
    return true;
}

bool cs_copy_start(struct cs_world *w, int copy)
{
    struct cs_copy_run *run = &w->copy_runs[copy];
    int machine = cs_copy_machine(w, copy);
    bool idle = run->state == CS_COPY_STOPPED || run->state == CS_COPY_FAILED;
    if (!idle || !cs_machine_runs(w, machine) ||
        (w->copies[copy].is_mirrored && !runs_supervised(w, copy))) {
        return false;
    }
    run->stopped = false;
    if (cs_supervisor_of(w, copy)->started != NULL) {
        cs_supervisor_of(w, copy)->started(w, copy);
    }
    if (run->state == CS_COPY_FAILED) {
        post(w, (uint32_t)copy, CS_COPY_ON_STOP, 0); /* it is started once it is looked at again */
    } else {
        post(w, (uint32_t)copy, CS_COPY_ON_START, 0);
    }
    return true;
}

void cs_copy_restart(struct cs_world *w, int copy)
{
    post(w, (uint32_t)copy, CS_COPY_ON_STOP, 0); /* looked at, it is started again */
}

void cs_copy_changed(struct cs_world *w, int copy)
{
    tell_others(w, copy);
    tell_component(w, w->copies[copy].component);
}

void cs_copy_install(struct cs_world *w, int copy)
{
    struct cs_copy_run *run = &w->copy_runs[copy];
    if (run->state == CS_COPY_ABSENT) {
        run->removing = run->stopped = false;
        post(w, (uint32_t)copy, CS_COPY_ON_INSTALL, 0);
    }
}

void cs_copy_remove(struct cs_world *w, int copy)
{
    w->copy_runs[copy].removing = true;
    if (!cs_copy_stop(w, copy, "removed")) {
        post(w, (uint32_t)copy, CS_COPY_ON_REMOVE, 0);
    }
}

/* The copy on the node of the component that runs as the resource; CS_NONE. */
static int copy_as(const struct cs_world *w, int resource, int node)
{
    const int component = w->attention[resource].component;
    return component == CS_NONE ? CS_NONE : cs_copy_on(w, component, node);
}

void cs_service_taken(struct cs_world *w, int resource, int node)
{
    const int copy = copy_as(w, resource, node);
    if (copy != CS_NONE && w->copy_runs[copy].by_windows) {
        w->copy_runs[copy].by_windows = false;
        post_once(w, (uint32_t)copy, CS_COPY_ON_STOP);
    }
}

bool cs_service_installed(const struct cs_world *w, int resource, int node)
{
    const int copy = copy_as(w, resource, node);
    return copy == CS_NONE ||
           (w->copy_runs[copy].state != CS_COPY_ABSENT && !w->copy_runs[copy].removing);
}

/* ---- Time 0 ---- */

/* What belongs to a Management Server is there where it is. */
static bool is_installed(const struct cs_world *w, int copy)
{
    const struct cs_component *component = component_of(w, copy);
    int node = w->copies[copy].node;
    if (node == CS_NONE) {
        return true;
    }
    int manager = cs_component_of_type(w, CS_C_MANAGEMENT_SERVER);
    bool hosted = (needs_of(w, copy) & CS_NEEDS_IIS) != 0;
    if (hosted && manager != CS_NONE && cs_copy_on(w, manager, node) != CS_NONE) {
        return cs_has(w->design->components[manager].nodes, node);
    }
    return cs_has(component->nodes, node);
}

/* Before the first installation there is nothing in the databases. */
static void empty_databases(struct cs_world *w)
{
    int manager = cs_component_of_type(w, CS_C_MANAGEMENT_SERVER);
    const struct cs_component *it = manager == CS_NONE ? NULL : &w->design->components[manager];
    if (it != NULL && it->computer == CS_NONE && it->nodes == 0) {
        for (int d = 0; d < w->design->sql.n_databases; d++) {
            w->databases[d].content = CS_CONTENT_NOTHING;
        }
    }
}

/* Nobody can have logged in without an Identity Provider. */
static bool lacks_token(const struct cs_world *w, int copy)
{
    return w->copies[copy].type == CS_C_SMART_CLIENT &&
           !cs_identity_works_on(
               w, cs_manager_at(w, cs_copy_manager(w, copy), cs_copy_machine(w, copy)));
}

/* Whether the copy and the one before it are recording servers that must begin alike. */
static bool begins_like_last(const struct cs_world *w, int copy)
{
    if (copy == 0 || !cs_set_has(w->lone_recorders, w->copies[copy].component) ||
        !cs_set_has(w->lone_recorders, w->copies[copy - 1].component)) {
        return false;
    }
    const struct cs_computer *computers = w->design->computers;
    return computers[w->copies[copy].computer].network ==
               computers[w->copies[copy - 1].computer].network &&
           memcmp(&w->copy_runs[copy].manager, &w->copy_runs[copy - 1].manager,
                  sizeof(struct cs_endpoint)) == 0;
}

static void settle_at_start(struct cs_world *w)
{
    for (bool changed = true; changed;) {
        changed = false;
        for (int i = 0; i < w->n_copies; i++) {
            struct cs_copy_run *run = &w->copy_runs[i];
            uint8_t before = run->state;
            if (begins_like_last(w, i)) {
                run->state = run[-1].state;
            } else if (cs_copy_runs(w, i) && !should_run(w, (uint32_t)i)) {
                run->state = CS_COPY_STOPPED;
            } else if (run->state == CS_COPY_RUNNING && is_refused(w, (uint32_t)i)) {
                run->state = CS_COPY_FAILED;
            } else if (run->state == CS_COPY_RUNNING &&
                       (!has_needs(w, (uint32_t)i) || lacks_token(w, i))) {
                run->state = CS_COPY_WAITING;
            }
            changed = changed || run->state != before;
        }
    }
}

/* Names the copy's random streams. In a pair they go by the node's first role, so that swapping two
 * equal nodes changes no figure. */
static uint64_t stream_name_of(const struct cs_world *w, int copy)
{
    const struct cs_copy *it = &w->copies[copy];
    const char *state = runs_supervised(w, copy) ? "PRIM" : "SECOND";
    return it->is_mirrored ? cs_hash_text(w->names.component[it->component]) ^ cs_hash_text(state)
                           : w->hashes.copy[copy];
}

void cs_components_reset(struct cs_world *w, uint64_t seed, uint32_t replication)
{
    const struct cs_xprotect *xprotect = &w->design->xprotect;
    const struct cs_stream start = cs_stream_named(seed, replication, "start");
    const struct cs_stream reconnect = cs_stream_named(seed, replication, "reconnect");
    w->g->login_node = CS_NONE;
    for (int i = 0; i < CS_COMPONENT_TYPES; i++) {
        w->g->registered[i] = cs_endpoint_of(&xprotect->registered[i]);
    }
    for (int i = 0; i < w->n_copies; i++) {
        struct cs_copy_run *run = &w->copy_runs[i];
        const bool is_unlicensed = xprotect->lacks_standbys &&
                                   w->copies[i].type == CS_C_FAILOVER_RECORDING_SERVER;
        *run = (struct cs_copy_run){
            .state = is_installed(w, i) && !is_unlicensed ? CS_COPY_RUNNING : CS_COPY_ABSENT,
            .has_needs = true,
            .partner = CS_NONE,
            .manager = cs_endpoint_of(&component_of(w, i)->manager),
            .start = cs_stream_for(start, stream_name_of(w, i)),
            .reconnect = cs_stream_for(reconnect, stream_name_of(w, i)),
        };
        if (w->copies[i].type == CS_C_MANAGEMENT_SERVER && runs_supervised(w, i)) {
            w->g->login_node = (int8_t)w->copies[i].node;
        }
    }
    w->g->registered_node = w->g->login_node;
    empty_databases(w);
    cs_machines_look(w);
    settle_at_start(w);
    for (int i = 0; i < w->n_copies; i++) {
        struct cs_copy_run *run = &w->copy_runs[i];
        run->has_needs = run->is_configured = run->state == CS_COPY_RUNNING;
        if (run->state == CS_COPY_WAITING && w->copies[i].type == CS_C_SMART_CLIENT) {
            run->state = CS_COPY_LOGGED_OUT; /* nobody can have logged in */
        }
    }
    cs_clients_look(w, CS_NEWS_OF_SOFTWARE);
    cs_machines_looked(w);
}

#define MACHINE_DEF    "models/xprotect/component.def"
#define MACHINE_OBJECT cs_machine_component
#define MACHINE_NAME   "component"
#define MACHINE_TITLE  "An XProtect component on one node or computer."
#define MACHINE_SILENT false
#define MACHINE_S(id)  CS_COPY_##id
#define MACHINE_T(id)  CS_COPY_ON_##id
#include "models/machine_table.h"
