#include "cli/cli.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "cli/library.h"
#include "cli/outputs.h"
#include "cli/paths.h"
#include "cli/patterns.h"
#include "cli/system/os.h"
#include "cli/warnings.h"
#include "scenarios/reader/file.h"
#include "sim/base/spelling.h"

static void put_error(const struct cs_text *text)
{
    /* When stderr is gone too, nobody is left to be told. */
    struct cs_text why = {0};
    (void)(cs_os_write(CS_OS_STDERR, "standard error", text->bytes, text->length, &why) ? 0 : 1);
    cs_text_free(&why);
}

enum { SENTENCE_MOST = 2048 };

static struct {
    char said[SENTENCE_MOST]; /* by the running command, as far as there is room */
    bool muted;
} messages;

static void say_list(const char *format, va_list list)
{
    char sentence[SENTENCE_MOST];
    if (messages.muted) {
        return;
    }
    (void)vsnprintf(sentence, sizeof sentence, format, list);
    size_t used = strlen(messages.said);
    if (used + strlen(sentence) + 2 < sizeof messages.said) {
        (void)snprintf(messages.said + used, sizeof messages.said - used, "%s%.*s",
                       used == 0 ? "" : "; ", (int)(sizeof messages.said - used - 3), sentence);
    }
    struct cs_text text = {0};
    cs_text_puts(&text, "clustersim: ");
    cs_paper_clean(&text, sentence);
    cs_text_puts(&text, "\n");
    put_error(&text);
    cs_text_free(&text);
}

void cs_say(const char *format, ...)
{
    va_list list;
    va_start(list, format);
    say_list(format, list);
    va_end(list);
}

int cs_usage_error(const struct cs_args *args, const char *format, ...)
{
    va_list list;
    va_start(list, format);
    say_list(format, list);
    va_end(list);
    if (args == NULL) {
        cs_say("see clustersim --help");
    } else {
        cs_say("see clustersim %s --help", args->command->name);
    }
    return CS_EXIT_USAGE;
}

/* The length of a blank at the start of the text: of one byte, or one of Unicode's. */
static size_t blank_length(const char *text)
{
    static const char *const wide[] = {"\xC2\xA0", "\xE1\x9A\x80", "\xE2\x80\xAF", "\xE2\x81\x9F",
                                       "\xE3\x80\x80"};
    if (text[0] == ' ' || text[0] == '\t') {
        return 1;
    }
    for (size_t i = 0; i < CS_LEN(wide); i++) {
        if (strncmp(text, wide[i], strlen(wide[i])) == 0) {
            return strlen(wide[i]);
        }
    }
    bool space = strncmp(text, "\xE2\x80", 2) == 0 && (unsigned char)text[2] <= 0x8A;
    return space ? 3 : 0;
}

/* A line that begins with "::" is a command to GitHub's runner, whoever has written it. */
static void tame(struct cs_text *out, const struct cs_text *text)
{
    if (text->length == 0) {
        return;
    }
    const char *end = text->bytes + text->length;
    for (const char *at = text->bytes; at < end;) {
        const char *newline = memchr(at, '\n', (size_t)(end - at));
        const char *next = newline == NULL ? end : newline + 1;
        const char *start = at;
        for (size_t length; start < next && (length = blank_length(start)) > 0;) {
            start += length;
        }
        bool command = next - start > 2 && start[0] == ':' && start[1] == ':';
        cs_text_add(out, at, (size_t)(start - at));
        cs_text_puts(out, command ? "<3A>" : "");
        cs_text_add(out, start + command, (size_t)(next - start) - command);
        at = next;
    }
}

int cs_put(const struct cs_text *text, int status)
{
    struct cs_text tamed = {0};
    tame(&tamed, text);
    status = cs_put_commands(&tamed, status);
    cs_text_free(&tamed);
    return status;
}

