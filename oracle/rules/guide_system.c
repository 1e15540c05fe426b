/* oracle/rules/guide_system.c: what the guide promises of the whole system, pages 5 to 11. */
#include "oracle/observed/causes.h"
#include "oracle/observed/faults.h"
#include "oracle/observed/infrastructure.h"
#include "oracle/observed/pair.h"
#include "oracle/observed/placement.h"
#include "oracle/observed/replicas.h"
#include "oracle/rules/guide_common.h"

/* ---- GUIDE-P5-ONE-ACTIVE ---- */

static void settle_one_active(struct cs_case *of)
{
    const struct cs_observed *world = of->world;
    int active = 0, on_leaders = 0;
    bool now = false;
    uint64_t seq = 0;
    for (int i = 0; i < world->counts[CS_OW_COPY] && world->software_dirty; i++) {
        const struct cs_ow_copy *it = &world->copies[i];
        if (cs_told_is_a(world, it->component, CS_OWT_MANAGEMENT_SERVER) &&
            cs_told_copy_lives(it) && cs_told_machine_runs(world, it->machine)) {
            active++;
            int node = cs_told_pair_node(world, (struct cs_ow_ref){CS_OW_COPY, i});
            on_leaders += node >= 0 && cs_ow_leads(world->pair->nodes[node].state);
            now |= it->since == world->now;
            seq = it->seq > seq ? it->seq : seq;
        }
    }
    if (active == 2 && on_leaders == 2 && cs_told_pair_leaders(world) == 2) {
        return; /* PAIR-ONE-LEADER judges a split brain */
    }
    if (active > 1 && now) {
        cs_case_broken(of, seq, world->now, "%d Management Servers are active at %s", active,
                       cs_case_clock(of, world->now));
    } else if (active == 1 && now) {
        cs_case_kept(of, seq);
    }
}

/* ---- GUIDE-P5-TAKEOVER, GUIDE-P11-FAILOVER ---- */

/* The role of an open duty is Online, on the node that the duty names, or on any other one. */
static void came_online(struct cs_case *of, bool there)
{
    const struct cs_observed *world = of->world;
    struct cs_duty *duty = world->subject.type == CS_OW_GROUP && world->to == CS_OWS_ONLINE
                               ? cs_duty_find(of, world->subject.index, 0) : NULL;
    if (duty != NULL && world->groups[duty->who].owner >= 0 &&
        (world->groups[duty->who].owner == duty->number) == there) {
        cs_duty_kept(of, duty);
    }
}

/* Without a witness, one of two nodes has the only vote, and the cluster stops with it (3.2.d). */
static bool has_only_vote(const struct cs_observed *world, int node)
{
    return world->witness < 0 && cs_told_votes(world, cs_ow_bit(node)) == 1 &&
           cs_told_votes(world, ~cs_ow_bit(node)) == 0;
}

static void see_takeover(struct cs_case *of, int (*resource)(const struct cs_observed *, int))
{
    const struct cs_observed *world = of->world;
    int node = world->subject.index;
    came_online(of, false);
    cs_guide_excuse_witness(of);
    bool fell = world->subject.type == CS_OW_HOST && world->from == CS_OWS_RUNNING &&
                (world->to == CS_OWS_OFF || world->to == CS_OWS_DUMPING) &&
                !has_only_vote(world, node);
    for (int i = 0; fell && i < world->counts[CS_OW_GROUP]; i++) {
        if (resource(world, i) >= 0 && cs_guide_can_take_over(world, i, node) &&
            cs_told_starts_itself(world, i) && cs_guide_sound(world, node)) {
            cs_duty_open(of, (struct cs_duty){.who = i, .since = world->now, .number = node,
                .seq = world->nodes[node].host_seq, .fragile = true,
                .awaits_recovery = true, .due = world->now + 10 * CS_MINUTE});
        }
    }
}

static void see_manager_node(struct cs_case *of, const struct cs_record *record)
{
    (void)record;
    see_takeover(of, cs_guide_manager_of);
}

static void see_server_node(struct cs_case *of, const struct cs_record *record)
{
    (void)record;
    see_takeover(of, cs_guide_server_of);
}

static void due_takeover(struct cs_case *of, const struct cs_duty *duty)
{
    const struct cs_observed *world = of->world;
    const struct cs_ow_group *group = &world->groups[duty->who];
    if (cs_told_quorate(world) == 0) {
        return;
    }
    if (group->state == CS_OWS_ONLINE && group->owner >= 0 && group->owner != duty->number) {
        cs_case_kept(of, duty->seq);
    } else {
        cs_case_broken(of, duty->seq, duty->due,
                       "%s failed at %s, but at %s its role %s is %s on %s",
                       cs_told_node_name(world, (int)duty->number), cs_case_clock(of, duty->since),
                       cs_case_clock(of, duty->due), group->name, cs_ow_state_text(group->state),
                       cs_told_node_name(world, group->owner));
    }
}

/* ---- GUIDE-P7-RECORDING, GUIDE-P7-VIDEO ---- */

