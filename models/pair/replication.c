/* The nodes' copies of the databases: when one is stale, how it is resynchronized, and which work
 * is lost. With an external SQL Server nothing is stale, copied or lost (M3, M12). */
#include "models/pair/node.h"
#include "models/world.h"
#include "models/xprotect/components.h"

const char *cs_pair_data_name(enum cs_pair_data data)
{
    return cs_part_kinds[CS_PT_PAIR_DATA].states[data];
}

static void set_data(struct cs_world *w, int n, enum cs_pair_data data, const char *why,
                     const char *fact)
{
    struct cs_pair_node_run *node = &w->pair->nodes[n];
    if (node->data != data) {
        cs_tell_change(w, w->names.pair_data[n], cs_pair_data_name(node->data),
                       cs_pair_data_name(data), why, fact);
        node->data = (uint8_t)data;
    }
}

/* ---- Work that only one node has ---- */

/* Whether its Management Server answers a computer that uses it (M50). */
static bool serves(const struct cs_world *w, int n)
{
    bool has_users = false;
    int own = cs_copy_on(w, cs_component_of_type(w, CS_C_MANAGEMENT_SERVER), cs_pair_machine(w, n));
    if (!cs_copy_works(w, own)) {
        return false;
    }
    for (int i = 0; i < w->n_copies; i++) {
        const struct cs_copy *user = &w->copies[i];
        if (user->is_mirrored || (user->needs & CS_NEEDS_MANAGER) == 0) {
            continue;
        }
        if (cs_endpoint_machine(w, cs_copy_manager(w, i), user->machine) == cs_pair_machine(w, n)) {
            return true;
        }
        has_users = true;
    }
    return !has_users;
}

void cs_replication_account(struct cs_world *w)
{
    struct cs_pair_run *pair = w->pair;
    const cs_time now = cs_world_now(w);
    pair->in_step_until = pair->is_in_step ? now : pair->in_step_until;
    pair->is_in_step = pair->has_contact;
    for (int n = 0; n < CS_PAIR_NODES; n++) {
        struct cs_pair_node_run *node = &pair->nodes[n];
        node->unreplicated += node->is_serving ? now - pair->looked_at : 0;
        node->is_serving = node->state == CS_PAIR_ALONE && serves(w, n);
        pair->is_in_step &= node->state == CS_PAIR_PRIM || node->state == CS_PAIR_SECOND;
    }
    pair->looked_at = now;
}

cs_time cs_pair_doomed_work(const struct cs_world *w)
{
    const struct cs_pair_run *pair = w->pair;
    const struct cs_pair_node_run *loser = &pair->nodes[cs_partner(pair->preferred)];
    return cs_keeps_lead(&pair->nodes[pair->preferred]) && loser->is_serving
               ? loser->unreplicated + cs_world_now(w) - pair->looked_at
               : 0;
}

static void discard(struct cs_world *w, int n, const char *why, const char *fact)
{
    struct cs_pair_node_run *node = &w->pair->nodes[n];
    const struct cs_sql *sql = &w->design->sql;
    const uint64_t cause = w->kernel.state->cause;
    bool is_lost = node->unreplicated > 0 && cs_pair_has_sql(w->design);
    for (int d = 0; is_lost && d < sql->n_databases; d++) {
        if (!sql->databases[d].is_tempdb) {
            (void)cs_tell(w, (struct cs_record){.kind = CS_KIND_LOSS,
                                                .subject = w->names.database[d],
                                                .object = w->names.pair_node[n],
                                                .what = why,
                                                .rule = fact,
                                                .value = node->unreplicated,
                                                .has_value = true});
            cs_because(&w->kernel, cause);
        }
    }
    node->unreplicated = 0;
    node->needs_all = true;
}

void cs_replication_force(struct cs_world *w, int n)
{
    struct cs_pair_run *pair = w->pair;
    if (pair->nodes[n].lost_cache) {
        pair->nodes[cs_partner(n)].unreplicated += cs_pair_prop(w, CS_P_UNFLUSHED_WRITES);
    }
    pair->nodes[n].lost_cache = false;
    pair->preferred = (int8_t)n;
    discard(w, cs_partner(n), "forced start", "M19, M21");
    set_data(w, n, CS_DATA_CURRENT, "forced start", "M21");
}

