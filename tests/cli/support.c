#include "tests/cli/support.h"

#include <criterion/criterion.h>
#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>

#include "sim/base/text.h"

static void slurp(const char *path, char *buffer, size_t size)
{
    FILE *file = fopen(path, "rb");
    cr_assert(file != nullptr, "%s", path);
    size_t length = fread(buffer, 1, size - 1, file);
    buffer[length] = '\0';
    (void)fclose(file);
}

static char folder[64];

static void remove_folder(void)
{
    if (system(formatted("rm -rf %s %s.watch", folder, folder)) != 0) {
        (void)fprintf(stderr, "%s stays\n", folder);
    }
}

/* Version 1.6 of jq lets "jq -e" succeed without any input. Later versions end with status 4. */
#define STRICT_JQ                                                                                  \
    "jq() { case \" $* \" in *' -e '*) _out=$(command jq \"$@\"); _status=$?; "                    \
    "[ -n \"$_out\" ] || return 4; printf '%s\\n' \"$_out\"; return $_status;; "                   \
    "*) command jq \"$@\";; esac; }; "

/* "grep -c" finds nothing in an empty input, whatever the program should have written. */
#define STRICT_GREP                                                                                \
    "_has_files() { _found=1; for _it; do if [ -f \"$_it\" ]; then _found=0; "                     \
    "[ -s \"$_it\" ] || { echo \"grep -c: $_it is empty\"; exit 2; }; fi; done; return $_found; "  \
    "}; "                                                                                          \
    "_count() ( if _has_files \"$@\"; then command grep \"$@\"; exit; fi; _it=$(head -c 1; echo "  \
    ".); "                                                                                         \
    "[ \"$_it\" != . ] || { echo 'grep -c: the input is empty'; exit 2; }; "                       \
    "{ printf %s \"${_it%.}\"; cat; } | command grep \"$@\" ); "                                   \
    "grep() { case $1 in -c* | -[a-z]c*) _count \"$@\";; *) command grep \"$@\";; esac; }; "

static bool is_crash(int result)
{
    const int signal = WIFSIGNALED(result) ? WTERMSIG(result) : 0;
    return signal == SIGSEGV || signal == SIGABRT || signal == SIGBUS || signal == SIGFPE ||
           signal == SIGILL || signal == SIGTRAP;
}

static bool is_verdict(int status)
{
    return status == 0 || status == 1 || status == 4 || status == 130;
}

/* Reads the log of tests/cli/inject/watch.c. */
static void read_endings(struct outcome *outcome)
{
    long running[64] = {0};
    char line[64];
    FILE *log = fopen(formatted("%s.watch", folder), "r");
    while (log != nullptr && fgets(line, sizeof line, log) != nullptr) {
        char *rest = strchr(line, ' ');
        const long process = strtol(rest, &rest, 10);
        const int result = (int)strtol(rest, nullptr, 10);
        const bool is_start = line[0] == 's';
        size_t slot = 0;
        while (slot < CS_LEN(running) && running[slot] != (is_start ? 0 : process)) {
            slot++;
        }
        if (slot == CS_LEN(running)) {
            cr_assert(!is_start, "%s\nstarts the program too often at once", outcome->command);
            continue;
        }
        running[slot] = is_start ? process : 0;
        outcome->has_crashed = outcome->has_crashed || is_crash(result);
        if (WIFEXITED(result) && !is_verdict(WEXITSTATUS(result))) {
            outcome->error_status = WEXITSTATUS(result);
        }
    }
    if (log != nullptr) {
        (void)fclose(log);
    }
}

struct outcome *shell_with(const char *program, const char *command)
{
    struct outcome *outcome = calloc(1, sizeof *outcome);
    struct cs_text line = {0};
    if (folder[0] == '\0') {
        (void)snprintf(folder, sizeof folder, "/tmp/clustersim-cli-XXXXXX");
        cr_assert(mkdtemp(folder) != nullptr);
        cr_assert_eq(setenv("SOURCE_DATE_EPOCH", "1798027200", 1), 0);
        cr_assert_eq(atexit(remove_folder), 0);
    }
    for (const char *at = command; *at != '\0'; at++) {
        if (*at == '@') {
            cs_text_puts(&line, program);
        } else {
            cs_text_printf(&line, "%c", *at);
        }
    }
    /* A second shell has the library. With "exit", it outlives the last command and records it. */
    cr_assert_eq(
        setenv("CS_COMMAND", formatted("%s{ %s; }; exit $?", STRICT_JQ STRICT_GREP, line.bytes), 1),
        0);
    cs_text_free(&line);
    const int result = system(
        formatted("cd %s && : >$PWD.watch && CS_WATCH_LOG=$PWD.watch CS_WATCH_PROGRAM='%s' "
                  "ASAN_OPTIONS=$ASAN_OPTIONS:verify_asan_link_order=0 "
                  "LD_PRELOAD='" CS_WATCH_LIBRARY "' sh -c \"$CS_COMMAND\" >.out 2>.err </dev/null",
                  folder, program));
    outcome->command = formatted("%s", command);
    outcome->status = WIFEXITED(result) ? WEXITSTATUS(result) : -1;
    slurp(formatted("%s/.out", folder), outcome->out, sizeof outcome->out);
    slurp(formatted("%s/.err", folder), outcome->err, sizeof outcome->err);
    read_endings(outcome);
    return outcome;
}

