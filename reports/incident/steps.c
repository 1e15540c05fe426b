/* The short account of an incident: its key records, with repeats folded. */
#include "language/english/incident.h"
#include "reports/incident/summary.h"
#include "sim/base/caseless.h"

/* Whether the sentences of two records are the same, and the texts where only these tell. */
static bool says_the_same(const struct cs_log_line *a, const struct cs_log_line *b)
{
    const struct cs_message *x = a->message;
    const struct cs_message *y = b->message;
    bool has_own_text = x->type == CS_MESSAGE_RESOURCE_ERROR || x->type == CS_MESSAGE_OTHER_ERROR;
    return a->node == b->node && (a->node != nullptr || a->process == b->process) &&
           x->type == y->type && cs_same_text(x->subject, y->subject) &&
           cs_same_text(x->role, y->role) && cs_same_text(x->from, y->from) &&
           cs_same_text(x->to, y->to) && cs_same_text(x->detail, y->detail) &&
           x->value == y->value && (!has_own_text || cs_same_text(x->text, y->text)) &&
           cs_log_is_sql_quorum(x) == cs_log_is_sql_quorum(y) &&
           (x->event_id == y->event_id ||
            (x->type != CS_MESSAGE_OTHER_ERROR && x->type != CS_MESSAGE_NODE_QUARANTINED));
}

enum weight { OTHER, KEY, PINNED };

static void weigh(const struct cs_incident *incident, uint8_t *weights,
                  const struct cs_log_line *line, enum weight weight)
{
    if (line != nullptr) {
        weights[line - incident->lines] = (uint8_t)weight;
    }
}

/* The enum weight of each record. At most CS_INCIDENT_MOST_PINNED are pinned. */
static uint8_t *weights_of(const struct cs_incident_summary *summary)
{
    const struct cs_incident *incident = summary->incident;
    uint8_t *weights = CS_NEW_ARRAY(summary->words.arena, uint8_t, incident->n_lines);
    for (size_t i = 0; i < incident->n_lines; i++) {
        weights[i] = incident->is_key[i] ? KEY : OTHER;
    }
    for (size_t i = 0; i < incident->n_interruptions; i++) {
        weigh(incident, weights, incident->interruptions[i].begin.line, KEY);
        weigh(incident, weights, incident->interruptions[i].end.line, KEY);
    }
    size_t count;
    const struct cs_interruption *const longest[] = {cs_incident_longest(incident, &count),
                                                     cs_incident_longest_proven(incident)};
    for (size_t i = 0; i < CS_LEN(longest); i++) {
        if (longest[i] != nullptr) {
            weigh(incident, weights, longest[i]->begin.line, PINNED);
            weigh(incident, weights, longest[i]->end.line, PINNED);
        }
    }
    weigh(incident, weights, incident->main, PINNED);
    weigh(incident, weights, cs_incident_first(incident, CS_MESSAGE_NODE_QUARANTINED), PINNED);
    weigh(incident, weights, cs_incident_first(incident, CS_MESSAGE_FAILOVER_REFUSED), PINNED);
    size_t last = incident->n_lines - 1;
    while (weights[last] == OTHER) {
        last--;
    }
    weights[last] = PINNED;
    return weights;
}

/* The key records that no step tells. */
struct omission {
    const struct cs_log_line *first, *last;
    size_t count;
};

static void omit(struct omission *omission, const struct cs_log_line *line)
{
    bool is_first = omission->count++ == 0;
    omission->first = is_first || line < omission->first ? line : omission->first;
    omission->last = is_first || line > omission->last ? line : omission->last;
}

/* Whether the record only accompanies what happened to nodes and to users' roles. */
static bool is_side_effect(const struct cs_incident *incident, const struct cs_log_line *line)
{
    const struct cs_message *message = line->message;
    for (size_t i = 0; i < incident->n_causes; i++) {
        if (incident->causes[i] == line) {
            return false;
        }
    }
    if (message->type == CS_MESSAGE_SQL_READY || message->type == CS_MESSAGE_SQL_ERROR) {
        return incident->type <= CS_INCIDENT_NODE_LOST;
    }
    /* Users' roles come first. */
    for (size_t i = incident->n_interruptions;
         i-- > 0 && incident->interruptions[i].purpose != CS_ROLE_FOR_USERS;) {
        if (cs_same_name(message->subject, incident->interruptions[i].name)) {
            return incident->interruptions[0].purpose == CS_ROLE_FOR_USERS;
        }
    }
    return message->type == CS_MESSAGE_MONITOR_ENDED || message->type == CS_MESSAGE_SQL_STARTING ||
           message->type == CS_MESSAGE_SERVICE_STARTING || message->type == CS_MESSAGE_HOST_STATE ||
           message->type == CS_MESSAGE_RESOURCE_STOPPED;
}

static void omit_side_effects(const struct cs_incident *incident, uint8_t *weights,
                              struct omission *omission)
{
    for (size_t i = 0; i < incident->n_lines; i++) {
        if (weights[i] == KEY && is_side_effect(incident, &incident->lines[i])) {
            weights[i] = OTHER;
            omit(omission, &incident->lines[i]);
        }
    }
}

