/* bench/inputs.c: designs and scenarios of any size, and the time and memory that the program needs
 * for them. */
#include "bench/inputs.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <unistd.h>
#include <uv.h>

#include "cli/system/os.h"

enum { LIMIT_MINUTES = 30, ARGUMENTS_MOST = 32, MINUTES_BETWEEN_MOVES = 5 };

double cs_bench_process(const char *const *argv, const struct cs_text *input,
                        struct cs_text *output)
{
    const struct cs_text nothing = {0};
    struct cs_text dropped = {0}, why = {0};
    uint64_t begin = uv_hrtime();
    bool good = cs_os_start_within(LIMIT_MINUTES * CS_MINUTE, argv,
                                   input == nullptr ? &nothing : input,
                                   output == nullptr ? &dropped : output, &why);
    double took = (double)(uv_hrtime() - begin) / 1e6;
    if (!good) {
        (void)fprintf(stderr, "%s\n", why.bytes);
    }
    cs_text_free(&dropped);
    cs_text_free(&why);
    return good ? took : -1.0;
}

/* Puts the arguments after the first `count` of `argv`. */
static void append(const char *argv[ARGUMENTS_MOST], size_t count, const char *const *arguments)
{
    while (*arguments != nullptr && count + 1 < ARGUMENTS_MOST) {
        argv[count++] = *arguments++;
    }
    argv[count] = nullptr;
}

/* ---- Inputs ---- */

/* Copies the text up to and including `mark`. Returns the rest; NULL without the mark. */
static const char *copy_through(const char *text, const char *mark, struct cs_text *out)
{
    const char *at = text == nullptr ? nullptr : strstr(text, mark);
    if (at == nullptr) {
        return nullptr;
    }
    at += strlen(mark);
    cs_text_add(out, text, (size_t)(at - text));
    return at;
}

/* What `init design` prints with these options, which end with NULL. */
static bool add_template(const char *program, const char *const *options, struct cs_text *out)
{
    const char *argv[ARGUMENTS_MOST] = {program, "init", "design"};
    append(argv, 3, options);
    return cs_bench_process(argv, nullptr, out) >= 0.0;
}

static bool add_xprotect(const char *program, unsigned servers, bool has_targets,
                         struct cs_text *out)
{
    char number[16];
    (void)snprintf(number, sizeof number, "%u", servers);
    const char *const options[] = {"--template=xprotect",
                                   "--recording-servers",
                                   number,
                                   has_targets ? "--standby-pool=2" : nullptr,
                                   "--target=Log in=5m",
                                   "--target=Recording=2m",
                                   nullptr};
    return add_template(program, options, out);
}

static bool add_servers(const char *program, unsigned servers, struct cs_text *out)
{
    return add_xprotect(program, servers, false, out);
}

static bool add_recorders(const char *program, unsigned servers, struct cs_text *out)
{
    return add_xprotect(program, servers, true, out);
}

/* The template has the first. */
static bool add_roles(const char *program, unsigned roles, struct cs_text *out)
{
    constexpr unsigned FIRST_ADDRESS = 100;
    struct cs_text design = {};
    const bool has_design = add_template(program, (const char *const[]){"--target=App=5m", nullptr},
                                         &design);
    const char *rest = copy_through(has_design ? design.bytes : nullptr, "\"Groups\": [", out);
    for (unsigned i = 2; i <= roles; i++) {
        cs_text_printf(out,
                       "\n{\"Name\": \"App%u\", \"Resources\": ["
                       "{\"Name\": \"App%u IP\", \"ResourceType\": \"IP Address\", "
                       "\"Network\": \"Public\", \"Address\": \"192.168.10.%u\"}, "
                       "{\"Name\": \"App%u\", \"ResourceType\": \"Network Name\", "
                       "\"DependencyExpression\": \"([App%u IP])\"}, "
                       "{\"Name\": \"App%u Service\", \"ResourceType\": \"Generic Service\", "
                       "\"ServiceName\": \"App%u\", \"DependencyExpression\": \"([App%u])\"}]},",
                       i, i, FIRST_ADDRESS + i, i, i, i, i, i);
    }
    rest = copy_through(rest, "\"Targets\": {", out);
    for (unsigned i = 2; i <= roles; i++) {
        cs_text_printf(out, "\n\"App%u\": {\"LongestOutage\": \"5m\"},", i);
    }
    const bool good = rest != nullptr;
    cs_text_puts(out, good ? rest : "");
    cs_text_free(&design);
    return good;
}

/* The template has the first. */
static bool add_databases(const char *program, unsigned databases, struct cs_text *out)
{
    struct cs_text design = {};
    const bool has_design = add_template(
        program, (const char *const[]){"--template=sql", "--target=SQL Server=5m", nullptr},
        &design);
    const char *rest = copy_through(has_design ? design.bytes : nullptr, "\"Databases\": [", out);
    for (unsigned i = 2; i <= databases; i++) {
        cs_text_printf(out,
                       "\n{\"Name\": \"Data%u\", \"Disk\": \"Data\", \"BackupInterval\": \"24h\", "
                       "\"BackupTarget\": \"\\\\\\\\BACKUP1\\\\SQL\"},",
                       i);
    }
    const bool good = rest != nullptr;
    cs_text_puts(out, good ? rest : "");
    cs_text_free(&design);
    return good;
}

static bool add_nodes(const char *program, unsigned nodes, struct cs_text *out)
{
    struct cs_text names = {0};
    cs_text_puts(&names, "N1");
    for (unsigned i = 2; i <= nodes; i++) {
        cs_text_printf(&names, ",N%u", i);
    }
    bool good = add_template(program, (const char *const[]){"--nodes", names.bytes, nullptr}, out);
    cs_text_free(&names);
    return good;
}

