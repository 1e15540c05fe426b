/* tests/models/fault_domains_test.c: what a domain switches off and on, and faults that overlap. */
#include <criterion/criterion.h>
#include <string.h>

#include "models/cluster/storage.h"
#include "tests/models/outline.h"

#define NODE DOMAINS("") NODE_IN("N1", "R")
#define COMPUTER                                                                                   \
    DOMAINS("") ", 'Computers': [{'Name': 'Other'}, {'Name': 'PC', 'FaultDomain': 'A'}]"
#define SLOW_STORAGE DOMAINS("") ", 'Storage.FaultDomain': 'A', 'Storage.StartTime': '60s'"
#define STORAGE      DOMAINS("") ", 'Storage.FaultDomain': 'A', 'Storage.StartTime': '0s'"
#define WITNESS      DOMAINS("") ", " SHARE ", 'FaultDomain': 'A'}"
#define ON_PC        COMPUTER ", " SHARE ", 'SharePath': '\\\\\\\\PC\\\\W'"
#define FAIL         "100 FailDomain domain:A"
#define REPAIR       "300 RepairDomain domain:A"

Test(fault_domains, machines_follow_the_power_of_all_domains_around_them)
{
    static const struct cs_outline_case cases[] = {
        {"all in it, and nothing else",
         NODE NODE_IN("N2", "B") NODE_IN("N3", "S1") COMPUTER_IN("A"), FAIL ", " REPAIR,
         "100 FailDomain A, PowerLoss N1<A, PowerLoss PC<A; "
         "300 RepairDomain A, PowerOn N1<A, PowerOn PC<A"},
        {"the inner one returns first", NODE,
         "100 FailDomain domain:R, 110 FailDomain domain:S1, 120 RepairDomain domain:R, "
         "130 RepairDomain domain:S1",
         "100 FailDomain R, PowerLoss N1<R; 110 FailDomain S1; 120 RepairDomain R; "
         "130 RepairDomain S1, PowerOn N1<S1"},
        {"the outer one returns first", NODE, FAIL ", 110 FailDomain domain:R, " REPAIR,
         "100 FailDomain A, PowerLoss N1<A; 110 FailDomain R; 300 RepairDomain A"},
        {"twice", NODE, "50 RepairDomain domain:A, " FAIL ", " FAIL,
         "50 refused; 100 FailDomain A, PowerLoss N1<A, refused"},
        {"back at the same instant", NODE, FAIL ", 100 RepairDomain domain:A",
         "100 FailDomain A, PowerLoss N1<A, RepairDomain A, PowerOn N1<A"},
    };
    cs_outline_expect("three-nodes", nullptr, cases, CS_LEN(cases));
}

/* The same for a node and a computer. */
#define OVERLAPS(changes, member, name)                                                            \
    {name " was off before", changes, "50 PowerLoss " member ", " FAIL ", " REPAIR,                \
     "50 PowerLoss " name "; 100 FailDomain A; 300 RepairDomain A"},                               \
        {name " is repaired in the dark", changes,                                                 \
         "50 PowerLoss " member ", " FAIL ", 150 PowerLoss " member ", 200 PowerOn " member        \
         ", " REPAIR,                                                                              \
         "50 PowerLoss " name "; 100 FailDomain A; 150 refused; 200 deferred; "                    \
         "300 RepairDomain A, PowerOn " name "<A"},                                                \
        {name " fails in the dark", changes,                                                       \
         FAIL ", 150 PowerOn " member ", 200 PowerLoss " member ", " REPAIR                        \
              ", 400 PowerOn " member,                                                             \
         "100 FailDomain A, PowerLoss " name "<A; 150 refused; 200 deferred; 300 RepairDomain A; " \
         "400 PowerOn " name},                                                                     \
        {name " fails with the room", changes, "100 PowerLoss " member ", " FAIL ", " REPAIR,      \
         "100 PowerLoss " name ", FailDomain A; 300 RepairDomain A"},                              \
        {name " is switched on as the room fails", changes,                                        \
         "50 PowerLoss " member ", 100 PowerOn " member ", " FAIL ", " REPAIR,                     \
         "50 PowerLoss " name "; 100 PowerOn " name ", FailDomain A, PowerLoss " name "<A; "       \
         "300 RepairDomain A, PowerOn " name "<A"},                                                \
        {name " fails as the room returns", changes, FAIL ", " REPAIR ", 300 PowerLoss " member,   \
         "100 FailDomain A, PowerLoss " name "<A; 300 RepairDomain A, PowerOn " name               \
         "<A, PowerLoss " name},                                                                   \
        {name " is being shut down", changes, "95 Stop-Computer " member ", " FAIL ", " REPAIR,    \
         "100 FailDomain A, PowerLoss " name "<A; 300 RepairDomain A"},                            \
        {name " is about to be", changes, "100 Stop-Computer " member ", " FAIL ", " REPAIR,       \
         "100 FailDomain A, PowerLoss " name "<A; 300 RepairDomain A"},                            \
        {name " is being restarted", changes, "95 Restart-Computer " member ", " FAIL ", " REPAIR, \
         "100 FailDomain A, PowerLoss " name "<A; 300 RepairDomain A, PowerOn " name "<A"}

