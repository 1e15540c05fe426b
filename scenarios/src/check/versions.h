/* scenarios/src/check/versions.h: the releases of Windows Server and SQL Server, and which of them
 * their makers support together. `init` and `check` both ask here. */
#ifndef CS_CHECK_VERSIONS_H
#define CS_CHECK_VERSIONS_H

#include "models/design/design.h"

struct cs_release {
    const char *name;     /* "2022" */
    int published;        /* year and month, such as 202211 */
    const char *last_day; /* of extended support, "2033-01-11"; NULL: not known yet */
    /* Of SQL Server: the versions of Windows Server that Microsoft supports it on (X191). */
    enum cs_windows oldest, newest;
};

extern const struct cs_release cs_windows_releases[CS_WINDOWS];

/* The oldest first. */
enum { CS_SQL_RELEASES = 8 };
extern const struct cs_release cs_sql_releases[CS_SQL_RELEASES];

/* The release of SQL Server whose year the text has; NULL. The text may be NULL. */
const struct cs_release *cs_sql_release_in(const char *text);

static inline bool cs_runs_on(const struct cs_release *sql, enum cs_windows windows)
{
    return windows >= sql->oldest && windows <= sql->newest;
}

/* The months by which the release is newer than a version of XProtect such as "2025 R2"; 0 if it
 * isn't, or if the version is NULL or has another form. Milestone's list of supported software is
 * not known here, but it can't have what was published later. */
int cs_months_after_xprotect(const struct cs_release *release, const char *xprotect);

/* The SQL Server of the time of that Windows Server, or an older one that isn't newer than the
 * version of XProtect, which may be NULL. */
const struct cs_release *cs_usual_sql(enum cs_windows windows, const char *xprotect);

#endif
