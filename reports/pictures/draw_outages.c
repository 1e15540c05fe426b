/* When each service was unavailable, for how long in all, and in which phases. */
#include <string.h>

#include "language/english/report.h"
#include "language/english/timeline.h"
#include "reports/pictures/drawing.h"
#include "reports/pictures/phase_boxes.h"
#include "reports/run/report.h"

static enum cs_lane_kind lane_kind_of(enum cs_served_kind kind)
{
    static const enum cs_lane_kind kinds[] = {
        [CS_SERVED_ROLE] = CS_LANE_ROLE,           [CS_SERVED_SERVICE] = CS_LANE_RESOURCE,
        [CS_SERVED_CLIENT] = CS_LANE_CLIENT,       [CS_SERVED_DATABASE] = CS_LANE_DATABASE,
        [CS_SERVED_COMPONENT] = CS_LANE_COMPONENT,
    };
    return kinds[kind];
}

static const char *span_text(const struct cs_drawing *drawing, cs_time span)
{
    struct cs_text text = {0};
    cs_story_short_span(drawing->report->story, span, &text);
    return cs_text_keep(drawing->arena, &text);
}

/* Empty bars are left out, as lanes have none. */
static void add_bar(struct cs_lane *lane, cs_time from, cs_time to, const char *state,
                    enum cs_tone tone)
{
    if (from < to) {
        lane->bars[lane->count++] = (struct cs_bar){
            .from = from, .to = to, .state = state, .tone = tone};
    }
}

/* The outage that `boxes` are the phases of has a bar for each. */
static void fill_lane(struct cs_drawing *drawing, struct cs_lane *lane,
                      const struct cs_served *served, struct cs_phase_boxes boxes)
{
    cs_time at = 0;
    *lane = (struct cs_lane){.id = served->told->id,
                             .label = served->told->name,
                             .kind = lane_kind_of(served->kind),
                             .bars = CS_NEW_ARRAY(drawing->arena, struct cs_bar,
                                                  2 * served->n_outages + boxes.count + 1)};
    for (size_t i = 0; i < served->n_outages; i++) {
        const struct cs_outage *outage = &served->outages[i];
        add_bar(lane, at, outage->from, drawing->language->texts[CS_T_TONE_GOOD], CS_TONE_GOOD);
        const struct cs_outages *outages = drawing->report->outages;
        enum cs_tone tone = cs_outage_works_on(outages, served, outage)     ? CS_TONE_CALM
                            : cs_outage_is_partial(outages, served, outage) ? CS_TONE_PENDING
                                                                            : CS_TONE_BAD;
        at = outage->from;
        for (size_t k = 0; k < boxes.count && boxes.list->from == outage->from; k++) {
            add_bar(lane, at, boxes.list[k].to, boxes.list[k].name, tone);
            at = boxes.list[k].to;
        }
        add_bar(lane, at, outage->to, span_text(drawing, outage->to - at), tone);
        at = outage->to;
    }
    add_bar(lane, at, drawing->report->story->horizon, drawing->language->texts[CS_T_TONE_GOOD],
            CS_TONE_GOOD);
}

/* Who was never out; NULL: nobody. */
static const char *name_unhurt(const struct cs_drawing *drawing)
{
    const char *names = drawing->summary->services.unaffected;
    return names[0] == '\0'
               ? nullptr
               : CS_FILLED(drawing->arena, drawing->language, CS_T_NEVER_OUT, {"names", names});
}

static const char *figure_of(const struct cs_drawing *drawing, const struct cs_served *served)
{
    if (cs_served_works_on(drawing->report->outages, served)) {
        return drawing->language->texts[CS_T_PICTURE_WORKED_ON];
    }
    struct cs_lettering lettering = cs_layer_lettering(CS_ON_FIGURE);
    const char *total = span_text(drawing, served->total);
    if (cs_doc_is_still_out(served)) {
        total = CS_FILLED(drawing->arena, drawing->language, CS_T_PICTURE_STILL_OUT,
                          {"span", total});
    }
    const char *often = CS_FILLED(
        drawing->arena, drawing->language, CS_T_PICTURE_TIMES, {"span", total},
        {"count", cs_arena_printf(drawing->arena, "%zu", served->n_outages)});
    bool fits = cs_letters_width(&lettering, often) < CS_FIGURE_ROOM - 8 * CS_PIXEL;
    return served->n_outages < 2 || !fits ? total : often;
}

