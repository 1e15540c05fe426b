/* What a record says, and what an incident is about, in plain sentences. */
#include <inttypes.h>
#include <string.h>

#include "language/english/common.h"
#include "language/english/incident.h"
#include "language/english/incident_records.h"
#include "language/numbers.h"
#include "reports/incident/words.h"
#include "sim/base/caseless.h"

enum { VARIANTS = 4 };
enum { FAILOVER_EVENT = 1153 }; /* which has no move type */
enum { REFUSED_JOIN_EVENT = 1675 };
enum { REPLICA_TIMEOUT = 35206 }; /* an error of SQL Server */

/* The texts for each type of record, the fullest first; 0 ends them. */
#define SAYS(type, ...) [CS_MESSAGE_##type] = {__VA_ARGS__}
static const enum cs_fixed_text records[CS_MESSAGE_TYPES][VARIANTS] = {
    SAYS(RESOURCE_STATE, CS_T_LOGGED_RESOURCE_STATE, CS_T_LOGGED_RESOURCE_STATE_TO),
    SAYS(RESOURCE_FAILED, CS_T_LOGGED_RESOURCE_FAILED, CS_T_LOGGED_RESOURCE_FAILED_ANY),
    SAYS(CHECK_FAILED, CS_T_LOGGED_CHECK_FAILED, CS_T_LOGGED_CHECK_FAILED_PLAIN,
         CS_T_LOGGED_CHECK_FAILED_ANY),
    SAYS(ONLINE_FAILED, CS_T_LOGGED_ONLINE_FAILED, CS_T_LOGGED_ONLINE_FAILED_ANY),
    SAYS(CALL_HUNG, CS_T_LOGGED_CALL_HUNG, CS_T_LOGGED_CALL_HUNG_PLAIN, CS_T_LOGGED_CALL_HUNG_ANY),
    SAYS(RESOURCE_STOPPED, CS_T_LOGGED_RESOURCE_STOPPED, CS_T_LOGGED_RESOURCE_STOPPED_PLAIN),
    SAYS(RESOURCE_ERROR, CS_T_LOGGED_RESOURCE_ERROR, CS_T_LOGGED_RESOURCE_ERROR_TYPE,
         CS_T_LOGGED_RESOURCE_ERROR_ANY),
    SAYS(ROLE_STATE, CS_T_LOGGED_ROLE_STATE, CS_T_LOGGED_ROLE_STATE_TO),
    SAYS(ROLE_STARTING, CS_T_LOGGED_ROLE_STARTING),
    SAYS(ROLE_ONLINE, CS_T_LOGGED_ROLE_ONLINE),
    SAYS(ROLE_STOPPING, CS_T_LOGGED_ROLE_STOPPING),
    SAYS(ROLE_OFFLINE, CS_T_LOGGED_ROLE_OFFLINE),
    SAYS(ROLE_FAILED, CS_T_LOGGED_ROLE_FAILED),
    SAYS(MOVE_REQUESTED, CS_T_LOGGED_MOVE_REQUESTED_TO, CS_T_LOGGED_MOVE_REQUESTED),
    SAYS(ROLE_MOVED, CS_T_LOGGED_ROLE_MOVED, CS_T_LOGGED_ROLE_MOVED_TO,
         CS_T_LOGGED_ROLE_MOVED_PLAIN),
    SAYS(FAILOVER_REFUSED, CS_T_LOGGED_FAILOVER_REFUSED),
    SAYS(HEARTBEATS_MISSED, CS_T_LOGGED_HEARTBEATS_FROM, CS_T_LOGGED_HEARTBEATS),
    SAYS(ROUTE_DOWN, CS_T_LOGGED_ROUTE_DOWN, CS_T_LOGGED_ROUTE_DOWN_TO, CS_T_LOGGED_ROUTES_DOWN_TO,
         CS_T_LOGGED_ROUTES_DOWN),
    SAYS(ROUTE_UP, CS_T_LOGGED_ROUTE_UP, CS_T_LOGGED_ROUTE_UP_ANY),
    SAYS(CONNECTION_LOST, CS_T_LOGGED_CONNECTION_LOST, CS_T_LOGGED_CONNECTION_LOST_ANY),
    SAYS(INTERFACE_STATE, CS_T_LOGGED_INTERFACE_STATE),
    SAYS(NETWORK_STATE, CS_T_LOGGED_NETWORK_STATE),
    SAYS(NODE_REMOVED, CS_T_LOGGED_NODE_REMOVED, CS_T_LOGGED_NODE_REMOVED_ITSELF),
    SAYS(NODE_LEFT, CS_T_LOGGED_NODE_LEFT),
    SAYS(NODE_JOINED, CS_T_LOGGED_NODE_JOINED),
    SAYS(NODE_PAUSED, CS_T_LOGGED_NODE_PAUSED),
    SAYS(NODE_RESUMED, CS_T_LOGGED_NODE_RESUMED),
    SAYS(NODE_QUARANTINED, CS_T_LOGGED_NODE_QUARANTINED_UNTIL, CS_T_LOGGED_NODE_QUARANTINED),
    SAYS(JOIN_FAILED, CS_T_LOGGED_JOIN_FAILED, CS_T_LOGGED_CONNECT_FAILED,
         CS_T_LOGGED_CONNECT_FAILED_ANY),
    SAYS(QUORUM_AT_RISK, CS_T_LOGGED_QUORUM_AT_RISK),
    SAYS(QUORUM_REGAINED, CS_T_LOGGED_QUORUM_REGAINED),
    SAYS(QUORUM_LOST, CS_T_LOGGED_QUORUM_LOST),
    SAYS(FORM_FAILED, CS_T_LOGGED_FORM_FAILED),
    SAYS(WITNESS_FAILED, CS_T_LOGGED_WITNESS_FAILED, CS_T_LOGGED_WITNESS_FAILED_ANY),
    SAYS(SERVICE_STARTING, CS_T_LOGGED_SERVICE_STARTING),
    SAYS(SERVICE_STOPPING, CS_T_LOGGED_SERVICE_STOPPING),
    SAYS(SERVICE_STOPPED, CS_T_LOGGED_SERVICE_STOPPED),
    SAYS(SERVICE_TERMINATED, CS_T_LOGGED_SERVICE_TERMINATED),
    SAYS(SERVICE_ENDED, CS_T_LOGGED_SERVICE_ENDED),
    SAYS(MONITOR_ENDED, CS_T_LOGGED_MONITOR_ENDED),
    SAYS(SQL_STARTING, CS_T_LOGGED_SQL_STARTING),
    SAYS(SQL_READY, CS_T_LOGGED_SQL_READY),
    SAYS(SQL_RECOVERED, CS_T_LOGGED_SQL_RECOVERED),
    SAYS(SQL_STOPPING, CS_T_LOGGED_SQL_STOPPING_FOR, CS_T_LOGGED_SQL_STOPPING),
    SAYS(SQL_ERROR, CS_T_LOGGED_SQL_ERROR),
    SAYS(REPLICA_ROLE, CS_T_LOGGED_REPLICA_ROLE, CS_T_LOGGED_REPLICA_ROLE_TO),
    SAYS(HOST_STATE, CS_T_LOGGED_HOST_STOPPING),
    SAYS(HOST_REQUEST, CS_T_LOGGED_HOST_SHUT_BY, CS_T_LOGGED_HOST_ASKED),
    SAYS(HOST_LOST, CS_T_LOGGED_HOST_LOST),
    SAYS(HOST_RESTARTED, CS_T_LOGGED_HOST_RESTARTED),
    SAYS(APPLICATION_STATE, CS_T_LOGGED_APPLICATION_STOPPED),
    SAYS(APPLICATION_FAILED, CS_T_LOGGED_APPLICATION_CRASHED),
    SAYS(OTHER_ERROR, CS_T_LOGGED_ERROR_EVENT, CS_T_LOGGED_ERROR),
};

