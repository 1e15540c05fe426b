/* reports/suite/suite.h: the results of a test suite as text, JSON and formats of build servers. */
#ifndef CS_REPORT_SUITE_H
#define CS_REPORT_SUITE_H

#include "language/paper.h"
#include "reports/story/story.h"

enum cs_outcome {
    CS_OUTCOME_PASSED,
    CS_OUTCOME_FAILED,
    CS_OUTCOME_UNDECIDED, /* nothing failed; something expected could not be decided */
    CS_OUTCOME_ERROR,     /* could not be run: a mistake in a file, or a file that is not there */
    CS_OUTCOME_SKIPPED,   /* selected, but not run any more: --fail-fast, or Ctrl-C */
    CS_OUTCOMES
};

/* "passed" …; static. */
const char *cs_outcome_text(enum cs_outcome outcome);

/* One reason why a test case did not pass. Texts are NULL only where that is documented. */
struct cs_problem {
    const char *kind;          /* "expectation", "rule", "action", "undecided", "nothing-checked",
                                  "golden", "repeat", "limit", "mistake", "file",
                                  "random", "warning", "review", "target", "missing-test" */
    const char *id;            /* of the expectation, rule or action; NULL */
    const char *sentence;      /* what was expected, and what happened instead */
    const char *file;          /* the file that it is about; NULL: unknown */
    uint32_t line;             /* 0: the file as a whole */
    const char *cause;         /* what it began with, in a sentence; NULL: unknown */
    const char *const *causes; /* the steps that led to it, oldest first, a line each */
    size_t n_causes;
    const char *lines;   /* printed as they are, such as a difference; NULL */
    size_t runs;         /* of several runs, those that had it; 0: of one */
    bool counts_runs;    /* its sentence says how many repetitions miss a target */
    const char *same_as; /* the earlier test case that has the same problem; NULL (findings.h) */
};

/* What became of an expectation in one or several runs. */
struct cs_expected {
    const char *id, *clause; /* "e1", "node/A is Up within 1 min of the start" */
    size_t runs, passed, undecided;
    size_t measured;     /* runs of which it is known how long it took */
    cs_time least, most; /* of them */
};

/* Adds "e1 passed in 169 of 200 runs; 46 s to 1 min 32 s". */
void cs_expected_text(const struct cs_expected *expected, struct cs_text *out);

/* Whether the sentence of the problem begins with its id. */
bool cs_problem_says_id(const struct cs_problem *problem);

/* Whether the place of the problem is known and its sentence does not begin with it. */
bool cs_problem_has_place(const struct cs_problem *problem);

/* The result of comparing a run with its golden file. */
enum cs_golden_state {
    CS_GOLDEN_NONE,    /* not compared: changed by a suite, or stopped early */
    CS_GOLDEN_MISSING, /* there is none */
    CS_GOLDEN_SAME,
    CS_GOLDEN_DIFFERS,
    CS_GOLDEN_CREATED, /* by --update */
    CS_GOLDEN_UPDATED, /* by --update */
    CS_GOLDEN_DELETED, /* by --update: it had no scenario */
    CS_GOLDEN_STATES
};

/* "not compared", "missing", "same", "differs", "created", "updated", "deleted";
 * static. */
const char *cs_golden_state_text(enum cs_golden_state state);

struct cs_suite_case {
    const char *name; /* unique in the suite, and the same in every run of it */
    const char *file; /* the scenario's; NULL: there is none */
    const char *title;
    const char *const *tags;
    size_t n_tags;
    enum cs_outcome outcome;
    int exit_status;             /* what the case alone would have ended with */
    const char *skipped_because; /* a clause; NULL: it was not skipped */
    const struct cs_problem *problems;
    size_t n_problems;
    const char *const *warnings; /* about its files, each with its place */
    size_t n_warnings;
    const char *replay; /* the command that runs it alone; NULL: none does */
    const char *group;  /* its name without the random seed, if it runs with several; NULL */
    size_t runs;        /* of which this is the result; 0: one */
    const struct cs_expected *expected; /* NULL unless it runs with several random seeds */
    size_t n_expected;
    uint64_t seed;
    bool stopped_early; /* by the limit of events */
    cs_time took;       /* real time; 0 unless cs_suite.timed */
    bool has_run;       /* the numbers below are known */
    cs_time simulated;
    uint64_t events;
    uint64_t bytes_digest, story_digest;
    size_t expectations, rules; /* how many were met, and passed */
    size_t untested;            /* targets without their failure, beside what was tested */
    const char **accepted;      /* misses of targets that the scenario accepts, as sentences */
    size_t n_accepted;
    bool is_target;      /* the verdict on a target of a design, after all single failures */
    size_t n_left_out;   /* of a review: tests that its suite lacks on purpose */
    const char *finding; /* sentences on what decides that target, or on those tests; NULL */
    const struct cs_case_target {
        const char *text;   /* what it asks for, as a clause, with the file of its design */
        const char *design; /* that file, if the target is the design's; else NULL */
        bool is_tested;
    } *targets; /* only with --require-targets */
    size_t n_targets;
    enum cs_golden_state golden;
    const char *golden_file; /* NULL: not compared */
    const char *golden_diff; /* the difference that --update wrote; NULL */
};

