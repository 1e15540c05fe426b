/* tests/mutation/killer.c: shows mutants of the models to the scenarios of the library and to the
 * tests of the models, and tells which of them anything notices.
 *
 *     mutant-killer JOBS REACHED SCENARIO... <MUTANTS
 *
 * The file REACHED keeps the places that each test reaches, which takes a run of all tests to find.
 * The caller removes it when this program or a scenario has changed.
 *
 * A mutant is a line: its number (mutants.pl), then the scenario or test to begin with and who
 * noticed it there, or "- -". For each the output has a line, in any order, with tabs: number, who
 * notices it, the scenario or test, what it says. Who:
 *   oracle  a rule that held does no longer, an expectation does not hold, or an action has no
 *           effect any more
 *   golden  the story of a scenario is another, and the oracle does not object
 *   unit    a test of the models fails
 *   limit   the run of a scenario does not end, or the program stops itself
 *   called  nobody, though what was changed is called
 *   silent  nobody, and nothing that was changed is called
 * Scenarios are asked first, and all of them for the oracle, as it is the most telling; tests only
 * when no scenario notices. But the search ends with whoever noticed the mutant the last time, when
 * that one does it again and is as telling as it was. It also ends at the first time limit, which
 * every further witness would use up too. A scenario "random:SEED" is made from a seed; what its
 * rules say with the models as they are is no matter. */
#include <setjmp.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include "models/run.h"
#include "oracle/oracle.h"
#include "scenarios/src/reader/load.h"
#include "scenarios/src/random/generate.h"
#include "sim/trace/trace.h"
#include "tests/mutation/criterion/criterion.h"
#include "tests/mutation/switch.h"

enum { WITNESSES_MOST = 1 << 13, MUTANTS_MOST = 1 << 16, SAID = 400 };

/* Until a run counts as endless. The longest unit tests take 10 s on a slow machine. */
enum { SCENARIO_SECONDS = 8, TEST_SECONDS = 40 };
#define MEMORY_MOST ((size_t)1 << 28)

enum who { SILENT, CALLED, LIMIT, UNIT, GOLDEN, ORACLE };
static const char *const who_names[] = {"silent", "called", "limit", "unit", "golden", "oracle"};

/* Who may notice a mutant: a scenario, with what the models as they are make of it; or a test. */
struct witness {
    const char *name;
    const struct cs_test *test; /* NULL: a scenario */
    const char *path;
    struct cs_arena *arena;
    const struct cs_scenario *scenario; /* NULL: to be made from its seed */
    uint64_t story, events;
    unsigned char *loading, *running; /* the places that are reached */
    int reaches;                      /* a test: so many places */
};

static struct witness witnesses[WITNESSES_MOST]; /* the scenarios first */
static size_t witness_count;

/* What a child tells its parent, for as far as it comes. */
struct finding {
    enum who who;
    size_t witness;
    char says[SAID];
};

static bool is_random(const char *path)
{
    return strncmp(path, "random:", 7) == 0;
}

static const struct cs_scenario *load(struct cs_arena *arena, const char *path)
{
    struct cs_diags diags;
    cs_diags_init(&diags, arena);
    if (!is_random(path)) {
        return cs_scenario_load(arena, path, NULL, &diags);
    }
    struct cs_text text = {0};
    cs_random_scenario(&text, strtoull(path + 7, NULL, 10));
    const struct cs_scenario *scenario =
        cs_scenario_read(arena, CS_SOURCE_DIR "/scenarios/random.json", text.bytes,
                         strlen(text.bytes), NULL, &diags);
    cs_text_free(&text);
    return scenario;
}

static struct cs_trace *run(struct cs_arena *arena, const struct cs_scenario *scenario,
                            uint64_t event_limit, struct cs_run_summary *summary)
{
    struct cs_trace *trace = cs_trace_new(arena);
    struct cs_run_options options = {.seed = scenario->seed,
                                     .sink = cs_trace_add,
                                     .sink_argument = trace,
                                     .event_limit = event_limit};
    (void)cs_run(arena, scenario, &options, summary);
    return trace;
}

/* ---- The models as they are ---- */

static unsigned char *called_so_far(void)
{
    size_t size = (size_t)cs_mutant_place_count;
    unsigned char *copy = calloc(1, size + 1);
    CS_ASSERT(copy != NULL);
    memcpy(copy, cs_mutant_cover, size);
    memset(cs_mutant_cover, 0, size);
    return copy;
}

