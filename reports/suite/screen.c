/* reports/suite/screen.c: the first screen of a test suite. */
#include <string.h>

#include "language/folders.h"
#include "language/screen.h"
#include "reports/document/document.h"
#include "reports/suite/findings.h"
#include "reports/suite/fold.h"

enum { WORST = 5 };

/* What the same test cases have in common. */
struct block {
    const struct cs_suite_case *test; /* the first of them */
    const char *names;                /* of the first ones, with the number of all others */
    size_t cases;
    uint64_t members;
    const struct cs_problem *problems[WORST];
    size_t n_problems; /* may be more */
};

struct screen {
    struct cs_arena *arena;
    const struct cs_suite *suite;
    const struct cs_suite_case *cases; /* without random seeds */
    size_t count;
    struct block worst[WORST];
    size_t n_worst;
    size_t left; /* blocks that are not shown */
    const char *details;
};

/* The lower, the more important; -1: there is nothing to say. */
static int rank_of(const struct cs_suite_case *test)
{
    static const int ranks[CS_OUTCOMES] = {-1, 2, 3, 0, -1};
    if (test->is_target && test->outcome == CS_OUTCOME_FAILED) {
        return 1;
    }
    return test->golden == CS_GOLDEN_DELETED   ? 6
           : test->golden == CS_GOLDEN_UPDATED ? 4
           : test->golden == CS_GOLDEN_CREATED ? 5
                                               : ranks[test->outcome];
}

/* "a, b, c and 61 more" */
static const char *names_of(struct cs_arena *arena, const struct cs_suite_finding *finding)
{
    struct cs_text text = {0};
    size_t shown = finding->cases < CS_LEN(finding->names) ? finding->cases
                                                           : CS_LEN(finding->names);
    for (size_t i = 0; i < shown; i++) {
        cs_text_printf(&text, "%s%s", i == 0 ? "" : ", ", finding->names[i]);
    }
    if (shown < finding->cases) {
        cs_text_printf(&text, " and %zu more", finding->cases - shown);
    }
    return cs_text_keep(arena, &text);
}

/* Adds a finding to the block of its test cases. */
static void take(struct screen *screen, const struct cs_suite_finding *finding,
                 struct block *last_left)
{
    struct block *block = nullptr;
    for (size_t i = 0; i < screen->n_worst && block == nullptr; i++) {
        bool same = screen->worst[i].test == finding->test &&
                    screen->worst[i].members == finding->members;
        block = same ? &screen->worst[i] : nullptr;
    }
    if (block == nullptr && screen->n_worst == WORST) {
        bool same = last_left->test == finding->test && last_left->members == finding->members;
        screen->left += !same;
        block = last_left;
    } else if (block == nullptr) {
        block = &screen->worst[screen->n_worst++];
    }
    if (block->test != finding->test || block->members != finding->members) {
        *block = (struct block){.test = finding->test,
                                .names = names_of(screen->arena, finding),
                                .cases = finding->cases,
                                .members = finding->members};
    }
    if (finding->problem != nullptr) {
        if (block->n_problems < WORST) {
            block->problems[block->n_problems] = finding->problem;
        }
        block->n_problems++;
    }
}

static void find_worst(struct screen *screen)
{
    enum { RANKS = 7 };
    struct cs_suite_findings findings = {.arena = screen->arena};
    struct block last_left = {0};
    for (size_t i = 0; i < screen->count; i++) {
        (void)cs_findings_add(&findings, &screen->cases[i]);
    }
    for (int rank = 0; rank < RANKS; rank++) {
        for (size_t i = 0; i < findings.count; i++) {
            if (rank_of(findings.list[i].test) == rank) {
                take(screen, &findings.list[i], &last_left);
            }
        }
        for (size_t i = 0; i < screen->count; i++) {
            const struct cs_suite_case *test = &screen->cases[i];
            if (rank_of(test) == rank && test->n_problems == 0) { /* a golden file was written */
                take(screen,
                     &(struct cs_suite_finding){.test = test, .names = {test->name}, .cases = 1},
                     &last_left);
            }
        }
    }
}

