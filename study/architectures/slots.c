/* Chooses where the two servers of an architecture stand: where the original has its own, and else
 * as far apart as its rooms allow. */
#include <string.h>

#include "models/cluster/nodes.h"
#include "study/advice/finders.h"
#include "study/architectures/sketch.h"

const char *cs_sketch_machine_name(const struct cs_design *design, int machine)
{
    return machine < design->n_nodes ? design->nodes[machine].name
                                     : design->computers[machine - design->n_nodes].name;
}

static int place_around(const struct cs_design *design, int domain)
{
    int host = cs_domain_around(design, domain, CS_DOMAIN_HOST);
    return host == CS_NONE ? domain : design->infrastructure.domains[host].parent;
}

/* The network on which the node can have the Management Server's address, else one for clients. */
static int public_network(const struct cs_design *design, int node)
{
    enum { CLIENTS = 3 };
    int manager = design->components[cs_first_component(design, CS_C_MANAGEMENT_SERVER)].resource;
    for (int i = 0; manager != CS_NONE && i < design->n_resources; i++) {
        const struct cs_resource *it = &design->resources[i];
        if (it->group == design->resources[manager].group && it->network != CS_NONE &&
            cs_has(design->networks[it->network].nodes, node)) {
            return it->network;
        }
    }
    for (int i = 0; i < design->n_networks; i++) {
        if (design->networks[i].props[CS_P_ROLE].value == CLIENTS &&
            cs_has(design->networks[i].nodes, node)) {
            return i;
        }
    }
    return 0;
}

static struct cs_server_slot slot_of(const struct cs_design *design, int machine)
{
    int domain = cs_machine_domain(design, machine);
    struct cs_server_slot slot = {.name = cs_sketch_machine_name(design, machine),
                                  .machine = machine,
                                  .place = place_around(design, domain),
                                  .host = cs_domain_around(design, domain, CS_DOMAIN_HOST)};
    if (machine < design->n_nodes) {
        slot.network = public_network(design, machine);
        slot.address = design->networks[slot.network].addresses[machine];
    } else {
        const struct cs_computer *computer = &design->computers[machine - design->n_nodes];
        slot.network = computer->network == CS_NONE ? 0 : computer->network;
        slot.address = computer->address;
    }
    return slot;
}

/* 0: they fail together. The larger the fault domains that part them, the more. */
static int distance(const struct cs_design *design, int one, int other)
{
    for (int type = 0; type < CS_DOMAIN_TYPES; type++) {
        int first = cs_domain_around(design, one, (enum cs_domain_type)type);
        int second = cs_domain_around(design, other, (enum cs_domain_type)type);
        if (first != second && first != CS_NONE && second != CS_NONE) {
            return CS_DOMAIN_TYPES - type;
        }
    }
    return 0;
}

static bool is_recorder(const struct cs_design *design, int machine)
{
    bool is = false;
    for (int i = 0; machine >= design->n_nodes && i < design->n_components; i++) {
        const struct cs_component *it = &design->components[i];
        is = is ||
             (it->computer == machine - design->n_nodes &&
              (it->type == CS_C_RECORDING_SERVER || it->type == CS_C_FAILOVER_RECORDING_SERVER));
    }
    return is;
}

/* Whether it can take over the Management Server. */
static bool is_partner(const struct cs_design *design, int machine)
{
    return machine < design->n_nodes
               ? cs_management_computer(design) == CS_NONE
               : cs_pair_node_on(design, machine - design->n_nodes) != CS_NONE;
}

/* The machine of this sort that is farthest from `first`; CS_NONE. */
static int farthest(const struct cs_design *design, int first,
                    bool (*fits)(const struct cs_design *, int))
{
    int found = CS_NONE, most = -1;
    for (int i = 0; i < design->n_nodes + design->n_computers; i++) {
        int apart = distance(design, cs_machine_domain(design, first),
                             cs_machine_domain(design, i));
        if (i != first && apart > most && fits(design, i)) {
            found = i;
            most = apart;
        }
    }
    return found;
}

/* Another host in the place; CS_NONE. */
static int other_host(const struct cs_design *design, int host, int place)
{
    for (int i = 0; host != CS_NONE && i < design->infrastructure.n_domains; i++) {
        const struct cs_domain *it = &design->infrastructure.domains[i];
        if (i != host && it->type == CS_DOMAIN_HOST && it->parent == place) {
            return i;
        }
    }
    return CS_NONE;
}

