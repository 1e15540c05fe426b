#include "outcome/story.h"

#include <string.h>

#include "outcome/auxiliary.h"
#include "outcome/index.h"
#include "outcome/lookup.h"
#include "sim/base/map.h"

const char *cs_story_name(const char *subject)
{
    const char *slash = strchr(subject, '/');
    return slash == nullptr ? subject : slash + 1;
}

bool cs_is_told_action(const struct cs_record *record, enum cs_kind kind, enum cs_verb_id verb)
{
    return record->kind == kind && cs_is_verb(record->what, verb);
}

const char *cs_story_seed(const struct cs_story *story)
{
    const char *object = story->begin->object;
    return object != nullptr && strncmp(object, "seed/", strlen("seed/")) == 0
               ? cs_story_name(object)
               : nullptr;
}

/* Declarations and initial states come first, all at time 0: something that happens ends them. */
static bool happens(const struct cs_record *record)
{
    switch ((int)record->kind) {
    case CS_KIND_RUN_BEGIN:
    case CS_KIND_DECLARE:
    case CS_KIND_SET:
    case CS_KIND_LINK:
    case CS_KIND_EXPECT:
    case CS_KIND_WORK:
    case CS_KIND_QUORUM:
    case CS_KIND_BLOCKER:
        return record->t_us > 0;
    default:
        return record->t_us > 0 || record->what == nullptr ||
               strcmp(record->what, "initially") != 0;
    }
}

bool cs_story_is_setup(const struct cs_story *story, const struct cs_record *record)
{
    return record->seq < story->first;
}

/* As JSON results have it, in any language: "Recording on REC1", "Log in at OPS1". */
static const char *name_of(struct cs_arena *arena, const struct cs_record *declared)
{
    const char *name = cs_story_name(declared->subject);
    const char *server = cs_service_server(declared->subject);
    if (server != nullptr && strstr(name, ", ") != nullptr) {
        const char *workstation = cs_service_workstation(declared->subject);
        return cs_arena_printf(arena, "%.*s %s %s", (int)(strstr(name, ", ") - name), name,
                               workstation == nullptr ? "on" : "at",
                               workstation == nullptr ? server : workstation);
    }
    return strcmp(declared->what, "copy") == 0
               ? cs_arena_text(arena, name, cs_length_without_machine(name))
               : name;
}

static void add_told(struct cs_story *story, const struct cs_record *record)
{
    if (cs_story_entity(story, record->subject) == nullptr) {
        cs_map_put(story->entities, record->subject, (int64_t)story->n_told);
    }
    struct cs_told *told = &story->told[story->n_told++];
    told->id = record->subject;
    told->name = name_of(story->arena, record);
    told->type = record->what;
    told->container = record->object;
    told->number = record->has_value ? record->value : 0;
    told->is_resource = cs_is_part(record->subject, CS_PT_RESOURCE);
    if (story->cluster == nullptr && cs_is_part(record->subject, CS_PT_CLUSTER)) {
        story->cluster = record->subject;
    }
}

static size_t first_set(const struct cs_story *story, const char *subject)
{
    return (size_t)cs_map_find(story->first_sets, subject, (int64_t)story->n_sets);
}

/* Chains the settings of each subject in the order of the trace. They come in stretches. */
static void chain_sets(struct cs_story *story)
{
    story->next_sets = CS_NEW_ARRAY(story->arena, size_t, story->n_sets + 1);
    for (size_t end = story->n_sets; end > 0;) {
        const char *subject = story->sets[--end]->subject;
        story->next_sets[end] = first_set(story, subject);
        for (; end > 0 && story->sets[end - 1]->subject == subject; end--) {
            story->next_sets[end - 1] = end;
        }
        cs_map_put(story->first_sets, subject, (int64_t)end);
    }
}

