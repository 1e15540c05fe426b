/* Roles, resources and quorum of a design. */
#include <string.h>

#include "scenarios/src/reader/design/design_reader.h"
#include "scenarios/src/reader/design/state.h"
#include "scenarios/src/reader/expression.h"
#include "scenarios/src/reader/settings.h"
#include "scenarios/src/reader/windows_names.h"

static cs_nodes all_nodes(const struct cs_design *design)
{
    return design->n_nodes >= 64 ? ~(cs_nodes)0 : ((cs_nodes)1 << design->n_nodes) - 1;
}

/* Finds all resources of all roles first, so that expressions can name those that come later. */
static void index_resources(struct cs_design_reader *d)
{
    struct cs_reader *reader = d->reader;
    int n = 0;
    int room = CS_RESOURCES_MAX;
    d->resource_items = CS_NEW_ARRAY(reader->arena, const cJSON *, CS_RESOURCES_MAX + 1);
    d->group_of_resource = CS_NEW_ARRAY(reader->arena, int, CS_RESOURCES_MAX + 1);
    const char **names = CS_NEW_ARRAY(reader->arena, const char *, CS_RESOURCES_MAX + 1);
    for (int g = 0; g < d->design->n_groups; g++) {
        const cJSON *list = cs_json_member(d->group_items[g], "Resources");
        if (list == nullptr || !cs_is_list(reader, list, "resources")) {
            continue;
        }
        for (const cJSON *item = list->child; item != nullptr; item = item->next) {
            if (n == room) {
                cs_error(reader, item, "The design has too many resources. The maximum is %d.",
                         CS_RESOURCES_MAX);
                g = d->design->n_groups;
                break;
            }
            d->resource_items[n] = item;
            d->group_of_resource[n] = g;
            if (cs_is_object(reader, item, "a resource") &&
                !cs_read_name_member(reader, item, &names[n])) {
                names[n] = nullptr;
            }
            n++;
        }
    }
    d->design->n_resources = n;
    cs_name_index_init(&d->resources, reader->arena, "resource", names, n);
    d->resources.incomplete = d->resources.count < n || d->groups.incomplete;
    cs_name_index_unique(reader, &d->resources, d->resource_items);
}

static int find_resource(void *context, const char *name)
{
    return cs_name_index_find(context, name);
}

/* The resources of one role, to name them in a message. */
static const char *const *names_in_group(struct cs_design_reader *d, int group, size_t *count)
{
    *count = 0;
    if (cs_diags_full(d->reader->diags)) {
        return nullptr; /* nobody will read it */
    }
    const char **list = CS_NEW_ARRAY(d->reader->arena, const char *,
                                     (size_t)d->design->n_resources + 1);
    for (int i = 0; i < d->design->n_resources; i++) {
        if (d->group_of_resource[i] == group && d->resources.names[i] != nullptr) {
            list[(*count)++] = d->resources.names[i];
        }
    }
    return list;
}

static void collect_providers(struct cs_design_reader *d, const cJSON *item,
                              struct cs_resource *resource)
{
    bool *named = CS_NEW_ARRAY(d->reader->arena, bool, (size_t)d->design->n_resources + 1);
    int16_t *providers = CS_NEW_ARRAY(d->reader->arena, int16_t,
                                      (size_t)resource->postfix_length + 1);
    for (int i = 0; i < resource->postfix_length; i++) {
        if (resource->postfix[i] >= 0) {
            named[resource->postfix[i]] = true;
        }
    }
    for (int i = 0; i < d->design->n_resources; i++) {
        if (!named[i]) {
            continue;
        }
        providers[resource->n_providers++] = (int16_t)i;
        if (d->group_of_resource[i] != resource->group) {
            size_t count = 0;
            const char *const *list = names_in_group(d, resource->group, &count);
            const char *name = d->resources.names[i];
            cs_error(
                d->reader, item,
                "%s belongs to another group. A resource can only depend on resources of its own "
                "group: %s.",
                cs_quoted(d->reader, name), cs_diag_list(d->reader->arena, list, count));
        }
    }
    resource->providers = providers;
}

