/* Simulates the recommended design with the operators in each room or site that has servers. */
#include "study/assess/operators.h"

#include "models/design/workstations.h"
#include "study/assess/progress.h"
#include "study/control_room.h"

/* Keeps the first target that is lost; failing that, the first that is missed by notably more. */
static void weigh(const struct cs_search *search, const double *const values[2],
                  struct cs_operator_case place, struct cs_assessment *assessment)
{
    const struct cs_space *space = search->space;
    for (size_t v = 0; v < space->problem.n_goals; v++) {
        const struct cs_operator_case *known = assessment->operators;
        if (values[1][v] <= space->problem.limits[v] ||
            values[1][v] - values[0][v] <= cs_negligible_gain(space, v, values[1][v], true)) {
            continue;
        }
        place.subject = search->criteria[v].subject;
        place.goal = search->criteria[v].goal;
        place.is_lost = cs_meets_target_of(space, values[0], v);
        if (known == NULL || (place.is_lost && !known->is_lost)) {
            assessment->operators = CS_COPY_ARRAY(search->arena, &place, 1);
        }
    }
}

void cs_operators_try(const struct cs_search *search, cs_upgrade_set set,
                      struct cs_assessment *assessment)
{
    const struct cs_design *design = search->design;
    const struct cs_unplaced_operators open = cs_unplaced_operators(design);
    for (int i = 0; i < open.n_places; i++) {
        const char *place = design->infrastructure.domains[open.places[i]].name;
        const struct cs_change change = {cs_arena_printf(search->arena, "Computers[%s].FaultDomain",
                                                         design->computers[open.computer].name),
                                         place};
        const struct cs_screened *moved = cs_search_try(search, set, change);
        if (moved != NULL) {
            const double *const values[2] = {cs_screened_of(search, set)->values, moved->values};
            weigh(search, values, (struct cs_operator_case){.domain = place}, assessment);
        }
    }
}
