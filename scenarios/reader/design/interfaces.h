/* scenarios/reader/design/interfaces.h: members of network interfaces that only the review reads.
 */
#ifndef CS_READER_INTERFACES_H
#define CS_READER_INTERFACES_H

#include "scenarios/reader/source.h"

/* The mask, gateway and DNS servers of the node's interface on the network, as JSON members, each
 * after a comma; "" if the source's design has none. The text is the arena's. */
const char *cs_interface_settings(struct cs_arena *arena, const struct cs_source *source,
                                  const char *network, const char *node);

#endif
