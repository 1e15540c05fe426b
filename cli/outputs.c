#include "cli/outputs.h"

#include <string.h>

#include "cli/own_files.h"
#include "cli/paths.h"
#include "cli/patterns.h"
#include "cli/system/os.h"
#include "import/drill/record.h"
#include "import/import.h"
#include "import/recorders/recorders.h"
#include "import/spreadsheet/spreadsheet.h"
#include "reports/formats/format.h"
#include "reports/formats/word/word.h"
#include "scenarios/src/reader/file.h"
#include "scenarios/src/reader/json.h"
#include "scenarios/src/reader/peek.h"
#include "sim/base/encoding.h"

const char cs_design_output[] = "FILE";
const char cs_script_output[] = "FILE";

struct file {
    const char *path;
    const char *option;       /* of an output that the command line names; NULL: an operand */
    enum cs_output_kind kind; /* of such an output, or of a collected result */
    uint64_t stamp;           /* of such an output before the command; 0: it didn't exist */
    const char *folder;       /* to be created for a collected result; NULL: none */
    struct cs_text bytes;     /* of a collected result */
    bool replaces;            /* a collected result has the path of an existing file */
    struct file *next;
};

/* The files of the running command. */
static struct {
    const struct cs_args *args;
    struct file *inputs, *outputs, *collected;
} files;

static struct file *append(struct file **list, const char *path)
{
    while (*list != nullptr) {
        list = &(*list)->next;
    }
    *list = CS_NEW(files.args->arena, struct file);
    (*list)->path = cs_arena_text(files.args->arena, path, strlen(path));
    return *list;
}

static void note_input(const char *path)
{
    struct file *input = CS_NEW(files.args->arena, struct file);
    input->path = strcmp(path, "-") == 0 ? "/dev/stdin" : path; /* it may come from a file */
    input->next = files.inputs;
    files.inputs = input;
}

/* ---- What may be written ---- */

static const char golden_head[] = "# A golden story";

static bool begins_with(const struct cs_text *bytes, const char *head)
{
    struct cs_arena *arena = cs_arena_new(CS_ARENA_LIMIT);
    size_t length = bytes->length;
    const char *text = cs_saved_text(arena, bytes->bytes, &length);
    bool begins = length >= strlen(head) && memcmp(text, head, strlen(head)) == 0;
    cs_arena_free(arena);
    return begins;
}

bool cs_output_begins_with(const char *path, const char *head)
{
    struct cs_text bytes = {0};
    bool begins = cs_file_read_regular(path, CS_JSON_BYTES, &bytes) == nullptr &&
                  begins_with(&bytes, head);
    cs_text_free(&bytes);
    return begins;
}

bool cs_output_is_golden(const char *path)
{
    return cs_output_begins_with(path, golden_head);
}

struct sample {
    struct cs_import *import;
    size_t length;
    bool is_drill_record;
};

static bool take_sample(void *argument, const char *bytes, size_t length)
{
    enum { ENOUGH = 4 << 20 }; /* `import` looks no further for the beginning of a log */
    struct sample *sample = argument;
    sample->is_drill_record = sample->length == 0 && cs_is_drill_record(bytes, length);
    sample->length += length;
    return !sample->is_drill_record && cs_import_feed(sample->import, bytes, length) &&
           sample->length < ENOUGH;
}

/* A report or a design may have a line that looks like titles, so these count only in a file that
 * is named as a spreadsheet. */
static bool is_table(const char *path)
{
    const bool is_sheet = cs_format_fits(path, ".csv") || cs_format_fits(path, ".tsv") ||
                          cs_format_fits(path, ".xlsx") || cs_format_fits(path, ".ods");
    struct cs_text bytes = {0};
    const bool is_table = !cs_is_json_name(path) &&
                          cs_file_read_regular(path, CS_SHEET_FILE_BYTES, &bytes) == nullptr &&
                          bytes.length > 0 && !cs_is_own_result(bytes.bytes, bytes.length) &&
                          cs_recorders_is_table(bytes.bytes, bytes.length, is_sheet);
    cs_text_free(&bytes);
    return is_table;
}

