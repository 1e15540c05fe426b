/* tests/cli/templates.h: the designs that `init` writes, and all their failures. */
#ifndef CS_TEST_CLI_TEMPLATES_H
#define CS_TEST_CLI_TEMPLATES_H

#include "study/faults/faults.h"

enum { TEMPLATES = 5 };
extern const char *const template_names[TEMPLATES];

struct template_design {
    const char *path; /* absolute, in the test's folder (see support.h) */
    const struct cs_design *design;
    const struct cs_fault **faults; /* with what is done on purpose */
    size_t n_faults;
};

/* Runs `init design` with the options, as NAME.json. The result is the arena's. */
struct template_design template_design(struct cs_arena *arena, const char *name,
                                       const char *options);

#endif
