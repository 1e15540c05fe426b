/* What `clustersim campaign`, `compare` and `sweep` say: names, headings, examples. */
#include <criterion/criterion.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tests/cli/support.h"

#define DESIGN CS_SOURCE_DIR "/scenarios/designs/two-node.json"
#define GUIDE  CS_SOURCE_DIR "/scenarios/availability/guide.json"

/* Two nodes, and no address of the cluster: its core group has nothing in it. */
#define PAIR                                                                                       \
    "echo '{\"Cluster\":{\"Name\":\"PAIR\",\"WindowsServer\":\"2019\"},"                           \
    "\"Nodes\":[{\"Name\":\"A\"},{\"Name\":\"B\"}],\"Networks\":[{\"Name\":\"Net\",\"Role\":3}],"  \
    "\"Quorum\":{\"QuorumType\":\"NodeMajority\"},\"Failures\":{\"Defaults\":false,"               \
    "\"SitePower\":{\"Every\":\"exponential(1y)\",\"Repair\":\"1h\"}}}' >pair.json; "

/* Whoever has the design of a file called so can paste them. */
Test(years, the_examples_of_the_help_can_be_run)
{
    expect_is("cp " GUIDE
              " design.json; n=0; for c in campaign compare sweep; do @ $c --help | sed -n 's/^  "
              "clustersim \\([a-z]* design.json.*\\)/\\1/p' >lines; while IFS= read -r line; do "
              "n=$((n + 1)); eval \"@ $line --years 10\" >out 2>err; test $? = 2 && echo \"$line\" "
              "&& cat err; done <lines; done; test $n -ge 3",
              0, "");
}

/* It serves nobody, so it is never out, whatever happens to the cluster. */
Test(years, a_role_without_resources_is_not_told)
{
    expect_lacks(PAIR "@ campaign pair.json --years 20 --details", 0, "cluster PAIR",
                 "Cluster Group");
    expect_lacks("@ compare pair.json pair.json --years 20 --verbose", 0, "cluster PAIR",
                 "Cluster Group");
}

Test(years, a_service_is_called_as_reports_call_it)
{
    expect_has("@ campaign " GUIDE " --years 20 --quiet --service 'role Cluster Group'", 0,
               "Availability of role Cluster Group: ");
    expect_has("@ campaign " GUIDE " --years 20 --quiet --service 'node Cluster2'", 0,
               "Availability of node Cluster2: ");
    expect_has("@ campaign " GUIDE " --years 20 --quiet --service 'cluster XProtectCluster'", 0,
               "cluster XProtectCluster");
    expect_status("@ campaign " GUIDE " --years 20 --quiet --service 'node Cluster Group'", 2);
}

Test(years, no_heading_ends_inside_of_a_word)
{
    expect_lacks("@ sweep " GUIDE " --years 20 --width 80 --details --vary "
                 "'Groups[Milestone XProtect Management Server].FailoverThreshold=1,2'",
                 0, "\n  Failover  ", "FailoverT ");
}

/* Nothing is assumed where the design says how wrong each number may be. */
Test(years, what_is_in_doubt_is_not_called_assumed)
{
    expect_lacks(
        PAIR "sed 's/\"Every\"/\"Doubt\":2,\"Every\"/; "
             "s/\"Failures\"/\"OperatorReaction\":\"9m\",&/' pair.json >doubt.json; "
             "@ campaign doubt.json --years 20 --width 1000 --details",
        0, "(uncertain: 1 year). It alone moves the downtime of Cluster PAIR from 30 min to 2 h",
        "(assumed");
}

/* A node without cables is no node more, and the program is not to blame for what it does. */
Test(years, errors_in_a_design_are_told_with_the_answer)
{
    static const char third[] = "'Nodes[+]={\"Name\":\"Cluster3\"}'";
    static const char seen[] = "Node Cluster3 has no access to disk Quorum; Node "
                               "Cluster3 has no access to disk Data; ";
    char line[1024];
    (void)snprintf(line, sizeof line,
                   "@ compare " GUIDE " --with %s --as third --years 300 --details --width 1000",
                   third);
    struct outcome *outcome = shell(line);
    cr_expect_not_null(strstr(outcome->out, "third has errors: "), "%s", outcome->out);
    cr_expect_not_null(strstr(outcome->out, seen), "%s", outcome->out);
    cr_expect_not_null(strstr(outcome->out, "fix the errors in the design first"), "%s",
                       outcome->out);
    cr_expect_null(strstr(outcome->out, "error in clustersim"), "%s", outcome->out);
    const char *command = strstr(outcome->out, "clustersim check ");
    cr_assert_not_null(command, "%s", outcome->out);
    (void)snprintf(line, sizeof line, "@ %.*s --details", (int)strcspn(command + 11, "\n"),
                   command + 11);
    expect_has(line, 1, "CHK-STORAGE-SEEN");
    free(outcome);
    (void)snprintf(line, sizeof line,
                   "@ campaign " GUIDE " --set %s --years 10 --json | jq -r '.designErrors[0]'",
                   third);
    expect_has(line, 0, "Node Cluster3 has no interface on a network for heartbeats\n");
    (void)snprintf(line, sizeof line,
                   "@ sweep " GUIDE " --set %s --years 10 --width 1000 --vary "
                   "Cluster.SameSubnetThreshold=5,10 --report a.md >/dev/null; cat a.md",
                   third);
    expect_lacks(line, 0,
                 "This design has errors: Node Cluster3 has no interface on a network for ",
                 " = 10 has errors");
    expect_lacks("@ campaign " GUIDE " --years 10 --details", 0, "Downtime by cause", "has errors");
}

/* Commands that name an older method still work. */
Test(years, biased_is_splitting)
{
    expect_is("@ campaign " DESIGN " --years 100 --replication 1y --method biased --json | "
              "sed 's/biased/splitting/' >biased; @ campaign " DESIGN
              " --years 100 --replication 1y --method splitting --json | cmp - biased && "
              "grep -c '\"method\":\"splitting\"' biased",
              0, "1\n");
}
