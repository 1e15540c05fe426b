/* models/cluster/names.h: network names in Active Directory and DNS, and what other machines
 * remember of them. */
#ifndef CS_NAMES_H
#define CS_NAMES_H

#include "models/state.h"

void cs_names_index(struct cs_world *w, struct cs_arena *arena);
void cs_names_reset(struct cs_world *w, uint64_t seed, uint32_t replication);
void cs_names_clock(struct cs_world *w, uint32_t resource, uint8_t trigger);
/* A Network Name or an IP Address has come online or has gone: the cluster updates the records of
 * names that are online. */
void cs_names_update(struct cs_world *w, int resource);
/* Whether Active Directory lets the name come online on the node. */
bool cs_name_accepted(const struct cs_world *w, int resource, int node);
/* Whether machine `from` knows an address at which the name answers now, and how long it tries
 * others before that one. */
bool cs_name_known(const struct cs_world *w, int resource, int from);
cs_time cs_name_detour(const struct cs_world *w, int resource, int from);
/* How long any machine tries offline addresses of the name, if it takes them in their order. */
cs_time cs_name_first_detour(const struct cs_world *w, int resource);

#endif
