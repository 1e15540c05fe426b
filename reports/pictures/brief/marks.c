#include "reports/pictures/brief/marks.h"

#include <string.h>

#include "language/english/actions.h"
#include "language/english/common.h"
#include "language/english/diagram.h"
#include "language/english/pictures.h"
#include "outcome/index.h"
#include "reports/story/infrastructure.h"

const char *cs_brief_linked(const struct cs_story *story, const char *subject, const char *what)
{
    const struct cs_records links = cs_records_about(story, CS_KIND_LINK, subject);
    for (size_t i = 0; i < links.count && cs_story_is_setup(story, links.list[i]); i++) {
        if (strcmp(links.list[i]->what, what) == 0) {
            return links.list[i]->object;
        }
    }
    return nullptr;
}

bool cs_brief_is_linked(const struct cs_story *story, const char *subject, const char *what,
                        const char *object)
{
    const struct cs_records links = cs_records_about(story, CS_KIND_LINK, subject);
    for (size_t i = 0; i < links.count && cs_story_is_setup(story, links.list[i]); i++) {
        if (strcmp(links.list[i]->what, what) == 0 && strcmp(links.list[i]->object, object) == 0) {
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
    if (state == nullptr || state->tone == CS_STATE_MOVED ||
        (state->tone == CS_STATE_GOOD &&
         state->text != marks->story->language->texts[CS_T_BRIEF_PAUSED])) {
        return nullptr;
    }
    struct cs_brief_mark *mark = CS_NEW(marks->story->arena, struct cs_brief_mark);
    bool failed = state->tone == CS_STATE_FAILED;
    *mark = (struct cs_brief_mark){state->text, failed, failed && !state->partial};
    return mark;
}

/* The first entity of the type in the container, which may be NULL. */
static const struct cs_told *first_in(const struct cs_story *story, enum cs_part_id type,
                                      const char *container)
{
    for (size_t i = 0; i < story->n_told; i++) {
        const struct cs_told *told = &story->told[i];
        if (cs_is_part(told->id, type) &&
            (container == nullptr || cs_same_text(told->container, container))) {
            return told;
        }
    }
    return nullptr;
}

bool cs_brief_is_new(const struct cs_brief_marks *marks, const char *subject)
{
    /* A design names these only if it has several: the first is the one that was there. */
    static const enum cs_part_id unnamed[] = {CS_PT_ARRAY, CS_PT_CONTROLLER, CS_PT_SWITCH};
    if (marks->earlier == nullptr || cs_story_entity(marks->earlier, subject) != nullptr) {
        return false;
    }
    const struct cs_told *told = cs_story_entity(marks->story, subject);
    for (size_t i = 0; told != nullptr && i < CS_LEN(unnamed); i++) {
        if (cs_is_part(subject, unnamed[i])) {
            const char *network = cs_is_part(subject, CS_PT_SWITCH) ? told->container : nullptr;
            bool was_there = network != nullptr
                                 ? cs_story_entity(marks->earlier, network) != nullptr
                                 : first_in(marks->earlier, CS_PT_DISK, nullptr) != nullptr;
            return !was_there || first_in(marks->earlier, unnamed[i], network) != nullptr ||
                   first_in(marks->story, unnamed[i], network) != told;
        }
    }
    return true;
}

const char *cs_brief_change_of(const struct cs_brief_marks *marks, const char *subject)
{
    const struct cs_story *story = marks->story;
    if (marks->earlier == nullptr) {
        return nullptr;
    }
    if (cs_story_entity(marks->earlier, subject) == nullptr) {
        return cs_brief_is_new(marks, subject) ? story->language->texts[CS_T_NEW] : nullptr;
    }
    const char *before = cs_domain_at(marks->earlier, subject, 0);
    if (cs_same_text(before, cs_domain_at(story, subject, 0))) {
        return nullptr;
    }
    return before == nullptr ? story->language->texts[CS_T_DIAGRAM_MOVED]
                             : CS_FILLED(story->arena, story->language, CS_T_DIAGRAM_MOVED_FROM,
                                         {"name", cs_story_name(before)});
}

const struct cs_record *cs_brief_cut(const struct cs_brief_marks *marks, size_t fault)
{
    const struct cs_lasting_fault *it = &marks->states.faults[fault];
    return it->text == CS_T_FAILED_CUT_LINK && cs_fault_lasts_at(it, marks->at) ? it->record
                                                                                : nullptr;
}

const char *cs_brief_owner(const struct cs_brief_marks *marks, const char *role, bool now)
{
    const struct cs_records owners = cs_records_until(
        cs_records_about(marks->story, CS_KIND_OWNER, role), marks->at);
    const char *owner = nullptr;
    for (size_t i = 0; i < owners.count; i++) {
        const struct cs_record *record = owners.list[i];
        if (!now && !cs_story_is_setup(marks->story, record) && record->seq >= marks->began) {
            break;
        }
        owner = record->to;
    }
    return owner;
}
