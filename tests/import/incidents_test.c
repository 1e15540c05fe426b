/* Which incidents a history has, and what is concluded about each. See history.h for the rows. */
#include <criterion/criterion.h>

#include "sim/base/text.h"
#include "tests/import/history.h"

/* The logs of both nodes cover everything. */
#define WATCHED "0 A -; 0 B -; 900000 A -; 900000 B -;"
#define R_ON_A  "10 A role-online R;"

static void expect_at(int line, const char *rows, const char *expected)
{
    struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
    struct cs_incident_list found = incidents_of(arena, history_of(arena, rows));
    struct cs_text text = {0};
    for (size_t i = 0; i < found.count; i++) {
        cs_text_printf(&text, "%s%s", i > 0 ? "\n" : "", history_text(arena, &found.list[i]));
    }
    const char *actual = cs_text_keep(arena, &text);
    cr_expect_str_eq(actual, expected, "line %d:\n%s\ninstead of\n%s", line, actual, expected);
    cs_arena_free(arena);
}

#define EXPECT(rows, expected) expect_at(__LINE__, (rows), (expected))

/* ---- Routine ---- */

Test(incidents, routine_is_no_incident)
{
    EXPECT("", "");
    EXPECT("1 A service-starting; 2 A join-failed value=1; 4 A node-joined;"
           "5 A role-moved R A>A detail=NodeDown; 5 A role-starting R;"
           "5 A resource-state D role=R Offline>OnlineCallIssued;"
           "6 A resource-state D OnlineCallIssued>Online; 6 A role-online R; 7 A role-starting R;",
           "");
    EXPECT("1 A role-moved Spare A>B; 1 B role-stopping Spare; 1 B role-offline Spare;", "");
    EXPECT("1 A heartbeats-missed; 500 A resource-error D; 900 A join-failed detail=B;", "");
    EXPECT("1 A:ERRORLOG sql-starting I; 2 A:ERRORLOG sql-error I value=833;", "");
}

Test(incidents, an_excerpt_was_chosen_for_its_errors)
{
    EXPECT("5 A:excerpt resource-error D;", "error D @5 cause 5");
}

/* ---- Faults that have nothing to do with each other ---- */

static size_t count_incidents(const char *rows)
{
    struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
    const size_t count = incidents_of(arena, history_of(arena, rows)).count;
    cs_arena_free(arena);
    return count;
}

Test(incidents, different_faults_are_not_merged)
{
    cr_expect_eq(count_incidents("100 A connection-lost B; 500 A connection-lost B;"), 1);
    cr_expect_eq(count_incidents("100 A connection-lost B; 500 A connection-lost C;"), 2);
    cr_expect_eq(count_incidents(R_ON_A "100 A resource-failed D role=R; 145 B node-removed A;"),
                 1);
    cr_expect_eq(count_incidents(
                     R_ON_A
                     "100 A resource-failed D role=R; 110 A role-online R; 145 B node-removed A;"),
                 2);
    cr_expect_eq(count_incidents(R_ON_A "100 A node-removed B; 120 A resource-failed D role=R;"),
                 1);
    cr_expect_eq(count_incidents(R_ON_A "100 A node-removed B; 145 A resource-failed D role=R;"),
                 2);
}

#define BECOMES(at, on, change) #at " " on ":" on ".ERRORLOG replica-role I role=G " change ";"
#define SLOW_FAILOVER                                                                              \
    BECOMES(100, "A", "SECONDARY_NORMAL>RESOLVING_NORMAL text=group~state~has~changed")            \
    BECOMES(400, "A", "RESOLVING_NORMAL>PRIMARY_PENDING")                                          \
    BECOMES(401, "A", "PRIMARY_PENDING>PRIMARY_NORMAL")

Test(incidents, a_slow_failover_is_found_and_a_stale_primary_adds_no_outage)
{
    EXPECT(SLOW_FAILOVER, "failover G @400 | G ?100..401 ?>A | open cause no-log:A");
    EXPECT(SLOW_FAILOVER BECOMES(500, "B", "PRIMARY_NORMAL>RESOLVING_NORMAL"),
           "failover G @400 | G ?100..401 ?>A | owner G 401 500 | open cause no-log:A no-log:B");
}