/* Whether the client is one of the component's. */
static bool is_seen_by(const struct cs_ow_thing *client, int component)
{
    return (client->in.type == CS_OW_COMPONENT && client->in.index == component) ||
           cs_ow_set_has(&client->seen_by, component);
}

/* Recording rests on its recording server or a standby that stands in, and video on the Smart
 * Client and on all of these. */
static bool rests_on(const struct cs_observed *world, int client, const struct cs_ow_copy *copy)
{
    return is_seen_by(&world->things[CS_OW_CLIENT][client], copy->component) ||
           copy->state == CS_OWS_STANDING_IN ||
           (!cs_guide_client(world, client, CS_OWC_RECORDING) &&
            cs_told_is_a(world, copy->component, CS_OWT_RECORDING_SERVER));
}

static bool stands_apart(const struct cs_observed *world, int client)
{
    for (int i = 0; i < world->counts[CS_OW_COPY]; i++) {
        const struct cs_ow_copy *it = &world->copies[i];
        if (rests_on(world, client, it) && !cs_told_machine_runs(world, it->machine)) {
            return false;
        }
    }
    return true;
}

/* Whether this operator could log in until now, so that the token is fresh. */
static bool has_fresh_token(const struct cs_observed *world, int client)
{
    for (int i = 0; i < world->counts[CS_OW_CLIENT]; i++) {
        const struct cs_ow_thing *it = &world->things[CS_OW_CLIENT][i];
        if (cs_guide_client(world, i, CS_OWC_LOG_IN) &&
            is_seen_by(&world->things[CS_OW_CLIENT][client], it->in.index) &&
            (it->state == CS_OWS_WORKING || it->since == world->now)) {
            return true;
        }
    }
    return false;
}

/* Whether a thing is the copy, its component, its machine or that one's camera interface. */
static bool belongs_to(const struct cs_observed *world, struct cs_ow_ref thing, int copy)
{
    const struct cs_ow_copy *it = &world->copies[copy];
    switch ((int)thing.type) {
    case CS_OW_COPY: return thing.index == copy;
    case CS_OW_COMPONENT: return thing.index == it->component;
    case CS_OW_INTERFACE:
        return world->interfaces[thing.index].network ==
                   cs_told_camera_network(world, it->machine) &&
               cs_told_copy_on(
                   it, (struct cs_ow_ref){CS_OW_NODE, world->interfaces[thing.index].node});
    default: return cs_told_copy_on(it, thing);
    }
}

/* Voids the duties of the clients that rest on a thing to which something happens. */
static void excuse_near(struct cs_case *of, struct cs_ow_ref thing)
{
    const struct cs_observed *world = of->world;
    for (int k = thing.type == CS_OW_NETWORK ? of->duty_count - 1 : -1; k >= 0; k--) {
        /* the trace doesn't say by which network an operator reaches the recording servers */
        if (thing.index == world->camera_network || world->cameras_share_networks ||
            !cs_guide_client(world, of->duties[k].who, CS_OWC_RECORDING)) {
            cs_duty_drop(of, &of->duties[k]);
        }
    }
    for (int i = 0; of->duty_count > 0 && thing.index >= 0 && i < world->counts[CS_OW_COPY]; i++) {
        for (int k = belongs_to(world, thing, i) ? of->duty_count - 1 : -1; k >= 0; k--) {
            if (rests_on(world, of->duties[k].who, &world->copies[i])) {
                cs_duty_drop(of, &of->duties[k]);
            }
        }
    }
}

/* The trace doesn't say by which network the two parts reach each other. */
static bool are_cut_apart(const struct cs_observed *world, int a, int b)
{
    for (int i = 0; i < world->counts[CS_OW_NETWORK]; i++) {
        if (cs_told_cut_from_switches(world, a, i) || cs_told_cut_from_switches(world, b, i)) {
            return true;
        }
    }
    return cs_told_parts_cut(world, a, b);
}

/* Whether a cut link keeps a recording server of the client from the cameras, or from the
 * operator (infrastructure F5, F25). Cameras are where their own recording server is (X113). */
static bool is_beyond_cut(const struct cs_observed *world, int client)
{
    const struct cs_ow_thing *it = &world->things[CS_OW_CLIENT][client];
    bool watches = !cs_guide_client(world, client, CS_OWC_RECORDING);
    int seat = -1;
    for (int i = 0; i < world->counts[CS_OW_COPY]; i++) {
        if (is_seen_by(it, world->copies[i].component)) {
            seat = cs_told_machine_part(world, world->copies[i].machine);
        }
    }
    for (int i = 0; cs_told_any_cut(world) && i < world->counts[CS_OW_COPY]; i++) {
        const struct cs_ow_copy *copy = &world->copies[i];
        bool records = copy->state == CS_OWS_STANDING_IN ||
                       cs_told_is_a(world, copy->component, CS_OWT_RECORDING_SERVER);
        if (records && rests_on(world, client, copy) &&
            (cs_told_cut_from_cameras(world, copy->machine) ||
             (watches ? are_cut_apart : cs_told_parts_cut)(
                 world, seat, cs_told_machine_part(world, copy->machine)))) {
            return true;
        }
    }
    return false;
}

