/* Simulates the recommended design with the operators in each room or site that has nodes. */
#include "study/assess/operators.h"

#include "models/actions/hazards.h"
#include "models/cluster/nodes.h"
#include "study/assess/progress.h"

enum { PLACES_MOST = 3 };

/* The computer of the first Smart Client if it is in no fault domain; else CS_NONE. */
static int unplaced_computer(const struct cs_design *design)
{
    for (int i = 0; i < design->n_components; i++) {
        const struct cs_component *it = &design->components[i];
        if (it->type == CS_C_SMART_CLIENT && it->computer != CS_NONE) {
            bool is_placed = cs_machine_domain(design, design->n_nodes + it->computer) != CS_NONE;
            return is_placed ? CS_NONE : it->computer;
        }
    }
    return CS_NONE;
}

/* The sites with some of the nodes; if there are none, such rooms. Returns their number. */
static size_t find_places(const struct cs_design *design, const char *names[PLACES_MOST])
{
    static const enum cs_domain_type types[] = {CS_DOMAIN_SITE, CS_DOMAIN_ROOM};
    size_t count = 0;
    for (size_t t = 0; t < CS_LEN(types) && count == 0; t++) {
        for (int d = 0; d < design->infrastructure.n_domains && count < PLACES_MOST; d++) {
            const struct cs_domain *domain = &design->infrastructure.domains[d];
            cs_nodes inside = cs_nodes_in_domain(design, d);
            if (domain->type == types[t] && inside != 0 &&
                inside != cs_first_nodes(design->n_nodes)) {
                names[count++] = domain->name;
            }
        }
    }
    return count;
}

/* Keeps the first target that is lost; failing that, the first that is missed by notably more. */
static void weigh(const struct cs_evaluator *evaluator, const struct cs_space *space,
                  const double *const values[2], struct cs_operator_case place,
                  struct cs_assessment *assessment)
{
    for (size_t v = 0; v < space->problem.n_goals; v++) {
        const struct cs_operator_case *known = assessment->operators;
        if (values[1][v] <= space->problem.limits[v] ||
            values[1][v] - values[0][v] <= cs_negligible_gain(space, v, values[1][v], true)) {
            continue;
        }
        place.subject = evaluator->criteria[v].subject;
        place.goal = evaluator->criteria[v].goal;
        place.is_lost = cs_meets_target_of(space, values[0], v);
        if (known == NULL || (place.is_lost && !known->is_lost)) {
            assessment->operators = CS_COPY_ARRAY(evaluator->arena, &place, 1);
        }
    }
}

bool cs_operators_try(const struct cs_evaluator *evaluator, const struct cs_space *space,
                      struct cs_assessment *assessment)
{
    const struct cs_design *design = evaluator->scenario->design;
    const cs_upgrade_set set = cs_upgrades_of(&evaluator->request->upgrades,
                                              assessment->after.combination);
    const char *places[PLACES_MOST];
    int computer = unplaced_computer(design);
    size_t count = computer == CS_NONE ? 0 : find_places(design, places);
    bool interrupted = false;
    for (size_t i = 0; i < count && !interrupted; i++) {
        const char *name = design->computers[computer].name;
        const struct cs_change change = {
            cs_arena_printf(evaluator->arena, "Computers[%s].FaultDomain", name), places[i]};
        const struct cs_evaluation *moved = cs_evaluate_with(evaluator, set, change, &interrupted);
        if (moved != NULL) {
            const double *const values[2] = {cs_evaluation_of(evaluator, set)->values,
                                             moved->values};
            weigh(evaluator, space, values,
                  (struct cs_operator_case){.computer = name, .domain = places[i]}, assessment);
        }
    }
    return !interrupted;
}
