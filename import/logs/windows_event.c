/* import/logs/windows_event.c: finds out whose event it is, and what it says. */
#include "import/logs/windows_event.h"

#include <string.h>

#include "import/logs/errorlog.h"
#include "import/logs/event_ids.h"
#include "import/logs/system_events.h"
#include "sim/base/caseless.h"

enum { WINDOWS_STARTED = 12, WINDOWS_STOPPED = 13, LEVEL_INFORMATION = 4 };
enum { SHUTDOWN_REQUESTED = 1074, LOG_STARTED = 6005, LOG_STOPPED = 6006 };

/* An id means something only together with its provider. */
enum provider { UNNAMED, CLUSTER, SERVICE_MANAGER, KERNEL, POWER, EVENT_LOG, OTHER };

static enum provider provider_of(const char *name)
{
    static const char prefix[] = "Microsoft-Windows-";
    if (name == nullptr) {
        return UNNAMED;
    }
    name += cs_caseless_begins(name, prefix) ? strlen(prefix) : 0;
    /* Tables cut long names. */
    if (cs_same_name(name, "FailoverClustering") || cs_same_name(name, "FailoverClusterin") ||
        cs_same_name(name, "ClusSvc")) {
        return CLUSTER;
    }
    if (cs_same_name(name, "Service Control Manager")) {
        return SERVICE_MANAGER;
    }
    return cs_same_name(name, "Kernel-General") ? KERNEL
           : cs_same_name(name, "Kernel-Power") ? POWER
           : cs_same_name(name, "EventLog")     ? EVENT_LOG
                                                : OTHER;
}

static bool is_about_service(int id)
{
    return id >= 7000 && id < 7100;
}

/* The lines of a cluster log, which its diagnostic channel has as events. */
static bool is_diagnostic(int id)
{
    return id >= 2048 && id <= 2051;
}

/* Copies the only text in quotation marks. False: there is none, or several. */
static bool only_quotation(const char *text, char out[CS_PATTERN_TEXT_MOST + 1])
{
    static const char *const marks[] = {"\"", "'", "„", "“", "”", "‘", "’", "«", "»"};
    const char *ends[2] = {nullptr, nullptr};
    size_t count = 0;
    for (const char *at = text; *at != '\0'; at++) {
        bool is_apostrophe = at > text && cs_is_log_letter(at[-1]) && *at == '\'' &&
                             cs_is_log_letter(at[1]);
        for (size_t i = 0; i < CS_LEN(marks) && !is_apostrophe; i++) {
            if (strncmp(at, marks[i], strlen(marks[i])) == 0 && count++ < CS_LEN(ends)) {
                ends[count - 1] = count == 1 ? cs_after_blanks(at + strlen(marks[i])) : at;
            }
        }
    }
    if (count != CS_LEN(ends) || ends[1] <= ends[0] || ends[1] - ends[0] > CS_PATTERN_TEXT_MOST) {
        return false;
    }
    size_t length = (size_t)(ends[1] - ends[0]);
    length -= ends[0][length - 1] == ' ';
    memcpy(out, ends[0], length);
    out[length] = '\0';
    return true;
}

static bool tells_restart(const struct cs_logged_event *event, enum provider provider)
{
    const bool fits = provider == UNNAMED && cs_is_system_event_text(event->text);
    return (event->id == CS_EVENT_REBOOTED && (provider == POWER || fits)) ||
           (event->id == CS_EVENT_ENDED_UNEXPECTEDLY &&
            (provider == EVENT_LOG || provider == UNNAMED));
}

/* The account of event 1074, from its values or its English text; NULL: unknown. */
static const char *account_of(const struct cs_logged_event *event,
                              char out[CS_PATTERN_TEXT_MOST + 1])
{
    constexpr size_t ACCOUNT = 6;
    if (event->n_values > ACCOUNT) {
        return event->values[ACCOUNT];
    }
    static const char before[] = " on behalf of user ";
    const char *from = strstr(event->text, before);
    const char *to = from == nullptr ? nullptr : strstr(from, " for the following reason");
    if (to == nullptr || to < from + strlen(before) || to - from > CS_PATTERN_TEXT_MOST) {
        return nullptr;
    }
    from += strlen(before);
    memcpy(out, from, (size_t)(to - from));
    out[to - from] = '\0';
    return out;
}

static bool is_request(const struct cs_logged_event *event)
{
    return event->id == SHUTDOWN_REQUESTED &&
           (event->provider == nullptr ? strstr(event->text, " has initiated the ") != nullptr
                                       : cs_same_name(event->provider, "User32"));
}

