/* The sections of an incident's report in which things are looked up. */
#include <string.h>

#include "language/english/common.h"
#include "language/english/incident.h"
#include "language/english/incident_records.h"
#include "language/english/report.h"
#include "reports/incident/layout.h"

enum { ON_PAPER = 80 }; /* rows of a long table; a page has further ones folded */

static struct cs_column column(const struct cs_document *document, enum cs_fixed_text title,
                               unsigned weight)
{
    return (struct cs_column){cs_doc_fixed(document, title), CS_ALIGN_START, weight};
}

/* ---- Records ---- */

static const char *writer_text(const struct cs_log_words *words, const struct cs_log_line *line)
{
    if (line->node_basis == CS_NODE_DERIVED) {
        return CS_LOG_SAY(words, CS_T_INCIDENT_IS_DERIVED, {"what", line->node});
    }
    if (line->node != nullptr || line->process == 0) {
        return line->node != nullptr ? line->node : cs_log_fixed(words, CS_T_IS_UNKNOWN);
    }
    return CS_LOG_SAY(
        words, CS_T_INCIDENT_PROCESS,
        {"process", cs_arena_printf(words->arena, "%08lx", (unsigned long)line->process)});
}

static void begin_records(const struct cs_incident_layout *layout, const char *caption,
                          bool of_events)
{
    struct cs_document *document = layout->document;
    const struct cs_column columns[] = {
        column(document, CS_T_TIME, 0), column(document, CS_T_NODE, 2),
        column(document, CS_T_INCIDENT_FILE_AND_LINE, 4),
        column(document, of_events ? CS_T_MEANING : CS_T_INCIDENT_ORIGINAL, 10),
        column(document, CS_T_EVENT_ID, 0)};
    cs_doc_table(document, caption, columns, CS_LEN(columns) - !of_events);
}

static void add_record(const struct cs_incident_layout *layout, const struct cs_log_line *line,
                       bool is_key, bool of_events)
{
    struct cs_document *document = layout->document;
    const struct cs_log_words *words = layout->words;
    cs_doc_add(document, cs_log_exact_time(words, line->at), is_key ? CS_INK_BOLD : CS_INK_FAINT,
               0);
    cs_doc_add(document, writer_text(words, line), CS_INK_PLAIN, 0);
    cs_doc_add(document, cs_log_source(words, line), CS_INK_FAINT, 0);
    cs_doc_add(document, of_events ? cs_log_sentence(words, line) : line->message->text,
               CS_INK_PLAIN, 0);
    if (of_events) {
        cs_doc_add(document, cs_arena_printf(words->arena, "%d", line->message->event_id),
                   CS_INK_BOLD, 0);
    }
}

/* One line of a file can say several things. It is listed once: as a key record if it is one. */
static bool is_listed_elsewhere(const struct cs_incident *incident, size_t place)
{
    enum { NEAR = 8 };
    const struct cs_log_line *line = &incident->lines[place];
    for (size_t i = place > NEAR ? place - NEAR : 0; i <= place + NEAR && i < incident->n_lines;
         i++) {
        bool is_twin = incident->lines[i].file == line->file &&
                       incident->lines[i].line == line->line;
        if (is_twin &&
            (incident->is_key[i] == incident->is_key[place] ? i < place : incident->is_key[i])) {
            return true;
        }
    }
    return false;
}

static bool is_listed(const struct cs_incident *incident, size_t place, bool of_events)
{
    return of_events ? incident->lines[place].message->event_id != 0
                     : !is_listed_elsewhere(incident, place);
}

static size_t count_listed(const struct cs_incident *incident, bool of_events)
{
    size_t count = 0;
    for (size_t i = 0; i < incident->n_lines; i++) {
        count += is_listed(incident, i, of_events);
    }
    return count;
}

