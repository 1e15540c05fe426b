#include "reports/suite/suite.h"

#include <inttypes.h>
#include <stdckdint.h>
#include <string.h>

#include "language/screen.h"
#include "reports/story/explain.h"
#include "reports/suite/fold.h"

const char *cs_outcome_text(enum cs_outcome outcome)
{
    static const char *const texts[CS_OUTCOMES] = {"passed", "failed", "undecided", "error",
                                                   "skipped"};
    return texts[outcome];
}

const char *cs_golden_state_text(enum cs_golden_state state)
{
    static const char *const texts[CS_GOLDEN_STATES] = {
        "not compared", "missing", "same", "differs", "created", "updated", "deleted"};
    return texts[state];
}

const char *cs_suite_title(const struct cs_suite_case *test)
{
    return test->title == nullptr || strstr(test->name, test->title) != nullptr ? nullptr
                                                                                : test->title;
}

void cs_suite_count(struct cs_suite *suite)
{
    for (size_t i = 0; i < suite->count; i++) {
        const struct cs_suite_case *test = &suite->cases[i];
        suite->of[test->outcome]++;
        if (ckd_add(&suite->simulated, suite->simulated, test->simulated)) {
            suite->simulated = INT64_MAX;
        }
        suite->events += test->events;
        suite->golden[test->golden]++;
    }
}

bool cs_suite_is_partial(const struct cs_suite *suite)
{
    bool is = suite->interrupted || suite->found > suite->count;
    for (size_t i = 0; i < suite->count; i++) { /* a target is skipped if nothing tests it */
        is = is || (suite->cases[i].outcome == CS_OUTCOME_SKIPPED && !suite->cases[i].is_target);
    }
    return is;
}

/* ---- Causes ---- */

static const char *step_text(const struct cs_story *story, const struct cs_record *record)
{
    struct cs_text text = {0};
    char clock[48];
    cs_text_printf(&text, "%s #%" PRIu64 " ", cs_clock_text(record->t_us, clock, sizeof clock),
                   record->seq);
    cs_story_teller(story, record, &text);
    cs_text_puts(&text, ": ");
    cs_story_what(story, record, &text);
    cs_story_after(story, record, &text);
    return cs_text_keep(story->arena, &text);
}

const char *const *cs_suite_causes(const struct cs_story *story, const struct cs_record *record,
                                   size_t most, size_t *count)
{
    const struct cs_record **chain = nullptr;
    size_t length = cs_explain_chain(story, record, &chain);
    const char **steps = CS_NEW_ARRAY(story->arena, const char *, most + 1);
    *count = 0;
    for (size_t i = 0; i < length; i++) {
        bool shown = length <= most || i == 0 || i + (most - 2) >= length;
        if (shown) {
            steps[(*count)++] = step_text(story, chain[i]);
        } else if (i == 1) {
            steps[(*count)++] = cs_arena_printf(story->arena, "... %zu more steps ...",
                                                length - most + 1);
        }
    }
    return steps;
}

/* ---- Text ---- */

static enum cs_ink ink_of(enum cs_outcome outcome)
{
    static const enum cs_ink inks[CS_OUTCOMES] = {CS_INK_GOOD, CS_INK_BAD, CS_INK_DOUBT, CS_INK_BAD,
                                                  CS_INK_FAINT};
    return inks[outcome];
}

/* Lines that are shown as they are, but for what could harm a terminal. */
static void print_lines(struct cs_paper *paper, unsigned indent, const char *lines)
{
    while (*lines != '\0') {
        size_t length = strcspn(lines, "\n");
        struct cs_text line = {0};
        cs_text_add(&line, lines, length);
        cs_text_printf(paper->out, "%*s", (int)indent, "");
        cs_paper_clean(paper->out, line.bytes);
        cs_text_puts(paper->out, "\n");
        cs_text_free(&line);
        lines += length + (lines[length] == '\n' ? 1 : 0);
    }
}

bool cs_problem_has_place(const struct cs_problem *problem)
{
    return problem->line > 0 && strcmp(problem->kind, "mistake") != 0 &&
           strcmp(problem->kind, "file") != 0;
}

