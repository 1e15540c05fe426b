/* A second pass through the records. The end of a service or computer joins the group in which the
 * cluster or SQL Server tells the same event; otherwise it begins a group. */
#include "import/incidents/windows_groups.h"

#include "import/applications.h"
#include "import/incidents/signals.h"
#include "import/incidents/thresholds.h"

enum { MOST_COMPARED = 512 }; /* records around one time */

/* Where the records of a service or computer go. */
struct cs_subject_episode {
    uint32_t group;
    const struct cs_log_line *last;    /* the last trouble; of a computer, its start after that */
    const struct cs_log_line *lost;    /* of a computer: while it isn't in a group yet */
    const struct cs_log_line *request; /* of a computer: to shut down, while it isn't in a group */
    CS_LIST_OF(struct cs_log_subject *) services; /* that ended with it */
    bool has_local;     /* of a computer: a service that no cluster moves */
    bool is_of_cluster; /* the group is */
};

struct pass {
    struct cs_arena *arena;
    const struct cs_log_evidence *evidence;
    struct cs_view_tracker tracker;
    uint32_t *owners;
    CS_LIST_OF(uint32_t) grouped; /* the places of the records that were in a group before */
    bool *is_of_node;             /* for each file: it has records of the cluster */
    struct cs_windows_groups result;
};

static uint32_t *owner_of(const struct pass *pass, const struct cs_log_line *line)
{
    return &pass->owners[line - pass->evidence->lines];
}

static const struct cs_log_line *grouped_at(const struct pass *pass, size_t i)
{
    return &pass->evidence->lines[pass->grouped.list[i]];
}

