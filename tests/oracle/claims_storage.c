/* Tales for the rules of oracle/rules/storage.c, as in claims.h. */
#include "tests/oracle/claims.h"

#define TWO        {2, true, "2019", nullptr}
#define BARE       {2, false, "2019", nullptr}
#define NOTHING(t) t " note cluster/C~~~~x\n"
/* The storage has two controllers on one network. */
#define CONTROLLERS(mpio)                                                                          \
    "0 declare target/Array~cluster/C~~~target\n0 set target/Array~~~~MPIO~" mpio "~given\n"       \
    "0 declare controller/A~target/Array~~~controller\n"                                           \
    "0 declare controller/B~target/Array~~~controller\n"                                           \
    "0 link controller/A~network/Storage~~~reached-by\n"                                           \
    "0 link controller/B~network/Storage~~~reached-by\n"
#define FAILS(t, what)     t " fault controller/" what "~~~~FailController\n"
#define UNPLUGGED          "10 fault interface/N1 - Storage~~~~PullCable\n"
#define DISK_FAILS(t)      t " state resource/Disk~~Online~Failed~failure\n"
#define WORKS(t, from, to) t " work resource/Disk~node/N1~" from "~" to "~path\n"

const struct claim claims_storage[] = {
    /* the disk fails although the other controller works */
    {"WSFC-O86", TWO, CONTROLLERS("1") FAILS("10", "A") NOTHING("14"), NOTHING("14"),
     DISK_FAILS("14"), 60},
    /* the change to it takes too long */
    {"WSFC-O86", TWO,
     CONTROLLERS("1") FAILS("10", "A") WORKS("10", "working", "not working")
         WORKS("25", "not working", "working"),
     "25 work", "26 work", 60},
    /* one controller after the other: there is none left */
    {"WSFC-O87", BARE, CONTROLLERS("1") FAILS("10", "A") FAILS("40", "B") DISK_FAILS("80"),
     DISK_FAILS("80"), "", 120},
    /* without MPIO the node does not use the other one */
    {"WSFC-O87", BARE, CONTROLLERS("0") FAILS("10", "A") DISK_FAILS("75"), DISK_FAILS("75"), "",
     120},
    /* the interface on the storage network */
    {"WSFC-O87", BARE, UNPLUGGED DISK_FAILS("75"), "75 state", "79 state", 120},
    /* the disk goes on working while its requests are held */
    {"WSFC-4.2.b", BARE, UNPLUGGED WORKS("25", "working", "not working"), "25 work", "26 work", 60},
    /* its monitor outlives a hold of 11 min */
    {"WSFC-4.2.b", BARE,
     "0 set cluster/C~~~~MaxRequestHoldTime~660~given\n" UNPLUGGED WORKS(
         "25", "working", "not working") DISK_FAILS("370"),
     "370 state", "371 state", 600},
};
const size_t claims_storage_count = CS_LEN(claims_storage);