bool cs_problem_says_id(const struct cs_problem *problem)
{
    size_t length = problem->id == nullptr ? 0 : strlen(problem->id);
    return strcmp(problem->kind, "action") == 0 ||
           (length > 0 && strncmp(problem->sentence, problem->id, length) == 0 &&
            problem->sentence[length] == ' ');
}

static void print_problem(struct cs_paper *paper, const struct cs_problem *problem)
{
    struct cs_text text = {0};
    if (problem->id != nullptr && !cs_problem_says_id(problem)) {
        cs_text_printf(&text, "%s %s: ", problem->kind, problem->id);
    }
    if (problem->same_as != nullptr) {
        cs_text_printf(&text, "same as %s", problem->same_as);
        cs_paper_text(paper, 2, CS_INK_PLAIN, text.bytes);
        cs_text_free(&text);
        return;
    }
    cs_text_puts(&text, problem->sentence);
    if (cs_problem_has_place(problem)) {
        cs_text_printf(&text, " [%s:%u]", problem->file, (unsigned)problem->line);
    }
    cs_paper_text(paper, 2, CS_INK_PLAIN, text.bytes);
    for (size_t i = 0; i < problem->n_causes; i++) {
        cs_paper_text(paper, 6, CS_INK_FAINT, problem->causes[i]);
    }
    if (problem->lines != nullptr) {
        print_lines(paper, 4, problem->lines);
    }
    cs_text_free(&text);
}

/* "passed     scenarios/a  Power loss of the active node"; the title begins a line of its own where
 * it has little room beside the names. */
static void print_name(struct cs_paper *paper, const struct cs_suite_case *test, unsigned width)
{
    enum { LABEL = 9, GAP = 2, TITLE = 40 };
    bool titled = cs_suite_title(test) != nullptr;
    const char *title = titled ? test->title : "";
    bool beside = titled && paper->width >= LABEL + GAP + width + GAP + TITLE;
    const struct cs_cell cells[] = {
        {cs_outcome_text(test->outcome), LABEL, ink_of(test->outcome)},
        {test->name, beside ? width : 0,
         test->outcome == CS_OUTCOME_PASSED ? CS_INK_PLAIN : CS_INK_BOLD},
        {title, 0, CS_INK_FAINT}};
    cs_paper_row(paper, 0, cells, beside ? 3 : 2);
    if (titled && !beside) {
        cs_paper_text(paper, LABEL + GAP, CS_INK_FAINT, title);
    }
}

/* The expectations of several runs; with `passed`, those that no problem tells of. */
static void print_expected(struct cs_paper *paper, const struct cs_suite_case *test, bool passed)
{
    for (size_t i = 0; i < test->n_expected && test->runs > 1; i++) {
        const struct cs_expected *expected = &test->expected[i];
        if (!passed || expected->passed == expected->runs) {
            struct cs_text text = {0};
            cs_expected_text(expected, &text);
            cs_paper_text(paper, 2, CS_INK_FAINT, text.bytes);
            cs_text_free(&text);
        }
    }
}

void cs_suite_case_text(struct cs_paper *paper, const struct cs_suite_case *test, unsigned width)
{
    bool wrote = test->golden == CS_GOLDEN_CREATED || test->golden == CS_GOLDEN_UPDATED ||
                 test->golden == CS_GOLDEN_DELETED;
    print_name(paper, test, width);
    for (size_t i = 0; i < test->n_problems; i++) {
        print_problem(paper, &test->problems[i]);
    }
    print_expected(paper, test, true);
    if (test->finding != nullptr && test->outcome == CS_OUTCOME_PASSED) {
        cs_paper_text(paper, 2, CS_INK_FAINT,
                      test->n_accepted > 0 ? test->accepted[0] : test->finding);
    }
    if (wrote) {
        struct cs_text text = {0};
        cs_text_printf(&text, "%s %s", cs_golden_state_text(test->golden), test->golden_file);
        cs_paper_text(paper, 2, CS_INK_DOUBT, text.bytes);
        print_lines(paper, 4, test->golden_diff == nullptr ? "" : test->golden_diff);
        cs_text_free(&text);
    }
    if (test->skipped_because != nullptr) {
        cs_paper_text(paper, 2, CS_INK_FAINT, test->skipped_because);
    }
    if (test->n_problems > 0 && test->replay != nullptr) {
        /* Not wrapped: it is to be copied. */
        cs_text_puts(paper->out, "  ");
        cs_screen_as_typed(paper->out, paper, test->replay);
        cs_text_puts(paper->out, "\n");
    }
}

