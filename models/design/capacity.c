/* See capacity.h. */
#include "models/design/capacity.h"

#include "models/design/protection.h"

int cs_component_domain(const struct cs_design *design, int component)
{
    const int computer = design->components[component].computer;
    return computer == CS_NONE ? CS_NONE : cs_machine_domain(design, design->n_nodes + computer);
}

int cs_camera_domain(const struct cs_design *design, int recorder)
{
    const int site = design->components[recorder].recorder.camera_site - 1;
    const int own = site != CS_NONE ? site : cs_component_domain(design, recorder);
    return own != CS_NONE && design->infrastructure.domains[own].type == CS_DOMAIN_HOST
               ? design->infrastructure.domains[own].parent
               : own;
}

bool cs_has_unsized_standby(const struct cs_design *design, int recorder)
{
    const struct cs_recorder *it = &design->components[recorder].recorder;
    bool has = false;
    for (int i = 0; i < it->n_standbys; i++) {
        const struct cs_standby_size *size = &design->components[it->standbys[i]].size;
        has = has || cs_intake_of(it) == 0 || size->storage == 0 || size->intake == 0;
    }
    return has;
}
