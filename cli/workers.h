/* cli/workers.h: the thread pool, the progress line and Ctrl-C, as the layer study/ takes them. */
#ifndef CS_CLI_WORKERS_H
#define CS_CLI_WORKERS_H

#include "study/batch.h"

/* `threads`: at most CS_POOL_THREADS_MAX; 0: one for each processor. */
struct cs_workers cs_pool_workers(unsigned threads);

/* Whether the user has interrupted any batch of this program, also one whose study went on. */
bool cs_workers_were_interrupted(void);

#endif