/* A problem as a sentence, with names as people know them. Messages about files stay as they are:
 * they begin with a position that editors understand. */
static const char *sentence_of(const struct screen *screen, const struct cs_problem *problem)
{
    const struct cs_document document = {.arena = screen->arena};
    bool is_position = strcmp(problem->kind, "mistake") == 0 ||
                       strcmp(problem->kind, "file") == 0 || strcmp(problem->kind, "warning") == 0;
    return is_position ? problem->sentence
           : cs_problem_says_id(problem) && strcmp(problem->kind, "action") != 0
               ? cs_doc_without_types(&document, problem->sentence)
               : cs_doc_sentence(&document, cs_doc_without_types(&document, problem->sentence));
}

/* Its name, and its first `most` problems. */
static void print_block(struct cs_paper *paper, const struct screen *screen,
                        const struct block *block, size_t most)
{
    enum { LABEL = 9 };
    const struct cs_suite_case *test = block->test;
    bool wrote = test->outcome == CS_OUTCOME_PASSED;
    const char *name = block->cases > 1 ? block->names : wrote ? test->golden_file : test->name;
    const char *label = wrote ? cs_golden_state_text(test->golden) : cs_outcome_text(test->outcome);
    if (block->n_problems > most) {
        name = cs_arena_printf(screen->arena, "%s (%zu of %zu problems)", name, most,
                               block->n_problems);
    }
    const struct cs_cell cells[] = {{label, LABEL, CS_INK_PLAIN}, {name, 0, CS_INK_BOLD}};
    cs_paper_row(paper, 2, cells, CS_LEN(cells));
    for (size_t i = 0; i < block->n_problems && i < most; i++) {
        cs_paper_text(paper, 4, CS_INK_PLAIN, sentence_of(screen, block->problems[i]));
    }
}

static void print_notes(struct cs_paper *paper, const struct screen *screen)
{
    struct cs_text notes = {0};
    cs_text_puts(&notes, "");
    cs_suite_notes(screen->suite, true, &notes);
    if (notes.length > 0) {
        cs_paper_text(paper, 2, CS_INK_FAINT, notes.bytes);
    }
    cs_text_free(&notes);
}

/* A change of behaviour that breaks no expectation may be intended: then --update accepts it. */
static void print_update(struct cs_paper *paper, const struct screen *screen)
{
    size_t count = 0;
    for (size_t i = 0; i < screen->suite->count; i++) {
        const struct cs_suite_case *test = &screen->suite->cases[i];
        count += test->golden == CS_GOLDEN_DIFFERS && test->n_problems == 1 &&
                 strcmp(test->problems[0].kind, "golden") == 0;
    }
    if (count > 0) {
        cs_paper_text(paper, 0, CS_INK_PLAIN,
                      cs_arena_printf(screen->arena,
                                      "Only the golden file differs: %zu test case%s. If the new "
                                      "behaviour is right, add --update.",
                                      count, count == 1 ? "" : "s"));
    }
}

/* The command that repeats the first failure alone; without a failure, the one that prints more. */
static void print_command(struct cs_paper *paper, const struct screen *screen)
{
    const struct cs_suite_case *first = screen->n_worst == 0 ? nullptr : screen->worst[0].test;
    const char *command = screen->details;
    print_update(paper, screen);
    if (first != nullptr && first->n_problems > 0 && first->replay != nullptr) {
        const char *cause = first->problems[0].cause;
        if (cause != nullptr) {
            cs_paper_text(
                paper, 0, CS_INK_PLAIN,
                cs_arena_printf(screen->arena, "Initial cause of the first failure: %s", cause));
        }
        cs_paper_text(paper, 0, CS_INK_PLAIN, "Repeat the first failure with all details:");
        command = cs_arena_printf(screen->arena, "%s --details", first->replay);
    } else {
        cs_paper_text(paper, 0, CS_INK_PLAIN, "Show all details:");
    }
    cs_screen_command(paper, command, "Add --details to the same command.");
}

