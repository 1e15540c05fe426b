/* Checks of networks and addresses. */
#include <string.h>

#include "scenarios/src/check/checking.h"
#include "scenarios/src/reader/design/design_reader.h"

static int64_t role_of(const struct cs_network *network)
{
    return network->props[CS_P_ROLE].value;
}

static bool is_for_cameras(const struct cs_design *design, int network)
{
    return design->xprotect.has_camera_network && design->xprotect.camera_network == network;
}

static const cJSON *interface_of(const struct cs_checking *c, int network, int node)
{
    const cJSON *item = cs_first(c->networks[network], "Interfaces");
    while (item != nullptr && !cs_is_node(c, node, cs_text_of(item, "Node"))) {
        item = item->next;
    }
    return item;
}

static bool is_private(uint32_t address)
{
    return address >> 24 == 10 || address >> 20 == 0xAC1 || address >> 16 == 0xC0A8 ||
           address >> 16 == 0xA9FE; /* 169.254: link-local */
}

/* The network whose subnet holds the address; CS_NONE. */
static int network_with(const struct cs_design *design, uint32_t address)
{
    for (int i = 0; i < design->n_networks; i++) {
        const struct cs_network *network = &design->networks[i];
        if (network->address != nullptr && network->mask != nullptr &&
            cs_in_subnet(network, address)) {
            return i;
        }
    }
    return CS_NONE;
}

static bool leads_to_storage(const struct cs_checking *c, int network)
{
    const char *name = c->design->networks[network].name;
    for (const cJSON *item = cs_first(c->storage, "Networks"); item != nullptr; item = item->next) {
        if (cJSON_IsString(item) && cs_same_name(item->valuestring, name)) {
            return true;
        }
    }
    for (const cJSON *item = cs_first(c->storage, "Addresses"); item != nullptr;
         item = item->next) {
        if (cs_same_name(cs_text_of(item, "Network"), name)) {
            return true;
        }
    }
    return false;
}

/* Where it is said that the network leads to the storage. */
static const cJSON *storage_place(const struct cs_checking *c, int network)
{
    const char *name = c->design->networks[network].name;
    const cJSON *item = cs_first(c->storage, "Networks");
    while (item != nullptr && !(cJSON_IsString(item) && cs_same_name(item->valuestring, name))) {
        item = item->next;
    }
    return item != nullptr ? item : cs_place_of(c->storage, "Addresses");
}

/* ---- Addresses, each once ---- */

struct used {
    uint32_t number;
    const char *by;
    const cJSON *item;
};
struct used_list {
    struct used *list;
    int count, room;
};

/* In a subnet of four addresses or more the first and the last are nobody's. */
static void check_reserved(struct cs_checking *c, const cJSON *item, uint32_t number,
                           const char *by)
{
    int i = network_with(c->design, number);
    uint32_t others = i == CS_NONE ? 0 : ~cs_address_number(c->design->networks[i].mask);
    if (others <= 1) {
        return;
    }
    const char *name = c->design->networks[i].name;
    CS_FIND_IF((number & others) == 0, c, CS_K_NET_ADDRESS_RESERVED, item,
               "%s (%s) is the network address of %s, not a host address", item->valuestring, by,
               name);
    CS_FIND_IF((number & others) == others, c, CS_K_NET_ADDRESS_RESERVED, item,
               "%s (%s) is the broadcast address of %s", item->valuestring, by, name);
}

static void use(struct cs_checking *c, struct used_list *all, const cJSON *item, const char *by)
{
    const char *text = cJSON_IsString(item) ? item->valuestring : nullptr;
    uint32_t number = cs_address_number(text);
    if (number == 0 || all->count == all->room) {
        return;
    }
    check_reserved(c, item, number, by);
    for (int i = 0; i < all->count; i++) {
        if (all->list[i].number == number) {
            cs_find(c, CS_K_NET_ADDRESS_TWICE, item, "%s is used twice: by %s and by %s", text,
                    all->list[i].by, by);
            return;
        }
    }
    all->list[all->count++] = (struct used){number, by, item};
}

static void use_addresses_of_networks(struct cs_checking *c, struct used_list *all)
{
    for (int i = 0; i < c->design->n_networks; i++) {
        const char *name = c->design->networks[i].name;
        const cJSON *item = cs_first(c->networks[i], "Interfaces");
        for (; item != nullptr; item = item->next) {
            use(c, all, cs_json_member(item, "Address"),
                cs_arena_printf(c->arena, "%s on %s", cs_text_of(item, "Node"), name));
        }
        use(c, all, cs_json_member(c->networks[i], "Gateway"),
            cs_arena_printf(c->arena, "the gateway of %s", name));
    }
}

