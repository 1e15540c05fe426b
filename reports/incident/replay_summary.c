/* Selects what is said about a replay. */
#include <string.h>

#include "language/english/common.h"
#include "language/english/incident.h"
#include "language/english/incident_records.h"
#include "language/english/replay.h"
#include "language/numbers.h"
#include "reports/incident/replay.h"

enum { MOST_STEPS = 6, MOST_NAMES = 8 };

/* ---- Times and milestones ---- */

static const char *span(const struct cs_log_words *words, cs_time time)
{
    const cs_time size = time < 0 ? -time : time;
    const cs_time unit = cs_replay_unit(time);
    const int64_t count = (size + unit / 2) / unit;
    if (count == 0) {
        return "0 s";
    }
    const char *text = count * unit < CS_SECOND
                           ? cs_arena_printf(words->arena, "0.%d s", (int)count)
                           : cs_say_units(words->arena, count, unit);
    return time < 0 ? cs_arena_printf(words->arena, "-%s", text) : text;
}

static const char *about(const struct cs_log_words *words, enum cs_fixed_text text,
                         const char *subject, const char *node)
{
    return CS_LOG_SAY(
        words, text, {"subject", subject},
        {"on", node == nullptr ? "" : CS_LOG_SAY(words, CS_T_INCIDENT_ON, {"node", node})},
        {"to", node == nullptr ? "" : CS_LOG_SAY(words, CS_T_MILESTONE_TO, {"node", node})});
}

static const char *milestone_text(const struct cs_log_words *words, const struct cs_replay_row *row)
{
    static const enum cs_fixed_text texts[] = {
#define MILESTONE(symbol, name) CS_T_MILESTONE_##symbol,
#include "import/milestones.def"
    };
    return about(words, texts[row->type], row->subject, row->node);
}

static const char *logged_text(const struct cs_log_words *words, const struct cs_replay_row *row)
{
    if (row->line == nullptr) {
        return cs_log_fixed(words, CS_T_REPLAY_NOT_LOGGED);
    }
    return row->type == CS_MILESTONE_ROLE_NOT_YET_ONLINE
               ? CS_LOG_SAY(words, CS_T_REPLAY_AFTER, {"time", span(words, row->logged)})
               : span(words, row->logged);
}

static const char *range_text(const struct cs_log_words *words, const struct cs_replay_row *row)
{
    if (row->runs == 0 || row->least == CS_TIME_MAX) {
        return row->other_node != nullptr
                   ? CS_LOG_SAY(words, CS_T_REPLAY_ON_OTHER, {"node", row->other_node})
                   : cs_log_fixed(words, CS_T_REPLAY_NEVER);
    }
    const char *least = span(words, row->least);
    if (row->most == CS_TIME_MAX) {
        return CS_LOG_SAY(words, CS_T_REPLAY_OR_NEVER, {"time", least});
    }
    const char *most = span(words, row->most);
    return strcmp(least, most) == 0
               ? least
               : CS_LOG_SAY(words, CS_T_INCIDENT_RANGE, {"least", least}, {"most", most});
}

static struct cs_replay_line line_of(const struct cs_log_words *words,
                                     const struct cs_replay_trial *trial,
                                     const struct cs_replay_row *row)
{
    static const enum cs_fixed_text results[] = {
        [CS_REPLAY_ZERO] = CS_T_REPLAY_IS_ZERO,
        [CS_REPLAY_GIVEN] = CS_T_REPLAY_IS_GIVEN,
        [CS_REPLAY_INSIDE] = CS_T_REPLAY_IS_INSIDE,
        [CS_REPLAY_NEAR] = CS_T_REPLAY_IS_NEAR,
        [CS_REPLAY_EARLIER] = CS_T_REPLAY_IS_EARLIER,
        [CS_REPLAY_LATER] = CS_T_REPLAY_IS_LATER,
        [CS_REPLAY_MISSING] = CS_T_REPLAY_IS_DIFFERENT,
        [CS_REPLAY_ELSEWHERE] = CS_T_REPLAY_IS_DIFFERENT,
        [CS_REPLAY_UNLOGGED] = CS_T_REPLAY_IS_DIFFERENT,
        [CS_REPLAY_UNCONFIRMED] = CS_T_REPLAY_IS_UNCONFIRMED};
    struct cs_replay_line line = {row, milestone_text(words, row), logged_text(words, row),
                                  range_text(words, row),
                                  cs_log_fixed(words, results[row->verdict])};
    if (row->runs > 0 && row->runs + row->runs_elsewhere < trial->runs) {
        line.simulated = CS_LOG_SAY(
            words, CS_T_REPLAY_IN_SOME, {"time", line.simulated},
            {"alike", cs_log_number(words, row->runs + row->runs_elsewhere)},
            {"runs", cs_log_number(words, trial->runs)});
    }
    if ((row->verdict == CS_REPLAY_INSIDE || row->verdict == CS_REPLAY_NEAR) && row->is_circular) {
        line.result = cs_arena_printf(words->arena, "%s *", line.result);
    }
    return line;
}

