/* Simulates the single failures of changed designs, and of the baseline only those that interrupt a
 * service there. A failure counts as worse if it also is in most other replications, and
 * no service that matters as much gains more in it. */
#include "study/side_effects.h"

#include <stdlib.h>
#include <string.h>

#include "models/sql/hosting.h"
#include "reports/language/language.h"
#include "reports/language/numbers.h"
#include "study/evaluation/causes.h"
#include "study/evaluation/failures/classes.h"
#include "study/evaluation/failures/screen.h"
#include "study/simulator.h"

enum {
    REPLICATIONS = 5, /* in all but one of which a failure must be worse */
    SHARE = 10,       /* it is worse by a tenth … */
    SECONDS = 5       /* … and by so many seconds, at least */
};

/* A design on a simulator. */
struct bench {
    struct cs_scenario scenario;
    const struct cs_catalogue *catalogue;
    struct cs_simulator *simulator; /* NULL while it isn't needed */
    const struct cs_measures *measures;
    const struct cs_saved_run *start; /* of replication 0, just before the failure; NULL */
    /* By failure and service, in replication 0; NULL: not simulated. The last is without failure.
     */
    struct cs_downtime **outcomes;
};

struct test {
    const struct cs_design *design;
    struct cs_side_effects result;
    struct test *next;
};

struct cs_side_effect_tests {
    struct cs_arena *arena;
    struct bench baseline;
    struct cs_goals goals;
    const struct cs_causes *downtimes; /* of the baseline, by subject; NULL until needed */
    struct test *first;
    size_t count;
};

/* ---- Matching failures ---- */

static bool fails_witness(const struct cs_design *design, const struct cs_operation *fault)
{
    const struct cs_action_spec *step = fault->steps;
    return fault->n_steps == 1 && design->witness != CS_NONE &&
           (step->verb == CS_V_FAIL_WITNESS ||
            ((step->verb == CS_V_FAIL_DISK || step->verb == CS_V_CORRUPT_VOLUME) &&
             step->disk == design->resources[design->witness].disk));
}

static bool is_disk_witness(const struct cs_design *design)
{
    return design->witness != CS_NONE && design->resources[design->witness].disk != CS_NONE;
}

/* Whether `part`, a step in a design with redundant parts, is the failure of the first array,
 * controller, route, switch or adapter, and `whole` that of the same thing in a design that has
 * only one. */
static bool is_first_part(const struct cs_design *redundant, const struct cs_action_spec *part,
                          const struct cs_design *simple, const struct cs_action_spec *whole)
{
    if (part->verb == CS_V_FAIL_ARRAY) {
        return part->array == 0 && whole->verb == CS_V_FAIL_STORAGE &&
               !simple->infrastructure.mirror.present;
    }
    if (part->verb == CS_V_FAIL_CONTROLLER) {
        return part->controller == 0 && redundant->n_controllers > 1 &&
               whole->verb == CS_V_FAIL_STORAGE && simple->n_controllers == 0 &&
               !simple->infrastructure.mirror.present;
    }
    if (part->verb == CS_V_CUT_ROUTE) {
        return whole->verb == CS_V_CUT_LINK && whole->domain == part->domain &&
               whole->to_domain == part->to_domain &&
               cs_link_routes(simple, whole->domain, whole->to_domain) == 1;
    }
    bool is_adapter = part->verb == CS_V_FAIL_ADAPTER && whole->verb == CS_V_PULL_CABLE &&
                      whole->node != CS_NONE &&
                      strcmp(redundant->nodes[part->node].name, simple->nodes[whole->node].name) ==
                          0;
    if (!is_adapter && (part->verb != CS_V_FAIL_SWITCH || whole->verb != CS_V_FAIL_NETWORK)) {
        return false;
    }
    int network = redundant->infrastructure.switches[part->network_switch].network;
    int first = 0;
    return cs_network_switches(redundant, network, &first) > 1 && part->network_switch == first &&
           cs_network_switches(simple, whole->network, NULL) <= 1 &&
           strcmp(redundant->networks[network].name, simple->networks[whole->network].name) == 0;
}

