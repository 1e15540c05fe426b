/* Replaces single servers by their pools, and chooses what a comparison begins with. */
#include "reports/campaigns/subjects.h"

#include <math.h>
#include <string.h>

#include "language/english/campaigns.h"
#include "reports/campaigns/summary/parts.h"

size_t cs_length_of_kind(const struct cs_campaign_service *service)
{
    return cs_service_family_length(cs_service_id(service));
}

bool cs_is_of_kind(const struct cs_campaign_service *a, const struct cs_campaign_service *b)
{
    return cs_is_same_service_family(cs_service_id(a), cs_service_id(b));
}

bool cs_is_subject(const struct cs_campaign_result *campaign_result,
                   const struct cs_campaign_service *service)
{
    const char *id = cs_service_id(service);
    bool is = false;
    for (size_t i = 0; !is && i < campaign_result->n_subjects; i++) {
        bool is_class = service->whole != nullptr && strcmp(service->whole->id, id) != 0;
        is = is_class ? strcmp(cs_service_id(cs_campaign_result_subject(
                                   campaign_result, campaign_result->subjects[i])),
                               id) == 0
                      : strcmp(campaign_result->subjects[i], id) == 0;
    }
    return is || cs_worst_availability_verdict(service) != CS_AVAILABILITY_NONE;
}

const struct cs_campaign_result *
cs_campaign_led_by(struct cs_arena *arena, const struct cs_campaign_result *campaign_result,
                   const char *subject)
{
    const struct cs_campaign_service *service = cs_campaign_result_find(campaign_result, subject);
    if (service == nullptr || service == cs_campaign_result_headline(campaign_result)) {
        return campaign_result;
    }
    struct cs_campaign_result *led = CS_COPY_ARRAY(arena, campaign_result, 1);
    led->headline = (size_t)(service - campaign_result->services);
    cs_campaign_use_sensitivity(led, &service->sensitivity);
    return led;
}

/* ---- Several designs ---- */

/* The pool of all servers of the service's type; the service itself if it is alone. */
static const struct cs_campaign_service *whole_of(const struct cs_campaign_service *service)
{
    return service->alike == nullptr ? service : service->alike->whole;
}

/* The name that the pool has in all designs; else "Recording (per server)". */
static const char *common_subject(struct cs_arena *arena,
                                  const struct cs_campaign_result *const *results, size_t count,
                                  const struct cs_campaign_service *service)
{
    const char *name = service->name;
    bool is_average = false;
    for (size_t i = 0; i < count; i++) {
        const struct cs_campaign_service *other = cs_campaign_result_find(results[i],
                                                                          service->subject);
        is_average = is_average || (other != nullptr && other->n_classes > 0);
    }
    for (size_t i = 0; i < count; i++) {
        const struct cs_campaign_service *other = cs_campaign_result_find(results[i],
                                                                          service->subject);
        if (other != nullptr && !cs_same_text(other->name, service->name)) {
            name = CS_FILLED(
                arena, cs_languages[0],
                is_average ? CS_T_SIZE_AVERAGE_PER_MACHINE : CS_T_SIZE_PER_MACHINE,
                {"name", cs_story_name(service->subject)},
                {"machine", other->machine != nullptr ? other->machine : service->machine});
        }
    }
    return name == nullptr ? service->subject : cs_arena_printf(arena, "client/%s", name);
}

/* A server stays a service of its own if the user has named it, in any design. */
static bool is_named(const struct cs_campaign_result *const *results, size_t count,
                     const char *subject)
{
    bool named = false;
    for (size_t i = 0; !named && i < count; i++) {
        const struct cs_campaign_service *service = cs_campaign_result_find(results[i], subject);
        named = service != nullptr && service->alike != nullptr &&
                (service->alike->is_singled_out || cs_same_text(results[i]->compared, subject));
    }
    return named;
}

