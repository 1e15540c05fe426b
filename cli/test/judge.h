/* cli/test/judge.h: decides whether a test case of `test` passes, and words its problems.
 * Texts are in the arena of the run. */
#ifndef CS_CLI_TEST_JUDGE_H
#define CS_CLI_TEST_JUDGE_H

#include "models/run.h"
#include "oracle/verdict.h"
#include "reports/suite/suite.h"
#include "scenarios/src/reader/suite.h"
#include "vocabulary/exit_status.h"

/* A test case: a scenario, and how to run it. */
struct cs_planned {
    const char *name; /* unique, also as it is printed; depends on the paths alone */
    const char
        *file; /* the scenario's; of a suite with errors or an orphaned golden file, its own */
    const char *suite;    /* the suite that it belongs to; NULL */
    const char *scenario; /* of a suite's test case: the name that its scenario has alone; NULL */
    const char *design;   /* the file that it names; NULL: none, or unknown */
    const char *title;    /* NULL: none, or unknown */
    const char *const *tags;
    size_t n_tags;
    const char *const *sets; /* as --set has them */
    size_t n_sets;
    const char *group; /* its name without the random seed, if the suite has several; NULL */
    bool has_seed;     /* not the scenario's own */
    uint64_t seed;
    const struct cs_diags *mistakes;   /* why it cannot run, if that is known already; NULL */
    bool is_suite;                     /* the errors are those of the suite, or of its paths */
    bool is_review;                    /* no scenario, but the review of `design` */
    struct cs_left_out_tests left_out; /* of a review */
    bool is_target;                    /* a review of one target, the limit at this place */
    size_t target_limit;
    const struct cs_suite_case *judged; /* its result, from cs_review_judge_targets */
    bool is_story;                      /* a golden file without a scenario */
};

/* Options for all test cases; read-only, shared by all threads. */
struct cs_case_rules {
    const char *const *rules; /* the ids of the oracle's rules */
    size_t n_rules;
    const char *today;   /* the date of design reviews */
    uint64_t max_events; /* a run with more events fails */
    cs_time max_time;    /* a longer scenario fails; 0: no limit */
    uint64_t seeds;  /* runs of each test case with the random seeds 1, 2, 3 …; 0: one, its own */
    uint64_t repeat; /* runs of each test case; their traces must be equal */
    bool update;     /* write golden files that are missing or differ, instead of failing */
    bool require_golden;  /* a test case without a golden file fails */
    bool require_targets; /* results list their targets */
    bool strict;          /* a test case with a warning fails */
    const char *options;  /* these options as on the command line, each after a blank */
};

/* A test case while it runs. */
struct cs_running {
    struct cs_arena *arena;
    const struct cs_planned *planned;
    const struct cs_case_rules *rules;
    const struct cs_scenario *scenario;
    const struct cs_trace *trace;
    const struct cs_story *story;
    bool is_regular; /* `run` would tell a typical repetition in place of this one */
    struct cs_suite_case *result;
    struct cs_problem *problems;
    size_t room;
};

struct cs_problem *cs_case_add_problem(struct cs_running *run, const char *kind,
                                       const char *sentence);

/* Adds what led to the record with this number. */
void cs_case_add_causes(struct cs_running *run, struct cs_problem *problem, uint64_t seq);

void cs_case_fail(struct cs_running *run, enum cs_outcome outcome, int exit_status);

/* Adds a warning. With `strict`, it is a problem, too. */
void cs_case_warn(struct cs_running *run, const char *warning);

/* Fails the test case if its scenario lasts longer than the rules allow. */
bool cs_case_is_too_long(struct cs_running *run);

/* Sets the outcome and the problems from the run's trace. `design_file` names the design of its
 * targets. */
void cs_case_judge(struct cs_running *run, const struct cs_run_summary *summary,
                   const char *design_file);

/* The warning about the scenario's expectation with this place, as a line in `arena`; else NULL. A
 * target that was not tested has one if the scenario's own file sets it. */
const char *cs_warning_of_verdict(struct cs_arena *arena, const struct cs_scenario *scenario,
                                  const struct cs_judgement *judgement, size_t place);

#endif
