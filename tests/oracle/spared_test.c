/* tests/oracle/spared_test.c: where a rule does not apply. Each tale would break its rule but for
 * one thing that it tells as well, for which the documents promise nothing; without that it breaks
 * it. */
#include "tests/oracle/exceptions.h"

#include <criterion/criterion.h>
#include <string.h>

#define TWO                                                                                        \
    {                                                                                              \
        2, true, "2019", NULL                                                                      \
    }
#define THREE                                                                                      \
    {                                                                                              \
        3, false, "2019", NULL                                                                     \
    }
#define ROUTE_PRIVATE "route/N1 - Private | N2 - Private"
#define STOPS                                                                                      \
    "10 action action/stop~node/N1~~~Stop-ClusterNode\n10 state service/N1~~Running~Stopping~x\n"
#define GOES_OFF                                                                                   \
    "9 fault host/N1~~~~PowerLoss\n9 state host/N1~~Running~Off~x\n"                               \
    "9 state service/N1~~Running~Stopped~x\n"
#define KEEPS_APART                                                                                \
    "0 link group/Role~node/N1~~~preferred-owner~1\n"                                              \
    "0 link group/Role~node/N3~~~preferred-owner~2\n"                                              \
    "0 set group/Role~~~X~AntiAffinityClassNames\n"
#define ROUTE_PUBLIC "route/N1 - Public | N2 - Public"
#define ROUTE_23 "route/N2 - Private | N3 - "
#define LOSSY "0 set network/Public~~~~Loss~1000~given\n"
#define WITNESS_FAILS                                                                              \
    "10 state resource/Witness~~Online~Failed~x\n"                                                 \
    "11 event node/N1~resource/Witness~~~x~1069\n11 event node/N1~~~~x~1558\n"
#define LEAVES(t) t " event node/N1~node/N2~~~x~1135\n" t " state node/N2~~Up~Down~x\n"
#define COMES(t) t " state node/N2~~Down~Up~x\n"
#define KILLED(r) "10 work resource/" r "~node/N1~working~not working~killed\n"
#define PREFERS                                                                                    \
    "0 link group/Role~node/N1~~~preferred-owner~1\n"                                              \
    "0 link group/Role~node/N3~~~preferred-owner~2\n"
#define TO_N2 "10 owner group/Role~~node/N1~node/N2~Failover~1\n"
#define REDOES "30 wait database/Db~~100000~~redo~35s\n"

