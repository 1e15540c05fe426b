/* campaign/targets.c: what the owner asks for, against what a campaign found. */
#include <string.h>

#include "campaign/campaign.h"
#include "campaign/data_loss.h"
#include "campaign/measure.h"
#include "models/actions/hazards.h"

const struct cs_service_target *cs_target_of(const struct cs_design *design, const char *subject)
{
    for (int i = 0; i < design->n_targets; i++) {
        if (strcmp(design->targets[i].subject, subject) == 0) {
            return &design->targets[i];
        }
    }
    return NULL;
}

bool cs_lacks_camera_network(const struct cs_design *design, const char *subject)
{
    return !design->xprotect.has_camera_network && cs_client_of(subject) == CS_CLIENT_RECORDING;
}

void cs_targets_measure(struct cs_arena *arena, const struct cs_design *design,
                        struct cs_measures *measures)
{
    size_t services = (size_t)measures->n_services, causes = (size_t)measures->n_causes;
    measures->targets = CS_NEW_ARRAY(arena, const struct cs_service_target *, services + 1);
    measures->types = CS_NEW_ARRAY(arena, enum cs_failure_type, causes + 1);
    for (int s = 0; s < measures->n_services; s++) {
        measures->targets[s] = cs_target_of(design, measures->subjects[s]);
        for (int type = 0; measures->targets[s] != NULL && type < CS_AFTER_TYPES; type++) {
            measures->has_typed_limits |= measures->targets[s]->after[type] > 0;
        }
    }
    for (int h = 0; h < design->n_hazards && h < measures->n_causes; h++) {
        measures->types[h] = cs_hazard_failure_type(design, &design->hazards[h]);
    }
}

void cs_target_find(const struct cs_service_target *target, const struct cs_tally_service *from,
                    double years, struct cs_sizing_service *service)
{
    const double ppm = 1e6;
    if (target == NULL) {
        return;
    }
    struct cs_sizing_target *own = &service->target;
    own->availability = (double)target->availability / ppm;
    if (from->too_long < 0) {
        return; /* nobody counted what misses the others */
    }
    own->longest_us = target->longest_outage;
    own->limits_outages = target->longest_outage > 0;
    for (int type = 0; type < CS_AFTER_TYPES; type++) {
        own->after_us[type] = target->after[type];
        own->limits_outages = own->limits_outages || target->after[type] > 0;
    }
    own->longer = from->all.outages == 0
                      ? 0.0
                      : cs_weight_value(from->too_long) / cs_weight_value(from->all.outages);
    own->data_us = target->data_loss;
    own->loss_after = target->loss_after;
    own->losses = years > 0.0 ? cs_weight_value(from->losses) / years : 0.0;
}

void cs_target_add_risks(const struct cs_campaign *campaign, const struct cs_service_target *target,
                         struct cs_sizing_target *own)
{
    const struct cs_scenario *scenario = campaign->scenario;
    const struct cs_design *design = scenario->design;
    bool is_quiet = true; /* nothing ever happens */
    for (int i = 0; i < scenario->n_actions; i++) {
        is_quiet = is_quiet && scenario->actions[i].of_hazard;
    }
    for (int h = 0; h < design->n_hazards; h++) {
        is_quiet = is_quiet && design->hazards[h].never;
    }
    own->is_quiet = is_quiet;
    if (own->data_us > 0) {
        const struct cs_loss_rate rate = cs_loss_rate_of(design, target);
        /* A restore that is too rare to have been simulated still misses the target. */
        own->losses = rate.destroyed + (own->losses > 0.0 ? own->losses : rate.restored);
        own->are_backups_unknown = rate.is_unknown;
        own->is_loss_untested = !rate.is_tested && (target->unstored == NULL || is_quiet);
    }
}

void cs_target_split(const struct cs_campaign *campaign, const struct cs_service_target *target,
                     const struct cs_tally_service *from, struct cs_sizing_target *own)
{
    const struct cs_design *design = campaign->scenario->design;
    for (int type = 0; type < CS_AFTER_TYPES; type++) {
        cs_time limit = type == CS_AFTER_OTHER ? target->longest_outage : target->after[type];
        own->limits |= limit > 0 ? 1U << type : 0;
        own->longer_after[type] = from->too_long_after[type] == 0
                                      ? 0.0
                                      : cs_weight_value(from->too_long_after[type]) /
                                            cs_weight_value(from->all.outages);
    }
    own->is_split = true;
    own->untested = own->limits;
    for (int h = 0; h < design->n_hazards; h++) {
        const bool is_vacuous = campaign->measures->types[h] == CS_AFTER_NETWORK &&
                                from->too_long_after[CS_AFTER_NETWORK] == 0 &&
                                cs_lacks_camera_network(design, target->subject);
        if (!design->hazards[h].never && !is_vacuous) {
            own->untested &= ~(1U << cs_outage_limit_type(target, campaign->measures->types[h]));
        }
    }
}

void cs_target_leave_untested(struct cs_sizing_target *own)
{
    own->longer = own->losses = 0.0;
    memset(own->longer_after, 0, sizeof own->longer_after);
    own->untested = own->is_split ? own->limits : (unsigned)own->limits_outages << CS_AFTER_OTHER;
    own->is_loss_untested = own->data_us > 0;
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
        if (cs_target_of(own, design->targets[i].subject) == NULL) {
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
