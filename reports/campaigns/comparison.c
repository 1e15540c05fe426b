/* Designs side by side. */
#include <math.h>
#include <string.h>

#include "language/english/architectures.h"
#include "language/english/campaigns.h"
#include "language/english/common.h"
#include "language/english/front.h"
#include "reports/campaigns/architectures/layout.h"
#include "reports/campaigns/pictures.h"
#include "reports/campaigns/subjects.h"
#include "reports/campaigns/summary/layout.h"
#include "reports/campaigns/summary/parts.h"
#include "reports/campaigns/verdicts.h"

enum { ROUGHLY = 12, LETTERS = 26 };

const char *cs_design_letter(struct cs_arena *arena, size_t design)
{
    return design < LETTERS ? cs_arena_printf(arena, "%c", (char)('A' + (int)design))
                            : cs_say_whole(arena, design + 1);
}

const char *cs_design_title(const struct cs_campaign_comparison *comparison, size_t design)
{
    const char *title = comparison->titles == nullptr ? nullptr : comparison->titles[design];
    return title == nullptr ? comparison->labels[design] : title;
}

const char *cs_design_label(const struct cs_document *document,
                            const struct cs_campaign_comparison *comparison, size_t design)
{
    return CS_SAID(document, CS_T_SIZE_LABEL, {"letter", cs_design_letter(document->arena, design)},
                   {"name", cs_design_title(comparison, design)});
}

const char **cs_lettered_verdicts(struct cs_arena *arena, const struct cs_language *language,
                                  const struct cs_campaign_comparison *comparison)
{
    struct cs_campaign_comparison lettered = *comparison;
    lettered.labels = CS_NEW_ARRAY(arena, const char *, comparison->n_designs);
    for (size_t i = 0; i < comparison->n_designs; i++) {
        lettered.labels[i] = cs_design_letter(arena, i);
    }
    return cs_verdicts(arena, language, &lettered);
}

/* A difference is good or bad only when all that it may be is, and it matters. */
static enum cs_ink ink_of(enum cs_campaign_means means)
{
    return means == CS_MEANS_LESS   ? CS_INK_GOOD
           : means == CS_MEANS_MORE ? CS_INK_BAD
                                    : CS_INK_PLAIN;
}

bool cs_campaign_differs(const struct cs_campaign_comparison *comparison,
                         const struct cs_campaign_difference *difference, size_t design)
{
    return ink_of(cs_campaign_means_of(comparison, difference, design)) != CS_INK_PLAIN;
}

int64_t cs_change_unit(const struct cs_estimate *change)
{
    double size = change->known ? fmax(fabs(change->low), fabs(change->high)) : fabs(change->value);
    return cs_unit_for(size, ROUGHLY);
}

const char *cs_say_design_change(const struct cs_document *document,
                                 const struct cs_campaign_comparison *comparison,
                                 const struct cs_campaign_difference *difference, size_t design)
{
    const struct cs_estimate *change = &difference->less_us[design];
    if (!cs_campaign_differs(comparison, difference, design)) {
        return cs_say_change(document, change->value, cs_change_unit(change));
    }
    const char *subject = difference->subject;
    return cs_arena_printf(
        document->arena, "%s%s", change->value < 0 ? "-" : "+",
        cs_say_apart(
            document->arena,
            cs_campaign_result_find(comparison->designs[0], subject)->downtime_us.value,
            cs_campaign_result_find(comparison->designs[design], subject)->downtime_us.value));
}

/* The confidence interval of a difference: no more exactly than it is worth. */
static const char *say_bounds(const struct cs_document *document,
                              const struct cs_campaign_comparison *comparison,
                              const struct cs_campaign_difference *difference, size_t design)
{
    const struct cs_estimate *change = &difference->less_us[design];
    int64_t unit = cs_change_unit(change);
    if (!cs_campaign_differs(comparison, difference, design)) {
        return CS_SAID(document, CS_T_LOW_TO_HIGH,
                       {"low", cs_say_change(document, change->low, unit)},
                       {"high", cs_say_change(document, change->high, unit)});
    }
    const struct cs_campaign_service *const services[2] = {
        cs_campaign_result_find(comparison->designs[0], difference->subject),
        cs_campaign_result_find(comparison->designs[design], difference->subject)};
    const struct cs_said said = cs_say_saving(document->arena, services, change);
    bool less = change->value < 0;
    const char *sign = less ? "-" : "+";
    return CS_SAID(
        document, CS_T_LOW_TO_HIGH,
        {"low", cs_arena_printf(document->arena, "%s%s", sign, less ? said.high : said.low)},
        {"high", cs_arena_printf(document->arena, "%s%s", sign, less ? said.low : said.high)});
}

