/* The summary of a comparison: which design is better, for which services, and why. */
#include <math.h>

#include "language/english/architectures.h"
#include "language/english/assessment.h"
#include "language/english/common.h"
#include "language/english/first.h"
#include "language/english/front.h"
#include "language/split_words.h"
#include "reports/campaigns/architectures/words.h"
#include "reports/campaigns/summary/ranges.h"

static const char *say_design(const struct cs_document *document, const struct cs_pair *pair,
                              int side)
{
    return CS_SAID(document, CS_T_FRONT_DESIGN, {"letter", pair->letters[side]});
}

static const char *say_against(const struct cs_document *document, const struct cs_pair *pair)
{
    return CS_SAID(document, CS_T_FRONT_ONE_AGAINST, {"letter", pair->letters[1]});
}

static void tell_facts(struct cs_document *document, const struct cs_comparison_summary *summary)
{
    const struct cs_pair *pair = &summary->pair;
    const struct cs_column columns[] = {{"", CS_ALIGN_START, 3},
                                        {say_design(document, pair, 0), CS_ALIGN_START, 3},
                                        {say_design(document, pair, 1), CS_ALIGN_START, 4}};
    cs_doc_section(document, "facts", CS_T_FRONT_WHAT_DIFFERS);
    cs_doc_table(document, nullptr, columns, CS_LEN(columns));
    for (size_t i = 0; i < summary->n_facts; i++) {
        cs_tell_cell(document, summary->facts[i].title);
        cs_tell_cell(document, summary->facts[i].values[0]);
        cs_tell_cell(document, summary->facts[i].values[1]);
    }
    cs_tell_optional(document, CS_INK_FAINT, summary->facts_left_out);
}

/* The targets that the design misses, or else their count. */
static const char *say_targets(const struct cs_document *words,
                               const struct cs_campaign_result *first,
                               const struct cs_campaign_result *own)
{
    const struct cs_target_rows rows = cs_select_targets(
        words, (const struct cs_campaign_result *[]){own, own}, CS_CAMPAIGN_AVAILABILITY);
    struct cs_short_list missed = {0};
    for (const struct cs_target_row *it = rows.list; it < rows.list + rows.count; it++) {
        if (it->limit_verdicts[0] == CS_AVAILABILITY_MISSED) {
            cs_short_list_add(words, &missed, cs_join(words, it->name, ", ", it->target));
        }
    }
    const char *score = missed.count == 0 || rows.left_out != nullptr
                            ? cs_say_score(words, own)
                            : cs_join(words, cs_doc_fixed(words, CS_T_MISSED), ": ",
                                      cs_short_list_text(words, &missed));
    return score[0] == '\0' || cs_have_same_targets(first, own)
               ? score
               : CS_SAID(words, CS_T_FRONT_OTHER_TARGETS, {"text", score});
}

static void tell_designs(struct cs_document *document, const struct cs_comparison_summary *summary)
{
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_DESIGN), CS_ALIGN_START, 7},
        {summary->name, CS_ALIGN_START, 3},
        {CS_SAID(document, CS_T_FRONT_AGAINST, {"letter", summary->pair.letters[0]}), CS_ALIGN_END,
         0},
        {cs_doc_fixed(document, CS_T_TARGETS), CS_ALIGN_START, 7}};
    const struct cs_campaign_result *const *designs = summary->comparison->designs;
    bool targets = false;
    double most = 1;
    for (size_t i = 0; i < summary->n_designs; i++) {
        most = fmax(most, summary->designs[i].service->downtime_us.value);
        targets = targets || cs_say_score(document, designs[summary->designs[i].design])[0] != '\0';
    }
    cs_summary_section(document, "designs", cs_doc_fixed(document, CS_T_FRONT_DESIGNS),
                       summary->unit);
    cs_doc_table(document, nullptr, columns, CS_LEN(columns) - !targets);
    for (size_t i = 0; i < summary->n_designs; i++) {
        const struct cs_design_row *row = &summary->designs[i];
        cs_tell_cell(document, row->label);
        cs_tell_bar(document, row->downtime, row->service->downtime_us.value / most, CS_INK_BOLD);
        cs_tell_cell(document, row->difference);
        if (targets) {
            cs_tell_cell(document, say_targets(document, designs[0], designs[row->design]));
        }
    }
    cs_tell_optional(document, CS_INK_FAINT, summary->designs_left_out);
}