/* ---- Moves ---- */

Test(incidents, a_move_is_told_once_however_often_it_is_logged)
{
    EXPECT(WATCHED R_ON_A "100 A move-requested R; 101 A role-state R Online>Pending;"
                          "103 A role-offline R; 104 A role-moved R A>B detail=Manual;"
                          "104.1 B role-moved R A>B; 105 B role-state R Offline>Pending;"
                          "110 B role-state R Pending>Online; 110 B role-online R;"
                          "111 B role-starting R;",
           "move R @100 cause 100 104 | R 101..110 A>B");
}

Test(incidents, the_time_on_a_node_without_a_log_is_no_outage)
{
    EXPECT("100 A role-state R Online>Pending; 104 A role-moved R A>B;"
           "250 A role-moved R B>A; 255 A role-online R;",
           "failover R @104 | R 100..?104 back 255 A>B | open cause no-log:B\n"
           "failover R @250 | R ?250..255 B>A | open cause no-log:B");
    EXPECT("100 A role-state R Online>Pending; 104 A role-moved R A>B;"
           "250 A role-state R Offline>Pending; 255 A role-online R;",
           "failover R @104 | R 100..?104 back 255 A>B | open cause no-log:B");
    EXPECT("100 A resource-state D Online>OfflineCallIssued;"
           "101 A resource-state D OfflineCallIssued>Offline;"
           "250 A resource-state D Offline>OnlineCallIssued;"
           "251 A resource-state D OnlineCallIssued>Online;",
           "role-stopped D @100 | D 100..?101 back 251 A>? | open cause");
}

Test(incidents, an_offline_role_is_not_interrupted)
{
    EXPECT(WATCHED "10 A role-offline R; 100 A role-moved R A>B; 101 B role-offline R;", "");
    EXPECT(WATCHED "100 B role-moved R A>B; 100 B role-state R Offline>BringingToPersistentState;"
                   "100 B role-state R BringingToPersistentState>Offline;",
           "move R @100 | open cause");
    EXPECT(WATCHED "10 A role-offline R; 100 B node-removed A;"
                   "101 B role-moved R A>B detail=NodeDown;",
           "node-lost A @100 | open cause roles why-lost:A return:A");
}

Test(incidents, a_move_that_fails_has_the_cause_of_the_failure)
{
    EXPECT(WATCHED "100 B role-moved R A>B detail=Manual; 145 B resource-error X value=1;"
                   "149 B resource-error R value=1 text=ODBC~Error;"
                   "149.5 B resource-error R value=1; 150 B online-failed R;"
                   "151 B resource-error R value=1 text=is~not~alive;",
           "resource-failed R @150 cause 149 | R ?100..?150 A>B");
}

/* ---- Failures of resources ---- */

#define FAILS(at, on)  #at " " on " resource-state D role=R Online>ProcessingFailure;"
#define STARTS(at, on) #at " " on " resource-state D Failed>OnlineCallIssued;"
#define IS_UP(at, on)  #at " " on " resource-state D OnlineCallIssued>Online;"

Test(incidents, restarts_within_the_period_are_one_incident)
{
    EXPECT(WATCHED "98 A resource-error D role=R value=1;" FAILS(100, "A") FAILS(100, "A")
               STARTS(101, "A") IS_UP(110, "A") FAILS(700, "A") STARTS(701, "A") IS_UP(705, "A")
                   FAILS(5000, "A"),
           "resource-failed D @100 cause 98 | R ~100..~110 from 98 A>A | R ~700..~705 A>A\n"
           "resource-failed D @5000 | R ~5000..?5000 A>? | open cause");
}

#define ERROR_OF_D(at, words) #at " A resource-error D role=R text=" words ";"
#define FIRST_CRASH           ERROR_OF_D(99, "one") FAILS(100, "A") STARTS(101, "A") IS_UP(110, "A")
#define LONG_CRASH            FAILS(700, "A") STARTS(701, "A") IS_UP(790, "A")
#define BOTH_CRASHES          " | R ~100..~110 A>A | R ~700..~790 A>A"

