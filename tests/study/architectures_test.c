/* tests/study/architectures_test.c: a design in another architecture keeps what the user said. */
#include <criterion/criterion.h>
#include <string.h>

#include "models/run.h"
#include "scenarios/check/check.h"
#include "study/architectures/build.h"

static struct cs_arena *arena;

static void begin(void)
{
    cs_models_prepare();
    arena = cs_arena_new(CS_MEMORY_MOST);
}

static void end(void)
{
    cs_arena_free(arena);
}

TestSuite(ways, .init = begin, .fini = end);

/* `change` is as for --set; NULL: none. */
static const struct cs_source *library(const char *name, const char *change)
{
    const struct cs_load_options options = {.sets = CS_COPY_ARRAY(arena, &change, 1),
                                            .n_sets = change != NULL};
    return cs_source_open(
        arena, cs_arena_printf(arena, "%s/scenarios/designs/%s.json", CS_SOURCE_DIR, name),
        CS_SOURCE_DESIGN, &options);
}

static struct cs_built_way built(const struct cs_source *source, enum cs_way_id way)
{
    const struct cs_built_way it = cs_way_build(arena, source, way);
    cr_assert_null(it.way.misfit, "%s: %s", it.way.type->id, it.way.misfit);
    return it;
}

static const struct cs_hazard *failure(const struct cs_source *source, enum cs_way_id way,
                                       const char *name)
{
    const struct cs_design *design = built(source, way).design;
    int at = 0;
    while (at < design->n_hazards && strcmp(design->hazards[at].name, name) != 0) {
        at++;
    }
    cr_assert_lt(at, design->n_hazards, "%s lacks %s", cs_way_types[way].id, name);
    return &design->hazards[at];
}

/* 0: never. */
static cs_time days_between(const struct cs_source *source, enum cs_way_id way, const char *name)
{
    const struct cs_hazard *it = failure(source, way, name);
    return it->never ? 0 : cs_dist_mean(&it->every.dist) / CS_DAY;
}

Test(ways, each_converts_to_each_without_an_error)
{
    static const char *const names[] = {"xprotect", "hospital", "virtual-server", "casino"};
    for (size_t i = 0; i < CS_LEN(names) * CS_WAYS; i++) {
        const struct cs_built_way from = built(library(names[i / CS_WAYS], NULL),
                                               (enum cs_way_id)(i % CS_WAYS));
        for (enum cs_way_id way = 0; way < CS_WAYS; way++) {
            const struct cs_built_way to = built(from.source, way);
            const struct cs_review *review = cs_source_review(arena, to.source, CS_NO_CHANGES,
                                                              NULL);
            cr_expect_eq(review->of[CS_SEVERITY_ERROR], 0, "%s, %s, %s: %s", names[i / CS_WAYS],
                         from.way.type->id, to.way.type->id, review->sorted[0]->found);
            cr_expect_eq(cs_way_of(to.design), way);
            cr_expect_eq(to.design->n_components, from.design->n_components);
            cr_expect_eq(to.design->n_targets, from.design->n_targets);
        }
    }
}

Test(ways, servers_and_hosts_share_a_given_rate)
{
    const struct cs_source *source = library("xprotect",
                                             "Failures.ServerHardware.Every=exponential(500d)");
    cr_expect_eq(days_between(source, CS_WAY_SINGLE, "ComputerHardware of Cluster1"), 500);
    cr_expect_eq(days_between(source, CS_WAY_VIRTUAL, "HostFailure of HOST2"), 500);
    cr_expect_eq(days_between(source, CS_WAY_PAIR, "ComputerHardware of Cluster2"), 500);
    cr_expect_eq(days_between(source, CS_WAY_PAIR, "ComputerHardware of REC1"), 3650);
}

Test(ways, a_service_keeps_its_rate_under_each_name)
{
    const struct cs_source *source = library(
        "xprotect", "Failures={\"ServiceCrash of SQL Server\":{\"Every\":\"exponential(90d)\"}}");
    cr_expect_eq(days_between(source, CS_WAY_GROUP, "InstanceCrash of Cluster2"), 90);
    cr_expect_eq(days_between(source, CS_WAY_PAIR, "ComponentCrash of Management Server"), 365);
    source = built(source, CS_WAY_SINGLE).source;
    cr_expect_eq(days_between(source, CS_WAY_CLUSTER, "ServiceCrash of SQL Server"), 90);
}

Test(ways, a_single_server_has_the_failures_of_a_node)
{
    const struct cs_source *source = library("xprotect-standalone", NULL);
    cr_expect_eq(days_between(source, CS_WAY_SINGLE, "MistakenRestart of Server"), 3650);
    cr_expect_eq(days_between(source, CS_WAY_VIRTUAL, "BadUpdate of Event Server"), 3650);
}