/* Whether cameras of the client are in a site without power, or beyond a cut link from a machine
 * that records them (X113). */
static bool has_lost_cameras(const struct cs_observed *world, int client)
{
    const struct cs_ow_copy *end = world->copies + world->counts[CS_OW_COPY];
    for (const struct cs_ow_copy *own = world->copies; own < end; own++) {
        const bool is_placed = own->component >= 0 &&
                               cs_told_camera_site(world, own->component) >= 0 &&
                               rests_on(world, client, own);
        for (const struct cs_ow_copy *it = world->copies; is_placed && it < end; it++) {
            if ((it == own || (it->state == CS_OWS_STANDING_IN && rests_on(world, client, it))) &&
                cs_told_cameras_away(world, own->component, it->machine)) {
                return true;
            }
        }
    }
    return false;
}

static void open_unaffected(struct cs_case *of, const struct cs_record *record,
                            enum cs_ow_client_type what, cs_time during)
{
    const struct cs_observed *world = of->world;
    for (int i = 0; i < world->counts[CS_OW_CLIENT]; i++) {
        if (cs_guide_client(world, i, what) &&
            world->things[CS_OW_CLIENT][i].state == CS_OWS_WORKING && stands_apart(world, i) &&
            (what == CS_OWC_RECORDING || has_fresh_token(world, i))) {
            cs_duty_open(of, (struct cs_duty){.who = i, .since = record->t_us, .seq = record->seq,
                .due = record->t_us + during});
        }
    }
    /* What was done earlier in this instant has not reached the clients yet. */
    for (const struct cs_record *it = record;
         it != world->trace->records && it->t_us == record->t_us; it--) {
        if (it->kind == CS_KIND_FAULT || it->kind == CS_KIND_ACTION) {
            const char *target = it->kind == CS_KIND_FAULT ? it->subject : it->object;
            excuse_near(of, cs_told_find(world, target));
        }
    }
}

static void see_unaffected(struct cs_case *of, const struct cs_record *record,
                           enum cs_ow_client_type what, cs_time during)
{
    struct cs_observed *world = of->world;
    if (record->kind == CS_KIND_WORK) {
        struct cs_duty *duty =
            world->to == CS_OWS_NOT_WORKING ? cs_duty_of_subject(of, CS_OW_CLIENT) : NULL;
        if (duty != NULL && !is_beyond_cut(world, duty->who) &&
            !has_lost_cameras(world, duty->who)) {
            cs_case_broken(of, record->seq, record->t_us,
                           "%s stops at %s, after a machine of the Management Server or SQL Server "
                           "failed at %s",
                           record->subject, cs_case_clock(of, record->t_us),
                           cs_case_clock(of, duty->since));
        }
        cs_duty_drop(of, duty);
    } else if (record->kind != CS_KIND_STATE) {
        excuse_near(of, world->subject);
        excuse_near(of, world->object);
    } else if ((world->subject.type == CS_OW_COMPUTER || world->subject.type == CS_OW_HOST) &&
               world->from == CS_OWS_RUNNING) {
        excuse_near(of, world->subject);
        if (cs_guide_machine_fell(world)) {
            open_unaffected(of, record, what, during);
        }
    }
}

static void see_recording(struct cs_case *of, const struct cs_record *record)
{
    see_unaffected(of, record, CS_OWC_RECORDING, 10 * CS_MINUTE);
}

static void see_video(struct cs_case *of, const struct cs_record *record)
{
    const struct cs_ow_props *cluster = &of->world->cluster;
    cs_time half = cluster->set[CS_OWP_TokenLifetime]
                       ? cluster->value[CS_OWP_TokenLifetime] / 2 : CS_HOUR;
    see_unaffected(of, record, CS_OWC_LIVE_AND_PLAYBACK,
                   half < 10 * CS_MINUTE ? half : 10 * CS_MINUTE);
}

/* ---- GUIDE-P7-OTHERS ---- */

/* The number of recording servers, and of those that run. */
static int recorders(const struct cs_observed *world, int *running)
{
    int all = 0;
    *running = 0;
    for (int i = 0; i < world->counts[CS_OW_COPY]; i++) {
        const struct cs_ow_copy *it = &world->copies[i];
        if (cs_told_is_a(world, it->component, CS_OWT_RECORDING_SERVER)) {
            all++;
            *running += it->state == CS_OWS_RUNNING && cs_told_machine_runs(world, it->machine);
        }
    }
    return all;
}

