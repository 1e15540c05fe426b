/* oracle/rules/pair_data.c: Management Server Failover: whose data counts, how it is copied, and
 * when it is lost. */
#include "oracle/rules/pair_common.h"

static bool can_replicate(const struct cs_observed *world)
{
    return cs_pair_is_fit(world, 0) && cs_pair_is_fit(world, 1) && cs_told_pair_connected(world) &&
           world->pair->not_replicating < 0;
}

/* The node whose writes the present record gives up; -1. */
static int loser_of(const struct cs_observed *world, const struct cs_record *record)
{
    bool is_loss = record->kind == CS_KIND_LOSS && world->object.type == CS_OW_PAIR_NODE;
    return is_loss ? cs_told_pair_node(world, world->object) : -1;
}

/* ---- PAIR-M2-LOSS ---- */

static void see_loss(struct cs_case *of, const struct cs_record *record)
{
    const struct cs_observed *world = of->world;
    const struct cs_ow_pair *pair = world->pair;
    int node = loser_of(world, record);
    if (node < 0) {
        if (pair->instance >= 0 && cs_pair_promoted(of, record) >= 0) {
            cs_case_kept(of, record->seq);
        }
        return;
    }
    const struct cs_ow_pair_node *it = &pair->nodes[node], *partner = &pair->nodes[1 - node];
    bool both_led = it->alone_since >= 0 && partner->alone_since >= 0;
    bool is_forced = partner->is_forced || pair->set.SyncDelta > 0;
    cs_pair_check(of, node, both_led || (is_forced && cs_same_text(record->what, "forced start")),
                  "loses data without a split brain or forced start");
    cs_time alone = it->alone_since < 0 ? 0 : world->now - it->alone_since;
    cs_pair_check(of, node,
                  record->value >= 0 && record->value <= alone + pair->set.UnflushedWrites,
                  "loses data that was replicated");
}

/* ---- PAIR-M3-EXTERNAL ---- */

static void see_external(struct cs_case *of, const struct cs_record *record)
{
    const struct cs_observed *world = of->world;
    int loser = loser_of(world, record);
    int node = loser >= 0 ? loser : cs_told_pair_node(world, world->subject);
    bool has_data = loser >= 0 || world->subject.type == CS_OW_PAIR_DATA ||
                    cs_same_text(record->what, "CopyRate");
    bool is_mirrored = world->pair->instance >= 0;
    if (node >= 0 && record->t_us > 0 && (has_data || !is_mirrored)) {
        cs_pair_check(of, node, is_mirrored || !has_data,
                      "has data of its own although SQL Server is external");
    }
}

/* ---- PAIR-M6-RETURN, PAIR-M22-RESUME ---- */

/* A node that is stopped and started within one instant begins anew. */
static void see_new_start(struct cs_case *of, const struct cs_record *record)
{
    bool stops = cs_pair_subject(of, record, CS_KIND_STATE, CS_OW_PAIR_NODE) >= 0 &&
                 (of->world->to == CS_OWS_STOP || of->world->to == CS_OWS_WAIT);
    if (stops || (of->duty_count > 0 && !can_replicate(of->world))) {
        cs_duty_drop(of, cs_duty_find(of, 0, 0));
        cs_duty_drop(of, cs_duty_find(of, 1, 0));
    }
}

static void settle_return(struct cs_case *of)
{
    const struct cs_observed *world = of->world;
    const struct cs_ow_pair *pair = world->pair;
    for (int i = 0; i < 2; i++) {
        enum cs_ow_state state = pair->nodes[i].state, other = pair->nodes[1 - i].state;
        bool is_done = state == CS_OWS_SECOND && other == CS_OWS_PRIM;
        bool follows = (state == CS_OWS_WAIT || state == CS_OWS_SECOND) && cs_ow_leads(other);
        cs_pair_limit(of, i,
                      (struct cs_pair_limit){follows && !is_done && can_replicate(world), is_done,
                                             pair->set.NodeStartTime + pair->set.HeartbeatInterval +
                                                 cs_told_pair_copy_time(world)});
    }
}

static void settle_resume(struct cs_case *of)
{
    const struct cs_observed *world = of->world;
    const struct cs_ow_pair *pair = world->pair;
    bool both_wait = pair->nodes[0].state == CS_OWS_WAIT && pair->nodes[1].state == CS_OWS_WAIT;
    cs_pair_limit(of, 0,
                  (struct cs_pair_limit){both_wait && can_replicate(world),
                                         cs_told_pair_leaders(world) > 0,
                                         pair->set.NodeStartTime + pair->set.HeartbeatInterval});
}