/* Whether `step` is what `old` is in a design whose SQL Server has a computer to itself, but done
 * to the node on which the clustered instance starts. */
static bool hits_clustered_sql(const struct cs_design *design, const struct cs_action_spec *step,
                               const struct cs_design *other, const struct cs_action_spec *old)
{
    if (!cs_sql_runs_on(other, old->computer) || cs_sql_role(design) == CS_NONE) {
        return false;
    }
    for (int i = 0; i < other->n_components; i++) {
        if (other->components[i].computer == old->computer) {
            return false;
        }
    }
    int owner = design->groups[cs_sql_role(design)].initial_owner;
    return step->verb == old->verb && step->network == old->network &&
           step->node == (owner == CS_NONE ? 0 : owner) && step->resource == CS_NONE &&
           !cs_is_about_sql_outside(old);
}

/* The counterpart of a failure, where only one of the two designs has redundant parts; NULL. */
static const struct cs_operation *counterpart(const struct cs_catalogue *catalogue,
                                              const struct cs_design *other,
                                              const struct cs_operation *fault)
{
    const struct cs_design *design = catalogue->parts->design;
    for (size_t i = 0; fault->n_steps == 1 && i < catalogue->count; i++) {
        const struct cs_operation *own = &catalogue->list[i].fault;
        if (own->n_steps == 1 && (is_first_part(design, own->steps, other, fault->steps) ||
                                  is_first_part(other, fault->steps, design, own->steps) ||
                                  hits_clustered_sql(design, own->steps, other, fault->steps))) {
            return own;
        }
    }
    return NULL;
}

/* Whether both are of a failure process of one name. A design's own process gives the failure its
 * name, and a default one that of its action. */
static bool is_same_process(const struct cs_failure *own, const struct cs_design *other,
                            const struct cs_operation *fault)
{
    bool is = own->hazard != NULL && strcmp(own->hazard->name, fault->name) == 0;
    for (int h = 0; !is && own->type == NULL && h < other->n_hazards; h++) {
        const struct cs_hazard *hazard = &other->hazards[h];
        is = hazard->steps->verb == fault->steps->verb && fault->steps->resource != CS_NONE &&
             hazard->steps->resource == fault->steps->resource &&
             strcmp(hazard->name, own->fault.name) == 0;
    }
    return is;
}

const struct cs_operation *cs_same_fault(const struct cs_catalogue *catalogue,
                                         const struct cs_design *other,
                                         const struct cs_operation *fault)
{
    const struct cs_design *design = catalogue->parts->design;
    bool is_replaced = is_disk_witness(design) != is_disk_witness(other) &&
                       fails_witness(other, fault);
    const struct cs_operation *substitute = counterpart(catalogue, other, fault);
    if (substitute != NULL) {
        return substitute;
    }
    for (size_t i = 0; i < catalogue->count; i++) {
        const struct cs_operation *own = &catalogue->list[i].fault;
        if (is_replaced ? fails_witness(design, own) : strcmp(own->name, fault->name) == 0) {
            return own;
        }
        if (substitute == NULL && is_same_process(&catalogue->list[i], other, fault)) {
            substitute = own;
        }
        if (substitute == NULL && fault->steps->verb == CS_V_FAIL_CONTROLLER &&
            own->steps->verb ==
                (design->n_controllers > 0 ? CS_V_FAIL_CONTROLLER : CS_V_FAIL_STORAGE)) {
            substitute = own;
        }
    }
    return substitute;
}

/* ---- Simulations ---- */

static void open_simulator(struct cs_arena *arena, struct bench *bench)
{
    bench->simulator = cs_simulator_new(arena, &bench->scenario, bench->catalogue->most_steps);
    bench->measures = cs_simulator_measures(bench->simulator);
    bench->start = NULL;
}

