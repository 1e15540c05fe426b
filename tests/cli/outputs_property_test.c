/* tests/cli/outputs_property_test.c: thousands of valid and mistyped command lines, made from the
 * tables of commands and options, in a folder of users' files. Only the outputs of a command that
 * ran may change. */
#include <criterion/criterion.h>
#include <dirent.h>
#include <fcntl.h>
#include <spawn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cli/cli.h"
#include "scenarios/src/reader/file.h"
#include "tests/cli/test/suite_support.h"

extern char **environ;

enum { LINES = 1500, WORDS = 24, FILES = 256 };

#define FOLDER                                                                                     \
    SETTING "cp all/good.json all/other.json; head -n 20 designs/d.json >draft.json; "             \
            "cp designs/d.json plan.json; ln plan.json hard.json; "                                \
            "echo '{\"scenarios\":[\"all\"]}' >suite.json; "                                       \
            "echo '<svg/>' >logo.svg; echo '{\"logo\":\"logo.svg\"}' >cover.json; "                \
            "for f in offer.docx notes.md other.xml; do echo mine >$f; done; "                     \
            "mkdir export; cp " CS_SOURCE_DIR                                                      \
            "/docs/example-export/configuration.json " CS_SOURCE_DIR                               \
            "/docs/example-export/events.jsonl export; "                                           \
            "cp " CS_SOURCE_DIR "/docs/example-drill/record.jsonl .; "                             \
            "@ run all/good.json --runs 1 --trace t.jsonl --report r.md --report r.json && "       \
            "@ campaign plan.json --years 2 --part part && "                                       \
            "@ test all --update --junit j.xml --tap t.tap && mkdir .saved && cp -a ./* .saved; "  \
            "pwd >&2"

/* The files that people maintain come first. */
enum { AUTHORED = 16 };
static const char *const paths[] = {"all/good.json",
                                    "all/other.json",
                                    "designs/d.json",
                                    "plan.json",
                                    "hard.json",
                                    "draft.json",
                                    "suite.json",
                                    "cover.json",
                                    "all/golden/good.story",
                                    "export/configuration.json",
                                    "export/events.jsonl",
                                    "record.jsonl",
                                    "logo.svg",
                                    "offer.docx",
                                    "notes.md",
                                    "other.xml",
                                    "t.jsonl",
                                    "r.md",
                                    "r.json",
                                    "part",
                                    "j.xml",
                                    "t.tap",
                                    "new.md",
                                    "new.json",
                                    "new.jsonl",
                                    "all",
                                    "nowhere/new.md"};

static uint64_t state;

static size_t below(size_t count)
{
    state = state * 6364136223846793005U + 1442695040888963407U;
    return (size_t)(state >> 33) % count;
}

#define ANY(list) (list)[below(CS_LEN(list))]

/* ---- Command lines ---- */

struct line {
    const struct cs_command *command;
    const char *words[WORDS + 1];
    const char *options[WORDS]; /* for each word: the option whose value it is, or NULL */
    size_t count;
    struct cs_arena *arena;
};

static void add(struct line *line, const char *word, const char *option)
{
    line->options[line->count] = option;
    line->words[line->count++] = word;
}

static bool has_word(const struct line *line, const char *word)
{
    for (size_t i = 0; i < line->count; i++) {
        if (strcmp(line->words[i], word) == 0) {
            return true;
        }
    }
    return false;
}

/* Mostly a file of the kind that the usage line asks for. */
static const char *operand(const struct line *line, size_t place)
{
    static const char *const kinds[][2] = {{"SCENARIO", "all/good.json"},
                                           {"TRACE", "t.jsonl"},
                                           {"PART", "part"},
                                           {"PATH", "all"},
                                           {"FOLDER", "export"},
                                           {"FILE", "plan.json"},
                                           {"DESIGN", "plan.json"}};
    const char *words = line->command->words;
    if (place == 0 && words != nullptr) {
        const char *second = strchr(words, ' ');
        words = second != nullptr && below(2) == 0 ? second + 1 : words;
        return cs_arena_text(line->arena, words, strcspn(words, " "));
    }
    if (place == 0 && line->command == &cs_command_judge && below(4) > 0) {
        return "record.jsonl";
    }
    for (size_t i = 0; i < CS_LEN(kinds) && place == 0; i++) {
        if (strstr(line->command->operands, kinds[i][0]) != nullptr && below(8) > 0) {
            return kinds[i][1];
        }
    }
    return ANY(paths);
}

static const char *value_of(const struct cs_option *option)
{
    static const char *const folders[] = {"kept", "all", "plan.json"};
    static const char *const others[] = {"1", "2", "1/2", "3/2", "1h", "x", ""};
    if (strcmp(option->value, "FOLDER") == 0) {
        return ANY(folders);
    }
    return strcmp(option->value, "FILE") == 0 ? ANY(paths) : ANY(others);
}

