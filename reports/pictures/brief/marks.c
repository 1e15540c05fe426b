#include "reports/pictures/brief/marks.h"

#include <string.h>

const char *cs_brief_linked(const struct cs_story *story, const char *subject, const char *what)
{
    for (size_t i = 0; i < story->trace->count; i++) {
        const struct cs_record *record = &story->trace->records[i];
        if (record->seq >= story->first) {
            break;
        }
        if (record->kind == CS_KIND_LINK && strcmp(record->what, what) == 0 &&
            strcmp(record->subject, subject) == 0) {
            return record->object;
        }
    }
    return NULL;
}

bool cs_brief_is_linked(const struct cs_story *story, const char *subject, const char *what,
                        const char *object)
{
    for (size_t i = 0; i < story->trace->count && story->trace->records[i].seq < story->first;
         i++) {
        const struct cs_record *record = &story->trace->records[i];
        if (record->kind == CS_KIND_LINK && strcmp(record->what, what) == 0 &&
            strcmp(record->subject, subject) == 0 && strcmp(record->object, object) == 0) {
            return true;
        }
    }
    return false;
}

bool cs_brief_is(const struct cs_told *told, const char *type)
{
    return strcmp(told->type, type) == 0 && !told->is_resource;
}

/* ---- The moment ---- */

const struct cs_brief_mark *cs_brief_mark_of(const struct cs_brief_marks *marks,
                                             const char *subject)
{
    const struct cs_state_change *state = cs_state_at(&marks->states, subject, marks->at);
    if (state == NULL || state->tone == CS_STATE_MOVED ||
        (state->tone == CS_STATE_GOOD &&
         state->text != marks->story->language->texts[CS_T_BRIEF_PAUSED])) {
        return NULL;
    }
    struct cs_brief_mark *mark = CS_NEW(marks->story->arena, struct cs_brief_mark);
    bool failed = state->tone == CS_STATE_FAILED;
    *mark = (struct cs_brief_mark){state->text, failed, failed && !state->partial};
    return mark;
}

const char *cs_brief_owner(const struct cs_brief_marks *marks, const char *role, bool now)
{
    const struct cs_trace *trace = marks->story->trace;
    const char *owner = NULL;
    for (size_t i = 0; i < trace->count && trace->records[i].t_us <= marks->at; i++) {
        const struct cs_record *record = &trace->records[i];
        if (!now && !cs_story_is_setup(marks->story, record) && record->seq >= marks->began) {
            break;
        }
        if (record->kind == CS_KIND_OWNER && strcmp(record->subject, role) == 0) {
            owner = record->to;
        }
    }
    return owner;
}
