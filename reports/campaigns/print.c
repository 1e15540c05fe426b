#include "reports/campaigns/files.h"
#include "reports/campaigns/subjects.h"
#include "reports/campaigns/summary/layout.h"
#include "reports/document/advice.h"

/* What a terminal shows is English. */
static void print(struct cs_paper *paper, const struct cs_sizing_result *result,
                  enum cs_detail detail)
{
    struct cs_arena *arena = cs_arena_new(CS_SIZING_MEMORY);
    const struct cs_cover cover = {.language = cs_language_find("en")};
    const struct cs_sizing_wish wish = {.detail = detail, .cover = &cover};
    struct cs_sizing_result titled = *result;
    if (result->comparison != NULL) {
        titled.comparison = cs_sizing_with_titles(arena, result->comparison);
    }
    const struct cs_sizing_result *shown = cs_result_by_subject(arena, &titled);
    cs_screen_print(paper, cs_tell_result(arena, shown, &wish));
    cs_arena_free(arena);
}

void cs_print_sizing(struct cs_paper *paper, const struct cs_sizing *sizing, enum cs_detail detail)
{
    print(paper, &(struct cs_sizing_result){.sizing = sizing}, detail);
}

void cs_print_sizing_advice(struct cs_paper *paper, const struct cs_advice_list *advice)
{
    struct cs_arena *arena = cs_arena_new(CS_SIZING_MEMORY);
    const struct cs_cover cover = {.language = cs_language_find("en")};
    struct cs_document document = {.arena = arena, .cover = &cover};
    if (advice != NULL && advice->count > 0) {
        cs_doc_advice_list(&document, advice, CS_T_RECOMMENDATIONS, CS_T_ADVICE_METHOD_YEARS);
        cs_paper_gap(paper);
        cs_document_print(paper, &document);
    }
    cs_arena_free(arena);
}

void cs_print_sizing_comparison(struct cs_paper *paper,
                                const struct cs_sizing_comparison *comparison,
                                enum cs_detail detail)
{
    print(paper, &(struct cs_sizing_result){.comparison = comparison}, detail);
}

void cs_print_sizing_sweep(struct cs_paper *paper, const struct cs_sizing_sweep *sweep,
                           enum cs_detail detail)
{
    print(paper, &(struct cs_sizing_result){.sweep = sweep}, detail);
}
