/* Lists the limits of a design, and words them. */
#include "study/evaluation/target_limits.h"

#include "language/numbers.h"
#include "study/evaluation/failures/classes.h"

constexpr int MILLION = 1000000;
constexpr int PER_TARGET = 3 * CS_AFTER_TYPES + CS_PERIODS;

static void add(struct cs_judged_limits *limits, struct cs_judged_limit limit,
                enum cs_limit_test test)
{
    limits->tests[limits->count] = test;
    limits->list[limits->count++] = limit;
}

static void add_outages(struct cs_arena *arena, const struct cs_service_target *target,
                        struct cs_judged_limit limit, struct cs_judged_limits *limits)
{
    limit.kind = CS_LIMIT_OUTAGE;
    for (int type = 0; type < CS_AFTER_TYPES; type++) {
        bool is_planned = type == CS_AFTER_MAINTENANCE;
        limit.allowed = type == CS_AFTER_OTHER ? target->longest_outage : target->after[type];
        limit.accepted = target->accepted.outage[type];
        limit.given = (enum cs_failure_type)type;
        limit.types = is_planned ? 1U << type : cs_types_limited_by(target, limit.given);
        limit.text = cs_say_span(arena, (double)limit.allowed);
        if (type != CS_AFTER_OTHER) {
            limit.text = cs_arena_printf(arena, "%s %s %s", limit.text,
                                         is_planned ? "in" : "after a",
                                         cs_failure_type_title(limit.given));
        }
        if (limit.allowed > 0) {
            add(limits, limit, is_planned ? CS_TEST_MAINTENANCE : CS_TEST_FAILURES);
        }
    }
}

static void add_uptime(struct cs_arena *arena, const struct cs_uptime *uptime, bool is_further,
                       struct cs_judged_limits *limits)
{
    add(limits,
        (struct cs_judged_limit){
            .kind = CS_LIMIT_AVAILABILITY,
            .subject = limits->n_subjects,
            .text = cs_say_availability(arena, (double)uptime->ppm / MILLION, uptime->rule),
            .allowed = (MILLION - uptime->ppm) * (CS_YEAR / MILLION),
            .is_further = is_further,
            .rule = uptime->rule,
            .accepted = uptime->accepted},
        CS_TEST_YEARS);
}

static void add_loss(struct cs_arena *arena, const struct cs_service_target *target,
                     const struct cs_loss_limit *loss, struct cs_judged_limits *limits)
{
    struct cs_judged_limit limit = {.kind = CS_LIMIT_DATA_LOSS,
                                    .subject = limits->n_subjects,
                                    .allowed = loss->most,
                                    .is_further = loss != target->losses.list,
                                    .loss_after = loss->after,
                                    .accepted = loss->accepted};
    const char *span = cs_say_span(arena, (double)limit.allowed);
    const char *after = loss->after == 0
                            ? ""
                            : cs_arena_printf(arena, " after a %s",
                                              cs_failure_types_title(arena, loss->after));
    if (target->n_databases > 0) {
        limit.text = cs_arena_printf(arena, "%s%s", span, after);
        add(limits, limit, CS_TEST_BACKUPS);
    }
    if (target->unstored != nullptr) {
        limit.text = cs_arena_printf(arena, "%s of %s%s", span, target->unstored, after);
        limit.unstored = target->unstored;
        for (enum cs_failure_type type = 0; type < CS_AFTER_MAINTENANCE; type++) {
            limit.types |= cs_loss_limit_after(target, type) == loss ? 1U << type : 0;
        }
        add(limits, limit, CS_TEST_UNSTORED);
    }
}

static void add_target(struct cs_arena *arena, const struct cs_service_target *target,
                       struct cs_judged_limits *limits)
{
    const size_t first = limits->count;
    for (int period = 0; period < CS_PERIODS; period++) {
        if (target->uptimes[period].ppm > 0) {
            add_uptime(arena, &target->uptimes[period], limits->count > first, limits);
        }
    }
    add_outages(arena, target, (struct cs_judged_limit){.subject = limits->n_subjects}, limits);
    for (int i = 0; i < target->losses.count; i++) {
        add_loss(arena, target, &target->losses.list[i], limits);
    }
}

