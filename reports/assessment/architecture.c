/* What an assessment says about another architecture. */
#include "language/english/architectures.h"
#include "language/english/assessment.h"
#include "language/english/common.h"
#include "language/english/first.h"
#include "reports/assessment/layout.h"
#include "reports/campaigns/architectures/layout.h"
#include "sim/base/json_writer.h"

static bool costs_less(const struct cs_other_architecture *other)
{
    return other->architecture.price.unpriced == 0 &&
           other->architecture.price.cents < other->present.price.cents;
}

bool cs_leads_with_other(const struct cs_assessment *assessment)
{
    const struct cs_other_architecture *other = assessment->architecture;
    return other != nullptr && (other->reason == CS_OTHER_MEETS_MORE ||
                                (other->reason == CS_OTHER_CHEAPER && costs_less(other)));
}

const char *cs_say_other_architecture(const struct cs_document *words,
                                      const struct cs_other_architecture *other)
{
    const enum cs_fixed_text text = other->reason == CS_OTHER_MEETS_MORE
                                        ? CS_T_ARCHITECTURES_OTHER_IS_BETTER
                                    : costs_less(other) ? CS_T_ARCHITECTURES_OTHER_CHEAPER
                                                        : CS_T_ARCHITECTURES_OTHER_CLOSER;
    return cs_doc_sentence(
        words,
        CS_SAID(words, text,
                {"name", cs_doc_fixed(words, other->architecture.type == other->present.type
                                                 ? CS_T_ARCHITECTURES_REDESIGNED
                                                 : other->architecture.type->name)},
                {"condition",
                 other->is_installed ? "" : cs_doc_fixed(words, CS_T_ARCHITECTURES_IF_NEW)}));
}

static const char *say_risks(const struct cs_document *words,
                             const struct cs_assessment *assessment)
{
    const struct cs_architecture *architecture = &assessment->architecture->architecture;
    const char *text = cs_say_architecture_risks(words, architecture, assessment->subjects,
                                                 assessment->target_limits,
                                                 assessment->n_target_limits);
    text = cs_join(words, text, " ", architecture->notes);
    return cs_join(words, text, " ",
                   cs_say_architecture_chances(words, architecture, assessment->n_target_limits));
}

/* Both are priced with the least edition, so neither is called the user's design. */
void cs_assessment_add_both_architectures(const struct cs_assessment_layout *layout)
{
    struct cs_document *document = layout->document;
    const struct cs_other_architecture *other = layout->summary->assessment->architecture;
    const struct cs_architecture *const architectures[] = {&other->present, &other->architecture};
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, other->is_installed ? CS_T_ARCHITECTURES_FROM_PRESENT
                                                    : CS_T_ARCHITECTURES_BUILT_NEW),
         CS_ALIGN_START, 3},
        {cs_doc_fixed(document, CS_T_SQL_SERVER), CS_ALIGN_START, 0},
        {cs_doc_fixed(document, CS_T_ASSESS_COST), CS_ALIGN_END, 0},
        {cs_doc_fixed(document, CS_T_ARCHITECTURES_ROW_TARGETS), CS_ALIGN_END, 0}};
    cs_doc_table(document, nullptr, columns, CS_LEN(columns));
    for (size_t i = 0; i < CS_LEN(architectures); i++) {
        const size_t changes = i == 0 ? layout->summary->assessment->n_steps
                                      : architectures[i]->n_improvements;
        cs_tell_cell(document,
                     cs_join(document,
                             cs_doc_fixed(document, i == 0 ? CS_T_ARCHITECTURES_YOURS
                                                           : architectures[i]->type->title),
                             ", ",
                             changes == 0
                                 ? nullptr
                                 : cs_say_counted(document, changes, CS_T_ASSESS_CHANGES)));
        cs_tell_cell(document, architectures[i]->edition);
        cs_tell_cell(document, cs_say_price(document, &architectures[i]->price));
        cs_tell_cell(document, cs_say_met(layout->summary, architectures[i]->limit_verdicts));
    }
    const char *risks = cs_join(document,
                                other->reason == CS_OTHER_DOCUMENTED
                                    ? cs_doc_fixed(document, CS_T_ARCHITECTURES_AS_DOCUMENTED)
                                    : nullptr,
                                " ", say_risks(document, layout->summary->assessment));
    cs_tell_optional(document, CS_INK_PLAIN,
                     risks == nullptr
                         ? nullptr
                         : cs_join(document,
                                   cs_doc_fixed(document, other->architecture.type->title), ": ",
                                   risks));
}

