/* models/design/workstations.h: where the operators sit, if a design leaves that open. */
#ifndef CS_DESIGN_WORKSTATIONS_H
#define CS_DESIGN_WORKSTATIONS_H

#include "models/design/design.h"

enum { CS_OPERATOR_PLACES_MAX = 4 };

/* A workstation in no fault domain never loses power, and reaches both sides of a cut link (F6). */
struct cs_unplaced_operators {
    int computer; /* the first such one that has a Smart Client */
    /* The first of the sites, or else rooms, that have nodes or XProtect's servers. */
    int places[CS_OPERATOR_PLACES_MAX];
    int n_places; /* 2 or more; 0: the operators are placed, or all servers are in one place */
};

struct cs_unplaced_operators cs_unplaced_operators(const struct cs_design *design);

/* A copy of the design in the arena, in which all such workstations are in the fault domain. It
 * shares the rest with the design, also the failure processes. */
const struct cs_design *cs_design_with_operators(struct cs_arena *arena,
                                                 const struct cs_design *design, int domain);

/* Whether the service ("client/Log in, Smart Client OPS2") is used at a workstation in the fault
 * domain, while another has one outside. No limit then applies to it after the domain's failure. */
bool cs_has_other_control_room(const struct cs_design *design, const char *service, int domain);

#endif