/* ---- PAIR-M21-STALE ---- */

struct history {
    bool led_alone[2]; /* since the last synchronization, before the present record */
    cs_time parted_at; /* when a node last left PRIM or SECOND */
};

static void check_start(struct cs_case *of, int node)
{
    const struct cs_observed *world = of->world;
    const struct cs_ow_pair *pair = world->pair;
    const struct history *past = of->memory;
    const struct cs_ow_pair_node *it = &pair->nodes[node], *partner = &pair->nodes[1 - node];
    bool is_recent = pair->set.SyncDelta > 0 && world->now - past->parted_at <= pair->set.SyncDelta;
    if (it->is_forced || is_recent || past->led_alone[node]) {
        cs_case_kept(of, pair->seq);
        return;
    }
    cs_pair_check(of, node, !past->led_alone[1 - node], "takes the lead with stale data");
    cs_pair_check(of, node, partner->state != CS_OWS_STOP && !cs_told_pair_parted(world),
                  "takes the lead without waiting for its partner");
}

static void see_stale(struct cs_case *of, const struct cs_record *record)
{
    const struct cs_observed *world = of->world;
    struct history *past = of->memory;
    int node = cs_pair_subject(of, record, CS_KIND_STATE, CS_OW_PAIR_NODE);
    if (node < 0 || world->pair->instance < 0) {
        return;
    }
    if (world->from == CS_OWS_WAIT && cs_ow_leads(world->to)) {
        check_start(of, node);
    }
    if (world->from == CS_OWS_PRIM || world->from == CS_OWS_SECOND) {
        past->parted_at = world->now;
    }
    past->led_alone[node] = world->pair->nodes[node].alone_since >= 0;
}

/* ---- PAIR-M25-INCOMPLETE, PAIR-M23-COPY ---- */

static void see_incomplete(struct cs_case *of, const struct cs_record *record)
{
    bool *is_partial = of->memory;
    int copier = cs_pair_subject(of, record, CS_KIND_STATE, CS_OW_PAIR_DATA);
    int node = cs_pair_promoted(of, record);
    if (copier >= 0 && of->world->to == CS_OWS_RESYNCHRONIZING) {
        is_partial[copier] = true;
    } else if (copier >= 0 && of->world->from == CS_OWS_RESYNCHRONIZING) {
        is_partial[copier] = of->world->to != CS_OWS_UPTODATE;
    } else if (node >= 0 && (is_partial[0] || is_partial[1])) {
        cs_pair_check(of, node, !is_partial[node], "takes the lead with an unfinished copy");
    }
}

static void see_copy(struct cs_case *of, const struct cs_record *record)
{
    const struct cs_observed *world = of->world;
    cs_time *began = of->memory;
    int node = cs_pair_subject(of, record, CS_KIND_STATE, CS_OW_PAIR_DATA);
    if (node >= 0 && world->to == CS_OWS_RESYNCHRONIZING) {
        began[node] = world->now;
        cs_pair_check(of, node, cs_ow_leads(world->pair->nodes[1 - node].state),
                      "copies from a node that does not lead");
    } else if (node >= 0 && world->from == CS_OWS_RESYNCHRONIZING && world->to == CS_OWS_UPTODATE &&
               world->pair->nodes[node].has_crashed) {
        cs_pair_check(of, node, world->now - began[node] + CS_MS >= cs_told_pair_copy_time(world),
                      "ends its copy too early for a node that crashed");
    }
}

/* ---- PAIR-M26-SPLIT ---- */

static void settle_split(struct cs_case *of)
{
    const struct cs_observed *world = of->world;
    int leaders = cs_told_pair_leaders(world);
    cs_pair_limit(
        of, world->pair->nodes[0].role == CS_OWS_SECOND ? 0 : 1,
        (struct cs_pair_limit){leaders == 2 && cs_told_pair_connected(world), leaders == 1,
                               world->pair->set.HeartbeatInterval + cs_told_pair_stop_time(world)});
}

static void see_split(struct cs_case *of, const struct cs_record *record)
{
    const struct cs_observed *world = of->world;
    bool *is_plain = of->memory; /* the last node to take the lead did so as SECOND */
    int node = cs_pair_subject(of, record, CS_KIND_DETECT, CS_OW_PAIR_NODE);
    if (cs_pair_promoted(of, record) >= 0) {
        *is_plain = world->from == CS_OWS_SECOND;
    } else if (node >= 0 && *is_plain && world->pair->nodes[0].state == CS_OWS_ALONE &&
               world->pair->nodes[1].state == CS_OWS_ALONE &&
               cs_same_text(record->what, "split brain")) {
        cs_pair_check(of, node,
                      world->pair->nodes[node].role == CS_OWS_SECOND ||
                          world->pair->nodes[node].phase == CS_OW_STOPS,
                      "yields although it was PRIM");
    }
}

