/* import/incidents/signals.c: sorts messages by their types and states. */
#include "import/incidents/signals.h"

#include "import/applications.h"
#include "import/incidents/subjects.h"

/* Errors of SQL Server that are no outage by themselves. Neither is a stack dump. */
enum { SLOW_IO = 833, REPLICA_TIMEOUT = 35206 };

static bool is_failed(const char *state)
{
    return cs_names_match(state, "Failed") || cs_names_match(state, "ProcessingFailure");
}

static enum cs_role_signal signal_of_resource(const struct cs_message *message)
{
    const char *to = message->to;
    if (cs_names_match(to, "Online")) {
        return CS_SIGNAL_UP;
    }
    if (cs_names_match(message->from, "Online")) {
        return CS_SIGNAL_LEAVES;
    }
    if (cs_names_match(to, "OnlineCallIssued") || cs_names_match(to, "OnlinePending") ||
        cs_names_match(to, "WaitingToComeOnline")) {
        return CS_SIGNAL_STARTS;
    }
    /* States may be translated: two unknown ones say nothing. */
    bool is_known = cs_leaves_rest(message) || is_failed(to) || cs_has_words(to, "Offline") ||
                    cs_has_words(to, "Terminat") || cs_has_words(to, "Delay") ||
                    is_failed(message->from);
    return is_known ? CS_SIGNAL_DOWN : CS_SIGNAL_NONE;
}

static enum cs_role_signal signal_of_role(const struct cs_message *message)
{
    const char *to = message->to;
    if (cs_names_match(to, "Online")) {
        return CS_SIGNAL_UP;
    }
    if (cs_has_words(to, "Partial")) {
        return CS_SIGNAL_PARTIAL;
    }
    if (cs_names_match(message->from, "Online")) {
        return CS_SIGNAL_LEAVES;
    }
    if (cs_names_match(to, "Offline")) {
        return CS_SIGNAL_OFFLINE;
    }
    if (is_failed(to) || cs_names_match(to, "Orphaned")) {
        return CS_SIGNAL_DOWN;
    }
    if (!cs_leaves_rest(message)) {
        return cs_names_match(to, "Pending") ? CS_SIGNAL_DOWN : CS_SIGNAL_NONE;
    }
    return CS_SIGNAL_STARTS;
}

static enum cs_role_signal signal_of_replica(const struct cs_message *message)
{
    if (cs_names_match(message->to, "PRIMARY_NORMAL")) {
        return CS_SIGNAL_UP;
    }
    if (cs_names_match(message->from, "PRIMARY_NORMAL")) {
        return CS_SIGNAL_LEAVES;
    }
    if (cs_names_match(message->to, "PRIMARY_PENDING")) {
        return CS_SIGNAL_STARTS;
    }
    if (cs_names_match(message->from, "PRIMARY_PENDING")) {
        return CS_SIGNAL_DOWN;
    }
    return cs_names_match(message->to, "SECONDARY_NORMAL") ? CS_SIGNAL_YIELDS : CS_SIGNAL_NONE;
}

enum cs_role_signal cs_signal_of(const struct cs_message *message)
{
    switch ((int)message->type) {
    case CS_MESSAGE_RESOURCE_STATE:
        return signal_of_resource(message);
    case CS_MESSAGE_ROLE_STATE:
        return signal_of_role(message);
    case CS_MESSAGE_REPLICA_ROLE:
        return signal_of_replica(message);
    case CS_MESSAGE_CHECK_FAILED:
        return CS_SIGNAL_LEAVES;
    case CS_MESSAGE_RESOURCE_STOPPED:
        return cs_names_match(message->from, "Online") ? CS_SIGNAL_LEAVES : CS_SIGNAL_NONE;
    case CS_MESSAGE_RESOURCE_FAILED:
    case CS_MESSAGE_ONLINE_FAILED:
    case CS_MESSAGE_ROLE_FAILED:
    case CS_MESSAGE_FAILOVER_REFUSED:
        return CS_SIGNAL_FAILS;
    case CS_MESSAGE_ROLE_STARTING:
        return CS_SIGNAL_ATTEMPT;
    case CS_MESSAGE_ROLE_ONLINE:
        return CS_SIGNAL_UP;
    case CS_MESSAGE_ROLE_STOPPING:
        return CS_SIGNAL_STOPPING;
    case CS_MESSAGE_ROLE_OFFLINE:
        return CS_SIGNAL_OFFLINE;
    case CS_MESSAGE_MOVE_REQUESTED:
        return CS_SIGNAL_REQUESTED;
    case CS_MESSAGE_ROLE_MOVED:
        return CS_SIGNAL_MOVED;
    default:
        return CS_SIGNAL_NONE;
    }
}

