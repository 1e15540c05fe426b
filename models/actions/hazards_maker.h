/* models/actions/hazards_maker.h: what the files that make a design's failure processes share. */
#ifndef CS_HAZARDS_MAKER_H
#define CS_HAZARDS_MAKER_H

#include "models/actions/hazards.h"

/* Adds processes while they are counted or made. */
struct cs_hazard_maker {
    struct cs_arena *arena;
    const struct cs_design *design;
    struct cs_hazard *hazards; /* NULL: only counts */
    int count;
    struct cs_action_spec *steps; /* of the last process */
};

/* Adds a process of the kind that strikes `what`, which has this name (NULL: there is one of it).
 * Returns it; NULL while they are counted. */
struct cs_hazard *cs_hazard_add(struct cs_hazard_maker *m, int kind, const char *name,
                                struct cs_action_spec what);

/* "<one> - <other>", the name of what belongs to two things. */
const char *cs_hazard_pair(const struct cs_hazard_maker *m, const char *one, const char *other);

/* Add the processes of a kind: for links between two sites or two rooms of one, and for the
 * switches and adapters of teamed networks. */
void cs_hazards_add_links(struct cs_hazard_maker *m, int kind);
void cs_hazards_add_switches(struct cs_hazard_maker *m, int kind);
void cs_hazards_add_adapters(struct cs_hazard_maker *m, int kind);

/* Lowers the rate of each whole by those of its parts that the design describes, which have
 * processes of their own (hazards_shares.c). */
void cs_hazards_share_rates(const struct cs_hazard_maker *m);

/* Changes the processes that have been made, where the design has redundant parts: failures of the
 * whole become common causes, and the first part takes over their random streams. */
void cs_hazards_apply_redundancy(const struct cs_hazard_maker *m);

#endif
