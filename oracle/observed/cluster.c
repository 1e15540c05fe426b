/* oracle/observed/cluster.c: the trace put together again. */
#include "oracle/observed/cluster.h"

#include "oracle/observed/declare.h"
#include "oracle/observed/infrastructure.h"
#include "oracle/observed/pair.h"
#include "oracle/observed/replicas.h"
#include "oracle/observed/software.h"
#include "sim/base/map.h"
#include "vocabulary/verbs.h"

#include <string.h>

static const char *const state_texts[] = {
#define X(symbol, text) text,
    CS_OW_STATES(X)
#undef X
};

static const char *const prop_texts[] = {
#define X(name) #name,
    CS_OW_PROPS(X)
#undef X
};

static char lower(char byte)
{
    return (char)(byte >= 'A' && byte <= 'Z' ? byte - 'A' + 'a' : byte);
}

bool cs_ow_begins(const char *text, const char *word)
{
    while (*word != '\0' && lower(*text) == lower(*word)) {
        text++;
        word++;
    }
    return *word == '\0';
}

bool cs_ow_has(const char *text, const char *word)
{
    for (; text != NULL && *text != '\0'; text++) {
        if ((*word == '\0' || (*text | 0x20) == (*word | 0x20)) && cs_ow_begins(text, word)) {
            return true;
        }
    }
    return false;
}

const char *cs_ow_state_text(enum cs_ow_state state)
{
    return state < CS_OWS_COUNT ? state_texts[state] : "nothing known";
}

const char *cs_ow_prop_text(enum cs_ow_prop prop)
{
    return prop < CS_OWP_COUNT ? prop_texts[prop] : "?";
}

void cs_told_attach(struct cs_observed *world, const struct cs_trace *trace)
{
    world->trace = trace;
    for (size_t i = trace->inherited; i < trace->count; i++) {
        world->told[trace->records[i].kind] |= trace->records[i].t_us > 0;
    }
}

struct cs_observed *cs_told_new(struct cs_arena *arena, const struct cs_trace *trace)
{
    struct cs_observed *world = CS_NEW(arena, struct cs_observed);
    world->arena = arena;
    cs_told_attach(world, trace);
    world->addresses = cs_software_addresses(arena);
    world->answers = CS_NEW(arena, struct cs_ow_answers);
    world->revision = 1;
    world->entities = cs_map_new(arena, 256);
    world->states = cs_map_new(arena, CS_OWS_COUNT);
    world->props = cs_map_new(arena, CS_OWP_COUNT);
    world->witness = -1;
    world->camera_network = -1;
    world->cluster_state = CS_OWS_UNKNOWN;
    for (int i = 0; i < CS_OWS_COUNT; i++) {
        cs_map_put(world->states, state_texts[i], i);
    }
    for (int i = 0; i < CS_OWP_COUNT; i++) {
        cs_map_put(world->props, prop_texts[i], i);
    }
    int version = 0;
    for (size_t i = 0; i < trace->count && version == 0; i++) {
        const struct cs_record *record = &trace->records[i];
        if (record->kind == CS_KIND_SET && strcmp(record->what, "WindowsServer") == 0) {
            version = cs_ow_version(record->to);
        }
    }
    cs_told_set_version(world, version);
    return world;
}

static struct cs_ow_ref ref_of(int64_t number)
{
    if (number < 0) {
        return CS_OW_NOBODY;
    }
    return (struct cs_ow_ref){(enum cs_ow_type)(number >> 32), (int)(number & 0x7fffffff)};
}

struct cs_ow_ref cs_told_find(const struct cs_observed *world, const char *name)
{
    return ref_of(name == NULL ? -1 : cs_map_find(world->entities, name, -1));
}

const char *cs_ow_name(const char *subject)
{
    const char *slash = strchr(subject, '/');
    return slash == NULL ? subject : slash + 1;
}

enum cs_ow_state cs_told_state(const struct cs_observed *world, const char *text)
{
    if (text == NULL) {
        return CS_OWS_COUNT;
    }
    return (enum cs_ow_state)cs_map_find(world->states, text, CS_OWS_COUNT);
}

enum cs_ow_prop cs_told_prop_named(const struct cs_observed *world, const char *name)
{
    return (enum cs_ow_prop)cs_map_get(world->props, name, strlen(name), CS_OWP_COUNT);
}

