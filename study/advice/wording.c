/* The texts of a recommendation: its title, effect and option. */
#include <string.h>

#include "language/english/advice.h"
#include "language/english/architectures.h"
#include "language/english/common.h"
#include "language/english/guidance.h"
#include "language/english/remedies.h"
#include "language/shell.h"
#include "scenarios/src/reader/override.h"
#include "study/advice/prices.h"
#include "vocabulary/software.h"

const struct cs_language *cs_advice_language(void)
{
    return cs_language_find("en");
}

const char *cs_advice_text(struct cs_arena *arena, enum cs_fixed_text text,
                           const struct cs_advice_words *words)
{
    return CS_FILLED(arena, cs_advice_language(), text,
                     {"role", cs_without_vendor(arena, words->role)},
                     {"resource", cs_without_vendor(arena, words->resource)},
                     {"name", cs_without_vendor(arena, words->name)},
                     {"other", cs_without_vendor(arena, words->other)}, {"now", words->now},
                     {"value", words->value});
}

struct cs_candidate cs_candidate_of(enum cs_remedy_id remedy)
{
    static const enum cs_fixed_text texts[CS_REMEDIES][2] = {
#define REMEDY(name, ...) {CS_T_ADVICE_##name, CS_T_ADVICE_##name##_BUT},
#include "scenarios/src/check/remedies.def"
    };
    return (struct cs_candidate){.remedy = remedy,
                                 .id = cs_remedies[remedy].id,
                                 .purchases = cs_is_purchase(remedy),
                                 .title = texts[remedy][0],
                                 .drawback = texts[remedy][1]};
}

const char *cs_remedy_title(struct cs_arena *arena, enum cs_remedy_id remedy)
{
    static const struct cs_advice_words any = {"ROLE", "RESOURCE", "NAME", "OTHER",
                                               "OLD",  "NEW",      nullptr};
    return cs_advice_text(arena, cs_candidate_of(remedy).title, &any);
}

const char *cs_candidate_title(struct cs_arena *arena, const struct cs_candidate *candidate)
{
    const char *title = cs_advice_text(arena, candidate->title, &candidate->words);
    if (candidate->words.where != nullptr) {
        title = CS_FILLED(arena, cs_advice_language(), CS_T_ADVICE_PLACED, {"title", title},
                          {"where", candidate->words.where});
    }
    return cs_same_text(candidate->includes, cs_remedies[CS_R_XP_EDITION].id)
               ? CS_FILLED(arena, cs_advice_language(), CS_T_ADVICE_WITH_XP_EDITION,
                           {"title", title})
               : title;
}

struct cs_advice cs_advice_of(struct cs_arena *arena, const struct cs_design *design,
                              const struct cs_candidate *candidate)
{
    const char **changes = CS_NEW_ARRAY(arena, const char *, candidate->changes.count + 1);
    struct cs_text options = {0};
    for (size_t i = 0; i < candidate->changes.count; i++) {
        changes[i] = cs_change_text(arena, candidate->changes.list[i]);
        cs_shell_option(&options, "set", cs_override_for_shell(arena, changes[i]));
    }
    const char *option = cs_text_keep(arena, &options);
    const struct cs_remedy *remedy = &cs_remedies[candidate->remedy];
    const struct cs_quote quote = cs_quote_of(design, nullptr, 0, candidate);
    const struct cs_change_cost *cost = cs_quote_currency(quote, candidate);
    int64_t cents = cost == nullptr ? 0 : quote.cents;
    return (struct cs_advice){
        .kind = candidate->changes.count > 0 ? CS_ADVICE_CHANGE : CS_ADVICE_NOT_SIMULATED,
        .id = cs_arena_text(arena, candidate->id, strlen(candidate->id)),
        .removes = remedy->cause,
        .corrects_flaw = candidate->is_flaw || candidate->remedy == CS_R_DEFAULT,
        .purchases = candidate->purchases,
        .is_work = remedy->type == CS_REMEDY_WORK,
        .cents = cents,
        .price = cost == nullptr ? nullptr : cs_design_price_text(arena, design, cost, cents),
        .title = cs_candidate_title(arena, candidate),
        .drawback = cs_advice_text(arena, candidate->drawback, &candidate->words),
        .option = option + (option[0] == ' '),
        .changes = changes,
        .n_changes = candidate->changes.count};
}

const char *cs_advice_span(const struct cs_story *story, cs_time span)
{
    struct cs_text text = {0};
    cs_story_short_span(story, span, &text);
    return cs_text_keep(story->arena, &text);
}

const char *cs_advice_downtime(const struct cs_story *story, cs_time span, bool lasts)
{
    const struct cs_language *language = story->language;
    const char *text = span == 0 ? language->texts[CS_T_NO_OUTAGE] : cs_advice_span(story, span);
    return lasts ? CS_FILLED(story->arena, language, CS_T_ADVICE_OR_MORE, {"span", text}) : text;
}

const char *cs_advice_effect(struct cs_arena *arena, enum cs_fixed_text text, const char *name,
                             const char *before, const char *after)
{
    return CS_FILLED(arena, cs_advice_language(), text, {"name", name}, {"before", before},
                     {"after", after});
}
