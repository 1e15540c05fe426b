/* An incident on a terminal: its first screen, and all of it. */
#include "language/english/common.h"
#include "language/english/import.h"
#include "language/english/incident.h"
#include "reports/incident/replay.h"

enum { ROLES = 5, STEPS = 9, OPEN = 4 }; /* on the first screen */

static const char *headline_of(const struct cs_incident_summary *summary)
{
    return CS_LOG_SAY(
        &summary->words, CS_T_INCIDENT_NUMBERED, {"title", summary->title},
        {"number", cs_arena_printf(summary->words.arena, "%zu", summary->incident->number)});
}

/* The first cause is told above the steps. */
static const char *step_text(const struct cs_incident_layout *layout,
                             const struct cs_incident_step *step)
{
    enum { MOST_QUOTED = 60 };
    const struct cs_incident *incident = layout->summary->incident;
    const char *text = cs_incident_step_text(layout->words, step);
    return incident->n_causes > 0 && incident->causes[0] == step->line
               ? text
               : cs_log_with_quote(layout->words, text, step->line, MOST_QUOTED);
}

static void add_steps(const struct cs_incident_layout *layout)
{
    const struct cs_incident_steps *steps = cs_incident_steps_make(layout->summary, STEPS);
    cs_doc_steps(layout->document);
    for (size_t i = 0; i < steps->count; i++) {
        cs_doc_add(layout->document, cs_log_time(layout->words, steps->list[i].line->at),
                   CS_INK_PLAIN, 0);
        cs_doc_add(layout->document, step_text(layout, &steps->list[i]), CS_INK_PLAIN, 0);
    }
    cs_incident_add_text(layout->document, CS_INK_FAINT, steps->omitted);
}

static void add_labelled(const struct cs_incident_layout *layout, enum cs_ink ink,
                         enum cs_fixed_text label, const char *text)
{
    cs_doc_text(
        layout->document, ink,
        cs_arena_printf(layout->words->arena, "%s: %s", cs_log_fixed(layout->words, label), text));
}

/* The sentence below the headline and the table of roles have what is unknown about these. */
static void add_unknown(const struct cs_incident_layout *layout)
{
    const struct cs_incident_summary *summary = layout->summary;
    const char *said = cs_log_fixed(layout->words, CS_T_INCIDENT_OPEN_ROLES);
    const char *texts[CS_INCIDENT_MOST_STATEMENTS + 1];
    size_t count = 0;
    for (size_t i = 0; i < summary->n_questions; i++) {
        if (!cs_same_text(summary->unknown.list[i], said)) {
            texts[count++] = summary->unknown.list[i];
        }
    }
    size_t shown = count <= OPEN ? count : OPEN - 1;
    size_t all = summary->incident->n_questions + summary->doubts_quorum -
                 (summary->n_questions - count);
    texts[shown] = cs_log_fixed(layout->words, CS_T_INCIDENT_OPEN_USERS);
    if (shown < count) {
        texts[shown] = CS_LOG_SAY(layout->words, CS_T_IMPORT_MORE_NOTES, {"text", texts[shown]},
                                  {"count", cs_log_number(layout->words, all - shown)});
    }
    cs_doc_facts(layout->document);
    for (size_t i = 0; i <= shown; i++) {
        cs_doc_add(layout->document, i == 0 ? cs_log_fixed(layout->words, CS_T_UNKNOWN) : "",
                   CS_INK_FAINT, 0);
        cs_doc_add(layout->document, texts[i], CS_INK_PLAIN, 0);
    }
}

static void add_doubts(const struct cs_incident_layout *layout)
{
    const struct cs_incident_summary *summary = layout->summary;
    add_unknown(layout);
    cs_doc_gap(layout->document);
    if (summary->n_disagreements > 0) {
        add_labelled(layout, CS_INK_DOUBT, CS_T_INCIDENT_DISAGREE_BRIEF, summary->disagreements[0]);
    }
    cs_incident_add_text(layout->document, CS_INK_DOUBT, summary->assumed_zone);
    cs_incident_add_text(layout->document, CS_INK_DOUBT, summary->numbered);
    if (summary->n_failed > 0) {
        cs_doc_text(layout->document, CS_INK_BAD, summary->rules_text);
        cs_doc_text(layout->document, CS_INK_BAD,
                    cs_arena_printf(layout->words->arena, "%s: %s", summary->rules[0]->rule->id,
                                    cs_incident_rule_text(layout->document, summary->rules[0])));
    } else if (summary->report->is_for_judge) {
        cs_incident_add_text(layout->document, CS_INK_PLAIN, summary->rules_text);
    }
}

static void add_first_screen(const struct cs_incident_layout *layout)
{
    struct cs_document *document = layout->document;
    const struct cs_incident_summary *summary = layout->summary;
    cs_doc_answer(document, CS_INK_BOLD, headline_of(summary));
    cs_doc_text(document, CS_INK_PLAIN, summary->sentence);
    if (summary->replay != nullptr) {
        cs_replay_add_screen(layout);
        return;
    }
    if (summary->n_causes > 0) {
        add_labelled(layout, CS_INK_PLAIN, CS_T_INCIDENT_CAUSE,
                     cs_log_cause(layout->words, summary->incident->causes[0]));
    }
    cs_doc_gap(document);
    add_steps(layout);
    cs_doc_gap(document);
    if (summary->n_rows > 0) {
        cs_incident_add_roles(layout, ROLES);
        cs_doc_gap(document);
    }
    add_doubts(layout);
    cs_doc_text(document, CS_INK_FAINT,
                cs_doc_fixed(document, summary->report->is_written || summary->report->is_for_judge
                                           ? CS_T_INCIDENT_NEXT
                                           : CS_T_INCIDENT_NEXT_REPORT));
}

static void add_details(const struct cs_incident_layout *layout)
{
    struct cs_document *document = layout->document;
    const struct cs_incident_summary *summary = layout->summary;
    cs_doc_headline(document, CS_INK_BOLD, headline_of(summary), summary->sentence);
    cs_doc_section(document, "answer", CS_T_LEAD_ROLES);
    cs_incident_add_roles(layout, CS_INCIDENT_MOST_ROLES);
    cs_incident_add_text(document, CS_INK_PLAIN, summary->roles);
    cs_incident_add_causes(layout);
    cs_incident_add_steps(layout);
    cs_incident_add_disagreements(layout);
    if (summary->replay != nullptr) {
        cs_replay_add_section(layout);
        cs_replay_add_remedies(layout);
    }
    cs_incident_add_certainty(layout);
    cs_incident_add_limits(layout);
    cs_incident_add_appendix(layout);
}

void cs_incident_print(struct cs_paper *paper, const struct cs_incident_report *report,
                       bool details)
{
    struct cs_arena *arena = cs_arena_new(CS_INCIDENT_MEMORY);
    const struct cs_incident_layout layout = cs_incident_layout_new(
        cs_incident_summary_make(arena, report), true);
    (details ? add_details : add_first_screen)(&layout);
    cs_document_print(paper, layout.document);
    cs_arena_free(arena);
}