/* ---- The answer ---- */

static enum cs_replay_outcome outcome_of(const struct cs_replay_trial *trial)
{
    if (trial->runs_alike < trial->runs) {
        return trial->runs_alike > 0 ? CS_REPLAY_IN_SOME_RUNS : CS_REPLAY_NOT_REPRODUCED;
    }
    return trial->n_outside > 0     ? CS_REPLAY_OTHER_TIMES
           : trial->n_compared == 0 ? CS_REPLAY_NOT_COMPARED
                                    : CS_REPLAY_REPRODUCED;
}

static const char *parting_text(const struct cs_log_words *words,
                                const struct cs_replay_trial *trial)
{
    const struct cs_replay_row *row = trial->parting;
    if (row == nullptr) {
        return nullptr;
    }
    const enum cs_fixed_text text = row->line == nullptr ? CS_T_REPLAY_PART_UNLOGGED
                                    : row->verdict == CS_REPLAY_ELSEWHERE
                                        ? CS_T_REPLAY_PART_ELSEWHERE
                                    : row->runs == 0 ? CS_T_REPLAY_PART_MISSING
                                    : row->runs + row->runs_elsewhere < trial->runs
                                        ? CS_T_REPLAY_PART_SOMETIMES
                                        : CS_T_REPLAY_PART_TIME;
    return CS_LOG_SAY(words, text, {"what", milestone_text(words, row)},
                      {"logged", logged_text(words, row)}, {"simulated", range_text(words, row)},
                      {"node", row->other_node},
                      {"alike", cs_log_number(words, row->runs + row->runs_elsewhere)},
                      {"runs", cs_log_number(words, trial->runs)});
}

/* Rounded times add their resolution. */
static cs_time tolerance_of(const struct cs_course *course)
{
    cs_time most = 0;
    for (size_t i = 0; i < course->n_milestones; i++) {
        most = course->milestones[i]->resolution > most ? course->milestones[i]->resolution : most;
    }
    return CS_REPLAY_TOLERANCE + most;
}

static void add_answer(const struct cs_log_words *words, struct cs_replay_summary *summary)
{
    static const enum cs_fixed_text headlines[] = {
        [CS_REPLAY_REPRODUCED] = CS_T_REPLAY_SAME,
        [CS_REPLAY_OTHER_TIMES] = CS_T_REPLAY_SAME_OUTCOME,
        [CS_REPLAY_IN_SOME_RUNS] = CS_T_REPLAY_SOMETIMES,
        [CS_REPLAY_NOT_REPRODUCED] = CS_T_REPLAY_DIFFERENT,
        [CS_REPLAY_NOT_COMPARED] = CS_T_REPLAY_TOO_LITTLE};
    const struct cs_replay_trial *best = summary->replay->trials;
    const struct cs_course *course = summary->replay->course;
    const char *runs = cs_log_number(words, best->runs);
    summary->outcome = outcome_of(best);
    summary->headline = CS_LOG_SAY(words, headlines[summary->outcome], {"runs", runs},
                                   {"alike", cs_log_number(words, best->runs_alike)});
    const char *counts = CS_LOG_SAY(words,
                                    best->n_outside > 0     ? CS_T_REPLAY_SOME_OUTSIDE
                                    : best->n_near > 0      ? CS_T_REPLAY_SOME_NEAR
                                    : best->n_compared == 1 ? CS_T_REPLAY_ONE_INSIDE
                                    : best->n_compared == 2 ? CS_T_REPLAY_BOTH_INSIDE
                                                            : CS_T_REPLAY_ALL_INSIDE,
                                    {"count", cs_log_number(words, best->n_compared)},
                                    {"outside", cs_log_number(words, best->n_outside)},
                                    {"tolerance", span(words, tolerance_of(course))});
    summary->sentence = cs_log_joined(words,
                                      summary->outcome <= CS_REPLAY_OTHER_TIMES ? counts : nullptr,
                                      parting_text(words, best));
    summary->legend = cs_log_joined(
        words,
        CS_LOG_SAY(words,
                   course->silence > 0 ? CS_T_REPLAY_ZERO_IS_FAULT : CS_T_REPLAY_ZERO_IS_EFFECT,
                   {"time", cs_log_time(words, course->zero)}),
        CS_LOG_SAY(words, best->n_near > 0 ? CS_T_REPLAY_NEAR_IS : CS_T_REPLAY_RANGE_IS,
                   {"runs", runs}, {"tolerance", span(words, tolerance_of(course))}));
    if (best->n_circular > 0) {
        summary->circular = cs_log_fixed(words, CS_T_REPLAY_CIRCULAR);
    }
}