Test(incidents, the_first_cause_is_that_of_the_longest_interruption)
{
    EXPECT(WATCHED FIRST_CRASH ERROR_OF_D(699, "two") LONG_CRASH,
           "resource-failed D @100 cause 699 99" BOTH_CRASHES);
    EXPECT(WATCHED FIRST_CRASH LONG_CRASH ERROR_OF_D(700, "two"),
           "resource-failed D @100 cause 700 99" BOTH_CRASHES);
    EXPECT(WATCHED FIRST_CRASH ERROR_OF_D(699, "one") LONG_CRASH,
           "resource-failed D @100 cause 699" BOTH_CRASHES);
    EXPECT(WATCHED FIRST_CRASH LONG_CRASH, "resource-failed D @100 cause 700 99" BOTH_CRASHES);
    EXPECT(WATCHED FIRST_CRASH ERROR_OF_D(119, "two") FAILS(120, "A"),
           "resource-failed D @100 cause 119 99 | R ~100..~110 A>A | R ~120..?120 A>?");
}

#define X_MOVES                                                                                    \
    "702 A resource-state X Online>OfflineCallIssued;"                                             \
    "703 A resource-state X OfflineCallIssued>Offline;"
#define X_ARRIVES                                                                                  \
    "706 B resource-state X Offline>OnlineCallIssued;"                                             \
    "707 B resource-state X OnlineCallIssued>Online;"

Test(incidents, resources_of_an_unknown_role_move_with_a_repeated_failure)
{
    EXPECT(WATCHED FIRST_CRASH FAILS(700, "A") X_MOVES
           "704 A role-moved R A>B detail=Failover; 705 B role-state R Offline>Pending;" X_ARRIVES
           "708 B role-state R Pending>Online;",
           "resource-failed D @100 cause 99 | R ~100..~110 A>A | R ~700..708 A>B");
}

Test(incidents, a_resource_is_not_the_role_that_moves)
{
    struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
    struct cs_incident_list found = incidents_of(arena,
                                                 history_of(arena, WATCHED X_MOVES X_ARRIVES));
    cr_assert_eq(found.count, 1);
    cr_expect_eq(found.list[0].type, CS_INCIDENT_MOVE);
    cr_expect_null(found.list[0].subject);
    cs_arena_free(arena);
}

Test(incidents, each_of_many_failures_is_a_key_record)
{
    struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
    struct cs_text rows = {0};
    for (int at = 100; at < 12100; at += 400) {
        cs_text_printf(&rows,
                       "%d A role-state R Online>Pending; %d A resource-failed D role=R;"
                       "%d A failover-refused R; %d A role-state R Pending>Online;"
                       "%d A role-state R Pending>Online text=again;",
                       at + 1, at, at + 2, at + 9, at + 9);
    }
    struct cs_incident_list found = incidents_of(arena,
                                                 history_of(arena, cs_text_keep(arena, &rows)));
    cr_assert_eq(found.count, 1);
    cr_assert_eq(found.list[0].n_lines, 150);
    for (size_t i = 0; i < found.list[0].n_lines; i++) {
        cr_assert_eq(found.list[0].is_key[i], i % 5 != 4, "record %zu", i);
    }
    cs_arena_free(arena);
}

Test(incidents, a_role_is_back_when_its_last_resource_is)
{
    EXPECT(WATCHED FAILS(100, "A") STARTS(101, "A") IS_UP(
               110, "A") "110 A resource-state E role=R Offline>OnlineCallIssued;"
                         "120 A resource-state E OnlineCallIssued>Online; 121 A role-online R;",
           "resource-failed D @100 | R ~100..121 A>A | open cause");
}

Test(incidents, a_role_that_stays_failed_ends_with_its_return)
{
    EXPECT(WATCHED FAILS(100, "A") "101 A role-failed R; 5000 A role-moved S A>B;" STARTS(
               20000, "A") IS_UP(20010, "A"),
           "resource-failed D @100 | R ~100..~20010 A>A | open cause\n"
           "failover S @5000 | S ?5000..?5000 A>B | open cause");
}

