#include "reports/pictures/lanes.h"

#include <string.h>

#include "language/english/common.h"
#include "language/english/timeline.h"
#include "outcome/pair.h"
#include "reports/pictures/lanes_out.h"
#include "reports/story/infrastructure.h"
#include "sim/base/map.h"

bool cs_lanes_are_brief(enum cs_lane_kind kind)
{
    return kind == CS_LANE_CLIENT || kind == CS_LANE_ROLE || kind == CS_LANE_NODE;
}

enum cs_fixed_text cs_lanes_title(enum cs_lane_kind kind)
{
    static const enum cs_fixed_text titles[CS_LANES] = {
        [CS_LANE_CLIENT] = CS_T_LANES_CLIENTS,
        [CS_LANE_ROLE] = CS_T_LANES_ROLES,
        [CS_LANE_RESOURCE] = CS_T_LANES_RESOURCES,
        [CS_LANE_DATABASE] = CS_T_DATABASES_TITLE,
        [CS_LANE_COMPONENT] = CS_T_LANES_COMPONENTS,
        [CS_LANE_NODE] = CS_T_LANES_NODES,
        [CS_LANE_HOST] = CS_T_LANES_HOSTS,
        [CS_LANE_NETWORK] = CS_T_NETWORKS,
        [CS_LANE_DISK] = CS_T_DISKS,
    };
    return titles[kind];
}

enum cs_fixed_text cs_tone_title(enum cs_tone tone)
{
    static const enum cs_fixed_text titles[CS_TONES] = {
        [CS_TONE_GOOD] = CS_T_TONE_GOOD,  [CS_TONE_PENDING] = CS_T_TONE_PENDING,
        [CS_TONE_BAD] = CS_T_UNAVAILABLE, [CS_TONE_OFF] = CS_T_TONE_OFF,
        [CS_TONE_CALM] = CS_T_TONE_CALM,
    };
    return titles[tone];
}

/* What a state means to whoever depends on the thing. A state that is not listed is good. */
static const struct {
    const char *state;
    enum cs_tone tone;
} tones[] = {
    {"Failed", CS_TONE_BAD},
    {"Down", CS_TONE_BAD},
    {"Off", CS_TONE_BAD},
    {"Frozen", CS_TONE_BAD},
    {"Dumping", CS_TONE_BAD},
    {"Hung", CS_TONE_BAD},
    {"Unreachable", CS_TONE_BAD},
    {"Unavailable", CS_TONE_BAD},
    {"SUSPECT", CS_TONE_BAD},
    {"RECOVERY_PENDING", CS_TONE_BAD},
    {"LoggedOut", CS_TONE_BAD},
    {"Booting", CS_TONE_PENDING},
    {"ShuttingDown", CS_TONE_PENDING},
    {"Joining", CS_TONE_PENDING},
    {"Forming", CS_TONE_PENDING},
    {"Pending", CS_TONE_PENDING},
    {"OnlinePending", CS_TONE_PENDING},
    {"OfflinePending", CS_TONE_PENDING},
    {"Starting", CS_TONE_PENDING},
    {"Stopping", CS_TONE_PENDING},
    {"RestartWait", CS_TONE_PENDING},
    {"Waiting", CS_TONE_PENDING},
    {"RECOVERING", CS_TONE_PENDING},
    {"RESTORING", CS_TONE_PENDING},
    {"Partitioned", CS_TONE_PENDING},
    {"Offline", CS_TONE_OFF},
    {"OFFLINE", CS_TONE_OFF},
    {"Stopped", CS_TONE_OFF},
    {"Evicted", CS_TONE_OFF},
    {"NotInstalled", CS_TONE_OFF},
    {"Paused", CS_TONE_CALM},
    {"PartialOnline", CS_TONE_CALM},
    {"StandingIn", CS_TONE_CALM},
    {"STOP", CS_TONE_BAD},
    {"WAIT", CS_TONE_PENDING},
    {"SECOND", CS_TONE_OFF},
    {"ALONE", CS_TONE_CALM},
    {"not uptodate", CS_TONE_BAD},
    {"resynchronizing", CS_TONE_PENDING},
    {"incomplete", CS_TONE_BAD},
};

static enum cs_tone tone_of(const char *state)
{
    for (size_t i = 0; i < CS_LEN(tones); i++) {
        if (strcmp(tones[i].state, state) == 0) {
            return tones[i].tone;
        }
    }
    return CS_TONE_GOOD;
}

struct maker {
    const struct cs_story *story;
    struct cs_lanes *lanes;
    struct cs_map *places; /* of the lanes, by id */
    size_t room, mark_room;
};

#define CS_LANE_NONE CS_LANES

/* CS_LANES: the subject has no lane. */
static enum cs_lane_kind kind_of(const struct cs_story *story, const char *subject)
{
    static const enum cs_lane_kind kinds[] = {
#define PART(id, name, prefix, after, title, lane, ...) CS_LANE_##lane,
#define ASPECT(id)                                      CS_LANE_NONE,
#include "vocabulary/parts.def"
        [CS_PT_NONE] = CS_LANE_NONE};
    return cs_story_is_placeholder(story, subject) ? CS_LANES : kinds[cs_part_of(subject)];
}

