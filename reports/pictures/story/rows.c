#include "reports/pictures/story/rows.h"

#include <string.h>

#include "language/english/lead.h"
#include "outcome/infrastructure.h"
#include "outcome/lookup.h"
#include "outcome/pair.h"

#define FILLED(story, text, ...) CS_FILLED((story)->arena, (story)->language, (text), __VA_ARGS__)

enum { MOST_NODES = 4, OTHER_ROWS = MOST_NODES + 2 /* recording, and the failover period */ };

/* ---- Marks ---- */

static bool is_mark(const struct cs_story *story, const struct cs_record *record, bool has_faults)
{
    if (record->kind == CS_KIND_ACTION) {
        return !has_faults;
    }
    return (record->kind == CS_KIND_FAULT || record->kind == CS_KIND_REPAIR) && has_faults &&
           !cs_is_consequence(record) && cs_reaction_of(story, record) == CS_REACTION_NONE;
}

/* What happens at the same moment has one mark. */
static void find_marks(const struct cs_summary *summary, struct cs_story_rows *rows)
{
    const struct cs_story *story = summary->report->story;
    const enum cs_situation situation = summary->course.occasion.situation;
    const bool has_faults = cs_records_of(story, CS_KIND_FAULT).count > 0;
    rows->marks = CS_NEW_ARRAY(story->arena, struct cs_story_mark, story->trace->count);
    for (const struct cs_record *at = story->begin; at < story->end; at++) {
        const struct cs_story_mark mark = {at->t_us, at->kind == CS_KIND_REPAIR};
        const struct cs_story_mark *last = rows->n_marks == 0 ? nullptr
                                                              : &rows->marks[rows->n_marks - 1];
        if (!cs_story_is_setup(story, at) && is_mark(story, at, has_faults) &&
            (last == nullptr || last->at != mark.at || last->is_repair != mark.is_repair)) {
            rows->marks[rows->n_marks++] = mark;
            rows->n_actions += !mark.is_repair;
        }
    }
    const bool crashes = situation == CS_SITUATION_CRASH || situation == CS_SITUATION_CRASHES;
    rows->marks_label = FILLED(story,
                               situation == CS_SITUATION_RESTART ? CS_T_STORY_RESTARTS
                               : !has_faults                     ? CS_T_STORY_WORK
                               : crashes                         ? CS_T_STORY_CRASHES
                                                                 : CS_T_STORY_FAULTS,
                               {"count", cs_count_text(story, rows->n_actions)});
}

/* ---- Services ---- */

/* A service without a target of its own shares the verdict on the run. */
static bool is_tolerated(const struct cs_summary *summary, const struct cs_served *served,
                         const struct cs_outage *outage)
{
    const struct cs_summary_services *services = &summary->services;
    const struct cs_targets *targets = services->targets;
    bool has_own = false, is_within = true;
    for (const struct cs_summary_row *row = services->rows; row < services->rows + services->n_rows;
         row++) {
        if (row->served == served && row->target != nullptr &&
            row->target->kind == CS_TARGET_OUTAGE && !cs_target_is_untested(row->target)) {
            has_own = true;
            is_within &= outage->to - outage->from <= row->target->limit;
        }
    }
    return !outage->lasts && (has_own ? is_within
                                      : targets->count > targets->untested &&
                                            targets->missed + targets->undecided == 0);
}

static struct cs_story_row service_row(const struct cs_summary *summary, const char *name,
                                       const struct cs_served *served)
{
    const struct cs_report *report = summary->report;
    const struct cs_story *story = report->story;
    struct cs_story_row row = {
        .label = name,
        .is_service = true,
        .note = served->n_outages == 0 ? story->language->texts[CS_T_STORY_UNAFFECTED] : nullptr,
        .list = CS_NEW_ARRAY(story->arena, struct cs_stretch, served->n_outages + 1)};
    for (size_t i = 0; i < served->n_outages; i++) {
        const struct cs_outage *it = &served->outages[i];
        const char *span = cs_doc_span(report, it->to - it->from);
        row.list[row.count++] = (struct cs_stretch){
            is_tolerated(summary, served, it) ? CS_STRETCH_TOLERATED : CS_STRETCH_OUTAGE,
            it->from,
            it->to,
            it->lasts,
            {it->lasts ? story->language->texts[CS_T_STORY_STILL_OUT]
                       : FILLED(story, CS_T_STORY_OUT_FOR, {"span", span}),
             it->lasts ? nullptr : span}};
    }
    return row;
}

