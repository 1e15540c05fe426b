/* campaign/measure.c: see measure.h. */
#include "campaign/measure.h"

#include "models/actions/hazards.h"
#include "models/actions/restores.h"
#include "models/design/auxiliary.h"
#include "models/design/workstations.h"
#include "models/sql/database.h"
#include "models/sql/instance.h"
#include "models/xprotect/clients.h"
#include "vocabulary/capacity.h"

#include <stdlib.h>
#include <string.h>

enum { FIRST_ROOM = 4096, UNSEEN = UINT16_MAX };

static void place_clients(struct cs_arena *arena, const struct cs_world *w, struct cs_measures *m)
{
    int count = w->design->sql.n_databases;
    m->are_databases = w->n_clients == 0 && count > 0;
    m->n_clients = w->n_clients;
    m->databases = CS_NEW_ARRAY(arena, struct cs_measured_database, (size_t)count + 1);
    for (int d = 0; d < count; d++) {
        bool has_target = cs_target_of(w->scenario->design, w->names.database[d]) != nullptr;
        m->databases[d].service = m->are_databases || has_target ? m->n_clients++ : CS_NONE;
    }
}

static void describe_clients(const struct cs_world *w, struct cs_measures *m)
{
    for (int i = 0; i < w->n_clients; i++) {
        m->subjects[i] = w->names.client[i];
    }
    for (int d = 0; d < w->design->sql.n_databases; d++) {
        struct cs_measured_database *it = &m->databases[d];
        int resource = w->instances[w->instance_of[d]].resource;
        it->role = resource == CS_NONE ? CS_NONE
                                       : m->services[w->design->resources[resource].group];
        if (it->service != CS_NONE) {
            m->subjects[it->service] = w->names.database[d];
            m->has_database_outside |= it->role == CS_NONE;
        }
    }
}

/* Clients are sorted by type. With one recording server, its cameras are all the video. */
static void find_video(const struct cs_world *w, struct cs_measures *m)
{
    for (int i = 0; w->recordings_to - w->recordings_from > 1 && i < w->n_clients; i++) {
        if (w->clients[i].type == CS_CLIENT_VIDEO && m->targets[i] != nullptr) {
            m->first_video = m->end_video == 0 ? i : m->first_video;
            m->end_video = i + 1;
        }
    }
}

struct cs_measures *cs_measures_unpooled(struct cs_arena *arena, const struct cs_world *w)
{
    struct cs_measures *m = CS_NEW(arena, struct cs_measures);
    const struct cs_design *d = w->design;
    place_clients(arena, w, m);
    bool idle = m->n_clients > 0 && d->n_resources == 0;
    m->n_roles = idle ? 0 : 1; /* the cluster itself */
    m->groups = CS_NEW_ARRAY(arena, int, (size_t)d->n_groups + 1);
    m->services = CS_NEW_ARRAY(arena, int, (size_t)d->n_groups + 1);
    for (int g = 0; g < d->n_groups; g++) {
        m->services[g] = CS_NONE;
        if (!idle && d->groups[g].n_resources > 0) {
            m->services[g] = m->n_clients + m->n_roles - 1;
            m->groups[m->n_roles++ - 1] = g;
        }
    }
    m->n_nodes = idle ? 0 : d->n_nodes;
    m->n_services = m->n_clients + m->n_roles + m->n_nodes;
    m->n_causes = cs_world_hazards(w) + CS_CAUSE_OTHERS;
    m->subjects = CS_NEW_ARRAY(arena, const char *, (size_t)m->n_services + 1);
    describe_clients(w, m);
    int n = m->n_clients;
    for (int i = 0; i < m->n_roles; i++) {
        m->subjects[n++] = i < m->n_roles - 1 ? w->names.group[m->groups[i]] : w->names.cluster;
    }
    for (int i = 0; i < m->n_nodes; i++) {
        m->subjects[n++] = w->names.node[i];
    }
    cs_targets_measure(arena, w->scenario->design, m);
    find_video(w, m);
    return m;
}

struct cs_measures *cs_measures_new(struct cs_arena *arena, const struct cs_world *w)
{
    struct cs_measures *m = cs_measures_unpooled(arena, w);
    m->pools = cs_pools_find(arena, w, m);
    return m;
}

const struct cs_server_pool *cs_measures_pool(const struct cs_measures *m, int place)
{
    return place < m->n_services ? nullptr : &m->pools.list[place - m->n_services];
}

