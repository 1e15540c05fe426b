/* cli/target_status.h: the exit status that verdicts on targets give, and --require-targets. */
#ifndef CS_CLI_TARGET_STATUS_H
#define CS_CLI_TARGET_STATUS_H

#include "campaign/result.h"
#include "cli/cli.h"

#define CS_REQUIRE_TARGETS_OPTION                                                                  \
    {"require-targets", nullptr, "exit with 4 if a target is not tested, 2 if there is none"}

/* For commands that exist to show designs that miss. */
#define CS_COUNT_TARGETS_OPTION                                                                    \
    {"require-targets", nullptr, "exit with 1 if a target is missed, 4 if undecided or not tested"}

/* False after a message when the option is given, but a run can judge no target. */
[[nodiscard]] bool cs_require_run_targets(const struct cs_args *args,
                                          const struct cs_scenario *scenario);

/* The same for a command that judges targets of every kind. */
[[nodiscard]] bool cs_require_any_target(const struct cs_args *args,
                                         const struct cs_design *design);

/* The same for weak points, which are judged by what follows a failure. */
[[nodiscard]] bool cs_require_outage_targets(const struct cs_args *args,
                                             const struct cs_scenario *scenario);

/* The exit status for a verdict; CS_TARGET_NONE is a target that nothing tests. If the status comes
 * only from --require-targets, a message names the `target`, such as "target of Log in". So it does
 * for a miss that is `accepted` for this reason, which may be NULL. */
int cs_status_of_target(const struct cs_args *args, const char *target,
                        enum cs_target_result result, const char *accepted);

/* The worst status of a campaign's targets. `design` is its name among several; else NULL. */
int cs_status_of_targets(const struct cs_args *args,
                         const struct cs_campaign_result *campaign_result, const char *design);

#endif