static void print_screen(struct cs_paper *paper, const struct screen *screen)
{
    struct cs_text verdict = {0};
    int status = screen->suite->exit_status;
    cs_suite_verdict(screen->suite, &verdict);
    cs_paper_text(paper, 0,
                  status == 0   ? CS_INK_GOOD
                  : status == 4 ? CS_INK_DOUBT
                                : CS_INK_BAD,
                  verdict.bytes);
    cs_text_free(&verdict);
    print_notes(paper, screen);
    if (screen->n_worst > 0) {
        cs_paper_gap(paper);
    }
    for (size_t i = 0; i < screen->n_worst; i++) {
        print_block(paper, screen, &screen->worst[i], WORST / screen->n_worst);
    }
    if (screen->left > 0) {
        cs_paper_text(
            paper, 2, CS_INK_PLAIN,
            cs_arena_printf(screen->arena, "and %zu more (--details lists all)", screen->left));
    }
    if (screen->n_worst > 0) {
        cs_paper_gap(paper);
    }
    print_command(paper, screen);
}

void cs_suite_screen(struct cs_paper *paper, struct cs_arena *arena, const struct cs_suite *suite,
                     const char *details)
{
    struct screen screen = {.arena = arena, .suite = suite, .details = details};
    screen.cases = cs_suite_without_seeds(arena, suite, &screen.count);
    find_worst(&screen);
    print_screen(paper, &screen);
}

void cs_suite_new_screen(struct cs_paper *paper, struct cs_arena *arena,
                         const struct cs_suite *suite, const char *command, bool lists_all)
{
    enum { MOST_PROBLEMS = 2 };
    const struct screen screen = {.arena = arena, .suite = suite};
    const size_t failed = suite->count - suite->of[CS_OUTCOME_PASSED] -
                          suite->of[CS_OUTCOME_SKIPPED];
    struct cs_text verdict = {0};
    cs_suite_verdict(suite, &verdict);
    cs_paper_text(paper, 0, failed == 0 ? CS_INK_GOOD : CS_INK_BAD, cs_text_keep(arena, &verdict));
    cs_paper_gap(paper);
    bool misses_target = false, has_finding = false;
    for (const struct cs_suite_case *test = suite->cases; test < suite->cases + suite->count;
         test++) {
        if (test->outcome == CS_OUTCOME_PASSED && !lists_all) {
            continue;
        }
        const char *name = test->is_target ? test->title : cs_file_name(test->file);
        const struct cs_cell cells[] = {
            {cs_outcome_text(test->outcome), 9,
             test->outcome == CS_OUTCOME_PASSED ? CS_INK_GOOD : CS_INK_BAD},
            {name, 0, CS_INK_PLAIN}};
        cs_paper_row(paper, 2, cells, CS_LEN(cells));
        for (size_t i = 0; i < test->n_problems; i++) {
            const struct cs_problem *problem = &test->problems[i];
            misses_target |= strcmp(problem->kind, "target") == 0 ||
                             (problem->id != nullptr &&
                              strncmp(problem->id, "target ", strlen("target ")) == 0);
            has_finding |= strcmp(problem->kind, "review") == 0;
            if (i < MOST_PROBLEMS) {
                cs_paper_text(paper, 4, CS_INK_PLAIN, sentence_of(&screen, problem));
            }
        }
        if (test->n_problems > MOST_PROBLEMS) {
            cs_paper_text(paper, 4, CS_INK_FAINT,
                          cs_arena_printf(arena, "and %zu more", test->n_problems - MOST_PROBLEMS));
        }
    }
    if (lists_all || failed > 0) {
        cs_paper_gap(paper);
    }
    if (misses_target) {
        cs_paper_text(
            paper, 0, CS_INK_PLAIN,
            "`clustersim assess` finds the changes with which a design meets its targets. "
            "To accept a miss, name its type of failure or its limit in the design's target, such "
            "as \"Accepted\": {\"Storage\": \"the reason\"}");
    }
    if (has_finding) {
        cs_paper_text(paper, 0, CS_INK_PLAIN,
                      "To accept a finding, add it to the design: \"Accepted\": {\"CHK-ID\": \"the "
                      "reason\"}");
    }
    cs_paper_text(paper, 0, CS_INK_PLAIN, "Run them in your build:");
    cs_screen_command(paper, command, "Run clustersim test with the folder and --strict.");
}
