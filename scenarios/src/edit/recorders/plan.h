/* scenarios/src/edit/recorders/plan.h: the servers that the design will have. plan.c completes the
 * table from the design, places.c gives them their fault domains, and recorders.c writes them. */
#ifndef CS_SCENARIOS_EDIT_RECORDERS_PLAN_H
#define CS_SCENARIOS_EDIT_RECORDERS_PLAN_H

#include "scenarios/src/edit/recorders/recorders.h"

struct cs_planned_server {
    struct cs_listed_server row; /* its first name is that of its computer */
    const char *given;           /* its name in the table */
    int component;               /* of the original, on that computer; CS_NONE: it is new */
    const struct cs_planned_server *beside; /* without a row: the server whose place it shares */
    const char *domain, *site;              /* where it will be; may be NULL */
};

struct cs_recorders_plan {
    struct cs_edit *edit;
    struct cs_recorders_order order;
    struct cs_text *notes;
    struct cs_planned_server *servers;
    size_t count;
    bool has_branches; /* a site of the table has none of the servers that XProtect depends on */
};

void cs_plan_servers(struct cs_recorders_plan *plan);

/* Also adds and renames the design's fault domains. */
void cs_plan_places(struct cs_recorders_plan *plan);

/* Removes the places that recording servers have left empty. */
void cs_plan_drop_places(const struct cs_recorders_plan *plan);

/* Whether the original's component is a recording server or a standby, on a computer. */
bool cs_is_listable(const struct cs_design *design, int component);

/* The server on that computer; NULL. */
struct cs_planned_server *cs_planned_named(const struct cs_recorders_plan *plan, const char *name);

/* Adds the note "START: NAMES.", if there are any. */
void cs_plan_note(const struct cs_recorders_plan *plan, const char *start, const char *const *names,
                  size_t count);

#endif