int cs_put_commands(const struct cs_text *text, int status)
{
    struct cs_text why = {0};
    if (text->length > 0 && !cs_os_print(text->bytes, text->length, &why)) {
        if (why.length > 0) {
            cs_say("%s", why.bytes);
        }
        status = CS_EXIT_ENVIRONMENT;
    }
    cs_text_free(&why);
    return status;
}

int cs_worse(int a, int b)
{
    static const int order[] = {CS_EXIT_HELD,  CS_EXIT_UNDECIDED,   CS_EXIT_FAILED,
                                CS_EXIT_USAGE, CS_EXIT_ENVIRONMENT, CS_EXIT_INTERRUPTED};
    size_t place_a = 0;
    size_t place_b = 0;
    for (size_t i = 0; i < CS_LEN(order); i++) {
        place_a = order[i] == a ? i : place_a;
        place_b = order[i] == b ? i : place_b;
    }
    return place_a > place_b ? a : b;
}

const struct cs_command *const cs_commands[] = {
#define COMMAND(name) &cs_command_##name,
#include "cli/commands.def"
#undef COMMAND
};
const size_t cs_command_count = CS_LEN(cs_commands);

/* Shared functions ask for options that only some of their commands have. */
static bool is_option(const char *name)
{
    for (size_t i = 0; i < cs_command_count; i++) {
        const struct cs_option *option = cs_commands[i]->options;
        for (; option->name != NULL; option++) {
            if (strcmp(option->name, name) == 0) {
                return true;
            }
        }
    }
    return false;
}

const char *cs_args_value(const struct cs_args *args, const char *name)
{
    const char *value = NULL;
    CS_ASSERT(is_option(name));
    for (size_t i = 0; i < args->n_given; i++) {
        if (strcmp(args->given[i].option->name, name) == 0) {
            value = args->given[i].value;
        }
    }
    return value;
}

bool cs_args_has(const struct cs_args *args, const char *name)
{
    CS_ASSERT(is_option(name));
    for (size_t i = 0; i < args->n_given; i++) {
        if (strcmp(args->given[i].option->name, name) == 0) {
            return true;
        }
    }
    return false;
}

const char *const *cs_args_values(const struct cs_args *args, const char *name, size_t *count)
{
    const char **values = CS_NEW_ARRAY(args->arena, const char *, args->n_given + 1);
    CS_ASSERT(is_option(name));
    *count = 0;
    for (size_t i = 0; i < args->n_given; i++) {
        if (strcmp(args->given[i].option->name, name) == 0) {
            values[(*count)++] = args->given[i].value;
        }
    }
    return values;
}

bool cs_args_number(const struct cs_args *args, const char *name, uint64_t least, uint64_t most,
                    uint64_t *number)
{
    const char *text = cs_args_value(args, name);
    if (text == NULL) {
        return true;
    }
    uint64_t value = 0;
    char *plain = cs_arena_text(args->arena, text, strlen(text));
    cs_spelling_fold(plain);
    if (!cs_whole_read(plain, most, &value) || value < least) {
        (void)cs_usage_error(args, "--%s \"%s\": expected a whole number from %llu to %llu", name,
                             text, (unsigned long long)least, (unsigned long long)most);
        return false;
    }
    *number = value;
    return true;
}

bool cs_args_duration(const struct cs_args *args, const char *name, cs_time least,
                      const char *examples, cs_time *duration)
{
    const char *text = cs_args_value(args, name);
    cs_time value = 0;
    if (text == NULL) {
        return true;
    }
    if (cs_duration_read(text, &value) && value >= least) {
        struct cs_text readings = {0};
        if (cs_duration_readings(text, &readings)) {
            cs_say("warning: --%s: %s", name, readings.bytes);
        }
        cs_text_free(&readings);
        *duration = value;
        return true;
    }
    struct cs_text advice = {0};
    cs_duration_advice(text, &advice);
    (void)cs_usage_error(args, "--%s \"%s\": expected a duration such as %s%s%s", name, text,
                         examples, advice.length > 0 ? ". " : "", advice.bytes);
    cs_text_free(&advice);
    return false;
}