void cs_assessment_add_architecture(const struct cs_assessment_layout *layout)
{
    struct cs_document *document = layout->document;
    const struct cs_assessment *assessment = layout->summary->assessment;
    if (assessment->architecture == nullptr) {
        return;
    }
    const struct cs_architecture *architecture = &assessment->architecture->architecture;
    const struct cs_combination *present = assessment->after.combination;
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_TARGET), CS_ALIGN_START, 1},
        {cs_doc_fixed(document, assessment->n_steps > 0 ? CS_T_ARCHITECTURES_OTHER_PRESENT
                                                        : CS_T_AS_DESIGNED),
         CS_ALIGN_START, 1},
        {cs_doc_fixed(document, architecture->type->title), CS_ALIGN_START, 1}};
    cs_doc_section(document, "architecture", CS_T_ARCHITECTURES_OTHER);
    cs_doc_text(document, CS_INK_PLAIN, cs_say_architecture_description(document, architecture));
    if (!cs_leads_with_other(assessment)) {
        cs_assessment_add_both_architectures(layout);
        cs_doc_gap(document);
    }
    cs_doc_table(document, nullptr, columns, CS_LEN(columns));
    for (size_t g = 0; g < assessment->n_target_limits; g++) {
        const struct cs_judged_limit *limit = &assessment->target_limits[g];
        cs_tell_cell(document,
                     cs_say_architecture_target_limit(document, assessment->subjects, limit));
        cs_tell_architecture_verdict(document, limit, &present->limit_verdicts[g],
                                     assessment->after.chances.each[g]);
        cs_tell_architecture_verdict(document, limit, &architecture->limit_verdicts[g],
                                     architecture->chances.each[g]);
    }
    cs_tell_cell(document, cs_doc_fixed(document, assessment->architecture->is_installed
                                                      ? CS_T_ARCHITECTURES_PARTS
                                                      : CS_T_ARCHITECTURES_PARTS_NEW));
    cs_tell_cell(document, cs_say_architecture_parts(document, &assessment->architecture->present));
    cs_tell_cell(document, cs_say_architecture_parts(document, architecture));
    if (cs_has_appendix(document->cover)) {
        cs_tell_architecture_diagram(document, architecture);
    }
}

void cs_assessment_architecture_json(struct cs_text *out,
                                     const struct cs_assessment_summary *summary)
{
    static const char *const reasons[CS_OTHER_REASONS] = {[CS_OTHER_MEETS_MORE] = "meets more",
                                                          [CS_OTHER_CHEAPER] = "cheaper",
                                                          [CS_OTHER_CLOSER] = "closer",
                                                          [CS_OTHER_DOCUMENTED] = "closer",
                                                          [CS_OTHER_UNPRICED] = "unpriced"};
    const struct cs_assessment *assessment = summary->assessment;
    const struct cs_other_architecture *other = assessment->architecture;
    cs_json_begin(out, "architecture", other == nullptr ? "null" : "{");
    if (other != nullptr) {
        cs_architecture_json(out, &other->architecture, assessment->subjects,
                             assessment->target_limits, assessment->n_target_limits);
        cs_json_text(out, "reason", reasons[other->reason]);
        cs_json_text(out, "headline", cs_say_other_architecture(summary->words, other));
        cs_json_text(out, "sentence",
                     cs_join(summary->words,
                             cs_say_architecture_needs(summary->words, &other->architecture), " ",
                             say_risks(summary->words, assessment)));
        const struct cs_campaign_guess *measure = other->architecture.chances.measure;
        cs_json_text(out, "measure",
                     measure == nullptr ? nullptr : cs_say_guess(summary->words, measure));
        cs_json_text(out, "saved", summary->report->saved_architecture);
        cs_text_puts(out, "}");
    }
}
