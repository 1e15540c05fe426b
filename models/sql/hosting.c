/* models/sql/hosting.c: see hosting.h. */
#include "models/sql/hosting.h"

int cs_sql_resource(const struct cs_design *design)
{
    return design->sql.present ? design->sql.resource : CS_NONE;
}

int cs_sql_role(const struct cs_design *design)
{
    int resource = cs_sql_resource(design);
    return resource == CS_NONE ? CS_NONE : design->resources[resource].group;
}

int cs_sql_computer(const struct cs_design *design)
{
    return design->sql.present ? design->sql.computer : CS_NONE;
}

int cs_sql_network_name(const struct cs_design *design)
{
    int resource = cs_sql_resource(design);
    for (int i = 0; resource != CS_NONE && i < design->resources[resource].n_providers; i++) {
        int provider = design->resources[resource].providers[i];
        if (cs_types[design->resources[provider].type].class == CS_CLASS_NAME) {
            return provider;
        }
    }
    return CS_NONE;
}

bool cs_sql_runs_as(const struct cs_design *design, int resource)
{
    return resource != CS_NONE && resource == cs_sql_resource(design);
}

bool cs_sql_runs_on(const struct cs_design *design, int computer)
{
    return computer != CS_NONE && computer == cs_sql_computer(design);
}
