/* models/cluster/membership.c: see membership.h.
 */
#include "models/cluster/membership.h"

#include "models/cluster/authority.h"
#include "models/cluster/network.h"
#include "models/cluster/route.h"
#include "models/cluster/service.h"
#include "models/cluster/takeover.h"
#include "models/cluster/view.h"
#include "models/cluster/votes.h"
#include "models/world.h"

/* Whether one of the nodes reaches, or is, one of those who run the cluster. */
static bool meets_cluster(const struct cs_world *w, cs_nodes set)
{
    cs_nodes others = w->g->authority;
    bool meets = (set & others) != 0;
    CS_EACH_NODE(n, set)
    {
        CS_EACH_NODE(m, others & ~set)
        {
            meets = meets || cs_nodes_talk(w, n, m);
        }
    }
    return meets;
}

static const char *shown_name(const struct cs_world *w, int n, uint8_t *state)
{
    const struct cs_node_run *node = &w->nodes[n];
    *state = CS_NODE_DOWN;
    if (cs_has(w->g->members, n)) {
        bool drains = node->leaving && w->props[CS_P_DRAIN_ON_SHUTDOWN] != 0;
        *state = node->paused || drains ? CS_NODE_PAUSED : CS_NODE_UP;
    } else if (node->service == CS_SVC_JOINING && cs_host_runs(w, n) &&
               (w->g->second == 0 || meets_cluster(w, cs_one(n)))) {
        *state = CS_NODE_JOINING;
    }
    return cs_node_state_name(*state);
}

void cs_show_nodes(struct cs_world *w)
{
    for (int n = 0; n < w->design->n_nodes; n++) {
        uint8_t state = 0;
        const char *now = shown_name(w, n, &state);
        if (state == w->nodes[n].shown) {
            continue;
        }
        const char *before = cs_node_state_name(w->nodes[n].shown);
        w->nodes[n].shown = state;
        cs_tell(w, (struct cs_record){.kind = CS_KIND_STATE,
                                      .subject = w->names.node[n],
                                      .from = before,
                                      .to = now,
                                      .what = "membership",
                                      .rule = "2.3"});
    }
    bool up = w->g->authority != 0;
    if (up != w->g->up) {
        w->g->up = up;
        cs_tell(w, (struct cs_record){.kind = CS_KIND_STATE,
                                      .subject = w->names.cluster,
                                      .from = up ? "Down" : "Up",
                                      .to = up ? "Up" : "Down",
                                      .what = "quorum",
                                      .rule = "3.5"});
    }
}

/* Those whom a node that starts would join: the second cluster only out of reach of the first. */
static cs_nodes hosts_of(const struct cs_world *w, int node)
{
    return meets_cluster(w, cs_one(node)) ? w->g->authority : w->g->second;
}

bool cs_view_can_take(const struct cs_world *w, int node)
{
    cs_nodes set = hosts_of(w, node);
    if (set == 0) {
        return false;
    }
    bool settled = set == w->g->second ? w->nodes[cs_lowest(set)].view == set
                                       : !w->g->pending && set == w->g->members;
    if (!settled || cs_has(set, node) || !cs_host_runs(w, node) || w->nodes[node].forced ||
        w->nodes[node].quarantined || w->nodes[node].evicted ||
        w->views[cs_lowest(set)].state != CS_VIEW_STABLE) {
        return false;
    }
    CS_EACH_NODE(n, set)
    {
        bool ends = cs_due(&w->kernel, CS_CAST_SERVICE, (uint32_t)n, CS_SVC_ON_TERMINATE) !=
                    CS_NEVER; /* it met a forced one in this instant */
        if (!cs_member_runs(w, n) || ends || !cs_nodes_talk(w, n, node)) {
            return false;
        }
    }
    return true;
}

