#include "campaign/sizing.h"
#include "sim/base/caseless.h"
#include "sim/base/real.h"

#include <string.h>

const uint32_t cs_sizing_ppm[CS_SIZING_QUANTILES] = {500000, 950000, 990000};

enum cs_sizing_means cs_sizing_weigh(const struct cs_estimate *change, double downtime_us)
{
    double least = change->low < 0.0 ? -change->low : change->low;
    double most = change->high < 0.0 ? -change->high : change->high;
    double far = least > most ? least : most;
    if (!change->known) {
        return CS_MEANS_UNKNOWN;
    }
    if (far * CS_SIZING_HARDLY < downtime_us) {
        return CS_MEANS_HARDLY;
    }
    return change->low <= 0.0 && change->high >= 0.0 ? CS_MEANS_UNCLEAR
           : change->high < 0.0                      ? CS_MEANS_LESS
                                                     : CS_MEANS_MORE;
}

bool cs_has_rate(const struct cs_sizing_process *process)
{
    return strcmp(process->every, "never") != 0;
}

bool cs_kind_has_rate(const struct cs_sizing *const *sizings, size_t count, const char *kind)
{
    bool has = false;
    for (size_t i = 0; i < count; i++) {
        for (size_t p = 0; p < sizings[i]->n_processes; p++) {
            const struct cs_sizing_process *it = &sizings[i]->processes[p];
            has = has || (cs_same_name(it->kind_title, kind) && cs_has_rate(it));
        }
    }
    return has;
}

bool cs_sizing_can_fail(const struct cs_sizing *sizing)
{
    bool can = sizing->headline >= sizing->n_services ||
               sizing->services[sizing->headline].seen > 0;
    for (size_t i = 0; !can && i < sizing->n_processes; i++) {
        can = cs_has_rate(&sizing->processes[i]);
    }
    return can;
}

enum cs_sizing_means cs_sizing_means_of(const struct cs_sizing_comparison *comparison,
                                        const struct cs_sizing_difference *difference,
                                        size_t design)
{
    const struct cs_sizing *first = comparison->designs[0];
    double downtime = 0.0;
    for (size_t i = 0; i < first->n_services + first->n_pools; i++) {
        if (strcmp(first->services[i].subject, difference->subject) == 0) {
            downtime = first->services[i].downtime_us.value;
            break;
        }
    }
    return cs_sizing_weigh(&difference->less_us[design], downtime);
}

const struct cs_sizing_service *cs_sizing_find(const struct cs_sizing *sizing, const char *subject)
{
    for (size_t i = 0; i < sizing->n_services + sizing->n_pools; i++) {
        if (strcmp(sizing->services[i].subject, subject) == 0) {
            return &sizing->services[i];
        }
    }
    return NULL;
}

struct cs_estimate cs_unpaired_difference(struct cs_estimate before, struct cs_estimate after)
{
    double more = after.value - before.value;
    double below[2] = {after.value - after.low, before.high - before.value};
    double above[2] = {after.high - after.value, before.value - before.low};
    return (struct cs_estimate){more, more - cs_sqrt(below[0] * below[0] + below[1] * below[1]),
                                more + cs_sqrt(above[0] * above[0] + above[1] * above[1]),
                                before.known && after.known};
}

enum cs_sizing_means cs_sizing_means_of_step(const struct cs_sizing_sweep *sweep, size_t step)
{
    if (sweep->best == sweep->n_steps) {
        return CS_MEANS_UNKNOWN;
    }
    const struct cs_sizing *best = sweep->steps[sweep->best].sizing;
    enum cs_sizing_means means = cs_sizing_weigh(&sweep->steps[step].more_us,
                                                 cs_sizing_compared(best)->downtime_us.value);
    return means == CS_MEANS_LESS ? CS_MEANS_UNCLEAR : means;
}
