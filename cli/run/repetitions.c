#include "cli/run/repetitions.h"

#include "cli/workers.h"
#include "reports/run/report.h"
#include "study/repeat.h"
#include "study/replications.h"

struct repeating {
    struct cs_first_run *run;
    struct cs_judgement *judgement;
    struct cs_report report;
    struct cs_spread *spread;
    enum cs_judging scope;
};

static void judge(struct repeating *it)
{
    struct cs_arena *arena = it->run->trace->arena;
    it->judgement = cs_oracle_judge(arena, it->run->trace);
    it->report = cs_report_make(cs_story_new(arena, it->run->trace), it->judgement, nullptr, "");
}

static void take_run(void *context, size_t replication, const struct cs_trace *trace,
                     const struct cs_judgement *judgement)
{
    const struct repeating *it = context;
    const struct cs_report report = cs_report_make(cs_story_new(trace->arena, trace), judgement,
                                                   nullptr, "");
    cs_spread_take(it->spread, replication, &report);
}

static bool is_regular(const struct cs_first_run *run, size_t replication)
{
    struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
    const struct cs_replications all = cs_replications_of(arena, run->scenario, run->options);
    const bool is = cs_judgement_is_regular(
        cs_oracle_judge(arena, cs_replication_trace(arena, &all, (uint32_t)replication)));
    cs_arena_free(arena);
    return is;
}

/* A run that seemed regular may fail something that was not judged. */
static size_t find_typical(const struct repeating *it, size_t count)
{
    for (;;) {
        const size_t typical = cs_spread_typical(it->spread, &it->report, count);
        if (it->scope == CS_JUDGE_ALL || typical == count ||
            !it->spread->ends[typical].is_regular || is_regular(it->run, typical)) {
            return typical;
        }
        it->spread->ends[typical].is_regular = false;
    }
}

static struct cs_judgement *choose_typical(void *context, size_t count)
{
    struct repeating *it = context;
    const size_t typical = it->run->is_chosen || !cs_judgement_is_regular(it->judgement)
                               ? count
                               : find_typical(it, count);
    if (typical < count && typical != it->run->options.replication) {
        cs_first_run_replace(it->run, (uint32_t)typical);
        judge(it);
        cs_spread_tell(it->spread, &it->report);
    }
    return it->judgement;
}

struct cs_repeated_run cs_run_repeat(struct cs_first_run *run, enum cs_judging scope)
{
    struct cs_arena *arena = run->trace->arena;
    struct repeating it = {.run = run, .scope = scope};
    judge(&it);
    const size_t count = (size_t)(run->runs > 0 ? run->runs
                                                : cs_runs_usual(run->trace, it.judgement));
    if (count < CS_RUNS_LEAST) {
        return (struct cs_repeated_run){.judgement = it.judgement};
    }
    it.spread = cs_spread_new(arena, &it.report, count, run->command);
    const struct cs_workers workers = cs_pool_workers((unsigned)run->threads);
    struct cs_run_options options = run->options;
    options.watches_cameras = true;
    const struct cs_repetition repetition = {.scenario = run->scenario,
                                             .options = options,
                                             .count = count,
                                             .scope = scope,
                                             .take = take_run,
                                             .context = &it,
                                             .first = it.judgement,
                                             .arena = arena,
                                             .choose = choose_typical};
    const struct cs_batch_end end = cs_repeat(&workers, &repetition);
    if (end.taken >= CS_RUNS_LEAST) {
        cs_spread_close(it.spread, end.taken);
    }
    return (struct cs_repeated_run){it.judgement, end.taken >= CS_RUNS_LEAST ? it.spread : nullptr,
                                    count, end};
}
