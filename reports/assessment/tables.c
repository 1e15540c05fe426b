/* The tables behind the overview: the effect of each step, and of each type of failure. */
#include "language/english/architectures.h"
#include "language/english/assessment.h"
#include "language/english/common.h"
#include "language/english/weak_points.h"
#include "reports/assessment/layout.h"

enum { SUBJECT_COLUMNS = 3 }; /* further subjects go into further tables */

const char *cs_assessment_side(const struct cs_document *document, int side)
{
    return cs_doc_fixed(document, side == CS_BEFORE ? CS_T_AS_DESIGNED : CS_T_ASSESS_AFTER);
}

int cs_assessment_sides(const struct cs_assessment_layout *layout)
{
    return layout->summary->assessment->n_steps == 0 ? 1 : CS_BOTH;
}

/* ---- The changes ---- */

static void add_row(struct cs_document *document, const struct cs_change_row *row, size_t first,
                    size_t count)
{
    cs_tell_cell(document, row->number[0] == '\0' ? row->title
                                                  : CS_SAID(document, CS_T_ASSESS_AFTER_STEP,
                                                            {"number", row->number}));
    for (size_t i = first; i < first + count; i++) {
        cs_tell_cell(document, (row->losses != nullptr ? row->losses : row->figures)[i]);
    }
    if (first == 0 && row->met[0] != '\0') {
        cs_tell_cell(document, row->met);
    }
}

/* With a column for each of `count` subjects. The first table also counts the met targets. */
static void add_figures(const struct cs_assessment_layout *layout, size_t first, size_t count)
{
    struct cs_document *document = layout->document;
    const struct cs_assessment_summary *summary = layout->summary;
    struct cs_column columns[SUBJECT_COLUMNS + 2] = {
        {cs_doc_fixed(document,
                      summary->shows_losses ? CS_T_ASSESS_STEPS_LOSE : CS_T_DOWNTIME_PER_YEAR),
         CS_ALIGN_START, 1}};
    for (size_t i = 0; i < count; i++) {
        columns[1 + i] = (struct cs_column){summary->subjects[first + i].name, CS_ALIGN_END, 1};
    }
    columns[1 + count] = (struct cs_column){cs_doc_fixed(document, CS_T_ARCHITECTURES_ROW_TARGETS),
                                            CS_ALIGN_END, 0};
    cs_doc_table(document, nullptr, columns,
                 count + (first == 0 && summary->start.met[0] != '\0' ? 2 : 1));
    add_row(document, &summary->start, first, count);
    for (size_t i = 0; i < summary->assessment->n_steps; i++) {
        add_row(document, &summary->steps[i], first, count);
    }
    cs_doc_gap(document);
}

void cs_assessment_add_steps(const struct cs_assessment_layout *layout)
{
    struct cs_document *document = layout->document;
    const struct cs_assessment_summary *summary = layout->summary;
    const struct cs_column columns[] = {
        {"", CS_ALIGN_START, 0},
        {cs_doc_fixed(document, CS_T_ASSESS_CHANGE), CS_ALIGN_START, 2},
        {cs_doc_fixed(document, CS_T_ASSESS_EFFECT), CS_ALIGN_START, 3}};
    for (size_t first = 0; first < summary->assessment->n_subjects; first += SUBJECT_COLUMNS) {
        const size_t left = summary->assessment->n_subjects - first;
        add_figures(layout, first, left < SUBJECT_COLUMNS ? left : SUBJECT_COLUMNS);
    }
    cs_doc_table(document, nullptr, columns, CS_LEN(columns));
    for (size_t i = 0; i < summary->assessment->n_steps; i++) {
        const struct cs_change_row *row = &summary->steps[i];
        const char *text = cs_join(document, row->reason[0] == '\0' ? nullptr : row->reason, " ",
                                   row->effect[0] == '\0' ? nullptr : row->effect);
        cs_tell_cell(document, row->number);
        cs_tell_cell(document, row->title);
        cs_tell_cell(document, text == nullptr ? "" : text);
    }
}

/* ---- The types of failure ---- */

static void add_type_row(const struct cs_assessment_layout *layout, const struct cs_limit_row *row,
                         const struct cs_type_row *type, const char *label)
{
    cs_tell_cell(layout->document, label);
    for (int side = 0; side < cs_assessment_sides(layout); side++) {
        cs_doc_add(layout->document, type->texts[side],
                   cs_limit_ink(row->limit_verdicts[side]->after[type->type].result), 0);
    }
}

/* The types of failure that never interrupt the subject share the last row. */
static void add_types(const struct cs_assessment_layout *layout, const struct cs_limit_row *row)
{
    struct cs_document *document = layout->document;
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_WEAK_WORST_AFTER), CS_ALIGN_START, 1},
        {cs_assessment_side(document, CS_BEFORE), CS_ALIGN_START, 2},
        {cs_assessment_side(document, CS_AFTER), CS_ALIGN_START, 2}};
    const struct cs_type_row *calm = nullptr;
    const char *labels = nullptr;
    const char *title = CS_SAID(document, CS_T_ASSESS_TYPES_OF, {"name", row->name},
                                {"target", row->target});
    cs_doc_heading(document, title);
    cs_doc_table(document, nullptr, columns, 1 + (size_t)cs_assessment_sides(layout));
    for (const struct cs_type_row *it = row->types; it < row->types + row->n_types; it++) {
        const char *label = cs_failure_types[it->type].label;
        if (it->has_outage) {
            add_type_row(layout, row, it, label);
        } else {
            labels = cs_join(document, labels, ", ", label);
            calm = it;
        }
    }
    if (calm != nullptr) {
        add_type_row(layout, row, calm, labels);
    }
    cs_doc_gap(document);
}

void cs_assessment_add_types(const struct cs_assessment_layout *layout)
{
    const struct cs_limit_rows *rows = &layout->summary->target_limits;
    for (const struct cs_limit_row *row = rows->list; row < rows->list + rows->count; row++) {
        if (row->n_types > 1) {
            add_types(layout, row);
        }
    }
}
