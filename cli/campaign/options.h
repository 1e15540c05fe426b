/* cli/campaign/options.h: the options and the input that campaign, compare and sweep share. */
#ifndef CS_CLI_CAMPAIGN_OPTIONS_H
#define CS_CLI_CAMPAIGN_OPTIONS_H

#include "cli/input.h"
#include "study/years/years.h"

enum { CS_YEARS_MOST = 1000000000, CS_REPLICATIONS_LEAST = 100 };
#define CS_YEARS_SEED_MOST (UINT64_MAX / 16)

/* The options that they share. */
#define CS_YEARS_OPTIONS                                                                           \
    {"", nullptr, "Simulation"},                                                                   \
        {"years", "N", "simulated years in total (default: up to 10000)"},                         \
        {"precision", "P%", "run until the downtime is known to within P percent"},                \
        {"service", "NAME", "service in the headline: \"Log in\", cluster, node/N1 ..."},          \
        {"set", "PATH=VALUE", "change a design value (PATH[+]: add); may be repeated"},            \
        {"target", "SERVICE=TARGET",                                                               \
         "a target, such as \"Log in=99.9%\" or \"Log in=5m\"; may be repeated"},                  \
        {"seed", "N", "random seed (default: 1)"},                                                 \
        {"jobs", "N", "threads (default: one per processor)"},                                     \
        {"method", "NAME", "auto (default), control-variates, plain, splitting or biased"},        \
        {"replication", "DURATION",                                                                \
         "length of a replication (default: 10y; 1y if --years < 1000); in run, this is a "        \
         "number"},                                                                                \
        {"warm-up", "DURATION", "warm-up time, not counted (default: 30d or more)"}

/* Reads them. False after messages. */
[[nodiscard]] bool cs_plan_of_years_read(const struct cs_args *args, struct cs_plan_of_years *plan);

/* Whether the design has what --service asks for. False after a message that names all it has. */
[[nodiscard]] bool cs_service_is_known(const struct cs_args *args,
                                       const struct cs_plan_of_years *plan,
                                       const struct cs_scenario *scenario);

/* The scenario of a campaign, with the errors that a review finds in its design. NULL after
 * messages; then *status is the exit status. */
const struct cs_scenario *cs_load_for_years(struct cs_arena *arena, const struct cs_source *source,
                                            int *status);

/* The command line that repeats what `args` asked for. */
const char *cs_years_command(const struct cs_args *args, struct cs_arena *arena);

/* Its options that matter, "years=1000", and how many. */
const char *const *cs_years_options(const struct cs_args *args, struct cs_arena *arena,
                                    size_t *count);

#endif
