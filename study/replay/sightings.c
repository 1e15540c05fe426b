/* study/replay/sightings.c: the milestones in the trace of a run. */
#include <string.h>

#include "language/outcome/story.h"
#include "study/replay/staging.h"

enum { MOST_SIGHTINGS = 4 * CS_COURSE_MOST_MILESTONES };

/* The cluster removes a node within this time after its last route has gone down. */
#define REGROUP (5 * CS_SECOND)

struct watch {
    const struct cs_design *design;
    struct cs_sightings found;
    const char **owners;          /* by group */
    cs_time silent[CS_NODES_MAX]; /* when its heartbeats were last missed for too long; 0: never */
    cs_nodes unsure;              /* that have lost quorum, or wait for the witness */
    cs_time witness_failure;      /* the last one; 0: it is online */
};

static void see(struct watch *watch, enum cs_milestone_type type, const char *subject,
                const char *node, cs_time at)
{
    if (watch->found.count < MOST_SIGHTINGS && at > 0) {
        watch->found.list[watch->found.count++] = (struct cs_run_milestone){type, subject, node,
                                                                            at};
    }
}

/* The nodes in "A, B". */
static cs_nodes nodes_in(const struct cs_design *design, const char *names)
{
    cs_nodes nodes = 0;
    for (const char *at = names; at != nullptr;) {
        const char *end = strstr(at, ", ");
        size_t length = end != nullptr ? (size_t)(end - at) : strlen(at);
        for (int i = 0; i < design->n_nodes; i++) {
            const char *name = design->nodes[i].name;
            nodes |= strlen(name) == length && memcmp(name, at, length) == 0 ? (cs_nodes)1 << i : 0;
        }
        at = end != nullptr ? end + strlen(", ") : nullptr;
    }
    return nodes;
}

static void see_nodes(struct watch *watch, enum cs_milestone_type type, cs_nodes nodes, cs_time at)
{
    for (int i = 0; i < watch->design->n_nodes; i++) {
        if ((nodes >> i & 1) == 0) {
            continue;
        }
        bool was_silent = type == CS_MILESTONE_CONNECTION_LOST && at - watch->silent[i] <= REGROUP;
        see(watch, type, watch->design->nodes[i].name, nullptr, was_silent ? watch->silent[i] : at);
    }
}

static void read_view(struct watch *watch, const struct cs_record *record)
{
    cs_nodes gone = nodes_in(watch->design, record->from) & ~nodes_in(watch->design, record->to);
    see_nodes(watch, CS_MILESTONE_CONNECTION_LOST, gone, record->t_us);
    see_nodes(watch, CS_MILESTONE_NODE_REMOVED, gone, record->t_us);
}

static void read_quorum(struct watch *watch, const struct cs_record *record)
{
    const cs_nodes nodes = nodes_in(watch->design, record->object);
    if (strcmp(record->to, "lost") == 0) {
        see_nodes(watch, CS_MILESTONE_QUORUM_LOST, nodes, record->t_us);
    }
    if (strcmp(record->to, "lost") == 0 || strcmp(record->to, "pending") == 0) {
        watch->unsure |= nodes;
    } else if (strcmp(record->to, "none") != 0) {
        see_nodes(watch, CS_MILESTONE_QUORUM_SECURED, nodes & watch->unsure, record->t_us);
        watch->unsure &= ~nodes;
    }
}

static void read_service(struct watch *watch, const struct cs_record *record)
{
    const cs_nodes node = nodes_in(watch->design, cs_story_name(record->subject));
    if (strcmp(record->to, "Starting") == 0) {
        see_nodes(watch, CS_MILESTONE_SERVICE_STARTED, node, record->t_us);
    } else if (strcmp(record->to, "Stopping") == 0) {
        see_nodes(watch, CS_MILESTONE_SERVICE_STOPPING, node, record->t_us);
    } else if (strcmp(record->to, "Running") == 0) {
        see_nodes(watch, CS_MILESTONE_NODE_JOINED, node, record->t_us);
    } else if (strcmp(record->to, "Stopped") == 0 || strcmp(record->to, "RestartWait") == 0) {
        see_nodes(watch, CS_MILESTONE_SERVICE_ENDED, node, record->t_us);
    }
}