/* The same for incidents. Without a text, the main record speaks. */
static const enum cs_fixed_text titles[CS_INCIDENT_TYPES][VARIANTS] = {
    [CS_INCIDENT_QUORUM_LOST] = {CS_T_INCIDENT_QUORUM_LOST, CS_T_INCIDENT_QUORUM_LOST_ANY},
    [CS_INCIDENT_NODE_LOST] = {CS_T_INCIDENT_NODE_LOST, CS_T_INCIDENT_NODE_LOST_ANY},
    [CS_INCIDENT_SERVICE_FAILED] = {CS_T_INCIDENT_SERVICE_FAILED},
    [CS_INCIDENT_RESOURCE_FAILED] = {CS_T_INCIDENT_RESOURCE_FAILED,
                                     CS_T_INCIDENT_RESOURCE_FAILED_ANY},
    [CS_INCIDENT_ROLE_FAILED] = {CS_T_INCIDENT_ROLE_FAILED},
    [CS_INCIDENT_FAILOVER] = {CS_T_INCIDENT_FAILOVER_TO, CS_T_INCIDENT_FAILOVER},
    [CS_INCIDENT_HOST_FAILED] = {CS_T_INCIDENT_HOST_FAILED},
    [CS_INCIDENT_WITNESS_FAILED] = {CS_T_INCIDENT_WITNESS_FAILED},
    [CS_INCIDENT_NODE_STOPPED] = {CS_T_INCIDENT_NODE_STOPPED},
    [CS_INCIDENT_ROLE_STOPPED] = {CS_T_INCIDENT_ROLE_STOPPED},
    [CS_INCIDENT_MOVE] = {CS_T_INCIDENT_MOVE_TO, CS_T_INCIDENT_MOVE},
};

