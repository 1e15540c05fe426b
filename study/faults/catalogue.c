/* Makes one list from the faults of all parts, and finds the failure process of each. */
#include "study/faults/catalogue.h"

#include <string.h>

static bool is_same_action(const struct cs_action_spec *a, const struct cs_action_spec *b)
{
    return a->verb == b->verb && a->node == b->node && a->computer == b->computer &&
           a->network == b->network && a->disk == b->disk && a->component == b->component &&
           a->database == b->database && a->controller == b->controller &&
           a->resource == b->resource;
}

static const struct cs_hazard *hazard_of(const struct cs_design *design,
                                         const struct cs_action_spec *action)
{
    for (int h = 0; h < design->n_hazards; h++) {
        const struct cs_hazard *hazard = &design->hazards[h];
        if (!hazard->never && hazard->n_strikes == 1 && is_same_action(hazard->steps, action)) {
            return hazard;
        }
    }
    return NULL;
}

static struct cs_operation operation_of(struct cs_arena *arena, const struct cs_design *design,
                                        const struct cs_action_spec *action)
{
    return action->verb == CS_VERBS
               ? (struct cs_operation){0}
               : (struct cs_operation){cs_fault_spelling(arena, design, action), action, 1};
}

static bool is_listed(const struct cs_catalogue *catalogue, const char *name)
{
    for (size_t i = 0; i < catalogue->count; i++) {
        if (strcmp(catalogue->list[i].fault.name, name) == 0) {
            return true;
        }
    }
    return false;
}

const struct cs_catalogue *cs_catalogue_of(struct cs_arena *arena, const struct cs_design *design)
{
    struct cs_catalogue *catalogue = CS_NEW(arena, struct cs_catalogue);
    const struct cs_part_list *parts = catalogue->parts = cs_parts_of(arena, design);
    size_t most = 1;
    for (size_t i = 0; i < parts->count; i++) {
        most += parts->parts[i].n_faults;
    }
    catalogue->list = CS_NEW_ARRAY(arena, struct cs_failure, most);
    catalogue->most_steps = 1;
    for (size_t i = 0; i < parts->count; i++) {
        const struct cs_design_part *part = &parts->parts[i];
        for (const struct cs_fault *fault = part->faults; fault < part->faults + part->n_faults;
             fault++) {
            const struct cs_failure failure = {
                .fault = operation_of(arena, design, &fault->action),
                .repair = operation_of(arena, design, &fault->repair),
                .title = cs_arena_printf(arena, "%s: %s", part->name, fault->title),
                .kind = fault->type->title,
                .part = part,
                .planned = cs_fault_is_planned(fault),
                .hazard = hazard_of(design, &fault->action)};
            if (!is_listed(catalogue, failure.fault.name)) {
                catalogue->list[catalogue->count++] = failure;
            }
        }
    }
    return catalogue;
}
