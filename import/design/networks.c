/* Networks, the nodes' interfaces on them, and the routes that a cluster can't do without. */
#include <string.h>

#include "import/design/draft.h"

enum { ROLE_NONE = 0, ROLE_CLUSTER = 1, ROLE_CLIENT = 3 };

/* "Client" (2) doesn't exist in a design. */
static int role_of(const struct cs_export_row *row)
{
    return cs_export_is(row, "Role", "None", 0)      ? ROLE_NONE
           : cs_export_is(row, "Role", "Cluster", 1) ? ROLE_CLUSTER
                                                     : ROLE_CLIENT;
}

static bool holds(const struct cs_draft_network *network, uint32_t address)
{
    return address != 0 && (address & network->mask) == network->address;
}

int cs_draft_network_of(const struct cs_draft *draft, uint32_t address)
{
    for (int i = 0; i < draft->n_networks; i++) {
        if (draft->networks[i].mask != 0 && holds(&draft->networks[i], address)) {
            return i;
        }
    }
    return -1;
}

int cs_draft_client_network(const struct cs_draft *draft, int node)
{
    int found = -1;
    for (int i = 0; i < draft->n_networks; i++) {
        const struct cs_draft_network *network = &draft->networks[i];
        if (network->role == ROLE_CLIENT && (network->nodes >> node & 1) != 0) {
            return i;
        }
        found = found < 0 && network->role == ROLE_CLIENT && network->nodes != 0 ? i : found;
    }
    return found;
}

uint32_t cs_draft_take_address(struct cs_draft *draft, int network, uint32_t address)
{
    bool is_free = holds(&draft->networks[network], address) &&
                   cs_export_enter(draft->arena, draft->addresses,
                                   cs_draft_address_text(draft, address), 0);
    return is_free ? address : 0;
}

uint32_t cs_draft_free_address(struct cs_draft *draft)
{
    static const char *const lists[] = {"IPAddress", "DefaultIPGateway", "DNSServerSearchOrder"};
    const struct cs_export_table *table = cs_export_section(draft->configuration,
                                                            CS_EXPORT_ADAPTERS);
    int place = cs_draft_client_network(draft, 0);
    if (place < 0) {
        return 0;
    }
    for (size_t i = 0; i < table->count * CS_LEN(lists); i++) {
        struct cs_export_property list = cs_export_list(
            draft->arena, &table->rows[i / CS_LEN(lists)], lists[i % CS_LEN(lists)]);
        for (size_t k = 0; k < list.count; k++) {
            (void)cs_export_enter(draft->arena, draft->addresses, list.values[k], 0);
        }
    }
    /* Without a subnet, that for documentation (RFC 5737). The last address is often a router's. */
    const struct cs_draft_network *network = &draft->networks[place];
    uint32_t first = network->mask != 0 ? network->address : 0xC0000200;
    for (uint32_t host = network->mask != 0 ? ~network->mask : 255; host > 2; host--) {
        if (cs_draft_take_address(draft, place, first + host - 2) != 0) {
            return first + host - 2;
        }
    }
    return 0;
}

static void set_subnet(struct cs_draft_network *network, const struct cs_export_row *row,
                       const char *mask_name)
{
    uint32_t mask = cs_draft_address(cs_export_text(row, mask_name));
    uint32_t address = cs_draft_address(cs_export_text(row, "Address"));
    network->mask = (address & mask) != 0 && (~mask & (~mask + 1)) == 0 ? mask : 0;
    network->address = address & network->mask;
}

static void add_network(struct cs_draft *draft, const struct cs_export_row *row,
                        struct cs_map *names)
{
    struct cs_draft_network *network = &draft->networks[draft->n_networks];
    network->row = row;
    network->name = cs_draft_rename(draft, cs_export_text(row, "Name"), CS_DRAFT_ANY_NAME, names);
    network->role = role_of(row);
    set_subnet(network, row, "AddressMask");
    if (cs_export_is(row, "State", "Down", 1) || cs_export_is(row, "State", "Partitioned", 2) ||
        (network->role != ROLE_NONE && cs_export_is(row, "State", "Unavailable", 0))) {
        cs_draft_note(draft, CS_IMPORT_ATTENTION, CS_DRAFT_ESSENTIAL,
                      "[Network|Networks] {} [was|were] down or partitioned at the export. In the "
                      "design, [it works|they work].",
                      network->name);
    }
    (void)cs_export_enter(draft->arena, draft->network_places, cs_export_text(row, "Id"),
                          (size_t)draft->n_networks++);
}

