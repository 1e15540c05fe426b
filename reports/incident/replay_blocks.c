/* A replay as the section of a report, and on a first screen. */
#include "language/english/advice.h"
#include "language/english/common.h"
#include "language/english/replay.h"
#include "reports/incident/replay.h"
#include "reports/run/advice.h"

enum { SCREEN_ROWS = 6, SCREEN_READINGS = 4, PAGE_ROWS = 16 };

static enum cs_ink ink_of(enum cs_replay_outcome outcome)
{
    return outcome == CS_REPLAY_REPRODUCED       ? CS_INK_GOOD
           : outcome == CS_REPLAY_NOT_REPRODUCED ? CS_INK_BAD
                                                 : CS_INK_DOUBT;
}

static enum cs_ink ink_of_row(const struct cs_replay_row *row)
{
    if (row->verdict == CS_REPLAY_INSIDE || row->verdict == CS_REPLAY_NEAR) {
        return row->is_circular || row->verdict == CS_REPLAY_NEAR ? CS_INK_PLAIN : CS_INK_GOOD;
    }
    return row->verdict < CS_REPLAY_INSIDE || row->verdict == CS_REPLAY_UNCONFIRMED ? CS_INK_FAINT
           : row->verdict <= CS_REPLAY_LATER                                        ? CS_INK_DOUBT
                                                                                    : CS_INK_BAD;
}

/* How much a row matters, from 0: where the two part, and the end; what differs; what else happens
 * to nodes and roles; and last, single resources. */
enum { RANKS = 4 };

static int rank_of(const struct cs_replay_trial *trial, const struct cs_replay_row *row)
{
    if (row == trial->parting || row + 1 == trial->rows + trial->n_rows) {
        return 0;
    }
    const bool differs = row->verdict >= CS_REPLAY_EARLIER && row->verdict != CS_REPLAY_UNCONFIRMED;
    return differs ? 1 : row->type == CS_MILESTONE_RESOURCE_ONLINE ? 3 : 2;
}

/* Marks at most `*count` rows of the first `ranks`, and sets it to their number. */
static const bool *choose_rows(struct cs_arena *arena, const struct cs_replay_trial *trial,
                               int ranks, size_t *count)
{
    bool *is_chosen = CS_NEW_ARRAY(arena, bool, trial->n_rows);
    const size_t most = *count;
    *count = 0;
    for (int rank = 0; rank < ranks; rank++) {
        for (size_t i = 0; i < trial->n_rows && *count < most; i++) {
            if (rank_of(trial, &trial->rows[i]) == rank) {
                is_chosen[i] = true;
                ++*count;
            }
        }
    }
    return is_chosen;
}

static void add_milestones(const struct cs_incident_layout *layout, size_t most, int ranks)
{
    struct cs_document *document = layout->document;
    const struct cs_replay_summary *summary = layout->summary->replay;
    const struct cs_replay_trial *best = summary->replay->trials;
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_EVENT), CS_ALIGN_START, 8},
        {cs_doc_fixed(document, CS_T_REPLAY_LOGGED), CS_ALIGN_END, 0},
        {cs_doc_fixed(document, CS_T_REPLAY_SIMULATED), CS_ALIGN_START, 5},
        {cs_doc_fixed(document, CS_T_RESULT), CS_ALIGN_START, 0}};
    most = best->n_rows == most + 1 ? best->n_rows : most;
    const bool *is_chosen = choose_rows(document->arena, best, ranks, &most);
    cs_doc_table(document, nullptr, columns, CS_LEN(columns));
    bool has_circular = false;
    for (size_t i = 0; i < best->n_rows; i++) {
        const struct cs_replay_line *line = &summary->lines[i];
        if (is_chosen[i]) {
            has_circular |= line->of->is_circular;
            cs_doc_add(document, line->what, CS_INK_PLAIN, 0);
            cs_doc_add(document, line->logged, CS_INK_PLAIN, 0);
            cs_doc_add(document, line->simulated, CS_INK_PLAIN, 0);
            cs_doc_add(document, line->result, ink_of_row(line->of), 0);
        }
    }
    const char *omitted = best->n_rows <= most
                              ? nullptr
                              : CS_LOG_SAY(
                                    layout->words, CS_T_REPLAY_ROWS_MORE,
                                    {"count", cs_log_number(layout->words, best->n_rows - most)});
    cs_doc_text(document, CS_INK_FAINT, cs_log_joined(layout->words, omitted, summary->legend));
    cs_incident_add_text(document, CS_INK_DOUBT, has_circular ? summary->circular : nullptr);
}

static void add_readings(const struct cs_incident_layout *layout, size_t most)
{
    struct cs_document *document = layout->document;
    const struct cs_replay_summary *summary = layout->summary->replay;
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_REPLAY_READING), CS_ALIGN_START, 1},
        {cs_doc_fixed(document, CS_T_REPLAY_FIT), CS_ALIGN_START, 1}};
    /* A screen has the other causes only if the logs allow one; the best fits come first. */
    if (summary->replay->n_trials == 1 ||
        (most != SIZE_MAX && summary->replay->trials[0].runs_alike > 0 &&
         summary->replay->trials[1].runs_alike == 0)) {
        return;
    }
    cs_doc_gap(document);
    if (summary->replay->n_trials == 2 && most != SIZE_MAX &&
        cs_same_text(summary->choices[0].fit, summary->choices[1].fit)) {
        cs_doc_text(document, CS_INK_PLAIN,
                    CS_LOG_SAY(layout->words, CS_T_REPLAY_EQUAL_READINGS,
                               {"list", summary->choices[1].what}));
        return;
    }
    cs_doc_table(document, nullptr, columns, CS_LEN(columns));
    for (size_t i = 0; i < summary->replay->n_trials && i < most; i++) {
        cs_doc_add(document, summary->choices[i].what, CS_INK_PLAIN, 0);
        cs_doc_add(document, summary->choices[i].fit, CS_INK_PLAIN, 0);
    }
}

