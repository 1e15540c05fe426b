#include "cli/require_targets.h"

#include <string.h>

#include "cli/warnings.h"

bool cs_require_run_targets(const struct cs_args *args, const struct cs_scenario *scenario)
{
    static const char form[] = "target-";
    bool any = !cs_args_has(args, "require-targets");
    for (int i = 0; i < scenario->n_expectations && !any; i++) {
        any = strncmp(scenario->expectations[i].form, form, strlen(form)) == 0;
    }
    if (!any) {
        (void)cs_usage_error(args,
                             "--require-targets: %s has no target for an outage or for data loss. "
                             "Add one, such as --target \"SERVICE=5m\"",
                             scenario->file);
    }
    return any;
}

bool cs_require_availability(const struct cs_args *args, const struct cs_scenario *scenario)
{
    if (!cs_args_has(args, "require-targets")) {
        return true;
    }
    if (cs_args_has(args, "part")) {
        (void)cs_usage_error(args, "--require-targets cannot be used with --part: a part has no "
                                   "result of its own");
        return false;
    }
    for (int i = 0; i < scenario->design->n_targets; i++) {
        if (scenario->design->targets[i].availability > 0) {
            return true;
        }
    }
    (void)cs_usage_error(args,
                         "--require-targets: %s has no target for the availability. Add one, such "
                         "as --target \"SERVICE=99.9%%\"",
                         scenario->file);
    return false;
}

int cs_require_status(const struct cs_args *args, const struct cs_sizing *sizing,
                      const char *design)
{
    if (!cs_args_has(args, "require-targets")) {
        return CS_EXIT_HELD;
    }
    const char *in = design == NULL ? "" : cs_arena_printf(args->arena, " in %s", design);
    int status = CS_EXIT_HELD;
    bool any = false;
    for (size_t i = 0; i < sizing->n_services; i++) {
        const struct cs_sizing_target *target = &sizing->services[i].target;
        const char *name = cs_story_name(sizing->services[i].subject);
        any = any || target->result != CS_TARGET_NONE;
        if (target->result != CS_TARGET_NONE && target->result != CS_TARGET_MET) {
            cs_say("--require-targets: the target of %s%s is %s", name, in,
                   cs_target_words[target->result]);
            status = cs_worse(status, target->result == CS_TARGET_MISSED ? CS_EXIT_FAILED
                                                                         : CS_EXIT_UNDECIDED);
        }
        if (target->limits_outages || target->data_us > 0) {
            cs_warnings_add("--require-targets judges only the availability here. Use clustersim "
                            "run for limits of single outages and data loss.");
        }
    }
    if (!any) {
        cs_say("--require-targets: no service%s has a target for its availability", in);
    }
    return any ? status : CS_EXIT_UNDECIDED;
}
