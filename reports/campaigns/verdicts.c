#include "reports/campaigns/verdicts.h"

#include <math.h>
#include <string.h>

#include "language/english/campaigns.h"
#include "reports/campaigns/subjects.h"
#include "reports/campaigns/summary/parts.h"

struct verdicts {
    struct cs_arena *arena;
    const struct cs_language *language;
    const struct cs_campaign_comparison *comparison;
    const struct cs_campaign_difference *difference; /* that they are about */
};

#define SAY(v, text, ...) CS_FILLED((v)->arena, (v)->language, text, __VA_ARGS__)

struct cs_said cs_say_saving(struct cs_arena *arena,
                             const struct cs_campaign_service *const *services,
                             const struct cs_estimate *change)
{
    double first = services[0]->downtime_us.value, other = services[1]->downtime_us.value;
    const char *value = cs_say_apart(arena, first, other);
    double low = fabs(change->low), high = fabs(change->high);
    if (change->low <= 0 && change->high >= 0) {
        return (struct cs_said){value, cs_say_roughly(arena, low), cs_say_roughly(arena, high)};
    }
    double told = cs_apart(first, other);
    return (struct cs_said){value, cs_say_roughly(arena, fmin(fmin(low, high), told)),
                            cs_say_roughly(arena, fmax(fmax(low, high), told))};
}

static struct cs_said say_saving(const struct verdicts *v, size_t design)
{
    const struct cs_campaign_service *const services[2] = {
        cs_campaign_result_find(v->comparison->designs[0], v->difference->subject),
        cs_campaign_result_find(v->comparison->designs[design], v->difference->subject)};
    return cs_say_saving(v->arena, services, &v->difference->less_us[design]);
}

static const char *label_of(const struct verdicts *v, size_t design)
{
    return v->comparison->labels[design];
}

static const char *name_of(const char *subject)
{
    const char *slash = strchr(subject, '/');
    return slash == nullptr ? subject : slash + 1;
}

/* " Main difference: …", or nothing when no cause stands out. */
static const char *say_main_difference(const struct verdicts *v, size_t design)
{
    const struct cs_cover cover = {.language = v->language};
    const struct cs_document words = {.arena = v->arena, .cover = &cover};
    const struct cs_campaign_result *const designs[2] = {v->comparison->designs[0],
                                                         v->comparison->designs[design]};
    const struct cs_campaign_service *const services[2] = {
        cs_campaign_result_find(designs[0], v->difference->subject),
        cs_campaign_result_find(designs[1], v->difference->subject)};
    const struct cs_cause_rows causes = cs_select_causes(&words, designs, services, true);
    const char *text = cs_say_main_difference(&words, &causes);
    return text == nullptr ? "" : cs_arena_printf(v->arena, " %s", text);
}

/* The sentence for what the difference of a design to the first one means. */
static enum cs_fixed_text text_of(const struct verdicts *v, size_t design)
{
    const struct cs_campaign_result *const *designs = v->comparison->designs;
    const struct cs_estimate *change = &v->difference->less_us[design];
    enum cs_campaign_means means = cs_campaign_means_of(v->comparison, v->difference, design);
    if (means == CS_MEANS_UNKNOWN) {
        return !cs_campaign_can_fail(designs[design]) ? CS_T_SIZE_VERDICT_CANNOT_FAIL
               : !cs_campaign_can_fail(designs[0])    ? CS_T_SIZE_VERDICT_FIRST_CANNOT_FAIL
                                                      : CS_T_SIZE_VERDICT_ONE;
    }
    if (means == CS_MEANS_LESS || means == CS_MEANS_MORE) {
        return CS_T_SIZE_VERDICT_DIFFERS;
    }
    return cs_is_identical(v->difference, design)  ? CS_T_SIZE_VERDICT_SAME
           : means == CS_MEANS_UNCLEAR             ? CS_T_SIZE_VERDICT_UNCLEAR
           : change->low <= 0 && change->high >= 0 ? CS_T_SIZE_VERDICT_AT_MOST
                                                   : CS_T_SIZE_VERDICT_HARDLY;
}

static const char *say_verdict(const struct verdicts *v, size_t design)
{
    const struct cs_said said = say_saving(v, design);
    enum cs_fixed_text text = text_of(v, design);
    bool less = v->difference->less_us[design].value < 0.0;
    double years = v->comparison->designs[0]->years;
    return SAY(v, text, {"design", label_of(v, design)}, {"first", label_of(v, 0)},
               {"name", name_of(v->difference->subject)}, {"span", said.value}, {"low", said.low},
               {"high", said.high},
               {"way", v->language->texts[less ? CS_T_SIZE_LESS : CS_T_SIZE_MORE]},
               {"years", cs_say_length(v->arena, v->language, years * (double)CS_YEAR)},
               {"why", text == CS_T_SIZE_VERDICT_DIFFERS ? say_main_difference(v, design) : ""});
}

const char *cs_say_compared_instead(struct cs_arena *arena, const struct cs_language *language,
                                    const struct cs_campaign_comparison *comparison)
{
    const struct cs_campaign_difference *difference = cs_asked_difference(comparison);
    const struct cs_campaign_service *asked = cs_campaign_result_headline(comparison->designs[0]);
    return difference == nullptr || strcmp(difference->subject, asked->subject) == 0
               ? nullptr
               : CS_FILLED(arena, language, CS_T_SIZE_VERDICT_INSTEAD,
                           {"asked", name_of(asked->subject)},
                           {"name", name_of(difference->subject)});
}

const char **cs_verdicts(struct cs_arena *arena, const struct cs_language *language,
                         const struct cs_campaign_comparison *comparison)
{
    comparison = cs_comparison_by_subject(arena, comparison);
    const struct verdicts v = {arena, language, comparison, cs_asked_difference(comparison)};
    const char **verdicts = CS_NEW_ARRAY(arena, const char *, comparison->n_designs);
    const char *instead = cs_say_compared_instead(arena, language, comparison);
    for (size_t i = 1; i < comparison->n_designs; i++) {
        verdicts[i - 1] = v.difference == nullptr
                              ? SAY(&v, CS_T_SIZE_VERDICT_NOTHING_COMMON,
                                    {"design", label_of(&v, i)}, {"first", label_of(&v, 0)})
                              : say_verdict(&v, i);
        if (instead != nullptr) {
            verdicts[i - 1] = cs_arena_printf(arena, "%s %s", verdicts[i - 1], instead);
        }
    }
    return verdicts;
}
