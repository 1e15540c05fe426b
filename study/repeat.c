/* Runs and judges the replications of one scenario as a batch. */
#include "study/repeat.h"

#include "study/replications.h"

uint64_t cs_runs_default(uint64_t records)
{
    uint64_t runs = records == 0 ? 0 : CS_RUNS_BUDGET / records;
    return runs < CS_RUNS_FEW ? 0 : runs > CS_RUNS_DEFAULT ? CS_RUNS_DEFAULT : runs;
}

bool cs_has_target(const struct cs_judgement *judgement)
{
    bool has = false;
    for (size_t i = 0; i < judgement->expectation_count; i++) {
        has = has || judgement->expectations[i].is_target;
    }
    return has;
}

uint64_t cs_runs_usual(const struct cs_trace *trace, const struct cs_judgement *judgement)
{
    return cs_has_target(judgement) ? CS_RUNS_DEFAULT
                                    : cs_runs_default(cs_replication_records(trace));
}

struct repeater {
    const struct cs_repetition *repetition;
    struct cs_replications replications;
    /* Made when first used. Jobs that run at the same time are less than `window` apart, so a job
     * has the one at its number modulo that to itself. */
    struct cs_oracle **oracles;
    size_t window;
    struct cs_repeated *repeated; /* NULL: no target is judged */
};

/* The trace is freed at once: in the job's arena it would stay until its turn to be taken. */
static const void *run_one(void *context, size_t job, struct cs_arena *results)
{
    (void)results;
    const struct repeater *repeater = context;
    const struct cs_repetition *repetition = repeater->repetition;
    struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
    struct cs_replications replications = repeater->replications;
    replications.options.seed += repetition->varies_seed ? job : 0;
    const struct cs_trace *trace = cs_replication_trace(
        arena, &replications, repetition->varies_seed ? 0 : (uint32_t)job);
    struct cs_oracle **oracle = &repeater->oracles[job % repeater->window];
    *oracle = *oracle == nullptr ? cs_oracle_new(repeater->replications.head, repetition->rules)
                                 : *oracle;
    const struct cs_judgement *judgement = cs_oracle_judge_rest(*oracle, trace);
    if (repeater->repeated != nullptr) {
        cs_repeated_take(repeater->repeated, job, judgement);
    }
    if (repetition->take != nullptr) {
        repetition->take(repetition->context, job, cs_story_new(arena, trace), judgement);
    }
    cs_arena_free(arena);
    return nullptr;
}

struct cs_batch_end cs_repeat(const struct cs_workers *workers,
                              const struct cs_repetition *repetition)
{
    struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
    struct repeater repeater = {
        .repetition = repetition,
        .replications = cs_replications_of(arena, repetition->scenario, repetition->options),
        .window = workers->window(workers, repetition->count, false)};
    repeater.oracles = CS_NEW_ARRAY(arena, struct cs_oracle *, repeater.window);
    if (repetition->first != nullptr && cs_has_target(repetition->first)) {
        repeater.repeated = cs_repeated_new(arena, repetition->first, repetition->count);
    }
    const struct cs_batch batch = {
        .count = repetition->count, .unit = "runs", .run = run_one, .context = &repeater};
    const struct cs_batch_end end = cs_batch_run(workers, &batch);
    if (end.taken >= CS_RUNS_LEAST) {
        struct cs_judgement *told = repetition->choose == nullptr
                                        ? repetition->first
                                        : repetition->choose(repetition->context, end.taken);
        if (repeater.repeated != nullptr) {
            cs_oracle_judge_repetitions(repetition->arena, told, repeater.repeated, end.taken);
        }
    }
    for (size_t i = 0; i < repeater.window; i++) {
        cs_oracle_free(repeater.oracles[i]);
    }
    cs_arena_free(arena);
    return end;
}
