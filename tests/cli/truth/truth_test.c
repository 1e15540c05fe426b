/* Summaries against their traces: for the library, every failure of the templates, and pairs. */
#include <criterion/criterion.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tests/cli/support.h"
#include "tests/cli/templates.h"
#include "tests/cli/truth/checker.h"

enum { ARENA = 1 << 30, PAIRS = 120 };

/* Every so many cases are checked: by the quick tests, and by the slow ones. */
enum { SAMPLE = SIZED(16, 160), WHOLE = SIZED(1, 20) };

static void expect_true(const char *arguments, bool with_pdf)
{
    struct cs_arena *arena = cs_arena_new(ARENA);
    struct evidence evidence = evidence_of(arena, arguments, with_pdf);
    const char *findings = check_summary(&evidence);
    cr_expect(findings[0] == '\0', "clustersim run %s\n%s", arguments, findings);
    evidence_free(&evidence);
    cs_arena_free(arena);
}

static void check_library(size_t every)
{
    struct cs_arena *arena = cs_arena_new(ARENA);
    struct outcome *files = shell("find " CS_SOURCE_DIR "/scenarios -name '*.json' | sort | "
                                  "xargs -d '\\n' grep -l '\"until\"'");
    size_t count = 0;
    for (const char *at = files->out; *at != '\0'; at = strchr(at, '\n') + 1) {
        if (count++ % every == 0) {
            expect_true(cs_arena_printf(arena, "'%.*s'", (int)strcspn(at, "\n"), at), false);
        }
    }
    cr_expect_gt(count, 280);
    free(files);
    cs_arena_free(arena);
}

static struct template_design made_of(struct cs_arena *arena, int template)
{
    const char *name = template_names[template];
    return template_design(arena, name, cs_arena_printf(arena, "--template %s", name));
}

/* The design, and for every other case targets that some failures meet and some miss. */
static const char *design_arguments(struct cs_arena *arena, const struct template_design *made,
                                    size_t number)
{
    const struct cs_design *design = made->design;
    if (number % 2 == 1) {
        return made->path;
    }
    return design->xprotect.present
               ? cs_arena_printf(arena,
                                 "%s --target 'Log in=2m' --target 'Live and playback=5m' "
                                 "--target Recording=1m",
                                 made->path)
               : cs_arena_printf(arena, "%s --target '%s=1m'", made->path,
                                 design->groups[is(design->groups[0].name, "Cluster Group")].name);
}

static const char *option_of(struct cs_arena *arena, const struct template_design *made,
                             const struct cs_action_spec *action, const char *when)
{
    return cs_arena_printf(arena, " --fault '%s%s'", cs_fault_spelling(arena, made->design, action),
                           when);
}

static void check_single_failures(size_t every)
{
    struct cs_arena *arena = cs_arena_new(ARENA);
    size_t count = 0;
    for (int i = 0; i < TEMPLATES; i++) {
        const struct template_design made = made_of(arena, i);
        for (size_t k = 0; k < made.n_faults; k++) {
            if (count++ % every == 0) {
                expect_true(cs_arena_printf(arena, "%s%s",
                                            design_arguments(arena, &made, count / every),
                                            option_of(arena, &made, &made.faults[k]->action, "")),
                            false);
            }
        }
    }
    cs_arena_free(arena);
}

/* Knuth's linear congruential generator: the same pairs on every system. */
static size_t draw(uint64_t *state, size_t count)
{
    *state = *state * 6364136223846793005U + 1442695040888963407U;
    return (size_t)(*state >> 33) % count;
}

/* Two failures, and in every other case the repair of the first. */
static void check_pairs(size_t every)
{
    static const char *const gaps[] = {" after 0s", " after 5s", " after 40s", " after 10m"};
    struct cs_arena *arena = cs_arena_new(ARENA);
    struct template_design designs[TEMPLATES];
    for (int i = 0; i < TEMPLATES; i++) {
        designs[i] = made_of(arena, i);
    }
    uint64_t state = 29;
    for (size_t i = 0; i < PAIRS / every + 1; i++) {
        const struct template_design *made = &designs[draw(&state, TEMPLATES)];
        const struct cs_fault *first = made->faults[draw(&state, made->n_faults)];
        const struct cs_fault *second = made->faults[draw(&state, made->n_faults)];
        const char *gap = gaps[draw(&state, CS_LEN(gaps))];
        bool repairs = draw(&state, 2) == 0 && first->repair.verb != CS_VERBS;
        expect_true(
            cs_arena_printf(arena, "%s%s%s%s", design_arguments(arena, made, i),
                            option_of(arena, made, &first->action, ""),
                            option_of(arena, made, &second->action, gap),
                            repairs ? option_of(arena, made, &first->repair, " after 20m") : ""),
            false);
    }
    cs_arena_free(arena);
}

