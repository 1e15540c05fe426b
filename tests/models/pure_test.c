/* tests/models/pure_test.c: what the models compute, asked of a world that is moved by hand: each
 * condition alone, each threshold from both sides. */
#include "models/cluster/health.h"
#include "models/cluster/network.h"
#include "models/cluster/paths.h"
#include "models/cluster/resource.h"
#include "models/cluster/route.h"
#include "models/cluster/storage.h"
#include "models/xprotect/computer.h"
#include "tests/models/pure.h"

/* ---- Times ---- */

Test(pure, a_time_has_the_unit_of_its_property, .init = three_nodes, .fini = end)
{
    cr_expect_eq(cs_prop_time(CS_UNLIMITED, CS_P_PENDING_TIMEOUT), CS_NEVER);
    cr_expect_eq(cs_prop_time(7, CS_P_BACKUP_INTERVAL), 7);
    cr_expect_eq(cs_prop_time(7, CS_P_PENDING_TIMEOUT), 7 * CS_MS);
    cr_expect_eq(cs_prop_time(7, CS_P_TARGET_RECOVERY_TIME), 7 * CS_SECOND);
    cr_expect_eq(cs_prop_time(7, CS_P_SHUTDOWN_TIMEOUT), 7 * CS_MINUTE);
    cr_expect_eq(cs_prop_time(7, CS_P_FAILOVER_PERIOD), 7 * CS_HOUR);
}

/* -1 is the resource type's own interval, and the value of no other property. */
Test(pure, polls_have_an_interval_of_the_type, .init = three_nodes, .fini = end)
{
    static const struct {
        int property;
        int64_t value;
        cs_time is;
    } cases[] = {
        {CS_P_LOOKS_ALIVE, CS_UNLIMITED, 5 * CS_SECOND}, {CS_P_LOOKS_ALIVE, 700, 700 * CS_MS},
        {CS_P_IS_ALIVE, CS_UNLIMITED, CS_MINUTE},        {CS_P_IS_ALIVE, 700, 700 * CS_MS},
        {CS_P_RETRY_PERIOD, CS_UNLIMITED, CS_NEVER},     {CS_P_RETRY_PERIOD, 700, 700 * CS_MS}};
    for (size_t i = 0; i < CS_LEN(cases); i++) {
        w->resource_props[1 * CS_PROPS + cases[i].property] = cases[i].value;
        cr_expect_eq(cs_resource_time(w, 1, cases[i].property), cases[i].is, "%zu", i);
    }
}

/* An instant is in the past for what ticks at it once the clockwork of the instant has run. */
Test(pure, the_next_tick_is_still_to_come, .init = three_nodes, .fini = end)
{
    static const struct {
        cs_time phase, interval, from;
        bool passed;
        cs_time is;
    } cases[] = {{100, 10, 0, false, 1000},    {100, 10, 0, true, 1010},
                 {100, 10, 1000, true, 1010},  {105, 10, 0, false, 1005},
                 {100, 10, 1001, true, 1010},  {100, 10, 1010, true, 1010},
                 {100, 10, 1011, true, 1020},  {2000, 10, 0, false, 2000},
                 {2000, 10, 2000, true, 2000}, {2000, 10, 2001, true, 2010},
                 {1001, 1, 0, true, 1001},     {1000, 10, 0, false, 1000},
                 {1000, 10, 0, true, 1010},    {0, 1, 0, true, 1001},
                 {0, 1, 0, false, 1000},       {100, 10, CS_NEVER, false, CS_NEVER}};
    w->kernel.state->now_us = 1000;
    for (size_t i = 0; i < CS_LEN(cases); i++) {
        w->g->stepped_at = cases[i].passed ? 1000 : 999;
        cr_expect_eq(cs_next_tick(w, cases[i].phase, cases[i].interval, cases[i].from), cases[i].is,
                     "%zu", i);
    }
}

/* What the clockwork does at an instant leaves it open; a state that changes ends it. */
static bool ends_the_instant(uint32_t cast, uint8_t trigger)
{
    struct cs_due_event event = {.cast = cast, .trigger = trigger};
    w->kernel.state->now_us = CS_MINUTE;
    w->g->stepped_at = -1;
    cs_world_step(w, &event);
    return w->g->stepped_at == CS_MINUTE;
}

