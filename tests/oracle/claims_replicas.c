/* tests/oracle/claims_replicas.c: availability groups. The resource Sql is the group; its replicas
 * on N1 and N2 are synchronous and automatic, and N1 has the primary. */
#include "tests/oracle/claims.h"

#define TWO {2, true, "2019", nullptr}

#define REPLICA(n, role)                                                                           \
    "0 declare engine/N" n "~node/N" n "~~~engine\n"                                               \
    "0 declare replica/Sql on N" n "~resource/Sql~~~replica\n"                                     \
    "0 declare replica-database/Db on N" n "~replica/Sql on N" n "~~~replica-database\n"           \
    "0 set replica/Sql on N" n "~~~SYNCHRONOUS_COMMIT~AvailabilityMode~~given\n"                   \
    "0 set replica/Sql on N" n "~~~AUTOMATIC~FailoverMode~~given\n"                                \
    "0 link replica/Sql on N" n "~node/N" n "~~~on\n"                                              \
    "0 link replica-database/Db on N" n "~database/Db~~~copy-of\n"                                 \
    "0 state engine/N" n "~~Unknown~Running~initially\n"                                           \
    "0 state replica/Sql on N" n "~~Unknown~" role "~initially\n"                                  \
    "0 state replica-database/Db on N" n "~~Unknown~SYNCHRONIZED~initially\n"
#define GROUP                 SOFTWARE REPLICA("1", "PRIMARY") REPLICA("2", "SECONDARY")

#define PROPERTY(name, value) "0 set resource/Sql~~~~" name "~" value "~given\n"
#define ROLE(t, n, from, to)  t " state replica/Sql on N" n "~~" from "~" to "~role\n"
#define COPY(t, from, to)     t " state replica-database/Db on N2~~" from "~" to "~x\n"
#define FLAG(t, name, value)  t " note replica-database/Db on N2~~~~" name "~" value "\n"
#define WRITES(t, why)        t " set database/Db~~" why "~refused~Writes~~derived\n"
#define STEPS_DOWN            ROLE("10", "1", "PRIMARY", "RESOLVING")
#define MOVES                 "11 owner group/Data~~node/N1~node/N2~Failover~1\n"
#define ONLINE                "12 state resource/Sql~~OnlinePending~Online~call-done\n"
#define TAKES_OVER            ROLE("12", "2", "SECONDARY", "PRIMARY")
#define FAILOVER              STEPS_DOWN MOVES ONLINE TAKES_OVER
#define FORCES                                                                                     \
    "10.5 action action/a~group/Data~~allowDataLoss~"                                              \
    "Switch-SqlAvailabilityGroup\n"
#define NOT_READY   FLAG("5", "is_failover_ready", "0")
#define BEHIND      COPY("5", "SYNCHRONIZED", "NOT SYNCHRONIZING") NOT_READY
#define RESUMES     "8 action action/a~node/N2~~~Resume-SqlAvailabilityDatabase\n"
#define GIVES_UP    ROLE("11", "2", "SECONDARY", "RESOLVING")
#define HANGS       "10 state engine/N1~~Running~Hung~hung\n"
#define LOSES_FILES "10 state database/Db~~ONLINE~RECOVERY_PENDING~x\n"
#define FAILS                                                                                      \
    "20 detect resource/Sql~node/N1~~~DB_FAILOVER~20s\n20 state resource/Sql~~Online~Failed~x\n"

