/* Availability groups in an exported configuration. */
#include <criterion/criterion.h>
#include <string.h>

#include "tests/import/exports.h"

static struct cs_made_export made;

static void begin(void)
{
    made = cs_export_begin();
}

static void end(void)
{
    cs_export_end(&made);
}

TestSuite(imported_replicas, .init = begin, .fini = end);

#define SAYS(words) cr_expect_not_null(strstr(made.said, words), "no %s in %s", words, made.said)

static const struct cs_sql *imported(void)
{
    const bool has_design = cs_export_try(&made);
    cr_assert(has_design, "%s", made.said);
    return &made.design->sql;
}

static void add_replica(const char *group, const char *server, const char *failover)
{
    cs_export_add(&made, "Replicas",
                  "{'name':'%s','replica_server_name':'%s','failover_mode_desc':'%s',"
                  "'availability_mode_desc':'ASYNCHRONOUS_COMMIT'}",
                  group, server, failover);
}

Test(imported_replicas, xprotect_uses_the_group_that_has_its_database)
{
    cs_export_sql(&made);
    cs_export_xprotect(&made);
    cs_export_replicas(&made, "Shop", 20, "Orders");
    cs_export_replicas(&made, "Video", 21, "surveillance");
    const struct cs_sql *sql = imported();
    cr_assert_eq(sql->n_groups, 2);
    cr_expect_str_eq(made.design->resources[sql->groups[0].resource].name, "Video");
    cr_expect_eq(sql->edition, CS_EDITION_STANDARD);
    cr_expect_str_eq(sql->version, "2019");
    cr_expect_eq(made.design->resources[sql->groups[0].resource].props[CS_P_DB_FAILOVER].value, 1);
    SAYS("have no database Surveillance_IDP");
    SAYS("DB Engine (role DB) fails over without databases");
    const char *troubles = cs_export_troubles(&made,
                                              "{'at':'1m','do':'KillInstance','node':'EAST'}");
    cr_expect_not_null(strstr(troubles, "client/Log in"), "%s", troubles);
}

Test(imported_replicas, a_database_that_was_never_added_is_in_no_group)
{
    cs_export_xprotect(&made);
    cs_export_replicas(&made, "Video", 21, "Surveillance_IDP");
    cs_export_add(&made, "Databases", "{'server_name':'EAST','name':'Surveillance'}");
    cs_export_add(&made, "Databases", "{'server_name':'EAST','name':'Tools'}");
    const struct cs_sql *sql = imported();
    cr_assert_eq(sql->n_databases, 2);
    cr_expect_eq(sql->databases[1].group, CS_NONE);
    SAYS("Database Tools is in no availability group");
}

Test(imported_replicas, a_suspended_secondary_lacks_only_what_the_primary_has_committed)
{
    cs_export_replicas(&made, "Shop", 20, "Orders");
    cs_export_add(&made, "Databases",
                  "{'server_name':'WEST','name':'Old','group_name':'Shop','is_suspended':true,'"
                  "seconds_since_commit':9300}");
    cs_export_add(
        &made, "Databases",
        "{'server_name':'EAST','name':'Old','group_name':'Shop','seconds_since_commit':9000}");
    cr_expect_eq(imported()->groups[0].replicas[1].suspended_for, 5 * CS_MINUTE);
}

Test(imported_replicas, a_suspension_on_the_primary_counts_for_its_secondaries)
{
    cs_export_replicas(&made, "Shop", 20, "Orders");
    cs_export_add(&made, "Databases",
                  "{'server_name':'EAST','name':'Old','group_name':'Shop','is_suspended':true}");
    cr_expect_eq(imported()->groups[0].replicas[1].suspended_for, CS_HOUR);
}

Test(imported_replicas, a_third_replica_needs_enterprise_and_its_silence_is_named)
{
    cs_export_node(&made, "FAR", 3);
    cs_export_replicas(&made, "Shop", 20, "Orders");
    add_replica("Shop", "far", "MANUAL");
    const struct cs_sql *sql = imported();
    cr_assert_eq(sql->groups[0].n_replicas, 3);
    cr_expect_not(sql->groups[0].replicas[2].is_synchronous);
    cr_expect_eq(sql->edition, CS_EDITION_ENTERPRISE);
    SAYS("no state of replica Shop on FAR");
}

Test(imported_replicas, groups_that_no_design_can_have_are_named_with_the_reason)
{
    cs_export_node(&made, "FAR", 3);
    cs_export_replicas(&made, "Shop", 20, "Orders");
    cs_export_replicas(&made, "Mail", 21, "Letters");
    add_replica("Shop", "CLUSTERED", "MANUAL");
    add_replica("Mail", "FAR", "AUTOMATIC");
    cr_expect_eq(imported()->n_groups, 0);
    SAYS("Shop (a replica is not on a node of its own)");
    SAYS("Mail (its settings contradict each other)");
}

Test(imported_replicas, xprotect_keeps_its_place_among_more_databases_than_a_design_has)
{
    cs_export_xprotect(&made);
    cs_export_replicas(&made, "Big", 20, "First");
    for (int i = 0; i <= CS_DATABASES_MAX; i++) {
        cs_export_add(&made, "Databases", "{'server_name':'EAST','name':'%s','group_name':'Big'}",
                      i < CS_DATABASES_MAX ? cs_arena_printf(made.arena, "D%d", i)
                                           : "Surveillance");
    }
    const struct cs_sql *sql = imported();
    cr_assert_eq(sql->n_databases, CS_DATABASES_MAX);
    cr_expect_str_eq(sql->databases[CS_DATABASES_MAX - 1].name, "Surveillance");
    SAYS("D62 and D63 are left out");
    SAYS("Big on WEST were joined and synchronized");
}
