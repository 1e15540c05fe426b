/* reports/story/infrastructure_limits.h: the obstacles and risks that come from fault domains,
 * hosts, the mirror, switches and full logs. For obstacles.c and risks.c. */
#ifndef CS_STORY_INFRASTRUCTURE_LIMITS_H
#define CS_STORY_INFRASTRUCTURE_LIMITS_H

#include "reports/story/needs.h"

/* Adds to, and corrects, the obstacles that were found so far: `by_kind` has one of each kind, with
 * a `record` of NULL where there is none. The caller sets `name`. */
void cs_infrastructure_obstacles(const struct cs_needs *needs, const struct cs_outage *outage,
                                 struct cs_obstacle by_kind[CS_OBSTACLE_KINDS]);

enum { CS_INFRASTRUCTURE_RISKS = 8 };

/* Adds at most so many risks: lost redundancy of the mirror, switches, hosts and the pool, evicted
 * nodes, and recording servers without the Management Server. */
void cs_infrastructure_risks(const struct cs_story *story, struct cs_notices *found);

/* Whether Remove-ClusterNode has evicted the node; the action, or NULL. */
const struct cs_record *cs_eviction_of(const struct cs_story *story, const char *node);

#endif
