#include "cli/init/suite.h"

#include <string.h>

#include "cli/init/renewal.h"
#include "cli/input.h"
#include "cli/options.h"
#include "cli/outputs.h"
#include "cli/paths.h"
#include "cli/system/os.h"
#include "cli/test/review.h"
#include "cli/warnings.h"
#include "cli/workers.h"
#include "language/numbers.h"
#include "language/screen.h"
#include "oracle/oracle.h"
#include "scenarios/src/reader/save.h"
#include "scenarios/src/reader/schema.h"
#include "scenarios/src/reader/suite.h"
#include "sim/base/json_writer.h"
#include "sim/base/map.h"

#define SCHEMA "scenario.schema.json"

int cs_first_read_design(const struct cs_args *args, const char *folder, struct cs_first *first)
{
    struct cs_arena *arena = args->arena;
    const char *file = cs_args_value(args, "design");
    if (strcmp(file, "-") == 0) {
        return cs_usage_error(
            args, "--design -: expected the path of a file, to which the tests can refer");
    }
    struct cs_diags diags;
    cs_diags_init(&diags, arena);
    const struct cs_source *source = cs_source_open(arena, file, CS_SOURCE_DESIGN, nullptr);
    first->design = cs_source_design(arena, source, CS_NO_CHANGES, &diags);
    cs_warnings_note(&diags);
    if (first->design == nullptr) {
        return cs_say_diags(&diags);
    }
    struct cs_text json = {0};
    cs_design_save(source, CS_NO_CHANGES, nullptr, &json);
    first->design_json = cs_arena_text(arena, json.bytes,
                                       json.length - 1); /* without the newline */
    cs_text_free(&json);
    first->design_path = cs_path_between(arena, folder, file);
    return CS_EXIT_HELD;
}

static int check_command(const struct cs_args *args)
{
    static const char *const allowed[] = {"design", "force", "encoding"};
    for (size_t i = 0; i < args->n_given; i++) {
        const char *name = args->given[i].option->name;
        if (!cs_is_one_of(name, allowed, CS_LEN(allowed))) {
            return cs_usage_error(args,
                                  "--%s cannot be used with init suite, which takes everything "
                                  "from the file of --design",
                                  name);
        }
    }
    if (args->n_operands < 2 || args->operands[1][0] == '\0' ||
        strcmp(args->operands[1], "-") == 0 || !cs_args_has(args, "design")) {
        return cs_usage_error(args, "init suite requires a folder and a design: clustersim init "
                                    "suite FOLDER --design FILE");
    }
    const enum cs_os_type type = cs_os_type(args->operands[1]);
    if (type != CS_OS_NOTHING && type != CS_OS_FOLDER) {
        return cs_usage_error(args, "%s is not a folder: choose another name for the suite",
                              args->operands[1]);
    }
    return CS_EXIT_HELD;
}

/* ---- The files ---- */

static const char *review_text(struct cs_arena *arena, const char *design)
{
    struct cs_text text = {0}, out = {0};
    cs_json_begin(&text, nullptr, "{");
    cs_json_text(&text, "title", "Design review");
    cs_json_text(&text, "description",
                 "The design must have no error or warning of clustersim check, and must meet each "
                 "of its targets. This folder must have the tests that it needs.");
    cs_json_text(&text, "review", design);
    cs_text_puts(&text, "}");
    cs_json_lay_out(&out, text.bytes);
    cs_text_puts(&out, "\n");
    cs_text_free(&text);
    return cs_text_keep(arena, &out);
}

/* Takes the tests that are left out from the folder's review, and the design that it names. Returns
 * an exit status, after messages. */
static int read_review(struct cs_renewal *renewal, const char **reviewed)
{
    const char *path = cs_path_join(renewal->arena, renewal->folder, CS_REVIEW_FILE);
    const enum cs_file_kind kind = cs_os_type(path) == CS_OS_FILE
                                       ? cs_file_peek(renewal->arena, path).kind
                                       : CS_FILE_OTHER;
    if (kind != CS_FILE_SUITE && kind != CS_FILE_BAD) {
        return CS_EXIT_HELD;
    }
    struct cs_diags diags;
    cs_diags_init(&diags, renewal->arena);
    const struct cs_suite_file *review = cs_suite_load(renewal->arena, path, &diags);
    if (review == nullptr || cs_diags_any(&diags)) {
        return cs_say_diags(&diags);
    }
    renewal->left_out = review->left_out;
    *reviewed = review->review;
    return CS_EXIT_HELD;
}

