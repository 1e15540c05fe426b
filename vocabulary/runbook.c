/* vocabulary/runbook.c: see runbook.h. */
#include "vocabulary/runbook.h"

static_assert(CS_TASKS <= 8 * sizeof(cs_task_set), "a set has a bit for each task");

const struct cs_task_row cs_tasks[CS_TASKS] = {
#define TASK(id, name, verb, type, ...) {name, CS_V_##verb, CS_TASK_##type},
#include "vocabulary/runbook.def"
};

cs_task_set cs_tasks_for(enum cs_blocker_id reason)
{
    enum { MOST = 5, NONE = 0 };
#define B(id) (CS_B_##id + 1)
    static const unsigned reasons[CS_TASKS][MOST] = {
#define TASK(id, name, verb, type, ...) {__VA_ARGS__},
#include "vocabulary/runbook.def"
    };
#undef B
    cs_task_set set = 0;
    for (int task = 0; task < CS_TASKS; task++) {
        for (int i = 0; i < MOST; i++) {
            if (reasons[task][i] == reason + 1) {
                set |= (cs_task_set)(1U << task);
            }
        }
    }
    return set;
}