/* "N2" after "N1". */
static const char *next_name(struct cs_sketch *sketch, const char *name)
{
    enum { STEM_MOST = 13 }; /* of the 15 characters of a computer's name */
    size_t stem = strlen(name);
    while (stem > 0 && name[stem - 1] >= '0' && name[stem - 1] <= '9') {
        stem--;
    }
    return cs_sketch_name(
        sketch, stem == 0 || stem > STEM_MOST ? "MS" : cs_arena_text(sketch->arena, name, stem), 2);
}

/* A new server beside the machine. */
static struct cs_server_slot slot_beside(struct cs_sketch *sketch, int machine, const char *name)
{
    const struct cs_server_slot *first = &sketch->slots[0];
    struct cs_server_slot slot = slot_of(sketch->from, machine);
    int site = cs_domain_around(sketch->from, slot.place, CS_DOMAIN_SITE);
    if (site == cs_domain_around(sketch->from, first->place, CS_DOMAIN_SITE)) {
        slot.network = first->network;
    }
    slot.name = name;
    slot.machine = CS_NONE;
    slot.host = other_host(sketch->from, first->host, slot.place);
    slot.address = cs_sketch_address(sketch, slot.network == first->network ? first : &slot);
    return slot;
}

/* An address that moves needs one subnet, which may span two sites (M17). Redundant switches get
 * another at the far end. */
static void stretch_subnet(struct cs_sketch *sketch)
{
    struct cs_server_slot *slots = sketch->slots;
    const char *name = sketch->from->networks[slots[0].network].name;
    int switches = cs_network_switches(sketch->from, slots[0].network, NULL);
    slots[1].network = slots[0].network;
    slots[1].address = cs_sketch_address(sketch, &slots[0]);
    if (switches > 1 && switches < CS_SWITCHES_MAX) {
        (void)cs_sketch_append(sketch, cs_sketch_named(sketch->root, "Networks", name), "Switches",
                               cs_sketch_value(sketch, "{'Name':$,'FaultDomain':$}",
                                               cs_sketch_name(sketch, "SW", switches + 1),
                                               cs_sketch_place(sketch, slots[1].place)));
    }
    cs_sketch_note(sketch, CS_T_WAYS_ONE_SUBNET, name);
}

void cs_sketch_find_slots(struct cs_sketch *sketch)
{
    const struct cs_design *design = sketch->from;
    struct cs_server_slot *slots = sketch->slots;
    int computer = cs_management_computer(design);
    int first = computer == CS_NONE ? 0 : design->n_nodes + computer;
    int second = farthest(design, first, is_partner);
    slots[0] = slot_of(design, first);
    if (second != CS_NONE) {
        slots[1] = slot_of(design, second);
    } else {
        int recorder = farthest(design, first, is_recorder);
        bool is_apart = recorder != CS_NONE &&
                        distance(design, slots[0].place, cs_machine_domain(design, recorder)) > 0;
        slots[1] = slot_beside(sketch, is_apart ? recorder : first,
                               next_name(sketch, slots[0].name));
    }
    if (slots[1].network != slots[0].network && sketch->way != sketch->present &&
        (sketch->way == CS_WAY_PAIR || sketch->way == CS_WAY_VIRTUAL)) {
        stretch_subnet(sketch);
    }
    /* Two servers that share a host or a datastore would fail together. */
    bool stay_virtual = slots[0].host != CS_NONE && slots[1].host != CS_NONE &&
                        slots[0].host != slots[1].host && sketch->way != CS_WAY_SINGLE &&
                        !design->infrastructure.hypervisor.shared_datastore;
    if (!stay_virtual && sketch->way != CS_WAY_VIRTUAL) {
        slots[0].host = slots[1].host = CS_NONE;
    }
    sketch->domain = computer == CS_NONE ? design->domain : design->computers[computer].domain;
}

const char *cs_sketch_third_place(struct cs_sketch *sketch)
{
    const struct cs_design *design = sketch->from;
    const struct cs_server_slot *slots = sketch->slots;
    int apart = distance(design, slots[0].place, slots[1].place);
    for (int i = 0; apart > 0 && i < design->infrastructure.n_domains; i++) {
        if (design->infrastructure.domains[i].type != CS_DOMAIN_HOST &&
            distance(design, i, slots[0].place) >= apart &&
            distance(design, i, slots[1].place) >= apart) {
            return cs_sketch_place(sketch, i);
        }
    }
    if (apart > 0) {
        cs_sketch_note(sketch, CS_T_WAYS_THIRD_PLACE, "");
    }
    return NULL;
}
