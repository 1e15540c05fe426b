/* The commands that confirm the figures of an architecture with its saved design. */
#include <inttypes.h>
#include <math.h>

#include "language/shell.h"
#include "reports/campaigns/architectures/words.h"

const char *cs_architecture_file(struct cs_arena *arena, const char *folder,
                                 const struct cs_architecture_type *type)
{
    return cs_arena_printf(arena, "%s%s%s.json", folder == nullptr ? "" : folder,
                           folder == nullptr ? "" : "/", type->id);
}

static struct cs_text begin(struct cs_arena *arena, const char *name,
                            const struct cs_campaign_comparison *comparison,
                            const struct cs_architecture *architecture)
{
    struct cs_text command = {0};
    const struct cs_architectures *all = comparison->architectures;
    cs_text_printf(&command, "clustersim %s%s", name,
                   architecture == all->as_designed ? all->own_file : " ");
    if (architecture != all->as_designed) {
        cs_shell_word(&command, cs_architecture_file(arena, all->folder, architecture->type),
                      CS_SHELL_HERE);
    }
    if (comparison->designs[0]->seed != 1) {
        cs_text_printf(&command, " --seed %" PRIu64, comparison->designs[0]->seed);
    }
    return command;
}

const char *cs_architecture_campaign(struct cs_arena *arena,
                                     const struct cs_campaign_comparison *comparison,
                                     const struct cs_architecture *architecture)
{
    struct cs_text command = begin(arena, "campaign", comparison, architecture);
    char span[32];
    if (comparison->architectures->service_option != nullptr) {
        cs_shell_option(&command, "service", comparison->architectures->service_option);
    }
    cs_text_printf(&command, " --years %.0f", ceil(architecture->campaign_result->years));
    cs_shell_option(
        &command, "replication",
        cs_duration_text(architecture->campaign_result->replication_us, span, sizeof span));
    cs_shell_option(&command, "warm-up",
                    cs_duration_text(architecture->campaign_result->warm_up_us, span, sizeof span));
    if (architecture->method != nullptr) {
        cs_shell_option(&command, "method", architecture->method);
    }
    return cs_text_keep(arena, &command);
}

const char *cs_architecture_run(struct cs_arena *arena,
                                const struct cs_campaign_comparison *comparison,
                                const struct cs_architecture *architecture,
                                const struct cs_architecture_outage *outage)
{
    if (outage->fault == nullptr) {
        return nullptr;
    }
    char until[32];
    struct cs_text command = begin(arena, "run", comparison, architecture);
    cs_shell_option(&command, "fault", outage->fault);
    for (size_t i = 0; i < outage->n_changes; i++) {
        cs_shell_option(&command, "set", outage->changes[i]);
    }
    cs_shell_option(&command, "until", cs_duration_text(outage->until, until, sizeof until));
    cs_text_printf(&command, " --replication %" PRIu32, outage->replication);
    return cs_text_keep(arena, &command);
}

const char *cs_architecture_loss_run(struct cs_arena *arena,
                                     const struct cs_campaign_comparison *comparison,
                                     const struct cs_architecture *architecture)
{
    if (architecture->loss.fault == nullptr) {
        return nullptr;
    }
    struct cs_text command = begin(arena, "run", comparison, architecture);
    cs_shell_option(&command, "fault", architecture->loss.fault);
    if (architecture->loss.repair != nullptr && architecture->loss.most != CS_TIME_MAX) {
        char span[32];
        cs_shell_option(
            &command, "fault",
            cs_arena_printf(arena, "%s after %s", architecture->loss.repair,
                            cs_duration_text(architecture->loss.most, span, sizeof span)));
    }
    for (size_t i = 0;
         architecture->loss.placement != nullptr && i < architecture->loss.placement->n_changes;
         i++) {
        cs_shell_option(&command, "set", architecture->loss.placement->changes[i]);
    }
    cs_shell_option(&command, "target", "Configuration=data loss 0s");
    return cs_text_keep(arena, &command);
}
