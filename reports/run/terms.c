/* What a reader of the report cannot know: whose the marks of sources are, and a few words. */
#include <string.h>

#include "language/english/appendix.h"
#include "language/english/pair.h"
#include "language/english/report.h"
#include "reports/run/clock.h"
#include "reports/run/sources.h"

struct term {
    enum cs_fixed_text mark, meaning;
    const char *signs[4]; /* any of them in the report calls for it; '#' is any digit */
};

static const struct term terms[] = {
    {CS_T_TERM_GUIDE, CS_T_TERM_GUIDE_IS, {"guide", "GUIDE"}},
    {CS_T_TERM_FACTS, CS_T_TERM_FACTS_IS, {"facts #", "N#", "O#"}},
    {CS_T_TERM_X, CS_T_TERM_X_IS, {"X#"}},
    {CS_T_TERM_PAGES, CS_T_TERM_PAGES_IS, {"CMRP", "EVT", "SAQ", "VMRES"}},
    {CS_T_TERM_DEFAULT, CS_T_TERM_DEFAULT_IS, {"(default", "(given", "(measured"}},
    {CS_T_TERM_ASSUMED, CS_T_TERM_ASSUMED_IS, {"assumed"}},
    {CS_T_TERM_TRIANGULAR, CS_T_TERM_TRIANGULAR_IS, {"triangular(", "uniform("}},
    {CS_T_TERM_EXPONENTIAL, CS_T_TERM_EXPONENTIAL_IS, {"exponential("}},
    {CS_T_TERM_SETTINGS, CS_T_TERM_SETTINGS_IS, {"(default"}},
    {CS_T_TERM_ROLE, CS_T_TERM_ROLE_IS, {"role", "Role", "resource"}},
};

/* They take the place of the terms of clusters. */
static const enum cs_fixed_text pair_terms[][2] = {
    {CS_T_MIRRORED_TERM_FACT, CS_T_MIRRORED_TERM_FACT_IS},
    {CS_T_MIRRORED_TERM_PRIM, CS_T_MIRRORED_TERM_PRIM_IS},
    {CS_T_MIRRORED_TERM_ALONE, CS_T_MIRRORED_TERM_ALONE_IS},
    {CS_T_MIRRORED_GUARD, CS_T_MIRRORED_TERM_SPLIT_IS},
};

static bool begins_with(const char *text, const char *sign)
{
    while (*sign != '\0' && *text != '\0' &&
           (*sign == '#' ? *text >= '0' && *text <= '9' : *sign == *text)) {
        sign++;
        text++;
    }
    return *sign == '\0';
}

static bool has_sign(const char *text, const struct term *term)
{
    for (const char *at = text; *at != '\0'; at++) {
        bool inside = at > text && at[-1] >= 'A' && at[-1] <= 'Z'; /* of another mark */
        for (size_t i = 0; i < CS_LEN(term->signs) && term->signs[i] != nullptr && !inside; i++) {
            if (begins_with(at, term->signs[i])) {
                return true;
            }
        }
    }
    return false;
}

static bool is_used(const struct cs_document *document, const struct term *term)
{
    for (size_t i = 0; i < document->count; i++) {
        const struct cs_block *block = &document->blocks[i];
        for (size_t j = 0; j < block->n_words; j++) {
            if (has_sign(block->words[j].text, term)) {
                return true;
            }
        }
    }
    return false;
}

void cs_doc_terms_section(struct cs_document *document)
{
    const struct cs_sources *sources = cs_sources_of(document);
    const bool has_pair = document->report != nullptr && document->report->story->pair != nullptr;
    bool used[CS_LEN(terms)];
    for (size_t i = 0; i < CS_LEN(terms); i++) {
        bool of_cluster = terms[i].mark == CS_T_TERM_SETTINGS || terms[i].mark == CS_T_TERM_ROLE;
        used[i] = !(has_pair && of_cluster) && is_used(document, &terms[i]);
    }
    cs_doc_section(document, "terms", CS_T_TERMS);
    cs_doc_facts(document);
    if (document->clock != nullptr) {
        struct cs_text zero = {0};
        cs_doc_clock(document->clock->zero, &zero);
        cs_doc_fact(document, CS_T_GLANCE_TIMES,
                    CS_FILLED(document->arena, document->cover->language, CS_T_CLOCK_IN_TRACE,
                              {"time", cs_text_keep(document->arena, &zero)}));
    }
    for (size_t i = 0; i < CS_LEN(terms); i++) {
        if (used[i]) {
            cs_doc_fact(document, terms[i].mark, cs_doc_fixed(document, terms[i].meaning));
        }
    }
    for (size_t i = 0; has_pair && i < CS_LEN(pair_terms); i++) {
        cs_doc_fact(document, pair_terms[i][0], cs_doc_fixed(document, pair_terms[i][1]));
    }
    for (size_t i = 0; i < sources->count; i++) {
        cs_doc_add(document, sources->list[i].key, CS_INK_FAINT, 0);
        cs_doc_add(document, sources->list[i].title, CS_INK_PLAIN, 0);
        cs_doc_set_link(document, sources->list[i].address);
    }
    cs_doc_drop_titled_if_empty(document);
}
