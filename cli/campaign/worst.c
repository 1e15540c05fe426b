/* --keep-worst: the traces of a campaign's worst outages. */
#include <inttypes.h>

#include "cli/campaign/years.h"
#include "cli/outputs.h"
#include "cli/paths.h"

static const char *trace_of(const struct cs_args *args, uint64_t rank)
{
    const char *folder = cs_args_value(args, "traces");
    return cs_path_join(args->arena, folder == NULL ? "." : folder,
                        cs_arena_printf(args->arena, "worst-%" PRIu64 ".jsonl", rank));
}

bool cs_worst_read(const struct cs_args *args, uint64_t *count)
{
    *count = 0;
    if (cs_args_has(args, "traces") && !cs_args_has(args, "keep-worst")) {
        (void)cs_usage_error(args, "--traces requires --keep-worst K");
        return false;
    }
    return cs_args_number(args, "keep-worst", 1, CS_WORST, count);
}

int cs_years_keep_worst(const struct cs_args *args, const struct cs_years *years,
                        struct cs_sizing *sizing)
{
    uint64_t count = 0;
    const char *folder = cs_args_value(args, "traces");
    if (!cs_worst_read(args, &count)) {
        return CS_EXIT_USAGE;
    }
    if (count > 0 && years->is_foreign) {
        cs_say("--keep-worst: only the version of clustersim that found these outages can write "
               "their traces");
        return CS_EXIT_USAGE;
    }
    for (size_t i = 0; i < count && i < sizing->n_worst; i++) {
        struct cs_arena *arena = cs_arena_new(CS_ARENA_LIMIT);
        struct cs_text bytes = {0};
        struct cs_text command = {0};
        const char *file = trace_of(args, i + 1);
        cs_trace_text(cs_campaign_replay(arena, years->campaign, &years->tally->worst[i]), &bytes);
        cs_output_add(folder, file, &bytes);
        cs_text_puts(&command, "clustersim judge");
        cs_add_path(&command, file);
        sizing->worst[i].file = file;
        sizing->worst[i].command = cs_arena_text(args->arena, command.bytes, command.length);
        cs_text_free(&command);
        cs_arena_free(arena);
    }
    return CS_EXIT_HELD;
}