void cs_view_join(struct cs_world *w, int node)
{
    cs_nodes before = hosts_of(w, node);
    cs_nodes set = before | cs_one(node);
    struct cs_config newest = cs_config_of(w, before);
    int8_t arbiter = w->views[cs_lowest(before)].arbiter;
    cs_forget_challenges(w, cs_one(node)); /* of its life before */
    w->g->view_number++;
    CS_EACH_NODE(n, set)
    {
        w->nodes[n].view = set;
        w->nodes[n].view_number = w->g->view_number;
    }
    w->nodes[node].config = newest;
    w->views[cs_lowest(set)].arbiter = arbiter;
    w->views[cs_lowest(set)].before = set;
    cs_say_view(w, before, set, "join");
    uint64_t why = w->kernel.state->cause;
    if (before == w->g->second) {
        w->g->second = set;
        cs_tell_news(w, CS_NEWS_ROW | CS_NEWS_MEMBERS);
        cs_route_open(w, set);
        cs_because(&w->kernel, why);
        if (cs_lowest(set) != cs_lowest(before)) { /* it goes by another name from now on */
            cs_say_quorum(w, set, "none", "quorum", cs_witness_held_by(w, set));
        }
        return;
    }
    w->g->authority = set;
    w->g->members = set;
    cs_tell_news(w, CS_NEWS_ROW | CS_NEWS_MEMBERS);
    cs_route_open(w, set);
    cs_because(&w->kernel, why);
    cs_leave_forced_mode(w, set, "join");
    cs_because(&w->kernel, why);
    cs_adjust_votes(w, set, cs_witness_is_usable(w, set), "join");
    cs_because(&w->kernel, why);
    bool believed = cs_witness_is_believed_in(w);
    if (!cs_have_quorum(w, set, believed)) {
        cs_lose_quorum(w, set, "quorum"); /* those that were there hang, and have not noticed */
        return;
    }
    if (cs_lowest(set) != cs_lowest(before)) { /* it goes by another name from now on */
        cs_say_quorum(w, set, "none", (w->g->forced & set) != 0 ? "forced" : "quorum", believed);
        cs_because(&w->kernel, why);
    }
    cs_groups_node_came(w);
    cs_because(&w->kernel, why);
    cs_look_again(w);
}

/* Another node speaks for the cluster now, or it runs by its votes again. */
static void say_who_stays(struct cs_world *w, cs_nodes before, cs_nodes set, bool was_forced)
{
    uint64_t why = w->kernel.state->cause;
    bool renamed = cs_lowest(set) != cs_lowest(before);
    bool forced = (w->g->forced & set) != 0;
    if (renamed || (was_forced && !forced)) {
        cs_say_quorum(w, set, renamed ? "none" : "forced", forced ? "forced" : "quorum",
                      cs_witness_is_usable(w, set));
        cs_because(&w->kernel, why);
    }
}

void cs_view_leave(struct cs_world *w, int node)
{
    bool forced = cs_has(w->g->forced, node);
    w->nodes[node].forced = false; /* it was for that start alone */
    w->g->forced &= ~cs_one(node);
    cs_leave_second(w, node);
    if (cs_has(w->g->apart, node)) { /* the others have lost the connection before */
        w->nodes[node].view = 0;
        cs_check_anybody_left(w);
        return;
    }
    cs_nodes before = w->nodes[node].view;
    cs_nodes set = before & ~cs_one(node);
    uint64_t why = w->kernel.state->cause;
    w->nodes[node].view = 0;
    CS_EACH_NODE(n, set)
    {
        cs_route_close(w, n < node ? n : node, n < node ? node : n);
    }
    cs_because(&w->kernel, why);
    if (before != w->g->authority || w->g->pending) {
        CS_EACH_NODE(n, set)
        {
            cs_view_lost_contact(w, n);
        }
        cs_check_anybody_left(w);
        return;
    }
    if (!cs_somebody_is_left(w, set)) { /* the others went unnoticed before it */
        cs_check_anybody_left(w);
        return;
    }
    struct cs_view_run old = w->views[cs_lowest(before)];
    w->g->view_number++;
    CS_EACH_NODE(n, set)
    {
        if (cs_is_member(w, n)) { /* one that ended and was not missed yet knows of none */
            w->nodes[n].view = set;
            w->nodes[n].view_number = w->g->view_number;
        }
    }
    w->views[cs_lowest(set)].arbiter = old.arbiter;
    w->views[cs_lowest(set)].before = set;
    cs_say_view(w, before, set, "leave");
    why = w->kernel.state->cause;
    w->g->authority = set;
    w->g->members = set;
    cs_tell_news(w, CS_NEWS_ROW | CS_NEWS_MEMBERS);
    if (old.state == CS_VIEW_REGROUPING) { /* the others had a regroup under way: it goes on */
        cs_tell_view(w, cs_lowest(set), CS_VIEW_ON_LOST_CONTACT, 0);
    }
    cs_adjust_votes(w, set, cs_witness_is_usable(w, set), "leave");
    w->nodes[node].config.votes = cs_config_of(w, set).votes; /* it gave up its own (2.2.h) */
    cs_because(&w->kernel, why);
    if (!cs_have_quorum(w, set, cs_witness_is_usable(w, set))) {
        cs_lose_quorum(w, set, "quorum"); /* without dynamic quorum the vote went with it (Q22) */
        return;
    }
    say_who_stays(w, before, set, forced);
    cs_groups_take_over(w, cs_one(node));
    cs_because(&w->kernel, why);
    cs_look_again(w);
}

