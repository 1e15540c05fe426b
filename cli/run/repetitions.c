#include "cli/run/repetitions.h"

#include "cli/workers.h"
#include "study/repeat.h"

static void take_run(void *spread, size_t replication, const struct cs_story *story,
                     const struct cs_judgement *judgement)
{
    const struct cs_report report = cs_report_make(story, judgement, NULL, "");
    cs_spread_take(spread, replication, &report);
}

struct cs_batch_end cs_run_repeat(const struct cs_first_run *run, struct cs_judgement *judgement,
                                  size_t count, const struct cs_spread **spread)
{
    struct cs_arena *arena = run->trace->arena;
    const struct cs_report own = cs_report_make(cs_story_new(arena, run->trace), judgement, NULL,
                                                "");
    struct cs_spread *made = cs_spread_new(arena, &own, count, run->command);
    const struct cs_workers workers = cs_pool_workers((unsigned)run->threads);
    const struct cs_repetition repetition = {.scenario = run->scenario,
                                             .options = run->options,
                                             .count = count,
                                             .take = take_run,
                                             .context = made,
                                             .first = judgement,
                                             .arena = arena};
    const struct cs_batch_end end = cs_repeat(&workers, &repetition);
    *spread = NULL;
    if (end.taken >= CS_RUNS_LEAST) {
        cs_spread_close(made, end.taken);
        *spread = made;
    }
    return end;
}
