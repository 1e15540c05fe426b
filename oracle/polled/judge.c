/* Finds the polls and the real times for each expectation, and puts it into words. */
#include "oracle/polled/judge.h"

#include <inttypes.h>
#include <string.h>

#include "oracle/polled/check.h"
#include "vocabulary/parts.h"

struct judge {
    struct cs_arena *arena;
    const struct cs_polled_request *request;
    const struct cs_record **actions; /* of the simulated run: the steps, as they are planned */
    size_t n_actions;
    bool has_one_verb; /* all steps but repairs are the same action */
};

/* ---- Words ---- */

const char *cs_polled_span(struct cs_arena *arena, cs_time span)
{
    const cs_time unit = span < 10 * CS_SECOND ? CS_SECOND / 10 : CS_SECOND;
    return cs_ow_span(arena, (span + unit / 2) / unit * unit);
}

const char *cs_polled_bounds(struct cs_arena *arena, struct cs_bounds bounds)
{
    const char *least = cs_polled_span(arena, bounds.least);
    const char *most = cs_polled_span(arena, bounds.most);
    return strcmp(least, most) == 0 ? most : cs_arena_printf(arena, "%s to %s", least, most);
}

void cs_polled_decide(const struct cs_polled_check *check, bool passes, bool fails, bool has_gap,
                      const char *found)
{
    CS_ASSERT(!passes || !fails);
    check->verdict->verdict = passes  ? CS_VERDICT_PASS
                              : fails ? CS_VERDICT_FAIL
                                      : CS_VERDICT_UNDECIDED;
    const char *why = !check->polls->is_complete ? "the record ends too early"
                      : has_gap                  ? "the polls may have missed something"
                                                 : "the polls are not exact enough to decide";
    check->verdict->found = passes || fails ? found
                            : found == nullptr
                                ? why
                                : cs_arena_printf(check->arena, "%s, but %s", found, why);
}

/* The step that a time counts from. */
struct anchor {
    size_t step; /* from 1; 0: the start */
    cs_time delay;
};

static const char *step_text(struct cs_arena *arena, size_t step)
{
    return step == 0 ? "the start" : cs_arena_printf(arena, "step %zu", step);
}

static const char *state_expected(const struct cs_polled_check *check, size_t first,
                                  struct anchor due)
{
    struct cs_arena *arena = check->arena;
    const struct cs_record *it = check->expect;
    const char *state = it->object == nullptr
                            ? cs_expect_word(it->to)
                            : cs_arena_printf(arena, "%s on %s", it->to, cs_ow_name(it->object));
    const char *span = cs_ow_span(arena, due.delay), *step = step_text(arena, due.step);
    if (check->form == WITHIN) {
        return cs_arena_printf(arena, "is %s within %s of %s", state, span, step);
    }
    if (check->form == AT) {
        return cs_arena_printf(arena, "is %s %s after %s", state, span, step);
    }
    if (check->form == AT_END) {
        return cs_arena_printf(arena, "is %s at the end", state);
    }
    return cs_arena_printf(arena, "is %s %s%s%s%s", check->form == ALWAYS ? "always" : "never",
                           state, first == 0 ? "" : " from ",
                           first == 0 ? "" : step_text(arena, first),
                           it->has_value ? cs_arena_printf(arena, " until %s after %s", span, step)
                           : first == 0  ? ""
                                         : " on");
}