static void prepare_scenario(const char *path)
{
    struct witness *it = &witnesses[witness_count++];
    struct cs_run_summary summary;
    const char *slash = strrchr(path, '/');
    it->name = slash == NULL ? path : slash + 1;
    it->path = path;
    it->arena = cs_arena_new(MEMORY_MOST);
    it->scenario = load(it->arena, path);
    if (it->scenario == NULL) {
        cs_die("%s is no scenario", path);
    }
    it->loading = called_so_far();
    struct cs_arena *arena = cs_arena_new(MEMORY_MOST);
    const struct cs_trace *trace = run(arena, it->scenario, 0, &summary);
    it->running = called_so_far();
    it->story = trace->digests.story;
    it->events = summary.events;
    const struct cs_judgement *judgement = cs_oracle_judge(arena, trace);
    if (is_random(path)) { /* there may be thousands: it is made again when it is needed */
        cs_arena_free(it->arena);
        it->scenario = NULL;
    } else if (judgement->exit_status != 0) {
        cs_die("%s does not hold: its exit status is %d", path, judgement->exit_status);
    }
    cs_arena_free(arena);
}

/* ---- The tests ---- */

static const struct cs_test *tests[WITNESSES_MOST];
static size_t test_count;
static jmp_buf test_ended;
static char test_says[SAID];

void cs_test_add(const struct cs_test *test)
{
    /* "machines" notices any row that is not taken; but that a row is taken pins nothing. "permute"
     * runs the library once more, and long. */
    if (strncmp(test->name, "machines/", 9) != 0 && strncmp(test->name, "permute/", 8) != 0) {
        CS_ASSERT(test_count < CS_LEN(tests));
        tests[test_count++] = test;
    }
}

[[noreturn]] void cs_test_fail(const char *file, int line)
{
    const char *slash = strrchr(file, '/');
    (void)snprintf(test_says, sizeof test_says, "%s:%d", slash == NULL ? file : slash + 1, line);
    longjmp(test_ended, 1);
}

static bool holds(const struct cs_test *test)
{
    if (setjmp(test_ended) != 0) {
        return false;
    }
    if (test->options.init != NULL) {
        test->options.init();
    }
    test->run();
    if (test->options.fini != NULL) {
        test->options.fini();
    }
    return true;
}

/* Those that reach few places come first: they are quick, and about what they reach. */
static int compare_tests(const void *a, const void *b)
{
    const struct witness *one = a, *other = b;
    return one->reaches != other->reaches ? one->reaches - other->reaches
                                          : strcmp(one->name, other->name);
}

static void *shared_memory(size_t size)
{
    void *memory = mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    if (memory == MAP_FAILED) {
        cs_die("no memory");
    }
    return memory;
}

/* Runs each once, in a child that takes what they leave behind with it. */
static void run_tests(unsigned char *reached, size_t places)
{
    (void)fflush(NULL);
    pid_t child = fork();
    if (child == 0) {
        for (size_t i = 0; i < test_count; i++) {
            cs_mutant_cover = reached + i * places;
            if (!holds(tests[i])) {
                cs_die("%s fails before anything is changed: %s", tests[i]->name, test_says);
            }
        }
        _exit(0);
    }
    int status = 0;
    if (child < 0 || waitpid(child, &status, 0) != child || status != 0) {
        cs_die("the tests cannot be run");
    }
}

/* False if the file is missing or incomplete. */
static bool read_reached(const char *path, unsigned char *reached, size_t size)
{
    FILE *file = fopen(path, "rb");
    if (file == NULL) {
        return false;
    }
    bool whole = fread(reached, 1, size, file) == size && fgetc(file) == EOF;
    (void)fclose(file);
    return whole;
}

static void write_reached(const char *path, const unsigned char *reached, size_t size)
{
    FILE *file = fopen(path, "wb");
    if (file == NULL || fwrite(reached, 1, size, file) != size || fclose(file) != 0) {
        cs_die("%s cannot be written", path);
    }
}

static void prepare_tests(const char *path)
{
    size_t places = (size_t)cs_mutant_place_count;
    size_t size = places * test_count;
    unsigned char *reached = shared_memory(size + 1);
    if (!read_reached(path, reached, size)) {
        memset(reached, 0, size);
        run_tests(reached, places);
        write_reached(path, reached, size);
    }
    struct witness *first = &witnesses[witness_count];
    for (size_t i = 0; i < test_count; i++) {
        struct witness *it = &witnesses[witness_count++];
        *it = (struct witness){.name = tests[i]->name, .test = tests[i]};
        it->loading = it->running = reached + i * places;
        for (size_t place = 0; place < places; place++) {
            it->reaches += it->running[place];
        }
    }
    qsort(first, test_count, sizeof *first, compare_tests);
}

