#include "reports/assessment/test_case.h"
#include "reports/campaigns/periods.h"

#include "language/english/front.h"
#include "language/english/suite.h"
#include "language/numbers.h"
#include "reports/assessment/summary.h"
#include "reports/campaigns/tell.h"
#include "reports/weak_points/summary.h"

static struct cs_document words_in(struct cs_arena *arena)
{
    struct cs_cover *cover = CS_NEW(arena, struct cs_cover);
    cover->language = cs_languages[0];
    return (struct cs_document){.arena = arena, .cover = cover};
}

const char *cs_target_case_name(struct cs_arena *arena, const struct cs_subject *subject,
                                const struct cs_judged_limit *limit)
{
    const char *type = cs_failure_type_title(limit->given);
    const char *what = limit->kind == CS_LIMIT_AVAILABILITY ? "availability"
                       : limit->kind == CS_LIMIT_OUTAGE     ? (type != nullptr ? type : "outage")
                       : limit->unstored != nullptr
                           ? cs_arena_printf(arena, "lost %s", limit->unstored)
                           : "data loss";
    if (limit->is_further) {
        what = limit->kind == CS_LIMIT_AVAILABILITY
                   ? cs_arena_printf(arena, "%s per %s", what, cs_period_name(limit->rule.period))
               : limit->loss_after == 0
                   ? cs_arena_printf(arena, "%s after other failures", what)
                   : cs_arena_printf(arena, "%s after a %s", what,
                                     cs_failure_types_title(arena, limit->loss_after));
    }
    return cs_arena_printf(
        arena, "%s (%s)", cs_subject_is_whole(subject) ? subject->short_name : subject->name, what);
}

const char *cs_target_case_title(struct cs_arena *arena, const struct cs_subject *subject,
                                 const struct cs_judged_limit *limit)
{
    const struct cs_document words = words_in(arena);
    const char *text = cs_say_target_limit(&words, limit);
    const bool is_rest = limit->kind == CS_LIMIT_OUTAGE && limit->given == CS_AFTER_OTHER &&
                         limit->types != (1U << CS_AFTER_MAINTENANCE) - 1;
    return cs_arena_printf(arena, "%s: %s", subject->name,
                           is_rest ? CS_SAID(&words, CS_T_SUITE_OTHER_FAILURES, {"target", text})
                                   : text);
}

static const char *say_periods(const struct cs_document *words,
                               const struct cs_judged_target *target)
{
    const struct cs_limit_verdict *it = target->limit_verdict;
    return CS_SAID(
        words,
        cs_is_probably_missed(it)           ? CS_T_SUITE_PERIODS_UNLIKELY
        : it->result == CS_TARGET_UNDECIDED ? CS_T_SUITE_PERIODS_CLOSE
                                            : CS_T_SUITE_PERIODS,
        {"figure", cs_say_misses_against(words, target->target_limit->rule, &it->missed_periods)});
}

static const char *say_downtime(const struct cs_document *words,
                                const struct cs_judged_target *target)
{
    const struct cs_limit_verdict *it = target->limit_verdict;
    if (it->all.open_size != nullptr) {
        return CS_SAID(words, CS_T_SUITE_OPEN_SIZE, {"why", it->all.open_size});
    }
    const enum cs_fixed_text text = cs_is_probably_missed(it) ? CS_T_SUITE_DOWNTIME_UNLIKELY
                                    : it->result == CS_TARGET_UNDECIDED ? CS_T_SUITE_DOWNTIME_CLOSE
                                                                        : CS_T_SUITE_DOWNTIME;
    const double allowed = (double)target->target_limit->allowed;
    const char *figures = target->target_limit->rule.period != CS_LONG_RUN
                              ? say_periods(words, target)
                              : CS_SAID(words, text,
                                        {"span", cs_say_span(words->arena, it->value.value)},
                                        {"limit", cs_say_span(words->arena, allowed)});
    if (target->target_limit->rule.period == CS_LONG_RUN && it->missed_periods.value > 0.0) {
        figures = cs_join(words, figures, " ",
                          CS_SAID(words, CS_T_FRONT_PERIODS_LONG_RUN,
                                  {"share", cs_say_missed_share(words, target->target_limit->rule,
                                                                &it->missed_periods)}));
    }
    return target->causes->count == 0 || it->value.value == 0.0
               ? figures
               : cs_arena_printf(words->arena, "%s %s", figures,
                                 CS_SAID(words, CS_T_SUITE_LARGEST_CAUSE,
                                         {"name", target->causes->kinds->title}));
}

static const char *say_worst_case(const struct cs_document *words,
                                  const struct cs_judged_limit *limit,
                                  const struct cs_failure_verdict *it)
{
    return CS_SAID(words,
                   it->open_size != nullptr            ? CS_T_SUITE_OPEN_SIZE
                   : it->result == CS_TARGET_UNDECIDED ? CS_T_SUITE_LOSS_UNKNOWN
                   : it->is_always_out                 ? CS_T_SUITE_ALWAYS_OUT
                   : it->worst == nullptr              ? CS_T_SUITE_NO_WORST_CASE
                                                       : CS_T_SUITE_WORST_CASE,
                   {"why", it->open_size}, {"failure", it->worst == nullptr ? "" : it->worst},
                   {"span", cs_say_worst(words, limit, it)});
}

