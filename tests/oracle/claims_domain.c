/* tests/oracle/claims_domain.c: Active Directory, DNS and addresses. */
#include "tests/oracle/claims.h"

#define TWO {2, true, "2019", nullptr}
#define OLD {2, true, "2008 R2", nullptr}
#define DC(state)                                                                                  \
    "0 declare computer/Dc~cluster/C~~~computer\n0 set "                                           \
    "computer/Dc~~~true~DomainController~~given\n"                                                 \
    "0 set computer/Dc~~~true~DnsServer~~given\n0 state computer/Dc~~Unknown~" state               \
    "~initially\n"
#define DC_DIES           "5 fault computer/Dc~~~~PowerLoss\n5 state computer/Dc~~Running~Off~x\n"
#define NAME(t, from, to) t " state resource/Name~~" from "~" to "~x\n"
#define RESTARTS(to)                                                                               \
    NAME("10", "Online", "Offline")                                                                \
    NAME("11", "Offline", "OnlinePending")                                                         \
    "11 call resource/Name~node/N1~~~Online~2s\n" NAME("13", "OnlinePending", to)
#define EVENT(t, id) t " event node/N1~resource/Name~System error~~x~" id "\n"
#define DELETED      "5 fault resource/Name~~~~DeleteComputerObject\n"
#define SERVICE(to)                                                                                \
    "10 state resource/Svc~~Online~Offline~x\n11 state resource/Svc~~Offline~OnlinePending~x\n"    \
    "11 call resource/Svc~node/N1~~~Online~2s\n13 state resource/Svc~~OnlinePending~" to "~x\n"
#define SECOND_ADDRESS                                                                             \
    "0 declare resource/IP2~group/Role~~~IP Address\n"                                             \
    "0 set resource/Name~~~([IP] or [IP2])~DependencyExpression~~given\n"                          \
    "0 state resource/IP2~~Unknown~Offline~initially\n"                                            \
    "0 set component/Recording Server~~~Management Server~Needs~~assumed\n"                        \
    "0 set component/Recording Server on Rec~~~http://Name~ManagementServerAddress~~given\n"
#define OTHER_SUBNET                                                                               \
    "10 state resource/IP~~Online~Offline~x\n11 state resource/IP2~~Offline~Online~x\n"            \
    "10 state component/Recording Server on Rec~~Running~Waiting~x\n"
#define LOOKS_UP "20 note resource/Name~computer/Rec~~~the address is looked up again\n"

const struct claim claims_domain[] = {
    {"WSFC-1.6.b", OLD, DELETED RESTARTS("Failed") EVENT("13", "1207"), EVENT("13", "1207"), "",
     60},
    {"WSFC-1.6.b", OLD, DELETED RESTARTS("Failed") EVENT("13", "1207"),
     NAME("13", "OnlinePending", "Failed"), NAME("13", "OnlinePending", "Online"), 60},
    {"WSFC-1.6.d", TWO,
     "5 fault resource/Name~~~~RefuseDnsUpdate\n" RESTARTS("Online") EVENT("13", "1196")
         EVENT("913", "1196"),
     EVENT("913", "1196"), "", 1000},
    {"WSFC-1.6.e", TWO, SOFTWARE DC("Running") DC_DIES SERVICE("Failed"), "OnlinePending~Failed",
     "OnlinePending~Online", 60},
    {"WSFC-1.6.g", TWO,
     SOFTWARE SECOND_ADDRESS OTHER_SUBNET LOOKS_UP
     "30 state component/Recording Server on Rec~~Waiting~Running~x\n",
     LOOKS_UP, "", 60},
    {"GUIDE-P12-DOMAIN", TWO,
     SOFTWARE DC("Running") DC_DIES "5 work client/Log in~~working~not working~x\n",
     "5 work client/Log in~~working~not working~x\n", "", 60},
};
const size_t claims_domain_count = CS_LEN(claims_domain);
