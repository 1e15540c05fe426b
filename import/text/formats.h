/* import/text/formats.h: files that aren't read. Each function returns whole sentences that name
 * the format and say what to do instead, or NULL. They are static. */
#ifndef CS_IMPORT_TEXT_FORMATS_H
#define CS_IMPORT_TEXT_FORMATS_H

#include "sim/base/base.h"

/* What to do for any file that can't be used. */
#define CS_REMEDY_COLLECT                                                                          \
    "Run \"clustersim import --collector > collect.ps1\", run that script on a cluster node, and " \
    "import the folder that it writes."
#define CS_REMEDY_CLUSTER_LOG                                                                      \
    "Run \"Get-ClusterLog -Destination .\" on a cluster node, and import the files that it "       \
    "writes."

#define CS_REMEDY_EVENTS                                                                           \
    "Events as XML are exact: run \"wevtutil qe System /f:RenderedXml > events.xml\" on each "     \
    "node, and the same with Application for SQL Server's events."

enum { CS_FORMAT_HEAD = 512 };

/* A file that is no text, by its name and its first CS_FORMAT_HEAD bytes, or all that it has. */
const char *cs_binary_format(const char *name, const unsigned char *head, size_t length);

/* A text that is no log, whatever follows this line. `is_first`: only blank ones precede it. */
const char *cs_certain_format(const char *line, bool is_first);

/* What a text with this line probably is, unless a log follows. */
const char *cs_likely_format(const char *line);

/* What the other lines of a text, or its name, say about a format that these have found. */
const char *cs_closer_format(const char *format, const char *name, const char *line);

/* Whether such a format is any XML, which may yet turn out to have events. */
bool cs_is_any_xml(const char *format);

/* Whether clustersim wrote this line, at the start of its .log report. */
bool cs_is_own_log(const char *line);

#endif