static bool add_moves(const char *program, unsigned moves, struct cs_text *out)
{
    cs_text_printf(out, "{\"title\": \"moves\", \"until\": \"%um\", \"actions\": [",
                   MINUTES_BETWEEN_MOVES * moves + 60);
    for (unsigned i = 1; i <= moves; i++) {
        cs_text_printf(out,
                       "%s\n  {\"at\": \"%um\", \"do\": \"Move-ClusterGroup\", \"group\": \"App\"}",
                       i > 1 ? "," : "", MINUTES_BETWEEN_MOVES * i);
    }
    cs_text_puts(out, "],\n\"design\": ");
    bool good = add_nodes(program, 2, out);
    cs_text_puts(out, "}\n");
    return good;
}

static bool add_input(const char *program, const char *kind, unsigned size, struct cs_text *out)
{
    static const struct {
        const char *kind;
        bool (*add)(const char *program, unsigned size, struct cs_text *out);
    } inputs[] = {{"servers", add_servers}, {"recorders", add_recorders}, {"nodes", add_nodes},
                  {"roles", add_roles},     {"databases", add_databases}, {"moves", add_moves}};
    for (size_t i = 0; i < sizeof inputs / sizeof inputs[0]; i++) {
        if (strcmp(kind, inputs[i].kind) == 0 && inputs[i].add(program, size, out)) {
            return true;
        }
    }
    (void)fprintf(stderr,
                  "cannot make the input \"%s %u\"; the kinds are servers, recorders, nodes, "
                  "roles, databases and moves\n",
                  kind, size);
    return false;
}

bool cs_bench_print_input(const char *kind, unsigned size)
{
    struct cs_text input = {0};
    bool good = add_input(CS_BINARY, kind, size, &input) && fputs(input.bytes, stdout) >= 0;
    cs_text_free(&input);
    return good;
}

bool cs_bench_save_input(const char *program, const char *kind, unsigned size, const char *path)
{
    struct cs_text input = {};
    FILE *file = add_input(program, kind, size, &input) ? fopen(path, "wb") : nullptr;
    bool good = file != nullptr && fputs(input.bytes, file) >= 0;
    good = file != nullptr && fclose(file) == 0 && good;
    if (!good) {
        (void)fprintf(stderr, "cannot write %s\n", path);
    }
    cs_text_free(&input);
    return good;
}

/* ---- Time and memory ---- */

bool cs_bench_print_cost(const char *kind, unsigned size, const char *const *arguments)
{
    enum { SHELL_WORDS = 3 };
    const char *argv[ARGUMENTS_MOST] = {"/bin/sh", "-c", "\"$0\" \"$@\"; [ $? -le 1 ]", CS_BINARY};
    bool names_program = strcmp(kind, "program") == 0;
    bool is_file = names_program || strcmp(kind, "file") == 0;
    struct cs_text input = {0}, output = {0};
    struct rusage usage;
    append(argv, SHELL_WORDS + !names_program, arguments);
    double took = is_file || add_input(CS_BINARY, kind, size, &input)
                      ? cs_bench_process(is_file ? argv : argv + SHELL_WORDS, &input, &output)
                      : -1.0;
    bool good = took >= 0.0 && getrusage(RUSAGE_CHILDREN, &usage) == 0;
    if (good) {
        double processor = (double)(usage.ru_utime.tv_sec + usage.ru_stime.tv_sec) * 1e3 +
                           (double)(usage.ru_utime.tv_usec + usage.ru_stime.tv_usec) / 1e3;
        (void)printf("%f %f %ld\n%s", took, processor, usage.ru_maxrss,
                     output.length == 0 ? "" : output.bytes);
    }
    cs_text_free(&input);
    cs_text_free(&output);
    return good;
}

bool cs_bench_measure(const char *kind, unsigned size, const char *const *arguments,
                      struct cs_bench_cost *cost, struct cs_text *output)
{
    char self[4096], number[16];
    size_t length = sizeof self;
    const char *argv[ARGUMENTS_MOST] = {self, "--measure", kind, number};
    struct cs_text printed = {0};
    (void)snprintf(number, sizeof number, "%u", size);
    append(argv, 4, arguments);
    bool good = uv_exepath(self, &length) == 0 && cs_bench_process(argv, nullptr, &printed) >= 0.0;
    if (good) {
        char *rest = nullptr;
        cost->milliseconds = strtod(printed.bytes, &rest);
        cost->processor_ms = strtod(rest, &rest);
        cost->megabytes = strtod(rest, &rest) / 1024.0;
        if (output != nullptr) {
            cs_text_puts(output, rest + 1);
        }
    }
    cs_text_free(&printed);
    return good;
}

bool cs_bench_best_of(int repeats, const char *const *arguments, struct cs_bench_cost *best)
{
    bool good = true;
    for (int i = 0; good && i < repeats; i++) {
        struct cs_bench_cost cost;
        good = cs_bench_measure("file", 0, arguments, &cost, nullptr);
        if (good && (i == 0 || cost.milliseconds < best->milliseconds)) {
            *best = cost;
        }
    }
    return good;
}

bool cs_bench_temporary(char path[static CS_BENCH_PATH_BYTES])
{
    const char *folder = getenv("TMPDIR");
    (void)snprintf(path, CS_BENCH_PATH_BYTES, "%s/clustersim-bench-XXXXXX",
                   folder == nullptr ? "/tmp" : folder);
    int file = mkstemp(path);
    if (file < 0 || close(file) != 0) {
        perror(path);
        return false;
    }
    return true;
}
