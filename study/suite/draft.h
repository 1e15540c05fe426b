/* study/suite/draft.h: a test under construction. tested.c analyses the design, list.c chooses the
 * tests, main_tests.c, crash_tests.c, fault_tests.c and safe_tests.c draft them, and limits.c adds
 * the time limits. */
#ifndef CS_STUDY_SUITE_DRAFT_H
#define CS_STUDY_SUITE_DRAFT_H

#include "scenarios/src/edit/tree.h"
#include "study/suite/tests.h"

/* The time from a fault to its repair. An outage that lasts so long has waited for the repair. */
#define CS_TEST_REPAIR (30 * CS_MINUTE)

/* Observation time after the last action. */
#define CS_TEST_AFTERWARDS (30 * CS_MINUTE)

/* What the documentation promises for the main service. */
enum cs_promise {
    CS_PROMISE_AFTER_WAIT, /* the service returns after the repair, or the cluster's retry */
    CS_PROMISE_RECOVERY,   /* the service recovers automatically, without waiting for either */
    CS_PROMISE_NO_OUTAGE
};

struct cs_test_draft {
    struct cs_edit edit; /* its root is the scenario */
    const struct cs_tested *tested;
    const struct cs_design *design;
    const char *title, *description, *cites;
    enum cs_promise promise;
    cs_time last;            /* the time of the last action, or of the cluster's retry */
    cs_time wait;            /* an outage's fixed wait for a repair or retry; gets no margin */
    bool is_of_recorders;    /* recording is the main service */
    bool is_without_targets; /* targets don't apply: the test shows a limit or a mistake */
    const bool *is_spared;   /* by role: the fault doesn't reach it, so it stays; NULL: none */
    bool takes_slowest;      /* the test judges a repetition with a long outage */
};

/* Add an action or an expectation, in the format of cs_edit_add. A "within" of "0s" is a
 * placeholder that limits.c replaces. */
#define CS_DO(draft, ...)         CS_DRAFT_ADD(draft, "actions", __VA_ARGS__)
#define CS_EXPECT(draft, ...)     CS_DRAFT_ADD(draft, "expect", __VA_ARGS__)
#define CS_DRAFT_ADD(draft, ...)  cs_edit_add(&(draft)->edit, (draft)->edit.root, __VA_ARGS__)
#define CS_DRAFT_TEXT(draft, ...) cs_arena_printf((draft)->edit.arena, __VA_ARGS__)

/* Adds the members of `object`, which must be valid JSON, to an action. */
void cs_draft_copy(struct cs_test_draft *draft, cJSON *action, const char *object);

/* Format a duration: "30m" for the scenario, and "30 min" for people. */
const char *cs_draft_time(const struct cs_test_draft *draft, cs_time time);
const char *cs_draft_span(const struct cs_test_draft *draft, cs_time time);

/* The JSON member that names a machine in an action ("node" or "computer"), and the machine's name.
 * `machine` is a node's index, or n_nodes + a computer's index. */
const char *cs_machine_member(const struct cs_design *design, int machine);
const char *cs_machine_called(const struct cs_design *design, int machine);

/* Add and return an action on the machine: "fault" at CS_FIRST_FAULT, or "repair" CS_TEST_REPAIR
 * later. */
cJSON *cs_draft_fault(struct cs_test_draft *draft, enum cs_verb_id verb, int machine);
cJSON *cs_draft_repair(struct cs_test_draft *draft, enum cs_verb_id verb, int machine);

/* After the repair, an operator starts the roles that have failed. */
void cs_draft_operator(struct cs_test_draft *draft);

/* Whether the role is meant to fail over automatically. If such a role can't, the design has a flaw
 * that a test must show. */
bool cs_must_move(const struct cs_tested *tested, int role);

/* Adds expectations that the machine's roles fail over after the action `after`, as far as the
 * architecture provides for that, and sets the promise. Returns whether any failover is
 * expected. */
bool cs_draft_takeover(struct cs_test_draft *draft, int machine, const char *after);

/* The automatic failover partner (a node) of the role's availability group; CS_NONE: none. */
int cs_automatic_partner(const struct cs_design *design, int role);

/* The first disk with a database, else a disk of the main role or of SQL Server's role; CS_NONE. */
int cs_main_disk(const struct cs_tested *tested);

/* The computer whose volume has the databases; CS_NONE. */
int cs_database_computer(const struct cs_design *design);

static inline bool cs_is_tested_role(const struct cs_group *group)
{
    return !group->is_core && !group->planned && group->n_resources > 0;
}

static inline bool cs_is_hang(enum cs_verb_id verb)
{
    return verb == CS_V_HANG_SERVICE || verb == CS_V_HANG_COMPONENT;
}

/* Whether the computer runs the Management Server or SQL Server, and so has a test of its own. */
bool cs_is_main_computer(const struct cs_design *design, int computer);

/* Whether the component is a recording server on a computer, with a standby of this kind. */
static inline bool cs_is_tested_recorder(const struct cs_component *it, bool is_hot)
{
    return it->type == CS_C_RECORDING_SERVER && it->computer != CS_NONE &&
           it->recorder.n_standbys > 0 && (it->recorder.hot_standby != CS_NONE) == is_hot;
}

/* Whether the restore test destroys this database: it has backups, and the design doesn't rule out
 * its corruption. */
bool cs_is_restored_in_test(const struct cs_design *design, int database);

/* Whether a test can reach the design's failover limit with few enough crashes. The design must
 * have such a limit. */
bool cs_can_reach_failover_limit(const struct cs_tested *tested);

/* Sorts computer indices by name, so that the order in the design doesn't affect the tests. */
void cs_sort_computers(const struct cs_design *design, int *computers, int count);

void cs_draft_restart(struct cs_test_draft *draft);
void cs_draft_disk(struct cs_test_draft *draft);
void cs_draft_crashes(struct cs_test_draft *draft);
void cs_draft_failover_limit(struct cs_test_draft *draft);
void cs_draft_second_crash(struct cs_test_draft *draft, int resource);
void cs_draft_restore(struct cs_test_draft *draft);
void cs_draft_configurator(struct cs_test_draft *draft);
void cs_draft_unpaused(struct cs_test_draft *draft);

void cs_draft_safe_test(struct cs_test_draft *draft, const struct cs_safe_test *safe);

/* Whether the test's only fault is the step of the acceptance test `safe`, so that it can replace
 * that test. */
bool cs_test_stands_for(const struct cs_tested *tested, const struct cs_design_test *test,
                        const struct cs_safe_test *safe);

/* Drafts any test. */
void cs_draft_test(struct cs_test_draft *draft, const struct cs_design_test *test);

#endif