static void list_records(struct cs_story *story)
{
    struct cs_arena *arena = story->arena;
    const struct cs_records declared = cs_records_of(story, CS_KIND_DECLARE);
    const struct cs_records sets = cs_records_of(story, CS_KIND_SET);
    const struct cs_records states = cs_records_of(story, CS_KIND_STATE);
    story->told = CS_NEW_ARRAY(arena, struct cs_told, declared.count + 1);
    story->sets = cs_arena_grow(arena, sets.list, sets.count, sets.count + 1,
                                sizeof(const struct cs_record *));
    story->n_sets = sets.count;
    story->node_states = CS_NEW_ARRAY(arena, const struct cs_record *, states.count + 1);
    story->entities = cs_map_new(arena, declared.count);
    story->first_sets = cs_map_new(arena, declared.count);
    for (size_t i = 0; i < states.count; i++) {
        if (cs_is_part(states.list[i]->subject, CS_PT_NODE)) {
            story->node_states[story->n_node_states++] = states.list[i];
        }
    }
    for (size_t i = 0; i < declared.count; i++) {
        add_told(story, declared.list[i]);
    }
    chain_sets(story);
}

static const char *single_server(const struct cs_story *story)
{
    size_t nodes = 0;
    for (size_t i = 0; i < story->n_told; i++) {
        const struct cs_told *told = &story->told[i];
        nodes += cs_is_part(told->id, CS_PT_NODE);
        if (nodes > 1 || (cs_is_part(told->id, CS_PT_GROUP) && !told->is_core_group)) {
            return nullptr;
        }
    }
    const char *with_sql = nullptr;
    for (const struct cs_record *on = nullptr;
         (on = cs_next_link(story, on, nullptr, "on", nullptr)) != nullptr;) {
        const char *computer = cs_is_part(on->object, CS_PT_COMPUTER) ? cs_story_name(on->object)
                                                                      : nullptr;
        if (cs_is_component(story, on->subject, "Management Server")) {
            return computer;
        }
        with_sql = cs_is_part(on->subject, CS_PT_INSTANCE) ? computer : with_sql;
    }
    return with_sql;
}

static void find_pair(struct cs_story *story)
{
    size_t count = 0;
    for (size_t i = 0; i < story->n_told && count < CS_LEN(story->pair_nodes); i++) {
        if (cs_is_part(story->told[i].id, CS_PT_PAIR_NODE)) {
            story->pair_nodes[count++] = story->told[i].id;
        }
    }
    story->pair = cs_story_container(story, story->pair_nodes[1]);
}

const char *cs_story_system_name(const struct cs_story *story)
{
    return cs_story_name(story->pair != nullptr ? story->pair : story->cluster);
}

bool cs_story_has_cluster(const struct cs_story *story)
{
    return story->single_server == nullptr && story->pair == nullptr;
}

bool cs_story_is_placeholder(const struct cs_story *story, const char *subject)
{
    enum cs_part_id kind = cs_story_has_cluster(story) ? CS_PT_NONE : cs_part_of(subject);
    return kind == CS_PT_GROUP || kind == CS_PT_VIEW || kind == CS_PT_INTERFACE ||
           (kind != CS_PT_NONE && cs_part_kinds[kind].named_after == CS_PT_NODE);
}

struct cs_story *cs_story_read(struct cs_arena *arena, const struct cs_trace *trace)
{
    struct cs_story *story = CS_NEW(arena, struct cs_story);
    story->trace = trace;
    story->index = cs_story_index_new(arena, trace);
    story->arena = arena;
    story->is_real = cs_trace_is_real(trace);
    CS_ASSERT(trace->count > 0);
    story->begin = &trace->records[0];
    story->end = &trace->records[trace->count - 1];
    story->horizon = story->end->t_us;
    size_t first = 0;
    while (first + 1 < trace->count && !happens(&trace->records[first])) {
        first++;
    }
    story->first = trace->records[first].seq;
    list_records(story);
    story->cluster = story->cluster == nullptr ? story->begin->subject : story->cluster;
    for (size_t i = 0; i < story->n_told; i++) {
        const struct cs_record *core = cs_story_set(story, story->told[i].id, "IsCoreGroup", 0);
        story->told[i].is_core_group = core != nullptr && core->value == 1;
    }
    cs_mark_auxiliary(story);
    find_pair(story);
    story->single_server = story->pair == nullptr ? single_server(story) : nullptr;
    return story;
}

