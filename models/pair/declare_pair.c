/* The head of a trace, as far as it is about Management Server Failover. */
#include "models/declare.h"
#include "models/pair/node.h"

void cs_declare_pair(struct cs_world *w)
{
    const struct cs_subjects *names = &w->names;
    if (!w->design->pair.present) {
        return;
    }
    cs_declare_one(w, names->pair, names->cluster, "pair");
    for (int n = 0; n < CS_PAIR_NODES; n++) {
        cs_declare_one(w, names->pair_node[n], names->pair, "pair-node");
        if (cs_pair_has_sql(w->design)) {
            cs_declare_one(w, names->pair_data[n], names->pair_node[n], "pair-data");
        }
    }
}

void cs_set_pair(struct cs_world *w)
{
    const struct cs_failover_pair *pair = &w->design->pair;
    if (pair->present) {
        cs_set_text(w, w->names.pair, "VirtualAddress", pair->address, CS_PROV_GIVEN,
                    w->design->file);
        cs_set_props(w, w->names.pair, CS_SCOPE_PAIR, pair->props);
        cs_set_timings(w, w->names.pair, CS_SCOPE_PAIR, pair->timings);
    }
}

void cs_link_pair(struct cs_world *w)
{
    const struct cs_design *design = w->design;
    const struct cs_subjects *names = &w->names;
    if (!design->pair.present) {
        return;
    }
    for (int n = 0; n < CS_PAIR_NODES; n++) {
        cs_link(w, names->pair_node[n], "on", names->computer[design->pair.computers[n]]);
    }
    for (int i = 0; i < design->n_components; i++) {
        if (cs_pair_runs(design, i)) {
            cs_link(w, names->pair, "runs", names->component[i]);
        }
    }
    if (cs_pair_has_sql(design)) {
        cs_link(w, names->pair, "runs", names->instance);
    }
    if (design->pair.checker != CS_NONE) {
        cs_link(w, names->pair, "pings", names->computer[design->pair.checker]);
    }
}

void cs_pair_states(struct cs_world *w)
{
    for (int n = 0; w->design->pair.present && n < CS_PAIR_NODES; n++) {
        const struct cs_pair_node_run *node = &w->pair->nodes[n];
        cs_starts(w, w->names.pair_node[n], cs_machine_pair_node.states[node->state].name);
        if (cs_pair_has_sql(w->design)) {
            cs_starts(w, w->names.pair_data[n], cs_pair_data_name(node->data));
        }
    }
}