static void check_twice(struct cs_checking *c)
{
    struct used_list all = {.room = c->design->n_networks * (c->design->n_nodes + 1) +
                                    c->design->n_resources + c->design->n_computers + 64};
    all.list = CS_NEW_ARRAY(c->arena, struct used, (size_t)all.room + 1);
    cs_applies(c, CS_K_NET_ADDRESS_TWICE);
    use_addresses_of_networks(c, &all);
    for (int i = 0; i < c->design->n_resources; i++) {
        if (c->resources[i] != nullptr) {
            use(c, &all, cs_json_member(c->resources[i], "Address"), c->design->resources[i].name);
        }
    }
    for (const cJSON *item = cs_first(c->storage, "Addresses"); item != nullptr;
         item = item->next) {
        use(c, &all, cs_json_member(item, "Address"), "the storage");
    }
    for (const cJSON *item = cs_first(c->root, "Computers"); item != nullptr; item = item->next) {
        use(c, &all, cs_json_member(item, "Address"), cs_text_of(item, "Name"));
    }
    use(c, &all, cs_json_member(c->pair, "VirtualAddress"), "the failover pair");
    /* The cluster's address may be that of the core group's resource, and of nothing else. */
    const cJSON *own = c->cluster == nullptr ? nullptr : cs_json_member(c->cluster, "Address");
    for (int i = 0; i < c->design->n_resources; i++) {
        const struct cs_resource *resource = &c->design->resources[i];
        if (own != nullptr && c->design->groups[resource->group].is_core &&
            cs_same_name(cs_text_of(c->cluster, "Address"), resource->address)) {
            own = nullptr;
        }
    }
    if (own != nullptr) {
        use(c, &all, own, "the cluster");
    }
}

/* An address that is said to be on a network of the design. */
static void check_on(struct cs_checking *c, const cJSON *object, const char *whose)
{
    const char *text = cs_text_of(object, "Address");
    const char *on = cs_text_of(object, "Network");
    for (int i = 0; text != nullptr && on != nullptr && i < c->design->n_networks; i++) {
        const struct cs_network *network = &c->design->networks[i];
        if (cs_same_name(network->name, on)) {
            CS_FIND_IF(!cs_in_subnet(network, cs_address_number(text)), c, CS_K_NET_ADDRESS_OUTSIDE,
                       cs_json_member(object, "Address"),
                       "%s (%s) is outside the subnet %s, mask %s", text, whose, network->address,
                       network->mask);
        }
    }
}

static void check_inside(struct cs_checking *c)
{
    cs_applies(c, CS_K_NET_ADDRESS_OUTSIDE);
    for (const cJSON *item = cs_first(c->storage, "Addresses"); item != nullptr;
         item = item->next) {
        check_on(c, item, "the storage");
    }
    for (const cJSON *item = cs_first(c->root, "Computers"); item != nullptr; item = item->next) {
        check_on(c, item, cs_text_of(item, "Name"));
    }
    const char *own = cs_text_of(c->cluster, "Address");
    if (own != nullptr) {
        int network = network_with(c->design, cs_address_number(own));
        CS_FIND_IF(
            network == CS_NONE || role_of(&c->design->networks[network]) != 3, c,
            CS_K_NET_CLIENT_ROLE, cs_json_member(c->cluster, "Address"),
            "The cluster address %s is not on a network with Role 3, so clients cannot reach it",
            own);
    }
}

/* ---- Subnets ---- */

static bool has_addresses(const struct cs_design *design, int network)
{
    for (int n = 0; n < design->n_nodes; n++) {
        if (design->networks[network].addresses[n] != nullptr) {
            return true;
        }
    }
    return false;
}

static int bits_of(uint32_t mask)
{
    int bits = 0;
    for (; mask != 0; mask <<= 1) {
        bits++;
    }
    return bits;
}

/* Whether a subnet has no address in common with any network of the design. */
static bool is_free(const struct cs_design *design, uint32_t address, uint32_t mask)
{
    for (int i = 0; i < design->n_networks; i++) {
        const struct cs_network *network = &design->networks[i];
        if (network->address != nullptr && network->mask != nullptr) {
            uint32_t both = mask & cs_address_number(network->mask);
            if ((cs_address_number(network->address) & both) == (address & both)) {
                return false;
            }
        }
    }
    return true;
}

