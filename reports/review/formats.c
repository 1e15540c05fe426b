/* What the files of design reviews are made from: the document, the slide and the data. */
#include "reports/review/review_report.h"

static struct cs_document *tell(const struct cs_result *result, struct cs_arena *arena)
{
    CS_ASSERT(result->count == 1);
    return cs_tell_review(arena, result->of);
}

static bool draw(const struct cs_result *result, enum cs_file_content content,
                 enum cs_picture_type type, const struct cs_report_tools *tools,
                 struct cs_text *out, struct cs_text *why)
{
    (void)content; /* there is one picture */
    CS_ASSERT(result->count == 1);
    return cs_review_slide(result->of, type, tools, out, why);
}

static void write_data(const struct cs_result *result, const struct cs_format *format,
                       struct cs_text *out)
{
    const struct cs_review_report *reports = result->of;
    if (format->type == CS_FILE_CSV) {
        cs_review_csv(reports, result->count, out);
    } else if (format->type == CS_FILE_JUNIT) {
        cs_review_junit(reports, result->count, out);
    } else {
        for (size_t i = 0; i < result->count; i++) {
            cs_review_json(out, reports[i].review);
        }
    }
}

struct cs_result cs_review_result(const struct cs_review_report *reports, size_t count)
{
    return (struct cs_result){reports, count, reports->cover, tell, draw, write_data};
}
