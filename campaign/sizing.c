#include "campaign/sizing.h"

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

/* ---- Subjects ---- */

static bool has_same_limits(const struct cs_sizing_target *a, const struct cs_sizing_target *b)
{
    return a->availability == b->availability && a->longest_us == b->longest_us &&
           a->data_us == b->data_us && memcmp(a->after_us, b->after_us, sizeof a->after_us) == 0;
}

/* How often in a year a limit for outages or data loss is exceeded. */
static double excess_of(const struct cs_sizing_service *service)
{
    return service->target.longer * service->outages.value + service->target.losses;
}

static bool is_worse(const struct cs_sizing_service *a, const struct cs_sizing_service *b)
{
    bool by_limits = a->target.availability == 0.0 && b->target.availability == 0.0 &&
                     (excess_of(a) > 0.0) != (excess_of(b) > 0.0);
    return by_limits ? excess_of(a) > 0.0 : a->downtime_us.value > b->downtime_us.value;
}

const struct cs_sizing_service *cs_sizing_subject(const struct cs_sizing *sizing, const char *id)
{
    sizing = sizing->full != NULL ? sizing->full : sizing;
    const struct cs_sizing_service *found = sizing->services;
    const struct cs_sizing_service *end = found + sizing->n_services + sizing->n_pools;
    while (found < end && strcmp(found->subject, id) != 0) {
        found++;
    }
    if (found == end || (found->alike == NULL && found->n_classes == 0)) {
        return found == end ? NULL : found;
    }
    const struct cs_sizing_service *own = found->alike; /* NULL: all servers are meant */
    const struct cs_sizing_service *whole = own == NULL ? found : own->whole;
    const struct cs_sizing_service *worst = own;
    for (const struct cs_sizing_service *class = whole + 1; class <= whole + whole->n_classes;
         class ++) {
        if ((own == NULL || has_same_limits(&class->target, &own->target)) &&
            (worst == NULL || is_worse(class, worst))) {
            worst = class;
        }
    }
    return worst;
}

const struct cs_sizing_service *cs_sizing_lead(const struct cs_sizing *sizing)
{
    const struct cs_sizing_service *service = &sizing->services[sizing->headline];
    if (service->alike == NULL) {
        return service;
    }
    /* The class of a server that was asked for is the answer, even if another one is worse. */
    return strcmp(sizing->about, service->alike->subject) == 0
               ? service->alike
               : cs_sizing_subject(sizing, sizing->about);
}

void cs_sizing_use_sensitivity(struct cs_sizing *sizing, const struct cs_sizing_sensitivity *own)
{
    sizing->influences = own->influences;
    sizing->n_influences = own->n_influences;
    sizing->guesses = own->guesses;
    sizing->n_guesses = own->n_guesses;
    sizing->doubt_low_us = own->doubt_low_us;
    sizing->doubt_high_us = own->doubt_high_us;
}

const struct cs_sizing *cs_sizing_about(struct cs_arena *arena, const struct cs_sizing *sizing,
                                        const char *id)
{
    if (sizing->headline >= sizing->n_services || (sizing->full != NULL && id == NULL)) {
        return sizing;
    }
    const struct cs_sizing *full = sizing->full != NULL ? sizing->full : sizing;
    const struct cs_sizing_service *asked = id == NULL ? NULL : cs_sizing_subject(full, id);
    const struct cs_sizing_service *headline = asked != NULL ? asked : cs_sizing_lead(full);
    struct cs_sizing *view = CS_COPY_ARRAY(arena, full, 1);
    view->full = full;
    view->services = CS_NEW_ARRAY(arena, struct cs_sizing_service,
                                  full->n_services + full->n_pools);
    view->n_services = view->n_pools = 0;
    for (size_t s = 0; s < full->n_services; s++) {
        const struct cs_sizing_service *service = &full->services[s];
        const struct cs_sizing_service *first = service->alike == NULL ? service
                                                                       : service->alike->whole;
        bool is_first = first == service || (size_t)first->members[0] == s;
        for (size_t i = 0; is_first && i <= first->n_classes; i++) {
            view->headline = first + i == headline ? view->n_services : view->headline;
            struct cs_sizing_service *shown = &view->services[view->n_services++];
            *shown = first[i];
            if (shown->name != NULL) {
                shown->subject = cs_arena_printf(arena, "client/%s", shown->name);
            }
        }
    }
    if (headline != cs_sizing_lead(full)) {
        view->about = headline->subject;
        cs_sizing_use_sensitivity(view, &headline->sensitivity);
        view->missed = (struct cs_sizing_missed){0};
    }
    return view;
}

/* ---- Differences ---- */

bool cs_sizing_can_fail(const struct cs_sizing *sizing)
{
    bool can = sizing->headline >= sizing->n_services ||
               sizing->services[sizing->headline].seen > 0;
    for (size_t i = 0; !can && i < sizing->n_processes; i++) {
        can = strcmp(sizing->processes[i].every, "never") != 0;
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

enum cs_sizing_means cs_sizing_means_of_step(const struct cs_sizing_sweep *sweep, size_t step)
{
    if (sweep->best == sweep->n_steps) {
        return CS_MEANS_UNKNOWN;
    }
    const struct cs_sizing *best = sweep->steps[sweep->best].sizing;
    enum cs_sizing_means means = cs_sizing_weigh(&sweep->steps[step].more_us,
                                                 best->services[best->headline].downtime_us.value);
    return means == CS_MEANS_LESS ? CS_MEANS_UNCLEAR : means;
}