const char *cs_told_node_name(const struct cs_observed *world, int node)
{
    return node >= 0 && node < world->counts[CS_OW_NODE] ? world->nodes[node].name : "no node";
}

/* Removes the last unit where it is 0 and not the only one. */
static void drop_end(struct cs_text *text, const char *nothing)
{
    size_t length = strlen(nothing);
    if (text->length > length && strcmp(text->bytes + text->length - length, nothing) == 0) {
        text->length -= length;
    }
}

const char *cs_told_span(const struct cs_observed *world, cs_time duration)
{
    return cs_ow_span(world->arena, duration);
}

const char *cs_ow_span(struct cs_arena *arena, cs_time duration)
{
    struct cs_text text = {0};
    cs_text_span(&text, duration < 0 ? 0 : duration); /* less than 0: of a hostile trace */
    drop_end(&text, " 0 s");
    drop_end(&text, " 0 min");
    return cs_text_keep(arena, &text);
}

void *cs_told_grown(struct cs_observed *world, void *array, int used, int *room, size_t size)
{
    if (used < *room) {
        return array;
    }
    int more = *room == 0 ? 8 : *room * 2;
    void *bigger = cs_arena_take(world->arena, cs_array_bytes((size_t)more, size));
    if (used > 0) {
        memcpy(bigger, array, (size_t)used * size);
    }
    *room = more;
    return bigger;
}

/* ---- what happens ---- */

static void mark_group(struct cs_observed *world, int index)
{
    if (index >= 0 && !world->groups[index].dirty) {
        world->dirty_groups = cs_told_grown(world, world->dirty_groups, world->dirty_group_count,
                                            &world->dirty_group_room, sizeof(int));
        world->dirty_groups[world->dirty_group_count++] = index;
        world->groups[index].dirty = true;
    }
}

static void mark_resource(struct cs_observed *world, int index)
{
    struct cs_ow_resource *resource = &world->resources[index];
    mark_group(world, resource->group);
    if (!resource->dirty) {
        world->dirty_resources = cs_told_grown(world, world->dirty_resources,
                                               world->dirty_resource_count,
                                               &world->dirty_resource_room, sizeof(int));
        world->dirty_resources[world->dirty_resource_count++] = index;
        resource->dirty = true;
    }
}

/* A failure begins; what was used of the budget before it is kept for the rules. */
static void note_failure(struct cs_observed *world, struct cs_ow_resource *resource,
                         const struct cs_record *record)
{
    int64_t period = cs_told_prop(world, &resource->props, CS_OWP_RestartPeriod) * CS_MS;
    resource->restart_expired = false;
    if (resource->restarts > 0 && record->t_us - resource->restart_start > period) {
        resource->restarts = 0;
        resource->restart_expired = true;
    }
    resource->restarts_before = resource->restarts;
    resource->restart_granted = false;
    resource->failed_at = record->t_us;
    resource->failed_seq = record->seq;
}

/* A failure counts when a restart is granted, though it may have to wait for a provider first. */
static void count_restart(struct cs_ow_resource *resource)
{
    resource->restarts++;
    if (resource->restarts == 1) {
        resource->restart_start = resource->failed_at;
    }
}

/* An attempt to fail over counts when it begins (facts 6.4.a), where the trace tells that. */
static void count_failover(struct cs_observed *world, int index, cs_time t_us)
{
    struct cs_ow_group *group = &world->groups[index];
    int64_t period = cs_told_prop(world, &group->props, CS_OWP_FailoverPeriod) * CS_HOUR;
    if (group->failovers == 0 || t_us - group->failover_start > period) {
        group->failovers = 0;
        group->failover_start = t_us;
    }
    group->failovers++;
    group->failovers_at = group->failovers;
    group->limit_at = cs_told_threshold(world, index);
}

static void count_record(struct cs_observed *world, const struct cs_record *record)
{
    int index = world->subject.index;
    if (!cs_same_text(record->to, "allowed")) {
        return;
    }
    if (world->subject.type == CS_OW_RESOURCE && cs_same_text(record->what, "RestartThreshold")) {
        struct cs_ow_resource *resource = &world->resources[index];
        if (resource->failed_at >= 0 && !resource->restart_granted) {
            count_restart(resource);
            resource->restart_granted = true;
        }
    } else if (world->subject.type == CS_OW_GROUP &&
               cs_same_text(record->what, "FailoverThreshold")) {
        count_failover(world, index, record->t_us);
        world->groups[index].attempted = true;
    }
}

