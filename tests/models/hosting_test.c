/* Where instances of SQL Server run. */
#include <criterion/criterion.h>

#include "models/sql/hosting.h"
#include "models/sql/instance.h"
#include "models/world.h"

Test(hosting, an_instance_runs_as_a_resource_or_on_a_computer)
{
    static struct cs_design design = {.sql = {.present = true, .resource = 2, .computer = CS_NONE}};
    cr_expect(cs_sql_runs_as(&design, 2));
    cr_expect_not(cs_sql_runs_as(&design, 1));
    cr_expect_not(cs_sql_runs_on(&design, CS_NONE));
    design.sql.resource = CS_NONE;
    design.sql.computer = 2;
    cr_expect(cs_sql_runs_on(&design, 2));
    cr_expect_not(cs_sql_runs_on(&design, 1));
    cr_expect_not(cs_sql_runs_as(&design, CS_NONE));
}

Test(hosting, the_network_name_may_be_the_last_provider)
{
    static const int16_t providers[] = {0, 1};
    static struct cs_resource resources[] = {
        {.type = CS_TYPE_PHYSICAL_DISK},
        {.type = CS_TYPE_NETWORK_NAME},
        {.type = CS_TYPE_SQL_SERVER, .providers = providers, .n_providers = 2}};
    static const struct cs_design design = {.resources = resources,
                                            .sql = {.present = true, .resource = 2}};
    cr_expect_eq(cs_sql_network_name(&design), 1);
}

Test(hosting, each_of_several_instances_is_found)
{
    static struct cs_instance instances[] = {{.resource = 4, .computer = CS_NONE},
                                             {.resource = 7, .computer = CS_NONE},
                                             {.resource = CS_NONE, .computer = 3}};
    static const struct cs_world world = {.instances = instances, .n_instances = 3};
    cr_expect_eq(cs_instance_as(&world, 7), 1);
    cr_expect_eq(cs_instance_as(&world, 3), CS_NONE);
    cr_expect_eq(cs_instance_on(&world, 3), 2);
    cr_expect_eq(cs_instance_on(&world, 4), CS_NONE);
}
