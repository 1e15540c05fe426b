/* Pictures of rows: a label, a bar or a point, and a figure. */
#include <math.h>

#include "language/english/campaigns.h"
#include "reports/campaigns/pictures.h"

constexpr int ABOVE = 34 * CS_PIXEL;
constexpr int TIP = 5 * CS_PIXEL;
constexpr int POINT = 4 * CS_PIXEL;
constexpr int MOST_ROWS = 10;

static const char *fixed(const struct cs_canvas *canvas, enum cs_fixed_text text)
{
    return cs_doc_fixed(&canvas->words, text);
}

/* The row's label at the left, its figure at the right, and y moved to its end; returns its middle.
 */
static int draw_row(struct cs_drawing *drawing, const struct cs_row *row, const char *figure)
{
    int middle = drawing->y + row->height / 2;
    cs_draw_label(drawing, row);
    if (figure != nullptr) {
        cs_sheet_write(drawing->sheet, CS_ON_FIGURE, CS_SIDE_RIGHT,
                       drawing->width - drawing->margin, middle, figure);
    }
    drawing->y += row->height;
    return middle;
}

/* ---- Nines ---- */

/* A service of one design. */
struct dot {
    const struct cs_campaign_service *service;
    const char *label;
};

struct dots {
    struct dot *list;
    size_t count;
};

/* Of a campaign every service, of a comparison the headline in every design, of a sweep in every
 * step. */
static struct dots find_dots(struct cs_canvas *canvas)
{
    const struct cs_campaign_printable *of = canvas->picture->of;
    const struct cs_campaign_result *first = cs_picture_campaign(canvas->picture);
    const char *subject = cs_picture_service(canvas->picture)->subject;
    size_t count = of->campaign_result != nullptr ? first->n_services
                   : of->comparison != nullptr    ? of->comparison->n_designs
                                                  : of->sweep->n_steps;
    struct dots dots = {CS_NEW_ARRAY(canvas->drawing.arena, struct dot, count + 1), 0};
    for (size_t i = 0; i < count; i++) {
        struct dot dot = {nullptr, nullptr};
        if (of->campaign_result != nullptr) {
            dot.service = &first->services[i];
            dot.label = cs_campaign_name(&canvas->words, dot.service->subject);
        } else if (of->comparison != nullptr) {
            dot.service = cs_campaign_result_find(of->comparison->designs[i], subject);
            dot.label = cs_design_label(&canvas->words, of->comparison, i);
        } else {
            dot.service = cs_campaign_result_find(of->sweep->steps[i].campaign_result, subject);
            dot.label = cs_sweep_setting(&canvas->words, of->sweep, &of->sweep->steps[i]);
        }
        if (dot.service != nullptr) {
            dots.list[dots.count++] = dot;
        }
    }
    return dots;
}

struct scale {
    double from, to;
    int left, right;
};

static int place(const struct scale *scale, double value)
{
    double part = (value - scale->from) / (scale->to - scale->from);
    part = isnan(part) ? 0 : fmin(fmax(part, 0), 1);
    return scale->left + (int)(part * (scale->right - scale->left));
}

static double nines_of(double availability)
{
    constexpr int MOST = 12;
    return availability >= 1 ? MOST : fmin(fmax(-log10(1 - availability), 0), MOST);
}

/* Whole nines around all that is known; one nine is there at least. */
static struct scale scale_of(const struct dots *dots, const struct cs_drawing *drawing)
{
    constexpr int MOST_STEPS = 5; /* the labels of more would overlap */
    struct scale scale = {12, 1, drawing->left, drawing->right};
    for (size_t i = 0; i < dots->count; i++) {
        const struct cs_campaign_service *service = dots->list[i].service;
        const struct cs_estimate *share = &service->availability;
        double low = nines_of(share->known ? share->low : share->value);
        double high = service->seen == 0 || !share->known ? low : nines_of(share->high);
        scale.from = fmin(scale.from, floor(low));
        scale.to = fmax(scale.to, ceil(high));
    }
    scale.from = fmin(scale.from, scale.to - 1);
    scale.to = fmin(scale.to, scale.from + MOST_STEPS);
    return scale;
}

