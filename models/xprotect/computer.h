/* models/xprotect/computer.h: computers beside the cluster, and who reaches whom as a client. */
#ifndef CS_COMPUTER_H
#define CS_COMPUTER_H

#include "models/state.h"

/* Makes w->reach_place and w->domain_servers, after cs_recorders_index. */
void cs_machines_index(struct cs_world *w, struct cs_arena *arena);
void cs_computers_reset(struct cs_world *w, uint64_t seed, uint32_t replication);
bool cs_computer_runs(const struct cs_world *w, int computer);
/* Whether Windows is there, though it may stand still. */
bool cs_computer_has_windows(const struct cs_world *w, int computer);
/* Machines are the nodes, 0 …, and then the computers (n_nodes + computer). */
bool cs_machine_runs(const struct cs_world *w, int machine);
/* Whether two machines reach each other over a network for clients. A machine always reaches itself
 * while it runs. */
bool cs_machines_find(const struct cs_world *w, int a, int b);
static inline bool cs_machines_talk(const struct cs_world *w, int a, int b)
{
    unsigned from = w->reach_place[a];
    unsigned to = w->reach_place[b];
    bool known = w->looking && (w->g->reach.known[from] >> to & 1U) != 0;
    return known ? (w->g->reach.there[from] >> to & 1U) != 0 : cs_machines_find(w, a, b);
}
/* Whether the machine runs, and has a cable in a network for clients. */
bool cs_machine_is_plugged_in(const struct cs_world *w, int machine);
/* Whether the network would carry what the machine sends, whether or not that runs. */
bool cs_machine_is_on(const struct cs_world *w, int machine, int network);
/* Whether a machine that runs reaches the devices on a network, such as cameras. If the design
 * doesn't connect it to that network, it has an adapter for them that never fails (F26). */
bool cs_machine_reaches_network(const struct cs_world *w, int machine, int network);
/* The first network of the machine with this Role; CS_NONE. That of a computer counts as 3. */
int cs_machine_network(const struct cs_design *design, int machine, int64_t role);
/* "node/N1" or "computer/OPS1". */
const char *cs_machine_name(const struct cs_world *w, int machine);
/* Whether the machine reaches a domain controller, or a DNS server. Where the design lists none,
 * there is one that always works. */
bool cs_domain_reached(const struct cs_world *w, int machine);
bool cs_dns_reached(const struct cs_world *w, int machine);
/* Between these two nothing physical changes, and each answer is remembered; so is where names and
 * addresses answer. */
void cs_machines_look(struct cs_world *w);
void cs_machines_looked(struct cs_world *w);

/* Who reaches the machine may have changed. */
void cs_machine_forget(struct cs_world *w, int machine);
/* The machine that an address leads to, seen from machine `from`; CS_NONE: nowhere. */
int cs_endpoint_machine(const struct cs_world *w, struct cs_endpoint target, int from);
struct cs_endpoint cs_endpoint_of(const struct cs_address *address);

#endif
