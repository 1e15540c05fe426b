/* reports/campaigns/change_title.h: a change of a design, as the name of the changed design. */
#ifndef CS_CHANGE_TITLE_H
#define CS_CHANGE_TITLE_H

#include "sim/base/arena.h"

/* PATH=VALUE without the punctuation of JSON: "2 storage controllers", "SameSubnetThreshold = 10".
 * `before` is the title of the changes before it; NULL: there are none. The text is the arena's. */
const char *cs_change_title(struct cs_arena *arena, const char *before, const char *change);

/* "ServerHardware" is "server hardware". A name with spaces, digits or an acronym stays as it is.
 */
const char *cs_say_failure_kind(struct cs_arena *arena, const char *name);

#endif