static const struct cs_campaign_result *pool_design(struct cs_arena *arena,
                                                    const struct cs_campaign_result *const *results,
                                                    size_t count,
                                                    const struct cs_campaign_result *full)
{
    if (full->full != nullptr || full->compared == nullptr) {
        return full;
    }
    struct cs_campaign_result *view = CS_COPY_ARRAY(arena, full, 1);
    view->full = full;
    view->services = CS_NEW_ARRAY(arena, struct cs_campaign_service,
                                  full->n_services + full->n_pools);
    view->n_services = view->n_pools = 0;
    for (size_t s = 0; s < full->n_services; s++) {
        const struct cs_campaign_service *service = &full->services[s], *whole = whole_of(service);
        if (whole == service || (size_t)whole->members[0] == s) {
            struct cs_campaign_service *shown = &view->services[view->n_services++];
            *shown = *whole;
            shown->id = whole->subject;
            shown->subject = common_subject(arena, results, count, whole);
        }
        if (whole != service && is_named(results, count, service->subject)) {
            struct cs_campaign_service *shown = &view->services[view->n_services++];
            *shown = *service;
            shown->sensitivity = service->alike->sensitivity;
            shown->target = service->alike->is_singled_out ? service->target
                                                           : (struct cs_campaign_target){0};
        }
    }
    for (size_t s = 0; s < view->n_services; s++) {
        view->headline = strcmp(cs_service_id(&view->services[s]), full->compared) == 0
                             ? s
                             : view->headline;
    }
    cs_campaign_use_sensitivity(view, &view->services[view->headline].sensitivity);
    return view;
}

#define LEAD_MARGIN 1.1 /* of about equal differences, the first service leads */

/* The largest significant difference of any design to the first one; 0: there is none. */
static double change_of(const struct cs_campaign_comparison *comparison,
                        const struct cs_campaign_difference *difference)
{
    double largest = 0;
    for (size_t design = 1; design < comparison->n_designs; design++) {
        if (cs_is_significant(cs_campaign_means_of(comparison, difference, design))) {
            largest = fmax(largest, fabs(difference->less_us[design].value));
        }
    }
    return largest;
}

/* The subject with the largest significant difference. NULL: there is none, or a design lacks the
 * headline, which the verdicts then say. */
static const char *find_lead(const struct cs_campaign_comparison *comparison)
{
    const char *lead = nullptr;
    double largest = 0;
    for (size_t d = 1; d < comparison->n_designs; d++) {
        const struct cs_campaign_service *headline = cs_campaign_result_headline(
            comparison->designs[0]);
        if (headline == nullptr ||
            cs_campaign_result_find(comparison->designs[d], headline->subject) == nullptr) {
            return nullptr;
        }
    }
    for (size_t i = 0; i < comparison->n_differences; i++) {
        const struct cs_campaign_difference *difference = &comparison->differences[i];
        bool matters = false;
        for (size_t d = 0; d < comparison->n_designs; d++) {
            const struct cs_campaign_result *design = comparison->designs[d];
            matters = matters ||
                      cs_is_subject(design, cs_campaign_result_find(design, difference->subject));
        }
        if (matters && change_of(comparison, difference) > LEAD_MARGIN * largest) {
            largest = change_of(comparison, difference);
            lead = difference->subject;
        }
    }
    return lead;
}

const struct cs_campaign_comparison *
cs_comparison_by_subject(struct cs_arena *arena, const struct cs_campaign_comparison *comparison)
{
    size_t count = comparison->n_designs;
    if (comparison->designs[0]->full != nullptr) {
        return comparison;
    }
    struct cs_campaign_comparison *view = CS_COPY_ARRAY(arena, comparison, 1);
    view->designs = CS_NEW_ARRAY(arena, const struct cs_campaign_result *, count);
    view->differences = CS_NEW_ARRAY(arena, struct cs_campaign_difference, view->n_differences + 1);
    view->n_differences = 0;
    for (size_t d = 0; d < count; d++) {
        view->designs[d] = pool_design(arena, comparison->designs, count, comparison->designs[d]);
    }
    for (size_t s = 0; s < view->designs[0]->n_services; s++) {
        const struct cs_campaign_service *service = &view->designs[0]->services[s];
        for (size_t i = 0; i < comparison->n_differences; i++) {
            if (strcmp(comparison->differences[i].subject, cs_service_id(service)) == 0) {
                view->differences[view->n_differences] = comparison->differences[i];
                view->differences[view->n_differences++].subject = service->subject;
            }
        }
    }
    const char *lead = view->designs[0]->is_asked ? nullptr : find_lead(view);
    for (size_t d = 0; lead != nullptr && d < count; d++) {
        view->designs[d] = cs_campaign_led_by(arena, view->designs[d], lead);
    }
    return view;
}

/* The largest significant difference of a step to the best one; 0: there is none. */
static double spread_of(const struct cs_campaign_sweep *sweep)
{
    double largest = 0;
    for (size_t i = 0; i < sweep->n_steps; i++) {
        if (cs_campaign_means_of_step(sweep, i) == CS_MEANS_MORE) {
            largest = fmax(largest, sweep->steps[i].more_us.value);
        }
    }
    return largest;
}

