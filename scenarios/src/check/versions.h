/* scenarios/src/check/versions.h: which versions the makers support together. `init` and `check`
 * both ask here. */
#ifndef CS_CHECK_VERSIONS_H
#define CS_CHECK_VERSIONS_H

#include "models/design/design.h"

/* The versions of Windows Server from `oldest` to `newest`. */
struct cs_windows_range {
    enum cs_windows oldest, newest;
};

/* Those on which Microsoft supports this version of SQL Server, a year from 2008 to 2025 in which
 * one was released (fact X191). */
struct cs_windows_range cs_windows_for_sql(int version);

#endif