void cs_suite_seeds_text(struct cs_paper *paper, struct cs_arena *arena,
                         const struct cs_suite *suite)
{
    size_t count = 0;
    const struct cs_suite_case *cases = cs_suite_without_seeds(arena, suite, &count);
    for (size_t i = 0; i < count; i++) {
        if (cases[i].group != nullptr) {
            cs_paper_text(paper, 0, CS_INK_BOLD, cases[i].name);
            print_expected(paper, &cases[i], false);
        }
    }
}

/* "1 could not run, 2 failed, 1 undecided" */
static void add_tally(const struct cs_suite *suite, bool passed, struct cs_text *out)
{
    static const struct {
        enum cs_outcome outcome;
        const char *words;
    } rows[] = {{CS_OUTCOME_ERROR, "could not run"},
                {CS_OUTCOME_FAILED, "failed"},
                {CS_OUTCOME_UNDECIDED, "undecided"},
                {CS_OUTCOME_SKIPPED, "skipped"},
                {CS_OUTCOME_PASSED, "passed"}};
    const char *comma = "";
    for (size_t i = 0; i < CS_LEN(rows); i++) {
        size_t count = suite->of[rows[i].outcome];
        if (count > 0 && (passed || rows[i].outcome != CS_OUTCOME_PASSED)) {
            cs_text_printf(out, "%s%zu %s", comma, count, rows[i].words);
            comma = ", ";
        }
    }
}

void cs_suite_verdict(const struct cs_suite *suite, struct cs_text *out)
{
    size_t bad = suite->of[CS_OUTCOME_ERROR] + suite->of[CS_OUTCOME_FAILED] +
                 suite->of[CS_OUTCOME_UNDECIDED];
    const char *cases = suite->count == 1 ? "test case" : "test cases";
    if (suite->interrupted) {
        cs_text_printf(out, "INTERRUPTED after %zu of %zu %s (",
                       suite->count - suite->of[CS_OUTCOME_SKIPPED], suite->count, cases);
        add_tally(suite, true, out);
        cs_text_puts(out, ")");
    } else if (bad == 0) {
        cs_text_printf(out, "%s: %zu %s%s", suite->exit_status == 0 ? "PASSED" : "FAILED",
                       suite->count, cases, suite->unwritten ? " passed" : "");
    } else {
        cs_text_printf(out, "%s: %zu of %zu %s", suite->exit_status == 4 ? "UNDECIDED" : "FAILED",
                       bad, suite->count, cases);
        bool plain = suite->exit_status == 4 || bad == suite->of[CS_OUTCOME_FAILED];
        if (!plain || suite->of[CS_OUTCOME_SKIPPED] > 0) {
            cs_text_puts(out, " (");
            add_tally(suite, false, out);
            cs_text_puts(out, ")");
        }
    }
    cs_text_puts(out, suite->unwritten ? "; a file could not be written" : "");
}

static void note(struct cs_text *out, size_t count, const char *one, const char *many)
{
    if (count > 0) {
        cs_text_printf(out, "%s%zu %s", out->length == 0 ? "" : "; ", count,
                       count == 1 ? one : many);
    }
}

/* Adds name number `at` (0 …) of `count`, or how many are left out: ": a, b and 2 more". */
static void add_name(struct cs_text *out, const char *name, size_t at, size_t count, bool all)
{
    enum { NAMED = 3 };
    size_t shown = all || count <= NAMED ? count : NAMED - 1;
    if (at < shown) {
        cs_text_printf(out, "%s%s", at == 0 ? ": " : ", ", name);
    } else if (at == shown) {
        cs_text_printf(out, " and %zu more", count - shown);
    }
}

/* Golden files that are missing, and those without a scenario. */
static void note_goldens(const struct cs_suite *suite, bool missing, bool all, struct cs_text *out)
{
    size_t count = missing ? suite->golden[CS_GOLDEN_MISSING] : 0;
    note(out, count, "test case without a golden file", "test cases without a golden file");
    for (size_t i = 0, at = 0; i < suite->count && at < count; i++) {
        if (suite->cases[i].golden == CS_GOLDEN_MISSING) {
            add_name(out, suite->cases[i].name, at++, count, all);
        }
    }
    note(out, suite->n_orphans, "golden file without a scenario",
         "golden files without a scenario");
    for (size_t i = 0; i < suite->n_orphans; i++) {
        add_name(out, suite->orphans[i], i, suite->n_orphans, all);
    }
}

