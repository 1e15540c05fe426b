/* study/years/enough.c: see enough.h. */
#include "study/years/enough.h"

#include <math.h>

#include "campaign/subjects.h"
#include "study/batch.h"

enum { LEAST_OUTAGES = 100 }; /* fewer say little about their variance */

/* Far below what the doubt in assumed failure rates leaves open. Both are assumed. */
#define PRECISION  0.05
#define RESOLUTION ((double)CS_MINUTE)

/* Rare coincidences decide these, and each further year may have one. */
static bool limits_single_outages(const struct cs_design *design)
{
    bool any = false;
    for (int i = 0; i < design->n_targets; i++) {
        any = any || design->targets[i].longest_outage > 0 || design->targets[i].losses.count > 0;
        for (int type = 0; type < CS_AFTER_TYPES; type++) {
            any = any || design->targets[i].after[type] > 0;
        }
    }
    return any;
}

static double half_width(const struct cs_estimate *it)
{
    return fmax(it->high - it->value, it->value - it->low);
}

/* An interval narrows with the root of the years. Twice the interval must exclude a target: one in
 * twenty lacks the true value, and a verdict must be wrong far more rarely. */
static double needed_for(const struct cs_campaign_service *service)
{
    const struct cs_estimate *downtime = &service->downtime_us;
    double wanted = fmax(PRECISION * downtime->value, RESOLUTION);
    if (service->target.availability > 0.0) {
        double allowed = (1.0 - service->target.availability) * (double)CS_YEAR;
        const struct cs_estimate judged = cs_judged_downtime(service);
        const double apart = fabs(judged.value - allowed) / 2.0;
        /* Periods tell less than a mean does, so their interval sets the scale. */
        const double narrower = service->target.rule.period == CS_LONG_RUN ? 1.0
                                : judged.known ? half_width(downtime) / half_width(&judged)
                                               : 0.0;
        wanted = fmin(wanted, apart * narrower);
    }
    if (!downtime->known || service->seen < LEAST_OUTAGES || wanted <= 0.0) {
        return HUGE_VAL;
    }
    double times = half_width(downtime) / wanted;
    return times * times;
}

double cs_pilots_needed(const struct cs_campaign *campaign, const struct cs_tally *pilot)
{
    const struct cs_design *design = campaign->scenario->design;
    if (limits_single_outages(design)) {
        return HUGE_VAL;
    }
    struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
    const struct cs_campaign_result *result = cs_campaign_size(arena, campaign, pilot, false);
    const struct cs_subject_list subjects = cs_subjects_measured(arena, design, campaign->measures);
    double needed = fmax(1.0, needed_for(cs_campaign_lead(result)));
    for (size_t i = 0; i < subjects.count; i++) {
        const struct cs_campaign_service *service = cs_campaign_result_subject(result,
                                                                               subjects.list[i].id);
        needed = service == nullptr ? needed : fmax(needed, needed_for(service));
    }
    cs_arena_free(arena);
    return needed;
}