static void tell_extras(struct cs_document *document, const struct cs_comparison_summary *summary)
{
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_DESIGN), CS_ALIGN_START, 2},
        {cs_doc_fixed(document, CS_T_BUY_EXTRA), CS_ALIGN_START, 5},
        {cs_doc_fixed(document, CS_T_ASSESS_COST), CS_ALIGN_END, 0}};
    const char *split[CS_SPLIT_BY_EITHER + 1] = {}; /* the designs with these causes */
    cs_doc_gap(document);
    cs_doc_table(document, nullptr, columns, CS_LEN(columns));
    for (size_t i = 0; i < summary->n_designs; i++) {
        const struct cs_extra_equipment *extra =
            &summary->comparison->extras[summary->designs[i].design];
        cs_tell_cell(document, summary->designs[i].label);
        const char *parts = cs_say_upgrades(document, extra->purchases, extra->n_purchases, ", ");
        cs_tell_cell(document, parts != nullptr ? parts : cs_doc_fixed(document, CS_T_NONE));
        cs_tell_cell(document,
                     extra->n_purchases == 0 ? "" : cs_say_price(document, &extra->price));
        split[extra->splits] = cs_join(
            document, split[extra->splits], ", ",
            cs_design_letter(document->arena, summary->designs[i].design));
    }
    for (unsigned causes = CS_SPLIT_BY_NETWORK; causes <= CS_SPLIT_BY_EITHER; causes++) {
        if (split[causes] != nullptr) {
            cs_doc_text(document, CS_INK_PLAIN,
                        cs_join(document, split[causes], ": ",
                                cs_say_split(document->cover->language, causes)));
        }
    }
}

static void tell_ranges(struct cs_document *document, const struct cs_comparison_summary *summary)
{
    const struct cs_range_row *rows = cs_comparison_ranges(document->arena, summary);
    if (rows != nullptr) {
        cs_summary_section(document, "ranges", cs_doc_fixed(document, CS_T_ASSESS_DOUBTS),
                           summary->name);
        cs_tell_ranges(document, rows, summary->n_designs);
    }
}

static void tell_services(struct cs_document *document, const struct cs_comparison_summary *summary)
{
    const struct cs_pair *pair = &summary->pair;
    const struct cs_service_rows *rows = &summary->services;
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_DOWNTIME_PER_YEAR), CS_ALIGN_START, 4},
        {say_design(document, pair, 0), CS_ALIGN_END, 0},
        {say_design(document, pair, 1), CS_ALIGN_END, 0},
        {say_against(document, pair), CS_ALIGN_START, 4},
        {"", CS_ALIGN_START, 3}};
    double most = 0;
    for (size_t i = 0; i < rows->count; i++) {
        most = fmax(most, fmax(rows->list[i].services[0]->downtime_us.value,
                               rows->list[i].services[1]->downtime_us.value));
    }
    const struct cs_downtime_scale scale = cs_downtime_scale_to(document->arena, most);
    cs_summary_section(document, "services", cs_doc_fixed(document, CS_T_FRONT_SERVICES),
                       summary->unit);
    cs_doc_table(document, nullptr, columns, CS_LEN(columns));
    cs_doc_set_ticks(document, scale.ticks, scale.count);
    for (size_t i = 0; i < rows->count; i++) {
        const struct cs_service_row *row = &rows->list[i];
        double first = cs_downtime_place(&scale, row->services[0]->downtime_us.value);
        double other = cs_downtime_place(&scale, row->services[1]->downtime_us.value);
        const struct cs_gauge gauge = {
            .kind = CS_GAUGE_PAIR, .at = other, .low = other, .high = other, .target = first};
        cs_tell_cell(document, row->name);
        cs_tell_cell(document, row->downtimes[0]);
        cs_tell_cell(document, row->downtimes[1]);
        cs_doc_add(document, row->difference,
                   cs_is_significant(row->means) ? CS_INK_BOLD : CS_INK_FAINT, 0);
        cs_tell_cell(document, "");
        cs_doc_set_gauge(document, &gauge);
    }
    cs_doc_legend(document, CS_SAID(document, CS_T_FRONT_DOTS, {"one", pair->letters[0]},
                                    {"other", pair->letters[1]}));
    cs_tell_optional(document, CS_INK_FAINT, summary->not_compared);
    cs_tell_target_rows(document, &summary->targets, summary->pair.letters);
}

