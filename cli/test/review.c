#include "cli/test/review.h"

#include <string.h>

#include "cli/cli.h"
#include "cli/paths.h"
#include "cli/system/os.h"
#include "cli/test/planning.h"
#include "cli/workers.h"
#include "reports/assessment/test_case.h"
#include "scenarios/src/check/check.h"
#include "scenarios/src/reader/file.h"
#include "study/evaluation/evaluation.h"
#include "study/suite/changes.h"

/* A scenario stands for its design, with its changes and targets. */
static const struct cs_source *open_design(struct cs_arena *arena, const char *file)
{
    static const char *const idle[] = {"actions=[]", "expect=[]"};
    const struct cs_load_options options = {.regular = true};
    const struct cs_source *source = cs_source_open(arena, file, CS_SOURCE_EITHER, &options);
    return cs_source_kind(source) != CS_FILE_SCENARIO
               ? source
               : cs_source_with_options(arena, source,
                                        &(struct cs_load_options){
                                            .sets = idle, .n_sets = CS_LEN(idle), .regular = true});
}

static const char *command_for(struct cs_arena *arena, const char *start, const char *design,
                               const char *options)
{
    struct cs_text command = {};
    cs_text_puts(&command, start);
    cs_add_path(&command, cs_path_settle(arena, design));
    cs_text_puts(&command, options);
    return cs_text_keep(arena, &command);
}

/* ---- Targets ---- */

/* None if the design is refused: the review itself reports why. */
static struct cs_judged_limits limits_in(struct cs_arena *arena, const struct cs_source *source)
{
    const struct cs_scenario *scenario = cs_source_campaign(arena, source, CS_NO_CHANGES, nullptr);
    return scenario == nullptr || scenario->design->n_targets == 0
               ? (struct cs_judged_limits){}
               : cs_judged_limits_of(arena, scenario);
}

void cs_review_plan(struct cs_plan *plan, struct cs_planned review)
{
    *cs_plan_new_case(plan) = review;
    struct cs_arena *scratch = cs_arena_new(CS_MEMORY_MOST);
    const struct cs_judged_limits limits = limits_in(scratch, open_design(scratch, review.design));
    for (size_t g = 0; g < limits.count; g++) {
        const struct cs_subject *subject = &limits.subjects[limits.list[g].subject];
        struct cs_planned *it = cs_plan_new_case(plan);
        *it = review;
        it->name = cs_arena_printf(plan->arena, "%s:%s", review.name,
                                   cs_target_case_name(scratch, subject, &limits.list[g]));
        it->title = cs_target_case_title(plan->arena, subject, &limits.list[g]);
        it->is_target = true;
        it->target_limit = g;
    }
    cs_arena_free(scratch);
}

/* For a limit whose worst failure wasn't simulated. In a run, only a failure of the storage or of a
 * database destroys data. */
static const char *replay_for(struct cs_arena *arena, const struct cs_planned *planned,
                              const struct cs_evaluation *evaluation,
                              const struct cs_judged_limit *limit)
{
    if (limit->kind == CS_LIMIT_AVAILABILITY) {
        return command_for(arena, "clustersim campaign", planned->design, "");
    }
    const char *worst = evaluation->judged.limit_verdicts[planned->target_limit].all.worst;
    const struct cs_catalogue *all = cs_catalogue_of(arena, evaluation->scenario->design);
    for (const struct cs_failure *it = all->list; it < all->list + all->count; it++) {
        if (cs_same_text(it->title, worst) &&
            (it->after == CS_AFTER_STORAGE || it->after == CS_AFTER_SOFTWARE)) {
            struct cs_text fault = {};
            cs_add_option(&fault, "fault", it->fault.name);
            return command_for(arena, "clustersim run", planned->design,
                               cs_text_keep(arena, &fault));
        }
    }
    return command_for(arena, "clustersim weak-points", planned->design, " --single-only");
}

