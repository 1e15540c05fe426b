#include "reports/pictures/states.h"

#include <stdlib.h>
#include <string.h>

#include "language/english/infrastructure.h"
#include "language/english/pair.h"
#include "language/english/pictures.h"
#include "language/outcome/pair.h"
#include "outcome/index.h"
#include "outcome/lookup.h"
#include "reports/pictures/brief/marks.h"
#include "reports/pictures/lanes.h"
#include "reports/story/story.h"

const char *cs_state_tone_name(enum cs_state_tone tone)
{
    static const char *const names[CS_STATE_TONES] = {
        [CS_STATE_GOOD] = "good",         [CS_STATE_MOVED] = "moved",
        [CS_STATE_STARTING] = "starting", [CS_STATE_UNAVAILABLE] = "unavailable",
        [CS_STATE_FAILED] = "failed",
    };
    return names[tone];
}

/* An entity that a diagram shows. */
struct part {
    const struct cs_told *told;
    const struct cs_lane *lane;        /* NULL: its faults are all that is known */
    const struct cs_lane *host;        /* of a node: its Windows */
    const char *pair_node;             /* of a computer of the pair; NULL */
    const struct cs_served *component; /* has a copy on each machine, and no lane of its own */
};

struct finder {
    const struct cs_story *story;
    const struct cs_outages *outages;
    const struct cs_lanes *lanes;
    const struct cs_lasting_fault *faults;
    size_t n_faults;
    /* The faults of the part at hand. Of those before `begun`, the first `lasting` have not ended.
     */
    const struct cs_lasting_fault **own;
    size_t n_own, begun, lasting;
    cs_time *moments; /* at which the part at hand may change */
    size_t n_moments, room;
};

/* ---- Faults ---- */

static void find_own_faults(struct finder *finder, const char *id)
{
    finder->n_own = finder->begun = finder->lasting = 0;
    for (size_t i = 0; i < finder->n_faults; i++) {
        if (strcmp(finder->faults[i].id, id) == 0) {
            finder->own[finder->n_own++] = &finder->faults[i];
        }
    }
}

/* The fault of the part at the time, which never goes back: one of all of it before others; NULL:
 * none. */
static const struct cs_lasting_fault *fault_at(struct finder *finder, cs_time at)
{
    while (finder->begun < finder->n_own && finder->own[finder->begun]->record->t_us <= at) {
        finder->own[finder->lasting++] = finder->own[finder->begun++];
    }
    const struct cs_lasting_fault *found = nullptr;
    size_t kept = 0;
    for (size_t i = 0; i < finder->lasting; i++) {
        const struct cs_lasting_fault *fault = finder->own[i];
        if (cs_fault_lasts_at(fault, at)) {
            finder->own[kept++] = fault;
            found = found == nullptr || !found->whole ? fault : found;
        }
    }
    finder->lasting = kept;
    return found;
}

/* ---- One part at one time ---- */

static const struct cs_lane *lane_of(const struct finder *finder, enum cs_part_id type,
                                     const char *name)
{
    for (size_t i = 0; i < finder->lanes->count; i++) {
        const struct cs_lane *lane = &finder->lanes->list[i];
        if (cs_is_part(lane->id, type) && strcmp(cs_story_name(lane->id), name) == 0) {
            return lane;
        }
    }
    return nullptr;
}

/* Bars follow each other without a gap. */
static const struct cs_bar *bar_at(const struct cs_lane *lane, cs_time at)
{
    size_t from = 0;
    size_t to = lane == nullptr ? 0 : lane->count;
    if (to > 0 && at >= lane->bars[to - 1].to) { /* the end of the run */
        return &lane->bars[to - 1];
    }
    while (from < to) {
        size_t middle = from + (to - from) / 2;
        if (at >= lane->bars[middle].to) {
            from = middle + 1;
        } else {
            to = middle;
        }
    }
    return lane != nullptr && from < lane->count && lane->bars[from].from <= at ? &lane->bars[from]
                                                                                : nullptr;
}

/* The node that first owned the role: a planned role, or one of a cluster that is off, has none at
 * the start. NULL: none ever did. */
static const char *first_holder(const struct cs_lane *lane)
{
    for (size_t i = 0; i < lane->count; i++) {
        if (lane->bars[i].holder != nullptr) {
            return lane->bars[i].holder;
        }
    }
    return nullptr;
}