/* ---- One mutant ---- */

static void say(struct finding *finding, enum who who, const char *id, const char *sentence)
{
    if (who > finding->who) {
        finding->who = who;
        (void)snprintf(finding->says, sizeof finding->says, "%s: %s", id,
                       sentence == NULL ? "" : sentence);
    }
}

/* The first objection of the oracle. */
static void judge(struct cs_arena *arena, const struct cs_trace *trace, struct finding *finding)
{
    const struct cs_judgement *judgement = cs_oracle_judge(arena, trace);
    for (size_t i = 0; i < judgement->rule_count; i++) {
        const struct cs_rule_verdict *verdict = &judgement->rules[i];
        if (verdict->verdict == CS_VERDICT_FAIL && !verdict->fail_expected) {
            say(finding, ORACLE, verdict->rule->id, verdict->sentence);
        }
    }
    for (size_t i = 0; i < judgement->expectation_count; i++) {
        const struct cs_expect_verdict *verdict = &judgement->expectations[i];
        if (verdict->verdict != CS_VERDICT_PASS) {
            say(finding, ORACLE, verdict->id, verdict->sentence);
        }
    }
    for (size_t i = 0; i < judgement->no_effect_count; i++) {
        say(finding, ORACLE, "no effect", judgement->no_effects[i].sentence);
    }
}

static void ask_scenario(const struct witness *it, int place, struct finding *finding)
{
    struct cs_arena *arena = cs_arena_new(MEMORY_MOST);
    const struct cs_scenario *scenario = it->scenario;
    struct cs_run_summary summary;
    if (scenario == NULL || it->loading[place] != 0) {
        scenario = load(arena, it->path);
    }
    if (scenario == NULL) {
        say(finding, ORACLE, "reader", "the scenario has mistakes");
        return;
    }
    const struct cs_trace *trace = run(arena, scenario, it->events * 4 + 100000, &summary);
    if (summary.end == CS_RUN_LIMIT) {
        say(finding, LIMIT, "events", "the run does not end");
    }
    if (trace->digests.story != it->story) {
        say(finding, GOLDEN, "story", "is another");
        judge(arena, trace, finding);
    }
    cs_arena_free(arena);
}

/* Whom a mutant is shown to; when the first finds `enough`, nobody else. */
struct plan {
    size_t count, witnesses[WITNESSES_MOST];
    enum who enough;
};

/* Whether the search ends before the witness number `next` of the plan. */
static bool is_over(const struct plan *plan, size_t next, enum who best)
{
    return next == plan->count || best == ORACLE || (next == 1 && best >= plan->enough) ||
           (best > CALLED && witnesses[plan->witnesses[next]].test != NULL);
}

/* The child's own time: no other program's load counts. */
static void allow_seconds(int seconds)
{
    struct rusage used;
    struct rlimit limit;
    (void)getrusage(RUSAGE_SELF, &used);
    (void)getrlimit(RLIMIT_CPU, &limit);
    limit.rlim_cur = (rlim_t)(used.ru_utime.tv_sec + used.ru_stime.tv_sec + seconds);
    (void)setrlimit(RLIMIT_CPU, &limit);
}

/* In a child: tells what each witness of the plan finds, from `next` on. */
static void be(int number, const struct plan *plan, size_t next, enum who best, int pipe_end)
{
    (void)fclose(stderr);
    cs_mutate(number);
    for (size_t i = 0; i < cs_model_machine_count; i++) {
        cs_machine_prepare((struct cs_machine *)(size_t)cs_model_machines[i]);
    }
    for (; !is_over(plan, next, best); next++) {
        struct finding finding = {.who = CALLED, .witness = plan->witnesses[next]};
        const struct witness *it = &witnesses[finding.witness];
        allow_seconds(it->test == NULL ? SCENARIO_SECONDS : TEST_SECONDS);
        if (it->test == NULL) {
            ask_scenario(it, cs_mutant_places[number], &finding);
        } else if (!holds(it->test)) {
            say(&finding, UNIT, it->name, test_says);
        }
        if (write(pipe_end, &finding, sizeof finding) != (ssize_t)sizeof finding) {
            _exit(1);
        }
        best = finding.who > best ? finding.who : best;
    }
    _exit(0);
}

