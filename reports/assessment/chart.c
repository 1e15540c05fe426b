/* The chart of cost against downtime: every combination that was tried, the steps, the target. */
#include <limits.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "language/english/assessment.h"
#include "language/english/front.h"
#include "reports/assessment/layout.h"
#include "reports/campaigns/axes.h"

constexpr int WIDTH = 760;
constexpr int WIDTH_ON_PAGE = 660;   /* a page shows it smaller, and its texts must stay readable */
constexpr int SQUARE = 3 * CS_PIXEL; /* half its side */
constexpr int DOT = 5 * CS_PIXEL;
constexpr int SWATCH = 26 * CS_PIXEL;
constexpr int CELLS = 160; /* along each axis: combinations in the same cell are one square */
constexpr int TICKS = 8;
constexpr int MOST_CHARTS = 12;

struct chart {
    const struct cs_assessment_summary *summary;
    size_t subject;
    struct cs_drawing drawing;
    struct cs_axes axes;
    const struct cs_judged_limit *target; /* for the availability of the service; NULL: none */
    const char *currency;                 /* NULL: the cost is the number of purchases */
};

/* Of "EUR 6,000" or "6,000 $" what is not the amount. */
static const char *currency_of(const struct cs_assessment_summary *summary)
{
    const struct cs_assessment *assessment = summary->assessment;
    if (!assessment->by_price || assessment->after.combination->price.unpriced > 0) {
        return nullptr;
    }
    for (size_t i = 0; i < assessment->n_upgrades; i++) {
        const char *text = assessment->upgrades[i].price.text;
        if (text != nullptr) {
            text += strspn(text, "0123456789,. ");
            return cs_arena_text(summary->words->arena, text, strcspn(text, "0123456789 "));
        }
    }
    return nullptr;
}

static const char *say_shows(const struct cs_assessment_summary *summary, size_t subject)
{
    return CS_SAID(summary->words,
                   currency_of(summary) != nullptr ? CS_T_ASSESS_CHART_PRICES
                                                   : CS_T_ASSESS_CHART_COUNTS,
                   {"name", summary->subjects[subject].name});
}

static double cost_of(const struct chart *chart, const struct cs_combination *combination)
{
    return chart->currency != nullptr ? (double)combination->price.cents / 100
                                      : combination->price.purchases;
}

static bool is_shown(const struct chart *chart, const struct cs_combination *combination)
{
    return chart->currency == nullptr || combination->price.unpriced == 0;
}

/* ---- The axes ---- */

/* 1, 2 or 5 times a power of ten. */
static double cost_step(double most)
{
    double unit = 1;
    while (most > 5 * unit * TICKS) {
        unit *= 10;
    }
    return most <= unit * TICKS ? unit : most <= 2 * unit * TICKS ? 2 * unit : 5 * unit;
}

static void draw_axes(struct chart *chart)
{
    const double margin = 0.03;
    const struct cs_assessment *assessment = chart->summary->assessment;
    const struct cs_document *words = chart->summary->words;
    struct cs_axes *axes = &chart->axes;
    double cost = 1, us = chart->target != nullptr ? (double)chart->target->allowed : 0;
    for (size_t i = 0; i <= assessment->n_tried + assessment->n_steps; i++) {
        const struct cs_combination *it = i < assessment->n_tried
                                              ? assessment->tried[i]
                                              : cs_step_reached(assessment,
                                                                i - assessment->n_tried);
        if (is_shown(chart, it)) {
            cost = fmax(cost, cost_of(chart, it));
            us = fmax(us, it->downtimes[chart->subject].value);
        }
    }
    double step = cost_step(cost);
    int steps = (int)ceil(cost / step);
    axes->x_from = -margin * steps * step;
    axes->x_to = (1 + margin) * steps * step;
    cs_axes_draw_times(axes, us);
    for (int i = 0; i <= steps; i++) {
        cs_axes_draw_x_tick(axes, cs_axes_x(axes, i * step),
                            cs_say_whole(words->arena, (uint64_t)(i * step)),
                            (axes->right - axes->left) / steps);
    }
    const char *title = chart->currency == nullptr ? cs_doc_fixed(words, CS_T_ASSESS_AXIS_COUNT)
                        : chart->currency[0] == '\0'
                            ? cs_doc_fixed(words, CS_T_ASSESS_COST)
                            : CS_SAID(words, CS_T_ASSESS_AXIS_PRICE, {"currency", chart->currency});
    chart->drawing.y += 22 * CS_PIXEL;
    cs_sheet_write(chart->drawing.sheet, CS_ON_HEADING, CS_SIDE_MIDDLE,
                   (axes->left + axes->right) / 2, chart->drawing.y + 8 * CS_PIXEL, title);
    chart->drawing.y += CS_ROW;
}

