/* import/incidents/causes.c: the records that give an incident's cause. Each record up to the main
 * one gets a weight; the heaviest of each type of message are the causes. */
#include "import/incidents/findings.h"
#include "import/incidents/signals.h"
#include "sim/base/text.h"

enum { MOST_CAUSES = 3 };

/* Weights. 0: no cause. */
enum {
    LAST_RESORT = 10, /* says little more than what happened */
    VAGUE = 20,
    INDIRECT = 30,
    POSSIBLE = 40,
    DIRECT = 50,
    SPECIFIC = 60,
    DECISIVE = 70
};

struct search {
    struct cs_log_subjects *subjects;
    const struct cs_incident *incident;
    const struct cs_log_line *main;
    const struct cs_log_subject *role, *resource; /* of the main record; NULL: none */
    bool is_sql;                                  /* that role or resource is SQL Server's */
};

int cs_error_weight(const struct cs_message *message)
{
    static const struct {
        const char *words;
        int weight;
    } WORDINGS[] = {
        {"Resource Alive result", VAGUE},       {"is not healthy with given", INDIRECT},
        {"bringing resource online", INDIRECT}, {"Connection not open", VAGUE},
        {"Lease Thread terminated", VAGUE},     {"is not alive", DECISIVE},
        {"Failure detected", DECISIVE},         {"lease is no longer valid", DECISIVE},
        {"Lease timeout detected", SPECIFIC},   {"ODBC Error", SPECIFIC},
    };
    for (size_t i = 0; i < CS_LEN(WORDINGS); i++) {
        if (cs_has_words(message->text, WORDINGS[i].words)) {
            return WORDINGS[i].weight;
        }
    }
    switch ((int)message->type) {
    case CS_MESSAGE_CALL_HUNG:
    case CS_MESSAGE_SQL_STOPPING:
        return DECISIVE;
    case CS_MESSAGE_RESOURCE_ERROR:
        return message->value == 1 ? DIRECT : POSSIBLE;
    case CS_MESSAGE_OTHER_ERROR:
        return POSSIBLE;
    case CS_MESSAGE_SQL_ERROR:
        return message->value != 0 ? INDIRECT : VAGUE;
    default:
        return LAST_RESORT;
    }
}

/* ---- Nodes and quorum ---- */

/* Whether the record says that the other side has changed the witness since. */
static bool is_outdated_by_witness(const struct cs_message *message)
{
    return (message->type == CS_MESSAGE_QUORUM_LOST ||
            message->type == CS_MESSAGE_WITNESS_FAILED) &&
           (cs_has_words(message->text, "is better than") ||
            cs_has_words(message->text, "has better epoch"));
}

static int weight_for_loss(const struct search *s, const struct cs_log_line *line)
{
    const struct cs_message *message = line->message;
    bool is_quorum = s->incident->type == CS_INCIDENT_QUORUM_LOST;
    int own = cs_same_writer(line, s->main);
    if (!cs_is_within(line, s->main, CS_NOTICED)) {
        return 0;
    }
    if (is_quorum && own && is_outdated_by_witness(message)) {
        return DECISIVE;
    }
    switch ((int)message->type) {
    case CS_MESSAGE_SERVICE_TERMINATED:
        return cs_names_match(line->node, s->main->message->subject) ? DECISIVE : 0;
    case CS_MESSAGE_QUORUM_LOST:
        return own && message->event_id == 0 &&
                       (cs_has_words(message->text, "because") ||
                        cs_has_words(message->text, "failed to update"))
                   ? DECISIVE + 1
                   : 0;
    case CS_MESSAGE_CONNECTION_LOST:
        return SPECIFIC + own;
    case CS_MESSAGE_ROUTE_DOWN:
        return DIRECT + own;
    case CS_MESSAGE_WITNESS_FAILED:
        return is_quorum ? DIRECT + 2 * own : 0;
    case CS_MESSAGE_SERVICE_STOPPING:
    case CS_MESSAGE_NODE_LEFT:
        return is_quorum && line < s->main ? DECISIVE : 0;
    case CS_MESSAGE_NODE_REMOVED:
        return is_quorum && !cs_names_match(message->subject, s->main->node) ? POSSIBLE + own : 0;
    case CS_MESSAGE_HEARTBEATS_MISSED:
        return VAGUE + own;
    default:
        return cs_is_network_sign(message) ? INDIRECT : 0;
    }
}

