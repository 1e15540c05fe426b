#include "reports/suite/fold.h"

#include <string.h>

#include "language/language.h"

static int rank_of(enum cs_outcome outcome)
{
    static const int ranks[CS_OUTCOMES] = {[CS_OUTCOME_SKIPPED] = 0,
                                           [CS_OUTCOME_PASSED] = 1,
                                           [CS_OUTCOME_UNDECIDED] = 2,
                                           [CS_OUTCOME_FAILED] = 3,
                                           [CS_OUTCOME_ERROR] = 4};
    return ranks[outcome];
}

static void fold_expected(struct cs_expected *whole, const struct cs_expected *run)
{
    bool first = whole->measured == 0;
    whole->runs += run->runs;
    whole->passed += run->passed;
    whole->undecided += run->undecided;
    if (run->measured > 0) {
        whole->least = first || run->least < whole->least ? run->least : whole->least;
        whole->most = first || run->most > whole->most ? run->most : whole->most;
    }
    whole->measured += run->measured;
}

static bool is_same(const struct cs_problem *a, const struct cs_problem *b)
{
    return strcmp(a->kind, b->kind) == 0 && cs_same_text(a->id, b->id) &&
           (a->id != nullptr || strcmp(a->sentence, b->sentence) == 0);
}

static void add_problem(struct cs_arena *arena, struct cs_fold *fold,
                        const struct cs_problem *problem)
{
    size_t count = fold->whole.n_problems;
    for (size_t i = 0; i < count; i++) {
        if (is_same(&fold->problems[i], problem)) {
            fold->problems[i].runs++;
            return;
        }
    }
    struct cs_problem *problems = CS_NEW_ARRAY(arena, struct cs_problem, count + 1);
    for (size_t i = 0; i < count; i++) {
        problems[i] = fold->problems[i];
    }
    problems[count] = *problem;
    problems[count].runs = 1;
    fold->problems = problems;
    fold->whole.problems = problems;
    fold->whole.n_problems = count + 1;
}

static void begin(struct cs_arena *arena, struct cs_fold *fold, const struct cs_suite_case *run)
{
    fold->whole = *run;
    fold->whole.problems = nullptr;
    fold->whole.n_problems = 0;
    fold->expected = CS_NEW_ARRAY(arena, struct cs_expected, run->n_expected + 1);
    fold->whole.expected = fold->expected;
    for (size_t i = 0; i < run->n_expected; i++) {
        fold->expected[i] = run->expected[i];
    }
}

void cs_fold_add(struct cs_arena *arena, struct cs_fold *fold, const struct cs_suite_case *run)
{
    struct cs_suite_case *whole = &fold->whole;
    if (whole->runs == 0) {
        begin(arena, fold, run);
    } else {
        for (size_t i = 0; i < run->n_expected && i < whole->n_expected; i++) {
            fold_expected(&fold->expected[i], &run->expected[i]);
        }
        whole->simulated += run->simulated;
        whole->events += run->events;
        whole->took += run->took;
        bool worse = rank_of(run->outcome) > rank_of(whole->outcome);
        if (worse || (run->outcome == whole->outcome && run->exit_status > whole->exit_status)) {
            whole->outcome = run->outcome;
            whole->exit_status = run->exit_status;
            whole->replay = run->replay;
        }
    }
    whole->runs++;
    for (size_t i = 0; i < run->n_problems; i++) {
        add_problem(arena, fold, &run->problems[i]);
    }
}

static const struct cs_expected *expected_of(const struct cs_suite_case *whole,
                                             const struct cs_problem *problem)
{
    bool is_expectation = strcmp(problem->kind, "expectation") == 0 ||
                          strcmp(problem->kind, "undecided") == 0;
    for (size_t i = 0; i < whole->n_expected && is_expectation && !problem->counts_runs; i++) {
        if (cs_same_text(whole->expected[i].id, problem->id)) {
            return &whole->expected[i];
        }
    }
    return nullptr;
}

