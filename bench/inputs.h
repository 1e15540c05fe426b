/* bench/inputs.h: designs and scenarios of any size, and what the program needs for them. */
#ifndef CS_BENCH_INPUTS_H
#define CS_BENCH_INPUTS_H

#include "sim/base/text.h"

/* Prints an input, for `clustersim-bench --input KIND SIZE`. The kinds:
 *   servers    a design of the template xprotect with so many recording servers
 *   recorders  the same with two standbys, and limits for log-in and recording
 *   nodes      a design of the template generic with so many nodes
 *   roles      the same with two nodes and so many roles, each with a limit
 *   databases  a design of the template sql with so many databases, and a limit
 *   moves      a scenario that moves a role so many times
 * False, after a message, when there is no such input. */
bool cs_bench_print_input(const char *kind, unsigned size);

/* Writes the input to a file. `program` makes its template. False after a message. */
bool cs_bench_save_input(const char *program, const char *kind, unsigned size, const char *path);

/* What one process of clustersim took. */
struct cs_bench_cost {
    double milliseconds, processor_ms;
    double megabytes; /* at the peak */
};

/* Runs clustersim with `arguments`, which end with NULL; the input is its standard input. What it
 * prints is added to `output`, which may be NULL. False, after a message, when it failed. The kind
 * "file" has no input: the arguments name a design, which may miss its targets. With
 * "program", the first argument is the program to run in that way. */
bool cs_bench_measure(const char *kind, unsigned size, const char *const *arguments,
                      struct cs_bench_cost *cost, struct cs_text *output);

/* The cost of the fastest of some runs with the kind "file". False as cs_bench_measure. */
bool cs_bench_best_of(int repeats, const char *const *arguments, struct cs_bench_cost *best);

/* Creates an empty temporary file, which the caller removes. False after a message. */
enum { CS_BENCH_PATH_BYTES = 4096 };
bool cs_bench_temporary(char path[static CS_BENCH_PATH_BYTES]);

/* The other half of cs_bench_measure, `clustersim-bench --measure KIND SIZE ARGUMENTS`. It is a
 * process of its own, because the system knows only the largest memory of all children. */
bool cs_bench_print_cost(const char *kind, unsigned size, const char *const *arguments);

/* Milliseconds of one process; negative, after a message, when it failed. `input` and `output` may
 * be NULL. */
double cs_bench_process(const char *const *argv, const struct cs_text *input,
                        struct cs_text *output);

#endif
