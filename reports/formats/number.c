/* Puts the number of a report behind another fact of its cover. */
#include "reports/formats/number.h"

#include "language/english/assessment.h"
#include "language/english/report.h"

const char *cs_with_report_number(const struct cs_document *document, const char *text)
{
    const struct cs_cover *cover = document->cover;
    if (cover->number == nullptr || cover->number[0] == '\0') {
        return text;
    }
    bool is_alone = text == nullptr || text[0] == '\0';
    return CS_FILLED(document->arena, cover->language,
                     is_alone ? CS_T_REPORT_NUMBER_ALONE : CS_T_REPORT_NUMBER_BEHIND,
                     {"number", cover->number}, {"text", text});
}

const char *cs_footer_notice(const struct cs_document *document)
{
    const char *own = cs_with_report_number(document, document->cover->confidentiality);
    const char *note = cs_doc_fixed(document, CS_T_SIMULATED);
    return own == nullptr || own[0] == '\0' ? note
                                            : cs_arena_printf(document->arena, "%s %s", note, own);
}
