/* `import --replay` and `import --design`. */
#include <criterion/criterion.h>

#include "tests/cli/import_support.h"

/* The records are "TIME TEXT", of one day. */
#define LOG_OF(node, records)                                                                      \
    "printf '00000a10.00000b20::2026/05/04-%s\\n' " records " >" node "_cluster.log && "

/* EAST loses WEST, whose last heartbeat came at 08:00:00, and with it quorum. */
#define ALONE                                                                                      \
    LOG_OF("EAST",                                                                                 \
           "\"07:00:00.000 INFO  The Cluster service successfully brought the clustered role "     \
           "'Files' online.\" "                                                                    \
           "'08:00:08.000 WARN  [NETWORK] Missed 40% of the heart beats with node WEST' "          \
           "'08:00:20.000 WARN  [NETWORK] Lost connection to node WEST' "                          \
           "'08:00:20.600 WARN  [QUORUM] Node 1: Lost quorum (1)'")

#define REPLAY(options, filter)                                                                    \
    "@ import " options " --replay --json | jq -c '.incident.replay | " filter "'"

Test(import_replay, logs_alone_give_a_replay_from_the_last_heartbeat)
{
    expect_is(ALONE REPLAY("EAST_cluster.log", "[.design, .zero, .recommendations[0].id]"), 0,
              "[\"logs\",\"2026-05-04T08:00:00.000Z\",\"witness\"]\n");
    expect_has("@ import EAST_cluster.log --replay", 0, "from the logs alone");
}

Test(import_replay, a_design_that_behaves_otherwise_is_a_finding_and_its_scenario_fails)
{
    expect_is(ALONE REPLAY("EAST_cluster.log --set Cluster.SameSubnetThreshold=5",
                           "[.outcome, .milestones[0].verdict]"),
              0, "[\"other-times\",\"later\"]\n");
    expect_status("@ import EAST_cluster.log --replay --save same.json --quiet && "
                  "@ run same.json --runs 1 --quiet",
                  0);
    expect_has("@ run same.json --runs 1 --set Cluster.LowerQuorumPriorityNodeID=2", 1,
               "did not log event 1177");
}

Test(import_replay, a_witness_that_failed_earlier_is_still_gone)
{
    expect_is(ALONE
              "echo \"[System] 00000a10.00000b20::2026/05/04-07:30:00.000 ERR   Cluster resource "
              "'File Share Witness' of type 'File Share Witness' in clustered role 'Cluster "
              "Group' failed.\" >>EAST_cluster.log && " REPLAY("EAST_cluster.log --incident 2",
                                                               "[.outcome, .stepsText]"),
              0, "[\"reproduced\",\"Replayed: the witness fails; WEST loses power.\"]\n");
}

Test(import_replay, it_begins_with_the_owners_before_the_incident, .timeout = 300)
{
    expect_status(EXPORT
                  "@ import export --incident 3 --replay --save s.json --report r.md --quiet "
                  "&& grep -c 'Replay in the simulator' r.md",
                  0);
    expect_has("@ run s.json --runs 1", 0, "NODE1 loses power");
    expect_has("cat r.md", 0, "XProtect on NODE1");
    expect_has("cat r.md", 0, "proves nothing");
}

Test(import_replay, a_design_without_the_interrupted_role_is_refused)
{
    expect_says(ALONE "@ import EAST_cluster.log --replay --save s.json --quiet && "
                      "jq .design s.json | sed s/Files/Fils/g >d.json && "
                      "@ import EAST_cluster.log --replay --design d.json",
                2, "Is that \"Fils\"?");
}

#define SEES(node, others)                                                                         \
    "for n in " others "; do echo \"[System] 00000a10.00000b20::2026/05/04-08:00:20.600 ERR   \""  \
    "\"Cluster node '$n' was removed from the active failover cluster membership.\"; done >" node  \
    "_cluster.log && "

Test(import_replay, nodes_that_keep_each_other_are_a_side_of_a_split)
{
    expect_has(SEES("C", "A B") "@ import C_cluster.log", 0, "The cluster lost A and B");
    expect_is(SEES("A", "C D E") SEES(
                  "B", "C D E") "echo '00000a10.00000b20::2026/05/04-08:00:20.700 WARN  [QUORUM] "
                                "Node 1: Lost quorum (1)' | "
                                "tee -a A_cluster.log | sed 's/Node 1/Node 2/' >>B_cluster.log && "
                                "@ import *.log --replay --save s.json --quiet && jq -c "
                                "'[.actions[].sides]' s.json",
              0, "[[[\"C\",\"D\",\"E\"],[\"A\",\"B\"]]]\n");
}