Test(fault_domains, a_machine_returns_when_its_own_fault_and_that_of_its_room_are_over)
{
    static const struct cs_outline_case cases[] = {
        OVERLAPS(NODE, "node:N1", "N1"),
        OVERLAPS(COMPUTER, "computer:PC", "PC"),
        {"a node without its service is about to be shut down", NODE,
         "10 Stop-ClusterNode node:N1, 100 Stop-Computer node:N1, " FAIL ", " REPAIR,
         "100 FailDomain A, PowerLoss N1<A; 300 RepairDomain A"},
        {"and is being shut down", NODE,
         "10 Stop-ClusterNode node:N1, 95 Stop-Computer node:N1, " FAIL ", " REPAIR,
         "100 FailDomain A, PowerLoss N1<A; 300 RepairDomain A"},
    };
    cs_outline_expect("three-nodes", nullptr, cases, CS_LEN(cases));
}

Test(fault_domains, a_machine_that_is_switched_on_as_its_room_fails_stays_off)
{
    static const struct cs_outline_case node = {"node", NODE,
                                                "50 PowerLoss node:N1, 100 PowerOn node:N1, " FAIL,
                                                "50 PowerLoss N1, N1=Off; 100 PowerOn N1, "
                                                "FailDomain A, N1=Booting, PowerLoss N1<A, N1=Off"};
    static const struct cs_outline_case computer = {
        "computer", COMPUTER, "50 PowerLoss computer:PC, 100 PowerOn computer:PC, " FAIL,
        "50 PowerLoss PC, PC=Off; 100 PowerOn PC, FailDomain A, PC=Booting, PowerLoss PC<A, "
        "PC=Off"};
    cs_outline_expect("three-nodes", "host/N1", &node, 1);
    cs_outline_expect("three-nodes", "computer/PC", &computer, 1);
}

