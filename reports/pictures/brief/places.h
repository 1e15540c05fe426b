/* reports/pictures/brief/places.h: a design as a tree: sites, rooms, racks and hosts, each with
 * what is in it at the moment of the diagram. Machines of one kind and in one state share a box. */
#ifndef CS_BRIEF_PLACES_H
#define CS_BRIEF_PLACES_H

#include "reports/pictures/brief/design.h"

/* What an item is. In a frame they stand in this order. */
enum cs_brief_sort {
    CS_BRIEF_FRAME,
    CS_BRIEF_NODE,
    CS_BRIEF_PLACES, /* without a frame of their own */
    CS_BRIEF_HOSTS,
    CS_BRIEF_NODES, /* without a box of their own */
    CS_BRIEF_STORAGE,
    CS_BRIEF_WITNESS,
    CS_BRIEF_RECORDERS,
    CS_BRIEF_STANDBYS,
    CS_BRIEF_MOBILE_SERVERS,
    CS_BRIEF_SERVERS,
    CS_BRIEF_WORKSTATIONS,
    CS_BRIEF_SWITCHES,
    CS_BRIEF_SORTS
};

struct cs_brief_item {
    enum cs_brief_sort sort;
    const char *id;     /* of a fault domain or node; NULL: it is neither */
    size_t parent, top; /* the frame around it, and the outermost one, which may be itself */
    const char *name;   /* "REC1, REC3 …" */
    const char *what;   /* "6 recording servers"; NULL: the name says it */
    const char *change; /* "New"; NULL: none */
    const struct cs_brief_mark *mark;
    const struct cs_brief_machine *node; /* of CS_BRIEF_NODE */
    bool is_host;
    bool is_main;    /* nodes, or a frame around nodes or hosts */
    bool is_in_dark; /* a frame around it has no power */
};

/* The first item is the picture itself. A frame comes before all that is in it, and the items of
 * one frame follow each other. */
struct cs_brief_places {
    struct cs_brief_item *list;
    size_t count;
    bool has_users_outside; /* not all workstations have a place */
};

/* What is in no fault domain gets a frame, too. The result is the story's arena's. */
struct cs_brief_places cs_brief_places(const struct cs_brief_marks *marks,
                                       const struct cs_brief_machines *nodes);

#endif
