/* cli/faults/option.h: the option --fault of `run`. */
#ifndef CS_CLI_FAULTS_OPTION_H
#define CS_CLI_FAULTS_OPTION_H

#include "cli/cli.h"

/* The scenario that the options --fault ask for, with the design at `path`, as the text of a file
 * in the same folder. False after messages; then *status is the exit status. */
CS_MUST_USE bool cs_fault_scenario(const struct cs_args *args, struct cs_arena *arena,
                                   const char *path, struct cs_text *out, int *status);

#endif
