/* software.c: the software on the cluster and the people who use it, put together again. */
#include "oracle/observed/software.h"

#include "oracle/observed/declare.h"
#include "oracle/observed/faults.h"

#include "oracle/observed/pair.h"
#include "oracle/observed/replicas.h"
#include "sim/base/text.h"

#include <string.h>

/* ---- told ---- */

enum cs_ow_type cs_software_type(enum cs_ow_type type, const struct cs_record *record)
{
    bool copy = record->kind == CS_KIND_DECLARE ? cs_same_text(record->what, "copy")
                                                : strstr(record->subject, " on ") != NULL;
    return type == CS_OW_COMPONENT && copy ? CS_OW_COPY : type;
}

/* What a thing is of: a certificate of its node, monitoring of its role. */
static struct cs_ow_ref home_of(const struct cs_observed *world, enum cs_ow_type type,
                                const struct cs_record *record)
{
    const char *prefix = type == CS_OW_MONITORING ? "group/" : "node/";
    if (type == CS_OW_MONITORING || type == CS_OW_CERTIFICATE || type == CS_OW_EXTERNAL) {
        return cs_told_find(
            world, cs_arena_printf(world->arena, "%s%s", prefix, cs_ow_name(record->subject)));
    }
    return record->kind == CS_KIND_DECLARE ? cs_told_find(world, record->object) : CS_OW_NOBODY;
}

/* The machine that a copy's name ends with. */
static struct cs_ow_ref machine_in(const struct cs_observed *world, const char *name)
{
    const char *on = NULL;
    for (const char *at = strstr(name, " on "); at != NULL; at = strstr(at + 1, " on ")) {
        on = at + 4;
    }
    if (on == NULL) {
        return CS_OW_NOBODY;
    }
    struct cs_ow_ref ref = cs_told_find(world, cs_arena_printf(world->arena, "node/%s", on));
    return ref.index >= 0 ? ref
                          : cs_told_find(world, cs_arena_printf(world->arena, "computer/%s", on));
}

static bool is_named(const struct cs_ow_component *it, const char *type)
{
    return it->type != NULL ? cs_ow_alike(it->type, type) : cs_ow_has(it->name, type);
}

static void classify(struct cs_ow_component *it)
{
    static const char *const names[] = {
#define X(symbol, text) text,
        CS_OW_COMPONENT_TYPES(X)
#undef X
    };
    it->types = 0;
    for (unsigned i = 0; i < CS_LEN(names); i++) {
        it->types |= is_named(it, names[i]) ? 1U << i : 0;
    }
}

/* "Log in" and "Log in, OPS1" are of one type. */
static enum cs_ow_client_type client_type(const char *name)
{
    static const char *const names[] = {
#define X(symbol, text) text,
        CS_OW_CLIENT_TYPES(X)
#undef X
    };
    size_t length = strcspn(name, ",");
    for (size_t i = 0; i < CS_LEN(names); i++) {
        if (strncmp(name, names[i], length) == 0 && names[i][length] == '\0') {
            return (enum cs_ow_client_type)i;
        }
    }
    return CS_OWC_OTHER;
}

/* A component's needs but for its databases, as of a revision of the world. */
struct cs_ow_needs {
    uint64_t revision;
    struct need {
        bool manager, iis;
        struct cs_ow_set components; /* that answer it */
    } * list;
    size_t count;
    bool iis; /* one of them is */
};

int cs_software_add(struct cs_observed *world, enum cs_ow_type type, const struct cs_record *record)
{
    const char *name = cs_ow_name(record->subject);
    struct cs_ow_ref in = home_of(world, type, record);
    int index = world->counts[type];
    if (type == CS_OW_INSTANCE) {
        *CS_OW_ADD(world, instances, CS_OW_INSTANCE) = (struct cs_ow_instance){
            .name = name,
            .resource = in.type == CS_OW_RESOURCE ? in.index : -1,
            .computer = in.type == CS_OW_COMPUTER ? in.index : -1,
            .node = in.type == CS_OW_NODE ? in.index : -1,
            .network_name = -1};
    } else if (type == CS_OW_DATABASE) {
        *CS_OW_ADD(world, databases, CS_OW_DATABASE) = (struct cs_ow_database){
            .name = name,
            .instance = in.type == CS_OW_INSTANCE ? in.index : -1,
            .local_to = -1,
            .backup_on = -1,
            .backup_at = -1,
            .backup_until = -1,
            .restore_at = -1,
            .restore_until = -1};
    } else if (type == CS_OW_COMPONENT) {
        *CS_OW_ADD(world, components, CS_OW_COMPONENT) = (struct cs_ow_component){.name = name,
                                                                                  .resource = -1};
        classify(&world->components[index]);
    } else if (type == CS_OW_COPY) {
        *CS_OW_ADD(world, copies, CS_OW_COPY) = (struct cs_ow_copy){
            .name = name,
            .component = in.type == CS_OW_COMPONENT ? in.index : -1,
            .machine = machine_in(world, name)};
    } else {
        struct cs_ow_thing *it = CS_OW_ADD(world, things[type], type);
        *it = (struct cs_ow_thing){
            .name = name, .in = in, .machine = CS_OW_NOBODY, .with = CS_OW_NOBODY};
        it->client_type = type == CS_OW_CLIENT ? client_type(name) : CS_OWC_OTHER;
        if (in.type == CS_OW_COMPONENT) {
            cs_ow_set_add(world->arena, &it->seen_by, in.index);
        }
    }
    return index;
}