static void read_expression(struct cs_design_reader *d, const cJSON *item,
                            struct cs_resource *resource)
{
    struct cs_reader *reader = d->reader;
    struct cs_expression expression;
    if (!cJSON_IsString(item)) {
        cs_expected(reader, item, "a dependency expression, such as \"([A] and [B])\"");
        return;
    }
    if (cs_expression_read(reader->arena, item->valuestring, find_resource, &d->resources,
                           &expression)) {
        resource->expression = expression.length > 0 ? cs_keep(reader, item->valuestring) : nullptr;
        resource->postfix = expression.postfix;
        resource->postfix_length = expression.length;
        collect_providers(d, item, resource);
        return;
    }
    if (expression.unknown != nullptr && d->resources.incomplete) {
        cs_diags_follow(reader->diags);
        return;
    }
    size_t count = 0;
    const char *const *list = names_in_group(d, resource->group, &count);
    if (expression.unknown != nullptr) {
        cs_unknown_name(
            reader, item, "resource", expression.unknown,
            cs_arena_printf(reader->arena, "The group has no resource %s.%s%s Resources: %s.",
                            cs_quoted(reader, expression.unknown),
                            cs_odd_character(reader, expression.unknown, list, count),
                            cs_meant(reader, cs_nearest(expression.unknown, list, count)),
                            cs_diag_list(reader->arena, list, count)));
        return;
    }
    cs_expected(reader, item, "%s at character %zu", expression.expected, expression.character);
}

static void read_disk_of(struct cs_design_reader *d, const cJSON *item,
                         struct cs_resource *resource)
{
    const cJSON *disk = cs_json_member(item, "Disk");
    bool is_disk = cs_types[resource->type].class == CS_CLASS_DISK;
    if (disk != nullptr && !is_disk) {
        cs_error_at_key(d->reader, disk,
                        "Only a Physical Disk resource can have \"Disk\". Remove it.");
    } else if (is_disk && disk == nullptr) {
        cs_missing(d->reader, item, "Disk", "the name of the shared disk");
    } else if (is_disk && cs_read_reference(d->reader, disk, &d->disks, &resource->disk)) {
        for (const struct cs_resource *other = d->design->resources; other < resource; other++) {
            if (other->disk == resource->disk && other->name != nullptr) {
                cs_error(d->reader, disk, "Resource %s already uses disk %s. Choose another disk.",
                         other->name, cs_found_text(d->reader, disk));
            }
        }
    }
}

/* The only network whose subnet holds the address; CS_NONE when there is none or more than one. */
static int network_of_address(const struct cs_design *design, uint32_t number)
{
    int found = CS_NONE;
    for (int i = 0; i < design->n_networks; i++) {
        if (design->networks[i].address != nullptr && design->networks[i].mask != nullptr &&
            cs_in_subnet(&design->networks[i], number)) {
            if (found != CS_NONE) {
                return CS_NONE;
            }
            found = i;
        }
    }
    return found;
}