/* Whether the node has a role that works, and that another node had first. */
static bool took_over(const struct finder *finder, const char *node, cs_time at)
{
    for (size_t i = 0; i < finder->lanes->count; i++) {
        const struct cs_lane *lane = &finder->lanes->list[i];
        const struct cs_bar *bar = lane->kind == CS_LANE_ROLE ? bar_at(lane, at) : nullptr;
        const struct cs_told *told = bar == nullptr ? nullptr
                                                    : cs_story_entity(finder->story, lane->id);
        if (told != nullptr && !told->is_core_group && bar->tone == CS_TONE_GOOD &&
            cs_same_text(bar->holder, node) && !cs_same_text(first_holder(lane), node)) {
            return true;
        }
    }
    return false;
}

static bool is_stopping(const char *state)
{
    return strcmp(state, "ShuttingDown") == 0 || strcmp(state, "Stopping") == 0 ||
           strcmp(state, "OfflinePending") == 0;
}

static const char *text_of(const struct finder *finder, enum cs_fixed_text text)
{
    return finder->story->language->texts[text];
}

/* Of a role that is Failed: on how many nodes it has failed since it last worked. */
static const char *failed_text(const struct finder *finder, const struct cs_lane *lane,
                               const struct cs_bar *bar)
{
    size_t nodes = 0;
    size_t failed = 0;
    for (size_t i = 0; i < finder->lanes->count; i++) {
        const struct cs_lane *node = &finder->lanes->list[i];
        bool there = false;
        for (size_t k = (size_t)(bar - lane->bars) + 1; node->kind == CS_LANE_NODE && !there &&
                                                        k-- > 0 &&
                                                        lane->bars[k].tone != CS_TONE_GOOD;) {
            there = strcmp(lane->bars[k].state, "Failed") == 0 &&
                    cs_same_text(lane->bars[k].holder, cs_story_name(node->id));
        }
        nodes += node->kind == CS_LANE_NODE;
        failed += there;
    }
    struct cs_arena *arena = finder->story->arena;
    return CS_FILLED(arena, finder->story->language,
                     failed < 2   ? CS_T_BRIEF_FAILED
                     : nodes == 2 ? CS_T_BRIEF_FAILED_ON_BOTH
                                  : CS_T_BRIEF_FAILED_ON_NODES,
                     {"count", cs_arena_printf(arena, "%zu", failed)});
}

static struct cs_state_change state_of_bar(const struct finder *finder, const struct cs_lane *lane,
                                           const struct cs_bar *bar)
{
    struct cs_state_change state = {.tone = CS_STATE_GOOD,
                                    .text = text_of(finder, CS_T_BRIEF_AVAILABLE)};
    bool role = lane != nullptr && lane->kind == CS_LANE_ROLE;
    enum cs_tone tone = bar == nullptr ? CS_TONE_GOOD : bar->tone;
    for (size_t i = role && bar != nullptr ? (size_t)(bar - lane->bars) + 1 : 0;
         i > 0 && state.on == nullptr; i--) {
        state.on = lane->bars[i - 1].holder; /* a bar of an outage may name none */
    }
    if (role && bar != nullptr && strcmp(bar->state, "Failed") == 0) {
        state.tone = CS_STATE_FAILED;
        state.text = failed_text(finder, lane, bar);
    } else if (tone == CS_TONE_PENDING && !is_stopping(bar->state)) {
        state.tone = CS_STATE_STARTING;
        state.text = text_of(finder, CS_T_BRIEF_STARTING);
    } else if (tone == CS_TONE_PENDING || tone == CS_TONE_OFF) {
        state.tone = CS_STATE_UNAVAILABLE;
        state.text = text_of(finder,
                             tone == CS_TONE_OFF ? CS_T_BRIEF_STOPPED : CS_T_BRIEF_STOPPING);
    } else if (tone == CS_TONE_BAD) {
        state.tone = CS_STATE_UNAVAILABLE;
        state.text = text_of(finder, CS_T_BRIEF_UNAVAILABLE);
    } else if (tone == CS_TONE_CALM && strcmp(bar->state, "Paused") == 0) {
        state.text = text_of(finder, CS_T_BRIEF_PAUSED);
    } else if (state.on != nullptr && !cs_same_text(state.on, first_holder(lane))) {
        state.tone = CS_STATE_MOVED;
        state.text = CS_FILLED(finder->story->arena, finder->story->language, CS_T_BRIEF_MOVED,
                               {"name", state.on});
    }
    return state;
}