bool cs_args_shard(const struct cs_args *args, uint64_t *shard, uint64_t *shards)
{
    enum { MOST = 100000 };
    const char *text = cs_args_value(args, "shard");
    uint64_t numbers[2] = {0, 0};
    size_t which = 0;
    bool good = true;
    for (const char *at = text == NULL ? "" : text; good && *at != '\0'; at++) {
        if (*at == '/') {
            good = ++which == 1;
        } else {
            good = *at >= '0' && *at <= '9' && numbers[which] < MOST;
            numbers[which] = numbers[which] * 10 + (uint64_t)(*at - '0');
        }
    }
    if (text != NULL &&
        (!good || which != 1 || numbers[0] == 0 || numbers[0] > numbers[1] || numbers[1] > MOST)) {
        (void)cs_usage_error(args, "--shard \"%s\": expected K/N, the Kth of N parts", text);
        return false;
    }
    *shard = numbers[0];
    *shards = numbers[1];
    return true;
}

static const struct cs_option *find_option(const struct cs_command *command, const char *name,
                                           size_t length)
{
    for (const struct cs_option *option = command->options; option->name != NULL; option++) {
        if (length > 0 && strlen(option->name) == length &&
            strncmp(option->name, name, length) == 0) {
            return option;
        }
    }
    return NULL;
}

static int unknown_option(const struct cs_args *args, const char *name, size_t length)
{
    const char *names[CS_OPTIONS_MAX];
    size_t count = 0;
    for (const struct cs_option *option = args->command->options; option->name != NULL; option++) {
        CS_ASSERT(count < CS_OPTIONS_MAX);
        names[count++] = option->name;
    }
    char *found = cs_arena_text(args->arena, name, length);
    const char *nearest = cs_nearest(found, names, count);
    if (nearest != NULL) {
        return cs_usage_error(args, "%s has no option --%s; did you mean --%s?",
                              args->command->name, found, nearest);
    }
    return cs_usage_error(args, "%s has no option --%s", args->command->name, found);
}

/* Only -h and -o are short options. Another one is taken for the first letters of a long one. */
static int short_option(const struct cs_args *args, const char *word)
{
    const char *meant = NULL;
    size_t matches = 0;
    for (const struct cs_option *option = args->command->options; option->name != NULL; option++) {
        if (strncmp(option->name, word + 1, strlen(word + 1)) == 0) {
            meant = option->name;
            matches++;
        }
    }
    if (matches == 1) {
        return cs_usage_error(args, "%s has no option %s; did you mean --%s?", args->command->name,
                              word, meant);
    }
    return cs_usage_error(args, "%s has no option %s: long options begin with two dashes",
                          args->command->name, word);
}

static bool takes_path(const struct cs_option *option)
{
    static const char *const paths[] = {"FILE", "FOLDER", "PATH"};
    for (size_t i = 0; option->value != NULL && i < CS_LEN(paths); i++) {
        if (strcmp(option->value, paths[i]) == 0) {
            return true;
        }
    }
    return false;
}

/* An option after another one is not its value: that was forgotten, or is an empty variable. */
static bool is_own_option(const struct cs_command *command, const char *word)
{
    return strncmp(word, "--", 2) == 0 &&
           find_option(command, word + 2, strcspn(word + 2, "=")) != NULL;
}