static void tell_difference(struct cs_document *document,
                            const struct cs_campaign_comparison *comparison,
                            const struct cs_campaign_difference *difference)
{
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_DESIGN), CS_ALIGN_START, 1},
        {cs_doc_fixed(document, CS_T_AVAILABILITY), CS_ALIGN_END, 0},
        {cs_doc_fixed(document, CS_T_DOWNTIME_PER_YEAR), CS_ALIGN_END, 0},
        {cs_doc_fixed(document, CS_T_SIZE_OUTAGES_YEAR), CS_ALIGN_END, 0},
        {cs_doc_fixed(document, CS_T_SIZE_CHANGE), CS_ALIGN_START, 1}};
    cs_doc_table(document, cs_campaign_name(document, difference->subject), columns,
                 CS_LEN(columns));
    for (size_t i = 0; i < comparison->n_designs; i++) {
        cs_tell_cell(document, cs_design_label(document, comparison, i));
        cs_tell_available(document,
                          cs_campaign_result_find(comparison->designs[i], difference->subject));
        if (i == 0 || !difference->less_us[i].known) {
            cs_tell_cell(document, i == 0 ? "" : "?");
            continue;
        }
        cs_doc_add(document,
                   cs_arena_printf(document->arena, "%s (%s)",
                                   cs_say_design_change(document, comparison, difference, i),
                                   say_bounds(document, comparison, difference, i)),
                   ink_of(cs_campaign_means_of(comparison, difference, i)), 0);
    }
}

size_t cs_campaign_first_difference(const struct cs_campaign_comparison *comparison)
{
    const struct cs_campaign_service *headline = cs_campaign_result_headline(
        comparison->designs[0]);
    for (size_t i = 0; headline != nullptr && i < comparison->n_differences; i++) {
        if (strcmp(comparison->differences[i].subject, headline->subject) == 0) {
            return i;
        }
    }
    return 0;
}

/* A table for each subject, or with --verbose for each service. */
static void tell_differences(struct cs_document *document,
                             const struct cs_campaign_comparison *comparison,
                             const struct cs_campaign_wish *wish)
{
    const struct cs_campaign_result *design = comparison->designs[0];
    const size_t first = cs_campaign_first_difference(comparison);
    if (comparison->n_differences == 0 || comparison->n_designs == 1) {
        return;
    }
    cs_doc_section(document, "designs", CS_T_SIZE_COMPARED);
    cs_tell_picture(document, wish, CS_DRAWING_DIFFERENCES);
    tell_difference(document, comparison, &comparison->differences[first]);
    for (size_t i = 0; i < comparison->n_differences; i++) {
        const struct cs_campaign_difference *it = &comparison->differences[i];
        if (i != first && (wish->detail == CS_DETAIL_ALL ||
                           cs_is_subject(design, cs_campaign_result_find(design, it->subject)))) {
            tell_difference(document, comparison, it);
        }
    }
    cs_doc_text(document, CS_INK_FAINT, cs_doc_fixed(document, CS_T_SIZE_UNCLEAR));
    cs_tell_picture(document, wish, CS_DRAWING_LENGTHS);
}

/* What the summary has only for two designs, or in part. */
static void tell_details(struct cs_document *document, const struct cs_comparison_summary *summary)
{
    const struct cs_campaign_comparison *comparison = summary->comparison;
    for (size_t i = 0; i < comparison->n_designs; i++) {
        cs_tell_errors(document, comparison->designs, i, cs_design_title(comparison, i));
    }
    if (comparison->n_designs > 2 || summary->targets.left_out != nullptr) {
        cs_tell_targets(document, comparison->designs, comparison->n_designs);
    }
}

