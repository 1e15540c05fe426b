/* Begins a search: which services are observed, and which failures are simulated. */
#include "study/evaluation/failures/table.h"

#include <stdlib.h>
#include <string.h>

#include "campaign/result.h"
#include "language/english/common.h"
#include "language/english/findings.h"
#include "language/language.h"
#include "models/actions/hazards.h"
#include "models/design/workstations.h"

const char *const cs_weak_kind_names[CS_WEAK_KINDS] = {"single", "pair", "latent"};
const char *const cs_recovery_names[CS_RECOVERIES] = {"automatic", "manual", "repair", "none"};
const char *const cs_failure_phase_names[CS_FAILURE_PHASES] = {"detection", "arbitration",
                                                               "startup", "recovery", "afterwards"};

struct cs_simulator *cs_weak_simulator(struct cs_arena *arena, const struct cs_weak_search *search)
{
    size_t roles = (size_t)search->scenario->design->n_groups;
    return cs_simulator_new(arena, search->scenario,
                            4 * search->catalogue->most_steps + 3 * roles + 2);
}

/* ---- Services ---- */

cs_time cs_limit_after(const struct cs_weak_search *search, const struct cs_weak_service *service,
                       const struct cs_weak_failure *failure)
{
    return cs_has_other_control_room(search->scenario->design, service->id, failure->lost_domain)
               ? 0
               : service->limits[cs_judged_type(failure)];
}

bool cs_weak_is_main(const struct cs_weak_service *service)
{
    return service->subject->is_asked || service->rank != CS_SERVICE_OTHER ||
           !cs_is_part(service->id, CS_PT_CLIENT);
}

bool cs_weak_judges(const struct cs_service_target *target)
{
    bool any = target != nullptr && target->longest_outage > 0;
    for (int type = 0; target != nullptr && type < CS_AFTER_TYPES; type++) {
        any = any || (target->after[type] > 0 && type != CS_AFTER_MAINTENANCE);
    }
    return any;
}

void cs_weak_set_target(struct cs_weak_service *service, const struct cs_service_target *target)
{
    service->target = target;
    service->has_target = cs_weak_judges(target);
    for (enum cs_failure_type type = 0; service->has_target && type < CS_AFTER_TYPES; type++) {
        service->limits[type] = cs_outage_limit(target, type);
    }
}

/* Whether to observe the service: user-facing services; without XProtect, the roles; without roles,
 * the cluster's core group. */
static bool is_used(const struct cs_design *design, const struct cs_measures *measures, int service)
{
    if (measures->n_clients > 0 && !measures->are_databases) {
        return service < measures->n_clients;
    }
    int role = service - measures->n_clients;
    if (measures->n_roles <= 1) {
        return service < measures->n_clients + measures->n_roles;
    }
    return role >= 0 && role < measures->n_roles - 1 &&
           (!design->groups[measures->groups[role]].is_core || measures->n_roles == 2);
}

static void list_services(struct cs_weak_search *search)
{
    struct cs_arena *arena = search->arena;
    struct cs_simulator *simulator = cs_weak_simulator(arena, search);
    const struct cs_measures *measures = cs_measures_new(arena, cs_simulator_world(simulator));
    const struct cs_subject_list asked = cs_subjects_measured(arena, search->scenario->design,
                                                              measures);
    size_t most = (size_t)measures->n_services + 1;
    search->services = CS_NEW_ARRAY(arena, struct cs_weak_service, most);
    search->measured = CS_NEW_ARRAY(arena, int, most);
    search->left_out = CS_NEW_ARRAY(arena, const char *, most + search->catalogue->n_left_out + 1);
    search->cluster = measures->n_roles > 0 ? measures->n_clients + measures->n_roles - 1 : CS_NONE;
    (void)cs_simulator_advance(simulator, CS_FIRST_FAULT + CS_PAIR_WATCH);
    for (int s = 0; s < measures->n_services; s++) {
        const char *id = measures->subjects[s];
        if (cs_subject_with(asked, id) == nullptr &&
            !is_used(search->scenario->design, measures, s)) {
            continue;
        }
        if (cs_simulator_downtime(simulator, s).lasts) {
            search->left_out[search->n_left_out++] = CS_FILLED(
                arena, cs_languages[0], CS_T_FINDING_ALWAYS_OUT, {"name", cs_story_name(id)});
        }
        int pool = measures->pools.class_of[s];
        search->measured[search->n_services] = s;
        struct cs_weak_service *service = &search->services[search->n_services++];
        *service = (struct cs_weak_service){
            .id = id,
            .name = cs_service_name(arena, cs_languages[0], id),
            .rank = cs_service_class_of(id),
            .machine = pool == CS_NONE
                           ? nullptr
                           : measures->pools.list[measures->pools.list[pool].whole].machine,
            .is_always_out = cs_simulator_downtime(simulator, s).lasts};
        cs_weak_set_target(service, measures->targets[s]);
    }
    for (size_t i = 0; i < search->catalogue->n_left_out; i++) {
        search->left_out[search->n_left_out++] = search->catalogue->left_out[i];
    }
    cs_subjects_list(search, asked);
    cs_simulator_free(simulator);
}