struct cs_judged_limits cs_judged_limits_of(struct cs_arena *arena,
                                            const struct cs_scenario *scenario)
{
    const struct cs_subject_list all = cs_subjects_of(arena, scenario);
    struct cs_subject *subjects = CS_NEW_ARRAY(arena, struct cs_subject, all.count + 1);
    size_t room = all.count * PER_TARGET + 1;
    struct cs_judged_limits limits = {.list = CS_NEW_ARRAY(arena, struct cs_judged_limit, room),
                                      .tests = CS_NEW_ARRAY(arena, enum cs_limit_test, room),
                                      .subjects = subjects};
    for (size_t i = 0; i < all.count; i++) {
        size_t count = limits.count;
        if (all.list[i].target != nullptr) {
            add_target(arena, all.list[i].target, &limits);
        }
        subjects[limits.n_subjects] = all.list[i];
        limits.n_subjects += limits.count > count;
    }
    if (limits.count == 0) {
        limits.subjects = all.list;
        limits.n_subjects = all.count;
    }
    return limits;
}

struct cs_judged_limits cs_target_limits_by_service(struct cs_arena *arena,
                                                    const struct cs_design *design,
                                                    const struct cs_judged_limits *limits,
                                                    const struct cs_service_limit **origins)
{
    const struct cs_class_member *classes = cs_classes_of(arena, design);
    size_t room = 1;
    for (size_t g = 0; g < limits->count; g++) {
        room += limits->subjects[limits->list[g].subject].n_services;
    }
    struct cs_service_limit *from = CS_NEW_ARRAY(arena, struct cs_service_limit, room);
    struct cs_subject *singles = CS_NEW_ARRAY(arena, struct cs_subject, room);
    struct cs_judged_limits each = {.list = CS_NEW_ARRAY(arena, struct cs_judged_limit, room),
                                    .tests = CS_NEW_ARRAY(arena, enum cs_limit_test, room),
                                    .subjects = singles};
    for (size_t s = 0; limits->count > 0 && s < limits->n_subjects; s++) {
        for (size_t i = 0; i < limits->subjects[s].n_services; i++) {
            struct cs_subject *single = &singles[each.n_subjects];
            *single = limits->subjects[s];
            single->id = single->services[i];
            const char *simulated = cs_simulated_service(arena, design, classes, single->id);
            single->services = CS_COPY_ARRAY(arena, &simulated, 1);
            single->n_services = 1;
            for (size_t g = 0; g < limits->count; g++) {
                struct cs_judged_limit limit = limits->list[g];
                if (limit.subject == s) {
                    limit.subject = each.n_subjects;
                    from[each.count] = (struct cs_service_limit){g, single->id};
                    add(&each, limit, limits->tests[g]);
                }
            }
            each.n_subjects++;
        }
    }
    if (origins != nullptr) {
        *origins = from;
    }
    return each;
}

bool cs_target_limits_have(const struct cs_judged_limits *limits, enum cs_limit_test test)
{
    bool any = false;
    for (size_t g = 0; g < limits->count; g++) {
        any = any || limits->tests[g] == test;
    }
    return any;
}

size_t cs_tightest_subject(const struct cs_judged_limits *limits,
                           const struct cs_limit_verdict *verdicts)
{
    size_t tightest = 0;
    double most = -1.0;
    for (const struct cs_judged_limit *limit = limits->list; limit < limits->list + limits->count;
         limit++) {
        double factor = verdicts[limit - limits->list].judged_us / (double)limit->allowed;
        if (limit->kind == CS_LIMIT_AVAILABILITY && factor > most) {
            tightest = limit->subject;
            most = factor;
        }
    }
    return tightest;
}
