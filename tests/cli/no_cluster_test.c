/* Designs without a cluster. */
#include <criterion/criterion.h>
#include <stdlib.h>

#include "tests/cli/support.h"

#define INIT "@ init design d.json --force --nodes SRV --windows 2022 >o; "
#define RUN  " --runs 1 --fault 'PowerLoss SRV'"

Test(no_cluster, init_writes_none)
{
    expect_is(INIT
              "jq -c '[.Cluster, .Nodes, .Quorum, .Failures, .Computers[0].WindowsServer]' d.json",
              0, "[null,null,null,null,\"2022\"]\n");
}

/* Writes the results of all commands into out/, and prints each status that is an error. */
#define ALL_COMMANDS                                                                               \
    "IFS=; mkdir out; n=0; say() { n=$((n+1)); @ $* >out/$n 2>&1; }; "                             \
    "ok() { say $*; case $? in 0|1|4) [ $1 = init ] || test -s out/$n || echo $*;; *) echo $*;; "  \
    "esac; }; "                                                                                    \
    "for f in --details --json; do ok check d.json $f --report out/check.html; ok faults d.json "  \
    "$f; "                                                                                         \
    "ok run d.json --runs 2 --fault 'FailNetwork Public' $f --trace out/t.jsonl "                  \
    "--report out/a.html --report out/a.csv --report out/a.events.csv --report out/a.svg; "        \
    "ok run d.json --runs 1 --fault SitePower $f; ok judge out/t.jsonl $f; "                       \
    "ok explain out/t.jsonl network/Public=Down $f; ok campaign d.json --years 2 $f; "             \
    "ok sweep d.json --years 2 --vary OperatorReaction=1h,2h $f; "                                 \
    "ok weak-points d.json --single-only $f; done; "                                               \
    "ok run d.json --runs 1 --fault 'FailNetwork Public' --rules --timeline; "                     \
    "ok campaign d.json --years 2 --keep-worst 1 --traces out/worst; "                             \
    "ok assess d.json --years 2 --json --report out/b.md --test-plan out/plan.md; "                \
    "ok init scenario out/s.json --design d.json --fault 'FailNetwork Public'; "                   \
    "ok test out/s.json --update --details; "                                                      \
    "for t in x 'Cluster Grou'; do say run d.json --target \"$t=1m\"; done; "                      \
    "for e in node group host; do jq \".expect = [{$e: \\\"Spar\\\"}]\" out/s.json >out/e.json; "  \
    "say run out/e.json; done; say campaign d.json --service x; say explain out/t.jsonl "          \
    "node/Spar=Up; "                                                                               \
    "grep -rlE 'Unused|Spare($|[^ ]| [^s])|Cluster Group|cluster behaved' out; echo $n"

Test(no_cluster, no_output_of_a_single_server_names_the_placeholder)
{
    expect_is(INIT ALL_COMMANDS, 0, "30\n");
}

#define PAIR "@ init design d.json --force --template failover-pair >o; "

Test(no_cluster, no_output_of_a_pair_names_the_placeholder)
{
    expect_is(PAIR ALL_COMMANDS, 0, "30\n");
}

Test(no_cluster, a_target_on_the_placeholder_is_not_tested)
{
    expect_is(PAIR "IFS=; try() { @ $* d.json --target 'Cluster Group=1s' >o 2>&1; "
                   "echo $? $(tr -s '\\n ' ' ' <o | grep -c 'not tested'); }; "
                   "try run --runs 1 --fault 'PowerLoss N1' --require-targets; "
                   "try campaign --years 2 --target 'Log in=300d' --require-targets; try assess "
                   "--years 2 --require-targets; "
                   "try weak-points --single-only --require-targets",
              0, "4 1\n4 1\n4 1\n4 1\n");
}

Test(no_cluster, a_met_target_does_not_hide_one_that_is_not_tested)
{
    expect_is(PAIR "for t in 'Log in=99%' 'Cluster Group=1s' 'Log in=room 1h'; do "
                   "@ weak-points d.json --single-only --require-targets --target \"$t\" "
                   "--target 'Log in=server 1h' >o; printf $?; done",
              0, "044");
    expect_is("@ assess d.json --years 2 --width 200 --target 'Log in=50%; Cluster Group=1s' | "
              "grep -oE 'meets 1 of 2|Cluster Group is not tested'",
              0, "meets 1 of 2\nCluster Group is not tested\n");
}

