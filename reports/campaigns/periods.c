/* Tells how many periods miss an availability target. */
#include "reports/campaigns/periods.h"

#include <math.h>

#include "campaign/verdicts.h"
#include "language/english/common.h"
#include "language/english/front.h"
#include "reports/campaigns/axes.h"
#include "reports/campaigns/summary/parts.h"
#include "sim/base/json_writer.h"

static double tolerated_of(struct cs_period_rule rule)
{
    return rule.tolerated_ppm / 1e6;
}

static double allowance_of(const struct cs_campaign_service *service)
{
    return cs_allowed_downtime(service) / cs_periods_a_year(service->target.rule.period);
}

const char *cs_say_tolerated(struct cs_arena *arena, struct cs_period_rule rule)
{
    return cs_arena_printf(arena, "%g %%", 100 * tolerated_of(rule));
}

const char *cs_say_missed_share(const struct cs_document *words, struct cs_period_rule rule,
                                const struct cs_estimate *missed)
{
    if (!missed->known) {
        return cs_doc_fixed(words, CS_T_IS_UNKNOWN);
    }
    const double percent = 100 * missed->value;
    const double unit = percent >= 10 ? 1 : percent >= 1 ? 0.1 : 0.01;
    double shown = round(percent / unit) * unit;
    shown += missed->value > tolerated_of(rule) && shown < 100 * tolerated_of(rule) + unit / 2
                 ? unit
                 : 0;
    return cs_arena_printf(words->arena, "%g %%", shown);
}

const char *cs_say_missed_periods(const struct cs_document *words, struct cs_period_rule rule,
                                  const struct cs_estimate *missed)
{
    return CS_SAID(words,
                   !missed->known      ? CS_T_FRONT_PERIODS_UNKNOWN
                   : missed->value > 0 ? CS_T_FRONT_PERIODS_MISS
                                       : CS_T_FRONT_PERIODS_NONE,
                   {"share", cs_say_missed_share(words, rule, missed)},
                   {"period", cs_period_name(rule.period)});
}

const char *cs_say_misses_against(const struct cs_document *words, struct cs_period_rule rule,
                                  const struct cs_estimate *missed)
{
    const char *misses = cs_say_missed_periods(words, rule, missed);
    return missed->value > 0 ? CS_SAID(words, CS_T_FRONT_PERIODS_FIGURE, {"misses", misses},
                                       {"share", cs_say_tolerated(words->arena, rule)})
                             : misses;
}

const char *cs_with_misses(const struct cs_document *words, const char *text,
                           struct cs_period_rule rule, const struct cs_estimate *missed)
{
    return missed->known ? cs_join(words, text, "; ", cs_say_missed_periods(words, rule, missed))
                         : text;
}

const char *cs_say_allowance(struct cs_arena *arena, const struct cs_campaign_service *service)
{
    return cs_say_roughly(arena, allowance_of(service));
}

const char *cs_say_periods(const struct cs_document *words, const struct cs_campaign_result *result,
                           const struct cs_campaign_service *service)
{
    struct cs_arena *arena = words->arena;
    const struct cs_period_rule rule = service->target.rule;
    const struct cs_campaign_periods *it = &service->target.periods;
    const char *period = cs_period_name(rule.period);
    if (service->target.availability <= 0 || service->target.is_quiet) {
        return nullptr;
    }
    if (it->count == 0) {
        return CS_SAID(words,
                       result->lacks_periods ? CS_T_FRONT_PERIODS_LACKING
                                             : CS_T_FRONT_PERIODS_TOO_SHORT,
                       {"period", period});
    }
    if (rule.period == CS_LONG_RUN) {
        return it->missed.value > CS_USUAL_TOLERATED_PPM / 1e6 &&
                       service->target.result != CS_TARGET_MISSED
                   ? CS_SAID(words, CS_T_FRONT_PERIODS_LONG_RUN,
                             {"share", cs_say_missed_share(words, rule, &it->missed)})
                   : nullptr;
    }
    return CS_SAID(words, it->kept_us > 0 ? CS_T_FRONT_PERIODS_KEPT : CS_T_FRONT_PERIODS_KEPT_NONE,
                   {"limit", cs_say_allowance(arena, service)}, {"period", period},
                   {"share", cs_arena_printf(arena, "%g %%", 100 - 100 * tolerated_of(rule))},
                   {"span", cs_say_span_above(arena, it->kept_us)});
}

static void put_share(struct cs_text *out, const char *name, double share)
{
    char text[40];
    cs_json_begin(out, name, isnan(share) ? "null" : cs_say_exactly(share, text, sizeof text));
}