static void settle_others(struct cs_case *of)
{
    const struct cs_observed *world = of->world;
    int running = 0;
    int all = world->software_dirty ? recorders(world, &running) : 0;
    struct cs_faults of_recorders = {.types = CS_OF(COMPUTER) | CS_OF(COPY)};
    if (running == 0 || running == all || !cs_told_nothing_but(world, of_recorders)) {
        return;
    }
    for (int i = 0; i < world->counts[CS_OW_CLIENT]; i++) {
        const struct cs_ow_thing *it = &world->things[CS_OW_CLIENT][i];
        if (!cs_guide_client(world, i, CS_OWC_LIVE_AND_PLAYBACK)) {
            continue;
        }
        bool in = false;
        for (int k = 0; k < world->counts[CS_OW_COPY]; k++) {
            const struct cs_ow_copy *copy = &world->copies[k];
            in = in || (cs_ow_set_has(&it->seen_by, copy->component) &&
                        copy->state == CS_OWS_RUNNING);
        }
        if (in && it->state == CS_OWS_NOT_WORKING) {
            cs_case_broken(of, it->seq, world->now,
                           "%s does not work at %s although %d of %d recording servers are running",
                           it->name, cs_case_clock(of, world->now), running, all);
        } else if (in) {
            cs_case_kept(of, it->seq);
        }
    }
}

/* ---- GUIDE-P7-LOGIN ---- */

/* Whether a client is of those who must get past the Management Server first. */
static bool enters(const struct cs_observed *world, int client)
{
    return cs_guide_client(world, client, CS_OWC_LOG_IN) ||
           cs_guide_client(world, client, CS_OWC_EXTERNAL_LOG_IN) ||
           cs_guide_client(world, client, CS_OWC_CONFIGURATION);
}

static void settle_login(struct cs_case *of)
{
    const struct cs_observed *world = of->world;
    if (!world->software_dirty || world->counts[CS_OW_COMPONENT] == 0) {
        return;
    }
    bool active = cs_guide_running(world, CS_OWT_MANAGEMENT_SERVER, -1) >= 0;
    for (int i = 0; i < world->counts[CS_OW_CLIENT]; i++) {
        const struct cs_ow_thing *it = &world->things[CS_OW_CLIENT][i];
        if (active || !enters(world, i)) {
            continue;
        }
        if (it->state == CS_OWS_WORKING) {
            cs_case_broken(of, it->seq, world->now,
                           "%s works at %s although no Management Server is running", it->name,
                           cs_case_clock(of, world->now));
        } else if (it->since == world->now) {
            cs_case_kept(of, it->seq);
        }
    }
}

/* ---- GUIDE-P7-MITIGATED ---- */

static void see_mitigated(struct cs_case *of, const struct cs_record *record)
{
    struct cs_observed *world = of->world;
    int who = world->subject.index;
    if (record->kind == CS_KIND_WORK) {
        if (world->subject.type == CS_OW_CLIENT && world->to == CS_OWS_WORKING) {
            cs_duty_kept(of, cs_duty_find(of, who, 0));
        }
        return;
    }
    if (world->subject.type != CS_OW_HOST || !cs_guide_machine_fell(world) ||
        !cs_told_replicas_survive(world, who)) {
        return;
    }
    for (int i = 0; i < world->counts[CS_OW_GROUP]; i++) {
        bool vital = cs_guide_manager_of(world, i) >= 0 || cs_guide_server_of(world, i) >= 0;
        if (vital && world->groups[i].owner == who &&
            !(cs_guide_can_take_over(world, i, who) && cs_told_starts_itself(world, i))) {
            return;
        }
    }
    for (int i = 0; i < world->counts[CS_OW_CLIENT]; i++) {
        const struct cs_ow_thing *it = &world->things[CS_OW_CLIENT][i];
        if (cs_guide_client(world, i, CS_OWC_LOG_IN) && cs_guide_followed_for(world, i, who) &&
            (it->state == CS_OWS_WORKING || it->since == world->now)) {
            cs_duty_open(of, (struct cs_duty){.who = i, .since = record->t_us, .seq = record->seq,
                .fragile = true, .awaits_recovery = true, .due = record->t_us + 10 * CS_MINUTE});
        }
    }
}

/* Whether the Management Server has to run on this machine: its role is there, or it has none. */
static bool is_place_of_manager(const struct cs_observed *world, struct cs_ow_ref machine)
{
    for (int i = 0; i < world->counts[CS_OW_COPY]; i++) {
        const struct cs_ow_copy *it = &world->copies[i];
        if (cs_told_is_a(world, it->component, CS_OWT_MANAGEMENT_SERVER) &&
            cs_told_copy_on(it, machine)) {
            int resource = world->components[it->component].resource;
            int group = resource < 0 ? -1 : world->resources[resource].group;
            return group < 0 || world->groups[group].owner == machine.index;
        }
    }
    return false;
}

/* Log-in needs the Management Server, and on its machine the Identity Provider, which runs in IIS
 * (xprotect-facts X4, X125). */
static bool is_log_in_stopped(const struct cs_observed *world)
{
    for (int i = 0; i < world->counts[CS_OW_COPY]; i++) {
        const struct cs_ow_copy *it = &world->copies[i];
        bool needed = cs_told_is_a(world, it->component, CS_OWT_MANAGEMENT_SERVER) ||
                      cs_told_is_a(world, it->component, CS_OWT_IDENTITY_PROVIDER) ||
                      cs_told_is_a(world, it->component, CS_OWT_IIS);
        if (needed && cs_told_machine_runs(world, it->machine) && cs_told_left_stopped(world, i) &&
            is_place_of_manager(world, it->machine)) {
            return true;
        }
    }
    return false;
}