/* Takes argv[*at], an option, and its value. */
static int take_option(struct cs_args *args, int argc, char **argv, int *at)
{
    const char *word = argv[*at];
    if (strcmp(word, "-h") == 0) {
        word = "--help";
    }
    if (strcmp(word, "-o") == 0 && find_option(args->command, "out", 3) != NULL) {
        word = "--out";
    }
    if (word[1] != '-') {
        return short_option(args, word);
    }
    const char *name = word + 2;
    const char *equals = strchr(name, '=');
    size_t length = equals == NULL ? strlen(name) : (size_t)(equals - name);
    const struct cs_option *option = find_option(args->command, name, length);
    if (option == NULL) {
        return unknown_option(args, name, length);
    }
    const char *value = equals == NULL ? NULL : equals + 1;
    if (option->value == NULL && value != NULL) {
        return cs_usage_error(args, "--%s takes no value: leave out \"=%s\"", option->name, value);
    }
    if (option->value != NULL && value == NULL) {
        if (*at + 1 >= argc || is_own_option(args->command, argv[*at + 1])) {
            return cs_usage_error(args, "--%s requires a value: --%s %s", option->name,
                                  option->name, option->value);
        }
        value = argv[++*at];
    }
    args->given[args->n_given].option = option;
    args->given[args->n_given].value = takes_path(option) ? cs_file_typed(args->arena, value)
                                                          : value;
    args->n_given++;
    return 0;
}

/* Reports only the first error, but also takes the words after it: they may name outputs. */
static int parse(struct cs_args *args, int argc, char **argv)
{
    args->operands = CS_NEW_ARRAY(args->arena, const char *, (size_t)argc + 1);
    args->given = cs_arena_take(args->arena, cs_array_bytes((size_t)argc + 1, sizeof *args->given));
    bool only_operands = false;
    int status = CS_EXIT_HELD;
    for (int i = 0; i < argc; i++) {
        if (!only_operands && strcmp(argv[i], "--") == 0) {
            only_operands = true;
        } else if (!only_operands && argv[i][0] == '-' && argv[i][1] != '\0') {
            status = cs_worse(status, take_option(args, argc, argv, &i));
            messages.muted = status != CS_EXIT_HELD;
        } else {
            args->operands[args->n_operands++] = cs_file_typed(args->arena, argv[i]);
        }
    }
    messages.muted = false;
    return status;
}

static int put_help(const struct cs_command *command)
{
    struct cs_text help = {0};
    cs_help_command(command, &help);
    int status = cs_put(&help, CS_EXIT_HELD);
    cs_text_free(&help);
    return status;
}

/* Names the files that --report wrote, below what was printed for people. */
static int name_reports(const struct cs_args *args, int status)
{
    size_t count = 0;
    const char *const *files = cs_args_values(args, "report", &count);
    const char *trace = cs_args_value(args, "trace");
    bool whole = status == CS_EXIT_HELD || status == CS_EXIT_FAILED || status == CS_EXIT_UNDECIDED;
    if (count == 0 || !whole || cs_args_has(args, "json") || cs_args_has(args, "quiet") ||
        (trace != NULL && strcmp(trace, "-") == 0)) {
        return status;
    }
    struct cs_text text = {0};
    cs_text_puts(&text, count == 1 ? "Report: " : "Reports: ");
    for (size_t i = 0; i < count; i++) {
        cs_text_puts(&text, i == 0 ? "" : ", ");
        cs_paper_clean(&text, files[i]);
    }
    cs_text_puts(&text, "\n");
    status = cs_put(&text, status);
    cs_text_free(&text);
    return status;
}

static int check_operands(const struct cs_args *args)
{
    const struct cs_command *command = args->command;
    if (args->n_operands < command->least) {
        return cs_usage_error(args, "%s requires %s: clustersim %s %s", command->name,
                              command->least == 1 ? "an argument" : "two arguments", command->name,
                              command->operands);
    }
    if (args->n_operands > command->most) {
        return cs_usage_error(args, "unexpected argument \"%s\": expected clustersim %s%s%s",
                              args->operands[command->most], command->name,
                              command->operands[0] == '\0' ? "" : " ", command->operands);
    }
    return CS_EXIT_HELD;
}

