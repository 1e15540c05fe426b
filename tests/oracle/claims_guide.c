/* tests/oracle/claims_guide.c: what the vendor's guide promises, with software on the cluster. */
#include "tests/oracle/claims.h"

#define TWO                                                                                        \
    {                                                                                              \
        2, true, "2019", NULL                                                                      \
    }
#define NOTHING(t) t " note cluster/C~~~~x\n"
#define N1_DIES                                                                                    \
    "10 fault host/N1~~~~PowerLoss\n10 state host/N1~~Running~Off~x\n"                             \
    "10 state service/N1~~Running~Stopped~x\n"
#define OWNER(t, role, why)    t " owner group/" role "~~node/N1~node/N2~" why "\n"
#define SERVER(t, n, from, to) t " state component/Management Server on N" n "~~" from "~" to "~x\n"
#define RECORDER(t, from, to)  t " state component/Recording Server on Rec~~" from "~" to "~x\n"
#define PROVIDER(t, n, from, to)                                                                   \
    t " state component/Identity Provider on N" n "~~" from "~" to "~x\n"
#define LOGIN(t, on, from, to) t " work client/Log in~" on "~" from "~" to "~x\n"
#define ENDS(t, client)        t " work client/" client "~computer/Rec~working~not working~x\n"
#define DB(t, from, to)        t " state database/Db~~" from "~" to "~x\n"
#define SQL(t, from, to)       t " state resource/Sql~~" from "~" to "~x\n"
#define WORK(t, what, on, from, to)                                                                \
    t " work resource/" what "~node/" on "~" from "~" to "~stopped\n"
#define SQL_LEAVES                                                                                 \
    SQL("10", "Online", "Offline") DB("10", "ONLINE", "OFFLINE") OWNER("12", "Data", "NodeDown")
#define PROTECTED(t, by)      t " set cluster/C~~~" by "~DataProtection~~given\n"
#define EXTERNAL(t, n)        t " state external/N" n "~~Readable~Unreadable~x\n"
#define CERTIFICATE(to)       "5 state certificate/N2~~Valid~" to "~x\n"
#define SAYS(words)           "12 log component/Identity Provider on N2~~Idp.log~~" words "\n"
#define LOSES(t, what, value) t " loss database/Db~~~~" what "~" value "\n"
#define INSTALLS(t, how)      t " action action/install~node/N1~~" how "~Install-ManagementServer\n"
#define REPLACED(t)                                                                                \
    LOSES(t, "everything", "-1")                                                                   \
    t " set database/Db~~a new, empty "                                                            \
      "database~new~Content~~derived\n"
#define RESTARTS(to)                                                                               \
    PROVIDER("10", "2", "Running", "Stopped")                                                      \
    PROVIDER("11", "2", "Stopped", "Starting") PROVIDER("12", "2", "Starting", to)
#define NODE_ADDRESS                                                                               \
    "0 set component/Recording Server on "                                                         \
    "Rec~~~http://n1.local:80~ManagementServerAddress~~given\n"
#define ALARMS                                                                                     \
    "0 declare client/Events and alarms~component/Recording Server~~~client\n"                     \
    "0 work client/Events and alarms~computer/Rec~not working~working~initially\n"
#define CLIENT(what)                                                                               \
    "0 declare client/" what "~component/Recording Server~~~client\n"                              \
    "0 work client/" what "~computer/Rec~not working~working~initially\n"
#define TURNS(t, what, how) t " work client/" what "~~" how "~x\n"
#define MOVES                                                                                      \
    SERVER("10", "1", "Running", "Stopped") /* and then */                                         \
    SERVER("20", "2", "Stopped", "Running")
#define REGISTERS(n)                                                                               \
    "5 set component/Management Server on N" n "~~~http://vms~ManagementServerAddress~~given\n"
#define DISK(n) "0 declare disk/" n "~~~~disk\n"
#define DISKS(n)                                                                                   \
    DISK(n "1") DISK(n "2") DISK(n "3") DISK(n "4") DISK(n "5") DISK(n "6") DISK(n "7") DISK(n "8")
#define MANY_DISKS                                                                                 \
    DISKS("a") DISKS("b") DISKS("c") DISKS("d") DISKS("e") DISKS("f") DISKS("g") DISKS("h")
#define STOPPED "10 work resource/Svc~node/N1~working~not working~stopped\n"
#define SECOND_RECORDER                                                                            \
    "0 declare component/Recording Server 2~cluster/C~~~component\n"                               \
    "0 set component/Recording Server 2~~~Recording Server~ComponentType~~given\n"                 \
    "0 declare component/Recording Server 2 on Rec~component/Recording Server 2~~~copy\n"          \
    "0 link component/Recording Server 2 on Rec~computer/Rec~~~on\n"                               \
    "0 state component/Recording Server 2 on Rec~~Unknown~Running~initially\n"
#define BACKUP_SERVER                                                                              \
    "0 declare computer/Bak~cluster/C~~~computer\n"                                                \
    "0 link database/Db~computer/Bak~~~backed-up-on\n"                                             \
    "0 state computer/Bak~~Unknown~Off~initially\n"
