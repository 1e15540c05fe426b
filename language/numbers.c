#include "language/numbers.h"

#include <inttypes.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "language/english/campaigns.h"
#include "language/english/common.h"
#include "language/english/first.h"
#include "language/english/front.h"
#include "language/english/weak_points.h"
#include "sim/base/stats.h"

/* The steps in which lengths of time are rounded. */
static const int64_t steps[] = {CS_DAY, CS_HOUR, CS_MINUTE, CS_SECOND, 100000,
                                10000,  1000,    100,       10,        1};

static double clamp(double us)
{
    return us < 0 ? 0 : fmin(us, CS_LONGEST_US);
}

/* ---- Lengths of time ---- */

/* The place in `steps` that leaves two units, or two to three digits. */
static size_t step_for(double us)
{
    static const struct {
        double least;
        size_t step;
    } places[] = {{1000.0 * (double)CS_DAY, 0},
                  {(double)CS_DAY, 1},
                  {(double)CS_HOUR, 2},
                  {10e6, 3},
                  {1e6, 4},
                  {10e3, 6},
                  {1e3, 7},
                  {100, 8}};
    for (size_t i = 0; i < CS_LEN(places); i++) {
        if (us >= places[i].least) {
            return places[i].step;
        }
    }
    return CS_LEN(steps) - 1;
}

/* What is left below a minute, in seconds or milliseconds with as many decimals as `unit` needs. */
static void put_rest(struct cs_text *out, int64_t us, int64_t unit, bool alone)
{
    bool small = alone && us < CS_SECOND && us > 0;
    int64_t whole = small ? CS_MS : CS_SECOND;
    int decimals = 0;
    for (int64_t left = whole; left > unit; left /= 10) {
        decimals++;
    }
    int64_t fraction = us % whole;
    for (int i = small ? 3 : 6; i > decimals; i--) {
        fraction /= 10;
    }
    while (decimals > 0 && fraction % 10 == 0) {
        fraction /= 10;
        decimals--;
    }
    cs_text_printf(out, "%" PRId64, us / whole);
    if (decimals > 0) {
        cs_text_printf(out, ".%0*" PRId64, decimals, fraction);
    }
    cs_text_puts(out, small ? " ms" : " s");
}

const char *cs_say_units(struct cs_arena *arena, int64_t count, int64_t unit)
{
    static const struct {
        int64_t us;
        const char *name;
    } units[] = {{CS_DAY, "d"}, {CS_HOUR, "h"}, {CS_MINUTE, "min"}};
    struct cs_text out = {0};
    int64_t us = count * unit;
    for (size_t i = 0; i < CS_LEN(units); i++) {
        if (us >= units[i].us) {
            cs_text_printf(&out, "%s%" PRId64 " %s", out.length == 0 ? "" : " ", us / units[i].us,
                           units[i].name);
            us %= units[i].us;
        }
    }
    if (us > 0 || out.length == 0) {
        bool alone = out.length == 0;
        cs_text_puts(&out, alone ? "" : " ");
        put_rest(&out, us, us == 0 ? CS_SECOND : unit, alone);
    }
    return cs_text_keep(arena, &out);
}

static const char *say_rounded(struct cs_arena *arena, double us, size_t step,
                               double (*rounding)(double))
{
    double unit = (double)steps[step];
    if (isnan(us)) {
        return "?";
    }
    return cs_say_units(arena, (int64_t)rounding(clamp(us) / unit), steps[step]);
}

const char *cs_say_span(struct cs_arena *arena, double us)
{
    us = us == 1.0 ? 0.0 : us; /* a limit of "0s" is kept as 1, because 0 stands for none */
    return say_rounded(arena, us, step_for(us), round);
}

const char *cs_say_span_above(struct cs_arena *arena, double us)
{
    return say_rounded(arena, us, step_for(us), ceil);
}

int64_t cs_rough_unit(double us)
{
    int64_t unit = steps[step_for(us)];
    return us >= 10.0 * (double)CS_MINUTE && unit < CS_MINUTE ? CS_MINUTE : unit;
}

double cs_rough(double us)
{
    double unit = (double)cs_rough_unit(us);
    return isnan(us) ? us : round(clamp(us) / unit) * unit;
}

const char *cs_say_roughly(struct cs_arena *arena, double us)
{
    return cs_say_span(arena, cs_rough(us));
}

double cs_apart(double us, double other_us)
{
    double apart = fabs(cs_rough(us) - cs_rough(other_us));
    return apart > 0 ? apart : fabs(us - other_us);
}

const char *cs_say_apart(struct cs_arena *arena, double us, double other_us)
{
    return cs_say_roughly(arena, cs_apart(us, other_us));
}

const char *cs_say_length(struct cs_arena *arena, const struct cs_language *language, double us)
{
    double years = us / (double)(365 * CS_DAY);
    if (!(years >= 1)) {
        return cs_say_span(arena, us);
    }
    bool is_whole = years < 1e18 && fabs(years - round(years)) < (years < 10 ? 0.05 : 1e-3);
    const char *count = is_whole ? cs_say_whole(arena, (uint64_t)round(years))
                                 : cs_say_count(arena, years);
    return CS_FILLED(arena, language,
                     is_whole && round(years) == 1 ? CS_T_SIZE_YEAR : CS_T_SIZE_YEARS,
                     {"count", count});
}

