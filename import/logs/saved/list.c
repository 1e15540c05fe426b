/* import/logs/saved/list.c: events as "Label: value" lines: Event Viewer's "Copy details as text",
 * wevtutil /f:text and Format-List. */
#include <string.h>

#include "import/logs/saved/saved.h"
#include "sim/base/caseless.h"

/* The field that the line's label names, and what follows that. NULL: it has no label. */
static const char *read_label(const char *line, enum cs_event_field *field)
{
    enum { LONGEST_LABEL = 40, DEEPEST_INDENT = 4 };
    const char *name = line + strspn(line, " \t>");
    size_t length = strcspn(name, ":");
    const char *value = name + length + 1;
    if (name[length] != ':' || length > LONGEST_LABEL || name - line > DEEPEST_INDENT) {
        return nullptr;
    }
    while (length > 0 && name[length - 1] == ' ') {
        length--;
    }
    *field = cs_saved_field_named(name, length);
    return value;
}

bool cs_saved_list_begins(const char *line)
{
    enum cs_event_field field = CS_FIELDS;
    const char *value = read_label(line, &field);
    if (value != nullptr &&
        (cs_caseless_begins(line, "TimeCreated ") || cs_caseless_begins(line, "Event ID:"))) {
        return true;
    }
    return value != nullptr && field == CS_FIELD_PROVIDER &&
           (strstr(value, "FailoverClustering") != nullptr || strstr(value, "ClusSvc") != nullptr ||
            strstr(value, "MSSQL") != nullptr ||
            strstr(value, "Service Control Manager") != nullptr || strstr(line, "ProviderName"));
}

/* Format-Table names the provider above its rows, with no blank before the colon. */
static bool is_title_of_rows(const char *line)
{
    return line[0] == ' ' && strncmp(line + strspn(line, " "), "ProviderName: ", 14) == 0;
}

bool cs_saved_read_list(struct cs_saved_events *events, const char *line)
{
    enum cs_event_field field = CS_FIELDS;
    const char *value = read_label(line, &field);
    if (value != nullptr && is_title_of_rows(line)) {
        cs_saved_finish(events);
        events->provider.length = 0;
        cs_text_puts(&events->provider, value);
        return true;
    }
    if (value != nullptr && field != CS_FIELDS) {
        /* A level comes as a number and as a name; any other field only once. */
        if (events->is_described || events->is_row ||
            (events->fields[field].length > 0 && field != CS_FIELD_LEVEL)) {
            cs_saved_finish(events);
        }
        events->label = events->fields[field].length == 0 ? field : CS_FIELDS;
        events->is_described = field == CS_FIELD_MESSAGE && strstr(line, "Message") == nullptr;
        cs_saved_add(events, events->label, value, strlen(value));
        return true;
    }
    if (events->first_line == 0 || events->is_row) {
        return false;
    }
    bool ends_message = strncmp(line, "Event Xml:", 10) == 0 || strncmp(line, "Event[", 6) == 0;
    bool goes_on = events->is_described || strchr(" \t", line[0]) != nullptr; /* or it is empty */
    if (events->label != CS_FIELD_MESSAGE || ends_message || !goes_on) {
        events->label = CS_FIELDS;
    }
    cs_saved_add(events, events->label, " ", 1);
    cs_saved_add(events, events->label, line, strlen(line));
    return events->label != CS_FIELDS || value != nullptr || ends_message;
}
