#include "cli/init/suite.h"

#include <string.h>

#include "cli/outputs.h"
#include "cli/paths.h"
#include "cli/system/os.h"
#include "cli/test/case.h"
#include "cli/warnings.h"
#include "oracle/oracle.h"
#include "reports/language/screen.h"
#include "scenarios/src/reader/save.h"
#include "scenarios/src/reader/schema.h"
#include "sim/base/json_writer.h"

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
    const struct cs_source *source = cs_source_open(arena, file, CS_SOURCE_DESIGN, NULL);
    first->design = cs_source_design(arena, source, CS_NO_CHANGES, &diags);
    cs_warnings_note(&diags);
    if (first->design == NULL) {
        return cs_say_diags(&diags);
    }
    struct cs_text json = {0};
    cs_design_save(source, CS_NO_CHANGES, NULL, &json);
    first->design_json = cs_arena_text(arena, json.bytes,
                                       json.length - 1); /* without the newline */
    cs_text_free(&json);
    first->design_path = cs_path_between(arena, folder, file);
    return CS_EXIT_HELD;
}

/* The files of a suite: its tests, and then the review. */
struct suite_files {
    const char *folder;
    struct cs_design_tests tests;
    const char **paths;
    struct cs_text *texts;
    size_t count;
};

static int check_command(const struct cs_args *args)
{
    static const char *const allowed[] = {"design", "force"};
    for (size_t i = 0; i < args->n_given; i++) {
        const char *name = args->given[i].option->name;
        if (strcmp(name, allowed[0]) != 0 && strcmp(name, allowed[1]) != 0) {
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

/* --force replaces tests, but no file of another kind. */
static int check_files(const struct cs_args *args, const struct suite_files *files)
{
    for (size_t i = 0; i < files->count; i++) {
        const char *path = files->paths[i];
        if (cs_os_type(path) == CS_OS_NOTHING) {
            continue;
        }
        const enum cs_file_kind kind = cs_file_peek(args->arena, path).kind;
        if (kind != CS_FILE_SCENARIO && kind != CS_FILE_SUITE) {
            cs_say("%s already exists, and is no test: choose another folder. Nothing was written",
                   path);
            return CS_EXIT_USAGE;
        }
        if (!cs_args_has(args, "force")) {
            cs_say("%s already exists; --force overwrites the tests. Nothing was written", path);
            return CS_EXIT_USAGE;
        }
    }
    return CS_EXIT_HELD;
}

static void put_review(const char *design, struct cs_text *out)
{
    struct cs_text text = {0};
    cs_json_begin(&text, NULL, "{");
    cs_json_text(&text, "title", "Design review");
    cs_json_text(
        &text, "description",
        "An error or warning of clustersim check fails this test, unless the design accepts it.");
    cs_json_text(&text, "review", design);
    cs_text_puts(&text, "}");
    cs_json_lay_out(out, text.bytes);
    cs_text_puts(out, "\n");
    cs_text_free(&text);
}

static int make_texts(const struct cs_first *first, struct suite_files *files)
{
    const struct cs_test_file file = {first->design_json, first->design_path, "./" SCHEMA, NULL};
    int status = CS_EXIT_HELD;
    for (size_t i = 0; i < files->tests.count && status == CS_EXIT_HELD; i++) {
        status = cs_first_write_test(first, &files->tests.list[i], &file, &files->texts[i]);
    }
    put_review(first->design_path, &files->texts[files->tests.count]);
    return status;
}

static bool make_folders(struct cs_arena *arena, const char *folder, struct cs_text *why)
{
    const char *above = cs_path_folder(arena, folder);
    return (cs_os_type(above) != CS_OS_NOTHING || strlen(above) >= strlen(folder) ||
            make_folders(arena, above, why)) &&
           cs_os_make_folder(folder, why);
}

static int write_files(struct cs_arena *arena, const struct suite_files *files)
{
    struct cs_text why = {0}, schema = {0};
    const char *schema_path = cs_path_join(arena, files->folder, SCHEMA);
    bool is_written = make_folders(arena, files->folder, &why);
    for (size_t i = 0; is_written && i < files->count; i++) {
        is_written = cs_output_now(CS_OUTPUT_AUTHORED, files->paths[i], files->texts[i].bytes,
                                   files->texts[i].length, &why);
    }
    if (is_written && cs_os_type(schema_path) == CS_OS_NOTHING &&
        cs_schema_write("scenario", &schema)) {
        is_written = cs_output_now(CS_OUTPUT_AUTHORED, schema_path, schema.bytes, schema.length,
                                   &why);
    }
    if (!is_written) {
        cs_say("%s", why.bytes);
    }
    cs_text_free(&why);
    cs_text_free(&schema);
    return is_written ? CS_EXIT_HELD : CS_EXIT_ENVIRONMENT;
}

/* Runs the files as `clustersim test --strict` does. */
static struct cs_suite run_files(struct cs_arena *arena, const struct suite_files *files)
{
    const struct cs_case_rules rules = {
        .max_events = CS_CASE_EVENTS, .repeat = 1, .strict = true, .options = " --strict"};
    struct cs_plan plan = {.arena = arena};
    struct cs_text why = {0};
    for (size_t i = 0; i < files->count; i++) {
        (void)!cs_plan_add(&plan, files->paths[i], &why); /* it was written a moment ago */
    }
    cs_text_free(&why);
    struct cs_suite_case *results = CS_NEW_ARRAY(arena, struct cs_suite_case, plan.count);
    struct cs_suite suite = {.cases = results, .count = plan.count, .found = plan.count};
    for (size_t i = 0; i < plan.count; i++) {
        struct cs_arena *scratch = cs_arena_new(CS_ARENA_LIMIT);
        const char *golden = NULL;
        cs_case_run(scratch, &plan.cases[i], &rules, &results[i], &golden);
        cs_case_keep(arena, &results[i]);
        cs_arena_free(scratch);
        suite.exit_status = cs_worse(suite.exit_status, results[i].exit_status);
    }
    cs_suite_count(&suite);
    return suite;
}

static int tell(const struct cs_args *args, const struct suite_files *files)
{
    struct cs_arena *arena = args->arena;
    struct cs_text out = {0}, command = {0};
    struct cs_paper paper;
    const struct cs_suite suite = run_files(arena, files);
    if (!cs_paper_for(args, &out, &paper)) {
        return CS_EXIT_USAGE;
    }
    cs_paper_text(&paper, 0, CS_INK_PLAIN,
                  cs_arena_printf(arena,
                                  "Wrote %zu tests to %s. Their time limits are the longest of %d "
                                  "simulated runs plus %d %%.",
                                  files->count, files->folder, CS_TEST_RUNS,
                                  CS_TEST_MARGIN_PERCENT));
    cs_text_puts(&command, "clustersim test");
    cs_add_path(&command, files->folder);
    cs_text_puts(&command, " --strict");
    cs_suite_new_screen(&paper, arena, &suite, command.bytes);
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
    int status = check_command(args);
    struct suite_files files = {
        .folder = status == CS_EXIT_HELD ? cs_path_settle(arena, args->operands[1]) : NULL};
    status = status == CS_EXIT_HELD ? cs_first_read_design(args, files.folder, &first) : status;
    if (status != CS_EXIT_HELD) {
        return status;
    }
    first.tested = cs_tested_of(arena, first.design);
    files.tests = cs_design_tests(arena, first.tested);
    files.count = files.tests.count + 1;
    files.paths = CS_NEW_ARRAY(arena, const char *, files.count);
    files.texts = CS_NEW_ARRAY(arena, struct cs_text, files.count);
    for (size_t i = 0; i < files.count; i++) {
        const char *name = i < files.tests.count ? files.tests.list[i].name : "design-review";
        files.paths[i] = cs_path_join(arena, files.folder, cs_arena_printf(arena, "%s.json", name));
    }
    status = check_files(args, &files);
    status = status == CS_EXIT_HELD ? make_texts(&first, &files) : status;
    status = status == CS_EXIT_HELD ? write_files(arena, &files) : status;
    for (size_t i = 0; i < files.count; i++) {
        cs_text_free(&files.texts[i]);
    }
    return status == CS_EXIT_HELD ? tell(args, &files) : status;
}