const int *cs_measures_members(const struct cs_measures *m, const int *place, int *count)
{
    const struct cs_server_pool *pool = cs_measures_pool(m, *place);
    *count = pool == nullptr ? 1 : pool->n_members;
    return pool == nullptr ? place : pool->members;
}

static bool has_prefix(const char *text, const char *prefix, size_t length)
{
    return strncmp(text, prefix, length) == 0;
}

static const char *after(const char *text, const char *prefix)
{
    return has_prefix(text, prefix, strlen(prefix)) ? text + strlen(prefix) : nullptr;
}

static bool is_recording_on(const char *subject, const char *name)
{
    const char *component = after(subject, "client/Recording, ");
    const char *server = component == nullptr ? nullptr : after(component, "Recording Server ");
    name = after(name, "Recording on ");
    return component != nullptr && name != nullptr &&
           strcmp(server != nullptr ? server : component, name) == 0;
}

/* Whether reports say `name` for the subject: "role SQL" for "group/SQL", "Recording on REC1". */
static bool is_said(const char *subject, const char *name)
{
    static const char group[] = "group/", role[] = "role ";
    const char *slash = strchr(subject, '/');
    size_t kind = (size_t)(slash - subject);
    bool is_role = has_prefix(subject, group, strlen(group));
    const char *rest = is_role && has_prefix(name, role, strlen(role))        ? name + strlen(role)
                       : has_prefix(name, subject, kind) && name[kind] == ' ' ? name + kind + 1
                                                                              : name;
    return strcmp(slash + 1, rest) == 0 || is_recording_on(subject, name);
}

int cs_measures_find(const struct cs_measures *m, const char *name)
{
    for (int s = 0; s < m->n_services; s++) {
        if (strcmp(m->subjects[s], name) == 0 ||
            strcmp(strchr(m->subjects[s], '/') + 1, name) == 0) {
            return s;
        }
    }
    for (int s = 0; s < m->n_services; s++) {
        if (is_said(m->subjects[s], name)) {
            return s;
        }
    }
    for (int p = 0; p < m->pools.count; p++) {
        const struct cs_server_pool *pool = &m->pools.list[p];
        if (strcmp(pool->id, name) == 0 || is_said(pool->id, name)) {
            return pool->members[0];
        }
    }
    bool is_cluster = m->n_roles > 0 && strcmp(name, "cluster") == 0;
    return is_cluster ? m->n_clients + m->n_roles - 1 : CS_NONE;
}

struct cs_observer *cs_observer_new(struct cs_arena *arena, struct cs_world *w,
                                    const struct cs_measures *measures)
{
    struct cs_observer *o = CS_NEW(arena, struct cs_observer);
    o->w = w;
    o->measures = measures;
    o->camera = CS_NONE;
    w->watches_cameras = measures->first_video < measures->end_video;
    o->auxiliary = cs_auxiliary_resources(arena, w->design);
    o->services = CS_NEW_ARRAY(arena, struct cs_outage_run, (size_t)measures->n_services + 1);
    o->charges = w->tracer == nullptr
                     ? nullptr
                     : CS_NEW_ARRAY(arena, struct cs_charges, (size_t)measures->n_services + 1);
    o->service_places = cs_places_new(arena, measures->subjects, measures->n_services);
    o->resource_places = cs_places_new(arena, w->names.resource, w->design->n_resources);
    o->database_places = cs_places_new(arena, w->names.database, w->design->sql.n_databases);
    o->action_places = cs_places_new(arena, w->names.action, w->scenario->n_actions);
    o->hazard_of = CS_NEW_ARRAY(arena, uint16_t, (size_t)w->scenario->n_actions + 1);
    for (int h = 0; h < cs_world_hazards(w); h++) {
        const struct cs_hazard *hazard = &w->design->hazards[h];
        for (int i = 0; i < hazard->n_strikes + hazard->n_repairs; i++) {
            o->hazard_of[w->scenario->hazard_steps[h] + i] = (uint16_t)h;
        }
    }
    return o;
}

void cs_observer_free(struct cs_observer *observer)
{
    free(observer->causes);
    observer->causes = nullptr;
    observer->room = 0;
}

