/* study/configurator.h: the procedure for the Server Configurator on a cluster, for advice and for
 * tests. Windows does not monitor an offline resource, so the services are taken offline first. */
#ifndef CS_STUDY_CONFIGURATOR_H
#define CS_STUDY_CONFIGURATOR_H

#include "models/design/design.h"

/* Actions of a scenario, each a JSON object. The first ones are at 10 minutes. */
struct cs_configurator_steps {
    const char **list;
    size_t count;
};

/* The steps on this node, for a design whose Management Server is a cluster resource. `address` is
 * the one to register, or NULL. The result is the arena's. */
struct cs_configurator_steps cs_configurator_steps(struct cs_arena *arena,
                                                   const struct cs_design *design, int node,
                                                   const char *address);

#endif
