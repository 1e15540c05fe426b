/* Classifies a run by its outcome: failover, restart, loss of quorum and so on. */
#include "reports/run/lead/course.h"

#include <string.h>

#include "language/english/pair.h"
#include "language/outcome/pair.h"
#include "outcome/lookup.h"
#include "reports/run/summary.h"
#include "reports/run/summary_harms.h"
#include "reports/story/until.h"

const char *cs_course_kind_name(enum cs_course_kind kind)
{
    static const char *const names[CS_COURSE_KINDS] = {
        "other", "no-effect",   "failover",  "restart",   "standby",    "repair",
        "limit", "quorum-lost", "unnoticed", "work-done", "work-failed"};
    return names[kind];
}

/* ---- What the cluster or the pair did ---- */

static bool is_users_role(const struct cs_story *story, const char *id)
{
    const struct cs_told *told = cs_story_entity(story, id);
    const struct cs_told *role = told != nullptr && told->is_resource && told->container != nullptr
                                     ? cs_story_entity(story, told->container)
                                     : told;
    return role != nullptr && !role->is_core_group && !cs_story_is_placeholder(story, role->id);
}

static bool is_move(const struct cs_story *story, const struct cs_record *record)
{
    if (record->kind == CS_KIND_OWNER) {
        return record->from != nullptr && record->to != nullptr &&
               strcmp(record->from, record->to) != 0 && is_users_role(story, record->subject);
    }
    return cs_pair_step_of(story, record).text == CS_T_NODE_TAKES_OVER;
}

static bool is_restart(const struct cs_story *story, const struct cs_record *record)
{
    return cs_pair_step_of(story, record).turn == CS_TURN_RESTART ||
           (record->kind == CS_KIND_COUNT && strcmp(record->what, "RestartThreshold") == 0 &&
            cs_same_text(record->to, "allowed") && is_users_role(story, record->subject));
}

static bool is_refusal(const struct cs_record *record, const struct cs_delay *limit)
{
    return limit != nullptr && record->kind == CS_KIND_COUNT &&
           cs_same_text(record->to, "refused") && strcmp(record->what, "FailoverThreshold") == 0 &&
           cs_same_text(record->subject, limit->blocker.part);
}

/* A later move of the same role replaces the earlier one. */
static void add_move(const struct cs_record **moves, size_t *count, const struct cs_record *move)
{
    size_t kept = 0;
    for (size_t i = 0; i < *count; i++) {
        moves[kept] = moves[i];
        kept += move->kind == CS_KIND_OWNER && strcmp(moves[i]->subject, move->subject) != 0;
    }
    moves[kept] = move;
    *count = kept + 1;
}

static void find_reactions(const struct cs_story *story, struct cs_run_course *course)
{
    const struct cs_outage *outage = course->outage;
    const struct cs_delay *limit = cs_delay_like(course->delays, CS_B_LIMIT);
    const struct cs_record **moves = CS_NEW_ARRAY(story->arena, const struct cs_record *,
                                                  story->n_told + 1);
    const struct cs_record *first = outage->root != nullptr ? outage->root : story->end;
    size_t count = 0;
    for (const struct cs_record *at = first; at < story->end && at->t_us <= outage->to; at++) {
        if (is_move(story, at) && count < story->n_told) {
            add_move(moves, &count, at);
        }
        course->restart = course->restart == nullptr && is_restart(story, at) ? at
                                                                              : course->restart;
        course->refusal = course->refusal == nullptr && is_refusal(at, limit) ? at
                                                                              : course->refusal;
    }
    course->moves = (struct cs_records){moves, count};
    const struct cs_record *refusal = course->refusal;
    const struct cs_record *hours = refusal == nullptr
                                        ? nullptr
                                        : cs_story_set(story, refusal->subject, "FailoverPeriod",
                                                       refusal->t_us);
    course->period_hours = hours == nullptr ? 0 : hours->value;
    const struct cs_record *cause = outage->ended == nullptr ? nullptr
                                                             : cs_story_cause(story, outage->ended);
    if (cause != nullptr && cause->kind == CS_KIND_STATE && strcmp(cause->to, "StandingIn") == 0 &&
        outage->ended->object != nullptr) {
        course->standby = cs_story_name(outage->ended->object);
    }
}

/* Roles that leave their node for the same fault are one failover. */
static size_t count_failovers(const struct cs_story *story)
{
    const struct cs_record *last = nullptr;
    size_t count = 0;
    for (const struct cs_record *at = story->begin; at < story->end; at++) {
        const struct cs_record *root = is_move(story, at) ? cs_story_root(story, at) : nullptr;
        if (root != nullptr && root->kind == CS_KIND_FAULT && root != last) {
            last = root;
            count++;
        }
    }
    return count;
}

/* ---- The kind ---- */

static bool is_planned(enum cs_situation situation)
{
    return situation == CS_SITUATION_RESTART || situation == CS_SITUATION_CONFIGURATION ||
           situation == CS_SITUATION_MAINTENANCE;
}

