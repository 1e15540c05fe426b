/* study/control_room.c: see control_room.h. */
#include "study/control_room.h"

#include "language/english/infrastructure.h"
#include "language/language.h"
#include "language/outcome/story.h"
#include "models/design/workstations.h"
#include "oracle/oracle.h"

static const char *name_of(const struct cs_design *design, int domain)
{
    return design->infrastructure.domains[domain].name;
}

const char *cs_operators_assumption(struct cs_arena *arena, const struct cs_design *design)
{
    const struct cs_unplaced_operators open = cs_unplaced_operators(design);
    return open.n_places == 0 ? nullptr
                              : CS_FILLED(arena, cs_languages[0], CS_T_OPERATORS_ASSUMED,
                                          {"name", design->computers[open.computer].name});
}

/* Operators seldom sit in a server room, so only its links matter to them. */
static bool can_affect_operators(const struct cs_design *design, const struct cs_trace *trace,
                                 const struct cs_unplaced_operators *open)
{
    bool are_sites = design->infrastructure.domains[open->places[0]].type == CS_DOMAIN_SITE;
    for (const struct cs_record *at = trace->records; at < trace->records + trace->count; at++) {
        if (at->kind != CS_KIND_FAULT) {
            continue;
        }
        bool matters = cs_is_verb(at->what, CS_V_CUT_LINK);
        for (int i = 0; are_sites && i < open->n_places; i++) {
            matters = matters ||
                      (cs_is_verb(at->what, CS_V_FAIL_DOMAIN) &&
                       cs_same_text(cs_story_name(at->subject), name_of(design, open->places[i])));
        }
        if (matters) {
            return true;
        }
    }
    return false;
}

const struct cs_control_rooms *cs_control_rooms_try(struct cs_arena *arena,
                                                    const struct cs_scenario *scenario,
                                                    struct cs_run_options options,
                                                    const struct cs_trace *trace)
{
    const struct cs_design *design = scenario->design;
    const struct cs_unplaced_operators open = cs_unplaced_operators(design);
    if (open.n_places == 0 || !can_affect_operators(design, trace, &open)) {
        return nullptr;
    }
    struct cs_control_rooms *rooms = CS_NEW(arena, struct cs_control_rooms);
    rooms->workstation = cs_arena_strdup(arena, design->computers[open.computer].name);
    rooms->count = (size_t)open.n_places;
    rooms->list = CS_NEW_ARRAY(arena, struct cs_control_room, rooms->count);
    for (size_t i = 0; i < rooms->count; i++) {
        struct cs_arena *scratch = cs_arena_new(CS_MEMORY_MOST);
        struct cs_scenario placed = *scenario;
        placed.design = cs_design_with_operators(scratch, design, open.places[i]);
        struct cs_trace *its = cs_trace_new(scratch);
        its->without_digests = true;
        options.sink = cs_trace_add;
        options.sink_argument = its;
        (void)cs_run(scratch, &placed, &options, nullptr);
        const struct cs_story *story = cs_story_new(scratch, its);
        rooms->list[i] = cs_control_room_of(story, cs_outages_find(story),
                                            cs_oracle_judge(scratch, its), rooms->workstation);
        rooms->list[i].place = cs_arena_strdup(arena, name_of(design, open.places[i]));
        cs_arena_free(scratch);
    }
    return rooms;
}