bool cs_tells_change(const struct cs_message *message)
{
    return message->from != nullptr &&
           (message->type == CS_MESSAGE_RESOURCE_STATE || message->type == CS_MESSAGE_ROLE_STATE ||
            message->type == CS_MESSAGE_REPLICA_ROLE);
}

bool cs_leaves_rest(const struct cs_message *message)
{
    const char *from = message->from;
    return cs_tells_change(message) &&
           (cs_names_match(from, "Offline") || cs_names_match(from, "Failed") ||
            cs_names_match(from, "Orphaned") || cs_names_match(from, "RESOLVING_NORMAL") ||
            cs_has_words(from, "OfflineDueTo") || cs_has_words(from, "DelayRestart") ||
            cs_has_words(from, "CannotComeOnline"));
}

bool cs_is_takeover(const struct cs_message *message)
{
    return message->type == CS_MESSAGE_ROLE_MOVED && cs_has_words(message->detail, "NodeDown");
}

bool cs_is_network_sign(const struct cs_message *message)
{
    return message->type == CS_MESSAGE_HEARTBEATS_MISSED ||
           cs_trouble_of(message) == CS_INCIDENT_NETWORK;
}

cs_time cs_silence_before(const struct cs_log_line *missed, const struct cs_log_line *loss)
{
    int64_t percent = missed->message->value;
    return percent > 0 && percent < 100 && loss->at > missed->at
               ? (loss->at - missed->at) * percent / (100 - percent)
               : -1;
}

static enum cs_incident_type type_if(bool holds, enum cs_incident_type type)
{
    return holds ? type : CS_INCIDENT_TYPES;
}

static bool is_broken(const char *state)
{
    return cs_names_match(state, "Failed") || cs_names_match(state, "Unreachable") ||
           cs_names_match(state, "Down") || cs_names_match(state, "Partitioned");
}

static enum cs_incident_type trouble_of_sql(const struct cs_message *message)
{
    if (message->type == CS_MESSAGE_SQL_ERROR) {
        return type_if(message->value != SLOW_IO && message->value != REPLICA_TIMEOUT &&
                           message->detail == nullptr,
                       CS_INCIDENT_ERROR);
    }
    return cs_names_match(message->detail, "error") ? CS_INCIDENT_ERROR : CS_INCIDENT_SQL_STOPPED;
}

static enum cs_incident_type trouble_of_error(const struct cs_message *message)
{
    if (message->value != 1) {
        return CS_INCIDENT_TYPES;
    }
    bool is_check = cs_has_words(message->text, "Resource Alive result 0");
    return is_check ? CS_INCIDENT_RESOURCE_FAILED : CS_INCIDENT_ERROR;
}

static enum cs_incident_type trouble_of_windows(const struct cs_message *message)
{
    if (message->type == CS_MESSAGE_APPLICATION_STATE) {
        return type_if(!cs_names_match(message->to, "running") &&
                           cs_application_kind(message->subject) != CS_APPLICATION_HELPER,
                       CS_INCIDENT_APPLICATION_STOPPED);
    }
    return message->type == CS_MESSAGE_APPLICATION_FAILED
               ? CS_INCIDENT_APPLICATION_FAILED
               : type_if(message->type != CS_MESSAGE_HOST_REQUEST, CS_INCIDENT_HOST_FAILED);
}