/* The longest that "triangular(5s, 10s, 30s)" or "10s" can be; 0 when it says nothing. */
static cs_time most_of(struct cs_observed *world, const char *text)
{
    const char *from = strrchr(text, ',');
    from = from == NULL ? strchr(text, '(') : from;
    from = from == NULL ? text : from + 1 + strspn(from + 1, " ");
    cs_time duration = 0;
    return cs_duration_read(cs_arena_text(world->arena, from, strcspn(from, ")")), &duration)
               ? duration
               : 0;
}

/* Those of "mixture(0.5 uniform(1s, 2s), 0.5 uniform(5s, 9s))". */
static void bounds_of_mixture(struct cs_observed *world, const char *text, cs_time *least,
                              cs_time *most)
{
    *least = CS_TIME_MAX;
    *most = 0;
    for (const char *weight = strchr(text, '('); weight != NULL;) {
        const char *part = strchr(weight + strspn(weight, "(, "), ' ');
        const char *end = part == NULL ? NULL : strchr(part, ')');
        cs_time from = 0, to = 0;
        if (end != NULL) {
            cs_software_bounds(world, cs_arena_text(world->arena, part + 1, (size_t)(end - part)),
                               &from, &to);
        }
        if (to == 0) {
            *least = *most = 0;
            return;
        }
        *least = from < *least ? from : *least;
        *most = to > *most ? to : *most;
        weight = end[1] == ',' ? end + 1 : NULL;
    }
}

void cs_software_bounds(struct cs_observed *world, const char *text, cs_time *least, cs_time *most)
{
    if (strncmp(text, "mixture(", strlen("mixture(")) == 0) {
        bounds_of_mixture(world, text, least, most);
        return;
    }
    const char *open = strchr(text, '(');
    const char *first = open == NULL ? text : open + 1;
    bool bounded = open == NULL || strncmp(text, "uniform(", strlen("uniform(")) == 0 ||
                   strncmp(text, "triangular(", strlen("triangular(")) == 0;
    *most = bounded ? most_of(world, text) : 0;
    if (!bounded ||
        !cs_duration_read(cs_arena_text(world->arena, first, strcspn(first, ",")), least)) {
        *least = 0;
    }
}

static void set_needs(struct cs_observed *world, struct cs_ow_component *it, const char *text)
{
    size_t most = 1;
    for (const char *at = text; *at != '\0'; at++) {
        most += *at == ',';
    }
    it->needs = text;
    it->needs_manager = cs_ow_has(text, "Management Server");
    for (const struct cs_ow_component *other = it; other != world->components;) {
        if ((--other)->needs == text) { /* what answers a need is found once for all who have it */
            it->parsed = other->parsed;
            return;
        }
    }
    it->parsed = CS_NEW(world->arena, struct cs_ow_needs);
    it->parsed->list = CS_NEW_ARRAY(world->arena, struct need, most);
}

static void set_component(struct cs_observed *world, const struct cs_record *record)
{
    struct cs_ow_component *it = &world->components[world->subject.index];
    if (strcmp(record->what, "ComponentType") == 0) {
        it->type = record->to;
        classify(it);
    } else if (strcmp(record->what, "Needs") == 0) {
        set_needs(world, it, record->to);
    } else if (strcmp(record->what, "StartTime") == 0) {
        it->start_time = most_of(world, record->to);
    } else if (strcmp(record->what, "ReconnectTime") == 0) {
        it->reconnect_time = most_of(world, record->to);
    }
}