/* ---- Outages ---- */

int cs_outage_gravity(const struct cs_weak_outage *a, const struct cs_weak_outage *b)
{
    int order = cs_weak_is_main(a->service) - cs_weak_is_main(b->service);
    order = order != 0 ? order : a->lasts - b->lasts;
    return order != 0 ? order : (a->downtime > b->downtime) - (a->downtime < b->downtime);
}

static int by_downtime(const void *left, const void *right)
{
    const struct cs_weak_outage *a = left;
    const struct cs_weak_outage *b = right;
    int order = b->lasts - a->lasts;
    order = order != 0 ? order : cs_outage_gravity(b, a);
    return order != 0 ? order : (a->service > b->service) - (a->service < b->service);
}

/* The most important service leads, unless its outage is clearly shorter: live video is lost only
 * hours after log-in, and because of it. */
void cs_weak_outages_sort(struct cs_weak_outage *outages, size_t count)
{
    qsort(outages, count, sizeof *outages, by_downtime);
    for (size_t place = 0; place < count; place++) {
        const struct cs_weak_outage longest = outages[place];
        cs_time margin = longest.downtime < CS_HOUR ? longest.downtime / 2 : CS_HOUR / 2;
        size_t best = place;
        for (size_t i = place + 1; i < count && outages[i].lasts == longest.lasts &&
                                   outages[i].downtime >= longest.downtime - margin;
             i++) {
            best = outages[i].service->rank < outages[best].service->rank ? i : best;
        }
        const struct cs_weak_outage lead = outages[best];
        memmove(&outages[place + 1], &outages[place], (best - place) * sizeof *outages);
        outages[place] = lead;
    }
}

struct cs_weak_outage *cs_weak_outages(struct cs_arena *arena, const struct cs_weak_search *search,
                                       const struct cs_simulator *simulator, size_t *count)
{
    struct cs_weak_outage *outages = CS_NEW_ARRAY(arena, struct cs_weak_outage,
                                                  search->n_services + 1);
    *count = 0;
    for (size_t s = 0; s < search->n_services; s++) {
        struct cs_downtime downtime = cs_simulator_downtime(simulator, search->measured[s]);
        if (downtime.total > 0 && !search->services[s].is_always_out) {
            outages[(*count)++] = (struct cs_weak_outage){.service = &search->services[s],
                                                          .downtime = downtime.total,
                                                          .longest = downtime.longest,
                                                          .lasts = downtime.lasts};
        }
    }
    cs_weak_outages_sort(outages, *count);
    return outages;
}

/* ---- Failures ---- */

bool cs_can_be_second(const struct cs_weak_failure *failure)
{
    return failure->stands_for > 0 && !failure->planned;
}

size_t cs_count_missed(const struct cs_weak_search *search)
{
    size_t count = 0;
    for (size_t i = 0; i < search->count; i++) {
        count += search->failures[i].missed ? search->failures[i].stands_for : 0;
    }
    return count;
}

static const char *heat_map_group(struct cs_arena *arena, const struct cs_design *design,
                                  const struct cs_failure *failure,
                                  const struct cs_class_member *member)
{
    static const struct {
        enum cs_part_id type;
        enum cs_fixed_text text;
    } kinds[] = {{CS_PT_DATABASE, CS_T_DATABASES_TITLE},
                 {CS_PT_CONTROLLER, CS_T_FINDING_CONTROLLER},
                 {CS_PT_DISK, CS_T_FINDING_DISK},
                 {CS_PT_NETWORK, CS_T_FINDING_NETWORK},
                 {CS_PT_NODE, CS_T_FINDING_NODE}};
    if (member != nullptr) {
        return design->computers[cs_computer_struck(design, failure->fault.steps)].name;
    }
    if (failure->part == nullptr) {
        return failure->kind;
    }
    for (size_t i = 0; i < CS_LEN(kinds); i++) {
        /* The name of a node says what it is, unless it looks like the letter of a column. */
        if (cs_is_part(failure->part->id, kinds[i].type) &&
            (kinds[i].text != CS_T_FINDING_NODE || strlen(failure->part->name) == 1)) {
            return CS_FILLED(arena, cs_languages[0], kinds[i].text, {"name", failure->part->name});
        }
    }
    return failure->part->name;
}

double cs_failure_rate(const struct cs_design *design, const struct cs_failure *failure)
{
    const struct cs_hazard *hazard = failure->hazard;
    if (hazard == nullptr || hazard->never) {
        return 0.0;
    }
    double repair = hazard->n_repairs > 0 ? (double)cs_mean_repair(design, failure) : 0.0;
    return (double)CS_YEAR / ((double)cs_dist_mean(&hazard->every.dist) + repair + 1.0);
}