/* A private subnet that the design does not use, of the size of network `i` or of /16 if that is
 * larger: "172.16.0.0/16". Each network gets another one. */
static const char *free_range(const struct cs_checking *c, int i)
{
    enum { BLOCKS = 272 }; /* 172.16.0.0/12, then 10.0.0.0/8, in blocks of /16 */
    const struct cs_design *design = c->design;
    int before = 0; /* networks that were told to take one of the first blocks */
    for (int k = 0; k < i; k++) {
        const struct cs_network *other = &design->networks[k];
        before += other->address != nullptr && other->mask != nullptr &&
                          !is_private(cs_address_number(other->address))
                      ? 1
                      : 0;
    }
    uint32_t mask = cs_address_number(design->networks[i].mask) | 0xFFFF0000U;
    for (uint32_t block = 0; block < BLOCKS; block++) {
        uint32_t high = block < 16 ? 0xAC10U + block : 0x0A00U + block - 16;
        if (is_free(design, high << 16, 0xFFFF0000U) && before-- == 0) {
            return cs_arena_printf(c->arena, "%u.%u.0.0/%d", (unsigned)(high >> 8),
                                   (unsigned)(high & 0xFF), bits_of(mask));
        }
    }
    return nullptr;
}

static void check_range(struct cs_checking *c, int i)
{
    const struct cs_network *network = &c->design->networks[i];
    cs_applies(c, CS_K_NET_PUBLIC_RANGE);
    if (is_private(cs_address_number(network->address))) {
        return;
    }
    const char *range = free_range(c, i);
    cs_find(c, CS_K_NET_PUBLIC_RANGE, cs_place_of(c->networks[i], "Address"),
            "Network %s uses the public range %s/%d%s%s%s", network->name, network->address,
            bits_of(cs_address_number(network->mask)),
            range == nullptr ? "" : " (free: ", range == nullptr ? "" : range,
            range == nullptr ? "" : ")");
}

static void check_subnet(struct cs_checking *c, int i)
{
    const struct cs_network *network = &c->design->networks[i];
    const cJSON *item = c->networks[i];
    if (has_addresses(c->design, i) || network->has_gateway) {
        CS_FIND_IF(network->address == nullptr || network->mask == nullptr, c, CS_K_NET_MASK_ABSENT,
                   item, "Network %s has no address and subnet mask", network->name);
    }
    if (network->address == nullptr || network->mask == nullptr) {
        return;
    }
    uint32_t mask = cs_address_number(network->mask);
    check_range(c, i);
    if (role_of(network) != 3 && !is_for_cameras(c->design, i)) {
        CS_FIND_IF(bits_of(mask) < 16, c, CS_K_NET_MASK_WIDE, cs_place_of(item, "AddressMask"),
                   "Network %s reserves the whole range %s/%d for internal traffic", network->name,
                   network->address, bits_of(mask));
    }
    for (const cJSON *one = cs_first(item, "Interfaces"); one != nullptr; one = one->next) {
        const char *own = cs_text_of(one, "AddressMask");
        if (own != nullptr) {
            CS_FIND_IF(cs_address_number(own) != mask, c, CS_K_NET_MASK_DIFFERS,
                       cs_json_member(one, "AddressMask"),
                       "Node %s has the subnet mask %s on network %s, which has %s",
                       cs_text_of(one, "Node"), own, network->name, network->mask);
        }
    }
    for (int other = 0; other < i; other++) {
        const struct cs_network *it = &c->design->networks[other];
        if (it->address == nullptr || it->mask == nullptr) {
            continue;
        }
        uint32_t both = mask & cs_address_number(it->mask);
        CS_FIND_IF((cs_address_number(it->address) & both) ==
                       (cs_address_number(network->address) & both),
                   c, CS_K_NET_OVERLAP, cs_place_of(item, "Address"),
                   "Networks %s (%s, mask %s) and %s (%s, mask %s) overlap", network->name,
                   network->address, network->mask, it->name, it->address, it->mask);
    }
}