static bool has_failed_work(const struct cs_summary *summary, const struct cs_occasion *occasion)
{
    const struct cs_notices *notices = summary->report->notices;
    bool has = occasion->is_change_lost;
    for (size_t i = 0; i < notices->count; i++) {
        has = has || notices->list[i].kind == CS_NOTICE_UNDONE;
    }
    return has;
}

static bool is_unnoticed(const struct cs_delays *delays)
{
    static const enum cs_blocker_id unseen[] = {
        CS_B_HANG,  CS_B_PAIR_HANG,  CS_B_HANG_OUTSIDE, CS_B_SERVES_NOBODY, CS_B_STILL_ANSWERS,
        CS_B_ENDED, CS_B_RAPID_FAIL, CS_B_UNMANAGED,    CS_B_PAIR_UNWATCHED};
    for (size_t i = 0; i < delays->count; i++) {
        for (size_t k = 0; k < CS_LEN(unseen); k++) {
            if (delays->list[i].blocker.reason == unseen[k]) {
                return true;
            }
        }
    }
    return false;
}

/* Classifies an automatic recovery that nothing delayed. */
static enum cs_course_kind kind_of_recovery(const struct cs_run_course *course)
{
    const enum cs_situation situation = course->occasion.situation;
    const bool is_crash = situation == CS_SITUATION_CRASH || situation == CS_SITUATION_CRASHES;
    if (course->standby != nullptr) {
        return CS_COURSE_STANDBY;
    }
    if (course->moves.count > 0 || (situation == CS_SITUATION_CRASHES && course->failovers > 0)) {
        return CS_COURSE_FAILOVER;
    }
    return course->restart != nullptr || is_crash ? CS_COURSE_RESTART : CS_COURSE_OTHER;
}

static enum cs_course_kind kind_of(const struct cs_summary *summary,
                                   const struct cs_run_course *course)
{
    const struct cs_story *story = summary->report->story;
    const bool planned = is_planned(course->occasion.situation);
    if (planned && has_failed_work(summary, &course->occasion)) {
        return CS_COURSE_WORK_FAILED;
    }
    if (course->outage == nullptr) {
        return cs_summary_has_harm(summary) || story->is_real ? CS_COURSE_OTHER
                                                              : CS_COURSE_NO_EFFECT;
    }
    const struct cs_delays *delays = course->delays;
    const bool blocks_all = cs_delays_have(delays, CS_BLOCKS_EVERY_NODE);
    if (cs_delay_like(delays, CS_B_QUORUM) != nullptr && !blocks_all) {
        return CS_COURSE_QUORUM;
    }
    if (course->refusal != nullptr && !blocks_all) {
        return CS_COURSE_LIMIT;
    }
    if (is_unnoticed(delays)) {
        return CS_COURSE_UNNOTICED;
    }
    /* A wait for DNS records is part of a failover between subnets. */
    const bool is_undelayed = delays->count == (course->moves.count > 0 &&
                                                cs_delay_like(delays, CS_B_CACHED) != nullptr);
    if (planned) {
        return is_undelayed && !course->outage->lasts ? CS_COURSE_WORK_DONE : CS_COURSE_OTHER;
    }
    const struct cs_final own = cs_ending_of(story, course->outage);
    if (own.repair != nullptr || cs_outage_awaits_repair(story, course->served, course->outage)) {
        return CS_COURSE_REPAIR;
    }
    return own.state == CS_FINAL_RECOVERED && is_undelayed ? kind_of_recovery(course)
                                                           : CS_COURSE_OTHER;
}

/* Whether the situation caused the service's outages, as a headline with "If" claims. */
static bool is_caused_by(const struct cs_occasion *occasion, const struct cs_served *served)
{
    for (size_t i = 0; i < served->n_outages; i++) {
        if (served->outages[i].root == nullptr) {
            return false;
        }
    }
    return occasion->actions.count == 0 || occasion->situation == CS_SITUATION_CONFIGURATION ||
           served->outages[0].root >= occasion->actions.list[0];
}

struct cs_run_course cs_course_find(const struct cs_summary *summary)
{
    const struct cs_story *story = summary->report->story;
    const struct cs_summary_row *database = cs_harm_row(&summary->services, CS_HARM_TO_DATABASE);
    struct cs_run_course course = {.occasion = cs_occasion_find(story),
                                   .served = summary->services.lead,
                                   .outage = summary->outage,
                                   .failovers = count_failovers(story)};
    if (course.served == nullptr && database != nullptr) {
        course.served = database->served;
        course.outage = cs_outage_to_explain(course.served);
    }
    if (course.outage != nullptr) {
        course.delays = cs_delays_find(story, course.served, course.outage);
        find_reactions(story, &course);
        if (!is_caused_by(&course.occasion, course.served)) {
            course.occasion = (struct cs_occasion){.actions = course.occasion.actions};
        }
    }
    course.kind = kind_of(summary, &course);
    return course;
}