/* "99.9 %", and below it what that is in a year. */
static void draw_ticks(struct cs_canvas *canvas, const struct scale *scale, int top, int bottom)
{
    struct cs_drawing *drawing = &canvas->drawing;
    for (int nines = (int)scale->from; nines <= (int)scale->to; nines++) {
        double away = pow(10, -nines);
        int x = place(scale, nines);
        cs_sheet_line(drawing->sheet, CS_ON_GRID, x, top, x, bottom);
        cs_sheet_write(drawing->sheet, CS_ON_LABEL, CS_SIDE_MIDDLE, x, top - 22 * CS_PIXEL,
                       cs_arena_printf(drawing->arena, "%.*f %%", nines > 2 ? nines - 2 : 0,
                                       100 - 100 * away));
        cs_sheet_write(drawing->sheet, CS_ON_SMALL, CS_SIDE_MIDDLE, x, top - 9 * CS_PIXEL,
                       cs_say_span(drawing->arena, away * (double)CS_YEAR));
    }
}

/* What was never out may be anywhere above its bound. */
static void draw_bound(struct cs_drawing *drawing, int from, int y)
{
    int tip = drawing->right;
    from = from > tip - 4 * TIP ? tip - 4 * TIP : from;
    cs_sheet_line(drawing->sheet, CS_ON_MARK, from, y - TIP, from, y + TIP);
    cs_sheet_line(drawing->sheet, CS_ON_MARK, from, y, tip, y);
    cs_sheet_line(drawing->sheet, CS_ON_MARK, tip - TIP, y - TIP, tip, y);
    cs_sheet_line(drawing->sheet, CS_ON_MARK, tip - TIP, y + TIP, tip, y);
}

static void draw_dot(struct cs_drawing *drawing, const struct scale *scale,
                     const struct cs_campaign_service *service, int y)
{
    const struct cs_estimate *share = &service->availability;
    if (service->seen == 0) {
        if (share->known) {
            draw_bound(drawing, place(scale, nines_of(share->low)), y);
        }
        return;
    }
    if (share->known) {
        int low = place(scale, nines_of(share->low));
        int high = place(scale, nines_of(share->high));
        cs_sheet_line(drawing->sheet, CS_ON_MARK, low, y, high, y);
        cs_sheet_line(drawing->sheet, CS_ON_MARK, low, y - TIP, low, y + TIP);
        cs_sheet_line(drawing->sheet, CS_ON_MARK, high, y - TIP, high, y + TIP);
    }
    cs_sheet_disc(drawing->sheet, CS_ON_FAULT, place(scale, nines_of(share->value)), y, POINT);
}

static const char *figure_of(struct cs_canvas *canvas, const struct cs_campaign_service *service)
{
    struct cs_arena *arena = canvas->drawing.arena;
    if (service->seen > 0) {
        return cs_say_share(arena, service->availability.value);
    }
    return service->availability.known
               ? CS_SAID(&canvas->words, CS_T_SIZE_AT_LEAST,
                         {"share", cs_say_share_below(arena, service->availability.low)})
               : "?";
}

void cs_draw_nines(struct cs_canvas *canvas)
{
    struct cs_drawing *drawing = &canvas->drawing;
    const struct dots dots = find_dots(canvas);
    struct cs_row *rows = CS_NEW_ARRAY(drawing->arena, struct cs_row, dots.count + 1);
    const struct cs_lettering lettering = cs_layer_lettering(CS_ON_FIGURE);
    bool bounds = false;
    int figures = 0;
    for (size_t i = 0; i < dots.count; i++) {
        int width = cs_letters_width(&lettering, figure_of(canvas, dots.list[i].service));
        figures = width > figures ? width : figures;
        rows[i].label = dots.list[i].label;
        bounds = bounds ||
                 (dots.list[i].service->seen == 0 && dots.list[i].service->availability.known);
    }
    cs_drawing_place(drawing, rows, dots.count, figures + 30 * CS_PIXEL);
    drawing->left += 10 * CS_PIXEL; /* half of a tick's text */
    drawing->y += ABOVE;
    int top = drawing->y;
    const struct scale scale = scale_of(&dots, drawing);
    for (size_t i = 0; i < dots.count; i++) {
        const struct cs_campaign_service *service = dots.list[i].service;
        int y = draw_row(drawing, &rows[i], figure_of(canvas, service));
        draw_dot(drawing, &scale, service, y);
    }
    draw_ticks(canvas, &scale, top, drawing->y);
    if (bounds) {
        cs_draw_note(drawing, fixed(canvas, CS_T_SIZE_PICTURE_BOUND), 2);
    }
}