static void see_witness(struct watch *watch, bool is_online, cs_time at)
{
    const bool was_online = watch->witness_failure == 0;
    if (is_online && !was_online) {
        see(watch, CS_MILESTONE_WITNESS_ONLINE, CS_THE_WITNESS, nullptr, at);
    } else if (!is_online && (was_online || at - watch->witness_failure > CS_WITNESS_ATTEMPT)) {
        see(watch, CS_MILESTONE_WITNESS_FAILED, CS_THE_WITNESS, nullptr, at);
    }
    watch->witness_failure = is_online ? 0 : at;
}

static void read_resource(struct watch *watch, const struct cs_record *record)
{
    const int place = cs_stage_resource(watch->design, cs_story_name(record->subject));
    const bool is_online = strcmp(record->to, "Online") == 0;
    if (place != CS_NONE && (is_online || strcmp(record->to, "Failed") == 0)) {
        const struct cs_resource *it = &watch->design->resources[place];
        see(watch, is_online ? CS_MILESTONE_RESOURCE_ONLINE : CS_MILESTONE_RESOURCE_FAILED,
            it->name, watch->owners[it->group], record->t_us);
        if (place == watch->design->witness) {
            see_witness(watch, is_online, record->t_us);
        }
    }
}

static void read_role(struct watch *watch, const struct cs_record *record)
{
    const struct cs_design *design = watch->design;
    const int group = cs_stage_group(design, cs_story_name(record->subject));
    if (group == CS_NONE) {
        return;
    }
    const char *name = design->groups[group].name;
    if (record->kind == CS_KIND_OWNER && record->to != nullptr) {
        watch->owners[group] = design->nodes[cs_stage_node(design, cs_story_name(record->to))].name;
        see(watch, CS_MILESTONE_ROLE_MOVED, name, watch->owners[group], record->t_us);
    } else if (record->kind == CS_KIND_COUNT && cs_same_text(record->to, "refused")) {
        see(watch, CS_MILESTONE_FAILOVER_REFUSED, name, nullptr, record->t_us);
    } else if (record->kind == CS_KIND_STATE && cs_same_text(record->to, "Online")) {
        see(watch, CS_MILESTONE_ROLE_ONLINE, name, watch->owners[group], record->t_us);
    } else if (record->kind == CS_KIND_STATE && cs_same_text(record->from, "Online")) {
        see(watch, CS_MILESTONE_ROLE_INTERRUPTED, name, nullptr, record->t_us);
    }
}

static void read_record(struct watch *watch, const struct cs_record *record)
{
    if (record->kind == CS_KIND_VIEW) {
        read_view(watch, record);
    } else if (record->kind == CS_KIND_QUORUM) {
        read_quorum(watch, record);
    } else if (record->kind == CS_KIND_DETECT && cs_same_text(record->what, "heartbeat")) {
        const char *const ends[] = {record->subject, record->object};
        for (size_t i = 0; i < CS_LEN(ends); i++) {
            int node = cs_stage_node(watch->design, cs_story_name(ends[i]));
            if (node != CS_NONE) {
                watch->silent[node] = record->t_us;
            }
        }
    } else if (cs_is_part(record->subject, CS_PT_GROUP)) {
        read_role(watch, record);
    } else if (record->kind == CS_KIND_STATE && cs_is_part(record->subject, CS_PT_RESOURCE)) {
        read_resource(watch, record);
    } else if (record->kind == CS_KIND_STATE && cs_is_part(record->subject, CS_PT_SERVICE)) {
        read_service(watch, record);
    }
}

struct cs_sightings cs_sightings_of(struct cs_arena *arena, const struct cs_design *design,
                                    const struct cs_trace *trace)
{
    struct watch watch = {
        .design = design,
        .found = {CS_NEW_ARRAY(arena, struct cs_run_milestone, MOST_SIGHTINGS), 0},
        .owners = CS_NEW_ARRAY(arena, const char *, (size_t)design->n_groups + 1)};
    for (size_t i = 0; i < trace->count; i++) {
        read_record(&watch, &trace->records[i]);
    }
    return watch.found;
}