struct outcome *shell(const char *command)
{
    struct outcome *outcome = shell_with(CS_BINARY, command);
    cr_expect(!outcome->has_crashed, "%s\ncrashes the program:\n%s", command, outcome->err);
    return outcome;
}

const char *formatted(const char *format, ...)
{
    /* A list, so that the leak sanitizer finds every text reachable. */
    static struct kept {
        struct kept *before;
        char text[];
    } *last;
    va_list values;
    va_start(values, format);
    const size_t size = (size_t)vsnprintf(nullptr, 0, format, values) + 1;
    va_end(values);
    struct kept *kept = malloc(sizeof *kept + size);
    cr_assert_not_null(kept);
    kept->before = last;
    last = kept;
    va_start(values, format);
    (void)vsnprintf(kept->text, size, format, values);
    va_end(values);
    return kept->text;
}

/* True for "1\n", which is also the end of "11\n", and for "". False for the line "\n1\n". */
static bool is_bare_number(const char *text)
{
    const size_t length = strlen(text);
    const bool is_line = length > 2 && text[0] == '\n' && text[length - 1] == '\n';
    return strspn(text, "0123456789 \n") == length && !is_line;
}

static bool hides_an_error(const struct outcome *outcome, const struct expected *expected)
{
    return outcome->error_status != 0 && outcome->error_status != expected->status &&
           outcome->error_status != expected->error_status && expected->says[0] == nullptr &&
           strstr(outcome->command, "$?") == nullptr && strstr(outcome->command, "2>") == nullptr;
}

const char *find_difference(const struct outcome *outcome, struct expected expected)
{
    if (outcome->status != expected.status) {
        return formatted("ends with status %d, not %d", outcome->status, expected.status);
    }
    if (hides_an_error(outcome, &expected)) {
        return formatted("hides that the program ends with status %d", outcome->error_status);
    }
    if (expected.is != nullptr && strcmp(outcome->out, expected.is) != 0) {
        return formatted("should print exactly:\n%s", expected.is);
    }
    for (size_t i = 0; i < CS_LEN(expected.has) && expected.has[i] != nullptr; i++) {
        if (is_bare_number(expected.has[i])) {
            return "is checked for a bare number or an empty text: use expect_is";
        }
        if (strstr(outcome->out, expected.has[i]) == nullptr) {
            return formatted("should print: %s", expected.has[i]);
        }
    }
    for (size_t i = 0; i < CS_LEN(expected.lacks) && expected.lacks[i] != nullptr; i++) {
        if (expected.has[0] == nullptr) {
            return "would pass without any output: add a text that must be present";
        }
        if (strstr(outcome->out, expected.lacks[i]) != nullptr) {
            return formatted("should not print: %s", expected.lacks[i]);
        }
    }
    for (size_t i = 0; i < CS_LEN(expected.says) && expected.says[i] != nullptr; i++) {
        if (expected.says[i][0] == '\0' || strstr(outcome->err, expected.says[i]) == nullptr) {
            return formatted("should say on standard error: \"%s\"", expected.says[i]);
        }
    }
    return nullptr;
}

void expect_outcome(const struct outcome *outcome, struct expected expected)
{
    const char *difference = find_difference(outcome, expected);
    cr_expect_null(difference, "%s\n%s\n--- output:\n%.6000s--- standard error:\n%s",
                   outcome->command, difference, outcome->out, outcome->err);
}

void expect_command(const char *command, struct expected expected)
{
    struct outcome *outcome = shell(command);
    expect_outcome(outcome, expected);
    free(outcome);
}

void need_memory_limits(void)
{
    if (SANITIZED) {
        cr_skip_test("memory can't be limited: AddressSanitizer reserves terabytes");
    }
}

void need_mpirun(void)
{
    if (SANITIZED) {
        cr_skip_test("Open MPI is not run under sanitizers");
    }
    struct outcome *outcome = shell("command -v mpirun && cd $(dirname @) && ls clustersim-mpi.so");
    bool there = outcome->status == 0;
    free(outcome);
    if (!there) {
        cr_skip_test("without Open MPI");
    }
}
