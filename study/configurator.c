#include "study/configurator.h"

#include "sim/base/json_writer.h"

/* The operator's time between the end of one step and the next; assumed. */
static const char operator_time[] = "1m";

struct writer {
    struct cs_arena *arena;
    const struct cs_design *design;
    struct cs_configurator_steps steps;
};

/* Opens an action that follows the one with the id `previous`; the first if that is NULL. */
static struct cs_text begin_step(const char *id, const char *previous, enum cs_verb_id verb)
{
    struct cs_text step = {};
    cs_json_begin(&step, nullptr, "{");
    cs_json_text(&step, "id", id);
    if (previous == nullptr) {
        cs_json_text(&step, "at", "10m");
    } else {
        cs_json_begin(&step, "when", "{");
        cs_json_text(&step, "finished", previous);
        cs_text_puts(&step, "}");
        cs_json_text(&step, "delay", operator_time);
    }
    cs_json_text(&step, "do", cs_verbs[verb].name);
    return step;
}

static void end_step(struct writer *w, struct cs_text *step)
{
    cs_text_puts(step, "}");
    CS_APPEND(w->arena, w->steps.list, w->steps.count) = cs_text_keep(w->arena, step);
}

/* Adds a step for each service of XProtect in the Management Server's role. Returns the last id. */
static const char *add_for_services(struct writer *w, const char *stem, const char *previous,
                                    enum cs_verb_id verb)
{
    const struct cs_design *design = w->design;
    const int manager = cs_first_component(design, CS_C_MANAGEMENT_SERVER);
    const int role = design->resources[design->components[manager].resource].group;
    const char *id = nullptr;
    for (int c = 0, count = 0; c < design->n_components; c++) {
        const int resource = design->components[c].resource;
        if (resource != CS_NONE && design->resources[resource].group == role) {
            id = cs_arena_printf(w->arena, "%s%d", stem, ++count);
            struct cs_text step = begin_step(id, previous, verb);
            cs_json_text(&step, "resource", design->resources[resource].name);
            /* One service takes those with it that depend on it. */
            cs_json_begin(&step, "mayHaveNoEffect", "true");
            end_step(w, &step);
        }
    }
    return id;
}

struct cs_configurator_steps cs_configurator_steps(struct cs_arena *arena,
                                                   const struct cs_design *design, int node,
                                                   const char *address)
{
    struct writer w = {.arena = arena, .design = design};
    const char *stopped = add_for_services(&w, "offline", nullptr, CS_V_STOP_CLUSTER_RESOURCE);
    struct cs_text step = begin_step("configure", stopped, CS_V_CONFIGURE_SERVER);
    cs_json_text(&step, "node", design->nodes[node].name);
    if (address != nullptr) {
        cs_json_text(&step, "address", address);
    }
    end_step(&w, &step);
    (void)add_for_services(&w, "online", "configure", CS_V_START_CLUSTER_RESOURCE);
    return w.steps;
}
