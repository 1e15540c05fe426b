/* models/infrastructure/cold_start.c: see cold_start.h. */
#include "models/infrastructure/cold_start.h"

#include "models/actions/runbook.h"
#include "models/infrastructure/changes.h"
#include "models/infrastructure/domains.h"

static const char *name_of(const struct cs_world *w, int array)
{
    return w->design->infrastructure.mirror.present ? w->names.array[array] : w->names.target;
}

static int domain_of(const struct cs_design *design, int array)
{
    return design->infrastructure.mirror.present
               ? design->infrastructure.mirror.arrays[array].domain
               : cs_storage_domain(design);
}

void cs_arrays_reset(struct cs_world *w, uint64_t seed, uint32_t replication)
{
    if (cs_has_placed_array(w->design)) {
        w->g->array_starts = cs_world_stream(seed, replication, w->names.target, "start");
    }
}

static void begin_start(struct cs_world *w, int array)
{
    const cs_time takes = cs_infrastructure_draw(w, CS_T_ARRAY_START, &w->g->array_starts);
    w->g->is_cold[array] = takes > 0;
    if (takes == 0) {
        return;
    }
    const uint64_t cause = w->kernel.state->cause;
    (void)cs_tell(w, (struct cs_record){.kind = CS_KIND_WAIT,
                                        .subject = name_of(w, array),
                                        .what = cs_timings[CS_T_ARRAY_START].name,
                                        .rule = "F56",
                                        .value = cs_world_now(w) + takes,
                                        .has_value = true});
    cs_timer_set(w, array, CS_TIMER_BOOT, takes);
    cs_because(&w->kernel, cause);
}

bool cs_array_is_cold(struct cs_world *w, int array, int domain)
{
    if (cs_domain_is_dark(w, domain)) {
        w->g->is_cold[array] = true;
        cs_timer_clear(w, array, CS_TIMER_BOOT);
    } else if (w->g->is_cold[array] && !cs_timer_runs(w, array, CS_TIMER_BOOT)) {
        begin_start(w, array);
    }
    return w->g->is_cold[array];
}

bool cs_storage_is_starting(const struct cs_world *w)
{
    return (w->g->is_cold[0] && cs_timer_runs(w, 0, CS_TIMER_BOOT)) ||
           (w->g->is_cold[1] && cs_timer_runs(w, 1, CS_TIMER_BOOT));
}

void cs_array_has_started(struct cs_world *w, int array)
{
    w->g->is_cold[array] = false;
    cs_infrastructure_change(w, w->names.domain[domain_of(w->design, array)], CS_NONE);
    cs_task_call(w, CS_TASK_START_ROLE); /* those that have failed meanwhile */
}