Test(no_cluster, an_expectation_on_the_placeholder_fails_only_a_strict_test)
{
    expect_is(PAIR "for e in 'cluster: true, is: \"Up\", always: true' 'event: 1135, exactly: 0' "
                   "'node: \"Spare\", is: \"Up\", atEnd: true'; do "
                   "jq -n \"{design: \\\"d.json\\\", until: \\\"1h\\\", expect: [{$e}]}\" >s.json; "
                   "@ test s.json >o; printf $?; @ test s.json --strict >o; echo $?; done",
              0, "01\n01\n01\n");
}

Test(no_cluster, a_golden_file_with_the_placeholder_passes)
{
    expect_is(PAIR "@ init scenario s.json --design d.json >o; @ test s.json --update >o; "
                   "for part in node/Spare computer/N1; do "
                   "echo \"01:00:00.000000 state $part: Up -> Down\" >>golden/s.story; "
                   "@ test s.json >o; echo $?; done",
              0, "0\n1\n");
}

#define SERVER_1_1 CS_SOURCE_DIR "/tests/formats/releases/1.1.0/campaigns/server/design.json"
#define SERVER_1_2 CS_SOURCE_DIR "/tests/formats/releases/1.2.0/campaigns/server/design.json"

/* `count OPTION…` prints how many different results old.json has with and without "Failures". */
#define COUNT                                                                                      \
    "count() { IFS=; jq 'del(.Failures)' old.json >own.json; for d in old own; do "                \
    "@ campaign $d.json --years 20 --json $* | jq -c '[.services[].downtimeYear_us.value]'; "      \
    "done | uniq | wc -l; }; "

Test(no_cluster, failures_that_init_has_written_count_once_and_follow_their_kinds)
{
    expect_is(COUNT
              "cp " SERVER_1_2 " old.json; count; "
              "count --set 'Failures.SQL Server hangs.Every=never'; "
              "count --set Failures.ServiceHang.Every=30d --set Failures.ServiceCrash.Every=9d; "
              "jq '.Failures |= del(.ComponentCrash)' " SERVER_1_1 " >old.json; count",
              0, "1\n1\n1\n1\n");
}

Test(no_cluster, a_process_can_be_named_as_a_fault)
{
    expect_is(PAIR
              "for f in 'MistakenRestart of N2' 'SQL Server hangs' 'BadUpdate of Log Server'; do "
              "@ run d.json --runs 1 --fault \"$f\" | head -n 1; done",
              0, "Restart (N2)\nService hang (SQL Server)\nFaulty update (Log Server)\n");
}

Test(no_cluster, live_video_is_lost_only_while_a_server_without_storage_is_down)
{
    expect_is(INIT
              "for n in 1 2; do @ run d.json --runs 1 --json --set 'Computers[+]={\"Name\":\"R\","
              "\"Network\":\"Public\"}' --set 'XProtect.Components[+]={\"Component\":"
              "\"Recording Server\",\"Name\":\"R\",\"Computer\":\"R\",\"ManagementServer\":"
              "\"SRV\"}' --fault 'Crash R after 5m' ${1:+\"$1\"} ${2:+\"$2\"} $3 $4"
              " | grep -o 'Video from[^}]*' | head -n 1 | grep -o 'thisRun.*'; "
              "set -- --fault 'FailVideoStorage R after 0s'; done | uniq -c | cut -c7",
              0, "2\n");
}

Test(no_cluster, a_hang_under_another_name_is_not_supplied_again)
{
    expect_is("jq '.Failures |= {Stuck: .\"SQL Server hangs\"}' " SERVER_1_2 " >own.json; "
              "@ campaign own.json --years 20 --json | grep -oE '\"(Stuck|ServiceHang of "
              "SQL Server)\"' | "
              "sort -u",
              0, "\"Stuck\"\n");
}

Test(no_cluster, assess_finds_what_protects_video_storage)
{
    expect_is(INIT "@ assess d.json --years 20 --target 'Recording=storage 2m' >all; echo $?; "
                   "grep -c 'changes, it is met' all; @ run d.json --runs 1 --fault "
                   "'FailVideoStorage Recording Server REC1' | grep -c -e '--set.*ShutdownOn'",
              1, "1\n1\n0\n");
}

Test(no_cluster, a_service_that_never_works_is_a_fault_of_the_design)
{
    expect_is(INIT
              "@ campaign d.json --years 20 --set 'XProtect.Components[Event Server]."
              "ManagementServer=null' 2>&1 | grep -o -e 'Correct the design first' -e 'report it'",
              0, "Correct the design first\n");
}

