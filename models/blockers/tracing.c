/* models/blockers/tracing.c: see tracing.h. */
#include "models/blockers/tracing.h"

#include "models/design/auxiliary.h"
#include "sim/base/map.h"

/* The subjects of the targets that tell types of failure apart. */
static const struct cs_map *typed_subjects(struct cs_arena *arena, const struct cs_design *design)
{
    struct cs_map *subjects = cs_map_new(arena, (size_t)design->n_targets);
    for (int i = 0; i < design->n_targets; i++) {
        const struct cs_service_target *target = &design->targets[i];
        bool is_typed = cs_has_typed_losses(&target->losses);
        for (int type = 0; type < CS_AFTER_TYPES; type++) {
            is_typed = is_typed || target->after[type] > 0;
        }
        cs_map_put(subjects, target->subject, is_typed);
    }
    return subjects;
}

const struct cs_tracer *cs_tracer_new(struct cs_arena *arena, const struct cs_world *w,
                                      enum cs_traced_blockers which)
{
    const struct cs_design *design = w->design;
    bool is_for_targets = which == CS_TRACE_FOR_TARGETS;
    if (which == CS_TRACE_NO_BLOCKERS ||
        (is_for_targets && (w->scenario->n_actions < 2 || design->n_targets == 0))) {
        return nullptr;
    }
    const struct {
        enum cs_part_id kind;
        int count;
        const char **subjects;
    } kinds[] = {{CS_PT_CLIENT, w->n_clients, w->names.client},
                 {CS_PT_GROUP, design->n_groups, w->names.group},
                 {CS_PT_DATABASE, design->sql.n_databases, w->names.database}};
    const struct cs_map *typed = is_for_targets ? typed_subjects(arena, design) : nullptr;
    const bool *auxiliary = cs_auxiliary_resources(arena, design);
    const int most = w->n_clients + design->n_groups + design->sql.n_databases;
    struct cs_tracer *tracer = CS_NEW(arena, struct cs_tracer);
    tracer->list = CS_NEW_ARRAY(arena, struct cs_traced, (size_t)most + 1);
    tracer->only_overlaps = is_for_targets && w->scenario->actions[0].of_hazard;
    for (size_t k = 0; k < CS_LEN(kinds); k++) {
        for (int i = 0; i < kinds[k].count; i++) {
            if (typed == nullptr || cs_map_find(typed, kinds[k].subjects[i], 0) != 0) {
                tracer->list[tracer->count++] = (struct cs_traced){kinds[k].subjects[i],
                                                                   {kinds[k].kind, i, auxiliary}};
            }
        }
    }
    return tracer->count == 0 ? nullptr : tracer;
}

static void emit(struct cs_world *w, const char *subject, const struct cs_blockers *blockers)
{
    struct cs_record record = {
        .kind = CS_KIND_BLOCKER, .subject = subject, .what = CS_NO_BLOCKER, .has_value = true};
    if (blockers->count == 0) {
        cs_because(&w->kernel, 0);
        (void)cs_tell(w, record);
    }
    for (; record.value < blockers->count; record.value++) {
        const struct cs_blocker *it = &blockers->list[record.value];
        record.what = cs_blocker_types[it->reason].name;
        record.object = it->part;
        record.to = it->other;
        record.from = it->fault == CS_NONE ? nullptr : w->names.action[it->fault];
        cs_because(&w->kernel, it->cause);
        (void)cs_tell(w, record);
    }
}

static void update_all(struct cs_world *w)
{
    const uint64_t cause = w->kernel.state->cause;
    bool is_any_blocked = false;
    for (int i = 0; i < w->tracer->count; i++) {
        const struct cs_traced *it = &w->tracer->list[i];
        bool may_be_blocked = it->service.kind != CS_PT_CLIENT ||
                              w->client_runs[it->service.place].lacks != 0 ||
                              w->blockers[i].count > 0;
        if (may_be_blocked && cs_blockers_update(w, it->service, &w->blockers[i])) {
            emit(w, it->subject, &w->blockers[i]);
        }
        is_any_blocked = is_any_blocked || w->blockers[i].count > 0;
    }
    cs_because(&w->kernel, cause);
    w->g->blockers_seen = w->kernel.state->seq;
    w->g->failures_overlap = is_any_blocked || w->g->n_active > 0;
}

void cs_tracer_before(struct cs_world *w, const struct cs_due_event *event)
{
    if (event->cast == CS_CAST_HAZARD && event->trigger == CS_HAZARD_ON_STRIKE &&
        w->tracer->only_overlaps) {
        update_all(w);
    }
}

/* Only the end of an instant counts, and only one with a record: an eager run has further ones. */
void cs_tracer_look(struct cs_world *w)
{
    if ((!w->tracer->only_overlaps || w->g->failures_overlap) &&
        w->kernel.state->seq != w->g->blockers_seen &&
        cs_queue_next(w->kernel.queue) > cs_world_now(w)) {
        update_all(w);
    }
}
