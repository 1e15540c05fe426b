/* Targets and expectations on databases, and on the role that has them. */
#include <criterion/criterion.h>
#include <stdlib.h>

#include "tests/cli/support.h"

#define SLOW                                                                                       \
    "@ init design o.json --template sql >o; jq '.SqlServer.Edition = \"Standard\" | "             \
    ".SqlServer.Databases[0].UndoTime = \"12m\"' o.json >d.json; "

/* Without N2, the primary refuses all access. */
#define STRICT(kind)                                                                               \
    "@ init design o.json --force --sql availability-group --template " kind " >o; "               \
    "jq '(.Groups[].Resources[] | select(.Name == \"AG1\"))"                                       \
    ".RequiredSynchronizedSecondariesToCommit = 1' o.json >d.json; "

/* Prints the status of each command that judges the target. */
#define JUDGE(node)                                                                                \
    "judge() { for c in 'run --runs 1' 'weak-points --single-only' 'campaign --years 20'; do "     \
    "[ \"${c%% *}\" = run ] && f='--fault=PowerLoss " node "' || f=--quiet; "                      \
    "@ $c d.json \"$f\" --target \"$1\" --require-targets >o; printf $?; done; echo; }; "

Test(database_targets, recovery_counts_for_the_role_and_the_database)
{
    expect_is(SLOW JUDGE("N1") "judge 'SQL Server=server 5m'; judge 'AppData=server 5m'; "
                               "judge 'database AppData=server 30d'",
              0, "111\n111\n000\n");
}

Test(database_targets, refused_writes_count_with_and_without_xprotect)
{
    expect_is(STRICT("sql") JUDGE("N2") "judge 'SQL Server=server 5m'", 0, "111\n");
    expect_is(STRICT("xprotect")
                  JUDGE("N2") "judge 'SQL Server=server 5m'; judge 'Surveillance=server 5m'",
              0, "111\n111\n");
}

Test(database_targets, a_missing_login_counts)
{
    expect_is("@ init design o.json --template sql --sql availability-group >o; "
              "jq '.SqlServer.AvailabilityGroups[0].Replicas[1].HasLogins = false' o.json "
              ">d.json; " JUDGE("N1") "judge 'SQL Server=server 5m'; judge 'AppData=server 5m'",
              0, "111\n111\n");
    expect_is(
        "@ run o.json --runs 1 --fault 'RemoveLogin N1' | grep -o 'AppData is still unavailable'",
        0, "AppData is still unavailable\n");
}

Test(database_targets, the_listener_and_tempdb_count)
{
    expect_is("try() { for limit in 5m 1d; do @ run \"" CS_SOURCE_DIR
              "/scenarios/$1.json\" --runs 1 "
              "--target $2=$limit >o; [ $? = 1 ] && echo $limit; done; }; "
              "try sql-replicas/ag-login-timeout Surveillance; "
              "try sql-replicas/ag-basic-groups-apart IDP; try services/sql-local-tempdb master",
              1, "5m\n5m\n5m\n");
}

Test(database_targets, an_expectation_about_a_role_counts_its_databases)
{
    expect_is(
        SLOW
        "@ init scenario s.json --design o.json >o; cp d.json o.json; @ run s.json --runs 1 >o; "
        "echo $?; "
        "jq '.expect |= map(select(.group))' s.json >g.json; @ run g.json --runs 1 >o; echo $?",
        0, "1\n1\n");
}

Test(database_targets, xprotect_does_not_hide_other_databases_and_roles)
{
    struct outcome *run = shell(
        "@ init design o.json --template xprotect >o; jq '.SqlServer.Databases += "
        "[.SqlServer.Databases[0] + {Name: \"Doors\"}] | .Groups += [{Name: \"Badges\", Resources: "
        "[{Name: \"Reader\", "
        "ResourceType: \"Generic Service\"}]}]' o.json >d.json; "
        "for f in 'FillLog Doors' 'HangService Reader'; do @ run d.json --runs 1 --fault \"$f\" "
        "--json | jq -r .summary.headline | grep -o 'Doors\\|Badges'; done");
    cr_expect_str_eq(run->out, "Doors\nBadges\n", "%s%s", run->out, run->err);
    free(run);
}

Test(database_targets, a_server_that_nobody_reaches_serves_no_database)
{
    expect_is("@ init design d.json --template xprotect --sql outside >o; for m in SQL1 N2; do "
              "@ run d.json --runs 1 --fault \"PullCable $m Public\" --target Surveillance=1m "
              ">o; echo $?; done",
              0, "1\n0\n");
}

/* Prints the harms to data and recordings of a run with one or two faults. */
#define HARMS                                                                                      \
    "harms() { @ run d.json --runs 1 --json --fault \"$1\" ${2:+--fault \"$2\"} | "                \
    "jq -c '[.harms[].what | select(test(\"data$|earlier\"))] | unique'; }; "

Test(database_targets, failed_storage_harms_its_data_without_a_target)
{
    expect_is(HARMS "@ init design d.json --template xprotect >o; harms 'FailDisk Data'; "
                    "harms 'FailDisk Data' 'RepairDisk Data after 5m'; harms 'FailDisk Witness'; "
                    "harms 'FailVideoStorage Recording Server REC1'; "
                    "@ init design d.json --force --template sql --sql availability-group >o; "
                    "harms 'FailReplicaDisk N1'; harms 'FailReplicaDisk N1' 'FailReplicaDisk N2'",
              0, "[\"recent-data\"]\n[]\n[]\n[\"earlier-recordings\"]\n[]\n[\"recent-data\"]\n");
}

Test(database_targets, assess_can_require_every_target)
{
    expect_is(
        "@ init design d.json --template failover-pair >o; for o in --quiet --require-targets; "
        "do @ assess d.json --years 2 --forbid architecture --target Surveillance=50% "
        "--target 'Cluster Group=1m' $o >o; echo $?; done",
        0, "0\n4\n");
}
