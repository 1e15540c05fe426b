/* Availability groups, from the design to every result. */
#include <criterion/criterion.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tests/cli/support.h"

#define DESIGN        CS_SOURCE_DIR "/scenarios/designs/availability-group.json"
#define SCENE(name)   "@ run " CS_SOURCE_DIR "/scenarios/sql-replicas/ag-" name ".json" ONCE
#define ONCE          " --runs 1 --width 1000"
#define FAILS(fault)  "@ run " DESIGN " --fault '" fault "'" ONCE
#define SET(change)   " --set '" change "'"
#define GROUP(change) SET("SqlServer.AvailabilityGroups[0]." change)
#define AG1(change)   SET("Groups[SQL Server].Resources[AG1]." change)
#define ASYNCHRONOUS  GROUP("Replicas[1].AvailabilityMode=ASYNCHRONOUS_COMMIT")
#define MANUAL        GROUP("Replicas[1].FailoverMode=MANUAL")
#define SUSPENDED     GROUP("Replicas[1].SuspendedFor=2h")
#define STANDARD      SET("SqlServer.Edition=Standard")
#define ONE_DATABASE  GROUP("Databases=[Surveillance]")
#define REPLICA_ON(on)                                                                             \
    GROUP("Replicas[+]={Node: " on ", AvailabilityMode: SYNCHRONOUS_COMMIT, FailoverMode: "        \
          "MANUAL}")

struct row {
    const char *command, *text;
};

Test(replicas, an_invalid_group_gets_one_error)
{
    static const struct row rows[] = {
#define REFUSED(changes, message) {"@ check " DESIGN changes, message}
        REFUSED(ASYNCHRONOUS, "Automatic failover needs synchronous commit"),
        REFUSED(STANDARD, "a Basic group of Standard edition has one"),
        REFUSED(STANDARD ONE_DATABASE SET("Nodes[+]={Name: N3}") REPLICA_ON("N3"), "has at most 2"),
        REFUSED(SET("SqlServer.Edition=Express"), "Express has no availability groups"),
        REFUSED(SET("SqlServer.Version=\"2014\""), "\"DbFailover\" needs SQL Server 2016"),
        REFUSED(SET("SqlServer.Version=\"2014\"") AG1("DbFailover=0") SET("Nodes[+]={Name: N3}")
                    REPLICA_ON("N3") GROUP("Replicas[2].FailoverMode=AUTOMATIC"),
                "3 replicas with automatic failover"),
        REFUSED(SET("SqlServer.Edition=Web"), "is not an edition"),
        REFUSED(GROUP("Resource=SQL"), "is of type Network Name"),
        REFUSED(GROUP("Resource=AGX"), "no resource \"AGX\""),
        REFUSED(REPLICA_ON("N2"), "already has a replica on this node"),
        REFUSED(GROUP("Replicas[1].FailoverMode=AUTOMATC"), "Did you mean \"AUTOMATIC\"?"),
        REFUSED(GROUP("Replicas=[]"), "Add at least one replica"),
        REFUSED(GROUP("Databases[+]=Surveilance_IDP"), "Did you mean \"Surveillance_IDP\"?"),
        REFUSED(AG1("RequiredSynchronizedSecondariesToCommit=2"),
                "the number of secondary replicas"),
        REFUSED(AG1("FailureConditionLevel=0"), "has no level 0"),
        REFUSED(SET("Groups[+]={Name: B, Resources: [{Name: AG2, ResourceType: SQL Server "
                    "Availability Group, DbFailover: 1}]}"),
                "needs the replicas of this group"),
        REFUSED(AG1("PossibleOwners=[N1]"), "Remove \"PossibleOwners\""),
    };
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct outcome *outcome = shell(rows[i].command);
        expect_outcome(outcome, (struct expected){.status = 2, .says = {rows[i].text}});
        cr_expect_eq(strchr(outcome->err, '\n'), strrchr(outcome->err, '\n'), "%s", outcome->err);
        free(outcome);
    }
}

Test(replicas, a_result_says_why_the_group_did_not_help)
{
    static const struct row rows[] = {
        {SCENE("not-synchronized"), "The replica of AG1 on N2 is not synchronized"},
        {SCENE("not-synchronized"), "3 databases lose the changes of 20 min"},
        {SCENE("asynchronous"), "Commit to the replica of AG1 on N2 is asynchronous"},
        {SCENE("forced-quorum"), "After forced quorum, AG1 needs a forced failover"},
        {SCENE("login-missing"), "login is missing in SQL Server on N2"},
        {SCENE("database-not-added"), "Surveillance_IDP is in no availability group"},
        {SCENE("basic-groups-apart"), "Surveillance_IDP shares leads to N1"},
        {SCENE("required-secondary"), "(error 988)"},
        {SCENE("login-timeout"), "Logins to the listener of AG1 time out"},
        {FAILS("PowerLoss N1") GROUP("Replicas[1].HasLogins=false") " --until 310m",
         "nobody can log in for at least"},
        {SCENE("log-fills"), "(error 9002)"},
        {SCENE("database-disk"), "N1 loses the disk of database Surveillance_IDP."},
        {FAILS("PowerLoss N1") MANUAL, "Failover of AG1 to N2 is manual"},
        {FAILS("Crash N1") MANUAL ASYNCHRONOUS, "AG1 on N2 is asynchronous"},
        {FAILS("Suspend-ClusterNode N1") MANUAL,
         "N1 could not be drained: AG1 has no synchronized"},
        {FAILS("PowerLoss N1") SUSPENDED, "fail over to N2. AG1 fails to start there."},
        {FAILS("PowerLoss N1") SUSPENDED,
         "nobody can log in for at least 5 h.\nLive and playback video stops after 3 h 53 min"},
        {FAILS("FailReplicaDisk N1") " --fault 'FailReplicaDisk N2 after 5m'",
         "The replica of AG1 on N1 has lost its disk"},
        {FAILS("BadUpdate AG1"), " AG1 can no longer be started. SQL Server (N1) crashes."},
        {FAILS("KillInstance N2"), "At risk: SQL Server is not available on N2"},
        {FAILS("FailReplicaDisk N2"), "At risk: Data movement to N2 is suspended"},
        {FAILS("BlockEndpoint N2"), "At risk: The replica on N2 is not synchronized"},
        {FAILS("PowerLoss N1") GROUP("Databases=[Surveillance]"),
         "Surveillance_IDP is in no availability group"},
        {SCENE("not-synchronized") SET("until=80m") SET("expect=[]") SET("actions[resume]=null"),
         "Data movement to N1 is suspended until an operator resumes it"},
        {FAILS("BlockEndpoint N2") MANUAL ASYNCHRONOUS, "At risk: The replica on N2 is not"},
        {"@ init design d.json --template sql --sql availability-group && @ run d.json --fault "
         "'RemoveLogin N1'" ONCE,
         "The application cannot use its databases"},
        {FAILS("RemoveLogin N2"), "At risk: The application's login is missing on N2"},
    };
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        expect_has(rows[i].command, 0, rows[i].text);
    }
}

