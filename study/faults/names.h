/* study/faults/names.h: the one name of a failure, for every command. */
#ifndef CS_STUDY_FAULT_NAMES_H
#define CS_STUDY_FAULT_NAMES_H

#include "study/faults/catalogue.h"

/* Sets `label`, `subject`, `title` and `in_text`: as campaigns name the cause if the failure has a
 * rate, else in the same form. The texts are the arena's or the design's. */
void cs_name_failure(struct cs_arena *arena, struct cs_failure *failure);

/* The title of a cut between two fault domains, which the catalogue need not have. */
const char *cs_cut_link_title(struct cs_arena *arena, const char *one, const char *other);

#endif
