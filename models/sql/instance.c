/* models/sql/instance.c: see instance.h. */
#include "models/sql/instance.h"

#include "models/sql/hosting.h"

void cs_instances_index(struct cs_world *w, struct cs_arena *arena)
{
    const struct cs_design *design = w->design;
    struct cs_instance *instance = CS_NEW(arena, struct cs_instance);
    *instance = (struct cs_instance){.way = cs_sql_role(design) != CS_NONE ? &cs_sql_clustered
                                                                           : &cs_sql_standalone,
                                     .resource = cs_sql_resource(design),
                                     .computer = cs_sql_computer(design),
                                     .network_name = cs_sql_network_name(design),
                                     .end_database = (uint32_t)design->sql.n_databases};
    w->instances = instance;
    w->n_instances = design->sql.present; /* a design describes at most one */
    w->instance_of = CS_NEW_ARRAY(arena, int, (size_t)design->sql.n_databases + 1);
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
        if (w->instances[i].computer == computer) {
            return i;
        }
    }
    return CS_NONE;
}

int cs_instance_machine(const struct cs_world *w, int instance)
{
    const struct cs_sql_way *way = w->instances[instance].way;
    return way->works(w, instance) ? way->process_on(w, instance) : CS_NONE;
}
