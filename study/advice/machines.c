/* Candidates that add machines, which are connected and equipped like their neighbours. */
#include "language/english/architectures.h"
#include "language/english/common.h"
#include "language/english/remedies.h"
#include "models/cluster/nodes.h"
#include "models/sql/hosting.h"
#include "study/advice/finders.h"

const char *cs_where(const struct cs_evidence *e, int domain)
{
    if (domain == CS_NONE) {
        return nullptr;
    }
    const struct cs_domain *place = &e->scenario->design->infrastructure.domains[domain];
    return cs_advice_text(e->arena, place->type == CS_DOMAIN_HOST ? CS_T_ON_MACHINE : CS_T_IN_NAME,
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
    cs_member_add(&computer, "Network",
                  network == CS_NONE ? nullptr : design->networks[network].name);
    cs_member_add(&computer, "Domain", design->computers[like].domain);
    cs_member_add(&computer, "FaultDomain",
                  domain == CS_NONE ? nullptr : design->infrastructure.domains[domain].name);
    if (more != nullptr) {
        cs_text_printf(&computer, ",%s", more);
    }
    cs_candidate_set(e->arena, c, cs_object_end(e->arena, &computer), "Computers[+]");
}

/* ---- Another node ---- */

/* A run can't show what it gains: the script lets only the other nodes fail. */
bool cs_propose_node(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    if (place > 0 || e->story != nullptr || design->n_nodes < 2 ||
        design->n_nodes == CS_NODES_MAX) {
        return false;
    }
    struct cs_edit edit;
    cs_begin_edit(e, CS_NONE, &edit);
    c->words.name = cs_edit_node(&edit);
    c->words.where = cs_where(e, cs_slot_of(design, design->n_nodes - 1, CS_NONE).place_index);
    if (design->sql.edition == CS_EDITION_STANDARD &&
        (design->sql.n_groups > 0 || cs_sql_role(design) != CS_NONE)) {
        c->drawback = CS_T_ADVICE_NODE_STANDARD_BUT;
        if (design->sql.n_groups == 0 && design->n_nodes == 2) {
            cs_edit_limit_owners(&edit);
        }
    }
    return cs_end_edit(&edit, c);
}

/* Standard lets only two nodes own the instance. */
bool cs_propose_enterprise(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    if (place > 0 || !e->is_search || design->n_nodes < 3 || design->sql.n_groups > 0 ||
        cs_sql_role(design) == CS_NONE || design->sql.edition != CS_EDITION_STANDARD) {
        return false;
    }
    const char *edition = cs_edition_name(CS_EDITION_ENTERPRISE);
    c->detail = edition;
    c->title = CS_T_ADVICE_ENTERPRISE;
    cs_candidate_set(e->arena, c, edition, "SqlServer.Edition");
    cs_candidate_set(e->arena, c, "null", "Groups[%s].Resources[%s].PossibleOwners",
                     design->groups[cs_sql_role(design)].name,
                     design->resources[cs_sql_resource(design)].name);
    return true;
}

/* ---- Hosts for a single server ---- */

/* It buys what the architecture "virtual-server" does. A run's failures of the physical server have
 * no counterpart in the virtual one. */
bool cs_propose_virtual_machine(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    if (place > 0 || e->story != nullptr || cs_management_computer(design) == CS_NONE ||
        design->pair.present || design->storage != nullptr ||
        cs_count_domains(design, CS_DOMAIN_HOST) > 0) {
        return false;
    }
    struct cs_edit edit;
    const struct cs_slot *slots = edit.slots;
    cs_begin_edit(e, CS_NONE, &edit);
    (void)cs_edit_join_subnets(&edit);
    cs_edit_virtualize(&edit);
    c->includes = cs_remedies[CS_R_HYPERVISOR_HA].id;
    c->parts[c->n_parts++] = cs_remedies[CS_R_NODE].id;
    c->parts[c->n_parts++] = cs_remedies[CS_R_SHARED_STORAGE].id;
    c->words.name = slots[0].name;
    c->words.where = cs_where(e, slots[0].place_index);
    if (slots[0].place != slots[1].place) {
        c->parts[c->n_parts++] = cs_remedies[CS_R_MIRROR].id;
        c->words.where = cs_advice_text(
            e->arena, CS_T_ADVICE_IN_BOTH,
            &(struct cs_advice_words){.name = slots[0].place, .other = slots[1].place});
        c->drawback = CS_T_ADVICE_VIRTUAL_APART_BUT;
    }
    c->purchases = c->n_parts + 1;
    return cs_end_edit(&edit, c);
}