Test(incidents, a_start_may_be_silent_for_long)
{
    EXPECT(FAILS(100, "A") STARTS(101, "A") "101 A resource-state D OnlineCallIssued>OnlinePending;"
                                            "900 A resource-state D OnlinePending>Online;",
           "resource-failed D @100 | R ~100..~900 A>A | open cause");
    EXPECT(WATCHED "100 B role-moved R A>B; 101 B role-starting R; 900 B role-online R;",
           "failover R @100 | R ?100..900 A>B | open cause");
    EXPECT(WATCHED "100 B role-moved R A>B; 900 B role-online R;",
           "failover R @100 | R ?100..?100 back 900 A>B | open cause");
}

Test(incidents, a_role_that_was_stopped_is_interrupted_until_it_is_started)
{
    EXPECT(R_ON_A "100 A role-stopping R id=1203; 105 A role-offline R; 9000 A role-starting R;"
                  "9010 A role-online R;",
           "role-stopped R @100 | R ~100..9010 A>A | open cause");
}

Test(incidents, a_gap_in_the_logs_proves_nothing)
{
    const char *expected = "resource-failed D @100 | R ~100..?100 A>? | open cause";
    EXPECT(FAILS(100, "A") STARTS(200, "A:later") IS_UP(210, "A:later"), expected);
    EXPECT(FAILS(100, "A") STARTS(20000, "A/2") IS_UP(20010, "A/2"), expected);
    EXPECT(WATCHED FAILS(100, "A") IS_UP(20010, "A"), expected);
}

Test(incidents, a_second_failure_shows_a_return_that_the_logs_lack)
{
    EXPECT(WATCHED FAILS(100, "A") STARTS(101, "A") FAILS(200, "A") STARTS(201, "A")
               IS_UP(210, "A"),
           "resource-failed D @100 | R ~100..?101 A>? | R ~200..~210 A>A | open cause");
    EXPECT(WATCHED "100 A resource-failed D role=R; 200 A resource-failed D;"
                   "300 A resource-failed D; 310 A role-online R;",
           "resource-failed D @100 | R ?100..?100 back 310 A>? | R ?300..310 A>A | open cause");
}

Test(incidents, a_resource_of_an_unknown_role_is_listed_unless_a_role_covers_it)
{
    EXPECT(WATCHED
           "100 A resource-state X Online>Failed; 101 A resource-state X Failed>Online;"
           "102 A role-state R Online>Pending; 102 A resource-state Y Online>OfflinePending;"
           "104 A resource-state Y OfflinePending>Online; 105 A role-online R;",
           "resource-failed X @100 | R 102..105 A>A | X 100..101 A>A | open cause");
}

Test(incidents, the_agent_and_ceip_are_not_the_role)
{
    EXPECT(WATCHED R_ON_A "100 A resource-state SQL~Server~Agent role=R Online>ProcessingFailure;"
                          "100 A role-state R Online>Pending; 105 A role-state R Pending>Failed;"
                          "105 A role-failed R;",
           "resource-failed SQL Server Agent @100 | open cause");
    EXPECT(WATCHED R_ON_A "100 A role-state R Online>Pending;"
                          "100 A resource-failed SQL~Server~CEIP role=R; 105 A role-online R;",
           "resource-failed SQL Server CEIP @100 | open cause");
}

/* ---- Nodes and quorum ---- */

Test(incidents, the_roles_of_a_lost_node_are_derived)
{
    EXPECT(WATCHED R_ON_A "11 A role-online S; 12 B role-online T;"
                          "990 B heartbeats-missed; 999 B route-down; 1000 B node-removed A;"
                          "1001 B role-moved R B>B detail=NodeDown; 1030 B role-online R;"
                          "1500 A/2 service-starting; 1510 A/2 node-joined;",
           "node-lost A @1000 cause 999 990 | R ~1000..1030 from 990 A>B"
           " | S ~1000..?1000 from 990 A>? | open why-lost:A");
}

