/* The lanes of the run; those that never changed are named below them. */
#include "reports/pictures/drawing.h"

static bool changes(const struct cs_lane *lane)
{
    return lane->count > 1;
}

static bool is_due(const struct cs_drawing *drawing, const struct cs_lane *lane)
{
    return !drawing->report->cover->is_short || cs_lanes_are_brief(lane->kind);
}

static const char *name_calm_ones(const struct cs_drawing *drawing, const struct cs_lanes *lanes)
{
    enum { MOST = 40 };
    size_t count = 0;
    struct cs_text names = {0};
    const char *result = NULL;
    for (size_t i = 0; i < lanes->count; i++) {
        const struct cs_lane *lane = &lanes->list[i];
        if (!changes(lane) && is_due(drawing, lane) && count++ < MOST) {
            const struct cs_hole holes[] = {{"name", cs_lane_name(lane)},
                                            {"state", lane->bars[0].state}};
            cs_text_puts(&names, names.length == 0 ? "" : ", ");
            cs_fill(&names, drawing->language, CS_T_LANE_IS, holes, CS_LEN(holes));
        }
    }
    if (names.length > 0) {
        const char *list = count <= MOST
                               ? names.bytes
                               : CS_FILLED(drawing->arena, drawing->language, CS_T_BRIEF_AND_MORE,
                                           {"list", names.bytes},
                                           {"count",
                                            cs_arena_printf(drawing->arena, "%zu", count - MOST)});
        result = CS_FILLED(drawing->arena, drawing->language, CS_T_LANES_CALM, {"names", list});
    }
    cs_text_free(&names);
    return result;
}

void cs_draw_timeline(struct cs_drawing *drawing)
{
    const struct cs_lanes *all = drawing->lanes;
    struct cs_lanes shown = *all;
    shown.list = CS_NEW_ARRAY(drawing->arena, struct cs_lane, all->count + 1);
    shown.count = 0;
    for (size_t i = 0; i < all->count; i++) {
        if (changes(&all->list[i]) && is_due(drawing, &all->list[i])) {
            shown.list[shown.count++] = all->list[i];
        }
    }
    drawing->words.file = "timeline";
    cs_draw_lanes(drawing, &shown, NULL, drawing->language->texts[CS_T_PICTURE_TIMELINE],
                  name_calm_ones(drawing, all));
}
