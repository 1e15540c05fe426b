/* study/variant.h: a variant of a design is a value: a scenario, which has the design with its
 * changes, further faults, and a replication. This file runs one with a trace; simulator.h runs
 * many without. */
#ifndef CS_STUDY_VARIANT_H
#define CS_STUDY_VARIANT_H

#include "language/outcome/story.h"
#include "models/run.h"

/* When the first failure of a what-if run happens: the cluster has run for a while. */
#define CS_FIRST_FAULT (10 * CS_MINUTE)

/* What --fault can name: a failure, a repair or planned work, as the actions that it consists of.
 */
struct cs_operation {
    const char *name; /* "PowerLoss Cluster1" */
    /* Each happens its `delay` after the operation's time or, with CS_WHEN_FINISHED, after the
     * earlier step number `after` has finished. */
    const struct cs_action_spec *steps;
    size_t n_steps; /* 0: there is no such operation */
};

struct cs_injection {
    const struct cs_operation *operation;
    cs_time at; /* microseconds since the start of the run */
};

struct cs_placement;

struct cs_variant {
    const struct cs_scenario *scenario; /* without hazards */
    const struct cs_injection *faults;
    size_t n_faults;
    uint32_t replication;
    cs_time until;                        /* 0: the scenario's */
    const struct cs_placement *placement; /* of the roles at the start; NULL: as designed */
};

/* Step `step` of an injection as the action at `place` of a scenario; it may have no effect. Its id
 * is NULL. */
struct cs_action_spec cs_injected_action(const struct cs_injection *injection, size_t step,
                                         size_t place);

/* The id of an injected action: "fault1" for `place` 0. Random durations depend on it. */
const char *cs_injected_id(struct cs_arena *arena, size_t place);

/* The same for a step of `operation`. Only the name tells an imitation
 * (models/actions/imitations.h) from its action, so its id begins with that: "Volume of SRV -
 * fault1". */
const char *cs_injected_step_id(struct cs_arena *arena, const struct cs_operation *operation,
                                size_t place);

/* The variant's scenario with its faults as further actions and with its end; the arena's. */
const struct cs_scenario *cs_variant_scenario(struct cs_arena *arena,
                                              const struct cs_variant *variant);

/* Simulates the variant with its scenario's seed. The story and its trace, which has no digests,
 * are the arena's. */
struct cs_story *cs_variant_story(struct cs_arena *arena, const struct cs_variant *variant);

#endif
