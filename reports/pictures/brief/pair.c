/* What the box of a node of Management Server Failover shows. */

#include "language/english/pair.h"
#include "language/english/common.h"
#include "language/english/pictures.h"
#include "language/outcome/pair.h"
#include "outcome/lookup.h"
#include "reports/pictures/brief/design.h"
#include "reports/story/story.h"

static const struct cs_brief_mark *new_mark(const struct cs_story *story, const char *text,
                                            bool failed)
{
    struct cs_brief_mark *mark = CS_NEW(story->arena, struct cs_brief_mark);
    *mark = (struct cs_brief_mark){.text = text, .failed = failed};
    return mark;
}

/* A fault of the instance, else the state of a database that does not work; NULL. */
static const struct cs_brief_mark *mark_of_sql(const struct cs_brief_marks *marks)
{
    const struct cs_story *story = marks->story;
    for (size_t i = 0; i < marks->states.n_faults; i++) {
        const struct cs_lasting_fault *fault = &marks->states.faults[i];
        if (cs_is_part(fault->source, CS_PT_INSTANCE) && cs_fault_lasts_at(fault, marks->at)) {
            return new_mark(story, story->language->texts[fault->text], true);
        }
    }
    const struct cs_brief_mark *mark = nullptr;
    for (size_t i = 0; mark == nullptr && i < story->n_told; i++) {
        if (cs_brief_is(&story->told[i], "database")) {
            mark = cs_brief_mark_of(marks, story->told[i].id);
        }
    }
    return mark;
}

/* That of the Management Server, else of the first other component that does not work; NULL. */
static const struct cs_brief_mark *mark_of_services(const struct cs_brief_marks *marks)
{
    const struct cs_story *story = marks->story;
    const struct cs_brief_mark *found = nullptr;
    for (const struct cs_record *runs = nullptr;
         (runs = cs_next_link(story, runs, story->pair, "runs", nullptr)) != nullptr;) {
        const struct cs_brief_mark *mark = cs_brief_mark_of(marks, runs->object);
        if (mark != nullptr && cs_is_component(story, runs->object, "Management Server")) {
            return mark;
        }
        if (mark != nullptr && found == nullptr) {
            found = new_mark(story,
                             CS_FILLED(story->arena, story->language, CS_T_BRIEF_PART_IS,
                                       {"name", cs_story_name(runs->object)},
                                       {"state", mark->text}),
                             mark->failed);
        }
    }
    return found;
}

static const struct cs_brief_mark *mark_of_data(const struct cs_brief_marks *marks,
                                                const char *data)
{
    const struct cs_story *story = marks->story;
    if (cs_pair_is_split(story, marks->at)) {
        return new_mark(story, story->language->texts[CS_T_MIRRORED_DIVERGED], true);
    }
    const struct cs_state_change state = cs_own_state(
        story, cs_last_record(story, CS_KIND_STATE, data, marks->at));
    return state.text == nullptr || marks->states.count == 0
               ? nullptr
               : new_mark(story, state.text, state.tone == CS_STATE_FAILED);
}

static void add_box(struct cs_brief_machine *machine, const char *name, enum cs_brief_place place,
                    const struct cs_brief_mark *mark)
{
    machine->roles[machine->n_roles++] = (struct cs_brief_role){
        name, name, place, place == CS_BRIEF_LEFT ? nullptr : mark};
}

void cs_brief_fill_pair_node(const struct cs_brief_marks *marks, struct cs_brief_machine *machine)
{
    const struct cs_story *story = marks->story;
    const char *const *texts = story->language->texts;
    const char *node = cs_pair_node_of(story, machine->told->id);
    const char *data = cs_pair_part(story, node, CS_PT_PAIR_DATA);
    const struct cs_record *began = marks->began == 0 ? nullptr
                                                      : cs_trace_find(story->trace, marks->began);
    const bool has_data = cs_story_entity(story, data) != nullptr;
    const bool had = cs_pair_leads(story, node,
                                   began == nullptr || began->t_us == 0 ? 0 : began->t_us - 1);
    const bool has = cs_pair_leads(story, node, marks->at);
    const enum cs_brief_place place = !had ? CS_BRIEF_CAME : has ? CS_BRIEF_STAYS : CS_BRIEF_LEFT;
    /* A mark has the state of a node that is not ready, or says why it is down. */
    if (machine->mark == nullptr || (machine->mark->failed && !machine->mark->whole)) {
        machine->purpose =
            cs_own_state(story, cs_last_record(story, CS_KIND_STATE, node, marks->at)).text;
    }
    machine->took_over = has && !had && !cs_pair_is_split(story, marks->at);
    if (has_data) {
        add_box(machine, texts[CS_T_MIRRORED_DATA], CS_BRIEF_STAYS, mark_of_data(marks, data));
    }
    if (has_data && (had || has)) {
        add_box(machine, texts[CS_T_SQL_SERVER], place, mark_of_sql(marks));
    }
    if (had || has) {
        add_box(machine, cs_component_types[CS_C_MANAGEMENT_SERVER].name, place,
                mark_of_services(marks));
    }
}
