/* models/xprotect/computer.c: computers beside the cluster, and who reaches whom as a client. */
#include "models/xprotect/computer.h"

#include "models/actions/procedures.h"
#include "models/cluster/network.h"
#include "models/infrastructure/links.h"
#include "models/sql/instance.h"
#include "models/xprotect/supervisor.h"

#include <string.h>

void cs_computers_reset(struct cs_world *w, uint64_t seed, uint32_t replication)
{
    const struct cs_stream boot = cs_stream_named(seed, replication, "boot");
    const struct cs_stream down = cs_stream_named(seed, replication, "shutdown");
    for (int i = 0; i < w->design->n_computers; i++) {
        uint64_t subject = w->hashes.machine[w->design->n_nodes + i];
        w->computers[i] = (struct cs_computer_run){
            .state = CS_CPU_RUNNING,
            .boot = cs_stream_for(boot, subject),
            .down = cs_stream_for(down, subject),
        };
    }
}

bool cs_computer_runs(const struct cs_world *w, int computer)
{
    return w->computers[computer].state == CS_CPU_RUNNING;
}

bool cs_computer_has_windows(const struct cs_world *w, int computer)
{
    return cs_computer_runs(w, computer) || w->computers[computer].state == CS_CPU_FROZEN;
}

bool cs_machine_runs(const struct cs_world *w, int machine)
{
    int nodes = w->design->n_nodes;
    return machine < nodes ? cs_host_runs(w, machine) : cs_computer_runs(w, machine - nodes);
}

bool cs_machine_is_plugged_in(const struct cs_world *w, int machine)
{
    const struct cs_design *design = w->design;
    bool is_node = machine < design->n_nodes;
    bool is = !is_node && !w->computers[machine - design->n_nodes].unplugged;
    for (int k = 0; is_node && k < design->n_networks; k++) {
        is = is || (cs_has(design->networks[k].nodes, machine) &&
                    design->networks[k].props[CS_P_ROLE].value == 3 &&
                    !w->interfaces[machine * design->n_networks + k].pulled);
    }
    return is && cs_machine_runs(w, machine);
}

/* Whether the machine is on the network, and that carries what it sends. */
static bool has_link(const struct cs_world *w, int machine, int network)
{
    const int computer = machine - w->design->n_nodes;
    if (computer < 0) {
        return cs_link_up(w, machine, network);
    }
    return w->design->computers[computer].network == network && !w->computers[computer].unplugged &&
           !w->networks[network].failed &&
           (w->g->cuts == 0 || cs_linked_to_network(w, machine, network));
}

int cs_machine_network(const struct cs_design *design, int machine, int64_t role)
{
    if (machine >= design->n_nodes) {
        return role == 3 ? design->computers[machine - design->n_nodes].network : CS_NONE;
    }
    for (int i = 0; i < design->n_networks; i++) {
        if (design->networks[i].props[CS_P_ROLE].value == role &&
            cs_has(design->networks[i].nodes, machine)) {
            return i;
        }
    }
    return CS_NONE;
}

bool cs_machine_is_on(const struct cs_world *w, int machine, int network)
{
    return has_link(w, machine, network) && w->networks[network].loss_ppm < 1000000;
}

bool cs_machine_reaches_network(const struct cs_world *w, int machine, int network)
{
    const struct cs_design *design = w->design;
    int computer = machine - design->n_nodes;
    bool is_connected = computer < 0 ? cs_has(design->networks[network].nodes, machine)
                                     : design->computers[computer].network == network;
    if (!cs_machine_runs(w, machine) || w->networks[network].loss_ppm >= 1000000) {
        return false;
    }
    return is_connected ? has_link(w, machine, network)
                        : !w->networks[network].failed &&
                              (w->g->cuts == 0 || cs_linked_to_network(w, machine, network));
}

static bool same_side(const struct cs_world *w, int a, int b, int network)
{
    const struct cs_network_run *run = &w->networks[network];
    int nodes = w->design->n_nodes;
    if (a >= nodes || b >= nodes) { /* computers stay in reach of every side: assumed */
        return true;
    }
    bool deaf = cs_has(run->deaf[a], b) || cs_has(run->deaf[b], a);
    return !deaf && (!run->split || (run->side[a] != 0 && run->side[a] == run->side[b]));
}

/* Recording servers on computers of their own come last: they are asked least often. */
void cs_machines_index(struct cs_world *w, struct cs_arena *arena)
{
    int nodes = w->design->n_nodes;
    int machines = nodes + w->design->n_computers;
    uint8_t next = 0;
    w->reach_place = CS_NEW_ARRAY(arena, uint8_t, (size_t)machines);
    for (int last = 0; last <= 1; last++) {
        for (int m = 0; m < machines; m++) {
            int copy = m < nodes ? CS_NONE : w->only_recorder[m - nodes];
            if ((copy != CS_NONE && w->copies[copy].type == CS_C_RECORDING_SERVER) == last) {
                w->reach_place[m] = next < CS_REACH_MOST ? next++ : next;
            }
        }
    }
    int *servers = w->domain_servers = CS_NEW_ARRAY(arena, int, (size_t)machines);
    for (int i = 0; i < w->design->n_computers; i++) {
        if (w->design->computers[i].dns_server || w->design->computers[i].domain_controller) {
            *servers++ = i;
        }
    }
    *servers = CS_NONE;
}

static void forget_all(struct cs_world *w)
{
    memset(w->g->reach.known, 0, sizeof w->g->reach.known);
}

void cs_machine_forget(struct cs_world *w, int machine)
{
    if (w->reach_place[machine] != CS_REACH_MOST) {
        forget_all(w);
    }
}

