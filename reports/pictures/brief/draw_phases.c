/* The phases of the summary's outage, and the outages of the services, to one scale. */
#include <string.h>

#include "reports/document/summary.h"
#include "reports/pictures/brief/phases.h"
#include "reports/pictures/missed.h"

enum {
    AXIS_TOP = 12 * CS_POINT,
    ROW_GAP = 6 * CS_POINT,
    BAR_HEIGHT = 9 * CS_POINT,
    LEAST_NAMES = 92 * CS_POINT, /* the column of names */
    MOST_NAMES = 150 * CS_POINT,
    GAP = 4 * CS_POINT
};

static const struct cs_brief_font names = {90, false};
static const struct cs_brief_font lengths = {90, true};

/* A row of the summary's table. */
struct row {
    const struct cs_served *served;
    const char *name;
    cs_time limit;    /* the target, if this run misses it; else 0 */
    const char *loss; /* the label of lost data; else NULL */
};

struct timeline {
    struct cs_brief brief;
    const struct cs_story *story;
    const struct cs_language *language;
    const struct cs_summary *summary;
    struct row *rows;
    size_t n_rows;
    struct cs_brief_axis axis;
    int left, width;
};

/* ---- Rows ---- */

/* Those of the table that were interrupted; a service with several targets has one. */
static void find_rows(struct timeline *timeline)
{
    const struct cs_summary_services *services = &timeline->summary->services;
    timeline->rows = CS_NEW_ARRAY(timeline->brief.arena, struct row, services->n_rows + 1);
    for (size_t i = 0; i < services->n_rows; i++) {
        const struct cs_summary_row *row = &services->rows[i];
        const char *name = row->harm != NULL ? row->name : row->service;
        bool is_due = name != NULL && row->served != NULL && row->served->n_outages > 0 &&
                      (i < services->n_main || row->served == services->lead);
        for (size_t k = 0; is_due && k < timeline->n_rows; k++) {
            is_due = timeline->rows[k].served != row->served;
        }
        if (is_due) {
            timeline->rows[timeline->n_rows++] = (struct row){
                row->served, name,
                row->harm != NULL ? 0 : cs_missed_limit(services->targets, row->served->told->id),
                cs_row_is_loss(row) ? cs_summary_figure(timeline->summary->report, row) : NULL};
        }
    }
}

static const char *length_text(const struct timeline *timeline, const struct row *row,
                               const struct cs_outage *outage)
{
    if (row->loss != NULL) {
        return row->loss;
    }
    struct cs_arena *arena = timeline->brief.arena;
    const char *length = cs_doc_minutes(arena, outage->to - outage->from);
    return outage->lasts
               ? CS_FILLED(arena, timeline->language, CS_T_PICTURE_STILL_OUT, {"span", length})
               : length;
}

/* ---- The axis ---- */

static void make_axis(struct timeline *timeline)
{
    struct cs_brief_place place = {timeline->left, timeline->width - 12 * CS_POINT, 0,
                                   timeline->summary->zero, timeline->story->horizon};
    size_t count = 0;
    for (size_t i = 0; i < timeline->n_rows; i++) {
        count += timeline->rows[i].served->n_outages;
    }
    struct cs_brief_interval *list = CS_NEW_ARRAY(timeline->brief.arena, struct cs_brief_interval,
                                                  count);
    count = 0;
    for (size_t i = 0; i < timeline->n_rows; i++) {
        const struct cs_served *served = timeline->rows[i].served;
        for (size_t j = 0; j < served->n_outages; j++) {
            const struct cs_outage *outage = &served->outages[j];
            int room = cs_brief_width(&lengths, length_text(timeline, &timeline->rows[i], outage)) +
                       GAP;
            place.after = room > place.after ? room : place.after;
            list[count++] = (struct cs_brief_interval){outage->from, outage->to};
        }
    }
    const struct cs_outage *lead = timeline->summary->outage;
    timeline->axis = cs_brief_axis_make(list, count, lead == NULL ? list->from : lead->from,
                                        &place);
}

/* ---- Drawing ---- */

/* `next` is where the next bar of the row begins, or the picture ends. Returns whether the label
 * had room. */
static bool draw_bar(const struct timeline *timeline, const struct row *row,
                     const struct cs_outage *outage, int y, int next)
{
    enum { STEP = 42, LEAST = 12 };
    const struct cs_brief *brief = &timeline->brief;
    bool misses = row->limit > 0 && outage->to - outage->from > row->limit;
    int from = cs_brief_axis_x(&timeline->axis, outage->from);
    int to = cs_brief_axis_x(&timeline->axis, outage->to);
    to = to < from + LEAST ? from + LEAST : to;
    int target = misses ? cs_brief_axis_x(&timeline->axis, outage->from + row->limit) : to;
    const struct cs_brief_box good = {from, y, target - from, BAR_HEIGHT};
    if (target > from) {
        cs_brief_rect(brief, "b-bar", &good, 0);
    }
    if (misses) {
        const struct cs_brief_box over = {target, y, to - target, BAR_HEIGHT};
        const struct cs_brief_box edge = {target + 4, y + 4, to > target + 8 ? to - target - 8 : 0,
                                          BAR_HEIGHT - 8};
        cs_brief_rect(brief, "b-paper", &over, 0);
        cs_brief_hatch(brief, "b-over", &over, STEP);
        cs_brief_rect(brief, "b-over-edge", &edge, 0);
        cs_brief_line(brief, "b-target", target, y - 25, target, y + BAR_HEIGHT + 25);
    }
    const char *text = length_text(timeline, row, outage);
    int width = cs_brief_width(&lengths, text);
    if (to + GAP + width <= next) {
        const struct cs_brief_box behind = {to + GAP / 2, y, width + GAP / 2, BAR_HEIGHT};
        cs_brief_rect(brief, "b-paper", &behind, 0);
        cs_brief_text(brief, misses || row->loss != NULL ? "b-missed" : "b-ink", &lengths,
                      CS_BRIEF_START, to + GAP, y + 75, text, NULL);
    }
    return to + GAP + width <= next;
}

