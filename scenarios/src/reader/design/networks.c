/* Networks of a design, and the interfaces on them. */
#include <string.h>

#include "scenarios/src/reader/design/design_reader.h"
#include "scenarios/src/reader/design/state.h"
#include "scenarios/src/reader/settings.h"
#include "sim/base/spelling.h"

/* Reads four numbers of 0 to 255 between points, without leading zeros. */
static bool read_quad(const char *text, uint32_t *number)
{
    *number = 0;
    for (int part = 0; part < 4; part++) {
        unsigned value = 0;
        const char *first = text;
        while (*text >= '0' && *text <= '9' && text - first < 3) {
            value = value * 10 + (unsigned)(*text++ - '0');
        }
        if (text == first || value > 255 || (*first == '0' && text - first > 1)) {
            return false;
        }
        *number = (*number << 8) | value;
        if (part < 3 && *text++ != '.') {
            return false;
        }
    }
    return *text == '\0';
}

/* The mask of "/24"; false when the text is no prefix length. */
static bool read_prefix_length(const char *text, uint32_t *mask)
{
    uint64_t bits = 0;
    if (text[0] != '/' || text[1] < '0' || (text[1] == '0' && text[2] != '\0') ||
        !cs_whole_read(text + 1, 32, &bits)) {
        return false;
    }
    *mask = bits == 0 ? 0 : UINT32_MAX << (32 - bits);
    return true;
}

static const char *quad_text(struct cs_arena *arena, uint32_t number)
{
    return cs_arena_printf(arena, "%u.%u.%u.%u", number >> 24, number >> 16 & 255,
                           number >> 8 & 255, number & 255);
}

/* Reads "255.255.255.0" or "/24"; keeps it in the first of these spellings. */
static bool read_mask(struct cs_reader *reader, const cJSON *item, const char **text,
                      uint32_t *mask)
{
    const char *found = cs_text_at(item);
    if (!read_prefix_length(found, mask) &&
        (!read_quad(found, mask) || (~*mask & (~*mask + 1)) != 0)) {
        cs_expected(reader, item, "a subnet mask, such as \"255.255.0.0\" or \"/16\"");
        return false;
    }
    *text = quad_text(reader->arena, *mask);
    return true;
}

/* Reports an address with its prefix length, "10.20.0.0/16": the mask is a member of its own. */
static bool has_prefix_length(struct cs_reader *reader, const cJSON *item)
{
    const char *slash = strchr(item->valuestring, '/');
    uint32_t ignored = 0;
    uint32_t mask = 0;
    if (slash == nullptr || !read_prefix_length(slash, &mask)) {
        return false;
    }
    const char *address = cs_arena_text(reader->arena, item->valuestring,
                                        (size_t)(slash - item->valuestring));
    if (!read_quad(address, &ignored)) {
        return false;
    }
    cs_error(reader, item,
             "The mask is not part of the address. Use \"%s\", and in the network "
             "\"AddressMask\": \"%s\".",
             address, quad_text(reader->arena, mask));
    return true;
}

bool cs_read_address(struct cs_reader *reader, const cJSON *item, const char **text,
                     uint32_t *number)
{
    if (!cJSON_IsString(item) || !read_quad(item->valuestring, number)) {
        if (!cJSON_IsString(item) || !has_prefix_length(reader, item)) {
            cs_expected(reader, item, "an IPv4 address, such as \"10.0.0.213\"");
        }
        return false;
    }
    *text = cs_keep(reader, item->valuestring);
    return true;
}

uint32_t cs_address_number(const char *text)
{
    uint32_t number = 0;
    return text != nullptr && (read_quad(text, &number) || read_prefix_length(text, &number))
               ? number
               : 0;
}

bool cs_in_subnet(const struct cs_network *network, uint32_t address)
{
    if (network->address == nullptr || network->mask == nullptr) {
        return true;
    }
    uint32_t mask = cs_address_number(network->mask);
    return (address & mask) == (cs_address_number(network->address) & mask);
}

