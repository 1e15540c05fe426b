/* The lanes of an incident's timeline. A node is out of the cluster by its own records, or by those
 * of a node that kept quorum; what follows a loss is unknown unless the node is seen to join. */
#include "reports/incident/lanes.h"
#include "sim/base/caseless.h"

#include <string.h>

#include "language/english/incident.h"

struct making {
    const struct cs_log_words *words;
    const struct cs_incident *incident;
    struct cs_incident_lanes *lanes;
};

static size_t slot_of(const struct cs_incident_lanes *lanes, cs_instant at)
{
    double slot = (double)(at - lanes->from) / (double)(lanes->to - lanes->from) *
                  CS_INCIDENT_SLOTS;
    return slot < 0 ? 0 : slot >= CS_INCIDENT_SLOTS ? CS_INCIDENT_SLOTS - 1 : (size_t)slot;
}

static void paint(const struct cs_incident_lanes *lanes, struct cs_incident_lane *lane,
                  cs_instant from, cs_instant to, enum cs_lane_state state)
{
    size_t last = slot_of(lanes, to);
    for (size_t i = slot_of(lanes, from); i <= last; i++) {
        lane->states[i] = lane->states[i] > state ? lane->states[i] : (uint8_t)state;
    }
}

static void include(struct cs_incident_lanes *lanes, const struct cs_log_line *line)
{
    if (line != nullptr) {
        lanes->from = line->at < lanes->from ? line->at : lanes->from;
        lanes->to = line->at > lanes->to ? line->at : lanes->to;
    }
}

static void set_period(const struct making *making)
{
    const struct cs_incident *incident = making->incident;
    struct cs_incident_lanes *lanes = making->lanes;
    lanes->from = incident->lines[0].at;
    lanes->to = incident->lines[incident->n_lines - 1].at;
    for (size_t i = 0; i < incident->n_interruptions; i++) {
        include(lanes, incident->interruptions[i].first_sign);
        include(lanes, incident->interruptions[i].begin.line);
        include(lanes, incident->interruptions[i].end.line);
    }
    cs_time margin = (lanes->to - lanes->from) / 12;
    margin = margin < CS_SECOND ? CS_SECOND : margin;
    lanes->from -= margin;
    lanes->to += margin;
}

/* ---- Nodes ---- */

/* The node that a record is about. */
static const char *node_of(const struct cs_log_line *line)
{
    enum cs_message_type type = line->message->type;
    bool names_one = type == CS_MESSAGE_NODE_REMOVED || type == CS_MESSAGE_NODE_LEFT ||
                     type == CS_MESSAGE_NODE_JOINED || type == CS_MESSAGE_NODE_QUARANTINED ||
                     type == CS_MESSAGE_CONNECTION_LOST;
    return names_one && line->message->subject != nullptr ? line->message->subject : line->node;
}

/* Its lane, which is added if there is room; else NULL. */
static struct cs_incident_lane *node_lane(const struct making *making, const char *name)
{
    struct cs_incident_lanes *lanes = making->lanes;
    for (size_t i = 0; i < lanes->n_nodes; i++) {
        if (lanes->nodes[i].name == name || cs_same_name(lanes->nodes[i].name, name)) {
            return &lanes->nodes[i];
        }
    }
    /* A lane for records without a node looks like a further node: it is there only if needed. */
    if (name == nullptr && node_of(making->incident->main) != nullptr) {
        return nullptr;
    }
    if (lanes->n_nodes == CS_INCIDENT_MOST_LANES) {
        lanes->has_more = true;
        return nullptr;
    }
    struct cs_incident_lane *lane = &lanes->nodes[lanes->n_nodes++];
    lane->name = name;
    lane->label = name != nullptr ? name : cs_log_fixed(making->words, CS_T_INCIDENT_LANE_UNKNOWN);
    memset(lane->states, CS_LANE_UNKNOWN, sizeof lane->states);
    return lane;
}

/* How a node was lost; the later ones say more. */
enum loss { KEPT, UNREACHED, REMOVED, ENDED, LEFT, WITHOUT_QUORUM };