const struct claim claims_replicas[] = {
    {"AG-A46-ONE-PRIMARY", TWO, GROUP FAILOVER, STEPS_DOWN, "", 60},
    {"AG-A46-ONE-PRIMARY", TWO, GROUP FAILOVER, MOVES, "", 60},
    {"AG-A46-LEASE", TWO,
     GROUP PROPERTY("LeaseTimeout", "20000") HANGS ROLE("30", "1", "PRIMARY", "RESOLVING"),
     "30 state replica", "30.1 state replica", 60},
    {"AG-A26-TARGET", TWO, GROUP FAILOVER, STEPS_DOWN, BEHIND STEPS_DOWN, 60},
    {"AG-A26-TARGET", TWO, GROUP FAILOVER, "N2~~~AUTOMATIC", "N2~~~MANUAL", 60},
    {"AG-A26-TARGET", TWO, GROUP FAILOVER, "N1~~~SYNCHRONOUS", "N1~~~ASYNCHRONOUS", 60},
    {"AG-A27-TAKEOVER", TWO, GROUP STEPS_DOWN MOVES ONLINE, "Online~call-done", "Failed~call-done",
     60},
    {"AG-A46-LOSS", TWO,
     GROUP STEPS_DOWN FORCES "12 loss database/Db~node/N2~~~forced failover~5s\n",
     "~allowDataLoss~", "~~", 60},
    {"AG-A35-FORCED-QUORUM", TWO,
     GROUP STEPS_DOWN
     "10.2 quorum view/1~N1, N2~quorum~forced~x~3\n" FORCES MOVES ONLINE TAKES_OVER,
     "~allowDataLoss~", "~~", 60},
    {"AG-A22-DATABASE", TWO, GROUP PROPERTY("DbFailover", "1") LOSES_FILES FAILS, FAILS, "", 60},
    {"AG-A22-DATABASE", TWO, GROUP PROPERTY("DbFailover", "1") LOSES_FILES FAILS, "DbFailover~1",
     "DbFailover~0", 60},
    {"AG-A7-STATES", TWO, GROUP FLAG("5", "is_suspended", "1") BEHIND,
     FLAG("5", "is_suspended", "1"), "", 700},
    {"AG-A7-STATES", TWO, GROUP FLAG("5", "is_suspended", "1") BEHIND, "~NOT SYNCHRONIZING",
     "~SYNCHRONIZING", 60},
    {"AG-A13-READY", TWO,
     GROUP PROPERTY("SessionTimeout",
                    "10") "10 state host/N2~~Running~Off~x\n" FLAG("20", "is_failover_ready", "0"),
     "20 note", "20.1 note", 60},
    {"AG-A55-ENDPOINT", TWO,
     GROUP PROPERTY("SessionTimeout", "10") "10 fault interface/N2 - Public~~~~PullCable\n" COPY(
         "20", "SYNCHRONIZED", "NOT SYNCHRONIZING"),
     "20 state", "20.1 state", 60},
    {"AG-A55-ENDPOINT", TWO,
     GROUP PROPERTY("SessionTimeout", "10") "10 fault engine/N1~~~~BlockEndpoint\n" COPY(
         "20", "SYNCHRONIZED", "NOT SYNCHRONIZING"),
     "20 state", "20.1 state", 60},
    {"AG-A61-SUSPENDED", TWO,
     GROUP "5 fault engine/N2~~~~FailReplicaDisk\n" BEHIND RESUMES COPY("9", "NOT SYNCHRONIZING",
                                                                        "SYNCHRONIZING"),
     RESUMES, "", 60},
    {"AG-A62-RESTORED", TWO, GROUP BEHIND "9 state database/Db~~RESTORING~ONLINE~restored\n",
     BEHIND, "", 60},
    {"AG-A63-REVERTING", TWO,
     GROUP "0 set instance/Sql~~~1m~RevertTime~~given\n" FAILOVER
           "20 state replica-database/Db on N1~~NOT SYNCHRONIZING~REVERTING~x\n"
           "80 state replica-database/Db on N1~~REVERTING~SYNCHRONIZING~x\n",
     "~REVERTING", "~SYNCHRONIZED", 60},
    {"AG-A64-STALL", TWO,
     GROUP "10 fault engine/N1~~~~HangInstance\n" HANGS
           "11 state resource/Sql~~Failed~OnlinePending~restart\n"
           "41 state resource/Sql~~OnlinePending~Failed~call-done\n",
     "41 state", "40 state", 60},
    {"AG-A28-RESOLVING", TWO, GROUP STEPS_DOWN "10 state resource/Sql~~Online~Failed~x\n" GIVES_UP,
     GIVES_UP, "", 900},
    {"AG-A14-REQUIRED", TWO,
     GROUP PROPERTY("RequiredSynchronizedSecondariesToCommit", "1") BEHIND WRITES("5", "error 988"),
     WRITES("5", "error 988"), "", 60},
    {"AG-A15-LOG", TWO,
     GROUP PROPERTY("LogSpaceMB", "1") BEHIND WRITES("9", "error 9002, AVAILABILITY_REPLICA"),
     BEHIND, "", 60},
    {"AG-A68-REMOVE", TWO,
     GROUP BEHIND "8 action action/a~node/N2~~~Remove-SqlAvailabilityReplica\n" FLAG(
         "8", "is_database_joined", "0"),
     FLAG("8", "is_database_joined", "0"), "", 60},
    /* synchronized or synchronizing with a primary that is still in recovery */
    {"AG-A7-STATES", TWO,
     GROUP
     "5 state database/Db~~ONLINE~RECOVERING~x\n" COPY("5", "SYNCHRONIZED", "NOT SYNCHRONIZING"),
     COPY("5", "SYNCHRONIZED", "NOT SYNCHRONIZING"), "", 60},
    {"AG-A7-STATES", TWO,
     GROUP
     "5 state database/Db~~ONLINE~RECOVERING~x\n" COPY("5", "SYNCHRONIZED", "NOT SYNCHRONIZING"),
     COPY("5", "SYNCHRONIZED", "NOT SYNCHRONIZING"), COPY("5", "SYNCHRONIZED", "SYNCHRONIZING"),
     60},
};
const size_t claims_replicas_count = CS_LEN(claims_replicas);
