/* Which part of a diagram has which fault, and for how long. */
#include <string.h>

#include "reports/pictures/states.h"
#include "reports/story/lookup.h"

static const struct fault {
    const char *what;
    enum cs_fixed_text text;
    bool whole;
} faults[] = {
    {"PowerLoss", CS_T_BRIEF_NO_POWER, true},
    {"Crash", CS_T_BRIEF_CRASHED, true},
    {"Freeze", CS_T_BRIEF_FROZEN, true},
    {"HangClusterService", CS_T_BRIEF_CLUSTER_FAILED, true},
    {"KillClusterService", CS_T_BRIEF_CLUSTER_FAILED, true},
    {"FailDisk", CS_T_BRIEF_DISK_FAILED, true},
    {"CorruptVolume", CS_T_BRIEF_VOLUME_DAMAGED, true},
    {"DamageDatabase", CS_T_BRIEF_DATABASE_DAMAGED, true},
    {"FailStorage", CS_T_BRIEF_STORAGE_FAILED, true},
    {"FailController", CS_T_BRIEF_CONTROLLER_FAILED, true},
    {"FailNetwork", CS_T_BRIEF_NETWORK_FAILED, true},
    {"SplitNetwork", CS_T_BRIEF_NETWORK_SPLIT, true},
    {"LosePackets", CS_T_BRIEF_PACKETS_LOST, true},
    {"LoseOneWay", CS_T_BRIEF_ONE_WAY, true},
    {"BlockInterface", CS_T_BRIEF_BLOCKED, false},
    {"PullCable", CS_T_BRIEF_NO_CABLE, false},
    {"FailPath", CS_T_BRIEF_NO_PATH, false},
    {"FailDomain", CS_T_BRIEF_NO_POWER, true},
    {"CutLink", CS_T_BRIEF_LINK_CUT, false},
    {"CutRoute", CS_T_BRIEF_ROUTE_CUT, false},
    {"FailAdapter", CS_T_BRIEF_ADAPTER_FAILED, false},
    {"FillLog", CS_T_BRIEF_LOG_FULL, false},
    {"FillDisk", CS_T_BRIEF_DISK_FULL, false},
};

/* Whether nothing but its own repair ends the fault, and that repair ends no other. */
static bool is_paired(const struct cs_record *record)
{
    static const char *const verbs[] = {"FillLog", "FreeLog", "FillDisk", "FreeDisk"};
    bool is_it = cs_story_is(record->subject, "domain") || cs_story_is(record->subject, "switch");
    for (size_t i = 0; i < CS_LEN(verbs); i++) {
        is_it = is_it || cs_same_text(record->what, verbs[i]);
    }
    return is_it;
}

static const struct fault *fault_of(const struct cs_record *record)
{
    static const struct fault of_service = {NULL, CS_T_BRIEF_SERVICE_FAILED, true};
    static const struct fault of_instance = {NULL, CS_T_BRIEF_SERVICE_FAILED, false};
    static const struct fault other = {NULL, CS_T_BRIEF_FAILED, true};
    static const struct fault of_datastore = {NULL, CS_T_BRIEF_NO_DATASTORE, true};
    if (cs_story_is(record->from, "target") && strcmp(record->what, "PowerLoss") == 0) {
        return &of_datastore;
    }
    const struct fault *fault = cs_story_is(record->subject, "resource")   ? &of_service
                                : cs_story_is(record->subject, "instance") ? &of_instance
                                                                           : &other;
    for (size_t i = 0; i < CS_LEN(faults); i++) {
        fault = strcmp(faults[i].what, record->what) == 0 ? &faults[i] : fault;
    }
    return fault;
}

/* The part of a diagram that a fault belongs to; NULL: none. */
static const char *part_of(const struct cs_story *story, const struct cs_record *record)
{
    const char *subject = record->subject;
    if (cs_story_is(subject, "host") || cs_story_is(subject, "service")) {
        return cs_arena_printf(story->arena, "node/%s", cs_story_name(subject));
    }
    if (cs_story_is(subject, "interface") || cs_story_is(subject, "instance")) {
        return cs_story_container(story, subject);
    }
    if ((cs_story_is(subject, "disk") || cs_story_is(subject, "switch")) &&
        record->object != NULL) {
        return record->object; /* the node that lost its path, or an adapter */
    }
    bool hidden = cs_story_is(subject, "account") || cs_story_is(subject, "certificate");
    return hidden ? NULL : subject;
}

/* Whether the record ends the fault. Only a repair ends that of a network: the cluster may say Up
 * of one that loses packets. The path from one node to a disk is repaired by itself. */
