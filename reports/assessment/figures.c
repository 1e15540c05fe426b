/* The figures and names that all parts of an assessment have in common. */
#include <string.h>

#include "language/english/assessment.h"
#include "language/english/common.h"
#include "reports/assessment/summary.h"
#include "reports/run/report.h"

const char *cs_say_downtime(const struct cs_document *words, const struct cs_estimate *downtime)
{
    const struct cs_campaign_service service = {.downtime_us = *downtime,
                                                .seen = downtime->value > 0};
    bool is_none = downtime->value == 0 && !(downtime->high > 0) && downtime->known;
    return is_none ? cs_doc_fixed(words, CS_T_NONE) : cs_service_downtime(words, &service);
}

const char *cs_say_counted(const struct cs_document *words, size_t count, enum cs_fixed_text text)
{
    return CS_SAID(words, text, {"count", cs_say_whole(words->arena, count)});
}

const char *cs_say_amount(const struct cs_document *words, const struct cs_price *amount)
{
    return amount->text != nullptr ? amount->text : cs_doc_number(words, 0);
}

const char *cs_say_changes(const struct cs_assessment_summary *summary,
                           const struct cs_combination *design)
{
    const struct cs_document *words = summary->words;
    const struct cs_assessment *assessment = summary->assessment;
    size_t count = design == assessment->after.combination ? assessment->n_steps
                                                           : design->n_upgrades;
    const char *changes = cs_say_counted(words, count, CS_T_ASSESS_CHANGES);
    return design->price.text == nullptr
               ? changes
               : CS_SAID(words, CS_T_ASSESS_CHANGES_FOR, {"changes", changes},
                         {"price", cs_say_price(words, &design->price)});
}

bool cs_combination_has(const struct cs_combination *combination, const struct cs_upgrade *upgrade)
{
    for (size_t i = 0; i < combination->n_upgrades; i++) {
        if (strcmp(combination->upgrades[i]->id, upgrade->id) == 0) {
            return true;
        }
    }
    return false;
}

const char *cs_scenario_title(const struct cs_report *run)
{
    struct cs_cover cover = *run->cover;
    struct cs_report own = *run;
    cover.title = nullptr; /* which is the assessment's */
    own.cover = &cover;
    const char *title = cs_doc_title(&own);
    return title != nullptr ? title : run->story->begin->what;
}