static void close_simulator(struct bench *bench)
{
    if (bench->simulator != NULL) {
        cs_simulator_free(bench->simulator);
        bench->simulator = NULL;
    }
}

static void list_failures(struct cs_arena *arena, struct bench *bench)
{
    bench->catalogue = cs_catalogue_of(arena, bench->scenario.design);
    bench->outcomes = CS_NEW_ARRAY(arena, struct cs_downtime *, bench->catalogue->count + 1);
}

/* Leaves the simulator at the end of the watch. The failure after the last is none. */
static void simulate(struct cs_arena *arena, struct bench *bench, size_t failure,
                     uint32_t replication)
{
    if (bench->simulator == NULL) {
        open_simulator(arena, bench);
    }
    if (replication == 0 && bench->start != NULL) {
        cs_simulator_restore(bench->simulator, bench->start);
    } else {
        cs_simulator_begin(bench->simulator, replication);
        (void)cs_simulator_advance(bench->simulator, CS_FIRST_FAULT - 1);
        bench->start = replication == 0 ? cs_simulator_save(arena, bench->simulator) : NULL;
    }
    if (failure < bench->catalogue->count) {
        const struct cs_injection fault = {&bench->catalogue->list[failure].fault, CS_FIRST_FAULT};
        cs_simulator_inject(bench->simulator, fault);
    }
    (void)cs_simulator_advance(bench->simulator, CS_FIRST_FAULT + CS_SIDE_EFFECT_WATCH);
}

static const struct cs_downtime *outcome_of(struct cs_arena *arena, struct bench *bench,
                                            size_t failure)
{
    if (bench->outcomes[failure] == NULL) {
        simulate(arena, bench, failure, 0);
        int count = bench->measures->n_services;
        bench->outcomes[failure] = CS_NEW_ARRAY(arena, struct cs_downtime, (size_t)count + 1);
        for (int i = 0; i < count; i++) {
            bench->outcomes[failure][i] = cs_simulator_downtime(bench->simulator, i);
        }
    }
    return bench->outcomes[failure];
}

static struct test *test_at(const struct cs_side_effect_tests *tests, size_t place)
{
    struct test *test = tests->first;
    while (place-- > 0) {
        test = test->next;
    }
    return test;
}

/* A changed design with the outcomes of its failures. */
struct changed {
    struct cs_arena *arena;
    struct bench bench;
    size_t tested; /* with those that others stand for */
};

static const void *run_failures(void *context, size_t job, struct cs_arena *arena)
{
    const struct cs_side_effect_tests *tests = context;
    struct changed *changed = CS_NEW(arena, struct changed);
    struct bench *bench = &changed->bench;
    changed->arena = arena;
    bench->scenario = tests->baseline.scenario;
    bench->scenario.design = test_at(tests, job)->design;
    list_failures(arena, bench);
    const struct cs_class_member *classes = cs_classes_of(arena, bench->scenario.design);
    for (size_t i = 0; i < bench->catalogue->count; i++) {
        const struct cs_failure *failure = &bench->catalogue->list[i];
        const struct cs_class_member *member = cs_class_of(bench->scenario.design, classes,
                                                           failure);
        changed->tested += !failure->planned;
        if (!failure->planned && (member == NULL || member->stands_for > 0)) {
            (void)outcome_of(arena, bench, i);
        }
    }
    close_simulator(bench);
    return changed;
}

/* ---- Comparisons ---- */

/* What people use or, in a design without such services, a role. */
static bool is_reported(const struct bench *bench, int service)
{
    const struct cs_measures *measures = bench->measures;
    if (measures->n_clients > 0 && !measures->are_databases) {
        return service < measures->n_clients;
    }
    int role = service - measures->n_clients;
    return role >= 0 && role < measures->n_roles - 1 &&
           !bench->scenario.design->groups[measures->groups[role]].is_core;
}

static bool is_worse(cs_time before, cs_time after)
{
    return after - before >= SECONDS * CS_SECOND && after - before >= before / SHARE;
}

