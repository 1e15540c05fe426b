/* oracle/rules/quorum.c: what follows when quorum is lost, forced quorum, and how votes are given.
 */
#include "oracle/rules/rule.h"

/* ---- quorum lost ---- */

static bool some_forced(const struct cs_observed *world)
{
    for (int i = 0; i < world->counts[CS_OW_VIEW]; i++) {
        if (world->views[i].standing == CS_OWS_FORCED) {
            return true;
        }
    }
    return false;
}

static void see_o28(struct cs_case *of, const struct cs_record *record)
{
    struct cs_observed *world = of->world;
    if (record->kind == CS_KIND_EVENT) {
        struct cs_duty *duty = cs_duty_find(of, world->subject.index, 0);
        if (record->value == 1177 && world->subject.type == CS_OW_NODE && duty != NULL) {
            duty->number = 1;
        }
        return;
    }
    if (world->to != CS_OWS_LOST || some_forced(world)) {
        return;
    }
    uint64_t members = cs_told_nodes(world, record->object);
    members = members != 0 ? members : world->views[world->subject.index].members;
    for (uint64_t n = members; n != 0; n &= n - 1) {
        int node = cs_told_first(n);
        if (world->nodes[node].service == CS_OWS_RUNNING &&
            world->nodes[node].host == CS_OWS_RUNNING) {
            cs_duty_open(of, (struct cs_duty){.who = node,
                                              .since = record->t_us,
                                              .seq = record->seq,
                                              .due = record->t_us + 10 * CS_SECOND});
        }
    }
}

static const char *still_works(const struct cs_observed *world, int node)
{
    for (int i = 0; i < world->counts[CS_OW_RESOURCE]; i++) {
        if ((world->resources[i].works_on & cs_ow_bit(node)) != 0) {
            return world->resources[i].name;
        }
    }
    return NULL;
}

static void due_o28(struct cs_case *of, const struct cs_duty *duty)
{
    const struct cs_observed *world = of->world;
    const struct cs_ow_node *node = &world->nodes[duty->who];
    const char *works = still_works(world, duty->who);
    if (duty->number == 0) {
        cs_case_broken(of, duty->seq, duty->due, "%s lost quorum at %s without event 1177",
                       node->name, cs_case_clock(of, duty->since));
    } else if (node->service == CS_OWS_RUNNING && node->service_since <= duty->since) {
        cs_case_broken(of, duty->seq, duty->due,
                       "the Cluster service of %s still runs at %s although quorum was lost at %s",
                       node->name, cs_case_clock(of, duty->due), cs_case_clock(of, duty->since));
    } else if (works != NULL && node->service != CS_OWS_RUNNING) {
        cs_case_broken(of, duty->seq, duty->due,
                       "resource %s still works on %s at %s although quorum was lost at %s", works,
                       node->name, cs_case_clock(of, duty->due), cs_case_clock(of, duty->since));
    } else {
        cs_case_kept(of, duty->seq);
    }
}

static void see_o29(struct cs_case *of, const struct cs_record *record)
{
    struct cs_observed *world = of->world;
    bool regained = record->kind == CS_KIND_QUORUM &&
                    (world->to == CS_OWS_QUORUM || world->to == CS_OWS_FORCED);
    if (record->kind == CS_KIND_VIEW || regained) {
        cs_duty_drop(of, cs_duty_find(of, 0, 0));
    } else if (world->to == CS_OWS_LOST && cs_told_quorate(world) == 0) {
        cs_duty_open(of, (struct cs_duty){.since = record->t_us,
                                          .seq = record->seq,
                                          .fragile = true,
                                          .due = record->t_us + CS_MINUTE});
    }
}

static void due_o29(struct cs_case *of, const struct cs_duty *duty)
{
    const struct cs_observed *world = of->world;
    const char *online = NULL;
    for (int i = 0; i < world->counts[CS_OW_RESOURCE]; i++) {
        online = world->resources[i].state == CS_OWS_ONLINE ? world->resources[i].name : online;
    }
    if (online != NULL || cs_told_quorate(world) != 0) {
        cs_case_broken(of, duty->seq, duty->due,
                       "%s at %s although no view has had quorum since %s",
                       online != NULL ? cs_arena_printf(world->arena, "%s is Online", online)
                                      : "the cluster is running",
                       cs_case_clock(of, duty->due), cs_case_clock(of, duty->since));
    } else {
        cs_case_kept(of, duty->seq);
    }
}