Test(incidents, a_node_without_quorum_takes_no_role_from_the_others)
{
    EXPECT(WATCHED R_ON_A "999 B connection-lost A; 1000 B node-removed A; 1001 B quorum-lost;",
           "quorum-lost B @1001 cause 999 1000 | open roles other-side return:B why-lost:A");
}

Test(incidents, both_views_of_a_separation_are_kept)
{
    EXPECT(WATCHED R_ON_A "1000 B node-removed A; 1001 B role-moved R B>B detail=NodeDown;"
                          "1012 A node-removed B; 1012.1 A quorum-lost;"
                          "1012.2 A/7 resource-stopped R Online>; 1020 B role-online R;",
           "quorum-lost A @1012.1 cause 1012 | R ~1000..1020 A>B | owner R 1001 1012.2"
           " | membership A 1000 1012 | open roles return:A");
    EXPECT("1000 ?/1 node-removed A; 1000.1 ?/1 quorum-lost; 1010 ?/2 node-removed B;",
           "quorum-lost B @1000.1 cause 1000 | membership A 1000 1010"
           " | open roles other-side return:B");
}

Test(incidents, each_loss_of_quorum_is_an_incident)
{
    EXPECT(WATCHED "100 A route-down; 101 A quorum-lost; 200 A/2 node-joined;"
                   "340 A/2 route-down; 341 A/2 quorum-lost;",
           "quorum-lost A @101 cause 100 | open roles other-side\n"
           "quorum-lost A @341 cause 340 | open roles other-side return:A");
}

Test(incidents, a_node_that_stops_on_request_is_not_lost)
{
    EXPECT(WATCHED R_ON_A "100 A service-stopping; 101 B node-left A; 102 A service-ended;"
                          "102 B connection-lost A; 103 B node-removed A;"
                          "104 B role-moved R A>B detail=NodeDown; 110 B role-online R;",
           "node-stopped A @100 cause 100 | R ~102..110 A>B | open return:A");
}

Test(incidents, the_errors_of_a_witness_belong_to_the_failure_to_form)
{
    EXPECT(WATCHED "99 A witness-failed; 100 A form-failed; 100 A service-terminated value=258;"
                   "175 A/2 resource-error Quorum~Disk value=1;",
           "form-failed A @100 cause 99 175 100 | open roles return:A");
}

Test(incidents, quorum_can_be_lost_long_after_the_node)
{
    EXPECT(WATCHED "100 B node-removed A; 100 B quorum-at-risk; 190 B quorum-lost;",
           "quorum-lost B @190 cause 100 | open roles other-side return:B why-lost:A");
}

Test(incidents, a_role_is_not_lost_with_a_node_that_has_restarted_since)
{
    EXPECT(WATCHED R_ON_A "500 A/2 service-starting; 1000 B node-removed A;",
           "node-lost A @1000 | open cause roles why-lost:A return:A");
}

Test(incidents, a_quarantine_belongs_to_the_loss_of_its_node)
{
    EXPECT(WATCHED "100 A node-removed B; 101 A node-quarantined B; 400 A node-quarantined B;"
                   "3000 B node-quarantined; 7400 B node-joined; 9000 A node-quarantined B;",
           "node-lost B @100 | open cause roles why-lost:B\n"
           "node-lost B @9000 | open cause roles why-lost:B return:B");
}

Test(incidents, a_failure_keeps_its_cause_if_the_return_from_the_last_one_is_not_logged)
{
    EXPECT("100 A online-failed D; 9000 A resource-error D value=1;"
           "9001 A resource-error D value=1; 9090 A check-failed D;",
           "resource-failed D @100 | D ?100..?100 A>? | open cause\n"
           "resource-failed D @9090 cause 9000 9090 | D 9090..?9090 A>?");
    EXPECT("100 A resource-failed D role=R; 9000 A resource-error D value=1;"
           "9030 A resource-failed D role=R;",
           "resource-failed D @100 | R ?100..?100 A>? | open cause\n"
           "resource-failed D @9030 cause 9000 | R ?9030..?9030 from 9000 A>?");
}

