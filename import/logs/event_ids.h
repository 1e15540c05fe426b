/* import/logs/event_ids.h: the cluster's events as text without an id, as a cluster log has them.
 * cs_event_message in reader.h is for events with an id. */
#ifndef CS_IMPORT_LOGS_EVENT_IDS_H
#define CS_IMPORT_LOGS_EVENT_IDS_H

#include "import/evidence.h"
#include "import/logs/cluster_log_pattern.h"

/* What the text says: the same as its event would. The message points to `text` and into `match`.
 * False if the wording is unknown. */
bool cs_event_text_message(const char *text, bool is_cut, struct cs_pattern_match *match,
                           struct cs_message *message);

/* Whether the cluster's event with this id is read. */
bool cs_event_is_known(int id);

#endif