const char *cs_mean_text(struct cs_arena *arena, const char *distribution)
{
    static const char exponential[] = "exponential(";
    size_t head = strlen(exponential);
    size_t length = strlen(distribution);
    bool is = length > head + 1 && strncmp(distribution, exponential, head) == 0 &&
              distribution[length - 1] == ')';
    return is ? cs_arena_text(arena, distribution + head, length - head - 1) : distribution;
}

const char *cs_say_mean(struct cs_arena *arena, const struct cs_language *language,
                        const char *distribution)
{
    cs_time mean = 0;
    return cs_duration_read(cs_mean_text(arena, distribution), &mean)
               ? cs_say_length(arena, language, (double)mean)
               : nullptr;
}

int64_t cs_unit_for(double whole_us, int64_t count)
{
    size_t step = 1;
    while (step + 1 < CS_LEN(steps) && clamp(whole_us) / (double)count < (double)steps[step]) {
        step++;
    }
    return steps[step];
}

void cs_apportion(const int64_t *weights, size_t count, int64_t seats, int64_t *parts)
{
    cs_wide total = 0;
    int64_t left = seats;
    for (size_t i = 0; i < count; i++) {
        total += weights[i];
    }
    for (size_t i = 0; i < count; i++) {
        parts[i] = total == 0 ? 0 : (int64_t)((cs_wide)weights[i] * seats / total);
        left -= parts[i];
    }
    /* What rounding down left over goes to those who lost most by it; fewer are left than parts. */
    for (; left > 0 && total > 0; left--) {
        size_t most = 0;
        cs_wide loss = -1;
        for (size_t i = 0; i < count; i++) {
            cs_wide lost = (cs_wide)weights[i] * seats - (cs_wide)parts[i] * total;
            if (lost > loss) {
                loss = lost;
                most = i;
            }
        }
        parts[most]++;
    }
}

/* ---- Shares and counts ---- */

constexpr int MOST_DECIMALS = 12;

/* So many decimals of a percentage tell `part` of the whole from nothing by two digits. */
static int decimals_for(double part)
{
    double percent = 100 * part;
    if (!(percent > 0)) {
        return 0;
    }
    double decimals = 1 - floor(log10(percent));
    return decimals < 0 ? 0 : decimals > MOST_DECIMALS ? MOST_DECIMALS : (int)decimals;
}

static const char *say_percent(struct cs_arena *arena, double share, int decimals, bool down)
{
    if (isnan(share)) {
        return "?";
    }
    share = fmin(fmax(share, 0), 1);
    double scale = pow(10, decimals);
    double shown = 100 * share * scale;
    /* A hair more than nothing is lost by the multiplication. */
    shown = down ? floor(shown * (1 + 1e-15)) : round(shown);
    if (share < 1 && shown >= 100 * scale) {
        shown = 100 * scale - 1;
    }
    return cs_arena_printf(arena, "%.*f %%", decimals, shown / scale);
}

static int share_decimals(double share)
{
    return decimals_for(fmin(share, 1 - share));
}

const char *cs_say_share(struct cs_arena *arena, double share)
{
    return say_percent(arena, share, share_decimals(share), false);
}

const char *cs_say_share_below(struct cs_arena *arena, double share)
{
    return say_percent(arena, share, share_decimals(share), true);
}

const char *cs_say_nines(struct cs_arena *arena, double share)
{
    double nines = share >= 1 ? 16 : -log10(1 - share);
    return cs_arena_printf(arena, "%.1f", nines > 0 ? nines : 0.0);
}

const char *cs_say_whole(struct cs_arena *arena, uint64_t number)
{
    char digits[32];
    int length = 0;
    for (int i = 0; i == 0 || number > 0; i++) {
        if (i > 0 && i % 3 == 0) {
            digits[length++] = ',';
        }
        digits[length++] = (char)('0' + number % 10);
        number /= 10;
    }
    char *text = cs_arena_take(arena, (size_t)length + 1);
    for (int i = 0; i < length; i++) {
        text[i] = digits[length - 1 - i];
    }
    return text;
}

/* So many decimals leave two digits, also of what is rounded up to a power of ten. */
static int count_decimals(double count)
{
    double decimals = count > 0 ? 1 - floor(log10(count * 1.005)) : 0;
    return decimals < 0 ? 0 : (int)fmin(decimals, 15);
}

static const char *say_decimals(struct cs_arena *arena, double count, int decimals)
{
    if (isnan(count)) {
        return "?";
    }
    count = fmin(fmax(count, 0), 1e18);
    return decimals == 0 ? cs_say_whole(arena, (uint64_t)round(count))
                         : cs_arena_printf(arena, "%.*f", decimals, count);
}

const char *cs_say_count(struct cs_arena *arena, double count)
{
    return say_decimals(arena, count, count_decimals(count));
}

