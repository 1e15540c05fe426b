/* cli/init/answers.c: the answers about the kind of file, the fault of a scenario, and targets. */
#include <string.h>

#include "cli/cli.h"
#include "cli/init/first.h"
#include "scenarios/src/reader/design/target_words.h"
#include "sim/base/json_writer.h"
#include "sim/base/spelling.h"
#include "study/faults/catalogue.h"

const char *cs_first_take_kind(struct cs_arena *arena, struct cs_first *first, const char *answer)
{
    static const char *const kinds[] = {"design", "scenario"};
    int kind = 0;
    const char *wrong = cs_outline_choose(arena, kinds, CS_LEN(kinds), answer, &kind);
    first->scenario = kind == 1;
    return wrong;
}

void cs_first_note_option(struct cs_arena *arena, struct cs_first *first, const char *option,
                          const char *value)
{
    struct cs_text options = {};
    cs_text_printf(&options, "%s --%s", first->outline.options, option);
    cs_add_word(&options, value);
    first->outline.options = cs_text_keep(arena, &options);
}

/* What is wrong with what will be written; NULL: nothing. */
static const char *check_written(struct cs_arena *arena, const struct cs_first *first)
{
    if (first->design == nullptr) {
        return cs_outline_fault(arena, &first->outline, first->targets);
    }
    struct cs_diags diags;
    cs_diags_init(&diags, arena);
    const char *text = cs_arena_printf(arena, "{\"design\":%s,\"until\":\"1h\",\"targets\":%s}",
                                       first->design_json,
                                       first->targets == nullptr ? "{}" : first->targets);
    return cs_scenario_read(arena, "", text, strlen(text), nullptr, &diags) != nullptr
               ? nullptr
               : cs_edit_refusal(arena, &diags);
}

/* ---- The scenario ---- */

/* The design that the answers so far describe; NULL: it doesn't load. */
static const struct cs_design *design_of(struct cs_arena *arena, const struct cs_first *first)
{
    if (first->design != nullptr) {
        return first->design;
    }
    struct cs_text text = {0};
    struct cs_diags diags;
    cs_outline_write(&first->outline, nullptr, nullptr, &text);
    cs_diags_init(&diags, arena);
    const struct cs_design *design = cs_design_read(arena, "", text.bytes, text.length, nullptr,
                                                    &diags);
    cs_text_free(&text);
    return design;
}

/* Takes a name of the design's suite or catalogue. `wrong` says which other answers there are. */
static const char *take_named_test(struct cs_arena *arena, struct cs_first *first,
                                   const char *answer, const char *wrong)
{
    const struct cs_design_tests tests = cs_design_tests(arena, first->tested);
    const struct cs_catalogue *catalogue = cs_catalogue_of(arena, first->tested->design);
    const char **names = CS_NEW_ARRAY(arena, const char *, catalogue->count + tests.count + 1);
    for (size_t i = 0; i < catalogue->count; i++) {
        const struct cs_hazard *process = catalogue->list[i].repaired_as;
        names[i] = catalogue->list[i].fault.name;
        if (cs_same_name(names[i], answer) || (process != nullptr && process->target != nullptr &&
                                               cs_same_name(process->name, answer))) {
            first->test = (struct cs_design_test){.kind = CS_TEST_CATALOGUE,
                                                  .failure = &catalogue->list[i]};
            return nullptr;
        }
    }
    for (size_t i = 0; i < tests.count; i++) {
        names[catalogue->count + i] = tests.list[i].name;
        if (cs_same_name(tests.list[i].name, answer)) {
            first->test = tests.list[i];
            return nullptr;
        }
    }
    const char *nearest = cs_nearest(answer, names, catalogue->count + tests.count);
    return cs_arena_printf(
        arena, "%s, a test of `init suite`, or a name from `clustersim faults`, such as \"%s\"",
        wrong, nearest == nullptr ? names[0] : nearest);
}

const char *cs_first_take_fault(struct cs_arena *arena, struct cs_first *first, const char *answer)
{
    int word = 0;
    const char *wrong = cs_outline_choose(arena, cs_test_words, CS_TEST_WORDS, answer, &word);
    const struct cs_design *design = first->scenario ? design_of(arena, first) : nullptr;
    if (design == nullptr) {
        return first->scenario ? check_written(arena, first) : wrong;
    }
    first->tested = cs_tested_of(arena, design);
    if (wrong != nullptr) {
        return take_named_test(arena, first, answer, wrong);
    }
    const char *lacking = cs_test_for_word(first->tested, word, &first->test);
    return lacking != nullptr ? cs_arena_printf(arena, "%s requires %s", answer, lacking) : nullptr;
}

/* ---- Targets ---- */

const char *cs_first_targets_json(struct cs_arena *arena, const char *service, const char *text,
                                  const char **wrong)
{
    const char **targets = nullptr;
    size_t count = 0;
    for (const char *at = text; *at != '\0'; at += *at == ';') {
        size_t length = strcspn(at, ";");
        const char *target = cs_arena_text(arena, at, length);
        CS_APPEND(arena, targets, count) = strchr(target, '=') != nullptr
                                               ? target
                                               : cs_arena_printf(arena, "%s=%s",
                                                                 service == nullptr ? "" : service,
                                                                 target);
        at += length;
    }
    return cs_targets_json(arena, targets, count, wrong);
}

const char *cs_first_take_targets(struct cs_arena *arena, struct cs_first *first,
                                  const char *answer)
{
    first->targets = nullptr;
    if (strcmp(answer, "none") == 0) {
        return nullptr;
    }
    const char *wrong = nullptr;
    first->targets = cs_first_targets_json(arena, cs_first_service(first), answer, &wrong);
    wrong = wrong != nullptr ? wrong : check_written(arena, first);
    if (wrong == nullptr) {
        cs_first_note_option(arena, first, "target", answer);
    }
    return wrong;
}
