/* study/faults/left_out.h: the failures of an installation that the model cannot simulate. */
#ifndef CS_STUDY_FAULTS_LEFT_OUT_H
#define CS_STUDY_FAULTS_LEFT_OUT_H

#include "models/design/design.h"

/* Those that can happen to the design, as noun phrases without commas. The list is the arena's. */
const char *const *cs_left_out_of(struct cs_arena *arena, const struct cs_design *design,
                                  size_t *count);

#endif