static const char *amount_expected(const struct cs_polled_check *check, size_t first)
{
    struct cs_arena *arena = check->arena;
    const int64_t value = check->expect->value;
    const char *after = first == 0 ? "" : cs_arena_printf(arena, " after step %zu", first);
    if (check->form == TARGET_OUTAGE) {
        return cs_arena_printf(arena, "has no outage of more than %s (target)",
                               cs_ow_span(arena, value > 1 ? value : 0));
    }
    if (check->form == OUTAGE_AT_MOST || check->form == OUTAGE_AT_LEAST) {
        return cs_arena_printf(arena, "is unavailable for at %s %s%s",
                               check->form == OUTAGE_AT_MOST ? "most" : "least",
                               cs_ow_span(arena, value), after);
    }
    if (value == 0 && check->form != FAILOVERS_AT_LEAST) {
        return cs_arena_printf(arena, "does not fail over%s", after);
    }
    return cs_arena_printf(arena, "fails over %s %s%s",
                           check->form == FAILOVERS_EXACTLY   ? "exactly"
                           : check->form == FAILOVERS_AT_MOST ? "at most"
                                                              : "at least",
                           value == 1 ? "once" : cs_arena_printf(arena, "%" PRId64 " times", value),
                           after);
}

/* ---- Times ---- */

/* The number of the step with this subject; 0 for NULL, and if the scenario never comes to it. */
static size_t step_named(const struct judge *judge, const char *action)
{
    for (size_t i = 0; action != nullptr && i < judge->n_actions; i++) {
        if (strcmp(judge->actions[i]->subject, action) == 0) {
            return i + 1;
        }
    }
    return 0;
}

/* A time since the start of the scenario counts from the last step that is planned by then. */
static struct anchor anchor_of(const struct judge *judge, cs_time time)
{
    size_t step = 0;
    while (step < judge->n_actions && judge->actions[step]->t_us <= time) {
        step++;
    }
    return (struct anchor){step, step == 0 ? time : time - judge->actions[step - 1]->t_us};
}

/* False if the step was not performed. The drill doesn't wait for its first step, so the time
 * before that is the record's beginning. */
static bool find_time(const struct judge *judge, struct anchor anchor, struct cs_moment *time)
{
    if (anchor.step == 0) {
        const cs_time at = judge->n_actions == 0 ? anchor.delay : 0;
        *time = (struct cs_moment){at, at};
        return true;
    }
    const struct cs_polled_step *step = cs_polls_step(
        judge->request->polls, cs_ow_name(judge->actions[anchor.step - 1]->subject));
    if (step != nullptr) {
        *time = (struct cs_moment){step->at.earliest + anchor.delay,
                                   step->at.latest + anchor.delay};
    }
    return step != nullptr;
}

/* ---- One expectation ---- */

static bool is_of_state(enum cs_expect_form form)
{
    return form == WITHIN || form == AT || form == ALWAYS || form == NEVER || form == AT_END;
}

bool cs_polled_has_deadline(const struct cs_record *expect)
{
    return expect->has_value && is_of_state(cs_expect_form_named(expect->what));
}

static bool is_of_downtime(enum cs_expect_form form)
{
    return form == OUTAGE_AT_MOST || form == OUTAGE_AT_LEAST || form == TARGET_OUTAGE;
}

static bool is_of_failovers(enum cs_expect_form form)
{
    return form == FAILOVERS_EXACTLY || form == FAILOVERS_AT_LEAST || form == FAILOVERS_AT_MOST;
}

/* NULL: no probe reports on what the expectation is about. */
static const struct cs_poll_series *series_for(const struct cs_polled_check *check)
{
    const struct cs_record *it = check->expect;
    const bool is_work = cs_same_text(it->to, "working") || cs_same_text(it->to, "not working");
    if (is_of_downtime(check->form) || (is_of_state(check->form) && is_work)) {
        const struct cs_poll_series *whole = cs_polls_series(check->polls, it->subject,
                                                             CS_POLLED_SERVES);
        const bool is_of_role = check->form == TARGET_OUTAGE &&
                                cs_is_part(it->subject, CS_PT_GROUP);
        return is_of_role              ? whole
               : it->object != nullptr ? nullptr
               : whole != nullptr ? whole
                                  : cs_polls_series(check->polls, it->subject, CS_POLLED_WORKS);
    }
    const bool is_placed = it->object != nullptr && !cs_is_part(it->object, CS_PT_NODE);
    return (is_of_state(check->form) && !is_placed) || is_of_failovers(check->form)
               ? cs_polls_series(check->polls, it->subject, CS_POLLED_STATE)
               : nullptr;
}

