/* One thread: each job is done when it is its turn. */
#include "cli/system/pool.h"

#include <emscripten.h>

#include "cli/system/os.h"

enum { TICK = 100 * 1000 };

/* Tells the page how far a long command is. */
// clang-format off
EM_JS(void, report_progress, (double taken, double jobs), {
    if (Module.onProgress) {
        Module.onProgress(taken, jobs);
    }
})

EM_JS(void, report_stage, (unsigned stage), {
    if (Module.onStage) {
        Module.onStage(stage);
    }
})

/* The page has the memo: a Map from keys to bytes. */
EM_JS(int, memo_size, (uint32_t high, uint32_t low), {
    const bytes = Module.memo && Module.memo.get(high + " " + low);
    return bytes ? bytes.length : -1;
})

EM_JS(void, memo_get, (uint32_t high, uint32_t low, char *to), {
    HEAPU8.set(Module.memo.get(high + " " + low), to >>> 0);
})

EM_JS(void, memo_put, (uint32_t high, uint32_t low, const char *from, size_t length), {
    if (Module.memo) {
        Module.memo.set(high + " " + low, HEAPU8.slice(from >>> 0, (from >>> 0) + length));
    }
})
// clang-format on

static bool recall(uint64_t key, struct cs_text *bytes)
{
    const int size = memo_size((uint32_t)(key >> 32), (uint32_t)key);
    if (size > 0) {
        struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
        char *copy = cs_arena_take(arena, (size_t)size);
        memo_get((uint32_t)(key >> 32), (uint32_t)key, copy);
        cs_text_add(bytes, copy, (size_t)size);
        cs_arena_free(arena);
    }
    return size >= 0;
}

static void keep(uint64_t key, const char *bytes, size_t length)
{
    memo_put((uint32_t)(key >> 32), (uint32_t)key, bytes, length);
}

struct cs_memo cs_pool_memo(void)
{
    return (struct cs_memo){.recall = recall, .keep = keep};
}

void cs_pool_begin_stage(unsigned stage)
{
    report_stage(stage);
}

unsigned cs_pool_threads(const struct cs_pool *pool, size_t jobs)
{
    (void)pool;
    (void)jobs;
    return 1;
}

size_t cs_pool_window(const struct cs_pool *pool, size_t jobs)
{
    (void)pool;
    (void)jobs;
    return 1;
}

enum cs_pool_end cs_pool_run(const struct cs_pool *pool, size_t jobs)
{
    cs_time last = cs_os_real_time();
    for (size_t job = 0; job < jobs; job++) {
        pool->job(pool->context, job);
        if (!pool->done(pool->context, job)) {
            return job + 1 == jobs ? CS_POOL_ALL : CS_POOL_STOPPED;
        }
        if (cs_os_real_time() - last >= TICK) {
            last = cs_os_real_time();
            report_progress((double)(job + 1), (double)jobs);
        }
    }
    return CS_POOL_ALL;
}