static const char *listed(const struct cs_log_words *words, const char *list, const char *separator,
                          const char *item)
{
    return list == nullptr ? item : cs_arena_printf(words->arena, "%s%s%s", list, separator, item);
}

static const char *outages_text(const struct cs_log_words *words,
                                const struct cs_incident_replay *replay)
{
    const char *list = nullptr;
    for (size_t i = 0; i < replay->n_outages; i++) {
        const struct cs_replay_outage *it = &replay->outages[i];
        list = listed(words, list, "; ",
                      CS_LOG_SAY(words, it->lasts ? CS_T_REPLAY_OUTAGE_LASTS : CS_T_REPLAY_OUTAGE,
                                 {"name", it->name},
                                 {"length", cs_say_span(words->arena, (double)it->total)}));
    }
    if (list == nullptr && replay->trials->runs_alike < replay->trials->runs) {
        list = cs_log_fixed(words, CS_T_NONE);
    }
    return list == nullptr ? cs_log_fixed(words, CS_T_REPLAY_NO_OUTAGE)
                           : CS_LOG_SAY(words, CS_T_REPLAY_OUTAGES, {"list", list});
}

static const char *detection_text(const struct cs_log_words *words,
                                  const struct cs_incident_replay *replay)
{
    const struct cs_faster_detection *it = replay->detection;
    if (it == nullptr) {
        return nullptr;
    }
    const char *before = cs_say_span(words->arena, (double)it->before);
    const char *after = cs_say_span(words->arena, (double)it->after);
    const bool helps = it->after < it->before && strcmp(before, after) != 0;
    const char *from = cs_log_number(words, (size_t)it->from);
    if (replay->basis == CS_REPLAY_OF_LOGS && replay->course->threshold == 0) {
        from = CS_LOG_SAY(words, CS_T_REPLAY_ASSUMED_VALUE, {"value", from});
    }
    const char *text = CS_LOG_SAY(words,
                                  helps ? CS_T_REPLAY_FASTER_DETECTION : CS_T_REPLAY_FASTER_IN_VAIN,
                                  {"from", from}, {"to", cs_log_number(words, (size_t)it->to)},
                                  {"name", it->name}, {"before", before}, {"after", after});
    return cs_log_joined(words, text, helps ? it->warning : nullptr);
}

/* ---- Steps and readings ---- */