void cs_software_set(struct cs_observed *world, const struct cs_record *record)
{
    struct cs_ow_ref who = world->subject;
    world->software_dirty = true;
    if (who.type == CS_OW_COMPONENT) {
        set_component(world, record);
    } else if (who.type == CS_OW_DATABASE && record->to != NULL &&
               strcmp(record->what, "AnalysisTime") == 0) {
        cs_time least = 0;
        cs_software_bounds(world, record->to, &least, &world->databases[who.index].analysis_most);
    } else if (who.type == CS_OW_DATABASE && record->to != NULL &&
               strcmp(record->what, "UndoTime") == 0) {
        struct cs_ow_database *it = &world->databases[who.index];
        cs_software_bounds(world, record->to, &it->undo_least, &it->undo_most);
    } else if (who.type == CS_OW_COMPUTER && strcmp(record->what, "DomainController") == 0) {
        cs_ow_set_add(world->arena, &world->domain_controllers, who.index);
    } else if (who.type == CS_OW_COMPUTER && strcmp(record->what, "DnsServer") == 0) {
        cs_ow_set_add(world->arena, &world->dns_servers, who.index);
    } else if (who.type == CS_OW_COPY && strcmp(record->what, "ManagementServerAddress") == 0) {
        world->copies[who.index].address = record->to;
    } else if (who.type == CS_OW_INSTANCE && strcmp(record->what, "Edition") == 0) {
        world->instances[who.index].edition = record->to;
    } else if (who.type == CS_OW_REGISTERED && strcmp(record->what, "Url") == 0) {
        world->things[who.type][who.index].text = record->to;
    } else if (who.type == CS_OW_DATABASE && strcmp(record->what, "Writes") == 0) {
        world->databases[who.index].refuses_access = cs_ow_has(record->from, "error 988");
        world->databases[who.index].is_held = cs_ow_has(record->from, "AVAILABILITY_REPLICA");
    } else if (who.type == CS_OW_DATABASE && strcmp(record->what, "Access") == 0) {
        world->databases[who.index].is_inaccessible = cs_same_text(record->to, "refused");
    } else if (who.type == CS_OW_DATABASE && strcmp(record->what, "Content") == 0) {
        world->databases[who.index].content = record->to;
        world->databases[who.index].content_since = record->t_us;
    } else if (who.type == CS_OW_DATABASE && strcmp(record->what, "LocalTo") == 0) {
        struct cs_ow_ref node = cs_told_find(world, record->to);
        if (node.index < 0) {
            node = cs_told_find(world, cs_arena_printf(world->arena, "node/%s", record->to));
        }
        world->databases[who.index].local_to = node.type == CS_OW_NODE ? node.index : -1;
    }
}

void cs_ow_set_add(struct cs_arena *arena, struct cs_ow_set *set, int index)
{
    if (index < 0) {
        return;
    }
    if (index / 64 >= set->room) {
        int room = index / 64 + 1;
        uint64_t *words = CS_NEW_ARRAY(arena, uint64_t, (size_t)room);
        for (int i = 0; i < set->room; i++) {
            words[i] = set->words[i];
        }
        *set = (struct cs_ow_set){words, room};
    }
    set->words[index / 64] |= UINT64_C(1) << index % 64;
}

static void link_component(struct cs_observed *world, struct cs_ow_component *it, const char *how)
{
    struct cs_ow_ref b = world->object;
    if (b.type == CS_OW_RESOURCE && strcmp(how, "runs-as") == 0) {
        it->resource = b.index;
    } else if (b.type == CS_OW_DATABASE && strcmp(how, "uses") == 0) {
        cs_ow_set_add(world->arena, &it->databases, b.index);
    }
}

static void link_instance(struct cs_observed *world, struct cs_ow_instance *it, const char *how)
{
    struct cs_ow_ref b = world->object;
    if (b.type == CS_OW_RESOURCE && strcmp(how, "runs-as") == 0) {
        it->resource = b.index;
    } else if (b.type == CS_OW_RESOURCE && strcmp(how, "known-as") == 0) {
        it->network_name = b.index;
    } else if (b.type == CS_OW_COMPUTER && strcmp(how, "on") == 0) {
        it->computer = b.index;
    }
}

void cs_software_link(struct cs_observed *world, const struct cs_record *record)
{
    struct cs_ow_ref a = world->subject, b = world->object;
    const char *how = record->what;
    if (a.type == CS_OW_COMPONENT) {
        link_component(world, &world->components[a.index], how);
    } else if (a.type == CS_OW_INSTANCE) {
        link_instance(world, &world->instances[a.index], how);
    } else if (a.type == CS_OW_COPY && strcmp(how, "on") == 0) {
        world->copies[a.index].machine = b;
    } else if (a.type == CS_OW_DATABASE && b.type == CS_OW_DISK && !strcmp(how, "lies-on")) {
        cs_ow_set_add(world->arena, &world->databases[a.index].disks, b.index);
    } else if (a.type == CS_OW_DATABASE && b.type == CS_OW_DISK && !strcmp(how, "logs-on")) {
        cs_ow_set_add(world->arena, &world->databases[a.index].log_disks, b.index);
    } else if (a.type == CS_OW_DATABASE && b.type == CS_OW_COMPUTER &&
               strcmp(how, "backed-up-on") == 0) {
        world->databases[a.index].backup_on = b.index;
    } else if (a.type == CS_OW_RESOURCE && b.type == CS_OW_ACCOUNT && !strcmp(how, "logs-on-as")) {
        world->resources[a.index].account = b.index;
    } else if (a.type == CS_OW_CLIENT && b.type == CS_OW_COMPONENT && !strcmp(how, "seen-by")) {
        cs_ow_set_add(world->arena, &world->things[CS_OW_CLIENT][a.index].seen_by, b.index);
    }
}