/* For the Cluster service, the witness, or the attempt to form or join a cluster. */
static int weight_for_service(const struct search *s, const struct cs_log_line *line)
{
    const struct cs_message *message = line->message;
    if (line == s->main) {
        bool says_why = s->incident->type != CS_INCIDENT_SERVICE_FAILED || message->value != 0;
        return says_why && cs_signal_of(message) == CS_SIGNAL_NONE ? INDIRECT : 0;
    }
    if (!cs_is_within(line, s->main, CS_NOTICED) || cs_names_differ(line->node, s->main->node)) {
        return 0;
    }
    const struct cs_log_subject *resource = cs_subject_resource(s->subjects, message);
    if (s->incident->type == CS_INCIDENT_JOIN_FAILED) {
        return cs_is_network_sign(message) ? VAGUE : 0;
    }
    if (message->type == CS_MESSAGE_WITNESS_FAILED) {
        return s->incident->type == CS_INCIDENT_SERVICE_FAILED
                   ? 0
                   : DIRECT + (s->incident->type == CS_INCIDENT_FORM_FAILED);
    }
    if (message->type == CS_MESSAGE_RESOURCE_ERROR || message->type == CS_MESSAGE_CALL_HUNG) {
        return resource != nullptr && resource->is_witness &&
                       s->incident->type != CS_INCIDENT_SERVICE_FAILED
                   ? cs_error_weight(message)
                   : 0;
    }
    return message->type == CS_MESSAGE_JOIN_FAILED && line->at < s->main->at ? VAGUE : 0;
}

/* ---- Roles ---- */

/* Whether an error of a resource's DLL or monitor concerns what failed. */
static bool is_related(const struct search *s, const struct cs_log_line *line)
{
    const struct cs_message *message = line->message;
    const struct cs_log_subject *resource = cs_subject_resource(s->subjects, message);
    if (resource == nullptr) { /* only the type is logged, or the name is lost */
        const char *type = s->resource != nullptr ? s->resource->type : s->main->message->detail;
        bool is_its_process = line->process == s->main->process && line->file == s->main->file;
        bool may_be_its_type = s->is_sql ? cs_has_words(message->text, "SQL")
                                         : type == nullptr && is_its_process;
        return cs_is_within(line, s->main, CS_TOGETHER) &&
               (cs_names_match(type, message->detail) || may_be_its_type);
    }
    if (s->resource != nullptr) {
        return resource == s->resource;
    }
    return cs_subject_role(s->subjects, message) == s->role;
}

static bool begins_interruption(const struct search *s, const struct cs_log_line *line)
{
    const struct cs_interruption *first = s->incident->interruptions;
    return s->incident->n_interruptions > 0 && first->of == CS_INTERRUPTED_ROLE &&
           first->begin.line == line;
}

static int weight_for_failure(const struct search *s, const struct cs_log_line *line)
{
    const struct cs_message *message = line->message;
    bool is_near = cs_is_within(line, s->main, CS_QUIET);
    if (begins_interruption(s, line) && message->type == CS_MESSAGE_SQL_STOPPING) {
        return DECISIVE + 1;
    }
    if (s->main->message->type == CS_MESSAGE_REPLICA_ROLE && cs_is_network_sign(message)) {
        return weight_for_loss(s, line);
    }
    /* What made a role leave is logged where it was. */
    if (cs_names_differ(line->node, s->main->node) &&
        s->main->message->type != CS_MESSAGE_ROLE_MOVED &&
        (s->main->message->type != CS_MESSAGE_REPLICA_ROLE ||
         s->incident->type != CS_INCIDENT_FAILOVER)) {
        return 0;
    }
    switch ((int)message->type) {
    case CS_MESSAGE_RESOURCE_ERROR:
    case CS_MESSAGE_CALL_HUNG:
        is_near = is_near || (cs_trouble_of(message) == CS_INCIDENT_ERROR &&
                              cs_is_within(line, s->main, CS_PENDING));
        return is_near && is_related(s, line) ? cs_error_weight(message) : 0;
    case CS_MESSAGE_CHECK_FAILED:
        return is_related(s, line) ? LAST_RESORT : 0;
    case CS_MESSAGE_ONLINE_FAILED:
    case CS_MESSAGE_RESOURCE_FAILED:
        return message->value != 0 && is_related(s, line) ? LAST_RESORT + 1 : 0;
    case CS_MESSAGE_SQL_STOPPING:
        return s->is_sql && cs_is_within(line, s->main, CS_TOGETHER) ? SPECIFIC : 0;
    case CS_MESSAGE_SQL_ERROR:
        is_near = is_near || (s->main->message->type == CS_MESSAGE_REPLICA_ROLE &&
                              cs_has_words(message->text, "availability group '"));
        return s->is_sql && is_near ? cs_error_weight(message) : 0;
    case CS_MESSAGE_OTHER_ERROR:
        return is_near && s->resource != nullptr && cs_has_words(message->text, s->resource->name)
                   ? POSSIBLE
                   : 0;
    case CS_MESSAGE_INTERFACE_STATE:
        return is_near && cs_is_network_sign(message) && s->resource != nullptr &&
                       (cs_has_words(s->resource->type, "IP Address") ||
                        cs_has_words(s->resource->name, "IP Address"))
                   ? INDIRECT
                   : 0;
    default:
        return line == s->main && cs_is_takeover(message) ? LAST_RESORT : 0;
    }
}

