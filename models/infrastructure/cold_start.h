/* models/infrastructure/cold_start.h: an array in a fault domain serves only "StartTime" after its
 * power has returned (F56). Storage without a mirror is array 0. */
#ifndef CS_COLD_START_H
#define CS_COLD_START_H

#include "models/state.h"

void cs_arrays_reset(struct cs_world *w, uint64_t seed, uint32_t replication);

/* Follows the power of the array's domain, which may be CS_NONE. Returns whether the array lacks
 * power or is still starting. */
bool cs_array_is_cold(struct cs_world *w, int array, int domain);

/* Whether any array has power again, but doesn't serve yet. */
bool cs_storage_is_starting(const struct cs_world *w);

/* CS_TIMER_BOOT is due. */
void cs_array_has_started(struct cs_world *w, int array);

#endif