Test(pure, the_clockwork_of_an_instant_leaves_it_open, .init = three_nodes, .fini = end)
{
    cr_expect_not(ends_the_instant(CS_CAST_DISK, CS_DISK_ON_DEFEND));
    cr_expect_not(ends_the_instant(CS_CAST_ROUTE, CS_ROUTE_ON_THRESHOLD));
    cr_expect_not(ends_the_instant(CS_CAST_RESOURCE, CS_RES_ON_LOOKS_ALIVE));
    cr_expect(ends_the_instant(CS_CAST_RESOURCE, CS_RES_ON_RESET));
    cr_expect(ends_the_instant(CS_CAST_GROUP, CS_GRP_ON_PROGRESS));
}

/* ---- Who owns a role when the scenario begins ---- */

/* The owner of App, the first role of the design. */
static int first_owner(const char *changes)
{
    begin("quorum-3", changes);
    int owner = w->groups[0].owner;
    end();
    return owner;
}

#define ON(resource, nodes) "\"Groups[App].Resources[" resource "].PossibleOwners\": [" nodes "]"

Test(pure, a_role_begins_where_it_may_be)
{
    cr_expect_eq(first_owner("\"Groups[App].OwnerNode\": \"N3\""), 2);
    cr_expect_eq(first_owner("\"Groups[App].OwnerNode\": null, \"Groups[App].PreferredOwners\": "
                             "[\"N2\"]"),
                 1);
    cr_expect_eq(first_owner("\"Groups[App].OwnerNode\": null, \"Groups[App].PreferredOwners\": "
                             "[\"N3\", \"N2\"], " ON("App Service", "\"N1\", \"N2\"")),
                 1);
    cr_expect_eq(first_owner("\"Groups[App].OwnerNode\": null, " ON("App IP", "\"N3\"")), 2);
    cr_expect_eq(first_owner("\"Groups[App].OwnerNode\": null, " ON("App Service", "\"N2\"")), 1);
}

#define SQL_ROLE "Groups[SQL Server (SQLCLUSTER)]"

/* The owner of the role whose disk Data is, where that has no OwnerNode. */
static int owner_of_data(const char *changes)
{
    char text[512];
    (void)snprintf(text, sizeof text, "\"" SQL_ROLE ".OwnerNode\": null, %s", changes);
    begin("two-node", text);
    int disk = 1, owner = CS_NONE;
    for (int r = 0; r < w->design->n_resources; r++) {
        const struct cs_resource *resource = &w->design->resources[r];
        owner = resource->disk == disk ? w->groups[resource->group].owner : owner;
    }
    end();
    return owner;
}

Test(pure, a_role_begins_where_its_disk_is_seen)
{
    cr_expect_eq(owner_of_data("\"" SQL_ROLE ".PreferredOwners\": [\"Cluster2\"]"), 1);
    cr_expect_eq(owner_of_data("\"" SQL_ROLE ".PreferredOwners\": [\"Cluster2\"], "
                               "\"Storage.Disks[Data].SeenBy\": [\"Cluster1\"]"),
                 0);
    cr_expect_eq(owner_of_data("\"" SQL_ROLE ".Resources[Cluster Disk 2].PossibleOwners\": "
                               "[\"Cluster2\"], \"Storage.Disks[Data].SeenBy\": [\"Cluster1\"]"),
                 1, "it may be nowhere else, though it finds no disk there");
}

/* ---- Who reaches whom ---- */

static int route_of(int a, int b, bool cross)
{
    for (int i = 0; i < w->n_routes; i++) {
        const struct cs_route *of = &w->routes[i];
        if (of->node[0] == a && of->node[1] == b && of->cross == cross) {
            return i;
        }
    }
    cr_assert_fail("no route");
    return 0;
}

