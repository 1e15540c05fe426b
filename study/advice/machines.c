/* Candidates that add machines, which are connected and equipped like their neighbours. */
#include <stdlib.h>
#include <string.h>

#include "models/cluster/nodes.h"
#include "models/declare.h"
#include "models/sql/hosting.h"
#include "scenarios/reader/design/interfaces.h"
#include "study/advice/finders.h"

const char *cs_where(const struct cs_evidence *e, int domain)
{
    if (domain == CS_NONE) {
        return NULL;
    }
    const struct cs_domain *place = &e->scenario->design->infrastructure.domains[domain];
    return cs_advice_text(e->arena, place->type == CS_DOMAIN_HOST ? CS_T_ADVICE_ON : CS_T_ADVICE_IN,
                          &(struct cs_advice_words){.name = place->name});
}

/* ---- Another computer ---- */

/* The network over which clients reach the node; CS_NONE. */
static int network_of_node(const struct cs_design *design, int node)
{
    enum { CLIENTS = 3 };
    for (int i = 0; i < design->n_networks; i++) {
        if (design->networks[i].props[CS_P_ROLE].value == CLIENTS &&
            cs_has(design->networks[i].nodes, node)) {
            return i;
        }
    }
    return CS_NONE;
}

/* Of a machine inside the domain: a recording server, another computer, or a node; CS_NONE. */
static int network_inside(const struct cs_design *design, int domain)
{
    for (int i = 0; i < design->n_components; i++) {
        if (design->components[i].type == CS_C_RECORDING_SERVER &&
            cs_domain_within(design, cs_component_domain(design, i), domain)) {
            return design->computers[design->components[i].computer].network;
        }
    }
    for (int i = 0; i < design->n_nodes + design->n_computers; i++) {
        if (cs_domain_within(design, cs_machine_domain(design, i), domain)) {
            return i < design->n_nodes ? network_of_node(design, i)
                                       : design->computers[i - design->n_nodes].network;
        }
    }
    return CS_NONE;
}

int cs_network_at(const struct cs_design *design, int domain, int like)
{
    int home = cs_machine_domain(design, design->n_nodes + like);
    for (; domain != CS_NONE && !cs_domain_within(design, home, domain);
         domain = design->infrastructure.domains[domain].parent) {
        int network = network_inside(design, domain);
        if (network != CS_NONE) {
            return network;
        }
    }
    return design->computers[like].network;
}

void cs_add_computer(const struct cs_evidence *e, const char *name, int domain, int like,
                     const char *more, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    int network = cs_network_at(design, domain, like);
    struct cs_text computer = {0};
    cs_member_add(&computer, "Name", name);
    cs_member_add(&computer, "Network", network == CS_NONE ? NULL : design->networks[network].name);
    cs_member_add(&computer, "Domain", design->computers[like].domain);
    cs_member_add(&computer, "FaultDomain",
                  domain == CS_NONE ? NULL : design->infrastructure.domains[domain].name);
    if (more != NULL) {
        cs_text_printf(&computer, ",%s", more);
    }
    cs_candidate_set(e->arena, c, cs_object_end(e->arena, &computer), "Computers[+]");
}

/* ---- Another node, connected and equipped like the last one ---- */

static const char *next_node_name(const struct cs_evidence *e)
{
    const struct cs_design *design = e->scenario->design;
    const char *last = design->nodes[design->n_nodes - 1].name;
    size_t stem = strlen(last);
    while (stem > 0 && last[stem - 1] >= '0' && last[stem - 1] <= '9') {
        stem--;
    }
    bool is_numbered = stem > 0 && last[stem] != '\0';
    return cs_unused_name(e, is_numbered ? cs_arena_text(e->arena, last, stem) : "NODE",
                          design->n_nodes + 1);
}