/* Each failure of a domain, switch, adapter or array: alone, and after another one that is then
 * repaired. */
static void check_infrastructure_failures(size_t every)
{
    struct cs_arena *arena = cs_arena_new(ARENA);
    const struct template_design made = template_design(
        arena, "rooms",
        "--template xprotect --rooms 2 --hosts 2 --hypervisor-ha --mirror --switches 2 "
        "--recording-servers 6 --standby-pool 2 --camera-network --monitoring restart");
    const struct cs_fault **faults = CS_NEW_ARRAY(arena, const struct cs_fault *, made.n_faults);
    size_t count = 0;
    for (size_t i = 0; i < made.n_faults; i++) {
        faults[count] = made.faults[i];
        count += made.faults[i]->action.verb >= CS_V_FAIL_DOMAIN;
    }
    cr_assert_gt(count, 20);
    uint64_t state = 32;
    for (size_t i = 0; i < count; i += every) {
        const struct cs_fault *first = faults[draw(&state, count)];
        const char *design = cs_arena_printf(arena, "%s --until 1h", made.path);
        expect_true(
            cs_arena_printf(arena, "%s%s", design, option_of(arena, &made, &faults[i]->action, "")),
            false);
        expect_true(cs_arena_printf(arena, "%s%s%s%s", design,
                                    option_of(arena, &made, &first->action, ""),
                                    option_of(arena, &made, &faults[i]->action, " after 3m"),
                                    option_of(arena, &made, &first->repair, " after 10m")),
                    false);
    }
    cs_arena_free(arena);
}

Test(truth, of_failures_of_the_infrastructure)
{
    check_infrastructure_failures(WHOLE);
}

Test(truth, of_a_sample_of_the_library)
{
    check_library(SAMPLE);
}

Test(truth, of_a_sample_of_failures)
{
    check_single_failures(SAMPLE);
    check_pairs(SAMPLE);
}

Test(truth, of_the_library)
{
    check_library(WHOLE);
}

Test(truth, of_every_single_failure)
{
    check_single_failures(WHOLE);
}

Test(truth, of_pairs_of_failures)
{
    check_pairs(WHOLE);
}

Test(truth, of_the_main_scenarios_on_paper)
{
    static const char *const names[] = {"xprotect/xp-node-restart", "xprotect/xp-disk-lost",
                                        "xprotect/xp-six-hour-threshold",
                                        "xprotect-configuration/xp-configuration-paused"};
    for (size_t i = 0; i < CS_LEN(names); i += WHOLE) {
        char arguments[512];
        (void)snprintf(arguments, sizeof arguments,
                       "'" CS_SOURCE_DIR "/scenarios/%s.json' --runs 5 --target "
                       "'Log in=3m' --target 'Events and alarms=2m' --target Recording=1m",
                       names[i]);
        expect_true(arguments, true);
    }
}

/* A verdict speaks for all repetitions: each of them is run again, and judged by its own trace. */
Test(truth, of_a_verdict_on_repetitions)
{
    enum { RUNS = 6 };
    static const char run[] = "'" CS_SOURCE_DIR "/scenarios/xprotect/xp-owner-power-loss.json' "
                              "--target 'Log in=2m'";
    struct cs_arena *arena = cs_arena_new(ARENA);
    int met = 0;
    for (int i = 0; i < RUNS; i++) {
        struct outcome *one = shell(
            cs_arena_printf(arena, "@ run %s --replication %d --trace -", run, i));
        const struct facts *facts = facts_read(arena, one->out);
        met += service_with_id(facts, "client/Log in")->longest <= 2 * CS_MINUTE;
        free(one);
    }
    cr_assert(met > 0 && met < RUNS, "%d", met);
    struct evidence evidence = evidence_of(arena, cs_arena_printf(arena, "%s --runs %d", run, RUNS),
                                           false);
    const char *result = text_in(member(member(evidence.json, "summary"), "rows")->child, "result");
    cr_expect(is(result, cs_arena_printf(arena, "Met in %d of %d runs", met, RUNS)) ||
                  is(result, cs_arena_printf(arena, "Missed in %d of %d runs", RUNS - met, RUNS)),
              "%d met: %s", met, result);
    cr_expect_str_empty(check_summary(&evidence));
    evidence_free(&evidence);
    cs_arena_free(arena);
}
