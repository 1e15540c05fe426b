/* The procedure for the Server Configurator on a cluster, for the catalogue, for advice and for
 * tests. Windows does not monitor an offline resource, so the services are taken offline first. */
#ifndef CS_STUDY_FAULTS_CONFIGURATOR_H
#define CS_STUDY_FAULTS_CONFIGURATOR_H

#include "study/variant.h"

/* The role of the Management Server; CS_NONE if that is no cluster resource. */
int cs_configured_role(const struct cs_design *design);

/* The steps on this node, for a design that has such a role. `address` is the one to register, or
 * NULL. The steps are the arena's. */
struct cs_operation cs_configurator_procedure(struct cs_arena *arena,
                                              const struct cs_design *design, int node,
                                              const struct cs_address *address);

#endif
