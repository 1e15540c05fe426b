/* Which node leads after years of failures. There is no failback (M23), so each leads until it is
 * lost. */
#include "models/pair/pair.h"

/* Losses are counted in whole numbers, so the time must be long. It cancels out of the share. */
#define COUNTED_TIME (3650000 * CS_DAY)

static bool takes_node(const struct cs_design *design, const struct cs_hazard *hazard, int n)
{
    const int computer = design->pair.computers[n];
    const int place = cs_machine_domain(design, design->n_nodes + computer);
    bool takes = false;
    for (int i = 0; i < hazard->n_strikes; i++) {
        const struct cs_action_spec *step = &hazard->steps[i];
        takes |= step->verb == CS_V_FAIL_DOMAIN
                     ? cs_domain_within(design, place, step->domain)
                     : step->computer == computer && (cs_verbs[step->verb].needs & CS_A_HOST) != 0;
    }
    return takes;
}

uint32_t cs_pair_swapped_share(const struct cs_design *design)
{
    uint64_t lost[CS_PAIR_NODES] = {0};
    for (int h = 0; design->pair.present && h < design->n_hazards; h++) {
        const struct cs_hazard *hazard = &design->hazards[h];
        const bool takes_primary = takes_node(design, hazard, CS_PRIMARY);
        if (!hazard->never && takes_primary != takes_node(design, hazard, CS_SECONDARY)) {
            const cs_time every = cs_dist_mean(&hazard->every.dist) + CS_SECOND;
            lost[takes_primary ? CS_PRIMARY : CS_SECONDARY] += (uint64_t)(COUNTED_TIME / every);
        }
    }
    const uint64_t all = lost[CS_PRIMARY] + lost[CS_SECONDARY];
    return all == 0 ? 0 : (uint32_t)(lost[CS_PRIMARY] * CS_PAIR_SHARES / all);
}
