/* Finds the figures of a subject in a result, and makes the result that people read. */
#include "campaign/result.h"
#include "models/design/design.h"

#include <string.h>

static bool has_same_limits(const struct cs_campaign_target *a, const struct cs_campaign_target *b)
{
    return a->open_size == b->open_size && cs_are_same_uptimes(a->uptimes, b->uptimes) &&
           a->longest_us == b->longest_us && cs_are_same_losses(&a->losses, &b->losses) &&
           memcmp(a->after_us, b->after_us, sizeof a->after_us) == 0;
}

enum { BY_DOWNTIME, BY_OUTAGES, BY_LIMIT /* and its place */ };

/* Higher is worse: a miss before all else, then how often in a year a limit is exceeded. 0 for the
 * downtime. */
static double excess_of(const struct cs_campaign_service *service, int by)
{
    const double miss = 1e9;
    double excess = 0.0;
    for (int i = 0; i < CS_LIMITS; i++) {
        const struct cs_campaign_limit *it = &service->target.limits[i];
        if (by == BY_LIMIT + i || (by == BY_OUTAGES && i != CS_LIMIT_OF_DATA)) {
            excess += it->exceeded + (it->result == CS_TARGET_MISSED ? miss : 0.0);
        }
    }
    return excess;
}

/* Of the classes that have the targets of `own`, or with NULL of all, the one that exceeds a limit
 * most often; else the one with the most downtime. */
static const struct cs_campaign_service *find_worst(const struct cs_campaign_service *whole,
                                                    const struct cs_campaign_service *own, int by)
{
    const struct cs_campaign_service *worst = nullptr;
    for (const struct cs_campaign_service *class = whole + 1; class <= whole + whole->n_classes;
         class ++) {
        if ((own == nullptr || has_same_limits(&class->target, &own->target)) &&
            (worst == nullptr || excess_of(class, by) > excess_of(worst, by) ||
             (excess_of(class, by) == excess_of(worst, by) &&
              cs_judged_downtime(class).value > cs_judged_downtime(worst).value))) {
            worst = class;
        }
    }
    return worst == nullptr ? whole : worst;
}

static const struct cs_campaign_service *find_subject(const struct cs_campaign_result *result,
                                                      const char *id, bool by_downtime)
{
    result = result->full != nullptr ? result->full : result;
    const struct cs_campaign_service *found = result->services;
    const struct cs_campaign_service *end = found + result->n_services + result->n_pools;
    while (found < end && strcmp(found->subject, id) != 0) {
        found++;
    }
    if (found == end || (found->alike == nullptr && found->n_classes == 0)) {
        return found == end ? nullptr : found;
    }
    const struct cs_campaign_service *own = found->alike; /* NULL: all servers are meant */
    const struct cs_campaign_service *whole = own == nullptr ? found : own->whole;
    const struct cs_campaign_target *target = own == nullptr ? &whole[1].target : &own->target;
    return find_worst(whole, own,
                      by_downtime || target->availability > 0.0 ? BY_DOWNTIME
                      : cs_limits_outages(target)               ? BY_OUTAGES
                                                                : BY_LIMIT + CS_LIMIT_OF_DATA);
}

const struct cs_campaign_service *
cs_campaign_result_subject(const struct cs_campaign_result *result, const char *id)
{
    return find_subject(result, id, false);
}

const struct cs_campaign_service *cs_campaign_most_down(const struct cs_campaign_result *result,
                                                        const char *id)
{
    return find_subject(result, id, true);
}

size_t cs_campaign_servers_with_targets(const struct cs_campaign_service *service)
{
    const struct cs_campaign_service *whole = service->whole;
    size_t own = 1, count = 0;
    while (whole != nullptr && own <= whole->n_classes && whole[own].members != service->members) {
        own++; /* `service` may be a copy without some of the targets */
    }
    for (size_t i = 1; whole != nullptr && own <= whole->n_classes && i <= whole->n_classes; i++) {
        count += has_same_limits(&whole[i].target, &whole[own].target) ? whole[i].n_members : 0;
    }
    return count;
}

const struct cs_campaign_service *cs_campaign_lead(const struct cs_campaign_result *result)
{
    const struct cs_campaign_service *service = &result->services[result->headline];
    if (service->alike == nullptr) {
        return service;
    }
    /* The class of a server that was asked for is the answer, even if another one is worse. */
    return strcmp(result->about, service->alike->subject) == 0
               ? service->alike
               : cs_campaign_result_subject(result, result->about);
}

const struct cs_campaign_service *cs_campaign_compared(const struct cs_campaign_result *result)
{
    const struct cs_campaign_service *service = &result->services[result->headline];
    return service->alike == nullptr || strcmp(result->compared, service->subject) == 0
               ? service
               : service->alike->whole;
}

void cs_campaign_use_sensitivity(struct cs_campaign_result *result,
                                 const struct cs_campaign_sensitivity *own)
{
    result->influences = own->influences;
    result->n_influences = own->n_influences;
    result->guesses = own->guesses;
    result->n_guesses = own->n_guesses;
    result->doubt_low_us = own->doubt_low_us;
    result->doubt_high_us = own->doubt_high_us;
}

/* A class keeps only the targets for which it is the worst: each is counted once. */
static struct cs_campaign_service show(struct cs_arena *arena,
                                       const struct cs_campaign_service *service)
{
    struct cs_campaign_service shown = *service;
    struct cs_campaign_target *target = &shown.target;
    if (service->name == nullptr) {
        return shown;
    }
    shown.subject = cs_arena_printf(arena, "client/%s", service->name);
    if (find_worst(service->whole, service, BY_DOWNTIME) != service) {
        target->availability = 0.0;
        target->result = CS_TARGET_NONE;
    }
    for (int i = 0; i < CS_LIMITS; i++) {
        if (find_worst(service->whole, service, BY_LIMIT + i) != service) {
            target->limits[i] = (struct cs_campaign_limit){};
        }
    }
    return shown;
}

const struct cs_campaign_result *
cs_campaign_about(struct cs_arena *arena, const struct cs_campaign_result *result, const char *id)
{
    if (result->headline >= result->n_services || (result->full != nullptr && id == nullptr)) {
        return result;
    }
    const struct cs_campaign_result *full = result->full != nullptr ? result->full : result;
    const struct cs_campaign_service *asked = id == nullptr ? nullptr
                                                            : cs_campaign_result_subject(full, id);
    const struct cs_campaign_service *headline = asked != nullptr ? asked : cs_campaign_lead(full);
    struct cs_campaign_result *view = CS_COPY_ARRAY(arena, full, 1);
    view->full = full;
    view->services = CS_NEW_ARRAY(arena, struct cs_campaign_service,
                                  full->n_services + full->n_pools);
    view->n_services = view->n_pools = 0;
    for (size_t s = 0; s < full->n_services; s++) {
        const struct cs_campaign_service *service = &full->services[s];
        const struct cs_campaign_service *first = service->alike == nullptr ? service
                                                                            : service->alike->whole;
        bool is_first = first == service || (size_t)first->members[0] == s;
        for (size_t i = first->n_classes > 0; is_first && i <= first->n_classes; i++) {
            view->headline = first + i == headline ? view->n_services : view->headline;
            view->services[view->n_services++] = show(arena, &first[i]);
        }
    }
    if (headline != cs_campaign_lead(full)) {
        view->about = headline->subject;
        cs_campaign_use_sensitivity(view, &headline->sensitivity);
        view->missed = (struct cs_campaign_result_missed){0};
    }
    return view;
}
