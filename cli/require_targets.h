/* cli/require_targets.h: --require-targets, which makes the exit status depend on the targets. */
#ifndef CS_CLI_REQUIRE_TARGETS_H
#define CS_CLI_REQUIRE_TARGETS_H

#include "campaign/sizing.h"
#include "cli/cli.h"

#define CS_REQUIRE_TARGETS_OPTION                                                                  \
    {                                                                                              \
        "require-targets", NULL, "exit with 1 if a target is missed, 4 if undecided"               \
    }

/* False after a message when the option is given, but a single run can judge no target. */
CS_MUST_USE bool cs_require_run_targets(const struct cs_args *args,
                                        const struct cs_scenario *scenario);

/* The same for a campaign, which judges targets of every kind. */
CS_MUST_USE bool cs_require_campaign_targets(const struct cs_args *args,
                                             const struct cs_scenario *scenario);

/* The same for weak points, which are judged by the length of outages after a failure. */
CS_MUST_USE bool cs_require_outage_targets(const struct cs_args *args,
                                           const struct cs_scenario *scenario);

/* The exit status for a verdict. CS_TARGET_NONE is a target that nothing tests. */
int cs_status_of_target(enum cs_target_result result);

/* The same if the option is given, after a message unless the `target` ("target of Log in") is met;
 * else 0. */
int cs_require_target(const struct cs_args *args, const char *target, enum cs_target_result result);

/* The exit status that the targets of a campaign give: 0 without the option. Names each target that
 * is not met on standard error. `design` is its name in a comparison; else NULL. */
int cs_require_status(const struct cs_args *args, const struct cs_sizing *sizing,
                      const char *design);

#endif