#define IDLE(time) "'" time ":00.000 INFO  [API] s_ApiGetQuorumResource final status 0.' "

Test(import_replay, a_role_that_stays_failed_is_expected_to)
{
    expect_has(
        LOG_OF("WEST", IDLE("07:00") IDLE("09:00")) LOG_OF(
            "EAST",
            IDLE("07:00") "\"08:00:00.000 INFO  Cluster resource 'D' in clustered role 'Files' has "
                          "transitioned from state Online to state ProcessingFailure.\" "
                          "\"08:00:00.300 INFO  Group 'Files' has transitioned from state "
                          "'Pending' to state 'Failed'.\" " IDLE("09:00"))
            REPLAY("*.log --save s.json", ".outcome"),
        0, "not-reproduced");
    expect_has("@ run s.json --runs 1", 1, "Failed");
}

Test(import_replay, a_requested_move_is_no_stop)
{
    expect_has(LOG_OF("EAST", "'08:00:00.000 INFO  [RCM] rcm::RcmApi::MoveGroup: (Files, 2)' "
                              "\"08:00:00.010 INFO  The Cluster service is attempting to bring "
                              "the clustered role 'Files' offline.\"")
                   REPLAY("EAST_cluster.log", ".stepsText"),
               0, "role Files is moved");
}

Test(import_replay, what_cannot_be_replayed_is_refused_and_writes_nothing)
{
    expect_status(
        LOG_OF("EAST",
               "'08:00:00.000 ERR   [RES] Physical Disk <D>: Failed, status 5'") "@ import "
                                                                                 "EAST_cluster.log "
                                                                                 "--replay --save "
                                                                                 "s.json",
        2);
    expect_says(ALONE "@ import EAST_cluster.log --save s.json", 2, "--replay");
    expect_says("@ import EAST_cluster.log --replay --set Cluster.SameSubnetTreshold=5 "
                "--save s.json",
                2, "SameSubnetThreshold");
    expect_says("@ import EAST_cluster.log --replay --save EAST_cluster.log --force", 2, "log");
    expect_is("echo *", 0, "EAST_cluster.log\n");
}

Test(import_replay, a_design_gets_a_copy_with_measured_durations_and_stays_as_it_is)
{
    expect_has(
        EXPORT
        "@ import export/configuration.json -o plan.json --quiet && cp plan.json before && "
        "printf '{\"Id\":13,\"Provider\":\"Microsoft-Windows-Kernel-General\",\"Time\":"
        "\"2026-05-04T08:00:30.000Z\",\"Computer\":\"NODE1\"}\\n' >more.jsonl && " LOG_OF(
            "NODE1",
            "'08:00:00.000 INFO  The Cluster service was successfully stopped.' "
            "'08:02:30.000 INFO  [CS] Starting clussvc as a service'") "@ import NODE1_cluster.log "
                                                                       "more.jsonl --design "
                                                                       "plan.json",
        0, "as it was for NODE2");
    expect_is("cmp plan.json before && jq -c '.Nodes[0] | [.Shutdown.value, .Boot.value, "
              ".Boot.provenance]' plan-measured.json",
              0, "[\"30000ms\",\"120000ms\",\"measured\"]\n");
    expect_says("@ import export --design plan.json -o plan.json --force", 2, "plan.json");
    expect_status("cmp plan.json before", 0);
}

#define SHUT_DOWN                                                                                  \
    "echo '{\"Id\":13,\"Provider\":\"Microsoft-Windows-Kernel-General\",\"Time\":"                 \
    "\"2026-05-04T08:00:30.000Z\",\"Computer\":\"NODE1\"}' >more.jsonl && " LOG_OF(                \
        "NODE1", "'08:00:00.000 INFO  The Cluster service was successfully stopped.'")

Test(import_replay, an_imported_design_and_a_copy_both_get_a_shutdown_without_a_boot)
{
    expect_is(EXPORT SHUT_DOWN
              "@ import export/configuration.json -o plan.json --quiet && "
              "@ import *.log more.jsonl --design plan.json -o a.json --quiet && "
              "@ import *.log more.jsonl export/configuration.json -o b.json --quiet && "
              "jq -sc 'map(.Nodes[0].Shutdown.value)' a.json b.json",
              0, "[\"30000ms\",\"30000ms\"]\n");
}

Test(import_replay, a_refusal_names_its_own_reason)
{
    expect_says(
        LOG_OF("EAST",
               "\"08:00:00.000 ERR   Node 'EAST' failed to form a cluster.\"") "@ import *.log "
                                                                               "--replay",
        2, "failed to form or join");
}