static bool is_depended_on(const struct cs_observer *o, int resource)
{
    const struct cs_world *w = o->w;
    const struct cs_resource *design = &w->design->resources[resource];
    for (int i = 0; i < design->n_dependents; i++) {
        int other = design->dependents[i];
        if (!w->resources[other].absent && !o->auxiliary[other]) {
            return true;
        }
    }
    return false;
}

/* Whether all that depends on the resource is Online without it: a name that has another address.
 */
static bool is_replaced(const struct cs_observer *o, int resource)
{
    const struct cs_world *w = o->w;
    const struct cs_resource *design = &w->design->resources[resource];
    for (int i = 0; i < design->n_dependents; i++) {
        const struct cs_resource_run *other = &w->resources[design->dependents[i]];
        if (!other->absent && other->state != CS_RES_ONLINE) {
            return false;
        }
    }
    return cs_types[design->type].class == CS_CLASS_ADDRESS && is_depended_on(o, resource);
}

/* Whether the role is not Online, and for more than what nobody notices. */
static bool is_offline(const struct cs_observer *o, int group)
{
    const struct cs_world *w = o->w;
    const struct cs_group *design = &w->design->groups[group];
    if (w->groups[group].shown == CS_GROUP_ONLINE) {
        return false;
    }
    bool without = false;
    for (int i = 0; i < design->n_resources; i++) {
        int r = design->resources[i];
        uint8_t state = w->resources[r].state;
        if (o->auxiliary[r] || (state != CS_RES_ONLINE && is_replaced(o, r))) {
            without = true;
        } else if (!w->resources[r].absent && state != CS_RES_ONLINE &&
                   (state != CS_RES_OFFLINE || !is_depended_on(o, r))) {
            return true;
        }
    }
    return !without;
}

static bool is_usable(const struct cs_world *w, int database)
{
    return w->databases[database].state == CS_DB_ONLINE && cs_database_writable(w, database) &&
           !w->databases[database].refuses_access && cs_database_refusal(w, database) == nullptr;
}

/* Whether a resource that the role needs doesn't work. */
static bool lacks_resource(const struct cs_observer *o, int role)
{
    return o->services[role].offline || o->services[role].idle > 0;
}

static bool is_role_out(const struct cs_observer *o, int role)
{
    bool out = lacks_resource(o, role);
    for (int d = 0; !out && d < o->w->design->sql.n_databases; d++) {
        out = o->measures->databases[d].role == role && !is_usable(o->w, d);
    }
    return out;
}

static bool is_database_out(const struct cs_observer *o, int database)
{
    int role = o->measures->databases[database].role;
    return !is_usable(o->w, database) ||
           (role == CS_NONE ? cs_database_machine(o->w, database) == CS_NONE
                            : lacks_resource(o, role));
}

static bool is_of_cameras(const struct cs_measures *m, int client)
{
    return client >= m->first_video && client < m->end_video && m->targets[client] != nullptr;
}

/* At the start of a run, and apart from the databases. */
static bool is_out(const struct cs_observer *o, int service)
{
    const struct cs_measures *m = o->measures;
    if (service < m->n_clients) {
        return service < o->w->n_clients &&
               (o->w->client_runs[service].lacks != 0 ||
                (is_of_cameras(m, service) && cs_cameras_lack_video(o->w, service, o->camera)));
    }
    service -= m->n_clients;
    if (service == m->n_roles - 1) {
        return !o->w->g->up;
    }
    if (service < m->n_roles) {
        return is_offline(o, m->groups[service]);
    }
    uint8_t state = o->w->nodes[service - m->n_roles].shown;
    return state != CS_NODE_UP && state != CS_NODE_PAUSED;
}

void cs_observer_begin(struct cs_observer *o, struct cs_sample *sample, cs_time from,
                       uint32_t replication)
{
    o->sample = sample;
    o->from = from;
    o->replication = replication;
    o->counts = true;
    o->is_copy = false;
    o->weight = 1.0;
    o->nodes_up = 0;
    for (int s = 0; o->charges != nullptr && s < o->measures->n_services; s++) {
        o->charges[s] = (struct cs_charges){.until = from};
    }
    for (int s = 0; s < o->measures->n_services; s++) {
        bool out = is_out(o, s);
        o->services[s] = (struct cs_outage_run){
            .out = out,
            .offline = out,
            .cause = (uint16_t)(cs_world_hazards(o->w) + CS_CAUSE_NONE)};
        o->nodes_up += s >= o->measures->n_services - o->measures->n_nodes && !o->services[s].out;
    }
    for (int d = 0; d < o->w->design->sql.n_databases; d++) {
        const struct cs_measured_database *it = &o->measures->databases[d];
        if (it->service != CS_NONE) {
            o->services[it->service].out = is_database_out(o, d);
        }
        if (it->role != CS_NONE) {
            o->services[it->role].out |= is_database_out(o, d);
        }
    }
    o->alone_since = o->nodes_up < 2 ? 0 : CS_NEVER;
}