bool cs_told_by_action(const struct cs_observed *world, const struct cs_record *record)
{
    const struct cs_record *cause = cs_trace_find(world->trace, record->cause);
    if (cause == NULL || cause->kind != CS_KIND_ACTION) {
        return false;
    }
    struct cs_ow_ref action = cs_told_find(world, cause->subject);
    return action.type == CS_OW_ACTION && world->actions[action.index].record == cause;
}

/* Online again on the same node, by itself, before the long retry: a restart in place. */
static void note_restart(struct cs_observed *world, struct cs_ow_resource *resource,
                         const struct cs_record *record)
{
    const struct cs_ow_group *group = &world->groups[resource->group];
    int64_t retry = cs_told_retry(world, (int)(resource - world->resources));
    if (resource - world->resources == world->witness && world->won_seq > resource->failed_seq) {
        return; /* a contest for it was won since: a reason of its own to bring it online */
    }
    if (resource->failed_at < 0 || group->owner_seq > resource->failed_seq ||
        world->disturbed_seq > resource->failed_seq || world->view_seq > resource->failed_seq ||
        world->now - resource->failed_at >= retry || cs_told_by_action(world, record)) {
        return;
    }
    if (!resource->restart_granted) {
        count_restart(resource);
    }
    resource->restart_granted = false;
    world->record_in_place = true;
}

/* At which of its addresses a name that is Online is to be found. */
static void note_addresses(struct cs_observed *world, int index)
{
    struct cs_ow_resource *name = &world->resources[index];
    uint64_t online = 0;
    if (name->state != CS_OWS_ONLINE || !cs_same_text(name->type, "Network Name")) {
        return;
    }
    for (int i = 0; i < name->provider_count && i < 64; i++) {
        const struct cs_ow_resource *it = &world->resources[name->providers[i]];
        bool counts = cs_same_text(it->type, "IP Address") && it->state == CS_OWS_ONLINE;
        online |= counts ? UINT64_C(1) << i : 0;
    }
    if (online != 0 && online != name->addresses) {
        name->addresses = online;
        name->addresses_since = world->now;
    }
}

static void resource_state(struct cs_observed *world, const struct cs_record *record)
{
    struct cs_ow_resource *resource = &world->resources[world->subject.index];
    bool first = cs_same_text(record->what, "initially");
    if (world->to == CS_OWS_FAILED && !first &&
        (resource->state == CS_OWS_ONLINE || resource->state == CS_OWS_ONLINE_PENDING ||
         resource->state == CS_OWS_OFFLINE_PENDING)) { /* facts 5.5: as a real failure */
        note_failure(world, resource, record);
    }
    if (world->to == CS_OWS_ONLINE_PENDING && resource->state == CS_OWS_FAILED &&
        resource->group >= 0) {
        note_restart(world, resource, record);
    }
    resource->before = resource->state;
    resource->state = world->to;
    resource->state_since = record->t_us;
    resource->state_seq = record->seq;
    mark_resource(world, world->subject.index);
    note_addresses(world, world->subject.index);
    for (int i = 0; i < resource->dependent_count; i++) {
        mark_resource(world, resource->dependents[i]);
        note_addresses(world, resource->dependents[i]);
    }
}

/* No restart plugs in a cable, or makes the DNS server accept an update (facts 1.6.d). The faults
 * of 5.7.i and 5.7.j stay with their machines, and have a record of their end. */
static bool outlasts_a_restart(const struct cs_record *fault)
{
    return cs_same_text(fault->what, "PullCable") || cs_same_text(fault->what, "RefuseDnsUpdate") ||
           cs_is_verb(fault->what, CS_V_FAIL_VIDEO_STORAGE) ||
           cs_is_verb(fault->what, CS_V_REMOVE_LOGIN) ||
           cs_is_verb(fault->what, CS_V_BLOCK_ENDPOINT) ||
           cs_is_verb(fault->what, CS_V_FAIL_REPLICA_DISK) ||
           cs_is_verb(fault->what, CS_V_BLOCK_SERVICE) ||
           cs_is_verb(fault->what, CS_V_BREAK_CLUSTER_SERVICE) ||
           (!cs_ow_is_a(fault->subject, "resource/") &&
            (cs_is_verb(fault->what, CS_V_BREAK_SERVICE) ||
             cs_is_verb(fault->what, CS_V_STALL_SERVICE)));
}

