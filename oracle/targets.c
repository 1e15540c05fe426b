/* oracle/targets.c: see targets.h. */
#include "oracle/targets.h"

#include <string.h>

#include "oracle/observed/infrastructure.h"
#include "oracle/observed/pair.h"

static bool starts_with(const char *text, const char *prefix)
{
    return strncmp(text, prefix, strlen(prefix)) == 0;
}

/* Whether all nodes, and at least two machines, lose power at that instant. */
static bool is_site(const struct cs_observed *world, size_t place)
{
    const struct cs_record *records = world->trace->records;
    cs_time at = records[place].t_us;
    int nodes = 0, computers = 0;
    while (place > 0 && records[place - 1].t_us == at) {
        place--;
    }
    for (; place < world->trace->count && records[place].t_us == at; place++) {
        bool lost = records[place].kind == CS_KIND_FAULT &&
                    strcmp(records[place].what, "PowerLoss") == 0;
        nodes += lost && starts_with(records[place].subject, "host/");
        computers += lost && starts_with(records[place].subject, "computer/");
    }
    return nodes > 0 && nodes == world->counts[CS_OW_NODE] && nodes + computers > 1;
}

enum cs_failure_type cs_told_action_type(const struct cs_observed *world, const char *verb,
                                         const struct cs_record *record)
{
    const char *target = record->kind == CS_KIND_FAULT ? record->subject : record->object;
    int part = strcmp(verb, "FailDomain") == 0 && target != nullptr ? cs_told_part(world, target)
                                                                    : -1;
    if (part < 0) {
        return cs_failure_type_of(verb, record->subject);
    }
    const struct cs_ow_part *domain = &world->infrastructure->parts[part];
    return domain->is_site   ? CS_AFTER_SITE
           : domain->is_rack ? CS_AFTER_RACK
           : domain->is_host ? CS_AFTER_HOST
                             : CS_AFTER_ROOM;
}

enum cs_failure_type cs_told_failure_type(const struct cs_observed *world, uint64_t seq)
{
    const struct cs_trace *trace = world->trace;
    const struct cs_record *root = nullptr;
    for (const struct cs_record *record; (record = cs_trace_find(trace, seq)) != nullptr;) {
        bool is_root = record->kind == CS_KIND_FAULT || record->kind == CS_KIND_ACTION;
        root = is_root ? record : root;
        if (record->kind == CS_KIND_ACTION || record->cause >= seq) {
            break; /* what an action came after is when it was done, not why */
        }
        seq = record->cause;
    }
    if (root == nullptr) {
        return CS_AFTER_OTHER;
    }
    if (strcmp(root->what, "PowerLoss") == 0 && is_site(world, (size_t)(root - trace->records))) {
        return CS_AFTER_SITE;
    }
    return cs_told_action_type(world, root->what, root);
}

unsigned cs_told_failure_types(const struct cs_observed *world)
{
    unsigned types = 0;
    for (size_t i = world->trace->inherited; i < world->trace->count; i++) {
        const struct cs_record *record = &world->trace->records[i];
        bool is_root = record->kind == CS_KIND_ACTION || record->kind == CS_KIND_FAULT;
        bool is_refused = i + 1 < world->trace->count && record[1].kind == CS_KIND_NO_EFFECT &&
                          record[1].cause == record->seq;
        if (is_root && !is_refused && !cs_is_repair(record->what)) {
            types |= 1U << cs_told_failure_type(world, record->seq);
        }
    }
    return types;
}

static bool is_powerless(const struct cs_observed *world, const struct cs_ow_copy *copy)
{
    const int part = cs_told_machine_part(world, copy->machine);
    return part >= 0 && cs_told_powerless(world, part) >= 0;
}

bool cs_told_other_room_survives(const struct cs_observed *world, struct cs_ow_ref client)
{
    if (client.type != CS_OW_CLIENT || client.index < 0 || world->infrastructure == nullptr) {
        return false;
    }
    const struct cs_ow_ref seer = world->things[CS_OW_CLIENT][client.index].in;
    const char *type = seer.type == CS_OW_COMPONENT ? world->components[seer.index].type : nullptr;
    bool is_lost = false, has_other = false;
    if (!cs_same_text(type, "Smart Client") && !cs_same_text(type, "Management Client")) {
        return false;
    }
    for (const struct cs_ow_copy *it = world->copies;
         it < world->copies + world->counts[CS_OW_COPY]; it++) {
        if (it->component >= 0 && cs_same_text(world->components[it->component].type, type)) {
            is_lost |= it->component == seer.index && is_powerless(world, it);
            has_other |= !is_powerless(world, it);
        }
    }
    return is_lost && has_other;
}

/* Whether what the record tells of was not repaired: a fault of the same action is in force. */
static bool is_in_force(const struct cs_observed *world, const struct cs_record *record)
{
    for (int i = 0; i < world->fault_count; i++) {
        if (world->faults[i].record->cause == record->cause) {
            return true;
        }
    }
    const struct cs_trace *trace = world->trace;
    const char *part = nullptr; /* a fault domain or array, whose faults are not in that list */
    for (size_t i = record->cause == 0 ? trace->count : (size_t)record->cause - 1; i < trace->count;
         i++) {
        const struct cs_record *other = &trace->records[i];
        if (other->kind == CS_KIND_FAULT && other->cause == record->cause &&
            (strcmp(other->what, "FailDomain") == 0 || strcmp(other->what, "FailArray") == 0)) {
            part = other->subject;
        } else if (other->kind == CS_KIND_REPAIR && part != nullptr &&
                   (cs_same_text(other->what, "RepairDomain") ||
                    cs_same_text(other->what, "RepairArray")) &&
                   strcmp(other->subject, part) == 0) {
            return false;
        }
    }
    return part != nullptr;
}