static bool is_known(const char *name, size_t length, const struct cs_hole *holes, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        if (strlen(holes[i].name) == length && strncmp(holes[i].name, name, length) == 0) {
            return holes[i].text != nullptr;
        }
    }
    return false;
}

const char *cs_log_capitalised(const struct cs_log_words *words, const char *sentence)
{
    return cs_log_is_numbered(sentence) ? cs_arena_printf(words->arena, "N%s", sentence + 1)
                                        : sentence;
}

/* The first variant whose holes are all known; NULL: there is none. */
static const char *first_of(const struct cs_log_words *words,
                            const enum cs_fixed_text variants[VARIANTS],
                            const struct cs_hole *holes, size_t count)
{
    for (size_t i = 0; i < VARIANTS && variants[i] != 0; i++) {
        const char *open = strchr(cs_log_fixed(words, variants[i]), '{');
        while (open != nullptr && is_known(open + 1, strcspn(open + 1, "}"), holes, count)) {
            open = strchr(open + 1, '{');
        }
        if (open == nullptr) {
            return cs_log_capitalised(
                words, cs_filled(words->arena, words->language, variants[i], holes, count));
        }
    }
    return nullptr;
}

static const char *on_text(const struct cs_log_words *words, const struct cs_log_line *line)
{
    return line->node == nullptr ? "" : CS_LOG_SAY(words, CS_T_INCIDENT_ON, {"node", line->node});
}

/* An HRESULT or NTSTATUS is written as Windows writes it. */
static const char *error_text(const struct cs_log_words *words, int64_t error)
{
    bool is_status = error >= INT32_MIN && error <= UINT32_MAX && (error < 0 || error > INT32_MAX);
    const char *code = is_status ? cs_arena_printf(words->arena, "0x%08" PRIx32, (uint32_t)error)
                                 : cs_arena_printf(words->arena, "%" PRId64, error);
    return error == 0 ? "" : CS_LOG_SAY(words, CS_T_INCIDENT_ERROR_CODE, {"code", code});
}

/* An endpoint without the port, which is the same in every cluster. Other texts stay as they are.
 */
static const char *without_port(const struct cs_log_words *words, const char *text)
{
    static const char *const ports[] = {":~3343~", ":3343"};
    for (size_t i = 0; text != nullptr && i < CS_LEN(ports); i++) {
        size_t length = strlen(text);
        size_t port = strlen(ports[i]);
        if (length > port && strcmp(text + length - port, ports[i]) == 0) {
            return cs_arena_text(words->arena, text, length - port);
        }
    }
    return text;
}

bool cs_log_is_sql_quorum(const struct cs_message *message)
{
    return message->type == CS_MESSAGE_SQL_ERROR &&
           strstr(message->text, "has lost quorum") != nullptr;
}

