/* Tales for the rules of oracle/rules/defects.c, as in claims.h. */
#include "tests/oracle/claims.h"

#define TWO                        {2, true, "2019", nullptr}
#define NOTHING(t)                 t " note cluster/C~~~~x\n"
#define STATE(t, who, from, to)    t " state " who "~~" from "~" to "~x\n"
#define SVC                        "resource/Svc"
#define COPY                       "component/Identity Provider on N1"
#define STARTS(who, from, via, to) STATE("20", who, from, via) STATE("30", who, via, to)
#define BREAKS(who, node)          "10 fault " who "~" node "~~~BreakService\n"
#define REPAIRED(who, node)        "15 repair " who "~" node "~~~RepairService\n"
#define SVC_FAILS                  STARTS(SVC, "Online", "OnlinePending", "Failed")
#define BLOCKED(who)               "10 fault " who "~~~~BlockService\n"
#define STOPS_WORK                 "10 work " SVC "~node/N1~working~not working~blocked\n"
#define REFUSES                    "10 set database/Db~~x~refused~Access~~derived\n"
#define WAITS                      STATE("10", COPY, "Running", "Waiting")

const struct claim claims_defects[] = {
    {"WSFC-5.7.i", TWO, BREAKS(SVC, "node/N1") SVC_FAILS, "OnlinePending~Failed",
     "OnlinePending~Online", 60},
    /* a repair on the other node leaves the fault */
    {"WSFC-5.7.i", TWO, BREAKS(SVC, "") REPAIRED(SVC, "node/N2") SVC_FAILS, "OnlinePending~Failed",
     "OnlinePending~Online", 60},
    {"WSFC-5.7.i", TWO, SOFTWARE BREAKS(COPY, "") STARTS(COPY, "Running", "Starting", "Failed"),
     "Starting~Failed", "Starting~Running", 60},
    {"WSFC-5.7.i", TWO,
     "10 fault service/N2~~~~BreakClusterService\n" STARTS("service/N2", "Running", "Starting",
                                                           "Stopped"),
     "Starting~Stopped", "Starting~Joining", 60},

    /* it goes on working; a health check notices */
    {"WSFC-5.7.j", TWO, BLOCKED(SVC) STOPS_WORK, STOPS_WORK, "", 60},
    {"WSFC-5.7.j", TWO, BLOCKED(SVC) STOPS_WORK NOTHING("70"), NOTHING("70"),
     STATE("70", SVC, "Online", "Failed"), 900},
    {"WSFC-5.7.j", TWO, SOFTWARE BLOCKED("resource/Sql") REFUSES, REFUSES, "", 60},
    {"WSFC-5.7.j", TWO, SOFTWARE BLOCKED(COPY) WAITS, WAITS, "", 60},
};
const size_t claims_defects_count = CS_LEN(claims_defects);
