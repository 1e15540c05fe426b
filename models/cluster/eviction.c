/* models/cluster/eviction.c: a node is removed from the cluster for good (facts 2.6). */
#include "models/cluster/eviction.h"

#include "models/cluster/membership.h"
#include "models/cluster/takeover.h"
#include "models/cluster/votes.h"

int cs_configured_nodes(const struct cs_world *w)
{
    int count = 0;
    for (int n = 0; n < w->design->n_nodes; n++) {
        count += w->nodes[n].evicted ? 0 : 1;
    }
    return count;
}

bool cs_survives_eviction(const struct cs_world *w, int node)
{
    cs_nodes others = w->g->authority & ~cs_one(node);
    struct cs_vote_policy policy = w->policy;
    policy.eligible &= ~cs_one(node);
    if ((w->g->forced & others) != 0) {
        return true;
    }
    struct cs_votes votes = cs_config_of(w, others).votes;
    bool usable = cs_witness_is_usable(w, others);
    votes.nodes &= ~cs_one(node);
    return ((policy.eligible & others) != 0 || (policy.disk_only && others != 0)) &&
           cs_votes_suffice(cs_votes_adjust(&policy, votes, others, usable, 0), others, usable);
}

void cs_evict(struct cs_world *w, int node)
{
    struct cs_node_run *run = &w->nodes[node];
    uint64_t cause = cs_tell(w, (struct cs_record){
                                    .kind = CS_KIND_STATE,
                                    .subject = w->names.status[node],
                                    .from = run->quarantined ? "Quarantined" : "Normal",
                                    .to = "Evicted",
                                    .what = cs_verbs[CS_V_REMOVE_CLUSTER_NODE].name,
                                    .rule = "2.6.a",
                                });
    run->evicted = true;
    run->quarantined = false;
    w->policy.eligible &= ~cs_one(node);
    cs_event_log(w, cs_lowest(w->g->authority & ~cs_one(node)), 1011, w->names.node[node]);
    cs_votes_changed(w);
    cs_because(&w->kernel, cause);
    cs_tell_node(w, CS_CAST_SERVICE, node, CS_SVC_ON_STOP, 0);
    cs_groups_place_waiting(w); /* nobody waits for it any longer */
}