/* ---- PAIR-M26-WRITES ---- */

static void settle_writes(struct cs_case *of)
{
    const struct cs_observed *world = of->world;
    bool *has_own = of->memory; /* by node: writes that were neither replicated nor reported */
    for (int i = 0; i < world->counts[CS_OW_CLIENT]; i++) {
        const struct cs_ow_thing *client = &world->things[CS_OW_CLIENT][i];
        int node = cs_told_pair_node(world, client->machine);
        if (node >= 0 && client->client_type == CS_OWC_LOG_IN && client->state == CS_OWS_WORKING &&
            client->since == world->now && world->pair->nodes[node].state == CS_OWS_ALONE &&
            world->pair->nodes[node].phase != CS_OW_STOPS) {
            has_own[node] = true;
        }
    }
}

static void see_writes(struct cs_case *of, const struct cs_record *record)
{
    const struct cs_observed *world = of->world;
    bool *has_own = of->memory;
    int loser = loser_of(world, record);
    int node = cs_pair_subject(of, record, CS_KIND_STATE, CS_OW_PAIR_NODE);
    if (loser >= 0) {
        has_own[loser] = false;
    } else if (node >= 0 && world->to == CS_OWS_PRIM) {
        has_own[node] = false;
    } else if (node >= 0 && world->to == CS_OWS_SECOND && world->pair->instance >= 0) {
        cs_pair_check(of, node, !has_own[node], "has given up its writes without a reported loss");
    }
}

/* ---- PAIR-M19-UNFLUSHED ---- */

static void see_unflushed(struct cs_case *of, const struct cs_record *record)
{
    const struct cs_observed *world = of->world;
    const struct cs_ow_pair *pair = world->pair;
    bool *lacks = of->memory; /* by node: writes that it had confirmed */
    int loser = loser_of(world, record);
    int node = cs_pair_subject(of, record, CS_KIND_STATE, CS_OW_PAIR_NODE);
    if (loser >= 0 && lacks[1 - loser] && record->value >= pair->set.UnflushedWrites) {
        lacks[1 - loser] = false;
        cs_case_kept(of, record->seq);
    } else if (node >= 0 && (world->from == CS_OWS_SECOND || world->to == CS_OWS_SECOND)) {
        lacks[node] = cs_told_pair_host(world, node) == CS_OWS_OFF && pair->instance >= 0 &&
                      pair->set.UnflushedWrites > 0;
    } else if (node >= 0 && world->to == CS_OWS_PRIM && lacks[node]) {
        cs_pair_check(of, node, false, "is PRIM without a reported loss of what it had in memory");
    }
}

/* ---- PAIR-M29-REPLICATION ---- */

static void settle_replication(struct cs_case *of)
{
    const struct cs_ow_pair *pair = of->world->pair;
    int node = pair->not_replicating;
    if (node >= 0 && cs_told_pair_connected(of->world) && cs_pair_is_fit(of->world, node)) {
        cs_pair_check(of, node,
                      pair->nodes[node].state != CS_OWS_PRIM &&
                          pair->nodes[1 - node].state != CS_OWS_SECOND,
                      "is synchronized without its replication process");
    }
}

