/* Finds how long the second array of a mirror serves, and spells that as a change of the design. */
#include "study/weak_points/arrays.h"

#include "campaign/sizing.h"
#include "reports/language/language.h"

enum {
    YEARS = 10, /* of a replication, which begins with the first array serving */
    STEPS = 52 * YEARS
};

static bool is_lost_by(const struct cs_design *design, int array, const struct cs_action_spec *step)
{
    int domain = design->infrastructure.mirror.arrays[array].domain;
    return (step->verb == CS_V_FAIL_ARRAY && step->array == array) ||
           (step->verb == CS_V_FAIL_DOMAIN && cs_domain_within(design, domain, step->domain)) ||
           (step->verb == CS_V_FAIL_CONTROLLER && array == 0 && design->n_controllers == 1);
}

/* The chance in one step of time that the array is lost and the other one isn't. */
static double chance_of_loss(const struct cs_design *design, int array)
{
    double losses = 0.0;
    for (int h = 0; h < design->n_hazards; h++) {
        const struct cs_hazard *hazard = &design->hazards[h];
        bool own = false, other = false;
        for (int i = 0; !hazard->never && i < hazard->n_strikes; i++) {
            own = own || is_lost_by(design, array, &hazard->steps[i]);
            other = other || is_lost_by(design, 1 - array, &hazard->steps[i]);
        }
        if (own && !other) {
            losses += (double)(YEARS * CS_YEAR / STEPS) /
                      (double)(cs_dist_mean(&hazard->every.dist) + 1);
        }
    }
    return losses / (1.0 + losses);
}

double cs_other_array_share(const struct cs_design *design)
{
    const struct cs_mirror *mirror = &design->infrastructure.mirror;
    if (!mirror->present || (!mirror->has_witness && design->no_reaction)) {
        return 0.0;
    }
    const double there = chance_of_loss(design, 0), back = chance_of_loss(design, 1);
    double serves = 0.0, sum = 0.0;
    for (int step = 0; step < STEPS; step++) {
        serves += (1.0 - serves) * there - serves * back;
        sum += serves;
    }
    return sum / STEPS;
}

bool cs_depends_on_array(const struct cs_design *design, const struct cs_operation *fault)
{
    const struct cs_array *arrays = design->infrastructure.mirror.arrays;
    bool depends = false;
    for (const struct cs_action_spec *step = fault->steps; step < fault->steps + fault->n_steps;
         step++) {
        const int ends[] = {step->domain, step->to_domain};
        depends = depends || step->verb == CS_V_FAIL_ARRAY;
        for (size_t i = 0; i < CS_LEN(ends); i++) {
            depends = depends || (ends[i] != CS_NONE &&
                                  cs_domain_within(design, arrays[0].domain, ends[i]) !=
                                      cs_domain_within(design, arrays[1].domain, ends[i]));
        }
    }
    return depends;
}

static void put_array(struct cs_text *out, const struct cs_design *design,
                      const struct cs_array *array)
{
    cs_text_puts(out, "{\"Name\":");
    cs_text_json(out, array->name);
    if (array->domain != CS_NONE) {
        cs_text_puts(out, ",\"FaultDomain\":");
        cs_text_json(out, design->infrastructure.domains[array->domain].name);
    }
    cs_text_puts(out, "}");
}

const struct cs_placement *cs_with_other_array(struct cs_arena *arena,
                                               const struct cs_design *design,
                                               const struct cs_placement *roles)
{
    const struct cs_array *arrays = design->infrastructure.mirror.arrays;
    struct cs_placement *placement = CS_NEW(arena, struct cs_placement);
    *placement = roles == NULL ? *placement : *roles;
    const char **changes = CS_NEW_ARRAY(arena, const char *, placement->n_changes + 1);
    for (size_t i = 0; i < placement->n_changes; i++) {
        changes[i] = placement->changes[i];
    }
    struct cs_text change = {0};
    cs_text_puts(&change, "Storage.Mirror.Arrays=[");
    put_array(&change, design, &arrays[1]);
    cs_text_puts(&change, ",");
    put_array(&change, design, &arrays[0]);
    cs_text_puts(&change, "]");
    changes[placement->n_changes++] = cs_text_keep(arena, &change);
    placement->changes = changes;
    placement->array = arrays[1].name;
    placement->condition = CS_FILLED(
        arena, cs_languages[0], roles == NULL ? CS_T_FINDING_ARRAY_SERVES : CS_T_FINDING_AND_ARRAY,
        {"name", arrays[1].name}, {"condition", roles == NULL ? "" : roles->condition});
    return placement;
}
