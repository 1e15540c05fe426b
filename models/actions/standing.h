/* models/actions/standing.h: faults without code of their own. For a fault with the trait STANDS,
 * and for its repair, the run keeps which parts have it. A model asks wherever that matters. */
#ifndef CS_STANDING_H
#define CS_STANDING_H

#include "models/actions/verbs.h"

/* Sets w->standing_at and w->n_standing. */
void cs_standing_index(struct cs_world *w);

/* Performs such a fault or repair. */
cs_verb_act cs_standing_act;

/* Whether the part has the fault. `place` is that of the first part that the verb needs. */
static inline bool cs_has_fault(const struct cs_world *w, enum cs_verb_id fault, int place)
{
    CS_ASSERT(w->standing_at[fault] != CS_NONE);
    return w->standing[w->standing_at[fault] + place];
}

#endif
