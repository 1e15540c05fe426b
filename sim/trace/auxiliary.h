/* sim/trace/auxiliary.h: which resources a role's users can do without.
 *
 * A role is unavailable when its users cannot use it. The failure of an auxiliary resource is no
 * outage, although the cluster then reports the role as PartialOnline or Failed. Runs and campaigns
 * both ask here; the oracle has its own opinion. */
#ifndef CS_AUXILIARY_H
#define CS_AUXILIARY_H

#include <stdbool.h>
#include <string.h>

/* `type` is a resource type as Get-ClusterResourceType names it. */
static inline bool cs_is_auxiliary(const char *type)
{
    return strcmp(type, "SQL Server Agent") == 0;
}

#endif
