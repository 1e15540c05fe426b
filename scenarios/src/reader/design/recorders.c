/* Recording servers: their cameras, and the failover recording servers that protect them. */
#include "models/design/protection.h"

#include "scenarios/src/reader/design/design_reader.h"

enum { CAMERAS_MOST = 100000 }; /* of one recording server */

static const struct {
    const char *name;
    enum cs_component_id type;
} own_members[] = {
    {"HotStandby", CS_C_RECORDING_SERVER},
    {"PrimaryFailoverGroup", CS_C_RECORDING_SERVER},
    {"SecondaryFailoverGroup", CS_C_RECORDING_SERVER},
    {"Cameras", CS_C_RECORDING_SERVER},
    {"Area", CS_C_RECORDING_SERVER},
    {"CameraSite", CS_C_RECORDING_SERVER},
    {"EdgeStorage", CS_C_RECORDING_SERVER},
    {"SecondCopy", CS_C_RECORDING_SERVER},
    {"BitRate", CS_C_RECORDING_SERVER},
    {"RecordedShare", CS_C_RECORDING_SERVER},
    {"VideoStorage", CS_C_FAILOVER_RECORDING_SERVER},
    {"MaxIntake", CS_C_FAILOVER_RECORDING_SERVER},
    {"MergeRate", CS_C_FAILOVER_RECORDING_SERVER},
    {"StandsInFor", CS_C_FAILOVER_RECORDING_SERVER},
};

void cs_check_component_members(struct cs_reader *reader, const cJSON *item,
                                enum cs_component_id type, const char *const *common, size_t count)
{
    enum { COMMON_MOST = 24 };
    const char *allowed[CS_LEN(own_members) + COMMON_MOST];
    size_t n = 0;
    CS_ASSERT(count <= COMMON_MOST);
    for (size_t i = 0; i < CS_LEN(own_members); i++) {
        const cJSON *misplaced = own_members[i].type == type
                                     ? nullptr
                                     : cs_json_member(item, own_members[i].name);
        if (misplaced != nullptr) {
            cs_error_at_key(reader, misplaced, "Only a %s can have \"%s\". Remove it.",
                            cs_component_types[own_members[i].type].name, own_members[i].name);
        }
        if (own_members[i].type == type || misplaced != nullptr) {
            allowed[n++] = own_members[i].name;
        }
    }
    for (size_t i = 0; i < count; i++) {
        allowed[n++] = common[i];
    }
    cs_check_members(reader, item, "a component", allowed, n);
}

/* ---- References ---- */

/* One whose type could not be read has no durations. */
static bool is_a(const struct cs_design_reader *d, int component, enum cs_component_id type)
{
    const struct cs_component *it = &d->design->components[component];
    return it->timings != nullptr && it->type == type && it->name != nullptr;
}

/* Whether the name is that of a computer with such a component; if so, that is an error. */
static bool names_its_computer(struct cs_design_reader *d, const cJSON *item,
                               enum cs_component_id type)
{
    if (!cJSON_IsString(item) ||
        cs_name_index_meant(&d->components, item->valuestring) != CS_NONE) {
        return false;
    }
    for (int i = 0; i < d->design->n_components; i++) {
        const cJSON *computer = cs_json_member(d->component_items[i], "Computer");
        if (is_a(d, i, type) && cJSON_IsString(computer) &&
            cs_same_name(computer->valuestring, item->valuestring)) {
            cs_error(d->reader, item, "%s is a computer, not a component. Did you mean %s?",
                     cs_found_text(d->reader, item), cs_quoted(d->reader, d->components.names[i]));
            return true;
        }
    }
    return false;
}

/* Reads the name of a component of the type; CS_NONE after an error. */
static int read_server(struct cs_design_reader *d, const cJSON *item, enum cs_component_id type)
{
    int server = CS_NONE;
    if (names_its_computer(d, item, type) ||
        !cs_read_reference(d->reader, item, &d->components, &server) ||
        d->design->components[server].timings == nullptr) {
        return CS_NONE;
    }
    if (!is_a(d, server, type)) {
        cs_error(d->reader, item, "%s is not a %s. Choose one.", cs_found_text(d->reader, item),
                 cs_component_types[type].name);
        return CS_NONE;
    }
    return server;
}