/* The same sweep about another service. Only the headline's replications are paired. NULL: a step
 * lacks the service, or can't fail. */
static const struct cs_campaign_sweep *
sweep_about(struct cs_arena *arena, const struct cs_campaign_sweep *sweep, const char *subject)
{
    struct cs_campaign_sweep *view = CS_COPY_ARRAY(arena, sweep, 1);
    struct cs_estimate least = {.value = HUGE_VAL};
    view->steps = CS_COPY_ARRAY(arena, sweep->steps, sweep->n_steps);
    for (size_t i = 0; i < view->n_steps; i++) {
        const struct cs_campaign_result *own = view->steps[i].campaign_result;
        const struct cs_campaign_service *service = cs_campaign_result_find(own, subject);
        if (service == nullptr || !cs_campaign_can_fail(own)) {
            return nullptr;
        }
        struct cs_campaign_result *led = CS_COPY_ARRAY(arena,
                                                       cs_campaign_led_by(arena, own, subject), 1);
        led->compared = subject;
        view->steps[i].campaign_result = led;
        view->best = service->downtime_us.value < least.value ? i : view->best;
        least = service->downtime_us.value < least.value ? service->downtime_us : least;
    }
    for (struct cs_campaign_step *it = view->steps; it < view->steps + view->n_steps; it++) {
        it->more_us = cs_unpaired_difference(
            least, cs_campaign_result_headline(it->campaign_result)->downtime_us);
    }
    return view;
}

/* As in a comparison, the subject that changes most leads, unless the user named one. */
static const struct cs_campaign_sweep *sweep_by_subject(struct cs_arena *arena,
                                                        const struct cs_campaign_sweep *sweep)
{
    struct cs_campaign_sweep *view = CS_COPY_ARRAY(arena, sweep, 1);
    const struct cs_campaign_result **results = CS_NEW_ARRAY(
        arena, const struct cs_campaign_result *, sweep->n_steps);
    view->steps = CS_COPY_ARRAY(arena, sweep->steps, sweep->n_steps);
    for (size_t i = 0; i < sweep->n_steps; i++) {
        results[i] = sweep->steps[i].campaign_result;
    }
    for (size_t i = 0; i < sweep->n_steps; i++) {
        view->steps[i].campaign_result = pool_design(arena, results, sweep->n_steps, results[i]);
    }
    const struct cs_campaign_result *first = view->steps->campaign_result;
    const struct cs_campaign_sweep *lead = view;
    for (size_t s = 0; !first->is_asked && s < first->n_services; s++) {
        const struct cs_campaign_sweep *other = s != first->headline &&
                                                        cs_is_subject(first, &first->services[s])
                                                    ? sweep_about(arena, view,
                                                                  first->services[s].subject)
                                                    : nullptr;
        lead = other != nullptr && spread_of(other) > LEAD_MARGIN * spread_of(lead) ? other : lead;
    }
    return lead;
}

/* ---- Any result ---- */

const struct cs_campaign_printable *cs_result_by_subject(struct cs_arena *arena,
                                                         const struct cs_campaign_printable *result)
{
    struct cs_campaign_printable *view = CS_COPY_ARRAY(arena, result, 1);
    if (result->campaign_result != nullptr) {
        view->campaign_result = cs_campaign_about(arena, result->campaign_result, nullptr);
    } else if (result->comparison != nullptr) {
        view->comparison = cs_comparison_by_subject(arena, result->comparison);
    } else {
        view->sweep = sweep_by_subject(arena, result->sweep);
    }
    return view;
}

const struct cs_campaign_printable *cs_result_led_by(struct cs_arena *arena,
                                                     const struct cs_campaign_printable *result,
                                                     const char *subject)
{
    if (result == nullptr) {
        return nullptr;
    }
    CS_ASSERT(result->comparison == nullptr);
    struct cs_campaign_printable *led = CS_COPY_ARRAY(arena, result, 1);
    if (result->campaign_result != nullptr) {
        led->campaign_result = cs_campaign_led_by(arena, result->campaign_result, subject);
        return led;
    }
    struct cs_campaign_sweep *sweep = CS_COPY_ARRAY(arena, result->sweep, 1);
    sweep->steps = CS_COPY_ARRAY(arena, sweep->steps, sweep->n_steps);
    for (size_t i = 0; i < sweep->n_steps; i++) {
        sweep->steps[i].campaign_result = cs_campaign_led_by(arena, sweep->steps[i].campaign_result,
                                                             subject);
    }
    led->sweep = sweep;
    return led;
}