enum cs_incident_type cs_trouble_of(const struct cs_message *message)
{
    switch ((int)message->type) {
    case CS_MESSAGE_QUORUM_LOST:
        return CS_INCIDENT_QUORUM_LOST;
    case CS_MESSAGE_FORM_FAILED:
        return CS_INCIDENT_FORM_FAILED;
    case CS_MESSAGE_NODE_REMOVED:
    case CS_MESSAGE_NODE_QUARANTINED:
        return CS_INCIDENT_NODE_LOST;
    case CS_MESSAGE_SERVICE_TERMINATED:
        return CS_INCIDENT_SERVICE_FAILED;
    case CS_MESSAGE_RESOURCE_STATE:
        return type_if(is_failed(message->to), CS_INCIDENT_RESOURCE_FAILED);
    case CS_MESSAGE_RESOURCE_FAILED:
    case CS_MESSAGE_CHECK_FAILED:
    case CS_MESSAGE_ONLINE_FAILED:
        return CS_INCIDENT_RESOURCE_FAILED;
    case CS_MESSAGE_ROLE_STATE:
        return type_if(is_failed(message->to), CS_INCIDENT_ROLE_FAILED);
    case CS_MESSAGE_ROLE_FAILED:
    case CS_MESSAGE_FAILOVER_REFUSED:
        return CS_INCIDENT_ROLE_FAILED;
    case CS_MESSAGE_ROLE_MOVED:
        return cs_is_takeover(message) || cs_has_words(message->detail, "Failover")
                   ? CS_INCIDENT_FAILOVER
                   : CS_INCIDENT_MOVE;
    case CS_MESSAGE_MOVE_REQUESTED:
        return CS_INCIDENT_MOVE;
    case CS_MESSAGE_WITNESS_FAILED:
        return CS_INCIDENT_WITNESS_FAILED;
    case CS_MESSAGE_JOIN_FAILED:
        return type_if(message->value == 1, CS_INCIDENT_JOIN_FAILED);
    case CS_MESSAGE_ROUTE_DOWN:
    case CS_MESSAGE_CONNECTION_LOST:
        return CS_INCIDENT_NETWORK;
    case CS_MESSAGE_INTERFACE_STATE:
    case CS_MESSAGE_NETWORK_STATE:
        return type_if(is_broken(message->to), CS_INCIDENT_NETWORK);
    case CS_MESSAGE_RESOURCE_ERROR:
        return trouble_of_error(message);
    case CS_MESSAGE_CALL_HUNG:
    case CS_MESSAGE_MONITOR_ENDED:
    case CS_MESSAGE_SERVICE_ENDED:
    case CS_MESSAGE_OTHER_ERROR:
        return CS_INCIDENT_ERROR;
    case CS_MESSAGE_SQL_ERROR:
    case CS_MESSAGE_SQL_STOPPING:
        return trouble_of_sql(message);
    case CS_MESSAGE_NODE_LEFT:
    case CS_MESSAGE_SERVICE_STOPPING:
    case CS_MESSAGE_SERVICE_STOPPED:
        return CS_INCIDENT_NODE_STOPPED;
    default:
        return cs_is_of_windows(message) ? trouble_of_windows(message) : CS_INCIDENT_TYPES;
    }
}

bool cs_is_planned(enum cs_incident_type type)
{
    return type >= CS_INCIDENT_SQL_STOPPED;
}

bool cs_needs_no_cluster(enum cs_incident_type type)
{
    return (type >= CS_INCIDENT_HOST_FAILED && type <= CS_INCIDENT_APPLICATION_FAILED) ||
           type == CS_INCIDENT_ERROR || type == CS_INCIDENT_SQL_STOPPED ||
           type == CS_INCIDENT_APPLICATION_STOPPED;
}

bool cs_is_cluster_wide(enum cs_incident_type type)
{
    return type <= CS_INCIDENT_SERVICE_FAILED || type == CS_INCIDENT_NETWORK ||
           type == CS_INCIDENT_NODE_STOPPED;
}