static void add_entry(struct cs_renewal *renewal, const char *name, const char *text)
{
    CS_APPEND(renewal->arena, renewal->entries,
              renewal->count) = (struct cs_suite_entry){.name = name, .fresh = text};
}

static int make_texts(const struct cs_first *first, struct cs_renewal *renewal)
{
    struct cs_arena *arena = renewal->arena;
    const struct cs_test_file file = {first->design_json, first->design_path, "./" SCHEMA, nullptr};
    const struct cs_design_tests tests = cs_design_tests(arena, first->tested);
    int status = CS_EXIT_HELD;
    for (size_t i = 0; i < tests.count && status == CS_EXIT_HELD; i++) {
        if (!cs_is_left_out(renewal->left_out, tests.list[i].name)) {
            struct cs_text text = {0};
            status = cs_first_write_test(first, &tests.list[i], &file, &text);
            add_entry(renewal, cs_arena_printf(arena, "%s.json", tests.list[i].name),
                      cs_text_keep(arena, &text));
        }
    }
    add_entry(renewal, CS_REVIEW_FILE, review_text(arena, first->design_path));
    return status;
}

/* A review that stays must be of this design, or the suite would vouch for another. */
static int check_reviewed(const struct cs_args *args, const struct cs_renewal *renewal,
                          const char *reviewed, const char *design)
{
    const struct cs_suite_entry *it = renewal->entries;
    while (strcmp(it->name, CS_REVIEW_FILE) != 0) {
        it++;
    }
    if (it->step != CS_FILE_EDITED ||
        (reviewed != nullptr && cs_os_is_same(cs_plan_design(args->arena, it->path, reviewed),
                                              cs_args_value(args, "design")))) {
        return CS_EXIT_HELD;
    }
    cs_say("%s reviews another design, and may have your edits: set its \"review\" to \"%s\", or "
           "choose another folder. Nothing was written",
           it->path, design);
    return CS_EXIT_USAGE;
}

/* Only editors need it, so the suite is whole without it. */
static void write_schema(struct cs_arena *arena, const char *folder)
{
    struct cs_text why = {0}, schema = {0};
    const char *path = cs_path_join(arena, folder, SCHEMA);
    if (cs_os_type(path) == CS_OS_NOTHING && cs_schema_write("scenario", &schema) &&
        !cs_output_now(CS_OUTPUT_AUTHORED, path, schema.bytes, schema.length, &why)) {
        cs_say("%s", why.bytes);
    }
    cs_text_free(&why);
    cs_text_free(&schema);
}

/* ---- The result ---- */

/* The files of the entries, and then the folder's other scenarios of the same design. */
static void plan_folder(const struct cs_renewal *renewal, const char *design, struct cs_plan *plan)
{
    struct cs_arena *arena = renewal->arena;
    struct cs_text why = {0};
    struct cs_map *added = cs_map_new(arena, renewal->count);
    for (const struct cs_suite_entry *it = renewal->entries; it < renewal->entries + renewal->count;
         it++) {
        if (it->fresh != nullptr) {
            cs_map_put(added, it->name, 1);
            (void)cs_plan_add(plan, it->path, &why); /* it was read or written a moment ago */
        }
    }
    struct cs_os_entry *files = nullptr;
    size_t count = 0;
    const bool is_listed = cs_os_list(arena, renewal->folder, &files, &count, &why);
    for (size_t i = 0; is_listed && i < count; i++) {
        const char *path = cs_path_join(arena, renewal->folder, files[i].name);
        if (files[i].type == CS_OS_FILE && cs_ends_with(path, ".json") &&
            cs_map_find(added, files[i].name, 0) == 0) {
            const struct cs_peek peek = cs_file_peek(arena, path);
            if (peek.kind == CS_FILE_SCENARIO && peek.design != nullptr &&
                cs_os_is_same(cs_plan_design(arena, path, peek.design), design)) {
                (void)cs_plan_add(plan, path, &why);
            }
        }
    }
    cs_text_free(&why);
}