/* "one server, two nodes" or, where a title has no room for that, "10 designs". */
static const char *all_labels(struct cs_arena *arena,
                              const struct cs_campaign_comparison *comparison,
                              const struct cs_language *language)
{
    enum { COLUMNS = 60 }; /* in a title of two lines */
    struct cs_text text = {0};
    for (size_t i = 0; i < (comparison->has_variants ? 1 : comparison->n_designs); i++) {
        cs_text_printf(&text, "%s%s", i == 0 ? "" : ", ", cs_design_title(comparison, i));
    }
    const char *labels = cs_text_keep(arena, &text);
    return cs_paper_columns(labels) <= COLUMNS
               ? labels
               : CS_FILLED(arena, language, CS_T_FRONT_SO_MANY,
                           {"count", cs_say_whole(arena, comparison->n_designs)});
}

static void tell_failures(struct cs_document *document,
                          const struct cs_campaign_comparison *comparison,
                          const struct cs_campaign_wish *wish)
{
    const char **letters = CS_NEW_ARRAY(document->arena, const char *, comparison->n_designs);
    for (size_t i = 0; i < comparison->n_designs; i++) {
        letters[i] = cs_design_letter(document->arena, i);
    }
    cs_tell_failure_sections(
        document, (struct cs_rated_designs){comparison->designs, comparison->n_designs, letters},
        wish);
}

static void tell_rest(struct cs_document *document, const struct cs_campaign_comparison *comparison,
                      const struct cs_campaign_wish *wish)
{
    tell_differences(document, comparison, wish);
    tell_failures(document, comparison, wish);
    cs_tell_method(document, comparison->designs, comparison->n_designs, wish);
    cs_tell_commands(document, comparison->designs, comparison->n_designs);
}

static struct cs_document *tell_architectures(struct cs_arena *arena,
                                              const struct cs_campaign_comparison *comparison,
                                              const struct cs_campaign_wish *wish)
{
    struct cs_document *document = cs_campaign_document(arena, wish, CS_T_ARCHITECTURES_TITLE,
                                                        comparison->architectures->title);

    if (wish->detail == CS_DETAIL_QUIET) {
        cs_tell_architecture_choice(document, comparison->architectures);
        cs_tell_optional(document, CS_INK_PLAIN,
                         cs_say_architecture_certainty(document, comparison->architectures));
    } else if (wish->detail == CS_DETAIL_NORMAL) {
        cs_tell_architectures_briefly(document, comparison);
    } else {
        cs_tell_architectures(document, comparison, wish->pictured == nullptr);
        if (cs_wants_appendix(wish)) {
            cs_doc_part(document, cs_doc_fixed(document, CS_T_APPENDIX));
            tell_rest(document, comparison, wish);
        }
    }
    return document;
}

struct cs_document *cs_tell_comparison(struct cs_arena *arena,
                                       const struct cs_campaign_comparison *comparison,
                                       const struct cs_campaign_wish *wish)
{
    CS_ASSERT(comparison->n_designs > 0);
    if (comparison->architectures != nullptr) {
        return tell_architectures(arena, comparison, wish);
    }
    struct cs_document *document = cs_campaign_document(
        arena, wish, CS_T_SIZE_COMPARISON_TITLE,
        all_labels(arena, comparison, wish->cover->language));
    const struct cs_comparison_summary *summary = cs_summarize_comparison(document, comparison);
    cs_tell_comparison_verdict(document, summary);
    if (wish->detail == CS_DETAIL_QUIET) {
        if (summary->is_compared) {
            cs_tell_targets(document, comparison->designs, comparison->n_designs);
        }
        return document;
    }
    if (summary->is_compared) {
        cs_tell_comparison_summary(document, summary);
    }
    if (cs_end_first_screen(document)) {
        return document;
    }
    if (summary->is_compared) {
        cs_tell_comparison_reasons(document, summary);
    }
    if (summary->is_compared && cs_wants_appendix(wish)) {
        cs_doc_part(document, cs_doc_fixed(document, CS_T_APPENDIX));
        tell_details(document, summary);
        tell_rest(document, comparison, wish);
        return document;
    }
    if (summary->is_compared && !wish->cover->is_short) {
        tell_failures(document, comparison, wish);
    }
    cs_tell_commands(document, comparison->designs, comparison->n_designs);
    return document;
}
