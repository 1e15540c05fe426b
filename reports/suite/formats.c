#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "language/markup.h"
#include "reports/formats/junit.h"
#include "reports/suite/suite.h"

/* ---- JUnit XML ---- */

/* Adds each of the lines of `lines`, `before` it, ended by a newline. */
static void each_line(struct cs_text *out, const char *before, const char *lines,
                      void put(struct cs_text *out, const char *string))
{
    struct cs_text line = {0};
    while (lines != nullptr && *lines != '\0') {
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

/* Where a problem is, and what it is: "a.json:12: expectation e3: …". */
static void name_problem(struct cs_text *out, const struct cs_problem *problem)
{
    if (cs_problem_has_place(problem)) {
        cs_text_printf(out, "%s:%u: ", problem->file, (unsigned)problem->line);
    }
    if (problem->id != nullptr && !cs_problem_says_id(problem)) {
        cs_text_printf(out, "%s %s: ", problem->kind, problem->id);
    }
    cs_text_puts(out, problem->same_as == nullptr ? problem->sentence : "same as ");
    cs_text_puts(out, problem->same_as == nullptr ? "" : problem->same_as);
}

static void junit_problem(struct cs_text *out, const struct cs_problem *problem)
{
    struct cs_text text = {0};
    name_problem(&text, problem);
    cs_markup_printed(out, text.bytes);
    cs_text_puts(out, "\n");
    for (size_t i = 0; i < problem->n_causes && problem->same_as == nullptr; i++) {
        cs_text_puts(out, "    ");
        cs_markup_printed(out, problem->causes[i]);
        cs_text_puts(out, "\n");
    }
    each_line(out, "    ", problem->same_as == nullptr ? problem->lines : nullptr,
              cs_markup_printed);
    cs_text_free(&text);
}

void cs_suite_reasons(struct cs_text *out, const struct cs_suite_case *test)
{
    for (size_t i = 0; i < test->n_problems; i++) {
        junit_problem(out, &test->problems[i]);
    }
    if (test->replay != nullptr) {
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

/* The folder of the case, with points: what build servers group by. */
static void name_class(struct cs_text *out, const char *name)
{
    const char *slash = strrchr(name, '/');
    for (const char *at = name; slash != nullptr && at < slash; at++) {
        if (*at != '/' || at > name) {
            cs_text_add(out, *at == '/' ? "." : at, 1);
        }
    }
    cs_text_puts(out, out->length == 0 ? "clustersim" : "");
}

enum { NUMBER = 32 };

/* Seconds, written to `room`; NULL if they were not measured. */
static const char *seconds(char room[NUMBER], const struct cs_suite *suite, cs_time took)
{
    (void)snprintf(room, NUMBER, "%" PRId64 ".%03" PRId64, took / CS_SECOND,
                   took % CS_SECOND / CS_MS);
    return suite->timed ? room : nullptr;
}

/* Readers take the first failure of a case: so there is one, and it holds all. GitLab shows its
 * text alone, without the attributes. */
static void junit_case(struct cs_junit *junit, const struct cs_suite *suite,
                       const struct cs_suite_case *test)
{
    struct cs_text class = {0}, message = {0}, text = {0}, output = {0};
    char time[NUMBER];
    name_class(&class, test->name);
    struct cs_junit_case one = {
        .classname = class.bytes, .name = test->name, .time = seconds(time, suite, test->took)};
    cs_text_puts(&text, "");
    if (test->outcome == CS_OUTCOME_SKIPPED) {
        one.outcome = CS_JUNIT_SKIPPED;
        cs_text_puts(&message, test->skipped_because == nullptr ? "" : test->skipped_because);
        cs_markup_printed(&text, test->skipped_because);
    } else if (test->outcome != CS_OUTCOME_PASSED) {
        one.outcome = test->outcome == CS_OUTCOME_ERROR ? CS_JUNIT_ERROR : CS_JUNIT_FAILURE;
        one.type = type_of(test);
        cs_text_puts(&message, test->n_problems == 0 ? "" : test->problems[0].sentence);
        if (test->n_problems > 1) {
            cs_text_printf(&message, " (and %zu more)", test->n_problems - 1);
        }
        cs_suite_reasons(&text, test);
    }
    if (cs_suite_title(test) != nullptr || test->runs > 1) {
        /* The name is an identity, so it does not have the title. */
        cs_text_puts(&output, "");
        cs_markup_printed(&output, cs_suite_title(test) == nullptr ? "" : test->title);
        each_expected(&output, test, "\n", cs_markup_printed);
    }
    for (size_t i = 0; i < test->n_accepted; i++) {
        cs_text_puts(&output, output.length > 0 ? "\nAccepted miss: " : "Accepted miss: ");
        cs_markup_printed(&output, test->accepted[i]);
    }
    one.message = message.bytes;
    one.text = text.bytes;
    one.output = output.bytes;
    cs_junit_add_case(junit, &one);
    cs_text_free(&class);
    cs_text_free(&message);
    cs_text_free(&text);
    cs_text_free(&output);
}

void cs_suite_junit(struct cs_text *out, const struct cs_suite *suite)
{
    struct cs_junit junit = {.is_printed = true};
    struct cs_text simulated = {0};
    char events[NUMBER];
    char time[NUMBER];
    cs_text_span(&simulated, suite->simulated);
    (void)snprintf(events, sizeof events, "%" PRIu64, suite->events);
    const char *const properties[][2] = {
        {"simulated", simulated.bytes},
        {"events", events},
        {"shard", suite->shard},
        {"partial", cs_suite_is_partial(suite) ? "true" : "false"}};
    cs_junit_add_properties(&junit, properties, CS_LEN(properties));
    cs_text_free(&simulated);
    cs_time took = 0;
    for (size_t i = 0; i < suite->count; i++) {
        junit_case(&junit, suite, &suite->cases[i]);
        took += suite->cases[i].took;
    }
    cs_junit_end_suite(&junit, suite->title == nullptr ? "clustersim test" : suite->title,
                       seconds(time, suite, took));
    cs_junit_end(&junit, "clustersim", out);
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
    cs_paper_json(out, string == nullptr ? "" : string);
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
    if (problem->id != nullptr) {
        put_entry(out, "      ", "id", problem->id);
    }
    put_entry(out, "      ", "message", problem->sentence);
    if (problem->file != nullptr) {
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
    if (problem->lines != nullptr && problem->lines[0] != '\0') {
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
    if (test->file != nullptr) {
        put_entry(out, "  ", "file", test->file);
    }
    cs_text_puts(out, "  problems:\n");
    for (size_t i = 0; i < test->n_problems; i++) {
        tap_problem(out, &test->problems[i]);
    }
    if (test->replay != nullptr) {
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
           strstr(text, "\n<testsuites name=\"clustersim\" ") != nullptr;
}

bool cs_suite_is_own_tap(const char *text)
{
    size_t length = strlen(text);
    return length > strlen(tap_mark) && strcmp(text + length - strlen(tap_mark), tap_mark) == 0;
}
