/* Expresses "the second array of the mirror is serving" as a change of the design. */
#include "study/evaluation/failures/arrays.h"

#include "language/english/findings.h"
#include "language/language.h"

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
    *placement = roles == nullptr ? *placement : *roles;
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
        arena, cs_languages[0],
        roles == nullptr ? CS_T_FINDING_ARRAY_SERVES : CS_T_FINDING_AND_ARRAY,
        {"name", arrays[1].name}, {"condition", roles == nullptr ? "" : roles->condition});
    return placement;
}