/* A virtual node gets a host of its own. */
static void add_node(const struct cs_evidence *e, const char *name, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    int last = design->n_nodes - 1;
    int domain = cs_machine_domain(design, last);
    struct cs_text node = {0};
    cs_member_add(&node, "Name", name);
    cs_member_add(&node, "Domain", design->domain);
    cs_member_add(&node, "Hardware", design->nodes[last].is_virtual ? "Virtual" : NULL);
    if (domain != CS_NONE) {
        const struct cs_domain *place = &design->infrastructure.domains[domain];
        cs_member_add(&node, "FaultDomain",
                      place->type == CS_DOMAIN_HOST
                          ? cs_add_domain(e, place->type, place->parent, c)
                          : place->name);
        c->words.where = cs_where(e, place->type == CS_DOMAIN_HOST ? place->parent : domain);
    }
    cs_candidate_set(e->arena, c, cs_object_end(e->arena, &node), "Nodes[+]");
}

static bool is_address_used(const struct cs_design *design, const struct cs_network *network,
                            const char *address)
{
    const struct cs_address found = cs_address_resolve(design, address);
    bool is = found.resource != CS_NONE || found.computer != CS_NONE;
    for (int node = 0; node < design->n_nodes; node++) {
        is = is || cs_same_text(network->addresses[node], address);
    }
    return is;
}

const char *cs_next_address(const struct cs_evidence *e, const struct cs_network *network,
                            const char *last)
{
    enum { HIGHEST = 253 }; /* the one above is often the gateway */
    const struct cs_design *design = e->scenario->design;
    const char *point = last == NULL ? NULL : strrchr(last, '.');
    for (int number = point == NULL ? HIGHEST : (int)strtol(point + 1, NULL, 10);
         number++ < HIGHEST;) {
        const char *address = cs_arena_printf(e->arena, "%.*s.%d", (int)(point - last), last,
                                              number);
        if (!is_address_used(design, network, address)) {
            return address;
        }
    }
    return NULL;
}

static void connect_node(const struct cs_evidence *e, const char *name, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    int last = design->n_nodes - 1;
    for (int i = 0; i < design->n_networks; i++) {
        const struct cs_network *network = &design->networks[i];
        bool is_listed = network->nodes != cs_first_nodes(design->n_nodes);
        for (int node = 0; node <= last; node++) {
            is_listed = is_listed || network->addresses[node] != NULL;
        }
        if (!is_listed) { /* without a list, every node is on it */
            cs_candidate_set(e->arena, c, "[]", "Networks[%s].Interfaces", network->name);
            cs_candidate_set(e->arena, c, "null", "Networks[%s].Interfaces", network->name);
        } else if (cs_has(network->nodes, last)) {
            struct cs_text interface = {0};
            cs_member_add(&interface, "Node", name);
            cs_member_add(&interface, "Address",
                          cs_next_address(e, network, network->addresses[last]));
            cs_text_puts(&interface, cs_interface_settings(e->arena, e->source, network->name,
                                                           design->nodes[last].name));
            cs_candidate_set(e->arena, c, cs_object_end(e->arena, &interface),
                             "Networks[%s].Interfaces[+]", network->name);
        }
    }
}

static void equip_node(const struct cs_evidence *e, const char *name, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    int last = design->n_nodes - 1;
    for (int i = 0; i < design->n_components; i++) {
        const struct cs_component *component = &design->components[i];
        if (component->resource != CS_NONE || !cs_has(component->nodes, last)) {
            continue;
        }
        struct cs_text nodes = {0};
        cs_text_puts(&nodes, "[");
        CS_EACH_NODE(node, component->nodes)
        {
            cs_text_printf(&nodes, "%s,", cs_as_json(e->arena, design->nodes[node].name));
        }
        cs_text_printf(&nodes, "%s]", cs_as_json(e->arena, name));
        cs_candidate_set(e->arena, c, cs_text_keep(e->arena, &nodes),
                         "XProtect.Components[%s].Nodes", component->name);
    }
    const struct cs_certificate *certificates = design->xprotect.certificates;
    if (certificates != NULL && certificates[last].installed) {
        char date[CS_MOMENT_TEXT];
        cs_time expires = certificates[last].expires;
        struct cs_text certificate = {0};
        cs_member_add(&certificate, "Node", name);
        cs_member_add(&certificate, "Expires",
                      expires == CS_MOMENT_NEVER ? NULL : cs_moment_text(expires, date));
        cs_candidate_set(e->arena, c, cs_object_end(e->arena, &certificate),
                         "XProtect.Certificates[+]");
    }
}