/* The text for a record that says more than its type; 0: none. */
static enum cs_fixed_text special_text(const struct cs_message *message)
{
    if (message->type == CS_MESSAGE_WITNESS_FAILED) {
        return strstr(message->text, "is better than") != nullptr ? CS_T_LOGGED_WITNESS_NEWER : 0;
    }
    if (message->type == CS_MESSAGE_NODE_QUARANTINED) {
        return message->event_id == REFUSED_JOIN_EVENT ? CS_T_LOGGED_JOIN_REFUSED : 0;
    }
    if (message->type == CS_MESSAGE_HOST_STATE) {
        return cs_same_text(message->to, "Running") ? CS_T_LOGGED_HOST_RUNNING
               : cs_same_text(message->to, "Off")   ? CS_T_LOGGED_HOST_OFF
                                                    : 0;
    }
    if (message->type == CS_MESSAGE_HOST_REQUEST) {
        return message->to != nullptr ? CS_T_LOGGED_HOST_RESTARTED_BY : 0;
    }
    if (cs_is_of_windows(message)) {
        return cs_same_text(message->to, "running")     ? CS_T_LOGGED_APPLICATION_RUNNING
               : cs_same_text(message->detail, "error") ? CS_T_LOGGED_APPLICATION_ERROR
               : cs_same_text(message->detail, "start") ? CS_T_LOGGED_APPLICATION_NO_START
                                                        : 0;
    }
    if (message->type == CS_MESSAGE_SQL_STOPPING) {
        return cs_same_text(message->detail, "shutdown") ? CS_T_LOGGED_SQL_SHUTDOWN
               : cs_same_text(message->detail, "error")  ? CS_T_LOGGED_SQL_CRASH
                                                         : 0;
    }
    if (message->type == CS_MESSAGE_SQL_ERROR) {
        return cs_log_is_sql_quorum(message)                 ? CS_T_LOGGED_SQL_QUORUM
               : cs_same_text(message->detail, "dump")       ? CS_T_LOGGED_SQL_DUMP
               : strstr(message->text, " lease ") != nullptr ? CS_T_LOGGED_SQL_LEASE
               : message->value == REPLICA_TIMEOUT           ? CS_T_LOGGED_SQL_TIMEOUT
                                                             : 0;
    }
    return message->type == CS_MESSAGE_ROLE_MOVED && message->event_id == FAILOVER_EVENT
               ? CS_T_LOGGED_ROLE_FAILS_OVER
               : 0;
}

bool cs_log_is_vague(const struct cs_message *message)
{
    return message->type == CS_MESSAGE_RESOURCE_ERROR || message->type == CS_MESSAGE_OTHER_ERROR ||
           (message->type == CS_MESSAGE_SQL_ERROR && special_text(message) == 0);
}

const char *cs_log_sentence(const struct cs_log_words *words, const struct cs_log_line *line)
{
    const struct cs_message *message = line->message;
    const char *node = line->node != nullptr ? line->node
                                             : cs_log_fixed(words, CS_T_INCIDENT_SOME_NODE);
    const char *who = message->subject != nullptr ? message->subject : node;
    /* After the loss of a node, a role moves "from" its new owner. */
    bool stays = message->type == CS_MESSAGE_ROLE_MOVED && cs_same_name(message->from, message->to);
    bool is_itself = message->type == CS_MESSAGE_NODE_REMOVED &&
                     cs_same_name(message->subject, line->node);
    const struct cs_hole holes[] = {
        {"node", node},
        {"who", who},
        {"outsider", message->value != 0 ? who : nullptr}, /* members fail to connect, too */
        {"on", on_text(words, line)},
        {"subject", is_itself ? nullptr : message->subject},
        {"role", message->role},
        {"from", stays ? nullptr : without_port(words, message->from)},
        {"to", without_port(words, message->to)},
        {"detail", message->detail},
        {"type", message->detail == nullptr || message->event_id == FAILOVER_EVENT
                     ? ""
                     : CS_LOG_SAY(words, CS_T_INCIDENT_MOVE_TYPE, {"type", message->detail})},
        {"error", error_text(words, message->value)},
        {"event",
         message->event_id == 0 ? nullptr : cs_arena_printf(words->arena, "%d", message->event_id)},
        {"sql", cs_log_sql_name(words, message->subject)}};
    const enum cs_fixed_text special[VARIANTS] = {special_text(message)};
    const char *text = first_of(words, special, holes, CS_LEN(holes));
    text = text != nullptr ? text : first_of(words, records[message->type], holes, CS_LEN(holes));
    return text != nullptr
               ? text
               : CS_LOG_SAY(words, CS_T_LOGGED_ANYTHING, {"node", node}, {"text", message->text});
}

const char *cs_log_cause(const struct cs_log_words *words, const struct cs_log_line *line)
{
    enum cs_message_type type = line->message->type;
    bool is_all_said = type == CS_MESSAGE_HEARTBEATS_MISSED || type == CS_MESSAGE_ROUTE_DOWN ||
                       type == CS_MESSAGE_NODE_REMOVED || type == CS_MESSAGE_MOVE_REQUESTED ||
                       type == CS_MESSAGE_ROLE_MOVED || type == CS_MESSAGE_HOST_RESTARTED ||
                       (type == CS_MESSAGE_HOST_REQUEST && line->message->detail != nullptr) ||
                       line->message->text[0] == '\0' ||
                       (type == CS_MESSAGE_SQL_STOPPING && line->message->detail != nullptr &&
                        special_text(line->message) != CS_T_LOGGED_SQL_CRASH);
    return is_all_said ? cs_arena_printf(words->arena, "%s (%s)", cs_log_sentence(words, line),
                                         cs_log_source(words, line))
                       : cs_log_citation(words, line);
}