Test(pure, a_route_is_clear_when_nothing_is_in_its_way, .init = three_nodes, .fini = end)
{
    int route = route_of(0, 1, false);
    int network = w->routes[route].network[0];
    struct cs_network_run *run = &w->networks[network];
    cr_expect(cs_route_clear(w, route));
    run->loss_ppm = 1000000;
    cr_expect_not(cs_route_clear(w, route));
    run->loss_ppm = 999999;
    cr_expect(cs_route_clear(w, route));
    run->loss_ppm = 0;
    run->deaf[0] = cs_one(1);
    cr_expect_not(cs_route_clear(w, route));
    run->deaf[0] = cs_one(2);
    run->deaf[1] = cs_one(0);
    cr_expect_not(cs_route_clear(w, route));
    run->deaf[1] = 0;
    run->split = true;
    cr_expect_not(cs_route_clear(w, route), "neither is on a side");
    run->side[0] = run->side[1] = 1;
    cr_expect(cs_route_clear(w, route));
    run->side[1] = 2;
    cr_expect_not(cs_route_clear(w, route));
    run->side[1] = 0;
    cr_expect_not(cs_route_clear(w, route));
}

Test(pure, a_route_between_subnets_needs_both)
{
    begin("two-subnets", "");
    int route = route_of(0, 1, true);
    const struct cs_route *of = &w->routes[route];
    struct cs_network_run *near = &w->networks[of->network[0]];
    struct cs_network_run *far = &w->networks[of->network[1]];
    cr_expect(cs_route_clear(w, route));
    far->loss_ppm = 1000000;
    cr_expect_not(cs_route_clear(w, route));
    far->loss_ppm = 0;
    near->split = far->split = true;
    near->side[0] = 1;
    far->side[1] = 2;
    cr_expect(cs_route_clear(w, route), "sides of two networks are no matter");
    near->side[0] = 0;
    cr_expect_not(cs_route_clear(w, route));
    near->side[0] = far->side[1];
    far->side[1] = 0;
    cr_expect_not(cs_route_clear(w, route));
    end();
}

/* A round trip that takes as long as the interval between two heartbeats is too long. */
static bool clear_with(const char *changes, bool cross, cs_time same, cs_time other)
{
    begin("two-subnets", changes);
    w->props[CS_P_SAME_SUBNET_DELAY] = same;
    w->props[CS_P_CROSS_SUBNET_DELAY] = other;
    bool clear = cs_route_clear(w, route_of(0, 1, cross));
    end();
    return clear;
}

#define NEAR(ms) "\"Networks[Public A].Latency\": \"" ms "ms\", "
#define FAR(ms)  "\"Networks[Public B].Latency\": \"" ms "ms\""
#define SAME(ms) "\"Networks[Heartbeat].Latency\": \"" ms "ms\""

Test(pure, a_round_trip_counts_each_network_once_each_way)
{
    cr_expect(clear_with(NEAR("200") FAR("299"), true, 500, 1000));
    cr_expect_not(clear_with(NEAR("200") FAR("300"), true, 2000, 1000));
    cr_expect(clear_with(SAME("499"), false, 1000, 500));
    cr_expect_not(clear_with(SAME("500"), false, 1000, 2000));
}

Test(pure, nodes_talk_while_one_route_is_clear, .init = three_nodes, .fini = end)
{
    cr_expect(cs_nodes_talk(w, 1, 1));
    w->nodes[1].host = CS_HOST_OFF;
    cr_expect_not(cs_nodes_talk(w, 1, 1));
    cr_expect_not(cs_nodes_talk(w, 0, 1));
    w->nodes[1].host = CS_HOST_RUNNING;
    cr_expect(cs_nodes_talk(w, 2, 1));
    int first = w->route_of_pair[1], last = w->route_of_pair[2] - 1;
    cr_assert_lt(first, last, "there are two routes");
    w->route_runs[first].state = CS_ROUTE_DOWN;
    cr_expect(cs_nodes_talk(w, 0, 1));
    cr_expect(cs_nodes_talk(w, 1, 0));
    w->route_runs[last].state = CS_ROUTE_DOWN;
    cr_expect_not(cs_nodes_talk(w, 0, 1));
    cr_expect_not(cs_nodes_talk(w, 1, 0));
    cr_expect(cs_nodes_talk(w, 0, 2));
}