static const char *step_text(const struct cs_log_words *words, const struct cs_course_step *step,
                             enum cs_departure_kind departure)
{
    static const enum cs_fixed_text departures[CS_DEPARTURE_KINDS] = {
        CS_T_REPLAY_POWER_LOSS, CS_T_REPLAY_CUT_OFF, CS_T_REPLAY_SERVICE_CRASH,
        CS_T_REPLAY_SHUTDOWN, CS_T_REPLAY_SERVICE_STOP};
    static const enum cs_fixed_text texts[] = {
        [CS_STEP_NODE_RETURNS] = CS_T_REPLAY_NODE_RETURNS,
        [CS_STEP_RESOURCE_FAILS] = CS_T_REPLAY_RESOURCE_FAILS,
        [CS_STEP_STARTS_FAIL] = CS_T_REPLAY_STARTS_FAIL,
        [CS_STEP_STARTS_WORK] = CS_T_REPLAY_STARTS_WORK,
        [CS_STEP_INSTANCE_STOPS] = CS_T_REPLAY_INSTANCE_STOPS,
        [CS_STEP_MOVE] = CS_T_REPLAY_MOVE,
        [CS_STEP_ROLE_STOPS] = CS_T_REPLAY_ROLE_STOPS,
        [CS_STEP_ROLE_STARTS] = CS_T_REPLAY_ROLE_STARTS,
        [CS_STEP_WITNESS_FAILS] = CS_T_REPLAY_WITNESS_FAILS,
        [CS_STEP_WITNESS_RETURNS] = CS_T_REPLAY_WITNESS_RETURNS};
    return about(words,
                 step->is_split                    ? CS_T_REPLAY_SPLIT
                 : step->is_assumed                ? CS_T_REPLAY_MOVE_ASSUMED
                 : step->type == CS_STEP_NODE_GOES ? departures[cs_step_departure(step, departure)]
                                                   : texts[step->type],
                 step->subject, step->node);
}

static const char *steps_text(const struct cs_log_words *words,
                              const struct cs_incident_replay *replay)
{
    const size_t shown = replay->n_steps <= MOST_STEPS + 1 ? replay->n_steps : MOST_STEPS;
    const char *list = nullptr;
    for (size_t i = 0; i < shown; i++) {
        list = listed(words, list, "; ",
                      step_text(words, replay->steps[i], replay->trials->departure));
    }
    if (shown < replay->n_steps) {
        list = listed(words, list, "; ",
                      CS_LOG_SAY(words, CS_T_REPLAY_STEPS_MORE,
                                 {"count", cs_log_number(words, replay->n_steps - shown)}));
    }
    return CS_LOG_SAY(words, CS_T_REPLAY_STEPS, {"list", list});
}

static const char *fit_text(const struct cs_log_words *words, const struct cs_replay_trial *trial)
{
    if (trial->runs_alike == 0 && trial->parting != nullptr) {
        return CS_LOG_SAY(words, CS_T_REPLAY_FITS_NOT,
                          {"what", milestone_text(words, trial->parting)});
    }
    if (trial->runs_alike < trial->runs) {
        return CS_LOG_SAY(words, CS_T_REPLAY_FITS_SOMETIMES,
                          {"alike", cs_log_number(words, trial->runs_alike)},
                          {"runs", cs_log_number(words, trial->runs)});
    }
    for (size_t i = 0; i < trial->n_rows; i++) {
        if (trial->rows[i].verdict == CS_REPLAY_UNCONFIRMED) {
            return CS_LOG_SAY(words, CS_T_REPLAY_FITS_UNCONFIRMED,
                              {"what", milestone_text(words, &trial->rows[i])});
        }
    }
    return cs_log_fixed(words, trial->n_outside > 0 ? CS_T_REPLAY_FITS_OUTCOME : CS_T_REPLAY_FITS);
}

static struct cs_replay_choice choice_of(const struct cs_log_words *words,
                                         const struct cs_incident_replay *replay,
                                         const struct cs_replay_trial *trial)
{
    const struct cs_course_step *step = replay->open_step != nullptr ? replay->open_step
                                                                     : replay->steps[0];
    const char *what = step_text(words, step, trial->departure);
    if (trial->voteless != nullptr) {
        what = CS_LOG_SAY(words, CS_T_REPLAY_IF_VOTELESS, {"what", what},
                          {"node", trial->voteless});
    }
    if (step->subject == nullptr || strncmp(what, step->subject, strlen(step->subject)) != 0) {
        what = cs_arena_printf(words->arena, "%c%s", what[0] - 'a' + 'A', what + 1);
    }
    return (struct cs_replay_choice){trial, what, fit_text(words, trial)};
}

/* ---- Assumptions ---- */

static void assume(struct cs_replay_summary *summary, const char *text)
{
    if (text != nullptr && summary->n_assumptions < CS_LEN(summary->assumptions)) {
        summary->assumptions[summary->n_assumptions++] = text;
    }
}

