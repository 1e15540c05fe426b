#include "language/english/advice.h"
#include "language/english/common.h"
#include "reports/campaigns/files.h"
#include "reports/campaigns/subjects.h"
#include "reports/campaigns/summary/layout.h"
#include "reports/run/advice.h"
#include "reports/run/report.h"

/* What a terminal shows is English. */
static void print(struct cs_paper *paper, const struct cs_campaign_printable *result,
                  enum cs_detail detail)
{
    struct cs_arena *arena = cs_arena_new(CS_CAMPAIGN_MEMORY);
    const struct cs_cover cover = {.language = cs_language_find("en")};
    const struct cs_campaign_wish wish = {.detail = detail, .cover = &cover};
    struct cs_campaign_printable titled = *result;
    if (result->comparison != nullptr) {
        titled.comparison = cs_campaign_with_titles(arena, result->comparison);
    }
    const struct cs_campaign_printable *shown = cs_result_by_subject(arena, &titled);
    cs_screen_print(paper, cs_tell_result(arena, shown, &wish));
    cs_arena_free(arena);
}

void cs_print_campaign(struct cs_paper *paper, const struct cs_campaign_result *campaign_result,
                       enum cs_detail detail)
{
    print(paper, &(struct cs_campaign_printable){.campaign_result = campaign_result}, detail);
}

void cs_print_campaign_advice(struct cs_paper *paper, const struct cs_advice_list *advice)
{
    struct cs_arena *arena = cs_arena_new(CS_CAMPAIGN_MEMORY);
    const struct cs_cover cover = {.language = cs_language_find("en")};
    struct cs_document document = {.arena = arena, .cover = &cover};
    if (advice != nullptr && advice->count > 0) {
        cs_doc_advice_list(&document, advice, CS_T_RECOMMENDATIONS, CS_T_ADVICE_METHOD_YEARS);
        cs_paper_gap(paper);
        cs_document_print(paper, &document);
    }
    cs_arena_free(arena);
}

void cs_print_campaign_comparison(struct cs_paper *paper,
                                  const struct cs_campaign_comparison *comparison,
                                  enum cs_detail detail)
{
    print(paper, &(struct cs_campaign_printable){.comparison = comparison}, detail);
}

void cs_print_campaign_sweep(struct cs_paper *paper, const struct cs_campaign_sweep *sweep,
                             enum cs_detail detail)
{
    print(paper, &(struct cs_campaign_printable){.sweep = sweep}, detail);
}