static bool is_shown(const struct cs_summary_services *services, size_t place)
{
    const struct cs_summary_row *row = &services->rows[place];
    bool is = row->served != nullptr && row->served->n_outages > 0 && !cs_row_is_loss(row) &&
              (row->harm != nullptr || row->service != nullptr);
    for (size_t i = 0; is && i < place; i++) { /* a service may have several targets */
        is = services->rows[i].served != row->served || services->rows[i].service == nullptr;
    }
    return is;
}

/* The first rows of the table, and recording if it continues. */
static void add_services(const struct cs_summary *summary, size_t most, struct cs_story_rows *rows)
{
    const struct cs_summary_services *services = &summary->services;
    for (size_t i = 0; i < services->n_main && rows->count < most; i++) {
        const struct cs_summary_row *row = &services->rows[i];
        if (is_shown(services, i)) {
            rows->list[rows->count++] = service_row(
                summary, row->harm != nullptr ? row->name : row->service, row->served);
        }
    }
    const struct cs_served *calm[2] = {nullptr, nullptr}; /* log-in, if nothing else has a row */
    for (size_t i = 0; i < services->count; i++) {
        const struct cs_summary_service *it = &services->list[i];
        const size_t place = it->rank == CS_SERVICE_RECORDING;
        const bool is_due = place == 1 || (it->rank == CS_SERVICE_LOG_IN && rows->count == 0);
        calm[place] = is_due && calm[place] == nullptr ? it->served : calm[place];
    }
    for (size_t i = 0; i < CS_LEN(calm); i++) {
        if (calm[i] != nullptr && calm[i]->n_outages == 0) {
            const char *family = cs_service_family(summary->report->story->arena,
                                                   calm[i]->told->id);
            rows->list[rows->count++] = service_row(summary, cs_story_name(family), calm[i]);
        }
    }
}

/* ---- Where the role runs ---- */

/* The role that reached its limit, else that of the story, else the one that moved last or has the
 * Management Server. NULL: the design has none. */
static const struct cs_lane *role_lane(const struct cs_summary *summary,
                                       const struct cs_lanes *lanes)
{
    const struct cs_story *story = summary->report->story;
    const struct cs_run_course *course = &summary->course;
    const struct cs_record *last = course->moves.count == 0
                                       ? nullptr
                                       : course->moves.list[course->moves.count - 1];
    const char *wanted = course->refusal != nullptr ? course->refusal->subject
                         : course->served != nullptr && course->served->kind == CS_SERVED_ROLE
                             ? course->served->told->id
                         : last != nullptr ? last->subject
                         : course->restart != nullptr
                             ? cs_story_container(story, course->restart->subject)
                             : nullptr;
    const struct cs_lane *found = nullptr;
    for (size_t place = 0; place < lanes->count; place++) {
        const struct cs_lane *it = &lanes->list[place];
        const struct cs_told *told = it->kind == CS_LANE_ROLE ? cs_story_entity(story, it->id)
                                                              : nullptr;
        if (told != nullptr && cs_same_text(it->id, wanted)) {
            return it;
        }
        const bool is_better = found == nullptr || it->count >= found->count;
        found = told != nullptr && !told->is_core_group && is_better ? it : found;
    }
    return found;
}

/* The row of a node; a new one if there is room, else NULL. */
static struct cs_story_row *node_row(struct cs_arena *arena, struct cs_story_rows *rows,
                                     size_t first, const char *node, size_t room)
{
    for (size_t i = first; i < rows->count; i++) {
        if (strcmp(rows->list[i].label, node) == 0) {
            return &rows->list[i];
        }
    }
    if (rows->count - first == MOST_NODES) {
        return nullptr;
    }
    rows->list[rows->count] = (struct cs_story_row){
        .label = node, .list = CS_NEW_ARRAY(arena, struct cs_stretch, room + 1)};
    return &rows->list[rows->count++];
}

/* The last count of the role's failovers in the time; NULL. */
static const struct cs_record *failover_in(const struct cs_story *story, const char *role,
                                           cs_time from, cs_time to, const char *verdict)
{
    const struct cs_records counts = cs_records_until(cs_records_about(story, CS_KIND_COUNT, role),
                                                      to);
    for (size_t i = counts.count; i-- > 0 && counts.list[i]->t_us >= from;) {
        if (cs_same_text(counts.list[i]->to, verdict) && counts.list[i]->from != nullptr) {
            return counts.list[i];
        }
    }
    return nullptr;
}

/* `arrived`: when the role last ran on another node, if this is its first time here since; or -1.
 */
