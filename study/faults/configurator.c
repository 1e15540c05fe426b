#include "study/faults/configurator.h"
#include "models/actions/hazards.h"

/* The operator's time between the end of one step and the next; assumed. */
constexpr cs_time OPERATOR_TIME = CS_MINUTE;

struct procedure {
    struct cs_arena *arena;
    const struct cs_design *design;
    struct cs_action_spec *steps;
    size_t count;
};

int cs_configured_role(const struct cs_design *design)
{
    const int manager = cs_first_component(design, CS_C_MANAGEMENT_SERVER);
    const int resource = manager == CS_NONE ? CS_NONE : design->components[manager].resource;
    return resource == CS_NONE ? CS_NONE : design->resources[resource].group;
}

/* Adds a step that follows the first `earlier` ones. */
static struct cs_action_spec *add_step(struct procedure *it, enum cs_verb_id verb, size_t earlier)
{
    struct cs_action_spec step = cs_no_action();
    step.verb = verb;
    if (earlier > 0) {
        step.when = CS_WHEN_FINISHED;
        step.after = (int)earlier - 1;
        step.delay = OPERATOR_TIME;
    }
    CS_APPEND(it->arena, it->steps, it->count) = step;
    return &it->steps[it->count - 1];
}

/* Adds a step for each service of XProtect in the Management Server's role. */
static void add_for_services(struct procedure *it, enum cs_verb_id verb)
{
    const struct cs_design *design = it->design;
    const size_t earlier = it->count;
    for (int c = 0; c < design->n_components; c++) {
        const int resource = design->components[c].resource;
        if (resource != CS_NONE &&
            design->resources[resource].group == cs_configured_role(design)) {
            struct cs_action_spec *step = add_step(it, verb, earlier);
            step->resource = resource;
            step->may_have_no_effect = true; /* a service takes its dependents with it */
        }
    }
}

struct cs_operation cs_configurator_procedure(struct cs_arena *arena,
                                              const struct cs_design *design, int node,
                                              const struct cs_address *address)
{
    struct procedure it = {.arena = arena, .design = design};
    add_for_services(&it, CS_V_STOP_CLUSTER_RESOURCE);
    struct cs_action_spec *configure = add_step(&it, CS_V_CONFIGURE_SERVER, it.count);
    configure->node = node;
    configure->address = address != nullptr ? *address : configure->address;
    add_for_services(&it, CS_V_START_CLUSTER_RESOURCE);
    return (struct cs_operation){"ChangeConfiguration", it.steps, it.count};
}
