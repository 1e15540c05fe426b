/* scenarios/src/reader/design/targets.h: "Targets" of a design and "targets" of a scenario. */
#ifndef CS_SCENARIOS_TARGETS_H
#define CS_SCENARIOS_TARGETS_H

#include "models/design/design.h"
#include "scenarios/src/reader/reader.h"
#include "sim/base/text.h"

/* The members of a target: "LongestOutage", the types of failure that may have a limit of their
 * own, "DataLoss", "DataLossAfter", "Availability", "MissedPeriods". */
enum { CS_TARGET_MEMBERS = CS_AFTER_TYPES + 4 };
extern const char *const cs_target_members[CS_TARGET_MEMBERS];

/* The least and the greatest availability that a target may ask for, in percent. */
#define CS_TARGET_SHARE_LEAST 0.0001
#define CS_TARGET_SHARE_MOST  99.9999

/* Adds to a target what its service or role has to lose: nothing if it stores no data. */
void cs_target_find_data(struct cs_arena *arena, const struct cs_design *design,
                         struct cs_service_target *target);

/* The member that a target given as a text stands for: "Availability" for "99.9%". */
const char *cs_target_member_of(const char *text);

/* The period of an availability such as "99.9% per quarter"; CS_PERIODS if its words name none. */
enum cs_period_kind cs_period_in(struct cs_arena *arena, const char *availability);

/* A name without its punctuation and capital letters: "Log-in" is "Log in". The arena's. */
const char *cs_folded_name(struct cs_arena *arena, const char *name, size_t length);

#endif