const char *cs_say_yearly(struct cs_arena *arena, const struct cs_language *language, double count)
{
    if (!(count > 0) || count >= 0.0095) {
        return cs_say_count(arena, count);
    }
    /* Two digits: the rest is chance. */
    double years = 1 / count;
    double scale = pow(10, floor(log10(years)) - 1);
    return CS_FILLED(
        arena, language, CS_T_SIZE_ONE_IN,
        {"count", cs_say_whole(arena, (uint64_t)fmin(round(years / scale) * scale, 1e18))});
}

const char *cs_say_two_digits(struct cs_arena *arena, double number)
{
    uint64_t unit = 1;
    while (number / (double)unit >= 100) {
        unit *= 10;
    }
    long long tenths = llround(number * 10);
    if (tenths < 10 || (tenths < 100 && tenths % 10 != 0)) {
        return cs_say_count(arena, number);
    }
    return cs_say_whole(arena, (uint64_t)llround(number / (double)unit) * unit);
}

const char *cs_say_how_often(struct cs_arena *arena, const struct cs_language *language,
                             double per_year)
{
    if (per_year < 1e-6) {
        return language->texts[CS_T_WEAK_RARER];
    }
    if (per_year > 0.95 && per_year < 1.05) {
        return language->texts[CS_T_WEAK_ONCE_A_YEAR];
    }
    return per_year < 1 ? CS_FILLED(arena, language, CS_T_FRONT_ONCE_IN_YEARS,
                                    {"count", cs_say_two_digits(arena, 1 / per_year)})
                        : CS_FILLED(arena, language, CS_T_FRONT_TIMES_A_YEAR,
                                    {"count", cs_say_count(arena, per_year)});
}

const char *cs_say_exactly(double number, char *buffer, size_t size)
{
    constexpr int LEAST = 15;
    constexpr int MOST = 17;
    for (int digits = LEAST; digits <= MOST; digits++) {
        /* Readers of JSON refuse whole numbers beyond 2^53, unless they have an exponent. */
        (void)snprintf(buffer, size, fabs(number) < 9e15 ? "%.*g" : "%.*e", digits, number);
        if (strtod(buffer, nullptr) == number) {
            break;
        }
    }
    return buffer;
}

/* ---- Next to each other ---- */

const char *cs_say_span_near(struct cs_arena *arena, double us, double like, double apart)
{
    size_t step = step_for(like);
    if (apart < (double)steps[step] && step + 1 < CS_LEN(steps)) {
        step++;
    }
    return say_rounded(arena, us, step, round);
}

const char *cs_say_count_near(struct cs_arena *arena, double count, double like, double apart)
{
    int decimals = count_decimals(like);
    decimals += apart < pow(10, -decimals) ? 1 : 0;
    return say_decimals(arena, count, decimals);
}

const char *cs_say_share_near(struct cs_arena *arena, double share, double like, double apart)
{
    int decimals = share_decimals(like);
    if (100 * apart < pow(10, -decimals) && decimals < MOST_DECIMALS) {
        decimals++;
    }
    return say_percent(arena, share, decimals, false);
}

const char *cs_say_chosen(struct cs_arena *arena, const struct cs_language *language,
                          const bool *chosen, size_t count)
{
    constexpr int MOST = 6;
    const char *items[MOST + 1];
    size_t n_items = 0;
    size_t more = 0;
    for (size_t first = 1; first <= count; first++) {
        size_t last = first;
        while (chosen[first] && last < count && chosen[last + 1]) {
            last++;
        }
        last = last == first + 1 ? first : last; /* two are named one by one */
        if (chosen[first] && n_items == MOST) {
            more += last - first + 1;
        } else if (chosen[first]) {
            items[n_items++] = last == first ? cs_say_whole(arena, first)
                                             : CS_FILLED(arena, language, CS_T_FIRST_TO_LAST,
                                                         {"first", cs_say_whole(arena, first)},
                                                         {"last", cs_say_whole(arena, last)});
        }
        first = last;
    }
    if (more > 0) {
        items[n_items++] = CS_FILLED(arena, language, CS_T_SO_MANY_MORE,
                                     {"count", cs_say_whole(arena, more)});
    }
    const char *text = n_items == 0 ? nullptr : items[0];
    for (size_t i = 1; i < n_items; i++) {
        text = i + 1 == n_items
                   ? CS_FILLED(arena, language, CS_T_FIRST_AND, {"names", text}, {"name", items[i]})
                   : cs_arena_printf(arena, "%s, %s", text, items[i]);
    }
    return text;
}

const char *cs_say_availability(struct cs_arena *arena, double share, struct cs_period_rule rule)
{
    const char *text = cs_arena_printf(arena, "%g %%", round(share * 1e6) / 1e4);
    if (rule.period == CS_LONG_RUN) {
        return text;
    }
    const char *period = cs_period_name(rule.period);
    return rule.tolerated_ppm == CS_USUAL_TOLERATED_PPM
               ? cs_arena_printf(arena, "%s per %s", text, period)
               : cs_arena_printf(arena, "%s in %g %% of the %ss", text,
                                 (1e6 - rule.tolerated_ppm) / 1e4, period);
}