/* The first element of a list, or the single name that stands for one; sets their number. */
static const cJSON *first_name(const cJSON *names, int *count)
{
    *count = cJSON_IsArray(names) ? cJSON_GetArraySize(names) : 1;
    return cJSON_IsArray(names) ? names->child : names;
}

/* ---- Failover groups ---- */

static void read_group(struct cs_design_reader *d, const cJSON *item,
                       struct cs_failover_group *groups, int place)
{
    static const char *const keys[] = {"Name", "Servers"};
    struct cs_reader *reader = d->reader;
    bool good = cs_check_members(reader, item, "a failover group", keys, CS_LEN(keys));
    const cJSON *names = cs_json_member(item, "Servers");
    if (names == nullptr) {
        if (good) {
            cs_missing(reader, item, "Servers", "a list of failover recording servers");
        }
        return;
    }
    int count = 0;
    const cJSON *name = first_name(names, &count);
    int16_t *servers = CS_NEW_ARRAY(reader->arena, int16_t, (size_t)count + 1);
    groups[place].servers = servers;
    for (int i = 0; i < count; i++, name = name->next) {
        int server = read_server(d, name, CS_C_FAILOVER_RECORDING_SERVER);
        if (server == CS_NONE) {
            continue;
        }
        int *group = &d->design->components[server].failover_group;
        if (*group == place) {
            cs_error(reader, name, "%s is listed twice. List each server once.",
                     cs_found_text(reader, name));
        } else if (*group != CS_NONE) {
            cs_error(reader, name,
                     "%s is already in failover group %s. A server can be in only one group: "
                     "remove it from one of them.",
                     cs_found_text(reader, name), cs_quoted(reader, groups[*group].name));
        } else if (groups[place].name != nullptr) {
            *group = place;
            servers[groups[place].n_servers++] = (int16_t)server;
        }
    }
}

static void read_groups(struct cs_design_reader *d, const cJSON *list, struct cs_name_index *names)
{
    const cJSON **items = nullptr;
    int count = cs_read_entities(d->reader, list, "failover group", CS_COMPONENTS_MAX, &items,
                                 names);
    struct cs_failover_group *groups = CS_NEW_ARRAY(d->reader->arena, struct cs_failover_group,
                                                    (size_t)count + 1);
    for (int i = 0; i < count; i++) {
        groups[i].name = names->names[i];
        if (cJSON_IsObject(items[i])) {
            read_group(d, items[i], groups, i);
        }
    }
    d->design->xprotect.failover_groups = groups;
    d->design->xprotect.n_failover_groups = count;
}

static const char *group_of(const struct cs_design_reader *d, const struct cs_component *standby)
{
    return cs_quoted(d->reader, d->design->xprotect.failover_groups[standby->failover_group].name);
}

/* ---- The settings of a recording server ---- */

static void read_hot_standby(struct cs_design_reader *d, const cJSON *name, int recorder)
{
    struct cs_reader *reader = d->reader;
    if (cJSON_IsBool(name)) {
        cs_expected(reader, name, "the name of a Failover Recording Server");
        return;
    }
    int standby = read_server(d, name, CS_C_FAILOVER_RECORDING_SERVER);
    if (standby == CS_NONE) {
        return;
    }
    const struct cs_component *it = &d->design->components[standby];
    if (it->failover_group != CS_NONE) {
        cs_error(reader, name,
                 "%s is in failover group %s, so it cannot be a hot standby. Remove it from the "
                 "group, or choose another server.",
                 cs_found_text(reader, name), group_of(d, it));
    } else if (it->is_hot) {
        cs_error(reader, name,
                 "%s is already the hot standby of %s. A hot standby protects one recording "
                 "server: choose another, or share it in a failover group.",
                 cs_found_text(reader, name), d->design->components[it->stands_in_for].name);
    } else {
        cs_make_hot_standby(d->design, standby, recorder,
                            cs_json_member(d->component_items[standby], "TakeoverTime") != nullptr);
    }
}

