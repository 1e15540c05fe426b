/* Rates and durations that have no effect get a warning. tests/conclusions/inputs/ tries them all.
 */
#include <criterion/criterion.h>
#include <stdlib.h>

#include "tests/cli/support.h"

#define CLUSTER "@ init design d.json --force --template xprotect >o; "
#define PAIR    "@ init design d.json --force --template failover-pair >o; "

/* `advice COMMAND…` prints the last sentence of each such warning, or else "none". */
#define ADVICE                                                                                     \
    "advice() { IFS=; @ $* --json | jq -r '[.warnings[]? | select(test(\"has no effect\")) | "     \
    "sub(\".*[.] \"; \"\")] | if . == [] then \"none\" else .[] end'; }; "                         \
    "given() { IFS=; advice faults d.json --set $*; }; "

Test(unused_values, every_command_warns_once_with_the_line)
{
    expect_is(PAIR
              "jq '.SqlServer.StartupTime = \"1m\"' d.json >w.json; "
              "line=$(grep -n StartupTime w.json | cut -d: -f1); "
              "for c in check faults 'run --runs 1 --fault SitePower' 'campaign --years 2' "
              "'sweep --years 2 --vary OperatorReaction=1m,2m' 'weak-points --single-only' "
              "'assess --years 2' 'compare --years 2 d.json' 'init scenario s.json --design'; "
              "do @ $c w.json 2>&1 | grep -c \"w.json:$line:.*StartupTime\"; done | tr -d '\\n'",
              0, "111111111");
}

Test(unused_values, the_member_that_works_depends_on_the_design)
{
    expect_is(ADVICE PAIR
              "given SqlServer.StartupTime=1m; given Cluster.SameSubnetThreshold=5; "
              "given 'XProtect.Components[Recording Server REC1].TakeoverTime=1m'; " CLUSTER
              "given SqlServer.StartupTime=1m; given Cluster.CrossSubnetThreshold=30",
              0,
              "Use \"SqlStartTime\" of \"ManagementServerFailover\".\n"
              "Use \"HeartbeatTimeout\" of \"ManagementServerFailover\".\nRemove it.\n"
              "Use \"OnlineTime\" of the SQL Server resource.\nUse \"SameSubnetThreshold\".\n");
}

Test(unused_values, a_rate_of_a_missing_part_names_the_kind_that_includes_it)
{
    expect_is(
        ADVICE CLUSTER "for kind in Controller Host; do given Failures.${kind}Failure.Every=9d; "
                       "done; given Failures.ServiceCrash.Repair=1h; " PAIR
                       "given Failures.ControllerFailure.Every=9d",
        0, "Use \"StorageFailure\".\nUse \"ServerHardware\".\nRemove it.\nUse \"DiskFailure\".\n");
}

Test(unused_values, a_kind_that_is_overruled_everywhere_names_the_winner)
{
    expect_is(ADVICE PAIR "given Failures.ServerHardware.Every=9d --set "
                          "Failures.ComputerHardware.Every=8d",
              0, "Use \"ComputerHardware\".\n");
}

Test(unused_values, a_crew_that_no_failure_names_gets_a_warning)
{
    expect_is(ADVICE CLUSTER "given 'RepairCrews=[{Name:Site}]' | cut -c1-3; given "
                             "'RepairCrews=[{Name:Site}]' --set Failures.ServerHardware.Crew=Site",
              0, "Set\nnone\n");
}

Test(unused_values, what_loses_nothing_gets_no_warning)
{
    expect_is(
        ADVICE CLUSTER
        "given Failures.ControllerFailure.Every=never; given Cluster.CrossSubnetThreshold=20; "
        "given Cluster.CrossSubnetThreshold=30 --set Cluster.SameSubnetThreshold=30; "
        "given 'Storage.Controllers=[A,B]' --set Failures.ControllerFailure.Every=900d "
        "--set Storage.Controllers=null",
        0, "none\nnone\nnone\nnone\n");
}

Test(unused_values, a_comparison_counts_what_any_architecture_uses)
{
    expect_is(ADVICE PAIR "advice compare d.json --architectures --years 2 --set "
                          "Failures.HostFailure.Repair=5d --set SqlServer.StartupTime=1m --set "
                          "Failures.SwitchFailure.Every=9d",
              0, "Use \"NetworkFailure\".\n");
}

Test(unused_values, check_says_what_it_leaves_out)
{
    expect_is(CLUSTER "@ check d.json | grep -o 'Not checked.*retention.'", 0,
              "Not checked: targets, load, retention,\n");
}
