/* Simulates the recommended design with the operators in each room or site that has servers. */
#include "study/assess/operators.h"

#include "models/design/workstations.h"
#include "study/assess/progress.h"
#include "study/control_room.h"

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
    const struct cs_unplaced_operators open = cs_unplaced_operators(design);
    bool interrupted = false;
    for (int i = 0; i < open.n_places && !interrupted; i++) {
        const char *place = design->infrastructure.domains[open.places[i]].name;
        const struct cs_change change = {cs_arena_printf(evaluator->arena,
                                                         "Computers[%s].FaultDomain",
                                                         design->computers[open.computer].name),
                                         place};
        const struct cs_evaluation *moved = cs_evaluate_with(evaluator, set, change, &interrupted);
        if (moved != NULL) {
            const double *const values[2] = {cs_evaluation_of(evaluator, set)->values,
                                             moved->values};
            weigh(evaluator, space, values,
                  (struct cs_operator_case){
                      .assumption = cs_operators_assumption(evaluator->arena, design),
                      .domain = place},
                  assessment);
        }
    }
    return !interrupted;
}