/* How many of those records are at most as late as `at`. */
static size_t grouped_until(const struct pass *pass, cs_instant at)
{
    size_t low = 0;
    for (size_t high = pass->grouped.count; low < high;) {
        const size_t middle = low + (high - low) / 2;
        if (grouped_at(pass, middle)->at <= at) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

static struct cs_subject_episode *episode_of(struct pass *pass, struct cs_log_subject *subject)
{
    if (subject->episode == nullptr) {
        subject->episode = CS_NEW(pass->arena, struct cs_subject_episode);
    }
    return subject->episode;
}

static struct cs_subject_episode *episode_of_writer(struct pass *pass,
                                                    const struct cs_log_line *line)
{
    return episode_of(pass, cs_subject_on_writer(pass->tracker.subjects, nullptr, line));
}

/* Whether the writer of Windows' record is the `node`, which may be NULL. Event Viewer's tables
 * name no computer, and one without records of the cluster may be of any server. */
static bool is_written_by(const struct pass *pass, const struct cs_log_line *own, const char *node)
{
    return own->node != nullptr && node != nullptr ? cs_names_match(own->node, node)
                                                   : pass->is_of_node[own->file];
}

/* ---- A computer ---- */

/* Whether the record shows that the node which wrote `restart` is away, or starts anew. */
static bool tells_absence(const struct pass *pass, const struct cs_log_line *line,
                          const struct cs_log_line *restart)
{
    switch ((int)line->message->type) {
    case CS_MESSAGE_NODE_REMOVED:
        return is_written_by(pass, restart, cs_node_meant(line));
    case CS_MESSAGE_SERVICE_STARTING:
    case CS_MESSAGE_JOIN_FAILED:
    case CS_MESSAGE_FORM_FAILED:
    case CS_MESSAGE_SQL_STARTING:
        return line->at >= restart->at - CS_QUIET && is_written_by(pass, restart, line->node);
    default:
        return false;
    }
}

/* The group that tells the same failure; 0: none. `lost` may be NULL. */
static uint32_t group_of_restart(const struct pass *pass, const struct cs_log_line *lost,
                                 const struct cs_log_line *restart)
{
    const cs_instant from = lost != nullptr ? lost->at : restart->at - CS_LATEST_RETURN;
    const size_t end = grouped_until(pass, restart->at + CS_PENDING);
    size_t begin = grouped_until(pass, from - 1);
    const struct cs_log_line *found = nullptr;
    enum { MOST_RECORDS = 64 * MOST_COMPARED }; /* a node's loss has many */
    begin = end - begin > MOST_RECORDS ? end - MOST_RECORDS : begin;
    for (size_t i = end; i > begin; i--) {
        const struct cs_log_line *line = grouped_at(pass, i - 1);
        if (line->at < restart->at - CS_QUIET && line->message->type == CS_MESSAGE_NODE_JOINED &&
            !cs_names_differ(cs_node_meant(line), restart->node)) {
            break;
        }
        found = tells_absence(pass, line, restart) ? line : found;
        if (found == line && line->at < restart->at &&
            line->message->type == CS_MESSAGE_NODE_REMOVED) {
            break;
        }
    }
    return found == nullptr ? 0 : *owner_of(pass, found);
}

static void add_context(struct pass *pass, uint32_t group, const struct cs_log_line *line)
{
    CS_LIST_ADD(pass->arena, pass->result.contexts) = (struct cs_group_context){
        group, (uint32_t)(line - pass->evidence->lines)};
}

/* Gives a group to the failure of a computer and of its services, at its next start. The cluster's
 * records don't tell of a Recording Server, so a computer with one has its own. */
static void place_failure(struct pass *pass, struct cs_subject_episode *episode,
                          const struct cs_log_line *restart)
{
    const uint32_t other = group_of_restart(pass, episode->lost, restart);
    episode->is_of_cluster = other != 0 && !episode->has_local;
    episode->group = episode->is_of_cluster ? other : ++pass->result.count;
    episode->last = restart;
    if (!episode->is_of_cluster && episode->lost != nullptr) { /* the cluster dates it better */
        *owner_of(pass, episode->lost) = episode->group;
    }
    for (size_t i = 0; i < episode->services.count; i++) {
        struct cs_log_subject *service = episode->services.list[i];
        const bool has_moved = other != 0 &&
                               cs_application_kind(service->name) != CS_APPLICATION_LOCAL;
        *episode_of(pass, service) = (struct cs_subject_episode){
            .group = has_moved ? other : episode->group,
            .last = restart,
            .is_of_cluster = has_moved};
        if (!has_moved && service->view->role.state == CS_VIEW_INTERRUPTED) {
            add_context(pass, episode->group, service->view->role.state_line);
        }
    }
    episode->lost = nullptr;
    episode->services.count = 0;
}

static void take_host(struct pass *pass, const struct cs_log_line *line,
                      const struct cs_view_change *change)
{
    struct cs_subject_episode *episode = episode_of_writer(pass, line);
    for (size_t i = 0; i < pass->tracker.lost.count; i++) {
        CS_LIST_ADD(pass->arena, episode->services) = pass->tracker.lost.list[i];
        episode_of(pass, pass->tracker.lost.list[i])->group = 0;
    }
    if (line->message->type == CS_MESSAGE_HOST_LOST) {
        episode->lost = change->continues ? episode->lost : line;
        return;
    }
    if (episode->lost != nullptr || !change->continues) {
        place_failure(pass, episode, line);
    }
    if (*owner_of(pass, line) == 0) {
        *owner_of(pass, line) = episode->group;
    }
}

/* The services of a computer that have ended last. */
static struct cs_subject_episode *neighbours_of(struct pass *pass, const struct cs_log_line *line)
{
    return episode_of(pass, cs_subject_on_writer(pass->tracker.subjects, "", line));
}

/* A shutdown of Windows explains the stops before it. */
static void take_shutdown(struct pass *pass, const struct cs_log_line *line)
{
    const struct cs_subject_episode *neighbours = neighbours_of(pass, line);
    if (*owner_of(pass, line) == 0 && !cs_names_match(line->message->to, "Running") &&
        cs_is_within(neighbours->last, line, CS_NOTICED)) {
        *owner_of(pass, line) = neighbours->group;
    }
}

/* A request to shut down explains what the computer or its node logs next. */
static void take_request(struct pass *pass, const struct cs_log_line *line)
{
    const size_t first = grouped_until(pass, line->at - 1);
    for (size_t i = first; i < pass->grouped.count && i < first + MOST_COMPARED &&
                           cs_is_within(line, grouped_at(pass, i), CS_NOTICED);
         i++) {
        if (is_written_by(pass, line, grouped_at(pass, i)->node) ||
            is_written_by(pass, line, cs_node_meant(grouped_at(pass, i)))) {
            *owner_of(pass, line) = *owner_of(pass, grouped_at(pass, i));
            return;
        }
    }
    episode_of_writer(pass, line)->request = line;
}

/* ---- A service ---- */

/* Whether the record of the cluster or of SQL Server is about the end of the service in `end`. */
static bool tells_end(const struct pass *pass, const struct cs_log_line *line,
                      const struct cs_log_line *end)
{
    const struct cs_message *message = line->message;
    const enum cs_application_kind kind = cs_application_kind(end->message->subject);
    const enum cs_incident_type trouble = cs_trouble_of(message);
    const bool has_failed = end->message->type == CS_MESSAGE_APPLICATION_FAILED;
    const bool is_there = !cs_names_differ(line->node, end->node);
    if (cs_is_of_sql_server(message) && message->type != CS_MESSAGE_REPLICA_ROLE) {
        return is_there &&
               (kind == CS_APPLICATION_SQL || (!has_failed && trouble == CS_INCIDENT_SQL_STOPPED));
    }
    if (kind > CS_APPLICATION_COLLECTOR) {
        return false;
    }
    if (cs_is_cluster_wide(trouble) && trouble != CS_INCIDENT_NETWORK) {
        return is_written_by(pass, end, cs_node_meant(line));
    }
    const bool is_sql = message->type == CS_MESSAGE_REPLICA_ROLE ||
                        cs_has_words(message->subject, "SQL");
    if (has_failed) {
        return is_there && is_sql == (kind == CS_APPLICATION_SQL) &&
               (trouble == CS_INCIDENT_RESOURCE_FAILED || message->type == CS_MESSAGE_REPLICA_ROLE);
    }
    const bool is_of_core = cs_names_match(message->subject, "Cluster Group") ||
                            cs_names_match(message->role, "Cluster Group");
    return cs_signal_of(message) != CS_SIGNAL_NONE && !is_of_core &&
           (is_there || (kind == CS_APPLICATION_CENTRAL && !is_sql));
}

/* The nearest such record; NULL: none. */
static const struct cs_log_line *same_event(const struct pass *pass, const struct cs_log_line *end)
{
    const size_t middle = grouped_until(pass, end->at);
    const struct cs_log_line *nearest = nullptr;
    cs_time distance = CS_QUIET;
    for (size_t i = middle > MOST_COMPARED ? middle - MOST_COMPARED : 0;
         i < pass->grouped.count && i < middle + MOST_COMPARED; i++) {
        const struct cs_log_line *line = grouped_at(pass, i);
        const cs_time apart = i < middle ? end->at - line->at : line->at - end->at;
        if (apart <= distance && tells_end(pass, line, end)) {
            nearest = line;
            distance = apart;
        }
    }
    return nearest;
}

/* The group of a service's end that isn't told elsewhere. Services of one computer that end
 * together share it, and so do the repeated failures of one service. */
static uint32_t own_group(struct pass *pass, const struct cs_subject_episode *episode,
                          const struct cs_subject_episode *neighbours,
                          const struct cs_log_line *line)
{
    const bool has_failed = line->message->type == CS_MESSAGE_APPLICATION_FAILED;
    if (has_failed && !episode->is_of_cluster && cs_is_within(episode->last, line, CS_REPEATED) &&
        episode->last->message->type == CS_MESSAGE_APPLICATION_FAILED) {
        return episode->group;
    }
    return cs_is_within(neighbours->last, line, CS_QUIET) ? neighbours->group
                                                          : ++pass->result.count;
}

static void take_end(struct pass *pass, const struct cs_log_line *line,
                     const struct cs_view_change *change)
{
    struct cs_subject_episode *episode = episode_of(pass, change->subject);
    const bool goes_on = change->continues && episode->group != 0 &&
                         (!episode->is_of_cluster ||
                          cs_is_within(episode->last, line, CS_SAME_CHANGE));
    if (!goes_on) {
        struct cs_subject_episode *neighbours = neighbours_of(pass, line);
        const struct cs_log_line *other = same_event(pass, line);
        episode->group = other != nullptr ? *owner_of(pass, other)
                                          : own_group(pass, episode, neighbours, line);
        episode->is_of_cluster = other != nullptr &&
                                 (!cs_is_of_sql_server(other->message) ||
                                  other->message->type == CS_MESSAGE_REPLICA_ROLE);
        if (!episode->is_of_cluster) {
            *neighbours = (struct cs_subject_episode){.group = episode->group, .last = line};
        }
        if (!episode->is_of_cluster && change->state_line != nullptr) {
            add_context(pass, episode->group, change->state_line);
        }
    }
    episode->last = line;
    *owner_of(pass, line) = episode->group;
    struct cs_subject_episode *computer = episode_of_writer(pass, line);
    if (cs_is_within(computer->request, line, CS_NOTICED)) {
        *owner_of(pass, computer->request) = episode->group;
        computer->request = nullptr;
    }
}

/* A service that the cluster has stopped may start on this node again weeks later. */
static void take_start(struct pass *pass, const struct cs_log_line *line,
                       const struct cs_view_change *change)
{
    const struct cs_subject_episode *episode = episode_of(pass, change->subject);
    episode = episode->last != nullptr ? episode
                                       : episode_of_writer(pass, line); /* its first record */
    if (change->continues &&
        (!episode->is_of_cluster || cs_is_within(episode->last, line, CS_PENDING))) {
        *owner_of(pass, line) = episode->group;
    }
}

static void take(struct pass *pass, const struct cs_log_line *line)
{
    const enum cs_message_type type = line->message->type;
    const struct cs_view_change change = cs_views_read(&pass->tracker, line);
    if (type == CS_MESSAGE_HOST_REQUEST) {
        take_request(pass, line);
    } else if (type == CS_MESSAGE_HOST_STATE && !change.continues) {
        take_shutdown(pass, line);
    } else if (type < CS_MESSAGE_APPLICATION_STATE) {
        take_host(pass, line, &change);
    } else if (change.subject != nullptr && change.trouble != CS_INCIDENT_TYPES) {
        take_end(pass, line, &change);
    } else if (change.subject != nullptr) {
        take_start(pass, line, &change);
    }
}

static void survey(struct pass *pass)
{
    const struct cs_log_evidence *evidence = pass->evidence;
    pass->is_of_node = CS_NEW_ARRAY(pass->arena, bool, evidence->n_files);
    for (uint32_t i = 0; i < evidence->n_lines; i++) {
        const struct cs_log_line *line = &evidence->lines[i];
        const struct cs_message *message = line->message;
        if (pass->owners[i] != 0) {
            CS_LIST_ADD(pass->arena, pass->grouped) = i;
        }
        if (!cs_is_of_windows(message)) {
            pass->is_of_node[line->file] |= message->type != CS_MESSAGE_HOST_STATE &&
                                            !cs_is_of_sql_server(message);
        } else if (cs_application_kind(message->subject) == CS_APPLICATION_LOCAL) {
            episode_of_writer(pass, line)->has_local = true;
        }
    }
}

struct cs_windows_groups cs_windows_records_group(struct cs_arena *arena,
                                                  const struct cs_log_evidence *evidence,
                                                  uint32_t *owners, uint32_t count)
{
    struct pass pass = {.arena = arena, .evidence = evidence, .result.count = count};
    const struct cs_log_line *const end = evidence->lines + evidence->n_lines;
    const struct cs_log_line *first = evidence->lines;
    while (first < end && !cs_is_of_windows(first->message)) {
        first++;
    }
    if (first == end) {
        return pass.result;
    }
    pass.owners = owners;
    pass.tracker = (struct cs_view_tracker){
        .arena = arena, .evidence = evidence, .subjects = cs_subjects_new(arena, evidence)};
    survey(&pass);
    cs_views_begin(&pass.tracker, evidence->lines, evidence->n_lines);
    for (const struct cs_log_line *line = first; line < end; line++) {
        if (cs_is_of_windows(line->message) || line->message->type == CS_MESSAGE_HOST_STATE) {
            take(&pass, line);
        }
    }
    return pass.result;
}
