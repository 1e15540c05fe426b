/* bench/models.h: what whole runs of the models cost. */
#ifndef CS_BENCH_MODELS_H
#define CS_BENCH_MODELS_H

#include "scenarios/src/reader/load.h"

/* Prints the table; `repeats` runs of each, of which the median counts. False when a run or the
 * program itself failed. */
bool cs_bench_models(int repeats);

/* Adds a scenario of so many years, in which every week one of two nodes is restarted, for so many
 * weeks. */
void cs_bench_years(struct cs_text *out, int years, int weeks);

/* The scenario; NULL after messages. */
const struct cs_scenario *cs_bench_scenario(struct cs_arena *arena, const char *text);

/* Prints what each format of a report costs beside reading the trace. False when one failed. */
bool cs_bench_reports(bool tiny);

/* Nanoseconds that the kernel alone takes for an event, with so many timers. */
double cs_bench_kernel(uint32_t timers, uint64_t events);

/* Prints what a campaign costs beside the kernel, how fast it is, and its memory. False when it
 * failed. */
bool cs_bench_campaigns(bool tiny);

/* Prints, for each design of scenarios/availability, the work of plain replication and of the
 * chosen method for the same precision. False when a campaign failed. */
bool cs_bench_estimators(bool tiny);

/* Runs so many short replications and prints the memory, in KB, that this process then has. */
bool cs_bench_memory(uint32_t replications);

/* Prints how long the first screen of a run takes. False when it failed. */
bool cs_bench_first_screen(void);

/* Prints what a second thread and a second process bring a campaign. False when it failed. */
bool cs_bench_parallel(bool tiny);

/* Prints what a variant of weak-points costs, and time and memory with few and many recording
 * servers. False when it failed. */
bool cs_bench_weak_points(bool tiny);

/* Prints the time and memory of the long commands for designs of three sizes; also
 * those of the program `other`, unless that is NULL. False when it failed. */
bool cs_bench_sizes(bool tiny, const char *other);

/* The same for the commands from a design to its test report, by recording servers, roles and
 * databases. */
bool cs_bench_suites(bool tiny, const char *other);

/* Prints the time and memory of import for large logs. False when it failed. */
bool cs_bench_import(bool tiny);

/* Prints the time and memory of judge for the record of a long drill. False when it failed. */
bool cs_bench_records(bool tiny);

/* Prints how the time and memory of commands grow with their input. False when it failed. */
bool cs_bench_growth(bool tiny);

#endif
