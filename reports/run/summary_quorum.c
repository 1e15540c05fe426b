/* A lost quorum is in every summary. */
#include "reports/run/summary_quorum.h"

#include <string.h>

#include "language/english/lead.h"
#include "outcome/index.h"
#include "sim/base/map.h"

static bool is_loss(const struct cs_record *record)
{
    return record->kind == CS_KIND_QUORUM && cs_same_text(record->to, "lost");
}

/* Adds those of "N1, N2" that are not in `named` yet. */
static void add_nodes(struct cs_arena *arena, const char *list, struct cs_map *named,
                      struct cs_name_list *names)
{
    while (list != nullptr && *list != '\0') {
        size_t length = strcspn(list, ",");
        if (length > 0 && cs_map_text(named, list, length) == nullptr) {
            const char *name = cs_arena_text(arena, list, length);
            cs_map_put(named, name, 0);
            cs_name_list_add(names, cs_story_name(name));
        }
        list += length + strspn(list + length, ", ");
    }
}

/* "Quorum is lost on N1 and N2."; NULL: it never is. */
static const char *loss_text(const struct cs_report *report)
{
    const struct cs_story *story = report->story;
    const struct cs_records records = cs_records_of(story, CS_KIND_QUORUM);
    struct cs_map *named = cs_map_new(story->arena, 4);
    struct cs_name_list names = {0};
    bool is_lost = false;
    for (size_t i = 0; i < records.count; i++) {
        if (is_loss(records.list[i])) {
            is_lost = true;
            add_nodes(story->arena, records.list[i]->object, named, &names);
        }
    }
    if (names.count == 0) {
        return is_lost ? story->language->texts[CS_T_HEAD_QUORUM_LOST_SOMEWHERE] : nullptr;
    }
    return CS_FILLED(story->arena, story->language, CS_T_HEAD_QUORUM_LOST,
                     {"nodes", cs_name_list_and(report, &names)});
}

/* A first screen has no list for a single event. */
static bool is_key_event(const struct cs_key_events *events)
{
    for (size_t i = 0; events->count > 1 && i < events->count; i++) {
        if (events->list[i].kind == CS_EVENT_QUORUM && is_loss(events->list[i].records[0])) {
            return true;
        }
    }
    return false;
}

const char *cs_summary_quorum_text(const struct cs_summary *summary)
{
    const bool is_told = summary->services.lead != nullptr && is_key_event(&summary->events);
    return is_told ? nullptr : loss_text(summary->report);
}