/* `status` is that of the command line so far. */
static int carry_out(const struct cs_args *args, int status)
{
    const struct cs_command *command = args->command;
    cs_outputs_begin(args);
    status = status == CS_EXIT_HELD ? cs_outputs_check() : status;
    status = status == CS_EXIT_HELD ? check_operands(args) : status;
    if (status == CS_EXIT_HELD) {
        status = name_reports(args, cs_outputs_write(command->run(args)));
    }
    if (command->after_error != NULL &&
        (status == CS_EXIT_USAGE || status == CS_EXIT_ENVIRONMENT)) {
        command->after_error(args, messages.said, status);
    }
    cs_outputs_end(status);
    return status;
}

static int run_command(const struct cs_command *command, int argc, char **argv)
{
    struct cs_args args = {.command = command, .arena = cs_arena_new(CS_ARENA_LIMIT)};
    messages.said[0] = '\0';
    int status = parse(&args, argc, argv);
    if (status == CS_EXIT_HELD && cs_args_has(&args, "help")) {
        status = put_help(command);
    } else {
        if (status == CS_EXIT_HELD) {
            cs_expand_patterns(&args);
        }
        status = carry_out(&args, status);
    }
    cs_warnings_end(status != CS_EXIT_USAGE);
    cs_library_end();
    cs_arena_free(args.arena);
    return status;
}

static const struct cs_command *find_command(const char *name)
{
    for (size_t i = 0; i < cs_command_count; i++) {
        if (strcmp(cs_commands[i]->name, name) == 0) {
            return cs_commands[i];
        }
    }
    return NULL;
}

int cs_run_instead(const struct cs_args *args, const char *name, int argc, char **argv)
{
    struct cs_args other = {.command = find_command(name), .arena = args->arena};
    CS_ASSERT(other.command != NULL);
    int status = parse(&other, argc, argv);
    other.typed = other.operands;
    return status == CS_EXIT_HELD ? other.command->run(&other) : status;
}

static int unknown_command(const char *name)
{
    const char *names[64];
    CS_ASSERT(cs_command_count < CS_LEN(names));
    for (size_t i = 0; i < cs_command_count; i++) {
        names[i] = cs_commands[i]->name;
    }
    if (name[0] == '-') {
        return cs_usage_error(NULL, "expected a command before %s, such as clustersim run", name);
    }
    if (cs_ends_with(name, ".json") || cs_ends_with(name, ".jsonl")) {
        return cs_usage_error(NULL, "expected a command before the file, such as clustersim %s %s",
                              cs_ends_with(name, ".json") ? "run" : "judge", name);
    }
    const char *nearest = cs_nearest(name, names, cs_command_count);
    if (nearest != NULL) {
        return cs_usage_error(NULL, "unknown command \"%s\"; did you mean %s?", name, nearest);
    }
    return cs_usage_error(NULL, "unknown command \"%s\"", name);
}

/* `is_missing`: nobody asked for the help, but the command is missing. */
static int help(bool is_missing)
{
    struct cs_text text = {0};
    int status = CS_EXIT_USAGE;
    cs_help_program(&text);
    if (is_missing) {
        put_error(&text);
    } else {
        status = cs_put(&text, CS_EXIT_HELD);
    }
    cs_text_free(&text);
    return status;
}

int cs_cli_main(int argc, char **argv)
{
    cs_os_init();
    bool is_help = argc > 1 && strcmp(argv[1], "help") == 0; /* "help run" is "run --help" */
    if (argc < 2 || strcmp(argv[1], "--help") == 0 || strcmp(argv[1], "-h") == 0 ||
        (is_help && argc == 2)) {
        return help(argc < 2);
    }
    const char *word = argv[is_help ? 2 : 1];
    const char *name = strcmp(word, "--version") == 0 ? "version" : word;
    const struct cs_command *command = find_command(name);
    if (command == NULL) {
        return unknown_command(word);
    }
    return is_help ? put_help(command) : run_command(command, argc - 2, argv + 2);
}