static void due_mitigated(struct cs_case *of, const struct cs_duty *duty)
{
    const struct cs_observed *world = of->world;
    const struct cs_ow_thing *it = &world->things[CS_OW_CLIENT][duty->who];
    if (it->state == CS_OWS_WORKING) {
        cs_case_kept(of, duty->seq);
    } else if (cs_told_quorate(world) != 0 && !cs_told_old_addresses(world) &&
               cs_told_one_version(world) && !is_log_in_stopped(world)) {
        cs_case_broken(of, duty->seq, duty->due,
                       "a node failed at %s, and %s does not work at %s although another node "
                       "could take over", cs_case_clock(of, duty->since), it->name,
                       cs_case_clock(of, duty->due));
    }
}

/* ---- GUIDE-P7-MANUAL ---- */

/* Whether databases of the role's SQL Server are on a cluster disk that doesn't move with it. */
static bool leaves_databases(const struct cs_observed *world, int group)
{
    int server = cs_guide_server_of(world, group);
    for (int d = 0; server >= 0 && d < world->counts[CS_OW_DATABASE]; d++) {
        for (int i = 0; i < world->counts[CS_OW_DISK]; i++) {
            int holder = world->disks[i].resource;
            if (holder >= 0 && world->resources[holder].group != group &&
                cs_ow_set_has(&world->databases[d].disks, i)) {
                return true;
            }
        }
    }
    return false;
}

/* The node to which the action moves the role: the one that it names, else the only one that can
 * take it; -1: that one cannot, or the cluster has a choice. */
static int moved_to(const struct cs_observed *world, int group, const char *named)
{
    uint64_t able = cs_told_takers(world, group);
    bool is_named = named != NULL && named[0] != '\0';
    for (uint64_t n = able; is_named && n != 0; n &= n - 1) {
        if (cs_same_text(named, world->nodes[cs_told_first(n)].name)) {
            return cs_told_first(n);
        }
    }
    return is_named || cs_told_count(able) != 1 ? -1 : cs_told_first(able);
}

static void see_manual(struct cs_case *of, const struct cs_record *record)
{
    struct cs_observed *world = of->world;
    if (record->kind == CS_KIND_STATE) {
        came_online(of, true);
        return;
    }
    struct cs_ow_ref moved = world->subject.type == CS_OW_ACTION
                                 ? world->actions[world->subject.index].object
                                 : (struct cs_ow_ref){CS_OW_TYPES, -1};
    if (moved.type != CS_OW_GROUP || moved.index < 0) {
        return;
    }
    int group = moved.index;
    if (record->kind == CS_KIND_NO_EFFECT) {
        cs_duty_drop(of, cs_duty_find(of, group, 0));
        return;
    }
    bool vital = cs_guide_manager_of(world, group) >= 0 || cs_guide_server_of(world, group) >= 0;
    int node = vital && cs_same_text(record->what, "Move-ClusterGroup")
                   ? moved_to(world, group, record->to) : -1;
    if (node >= 0 && world->groups[group].state == CS_OWS_ONLINE &&
        cs_guide_sound(world, CS_GUIDE_NO_NODE) && !leaves_databases(world, group) &&
        cs_guide_installed(world, group, cs_ow_bit(node))) {
        cs_duty_open(of, (struct cs_duty){.who = group, .since = record->t_us, .seq = record->seq,
            .number = node, .fragile = true, .awaits_recovery = true,
            .due = record->t_us + 10 * CS_MINUTE});
    }
}

static void due_manual(struct cs_case *of, const struct cs_duty *duty)
{
    const struct cs_observed *world = of->world;
    const struct cs_ow_group *group = &world->groups[duty->who];
    if (group->state == CS_OWS_ONLINE && group->owner == duty->number) {
        cs_case_kept(of, duty->seq);
    } else {
        cs_case_broken(of, duty->seq, duty->due, "%s was moved to %s at %s, but is %s at %s",
                       group->name, cs_told_node_name(world, (int)duty->number),
                       cs_case_clock(of, duty->since), cs_ow_state_text(group->state),
                       cs_case_clock(of, duty->due));
    }
}

/* ---- GUIDE-P7-PATCH ---- */

#define PATCHED 1 /* whom, of a duty about a resource elsewhere */

static bool vital_resource(const struct cs_observed *world, int resource)
{
    int group = world->resources[resource].group;
    return group >= 0 && (cs_guide_manager_of(world, group) == resource ||
                          cs_guide_server_of(world, group) == resource);
}

/* Whether another node has lost power at this moment, as one on the same host does. */
static bool falls_with_another(const struct cs_observed *world, int node)
{
    bool does = false;
    for (int i = 0; i < world->counts[CS_OW_NODE]; i++) {
        does |= i != node && world->nodes[i].host == CS_OWS_OFF &&
                world->nodes[i].host_since == world->now;
    }
    return does;
}

