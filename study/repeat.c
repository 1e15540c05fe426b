/* Runs and judges the replications of one scenario as a batch. */
#include "study/repeat.h"

uint64_t cs_runs_default(uint64_t records)
{
    uint64_t runs = records == 0 ? 0 : CS_RUNS_BUDGET / records;
    return runs < CS_RUNS_FEW ? 0 : runs > CS_RUNS_DEFAULT ? CS_RUNS_DEFAULT : runs;
}

/* The trace is freed at once: in the job's arena it would stay until its turn to be taken. */
static const void *run_one(void *context, size_t job, struct cs_arena *results)
{
    (void)results;
    const struct cs_repetition *repetition = context;
    struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
    struct cs_trace *trace = cs_trace_new(arena);
    struct cs_run_options options = repetition->options;
    trace->without_digests = true;
    options.replication = (uint32_t)job;
    options.sink = cs_trace_add;
    options.sink_argument = trace;
    (void)cs_run(arena, repetition->scenario, &options, NULL);
    const struct cs_judgement *judgement = cs_oracle_judge(arena, trace);
    repetition->take(repetition->context, job, cs_story_new(arena, trace), judgement);
    cs_arena_free(arena);
    return NULL;
}

struct cs_batch_end cs_repeat(const struct cs_workers *workers,
                              const struct cs_repetition *repetition)
{
    struct cs_repetition own = *repetition;
    const struct cs_batch batch = {
        .count = own.count, .unit = "runs", .run = run_one, .context = &own};
    return cs_batch_run(workers, &batch);
}
