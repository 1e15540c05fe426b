/* bench/sizes.c: the processor time and memory of the long commands for designs of real
 * sizes, also beside another build. */
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "bench/inputs.h"
#include "bench/models.h"

#define DESIGNS CS_SOURCE_DIR "/scenarios/designs/"
#define TARGET  "--target", "Log in=99.98%"

enum { PATH_MOST = 256, WORDS_MOST = 9 };

/* `words` begin with the program. */
static bool print_cost(const char *const *words, double *seconds)
{
    struct cs_bench_cost cost;
    if (!cs_bench_measure("program", 0, words, &cost, nullptr)) {
        return false;
    }
    *seconds = cost.processor_ms / 1000.0;
    (void)printf(" %8.2f %8.2f %6.0f", cost.milliseconds / 1000.0, *seconds, cost.megabytes);
    return true;
}

static bool print_design(const char *title, const char *file, bool has_target, const char *other)
{
    static const char *const commands[] = {"campaign", "weak-points", "assess", "compare"};
    bool good = true;
    for (size_t i = 0; good && i < CS_LEN(commands); i++) {
        const char *words[WORDS_MOST] = {CS_BINARY, commands[i], file, "--jobs", "2", TARGET};
        const size_t end = has_target && i >= 2 ? 7 : 5;
        words[end] = i + 1 == CS_LEN(commands) ? "--architectures" : nullptr;
        words[end + 1] = nullptr;
        double own = 0.0, others = 0.0;
        (void)printf("%-8s %-12s", title, commands[i]);
        good = print_cost(words, &own);
        words[0] = other;
        if (good && other != nullptr) {
            good = print_cost(words, &others);
            (void)printf(" %8.2f", own / others);
        }
        (void)printf("\n");
    }
    return good;
}

static bool print_large(const char *other)
{
    char folder[] = "/tmp/clustersim-bench-XXXXXX", file[PATH_MOST];
    if (mkdtemp(folder) == nullptr) {
        perror(folder);
        return false;
    }
    (void)snprintf(file, sizeof file, "%s/large.json", folder);
    /* clang-format off */
    const char *const init[] = {CS_BINARY, "init", "design", file, "--template", "xprotect",
                                "--rooms", "2", "--hosts", "4", "--hypervisor-ha",
                                "--recording-servers", "200", "--standby-pool", "10", nullptr};
    /* clang-format on */
    bool good = cs_bench_process(init, nullptr, nullptr) >= 0.0 &&
                print_design("large", file, true, other);
    (void)remove(file);
    (void)snprintf(file, sizeof file, "%s/design.schema.json", folder);
    (void)remove(file);
    (void)rmdir(folder);
    return good;
}

bool cs_bench_sizes(bool tiny, const char *other)
{
    (void)printf("\nReal sizes (default options, two threads)\n%-21s %8s %8s %6s", "", "wall s",
                 "cpu s", "MB");
    (void)printf("%s\n", other == nullptr ? "" : "  other: wall, cpu, MB  cpu / other");
    if (tiny) {
        return print_design("tiny", DESIGNS "xprotect-standalone.json", false, other);
    }
    return print_design("guide", DESIGNS "xprotect.json", true, other) &&
           print_design("airport", DESIGNS "airport.json", false, other) && print_large(other);
}
