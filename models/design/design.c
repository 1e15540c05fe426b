/* models/design/design.c: the tables of properties, durations, types and verbs, and what follows
 * from a design's own words. */
#include "models/design/design.h"

#include "models/actions/hazards.h"
#include "models/sql/hosting.h"

#include <string.h>

#define UNIT_(unit)     CS_UNIT_##unit
#define PROV_DOCUMENTED CS_PROV_DEFAULT
#define PROV_MEASURED   CS_PROV_MEASURED
#define PROV_ASSUMED    CS_PROV_ASSUMED
#define PROV_DERIVED    CS_PROV_DERIVED

#define ABSENT          CS_ABSENT
#define UNLIMITED       CS_UNLIMITED

const struct cs_prop cs_props[CS_PROPS] = {
#define LINE(scope, owner, name, unit, least, most, d2008r2, d2012, d2012r2, d2016, d2019, d2022,  \
             provenance, source, meaning)                                                          \
    {scope,                                                                                        \
     owner,                                                                                        \
     name,                                                                                         \
     CS_UNIT_##unit,                                                                               \
     least,                                                                                        \
     most,                                                                                         \
     {d2008r2, d2012, d2012r2, d2016, d2019, d2022, d2022},                                        \
     PROV_##provenance,                                                                            \
     source,                                                                                       \
     meaning},
#define PROP(scope, id, ...)   LINE(CS_SCOPE_##scope, CS_TYPES, __VA_ARGS__)
#define PRIVATE(type, id, ...) LINE(CS_SCOPE_RESOURCE, CS_TYPE_##type, __VA_ARGS__)
#include "models/design/props.def"
};

#define CS_DIST_IN_MS_BY_TYPE CS_DIST_IN_MS_CONSTANT
#define BY_TYPE_MOSTLY_QUICK  false
#define BY_TYPE_BY_TYPE       true
#define BY_TYPE_UNIFORM       false
#define BY_TYPE_TRIANGULAR    false
#define BY_TYPE_CONSTANT      false

