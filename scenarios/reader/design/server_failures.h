/* scenarios/reader/design/server_failures.h: failures of software on a server outside the cluster,
 * as members of a design's "Failures". They are as frequent as the same failures in a cluster, so
 * that both can be compared. `init` writes them, and the reader supplies them to a design without
 * a cluster. Each cs_put_ function appends to a JSON object that is open. */
#ifndef CS_SERVER_FAILURES_H
#define CS_SERVER_FAILURES_H

#include "models/design/design.h"
#include "sim/base/text.h"
#include "vocabulary/software.h"

/* Windows crashes, or a volume fails. */
void cs_put_machine_failures(struct cs_text *out, const char *computer);

/* SQL Server hangs, or gets a faulty update. */
void cs_put_sql_server_failures(struct cs_text *out, const char *computer);

/* Of the services that a cluster would run as resources. `names` has the name of the computer's
 * component of each type, or NULL. */
void cs_put_service_failures(struct cs_text *out, const char *computer,
                             const char *const names[CS_COMPONENT_TYPES]);

/* The other failures that a cluster has: an accidental restart, the link to `network` (NULL: it is
 * teamed), a crash of SQL Server, and faulty updates of the lesser services. The reader supplies
 * them only to a design with a pair. */
void cs_put_further_failures(struct cs_text *out, const char *computer, const char *network,
                             bool has_sql, const char *const names[CS_COMPONENT_TYPES]);

/* Whether the "Failures" `own`, which may be NULL, define one of these: under its name, or with its
 * steps under another name of its kind. A hang is one under any name. */
struct cJSON;
bool cs_defines_failure(const struct cJSON *own, const struct cJSON *failure);

/* Whether the source of a time, which may be NULL, is ours for a time taken from that kind of
 * hazards.def. */
bool cs_is_time_of_kind(const char *source, const char *kind);

/* In a design whose `root` omits the cluster, the machines of the Management Server stand for its
 * nodes. Returns the kind of node failure whose settings the process then inherits, or CS_NONE. */
int cs_inherited_kind(const struct cJSON *root, const struct cs_design *design,
                      const struct cs_hazard *hazard);

#endif
