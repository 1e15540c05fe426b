/* What was seen of an incident, what is derived, what is unknown, and the limits of all that. */
#include <string.h>

#include "language/english/incident.h"
#include "language/english/incident_records.h"
#include "reports/incident/clock.h"
#include "reports/incident/replay.h"
#include "reports/incident/summary.h"

/* Whether another statement fits; if not, that is noted. */
static bool has_room(struct cs_incident_statements *statements)
{
    bool fits = statements->count < CS_INCIDENT_MOST_STATEMENTS;
    statements->is_cut = statements->is_cut || !fits;
    return fits;
}

static void add(struct cs_incident_statements *statements, const char *text)
{
    if (!cs_is_one_of(text, statements->list, statements->count) && has_room(statements)) {
        statements->list[statements->count++] = text;
    }
}

/* A statement that rests on a record. `name` may be NULL. */
static void add_cited(const struct cs_log_words *words, struct cs_incident_statements *statements,
                      enum cs_fixed_text text, const char *name, const struct cs_log_line *line)
{
    add(statements,
        CS_LOG_SAY(words, text, {"name", name}, {"time", cs_log_exact_time(words, line->at)},
                   {"what", cs_log_sentence(words, line)}, {"source", cs_log_source(words, line)}));
}

/* What can be said of an interruption. Those that rest on the same record share a sentence. */
enum aspect { FIRST_SIGN, BEGIN, END, CLOCKS, ASPECTS };

struct claim {
    const struct cs_log_line *line; /* NULL: there is nothing to say */
    enum cs_certainty certainty;
    const struct cs_log_place *back; /* of an unknown end */
};

static struct claim claim_of(const struct cs_incident_summary *summary, size_t row,
                             enum aspect aspect)
{
    const struct cs_interruption *of = summary->rows[row].of;
    if (aspect == BEGIN || aspect == END) {
        const struct cs_interruption_bound *bound = aspect == BEGIN ? &of->begin : &of->end;
        return (struct claim){bound->line, bound->certainty, aspect == END ? of->back : nullptr};
    }
    if (aspect == FIRST_SIGN) {
        return (struct claim){of->first_sign, CS_CERTAINTY_DERIVED, nullptr};
    }
    bool matters = of->has_two_clocks && of->begin.line != of->end.line;
    return (struct claim){matters ? summary->incident->main : nullptr, CS_CERTAINTY_DERIVED,
                          nullptr};
}

static void add_return(struct cs_incident_summary *summary, const char *name,
                       const struct claim *claim)
{
    const struct cs_log_words *words = &summary->words;
    add(&summary->unknown, CS_LOG_SAY(words, CS_T_INCIDENT_OPEN_END_BACK, {"name", name},
                                      {"time", cs_log_exact_time(words, claim->line->at)},
                                      {"source", cs_log_source(words, claim->line)},
                                      {"back", cs_log_exact_time(words, claim->back->at)},
                                      {"proof", cs_log_place_text(words, claim->back)}));
}

static void add_claims(struct cs_incident_summary *summary, enum aspect aspect)
{
    static const enum cs_fixed_text texts[ASPECTS][3] = {
        [FIRST_SIGN][CS_CERTAINTY_DERIVED] = CS_T_INCIDENT_DERIVED_SIGN,
        [BEGIN] = {CS_T_INCIDENT_SEEN_BEGIN, CS_T_INCIDENT_DERIVED_BEGIN, CS_T_INCIDENT_OPEN_BEGIN},
        [END] = {CS_T_INCIDENT_SEEN_END, CS_T_INCIDENT_DERIVED_END, CS_T_INCIDENT_OPEN_END},
        [CLOCKS][CS_CERTAINTY_DERIVED] = CS_T_INCIDENT_DERIVED_CLOCKS};
    struct cs_incident_statements *const lists[] = {&summary->seen, &summary->derived,
                                                    &summary->unknown};
    bool *is_told = CS_NEW_ARRAY(summary->words.arena, bool, summary->n_rows + 1);
    for (size_t i = 0; i < summary->n_rows; i++) {
        const struct claim claim = claim_of(summary, i, aspect);
        struct cs_log_names names = {0};
        if (is_told[i] || claim.line == nullptr || !has_room(lists[claim.certainty])) {
            continue;
        }
        for (size_t j = i; j < summary->n_rows; j++) {
            const struct claim other = claim_of(summary, j, aspect);
            if (other.line == claim.line && other.certainty == claim.certainty &&
                other.back == claim.back) {
                cs_log_names_add(&names, summary->rows[j].label);
                is_told[j] = true;
            }
        }
        if (claim.back != nullptr) {
            add_return(summary, cs_log_names_text(&summary->words, &names), &claim);
            continue;
        }
        add_cited(&summary->words, lists[claim.certainty], texts[aspect][claim.certainty],
                  cs_log_names_text(&summary->words, &names), claim.line);
    }
}