Test(replicas, a_comparison_names_the_new_risks)
{
    expect_has("@ compare " CS_SOURCE_DIR "/scenarios/designs/xprotect.json " DESIGN
               " --years 50 --width 1000",
               0, "B: Ask Milestone whether it supports");
}

Test(replicas, an_operator_fails_back_from_a_primary_that_the_application_cannot_use)
{
    static const char *const faults[] = {GROUP("Replicas[1].HasLogins=false"), ONE_DATABASE};
    for (size_t i = 0; i < sizeof faults / sizeof *faults; i++) {
        char command[1000];
        (void)snprintf(
            command, sizeof command,
            "@ campaign %s --years 40 --service 'Log in' %s | grep -E 'Availability: 99\\.[89]'",
            DESIGN, faults[i]);
        expect_has(command, 0, "Availability: 99.");
    }
}

Test(replicas, init_keeps_to_what_an_old_version_has)
{
    expect_has("@ init design d.json --template sql --sql availability-group "
               "--sql-version 2014 --nodes A,B,C && @ check d.json",
               0, "no errors");
}

Test(replicas, a_diagram_has_the_secondary)
{
    expect_has(FAILS("FailReplicaDisk N2") " --report r.html && grep -o '>AG1 replica<' r.html", 0,
               ">AG1 replica<");
}

Test(replicas, a_manual_or_asynchronous_pair_is_no_error)
{
    expect_has("@ check " DESIGN MANUAL ASYNCHRONOUS " --width 1000", 0,
               "AG1 cannot fail over automatically");
}

Test(replicas, a_data_loss_target_judges_a_forced_failover)
{
    expect_has(SCENE("not-synchronized") " --target 'SQL Server=data loss 19m'", 1, "20 min");
    expect_has(SCENE("not-synchronized") " --target 'SQL Server=data loss 21m'", 0, "20 min");
}

Test(replicas, log_that_only_a_lost_disk_had_counts_as_lost)
{
#define DISK_LOST FAILS("FailReplicaDisk N1") " --target 'Configuration=data loss 1h'"
    expect_has(DISK_LOST GROUP("Replicas[1].SuspendedFor=2h"), 1, "2 h 10 min");
    expect_has(DISK_LOST, 0, "The target is met");
}

Test(replicas, each_latent_fault_has_a_remedy_that_removes_its_outage)
{
    static const struct row rows[] = {
#define CURED(fault, changes, id)                                                                  \
    {"@ run " DESIGN " --fault '" fault "' --runs 2 --json" changes                                \
     " | jq -r '.recommendations[] | select(.simulated and .after_us < 300e6).id'",                \
     id}
        CURED("PowerLoss N1", ONE_DATABASE, "ag-database:AG1"),
        CURED("PowerLoss N1", GROUP("Replicas[1].HasLogins=false"), "ag-logins"),
        CURED("PowerLoss N1", GROUP("Replicas[1].SuspendedFor=2h"), "ag-resume:AG1"),
        CURED("PowerLoss N1", MANUAL ASYNCHRONOUS, "ag-automatic:AG1"),
        CURED("PowerLoss N2", AG1("RequiredSynchronizedSecondariesToCommit=1"), "ag-required:AG1"),
        CURED("FailReplicaDisk N1", AG1("DbFailover=0"), "ag-db-failover:AG1"),
        CURED("HangInstance N1", SET("SqlServer.Version=\"2025\""), "ag-fast-failover:AG1"),
    };
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        expect_has(rows[i].command, 0, rows[i].text);
    }
}

Test(replicas, a_group_removes_the_downtime_of_shared_storage)
{
    expect_has("@ init design a.json --template xprotect && @ init design b.json "
               "--template xprotect --sql availability-group && @ check b.json && "
               "@ compare a.json b.json --years 500 --width 1000",
               0, "Main difference: storage failure");
}

Test(replicas, a_report_lists_the_replicas_and_refers_to_milestone)
{
    expect_has(FAILS("PowerLoss N1") " --report r.md >o; cat r.md", 0,
               "AG1: N1, N2 (synchronous, automatic failover). Ask Milestone");
}

Test(replicas, a_blocked_endpoint_outlasts_a_restart)
{
    const struct row row = {FAILS("BlockEndpoint N2") " --fault 'Install-Updates N2 after 20m'",
                            "The replica on N2 is not synchronized"};
    expect_has(row.command, 0, row.text);
}
