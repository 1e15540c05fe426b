/* Walks the tables of vocabulary/: each part can be named, failed, repaired, described and drawn.
 */
#include <criterion/criterion.h>
#include <string.h>

#include "models/run.h"
#include "outcome/lookup.h"
#include "reports/pictures/states.h"
#include "study/faults/catalogue.h"
#include "study/faults/variations.h"
#include "tests/study/support.h"

/* Together they have every kind of part. */
static const struct {
    const char *path;
    const char *changes[3];
} designs[] = {
    {"scenarios/designs/xprotect.json", {nullptr}},
    {"scenarios/designs/airport.json", {"FaultDomains[0].Routes=2", "FaultDomains[1].Routes=2"}},
    {"scenarios/designs/hospital.json", {nullptr}},
    {"scenarios/designs/availability-group.json", {nullptr}},
    {"scenarios/designs/xprotect-standalone.json", {nullptr}},
    {"scenarios/designs/failover-pair.json", {nullptr}},
};

/* What the faults of all designs have shown, by line of faults.def. */
struct seen {
    bool listed[256];
    bool parts[CS_PART_KINDS + 1];
};

static struct cs_story *story_of(struct cs_arena *arena, const struct cs_design *design,
                                 const struct cs_fault *fault)
{
    struct cs_action_spec *actions = CS_NEW_ARRAY(arena, struct cs_action_spec, 2);
    struct cs_scenario *scenario = CS_NEW(arena, struct cs_scenario);
    actions[0] = fault->action;
    actions[1] = fault->repair;
    for (int i = 0; i < 2; i++) {
        actions[i].id = i == 0 ? "fault" : "repair";
        actions[i].delay = (1 + 30 * i) * CS_MINUTE;
    }
    *scenario = (struct cs_scenario){.design = design,
                                     .name = "",
                                     .file = "",
                                     .title = "",
                                     .until = CS_HOUR,
                                     .actions = actions,
                                     .n_actions = fault->repair.verb == CS_VERBS ? 1 : 2};
    const struct cs_run_options options = {.sink = cs_trace_add,
                                           .sink_argument = cs_trace_new(arena)};
    (void)cs_run(arena, scenario, &options, nullptr);
    return cs_story_new(arena, options.sink_argument);
}

static void expect_described(const struct cs_story *story, const struct cs_record *record)
{
    struct cs_text text = {0};
    cs_story_who(story, cs_story_target(record), &text);
    cs_action_words(story, record, &text);
    cr_expect_null(strpbrk(text.bytes, "/{"), "%s: %s", record->what, text.bytes);
    cr_expect_null(strstr(text.bytes, record->what), "english/actions.def has no DEED for %s: %s",
                   record->what, text.bytes);
    cs_text_free(&text);
}

/* Accounts and certificates are not in a diagram. */
static void expect_drawn(const struct cs_story *story, const struct cs_record *fault)
{
    struct cs_diagram_states states = {0};
    cs_lasting_faults_find(story, &states);
    enum cs_part_id kind = cs_part_of(fault->subject);
    bool is_drawn = states.n_faults > 0 && states.faults->record == fault;
    cr_expect_eq(is_drawn, kind != CS_PT_ACCOUNT && kind != CS_PT_CERTIFICATE, "%s", fault->what);
    if (is_drawn && cs_verb_has(cs_verb_named(fault->what), CS_TRAIT_STANDS)) {
        cr_expect_lt(states.faults->to, CS_HOUR, "%s is drawn after its repair", fault->what);
    }
}