Test(fault_domains, storage_and_share_return_when_both_faults_are_over)
{
    static const struct cs_outline_case cases[] = {
        {"storage", STORAGE, FAIL ", 200 RepairStorage, " REPAIR,
         "100 FailDomain A, FailStorage Array<A; 200 refused; "
         "300 RepairDomain A, RepairStorage Array<A"},
        {"it needs time to start", SLOW_STORAGE, FAIL ", " REPAIR,
         "100 FailDomain A, FailStorage Array<A; 300 RepairDomain A; 360 RepairStorage Array<A"},
        {"it loses power while it starts", SLOW_STORAGE,
         FAIL ", " REPAIR ", 330 FailDomain domain:A, 400 RepairDomain domain:A",
         "100 FailDomain A, FailStorage Array<A; 300 RepairDomain A; 330 FailDomain A; "
         "400 RepairDomain A; 460 RepairStorage Array<A"},
        {"repaired in the dark", STORAGE, "50 FailStorage, " FAIL ", 200 RepairStorage, " REPAIR,
         "50 FailStorage Array; 100 FailDomain A; 200 deferred; "
         "300 RepairDomain A, RepairStorage Array<A"},
        {"fails in the dark", STORAGE, FAIL ", 200 FailStorage, " REPAIR ", 400 RepairStorage",
         "100 FailDomain A, FailStorage Array<A; 200 deferred; 300 RepairDomain A; "
         "400 RepairStorage Array"},
        {"share", WITNESS, FAIL ", " REPAIR,
         "100 FailDomain A, FailWitness File Share Witness<A; "
         "300 RepairDomain A, RepairWitness File Share Witness<A"},
        {"share fails in the dark", WITNESS, FAIL ", 200 FailWitness, " REPAIR,
         "100 FailDomain A, FailWitness File Share Witness<A; 200 deferred; 300 RepairDomain A"},
        {"all of them", STORAGE NODE_IN("N1", "A") ", " SHARE ", 'FaultDomain': 'A'}", FAIL,
         "100 FailDomain A, PowerLoss N1<A, FailStorage Array<A, FailWitness File Share Witness<A"},
        {"and back", STORAGE NODE_IN("N1", "A"), FAIL ", " REPAIR,
         "100 FailDomain A, PowerLoss N1<A, FailStorage Array<A; "
         "300 RepairDomain A, RepairStorage Array<A, PowerOn N1<A"},
        {"share of a machine", ON_PC "}", FAIL, "100 FailDomain A, PowerLoss PC<A"},
        {"and in a domain of its own", ON_PC ", 'FaultDomain': 'C'}", "100 FailDomain domain:C",
         "100 FailDomain C, FailWitness File Share Witness<C"},
    };
    cs_outline_expect("three-nodes", nullptr, cases, CS_LEN(cases));
}

Test(fault_domains, a_single_machine_is_in_its_domain)
{
    static const struct cs_outline_case alone = {
        "alone",
        DOMAINS("") ", 'Nodes': [{'Name': 'N1', 'FaultDomain': 'A'}], 'Storage.FaultDomain': 'B'",
        "50 CutLink domain:A, " FAIL ", 200 PowerLoss node:N1",
        "50 CutLink A; 100 FailDomain A, PowerLoss N1<A; 200 deferred"};
    cs_outline_expect("three-nodes", nullptr, &alone, 1);
    struct cs_arena *arena = cs_arena_new((size_t)1 << 28);
    cr_expect_not(cs_path_up(cs_outline_world(arena, alone.changes, "50 CutLink domain:A"), 0, 0));
    cs_arena_free(arena);
}

Test(fault_domains, nothing_reacts_before_all_in_the_room_is_off)
{
    struct cs_arena *arena = cs_arena_new((size_t)1 << 28);
    const struct cs_trace *trace = cs_test_run(
        arena,
        cs_outline_scenario(arena, "three-nodes", STORAGE NODE_IN("N1", "A") NODE_IN("N2", "A"),
                            FAIL),
        nullptr);
    size_t last_fault = 0;
    size_t first_reaction = trace->count;
    int detected = 0;
    for (size_t i = 0; i < trace->count; i++) {
        const struct cs_record *r = &trace->records[i];
        bool reacts = r->kind == CS_KIND_STATE && r->t_us > 0 &&
                      strncmp(r->subject, "host/", 5) != 0;
        last_fault = r->kind == CS_KIND_FAULT ? i : last_fault;
        first_reaction = reacts && i < first_reaction ? i : first_reaction;
        if (r->kind == CS_KIND_DETECT && strcmp(r->what, "heartbeat") == 0) {
            const struct cs_record *cause = &trace->records[r->cause - 1];
            cr_expect_str_eq(cause->subject + strlen("host/"), r->object + strlen("node/"));
            detected++;
        }
    }
    cr_expect_lt(last_fault, first_reaction);
    cr_expect_gt(detected, 0);
    cs_arena_free(arena);
}
