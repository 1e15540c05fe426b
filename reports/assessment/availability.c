/* The downtime of each service, and its causes, as designed and with the changes. */

#include "reports/assessment/layout.h"

enum { MOST_ROWS = 6 };

/* The subjects, then other services by importance. */
struct service_rows {
    struct service_row {
        const char *name;
        const struct cs_sizing_service *services[CS_BOTH]; /* NULL: the design has none */
    } * list;
    size_t count, left_out;
};

/* `id` is that of a service, or of all its servers. */
static void add_service(const struct cs_assessment_layout *layout, struct service_rows *rows,
                        const char *id)
{
    const struct cs_assessment *assessment = layout->summary->assessment;
    const struct cs_sizing_service *own = cs_sizing_subject(assessment->before.sizing, id);
    for (size_t i = 0; i < rows->count; i++) {
        if (cs_is_same_service_family(rows->list[i].services[CS_BEFORE]->subject, id)) {
            return;
        }
    }
    if (rows->count >= MOST_ROWS) {
        rows->left_out++;
        return;
    }
    rows->list[rows->count++] = (struct service_row){
        own->name != NULL ? own->name : cs_service_label(layout->document, id),
        {own, cs_sizing_subject(assessment->after.sizing, id)}};
}

static struct service_rows find_rows(const struct cs_assessment_layout *layout)
{
    const struct cs_assessment_summary *summary = layout->summary;
    const struct cs_sizing *sizing = summary->assessment->before.sizing;
    size_t subjects = summary->assessment->n_subjects;
    struct service_rows rows = {
        .list = CS_NEW_ARRAY(layout->document->arena, struct service_row, subjects + MOST_ROWS)};
    for (const struct cs_subject_row *it = summary->subjects; it < summary->subjects + subjects;
         it++) {
        rows.list[rows.count++] = (struct service_row){it->name,
                                                       {it->services[0], it->services[1]}};
    }
    for (int rank = 0; rank <= (int)CS_SIZING_OTHER; rank++) {
        for (const struct cs_sizing_service *it = sizing->services;
             it < sizing->services + sizing->n_services + sizing->n_pools; it++) {
            if (it->kind == rows.list[0].services[CS_BEFORE]->kind && it->alike == NULL &&
                (it->whole == NULL || it->whole == it) &&
                (int)cs_sizing_importance_of(it) == rank) {
                add_service(layout, &rows, it->subject);
            }
        }
    }
    return rows;
}

static void add_services(const struct cs_assessment_layout *layout)
{
    struct cs_document *document = layout->document;
    const struct service_rows rows = find_rows(layout);
    int sides = cs_assessment_sides(layout);
    const char *share = cs_doc_fixed(document, CS_T_ASSESS_AVAILABILITY);
    const struct cs_column columns[] = {{cs_doc_fixed(document, CS_T_SIZE_NAME), CS_ALIGN_START, 1},
                                        {cs_assessment_side(document, CS_BEFORE), CS_ALIGN_END, 0},
                                        {share, CS_ALIGN_END, 0},
                                        {cs_assessment_side(document, CS_AFTER), CS_ALIGN_END, 0},
                                        {share, CS_ALIGN_END, 0}};
    cs_doc_table(document, NULL, columns, 1 + 2 * (size_t)sides);
    for (const struct service_row *it = rows.list; it < rows.list + rows.count; it++) {
        cs_tell_cell(document, it->name);
        for (int side = 0; side < sides; side++) {
            const struct cs_sizing_service *service = it->services[side];
            cs_doc_add(document, cs_service_downtime(document, service), CS_INK_BOLD, 0);
            cs_tell_cell(document,
                         service == NULL ? "?" : cs_service_availability(document, service));
        }
    }
    if (rows.left_out > 0) {
        cs_doc_text(document, CS_INK_FAINT,
                    CS_SAID(document, CS_T_ASSESS_MORE_SERVICES,
                            {"count", cs_doc_number(document, rows.left_out)}));
    }
}

static void add_causes(const struct cs_assessment_layout *layout, size_t subject, int side)
{
    struct cs_document *document = layout->document;
    const struct cs_subject_row *row = &layout->summary->subjects[subject];
    const struct cs_cause_rows *causes = &row->causes[side];
    const char *id = side == CS_BEFORE ? "causes" : "remaining";
    const char *servers = row->services[side]->name;
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_FRONT_CAUSE), CS_ALIGN_START, 1},
        {cs_doc_fixed(document, CS_T_FRONT_DOWNTIME), CS_ALIGN_END, 0}};
    cs_summary_section(
        document, subject == 0 ? id : cs_arena_printf(document->arena, "%s-%zu", id, subject + 1),
        cs_doc_fixed(document, side == CS_BEFORE ? CS_T_ASSESS_CAUSES : CS_T_ASSESS_REMAINING),
        servers != NULL ? servers : row->name);
    cs_doc_table(document, NULL, columns, CS_LEN(columns));
    for (size_t i = 0; i < causes->count; i++) {
        cs_tell_cell(document, cs_doc_sentence(document, causes->list[i].title));
        cs_tell_cell(document, causes->list[i].spans[0]);
    }
}

void cs_assessment_add_availability(const struct cs_assessment_layout *layout)
{
    struct cs_document *document = layout->document;
    const struct cs_assessment_summary *summary = layout->summary;
    cs_summary_section(document, "availability", cs_doc_fixed(document, CS_T_ASSESS_AVAILABILITY),
                       cs_say_unit(document, &summary->assessment->before.sizing, 1));
    add_services(layout);
    for (size_t s = 0; s < summary->assessment->n_subjects; s++) {
        const struct cs_cause_rows *causes = summary->subjects[s].causes;
        if (causes[CS_BEFORE].count == 0) {
            continue;
        }
        if (cs_stays_the_same(summary->assessment, s) || causes[CS_AFTER].count == 0) {
            add_causes(layout, s, CS_BEFORE);
            continue;
        }
        cs_doc_columns(document, 50);
        add_causes(layout, s, CS_BEFORE);
        cs_doc_column(document);
        add_causes(layout, s, CS_AFTER);
        cs_doc_columns_end(document);
    }
}