/* ---- forced quorum ---- */

struct prevented {
    uint64_t nodes;
};

static void see_o30(struct cs_case *of, const struct cs_record *record)
{
    struct cs_observed *world = of->world;
    struct prevented *prevented = of->memory;
    if (record->kind == CS_KIND_NO_EFFECT) {
        struct cs_ow_ref object = {CS_OW_OTHER, -1};
        if (world->subject.type == CS_OW_ACTION && world->subject.index >= 0) {
            object = world->actions[world->subject.index].object;
        }
        if (object.type == CS_OW_NODE && object.index >= 0) {
            prevented->nodes &= ~cs_ow_bit(object.index); /* it was not started */
        }
        return;
    }
    if (record->kind == CS_KIND_ACTION) {
        bool node = world->object.type == CS_OW_NODE || world->object.type == CS_OW_SERVICE ||
                    world->object.type == CS_OW_HOST;
        if (node && cs_ow_has(record->what, "Start-ClusterNode")) {
            prevented->nodes &= ~cs_ow_bit(world->object.index); /* each start has its own */
        }
        if (node && cs_ow_has(record->to, "PreventQuorum")) {
            prevented->nodes |= cs_ow_bit(world->object.index);
        }
        return;
    }
    if (record->kind == CS_KIND_STATE) {
        if (world->subject.type == CS_OW_SERVICE && world->subject.index >= 0 &&
            (world->to == CS_OWS_STOPPED || world->to == CS_OWS_RESTART_WAIT)) {
            prevented->nodes &= ~cs_ow_bit(
                world->subject.index); /* it starts without it the next time */
        }
        return;
    }
    uint64_t members = cs_told_nodes(world, record->to) & prevented->nodes;
    if (members == 0) {
        return;
    }
    if (cs_same_text(record->what, "form") && (cs_told_nodes(world, record->to) & ~members) == 0) {
        cs_case_broken(of, record->seq, record->t_us,
                       "%s formed a cluster at %s although it was started with PreventQuorum",
                       cs_told_node_name(world, cs_told_first(members)),
                       cs_case_clock(of, record->t_us));
    } else if (cs_same_text(record->what, "join")) {
        cs_case_kept(of, record->seq);
    }
    prevented->nodes &= ~members;
}

/* Whether the node can talk to one of the others again: a route of theirs came up, or nothing that
 * broke keeps them apart any more (there are no heartbeats between nodes that are no members). */
static bool meets_again(const struct cs_observed *world, const struct cs_record *record, int node,
                        uint64_t others)
{
    for (; others != 0; others &= others - 1) {
        int other = cs_told_first(others);
        if (world->routes_up[node][other] == 1 ||
            (record->kind == CS_KIND_REPAIR && cs_told_could_meet(world, node, other))) {
            return true;
        }
    }
    return false;
}

static void see_o31(struct cs_case *of, const struct cs_record *record)
{
    struct cs_observed *world = of->world;
    bool came_up = world->subject.type == CS_OW_ROUTE && world->to == CS_OWS_UP;
    if (record->kind == CS_KIND_EVENT) {
        if (record->value == 5396 && world->subject.type == CS_OW_NODE) {
            cs_duty_kept(of, cs_duty_find(of, world->subject.index, 0));
        }
        return;
    }
    if (!some_forced(world) || (record->kind == CS_KIND_STATE && !came_up)) {
        return;
    }
    uint64_t forced = 0;
    for (int i = 0; i < world->counts[CS_OW_VIEW]; i++) {
        forced |= world->views[i].standing == CS_OWS_FORCED ? world->views[i].members : 0;
    }
    for (uint64_t n = forced; n != 0; n &= n - 1) { /* one that has ended since is forced no more */
        enum cs_ow_state service = world->nodes[cs_told_first(n)].service;
        bool waits = service == CS_OWS_FORMING || service == CS_OWS_JOINING;
        forced &= waits ? ~cs_ow_bit(cs_told_first(n)) : forced;
    }
    for (int i = 0; i < world->counts[CS_OW_VIEW]; i++) {
        const struct cs_ow_view *view = &world->views[i];
        uint64_t others = view->members & ~forced & cs_told_live(world);
        bool other = view->standing == CS_OWS_QUORUM || view->standing == CS_OWS_STANDING_PENDING;
        for (; other && !view->stale && others != 0; others &= others - 1) {
            int node = cs_told_first(others);
            if (meets_again(world, record, node, forced & cs_told_live(world))) {
                cs_duty_open(of, (struct cs_duty){.who = node,
                                                  .since = record->t_us,
                                                  .seq = record->seq,
                                                  .fragile = true,
                                                  .due = record->t_us + CS_MINUTE});
            }
        }
    }
}

