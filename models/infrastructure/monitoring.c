/* models/infrastructure/monitoring.c: see monitoring.h. */
#include "models/infrastructure/monitoring.h"

#include "models/actions/defects.h"
#include "models/infrastructure/changes.h"
#include "models/infrastructure/supply.h"
#include "models/sql/instance.h"
#include "models/xprotect/components.h"

/* Of SQL Server outside the cluster; negative for a resource. */
static int instance_of(const struct cs_world *w, int service)
{
    return service - w->design->n_resources;
}

/* Of a service that is no copy. */
static bool is_outside(const struct cs_world *w, int service)
{
    return instance_of(w, service) >= 0;
}

/* Negative if the service is no copy. */
static int copy_of(const struct cs_world *w, int service)
{
    return service - cs_monitored_copy(w, 0);
}

static const char *name_of(const struct cs_world *w, int service)
{
    if (copy_of(w, service) >= 0) {
        return w->names.copy[copy_of(w, service)];
    }
    return is_outside(w, service) ? w->names.instance : w->names.resource[service];
}

/* It hangs, or it runs and serves nobody. */
static bool hangs(const struct cs_world *w, int service)
{
    if (copy_of(w, service) >= 0) {
        const int copy = copy_of(w, service);
        return cs_has_defect(w, cs_copy_slot(w, copy), CS_DEFECT_HANG) ||
               (cs_has_defect(w, cs_copy_slot(w, copy), CS_DEFECT_BLOCK) && cs_copy_runs(w, copy));
    }
    if (is_outside(w, service)) {
        const int instance = instance_of(w, service), machine = cs_instance_machine(w, instance);
        return cs_standalone_process(w, instance) == CS_PROC_HUNG ||
               (machine != CS_NONE &&
                cs_has_defect(w, cs_instance_slot(w, machine - w->design->n_nodes),
                              CS_DEFECT_BLOCK));
    }
    const struct cs_resource_run *run = &w->resources[service];
    return run->process == CS_PROC_HUNG ||
           (run->process == CS_PROC_WELL &&
            cs_types[w->design->resources[service].type].class == CS_CLASS_SERVICE &&
            cs_resource_has(w, service, run->place, CS_DEFECT_BLOCK));
}

void cs_monitoring_reset(struct cs_world *w, uint64_t seed, uint32_t replication)
{
    const struct cs_stream detection = cs_stream_named(seed, replication, "detection");
    const struct cs_stream response = cs_stream_named(seed, replication, "response");
    for (int i = 0, count = cs_monitored_services(w); i < count; i++) {
        uint64_t subject = copy_of(w, i) >= 0 ? w->hashes.copy[copy_of(w, i)]
                                              : cs_hash_text(name_of(w, i));
        w->monitors[i] = (struct cs_monitor_run){.detection = cs_stream_for(detection, subject),
                                                 .response = cs_stream_for(response, subject)};
    }
}

static void watch(struct cs_world *w, int service, bool is_new)
{
    if (cs_monitored_services(w) == 0) {
        return;
    }
    struct cs_monitor_run *run = &w->monitors[service];
    cs_timer_clear(w, service, CS_TIMER_RESPONSE);
    const cs_time takes = cs_infrastructure_draw(w, CS_T_MONITOR_DETECT, &run->detection);
    /* A fault that outlasts restarts would else be found again and again in one instant. */
    cs_timer_set(w, service, CS_TIMER_DETECTION, is_new && takes < CS_SECOND ? CS_SECOND : takes);
}

void cs_monitoring_watch(struct cs_world *w, int service)
{
    watch(w, service, false);
}

void cs_monitoring_watch_new(struct cs_world *w, int service)
{
    watch(w, service, true);
}

static void end_process(struct cs_world *w, int service)
{
    if (copy_of(w, service) >= 0) {
        (void)cs_tell_consequence(w, CS_V_KILL_COMPONENT, name_of(w, service), w->names.monitor);
        cs_copy_restart(w, copy_of(w, service));
        return;
    }
    uint64_t record = cs_tell_consequence(w, CS_V_KILL_SERVICE, name_of(w, service),
                                          w->names.monitor);
    if (!is_outside(w, service)) {
        w->resources[service].broken_by = record;
        cs_process_set(w, service, CS_PROC_KILLED, "killed");
        return;
    }
    cs_standalone_set(w, instance_of(w, service), CS_PROC_KILLED);
    cs_timer_set(w, service, CS_TIMER_START, 0);
}

static void start_instance(struct cs_world *w, int instance)
{
    if (cs_standalone_process(w, instance) == CS_PROC_KILLED &&
        !cs_standalone_fails_to_start(w, instance)) {
        (void)cs_tell_consequence(w, CS_V_REPAIR_SERVICE, w->names.instance, w->names.monitor);
        cs_standalone_set(w, instance, CS_PROC_WELL);
    }
}

static void detect(struct cs_world *w, int service)
{
    (void)cs_tell(w, (struct cs_record){.kind = CS_KIND_DETECT,
                                        .subject = w->names.monitor,
                                        .object = name_of(w, service),
                                        .what = "monitoring",
                                        .rule = "F37"});
    if (w->design->infrastructure.monitoring == CS_MONITORING_RESTART) {
        end_process(w, service);
        return;
    }
    cs_timer_set(w, service, CS_TIMER_RESPONSE,
                 cs_infrastructure_draw(w, CS_T_MONITOR_RESPONSE, &w->monitors[service].response));
}

void cs_monitoring_clock(struct cs_world *w, int service, uint8_t timer)
{
    if (timer == CS_TIMER_START) {
        start_instance(w, instance_of(w, service));
    } else if (!hangs(w, service)) {
        return;
    } else if (timer == CS_TIMER_DETECTION) {
        detect(w, service);
    } else {
        end_process(w, service);
    }
}
