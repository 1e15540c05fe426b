#include "reports/campaigns/pictures.h"

#include "language/english/campaigns.h"

enum { PAGE_WIDTH = 900 };

const struct cs_campaign_result *cs_picture_campaign(const struct cs_campaign_picture *picture)
{
    const struct cs_campaign_printable *of = picture->of;
    return of->campaign_result != nullptr ? of->campaign_result
           : of->comparison != nullptr    ? of->comparison->designs[0]
                                          : of->sweep->steps[0].campaign_result;
}

const struct cs_campaign_service *cs_picture_service(const struct cs_campaign_picture *picture)
{
    return cs_campaign_result_headline(cs_picture_campaign(picture));
}

bool cs_campaign_picture_is_due(const struct cs_campaign_picture *picture)
{
    const struct cs_campaign_result *result = cs_picture_campaign(picture);
    const struct cs_campaign_service *service = cs_picture_service(picture);
    if (service == nullptr) {
        return false;
    }
    switch (picture->drawing) {
    case CS_DRAWING_BUDGET:
        return service->n_causes > 0;
    case CS_DRAWING_LENGTHS:
        return service->n_lengths > 1;
    case CS_DRAWING_INFLUENCES:
        return result->n_influences > 0;
    case CS_DRAWING_CURVE:
        return picture->of->sweep != nullptr;
    case CS_DRAWING_DIFFERENCES:
        return picture->of->comparison != nullptr && picture->of->comparison->n_differences > 0 &&
               picture->of->comparison->n_designs > 1;
    case CS_DRAWING_NINES:
    case CS_DRAWINGS:
        break;
    }
    return true;
}

static struct cs_document words_of(struct cs_arena *arena, const struct cs_cover *cover)
{
    return (struct cs_document){.arena = arena, .cover = cover};
}

const char *cs_campaign_picture_shows(struct cs_arena *arena,
                                      const struct cs_campaign_picture *picture)
{
    static const enum cs_fixed_text texts[CS_DRAWINGS] = {
        [CS_DRAWING_NINES] = CS_T_SIZE_PICTURE_NINES,
        [CS_DRAWING_BUDGET] = CS_T_SIZE_PICTURE_BUDGET,
        [CS_DRAWING_LENGTHS] = CS_T_SIZE_PICTURE_LENGTHS,
        [CS_DRAWING_INFLUENCES] = CS_T_SIZE_PICTURE_INFLUENCES,
        [CS_DRAWING_CURVE] = CS_T_SIZE_PICTURE_CURVE,
        [CS_DRAWING_DIFFERENCES] = CS_T_SIZE_PICTURE_DIFFERENCES};
    const struct cs_document words = words_of(arena, picture->cover);
    const struct cs_campaign_result *result = cs_picture_campaign(picture);
    const struct cs_campaign_service *service = cs_picture_service(picture);
    const struct cs_campaign_sweep *sweep = picture->of->sweep;
    if (!cs_campaign_picture_is_due(picture)) {
        return cs_doc_fixed(&words, CS_T_SIZE_PICTURE_NOTHING);
    }
    bool known = picture->drawing != CS_DRAWING_NINES || service->availability.known;
    const struct cs_campaign_comparison *designs = picture->of->comparison;
    bool pair = picture->drawing == CS_DRAWING_DIFFERENCES && designs->n_designs == 2;
    const struct cs_hole holes[] = {
        {"first", designs == nullptr ? "" : cs_design_title(designs, 0)},
        {"other", pair ? cs_design_title(designs, 1) : ""},
        {"name", cs_campaign_name(&words, service->subject)},
        {"span", cs_say_span(arena, service->downtime_us.value)},
        {"level", cs_say_level(&words, result)},
        {"path", sweep == nullptr ? "" : cs_sweep_paths(&words, sweep)}};
    return cs_filled(arena, picture->cover->language,
                     pair    ? CS_T_SIZE_PICTURE_DIFFERENCE
                     : known ? texts[picture->drawing]
                             : CS_T_SIZE_PICTURE_NINES_ONE,
                     holes, CS_LEN(holes));
}

