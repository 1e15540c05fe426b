/* The findings of a design review as a picture: for slides, tickets and chats. */
#include "reports/pictures/drawing.h"
#include "reports/review/review_report.h"

enum {
    HEIGHT = CS_SLIDE_WIDTH * 9 / 16 * CS_PIXEL,
    HEADING = 26 * CS_PIXEL,
    FINDING = 36 * CS_PIXEL, /* and its remedy */
    FOOT = 52 * CS_PIXEL
};

static void draw_finding(struct cs_drawing *drawing, const struct cs_design_review *review,
                         const struct cs_design_finding *finding)
{
    const struct cs_document words = {.arena = drawing->arena, .cover = drawing->cover};
    int next = drawing->y + FINDING;
    cs_draw_lines(drawing, CS_ON_LABEL, cs_doc_found(&words, review, finding), 1);
    cs_draw_lines(drawing, CS_ON_SMALL, cs_review_first_step(drawing->arena, finding->check), 1);
    drawing->y = next;
}

static void draw_heading(struct cs_drawing *drawing, const struct cs_design_review *review,
                         enum cs_priority priority)
{
    int next = drawing->y + HEADING;
    drawing->y += 6 * CS_PIXEL;
    cs_draw_lines(drawing, priority == CS_PRIORITY_ERROR ? CS_ON_WARNING : CS_ON_HEADING,
                  cs_review_list_title(drawing->arena, drawing->language, review, priority), 1);
    drawing->y = next;
}

static void draw_findings(struct cs_drawing *drawing, const struct cs_design_review *review)
{
    int priority = -1;
    size_t left = review->n_findings;
    for (size_t i = 0; i < review->n_findings; i++) {
        const struct cs_design_finding *finding = &review->findings[i];
        bool is_new = (int)finding->check->priority != priority;
        if (!cs_finding_is_first(review, finding)) {
            continue;
        }
        if (drawing->y + (is_new ? HEADING : 0) + FINDING > HEIGHT - FOOT) {
            break;
        }
        if (is_new) {
            priority = (int)finding->check->priority;
            draw_heading(drawing, review, finding->check->priority);
        }
        draw_finding(drawing, review, finding);
        left -= finding->check->n_findings;
    }
    if (left > 0) {
        cs_draw_note(drawing,
                     CS_FILLED(drawing->arena, drawing->language,
                               left == 1 ? CS_T_REVIEW_SLIDE_MORE_ONE : CS_T_REVIEW_SLIDE_MORE,
                               {"count", cs_arena_printf(drawing->arena, "%zu", left)}),
                     1);
    }
}

bool cs_review_slide(const struct cs_review_report *report, enum cs_picture_type type,
                     const struct cs_report_tools *tools, struct cs_text *out, struct cs_text *why)
{
    struct cs_arena *arena = cs_arena_new((size_t)1 << 30);
    const struct cs_cover *cover = cs_review_cover(arena, report->cover);
    const struct cs_document words = {.arena = arena, .cover = cover};
    const struct cs_picture_wish wish = {.type = type};
    struct cs_sheet sheet = {.arena = arena, .width = CS_SLIDE_WIDTH};
    struct cs_drawing drawing = {
        .cover = cover,
        .language = cover->language,
        .arena = arena,
        .wish = &wish,
        .sheet = &sheet,
        .width = CS_SLIDE_WIDTH * CS_PIXEL,
        .margin = CS_MARGIN,
        .parts = 1,
        .words = {.file = "review",
                  .title = cs_review_title(arena, report),
                  .shows = cover->language->texts[CS_T_REVIEW_SLIDE_SHOWS]},
    };
    cs_draw_title(&drawing, cs_doc_sentence(&words, cs_doc_finding_counts(&words, report->review)));
    draw_findings(&drawing, report->review);
    cs_draw_end(&drawing);
    sheet.height = HEIGHT / CS_PIXEL > sheet.height ? HEIGHT / CS_PIXEL : sheet.height;
    bool good = cs_sheet_draw(&sheet, type, &drawing.words, tools, out, why);
    cs_sheet_free(&sheet);
    cs_arena_free(arena);
    return good;
}
