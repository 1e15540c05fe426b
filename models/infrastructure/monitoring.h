/* models/infrastructure/monitoring.h: monitoring that ends a hung service, or has an operator do so
 * (F37, F38). A service is a resource, with the number n_resources SQL Server outside the cluster,
 * and after that a copy of a component. */
#ifndef CS_MONITORING_H
#define CS_MONITORING_H

#include "models/state.h"

/* The number that a copy has as a service. */
static inline int cs_monitored_copy(const struct cs_world *w, int copy)
{
    return w->design->n_resources + 1 + copy;
}

/* How many services have a struct cs_monitor_run: all, or none. */
static inline int cs_monitored_services(const struct cs_world *w)
{
    return w->design->infrastructure.monitoring == CS_MONITORING_NONE
               ? 0
               : cs_monitored_copy(w, w->n_copies);
}

void cs_monitoring_reset(struct cs_world *w, uint64_t seed, uint32_t replication);

/* The service has begun to hang. Nothing comes of it in a design without monitoring. */
void cs_monitoring_watch(struct cs_world *w, int service);

/* The same for a process that serves nobody from its start. Detection takes at least a second. */
void cs_monitoring_watch_new(struct cs_world *w, int service);

void cs_monitoring_clock(struct cs_world *w, int service, uint8_t timer);

#endif
