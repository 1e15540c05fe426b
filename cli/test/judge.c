/* See judge.h. */
#include "cli/test/judge.h"

#include <inttypes.h>
#include <string.h>

#include "reports/document/document.h"
#include "reports/story/explain.h"
#include "study/repeat.h"

constexpr int CAUSES = 8; /* steps that a problem lists */

struct cs_problem *cs_case_add_problem(struct cs_running *run, const char *kind,
                                       const char *sentence)
{
    struct cs_suite_case *result = run->result;
    if (result->n_problems == run->room) {
        size_t room = run->room == 0 ? 8 : 2 * run->room;
        struct cs_problem *bigger = CS_NEW_ARRAY(run->arena, struct cs_problem, room);
        if (run->room > 0) {
            memcpy(bigger, run->problems, run->room * sizeof *bigger);
        }
        run->problems = bigger;
        run->room = room;
        result->problems = bigger;
    }
    struct cs_problem *problem = &run->problems[result->n_problems++];
    *problem = (struct cs_problem){.kind = kind, .sentence = sentence, .file = run->planned->file};
    return problem;
}

void cs_case_fail(struct cs_running *run, enum cs_outcome outcome, int exit_status)
{
    run->result->outcome = outcome;
    run->result->exit_status = exit_status;
}

void cs_case_warn(struct cs_running *run, const char *warning)
{
    struct cs_suite_case *result = run->result;
    if (run->rules->strict) {
        (void)cs_case_add_problem(run, "warning", warning);
    }
    const char **list = CS_NEW_ARRAY(run->arena, const char *, result->n_warnings + 1);
    for (size_t i = 0; i < result->n_warnings; i++) {
        list[i] = result->warnings[i];
    }
    list[result->n_warnings++] = warning;
    result->warnings = list;
}

const char *cs_warning_of_verdict(struct cs_arena *arena, const struct cs_scenario *scenario,
                                  const struct cs_judgement *judgement, size_t place)
{
    const struct cs_expect_verdict *verdict = &judgement->expectations[place];
    bool known = scenario != nullptr && place < (size_t)scenario->n_expectations;
    uint32_t line = known ? scenario->expectations[place].line : 0;
    bool untested = verdict->verdict == CS_VERDICT_NOT_EXERCISED && line > 0;
    if (verdict->warning == nullptr && !untested) {
        return nullptr;
    }
    const char *message = verdict->warning == nullptr
                              ? cs_arena_printf(arena,
                                                "%s. Add such a failure, or remove the target.",
                                                verdict->sentence)
                              : verdict->warning;
    return line > 0 ? cs_arena_printf(arena, "%s:%u: %s", scenario->file, (unsigned)line, message)
           : known  ? cs_arena_printf(arena, "%s: %s", scenario->file, message)
                    : message;
}

static bool is_repair(const struct cs_running *run, const struct cs_record *root)
{
    return root->kind == CS_KIND_REPAIR ||
           (root->kind == CS_KIND_ACTION &&
            (cs_is_repair(root->what) ||
             (root < run->story->end && root[1].kind == CS_KIND_REPAIR)));
}

/* "Cluster1 loses power (00:10:00)"; NULL: the failure was only noticed at a repair. */
static const char *initial_cause(const struct cs_running *run, const struct cs_record *record)
{
    const struct cs_record *root = cs_story_root(run->story, record);
    struct cs_text text = {0};
    if (cs_story_is_setup(run->story, root) || root == run->story->end || is_repair(run, root)) {
        return nullptr;
    }
    cs_action_words_alone(run->story, root, &text);
    cs_text_puts(&text, " (");
    cs_doc_clock(root->t_us, &text);
    cs_text_puts(&text, ")");
    return cs_text_keep(run->arena, &text);
}

void cs_case_add_causes(struct cs_running *run, struct cs_problem *problem, uint64_t seq)
{
    const struct cs_record *record = seq == 0 ? nullptr : cs_trace_find(run->trace, seq);
    if (record != nullptr) {
        problem->causes = cs_suite_causes(run->story, record, CAUSES, &problem->n_causes);
        problem->cause = initial_cause(run, record);
    }
}

static struct cs_expected result_of(const struct cs_expect_verdict *verdict)
{
    return (struct cs_expected){.id = verdict->id,
                                .clause = verdict->expected,
                                .runs = 1,
                                .passed = verdict->verdict == CS_VERDICT_PASS ||
                                          verdict->fail_expected,
                                .undecided = verdict->verdict == CS_VERDICT_UNDECIDED,
                                .measured = verdict->took >= 0,
                                .least = verdict->took,
                                .most = verdict->took};
}