static const struct claim spared[] = {
    {"WSFC-O1", TWO,
     "9 fault network/Private~~~~FailNetwork\n9 fault network/Public~~~~FailNetwork\n"
     "10 state " ROUTE_PRIVATE "~~Up~Down~x\n20 event node/N1~node/N2~~~x~1135\n",
     "9 fault network/Public~~~~FailNetwork\n", "", 60},
    {"WSFC-1.1.a", TWO,
     "0 set cluster/C~~~~SameSubnetThreshold~20~default\n12 state host/N1~~Running~Frozen~x\n"
     "20 state host/N1~~Frozen~Running~x\n"
     "38 detect node/N1~node/N2~" ROUTE_PRIVATE "~~heartbeat~10s\n",
     "12 state host/N1~~Running~Frozen~x\n20 state host/N1~~Frozen~Running~x\n", "", 60},
    {"WSFC-O4", TWO, /* at the next beat after the change */
     "0 set cluster/C~~~~SameSubnetThreshold~20~default\n"
     "50 set cluster/C~~~~SameSubnetThreshold~10~given\n"
     "50.5 detect node/N1~node/N2~" ROUTE_PRIVATE "~~heartbeat~35s\n",
     "50.5 detect", "52 detect", 60},
    {"WSFC-O19", TWO,
     "0 set cluster/C~~~~DiskChallengeWait~3~given\n" GOES_OFF
     "10 arbitrate node/N2~resource/Witness~~~challenge~3s\n"
     "13 arbitrate node/N2~resource/Witness~~~won\n",
     "0 set cluster/C~~~~DiskChallengeWait~3~given\n", "", 60},
    {"WSFC-O30", TWO, /* it starts without it the next time */
     "10 action action/a~node/N2~~PreventQuorum~Start-ClusterNode\n"
     "15 state service/N2~~Running~Stopped~x\n20 view view/2~~~N2~form~2\n",
     "15 state service/N2~~Running~Stopped~x\n", "", 60},
    {"WSFC-O30", TWO,
     "10 action action/a~node/N2~~PreventQuorum~Start-ClusterNode\n"
     "15 action action/b~node/N2~~forceQuorum~Start-ClusterNode\n20 view view/2~~~N2~form~2\n",
     "15 action action/b~node/N2~~forceQuorum~Start-ClusterNode\n", "", 60},
    {"WSFC-O32", THREE, /* who joins has no vote */
     "0 set node/N2~~~~NodeWeight~0~given\n10 quorum view/1~N1~lost~forced~of 2, 2 needed~1\n"
     "20 view view/1~~N1~N1, N2~join~3\n",
     "NodeWeight~0", "NodeWeight~1", 100},
    {"WSFC-O32", {2, true, "2019", "DiskOnly"}, /* the disk alone has one */
     "5 state resource/Witness~~Online~Failed~x\n"
     "10 quorum view/1~N1~lost~forced~of 1, 1 needed~0\n20 view view/1~~N1~N1, N2~join~3\n",
     "5 state resource/Witness~~Online~Failed~x\n", "", 100},
    {"WSFC-O32", TWO, /* the witness is the others' */
     "5 owner group/Core~~node/N1~node/N2~Form~0\n6 owner group/Core~~node/N2~node/N1~Form~0\n"
     "7 state resource/Witness~~Online~Failed~x\n"
     "10 quorum view/2~N2~lost~forced~of 3, 2 needed~1\n"
     "20 state resource/Witness~~Failed~Online~x\n",
     "6 owner group/Core~~node/N2~node/N1~Form~0\n", "", 100},
    {"WSFC-O33", TWO, /* only the cmdlet that stops a node asks the cluster */
     "10 action action/stop~node/N2~~~Stop-Computer\n"
     "10 quorum view/1~N1, N2~quorum~lost~of 3, 2 needed~1\n",
     "Stop-Computer", "Stop-ClusterNode", 60},
    {"WSFC-O34", TWO, /* it was silent before */
     STOPS "12 detect node/N2~node/N1~~~heartbeat~8s\n", "~8s", "~11s", 60},
    {"WSFC-O35", TWO,
     "0 set cluster/C~~~~ShutdownTimeoutInMinutes~0~given\n" STOPS
     "10 state drain/N1~~Not Initiated~In Progress~x\n20 state service/N1~~Stopping~Stopped~x\n",
     "0 set cluster/C~~~~ShutdownTimeoutInMinutes~0~given\n", "", 60},
    {"WSFC-O50", TWO,
     "0 set group/Role~~~~FailoverThreshold~0~given\n10 state resource/Event~~Online~Failed~x\n"
     "10 state group/Role~~Online~Failed~x\n50 action "
     "action/on~resource/IP~~~Start-ClusterResource\n"
     "50 no-effect action/on~resource/IP~~~the resource is online\n",
     "on~resource/IP~~~Start", "on~resource/Event~~~Start", 100},
    {"WSFC-O60", THREE,
     KEEPS_APART "0 set group/Data~~~X~AntiAffinityClassNames\n"
                 "5 owner group/Data~~node/N1~node/N3~Manual~0\n"
                 "10 owner group/Role~~node/N1~node/N2~Failover~1\n",
     "0 set group/Data~~~X~", "0 set group/Data~~~Y~", 60},
    {"WSFC-O65", TWO,
     "9 fault network/Public~~~~FailNetwork\n10 state service/N1~~Running~Hung~x\n"
     "50 state service/N1~~Hung~Stopped~x\n",
     "9 fault network/Public~~~~FailNetwork\n", "", 200},
    {"WSFC-O66", TWO, /* the other node has lost its path before */
     "5 fault disk/Data~node/N2~~~FailPath\n10 fault disk/Data~node/N1~~~FailPath\n"
     "11 work resource/Disk~node/N1~working~not working~path\n",
     "5 fault disk/Data~node/N2~~~FailPath\n", "", 900},
    {"WSFC-O69", TWO, /* a failover ends it */
     "0 set resource/Disk~~~~MaintenanceMode~1~given\n"
     "5 owner group/Data~~node/N1~node/N2~NodeDown~0\n20 detect resource/Disk~~~~LooksAlive~0\n",
     "5 owner group/Data~~node/N1~node/N2~NodeDown~0\n", "", 100},
    {"WSFC-O79", TWO, /* it is started anew */
     "10 event node/N2~~~~x~1561\n11 state service/N2~~Running~Starting~x\n"
     "12 state service/N2~~Starting~Running~x\n",
     "11 state service/N2~~Running~Starting~x\n12 state service/N2~~Starting~Running~x\n", "", 60},
    {"WSFC-O81", TWO,
     "0 set group/Role~~~~PersistentState~0~given\n"
     "10 wait group/Role~~~~ClusterGroupWaitDelay~130s\n",
     "0 set group/Role~~~~PersistentState~0~given\n", "", 200},
};

