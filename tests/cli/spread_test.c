/* `run --runs N`: how much of a result is chance. */
#include <cjson/cJSON.h>
#include <criterion/criterion.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "study/repeat.h"
#include "tests/cli/support.h"

#define PEOPLE CS_SOURCE_DIR "/scenarios/xprotect/xp-node-restart.json"
#define UNSURE CS_SOURCE_DIR "/scenarios/xprotect-configuration/xp-configuration-unpaused.json"

/* What `command` prints, which ends as well as the run. */
static cJSON *json_of(const char *command)
{
    struct outcome *outcome = shell(command);
    cJSON *json = cJSON_Parse(outcome->out);
    cr_assert_eq(outcome->status, 0, "%s", outcome->err);
    cr_assert_not_null(json, "%.500s", outcome->out);
    free(outcome);
    return json;
}

static const cJSON *named(const cJSON *services, const char *id)
{
    const cJSON *service = nullptr;
    cJSON_ArrayForEach(service, services)
    {
        if (strcmp(cJSON_GetObjectItem(service, "id")->valuestring, id) == 0) {
            return service;
        }
    }
    cr_assert_fail("%s is not there", id);
    return nullptr;
}

static double number_of(const cJSON *object, const char *key)
{
    const cJSON *number = cJSON_GetObjectItem(object, key);
    cr_assert(cJSON_IsNumber(number), "%s", key);
    return number->valuedouble;
}

static int by_size(const void *a, const void *b)
{
    double left = *(const double *)a;
    double right = *(const double *)b;
    return (left > right) - (left < right);
}

/* Each run that was counted can be had by itself, and is then as long. */
Test(spread, is_of_the_runs_that_replication_makes)
{
    enum { RUNS = 5 };
    double out[RUNS];
    for (int i = 0; i < RUNS; i++) {
        char command[200];
        (void)snprintf(command, sizeof command, "@ run " PEOPLE " --json --runs 1 --replication %d",
                       i);
        cJSON *run = json_of(command);
        cr_expect_null(cJSON_GetObjectItem(run, "spread"), "it was not repeated");
        out[i] = number_of(named(cJSON_GetObjectItem(run, "services"), "client/Log in"),
                           "total_us");
        cJSON_Delete(run);
    }
    cJSON *all = json_of("@ run " PEOPLE " --json --replication 2 --runs 5");
    const cJSON *spread = cJSON_GetObjectItem(all, "spread");
    const cJSON *service = named(cJSON_GetObjectItem(spread, "services"), "client/Log in");
    cr_expect_eq(number_of(spread, "runs"), RUNS);
    cr_expect_eq(number_of(service, "this_us"), out[2]);
    qsort(out, RUNS, sizeof *out, by_size);
    cr_expect_lt(out[0], out[RUNS - 1]);
    cr_expect_eq(number_of(service, "shortest_us"), out[0]);
    cr_expect_eq(number_of(service, "median_us"), out[2]);
    cr_expect_eq(number_of(service, "longest_us"), out[RUNS - 1]);
    cJSON_Delete(all);
}

Test(spread, changes_neither_the_run_nor_with_the_threads)
{
    struct outcome *outcome = shell(
        "@ run " PEOPLE " --runs 1 --trace a >x && @ run " PEOPLE
        " --runs 30 --replication 0 --trace b >x && @ run " PEOPLE " --runs 30 --jobs 1 "
        "--json >y && @ run " PEOPLE " --runs 30 --jobs 7 --json >z && cmp a b && cmp y z");
    cr_expect_eq(outcome->status, 0, "%s%s", outcome->out, outcome->err);
    free(outcome);
}

Test(spread, an_eager_run_is_repeated_as_often_and_tells_the_same_repetition)
{
    expect_is("@ run " PEOPLE " --trace a >x; @ run " PEOPLE " --eager --trace b >y; cmp x y && "
              "grep -v '\"kind\":\"eager\"' b | cmp a - && grep -c -m1 replication= b",
              0, "1\n");
}

