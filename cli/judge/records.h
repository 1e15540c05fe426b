/* cli/judge/records.h: `judge` for the records of drills. */
#ifndef CS_CLI_JUDGE_RECORDS_H
#define CS_CLI_JUDGE_RECORDS_H

#include "cli/cli.h"

/* Judges all operands, of which the first has these bytes; they are freed. Prints the results, and
 * writes the files that the options ask for. Returns the exit status. */
int cs_judge_records(const struct cs_args *args, struct cs_text *first);

/* Says that one of several files is not a record. Returns CS_EXIT_USAGE. */
int cs_judge_refuse_other(const struct cs_args *args, const char *name);

#endif