/* The first computer of a class stands for those that are not simulated. */
static const struct cs_weak_failure *simulated_for(const struct cs_weak_search *search, size_t i)
{
    const struct cs_single *own = &search->singles[i];
    for (size_t k = 0; search->failures[i].stands_for == 0 && k < search->count; k++) {
        const struct cs_single *other = &search->singles[k];
        if (search->failures[k].stands_for > 1 && other->member->first == own->member->first &&
            other->failure->fault.steps->verb == own->failure->fault.steps->verb &&
            strcmp(search->failures[k].kind, search->failures[i].kind) == 0) {
            return &search->failures[k];
        }
    }
    return &search->failures[i];
}

static void find_kin(struct cs_weak_search *search)
{
    const struct cs_design *design = search->scenario->design;
    int classes[CS_NODES_MAX];
    cs_classify_nodes(design, classes);
    for (size_t i = 0; i < search->count; i++) {
        struct cs_single *own = &search->singles[i];
        own->node = cs_node_struck(design, own->failure);
        own->kin = i;
        for (size_t k = 0; own->node != CS_NONE && classes[own->node] != own->node && k < i; k++) {
            const struct cs_single *other = &search->singles[k];
            if (other->node != CS_NONE && other->node != own->node &&
                classes[other->node] == classes[own->node] &&
                cs_differ_in_node(own->failure, other->failure)) {
                own->kin = other->kin;
                own->earlier_kin++;
            }
        }
    }
}

static void list_failures(struct cs_weak_search *search)
{
    struct cs_arena *arena = search->arena;
    const struct cs_design *design = search->scenario->design;
    const struct cs_class_member *classes = cs_classes_of(arena, design);
    struct cs_placements *placements = cs_placements_of(arena, search->scenario);
    size_t most = search->catalogue->count;
    search->failures = CS_NEW_ARRAY(arena, struct cs_weak_failure, most + 1);
    search->singles = CS_NEW_ARRAY(arena, struct cs_single, most + 1);
    search->pairs = CS_NEW_ARRAY(arena, struct cs_pair_list, most + 1);
    for (size_t k = 0; k < most; k++) {
        const struct cs_failure *failure = &search->catalogue->list[k];
        const struct cs_class_member *member = cs_class_of(design, classes, failure);
        if (member != nullptr &&
            cs_is_workstation(design, cs_computer_struck(design, failure->fault.steps))) {
            continue;
        }
        size_t i = search->count++;
        search->singles[i] = (struct cs_single){
            .failure = failure,
            .words = failure->in_text,
            .member = member,
            .placements = cs_placements_for(placements, failure)};
        search->failures[i] = (struct cs_weak_failure){
            .name = failure->fault.name,
            .title = failure->title,
            .kind = failure->label,
            .subject = failure->subject,
            .cause = failure->hazard == nullptr ? nullptr : failure->hazard->name,
            .part = failure->part == nullptr ? nullptr : failure->part->name,
            .group = heat_map_group(arena, design, failure, member),
            .planned = failure->planned,
            .is_common_cause = failure->is_common_cause,
            .passes = failure->hazard != nullptr && !cs_waits_for_repair(failure),
            .after = failure->after,
            .lost_domain = cs_domain_lost(failure->fault.steps),
            .stands_for = member == nullptr ? 1 : member->stands_for,
            .per_year = cs_failure_rate(design, failure)};
    }
    for (size_t i = 0; i < search->count; i++) {
        search->failures[i].simulated_as = simulated_for(search, i);
    }
    if (search->count < most) {
        search->left_out[search->n_left_out++] = cs_languages[0]->texts[CS_T_FINDING_WORKSTATIONS];
    }
}

struct cs_weak_search *cs_weak_search_begin(struct cs_arena *arena,
                                            const struct cs_scenario *scenario, uint32_t runs)
{
    struct cs_scenario *calm = CS_NEW(arena, struct cs_scenario);
    *calm = *scenario;
    calm->n_actions = calm->n_expectations = 0;
    calm->hazard_steps = nullptr;
    struct cs_weak_search *search = CS_NEW(arena, struct cs_weak_search);
    search->arena = arena;
    search->scenario = calm;
    search->runs = runs;
    search->catalogue = cs_possible_failures_of(arena, calm->design);
    list_services(search);
    list_failures(search);
    find_kin(search);
    return search;
}

struct cs_weak_search *cs_weak_search_some(struct cs_arena *arena,
                                           const struct cs_scenario *scenario,
                                           const struct cs_workers *workers, unsigned types)
{
    enum { RUNS = 100 }; /* as many repetitions as the `run` command makes */
    struct cs_weak_search *search = cs_weak_search_begin(arena, scenario, RUNS);
    for (struct cs_weak_failure *it = search->failures; it < search->failures + search->count;
         it++) {
        if ((types >> cs_judged_type(it) & 1) == 0) {
            it->stands_for = 0;
        }
    }
    return cs_singles_simulate(search, workers) ? search : nullptr;
}

struct cs_weak_search *cs_weak_search_new(struct cs_arena *arena,
                                          const struct cs_scenario *scenario,
                                          const struct cs_workers *workers)
{
    return cs_weak_search_some(arena, scenario, workers, ~0U);
}