/* The `count` records of the incident, or those that are Windows events. */
static void add_records(const struct cs_incident_layout *layout, size_t count, bool of_events)
{
    const struct cs_incident *incident = layout->summary->incident;
    const struct cs_log_words *words = layout->words;
    size_t most = count < CS_DOC_MOST_LINES ? count : CS_DOC_MOST_LINES;
    size_t first = layout->is_terminal ? most : ON_PAPER;
    size_t shown = 0;
    if (count > first) {
        cs_doc_text(layout->document, CS_INK_DOUBT,
                    CS_LOG_SAY(words, CS_T_INCIDENT_RECORDS_CUT,
                               {"shown", cs_log_number(words, first)},
                               {"count", cs_log_number(words, count)}));
    }
    begin_records(layout, nullptr, of_events);
    for (size_t i = 0; i < incident->n_lines && shown < most; i++) {
        if (!is_listed(incident, i, of_events)) {
            continue;
        }
        if (shown++ == first) {
            begin_records(layout,
                          CS_LOG_SAY(words, CS_T_INCIDENT_RECORDS_AFTER,
                                     {"count", cs_log_number(words, most - first)}),
                          of_events);
            cs_doc_set_depth(layout->document, CS_DEPTH_SCREEN);
        }
        add_record(layout, &incident->lines[i], incident->is_key[i] && !of_events, of_events);
    }
    (void)cs_doc_drop_if_empty(layout->document);
}

static void add_happened(const struct cs_incident_layout *layout)
{
    struct cs_document *document = layout->document;
    const struct cs_incident *incident = layout->summary->incident;
    cs_doc_section(document, "happened", CS_T_HAPPENED);
    cs_doc_set_more(document, layout->summary->when);
    cs_doc_text(document, CS_INK_PLAIN, cs_doc_fixed(document, CS_T_INCIDENT_RECORDS_INTRO));
    add_records(layout, count_listed(incident, false), false);
    begin_records(layout, cs_doc_fixed(document, CS_T_INCIDENT_CONTEXT), false);
    size_t first = incident->n_context > ON_PAPER ? incident->n_context - ON_PAPER : 0;
    for (size_t i = first; i < incident->n_context; i++) {
        add_record(layout, incident->context[i], false, false);
    }
    (void)cs_doc_drop_if_empty(document);
    if (first > 0) {
        cs_doc_text(document, CS_INK_FAINT,
                    CS_LOG_SAY(layout->words, CS_T_INCIDENT_LIST_MORE,
                               {"count", cs_log_number(layout->words, first)}));
    }
}

static void add_events(const struct cs_incident_layout *layout)
{
    struct cs_document *document = layout->document;
    size_t count = count_listed(layout->summary->incident, true);
    cs_doc_section(document, "events", CS_T_WINDOWS_EVENTS);
    cs_doc_text(document, CS_INK_PLAIN,
                cs_doc_fixed(document,
                             count == 0 ? CS_T_INCIDENT_EVENTS_NONE : CS_T_INCIDENT_EVENTS_INTRO));
    add_records(layout, count, true);
}

/* ---- Rules ---- */

const char *cs_incident_rule_text(const struct cs_document *document,
                                  const struct cs_rule_verdict *rule)
{
    return rule->sentence == nullptr
               ? rule->rule->title
               : cs_arena_printf(document->arena, "%s: %s", rule->rule->title,
                                 cs_doc_without_types(document, rule->sentence));
}

void cs_incident_add_rules(const struct cs_incident_layout *layout)
{
    struct cs_document *document = layout->document;
    const struct cs_incident_summary *summary = layout->summary;
    const struct cs_column columns[] = {column(document, CS_T_VERDICT, 0),
                                        column(document, CS_T_RULE, 0),
                                        column(document, CS_T_OUTCOME, 1)};
    cs_doc_section(document, "verdicts", CS_T_INCIDENT_RULES);
    cs_doc_text(document, CS_INK_PLAIN, summary->rules_text);
    cs_doc_table(document, nullptr, columns, CS_LEN(columns));
    for (size_t i = 0; i < summary->n_rules; i++) {
        cs_doc_add_verdict(document, summary->rules[i]->verdict, 0);
        cs_doc_add(document, summary->rules[i]->rule->id, CS_INK_PLAIN, 0);
        cs_doc_add(document, cs_incident_rule_text(document, summary->rules[i]), CS_INK_PLAIN, 0);
    }
    (void)cs_doc_drop_if_empty(document);
}