static void check_address_network(struct cs_design_reader *d, const cJSON *network_item,
                                  const cJSON *address_item, const struct cs_resource *resource,
                                  uint32_t number)
{
    const struct cs_network *network = &d->design->networks[resource->network];
    const char *name = network->name != nullptr ? network->name : "the network";
    if (network->props[CS_P_ROLE].value != 3) {
        cs_objection(d->reader, CS_K_NET_CLIENT_ROLE,
                     network_item != nullptr ? network_item : address_item,
                     "Clients cannot reach %s: network %s has Role %lld",
                     resource->name != nullptr ? resource->name : "the address", name,
                     (long long)network->props[CS_P_ROLE].value);
    }
    if (address_item == nullptr || resource->address == nullptr) {
        return;
    }
    if (!cs_in_subnet(network, number)) {
        cs_objection(d->reader, CS_K_NET_ADDRESS_OUTSIDE, address_item,
                     "%s (%s) is outside the subnet %s, mask %s", resource->address,
                     resource->name != nullptr ? resource->name : "resource", network->address,
                     network->mask);
    }
    for (int node = 0; node < d->design->n_nodes; node++) {
        if (network->addresses[node] != nullptr &&
            cs_address_number(network->addresses[node]) == number) {
            cs_objection(d->reader, CS_K_NET_ADDRESS_TWICE, address_item,
                         "%s and node %s have the same address: %s",
                         resource->name != nullptr ? resource->name : "A resource",
                         d->nodes.names[node], resource->address);
        }
    }
    for (const struct cs_resource *other = d->design->resources; other < resource; other++) {
        if (other->address != nullptr && other->network == resource->network &&
            other->name != nullptr && cs_address_number(other->address) == number) {
            cs_objection(d->reader, CS_K_NET_ADDRESS_TWICE, address_item,
                         "%s and %s have the same address: %s", other->name,
                         resource->name != nullptr ? resource->name : "a resource",
                         resource->address);
        }
    }
}

static void read_network_of(struct cs_design_reader *d, const cJSON *item,
                            struct cs_resource *resource)
{
    const cJSON *network = cs_json_member(item, "Network");
    const cJSON *address = cs_json_member(item, "Address");
    enum cs_class class = cs_types[resource->type].class;
    uint32_t number = 0;
    if (address != nullptr && class != CS_CLASS_ADDRESS) {
        cs_error_at_key(d->reader, address,
                        "Only an IP Address resource can have \"Address\". Remove it.");
    } else if (address != nullptr &&
               !cs_read_address(d->reader, address, &resource->address, &number)) {
        resource->address = nullptr;
    }
    if (class != CS_CLASS_ADDRESS && class != CS_CLASS_WITNESS) {
        if (network != nullptr) {
            cs_error_at_key(d->reader, network,
                            "Only an IP Address or a witness can have \"Network\". Remove it.");
        }
        return;
    }
    if (network != nullptr) {
        if (!cs_read_reference(d->reader, network, &d->networks, &resource->network)) {
            return;
        }
    } else if (resource->address != nullptr) {
        resource->network = network_of_address(d->design, number);
    }
    if (resource->network == CS_NONE) {
        cs_missing(d->reader, item, "Network", "the name of the network %s",
                   class == CS_CLASS_ADDRESS ? "of the address" : "that leads to the witness");
    } else if (class == CS_CLASS_ADDRESS) {
        check_address_network(d, network, address, resource, number);
    }
}

/* Properties that one type of resource alone has. */
static void check_own_properties(struct cs_design_reader *d, const cJSON *item,
                                 const struct cs_resource *resource)
{
    struct cs_reader *reader = d->reader;
    for (int i = 0; i < CS_PROPS; i++) {
        const cJSON *member = cs_json_member(item, cs_props[i].name);
        if (member == nullptr || cs_prop_fits(i, resource->type)) {
            continue;
        }
        if (strcmp(cs_resource_type_name(resource), cs_types[cs_props[i].owner].name) == 0) {
            if (cs_lists_unknown_group(d->root)) {
                return; /* the error is in that list */
            }
            cs_error_at_key(reader, member,
                            "\"%s\" needs the replicas of this group. List them in "
                            "\"AvailabilityGroups\" of \"SqlServer\".",
                            member->string);
        } else {
            cs_error_at_key(reader, member,
                            "Only a resource of type %s can have \"%s\"; this one is of type %s. "
                            "Remove it.",
                            cs_types[cs_props[i].owner].name, member->string,
                            cs_resource_type_name(resource));
        }
    }
}

