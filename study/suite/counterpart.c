/* Puts another design into a scenario, and drafts its actions again where they don't fit. */
#include "study/suite/counterpart.h"

#include <string.h>

#include "language/folders.h"
#include "scenarios/src/reader/override.h"
#include "scenarios/src/reader/save.h"
#include "study/faults/counterparts.h"
#include "study/suite/draft.h"

struct cs_suite_design {
    struct cs_arena *arena;
    const struct cs_design *design;
    const struct cs_json_saved *tree;
    const struct cs_tested *tested; /* NULL until cs_suite_design_study */
    struct cs_design_tests tests;
};

struct cs_suite_design *cs_suite_design_new(struct cs_arena *arena, const struct cs_source *source,
                                            struct cs_changes changes)
{
    const struct cs_suite_design it = {.arena = arena,
                                       .design = cs_source_design(arena, source, changes, nullptr),
                                       .tree = cs_source_tree(arena, source, changes)};
    return it.design == nullptr ? nullptr : CS_COPY_ARRAY(arena, &it, 1);
}

void cs_suite_design_study(struct cs_suite_design *design)
{
    if (design->tested == nullptr) {
        design->tested = cs_tested_of(design->arena, design->design);
        design->tests = cs_design_tests(design->arena, design->tested);
    }
}

/* ---- Scenarios ---- */

/* The edited scenario with this design and without expectations. Closes the edit. NULL if the
 * scenario doesn't load with the design. */
static const struct cs_source *with_design(struct cs_edit *edit, const char *path,
                                           const struct cs_load_options *options,
                                           const struct cs_suite_design *design)
{
    cs_edit_remove(edit->root, "$schema expect");
    cs_edit_copy(edit, edit->root, "design", cs_json_restore(edit->json, design->tree, path));
    for (cJSON *it = cs_edit_first(edit->root, "actions"); it != nullptr; it = it->next) {
        cs_edit_set(edit, it, "'mayHaveNoEffect':true");
    }
    struct cs_arena *arena = edit->arena;
    struct cs_text text = {};
    cs_value_save(edit->root, nullptr, &text);
    cs_edit_close(edit);
    const struct cs_source *source = cs_source_of_bytes(arena, path, CS_SOURCE_SCENARIO, text.bytes,
                                                        text.length, options);
    cs_text_free(&text);
    struct cs_arena *scratch = cs_arena_new(CS_MEMORY_MOST);
    const bool loads = cs_source_scenario(scratch, source, CS_NO_CHANGES, nullptr) != nullptr;
    cs_arena_free(scratch);
    return loads ? source : nullptr;
}

/* The caller must close `draft->edit`. */
static void draft_test(struct cs_test_draft *draft, struct cs_arena *arena,
                       const struct cs_suite_design *design, const struct cs_design_test *test)
{
    *draft = (struct cs_test_draft){.tested = design->tested, .design = design->design};
    cs_edit_new(&draft->edit, arena);
    cs_draft_test(draft, test);
    cs_edit_set(&draft->edit, draft->edit.root, "'title':$,'until':$,'targets':$", draft->title,
                cs_draft_time(draft, draft->last + CS_TEST_AFTERWARDS),
                draft->is_without_targets ? "none" : nullptr);
}

static const struct cs_source *drafted(struct cs_arena *arena, const struct cs_suite_design *design,
                                       const struct cs_design_test *test)
{
    struct cs_test_draft draft;
    draft_test(&draft, arena, design, test);
    return with_design(&draft.edit, cs_arena_printf(arena, "%s.json", test->name), nullptr, design);
}

struct cs_test_sources cs_main_tests_of(struct cs_suite_design *design)
{
    struct cs_test_sources all = {};
    cs_suite_design_study(design);
    for (size_t i = 0; i < design->tests.count; i++) {
        const struct cs_design_test *test = &design->tests.list[i];
        const struct cs_source *source = test->kind < CS_TEST_UNPAUSED
                                             ? drafted(design->arena, design, test)
                                             : nullptr;
        if (source != nullptr) {
            CS_APPEND(design->arena, all.list, all.count) = source;
        }
    }
    return all;
}

/* The suite's overrides for the test that change the design. Its scenario overrides are already in
 * the test's JSON tree. */