Test(spread, the_trace_of_an_eager_run_gives_the_same_results_and_is_written_whole)
{
    expect_is(
        "@ run " PEOPLE " --runs 1 --quiet --eager --trace all >x; "
        "grep -v '\"kind\":\"eager\"' all >few; cmp -s all few || echo differ; "
        "for t in few all; do cp $t t; { @ judge t --details; @ judge t --json; @ explain t e1; "
        "@ report t -o $t.html -o $t.jsonl; } >x; grep -v \"$t[.]\" x >$t.txt; done; "
        "cmp few.txt all.txt && cmp few.html all.html && "
        "grep -n '\"kind\":\"eager\"' all >x && grep -n '\"kind\":\"eager\"' all.jsonl | cmp x -",
        0, "differ\n");
}

/* Nobody has to ask for the range, and a single run has none. */
Test(spread, is_there_unless_it_is_turned_off)
{
    struct outcome *outcome = shell("for o in '' '--runs 1' --quiet '--quiet --runs 100'; do "
                                    "@ run " PEOPLE " $o | grep -c 'Typical (90 %)'; done; "
                                    "@ run " PEOPLE
                                    " --json | grep -o '\"spread\":{\"runs\":[0-9]*'");
    cr_expect_str_eq(outcome->out, "1\n0\n0\n1\n\"spread\":{\"runs\":100\n");
    free(outcome);
}

/* What is repeated unasked has a price that does not depend on the machine. */
Test(spread, a_long_run_is_repeated_less_often)
{
    static const struct {
        uint64_t records, runs;
    } cases[] = {{0, 0}, {1, 100}, {2000, 100}, {2001, 99}, {20000, 10}, {20001, 0}};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        cr_expect_eq(cs_runs_default(cases[i].records), cases[i].runs, "%llu",
                     (unsigned long long)cases[i].records);
    }
}

/* The command that is printed repeats a run with another outcome. */
Test(spread, a_run_of_which_something_else_came_can_be_had)
{
    struct outcome *outcome = shell("@ run " UNSURE " --details --width 1000 | "
                                    "grep -e '--replication' | tail -n 1; @ run " UNSURE
                                    " | grep -o 'outcome in [0-9]* of 100 runs'");
    char command[1000];
    cr_assert_eq(outcome->status, 0, "%s", outcome->err);
    cr_expect_not_null(strstr(outcome->out, "\noutcome in 4 of 100 runs\n"), "%s", outcome->out);
    const char *line = strstr(outcome->out, "clustersim run ");
    cr_assert_not_null(line, "%s", outcome->out);
    (void)snprintf(command, sizeof command, "@ %.*s --json", (int)strcspn(line + 11, "\n"),
                   line + 11);
    free(outcome);
    cJSON *other = json_of(command);
    cJSON *own = json_of("@ run " UNSURE " --json");
    cr_expect_eq(cJSON_GetArraySize(cJSON_GetObjectItem(other, "notices")) + 1,
                 cJSON_GetArraySize(cJSON_GetObjectItem(own, "notices")),
                 "the work that was not done in the one is done in the other");
    cJSON_Delete(other);
    cJSON_Delete(own);
}

Test(spread, is_in_every_report_that_is_read)
{
    struct outcome *outcome = shell(
        "@ run " UNSURE " --quiet --runs 100 --full --report r.html --report r.md --report r.json "
        "--report r.pdf >t && @ run " UNSURE " --runs 100 --short --trace - --report s.md >u && "
        "grep -l 'Typical range' r.html r.md s.md && grep -l '\"spread\":{\"runs\":100' r.json && "
        "grep -c -e '--replication' r.md && tail -1 u | grep -o run.end");
    cr_expect_eq(outcome->status, 0, "%s%s", outcome->out, outcome->err);
    cr_expect_str_eq(outcome->out, "r.html\nr.md\ns.md\nr.json\n2\nrun.end\n");
    free(outcome);
}