struct trial_run {
    struct cs_arena *arena;
    const struct cs_plan *plan;
    const struct cs_case_rules *rules;
    struct cs_suite_case *results;
};

static const void *run_case(void *context, size_t job, struct cs_arena *arena)
{
    const struct trial_run *run = context;
    const char *golden = nullptr;
    cs_case_run(arena, &run->plan->cases[job], run->rules, &run->results[job], &golden);
    return nullptr;
}

static bool keep_case(void *context, size_t job, const void *result)
{
    (void)result;
    const struct trial_run *run = context;
    cs_case_keep(run->arena, &run->results[job]);
    return true;
}

/* Runs the plan as `clustersim test --strict` does. */
static struct cs_suite run_plan(const struct cs_args *args, struct cs_plan *plan)
{
    struct cs_arena *arena = args->arena;
    const struct cs_case_rules rules = {.rules = plan->rules,
                                        .n_rules = plan->n_rules,
                                        .today = cs_review_date(args),
                                        .max_events = CS_TEST_EVENTS,
                                        .repeat = 1,
                                        .strict = true,
                                        .options = " --strict"};
    struct cs_suite_case *results = CS_NEW_ARRAY(arena, struct cs_suite_case, plan->count);
    struct cs_suite suite = {.cases = results, .count = plan->count, .found = plan->count};
    struct trial_run run = {arena, plan, &rules, results};
    const struct cs_workers workers = cs_pool_workers(0);
    const struct cs_batch batch = {plan->count, "tests", run_case, keep_case, &run};
    if (!cs_review_judge_targets(plan, workers.threads) ||
        cs_batch_run(&workers, &batch).interrupted) {
        return (struct cs_suite){.interrupted = true};
    }
    for (size_t i = 0; i < plan->count; i++) {
        suite.exit_status = cs_worse(suite.exit_status, results[i].exit_status);
    }
    cs_suite_count(&suite);
    return suite;
}

static const char *say_limit(struct cs_arena *arena, cs_time limit)
{
    return limit == CS_NEVER ? "no limit" : cs_say_span(arena, (double)limit);
}

static void print_entry(struct cs_paper *paper, struct cs_arena *arena,
                        const struct cs_suite_entry *entry)
{
    static const struct {
        const char *label, *why;
    } steps[] = {
        [CS_FILE_ADDED] = {"added", nullptr},
        [CS_FILE_RENEWED] = {"renewed", nullptr},
        [CS_FILE_REMOVED] = {"removed", nullptr},
        [CS_FILE_EDITED] = {"kept",
                            "It may have your edits. For a fresh one, delete it and run this "
                            "command again."},
        [CS_FILE_STRICTER] = {"kept", "A fresh one allows more. If that is right, add --force."},
        [CS_FILE_SURPLUS] = {"kept", "A fresh suite has no such test. To remove it, add --force."}};
    const struct cs_cell cells[] = {{steps[entry->step].label, 9, CS_INK_PLAIN},
                                    {entry->name, 0, CS_INK_PLAIN}};
    cs_paper_row(paper, 2, cells, CS_LEN(cells));
    if (steps[entry->step].why != nullptr) {
        cs_paper_text(paper, 4, CS_INK_PLAIN, steps[entry->step].why);
    }
    for (size_t i = 0; i < entry->limits.count; i++) {
        const struct cs_limit_change *it = &entry->limits.list[i];
        cs_paper_text(paper, 4, CS_INK_FAINT,
                      cs_arena_printf(arena,
                                      entry->step == CS_FILE_RENEWED
                                          ? "Limit for the %s: was %s, is now %s"
                                          : "Limit for the %s: stays %s, would be %s",
                                      it->what, say_limit(arena, it->before),
                                      say_limit(arena, it->after)));
    }
}