static void due_o31(struct cs_case *of, const struct cs_duty *duty)
{
    const struct cs_observed *world = of->world;
    if (some_forced(world) && world->nodes[duty->who].service == CS_OWS_RUNNING &&
        world->nodes[duty->who].service_since <= duty->since) {
        cs_case_broken(of, duty->seq, duty->due,
                       "%s met a forced partition at %s, but by %s had not logged event 5396",
                       world->nodes[duty->who].name, cs_case_clock(of, duty->since),
                       cs_case_clock(of, duty->due));
    }
}

/* Whether the witness is online, and on one of the nodes. */
static bool have_witness(const struct cs_observed *world, uint64_t nodes)
{
    if (world->witness < 0 || world->resources[world->witness].state != CS_OWS_ONLINE ||
        !cs_told_witness_works(world)) {
        return false;
    }
    int owner = world->groups[world->resources[world->witness].group].owner;
    return owner >= 0 && (nodes >> owner & 1) != 0;
}

/* Whether the members have more than half of the votes that there are: of the nodes that may vote,
 * unless the disk alone counts, and of the witness. */
static bool has_most_votes(const struct cs_observed *world, uint64_t members)
{
    int all = world->witness >= 0, present = have_witness(world, members);
    for (int i = 0; i < world->counts[CS_OW_NODE] && !cs_told_disk_only(world); i++) {
        bool votes = cs_told_prop(world, &world->nodes[i].props, CS_OWP_NodeWeight) == 1;
        all += votes;
        present += votes && (members >> i & 1) != 0;
    }
    return 2 * present > all;
}

static void see_o32(struct cs_case *of, const struct cs_record *record)
{
    struct cs_observed *world = of->world;
    int who = world->subject.index;
    if (record->kind == CS_KIND_QUORUM) {
        if (world->from == CS_OWS_FORCED && world->to == CS_OWS_QUORUM) {
            struct cs_duty *duty = cs_duty_find(of, who, 0);
            if (duty != NULL) {
                cs_duty_kept(of, duty);
            } else {
                cs_case_kept(of, record->seq);
            }
        }
        return;
    }
    bool joins = record->kind == CS_KIND_VIEW && cs_same_text(record->what, "join");
    bool returns = record->kind == CS_KIND_STATE && world->subject.type == CS_OW_RESOURCE &&
                   who == world->witness && world->to == CS_OWS_ONLINE;
    for (int i = 0; (joins || returns) && i < world->counts[CS_OW_VIEW]; i++) {
        const struct cs_ow_view *view = &world->views[i];
        if (view->standing == CS_OWS_FORCED && (returns || i == who) &&
            has_most_votes(world, view->members)) {
            cs_duty_open(of, (struct cs_duty){.who = i,
                                              .since = record->t_us,
                                              .seq = record->seq,
                                              .fragile = true,
                                              .due = record->t_us + CS_MINUTE});
        }
    }
}

static void due_o32(struct cs_case *of, const struct cs_duty *duty)
{
    if (of->world->views[duty->who].standing == CS_OWS_FORCED) {
        cs_case_broken(of, duty->seq, duty->due,
                       "view %s is still forced at %s although it has had a majority since %s",
                       of->world->views[duty->who].name, cs_case_clock(of, duty->due),
                       cs_case_clock(of, duty->since));
    }
}

/* ---- how votes are given ---- */

struct voted {
    uint64_t seq;
    bool by_vote;            /* a vote has changed in this instant */
    cs_time contested_until; /* the latest end of the contest for the witness after a split */
};

static void see_votes(struct cs_case *of, const struct cs_record *record)
{
    struct voted *voted = of->memory;
    voted->by_vote = (voted->seq != 0 && voted->by_vote) || record->kind == CS_KIND_VOTE;
    voted->seq = record->seq;
}