/* One failure and one service, as places in the baseline (0) and in the changed design (1). */
struct suspect {
    size_t failure[2];
    int service[2];
};

static bool is_confirmed(struct cs_side_effect_tests *tests, struct changed *changed,
                         const struct suspect *suspect)
{
    int exceptions = 0;
    for (uint32_t i = 1; i < REPLICATIONS && exceptions < 2; i++) {
        simulate(tests->arena, &tests->baseline, suspect->failure[0], i);
        simulate(changed->arena, &changed->bench, suspect->failure[1], i);
        cs_time more = cs_simulator_downtime(changed->bench.simulator, suspect->service[1]).total -
                       cs_simulator_downtime(tests->baseline.simulator, suspect->service[0]).total;
        exceptions += more < SECONDS * CS_SECOND;
    }
    return exceptions < 2;
}

static size_t baseline_failure(const struct bench *baseline, const struct bench *bench,
                               size_t failure)
{
    const struct cs_operation *same = cs_same_fault(baseline->catalogue, bench->scenario.design,
                                                    &bench->catalogue->list[failure].fault);
    size_t place = 0;
    while (place < baseline->catalogue->count && &baseline->catalogue->list[place].fault != same) {
        place++;
    }
    return place;
}

/* Negative if `left` is graver: by the class of the service, then by the added downtime. */
static int by_gravity(const void *a, const void *b)
{
    const struct cs_side_effect *left = a;
    const struct cs_side_effect *right = b;
    int rank = (int)cs_service_class_of(left->service) - (int)cs_service_class_of(right->service);
    cs_time more = (right->after - right->before) - (left->after - left->before);
    if (rank != 0 || more != 0) {
        return rank != 0 ? rank : (more > 0) - (more < 0);
    }
    return strcmp(left->fault, right->fault);
}

static const char *keep(struct cs_arena *arena, const char *text)
{
    return cs_arena_text(arena, text, strlen(text));
}

/* The service of the changed design in the baseline; CS_NONE. */
static int baseline_service(const struct bench *baseline, const struct bench *bench, int service)
{
    const char *id = bench->measures->subjects[service];
    return service < baseline->measures->n_services &&
                   strcmp(baseline->measures->subjects[service], id) == 0
               ? service
               : cs_measures_find(baseline->measures, id);
}

/* Whether, in the same failure, a service that is at least as important gains more than is lost. */
static bool is_outweighed(const struct bench *baseline, const struct bench *bench,
                          const struct suspect *suspect, const struct cs_side_effect *effect)
{
    const struct cs_downtime *before = baseline->outcomes[suspect->failure[0]];
    const struct cs_downtime *after = bench->outcomes[suspect->failure[1]];
    for (int i = 0; !effect->lasts && i < bench->measures->n_services; i++) {
        int same = is_reported(bench, i) ? baseline_service(baseline, bench, i) : CS_NONE;
        if (same != CS_NONE &&
            cs_service_class_of(bench->measures->subjects[i]) <=
                cs_service_class_of(effect->service) &&
            before[same].total - after[i].total > effect->after - effect->before) {
            return true;
        }
    }
    return false;
}