static int weight_for_request(const struct search *s, const struct cs_log_line *line)
{
    const struct cs_message *message = line->message;
    bool is_its_role = s->role != nullptr && cs_subject_role(s->subjects, message) == s->role;
    switch ((int)message->type) {
    case CS_MESSAGE_NODE_PAUSED:
        return SPECIFIC;
    case CS_MESSAGE_MOVE_REQUESTED:
        return is_its_role ? DIRECT : 0;
    case CS_MESSAGE_ROLE_MOVED:
        return is_its_role && message->detail != nullptr ? POSSIBLE : 0;
    case CS_MESSAGE_SQL_ERROR:
        return s->main->message->type == CS_MESSAGE_REPLICA_ROLE && line <= s->main &&
                       s->incident->type == CS_INCIDENT_ROLE_STOPPED &&
                       cs_same_writer(line, s->main)
                   ? LAST_RESORT
                   : 0;
    case CS_MESSAGE_REPLICA_ROLE: /* its text has the reason */
        return s->incident->type == CS_INCIDENT_ROLE_STOPPED && line == s->main ? VAGUE : 0;
    default:
        return 0;
    }
}

/* ---- All types ---- */

/* Windows' own record that the computer or a service has failed is in the incident for that reason.
 */
static int weight_of_windows(const struct search *s, const struct cs_log_line *line)
{
    const enum cs_incident_type type = s->incident->type;
    if (line->message->type == CS_MESSAGE_HOST_REQUEST) {
        return cs_is_within(line, s->main, CS_PENDING) ? DECISIVE + 2 : 0;
    }
    if (line->message->type == CS_MESSAGE_HOST_RESTARTED) {
        return type <= CS_INCIDENT_HOST_FAILED ? DECISIVE + 2 : 0;
    }
    return line->message->type == CS_MESSAGE_APPLICATION_FAILED &&
                   type >= CS_INCIDENT_RESOURCE_FAILED && type <= CS_INCIDENT_APPLICATION_FAILED &&
                   (type != CS_INCIDENT_APPLICATION_FAILED ||
                    !cs_names_match(line->message->detail, "crash")) &&
                   cs_is_within(line, s->main, CS_QUIET)
               ? SPECIFIC
               : 0;
}

static int weight_of(const struct search *s, const struct cs_log_line *line)
{
    if (cs_is_of_windows(line->message)) {
        return weight_of_windows(s, line);
    }
    switch ((int)s->incident->type) {
    case CS_INCIDENT_SQL_START_FAILED:
        return line->message->type == CS_MESSAGE_SQL_ERROR ||
                       cs_trouble_of(line->message) == CS_INCIDENT_ERROR
                   ? cs_error_weight(line->message)
                   : 0;
    case CS_INCIDENT_QUORUM_LOST:
    case CS_INCIDENT_NODE_LOST:
        return weight_for_loss(s, line);
    case CS_INCIDENT_FORM_FAILED:
    case CS_INCIDENT_SERVICE_FAILED:
    case CS_INCIDENT_WITNESS_FAILED:
    case CS_INCIDENT_JOIN_FAILED:
        return weight_for_service(s, line);
    case CS_INCIDENT_RESOURCE_FAILED:
    case CS_INCIDENT_ROLE_FAILED:
    case CS_INCIDENT_FAILOVER:
        return weight_for_failure(s, line);
    case CS_INCIDENT_ROLE_STOPPED:
    case CS_INCIDENT_MOVE:
        return weight_for_request(s, line);
    case CS_INCIDENT_ERROR:
        return line == s->main && line->message->type != CS_MESSAGE_SERVICE_ENDED &&
               line->message->type != CS_MESSAGE_MONITOR_ENDED;
    default: /* that the service has stopped is the incident itself, and a start is its end */
        return line == s->main && line->message->type != CS_MESSAGE_SERVICE_STOPPED &&
               line->message->type != CS_MESSAGE_SQL_STARTING;
    }
}