Test(pure, machines_without_a_cable_talk_to_nobody, .init = three_nodes, .fini = end)
{
    cr_expect(cs_machines_talk(w, 0, 1));
    for (int network = 0; network < w->design->n_networks; network++) {
        w->interfaces[network].pulled = true;
    }
    cr_expect_not(cs_machines_talk(w, 0, 1));
    cr_expect_not(cs_machines_talk(w, 1, 0));
    cr_expect(cs_machines_talk(w, 1, 2));
    int last = w->design->n_networks - 1;
    w->interfaces[last].pulled = false;
    /* the design is a variable; only the models are not to change it */
    ((struct cs_network *)(size_t)w->design->networks)[last].props[CS_P_ROLE].value = 3;
    cr_expect(cs_machines_talk(w, 0, 1), "one network for clients is enough");
}

Test(pure, machines_talk_over_networks_for_clients, .init = three_nodes, .fini = end)
{
    const int public = 0; /* the other is for heartbeats alone */
    w->networks[public].loss_ppm = 999999;
    cr_expect(cs_machines_talk(w, 0, 1));
    w->networks[public].loss_ppm = 1000000;
    cr_expect_not(cs_machines_talk(w, 0, 1));
    w->networks[public].loss_ppm = 0;
    w->interfaces[public].pulled = true;
    cr_expect_not(cs_machines_talk(w, 0, 1));
    cr_expect_not(cs_machines_talk(w, 1, 0));
}

Test(pure, machines_talk_from_one_subnet_to_another)
{
    begin("two-subnets", "");
    cr_expect(cs_machines_talk(w, 0, 1) && cs_machines_talk(w, 1, 0));
    for (int network = 0; network < w->design->n_networks; network++) {
        w->interfaces[w->design->n_networks + network].pulled = true;
    }
    cr_expect_not(cs_machines_talk(w, 0, 1));
    cr_expect_not(cs_machines_talk(w, 1, 0));
    end();
}

Test(pure, a_computer_talks_over_the_network_that_it_is_on)
{
    begin("xprotect", "\"Computers[OPS1].Network\": \"iSCSI\", " /* which is not for clients */
                      "\"Computers[OPS1].Address\": \"10.0.0.231\"");
    cr_expect(cs_machines_talk(w, w->design->n_nodes, 0), "REC1 is on the public one");
    cr_expect_not(cs_machines_talk(w, w->design->n_nodes + 4, 0));
    end();
}

Test(pure, a_resource_concerns_the_component_that_runs_as_it)
{
    begin("xprotect", "\"XProtect.Components\": [{\"Component\": \"Event Server\", "
                      "\"Resource\": \"Milestone XProtect Event Server\", "
                      "\"ManagementServer\": \"http://MILESTONE\"}]");
    for (int r = 0; r < w->design->n_resources; r++) {
        bool its = strcmp(w->design->resources[r].name, "Milestone XProtect Event Server") == 0;
        cr_expect_eq(w->attention[r].component, its ? 0 : CS_NONE);
    }
    end();
}

/* A split is one between nodes; computers reach every side. */
Test(pure, computers_are_on_no_side)
{
    begin("xprotect", "");
    int computer = w->design->n_nodes;
    for (int network = 0; network < w->design->n_networks; network++) {
        struct cs_network_run *run = &w->networks[network];
        run->split = true;
        run->side[0] = 1;
        run->side[1] = 2;
    }
    cr_expect_not(cs_machines_talk(w, 0, 1));
    cr_expect(cs_machines_talk(w, 0, computer) && cs_machines_talk(w, computer, 0));
    cr_expect(cs_machines_talk(w, 1, computer) && cs_machines_talk(w, computer, 1));
    cr_expect(cs_machines_talk(w, computer, computer + 1));
    end();
}

Test(pure, nodes_of_one_side_talk_unless_one_is_deaf, .init = three_nodes, .fini = end)
{
    struct cs_network_run *public = &w->networks[0];
    public->split = true;
    cr_expect_not(cs_machines_talk(w, 0, 1), "neither is on a side");
    public->side[0] = public->side[1] = 1;
    cr_expect(cs_machines_talk(w, 0, 1));
    public->side[1] = 2;
    cr_expect_not(cs_machines_talk(w, 0, 1));
    public->split = false;
    public->deaf[0] = cs_one(1);
    cr_expect_not(cs_machines_talk(w, 0, 1));
    cr_expect_not(cs_machines_talk(w, 1, 0));
}