/* Returns whether the folder had none of the files. */
static bool print_changes(struct cs_paper *paper, const struct cs_renewal *renewal, size_t cases)
{
    struct cs_arena *arena = renewal->arena;
    size_t of[CS_FILE_SURPLUS + 1] = {0};
    for (size_t i = 0; i < renewal->count; i++) {
        of[renewal->entries[i].step]++;
    }
    if (of[CS_FILE_ADDED] == renewal->count) {
        cs_paper_text(paper, 0, CS_INK_PLAIN,
                      cs_arena_printf(arena,
                                      "Wrote %zu tests to %s. Their time limits are the longest of "
                                      "%d simulated runs plus %d %%.",
                                      cases, renewal->folder, CS_TEST_RUNS,
                                      CS_TEST_MARGIN_PERCENT));
        return true;
    }
    const bool is_changed = of[CS_FILE_ADDED] + of[CS_FILE_RENEWED] + of[CS_FILE_REMOVED] > 0;
    cs_paper_text(paper, 0, CS_INK_PLAIN,
                  is_changed
                      ? cs_arena_printf(arena, "Updated %s: %zu added, %zu renewed, %zu removed.",
                                        renewal->folder, of[CS_FILE_ADDED], of[CS_FILE_RENEWED],
                                        of[CS_FILE_REMOVED])
                      : cs_arena_printf(arena, "No test in %s was changed.", renewal->folder));
    for (const struct cs_suite_entry *it = renewal->entries; it < renewal->entries + renewal->count;
         it++) { /* a review has nothing to renew */
        if (it->step != CS_FILE_SAME &&
            (it->step != CS_FILE_EDITED || strcmp(it->name, CS_REVIEW_FILE) != 0)) {
            print_entry(paper, arena, it);
        }
    }
    cs_paper_gap(paper);
    return false;
}

static int tell(const struct cs_args *args, const struct cs_renewal *renewal)
{
    struct cs_arena *arena = args->arena;
    struct cs_text out = {0}, command = {0};
    struct cs_paper paper;
    struct cs_plan plan = {.arena = arena};
    plan.rules = cs_rule_ids(arena, &plan.n_rules);
    plan_folder(renewal, cs_args_value(args, "design"), &plan);
    const struct cs_suite suite = run_plan(args, &plan);
    if (suite.interrupted) {
        cs_say("interrupted: the tests are written, but were not run");
        return CS_EXIT_INTERRUPTED;
    }
    if (!cs_paper_for(args, &out, &paper)) {
        return CS_EXIT_USAGE;
    }
    const bool is_new = print_changes(&paper, renewal, suite.count);
    cs_text_puts(&command, "clustersim test");
    cs_add_path(&command, renewal->folder);
    cs_text_puts(&command, " --strict");
    cs_suite_new_screen(&paper, arena, &suite, command.bytes, is_new);
    cs_warnings_print(args, &paper);
    const int status = cs_put(&out, suite.exit_status);
    cs_text_free(&out);
    cs_text_free(&command);
    return status;
}

int cs_init_suite(const struct cs_args *args)
{
    struct cs_arena *arena = args->arena;
    struct cs_first first = {0};
    const char *reviewed = nullptr;
    int status = check_command(args);
    struct cs_renewal renewal = {
        .arena = arena,
        .folder = status == CS_EXIT_HELD ? cs_path_settle(arena, args->operands[1]) : nullptr,
        .may_loosen = cs_args_has(args, "force")};
    status = status == CS_EXIT_HELD ? cs_first_read_design(args, renewal.folder, &first) : status;
    status = status == CS_EXIT_HELD ? read_review(&renewal, &reviewed) : status;
    if (status != CS_EXIT_HELD) {
        return status;
    }
    first.tested = cs_tested_of(arena, first.design);
    renewal.design = first.design_json;
    status = make_texts(&first, &renewal);
    status = status == CS_EXIT_HELD ? cs_renewal_plan(&renewal) : status;
    status = status == CS_EXIT_HELD ? check_reviewed(args, &renewal, reviewed, first.design_path)
                                    : status;
    status = status == CS_EXIT_HELD ? cs_renewal_write(&renewal) : status;
    if (status != CS_EXIT_HELD) {
        return status;
    }
    write_schema(arena, renewal.folder);
    return tell(args, &renewal);
}