/* ---- The budget ---- */

void cs_draw_budget(struct cs_canvas *canvas)
{
    constexpr int FIGURES = 130 * CS_PIXEL;
    struct cs_drawing *drawing = &canvas->drawing;
    const struct cs_budget *budget = cs_budget_make(&canvas->words,
                                                    cs_picture_service(canvas->picture), MOST_ROWS);
    struct cs_row *rows = CS_NEW_ARRAY(drawing->arena, struct cs_row, budget->count + 1);
    int64_t largest = 1;
    for (size_t i = 0; i < budget->count; i++) {
        rows[i].label = budget->lines[i].name;
        largest = budget->lines[i].us > largest ? budget->lines[i].us : largest;
    }
    cs_drawing_place(drawing, rows, budget->count, FIGURES);
    const struct scale scale = {0, (double)largest, drawing->left, drawing->right};
    int top = drawing->y;
    for (size_t i = 0; i < budget->count; i++) {
        const struct cs_budget_line *line = &budget->lines[i];
        const char *figure = cs_arena_printf(drawing->arena, "%s, %s", line->span,
                                             cs_say_percent(drawing->arena, line));
        int y = draw_row(drawing, &rows[i], figure);
        cs_sheet_box(drawing->sheet, CS_ON_BAD, drawing->left, place(&scale, (double)line->us),
                     y - CS_BAR / 2, y + CS_BAR / 2, line->name);
    }
    cs_sheet_line(drawing->sheet, CS_ON_MARK, drawing->left, top, drawing->left, drawing->y);
}

/* ---- Influences ---- */

/* Assumed numbers are hatched: they are to be doubted. */
static void draw_bar(struct cs_drawing *drawing, bool assumed, int from, int to, int y,
                     const char *note)
{
    int left = from < to ? from : to;
    int right = from < to ? to : from;
    int top = y - CS_BAR / 2;
    int bottom = y + CS_BAR / 2;
    if (right <= left) {
        return;
    }
    cs_sheet_box(drawing->sheet, assumed ? CS_ON_PENDING : CS_ON_BAD, left, right, top, bottom,
                 note);
    if (assumed) {
        cs_draw_hatch(drawing, left, right, top, bottom);
    }
}

static void explain_bars(struct cs_canvas *canvas)
{
    struct cs_drawing *drawing = &canvas->drawing;
    struct cs_legend legend = {0};
    drawing->y += 6 * CS_PIXEL;
    for (int assumed = 1; assumed >= 0; assumed--) {
        int x = cs_legend_place(
            drawing, &legend,
            fixed(canvas, assumed == 1 ? CS_T_SIZE_PICTURE_ASSUMED : CS_T_SIZE_PICTURE_GIVEN));
        draw_bar(drawing, assumed == 1, x, x + 26 * CS_PIXEL, drawing->y + CS_ROW / 2, nullptr);
    }
    drawing->y += CS_ROW;
}

static double largest_change(const struct cs_campaign_result *result)
{
    double largest = 1;
    for (size_t i = 0; i < result->n_influences; i++) {
        largest = fmax(largest, fmax(fabs(result->influences[i].without_us),
                                     fabs(result->influences[i].twice_often_us)));
    }
    return largest;
}