/* The machine that N1 finds there; a network name answers only while its address does. */
static int found_at(int resource, int node, int computer)
{
    struct cs_endpoint target = {
        .resource = (int16_t)resource, .node = (int16_t)node, .computer = (int16_t)computer};
    return cs_endpoint_machine(w, target, 0);
}

Test(pure, a_name_answers_while_its_address_does)
{
    begin("xprotect", "\"Groups[Milestone XProtect Management Server].OwnerNode\": \"Cluster2\"");
    int name = cs_address_resolve(w->design, "MILESTONE").resource;
    cr_assert(name != CS_NONE && w->design->resources[name].n_providers == 1);
    struct cs_resource_run *address = &w->resources[w->design->resources[name].providers[0]];
    cr_expect_eq(found_at(name, CS_NONE, CS_NONE), 1);
    address->works = false;
    cr_expect_eq(found_at(name, CS_NONE, CS_NONE), CS_NONE);
    address->works = true;
    w->resources[name].works = false;
    cr_expect_eq(found_at(name, CS_NONE, CS_NONE), CS_NONE);
    cr_expect_eq(found_at(CS_NONE, CS_NONE, 1), w->design->n_nodes + 1);
    cr_expect_eq(found_at(CS_NONE, 1, CS_NONE), 1);
    w->nodes[1].host = CS_HOST_OFF;
    cr_expect_eq(found_at(CS_NONE, 1, CS_NONE), CS_NONE);
    end();
}

Test(pure, a_witness_that_is_not_there_is_not_reached)
{
    begin("quorum-3", "");
    cr_expect_not(cs_reaches_witness(w, 0));
    end();
}

Test(pure, a_disk_is_reached_by_its_path, .init = three_nodes, .fini = end)
{
    int disk = w->design->resources[w->design->witness].disk;
    cr_expect(cs_reaches_witness(w, 2));
    w->disks[disk].path_failed = cs_one(2);
    cr_expect_not(cs_reaches_witness(w, 2));
    cr_expect(cs_reaches_witness(w, 1));
}

Test(pure, a_disk_is_reached_over_any_of_its_networks, .init = three_nodes, .fini = end)
{
    int disk = w->design->resources[w->design->witness].disk;
    /* the design is a variable; only the models are not to change it */
    struct cs_design *design = (struct cs_design *)(size_t)w->design;
    cr_assert_gt(w->design->n_networks, 1);
    for (int network = 0; network < w->design->n_networks; network++) {
        design->storage_networks = 1U << network;
        cr_expect(cs_path_up(w, 0, disk), "network %d", network);
        w->interfaces[network].pulled = true;
        cr_expect_not(cs_path_up(w, 0, disk), "network %d", network);
        design->storage_networks = (1U << w->design->n_networks) - 1;
        cr_expect(cs_path_up(w, 0, disk), "there are others than %d", network);
        w->interfaces[network].pulled = false;
    }
}

Test(pure, a_share_is_reached_over_its_network)
{
    begin("quorum-3",
          "\"Quorum\": {\"QuorumType\": \"NodeAndFileShareMajority\", \"Network\": \"Public\"}");
    int network = w->design->resources[w->design->witness].network;
    struct cs_interface_run *interface = &w->interfaces[1 * w->design->n_networks + network];
    cr_expect(cs_reaches_witness(w, 1));
    interface->pulled = true;
    cr_expect_not(cs_reaches_witness(w, 1));
    interface->pulled = false;
    w->g->witness_failed = true;
    cr_expect_not(cs_reaches_witness(w, 1));
    end();
}

/* ---- Resources ---- */

Test(pure, an_address_fits_where_its_network_is)
{
    begin("two-subnets", "");
    int near = 1, far = 2, name = 3; /* after the witness */
    cr_expect(cs_resource_fits(w, near, 0));
    cr_expect_not(cs_resource_fits(w, near, 1));
    cr_expect(cs_resource_fits(w, far, 1));
    cr_expect_not(cs_resource_fits(w, far, 0));
    cr_expect(cs_resource_fits(w, near, CS_NONE));
    cr_expect(cs_resource_fits(w, name, 0) && cs_resource_fits(w, name, 1));
    end();
    begin("quorum-3",
          "\"Quorum\": {\"QuorumType\": \"NodeAndFileShareMajority\", \"Network\": \"Public\"}");
    const struct cs_resource *share = &w->design->resources[w->design->witness];
    /* the design is a variable; only the models are not to change it */
    ((struct cs_network *)(size_t)&w->design->networks[share->network])->nodes = cs_one(0);
    cr_expect(cs_resource_fits(w, w->design->witness, 1), "a share may be online anywhere");
    end();
}