/* Three of four options are about files, if the command has such. */
static void add_option(struct line *line)
{
    const struct cs_option *options = line->command->options;
    size_t count = 0;
    while (options[count].name != nullptr) {
        count++;
    }
    const struct cs_option *option = &options[below(count)];
    bool wants_file = below(4) > 0;
    for (int i = 0; i < 40 && wants_file && !cs_same_text(option->value, "FILE"); i++) {
        option = &options[below(count)];
    }
    if (option->name[0] == '\0' || strcmp(option->name, "watch") == 0 ||
        strcmp(option->name, "pace") == 0) {
        return; /* a heading, or an option that waits */
    }
    add(line, cs_arena_printf(line->arena, "--%s%s", option->name, below(20) == 0 ? "x" : ""),
        nullptr);
    if (option->value != nullptr) {
        add(line, value_of(option), option->name);
    }
}

static void make_line(struct line *line)
{
    static const char *const quick[][2] = {
        {"runs", "1"}, {"years", "2"}, {"vary", "Cluster.SameSubnetThreshold=5,9"}, {"jobs", "1"}};
    const struct cs_command *command = line->command;
    add(line, CS_BINARY, nullptr);
    add(line, command->name, nullptr);
    size_t operands = below(12) == 0 ? 0 : command->least > 1 || below(5) == 0 ? 2 : 1;
    operands += command->words != nullptr && command->most > 1 && operands == 1;
    for (size_t i = 0; i < operands; i++) {
        add(line, operand(line, i), nullptr);
    }
    for (const struct cs_option *option = command->options; option->name != nullptr; option++) {
        for (size_t i = 0; i < CS_LEN(quick); i++) {
            if (strcmp(option->name, quick[i][0]) == 0) {
                add(line, cs_arena_printf(line->arena, "--%s=%s", quick[i][0], quick[i][1]),
                    nullptr);
            }
        }
        if (strcmp(option->name, "single-only") == 0) {
            add(line, "--single-only", nullptr);
        }
        if (strcmp(option->name, "force") == 0 && below(2) == 0) {
            add(line, "--force", nullptr);
        }
    }
    for (size_t i = 1 + below(2); i > 0; i--) {
        add_option(line);
    }
}

static int run(const struct line *line)
{
    posix_spawn_file_actions_t actions;
    pid_t child = 0;
    int status = 0;
    posix_spawn_file_actions_init(&actions);
    posix_spawn_file_actions_addopen(&actions, 0, "/dev/null", O_RDONLY, 0);
    posix_spawn_file_actions_addopen(&actions, 1, ".out", O_WRONLY | O_TRUNC | O_CREAT, 0600);
    posix_spawn_file_actions_addopen(&actions, 2, "/dev/null", O_WRONLY, 0);
    cr_assert_eq(posix_spawn(&child, CS_BINARY, &actions, nullptr, (char **)line->words, environ),
                 0);
    posix_spawn_file_actions_destroy(&actions);
    cr_assert_eq(waitpid(child, &status, 0), child);
    return WIFEXITED(status) ? WEXITSTATUS(status) : -1;
}

/* ---- The folder ---- */

struct folder {
    const char *paths[FILES];
    struct stat found[FILES];
    size_t count;
};

static void look(struct cs_arena *arena, struct folder *folder, const char *prefix)
{
    DIR *opened = opendir(prefix[0] == '\0' ? "." : prefix);
    cr_assert_not_null(opened);
    for (struct dirent *entry; (entry = readdir(opened)) != nullptr;) {
        const char *path = cs_arena_printf(arena, "%s%s", prefix, entry->d_name);
        if (entry->d_name[0] != '.') {
            cr_assert(folder->count < FILES && lstat(path, &folder->found[folder->count]) == 0);
            folder->paths[folder->count++] = path;
            if (S_ISDIR(folder->found[folder->count - 1].st_mode)) {
                look(arena, folder, cs_arena_printf(arena, "%s/", path));
            }
        }
    }
    closedir(opened);
}

static const struct stat *find(const struct folder *folder, const char *path)
{
    for (size_t i = 0; i < folder->count; i++) {
        if (strcmp(folder->paths[i], path) == 0) {
            return &folder->found[i];
        }
    }
    return nullptr;
}

static bool is_untouched(const struct stat *a, const struct stat *b)
{
    return a != nullptr && a->st_ino == b->st_ino &&
           (S_ISDIR(a->st_mode) ||
            (a->st_size == b->st_size && a->st_mtim.tv_sec == b->st_mtim.tv_sec &&
             a->st_mtim.tv_nsec == b->st_mtim.tv_nsec));
}

/* ---- The property ---- */