/* What random scenarios have met by chance. */
static const struct claim by_chance[] = {
    {"WSFC-O1", THREE, /* who logs this is the one that was removed */
     "10 state " ROUTE_PRIVATE "~~Up~Down~x\n20 event node/N3~node/N1~~~x~1135\n",
     "node/N3~node/N1", "node/N2~node/N1", 60},
    {"WSFC-O3", TWO,
     LOSSY "10 fault network/Private~~~~x\n14 state " ROUTE_PRIVATE
           "~~Up~Down~x\n15 repair network/Private~~~~x\n",
     LOSSY, "", 60},
    {"WSFC-O3", TWO, /* a round trip that takes longer than a heartbeat may */
     "0 set network/Public~~~~Latency~600000~given\n10 fault network/Private~~~~x\n"
     "14 state " ROUTE_PRIVATE "~~Up~Down~x\n15 repair network/Private~~~~x\n",
     "~600000~", "~600~", 60},
    {"WSFC-O3", TWO, /* it was broken before, in another way */
     "2 fault network/Private~~~~x\n10 fault network/Private~~~~x\n14 state " ROUTE_PRIVATE
     "~~Up~Down~x\n15 repair network/Private~~~~x\n",
     "2 fault network/Private~~~~x\n", "", 60},
    {"WSFC-O7", TWO,
     "9 fault network/Private~~~~FailNetwork\n9 fault interface/N1 - Public~~~~PullCable\n"
     "10 state interface/N1 - Public~~Up~Failed~x\n20 state node/N1~~Up~Down~x\n",
     "9 fault network/Private~~~~FailNetwork\n", "", 60},
    {"WSFC-O9", TWO, /* its owner is not on that network at all */
     "0 declare network/B~cluster/C~~~network~3\n"
     "0 declare interface/N2 - B~node/N2~~~interface\n0 link interface/N2 - B~network/B~~~on\n"
     "0 declare resource/IP2~group/Data~~~IP Address\n0 link resource/IP2~network/B~~~runs-on\n"
     "10 state interface/N2 - B~~Up~Failed~x\n12 note cluster/C~~~~x\n",
     "12 note cluster/C~~~~x\n", "12 owner group/Data~~node/N1~node/N2~Failover~1\n", 1000},
    {"WSFC-O10", TWO,
     LOSSY "10 fault interface/N1 - Storage~~~~x\n20 state node/N1~~Up~Down~x\n", LOSSY, "", 60},
    {"WSFC-O11", TWO, /* arbitration may not take as long as the challenger has to wait */
     "0 set cluster/C~~~~DiskChallengeWait~7~given\n"
     "0 set cluster/C~~~~QuorumArbitrationTimeMax~1~given\n" GOES_OFF
     "30 quorum view/2~N2~pending~lost~of 3, 2 needed~1\n",
     "~QuorumArbitrationTimeMax~1~", "~QuorumArbitrationTimeMax~20~", 60},
    {"WSFC-O12", TWO,
     WITNESS_FAILS "20 owner group/Role~~node/N1~node/N2~Drain~0\n", "~Drain~", "~NodeDown~", 60},
    {"WSFC-O12", TWO, /* it is tried again, and still lost */
     WITNESS_FAILS "20 state resource/Witness~~Failed~OnlinePending~x\n"
                   "21 state resource/Witness~~OnlinePending~Failed~x\n",
     "~OnlinePending~x\n21 state resource/Witness~~OnlinePending~",
     "~Online~x\n21 state resource/Witness~~Online~", 300},
    {"WSFC-O22", {2, false, "2008 R2", NULL}, /* one of the two has the only vote */
     "0 vote node/N1~~1~0~x~1\n10 state " ROUTE_PRIVATE "~~Up~Down~x\n10 state " ROUTE_PUBLIC
     "~~Up~Down~x\n",
     "0 vote node/N1~~1~0~x~1\n", "", 300},
    {"WSFC-O27", {2, true, "2019", "DiskOnly"},
     "10 quorum view/1~N1, N2~quorum~pending~of 1, 1 needed~0\n"
     "20 fault service/N1~~~~KillClusterService\n",
     "20 fault service/N1~~~~KillClusterService\n", "", 200},
    {"WSFC-O33", TWO, /* they have lost each other already */
     "9 fault network/Public~~~~FailNetwork\n10 action action/stop~node/N2~~~Stop-ClusterNode\n"
     "20 quorum view/1~N1, N2~quorum~lost~of 3, 2 needed~1\n",
     "9 fault network/Public~~~~FailNetwork\n", "", 60},
    {"WSFC-O34", TWO, /* it is back */
     STOPS "11 owner group/Role~~node/N1~node/N2~Drain~0\n"
           "11 owner group/Data~~node/N1~node/N2~Drain~0\n"
           "12 state service/N1~~Stopping~Stopped~x\n14 state service/N1~~Stopped~Running~x\n"
           "18 detect node/N2~node/N1~~~heartbeat~15s\n",
     "14 state service/N1~~Stopped~Running~x\n", "", 60},
    {"WSFC-O35", TWO, /* the others have gone on without it */
     STOPS "10 state drain/N1~~Not Initiated~In Progress~x\n"
           "15 quorum view/1~N1, N2~quorum~lost~of 3, 2 needed~1\n"
           "15 state service/N1~~Stopping~Stopped~x\n",
     "15 quorum view/1~N1, N2~quorum~lost~of 3, 2 needed~1\n", "", 60},
    {"WSFC-O36", TWO, /* somebody resumes it in that instant */
     "10 state drain/N1~~Not Initiated~In Progress~x\n11 event node/N1~group/Role~~~x~1137\n"
     "12 state drain/N1~~In Progress~Failed~x\n12 event node/N1~node/N1~~~x~1677\n"
     "12 action action/on~node/N1~~~Resume-ClusterNode\n",
     "12 action action/on~node/N1~~~Resume-ClusterNode\n", "", 60},
    {"WSFC-O37", TWO,
     "10 state node/N1~~Up~Paused~x\n11 state service/N1~~Running~Stopping~x\n"
     "20 owner group/Role~~node/N1~node/N2~Shutdown~0\n",
     "11 state service/N1~~Running~Stopping~x\n", "", 60},
    {"WSFC-O39", THREE, /* the other one stops */
     "10 state node/N2~~Up~Paused~x\n10 state service/N3~~Running~Stopping~x\n"
     "20 owner group/Role~~node/N1~node/N2~NodeDown~0\n",
     "10 state service/N3~~Running~Stopping~x\n", "", 60},
    {"WSFC-O40", TWO, /* nobody had quorum, and so nobody counted, when it left the first time */
     "10 quorum view/1~N1, N2~quorum~lost~of 3, 2 needed~1\n" LEAVES("10")
     "11 quorum view/1~N1, N2~none~quorum~of 3, 2 needed~2\n" COMES("100") LEAVES("600")
     COMES("700") LEAVES("1200"),
     "10 quorum view/1~N1, N2~quorum~lost~of 3, 2 needed~1\n", "", 1300},
    {"WSFC-O42", TWO, /* who would notice hangs */
     KILLED("Svc") "11 state service/N1~~Running~Hung~x\n", "11 state service/N1~~Running~Hung~x\n",
     "", 60},
    {"GUIDE-P18-MONITORED", TWO, SOFTWARE KILLED("Svc") "11 state service/N1~~Running~Hung~x\n",
     "11 state service/N1~~Running~Hung~x\n", "", 60},
    {"WSFC-O50", THREE, /* it is asked to go where nobody is */
     "0 set group/Role~~~~FailoverThreshold~0~given\n10 state resource/Event~~Online~Failed~x\n"
     "10 state group/Role~~Online~Failed~x\n40 state node/N2~~Up~Down~x\n"
     "50 action action/m~group/Role~~N2~Move-ClusterGroup\n50 no-effect action/m~group/Role~~~x\n",
     "40 state node/N2~~Up~Down~x\n", "", 60},
    {"WSFC-O57", TWO,
     "9 state resource/Svc~~Online~OfflinePending~x\n"
     "10 action action/m~group/Role~~N1~Move-ClusterGroup\n"
     "10 no-effect action/m~group/Role~~~it is being stopped~5023\n",
     "9 state resource/Svc~~Online~OfflinePending~x\n", "", 60},
    {"WSFC-O59", TWO, /* nobody is there to refuse it */
     "9 state resource/Event~~Online~Failed~x\n"
     "9 quorum view/1~N1, N2~quorum~lost~of 3, 2 needed~1\n"
     "10 action action/off~resource/Event~~~Stop-ClusterResource\n"
     "10 no-effect action/off~resource/Event~~~no node runs the cluster\n",
     "9 quorum view/1~N1, N2~quorum~lost~of 3, 2 needed~1\n", "", 60},
    {"WSFC-O60", THREE, /* somebody has named another node */
     PREFERS "5 action action/d~node/N1~~drain, to N2~Suspend-ClusterNode\n" TO_N2,
     "5 action action/d~node/N1~~drain, to N2~Suspend-ClusterNode\n", "", 60},
    {"WSFC-O60", THREE, /* the preferred one came when the role was leaving */
     PREFERS "8 state group/Role~~Online~Failed~x\n9 state node/N3~~Down~Up~x\n" TO_N2,
     "9 state node/N3~~Down~Up~x\n", "", 60},
    {"WSFC-O60", THREE, /* nobody has missed the preferred one yet */
     PREFERS "0 link group/Role~node/N2~~~preferred-owner~3\n9 state host/N3~~Running~Off~x\n"
             "10 owner group/Role~~node/N1~node/N3~Failover~1\n",
     "9 state host/N3~~Running~Off~x\n", "9 state node/N3~~Up~Down~x\n", 60},
    {"WSFC-O62", TWO, /* it is to go offline in the very instant */
     "10 state resource/Event~~Offline~OnlinePending~x\n"
     "10 call resource/Event~node/N1~~~Online~-1\n"
     "190 state resource/Event~~OnlinePending~OfflinePending~x\n",
     "190 state resource/Event~~OnlinePending~OfflinePending~x\n", "", 300},
    {"WSFC-O69", TWO, /* a call that fails is no check */
     "0 set resource/Disk~~~~MaintenanceMode~1~given\n"
     "10 state resource/Disk~~OnlinePending~Failed~x\n",
     "~OnlinePending~Failed", "~Online~Failed", 60},
    {"SAFE-QUORUM", THREE, /* those who will take the role over have just lost each other */
     "9 state host/N1~~Running~Off~x\n9 state service/N1~~Running~Stopped~x\n"
     "10 state " ROUTE_23 "Private~~Up~Down~x\n"
     "10 state route/N2 - Public | N3 - Public~~Up~Down~x\n"
     "10 view view/2~~N1, N2, N3~N2, N3~regroup~2\n"
     "10 quorum view/2~N2, N3~none~quorum~of 3, 2 needed~2\n"
     "11 owner group/Data~~node/N1~node/N2~NodeDown~0\n",
     "10 state " ROUTE_23 "Private~~Up~Down~x\n", "", 12},
    {"WSFC-O7", TWO, /* it is another one that stands still */
     "10 state interface/N1 - Public~~Up~Failed~x\n11 state host/N2~~Running~Frozen~x\n"
     "20 state node/N1~~Up~Down~x\n",
     "11 state host/N2~~Running~Frozen~x\n", "", 60},
    {"WSFC-O9", TWO, /* it is tried again */
     "10 state interface/N1 - Public~~Up~Failed~x\n10 state interface/N2 - Public~~Up~Failed~x\n"
     "600 state group/Role~~Online~Pending~x\n",
     "600 state group/Role~~Online~Pending~x\n", "", 1000},
    {"WSFC-O37", TWO, /* it was stopping before */
     "9 state service/N1~~Running~Stopping~x\n10 state node/N1~~Up~Paused~x\n"
     "20 owner group/Role~~node/N1~node/N2~Shutdown~0\n",
     "9 state service/N1~~Running~Stopping~x\n", "", 60},
    {"WSFC-O42", TWO, /* its polls do not return */
     "5 fault resource/Svc~~~~HangMonitor\n" KILLED("Svc"), "5 fault resource/Svc~~~~HangMonitor\n",
     "", 60},
    {"SQL-O72", TWO, SOFTWARE "5 fault resource/Sql~~~~HangMonitor\n" KILLED("Sql"),
     "5 fault resource/Sql~~~~HangMonitor\n", "", 60},
    {"WSFC-O46", TWO, /* another one fails with it, and takes the role along */
     "0 set resource/Event~~~~RestartAction~0~given\n10 state resource/IP~~Online~Failed~x\n"
     "10 state resource/Event~~Online~Failed~x\n"
     "11 owner group/Role~~node/N1~node/N2~Failover~1\n",
     "10 state resource/IP~~Online~Failed~x\n", "", 60},
    {"WSFC-O50", TWO, /* something in it is still being stopped */
     "0 set group/Role~~~~FailoverThreshold~0~given\n10 state resource/Event~~Online~Failed~x\n"
     "10 state group/Role~~Online~Failed~x\n11 state resource/Svc~~Online~OfflinePending~x\n"
     "50 action action/m~group/Role~~~Move-ClusterGroup\n50 no-effect action/m~group/Role~~~x\n",
     "11 state resource/Svc~~Online~OfflinePending~x\n", "", 60},
    {"WSFC-1.5.a", TWO, /* nobody polls it */
     SOFTWARE "5 state monitoring/Role~~Active~Paused~x\n"
              "10 state interface/N1 - Public~~Up~Failed~x\n",
     "5 state monitoring/Role~~Active~Paused~x\n", "", 60},
    {"WSFC-5.4.a", TWO, /* the role leaves already, for another failure */
     "9 count group/Role~~1~allowed~FailoverThreshold~1\n10 state resource/Event~~Online~Failed~x\n"
     "10.1 owner group/Role~~node/N1~node/N2~Failover~1\n",
     "9 count group/Role~~1~allowed~FailoverThreshold~1\n", "", 60},
    {"WSFC-1.5.a", TWO, /* its polls do not return */
     "5 fault resource/IP~~~~HangMonitor\n10 state interface/N1 - Public~~Up~Failed~x\n",
     "5 fault resource/IP~~~~HangMonitor\n", "", 60},
    {"WSFC-2.5.g", TWO, /* somebody stops the other role in that instant */
     "0 set group/Role~~~~Priority~3000~given\n10 state drain/N1~~Not Initiated~In Progress~x\n"
     "11 action action/a~node/N1~~~Stop-ClusterNode\n"
     "11 action action/b~group/Data~~~Stop-ClusterGroup\n11 state group/Data~~Online~Pending~x\n",
     "11 action action/b~group/Data~~~Stop-ClusterGroup\n", "", 60},
    {"WSFC-O80", TWO, /* it ran beside the cluster that forms */
     "0 set group/Role~~~~Priority~0~given\n10 view view/2~~~N2~form~2\n"
     "20 state resource/IP~~Offline~OnlinePending~x\n",
     "~~~N2~form", "~~~N1, N2~form", 400},
    {"WSFC-O81", TWO, /* somebody has stopped it */
     "5 action action/s~group/Role~~~Stop-ClusterGroup\n"
     "10 wait group/Role~~~~ClusterGroupWaitDelay~130s\n",
     "5 action action/s~group/Role~~~Stop-ClusterGroup\n", "", 200},
    {"WSFC-O82", TWO, /* nobody but a person starts it */
     "0 set group/Role~~~~Priority~0~given\n10 wait group/Role~~~~GroupDependencyTimeout~610s\n",
     "0 set group/Role~~~~Priority~0~given\n", "", 800},
    {"WSFC-O82", TWO, /* one of higher priority waits for its node */
     "0 set group/Data~~~~Priority~3000~given\n0 set cluster/C~~~~GroupDependencyTimeout~10~given\n"
     "5 owner group/Data~~node/N1~~NodeDown~0\n"
     "10 wait group/Role~~~~GroupDependencyTimeout~20s\n",
     "~Priority~3000", "~Priority~2000", 800},
    {"SAFE-QUORUM", TWO, /* N2 ended alone, and N1 has not missed it yet */
     "8 owner group/Data~~node/N1~node/N2~Manual~0\n100 state service/N2~~Running~Stopped~x\n"
     "100 view view/2~~~N2~form~2\n100 quorum view/2~N2~none~lost~of 3, 2 needed~1\n",
     "100 state service/N2", "10 state service/N2", 160},
    {"WSFC-O83", TWO,
     "10 action action/a~service/N1~~~KillClusterService\n"
     "10 action action/b~resource/Event~~~HangService\n"
     "10 work resource/Event~node/N1~working~not working~hung\n"
     "20 state resource/Event~~Online~Failed~x\n",
     "10 action action/a~service/N1~~~KillClusterService\n", "", 60},
    {"SQL-O73", TWO, /* its last result came before the trace begins */
     SOFTWARE "20 detect resource/Sql~node/N1~~~sp_server_diagnostics~0\n", "~0\n", "~1s\n", 60},
    {"SQL-O75", TWO, /* another error counts */
     SOFTWARE "5 state diagnostics/system~~clean~error~x\n"
              "10 state diagnostics/io_subsystem~~clean~error~x\n"
              "20 state resource/Sql~~Online~Failed~x\n",
     "5 state diagnostics/system~~clean~error~x\n", "", 60},
    {"SQL-7.3.a", TWO, /* its node went before it had stopped */
     SOFTWARE "10 state resource/Sql~~Online~OfflinePending~x\n"
              "20 state resource/Sql~~OfflinePending~Offline~owner-lost\n" REDOES,
     "~owner-lost", "~call-done", 60},
    {"SQL-7.3.a", TWO, /* the database was not open */
     SOFTWARE "5 state database/Db~~ONLINE~RECOVERY_PENDING~x\n"
              "10 state resource/Sql~~Online~OfflinePending~x\n" REDOES,
     "5 state database/Db~~ONLINE~RECOVERY_PENDING~x\n", "", 60},
    {"GUIDE-P18-PAUSED", TWO, /* it was being started when its monitoring was paused */
     SOFTWARE "2 state resource/Svc~~Online~OnlinePending~x\n"
              "5 state monitoring/Role~~Active~Paused~x\n"
              "22 state resource/Svc~~OnlinePending~Failed~x\n"
              "22 count resource/Svc~~1~allowed~RestartThreshold~1\n",
     "22 state resource/Svc~~OnlinePending~Failed~x\n", "", 60},
};