static bool lacks_newest_tag(struct cs_world *w, cs_nodes set, struct cs_config newest)
{
    bool share = w->design->witness != CS_NONE && cs_witness_disk(w) == CS_NONE;
    if (!share || cs_witness_reached_by(w, set) == CS_NONE ||
        w->g->witness_config.tag <= newest.tag) {
        return false;
    }
    uint64_t why = w->kernel.state->cause;
    CS_EACH_NODE(n, set) /* their services end, and are started again like any that ended */
    {
        cs_because(&w->kernel, why);
        cs_event_log(w, n, 1561, w->names.node[n]);
        cs_tell_node(w, CS_CAST_SERVICE, n, CS_SVC_ON_TERMINATE, 0);
    }
    cs_because(&w->kernel, why);
    return true;
}

/* Whether the nodes neither belong to the cluster that runs nor reach it, and that one was forced:
 * one that runs by its votes leaves too few for another (3.2.a). */
static bool may_form_second(const struct cs_world *w, cs_nodes set)
{
    return w->g->by_force && w->g->second == 0 && !w->g->pending && !meets_cluster(w, set);
}

bool cs_view_may_form(const struct cs_world *w, cs_nodes set)
{
    if (w->g->authority == 0) {
        return cs_standing_of(w, set) != CS_HAS_LOST;
    }
    return may_form_second(w, set) && cs_votes_suffice(cs_config_of(w, set).votes, set, true);
}

bool cs_view_form(struct cs_world *w, int node)
{
    cs_nodes waiting = 0;
    for (int n = 0; n < w->design->n_nodes; n++) {
        if (w->nodes[n].service == CS_SVC_FORMING && cs_host_runs(w, n) &&
            !w->nodes[n].prevent_quorum && !w->nodes[n].forced && !w->nodes[n].evicted) {
            waiting |= cs_one(n);
        }
    }
    cs_nodes set = cs_clique_around(w, node, waiting & ~cs_one(node));
    struct cs_view_run *view = &w->views[cs_lowest(set)];
    bool second = w->g->authority != 0;
    if (view->state != CS_VIEW_STABLE || (second && !may_form_second(w, set))) {
        return false;
    }
    struct cs_config newest = cs_config_of(w, set);
    bool reaches = cs_witness_reached_by(w, set) != CS_NONE &&
                   !(second && cs_witness_held_by(w, w->g->authority));
    if (cs_witness_disk(w) != CS_NONE && reaches && w->g->witness_config.tag > newest.tag) {
        newest = w->g->witness_config; /* the disk has a copy of the database (2.2.e) */
    }
    if (lacks_newest_tag(w, set, newest)) {
        return false;
    }
    int present = cs_votes_present(newest.votes, set);
    int needed = cs_votes_needed(newest.votes);
    bool with_witness = newest.votes.witness && present + 1 >= needed;
    if (present < needed && !(with_witness && reaches)) {
        if (with_witness && !w->nodes[node].told) {
            w->nodes[node].told = true;
            cs_event_log(w, node, 1573, w->names.resource[w->design->witness]);
        }
        return false;
    }
    CS_EACH_NODE(n, set)
    {
        w->nodes[n].config = newest;
    }
    if (present >= needed) {
        cs_form_cluster(w, set, "quorum", false);
        return true;
    }
    view->forming = true;
    view->before = set;
    cs_view_step(w, cs_lowest(set), CS_VIEW_ON_NEED_WITNESS);
    return true;
}

