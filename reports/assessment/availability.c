/* The downtime of each service, and its causes, as designed and with the changes. */

#include "language/english/assessment.h"
#include "language/english/common.h"
#include "language/english/front.h"
#include "reports/assessment/layout.h"
#include "reports/campaigns/periods.h"

/* The subjects, then other services by importance. */
struct service_rows {
    struct service_row {
        const char *name;
        const struct cs_campaign_service *services[CS_BOTH]; /* NULL: the design has none */
    } *list;
    size_t count;
};

/* `id` is that of a service, or of all its servers. */
static void add_service(const struct cs_assessment_layout *layout, struct service_rows *rows,
                        const char *id)
{
    const struct cs_assessment *assessment = layout->summary->assessment;
    const struct cs_campaign_service *own = cs_campaign_most_down(
        assessment->before.campaign_result, id);
    for (size_t i = 0; i < rows->count; i++) {
        if (cs_is_same_service_family(rows->list[i].services[CS_BEFORE]->subject, id)) {
            return;
        }
    }

    rows->list[rows->count++] = (struct service_row){
        own->name != nullptr ? own->name : cs_service_label(layout->document, id),
        {own, cs_campaign_most_down(assessment->after.campaign_result, id)}};
}

/* No user notices its downtime. */
static bool is_core_group(const struct cs_assessment_summary *summary, const char *id)
{
    const struct cs_story *calm = summary->designs[CS_BEFORE]->points->calm;
    const struct cs_told *told = calm == nullptr ? nullptr : cs_story_entity(calm, id);
    return told != nullptr && told->is_core_group;
}

static struct service_rows find_rows(const struct cs_assessment_layout *layout)
{
    const struct cs_assessment_summary *summary = layout->summary;
    const struct cs_campaign_result *result = summary->assessment->before.campaign_result;
    size_t subjects = summary->assessment->n_subjects;
    struct service_rows rows = {
        .list = CS_NEW_ARRAY(layout->document->arena, struct service_row,
                             subjects + result->n_services + result->n_pools)};
    for (const struct cs_subject_row *it = summary->subjects; it < summary->subjects + subjects;
         it++) {
        rows.list[rows.count++] = (struct service_row){it->name,
                                                       {it->services[0], it->services[1]}};
    }
    for (int rank = 0; rank <= (int)CS_SERVICE_OTHER; rank++) {
        for (const struct cs_campaign_service *it = result->services;
             it < result->services + result->n_services + result->n_pools; it++) {
            if (it->kind == rows.list[0].services[CS_BEFORE]->kind && it->alike == nullptr &&
                (it->whole == nullptr || it->whole == it) && !is_core_group(summary, it->subject) &&
                (int)cs_campaign_importance_of(it) == rank) {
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
    const char *share = cs_doc_fixed(document, CS_T_AVAILABILITY);
    const struct cs_column columns[] = {{cs_doc_fixed(document, CS_T_SERVICE), CS_ALIGN_START, 1},
                                        {cs_assessment_side(document, CS_BEFORE), CS_ALIGN_END, 0},
                                        {share, CS_ALIGN_END, 0},
                                        {cs_assessment_side(document, CS_AFTER), CS_ALIGN_END, 0},
                                        {share, CS_ALIGN_END, 0}};
    cs_doc_table(document, nullptr, columns, 1 + 2 * (size_t)sides);
    for (const struct service_row *it = rows.list; it < rows.list + rows.count; it++) {
        cs_tell_cell(document, it->name);
        for (int side = 0; side < sides; side++) {
            const struct cs_campaign_service *service = it->services[side];
            cs_doc_add(document, cs_service_downtime(document, service), CS_INK_BOLD, 0);
            cs_tell_cell(document,
                         service == nullptr ? "?" : cs_service_availability(document, service));
        }
    }
}

static void add_cause(struct cs_document *document, const struct cs_cause_rows *causes,
                      size_t place)
{
    bool is_there = place < causes->count;
    cs_tell_cell(document, is_there ? cs_doc_sentence(document, causes->list[place].title) : "");
    cs_tell_cell(document, is_there ? causes->list[place].spans[0] : "");
}

static bool has_same_causes(const struct cs_subject_row *one, const struct cs_subject_row *other)
{
    bool same = true;
    for (int side = CS_BEFORE; side <= CS_AFTER; side++) {
        const struct cs_cause_rows *a = &one->causes[side], *b = &other->causes[side];
        same = same && a->count == b->count;
        for (size_t i = 0; same && i < a->count; i++) {
            same = cs_same_text(a->list[i].title, b->list[i].title) &&
                   cs_same_text(a->list[i].spans[0], b->list[i].spans[0]);
        }
    }
    return same;
}

/* The largest causes as designed, beside those that remain if the changes make a difference.
 * Subjects with the same causes share the table of the first. */
static void add_causes(const struct cs_assessment_layout *layout, size_t subject)
{
    struct cs_document *document = layout->document;
    const struct cs_subject_row *row = &layout->summary->subjects[subject];
    const struct cs_cause_rows *causes = row->causes;
    bool has_both = !cs_stays_the_same(layout->summary->assessment, subject) &&
                    causes[CS_AFTER].count > 0;
    const char *downtime = cs_doc_fixed(document, CS_T_FRONT_DOWNTIME);
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_ASSESS_CAUSES), CS_ALIGN_START, 1},
        {downtime, CS_ALIGN_END, 0},
        {cs_doc_fixed(document, CS_T_ASSESS_REMAINING), CS_ALIGN_START, 1},
        {downtime, CS_ALIGN_END, 0}};
    const char *servers = row->services[CS_BEFORE]->name;
    const char *names = servers != nullptr && !has_both ? servers : row->name;
    for (size_t s = 0; s < layout->summary->assessment->n_subjects; s++) {
        const struct cs_subject_row *other = &layout->summary->subjects[s];
        if (s < subject && has_same_causes(row, other)) {
            return;
        }
        if (s > subject && has_same_causes(row, other)) {
            names = cs_join(document, names, ", ", other->name);
        }
    }
    cs_doc_heading(document, names);
    cs_doc_table(document, nullptr, columns, has_both ? 4 : 2);
    for (size_t i = 0; i < causes[CS_BEFORE].count || (has_both && i < causes[CS_AFTER].count);
         i++) {
        add_cause(document, &causes[CS_BEFORE], i);
        if (has_both) {
            add_cause(document, &causes[CS_AFTER], i);
        }
    }
}