static void read_failover(struct cs_design_reader *d, int recorder,
                          const struct cs_name_index *names)
{
    struct cs_reader *reader = d->reader;
    const cJSON *item = d->component_items[recorder];
    const cJSON *hot = cs_json_member(item, "HotStandby");
    const cJSON *primary = cs_json_member(item, cs_group_members[CS_PRIMARY_GROUP]);
    const cJSON *secondary = cs_json_member(item, cs_group_members[CS_SECONDARY_GROUP]);
    int groups[CS_GROUP_CHOICES] = {CS_NONE, CS_NONE};
    if (hot != nullptr && (primary != nullptr || secondary != nullptr)) {
        cs_error_at_key(
            reader, hot,
            "A recording server has either a hot standby or failover groups. Remove "
            "\"HotStandby\" or \"%s\".",
            cs_group_members[primary != nullptr ? CS_PRIMARY_GROUP : CS_SECONDARY_GROUP]);
    } else if (hot != nullptr) {
        read_hot_standby(d, hot, recorder);
    } else if (primary == nullptr && secondary != nullptr) {
        cs_error_at_key(reader, secondary,
                        "A secondary failover group requires a primary one. Add "
                        "\"PrimaryFailoverGroup\".");
    } else if (primary == nullptr || !cs_read_reference(reader, primary, names, &groups[0]) ||
               (secondary != nullptr && !cs_read_reference(reader, secondary, names, &groups[1]))) {
        return;
    } else if (groups[0] == groups[1]) {
        cs_error(reader, secondary,
                 "%s is also the primary failover group. Choose another, or remove "
                 "\"SecondaryFailoverGroup\".",
                 cs_found_text(reader, secondary));
    } else {
        d->design->components[recorder].recorder.groups[0] = groups[0];
        d->design->components[recorder].recorder.groups[1] = groups[1];
    }
}

/* ---- "StandsInFor" of a failover recording server ---- */

static void read_protected(struct cs_design_reader *d, const cJSON *name, int standby, bool *listed)
{
    struct cs_reader *reader = d->reader;
    const struct cs_component *all = d->design->components;
    int recorder = read_server(d, name, CS_C_RECORDING_SERVER);
    if (recorder == CS_NONE) {
        return;
    }
    int hot = all[recorder].recorder.hot_standby;
    if (listed[recorder]) {
        cs_error(reader, name, "%s is listed twice. List each recording server once.",
                 cs_found_text(reader, name));
    } else if (all[standby].is_hot && hot != standby) {
        cs_error(reader, name,
                 "%s is the hot standby of %s, so it cannot stand in for %s. Remove "
                 "\"StandsInFor\".",
                 all[standby].name, all[all[standby].stands_in_for].name,
                 cs_found_text(reader, name));
    } else if (hot != standby && cs_has_failover_settings(&all[recorder])) {
        cs_error(reader, name,
                 "%s has \"%s\", so no other server stands in for it. Remove it from "
                 "\"StandsInFor\".",
                 cs_found_text(reader, name),
                 hot != CS_NONE ? "HotStandby" : cs_group_members[CS_PRIMARY_GROUP]);
    }
    listed[recorder] = true;
}

static void read_stands_in(struct cs_design_reader *d, int standby)
{
    struct cs_component *it = &d->design->components[standby];
    const cJSON *names = cs_json_member(d->component_items[standby], "StandsInFor");
    if (names == nullptr) {
        return;
    }
    if (it->failover_group != CS_NONE) {
        cs_error_at_key(d->reader, names,
                        "%s is in failover group %s, so it stands in for the recording servers "
                        "that use this group. Remove \"StandsInFor\".",
                        it->name, group_of(d, it));
        return;
    }
    bool listed[CS_COMPONENTS_MAX] = {false};
    int count = 0;
    const cJSON *name = first_name(names, &count);
    if (count == 0) {
        cs_error(d->reader, names,
                 "The list is empty. Add a recording server, or remove \"StandsInFor\" to stand in "
                 "for all.");
    }
    for (int i = 0; i < count; i++, name = name->next) {
        read_protected(d, name, standby, listed);
    }
    int16_t *pool = CS_NEW_ARRAY(d->reader->arena, int16_t, (size_t)count + 1);
    for (int i = 0; i < d->design->n_components; i++) {
        if (listed[i]) {
            pool[it->n_pool_of++] = (int16_t)i;
        }
    }
    it->pool_of = pool;
    it->stands_in_for = it->n_pool_of == 1 && !it->is_hot ? pool[0] : it->stands_in_for;
}