/* ---- Files ---- */

static void add_omitted(struct cs_document *document, const struct cs_log_words *words,
                        size_t count)
{
    if (count > CS_DOC_MOST_LINES) {
        cs_doc_text(document, CS_INK_FAINT,
                    CS_LOG_SAY(words, CS_T_INCIDENT_LIST_MORE,
                               {"count", cs_log_number(words, count - CS_DOC_MOST_LINES)}));
    }
}

void cs_log_add_files(struct cs_document *document, const struct cs_log_words *words)
{
    const struct cs_column columns[] = {
        column(document, CS_T_INCIDENT_FILE, 4), column(document, CS_T_INCIDENT_COVERED, 4),
        column(document, CS_T_INCIDENT_OFFSET, 3), column(document, CS_T_INCIDENT_COUNTS, 3)};
    size_t count = 0;
    cs_doc_table(document, nullptr, columns, CS_LEN(columns));
    for (size_t i = 0; i < words->evidence->n_files; i++) {
        const struct cs_log_file *file = &words->evidence->files[i];
        if (cs_log_file_is_dated(file) && count++ < CS_DOC_MOST_LINES) {
            cs_doc_add(document, cs_log_file_name(words, i), CS_INK_PLAIN, 0);
            cs_doc_add(document, cs_log_period_text(words, file->first, file->last), CS_INK_PLAIN,
                       0);
            cs_doc_add(document, cs_log_offset_text(words, file), CS_INK_PLAIN, 0);
            cs_doc_add(document, cs_log_counts_text(words, file), CS_INK_PLAIN, 0);
        }
    }
    (void)cs_doc_drop_if_empty(document);
    add_omitted(document, words, count);
}

static void add_periods(const struct cs_incident_layout *layout)
{
    struct cs_document *document = layout->document;
    const struct cs_log_evidence *evidence = layout->words->evidence;
    const struct cs_column columns[] = {column(document, CS_T_NODE, 2),
                                        column(document, CS_T_INCIDENT_LOG, 2),
                                        column(document, CS_T_INCIDENT_COVERED, 4)};
    cs_doc_table(document, cs_doc_fixed(document, CS_T_INCIDENT_COVERED_BY_NODE), columns,
                 CS_LEN(columns));
    for (size_t i = 0; i < evidence->n_periods && i < CS_DOC_MOST_LINES; i++) {
        const struct cs_log_period *period = &evidence->periods[i];
        enum cs_fixed_text log = period->format == CS_FORMAT_CLUSTER_LOG ? CS_T_INCIDENT_LOG_CLUSTER
                                 : period->format == CS_FORMAT_ERRORLOG  ? CS_T_INCIDENT_LOG_SQL
                                                                         : CS_T_WINDOWS_EVENTS;
        cs_doc_add(document,
                   period->node != nullptr ? period->node : cs_doc_fixed(document, CS_T_IS_UNKNOWN),
                   CS_INK_PLAIN, 0);
        cs_doc_add(document, cs_doc_fixed(document, log), CS_INK_PLAIN, 0);
        cs_doc_add(document, cs_log_period_text(layout->words, period->first, period->last),
                   CS_INK_PLAIN, 0);
    }
    (void)cs_doc_drop_if_empty(document);
    add_omitted(document, layout->words, evidence->n_periods);
}

