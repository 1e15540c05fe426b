#include <inttypes.h>
#include <string.h>

#include "reports/language/markup.h"
#include "reports/suite/suite.h"

/* ---- JUnit XML ---- */

/* Adds each of the lines of `lines`, `before` it, ended by a newline. */
static void each_line(struct cs_text *out, const char *before, const char *lines,
                      void put(struct cs_text *out, const char *string))
{
    struct cs_text line = {0};
    while (lines != NULL && *lines != '\0') {
        size_t length = strcspn(lines, "\n");
        line.length = 0;
        cs_text_add(&line, lines, length);
        cs_text_puts(out, before);
        put(out, line.bytes);
        cs_text_puts(out, "\n");
        lines += length + (lines[length] == '\n' ? 1 : 0);
    }
    cs_text_free(&line);
}

/* What became of each expectation in several runs, `before` it. */
static void each_expected(struct cs_text *out, const struct cs_suite_case *test, const char *before,
                          void put(struct cs_text *out, const char *string))
{
    for (size_t i = 0; i < test->n_expected && test->runs > 1; i++) {
        struct cs_text line = {0};
        cs_expected_text(&test->expected[i], &line);
        cs_text_puts(out, before);
        put(out, line.bytes);
        cs_text_free(&line);
    }
}

static void put_attribute(struct cs_text *out, const char *name, const char *value)
{
    cs_text_printf(out, " %s=\"", name);
    cs_markup_printed(out, value);
    cs_text_puts(out, "\"");
}

/* Where a problem is, and what it is: "a.json:12: expectation e3: …". */
static void name_problem(struct cs_text *out, const struct cs_problem *problem)
{
    if (cs_problem_has_place(problem)) {
        cs_text_printf(out, "%s:%u: ", problem->file, (unsigned)problem->line);
    }
    if (problem->id != NULL && !cs_problem_says_id(problem)) {
        cs_text_printf(out, "%s %s: ", problem->kind, problem->id);
    }
    cs_text_puts(out, problem->same_as == NULL ? problem->sentence : "same as ");
    cs_text_puts(out, problem->same_as == NULL ? "" : problem->same_as);
}

static void junit_problem(struct cs_text *out, const struct cs_problem *problem)
{
    struct cs_text text = {0};
    name_problem(&text, problem);
    cs_markup_printed(out, text.bytes);
    cs_text_puts(out, "\n");
    for (size_t i = 0; i < problem->n_causes && problem->same_as == NULL; i++) {
        cs_text_puts(out, "    ");
        cs_markup_printed(out, problem->causes[i]);
        cs_text_puts(out, "\n");
    }
    each_line(out, "    ", problem->same_as == NULL ? problem->lines : NULL, cs_markup_printed);
    cs_text_free(&text);
}

void cs_suite_reasons(struct cs_text *out, const struct cs_suite_case *test)
{
    for (size_t i = 0; i < test->n_problems; i++) {
        junit_problem(out, &test->problems[i]);
    }
    if (test->replay != NULL) {
        cs_markup_printed(out, test->replay);
        cs_text_puts(out, "\n");
    }
}

/* GitLab reads an element with the type "file" as an upload, and loses what is in it. */
static const char *type_of(const struct cs_suite_case *test)
{
    bool is_outcome = test->outcome == CS_OUTCOME_UNDECIDED || test->n_problems == 0;
    const char *kind = is_outcome ? cs_outcome_text(test->outcome) : test->problems[0].kind;
    return strcmp(kind, "file") == 0 ? "unreadable" : kind;
}

/* Readers take the first failure of a case: so there is one, and it holds all. GitLab shows its
 * text alone, without the attributes. */
static void junit_problems(struct cs_text *out, const struct cs_suite_case *test)
{
    bool error = test->outcome == CS_OUTCOME_ERROR;
    const char *element = error ? "error" : "failure";
    struct cs_text message = {0};
    cs_text_puts(&message, test->n_problems == 0 ? "" : test->problems[0].sentence);
    if (test->n_problems > 1) {
        cs_text_printf(&message, " (and %zu more)", test->n_problems - 1);
    }
    cs_text_printf(out, "      <%s", element);
    put_attribute(out, "type", type_of(test));
    put_attribute(out, "message", message.bytes);
    cs_text_puts(out, ">");
    cs_suite_reasons(out, test);
    cs_text_printf(out, "</%s>\n", element);
    cs_text_free(&message);
}