/* Whether the changed design's failure is worse for any service; `effect` is then the gravest. */
static bool find_effect(struct cs_side_effect_tests *tests, struct changed *changed, size_t failure,
                        struct cs_side_effect *effect)
{
    const struct bench *bench = &changed->bench;
    const struct cs_failure *own = &bench->catalogue->list[failure];
    struct bench *baseline = &tests->baseline;
    struct suspect suspect = {{SIZE_MAX, failure}, {CS_NONE, CS_NONE}};
    for (int i = 0; i < bench->measures->n_services; i++) {
        const struct cs_downtime after = bench->outcomes[failure][i];
        if (!is_reported(bench, i) || !is_worse(0, after.total)) {
            continue;
        }
        if (suspect.failure[0] == SIZE_MAX) {
            suspect.failure[0] = baseline_failure(baseline, bench, failure);
        }
        const struct cs_downtime *before = outcome_of(tests->arena, baseline, suspect.failure[0]);
        const char *id = bench->measures->subjects[i];
        int same = baseline_service(baseline, bench, i);
        if (same == CS_NONE || !is_worse(before[same].total, after.total)) {
            continue;
        }
        const struct cs_side_effect found = {own->fault.name,    NULL,        id,
                                             before[same].total, after.total, after.lasts};
        if (suspect.service[1] == CS_NONE || by_gravity(&found, effect) < 0) {
            *effect = found;
            suspect.service[0] = same;
            suspect.service[1] = i;
        }
    }
    if (suspect.service[1] == CS_NONE || is_outweighed(baseline, bench, &suspect, effect) ||
        !is_confirmed(tests, changed, &suspect)) {
        return false;
    }
    effect->fault = keep(tests->arena, effect->fault);
    effect->title = keep(tests->arena, own->title);
    effect->service = keep(tests->arena, effect->service);
    return true;
}

static const char *span_text(struct cs_arena *arena, cs_time span)
{
    const struct cs_story words = {.arena = arena, .language = cs_language_find("en")};
    struct cs_text text = {0};
    cs_story_short_span(&words, span, &text);
    return cs_text_keep(arena, &text);
}

static const char *summary_of(struct cs_arena *arena, const struct cs_side_effects *effects)
{
    const struct cs_language *language = cs_language_find("en");
    if (effects->count == 0) {
        return language->texts[CS_T_ADVICE_NOTHING_WORSE];
    }
    const struct cs_side_effect *worst = effects->list;
    const char *after = worst->lasts ? language->texts[CS_T_ADVICE_UNTIL_SOMEBODY]
                                     : CS_FILLED(arena, language, CS_T_FOR_SPAN,
                                                 {"span", span_text(arena, worst->after)});
    const char *effect = CS_FILLED(
        arena, language, worst->before == 0 ? CS_T_ADVICE_NEW_OUTAGE : CS_T_ADVICE_LONGER_OUTAGE,
        {"name", cs_service_name(arena, language, worst->service)},
        {"before", span_text(arena, worst->before)}, {"after", after});
    return CS_FILLED(arena, language, CS_T_ADVICE_WORSE,
                     {"count", cs_arena_printf(arena, "%zu", effects->count)},
                     {"failure", worst->title}, {"effect", effect});
}

/* A recording server that stops has no live video for a while, which no service's outage shows. */
static bool stops_recorders(const struct cs_design *design)
{
    return design->xprotect.present &&
           design->xprotect.props[CS_P_SHUTDOWN_ON_STORAGE_FAILURE].value != 0;
}

/* Its subjects are then the usual ones: log-in and recording, or the roles. */
static const struct cs_scenario *without_targets(struct cs_arena *arena,
                                                 const struct cs_scenario *scenario)
{
    struct cs_scenario *copy = CS_COPY_ARRAY(arena, scenario, 1);
    struct cs_design *design = CS_COPY_ARRAY(arena, scenario->design, 1);
    design->n_targets = 0;
    copy->design = design;
    return copy;
}

/* NULL for a design that fails in a loop: its runs take long, and are cut off. */
static const struct cs_causes *downtimes_of(struct cs_arena *arena, const struct cs_goals *goals,
                                            const struct cs_scenario *scenario)
{
    const struct cs_weak_search *table = cs_table_screen(
        arena, without_targets(arena, scenario),
        (struct cs_screening){.has_downtime = true, .may_give_up = true});
    return table == NULL ? NULL : cs_causes_in_table(arena, goals, table);
}

/* A sentence about the first subject that has more downtime a year with the change, by a tenth and
 * a minute at least; NULL. */
