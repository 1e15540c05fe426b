/* Pictures with two axes: how long outages last, and how a parameter matters. */
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "language/english/campaigns.h"
#include "reports/campaigns/axes.h"
#include "reports/campaigns/pictures.h"

constexpr int POINT = 4 * CS_PIXEL;
constexpr int TIP = 4 * CS_PIXEL;
constexpr int CURVES = 4; /* dashes that can be told apart */
constexpr int POINTS = 3;

/* ---- Curves ---- */

static void draw_point(struct cs_sheet *sheet, size_t curve, int x, int y)
{
    switch (curve % POINTS) {
    case 0:
        cs_sheet_disc(sheet, CS_ON_FAULT, x, y, POINT);
        break;
    case 1:
        cs_sheet_disc(sheet, CS_ON_REPAIR, x, y, POINT);
        cs_sheet_disc(sheet, CS_ON_REPAIR_INSIDE, x, y, POINT - 15);
        break;
    default:
        cs_sheet_box(sheet, CS_ON_ACTION, x - POINT, x + POINT, y - POINT, y + POINT, nullptr);
        break;
    }
}

/* A piece of the curve with its name. */
static void explain_curve(struct cs_drawing *drawing, struct cs_legend *legend, size_t curve,
                          bool points, const char *text)
{
    int x = cs_legend_place(drawing, legend, text);
    int y = drawing->y + CS_ROW / 2;
    cs_sheet_line(drawing->sheet, CS_ON_CURVES + curve % CURVES, x, y, x + 26 * CS_PIXEL, y);
    if (points) {
        draw_point(drawing->sheet, curve, x + 13 * CS_PIXEL, y);
    }
}

/* ---- The lengths of outages ---- */

/* Tenfold steps as people count time. */
static const double ticks[] = {1e3,   1e4,    1e5,     1e6,     1e7,     6e7,     6e8,
                               3.6e9, 3.6e10, 8.64e10, 8.64e11, 8.64e12, 8.64e13, 1e18};

/* A year's service in one design, and what the curve is called. */
struct lengths {
    const struct cs_campaign_service *service;
    const char *label;
};

static size_t find_lengths(struct cs_canvas *canvas, struct lengths *found, size_t most)
{
    const struct cs_campaign_printable *of = canvas->picture->of;
    const struct cs_campaign_service *first = cs_picture_service(canvas->picture);
    size_t count = 0;
    if (of->comparison == nullptr) {
        found[0] = (struct lengths){first, nullptr};
        return 1;
    }
    for (size_t i = 0; i < of->comparison->n_designs && count < most; i++) {
        const struct cs_campaign_service *service = cs_campaign_result_find(
            of->comparison->designs[i], first->subject);
        if (service != nullptr && service->n_lengths > 1) {
            found[count++] = (struct lengths){service,
                                              cs_design_label(&canvas->words, of->comparison, i)};
        }
    }
    return count;
}

/* Sets the axis from the tick below the shortest to the one above the longest outage. */
static void span_lengths(struct cs_axes *plot, const struct lengths *lengths, size_t count)
{
    double least = 1e18;
    double most = 0;
    for (size_t i = 0; i < count; i++) {
        const struct cs_campaign_service *service = lengths[i].service;
        least = fmin(least, (double)service->lengths[0].us);
        most = fmax(most, (double)service->lengths[service->n_lengths - 1].us);
    }
    size_t from = 0;
    size_t to = CS_LEN(ticks) - 1;
    while (from + 2 < CS_LEN(ticks) && ticks[from + 1] <= least) {
        from++;
    }
    while (to > from + 1 && ticks[to - 1] >= most) {
        to--;
    }
    plot->x_from = log10(ticks[from]);
    plot->x_to = log10(ticks[to]);
    for (size_t i = from; i <= to; i++) {
        cs_axes_draw_x_tick(plot, cs_axes_x(plot, log10(ticks[i])),
                            cs_say_span(plot->drawing->arena, ticks[i]), 60 * CS_PIXEL);
    }
}