static void read_dns_name(struct cs_reader *reader, const cJSON *item, struct cs_resource *resource)
{
    const cJSON *name = cs_json_member(item, "DnsName");
    if (name == nullptr) {
        return;
    }
    if (cs_types[resource->type].class != CS_CLASS_NAME) {
        cs_error_at_key(reader, name,
                        "Only a Network Name resource can have \"DnsName\". Remove it.");
    } else if (cs_read_name(reader, name, &resource->dns_name)) {
        cs_check_host_name(reader, item, "DnsName", resource->dns_name);
    }
}

static void read_resource_members(struct cs_design_reader *d, const cJSON *item,
                                  struct cs_resource *resource)
{
    struct cs_reader *reader = d->reader;
    cs_read_settings(reader, item, CS_SCOPE_RESOURCE, d->design->windows, resource->props,
                     resource->timings);
    read_disk_of(d, item, resource);
    read_network_of(d, item, resource);
    check_own_properties(d, item, resource);
    read_dns_name(reader, item, resource);
    const cJSON *service = cs_json_member(item, "ServiceName");
    if (service != nullptr && cs_types[resource->type].class != CS_CLASS_SERVICE) {
        cs_error_at_key(reader, service,
                        "A resource of type %s has no Windows service. Remove \"ServiceName\".",
                        cs_resource_type_name(resource));
    } else {
        cs_read_text_member(reader, item, "ServiceName", &resource->service);
    }
}

static void read_resource(struct cs_design_reader *d, int number)
{
    static const char *const own[] = {"Name",           "ResourceType", "Disk",
                                      "Network",        "Address",      "DependencyExpression",
                                      "PossibleOwners", "ServiceName",  "DnsName"};
    struct cs_reader *reader = d->reader;
    struct cs_resource *resource = &d->design->resources[number];
    const cJSON *item = d->resource_items[number];
    *resource = (struct cs_resource){.name = d->resources.names[number],
                                     .group = d->group_of_resource[number],
                                     .disk = CS_NONE,
                                     .network = CS_NONE,
                                     .account = CS_NONE};
    resource->possible_owners = all_nodes(d->design);
    resource->props = cs_default_settings(reader->arena, CS_SCOPE_RESOURCE, d->design->windows);
    resource->type = CS_TYPE_GENERIC_SERVICE;
    resource->timings = cs_default_timings(reader->arena, CS_SCOPE_RESOURCE,
                                           CS_TYPE_GENERIC_SERVICE);
    if (!cJSON_IsObject(item)) {
        return;
    }
    size_t count = 0;
    const char *const *allowed = cs_allowed_names(reader->arena, own, CS_LEN(own),
                                                  CS_SCOPE_RESOURCE, &count);
    cs_check_members(reader, item, "a resource", allowed, count);
    const char *name = resource->name;
    if (name != nullptr && strpbrk(name, "[]") != nullptr) {
        cs_error(reader, cs_json_member(item, "Name"),
                 "A resource name cannot contain brackets. Remove them.");
    }
    bool is_group = cs_is_listed_group(d->root, name) &&
                    cs_is_keyword(cs_json_member(item, "ResourceType"),
                                  cs_types[CS_TYPE_AVAILABILITY_GROUP].name);
    enum cs_type_id type = is_group ? CS_TYPE_AVAILABILITY_GROUP
                                    : cs_read_resource_type(reader, item, &resource->other_type);
    if (type != CS_TYPES) {
        resource->type = type;
        /* A group whose replicas aren't described is as fast as any other. */
        const bool is_like_group = cs_same_name(resource->other_type,
                                                cs_types[CS_TYPE_AVAILABILITY_GROUP].name);
        resource->timings = cs_default_timings(reader->arena, CS_SCOPE_RESOURCE,
                                               is_like_group ? CS_TYPE_AVAILABILITY_GROUP : type);
        read_resource_members(d, item, resource);
    }
    const cJSON *expression = cs_json_member(item, "DependencyExpression");
    if (expression != nullptr) {
        read_expression(d, expression, resource);
    }
    const cJSON *owners = cs_json_member(item, "PossibleOwners");
    if (owners != nullptr && cs_read_mask(reader, owners, &d->nodes, &resource->possible_owners) &&
        resource->possible_owners == 0) {
        cs_error(reader, owners, "The list is empty. Add the name of at least one node.");
    }
}