static bool is_authored(const char *path)
{
    for (size_t i = 0; i < AUTHORED; i++) {
        if (strcmp(paths[i], path) == 0) {
            return true;
        }
    }
    return false;
}

/* Whether the command line names the file as an output, and as nothing else. */
static bool is_output(const struct line *line, const char *path)
{
    static const char inputs[] = " cover logo design against scenario ";
    bool writes_operand = strstr(line->command->operands, "[FILE]") != nullptr ||
                          strstr(line->command->operands, "[PATH]") != nullptr;
    bool output = false;
    for (size_t i = 2; i < line->count; i++) {
        const char *option = line->options[i];
        if (strcmp(line->words[i], path) == 0) {
            const char *word = option == nullptr ? ""
                                                 : cs_arena_printf(line->arena, " %s ", option);
            if (option == nullptr ? !writes_operand : strstr(inputs, word) != nullptr) {
                return false;
            }
            output = true;
        }
    }
    return output;
}

static bool is_junit(const struct line *line, const char *path)
{
    for (size_t i = 2; i < line->count; i++) {
        if (cs_same_text(line->options[i], "junit") && strcmp(line->words[i], path) == 0) {
            return true;
        }
    }
    return false;
}

static bool may_change(const struct line *line, int status, const char *path, bool existed)
{
    bool is_test = line->command == &cs_command_test;
    bool is_judged = line->command == &cs_command_judge && is_junit(line, path);
    /* An invalid file among valid ones is an error case in JUnit. */
    bool ran = status == 0 || status == 1 || status == 4 || (is_test && cs_file_size(".out") > 0) ||
               (is_judged && strcmp(line->words[2], "record.jsonl") == 0 &&
                line->words[3][0] != '-');
    if (!existed) {
        return ran || status == 3;
    }
    if (is_authored(path)) {
        return ran && has_word(line, "--force") && is_output(line, path);
    }
    bool is_stale = (is_test || is_judged) &&
                    (strcmp(path, "j.xml") == 0 || strcmp(path, "t.tap") == 0);
    return is_stale || (ran && is_output(line, path));
}

static const char *text_of(const struct line *line)
{
    const char *text = "clustersim";
    for (size_t i = 1; i < line->count; i++) {
        text = cs_arena_printf(line->arena, "%s '%s'", text, line->words[i]);
    }
    return text;
}

/* Runs the line; returns its exit status, and counts the files that it replaced. */
static int check_line(const struct line *line, size_t *replaced)
{
    static struct folder before, after;
    before.count = after.count = 0;
    look(line->arena, &before, "");
    int status = run(line);
    look(line->arena, &after, "");
    cr_expect(status >= 0 && status <= 4, "%s: exit status %d", text_of(line), status);
    for (size_t i = 0; i < before.count; i++) {
        cr_assert(find(&after, before.paths[i]), "%s removed %s", text_of(line), before.paths[i]);
    }
    bool changed = false;
    for (size_t i = 0; i < after.count; i++) {
        const struct stat *old = find(&before, after.paths[i]);
        if (!is_untouched(old, &after.found[i])) {
            cr_expect(may_change(line, status, after.paths[i], old != nullptr),
                      "%s: exit status %d, and wrote %s", text_of(line), status, after.paths[i]);
            changed = true;
            *replaced += old != nullptr;
        }
    }
    cr_assert(!changed || system("rm -rf ./* && cp -a .saved/* .") == 0);
    return status;
}

static void check_lines(uint64_t seed)
{
    struct outcome *outcome = shell(FOLDER);
    outcome->err[strcspn(outcome->err, "\n")] = '\0';
    cr_assert(chdir(outcome->err) == 0 && cs_file_size(".saved/t.tap") > 0, "%s", outcome->err);
    free(outcome);
    size_t of_status[5] = {0};
    size_t replaced = 0;
    state = seed;
    for (size_t i = 0; i < LINES; i++) {
        struct line line = {.arena = cs_arena_new(CS_ARENA_LIMIT)};
        do { /* commands with many options are tried more often */
            line.command = cs_commands[below(cs_command_count)];
        } while (line.command->options[1].name == nullptr && below(3) > 0);
        make_line(&line);
        int status = check_line(&line, &replaced);
        of_status[status >= 0 && status <= 4 ? status : 0]++;
        cs_arena_free(line.arena);
    }
    cr_expect(of_status[0] > LINES / 10 && of_status[2] > LINES / 10 && of_status[3] > 0 &&
                  replaced > LINES / 100,
              "too few of some kind: %zu ran, %zu invalid, %zu failed, %zu files replaced",
              of_status[0], of_status[2], of_status[3], replaced);
}

Test(outputs_property, only_outputs_change_with_seed_1)
{
    check_lines(1);
}

Test(outputs_property, only_outputs_change_with_seed_2)
{
    check_lines(2);
}
