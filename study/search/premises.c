/* Simulates the recommended design with each choice that the design file leaves open. */
#include "study/search/premises.h"

#include "models/design/workstations.h"
#include "study/control_room.h"
#include "study/evaluation/failures/classes.h"
#include "study/search/progress.h"

/* Screens the set with the change. *worst gets the first target that is no longer met; failing
 * that, the first target that is missed by notably more. */
static void weigh(const struct cs_search *search, cs_upgrade_set set, struct cs_change change,
                  const struct cs_premise_case **worst)
{
    const struct cs_screened *changed = cs_search_try(search, set, change);
    if (changed == nullptr) {
        return;
    }
    const double *const values[2] = {cs_screened_of(search, set)->values, changed->values};
    struct cs_premise_case place = {.place = change.value};
    const struct cs_space *space = search->space;
    for (size_t v = 0; v < space->problem.n_target_limits; v++) {
        const struct cs_premise_case *known = *worst;
        /* Uses the target's own limit, not the stricter one that `skews` gives the search. */
        const bool is_yearly = search->criteria[v].is_downtime;
        const double limit = space->problem.limits[v] * (is_yearly ? search->skews[v] : 1.0);
        if (values[1][v] <= limit ||
            values[1][v] - values[0][v] <= cs_negligible_gain(space, v, values[1][v], true)) {
            continue;
        }
        place.subject = search->criteria[v].subject;
        place.target_limit = search->criteria[v].target_limit;
        place.is_lost = is_yearly ? values[0][v] <= limit : cs_meets_target_of(space, values[0], v);
        if (known == nullptr || (place.is_lost && !known->is_lost)) {
            *worst = CS_COPY_ARRAY(search->arena, &place, 1);
        }
    }
}

void cs_premises_try(const struct cs_search *search, cs_upgrade_set set,
                     struct cs_assessment *assessment)
{
    const struct cs_design *design = search->design;
    const struct cs_unplaced_operators open = cs_unplaced_operators(design);
    for (int i = 0; i < open.n_places; i++) {
        const char *place = design->infrastructure.domains[open.places[i]].name;
        const struct cs_change change = {cs_arena_printf(search->arena, "Computers[%s].FaultDomain",
                                                         design->computers[open.computer].name),
                                         place};
        weigh(search, set, change, &assessment->operators);
    }
}