/* One sentence for each note of a type. */
static void assume_each(const struct cs_log_words *words, struct cs_replay_summary *summary,
                        unsigned type, enum cs_fixed_text text)
{
    for (size_t i = 0; i < summary->replay->n_notes; i++) {
        const struct cs_replay_note *note = &summary->replay->notes[i];
        if (note->type == type) {
            assume(summary, CS_LOG_SAY(words, text, {"name", note->name}, {"node", note->node}));
        }
    }
}

/* One sentence for all of them. */
static void assume_all(const struct cs_log_words *words, struct cs_replay_summary *summary,
                       unsigned type, enum cs_fixed_text text)
{
    const char *list = nullptr;
    size_t count = 0;
    for (size_t i = 0; i < summary->replay->n_notes; i++) {
        const struct cs_replay_note *note = &summary->replay->notes[i];
        if (note->type == type && count++ < MOST_NAMES) {
            list = listed(words, list, ", ",
                          note->node == nullptr
                              ? note->name
                              : CS_LOG_SAY(words, CS_T_NAME_ON_NODE, {"name", note->name},
                                           {"node", note->node}));
        }
    }
    if (count > MOST_NAMES) {
        list = CS_LOG_SAY(words, CS_T_INCIDENT_AND_OTHERS, {"names", list});
    }
    assume(summary, list == nullptr ? nullptr : CS_LOG_SAY(words, text, {"list", list}));
}

static const char *basis_text(const struct cs_log_words *words,
                              const struct cs_incident_replay *replay)
{
    static const enum cs_fixed_text texts[] = {[CS_REPLAY_OF_EXPORT] = CS_T_REPLAY_OF_EXPORT,
                                               [CS_REPLAY_OF_FILE] = CS_T_REPLAY_OF_FILE,
                                               [CS_REPLAY_OF_LOGS] = CS_T_REPLAY_OF_LOGS};
    const char *file = replay->design_file;
    for (const char *at = file; *at != '\0'; at++) { /* folders are private */
        file = *at == '/' || *at == '\\' ? at + 1 : file;
    }
    return CS_LOG_SAY(words, texts[replay->basis], {"file", file},
                      {"version", replay->windows_server},
                      {"witness", cs_log_fixed(words, replay->course->has_witness
                                                          ? CS_T_REPLAY_WITH_WITNESS
                                                          : CS_T_REPLAY_WITHOUT_WITNESS)});
}

static const char *chance_text(const struct cs_log_words *words,
                               const struct cs_replay_trial *trial)
{
    for (size_t i = 0; i < trial->n_rows; i++) {
        const struct cs_replay_row *row = &trial->rows[i];
        if (row->runs > 0 && row->runs_elsewhere > 0 && row->type >= CS_MILESTONE_ROLE_MOVED) {
            return CS_LOG_SAY(words, CS_T_REPLAY_CHANCE, {"subject", row->subject},
                              {"node", row->node}, {"alike", cs_log_number(words, row->runs)},
                              {"runs", cs_log_number(words, trial->runs)});
        }
    }
    return nullptr;
}

static const char *writer_text(const struct cs_log_words *words,
                               const struct cs_replay_trial *trial)
{
    for (size_t i = 0; i < trial->n_rows; i++) {
        const struct cs_replay_row *row = &trial->rows[i];
        if (row->line != nullptr && row->line->node == nullptr &&
            row->type >= CS_MILESTONE_QUORUM_LOST && row->type <= CS_MILESTONE_SERVICE_STARTED) {
            return CS_LOG_SAY(words, CS_T_REPLAY_WRITER_ASSUMED,
                              {"what", milestone_text(words, row)});
        }
    }
    return nullptr;
}