/* Of the logs that were read in part; files of other formats have no bearing on the incident. */
static void add_problems(const struct cs_incident_layout *layout)
{
    const struct cs_log_evidence *evidence = layout->words->evidence;
    size_t count = 0;
    cs_doc_list(layout->document);
    for (size_t i = 0; i < evidence->n_files; i++) {
        const struct cs_log_file *file = &evidence->files[i];
        if (file->problem != nullptr && cs_log_file_is_dated(file) && count++ < CS_DOC_MOST_LINES) {
            cs_doc_add(layout->document,
                       CS_LOG_SAY(layout->words, CS_T_INCIDENT_FILE_PROBLEM,
                                  {"file", cs_log_file_name(layout->words, i)},
                                  {"problem", file->problem}),
                       CS_INK_DOUBT, 0);
        }
    }
    (void)cs_doc_drop_if_empty(layout->document);
    add_omitted(layout->document, layout->words, count);
}

void cs_incident_add_appendix(const struct cs_incident_layout *layout)
{
    struct cs_document *document = layout->document;
    if (layout->summary->n_rows > CS_INCIDENT_MOST_ROLES) {
        cs_doc_section(document, "outages", CS_T_OUTAGES);
        cs_incident_add_roles(layout, layout->is_terminal ? CS_DOC_MOST_LINES : ON_PAPER);
    }
    add_happened(layout);
    add_events(layout);
    if (layout->summary->rules_text != nullptr) {
        cs_incident_add_rules(layout);
    }
    cs_doc_section(document, "files", CS_T_INCIDENT_FILES);
    cs_doc_set_more(document, layout->summary->zone);
    cs_log_add_files(document, layout->words);
    add_problems(layout);
    add_periods(layout);
}

/* ---- Terms ---- */

static bool is_used(const struct cs_document *document, const char *term)
{
    for (size_t i = 0; i < document->count; i++) {
        for (size_t j = 0; j < document->blocks[i].n_words; j++) {
            if (strstr(document->blocks[i].words[j].text, term) != nullptr) {
                return true;
            }
        }
    }
    return false;
}

void cs_incident_add_terms(const struct cs_incident_layout *layout)
{
    static const enum cs_fixed_text terms[][2] = {
        {CS_T_INCIDENT_TERM_RECORD, CS_T_INCIDENT_TERM_RECORD_IS},
        {CS_T_INCIDENT_TERM_OUT, CS_T_INCIDENT_TERM_OUT_IS},
        {CS_T_INCIDENT_TERM_QUORUM, CS_T_INCIDENT_TERM_QUORUM_IS},
        {CS_T_INCIDENT_TERM_HEARTBEAT, CS_T_INCIDENT_TERM_HEARTBEAT_IS},
        {CS_T_INCIDENT_TERM_MEMBERS, CS_T_INCIDENT_TERM_MEMBERS_IS},
        {CS_T_INCIDENT_TERM_WITNESS, CS_T_INCIDENT_TERM_WITNESS_IS},
        {CS_T_INCIDENT_TERM_CORE, CS_T_INCIDENT_TERM_CORE_IS},
        {CS_T_INCIDENT_TERM_REPLICA, CS_T_INCIDENT_TERM_REPLICA_IS},
        {CS_T_INCIDENT_TERM_RHS, CS_T_INCIDENT_TERM_RHS_IS}};
    struct cs_document *document = layout->document;
    bool used[CS_LEN(terms)];
    for (size_t i = 0; i < CS_LEN(terms); i++) {
        used[i] = is_used(document, cs_doc_fixed(document, terms[i][0]));
    }
    cs_doc_section(document, "terms", CS_T_INCIDENT_TERMS);
    cs_doc_facts(document);
    cs_doc_fact(document, CS_T_TERM_ROLE, cs_doc_fixed(document, CS_T_TERM_ROLE_IS));
    for (size_t i = 0; i < CS_LEN(terms); i++) {
        cs_doc_fact(document, terms[i][0], used[i] ? cs_doc_fixed(document, terms[i][1]) : nullptr);
    }
}