/* ---- The combinations ---- */

static void draw_square(struct cs_sheet *sheet, int x, int y)
{
    cs_sheet_box(sheet, CS_ON_OFF, x - SQUARE, x + SQUARE, y - SQUARE, y + SQUARE, nullptr);
}

/* Returns whether all of them are shown. */
static bool draw_tried(const struct chart *chart)
{
    const struct cs_assessment *assessment = chart->summary->assessment;
    const struct cs_axes *axes = &chart->axes;
    bool *taken = CS_NEW_ARRAY(chart->drawing.arena, bool, (size_t)(CELLS + 1) * (CELLS + 1));
    bool has_all = true;
    for (size_t i = 0; i < assessment->n_tried; i++) {
        const struct cs_combination *it = assessment->tried[i];
        int x = cs_axes_x(axes, cost_of(chart, it)),
            y = cs_axes_y(axes, it->downtimes[chart->subject].value);
        int cell = (x - axes->left) * CELLS / (axes->right - axes->left) * (CELLS + 1) +
                   (y - axes->top) * CELLS / (axes->bottom - axes->top);
        has_all = has_all && is_shown(chart, it);
        if (is_shown(chart, it) && !taken[cell]) {
            taken[cell] = true;
            draw_square(chart->drawing.sheet, x, y);
        }
    }
    return has_all;
}

struct area {
    int left, right, top, bottom;
};

/* The dots of the steps, and the labels that they have so far. */
struct steps {
    int (*places)[2];
    size_t count;
    struct area *labels;
    size_t n_labels;
};

static bool is_near(const struct area *area, int x, int y, int distance)
{
    return x > area->left - distance && x < area->right + distance && y > area->top - distance &&
           y < area->bottom + distance;
}

/* What a label there would be in the way of: a line counts least, the edge of the chart most. */
static int count_clashes(const struct chart *chart, const struct steps *steps,
                         const struct area *area)
{
    constexpr int LINE = 1;
    constexpr int OTHER = 100;
    enum { OUTSIDE = 10000 };
    constexpr int SAMPLES = 64;
    const struct cs_axes *axes = &chart->axes;
    bool is_outside = area->left < axes->left || area->right > chart->drawing.width ||
                      area->bottom > axes->bottom || area->top < axes->top - 18 * CS_PIXEL;
    int clashes = is_outside ? OUTSIDE : 0;
    if (chart->target != nullptr &&
        is_near(area, area->left, cs_axes_y(axes, (double)chart->target->allowed), CS_PIXEL)) {
        clashes += LINE;
    }
    for (size_t i = 0; i < steps->count; i++) {
        const int *to = steps->places[i];
        const int *from = steps->places[i == 0 ? 0 : i - 1];
        bool crosses = false;
        for (int k = 0; k < SAMPLES && !crosses; k++) {
            crosses = is_near(area, from[0] + (to[0] - from[0]) * k / SAMPLES,
                              from[1] + (to[1] - from[1]) * k / SAMPLES, CS_PIXEL);
        }
        clashes += (crosses ? LINE : 0) + (is_near(area, to[0], to[1], DOT) ? OTHER : 0);
    }
    for (size_t i = 0; i < steps->n_labels; i++) {
        const struct area *other = &steps->labels[i];
        if (area->left < other->right + DOT && other->left < area->right + DOT &&
            area->top < other->bottom && other->top < area->bottom) {
            clashes += OTHER;
        }
    }
    return clashes;
}