void cs_view_force(struct cs_world *w, int node)
{
    if (cs_has(w->g->forced, node)) {
        return; /* it has, in this instant */
    }
    struct cs_config newest = w->nodes[node].config;
    for (int n = 0; n < w->design->n_nodes; n++) { /* its copy becomes the authoritative one */
        newest.tag = w->nodes[n].config.tag > newest.tag ? w->nodes[n].config.tag : newest.tag;
    }
    newest.tag += 1000;
    w->nodes[node].config = newest;
    w->g->forced |= cs_one(node);
    if (w->g->authority == 0) {
        cs_form_cluster(w, cs_one(node), "forced", false);
        return;
    }
    cs_forget_challenges(w, cs_one(node));
    w->g->view_number++;
    w->nodes[node].view = cs_one(node);
    w->nodes[node].view_number = w->g->view_number;
    w->views[node].before = cs_one(node);
    cs_say_view(w, 0, cs_one(node), "form");
    cs_say_quorum(w, cs_one(node), "none", "forced", false);
    cs_tell_node(w, CS_CAST_SERVICE, node, CS_SVC_ON_FORMED, 0);
    cs_view_meet(w);
}

/* Those who run the cluster beside the forced node; they may still count it among themselves. */
static cs_nodes beside_forced(const struct cs_world *w, int forced)
{
    cs_nodes others = 0;
    CS_EACH_NODE(n, w->g->authority & ~cs_one(forced))
    {
        others |= w->nodes[n].view != w->nodes[forced].view ? cs_one(n) : 0;
    }
    return others;
}

/* The others shut down once they reach one that was forced. */
static void meet(struct cs_world *w, int forced, cs_nodes others)
{
    uint64_t why = w->kernel.state->cause;
    bool met = false;
    CS_EACH_NODE(n, others)
    {
        met = met ||
              (cs_member_runs(w, n) && cs_host_runs(w, forced) && cs_nodes_talk(w, n, forced));
    }
    if (!met) {
        return;
    }
    CS_EACH_NODE(n, others)
    {
        cs_because(&w->kernel, why);
        bool ends = cs_due(&w->kernel, CS_CAST_SERVICE, (uint32_t)n, CS_SVC_ON_TERMINATE) !=
                    CS_NEVER; /* it was told in this instant */
        if (cs_member_runs(w, n) && !ends) {
            cs_event_log(w, n, 5396, w->names.cluster);
            cs_tell_node(w, CS_CAST_SERVICE, n, CS_SVC_ON_TERMINATE, 0);
        }
    }
    cs_because(&w->kernel, why);
}

/* A forced view and those who run the cluster meet: these shut down (3.5.e). */
void cs_view_meet(struct cs_world *w)
{
    CS_EACH_NODE(n, w->g->forced)
    {
        meet(w, n, beside_forced(w, n));
    }
    CS_EACH_NODE(n, w->g->second == 0 ? 0 : (w->g->authority | w->g->forced) & ~w->g->second)
    {
        if (cs_member_runs(w, n)) {
            meet(w, n, w->g->second);
        }
    }
}

/* The votes are counted anew; by a count that leaves too few, quorum is lost (3.2.a). */
static void recount(struct cs_world *w, cs_nodes set, const char *why)
{
    uint64_t cause = w->kernel.state->cause;
    cs_leave_forced_mode(w, set, why);
    cs_because(&w->kernel, cause);
    cs_adjust_votes(w, set, cs_witness_is_believed_in(w), why);
    cs_because(&w->kernel, cause);
    if (!cs_have_quorum(w, set, cs_witness_is_believed_in(w))) {
        cs_lose_quorum(w, set, "quorum");
    }
}

/* Whether members that reach each other have a majority without the witness. */
static bool can_agree(const struct cs_world *w, cs_nodes set)
{
    CS_EACH_NODE(n, set)
    {
        cs_nodes reached = 0;
        CS_EACH_NODE(other, set)
        {
            reached |= cs_member_runs(w, other) && cs_nodes_talk(w, n, other) ? cs_one(other) : 0;
        }
        if (cs_have_quorum(w, reached, false)) {
            return true;
        }
    }
    return false;
}

void cs_witness_changed(struct cs_world *w)
{
    cs_nodes set = w->g->authority;
    if (set == 0 || w->g->pending || w->design->witness == CS_NONE) {
        return;
    }
    if (!cs_have_quorum(w, set,
                        cs_witness_is_believed_in(w))) { /* the witness's vote was needed (Q6) */
        cs_lose_quorum(w, set, "quorum");
        return;
    }
    if (cs_witness_is_believed_in(w) || can_agree(w, set)) {
        recount(w, set, "witness");
    } else { /* nodes went with it, and are not missed yet: a minority changes no votes (3.2.b) */
        w->g->witness_usable = false;
    }
}

void cs_votes_changed(struct cs_world *w)
{
    if (w->g->authority != 0 && !w->g->pending) {
        recount(w, w->g->authority, "policy");
    }
}