static void tell_causes(struct cs_document *document, const struct cs_comparison_summary *summary)
{
    bool bars = summary->n_dependencies == 0; /* half a page has no room for them */
    enum cs_align align = bars ? CS_ALIGN_START : CS_ALIGN_END;
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_FRONT_CAUSE), CS_ALIGN_START, 7},
        {say_design(document, &summary->pair, 0), align, bars ? 4 : 0},
        {say_design(document, &summary->pair, 1), align, bars ? 4 : 0}};
    cs_summary_section(document, "causes", cs_doc_fixed(document, CS_T_FRONT_CAUSES),
                       summary->name);
    cs_doc_table(document, nullptr, columns, CS_LEN(columns));
    for (size_t i = 0; i < summary->causes.count; i++) {
        const struct cs_cause_row *row = &summary->causes.list[i];
        cs_tell_cell(document, cs_doc_sentence(document, row->title));
        for (int side = 0; side < 2; side++) {
            if (bars) {
                cs_tell_bar(document, row->spans[side], row->parts[side], CS_INK_PLAIN);
            } else {
                cs_tell_cell(document, row->spans[side]);
            }
        }
    }
}

static void tell_dependencies(struct cs_document *document,
                              const struct cs_comparison_summary *summary)
{
    cs_doc_section(document, "depends", CS_T_FRONT_DEPENDS_ON);
    for (size_t i = 0; i < summary->n_dependencies; i++) {
        const struct cs_dependency *dependency = &summary->dependencies[i];
        const struct cs_column columns[] = {
            {cs_doc_sentence(document, dependency->number), CS_ALIGN_START, 1},
            {say_against(document, &summary->pair), CS_ALIGN_END, 0}};
        cs_doc_table(document, nullptr, columns, CS_LEN(columns));
        for (size_t j = 0; j < CS_LEN(dependency->cases); j++) {
            enum cs_ink ink = j == 1 ? CS_INK_BOLD : CS_INK_PLAIN;
            cs_doc_add(document, dependency->cases[j].value, ink, 0);
            cs_doc_add(document, dependency->cases[j].difference, ink, 0);
        }
    }
}

static void tell_reasons(struct cs_document *document, const struct cs_comparison_summary *summary)
{
    enum { CAUSES_SHARE = 58 };
    if (summary->n_dependencies == 0) {
        tell_causes(document, summary);
        return;
    }
    cs_doc_columns(document, CAUSES_SHARE);
    tell_causes(document, summary);
    cs_doc_column(document);
    tell_dependencies(document, summary);
    cs_doc_columns_end(document);
}

void cs_tell_comparison_verdict(struct cs_document *document,
                                const struct cs_comparison_summary *summary)
{
    cs_doc_headline(document, CS_INK_BOLD, summary->verdict.headline, summary->verdict.sentence);
    cs_tell_paragraphs(document, &summary->warnings);
}

void cs_tell_comparison_summary(struct cs_document *document,
                                const struct cs_comparison_summary *summary)
{
    if (summary->comparison->extras != nullptr) {
        tell_extras(document, summary);
    } else if (summary->n_designs == 2) {
        cs_doc_gap(document);
        cs_doc_facts(document);
        for (int side = 0; side < 2; side++) {
            cs_tell_cell(document, say_design(document, &summary->pair, side));
            cs_tell_cell(document, summary->pair.titles[side]);
        }
    }
    (summary->n_designs > 2 ? tell_designs : tell_services)(document, summary);
    if (summary->n_recommendations > 0) {
        cs_doc_section(document, "advice", CS_T_RECOMMENDATIONS);
        cs_tell_recommendations(document, summary);
    }
    if (document->is_screen && summary->choice.chosen != CS_NO_DESIGN &&
        cs_say_misses(document, summary->comparison->designs[summary->choice.chosen]) != nullptr) {
        cs_doc_text(document, CS_INK_PLAIN, cs_doc_fixed(document, CS_T_FRONT_ASK_ASSESS));
    }
    cs_doc_text(document, CS_INK_FAINT, summary->basis);
}

void cs_tell_comparison_reasons(struct cs_document *document,
                                const struct cs_comparison_summary *summary)
{
    if (summary->n_designs > 2) {
        tell_services(document, summary);
    } else if (summary->n_facts > 0) {
        tell_facts(document, summary);
    }
    tell_ranges(document, summary);
    if (summary->causes.count > 0) {
        tell_reasons(document, summary);
    }
}
