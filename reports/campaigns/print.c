#include "reports/campaigns/files.h"
#include "reports/campaigns/subjects.h"
#include "reports/campaigns/summary/layout.h"
#include "reports/document/advice.h"
#include "reports/language/screen.h"

static const char *find_details(const struct cs_sizing_result *result)
{
    const struct cs_sizing *sizing = result->sizing != NULL       ? result->sizing
                                     : result->comparison != NULL ? result->comparison->designs[0]
                                                                  : result->sweep->steps[0].sizing;
    return sizing->details;
}

/* The summary, and the command that prints the whole result. */
static void print_summary(struct cs_paper *paper, struct cs_document *document,
                          const struct cs_sizing_result *result)
{
    const char *instead = cs_doc_fixed(document, CS_T_FIRST_HOW_LONG);
    const char *details = find_details(result);
    if (result->sizing != NULL) {
        cs_campaign_on_terminal(document, cs_summarize_campaign(document, result->sizing));
    } else if (result->comparison != NULL) {
        cs_comparison_on_terminal(document, cs_summarize_comparison(document, result->comparison));
    } else {
        cs_sweep_on_terminal(document, cs_summarize_sweep(document, result->sweep));
    }
    cs_bind_units(document);
    cs_document_print(paper, document);
    cs_paper_text(paper, 0, CS_INK_PLAIN, cs_doc_fixed(document, CS_T_FIRST_HOW));
    if (details != NULL) {
        cs_screen_command(paper, details, instead);
    } else {
        cs_paper_text(paper, 2, CS_INK_PLAIN, instead);
    }
}

/* What a terminal shows is English, and blanks are blanks: it is searched and copied. */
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
    size_t begin = paper->out->length;
    bool has_own_screen = result->comparison != NULL && result->comparison->architectures != NULL;
    if (detail == CS_DETAIL_NORMAL && !has_own_screen) {
        print_summary(paper, &(struct cs_document){.arena = arena, .cover = &cover}, shown);
    } else {
        cs_document_print(paper, cs_tell_result(arena, shown, &wish));
    }
    cs_unbind_units(paper->out, begin);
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
        cs_doc_advice_list(&document, advice, CS_T_ADVICE_METHOD_YEARS);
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