static const char *sentence_of(struct cs_arena *arena, const struct cs_suite_case *whole,
                               const struct cs_problem *problem)
{
    const struct cs_expected *expected = expected_of(whole, problem);
    if (expected != nullptr) {
        struct cs_text text = {0};
        cs_expected_text(expected, &text);
        cs_text_printf(&text, " (expected: %s)", expected->clause);
        return cs_text_keep(arena, &text);
    }
    return problem->runs == whole->runs || strcmp(problem->kind, "golden") == 0
               ? problem->sentence
               : cs_arena_printf(arena, "In %zu of %zu runs: %s", problem->runs, whole->runs,
                                 problem->sentence);
}

/* Whether the same expectation is an earlier problem: it failed in some runs and is undecided in
 * others. */
static bool is_again(const struct cs_fold *fold, size_t place, size_t kept)
{
    const struct cs_expected *expected = expected_of(&fold->whole, &fold->problems[place]);
    for (size_t i = 0; i < kept && expected != nullptr; i++) {
        if (expected_of(&fold->whole, &fold->problems[i]) == expected) {
            return true;
        }
    }
    return false;
}

struct cs_suite_case cs_fold_end(struct cs_arena *arena, struct cs_fold *fold)
{
    size_t kept = 0;
    for (size_t i = 0; i < fold->whole.n_problems && fold->whole.runs > 1; i++) {
        if (!is_again(fold, i, kept)) {
            fold->problems[kept] = fold->problems[i];
            fold->problems[kept].sentence = sentence_of(arena, &fold->whole, &fold->problems[i]);
            kept++;
        }
    }
    fold->whole.n_problems = fold->whole.runs > 1 ? kept : fold->whole.n_problems;
    return fold->whole;
}

const struct cs_suite_case *cs_suite_without_seeds(struct cs_arena *arena,
                                                   const struct cs_suite *suite, size_t *count)
{
    struct cs_fold *folds = CS_NEW_ARRAY(arena, struct cs_fold, suite->count + 1);
    struct cs_suite_case *cases = CS_NEW_ARRAY(arena, struct cs_suite_case, suite->count + 1);
    *count = 0;
    for (size_t i = 0; i < suite->count; i++) {
        const struct cs_suite_case *test = &suite->cases[i];
        size_t at = *count;
        while (test->group != nullptr && at > 0 &&
               !cs_same_text(folds[at - 1].whole.group, test->group)) {
            at--;
        }
        if (test->group == nullptr) {
            folds[(*count)++].whole = *test;
        } else if (test->outcome != CS_OUTCOME_SKIPPED) {
            at = at == 0 ? (*count)++ : at - 1;
            cs_fold_add(arena, &folds[at], test);
            folds[at].whole.name = test->group;
        }
    }
    for (size_t i = 0; i < *count; i++) {
        bool is_fold = folds[i].whole.group != nullptr;
        cases[i] = is_fold ? cs_fold_end(arena, &folds[i]) : folds[i].whole;
    }
    return cases;
}

void cs_expected_text(const struct cs_expected *expected, struct cs_text *out)
{
    const struct cs_story story = {.language = cs_language_find("en")};
    cs_text_printf(out, "%s passed in %zu of %zu runs", expected->id, expected->passed,
                   expected->runs);
    if (expected->undecided > 0) {
        cs_text_printf(out, ", undecided in %zu", expected->undecided);
    }
    if (expected->measured > 0 && expected->most > 0) {
        struct cs_text spans[2] = {{0}, {0}};
        cs_story_short_span(&story, expected->least, &spans[0]);
        cs_story_short_span(&story, expected->most, &spans[1]);
        bool same = strcmp(spans[0].bytes, spans[1].bytes) == 0;
        cs_text_printf(out, "; %s%s%s", spans[0].bytes, same ? "" : " to ",
                       same ? "" : spans[1].bytes);
        cs_text_free(&spans[0]);
        cs_text_free(&spans[1]);
    }
}