struct cs_suite {
    const char *title;
    const struct cs_suite_case *cases;
    size_t count;
    size_t of[CS_OUTCOMES];
    cs_time simulated;
    uint64_t events;
    size_t found;                  /* test cases before --only, --tag, --shard … */
    const char *shard;             /* "2/5"; NULL: all */
    size_t designs, others, links; /* ignored in folders: designs, other JSON, links to folders */
    size_t golden[CS_GOLDEN_STATES];
    const char *const *orphans; /* golden files without a scenario */
    size_t n_orphans;
    bool timed; /* the real time of each test case was measured */
    bool interrupted;
    bool unwritten; /* an output file could not be written */
    int exit_status;
    const char *overview; /* the results before and after changes, as a JSON object; NULL */
};

/* The title of the scenario; NULL if it only has the name of its file instead. */
const char *cs_suite_title(const struct cs_suite_case *test);

/* Whether something that was found was not run: not chosen, another shard's, or not reached. */
bool cs_suite_is_partial(const struct cs_suite *suite);

/* Counts the outcomes and adds up what the cases did. */
void cs_suite_count(struct cs_suite *suite);

/* A test case: its outcome, name, title, problems and replay command. `width`: columns of the
 * longest name in the suite. */
void cs_suite_case_text(struct cs_paper *paper, const struct cs_suite_case *test, unsigned width);

/* What became of each expectation, of the test cases that ran with several random seeds. */
void cs_suite_seeds_text(struct cs_paper *paper, struct cs_arena *arena,
                         const struct cs_suite *suite);

/* The end of the whole result: amounts, ignored files and the verdict; `brief`: only the verdict.
 */
void cs_suite_summary_text(struct cs_paper *paper, const struct cs_suite *suite, bool brief);

/* The verdict in a sentence: "FAILED: 3 of 239 test cases (1 could not run, 2 failed)". */
void cs_suite_verdict(const struct cs_suite *suite, struct cs_text *out);

/* Files that were ignored, golden files that are missing or new …: empty when there are none. With
 * `important`, without those that every run of a tidy suite has. */
void cs_suite_notes(const struct cs_suite *suite, bool important, struct cs_text *out);

/* The first screen: the verdict, the five worst test cases and a command. `details` is the command
 * that prints everything. */
void cs_suite_screen(struct cs_paper *paper, struct cs_arena *arena, const struct cs_suite *suite,
                     const char *details);

/* The result of tests that were just written: each that fails with its first problems, and the
 * command that runs them all. With `lists_all`, also those that pass. */
void cs_suite_new_screen(struct cs_paper *paper, struct cs_arena *arena,
                         const struct cs_suite *suite, const char *command, bool lists_all);

/* The same as JSON, one object and a newline each. `listed`: a test case of --list. */
void cs_suite_listed_json(struct cs_text *out, const struct cs_suite_case *test);
void cs_suite_case_json(struct cs_text *out, const struct cs_suite_case *test);
void cs_suite_summary_json(struct cs_text *out, const struct cs_suite *suite);

/* The whole suite for build servers. The output is valid whatever a name contains: invalid UTF-8
 * and characters that XML and terminals refuse are written as numbers. Without cs_suite.timed, it
 * has no wall-clock time, so the same suite gives the same bytes.
 *
 * JUnit XML according to junit-10.xsd of the Jenkins xUnit plugin: failed and undecided test cases
 * have a failure, those that could not run an error. */
void cs_suite_junit(struct cs_text *out, const struct cs_suite *suite);

/* All problems of a test case with their causes, and the command that repeats it: lines of text for
 * XML and HTML. */
void cs_suite_reasons(struct cs_text *out, const struct cs_suite_case *test);

/* TAP version 13 (testanything.org), with the problems as YAML below each test. It is also valid as
 * version 14, which Debian's `prove` rejects. */
void cs_suite_tap(struct cs_text *out, const struct cs_suite *suite);

/* Whether cs_suite_junit, or cs_suite_tap, has written this text. */
bool cs_suite_is_own_junit(const char *text);
bool cs_suite_is_own_tap(const char *text);

/* GitHub workflow commands that annotate the line of each problem: errors, and warnings for
 * undecided test cases. Of more than GitHub shows, the last one has the number of the others. */
void cs_suite_github(struct cs_text *out, const struct cs_suite *suite);

/* Adds all problems in GitHub's Markdown, until `out` has `most` bytes. */
void cs_suite_github_summary(struct cs_text *out, const struct cs_suite *suite, size_t most);

/* The chain of causes of a record, oldest first, a line each, at most `most` (3 or more): of a
 * longer chain the first step, the last ones, and how many are left out. The story's arena. */
const char *const *cs_suite_causes(const struct cs_story *story, const struct cs_record *record,
                                   size_t most, size_t *count);

#endif
