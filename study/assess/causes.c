/* Sums the causes of a campaign by kind, and compares two such sums. */
#include "study/assess/causes.h"

#include <string.h>

#include "models/actions/hazards.h"

bool cs_is_rate_assumed(const struct cs_hazard *hazard)
{
    return !hazard->never && hazard->kind != CS_HZ_UPDATES &&
           hazard->every.provenance == CS_PROV_ASSUMED;
}

/* `causes->count` if there is none. */
static size_t place_of(const struct cs_causes *causes, const char *title)
{
    size_t at = 0;
    while (at < causes->count && strcmp(causes->kinds[at].title, title) != 0) {
        at++;
    }
    return at;
}

struct cs_cause_kind cs_cause_named(const struct cs_causes *causes, const char *title)
{
    size_t at = place_of(causes, title);
    return at < causes->count ? causes->kinds[at] : (struct cs_cause_kind){.title = title};
}

static void add_cause(struct cs_arena *arena, const struct cs_design *design,
                      const struct cs_sizing_cause *cause, double years, struct cs_causes *causes)
{
    const struct cs_hazard *hazard = NULL;
    for (int h = 0; h < design->n_hazards && hazard == NULL; h++) {
        hazard = strcmp(design->hazards[h].name, cause->name) == 0 ? &design->hazards[h] : NULL;
    }
    const char *title = hazard != NULL ? cs_hazard_kind_title(hazard) : cause->title;
    struct cs_cause_kind *kind = &causes->kinds[place_of(causes, title)];
    if (kind->title == NULL) {
        kind->title = cs_arena_text(arena, title, strlen(title));
        causes->count++;
    }
    kind->us += (double)cause->downtime_us;
    kind->assumed_us += hazard != NULL && cs_is_rate_assumed(hazard) ? (double)cause->downtime_us
                                                                     : 0.0;
    kind->seen += cause->outages * years;
}

const struct cs_causes *cs_causes_of(struct cs_arena *arena, const struct cs_goals *goals,
                                     const struct cs_design *design, const struct cs_sizing *sizing)
{
    struct cs_causes *all = CS_NEW_ARRAY(arena, struct cs_causes, goals->n_subjects + 1);
    for (size_t s = 0; s < goals->n_subjects; s++) {
        const struct cs_sizing_service *service = cs_sizing_most_down(sizing,
                                                                      goals->subjects[s].id);
        CS_ASSERT(service != NULL);
        all[s].downtime_us = service->downtime_us;
        all[s].kinds = CS_NEW_ARRAY(arena, struct cs_cause_kind, service->n_causes + 1);
        for (size_t c = 0; c < service->n_causes; c++) {
            add_cause(arena, design, &service->causes[c], sizing->years, &all[s]);
        }
    }
    return all;
}

struct cs_estimate *cs_downtimes_of(struct cs_arena *arena, const struct cs_goals *goals,
                                    const struct cs_causes *causes)
{
    struct cs_estimate *downtimes = CS_NEW_ARRAY(arena, struct cs_estimate, goals->n_subjects + 1);
    for (size_t s = 0; s < goals->n_subjects; s++) {
        downtimes[s] = causes[s].downtime_us;
    }
    return downtimes;
}

/* Of the difference, from the kinds that cause more in `one`. What n outages of exponential length
 * add up to has a variance of 2/n of its square. */
static double variance_of(const struct cs_causes *one, const struct cs_causes *other)
{
    double sum = 0.0;
    for (const struct cs_cause_kind *it = one->kinds; it < one->kinds + one->count; it++) {
        double more = it->us - cs_cause_named(other, it->title).us;
        sum += more > 0.0 ? 2.0 * more * more / (it->seen > 1.0 ? it->seen : 1.0) : 0.0;
    }
    return sum;
}

bool cs_is_same_downtime(const struct cs_causes *from, const struct cs_causes *to)
{
    const double large = 0.1; /* of the downtime: such a gain is shown however few outages it has */
    const double deviations = 2.0;
    double gain = from->downtime_us.value - to->downtime_us.value;
    double size = gain < 0.0 ? -gain : gain;
    if (gain > large * from->downtime_us.value) {
        return false;
    }
    return size * CS_SIZING_HARDLY <= from->downtime_us.value ||
           (size < 20.0 * CS_SECOND && size < large * from->downtime_us.value) ||
           size * size <= deviations * deviations * (variance_of(from, to) + variance_of(to, from));
}

double cs_causes_factor(const struct cs_causes *causes, const struct cs_causes *rough,
                        const struct cs_causes *exact)
{
    double own = 0.0;
    for (const struct cs_cause_kind *it = causes->kinds; it < causes->kinds + causes->count; it++) {
        double known = cs_cause_named(rough, it->title).us;
        double shared = it->us < known ? it->us : known;
        own += it->us - shared +
               (known > 0.0 ? shared / known * cs_cause_named(exact, it->title).us : 0.0);
    }
    double unseen = 0.0; /* too rare for the short campaign */
    for (const struct cs_cause_kind *it = exact->kinds; it < exact->kinds + exact->count; it++) {
        unseen += cs_cause_named(rough, it->title).us > 0.0 ? 0.0 : it->us;
    }
    return causes->downtime_us.value > 0.0 ? (own + unseen) / causes->downtime_us.value : 1.0;
}