/* The folder of the case, with points: what build servers group by. */
static void put_class(struct cs_text *out, const char *name)
{
    const char *slash = strrchr(name, '/');
    struct cs_text text = {0};
    for (const char *at = name; slash != NULL && at < slash; at++) {
        if (*at != '/' || at > name) {
            cs_text_add(&text, *at == '/' ? "." : at, 1);
        }
    }
    put_attribute(out, "classname", text.length == 0 ? "clustersim" : text.bytes);
    cs_text_free(&text);
}

/* Seconds, if they were measured. */
static void put_time(struct cs_text *out, const struct cs_suite *suite, cs_time took)
{
    if (suite->timed) {
        cs_text_printf(out, " time=\"%" PRId64 ".%03" PRId64 "\"", took / CS_SECOND,
                       took % CS_SECOND / CS_MS);
    }
}

static void junit_case(struct cs_text *out, const struct cs_suite *suite,
                       const struct cs_suite_case *test)
{
    cs_text_puts(out, "    <testcase");
    put_class(out, test->name);
    put_attribute(out, "name", test->name);
    put_time(out, suite, test->took);
    if (test->outcome == CS_OUTCOME_PASSED && cs_suite_title(test) == NULL && test->runs <= 1) {
        cs_text_puts(out, "/>\n");
        return;
    }
    cs_text_puts(out, ">\n");
    if (test->outcome == CS_OUTCOME_SKIPPED) {
        cs_text_puts(out, "      <skipped");
        put_attribute(out, "message", test->skipped_because);
        cs_text_puts(out, ">");
        cs_markup_printed(out, test->skipped_because);
        cs_text_puts(out, "</skipped>\n");
    } else if (test->outcome != CS_OUTCOME_PASSED) {
        junit_problems(out, test);
    }
    if (cs_suite_title(test) != NULL || test->runs > 1) {
        /* The name is an identity, so it does not have the title. */
        cs_text_puts(out, "      <system-out>");
        cs_markup_printed(out, cs_suite_title(test) == NULL ? "" : test->title);
        each_expected(out, test, "\n", cs_markup_printed);
        cs_text_puts(out, "</system-out>\n");
    }
    cs_text_puts(out, "    </testcase>\n");
}

static void put_property(struct cs_text *out, const char *name, const char *value)
{
    cs_text_puts(out, "      <property");
    put_attribute(out, "name", name);
    put_attribute(out, "value", value);
    cs_text_puts(out, "/>\n");
}

static void junit_properties(struct cs_text *out, const struct cs_suite *suite)
{
    struct cs_text text = {0};
    cs_text_puts(out, "    <properties>\n");
    cs_text_tight_span(&text, suite->simulated);
    put_property(out, "simulated", text.bytes);
    text.length = 0;
    cs_text_printf(&text, "%" PRIu64, suite->events);
    put_property(out, "events", text.bytes);
    if (suite->shard != NULL) {
        put_property(out, "shard", suite->shard);
    }
    put_property(out, "partial", cs_suite_is_partial(suite) ? "true" : "false");
    cs_text_puts(out, "    </properties>\n");
    cs_text_free(&text);
}

void cs_suite_junit(struct cs_text *out, const struct cs_suite *suite)
{
    size_t failures = suite->of[CS_OUTCOME_FAILED] + suite->of[CS_OUTCOME_UNDECIDED];
    size_t errors = suite->of[CS_OUTCOME_ERROR];
    cs_text_printf(out,
                   "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"
                   "<testsuites name=\"clustersim\" tests=\"%zu\" failures=\"%zu\" "
                   "errors=\"%zu\">\n  <testsuite",
                   suite->count, failures, errors);
    put_attribute(out, "name", suite->title == NULL ? "clustersim test" : suite->title);
    cs_text_printf(out, " tests=\"%zu\" failures=\"%zu\" errors=\"%zu\" skipped=\"%zu\"",
                   suite->count, failures, errors, suite->of[CS_OUTCOME_SKIPPED]);
    cs_time took = 0;
    for (size_t i = 0; i < suite->count; i++) {
        took += suite->cases[i].took;
    }
    put_time(out, suite, took);
    cs_text_puts(out, ">\n");
    junit_properties(out, suite);
    for (size_t i = 0; i < suite->count; i++) {
        junit_case(out, suite, &suite->cases[i]);
    }
    cs_text_puts(out, "  </testsuite>\n</testsuites>\n");
}

