/* cli/test/plan.h: finds the test cases below paths, and selects among them. */
#ifndef CS_PLAN_H
#define CS_PLAN_H

#include "cli/test/judge.h"

/* Files that are ignored in folders. */
enum cs_met_kind { CS_MET_DESIGN, CS_MET_OTHER, CS_MET_LINK, CS_MET_STORY, CS_MET_KINDS };

struct cs_met {
    const char *file;
    enum cs_met_kind kind;
};

struct cs_plan {
    struct cs_arena *arena;
    const char *const *rules; /* the ids of the oracle's rules */
    size_t n_rules;
    struct cs_planned *cases; /* by name, bytes compared */
    size_t count, room;
    struct cs_met *met; /* by file */
    size_t n_met, met_room;
    size_t of[CS_MET_KINDS]; /* of each kind; counted by cs_plan_sort */
    bool in_suite;           /* the search of a suite: other suites are ignored */
    bool with_stories;       /* each golden file without a scenario is a test case that fails */
    bool guards_renames;     /* no choice of files, names or tags hides that of a renamed test */
};

/* Selects test cases. A pattern matches the whole name, or its part after the last slash. A test
 * case of a suite also has the name of its scenario. A pattern that matches nothing may leave out
 * folders before that slash. */
struct cs_choice {
    const char *const *only, *const *skip, *const *tags, *const *skip_tags;
    size_t n_only, n_skip, n_tags, n_skip_tags;
    uint64_t shard, shards; /* 1 … shards; 0: all */
};

/* Adds the scenarios at `path`: a file, or all below a folder, names that begin with a point left
 * out, and the cases of a suite. Returns an exit status: other than 0 when the path is nothing that
 * can be tested; then `why` has a sentence. A file in a folder that is broken becomes a case:
 * running it says what is wrong. */
[[nodiscard]] int cs_plan_add(struct cs_plan *plan, const char *path, struct cs_text *why);

/* Adds the golden files without a scenario in the folders of the test cases, also if a scenario was
 * named alone or by a suite. Call after the last cs_plan_add. */
void cs_plan_add_orphans(struct cs_plan *plan);

/* The golden file of the test case's scenario, which need not exist; NULL: it has no scenario. */
const char *cs_plan_golden(struct cs_arena *arena, const struct cs_planned *test);

/* Puts the cases in order, each once, and counts what was met. Call after the last cs_plan_add. */
void cs_plan_sort(struct cs_plan *plan);

/* Keeps one test case of those that differ in their random seed alone. */
void cs_plan_drop_seeds(struct cs_plan *plan);

/* Drops the test cases that are not selected. False, with a sentence, when a pattern or tag of
 * --only or --tag matches nothing, or no test case is left: a run without tests must not look like
 * a success. Only a shard may be empty: the others have the tests. A --skip or --skip-tag that
 * matches nothing is a line in `doubts`. */
[[nodiscard]] bool cs_plan_choose(struct cs_plan *plan, const struct cs_choice *choice,
                                  struct cs_text *why, struct cs_text *doubts);

/* The input that writing to `file` would overwrite: a scenario, a suite, a design, a golden file;
 * NULL when there is none. */
const char *cs_plan_reads(const struct cs_plan *plan, const char *file);

/* The design that the scenario `file` names, as seen from where the program runs; NULL. */
const char *cs_plan_design(struct cs_arena *arena, const char *file, const char *design);

/* Whether `text` matches the pattern: * is any characters, ? is one. */
bool cs_glob(const char *pattern, const char *text);

/* The golden file of the scenario `file`: golden/NAME.story beside it. */
const char *cs_golden_path(struct cs_arena *arena, const char *file);

#endif