static void draw_lengths_of(const struct cs_axes *plot, const struct cs_campaign_service *service,
                            size_t curve)
{
    struct cs_arena *arena = plot->drawing->arena;
    int (*places)[2] = cs_arena_take(arena, cs_array_bytes(service->n_lengths, sizeof *places));
    for (size_t i = 0; i < service->n_lengths; i++) {
        places[i][0] = cs_axes_x(plot, log10(fmax((double)service->lengths[i].us, 1)));
        places[i][1] = cs_axes_y(plot, service->lengths[i].share);
    }
    cs_sheet_curve(plot->drawing->sheet, CS_ON_CURVES + curve % CURVES, (const int (*)[2])places,
                   service->n_lengths);
}

/* Below and right of its point, or above and left where the sheet ends: the curve rises, and is on
 * neither side. */
static void write_beside(const struct cs_axes *plot, int x, int y, const char *text)
{
    struct cs_lettering lettering = cs_layer_lettering(CS_ON_FIGURE);
    int away = 9 * CS_PIXEL;
    bool fits = x + away + cs_letters_width(&lettering, text) <= plot->right + CS_AXES_RIGHT;
    cs_sheet_write(plot->drawing->sheet, CS_ON_FIGURE, fits ? CS_SIDE_LEFT : CS_SIDE_RIGHT,
                   fits ? x + away : x - away, fits ? y + 6 * CS_PIXEL : y - 6 * CS_PIXEL, text);
}

/* "50 %: 1 min 52 s" where the curve has it. */
static void mark_quantiles(struct cs_canvas *canvas, const struct cs_axes *plot,
                           const struct cs_campaign_service *service)
{
    struct cs_arena *arena = canvas->drawing.arena;
    for (size_t i = 0; i < CS_CAMPAIGN_QUANTILES; i++) {
        double us = (double)service->quantiles[i].us;
        double share = cs_campaign_ppm[i] / 1e6;
        int x = cs_axes_x(plot, log10(fmax(us, 1)));
        int y = cs_axes_y(plot, share);
        draw_point(plot->drawing->sheet, 0, x, y);
        write_beside(plot, x, y,
                     cs_arena_printf(arena, "%g %%: %s", 100 * share, cs_say_span(arena, us)));
    }
}

void cs_draw_lengths(struct cs_canvas *canvas)
{
    constexpr int MOST = 8;
    struct cs_drawing *drawing = &canvas->drawing;
    struct lengths lengths[MOST] = {{nullptr, nullptr}};
    struct cs_axes plot = cs_axes_begin(drawing);
    struct cs_legend legend = {0};
    size_t count = find_lengths(canvas, lengths, MOST);
    plot.y_to = 1;
    span_lengths(&plot, lengths, count);
    for (int percent = 0; percent <= 100; percent += 25) {
        cs_axes_draw_y_tick(&plot, percent / 100.0,
                            cs_arena_printf(drawing->arena, "%d %%", percent));
    }
    drawing->y += 26 * CS_PIXEL;
    for (size_t i = 0; i < count; i++) {
        draw_lengths_of(&plot, lengths[i].service, i);
        if (lengths[i].label != nullptr) {
            explain_curve(drawing, &legend, i, false, lengths[i].label);
        }
    }
    if (lengths[0].label == nullptr) {
        mark_quantiles(canvas, &plot, lengths[0].service);
    } else {
        drawing->y += CS_ROW;
    }
}

/* ---- Sweeps ---- */

/* A value as a number or a length of time; NAN when it is neither. */
static double value_of(struct cs_arena *arena, const char *text)
{
    const char *mean = cs_mean_text(arena, text);
    char *end = nullptr;
    cs_time time = 0;
    double number = strtod(mean, &end);
    if (end != mean && *end == '\0') {
        return number;
    }
    return cs_duration_read(mean, &time) ? (double)time : NAN;
}

/* As people say it: "5 years" for "exponential(1825d)"; what is shorter is as it was asked for. */
static const char *say_value(const struct cs_drawing *drawing, const char *text)
{
    cs_time time = 0;
    const char *mean = cs_mean_text(drawing->arena, text);
    return cs_duration_read(mean, &time) && time >= CS_YEAR
               ? cs_say_length(drawing->arena, drawing->language, (double)time)
               : cs_sweep_duration(drawing->arena, mean);
}

/* The steps of the first parameter, and where they lie between 0 and 1. */
struct steps {
    size_t count, curves; /* the second parameter has so many values */
    double *at;
    bool is_log;
};

