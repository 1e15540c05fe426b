/* tests/oracle/pair_tale.h: lines for tales (tale.h) about the pair V, whose nodes are A (PRIM,
 * with a running Management Server) and B (SECOND). MIRRORED adds the database Db, which takes 10 s
 * to copy. */
#ifndef CS_PAIR_TALE_H
#define CS_PAIR_TALE_H

/* clang-format off */
#define SETTING(name, value)       "0 set pair/V~~~~" name "~" value "~given\n"
#define NODE(t, n, from, to)       t " state pair-node/" n "~~" from "~" to "~x\n"
#define SERVICE(t, copy, from, to) t " state component/" copy "~~" from "~" to "~x\n"

#define PAIR_NODE(n) \
    "0 declare computer/" n "~cluster/C~~~computer\n" \
    "0 declare pair-node/" n "~pair/V~~~pair-node\n" \
    "0 link pair-node/" n "~computer/" n "~~~on\n" \
    "0 state computer/" n "~~Unknown~Running~initially\n"
#define PAIR_RUNS(name) \
    "0 declare component/" name "~cluster/C~~~component\n" \
    "0 declare component/" name " on A~component/" name "~~~copy\n" \
    "0 declare component/" name " on B~component/" name "~~~copy\n" \
    "0 link pair/V~component/" name "~~~runs\n"
#define PAIR_DATA(n) \
    "0 declare pair-data/" n "~pair-node/" n "~~~pair-data\n" \
    "0 state pair-data/" n "~~Unknown~uptodate~initially\n"

#define PAIR \
    "0 declare pair/V~cluster/C~~~pair\n" PAIR_NODE("A") PAIR_NODE("B") \
    PAIR_RUNS("Management Server") PAIR_RUNS("Event Server") \
    SETTING("HeartbeatInterval", "1s") SETTING("HeartbeatTimeout", "30s") \
    SETTING("ProcessPollInterval", "30s") SETTING("ServicePause", "10s") \
    SETTING("ServiceStartTime", "10s") SETTING("NodeStartTime", "10s") \
    SETTING("StartAtBoot", "1") SETTING("AutomaticFailover", "1") \
    "0 state pair-node/A~~Unknown~PRIM~initially\n" \
    "0 state pair-node/B~~Unknown~SECOND~initially\n" \
    "0 state component/Management Server on A~~Unknown~Running~initially\n"
#define MIRRORED \
    PAIR "0 declare instance/Inst~pair/V~~~instance\n" \
    "0 declare database/Db~instance/Inst~~~database\n" \
    "0 link pair/V~instance/Inst~~~runs\n" PAIR_DATA("A") PAIR_DATA("B") \
    SETTING("ReplicatedMB", "10") SETTING("CopyRate", "1000") SETTING("UnflushedWrites", "5s")

#define PARTED       "10 fault pair/V~~~~SplitPair\n"
#define SPLIT_BRAIN PARTED NODE("40", "A", "PRIM", "ALONE") NODE("40", "B", "SECOND", "ALONE")
/* clang-format on */

#endif
