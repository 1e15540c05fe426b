/* Rounds chances and ranges, and lays out the bars. */
#include "reports/campaigns/summary/ranges.h"

#include <math.h>
#include <string.h>

#include "campaign/verdicts.h"
#include "language/english/common.h"
#include "language/english/front.h"
#include "sim/base/json_writer.h"

const char *cs_say_cases(const struct cs_document *words, double chance)
{
    /* What is unlikely never reads as half. */
    const long tenths = lround((chance < CS_LIKELY ? fmin(chance, 0.4) : chance) * 10.0);
    return tenths == 10 && chance < 1.0 ? cs_doc_fixed(words, CS_T_FRONT_CASES_NEARLY_ALL)
           : tenths == 10               ? cs_doc_fixed(words, CS_T_FRONT_CASES_ALL)
           : tenths == 0 && chance > 0  ? cs_doc_fixed(words, CS_T_FRONT_CASES_FEW)
           : tenths == 0
               ? cs_doc_fixed(words, CS_T_FRONT_CASES_NONE)
               : CS_SAID(words, CS_T_FRONT_CASES, {"count", cs_doc_number(words, (size_t)tenths)});
}

/* The step that a time is rounded to: a twentieth to a third of it, and less in a narrow range. */
static double step_for(double us, double width)
{
    static const cs_time steps[] = {CS_DAY,        CS_HOUR,   30 * CS_MINUTE, 10 * CS_MINUTE,
                                    5 * CS_MINUTE, CS_MINUTE, 10 * CS_SECOND, CS_SECOND};
    for (size_t i = 0; i < CS_LEN(steps); i++) {
        if (3.0 * (double)steps[i] <= fmin(us, 0.75 * width)) {
            return (double)steps[i];
        }
    }
    return (double)CS_SECOND / 10.0;
}

/* "1.5 h" for 90 min. */
static const char *say_end(struct cs_arena *arena, double us)
{
    const double hours = us / (double)CS_HOUR;
    return hours > 1 && hours < 24 && hours != floor(hours)
               ? cs_arena_printf(arena, "%.1f h", hours)
               : cs_say_span(arena, us);
}

const char *cs_say_range(const struct cs_document *words, double low, double high)
{
    const double below = step_for(low, high - low), above = step_for(high, high - low);
    const bool is_wide = high - low >= 2.0 * (double)CS_HOUR;
    const char *(*say)(struct cs_arena *, double) = is_wide ? say_end : cs_say_span;
    const char *from = say(words->arena, round(low / below) * below);
    const char *to = say(words->arena, round(high / above) * above);
    const size_t number = strspn(from, "0123456789.,");
    if (strcmp(from + number, to + strspn(to, "0123456789.,")) == 0 &&
        strpbrk(from + number, "0123456789") == nullptr) {
        from = cs_arena_text(words->arena, from, number); /* they share their only unit */
    }
    return CS_SAID(words, CS_T_LOW_TO_HIGH, {"low", from}, {"high", to});
}

const char *cs_say_plausible(const struct cs_document *words,
                             const struct cs_campaign_service *service)
{
    const struct cs_campaign_sensitivity *it = &service->sensitivity;
    return it->doubt_high_us > 0 ? cs_say_range(words, it->doubt_low_us, it->doubt_high_us)
                                 : nullptr;
}

const char *cs_say_measure(const struct cs_document *words, const struct cs_campaign_guess *guess)
{
    return guess == nullptr
               ? nullptr
               : CS_SAID(words, CS_T_FRONT_MEASURE, {"number", cs_say_guess(words, guess)});
}

enum cs_fixed_text cs_architecture_to_measure(const struct cs_campaign_guess *guess)
{
    static const enum cs_fixed_text texts[CS_GUESS_ABOUTS] = {
        CS_T_FRONT_ASK_OFTEN, CS_T_FRONT_ASK_LONG, CS_T_FRONT_ASK_TAKEOVER};
    return texts[guess->about];
}

/* ---- The picture ---- */

static bool has_target(const struct cs_campaign_service *service)
{
    return service->target.availability > 0 && service->target.rule.period == CS_LONG_RUN;
}

