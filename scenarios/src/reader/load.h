/* scenarios/src/reader/load.h: loads a design or scenario once. For variants of one, see
 * source.h. */
#ifndef CS_LOAD_H
#define CS_LOAD_H

#include "models/design/design.h"
#include "scenarios/src/reader/diag.h"

struct cs_review;

/* Options of a load; NULL for none. */
struct cs_load_options {
    const char *const *sets; /* overrides, "PATH=VALUE", as in --set */
    size_t n_sets;
    const char *const *set_places; /* what messages call each; NULL: "--set 1" and so on */
    const char *const *rules; /* the ids of the oracle's rules; NULL: any id will do */
    size_t n_rules;
    bool regular;             /* read regular files only, so that a pipe cannot block */
    bool closed;              /* open no other file: the scenario must contain its design */
    bool is_as_found;         /* start from each "State" of the design, and not repaired */
    const char *warns_as_of; /* a date: warn of what has expired by then, but not in the run */
    const char *today;        /* the date of a review, such as "2027-01-10"; NULL: 2026-01-01 */
    struct cs_review *review; /* also review the design (scenarios/src/check/check.h); NULL: no */
};

/* Loads the scenario at `path` ("-": standard input) with its design, checks everything, and
 * completes the design (cs_design_complete). The result and all its texts are `arena`'s. On any
 * error NULL, with the reasons in `diags`; see cs_diags_exit_status. */
[[nodiscard]] const struct cs_scenario *cs_scenario_load(struct cs_arena *arena, const char *path,
                                                       const struct cs_load_options *options,
                                                       struct cs_diags *diags);

/* The same for a design alone. */
[[nodiscard]] const struct cs_design *cs_design_load(struct cs_arena *arena, const char *path,
                                                   const struct cs_load_options *options,
                                                   struct cs_diags *diags);

/* Loads a file that may be either: what has "actions", "design", "until" or "expect" at its top is
 * a scenario. Sets one of the two (for a scenario both); false on any error. */
[[nodiscard]] bool cs_any_load(struct cs_arena *arena, const char *path,
                             const struct cs_load_options *options, struct cs_diags *diags,
                             const struct cs_scenario **scenario, const struct cs_design **design);

/* The same from `length` bytes in memory; `file` stands in the messages, and relative file names
 * in a scenario count from its folder. */
[[nodiscard]] const struct cs_scenario *cs_scenario_read(struct cs_arena *arena, const char *file,
                                                       const char *bytes, size_t length,
                                                       const struct cs_load_options *options,
                                                       struct cs_diags *diags);
[[nodiscard]] const struct cs_design *cs_design_read(struct cs_arena *arena, const char *file,
                                                   const char *bytes, size_t length,
                                                   const struct cs_load_options *options,
                                                   struct cs_diags *diags);

/* Reports that the JSON file at `path` could not be read; `fault` is what cs_file_read returned. */
void cs_diags_unread(struct cs_diags *diags, const char *path, const char *fault);

/* Whether a run.begin is in the first line, as in a trace. */
bool cs_looks_like_trace(const char *bytes, size_t length);

#endif
