/* scenarios/src/reader/design/unused.h: which properties have an effect in a design. */
#ifndef CS_READER_DESIGN_UNUSED_H
#define CS_READER_DESIGN_UNUSED_H

#include "models/design/design.h"

/* Whether a property of the cluster, such as PDORemovePeriod, applies to the completed design. */
bool cs_property_applies(const struct cs_design *design, enum cs_prop_id property);

#endif