static void read_subnet(struct cs_reader *reader, const cJSON *item, struct cs_network *network)
{
    const cJSON *address = cs_json_member(item, "Address");
    const cJSON *mask = cs_json_member(item, "AddressMask");
    uint32_t number = 0;
    uint32_t bits = 0;
    bool known = address != nullptr && cs_read_address(reader, address, &network->address, &number);
    if (mask != nullptr && !read_mask(reader, mask, &network->mask, &bits)) {
        known = false;
    }
    if (address != nullptr && mask == nullptr) {
        cs_missing(reader, item, "AddressMask", "the subnet mask of the address");
    } else if (known && network->mask != nullptr && (number & ~bits) != 0) {
        cs_objection(reader, CS_K_NET_SUBNET, address,
                     "%s is not a network address: the mask is %s", network->address,
                     network->mask);
    }
    const cJSON *gateway = cs_json_member(item, "Gateway");
    const char *ignored = nullptr;
    if (gateway != nullptr && cs_read_address(reader, gateway, &ignored, &number)) {
        network->has_gateway = true;
        if (!cs_in_subnet(network, number)) {
            cs_objection(reader, CS_K_NET_GATEWAY_OUTSIDE, gateway,
                         "The gateway %s is outside the subnet %s, mask %s", ignored,
                         network->address, network->mask);
        }
    }
}

/* The cluster uses one adapter of a node in each subnet (X205): here, the first. */
static void ignore_interface(struct cs_design_reader *d, const cJSON *item,
                             const struct cs_network *network, int node)
{
    const char *finding = cs_arena_printf(
        d->reader->arena, "Node %s has two interfaces on network %s", d->nodes.names[node],
        network->name != nullptr ? network->name : "?");
    if (d->reader->review != nullptr) {
        cs_objection(d->reader, CS_K_NET_TWO_INTERFACES, item, "%s", finding);
    } else {
        cs_warn(d->reader, item, "%s. The cluster uses only one, so only the first is simulated.",
                finding);
    }
}

static void read_interface(struct cs_design_reader *d, const cJSON *item,
                           struct cs_network *network)
{
    static const char *const allowed[] = {"Node",       "Address",      "AddressMask", "Gateway",
                                          "PrimaryDNS", "SecondaryDNS", "State"};
    static const char *const states[] = {"Up", "Failed"};
    struct cs_reader *reader = d->reader;
    int node = CS_NONE;
    if (!cs_is_object(reader, item, "an interface")) {
        return;
    }
    cs_check_members(reader, item, "an interface", allowed, CS_LEN(allowed));
    cs_check_addresses(reader, item, allowed + 3, 3);
    uint32_t mask = 0;
    if (!read_prefix_length(cs_text_at(cs_json_member(item, "AddressMask")), &mask)) {
        cs_check_addresses(reader, item, allowed + 2, 1);
    }
    const cJSON *name = cs_json_member(item, "Node");
    if (name == nullptr) {
        cs_missing(reader, item, "Node", "the name of a node");
        return;
    }
    if (!cs_read_reference(reader, name, &d->nodes, &node)) {
        return;
    }
    if ((network->nodes >> node & 1) != 0) {
        ignore_interface(d, name, network, node);
        return;
    }
    network->nodes |= (cs_nodes)1 << node;
    network->found_failed |= (cs_nodes)cs_read_found_state(reader, item, states, CS_LEN(states))
                             << node;
    const cJSON *address = cs_json_member(item, "Address");
    uint32_t number = 0;
    if (address == nullptr ||
        !cs_read_address(reader, address, &network->addresses[node], &number)) {
        return;
    }
    if (!cs_in_subnet(network, number)) {
        cs_objection(reader, CS_K_NET_ADDRESS_OUTSIDE, address,
                     "%s (node %s) is outside the subnet %s, mask %s", network->addresses[node],
                     d->nodes.names[node], network->address, network->mask);
    }
    for (int other = 0; other < d->design->n_nodes; other++) {
        if (other != node && network->addresses[other] != nullptr &&
            cs_address_number(network->addresses[other]) == number) {
            cs_objection(reader, CS_K_NET_ADDRESS_TWICE, address,
                         "Nodes %s and %s have the same address on network %s: %s",
                         d->nodes.names[other], d->nodes.names[node],
                         network->name != nullptr ? network->name : "?", network->addresses[node]);
        }
    }
}