Test(spread, a_range_without_a_width_is_one_value)
{
    struct outcome *outcome = shell("@ init scenario --template sql --fault storage | "
                                    "@ run - --details --set 'Groups[SQL Server].Resources[SQL "
                                    "Server].OnlineTime=45s' >out; "
                                    "grep -A4 'Total outage in 100' out | "
                                    "grep -c ' 3[0-9] min' && ! grep -E '([0-9]+ .+) – \\1' out");
    cr_expect_eq(outcome->status, 0, "%s%s", outcome->out, outcome->err);
    free(outcome);
}

Test(spread, nonsense_is_refused_in_a_sentence)
{
    static const struct {
        const char *options, *message;
    } cases[] = {
        {"--runs 0", "--runs \"0\": expected a whole number from 1 to 10000"},
        {"--runs 10001", "expected a whole number from 1 to 10000"},
        {"--runs many", "--runs \"many\": expected a whole number from 1 to 10000"},
        {"--runs 5 --jobs 0", "--jobs \"0\": expected a whole number from 1 to"},
        {"--runs 5 --trace -", "--trace - and --runs cannot be combined"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        char command[300];
        (void)snprintf(command, sizeof command, "@ run " SCENARIO " %s", cases[i].options);
        struct outcome *outcome = shell(command);
        cr_expect_eq(outcome->status, 2, "%s: %d", command, outcome->status);
        cr_expect_str_eq(outcome->out, "");
        cr_expect_not_null(strstr(outcome->err, cases[i].message), "%s", outcome->err);
        free(outcome);
    }
}

Test(spread, ctrl_c_leaves_the_runs_that_were_made)
{
    /* A range needs enough runs, so a slow build gets more time in the next attempt. */
    struct outcome *outcome = shell(
        "ticks=5; while :; do @ run " PEOPLE " --quiet --runs 10000 --jobs 1 >t 2>e" CTRL_C_AT_WORK
        "a=$?; [ \"$(cut -d' ' -f3 e)\" -lt 50 ] || break; ticks=$((3 * ticks)); done; "
        "cat e >&2; grep -o 'Typical (90 %)' t; exit $a");
    cr_expect_eq(outcome->status, 130, "%d %s", outcome->status, outcome->err);
    cr_expect_str_eq(outcome->out, "Typical (90 %)\n");
    cr_expect(strstr(outcome->err, " of 10000 runs were made") != nullptr, "%s", outcome->err);
    free(outcome);
}

/* Writes s.json: the Server Configurator runs after a drain of the other node. */
#define AFTER_DRAIN                                                                                \
    "jq -n '{design: \"" CS_SOURCE_DIR                                                             \
    "/scenarios/designs/xprotect.json\", until: \"80m\", actions: ["                               \
    "{at: \"10m\", do: \"Suspend-ClusterNode\", node: \"Cluster1\", drain: true}, "                \
    "{at: \"20m\", do: \"Configure-Server\", node: \"Cluster2\", mayHaveNoEffect: true}]}' "       \
    ">s.json; "

/* About 1 in 10 runs keeps the change, and its outage can be the median of all. */
Test(spread, the_reported_run_has_the_most_frequent_outcome)
{
    expect_is(AFTER_DRAIN
              "for seed in $(seq 60); do @ run s.json --seed $seed --runs 7 --json; done | "
              "jq -sc 'map(.spread.outcomes) | [all(.[0].asThisRun), any(length > 1)]'",
              0, "[true,true]\n");
}

Test(spread, a_change_that_is_lost_beside_a_paused_node_is_the_headline)
{
    expect_has(AFTER_DRAIN "@ run s.json --json | jq -r '.summary | .headline, .sentence'", 0,
               "A configuration change is lost", "An administrator pauses Cluster1",
               "Pausing a node does not pause the cluster's control");
}

Test(spread, the_failover_limit_names_what_the_guide_says_differently)
{
    expect_has("@ run " CS_SOURCE_DIR
               "/scenarios/xprotect/xp-six-hour-threshold.json --runs 1 --json | "
               "jq -r .summary.sentence",
               0, "again. Here Windows differs from page 5");
}