void cs_told_mended(struct cs_observed *world, struct cs_ow_ref who, enum cs_ow_type type)
{
    for (int i = 0; i < world->fault_count; i++) {
        if (world->faults[i].subject.type == type && world->faults[i].subject.index == who.index &&
            !outlasts_a_restart(world->faults[i].record) &&
            !(type == CS_OW_RESOURCE && cs_told_has_replicas(world, who.index) &&
              cs_is_verb(world->faults[i].record->what, CS_V_BREAK_SERVICE))) { /* of one replica */
            world->faults[i--] = world->faults[--world->fault_count];
        }
    }
}

static void node_state(struct cs_observed *world, const struct cs_record *record)
{
    struct cs_ow_node *node = &world->nodes[world->subject.index];
    enum cs_ow_state to = world->to;
    cs_time t = record->t_us;
    world->nodes_dirty = true;
    if (world->subject.type == CS_OW_HOST) {
        node->host = to, node->host_since = t, node->host_seq = record->seq;
        if (to == CS_OWS_RUNNING) {
            cs_told_mended(world, world->subject, CS_OW_HOST);
        }
    } else if (world->subject.type == CS_OW_SERVICE) {
        node->service = to, node->service_since = t, node->service_seq = record->seq;
        if (to == CS_OWS_RUNNING) {
            cs_told_mended(world, world->subject, CS_OW_SERVICE);
        }
    } else if (world->subject.type == CS_OW_DRAIN) {
        node->drain = to;
    } else if (world->subject.type == CS_OW_STATUS) {
        cs_time lasts = CS_SECOND * cs_told_prop(world, &world->cluster, CS_OWP_QuarantineDuration);
        node->status = to;
        node->quarantined_until = to == CS_OWS_QUARANTINED ? t + lasts : 0;
        if (to == CS_OWS_EVICTED) { /* it counts as a node that may not vote (facts 2.6.a) */
            node->props.set[CS_OWP_NodeWeight] = true;
            node->props.value[CS_OWP_NodeWeight] = 0;
        }
    } else {
        bool was_active = node->state == CS_OWS_UP || node->state == CS_OWS_PAUSED;
        node->left_seq = was_active ? record->seq : node->left_seq;
        node->state = to, node->state_since = t, node->state_seq = record->seq;
    }
}

static void route_state(struct cs_observed *world, const struct cs_record *record)
{
    struct cs_ow_route *route = &world->routes[world->subject.index];
    int a = route->from >= 0 ? world->interfaces[route->from].node : -1;
    int b = route->to >= 0 ? world->interfaces[route->to].node : -1;
    bool was = route->state == CS_OWS_UP, is = world->to == CS_OWS_UP;
    route->state = world->to;
    route->state_since = record->t_us;
    if (a < 0 || b < 0 || was == is) {
        return;
    }
    int step = is ? 1 : -1;
    world->routes_up[a][b] = (uint16_t)(world->routes_up[a][b] + step);
    world->routes_up[b][a] = (uint16_t)(world->routes_up[b][a] + step);
}

static void state(struct cs_observed *world, const struct cs_record *record)
{
    struct cs_ow_ref who = world->subject;
    switch ((int)who.type) {
    case CS_OW_RESOURCE: resource_state(world, record); break;
    case CS_OW_NODE:
    case CS_OW_HOST:
    case CS_OW_SERVICE:
    case CS_OW_DRAIN:
    case CS_OW_STATUS: node_state(world, record); break;
    case CS_OW_ROUTE: route_state(world, record); break;
    case CS_OW_CLUSTER: world->cluster_state = world->to; break;
    case CS_OW_GROUP:
        world->groups[who.index].state = world->to;
        world->groups[who.index].state_since = record->t_us;
        world->groups[who.index].state_seq = record->seq;
        mark_group(world, who.index);
        break;
    case CS_OW_NETWORK:
        world->networks[who.index].state = world->to;
        world->nodes_dirty = true;
        break;
    case CS_OW_INTERFACE:
        world->nodes_dirty = true;
        world->interfaces[who.index].state = world->to;
        world->interfaces[who.index].state_since = record->t_us;
        break;
    default:
        if (who.type >= CS_OW_COMPUTER) {
            cs_software_state(world, record);
        }
        break;
    }
}