enum { FIRST_COPY = 1, SECOND_COPY = 2, ALL_COPIES = 3 };

/* The verb of the action that a note is about. */
static const char *verb_of(const struct cs_observed *world, const struct cs_record *note)
{
    const struct cs_record *action = cs_trace_find(world->trace, note->cause);
    return action == nullptr ? nullptr : action->what;
}

/* The copies that the note at this place of the trace tells of, if they are still gone. */
static unsigned copies_gone(const struct cs_observed *world, size_t place, bool off_is_destroyed)
{
    const struct cs_record *note = &world->trace->records[place];
    bool has_no_power = cs_same_text(verb_of(world, note), "PowerLoss");
    bool is_off = has_no_power || cs_same_text(verb_of(world, note), "FailDomain");
    const enum cs_failure_type type = has_no_power ? cs_told_failure_type(world, note->seq)
                                                   : CS_AFTER_OTHER;
    /* A power loss of the type "storage" stands for the loss of the machine's volume. */
    if (type != CS_AFTER_STORAGE &&
        (!is_in_force(world, note) || (is_off && !off_is_destroyed) || type == CS_AFTER_SITE)) {
        return 0;
    }
    return cs_same_text(note->to, "first copy")    ? FIRST_COPY
           : cs_same_text(note->to, "second copy") ? SECOND_COPY
                                                   : ALL_COPIES;
}

/* Whether the copy that the note at this place tells of has failed, or is replaced by another while
 * it is merely off. */
static bool is_copy_lost(const struct cs_observed *world, size_t place)
{
    const struct cs_record *it = &world->trace->records[place];
    const struct cs_record *end = world->trace->records + world->trace->count;
    bool is = !cs_same_text(verb_of(world, it), "FailDomain") &&
              (!cs_same_text(verb_of(world, it), "PowerLoss") ||
               cs_told_failure_type(world, it->seq) == CS_AFTER_STORAGE);
    for (; !is && it < end && it->kind != CS_KIND_REPAIR; it++) {
        is = it->kind == CS_KIND_STATE &&
             (cs_same_text(it->to, "PRIMARY") || cs_same_text(it->to, "Serving"));
    }
    return is;
}

/* Whether a node of the pair that mirrors the database has gone on without the other. */
static bool was_alone(const struct cs_observed *world, struct cs_ow_ref database)
{
    const bool is_mirrored = database.type == CS_OW_DATABASE &&
                             cs_told_pair_mirrors(world, world->databases[database.index].instance);
    for (size_t i = 0; is_mirrored && i < world->trace->count; i++) {
        const struct cs_record *it = &world->trace->records[i];
        if (it->kind == CS_KIND_STATE && cs_same_text(it->to, "ALONE")) {
            return true;
        }
    }
    return false;
}

static bool has_diverged(const struct cs_observed *world, struct cs_ow_ref database)
{
    bool both = database.type == CS_OW_DATABASE &&
                cs_told_pair_mirrors(world, world->databases[database.index].instance);
    for (int i = 0; both && i < 2; i++) {
        const struct cs_ow_pair_node *it = &world->pair->nodes[i];
        both = it->alone_since >= 0 && it->data == CS_OWS_UPTODATE;
    }
    return both;
}

struct cs_lost_data cs_told_lost_data(const struct cs_observed *world, const char *database,
                                      bool off_is_destroyed)
{
    const struct cs_ow_ref which = cs_told_find(world, database);
    struct cs_lost_data lost = {.has_diverged = has_diverged(world, which),
                                .is_copy_lost = was_alone(world, which)};
    const struct cs_record *open = nullptr; /* the lasting failure that took the last copy */
    unsigned data = 0, backups = 0;         /* the copies that are gone */
    for (size_t i = 0; i < world->trace->count; i++) {
        const struct cs_record *record = &world->trace->records[i];
        if ((record->kind != CS_KIND_LOSS && record->kind != CS_KIND_NOTE) ||
            !cs_same_text(record->subject, database)) {
            continue;
        }
        if (record->kind == CS_KIND_NOTE) {
            if (starts_with(record->what, "last backup")) {
                data |= copies_gone(world, i, off_is_destroyed);
                lost.is_copy_lost |= record->to != nullptr && is_copy_lost(world, i);
            } else if (starts_with(record->what, "the place of its backups")) {
                backups |= copies_gone(world, i, off_is_destroyed);
            } else if (starts_with(record->what, "log that no other replica has") &&
                       copies_gone(world, i, off_is_destroyed) != 0 &&
                       (record->value > lost.most || record->value < 0)) {
                lost.everything |= record->value < 0;
                lost.most = record->value > lost.most ? record->value : lost.most;
                lost.seq = record->seq;
            }
            open = open == nullptr && data == ALL_COPIES ? record : open;
            continue;
        }
        data = data == ALL_COPIES ? 0 : data;
        open = nullptr;
        lost.everything = lost.everything || record->value < 0;
        if (record->value >= lost.most || record->value < 0) {
            lost.most = record->value > lost.most ? record->value : lost.most;
            lost.seq = record->seq;
        }
    }
    if (open != nullptr) {
        bool has_none = open->has_value && open->value < 0;
        lost.with_backups = backups == ALL_COPIES && !has_none;
        lost.is_place_assumed = cs_same_text(open->from, "place not known");
        lost.unknown = !open->has_value && !lost.with_backups;
        lost.everything = lost.everything || has_none || lost.with_backups;
        lost.most = open->value > lost.most ? open->value : lost.most;
        lost.seq = open->seq;
    }
    return lost;
}