static void check_interfaces(struct cs_checking *c, int i)
{
    const struct cs_network *network = &c->design->networks[i];
    const cJSON *given = nullptr;
    const cJSON *missing = nullptr;
    if (cs_first(c->networks[i], "Interfaces") == nullptr) {
        return;
    }
    for (int n = 0; n < c->design->n_nodes; n++) {
        const cJSON *item = interface_of(c, i, n);
        if (item == nullptr) {
            CS_FIND_IF(network->routed_to == 0, c, CS_K_NET_INTERFACE_MISSING, c->networks[i],
                       "Node %s has no interface on network %s", c->design->nodes[n].name,
                       network->name);
        } else if (cs_json_member(item, "Address") != nullptr) {
            given = item;
        } else {
            missing = item;
        }
    }
    cs_applies(c, CS_K_NET_INTERFACE_MISSING);
    CS_FIND_IF(given != nullptr && missing != nullptr, c, CS_K_NET_MIXED, missing,
               "On network %s, node %s has a static address and node %s has none", network->name,
               given != nullptr ? cs_text_of(given, "Node") : "",
               missing != nullptr ? cs_text_of(missing, "Node") : "");
}

/* ---- Gateways and DNS ---- */

static bool has_gateway(const struct cs_checking *c, int i)
{
    bool any = c->design->networks[i].has_gateway;
    for (const cJSON *one = cs_first(c->networks[i], "Interfaces"); one != nullptr;
         one = one->next) {
        any = any || cs_json_member(one, "Gateway") != nullptr;
    }
    return any;
}

static const cJSON *first_gateway(const struct cs_checking *c, int i)
{
    const cJSON *gateway = cs_json_member(c->networks[i], "Gateway");
    const cJSON *one = cs_first(c->networks[i], "Interfaces");
    for (; gateway == nullptr && one != nullptr; one = one->next) {
        gateway = cs_json_member(one, "Gateway");
    }
    return gateway;
}

static void check_gateway_of(struct cs_checking *c, int i)
{
    const struct cs_network *network = &c->design->networks[i];
    const cJSON *first = first_gateway(c, i);
    CS_FIND_IF(role_of(network) != 3 && first != nullptr &&
                   (network->nodes != 0 || !is_for_cameras(c->design, i)),
               c, CS_K_NET_GATEWAY_PRIVATE, first,
               "Network %s has a gateway, but is not the public network", network->name);
    for (const cJSON *one = cs_first(c->networks[i], "Interfaces"); one != nullptr;
         one = one->next) {
        const char *own = cs_text_of(one, "Gateway");
        if (own == nullptr) {
            continue;
        }
        CS_FIND_IF(cJSON_IsString(first) && strcmp(own, first->valuestring) != 0, c,
                   CS_K_NET_GATEWAY_DIFFERS, cs_json_member(one, "Gateway"),
                   "Node %s uses the gateway %s on network %s; other nodes use %s",
                   cs_text_of(one, "Node"), own, network->name,
                   cJSON_IsString(first) ? first->valuestring : "");
        CS_FIND_IF(!cs_in_subnet(network, cs_address_number(own)), c, CS_K_NET_GATEWAY_OUTSIDE,
                   cs_json_member(one, "Gateway"),
                   "The gateway %s is outside the subnet %s, mask %s", own, network->address,
                   network->mask);
    }
    if (network->has_gateway) {
        cs_applies(c, CS_K_NET_GATEWAY_OUTSIDE);
    }
}

static void check_gateways(struct cs_checking *c)
{
    int with = CS_NONE;
    int public = CS_NONE;
    for (int i = 0; i < c->design->n_networks; i++) {
        check_gateway_of(c, i);
        if (role_of(&c->design->networks[i]) != 3) {
            continue;
        }
      public
        = public == CS_NONE ? i : public;
        if (!has_gateway(c, i)) {
            continue;
        }
        bool shared = with != CS_NONE &&
                      (c->design->networks[i].nodes & c->design->networks[with].nodes) != 0;
        CS_FIND_IF(shared, c, CS_K_NET_GATEWAY_SEVERAL, first_gateway(c, i),
                   "Networks %s and %s both have a gateway", c->design->networks[i].name,
                   shared ? c->design->networks[with].name : "");
        with = i;
    }
    if (public != CS_NONE) {
        CS_FIND_IF(with == CS_NONE, c, CS_K_NET_GATEWAY_MISSING, c->networks[public],
                   "The public network %s has no gateway", c->design->networks[public].name);
    }
}

static const char *const dns_keys[] = {"PrimaryDNS", "SecondaryDNS"};

/* Whether `item` is the first place of the design that has this DNS server: the nodes share them.
 */
