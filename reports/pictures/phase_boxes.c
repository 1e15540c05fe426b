#include "reports/pictures/phase_boxes.h"

#include <string.h>

#include "language/english/common.h"
#include "language/english/infrastructure.h"
#include "language/english/pair.h"
#include "language/english/pictures.h"
#include "language/english/records.h"
#include "reports/run/summary.h"

/* ---- Names ---- */

/* The component or computer that a phase is of. */
static const char *who(const struct cs_story *story, const struct cs_phase *phase)
{
    const char *subject = phase->ended_by->subject;
    const char *container = cs_is_part(subject, CS_PT_COMPONENT)
                                ? cs_story_container(story, subject)
                                : nullptr;
    return cs_story_name(container != nullptr && cs_is_part(container, CS_PT_COMPONENT) ? container
                                                                                        : subject);
}

/* Of what waited for a person, or what a person did. */
static enum cs_fixed_text manual_text(const struct cs_story *story, const struct cs_phase *phase)
{
    const struct cs_record *root = cs_story_root(story, phase->ended_by);
    const struct cs_record *next = cs_trace_find(story->trace, root->seq + 1);
    bool repairs = root->kind == CS_KIND_REPAIR ||
                   (next != nullptr && next->kind == CS_KIND_REPAIR && next->cause == root->seq);
    if (phase->is_chosen) {
        return repairs                       ? CS_T_BRIEF_UNTIL_REPAIR
               : root->kind == CS_KIND_FAULT ? CS_T_PHASE_WAITING
                                             : CS_T_BRIEF_UNTIL_ACTION;
    }
    return cs_is_verb(root->what, CS_V_CONFIGURE_SERVER) ? CS_T_BRIEF_CONFIGURATOR
                                                         : CS_T_PHASE_BY_HAND;
}

static enum cs_fixed_text text_of(const struct cs_story *story, const struct cs_phase *phase)
{
    static const struct {
        const char *name; /* as programs know it */
        enum cs_fixed_text text;
    } texts[] = {
        {"detection", CS_T_PHASE_DETECTION},
        {"regroup", CS_T_PHASE_DETECTION},
        {"arbitration", CS_T_PHASE_DETECTION},
        {"coming online", CS_T_BRIEF_ROLES},
        {"going offline", CS_T_PHASE_GOING_OFFLINE},
        {"disk online", CS_T_BRIEF_ROLES},
        {"address online", CS_T_BRIEF_ROLES},
        {"name online", CS_T_BRIEF_ROLES},
        {"SQL Server start", CS_T_PHASE_SQL_START},
        {"analysis", CS_T_PHASE_RECOVERY},
        {"redo", CS_T_PHASE_RECOVERY},
        {"undo", CS_T_PHASE_RECOVERY},
        {"database recovery", CS_T_PHASE_RECOVERY},
        {"backup", CS_T_BRIEF_BACKUP},
        {"restore", CS_T_BRIEF_RESTORE},
        {"start", CS_T_BRIEF_START},
        {"reconnect", CS_T_BRIEF_RECONNECT},
        {"takeover", CS_T_BRIEF_TAKEOVER},
        {"ongoing", CS_T_BRIEF_ONGOING},
        {"boot", CS_T_BRIEF_RESTART},
        {"shutdown", CS_T_BRIEF_RESTART},
        {"crash dump", CS_T_BRIEF_RESTART},
        {"service start", CS_T_BRIEF_RESTART},
        {"join", CS_T_BRIEF_RESTART},
        {"service restart", CS_T_BRIEF_RESTART},
        {"cluster start", CS_T_BRIEF_RESTART},
        {"hypervisor restart", CS_T_PHASE_VM_RESTART},
        {"mirror switch", CS_T_PHASE_MIRROR_SWITCH},
        {"monitoring", CS_T_PHASE_MONITORING},
        {"operator response", CS_T_PHASE_RESPONSE},
        {"node start", CS_T_PHASE_NODE_START},
        {"process start", CS_T_PHASE_PROCESS_START},
        {"service stop", CS_T_PHASE_SERVICE_STOP},
        {"pause", CS_T_PHASE_PAUSE},
        {"resynchronization", CS_T_PHASE_RESYNC},
    };
    if (phase->is_chosen || strcmp(phase->name, "manual action") == 0) {
        return manual_text(story, phase);
    }
    for (size_t i = 0; i < CS_LEN(texts); i++) {
        if (strcmp(texts[i].name, phase->name) == 0) {
            return texts[i].text;
        }
    }
    const struct cs_record *wait = cs_story_cause(story, phase->ended_by);
    return wait != nullptr && cs_story_is_retry(wait) ? CS_T_BRIEF_RETRY : CS_T_PHASE_WAITING;
}

static const char *name_of(const struct cs_story *story, const struct cs_phase *phase)
{
    return CS_FILLED(story->arena, story->language, text_of(story, phase),
                     {"name", who(story, phase)});
}

/* Where it stands alone. */
static const char *enlarged(struct cs_arena *arena, const char *name)
{
    struct cs_text text = {0};
    cs_text_puts(&text, name);
    cs_story_enlarge(&text, 0);
    return cs_text_keep(arena, &text);
}

/* ---- Boxes ---- */

static cs_time to_second(cs_time at)
{
    return (at + CS_SECOND / 2) / CS_SECOND * CS_SECOND;
}

/* As in the table of assumptions, moments are rounded and then subtracted: so the lengths add up to
 * that of the outage. */
struct cs_phase_boxes cs_phase_boxes_of(const struct cs_story *story,
                                        const struct cs_phases *phases)
{
    struct cs_phase_boxes boxes = {
        CS_NEW_ARRAY(story->arena, struct cs_phase_box, phases->count + 1), 0};
    for (size_t i = 0; i < phases->count; i++) {
        const struct cs_phase *phase = &phases->list[i];
        cs_time length = phase->to - phase->from;
        if (phase->parallel || length <= 0) {
            continue;
        }
        const char *name = name_of(story, phase);
        if (boxes.count == 0 || strcmp(boxes.list[boxes.count - 1].name, name) != 0) {
            boxes.list[boxes.count++] = (struct cs_phase_box){.from = phase->from, .name = name};
        }
        struct cs_phase_box *box = &boxes.list[boxes.count - 1];
        box->to = phase->to;
        box->length = to_second(box->to - boxes.list[0].from) -
                      to_second(box->from - boxes.list[0].from);
    }
    return boxes;
}

const char *cs_phase_boxes_text(const struct cs_story *story, const struct cs_phase_boxes *boxes)
{
    enum { MOST = 10 };
    struct cs_text text = {0};
    size_t count = 0;
    for (size_t i = 0; i < boxes->count; i++) {
        const struct cs_phase_box *box = &boxes->list[i];
        if (box->length > 0 && count++ < MOST) {
            cs_text_printf(&text, "%s%s %s", text.length == 0 ? "" : ", ",
                           text.length == 0 ? enlarged(story->arena, box->name) : box->name,
                           cs_doc_minutes(story->arena, box->length));
        }
    }
    const char *list = cs_text_keep(story->arena, &text);
    return count <= MOST
               ? list
               : CS_FILLED(story->arena, story->language, CS_T_LIST_AND_MORE, {"list", list},
                           {"count", cs_arena_printf(story->arena, "%zu", count - MOST)});
}