static struct cs_state_change state_at(struct finder *finder, const struct part *part, cs_time at)
{
    const struct cs_told *told = part->told;
    const struct cs_bar *bar = bar_at(part->lane, at);
    const struct cs_bar *windows = bar_at(part->host, at);
    bar = windows != nullptr && windows->tone != CS_TONE_GOOD ? windows : bar;
    struct cs_state_change state = state_of_bar(finder, part->lane, bar);
    const struct cs_lasting_fault *lasting = fault_at(finder, at);
    /* A service can have a fault that matters only when it starts next. */
    bool waits = lasting != nullptr && lasting->text == CS_T_BRIEF_NO_QUORUM && bar != windows;
    bool shows = lasting != nullptr && (state.tone != CS_STATE_STARTING || waits) &&
                 (!cs_story_is_service(told) || state.tone != CS_STATE_GOOD);
    if (shows) {
        state.tone = CS_STATE_FAILED;
        state.partial = !lasting->whole;
        state.text = CS_FILLED(finder->story->arena, finder->story->language, lasting->text,
                               {"name", told->name});
    } else if (part->host != nullptr && state.tone == CS_STATE_GOOD &&
               took_over(finder, told->name, at)) {
        state.text = text_of(finder, CS_T_BRIEF_TOOK_OVER);
    } else if (part->pair_node != nullptr && state.tone == CS_STATE_GOOD) {
        const struct cs_state_change role = cs_own_state(
            finder->story, cs_last_record(finder->story, CS_KIND_STATE, part->pair_node, at));
        state = role.text == nullptr ? state : role;
    }
    state.at = at;
    return state;
}

static struct cs_state_change component_at(const struct finder *finder,
                                           const struct cs_served *served, cs_time at)
{
    struct cs_state_change state = {
        .at = at, .tone = CS_STATE_GOOD, .text = text_of(finder, CS_T_BRIEF_AVAILABLE)};
    size_t begun = 0; /* outages follow each other */
    for (size_t end = served->n_outages; begun < end;) {
        size_t middle = begun + (end - begun) / 2;
        if (served->outages[middle].from <= at) {
            begun = middle + 1;
        } else {
            end = middle;
        }
    }
    const struct cs_outage *outage = begun == 0 ? nullptr : &served->outages[begun - 1];
    if (outage != nullptr && (at < outage->to || outage->lasts) &&
        !cs_outage_works_on(finder->outages, served, outage) &&
        !cs_outage_is_partial(finder->outages, served, outage)) {
        state.tone = CS_STATE_UNAVAILABLE;
        state.text = text_of(finder, CS_T_BRIEF_UNAVAILABLE);
    }
    return state;
}

/* ---- All of them ---- */

static void add_moment(struct finder *finder, cs_time at)
{
    if (at > finder->story->horizon) {
        return;
    }
    if (finder->n_moments == finder->room) {
        size_t room = 2 * finder->room + 16;
        cs_time *moments = CS_NEW_ARRAY(finder->story->arena, cs_time, room);
        if (finder->n_moments > 0) {
            memcpy(moments, finder->moments, finder->n_moments * sizeof *moments);
        }
        finder->moments = moments;
        finder->room = room;
    }
    finder->moments[finder->n_moments++] = at;
}

static void add_moments(struct finder *finder, const struct cs_lane *lane)
{
    for (size_t i = 0; lane != nullptr && i < lane->count; i++) {
        add_moment(finder, lane->bars[i].from);
    }
}

/* The times at which the part may change, in their order. */
static void find_moments(struct finder *finder, const struct part *part)
{
    finder->n_moments = 0;
    add_moment(finder, 0);
    add_moments(finder, part->lane);
    add_moments(finder, part->host);
    if (part->pair_node != nullptr) {
        add_moments(finder, lane_of(finder, CS_PT_PAIR_NODE, part->told->name));
    }
    for (size_t i = 0; part->host != nullptr && i < finder->lanes->count; i++) {
        if (finder->lanes->list[i].kind == CS_LANE_ROLE) { /* that it may take over */
            add_moments(finder, &finder->lanes->list[i]);
        }
    }
    for (size_t i = 0; part->component != nullptr && i < part->component->n_outages; i++) {
        add_moment(finder, part->component->outages[i].from);
        add_moment(finder, part->component->outages[i].to);
    }
    for (size_t i = 0; i < finder->n_own; i++) {
        add_moment(finder, finder->own[i]->record->t_us);
        add_moment(finder, finder->own[i]->to);
    }
    qsort(finder->moments, finder->n_moments, sizeof *finder->moments, cs_compare_times);
}