/* ---- Incidents ---- */

/* A disturbance, with the worst that followed it. */
static const char *network_title(const struct cs_log_words *words,
                                 const struct cs_incident *incident)
{
    const struct cs_log_line *lost = nullptr;
    const char *moved = nullptr;
    bool is_at_risk = false;
    for (size_t i = 0; i < incident->n_lines; i++) {
        const struct cs_message *message = incident->lines[i].message;
        if (message->type == CS_MESSAGE_CONNECTION_LOST && message->subject != nullptr &&
            lost == nullptr) {
            lost = &incident->lines[i];
        } else if (message->type == CS_MESSAGE_ROLE_MOVED) {
            moved = message->subject;
        }
        is_at_risk = is_at_risk || message->type == CS_MESSAGE_QUORUM_AT_RISK;
    }
    const char *what = lost == nullptr ? CS_LOG_SAY(words, CS_T_INCIDENT_NETWORK,
                                                    {"on", on_text(words, incident->main)})
                                       : CS_LOG_SAY(words, CS_T_INCIDENT_NETWORK_LOST,
                                                    {"subject", lost->message->subject},
                                                    {"on", on_text(words, lost)});
    if (is_at_risk) {
        return CS_LOG_SAY(words, CS_T_INCIDENT_NETWORK_RISK, {"what", what});
    }
    return moved == nullptr
               ? what
               : CS_LOG_SAY(words, CS_T_INCIDENT_NETWORK_MOVE, {"what", what}, {"role", moved});
}

/* A replica takes over. SQL Server calls that a failover, whether or not it was requested. */
static const char *takeover_title(const struct cs_log_words *words,
                                  const struct cs_incident *incident)
{
    const struct cs_log_line *main = incident->main;
    enum cs_fixed_text text = CS_T_INCIDENT_FAILOVER_BEGUN;
    for (const struct cs_log_line *line = main; line < incident->lines + incident->n_lines;
         line++) {
        if (cs_same_text(line->message->to, "PRIMARY_NORMAL") && line->node == main->node &&
            cs_same_name(line->message->role, incident->subject)) {
            text = main->node != nullptr ? CS_T_INCIDENT_FAILOVER_TO : CS_T_INCIDENT_FAILOVER;
        }
    }
    const char *title = CS_LOG_SAY(words, text, {"subject", incident->subject}, {"to", main->node},
                                   {"on", on_text(words, main)});
    return incident->harm == CS_INCIDENT_ORDERED &&
                   cs_incident_first(incident, CS_MESSAGE_SQL_STOPPING) == nullptr
               ? CS_LOG_SAY(words, CS_T_INCIDENT_ON_REQUEST, {"what", title})
               : title;
}

/* After "[RES] Type <name>: [dll] ", which a sentence about the record has said. */
static const char *own_words(const struct cs_message *message)
{
    const char *text = message->text;
    const char *end = strstr(text, message->subject != nullptr ? ">: " : ": ");
    if (message->type != CS_MESSAGE_RESOURCE_ERROR || message->event_id != 0 || end == nullptr ||
        message->detail == nullptr) {
        return text;
    }
    const char *rest = strchr(end, ' ') + 1;
    size_t tag = strcspn(rest, " ");
    rest += rest[0] == '[' && rest[tag] == ' ' && rest[tag - 1] == ']' ? tag + 1 : 0;
    return rest[0] != '\0' ? rest : text;
}

/* Its first sentence in quotation marks, in at most `most` bytes. */
static const char *quoted_beginning(const struct cs_log_words *words, const char *text, size_t most)
{
    const char *period = strstr(text, ". ");
    size_t length = period != nullptr ? (size_t)(period - text) : strlen(text);
    if (length > most) {
        length = most;
        while (length > most / 2 && text[length] != ' ') {
            length--;
        }
        while (length > 0 && ((unsigned char)text[length] & 0xc0) == 0x80) {
            length--;
        }
    }
    const char *beginning = cs_arena_printf(words->arena, "%.*s%s", (int)length, text,
                                            text[length] == '\0' ? "" : " \xe2\x80\xa6");
    return CS_LOG_SAY(words, CS_T_INCIDENT_QUOTED, {"text", beginning});
}

