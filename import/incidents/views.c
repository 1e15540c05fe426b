/* import/incidents/views.c: reads the records about nodes, and what they mean for
 * the roles on them. */
#include "import/incidents/views.h"

#include "import/incidents/signals.h"
#include "import/incidents/thresholds.h"

/* The most records after the next loss of quorum that are searched for another node's. */
enum { MOST_AHEAD = 256 };

void cs_views_begin(struct cs_view_tracker *tracker, const struct cs_log_line *lines, size_t count)
{
    tracker->round++;
    tracker->quorum_ahead = lines;
    tracker->end = lines + count;
    tracker->touched = nullptr;
    tracker->removal = tracker->service_end = tracker->any_move = tracker->any_stop = nullptr;
    tracker->network = tracker->first_network = tracker->unnamed_error = nullptr;
    tracker->missed = tracker->loss = tracker->connection = tracker->replica_error = nullptr;
    tracker->interruptions.count = tracker->disagreements.count = 0;
}

void cs_views_recall(struct cs_view_tracker *tracker, const struct cs_log_line *line)
{
    if (line->message->type == CS_MESSAGE_SQL_READY) {
        cs_view_note_run(tracker, line);
    } else if (line->message->type == CS_MESSAGE_APPLICATION_STATE &&
               line->message->subject != nullptr) {
        cs_view_set_running(tracker, line);
    }
    struct cs_log_subject *role = cs_subject_role(tracker->subjects, line->message);
    const struct cs_log_subject *resource = cs_subject_resource(tracker->subjects, line->message);
    if (role == nullptr || (resource != nullptr && resource->is_auxiliary)) {
        return;
    }
    struct cs_role_view *view = &cs_view_of(tracker, role)->role;
    switch ((int)cs_signal_of(line->message)) {
    case CS_SIGNAL_UP:
    case CS_SIGNAL_PARTIAL:
        cs_view_set_online(tracker, role, line);
        break;
    case CS_SIGNAL_OFFLINE:
        view->state = CS_VIEW_OFFLINE;
        break;
    case CS_SIGNAL_MOVED:
        view->state = view->state == CS_VIEW_OFFLINE ? CS_VIEW_OFFLINE : CS_VIEW_UNKNOWN;
        view->owner = line->message->to;
        break;
    case CS_SIGNAL_LEAVES:
    case CS_SIGNAL_FAILS:
        view->state = CS_VIEW_UNKNOWN;
        break;
    default:
        break;
    }
    view->taken = nullptr;
}

void cs_views_end(struct cs_view_tracker *tracker)
{
    for (struct cs_log_subject *role = tracker->touched; role != nullptr;
         role = role->view->next_touched) {
        if (role->view->role.state == CS_VIEW_INTERRUPTED) {
            cs_view_resume(tracker, role, nullptr, CS_CERTAINTY_UNKNOWN);
        }
        cs_view_list(tracker, role);
    }
}

/* ---- Roles that go down with their host ---- */

/* Whether the logs would show it if the role had left since it was seen online. */
static bool is_still_there(struct cs_view_tracker *tracker, const struct cs_role_view *view,
                           const struct cs_log_line *line)
{
    struct cs_log_subjects *subjects = tracker->subjects;
    const struct cs_log_line *seen = view->state_line;
    cs_instant until = line->at - CS_NOTICED;
    if (seen->at >= until) {
        return true;
    }
    if (seen->message->type == CS_MESSAGE_REPLICA_ROLE &&
        cs_logs_cover(subjects, seen->node, CS_FORMAT_ERRORLOG, seen->at, until)) {
        return true;
    }
    return cs_node_is_watched(subjects, view->owner, seen->at, until) ||
           cs_node_is_watched(subjects, line->node, seen->at, until);
}

/* Logs without a node that cover the same time are of different machines. */
static bool is_of_other_machine(const struct cs_view_tracker *tracker,
                                const struct cs_log_line *before, const struct cs_log_line *line)
{
    return line->node == nullptr && before->file != line->file &&
           tracker->evidence->files[before->file].last > line->at;
}

void cs_view_lose_guests(struct cs_view_tracker *tracker, struct cs_log_subject *host,
                         const struct cs_log_line *line, bool is_planned)
{
    enum cs_view_host kind = host->kind == CS_SUBJECT_NODE ? CS_HOST_NODE : CS_HOST_INSTANCE;
    while (cs_view_of(tracker, host)->first_guest != nullptr) {
        struct cs_log_subject *role = host->view->first_guest;
        struct cs_role_view *view = &role->view->role;
        cs_view_place(tracker, role, kind, nullptr);
        if (view->state != CS_VIEW_ONLINE || role->kind != CS_SUBJECT_ROLE) {
            continue;
        }
        if (!is_still_there(tracker, view, line) ||
            (kind == CS_HOST_INSTANCE && is_of_other_machine(tracker, view->state_line, line))) {
            view->state = CS_VIEW_UNKNOWN;
            view->state_line = nullptr;
            continue;
        }
        /* A node that leaves on request has stopped its roles some time before. */
        bool is_removal = line->message->type == CS_MESSAGE_NODE_REMOVED;
        cs_view_interrupt(tracker, role, line,
                          is_planned && is_removal ? CS_CERTAINTY_UNKNOWN : CS_CERTAINTY_DERIVED);
        if (!is_planned && is_removal) {
            cs_view_date_loss(tracker, line, &view->interruption);
        } else if (!is_planned) {
            view->interruption.first_sign = cs_view_network_sign(tracker, line);
        }
        view->is_lost = view->is_away = true;
        view->left_node = view->owner;
        CS_LIST_ADD(tracker->arena, tracker->lost) = role;
    }
}