void cs_periods_json(struct cs_text *out, struct cs_period_rule rule,
                     const struct cs_estimate *missed)
{
    cs_json_begin(out, "periods", "{");
    cs_json_text(out, "period", cs_period_name(rule.period));
    put_share(out, "tolerated", rule.period == CS_LONG_RUN ? NAN : tolerated_of(rule));
    cs_json_begin(out, "missed", "{");
    put_share(out, "value", missed->known ? missed->value : NAN);
    put_share(out, "low", missed->known ? missed->low : NAN);
    put_share(out, "high", missed->known ? missed->high : NAN);
    cs_text_puts(out, "}}");
}

/* ---- The picture ---- */

struct picture {
    const struct cs_campaign_service *service;
    const struct cs_cover *cover;
    const char *title, *shows;
};

static void draw_bars(const struct cs_axes *axes, const struct cs_campaign_service *service)
{
    const double allowance = allowance_of(service);
    for (int i = 0; i < CS_PERIOD_PERCENTILES; i++) {
        const double us = service->target.periods.percentiles_us[i];
        if (us > 0) {
            const int top = cs_axes_y(axes, us);
            cs_sheet_box(axes->drawing->sheet,
                         us > allowance * (1 + 1e-9) ? CS_ON_BAD : CS_ON_DARK_SHADE,
                         cs_axes_x(axes, i + 0.1), cs_axes_x(axes, i + 0.9),
                         top < axes->bottom - CS_PIXEL ? top : axes->bottom - CS_PIXEL,
                         axes->bottom, nullptr);
        }
    }
}

static void draw(struct cs_arena *arena, const void *picture, bool standalone, struct cs_text *out)
{
    constexpr int WIDTH = 900;
    constexpr int ALLOWANCES = 5; /* on the axis, at most */
    const struct picture *it = picture;
    const struct cs_campaign_target *target = &it->service->target;
    const struct cs_document words = {.arena = arena, .cover = it->cover};
    const struct cs_picture_wish wish = {.type = CS_PICTURE_SVG, .bare = true};
    struct cs_sheet sheet = {.arena = arena, .width = WIDTH};
    struct cs_drawing drawing = cs_drawing_begin(
        &sheet, &wish, it->cover,
        (struct cs_picture_words){.file = "periods", .title = it->title, .shows = it->shows});
    cs_draw_title(&drawing, it->shows);
    const double allowance = allowance_of(it->service);
    const double worst = target->periods.percentiles_us[CS_PERIOD_PERCENTILES - 1];
    struct cs_axes axes = cs_axes_begin(&drawing);
    axes.x_to = CS_PERIOD_PERCENTILES;
    cs_axes_draw_times(&axes, fmin(fmax(worst, 1.2 * allowance), ALLOWANCES * allowance));
    for (int percent = 0; percent <= 100; percent += 25) {
        cs_axes_draw_x_tick(&axes, cs_axes_x(&axes, percent),
                            cs_arena_printf(arena, "%d %%", percent), 60 * CS_PIXEL);
    }
    draw_bars(&axes, it->service);
    const int y = cs_axes_y(&axes, allowance);
    cs_sheet_line(&sheet, CS_ON_CURVES + 1, axes.left, y, axes.right, y);
    cs_sheet_write(
        &sheet, CS_ON_FIGURE, CS_SIDE_LEFT, axes.left + 8 * CS_PIXEL, y - 10 * CS_PIXEL,
        CS_SAID(&words, CS_T_FRONT_PERIODS_LINE, {"span", cs_say_allowance(arena, it->service)},
                {"misses", cs_say_missed_periods(&words, target->rule, &target->periods.missed)}));
    drawing.y += 26 * CS_PIXEL;
    if (worst > axes.y_to) {
        cs_sheet_write(
            &sheet, CS_ON_SMALL, CS_SIDE_RIGHT, axes.right, drawing.y + CS_ROW / 2,
            CS_SAID(&words, CS_T_FRONT_PERIODS_CUT, {"span", cs_say_roughly(arena, worst)}));
        drawing.y += CS_ROW;
    }
    cs_draw_end(&drawing);
    cs_sheet_svg(&sheet, it->shows, standalone, out);
    cs_sheet_free(&sheet);
}

void cs_tell_periods(struct cs_document *document, const struct cs_campaign_service *service)
{
    service = cs_judged(service, CS_CAMPAIGN_AVAILABILITY);
    if (service == nullptr || service->target.periods.count == 0 || service->seen == 0) {
        return;
    }
    const struct picture it = {
        service, document->cover, document->title,
        CS_SAID(document, CS_T_FRONT_PERIODS_PICTURE,
                {"period", cs_period_name(service->target.rule.period)},
                {"name", service->name != nullptr ? service->name
                                                  : cs_campaign_name(document, service->subject)})};
    cs_doc_picture(document, CS_PICTURE_OWN, it.shows);
    document->blocks[document->count - 1].draw = draw;
    document->blocks[document->count - 1].drawn = CS_COPY_ARRAY(document->arena, &it, 1);
}
