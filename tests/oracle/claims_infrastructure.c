/* Tales for the rules about fault domains, virtual machines, switches, mirrors and monitoring, as
 * in claims.h. */
#include "tests/oracle/claims.h"

#define TWO                         {2, true, "2019", nullptr}
#define NOTHING(t)                  t " note cluster/C~~~~x\n"
#define PLACE(name, type, in)       "0 declare domain/" name "~" in "~~~" type "\n"
#define IN(t, who, domain)          t " link " who "~domain/" domain "~~~in\n"
#define SET(who, what, text)        "0 set " who "~~~" text "~" what "~~given\n"
#define FAULT(t, who, what)         t " fault " who "~~~~" what "\n"
#define REPAIR(t, who, what)        t " repair " who "~~~~" what "\n"
#define FAULT_BY(t, who, by, what)  t " fault " who "~~" by "~~" what "\n"
#define REPAIR_BY(t, who, by, what) t " repair " who "~~" by "~~" what "\n"
#define STATE(t, who, from, to)     t " state " who "~~" from "~" to "~x\n"
#define FAILS(t, domain)            FAULT(t, "domain/" domain, "FailDomain")
#define RETURNS(t, domain)          REPAIR(t, "domain/" domain, "RepairDomain")

#define N1                          "host/N1"
#define OFF(t, by)                  FAULT_BY(t, N1, by, "PowerLoss") STATE(t, N1, "Running", "Off")
#define ON(t, by)                   REPAIR_BY(t, N1, by, "PowerOn") STATE(t, N1, "Off", "Booting")

#define CUT(t, a, b)                t " fault domain/" a "~domain/" b "~~~CutLink\n"

/* N1 is in room R of site A, and N2 in site B. */
#define SITES                                                                                      \
    PLACE("A", "site", "cluster/C")                                                                \
    PLACE("B", "site", "cluster/C")                                                                \
    PLACE("R", "room", "domain/A") IN("0", "node/N1", "R") IN("0", "node/N2", "B")
#define ROUTE "route/N1 - Public | N2 - Public"

/* N1 is on host H1, and N2 on H2. */
#define HOSTS(datastore)                                                                           \
    PLACE("H1", "host", "cluster/C")                                                               \
    PLACE("H2", "host", "cluster/C")                                                               \
    "0 declare target/T~cluster/C~~~target\n0 declare "                                            \
    "hypervisor/C~cluster/C~~~hypervisor\n"                                                        \
    "0 set hypervisor/C~~~~HighAvailability~1~given\n0 set "                                       \
    "domain/H2~~~~Capacity~2~given\n" SET("hypervisor/C", "RestartTime", "uniform(20s, 30s)")      \
        SET("hypervisor/C", "Datastore", datastore) IN("0", "node/N1", "H1")                       \
            IN("0", "node/N2", "H2")
#define RESTARTS(t) IN(t, "node/N1", "H2") ON(t, "hypervisor/C")
#define HOST_LOST   HOSTS("Shared") FAILS("10", "H1") OFF("10", "domain/H1")
#define NO_STORAGE  HOSTS("Shared") FAULT("10", "target/T", "FailStorage")

#define SLOWLY_HOME(t)                                                                             \
    HOSTS("Shared")                                                                                \
    SET("hypervisor/C", "MoveBackTime", "30s")                                                     \
    FAILS("10", "H1")                                                                              \
    OFF("10", "domain/H1") RESTARTS("35") RETURNS("50", "H1") IN(t, "node/N1", "H1")
#define STALL(t, who)  FAULT_BY(t, who, "target/T", "Freeze") STATE(t, who, "Running", "Frozen")
#define RESUME(t, who) REPAIR_BY(t, who, "target/T", "Thaw") STATE(t, who, "Frozen", "Running")
#define ENDED(t)       FAULT_BY(t, N1, "target/T", "PowerLoss") STATE(t, N1, "Frozen", "Off")
#define STALLS         FAULT("10", "target/T", "FailStorage") STALL("70", N1) STALL("70", "host/N2")
#define BOTH_STALL     HOSTS("Shared") STALLS
#define STORAGE_BACK                                                                               \
    REPAIR("500", "target/T", "RepairStorage") RESUME("500", N1) RESUME("500", "host/N2")
