#include <string.h>

#include "cli/cli.h"
#include "cli/paths.h"
#include "cli/system/os.h"
#include "scenarios/src/reader/file.h"
#include "scenarios/src/reader/peek.h"
#include "sim/base/json_writer.h"

/* A width that somebody typed: digits alone, from CS_PAPER_NARROWEST to 1000. */
static bool read_width(const char *text, unsigned *width)
{
    *width = 0;
    for (const char *at = text; *at != '\0'; at++) {
        if (*at < '0' || *at > '9' || *width > CS_PAPER_WIDEST) {
            return false;
        }
        *width = *width * 10 + (unsigned)(*at - '0');
    }
    return *width >= CS_PAPER_NARROWEST && *width <= CS_PAPER_WIDEST;
}

bool cs_paper_for(const struct cs_args *args, struct cs_text *out, struct cs_paper *paper)
{
    const char *width = cs_args_value(args, "width");
    bool terminal = cs_os_is_terminal(CS_OS_STDOUT);
    *paper = (struct cs_paper){.out = out, .width = cs_os_width(CS_OS_STDOUT)};
    paper->colour = terminal && !cs_os_is_set("NO_COLOR");
    struct cs_text program = {0}; /* from the launcher */
    paper->program = cs_os_variable("CLUSTERSIM_COMMAND", &program)
                         ? cs_text_keep(args->arena, &program)
                         : nullptr;
    if (width != nullptr && !read_width(width, &paper->width)) {
        (void)cs_usage_error(args, "--width \"%s\": expected a number of columns from %d to 1000",
                             width, CS_PAPER_NARROWEST);
        return false;
    }
    return true;
}

enum cs_detail cs_detail_of(const struct cs_args *args)
{
    if (cs_args_has(args, "quiet")) {
        return CS_DETAIL_QUIET;
    }
    if (cs_args_has(args, "verbose")) {
        return CS_DETAIL_ALL;
    }
    return cs_args_has(args, "details") ? CS_DETAIL_FULL : CS_DETAIL_NORMAL;
}

static const struct {
    const char *option;
    enum cs_report_part part;
} parts[] = {
    {"timeline", CS_PART_TIMELINE}, {"rules", CS_PART_RULES}, {"assumptions", CS_PART_ASSUMPTIONS}};

struct cs_report_options cs_report_options_of(const struct cs_args *args)
{
    struct cs_report_options options = {.detail = cs_detail_of(args)};
    for (size_t i = 0; i < CS_LEN(parts); i++) {
        options.parts |= cs_args_has(args, parts[i].option) ? (unsigned)parts[i].part : 0;
    }
    return options;
}

bool cs_detail_check(const struct cs_args *args)
{
    if (cs_args_has(args, "quiet") &&
        (cs_args_has(args, "verbose") || cs_args_has(args, "details"))) {
        (void)cs_usage_error(args, "--quiet and --%s cannot be combined",
                             cs_args_has(args, "verbose") ? "verbose" : "details");
        return false;
    }
    for (size_t i = 0; i < CS_LEN(parts); i++) {
        if (cs_args_has(args, "json") && cs_args_has(args, parts[i].option)) {
            (void)cs_usage_error(args, "--json prints the whole result: leave out --%s",
                                 parts[i].option);
            return false;
        }
    }
    return true;
}

static bool chooses_how_much(const char *option)
{
    static const char *const names[] = {
        "quiet", "verbose", "details", "timeline", "rules", "assumptions",
        "width", "report",  "trace",   "jobs"}; /* what is printed does not depend on it */
    for (size_t i = 0; i < CS_LEN(names); i++) {
        if (strcmp(option, names[i]) == 0) {
            return true;
        }
    }
    return false;
}