static void read_network(struct cs_design_reader *d, const cJSON *item, struct cs_network *network)
{
    static const char *const own[] = {"Name",     "Address",    "AddressMask", "Gateway",
                                      "RoutedTo", "Interfaces", "Switches"};
    struct cs_reader *reader = d->reader;
    size_t count = 0;
    const char *const *allowed = cs_allowed_names(reader->arena, own, CS_LEN(own), CS_SCOPE_NETWORK,
                                                  &count);
    cs_check_members(reader, item, "a network", allowed, count);
    cs_read_settings(reader, item, CS_SCOPE_NETWORK, d->design->windows, network->props, nullptr);
    read_subnet(reader, item, network);
    const cJSON *routed = cs_json_member(item, "RoutedTo");
    uint64_t mask = 0;
    if (routed != nullptr && cs_read_mask(reader, routed, &d->networks, &mask)) {
        network->routed_to = (uint32_t)mask;
    }
    const cJSON *interfaces = cs_json_member(item, "Interfaces");
    if (interfaces == nullptr) {
        int n = d->design->n_nodes;
        network->nodes = n >= 64 ? ~(cs_nodes)0 : ((cs_nodes)1 << n) - 1;
    } else if (cs_is_list(reader, interfaces, "interfaces")) {
        for (const cJSON *one = interfaces->child; one != nullptr; one = one->next) {
            read_interface(d, one, network);
        }
    }
}

/* Whether each node of `it` has its adapter of `other` in the same subnet. */
static bool repeats_subnet(const struct cs_network *it, const struct cs_network *other)
{
    return it->address != nullptr && it->mask != nullptr && other->address != nullptr &&
           other->mask != nullptr && it->nodes != 0 && (it->nodes & ~other->nodes) == 0 &&
           cs_address_number(it->address) == cs_address_number(other->address) &&
           cs_address_number(it->mask) == cs_address_number(other->mask);
}

/* A heartbeat network in the subnet of a public or an earlier one gives no second route (X205). */
static void ignore_repeated_subnet(struct cs_design_reader *d, int place)
{
    enum { CLUSTER_ONLY = 1, CLUSTER_AND_CLIENT = 3 };
    struct cs_network *it = &d->design->networks[place];
    for (int i = 0; i < d->design->n_networks && it->props[CS_P_ROLE].value == CLUSTER_ONLY; i++) {
        const struct cs_network *other = &d->design->networks[i];
        const int64_t role = other->props[CS_P_ROLE].value;
        if ((role != CLUSTER_AND_CLIENT && (role != CLUSTER_ONLY || i >= place)) ||
            it->name == nullptr || other->name == nullptr || !repeats_subnet(it, other)) {
            continue;
        }
        it->props[CS_P_ROLE] = (struct cs_setting){0, CS_PROV_DERIVED,
                                                   "the cluster uses one adapter per subnet"};
        if (d->reader->review == nullptr) { /* a review has CHK-NET-OVERLAP */
            cs_warn(d->reader, cs_json_member(d->network_items[place], "Address"),
                    "Network %s is in the subnet of %s. The cluster uses one adapter per subnet, "
                    "so %s carries no heartbeats. Choose another subnet.",
                    it->name, other->name, it->name);
        }
    }
}

void cs_design_read_networks(struct cs_design_reader *d, const cJSON *root)
{
    struct cs_design *design = d->design;
    const cJSON *list = cs_json_member(root, "Networks");
    design->n_networks = cs_read_entities(d->reader, list, "network", CS_NETWORKS_MAX,
                                          &d->network_items, &d->networks);
    if (list == nullptr) {
        cs_missing(d->reader, root, "Networks", "a list of networks");
    }
    const char *cameras = cs_text_at(
        cs_json_member(cs_json_member(root, "XProtect"), "CameraNetwork"));
    design->networks = CS_NEW_ARRAY(d->reader->arena, struct cs_network,
                                    (size_t)design->n_networks + 1);
    for (int i = 0; i < design->n_networks; i++) {
        struct cs_network *network = &design->networks[i];
        network->name = d->networks.names[i];
        network->props = cs_default_settings(d->reader->arena, CS_SCOPE_NETWORK, design->windows);
        if (cJSON_IsObject(d->network_items[i])) {
            read_network(d, d->network_items[i], network);
        }
        if (network->nodes == 0 && cs_same_name(network->name, cameras)) {
            network->props[CS_P_ROLE] = (struct cs_setting){0, CS_PROV_DERIVED,
                                                            "no node is on the camera network"};
        }
    }
    for (int i = 0; i < design->n_networks; i++) {
        ignore_repeated_subnet(d, i);
    }
}
