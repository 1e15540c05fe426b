/* Judges limits for unstored data as limits for outages, less what Edge Storage holds. */
#include "study/evaluation/failures/unstored.h"

#include "campaign/subjects.h"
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
            bool differs = own->loss_after != 0 || own->edge_storage > 0;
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

const struct cs_weak_search *cs_footage_search(struct cs_arena *arena,
                                               const struct cs_scenario *scenario)
{
    const struct cs_design *design = scenario->design;
    unsigned types = 0;
    for (int i = 0; i < design->n_targets; i++) {
        const struct cs_service_target *it = &design->targets[i];
        bool is_recording = it->data_loss > 0 &&
                            cs_recorder_of_service(design, it->subject) != NULL;
        for (enum cs_failure_type type = 0; is_recording && type < CS_AFTER_MAINTENANCE; type++) {
            types |= cs_limits_loss_after(it, type) ? 1U << type : 0;
        }
    }
    return types == 0 ? NULL
                      : cs_weak_search_some(arena, cs_with_loss_as_outage(arena, scenario),
                                            &cs_serial_workers, types);
}

bool cs_judge_footage(const struct cs_weak_search *search, const struct cs_subject *subject,
                      struct cs_weak_loss *loss)
{
    struct cs_weak_outage worst = {0};
    bool is_tested = false;
    for (size_t k = 0; k < search->count; k++) {
        const struct cs_weak_failure *it = &search->failures[k];
        if (it->planned || it->stands_for == 0 ||
            !cs_limits_loss_after(subject->target, it->after)) {
            continue;
        }
        is_tested = true;
        for (size_t i = 0; i < it->n_outages; i++) {
            struct cs_weak_outage outage = it->outages[i];
            if (!cs_is_one_of(outage.service->id, subject->services, subject->n_services)) {
                continue;
            }
            cs_deduct_edge_storage(&outage, it->after);
            if (outage.lasts && !outage.missed) { /* the repair comes in time */
                outage = (struct cs_weak_outage){.longest = outage.at_most,
                                                 .downtime = outage.at_most};
            }
            if (outage.longest > 0 && cs_is_worse_case(&outage, &worst)) {
                worst = outage;
                loss->failure = it->title;
                loss->worst_server = it->outages[i].service->name;
            }
        }
    }
    loss->is_footage = true;
    loss->lasts = worst.lasts;
    loss->most = worst.lasts ? CS_TIME_MAX : worst.longest;
    return is_tested;
}
