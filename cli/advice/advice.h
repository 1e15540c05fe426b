/* cli/advice/advice.h: recommendations for a run. Candidates (advice.def) are simulated
 * under the conditions of the run; what does not help is dropped. */
#ifndef CS_CLI_ADVICE_H
#define CS_CLI_ADVICE_H

#include "cli/campaign/options.h"
#include "cli/cli.h"
#include "cli/run/first_run.h"
#include "reports/document/advice.h"

enum {
    CS_ADVICE_TRIED = 16, /* candidates that are simulated at most */
    CS_ADVICE_SHOWN = 3,
    CS_ADVICE_RUNS = 9, /* replications in which a change must not increase the median downtime */
    /* What all these runs may cost, in trace records: the same on every machine. */
    CS_ADVICE_BUDGET = 100000
};

/* How many candidates are simulated for a run with so many trace records: 0 to CS_ADVICE_TRIED. */
size_t cs_advice_candidates(uint64_t records);

/* Finds the recommendations for the run that `made` describes, of the scenario at `path`, with its
 * trace and judgement. They are the trace's arena's; *advice is NULL when nothing could be tried
 * (standard input, or a run that is too long). False after a message when Ctrl-C came. */
CS_MUST_USE bool cs_advise(const struct cs_args *args, const char *path,
                           const struct cs_first_run *made, const struct cs_trace *trace,
                           const struct cs_judgement *judgement,
                           const struct cs_advice_list **advice);

/* ---- Campaigns ---- */

enum {
    CS_ADVICE_YEARS = 100000, /* a longer campaign has no recommendations: they cost as much */
    CS_ADVICE_FOLLOWED = CS_ADVICE_YEARS
};

/* Finds what shortens the headline's downtime significantly. Each recommendation was a campaign of
 * the same years, with the same failures. `years` is complete, came to `sizing`, and remembers its
 * replications (cs_plan_of_years.followed). Else as above. */
CS_MUST_USE bool cs_advise_years(const struct cs_args *args, const struct cs_years *years,
                                 const struct cs_sizing *sizing,
                                 const struct cs_advice_list **advice);

#endif