static void draw_in_document(struct cs_arena *arena, const void *picture, bool standalone,
                             struct cs_text *out)
{
    cs_campaign_picture_svg(arena, picture, standalone, out);
}

void cs_tell_picture(struct cs_document *document, const struct cs_campaign_wish *wish,
                     enum cs_campaign_drawing drawing)
{
    struct cs_campaign_picture *picture = CS_NEW(document->arena, struct cs_campaign_picture);
    *picture = (struct cs_campaign_picture){drawing, wish->pictured, wish->cover, document->title};
    if (wish->pictured != nullptr && cs_campaign_picture_is_due(picture)) {
        cs_doc_picture(document, CS_PICTURE_OWN,
                       cs_campaign_picture_shows(document->arena, picture));
        document->blocks[document->count - 1].draw = draw_in_document;
        document->blocks[document->count - 1].drawn = picture;
    }
}

/* Lays the picture out; the sheet is to be freed. */
static void lay_out(struct cs_canvas *canvas, struct cs_sheet *sheet,
                    const struct cs_picture_wish *wish)
{
    static void (*const draws[CS_DRAWINGS])(struct cs_canvas *) = {
        [CS_DRAWING_NINES] = cs_draw_nines,     [CS_DRAWING_BUDGET] = cs_draw_budget,
        [CS_DRAWING_LENGTHS] = cs_draw_lengths, [CS_DRAWING_INFLUENCES] = cs_draw_influences,
        [CS_DRAWING_CURVE] = cs_draw_curve,     [CS_DRAWING_DIFFERENCES] = cs_draw_differences};
    static const char *const files[CS_DRAWINGS] = {
        [CS_DRAWING_NINES] = "nines",     [CS_DRAWING_BUDGET] = "budget",
        [CS_DRAWING_LENGTHS] = "lengths", [CS_DRAWING_INFLUENCES] = "influences",
        [CS_DRAWING_CURVE] = "curve",     [CS_DRAWING_DIFFERENCES] = "differences"};
    const struct cs_campaign_picture *picture = canvas->picture;
    struct cs_arena *arena = sheet->arena;
    const char *shows = cs_campaign_picture_shows(arena, picture);
    canvas->words = words_of(arena, picture->cover);
    const struct cs_picture_words words = {
        .file = files[picture->drawing], .title = picture->title, .shows = shows};
    canvas->drawing = cs_drawing_begin(sheet, wish, picture->cover, words);
    cs_draw_title(&canvas->drawing, shows);
    if (cs_campaign_picture_is_due(picture)) {
        draws[picture->drawing](canvas);
    }
    cs_draw_end(&canvas->drawing);
}

void cs_campaign_picture_svg(struct cs_arena *arena, const struct cs_campaign_picture *picture,
                             bool standalone, struct cs_text *out)
{
    const struct cs_picture_wish wish = {.type = CS_PICTURE_SVG, .bare = true};
    struct cs_sheet sheet = {.arena = arena, .width = PAGE_WIDTH};
    struct cs_canvas canvas = {.picture = picture};
    lay_out(&canvas, &sheet, &wish);
    cs_sheet_svg(&sheet, canvas.drawing.words.shows, standalone, out);
    cs_sheet_free(&sheet);
}

bool cs_campaign_picture_draw(struct cs_arena *arena, const struct cs_campaign_picture *picture,
                              enum cs_picture_type type, const struct cs_report_tools *tools,
                              struct cs_text *out, struct cs_text *why)
{
    const struct cs_picture_wish wish = {.type = type};
    struct cs_sheet sheet = {.arena = arena, .width = PAGE_WIDTH};
    struct cs_canvas canvas = {.picture = picture};
    lay_out(&canvas, &sheet, &wish);
    bool good = cs_sheet_draw(&sheet, type, &canvas.drawing.words, tools, out, why);
    cs_sheet_free(&sheet);
    return good;
}