/* Returns where its name ends. */
static int draw_row(const struct timeline *timeline, const struct row *row, int y)
{
    const struct cs_served *served = row->served;
    const struct cs_brief_paragraph name = {.class = "b-ink", .font = &names, .text = row->name};
    cs_time unlabelled = 0; /* the label of a shorter bar behind it would seem to be its own */
    for (size_t i = 0; i < served->n_outages; i++) {
        const struct cs_outage *outage = &served->outages[i];
        if (!cs_brief_axis_has(&timeline->axis, outage->from)) {
            continue;
        }
        int next = timeline->width;
        for (size_t j = i + 1; j < served->n_outages; j++) {
            if (cs_brief_axis_has(&timeline->axis, served->outages[j].from)) {
                next = cs_brief_axis_x(&timeline->axis, served->outages[j].from);
                break;
            }
        }
        const cs_time length = outage->to - outage->from;
        const bool is_dwarfed = length < unlabelled / 2 && !outage->lasts;
        unlabelled = draw_bar(timeline, row, outage, y, is_dwarfed ? 0 : next) ? 0 : length;
    }
    return cs_brief_paragraph(&timeline->brief, &name, 0, y - CS_POINT, timeline->left - GAP);
}

/* A note with its label; nothing when it is empty. Returns where it ends. */
static int draw_note(const struct timeline *timeline, const char *label, const char *text, int y)
{
    static const struct cs_brief_font font = {78, false};
    if (text[0] == '\0') {
        return y;
    }
    struct cs_brief_paragraph note = {.class = "b-soft", .font = &font, .text = label};
    (void)cs_brief_paragraph(&timeline->brief, &note, 0, y, timeline->left - GAP);
    note.text = text;
    return 2 * CS_POINT + cs_brief_paragraph(&timeline->brief, &note, timeline->left, y,
                                             timeline->width - timeline->left);
}

static const char *left_out(const struct timeline *timeline)
{
    size_t count = timeline->axis.left_out;
    return count == 0 ? ""
           : count == 1
               ? timeline->language->texts[CS_T_BRIEF_MORE_OUTAGE]
               : CS_FILLED(timeline->brief.arena, timeline->language, CS_T_BRIEF_MORE_OUTAGES,
                           {"count", cs_arena_printf(timeline->brief.arena, "%zu", count)});
}

/* Draws everything but the axis behind it, whose end is returned; `y` is then the picture's. */
static int draw_rows(const struct timeline *timeline, int *y)
{
    const struct cs_summary *summary = timeline->summary;
    const char *const *texts = timeline->language->texts;
    const char *phases = "";
    bool misses = false;
    int top = AXIS_TOP + 4 * CS_POINT;
    const struct cs_phases *all = summary->outage == NULL
                                      ? NULL
                                      : cs_phases_find(timeline->story, summary->services.lead,
                                                       summary->outage);
    bool repeats_bar = all == NULL || all->count == 1;
    *y = repeats_bar ? top
                     : cs_brief_phases_draw(&timeline->brief, timeline->story, &timeline->axis, all,
                                            top, &phases);
    if (*y > top) {
        const struct cs_brief_paragraph label = {
            .class = "b-ink",
            .font = &lengths,
            .text = CS_FILLED(timeline->brief.arena, timeline->language, CS_T_BRIEF_PHASES,
                              {"name", summary->services.lead->told->name})};
        int end = cs_brief_paragraph(&timeline->brief, &label, 0, top, timeline->left - GAP);
        *y = end > *y ? end : *y;
    }
    *y += ROW_GAP;
    for (size_t i = 0; i < timeline->n_rows; i++) {
        *y = draw_row(timeline, &timeline->rows[i], *y) + ROW_GAP;
        misses = misses || timeline->rows[i].limit > 0;
    }
    int end = *y - 3 * CS_POINT;
    *y = draw_note(timeline, texts[CS_T_BRIEF_IN_ORDER], phases, *y);
    *y = draw_note(timeline, "", misses ? texts[CS_T_BRIEF_HATCHED] : "", *y);
    *y = draw_note(timeline, "", left_out(timeline), *y);
    return end;
}

bool cs_svg_phases_brief(struct cs_text *out, const struct cs_report *report, int width,
                         const char *shows)
{
    struct cs_arena *arena = report->story->arena;
    struct cs_text parts = {0};
    struct cs_text rows = {0};
    struct timeline timeline = {.brief = {&rows, arena},
                                .story = report->story,
                                .language = report->cover->language,
                                .summary = cs_summary_make(report),
                                .left = LEAST_NAMES,
                                .width = width * CS_POINT};
    find_rows(&timeline);
    if (timeline.n_rows == 0) {
        return false;
    }
    for (size_t i = 0; i < timeline.n_rows; i++) {
        int name = cs_brief_width(&names, timeline.rows[i].name) + GAP;
        name = name > MOST_NAMES ? MOST_NAMES : name;
        timeline.left = name > timeline.left ? name : timeline.left;
    }
    make_axis(&timeline);
    int height = 0;
    int end = draw_rows(&timeline, &height);
    const struct cs_brief behind = {&parts, arena};
    cs_brief_axis_draw(&behind, &timeline.axis, AXIS_TOP, end);
    cs_text_add(&parts, rows.bytes, rows.length);
    cs_text_free(&rows);
    cs_brief_close(out, &parts, timeline.width, height, shows);
    return true;
}
