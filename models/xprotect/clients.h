/* models/xprotect/clients.h: what people depend on, as they see it. */
#ifndef CS_CLIENTS_H
#define CS_CLIENTS_H

#include "models/state.h"

/* Emits what has changed for the clients to whom the news (enum cs_news) may make a difference, and
 * for those of the stale components. */
void cs_clients_look(struct cs_world *w, unsigned news);
/* What a client misses, in words, or NULL when it has all; and the machine that serves it. */
const char *cs_client_missing(const struct cs_world *w, int client, const char **where);

#endif
