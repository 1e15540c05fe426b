/* The table of all targets. */
#include "language/english/common.h"
#include "language/english/first.h"
#include "reports/campaigns/summary/parts.h"

const char *cs_say_target(struct cs_arena *arena, const struct cs_campaign_target *target)
{
    const char *text = cs_say_availability(arena, target->availability, target->rule);
    for (const struct cs_uptime *it = target->uptimes; it < target->uptimes + CS_PERIODS; it++) {
        if (it->ppm > 0 && it->rule.period != target->rule.period) {
            text = cs_arena_printf(arena, "%s, and %s", text,
                                   cs_say_availability(arena, (double)it->ppm / 1e6, it->rule));
        }
    }
    return text;
}

void cs_tell_targets(struct cs_document *document, const struct cs_campaign_result *const *results,
                     size_t count)
{
    const struct cs_column columns[] = {{cs_doc_fixed(document, CS_T_SERVICE), CS_ALIGN_START, 2},
                                        {cs_doc_fixed(document, CS_T_TARGET), CS_ALIGN_START, 3},
                                        {cs_doc_fixed(document, CS_T_RESULT), CS_ALIGN_START, 3}};
    cs_doc_section(document, "all-targets", CS_T_TARGETS);
    cs_doc_table(document, nullptr, columns, CS_LEN(columns));
    for (size_t d = 0; d < count; d++) {
        const char *letter = count == 1 ? nullptr : cs_design_letter(document->arena, d);
        for (size_t i = 0; i < results[d]->n_services * CS_CAMPAIGN_TARGET_KINDS; i++) {
            const struct cs_campaign_service *it =
                &results[d]->services[i / CS_CAMPAIGN_TARGET_KINDS];
            const enum cs_campaign_target_kind kind = i % CS_CAMPAIGN_TARGET_KINDS;
            if (cs_availability_verdict_of(it, kind) != CS_AVAILABILITY_NONE) {
                cs_tell_cell(document, cs_join(document, letter, ": ",
                                               cs_service_label(document, it->subject)));
                cs_tell_cell(document, cs_say_demand(document, it, kind));
                cs_doc_add(document, cs_say_availability_verdict(document, it, kind),
                           cs_availability_ink(cs_availability_verdict_of(it, kind)), 0);
            }
        }
    }
    cs_doc_drop_titled_if_empty(document);
}