/* What cannot be ended ends Windows in the end, whichever resource it is. */
Test(pure, a_monitor_that_cannot_be_ended_takes_the_node_with_it)
{
    for (int r = 0, count = 1; r < count; r++) {
        begin("quorum-3-witness", "");
        count = w->design->n_resources;
        w->resources[r].place = 0;
        w->resources[r].hung = w->resources[r].unkillable = true;
        cs_health_clock(w, (uint32_t)r, CS_RES_ON_DEADLOCK);
        cr_expect_neq(cs_due(&w->kernel, CS_CAST_HOST, 0, CS_HOST_ON_BUGCHECK), CS_NEVER, "%d", r);
        end();
    }
}

Test(pure, machines_without_a_place_of_their_own_are_not_confused)
{
    begin("airport", "");
    int beyond[2], count = 0;
    for (int m = w->design->n_nodes; count < 2; m++) {
        beyond[count] = m;
        count += w->reach_place[m] == CS_REACH_MOST;
    }
    w->computers[beyond[1] - w->design->n_nodes].unplugged = true;
    cs_machines_look(w);
    cr_expect(cs_machines_talk(w, 0, beyond[0]));
    cr_expect_not(cs_machines_talk(w, 0, beyond[1]));
    end();
}

/* ---- Heartbeats ---- */

/* The weather of a route changes at `now`; what was so far is as given. Returns the route's run. */
static struct cs_route_run *weather(int route, struct cs_route_run before, cs_time now, bool passed)
{
    struct cs_route_run *run = &w->route_runs[route];
    before.loss = run->loss;
    *run = before;
    w->kernel.state->now_us = now;
    w->g->stepped_at = passed ? now : -1;
    cs_route_weather(w, route);
    return run;
}

/* Beats are at 0.25 s and whole intervals; what changes at the instant of one holds for it as long
 * as the clockwork has not run. */
static void expect_next_beat(int route, cs_time delay)
{
    const cs_time phase = 250 * CS_MS;
    const struct {
        cs_time now;
        bool passed;
        int64_t beat;
    } cases[] = {{0, false, 0},
                 {phase - 1, true, 0},
                 {phase, false, 0},
                 {phase, true, 1},
                 {phase + 1, false, 1},
                 {phase + delay, false, 1},
                 {phase + delay, true, 2},
                 {phase + delay + 1, true, 2},
                 {phase + 2 * delay - 1, true, 2}};
    for (size_t i = 0; i < CS_LEN(cases); i++) {
        struct cs_route_run before = {.state = CS_ROUTE_UP, .phase_draw = (uint64_t)phase};
        const struct cs_route_run *run = weather(route, before, cases[i].now, cases[i].passed);
        cr_expect_eq(run->since, cases[i].beat, "%zu: %lld", i, (long long)run->since);
    }
}

Test(pure, the_next_beat_is_still_to_come)
{
    begin("two-subnets", "");
    w->props[CS_P_SAME_SUBNET_DELAY] = 1000;
    w->props[CS_P_CROSS_SUBNET_DELAY] = 2000;
    int same = route_of(0, 1, false), cross = route_of(0, 1, true);
    w->networks[w->routes[same].network[0]].loss_ppm = 1;
    w->networks[w->routes[cross].network[0]].loss_ppm = 1;
    expect_next_beat(same, CS_SECOND);
    expect_next_beat(cross, 2 * CS_SECOND);
    end();
}

static enum cs_air air_after(int route, uint32_t loss_ppm, cs_nodes apart, bool deaf)
{
    cs_world_reset(w, 1, 0);
    struct cs_network_run *network = &w->networks[w->routes[route].network[0]];
    network->loss_ppm = loss_ppm;
    network->deaf[0] = deaf ? cs_one(1) : 0;
    network->deaf[1] = deaf ? cs_one(0) : 0;
    w->g->apart = apart;
    cs_routes_weather(w);
    return w->route_runs[route].air;
}

