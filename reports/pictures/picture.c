#include "reports/pictures/picture.h"

#include "reports/pictures/drawing.h"

/* The largest that every type takes; a report has no such page. */
enum { NARROWEST = 320, WIDEST = 8000 };

static void lay_out(struct cs_drawing *drawing)
{
    switch (drawing->wish->picture) {
    case CS_PICTURE_TIMELINE:
    case CS_PICTURE_DESIGN:
        cs_draw_timeline(drawing);
        break;
    case CS_PICTURE_OUTAGES:
        cs_draw_outages(drawing);
        break;
    case CS_PICTURE_PHASES:
        cs_draw_phases(drawing);
        break;
    case CS_PICTURE_SLIDE:
        cs_draw_slide(drawing);
        break;
    case CS_PICTURE_PHASES_BRIEF: /* svg.h draws these */
    case CS_PICTURE_DESIGN_BRIEF:
    case CS_PICTURE_OWN:
        CS_ASSERT(drawing == NULL); /* never here: gnuplot does not draw them */
        break;
    }
}

static struct cs_drawing begin(const struct cs_report *report, const struct cs_picture_wish *wish,
                               struct cs_sheet *sheet, int width)
{
    const char *title = cs_doc_title(report);
    CS_ASSERT(width >= NARROWEST && width <= WIDEST);
    *sheet = (struct cs_sheet){.arena = report->story->arena, .width = width};
    return (struct cs_drawing){
        .report = report,
        .summary = cs_summary_make(report),
        .cover = report->cover,
        .language = report->cover->language,
        .arena = report->story->arena,
        .wish = wish,
        .sheet = sheet,
        .width = width * CS_PIXEL,
        .margin = wish->bare ? CS_BARE_MARGIN : CS_MARGIN,
        .parts = 1,
        .words = {.title = title != NULL ? title : report->story->begin->what, .shows = ""},
    };
}

/* As wide as it has to be for its height: 16 to 9. */
static void lay_out_slide(struct cs_drawing *drawing)
{
    enum { TRIES = 24 };
    struct cs_sheet *sheet = drawing->sheet;
    lay_out(drawing);
    for (int i = 0; i < TRIES && sheet->height * 16 > sheet->width * 9; i++) {
        int width = (sheet->height * 16 / 9 + 16) / 16 * 16;
        int step = (sheet->width * 9 / 8 + 15) / 16 * 16; /* wider, its texts take fewer lines */
        width = width < step ? width : step;
        cs_sheet_free(sheet);
        *drawing = begin(drawing->report, drawing->wish, sheet, width < WIDEST ? width : WIDEST);
        lay_out(drawing);
    }
    int height = sheet->width * 9 / 16;
    sheet->height = height > sheet->height ? height : sheet->height;
}

/* Lays the picture out on the sheet, which is to be freed. */
static struct cs_drawing make(const struct cs_report *report, const struct cs_picture_wish *wish,
                              struct cs_sheet *sheet)
{
    bool slide = wish->picture == CS_PICTURE_SLIDE;
    int usual = slide ? CS_SLIDE_WIDTH : CS_PICTURE_WIDTH;
    struct cs_drawing drawing = begin(report, wish, sheet, wish->width == 0 ? usual : wish->width);
    if (slide) {
        lay_out_slide(&drawing);
    } else {
        lay_out(&drawing);
    }
    return drawing;
}

bool cs_picture_draw(const struct cs_report *report, const struct cs_picture_wish *wish,
                     const struct cs_report_tools *tools, size_t *parts, struct cs_text *out,
                     struct cs_text *why)
{
    struct cs_sheet sheet;
    struct cs_drawing drawing = make(report, wish, &sheet);
    if (wish->bare) { /* not to be mixed up with the file that shows the same */
        drawing.words.file = cs_arena_printf(drawing.arena, "page-%s-%zu", drawing.words.file,
                                             wish->part + 1);
    }
    *parts = drawing.parts;
    bool good = cs_sheet_draw(&sheet, wish->type, &drawing.words, tools, out, why);
    cs_sheet_free(&sheet);
    return good;
}

size_t cs_picture_svg(const struct cs_report *report, const struct cs_picture_wish *wish,
                      struct cs_text *out)
{
    struct cs_sheet sheet;
    const struct cs_drawing drawing = make(report, wish, &sheet);
    cs_sheet_svg(&sheet, drawing.words.shows, false, out);
    cs_sheet_free(&sheet);
    return drawing.parts;
}
