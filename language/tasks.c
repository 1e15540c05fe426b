/* language/tasks.c: see tasks.h. */
#include "language/tasks.h"

#include "language/english/runbook.h"
#include "sim/base/json_writer.h"

const char *cs_say_tasks(struct cs_arena *arena, const struct cs_language *language,
                         cs_task_set tasks)
{
    static const enum cs_fixed_text texts[CS_TASKS] = {
#define TASK(id, ...) CS_T_TASK_##id,
#include "vocabulary/runbook.def"
    };
    const char *list = nullptr;
    for (enum cs_task_id task = 0; task < CS_TASKS; task++) {
        if (cs_has_task(tasks, task)) {
            const char *own = language->texts[texts[task]];
            list = list == nullptr ? own
                   : tasks >> task > 1
                       ? cs_arena_printf(arena, "%s, %s", list, own)
                       : CS_FILLED(arena, language, CS_T_TASKS_AND, {"list", list}, {"last", own});
        }
    }
    return list;
}

const char *cs_say_with_tasks(struct cs_arena *arena, const struct cs_language *language,
                              const char *text, cs_task_set tasks)
{
    return tasks == 0 ? text
                      : CS_FILLED(arena, language, CS_T_TASKS_WITH, {"text", text},
                                  {"list", cs_say_tasks(arena, language, tasks)});
}

void cs_json_tasks(struct cs_text *out, cs_task_set tasks)
{
    cs_json_begin(out, "manualSteps", "[");
    for (enum cs_task_id task = 0; task < CS_TASKS; task++) {
        if (cs_has_task(tasks, task)) {
            cs_json_text(out, nullptr, cs_tasks[task].name);
        }
    }
    cs_text_puts(out, "]");
}