static void judge_expectation(struct cs_running *run, const struct cs_expect_verdict *verdict,
                              size_t place)
{
    const struct cs_scenario *scenario = run->scenario;
    run->result->expectations += verdict->verdict == CS_VERDICT_PASS;
    if (verdict->fail_expected) {
        run->result->accepted[run->result->n_accepted++] = cs_arena_strdup(run->arena,
                                                                           verdict->sentence);
    }
    if (verdict->verdict == CS_VERDICT_PASS || verdict->fail_expected) {
        return;
    }
    bool undecided = verdict->verdict != CS_VERDICT_FAIL;
    struct cs_problem *problem = cs_case_add_problem(
        run, undecided ? "undecided" : "expectation",
        verdict->sentence == nullptr ? verdict->expected : verdict->sentence);
    problem->id = verdict->id;
    problem->counts_runs = verdict->verdict != verdict->of_run;
    if (place < (size_t)scenario->n_expectations) {
        problem->line = scenario->expectations[place].line;
    }
    if (verdict->of_run == CS_VERDICT_FAIL) {
        cs_case_add_causes(run, problem, cs_explain_decisive(run->story, verdict));
    }
}

static void judge_rule(struct cs_running *run, const struct cs_rule_verdict *verdict)
{
    bool holds = verdict->verdict == CS_VERDICT_PASS ||
                 (verdict->verdict == CS_VERDICT_FAIL && verdict->fail_expected);
    run->result->rules += holds;
    if (verdict->verdict != CS_VERDICT_FAIL || verdict->fail_expected) {
        return;
    }
    char clock[48];
    const char *sentence = verdict->sentence == nullptr ? "the rule failed" : verdict->sentence;
    (void)cs_clock_text(verdict->failed_t_us, clock, sizeof clock);
    bool has_clock = strstr(sentence, clock) != nullptr;
    struct cs_problem *problem = cs_case_add_problem(
        run, "rule",
        cs_arena_printf(run->arena, "%s: %s%s%s [%s]", verdict->rule->title, sentence,
                        has_clock ? "" : " at ", has_clock ? "" : clock, verdict->rule->source));
    problem->id = verdict->rule->id;
    cs_case_add_causes(run, problem, verdict->failed_seq);
}

static void judge_action(struct cs_running *run, const struct cs_no_effect_finding *finding)
{
    const char *id = cs_story_name(finding->record->subject);
    struct cs_problem *problem = cs_case_add_problem(run, "action", finding->sentence);
    problem->id = id;
    for (int i = 0; i < run->scenario->n_actions; i++) {
        if (strcmp(run->scenario->actions[i].id, id) == 0) {
            problem->line = run->scenario->actions[i].line;
        }
    }
    cs_case_add_causes(run, problem, finding->record->seq);
}

/* An idle cluster passes many rules: that alone proves nothing. */
static bool checks_nothing(const struct cs_running *run)
{
    return run->scenario->n_expectations == 0 &&
           (run->scenario->n_actions == 0 || run->result->rules == 0);
}

/* Whether there are targets, and none of them nor any other expectation was tested. */
static bool is_untested(const struct cs_judgement *judgement)
{
    size_t count = 0;
    for (size_t i = 0; i < judgement->expectation_count; i++) {
        count += judgement->expectations[i].verdict == CS_VERDICT_NOT_EXERCISED;
    }
    return count > 0 && count == judgement->expectation_count;
}

/* Targets are judged on the repetitions that `run` makes. With --seeds, the first run makes those
 * of the scenario's own seed, and the others can only add misses. */
static const struct cs_judgement *judgement_of(const struct cs_running *run)
{
    struct cs_judgement *judgement = cs_oracle_judge(run->arena, run->trace);
    const bool has_seeds = run->rules->seeds > 0 && run->planned->has_seed;
    if (has_seeds && run->planned->seed > 1) {
        cs_oracle_allow_met_targets(judgement);
    } else if (cs_has_target(judgement)) {
        const struct cs_repetition repetition = {
            .scenario = run->scenario,
            .options = {.seed = has_seeds ? run->scenario->seed : run->result->seed,
                        .until = run->scenario->until,
                        .event_limit = run->rules->max_events},
            .count = CS_RUNS_DEFAULT,
            .scope = CS_JUDGE_TARGETS,
            .first = judgement,
            .arena = run->arena};
        (void)cs_repeat(&cs_serial_workers, &repetition);
    }
    return judgement;
}

static void list_targets(struct cs_running *run, const struct cs_judgement *judgement,
                         const char *file)
{
    struct cs_case_target *targets = CS_NEW_ARRAY(run->arena, struct cs_case_target,
                                                  judgement->expectation_count + 1);
    run->result->targets = targets;
    for (size_t i = 0; i < judgement->expectation_count; i++) {
        const struct cs_expect_verdict *it = &judgement->expectations[i];
        if (it->is_target) {
            const bool is_of_design = i < (size_t)run->scenario->n_expectations &&
                                      run->scenario->expectations[i].line == 0;
            targets[run->result->n_targets++] = (struct cs_case_target){
                cs_arena_printf(run->arena, "%s (%s)", it->expected, file),
                is_of_design ? file : nullptr, it->tested};
        }
    }
}

