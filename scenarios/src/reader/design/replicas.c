/* "AvailabilityGroups" of "SqlServer". A… are the facts of availability-facts.md. */
#include <stdlib.h>
#include <string.h>

#include "models/sql/hosting.h"
#include "scenarios/src/reader/design/design_reader.h"
#include "scenarios/src/reader/design/state.h"
#include "scenarios/src/reader/settings.h"

bool cs_is_listed_group(const cJSON *root, const char *resource)
{
    const cJSON *item = nullptr;
    cJSON_ArrayForEach(item,
                       cs_json_member(cs_json_member(root, "SqlServer"), "AvailabilityGroups"))
    {
        if (resource != nullptr &&
            cs_same_name(cs_text_at(cs_json_member(item, "Resource")), resource)) {
            return true;
        }
    }
    return false;
}

bool cs_lists_unknown_group(const cJSON *root)
{
    int unknown = cJSON_GetArraySize(
        cs_json_member(cs_json_member(root, "SqlServer"), "AvailabilityGroups"));
    for (const cJSON *role = cJSON_GetArrayItem(cs_json_member(root, "Groups"), 0);
         role != nullptr && unknown > 0; role = role->next) {
        for (const cJSON *it = cJSON_GetArrayItem(cs_json_member(role, "Resources"), 0);
             it != nullptr; it = it->next) {
            unknown -= cs_is_listed_group(root, cs_text_at(cs_json_member(it, "Name"))) &&
                       cs_same_name(cs_text_at(cs_json_member(it, "ResourceType")),
                                    cs_types[CS_TYPE_AVAILABILITY_GROUP].name);
        }
    }
    return unknown > 0;
}

/* Whether "Version" names a year before this one. */
static bool is_before(const struct cs_sql *sql, long year)
{
    const char *digits = sql->version == nullptr ? nullptr : strstr(sql->version, "20");
    long given = digits == nullptr ? 0 : strtol(digits, nullptr, 10);
    return given >= 2000 && given < year;
}

/* ---- Replicas ---- */

/* False if the member is missing or wrong; else whether it is the first of the two. */
static bool read_mode(struct cs_reader *reader, const cJSON *item, const char *key,
                      const char *const names[2], bool *is_first)
{
    const cJSON *member = cs_json_member(item, key);
    size_t choice = 0;
    if (member == nullptr) {
        cs_missing(reader, item, key, "\"%s\" or \"%s\"", names[0], names[1]);
        return false;
    }
    bool is_read = cs_read_choice(reader, member, "a mode", names, 2, &choice);
    *is_first = is_read && choice == 0;
    return is_read;
}

/* False if its node is not known. */
static bool read_replica(struct cs_design_reader *d, const cJSON *item, struct cs_replica *replica)
{
    static const char *const own[] = {"Node",      "AvailabilityMode", "FailoverMode",
                                      "HasLogins", "SuspendedFor",     "State"};
    static const char *const states[] = {"Resumed", "Suspended"};
    static const char *const commits[] = {"SYNCHRONOUS_COMMIT", "ASYNCHRONOUS_COMMIT"};
    static const char *const failovers[] = {"AUTOMATIC", "MANUAL"};
    struct cs_reader *reader = d->reader;
    if (!cs_is_object(reader, item, "a replica")) {
        return false;
    }
    cs_check_members(reader, item, "a replica", own, CS_LEN(own));
    bool knows_mode = read_mode(reader, item, "AvailabilityMode", commits,
                                &replica->is_synchronous);
    if (read_mode(reader, item, "FailoverMode", failovers, &replica->is_automatic) && knows_mode &&
        replica->is_automatic && !replica->is_synchronous) {
        cs_error(reader, cs_json_member(item, "FailoverMode"),
                 "Automatic failover needs synchronous commit. Choose \"MANUAL\", or set "
                 "\"AvailabilityMode\" to \"SYNCHRONOUS_COMMIT\".");
    }
    const cJSON *logins = cs_json_member(item, "HasLogins");
    bool has_logins = true;
    replica->lacks_logins = logins != nullptr && cs_read_bool(reader, logins, &has_logins) &&
                            !has_logins;
    const cJSON *suspended = cs_json_member(item, "SuspendedFor");
    if (suspended != nullptr &&
        !cs_read_duration(reader, suspended, 0, 3650 * CS_DAY, &replica->suspended_for)) {
        replica->suspended_for = 0;
    }
    replica->is_found_suspended = cs_read_found_state(reader, item, states, CS_LEN(states)) > 0;
    if (replica->is_found_suspended && !reader->is_as_found) {
        replica->suspended_for = 0;
    } else if (replica->is_found_suspended && replica->suspended_for == 0) {
        replica->suspended_for = CS_SECOND;
    }
    const cJSON *node = cs_json_member(item, "Node");
    if (node == nullptr) {
        cs_missing(reader, item, "Node", "the name of the node that has the replica");
    }
    return node != nullptr && cs_read_reference(reader, node, &d->nodes, &replica->node);
}