const struct cs_record *cs_story_set(const struct cs_story *story, const char *subject,
                                     const char *property, cs_time at)
{
    const struct cs_record *found = nullptr;
    for (size_t i = first_set(story, subject); i < story->n_sets; i = story->next_sets[i]) {
        const struct cs_record *set = story->sets[i];
        if (set->t_us > at) {
            break;
        }
        if (set->what[0] == property[0] && strcmp(set->what, property) == 0) {
            found = set;
        }
    }
    return found;
}

size_t cs_story_place(const struct cs_story *story, cs_time at)
{
    size_t low = 0;
    size_t high = story->trace->count;
    while (low < high) {
        size_t middle = low + (high - low) / 2;
        if (story->trace->records[middle].t_us < at) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

const struct cs_told *cs_story_entity(const struct cs_story *story, const char *id)
{
    int64_t place = id == nullptr ? -1 : cs_map_find(story->entities, id, -1);
    return place < 0 ? nullptr : &story->told[place];
}

const char *cs_story_container(const struct cs_story *story, const char *id)
{
    const struct cs_told *told = cs_story_entity(story, id);
    return told == nullptr ? nullptr : told->container;
}

enum cs_purpose cs_story_purpose(const struct cs_told *told)
{
    for (size_t i = 0; told->is_resource && i < CS_TYPES; i++) {
        if (strcmp(told->type, cs_types[i].name) == 0) {
            return cs_types[i].purpose;
        }
    }
    return told->is_resource && strcmp(told->type, "IPv6 Address") != 0 ? CS_PURPOSE_OTHER
                                                                        : CS_PURPOSE_BASE;
}

bool cs_story_is_service(const struct cs_told *told)
{
    return cs_story_purpose(told) != CS_PURPOSE_BASE;
}

const struct cs_record *cs_story_cause(const struct cs_story *story, const struct cs_record *record)
{
    return record->cause == 0 ? nullptr : cs_trace_find(story->trace, record->cause);
}

/* The fault that an action did, which follows it at once; the action when it did none. */
static const struct cs_record *fault_of(const struct cs_story *story,
                                        const struct cs_record *action)
{
    const struct cs_record *next = cs_trace_find(story->trace, action->seq + 1);
    bool is_its = next != nullptr && next->kind == CS_KIND_FAULT && next->cause == action->seq &&
                  strcmp(next->what, action->what) == 0;
    return is_its ? next : action;
}

bool cs_story_is_retry(const struct cs_record *record)
{
    return record->kind == CS_KIND_WAIT && strcmp(record->what, "RetryPeriodOnFailure") == 0;
}

const struct cs_record *cs_story_root(const struct cs_story *story, const struct cs_record *record)
{
    const struct cs_record *root = nullptr;
    const struct cs_record *last = record;
    const struct cs_record *before = nullptr;
    for (const struct cs_record *at = record; at != nullptr; at = cs_story_cause(story, at)) {
        if (at->kind == CS_KIND_FAULT) {
            root = at;
        } else if (at->kind == CS_KIND_ACTION) {
            /* The fault that an action did says more than the action. */
            root = before != nullptr && before->kind == CS_KIND_FAULT ? before
                                                                      : fault_of(story, at);
            break; /* what it came after is when it was done, not what brought it about */
        }
        before = at;
        last = at;
    }
    return root == nullptr ? last : root;
}

const char *cs_story_target(const struct cs_record *record)
{
    return record->kind == CS_KIND_ACTION ? record->object : record->subject;
}

enum cs_failure_type cs_story_failure_type(const struct cs_story *story,
                                           const struct cs_record *record)
{
    const struct cs_record *action = record->kind == CS_KIND_ACTION ? record
                                                                    : cs_story_cause(story, record);
    return cs_failure_type_of(record->what, action != nullptr && action->kind == CS_KIND_ACTION
                                                ? action->subject
                                                : record->subject);
}

bool cs_is_copy(const struct cs_told *told)
{
    return told != nullptr && strcmp(told->type, "copy") == 0;
}