static void draw_influence(struct cs_canvas *canvas, const struct scale *scale,
                           const struct cs_campaign_influence *influence, int y, int64_t unit)
{
    struct cs_drawing *drawing = &canvas->drawing;
    constexpr int GAP = 5 * CS_PIXEL;
    bool assumed = cs_campaign_is_assumed(influence->provenance);
    const double changes[] = {-influence->without_us, influence->twice_often_us};
    int zero = place(scale, 0);
    for (size_t i = 0; i < CS_LEN(changes); i++) {
        int x = place(scale, changes[i]);
        bool left = i == 0;
        int end = left ? (x < zero ? x : zero) : (x > zero ? x : zero);
        draw_bar(drawing, assumed, zero, x, y, influence->title);
        cs_sheet_write(drawing->sheet, CS_ON_SMALL, left ? CS_SIDE_RIGHT : CS_SIDE_LEFT,
                       end + (left ? -GAP : GAP), y,
                       cs_say_change(&canvas->words, changes[i], unit));
    }
}

void cs_draw_influences(struct cs_canvas *canvas)
{
    constexpr int FIGURES = 60 * CS_PIXEL;
    constexpr int ROUGHLY = 50;
    struct cs_drawing *drawing = &canvas->drawing;
    const struct cs_campaign_result *result = cs_picture_campaign(canvas->picture);
    size_t count = cs_count_influences(result, MOST_ROWS);
    struct cs_row *rows = CS_NEW_ARRAY(drawing->arena, struct cs_row, count + 1);
    for (size_t i = 0; i < count; i++) {
        rows[i].label = result->influences[i].title;
    }
    cs_drawing_place(drawing, rows, count, FIGURES);
    double largest = largest_change(result);
    const struct scale scale = {-largest, largest, drawing->left + FIGURES, drawing->right};
    int zero = place(&scale, 0);
    drawing->y += CS_ROW;
    int top = drawing->y;
    cs_sheet_write(drawing->sheet, CS_ON_LABEL, CS_SIDE_RIGHT, zero - 8 * CS_PIXEL,
                   top - CS_ROW / 2, fixed(canvas, CS_T_SIZE_SAVED));
    cs_sheet_write(drawing->sheet, CS_ON_LABEL, CS_SIDE_LEFT, zero + 8 * CS_PIXEL, top - CS_ROW / 2,
                   fixed(canvas, CS_T_SIZE_ADDED));
    for (size_t i = 0; i < count; i++) {
        int y = draw_row(drawing, &rows[i], nullptr);
        draw_influence(canvas, &scale, &result->influences[i], y, cs_unit_for(largest, ROUGHLY));
    }
    cs_sheet_line(drawing->sheet, CS_ON_MARK, zero, top, zero, drawing->y);
    explain_bars(canvas);
}

/* ---- Differences ---- */

/* What differs, and the row's label. */
struct change {
    const struct cs_estimate *by;
    const char *label;
    const char *figure;
};

/* Of two designs what differs, the headline first; of more the headline in each. */
static size_t find_changes(struct cs_canvas *canvas, struct change *changes)
{
    const struct cs_campaign_comparison *comparison = canvas->picture->of->comparison;
    size_t first = cs_campaign_first_difference(comparison);
    const struct cs_campaign_difference *headline = &comparison->differences[first];
    size_t count = 0;
    bool pair = comparison->n_designs == 2;
    for (size_t i = 1; i < comparison->n_designs; i++) {
        changes[count++] = (struct change){
            &headline->less_us[i],
            pair ? cs_campaign_name(&canvas->words, headline->subject)
                 : cs_design_label(&canvas->words, comparison, i),
            cs_say_design_change(&canvas->words, comparison, headline, i)};
    }
    for (size_t i = 0; pair && i < comparison->n_differences && count < MOST_ROWS; i++) {
        const struct cs_campaign_difference *other = &comparison->differences[i];
        if (i != first && cs_campaign_differs(comparison, other, 1)) {
            changes[count++] = (struct change){
                &other->less_us[1], cs_campaign_name(&canvas->words, other->subject),
                cs_say_design_change(&canvas->words, comparison, other, 1)};
        }
    }
    return count;
}