/* ---- Cameras ---- */

static bool read_second_copy(struct cs_reader *reader, const cJSON *object, bool usual)
{
    const cJSON *item = cs_json_member(object, "SecondCopy");
    bool has = usual;
    return item != nullptr && cs_read_bool(reader, item, &has) ? has : usual;
}

/* Returns whether it has "Cameras". */
static bool read_cameras(struct cs_reader *reader, const cJSON *item, struct cs_recorder *recorder)
{
    const cJSON *area = cs_json_member(item, "Area");
    const cJSON *cameras = cs_json_member(item, "Cameras");
    int64_t count = 0;
    if (area != nullptr && !cs_read_name(reader, area, &recorder->area)) {
        recorder->area = nullptr;
    }
    if (cameras != nullptr &&
        cs_read_integer(reader, cameras, 0, CAMERAS_MOST, "cameras", &count)) {
        recorder->cameras = (int)count;
    }
    return cameras != nullptr;
}

/* A total that leaves a server out would be false. */
static void count_cameras(struct cs_design_reader *d)
{
    struct cs_design *design = d->design;
    int uncounted = CS_NONE;
    bool any = false;
    for (int i = 0; i < design->n_components; i++) {
        struct cs_recorder *recorder = &design->components[i].recorder;
        if (is_a(d, i, CS_C_RECORDING_SERVER)) {
            recorder->camera_site = cs_read_site(d, d->component_items[i], "CameraSite") + 1;
            design->xprotect.places_cameras |= recorder->camera_site > 0;
            bool has = read_cameras(d->reader, d->component_items[i], recorder);
            uncounted = has || uncounted != CS_NONE ? uncounted : i;
            any = any || has || recorder->area != nullptr;
            design->xprotect.cameras += recorder->cameras;
        }
    }
    design->xprotect.counts_cameras = uncounted == CS_NONE && design->xprotect.cameras > 0;
    if (any && uncounted != CS_NONE) {
        cs_warn(d->reader, d->component_items[uncounted],
                "%s has no \"Cameras\", so results name no cameras or areas. Give each recording "
                "server its number.",
                design->components[uncounted].name);
        design->xprotect.cameras = 0;
        for (int i = 0; i < design->n_components; i++) {
            design->components[i].recorder.cameras = 0;
        }
    }
}

static void check_edition(struct cs_design_reader *d, const cJSON *item)
{
    struct cs_xprotect *xprotect = &d->design->xprotect;
    xprotect->lacks_standbys = xprotect->product != nullptr &&
                               !cs_mentions(xprotect->product, "Corporate") &&
                               !cs_mentions(xprotect->product, "Expert");
    if (xprotect->lacks_standbys && xprotect->n_standbys > 0 && d->reader->review == nullptr) {
        cs_warn(d->reader, cs_json_member(item, "Product"),
                "%s has no failover recording servers, so none takes over. Choose XProtect Expert "
                "or Corporate.",
                xprotect->product);
    }
}

void cs_design_read_recorders(struct cs_design_reader *d, const cJSON *xprotect)
{
    struct cs_design *design = d->design;
    struct cs_name_index groups;
    read_groups(d, cs_json_member(xprotect, "FailoverGroups"), &groups);
    const bool has_second_copy = read_second_copy(d->reader, xprotect, false);
    for (int i = 0; i < design->n_components; i++) {
        if (is_a(d, i, CS_C_RECORDING_SERVER)) {
            read_failover(d, i, &groups);
            design->components[i].recorder.has_second_copy = read_second_copy(
                d->reader, d->component_items[i], has_second_copy);
        }
    }
    for (int i = 0; i < design->n_components; i++) {
        if (is_a(d, i, CS_C_FAILOVER_RECORDING_SERVER)) {
            read_stands_in(d, i);
        }
    }
    count_cameras(d);
    cs_standbys_resolve(d->reader->arena, design);
    check_edition(d, xprotect);
    cs_design_read_capacity(d, xprotect);
}