/* If there are too many, those for clients come first, then those for the cluster. */
static void choose_networks(struct cs_draft *draft, const struct cs_export_table *table)
{
    static const int roles[] = {ROLE_CLIENT, ROLE_CLUSTER, ROLE_NONE};
    struct cs_map *names = cs_map_new(draft->arena, CS_DRAFT_NETWORKS);
    bool too_many = table->count > CS_DRAFT_NETWORKS;
    for (size_t pass = 0; pass < (too_many ? CS_LEN(roles) : 1); pass++) {
        for (size_t i = 0; i < table->count; i++) {
            const char *name = cs_export_text(&table->rows[i], "Name");
            if (too_many && role_of(&table->rows[i]) != roles[pass]) {
                continue;
            }
            if (draft->n_networks == CS_DRAFT_NETWORKS) {
                cs_draft_note(draft, CS_IMPORT_LEFT_OUT, CS_DRAFT_ESSENTIAL,
                              "A design has at most 16 networks, so {} [is|are] left out.", name);
            } else if (cs_export_enter(draft->arena, draft->network_places, name,
                                       (size_t)draft->n_networks)) {
                add_network(draft, &table->rows[i], names);
            }
        }
    }
}

static void read_interfaces(struct cs_draft *draft)
{
    const struct cs_export_table *table = cs_export_section(draft->configuration,
                                                            CS_EXPORT_INTERFACES);
    uint64_t connected = 0;
    for (size_t i = 0; i < table->count; i++) {
        const struct cs_export_row *row = &table->rows[i];
        int node = cs_export_place(draft->node_places, cs_export_text(row, "Node"));
        int place = cs_export_place(draft->network_places, cs_export_text(row, "Network"));
        if (node < 0 || place < 0 || (draft->networks[place].nodes >> node & 1) != 0) {
            continue;
        }
        struct cs_draft_network *network = &draft->networks[place];
        network->nodes |= (uint64_t)1 << node;
        /* The interfaces of a node that is down say nothing. */
        const bool is_out = cs_export_is(row, "State", "Unavailable", 0) ||
                            cs_export_is(row, "State", "Failed", 1) ||
                            cs_export_is(row, "State", "Unreachable", 2);
        network->failed |=
            (uint64_t)(is_out && !cs_export_is(draft->nodes[node].row, "State", "Down", 1)) << node;
        network->addresses[node] = cs_draft_take_address(
            draft, place, cs_draft_address(cs_export_text(row, "Address")));
        connected |= network->role == ROLE_NONE ? 0 : (uint64_t)1 << node;
    }
    for (int n = 0; n < draft->n_nodes; n++) {
        for (int i = 0; (connected >> n & 1) == 0 && i < draft->n_networks; i++) {
            draft->networks[i].nodes |= (uint64_t)1 << n;
            draft->assumes_networks = true;
            cs_draft_note(draft, CS_IMPORT_ASSUMED, CS_DRAFT_ESSENTIAL,
                          "The export has no cluster interface of {}. [It is|They are] assumed to "
                          "be on every network.",
                          draft->nodes[n].name);
        }
    }
}

static void route(struct cs_draft *draft, int a, int b)
{
    draft->networks[a].routed_to |= 1U << b;
    draft->networks[b].routed_to |= 1U << a;
    for (int end = 0; end < 2; end++) {
        cs_draft_note(
            draft, CS_IMPORT_ASSUMED, CS_DRAFT_ESSENTIAL,
            "Routes between {} are assumed (RoutedTo), because nodes are in different subnets.",
            draft->networks[end == 0 ? a : b].name);
    }
}

/* Whether each node of one set exchanges heartbeats with each of the other. */
static bool reaches(const struct cs_draft *draft, uint64_t from, uint64_t to)
{
    for (int n = 0; n < draft->n_nodes; n++) {
        uint64_t reached = (from >> n & 1) != 0 ? 0 : to;
        for (int a = 0; a < draft->n_networks; a++) {
            const struct cs_draft_network *own = &draft->networks[a];
            bool is_used = own->role != ROLE_NONE && (own->nodes >> n & 1) != 0;
            for (int b = 0; is_used && b < draft->n_networks; b++) {
                reached |= a == b || (own->routed_to >> b & 1) != 0 ? draft->networks[b].nodes : 0;
            }
        }
        if ((to & ~reached) != 0) {
            return false;
        }
    }
    return true;
}

/* First the networks that do the same job for other nodes, then whatever else is needed. */
static void assume_routes(struct cs_draft *draft)
{
    for (int pass = 0; pass < 2; pass++) {
        for (int a = 0; a < draft->n_networks; a++) {
            for (int b = a + 1; b < draft->n_networks; b++) {
                const struct cs_draft_network *x = &draft->networks[a];
                const struct cs_draft_network *y = &draft->networks[b];
                if (x->role == ROLE_NONE || y->role == ROLE_NONE || x->nodes == 0 ||
                    y->nodes == 0) {
                    continue;
                }
                bool are_twins = x->role == y->role && (x->nodes & y->nodes) == 0 &&
                                 (x->role == ROLE_CLIENT || !reaches(draft, x->nodes, y->nodes));
                if (pass == 0 ? are_twins : !reaches(draft, x->nodes, y->nodes)) {
                    route(draft, a, b);
                }
            }
        }
    }
}

