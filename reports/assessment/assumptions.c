/* What an assessment rests on: how it was confirmed, other failure rates, and the rates it used. */
#include <string.h>

#include "reports/assessment/layout.h"
#include "reports/language/folders.h"

/* ---- The confirmation ---- */

static const char *say_confirmed(const struct cs_assessment_layout *layout, int side)
{
    const struct cs_document *words = layout->document;
    struct cs_arena *arena = words->arena;
    const struct cs_examined *design = layout->summary->designs[side];
    const char *figures = NULL;
    for (size_t s = 0; s < layout->summary->assessment->n_subjects; s++) {
        const struct cs_estimate *downtime = &design->combination->downtimes[s];
        figures = cs_join(words, figures, "; ",
                          CS_SAID(words,
                                  downtime->known && downtime->value > 0
                                      ? CS_T_ASSESS_FIGURE
                                      : CS_T_ASSESS_FIGURE_ROUGHLY,
                                  {"name", layout->summary->subjects[s].in_text},
                                  {"span", cs_say_downtime(words, downtime)},
                                  {"level", cs_say_level(words, design->sizing)},
                                  {"low", cs_say_roughly(arena, downtime->low)},
                                  {"high", cs_say_roughly(arena, downtime->high)}));
    }
    return CS_SAID(words, CS_T_ASSESS_CONFIRMED, {"design", cs_assessment_side(words, side)},
                   {"years", cs_say_simulated_years(arena, design->sizing->years)},
                   {"figures", figures});
}

static void add_confirmation(const struct cs_assessment_layout *layout)
{
    const double very_many = 1e9;
    struct cs_document *document = layout->document;
    const struct cs_assessment *assessment = layout->summary->assessment;
    size_t allowed = 0;
    for (size_t i = 0; i < assessment->n_upgrades; i++) {
        allowed += assessment->upgrades[i].excluded == NULL;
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
                       cs_doc_fixed(document, CS_T_ASSESS_DOUBTS_ARE));
    cs_tell_ranges(document, rows, count);
}

/* ---- The rates ---- */

/* Failures of one kind with the same values. */
struct rate {
    const struct cs_sizing_process *process;
    int side;     /* the first design that has it */
    double share; /* of the downtime of each subject in each design that they cause, added up */
};

static bool is_same_rate(const struct cs_sizing_process *a, const struct cs_sizing_process *b)
{
    return strcmp(a->kind_title, b->kind_title) == 0 && strcmp(a->every, b->every) == 0 &&
           strcmp(a->repair != NULL ? a->repair : "", b->repair != NULL ? b->repair : "") == 0;
}

static double share_of(const struct cs_sizing_service *service,
                       const struct cs_sizing_process *process)
{
    for (size_t k = 0; service->budget_us > 0 && k < service->n_causes; k++) {
        if (strcmp(service->causes[k].name, process->name) == 0) {
            return (double)service->causes[k].downtime_us / (double)service->budget_us;
        }
    }
    return 0;
}

static size_t add_rates_of(struct rate *rates, size_t count,
                           const struct cs_assessment_summary *summary, int side)
{
    const struct cs_sizing *sizing = summary->designs[side]->sizing;
    for (size_t i = 0; i < sizing->n_processes; i++) {
        const struct cs_sizing_process *process = &sizing->processes[i];
        size_t at = 0;
        if (!cs_has_rate(process)) {
            continue;
        }
        while (at < count && !is_same_rate(rates[at].process, process)) {
            at++;
        }
        if (at == count) {
            rates[count++] = (struct rate){process, side, 0};
        }
        for (size_t s = 0; s < summary->assessment->n_subjects; s++) {
            rates[at].share += share_of(summary->subjects[s].services[side], process);
        }
    }
    return count;
}

/* A kind that has several rates is told apart by its part, or by the changes. */
static const char *say_rate(const struct cs_document *words, const struct rate *rate,
                            const struct rate *rates, size_t count)
{
    const char *title = rate->process->kind_title;
    for (const struct rate *it = rates; it < rates + count; it++) {
        if (it != rate && it->side == rate->side &&
            strcmp(it->process->kind_title, rate->process->kind_title) == 0) {
            title = rate->process->title;
        }
    }
    return rate->side == CS_BEFORE ? title
                                   : CS_SAID(words, CS_T_ASSESS_RATE_AFTER, {"title", title});
}

