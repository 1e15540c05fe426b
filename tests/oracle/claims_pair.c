/* tests/oracle/claims_pair.c: Management Server Failover. */
#include "tests/oracle/claims.h"
#include "tests/oracle/pair_tale.h"

#define TWO {2, true, "2019", nullptr}

/* clang-format off */
#define ACTS(t, n, verb, options) t " action action/a" t "~pair-node/" n "~~" options "~" verb \
    "\n"
#define DATA(t, n, from, to) t " state pair-data/" n "~~" from "~" to "~x\n"
#define LOSS(t, n, why, time) t " loss database/Db~pair-node/" n "~~~" why "~" time "\n"
#define STOPS(t, n) t " wait pair-node/" n "~~~~ServiceStopTime~" t "s\n"
#define OFF(n, role) "10 state computer/" n "~~Running~Off~x\n" NODE("10", n, role, "STOP")
#define BOOTS(n) "100 state computer/" n "~~Booting~Running~x\n" NODE("100", n, "STOP", "WAIT")
#define TAKEOVER OFF("A", "PRIM") NODE("40", "B", "SECOND", "ALONE")
#define COPIES DATA("110", "A", "uptodate", "resynchronizing")
#define COPIED DATA("120", "A", "resynchronizing", "uptodate")
#define SYNCHRONIZED NODE("120", "A", "WAIT", "SECOND") NODE("120", "B", "ALONE", "PRIM")
#define RETURN TAKEOVER BOOTS("A") COPIES COPIED SYNCHRONIZED
#define BLACKOUT OFF("A", "PRIM") OFF("B", "SECOND")
#define FORCED BLACKOUT BOOTS("B") ACTS("105", "B", "Start-PairNode", "allowDataLoss") \
    NODE("105", "B", "WAIT", "ALONE")
#define MENDED "100 repair pair/V~~~~MendPair\n100 detect pair-node/B~~~~split brain\n"
#define YIELDS NODE("105", "B", "ALONE", "WAIT")
#define CRASH SERVICE("10", "Management Server on A", "Running", "Stopped")
#define FOUND "20 detect pair-node/A~component/Management Server on A~~~process\n"
#define HANDOVER NODE("20", "A", "PRIM", "STOP") NODE("20", "B", "SECOND", "ALONE")
#define STARTS SERVICE("50", "Management Server on B", "Stopped", "Starting") \
    SERVICE("60", "Event Server on B", "Stopped", "Starting")
#define CHECKER \
    "0 declare computer/X~cluster/C~~~computer\n0 link pair/V~computer/X~~~pings\n5 state " \
    "computer/X~~Booting~Running~x\n"
#define SERVES "60 work client/Log in~computer/B~not working~working~x\n"
/* clang-format on */

