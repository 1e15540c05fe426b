/* Runs and judges the replications of one scenario as a batch. */
#include "study/repeat.h"

#include <stdatomic.h>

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

struct slot {
    atomic_bool is_taken;             /* by a job that runs */
    struct cs_replicator *replicator; /* made when first used */
};

struct repeater {
    const struct cs_repetition *repetition;
    struct cs_replications replications;
    struct slot *slots; /* as many as jobs may run at the same time */
    size_t window;
    struct cs_repeated *repeated; /* NULL: no target is judged */
};

static const void *run_one(void *context, size_t job, struct cs_arena *results)
{
    (void)results;
    const struct repeater *repeater = context;
    const struct cs_repetition *repetition = repeater->repetition;
    struct slot *slot = repeater->slots;
    while (atomic_exchange(&slot->is_taken, true)) {
        slot = &repeater->slots[(size_t)(slot + 1 - repeater->slots) % repeater->window];
    }
    if (slot->replicator == nullptr) {
        slot->replicator = cs_replicator_new(&repeater->replications, repetition->scope);
    }
    const struct cs_replication run = cs_replicate(
        slot->replicator, repetition->options.seed + (repetition->varies_seed ? job : 0),
        repetition->varies_seed ? 0 : (uint32_t)job);
    if (repeater->repeated != nullptr) {
        cs_repeated_take(repeater->repeated, job, run.judgement);
    }
    if (repetition->take != nullptr) {
        repetition->take(repetition->context, job, run.trace, run.judgement);
    }
    atomic_store(&slot->is_taken, false);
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
    repeater.slots = CS_NEW_ARRAY(arena, struct slot, repeater.window);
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
        cs_replicator_free(repeater.slots[i].replicator);
    }
    cs_arena_free(arena);
    return end;
}