void cs_replication_yield(struct cs_world *w, int n)
{
    struct cs_pair_node_run *node = &w->pair->nodes[n];
    if (cs_leads(node) || (node->unreplicated > 0 && cs_pair_has_sql(w->design))) {
        cs_pair_detect(w, n, "split brain", w->names.pair_node[cs_partner(n)], "M26");
    }
    discard(w, n, "split brain", "M26");
    node->was_alone = false;
    w->pair->preferred = (int8_t)cs_partner(n);
}

/* ---- Resynchronization ---- */

/* After a clean stop only what has changed is copied: as much as the databases have logged (M51).
 */
static cs_time copy_time(const struct cs_world *w, int n)
{
    const struct cs_sql *sql = &w->design->sql;
    const int64_t seconds = (cs_world_now(w) - w->pair->in_step_until) / CS_SECOND;
    int64_t kilobytes = cs_pair_prop(w, CS_P_REPLICATED_MB) * 1000;
    int64_t rate = 0;
    for (int d = 0; d < sql->n_databases; d++) {
        rate += sql->databases[d].props[CS_P_LOG_RATE].value;
    }
    if (!w->pair->nodes[n].needs_all && (rate == 0 || seconds < kilobytes / rate)) {
        kilobytes = seconds * rate;
    }
    return kilobytes * CS_SECOND / cs_pair_prop(w, CS_P_COPY_RATE);
}

static bool can_copy(const struct cs_world *w, int n)
{
    const struct cs_pair_run *pair = w->pair;
    const struct cs_pair_node_run *node = &pair->nodes[n], *source = &pair->nodes[cs_partner(n)];
    return node->state == CS_PAIR_WAIT && cs_has_expired(node, CS_PAIR_TIMER_READY) &&
           !node->was_alone && pair->has_contact && !source->cannot_send &&
           source->state == CS_PAIR_ALONE && cs_keeps_lead(source) && !cs_pair_lacks_link(w, n);
}

static void join(struct cs_world *w, int n)
{
    set_data(w, n, CS_DATA_CURRENT, "copied", "M6");
    for (int k = 0; k < CS_PAIR_NODES; k++) {
        struct cs_pair_node_run *node = &w->pair->nodes[k];
        node->was_alone = node->needs_all = node->lost_cache = node->is_forced = node->cannot_send =
            false;
        node->unreplicated = 0;
    }
    w->pair->preferred = (int8_t)cs_partner(n);
    cs_pair_step(w, n, CS_PAIR_ON_SYNCHRONIZED);
    cs_pair_step(w, cs_partner(n), CS_PAIR_ON_SYNCHRONIZED);
}

/* Whether the partner has gone on without the node. */
static bool is_left_behind(const struct cs_world *w, int n)
{
    const struct cs_pair_node_run *node = &w->pair->nodes[n];
    return (node->state == CS_PAIR_STOP || node->state == CS_PAIR_WAIT) && !node->was_alone &&
           w->pair->nodes[cs_partner(n)].was_alone && cs_pair_has_sql(w->design);
}

bool cs_replication_advance(struct cs_world *w, int n)
{
    const struct cs_pair_node_run *node = &w->pair->nodes[n];
    const bool can = can_copy(w, n), copies = node->data == CS_DATA_COPYING;
    if (node->data == CS_DATA_CURRENT && is_left_behind(w, n)) {
        set_data(w, n, CS_DATA_STALE, "its partner is alone", "M21");
    } else if (copies && !can) {
        cs_pair_set_timer(w, n, CS_PAIR_TIMER_COPIED, CS_NEVER);
        set_data(w, n, CS_DATA_INCOMPLETE, "interrupted", "M25");
    } else if (can && !copies && cs_pair_has_sql(w->design)) {
        set_data(w, n, CS_DATA_COPYING, "copy", "M6, M23");
        cs_pair_wait(w, n, CS_PAIR_TIMER_COPIED, copy_time(w, n), cs_props[CS_P_COPY_RATE].name,
                     w->names.pair_data[n]);
    } else if (can && (!copies || cs_has_expired(node, CS_PAIR_TIMER_COPIED))) {
        join(w, n);
    } else {
        return false;
    }
    return true;
}
