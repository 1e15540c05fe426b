/* cli/init/choices.h: what the files that take the answers to `clustersim init` share. Functions
 * return NULL or what is wrong, as cs_first_take does. */
#ifndef CS_INIT_CHOICES_H
#define CS_INIT_CHOICES_H

#include "cli/init/first.h"

/* Sets `chosen` to the place of `wanted` among the `n` choices. */
const char *cs_first_choose(struct cs_arena *arena, const char *const *choices, size_t n,
                            const char *wanted, int *chosen);

const char *cs_first_count(struct cs_arena *arena, int least, int most, const char *wanted,
                           int *number);

/* "yes", "no", or "" for an option that is given. */
const char *cs_first_yes(struct cs_arena *arena, const char *wanted, bool *yes);

/* Makes `tried` the choice, if its parts fit together and each has a name of its own (answers.c).
 */
const char *cs_first_adopt(struct cs_arena *arena, struct cs_first *first,
                           const struct cs_first *tried);

/* The answers about infrastructure: choices.c. */
cs_first_take cs_first_take_detailed, cs_first_take_sites, cs_first_take_rooms, cs_first_take_racks,
    cs_first_take_hosts, cs_first_take_hypervisor, cs_first_take_hypervisor_ha,
    cs_first_take_mirror, cs_first_take_no_mirror, cs_first_take_witness_in, cs_first_take_switches,
    cs_first_take_routes, cs_first_take_control_rooms, cs_first_take_cameras,
    cs_first_take_monitoring, cs_first_take_recovery_site, cs_first_take_local_cameras;

/* Those of operations.c. */
cs_first_take cs_first_take_sql_edition, cs_first_take_domain_controllers,
    cs_first_take_support_hours;

/* How the design would get shared storage, for the end of a message. */
const char *cs_first_storage_hint(const struct cs_first *first);

#endif