/* The part of what lasted from `since` to `to` that counts. */
static cs_time counted(const struct cs_observer *o, cs_time since, cs_time to)
{
    cs_time from = since < o->from ? o->from : since;
    return to > from ? to - from : 0;
}

/* A loss of data, or an outage in which nothing was stored. A `limit` of 0 allows any. */
static void lose(struct cs_observer *o, int service, cs_time length, cs_time limit)
{
    if (limit > 0 && length > limit && o->counts) {
        cs_sample_loss(o->sample, service, o->weight);
    }
}

/* Counts what the outage has lost, and returns the limits that it exceeds, as cs_charges_exceeded.
 */
static unsigned judge(struct cs_observer *o, int service, cs_time length, cs_time at)
{
    const struct cs_service_target *target = o->measures->targets[service];
    struct cs_charges whole = {.root = o->measures->types[o->services[service].cause],
                               .until = at - length};
    struct cs_charges *charges = o->charges == nullptr ? &whole : &o->charges[service];
    cs_charges_advance(charges, target, at);
    if (target->unstored != nullptr) {
        lose(o, service, charges->unstored - cs_gap_filled(target, charges->root),
             cs_loss_allowed(target, charges->root));
    }
    const unsigned exceeded = cs_charges_exceeded(charges, target);
    const struct cs_design *design = o->w->design;
    const int cause = o->services[service].cause;
    return exceeded != 0 && cause < cs_world_hazards(o->w) &&
                   cs_has_other_control_room(design, target->subject,
                                             cs_domain_lost(design->hazards[cause].steps))
               ? 0
               : exceeded;
}

static void over(struct cs_observer *o, int service, cs_time at)
{
    struct cs_outage_run *run = &o->services[service];
    cs_time length = counted(o, run->since, at);
    run->out = false;
    if (length > 0 && o->on_outage != nullptr) {
        o->on_outage(o->context, service, at - length, at);
    }
    if (length > 0 && !o->is_copy) {
        cs_sample_period(o->sample, service, at - length - o->from, at - o->from);
    }
    if (length > 0 && o->counts) {
        unsigned exceeded = o->measures->targets[service] == nullptr
                                ? 0
                                : judge(o, service, length, at);
        cs_sample_outage(o->sample, &(struct cs_outage_met){.service = service,
                                                            .cause = run->cause,
                                                            .at = at - length,
                                                            .length = length,
                                                            .replication = o->replication,
                                                            .weight = o->weight,
                                                            .exceeded = exceeded});
    }
}

/* The service is out from now on, or no longer. */
static void change(struct cs_observer *o, int service, bool out, const struct cs_record *r)
{
    struct cs_outage_run *run = &o->services[service];
    if (run->out == out) {
        return;
    }
    if (!out) {
        over(o, service, r->t_us);
        return;
    }
    run->out = true;
    run->cause = o->causes[r->seq];
    run->since = r->t_us;
    if (o->charges != nullptr) {
        cs_charges_begin(&o->charges[service], r->seq, o->measures->types[run->cause],
                         r->t_us < o->from ? o->from : r->t_us);
    }
}

static void see_blocker(struct cs_observer *o, const struct cs_record *r)
{
    int service = cs_places_find(&o->service_places, r->subject);
    if (o->charges == nullptr || service == CS_NONE || o->measures->targets[service] == nullptr) {
        return;
    }
    struct cs_charges *charges = &o->charges[service];
    if (r->value == 0) {
        if (o->services[service].out) {
            cs_charges_advance(charges, o->measures->targets[service], r->t_us);
        }
        charges->types = 0;
        charges->earliest = r->cause;
    }
    charges->types |= r->cause == 0 ? 0 : 1U << o->measures->types[o->causes[r->cause]];
    charges->earliest = r->cause < charges->earliest ? r->cause : charges->earliest;
}