static int live_views(const struct cs_observed *world)
{
    int views = 0;
    for (int i = 0; i < world->counts[CS_OW_VIEW]; i++) {
        views += (world->views[i].members & cs_told_live(world)) != 0;
    }
    return views;
}

static bool one_view(const struct cs_observed *world)
{
    return live_views(world) == 1 && cs_told_quorate(world) != 0 && !some_forced(world);
}

static void settle_witness_vote(struct cs_case *of)
{
    const struct cs_observed *world = of->world;
    struct voted *voted = of->memory;
    uint64_t seq = voted->seq;
    voted->seq = 0;
    if (seq == 0 || !cs_told_dynamic_votes(world) || cs_told_disk_only(world) ||
        world->witness < 0 || !one_view(world)) {
        return;
    }
    int voters = cs_told_votes(world, ~UINT64_C(0)), vote = cs_told_witness_vote(world);
    if (voters % 2 == 1 && vote == 1) {
        cs_case_broken(of, seq, world->now,
                       "the witness has a vote at %s although %d nodes have one",
                       cs_case_clock(of, world->now), voters);
    } else if (voters % 2 == 0 && vote == 0 && cs_told_witness_works(world)) {
        cs_case_broken(of, seq, world->now,
                       "the witness works but has no vote at %s although %d nodes have one",
                       cs_case_clock(of, world->now), voters);
    } else {
        cs_case_kept(of, seq);
    }
}

/* Votes of nodes that left count only where there would be fewer than three (3.2.f). */
static void judge_gone(struct cs_case *of, uint64_t seq, cs_time at, cs_time not_before)
{
    const struct cs_observed *world = of->world;
    if (!cs_told_dynamic_votes(world) || cs_told_disk_only(world) || !one_view(world)) {
        return;
    }
    uint64_t members = cs_told_quorate(world);
    int gone = cs_told_votes(world, ~members);
    int total = cs_told_votes(world, members) + gone + cs_told_witness_vote(world);
    if (gone == 0 || (world->witness >= 0 && total <= 3)) {
        cs_case_kept(of, seq);
    } else if (at < not_before) {
        cs_duty_open(of, (struct cs_duty){.since = at, .seq = seq, .due = not_before});
    } else {
        cs_case_broken(of, seq, at,
                       "%d of %d votes belong to nodes that are no longer members at %s", gone,
                       total, cs_case_clock(of, at));
    }
}

/* A change of membership is successful only when the contest for the witness is decided (3.2.b).
 * That takes up to QuorumArbitrationTimeMax (3.4.b), and the challengers may regroup meanwhile. */
static void settle_gone(struct cs_case *of)
{
    const struct cs_observed *world = of->world;
    struct voted *voted = of->memory;
    uint64_t seq = voted->seq;
    voted->seq = 0;
    if (seq == 0) {
        return;
    }
    cs_duty_drop(of, cs_duty_find(of, 0, 0));
    if (world->witness >= 0 && world->view_at == world->now && live_views(world) > 1) {
        voted->contested_until = world->now + cs_told_arbitration(world) + cs_told_regroup(world);
    }
    judge_gone(of, seq, world->now, voted->by_vote ? 0 : voted->contested_until);
}

static void due_gone(struct cs_case *of, const struct cs_duty *duty)
{
    judge_gone(of, duty->seq, duty->due, 0);
}

/* Never fewer than three votes beside a witness, whether it works or not (3.2.f). */
static void settle_floor(struct cs_case *of)
{
    const struct cs_observed *world = of->world;
    struct voted *voted = of->memory;
    uint64_t seq = voted->seq;
    voted->seq = 0;
    int weights = 0;
    for (int i = 0; i < world->counts[CS_OW_NODE]; i++) {
        weights += cs_told_prop(world, &world->nodes[i].props, CS_OWP_NodeWeight) == 1;
    }
    const bool keeps = !cs_told_dynamic_votes(world) ||
                       cs_told_prop(world, &world->cluster, CS_OWP_KeepThreeVotes) != 0;
    if (seq == 0 || !keeps || cs_told_disk_only(world) || world->witness < 0 || weights < 2 ||
        !one_view(world)) {
        return;
    }
    int total = cs_told_votes(world, ~UINT64_C(0)) + cs_told_witness_vote(world);
    if (total < 3) {
        cs_case_broken(of, seq, world->now,
                       "only %d votes count at %s although the cluster has a witness", total,
                       cs_case_clock(of, world->now));
    } else {
        cs_case_kept(of, seq);
    }
}

