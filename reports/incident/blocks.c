/* The blocks of an incident's first pages, which the terminal shares. */
#include <string.h>

#include "language/english/common.h"
#include "language/english/incident.h"
#include "language/english/incident_records.h"
#include "language/english/report.h"
#include "reports/incident/layout.h"

struct cs_incident_layout cs_incident_layout_new(const struct cs_incident_summary *summary,
                                                 bool is_terminal)
{
    struct cs_document *document = CS_NEW(summary->words.arena, struct cs_document);
    document->arena = summary->words.arena;
    document->cover = summary->cover;
    document->title = is_terminal ? nullptr : summary->name;
    return (struct cs_incident_layout){document, summary, &summary->words, is_terminal};
}

void cs_incident_add_text(struct cs_document *document, enum cs_ink ink, const char *text)
{
    if (text != nullptr) {
        cs_doc_text(document, ink, text);
    }
}

void cs_incident_add_roles(const struct cs_incident_layout *layout, size_t most)
{
    struct cs_document *document = layout->document;
    const struct cs_incident_summary *summary = layout->summary;
    const struct cs_column columns[] = {
        {cs_doc_fixed(document,
                      cs_incident_is_about_services(summary->incident) ? CS_T_SERVICE : CS_T_ROLE),
         CS_ALIGN_START, 4},
        {cs_doc_fixed(document, CS_T_INCIDENT_BEGIN), CS_ALIGN_START, 5},
        {cs_doc_fixed(document, CS_T_INCIDENT_END), CS_ALIGN_START, 5},
        {cs_doc_fixed(document, CS_T_INTERRUPTION), CS_ALIGN_START, 5},
        {cs_doc_fixed(document, CS_T_NODE), CS_ALIGN_START, 4}};
    size_t shown = summary->n_rows < most ? summary->n_rows : most;
    bool has_owners = most >= CS_INCIDENT_MOST_ROLES; /* a first screen has no room for them */
    cs_doc_table(document, nullptr, columns, CS_LEN(columns) - !has_owners);
    const bool *is_chosen = cs_incident_choose_rows(summary, shown);
    for (size_t i = 0; i < summary->n_rows; i++) {
        const struct cs_interruption_row *row = &summary->rows[i];
        if (!is_chosen[row->of - summary->incident->interruptions]) {
            continue;
        }
        cs_doc_add(document, row->label, CS_INK_PLAIN, 0);
        cs_doc_add(document, row->begin, CS_INK_PLAIN, 0);
        cs_doc_add(document, row->end, CS_INK_PLAIN, 0);
        cs_doc_add(document, row->length,
                   row->of->purpose == CS_ROLE_FOR_USERS ? CS_INK_BOLD : CS_INK_PLAIN, 0);
        if (has_owners) {
            cs_doc_add(document, row->owners, CS_INK_PLAIN, 0);
        }
    }
    (void)cs_doc_drop_if_empty(document);
    size_t omitted = summary->incident->n_interruptions - shown;
    if (omitted > 0) {
        cs_doc_text(
            document, CS_INK_PLAIN,
            CS_LOG_SAY(layout->words,
                       omitted == 1 ? CS_T_INCIDENT_ROLES_ONE_MORE : CS_T_INCIDENT_ROLES_MORE,
                       {"count", cs_log_number(layout->words, omitted)}));
    }
}

/* Its node, file and line. "NODE1_cluster.log" and "NODE1.ERRORLOG" name their node. */
static const char *source_of(const struct cs_incident_layout *layout,
                             const struct cs_log_line *line)
{
    const struct cs_log_words *words = layout->words;
    const char *node = line->node != nullptr ? line->node
                                             : cs_log_fixed(words, CS_T_INCIDENT_NO_WRITER);
    const char *source = cs_log_source(words, line);
    const char *blank = strrchr(source, ' ');
    if (!layout->is_terminal && blank != nullptr) { /* the number stays with "line" */
        source = cs_arena_printf(words->arena, "%.*s" CS_BOUND_BLANK "%s", (int)(blank - source),
                                 source, blank + 1);
    }
    size_t length = strlen(node);
    if (strncmp(source, node, length) == 0 && (source[length] == '_' || source[length] == '.')) {
        return source;
    }
    return CS_LOG_SAY(words, CS_T_INCIDENT_WRITTEN_BY, {"node", node}, {"source", source});
}

/* Records with their times, meanings and original texts. */
static void add_quotes(const struct cs_incident_layout *layout,
                       const struct cs_log_line *const *lines, size_t count)
{
    struct cs_document *document = layout->document;
    const struct cs_log_words *words = layout->words;
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_TIME), CS_ALIGN_START, 0},
        {cs_doc_fixed(document, CS_T_INCIDENT_MEANING_AND_TEXT), CS_ALIGN_START, 5},
        {cs_doc_fixed(document, CS_T_SOURCE), CS_ALIGN_START, 2}};
    cs_doc_table(document, nullptr, columns, CS_LEN(columns));
    for (size_t i = 0; i < count; i++) {
        cs_doc_add(document, cs_log_exact_time(words, lines[i]->at), CS_INK_PLAIN, 0);
        cs_doc_add(document,
                   lines[i]->message->text[0] == '\0'
                       ? cs_log_sentence(words, lines[i])
                       : CS_LOG_SAY(words, CS_T_INCIDENT_WITH_TEXT,
                                    {"what", cs_log_sentence(words, lines[i])},
                                    {"quote", cs_log_quote(words, lines[i])}),
                   CS_INK_PLAIN, 0);
        cs_doc_add(document, source_of(layout, lines[i]), CS_INK_FAINT, 0);
    }
    (void)cs_doc_drop_if_empty(document);
}