#define BOTH_RESUME BOTH_STALL STORAGE_BACK
#define PROTECTED   HOSTS("Shared") "0 set hypervisor/C~~~~ComponentProtection~1~given\n"
#define RACK        PLACE("R", "rack", "cluster/C") IN("0", "target/T", "R")
#define ONE_STALLS  PROTECTED RACK CUT("10", "H1", "R") STALL("70", N1)
#define PAUSES(minutes)                                                                            \
    HOSTS("Shared")                                                                                \
    "0 set hypervisor/C~~~~AutomaticCriticalErrorActionTimeout~" minutes                           \
    "~given\n" RACK CUT("10", "H1", "R") STALL("70", N1) ENDED("190")

#define COLD_ARRAY                                                                                 \
    "0 declare target/T~cluster/C~~~target\n" RACK SET("target/T", "StartTime", "2m")              \
        FAILS("10", "R") FAULT_BY("10", "target/T", "domain/R", "FailStorage") RETURNS("20", "R")
#define ARRAY_IS_BACK REPAIR_BY("140", "target/T", "domain/R", "RepairStorage")

#define SWITCHES                                                                                   \
    "0 declare switch/S1~network/Public~~~switch\n0 declare "                                      \
    "switch/S2~network/Public~~~switch\n" FAULT("10", "switch/S1", "FailSwitch")
#define NO_NETWORK                                                                                 \
    FAULT_BY("20", "network/Public", "switch/S2", "FailNetwork")                                   \
    NO_LINK FAULT_BY("20", "interface/N2 - Public", "switch/S2", "PullCable")
#define NO_LINK FAULT_BY("20", "interface/N1 - Public", "switch/S2", "PullCable")

/* Array X in site A serves, and Y in site B is in step. */
#define MIRROR                                                                                     \
    PLACE("A", "site", "cluster/C")                                                                \
    PLACE("B", "site", "cluster/C")                                                                \
    "0 declare target/T~cluster/C~~~target\n0 declare array/X~target/T~~~array\n"                  \
    "0 declare array/Y~target/T~~~array\n0 declare "                                               \
    "mirror-witness/T~target/T~~~witness\n" SET("target/T", "SwitchTime", "10s")                   \
        SET("target/T", "ResyncTime", "60s") IN("0", "array/X", "A")                               \
            IN("0", "array/Y", "B") "0 state array/X~~Unknown~Serving~initially\n0 "               \
                                    "state array/Y~~Unknown~InStep~initially\n"
#define X_FAILS(t)                                                                                 \
    FAULT(t, "array/X", "FailArray")                                                               \
    STATE(t, "array/X", "Serving", "Failed") FAULT_BY(t, "target/T", "array/X", "FailStorage")
#define Y_SERVES(t)                                                                                \
    STATE(t, "array/Y", "InStep", "Serving") REPAIR_BY(t, "target/T", "array/Y", "RepairStorage")
#define Y_AWAY                                                                                     \
    FAULT("10", "array/Y", "FailArray")                                                            \
    STATE("10", "array/Y", "InStep", "Failed")                                                     \
    REPAIR("20", "array/Y", "RepairArray") STATE("20", "array/Y", "Failed", "Resyncing")
#define Y_FAILS FAULT("10", "array/Y", "FailArray") STATE("10", "array/Y", "InStep", "Failed")
#define PAUSE(end)                                                                                 \
    FAULT_BY("10", "target/T", "array/Y", "FailStorage")                                           \
    REPAIR_BY(end, "target/T", "array/X", "RepairStorage")
#define GOES_ON       MIRROR SET("target/T", "WitnessLoss", "Continue")
#define Y_IN_STEP(t)  STATE(t, "array/Y", "Resyncing", "InStep")
#define NO_WITNESS(t) FAULT(t, "mirror-witness/T", "FailMirrorWitness")
#define BY_HAND(t)    t " action action/switch~target/T~~~Switch-Mirror\n"
#define DISK_FAILS(t) STATE(t, "resource/Disk", "Online", "Failed")

#define MONITOR(action)                                                                            \
    "0 declare monitor/C~cluster/C~~~monitor\n" SET("monitor/C", "Action", action)                 \
        SET("monitor/C", "DetectionTime", "60s") SET("monitor/C", "ResponseTime", "30s")           \
            FAULT("10", "resource/Svc", "HangService")
#define DETECTS(t) t " detect monitor/C~resource/Svc~~~monitoring\n"
#define KILLS(t)   FAULT_BY(t, "resource/Svc", "monitor/C", "KillService")

#define COPY       "component/M on PC"
#define COPY_HANGS                                                                                 \
    "0 declare monitor/C~cluster/C~~~monitor\n0 declare computer/PC~cluster/C~~~computer\n"        \
    "0 declare component/M~cluster/C~~~Management Server\n0 declare " COPY "~component/M~~~copy\n" \
    "0 link " COPY "~computer/PC~~~on\n" SET("monitor/C", "Action", "Restart")                     \
        SET("monitor/C", "DetectionTime", "60s") STATE("0", "computer/PC", "Unknown", "Running")   \
            FAULT("10", COPY, "HangComponent") STATE("10", COPY, "Running", "Waiting")
