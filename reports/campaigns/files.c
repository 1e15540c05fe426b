#include "reports/campaigns/files.h"

#include "reports/campaigns/pictures.h"
#include "reports/campaigns/subjects.h"

static struct cs_document *tell(const struct cs_result *result, struct cs_arena *arena)
{
    const struct cs_sizing_wish wish = {.detail = CS_DETAIL_FULL,
                                        .cover = result->cover,
                                        .pictured = cs_result_by_subject(arena, result->of)};
    return cs_tell_result(arena, wish.pictured, &wish);
}

static enum cs_sizing_drawing drawing_of(const struct cs_sizing_result *of,
                                         enum cs_file_content content)
{
    static const enum cs_sizing_drawing drawings[CS_CONTENTS] = {
        [CS_CONTENT_NINES] = CS_DRAWING_NINES,
        [CS_CONTENT_BUDGET] = CS_DRAWING_BUDGET,
        [CS_CONTENT_LENGTHS] = CS_DRAWING_LENGTHS,
        [CS_CONTENT_INFLUENCES] = CS_DRAWING_INFLUENCES,
        [CS_CONTENT_CURVE] = CS_DRAWING_CURVE,
        [CS_CONTENT_DIFFERENCES] = CS_DRAWING_DIFFERENCES};
    if (content != CS_CONTENT_MAIN) {
        return drawings[content];
    }
    return of->sizing != NULL       ? CS_DRAWING_NINES
           : of->comparison != NULL ? CS_DRAWING_DIFFERENCES
                                    : CS_DRAWING_CURVE;
}

static bool draw(const struct cs_result *result, enum cs_file_content content,
                 enum cs_picture_type type, const struct cs_report_tools *tools,
                 struct cs_text *out, struct cs_text *why)
{
    struct cs_arena *arena = cs_arena_new(CS_SIZING_MEMORY);
    const struct cs_sizing_picture picture = {drawing_of(result->of, content),
                                              cs_result_by_subject(arena, result->of),
                                              result->cover, tell(result, arena)->title};
    bool drawn = cs_sizing_picture_draw(arena, &picture, type, tools, out, why);
    cs_arena_free(arena);
    return drawn;
}

static void write_data(const struct cs_result *result, const struct cs_format *format,
                       struct cs_text *out)
{
    static cs_sizing_table *const tables[CS_CONTENTS] = {
        [CS_CONTENT_MAIN] = cs_sizing_services_csv,
        [CS_CONTENT_CAUSES] = cs_sizing_causes_csv,
        [CS_CONTENT_FAILURES] = cs_sizing_failures_csv,
        [CS_CONTENT_INFLUENCES] = cs_sizing_influences_csv,
        [CS_CONTENT_GUESSES] = cs_sizing_guesses_csv,
        [CS_CONTENT_LENGTHS] = cs_sizing_lengths_csv};
    const struct cs_sizing_result *of = result->of;
    if (format->type == CS_FILE_CSV) {
        tables[format->content](of, out);
    } else if (of->sizing != NULL) {
        cs_sizing_json_with(out, of->sizing, of->advice);
    } else if (of->comparison != NULL) {
        cs_sizing_comparison_json(out, of->comparison);
    } else {
        cs_sizing_sweep_json(out, of->sweep);
    }
}

struct cs_result cs_campaign_result(const struct cs_sizing_result *result,
                                    const struct cs_cover *cover)
{
    return (struct cs_result){result, 1, cover, tell, draw, write_data};
}