void cs_incident_add_causes(const struct cs_incident_layout *layout)
{
    const struct cs_incident_summary *summary = layout->summary;
    cs_doc_section(layout->document, "cause", CS_T_INCIDENT_CAUSE);
    add_quotes(layout, summary->incident->causes, summary->n_causes);
    cs_incident_add_text(layout->document, summary->n_causes == 0 ? CS_INK_PLAIN : CS_INK_FAINT,
                         summary->cause_note);
}

/* "Reported a problem" says little: the step quotes it, unless the causes do. */
static const char *step_text(const struct cs_incident_layout *layout,
                             const struct cs_incident_step *step)
{
    const char *text = cs_incident_step_text(layout->words, step);
    bool needs_quote = cs_log_is_vague(step->line->message) &&
                       cs_same_text(step->line->message->text, step->last->message->text);
    for (size_t i = 0; i < layout->summary->n_causes; i++) {
        needs_quote = needs_quote && layout->summary->incident->causes[i] != step->line;
    }
    return needs_quote ? cs_arena_printf(layout->words->arena, "%s: %s", text,
                                         cs_log_quote(layout->words, step->line))
                       : text;
}

void cs_incident_add_steps(const struct cs_incident_layout *layout)
{
    struct cs_document *document = layout->document;
    const struct cs_log_words *words = layout->words;
    const struct cs_incident_steps *steps = cs_incident_steps_make(layout->summary,
                                                                   CS_INCIDENT_MOST_STEPS);
    const struct cs_column columns[] = {{cs_doc_fixed(document, CS_T_TIME), CS_ALIGN_START, 0},
                                        {cs_doc_fixed(document, CS_T_EVENT), CS_ALIGN_START, 5},
                                        {cs_doc_fixed(document, CS_T_SOURCE), CS_ALIGN_START, 3}};
    cs_doc_section(document, "steps", CS_T_WHAT_HAPPENED);
    cs_doc_set_more(document, layout->summary->when);
    cs_doc_table(document, nullptr, columns, CS_LEN(columns));
    for (size_t i = 0; i < steps->count; i++) {
        const struct cs_incident_step *step = &steps->list[i];
        cs_doc_add(document, cs_log_exact_time(words, step->line->at), CS_INK_PLAIN, 0);
        cs_doc_add(document, step_text(layout, step),
                   step->line == layout->summary->incident->main ? CS_INK_BOLD : CS_INK_PLAIN, 0);
        cs_doc_add(document, source_of(layout, step->line), CS_INK_FAINT, 0);
    }
    (void)cs_doc_drop_if_empty(document);
    cs_incident_add_text(document, CS_INK_FAINT, steps->omitted);
}

void cs_incident_add_disagreements(const struct cs_incident_layout *layout)
{
    const struct cs_incident_summary *summary = layout->summary;
    size_t omitted = summary->incident->n_disagreements - summary->n_disagreements;
    if (summary->n_disagreements > 0) {
        cs_doc_section(layout->document, "disagreements", CS_T_INCIDENT_DISAGREE);
    }
    for (size_t i = 0; i < summary->n_disagreements; i++) {
        const struct cs_disagreement *of = &summary->incident->disagreements[i];
        const struct cs_log_line *const views[] = {of->one, of->other};
        cs_doc_text(layout->document, CS_INK_PLAIN, summary->disagreements[i]);
        add_quotes(layout, views, CS_LEN(views));
    }
    if (omitted > 0) {
        cs_doc_text(layout->document, CS_INK_FAINT,
                    CS_LOG_SAY(layout->words, CS_T_INCIDENT_LIST_MORE,
                               {"count", cs_log_number(layout->words, omitted)}));
    }
}

static void add_list(struct cs_document *document, const struct cs_incident_statements *statements)
{
    cs_doc_list(document);
    for (size_t i = 0; i < statements->count; i++) {
        cs_doc_add(document, statements->list[i], CS_INK_PLAIN, 0);
    }
}

static void add_statements(struct cs_document *document, enum cs_fixed_text title,
                           enum cs_fixed_text meaning,
                           const struct cs_incident_statements *statements)
{
    if (statements->count > 0) {
        cs_doc_heading(document, cs_doc_fixed(document, title));
        cs_doc_set_more(document, cs_doc_fixed(document, meaning));
        add_list(document, statements);
    }
}

void cs_incident_add_certainty(const struct cs_incident_layout *layout)
{
    struct cs_document *document = layout->document;
    const struct cs_incident_summary *summary = layout->summary;
    cs_doc_section(document, "evidence", CS_T_INCIDENT_EVIDENCE);
    if (layout->is_terminal || cs_has_appendix(summary->cover)) { /* it repeats the timeline */
        add_statements(document, CS_T_INCIDENT_SEEN, CS_T_INCIDENT_SEEN_IS, &summary->seen);
    }
    add_statements(document, CS_T_INCIDENT_DERIVED, CS_T_INCIDENT_DERIVED_IS, &summary->derived);
    add_statements(document, CS_T_UNKNOWN, CS_T_INCIDENT_OPEN_IS, &summary->unknown);
}

void cs_incident_add_limits(const struct cs_incident_layout *layout)
{
    cs_doc_section(layout->document, "limits", CS_T_LIMITATIONS);
    add_list(layout->document, &layout->summary->limits);
}