/* On the side of its dot where it is least in the way; on paper, as squares may be there. */
static void write_label(const struct chart *chart, struct steps *steps, size_t step,
                        const char *text)
{
    constexpr int HALF = 6 * CS_PIXEL;
    constexpr int ASIDE = DOT + 3 * CS_PIXEL;
    constexpr int ABOVE = DOT + HALF + CS_PIXEL;
    struct cs_lettering lettering = cs_layer_lettering(CS_ON_FIGURE);
    const int width = cs_letters_width(&lettering, text);
    const int middle = width > 4 * DOT ? -DOT : -width / 2;
    const int offsets[][2] = {
        {middle, -ABOVE},        {ASIDE, 0},      {DOT - width, -ABOVE},
        {ASIDE, -ABOVE},         {middle, ABOVE}, {-ASIDE - width, 0},
        {-ASIDE - width, ABOVE}, {ASIDE, ABOVE},  {middle, -ABOVE - 2 * HALF}};
    struct area best = {0};
    int fewest = INT_MAX;
    for (size_t i = 0; i < CS_LEN(offsets); i++) {
        int x = steps->places[step][0] + offsets[i][0];
        int y = steps->places[step][1] + offsets[i][1];
        const struct area area = {x, x + width, y - HALF, y + HALF};
        int clashes = count_clashes(chart, steps, &area);
        if (clashes < fewest) {
            fewest = clashes;
            best = area;
        }
    }
    steps->labels[steps->n_labels++] = best;
    cs_sheet_box(chart->drawing.sheet, CS_ON_PAPER, best.left - CS_PIXEL, best.right + CS_PIXEL,
                 best.top, best.bottom, nullptr);
    cs_sheet_write(chart->drawing.sheet, CS_ON_FIGURE, CS_SIDE_LEFT, best.left, best.top + HALF,
                   text);
}

/* Dots that touch share a label. */
static void draw_steps(const struct chart *chart)
{
    const struct cs_assessment_summary *summary = chart->summary;
    struct cs_arena *arena = chart->drawing.arena;
    size_t count = summary->assessment->n_steps + 1, first = 0;
    int (*places)[2] = cs_arena_take(arena, cs_array_bytes(count, sizeof *places));
    struct steps steps = {places, count, CS_NEW_ARRAY(arena, struct area, count), 0};
    for (size_t i = 0; i < count; i++) {
        const struct cs_combination *it = cs_step_reached(summary->assessment, i);
        places[i][0] = cs_axes_x(&chart->axes, cost_of(chart, it));
        places[i][1] = cs_axes_y(&chart->axes, it->downtimes[chart->subject].value);
        cs_sheet_disc(chart->drawing.sheet, CS_ON_FAULT, places[i][0], places[i][1], DOT);
    }
    const char *label = nullptr;
    for (size_t i = 0; i < count; i++) {
        if (abs(places[i][0] - places[first][0]) > 2 * DOT ||
            abs(places[i][1] - places[first][1]) > 2 * DOT) {
            write_label(chart, &steps, first, label);
            label = nullptr;
            first = i;
        }
        label = cs_join(summary->words, label, ", ",
                        i == 0 ? summary->start.title : summary->steps[i - 1].number);
    }
    write_label(chart, &steps, first, label);
    if (count > 1) {
        cs_sheet_curve(chart->drawing.sheet, CS_ON_CURVES, (const int (*)[2])places, count);
    }
}

static void draw_legend(struct chart *chart, bool has_all, bool is_last)
{
    const struct cs_assessment *assessment = chart->summary->assessment;
    const struct cs_document *words = chart->summary->words;
    struct cs_drawing *drawing = &chart->drawing;
    struct cs_legend legend = {0};
    int x = cs_legend_place(drawing, &legend, cs_doc_fixed(words, CS_T_ASSESS_KEY_TRIED));
    draw_square(drawing->sheet, x + SWATCH / 2, drawing->y + CS_ROW / 2);
    if (assessment->n_steps > 0) {
        x = cs_legend_place(drawing, &legend, cs_doc_fixed(words, CS_T_ASSESS_KEY_STEPS));
        int y = drawing->y + CS_ROW / 2;
        cs_sheet_line(drawing->sheet, CS_ON_CURVES, x, y, x + SWATCH, y);
        cs_sheet_disc(drawing->sheet, CS_ON_FAULT, x + SWATCH / 2, y, DOT);
    }
    if (chart->target != nullptr) {
        const char *target = CS_SAID(
            words, CS_T_FRONT_ALLOWS, {"share", chart->target->text},
            {"span", cs_say_roughly(words->arena, (double)chart->target->allowed)});
        x = cs_legend_place(drawing, &legend,
                            CS_SAID(words, CS_T_ASSESS_KEY_TARGET, {"target", target}));
        int y = drawing->y + CS_ROW / 2;
        cs_sheet_line(drawing->sheet, CS_ON_CURVES + 1, x, y, x + SWATCH, y);
    }
    drawing->y += CS_ROW;
    if (!is_last) {
        return;
    }
    bool has_others = assessment->n_target_limits > (chart->target != nullptr ? 1U : 0U);
    const char *note = cs_join(words, cs_doc_fixed(words, CS_T_ASSESS_CHART_NOTE), " ",
                               has_others ? cs_doc_fixed(words, CS_T_ASSESS_CHART_OTHERS)
                                          : nullptr);
    cs_draw_note(drawing,
                 cs_join(words, note, " ",
                         has_all ? nullptr : cs_doc_fixed(words, CS_T_ASSESS_CHART_UNPRICED)),
                 CS_NOTE_LINES);
}

