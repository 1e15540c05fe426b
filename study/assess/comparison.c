/* Adds to each architecture the figures that a comparison shows. */
#include "study/assess/comparison.h"

#include <inttypes.h>
#include <string.h>

#include "language/english/architectures.h"
#include "models/actions/hazards.h"
#include "study/advice/candidates.h"
#include "study/architectures/build/outages.h"
#include "study/architectures/candidates.h"

/* The service by which designs are compared, or all services of its pool. Log-in covers all
 * workstations unless the user named one: the longest outage need not be where the downtime is
 * greatest. */
static struct cs_subject compared_subject(struct cs_arena *arena,
                                          const struct cs_campaign_result *campaign_result,
                                          const struct cs_campaign_service *it, bool is_named)
{
    const char **services = CS_NEW_ARRAY(arena, const char *, campaign_result->n_services + 1);
    size_t count = 0;
    for (size_t i = 0; !is_named && i < campaign_result->n_services; i++) {
        services[count] = campaign_result->services[i].subject;
        count += cs_is_same_service_family(services[count], "client/Log in");
    }
    for (const bool is_pool = count == 0; is_pool && count < it->n_members; count++) {
        services[count] = campaign_result->services[it->members[count]].subject;
    }
    services[count] = it->subject;
    return (struct cs_subject){.services = services, .n_services = count > 0 ? count : 1};
}

/* Adds the assumption of a single controller to the title of storage failures. Few real arrays have
 * only one, so the reader must see this cause of downtime. */
static void name_controller(struct cs_arena *arena, const struct cs_design *design,
                            struct cs_causes causes)
{
    for (struct cs_cause_kind *it = causes.kinds; it < causes.kinds + causes.count; it++) {
        if (design->n_controllers < 2 && !design->infrastructure.mirror.present &&
            strcmp(it->title, cs_hazard_kinds[CS_HZ_STORAGE_FAILURE].title) == 0) {
            it->title = CS_FILLED(arena, cs_advice_language(), CS_T_ARCHITECTURES_ONE_CONTROLLER,
                                  {"text", it->title});
        }
    }
}

/* Yearly downtime from updates, in microseconds. Without planned outages in the design, simulates
 * whole rounds of updates on the central servers, monthly as Microsoft releases them. */
static double patching_of(const struct cs_built_architecture *built, struct cs_memo memo)
{
    enum { YEARS = 5 };
    const struct cs_change monthly = {"Failures",
                                      "{\"Defaults\":false,\"Updates\":{\"Every\":\"30d\"}}"};
    const struct cs_campaign_service *service = built->architecture.service;
    if (service->planned_outages > 0) {
        return (double)service->planned_us;
    }
    struct cs_arena *scratch = cs_arena_new(CS_MEMORY_MOST);
    const struct cs_scenario *scenario = cs_source_campaign(
        scratch, built->source, (struct cs_changes){&monthly, 1}, nullptr);
    CS_ASSERT(scenario != nullptr);
    const struct cs_campaign_result *campaign_result = cs_plain_years(
        scratch, scenario, YEARS, cs_memo_for(memo, "patching"));
    const struct cs_campaign_service *own = cs_campaign_most_down(
        campaign_result, service->id != nullptr ? service->id : service->subject);
    const double downtime = own == nullptr ? 0.0 : own->downtime_us.value;
    cs_arena_free(scratch);
    return downtime;
}

/* Fills in the architecture's causes, update downtime, data loss and outages. False if
 * interrupted. */
static bool complete(struct cs_arena *arena, struct cs_found_architecture *it,
                     const struct cs_assess_request *request)
{
    struct cs_architecture *architecture = &it->built.architecture;
    const struct cs_evaluation *evaluation = it->evaluation;
    const struct cs_subject subject = compared_subject(arena, evaluation->campaign_result,
                                                       architecture->service,
                                                       request->plan.options.about != nullptr);
    architecture->causes = cs_causes_of_service(arena, evaluation->scenario->design,
                                                evaluation->campaign_result, architecture->service);
    name_controller(arena, evaluation->scenario->design, architecture->causes);
    architecture->method = evaluation->method;
    architecture->campaign_result = evaluation->campaign_result;
    struct cs_workers own = request->plan.workers;
    own.memo = cs_memo_for(evaluation->memo, "way %" PRIx64 " %zu",
                           cs_hash_text(architecture->service->subject), subject.n_services);
    architecture->patching_us = patching_of(&it->built, own.memo);
    architecture->calm = cs_variant_story(
        arena, &(struct cs_variant){.scenario = evaluation->scenario, .until = CS_FIRST_FAULT});
    architecture->loss = cs_architecture_loss_of(arena, evaluation->scenario);
    return !request->wants_weak_points ||
           cs_architecture_find_outages(arena, evaluation->scenario, &subject, &own, architecture);
}

static struct cs_compared compare_years(struct cs_arena *arena,
                                        struct cs_architecture_search *architectures)
{
    struct cs_campaign_result **designs = CS_NEW_ARRAY(arena, struct cs_campaign_result *,
                                                       CS_ARCHITECTURES);
    const char **labels = CS_NEW_ARRAY(arena, const char *, CS_ARCHITECTURES);
    size_t others = 0;
    for (struct cs_found_architecture *it = architectures->found;
         it < architectures->found + architectures->count; it++) {
        const size_t index = it->built.architecture.index = it == architectures->present ? 0
                                                                                         : ++others;
        designs[index] = cs_full_campaign(it->evaluation);
        labels[index] = cs_advice_language()->texts[it->built.architecture.type->title];
    }
    const struct cs_compared years = cs_campaign_results_compare(arena, designs,
                                                                 architectures->count);
    years.comparison->labels = labels;
    years.comparison->architectures = architectures->result;
    return years;
}

/* Copies the architectures into the result, and points `choice` and `unpriced` to the copies. */
static void list_architectures(struct cs_arena *arena, struct cs_architecture_search *architectures)
{
    struct cs_architectures *result = architectures->result;
    struct cs_architecture *list = CS_NEW_ARRAY(arena, struct cs_architecture, CS_ARCHITECTURES);
    for (size_t i = 0; i < architectures->count; i++) {
        const struct cs_architecture *architecture = &architectures->found[i].built.architecture;
        list[i] = *architecture;
        result->choice = result->choice == architecture ? &list[i] : result->choice;
        result->unpriced = result->unpriced == architecture ? &list[i] : result->unpriced;
    }
    result->architectures = list;
    result->n_architectures = architectures->count;
}

struct cs_compared_architectures cs_architectures_compare(struct cs_arena *arena,
                                                          const struct cs_assess_request *request)
{
    const struct cs_compared_architectures nothing = {0};
    struct cs_search *own = cs_search_as_designed(arena, request);
    struct cs_architecture_search *architectures = own == nullptr
                                                       ? nullptr
                                                       : cs_architectures_find(
                                                             own, request->plan.options.about);
    for (size_t i = 0; architectures != nullptr && i < architectures->count; i++) {
        architectures = complete(arena, &architectures->found[i], request) ? architectures
                                                                           : nullptr;
    }
    if (architectures == nullptr) {
        return nothing;
    }
    if (architectures->designed.evaluation != architectures->present->evaluation) {
        if (!complete(arena, &architectures->designed, request)) {
            return nothing;
        }
        architectures->result->as_designed = &architectures->designed.built.architecture;
    }
    const struct cs_compared years = compare_years(arena, architectures);
    list_architectures(arena, architectures);
    return (struct cs_compared_architectures){years, architectures->result};
}