const char *cs_output_evidence(const char *path)
{
    static const char *const names[] = {
        [CS_FORMAT_CLUSTER_LOG] = "a real cluster log",
        [CS_FORMAT_ERRORLOG] = "an ERRORLOG of SQL Server",
        [CS_FORMAT_EVENTS] = "Windows events of a real cluster",
        [CS_FORMAT_CONFIGURATION] = "the exported configuration of a cluster",
        [CS_FORMAT_OTHER] = nullptr};
    if (cs_os_type(path) != CS_OS_FILE) {
        return nullptr;
    }
    struct cs_arena *arena = cs_arena_new(CS_ARENA_LIMIT);
    struct sample sample = {.import = cs_import_new(arena, &(struct cs_import_options){0})};
    struct cs_text why = {0};
    cs_import_begin_file(sample.import, path);
    (void)cs_os_read_pieces(path, take_sample, &sample, &why); /* unreadable: as if empty */
    cs_import_end_file(sample.import);
    const struct cs_log_evidence *evidence = cs_import_finish(sample.import, &why);
    /* It gives no evidence for joined logs of different clusters. */
    enum cs_file_format format = evidence == nullptr ? CS_FORMAT_CLUSTER_LOG
                                                     : evidence->files[0].format;
    if (cs_import_invalid_configuration(sample.import) != nullptr) { /* damaged, or cut off here */
        format = CS_FORMAT_CONFIGURATION;
    }
    cs_text_free(&why);
    cs_arena_free(arena);
    if (sample.is_drill_record) {
        return "the record of a drill";
    }
    return format == CS_FORMAT_OTHER && is_table(path) ? "a table of recording servers"
                                                       : names[format];
}

struct head_test {
    bool (*holds)(const char *bytes, size_t length);
    bool result;
};

static bool take_head(void *argument, const char *bytes, size_t length)
{
    struct head_test *test = argument;
    test->result = test->holds(bytes, length);
    return false;
}

/* Tests the first piece of a file, which may be too large to be read whole. */
static bool head_is(const char *path, bool (*holds)(const char *bytes, size_t length))
{
    struct head_test test = {.holds = holds};
    struct cs_text why = {};
    (void)cs_os_read_pieces(path, take_head, &test, &why);
    cs_text_free(&why);
    return test.result;
}

static bool is_input(const char *path)
{
    for (const struct file *input = files.inputs; input != nullptr; input = input->next) {
        if (cs_os_is_same(input->path, path)) {
            return true;
        }
    }
    return false;
}

/* What would be lost by writing to `path`, such as "a design"; NULL: nothing that is protected. */
static const char *at_stake(enum cs_output_kind kind, const char *path)
{
    static const char foreign[] = "a file that clustersim did not write";
    if (cs_os_type(path) != CS_OS_FILE) {
        return nullptr;
    }
    if (is_input(path)) {
        return "an input file";
    }
    if (cs_os_is_same(path, "/dev/stdout") || cs_os_is_same(path, "/dev/stderr")) {
        kind = CS_OUTPUT_WORKING; /* what such a stream has already stays */
    }
    if (cs_format_fits(path, ".docx") && head_is(path, cs_word_is_edited)) {
        return "a Word file that was edited or made by another program";
    }
    const char *loss = kind == CS_OUTPUT_EXTENDED ? nullptr : cs_output_evidence(path);
    if (loss != nullptr || kind == CS_OUTPUT_AUTHORED) {
        return loss;
    }
    struct cs_text bytes = {0};
    if (cs_file_read_regular(path, CS_JSON_BYTES, &bytes) == nullptr) {
        if (cs_ends_with(path, ".story") ? kind != CS_OUTPUT_GOLDEN
                                         : begins_with(&bytes, golden_head)) {
            loss = "a golden file";
        } else if (begins_with(&bytes, "clustersim-part ")) {
            loss = kind == CS_OUTPUT_PART ? nullptr : "a part for merge";
        } else {
            loss = cs_file_authored(bytes.bytes, bytes.length, cs_format_fits(path, ".json"));
            const bool is_foreign = bytes.length > 0 &&
                                    (kind == CS_OUTPUT_PART ||
                                     (kind == CS_OUTPUT_RESULT &&
                                      !cs_is_own_result(bytes.bytes, bytes.length)));
            loss = loss == nullptr && is_foreign ? foreign : loss;
        }
    } else if (kind == CS_OUTPUT_RESULT && !head_is(path, cs_is_own_result)) {
        loss = foreign;
    }
    cs_text_free(&bytes);
    return loss;
}

static int refuse(const char *option, const char *path, const char *loss)
{
    return cs_usage_error(files.args, "%s%s %s would overwrite %s: choose another file name",
                          option == nullptr ? "" : "--",
                          option == nullptr ? files.args->command->name : option, path, loss);
}

int cs_outputs_refuse(const char *option, const char *file)
{
    return refuse(option, file, "an input file");
}

bool cs_outputs_spare(const char *input)
{
    note_input(input);
    for (const struct file *output = files.outputs; output != nullptr; output = output->next) {
        if (output->stamp != 0 && cs_os_is_same(output->path, input)) {
            (void)cs_outputs_refuse(output->option, output->path);
            return false;
        }
    }
    return true;
}

