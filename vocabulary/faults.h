/* vocabulary/faults.h: how each part of an installation can fail, what people do
 * to it on purpose, and what ends that. */
#ifndef CS_VOCABULARY_FAULTS_H
#define CS_VOCABULARY_FAULTS_H

#include "vocabulary/verbs.h"

/* One line of faults.def. */
struct cs_fault_type {
    enum cs_verb_id verb;
    enum cs_part_id part;
    const char *title;
    int repair; /* enum cs_verb_id; CS_NONE: it is repaired automatically */
};

extern const struct cs_fault_type cs_fault_types[];
extern const size_t cs_fault_type_count;

/* The verb that ends what `verb` does; CS_NONE: nothing does, or nothing has to. */
int cs_repair_verb(enum cs_verb_id verb);

#endif
