/* study/faults/faults.h: the parts of an installation, and how each of them can fail. */
#ifndef CS_STUDY_FAULTS_H
#define CS_STUDY_FAULTS_H

#include "models/design/design.h"
#include "sim/base/text.h"
#include "vocabulary/faults.h"

/* A fault of a certain part, or something that is done to it on purpose, ready to be simulated. */
struct cs_fault {
    const struct cs_fault_type *type;
    const char *title; /* "Network cable unplugged (Public)" */
    struct cs_action_spec action;
    struct cs_action_spec repair; /* its verb is CS_VERBS when none is needed or possible */
};

/* Texts are the arena's or the design's; those that do not apply are NULL. */
struct cs_design_part {
    const char *id; /* as in the trace: "node/Cluster1" */
    enum cs_part_id kind;
    const char *name, *detail;
    const char *parent; /* id of the part that contains it */
    const char *on;     /* of a role: the node that owns it at the start */
    cs_nodes nodes;     /* connected to it; of a role: its possible owners */
    struct cs_fault *faults;
    size_t n_faults;
};

/* Something that people use. */
struct cs_used_service {
    const char *id, *name, *users;
};

struct cs_part_list {
    const struct cs_design *design;
    struct cs_design_part *parts;
    size_t count;
    struct cs_used_service *services;
    size_t n_services;
};

/* Lists the parts of the design that can fail after an undisturbed start. */
struct cs_part_list *cs_parts_of(struct cs_arena *arena, const struct cs_design *design);

/* Whether somebody does it on purpose: it is no failure. */
bool cs_fault_is_planned(const struct cs_fault *fault);

struct cs_operation;

/* Adds an action as a JSON object with all that it names, but not its time. */
void cs_fault_action_json(struct cs_text *out, const char *name, const struct cs_design *design,
                          const struct cs_action_spec *action);

/* Only its members, to an object that the caller begins and ends. */
void cs_fault_action_members(struct cs_text *out, const struct cs_design *design,
                             const struct cs_action_spec *action);

/* An action from cs_injected_action with its id and time, in a list of only injected actions. The
 * text is the arena's. */
const char *cs_injected_json(struct cs_arena *arena, const struct cs_design *design,
                             const struct cs_operation *operation,
                             const struct cs_action_spec *action, size_t place);

/* A step of an operation that is all that a scenario does, from CS_FIRST_FAULT on. It has the
 * random durations of the evaluation, and must have an effect unless the operation says otherwise.
 */
const char *cs_sole_step_json(struct cs_arena *arena, const struct cs_design *design,
                              const struct cs_operation *operation, size_t step);

/* An action for --fault: "PowerLoss Cluster1", "PullCable Cluster1 Public". It has
 * the names of what the action is about, but no values or options. */
const char *cs_fault_spelling(struct cs_arena *arena, const struct cs_design *design,
                              const struct cs_action_spec *action);

#endif
