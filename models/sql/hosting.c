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
    return cs_pair_has_sql(design) ? cs_pair_node_on(design, computer) != CS_NONE
                                   : computer != CS_NONE && computer == cs_sql_computer(design);
}

int cs_availability_group_in(const struct cs_design *design, int role)
{
    for (int g = 0; g < design->sql.n_groups; g++) {
        if (design->resources[design->sql.groups[g].resource].group == role) {
            return g;
        }
    }
    return CS_NONE;
}

int cs_availability_group_as(const struct cs_design *design, int resource)
{
    return resource != CS_NONE && design->resources[resource].type == CS_TYPE_AVAILABILITY_GROUP
               ? cs_availability_group_in(design, design->resources[resource].group)
               : CS_NONE;
}

cs_nodes cs_replica_nodes(const struct cs_design *design)
{
    cs_nodes nodes = 0;
    for (int g = 0; g < design->sql.n_groups; g++) {
        for (int k = 0; k < design->sql.groups[g].n_replicas; k++) {
            nodes |= (cs_nodes)1 << design->sql.groups[g].replicas[k].node;
        }
    }
    return nodes;
}

bool cs_lacks_logins(const struct cs_design *design, int node)
{
    for (int g = 0; g < design->sql.n_groups; g++) {
        int k = cs_replica_on(&design->sql.groups[g], node);
        if (k != CS_NONE && design->sql.groups[g].replicas[k].lacks_logins) {
            return true;
        }
    }
    return false;
}

int cs_named_replica_node(const struct cs_design *design)
{
    const struct cs_availability_group *first = design->sql.groups;
    return design->sql.n_groups > 0 && first->listener == CS_NONE && design->xprotect.present
               ? first->replicas[first->primary].node
               : CS_NONE;
}

bool cs_is_equal_replica(const struct cs_design *design, int group, int node)
{
    const struct cs_sql *sql = &design->sql;
    const struct cs_availability_group *it = &sql->groups[group];
    int k = cs_replica_on(it, node);
    /* To its subnet, to a database in no group, or to a shared listener. */
    bool is_tied = design->resources[it->resource].props[CS_P_CLIENT_CONNECT_TIMEOUT].value > 0 ||
                   cs_named_replica_node(design) != CS_NONE;
    for (int d = 0; it->listener != CS_NONE && d < sql->n_databases; d++) {
        int own = sql->databases[d].group;
        is_tied |= own != group && !cs_is_system_database(sql->databases[d].name) &&
                   sql->groups[own == CS_NONE ? 0 : own].listener == it->listener;
    }
    return k == it->primary || (k != CS_NONE && !is_tied && it->replicas[k].suspended_for == 0 &&
                                !cs_lacks_logins(design, node));
}
