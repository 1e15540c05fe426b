/* models/infrastructure/links.c: see links.h. */
#include "models/infrastructure/links.h"

#include "models/infrastructure/domains.h"

static int parent_of(const struct cs_world *w, int domain)
{
    return w->design->infrastructure.domains[domain].parent;
}

/* The place of a pair among the bits of w->cut_pairs: that of its link. */
static int bit_of(const struct cs_world *w, int a, int b)
{
    int count = w->design->infrastructure.n_domains;
    return a < b ? a * count + b : b * count + a;
}

bool cs_link_is_cut(const struct cs_world *w, int domain, int to)
{
    if (to == CS_NONE) {
        return w->domains[domain].isolated;
    }
    int bit = bit_of(w, domain, to);
    return (w->cut_pairs[bit / 8] >> bit % 8 & 1U) != 0;
}

void cs_link_toggle(struct cs_world *w, int domain, int to)
{
    w->g->cuts += cs_link_is_cut(w, domain, to) ? -1 : 1;
    if (to == CS_NONE) {
        w->domains[domain].isolated = !w->domains[domain].isolated;
        return;
    }
    int bit = bit_of(w, domain, to);
    w->cut_pairs[bit / 8] ^= (uint8_t)(1U << bit % 8);
}

/* The bit that the pair has in the other order. */
static int route_bit_of(const struct cs_world *w, int a, int b)
{
    int count = w->design->infrastructure.n_domains;
    return bit_of(w, a, b) % count * count + bit_of(w, a, b) / count;
}

bool cs_link_lacks_route(const struct cs_world *w, int domain, int to)
{
    int bit = route_bit_of(w, domain, to);
    return (w->cut_pairs[bit / 8] >> bit % 8 & 1U) != 0;
}

void cs_link_toggle_route(struct cs_world *w, int domain, int to)
{
    int bit = route_bit_of(w, domain, to);
    w->cut_pairs[bit / 8] ^= (uint8_t)(1U << bit % 8);
}

/* Whether traffic from `a` to `b` has to leave a domain over a link that is cut. */
static bool is_kept_in(const struct cs_world *w, int a, int b)
{
    for (int near = a; near != CS_NONE && !cs_domain_within(w->design, b, near);
         near = parent_of(w, near)) {
        if (w->domains[near].isolated) {
            return true;
        }
        for (int far = b; far != CS_NONE; far = parent_of(w, far)) {
            if (cs_link_is_cut(w, near, far)) {
                return true;
            }
        }
    }
    return false;
}

bool cs_domains_linked(const struct cs_world *w, int a, int b)
{
    return !is_kept_in(w, a, b) && !is_kept_in(w, b, a);
}

bool cs_domain_reaches_network(const struct cs_world *w, int domain, int network)
{
    int first = 0;
    int count = cs_network_switches(w->design, network, &first);
    for (int s = first; s < first + count; s++) {
        int place = w->design->infrastructure.switches[s].domain;
        if (!w->switches[s].down && (place == CS_NONE || cs_domains_linked(w, domain, place))) {
            return true;
        }
    }
    return count == 0;
}

int cs_storage_domain_now(const struct cs_world *w)
{
    const struct cs_mirror *mirror = &w->design->infrastructure.mirror;
    return mirror->present ? mirror->arrays[w->mirror->leader].domain
                           : cs_storage_domain(w->design);
}

bool cs_linked_machines(const struct cs_world *w, int a, int b)
{
    return cs_domains_linked(w, cs_domain_now(w, a), cs_domain_now(w, b));
}

bool cs_linked_to_network(const struct cs_world *w, int machine, int network)
{
    return cs_domain_reaches_network(w, cs_domain_now(w, machine), network);
}

bool cs_linked_to_witness(const struct cs_world *w, int machine)
{
    int share = cs_share_domain(w->design);
    bool goes_with_machine = share == CS_NONE && w->design->witness_host > 0;
    return goes_with_machine || cs_domains_linked(w, cs_domain_now(w, machine), share);
}

bool cs_linked_to_storage(const struct cs_world *w, int machine)
{
    return cs_domains_linked(w, cs_domain_now(w, machine), cs_storage_domain_now(w));
}
