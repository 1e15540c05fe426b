/* models/actions/defects.h: the two general faults of software: it doesn't start, or it runs and
 * passes its health checks but serves nobody (facts 5.7.i and 5.7.j).
 *
 * A defect belongs to a slot, which is one target on one machine. So it stays with the machine when
 * a role moves. It lasts until its repair, or with "untilRestart" until the target's next restart.
 * The models ask wherever a defect matters. */
#ifndef CS_DEFECTS_H
#define CS_DEFECTS_H

#include "models/actions/verbs.h"

/* Bits of struct cs_slot_run. */
enum cs_defect {
    CS_DEFECT_START = 1, /* every start fails */
    CS_DEFECT_STALL = 2, /* no start ever ends */
    CS_DEFECT_BLOCK = 4, /* it serves nobody */
    CS_DEFECT_HANG = 8,  /* of a copy: the same, until its present process ends */
    CS_DEFECT_LOGIN = 16 /* of a failover cluster instance: it refuses the application's login */
};

/* ---- Slots ---- */

static inline int cs_resource_slot(const struct cs_world *w, int resource, int node)
{
    return resource * w->design->n_nodes + node;
}

static inline int cs_cluster_service_slot(const struct cs_world *w, int node)
{
    return cs_resource_slot(w, w->design->n_resources, node);
}

/* Of SQL Server outside the cluster, on a computer that has it. */
static inline int cs_instance_slot(const struct cs_world *w, int computer)
{
    bool is_second = w->design->pair.present && w->design->pair.computers[1] == computer;
    return cs_cluster_service_slot(w, w->design->n_nodes) + is_second;
}

/* With w->n_copies: the number of all slots. */
static inline int cs_copy_slot(const struct cs_world *w, int copy)
{
    return cs_cluster_service_slot(w, w->design->n_nodes) + CS_PAIR_NODES + copy;
}

/* ---- Questions ---- */

/* Whether the slot has any of the defects. */
static inline bool cs_has_defect(const struct cs_world *w, int slot, unsigned defects)
{
    return (w->slots[slot].defects & defects) != 0;
}

/* The same for a resource on a node. False for CS_NONE as either. */
static inline bool cs_resource_has(const struct cs_world *w, int resource, int node,
                                   unsigned defects)
{
    return resource != CS_NONE && node != CS_NONE &&
           cs_has_defect(w, cs_resource_slot(w, resource, node), defects);
}

/* The action that gave the slot one of the defects, which it has; CS_NONE. */
int cs_defect_cause(const struct cs_world *w, int slot, unsigned defects);

/* ---- Changes ---- */

/* BreakService, StallService, BlockService and BreakClusterService. */
cs_verb_act cs_defect_act;

/* Whether a slot that the action names has a defect that RepairService ends, and that repair,
 * without a record. */
bool cs_needs_repair(const struct cs_world *w, const struct cs_action_spec *action);
void cs_defects_repair(struct cs_world *w, const struct cs_action_spec *action);

/* RepairService of a component, and RepairClusterService. What has failed to start is started. */
cs_verb_act cs_defects_repair_act;

/* Gives or takes one defect, without a record. */
void cs_defect_set(struct cs_world *w, int slot, enum cs_defect defect, bool has);

/* A start has failed. That ends a CS_DEFECT_START with "untilRestart". */
void cs_start_has_failed(struct cs_world *w, int slot);

/* Follows the processes that serve nobody: monitoring watches each new one, and its end may end the
 * defect. To be called after each event while w->g->n_unserving is not 0. */
void cs_defects_look(struct cs_world *w);

#endif
