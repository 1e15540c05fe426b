/* models/cluster/authority.c: see authority.h. */
#include "models/cluster/authority.h"

#include "models/cluster/eviction.h"
#include "models/cluster/membership.h"
#include "models/cluster/network.h"
#include "models/cluster/resource.h"
#include "models/cluster/route.h"
#include "models/cluster/service.h"
#include "models/cluster/takeover.h"
#include "models/cluster/view.h"
#include "models/cluster/votes.h"

#include <stdio.h>

void cs_lose_quorum(struct cs_world *w, cs_nodes set, const char *from)
{
    cs_say_quorum(w, set, from, "lost", false);
    uint64_t why = w->kernel.state->cause;
    w->g->members &= ~set;
    w->g->authority &= ~set;
    cs_tell_news(w, CS_NEWS_ROW | CS_NEWS_MEMBERS);
    CS_EACH_NODE(n, set)
    {
        if (!cs_member_runs(w, n)) {
            continue; /* it will find itself out when it thaws */
        }
        cs_because(&w->kernel, why);
        cs_event_log(w, n, 1177, w->names.cluster);
        cs_event_log(w, n, 7024, w->names.service[n]);
        if (!cs_has_network(w, n)) { /* the heartbeats ran out while it contested the witness */
            cs_event_log(w, n, 1554, w->names.node[n]);
        }
        cs_processes_end(w, n, "terminated");
        cs_because(&w->kernel, why);
        cs_tell_node(w, CS_CAST_SERVICE, n, CS_SVC_ON_TERMINATE, 0);
    }
    cs_because(&w->kernel, why);
    cs_groups_silence(w, set);
    cs_check_anybody_left(w);
}

/* A view ends without having lost its majority. */
void cs_say_no_quorum(struct cs_world *w, cs_nodes set, const char *from, const char *what)
{
    char nodes[CS_NODES_TEXT];
    cs_nodes_text(w, set, nodes, sizeof nodes);
    uint64_t why = w->kernel.state->cause;
    cs_tell(w, (struct cs_record){.kind = CS_KIND_QUORUM,
                                  .subject = w->names.view[cs_lowest(set)],
                                  .object = nodes,
                                  .from = from,
                                  .to = "none",
                                  .what = what,
                                  .value = 0,
                                  .has_value = true});
    cs_because(&w->kernel, why);
}

void cs_leave_second(struct cs_world *w, int node)
{
    bool last = w->g->second == cs_one(node);
    w->g->second &= ~cs_one(node);
    if (last) {
        cs_say_no_quorum(w, cs_one(node), "quorum", "nobody is left");
    }
}

void cs_cluster_down(struct cs_world *w)
{
    cs_nodes heirs = 0; /* forced beside it: they take the roles now */
    CS_EACH_NODE(n, w->g->authority)
    {
        heirs |= cs_view_is_beside(w, n) && cs_member_runs(w, n) ? cs_one(n) : 0;
    }
    cs_nodes ended = w->g->authority & ~heirs;
    if (ended != 0) { /* who lost quorum has said so already */
        cs_say_no_quorum(w, ended, "quorum", "nobody is left");
    }
    w->g->members = 0;
    w->g->authority = 0;
    w->g->by_force = false;
    w->g->apart = 0;
    w->g->apart_won = false;
    w->g->pending = false;
    cs_tell_news(w, CS_NEWS_ROW | CS_NEWS_MEMBERS);
    cs_groups_down(w, heirs);
}

bool cs_view_is_beside(const struct cs_world *w, int node)
{
    cs_nodes view = w->nodes[node].view;
    return cs_has(w->g->second, node) ||
           (cs_has(w->g->forced, node) && view != 0 && (w->g->authority & ~view) != 0);
}

/* Whether one of `set` is a member still, if only one that stands still, or just becomes one. */
bool cs_somebody_is_left(const struct cs_world *w, cs_nodes set)
{
    CS_EACH_NODE(n, set)
    {
        bool frozen = w->nodes[n].host == CS_HOST_FROZEN;
        bool forms = w->nodes[n].service == CS_SVC_FORMING && w->nodes[n].view != 0;
        if (!cs_view_is_beside(w, n) && (cs_is_member(w, n) || forms) &&
            (frozen || cs_host_runs(w, n))) {
            return true;
        }
    }
    return false;
}