static void count_nodes(struct cs_observer *o, int by, cs_time at)
{
    bool alone = o->nodes_up < 2;
    o->nodes_up += by;
    if (!alone && o->nodes_up < 2) {
        o->alone_since = at;
    } else if (alone && o->nodes_up >= 2) {
        o->sample->rates[CS_COUNTED_ALONE] += counted(o, o->alone_since, at);
        o->alone_since = CS_NEVER;
    }
}

/* The service of this name among `count` from `first` on; CS_NONE. Names are the world's own. */
static int find(const struct cs_observer *o, const char *subject, int first, int count)
{
    int service = cs_places_find(&o->service_places, subject);
    return service >= first && service < first + count ? service : CS_NONE;
}

/* Looks at a role and its databases; for CS_NONE, at the databases outside the cluster. */
static void see_role(struct cs_observer *o, int role, const struct cs_record *r)
{
    if (role != CS_NONE) {
        change(o, role, is_role_out(o, role), r);
    }
    for (int d = 0; d < o->w->design->sql.n_databases; d++) {
        const struct cs_measured_database *it = &o->measures->databases[d];
        if (it->role == role && it->service != CS_NONE) {
            change(o, it->service, is_database_out(o, d), r);
        }
    }
}

/* Outside a cluster, the state of a computer also counts: it may be frozen. */
static void see_database(struct cs_observer *o, const struct cs_record *r)
{
    int database = cs_places_find(&o->database_places, r->subject);
    if (database != CS_NONE) {
        see_role(o, o->measures->databases[database].role, r);
    } else if (o->measures->has_database_outside) {
        see_role(o, CS_NONE, r);
    }
}

static bool is_of_process(const struct cs_record *r)
{
    return strcmp(r->what, cs_verbs[CS_V_HANG_SERVICE].name) == 0 ||
           strcmp(r->what, cs_verbs[CS_V_REPAIR_SERVICE].name) == 0;
}

/* A hang or repair of SQL Server outside the cluster. The record comes before its effect. */
static void see_instance(struct cs_observer *o, const struct cs_record *r)
{
    for (int d = 0; d < o->w->design->sql.n_databases; d++) {
        const struct cs_measured_database *it = &o->measures->databases[d];
        if (it->role == CS_NONE && it->service != CS_NONE) {
            change(o, it->service, r->kind == CS_KIND_FAULT || !is_usable(o->w, d), r);
        }
    }
}

/* A resource of a role works, or no longer: that it hangs nobody may have noticed. */
static void see_resource(struct cs_observer *o, const struct cs_record *r, bool works)
{
    const struct cs_world *w = o->w;
    int resource = cs_places_find(&o->resource_places, r->subject);
    if (resource == CS_NONE || o->auxiliary[resource]) {
        return;
    }
    int role = o->measures->services[w->design->resources[resource].group];
    struct cs_outage_run *run = &o->services[role];
    if (!works) {
        run->idle++;
    } else if (run->idle > 0) { /* others did not work from the beginning */
        run->idle--;
    }
    /* A role that is Pending or Failed for an auxiliary resource tells of no further change. */
    int group = w->design->resources[resource].group;
    if (works && run->offline) {
        run->offline = is_offline(o, group);
    }
    see_role(o, role, r);
}

static void see_state(struct cs_observer *o, const struct cs_record *r)
{
    const struct cs_measures *m = o->measures;
    int roles = m->n_clients;
    int nodes = roles + m->n_roles;
    int service = cs_places_find(&o->service_places, r->subject);
    if (service >= roles && service < nodes) {
        int role = service;
        struct cs_outage_run *run = &o->services[role];
        run->given_up = run->given_up && strcmp(r->to, cs_group_state_name(CS_GROUP_ONLINE)) != 0;
        run->offline = role == nodes - 1 ? strcmp(r->to, "Up") != 0
                                         : is_offline(o, m->groups[role - roles]);
        see_role(o, role, r);
    } else if (service < roles) {
        see_database(o, r);
    } else {
        int node = service;
        bool was = o->services[node].out;
        bool there = strcmp(r->to, cs_node_state_name(CS_NODE_UP)) == 0 ||
                     strcmp(r->to, cs_node_state_name(CS_NODE_PAUSED)) == 0;
        change(o, node, !there, r);
        if (was != o->services[node].out) {
            count_nodes(o, was ? 1 : -1, r->t_us);
        }
    }
}

