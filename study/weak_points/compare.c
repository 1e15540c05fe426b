/* Compares the weak points of two designs by the names of their failures. */
#include <string.h>

#include "study/weak_points/search.h"

static const struct cs_weak_failure *failure_named(const struct cs_weak_points *points,
                                                   const char *name)
{
    for (size_t i = 0; i < points->n_failures; i++) {
        if (strcmp(points->failures[i].name, name) == 0) {
            return &points->failures[i];
        }
    }
    return NULL;
}

/* Whether `other` is about as grave as `own`, or graver: a failover is less than a standstill. */
static bool is_as_grave(const struct cs_weak_outage *other, const struct cs_weak_outage *own)
{
    if (cs_weak_is_main(own->service) && !cs_weak_is_main(other->service)) {
        return false;
    }
    return other->lasts || (!own->lasts && own->downtime <= 2 * other->downtime + CS_MINUTE);
}

static bool has_single(const struct cs_weak_points *other, const struct cs_weak_failure *own)
{
    const struct cs_weak_failure *same = failure_named(other, own->name);
    return same != NULL && same->n_outages > 0 && is_as_grave(same->outages, own->outages);
}

/* A pair is still there if one of its failures now does the same alone. */
static bool has_pair(const struct cs_weak_points *other, const struct cs_weak_pair *own)
{
    const struct cs_weak_failure *const same[] = {failure_named(other, own->first->name),
                                                  failure_named(other, own->second->name)};
    for (size_t i = 0; i < CS_LEN(same); i++) {
        for (size_t k = 0; same[i] != NULL && k < same[i]->n_outages; k++) {
            const struct cs_weak_outage *outage = &same[i]->outages[k];
            if (strcmp(outage->service->id, own->outage.service->id) == 0 && outage->lasts) {
                return true;
            }
        }
    }
    for (size_t i = 0; i < other->n_pairs; i++) {
        const struct cs_weak_pair *pair = &other->pairs[i];
        if (pair->first == same[0] && pair->second == same[1]) {
            return is_as_grave(&pair->outage, &own->outage);
        }
    }
    return false;
}

/* Whether the other design has any of the failures or pairs of the finding, as grave. */
static bool is_in(const struct cs_weak_points *other, const struct cs_weak_points *points,
                  const struct cs_weak_finding *finding)
{
    for (size_t i = 0; finding->kind == CS_WEAK_SINGLE && i < finding->n_failures; i++) {
        if (has_single(other, finding->failures[i])) {
            return true;
        }
    }
    for (size_t i = 0; finding->kind != CS_WEAK_SINGLE && i < points->n_pairs; i++) {
        const struct cs_weak_pair *pair = &points->pairs[i];
        if (pair->finding == finding->number && has_pair(other, pair)) {
            return true;
        }
    }
    return false;
}

void cs_weak_points_compare(struct cs_weak_points *points, struct cs_weak_points *earlier)
{
    points->against = earlier;
    for (size_t i = 0; i < points->n_findings; i++) {
        points->findings[i].is_new = !is_in(earlier, points, &points->findings[i]);
    }
    for (size_t i = 0; i < earlier->n_findings; i++) {
        earlier->findings[i].is_gone = !is_in(points, earlier, &earlier->findings[i]);
    }
}