static size_t find_lane(const struct maker *maker, const char *subject)
{
    int64_t place = subject == nullptr ? -1
                                       : cs_map_get(maker->places, subject, strlen(subject), -1);
    return place < 0 ? SIZE_MAX : (size_t)place;
}

/* The lane of a subject, a new one the first time. */
static struct cs_lane *lane_of(struct maker *maker, const char *subject, enum cs_lane_kind kind)
{
    struct cs_lanes *lanes = maker->lanes;
    size_t place = find_lane(maker, subject);
    if (place != SIZE_MAX) {
        return &lanes->list[place];
    }
    if (lanes->count == maker->room) {
        maker->room = maker->room == 0 ? 32 : 2 * maker->room;
        struct cs_lane *list = CS_NEW_ARRAY(maker->story->arena, struct cs_lane, maker->room);
        for (size_t i = 0; i < lanes->count; i++) {
            list[i] = lanes->list[i];
        }
        lanes->list = list;
    }
    struct cs_text label = {0};
    cs_story_who(maker->story, subject, &label);
    cs_map_put(maker->places, subject, (int64_t)lanes->count);
    struct cs_lane *lane = &lanes->list[lanes->count++];
    *lane = (struct cs_lane){.id = subject, .kind = kind};
    lane->label = cs_arena_text(maker->story->arena, label.bytes, label.length);
    cs_text_free(&label);
    return lane;
}

/* Ends the lane's last bar at `at`; it goes when it is empty. */
static void end_bar(struct cs_lane *lane, cs_time at)
{
    if (lane->count > 0) {
        lane->bars[lane->count - 1].to = at;
        lane->count -= lane->bars[lane->count - 1].from == at;
    }
}

static void begin_bar_of(struct maker *maker, struct cs_lane *lane, const struct cs_record *record,
                         const char *state, enum cs_tone tone, const char *holder)
{
    end_bar(lane, record->t_us);
    struct cs_bar *last = lane->count == 0 ? nullptr : &lane->bars[lane->count - 1];
    if (last != nullptr && last->state == state && last->holder == holder) {
        return; /* it goes on: only its reason changed */
    }
    if (lane->count == lane->room) {
        lane->room = lane->room == 0 ? 4 : 2 * lane->room;
        struct cs_bar *bars = CS_NEW_ARRAY(maker->story->arena, struct cs_bar, lane->room);
        for (size_t i = 0; i < lane->count; i++) {
            bars[i] = lane->bars[i];
        }
        lane->bars = bars;
    }
    lane->bars[lane->count++] = (struct cs_bar){
        .from = record->t_us, .state = state, .holder = holder, .tone = tone, .seq = record->seq};
}

static void begin_bar(struct maker *maker, struct cs_lane *lane, const struct cs_record *record,
                      const char *state, const char *holder)
{
    begin_bar_of(maker, lane, record, state, tone_of(state), holder);
}

static const char *present_state(const struct cs_lane *lane)
{
    return lane->count == 0 ? "Offline" : lane->bars[lane->count - 1].state;
}

static const char *present_holder(const struct cs_lane *lane)
{
    return lane->count == 0 ? nullptr : lane->bars[lane->count - 1].holder;
}

static const char *name_or_none(const char *subject)
{
    return subject == nullptr ? nullptr : cs_story_name(subject);
}

/* Disks have no states of their own in a trace: these words are ours. */
static void take_disk(struct maker *maker, struct cs_lane *lane, const struct cs_record *record)
{
    const char *const *texts = maker->story->language->texts;
    if (record->kind == CS_KIND_RESERVE && strcmp(record->what, "defend") != 0) {
        const char *holder = name_or_none(record->to);
        if (present_state(lane) == texts[CS_T_DISK_BROKEN]) {
            begin_bar_of(maker, lane, record, texts[CS_T_DISK_BROKEN], CS_TONE_BAD, holder);
        } else if (holder == nullptr) {
            begin_bar_of(maker, lane, record, texts[CS_T_DISK_FREE], CS_TONE_OFF, nullptr);
        } else {
            begin_bar_of(maker, lane, record, texts[CS_T_DISK_RESERVED], CS_TONE_GOOD, holder);
        }
    } else if (record->kind == CS_KIND_FAULT && cs_is_verb(record->what, CS_V_FAIL_DISK)) {
        begin_bar_of(maker, lane, record, texts[CS_T_DISK_BROKEN], CS_TONE_BAD, nullptr);
    } else if (record->kind == CS_KIND_REPAIR && cs_is_verb(record->what, CS_V_REPAIR_DISK)) {
        begin_bar_of(maker, lane, record, texts[CS_T_DISK_FREE], CS_TONE_OFF, nullptr);
    }
}