static bool is_same(const struct cs_state_change *one, const struct cs_state_change *other)
{
    return one->tone == other->tone && cs_same_text(one->text, other->text) &&
           cs_same_text(one->on, other->on);
}

/* A share or blob: a witness disk is a disk. */
static bool is_witness(const struct cs_story *story, const struct cs_told *told)
{
    const struct cs_record *set = cs_story_set(story, told->id, "IsWitness", 0);
    return set != nullptr && set->value == 1 && strcmp(told->type, "Physical Disk") != 0;
}

/* The lane of the entity. Networks, disks and witnesses are shown with their own faults alone:
 * their lanes tell what nodes see of them. */
static const struct cs_lane *own_lane(const struct finder *finder, const struct cs_told *told)
{
    enum cs_part_id type = cs_part_of(told->id);
    bool shared = type == CS_PT_DOMAIN || type == CS_PT_NETWORK || type == CS_PT_DISK ||
                  (told->is_resource && !cs_story_is_service(told));
    return shared ? nullptr : lane_of(finder, type, cs_story_name(told->id));
}

/* Whether a diagram has the entity: no address, no copy of a component. */
static bool is_shown(const struct cs_story *story, const struct cs_told *told)
{
    static const char *const types[] = {"node", "computer", "network", "target",  "controller",
                                        "disk", "group",    "client",  "database"};
    if (told->is_resource) {
        return cs_story_is_service(told) || is_witness(story, told);
    }
    bool shown = cs_is_part(told->id, CS_PT_DOMAIN) || cs_is_part(told->id, CS_PT_SWITCH) ||
                 cs_is_part(told->id, CS_PT_MIRROR_WITNESS);
    for (size_t i = 0; i < CS_LEN(types); i++) {
        shown = shown || strcmp(told->type, types[i]) == 0;
    }
    return shown && !told->is_core_group;
}

/* A component outside the cluster's control; NULL: it is none. */
static const struct cs_served *component_of(const struct finder *finder, const struct cs_told *told)
{
    const struct cs_served *served = cs_served_find(finder->outages, told->id);
    bool is_component = served != nullptr && served->kind == CS_SERVED_COMPONENT;
    return is_component && cs_brief_linked(finder->story, told->id, "runs-as") == nullptr ? served
                                                                                          : nullptr;
}

/* Adds the changes of the part, if it has any. */
static void add_part(struct finder *finder, struct cs_diagram_states *states,
                     const struct part *part)
{
    find_own_faults(finder, part->told->id);
    find_moments(finder, part);
    struct cs_state_change *changes = CS_NEW_ARRAY(finder->story->arena, struct cs_state_change,
                                                   finder->n_moments + 1);
    size_t count = 0;
    for (size_t i = 0; i < finder->n_moments; i++) {
        cs_time at = finder->moments[i];
        if (i + 1 < finder->n_moments && finder->moments[i + 1] == at) {
            continue;
        }
        changes[count] = part->component != nullptr ? component_at(finder, part->component, at)
                                                    : state_at(finder, part, at);
        count += count == 0 || !is_same(&changes[count - 1], &changes[count]);
    }
    if (count > 1) { /* the first one is how it began */
        states->list[states->count++] = (struct cs_part_states){part->told->id, changes + 1,
                                                                count - 1};
    }
}