static int node_of(const struct cs_observed *world, const char *name)
{
    struct cs_ow_ref ref = cs_told_find(world, name);
    return ref.type == CS_OW_NODE ? ref.index : -1;
}

static void owner(struct cs_observed *world, const struct cs_record *record)
{
    if (world->subject.type != CS_OW_GROUP) {
        return;
    }
    struct cs_ow_group *group = &world->groups[world->subject.index];
    group->owner_before = group->owner;
    if (group->owner >= 0) {
        group->last_owner = group->owner;
    }
    group->owner = world->to_node;
    group->owner_since = record->t_us;
    group->owner_seq = record->seq;
    if (strcmp(record->what, "Failover") == 0 && !group->attempted) {
        count_failover(world, world->subject.index, record->t_us);
    }
    group->attempted = false;
    mark_group(world, world->subject.index);
    for (int i = 0; i < group->resource_count; i++) {
        world->resources[group->resources[i]].restarts = 0;
        mark_resource(world, group->resources[i]);
    }
}

uint64_t cs_told_nodes(const struct cs_observed *world, const char *list)
{
    uint64_t nodes = 0;
    while (list != NULL && *list != '\0') {
        const char *comma = strchr(list, ',');
        size_t length = comma == NULL ? strlen(list) : (size_t)(comma - list);
        int64_t number = cs_map_get(world->entities, list, length, -1);
        if (number >= 0 && (number >> 32) == CS_OW_NODE) {
            nodes |= UINT64_C(1) << (number & 63);
        }
        list = comma == NULL ? NULL : comma + 1 + strspn(comma + 1, " ");
    }
    return nodes;
}

/* Who forms a view of its own tells the others nothing: what they have stands until they speak. */
static void set_members(struct cs_observed *world, struct cs_ow_view *view, uint64_t members,
                        bool forms)
{
    for (int i = 0; i < world->counts[CS_OW_VIEW]; i++) {
        struct cs_ow_view *other = &world->views[i];
        if (other != view && (other->members & members) != 0) {
            other->members &= ~members;
            other->stale |= !forms || other->members == 0;
        }
    }
    view->members = members;
    view->stale = false;
    world->nodes_dirty = true;
}

/* A view goes by the name of its lowest node: who forms one takes a name that others may go by
 * still, as they do not know. These are kept in a view without a name that a record could have. */
static struct cs_ow_view *keep_unaware(struct cs_observed *world, struct cs_ow_view *view,
                                       uint64_t members)
{
    uint64_t unaware = view->members & ~members & (cs_told_live(world) | cs_told_frozen(world));
    bool stands = view->standing == CS_OWS_QUORUM || view->standing == CS_OWS_FORCED;
    if (unaware == 0 || view->stale || !stands) {
        return view;
    }
    int index = (int)(view - world->views), free = 0;
    while (free < world->counts[CS_OW_VIEW] &&
           (!world->views[free].unaware || world->views[free].members != 0)) {
        free++;
    }
    if (free == world->counts[CS_OW_VIEW]) {
        (void)CS_OW_ADD(world, views, CS_OW_VIEW);
    }
    view = &world->views[index];
    world->views[free] = *view;
    world->views[free].members = unaware;
    world->views[free].unaware = true;
    return view;
}

static void view(struct cs_observed *world, const struct cs_record *record)
{
    if (world->subject.type != CS_OW_VIEW) {
        return;
    }
    struct cs_ow_view *view = &world->views[world->subject.index];
    uint64_t members = cs_told_nodes(world, record->to);
    bool forms = cs_same_text(record->what, "form");
    if (forms) {
        view = keep_unaware(world, view, members);
    }
    set_members(world, view, members, forms);
    for (uint64_t n = members; n != 0; n &= n - 1) {
        world->nodes[cs_told_first(n)].last_view = members;
        world->nodes[cs_told_first(n)].last_view_at = record->t_us;
    }
    view->number = record->value;
    world->view_seq = record->seq;
    world->view_at = record->t_us;
}

