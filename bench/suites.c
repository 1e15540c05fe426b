/* bench/suites.c: the commands from a design to its test report, for a small and a large design of
 * each kind, and beside another build. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "bench/inputs.h"
#include "bench/models.h"

enum { PATH_MOST = 256, WORDS_MOST = 10, SMALL = 0, LARGE = 1, SIZES = 2 };

/* DESIGN, SUITE and REPORT stand for paths in a temporary folder. */
static const struct command {
    const char *name;
    const char *words[WORDS_MOST];
    bool is_short; /* so the fastest of several runs counts */
} commands[] = {
    {"run", {"run", "DESIGN", "--fault", "PowerLoss N1"}, true},
    {"init suite", {"init", "suite", "SUITE", "--design", "DESIGN"}, false},
    {"test", {"test", "SUITE"}, false},
    {"test --seeds 100", {"test", "SUITE", "--seeds", "100"}, false},
    {"test --report", {"test", "SUITE", "--report", "REPORT"}, false},
    {"single failures", {"weak-points", "DESIGN", "--single-only"}, false},
    {"assess", {"assess", "DESIGN"}, false},
};

static const struct kind {
    const char *name;                         /* of bench/inputs.h */
    unsigned sizes[SIZES], tiny_sizes[SIZES]; /* 0: it is left out */
} kinds[] = {
    {"recorders", {4, 200}, {0, 0}}, {"roles", {4, 40}, {1, 2}}, {"databases", {6, 60}, {0, 0}}};

struct costs {
    struct cs_bench_cost of[CS_LEN(commands)];
};

struct paths {
    char folder[PATH_MOST], design[2 * PATH_MOST], suite[2 * PATH_MOST], report[2 * PATH_MOST];
};

static bool measure(const char *program, const struct command *command, const struct paths *paths,
                    struct cs_bench_cost *best)
{
    const char *words[WORDS_MOST + 2] = {program};
    for (size_t i = 0; i < WORDS_MOST && command->words[i] != nullptr; i++) {
        const char *word = command->words[i];
        words[i + 1] = strcmp(word, "DESIGN") == 0   ? paths->design
                       : strcmp(word, "SUITE") == 0  ? paths->suite
                       : strcmp(word, "REPORT") == 0 ? paths->report
                                                     : word;
    }
    enum { REPEATS = 5 };
    bool good = true;
    for (int i = 0; good && i < (command->is_short ? REPEATS : 1); i++) {
        struct cs_bench_cost cost;
        good = cs_bench_measure("program", 0, words, &cost, nullptr);
        *best = good && (i == 0 || cost.processor_ms < best->processor_ms) ? cost : *best;
    }
    return good;
}

/* Each program makes its own design and suite. */
static bool measure_all(const char *program, const char *kind, unsigned size, struct costs *costs)
{
    struct paths paths = {.folder = "/tmp/clustersim-bench-XXXXXX"};
    if (mkdtemp(paths.folder) == nullptr) {
        perror(paths.folder);
        return false;
    }
    (void)snprintf(paths.design, sizeof paths.design, "%s/design.json", paths.folder);
    (void)snprintf(paths.suite, sizeof paths.suite, "%s/suite", paths.folder);
    (void)snprintf(paths.report, sizeof paths.report, "%s/report.pdf", paths.folder);
    bool good = cs_bench_save_input(program, kind, size, paths.design);
    for (size_t i = 0; good && i < CS_LEN(commands); i++) {
        good = measure(program, &commands[i], &paths, &costs->of[i]);
    }
    const char *const clean[] = {"rm", "-r", paths.folder, nullptr};
    return cs_bench_process(clean, nullptr, nullptr) >= 0.0 && good;
}

static void print_rows(const struct costs *costs, const struct costs *others)
{
    for (size_t i = 0; i < CS_LEN(commands); i++) {
        const struct cs_bench_cost *small = &costs[SMALL].of[i], *large = &costs[LARGE].of[i];
        (void)printf("  %-17s %7.2f %7.2f %6.0f %6.0f %7.1f %7.1f", commands[i].name,
                     small->processor_ms / 1000.0, large->processor_ms / 1000.0, small->megabytes,
                     large->megabytes, large->processor_ms / small->processor_ms,
                     large->megabytes / small->megabytes);
        for (size_t size = 0; others != nullptr && size < SIZES; size++) {
            const double other = others[size].of[i].processor_ms;
            (void)printf(" %7.2f %5.2f", other / 1000.0, costs[size].of[i].processor_ms / other);
        }
        (void)printf("\n");
    }
}

bool cs_bench_suites(bool tiny, const char *other)
{
    (void)printf("\nFrom a design to its test report\n%27s%13s%23s%s\n%27s%8s%7s%7s%8s%8s%s\n",
                 "cpu s", "MB", "large / small",
                 other == nullptr ? "" : "  other: cpu s, own / other", "small", "large", "small",
                 "large", "time", "memory", other == nullptr ? "" : "         small         large");
    bool good = true;
    for (const struct kind *it = kinds; good && it < kinds + CS_LEN(kinds); it++) {
        const unsigned *sizes = tiny ? it->tiny_sizes : it->sizes;
        /* Only the recorders are compared: the other build may need too much memory for the rest.
         */
        const bool compares = other != nullptr && it == kinds;
        struct costs costs[SIZES] = {}, others[SIZES] = {};
        for (size_t size = 0; good && sizes[SMALL] > 0 && size < SIZES; size++) {
            good = measure_all(CS_BINARY, it->name, sizes[size], &costs[size]) &&
                   (!compares || measure_all(other, it->name, sizes[size], &others[size]));
        }
        if (good && sizes[SMALL] > 0) {
            (void)printf("%u and %u %s\n", sizes[SMALL], sizes[LARGE], it->name);
            print_rows(costs, compares ? others : nullptr);
        }
    }
    return good;
}