static bool is_first_place(const struct cs_checking *c, const cJSON *item)
{
    for (int i = 0; i < c->design->n_networks; i++) {
        const cJSON *one = cs_first(c->networks[i], "Interfaces");
        for (; one != nullptr; one = one->next) {
            for (size_t k = 0; k < CS_LEN(dns_keys); k++) {
                const cJSON *other = cs_json_member(one, dns_keys[k]);
                if (cJSON_IsString(other) && cs_same_name(other->valuestring, item->valuestring)) {
                    return other == item;
                }
            }
        }
    }
    return true;
}

static void check_server(struct cs_checking *c, int i, const cJSON *item)
{
    const char *text = item->valuestring;
    uint32_t number = cs_address_number(text);
    const char *network = c->design->networks[i].name;
    cs_applies(c, CS_K_NET_DNS_UNREACHABLE);
    cs_applies(c, CS_K_NET_DNS_PUBLIC);
    cs_applies(c, CS_K_NET_DNS_OUTSIDE);
    if (!is_first_place(c, item) || network_with(c->design, number) != CS_NONE) {
        return;
    }
    if (!has_gateway(c, i)) {
        cs_find(c, CS_K_NET_DNS_UNREACHABLE, item,
                "DNS server %s cannot be reached: it is in another subnet, and network %s has no "
                "gateway",
                text, network);
    } else if (!is_private(number)) {
        cs_find(c, CS_K_NET_DNS_PUBLIC, item, "DNS server %s has a public address", text);
    } else {
        cs_find(c, CS_K_NET_DNS_OUTSIDE, item, "DNS server %s is not in a network of the design",
                text);
    }
}

static bool has_dns(const struct cs_checking *c, int node)
{
    for (int i = 0; i < c->design->n_networks; i++) {
        const cJSON *one = interface_of(c, i, node);
        if (one != nullptr && role_of(&c->design->networks[i]) == 3 &&
            cs_text_of(one, dns_keys[0]) != nullptr) {
            return true;
        }
    }
    return false;
}

static void check_dns_of(struct cs_checking *c, int i)
{
    bool public = role_of(&c->design->networks[i]) == 3;
    const cJSON *one = cs_first(c->networks[i], "Interfaces");
    for (; one != nullptr; one = one->next) {
        for (size_t k = 0; k < CS_LEN(dns_keys); k++) {
            const char *text = cs_text_of(one, dns_keys[k]);
            CS_FIND_IF(text != nullptr && !public, c, CS_K_NET_DNS_PRIVATE,
                       cs_json_member(one, dns_keys[k]),
                       "Network %s has a DNS server, but is not the public network",
                       c->design->networks[i].name);
            if (text != nullptr && public) {
                check_server(c, i, cs_json_member(one, dns_keys[k]));
            }
        }
    }
}

static void check_dns(struct cs_checking *c)
{
    bool any = false;
    for (int i = 0; i < c->design->n_networks; i++) {
        check_dns_of(c, i);
    }
    for (int n = 0; n < c->design->n_nodes; n++) {
        any = any || has_dns(c, n);
    }
    for (int n = 0; any && n < c->design->n_nodes; n++) {
        CS_FIND_IF(!has_dns(c, n), c, CS_K_NET_DNS_MISSING, c->nodes[n],
                   "Node %s has no DNS server on the public network", c->design->nodes[n].name);
    }
}

/* ---- What networks are for ---- */

static void check_storage_network(struct cs_checking *c, int i)
{
    const struct cs_network *network = &c->design->networks[i];
    bool leads = leads_to_storage(c, i);
    if (leads) {
        CS_FIND_IF(role_of(network) == 1, c, CS_K_NET_STORAGE_ROLE,
                   cs_place_of(c->networks[i], "Role"),
                   "Network %s leads to the storage, but the cluster also uses it (Role 1)",
                   network->name);
        CS_FIND_IF(role_of(network) == 3, c, CS_K_NET_STORAGE_OWN, storage_place(c, i),
                   "Network %s carries both storage and client traffic", network->name);
    }
    CS_FIND_IF(role_of(network) == 0 && !leads && !is_for_cameras(c->design, i), c, CS_K_NET_UNUSED,
               c->networks[i],
               "Network %s is not used: it has Role 0 and does not lead to the storage",
               network->name);
}