void cs_software_state(struct cs_observed *world, const struct cs_record *record)
{
    struct cs_ow_ref who = world->subject;
    world->software_dirty = true;
    if (who.type == CS_OW_COPY) {
        struct cs_ow_copy *it = &world->copies[who.index];
        it->state = world->to, it->since = record->t_us, it->seq = record->seq;
        if (world->to == CS_OWS_RUNNING) {
            cs_told_mended(world, who, CS_OW_COPY);
            cs_told_mended(world, (struct cs_ow_ref){CS_OW_COMPONENT, it->component},
                           CS_OW_COMPONENT);
        }
    } else if (who.type == CS_OW_DATABASE) {
        struct cs_ow_database *it = &world->databases[who.index];
        it->state = world->to, it->since = record->t_us, it->seq = record->seq;
    } else if (who.type != CS_OW_COMPONENT && who.type != CS_OW_INSTANCE) {
        struct cs_ow_thing *it = &world->things[who.type][who.index];
        it->state = world->to, it->since = record->t_us, it->seq = record->seq;
        it->machine = world->object;
        if (who.type == CS_OW_COMPUTER && world->to == CS_OWS_RUNNING &&
            world->from == CS_OWS_FROZEN) {
            cs_told_mended(world, who, CS_OW_COMPUTER); /* its processes are as they were */
        } else if (who.type == CS_OW_COMPUTER && world->to == CS_OWS_RUNNING) {
            cs_told_mended(world, who, CS_OW_COMPUTER);
            for (int i = 0; i < world->counts[CS_OW_INSTANCE]; i++) {
                if (world->instances[i].computer == who.index) {
                    cs_told_mended(world, (struct cs_ow_ref){CS_OW_INSTANCE, i}, CS_OW_INSTANCE);
                }
            }
        }
    }
}

void cs_software_wait(struct cs_observed *world, const struct cs_record *record)
{
    if (world->subject.type == CS_OW_DATABASE) {
        struct cs_ow_database *it = &world->databases[world->subject.index];
        cs_time until = record->has_value ? record->value : record->t_us;
        if (strcmp(record->what, "backup") == 0) {
            it->backup_at = cs_told_backed_up(world, world->subject.index);
            it->backup_until = until;
        } else if (strcmp(record->what, "restore") == 0) {
            it->restore_at = record->t_us;
            it->restore_until = until;
        }
    }
}

/* A backup or restore that came to nothing before it ended was none. */
void cs_software_no_effect(struct cs_observed *world)
{
    if (world->subject.type != CS_OW_ACTION) {
        return;
    }
    const struct cs_ow_action *action = &world->actions[world->subject.index];
    if (action->object.type != CS_OW_DATABASE || action->record == NULL) {
        return;
    }
    struct cs_ow_database *it = &world->databases[action->object.index];
    if (cs_ow_has(action->record->what, "Backup") && it->backup_until >= world->now) {
        it->backup_until = -1;
    } else if (cs_ow_has(action->record->what, "Restore") && it->restore_until > world->now) {
        it->restore_at = -1;
        it->restore_until = -1;
    }
}

cs_time cs_told_backed_up(const struct cs_observed *world, int database)
{
    const struct cs_ow_database *it = &world->databases[database];
    return it->backup_until >= 0 && it->backup_until <= world->now ? it->backup_until
                                                                   : it->backup_at;
}

/* ---- asked ---- */

static bool counts(char byte)
{
    return (byte >= 'a' && byte <= 'z') || (byte >= 'A' && byte <= 'Z') ||
           (byte >= '0' && byte <= '9');
}

bool cs_ow_alike(const char *a, const char *b)
{
    while (a != NULL && b != NULL) {
        while (*a != '\0' && !counts(*a)) {
            a++;
        }
        while (*b != '\0' && !counts(*b)) {
            b++;
        }
        if (*a == '\0' || *b == '\0') {
            return *a == *b;
        }
        if ((*a | 0x20) != (*b | 0x20)) {
            return false;
        }
        a++, b++;
    }
    return false;
}

const struct cs_ow_thing *cs_told_thing_of(const struct cs_observed *world, enum cs_ow_type type,
                                           struct cs_ow_ref in)
{
    for (int i = 0; i < world->counts[type]; i++) {
        const struct cs_ow_thing *it = &world->things[type][i];
        if (it->in.index == in.index && it->in.type == in.type) {
            return it;
        }
    }
    return NULL;
}

bool cs_told_monitored(const struct cs_observed *world, int group)
{
    const struct cs_ow_thing *it = cs_told_thing_of(world, CS_OW_MONITORING,
                                                    (struct cs_ow_ref){CS_OW_GROUP, group});
    return it == NULL || it->state != CS_OWS_PAUSED;
}

bool cs_told_looked_after(const struct cs_observed *world, int resource)
{
    const struct cs_ow_resource *it = &world->resources[resource];
    int owner = it->group < 0 ? -1 : world->groups[it->group].owner;
    return it->state == CS_OWS_ONLINE && cs_told_serves(world, owner) &&
           cs_told_prop(world, &it->props, CS_OWP_MaintenanceMode) == 0 &&
           cs_told_monitored(world, it->group);
}

