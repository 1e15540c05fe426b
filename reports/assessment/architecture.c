/* What an assessment says about another architecture. */
#include "reports/assessment/layout.h"
#include "reports/campaigns/architectures/layout.h"
#include "sim/base/json_writer.h"

static const struct {
    const char *id;
    enum cs_fixed_text verdict, headline;
} reasons[CS_OTHER_REASONS] = {
    [CS_OTHER_MEETS_MORE] = {"meets more", CS_T_WAYS_OTHER_IS_BETTER, CS_T_WAYS_OTHER_BETTER},
    [CS_OTHER_CHEAPER] = {"cheaper", CS_T_WAYS_OTHER_IS_CHEAPER, CS_T_WAYS_OTHER_CHEAPER},
    [CS_OTHER_SMALLER] = {"cheaper", CS_T_WAYS_OTHER_NEEDS_LESS, CS_T_WAYS_OTHER_CHEAPER},
    [CS_OTHER_CLOSER] = {"closer", CS_T_WAYS_OTHER_IS_CLOSER, CS_T_WAYS_OTHER_CLOSER},
    [CS_OTHER_DOCUMENTED] = {"closer", CS_T_WAYS_OTHER_IS_DOCUMENTED, CS_T_WAYS_OTHER_CHEAPER},
    [CS_OTHER_UNPRICED] = {"unpriced", CS_T_WAYS_OTHER_IS_UNPRICED, CS_T_WAYS_OTHER_CHEAPER}};

const char *cs_say_other_architecture(const struct cs_assessment_summary *summary)
{
    const struct cs_other_architecture *other = summary->assessment->architecture;
    return other == NULL
               ? NULL
               : CS_SAID(summary->words, reasons[other->reason].verdict,
                         {"condition", other->is_installed
                                           ? ""
                                           : cs_doc_fixed(summary->words, CS_T_WAYS_IF_NEW)});
}

static const char *say_headline(const struct cs_document *words,
                                const struct cs_assessment *assessment)
{
    const struct cs_other_architecture *other = assessment->architecture;
    size_t met = cs_count_standings(other->way.standings, assessment->n_goals, CS_TARGET_MET);
    return CS_SAID(words, reasons[other->reason].headline,
                   {"name", cs_doc_sentence(words, cs_say_way(words, &other->way))},
                   {"targets", cs_say_so_many_targets(words, met, cs_count_targets(assessment))},
                   {"price", cs_say_price(words, &other->way.price)},
                   {"other", cs_say_price(words, &other->present.price)});
}

static const char *say_risks(const struct cs_document *words,
                             const struct cs_assessment *assessment)
{
    const struct cs_way *way = &assessment->architecture->way;
    const char *text = cs_say_way_risks(words, way, assessment->subjects, assessment->goals,
                                        assessment->n_goals);
    text = cs_join(words, text, " ", way->notes);
    text = cs_join(words, text, " ",
                   way->type->is_documented ? NULL : cs_doc_fixed(words, way->type->source));
    return cs_join(words, text, " ", cs_say_way_chances(words, way, assessment->n_goals));
}

/* Both architectures are priced with the least edition, so neither is called the user's design. */
static void add_total(const struct cs_assessment_layout *layout, const struct cs_way *way,
                      size_t changes)
{
    struct cs_document *document = layout->document;
    const char *title = cs_doc_fixed(document, way->type->title);
    title = way->is_present ? CS_SAID(document, CS_T_WAYS_PRESENT, {"name", title}) : title;
    cs_tell_cell(document,
                 changes == 0
                     ? title
                     : CS_SAID(document, CS_T_TASKS_WITH, {"text", title},
                               {"list", cs_say_counted(document, changes, CS_T_ASSESS_CHANGES)}));
    cs_tell_cell(document, way->edition);
    cs_tell_cell(document, cs_say_price(document, &way->price));
    cs_tell_cell(document, cs_say_met(layout->summary, way->standings));
}