static const char *replay_of(struct cs_arena *arena, const struct cs_judged_target *target,
                             const struct cs_failure_verdict *it)
{
    return it->failure != nullptr && it->outage != nullptr
               ? cs_weak_replay_in(arena, target->file, target->options, it->failure, it->outage)
               : target->replay;
}

/* `type` is CS_AFTER_OTHER if the sentence is about the whole limit. */
static const char *say_verdict(const struct cs_document *words,
                               const struct cs_judged_target *target, enum cs_failure_type type,
                               const char *finding)
{
    const bool is_missed = cs_verdict_on(target->limit_verdict) == CS_TARGET_MISSED;
    const char *after = type == target->target_limit->given ? nullptr : cs_failure_type_title(type);
    return CS_SAID(words,
                   !is_missed         ? CS_T_SUITE_TARGET_OPEN
                   : after == nullptr ? CS_T_SUITE_TARGET_MISSED
                                      : CS_T_SUITE_TARGET_MISSED_AFTER,
                   {"name", target->subject->name},
                   {"target", cs_say_target_limit(words, target->target_limit)},
                   {"failure", after == nullptr ? "" : after}, {"text", finding});
}

/* One for each type of failure that misses the limit, the worst first. Returns their number. */
static size_t list_problems(const struct cs_document *words, const struct cs_judged_target *target,
                            const char *finding, struct cs_problem *problems)
{
    const struct cs_limit_verdict *limit_verdict = target->limit_verdict;
    const bool is_missed = limit_verdict->result == CS_TARGET_MISSED;
    size_t count = 0;
    problems[count++] = (struct cs_problem){
        .kind = is_missed ? "target" : "undecided",
        .sentence = say_verdict(words, target, limit_verdict->all.type, finding),
        .file = target->file};
    for (enum cs_failure_type type = 0; is_missed && type < CS_AFTER_TYPES; type++) {
        const struct cs_failure_verdict *it = &limit_verdict->after[type];
        if (it->result == CS_TARGET_MISSED && type != limit_verdict->all.type) {
            problems[count++] = (struct cs_problem){
                .kind = "target",
                .sentence = say_verdict(words, target, type,
                                        say_worst_case(words, target->target_limit, it)),
                .file = target->file,
                .lines = cs_arena_printf(words->arena, "%s\n",
                                         replay_of(words->arena, target, it))};
        }
    }
    if (count > 1) { /* the command of the test case stands below the last one */
        problems->lines = cs_arena_printf(words->arena, "%s\n",
                                          replay_of(words->arena, target, &limit_verdict->all));
    }
    return count;
}

void cs_target_case_judge(struct cs_arena *arena, const struct cs_judged_target *target,
                          struct cs_suite_case *result)
{
    const struct cs_document words = words_in(arena);
    const struct cs_judged_limit *limit = target->target_limit;
    const enum cs_target_result verdict = cs_verdict_on(target->limit_verdict);
    result->is_target = true;
    result->replay = replay_of(arena, target, &target->limit_verdict->all);
    if (verdict == CS_TARGET_NONE) {
        result->outcome = CS_OUTCOME_SKIPPED;
        result->skipped_because = "not tested: the design has no failure that it applies to";
        result->finding = cs_doc_fixed(&words, CS_T_SUITE_NO_SUCH_FAILURE);
        return;
    }
    result->outcome = CS_OUTCOME_PASSED;
    result->finding = limit->kind == CS_LIMIT_AVAILABILITY
                          ? say_downtime(&words, target)
                          : say_worst_case(&words, limit, &target->limit_verdict->all);
    if (verdict == CS_TARGET_MET) {
        return;
    }
    struct cs_problem *problems = CS_NEW_ARRAY(arena, struct cs_problem, CS_AFTER_TYPES + 1);
    const size_t count = list_problems(&words, target, result->finding, problems);
    if (verdict == CS_TARGET_MISSED && limit->accepted != nullptr) {
        const char *reason = CS_SAID(&words, CS_T_SUITE_MISS_ACCEPTED, {"reason", limit->accepted});
        const char *miss = cs_arena_printf(arena, "%s %s", problems->sentence, reason);
        result->finding = cs_arena_printf(arena, "%s %s", result->finding, reason);
        result->accepted = CS_COPY_ARRAY(arena, &miss, 1);
        result->n_accepted = 1;
        return;
    }
    result->problems = problems;
    result->n_problems = count;
    result->outcome = verdict == CS_TARGET_MISSED ? CS_OUTCOME_FAILED : CS_OUTCOME_UNDECIDED;
}