#define WITNESS(time, change)                                                                      \
    "'" time ".000 INFO  [RCM] TransitionToState(File Share Witness) " change ".' "
#define WITNESS_FAILS      WITNESS("08:00:00", "Online-->ProcessingFailure")
#define WITNESS_BACK(time) WITNESS(time, "OnlinePending-->Online")
#define VERDICTS           "[.outcome, .milestones[].verdict]"

Test(import_replay, a_witness_failure_alone_is_replayed_with_its_return)
{
    expect_is(LOG_OF("EAST", WITNESS_FAILS) REPLAY("*.log", "[.outcome, .outagesText]"), 0,
              "[\"not-compared\",\"In the simulation, no role is interrupted.\"]\n");
    expect_is(LOG_OF("EAST", WITNESS_FAILS WITNESS_BACK("08:05:00")) REPLAY("*.log", VERDICTS), 0,
              "[\"other-times\",\"zero\",\"earlier\"]\n");
    expect_is(LOG_OF("EAST", WITNESS_FAILS WITNESS_BACK("08:15:06"))
                  REPLAY("*.log --save s.json", VERDICTS),
              0, "[\"reproduced\",\"zero\",\"inside\"]\n");
    expect_status("@ run s.json --runs 1", 0);
    expect_is(LOG_OF("EAST", WITNESS_FAILS WITNESS_BACK("08:00:20"))
                  REPLAY("*.log", ".milestones[1].most_us < 60e6"),
              0, "true\n");
    expect_says("@ import *.log --replay --design " CS_SOURCE_DIR
                "/scenarios/designs/quorum-2.json",
                2, "the design has none");
}

#define MISSED(time, count, host)                                                                  \
    "'" time ".000 INFO  [IM] got event: LocalEndpoint 10.0.0.1:~3343~ has missed " count          \
    " consecutive heartbeats from 10.0.0." host ":~3343~' "
#define ROUTE_DOWN                                                                                 \
    "'08:00:20.000 INFO  [IM] Marking Route from 10.0.0.1:~3343~ to 10.0.0.2:~3343~ as down' "
#define REMOVED                                                                                    \
    "\"08:00:20.600 ERR   Cluster node 'WEST' was removed from the active failover cluster "       \
    "membership.\" "
#define DATING(options) REPLAY("*.log " options, "[.zero[11:23], .milestones[0].verdict]")

Test(import_replay, each_warning_of_missed_heartbeats_dates_the_fault)
{
    const char *dated = "[\"08:00:00.000\",\"inside\"]";
    expect_has(LOG_OF("EAST", MISSED("08:00:08", "two-fifth", "2") REMOVED) DATING(""), 0, dated);
    expect_has(LOG_OF("EAST", MISSED("08:00:02", "two", "2") REMOVED) DATING("--save s.json"), 0,
               dated);
    expect_is(
        "jq .design s.json >d.json && " DATING("--design d.json --set Cluster.SameSubnetDelay=500"),
        0, "[\"08:00:01.000\",\"later\"]\n");
}

Test(import_replay, a_warning_about_another_route_dates_nothing)
{
    expect_is(LOG_OF("EAST", MISSED("08:00:12", "two", "3") ROUTE_DOWN REMOVED) DATING(""), 0,
              "[\"08:00:20.600\",\"zero\"]\n");
}

#define FILES(time, from, to)                                                                      \
    "\"" time " INFO  Group 'Files' has transitioned from state '" from "' to state '" to "'.\" "
#define FAILS(time)                                                                                \
    FILES(time ".000", "Online", "Pending")                                                        \
    "\"" time ".010 ERR   Cluster resource 'D' of type 'Generic Service' in clustered role "       \
    "'Files' failed.\" "
#define BACK(time) FILES(time ".000", "Pending", "Online")
#define COUNT      "@ import *.log --json | jq .incidentCount"

Test(import_replay, a_failure_repeats_although_its_role_is_logged_first)
{
    expect_is(LOG_OF("EAST", FAILS("08:00:00") BACK("08:00:05")
                                 FILES("08:05:00.000", "Online", "Pending")) COUNT,
              0, "2\n");
    expect_is(LOG_OF("EAST", FAILS("08:00:00") BACK("08:00:05") FAILS("08:05:00"))
                  LOG_OF("WEST", FILES("08:05:01.000", "Offline", "Pending") BACK("08:05:06"))
                      COUNT,
              0, "1\n");
    expect_has(REPLAY("*.log", "[.stepsText, .readings[0].runsAlike]"), 0,
               "resource D fails; resource D fails.\",100]");
}

#define WORST                                                                                      \
    "@ import *.log --json | jq -j .mostSevere && @ import *.log --replay --json | jq "            \
    ".incident.number"