const struct cs_rule_code cs_rules_pair_data[] = {
    {{"PAIR-M2-LOSS", "Only a split brain or a forced start loses data", "pair-facts M2, M11",
      "a node with mirrored databases takes the lead, or its writes are lost",
      "a loss needs two nodes that were ALONE since their last synchronization, or a start that a "
      "person or SyncDelta forced. It is at most the time since the node became ALONE, plus "
      "UnflushedWrites",
      "a takeover loses data, or replicated data is lost"},
     .kinds = CS_SEES(LOSS) | CS_SEES(STATE),
     .see = see_loss,
     .needs_pair = true},
    {{"PAIR-M3-EXTERNAL", "Data is replicated only if SQL Server runs on the pair",
      "pair-facts M3, M12",
      "something happens to a node's data, or on a node with an external SQL Server",
      "only a node with mirrored databases has a state of synchronization, copies data or loses it",
      "one with an external SQL Server does"},
     .kinds = CS_SEES(LOSS) | CS_SEES(STATE) | CS_SEES(WAIT),
     .see = see_external,
     .needs_pair = true},
    {{"PAIR-M6-RETURN", "A node that returns becomes SECOND", "pair-facts M6",
      "a started node reaches a partner that leads, and replication works",
      "they are SECOND and PRIM within NodeStartTime, one heartbeat and the time to copy all data",
      "the pair stays unprotected"},
     .kinds = CS_SEES(STATE) | CS_SEES(FAULT),
     .see = see_new_start,
     .settle = settle_return,
     .due = cs_pair_overdue,
     .needs_pair = true},
    {{"PAIR-M19-UNFLUSHED", "A SECOND node loses its last writes with its power",
      CS_OF_SAFEKIT("M19"), "the SECOND node loses power, and later leads without having copied",
      "at least UnflushedWrites is reported as lost before it is PRIM", "less or nothing is"},
     .kinds = CS_SEES(LOSS) | CS_SEES(STATE),
     .memory = 2 * sizeof(bool),
     .see = see_unflushed,
     .is_advisory = true,
     .needs_pair = true},
    {{"PAIR-M21-STALE", "A node that may be stale waits for its partner",
      CS_OF_SAFEKIT("M21, M22, M48"), "a waiting node with mirrored databases takes the lead",
      "it was ALONE since the last synchronization, or it reaches a started partner that was not, "
      "or a person or SyncDelta forces it",
      "it starts by itself with data that may be old"},
     .kinds = CS_SEES(STATE),
     .memory = sizeof(struct history),
     .see = see_stale,
     .is_advisory = true,
     .needs_pair = true},
    {{"PAIR-M22-RESUME", "Two waiting nodes resume their work", CS_OF_SAFEKIT("M22"),
      "both nodes are in WAIT, have their links and reach each other",
      "one leads within NodeStartTime and one heartbeat", "they wait for each other"},
     .kinds = CS_SEES(STATE) | CS_SEES(FAULT),
     .see = see_new_start,
     .settle = settle_resume,
     .due = cs_pair_overdue,
     .is_advisory = true,
     .needs_pair = true},
    {{"PAIR-M23-COPY", "After a crash, a node copies all database files",
      CS_OF_SAFEKIT("M23, M24, M51"), "a node resynchronizes",
      "its partner leads. After a crash, the copy takes ReplicatedMB divided by CopyRate",
      "it has no source, or ends earlier"},
     .kinds = CS_SEES(STATE),
     .memory = 2 * sizeof(cs_time),
     .see = see_copy,
     .is_advisory = true,
     .needs_pair = true},
    {{"PAIR-M25-INCOMPLETE", "A node with an unfinished copy cannot lead", CS_OF_SAFEKIT("M25"),
      "a node takes the lead after a copy has begun and not ended",
      "it is not the one that copied, even if a person forces that one", "it is"},
     .kinds = CS_SEES(STATE),
     .memory = 2 * sizeof(bool),
     .see = see_incomplete,
     .is_advisory = true,
     .needs_pair = true},
    {{"PAIR-M26-SPLIT", "After a split brain, the former SECOND yields", CS_OF_SAFEKIT("M26"),
      "both nodes lead, and reach each other again",
      "one gives up within a heartbeat and the time to stop its services. If the SECOND node had "
      "taken over from a PRIM that works on, it is the former",
      "both go on, or the wrong one yields"},
     .kinds = CS_SEES(STATE) | CS_SEES(DETECT),
     .memory = sizeof(bool),
     .see = see_split,
     .settle = settle_split,
     .due = cs_pair_overdue,
     .is_advisory = true,
     .needs_pair = true},
    {{"PAIR-M26-WRITES", "Writes that a node gives up are reported as lost",
      CS_OF_SAFEKIT("M21, M26, M50"), "a node with mirrored databases becomes SECOND",
      "if it had begun to serve log-ins as ALONE and was not PRIM since, its loss has been "
      "reported",
      "the loss is concealed"},
     .kinds = CS_SEES(STATE) | CS_SEES(LOSS),
     .memory = 2 * sizeof(bool),
     .see = see_writes,
     .settle = settle_writes,
     .is_advisory = true,
     .needs_pair = true},
    {{"PAIR-M29-REPLICATION", "Without the replication process, the partner waits",
      CS_OF_SAFEKIT("M29, M48"),
      "the replication process has ended on the PRIM node, which reaches its partner",
      "it is not PRIM, nor its partner SECOND, until it has been stopped or SECOND itself",
      "they count as synchronized"},
     .settle = settle_replication,
     .is_advisory = true,
     .needs_pair = true},
};
const size_t cs_rules_pair_data_count = CS_LEN(cs_rules_pair_data);
