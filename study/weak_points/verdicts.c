/* Selects the verdicts that single failures decide, and names the limits that they don't. */
#include <string.h>

#include "language/english/findings.h"
#include "language/language.h"
#include "study/evaluation/failures/data_at_risk.h"
#include "study/evaluation/verdicts.h"
#include "study/weak_points/search.h"

static void judge_outages(const struct cs_weak_search *search, const struct cs_subject *asked,
                          struct cs_weak_subject *subject)
{
    for (enum cs_failure_type type = 0; type < CS_AFTER_MAINTENANCE; type++) {
        subject->verdicts[type] = cs_verdict_after(
            search->arena, search, asked, type,
            asked->target == nullptr ? 0 : cs_outage_limit(asked->target, type));
    }
}

/* Whether the limit that was given for `given` applies to any failure of the design. */
static bool is_tested(const struct cs_weak_search *search, const struct cs_subject *asked,
                      enum cs_failure_type given)
{
    size_t place = 0;
    while (strcmp(search->asked.list[place].id, asked->id) != 0) {
        place++;
    }
    bool any = false;
    for (enum cs_failure_type type = 0; type < CS_AFTER_MAINTENANCE; type++) {
        any = any || (search->subjects[place].verdicts[type].result != CS_TARGET_NONE &&
                      cs_outage_limit_type(asked->target, type) == given);
    }
    return any;
}

/* Lost recordings must not hide a gap in the recording that misses the limit, too. */
static const struct cs_failure_verdict *worst_gap(const struct cs_limit_verdict *verdict)
{
    const struct cs_failure_verdict *worst = &verdict->all;
    for (int type = 0; verdict->all.loses_recordings && type < CS_AFTER_TYPES; type++) {
        const struct cs_failure_verdict *it = &verdict->after[type];
        if (it->result == CS_TARGET_MISSED && !it->loses_recordings &&
            (worst->loses_recordings ||
             (!worst->lasts && (it->lasts || it->value > worst->value)))) {
            worst = it;
        }
    }
    return worst;
}

static struct cs_weak_loss loss_of(const struct cs_weak_search *search,
                                   const struct cs_judged_limits *limits, size_t g,
                                   const struct cs_limit_verdict *verdict)
{
    const struct cs_judged_limit *limit = &limits->list[g];
    const struct cs_subject *subject = &limits->subjects[limit->subject];
    const struct cs_failure_verdict *it = worst_gap(verdict);
    const bool is_missed = it->result == CS_TARGET_MISSED;
    const unsigned types = limit->loss_after;
    return (struct cs_weak_loss){
        .name = subject->name,
        .failure = it->worst,
        .limit = limit->allowed,
        .most = !it->lasts  ? it->value
                : is_missed ? CS_TIME_MAX
                            : it->at_most,
        .worst_server = it->outage == nullptr ? subject->name : it->outage->service->name,
        .after = types == 0 ? nullptr : cs_failure_types_title(search->arena, types),
        .unstored = limit->unstored,
        .is_missed = is_missed,
        .lasts = it->lasts && is_missed,
        .loses_recordings = verdict->all.loses_recordings,
        .has_gap = !it->loses_recordings,
        .common = verdict->all.common,
        .premise = cs_target_premise(limits, g, search->scenario->design, verdict)};
}

/* The limit as a noun phrase, if no single failure decides it; else NULL. */
static const char *say_unchecked(const struct cs_weak_search *search,
                                 const struct cs_judged_limits *limits, size_t g,
                                 enum cs_target_result result)
{
    static const enum cs_fixed_text texts[] = {[CS_TEST_YEARS] = CS_T_FINDING_AVAILABILITY,
                                               [CS_TEST_FAILURES] = CS_T_FINDING_NO_SUCH_FAILURE,
                                               [CS_TEST_MAINTENANCE] = CS_T_FINDING_MAINTENANCE,
                                               [CS_TEST_UNSTORED] = CS_T_FINDING_DATA_LOSS,
                                               [CS_TEST_BACKUPS] = CS_T_FINDING_DATA_LOSS};
    const struct cs_judged_limit *limit = &limits->list[g];
    const struct cs_subject *subject = &limits->subjects[limit->subject];
    const bool is_decided = limits->tests[g] == CS_TEST_FAILURES
                                ? limit->given == CS_AFTER_OTHER ||
                                      is_tested(search, subject, limit->given)
                                : result == CS_TARGET_MET || result == CS_TARGET_MISSED;
    const char *type = cs_failure_type_title(limit->given);
    return is_decided ? nullptr
                      : CS_FILLED(search->arena, cs_languages[0], texts[limits->tests[g]],
                                  {"name", subject->name}, {"type", type == nullptr ? "" : type});
}