#define PART(name, type, on)                                                                       \
    "0 declare component/" name "~cluster/C~~~component\n"                                         \
    "0 set component/" name "~~~" type "~ComponentType~~given\n"                                   \
    "0 declare component/" name " on " on "~component/" name "~~~copy\n"                           \
    "0 state component/" name " on " on "~~Unknown~Running~initially\n"
#define COPY(t, name, from, to) t " state component/" name "~~" from "~" to "~x\n"
#define STANDBY(name)                                                                              \
    PART(name, "Failover Recording Server", "N2")                                                  \
    "0 set component/" name "~~~triangular(16s, 30s, 75s)~TakeoverTime~~assumed\n"
#define FOR(name, whom)         "0 link component/" name "~component/" whom "~~~stands-in-for\n"
#define REPLACES(t, name, whom) t " link component/" name "~component/" whom "~~~replaces\n"
#define STEPS_IN(t, name)                                                                          \
    COPY(t, name " on N2", "Running", "StandingIn") REPLACES(t, name, "Recording Server")
#define HOT(name) "0 link component/" name "~component/Recording Server~~~hot-standby-of\n"
#define IN_GROUP(name, group, position)                                                            \
    STANDBY(name)                                                                                  \
    "0 set component/" name "~~~" group "~FailoverGroup~~given\n"                                  \
    "0 set component/" name "~~~~Position~" position "~given\n"
#define USES_GROUPS                                                                                \
    "0 set component/Recording Server~~~P~PrimaryFailoverGroup~~given\n"                           \
    "0 set component/Recording Server~~~Q~SecondaryFailoverGroup~~given\n"
#define UNMANAGED(from) SERVER("5", "1", "Running", "Stopped") COPY("5", "S on N2", from, "Waiting")
#define WAKES(t)        COPY(t, "S on N2", "Waiting", "StandingIn")
#define ALONE(t)        WAKES(t) REPLACES(t, "S", "Recording Server")
#define BOOTS_ANEW                                                                                 \
    COPY("4", "S on N2", "Running", "Stopped") COPY("4", "S on N2", "Stopped", "Starting")
#define NO_ADDRESS   "10 note client/Live and playback~~~~recording servers out of reach~1\n"
#define UNPLUGGED    "10 fault computer/Rec~~~~PullCable\n"
#define AWAY         RECORDER("10", "Running", "Stopped") ENDS("10", "Recording")
#define RECORDS(t)   TURNS(t, "Recording", "not working~working")
#define SIZE(name, what, value) "0 set component/" name "~~~~" what "~" value "~given\n"
/* 10 cameras write 1 MB a second. */
#define SIZED(what, value) SOFTWARE SIZES(what, value)
#define SIZES(what, value)                                                                         \
    STANDBY("S") SIZE("Recording Server", "Cameras", "10")                                         \
    SIZE("Recording Server", "BitRate", "800000")                                                  \
    SIZE("Recording Server", "RecordedShare", "1000000") SIZE("S", what, value)                    \
    AWAY STEPS_IN("30", "S")
#define OF_TAKEOVER(t, what) t " note client/Recording~component/S~~~" what "\n"
#define TAKES(count)         OF_TAKEOVER("30", "cameras taken over~" count)
#define RECORDS_ALL          OF_TAKEOVER("30", "video held~0") TAKES("10")
#define RELEASES(bytes)                                                                            \
    "40 link component/S~component/Recording Server~~~releases\n" \
    OF_TAKEOVER("40", "video held~" bytes)
#define MERGES(rate) RELEASES("10000000") OF_TAKEOVER("40", "merge rate~" rate)
#define CAMERAS      "0 link cluster/C~network/Storage~~~cameras-on\n"
#define CAMERAS_FAIL "10 fault network/Storage~~~~FailNetwork\n"
#define NO_STORAGE   "10 fault component/Recording Server~~~~FailVideoStorage\n"
#define SHUTS_DOWN   "0 set cluster/C~~~~ShutdownOnStorageFailure~1~given\n"
#define STOPS        RECORDER("10", "Running", "Stopped")
#define ASKED        "10 action action/a~component/Recording Server~~~FailVideoStorage\n"
#define HOSTED                                                                                     \
    PART("IIS", "IIS", "N1")                                                                       \
    "0 set component/Identity Provider~~~IIS~"                                                     \
    "Needs~~given\n"
#define CRASHES(t)                                                                                 \
    t " fault component/Identity Provider on N1~~~~KillComponent\n" PROVIDER(t, "1", "Running",    \
                                                                             "Stopped")
#define REVIVED(t) PROVIDER(t, "1", "Stopped", "Starting") PROVIDER(t, "1", "Starting", "Running")
#define FOUR_CRASHES                                                                               \
    CRASHES("10")                                                                                  \
    REVIVED("10")                                                                                  \
    CRASHES("20") REVIVED("20") CRASHES("30") REVIVED("30") CRASHES("40") REVIVED("40")