#define COPY_FOUND  "70 detect monitor/C~" COPY "~~~monitoring\n"
#define COPY_KILLED FAULT_BY("70", COPY, "monitor/C", "KillComponent")

const struct claim claims_infrastructure[] = {
    /* a machine in an inner domain goes on; one is switched on in the dark */
    {"INFRA-DOMAIN-LOSS", TWO, SITES FAILS("10", "A") OFF("10", "domain/A"), OFF("10", "domain/A"),
     "", 60},
    {"INFRA-DOMAIN-LOSS", TWO, SITES FAILS("10", "A") OFF("10", "domain/A") NOTHING("20"),
     NOTHING("20"), ON("20", ""), 60},
    /* it stays off; it comes back although it has failed meanwhile */
    {"INFRA-DOMAIN-REPAIR", TWO,
     SITES FAILS("10", "A") OFF("10", "domain/A") RETURNS("20", "A") ON("20", "domain/A"),
     ON("20", "domain/A"), "", 60},
    {"INFRA-DOMAIN-REPAIR", TWO,
     SITES FAILS("10", "A") OFF("10", "domain/A") NOTHING("15") RETURNS("20", "A")
         ON("20", "domain/A"),
     NOTHING("15"), "15 note host/N1~~~PowerLoss~fails while it is down~~F4\n", 60},
    /* it fails with another site; it returns while the outer domain is down */
    {"SAFE-CONSEQUENCE", TWO, SITES FAILS("10", "A") OFF("10", "domain/A"), "node/N1~domain/R",
     "node/N1~domain/B", 60},
    {"SAFE-CONSEQUENCE", TWO,
     SITES FAILS("10", "R") OFF("10", "domain/R") NOTHING("15") RETURNS("20", "R")
         ON("20", "domain/R"),
     NOTHING("15"), FAILS("15", "A"), 60},
    {"INFRA-CUT-LINK", TWO, SITES CUT("10", "A", "B") "31 view view/1~~N1, N2~N1~regroup~2\n",
     "31 view", "91 view", 120},
    {"WSFC-1.1.a", TWO,
     SITES CUT("10", "A", "B") STATE("30", ROUTE, "Up", "Down")
         STATE("30", "route/N1 - Private | N2 - Private", "Up", "Down"),
     STATE("30", ROUTE, "Up", "Down"), "", 120},
    {"WSFC-O87", TWO,
     SITES "0 declare target/T~cluster/C~~~target\n" IN("0", "target/T", "B") CUT("10", "A", "B")
         DISK_FAILS("75") STATE("75", "resource/Witness", "Online", "Failed"),
     DISK_FAILS("75"), "", 120},
    /* the threshold of one subnet is used between sites */
    {"INFRA-CROSS-SITE", TWO,
     SITES "0 set cluster/C~~~~CrossSiteThreshold~40~given\n50 detect node/N1~node/N2~" ROUTE
           "~~heartbeat~10s\n",
     "50 detect", "30 detect", 60},

    /* without high availability; to a full host; from one that is only isolated */
    {"SAFE-VM-HOST", TWO, HOST_LOST RESTARTS("35"), "HighAvailability~1", "HighAvailability~0", 60},
    {"SAFE-VM-HOST", TWO, HOST_LOST RESTARTS("35"), "Capacity~2", "Capacity~1", 60},
    {"SAFE-VM-HOST", TWO, HOST_LOST RESTARTS("35"), FAILS("10", "H1") OFF("10", "domain/H1"),
     CUT("10", "H1", "H2"), 60},
    /* to a host without the datastore */
    {"SAFE-VM-HOST", TWO, HOST_LOST NOTHING("20") RESTARTS("35"), NOTHING("20"),
     FAULT("20", "target/T", "FailStorage"), 60},
    {"INFRA-VM-RESTART", TWO, HOST_LOST RESTARTS("35"), RESTARTS("35"), RESTARTS("29"), 60},
    {"INFRA-VM-RESTART", TWO, HOST_LOST RESTARTS("35"), RESTARTS("35"), RESTARTS("41"), 60},
    {"INFRA-VM-HOME", TWO, HOST_LOST RESTARTS("35") RETURNS("50", "H1") IN("50", "node/N1", "H1"),
     IN("50", "node/N1", "H1"), "", 60},
    {"INFRA-VM-HOME", TWO, SLOWLY_HOME("80"), "80 link", "79 link", 120},
    {"INFRA-VM-HOME", TWO, SLOWLY_HOME("80"), "80 link", "81 link", 120},
    /* it is migrated without its datastore */
    {"SAFE-VM-HOST", TWO,
     HOSTS("Shared") RACK FAILS("10", "H1") OFF("10", "domain/H1") RESTARTS("35")
         RETURNS("50", "H1") NOTHING("55") IN("60", "node/N1", "H1"),
     NOTHING("55"), CUT("55", "H2", "R"), 90},
    /* it stalls too early; resumes without the datastore; stays frozen */
    {"INFRA-DATASTORE", TWO, NO_STORAGE STALL("70", N1) STALL("70", "host/N2"), STALL("70", N1),
     STALL("69", N1), 90},
    {"INFRA-DATASTORE", TWO, BOTH_STALL NOTHING("80"), NOTHING("80"), RESUME("80", N1), 90},
    {"INFRA-DATASTORE", TWO, BOTH_RESUME, RESUME("500", N1), "", 600},
    /* it is ended without component protection; although no host has the datastore */
    {"INFRA-VM-STALL", TWO, BOTH_RESUME, RESUME("500", N1), ENDED("500"), 600},
    {"INFRA-VM-STALL", TWO, PROTECTED STALLS NOTHING("330") STORAGE_BACK, NOTHING("330"),
     ENDED("330"), 600},
    /* too early; not at all; although the other host is full; although it is not protected */
    {"INFRA-VM-STALL", TWO, ONE_STALLS ENDED("330"), ENDED("330"), ENDED("329"), 340},
    {"INFRA-VM-STALL", TWO, ONE_STALLS ENDED("330"), ENDED("330"), "", 340},
    {"INFRA-VM-STALL", TWO, ONE_STALLS ENDED("330"), "Capacity~2", "Capacity~1", 340},
    {"INFRA-VM-STALL", TWO, ONE_STALLS ENDED("330"), "ComponentProtection~1",
     "ComponentProtection~0", 340},
    /* Hyper-V: too early; too late */
    {"INFRA-VM-STALL", TWO, PAUSES("2"), "Timeout~2", "Timeout~3", 200},
    {"INFRA-VM-STALL", TWO, PAUSES("2"), "Timeout~2", "Timeout~1", 200},
    /* it stops too early; not at all; it doesn't start again */
    {"INFRA-DATASTORE", TWO,
     NO_STORAGE OFF("70", "target/T") STATE("70", "host/N2", "Running", "Off"),
     OFF("70", "target/T"), OFF("69", "target/T"), 90},
    {"INFRA-DATASTORE", TWO,
     NO_STORAGE OFF("70", "target/T") STATE("70", "host/N2", "Running", "Off"),
     OFF("70", "target/T"), "", 90},
    {"INFRA-DATASTORE", TWO,
     NO_STORAGE OFF("70", "target/T") STATE("70", "host/N2", "Running", "Off")
         REPAIR("80", "target/T", "RepairStorage") ON("80", "target/T"),
     ON("80", "target/T"), "", 90},

    /* the network outlives its last switch, or fails with the first; a link outlives its team */
    {"INFRA-TEAM", TWO, SWITCHES FAULT("20", "switch/S2", "FailSwitch") NO_NETWORK, NO_NETWORK, "",
     60},
    {"INFRA-TEAM", TWO, SWITCHES FAULT("20", "switch/S2", "FailSwitch") NO_NETWORK,
     FAULT("10", "switch/S1", "FailSwitch"), "", 60},
    {"INFRA-TEAM", TWO, SWITCHES FAULT("20", "switch/S2", "FailSwitch") NO_NETWORK, NO_LINK, "",
     60},
    {"INFRA-TEAM", TWO, SWITCHES "20 fault switch/S2~node/N1~~~FailAdapter\n" NO_LINK, NO_LINK, "",
     60},

    {"SAFE-ONE-ARRAY", TWO, MIRROR CUT("10", "A", "B") STATE("10", "array/Y", "InStep", "Stale"),
     "InStep~Stale", "InStep~Serving", 60},
    {"SAFE-ONE-ARRAY", TWO, MIRROR X_FAILS("10") Y_SERVES("20"),
     FAULT_BY("10", "target/T", "array/X", "FailStorage"), "", 60},
    {"SAFE-STALE-ARRAY", TWO, MIRROR Y_AWAY Y_IN_STEP("80") X_FAILS("90") Y_SERVES("100"),
     Y_IN_STEP("80"), "", 120},
    {"SAFE-STALE-ARRAY", TWO, MIRROR Y_AWAY X_FAILS("30") BY_HAND("40") Y_SERVES("50"),
     BY_HAND("40"), "", 120},
    {"INFRA-MIRROR-TAKEOVER", TWO, MIRROR X_FAILS("10") Y_SERVES("20"), Y_SERVES("20"), "", 60},
    {"INFRA-MIRROR-TAKEOVER", TWO, MIRROR X_FAILS("10") Y_SERVES("20"), Y_SERVES("20"),
     Y_SERVES("19"), 60},
    /* a takeover without the witness; the first array goes on without partner and witness */
    {"INFRA-MIRROR-WITNESS", TWO, MIRROR NO_WITNESS("5") X_FAILS("10") BY_HAND("15") Y_SERVES("25"),
     BY_HAND("15"), "", 60},
    {"INFRA-MIRROR-WITNESS", TWO,
     MIRROR NO_WITNESS("5") CUT("10", "A", "B") STATE("10", "array/X", "Serving", "Suspended"),
     STATE("10", "array/X", "Serving", "Suspended"), "", 60},
    /* it goes on although it must not; although the witness was not lost earlier; it stops */
    {"INFRA-MIRROR-WITNESS", TWO, GOES_ON NO_WITNESS("5") CUT("10", "A", "B"), "Continue",
     "Suspend", 60},
    {"INFRA-MIRROR-WITNESS", TWO, GOES_ON NO_WITNESS("5") CUT("10", "A", ""), NO_WITNESS("5"), "",
     60},
    {"INFRA-MIRROR-WITNESS", TWO, GOES_ON NO_WITNESS("5") CUT("10", "A", "B") NOTHING("10"),
     NOTHING("10"), STATE("10", "array/X", "Serving", "Suspended"), 60},
    /* no pause; a short one; a long one */
    {"INFRA-MIRROR-PARTNER", TWO, MIRROR Y_FAILS PAUSE("20"), PAUSE("20"), "", 60},
    {"INFRA-MIRROR-PARTNER", TWO, MIRROR Y_FAILS PAUSE("20"), "20 repair", "19 repair", 60},
    {"INFRA-MIRROR-PARTNER", TWO, MIRROR Y_FAILS PAUSE("20"), "20 repair", "21 repair", 60},
    {"INFRA-MIRROR-RESYNC", TWO, MIRROR Y_AWAY Y_IN_STEP("80"), "80 state", "79 state", 120},
    {"INFRA-MIRROR-RESYNC", TWO, MIRROR Y_AWAY Y_IN_STEP("80"), "80 state", "81 state", 120},
    {"INFRA-MIRROR-PAUSE", TWO, MIRROR X_FAILS("10") NOTHING("15") Y_SERVES("20"), NOTHING("15"),
     DISK_FAILS("15"), 60},
    {"INFRA-MIRROR-CORRUPTION", TWO,
     MIRROR FAULT("5", "disk/Data", "CorruptVolume") X_FAILS("10") Y_SERVES("20") DISK_FAILS("60"),
     DISK_FAILS("60"), "", 120},

    /* too early; not at all */
    {"INFRA-COLD-START", TWO, COLD_ARRAY ARRAY_IS_BACK, "140 repair", "139 repair", 300},
    {"INFRA-COLD-START", TWO, COLD_ARRAY ARRAY_IS_BACK, ARRAY_IS_BACK, "", 300},

    /* too early; not at all; the operator is faster than anybody can be */
    {"INFRA-MONITORING", TWO, MONITOR("Restart") DETECTS("70") KILLS("70"), "70 detect",
     "69 detect", 120},
    {"INFRA-MONITORING", TWO, MONITOR("Restart") DETECTS("70") KILLS("70"), KILLS("70"), "", 120},
    {"INFRA-MONITORING", TWO, MONITOR("Alert") DETECTS("70") KILLS("100"), "100 fault", "70 fault",
     120},
    /* the same without a cluster: the process is never ended, or one is that has been restarted */
    {"INFRA-MONITORING", TWO, COPY_HANGS COPY_FOUND COPY_KILLED, COPY_KILLED, "", 120},
    {"INFRA-MONITORING", TWO, COPY_HANGS NOTHING("20") COPY_FOUND COPY_KILLED, NOTHING("20"),
     STATE("20", COPY, "Waiting", "Stopped"), 120},
};
const size_t claims_infrastructure_count = CS_LEN(claims_infrastructure);