static void name_stretch(const struct cs_summary *summary, const char *role, cs_time arrived,
                         struct cs_stretch *stretch)
{
    const struct cs_story *story = summary->report->story;
    const char *const *texts = story->language->texts;
    const bool has_limit = summary->course.kind == CS_COURSE_LIMIT;
    if (stretch->kind == CS_STRETCH_RUNNING) {
        const struct cs_record *count = arrived < 0 || !has_limit
                                            ? nullptr
                                            : failover_in(story, role, arrived, stretch->from,
                                                          "allowed");
        stretch->texts[0] = count == nullptr
                                ? (has_limit ? nullptr : texts[CS_T_STORY_RUNNING])
                                : FILLED(story, CS_T_STORY_FAILOVER,
                                         {"count", cs_count_text(story, (size_t)count->value)},
                                         {"limit", count->from});
    } else if (stretch->kind != CS_STRETCH_STOPPED) {
        stretch->texts[0] =
            texts[stretch->kind == CS_STRETCH_STARTING ? CS_T_STORY_STARTING : CS_T_STORY_STOPPING];
    } else if (has_limit && failover_in(story, role, stretch->from - CS_MINUTE, stretch->to - 1,
                                        "refused") != nullptr) {
        stretch->texts[0] = stretch->lasts
                                ? nullptr
                                : FILLED(story, CS_T_STORY_LIMIT_WAIT,
                                         {"span", cs_doc_span(summary->report,
                                                              stretch->to - stretch->from)});
        stretch->texts[1] = texts[CS_T_STORY_LIMIT];
    } else {
        stretch->texts[0] = texts[CS_T_STORY_STOPPED];
    }
}

/* The end of the bars from `place` on in which the role stays on its node without running. */
static size_t end_of_standstill(const struct cs_lane *lane, size_t place)
{
    size_t end = place;
    while (end < lane->count && lane->bars[end].tone != CS_TONE_GOOD &&
           cs_same_text(lane->bars[end].holder, lane->bars[place].holder)) {
        end++;
    }
    return end;
}

/* Of a role's many states, a standstill shows only whether it is on its way up or down. So a start
 * that fails is part of the time in which it is stopped. */
static enum cs_stretch_kind kind_of(const struct cs_lane *lane, size_t place, size_t end)
{
    const struct cs_bar *bar = &lane->bars[place];
    if (bar->tone == CS_TONE_GOOD) {
        return CS_STRETCH_RUNNING;
    }
    const bool runs = end < lane->count && cs_same_text(lane->bars[end].holder, bar->holder);
    for (size_t i = place; i < end; i++) {
        const struct cs_bar *later = &lane->bars[i];
        /* It may rest for a moment between two steps, and wait for another role before a start. */
        const cs_time most = runs && strcmp(later->state, "Offline") == 0 ? 2 * CS_MINUTE
                                                                          : 20 * CS_SECOND;
        if (strcmp(later->state, "Pending") != 0 && later->to - later->from > most) {
            return CS_STRETCH_STOPPED;
        }
    }
    return runs ? CS_STRETCH_STARTING : CS_STRETCH_STOPPING;
}

/* A lane names no node while its role doesn't work. If it goes on where it was, it stayed there. */
static struct cs_lane with_stays(struct cs_arena *arena, const struct cs_lane *lane)
{
    struct cs_lane copy = *lane;
    copy.bars = CS_COPY_ARRAY(arena, lane->bars, lane->count);
    for (size_t i = 1, next = 1; i < copy.count; i++) {
        next = next > i ? next : i;
        while (next < copy.count && copy.bars[next].holder == nullptr) {
            next++;
        }
        if (next < copy.count && cs_same_text(copy.bars[i - 1].holder, copy.bars[next].holder)) {
            copy.bars[i].holder = copy.bars[next].holder;
        }
    }
    return copy;
}

static void add_role(const struct cs_summary *summary, const struct cs_lane *lane,
                     struct cs_story_rows *rows)
{
    const struct cs_story *story = summary->report->story;
    const size_t first = rows->count;
    size_t end = 0;
    struct cs_stretch *open = nullptr;
    const char *holder = nullptr;
    for (size_t i = 0; i < lane->count; i++) {
        const struct cs_bar *bar = &lane->bars[i];
        end = i < end ? end : end_of_standstill(lane, i);
        enum cs_stretch_kind kind = kind_of(lane, i, end);
        if (summary->course.kind == CS_COURSE_LIMIT && kind != CS_STRETCH_STOPPED) {
            kind = CS_STRETCH_RUNNING; /* the count of failovers needs the room */
        }
        const bool stays = cs_same_text(holder, bar->holder);
        if (open != nullptr && stays && open->kind == kind) {
            open->to = bar->to;
        } else {
            struct cs_story_row *row = bar->holder == nullptr || bar->to < summary->zero
                                           ? nullptr
                                           : node_row(story->arena, rows, first, bar->holder,
                                                      lane->count);
            open = row == nullptr ? nullptr : &row->list[row->count++];
            if (open != nullptr) {
                *open = (struct cs_stretch){.kind = kind, .from = bar->from, .to = bar->to};
            }
        }
        holder = bar->holder;
    }
    for (struct cs_story_row *row = rows->list + first; row < rows->list + rows->count; row++) {
        for (struct cs_stretch *it = row->list; it < row->list + row->count; it++) {
            const bool is_new = it == row->list || it[-1].to < it->from;
            it->lasts = it->to >= story->horizon;
            name_stretch(summary, lane->id, is_new ? it->from - 5 * CS_MINUTE : -1, it);
        }
    }
    if (rows->count > first) {
        rows->list[first].heading = cs_without_vendor(
            story->arena, FILLED(story, CS_T_STORY_RUNS_ON, {"name", cs_story_name(lane->id)}));
    }
}