Test(pure, no_disturbance_counts_as_calm, .init = three_nodes, .fini = end)
{
    int route = route_of(0, 1, false);
    cr_expect_eq(air_after(route, 0, 0, false), CS_AIR_CLEAR);
    cr_expect_eq(air_after(route, 1, 0, false), CS_AIR_LOSSY);
    cr_expect_eq(air_after(route, 0, cs_one(0), false), CS_AIR_DEAD);
    cr_expect_eq(air_after(route, 0, 0, true), CS_AIR_DEAD);
}

/* The threshold is reached by a beat that is still to come, however many were missed before. */
Test(pure, loss_after_enough_misses_waits_for_the_next_beat, .init = three_nodes, .fini = end)
{
    int route = route_of(0, 1, false);
    w->networks[w->routes[route].network[0]].loss_ppm = 999999;
    const struct cs_route_run before = {.state = CS_ROUTE_UP,
                                        .air = CS_AIR_DEAD,
                                        .since = 5,
                                        .carry = w->props[CS_P_SAME_SUBNET_THRESHOLD] +
                                                 w->props[CS_P_EXTRA_HEARTBEATS]};
    (void)weather(route, before, 5 * CS_SECOND, false);
    cr_expect_eq(cs_due(&w->kernel, CS_CAST_ROUTE, (uint32_t)route, CS_ROUTE_ON_THRESHOLD),
                 5 * CS_SECOND);
}

/* What is missed in a row is counted on over a change of the weather. */
Test(pure, misses_in_a_row, .init = three_nodes, .fini = end)
{
    int route = route_of(0, 1, false);
    const uint32_t all = 1000000;
    struct cs_stream *loss = &w->route_runs[route].loss;
    uint32_t third = (uint32_t)(cs_stream_at(loss, 3) % all); /* the third is answered by a hair */
    const struct {
        enum cs_air air;
        uint32_t ppm;
        int64_t since, carry, now_s, is;
    } cases[] = {{CS_AIR_DEAD, 0, 2, 7, 5, 7 + 3},  {CS_AIR_CLEAR, 0, 2, 7, 5, 0},
                 {CS_AIR_CLEAR, 0, 5, 7, 5, 7},     {CS_AIR_LOSSY, all, 2, 7, 5, 7 + 3},
                 {CS_AIR_LOSSY, 0, 2, 7, 5, 0},     {CS_AIR_LOSSY, all, 5, 7, 5, 7},
                 {CS_AIR_LOSSY, third, 3, 7, 4, 0}, {CS_AIR_LOSSY, third + 1, 3, 7, 4, 8}};
    for (size_t i = 0; i < CS_LEN(cases); i++) {
        struct cs_network_run *network = &w->networks[w->routes[route].network[0]];
        struct cs_route_run before = {.state = CS_ROUTE_UP,
                                      .air = (uint8_t)cases[i].air,
                                      .ppm = cases[i].ppm,
                                      .since = cases[i].since,
                                      .carry = cases[i].carry};
        network->loss_ppm = 1 + (cases[i].ppm & 1); /* another weather in any case */
        const struct cs_route_run *run = weather(route, before, cases[i].now_s * CS_SECOND, false);
        cr_expect_eq(run->carry, cases[i].is, "%zu: %lld", i, (long long)run->carry);
    }
}

/* Of a million exchanges; what two networks lose is lost independently. */
Test(pure, the_losses_of_two_networks_add_up_but_for_what_both_lose)
{
    begin("two-subnets", "");
    int cross = route_of(0, 1, true), same = route_of(0, 1, false);
    const struct cs_route *of = &w->routes[cross];
    static const uint32_t cases[][3] = {
        {500000, 200000, 600000}, {999999, 999999, 999998 + 2}, {300, 0, 300}, {0, 300, 300}};
    for (size_t i = 0; i < CS_LEN(cases); i++) {
        w->networks[of->network[0]].loss_ppm = cases[i][0];
        w->networks[of->network[1]].loss_ppm = cases[i][1];
        const struct cs_route_run *run = weather(cross, (struct cs_route_run){.state = CS_ROUTE_UP},
                                                 CS_MINUTE, false);
        cr_expect_eq(run->ppm, cases[i][2], "%zu: %u", i, run->ppm);
    }
    w->networks[w->routes[same].network[0]].loss_ppm = 4000;
    cr_expect_eq(weather(same, (struct cs_route_run){.state = CS_ROUTE_UP}, CS_MINUTE, false)->ppm,
                 4000);
    end();
}

