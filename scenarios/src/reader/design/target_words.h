/* Targets as people type them: "Log in=5m, storage 1h, 99.9%; Recording=data loss 0s". */
#ifndef CS_SCENARIOS_TARGET_WORDS_H
#define CS_SCENARIOS_TARGET_WORDS_H

#include "sim/base/arena.h"

/* The path of a change whose value is merged into the design's "Targets". */
#define CS_MORE_TARGETS "Targets[+]"

/* All limits of the texts as a JSON object like "Targets", which is the arena's. If there is none,
 * or one is given twice, it is NULL, and *wrong says why, without a full stop. */
const char *cs_targets_json(struct cs_arena *arena, const char *const *texts, size_t count,
                            const char **wrong);

/* The limits of a text that cs_targets_json accepts, as a change for --set; the arena's. */
const char *cs_target_change(struct cs_arena *arena, const char *text);

#endif