/* It has the subnet of the first IP Address resource. */
static void assume_network(struct cs_draft *draft)
{
    struct cs_draft_network *network = &draft->networks[draft->n_networks++];
    *network = (struct cs_draft_network){
        .name = "Cluster Network", .role = ROLE_CLIENT, .nodes = draft->all_nodes};
    for (size_t i = 0; i < draft->n_resources && network->mask == 0; i++) {
        set_subnet(network, &draft->resources[i].parameters, "SubnetMask");
    }
    cs_draft_note(draft, CS_IMPORT_ASSUMED, CS_DRAFT_ESSENTIAL,
                  "The export has no networks (Get-ClusterNetwork), so one network for heartbeats "
                  "and clients is assumed.",
                  nullptr);
    cs_draft_note_path(draft, "Networks");
}

bool cs_draft_read_networks(struct cs_draft *draft)
{
    choose_networks(draft, cs_export_section(draft->configuration, CS_EXPORT_NETWORKS));
    if (draft->n_networks == 0) {
        assume_network(draft);
        draft->assumes_networks = true;
        return true;
    }
    read_interfaces(draft);
    assume_routes(draft);
    if (!reaches(draft, draft->all_nodes, draft->all_nodes)) {
        cs_text_puts(draft->why, "No exported network allows cluster communication (Role 1 or 3). "
                                 "Check the output of Get-ClusterNetwork, and repeat the export.");
        return false;
    }
    return true;
}

/* ---- Writing ---- */

enum { ADDRESSES_MOST = 64 }; /* of one adapter: its own, and those of the roles on its node */

/* The places of the adapters, by each of their addresses. */
static struct cs_map *index_adapters(struct cs_draft *draft, const struct cs_export_table *table)
{
    struct cs_map *places = cs_map_new(draft->arena, table->count);
    for (size_t i = 0; i < table->count; i++) {
        struct cs_export_property list = cs_export_list(draft->arena, &table->rows[i], "IPAddress");
        for (size_t k = 0; k < list.count && k < ADDRESSES_MOST; k++) {
            (void)cs_export_enter(draft->arena, places, list.values[k], i);
        }
    }
    return places;
}

/* The IPv4 address with this number, from 0, in a list of the adapter; 0: none. */
static uint32_t listed_address(struct cs_draft *draft, const struct cs_export_row *adapter,
                               const char *name, int number)
{
    struct cs_export_property list = cs_export_list(draft->arena, adapter, name);
    for (size_t i = 0; i < list.count; i++) {
        uint32_t address = cs_draft_address(list.values[i]);
        if (address != 0 && number-- == 0) {
            return address;
        }
    }
    return 0;
}

static void put_interfaces(struct cs_draft *draft, struct cs_text *out,
                           const struct cs_draft_network *network, const struct cs_map *places)
{
    const struct cs_export_table *table = cs_export_section(draft->configuration,
                                                            CS_EXPORT_ADAPTERS);
    uint32_t gateway = 0;
    cs_json_begin(out, "Interfaces", "[");
    for (int n = 0; n < draft->n_nodes; n++) {
        if ((network->nodes >> n & 1) == 0) {
            continue;
        }
        int place = cs_export_place(places, cs_draft_address_text(draft, network->addresses[n]));
        const struct cs_export_row *adapter = place < 0 ? nullptr : &table->rows[place];
        draft->with_adapters |= adapter == nullptr ? 0 : (uint64_t)1 << n;
        gateway = gateway != 0 ? gateway : listed_address(draft, adapter, "DefaultIPGateway", 0);
        cs_json_begin(out, nullptr, "{");
        cs_json_text(out, "Node", draft->nodes[n].name);
        cs_draft_put_text(out, "State", (network->failed >> n & 1) != 0 ? "Failed" : nullptr);
        cs_draft_put_address(draft, out, "Address", network->addresses[n]);
        cs_draft_put_address(draft, out, "PrimaryDNS",
                             listed_address(draft, adapter, "DNSServerSearchOrder", 0));
        cs_draft_put_address(draft, out, "SecondaryDNS",
                             listed_address(draft, adapter, "DNSServerSearchOrder", 1));
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]");
    cs_draft_put_address(draft, out, "Gateway", holds(network, gateway) ? gateway : 0);
}

void cs_draft_put_networks(struct cs_draft *draft, struct cs_text *out)
{
    const struct cs_map *adapters = index_adapters(
        draft, cs_export_section(draft->configuration, CS_EXPORT_ADAPTERS));
    cs_json_begin(out, "Networks", "[");
    for (int i = 0; i < draft->n_networks; i++) {
        const struct cs_draft_network *network = &draft->networks[i];
        cs_json_begin(out, nullptr, "{");
        cs_json_text(out, "Name", network->name);
        cs_json_text(out, "Role",
                     network->role == ROLE_NONE      ? "None"
                     : network->role == ROLE_CLUSTER ? "Cluster"
                                                     : "ClusterAndClient");
        cs_draft_put_address(draft, out, "Address", network->address);
        cs_draft_put_address(draft, out, "AddressMask", network->mask);
        if (network->routed_to != 0) {
            cs_json_begin(out, "RoutedTo", "[");
            for (int k = 0; k < draft->n_networks; k++) {
                cs_draft_put_text(out, nullptr,
                                  (network->routed_to >> k & 1) != 0 ? draft->networks[k].name
                                                                     : nullptr);
            }
            cs_text_puts(out, "]");
        }
        put_interfaces(draft, out, network, adapters);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]");
}
