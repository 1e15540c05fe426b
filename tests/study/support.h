/* tests/study/support.h: designs for the tests of studies. */
#ifndef CS_TESTS_STUDY_SUPPORT_H
#define CS_TESTS_STUDY_SUPPORT_H

#include "models/design/design.h"

/* A scenario without actions for the design at `path`, which counts from the project's folder.
 * `changes` are as for --set, and end with NULL; NULL: none. */
const struct cs_scenario *cs_test_calm(struct cs_arena *arena, const char *path,
                                       const char *const *changes);

#endif