static void quorum(struct cs_observed *world, const struct cs_record *record)
{
    if (world->subject.type != CS_OW_VIEW) {
        return;
    }
    struct cs_ow_view *view = &world->views[world->subject.index];
    view->standing = world->to;
    view->standing_since = record->t_us;
    view->stale = false;
    if (record->object != NULL) {
        uint64_t members = cs_told_nodes(world, record->object);
        if (members != 0) {
            set_members(world, view, members, false);
        }
    }
    world->nodes_dirty = true;
}

static void vote(struct cs_observed *world, const struct cs_record *record)
{
    int votes = record->to != NULL && record->to[0] == '1' ? 1 : 0;
    world->nodes_dirty = true;
    if (world->subject.type == CS_OW_NODE || world->subject.type == CS_OW_VOTE) {
        world->nodes[world->subject.index].vote = votes;
    } else if (world->subject.type == CS_OW_RESOURCE) {
        world->resources[world->subject.index].vote = votes;
        if (world->witness < 0) {
            world->witness = world->subject.index;
        }
    }
}

bool cs_told_reworded(const struct cs_observed *world, const struct cs_record *record)
{
    return record->kind == CS_KIND_WORK && world->subject.type == CS_OW_CLIENT &&
           world->from == CS_OWS_NOT_WORKING && world->to == CS_OWS_NOT_WORKING;
}

static void work(struct cs_observed *world, const struct cs_record *record)
{
    if (cs_told_reworded(world, record)) {
        return;
    }
    if (world->subject.type >= CS_OW_COMPUTER) {
        cs_software_state(world, record);
        return;
    }
    if (world->subject.type != CS_OW_RESOURCE) {
        return;
    }
    struct cs_ow_resource *resource = &world->resources[world->subject.index];
    int node = world->object.type == CS_OW_NODE ? world->object.index : -1;
    if (node < 0 && resource->group >= 0) {
        node = world->groups[resource->group].owner;
    }
    if (world->to == CS_OWS_WORKING) {
        resource->works_on |= node >= 0 ? UINT64_C(1) << node : 0;
        cs_told_mended(world, world->subject, CS_OW_RESOURCE);
    } else {
        resource->works_on &= node >= 0 ? ~(UINT64_C(1) << node) : 0;
    }
    resource->work = resource->works_on != 0 ? CS_OWS_WORKING : CS_OWS_NOT_WORKING;
    resource->work_since = record->t_us;
    resource->work_why = record->what;
    resource->work_seq = record->seq;
    mark_resource(world, world->subject.index);
}

static void fault(struct cs_observed *world, const struct cs_record *record)
{
    world->faults = cs_told_grown(world, world->faults, world->fault_count, &world->fault_room,
                                  sizeof *world->faults);
    world->faults[world->fault_count++] =
        (struct cs_ow_fault){record, world->subject, world->object};
    world->nodes_dirty = true;
}

bool cs_told_ends_by_restart(const struct cs_record *record)
{
    return record->kind == CS_KIND_REPAIR && record->to != NULL &&
           (cs_is_verb(record->what, CS_V_REPAIR_SERVICE) ||
            cs_is_verb(record->what, CS_V_REPAIR_CLUSTER_SERVICE));
}

/* Whether what mends one fault of a thing leaves another: who plugs in a cable unblocks nothing. */
static bool mends_another(const struct cs_record *fault, const struct cs_record *repair)
{
    static const char *const pairs[][2] = {
        {"PullCable", "PlugCable"},
        {"BlockInterface", "UnblockInterface"},
        {"FailNetwork", "RepairNetwork"},
        {"SplitNetwork", "MendNetwork"},
        {"LoseOneWay", "MendOneWay"},
        {"LosePackets", "LosePackets"},
        {"FailDisk", "RepairDisk"},
        {"FailPath", "RepairPath"},
        {"CorruptVolume", "RepairVolume"},
        {"PowerLoss", "PowerOn"},
        {"FillDisk", "FreeDisk"},
        {"FillLog", "FreeLog"},
        {"DamageDatabase", "Restore-SqlDatabase"},
        {"RemoveLogin", "AddLogin"},
        {"KillInstance", "RepairInstance"},
        {"HangInstance", "RepairInstance"},
        {"FailReplicaDisk", "RepairReplicaDisk"},
        {"BlockEndpoint", "UnblockEndpoint"},
        {"SplitPair", "MendPair"},
        {"BreakPairStart", "RepairPairStart"},
    };
    if (cs_same_text(repair->what, "Thaw") ||
        (cs_is_verb(repair->what, CS_V_REPAIR_SERVICE) && cs_told_is_consequence(repair))) {
        return outlasts_a_restart(fault);
    }
    if (cs_told_ends_by_restart(repair)) {
        return fault->to == NULL || !cs_same_text(fault->what, repair->to);
    }
    if (cs_is_verb(repair->what, CS_V_REPAIR_CLUSTER_SERVICE)) {
        return !cs_is_verb(fault->what, CS_V_BREAK_CLUSTER_SERVICE);
    }
    for (size_t i = 0; i < CS_LEN(pairs); i++) {
        if (cs_same_text(repair->what, pairs[i][1])) {
            for (size_t k = 0; k < CS_LEN(pairs); k++) {
                if (!cs_same_text(repair->what, pairs[k][1]) &&
                    cs_same_text(fault->what, pairs[k][0])) {
                    return true;
                }
            }
        }
    }
    return false;
}

