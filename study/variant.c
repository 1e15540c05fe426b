/* Adds faults to a scenario, and runs it with a trace. */
#include "study/variant.h"

#include <string.h>

#include "models/actions/imitations.h"
#include "study/placement.h"

struct cs_action_spec cs_injected_action(const struct cs_injection *injection, size_t step,
                                         size_t place)
{
    struct cs_action_spec action = injection->operation->steps[step];
    action.id = nullptr;
    if (action.when == CS_WHEN_FINISHED) {
        action.after += (int)(place - step);
    } else {
        action.when = CS_WHEN_AT;
        action.delay += injection->at;
    }
    action.of_hazard = false;
    /* The question is what happens: that a failure changes nothing is an answer, not an error. */
    action.may_have_no_effect = true;
    return action;
}

const char *cs_injected_id(struct cs_arena *arena, size_t place)
{
    return cs_arena_printf(arena, "fault%zu", place + 1);
}

const char *cs_injected_step_id(struct cs_arena *arena, const struct cs_operation *operation,
                                size_t place)
{
    enum { NAME_MOST = 80 }; /* leaves an id that a scenario may have */
    const char *id = cs_injected_id(arena, place);
    const enum cs_imitation imitation = cs_imitation_of(operation->name, operation->steps);
    bool is_named = imitation != CS_NO_IMITATION &&
                    (operation->n_steps == 1 || imitation != CS_IMITATES_UPDATE ||
                     operation->steps[1].verb == CS_V_BREAK_PAIR_START) &&
                    strlen(operation->name) <= NAME_MOST;
    return is_named ? cs_arena_printf(arena, "%s - %s", operation->name, id) : id;
}

const struct cs_scenario *cs_variant_scenario(struct cs_arena *arena,
                                              const struct cs_variant *variant)
{
    const struct cs_scenario *base = variant->scenario;
    CS_ASSERT(base->hazard_steps == nullptr || variant->n_faults == 0);
    struct cs_scenario *scenario = CS_NEW(arena, struct cs_scenario);
    *scenario = *base;
    scenario->design = cs_design_placed(arena, base->design, variant->placement);
    scenario->until = variant->until > 0 ? variant->until : base->until;
    if (variant->n_faults == 0) {
        return scenario;
    }
    size_t own = (size_t)base->n_actions;
    size_t count = own;
    for (size_t i = 0; i < variant->n_faults; i++) {
        count += variant->faults[i].operation->n_steps;
    }
    struct cs_action_spec *actions = CS_NEW_ARRAY(arena, struct cs_action_spec, count + 1);
    for (count = 0; count < own; count++) {
        actions[count] = base->actions[count];
    }
    for (size_t i = 0; i < variant->n_faults; i++) {
        for (size_t step = 0; step < variant->faults[i].operation->n_steps; step++, count++) {
            actions[count] = cs_injected_action(&variant->faults[i], step, count);
            actions[count].id = cs_injected_step_id(arena, variant->faults[i].operation,
                                                    count - own);
            cs_place_action(base->design, &scenario->design->infrastructure.mirror,
                            &actions[count]);
        }
    }
    scenario->actions = actions;
    scenario->n_actions = (int)count;
    return scenario;
}

struct cs_story *cs_variant_story(struct cs_arena *arena, const struct cs_variant *variant)
{
    struct cs_trace *trace = cs_trace_new(arena);
    const struct cs_run_options options = {.seed = variant->scenario->seed,
                                           .replication = variant->replication,
                                           .sink = cs_trace_add,
                                           .sink_argument = trace};
    trace->without_digests = true;
    struct cs_arena *scratch = cs_arena_new(CS_MEMORY_MOST);
    (void)cs_run(scratch, cs_variant_scenario(scratch, variant), &options, nullptr);
    cs_arena_free(scratch);
    return cs_story_new(arena, trace);
}
