/* tests/import/exports.h: made configurations in the collector's format, and what becomes of them.
 * JSON is written with apostrophes for quotes. */
#ifndef CS_TESTS_IMPORT_EXPORTS_H
#define CS_TESTS_IMPORT_EXPORTS_H

#include <cjson/cJSON.h>

#include "import/design/design.h"
#include "models/design/design.h"

struct cs_made_export {
    struct cs_arena *arena;
    cJSON *json;
    struct cs_measured_durations durations;
    /* After cs_export_try: */
    const struct cs_imported_design *imported; /* NULL: `said` is the reason */
    const struct cs_design *design;            /* as the reader of designs loads it */
    const char *said;                          /* all notes, each on a line */
};

/* Cluster HARBOUR of Windows Server 2019: EAST and WEST, the networks LAN and Beat, and the core
 * group with Core IP, Core Name and the witness disk Vote. */
struct cs_made_export cs_export_begin(void);
void cs_export_end(struct cs_made_export *made);

void cs_export_add(struct cs_made_export *made, const char *section, const char *format, ...)
    CS_PRINTF(3, 4);

/* Sets members of the object with this Name; with NULL, of the section itself. */
void cs_export_set(struct cs_made_export *made, const char *section, const char *name,
                   const char *members);
void cs_export_parameter(struct cs_made_export *made, const char *resource, const char *name,
                         const char *value);
void cs_export_node(struct cs_made_export *made, const char *name, int number);
void cs_export_resource(struct cs_made_export *made, const char *group, const char *name,
                        const char *type, const char *needs);

/* A role on EAST with "NAME IP" (10.1.0.`host`) and "NAME Name". */
void cs_export_role(struct cs_made_export *made, const char *name, int host);

/* Role DB with the resources "DB Disk", "DB Engine" (instance CCTV) and "DB Agent". */
void cs_export_sql(struct cs_made_export *made);

/* Role VMS with the resources Manager and Events. */
void cs_export_xprotect(struct cs_made_export *made);

/* Role and resource `name`, with synchronous replicas of the database on EAST and WEST. */
void cs_export_replicas(struct cs_made_export *made, const char *name, int host,
                        const char *database);

/* Imports it. It is an assertion if a design results that doesn't load, or if a refusal has no
 * reason. Returns whether there is a design. */
bool cs_export_try(struct cs_made_export *made);
bool cs_export_try_configuration(struct cs_made_export *made,
                                 const struct cs_configuration *configuration);

/* Runs the design for 15 minutes with these actions. Returns the subjects of all roles and services
 * that were ever not online or not working, each on a line. */
const char *cs_export_troubles(struct cs_made_export *made, const char *actions);

/* NULL: the design has none of this name. */
const struct cs_resource *cs_export_loaded(const struct cs_made_export *made, const char *name);

#endif
