/* import/logs/errorlog.h: the parts of the reader of SQL Server's ERRORLOG. */
#ifndef CS_IMPORT_LOGS_ERRORLOG_H
#define CS_IMPORT_LOGS_ERRORLOG_H

#include "import/logs/windows_event.h"

/* ---- The form of a line: errorlog_line.c ---- */

enum cs_errorlog_date {
    CS_ERRORLOG_UNDATED,
    CS_ERRORLOG_BAD_DATE, /* it begins like a date, which is cut off or doesn't exist */
    CS_ERRORLOG_DATED,
    /* With slashes, as a viewer shows it: */
    CS_ERRORLOG_MONTH_FIRST, /* 6/15/2020 */
    CS_ERRORLOG_DAY_FIRST,   /* 15/6/2020 */
    CS_ERRORLOG_EITHER_FIRST /* 6/7/2020 */
};

#define CS_SQL_NAMES_NODE "The NETBIOS name of the local node that is running the server is '"

enum { CS_REPLICA_STATE_CHANGED = 19406 }; /* the number of that message */

struct cs_errorlog_line {
    enum cs_errorlog_date date;
    cs_instant at;         /* as it is written */
    bool has_fraction;     /* of a second, as in SQL Server's own file */
    bool has_unknown_sign; /* for AM or PM: the date is a bad one */
    /* Who wrote the record: the process itself, one of its sessions, or another known source. */
    enum { CS_SOURCE_NONE, CS_SOURCE_SERVER, CS_SOURCE_SESSION, CS_SOURCE_OTHER } source;
    bool is_indented; /* as the further lines of a record are */
    const char *text; /* the rest of the line */
};

/* Takes a line apart, without what an editor, grep or a mail put before it. `is_day_first` decides
 * a date that can be read in two ways. */
struct cs_errorlog_line cs_errorlog_split(const char *line, bool is_day_first);

/* ---- What a record says: errorlog_wording.c ---- */

/* SQL Server's names have at most 128 characters, of up to 3 bytes each. */
enum { CS_SQL_NAME_SIZE = 128 * 3 + 1 };

/* Room for the names to which a message points. */
struct cs_errorlog_names {
    char group[CS_SQL_NAME_SIZE], from[CS_SQL_NAME_SIZE], to[CS_SQL_NAME_SIZE];
};

/* The number in "Error: 823, Severity: 24, State: 2.", in any language; 0: it is another text. */
int cs_errorlog_error_number(const char *text);

/* What `text` says, but for the subject. `error` is the number that the record before it announced,
 * or 0. False if it says nothing of use. The message points to `text` and `names`. */
bool cs_errorlog_message(const char *text, int error, struct cs_errorlog_names *names,
                         struct cs_message *message);

/* Whether the error with this number concerns availability. */
bool cs_errorlog_error_matters(int error);

/* What follows `words` if `text` begins with them; otherwise NULL. */
const char *cs_errorlog_after(const char *text, const char *words);

/* Copies the text before the first `end` to `name`, and returns what follows that `end`. NULL, and
 * no change, if `text` is NULL, has no `end`, or the name is empty or too long. */
const char *cs_errorlog_name(const char *text, const char *end, char name[CS_SQL_NAME_SIZE]);

/* ---- The same in the Application log: sql_events.c ---- */

bool cs_is_sql_provider(const char *name);

/* As cs_errorlog_message, for an event of such a provider; it also sets the subject. */
bool cs_sql_event_message(const struct cs_logged_event *event, struct cs_errorlog_names *names,
                          struct cs_message *message);

#endif