struct cs_state_change cs_own_state(const struct cs_story *story, const struct cs_record *record)
{
    static const struct {
        const char *state;
        enum cs_state_tone tone;
        enum cs_fixed_text text;
    } looks[] = {{"Serving", CS_STATE_GOOD, CS_T_BRIEF_SERVING},
                 {"InStep", CS_STATE_GOOD, CS_T_BRIEF_IN_STEP},
                 {"Resyncing", CS_STATE_STARTING, CS_T_BRIEF_RESYNCING},
                 {"Stale", CS_STATE_UNAVAILABLE, CS_T_BRIEF_STALE},
                 {"Suspended", CS_STATE_UNAVAILABLE, CS_T_BRIEF_SUSPENDED},
                 {"Failed", CS_STATE_FAILED, CS_T_BRIEF_FAILED},
                 {"PRIM", CS_STATE_GOOD, CS_T_MIRRORED_PRIM},
                 {"ALONE", CS_STATE_GOOD, CS_T_MIRRORED_ALONE},
                 {"SECOND", CS_STATE_GOOD, CS_T_MIRRORED_SECOND},
                 {"WAIT", CS_STATE_STARTING, CS_T_MIRRORED_WAIT},
                 {"STOP", CS_STATE_UNAVAILABLE, CS_T_MIRRORED_STOP},
                 {"uptodate", CS_STATE_GOOD, CS_T_MIRRORED_CURRENT},
                 {"not uptodate", CS_STATE_UNAVAILABLE, CS_T_MIRRORED_STALE},
                 {"resynchronizing", CS_STATE_STARTING, CS_T_BRIEF_RESYNCING},
                 {"incomplete", CS_STATE_FAILED, CS_T_MIRRORED_INCOMPLETE}};
    for (size_t i = 0; record != nullptr && i < CS_LEN(looks); i++) {
        if (strcmp(looks[i].state, record->to) == 0) {
            return (struct cs_state_change){.at = record->t_us,
                                            .tone = looks[i].tone,
                                            .text = story->language->texts[looks[i].text]};
        }
    }
    return (struct cs_state_change){0};
}

static void add_own_states(const struct finder *finder, struct cs_diagram_states *states,
                           const char *id)
{
    const struct cs_records records = cs_records_about(finder->story, CS_KIND_STATE, id);
    struct cs_part_states part = {
        id, CS_NEW_ARRAY(finder->story->arena, struct cs_state_change, records.count + 1), 0};
    for (size_t i = 0; i < records.count; i++) {
        const struct cs_record *record = records.list[i];
        bool is_passing = i + 1 < records.count && records.list[i + 1]->t_us == record->t_us;
        const struct cs_state_change state = cs_own_state(finder->story, record);
        if (state.text != nullptr && !is_passing && !cs_story_is_setup(finder->story, record)) {
            part.changes[part.count++] = state;
        }
    }
    if (part.count > 0) {
        states->list[states->count++] = part;
    }
}

struct cs_diagram_states cs_states_find(const struct cs_story *story,
                                        const struct cs_outages *outages)
{
    struct finder finder = {
        .story = story, .outages = outages, .lanes = cs_lanes_make(story, outages)};
    struct cs_diagram_states states = {
        .list = CS_NEW_ARRAY(story->arena, struct cs_part_states, story->n_told)};
    cs_lasting_faults_find(story, &states);
    finder.faults = states.faults;
    finder.n_faults = states.n_faults;
    finder.own = CS_NEW_ARRAY(story->arena, const struct cs_lasting_fault *, states.n_faults + 1);
    for (size_t i = 0; i < story->n_told; i++) {
        const struct cs_told *told = &story->told[i];
        struct part part = {.told = told, .component = component_of(&finder, told)};
        if (cs_is_part(told->id, CS_PT_ARRAY) || cs_is_part(told->id, CS_PT_PAIR_DATA)) {
            add_own_states(&finder, &states, told->id);
        }
        if (part.component == nullptr && !is_shown(story, told)) {
            continue;
        }
        part.lane = own_lane(&finder, told);
        part.pair_node = cs_pair_node_of(story, told->id);
        part.host = strcmp(told->type, "node") == 0 ? lane_of(&finder, CS_PT_HOST, told->name)
                                                    : nullptr;
        add_part(&finder, &states, &part);
    }
    return states;
}

const struct cs_state_change *cs_state_at(const struct cs_diagram_states *states, const char *id,
                                          cs_time at)
{
    const struct cs_state_change *found = nullptr;
    for (size_t i = 0; i < states->count; i++) {
        const struct cs_part_states *part = &states->list[i];
        for (size_t k = 0;
             strcmp(part->id, id) == 0 && k < part->count && part->changes[k].at <= at; k++) {
            found = &part->changes[k];
        }
    }
    return found;
}