/* The members of a view that contests the witness, or did when its regroup began; 0: none. */
static cs_nodes some_challengers(const struct cs_world *w)
{
    for (int n = 0; n < w->design->n_nodes; n++) {
        cs_nodes set = w->nodes[n].view;
        if (!cs_member_runs(w, n) || set == 0) {
            continue;
        }
        const struct cs_view_run *view = &w->views[cs_lowest(set)];
        if (view->state == CS_VIEW_ARBITRATING ||
            (view->state == CS_VIEW_REGROUPING && view->challenged)) {
            return set;
        }
    }
    return 0;
}

/* The second cluster is the only one from now on, if any of it runs. */
static void inherit(struct cs_world *w)
{
    cs_nodes set = w->g->second;
    w->g->second = 0;
    CS_EACH_NODE(n, set)
    {
        if (cs_member_runs(w, n) && w->nodes[n].view != 0) {
            cs_take_over(w, w->nodes[n].view);
            return;
        }
    }
}

void cs_check_anybody_left(struct cs_world *w)
{
    bool left = cs_somebody_is_left(w, w->g->members);
    if (left && w->g->authority != 0) {
        return;
    }
    cs_nodes challengers = some_challengers(w);
    if (challengers != 0) { /* what becomes of the cluster is theirs to decide */
        if (w->g->authority != 0 && !w->g->pending) {
            uint64_t why = w->kernel.state->cause;
            cs_say_no_quorum(w, w->g->authority, "quorum", "nobody is left");
            cs_because(&w->kernel, why);
        }
        w->g->members = challengers;
        w->g->authority = challengers;
        w->g->pending = true;
        cs_tell_news(w, CS_NEWS_ROW | CS_NEWS_MEMBERS);
        return;
    }
    if (left) {
        return;
    }
    if (w->g->members != 0 || w->g->authority != 0 || w->g->up) {
        cs_cluster_down(w);
    }
    CS_EACH_NODE(n, w->g->forced)
    {
        if (cs_member_runs(w, n) && w->g->authority == 0) {
            cs_take_over(w, w->nodes[n].view);
        }
    }
    if (w->g->second != 0 && w->g->authority == 0) {
        inherit(w);
    }
}

/* Whether another node may be quarantined: a quarter of them at a time, or one if there are fewer
 * than four (2.4.e). */
static bool has_room_in_quarantine(const struct cs_world *w)
{
    int inside = 0;
    for (int n = 0; n < w->design->n_nodes; n++) {
        inside += cs_quarantine_left(w, n) > 0 ? 1 : 0;
    }
    int nodes = cs_configured_nodes(w);
    return inside < (nodes < 4 ? 1 : nodes / 4);
}

static void count_departure(struct cs_world *w, int node)
{
    struct cs_node_run *n = &w->nodes[node];
    int64_t limit = w->props[CS_P_QUARANTINE_THRESHOLD];
    if (limit <= 0 || n->evicted) {
        return; /* before 2016 nobody was quarantined */
    }
    cs_time now = cs_world_now(w);
    n->departed[n->departures++ % CS_DEPARTURES] = now;
    int recent = 0;
    for (uint32_t i = 0; i < CS_DEPARTURES && i < n->departures; i++) {
        recent += now - n->departed[i] <= CS_HOUR ? 1 : 0;
    }
    char text[24];
    (void)snprintf(text, sizeof text, "%lld", (long long)limit);
    bool out = recent >= limit && (n->quarantined || has_room_in_quarantine(w));
    cs_tell(w, (struct cs_record){.kind = CS_KIND_COUNT,
                                  .subject = w->names.node[node],
                                  .from = text,
                                  .to = out ? "refused" : "allowed",
                                  .what = "QuarantineThreshold",
                                  .value = recent,
                                  .has_value = true});
    if (!out || n->quarantined) {
        return;
    }
    n->quarantined = true;
    n->quarantined_until = now + cs_cluster_time(w, CS_P_QUARANTINE_DURATION);
    cs_tell(w, (struct cs_record){.kind = CS_KIND_STATE,
                                  .subject = w->names.status[node],
                                  .from = "Normal",
                                  .to = "Quarantined",
                                  .what = "QuarantineThreshold",
                                  .rule = "2.4.b; N17"});
    cs_event_log(w, cs_lowest(w->g->authority), 1672, w->names.node[node]);
    if (!cs_is_member(w, node)) { /* on its way back already */
        cs_tell_node(w, CS_CAST_SERVICE, node, CS_SVC_ON_TERMINATE, 0);
    }
    if (cs_due(&w->kernel, CS_CAST_SERVICE, (uint32_t)node, CS_SVC_ON_START) != CS_NEVER) {
        cs_tell_node(w, CS_CAST_SERVICE, node, CS_SVC_ON_START,
                     cs_cluster_time(w, CS_P_QUARANTINE_DURATION));
    }
}