static enum cs_target_result overall_verdict(const struct cs_weak_points *points)
{
    bool is_missed = points->n_missed > 0;
    for (size_t i = 0; i < points->n_losses; i++) {
        is_missed = is_missed || points->losses[i].is_missed;
    }
    return is_missed                                  ? CS_TARGET_MISSED
           : points->n_undecided > 0                  ? CS_TARGET_UNDECIDED
           : points->n_targets + points->n_losses > 0 ? CS_TARGET_MET
                                                      : CS_TARGET_NONE;
}

static const char *accepted_misses(const struct cs_weak_search *search,
                                   const struct cs_weak_points *points)
{
    const char *reason = nullptr;
    bool is_all = true;
    for (size_t i = 0; i < search->asked.count; i++) {
        const struct cs_service_target *target = search->asked.list[i].target;
        for (enum cs_failure_type type = 0; type < CS_AFTER_MAINTENANCE; type++) {
            if (search->subjects[i].verdicts[type].result == CS_TARGET_MISSED) {
                reason = cs_accepted_miss(target, type);
                is_all = is_all && reason != nullptr;
            }
        }
    }
    for (size_t i = 0; i < points->n_losses; i++) {
        if (points->losses[i].is_missed) {
            reason = points->losses[i].accepted;
            is_all = is_all && reason != nullptr;
        }
    }
    return is_all ? reason : nullptr;
}

void cs_verdicts_find(const struct cs_weak_search *search, struct cs_weak_points *points)
{
    struct cs_arena *arena = search->arena;
    const struct cs_judged_limits limits = cs_judged_limits_of(arena, search->scenario);
    const struct cs_judged judged = cs_judged_new(arena, &limits);
    const size_t room = limits.count + search->asked.count + search->asked.n_untested + 1;
    const char **unchecked = CS_NEW_ARRAY(arena, const char *, room);
    struct cs_weak_loss *losses = CS_NEW_ARRAY(arena, struct cs_weak_loss, room);
    points->untested = CS_NEW_ARRAY(arena, const char *, room);
    points->undecided = CS_NEW_ARRAY(arena, const char *, room);
    for (size_t i = 0; i < search->asked.count; i++) {
        judge_outages(search, &search->asked.list[i], &search->subjects[i]);
        bool any = false;
        const char *open = nullptr;
        size_t missed = 0; /* more than the table's if the service never works */
        for (enum cs_failure_type type = 0; type < CS_AFTER_MAINTENANCE; type++) {
            const struct cs_failure_verdict *it = &search->subjects[i].verdicts[type];
            any = any || it->result != CS_TARGET_NONE;
            open = it->result == CS_TARGET_UNDECIDED ? it->open_size : open;
            missed += it->result == CS_TARGET_MISSED ? it->n_missed_by : 0;
        }
        points->n_missed = missed > points->n_missed ? missed : points->n_missed;
        if (open != nullptr) {
            points->undecided[points->n_undecided++] = search->asked.list[i].name;
            points->why_undecided = open;
        }
        points->n_targets += any && open == nullptr ? search->asked.list[i].n_services : 0;
    }
    const struct cs_single_trial trial = {search->scenario, nullptr, false, &cs_serial_workers};
    const bool is_whole = cs_judge_by_failures(arena, &limits, trial, judged);
    CS_ASSERT(is_whole);
    for (size_t g = 0; g < limits.count; g++) {
        const char *open = say_unchecked(search, &limits, g, judged.limit_verdicts[g].result);
        if (judged.limit_verdicts[g].result == CS_TARGET_UNDECIDED) {
            points->undecided[points->n_undecided++] = limits.subjects[limits.list[g].subject].name;
            const char *why = judged.limit_verdicts[g].all.open_size;
            points->why_undecided = why != nullptr ? why : "the design gives no BackupInterval";
        } else if (open == nullptr && limits.list[g].kind == CS_LIMIT_DATA_LOSS) {
            losses[points->n_losses] = loss_of(search, &limits, g, &judged.limit_verdicts[g]);
            losses[points->n_losses++].accepted = limits.list[g].accepted;
        } else if (open != nullptr) {
            unchecked[points->n_unchecked++] = open;
            points->untested[points->n_untested] = open;
            points->n_untested += limits.tests[g] != CS_TEST_YEARS &&
                                  limits.tests[g] != CS_TEST_MAINTENANCE;
        }
    }
    for (size_t i = 0; i < search->asked.n_untested; i++) {
        unchecked[points->n_unchecked++] = search->asked.untested[i];
        points->untested[points->n_untested++] = search->asked.untested[i];
    }
    points->data_at_risk = cs_data_at_risk(arena, search);
    points->losses = losses;
    points->verdict = overall_verdict(points);
    points->accepted = accepted_misses(search, points);
    points->unchecked = unchecked;
    points->subjects = search->subjects;
    points->n_subjects = search->n_subjects;
}