static bool ends(const struct cs_record *record, const struct cs_lasting_fault *fault)
{
    static const char *const states[] = {"Running", "Online", "ONLINE", "Up"};
    if (is_paired(record) || is_paired(fault->record)) {
        return cs_is_repair_of(record, fault->record);
    }
    bool boots = record->kind == CS_KIND_STATE && cs_story_is(fault->source, "instance") &&
                 strcmp(fault->id, record->subject) == 0;
    if (strcmp(fault->source, record->subject) != 0 && !boots) {
        return false;
    }
    /* A computer's cable and its power have nothing to do with each other. */
    if (cs_story_is(record->subject, "computer") &&
        cs_same_text(fault->record->what, "PullCable") != cs_same_text(record->what, "PlugCable")) {
        return false;
    }
    if (record->kind == CS_KIND_REPAIR) {
        return !cs_story_is(record->subject, "disk") ||
               cs_same_text(record->object, fault->record->object);
    }
    bool is_well = false;
    for (size_t i = 0; record->kind == CS_KIND_STATE && i < CS_LEN(states); i++) {
        is_well = is_well || strcmp(record->to, states[i]) == 0;
    }
    return is_well && !cs_story_is(record->subject, "network");
}

/* Those that have not ended so far. */
struct open_faults {
    struct cs_lasting_fault **list;
    size_t count;
};

static void end_faults(struct open_faults *open, const struct cs_record *record)
{
    size_t kept = 0;
    for (size_t i = 0; i < open->count; i++) {
        if (ends(record, open->list[i])) {
            open->list[i]->to = record->t_us;
        } else {
            open->list[kept++] = open->list[i];
        }
    }
    open->count = kept;
}

static bool is_quorum_lost(const struct cs_record *record)
{
    return record->kind == CS_KIND_QUORUM && record->object != NULL &&
           strcmp(record->to, "lost") == 0;
}

/* Of the nodes that are left together: "N2, N3". */
static void add_lost_quorum(const struct cs_story *story, struct cs_diagram_states *states,
                            const struct cs_record *record)
{
    for (const char *name = record->object; *name != '\0'; name += strspn(name, ", ")) {
        size_t length = strcspn(name, ",");
        const char *node = cs_arena_printf(story->arena, "node/%.*s", (int)length, name);
        states->faults[states->n_faults++] = (struct cs_lasting_fault){
            node, node, record, CS_TIME_MAX, CS_T_BRIEF_NO_QUORUM, false};
        name += length;
    }
}

/* A real cluster's trace has no faults: it only shows that a node was lost. */
static bool is_node_lost(const struct cs_story *story, const struct cs_record *record)
{
    return story->is_real && record->kind == CS_KIND_STATE &&
           cs_story_is(record->subject, "node") && strcmp(record->to, "Down") == 0;
}

/* A witness share is lost with the computer that has it. */
static void add_share(const struct cs_story *story, struct cs_diagram_states *states,
                      const struct cs_record *fault)
{
    const struct cs_record *link = cs_story_is(fault->subject, "computer")
                                       ? cs_next_link(story, NULL, NULL, "stored-on",
                                                      fault->subject)
                                       : NULL;
    if (link != NULL && cs_story_is(link->subject, "resource")) {
        states->faults[states->n_faults++] = (struct cs_lasting_fault){
            link->subject, fault->subject, fault, CS_TIME_MAX, CS_T_BRIEF_UNAVAILABLE, true};
    }
}

void cs_lasting_faults_find(const struct cs_story *story, struct cs_diagram_states *states)
{
    size_t most = 1;
    for (size_t i = 0; i < story->trace->count; i++) {
        const struct cs_record *record = &story->trace->records[i];
        most += is_quorum_lost(record) ? strlen(record->object) : 0;
        most += record->kind == CS_KIND_FAULT ? 2 : 0; /* its part, and a share on it */
        most += is_node_lost(story, record);
    }
    states->faults = CS_NEW_ARRAY(story->arena, struct cs_lasting_fault, most);
    struct open_faults open = {CS_NEW_ARRAY(story->arena, struct cs_lasting_fault *, most), 0};
    for (size_t i = 0; i < story->trace->count; i++) {
        const struct cs_record *record = &story->trace->records[i];
        bool may_end = record->kind == CS_KIND_REPAIR || record->kind == CS_KIND_STATE;
        if (may_end) {
            end_faults(&open, record);
        }
        size_t known = states->n_faults;
        const char *part = record->kind == CS_KIND_FAULT ? part_of(story, record) : NULL;
        if (part != NULL) {
            const struct fault *fault = fault_of(record);
            states->faults[states->n_faults++] = (struct cs_lasting_fault){
                part, record->subject, record, CS_TIME_MAX, fault->text, fault->whole};
            add_share(story, states, record);
        } else if (is_quorum_lost(record)) {
            add_lost_quorum(story, states, record);
        } else if (is_node_lost(story, record)) {
            states->faults[states->n_faults++] = (struct cs_lasting_fault){
                record->subject, record->subject, record, CS_TIME_MAX, CS_T_BRIEF_NODE_DOWN, true};
        }
        while (known < states->n_faults) {
            open.list[open.count++] = &states->faults[known++];
        }
    }
}
