/* models/xprotect/clients.h: what people depend on, as they see it. */
#ifndef CS_CLIENTS_H
#define CS_CLIENTS_H

#include "models/state.h"

/* Emits what has changed for the clients to whom the news (enum cs_news) may make a difference, and
 * for those of the stale components. */
void cs_clients_look(struct cs_world *w, unsigned news);

/* Whether the cameras of a recording server, a component, reach a standby, a copy that runs. */
bool cs_standby_gets_video(const struct cs_world *w, int standby, int recorder);
/* What a client misses, in words, or NULL when it has all; and the machine that serves it. */
const char *cs_client_missing(const struct cs_world *w, int client, const char **where);

/* Whether an address in Registered Services leads to the machine; one that was never given is taken
 * to be the one at which the Management Server is found. */
bool cs_registered_leads_to(const struct cs_world *w, enum cs_component_id type, int from,
                            int machine);

/* Whether the component works where its users look for it: at its registered address, and beside
 * the working Management Server if IIS hosts it. */
bool cs_component_serves(const struct cs_world *w, int component);

/* Notes in the trace if the Service Channel's registered address doesn't lead to it. Every other
 * address has a service of its own that shows this. */
void cs_clients_note_addresses(struct cs_world *w);

/* Whether the operator of a live video client sees nothing of the recording server's cameras; with
 * CS_NONE, of those of any recording server. `recorder` is a component. */
bool cs_cameras_lack_video(const struct cs_world *w, int client, int recorder);

#endif
