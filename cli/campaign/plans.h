/* cli/campaign/plans.h: what `campaign`, `compare` and `sweep` share: how many years, and how they
 * are run.
 */
#ifndef CS_PLANS_H
#define CS_PLANS_H

#include "campaign/campaign.h"
#include "cli/cli.h"

enum { CS_YEARS_USUAL = 10000, CS_YEARS_MOST = 1000000000, CS_REPLICATIONS_LEAST = 100 };

struct cs_plan_of_years {
    struct cs_campaign_options options;
    uint64_t replications;
    unsigned threads;
    bool is_method_given;   /* else a pilot decides it */
    bool is_warm_up_given;  /* else it is as long as the designs need */
    uint32_t precision_ppm; /* 0: none is asked for */
    uint64_t shard, shards; /* the part that is wanted: 1 ... shards; 0: all */
    const char *checkpoint; /* the file to keep it in, and to go on from; NULL */
    const char *part;       /* the file to write it to instead of telling it; NULL */
    uint64_t followed;      /* so many replications are remembered one by one, to be compared */
};

/* The options that they share. */
#define CS_YEARS_OPTIONS                                                                           \
    {"", NULL, "Simulation"}, {"years", "N", "simulated years in total (default: 10000)"},         \
        {"precision", "P%", "stop when the downtime is known to within P percent"},                \
        {"service", "NAME", "service in the headline: \"Log in\", cluster, node/N1 ..."},          \
        {"set", "PATH=VALUE", "change a design value (PATH[+]: add); may be repeated"},            \
        {"target", "SERVICE=TARGET",                                                               \
         "a target, such as \"Log in=99.9%\" or \"Log in=5m\"; may be repeated"},                  \
        {"seed", "N", "random seed (default: 1)"},                                                 \
        {"jobs", "N", "threads (default: one per processor)"},                                     \
        {"method", "NAME", "auto, plain, splitting or biased (default: auto)"},                    \
        {"replication", "DURATION",                                                                \
         "length of a replication (default: 10y; 1y if --years < 1000); in run, this is a "        \
         "number"},                                                                                \
    {                                                                                              \
        "warm-up", "DURATION", "warm-up time, not counted (default: 30d or more)"                  \
    }

/* Reads them. False after messages. */
CS_MUST_USE bool cs_plan_of_years_read(const struct cs_args *args, struct cs_plan_of_years *plan);

/* Makes the warm-up long enough for the design, too, unless it was given. Designs that are compared
 * have the same one, so that they meet the same failures. */
void cs_plan_of_years_fit(struct cs_plan_of_years *plan, const struct cs_scenario *scenario);

/* Whether the design has what --service asks for. False after a message that names all it has. */
CS_MUST_USE bool cs_service_is_known(const struct cs_args *args,
                                     const struct cs_plan_of_years *plan,
                                     const struct cs_scenario *scenario);

/* Loads a scenario, or a design, for years in which things fail. NULL after messages. */
const struct cs_scenario *cs_load_for_years(const struct cs_args *args, struct cs_arena *arena,
                                            const char *path, int *status);

/* The same with other changes than --set asks for. `status` may be NULL: no messages. */
const struct cs_scenario *cs_load_for_years_with(struct cs_arena *arena, const char *path,
                                                 const struct cs_load_options *options,
                                                 int *status);

/* Whether the pilot, the first replications of a campaign, met so few outages of what the answer
 * begins with that the rest had better be split; never before the pilot is complete. */
bool cs_pilot_is_rare(const struct cs_plan_of_years *plan, const struct cs_campaign *campaign,
                      const struct cs_tally *tally);

/* The exit status of a campaign that came to this: undecided when nothing in it can fail, so that
 * nothing is known, or when it is not known as well as --precision asked for. */
int cs_status_of_years(const struct cs_sizing *sizing, bool interrupted, bool agree);

/* Why the campaign had its method, in a sentence. `seen`: outages that the pilot met. */
const char *cs_reason_of_method(struct cs_arena *arena, const struct cs_plan_of_years *plan,
                                const struct cs_campaign *campaign, const struct cs_tally *tally,
                                uint64_t seen);

/* The command line that repeats what `args` asked for. */
const char *cs_years_command(const struct cs_args *args, struct cs_arena *arena);

/* Its options that matter, "years=1000", and how many. */
const char *const *cs_years_options(const struct cs_args *args, struct cs_arena *arena,
                                    size_t *count);

#endif
