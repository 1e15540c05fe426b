/* Which of a target's limits applies after a failure. */
#include "models/design/design.h"

enum cs_failure_type cs_outage_limit_type(const struct cs_service_target *target,
                                          enum cs_failure_type type)
{
    unsigned given = 0;
    for (int other = 0; other < CS_AFTER_TYPES; other++) {
        given |= target->after[other] > 0 ? 1U << other : 0;
    }
    return cs_limiting_type(given, type);
}

unsigned cs_types_limited_by(const struct cs_service_target *target, enum cs_failure_type type)
{
    unsigned types = 0;
    for (enum cs_failure_type other = 0; other < CS_AFTER_MAINTENANCE; other++) {
        types |= cs_outage_limit_type(target, other) == type ? 1U << other : 0;
    }
    return types;
}

cs_time cs_outage_limit(const struct cs_service_target *target, enum cs_failure_type type)
{
    enum cs_failure_type limiting = cs_outage_limit_type(target, type);
    return limiting == CS_AFTER_OTHER ? target->longest_outage : target->after[limiting];
}

const struct cs_loss_limit *cs_loss_limit_after(const struct cs_service_target *target,
                                                enum cs_failure_type type)
{
    const struct cs_loss_limit *all = target->losses.list, *end = all + target->losses.count;
    unsigned given = 0;
    for (const struct cs_loss_limit *it = all; it < end; it++) {
        given |= it->after;
    }
    const enum cs_failure_type limiting = cs_limiting_type(given, type);
    for (const struct cs_loss_limit *it = all; it < end; it++) {
        if (limiting == CS_AFTER_OTHER ? it->after == 0 : (it->after >> limiting & 1) != 0) {
            return it->most > 0 ? it : nullptr;
        }
    }
    return nullptr;
}

bool cs_limits_loss_after(const struct cs_service_target *target, enum cs_failure_type type)
{
    return cs_loss_limit_after(target, type) != nullptr;
}

cs_time cs_loss_allowed(const struct cs_service_target *target, enum cs_failure_type type)
{
    const struct cs_loss_limit *limit = cs_loss_limit_after(target, type);
    return limit != nullptr ? limit->most : cs_least_loss(&target->losses);
}

cs_time cs_least_loss(const struct cs_loss_limits *losses)
{
    cs_time least = 0;
    for (int i = 0; i < losses->count; i++) {
        least = i == 0 || losses->list[i].most < least ? losses->list[i].most : least;
    }
    return least;
}

bool cs_has_typed_losses(const struct cs_loss_limits *losses)
{
    return losses->count > 1 || losses->list->after != 0;
}

bool cs_are_same_losses(const struct cs_loss_limits *a, const struct cs_loss_limits *b)
{
    bool are = a->count == b->count;
    for (int i = 0; are && i < a->count; i++) {
        are = a->list[i].most == b->list[i].most && a->list[i].after == b->list[i].after;
    }
    return are;
}

bool cs_are_same_uptimes(const struct cs_uptime a[CS_PERIODS], const struct cs_uptime b[CS_PERIODS])
{
    bool are = true;
    for (int i = 0; are && i < CS_PERIODS; i++) {
        are = a[i].ppm == b[i].ppm && cs_is_same_period_rule(a[i].rule, b[i].rule);
    }
    return are;
}

int64_t cs_highest_uptime(const struct cs_service_target *target)
{
    int64_t highest = 0;
    for (int i = 0; i < CS_PERIODS; i++) {
        highest = target->uptimes[i].ppm > highest ? target->uptimes[i].ppm : highest;
    }
    return highest;
}

cs_time cs_gap_filled(const struct cs_service_target *target, enum cs_failure_type type)
{
    return type == CS_AFTER_SITE && !target->survives_site ? 0 : target->edge_storage;
}

cs_time cs_unstored_limit(const struct cs_service_target *target, enum cs_failure_type type)
{
    if (target->unstored == nullptr || !cs_limits_loss_after(target, type)) {
        return 0;
    }
    cs_time filled = cs_gap_filled(target, type);
    cs_time allowed = cs_loss_allowed(target, type);
    return allowed < CS_TIME_MAX - filled ? allowed + filled : CS_TIME_MAX;
}