/* The node has stopped without a record: nothing tells when its roles did. */
static void forget_guests(struct cs_view_tracker *tracker, struct cs_log_subject *node)
{
    while (node->view->first_guest != nullptr) {
        struct cs_role_view *view = &node->view->first_guest->view->role;
        cs_view_place(tracker, node->view->first_guest, CS_HOST_NODE, nullptr);
        if (view->state == CS_VIEW_ONLINE) {
            view->state = CS_VIEW_UNKNOWN;
            view->state_line = nullptr;
        }
    }
}

/* ---- Nodes ---- */

/* Whether the writer of `line` loses quorum soon after it. */
static bool is_minority(struct cs_view_tracker *tracker, const struct cs_log_line *line)
{
    const struct cs_log_line *next = tracker->quorum_ahead > line ? tracker->quorum_ahead : line;
    while (next < tracker->end && next->message->type != CS_MESSAGE_QUORUM_LOST) {
        next++;
    }
    tracker->quorum_ahead = next;
    for (int i = 0; i < MOST_AHEAD && next < tracker->end && cs_is_within(line, next, CS_NOTICED);
         i++, next++) {
        if (next->message->type == CS_MESSAGE_QUORUM_LOST && cs_same_writer(line, next)) {
            return true;
        }
    }
    return cs_is_within(tracker->service_end, line, CS_TOGETHER) &&
           tracker->service_end->message->type == CS_MESSAGE_QUORUM_LOST &&
           cs_same_writer(tracker->service_end, line);
}

/* Whether the node that `line` removes logs nothing but its next start. One that ran on would have
 * logged the separation. */
static bool has_died(struct cs_view_tracker *tracker, const struct cs_log_line *line,
                     struct cs_log_subject *node)
{
    struct cs_subject_view *view = cs_view_of(tracker, node);
    if (node->n_periods == 0 || cs_is_within(view->noticed, line, CS_NOTICED)) {
        return false;
    }
    const struct cs_log_line *next = view->ahead != nullptr && view->ahead > line ? view->ahead
                                                                                  : line;
    while (next < tracker->end &&
           (!cs_names_match(next->node, node->name) ||
            tracker->evidence->files[next->file].format == CS_FORMAT_ERRORLOG ||
            next->message->type == CS_MESSAGE_HOST_STATE || cs_is_of_windows(next->message))) {
        next++;
    }
    view->ahead = next;
    if (next == tracker->end || !cs_is_within(line, next, CS_LATEST_RETURN)) {
        return false;
    }
    return (next->message->type == CS_MESSAGE_SERVICE_STARTING ||
            (next->message->type == CS_MESSAGE_NODE_JOINED && next->message->subject == nullptr)) &&
           cs_node_is_watched(tracker->subjects, node->name, line->at, next->at);
}

static void read_removal(struct cs_view_tracker *tracker, const struct cs_log_line *line,
                         struct cs_log_subject *node, struct cs_view_change *change)
{
    /* The membership also changes when a node stops on request, but event 1135 isn't logged. */
    bool is_planned = line->message->event_id == 0 &&
                      cs_is_within(cs_view_of(tracker, node)->stop, line, CS_NOTICED);
    if (is_planned) {
        change->trouble = CS_INCIDENT_NODE_STOPPED;
    }
    change->is_minority = is_minority(tracker, line);
    change->has_died = change->is_minority && has_died(tracker, line, node);
    if (line->node != nullptr) {
        cs_view_of(tracker, cs_subject_named(tracker->subjects, CS_SUBJECT_NODE, line->node))
            ->noticed = line;
    }
    if (change->is_minority && !change->has_died) {
        return;
    }
    if (!cs_is_within(tracker->removal, line, CS_SAME_CHANGE) ||
        !cs_same_writer(tracker->removal, line) ||
        cs_names_differ(tracker->removal->message->subject, line->message->subject)) {
        tracker->removal = line;
    }
    cs_view_lose_guests(tracker, node, line, is_planned);
}

