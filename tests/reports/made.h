/* tests/reports/made.h: reports to test with: of a stored trace, and of traces of any size. */
#ifndef CS_TEST_MADE_H
#define CS_TEST_MADE_H

#include "tests/reports/files.h"

struct made {
    size_t clients; /* things that people depend on */
    size_t outages; /* of each of them, evenly over the run */
    size_t actions; /* as well */
    cs_time horizon;
    const char *name; /* of everything, with a number after it; JSON's escapes are the caller's */
};

/* A report on such a trace. `cover` must live as long. */
struct cs_report made_report(struct cs_arena *arena, const struct made *made,
                             struct cs_cover *cover);

/* A report of the trace of a lost node, by a cover that says as much as `cover`. */
struct cs_report power_loss_report(struct cs_arena *arena, struct cs_cover *cover);

/* To be freed. */
char *markdown_of(const struct cs_report *report);

#endif
