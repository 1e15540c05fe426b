/* What an assessment rests on: how it was confirmed, other failure rates, and the rates it used. */
#include "language/english/assessment.h"
#include "language/english/common.h"
#include "language/folders.h"
#include "reports/assessment/layout.h"

/* ---- The confirmation ---- */

static const char *say_confirmed(const struct cs_assessment_layout *layout, int side)
{
    const struct cs_document *words = layout->document;
    struct cs_arena *arena = words->arena;
    const struct cs_examined *design = layout->summary->designs[side];
    const char *figures = nullptr;
    for (size_t s = 0; s < layout->summary->assessment->n_subjects; s++) {
        const struct cs_estimate *downtime = &design->combination->downtimes[s];
        figures = cs_join(words, figures, "; ",
                          CS_SAID(words,
                                  downtime->known && downtime->value > 0
                                      ? CS_T_ASSESS_FIGURE
                                      : CS_T_ASSESS_FIGURE_ROUGHLY,
                                  {"name", layout->summary->subjects[s].in_text},
                                  {"span", cs_say_downtime(words, downtime)},
                                  {"level", cs_say_level(words, design->campaign_result)},
                                  {"low", cs_say_roughly(arena, downtime->low)},
                                  {"high", cs_say_roughly(arena, downtime->high)}));
    }
    return CS_SAID(words, CS_T_ASSESS_CONFIRMED, {"design", cs_assessment_side(words, side)},
                   {"years", cs_say_simulated_years(arena, design->campaign_result->years)},
                   {"figures", figures});
}

static void add_confirmation(const struct cs_assessment_layout *layout)
{
    const double very_many = 1e9;
    struct cs_document *document = layout->document;
    const struct cs_assessment *assessment = layout->summary->assessment;
    size_t allowed = 0;
    for (size_t i = 0; i < assessment->n_upgrades; i++) {
        allowed += assessment->upgrades[i].excluded == nullptr;
    }
    cs_doc_section(document, "confirmation", CS_T_ASSESS_CONFIRMATION);
    cs_doc_list(document);
    if (assessment->n_tried > 1) {
        bool is_told = assessment->combinations < very_many;
        uint64_t total = is_told ? (uint64_t)assessment->combinations : 0;
        cs_tell_cell(document,
                     CS_SAID(document, is_told ? CS_T_ASSESS_SEARCHED : CS_T_ASSESS_SEARCHED_MANY,
                             {"count", cs_say_whole(document->arena, assessment->n_tried)},
                             {"total", cs_say_whole(document->arena, total)},
                             {"changes", cs_say_counted(document, allowed, CS_T_ASSESS_CHANGES)}));
    }
    for (int side = 0; side < cs_assessment_sides(layout); side++) {
        cs_tell_cell(document, say_confirmed(layout, side));
    }
    cs_tell_cell(document, cs_doc_fixed(document, CS_T_ASSESS_WHY_NARROW));
    if (assessment->n_steps > 0) {
        cs_tell_cell(document, cs_doc_fixed(document, CS_T_ASSESS_CHECKED));
    }
}

/* ---- Plausible cases ---- */

void cs_assessment_add_doubts(const struct cs_assessment_layout *layout)
{
    struct cs_document *document = layout->document;
    size_t count = 0;
    const struct cs_range_row *rows = cs_assessment_range_rows(layout->summary, &count);
    cs_summary_section(document, "sensitivity", cs_doc_fixed(document, CS_T_ASSESS_DOUBTS),
                       cs_doc_fixed(document, CS_T_DOWNTIME_PER_YEAR));
    cs_tell_ranges(document, rows, count);
}

void cs_assessment_add_assumptions(const struct cs_assessment_layout *layout)
{
    struct cs_document *document = layout->document;
    const struct cs_assessment *assessment = layout->summary->assessment;
    const struct cs_campaign_result *results[] = {assessment->before.campaign_result,
                                                  assessment->after.campaign_result};
    const char *command = layout->summary->report->command;
    cs_doc_section(document, "assumptions", CS_T_ASSUMPTIONS);
    const char *labels[] = {cs_doc_fixed(document, CS_T_ASSESS_ONLY_BEFORE),
                            cs_doc_fixed(document, CS_T_ASSESS_ONLY_AFTER_CHANGES)};
    cs_tell_failures(document, (struct cs_rated_designs){results, CS_BOTH, labels}, true);
    cs_tell_optional(document, CS_INK_PLAIN, cs_assessment_takeovers(layout));
    cs_tell_left_out(document, results, 1, !layout->is_terminal && !document->cover->is_full);
    if (layout->summary->robustness != nullptr) {
        cs_assessment_add_doubts(layout);
    }
    if (layout->is_terminal || cs_has_appendix(document->cover)) {
        add_confirmation(layout);
    }
    if (command != nullptr) {
        cs_doc_text(document, CS_INK_PLAIN, cs_doc_fixed(document, CS_T_ASSESS_REPEAT));
        cs_doc_command(document, layout->is_terminal
                                     ? command
                                     : cs_command_without_folders(document->arena, command));
    }
}