static void settle_tie(struct cs_case *of)
{
    const struct cs_observed *world = of->world;
    struct voted *voted = of->memory;
    uint64_t seq = voted->seq;
    voted->seq = 0;
    if (seq == 0 || !cs_told_dynamic_votes(world) || cs_told_disk_only(world) ||
        cs_told_witness_vote(world) == 1 || !one_view(world)) {
        return;
    }
    uint64_t members = cs_told_quorate(world);
    int64_t lower = cs_told_prop(world, &world->cluster, CS_OWP_LowerQuorumPriorityNodeID);
    int votes = cs_told_votes(world, members), weights = 0;
    bool named = false;
    for (uint64_t n = members; n != 0; n &= n - 1) {
        const struct cs_ow_node *node = &world->nodes[cs_told_first(n)];
        weights += cs_told_prop(world, &node->props, CS_OWP_NodeWeight) == 1;
        named = named || (node->id == lower && node->vote == 1);
    }
    if (named && weights % 2 == 0) {
        cs_case_broken(of, seq, world->now,
                       "node %lld has a vote at %s although LowerQuorumPriorityNodeID names it",
                       (long long)lower, cs_case_clock(of, world->now));
    } else if (weights > 1 && votes % 2 == 0) {
        cs_case_broken(of, seq, world->now,
                       "%d nodes and no witness have a vote at %s: a tie is possible", votes,
                       cs_case_clock(of, world->now));
    } else {
        cs_case_kept(of, seq);
    }
}

/* The nodes with a vote before this instant, and the record in which a lost witness loses its own.
 */
struct electorate {
    uint64_t voters, seq;
};

static void see_witness_dropped(struct cs_case *of, const struct cs_record *record)
{
    struct electorate *before = of->memory;
    if (of->world->subject.type == CS_OW_RESOURCE && cs_same_text(record->to, "0") &&
        cs_same_text(record->what, "witness")) {
        before->seq = record->seq;
    }
}

static void settle_witness_dropped(struct cs_case *of)
{
    const struct cs_observed *world = of->world;
    struct electorate *before = of->memory;
    const int total = cs_told_count(before->voters) + 1;
    const int left = cs_told_count(before->voters & cs_told_live(world));
    if (before->seq != 0 && 2 * left > total) {
        cs_case_kept(of, before->seq);
    } else if (before->seq != 0 && !cs_told_witness_works(world)) {
        cs_case_broken(of, before->seq, world->now,
                       "the witness loses its vote at %s although only %d of %d votes are left",
                       cs_case_clock(of, world->now), left, total);
    }
    *before = (struct electorate){0};
    for (int i = 0; i < world->counts[CS_OW_NODE]; i++) {
        before->voters |= world->nodes[i].vote == 1 ? cs_ow_bit(i) : 0;
    }
}