/* The hazard whose step the action is, or that it is of the timeline. */
static uint16_t cause_of_action(const struct cs_observer *o, const struct cs_record *r)
{
    const struct cs_world *w = o->w;
    int hazards = cs_world_hazards(w);
    int action = cs_places_find(&o->action_places, r->subject);
    CS_ASSERT(action != CS_NONE);
    if (!w->scenario->actions[action].of_hazard) {
        return (uint16_t)(hazards + CS_CAUSE_TIMELINE);
    }
    if (action >= w->scenario->first_task) { /* an operator, after some failure */
        bool known = r->cause != 0 && r->cause < r->seq;
        return known ? o->causes[r->cause] : (uint16_t)(hazards + CS_CAUSE_NONE);
    }
    return o->hazard_of[action];
}

static void make_room(struct cs_observer *o)
{
    const size_t room = o->room == 0 ? FIRST_ROOM : 2 * o->room;
    uint16_t *causes = realloc(o->causes, room * sizeof *causes);
    if (causes == nullptr) {
        cs_die("out of memory");
    }
    while (o->room < room) {
        causes[o->room++] = UNSEEN;
    }
    o->causes = causes;
}

static void note_cause(struct cs_observer *o, const struct cs_record *r)
{
    while (r->seq >= o->room) {
        make_room(o);
    }
    bool is_first = r->cause == 0 || r->cause >= r->seq;
    o->causes[r->seq] = r->kind == CS_KIND_ACTION ? cause_of_action(o, r)
                        : is_first ? (uint16_t)(cs_world_hazards(o->w) + CS_CAUSE_NONE)
                                   : o->causes[r->cause];
    CS_ASSERT(o->causes[r->seq] != UNSEEN);
}

/* A role that has failed over as often as its threshold allows is tried again every hour: that is
 * refused anew each time, and counts once. */
static void see_refusal(struct cs_observer *o, const struct cs_record *r)
{
    int role = find(o, r->subject, o->measures->n_clients, o->measures->n_roles);
    if (role != CS_NONE && !o->services[role].given_up) {
        o->services[role].given_up = true;
        o->sample->rates[CS_COUNTED_REFUSED]++;
    }
}

/* Whether it is the restore after a failure that destroys what holds the database. Such losses are
 * computed from their rates (data_loss.h). */
static bool follows_destruction(const struct cs_observer *o, const struct cs_record *r)
{
    const int hazard = o->causes[r->seq];
    return hazard < cs_world_hazards(o->w) && cs_same_text(r->what, CS_LOSS_BY_RESTORE) &&
           cs_share_that_needs_restore(o->w->design, &o->w->design->hazards[hazard], false) > 0.0;
}

/* A database was restored, or replaced by a new one (a negative value). */
static void see_loss(struct cs_observer *o, const struct cs_record *r)
{
    if (follows_destruction(o, r)) {
        return;
    }
    for (int s = 0; s < o->measures->n_services; s++) {
        const struct cs_service_target *target = o->measures->targets[s];
        for (int i = 0; target != nullptr && i < target->n_databases; i++) {
            if (strcmp(target->databases[i], r->subject) == 0 &&
                cs_limits_loss_after(target, o->measures->types[o->causes[r->seq]])) {
                lose(o, s, r->value < 0 ? CS_TIME_MAX : r->value,
                     cs_loss_allowed(target, o->measures->types[o->causes[r->seq]]));
            }
        }
    }
}

static void see_rate(struct cs_observer *o, const struct cs_record *r)
{
    int64_t *rates = o->sample->rates;
    if (r->t_us < o->from) {
        return;
    }
    if (r->kind == CS_KIND_OWNER) {
        bool by_itself = strcmp(r->what, "Failover") == 0 || strcmp(r->what, "NodeDown") == 0;
        rates[CS_COUNTED_FAILOVERS] += by_itself;
    } else if (r->kind == CS_KIND_COUNT) {
        if (r->to != nullptr && strcmp(r->to, "refused") == 0) {
            see_refusal(o, r);
        }
    } else {
        rates[CS_COUNTED_LOST] += r->value > 0 ? r->value : 0;
        see_loss(o, r);
    }
}

static void lose_video(struct cs_observer *o, int service, enum cs_failure_type type, cs_time lost)
{
    const struct cs_service_target *target = o->measures->targets[service];
    if (target != nullptr && cs_limits_loss_after(target, type)) {
        lose(o, service, lost, cs_loss_allowed(target, type));
    }
}