static void check_counts(struct cs_design_reader *d, const cJSON *list,
                         const struct cs_availability_group *group)
{
    const struct cs_sql *sql = &d->design->sql;
    int most = is_before(sql, 2019) ? CS_MOST_SYNCHRONOUS_BEFORE_2019 : CS_MOST_SYNCHRONOUS;
    int synchronous = 0;
    int automatic = 0;
    for (int k = 0; k < group->n_replicas; k++) {
        synchronous += group->replicas[k].is_synchronous;
        automatic += group->replicas[k].is_automatic;
    }
    if (sql->edition == CS_EDITION_STANDARD && group->n_replicas > CS_MOST_BASIC) {
        cs_error(d->reader, list,
                 "The group has %d replicas, but a Basic group of Standard edition has at most 2. "
                 "Remove replicas, or set \"Edition\" to \"Enterprise\".",
                 group->n_replicas);
    } else if (synchronous > most) {
        cs_error(d->reader, list,
                 "The group has %d synchronous replicas, but this version of SQL Server allows %d. "
                 "Set the others to \"ASYNCHRONOUS_COMMIT\".",
                 synchronous, most);
    } else if (automatic > CS_MOST_AUTOMATIC_BEFORE_2016 && is_before(sql, 2016)) {
        cs_error(d->reader, list,
                 "The group has %d replicas with automatic failover, but this version of SQL "
                 "Server allows 2. Set the others to \"MANUAL\".",
                 automatic);
    }
}

/* False unless all have a node of their own. */
static bool read_replicas(struct cs_design_reader *d, const cJSON *item,
                          struct cs_availability_group *group)
{
    const cJSON *list = cs_json_member(item, "Replicas");
    const cJSON **items = nullptr;
    int count = cs_read_items(d->reader, list, "replica", nullptr, CS_REPLICAS_MAX, &items);
    if (list == nullptr) {
        cs_missing(d->reader, item, "Replicas", "the list of replicas, the primary first");
    } else if (cJSON_IsArray(list) && list->child == nullptr) {
        cs_error(d->reader, list, "The list is empty. Add at least one replica.");
    }
    for (int k = 0; k < count; k++) {
        struct cs_replica replica = {0};
        if (!read_replica(d, items[k], &replica)) {
            continue;
        }
        if (cs_replica_on(group, replica.node) != CS_NONE) {
            cs_error(d->reader, cs_json_member(items[k], "Node"),
                     "The group already has a replica on this node. Choose another node.");
            continue;
        }
        group->replicas[group->n_replicas++] = replica;
    }
    check_counts(d, list, group);
    return count > 0 && group->n_replicas == count;
}

/* ---- The resource and its role ---- */

static void check_version(struct cs_design_reader *d, int resource, enum cs_prop_id property,
                          long year)
{
    const cJSON *member = cs_json_member(d->resource_items[resource], cs_props[property].name);
    if (d->design->resources[resource].props[property].value != 0 &&
        is_before(&d->design->sql, year)) {
        cs_error(d->reader, member, "\"%s\" needs SQL Server %ld or later. Remove it.",
                 cs_props[property].name, year);
    }
}