static enum loss loss_of(const struct cs_log_line *line)
{
    enum cs_message_type type = line->message->type;
    if (type == CS_MESSAGE_NODE_REMOVED || type == CS_MESSAGE_NODE_QUARANTINED) {
        return REMOVED;
    }
    if (type == CS_MESSAGE_CONNECTION_LOST && line->message->subject != nullptr) {
        return UNREACHED;
    }
    if (type == CS_MESSAGE_SERVICE_TERMINATED || type == CS_MESSAGE_SERVICE_ENDED) {
        return ENDED;
    }
    if (type == CS_MESSAGE_NODE_LEFT || type == CS_MESSAGE_SERVICE_STOPPED) {
        return LEFT;
    }
    return type == CS_MESSAGE_QUORUM_LOST ? WITHOUT_QUORUM : KEPT;
}

/* Whether a loss is only what one node says of another: the first has no quorum, or the second
 * says the opposite and may have it. */
static bool is_view(const struct making *making, const struct cs_incident_lane *lane,
                    const struct cs_log_line *line)
{
    const struct cs_incident_lane *writer = node_lane(making, line->node);
    if (writer == lane || (loss_of(line) != REMOVED && loss_of(line) != UNREACHED)) {
        return false;
    }
    for (size_t i = 0; i < making->incident->n_disagreements && !lane->has_lost_quorum; i++) {
        const struct cs_disagreement *of = &making->incident->disagreements[i];
        if (of->type == CS_DISAGREE_MEMBERSHIP && (of->one == line || of->other == line)) {
            return true;
        }
    }
    return writer != nullptr && writer->name != nullptr
               ? writer->has_lost_quorum
               : making->incident->type == CS_INCIDENT_QUORUM_LOST && !lane->has_lost_quorum;
}

static void mark_loss(const struct making *making, struct cs_incident_lane *lane,
                      const struct cs_log_line *line)
{
    uint8_t *mark = &lane->marks[slot_of(making->lanes, line->at)];
    enum cs_lane_mark own = is_view(making, lane, line) ? CS_LANE_VIEW
                            : loss_of(line) == LEFT     ? CS_LANE_STOPPED
                                                        : CS_LANE_LOST;
    *mark = *mark > own ? *mark : (uint8_t)own;
}

static const char *loss_text(const struct making *making, const struct cs_incident_lane *lane,
                             const struct cs_log_line *line)
{
    const struct cs_log_words *words = making->words;
    if (is_view(making, lane, line)) {
        return CS_LOG_SAY(
            words, line->node != nullptr ? CS_T_INCIDENT_LANE_VIEW_OF : CS_T_INCIDENT_LANE_VIEW,
            {"node", line->node});
    }
    static const enum cs_fixed_text texts[] = {[UNREACHED] = CS_T_INCIDENT_LANE_UNREACHED,
                                               [REMOVED] = CS_T_INCIDENT_LANE_REMOVED,
                                               [ENDED] = CS_T_INCIDENT_LANE_SERVICE,
                                               [LEFT] = CS_T_INCIDENT_LANE_LEFT,
                                               [WITHOUT_QUORUM] = CS_T_INCIDENT_LANE_QUORUM};
    bool by_other = loss_of(line) == REMOVED && line->node != nullptr &&
                    !cs_same_name(line->node, node_of(line));
    return CS_LOG_SAY(words, by_other ? CS_T_INCIDENT_LANE_REMOVED_BY : texts[loss_of(line)],
                      {"node", line->node});
}