void cs_machines_look(struct cs_world *w)
{
    w->looking = true;
    if (w->eager || (w->g->news & CS_NEWS_MACHINES) != 0) {
        forget_all(w);
    }
    if (w->eager || (w->g->news & CS_NEWS_NAMES) != 0) {
        cs_cluster_addresses_look(w);
    }
}

void cs_machines_looked(struct cs_world *w)
{
    w->looking = false;
}

/* Whether the machine is on another network that this one has a route to. */
static bool is_routed_to(const struct cs_world *w, int network, int machine)
{
    const uint32_t others = w->design->networks[network].routed_to & ~(1U << network);
    for (int k = 0; k < w->design->n_networks; k++) {
        if ((others >> k & 1U) != 0 && has_link(w, machine, k)) {
            return true;
        }
    }
    return false;
}

static bool talk(const struct cs_world *w, int a, int b)
{
    const struct cs_design *design = w->design;
    if (!cs_machine_runs(w, a) || !cs_machine_runs(w, b)) {
        return false;
    }
    if (a == b) {
        return true;
    }
    if (w->g->cuts != 0 && !cs_linked_machines(w, a, b)) {
        return false;
    }
    for (int k = 0; k < design->n_networks; k++) {
        if (design->networks[k].props[CS_P_ROLE].value == 3 && cs_machine_is_on(w, a, k) &&
            ((has_link(w, b, k) && same_side(w, a, b, k)) || is_routed_to(w, k, b))) {
            return true;
        }
    }
    return false;
}

/* Whoever asks sees the same with and without what is remembered. */
bool cs_machines_find(const struct cs_world *w, int a, int b)
{
    bool there = talk(w, a, b);
    unsigned from = w->reach_place[a];
    unsigned to = w->reach_place[b];
    if (w->looking && from != CS_REACH_MOST && to != CS_REACH_MOST) {
        struct cs_reach *reach = &w->g->reach;
        uint64_t one = (uint64_t)1 << to;
        reach->known[from] |= one;
        reach->there[from] = there ? reach->there[from] | one : reach->there[from] & ~one;
    }
    return there;
}

/* Whether the machine reaches one of the computers that do this for all. */
static bool reaches_server(const struct cs_world *w, int machine, bool dns)
{
    const struct cs_design *design = w->design;
    bool any = false;
    for (const int *i = w->domain_servers; *i != CS_NONE; i++) {
        const struct cs_computer *computer = &design->computers[*i];
        bool serves = dns ? computer->dns_server : computer->domain_controller;
        if (serves && cs_machines_talk(w, machine, design->n_nodes + *i)) {
            return true;
        }
        any = any || serves;
    }
    return !any;
}

bool cs_domain_reached(const struct cs_world *w, int machine)
{
    return reaches_server(w, machine, false);
}

bool cs_dns_reached(const struct cs_world *w, int machine)
{
    return reaches_server(w, machine, true);
}

const char *cs_machine_name(const struct cs_world *w, int machine)
{
    int nodes = w->design->n_nodes;
    return machine < nodes ? w->names.node[machine] : w->names.computer[machine - nodes];
}

struct cs_endpoint cs_endpoint_of(const struct cs_address *address)
{
    return (struct cs_endpoint){.resource = (int16_t)address->resource,
                                .node = (int16_t)address->node,
                                .computer = (int16_t)address->computer,
                                .is_virtual = address->is_virtual};
}

int cs_endpoint_machine(const struct cs_world *w, struct cs_endpoint target, int from)
{
    int machine = cs_supervisor_of_address(target)->holder(w, target, from);
    return machine != CS_NONE && cs_machines_talk(w, from, machine) ? machine : CS_NONE;
}

/* ---- The machine of a computer ---- */

static bool boots_again(const void *v, uint32_t c)
{
    const struct cs_world *w = v;
    return w->computers[c].boot_again;
}

static void forget_timers(void *v, uint32_t c)
{
    struct cs_world *w = v;
    for (uint8_t trigger = 0; trigger < CS_CPU_TRIGGERS; trigger++) {
        cs_unpost(&w->kernel, CS_CAST_COMPUTER, c, trigger);
    }
    w->computers[c].boot_again = false;
    cs_procedures_end(w, w->design->n_nodes + (int)c);
}

static void begin_boot(void *v, uint32_t c)
{
    struct cs_world *w = v;
    const struct cs_dist *takes = &w->design->computers[c].timings[CS_T_COMPUTER_BOOT].dist;
    w->computers[c].boot_again = false;
    cs_standalone_boots(w, (int)c);
    cs_post(&w->kernel, CS_CAST_COMPUTER, c, CS_CPU_ON_BOOTED,
            cs_dist_sample(takes, &w->computers[c].boot) +
                cs_install_time(w, &w->computers[c].installs));
}

/* A power loss of the same instant still takes place. */
static void restart(void *v, uint32_t c)
{
    struct cs_world *w = v;
    cs_procedures_end(w, w->design->n_nodes + (int)c);
    begin_boot(w, c);
}

static void begin_down(void *v, uint32_t c)
{
    struct cs_world *w = v;
    const struct cs_dist *takes = &w->design->computers[c].timings[CS_T_COMPUTER_DOWN].dist;
    cs_post(&w->kernel, CS_CAST_COMPUTER, c, CS_CPU_ON_WENT_DOWN,
            cs_dist_sample(takes, &w->computers[c].down));
    cs_procedures_end(w, w->design->n_nodes + (int)c);
}

#define MACHINE_DEF    "models/xprotect/computer.def"
#define MACHINE_OBJECT cs_machine_computer
#define MACHINE_NAME   "computer"
#define MACHINE_TITLE  "A computer outside the cluster."
#define MACHINE_SILENT false
#define MACHINE_S(id)  CS_CPU_##id
#define MACHINE_T(id)  CS_CPU_ON_##id
#include "models/machine_table.h"