static void check_settings(struct cs_design_reader *d, const struct cs_availability_group *group)
{
    const cJSON *item = d->resource_items[group->resource];
    const struct cs_setting *props = d->design->resources[group->resource].props;
    const char *required = cs_props[CS_P_REQUIRED_SECONDARIES].name;
    check_version(d, group->resource, CS_P_DB_FAILOVER, 2016);
    check_version(d, group->resource, CS_P_REQUIRED_SECONDARIES, 2017);
    if (props[CS_P_REQUIRED_SECONDARIES].value >= group->n_replicas) {
        cs_expected(d->reader, cs_json_member(item, required),
                    "at most %d, the number of secondary replicas", group->n_replicas - 1);
    }
    if (props[CS_P_FAILURE_CONDITION_LEVEL].value == 0) {
        cs_expected(d->reader, cs_json_member(item, "FailureConditionLevel"),
                    "a level from 1 to 5: an availability group has no level 0");
    }
    if (cs_json_member(item, "PossibleOwners") != nullptr) {
        cs_error_at_key(d->reader, cs_json_member(item, "PossibleOwners"),
                        "SQL Server sets the possible owners of an availability group from the "
                        "modes of its replicas. Remove \"PossibleOwners\".");
    }
}

static void place_role(struct cs_design_reader *d, struct cs_availability_group *group)
{
    struct cs_resource *resource = &d->design->resources[group->resource];
    struct cs_group *role = &d->design->groups[resource->group];
    const cJSON *item = d->group_items[resource->group];
    if (role->initial_owner == CS_NONE) {
        role->initial_owner = group->replicas[0].node;
    }
    group->primary = cs_replica_on(group, role->initial_owner);
    if (group->primary == CS_NONE) {
        group->primary = 0;
        role->initial_owner = CS_NONE; /* no second error about its owners */
        cs_error(d->reader, cs_json_member(item, "OwnerNode"),
                 "This node has no replica of the availability group. Choose one that has.");
    }
    if (role->planned || role->is_core) {
        cs_error(d->reader, item,
                 "An availability group needs a role of its own that exists. Move its resource to "
                 "such a role.");
    }
    group->replicas[group->primary].suspended_for = 0; /* only secondaries are suspended */
    resource->possible_owners = cs_automatic_owners(group, group->primary);
    for (int i = 0; i < resource->n_providers; i++) {
        if (d->design->resources[resource->providers[i]].type == CS_TYPE_NETWORK_NAME) {
            group->listener = resource->providers[i];
        }
    }
}

static bool read_resource(struct cs_design_reader *d, const cJSON *item,
                          struct cs_availability_group *group)
{
    const cJSON *name = cs_json_member(item, "Resource");
    int r = CS_NONE;
    if (name == nullptr) {
        cs_missing(d->reader, item, "Resource", "the name of the group's cluster resource");
    }
    if (name == nullptr || !cs_read_reference(d->reader, name, &d->resources, &r)) {
        return false;
    }
    const struct cs_resource *resource = &d->design->resources[r];
    if (resource->type != CS_TYPE_AVAILABILITY_GROUP) {
        cs_error(d->reader, name, "%s is of type %s. Choose a resource of type %s.",
                 cs_found_text(d->reader, name), cs_resource_type_name(resource),
                 cs_types[CS_TYPE_AVAILABILITY_GROUP].name);
        return false;
    }
    if (cs_availability_group_in(d->design, resource->group) != CS_NONE) {
        cs_error(d->reader, name,
                 "The role of %s already has an availability group. Give each group its own role.",
                 cs_found_text(d->reader, name));
        return false;
    }
    group->resource = r;
    return true;
}

/* ---- Databases ---- */

