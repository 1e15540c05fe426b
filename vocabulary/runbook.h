/* vocabulary/runbook.h: the steps that an operator takes after a failure (runbook.def). */
#ifndef CS_VOCABULARY_RUNBOOK_H
#define CS_VOCABULARY_RUNBOOK_H

#include "vocabulary/blockers.h"
#include "vocabulary/verbs.h"

enum cs_task_id {
#define TASK(id, ...) CS_TASK_##id,
#include "vocabulary/runbook.def"
    CS_TASKS
};

/* A bit for each task. */
typedef uint16_t cs_task_set;
static_assert(CS_TASKS <= 16, "cs_task_set needs more bits");

enum cs_task_type {
    CS_TASK_RESCUE,   /* done after "OperatorReaction"; not at all if that is "never" */
    CS_TASK_FORCE,    /* the same, and after "ForcingDelay": it can lose data */
    CS_TASK_AFTERCARE /* without an operator, whoever has made the repair does it at once */
};

struct cs_task_row {
    const char *name;
    enum cs_verb_id verb;
    enum cs_task_type type;
};

extern const struct cs_task_row cs_tasks[CS_TASKS];

/* The tasks that can end an outage with this reason. */
cs_task_set cs_tasks_for(enum cs_blocker_id reason);

static inline bool cs_has_task(cs_task_set set, enum cs_task_id task)
{
    return (set >> task & 1) != 0;
}

#endif