Test(import_replay, an_outage_is_more_severe_than_the_loss_of_an_empty_node)
{
    expect_is(LOG_OF("EAST", FAILS("07:00:00") BACK("07:00:05") REMOVED) WORST, 0, "11\n");
    expect_is(LOG_OF("EAST", FAILS("07:00:00") BACK("07:00:05") REMOVED BACK("08:00:30")) WORST, 0,
              "22\n");
    /* Without the states of roles, nothing shows that it was empty. */
    expect_is("sed -i /transitioned/d EAST_cluster.log && " WORST, 0, "22\n");
}

#define TAKEN_OVER                                                                                 \
    LOG_OF("WEST", BACK("07:59:50") IDLE("08:00"))                                                 \
    LOG_OF("EAST", MISSED("08:00:02", "two", "2") REMOVED BACK("08:00:30"))

Test(import_replay, a_lower_threshold_has_a_simulated_figure)
{
    expect_is(TAKEN_OVER REPLAY("*.log", ".lowerThreshold | [.from, .to, .before_us - .after_us]"),
              0, "[20,10,10000000]\n");
    expect_has(REPLAY("*.log", ".remediesText"), 0, "from 20 to 10 gives");
    expect_is(REPLAY("*.log --set Cluster.SameSubnetThreshold=5", ".lowerThreshold"), 0, "null\n");
}

/* A loses B twice; only the first time has a warning, which shows a threshold of 10. */
#define TWICE                                                                                      \
    LOG_OF("A", "'08:00:04.000 WARN  [NETWORK] Missed 40% of the heart beats with node B' "        \
                "'08:00:10.000 WARN  [NETWORK] Lost connection to node B' "                        \
                "'18:00:10.000 WARN  [NETWORK] Lost connection to node B' "                        \
                "'18:00:10.600 WARN  [QUORUM] Node 1: Lost quorum (1)'")

Test(import_replay, a_threshold_that_one_incident_shows_holds_for_the_others)
{
    expect_is(TWICE "@ import A_cluster.log --incident 2 --replay --save s.json --quiet && "
                    "jq -c .design.Cluster.SameSubnetThreshold s.json",
              0, "{\"value\":10,\"source\":\"missed heartbeats in the logs\"}\n");
}

Test(import_replay, a_record_of_an_unknown_node_after_a_loss_of_quorum_is_no_second_fault)
{
    expect_is(
        "printf '%s.00000f04::2026/05/04-%s\\n' "
        "00000b20 \"08:00:10.000 ERR   Cluster node 'A' was removed from the active failover "
        "cluster membership.\" "
        "00000a10 \"08:00:15.000 ERR   Cluster node 'B' was removed from the active failover "
        "cluster membership.\" "
        "00000a10 \"08:00:15.000 ERR   Cluster node 'C' was removed from the active failover "
        "cluster membership.\" "
        "00000a10 '08:00:15.002 ERR   The Cluster service is shutting down because quorum was "
        "lost.' "
        "00000c44 '08:00:15.002 WARN  [RHS] Cluster service has terminated.' >all.log && " REPLAY(
            "all.log", ".stepsText"),
        0, "\"Replayed: A is cut off from all networks.\"\n");
}

#define MOVED(seconds)                                                                             \
    "s=\"spid9s      The state of the local availability replica in availability group 'G' has "   \
    "changed from\"; printf '2026-05-04 08:00:%s\\n' \"00.00 $s 'PRIMARY_NORMAL' to "              \
    "'RESOLVING_NORMAL'.\" >A.ERRORLOG; printf '2026-05-04 08:00:%s\\n' \"00.50 $s "               \
    "'RESOLVING_NORMAL' to 'PRIMARY_PENDING'.\" \"" seconds " $s 'PRIMARY_PENDING' to "            \
    "'PRIMARY_NORMAL'.\" >B.ERRORLOG; "

Test(import_replay, inside_means_inside_the_printed_range)
{
#define LAST REPLAY("A.ERRORLOG B.ERRORLOG", "[.outcome, .milestones[-1].verdict]")
    expect_is(MOVED("01.90") LAST, 0, "[\"reproduced\",\"inside\"]\n");
    expect_is(MOVED("03.70") LAST, 0, "[\"reproduced\",\"inside\"]\n");
    expect_is(MOVED("00.60") LAST, 0, "[\"reproduced\",\"near\"]\n");
    expect_is("@ import A.ERRORLOG B.ERRORLOG --replay --save s.json --quiet && "
              "jq -c '[.design.Groups[1].Resources[].ResourceType]' s.json",
              0, "[\"SQL Server Availability Group\"]\n");
}