struct cs_downtime_scale cs_range_scale(struct cs_arena *arena, const struct cs_range_row *rows,
                                        size_t count)
{
    double most = 0;
    for (const struct cs_range_row *it = rows; it < rows + count; it++) {
        most = fmax(most,
                    fmax(it->service->downtime_us.value, it->service->sensitivity.doubt_high_us));
        most = fmax(most, has_target(it->service) ? cs_allowed_downtime(it->service) : 0);
    }
    return cs_downtime_scale_to(arena, most);
}

struct cs_gauge cs_range_gauge(const struct cs_downtime_scale *scale,
                               const struct cs_campaign_service *service)
{
    const struct cs_campaign_sensitivity *range = &service->sensitivity;
    const double value = service->downtime_us.value;
    const bool is_known = range->doubt_high_us > 0;
    return (struct cs_gauge){
        .kind = CS_GAUGE_RANGE,
        .at = cs_downtime_place(scale, value),
        .low = cs_downtime_place(scale, is_known ? fmin(range->doubt_low_us, value) : value),
        .high = cs_downtime_place(scale, is_known ? fmax(range->doubt_high_us, value) : value),
        .target = has_target(service) ? cs_downtime_place(scale, cs_allowed_downtime(service)) : -1,
        .is_bad = has_target(service) && value > cs_allowed_downtime(service)};
}

const struct cs_range_row *cs_comparison_ranges(struct cs_arena *arena,
                                                const struct cs_comparison_summary *summary)
{
    struct cs_range_row *rows = CS_NEW_ARRAY(arena, struct cs_range_row, summary->n_designs);
    bool is_uncertain = false;
    for (size_t i = 0; i < summary->n_designs; i++) {
        const struct cs_design_row *row = &summary->designs[i];
        rows[i] = (struct cs_range_row){row->label, row->service,
                                        row->design == summary->choice.chosen};
        is_uncertain = is_uncertain || row->service->sensitivity.cases != nullptr;
    }
    return is_uncertain ? rows : nullptr;
}

static bool any_target(const struct cs_range_row *rows, size_t count)
{
    bool any = false;
    for (size_t i = 0; i < count; i++) {
        any = any || has_target(rows[i].service);
    }
    return any;
}

static const char *say_met(const struct cs_document *words,
                           const struct cs_campaign_service *service)
{
    return has_target(service) ? CS_SAID(words, CS_T_FRONT_SO_MANY_CASES,
                                         {"cases", cs_say_cases(words, service->target.chance)})
                               : "";
}

void cs_tell_range_legend(struct cs_document *document, bool has_line)
{
    cs_doc_legend(document,
                  CS_SAID(document, CS_T_FRONT_RANGE_IS, {"count", has_line ? "1" : "0"}));
}

void cs_tell_ranges(struct cs_document *document, const struct cs_range_row *rows, size_t count)
{
    const struct cs_column columns[] = {
        {"", CS_ALIGN_START, 3},
        {cs_doc_fixed(document, CS_T_FRONT_DOWNTIME), CS_ALIGN_END, 0},
        {cs_doc_fixed(document, CS_T_FRONT_90), CS_ALIGN_START, 5},
        {cs_doc_fixed(document, CS_T_FRONT_CASES_MET), CS_ALIGN_END, 0}};
    const struct cs_downtime_scale scale = cs_range_scale(document->arena, rows, count);
    const bool has_line = any_target(rows, count);
    cs_doc_table(document, nullptr, columns, CS_LEN(columns) - !has_line);
    cs_doc_set_ticks(document, scale.ticks, scale.count);
    for (const struct cs_range_row *it = rows; it < rows + count; it++) {
        const enum cs_ink ink = it->is_bold ? CS_INK_BOLD : CS_INK_PLAIN;
        const char *range = cs_say_plausible(document, it->service);
        const struct cs_gauge gauge = cs_range_gauge(&scale, it->service);
        cs_doc_add(document, it->title, ink, 0);
        cs_doc_add(document, cs_service_downtime(document, it->service), ink, 0);
        cs_tell_cell(document, range == nullptr ? "" : range);
        cs_doc_set_gauge(document, &gauge);
        if (has_line) {
            cs_doc_add(document, say_met(document, it->service), ink, 0);
        }
    }
    cs_tell_range_legend(document, has_line);
}

void cs_json_chance(struct cs_text *out, const char *name, double chance)
{
    char buffer[32];
    cs_json_begin(out, name,
                  chance < 0 ? "null"
                             : cs_say_exactly(round(chance * 1e4) / 1e4, buffer, sizeof buffer));
}
