/* models/cluster/group.h: a role: its state, its owner, its moves and failovers. */
#ifndef CS_GROUP_H
#define CS_GROUP_H

#include "models/state.h"

enum cs_group_state cs_group_state(const struct cs_world *w, int group); /* by precedence (6.2) */
void cs_group_show(struct cs_world *w, int group);                       /* emits a change of it */
/* To be called when a resource of the role has changed its state, or is new. */
static inline void cs_group_is_stale(struct cs_world *w, int group)
{
    w->groups[group].stale = true;
    cs_add_place(&w->g->stale_role, group);
    cs_tell_news(w, CS_NEWS_ROLES);
}
int64_t cs_failover_threshold(const struct cs_world *w, int group);
/* Whether its owner is paused: it may be taken offline there, but is not brought online (2.5.b). */
bool cs_group_is_paused(const struct cs_world *w, int group);
void cs_group_owner_gone(struct cs_world *w, int group);
/* The node to which it would fail back; CS_NONE: it has the best that there is. */
int cs_group_best_preferred(const struct cs_world *w, uint32_t group);
/* Whether the roles that it depends on are online. */
bool cs_group_depends_are_up(const struct cs_world *w, uint32_t group);
void cs_group_own(struct cs_world *w, int group, int node, enum cs_move move);
void cs_group_move(struct cs_world *w, int group, int target, enum cs_move move);

#endif