Test(no_cluster, a_placeholder_gives_the_same_result)
{
    expect_is(INIT "jq '.Cluster = {Name: \"Unused\", WindowsServer: \"2022\"} | "
                   ".Nodes = [{Name: \"Spare\"}] | .Quorum = {QuorumType: \"NodeMajority\"}' "
                   "d.json >old.json; for d in d old; do @ run $d.json" RUN " --json | "
                   "jq -r .digestStory; done | uniq -c | cut -c7",
              0, "2\n");
    expect_is(INIT
              "jq '.Cluster = {Name: \"Unused\", WindowsServer: \"2022\"} | "
              ".Nodes = [{Name: \"Spare\"}] | .Quorum = {QuorumType: \"NodeMajority\"}' "
              "d.json >old.json; @ check old.json >o; echo $?; @ faults old.json | grep -c Spare",
              1, "0\n0\n");
}

Test(no_cluster, a_run_tells_each_fault_of_a_takeover_and_what_never_worked)
{
    expect_is(
        "@ init design d.json --force --nodes SRV --failover-recording-servers 1 >o; "
        "said() { @ run d.json --runs 1 --fault 'FailVideoStorage Recording Server REC1' "
        "${1:+\"$1\"} ${2:+\"$2\"} $3 $4 "
        "| tr -s '\\n ' ' '; }; said --fault 'PowerLoss REC1 after 5m' | "
        "grep -o 'fails. REC1 loses power. Failover'; said --fault 'PowerLoss FOREC1 after 5m' "
        "--set XProtect.ShutdownOnStorageFailure=true | grep -o 'server is available for'; "
        "said --set 'XProtect.Components[Event Server].ManagementServer=null' 2>o | "
        "grep -o 'alarms are unavailable even without a failure'",
        0,
        "fails. REC1 loses power. Failover\nserver is available for\n"
        "alarms are unavailable even without a failure\n");
}

Test(no_cluster, settings_of_the_former_placeholder_still_apply)
{
    expect_is(INIT "@ faults d.json --set Cluster.WindowsServer=2016 --json | jq -r .windowsServer",
              0, "2016\n");
}

Test(no_cluster, a_computer_may_have_the_name_of_the_placeholder)
{
    expect_is("@ init design d.json --force --nodes Spare >o; @ run d.json --runs 1 --fault "
              "'PowerLoss Spare' "
              "| grep -c '0:00  Spare loses power'",
              0, "1\n");
}

Test(no_cluster, roles_are_refused)
{
    expect_is(INIT "@ faults d.json --set 'Groups=[{\"Name\":\"App\"}]' 2>&1 | "
                   "grep -o 'Roles need a cluster'",
              0, "Roles need a cluster\n");
}

#define LINE " | tr -s '\\n ' ' ' | grep -o "

Test(no_cluster, a_site_power_failure_is_no_node_failure)
{
    expect_is(INIT "@ run d.json --runs 1 --fault SitePower --target 'Log in=node 5m' --target "
                   "'Log in=site 1h'" LINE "-e 'target of [^)]*)' -e 'has no failover'",
              0, "target of 1 h (site failure)\n");
}

Test(no_cluster, a_failed_volume_is_not_told_as_a_power_loss)
{
    expect_is("@ init design d.json --force --template xprotect --nodes S1 >o; "
              "@ run d.json --runs 1 --fault 'Volume of S1'" LINE
              "-e '0:00 The volume of S1' -e power",
              0, "0:00 The volume of S1\n");
}

#define STANDBY                                                                                    \
    "@ init design d.json --force --template xprotect --recording-servers 2 --standby-pool 1 >o; "
#define VIDEO "--fault 'FailVideoStorage Recording Server REC1"

Test(no_cluster, advice_on_video_storage_neither_harms_another_server_nor_is_futile)
{
    expect_is(
        STANDBY
        "for other in 'REC2 after 5m' FOREC1; do @ run d.json --fault \"PowerLoss $other\" " VIDEO
        " at 12m'" LINE "'Recommendation: [A-Za-z]*'; done",
        0, "Recommendation: Give\nRecommendation: Give\n");
}

Test(no_cluster, a_virtual_server_that_is_left_off_is_no_server_failure)
{
    struct outcome *outcome = shell(
        "@ weak-points " CS_SOURCE_DIR
        "/scenarios/designs/virtual-server.json --single-only --target 'Log in=server 10m'");
    cr_expect_eq(outcome->status, 0, "%s", outcome->out);
    free(outcome);
}