int cs_told_instance_of(const struct cs_observed *world, int resource)
{
    for (int i = 0; i < world->counts[CS_OW_INSTANCE]; i++) {
        if (world->instances[i].resource == resource) {
            return i;
        }
    }
    return -1;
}

bool cs_told_machine_runs(const struct cs_observed *world, struct cs_ow_ref machine)
{
    if (machine.type == CS_OW_NODE) {
        return world->nodes[machine.index].host == CS_OWS_RUNNING;
    }
    return machine.type == CS_OW_COMPUTER &&
           world->things[CS_OW_COMPUTER][machine.index].state == CS_OWS_RUNNING;
}

/* A mirrored instance has no state of its own: its databases show whether it runs. */
static bool has_open_database(const struct cs_observed *world, int instance)
{
    for (int i = 0; i < world->counts[CS_OW_DATABASE]; i++) {
        const struct cs_ow_database *it = &world->databases[i];
        if (it->instance == instance && it->state != CS_OWS_DB_OFFLINE) {
            return true;
        }
    }
    return false;
}

/* Whether the process of an instance outside the cluster has ended or hangs. */
static bool has_stopped(const struct cs_observed *world, int instance)
{
    const struct cs_ow_ref it = {CS_OW_INSTANCE, instance};
    return cs_told_fault(world, (struct cs_faults){.thing = it, .what = "KillService"}) != NULL ||
           cs_told_fault(world, (struct cs_faults){.thing = it, .what = "HangService"}) != NULL;
}

static bool instance_works(const struct cs_observed *world, int instance)
{
    if (instance < 0) {
        return true;
    }
    const struct cs_ow_instance *it = &world->instances[instance];
    if (it->resource >= 0) {
        return world->resources[it->resource].work == CS_OWS_WORKING;
    }
    if (it->node >= 0) {
        return cs_told_engine_works(world, it->node);
    }
    if (cs_told_pair_mirrors(world, instance)) {
        return has_open_database(world, instance) && !has_stopped(world, instance);
    }
    return it->computer < 0 ||
           (cs_told_machine_runs(world, (struct cs_ow_ref){CS_OW_COMPUTER, it->computer}) &&
            !has_stopped(world, instance));
}

/* Whether one of these computers runs, or there are none. */
static bool one_runs(const struct cs_observed *world, const struct cs_ow_set *set, cs_time *since)
{
    bool any = false;
    *since = 0;
    for (int i = 0; i < world->counts[CS_OW_COMPUTER]; i++) {
        const struct cs_ow_thing *it = &world->things[CS_OW_COMPUTER][i];
        if (!cs_ow_set_has(set, i)) {
            continue;
        }
        if (it->state == CS_OWS_RUNNING) {
            return true;
        }
        any = true;
        *since = it->since > *since ? it->since : *since;
    }
    return !any;
}

bool cs_told_domain_up(const struct cs_observed *world, cs_time *since)
{
    return one_runs(world, &world->domain_controllers, since);
}

bool cs_told_dns_up(const struct cs_observed *world, cs_time *since)
{
    return one_runs(world, &world->dns_servers, since);
}

bool cs_told_old_addresses(const struct cs_observed *world)
{
    cs_time disturbed = world->disturbed_at > 0 ? world->disturbed_at + 15 * CS_MINUTE : 0;
    for (int i = 0; i < world->counts[CS_OW_RESOURCE]; i++) {
        const struct cs_ow_resource *it = &world->resources[i];
        if (it->addresses_since == 0 || it->provider_count < 2) {
            continue;
        }
        int64_t all = cs_told_prop(world, &it->props, CS_OWP_RegisterAllProvidersIP);
        int64_t ttl = cs_told_prop(world, &it->props, CS_OWP_HostRecordTTL);
        cs_time from = disturbed > it->addresses_since ? disturbed : it->addresses_since;
        if (all != 1 && (ttl >= CS_OW_NO_LIMIT || world->now <= from + ttl * CS_SECOND)) {
            return true;
        }
    }
    return false;
}

static bool name_works(const struct cs_observed *world, int instance)
{
    int name = instance < 0 ? -1 : world->instances[instance].network_name;
    if (name < 0) {
        return true;
    }
    if (world->resources[name].work != CS_OWS_WORKING) {
        return false;
    }
    for (int i = 0; i < world->resources[name].provider_count; i++) {
        if (world->resources[world->resources[name].providers[i]].work == CS_OWS_WORKING) {
            return true; /* one of its addresses answers */
        }
    }
    return world->resources[name].provider_count == 0;
}

bool cs_told_is_full(const struct cs_observed *world, int database)
{
    for (int i = 0; i < world->fault_count; i++) {
        struct cs_ow_ref of = world->faults[i].subject;
        const char *what = world->faults[i].record->what;
        if ((of.type == CS_OW_DATABASE && of.index == database && cs_same_text(what, "FillLog")) ||
            (of.type == CS_OW_DISK && cs_same_text(what, "FillDisk") &&
             (cs_ow_set_has(&world->databases[database].disks, of.index) ||
              cs_ow_set_has(&world->databases[database].log_disks, of.index)))) {
            return true;
        }
    }
    return world->databases[database].is_held;
}