/* ---- TAP ---- */

static const char tap_mark[] = "# clustersim test\n"; /* the last line */

/* A description: what would begin a directive, or an escape, is escaped. */
static void put_description(struct cs_text *out, const char *string)
{
    struct cs_text clean = {0};
    cs_text_add(&clean, "", 0);
    cs_paper_clean(&clean, string);
    for (const char *at = clean.bytes; *at != '\0'; at++) {
        if (*at == '#' || *at == '\\') {
            cs_text_puts(out, "\\");
        }
        cs_text_add(out, at, 1);
    }
    cs_text_free(&clean);
}

/* A string of JSON is one of YAML. */
static void put_yaml(struct cs_text *out, const char *string)
{
    cs_paper_json(out, string == NULL ? "" : string);
}

static void put_entry(struct cs_text *out, const char *indent, const char *key, const char *value)
{
    cs_text_printf(out, "%s%s: ", indent, key);
    put_yaml(out, value);
    cs_text_puts(out, "\n");
}

static void tap_problem(struct cs_text *out, const struct cs_problem *problem)
{
    put_entry(out, "    - ", "kind", problem->kind);
    if (problem->id != NULL) {
        put_entry(out, "      ", "id", problem->id);
    }
    put_entry(out, "      ", "message", problem->sentence);
    if (problem->file != NULL) {
        put_entry(out, "      ", "file", problem->file);
    }
    if (problem->line > 0) {
        cs_text_printf(out, "      line: %u\n", (unsigned)problem->line);
    }
    cs_text_puts(out, problem->n_causes > 0 ? "      causes:\n" : "");
    for (size_t i = 0; i < problem->n_causes; i++) {
        cs_text_puts(out, "        - ");
        put_yaml(out, problem->causes[i]);
        cs_text_puts(out, "\n");
    }
    if (problem->lines != NULL && problem->lines[0] != '\0') {
        cs_text_puts(out, "      lines:\n");
        each_line(out, "        - ", problem->lines, put_yaml);
    }
}

static void put_comment(struct cs_text *out, const char *string)
{
    cs_paper_clean(out, string);
    cs_text_puts(out, "\n");
}

static void tap_expected(struct cs_text *out, const struct cs_suite_case *test)
{
    each_expected(out, test, "# ", put_comment);
}

static void tap_case(struct cs_text *out, const struct cs_suite_case *test, size_t number)
{
    bool good = test->outcome == CS_OUTCOME_PASSED || test->outcome == CS_OUTCOME_SKIPPED;
    cs_text_printf(out, "%sok %zu - ", good ? "" : "not ", number);
    put_description(out, test->name);
    if (test->outcome == CS_OUTCOME_SKIPPED) {
        cs_text_puts(out, " # SKIP ");
        put_description(out, test->skipped_because);
    }
    cs_text_puts(out, "\n");
    if (good) {
        tap_expected(out, test);
        return;
    }
    cs_text_puts(out, "  ---\n");
    put_entry(out, "  ", "outcome", cs_outcome_text(test->outcome));
    if (test->file != NULL) {
        put_entry(out, "  ", "file", test->file);
    }
    cs_text_puts(out, "  problems:\n");
    for (size_t i = 0; i < test->n_problems; i++) {
        tap_problem(out, &test->problems[i]);
    }
    if (test->replay != NULL) {
        put_entry(out, "  ", "replay", test->replay);
    }
    cs_text_puts(out, "  ...\n");
    tap_expected(out, test);
}

void cs_suite_tap(struct cs_text *out, const struct cs_suite *suite)
{
    cs_text_printf(out, "TAP version 13\n1..%zu%s\n", suite->count,
                   suite->count == 0 ? " # SKIP this shard is empty" : "");
    for (size_t i = 0; i < suite->count; i++) {
        tap_case(out, &suite->cases[i], i + 1);
    }
    if (suite->interrupted) {
        cs_text_puts(out, "Bail out! interrupted: not all test cases ran\n");
    }
    cs_text_puts(out, tap_mark);
}

bool cs_suite_is_own_junit(const char *text)
{
    return strncmp(text, "<?xml ", 6) == 0 &&
           strstr(text, "\n<testsuites name=\"clustersim\" ") != NULL;
}

bool cs_suite_is_own_tap(const char *text)
{
    size_t length = strlen(text);
    return length > strlen(tap_mark) && strcmp(text + length - strlen(tap_mark), tap_mark) == 0;
}