static void break_without_what_spares(const struct claim *claims, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        const struct claim *it = &claims[i];
        struct cs_arena *arena = cs_arena_new((size_t)64 << 20);
        const struct cs_rule_verdict *verdict = verdict_on(
            cs_oracle_judge(arena, tell(arena, &it->fixture, it->tale, it->end_s)), it->rule);
        cr_expect_neq(verdict->verdict, CS_VERDICT_FAIL, "%s: %s", it->rule, verdict->sentence);
        const char *bare = doctored(arena, it->tale, it->old, it->new);
        verdict = verdict_on(cs_oracle_judge(arena, tell(arena, &it->fixture, bare, it->end_s)),
                             it->rule);
        cr_expect_eq(verdict->verdict, CS_VERDICT_FAIL, "%s does not fail: %s\n%s", it->rule,
                     cs_verdict_text(verdict->verdict), bare);
        cs_arena_free(arena);
    }
}

Test(spared, each_breaks_its_rule_without_what_spares_it)
{
    break_without_what_spares(spared, CS_LEN(spared));
}

Test(spared, what_random_scenarios_met_breaks_its_rule_without_what_spares_it)
{
    break_without_what_spares(by_chance, CS_LEN(by_chance));
}

Test(spared, a_trace_just_outside_an_exception_breaks_the_rule)
{
    break_without_what_spares(exception_edges, exception_edges_count);
}

