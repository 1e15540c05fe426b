/* What the records of an ERRORLOG say. Numbers and fixed words are those of Microsoft's list
 * "Database Engine events and errors". */
#include <string.h>

#include "import/logs/errorlog.h"

struct wording {
    const char *begins;
    const char *has; /* further on; NULL: nothing */
    const char *detail;
    enum cs_message_type type;
    int error;
};

#define STOP(begins, reason)       {begins, nullptr, reason, CS_MESSAGE_SQL_STOPPING, 0}
#define FAULT(number, begins, has) {begins, has, nullptr, CS_MESSAGE_SQL_ERROR, number}

#define DUMP(begins)               {begins, nullptr, "dump", CS_MESSAGE_SQL_ERROR, 0}

static const struct wording WORDINGS[] = {
    {"Microsoft SQL Server ", " - ", nullptr, CS_MESSAGE_SQL_STARTING, 0},
    {"SQL Server is now ready for client connections", nullptr, nullptr, CS_MESSAGE_SQL_READY, 0},
    {"Recovery is complete", nullptr, nullptr, CS_MESSAGE_SQL_RECOVERED, 0},
    STOP("SQL Server is terminating in response to a ", "stop request"),
    STOP("Server shut down by ", "stop request"),
    STOP("SQL Server shutdown due to Ctrl-C", "stop request"),
    STOP("SQL Server is terminating because of a system shutdown", "shutdown"),
    STOP("SQL Server is terminating because of fatal exception", "error"),
    STOP("SQL Server must shut down in order to recover a database", "error"),
    STOP("SQL Server shutdown has been initiated", nullptr),
    FAULT(19407, "The lease between availability group ", "has expired"),
    FAULT(19419, "Windows Server Failover Cluster did not receive a process event signal", nullptr),
    FAULT(19421, "SQL Server hosting availability group ", "did not receive a process event"),
    FAULT(19422, "The renewal of the lease between availability group ", "failed"),
    FAULT(0, "Always", "(WSFC) node has lost quorum"),
    {"Always", "Clustering node is online", nullptr, CS_MESSAGE_QUORUM_REGAINED, 0},
    FAULT(41144, "The local availability replica of availability group ", "in a failed state"),
    FAULT(35206, "A connection timeout has occurred on a previously established", nullptr),
    FAULT(823, "The operating system returned error ", " at offset "),
    FAULT(824, "SQL Server detected a logical consistency-based I/O error", nullptr),
    FAULT(833, "SQL Server has encountered ", "I/O requests taking longer than"),
    FAULT(9001, "The log for database ", "is not available"),
    FAULT(9002, "The transaction log for database ", " is full"),
    FAULT(1101, "Could not allocate a new page for database ", nullptr),
    FAULT(1105, "Could not allocate space for object ", nullptr),
    FAULT(701, "There is insufficient system memory in resource pool ", nullptr),
    FAULT(17883, "Process ", "appears to be non-yielding on Scheduler"),
    FAULT(17884, "New queries assigned to process on Node ", "have not been picked"),
    FAULT(3417, "Cannot recover the master database", nullptr),
    FAULT(1814, "Could not create tempdb", nullptr),
    FAULT(17120, "SQL Server could not spawn ", nullptr),
    FAULT(17182, "TDSSNIClient initialization failed", nullptr),
    FAULT(17826, "Could not start the network library", nullptr),
    DUMP("Stack Signature for the dump is"),
    DUMP("Unable to create stack dump file"),
    DUMP("***Stack Dump being sent to"),
    DUMP("SqlDumpExceptionHandler: Process"),
    DUMP("This program has encountered a fatal error"),
};

/* Further errors that are known by their number alone. */
static const int ERRORS[] = {
    912,   /* an upgrade script failed */
    926,   /* a database is suspect */
    945,   /* a database can't be opened */
    3314,  /* undoing an operation failed */
    3414,  /* recovery failed */
    17053, /* an error of the operating system, such as a full or lost disk */
    17113, /* master can't be opened */
    17204, /* a file can't be opened */
    17207, /* the same */
    17888, /* all schedulers are deadlocked */
    26023, /* the port is in use */
};

const char *cs_errorlog_after(const char *text, const char *words)
{
    while (*words != '\0' && *text == *words) {
        text++;
        words++;
    }
    return *words == '\0' ? text : nullptr;
}

const char *cs_errorlog_name(const char *text, const char *end, char name[CS_SQL_NAME_SIZE])
{
    const char *found = text != nullptr ? strstr(text, end) : nullptr;
    if (found == nullptr || found == text || found - text >= CS_SQL_NAME_SIZE) {
        return nullptr;
    }
    memcpy(name, text, (size_t)(found - text));
    name[found - text] = '\0';
    return found + strlen(end);
}

int cs_errorlog_error_number(const char *text)
{
    enum { LONGEST_WORD = 24, MOST_DIGITS = 6 };
    int error = 0;
    for (int i = 0; i < 3; i++) {
        size_t word = strcspn(text, ":0123456789");
        if (word == 0 || word > LONGEST_WORD || text[word] != ':') {
            return 0;
        }
        text += word + 1 + strspn(text + word + 1, " ");
        size_t digits = strspn(text, "0123456789");
        if (digits == 0 || digits > MOST_DIGITS) {
            return 0;
        }
        for (size_t k = 0; i == 0 && k < digits; k++) {
            error = error * 10 + (text[k] - '0');
        }
        text += digits;
    }
    return strlen(text) <= 4 ? error : 0;
}

static bool read_replica_role(const char *text, struct cs_errorlog_names *names,
                              struct cs_message *message)
{
    const char *at = cs_errorlog_after(
        text, "The state of the local availability replica in availability group '");
    at = cs_errorlog_name(at, "' has changed from '", names->group);
    at = cs_errorlog_name(at, "' to '", names->from);
    if (cs_errorlog_name(at, "'", names->to) == nullptr) {
        return false;
    }
    message->type = CS_MESSAGE_REPLICA_ROLE;
    message->role = names->group;
    message->from = names->from;
    message->to = names->to;
    return true;
}

bool cs_errorlog_error_matters(int error)
{
    for (size_t i = 0; i < CS_LEN(WORDINGS); i++) {
        if (WORDINGS[i].error == error) {
            return true;
        }
    }
    for (size_t i = 0; i < CS_LEN(ERRORS); i++) {
        if (ERRORS[i] == error) {
            return true;
        }
    }
    return false;
}

bool cs_errorlog_message(const char *text, int error, struct cs_errorlog_names *names,
                         struct cs_message *message)
{
    *message = (struct cs_message){.type = CS_MESSAGE_SQL_ERROR, .text = text};
    for (size_t i = 0; i < CS_LEN(WORDINGS); i++) {
        const struct wording *wording = &WORDINGS[i];
        const char *rest = cs_errorlog_after(text, wording->begins);
        if (rest != nullptr && (wording->has == nullptr || strstr(rest, wording->has) != nullptr)) {
            message->type = wording->type;
            message->detail = wording->detail;
            message->value = wording->error;
            return true;
        }
    }
    if (read_replica_role(text, names, message)) {
        return true;
    }
    message->value = error;
    return error != 0 && *text != '\0' && cs_errorlog_error_matters(error);
}