static void repair(struct cs_observed *world, const struct cs_record *record)
{
    for (int i = 0; i < world->fault_count; i++) {
        const struct cs_record *old = world->faults[i].record;
        if (strcmp(old->subject, record->subject) == 0 && !mends_another(old, record) &&
            (record->object == NULL || cs_same_text(old->object, record->object))) {
            world->faults[i--] = world->faults[--world->fault_count];
        }
    }
    world->nodes_dirty = true; /* so rules also judge a repair that has no effect */
}

static void disturb(struct cs_observed *world, const struct cs_record *record)
{
    if (record->kind == CS_KIND_ACTION) {
        world->acted_count = world->acted_at == record->t_us ? world->acted_count + 1 : 1;
        world->acted_at = record->t_us;
    }
    if (record->t_us > 0 || record->kind != CS_KIND_SET) {
        world->disturbed_seq = record->seq;
        world->disturbed_at = record->t_us;
    }
}

/* A trace stores equal texts once, so a text of a record is known by its address from then on. */
static int64_t look_up(struct cs_map *map, const char *text, int64_t missing)
{
    return text == NULL ? missing : cs_map_adopt(map, text, missing);
}

static void read_record(struct cs_observed *world, const struct cs_record *record)
{
    world->subject = ref_of(look_up(world->entities, record->subject, -1));
    if (world->subject.index < 0 &&
        (record->kind == CS_KIND_ACTION || record->kind == CS_KIND_VIEW ||
         record->kind == CS_KIND_QUORUM || record->kind == CS_KIND_STATE ||
         record->kind == CS_KIND_WORK)) {
        enum cs_ow_type type = cs_ow_type_of(record->subject);
        if (type == CS_OW_ACTION || type == CS_OW_VIEW || type == CS_OW_ROUTE ||
            type >= CS_OW_COMPUTER) {
            cs_observed_declare(world, record);
            world->subject = cs_told_find(world, record->subject);
        }
    }
    world->now = record->t_us;
    world->object = ref_of(look_up(world->entities, record->object, -1));
    world->from = (enum cs_ow_state)look_up(world->states, record->from, CS_OWS_COUNT);
    world->to = (enum cs_ow_state)look_up(world->states, record->to, CS_OWS_COUNT);
    world->from_node = world->to_node = -1;
    world->record_in_place = false;
    if (record->kind == CS_KIND_OWNER || record->kind == CS_KIND_RESERVE) {
        world->from_node = node_of(world, record->from);
        world->to_node = node_of(world, record->to);
    }
}

static void take_action(struct cs_observed *world, const struct cs_record *record)
{
    if (world->subject.type == CS_OW_ACTION) {
        world->actions[world->subject.index].record = record;
        world->actions[world->subject.index].object = world->object;
        if (world->object.type == CS_OW_NODE && cs_ow_has(record->to, "upgrade") &&
            cs_same_text(record->what, "Install-ManagementServer")) {
            world->upgraded |= UINT64_C(1) << world->object.index;
        }
    }
    disturb(world, record);
}

static void reserve(struct cs_observed *world, const struct cs_record *record)
{
    if (world->subject.type == CS_OW_DISK && strcmp(record->what, "defend") != 0) {
        world->disks[world->subject.index].holder_before =
            world->disks[world->subject.index].holder;
        world->disks[world->subject.index].holder = world->to_node;
    }
}