/* Whether a record after the main one tells the same event, and not its consequence. */
static bool is_same_event(const struct search *s, const struct cs_log_line *line)
{
    enum cs_message_type type = line->message->type;
    if (type == CS_MESSAGE_HOST_RESTARTED || s->incident->type == CS_INCIDENT_SQL_START_FAILED) {
        return true;
    }
    if (s->incident->type ==
        CS_INCIDENT_FORM_FAILED) { /* the witness's errors in the next attempt */
        return line->at == s->main->at ||
               (type == CS_MESSAGE_RESOURCE_ERROR && cs_is_within(s->main, line, CS_PENDING));
    }
    if (s->incident->type == CS_INCIDENT_MOVE) {
        return cs_is_within(s->main, line, CS_QUIET);
    }
    bool is_report = type == CS_MESSAGE_RESOURCE_FAILED || type == CS_MESSAGE_ONLINE_FAILED ||
                     type == CS_MESSAGE_OTHER_ERROR || type == CS_MESSAGE_QUORUM_LOST;
    return line->at == s->main->at || (is_report && cs_is_within(s->main, line, CS_SAME_CHANGE));
}

static bool is_sql(const struct search *s)
{
    const struct cs_incident *incident = s->incident;
    if (s->role == nullptr) {
        return false;
    }
    if (s->resource != nullptr &&
        (s->resource->type != nullptr || cs_has_words(s->resource->name, "SQL"))) {
        return cs_has_words(s->resource->type, "SQL Server") ||
               (s->resource->type == nullptr && cs_has_words(s->resource->name, "SQL Server"));
    }
    for (size_t i = 0; i < incident->n_lines; i++) {
        const struct cs_message *message = incident->lines[i].message;
        if ((message->type == CS_MESSAGE_REPLICA_ROLE || cs_has_words(message->detail, "SQL")) &&
            cs_subject_role(s->subjects, message) == s->role) {
            return true;
        }
    }
    return false;
}

/* Puts the causes of `failure` into `causes`, and counts them. Records before `first` are
 * left out. */
static size_t find_causes(const struct cs_incident_findings *findings,
                          const struct cs_log_line *first, const struct cs_log_line *failure,
                          const struct cs_log_line *causes[MOST_CAUSES])
{
    const struct cs_incident *incident = findings->incident;
    struct cs_log_subjects *subjects = findings->tracker.subjects;
    struct search s = {.subjects = subjects,
                       .incident = incident,
                       .main = failure,
                       .role = cs_subject_role(subjects, failure->message),
                       .resource = cs_subject_resource(subjects, failure->message)};
    s.is_sql = is_sql(&s);
    const struct cs_log_line *best[CS_MESSAGE_TYPES] = {0};
    int weights[CS_MESSAGE_TYPES] = {0};
    for (const struct cs_log_line *line = first; line < incident->lines + incident->n_lines;
         line++) {
        int weight = line <= s.main || is_same_event(&s, line) ? weight_of(&s, line) : 0;
        enum cs_message_type type = is_outdated_by_witness(line->message)
                                        ? CS_MESSAGE_WITNESS_FAILED
                                        : line->message->type;
        if (weight > weights[type]) {
            weights[type] = weight;
            best[type] = line;
        }
    }
    size_t count = 0;
    while (count < MOST_CAUSES) {
        size_t heaviest = 0;
        for (size_t type = 1; type < CS_MESSAGE_TYPES; type++) {
            heaviest = weights[type] > weights[heaviest] ? type : heaviest;
        }
        if (weights[heaviest] == 0) {
            break;
        }
        weights[heaviest] = 0;
        causes[count++] = best[heaviest];
    }
    return count;
}