/* A silence that nobody could notice when it was long enough is waited for again. */
Test(pure, an_unnoticed_silence_is_looked_at_again, .init = three_nodes, .fini = end)
{
    int route = route_of(0, 1, false);
    w->networks[w->routes[route].network[0]].failed = true;
    struct cs_route_run before = {.state = CS_ROUTE_UP, .air = CS_AIR_DEAD};
    cs_unpost(&w->kernel, CS_CAST_ROUTE, (uint32_t)route, CS_ROUTE_ON_THRESHOLD);
    (void)weather(route, before, CS_MINUTE, false);
    cr_expect_neq(cs_due(&w->kernel, CS_CAST_ROUTE, (uint32_t)route, CS_ROUTE_ON_THRESHOLD),
                  CS_NEVER);
}

/* Two nodes whose last hope of an answer is gone notice it, if each counts the other in. */
static bool lost_again(uint8_t state, cs_nodes view_of_first, cs_nodes view_of_second)
{
    bool told = false;
    begin("quorum-3-witness", "");
    for (int i = w->route_of_pair[1]; i < w->route_of_pair[2]; i++) {
        w->route_runs[i].state = CS_ROUTE_DOWN;
    }
    int route = w->route_of_pair[1];
    w->nodes[0].view = view_of_first;
    w->nodes[1].view = view_of_second;
    w->networks[w->routes[route].network[0]].failed = true;
    (void)weather(route, (struct cs_route_run){.state = state, .air = CS_AIR_CLEAR}, CS_MINUTE,
                  false);
    for (uint32_t view = 0; view < 3; view++) {
        told = told || cs_due(&w->kernel, CS_CAST_VIEW, view, CS_VIEW_ON_LOST_CONTACT) != CS_NEVER;
    }
    end();
    return told;
}

Test(pure, a_route_that_was_down_can_be_lost_again)
{
    cs_nodes both = cs_one(0) | cs_one(1);
    cr_expect(lost_again(CS_ROUTE_DOWN, both, both));
    cr_expect_not(lost_again(CS_ROUTE_UP, both, both));
    cr_expect_not(lost_again(CS_ROUTE_DOWN, cs_one(0), both));
    cr_expect_not(lost_again(CS_ROUTE_DOWN, both, cs_one(1)));
    cr_expect_not(lost_again(CS_ROUTE_DOWN, cs_one(0), cs_one(1)));
}

Test(pure, a_route_leads_both_ways)
{
    begin("two-subnets", "\"Networks[Public B].RoutedTo\": []");
    (void)route_of(0, 1, true);
    end();
}

Test(pure, fibre_channel_holds_requests_only_until_mpio_removes_the_disk)
{
    begin("three-nodes",
          "\"Storage.Controllers\": [\"A\", \"B\"], \"Cluster.PDORemovePeriod\": 33");
    cr_expect_eq(cs_requests_held(w), 33 * CS_SECOND);
    end();
}

Test(pure, the_network_of_a_machine_is_its_first_with_that_role)
{
    enum : uint8_t { PUBLIC, HEARTBEAT, ISCSI, COMPUTER = 2 };
    begin("xprotect", "");
    cr_expect_eq(cs_machine_network(w->design, 0, 3), PUBLIC);
    cr_expect_eq(cs_machine_network(w->design, 0, 1), HEARTBEAT);
    cr_expect_eq(cs_machine_network(w->design, 0, 0), ISCSI);
    cr_expect_eq(cs_machine_network(w->design, 0, 2), CS_NONE);
    cr_expect_eq(cs_machine_network(w->design, COMPUTER, 3), PUBLIC);
    cr_expect_eq(cs_machine_network(w->design, COMPUTER, 1), CS_NONE);
    end();
}