static void read_class_names(struct cs_reader *reader, const cJSON *list, struct cs_group *group)
{
    if (!cs_is_list(reader, list, "class names")) {
        return;
    }
    int n = 0;
    const char **names = CS_NEW_ARRAY(reader->arena, const char *,
                                      (size_t)cJSON_GetArraySize(list) + 1);
    for (const cJSON *item = list->child; item != nullptr; item = item->next) {
        if (cs_read_name(reader, item, &names[n])) {
            n++;
        }
    }
    group->anti_affinity = names;
    group->n_anti_affinity = n;
}

static void read_group_links(struct cs_design_reader *d, const cJSON *item, struct cs_group *group)
{
    struct cs_reader *reader = d->reader;
    int16_t *places = nullptr;
    const cJSON *preferred = cs_json_member(item, "PreferredOwners");
    if (preferred != nullptr &&
        !cs_read_references(reader, preferred, &d->nodes, &places, &group->n_preferred)) {
        group->n_preferred = 0; /* some were read before the mistake */
    }
    group->preferred = group->n_preferred > 0 ? places : nullptr;
    const cJSON *depends_on = cs_json_member(item, "DependsOn");
    if (depends_on != nullptr && d->design->windows < CS_WIN_2016) {
        cs_error_at_key(reader, depends_on,
                        "\"DependsOn\" requires Windows Server 2016 or later. The cluster runs %s.",
                        cs_windows_name(d->design->windows));
    } else if (depends_on != nullptr &&
               !cs_read_references(reader, depends_on, &d->groups, &places, &group->n_depends_on)) {
        group->n_depends_on = 0;
    }
    group->depends_on = group->n_depends_on > 0 ? places : nullptr;
    const cJSON *owner = cs_json_member(item, "OwnerNode");
    if (owner != nullptr && !cs_read_reference(reader, owner, &d->nodes, &group->initial_owner)) {
        group->initial_owner = CS_NONE;
    }
    const cJSON *classes = cs_json_member(item, "AntiAffinityClassNames");
    if (classes != nullptr) {
        read_class_names(reader, classes, group);
    }
    /* Failback goes to a preferred owner: without one the setting does nothing. */
    const cJSON *failback = cs_json_member(item, cs_props[CS_P_AUTO_FAILBACK_TYPE].name);
    if (group->props[CS_P_AUTO_FAILBACK_TYPE].value == 1 && group->n_preferred == 0 &&
        failback != nullptr) {
        cs_objection(reader, CS_K_POLICY_FAILBACK_OWNER, failback,
                     "Role %s cannot fail back: it has no preferred owner",
                     group->name != nullptr ? group->name : "?");
    }
}