/* Two sentences, either of which may be missing. */
static const char *both(const struct cs_drawing *drawing, const char *a, const char *b)
{
    return a == nullptr ? b : b == nullptr ? a : cs_arena_printf(drawing->arena, "%s %s", a, b);
}

static void add_row(struct cs_drawing *drawing, const struct cs_summary_row *row,
                    struct cs_lanes *lanes, const char **figures)
{
    struct cs_lane *lane = &lanes->list[lanes->count];
    figures[lanes->count++] = figure_of(drawing, row->served);
    fill_lane(drawing, lane, row->served, (struct cs_phase_boxes){0});
    lane->label = row->name;
    if (row->harm != nullptr && row->harm->kind == CS_HARM_PARTLY) { /* no target limits it */
        lane->id = cs_subject_of(drawing->arena, CS_PT_CLIENT, row->name);
    }
}

void cs_draw_outages(struct cs_drawing *drawing)
{
    const struct cs_outages *outages = drawing->report->outages;
    const struct cs_summary_services *services = &drawing->summary->services;
    const size_t room = outages->count + services->n_main + 1;
    struct cs_lanes lanes = *drawing->lanes; /* for its marks */
    const char **figures = CS_NEW_ARRAY(drawing->arena, const char *, room);
    lanes.list = CS_NEW_ARRAY(drawing->arena, struct cs_lane, room);
    lanes.count = 0;
    for (const struct cs_summary_row *row = services->rows; row < services->rows + services->n_main;
         row++) {
        if (row->harm != nullptr && row->harm->kind == CS_HARM_PARTLY) {
            add_row(drawing, row, &lanes, figures);
        }
    }
    for (int kind = 0; kind < CS_LANES; kind++) {
        for (size_t i = 0; i < outages->count; i++) {
            const struct cs_served *served = &outages->served[i];
            if ((int)lane_kind_of(served->kind) == kind && served->total > 0) {
                figures[lanes.count] = figure_of(drawing, served);
                fill_lane(drawing, &lanes.list[lanes.count++], served, (struct cs_phase_boxes){0});
            }
        }
    }
    drawing->words.file = "outages";
    cs_draw_lanes(
        drawing, &lanes, figures,
        drawing->language->texts[lanes.count == 0 ? CS_T_NOBODY_OUT : CS_T_PICTURE_OUTAGES],
        both(drawing, name_unhurt(drawing), cs_doc_worked_on(drawing->report)));
}

/* Short phases have no room for their names, so a note lists those of the first outage. */
void cs_draw_phases(struct cs_drawing *drawing)
{
    const struct cs_story *story = drawing->report->story;
    const struct cs_breakdowns *found = cs_doc_breakdowns(drawing->report);
    const size_t room = drawing->report->outages->count + 1;
    struct cs_lanes lanes = *drawing->lanes; /* for its marks */
    const char **figures = CS_NEW_ARRAY(drawing->arena, const char *, room);
    const char *note = nullptr;
    lanes.list = CS_NEW_ARRAY(drawing->arena, struct cs_lane, room);
    lanes.count = 0;
    for (const struct cs_breakdown *it = found->list; it < found->list + found->n_longest; it++) {
        const struct cs_phase_boxes boxes = cs_phase_boxes_of(story, it->phases);
        for (size_t i = 0; i < it->n_served; i++) {
            figures[lanes.count] = figure_of(drawing, it->served[i]);
            fill_lane(drawing, &lanes.list[lanes.count++], it->served[i], boxes);
        }
        if (note == nullptr) {
            note = cs_arena_printf(drawing->arena, "%s: %s.", it->names,
                                   cs_phase_boxes_text(story, &boxes));
        }
    }
    drawing->words.file = "phases";
    cs_draw_lanes(
        drawing, &lanes, figures,
        drawing->language->texts[lanes.count == 0 ? CS_T_PHASES_NONE : CS_T_PICTURE_PHASES], note);
}
