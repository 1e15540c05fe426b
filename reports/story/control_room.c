/* reports/story/control_room.c: see control_room.h. */
#include "reports/story/control_room.h"

#include <string.h>

#include "language/english/infrastructure.h"
#include "language/english/report.h"
#include "language/language.h"
#include "language/outcome/pool.h"
#include "outcome/index.h"
#include "outcome/lookup.h"
#include "reports/story/infrastructure.h"

#define FILLED(story, text, ...) CS_FILLED((story)->arena, (story)->language, (text), __VA_ARGS__)

/* What is worse there than in the run itself; NULL: nothing. */
static const char *difference(const struct cs_story *story, const struct cs_control_room *own,
                              const struct cs_control_room *there)
{
    bool misses = there->missed > own->missed;
    const char *text = nullptr;
    if (there->lasts && !own->lasts) {
        text = FILLED(story, CS_T_OPERATORS_LOCKED_OUT, {"place", there->place});
    } else if (there->log_in > own->log_in + (misses ? 0 : CS_MINUTE)) {
        text = FILLED(story, CS_T_OPERATORS_WAIT, {"place", there->place},
                      {"span", cs_span_text(story, there->log_in)});
    } else if (there->unseen > own->unseen) {
        text = FILLED(story, CS_T_OPERATORS_BLIND, {"place", there->place},
                      {"count", cs_count_text(story, there->unseen)},
                      {"servers", cs_count_text(story, there->servers)});
    } else if (misses) {
        return FILLED(story, CS_T_OPERATORS_MISS_ONLY, {"place", there->place});
    }
    return text == nullptr
               ? nullptr
               : FILLED(story, misses ? CS_T_OPERATORS_MISS : CS_T_SENTENCE, {"text", text});
}

/* The computer of a Smart Client that is in no fault domain while a link between two is cut. */
static const char *beside_cut(const struct cs_story *story)
{
    const struct cs_records faults = cs_records_of(story, CS_KIND_FAULT);
    bool is_cut = false;
    for (size_t i = 0; i < faults.count; i++) {
        is_cut = is_cut || (cs_is_verb(faults.list[i]->what, CS_V_CUT_LINK) &&
                            faults.list[i]->object != nullptr);
    }
    const struct cs_record *on = nullptr;
    while (is_cut && (on = cs_next_link(story, on, nullptr, "on", nullptr)) != nullptr) {
        if (cs_is_component(story, on->subject, "Smart Client") &&
            cs_domain_at(story, on->object, 0) == nullptr) {
            return cs_story_name(on->object);
        }
    }
    return nullptr;
}

const char *cs_control_rooms_text(const struct cs_story *story, const struct cs_outages *outages,
                                  const struct cs_judgement *judgement,
                                  const struct cs_control_rooms *rooms)
{
    if (rooms == nullptr) {
        const char *workstation = beside_cut(story);
        return workstation == nullptr
                   ? nullptr
                   : FILLED(story, CS_T_OPERATORS_BOTH_SIDES, {"name", workstation});
    }
    const struct cs_control_room own = cs_control_room_of(story, outages, judgement,
                                                          rooms->workstation);
    const char *text = FILLED(story, CS_T_OPERATORS_UNPLACED, {"name", rooms->workstation});
    bool matters = false;
    for (size_t i = 0; i < rooms->count; i++) {
        const char *there = difference(story, &own, &rooms->list[i]);
        matters = matters || there != nullptr;
        text = there == nullptr ? text : cs_arena_printf(story->arena, "%s %s", text, there);
    }
    return matters ? text : nullptr;
}
