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

/* If the target of this name is a text, makes it an object, so that it can take further limits. */
void cs_target_open(struct cs_reader *reader, struct cs_place place, cJSON *targets,
                    const char *name);

/* A limit of a target: "Log in", "Storage", "1h". That of "DataLossAfter" is "Node,Storage". */
struct cs_target_part {
    const char *service, *member, *limit;
};

/* What "Log in=5m, storage 1h, 99.9%; Recording=0s" stands for; how many limits that are. `parts`
 * has room for as many as the text has characters. */
size_t cs_target_parts(struct cs_arena *arena, const char *text, struct cs_target_part *parts);

/* Why these limits can't be given together, without a full stop; NULL if they can. */
const char *cs_target_parts_clash(struct cs_arena *arena, const struct cs_target_part *parts,
                                  size_t count);

/* The limits of the text as changes, as for --set. `changes` has the same room. */
size_t cs_target_changes(struct cs_arena *arena, const char *text, const char **changes);

#endif