bool cs_told_databases_ok(const struct cs_observed *world, int component)
{
    if (world->components[component].databases.room == 0) {
        return true;
    }
    bool writes = cs_told_is_a(world, component, CS_OWT_EVENT_SERVER) ||
                  cs_told_is_a(world, component, CS_OWT_LOG_SERVER) ||
                  cs_told_is_a(world, component, CS_OWT_IDENTITY_PROVIDER); /* X89 */
    for (int i = 0; i < world->counts[CS_OW_DATABASE]; i++) {
        const struct cs_ow_database *it = &world->databases[i];
        if (cs_ow_set_has(&world->components[component].databases, i) &&
            (it->state != CS_OWS_DB_ONLINE || !name_works(world, it->instance) ||
             !instance_works(world, it->instance) || !cs_told_replicas_admit(world, i) ||
             (writes && cs_told_is_full(world, i)))) {
            return false;
        }
    }
    return true;
}

static bool has_copy(const struct cs_observed *world, int component, enum cs_ow_state state,
                     struct cs_ow_ref machine)
{
    for (int i = 0; i < world->counts[CS_OW_COPY]; i++) {
        const struct cs_ow_copy *it = &world->copies[i];
        if (it->component == component && it->state == state &&
            (machine.index < 0 ||
             (it->machine.type == machine.type && it->machine.index == machine.index))) {
            return true;
        }
    }
    return false;
}

/* The host that an address names, "http://HOST.domain:80/path": where it begins. */
static const char *host_of(const char *address)
{
    const char *host = address == NULL ? NULL : strstr(address, "://");
    return host == NULL ? address : host + 3;
}

/* Whether a host is of this name, whatever domain, port or path follow. */
static bool hosts(const char *host, const char *name)
{
    size_t length = strlen(name), k = 0;
    while (k < length && host[k] != '\0' && (host[k] | 0x20) == (name[k] | 0x20)) {
        k++;
    }
    return length > 0 && k == length && strchr(".:/", host[k]) != NULL;
}

static int names_node(const struct cs_observed *world, const char *host)
{
    for (int i = 0; i < world->counts[CS_OW_NODE]; i++) {
        if (hosts(host, world->nodes[i].name)) {
            return i;
        }
    }
    return -1;
}

/* The resource of a role that runs as the Management Server. */
static bool manages(const struct cs_observed *world, int group)
{
    for (int i = 0; group >= 0 && i < world->counts[CS_OW_COMPONENT]; i++) {
        int resource = world->components[i].resource;
        if (resource >= 0 && world->resources[resource].group == group &&
            cs_told_is_a(world, i, CS_OWT_MANAGEMENT_SERVER)) {
            return true;
        }
    }
    return false;
}

/* The computer outside the cluster that an address names, a Management Server being there. */
static int names_server(const struct cs_observed *world, const char *host)
{
    for (int i = 0; i < world->counts[CS_OW_COPY]; i++) {
        const struct cs_ow_copy *it = &world->copies[i];
        if (it->machine.type == CS_OW_COMPUTER &&
            cs_told_is_a(world, it->component, CS_OWT_MANAGEMENT_SERVER) &&
            hosts(host, world->things[CS_OW_COMPUTER][it->machine.index].name)) {
            return it->machine.index;
        }
    }
    return -1;
}

/* The resource that gives a role with the Management Server this name or IP address; -1: none. */
static int names_role(const struct cs_observed *world, const char *host)
{
    for (int i = 0; i < world->counts[CS_OW_RESOURCE]; i++) {
        const struct cs_ow_resource *it = &world->resources[i];
        const char *address = cs_same_text(it->type, "IP Address") ? it->address : NULL;
        size_t length = address == NULL ? 0 : strlen(address);
        bool named = (cs_same_text(it->type, "Network Name") && hosts(host, it->name)) ||
                     (length > 0 && strncmp(host, address, length) == 0 &&
                      strchr(":/", host[length]) != NULL);
        if (named && manages(world, it->group)) {
            return i;
        }
    }
    return -1;
}

/* Whether it is the virtual name or address of a mirrored pair. */
static bool names_pair(const struct cs_observed *world, const char *host)
{
    const struct cs_ow_pair *pair = cs_told_pair(world);
    return pair != NULL &&
           (hosts(host, pair->name) || (pair->address != NULL && hosts(host, pair->address)));
}

/* What the last addresses name: hundreds of components share a few, and equal texts of a trace
 * are stored once. */
struct cs_ow_addresses {
    struct named {
        const char *address;
        int node, role, server; /* what names_node, names_role and names_server say */
    } list[16];
    size_t count;
    uint64_t revision;
};