static void add_coverage(const struct making *making, struct cs_incident_lane *lane)
{
    const struct cs_log_evidence *evidence = making->incident->evidence;
    const struct cs_incident_lanes *lanes = making->lanes;
    bool has_log = false;
    for (size_t i = 0; i < evidence->n_periods; i++) {
        const struct cs_log_period *period = &evidence->periods[i];
        bool is_own = period->node == lane->name || cs_same_name(period->node, lane->name);
        if (period->last < lanes->from || period->first > lanes->to) {
            continue;
        }
        bool may_be_own = period->node == nullptr || lane->name == nullptr ||
                          cs_log_is_numbered(period->node) != cs_log_is_numbered(lane->name);
        has_log = has_log || is_own || may_be_own;
        /* Neither an ERRORLOG nor the records of unknown nodes show that a node was a member. */
        if (is_own && lane->name != nullptr && period->format != CS_FORMAT_ERRORLOG) {
            size_t first = slot_of(lanes, period->first);
            memset(&lane->states[first], CS_LANE_LOGGED, slot_of(lanes, period->last) - first + 1);
        }
    }
    lane->figure = has_log ? nullptr : cs_log_fixed(making->words, CS_T_INCIDENT_LANE_NO_LOG);
}

/* What the records so far say about the membership of a node. */
struct membership {
    const struct cs_log_line *out;   /* since when it is surely out; NULL: it isn't */
    const struct cs_log_line *doubt; /* the same of a removal that proves nothing */
    const struct cs_log_line *worst; /* the loss that says most */
    bool has_joined;
};

static void add_join(const struct making *making, struct cs_incident_lane *lane,
                     struct membership *known, const struct cs_log_line *line)
{
    const struct cs_incident_lanes *lanes = making->lanes;
    if (known->out != nullptr) {
        paint(lanes, lane, known->out->at, line->at, CS_LANE_OUT);
    } else if (known->doubt != nullptr || !known->has_joined) {
        paint(lanes, lane, known->doubt != nullptr ? known->doubt->at : lanes->from, line->at,
              CS_LANE_UNKNOWN);
    }
    known->out = known->doubt = nullptr;
    known->has_joined = true;
}

static void add_loss(const struct making *making, struct cs_incident_lane *lane,
                     struct membership *known, const struct cs_log_line *line)
{
    const struct cs_incident_lane *writer = node_lane(making, line->node);
    if (known->out == nullptr || loss_of(line) == WITHOUT_QUORUM) {
        mark_loss(making, lane, line);
    }
    if (known->out != nullptr && writer == lane && node_lane(making, known->out->node) != lane) {
        paint(making->lanes, lane, known->out->at, line->at, CS_LANE_OUT); /* until it noticed */
        known->out = line;
    } else if (known->out == nullptr && !is_view(making, lane, line)) {
        known->out = line;
    } else if (known->doubt == nullptr) {
        known->doubt = line;
    }
}

static void add_membership(const struct making *making, struct cs_incident_lane *lane)
{
    const struct cs_incident_lanes *lanes = making->lanes;
    struct membership known = {0};
    for (size_t i = 0; i < making->incident->n_lines; i++) {
        const struct cs_log_line *line = &making->incident->lines[i];
        enum loss loss = loss_of(line);
        /* Records without a node may be of several nodes. */
        bool joins = line->message->type == CS_MESSAGE_NODE_JOINED && lane->name != nullptr;
        if ((loss == KEPT && !joins) || node_lane(making, node_of(line)) != lane) {
            continue;
        }
        if (joins) {
            add_join(making, lane, &known, line);
            continue;
        }
        if (loss != UNREACHED) {
            add_loss(making, lane, &known, line);
        }
        if (known.worst == nullptr || loss > loss_of(known.worst) ||
            (loss == loss_of(known.worst) && is_view(making, lane, known.worst))) {
            known.worst = line;
        }
    }
    if (known.out != nullptr) {
        paint(lanes, lane, known.out->at, lanes->to, CS_LANE_UNKNOWN);
    }
    if (known.worst == nullptr) {
        return;
    }
    lane->figure = loss_text(making, lane, known.worst);
    /* A broken connection is marked only if no record says more. */
    if (loss_of(known.worst) == UNREACHED && making->incident->type <= CS_INCIDENT_NODE_LOST) {
        mark_loss(making, lane, known.worst);
    }
}