static void judge(struct cs_running *run, const char *design_file)
{
    const struct cs_judgement *judgement = judgement_of(run);
    run->is_regular = cs_judgement_is_regular(judgement);
    if (run->rules->require_targets) {
        list_targets(run, judgement, design_file);
    }
    struct cs_expected *expected = CS_NEW_ARRAY(run->arena, struct cs_expected,
                                                judgement->expectation_count + 1);
    bool untested = is_untested(judgement);
    run->result->accepted = CS_NEW_ARRAY(run->arena, const char *,
                                         judgement->expectation_count + 1);
    run->result->n_accepted = 0;
    for (size_t i = 0; i < judgement->expectation_count; i++) {
        const char *warning = cs_warning_of_verdict(run->arena, run->scenario, judgement, i);
        if (warning != nullptr && !untested) {
            cs_case_warn(run, warning);
        }
        if (judgement->expectations[i].verdict == CS_VERDICT_NOT_EXERCISED && !untested) {
            run->result->untested++;
        } else {
            judge_expectation(run, &judgement->expectations[i], i);
        }
        expected[i] = result_of(&judgement->expectations[i]);
    }
    if (run->planned->has_seed) {
        run->result->expected = expected;
        run->result->n_expected = judgement->expectation_count;
    }
    for (size_t i = 0; i < judgement->no_effect_count; i++) {
        judge_action(run, &judgement->no_effects[i]);
    }
    for (size_t i = 0; i < judgement->rule_count; i++) {
        judge_rule(run, &judgement->rules[i]);
    }
    if (judgement->exit_status == CS_EXIT_FAILED) {
        cs_case_fail(run, CS_OUTCOME_FAILED, CS_EXIT_FAILED);
    } else if (judgement->exit_status != CS_EXIT_HELD || untested) {
        cs_case_fail(run, CS_OUTCOME_UNDECIDED, CS_EXIT_UNDECIDED);
    } else if (checks_nothing(run)) {
        (void)cs_case_add_problem(
            run, "nothing-checked",
            "Nothing was checked: the scenario has no expectations, and no rule "
            "applies to its actions. Add \"expect\"");
        cs_case_fail(run, CS_OUTCOME_UNDECIDED, CS_EXIT_UNDECIDED);
    }
}

bool cs_case_is_too_long(struct cs_running *run)
{
    cs_time most = run->rules->max_time;
    if (most == 0 || run->scenario->until <= most) {
        return false;
    }
    char until[32];
    char limit[32];
    (void)cs_case_add_problem(
        run, "limit",
        cs_arena_printf(run->arena, "The scenario lasts %s; --max-time allows %s",
                        cs_duration_text(run->scenario->until, until, sizeof until),
                        cs_duration_text(most, limit, sizeof limit)));
    cs_case_fail(run, CS_OUTCOME_FAILED, CS_EXIT_FAILED);
    return true;
}

static void stopped_early(struct cs_running *run, const struct cs_run_summary *summary)
{
    char clock[48];
    uint64_t most = run->rules->max_events;
    bool limit = summary->events >= most;
    (void)cs_clock_text(summary->ended_at, clock, sizeof clock);
    const char *sentence =
        limit ? cs_arena_printf(run->arena,
                                "The run reached the limit of %" PRIu64 " events (--max-events) at "
                                "%s, before its expectations could be checked",
                                most, clock)
              : cs_arena_printf(run->arena,
                                "The run was stopped at %s: an endless sequence of events at the "
                                "same instant. Its expectations were not checked",
                                clock);
    struct cs_problem *problem = cs_case_add_problem(run, "limit", sentence);
    size_t last = run->trace->count;
    while (last > 0 && (run->trace->records[last - 1].kind == CS_KIND_NO_EFFECT ||
                        run->trace->records[last - 1].kind == CS_KIND_BLOCKER ||
                        run->trace->records[last - 1].kind == CS_KIND_RUN_END)) {
        last--; /* caused by the end of the run */
    }
    if (last > 0) {
        cs_case_add_causes(run, problem, run->trace->records[last - 1].seq);
    }
    cs_case_fail(run, CS_OUTCOME_FAILED, CS_EXIT_FAILED);
}

void cs_case_judge(struct cs_running *run, const struct cs_run_summary *summary,
                   const char *design_file)
{
    run->result->stopped_early = summary->end == CS_RUN_LIMIT;
    if (run->result->stopped_early) {
        stopped_early(run, summary);
    } else {
        judge(run, design_file);
    }
}
