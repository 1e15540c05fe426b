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
