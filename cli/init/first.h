/* cli/init/first.h: the first design or scenario that `clustersim init` writes: what is chosen
 * beyond the outline of the design, and the text. */
#ifndef CS_FIRST_H
#define CS_FIRST_H

#include "scenarios/src/edit/outline/outline.h"
#include "study/suite/tests.h"

/* What is to be written. */
struct cs_first {
    bool scenario;
    struct cs_outline outline;
    const char *targets; /* as JSON; NULL: none */

    /* Of a scenario, once its fault is chosen. */
    const struct cs_tested *tested;
    struct cs_design_test test;

    /* Of a scenario for a design that exists: the design, as JSON too, and its path as the scenario
     * names it. NULL otherwise. */
    const struct cs_design *design;
    const char *design_json, *design_path;
};

/* ---- answers.c ----
 * Each takes an answer, and returns NULL or the sentence without a full stop that says what is
 * wrong with it. The fault and the targets come after the outline. */

typedef const char *cs_first_take(struct cs_arena *arena, struct cs_first *first,
                                  const char *answer);
cs_first_take cs_first_take_kind, cs_first_take_fault, cs_first_take_targets;

/* Adds an option to the command that the description of the design names. */
void cs_first_note_option(struct cs_arena *arena, struct cs_first *first, const char *option,
                          const char *value);

/* "5m", which is of `service`, or "Log in=5m, 99.9%; Recording=0s", as the "Targets" of a design.
 * NULL if the text has none or repeats a limit; `wrong` then says so. */
const char *cs_first_targets_json(struct cs_arena *arena, const char *service, const char *text,
                                  const char **wrong);

/* ---- scenario.c ---- */

/* The service or role that the cluster is for; NULL when it has no role. */
const char *cs_first_service(const struct cs_first *first);

/* Adds the file. `schema`: what its $schema says; NULL: nothing. Returns an exit status, and has
 * said what went wrong. */
int cs_first_write_scenario(const struct cs_first *first, const char *schema, struct cs_text *out);

/* The same for any test of the design. */
int cs_first_write_test(const struct cs_first *first, const struct cs_design_test *test,
                        const struct cs_test_file *file, struct cs_text *out);

#endif
