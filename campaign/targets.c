/* campaign/targets.c: what the owner asks for, against what a campaign found. */
#include <string.h>

#include "campaign/campaign.h"
#include "campaign/data_loss.h"
#include "campaign/measure.h"
#include "campaign/verdicts.h"
#include "models/actions/hazards.h"

const struct cs_service_target *cs_target_of(const struct cs_design *design, const char *subject)
{
    for (int i = 0; i < design->n_targets; i++) {
        if (strcmp(design->targets[i].subject, subject) == 0) {
            return &design->targets[i];
        }
    }
    return nullptr;
}

void cs_targets_measure(struct cs_arena *arena, const struct cs_design *design,
                        struct cs_measures *measures)
{
    size_t services = (size_t)measures->n_services, causes = (size_t)measures->n_causes;
    measures->targets = CS_NEW_ARRAY(arena, const struct cs_service_target *, services + 1);
    measures->types = CS_NEW_ARRAY(arena, enum cs_failure_type, causes + 1);
    for (int s = 0; s < measures->n_services; s++) {
        measures->targets[s] = cs_target_of(design, measures->subjects[s]);
        for (int type = 0; measures->targets[s] != nullptr && type < CS_AFTER_TYPES; type++) {
            measures->has_typed_limits |= measures->targets[s]->after[type] > 0;
        }
    }
    for (int h = 0; h < design->n_hazards && h < measures->n_causes; h++) {
        measures->types[h] = cs_hazard_failure_type(design, &design->hazards[h]);
    }
}

static bool is_quiet(const struct cs_scenario *scenario)
{
    bool is = true;
    for (int i = 0; i < scenario->n_actions; i++) {
        is = is && scenario->actions[i].of_hazard;
    }
    for (int h = 0; h < scenario->design->n_hazards; h++) {
        is = is && scenario->design->hazards[h].never;
    }
    return is;
}

static struct cs_campaign_limit unjudged(cs_time limit, double exceeded)
{
    return limit == 0 ? (struct cs_campaign_limit){}
                      : (struct cs_campaign_limit){
                            .is_given = true, .result = CS_TARGET_UNDECIDED, .exceeded = exceeded};
}

void cs_target_find(const struct cs_campaign *campaign, const struct cs_tally *tally,
                    const struct cs_service_target *target, const struct cs_tally_service *from,
                    double years, struct cs_campaign_service *service)
{
    if (target == nullptr) {
        return;
    }
    struct cs_campaign_target *own = &service->target;
    memcpy(own->uptimes, target->uptimes, sizeof own->uptimes);
    own->open_size = target->open_size;
    own->is_quiet = is_quiet(campaign->scenario);
    own->longest_us = target->longest_outage;
    own->losses = target->losses;
    own->data_us = cs_least_loss(&target->losses);
    const bool is_counted = from->too_long >= 0 && !tally->has_other_limits && years > 0.0;
    const double each = is_counted && from->all.outages != 0
                            ? service->outages.value / cs_weight_value(from->all.outages)
                            : 0.0;
    own->longer = is_counted ? each * cs_weight_value(from->too_long) : 0.0;
    for (int type = 0; type < CS_AFTER_TYPES; type++) {
        const double exceeded = !campaign->measures->has_typed_limits ? own->longer
                                : tally->knows_types
                                    ? each * cs_weight_value(from->too_long_after[type])
                                    : 0.0;
        own->after_us[type] = target->after[type];
        own->accepted[CS_CAMPAIGN_OUTAGES + type] = target->accepted.outage[type];
        own->limits[type] = unjudged(
            type == CS_AFTER_OTHER ? target->longest_outage : target->after[type], exceeded);
    }
    if (own->data_us > 0) {
        const struct cs_loss_rate rate = cs_loss_rate_of(campaign->scenario->design, target);
        const double losses = is_counted ? cs_weight_value(from->losses) / years : 0.0;
        /* A restore can be too rare to have been simulated. */
        own->limits[CS_LIMIT_OF_DATA] = unjudged(
            own->data_us, rate.destroyed + (losses > 0.0 ? losses : rate.restored));
    }
}

const struct cs_scenario *cs_targets_take_over(struct cs_arena *arena,
                                               const struct cs_scenario *scenario,
                                               const struct cs_design *design)
{
    const struct cs_design *own = scenario->design;
    struct cs_design *changed = CS_NEW(arena, struct cs_design);
    struct cs_scenario *copy = CS_NEW(arena, struct cs_scenario);
    struct cs_service_target *targets = CS_NEW_ARRAY(
        arena, struct cs_service_target, (size_t)(own->n_targets + design->n_targets) + 1);
    int count = 0;
    for (int i = 0; i < own->n_targets; i++) {
        targets[count++] = own->targets[i];
    }
    for (int i = 0; i < design->n_targets; i++) {
        if (cs_target_of(own, design->targets[i].subject) == nullptr) {
            targets[count++] = design->targets[i];
        }
    }
    *changed = *own;
    changed->targets = targets;
    changed->n_targets = count;
    *copy = *scenario;
    copy->design = changed;
    return copy;
}