static void patch_begins(struct cs_case *of, const struct cs_record *record)
{
    struct cs_observed *world = of->world;
    int node = world->subject.index;
    if (world->subject.type == CS_OW_DRAIN && world->to == CS_OWS_IN_PROGRESS) {
        for (int i = 0; i < world->counts[CS_OW_GROUP]; i++) {
            bool vital = cs_guide_manager_of(world, i) >= 0 || cs_guide_server_of(world, i) >= 0;
            if (vital && cs_guide_can_take_over(world, i, node) &&
                cs_guide_sound(world, CS_GUIDE_NO_NODE) && cs_told_replicas_survive(world, node)) {
                cs_duty_open(of, (struct cs_duty){.who = i, .since = record->t_us,
                    .seq = record->seq, .number = node, .fragile = true,
                    .awaits_recovery = true, .due = record->t_us + 10 * CS_MINUTE});
            }
        }
    } else if ((world->subject.type == CS_OW_HOST || world->subject.type == CS_OW_SERVICE) &&
               world->from == CS_OWS_RUNNING && world->nodes[node].drain == CS_OWS_COMPLETED &&
               !cs_told_crowded(world) && !falls_with_another(world, node)) {
        for (int i = 0; i < world->counts[CS_OW_RESOURCE]; i++) {
            const struct cs_ow_resource *it = &world->resources[i];
            if (vital_resource(world, i) && it->work == CS_OWS_WORKING &&
                it->works_on != UINT64_C(1) << node) {
                cs_duty_open(of, (struct cs_duty){.who = i, .whom = PATCHED, .number = node,
                    .since = record->t_us, .seq = record->seq, .fragile = true,
                    .due = record->t_us + CS_MINUTE});
            }
        }
    }
}

/* A drained node that fails instead of shutting down can cost another node its interface. */
static void interface_fails(struct cs_case *of)
{
    const struct cs_observed *world = of->world;
    bool fails = world->subject.type == CS_OW_INTERFACE && world->to == CS_OWS_FAILED;
    for (int i = of->duty_count - 1; fails && i >= 0; i--) {
        int drained = (int)of->duties[i].number;
        if (of->duties[i].whom == PATCHED &&
            world->interfaces[world->subject.index].node != drained &&
            cs_told_fault(world, (struct cs_faults){.nodes = cs_ow_bit(drained)}) != NULL) {
            cs_duty_drop(of, &of->duties[i]);
        }
    }
}

static void see_patch(struct cs_case *of, const struct cs_record *record)
{
    struct cs_observed *world = of->world;
    if (record->kind == CS_KIND_STATE) {
        came_online(of, false);
        patch_begins(of, record);
        interface_fails(of);
        cs_guide_excuse_witness(of);
        return;
    }
    struct cs_duty *duty = world->subject.type == CS_OW_RESOURCE &&
                           world->to == CS_OWS_NOT_WORKING
                               ? cs_duty_find(of, world->subject.index, PATCHED) : NULL;
    if (duty != NULL) {
        cs_case_broken(of, record->seq, record->t_us,
                       "%s stops working at %s although only the drained node %s is taken down",
                       record->subject, cs_case_clock(of, record->t_us),
                       cs_told_node_name(world, (int)duty->number));
        cs_duty_drop(of, duty);
    }
}

static void due_patch(struct cs_case *of, const struct cs_duty *duty)
{
    const struct cs_observed *world = of->world;
    if (duty->whom == PATCHED) {
        cs_case_kept(of, duty->seq);
        return;
    }
    const struct cs_ow_group *group = &world->groups[duty->who];
    if (group->state == CS_OWS_ONLINE && group->owner != duty->number) {
        cs_case_kept(of, duty->seq);
    } else {
        cs_case_broken(of, duty->seq, duty->due,
                       "%s has been drained since %s, but role %s is %s on %s at %s",
                       cs_told_node_name(world, (int)duty->number), cs_case_clock(of, duty->since),
                       group->name, cs_ow_state_text(group->state),
                       cs_told_node_name(world, group->owner), cs_case_clock(of, duty->due));
    }
}

/* ---- GUIDE-P7-SEAMLESS ---- */

struct seamless {
    struct cs_ow_ref last; /* where the Management Server ran last */
    bool known;
};

/* Whether a Management Server is to be found with its Identity Provider at the role's name by
 * those whom a duty is about. */
static bool at_the_name(const struct cs_observed *world, const struct cs_duty *duty)
{
    const struct cs_ow_copy *it = &world->copies[duty->number];
    int node = it->machine.type == CS_OW_NODE ? it->machine.index : -1;
    int resource = it->component < 0 ? -1 : world->components[it->component].resource;
    bool in_role = resource >= 0 && world->resources[resource].state == CS_OWS_ONLINE &&
                   world->resources[resource].group >= 0 &&
                   world->groups[world->resources[resource].group].owner == node;
    return it->state == CS_OWS_RUNNING && node >= 0 && in_role &&
           cs_guide_running(world, CS_OWT_IDENTITY_PROVIDER, node) >= 0 &&
           cs_guide_followed_for(world, duty->who, CS_GUIDE_ANY_NODE);
}

