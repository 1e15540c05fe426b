/* models/cluster/resource.h: one clustered resource: its process, and what the cluster makes of
 * it. */
#ifndef CS_RESOURCE_H
#define CS_RESOURCE_H

#include "models/state.h"

bool cs_resource_up(const struct cs_world *w, int resource); /* Online */
bool cs_providers_up(const struct cs_world *w, int resource);
void cs_processes_end(struct cs_world *w, int node, const char *why); /* of all resources there */
void cs_resource_left_failed(struct cs_world *w,
                             int resource);                    /* until a retry, a move, a person */
int cs_resource_owner(const struct cs_world *w, int resource); /* of its role */
bool cs_resource_fits(const struct cs_world *w, int resource,
                      int node); /* an address: its subnet */
/* Updates `works` and `serves` of the resource and of those that depend on it, and records a change
 * of `serves`. `why` is the reason for the trace; with NULL, the state gives it. */
void cs_work_update(struct cs_world *w, int resource, const char *why);
void cs_work_update_all(struct cs_world *w, const char *why);

#endif
