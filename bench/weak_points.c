/* bench/weak_points.c: what a variant of weak-points costs beside a separate run, and how time and
 * memory grow with the number of recording servers. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <uv.h>

#include "bench/models.h"
#include "cli/system/os.h"

enum { SEPARATE_RUNS = 21, LIMIT_MINUTES = 30, SERVERS_MOST = 240 };

/* Milliseconds of one process; negative, and a message, when it failed. `output` may be NULL. */
static double run(const char *const *argv, const struct cs_text *input, struct cs_text *output)
{
    const struct cs_text nothing = {0};
    struct cs_text dropped = {0}, why = {0};
    uint64_t begin = uv_hrtime();
    bool good = cs_os_start_within(LIMIT_MINUTES * CS_MINUTE, argv,
                                   input == NULL ? &nothing : input,
                                   output == NULL ? &dropped : output, &why);
    double took = (double)(uv_hrtime() - begin) / 1e6;
    if (!good) {
        (void)fprintf(stderr, "%s\n", why.bytes);
    }
    cs_text_free(&dropped);
    cs_text_free(&why);
    return good ? took : -1.0;
}

/* ---- A variant ---- */

static double fastest_run(const char *design, const char *fault, int repeats)
{
    const char *const argv[] = {CS_BINARY, "run", design, "--fault", fault, "--runs", "1", NULL};
    double best = run(argv, NULL, NULL);
    for (int i = 1; i < repeats && best >= 0.0; i++) {
        double took = run(argv, NULL, NULL);
        best = took < best ? took : best;
    }
    return best;
}

/* The number of runs that the JSON of weak-points states; 0: none. */
static double runs_in(const struct cs_text *json)
{
    static const char member[] = "\"runs\":";
    const char *at = json->length == 0 ? NULL : strstr(json->bytes, "\"simulated\":");
    at = at == NULL ? NULL : strstr(at, member);
    return at == NULL ? 0.0 : strtod(at + strlen(member), NULL);
}

static bool print_variant(bool tiny)
{
    const char *design = tiny ? CS_SOURCE_DIR "/scenarios/designs/quorum-2.json"
                              : CS_SOURCE_DIR "/scenarios/designs/xprotect.json";
    const char *const whole[] = {CS_BINARY, "weak-points", design, "--jobs", "2", "--json", NULL};
    const char *const search[] = {CS_BINARY, "weak-points", design,      "--jobs",
                                  "1",       "--part",      "/dev/null", NULL};
    struct cs_text json = {0};
    double both = run(whole, NULL, &json), runs = runs_in(&json);
    cs_text_free(&json);
    double one = both < 0.0 ? -1.0 : run(search, NULL, NULL);
    const char *fault = tiny ? "PowerLoss N1" : "PowerLoss Cluster1";
    double separate = one < 0.0 ? -1.0 : fastest_run(design, fault, tiny ? 1 : SEPARATE_RUNS);
    if (separate < 0.0 || runs < 1.0) {
        return false;
    }
    (void)printf("\nWeak points of %s (%.0f variants)\n", strrchr(design, '/') + 1, runs);
    (void)printf("%-36s %28.3f ms\n", "the whole command, two threads", both);
    (void)printf("%-36s %28.3f ms\n", "the search alone, one thread", one);
    (void)printf("%-36s %28.3f ms\n", "one variant", one / runs);
    (void)printf("%-36s %28.3f ms\n", "a separate run --runs 1", separate);
    (void)printf("%-36s %28.1f\n", "separate run / variant (20 or more)", separate * runs / one);
    return true;
}

/* ---- Recording servers ---- */

/* init makes at most 100, so they are added to its design. */
bool cs_bench_recording_servers(unsigned servers, bool single_only)
{
    const char *const init[] = {
        CS_BINARY, "init", "design", "--template", "xprotect", "--recording-servers", "0", NULL};
    const char *argv[4 * SERVERS_MOST + 8] = {CS_BINARY, "weak-points", "-", "--jobs", "2"};
    struct cs_arena *arena = cs_arena_new((size_t)1 << 24);
    size_t count = 5;
    for (unsigned i = 1; i <= servers && i <= SERVERS_MOST; i++) {
        argv[count++] = "--set";
        argv[count++] = cs_arena_printf(arena, "Computers[+]={Name:REC%u,Network:Public}", i);
        argv[count++] = "--set";
        argv[count++] = cs_arena_printf(arena,
                                        "XProtect.Components[+]={Component:\"Recording Server\","
                                        "Name:\"Recording Server REC%u\",Computer:REC%u,"
                                        "ManagementServer:\"http://VMS\"}",
                                        i, i);
    }
    argv[count] = single_only ? "--single-only" : NULL;
    struct cs_text design = {0};
    struct rusage usage;
    double took = run(init, NULL, &design) < 0.0 ? -1.0 : run(argv, &design, NULL);
    bool good = took >= 0.0 && getrusage(RUSAGE_CHILDREN, &usage) == 0;
    if (good) {
        (void)printf("%f %ld\n", took, usage.ru_maxrss);
    }
    cs_text_free(&design);
    cs_arena_free(arena);
    return good;
}

/* In a process of its own: the system knows only the largest memory of all children. Returns
 * milliseconds; negative when it failed. */
static double print_servers(const char *servers, bool tiny)
{
    char self[4096];
    size_t size = sizeof self;
    const char *const argv[] = {self, "--recording-servers", servers, tiny ? "--tiny" : NULL, NULL};
    struct cs_text output = {0};
    double took = -1.0;
    if (uv_exepath(self, &size) == 0 && run(argv, NULL, &output) >= 0.0) {
        char *memory = NULL;
        took = strtod(output.bytes, &memory);
        (void)printf("%-3s %-32s %28.3f ms, %.0f MB\n", servers, "recording servers", took,
                     strtod(memory, NULL) / 1024.0);
    }
    cs_text_free(&output);
    return took;
}

bool cs_bench_weak_points(bool tiny)
{
    if (!print_variant(tiny)) {
        return false;
    }
    (void)printf("\nWeak points of the template xprotect (two threads; peak memory)\n");
    double few = print_servers(tiny ? "1" : "20", tiny);
    double many = few < 0.0 ? -1.0 : print_servers(tiny ? "3" : "200", tiny);
    if (many >= 0.0) {
        (void)printf("%-36s %28.2f\n", "many / few (10 or less)", many / few);
    }
    return many >= 0.0;
}