/* Where the values lie; false when they are no numbers that rise. `nearest`: how near two are. */
static bool lay_out(struct cs_arena *arena, const struct cs_campaign_sweep *sweep,
                    struct steps *steps, double *nearest)
{
    double first = value_of(arena, sweep->steps[0].values[0]);
    double last = value_of(arena, sweep->steps[(steps->count - 1) * steps->curves].values[0]);
    bool rises = steps->count > 1;
    if (steps->is_log) {
        first = log(first);
        last = log(last);
    }
    *nearest = 1;
    for (size_t i = 0; i < steps->count; i++) {
        double value = value_of(arena, sweep->steps[i * steps->curves].values[0]);
        steps->at[i] = ((steps->is_log ? log(value) : value) - first) / (last - first);
        rises = rises && isfinite(steps->at[i]) && (i == 0 || steps->at[i] > steps->at[i - 1]);
        *nearest = i == 0 ? 1 : fmin(*nearest, steps->at[i] - steps->at[i - 1]);
    }
    return rises;
}

/* To scale if all are numbers that rise; on that of their logarithms where they stand much more
 * evenly there, as 1, 2, 5, 10, 25 do. What is no number stands evenly. */
static struct steps find_steps(struct cs_arena *arena, const struct cs_campaign_sweep *sweep)
{
    const double better = 2;
    struct steps steps = {.curves = 1};
    while (sweep->paths[1] != nullptr && steps.curves < sweep->n_steps &&
           strcmp(sweep->steps[steps.curves].values[0], sweep->steps[0].values[0]) == 0) {
        steps.curves++;
    }
    steps.count = (sweep->n_steps + steps.curves - 1) / steps.curves;
    steps.at = CS_NEW_ARRAY(arena, double, steps.count);
    double linear = 0;
    double logarithmic = 0;
    bool to_scale = lay_out(arena, sweep, &steps, &linear);
    steps.is_log = true;
    steps.is_log = to_scale && lay_out(arena, sweep, &steps, &logarithmic) &&
                   logarithmic > better * linear;
    (void)lay_out(arena, sweep, &steps, &linear);
    for (size_t i = 0; i < steps.count && !to_scale; i++) {
        steps.at[i] = steps.count == 1 ? 0.5 : (double)i / (double)(steps.count - 1);
    }
    return steps;
}

/* Such that days come out even. */
double cs_round_step(double most)
{
    static const struct {
        double unit;
        double counts[9]; /* until 0 */
    } rows[] = {{1e3, {1, 2, 5, 10, 20, 50, 100, 200, 500}},
                {1e6, {1, 2, 5, 10, 15, 30}},
                {6e7, {1, 2, 5, 10, 15, 30}},
                {3.6e9, {1, 2, 3, 6, 12}},
                {8.64e10, {1, 2, 5, 10, 20, 50, 100, 200}}};
    constexpr int FEW = 6;
    for (size_t i = 0; i < CS_LEN(rows); i++) {
        for (size_t j = 0; j < CS_LEN(rows[i].counts) && rows[i].counts[j] > 0; j++) {
            double step = rows[i].unit * rows[i].counts[j];
            if (most / step <= FEW) {
                return step;
            }
        }
    }
    return most / FEW;
}

static const struct cs_campaign_service *service_at(const struct cs_canvas *canvas, size_t step)
{
    const struct cs_campaign_sweep *sweep = canvas->picture->of->sweep;
    return step >= sweep->n_steps
               ? nullptr
               : cs_campaign_result_find(sweep->steps[step].campaign_result,
                                         cs_picture_service(canvas->picture)->subject);
}

static double high_of(const struct cs_campaign_service *service)
{
    return service->downtime_us.known ? service->downtime_us.high : service->downtime_us.value;
}

static void draw_times(struct cs_canvas *canvas, struct cs_axes *plot)
{
    double most = 0;
    for (size_t i = 0; i < canvas->picture->of->sweep->n_steps; i++) {
        const struct cs_campaign_service *service = service_at(canvas, i);
        most = fmax(most, service == nullptr ? 0 : high_of(service));
    }
    cs_axes_draw_times(plot, most);
}

