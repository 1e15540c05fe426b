/* scenarios/src/random/generate.h: random scenarios, each a pure function of its seed.
 *
 * A scenario holds its design, and is as legal as one that a person wrote: what it does may be
 * absurd, but the loader takes it. Every rate and share is drawn for each scenario anew, so that
 * runs differ in kind and not in detail alone. */
#ifndef CS_RANDOM_GENERATE_H
#define CS_RANDOM_GENERATE_H

#include "sim/base/text.h"

/* Adds the JSON text of scenario number `seed`: 2 to 8 nodes, any networks, storage, quorum and
 * roles, often SQL Server and XProtect or infrastructure, faults, repairs and operators' actions,
 * all of them allowed to have no effect, mostly over minutes. */
void cs_random_scenario(struct cs_text *out, uint64_t seed);

/* So many seeds, from this one on, all give a mirrored pair. One in 20 of the others does. */
#define CS_RANDOM_PAIR_SEEDS UINT64_C(1000000000)

enum cs_random_feature {
    CS_RANDOM_EXTENDED = 1, /* it may have infrastructure */
    CS_RANDOM_REPLICAS = 2, /* it has availability groups */
    CS_RANDOM_PAIR = 4      /* it has Management Server Failover, and so no cluster and no groups */
};

/* The same, but the caller says of what kind it is, and not the seed. */
void cs_random_scenario_of_kind(struct cs_text *out, uint64_t seed, unsigned kind);

#endif