const char *cs_command_with(const struct cs_args *args, struct cs_arena *arena, const char *more)
{
    struct cs_text command = {0};
    cs_text_printf(&command, "clustersim %s", args->command->name);
    for (size_t i = 0; i < args->n_operands; i++) {
        cs_add_path(&command, args->typed[i]);
    }
    for (size_t i = 0; i < args->n_given; i++) {
        if (!chooses_how_much(args->given[i].option->name)) {
            cs_add_option(&command, args->given[i].option->name, args->given[i].value);
        }
    }
    cs_text_printf(&command, " %s", more);
    return cs_text_keep(arena, &command);
}

void cs_report_to(const struct cs_args *args, struct cs_paper *paper, const struct cs_trace *trace,
                  const struct cs_judgement *judgement, const struct cs_report_options *options)
{
    const struct cs_story *story = cs_story_new(trace->arena, trace);
    struct cs_report_options whole = *options;
    if (whole.replay == nullptr) {
        whole.replay = cs_report_replay_with(story, cs_add_replay_option);
    }
    if (cs_args_has(args, "json")) {
        cs_report_json(paper->out, story, judgement, &whole);
    } else {
        cs_report_text(paper, story, judgement, &whole);
    }
}

bool cs_result_add_list(struct cs_text *out, const char *member, const char *const *texts,
                        size_t count)
{
    static const char end[] = "}\n";
    if (count == 0 || out->length == 0 || !cs_ends_with(out->bytes, end)) {
        return false;
    }
    out->length -= strlen(end);
    cs_json_begin(out, member, "[");
    for (size_t i = 0; i < count; i++) {
        cs_json_begin(out, nullptr, "");
        cs_paper_json(out, texts[i]);
    }
    cs_text_printf(out, "]%s", end);
    return true;
}

int cs_say_unread(struct cs_arena *arena, const char *path, const char *why)
{
    bool is_missing = strcmp(path, "-") != 0 && cs_os_type(path) == CS_OS_NOTHING;
    const char *nearest = is_missing ? cs_file_nearest(arena, path) : nullptr;
    cs_say(nearest == nullptr ? "%s" : "%s; did you mean %s?", why, nearest);
    return CS_EXIT_ENVIRONMENT;
}

int cs_read_input(struct cs_arena *arena, const char *path, struct cs_text *bytes)
{
    if (cs_file_size(path) > CS_OS_MOST) {
        cs_say("%s is too large: the maximum is %llu GiB", path,
               (unsigned long long)CS_OS_MOST >> 30);
        return CS_EXIT_USAGE;
    }
    struct cs_text why = {0};
    int status = cs_os_read(path, bytes, &why) ? CS_EXIT_HELD
                                               : cs_say_unread(arena, path, why.bytes);
    cs_text_free(&why);
    return status;
}

struct cs_trace *cs_load_trace(struct cs_arena *arena, const char *path,
                               const struct cs_text *bytes, int *status)
{
    struct cs_text own = {0};
    struct cs_trace *trace = nullptr;
    struct cs_trace_error error = {0};
    int read = bytes == nullptr ? cs_read_input(arena, path, &own) : CS_EXIT_HELD;
    if (read != CS_EXIT_HELD) {
        *status = read;
    } else {
        const struct cs_text *source = bytes == nullptr ? &own : bytes;
        const char *start = source->bytes == nullptr ? "" : source->bytes;
        const char *name = strcmp(path, "-") == 0 ? "standard input" : path;
        trace = cs_trace_read(arena, start, source->length, &error);
        const char *what = trace == nullptr && error.line <= 1
                               ? cs_file_told(arena, start, source->length, "a trace")
                               : nullptr;
        if (what != nullptr) {
            cs_say("%s: %s", name, what);
        } else if (trace == nullptr && error.line == 0) {
            cs_say("%s: %s", name, error.text);
        } else if (trace == nullptr && error.column == 0) {
            cs_say("%s:%zu: %s", name, error.line, error.text);
        } else if (trace == nullptr) {
            cs_say("%s:%zu:%zu: %s", name, error.line, error.column, error.text);
        }
        *status = trace == nullptr ? CS_EXIT_USAGE : *status;
    }
    cs_text_free(&own);
    return trace;
}