static void add_nodes(const struct making *making)
{
    const struct cs_incident *incident = making->incident;
    const struct cs_inventory *inventory = &incident->evidence->inventory;
    struct cs_incident_lanes *lanes = making->lanes;

    /* Of many nodes, only those of the incident have a lane. */
    for (size_t i = 0; inventory->n_nodes < CS_INCIDENT_MOST_LANES && i < inventory->n_nodes; i++) {
        (void)node_lane(making, inventory->nodes[i]);
    }
    (void)node_lane(making, node_of(incident->main));
    for (size_t i = 0; i < incident->n_lines; i++) {
        const struct cs_log_line *line = &incident->lines[i];
        struct cs_incident_lane *lane = node_lane(making, line->node);
        (void)node_lane(making, node_of(line));
        if (lane != nullptr) {
            lane->has_record[slot_of(lanes, line->at)] |= incident->is_key[i];
            lane->has_lost_quorum |= loss_of(line) == WITHOUT_QUORUM;
        }
    }
    for (size_t i = 0; i < lanes->n_nodes; i++) {
        add_coverage(making, &lanes->nodes[i]);
        add_membership(making, &lanes->nodes[i]);
    }
}

/* ---- Roles ---- */

static void add_interruption(const struct making *making, const struct cs_interruption *of)
{
    struct cs_incident_lanes *lanes = making->lanes;
    struct cs_incident_lane *lane = lanes->roles;
    const char *label = cs_interruption_label(making->words, making->incident, of);
    while (lane < lanes->roles + lanes->n_roles &&
           (lane->first->of != of->of || !cs_same_name(lane->label, label))) {
        lane++;
    }
    if (lane == lanes->roles + CS_INCIDENT_MOST_LANES) {
        lanes->has_more = true;
        return;
    }
    bool is_first = lane == lanes->roles + lanes->n_roles;
    lanes->n_roles += is_first;
    lane->first = is_first ? of : lane->first;
    lane->label = is_first ? label : lane->label;
    lane->figure = is_first ? cs_interruption_brief(making->words, of)
                            : cs_log_fixed(making->words, CS_T_INCIDENT_LANE_SEVERAL);
    paint(lanes, lane, of->begin.line->at, of->end.line->at, CS_LANE_OUT);
    if (of->first_sign != nullptr) {
        paint(lanes, lane, of->first_sign->at, of->begin.line->at, CS_LANE_SUSPECT);
    }
    if (!cs_interruption_has_begin(of)) {
        paint(lanes, lane, lanes->from, of->begin.line->at, CS_LANE_UNKNOWN);
    }
    if (of->end.certainty == CS_CERTAINTY_UNKNOWN) {
        paint(lanes, lane, of->end.line->at, lanes->to, CS_LANE_UNKNOWN);
    }
}

const struct cs_incident_lanes *cs_incident_lanes_make(const struct cs_incident_summary *summary)
{
    struct cs_incident_lanes *lanes = CS_NEW(summary->words.arena, struct cs_incident_lanes);
    const struct making making = {&summary->words, summary->incident, lanes};
    const struct cs_log_file total = cs_log_totals(summary->words.evidence);
    set_period(&making);
    add_nodes(&making);
    for (size_t i = 0; i < summary->incident->n_interruptions; i++) {
        add_interruption(&making, &summary->incident->interruptions[i]);
    }
    for (size_t i = 0; i < lanes->n_roles; i++) {
        if (total.first > lanes->from) {
            paint(lanes, &lanes->roles[i], lanes->from, total.first, CS_LANE_UNKNOWN);
        }
        if (total.last < lanes->to) {
            paint(lanes, &lanes->roles[i], total.last, lanes->to, CS_LANE_UNKNOWN);
        }
    }
    if (lanes->n_roles == 0 && cs_incident_may_have_other_roles(summary->incident)) {
        struct cs_incident_lane *lane = &lanes->roles[lanes->n_roles++];
        lane->label = cs_log_fixed(&summary->words, CS_T_INCIDENT_LANE_NO_ROLES);
        memset(lane->states, CS_LANE_UNKNOWN, sizeof lane->states);
    }
    return lanes;
}
