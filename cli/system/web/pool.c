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
// clang-format on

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
