/* models/sql/instance.c: see instance.h. */
#include "models/sql/instance.h"

#include "models/sql/hosting.h"

/* The instance of the databases that are in no availability group. */
static struct cs_instance plain_instance(const struct cs_design *design)
{
    struct cs_instance it = {.deployment = cs_sql_role(design) != CS_NONE ? &cs_sql_clustered
                                           : cs_pair_has_sql(design)      ? &cs_sql_mirrored
                                                                          : &cs_sql_standalone,
                             .resource = cs_sql_resource(design),
                             .computer = cs_sql_computer(design),
                             .node = CS_NONE,
                             .network_name = cs_sql_network_name(design),
                             .first_database = CS_DATABASES_MAX,
                             .tempdb = CS_NONE};
    if (design->sql.n_groups > 0) {
        const struct cs_availability_group *first = design->sql.groups;
        it.deployment = &cs_sql_on_node;
        it.node = first->replicas[first->primary].node;
        it.network_name = first->listener;
    }
    return it;
}

void cs_instances_index(struct cs_world *w, struct cs_arena *arena)
{
    const struct cs_sql *sql = &w->design->sql;
    struct cs_instance *all = CS_NEW_ARRAY(arena, struct cs_instance, (size_t)sql->n_groups + 1);
    for (int g = 0; g < sql->n_groups; g++) {
        all[g] = (struct cs_instance){
            &cs_sql_clustered,       sql->groups[g].resource, CS_NONE, CS_NONE,
            sql->groups[g].listener, CS_DATABASES_MAX,        CS_NONE};
    }
    all[sql->n_groups] = plain_instance(w->design);
    w->instance_of = CS_NEW_ARRAY(arena, int, (size_t)sql->n_databases + 1);
    w->next_database = CS_NEW_ARRAY(arena, uint32_t, (size_t)sql->n_databases + 1);
    for (int d = sql->n_databases - 1; d >= 0; d--) {
        int instance = sql->databases[d].group == CS_NONE ? sql->n_groups : sql->databases[d].group;
        w->instance_of[d] = instance;
        w->next_database[d] = all[instance].first_database;
        all[instance].first_database = (uint32_t)d;
        all[instance].tempdb = sql->databases[d].is_tempdb ? d : all[instance].tempdb;
    }
    bool has_plain = sql->n_groups == 0 ? sql->present
                                        : all[sql->n_groups].first_database != CS_DATABASES_MAX;
    w->instances = all;
    w->n_instances = sql->n_groups + has_plain;
}

int cs_instance_as(const struct cs_world *w, int resource)
{
    for (int i = 0; i < w->n_instances; i++) {
        if (w->instances[i].resource == resource) {
            return i;
        }
    }
    return CS_NONE;
}

int cs_instance_on(const struct cs_world *w, int computer)
{
    for (int i = 0; i < w->n_instances; i++) {
        if (w->instances[i].computer == computer ||
            (w->instances[i].deployment == &cs_sql_mirrored &&
             cs_sql_runs_on(w->design, computer))) {
            return i;
        }
    }
    return CS_NONE;
}

int cs_instance_machine(const struct cs_world *w, int instance)
{
    const struct cs_sql_deployment *deployment = w->instances[instance].deployment;
    return deployment->works(w, instance) ? deployment->process_on(w, instance) : CS_NONE;
}
