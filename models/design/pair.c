/* models/design/pair.c: see pair.h. */
#include "models/design/design.h"
#include "models/sql/hosting.h"

int cs_pair_node_on(const struct cs_design *design, int computer)
{
    for (int n = 0; design->pair.present && n < CS_PAIR_NODES; n++) {
        if (design->pair.computers[n] == computer) {
            return n;
        }
    }
    return CS_NONE;
}

bool cs_pair_runs(const struct cs_design *design, int component)
{
    const struct cs_component *it = &design->components[component];
    return cs_pair_node_on(design, it->computer) != CS_NONE &&
           (cs_is_central_service(it->type) || it->type == CS_C_IIS ||
            (cs_component_types[it->type].needs & CS_NEEDS_IIS) != 0);
}

bool cs_pair_has_sql(const struct cs_design *design)
{
    return cs_pair_node_on(design, cs_sql_computer(design)) != CS_NONE;
}