const struct cs_timing cs_timings[CS_TIMINGS] = {
#define TIMING(scope, id, name, family, a, b, c, source, meaning)                                  \
    {CS_SCOPE_##scope, name, CS_DIST_IN_MS(family, a, b, c), BY_TYPE_##family, source, meaning},
#include "models/design/timings.def"
};

const struct cs_step cs_steps[CS_STEPS] = {
#define STEP(verb, id, what, family, a, b, c, source)                                              \
    {CS_V_##verb, what, CS_DIST_IN_MS(family, a, b, c), source},
#include "models/actions/procedures.def"
};

const char *cs_windows_name(enum cs_windows version)
{
    static const char *const names[CS_WINDOWS] = {"2008 R2", "2012", "2012 R2", "2016",
                                                  "2019",    "2022", "2025"};
    CS_ASSERT(version < CS_WINDOWS);
    return names[version];
}

const char *cs_provenance_name(enum cs_provenance provenance)
{
    static const char *const names[] = {"default", "given", "measured", "assumed", "derived"};
    CS_ASSERT(provenance < CS_LEN(names));
    return names[provenance];
}

const char *cs_quorum_type_name(enum cs_quorum_type type)
{
    static const char *const names[CS_QUORUM_TYPES] = {"NodeMajority", "NodeAndDiskMajority",
                                                       "NodeAndFileShareMajority",
                                                       "NodeAndCloudMajority", "DiskOnly"};
    CS_ASSERT(type < CS_QUORUM_TYPES);
    return names[type];
}

const char *cs_edition_name(enum cs_edition edition)
{
    static const char *const names[CS_EDITIONS] = {"Express", "Standard", "Enterprise",
                                                   "Developer"};
    CS_ASSERT(edition < CS_EDITIONS);
    return names[edition];
}

const char *cs_diagnostic_name(int diagnostic)
{
    static const char *const names[CS_DIAGNOSTICS] = {"system", "resource", "query_processing",
                                                      "io_subsystem", "events"};
    CS_ASSERT(diagnostic >= 0 && diagnostic < CS_DIAGNOSTICS);
    return names[diagnostic];
}

const char *cs_diagnosis_name(int diagnosis)
{
    static const char *const names[CS_DIAGNOSES] = {"unknown", "clean", "warning", "error"};
    CS_ASSERT(diagnosis >= 0 && diagnosis < CS_DIAGNOSES);
    return names[diagnosis];
}

const char *cs_resource_type_name(const struct cs_resource *resource)
{
    return resource->other_type != nullptr ? resource->other_type : cs_types[resource->type].name;
}

/* The defaults of heartbeats, quorum and restarts: they decide outages, and earlier versions of
 * Windows have changed some. */
static bool needs_confirmation(enum cs_prop_id property)
{
    static const enum cs_prop_id all[] = {
        CS_P_SAME_SUBNET_DELAY,        CS_P_SAME_SUBNET_THRESHOLD,
        CS_P_CROSS_SUBNET_DELAY,       CS_P_CROSS_SUBNET_THRESHOLD,
        CS_P_CROSS_SITE_DELAY,         CS_P_CROSS_SITE_THRESHOLD,
        CS_P_CLUS_SVC_HANG_TIMEOUT,    CS_P_HANG_RECOVERY_ACTION,
        CS_P_DYNAMIC_QUORUM,           CS_P_QUORUM_ARBITRATION_TIME_MAX,
        CS_P_WITNESS_RESTART_INTERVAL, CS_P_FAILOVER_THRESHOLD,
        CS_P_FAILOVER_PERIOD,          CS_P_RESTART_THRESHOLD,
        CS_P_RESTART_PERIOD,           CS_P_RETRY_PERIOD};
    for (size_t i = 0; i < CS_LEN(all); i++) {
        if (all[i] == property) {
            return true;
        }
    }
    return false;
}

struct cs_setting cs_default_setting(enum cs_prop_id property, enum cs_windows version)
{
    const struct cs_prop *prop = &cs_props[property];
    struct cs_setting setting = {prop->defaults[version], prop->provenance, prop->source};
    bool captured = property == CS_P_CLUS_SVC_HANG_TIMEOUT || property == CS_P_RESTART_PERIOD ||
                    property == CS_P_RETRY_PERIOD;
    if (version == CS_WIN_2022 && captured) {
        setting.provenance = CS_PROV_MEASURED;
        setting.source =
            "observed on one new cluster of Windows Server 2022 (test data of "
            "prometheus-community/windows_exporter); Microsoft documents another value";
    }
    if (version == CS_WIN_2025 && needs_confirmation(property)) {
        setting.provenance = CS_PROV_ASSUMED;
        setting.source = "the default of Windows Server 2022; not confirmed for 2025";
    }
    return setting;
}

struct cs_setting *cs_default_settings(struct cs_arena *arena, enum cs_scope scope,
                                       enum cs_windows version)
{
    struct cs_setting *settings = CS_NEW_ARRAY(arena, struct cs_setting, CS_PROPS);
    for (int i = 0; i < CS_PROPS; i++) {
        settings[i] = cs_default_setting((enum cs_prop_id)i, version);
        if (cs_props[i].scope != scope) {
            settings[i].value = CS_ABSENT;
        }
    }
    return settings;
}

struct cs_duration *cs_default_timings(struct cs_arena *arena, enum cs_scope scope,
                                       enum cs_type_id type)
{
    struct cs_duration *timings = CS_NEW_ARRAY(arena, struct cs_duration, CS_TIMINGS);
    for (int i = 0; i < CS_TIMINGS; i++) {
        if (cs_timings[i].scope != scope) {
            continue;
        }
        struct cs_dist dist = cs_timings[i].fallback;
        if (i == CS_T_ONLINE_TIME || i == CS_T_OFFLINE_TIME) {
            CS_ASSERT(type < CS_TYPES);
            dist = i == CS_T_ONLINE_TIME ? cs_types[type].online : cs_types[type].offline;
        }
        timings[i] = (struct cs_duration){
            .dist = dist, .provenance = CS_PROV_ASSUMED, .source = cs_timings[i].source};
    }
    return timings;
}

struct cs_duration *cs_component_timings(struct cs_arena *arena, enum cs_component_id type)
{
    struct cs_duration *timings = cs_default_timings(arena, CS_SCOPE_COMPONENT, CS_TYPES);
    timings[CS_T_START_TIME].dist = cs_component_types[type].start;
    timings[CS_T_RECONNECT_TIME].dist = cs_component_types[type].reconnect;
    return timings;
}

/* ---- Addresses ---- */

/* Whether two texts of these lengths are the same, whatever the case of letters. */
static bool same_text(const char *a, size_t a_length, const char *b, size_t b_length)
{
    bool same = a_length == b_length;
    for (size_t i = 0; same && i < a_length; i++) {
        same = cs_ascii_lower(a[i]) == cs_ascii_lower(b[i]);
    }
    return same;
}

static bool is_host(const char *name, const char *host, size_t length)
{
    return name != nullptr && same_text(name, length, host, length) && name[length] == '\0';
}

/* What of a Network Name resource's name is its DNS name, by its place in `name`. */
static const char *dns_part(const struct cs_design *design, const struct cs_resource *resource,
                            size_t *length)
{
    if (resource->dns_name != nullptr || resource->name == nullptr) {
        *length = resource->dns_name == nullptr ? 0 : strlen(resource->dns_name);
        return resource->dns_name;
    }
    bool core = resource->group >= 0 && resource->group < design->n_groups &&
                design->groups[resource->group].is_core;
    if (core && design->name != nullptr) {
        *length = strlen(design->name);
        return design->name;
    }
    const char *open = strrchr(resource->name, '(');
    const char *close = open == nullptr ? nullptr : strchr(open, ')');
    if (close != nullptr && close > open + 1) {
        *length = (size_t)(close - open) - 1;
        return open + 1;
    }
    *length = strlen(resource->name);
    return resource->name;
}

const char *cs_dns_name(const struct cs_design *design, int resource, struct cs_arena *arena)
{
    size_t length = 0;
    const char *part = dns_part(design, &design->resources[resource], &length);
    return part == nullptr ? nullptr : cs_arena_text(arena, part, length);
}

static bool find_host(const struct cs_design *design, const char *host, size_t length,
                      struct cs_address *address)
{
    for (int r = 0; r < design->n_resources; r++) {
        const struct cs_resource *resource = &design->resources[r];
        size_t dns_length = 0;
        bool name = cs_types[resource->type].class == CS_CLASS_NAME;
        const char *dns = name ? dns_part(design, resource, &dns_length) : resource->address;
        dns_length = name || dns == nullptr ? dns_length : strlen(dns);
        bool same = dns != nullptr && same_text(dns, dns_length, host, length);
        if (same && length > 0) {
            address->resource = r;
            return true;
        }
    }
    for (int n = 0; n < design->n_nodes; n++) {
        bool same = is_host(design->nodes[n].name, host, length);
        for (int k = 0; k < design->n_networks; k++) {
            same = same || is_host(design->networks[k].addresses[n], host, length);
        }
        if (same) {
            address->node = n;
            return true;
        }
    }
    for (int i = 0; i < design->n_computers; i++) {
        if (is_host(design->computers[i].name, host, length) ||
            is_host(design->computers[i].address, host, length)) {
            address->computer = i;
            return true;
        }
    }
    const struct cs_failover_pair *pair = &design->pair;
    address->is_virtual = pair->present && (is_host(pair->name, host, length) ||
                                            is_host(pair->address, host, length));
    address->computer = address->is_virtual ? pair->computers[CS_PRIMARY] : CS_NONE;
    return address->is_virtual;
}

struct cs_address cs_address_resolve(const struct cs_design *design, const char *text)
{
    struct cs_address address = {
        .text = text, .resource = CS_NONE, .node = CS_NONE, .computer = CS_NONE};
    if (text == nullptr) {
        return address;
    }
    const char *host = strstr(text, "//");
    host = host == nullptr ? text + strspn(text, "\\") : host + 2;
    size_t length = strcspn(host, ":/\\");
    size_t label = strcspn(host, ".:/\\");
    if (!find_host(design, host, length, &address)) {
        (void)find_host(design, host, label, &address);
    }
    return address;
}

/* ---- What follows from the rest ---- */

static int core_group(const struct cs_design *design)
{
    for (int g = 0; g < design->n_groups; g++) {
        if (design->groups[g].is_core) {
            return g;
        }
    }
    return CS_NONE;
}

static int add_core_group(struct cs_design *design, struct cs_arena *arena)
{
    struct cs_group *groups = CS_NEW_ARRAY(arena, struct cs_group, (size_t)design->n_groups + 1);
    if (design->n_groups > 0) {
        memcpy(groups, design->groups, (size_t)design->n_groups * sizeof *groups);
    }
    groups[design->n_groups] = (struct cs_group){
        .name = "Cluster Group",
        .is_core = true,
        .props = cs_default_settings(arena, CS_SCOPE_GROUP, design->windows),
        .initial_owner = CS_NONE,
    };
    design->groups = groups;
    return design->n_groups++;
}

static const char *witness_name(const struct cs_design *design)
{
    switch (design->quorum_type) {
    case CS_QUORUM_FILE_SHARE:
        return "File Share Witness";
    case CS_QUORUM_CLOUD:
        return "Cloud Witness";
    case CS_QUORUM_DISK:
    case CS_QUORUM_DISK_ONLY:
    case CS_QUORUM_NODE_MAJORITY:
    case CS_QUORUM_TYPES:
        break;
    }
    return "Witness Disk";
}

static enum cs_type_id witness_type(const struct cs_design *design)
{
    switch (design->quorum_type) {
    case CS_QUORUM_FILE_SHARE:
        return CS_TYPE_FILE_SHARE_WITNESS;
    case CS_QUORUM_CLOUD:
        return CS_TYPE_CLOUD_WITNESS;
    case CS_QUORUM_DISK:
    case CS_QUORUM_DISK_ONLY:
    case CS_QUORUM_NODE_MAJORITY:
    case CS_QUORUM_TYPES:
        break;
    }
    return CS_TYPE_PHYSICAL_DISK;
}

static void add_witness(struct cs_design *design, struct cs_arena *arena, int group)
{
    struct cs_resource *resources = CS_NEW_ARRAY(arena, struct cs_resource,
                                                 (size_t)design->n_resources + 1);
    if (design->n_resources > 0) {
        memcpy(resources, design->resources, (size_t)design->n_resources * sizeof *resources);
    }
    enum cs_type_id type = witness_type(design);
    cs_nodes all = design->n_nodes == CS_NODES_MAX ? ~(cs_nodes)0
                                                   : ((cs_nodes)1 << design->n_nodes) - 1;
    resources[design->n_resources] = (struct cs_resource){
        .name = witness_name(design),
        .type = type,
        .group = group,
        .props = cs_default_settings(arena, CS_SCOPE_RESOURCE, design->windows),
        .timings = cs_default_timings(arena, CS_SCOPE_RESOURCE, type),
        .disk = design->witness_disk,
        .network = design->witness_network,
        .account = CS_NONE,
        .possible_owners = all,
    };
    design->resources = resources;
    design->witness = design->n_resources++;
}

static void list_resources_of_groups(struct cs_design *design, struct cs_arena *arena)
{
    for (int g = 0; g < design->n_groups; g++) {
        struct cs_group *group = &design->groups[g];
        int16_t *list = CS_NEW_ARRAY(arena, int16_t, (size_t)design->n_resources + 1);
        group->n_resources = 0;
        for (int r = 0; r < design->n_resources; r++) {
            if (design->resources[r].group == g) {
                list[group->n_resources++] = (int16_t)r;
            }
        }
        group->resources = list;
    }
}

static void list_dependents(struct cs_design *design, struct cs_arena *arena)
{
    int *counts = CS_NEW_ARRAY(arena, int, (size_t)design->n_resources + 1);
    for (int r = 0; r < design->n_resources; r++) {
        for (int i = 0; i < design->resources[r].n_providers; i++) {
            counts[design->resources[r].providers[i]]++;
        }
    }
    for (int p = 0; p < design->n_resources; p++) {
        int16_t *list = CS_NEW_ARRAY(arena, int16_t, (size_t)counts[p] + 1);
        design->resources[p].dependents = list;
        design->resources[p].n_dependents = 0;
    }
    for (int r = 0; r < design->n_resources; r++) {
        for (int i = 0; i < design->resources[r].n_providers; i++) {
            struct cs_resource *provider = &design->resources[design->resources[r].providers[i]];
            ((int16_t *)(uintptr_t)provider->dependents)[provider->n_dependents++] = (int16_t)r;
        }
    }
}

static bool spans_subnets(const struct cs_design *design, const struct cs_resource *name)
{
    uint32_t networks = 0;
    for (int i = 0; i < name->n_providers; i++) {
        const struct cs_resource *address = &design->resources[name->providers[i]];
        if (address->type == CS_TYPE_IP_ADDRESS) {
            networks |= 1U << address->network;
        }
    }
    return (networks & (networks - 1)) != 0;
}

/* SQL Server's setup changes the default of its network name if that is in several subnets. */
static void register_all_addresses(struct cs_design *design)
{
    for (int r = 0; r < design->n_resources; r++) {
        const struct cs_resource *sql = &design->resources[r];
        for (int i = 0; cs_types[sql->type].purpose == CS_PURPOSE_ENGINE && i < sql->n_providers;
             i++) {
            const struct cs_resource *name = &design->resources[sql->providers[i]];
            struct cs_setting *all = &name->props[CS_P_REGISTER_ALL_PROVIDERS_IP];
            if (name->type == CS_TYPE_NETWORK_NAME && all->provenance == CS_PROV_DEFAULT &&
                spans_subnets(design, name)) {
                *all = (struct cs_setting){
                    1, CS_PROV_DERIVED,
                    "the default of SQL Server in several subnets; facts 7.4.c"};
            }
        }
    }
}

bool cs_prop_fits(int property, enum cs_type_id type)
{
    enum cs_type_id owner = cs_props[property].owner;
    return owner == CS_TYPES || owner == type ||
           (owner == CS_TYPE_SQL_SERVER && type == CS_TYPE_AVAILABILITY_GROUP);
}

bool cs_cannot_exist(const struct cs_design *design, int resource)
{
    return design->resources[resource].type == CS_TYPE_SQL_SERVER_AGENT &&
           design->sql.edition == CS_EDITION_EXPRESS &&
           cs_sql_role(design) == design->resources[resource].group;
}

static void mark_system_databases(struct cs_sql *sql)
{
    for (int d = 0; d < sql->n_databases; d++) {
        struct cs_database *it = &sql->databases[d];
        it->is_tempdb = cs_same_name(it->name, "tempdb");
        it->is_system = it->is_tempdb || cs_same_name(it->name, "master") ||
                        cs_same_name(it->name, "model");
    }
}

/* The first node of the role's preferred site that runs and may own all of it; CS_NONE. */
static int first_in_preferred_site(const struct cs_design *design, int g)
{
    const struct cs_group *group = &design->groups[g];
    cs_nodes owners = ~(cs_nodes)0;
    for (int i = 0; i < group->n_resources; i++) {
        owners &= design->resources[group->resources[i]].possible_owners;
    }
    for (int n = 0; n < design->n_nodes; n++) {
        if ((owners >> n & 1) != 0 && !design->nodes[n].starts_off &&
            cs_domain_within(design, cs_machine_domain(design, n), cs_preferred_site(design, g))) {
            return n;
        }
    }
    return CS_NONE;
}

static void start_in_preferred_sites(struct cs_design *design)
{
    for (int g = 0; g < design->n_groups; g++) {
        struct cs_group *group = &design->groups[g];
        if (group->initial_owner == CS_NONE && group->n_preferred == 0) {
            group->initial_owner = first_in_preferred_site(design, g);
        }
    }
}

void cs_design_complete(struct cs_design *design, struct cs_arena *arena)
{
    int core = core_group(design);
    if (core == CS_NONE) {
        core = add_core_group(design, arena);
    }
    bool wants_witness = design->quorum_type != CS_QUORUM_NODE_MAJORITY;
    if (wants_witness && design->witness == CS_NONE) {
        add_witness(design, arena, core);
    }
    list_resources_of_groups(design, arena);
    list_dependents(design, arena);
    for (int r = 0; r < design->n_resources; r++) {
        if (cs_types[design->resources[r].type].class == CS_CLASS_NAME) {
            design->resources[r].dns_name = cs_dns_name(design, r, arena);
        }
    }
    register_all_addresses(design);
    start_in_preferred_sites(design);
    mark_system_databases(&design->sql);
    if (design->hazards == nullptr) {
        design->hazards = cs_default_hazards(arena, design, &design->n_hazards);
        design->reaction = cs_default_reaction();
        design->forcing_delay = CS_FORCING_DELAY;
        design->update_time = CS_UPDATE_TIME;
    }
}

bool cs_is_bare_cluster(const struct cs_design *design)
{
    return design->n_resources == 0 && !design->lacks_cluster;
}

bool cs_is_degraded(const struct cs_design *design)
{
    bool is = design->is_witness_found_failed;
    for (int i = 0; i < design->n_networks; i++) {
        is = is || design->networks[i].found_failed != 0;
    }
    for (int n = 0; n < design->n_nodes; n++) {
        is = is || design->nodes[n].found != CS_FOUND_UP;
    }
    for (int g = 0; g < design->sql.n_groups; g++) {
        for (int k = 0; k < design->sql.groups[g].n_replicas; k++) {
            is = is || design->sql.groups[g].replicas[k].is_found_suspended;
        }
    }
    return is;
}