static void read_members(struct cs_design_reader *d, const cJSON *item, int place)
{
    struct cs_sql *sql = &d->design->sql;
    const cJSON *list = cs_json_member(item, "Databases");
    int16_t *members = nullptr;
    int count = 0;
    if (list == nullptr) {
        cs_missing(d->reader, item, "Databases", "the names of the databases in the group");
    }
    if (list == nullptr || !cs_read_references(d->reader, list, &d->databases, &members, &count)) {
        return;
    }
    if (count == 0) {
        cs_error(d->reader, list, "The list is empty. Add the name of at least one database.");
    } else if (count > 1 && sql->edition == CS_EDITION_STANDARD) {
        cs_error(d->reader, list,
                 "The group has %d databases, but a Basic group of Standard edition has one. Give "
                 "each database its own group, or set \"Edition\" to \"Enterprise\".",
                 count);
    }
    for (int i = 0; i < count; i++) {
        struct cs_database *database = &sql->databases[members[i]];
        if (database->group != CS_NONE) {
            cs_error(d->reader, list,
                     "Database %s is already in another group. Remove it from one.",
                     database->name);
        } else if (cs_is_system_database(database->name)) {
            cs_error(d->reader, list,
                     "%s is a system database, which can't be in a group. Remove it.",
                     database->name);
        }
        database->group = place;
    }
}

/* ---- The list ---- */

static bool check_edition(struct cs_design_reader *d, const cJSON *list)
{
    const struct cs_sql *sql = &d->design->sql;
    const char *lacking = nullptr;
    if (sql->edition == CS_EDITION_EXPRESS) {
        lacking = "SQL Server Express has no availability groups. Choose another \"Edition\".";
    } else if (is_before(sql, 2012)) {
        lacking = "Availability groups need SQL Server 2012 or later. Change \"Version\".";
    } else if (sql->edition == CS_EDITION_STANDARD && is_before(sql, 2016)) {
        lacking = "Standard edition has availability groups from SQL Server 2016. Change "
                  "\"Version\" or \"Edition\".";
    }
    if (lacking != nullptr) {
        cs_error_at_key(d->reader, list, "%s", lacking);
    }
    return lacking == nullptr;
}

/* Clients look for all that has no listener of its own under the first one. */
static void share_listener(struct cs_design_reader *d)
{
    struct cs_sql *sql = &d->design->sql;
    int first = 0;
    while (first < sql->n_groups && sql->groups[first].listener == CS_NONE) {
        first++;
    }
    for (int g = 0; first < sql->n_groups && g < sql->n_groups; g++) {
        if (sql->groups[g].listener == CS_NONE) {
            sql->groups[g].listener = sql->groups[first].listener;
        }
    }
    for (int i = 0; i < sql->n_databases; i++) {
        if (sql->databases[i].group == CS_NONE) {
            sql->databases[i].local_to = sql->groups[0].replicas[sql->groups[0].primary].node;
        }
    }
}

void cs_design_read_availability(struct cs_design_reader *d, const cJSON *item)
{
    static const char *const own[] = {"Resource", "Databases", "Replicas"};
    struct cs_sql *sql = &d->design->sql;
    const cJSON *list = cs_json_member(item, "AvailabilityGroups");
    const cJSON **items = nullptr;
    if (list == nullptr || !check_edition(d, list)) {
        return;
    }
    int count = cs_read_items(d->reader, list, "availability group", nullptr, CS_DATABASES_MAX,
                              &items);
    if (cJSON_IsArray(list) && list->child == nullptr) {
        cs_error(d->reader, list, "The list is empty. Add at least one availability group.");
    }
    sql->groups = CS_NEW_ARRAY(d->reader->arena, struct cs_availability_group, (size_t)count + 1);
    for (int i = 0; i < count; i++) {
        struct cs_availability_group group = {.listener = CS_NONE};
        if (!cs_is_object(d->reader, items[i], "an availability group")) {
            continue;
        }
        cs_check_members(d->reader, items[i], "an availability group", own, CS_LEN(own));
        bool has_resource = read_resource(d, items[i], &group);
        if (read_replicas(d, items[i], &group) && has_resource) {
            check_settings(d, &group);
            place_role(d, &group);
            read_members(d, items[i], sql->n_groups);
            sql->groups[sql->n_groups++] = group;
        }
    }
    if (count > 0 && sql->n_groups == count) {
        share_listener(d);
    }
}