static void draw_interval(const struct cs_axes *plot, const struct cs_estimate *estimate, int x)
{
    if (estimate->known) {
        int low = cs_axes_y(plot, estimate->low);
        int high = cs_axes_y(plot, estimate->high);
        cs_sheet_line(plot->drawing->sheet, CS_ON_MARK, x, low, x, high);
        cs_sheet_line(plot->drawing->sheet, CS_ON_MARK, x - TIP, low, x + TIP, low);
        cs_sheet_line(plot->drawing->sheet, CS_ON_MARK, x - TIP, high, x + TIP, high);
    }
}

static void draw_steps(struct cs_canvas *canvas, const struct cs_axes *plot,
                       const struct steps *steps, size_t curve)
{
    struct cs_arena *arena = canvas->drawing.arena;
    int (*places)[2] = cs_arena_take(arena, cs_array_bytes(steps->count, sizeof *places));
    size_t count = 0;
    for (size_t i = 0; i < steps->count; i++) {
        const struct cs_campaign_service *service = service_at(canvas, i * steps->curves + curve);
        if (service != nullptr) {
            int x = cs_axes_x(plot, steps->at[i]);
            places[count][0] = x;
            places[count][1] = cs_axes_y(plot, service->seen == 0 ? 0 : service->downtime_us.value);
            draw_interval(plot, &service->downtime_us, x);
            draw_point(canvas->drawing.sheet, curve, x, places[count][1]);
            count++;
        }
    }
    cs_sheet_curve(canvas->drawing.sheet, CS_ON_CURVES + curve % CURVES, (const int (*)[2])places,
                   count);
}

/* Those that have room beside the one before them. */
static void draw_values(const struct cs_axes *plot, const struct steps *steps,
                        const struct cs_campaign_sweep *sweep)
{
    constexpr int LEAST = 30 * CS_PIXEL;
    constexpr int BETWEEN = 6 * CS_PIXEL;
    struct cs_lettering lettering = cs_layer_lettering(CS_ON_LABEL);
    int room = (plot->right - plot->left) / (int)steps->count;
    int taken = 0;
    room = room < LEAST ? LEAST : room;
    for (size_t i = 0; i < steps->count; i++) {
        const char *value = say_value(plot->drawing, sweep->steps[i * steps->curves].values[0]);
        int width = cs_letters_width(&lettering, value);
        int x = cs_axes_x(plot, steps->at[i]);
        width = width > room ? room : width;
        if (x - width / 2 >= taken) {
            cs_axes_draw_x_tick(plot, x, value, room);
            taken = x + width / 2 + BETWEEN;
        }
    }
}

void cs_draw_curve(struct cs_canvas *canvas)
{
    struct cs_drawing *drawing = &canvas->drawing;
    const struct cs_campaign_sweep *sweep = canvas->picture->of->sweep;
    struct cs_axes plot = cs_axes_begin(drawing);
    const struct steps steps = find_steps(drawing->arena, sweep);
    struct cs_legend legend = {0};
    plot.x_from = -0.03;
    plot.x_to = 1.03;
    draw_times(canvas, &plot);
    draw_values(&plot, &steps, sweep);
    drawing->y += 22 * CS_PIXEL;
    const char *axis = cs_sweep_axis(&canvas->words, sweep);
    cs_sheet_write(drawing->sheet, CS_ON_HEADING, CS_SIDE_MIDDLE, (plot.left + plot.right) / 2,
                   drawing->y + 8 * CS_PIXEL,
                   steps.is_log ? CS_SAID(&canvas->words, CS_T_SIZE_LOGARITHMIC, {"path", axis})
                                : axis);
    drawing->y += CS_ROW;
    for (size_t i = 0; i < steps.curves; i++) {
        draw_steps(canvas, &plot, &steps, i);
        if (sweep->paths[1] != nullptr) {
            explain_curve(drawing, &legend, i, true,
                          CS_SAID(&canvas->words, CS_T_SIZE_SETTING,
                                  {"path", cs_sweep_title(&canvas->words, sweep, 1)},
                                  {"value", sweep->steps[i].values[1]}));
        }
    }
    drawing->y += sweep->paths[1] != nullptr ? CS_ROW : 0;
}
