/* What an assessment says about another architecture. */
#include "reports/assessment/layout.h"
#include "reports/campaigns/architectures/layout.h"
#include "sim/base/json_writer.h"

/* Both architectures are priced with the least edition, so neither is called the user's design. */
static const char *say_headline(const struct cs_document *words,
                                const struct cs_assessment *assessment)
{
    const struct cs_other_architecture *other = assessment->architecture;
    const struct cs_way *way = &other->way;
    size_t met = cs_count_standings(way->standings, assessment->n_goals, CS_TARGET_MET);
    const char *own = cs_say_price(words, &other->present.price);
    const char *parts = CS_SAID(words, CS_T_WAYS_EDITION, {"edition", way->edition});
    parts = cs_join(words, parts, ", ",
                    way->n_improvements == 0
                        ? NULL
                        : cs_say_counted(words, way->n_improvements, CS_T_ASSESS_CHANGES));
    const char *name = cs_say_with(
        words, cs_doc_sentence(words, cs_doc_fixed(words, way->type->name)), parts);
    return cs_join(
        words,
        CS_SAID(words,
                other->reason == CS_OTHER_CLOSER ? CS_T_WAYS_OTHER_CLOSER : CS_T_WAYS_OTHER_MEETS,
                {"name", name},
                {"targets", cs_say_so_many_targets(words, met, cs_count_targets(assessment))}),
        " ",
        CS_SAID(words, other->is_installed ? CS_T_WAYS_FROM_PRESENT : CS_T_WAYS_BUILT_NEW,
                {"price", cs_say_price(words, &way->price)}, {"edition", other->present.edition},
                {"other", other->reason == CS_OTHER_MEETS_MORE
                              ? CS_SAID(words, CS_T_WAYS_FOR_FEWER, {"price", own})
                              : own}));
}

static const char *say_risks(const struct cs_document *words,
                             const struct cs_assessment *assessment)
{
    const struct cs_way *way = &assessment->architecture->way;
    const char *text = cs_say_way_risks(words, way, assessment->subjects, assessment->goals,
                                        assessment->n_goals);
    text = cs_join(words, text, " ", way->notes);
    return cs_join(words, text, " ", cs_say_way_chances(words, way, assessment->n_goals));
}

const char *cs_say_other_architecture(const struct cs_assessment_summary *summary)
{
    const struct cs_document *words = summary->words;
    const struct cs_assessment *assessment = summary->assessment;
    if (assessment->architecture == NULL) {
        return NULL;
    }
    const bool is_tie = assessment->architecture->reason == CS_OTHER_DOCUMENTED;
    const char *text = cs_join(words, say_headline(words, assessment), " ",
                               is_tie ? cs_doc_fixed(words, CS_T_WAYS_AS_DOCUMENTED) : NULL);
    return cs_join(words, text, " ", say_risks(words, assessment));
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
    cs_tell_cell(document, cs_doc_fixed(document, assessment->architecture->is_installed
                                                      ? CS_T_WAYS_PARTS
                                                      : CS_T_WAYS_PARTS_NEW));
    const struct cs_way *own = &assessment->architecture->present;
    const char *parts = cs_join(
        document, cs_say_upgrades(document, own->purchases, own->n_purchases, ", "), ", ",
        assessment->n_steps == 0 ? NULL : cs_say_changes(layout->summary, present));
    cs_tell_cell(document,
                 cs_doc_sentence(document,
                                 parts != NULL ? parts : cs_doc_fixed(document, CS_T_BUY_NOTHING)));
    cs_tell_cell(document, cs_say_way_parts(document, way));
    if (cs_has_appendix(document->cover)) {
        cs_tell_way_diagram(document, way);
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
    cs_json_begin(out, "architecture", other == NULL ? "null" : "{");
    if (other != NULL) {
        cs_way_json(out, &other->way, assessment->subjects, assessment->goals, assessment->n_goals);
        cs_json_text(out, "reason", reasons[other->reason]);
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