static void call(struct cs_observed *world, const struct cs_record *record)
{
    if (world->subject.type == CS_OW_RESOURCE) {
        world->resources[world->subject.index].call_at = record->t_us;
    }
}

static void arbitrate(struct cs_observed *world, const struct cs_record *record)
{
    if (cs_same_text(record->what, "won") || cs_same_text(record->what, "hold")) {
        world->won_seq = record->seq;
    }
}

/* A record about a known subject. */
static void follow_change(struct cs_observed *world, const struct cs_record *record)
{
    switch ((int)record->kind) {
    case CS_KIND_STATE: state(world, record); break;
    case CS_KIND_OWNER: owner(world, record); break;
    case CS_KIND_VIEW: view(world, record); break;
    case CS_KIND_VOTE: vote(world, record); break;
    case CS_KIND_QUORUM: quorum(world, record); break;
    case CS_KIND_WORK: work(world, record); break;
    case CS_KIND_ARBITRATE: arbitrate(world, record); break;
    case CS_KIND_COUNT: count_record(world, record); break;
    case CS_KIND_WAIT: cs_software_wait(world, record); break;
    case CS_KIND_NO_EFFECT: cs_software_no_effect(world); break;
    default: break;
    }
}

static void take_in(struct cs_observed *world, const struct cs_record *record)
{
    read_record(world, record);
    if (cs_infrastructure_update(world, record)) {
        disturb(world, record);
        return;
    }
    bool known = world->subject.index >= 0;
    switch (record->kind) {
    case CS_KIND_DECLARE: cs_observed_declare(world, record); return;
    case CS_KIND_LINK: cs_observed_link(world, record); return;
    case CS_KIND_SET:
        if (strcmp(record->what, "Access") != 0) { /* that only follows from something else */
            disturb(world, record);
        }
        if (known) {
            cs_observed_set(world, record);
        }
        return;
    case CS_KIND_RUN_BEGIN:
    case CS_KIND_SOURCE:
    case CS_KIND_EXPECT: return;
    case CS_KIND_ACTION: take_action(world, record); break;
    case CS_KIND_FAULT: fault(world, record), disturb(world, record); break;
    case CS_KIND_REPAIR: repair(world, record), disturb(world, record); break;
    case CS_KIND_CALL: call(world, record); break;
    case CS_KIND_RESERVE: reserve(world, record); break;
    case CS_KIND_STATE:
    case CS_KIND_OWNER:
    case CS_KIND_VIEW:
    case CS_KIND_VOTE:
    case CS_KIND_QUORUM:
    case CS_KIND_WORK:
    case CS_KIND_COUNT:
    case CS_KIND_WAIT:
    case CS_KIND_NO_EFFECT:
    case CS_KIND_ARBITRATE:
    case CS_KIND_DETECT:
    case CS_KIND_EVENT:
    case CS_KIND_NOTE:
    case CS_KIND_BLOCKER:
    case CS_KIND_EAGER:
    case CS_KIND_LINE:
    case CS_KIND_STATEMENT:
    case CS_KIND_STEP:
    case CS_KIND_LOSS:
    case CS_KIND_LOG:
    case CS_KIND_RUN_END:
    case CS_KINDS: break;
    }
    if (!world->started) {
        cs_observed_start(world);
    }
    if (!known) {
        return;
    }
    follow_change(world, record);
}

void cs_told_update(struct cs_observed *world, const struct cs_record *record)
{
    take_in(world, record);
    if (world->subject.type >= CS_OW_ENGINE) {
        cs_replicas_follow(world, record);
    } else if (record->kind == CS_KIND_NOTE && cs_same_text(record->rule, "A54")) {
        disturb(world, record); /* a replica asks for its role, as a person would */
    }
    if (world->counts[CS_OW_PAIR] > 0) {
        cs_ow_pair_follow(world, record);
    }
    *world->answers = (struct cs_ow_answers){0};
}

void cs_told_settled(struct cs_observed *world)
{
    for (int i = 0; i < world->dirty_resource_count; i++) {
        world->resources[world->dirty_resources[i]].dirty = false;
    }
    for (int i = 0; i < world->dirty_group_count; i++) {
        world->groups[world->dirty_groups[i]].dirty = false;
    }
    world->dirty_resource_count = world->dirty_group_count = 0;
    world->nodes_dirty = world->software_dirty = false;
}