/* ---- Floods ---- */

Test(incidents, an_error_that_is_logged_every_quarter_of_an_hour_is_one_incident)
{
    EXPECT(WATCHED "100 A other-error; 1001 A other-error; 1903 A other-error;",
           "error ? @100 cause 100");
}

#define WITNESS_FAILS(at) #at " A resource-failed Witness role=Core;" #at " A role-failed Core;"

Test(incidents, a_witness_that_is_tried_each_hour_is_one_incident)
{
    EXPECT(WATCHED WITNESS_FAILS(100) WITNESS_FAILS(3700) WITNESS_FAILS(7300),
           "witness-failed Witness @100 | open cause");
}

Test(incidents, a_service_that_fails_at_each_start_is_one_incident)
{
    struct cs_text rows = {0};
    for (int at = 100; at < 4000; at += 200) {
        cs_text_printf(&rows, "%d A/%d service-starting; %d A/%d form-failed;", at, at, at + 90,
                       at);
        cs_text_printf(&rows, "%d A/%d service-terminated;", at + 90, at);
        cs_text_printf(&rows, "%d A service-ended; %d A monitor-ended;", at + 91, at + 91);
    }
    EXPECT(rows.bytes, "form-failed A @190 cause 190 | open roles return:A");
    cs_text_free(&rows);
}

Test(incidents, a_flood_is_one_incident_and_swallows_no_other)
{
    struct cs_text rows = {0};
    cs_text_puts(&rows, WATCHED);
    for (int at = 0; at < 4000; at += 2) {
        cs_text_printf(&rows, "%d B join-failed value=1;", at);
        cs_text_puts(&rows, at == 1000 ? FAILS(1001, "A") STARTS(1003, "A") IS_UP(1009, "A") : "");
    }
    EXPECT(rows.bytes, "join-failed B @0 cause 0\n"
                       "resource-failed D @1001 | R ~1001..~1009 A>A | open cause");
    cs_text_free(&rows);
}

/* ---- SQL Server ---- */

Test(incidents, an_instance_is_down_until_the_next_run_is_ready)
{
    EXPECT("100 A:ERRORLOG.1 sql-stopping I; 900 A:ERRORLOG sql-starting I;"
           "905 A:ERRORLOG sql-ready I;",
           "sql-stopped I @100 cause 100 | I 100..905 A>A | open no-log:A");
    EXPECT("100 A:ERRORLOG.2 sql-stopping I; 900 A:ERRORLOG sql-starting I;"
           "905 A:ERRORLOG sql-ready I;",
           "sql-stopped I @100 cause 100 | I 100..?100 back 905 A>? | open no-log:A");
    EXPECT(WATCHED "100 A:ERRORLOG.1 sql-stopping I; 110 B:ERRORLOG sql-starting I detail=NAME;"
                   "115 B:ERRORLOG sql-ready I;",
           "sql-stopped I @100 cause 100 | I 100..115 A>B");
}

#define RUNS_ON_A "10 A:ERRORLOG.1 sql-starting I detail=NAME; 15 A:ERRORLOG.1 sql-ready I;"
#define RUNS_ON_B "900 B:ERRORLOG sql-starting I detail=NAME; 905 B:ERRORLOG sql-ready I;"

Test(incidents, a_start_after_a_run_without_a_stop_shows_an_interruption)
{
    EXPECT(RUNS_ON_A RUNS_ON_B, "sql-stopped I @900 | I ?900..905 A>B | open cause no-log:B");
    EXPECT(RUNS_ON_A "900 A:ERRORLOG sql-starting I; 905 A:ERRORLOG sql-ready I;",
           "sql-stopped I @900 | I ?900..905 A>A | open cause no-log:A");
    EXPECT(RUNS_ON_A "900 B:ERRORLOG sql-starting I detail=NAME;"
                     "901 B:ERRORLOG sql-error I value=17113;",
           "sql-start-failed I @900 cause 901 | I ?900..?901 A>? | open no-log:B");
    /* Another computer's instance, a log that is missing, and better evidence. */
    EXPECT(RUNS_ON_A "900 B:ERRORLOG sql-starting I;", "");
    EXPECT("15 A:ERRORLOG.2 sql-ready I;" RUNS_ON_B, "");
    EXPECT(WATCHED RUNS_ON_A RUNS_ON_B, "");
}