/* What the record changes in its subject's lane. */
static void take(struct maker *maker, const struct cs_record *record)
{
    enum cs_lane_kind kind = kind_of(maker->story, record->subject);
    if (kind == CS_LANES) {
        return;
    }
    bool state = record->kind == CS_KIND_STATE && kind != CS_LANE_DISK;
    bool work = record->kind == CS_KIND_WORK && kind == CS_LANE_CLIENT;
    bool owner = record->kind == CS_KIND_OWNER && kind == CS_LANE_ROLE;
    bool disk = kind == CS_LANE_DISK &&
                (record->kind == CS_KIND_RESERVE || record->kind == CS_KIND_FAULT ||
                 record->kind == CS_KIND_REPAIR);
    if (!state && !work && !owner && !disk) {
        return;
    }
    struct cs_lane *lane = lane_of(maker, record->subject, kind);
    if (owner) {
        begin_bar(maker, lane, record, present_state(lane), name_or_none(record->to));
    } else if (disk) {
        take_disk(maker, lane, record);
    } else if (work) {
        bool works = strcmp(record->to, "working") == 0;
        /* No record says when the other node takes over the users of a split brain. */
        const bool has_server = works && !cs_pair_is_split(maker->story, record->t_us);
        const char *const *texts = maker->story->language->texts;
        begin_bar_of(maker, lane, record, texts[works ? CS_T_TONE_GOOD : CS_T_UNAVAILABLE],
                     works ? CS_TONE_GOOD : CS_TONE_BAD,
                     has_server ? name_or_none(record->object) : nullptr);
    } else {
        begin_bar(maker, lane, record, record->to, present_holder(lane));
    }
}

static bool is_mark(const struct cs_record *record)
{
    return record->kind == CS_KIND_ACTION ||
           ((record->kind == CS_KIND_FAULT || record->kind == CS_KIND_REPAIR) &&
            !cs_is_consequence(record));
}

/* An action whose fault or repair follows at once is one mark, not two. */
static bool is_said_by_the_next(const struct cs_trace *trace, size_t place)
{
    const struct cs_record *record = &trace->records[place];
    const struct cs_record *next = place + 1 < trace->count ? record + 1 : nullptr;
    return record->kind == CS_KIND_ACTION && next != nullptr && next->kind != CS_KIND_ACTION &&
           is_mark(next) && next->cause == record->seq && strcmp(next->what, record->what) == 0;
}

static void add_mark(struct maker *maker, const struct cs_record *record)
{
    struct cs_lanes *lanes = maker->lanes;
    if (lanes->n_marks == maker->mark_room) {
        maker->mark_room = maker->mark_room == 0 ? 16 : 2 * maker->mark_room;
        struct cs_mark *marks = CS_NEW_ARRAY(maker->story->arena, struct cs_mark, maker->mark_room);
        for (size_t i = 0; i < lanes->n_marks; i++) {
            marks[i] = lanes->marks[i];
        }
        lanes->marks = marks;
    }
    const char *struck = record->kind == CS_KIND_ACTION ? record->object : record->subject;
    lanes->marks[lanes->n_marks++] = (struct cs_mark){
        record, find_lane(maker, struck), cs_action_number(maker->story, lanes->actions, record)};
}

/* By kind; lanes of one kind stay as they came. */
static void sort_lanes(struct maker *maker)
{
    struct cs_lanes *lanes = maker->lanes;
    struct cs_lane *sorted = CS_NEW_ARRAY(maker->story->arena, struct cs_lane, lanes->count + 1);
    size_t count = 0;
    maker->places = cs_map_new(maker->story->arena, lanes->count);
    for (int kind = 0; kind < CS_LANES; kind++) {
        for (size_t i = 0; i < lanes->count; i++) {
            if ((int)lanes->list[i].kind == kind && lanes->list[i].count > 0) {
                cs_map_put(maker->places, lanes->list[i].id, (int64_t)count);
                sorted[count++] = lanes->list[i];
            }
        }
    }
    lanes->list = sorted;
    lanes->count = count;
}

struct cs_lanes *cs_lanes_make(const struct cs_story *story, const struct cs_outages *outages)
{
    struct maker maker = {.story = story,
                          .lanes = CS_NEW(story->arena, struct cs_lanes),
                          .places = cs_map_new(story->arena, 0)};
    const struct cs_trace *trace = story->trace;
    maker.lanes->horizon = story->horizon;
    maker.lanes->actions = cs_told_actions_find(story);
    for (size_t i = 0; i < trace->count; i++) {
        take(&maker, &trace->records[i]);
    }
    for (size_t i = 0; i < maker.lanes->count; i++) {
        end_bar(&maker.lanes->list[i], story->horizon);
    }
    cs_lanes_mark_outages(story, outages, maker.lanes);
    sort_lanes(&maker);
    for (size_t i = 0; i < trace->count; i++) {
        if (is_mark(&trace->records[i]) && !is_said_by_the_next(trace, i)) {
            add_mark(&maker, &trace->records[i]);
        }
    }
    return maker.lanes;
}

const char *cs_lane_name(const struct cs_lane *lane)
{
    bool in_full = lane->kind == CS_LANE_CLIENT || lane->kind == CS_LANE_COMPONENT ||
                   cs_is_part(lane->id, CS_PT_PAIR_DATA);
    return in_full ? lane->label : cs_story_name(lane->id);
}
