#include "reports/run/advice.h"

#include "language/english/advice.h"
#include "language/english/architectures.h"
#include "language/english/assessment.h"
#include "language/numbers.h"
#include "reports/run/report.h"

const char *cs_say_cost(struct cs_arena *arena, const struct cs_language *language,
                        const char *amount, int purchases, int unpriced, bool has_work)
{
    if (amount == nullptr && purchases == 0) {
        return language->texts[has_work ? CS_T_ADVICE_ONLY_WORK : CS_T_ADVICE_NO_PURCHASE];
    }
    const char *cost =
        amount != nullptr && unpriced == 0
            ? amount
            : CS_FILLED(arena, language,
                        amount != nullptr ? CS_T_ASSESS_PARTLY_PRICED : CS_T_ASSESS_PURCHASES,
                        {"price", amount},
                        {"count", cs_say_whole(arena, (uint64_t)(amount != nullptr ? unpriced
                                                                                   : purchases))});
    return has_work ? CS_FILLED(arena, language, CS_T_ADVICE_AND_WORK, {"cost", cost}) : cost;
}

const char *cs_advice_cost(struct cs_arena *arena, const struct cs_language *language,
                           const struct cs_advice *advice)
{
    return advice->kind == CS_ADVICE_NOT_SIMULATED && advice->price == nullptr &&
                   advice->purchases > 0
               ? language->texts[CS_T_ADVICE_NOT_PRICED]
               : cs_say_cost(arena, language, advice->price, advice->purchases, 0,
                             advice->is_work && advice->price == nullptr);
}

const char *cs_advice_with_cost(struct cs_arena *arena, const struct cs_language *language,
                                const char *title, const struct cs_advice *advice)
{
    return CS_FILLED(arena, language, CS_T_ARCHITECTURES_WITH, {"text", title},
                     {"detail", cs_advice_cost(arena, language, advice)});
}

const char *cs_advice_drawbacks(struct cs_arena *arena, const struct cs_advice *advice)
{
    return !cs_has_side_effects(advice)
               ? advice->drawback
               : cs_arena_printf(arena, "%s %s", advice->drawback, advice->side_effects->text);
}

void cs_doc_advice_option(struct cs_document *document, const struct cs_advice *advice)
{
    enum { MOST = 16 }; /* changes that anybody would copy from a page */
    if (advice->n_changes > MOST) {
        cs_doc_text(document, CS_INK_FAINT,
                    CS_FILLED(document->arena, document->cover->language, CS_T_ADVICE_LONG_OPTION,
                              {"count", cs_doc_number(document, advice->n_changes)}));
    } else if (advice->option[0] != '\0') {
        cs_doc_command(document, advice->option);
    }
}

void cs_doc_advice_list(struct cs_document *document, const struct cs_advice_list *list,
                        enum cs_fixed_text title, enum cs_fixed_text method)
{
    if (list == nullptr || list->count == 0) {
        return;
    }
    cs_doc_section(document, "recommendations", title);
    cs_doc_text(document, CS_INK_PLAIN, cs_doc_fixed(document, method));
    for (size_t i = 0; i < list->count; i++) {
        const struct cs_advice *advice = &list->list[i];
        cs_doc_heading(document, advice->title);
        cs_doc_facts(document);
        cs_doc_fact(document, CS_T_ADVICE_EFFECT, advice->effect);
        cs_doc_fact(document, CS_T_ADVICE_DRAWBACK, cs_advice_drawbacks(document->arena, advice));
        cs_doc_advice_option(document, advice);
    }
}

bool cs_has_side_effects(const struct cs_advice *advice)
{
    return advice->side_effects != nullptr && !advice->side_effects->is_harmless;
}

const struct cs_advice *cs_advised_procedure(const struct cs_report *report)
{
    const struct cs_advice_list *advice = report->advice;
    for (size_t i = 0; advice != nullptr && i < advice->count; i++) {
        if (advice->list[i].kind == CS_ADVICE_PROCEDURE) {
            return &advice->list[i];
        }
    }
    return nullptr;
}