static const struct cs_load_options *design_options(struct cs_arena *arena,
                                                    const struct cs_source *test)
{
    const struct cs_load_options *all = cs_source_options(test);
    const char **sets = CS_NEW_ARRAY(arena, const char *, all->n_sets + 1);
    struct cs_load_options *options = CS_NEW(arena, struct cs_load_options);
    options->sets = sets;
    for (size_t i = 0; i < all->n_sets; i++) {
        sets[options->n_sets] = all->sets[i];
        options->n_sets += !cs_override_is_scenarios(&(struct cs_override){.path = all->sets[i]});
    }
    return options;
}

/* ---- Generated tests ---- */

/* The design's generated test with the same name as the file; NULL: none. */
static const struct cs_design_test *test_named(struct cs_suite_design *design, const char *path)
{
    const char *name = cs_file_name(path);
    cs_suite_design_study(design);
    for (size_t i = 0; i < design->tests.count; i++) {
        const size_t length = strlen(design->tests.list[i].name);
        if (strncmp(name, design->tests.list[i].name, length) == 0 &&
            strcmp(name + length, ".json") == 0) {
            return &design->tests.list[i];
        }
    }
    return nullptr;
}

static enum cs_verb_id first_verb(const cJSON *scenario)
{
    return cs_verb_named(cs_text_at(cs_json_member(cs_edit_first(scenario, "actions"), "do")));
}

static enum cs_verb_id drafted_verb(struct cs_arena *arena, const struct cs_suite_design *design,
                                    const struct cs_design_test *test)
{
    struct cs_test_draft draft;
    draft_test(&draft, arena, design, test);
    const enum cs_verb_id verb = first_verb(draft.edit.root);
    cs_edit_close(&draft.edit);
    return verb;
}

/* Whether `source` has exactly the actions that would be generated for this design and test. */
static bool has_actions(struct cs_arena *arena, const struct cs_suite_design *design,
                        const struct cs_design_test *test, const struct cs_source *source)
{
    struct cs_test_draft draft;
    draft_test(&draft, arena, design, test);
    const cJSON *given = cs_json_restore(draft.edit.json, cs_source_own_tree(arena, source), "");
    const bool has = cJSON_Compare(cs_json_member(draft.edit.root, "actions"),
                                   cs_json_member(given, "actions"), true);
    cs_edit_close(&draft.edit);
    return has;
}

/* A test of the failure in `other` that corresponds to the test's failure in `own`; NULL: none. */
static const struct cs_source *with_same_failure(struct cs_arena *arena,
                                                 const struct cs_design_test *test,
                                                 const struct cs_suite_design *own,
                                                 const struct cs_suite_design *other)
{
    const struct cs_catalogue *all = cs_catalogue_of(arena, other->design);
    const struct cs_operation *fault = cs_same_fault(all, own->design, &test->failure->fault);
    for (const struct cs_failure *it = all->list; it < all->list + all->count; it++) {
        if (&it->fault == fault) {
            return drafted(
                arena, other,
                &(struct cs_design_test){CS_TEST_CATALOGUE, CS_NONE, test->name, it, nullptr});
        }
    }
    return nullptr;
}

const struct cs_source *cs_counterpart_of(struct cs_arena *arena, const struct cs_source *test,
                                          struct cs_suite_design *own,
                                          struct cs_suite_design *other)
{
    const char *path = cs_source_path(test);
    struct cs_edit edit;
    cs_edit_new(&edit, arena);
    edit.root = cs_json_restore(edit.json, cs_source_own_tree(arena, test), path);
    const enum cs_verb_id verb = first_verb(edit.root);
    const struct cs_source *same = with_design(&edit, path, design_options(arena, test), other);
    const struct cs_design_test *generated = test_named(own, path);
    /* These tests depend on the design: on the disk with its databases, or on its failover
     * limit. */
    const bool follows = generated != nullptr &&
                         (generated->kind == CS_TEST_DISK || generated->kind == CS_TEST_LIMIT);
    if (generated == nullptr || verb != drafted_verb(arena, own, generated) ||
        (same != nullptr && !follows)) {
        return same;
    }
    const struct cs_design_test *theirs = test_named(other, path);
    if (theirs != nullptr &&
        (same == nullptr || verb != drafted_verb(arena, other, theirs) ||
         (has_actions(arena, own, generated, test) && !has_actions(arena, other, theirs, test)))) {
        return drafted(arena, other, theirs);
    }
    return same == nullptr && generated->failure != nullptr
               ? with_same_failure(arena, generated, own, other)
               : same;
}