/* A subject can have a target for each kind of failure. */
static bool is_blamed(const struct judge *judge, const struct cs_record *target)
{
    const struct cs_judgement *simulated = judge->request->judgement;
    for (size_t i = 0; i < simulated->expectation_count; i++) {
        const struct cs_expect_verdict *other = &simulated->expectations[i];
        if (other->expect != target && other->verdict != CS_VERDICT_NOT_EXERCISED &&
            cs_same_text(other->expect->what, target->what) &&
            cs_same_text(other->expect->subject, target->subject)) {
            return false;
        }
    }
    return judge->has_one_verb || cs_failure_type_named(target->to) == CS_AFTER_OTHER;
}

static void check_watched(const struct judge *judge, struct cs_polled_check *check, size_t first,
                          struct anchor due)
{
    const struct cs_polls *polls = check->polls;
    const struct cs_record *it = check->expect;
    if (!find_time(judge, (struct anchor){first, 0}, &check->start) ||
        (it->from != nullptr && first == 0)) {
        check->verdict->found = "its step was not performed";
        return;
    }
    if (check->series->count == 0) {
        check->verdict->found = "no poll has been answered";
        return;
    }
    check->due = (struct cs_moment){polls->end, polls->end};
    check->is_due_known = is_of_state(check->form) && it->has_value
                              ? find_time(judge, due, &check->due)
                              : polls->is_complete;
    check->zero = check->due.earliest - due.delay;
    check->is_hidden = first > 0 && cs_same_text(judge->actions[first - 1]->what, "HangService") &&
                       check->series->aspect == CS_POLLED_STATE;
    check->is_blamed = check->form == TARGET_OUTAGE && is_blamed(judge, it);
    if (check->form == WITHIN) {
        cs_polled_check_within(check);
    } else if (is_of_state(check->form)) {
        cs_polled_check_state(check);
    } else if (is_of_downtime(check->form)) {
        cs_polled_check_downtime(check);
    } else {
        cs_polled_check_failovers(check);
    }
}

static void judge_one(const struct judge *judge, const struct cs_expect_verdict *simulated,
                      struct cs_polled_verdict *verdict)
{
    const struct cs_record *it = simulated->expect;
    struct cs_polled_check check = {.arena = judge->arena,
                                    .polls = judge->request->polls,
                                    .expect = it,
                                    .form = cs_expect_form_named(it->what),
                                    .verdict = verdict};
    const size_t first = step_named(judge, it->from);
    const struct anchor due = it->from != nullptr ? (struct anchor){first, it->value}
                                                  : anchor_of(judge, it->value);
    check.series = series_for(&check);
    *verdict = (struct cs_polled_verdict){.expect = it,
                                          .verdict = CS_VERDICT_UNDECIDED,
                                          .expected = simulated->expected,
                                          .is_watched = check.series != nullptr,
                                          .is_target = check.form == TARGET_OUTAGE,
                                          .is_loss_target = check.form == TARGET_LOSS};
    if (is_of_state(check.form) || is_of_downtime(check.form) || is_of_failovers(check.form)) {
        verdict->expected = cs_arena_printf(judge->arena, "%s %s", cs_ow_name(it->subject),
                                            is_of_state(check.form)
                                                ? state_expected(&check, first, due)
                                                : amount_expected(&check, first));
    }
    if (check.form == VERDICT || simulated->verdict == CS_VERDICT_NOT_EXERCISED) {
        verdict->verdict = CS_VERDICT_NOT_EXERCISED;
        verdict->is_watched = true;
        verdict->found = check.form == VERDICT ? "polls can't decide a rule"
                                               : "the scenario does not test this target";
    } else if (check.series == nullptr) {
        verdict->found = "no probe watches this";
    } else {
        check_watched(judge, &check, first, due);
    }
}