/* The video that a full standby has overwritten without a pause. */
static cs_time overwritten(const struct cs_observer *o, const struct cs_outage_run *run, cs_time at)
{
    const double lost = (double)counted(o, run->full_since, at) * run->full_rate;
    return run->full_since == 0 ? 0 : run->overwritten + (cs_time)(lost < CS_YEAR ? lost : CS_YEAR);
}

static void end_overwriting(struct cs_observer *o, int service, cs_time at)
{
    struct cs_outage_run *run = &o->services[service];
    if (run->full_since > 0) {
        lose_video(o, service, o->measures->types[run->full_cause], overwritten(o, run, at));
    }
    run->full_since = 0;
}

static void see_overwriting(struct cs_observer *o, const struct cs_record *r)
{
    const int service = r->subject == nullptr ? CS_NONE
                                              : find(o, r->subject, 0, o->measures->n_clients);
    if (service == CS_NONE) {
        return;
    }
    struct cs_outage_run *run = &o->services[service];
    if (cs_same_text(r->what, CS_NOTE_STANDBY_FULL)) {
        run->overwritten = overwritten(o, run, r->t_us);
        run->full_since = r->t_us;
        run->full_rate = (double)r->value / CS_SECOND;
        run->full_cause = o->causes[r->seq];
    } else if (cs_same_text(r->what, CS_NOTE_OVERWRITING_END)) {
        end_overwriting(o, service, r->t_us);
    } else if (cs_same_text(r->what, CS_NOTE_VIDEO_DESTROYED) && r->t_us >= o->from) {
        lose_video(o, service, CS_AFTER_STORAGE, r->value);
    }
}

/* The record is about a client of live video, or about a recording. */
static void see_cameras(struct cs_observer *o, const struct cs_record *r)
{
    for (int client = o->measures->first_video; client < o->measures->end_video; client++) {
        if (is_of_cameras(o->measures, client)) {
            change(o, client, cs_cameras_lack_video(o->w, client, o->camera), r);
        }
    }
}

static void see_work(struct cs_observer *o, const struct cs_record *r)
{
    const int client = find(o, r->subject, 0, o->measures->n_clients);
    const bool works = strcmp(r->to, "working") == 0;
    if (client == CS_NONE) {
        see_resource(o, r, works);
    } else if (is_of_cameras(o->measures, client)) {
        see_cameras(o, r);
    } else {
        change(o, client, !works, r);
        if (client >= o->w->recordings_from && client < o->w->recordings_to) {
            see_cameras(o, r);
        }
    }
}

void cs_observer_see(void *observer, const struct cs_record *r)
{
    struct cs_observer *o = observer;
    if (r->seq == 0) {
        return; /* of an eager run */
    }
    note_cause(o, r);
    if (r->kind == CS_KIND_NOTE && o->w->design->xprotect.has_bit_rates) {
        see_overwriting(o, r);
    }
    if (r->kind == CS_KIND_STATE) {
        see_state(o, r);
    } else if (r->kind == CS_KIND_WORK) {
        see_work(o, r);
    } else if (r->kind == CS_KIND_NOTE && o->w->watches_cameras && r->subject != nullptr &&
               find(o, r->subject, 0, o->measures->end_video) != CS_NONE) {
        see_cameras(o, r);
    } else if (r->kind == CS_KIND_OWNER || r->kind == CS_KIND_COUNT || r->kind == CS_KIND_LOSS) {
        see_rate(o, r);
    } else if (r->kind == CS_KIND_BLOCKER) {
        see_blocker(o, r);
    } else if (r->kind == CS_KIND_SET &&
               (cs_same_text(r->what, "Writes") || cs_same_text(r->what, "Access"))) {
        see_database(o, r);
    } else if ((r->kind == CS_KIND_FAULT || r->kind == CS_KIND_REPAIR) &&
               r->subject == o->w->names.instance && is_of_process(r)) {
        see_instance(o, r);
    }
}

void cs_observer_end(struct cs_observer *o, cs_time at)
{
    for (int s = 0; s < o->measures->n_services; s++) {
        if (o->services[s].out) {
            over(o, s, at);
        }
        end_overwriting(o, s, at);
    }
    if (o->alone_since != CS_NEVER) {
        o->sample->rates[CS_COUNTED_ALONE] += counted(o, o->alone_since, at);
    }
}