static void read_group(struct cs_design_reader *d, int number)
{
    static const char *const own[] = {
        "Name",        "PreferredOwners", "OwnerNode", "AntiAffinityClassNames", "DependsOn",
        "IsCoreGroup", "Planned",         "Resources", "PreferredSite"};
    struct cs_reader *reader = d->reader;
    struct cs_group *group = &d->design->groups[number];
    const cJSON *item = d->group_items[number];
    *group = (struct cs_group){.name = d->groups.names[number], .initial_owner = CS_NONE};
    group->props = cs_default_settings(reader->arena, CS_SCOPE_GROUP, d->design->windows);
    if (!cJSON_IsObject(item)) {
        return;
    }
    size_t count = 0;
    const char *const *allowed = cs_allowed_names(reader->arena, own, CS_LEN(own), CS_SCOPE_GROUP,
                                                  &count);
    cs_check_members(reader, item, "a group", allowed, count);
    cs_read_settings(reader, item, CS_SCOPE_GROUP, d->design->windows, group->props, nullptr);
    group->is_core = group->name != nullptr && cs_compare_names(group->name, "Cluster Group") == 0;
    const cJSON *core = cs_json_member(item, "IsCoreGroup");
    if (core != nullptr && !cs_read_bool(reader, core, &group->is_core)) {
        group->is_core = false;
    }
    for (int i = 0; group->is_core && i < number; i++) {
        if (d->design->groups[i].is_core) {
            cs_error(reader, core != nullptr ? core : item,
                     "A cluster has one core group, and %s already is the core group.",
                     d->groups.names[i] != nullptr ? d->groups.names[i] : "another one");
        }
    }
    const cJSON *planned = cs_json_member(item, "Planned");
    if (planned != nullptr && cs_read_bool(reader, planned, &group->planned) && group->planned &&
        group->is_core) {
        cs_error(
            reader, planned,
            "The cluster creates the core group itself, so it cannot be \"Planned\". Remove it.");
    }
    read_group_links(d, item, group);
}

void cs_design_read_roles(struct cs_design_reader *d, const cJSON *root)
{
    struct cs_design *design = d->design;
    const cJSON *list = cs_json_member(root, "Groups");
    design->n_groups = cs_read_entities(d->reader, list, "group", CS_GROUPS_MAX, &d->group_items,
                                        &d->groups);
    design->groups = CS_NEW_ARRAY(d->reader->arena, struct cs_group, (size_t)design->n_groups + 1);
    for (int i = 0; i < design->n_groups; i++) {
        read_group(d, i);
    }
    index_resources(d);
    design->resources = CS_NEW_ARRAY(d->reader->arena, struct cs_resource,
                                     (size_t)design->n_resources + 1);
    for (int i = 0; i < design->n_resources; i++) {
        read_resource(d, i);
    }
}

static void check_witness_resource(struct cs_design_reader *d, const cJSON *item)
{
    struct cs_design *design = d->design;
    const struct cs_resource *witness = &design->resources[design->witness];
    static const enum cs_type_id wanted[CS_QUORUM_TYPES] = {
        [CS_QUORUM_NODE_MAJORITY] = CS_TYPES,
        [CS_QUORUM_DISK] = CS_TYPE_PHYSICAL_DISK,
        [CS_QUORUM_FILE_SHARE] = CS_TYPE_FILE_SHARE_WITNESS,
        [CS_QUORUM_CLOUD] = CS_TYPE_CLOUD_WITNESS,
        [CS_QUORUM_DISK_ONLY] = CS_TYPE_PHYSICAL_DISK,
    };
    enum cs_type_id type = wanted[design->quorum_type];
    if (type != CS_TYPES && witness->type != type) {
        cs_error(d->reader, item, "%s requires a resource of type %s; %s is of type %s.",
                 cs_quorum_type_name(design->quorum_type), cs_types[type].name,
                 cs_found_text(d->reader, item), cs_resource_type_name(witness));
    }
    if (!design->groups[witness->group].is_core) {
        cs_error(d->reader, item,
                 "%s is not in the core group. Choose a resource of \"Cluster Group\".",
                 cs_found_text(d->reader, item));
    }
}

/* The resource of the core group that already stands for what the quorum names; CS_NONE. */
static int listed_witness(const struct cs_design *design)
{
    for (int i = 0; i < design->n_resources; i++) {
        const struct cs_resource *resource = &design->resources[i];
        if (!design->groups[resource->group].is_core) {
            continue;
        }
        bool is_disk = design->witness_disk != CS_NONE && resource->disk == design->witness_disk;
        bool is_other = design->witness_network != CS_NONE &&
                        resource->network == design->witness_network &&
                        cs_types[resource->type].class == CS_CLASS_WITNESS;
        if (is_disk || is_other) {
            return i;
        }
    }
    return CS_NONE;
}