static void add_rate(struct cs_document *document, const char *title,
                     const struct cs_sizing_process *process)
{
    cs_tell_cell(document, cs_doc_sentence(document, title));
    cs_tell_cell(document, cs_say_parameter(document, process->every));
    cs_tell_cell(document, process->repair == NULL ? cs_doc_fixed(document, CS_T_SIZE_BY_ITSELF)
                                                   : cs_say_parameter(document, process->repair));
    cs_tell_cell(document, cs_say_origin(document, process, false));
}

/* Whether the changes give the whole storage or network another rate, as a second part does. */
static bool is_common_cause(const struct rate *rate, const struct rate *rates)
{
    const char *kind = rate->process->kind_title;
    bool had_another = false;
    for (const struct rate *it = rates; it < rate; it++) {
        had_another = had_another ||
                      (it->side == CS_BEFORE && strcmp(it->process->kind_title, kind) == 0);
    }
    return rate->side == CS_AFTER && had_another &&
           (strcmp(kind, "storage failure") == 0 || strcmp(kind, "network failure") == 0);
}

/* Those that cause the most downtime come first. */
static void add_rates(const struct cs_assessment_layout *layout, const struct cs_sizing **sizings)
{
    struct cs_document *document = layout->document;
    struct rate *rates = CS_NEW_ARRAY(document->arena, struct rate,
                                      sizings[0]->n_processes + sizings[1]->n_processes + 1);
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_SIZE_FAILURE), CS_ALIGN_START, 4},
        {cs_doc_fixed(document, CS_T_ASSESS_EVERY), CS_ALIGN_START, 2},
        {cs_doc_fixed(document, CS_T_ASSESS_REPAIR), CS_ALIGN_START, 3},
        {cs_doc_fixed(document, CS_T_SOURCE), CS_ALIGN_START, 0}};
    size_t count = 0;
    bool has_common_cause = false;
    for (int side = 0; side < CS_BOTH; side++) {
        count = add_rates_of(rates, count, layout->summary, side);
    }
    cs_doc_table(document, NULL, columns, CS_LEN(columns));
    for (size_t row = 0; row < count; row++) {
        struct rate *largest = rates;
        for (struct rate *it = rates; it < rates + count; it++) {
            largest = it->share > largest->share ? it : largest;
        }
        add_rate(document, say_rate(document, largest, rates, count), largest->process);
        has_common_cause = has_common_cause || is_common_cause(largest, rates);
        largest->share = -1;
    }
    (void)cs_doc_drop_if_empty(document);
    if (has_common_cause) {
        cs_doc_text(document, CS_INK_FAINT, cs_doc_fixed(document, CS_T_ASSESS_COMMON_CAUSE));
    }
}

void cs_assessment_add_assumptions(const struct cs_assessment_layout *layout)
{
    struct cs_document *document = layout->document;
    const struct cs_assessment *assessment = layout->summary->assessment;
    const struct cs_sizing *sizings[] = {assessment->before.sizing, assessment->after.sizing};
    const char *command = layout->summary->report->command;
    cs_summary_section(document, "assumptions", cs_doc_fixed(document, CS_T_ASSESS_ASSUMPTIONS),
                       cs_doc_fixed(document, CS_T_ASSESS_ASSUMPTIONS_ARE));
    add_rates(layout, sizings);
    cs_tell_optional(document, CS_INK_PLAIN, cs_say_takeover_failure(document, sizings[1]));
    cs_tell_optional(document, CS_INK_PLAIN, cs_assessment_takeovers(layout));
    cs_tell_left_out(document, sizings, 1, !layout->is_terminal && !document->cover->is_full);
    if (layout->summary->robustness != NULL) {
        cs_assessment_add_doubts(layout);
    }
    if (layout->is_terminal || cs_has_appendix(document->cover)) {
        add_confirmation(layout);
    }
    if (command != NULL) {
        cs_doc_text(document, CS_INK_PLAIN, cs_doc_fixed(document, CS_T_ASSESS_REPEAT));
        cs_doc_command(document, layout->is_terminal
                                     ? command
                                     : cs_command_without_folders(document->arena, command));
    }
}