/* Whether two outputs are one file, which need not exist yet. A device takes any number. */
static bool is_one_file(const char *a, const char *b)
{
    struct cs_arena *arena = files.args->arena;
    if (cs_os_type(a) != CS_OS_NOTHING) {
        return cs_os_type(a) == CS_OS_FILE && cs_os_is_same(a, b);
    }
    return strcmp(cs_path_base(a), cs_path_base(b)) == 0 &&
           (strcmp(a, b) == 0 || cs_os_is_same(cs_path_folder(arena, a), cs_path_folder(arena, b)));
}

/* A finished checkpoint is a part, so one file can be both. */
static bool may_share(const struct file *a, const struct file *b)
{
    return a->kind == CS_OUTPUT_PART && b->kind == CS_OUTPUT_PART &&
           strcmp(a->option, b->option) != 0;
}

static int check_output(const struct file *output)
{
    const char *loss = at_stake(output->kind, output->path);
    if (loss != nullptr) {
        return refuse(output->option, output->path, loss);
    }
    for (const struct file *other = files.outputs; other != nullptr && other != output;
         other = other->next) {
        if (!is_one_file(other->path, output->path) || may_share(other, output)) {
            continue;
        }
        return strcmp(other->option, output->option) == 0
                   ? cs_usage_error(files.args, "--%s \"%s\" is given twice", output->option,
                                    output->path)
                   : cs_usage_error(files.args,
                                    "--%s and --%s cannot both write to %s: use two files",
                                    other->option, output->option, other->path);
    }
    return CS_EXIT_HELD;
}

bool cs_outputs_reserve(const char *option, const char *path)
{
    return check_output(&(struct file){
               .path = path, .option = option, .kind = CS_OUTPUT_WORKING}) == CS_EXIT_HELD;
}

/* ---- The command line ---- */

/* Every other option that takes a FILE names an input. */
static bool is_output(const char *option)
{
    static const char *const outputs[] = {
        "report",     "out",        "junit", "tap",       "trace",
        "part",       "checkpoint", "save",  "test-plan", "save-architecture",
        "save-design"};
    for (size_t i = 0; i < CS_LEN(outputs); i++) {
        if (strcmp(option, outputs[i]) == 0) {
            return true;
        }
    }
    return false;
}

static enum cs_output_kind kind_of(const struct cs_option *option)
{
    if (option->value == cs_design_output) {
        return CS_OUTPUT_AUTHORED;
    }
    if (option->value == cs_script_output) {
        return CS_OUTPUT_WORKING;
    }
    bool is_part = strcmp(option->name, "part") == 0 || strcmp(option->name, "checkpoint") == 0;
    return is_part ? CS_OUTPUT_PART : CS_OUTPUT_RESULT;
}

static void note_output(const struct cs_option *option, const char *path)
{
    if (path[0] != '\0' && strcmp(path, "-") != 0) {
        struct file *output = append(&files.outputs, path);
        output->option = option->name;
        output->kind = kind_of(option);
        output->stamp = cs_os_stamp(path);
    }
}

/* "earlier results are unchanged: a.pdf, a.html"; NULL if there are none. */
static const char *unchanged_results(void)
{
    struct cs_text names = {0};
    for (const struct file *output = files.outputs; output != nullptr; output = output->next) {
        if (output->stamp != 0 && cs_os_stamp(output->path) == output->stamp &&
            !cs_same_text(output->option, "checkpoint")) {
            cs_text_puts(&names, names.length == 0 ? "earlier results are unchanged: " : ", ");
            cs_paper_clean(&names, output->path);
        }
    }
    return names.length == 0 ? nullptr : cs_text_keep(files.args->arena, &names);
}

void cs_outputs_begin(const struct cs_args *args)
{
    files.args = args;
    files.inputs = files.outputs = files.collected = nullptr;
    for (size_t i = 0; i < args->n_operands; i++) {
        if (cs_operand_is_input(args->command, i)) {
            note_input(args->operands[i]);
        }
    }
    for (size_t i = 0; i < args->n_given; i++) {
        const struct cs_option *option = args->given[i].option;
        if (is_output(option->name)) {
            note_output(option, args->given[i].value);
        } else if (cs_same_text(option->value, "FILE")) {
            note_input(args->given[i].value);
        }
    }
    cs_os_say_at_sudden_end(unchanged_results());
}

int cs_outputs_check(void)
{
    int status = CS_EXIT_HELD;
    for (const struct file *output = files.outputs; output != nullptr && status == CS_EXIT_HELD;
         output = output->next) {
        status = check_output(output);
    }
    return status;
}