/* A disk that votes belongs to the core group alone. */
static void check_witness_disk(struct cs_design_reader *d, const cJSON *item)
{
    const struct cs_design *design = d->design;
    for (int i = 0; i < design->n_resources && design->witness_disk != CS_NONE; i++) {
        const struct cs_resource *resource = &design->resources[i];
        if (resource->disk == design->witness_disk && !design->groups[resource->group].is_core &&
            resource->name != nullptr) {
            cs_objection(d->reader, CS_K_QUORUM_WITNESS_ROLE, item,
                         "The witness disk %s also belongs to role %s (resource %s)",
                         design->disks[design->witness_disk].name,
                         design->groups[resource->group].name, resource->name);
        }
    }
}

static void read_witness(struct cs_design_reader *d, const cJSON *quorum)
{
    struct cs_design *design = d->design;
    const cJSON *resource = cs_json_member(quorum, "QuorumResource");
    const cJSON *disk = cs_json_member(quorum, "Disk");
    const cJSON *network = cs_json_member(quorum, "Network");
    const cJSON *given = resource != nullptr ? resource : disk != nullptr ? disk : network;
    const char *type = cs_quorum_type_name(design->quorum_type);
    bool on_disk = design->quorum_type == CS_QUORUM_DISK ||
                   design->quorum_type == CS_QUORUM_DISK_ONLY;
    if (design->quorum_type == CS_QUORUM_NODE_MAJORITY) {
        if (given != nullptr) {
            cs_error_at_key(d->reader, given,
                            "QuorumType %s has no witness. Remove \"%s\", or choose another type.",
                            type, given->string);
        }
        return;
    }
    const cJSON *wrong = on_disk ? network : disk;
    if (wrong != nullptr) {
        cs_error_at_key(d->reader, wrong, "QuorumType %s requires \"%s\" instead of \"%s\".", type,
                        on_disk ? "Disk" : "Network", wrong->string);
        return;
    }
    if (resource != nullptr) {
        if (cs_read_reference(d->reader, resource, &d->resources, &design->witness)) {
            check_witness_resource(d, resource);
        }
    } else if (given == nullptr) {
        cs_error(d->reader, quorum,
                 "QuorumType %s requires a witness. Add \"QuorumResource\" or \"%s\".", type,
                 on_disk ? "Disk" : "Network");
    } else if (cs_read_reference(d->reader, given, on_disk ? &d->disks : &d->networks,
                                 on_disk ? &design->witness_disk : &design->witness_network)) {
        design->witness = listed_witness(design);
        check_witness_disk(d, given);
    }
}

/* The type that Windows prints as "Majority": its witness tells which one it is. False after an
 * error when it does not. */
static bool majority_type(struct cs_design_reader *d, const cJSON *type, const cJSON *quorum,
                          size_t *choice)
{
    const cJSON *resource = cs_json_member(quorum, "QuorumResource");
    bool has_disk = resource != nullptr || cs_json_member(quorum, "Disk") != nullptr;
    *choice = has_disk ? CS_QUORUM_DISK : CS_QUORUM_NODE_MAJORITY;
    if (cJSON_IsString(resource)) {
        int place = cs_name_index_find(&d->resources, resource->valuestring);
        enum cs_type_id its = place != CS_NONE ? d->design->resources[place].type : CS_TYPES;
        *choice = its == CS_TYPE_FILE_SHARE_WITNESS ? CS_QUORUM_FILE_SHARE
                  : its == CS_TYPE_CLOUD_WITNESS    ? CS_QUORUM_CLOUD
                                                    : CS_QUORUM_DISK;
    } else if (!has_disk && cs_json_member(quorum, "Network") != nullptr) {
        cs_error(d->reader, type,
                 "\"Majority\" doesn't say what kind of witness is on the network. Use "
                 "\"NodeAndFileShareMajority\" or \"NodeAndCloudMajority\".");
        return false;
    }
    return true;
}