#define LOSES_PRIMARY(group)                                                                       \
    "100 A:ERRORLOG sql-error I value=41144 text=availability~group~'" group "'~has~failed;"       \
    "110 A:ERRORLOG replica-role I role=R PRIMARY_NORMAL>RESOLVING_NORMAL;"

Test(incidents, an_error_about_an_availability_group_is_its_first_sign)
{
    EXPECT(WATCHED LOSES_PRIMARY("R"), "error I @100 cause 100 | R 110..?110 from 100 A>?");
    EXPECT(WATCHED LOSES_PRIMARY("R2"), "error I @100 cause 100 | R 110..?110 A>?");
}

Test(incidents, a_primary_replica_goes_down_with_its_instance)
{
    EXPECT(WATCHED "10 A:ERRORLOG replica-role I role=R PRIMARY_PENDING>PRIMARY_NORMAL;"
                   "500 A:ERRORLOG sql-stopping I; 501 A role-moved R A>B detail=Failover;"
                   "504 B:ERRORLOG replica-role I role=R PRIMARY_PENDING>PRIMARY_NORMAL;",
           "failover R @501 cause 500 | R ~500..504 A>B");
}

Test(incidents, a_secondary_replica_that_takes_over_shows_a_failover)
{
    EXPECT(WATCHED "10 A:ERRORLOG replica-role I role=R PRIMARY_PENDING>PRIMARY_NORMAL;"
                   "500 A:ERRORLOG replica-role I role=R RESOLVING_NORMAL>SECONDARY_NORMAL;"
                   "900 A:ERRORLOG replica-role I role=R SECONDARY_NORMAL>RESOLVING_NORMAL;"
                   "902 A:ERRORLOG replica-role I role=R RESOLVING_NORMAL>PRIMARY_PENDING;"
                   "903 A:ERRORLOG replica-role I role=R PRIMARY_PENDING>PRIMARY_NORMAL;",
           "failover R @902 | R ?902..903 ?>A | open cause");
}

#define REPLICA(at, on, change) #at " " on ":ERRORLOG replica-role I role=R " change ";"
#define TAKES_OVER(reason)                                                                         \
    REPLICA(900, "A", "SECONDARY_NORMAL>RESOLVING_NORMAL text=" reason)                            \
    REPLICA(905, "A", "RESOLVING_NORMAL>PRIMARY_PENDING")                                          \
    REPLICA(906, "A", "PRIMARY_PENDING>PRIMARY_NORMAL")

Test(incidents, a_takeover_counts_from_when_the_replica_saw_its_group_offline)
{
    EXPECT(WATCHED TAKES_OVER("group~state~has~changed"),
           "failover R @905 | R ?900..906 ?>A | open cause");
    EXPECT(WATCHED "899 A connection-lost B;" TAKES_OVER("quorum"),
           "failover R @905 cause 899 | R ~899..906 B>A");
}

Test(incidents, an_availability_group_is_back_when_its_replica_is_primary)
{
    EXPECT(
        WATCHED
        "100 A role-state R Online>Pending; 101 A role-moved R A>B; 102 B role-online R;" REPLICA(
            104, "B", "PRIMARY_PENDING>PRIMARY_NORMAL"),
        "failover R @101 | R 100..104 A>B | open cause");
}

Test(incidents, a_later_record_shows_by_when_an_interruption_was_over)
{
    EXPECT(WATCHED FAILS(100, "A") "20000 B role-online R; 30000 B role-online R;",
           "resource-failed D @100 | R ~100..?100 back 20000 A>? | open cause");
}

