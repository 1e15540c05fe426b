/* tests/oracle/exceptions.c: see exceptions.h. The edit changes the excuse as little as it can, to
 * another node, role or service: removing it would not show that the exception is too wide. */
#include "tests/oracle/exceptions.h"

/* clang-format off */
#define TWO {2, true, "2019", NULL}

#define STATE(t, who, from, to)  t " state " who "~~" from "~" to "~x\n"
#define FAULT(t, who, what)      t " fault " who "~~~~" what "\n"
#define DO(t, what, whom)        t " action action/" what t "~" whom "~~~" what "\n"
#define MOVES(t, role, why)      t " owner group/" role "~~node/N1~node/N2~" why "~0\n"
#define ENDS(t, client)          t " work client/" client "~computer/Rec~working~not working~x\n"
#define DIES(t, node) \
    FAULT(t, "host/" node, "PowerLoss") STATE(t, "host/" node, "Running", "Off") \
    STATE(t, "service/" node, "Running", "Stopped")

/* A component "Web" of a type on a machine, which somebody stops. */
#define WEB(type, machine) \
    "0 declare component/Web~cluster/C~~~component\n" \
    "0 set component/Web~~~" type "~ComponentType~~given\n" \
    "0 declare component/Web on X~component/Web~~~copy\n" \
    "0 link component/Web on X~" machine "~~~on\n" \
    STATE("0", "component/Web on X", "Unknown", "Running")
#define WEB_STOPPED(t) \
    DO(t, "Stop-Service", "component/Web on X") STATE(t, "component/Web on X", "Running", "Stopped")
#define NO_LOG_IN DIES("10", "N1") ENDS("10", "Log in") MOVES("20", "Role", "NodeDown")

const struct claim exception_edges[] = {
    /* log-in doesn't need the Report Server, nor IIS on another node or after it was started */
    {"GUIDE-P7-MITIGATED", TWO, SOFTWARE WEB("IIS", "node/N2") WEB_STOPPED("5") NO_LOG_IN,
     "~IIS~", "~Report Server~", 700},
    {"GUIDE-P7-MITIGATED", {3, false, "2019", NULL},
     SOFTWARE WEB("Identity Provider", "node/N2") WEB_STOPPED("5") NO_LOG_IN,
     "Web on X~node/N2", "Web on X~node/N3", 700},
    {"GUIDE-P7-MITIGATED", TWO,
     SOFTWARE WEB("IIS", "node/N2") WEB_STOPPED("5")
     DO("6", "Start-Service", "component/Event Server on N2") NO_LOG_IN,
     "6~component/Event Server on N2", "6~component/Web on X", 700},
};
/* clang-format on */
const size_t exception_edges_count = CS_LEN(exception_edges);