/* The reader objects if no network is for heartbeats. */
static void check_alone(struct cs_checking *c)
{
    uint64_t joined = 0;
    for (int i = 0; i < c->design->n_networks; i++) {
        joined |= role_of(&c->design->networks[i]) != 0 ? c->design->networks[i].nodes : 0;
    }
    cs_applies(c, CS_K_NET_NODE_ALONE);
    for (int n = 0; n < c->design->n_nodes && joined != 0; n++) {
        CS_FIND_IF(
            (joined >> n & 1) == 0, c, CS_K_NET_NODE_ALONE, cs_json_member(c->root, "Networks"),
            "Node %s has no interface on a network for heartbeats", c->design->nodes[n].name);
    }
}

static void check_heartbeats(struct cs_checking *c)
{
    int ways = 0;
    int last = 0;
    cs_applies(c, CS_K_NET_NO_HEARTBEAT);
    for (int i = 0; i < c->design->n_networks; i++) {
        const struct cs_network *network = &c->design->networks[i];
        bool joins = network->nodes == cs_every_node(c->design) || network->routed_to != 0;
        if (role_of(network) != 0 && joins) {
            ways++;
            last = i;
        }
        cs_time trip = 2 * network->props[CS_P_LATENCY].value;
        if (role_of(network) == 0) {
            continue;
        }
        const char *text = cs_span_of(c, trip);
        const cJSON *place = cs_place_of(c->networks[i], "Latency");
        CS_FIND_IF(trip > 2000000, c, CS_K_NET_LATENCY_FAILS, place,
                   "The round-trip time on network %s is %s", network->name, text);
        CS_FIND_IF(trip > 500000 && trip <= 2000000, c, CS_K_NET_LATENCY, place,
                   "The round-trip time on network %s is %s", network->name, text);
    }
    if (c->design->n_nodes > 1) {
        CS_FIND_IF(ways == 1, c, CS_K_NET_ONE_HEARTBEAT, c->networks[last],
                   "Only network %s carries heartbeats between all nodes",
                   c->design->networks[last].name);
    }
}

/* Two nodes whose only neighbour on the public network is in the other subnet: if one loses its
 * link, neither interface has a route left. A further network keeps both nodes in the cluster. */
static void check_stretched(struct cs_checking *c)
{
    const struct cs_design *design = c->design;
    cs_nodes every = cs_every_node(design);
    cs_nodes routed = 0;
    for (int i = 0; i < design->n_networks; i++) {
        const struct cs_network *network = &design->networks[i];
        if (role_of(network) == 3 && network->routed_to != 0 && network->nodes != every) {
            routed |= network->nodes;
        }
    }
    if (design->n_nodes != 2 || routed != every) {
        return;
    }
    for (int i = 0; i < design->n_networks; i++) {
        const struct cs_network *network = &design->networks[i];
        CS_FIND_IF(
            role_of(network) != 0 && network->nodes == every, c, CS_K_NET_STRETCHED, c->networks[i],
            "Network %s connects both nodes, whose public interfaces are in different subnets",
            network->name);
    }
}

/* ---- Names with addresses in several subnets ---- */

static void check_records(struct cs_checking *c)
{
    for (int r = 0; r < c->design->n_resources; r++) {
        const struct cs_resource *name = &c->design->resources[r];
        uint32_t networks = 0;
        for (int i = 0; i < name->n_providers && name->type == CS_TYPE_NETWORK_NAME; i++) {
            const struct cs_resource *address = &c->design->resources[name->providers[i]];
            bool counts = address->type == CS_TYPE_IP_ADDRESS && address->network != CS_NONE;
            networks |= counts ? 1U << address->network : 0;
        }
        if ((networks & (networks - 1)) != 0) {
            int64_t lifetime = name->props[CS_P_HOST_RECORD_TTL].value;
            CS_FIND_IF(
                name->props[CS_P_REGISTER_ALL_PROVIDERS_IP].value == 0 && lifetime > 300, c,
                CS_K_NET_RECORD_TTL, c->resources[r],
                "After a failover to another subnet, clients use the old address of %s for up "
                "to %s",
                name->name, cs_span_of(c, lifetime * CS_SECOND));
        }
    }
}

void cs_check_networks(struct cs_checking *c)
{
    check_twice(c);
    check_inside(c);
    cs_applies(c, CS_K_NET_SUBNET);
    cs_applies(c, CS_K_NET_TWO_INTERFACES);
    cs_applies(c, CS_K_NET_CLIENT_ROLE);
    for (int i = 0; i < c->design->n_networks; i++) {
        check_subnet(c, i);
        check_interfaces(c, i);
        check_storage_network(c, i);
    }
    check_gateways(c);
    check_dns(c);
    check_alone(c);
    check_heartbeats(c);
    check_stretched(c);
    check_records(c);
}