/* Runs a child from `*next` on, until it ends or has come to its end. */
static void watch(int number, const struct plan *plan, size_t *next, struct finding *best)
{
    int ends[2];
    if (pipe(ends) != 0) {
        cs_die("no pipe");
    }
    (void)fflush(NULL);
    pid_t child = fork();
    if (child < 0) {
        cs_die("no process");
    }
    if (child == 0) {
        be(number, plan, *next, best->who, ends[1]);
    }
    (void)close(ends[1]);
    struct finding finding;
    while (read(ends[0], &finding, sizeof finding) == (ssize_t)sizeof finding) {
        *best = finding.who > best->who ? finding : *best;
        (*next)++;
    }
    (void)close(ends[0]);
    int status = 0;
    (void)waitpid(child, &status, 0);
    if (WIFEXITED(status) && WEXITSTATUS(status) == 0) {
        return;
    }
    if (*next >= plan->count) {
        cs_die("mutant %d died after its last witness", number);
    }
    size_t witness = plan->witnesses[*next];
    enum who who = witnesses[witness].test != NULL ? UNIT : LIMIT;
    bool endless = WIFSIGNALED(status) && WTERMSIG(status) == SIGXCPU;
    if (best->who < who) {
        *best = (struct finding){.who = who, .witness = witness};
        (void)snprintf(best->says, sizeof best->says, "%s",
                       endless ? "the program does not end" : "the program stops itself");
    }
    *next = endless ? plan->count : *next + 1;
}

static enum who who_of(const char *name)
{
    enum who who = ORACLE;
    while (who > LIMIT && strcmp(who_names[who], name) != 0) {
        who--;
    }
    return who;
}

/* A mutant, and who noticed it the last time. */
struct mutant {
    int number;
    char where[256], who[16];
};

static void show(const struct mutant *mutant)
{
    static struct plan plan;
    int place = cs_mutant_places[mutant->number];
    plan.count = 0;
    plan.enough = ORACLE;
    for (int turn = 0; turn < 2; turn++) { /* who noticed it the last time, then all others */
        for (size_t i = 0; i < witness_count; i++) {
            const struct witness *it = &witnesses[i];
            bool known = strcmp(it->name, mutant->where) == 0;
            if (known == (turn == 0) && (it->loading[place] != 0 || it->running[place] != 0)) {
                plan.witnesses[plan.count++] = i;
                plan.enough = known ? who_of(mutant->who) : plan.enough;
            }
        }
    }
    struct finding best = {.who = plan.count == 0 ? SILENT : CALLED};
    for (size_t next = 0; !is_over(&plan, next, best.who);) {
        watch(mutant->number, &plan, &next, &best);
    }
    (void)printf("%d\t%s\t%s\t%s\n", mutant->number, who_names[best.who],
                 best.who > CALLED ? witnesses[best.witness].name : "-", best.says);
    (void)fflush(stdout); /* one write: the lines of several jobs do not mix */
}

static size_t read_mutants(struct mutant *mutants)
{
    size_t count = 0;
    struct mutant *next = mutants;
    while (scanf("%d %255s %15s", &next->number, next->where, next->who) == 3) {
        if (next->number < 1 || next->number > cs_mutant_count || ++count == MUTANTS_MOST) {
            cs_die("there is no mutant %d", next->number);
        }
        next++;
    }
    return count;
}

int main(int argc, char **argv)
{
    static struct mutant mutants[MUTANTS_MOST];
    long jobs = argc < 4 ? 0 : strtol(argv[1], NULL, 10);
    if (jobs < 1 || (size_t)argc + test_count > WITNESSES_MOST) {
        (void)fputs("mutant-killer JOBS REACHED SCENARIO... <MUTANTS\n", stderr);
        return 2;
    }
    size_t count = read_mutants(mutants);
    cs_mutants_begin();
    for (int i = 3; i < argc; i++) {
        prepare_scenario(argv[i]);
    }
    prepare_tests(argv[2]);
    atomic_size_t *taken = shared_memory(sizeof *taken);
    for (long job = 0; job < jobs; job++) {
        pid_t child = fork();
        if (child < 0) {
            cs_die("no process");
        }
        if (child == 0) {
            for (size_t i = atomic_fetch_add(taken, 1); i < count; i = atomic_fetch_add(taken, 1)) {
                show(&mutants[i]);
            }
            return 0;
        }
    }
    int status = 0, worst = 0;
    while (wait(&status) > 0) {
        worst = status != 0 ? 3 : worst;
    }
    return worst;
}
