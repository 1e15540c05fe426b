/* cli/input.h: the design or scenario that a command names, with --set and --target applied. */
#ifndef CS_CLI_INPUT_H
#define CS_CLI_INPUT_H

#include "cli/cli.h"
#include "scenarios/src/reader/source.h"

/* Reads the file at `path`. Call cs_targets_check first. The source is the arena's. */
const struct cs_source *cs_open_input(const struct cs_args *args, struct cs_arena *arena,
                                      const char *path, enum cs_source_type type);

/* The same for a command that adds faults: a design, or a scenario for its design and changes. */
const struct cs_source *cs_open_for_faults(const struct cs_args *args, struct cs_arena *arena,
                                           const char *path);

/* The source's scenario; its warnings are noted (cli/warnings.h). NULL after messages; then
 * *status is the exit status. */
[[nodiscard]] const struct cs_scenario *
cs_input_scenario(struct cs_arena *arena, const struct cs_source *source, int *status);

/* The date of a design review: --date if that is like 2027-01-10, or else today. NULL if the clock
 * can't be read. */
const char *cs_review_date(const struct cs_args *args);

#endif
