/* reports/suite/github.c: a test suite for GitHub Actions: annotations and the summary of the job.
 */
#include "language/markup.h"
#include "reports/suite/findings.h"
#include "reports/suite/suite.h"

/* GitHub shows the first ten errors and the first ten warnings of a step, and drops the others
 * (actions/toolkit, docs/problem-matchers.md). */
enum { SHOWN = 10 };

/* The escapes of a workflow command's message, and of its properties (actions/toolkit,
 * packages/core/src/command.ts). */
static void put_escaped(struct cs_text *out, const char *string, bool property)
{
    for (const char *at = string; *at != '\0'; at++) {
        bool escaped = *at == '%' || *at == '\r' || *at == '\n' ||
                       (property && (*at == ':' || *at == ','));
        if (escaped) {
            cs_text_printf(out, "%%%02X", (unsigned)*at);
        } else {
            cs_text_add(out, at, 1);
        }
    }
}

static void put_github(struct cs_text *out, const char *string, bool property)
{
    struct cs_text clean = {0};
    cs_text_add(&clean, "", 0);
    cs_paper_clean(&clean, string);
    put_escaped(out, clean.bytes, property);
    cs_text_free(&clean);
}

static void put_finding(struct cs_text *out, const struct cs_suite_finding *finding)
{
    const struct cs_suite_case *test = finding->test;
    const struct cs_problem *problem = finding->problem;
    const char *file = problem->file == nullptr ? test->file : problem->file;
    cs_text_puts(out, test->outcome == CS_OUTCOME_UNDECIDED ? "::warning " : "::error ");
    if (file != nullptr) {
        cs_text_puts(out, "file=");
        put_github(out, file, true);
    }
    if (problem->line > 0) {
        cs_text_printf(out, ",line=%u", (unsigned)problem->line);
    }
    cs_text_puts(out, file != nullptr ? ",title=" : "title=");
    put_github(out, test->name, true);
    if (problem->id != nullptr) {
        cs_text_puts(out, " ");
        put_github(out, problem->id, true);
    }
    cs_text_puts(out, "::");
    put_github(out, problem->sentence, false);
    if (finding->cases > 1) {
        cs_text_printf(out, "%%0AThe same in %zu more test cases, such as ", finding->cases - 1);
        put_github(out, finding->names[1], false);
    }
    for (size_t i = 0; i < problem->n_causes; i++) {
        cs_text_puts(out, "%0A");
        put_github(out, problem->causes[i], false);
    }
    if (test->replay != nullptr) {
        cs_text_puts(out, "%0A");
        put_github(out, test->replay, false);
    }
    cs_text_puts(out, "\n");
}

static bool is_warning(const struct cs_suite_finding *finding)
{
    return finding->test->outcome == CS_OUTCOME_UNDECIDED;
}

/* How many findings before this one are of the same test case. */
static size_t place_of(const struct cs_suite_findings *findings, size_t finding)
{
    size_t place = 0;
    while (place < finding &&
           findings->list[finding - place - 1].test == findings->list[finding].test) {
        place++;
    }
    return place;
}

/* The annotations of one kind: the first problem of each test case, then the second ones and so on.
 * The last one that is shown says how many are not. */
static void put_kind(struct cs_text *out, const struct cs_suite_findings *findings, bool warnings)
{
    size_t count = 0;
    size_t done = 0;
    for (size_t i = 0; i < findings->count; i++) {
        count += is_warning(&findings->list[i]) == warnings;
    }
    size_t most = count > SHOWN ? SHOWN - 1 : count;
    for (size_t place = 0; done < most; place++) {
        for (size_t i = 0; i < findings->count && done < most; i++) {
            if (is_warning(&findings->list[i]) == warnings && place_of(findings, i) == place) {
                put_finding(out, &findings->list[i]);
                done++;
            }
        }
    }
    if (count > most) {
        cs_text_printf(out,
                       "::%s title=clustersim test::and %zu more. The summary of the job has all "
                       "of them\n",
                       warnings ? "warning" : "error", count - most);
    }
}

void cs_suite_github(struct cs_text *out, const struct cs_suite *suite)
{
    struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
    struct cs_suite_findings findings = {.arena = arena};
    for (size_t i = 0; i < suite->count; i++) {
        (void)cs_findings_add(&findings, &suite->cases[i]);
    }
    put_kind(out, &findings, false);
    put_kind(out, &findings, true);
    cs_arena_free(arena);
}

/* ---- The summary of the job ---- */

/* A test case that opens when somebody clicks on it. An empty line before <pre> makes GitHub take
 * all until </pre> as it is. */
static void summary_case(struct cs_text *out, const struct cs_suite_case *test)
{
    cs_text_printf(out, "<details><summary>%s: <b>", cs_outcome_text(test->outcome));
    cs_markup_printed(out, test->name);
    cs_text_puts(out, "</b>");
    if (cs_suite_title(test) != nullptr) {
        cs_text_puts(out, ": ");
        cs_markup_printed(out, test->title);
    }
    cs_text_puts(out, "</summary>\n\n<pre>\n");
    cs_suite_reasons(out, test);
    cs_text_puts(out, "</pre>\n\n</details>\n\n");
}

void cs_suite_github_summary(struct cs_text *out, const struct cs_suite *suite, size_t most)
{
    enum { END = 100 }; /* bytes for the last line */
    struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
    struct cs_suite_findings findings = {.arena = arena};
    size_t left = 0;
    cs_text_puts(out, "### ");
    cs_suite_verdict(suite, out);
    cs_text_puts(out, "\n\n");
    for (size_t i = 0; i < suite->count; i++) {
        struct cs_text one = {0};
        struct cs_suite_case test = suite->cases[i];
        test.problems = cs_findings_add(&findings, &suite->cases[i]);
        if (test.n_problems > 0) {
            summary_case(&one, &test);
            bool fits = left == 0 && out->length + one.length + END <= most;
            cs_text_add(out, one.bytes, fits ? one.length : 0);
            left += !fits;
        }
        cs_text_free(&one);
    }
    if (left > 0) {
        cs_text_printf(out, "and %zu more test cases: see the log of the job.\n\n", left);
    }
    cs_arena_free(arena);
}