Test(ways, a_mirror_protects_only_the_volumes_on_it)
{
    const struct cs_source *source = library("airport", NULL);
    cr_expect_eq(days_between(source, CS_WAY_VIRTUAL, "Volume of N1"), 0);
    cr_expect_eq(days_between(source, CS_WAY_SINGLE, "Volume of N1"), 18250);
}

Test(ways, without_defaults_no_failure_is_added)
{
    const struct cs_source *source = library(
        "xprotect", "Failures={Defaults:false,SystemCrash:{Every:exponential(70d)}}");
    cr_expect_eq(days_between(source, CS_WAY_PAIR, "SystemCrash of Cluster2"), 70);
    cr_expect_eq(days_between(source, CS_WAY_PAIR, "ComputerHardware of Cluster2"), 0);
}

Test(ways, a_pair_is_patched_one_server_after_the_other)
{
    const struct cs_source *source = library(
        "xprotect", "Failures.Updates={\"Every\":\"28d\",\"At\":\"01:00\"}");
    cr_expect_eq(failure(source, CS_WAY_PAIR, "ComputerUpdates of Cluster1")->time_of_day, CS_HOUR);
    cr_expect_eq(failure(source, CS_WAY_PAIR, "ComputerUpdates of Cluster2")->time_of_day,
                 3 * CS_HOUR);
}

Test(ways, rates_that_a_pair_inherits_are_carried_over)
{
    const struct cs_source *source = library(
        "failover-pair", "Failures.ServerHardware={Every:exponential(70d),Doubt:5}");
    cr_expect_eq(days_between(source, CS_WAY_CLUSTER, "ServerHardware of MS2"), 70);
    cr_expect_eq(days_between(source, CS_WAY_VIRTUAL, "HostFailure of HOST1"), 70);
    cr_expect_eq(failure(source, CS_WAY_VIRTUAL, "HostFailure of HOST1")->doubt, 5);
}

Test(ways, own_failures_are_translated_or_named)
{
    const struct cs_source *source = library(
        "xprotect",
        "Failures={Virus:{Every:900d,Do:[{do:Crash,node:Cluster1},{do:Crash,node:Cluster2}]},Agent:"
        "{Every:900d,Do:[{do:KillService,resource:SQL Server Agent}]}}");
    cr_expect_eq(failure(source, CS_WAY_PAIR, "Virus")->n_strikes, 2);
    cr_expect_eq(failure(source, CS_WAY_SINGLE, "Virus")->n_strikes, 1);
    cr_expect_not_null(strstr(built(source, CS_WAY_PAIR).way.notes, "\"Agent\" is left out"));
}

Test(ways, a_service_that_an_own_failure_ends_is_started_again)
{
    const struct cs_source *source = library("xprotect",
                                             "Failures={Leak:{Every:90d,Do:[{do:KillService,"
                                             "resource:Milestone XProtect Event Server}]}}");
    cr_expect_eq(failure(source, CS_WAY_SINGLE, "Leak")->n_repairs, 1);
    cr_expect_eq(failure(source, CS_WAY_GROUP, "Leak")->n_repairs, 0);
}

Test(ways, measured_start_times_reach_every_way_once)
{
    const struct cs_source *source = library(
        "hospital", "Groups[SQL Server].Resources[SQL "
                    "Server].OnlineTime={value:100s,provenance:measured,source:log}");
    const struct cs_duration *start =
        &built(source, CS_WAY_PAIR).design->pair.timings[CS_T_MIRRORED_SQL_START];
    cr_expect_eq(start->dist.a, 100 * CS_SECOND);
    cr_expect_eq(start->provenance, CS_PROV_MEASURED);
    const struct cs_built_way single = built(source, CS_WAY_SINGLE);
    const struct cs_computer *server =
        &single.design->computers[cs_management_computer(single.design)];
    cr_expect_eq(server->timings[CS_T_COMPUTER_BOOT].dist.a, 160 * CS_SECOND);
    cr_expect_eq(built(single.source, CS_WAY_CLUSTER).design->nodes[1].timings[CS_T_BOOT].dist.a,
                 60 * CS_SECOND);
}

Test(ways, a_second_server_stands_in_the_other_room)
{
    const struct cs_built_way single = built(library("airport", NULL), CS_WAY_SINGLE);
    cr_expect_null(single.design->storage);
    cr_expect_str_eq(built(single.source, CS_WAY_PAIR).way.servers, "N1 in Room A, N2 in Room B");
}