/* Round steps around 0 and all that is known; returns the step. */
static double span_changes(const struct change *changes, size_t count, struct scale *scale)
{
    const double least = 1000;
    double low = 0;
    double high = 0;
    for (size_t i = 0; i < count; i++) {
        const struct cs_estimate *by = changes[i].by;
        low = fmin(low, by->known ? by->low : by->value);
        high = fmax(high, by->known ? by->high : by->value);
    }
    double step = cs_round_step(fmin(fmax(high - low, least), CS_LONGEST_US));
    scale->from = floor(fmax(low, -CS_LONGEST_US) / step) * step;
    scale->to = fmax(ceil(fmin(high, CS_LONGEST_US) / step) * step, scale->from + step);
    return step;
}

static void draw_change(struct cs_drawing *drawing, const struct scale *scale,
                        const struct cs_estimate *by, int y)
{
    if (by->known) {
        int low = place(scale, by->low);
        int high = place(scale, by->high);
        cs_sheet_line(drawing->sheet, CS_ON_MARK, low, y, high, y);
        cs_sheet_line(drawing->sheet, CS_ON_MARK, low, y - TIP, low, y + TIP);
        cs_sheet_line(drawing->sheet, CS_ON_MARK, high, y - TIP, high, y + TIP);
    }
    cs_sheet_disc(drawing->sheet, CS_ON_FAULT, place(scale, by->value), y, POINT);
}

static void draw_change_ticks(struct cs_canvas *canvas, const struct scale *scale, double step,
                              int top)
{
    struct cs_drawing *drawing = &canvas->drawing;
    int zero = place(scale, 0);
    int above = top - 22 * CS_PIXEL;
    for (double at = scale->from; at < scale->to + step / 2; at += step) {
        int x = place(scale, at);
        cs_sheet_line(drawing->sheet, CS_ON_GRID, x, top, x, drawing->y);
        cs_sheet_write(drawing->sheet, CS_ON_SMALL, CS_SIDE_MIDDLE, x, top - 9 * CS_PIXEL,
                       cs_say_change(&canvas->words, at, (int64_t)step));
    }
    cs_sheet_line(drawing->sheet, CS_ON_MARK, zero, top, zero, drawing->y);
    cs_sheet_write(drawing->sheet, CS_ON_LABEL, CS_SIDE_RIGHT, zero - 8 * CS_PIXEL, above,
                   fixed(canvas, CS_T_SIZE_LESS));
    cs_sheet_write(drawing->sheet, CS_ON_LABEL, CS_SIDE_LEFT, zero + 8 * CS_PIXEL, above,
                   fixed(canvas, CS_T_SIZE_MORE));
}

void cs_draw_differences(struct cs_canvas *canvas)
{
    constexpr int FIGURES = 100 * CS_PIXEL;
    struct cs_drawing *drawing = &canvas->drawing;
    size_t most = canvas->picture->of->comparison->n_designs + MOST_ROWS;
    struct change *changes = CS_NEW_ARRAY(drawing->arena, struct change, most);
    struct cs_row *rows = CS_NEW_ARRAY(drawing->arena, struct cs_row, most);
    size_t count = find_changes(canvas, changes);
    for (size_t i = 0; i < count; i++) {
        rows[i].label = changes[i].label;
    }
    cs_drawing_place(drawing, rows, count, FIGURES);
    drawing->left += 20 * CS_PIXEL; /* half of a tick's text */
    drawing->y += ABOVE;
    int top = drawing->y;
    struct scale scale = {0, 1, drawing->left, drawing->right};
    double step = span_changes(changes, count, &scale);
    for (size_t i = 0; i < count; i++) {
        const struct cs_estimate *by = changes[i].by;
        int y = draw_row(drawing, &rows[i], changes[i].figure);
        if (!isnan(by->value)) {
            draw_change(drawing, &scale, by, y);
        }
    }
    draw_change_ticks(canvas, &scale, step, top);
}