static bool message_of(const struct cs_logged_event *event, struct cs_pattern_match *match,
                       struct cs_message *message)
{
    const enum provider provider = provider_of(event->provider);
    const int level = event->level > 0 ? event->level : LEVEL_INFORMATION;
    const char *own[2] = {match->kept[0], nullptr};
    if (provider == KERNEL) {
        *message = (struct cs_message){.type = CS_MESSAGE_HOST_STATE,
                                       .to = event->id == WINDOWS_STARTED ? "Running" : "Off",
                                       .text = event->text};
        return event->id == WINDOWS_STARTED || event->id == WINDOWS_STOPPED;
    }
    if (provider == EVENT_LOG && (event->id == LOG_STARTED || event->id == LOG_STOPPED)) {
        *message = (struct cs_message){.type = CS_MESSAGE_HOST_STATE,
                                       .to = event->id == LOG_STARTED ? "Running" : "ShuttingDown",
                                       .text = event->text};
        return true;
    }
    if (is_request(event)) {
        constexpr size_t TYPE = 4;
        const bool restarts = strstr(event->text, "initiated the restart") != nullptr ||
                              (event->n_values > TYPE &&
                               cs_same_name(event->values[TYPE], "restart"));
        *message = (struct cs_message){.type = CS_MESSAGE_HOST_REQUEST,
                                       .event_id = event->id,
                                       .to = restarts ? "Running" : nullptr,
                                       .detail = account_of(event, match->kept[0]),
                                       .text = event->text};
        return true;
    }
    if (tells_restart(event, provider)) {
        *message = (struct cs_message){
            .type = CS_MESSAGE_HOST_RESTARTED, .event_id = event->id, .text = event->text};
        return true;
    }
    if (is_about_service(event->id)) {
        return (provider == SERVICE_MANAGER || provider == UNNAMED) &&
               cs_service_event_message(event, match->kept[0], message);
    }
    if ((provider != CLUSTER && provider != UNNAMED) || is_diagnostic(event->id)) {
        return false;
    }
    if (event->n_values == 0 && cs_event_text_message(event->text, false, match, message)) {
        return true;
    }
    if (event->n_values > 0 || provider == UNNAMED) {
        return provider == CLUSTER && cs_event_message(event->id, level, event->values,
                                                       event->n_values, event->text, message);
    }
    /* Translations change the order of the values, so only a single one is certain. */
    size_t n_own = only_quotation(event->text, match->kept[0]) ? 1 : 0;
    return event->id > 0 && cs_event_message(event->id, level, own, n_own, event->text, message);
}

/* Event Viewer's tables have no computer, but SQL Server names it at each start. */
static void name_writer(struct cs_log_reading *reading, const struct cs_logged_event *event)
{
    char name[CS_SQL_NAME_SIZE];
    const char *node = cs_errorlog_after(event->text, CS_SQL_NAMES_NODE);
    const char *server = cs_errorlog_after(event->text, "Server name is '");
    if (event->computer == nullptr && (node != nullptr || reading->file->node == nullptr) &&
        cs_errorlog_name(node != nullptr ? node : server, "'", name) != nullptr) {
        reading->file->node = cs_arena_text(reading->arena, name, strcspn(name, "\\"));
    }
}

/* Event 6008 also gives a record at the time that it names. */
static void add_last_sign(struct cs_log_reading *reading, const struct cs_logged_event *event,
                          cs_instant at)
{
    const bool is_utc = reading->file->offset_basis == CS_OFFSET_STATED;
    const int zone = !is_utc                              ? 0
                     : reading->options->has_event_offset ? reading->options->event_offset_minutes
                                                          : CS_ZONE_UNKNOWN;
    const cs_instant last = cs_last_sign_of_life(event, at, is_utc, zone);
    if (last < 0 && zone == CS_ZONE_UNKNOWN && event->text[0] != '\0' &&
        reading->file->problem == nullptr) {
        reading->file->problem = "Event 6008 says when Windows failed, but in local time. Give "
                                 "that zone with --event-zone.";
    }
    const struct cs_message message = {
        .type = CS_MESSAGE_HOST_LOST, .event_id = event->id, .text = event->text};
    if (last >= 0) {
        cs_log_cover(reading, last, event->computer);
        cs_log_add(reading, last, event->line, event->process, event->computer, &message);
    }
}

bool cs_windows_event_add(struct cs_log_reading *reading, const struct cs_logged_event *event,
                          cs_instant at)
{
    struct cs_pattern_match match;
    struct cs_message message = {0};
    struct cs_errorlog_names names;
    const bool is_sql = event->provider != nullptr && cs_is_sql_provider(event->provider);
    const bool is_of_use = is_sql ? cs_sql_event_message(event, &names, &message)
                                  : message_of(event, &match, &message);
    if (at >= 0) {
        cs_log_count(reading, at, event->computer);
    }
    if (is_sql) {
        name_writer(reading, event);
        reading->file->lacks_changes |= !is_of_use && event->id == CS_REPLICA_STATE_CHANGED;
    }
    if (!is_of_use) {
        reading->file->n_unknown++;
    } else if (at >= 0) {
        if (message.type == CS_MESSAGE_HOST_RESTARTED && event->id == CS_EVENT_ENDED_UNEXPECTEDLY) {
            add_last_sign(reading, event, at);
        }
        cs_log_add(reading, at, event->line, event->process, event->computer, &message);
    } else {
        cs_log_add_undated(reading, event->line, &message);
    }
    return (is_of_use && message.type != CS_MESSAGE_OTHER_ERROR) || event->n_values > 0 ||
           provider_of(event->provider) != CLUSTER || !cs_event_is_known(event->id);
}