static void add_assumptions(const struct cs_log_words *words, struct cs_replay_summary *summary)
{
    const struct cs_incident_replay *replay = summary->replay;
    const struct cs_course *course = replay->course;
    const bool is_sketch = replay->basis == CS_REPLAY_OF_LOGS;
    assume(summary, is_sketch ? basis_text(words, replay) : nullptr);
    if (replay->trials->voteless != nullptr) {
        assume(summary,
               CS_LOG_SAY(words, CS_T_REPLAY_VOTE_FITTED, {"node", replay->trials->voteless}));
    }
    assume_each(words, summary, CS_REPLAY_NO_WITNESS, CS_T_REPLAY_NO_WITNESS);
    assume_each(words, summary, CS_REPLAY_OWNER_REFUSED, CS_T_REPLAY_OWNER_REFUSED);
    assume(summary, writer_text(words, replay->trials));
    assume_each(words, summary, CS_REPLAY_NODE_OFF, CS_T_REPLAY_NODE_OFF);
    assume_each(words, summary, CS_REPLAY_NODE_UNNAMED, CS_T_REPLAY_NODE_UNNAMED);
    assume_all(words, summary, CS_REPLAY_NOT_IN_DESIGN, CS_T_REPLAY_NOT_IN_DESIGN);
    assume(summary, course->is_cut ? cs_log_fixed(words, CS_T_REPLAY_CUT) : nullptr);
    if (course->witness_failure != nullptr) {
        assume(summary, CS_LOG_SAY(words, CS_T_REPLAY_WITNESS_WAS_DOWN,
                                   {"time", cs_log_time(words, course->witness_failure->at)}));
    }
    if (course->skipped != nullptr) {
        assume(summary, CS_LOG_SAY(words, CS_T_REPLAY_SKIPPED,
                                   {"time", cs_log_time(words, course->skipped->at)}));
    }
    if (course->n_earlier_failures > 0) {
        assume(summary, CS_LOG_SAY(words, CS_T_REPLAY_EARLIER_FAILURES,
                                   {"count", cs_log_number(words, course->n_earlier_failures)}));
    }
    if (course->n_earlier_failovers > 0) {
        assume(summary, CS_LOG_SAY(words, CS_T_REPLAY_EARLIER_FAILOVERS,
                                   {"count", cs_log_number(words, course->n_earlier_failovers)}));
    }
    assume_all(words, summary, CS_REPLAY_OWNER_ASSUMED, CS_T_REPLAY_OWNERS_ASSUMED);
    assume(summary, chance_text(words, replay->trials));
    summary->n_decisive = summary->n_assumptions;
    assume(summary, is_sketch ? nullptr : basis_text(words, replay));
    assume_all(words, summary, CS_REPLAY_OWNER_LOGGED, CS_T_REPLAY_OWNERS_LOGGED);
    assume_each(words, summary, CS_REPLAY_NODE_RETURN, CS_T_REPLAY_NODE_RETURN);
    if (cs_incident_first(course->incident, CS_MESSAGE_NODE_QUARANTINED) != nullptr) {
        assume(summary, cs_log_fixed(words, CS_T_REPLAY_QUARANTINE));
    }
}

const struct cs_replay_summary *cs_replay_summary_make(const struct cs_log_words *words,
                                                       const struct cs_incident_replay *replay)
{
    const struct cs_replay_trial *best = replay->trials;
    struct cs_replay_summary *summary = CS_NEW(words->arena, struct cs_replay_summary);
    struct cs_replay_line *lines = CS_NEW_ARRAY(words->arena, struct cs_replay_line, best->n_rows);
    struct cs_replay_choice *choices = CS_NEW_ARRAY(words->arena, struct cs_replay_choice,
                                                    replay->n_trials);
    for (size_t i = 0; i < best->n_rows; i++) {
        lines[i] = line_of(words, best, &best->rows[i]);
    }
    for (size_t i = 0; i < replay->n_trials; i++) {
        choices[i] = choice_of(words, replay, &replay->trials[i]);
    }
    summary->replay = replay;
    summary->lines = lines;
    summary->choices = choices;
    summary->steps = steps_text(words, replay);
    summary->outages = cs_log_joined(
        words, outages_text(words, replay),
        replay->has_functions ? cs_log_fixed(words, CS_T_REPLAY_FUNCTIONS) : nullptr);
    if (best->runs_alike == 0) {
        summary->no_remedy = cs_log_fixed(words, CS_T_REPLAY_NO_REMEDY_TRIED);
    } else if (replay->n_outages > 0 && replay->advice != nullptr && replay->advice->count == 0) {
        summary->no_remedy = cs_log_joined(words, cs_log_fixed(words, CS_T_REPLAY_NO_REMEDY),
                                           detection_text(words, replay));
    }
    add_answer(words, summary);
    add_assumptions(words, summary);
    return summary;
}
