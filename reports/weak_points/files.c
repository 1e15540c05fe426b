/* What the files of weak points are made from: the document, the heat map and the data. */
#include "reports/weak_points/layout.h"

static struct cs_document *tell(const struct cs_result *result, struct cs_arena *arena)
{
    return cs_weak_document(cs_weak_summary_for_page(arena, result->of));
}

static bool draw(const struct cs_result *result, enum cs_file_content content,
                 enum cs_picture_type type, const struct cs_report_tools *tools,
                 struct cs_text *out, struct cs_text *why)
{
    (void)content; /* there is one picture */
    struct cs_arena *arena = cs_arena_new(CS_WEAK_MEMORY);
    bool drawn = cs_weak_heat_map_draw(cs_weak_summary_make(arena, result->of), type, tools, out,
                                       why);
    cs_arena_free(arena);
    return drawn;
}

static void write_data(const struct cs_result *result, const struct cs_format *format,
                       struct cs_text *out)
{
    if (format->type == CS_FILE_JSON) {
        cs_weak_json(out, result->of);
        return;
    }
    struct cs_arena *arena = cs_arena_new(CS_WEAK_MEMORY);
    const struct cs_weak_summary *summary = cs_weak_summary_make(arena, result->of);
    (format->type == CS_FILE_CSV ? cs_weak_csv : cs_weak_junit)(summary, out);
    cs_arena_free(arena);
}

struct cs_result cs_weak_result(const struct cs_weak_report *report)
{
    return (struct cs_result){report, 1, report->cover, tell, draw, write_data};
}