/* Reads "QuorumType": one of `names`, or what Get-ClusterQuorum prints, or its number. */
static bool read_quorum_type(struct cs_design_reader *d, const cJSON *quorum,
                             const char *const *names, size_t *choice)
{
    const cJSON *type = cs_json_member(quorum, "QuorumType");
    bool is_number = cJSON_IsNumber(type) && d->design->windows >= CS_WIN_2016;
    if (cs_is_keyword(type, cs_quorum_majority) ||
        (is_number && type->valuedouble == CS_QUORUM_NUMBER_MAJORITY)) {
        return majority_type(d, type, quorum, choice);
    }
    if (is_number && type->valuedouble == CS_QUORUM_NUMBER_DISK_ONLY) {
        *choice = CS_QUORUM_DISK_ONLY;
        cs_warn(d->reader, type,
                "2 is read as DiskOnly, as in Get-ClusterQuorum, but other tools count "
                "differently. Write the name, such as \"DiskOnly\" or \"NodeAndDiskMajority\".");
        return true;
    }
    if (cJSON_IsNumber(type)) {
        cs_error(d->reader, type,
                 "%s is not a known quorum type: only 1 (Majority) and 2 (DiskOnly) are, since "
                 "Windows Server 2016. Write the name: %s.",
                 cs_found_text(d->reader, type),
                 cs_diag_list(d->reader->arena, names, CS_QUORUM_TYPES));
        return false;
    }
    return cs_read_choice(d->reader, type, "a quorum type", names, CS_QUORUM_TYPES, choice);
}

void cs_design_read_quorum(struct cs_design_reader *d, const cJSON *root)
{
    static const char *const allowed[] = {"QuorumType", "QuorumResource", "Disk", "Network",
                                          "SharePath",  "FaultDomain",    "State"};
    static const char *const states[] = {"Online", "Failed"};
    const char *names[CS_QUORUM_TYPES];
    for (size_t i = 0; i < CS_QUORUM_TYPES; i++) {
        names[i] = cs_quorum_type_name((enum cs_quorum_type)i);
    }
    const cJSON *quorum = cs_json_member(root, "Quorum");
    if (quorum == nullptr && d->design->lacks_cluster) {
        d->knows_quorum_type = true; /* NodeMajority */
        return;
    }
    if (quorum == nullptr) {
        cs_missing(d->reader, root, "Quorum", "an object with the QuorumType (%s)",
                   cs_diag_list(d->reader->arena, names, CS_QUORUM_TYPES));
        return;
    }
    if (!cs_is_object(d->reader, quorum, "the quorum")) {
        return;
    }
    cs_check_members(d->reader, quorum, "the quorum", allowed, CS_LEN(allowed));
    d->design->is_witness_found_failed = cs_read_found_state(d->reader, quorum, states,
                                                             CS_LEN(states)) > 0;
    const cJSON *type = cs_json_member(quorum, "QuorumType");
    size_t choice = 0;
    if (type == nullptr) {
        cs_missing(d->reader, quorum, "QuorumType", "a quorum type (%s)",
                   cs_diag_list(d->reader->arena, names, CS_QUORUM_TYPES));
        return;
    }
    if (!read_quorum_type(d, quorum, names, &choice)) {
        return;
    }
    d->design->quorum_type = (enum cs_quorum_type)choice;
    d->knows_quorum_type = true;
    if (choice == CS_QUORUM_CLOUD && d->design->windows < CS_WIN_2016) {
        cs_objection(d->reader, CS_K_QUORUM_CLOUD, type,
                     "A cloud witness requires Windows Server 2016 or later; the cluster runs %s",
                     cs_windows_name(d->design->windows));
    }
    read_witness(d, quorum);
}