/* ---- Several failures ---- */

const struct cs_interruption *cs_findings_longest(const struct cs_incident *incident)
{
    const struct cs_interruption *longest = nullptr;
    for (size_t i = 0; i < incident->n_interruptions; i++) {
        const struct cs_interruption *one = &incident->interruptions[i];
        bool is_open = one->end.certainty == CS_CERTAINTY_UNKNOWN;
        bool was_open = longest != nullptr && longest->end.certainty == CS_CERTAINTY_UNKNOWN;
        if (one->purpose == CS_ROLE_FOR_USERS &&
            (longest == nullptr || (is_open == was_open ? one->least > longest->least : is_open))) {
            longest = one;
        }
    }
    return longest;
}

/* The first record after the interruption that precedes `of`. */
static const struct cs_log_line *first_record_for(const struct cs_incident *incident,
                                                  const struct cs_interruption *of)
{
    const struct cs_log_line *first = incident->lines;
    for (const struct cs_interruption *one = incident->interruptions; one < of; one++) {
        if (one->of == of->of && cs_names_match(one->name, of->name) &&
            one->end.line < of->begin.line) {
            first = one->end.line + 1;
        }
    }
    return first;
}

/* The failure behind an interruption, from `first` on; NULL: none, or it is the main record's. */
static const struct cs_log_line *other_failure(const struct cs_incident_findings *findings,
                                               const struct cs_interruption *of,
                                               const struct cs_log_line *first)
{
    const struct cs_incident *incident = findings->incident;
    struct cs_log_subjects *subjects = findings->tracker.subjects;
    const struct cs_log_line *failure = nullptr;
    for (const struct cs_log_line *line = first;
         line < incident->lines + incident->n_lines && line->at <= of->end.line->at; line++) {
        if (!cs_is_within(line, of->begin.line, CS_SAME_CHANGE) ||
            cs_trouble_of(line->message) != incident->type) {
            continue;
        }
        const struct cs_log_subject *role = cs_subject_role(subjects, line->message);
        const struct cs_log_subject *resource = cs_subject_resource(subjects, line->message);
        if (role == nullptr || !cs_names_match(role->name, of->name)) {
            continue;
        }
        if (line == incident->main) {
            return nullptr;
        }
        if (failure == nullptr && (resource == nullptr || !resource->is_auxiliary)) {
            failure = line;
        }
    }
    return failure;
}

/* Puts the causes of the longest interruption before those of the main record, of which the first
 * stays if it differs. Returns their new number. */
static size_t lead_with_longest(const struct cs_incident_findings *findings,
                                const struct cs_log_line *causes[MOST_CAUSES], size_t count)
{
    const struct cs_interruption *longest = cs_findings_longest(findings->incident);
    if (longest == nullptr) {
        return count;
    }
    const struct cs_log_line *first = first_record_for(findings->incident, longest);
    const struct cs_log_line *failure = other_failure(findings, longest, first);
    if (failure == nullptr) {
        return count;
    }
    const struct cs_log_line *of_main = count > 0 ? causes[0] : nullptr;
    count = find_causes(findings, first, failure, causes);
    if (of_main == nullptr) {
        return count;
    }
    if (count == 0) { /* another failure's cause must not pass for its own */
        causes[count++] = failure;
    }
    for (size_t i = 0; i < count; i++) {
        const struct cs_message *message = causes[i]->message;
        if (message->type == of_main->message->type &&
            cs_same_text(message->text, of_main->message->text)) {
            return count;
        }
    }
    count += count < MOST_CAUSES;
    for (size_t i = count - 1; i > 1; i--) {
        causes[i] = causes[i - 1];
    }
    causes[1] = of_main;
    return count;
}

void cs_findings_add_causes(struct cs_incident_findings *findings)
{
    struct cs_incident *incident = findings->incident;
    const struct cs_log_line *causes[MOST_CAUSES];
    size_t count = find_causes(findings, incident->lines, incident->main, causes);
    if (incident->type >= CS_INCIDENT_RESOURCE_FAILED && incident->type <= CS_INCIDENT_FAILOVER) {
        count = lead_with_longest(findings, causes, count);
    }
    incident->n_causes = (uint32_t)count;
    if (count > 0) {
        incident->causes = CS_COPY_ARRAY(findings->arena, causes, count);
    }
}