static void see_seamless(struct cs_case *of, const struct cs_record *record)
{
    struct cs_observed *world = of->world;
    struct seamless *memory = of->memory;
    if (record->kind == CS_KIND_WORK) {
        struct cs_duty *duty = world->subject.type == CS_OW_CLIENT &&
                               world->to == CS_OWS_WORKING
                                   ? cs_duty_find(of, world->subject.index, 0) : NULL;
        if (duty != NULL && at_the_name(world, duty)) {
            cs_duty_kept(of, duty);
        }
        return;
    }
    if (world->subject.type != CS_OW_COPY || world->to != CS_OWS_RUNNING) {
        return;
    }
    const struct cs_ow_copy *copy = &world->copies[world->subject.index];
    if (!cs_told_is_a(world, copy->component, CS_OWT_MANAGEMENT_SERVER)) {
        return;
    }
    bool moved = memory->known && (memory->last.type != copy->machine.type ||
                                   memory->last.index != copy->machine.index);
    *memory = (struct seamless){copy->machine, true};
    for (int i = 0; moved && i < world->counts[CS_OW_CLIENT]; i++) {
        if (enters(world, i)) {
            cs_duty_open(of, (struct cs_duty){.who = i, .number = world->subject.index,
                .since = record->t_us, .seq = record->seq, .fragile = true,
                .awaits_recovery = true, .due = record->t_us + 5 * CS_MINUTE});
        }
    }
}

/* Who logs in by the external provider needs its data too, where the Management Server runs. */
static bool external_good(const struct cs_observed *world, const struct cs_duty *duty)
{
    if (!cs_guide_client(world, duty->who, CS_OWC_EXTERNAL_LOG_IN)) {
        return true;
    }
    const struct cs_ow_thing *it =
        cs_told_thing_of(world, CS_OW_EXTERNAL, world->copies[duty->number].machine);
    return world->data_protection == CS_OW_BY_CERTIFICATE && it != NULL &&
           it->state == CS_OWS_READABLE;
}

static void due_seamless(struct cs_case *of, const struct cs_duty *duty)
{
    const struct cs_observed *world = of->world;
    const struct cs_ow_copy *copy = &world->copies[duty->number];
    const struct cs_ow_thing *it = &world->things[CS_OW_CLIENT][duty->who];
    bool found = copy->seq == duty->seq && at_the_name(world, duty) && external_good(world, duty);
    if (found && it->state == CS_OWS_WORKING) {
        cs_case_kept(of, duty->seq);
    } else if (found) {
        cs_case_broken(
            of, duty->seq, duty->due,
            "%s has been running since %s under the same name, but %s does not work at %s",
            copy->name, cs_case_clock(of, duty->since), it->name, cs_case_clock(of, duty->due));
    }
}

#define OUTSIDE \
    (CS_SEES(WORK) | CS_SEES(STATE) | CS_SEES(FAULT) | CS_SEES(REPAIR) | CS_SEES(ACTION) | \
     CS_SEES(STEP))