/* A target that is known to be missed: one of its limits must be, and none then fails the drill. */
static void accept_miss(const struct cs_polled_judgement *all, struct cs_polled_verdict *miss)
{
    bool is_missed = false, is_open = false;
    static const enum cs_expect_form forms[] = {TARGET_OUTAGE, TARGET_LOSS};
    for (size_t k = 0; k < CS_LEN(forms) && !is_missed; k++) {
        for (struct cs_polled_verdict *it = all->list; it < all->list + all->count; it++) {
            if (cs_expect_is_limit_of(forms[k], it->expect, miss->expect)) {
                it->fail_expected = it->verdict == CS_VERDICT_FAIL;
                is_missed |= it->fail_expected;
                is_open |= it->verdict == CS_VERDICT_UNDECIDED;
                miss->is_watched |= it->is_watched;
            }
        }
    }
    miss->verdict = is_missed ? CS_VERDICT_PASS : is_open ? CS_VERDICT_UNDECIDED : CS_VERDICT_FAIL;
    miss->found = is_missed ? "it is missed" : is_open ? "the target is undecided" : "it is met";
}

/* ---- All of them ---- */

static void list_actions(struct judge *judge)
{
    const struct cs_trace *trace = judge->request->trace;
    const char *verb = nullptr;
    judge->has_one_verb = true;
    for (const struct cs_record *it = trace->records; it < trace->records + trace->count; it++) {
        if (it->kind != CS_KIND_ACTION) {
            continue;
        }
        CS_APPEND(judge->arena, judge->actions, judge->n_actions) = it;
        if (!cs_is_repair(it->what)) {
            judge->has_one_verb &= verb == nullptr || strcmp(verb, it->what) == 0;
            verb = it->what;
        }
    }
}

void cs_polled_count(struct cs_polled_judgement *all, const struct cs_polls *polls)
{
    *all = (struct cs_polled_judgement){.list = all->list, .count = all->count};
    for (const struct cs_polled_verdict *it = all->list; it < all->list + all->count; it++) {
        all->unwatched += !it->is_watched;
        all->of[it->fail_expected ? CS_VERDICT_PASS : it->verdict]++;
    }
    const bool is_open = all->of[CS_VERDICT_UNDECIDED] > 0 || all->of[CS_VERDICT_PASS] == 0 ||
                         !polls->is_complete;
    all->exit_status = all->of[CS_VERDICT_FAIL] > 0 ? 1 : is_open ? 4 : 0;
}

const struct cs_polled_judgement *cs_polled_judge(struct cs_arena *arena,
                                                  const struct cs_polled_request *request)
{
    struct judge judge = {.arena = arena, .request = request};
    struct cs_polled_judgement *all = CS_NEW(arena, struct cs_polled_judgement);
    list_actions(&judge);
    all->count = request->judgement->expectation_count;
    all->list = CS_NEW_ARRAY(arena, struct cs_polled_verdict, all->count + 1);
    for (size_t i = 0; i < all->count; i++) {
        judge_one(&judge, &request->judgement->expectations[i], &all->list[i]);
    }
    for (struct cs_polled_verdict *it = all->list; it < all->list + all->count; it++) {
        it->fail_expected |= it->verdict == CS_VERDICT_FAIL && cs_expect_is_accepted(it->expect);
    }
    for (size_t i = 0; i < all->count; i++) {
        if (cs_expect_form_named(all->list[i].expect->what) == MISSED) {
            accept_miss(all, &all->list[i]);
        }
    }
    for (struct cs_polled_verdict *it = all->list; it < all->list + all->count; it++) {
        if (!it->is_watched && request->is_watched_only) {
            it->verdict = CS_VERDICT_NOT_EXERCISED;
        }
    }
    cs_polled_count(all, request->polls);
    return all;
}