/* With a target, its figures are those of one camera. */
static bool has_video_without_target(const struct cs_campaign_result *result)
{
    bool has = false;
    for (size_t i = 0; i < result->n_services; i++) {
        const struct cs_campaign_service *it = &result->services[i];
        has = has || (cs_service_class_of(it->subject) == CS_SERVICE_VIDEO &&
                      it->target.availability == 0.0 && !cs_has_limits(&it->target));
    }
    return has;
}

void cs_assessment_add_availability(const struct cs_assessment_layout *layout)
{
    struct cs_document *document = layout->document;
    const struct cs_assessment_summary *summary = layout->summary;
    bool has_section = false;
    cs_summary_section(document, "availability", cs_doc_fixed(document, CS_T_AVAILABILITY),
                       cs_say_unit(document, &summary->assessment->before.campaign_result, 1));
    add_services(layout);
    if (has_video_without_target(summary->assessment->before.campaign_result)) {
        cs_doc_text(document, CS_INK_FAINT, cs_doc_fixed(document, CS_T_ASSESS_VIDEO_IS));
    }
    if (!document->is_screen && summary->assessment->n_subjects > 0) {
        cs_tell_periods(document, summary->subjects[summary->assessment->lead].services[CS_BEFORE]);
    }
    for (size_t s = 0; s < summary->assessment->n_subjects; s++) {
        if (summary->subjects[s].causes[CS_BEFORE].count == 0) {
            continue;
        }
        if (!has_section) {
            cs_summary_section(document, "causes", cs_doc_fixed(document, CS_T_FRONT_CAUSES),
                               cs_doc_fixed(document, CS_T_PER_YEAR));
            has_section = true;
        }
        add_causes(layout, s);
    }
}