static bool has_known_writer(const struct cs_incident *incident)
{
    for (size_t i = 0; i < incident->n_lines; i++) {
        if (incident->lines[i].node != nullptr) {
            return true;
        }
    }
    return false;
}

static void add_questions(struct cs_incident_summary *summary)
{
    static const enum cs_fixed_text texts[] = {[CS_OPEN_CAUSE] = CS_T_INCIDENT_OPEN_CAUSE,
                                               [CS_OPEN_WHY_LOST] = CS_T_INCIDENT_OPEN_WHY_LOST,
                                               [CS_OPEN_ROLES] = CS_T_INCIDENT_OPEN_ROLES,
                                               [CS_OPEN_NO_LOG] = CS_T_INCIDENT_OPEN_NO_LOG,
                                               [CS_OPEN_WRITER] = CS_T_INCIDENT_OPEN_WRITER,
                                               [CS_OPEN_RETURN] = CS_T_INCIDENT_OPEN_RETURN,
                                               [CS_OPEN_OTHER_SIDE] = CS_T_INCIDENT_OPEN_OTHER_SIDE,
                                               [CS_OPEN_ELSEWHERE] = CS_T_INCIDENT_OPEN_ELSEWHERE};
    const struct cs_log_words *words = &summary->words;
    const struct cs_incident *incident = summary->incident;
    for (size_t i = 0; i < incident->n_questions; i++) {
        const struct cs_open_question *question = &incident->questions[i];
        CS_ASSERT((size_t)question->type < CS_LEN(texts));
        enum cs_fixed_text text = texts[question->type];
        if (question->type == CS_OPEN_WHY_LOST && summary->report->replay != nullptr &&
            summary->report->replay->n_trials > 1) {
            text = CS_T_INCIDENT_OPEN_WHY_LOST_REPLAYED;
        }
        if (question->type == CS_OPEN_ROLES && incident->n_interruptions > 0) {
            text = CS_T_INCIDENT_OPEN_MORE_ROLES;
        } else if (question->type == CS_OPEN_WRITER && !has_known_writer(incident)) {
            text = CS_T_INCIDENT_OPEN_WRITERS;
        }
        if (has_room(&summary->unknown)) {
            add(&summary->unknown,
                CS_LOG_SAY(words, text,
                           {"subject", question->subject != nullptr
                                           ? question->subject
                                           : cs_log_fixed(words, CS_T_INCIDENT_SOME_NODE_INSIDE)}));
        }
    }
}

/* Whether only SQL Server says that quorum was lost. */
static bool doubts_quorum(const struct cs_incident *incident)
{
    for (size_t i = 0; incident->type != CS_INCIDENT_QUORUM_LOST && i < incident->n_lines; i++) {
        if (cs_log_is_sql_quorum(incident->lines[i].message)) {
            return true;
        }
    }
    return false;
}

static void add_writers(struct cs_incident_summary *summary)
{
    size_t count = 0;
    for (size_t i = 0; i < summary->incident->n_lines; i++) {
        count += summary->incident->lines[i].node_basis == CS_NODE_DERIVED;
    }
    if (count > 0) {
        add(&summary->derived, CS_LOG_SAY(&summary->words, CS_T_INCIDENT_DERIVED_WRITER,
                                          {"count", cs_log_number(&summary->words, count)}));
    }
}