static const char *say_cost(struct cs_side_effect_tests *tests, const struct changed *changed)
{
    const struct cs_language *language = cs_language_find("en");
    if (tests->downtimes == NULL) {
        tests->goals = cs_goals_of(tests->arena,
                                   without_targets(tests->arena, &tests->baseline.scenario));
        const struct cs_causes *own = downtimes_of(changed->arena, &tests->goals,
                                                   &tests->baseline.scenario);
        if (own == NULL) {
            return NULL;
        }
        tests->downtimes = cs_causes_copy(tests->arena, &tests->goals, own);
    }
    const struct cs_causes *after = downtimes_of(changed->arena, &tests->goals,
                                                 &changed->bench.scenario);
    for (size_t s = 0; after != NULL && s < tests->goals.n_subjects; s++) {
        const double before = tests->downtimes[s].downtime_us.value;
        const double more = after[s].downtime_us.value - before;
        if (more >= (double)CS_MINUTE && more >= before / SHARE) {
            return CS_FILLED(tests->arena, language, CS_T_ADVICE_WORSE_COSTS,
                             {"span", cs_say_roughly(tests->arena, more)},
                             {"name", tests->goals.subjects[s].short_name});
        }
    }
    return NULL;
}

static bool compare(void *context, size_t job, const void *result)
{
    struct cs_side_effect_tests *tests = context;
    struct changed changed = *(const struct changed *)result;
    const struct cs_catalogue *catalogue = changed.bench.catalogue;
    struct cs_side_effects *effects = &test_at(tests, job)->result;
    struct cs_side_effect *list = CS_NEW_ARRAY(tests->arena, struct cs_side_effect,
                                               catalogue->count + 1);
    if (tests->baseline.catalogue == NULL) {
        list_failures(tests->arena, &tests->baseline);
    }
    for (size_t i = 0; i < catalogue->count; i++) {
        effects->count += changed.bench.outcomes[i] != NULL &&
                          find_effect(tests, &changed, i, &list[effects->count]);
    }
    close_simulator(&changed.bench);
    qsort(list, effects->count, sizeof *list, by_gravity);
    effects->list = list;
    effects->tested = changed.tested;
    effects->watch = CS_SIDE_EFFECT_WATCH;
    bool stops = stops_recorders(test_at(tests, job)->design) &&
                 !stops_recorders(tests->baseline.scenario.design);
    effects->text = effects->count == 0 && stops
                        ? cs_language_find("en")->texts[CS_T_ADVICE_NOTHING_ELSE_WORSE]
                        : summary_of(tests->arena, effects);
    /* The failures above were only tried with the first array of a mirror serving. */
    const char *cost = effects->count > 0 ||
                               changed.bench.scenario.design->infrastructure.mirror.present
                           ? say_cost(tests, &changed)
                           : NULL;
    effects->is_harmless = effects->count == 0 && !stops && cost == NULL;
    if (cost != NULL) {
        effects->text = effects->count == 0
                            ? cost
                            : cs_arena_printf(tests->arena, "%s %s", effects->text, cost);
    }
    return true;
}

/* ---- The tests ---- */

struct cs_side_effect_tests *cs_side_effect_tests_new(struct cs_arena *arena,
                                                      const struct cs_scenario *scenario)
{
    struct cs_side_effect_tests *tests = CS_NEW(arena, struct cs_side_effect_tests);
    tests->arena = arena;
    tests->baseline.scenario = *scenario;
    return tests;
}

const struct cs_side_effects *cs_side_effects_ask(struct cs_side_effect_tests *tests,
                                                  const struct cs_design *changed)
{
    struct test **place = &tests->first;
    while (*place != NULL && (*place)->design != changed) {
        place = &(*place)->next;
    }
    if (*place == NULL) {
        *place = CS_NEW(tests->arena, struct test);
        (*place)->design = changed;
        tests->count++;
    }
    return &(*place)->result;
}

bool cs_side_effects_find(struct cs_side_effect_tests *tests, const struct cs_workers *workers)
{
    const struct cs_batch batch = {
        .count = tests->count, .run = run_failures, .take = compare, .context = tests};
    bool whole = !cs_batch_run(workers, &batch).interrupted;
    close_simulator(&tests->baseline);
    return whole;
}
