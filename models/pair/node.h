/* models/pair/node.h: what the files of this folder share. A node `n` is CS_PRIMARY or
 * CS_SECONDARY. The functions cs_…_advance take one step, and return whether there was one. */
#ifndef CS_PAIR_NODE_H
#define CS_PAIR_NODE_H

#include "models/pair/pair.h"

static inline int cs_partner(int n)
{
    return CS_SECONDARY - n;
}

static inline int cs_pair_machine(const struct cs_world *w, int n)
{
    return w->design->n_nodes + w->design->pair.computers[n];
}

static inline const struct cs_computer_run *cs_pair_computer(const struct cs_world *w, int n)
{
    return &w->computers[w->design->pair.computers[n]];
}

static inline int64_t cs_pair_prop(const struct cs_world *w, enum cs_prop_id property)
{
    return w->design->pair.props[property].value;
}

static inline bool cs_leads(const struct cs_pair_node_run *node)
{
    return node->state == CS_PAIR_PRIM || node->state == CS_PAIR_ALONE;
}

/* Whether it leads, and isn't stopping its services to give that up. */
static inline bool cs_keeps_lead(const struct cs_pair_node_run *node)
{
    return cs_leads(node) && node->exit == CS_EXIT_RESTART;
}

static inline bool cs_has_expired(const struct cs_pair_node_run *node, enum cs_pair_timer timer)
{
    return (node->expired >> timer & 1) != 0;
}

/* ---- node.c: timers and records ---- */

/* Sets a timer to run out after `delay` microseconds; CS_NEVER: cancels it. */
void cs_pair_set_timer(struct cs_world *w, int n, enum cs_pair_timer timer, cs_time delay);

/* The same, with a record that names the setting and what it concerns; `object` may be NULL. */
void cs_pair_wait(struct cs_world *w, int n, enum cs_pair_timer timer, cs_time delay,
                  const char *setting, const char *object);

/* Tells what the node has noticed; `object` may be NULL. */
void cs_pair_detect(struct cs_world *w, int n, const char *what, const char *object,
                    const char *fact);

/* ---- roles.c ---- */

/* The node gives up its role: a leader once its services have stopped, any other at once. */
void cs_pair_leave(struct cs_world *w, int n, enum cs_pair_exit exit);

/* Whether the interface checker keeps the node waiting (M27). */
bool cs_pair_lacks_link(const struct cs_world *w, int n);

/* ---- services.c ---- */

void cs_services_reset(struct cs_world *w);
void cs_services_start(struct cs_world *w, int n);
void cs_services_stop(struct cs_world *w, int n); /* in order; the node's `exit` follows */
void cs_services_end(struct cs_world *w, int n);  /* at once */
bool cs_services_advance(struct cs_world *w, int n);

/* ---- replication.c ---- */

const char *cs_pair_data_name(enum cs_pair_data data);

/* Adds the time since the last look, and notes the present circumstances for the next one. */
void cs_replication_account(struct cs_world *w);
bool cs_replication_advance(struct cs_world *w, int n);

/* The node's data becomes the valid one, or gives way to its partner's. Both tell what is lost. */
void cs_replication_force(struct cs_world *w, int n);
void cs_replication_yield(struct cs_world *w, int n);

/* ---- pair_acts.c ---- */

/* Among random failures, calls an operator if the pair waits for one. */
void cs_pair_call_operator(struct cs_world *w);

#endif
