/* The findings of a design review as a picture: for slides, tickets and chats. */
#include "language/english/review.h"
#include "reports/pictures/drawing.h"
#include "reports/review/review_report.h"

enum { HEIGHT = CS_SLIDE_WIDTH * 9 / 16 * CS_PIXEL, GAP = 8 * CS_PIXEL };

static void draw_findings(struct cs_drawing *drawing, const struct cs_review_summary *summary)
{
    for (size_t i = 0; i < summary->n_checks; i++) {
        const struct cs_review_item *item = &summary->checks[i];
        if (item->is_key) {
            cs_draw_lines(drawing, CS_ON_LABEL,
                          cs_arena_printf(drawing->arena, "%s. %s: %s", item->numbers,
                                          item->severity, item->found),
                          CS_NOTE_LINES);
            cs_draw_lines(drawing, CS_ON_SMALL, item->first_step, CS_NOTE_LINES);
            drawing->y += GAP;
        }
    }
    if (summary->left_out != nullptr) {
        cs_draw_note(drawing, summary->left_out, 1);
    }
}

bool cs_review_slide(const struct cs_review_report *report, enum cs_picture_type type,
                     const struct cs_report_tools *tools, struct cs_text *out, struct cs_text *why)
{
    struct cs_arena *arena = cs_arena_new((size_t)1 << 30);
    const struct cs_cover *cover = cs_review_cover(arena, report);
    const struct cs_review_summary *summary = cs_review_summary_make(arena, cover->language,
                                                                     report->review);
    const struct cs_picture_wish wish = {.type = type};
    struct cs_sheet sheet = {.arena = arena, .width = CS_SLIDE_WIDTH};
    const struct cs_picture_words words = {
        .file = "review",
        .title = cs_review_title(arena, report),
        .shows = cover->language->texts[CS_T_REVIEW_SLIDE_SHOWS]};
    struct cs_drawing drawing = cs_drawing_begin(&sheet, &wish, cover, words);
    if (cover->logo != nullptr) {
        drawing.y += 8 * CS_PIXEL;
        cs_draw_logo_line(&drawing, "");
    }
    cs_draw_title(&drawing, summary->headline);
    draw_findings(&drawing, summary);
    cs_draw_end(&drawing);
    sheet.height = HEIGHT / CS_PIXEL > sheet.height ? HEIGHT / CS_PIXEL : sheet.height;
    bool good = cs_sheet_draw(&sheet, type, &drawing.words, tools, out, why);
    cs_sheet_free(&sheet);
    cs_arena_free(arena);
    return good;
}
