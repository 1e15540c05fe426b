/* study/suite/counterpart.h: the same test on another design. The arena given to
 * cs_suite_design_new owns all results. Until cs_suite_design_study has run, only that arena's
 * thread may use the design. */
#ifndef CS_STUDY_SUITE_COUNTERPART_H
#define CS_STUDY_SUITE_COUNTERPART_H

#include "scenarios/src/reader/source.h"

struct cs_suite_design;

/* The source's design with the changes; NULL if the changed design doesn't load. */
struct cs_suite_design *cs_suite_design_new(struct cs_arena *arena, const struct cs_source *source,
                                            struct cs_changes changes);

/* Finds the tests that the design needs. Without this call, they are found on first use. */
void cs_suite_design_study(struct cs_suite_design *design);

struct cs_test_sources {
    const struct cs_source **list;
    size_t count;
};

/* The main tests of the design that are judged by its targets, without expectations. */
struct cs_test_sources cs_main_tests_of(struct cs_suite_design *design);

/* A scenario that does to `other` what `test` does to `own`, without expectations. It has the same
 * actions, unless the test is generated and the part that fails differs in `other`: a witness share
 * for a witness disk, a whole network for one of two switches, another server with the databases.
 * NULL: `other` has no such part. The result is the arena's. */
const struct cs_source *cs_counterpart_of(struct cs_arena *arena, const struct cs_source *test,
                                          struct cs_suite_design *own,
                                          struct cs_suite_design *other);

#endif