struct cs_ow_addresses *cs_software_addresses(struct cs_arena *arena)
{
    return CS_NEW(arena, struct cs_ow_addresses);
}

static struct named named_by(const struct cs_observed *world, const char *address)
{
    struct cs_ow_addresses *known = world->addresses;
    for (size_t i = 0; i < known->count && known->revision == world->revision; i++) {
        if (known->list[i].address == address) {
            return known->list[i];
        }
    }
    if (known->revision != world->revision || known->count == CS_LEN(known->list)) {
        known->revision = world->revision;
        known->count = 0;
    }
    const char *host = host_of(address);
    known->list[known->count] = (struct named){address, names_node(world, host),
                                               names_role(world, host), names_server(world, host)};
    return known->list[known->count++];
}

int cs_told_names_node(const struct cs_observed *world, const char *address)
{
    return address == NULL ? -1 : named_by(world, address).node;
}

bool cs_told_names_role(const struct cs_observed *world, const char *address)
{
    if (address == NULL) {
        return true;
    }
    const struct named named = named_by(world, address);
    if (cs_told_pair(world) != NULL) {
        return names_pair(world, host_of(address));
    }
    return named.role >= 0 || named.server >= 0;
}

int cs_told_name_of(const struct cs_observed *world, const char *address)
{
    const char *host = host_of(address);
    for (int i = 0; host != NULL && i < world->counts[CS_OW_RESOURCE]; i++) {
        const struct cs_ow_resource *it = &world->resources[i];
        if (cs_same_text(it->type, "Network Name") && hosts(host, it->name)) {
            return i;
        }
    }
    return -1;
}

/* The machines at which an address finds a Management Server: one; any, when there is no address;
 * none, when it leads nowhere. */
static bool leads_to(const struct cs_observed *world, const char *address,
                     struct cs_ow_ref *machine)
{
    *machine = CS_OW_NOBODY;
    if (cs_told_pair(world) != NULL && cs_told_names_role(world, address)) {
        *machine = (struct cs_ow_ref){CS_OW_COMPUTER, cs_told_pair_server(world)};
        return machine->index >= 0;
    }
    if (address == NULL) {
        return true;
    }
    const struct named named = named_by(world, address);
    if (named.node >= 0 || named.server >= 0) {
        *machine = named.node >= 0 ? (struct cs_ow_ref){CS_OW_NODE, named.node}
                                   : (struct cs_ow_ref){CS_OW_COMPUTER, named.server};
        return true;
    }
    return named.role >= 0 && world->resources[named.role].state == CS_OWS_ONLINE;
}

static void find_need(const struct cs_observed *world, struct need *need, const char *name)
{
    need->manager = cs_ow_alike(name, "Management Server");
    need->iis = cs_ow_alike(name, "IIS");
    for (int i = 0; i < need->components.room; i++) {
        need->components.words[i] = 0;
    }
    for (int i = 0; i < world->counts[CS_OW_COMPONENT]; i++) {
        if (is_named(&world->components[i], name) || cs_ow_alike(world->components[i].name, name)) {
            cs_ow_set_add(world->arena, &need->components, i);
        }
    }
}

static const struct cs_ow_needs *needs_of(const struct cs_observed *world, int component)
{
    static const struct cs_ow_needs none = {0};
    struct cs_ow_needs *needs = world->components[component].parsed;
    const char *text = world->components[component].needs;
    if (needs == NULL || needs->revision == world->revision) {
        return needs == NULL ? &none : needs;
    }
    needs->revision = world->revision;
    needs->count = 0;
    needs->iis = false;
    while (*text != '\0') {
        char name[80] = "";
        size_t length = strcspn(text, ",");
        memcpy(name, text, length < sizeof name ? length : sizeof name - 1);
        if (!cs_ow_alike(name, "database")) {
            find_need(world, &needs->list[needs->count], name);
            needs->iis |= needs->list[needs->count++].iis;
        }
        text += length;
        text += strspn(text, ", ");
    }
    return needs;
}

/* Whether some running component answers a need. Nobody known: it is met. */
static bool need_met(const struct cs_observed *world, const struct need *need,
                     const struct cs_ow_copy *of)
{
    bool known = false, manager = need->manager;
    struct cs_ow_ref at = CS_OW_NOBODY;
    if (manager && !leads_to(world, of->address, &at)) {
        return false;
    }
    for (int i = 0; i < world->counts[CS_OW_COMPONENT]; i++) {
        if (!cs_ow_set_has(&need->components, i)) {
            continue;
        }
        known = true;
        struct cs_ow_ref where = need->iis ? of->machine : at;
        int r = world->components[i].resource;
        if (manager && at.index < 0 && r >= 0) { /* the role's name leads to the role's owner */
            int owner = world->groups[world->resources[r].group].owner;
            if (owner < 0 || world->resources[r].state != CS_OWS_ONLINE) {
                continue;
            }
            where = (struct cs_ow_ref){CS_OW_NODE, owner};
        }
        if (has_copy(world, i, CS_OWS_RUNNING, where)) {
            return true;
        }
    }
    return !known && !manager;
}