/* Those that passed because the rules about documented outcomes did, and nothing else was asked. */
static size_t count_unasked(const struct cs_suite *suite)
{
    size_t count = 0;
    for (size_t i = 0; i < suite->count; i++) {
        const struct cs_suite_case *it = &suite->cases[i];
        count += it->outcome == CS_OUTCOME_PASSED && it->has_run && it->expectations == 0 &&
                 it->golden < CS_GOLDEN_SAME;
    }
    return count;
}

void cs_suite_notes(const struct cs_suite *suite, bool important, struct cs_text *out)
{
    const size_t *golden = suite->golden;
    bool uses_golden = golden[CS_GOLDEN_SAME] + golden[CS_GOLDEN_DIFFERS] +
                           golden[CS_GOLDEN_CREATED] + golden[CS_GOLDEN_UPDATED] >
                       0;
    if (suite->shard != nullptr) {
        cs_text_printf(out, "shard %s of %zu test cases", suite->shard, suite->found);
    } else if (suite->found > suite->count) {
        cs_text_printf(out, "%zu of %zu test cases selected", suite->count, suite->found);
    }
    note(out, count_unasked(suite), "test case sets no expectations",
         "test cases set no expectations");
    size_t untested = 0, accepting = 0, targets = 0, idle = 0, left_out = 0;
    for (size_t i = 0; i < suite->count; i++) {
        left_out += suite->cases[i].n_left_out;
        targets += suite->cases[i].is_target;
        idle += suite->cases[i].is_target && suite->cases[i].outcome == CS_OUTCOME_SKIPPED;
        untested += suite->cases[i].untested > 0;
        accepting += suite->cases[i].n_accepted > 0;
    }
    note(out, accepting, "test case accepts a missed target", "test cases accept missed targets");
    note(out, left_out, "test is left out on purpose", "tests are left out on purpose");
    note(out, idle, "target applies to no failure of the design",
         "targets apply to no failure of the design");
    note(out, targets > 0 ? 0 : untested, "test case leaves a target untested",
         "test cases leave targets untested");
    note(out, golden[CS_GOLDEN_CREATED], "golden file created", "golden files created");
    note(out, golden[CS_GOLDEN_UPDATED], "golden file updated", "golden files updated");
    note(out, golden[CS_GOLDEN_DELETED], "golden file deleted", "golden files deleted");
    note_goldens(suite, uses_golden || !important, !important, out);
    note(out, suite->links, "link to a folder ignored", "links to folders ignored");
    note(out, suite->others, "other JSON file ignored", "other JSON files ignored");
    if (!important) {
        note(out, suite->designs, "design ignored", "designs ignored");
    }
}

static void print_amounts(struct cs_paper *paper, const struct cs_suite *suite)
{
    struct cs_text text = {0};
    cs_text_puts(&text, "simulated time: ");
    cs_story_span(suite->simulated, &text);
    cs_text_printf(&text, "; events: %" PRIu64, suite->events);
    cs_paper_text(paper, 0, CS_INK_FAINT, text.bytes);
    text.length = 0;
    cs_text_puts(&text, "");
    cs_suite_notes(suite, false, &text);
    if (text.length > 0) {
        cs_paper_text(paper, 0, CS_INK_FAINT, text.bytes);
    }
    cs_text_free(&text);
}

void cs_suite_summary_text(struct cs_paper *paper, const struct cs_suite *suite, bool brief)
{
    struct cs_text text = {0};
    struct cs_paper wide = *paper;
    wide.width = brief ? CS_PAPER_WIDEST : paper->width; /* one line is one line */
    if (!brief) {
        print_amounts(paper, suite);
    }
    cs_suite_verdict(suite, &text);
    cs_paper_text(&wide, 0,
                  suite->exit_status == 0   ? CS_INK_GOOD
                  : suite->exit_status == 4 ? CS_INK_DOUBT
                                            : CS_INK_BAD,
                  text.bytes);
    cs_text_free(&text);
}