/* The result is the plan's. */
static const struct cs_suite_case *result_of(struct cs_plan *plan, struct cs_arena *scratch,
                                             const struct cs_planned *planned,
                                             const struct cs_judged_limits *limits,
                                             const struct cs_evaluation *evaluation)
{
    struct cs_suite_case *result = CS_NEW(plan->arena, struct cs_suite_case);
    *result = cs_case_skipped(planned, nullptr);
    const struct cs_judged_limit *limit = &limits->list[planned->target_limit];
    const char *file = cs_path_settle(scratch, planned->design);
    cs_target_case_judge(
        scratch,
        &(struct cs_judged_target){
            file, cs_is_degraded(evaluation->scenario->design) ? " --repaired" : "",
            &limits->subjects[limit->subject], limit,
            &evaluation->judged.limit_verdicts[planned->target_limit],
            evaluation->causes == nullptr ? nullptr : &evaluation->causes[limit->subject],
            replay_for(scratch, planned, evaluation, limit)},
        result);
    result->exit_status = result->outcome == CS_OUTCOME_FAILED      ? CS_EXIT_FAILED
                          : result->outcome == CS_OUTCOME_UNDECIDED ? CS_EXIT_UNDECIDED
                                                                    : CS_EXIT_HELD;
    struct cs_case_target target = {
        .text = cs_arena_printf(scratch, "the target \"%s\" is met (%s)", planned->title, file),
        .design = file,
        .is_tested = result->outcome != CS_OUTCOME_SKIPPED};
    result->targets = &target;
    result->n_targets = 1;
    cs_case_keep(plan->arena, result);
    return result;
}

/* Judges the targets of the design of `first`, from that test case on. */
static bool judge_design(struct cs_plan *plan, struct cs_planned *first, unsigned threads)
{
    struct cs_arena *scratch = cs_arena_new(CS_MEMORY_MOST);
    const struct cs_source *source = open_design(scratch, first->design);
    const struct cs_workers workers = cs_pool_workers(threads);
    const struct cs_evaluator evaluator = {limits_in(scratch, source),
                                           cs_plan_for_years(CS_FIRST_YEARS, 1, workers), true};
    const size_t count = evaluator.target_limits.count;
    const struct cs_evaluation *evaluation = count == 0 ? nullptr
                                                        : cs_evaluate_fully(scratch, &evaluator,
                                                                            source, CS_NO_CHANGES,
                                                                            true, false, &workers);
    for (struct cs_planned *it = first; evaluation != nullptr && it < plan->cases + plan->count;
         it++) {
        if (it->is_target && it->target_limit < count && strcmp(it->design, first->design) == 0) {
            it->judged = result_of(plan, scratch, it, &evaluator.target_limits, evaluation);
        }
    }
    cs_arena_free(scratch);
    return evaluation != nullptr || count == 0;
}

bool cs_review_judge_targets(struct cs_plan *plan, unsigned threads)
{
    bool is_whole = true;
    for (struct cs_planned *it = plan->cases; is_whole && it < plan->cases + plan->count; it++) {
        is_whole = !it->is_target || it->judged != nullptr || judge_design(plan, it, threads);
    }
    return is_whole;
}

/* ---- Findings ---- */

static void add_findings(struct cs_running *run, const struct cs_review *found)
{
    for (size_t i = 0; i < found->n_findings; i++) {
        const struct cs_finding *finding = found->sorted[i];
        const struct cs_check *check = &cs_checks[finding->check];
        if (check->severity != CS_SEVERITY_ADVICE) {
            struct cs_problem *problem = cs_case_add_problem(
                run, "review",
                cs_arena_printf(run->arena, "%s %s: %s. %s",
                                check->severity == CS_SEVERITY_ERROR ? "Error" : "Warning",
                                check->id, finding->found, check->what_to_do));
            problem->id = check->id;
            problem->file = finding->file;
            problem->line = finding->line;
            cs_case_fail(run, CS_OUTCOME_FAILED, CS_EXIT_FAILED);
        }
    }
}

/* ---- Tests that the suite lacks ---- */

/* A file that can't be read is an error of its own test case. */
static const char *missing_fault(struct cs_arena *arena, const struct cs_tested *tested,
                                 const struct cs_design_test *test, const char *path)
{
    struct cs_text bytes = {};
    struct cs_diags ignored;
    cs_diags_init(&ignored, arena);
    struct cs_json *json = cs_json_new(arena);
    const cJSON *root = cs_file_read_regular(path, CS_JSON_BYTES, &bytes) != nullptr
                            ? nullptr
                            : cs_json_read(json, path, bytes.bytes, bytes.length, 1, &ignored);
    const char *fault = root == nullptr ? nullptr
                                        : cs_test_missing_fault(arena, tested, test, root);
    cs_json_free(json);
    cs_text_free(&bytes);
    return fault;
}