const struct claim claims_pair[] = {
    {"PAIR-M9-STATES", TWO, MIRRORED RETURN, COPIED, "", 200},
    {"PAIR-M9-STATES", TWO, MIRRORED TAKEOVER, NODE("10", "A", "PRIM", "STOP"), "", 60},
    {"PAIR-ONE-LEADER", TWO, PAIR SPLIT_BRAIN, PARTED, "", 60},
    {"PAIR-ONE-LEADER", TWO, PAIR SPLIT_BRAIN, PARTED,
     SETTING("SecondHeartbeatNetwork", "1") PARTED, 60},
    {"PAIR-M5-TIMEOUT", TWO, PAIR TAKEOVER, "40 state", "38.9 state", 60},
    {"PAIR-M5-TAKEOVER", TWO, PAIR TAKEOVER, "40 state", "40.1 state", 60},
    {"PAIR-M5-TAKEOVER", TWO, PAIR TAKEOVER, "SECOND~ALONE", "SECOND~WAIT", 60},
    {"PAIR-M11-CONSOLE", TWO, PAIR ACTS("10", "A", "Stop-PairNode", "") HANDOVER, HANDOVER, "", 60},
    {"PAIR-M11-CONSOLE", TWO, PAIR ACTS("10", "A", "Switch-Pair", "") HANDOVER, HANDOVER, "", 60},
    {"PAIR-M18-HANDOVER", TWO, PAIR HANDOVER, "20 state pair-node/B", "22 state pair-node/B", 60},
    {"PAIR-M20-ALONE", TWO, PAIR OFF("B", "SECOND") NODE("40", "A", "PRIM", "ALONE"), "40 state",
     "41 state", 60},
    {"PAIR-M27-LINK", TWO,
     PAIR SETTING("InterfaceChecker",
                  "1") "10 fault computer/A~~~~PullCable\n" NODE("20", "A", "PRIM", "WAIT"),
     "~WAIT", "~ALONE", 60},
    {"PAIR-M27-CHECKER", TWO, PAIR CHECKER SPLIT_BRAIN, "Booting~Running", "Booting~Off", 60},
    {"PAIR-M29-BOOT", TWO, PAIR TAKEOVER BOOTS("A"), "StartAtBoot~1", "StartAtBoot~0", 105},
    {"PAIR-M29-BOOT", TWO, PAIR TAKEOVER BOOTS("A"), NODE("100", "A", "STOP", "WAIT"), "", 105},
    {"PAIR-M29-MANUAL", TWO,
     PAIR SETTING("AutomaticFailover", "0") ACTS("10", "A", "Switch-Pair", "") HANDOVER,
     "Switch-Pair", "Stop-PairNode", 60},
    {"PAIR-M30-LICENCE", TWO,
     PAIR "259200 detect pair-node/A~~~~licence\n" NODE("259200", "A", "PRIM", "STOP")
         NODE("259200", "B", "SECOND", "STOP"),
     "SECOND~STOP", "SECOND~ALONE", 260000},
    {"PAIR-M2-LOSS", TWO, MIRRORED TAKEOVER STARTS, STARTS, LOSS("50", "A", "split brain", "1s"),
     60},
    {"PAIR-M2-LOSS", TWO, MIRRORED SPLIT_BRAIN LOSS("100", "B", "split brain", "65s"), "65s", "66s",
     200},
    {"PAIR-M2-LOSS", TWO, MIRRORED FORCED LOSS("105", "A", "forced start", "5s"), "allowDataLoss",
     "", 200},
    {"PAIR-M3-EXTERNAL", TWO, PAIR TAKEOVER STARTS, STARTS, LOSS("50", "A", "split brain", "1s"),
     60},
    {"PAIR-M3-EXTERNAL", TWO, MIRRORED RETURN, "0 link pair/V~instance/Inst~~~runs\n", "", 200},
    {"PAIR-M6-RETURN", TWO, MIRRORED RETURN, SYNCHRONIZED, "", 200},
    {"PAIR-M19-UNFLUSHED", TWO, MIRRORED FORCED LOSS("105", "A", "forced start", "5s") SYNCHRONIZED,
     "start~5s", "start~4s", 200},
    {"PAIR-M21-STALE", TWO, MIRRORED FORCED, "allowDataLoss", "", 200},
    {"PAIR-M21-STALE", TWO,
     MIRRORED TAKEOVER NODE("50", "B", "ALONE", "WAIT") BOOTS("A")
         NODE("110", "B", "WAIT", "ALONE"),
     "110 state pair-node/B", "110 state pair-node/A", 200},
    {"PAIR-M22-RESUME", TWO,
     MIRRORED BLACKOUT BOOTS("A") BOOTS("B") NODE("110", "A", "WAIT", "ALONE"), "110 state",
     "112 state", 200},
    {"PAIR-M23-COPY", TWO, MIRRORED RETURN, "110 state", "111 state", 200},
    {"PAIR-M25-INCOMPLETE", TWO,
     MIRRORED TAKEOVER BOOTS("A") COPIES NODE("115", "B", "WAIT", "ALONE")
         COPIED NODE("130", "A", "WAIT", "ALONE"),
     COPIED, "", 200},
    {"PAIR-M26-SPLIT", TWO, MIRRORED SPLIT_BRAIN MENDED YIELDS, YIELDS, "", 200},
    {"PAIR-M26-SPLIT", TWO, MIRRORED SPLIT_BRAIN MENDED YIELDS, "detect pair-node/B",
     "detect pair-node/A", 200},
    {"PAIR-M26-WRITES", TWO,
     MIRRORED SPLIT_BRAIN SERVES MENDED LOSS("100", "B", "split brain", "40s")
         YIELDS NODE("120", "B", "WAIT", "SECOND"),
     LOSS("100", "B", "split brain", "40s"), "", 200},
    {"PAIR-M29-REPLICATION", TWO,
     MIRRORED "10 fault pair/V~~~~FailReplication\n" NODE("10", "A", "PRIM", "ALONE")
         NODE("10", "B", "SECOND", "WAIT"),
     NODE("10", "B", "SECOND", "WAIT"), "", 60},
    {"PAIR-M4-SERVICES", TWO, PAIR CRASH TAKEOVER STARTS, CRASH, "", 70},
    {"PAIR-M5-START", TWO, PAIR TAKEOVER STARTS, "60 state", "71 state", 100},
    {"PAIR-M7-REASON", TWO, PAIR CRASH FOUND STOPS("20", "A"), FOUND, "", 60},
    {"PAIR-M7-REASON", TWO, PAIR CRASH FOUND STOPS("20", "A"), "A~component/Management",
     "A~component/Event", 60},
    {"PAIR-M28-MAXLOOP", TWO,
     PAIR SETTING("MaxLoop", "1") CRASH FOUND "20 count pair-node/A~~1~allowed~MaxLoop~1\n",
     "MaxLoop~1", "MaxLoop~0", 60},
    {"PAIR-M31-WATCH", TWO, PAIR CRASH STOPS("40", "A"), "40 wait", "41 wait", 60},
    {"PAIR-M32-ORDER", TWO, PAIR TAKEOVER STARTS, "60 state", "59 state", 100},
    {"PAIR-M33-START-FAILS", TWO,
     PAIR "5 fault pair-node/B~~~~BreakPairStart\n" TAKEOVER NODE("70", "B", "ALONE", "STOP"),
     "70 state", "90 state", 100},
};
const size_t claims_pair_count = CS_LEN(claims_pair);
