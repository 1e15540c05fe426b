/* tests/oracle/claims_joins.c: nodes outside the cluster, evictions, and the preferred site. */
#include "tests/oracle/claims.h"

#define NODES(count, witness) {count, witness, "2019", nullptr}
#define N3_LEAVES                                                                                  \
    "10 state service/N3~~Running~Stopped~x\n10 view view/1~~N1, N2, N3~N1, N2~leave~2\n"          \
    "10 state node/N3~~Up~Down~x\n"
#define N3_WAITS                                                                                   \
    "20 state service/N3~~Stopped~Starting~x\n25 state service/N3~~Starting~Forming~x\n"
#define EVENT(t, n, id) t " event node/" n "~node/N3~System critical~~x~" id "\n"
#define STOP            "30 action action/stop~node/N3~~~Stop-ClusterNode\n"
#define STOPS           "30 state service/N3~~Forming~Stopped~x\n"
#define PREVENT         "30 action action/join~node/N3~~preventQuorum~Start-ClusterNode\n"
#define NOTHING         "30 note cluster/C~~~~x\n"
#define DRAIN                                                                                      \
    "5 state node/N2~~Up~Paused~x\n10 action action/drain~node/N1~~drain~Suspend-ClusterNode\n"
#define REFUSED  "10 no-effect action/drain~node/N1~~~x~5050\n"
#define EVICT    "10 action action/evict~node/N3~~~Remove-ClusterNode\n"
#define EVICTED  "10 state status/N3~~Normal~Evicted~x\n"
#define NO_VOTE  "10 vote node/N3~~1~0~x~2\n"
#define EVICTION EVICT EVICTED EVENT("10", "N1", "1011") NO_VOTE N3_LEAVES
#define SHARE_GONE                                                                                 \
    "0 declare resource/Share~group/Core~~~File Share Witness\n"                                   \
    "0 set resource/Share~~~~IsWitness~1~given\n0 state "                                          \
    "resource/Share~~Unknown~Online~initially\n"                                                   \
    "5 fault resource/Share~~~~FailWitness\n8 state resource/Share~~Online~Failed~x\n"             \
    "9 state resource/Share~~Failed~OnlinePending~x\n9 call resource/Share~node/N1~~~Online~1s\n"  \
    "10 state resource/Share~~OnlinePending~Failed~x\n"
#define ARBITRATION "10 event node/N1~resource/Share~System critical~~x~1564\n"
#define LONG_START                                                                                 \
    "0 set resource/Svc~~~~PendingTimeout~600000~given\n"                                          \
    "10 state resource/Svc~~Online~OnlinePending~x\n10 call resource/Svc~node/N1~~~Online~420s\n"
#define TERMINATED "310 call resource/Svc~node/N1~~~Terminate~0\n"
#define SITES                                                                                      \
    "0 declare domain/A~cluster/C~~~site\n0 declare domain/B~cluster/C~~~site\n"                   \
    "0 link node/N1~domain/A~~~in\n0 link node/N2~domain/B~~~in\n"                                 \
    "0 link node/N3~domain/A~~~in\n0 link node/N4~domain/B~~~in\n"
#define PREFERS(who, site) "0 set " who "~~~" site "~PreferredSite~~given\n"
#define FORMS(node)        "20 owner group/Role~~node/N1~node/" node "~Form~0\n"
#define FAILS_OVER(to)     "10 owner group/Role~~node/N1~node/" to "~Failover\n"
#define TAKEN(from)        "10 vote node/N4~~0~1~x~3\n10 vote node/" from "~~1~0~x~3\n"

const struct claim claims_joins[] = {
    {"WSFC-2.2.j", NODES(3, false), N3_LEAVES N3_WAITS EVENT("25", "N3", "1653"),
     EVENT("25", "N3", "1653"), "", 400},
    {"WSFC-2.2.i", NODES(3, false), N3_LEAVES N3_WAITS STOP STOPS, STOPS, "", 60},
    {"WSFC-2.2.i", NODES(3, false), N3_LEAVES N3_WAITS PREVENT NOTHING, NOTHING,
     "30 no-effect action/join~node/N3~~~x\n", 60},
    {"WSFC-2.5.m", NODES(2, true), DRAIN REFUSED, REFUSED, "", 60},
    {"WSFC-2.5.m", NODES(2, true), DRAIN REFUSED, "~5050", "~5023", 60},
    {"WSFC-2.6.a", NODES(3, false), EVICTION, NO_VOTE, "", 60},
    {"WSFC-2.6.a", NODES(3, false), EVICTION, EVICTED, "", 60},
    {"WSFC-2.6.a", NODES(3, false), EVICTION, "~1011", "~1063", 60},
    {"WSFC-2.6.a", NODES(3, false), EVICTION, N3_LEAVES, "", 60},
    {"WSFC-2.6.b", NODES(3, false), EVICTION NOTHING, NOTHING,
     "30 state service/N3~~Stopped~Starting~x\n", 60},
    {"WSFC-2.6.b", NODES(3, false), EVICTION FAILS_OVER("N2"), FAILS_OVER("N2"), FAILS_OVER("N3"),
     60},
    {"WSFC-3.4.h", NODES(2, false), SHARE_GONE ARBITRATION, ARBITRATION, "", 60},
    {"WSFC-O62", NODES(2, true), LONG_START TERMINATED, TERMINATED, "", 500},
    {"WSFC-6.9.a", NODES(4, false), SITES PREFERS("cluster/C", "B") FAILS_OVER("N3"),
     FAILS_OVER("N3"), FAILS_OVER("N2"), 60},
    {"WSFC-6.9.a", NODES(4, false), SITES PREFERS("cluster/C", "B") FORMS("N2"), FORMS("N2"),
     FORMS("N3"), 60},
    {"WSFC-6.9.a", NODES(4, false),
     SITES PREFERS("cluster/C", "A") PREFERS("group/Role", "B") FORMS("N2"),
     PREFERS("group/Role", "B"), "", 60},
    {"WSFC-6.9.a", NODES(4, false), SITES FAILS_OVER("N3"), FAILS_OVER("N3"), FAILS_OVER("N2"), 60},
    {"WSFC-6.9.b", NODES(4, false), SITES PREFERS("cluster/C", "A") TAKEN("N2"), TAKEN("N2"),
     TAKEN("N3"), 60},
};
const size_t claims_joins_count = CS_LEN(claims_joins);