/* The design or the fault that the file of a test doesn't have; NULL. */
static const char *what_it_lacks(const struct cs_running *run, const struct cs_tested *tested,
                                 const struct cs_design_test *test, const char *path)
{
    const struct cs_peek peek = cs_file_peek(run->arena, path);
    const char *own = cs_plan_design(run->arena, path, peek.design), *design = run->planned->design;
    return peek.kind == CS_FILE_SCENARIO && (own == nullptr || !cs_os_is_same(own, design))
               ? cs_path_settle(run->arena, design)
               : missing_fault(run->arena, tested, test, path);
}

static void tell_left_out(struct cs_running *run)
{
    const struct cs_left_out_tests all = run->planned->left_out;
    struct cs_text text = {};
    for (size_t i = 0; i < all.count; i++) {
        cs_text_printf(&text, "%sThe test %s is left out, for this reason: \"%s\".",
                       i > 0 ? " " : "", all.names[i], all.reasons[i]);
    }
    run->result->n_left_out = all.count;
    run->result->finding = all.count > 0 ? cs_text_keep(run->arena, &text) : nullptr;
}

static void add_missing(struct cs_running *run, const char *folder, struct cs_text *names,
                        size_t count)
{
    struct cs_text command = {};
    cs_text_puts(&command, "clustersim init suite");
    cs_add_path(&command, folder);
    cs_add_option(&command, "design", cs_path_settle(run->arena, run->planned->design));
    (void)cs_case_add_problem(
        run, "missing-test",
        cs_arena_printf(run->arena,
                        "The design needs %s that the suite lacks: %s. To add %s, run `%s`, and "
                        "follow its advice. To do "
                        "without a test, name it under \"leftOut\" in %s",
                        count == 1 ? "a test" : cs_arena_printf(run->arena, "%zu tests", count),
                        names->bytes, count == 1 ? "it" : "them",
                        cs_text_keep(run->arena, &command), run->planned->file));
    if (run->result->outcome == CS_OUTCOME_PASSED) {
        cs_case_fail(run, CS_OUTCOME_UNDECIDED, CS_EXIT_UNDECIDED);
    }
}

/* A review of the name that `init suite` gives it, beside its checksums or one of its tests, stands
 * for the whole suite. */
static void check_suite(struct cs_running *run)
{
    struct cs_arena *arena = run->arena;
    const struct cs_planned *planned = run->planned;
    const struct cs_design *design = strcmp(cs_path_base(planned->file), CS_REVIEW_FILE) != 0
                                         ? nullptr
                                         : cs_source_design(arena,
                                                            open_design(arena, planned->design),
                                                            CS_NO_CHANGES, nullptr);
    if (design == nullptr) {
        return;
    }
    const char *folder = cs_path_folder(arena, planned->file);
    const struct cs_tested *tested = cs_tested_of(arena, design);
    const struct cs_design_tests tests = cs_design_tests(arena, tested);
    bool is_generated = cs_os_type(cs_path_join(arena, folder, CS_CHECKSUMS_FILE)) == CS_OS_FILE;
    struct cs_text names = {};
    size_t count = 0;
    for (const struct cs_design_test *it = tests.list; it < tests.list + tests.count; it++) {
        const char *path = cs_path_join(arena, folder, cs_arena_printf(arena, "%s.json", it->name));
        const bool is_there = cs_os_type(path) == CS_OS_FILE;
        const char *fault = is_there ? what_it_lacks(run, tested, it, path) : nullptr;
        is_generated |= is_there;
        if ((!is_there || fault != nullptr) && !cs_is_left_out(planned->left_out, it->name)) {
            cs_text_printf(&names, "%s%s%s%s", count++ > 0 ? ", " : "", it->name,
                           is_there ? " with " : "", is_there ? fault : "");
        }
    }
    if (is_generated && count > 0) {
        add_missing(run, folder, &names, count);
    }
    cs_text_free(&names);
}

bool cs_review_run(struct cs_running *run, struct cs_diags *diags)
{
    const struct cs_planned *planned = run->planned;
    const struct cs_review *found = cs_review_load(
        run->arena, planned->design,
        &(struct cs_load_options){.regular = true, .today = run->rules->today}, diags);
    run->result->replay = command_for(run->arena, "clustersim check", planned->design, " --strict");
    if (found == nullptr) {
        return false;
    }
    add_findings(run, found);
    check_suite(run);
    tell_left_out(run);
    if (run->result->outcome == CS_OUTCOME_UNDECIDED) {
        run->result->replay = command_for(run->arena, "clustersim test", planned->file, "");
    }
    return true;
}