bool cs_told_account_ok(const struct cs_observed *world)
{
    bool access = !world->cluster.set[CS_OWP_StorageAccess] ||
                  world->cluster.value[CS_OWP_StorageAccess] != 0;
    return access && !world->is_network_service &&
           cs_told_prop(world, &world->cluster, CS_OWP_OnlyLastRegisteredNode) == 0;
}

bool cs_told_one_version(const struct cs_observed *world)
{
    for (int i = 0; i < world->counts[CS_OW_COPY] && world->upgraded != 0; i++) {
        const struct cs_ow_copy *it = &world->copies[i];
        if (it->machine.type == CS_OW_NODE && it->state != CS_OWS_NOT_INSTALLED &&
            cs_told_is_a(world, it->component, CS_OWT_MANAGEMENT_SERVER) &&
            (world->upgraded >> it->machine.index & 1) == 0) {
            return false;
        }
    }
    return true;
}

/* What the Identity Provider does with a certificate that is not valid is another matter. */
static bool hindered(const struct cs_observed *world, const struct cs_ow_copy *copy)
{
    if (!cs_told_is_a(world, copy->component, CS_OWT_IDENTITY_PROVIDER)) {
        return false;
    }
    const struct cs_ow_thing *it = cs_told_thing_of(world, CS_OW_CERTIFICATE, copy->machine);
    return it != NULL && it->state != CS_OWS_VALID;
}

/* What all components need. */
static bool software_can_run(const struct cs_observed *world)
{
    cs_time since = 0;
    struct cs_faults apart = {.types = CS_OF(HOST) | CS_OF(SERVICE) | CS_OF(DISK)};
    for (int i = 0; i < 2 && cs_told_pair(world) != NULL; i++) {
        if (cs_told_pair_host(world, i) == CS_OWS_OFF) { /* like a cluster's node */
            apart.thing = (struct cs_ow_ref){CS_OW_COMPUTER, world->pair->nodes[i].computer};
        }
    }
    return cs_told_nothing_but(world, apart) && !cs_told_old_addresses(world) &&
           cs_told_domain_up(world, &since) && cs_told_one_version(world) &&
           cs_told_account_ok(world);
}

bool cs_told_needs_ok(const struct cs_observed *world, int copy)
{
    const struct cs_ow_copy *it = &world->copies[copy];
    if (it->component < 0 || !cs_told_databases_ok(world, it->component) || hindered(world, it) ||
        !cs_told_answer(world, CS_OWQ_SOFTWARE_CAN_RUN, software_can_run)) {
        return false;
    }
    const struct cs_ow_needs *needs = needs_of(world, it->component);
    for (size_t i = 0; i < needs->count; i++) {
        if (!need_met(world, &needs->list[i], it)) {
            return false;
        }
    }
    return true;
}

/* Whether its component adds nothing to what the text of its needs says. */
static bool has_plain_needs(const struct cs_observed *world, const struct cs_ow_copy *copy)
{
    return copy->component >= 0 && world->components[copy->component].databases.room == 0 &&
           !cs_told_is_a(world, copy->component, CS_OWT_IDENTITY_PROVIDER);
}

bool cs_told_same_needs(const struct cs_observed *world, int copy, int other)
{
    const struct cs_ow_copy *a = &world->copies[copy], *b = &world->copies[other];
    return a->address == b->address && has_plain_needs(world, a) && has_plain_needs(world, b) &&
           world->components[a->component].needs == world->components[b->component].needs &&
           !needs_of(world, a->component)->iis; /* IIS is that of each one's own machine */
}

bool cs_told_software_works(const struct cs_observed *world, struct cs_ow_ref who)
{
    switch ((int)who.type) {
    case CS_OW_CLIENT:
        return world->things[who.type][who.index].state == CS_OWS_WORKING;
    case CS_OW_COMPUTER:
        return cs_told_machine_runs(world, who);
    case CS_OW_DATABASE:
        return world->databases[who.index].state == CS_OWS_DB_ONLINE &&
               !cs_told_is_full(world, who.index) && !world->databases[who.index].refuses_access &&
               !world->databases[who.index].is_inaccessible;
    case CS_OW_INSTANCE:
        return instance_works(world, who.index);
    case CS_OW_COPY:
        return world->copies[who.index].state == CS_OWS_RUNNING ||
               world->copies[who.index].state == CS_OWS_STANDING_IN;
    case CS_OW_COMPONENT:
        return has_copy(world, who.index, CS_OWS_RUNNING, CS_OW_NOBODY) ||
               has_copy(world, who.index, CS_OWS_STANDING_IN, CS_OW_NOBODY);
    default:
        return false;
    }
}

bool cs_told_copy_lives(const struct cs_ow_copy *copy)
{
    return copy->state == CS_OWS_RUNNING || copy->state == CS_OWS_WAITING ||
           copy->state == CS_OWS_STARTING;
}
