/* Which part of a diagram has which fault, and for how long. */
#include <string.h>

#include "language/english/actions.h"
#include "language/english/infrastructure.h"
#include "language/english/pictures.h"
#include "outcome/lookup.h"
#include "reports/pictures/states.h"

/* Whether nothing but its own repair ends the fault, and that repair ends no other. */
static bool is_paired(const struct cs_record *record)
{
    return cs_is_part(record->subject, CS_PT_DOMAIN) || cs_is_part(record->subject, CS_PT_SWITCH) ||
           (record->kind != CS_KIND_STATE &&
            cs_verb_has(cs_verb_named(record->what), CS_TRAIT_ALONE));
}

static enum cs_fixed_text label_of(const struct cs_record *fault)
{
    static const enum cs_fixed_text labels[CS_VERBS + 1] = {
#define FAILED(verb, text) [CS_V_##verb] = CS_T_FAILED_##verb,
#define ACTION_TEXT(verb, text)
#include "language/english/actions.def"
    };
    enum cs_verb_id verb = cs_verb_named(fault->what);
    if ((verb == CS_V_POWER_LOSS || verb == CS_V_FREEZE) &&
        cs_is_part(fault->from, CS_PT_STORAGE)) {
        return CS_T_BRIEF_NO_DATASTORE;
    }
    bool is_service = cs_is_part(fault->subject, CS_PT_RESOURCE) ||
                      cs_is_part(fault->subject, CS_PT_INSTANCE);
    return labels[verb] != 0 ? labels[verb]
           : is_service      ? CS_T_BRIEF_SERVICE_FAILED
                             : CS_T_BRIEF_FAILED;
}

/* An instance of SQL Server is only some of what its computer does. */
static bool is_whole(const struct cs_record *fault)
{
    return !cs_verb_has(cs_verb_named(fault->what), CS_TRAIT_PARTLY) &&
           !cs_is_part(fault->subject, CS_PT_INSTANCE) && !cs_is_part(fault->subject, CS_PT_ENGINE);
}

/* The part of a diagram that a fault belongs to; NULL: none. */
static const char *part_of(const struct cs_story *story, const struct cs_record *record)
{
    const char *subject = record->subject;
    if (cs_is_part(subject, CS_PT_HOST) || cs_is_part(subject, CS_PT_SERVICE)) {
        return cs_arena_printf(story->arena, "node/%s", cs_story_name(subject));
    }
    if (cs_is_part(subject, CS_PT_INTERFACE) || cs_is_part(subject, CS_PT_INSTANCE) ||
        cs_is_part(subject, CS_PT_ENGINE)) {
        return cs_story_container(story, subject);
    }
    if ((cs_is_part(subject, CS_PT_DISK) || cs_is_part(subject, CS_PT_SWITCH)) &&
        record->object != nullptr) {
        return record->object; /* the node that lost its path, or an adapter */
    }
    bool hidden = cs_is_part(subject, CS_PT_ACCOUNT) || cs_is_part(subject, CS_PT_CERTIFICATE);
    return hidden ? nullptr : subject;
}

/* Whether the record ends the fault. Only a repair ends that of a network: the cluster may say Up
 * of one that loses packets. The path from one node to a disk is repaired by itself. */
static bool ends(const struct cs_record *record, const struct cs_lasting_fault *fault)
{
    static const char *const states[] = {"Running", "Online", "ONLINE", "Up"};
    if (is_paired(record) || is_paired(fault->record)) {
        return cs_is_repair_of(record, fault->record);
    }
    if (cs_is_part(fault->id, CS_PT_PAIR) && cs_is_part(fault->source, CS_PT_INSTANCE) &&
        cs_same_text(record->to, "RECOVERING")) {
        return true; /* the pair has started SQL Server again */
    }
    bool boots = record->kind == CS_KIND_STATE && cs_is_part(fault->source, CS_PT_INSTANCE) &&
                 strcmp(fault->id, record->subject) == 0;
    if (strcmp(fault->source, record->subject) != 0 && !boots) {
        return false;
    }
    /* A computer's cable and its power have nothing to do with each other. */
    if (cs_is_part(record->subject, CS_PT_COMPUTER) &&
        cs_is_verb(fault->record->what, CS_V_PULL_CABLE) !=
            cs_is_verb(record->what, CS_V_PLUG_CABLE)) {
        return false;
    }
    if (record->kind == CS_KIND_REPAIR) {
        return !cs_is_part(record->subject, CS_PT_DISK) ||
               cs_same_text(record->object, fault->record->object);
    }
    bool is_well = false;
    for (size_t i = 0; record->kind == CS_KIND_STATE && i < CS_LEN(states); i++) {
        is_well = is_well || strcmp(record->to, states[i]) == 0;
    }
    return is_well && !cs_is_part(record->subject, CS_PT_NETWORK);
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
    return record->kind == CS_KIND_QUORUM && record->object != nullptr &&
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
           cs_is_part(record->subject, CS_PT_NODE) && strcmp(record->to, "Down") == 0;
}

/* A witness share is lost with the computer that has it. */
static void add_share(const struct cs_story *story, struct cs_diagram_states *states,
                      const struct cs_record *fault)
{
    const struct cs_record *link = cs_is_part(fault->subject, CS_PT_COMPUTER)
                                       ? cs_next_link(story, nullptr, nullptr, "stored-on",
                                                      fault->subject)
                                       : nullptr;
    if (link != nullptr && cs_is_part(link->subject, CS_PT_RESOURCE)) {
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
        const char *part = record->kind == CS_KIND_FAULT ? part_of(story, record) : nullptr;
        if (part != nullptr) {
            states->faults[states->n_faults++] = (struct cs_lasting_fault){
                part, record->subject, record, CS_TIME_MAX, label_of(record), is_whole(record)};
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
