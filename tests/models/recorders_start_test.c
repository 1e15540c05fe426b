/* Equal recording servers begin alike without being asked one by one. Others must not. */
#include "models/xprotect/components.h"
#include "tests/models/pure.h"

#define CUT_OFF(computer)                                                                          \
    "\"Computers[" computer "].Network\": \"Heartbeat\", \"Computers[" computer "].Address\": "    \
    "null"
#define MISLED(component)                                                                          \
    "\"XProtect.Components[" component "].ManagementServer\": \"http://Cluster2\""
#define STANDBY "Failover Recording Server FOREC1"

/* A letter for the component on each of REC1, REC2 and FOREC1: Running, or Waiting. */
static void expect_states(const char *changes, const char *expected)
{
    char states[] = "???";
    begin("xprotect", changes);
    for (int i = 0; i < w->n_copies; i++) {
        int computer = w->copies[i].computer;
        if (computer != CS_NONE && computer < 3) {
            states[computer] = w->copy_runs[i].state == CS_COPY_RUNNING ? 'R' : 'W';
        }
    }
    cr_expect_str_eq(states, expected, "%s: %s", changes, states);
    end();
}

Test(recorders_start, a_server_on_another_network_has_its_own_state)
{
    expect_states("", "RRR");
    expect_states(CUT_OFF("REC1"), "WRR");
    expect_states(CUT_OFF("REC2"), "RWR");
    expect_states(CUT_OFF("REC2") "," CUT_OFF("FOREC1"), "RWW");
}

Test(recorders_start, a_server_with_another_management_server_has_its_own_state)
{
    expect_states(MISLED("Recording Server REC1"), "WRR");
    expect_states(MISLED("Recording Server REC2"), "RWR");
    expect_states("\"XProtect.Components[Recording Server REC1].ManagementServer\": "
                  "\"http://Cluster1\"," MISLED("Recording Server REC2"),
                  "RWR");
    expect_states(MISLED("Recording Server REC2") "," MISLED(STANDBY), "RWW");
}

Test(recorders_start, another_component_has_its_own_state)
{
    expect_states(CUT_OFF("REC2") "," CUT_OFF(
                      "FOREC1") ", \"XProtect.Components[Service Channel]\": null, "
                                "\"XProtect.Components[" STANDBY "].StandsInFor\": null, "
                                "\"XProtect.Components[" STANDBY
                                "].Component\": \"Service Channel\"",
                  "RWR");
}