/* The place from which the key records make `count` steps; 0 if all make no more. */
static size_t begin_of_last(const struct cs_incident *incident, const uint8_t *weights,
                            size_t count)
{
    const struct cs_log_line *next = nullptr;
    for (size_t i = incident->n_lines; i-- > 0;) {
        if (weights[i] == OTHER) {
            continue;
        }
        if ((next == nullptr || !says_the_same(&incident->lines[i], next)) && count-- == 0) {
            return i + 1;
        }
        next = &incident->lines[i];
    }
    return 0;
}

/* Counts the record with the latest step that says the same, from the place `first` on. Returns
 * that step; NULL: there is none. One change that is logged in several wordings counts once. */
static const struct cs_incident_step *fold(struct cs_incident_steps *steps, size_t first,
                                           const struct cs_log_line *line)
{
    const cs_time same_change = 2 * CS_SECOND; /* assumed */
    for (size_t i = steps->count; i-- > first;) {
        struct cs_incident_step *step = &steps->list[i];
        if (step->is_counted || !says_the_same(step->line, line)) {
            continue;
        }
        const struct cs_message *last = step->last->message;
        if ((line->message->event_id == last->event_id &&
             cs_same_text(line->message->text, last->text)) ||
            line->at - step->last->at > same_change) {
            step->last = line;
            step->count++;
        }
        return step;
    }
    return nullptr;
}

static void add(struct cs_incident_steps *steps, const struct cs_log_line *line, bool is_counted)
{
    CS_ASSERT(steps->count < CS_LEN(steps->list));
    steps->list[steps->count++] = (struct cs_incident_step){
        .line = line, .last = line, .count = 1, .is_counted = is_counted};
}

/* Every key record in its order. */
static void add_all(const struct cs_incident *incident, const uint8_t *weights,
                    struct cs_incident_steps *steps)
{
    for (size_t i = 0; i < incident->n_lines; i++) {
        size_t first = weights[i] == OTHER || steps->count == 0 ? 0 : steps->count - 1;
        if (fold(steps, first, &incident->lines[i]) == nullptr && weights[i] != OTHER) {
            add(steps, &incident->lines[i], false);
        }
    }
}

/* Each is told once, however often it comes. A third of the steps is kept for how it ended. */
static void add_some(const struct cs_incident_summary *summary, const uint8_t *weights,
                     struct cs_incident_steps *steps, size_t most, struct omission *omission)
{
    size_t ending = begin_of_last(summary->incident, weights, most / 3);
    for (size_t i = 0; i < summary->incident->n_lines; i++) {
        const struct cs_log_line *line = &summary->incident->lines[i];
        const struct cs_incident_step *same = fold(steps, 0, line);
        if (weights[i] == OTHER ||
            (same != nullptr && (weights[i] != PINNED || same->count == 1))) {
            continue;
        }
        if (weights[i] == PINNED || i >= ending || steps->count < most - most / 3) {
            add(steps, line, same != nullptr);
        } else {
            omit(omission, line);
        }
    }
}

static const char *repeats_text(const struct cs_log_words *words,
                                const struct cs_incident_step *step)
{
    if (step->is_counted || step->count == 1) {
        return step->is_counted ? cs_log_fixed(words, CS_T_INCIDENT_AGAIN) : nullptr;
    }
    bool is_at_once = step->last->at / CS_SECOND == step->line->at / CS_SECOND;
    return CS_LOG_SAY(words, is_at_once ? CS_T_INCIDENT_REPEATS_AT_ONCE : CS_T_INCIDENT_REPEATS,
                      {"count", cs_log_number(words, step->count)},
                      {"time", cs_log_time(words, step->last->at)});
}

const struct cs_incident_steps *cs_incident_steps_make(const struct cs_incident_summary *summary,
                                                       size_t most)
{
    const struct cs_log_words *words = &summary->words;
    uint8_t *weights = weights_of(summary);
    struct cs_incident_steps *steps = CS_NEW(words->arena, struct cs_incident_steps);
    struct omission omission = {0};
    if (begin_of_last(summary->incident, weights, most) != 0) {
        omit_side_effects(summary->incident, weights, &omission);
    }
    if (begin_of_last(summary->incident, weights, most) == 0) {
        add_all(summary->incident, weights, steps);
    } else {
        add_some(summary, weights, steps, most, &omission);
    }
    if (omission.count > 0) {
        steps->omitted = CS_LOG_SAY(
            words, omission.count == 1 ? CS_T_INCIDENT_STEP_OMITTED : CS_T_INCIDENT_STEPS_OMITTED,
            {"count", cs_log_number(words, omission.count)},
            {"first", cs_log_exact_time(words, omission.first->at)},
            {"last", cs_log_exact_time(words, omission.last->at)});
    }
    for (size_t i = 0; i < steps->count; i++) {
        steps->list[i].text = cs_log_sentence(words, steps->list[i].line);
        steps->list[i].repeats = repeats_text(words, &steps->list[i]);
    }
    return steps;
}

const char *cs_incident_step_text(const struct cs_log_words *words,
                                  const struct cs_incident_step *step)
{
    return step->repeats == nullptr
               ? step->text
               : cs_arena_printf(words->arena, "%s (%s)", step->text, step->repeats);
}