const struct cs_rule_code cs_rules_guide_system[] = {
    {{"GUIDE-P5-ONE-ACTIVE", "Only one Management Server is active at a time",
      "GUIDE p.5: one active management server per surveillance setup, others may be set up to "
      "take over; xprotect-facts X14, X186",
      "a copy of the Management Server starts, runs or waits on a running machine",
      "no other copy does, wherever it is installed and whoever started it, except on the other "
      "node of a mirrored pair in a split brain",
      "two copies at the same time"},
     .settle = settle_one_active},
    {{"GUIDE-P5-TAKEOVER", "When its node fails, the Management Server fails over to another node",
      "GUIDE p.5, About Windows Server Failover Clustering; the limit of 10 min is assumed",
      "the node of an Online Management Server role loses power or crashes, with no other fault. "
      "Left out: Priority 0 (facts O80), enforced anti-affinity that may leave it no node (6.1), "
      "the node with the only vote of a cluster without a witness (3.2.d), "
      "and a possible owner that is on the network of none of its addresses (1.5.c)",
      "10 min later the role is Online on another node, while the cluster has quorum, unless it "
      "has stopped for want of its witness",
      "it is not Online there"},
     .kinds = CS_SEES(STATE),
     .wakes = CS_OF(HOST),
     .see = see_manager_node,
     .due = due_takeover},
    {{"GUIDE-P7-RECORDING", "Recording continues when the Management Server or SQL Server fails",
      "GUIDE p.7, System setup: hardware failures of the server that runs the management server "
      "and SQL Server do not affect recordings or the recording server; xprotect-facts X40, X17; "
      "the limit of 10 min is assumed",
      "a machine that runs the Management Server or SQL Server fails, and a recording server "
      "is on another machine",
      "its recording continues for 10 min, unless something happens to it, to a failover recording "
      "server that stands in, to their machines or to the camera network, or a cut link keeps them "
      "from that network, or the site of its cameras fails or is cut off",
      "recording stops"},
     .kinds = OUTSIDE,
     .wakes = CS_OF(COMPUTER) | CS_OF(HOST),
     .see = see_recording},
    {{"GUIDE-P7-VIDEO", "Operators who are already logged in keep live view and playback",
      "GUIDE p.7, System setup (downtime for operators that are not already logged in); "
      "xprotect-facts X41 to X44 (I/A); the limit of 10 min is assumed",
      "as in GUIDE-P7-RECORDING, all recording servers and the Smart Client are on other machines "
      "that run, and its operator could log in until then",
      "live view and playback continue for 10 min (or half of TokenLifetime), unless something "
      "happens to these or to a network, or a cut link is between them",
      "they stop"},
     .kinds = OUTSIDE,
     .wakes = CS_OF(COMPUTER) | CS_OF(HOST),
     .see = see_video},
    {{"GUIDE-P7-OTHERS", "The failure of one recording server leaves the video of the others",
      "GUIDE p.7, System setup; xprotect-facts X17, X23",
      "some recording servers are running and others not, an operator is logged in, and nothing "
      "else is broken",
      "live view and playback work", "they do not work"},
     .settle = settle_others},
    {{"GUIDE-P7-LOGIN", "Log-in is not possible while no Management Server is running",
      "GUIDE p.7, System setup; xprotect-facts X40, X15, X45",
      "no copy of the Management Server runs on a running machine",
      "neither log-in, with or without an external provider, nor configuration changes are "
      "possible",
      "log-in or configuration works"},
     .settle = settle_login},
    {{"GUIDE-P7-MITIGATED", "Log-in works again after a failover",
      "GUIDE p.7, System setup (a WSFC environment will mitigate this downtime); the limit of 10 "
      "min is assumed",
      "a node that runs the Management Server or SQL Server fails, with no other fault, and "
      "clients use the role's address. With availability groups, every database has a listener, "
      "a ready automatic partner and its logins, and requires no secondary",
      "log-in works again within 10 min, while the cluster has quorum, unless somebody has "
      "stopped the clients or, on the node that then has its role, the Management Server, the "
      "Identity Provider or IIS",
      "log-in does not work"},
     .kinds = CS_SEES(STATE) | CS_SEES(WORK),
     .wakes = CS_OF(HOST),
     .see = see_mitigated,
     .due = due_mitigated},
    {{"GUIDE-P7-MANUAL",
      "Administrators can move the Management Server and SQL Server to another node",
      "GUIDE p.5 (automatically or manually transferred), p.7 Server failure, p.11; the limit of "
      "10 min is assumed",
      "an action moves an Online role of the Management Server or SQL Server to a node that is Up "
      "(the one it names, or the only one), with no other fault",
      "10 min later it is Online there, without further manual action", "it is not Online there"},
     .kinds = CS_SEES(STATE) | CS_SEES(ACTION) | CS_SEES(NO_EFFECT),
     .wakes = CS_NO_STATE,
     .see = see_manual,
     .due = due_manual},
    {{"GUIDE-P7-PATCH", "Patching a node costs only the interruption of a move",
      "GUIDE p.7, System updates and security patches: with minimal downtime; the times are "
      "assumed",
      "a node with the role of the Management Server or SQL Server is drained, with no other "
      "fault, and any availability groups as in GUIDE-P7-MITIGATED; or a drained node is taken "
      "down, and no other loses power with it",
      "10 min after the drain the role is Online on another node; when the drained node is taken "
      "down, nothing on other nodes stops within 1 min. Not if it fails, and the interface of "
      "another node fails with it, as between two subnets (facts 1.3.c), or if the cluster stops "
      "for want of its witness",
      "the role is still on the node, is not Online, or is interrupted a second time"},
     .kinds = CS_SEES(STATE) | CS_SEES(WORK),
     .wakes = CS_OF(DRAIN) | CS_OF(HOST) | CS_OF(SERVICE),
     .see = see_patch,
     .due = due_patch},
    {{"GUIDE-P7-SEAMLESS",
      "Clients reach the Management Server under the same name after a failover",
      "GUIDE p.7, Seamless connection; p.16 to 18, addresses at the role's name; the limit of 5 "
      "min is assumed",
      "the role of the Management Server, with its Identity Provider, runs on another machine than "
      "before, clients run and use the role's addresses, and there is no other fault",
      "log-in and configuration changes work within 5 min, without manual action or a change of "
      "address; log-in by the external provider too, if a certificate protects its data and the "
      "data is Readable there",
      "they do not work"},
     .kinds = CS_SEES(STATE) | CS_SEES(WORK),
     .memory = sizeof(struct seamless),
     .wakes = CS_OF(COPY),
     .see = see_seamless,
     .due = due_seamless},
    {{"GUIDE-P11-FAILOVER", "When its node fails, SQL Server fails over to another node",
      "GUIDE p.11, SQL Server Always On Failover Cluster Instances; the limit of 10 min is assumed",
      "as in GUIDE-P5-TAKEOVER, for the role of SQL Server",
      "10 min later the role is Online on another node, while the cluster has quorum, unless it "
      "has stopped for want of its witness",
      "it is not Online there"},
     .kinds = CS_SEES(STATE),
     .wakes = CS_OF(HOST),
     .see = see_server_node,
     .due = due_takeover},
};
const size_t cs_rules_guide_system_count = CS_LEN(cs_rules_guide_system);
