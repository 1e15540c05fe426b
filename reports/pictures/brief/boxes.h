/* reports/pictures/brief/boxes.h: the boxes of a report's diagram: nodes with their roles, servers
 * and the storage. What failed is hatched and has a cross.
 *
 * A box is as high as its texts need, and at least as high as it is asked for. The functions
 * that draw one return its height. */
#ifndef CS_BRIEF_BOXES_H
#define CS_BRIEF_BOXES_H

#include "reports/pictures/brief/design.h"

/* A node, or a server, which has no roles. Roles begin at least `head` below the top. */
int cs_brief_machine_draw(const struct cs_brief *brief, const struct cs_story *story,
                          const struct cs_brief_machine *machine, const struct cs_brief_box *box,
                          int head);

/* The roles of a node from the top of `box` on, which is as wide as the node. Returns where they
 * end. `is_dense`: with less room around them. */
int cs_brief_roles_draw(const struct cs_brief *brief, const struct cs_story *story,
                        const struct cs_brief_machine *node, const struct cs_brief_box *box,
                        bool is_dense);

/* How wide a node must be, so that no word of its roles is broken. */
int cs_brief_roles_width(struct cs_arena *arena, const struct cs_brief_machine *node);

/* How high the name and the state of a machine are, in a box of this width. */
int cs_brief_machine_head(const struct cs_brief *brief, const struct cs_story *story,
                          const struct cs_brief_machine *machine, int width);

/* How wide its box must be, so that no word in it is broken. */
int cs_brief_machine_width(struct cs_arena *arena, const struct cs_brief_machine *machine);

/* Returns 0, without anything drawn, where there are no disks and no arrays. */
int cs_brief_storage_draw(const struct cs_brief *brief, const struct cs_brief_marks *marks,
                          const struct cs_brief_box *box);

#endif
