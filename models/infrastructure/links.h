/* models/infrastructure/links.h: the links between fault domains, and what a cut one separates
 * (F5, F6). While w->g->cuts is 0, everything is in reach, and nobody needs to ask. */
#ifndef CS_LINKS_H
#define CS_LINKS_H

#include "models/state.h"

/* The link between two domains; with `to` CS_NONE all links of `domain`, as one. */
bool cs_link_is_cut(const struct cs_world *w, int domain, int to);
void cs_link_toggle(struct cs_world *w, int domain, int to);

/* One of the two routes of a link (F39). It has no effect on the traffic. */
bool cs_link_lacks_route(const struct cs_world *w, int domain, int to);
void cs_link_toggle_route(struct cs_world *w, int domain, int to);

/* Whether traffic passes between what is in the two domains. CS_NONE, which is also the
 * place of the cloud, reaches all but those that are isolated. */
bool cs_domains_linked(const struct cs_world *w, int a, int b);

/* Whether the domain reaches a switch of the network that works, if any is described (F25). */
bool cs_domain_reaches_network(const struct cs_world *w, int domain, int network);

/* Whether no cut link keeps a machine from another, from a network, from the file share or cloud
 * witness, or from the storage. */
bool cs_linked_machines(const struct cs_world *w, int a, int b);
bool cs_linked_to_network(const struct cs_world *w, int machine, int network);
bool cs_linked_to_witness(const struct cs_world *w, int machine);
bool cs_linked_to_storage(const struct cs_world *w, int machine);

/* The domain of the storage; with a mirror that of the array that serves, or served last. */
int cs_storage_domain_now(const struct cs_world *w);

#endif
