/* study/faults/counterparts.h: the same failure in a design before and after a change. */
#ifndef CS_STUDY_FAULTS_COUNTERPARTS_H
#define CS_STUDY_FAULTS_COUNTERPARTS_H

#include "study/faults/catalogue.h"

/* The failure in the catalogue of one design that stands for `fault` of another design: the one of
 * the same name, or that of a witness, storage controller or node which replaces another part.
 * NULL: none. */
const struct cs_operation *cs_same_fault(const struct cs_catalogue *catalogue,
                                         const struct cs_design *other,
                                         const struct cs_operation *fault);

#endif