/* SQL Server Standard may have only two possible owners. */
static void keep_licence(const struct cs_evidence *e, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    if (cs_sql_role(design) == CS_NONE || design->sql.edition != CS_EDITION_STANDARD) {
        return;
    }
    const struct cs_resource *instance = &design->resources[cs_sql_resource(design)];
    if (design->n_nodes == 2) {
        cs_limit_to_two_nodes(e, design->groups[instance->group].name, instance->name, c);
    }
    c->drawback = CS_T_ADVICE_NODE_STANDARD_BUT;
}

/* A run can't show what it gains: the script lets only the other nodes fail. */
bool cs_propose_node(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    if (place > 0 || e->story != NULL || design->n_nodes < 2 || design->n_nodes == CS_NODES_MAX) {
        return false;
    }
    c->words.name = next_node_name(e);
    add_node(e, c->words.name, c);
    connect_node(e, c->words.name, c);
    equip_node(e, c->words.name, c);
    keep_licence(e, c);
    if (design->sql.n_groups > 0) {
        c->drawback = CS_T_ADVICE_NODE_NO_REPLICA_BUT;
    }
    return true;
}

/* ---- Hosts for a single server ---- */

/* A run's failures of the physical server have no counterpart in the virtual one. */
bool cs_propose_virtual_machine(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    int manager = cs_first_component(design, CS_C_MANAGEMENT_SERVER);
    int server = manager == CS_NONE ? CS_NONE : design->components[manager].computer;
    if (place > 0 || e->story != NULL || server == CS_NONE || design->pair.present ||
        design->storage != NULL || cs_count_domains(design, CS_DOMAIN_HOST) > 0) {
        return false;
    }
    int around = cs_component_domain(design, manager);
    const char *parent = around == CS_NONE ? NULL : design->infrastructure.domains[around].name;
    const char *hosts[2] = {cs_unused_name(e, "HOST", 1), NULL};
    for (int number = 2; hosts[1] == NULL || strcmp(hosts[0], hosts[1]) == 0; number++) {
        hosts[1] = cs_unused_name(e, "HOST", number);
    }
    struct cs_text json = {0};
    for (size_t i = 0; i < CS_LEN(hosts); i++) {
        cs_member_add(&json, "Name", hosts[i]);
        cs_member_add(&json, "Type", cs_domain_type_name(CS_DOMAIN_HOST));
        cs_member_add(&json, "Parent", parent);
        cs_candidate_set(e->arena, c, cs_object_end(e->arena, &json), "FaultDomains[+]");
        json = (struct cs_text){0};
    }
    cs_member_add(&json, "Name", "Datastore");
    cs_member_add(&json, "FaultDomain", parent);
    cs_text_puts(&json, ",\"Controllers\":[\"A\",\"B\"]");
    cs_candidate_set(e->arena, c, cs_object_end(e->arena, &json), "Storage");
    cs_candidate_set(e->arena, c, "{\"HighAvailability\":true,\"Datastore\":\"Shared\"}",
                     "Hypervisor");
    c->includes = cs_remedies[CS_R_HYPERVISOR_HA].id;
    c->words.name = design->computers[server].name;
    c->purchases = 3; /* a host, the datastore and high availability, as in a comparison */
    c->words.where = cs_where(e, around);
    cs_candidate_set(e->arena, c, hosts[0], "Computers[%s].FaultDomain", c->words.name);
    return true;
}