const char *cs_log_with_quote(const struct cs_log_words *words, const char *sentence,
                              const struct cs_log_line *line, size_t most)
{
    if (!cs_log_is_vague(line->message) || line->message->text[0] == '\0') {
        return sentence;
    }
    return CS_LOG_SAY(words, CS_T_INCIDENT_WITH_TEXT, {"what", sentence},
                      {"quote", quoted_beginning(words, own_words(line->message), most)});
}

static const char *record_title(const struct cs_log_words *words, const struct cs_log_line *line)
{
    enum { MOST_QUOTED = 100 };
    return cs_log_with_quote(words, cs_log_sentence(words, line), line, MOST_QUOTED);
}

/* " on A and B": the nodes that logged the same as the main record. */
static const char *on_all_text(const struct cs_log_words *words, const struct cs_incident *incident)
{
    struct cs_log_names nodes = {0};
    for (size_t i = 0; i < incident->n_lines; i++) {
        const struct cs_log_line *line = &incident->lines[i];
        if (line->message->type == incident->main->message->type && line->node != nullptr) {
            cs_log_names_add(&nodes, line->node);
        }
    }
    return nodes.count == 0
               ? ""
               : CS_LOG_SAY(words, CS_T_INCIDENT_ON, {"node", cs_log_names_text(words, &nodes)});
}

/* The end of a service: how often it crashed, or why it was stopped. */
static const char *service_title(const struct cs_log_words *words,
                                 const struct cs_incident *incident)
{
    const struct cs_log_line *main = incident->main;
    size_t crashes = 0;
    for (size_t i = 0; i < incident->n_lines; i++) {
        const struct cs_message *message = incident->lines[i].message;
        crashes += cs_same_text(message->detail, "crash") &&
                   cs_same_name(message->subject, incident->subject);
    }
    if (crashes > 1) {
        return CS_LOG_SAY(words, CS_T_INCIDENT_CRASHES, {"subject", incident->subject},
                          {"count", cs_log_number(words, crashes)}, {"on", on_text(words, main)});
    }
    const struct cs_log_line *request = cs_incident_first(incident, CS_MESSAGE_HOST_REQUEST);
    if (incident->type == CS_INCIDENT_APPLICATION_STOPPED && request != nullptr) {
        return CS_LOG_SAY(words, CS_T_INCIDENT_BECAUSE, {"what", cs_log_sentence(words, main)},
                          {"why", cs_log_sentence(words, request)});
    }
    return incident->type == CS_INCIDENT_APPLICATION_STOPPED &&
                   cs_incident_first(incident, CS_MESSAGE_HOST_STATE) != nullptr
               ? CS_LOG_SAY(words, CS_T_INCIDENT_AT_SHUTDOWN,
                            {"what", cs_log_sentence(words, main)})
               : cs_log_sentence(words, main);
}

static const char *plain_title(const struct cs_log_words *words, const struct cs_incident *incident)
{
    /* These records don't tell when, or whether, what their type of incident names happened. */
    enum cs_message_type type = incident->main->message->type;
    if (special_text(incident->main->message) == CS_T_LOGGED_WITNESS_NEWER ||
        type == CS_MESSAGE_NODE_QUARANTINED) {
        return cs_log_sentence(words, incident->main);
    }
    if (type == CS_MESSAGE_APPLICATION_STATE || type == CS_MESSAGE_APPLICATION_FAILED) {
        return service_title(words, incident);
    }
    if (type == CS_MESSAGE_SQL_STARTING) {
        return CS_LOG_SAY(words,
                          incident->type == CS_INCIDENT_SQL_START_FAILED
                              ? CS_T_INCIDENT_SQL_START_FAILED
                              : CS_T_INCIDENT_SQL_RESTARTED,
                          {"sql", cs_log_sql_name(words, incident->subject)},
                          {"on", on_text(words, incident->main)});
    }
    if (incident->type == CS_INCIDENT_SQL_STOPPED) {
        return CS_LOG_SAY(words, CS_T_INCIDENT_SQL_STOPPED, {"on", on_all_text(words, incident)});
    }
    if (incident->type == CS_INCIDENT_ROLE_STOPPED && incident->subject != nullptr &&
        cs_same_text(incident->main->message->from, "SECONDARY_NORMAL")) {
        return CS_LOG_SAY(words, CS_T_INCIDENT_NO_PRIMARY, {"subject", incident->subject});
    }
    if (incident->type == CS_INCIDENT_NETWORK) {
        return network_title(words, incident);
    }
    if ((incident->type == CS_INCIDENT_MOVE || incident->type == CS_INCIDENT_FAILOVER) &&
        incident->main->message->type == CS_MESSAGE_REPLICA_ROLE && incident->subject != nullptr) {
        return takeover_title(words, incident);
    }
    struct cs_log_names without_quorum = {0};
    struct cs_log_names lost = {0}; /* in the view of the main record's node */
    const char *to = nullptr;
    for (size_t i = 0; i < incident->n_lines; i++) {
        const struct cs_log_line *line = &incident->lines[i];
        if (line->message->type == CS_MESSAGE_NODE_REMOVED && type == CS_MESSAGE_NODE_REMOVED &&
            line->message->subject != nullptr && line->node != nullptr &&
            line->node == incident->main->node) {
            cs_log_names_add(&lost, line->message->subject);
        } else if (line->message->type == CS_MESSAGE_QUORUM_LOST && line->node != nullptr) {
            cs_log_names_add(&without_quorum, line->node);
        } else if (line->message->type == CS_MESSAGE_ROLE_MOVED && to == nullptr &&
                   cs_same_name(line->message->subject, incident->subject)) {
            to = line->message->to;
        }
    }
    const char *names = cs_log_names_text(words, &without_quorum);
    const struct cs_hole holes[] = {
        {"names", names != nullptr ? names : incident->subject},
        {"subject", lost.count > 1 ? cs_log_names_text(words, &lost) : incident->subject},
        {"on", on_text(words, incident->main)},
        {"to", to}};
    const char *text = first_of(words, titles[incident->type], holes, CS_LEN(holes));
    return text != nullptr ? text : record_title(words, incident->main);
}

