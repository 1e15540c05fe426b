/* tests/reports/records.h: traces written as records in a row, and what tests ask of them. */
#ifndef CS_TEST_RECORDS_H
#define CS_TEST_RECORDS_H

#include "reports/document/document.h"

#define BEGIN()                                                                                    \
    {.kind = CS_KIND_RUN_BEGIN,                                                                    \
     .subject = "cluster/C",                                                                       \
     .object = "seed/0x1",                                                                         \
     .what = "t",                                                                                  \
     .value = 1,                                                                                   \
     .has_value = true}
#define END(at) {.t_us = (at), .kind = CS_KIND_RUN_END, .subject = "cluster/C", .what = "horizon"}
#define DECLARE(id, in, type)                                                                      \
    {.kind = CS_KIND_DECLARE, .subject = (id), .object = (in), .what = (type)}
#define SET_TEXT(id, name, text)                                                                   \
    {.kind = CS_KIND_SET,                                                                          \
     .subject = (id),                                                                              \
     .what = (name),                                                                               \
     .to = (text),                                                                                 \
     .rule = "assumed",                                                                            \
     .from = "X0"}
#define SET_VALUE(id, name, number)                                                                \
    {.kind = CS_KIND_SET,                                                                          \
     .subject = (id),                                                                              \
     .what = (name),                                                                               \
     .value = (number),                                                                            \
     .has_value = true,                                                                            \
     .rule = "assumed",                                                                            \
     .from = "X0"}
#define FIRST(id, state)                                                                           \
    {.kind = CS_KIND_STATE, .subject = (id), .from = "Unknown", .to = (state), .what = "initially"}
#define WORKS(id, on)                                                                              \
    {.kind = CS_KIND_WORK,                                                                         \
     .subject = (id),                                                                              \
     .object = (on),                                                                               \
     .from = "not working",                                                                        \
     .to = "working",                                                                              \
     .what = "initially"}
#define STATE(at, because, id, before, after, why)                                                 \
    {.t_us = (at),                                                                                 \
     .cause = (because),                                                                           \
     .kind = CS_KIND_STATE,                                                                        \
     .subject = (id),                                                                              \
     .from = (before),                                                                             \
     .to = (after),                                                                                \
     .what = (why)}
#define STOPS(at, because, id, why)                                                                \
    {.t_us = (at),                                                                                 \
     .cause = (because),                                                                           \
     .kind = CS_KIND_WORK,                                                                         \
     .subject = (id),                                                                              \
     .from = "working",                                                                            \
     .to = "not working",                                                                          \
     .what = (why)}
#define STILL(at, because, id, why)                                                                \
    {.t_us = (at),                                                                                 \
     .cause = (because),                                                                           \
     .kind = CS_KIND_WORK,                                                                         \
     .subject = (id),                                                                              \
     .from = "not working",                                                                        \
     .to = "not working",                                                                          \
     .what = (why)}
#define SERVES(at, because, id, on)                                                                \
    {.t_us = (at),                                                                                 \
     .cause = (because),                                                                           \
     .kind = CS_KIND_WORK,                                                                         \
     .subject = (id),                                                                              \
     .object = (on),                                                                               \
     .from = "not working",                                                                        \
     .to = "working",                                                                              \
     .what = "all is there"}
#define WAIT(at, because, id, why, log, until)                                                     \
    {.t_us = (at),                                                                                 \
     .cause = (because),                                                                           \
     .kind = CS_KIND_WAIT,                                                                         \
     .subject = (id),                                                                              \
     .from = (log),                                                                                \
     .what = (why),                                                                                \
     .value = (until) * CS_MS,                                                                     \
     .has_value = true}
#define ACTION(at, id, verb, of)                                                                   \
    {.t_us = (at), .kind = CS_KIND_ACTION, .subject = (id), .object = (of), .what = (verb)}
#define STEP(at, because, id, words, takes)                                                        \
    {.t_us = (at),                                                                                 \
     .cause = (because),                                                                           \
     .kind = CS_KIND_STEP,                                                                         \
     .subject = (id),                                                                              \
     .what = (words),                                                                              \
     .value = (takes) * CS_MS,                                                                     \
     .has_value = true,                                                                            \
     .rule = "guide, page 18"}

#define LINK(id, how, other)                                                                       \
    {.kind = CS_KIND_LINK, .subject = (id), .what = (how), .object = (other)}

/* IIS stops on the node that serves, and later on the other one; then the node that serves loses
 * its power. L runs as a resource: any copy of it will do. */

/* The traces here are records in a row. `cause` is how many records before is what led to it; 0:
 * nothing did. Times are in milliseconds. */
struct cs_story *story_of(struct cs_arena *arena, const struct cs_record *records, size_t count);

/* A node that runs SQL Server and the Management Server loses its power. */
enum { FAILOVER_RECORDS = 54 };
extern const struct cs_record failover[FAILOVER_RECORDS];

/* Two causes; the second outage lasts. What was lost, and what a log says of it. */
extern const struct cs_record twice[20];

/* What a person does stops a service for as long as it takes him. */
extern const struct cs_record by_hand[17];

/* What is missing changes while it is out; one outage is mended, one lasts, one was so at once. */
extern const struct cs_record reasons[16];

/* Nobody paused the cluster's monitoring: it started what the Server Configurator had stopped, and
 * then the other node did. */
extern const struct cs_record two_managers[16];

extern const struct cs_judgement nothing_judged;

struct cs_paper paper_of(struct cs_text *out, unsigned width);

/* Prints a section of the report alone. */
void print_section(struct cs_paper *paper, const struct cs_story *story,
                   const struct cs_judgement *judgement,
                   void (*section)(struct cs_document *document));

/* NULL: there is none. */
const struct cs_served *served_of(const struct cs_outages *outages, const char *id);

/* Fails unless the section on the test and its result is `want`. */
void expect_people(const struct cs_record *records, size_t count, const char *want);

/* The same of the timeline from a line on. */
void expect_timeline(const struct cs_record *records, size_t count, bool all, size_t from_line,
                     const char *want);

#endif
