/* The lanes of the run; those that never changed are named below them. */
#include "language/english/appendix.h"
#include "language/english/common.h"
#include "language/english/timeline.h"
#include "reports/pictures/drawing.h"

static bool changes(const struct cs_lane *lane)
{
    return lane->count > 1;
}

/* In a report for the customer, and in any short one. */
static bool is_brief(const struct cs_drawing *drawing)
{
    return drawing->cover->is_short || (drawing->wish->bare && !drawing->cover->is_full);
}

static bool is_due(const struct cs_drawing *drawing, const struct cs_lane *lane)
{
    const struct cs_told *told = cs_story_entity(drawing->report->story, lane->id);
    return !is_brief(drawing) ||
           (cs_lanes_are_brief(lane->kind) && (told == nullptr || !told->is_core_group));
}

/* Whether they are the same service on two servers, with the same states at the same times. */
static bool are_alike(const struct cs_lane *a, const struct cs_lane *b)
{
    bool alike = cs_service_server(a->id) != nullptr && cs_is_same_service_family(a->id, b->id) &&
                 a->count == b->count;
    for (size_t i = 0; alike && i < a->count; i++) {
        alike = a->bars[i].to == b->bars[i].to && a->bars[i].tone == b->bars[i].tone;
    }
    return alike;
}

/* Makes one lane of those that are alike. It names no machine in its bars. */
static void join_alike(const struct cs_drawing *drawing, struct cs_lanes *lanes)
{
    for (size_t i = 0; i < lanes->count; i++) {
        struct cs_lane *lane = &lanes->list[i];
        size_t kept = i + 1;
        for (size_t j = kept; j < lanes->count; j++) {
            if (!are_alike(lane, &lanes->list[j])) {
                lanes->list[kept++] = lanes->list[j];
            }
        }
        size_t servers = 1 + lanes->count - kept;
        lanes->count = kept;
        if (servers > 1) {
            const char *family = cs_service_family(drawing->arena, lane->id);
            lane->label = CS_FILLED(drawing->arena, drawing->language,
                                    cs_service_workstation(lane->id) == nullptr
                                        ? CS_T_APPENDIX_LANE_SERVERS
                                        : CS_T_APPENDIX_LANE_WORKSTATIONS,
                                    {"name", cs_story_name(family)},
                                    {"count", cs_arena_printf(drawing->arena, "%zu", servers)});
            lane->bars = CS_COPY_ARRAY(drawing->arena, lane->bars, lane->count);
            for (size_t j = 0; j < lane->count; j++) {
                lane->bars[j].holder = nullptr;
            }
        } else if (lane->kind == CS_LANE_CLIENT) {
            lane->label = cs_service_name(drawing->arena, drawing->language, lane->id);
        }
    }
}

static const char *name_calm_ones(const struct cs_drawing *drawing, const struct cs_lanes *lanes)
{
    enum { MOST = 40 };
    size_t count = 0;
    struct cs_text names = {0};
    const char *result = nullptr;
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
                               : CS_FILLED(drawing->arena, drawing->language, CS_T_LIST_AND_MORE,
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
    if (is_brief(drawing)) {
        join_alike(drawing, &shown);
    }
    bool has_table = is_brief(drawing) && drawing->wish->bare && shown.count > 0;
    drawing->words.file = "timeline";
    cs_draw_lanes(drawing, &shown, nullptr, drawing->language->texts[CS_T_PICTURE_TIMELINE],
                  has_table ? nullptr : name_calm_ones(drawing, all));
}