const struct cs_log_line *cs_incident_first(const struct cs_incident *incident,
                                            enum cs_message_type type)
{
    for (size_t i = 0; i < incident->n_lines; i++) {
        if (incident->lines[i].message->type == type) {
            return &incident->lines[i];
        }
    }
    return nullptr;
}

/* With what keeps the cluster from recovering by itself. */
const char *cs_incident_title(const struct cs_log_words *words, const struct cs_incident *incident)
{
    const char *title = plain_title(words, incident);
    const struct cs_log_line *banned = cs_incident_first(incident, CS_MESSAGE_NODE_QUARANTINED);
    const struct cs_log_line *refused = cs_incident_first(incident, CS_MESSAGE_FAILOVER_REFUSED);
    /* Event Viewer's tables name no computer. */
    if (cs_is_of_windows(incident->main->message) && incident->main->node == nullptr &&
        words->evidence->n_files > 1) {
        title = cs_arena_printf(words->arena, "%s (%s)", title,
                                cs_log_file_name(words, incident->main->file));
    }
    if (banned != nullptr && strcmp(title, cs_log_sentence(words, banned)) != 0) {
        const char *who = banned->message->subject != nullptr ? banned->message->subject
                                                              : banned->node;
        title = CS_LOG_SAY(
            words, CS_T_INCIDENT_WITH_QUARANTINE, {"what", title},
            {"who", who != nullptr ? who : cs_log_fixed(words, CS_T_INCIDENT_SOME_NODE_INSIDE)});
    }
    if (refused != nullptr && refused->message->subject != nullptr) {
        title = CS_LOG_SAY(words, CS_T_INCIDENT_WITH_THRESHOLD, {"what", title},
                           {"role", refused->message->subject});
    }
    const struct cs_log_line *risk = cs_incident_first(incident, CS_MESSAGE_QUORUM_AT_RISK);
    const struct cs_log_line *kept = cs_incident_first(incident, CS_MESSAGE_QUORUM_REGAINED);
    if (incident->type > CS_INCIDENT_FORM_FAILED && risk != nullptr && kept != nullptr &&
        kept > risk) {
        title = CS_LOG_SAY(words, CS_T_INCIDENT_WITH_QUORUM, {"what", title});
    }
    return title;
}

const struct cs_interruption *cs_incident_longest_proven(const struct cs_incident *incident)
{
    const struct cs_interruption *longest = nullptr;
    for (size_t i = 0; i < incident->n_interruptions; i++) {
        const struct cs_interruption *one = &incident->interruptions[i];
        if (longest == nullptr ||
            (one->least > longest->least &&
             (one->purpose == CS_ROLE_FOR_USERS || longest->purpose != CS_ROLE_FOR_USERS))) {
            longest = one;
        }
    }
    return longest;
}

