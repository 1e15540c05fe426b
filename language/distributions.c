/* Reads the arguments of a distribution as designs and traces spell it, and names them. */
#include "language/distributions.h"

#include <stdlib.h>
#include <string.h>

#include "language/english/appendix.h"
#include "language/english/common.h"
#include "language/numbers.h"

struct arguments {
    const char **list;
    size_t count;
};

static bool is_kind(const char *text, const char *opening)
{
    return strncmp(text, opening, strlen(opening)) == 0;
}

/* What stands between the outer brackets, split at the commas outside of inner ones. */
static struct arguments arguments_of(struct cs_arena *arena, const char *text)
{
    struct arguments found = {CS_NEW_ARRAY(arena, const char *, strlen(text) + 1), 0};
    const char *from = strchr(text, '(');
    int depth = 0;
    for (const char *at = from; at != nullptr && *at != '\0'; at++) {
        depth += (*at == '(') - (*at == ')');
        if ((depth == 1 && *at == ',') || depth == 0) {
            from += 1 + strspn(from + 1, " ");
            found.list[found.count++] = cs_arena_text(arena, from, (size_t)(at - from));
            from = at;
        }
        if (depth == 0) {
            break;
        }
    }
    return found;
}

static const char *say_duration(struct cs_arena *arena, const struct cs_language *language,
                                const char *text)
{
    cs_time time = 0;
    if (!cs_duration_read(text, &time)) {
        return text;
    }
    return time > 0 && time < CS_SECOND ? cs_arena_printf(arena, "%g s", (double)time / CS_SECOND)
                                        : cs_say_length(arena, language, (double)time);
}

/* "0.5 to 2 s": a unit that both ends have alone is said once. */
static const char *say_range(struct cs_arena *arena, const struct cs_language *language,
                             const char *low, const char *high)
{
    const char *from = say_duration(arena, language, low);
    const char *to = say_duration(arena, language, high);
    const char *unit = strchr(from, ' ');
    if (unit != nullptr && strchr(unit + 1, ' ') == nullptr &&
        cs_same_text(unit, strchr(to, ' '))) {
        from = cs_arena_text(arena, from, (size_t)(unit - from));
    }
    return CS_FILLED(arena, language, CS_T_FROM_TO, {"from", from}, {"to", to});
}

static const char *say_observed(struct cs_arena *arena, const struct cs_language *language,
                                struct arguments values)
{
    const char *ends[2] = {values.list[0], values.list[0]};
    cs_time least = CS_TIME_MAX, most = 0;
    for (size_t i = 0; i < values.count; i++) {
        cs_time time = 0;
        if (cs_duration_read(values.list[i], &time)) {
            ends[0] = time < least ? values.list[i] : ends[0];
            ends[1] = time > most ? values.list[i] : ends[1];
            least = time < least ? time : least;
            most = time > most ? time : most;
        }
    }
    return least >= most ? say_duration(arena, language, ends[0])
                         : CS_FILLED(arena, language, CS_T_VALUE_OBSERVED,
                                     {"range", say_range(arena, language, ends[0], ends[1])},
                                     {"count", cs_say_whole(arena, values.count)});
}

static const char *say_simple(struct cs_arena *arena, const struct cs_language *language,
                              const char *text)
{
    const struct arguments all = arguments_of(arena, text);
    if (all.count == 0) {
        return say_duration(arena, language, text);
    }
    const char *first = say_duration(arena, language, all.list[0]);
    const char *last = say_duration(arena, language, all.list[all.count - 1]);
    if (is_kind(text, "triangular(") && all.count == 3) {
        return CS_FILLED(arena, language, CS_T_VALUE_TYPICAL,
                         {"range", say_range(arena, language, all.list[0], all.list[2])},
                         {"typical", say_duration(arena, language, all.list[1])});
    }
    if (is_kind(text, "uniform(") && all.count == 2) {
        return say_range(arena, language, all.list[0], all.list[1]);
    }
    if (is_kind(text, "empirical(")) {
        return say_observed(arena, language, all);
    }
    enum cs_fixed_text form = is_kind(text, "exponential(")  ? CS_T_VALUE_MEAN
                              : is_kind(text, "gamma(")      ? CS_T_VALUE_MEAN
                              : is_kind(text, "weibull(")    ? CS_T_VALUE_SHAPED
                              : !is_kind(text, "lognormal(") ? CS_FIXED_TEXTS
                              : all.count == 2               ? CS_T_VALUE_RARELY_OVER
                                                             : CS_T_VALUE_MEDIAN;
    return form == CS_FIXED_TEXTS
               ? text
               : CS_FILLED(arena, language, form, {"first", first}, {"last", last});
}

const char *cs_say_distribution(struct cs_arena *arena, const struct cs_language *language,
                                const char *text)
{
    if (!is_kind(text, "mixture(")) {
        return say_simple(arena, language, text);
    }
    const struct arguments parts = arguments_of(arena, text);
    struct cs_text out = {0};
    for (size_t i = 0; i < parts.count; i++) {
        char *end = nullptr;
        double weight = strtod(parts.list[i], &end);
        cs_text_puts(&out, i == 0 ? "" : "; ");
        CS_FILL(&out, language, CS_T_VALUE_PART,
                {"value", say_simple(arena, language, end + strspn(end, " "))},
                {"share", cs_arena_printf(arena, "%g", weight * 100)});
    }
    return cs_text_keep(arena, &out);
}