static void read_node(struct cs_view_tracker *tracker, const struct cs_log_line *line,
                      struct cs_view_change *change)
{
    const struct cs_message *message = line->message;
    struct cs_log_subject *node = cs_subject_named(tracker->subjects, CS_SUBJECT_NODE,
                                                   cs_node_meant(line));
    struct cs_subject_view *view = cs_view_of(tracker, node);
    bool is_stopping = cs_is_within(view->stop, line, CS_NOTICED);
    switch ((int)message->type) {
    case CS_MESSAGE_NODE_REMOVED:
        read_removal(tracker, line, node, change);
        break;
    case CS_MESSAGE_SERVICE_STARTING:
    case CS_MESSAGE_NODE_JOINED:
        if (message->type == CS_MESSAGE_SERVICE_STARTING) {
            forget_guests(tracker, node);
        }
        view->stop = nullptr;
        view->start = line;
        break;
    case CS_MESSAGE_NODE_LEFT:
    case CS_MESSAGE_SERVICE_STOPPING:
        tracker->any_stop = view->stop = line;
        break;
    case CS_MESSAGE_SERVICE_STOPPED:
        tracker->service_end = tracker->any_stop = view->stop = line;
        cs_view_lose_guests(tracker, node, line, true);
        break;
    default: /* the service ends, or is about to */
        if (is_stopping && message->type != CS_MESSAGE_QUORUM_LOST && message->value == 0) {
            change->trouble = CS_INCIDENT_TYPES;
        }
        if (message->type != CS_MESSAGE_SERVICE_ENDED) {
            tracker->service_end = line;
        }
        cs_view_lose_guests(tracker, node, line, is_stopping);
    }
}

static void read_network(struct cs_view_tracker *tracker, const struct cs_log_line *line,
                         struct cs_view_change *change)
{
    if (cs_is_within(tracker->any_stop, line, CS_QUIET)) {
        change->trouble = CS_INCIDENT_TYPES; /* a node that has stopped doesn't answer */
        return;
    }
    if (!cs_is_within(tracker->network, line, CS_ROLE_FOLLOWS) ||
        !cs_is_within(tracker->first_network, line, CS_NOTICED)) {
        tracker->first_network = line;
        tracker->missed = tracker->loss = nullptr;
    }
    if (line->message->type == CS_MESSAGE_HEARTBEATS_MISSED) {
        /* A warning without a percentage doesn't replace one that has it. */
        if (tracker->missed == nullptr || line->message->value >= tracker->missed->message->value) {
            tracker->missed = line;
            tracker->loss = nullptr;
        }
    } else if (tracker->loss == nullptr &&
               (tracker->missed == nullptr || cs_same_writer(tracker->missed, line))) {
        tracker->loss = line;
    }
    if (line->message->type == CS_MESSAGE_CONNECTION_LOST) {
        tracker->connection = line;
    }
    tracker->network = line;
}

struct cs_view_change cs_views_read(struct cs_view_tracker *tracker, const struct cs_log_line *line)
{
    const struct cs_message *message = line->message;
    struct cs_view_change change = {.trouble = cs_trouble_of(message)};
    tracker->lost.count = 0;
    switch ((int)message->type) {
    case CS_MESSAGE_NODE_REMOVED:
    case CS_MESSAGE_NODE_LEFT:
    case CS_MESSAGE_NODE_JOINED:
    case CS_MESSAGE_QUORUM_LOST:
    case CS_MESSAGE_SERVICE_STARTING:
    case CS_MESSAGE_SERVICE_STOPPING:
    case CS_MESSAGE_SERVICE_STOPPED:
    case CS_MESSAGE_SERVICE_TERMINATED:
    case CS_MESSAGE_SERVICE_ENDED:
        read_node(tracker, line, &change);
        break;
    case CS_MESSAGE_SQL_STARTING:
    case CS_MESSAGE_SQL_READY:
    case CS_MESSAGE_SQL_RECOVERED:
    case CS_MESSAGE_SQL_STOPPING:
    case CS_MESSAGE_SQL_ERROR:
        cs_view_read_instance(tracker, line, &change);
        break;
    case CS_MESSAGE_HOST_REQUEST: /* it can be postponed or aborted */
        break;
    case CS_MESSAGE_HOST_STATE:
    case CS_MESSAGE_HOST_LOST:
    case CS_MESSAGE_HOST_RESTARTED:
    case CS_MESSAGE_APPLICATION_STATE:
    case CS_MESSAGE_APPLICATION_FAILED:
        cs_view_read_windows(tracker, line, &change);
        break;
    default:
        change.subject = cs_subject_role(tracker->subjects, message);
        if (change.subject != nullptr) {
            cs_view_read_role(tracker, line, &change);
        } else if (cs_is_network_sign(message)) {
            read_network(tracker, line, &change);
        } else if (message->type == CS_MESSAGE_RESOURCE_ERROR && message->value == 1 &&
                   !cs_is_within(tracker->unnamed_error, line, CS_TOGETHER)) {
            tracker->unnamed_error = line;
        }
    }
    return change;
}