static void add_numbered(struct cs_incident_summary *summary)
{
    struct cs_log_names names = {0};
    for (size_t i = 0; i < summary->incident->n_lines; i++) {
        const struct cs_log_line *line = &summary->incident->lines[i];
        const char *const parts[] = {line->node, line->message->subject, line->message->to};
        for (size_t j = 0; j < CS_LEN(parts); j++) {
            if (parts[j] != nullptr && cs_log_is_numbered(parts[j])) {
                cs_log_names_add(&names, parts[j]);
            }
        }
    }
    if (names.count > 0) {
        summary->numbered = CS_LOG_SAY(&summary->words, CS_T_INCIDENT_LIMIT_NUMBERED,
                                       {"node", cs_log_names_text(&summary->words, &names)});
        add(&summary->limits, summary->numbered);
    }
}

static void add_limits(struct cs_incident_summary *summary)
{
    const struct cs_log_words *words = &summary->words;
    const struct cs_log_file total = cs_log_totals(words->evidence);
    struct cs_log_names assumed = {0};
    int offset = 0;
    cs_time resolution = 0;
    for (size_t i = 0; i < summary->incident->n_lines; i++) {
        size_t place = summary->incident->lines[i].file;
        const struct cs_log_file *file = &words->evidence->files[place];
        resolution = file->resolution > resolution ? file->resolution : resolution;
        if (file->offset_basis == CS_OFFSET_ASSUMED) {
            cs_log_names_add(&assumed, cs_log_file_name(words, place));
            offset = file->offset_minutes;
        }
    }
    add(&summary->limits, cs_log_fixed(words, cs_incident_is_about_services(summary->incident)
                                                  ? CS_T_INCIDENT_LIMIT_SERVICES
                                                  : CS_T_INCIDENT_LIMIT_USERS));
    add(&summary->limits, cs_log_fixed(words, CS_T_INCIDENT_LIMIT_CLOCKS));
    if (assumed.count > 0) {
        summary->assumed_zone = CS_LOG_SAY(words, CS_T_INCIDENT_LIMIT_ASSUMED,
                                           {"files", cs_log_names_text(words, &assumed)},
                                           {"zone", cs_zone_name(words->arena, offset)});
        add(&summary->limits, summary->assumed_zone);
    }
    if (resolution > 0) {
        add(&summary->limits,
            cs_log_fixed(words, resolution > CS_SECOND ? CS_T_INCIDENT_LIMIT_MINUTES
                                                       : CS_T_INCIDENT_LIMIT_SECONDS));
    }
    add_numbered(summary);
    add(&summary->limits, CS_LOG_SAY(words, CS_T_INCIDENT_LIMIT_RECORDS,
                                     {"recognised", cs_log_number(words, total.n_recognised)},
                                     {"unknown", cs_log_number(words, total.n_unknown)},
                                     {"damaged", cs_log_number(words, total.n_damaged)}));
}

static void note_omitted(const struct cs_log_words *words,
                         struct cs_incident_statements *statements)
{
    if (statements->is_cut) {
        statements->list[statements->count++] = cs_log_fixed(words, CS_T_INCIDENT_FURTHER);
    }
}

void cs_incident_state_certainty(struct cs_incident_summary *summary)
{
    const struct cs_log_words *words = &summary->words;
    const struct cs_log_line *main = summary->incident->main;
    bool has_derived_node = main->node_basis == CS_NODE_DERIVED && main->node != nullptr &&
                            strstr(cs_log_sentence(words, main), main->node) != nullptr &&
                            strstr(main->message->text, main->node) == nullptr &&
                            !cs_log_is_numbered(main->node);
    add_cited(words, has_derived_node ? &summary->derived : &summary->seen,
              has_derived_node ? CS_T_INCIDENT_SEEN_MAIN_NODE : CS_T_INCIDENT_SEEN_MAIN, nullptr,
              main);
    add_writers(summary);
    summary->doubts_quorum = doubts_quorum(summary->incident);
    if (summary->doubts_quorum) {
        add(&summary->unknown, cs_log_fixed(words, CS_T_INCIDENT_OPEN_SQL_QUORUM));
    }
    add_questions(summary);
    summary->n_questions = summary->unknown.count;
    for (int aspect = 0; aspect < ASPECTS; aspect++) {
        add_claims(summary, (enum aspect)aspect);
    }
    add(&summary->unknown, cs_log_fixed(words, CS_T_INCIDENT_OPEN_USERS));
    note_omitted(words, &summary->seen);
    note_omitted(words, &summary->derived);
    note_omitted(words, &summary->unknown);
    add_limits(summary);
}