const struct cs_rule_code cs_rules_quorum[] = {
    {{"WSFC-O28",
      "Nodes that lose quorum log event 1177 and stop the Cluster service and its resources",
      "facts O28, 3.5.a, LEASE, SQL:wsfc-quorum-modes-and-voting-configuration-sql-server; the "
      "limit of 10 s is assumed",
      "a view loses quorum",
      "within 10 s each of its nodes has logged event 1177, its Cluster service has stopped, and "
      "no resource works there",
      "one of these is missing"},
     .kinds = CS_SEES(QUORUM) | CS_SEES(EVENT),
     .see = see_o28,
     .due = due_o28},
    {{"WSFC-O29", "Without quorum no role is online",
      "facts O29, 3.5.b, "
      "WSD:recover-failover-cluster-without-quorum",
      "no view has quorum any more",
      "one minute later no resource is Online, if nothing else happens", "a resource is Online"},
     .kinds = CS_SEES(QUORUM) | CS_SEES(VIEW),
     .see = see_o29,
     .due = due_o29},
    {{"WSFC-O30", "A node started with PreventQuorum joins a cluster but does not form one",
      "facts O30, 3.5.d, WSD:recover-failover-cluster-without-quorum",
      "an action starts a node with PreventQuorum",
      "until its Cluster service stops or is started without PreventQuorum, the node joins a "
      "cluster and does not form one",
      "it forms a cluster"},
     .kinds = CS_SEES(ACTION) | CS_SEES(VIEW) | CS_SEES(STATE) | CS_SEES(NO_EFFECT),
     .memory = sizeof(struct prevented),
     .wakes = CS_OF(SERVICE),
     .see = see_o30},
    {{"WSFC-O31", "A partition that meets a forced cluster shuts down",
      "facts O31, 3.5.e, EVT 5396; the limit of 1 min is assumed",
      "a route between a forced view and another one comes up, or the fault that separated them is "
      "repaired",
      "the nodes of the other view log event 5396 within 1 min", "they continue to run"},
     .kinds = CS_SEES(STATE) | CS_SEES(EVENT) | CS_SEES(REPAIR),
     .wakes = CS_OF(ROUTE),
     .see = see_o31,
     .due = due_o31},
    {{"WSFC-O32", "Forced quorum ends when a majority is back",
      "facts O32, 3.5.c, WSD:recover-failover-cluster-without-quorum; the limit of 1 min is "
      "assumed",
      "a forced view gets more than half of all votes because a node joins or the witness is "
      "Online again",
      "it has normal quorum within 1 min", "it is still forced"},
     .kinds = CS_SEES(QUORUM) | CS_SEES(VIEW) | CS_SEES(STATE),
     .wakes = CS_OF(RESOURCE),
     .see = see_o32,
     .due = due_o32},
    {{"WSFC-3.2.b", "With dynamic quorum, nodes that have left have no vote",
      "facts 3.2.b, 3.2.f, 3.4.b, N11, UQ, WSD:manage-cluster-quorum",
      "votes or members change, 2012 R2 or later, one view",
      "only its members have a vote; with a witness, others can keep theirs if there would be "
      "fewer than three votes, or after a split for QuorumArbitrationTimeMax and the regroup "
      "timeouts, unless votes change earlier",
      "a node that is not a member has a vote"},
     .kinds = CS_SEES(VOTE) | CS_SEES(VIEW) | CS_SEES(QUORUM),
     .memory = sizeof(struct voted),
     .see = see_votes,
     .settle = settle_gone,
     .due = due_gone},
    {{"WSFC-3.2.c", "The witness has a vote only if an even number of nodes have one",
      "facts 3.2.c, 3.2.e (F), 3.2.f, UQ, DW",
      "votes or members change, 2012 R2 or later, one view",
      "a working witness has a vote if the number of nodes with a vote is even, and none if it is "
      "odd",
      "the reverse"},
     .kinds = CS_SEES(VOTE) | CS_SEES(VIEW) | CS_SEES(QUORUM),
     .memory = sizeof(struct voted),
     .see = see_votes,
     .settle = settle_witness_vote},
    {{"WSFC-3.2.f", "A cluster with a witness always has at least three votes",
      "facts 3.2.f, N42, DW",
      "votes or members change, one view, a witness; from 2012 R2, KeepThreeVotes 1",
      "nodes and witness have three votes or more between them, even if the witness has failed",
      "fewer votes"},
     .kinds = CS_SEES(VOTE) | CS_SEES(VIEW) | CS_SEES(QUORUM),
     .memory = sizeof(struct voted),
     .see = see_votes,
     .settle = settle_floor},
    {{"WSFC-Q7", "Dynamic quorum does not help if nodes and witness with a majority fail together",
      "facts 3.2.b, Q7, UQ, WSD:manage-cluster-quorum", "a witness that is lost loses its vote",
      "the nodes that still run had a majority of the votes", "they had a minority"},
     .kinds = CS_SEES(VOTE),
     .memory = sizeof(struct electorate),
     .see = see_witness_dropped,
     .settle = settle_witness_dropped},
    {{"WSFC-3.2.d", "Without a witness, dynamic quorum keeps the number of votes odd",
      "facts 3.2.d, UQ, WMI:mscluster-cluster",
      "votes or members change, 2012 R2 or later, the witness has no vote",
      "the number of votes is odd; if LowerQuorumPriorityNodeID is set, that node has no vote",
      "a tie is possible, or another node has no vote"},
     .kinds = CS_SEES(VOTE) | CS_SEES(VIEW) | CS_SEES(QUORUM),
     .memory = sizeof(struct voted),
     .see = see_votes,
     .settle = settle_tie},
};
const size_t cs_rules_quorum_count = CS_LEN(cs_rules_quorum);