#define OPERATOR PART("Ops", "Smart Client", "Rec") "0 set cluster/C~~~~TokenLifetime~100s~given\n"
#define ROOMS                                                                                      \
    "0 declare domain/A~cluster/C~~~room\n0 declare domain/B~cluster/C~~~room\n"                   \
    "0 link computer/Rec~domain/A~~~in\n0 link node/N2~domain/B~~~in\n"
#define CUT(t) t " fault domain/A~domain/B~~~CutLink\n"
#define WATCHER                                                                                    \
    PART("Ops", "Smart Client", "N2")                                                              \
    "0 declare client/Live and playback, Ops~component/Ops~~~client\n"                             \
    "0 work client/Live and playback, Ops~~not working~working~initially\n"
#define UNREACHED "10 note client/Live and playback, Ops~~~~recording servers out of reach~1\n"

const struct claim claims_guide[] = {
    {"GUIDE-P5-ONE-ACTIVE", TWO, SOFTWARE MOVES, SERVER("10", "1", "Running", "Stopped"), "", 60},
    {"GUIDE-P5-ONE-ACTIVE", TWO, SOFTWARE SERVER("10", "1", "Running", "Waiting") NOTHING("20"),
     NOTHING("20"), SERVER("20", "2", "Stopped", "Starting"), 60},
    {"GUIDE-P18-LAST-NODE", TWO,
     SOFTWARE "0 set cluster/C~~~~OnlyLastRegisteredNode~1~given\n" REGISTERS("2") MOVES,
     REGISTERS("2"), REGISTERS("1"), 60},
    {"GUIDE-P5-TAKEOVER", TWO, SOFTWARE N1_DIES OWNER("30", "Role", "NodeDown"),
     OWNER("30", "Role", "NodeDown"), "", 700},
    {"GUIDE-P11-FAILOVER", TWO, SOFTWARE N1_DIES OWNER("30", "Data", "NodeDown"),
     OWNER("30", "Data", "NodeDown"), "", 700},
    {"GUIDE-P7-RECORDING", TWO, SOFTWARE N1_DIES NOTHING("20"), NOTHING("20"),
     ENDS("20", "Recording"), 700},
    {"GUIDE-P7-VIDEO", TWO, SOFTWARE N1_DIES NOTHING("600"), NOTHING("600"),
     ENDS("600", "Live and playback"), 700},
    {"GUIDE-P7-LOGIN", TWO,
     SOFTWARE SERVER("10", "1", "Running", "Stopped") LOGIN("10", "", "working", "not working"),
     "10 work", "11 work", 60},
    {"GUIDE-P7-LOGIN", TWO,
     SOFTWARE CLIENT("Configuration") SERVER("10", "1", "Running", "Stopped") LOGIN(
         "10", "", "working", "not working") TURNS("10", "Configuration", "working~not working"),
     TURNS("10", "Configuration", "working~not working"), "", 60},
    {"GUIDE-P7-MITIGATED", TWO,
     SOFTWARE N1_DIES LOGIN("10", "", "working", "not working")
         LOGIN("100", "node/N2", "not working", "working"),
     LOGIN("100", "node/N2", "not working", "working"), "", 3000},
    {"GUIDE-P7-MANUAL", TWO,
     SOFTWARE "10 action action/move~group/Role~~N2~Move-ClusterGroup\n"
              "10 state group/Role~~Online~Pending~x\n" OWNER(
                  "12", "Role", "Manual") "20 state group/Role~~Pending~Online~x\n",
     "20 state group/Role~~Pending~Online~x\n", "", 1000},
    {"GUIDE-P7-PATCH", TWO,
     SOFTWARE "10 state drain/N1~~Not Initiated~In Progress~x\n" OWNER("20", "Role", "Drain")
         OWNER("20", "Data", "Drain"),
     OWNER("20", "Data", "Drain"), "", 1000},
    {"GUIDE-P7-PATCH", TWO,
     SOFTWARE "10 state drain/N2~~In Progress~Completed~x\n"
              "20 state host/N2~~Running~ShuttingDown~x\n" NOTHING("30"),
     NOTHING("30"), WORK("30", "Sql", "N1", "working", "not working"), 1000},
    {"GUIDE-P7-SEAMLESS", TWO,
     SOFTWARE MOVES OWNER("20", "Role", "Manual") LOGIN("10", "", "working", "not working")
         LOGIN("60", "node/N2", "not working", "working"),
     LOGIN("60", "node/N2", "not working", "working"), "", 600},
    {"GUIDE-P7-SEAMLESS", TWO,
     SOFTWARE PROTECTED("0", "Certificate") CLIENT("Log in by external provider") MOVES OWNER(
         "20", "Role", "Manual") TURNS("10", "Log in by external provider", "working~not working")
         TURNS("60", "Log in by external provider", "not working~working"),
     TURNS("60", "Log in by external provider", "not working~working"), "", 600},
    {"GUIDE-P11-SHARED", TWO,
     SOFTWARE SQL_LEAVES SQL("20", "OnlinePending", "Online") DB("25", "RECOVERING", "ONLINE"),
     DB("25", "RECOVERING", "ONLINE"), "", 1000},
    {"GUIDE-P11-SHARED", TWO, /* a given duration adds to the limit */
     SOFTWARE "0 set database/Db~~~30m~UndoTime~~given\n" SQL_LEAVES SQL(
         "20", "OnlinePending", "Online") DB("2720", "RECOVERING", "ONLINE"),
     "2720 state", "2721 state", 3000},
    {"GUIDE-P11-SHARED", TWO, /* a default doesn't */
     SOFTWARE "0 set database/Db~~~uniform(1s, 10s)~UndoTime~~given\n" SQL_LEAVES SQL(
         "20", "OnlinePending", "Online") DB("930", "RECOVERING", "ONLINE"),
     "UndoTime~~given", "UndoTime~~assumed", 1000},
    {"GUIDE-P11-LOCAL", TWO,
     SOFTWARE "0 set database/Db~~~N1~LocalTo~~given\n" SQL_LEAVES WORK("10", "Sql", "N1",
                                                                        "working", "not working")
         WORK("20", "Sql", "N2", "not working", "working") DB("20", "OFFLINE", "RECOVERY_PENDING"),
     "OFFLINE~RECOVERY_PENDING", "RECOVERING~ONLINE", 60},
    {"GUIDE-P11-STORAGE", TWO,
     SOFTWARE "10 fault disk/Data~~~~FailDisk\n" DB("30", "ONLINE", "SUSPECT"),
     DB("30", "ONLINE", "SUSPECT"), "", 700},
    {"GUIDE-P11-STORAGE", TWO,
     SOFTWARE MANY_DISKS "0 declare disk/Far~~~~disk\n0 link database/Db~disk/Far~~~lies-on\n"
                         "10 fault disk/Far~~~~FailDisk\n" DB("30", "ONLINE", "SUSPECT"),
     DB("30", "ONLINE", "SUSPECT"), "", 700},
    {"GUIDE-P11-ONE-COPY", TWO, SOFTWARE SQL_LEAVES NOTHING("20") DB("25", "RECOVERING", "ONLINE"),
     NOTHING("20"), LOSES("20", "since the last backup", "30s"), 60},
    {"GUIDE-P11-ONE-COPY", TWO,
     SOFTWARE SQL_LEAVES
         DB("25", "RECOVERING", "ONLINE") "30 wait database/Db~~~~restore~40s\n" LOSES(
             "40", "since the last backup", "30s") NOTHING("50"),
     NOTHING("50"), LOSES("50", "since the last backup", "10s"), 60},
    {"GUIDE-P11-SAME-NAME", TWO,
     SOFTWARE SQL_LEAVES WORK("10", "SqlName", "N1", "working", "not working")
         WORK("18", "SqlName", "N2", "not working", "working") SQL("20", "OnlinePending", "Online"),
     WORK("18", "SqlName", "N2", "not working", "working"), "", 60},
    {"GUIDE-P16-PASSWORD", TWO,
     SOFTWARE "5 state account/Xp~~Valid~Expired~x\n10 state resource/Svc~~Online~Failed~x\n"
              "10.5 call resource/Svc~node/N1~~~Online~5s\n"
              "10.5 state resource/Svc~~Failed~OnlinePending~x\n"
              "11 state resource/Svc~~OnlinePending~Failed~x\n",
     "OnlinePending~Failed", "OnlinePending~Online", 60},
    {"GUIDE-P17-REGISTERED", TWO,
     SOFTWARE ALARMS "10 work client/Events and alarms~~working~not working~x\n"
                     "30 work client/Events and alarms~~not working~working~x\n",
     "30 work", "330 work", 400},
    {"GUIDE-P17-REGISTERED", TWO,
     SOFTWARE ALARMS "0 set registered/Event Server~~~http://N2:22331/~Url~~given\n"
                     "0 work client/Events and alarms~~working~not working~x\n" NOTHING("30"),
     NOTHING("30"), "30 work client/Events and alarms~~not working~working~x\n", 60},
    {"GUIDE-P17-REGISTERED", TWO,
     SOFTWARE CLIENT(
         "Logging") "0 declare registered/Log Server~cluster/C~~~registered\n"
                    "0 set registered/Log Server~~~http://Name:80/~Url~~given\n"
                    "0 declare component/Log Server~cluster/C~~~component\n"
                    "0 declare component/Log Server on N1~component/Log Server~~~copy\n"
                    "0 link component/Log Server on N1~node/N1~~~on\n"
                    "0 set component/Log Server on "
                    "N1~~~http://Name~ManagementServerAddress~~given\n"
                    "0 state component/Log Server on N1~~Unknown~Running~initially\n" TURNS(
                        "10", "Logging", "working~not working")
                        TURNS("30", "Logging", "not working~working"),
     TURNS("30", "Logging", "not working~working"), "", 400},
    {"GUIDE-P17-REGISTERED", TWO, /* the service address names a node without the server */
     SOFTWARE CLIENT(
         "Trusted servers") "0 declare registered/Service address~cluster/C~~~registered\n"
                            "0 set registered/Service address~~~http://N2/~Url~~given\n" TURNS(
                                "0", "Trusted servers", "working~not working") NOTHING("30"),
     NOTHING("30"), TURNS("30", "Trusted servers", "not working~working"), 60},
    {"GUIDE-P5-SERVED", TWO,
     SOFTWARE CLIENT("Mobile and web") TURNS("10", "Mobile and web", "working~not working")
         TURNS("30", "Mobile and web", "not working~working"),
     TURNS("30", "Mobile and web", "not working~working"), "", 400},
    {"GUIDE-P5-SERVED", TWO,
     SOFTWARE CLIENT("System monitor") TURNS("10", "System monitor", "working~not working")
         TURNS("20", "System monitor", "not working~working") NOTHING("40") TURNS(
             "60", "System monitor", "working~not working") RECORDER("60", "Running", "Stopped"),
     TURNS("60", "System monitor", "working~not working"), "", 100},
    {"GUIDE-P20-NAME", TWO,
     SOFTWARE "10 action action/make~node/N1~~Name=C~Add-ClusterGenericServiceRole\n"
              "10 no-effect action/make~node/N1~~~the name is in use\n",
     "10 no-effect action/make~node/N1~~~the name is in use\n", "", 4000},
    {"GUIDE-P20-NAME", TWO,
     SOFTWARE "10 action action/make~node/N1~~Name=c~Add-ClusterGenericServiceRole\n"
              "10 no-effect action/make~node/N1~~~the name is in use\n",
     "10 no-effect action/make~node/N1~~~the name is in use\n", "", 20},
    {"GUIDE-P18-ADDRESS", TWO,
     SOFTWARE NODE_ADDRESS MOVES LOGIN("10", "", "working", "not working") NOTHING("30"),
     NOTHING("30"), LOGIN("30", "node/N2", "not working", "working"), 60},
    {"GUIDE-P18-REGISTER", TWO,
     SOFTWARE "0 set component/Recording Server~~~Management Server~Needs~~given\n" RECORDER(
         "10", "Running", "Waiting") RECORDER("30", "Waiting", "Running"),
     RECORDER("30", "Waiting", "Running"), "", 400},
    {"GUIDE-P18-STOPPED", TWO,
     SOFTWARE RECORDER("10", "Running",
                       "Stopped") "20 set component/Recording Server on "
                                  "Rec~~~http://New~ManagementServerAddress~~given\n",
     RECORDER("10", "Running", "Stopped"), "", 60},
    {"GUIDE-P18-PAUSED", TWO,
     SOFTWARE "5 state monitoring/Role~~Active~Paused~x\n" STOPPED NOTHING(
         "22") "30 state monitoring/Role~~Paused~Active~x\n",
     NOTHING("22"), "22 detect resource/Svc~node/N1~~~LooksAlive~15s\n", 60},
    {"GUIDE-P18-PAUSED", TWO,
     SOFTWARE "5 state monitoring/Role~~Active~Paused~x\n" STOPPED NOTHING("22"), NOTHING("22"),
     "22 count resource/Svc~~1~allowed~RestartThreshold~1\n", 300},
    {"GUIDE-P18-PAUSED", TWO, /* at the same instant, or just before */
     SOFTWARE
     "5 state monitoring/Role~~Active~Paused~x\n" STOPPED
     "30 state monitoring/Role~~Paused~Active~x\n40 state monitoring/Role~~Active~Paused~x\n"
     "40 state resource/Svc~~Online~Failed~x\n",
     "40 state monitoring", "39 state monitoring", 60},
    {"GUIDE-P18-MONITORED", TWO, SOFTWARE STOPPED "14 state resource/Svc~~Online~Failed~x\n",
     "14 state resource/Svc~~Online~Failed~x\n", "", 60},
    {"GUIDE-P22-DPAPI", TWO, SOFTWARE PROTECTED("0", "DPAPI") EXTERNAL("0", "2") MOVES,
     EXTERNAL("0", "2"), "", 60},
    {"GUIDE-P22-DPAPI", TWO,
     SOFTWARE PROTECTED("0", "DPAPI") EXTERNAL("0", "2") MOVES
     "20 state external/N1~~Readable~Unreadable~x\n" NOTHING("20"),
     NOTHING("20"), "20 state external/N2~~Unreadable~Readable~x\n", 60},
    {"GUIDE-P22-DPAPI", TWO,
     SOFTWARE PROTECTED("0", "DPAPI") EXTERNAL("0", "2") MOVES
     "20 state external/N1~~Readable~Unreadable~x\n"
     "30 action action/apply~cluster/C~~~Set-ExternalProvider\n"
     "30 state external/N2~~Unreadable~Readable~x\n",
     "30 state", "31 state", 60},
    {"GUIDE-P22-CERTIFICATE", TWO, SOFTWARE PROTECTED("0", "Certificate") NOTHING("9") MOVES,
     NOTHING("9"), EXTERNAL("9", "2"), 60},
    {"GUIDE-P22-SECRET", TWO,
     SOFTWARE PROTECTED("0", "DPAPI") PROTECTED("10", "Certificate") EXTERNAL("10", "1")
         EXTERNAL("10", "2"),
     EXTERNAL("10", "1"), "", 60},
    {"GUIDE-P23-INVALID", TWO,
     SOFTWARE PROTECTED("0", "Certificate") CERTIFICATE("Expired") RESTARTS("Failed")
         SAYS("certificate is not valid"),
     SAYS("certificate is not valid"), "", 60},
    {"GUIDE-P23-INVALID", TWO,
     SOFTWARE PROTECTED("0", "Certificate") CERTIFICATE("Untrusted")
         PROVIDER("11", "2", "Running", "Starting") SAYS("certificate is not valid")
             PROVIDER("12", "2", "Starting", "Failed"),
     "~Starting~Failed", "~Starting~Running", 60},
    {"GUIDE-P23-INVALID", TWO,
     SOFTWARE PROTECTED("0", "Certificate") CERTIFICATE("Missing") RESTARTS("Failed")
         SAYS("certificate is not valid"),
     "~Starting~Failed", "~Starting~Running", 60},
    {"GUIDE-P23-KEYSET", TWO,
     SOFTWARE PROTECTED("0", "Certificate") CERTIFICATE("NoPermission") EXTERNAL("5", "2")
         RESTARTS("Running") SAYS("Keyset does not exist"),
     SAYS("Keyset does not exist"), "", 60},
    {"GUIDE-P23-KEYSET", TWO,
     SOFTWARE PROTECTED("0", "Certificate") CERTIFICATE("NoPermission") EXTERNAL("5", "2")
         RESTARTS("Running") SAYS("Keyset does not exist"),
     EXTERNAL("5", "2"), "", 60},
    {"GUIDE-P24-REUSE", TWO,
     SOFTWARE SERVER("10", "1", "Running", "NotInstalled") NOTHING("20")
         SERVER("30", "1", "NotInstalled", "Stopped") SERVER("40", "1", "Stopped", "Running"),
     NOTHING("20"), LOSES("20", "everything", "-1"), 60},
    {"GUIDE-P24-REUSE", TWO,
     SOFTWARE SERVER("10", "1", "Running", "NotInstalled") INSTALLS("20", "") NOTHING("25")
         SERVER("30", "1", "NotInstalled", "Stopped") SERVER("40", "1", "Stopped", "Running"),
     NOTHING("25"), REPLACED("25"), 60},
    {"GUIDE-P24-REUSE", TWO,
     SOFTWARE SERVER("10", "1", "Running", "NotInstalled") INSTALLS("20", "newDatabase")
         REPLACED("25") "26 set database/Db~~~configuration~Content~~given\n" SERVER(
             "30", "1", "NotInstalled", "Stopped") SERVER("40", "1", "Stopped", "Running"),
     "~newDatabase~", "~password~", 60},
    {"GUIDE-P24-NEW", TWO,
     SOFTWARE SERVER("5", "1", "Running", "NotInstalled") INSTALLS("10", "newDatabase")
         LOSES("20", "everything", "-1") SERVER("30", "1", "NotInstalled", "Stopped"),
     LOSES("20", "everything", "-1"), "", 60},
    {"GUIDE-P24-BACKUP", TWO,
     SOFTWARE "10 wait database/Db~~~~backup~20s\n100 wait database/Db~~~~restore~200s\n" LOSES(
         "200", "since the last backup", "80s"),
     "last backup~80s", "last backup~185s", 300},
    {"GUIDE-P24-BACKUP", TWO,
     SOFTWARE
     "10 wait database/Db~~~~backup~20s\n100 wait database/Db~~~~restore~200s\n"
     "100 state database/Db~~ONLINE~RESTORING~x\n" LOSES(
         "200", "since the last backup", "80s") "200 state database/Db~~RESTORING~ONLINE~x\n",
     LOSES("200", "since the last backup", "80s"), "", 300},
    {"GUIDE-P24-BACKUP", TWO,
     SOFTWARE
     "10 wait database/Db~~~~backup~20s\n"
     "30 action action/again~database/Db~~~Backup-SqlDatabase\n"
     "30 wait database/Db~~~~backup~60s\n40 no-effect action/again~database/Db~~~broken off\n"
     "100 wait database/Db~~~~restore~200s\n" LOSES("200", "since the last backup", "175s"),
     "40 no-effect action/again~database/Db~~~broken off\n", "", 300},
    {"GUIDE-P7-OTHERS", TWO,
     SOFTWARE SECOND_RECORDER
     "10 state component/Recording Server 2 on Rec~~Running~Stopped~x\n" NOTHING("11"),
     NOTHING("11"), ENDS("11", "Live and playback"), 60},
    {"GUIDE-P11-BACKUP", TWO,
     SOFTWARE BACKUP_SERVER "10 action action/r~database/Db~~~Restore-SqlDatabase\n"
                            "10 no-effect action/r~database/Db~~~x\n",
     "10 no-effect action/r~database/Db~~~x\n", "", 60},
    {"GUIDE-P24-EXTERNAL", TWO,
     SOFTWARE
     "0 link component/Identity Provider~database/Db~~~uses\n" CLIENT("Log in by external provider")
         REPLACED("10") TURNS("10", "Log in by external provider", "working~not working"),
     TURNS("10", "Log in by external provider", "working~not working"), "", 60},
    {"GUIDE-P24-VERSION", TWO,
     SOFTWARE INSTALLS("5", "upgrade") SERVER("6", "1", "NotInstalled", "Stopped")
         SERVER("20", "2", "Starting", "Waiting"),
     "Starting~Waiting", "Starting~Running", 60},
    {"GUIDE-P19-ONE-EACH", TWO, SOFTWARE STANDBY("S") AWAY STEPS_IN("40", "S") RECORDS("40"),
     STEPS_IN("40", "S"), "", 60},
    {"GUIDE-P19-ONE-EACH", TWO,
     SOFTWARE STANDBY("S") SECOND_RECORDER AWAY COPY("10", "Recording Server 2 on Rec", "Running",
                                                     "Stopped") STEPS_IN("40", "S") NOTHING("50"),
     NOTHING("50"), REPLACES("50", "S", "Recording Server 2") RECORDS("50"), 60},
    {"GUIDE-P19-ONE-EACH", TWO, SOFTWARE STANDBY("S") AWAY STEPS_IN("40", "S") NOTHING("50"),
     NOTHING("50"), RECORDER("50", "Stopped", "Running"), 60},
    {"GUIDE-P19-CHOICE", TWO, SOFTWARE STANDBY("S") AWAY STEPS_IN("26", "S"), STEPS_IN("26", "S"),
     STEPS_IN("25", "S"), 60},
    {"GUIDE-P19-CHOICE", TWO,
     SOFTWARE STANDBY("S") STANDBY("Pool") FOR("S", "Recording Server") AWAY STEPS_IN("40", "S"),
     STEPS_IN("40", "S"), STEPS_IN("40", "Pool"), 60},
    {"GUIDE-P19-CHOICE", TWO,
     SOFTWARE STANDBY("S") SECOND_RECORDER FOR("S", "Recording Server") AWAY STEPS_IN("40", "S"),
     FOR("S", "Recording Server"), FOR("S", "Recording Server 2"), 60},
    {"GUIDE-P19-CHOICE", TWO, SOFTWARE ROOMS STANDBY("S") AWAY NOTHING("20") STEPS_IN("40", "S"),
     NOTHING("20"), CUT("20"), 60},
    {"GUIDE-P19-CHOICE", TWO, SOFTWARE USES_GROUPS IN_GROUP("S", "P", "0") AWAY STEPS_IN("40", "S"),
     "~P~FailoverGroup", "~R~FailoverGroup", 60},
    {"GUIDE-P19-CHOICE", TWO,
     SOFTWARE STANDBY("S") STANDBY("Pool") HOT("S") COPY("5", "S on N2", "Running", "Stopped")
         AWAY STEPS_IN("40", "S"),
     STEPS_IN("40", "S"), STEPS_IN("40", "Pool"), 60},
    {"GUIDE-P19-ORDER", TWO,
     SOFTWARE USES_GROUPS IN_GROUP("S", "P", "0") IN_GROUP("T", "P", "1")
         COPY("5", "S on N2", "Running", "Stopped") AWAY STEPS_IN("40", "T"),
     COPY("5", "S on N2", "Running", "Stopped"), "", 60},
    {"GUIDE-P19-ORDER", TWO,
     SOFTWARE USES_GROUPS IN_GROUP("S", "P", "0") IN_GROUP("T", "P", "1") AWAY STEPS_IN("40", "S"),
     STEPS_IN("40", "S"), STEPS_IN("40", "T"), 60},
    {"GUIDE-P19-ORDER", TWO,
     SOFTWARE USES_GROUPS IN_GROUP("S", "P", "1") IN_GROUP("T", "Q", "0") AWAY STEPS_IN("40", "S"),
     STEPS_IN("40", "S"), STEPS_IN("40", "T"), 60},
    {"GUIDE-P19-MANAGER", TWO, SOFTWARE STANDBY("S") HOT("S") UNMANAGED("Running") AWAY ALONE("40"),
     HOT("S"), "", 60},
    {"GUIDE-P19-MANAGER", TWO, SOFTWARE STANDBY("S") HOT("S") UNMANAGED("Running") AWAY ALONE("40"),
     UNMANAGED("Running"), BOOTS_ANEW UNMANAGED("Starting"), 60},
    {"GUIDE-P19-MANAGER", TWO,
     SOFTWARE STANDBY("S") HOT("S") UNMANAGED("Running") AWAY NO_ADDRESS ALONE("40") RECORDS("40"),
     NO_ADDRESS, "", 60},
    {"GUIDE-P19-TAKEOVER", TWO, SOFTWARE STANDBY("S") UNPLUGGED STEPS_IN("85", "S"),
     STEPS_IN("85", "S"), "", 100},
    {"GUIDE-P19-TAKEOVER", TWO,
     SOFTWARE STANDBY("S") HOT("S") UNMANAGED("Running") AWAY ALONE("85"), ALONE("85"), "", 100},
    {"GUIDE-P19-ONE-EACH", TWO, SOFTWARE STANDBY("S") UNPLUGGED STEPS_IN("40", "S"), UNPLUGGED, "",
     60},
    {"GUIDE-P19-INTAKE", TWO, SIZED("MaxIntake", "4000000") TAKES("5"), TAKES("5"), TAKES("6"), 60},
    {"GUIDE-P19-INTAKE", TWO, SIZED("MaxIntake", "4000000") TAKES("5"), TAKES("5"), TAKES("4"), 60},
    {"GUIDE-P19-INTAKE", TWO, SIZED("MaxIntake", "4000000") TAKES("5"), TAKES("5"),
     TAKES("5") RECORDS("30"), 60},
    {"GUIDE-P19-INTAKE", TWO,
     SOFTWARE ROOMS "0 set domain/B~~~~Bandwidth~4000000~given\n" SIZES("MaxIntake", "8000000")
         TAKES("5"),
     TAKES("5"), TAKES("6"), 60},
    {"GUIDE-P19-FULL", TWO,
     SIZED("VideoStorage", "20000000") RECORDS_ALL OF_TAKEOVER("50", "standby full~1000000"),
     OF_TAKEOVER("50", "standby full~1000000"), "", 60},
    {"GUIDE-P19-FULL", TWO,
     SIZED("VideoStorage", "20000000") RECORDS_ALL OF_TAKEOVER("50", "standby full~1000000"),
     "50 note", "49 note", 60},
    {"GUIDE-P19-MERGE", TWO, SIZED("MergeRate", "8000000") RECORDS_ALL MERGES("8000000"),
     "merge rate~8000000", "merge rate~9000000", 60},
    {"GUIDE-P19-CONSERVED", TWO, SIZED("MergeRate", "8000000") RECORDS_ALL RELEASES("10000000"),
     "held~10000000", "held~9000000", 60},
    {"GUIDE-P19-CONSERVED", TWO,
     SIZED("MergeRate", "8000000") RECORDS_ALL MERGES("8000000") OF_TAKEOVER("50", "merge ends~0"),
     "50 note", "49 note", 60},
    {"GUIDE-P7-REACH", TWO, SOFTWARE ROOMS WATCHER CUT("10") UNREACHED, UNREACHED, "", 60},
    {"GUIDE-P19-TAKEOVER", TWO, SOFTWARE STANDBY("S") AWAY STEPS_IN("85", "S"), STEPS_IN("85", "S"),
     STEPS_IN("86", "S"), 100},
    {"GUIDE-P7-CAMERAS", TWO, SOFTWARE CAMERAS CAMERAS_FAIL ENDS("10", "Recording"),
     ENDS("10", "Recording"), "", 60},
    {"GUIDE-P7-CAMERAS", TWO, SOFTWARE CAMERAS CAMERAS_FAIL ENDS("10", "Recording"), CAMERAS_FAIL,
     "", 60},
    {"GUIDE-P7-SITE", TWO,
     SOFTWARE "0 declare domain/B~cluster/C~~~site\n"
              "0 link component/Recording Server~domain/B~~~cameras-in\n"
              "10 fault domain/B~~~~FailDomain\n" ENDS("10", "Recording"),
     ENDS("10", "Recording"), "", 60},
    {"GUIDE-P19-STORAGE", TWO, SOFTWARE NO_STORAGE ENDS("10", "Recording"), ENDS("10", "Recording"),
     "", 60},
    {"GUIDE-P19-STORAGE", TWO, SOFTWARE SHUTS_DOWN NO_STORAGE STOPS ENDS("10", "Recording"), STOPS,
     "", 60},
    {"GUIDE-P19-STORAGE", TWO, SOFTWARE SHUTS_DOWN ASKED NO_STORAGE STOPS ENDS("10", "Recording"),
     SHUTS_DOWN, "", 60},
    {"GUIDE-P7-CAMERAS", TWO,
     SOFTWARE CAMERAS CAMERAS_FAIL NO_STORAGE ENDS(
         "10", "Recording") "20 repair network/Storage~~~~RepairNetwork\n",
     NO_STORAGE, "", 60},
    {"GUIDE-P17-WORKER", TWO, SOFTWARE HOSTED CRASHES("10") REVIVED("10"), REVIVED("10"), "", 60},
    {"GUIDE-P17-WORKER", TWO, SOFTWARE HOSTED FOUR_CRASHES CRASHES("311") REVIVED("311"),
     CRASHES("311") REVIVED("311"), CRASHES("310") REVIVED("310"), 400},
    {"GUIDE-P7-TOKEN", TWO,
     SOFTWARE OPERATOR PROVIDER("10", "1", "Running", "Stopped") PROVIDER(
         "10", "2", "Running", "Waiting") COPY("110", "Ops on Rec", "Running", "LoggedOut"),
     "110 state", "111 state", 200},
};
const size_t claims_guide_count = CS_LEN(claims_guide);
