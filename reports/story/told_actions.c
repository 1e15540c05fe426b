#include "reports/story/told_actions.h"

#include <string.h>

/* Done by the scenario itself: nothing led to it but the scenario. The fault that an action carries
 * out is the same action. */
static bool is_action(const struct cs_record *record)
{
    return record->kind == CS_KIND_ACTION || (record->kind == CS_KIND_FAULT && record->cause == 0);
}

static bool is_same_action(const struct cs_record *a, const struct cs_record *b)
{
    return a->kind == b->kind && strcmp(a->what, b->what) == 0 &&
           cs_same_text(cs_story_target(a), cs_story_target(b)) && cs_same_text(a->to, b->to);
}

/* The place of what is the same; `count` when there is nothing. */
static size_t place_of(const struct cs_told_actions *actions, const struct cs_record *record)
{
    size_t i = 0;
    while (i < actions->count && !is_same_action(actions->list[i].times[0], record)) {
        i++;
    }
    return i;
}

const struct cs_told_actions *cs_told_actions_find(const struct cs_story *story)
{
    struct cs_told_actions *actions = CS_NEW(story->arena, struct cs_told_actions);
    for (size_t i = 0; i < story->trace->count; i++) {
        const struct cs_record *record = &story->trace->records[i];
        if (!is_action(record)) {
            continue;
        }
        size_t place = place_of(actions, record);
        if (place == CS_MOST_TOLD_ACTIONS) {
            actions->left_out++;
            continue;
        }
        struct cs_told_action *action = &actions->list[place];
        actions->count += place == actions->count;
        if (action->count < CS_MOST_TIMES) {
            action->times[action->count] = record;
        }
        action->count++;
    }
    return actions;
}

size_t cs_action_number(const struct cs_story *story, const struct cs_told_actions *actions,
                        const struct cs_record *record)
{
    const struct cs_record *cause = record->kind == CS_KIND_ACTION ? nullptr
                                                                   : cs_story_cause(story, record);
    bool by_action = cause != nullptr && cause->kind == CS_KIND_ACTION;
    size_t place = place_of(actions, by_action ? cause : record);
    return place == actions->count ? 0 : place + 1;
}