void cs_assessment_add_totals(const struct cs_assessment_layout *layout)
{
    struct cs_document *document = layout->document;
    const struct cs_assessment *assessment = layout->summary->assessment;
    const struct cs_other_architecture *other = assessment->architecture;
    const struct cs_way *way = &other->way;
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, other->is_installed ? CS_T_WAYS_FROM_PRESENT : CS_T_WAYS_BUILT_NEW),
         CS_ALIGN_START, 3},
        {cs_doc_fixed(document, other->is_installed ? CS_T_SQL_SERVER : CS_T_WAYS_LEAST_EDITION),
         CS_ALIGN_START, 0},
        {cs_doc_fixed(document, CS_T_ASSESS_COST), CS_ALIGN_END, 0},
        {cs_doc_fixed(document, CS_T_WAYS_ROW_TARGETS), CS_ALIGN_END, 0}};
    const char *title = cs_doc_fixed(document, way->type->title);
    const char *risks = say_risks(document, assessment);
    cs_doc_table(document, NULL, columns, CS_LEN(columns));
    add_total(layout, &other->present, assessment->n_steps);
    add_total(layout, way, way->n_improvements);
    cs_tell_optional(document, CS_INK_PLAIN,
                     risks == NULL ? NULL : cs_join(document, title, ": ", risks));
}

void cs_assessment_add_architecture(const struct cs_assessment_layout *layout)
{
    struct cs_document *document = layout->document;
    const struct cs_assessment *assessment = layout->summary->assessment;
    if (assessment->architecture == NULL) {
        return;
    }
    const struct cs_way *way = &assessment->architecture->way;
    const struct cs_combination *present = assessment->after.combination;
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_TARGET), CS_ALIGN_START, 1},
        {cs_doc_fixed(document,
                      assessment->n_steps > 0 ? CS_T_WAYS_OTHER_PRESENT : CS_T_AS_DESIGNED),
         CS_ALIGN_START, 1},
        {cs_doc_fixed(document, way->type->title), CS_ALIGN_START, 1}};
    cs_doc_section(document, "architecture", CS_T_WAYS_OTHER);
    cs_doc_text(document, CS_INK_PLAIN, cs_say_way_description(document, way));
    cs_doc_table(document, NULL, columns, CS_LEN(columns));
    for (size_t g = 0; g < assessment->n_goals; g++) {
        const struct cs_goal *goal = &assessment->goals[g];
        cs_tell_cell(document, cs_say_way_goal(document, assessment->subjects, goal));
        cs_tell_way_standing(document, goal, &present->standings[g],
                             assessment->after.chances.each[g]);
        cs_tell_way_standing(document, goal, &way->standings[g], way->chances.each[g]);
    }
    cs_tell_cell(document, cs_doc_fixed(document, CS_T_WAYS_PARTS));
    cs_tell_cell(document, cs_say_way_parts(document, &assessment->architecture->present));
    cs_tell_cell(document, cs_say_way_parts(document, way));
    if (cs_has_appendix(document->cover)) {
        cs_tell_way_diagram(document, way);
    }
}

void cs_assessment_architecture_json(struct cs_text *out,
                                     const struct cs_assessment_summary *summary)
{
    const struct cs_assessment *assessment = summary->assessment;
    const struct cs_other_architecture *other = assessment->architecture;
    cs_json_begin(out, "architecture", other == NULL ? "null" : "{");
    if (other != NULL) {
        cs_way_json(out, &other->way, assessment->subjects, assessment->goals, assessment->n_goals);
        cs_json_text(out, "reason", reasons[other->reason].id);
        cs_json_text(out, "headline", say_headline(summary->words, assessment));
        cs_json_text(out, "sentence",
                     cs_join(summary->words, cs_say_way_needs(summary->words, &other->way), " ",
                             say_risks(summary->words, assessment)));
        const struct cs_sizing_guess *measure = other->way.chances.measure;
        cs_json_text(out, "measure",
                     measure == NULL ? NULL : cs_say_guess(summary->words, measure));
        cs_json_text(out, "saved", summary->report->saved_architecture);
        cs_text_puts(out, "}");
    }
}
