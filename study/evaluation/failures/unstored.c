/* Judges limits for unstored data as limits for outages, less what Edge Storage holds. */
#include "study/evaluation/failures/unstored.h"

#include "models/design/protection.h"

const struct cs_scenario *cs_with_loss_as_outage(struct cs_arena *arena,
                                                 const struct cs_scenario *scenario)
{
    struct cs_scenario *copy = CS_COPY_ARRAY(arena, scenario, 1);
    struct cs_design *design = CS_COPY_ARRAY(arena, scenario->design, 1);
    struct cs_service_target *targets = CS_COPY_ARRAY(arena, design->targets,
                                                      (size_t)design->n_targets);
    for (int i = 0; i < design->n_targets; i++) {
        const struct cs_service_target *own = &design->targets[i];
        targets[i].longest_outage = cs_unstored_limit(own, CS_AFTER_OTHER);
        for (enum cs_failure_type type = CS_AFTER_OTHER + 1; type < CS_AFTER_TYPES; type++) {
            bool differs = cs_has_typed_losses(&own->losses) || own->edge_storage > 0;
            targets[i].after[type] = differs ? cs_unstored_limit(own, type) : 0;
        }
    }
    design->targets = targets;
    copy->design = design;
    return copy;
}

void cs_deduct_edge_storage(struct cs_weak_outage *outage, enum cs_failure_type type)
{
    cs_time filled = cs_gap_filled(outage->service->target, type);
    if (filled == 0 || (outage->lasts && outage->missed)) {
        return;
    }
    cs_time longest = outage->lasts ? outage->at_most : outage->longest;
    outage->longest = longest > filled ? longest - filled : 0;
    outage->at_most = outage->at_most > filled ? outage->at_most - filled : 0;
    outage->lasts = false;
}
