/* study/acceptance/sentences.h: further sentences of the plan, with holes as in
 * reports/language/english_acceptance.def. */
#ifndef CS_STUDY_ACCEPTANCE_SENTENCES_H
#define CS_STUDY_ACCEPTANCE_SENTENCES_H

/* What is left out */
#define CS_S_OUT_NO_RETURN "Moving {name}: it could not start again on {node}, where it runs."
#define CS_S_OUT_STRANDED  "{name}: {part} cannot run on another node."
#define CS_S_OUT_NO_START                                                                          \
    "{name}: the cluster could start {part} on {node}, where a service that it needs is "          \
    "disabled or not installed."
#define CS_S_OUT_NO_REJOIN "{name}: the Cluster service does not start automatically on {node}."

/* Preparation */
#define CS_S_MOVED_ONCE "The plan moves {name} once."
#define CS_S_MOVED      "The plan moves {name} {count} times, and each move interrupts it."
#define CS_S_SERVICES                                                                              \
    "On {nodes}, the services that the tests need must be installed and not disabled, and the "    \
    "Cluster service must start automatically where it is listed. This must print nothing:"
#define CS_S_UNNAMED_SERVICES                                                                      \
    "The design does not name the services of {names}. On each possible owner, they must be "      \
    "installed and not disabled:"
#define CS_S_DYNAMIC_QUORUM "DynamicQuorum must be {value}:"
#define CS_S_WEIGHTS        "The nodes must have this NodeWeight: {list}."
#define CS_S_NETWORK_ROLES  "The networks must have this Role: {list}."
#define CS_S_OWNERS         "The possible owners of each resource of a role must include: {list}."
#define CS_S_NO_FAILBACK    "No role may fail back by itself. This must print nothing:"
#define CS_S_FAILBACK       "No role but {names} may fail back by itself:"

/* Tests */
#define CS_S_NO_DISK                                                                               \
    "No disk but the witness may be online on {node}, not even in the core group or in Available " \
    "Storage. This must print nothing:"
#define CS_S_SPARE_DISKS     "The design has these disks outside the roles: {names}."
#define CS_S_MOVES_INTERRUPT "Moving interrupts {names}."
#define CS_S_FAILS_BACK                                                                            \
    "{name} has automatic failback: once {node} has rejoined, the cluster can move it there, "     \
    "which interrupts it."
#define CS_S_HAS_FAILED_BACK "{name} is {state} on {node}, because it fails back"
#define CS_S_ADDRESS         "{name} (address {address})"
#define CS_S_SUBNET          "{name} (subnet {address})"
#define CS_S_CABLE           "Disconnect only {name}. Leave {others} connected."
#define CS_S_INTERFACES      "Find the adapter of {node} on {name} by its address:"
#define CS_S_THE_SHARE       "the share that the check shows"
#define CS_S_SHARE_IS        "This shows the witness's share:"
#define CS_S_ACCOUNT_IS      "This shows the witness's storage account:"
#define CS_S_BLOCK_SHARE                                                                           \
    "To do so, note the permissions of {share}, deny the cluster's computer account access to "    \
    "it, and close the files that are open in it. Leave the file server running."
#define CS_S_BLOCK_CLOUD                                                                           \
    "To do so, block HTTPS (TCP port 443) from the nodes to that storage account in the firewall."
#define CS_S_SERVER_IS_BACK                                                                        \
    "{node} runs again, and all services work without being started by hand."

#endif