/* ---- The whole ---- */

/* The charts of some subjects, one below the other. */
struct charts {
    const struct cs_assessment_summary *summary;
    size_t first, end;
};

static size_t count_charts(const struct cs_assessment_summary *summary)
{
    size_t count = summary->assessment->n_subjects;
    return count < MOST_CHARTS ? count : MOST_CHARTS;
}

/* The sheet is to be freed. */
static struct cs_picture_words lay_out(const struct charts *charts,
                                       const struct cs_picture_wish *wish, struct cs_sheet *sheet)
{
    const struct cs_assessment_summary *summary = charts->summary;
    const struct cs_picture_words words = {
        .file = "cost", .title = summary->title, .shows = say_shows(summary, charts->first)};
    struct chart chart = {.summary = summary,
                          .drawing = cs_drawing_begin(sheet, wish, summary->words->cover, words),
                          .currency = currency_of(summary)};
    cs_draw_title(&chart.drawing, chart.drawing.words.shows);
    for (chart.subject = charts->first; chart.subject < charts->end; chart.subject++) {
        /* A target per period allows no certain downtime a year, so it has no line. */
        const struct cs_judged_limit *limit = summary->subjects[chart.subject].limit;
        chart.target = limit != nullptr && limit->rule.period == CS_LONG_RUN ? limit : nullptr;
        if (chart.subject > charts->first) {
            chart.drawing.y += CS_ROW;
            cs_sheet_write(sheet, CS_ON_HEADING, CS_SIDE_LEFT, chart.drawing.margin,
                           chart.drawing.y, say_shows(summary, chart.subject));
            chart.drawing.y += CS_ROW;
        }
        chart.drawing.y += 8 * CS_PIXEL; /* for a label above the highest dot */
        chart.axes = cs_axes_begin(&chart.drawing);
        draw_axes(&chart);
        if (chart.target != nullptr) {
            int y = cs_axes_y(&chart.axes, (double)chart.target->allowed);
            cs_sheet_line(sheet, CS_ON_CURVES + 1, chart.axes.left, y, chart.axes.right, y);
        }
        bool has_all = draw_tried(&chart);
        draw_steps(&chart);
        draw_legend(&chart, has_all, chart.subject + 1 == count_charts(summary));
    }
    cs_draw_end(&chart.drawing);
    return chart.drawing.words;
}

static void draw_svg(struct cs_arena *arena, const void *charts, bool standalone,
                     struct cs_text *out)
{
    const struct cs_picture_wish wish = {.type = CS_PICTURE_SVG, .bare = true};
    struct cs_sheet sheet = {.arena = arena, .width = WIDTH_ON_PAGE};
    const struct cs_picture_words words = lay_out(charts, &wish, &sheet);
    cs_sheet_svg(&sheet, words.shows, standalone, out);
    cs_sheet_free(&sheet);
}

void cs_assessment_add_chart(const struct cs_assessment_layout *layout)
{
    struct cs_document *document = layout->document;
    for (size_t s = 0; s < count_charts(layout->summary); s++) {
        const struct charts charts = {layout->summary, s, s + 1};
        cs_doc_picture(document, CS_PICTURE_OWN, say_shows(layout->summary, s));
        document->blocks[document->count - 1].draw = draw_svg;
        document->blocks[document->count - 1].drawn = CS_COPY_ARRAY(document->arena, &charts, 1);
    }
}

bool cs_assessment_chart_draw(const struct cs_assessment_summary *summary,
                              enum cs_picture_type type, const struct cs_report_tools *tools,
                              struct cs_text *out, struct cs_text *why)
{
    const struct cs_picture_wish wish = {.type = type};
    struct cs_sheet sheet = {.arena = summary->words->arena, .width = WIDTH};
    const struct cs_picture_words words = lay_out(
        &(struct charts){summary, 0, count_charts(summary)}, &wish, &sheet);
    bool drawn = cs_sheet_draw(&sheet, type, &words, tools, out, why);
    cs_sheet_free(&sheet);
    return drawn;
}