/* When each node of a pair has the services. */
static void add_pair(const struct cs_story *story, struct cs_story_rows *rows)
{
    const size_t first = rows->count;
    const struct cs_records states = cs_records_of(story, CS_KIND_STATE);
    for (size_t n = 0; n < CS_LEN(story->pair_nodes); n++) {
        const char *node = story->pair_nodes[n];
        struct cs_story_row *row = node_row(story->arena, rows, first, cs_story_name(node),
                                            states.count);
        struct cs_stretch *open = nullptr;
        for (size_t i = 0; i < states.count; i++) {
            const cs_time at = states.list[i]->t_us;
            if (!cs_same_text(cs_pair_node_of(story, states.list[i]->subject), node) ||
                cs_pair_leads(story, node, at) == (open != nullptr)) {
                continue;
            }
            if (open != nullptr) {
                open->to = at;
                open->lasts = false;
                open = nullptr;
            } else {
                open = &row->list[row->count++];
                *open = (struct cs_stretch){CS_STRETCH_RUNNING,
                                            at,
                                            story->horizon,
                                            true,
                                            {story->language->texts[CS_T_STORY_ACTIVE]}};
            }
        }
    }
    rows->list[first].heading = story->language->texts[CS_T_STORY_SERVICES_RUN_ON];
}

/* ---- The failover period ---- */

/* It begins with the first failover that the refused one counts. */
static void add_period(const struct cs_summary *summary, struct cs_story_rows *rows)
{
    const struct cs_story *story = summary->report->story;
    const struct cs_record *refusal = summary->course.refusal;
    const int64_t hours = summary->course.period_hours;
    const struct cs_records counts = cs_records_until(
        cs_records_about(story, CS_KIND_COUNT, refusal->subject), refusal->t_us);
    const struct cs_record *first = nullptr;
    for (size_t i = 0; i < counts.count; i++) {
        const struct cs_record *count = counts.list[i];
        first = cs_same_text(count->to, "allowed") && count->value == 1 ? count : first;
    }
    if (first == nullptr || hours <= 0 || refusal->from == nullptr ||
        hours > (CS_TIME_MAX - first->t_us) / CS_HOUR) {
        return;
    }
    const cs_time end = first->t_us + hours * CS_HOUR;
    const char *time = cs_doc_span(summary->report, end - summary->zero);
    struct cs_stretch *period = CS_NEW(story->arena, struct cs_stretch);
    *period = (struct cs_stretch){
        CS_STRETCH_PERIOD,
        first->t_us,
        end,
        true,
        {FILLED(story, CS_T_STORY_PERIOD_IS, {"count", refusal->from}, {"time", time}),
         FILLED(story, CS_T_STORY_PERIOD_ENDS, {"time", time})}};
    rows->list[rows->count++] = (struct cs_story_row){
        .label = FILLED(story, CS_T_STORY_PERIOD, {"hours", cs_count_text(story, (size_t)hours)}),
        .heading = "",
        .list = period,
        .count = 1};
}

struct cs_story_rows cs_story_rows_find(const struct cs_summary *summary,
                                        const struct cs_lanes *lanes, size_t most_services)
{
    const struct cs_story *story = summary->report->story;
    struct cs_story_rows rows = {
        .list = CS_NEW_ARRAY(story->arena, struct cs_story_row, most_services + OTHER_ROWS + 1)};
    find_marks(summary, &rows);
    add_services(summary, most_services, &rows);
    const struct cs_lane *role = cs_story_has_cluster(story) ? role_lane(summary, lanes) : nullptr;
    if (story->pair != nullptr) {
        add_pair(story, &rows);
    } else if (role != nullptr && role->count > 0) {
        const struct cs_lane lane = with_stays(story->arena, role);
        add_role(summary, &lane, &rows);
    }
    if (summary->course.kind == CS_COURSE_LIMIT) {
        add_period(summary, &rows);
    }
    return rows;
}