int cs_outputs_check_folders(void)
{
    bool may_create = cs_args_has(files.args, "keep");
    for (const struct file *output = files.outputs; output != nullptr; output = output->next) {
        const char *folder = cs_path_folder(files.args->arena, output->path);
        if (!may_create && strcmp(folder, ".") != 0 && cs_os_type(folder) == CS_OS_NOTHING) {
            cs_say("cannot write to %s: there is no folder %s", output->path, folder);
            return CS_EXIT_ENVIRONMENT;
        }
    }
    return CS_EXIT_HELD;
}

/* ---- Writing ---- */

static bool write_file(enum cs_output_kind kind, const char *path, const char *bytes, size_t length,
                       struct cs_text *why)
{
    cs_os_say_at_sudden_end(nullptr);
    bool written = (kind == CS_OUTPUT_PART ? cs_os_save : cs_os_replace)(path, bytes, length, why);
    cs_os_say_at_sudden_end(unchanged_results());
    return written;
}

bool cs_output_now(enum cs_output_kind kind, const char *path, const char *bytes, size_t length,
                   struct cs_text *why)
{
    const char *loss = at_stake(kind, path);
    if (loss != nullptr) {
        cs_text_printf(why, "cannot write to %s: it is %s", path, loss);
        return false;
    }
    return write_file(kind, path, bytes, length, why);
}

static struct file *collect(enum cs_output_kind kind, const char *path, struct cs_text *bytes)
{
    struct file *result = append(&files.collected, path);
    result->kind = kind;
    result->bytes = *bytes;
    *bytes = (struct cs_text){0};
    return result;
}

void cs_output_add(const char *folder, const char *path, struct cs_text *bytes)
{
    collect(folder == nullptr ? CS_OUTPUT_RESULT : CS_OUTPUT_WORKING, path, bytes)->folder = folder;
}

void cs_output_add_script(const char *path, struct cs_text *bytes)
{
    (void)collect(CS_OUTPUT_WORKING, path, bytes);
}

static int write_result(const struct file *result)
{
    struct cs_text why = {0};
    bool written = (result->folder == nullptr || cs_os_make_folder(result->folder, &why)) &&
                   write_file(CS_OUTPUT_RESULT, result->path, result->bytes.bytes,
                              result->bytes.length, &why);
    if (!written) {
        cs_say("%s", why.bytes);
    }
    cs_text_free(&why);
    return written ? CS_EXIT_HELD : CS_EXIT_ENVIRONMENT;
}

static bool has_failed(int status)
{
    return status == CS_EXIT_USAGE || status == CS_EXIT_ENVIRONMENT ||
           status == CS_EXIT_INTERRUPTED;
}

int cs_outputs_write(int status)
{
    bool invalid = status == CS_EXIT_USAGE;
    for (struct file *result = files.collected; result != nullptr && !invalid;
         result = result->next) {
        const char *loss = at_stake(result->kind, result->path);
        if (loss != nullptr) {
            invalid = true;
            status = cs_worse(status, refuse(nullptr, result->path, loss));
        }
        result->replaces = cs_os_type(result->path) == CS_OS_FILE;
    }
    /* New files first: a misspelt folder must not leave one half of the earlier results. */
    for (const struct file *result = files.collected; result != nullptr; result = result->next) {
        if (!invalid && !result->replaces) {
            status = cs_worse(status, write_result(result));
        }
    }
    for (struct file *result = files.collected; result != nullptr; result = result->next) {
        if (result->replaces && !has_failed(status)) {
            status = cs_worse(status, write_result(result));
        }
        cs_text_free(&result->bytes);
    }
    files.collected = nullptr;
    return status;
}

void cs_outputs_end(int status)
{
    /* That an invalid command changes nothing goes without saying, and it gets one message. */
    bool has_begun = status == CS_EXIT_ENVIRONMENT || status == CS_EXIT_INTERRUPTED;
    const char *unchanged = has_begun ? unchanged_results() : nullptr;
    cs_os_say_at_sudden_end(nullptr);
    if (unchanged != nullptr) {
        cs_say("%s", unchanged);
    }
}

bool cs_output_is_written(const char *path)
{
    for (const struct file *output = files.outputs; output != nullptr; output = output->next) {
        if (strcmp(output->path, path) == 0) {
            return cs_os_stamp(path) != output->stamp;
        }
    }
    return false;
}

bool cs_output_remove_test(const char *path, struct cs_text *why)
{
    const char *loss = at_stake(CS_OUTPUT_AUTHORED, path);
    if (loss != nullptr) {
        cs_text_printf(why, "cannot delete %s: it is %s", path, loss);
        return false;
    }
    return cs_os_remove(path, why);
}

bool cs_output_remove_golden(const char *path, struct cs_text *why)
{
    if (!cs_output_is_golden(path)) {
        cs_text_printf(why, "cannot delete %s: clustersim did not write it", path);
        return false;
    }
    return cs_os_remove(path, why);
}
