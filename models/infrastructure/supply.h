/* models/infrastructure/supply.h: things that are down for their own fault, for the lack of what
 * they depend on, or for both (F4 of docs/specification/infrastructure-facts.md).
 *
 * The rest of the model sees one flag, whatever the reason. The fault and repair records of a thing
 * alternate, and tell of that flag. */
#ifndef CS_SUPPLY_H
#define CS_SUPPLY_H

#include "models/actions/verbs.h"

/* What has set off a change of the infrastructure. */
struct cs_origin {
    const char *subject;
    int domain; /* that has failed or is repaired; CS_NONE: it was something else */
    uint64_t record;
};

/* How a change of supply is told: as a fault or repair of `subject`, brought about by `from`. */
struct cs_consequence {
    const char *subject, *from;
    enum cs_verb_id fault, repair;
};

/* Tells a fault or repair, whichever the verb is, that `from` has brought about. */
uint64_t cs_tell_consequence(struct cs_world *w, enum cs_verb_id verb, const char *subject,
                             const char *from);

/* The supply lacks from now on, or doesn't. Returns whether that has changed `down`; if so, it is
 * told. */
bool cs_supply_set(struct cs_world *w, struct cs_supply *supply, bool *down, bool lacks,
                   struct cs_consequence told);

/* An action breaks or mends something whose supply lacks: it takes effect when that returns.
 * Refused with `why` if there is nothing to break or mend. */
struct cs_outcome cs_supply_defer(struct cs_world *w, struct cs_supply *supply,
                                  const struct cs_action_spec *action, const char *subject,
                                  const char *why);

#endif
