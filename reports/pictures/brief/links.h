/* reports/pictures/brief/links.h: the diagram of a design with places: its networks as lines above
 * the frames, with a cable to each place that they reach. */
#ifndef CS_BRIEF_LINKS_H
#define CS_BRIEF_LINKS_H

#include "reports/pictures/brief/design.h"

/* Draws users, networks and frames from the top of the picture on. Returns where they end. */
int cs_brief_places_draw(const struct cs_brief *brief, const struct cs_brief_marks *marks,
                         const struct cs_brief_machines *nodes,
                         const struct cs_brief_networks *networks, int width);

#endif