static bool has_remedies(const struct cs_incident_replay *replay)
{
    return replay->advice != nullptr && replay->advice->count > 0;
}

void cs_replay_add_remedies(const struct cs_incident_layout *layout)
{
    struct cs_document *document = layout->document;
    const struct cs_replay_summary *summary = layout->summary->replay;
    const struct cs_advice_list *list = summary->replay->advice;
    if (!has_remedies(summary->replay)) {
        if (summary->no_remedy != nullptr) {
            cs_doc_section(document, "recommendations", CS_T_RECOMMENDATIONS);
            cs_doc_text(document, CS_INK_PLAIN, summary->no_remedy);
        }
        return;
    }
    cs_doc_section(document, "recommendations", CS_T_REPLAY_REMEDIES);
    cs_doc_text(document, CS_INK_PLAIN, cs_doc_fixed(document, CS_T_REPLAY_REMEDIES_METHOD));
    for (size_t i = 0; i < list->count; i++) {
        const struct cs_advice *advice = &list->list[i];
        cs_doc_heading(document, advice->title);
        cs_doc_facts(document);
        cs_doc_fact(document, CS_T_ADVICE_EFFECT, advice->effect);
        cs_doc_fact(document, CS_T_ADVICE_DRAWBACK, cs_advice_drawbacks(document->arena, advice));
        if (layout->is_terminal) {
            cs_doc_advice_option(document, advice);
        }
    }
}

bool cs_replay_shows_users(const struct cs_replay_summary *summary)
{
    return summary->replay->has_functions && summary->replay->trials->runs_alike > 0;
}

void cs_replay_add_section(const struct cs_incident_layout *layout)
{
    struct cs_document *document = layout->document;
    const struct cs_replay_summary *summary = layout->summary->replay;
    cs_doc_section(document, "replay", CS_T_REPLAY);
    cs_doc_text(document, ink_of(summary->outcome), summary->headline);
    cs_incident_add_text(document, CS_INK_PLAIN, summary->sentence);
    const bool is_on_page_one = !layout->is_terminal && cs_replay_shows_users(summary);
    cs_incident_add_text(document, CS_INK_PLAIN, is_on_page_one ? nullptr : summary->steps);
    add_milestones(layout, layout->is_terminal ? CS_DOC_MOST_LINES : PAGE_ROWS,
                   layout->is_terminal ? RANKS : RANKS - 1);
    cs_incident_add_text(document, CS_INK_PLAIN, is_on_page_one ? nullptr : summary->outages);
    add_readings(layout, SIZE_MAX);
    cs_doc_heading(document, cs_doc_fixed(document, CS_T_REPLAY_ASSUMPTIONS));
    cs_doc_list(document);
    for (size_t i = 0; i < summary->n_assumptions; i++) {
        cs_doc_add(document, summary->assumptions[i], CS_INK_PLAIN, 0);
    }
}

void cs_replay_add_screen(const struct cs_incident_layout *layout)
{
    struct cs_document *document = layout->document;
    const struct cs_log_words *words = layout->words;
    const struct cs_replay_summary *summary = layout->summary->replay;
    const char *saved = layout->summary->report->scenario_file;
    cs_doc_gap(document);
    cs_doc_answer(document, ink_of(summary->outcome), summary->headline);
    cs_doc_text(document, CS_INK_PLAIN, cs_log_joined(words, summary->sentence, summary->steps));
    cs_doc_gap(document);
    add_milestones(layout, SCREEN_ROWS, RANKS - 1);
    add_readings(layout, SCREEN_READINGS);
    cs_doc_gap(document);
    cs_doc_text(document, CS_INK_PLAIN, summary->outages);
    cs_incident_add_text(document, CS_INK_PLAIN, summary->no_remedy);
    if (has_remedies(summary->replay)) {
        const struct cs_advice *best = summary->replay->advice->list;
        cs_doc_text(document, CS_INK_BOLD,
                    cs_arena_printf(words->arena, "%s: %s",
                                    cs_log_fixed(words, CS_T_REPLAY_REMEDIES), best->title));
        cs_doc_text(document, CS_INK_PLAIN, best->effect);
    }
    for (size_t i = 0; i < summary->n_decisive; i++) {
        cs_doc_text(document, CS_INK_DOUBT, summary->assumptions[i]);
    }
    cs_incident_add_text(document, CS_INK_DOUBT, layout->summary->assumed_zone);
    cs_doc_text(document, CS_INK_FAINT,
                CS_LOG_SAY(words, saved != nullptr ? CS_T_REPLAY_NEXT_SAVED : CS_T_REPLAY_NEXT,
                           {"file", saved}));
}
