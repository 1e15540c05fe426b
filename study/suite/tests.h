/* study/suite/tests.h: the regression tests that a design needs, as scenarios for `init suite` and
 * `init scenario`.
 *
 * What must happen in a test follows from the design's architecture and the documentation of
 * Microsoft and Milestone. Only the time limits come from simulating the design. */
#ifndef CS_STUDY_SUITE_TESTS_H
#define CS_STUDY_SUITE_TESTS_H

#include "study/acceptance/safe_tests.h"
#include "study/batch.h"
#include "study/faults/catalogue.h"

/* The first five are the main tests. */
enum cs_test_kind {
    CS_TEST_RESTART,
    CS_TEST_DISK,
    CS_TEST_CRASHES,
    CS_TEST_CONFIGURATOR,
    CS_TEST_UNPAUSED,
    CS_TEST_LIMIT,   /* reaches the failover limit, or a pair's restart limit */
    CS_TEST_RESTORE, /* of all databases that have backups */
    CS_TEST_MOVE,    /* the planned move in `failure` */
    CS_TEST_DRAIN,
    CS_TEST_POWER_LOSS, /* of the machine `subject`: a node, or n_nodes + a computer */
    CS_TEST_SPARES,
    CS_TEST_NETWORK, /* of the network `subject` */
    CS_TEST_WITNESS,
    CS_TEST_SERVICE_CRASH, /* of the resource `subject` */
    CS_TEST_SECOND_CRASH,  /* of the resource `subject` */
    CS_TEST_PAIR_CRASH,    /* of the component `subject` on a pair; CS_NONE: of SQL Server */
    CS_TEST_RECORDER, /* of the servers with a hot standby if `subject` is 1, else of the others */
    CS_TEST_LONE_RECORDER, /* of the component `subject`, which has a target and no standby */
    CS_TEST_SURVIVED,      /* of a `failure` against which the design has a spare part */
    CS_TEST_SAFE,          /* the acceptance test `safe`, if no other test covers it */
    CS_TEST_STORAGE,       /* only for `init scenario`, not in a suite */
    CS_TEST_CATALOGUE      /* of any other `failure` in the catalogue */
};

struct cs_design_test {
    enum cs_test_kind kind;
    int subject;
    const char *name;                 /* file name without ".json"; unique in any letter case */
    const struct cs_failure *failure; /* of CS_TEST_MOVE, CS_TEST_SURVIVED and CS_TEST_CATALOGUE */
    const struct cs_safe_test *safe;  /* the acceptance test that this test covers; may be NULL */
};

/* The most servers, and recording servers, that fail in one test, one after the other.
 * CS_TEST_SERVERS also limits the number of fault domains that get a test. */
enum { CS_TEST_SERVERS = 8, CS_TEST_RECORDERS = 32 };

/* What the tests of a design are about. Members are CS_NONE where the design has no such thing. */
struct cs_tested {
    const struct cs_design *design;
    int role;     /* of the Management Server, else of SQL Server, else the first */
    int program;  /* the main resource of that role */
    int sql_role; /* of a failover cluster instance, or of the first availability group */
    int server;   /* the machine that runs that role, or else the Management Server or SQL Server */
    int *owners;  /* by role: its node when a run begins */
    const char *service_kind, *service; /* the main service: "client", "Log in"; may be NULL */
    bool has_client[CS_CLIENT_TYPES];
    int spares[CS_TEST_SERVERS], n_spares; /* other computers, whose loss interrupts no service */
    /* Failures of redundant parts or fault domains, and hangs, after which the main service
     * recovers automatically. */
    const struct cs_failure **survived;
    int n_survived, n_places; /* length of `survived`; fault domain failures among them */
    /* Failures of a room or site that the nodes elsewhere are meant to survive, but don't, and that
     * of the disk with the transaction logs. */
    const struct cs_failure **fatal;
    int n_fatal;
    const struct cs_failure
        *move;           /* the planned move of that role, or a pair's swap; may be NULL */
    bool survives_array; /* the other array of a mirror takes over by itself */
};

/* The `role` that cs_tested_of would find, without any simulation. */
int cs_tested_role(const struct cs_design *design);

/* Analyses the design by simulating it. The arena owns the result, which refers to the design. */
const struct cs_tested *cs_tested_of(struct cs_arena *arena, const struct cs_design *design);

struct cs_design_tests {
    struct cs_design_test *list; /* the arena's; the main tests first */
    size_t count;
};

/* The tests that fit the design. Their number doesn't grow with the number of recording servers. */
struct cs_design_tests cs_design_tests(struct cs_arena *arena, const struct cs_tested *tested);

/* The words for `init scenario --fault` that don't depend on the design. */
enum { CS_TEST_WORDS = 8 };
extern const char *const cs_test_words[CS_TEST_WORDS];

/* Fills *test for cs_test_words[word]. Returns what the design lacks for that test, such as "shared
 * storage"; NULL: nothing. */
const char *cs_test_for_word(const struct cs_tested *tested, int word, struct cs_design_test *test);

/* The parts of a test's file that the caller provides. Texts are JSON values. */
struct cs_test_file {
    const char *design;  /* the whole design */
    const char *path;    /* the design's path, without quotes; NULL: embed `design` */
    const char *schema;  /* without quotes; NULL: none */
    const char *targets; /* of the scenario; NULL: none */
};

/* A time limit is the longest time in CS_TEST_RUNS runs, plus this margin. */
enum { CS_TEST_RUNS = 100, CS_TEST_MARGIN_PERCENT = 20 };

/* The most events of a run, unless the user says otherwise. */
enum { CS_TEST_EVENTS = 1000000 };

enum cs_test_end { CS_TEST_WRITTEN, CS_TEST_INTERRUPTED, CS_TEST_REFUSED };

/* Appends the test's scenario to `out` as formatted JSON. With CS_TEST_REFUSED, the test exceeds a
 * limit of the scenario format, and `out` gets the reason instead. */
[[nodiscard]] enum cs_test_end cs_test_write(const struct cs_tested *tested,
                                             const struct cs_design_test *test,
                                             const struct cs_test_file *file,
                                             const struct cs_workers *workers, struct cs_text *out);

#endif
