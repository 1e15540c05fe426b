/* import/logs/cluster_log_header.h: the sections and the header of a cluster log, which it has
 * since Windows Server 2016 (docs/specification/facts.md, 9.1). */
#ifndef CS_IMPORT_LOGS_CLUSTER_LOG_HEADER_H
#define CS_IMPORT_LOGS_CLUSTER_LOG_HEADER_H

#include "import/logs/reader.h"

enum cs_log_section {
    CS_SECTION_RECORDS, /* also before any title */

    CS_SECTION_HEADER,
    CS_SECTION_TABLE,  /* the state at the time of the export; it ends at an empty line */
    CS_SECTION_SKIPPED /* other providers' events, and what is unknown */
};

/* Start with {0}. */
struct cs_log_header {
    bool is_used; /* records have followed: the next line of a header begins another log */
    bool is_local, has_offset;
    int offset_minutes;
};

/* Whether the line is the title of a section, and of which. */
bool cs_log_section_title(const char *line, enum cs_log_section *section);

/* Where a statement of the header begins in the line; NULL: it has none. */
const char *cs_log_header_find(const char *line);

/* Begins a header, unless one has just begun. */
void cs_log_header_begin(struct cs_log_header *header, struct cs_log_reading *reading);

/* Reads a statement, from where it was found. */
void cs_log_header_read(struct cs_log_header *header, struct cs_log_reading *reading,
                        const char *statement, bool is_cut);

/* Call it for each record. */
void cs_log_header_use(struct cs_log_header *header, struct cs_log_reading *reading);

#endif