static size_t count_words(const char *text, const char *word)
{
    size_t count = 0;
    for (const char *at = strstr(text, word); at != NULL; at = strstr(at + 1, word)) {
        count++;
    }
    return count;
}

static size_t count_about(const char *rule, const struct claim *claims, size_t count)
{
    size_t about = 0;
    for (size_t i = 0; i < count; i++) {
        about += strcmp(claims[i].rule, rule) == 0;
    }
    return about;
}

Test(spared, each_exception_in_the_text_of_a_rule_has_a_trace_just_outside)
{
    static const char *const words[] = {"unless", "except", "Not if", "left out", "Left out"};
    for (size_t i = 0; i < cs_oracle_rule_count(); i++) {
        const struct cs_rule *rule = cs_oracle_rule(i);
        size_t stated = 0;
        for (size_t k = 0; k < CS_LEN(words); k++) {
            stated += count_words(rule->when, words[k]) + count_words(rule->then, words[k]);
        }
        size_t edges = count_about(rule->id, exception_edges, exception_edges_count) +
                       count_about(rule->id, spared, CS_LEN(spared)) +
                       count_about(rule->id, by_chance, CS_LEN(by_chance));
        cr_expect_geq(edges, stated, "%s has %zu exceptions and %zu traces: add one to %s",
                      rule->id, stated, edges, "tests/oracle/exceptions.c");
    }
}