static void try_fault(const struct cs_design *design, const struct cs_fault *fault,
                      struct seen *seen)
{
    struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
    const struct cs_story *story = story_of(arena, design, fault);
    const char *verb = cs_verbs[fault->action.verb].name;
    const struct cs_record *first = nullptr;
    for (const struct cs_record *at = story->begin + 1; at < story->end; at++) {
        seen->parts[cs_part_of(at->subject)] = true;
        bool is_action = at->kind == CS_KIND_ACTION || at->kind == CS_KIND_FAULT ||
                         at->kind == CS_KIND_REPAIR;
        if (is_action) {
            expect_described(story, at);
        }
        first = first == nullptr && at->kind == CS_KIND_FAULT ? at : first;
        cr_expect(at->kind != CS_KIND_NO_EFFECT || at->t_us > CS_MINUTE, "%s: %s", verb, at->what);
    }
    if (!cs_fault_is_planned(fault)) {
        cr_assert_not_null(first, "%s", verb);
        expect_drawn(story, first);
        cr_expect_eq(cs_fault_stands(story, first, 2 * CS_MINUTE),
                     cs_verb_has(fault->action.verb, CS_TRAIT_STANDS) &&
                         fault->action.verb != CS_V_DELETE_COMPUTER_OBJECT, /* Windows repairs it */
                     "%s", verb);
        cr_expect_not(cs_fault_stands(story, first, CS_HOUR), "%s isn't repaired", verb);
    }
    cs_arena_free(arena);
}

static void try_design(const struct cs_design *design, struct cs_arena *arena, struct seen *seen)
{
    const struct cs_part_list *parts = cs_parts_of(arena, design);
    for (const struct cs_design_part *it = parts->parts; it < parts->parts + parts->count; it++) {
        cr_expect_str_neq(cs_part_kinds[it->kind].many, "", "%s can't be counted", it->id);
        seen->parts[it->kind] = true;
        const struct cs_variations more = cs_variations_of(arena, design, it, 0);
        for (size_t i = 0; i < it->n_faults + more.count; i++) {
            const struct cs_fault *fault = i < it->n_faults ? &it->faults[i]
                                                            : &more.list[i - it->n_faults];
            bool *listed = &seen->listed[fault->type - cs_fault_types];
            if (!*listed) {
                try_fault(design, fault, seen);
            }
            *listed = true;
        }
    }
}

Test(vocabulary, each_fault_can_be_done_repaired_described_and_drawn)
{
    struct seen seen = {0};
    cr_assert_leq(cs_fault_type_count, CS_LEN(seen.listed));
    cs_models_prepare();
    for (size_t i = 0; i < CS_LEN(designs); i++) {
        struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
        try_design(cs_test_calm(arena, designs[i].path, designs[i].changes)->design, arena, &seen);
        cs_arena_free(arena);
    }
    for (size_t i = 0; i < cs_fault_type_count; i++) {
        cr_expect(seen.listed[i], "no design has \"%s\"", cs_fault_types[i].title);
    }
    cr_expect_not(seen.parts[CS_PT_NONE], "a trace has a subject of an unknown kind");
    for (enum cs_part_id kind = 0; kind < CS_PART_KINDS; kind++) {
        cr_expect(seen.parts[kind] || cs_part_kinds[kind].many[0] == '\0', "no design has a %s",
                  cs_part_kinds[kind].name);
    }
}

Test(vocabulary, each_part_can_be_named)
{
    struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
    for (enum cs_part_id kind = 0; kind < CS_PART_KINDS; kind++) {
        const struct cs_part_kind *it = &cs_part_kinds[kind];
        bool has_member = it->named_after != kind;
        for (int i = 0; i < CS_REFERENCES; i++) {
            has_member = has_member || cs_members[i].part == kind;
        }
        cr_expect(has_member, "no member of an action names a %s", it->name);
        if (it->prefix[0] != '\0') {
            cr_expect_eq(cs_part_of(cs_subject_of(arena, kind, "A")), kind, "%s", it->name);
        }
    }
    cs_arena_free(arena);
}

Test(vocabulary, each_fault_is_listed_and_each_repair_has_its_fault)
{
    for (enum cs_verb_id verb = 0; verb < CS_VERBS; verb++) {
        bool is_listed = cs_verbs[verb].class == CS_VERB_OPERATOR;
        for (size_t i = 0; i < cs_fault_type_count; i++) {
            is_listed |= cs_fault_types[i].verb == verb || cs_fault_types[i].repair == (int)verb;
        }
        cr_expect(is_listed, "faults.def lacks %s", cs_verbs[verb].name);
        cr_expect_eq(cs_verb_named(cs_verbs[verb].name), verb);
        cr_expect(cs_verbs[verb].class != CS_VERB_REPAIR || cs_is_repair(cs_verbs[verb].name));
    }
}