Test(incidents, the_effect_of_a_disturbance_is_unknown_unless_the_logs_show_what_followed)
{
    EXPECT("100 A route-down X>Y;", "network ? @100 cause 100 | open roles");
    EXPECT(WATCHED "100 A connection-lost B;", "network B @100 cause 100 | open roles");
    EXPECT(WATCHED "100 A route-down X>Y;", "network ? @100 cause 100");
    EXPECT("100 A route-down X>Y; 110 A route-up X>Y;", "network ? @100 cause 100");
}

Test(incidents, the_reasons_that_a_node_gives_for_its_quorum_come_first)
{
    EXPECT(WATCHED "99 A route-down; 100 A quorum-lost text=tag~is~better~than; 100.1 A "
                   "quorum-lost text=because;",
           "quorum-lost A @100 cause 100.1 100 99 | open roles other-side return:A");
    EXPECT(WATCHED "100 A service-stopped;", "node-stopped A @100 | open cause roles return:A");
}

Test(incidents, a_numbered_node_may_be_one_whose_log_is_there)
{
    EXPECT("100 A node-removed node~2;",
           "node-lost node 2 @100 | open cause roles why-lost:node 2 no-log:node 2 return:node 2");
    EXPECT(WATCHED "100 A node-removed node~2;",
           "node-lost node 2 @100 | open cause roles why-lost:node 2 return:node 2");
}

static size_t worst_of(const char *rows)
{
    struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
    const struct cs_incident_list found = incidents_of(arena, history_of(arena, rows));
    const size_t number = cs_incident_worst(&found)->number;
    cs_arena_free(arena);
    return number;
}

#define ORDERED(from, until)                                                                       \
    #from " A move-requested R >B; " #from " A role-state R Online>Pending; " #from                \
          " B role-moved R A>B; " #from " B role-starting R; " #until " B role-online R;"

Test(incidents, the_worst_is_the_one_that_harms_users_most)
{
    /* the longer outage; one that lasts; a failure before a move, unless that takes long */
    cr_expect_eq(worst_of(WATCHED FAILS(100, "A") STARTS(101, "A") IS_UP(160, "A") FAILS(9000, "A")
                              STARTS(9001, "A") IS_UP(9002, "A")),
                 1);
    cr_expect_eq(worst_of(WATCHED FAILS(100, "A") STARTS(101, "A") IS_UP(160, "A")
                              FAILS(9000, "A") "9001 A role-state R Pending>Failed;"),
                 2);
    cr_expect_eq(
        worst_of(WATCHED FAILS(100, "A") STARTS(101, "A") IS_UP(102, "A") ORDERED(9000, 9060)), 1);
    cr_expect_eq(
        worst_of(WATCHED FAILS(100, "A") STARTS(101, "A") IS_UP(102, "A") ORDERED(9000, 9900)), 2);
}

Test(incidents, a_group_that_has_worked_for_minutes_fails_anew)
{
#define RESTARTS                                                                                   \
    REPLICA(100, "A", "PRIMARY_NORMAL>RESOLVING_NORMAL")                                           \
    "100 A resource-failed R role=R;" REPLICA(102, "A", "PRIMARY_PENDING>PRIMARY_NORMAL")
    cr_expect_eq(worst_of(WATCHED RESTARTS "900 A role-failed R;"), 2);
    cr_expect_eq(worst_of(WATCHED RESTARTS "200 A role-failed R;"), 1);
}

Test(incidents, an_instance_may_recover_before_it_is_ready)
{
    EXPECT("100 A:ERRORLOG sql-stopping I; 130 A:ERRORLOG sql-starting I;"
           "134 A:ERRORLOG sql-recovered I; 135 A:ERRORLOG sql-ready I;",
           "sql-stopped I @100 cause 100 | I 100..135 A>A | open no-log:A");
}

Test(incidents, the_worst_is_the_latest_of_the_most_severe)
{
    struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
    struct cs_incident_list found = incidents_of(
        arena, history_of(arena, "1 A quorum-lost; 1000 A quorum-lost; 2000 A role-failed R;"));
    cr_expect_eq(cs_incident_worst(&found)->number, 2);
    cs_arena_free(arena);
}
