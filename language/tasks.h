/* language/tasks.h: the tasks of an operator (vocabulary/runbook.def) in words and JSON. */
#ifndef CS_LANGUAGE_TASKS_H
#define CS_LANGUAGE_TASKS_H

#include "language/language.h"
#include "vocabulary/runbook.h"

/* "forced quorum and a forced failover", in the arena; NULL for none. */
const char *cs_say_tasks(struct cs_arena *arena, const struct cs_language *language,
                         cs_task_set tasks);

/* "at most 45 min, with forced quorum": `text` is an outage that the tasks end. Without any,
 * `text`. */
const char *cs_say_with_tasks(struct cs_arena *arena, const struct cs_language *language,
                              const char *text, cs_task_set tasks);

/* Adds their names to a JSON object, as the list "manualSteps". */
void cs_json_tasks(struct cs_text *out, cs_task_set tasks);

#endif
