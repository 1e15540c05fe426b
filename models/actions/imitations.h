/* models/actions/imitations.h: failures outside a cluster that have no action of their own. Their
 * steps are other actions, so only the name of the failure says what they are. */
#ifndef CS_IMITATIONS_H
#define CS_IMITATIONS_H

#include "models/design/design.h"

enum cs_imitation {
    CS_NO_IMITATION,
    CS_IMITATES_UPDATE, /* "BadUpdate of …": a process ends until the update is rolled back */
    CS_IMITATES_VOLUME, /* "Volume of …": a computer is off until its volume is restored */
    CS_IMITATES_DAMAGE, /* "VolumeDamage of …": likewise, or a node has lost its replicas */
    CS_IMITATES_SITE /* "SitePower": without nodes, only the name says that no machine has power */
};

/* What a step imitates in the failure, or as the action, of this name, which may be NULL. */
enum cs_imitation cs_imitation_of(const char *name, const struct cs_action_spec *step);

#endif