const struct cs_interruption *cs_incident_longest(const struct cs_incident *incident, size_t *count)
{
    const struct cs_interruption *longest = nullptr;
    *count = 0;
    for (size_t i = 0; i < incident->n_interruptions; i++) {
        const struct cs_interruption *one = &incident->interruptions[i];
        if (one->purpose != CS_ROLE_FOR_USERS) {
            continue;
        }
        /* One without an end may be the longest, whatever is proven of it. */
        bool is_open = one->end.certainty == CS_CERTAINTY_UNKNOWN;
        bool was_open = longest != nullptr && longest->end.certainty == CS_CERTAINTY_UNKNOWN;
        if (longest == nullptr || (is_open == was_open ? one->least > longest->least : is_open)) {
            longest = one;
        }
        ++*count;
    }
    return longest;
}

bool cs_incident_is_about_services(const struct cs_incident *incident)
{
    return incident->n_interruptions > 0 &&
           incident->interruptions[0].of >= CS_INTERRUPTED_INSTANCE;
}

bool cs_incident_may_have_other_roles(const struct cs_incident *incident)
{
    size_t count;
    for (size_t i = 0; i < incident->n_questions; i++) {
        if (incident->questions[i].type == CS_OPEN_ROLES) {
            return true;
        }
    }
    if (incident->type <= CS_INCIDENT_FORM_FAILED) {
        return cs_incident_longest(incident, &count) == nullptr;
    }
    /* No record of a failure's effect doesn't show that it had none. */
    bool is_failure = (incident->type >= CS_INCIDENT_SERVICE_FAILED &&
                       incident->type <= CS_INCIDENT_FAILOVER) ||
                      incident->type == CS_INCIDENT_ERROR;
    return is_failure && incident->n_interruptions == 0;
}

/* The time for which one service was down, if it came back after each of several failures; else -1.
 */
static cs_time total_of_service(const struct cs_incident *incident)
{
    cs_time total = 0;
    for (size_t i = 0; i < incident->n_interruptions; i++) {
        const struct cs_interruption *it = &incident->interruptions[i];
        if (it->of != CS_INTERRUPTED_APPLICATION || !cs_interruption_is_bounded(it) ||
            !cs_same_name(it->name, incident->subject)) {
            return -1;
        }
        total += it->end.line->at - it->begin.line->at;
    }
    return incident->n_interruptions > 1 ? total : -1;
}

const char *cs_incident_effect(const struct cs_log_words *words, const struct cs_incident *incident)
{
    size_t count;
    const struct cs_interruption *longest = cs_incident_longest(incident, &count);
    if (total_of_service(incident) >= 0) {
        return CS_LOG_SAY(
            words, CS_T_INCIDENT_BRIEF_TOTAL,
            {"length", cs_say_span(words->arena, (double)total_of_service(incident))});
    }
    if (longest == nullptr && incident->n_interruptions > 0 &&
        !cs_incident_may_have_other_roles(incident)) { /* the cluster's own groups */
        longest = &incident->interruptions[0];
        count = incident->n_interruptions;
    }
    if (longest == nullptr) {
        return cs_log_fixed(words, cs_incident_may_have_other_roles(incident)
                                       ? CS_T_IS_UNKNOWN
                                       : CS_T_INCIDENT_NONE_SEEN);
    }
    const char *text = longest->end.certainty == CS_CERTAINTY_UNKNOWN &&
                               longest->least >= CS_TELLING_MINIMUM
                           ? CS_LOG_SAY(words, CS_T_INCIDENT_BRIEF_OPEN,
                                        {"least", cs_interruption_least(words, longest)})
                           : cs_interruption_brief(words, longest);
    const char *at_most = cs_interruption_at_most(words, longest);
    if (incident->downtime == CS_TIME_MAX && longest->is_left_down && longest->back == nullptr) {
        text = cs_log_fixed(words, CS_T_INCIDENT_BRIEF_LEFT_DOWN);
    }
    if (at_most != nullptr && longest->back->at - longest->end.line->at <= CS_HOUR) {
        text = CS_LOG_SAY(words, CS_T_INCIDENT_BRIEF_BOUND, {"most", at_most});
    }
    if (count > 1 ||
        (longest->of != CS_INTERRUPTED_HOST && !cs_same_name(longest->name, incident->subject))) {
        text = CS_LOG_SAY(words, CS_T_INCIDENT_BRIEF_OUT, {"name", longest->name},
                          {"length", text});
    }
    return count == 1 ? text
                      : CS_LOG_SAY(words, CS_T_INCIDENT_BRIEF_MORE, {"first", text},
                                   {"count", cs_log_number(words, incident->n_interruptions - 1)});
}