/* The nodes of `set` run the cluster from now on: the roles of the others are theirs. */
void cs_take_over(struct cs_world *w, cs_nodes set)
{
    struct cs_view_run *view = &w->views[cs_lowest(set)];
    cs_nodes gone = view->before & ~set;
    w->g->authority = set;
    w->g->members = set;
    w->g->by_force = w->g->by_force || (w->g->forced & set) != 0;
    w->g->pending = false;
    cs_tell_news(w, CS_NEWS_ROW | CS_NEWS_MEMBERS);
    uint64_t why = w->kernel.state->cause;
    CS_EACH_NODE(n, gone)
    {
        cs_because(&w->kernel, why);
        count_departure(w, n);
    }
    view->before = set;
    cs_because(&w->kernel, why);
    cs_adjust_votes(w, set, cs_witness_is_usable(w, set), "membership");
    cs_because(&w->kernel, why);
    cs_groups_take_over(w, gone);
    cs_because(&w->kernel, why);
    cs_view_meet(w);
    cs_look_again(w);
}

/* Who forms or joins a cluster needs no witness for another: challenges for one are over. */
void cs_forget_challenges(struct cs_world *w, cs_nodes set)
{
    CS_EACH_NODE(n, set)
    {
        if (cs_due(&w->kernel, CS_CAST_VIEW, (uint32_t)n, CS_VIEW_ON_CHALLENGE_OVER) != CS_NEVER) {
            w->views[n].needless = true;
            cs_tell_view(w, n, CS_VIEW_ON_CHALLENGE_OVER, 0);
        }
    }
}

void cs_form_cluster(struct cs_world *w, cs_nodes set, const char *quorum, bool with_witness)
{
    cs_forget_challenges(w, set);
    w->g->view_number++;
    cs_nodes before = 0;
    struct cs_config newest = cs_config_of(w, set);
    CS_EACH_NODE(n, set)
    {
        w->nodes[n].view = set;
        w->nodes[n].view_number = w->g->view_number;
        w->nodes[n].config = newest;
        cs_tell_node(w, CS_CAST_SERVICE, n, CS_SVC_ON_FORMED, 0);
    }
    struct cs_view_run *view = &w->views[cs_lowest(set)];
    view->forming = false;
    view->interrupted = false;
    view->before = set;
    cs_say_view(w, before, set, "form");
    cs_say_quorum(w, set, with_witness ? "pending" : "none", quorum, with_witness);
    uint64_t why = w->kernel.state->cause;
    if (w->g->authority != 0) { /* another cluster runs, out of reach */
        w->g->second = set;
        cs_tell_news(w, CS_NEWS_ROW | CS_NEWS_MEMBERS);
        cs_route_open(w, set);
        return;
    }
    w->g->authority = set;
    w->g->members = set;
    w->g->by_force = (w->g->forced & set) != 0;
    w->g->pending = false;
    cs_tell_news(w, CS_NEWS_ROW | CS_NEWS_MEMBERS);
    cs_adjust_votes(w, set, cs_witness_is_usable(w, set), "form");
    cs_because(&w->kernel, why);
    cs_route_open(w, set);
    cs_groups_form(w);
    cs_because(&w->kernel, why);
    cs_look_again(w);
}
